import re
from collections import Counter

import pytest
from celery.app.task import Task
from declared_patches import LAUNCHER, declared_patches

from arpeggio_launcher import signature_check
from arpeggio_launcher.coroutines.blocking_calls import replacements_for_blocking_calls
from arpeggio_launcher.replacing import wrap
from arpeggio_launcher.signature_check import accepts, check_signatures


@pytest.mark.parametrize(
    ('function', 'is_accepted'),
    [
        (lambda a, b: (a, b), True),
        (lambda a, b, c=1: (a, b, c), True),
        (lambda *args: args, True),
        (lambda b, a: (a, b), False),
        (lambda a: a, False),
        (lambda a, b, c: (a, b, c), False),
        (lambda a, b, *, c: (a, b, c), False),
    ],
)
def test_a_patched_celery_function_stays_compatible_only_if_its_new_parameters_are_optional(function, is_accepted):
    assert accepts(function, ['a', 'b']) == is_accepted


def test_the_patch_check_reports_a_function_whose_signature_changed_or_was_never_declared(monkeypatch):
    monkeypatch.setattr(signature_check, 'differing', [])
    monkeypatch.setattr(Task, 'delay', lambda self, request: (self, request))
    check_signatures([*replacements_for_blocking_calls(), wrap('json:loads', print)])
    assert signature_check.differing == ['celery.app.task:Task.delay', 'json:loads']


def test_every_patch_in_the_worker_launcher_declares_the_parameters_of_the_function_that_it_wraps():
    sources = ''.join(path.read_text() for path in LAUNCHER.rglob('*.py'))
    declarations = re.findall(r"\bwrap\(\s*f?'([^']+)'", sources)
    assert 'celery.app.task:Task.replace(self, sig)' in declarations
    assert [each for each in declarations if '(' not in each or '{' in each] == []


def test_the_number_of_patched_names_does_not_grow_unnoticed():
    names = {each.target for each in declared_patches(with_beat=True)}
    assert len(names) == 165, 'Any release may break a patch. Prefer a signal or an existing one, or change this.'


def test_the_patches_of_a_worker_target_each_function_only_once():
    counts = Counter(each.target for each in declared_patches(with_beat=False))
    assert [target for target, count in counts.items() if count > 1] == []
