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
def test_a_function_may_gain_only_optional_parameters(function, is_accepted):
    assert accepts(function, ['a', 'b']) == is_accepted


def test_a_changed_function_and_one_without_declared_parameters_are_reported(monkeypatch):
    monkeypatch.setattr(signature_check, 'differing', [])
    monkeypatch.setattr(Task, 'delay', lambda self, request: (self, request))
    check_signatures([*replacements_for_blocking_calls(), wrap('json:loads', print)])
    assert signature_check.differing == ['celery.app.task:Task.delay', 'json:loads']


def test_every_wrapped_function_declares_its_parameters():
    sources = ''.join(path.read_text() for path in LAUNCHER.rglob('*.py'))
    declarations = re.findall(r"\bwrap\(\s*f?'([^']+)'", sources)
    assert 'celery.app.task:Task.replace(self, sig)' in declarations
    assert [each for each in declarations if '(' not in each or '{' in each] == []


def test_the_patches_of_a_worker_target_each_function_only_once():
    counts = Counter(each.target for each in declared_patches(with_beat=False))
    assert len(counts) > 100
    assert [target for target, count in counts.items() if count > 1] == []
