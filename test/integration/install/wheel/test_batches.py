import sys
from pathlib import Path
from unittest.mock import patch

from celery import Celery

# An app installs this package with pip.
with patch.object(sys, 'path', [*sys.path, str(Path(__file__).parents[1] / 'python')]):
    from arpeggio_celery import BatchTask

app = Celery('batches', broker='memory://', backend='cache+memory://', set_as_current=False)
SPEC = {'map': {'task': 'halve', 'over': [2, 4, 'six', 8, 10], 'maxFailures': 1}}
batches = []


@app.task(name='halve', base=BatchTask, batch_size=4, shared=False)
def halve(numbers):
    batches.append(list(numbers))
    return [number / 2 for number in numbers]


def test_the_pytest_fixture_runs_single_calls_in_batches_and_records_each_call(arpeggio):
    run = arpeggio.run(SPEC, app)
    assert run.result == [1, 2, None, 4, 5]
    assert batches == [[2, 4, 'six', 8], [2, 4], ['six', 8], ['six'], [8], [10]]
    assert [(call.item, call.args, call.result) for call in run.calls] == [
        (0, (2,), 1),
        (1, (4,), 2),
        (2, ('six',), None),
        (3, (8,), 4),
        (4, (10,), 5),
    ]


def test_a_stub_of_a_batch_task_gets_the_list(arpeggio):
    run = arpeggio.run(SPEC, app, tasks={'halve': lambda items: [len(items)] * len(items)})
    assert run.result == [4, 4, 4, 4, 1]
    assert halve(4) == 2
