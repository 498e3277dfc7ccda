import ast
import json
import pickle
import re
from pathlib import Path

import pytest
from celery.app.task import Context
from celery.worker.request import Request

from arpeggio_launcher.batching.shared_runs import SharedRequest
from arpeggio_launcher.context_state import edit_state, read_state

ON_PURPOSE = {'arpeggio_state', 'arpeggio_context_state', 'arpeggio_conclusion', 'arpeggio_stop_deadline'}
DECLARED = {*dir(Request), *dir(Context), *dir(SharedRequest), '__class__', '_eta_timer_entry', *ON_PURPOSE}
REQUEST = r'\b(?:request|_context)'
# The last pattern allows headers, and a variable `name` for one of Celery's fields.
BY_NAME = re.compile(
    rf"""{REQUEST}(?:\.|\.get\('|, '|\)\['|\)\.\w+\(')(arpeggio_\w+)"""
    rf"""|(?:setattr\(\s*[\w.]*{REQUEST}, |{REQUEST}\)\.setdefault\()(?!name\b|\w+_(?:HEADER|FIELD)\b)'?(\w+)"""
)


def loose_attributes_in(source):
    assigned = {
        node.attr
        for node in ast.walk(ast.parse(source))
        if isinstance(node, ast.Attribute) and isinstance(node.ctx, ast.Store)
        if re.fullmatch(REQUEST, getattr(node.value, 'id', getattr(node.value, 'attr', '')))
    }
    return {*assigned, *map(''.join, BY_NAME.findall(source))} - DECLARED


def test_a_fact_about_a_call_is_a_field_of_callstate_or_contextstate_and_no_attribute_of_celerys_request():
    paths = [
        path for name in ('launcher', 'local') for path in Path(__file__).parents[1].glob(f'arpeggio_{name}/**/*.py')
    ]
    found = {path.name: loose_attributes_in(path.read_text()) for path in paths}
    assert 'conclusion.py' in found
    assert {name: loose for name, loose in found.items() if loose} == {}


@pytest.mark.parametrize(
    'line',
    [
        'request.is_slow = True',
        'a, task.request.arpeggio_slow = 1, 2',
        'setattr(request, SLOW, True)',
        "hasattr(request, 'arpeggio_slow')",
        "vars(request).setdefault('slow', [])",
    ],
)
def test_the_check_finds_each_way_to_add_a_loose_attribute(line):
    assert loose_attributes_in(line)


def test_a_task_that_calls_itself_inherits_the_state_of_its_context_and_does_not_change_it():
    outer = Context()
    edit_state(outer).limit_at = 5
    inner = Context(vars(outer))
    edit_state(inner).has_returned = True
    assert [(read_state(each).limit_at, read_state(each).has_returned) for each in (outer, inner)] == [
        (5, False),
        (5, True),
    ]


def test_an_app_can_encode_the_fields_of_its_request_and_read_them_without_the_launcher():
    request = Context(id='a')
    edit_state(request).held_end = lambda: None
    assert json.loads(json.dumps(vars(request)))['id'] == 'a'
    assert b'arpeggio_launcher' not in pickle.dumps(vars(request))
