import traceback
from unittest.mock import Mock

import pytest
from celery import Celery, Task

from arpeggio_launcher.task_layers import TaskLayers


def test_tasks_that_share_a_class_each_go_through_arpeggios_wrappers_exactly_once():
    class Export(Task):
        def __call__(self):
            return self.run()

        def run(self):
            return self.name

    class Report(Export):
        pass

    def record(call, task, *others):
        seen.append(task.name)
        return call(task, *others)

    app, seen = Celery(set_as_current=False), []
    kinds = {'users': Export, 'orders': Export, 'report': Report}
    for name, kind in kinds.items():
        task = kind()
        task.name = name
        app.register_task(task)
    layers = TaskLayers(Mock(), None)
    layers.around_call, layers.around_run = lambda: [record], lambda _: []
    for name in kinds:
        layers.apply_to(app.tasks[name], app)

    assert [app.tasks[name]() for name in kinds] == list(kinds)
    assert seen == list(kinds)


def functions_in_traceback(layer, base=Task):
    app = Celery(set_as_current=False)

    @app.task(base=base, lazy=False, shared=False)
    def charge():
        raise ValueError('declined')

    layers = TaskLayers(Mock(), None)
    layers.around_call, layers.around_run = lambda: [passing, passing], lambda _: [passing, layer]
    layers.apply_to(charge, app)
    with pytest.raises(ValueError, match='declined') as raised:
        charge()
    return [frame.name for frame in traceback.extract_tb(raised.value.__traceback__)][1:]


def passing(call, *others):
    return call(*others)


class WithOwnCall(Task):
    def __call__(self):
        return self.run()


@pytest.mark.parametrize(
    ('base', 'expected'),
    [
        (Task, ['__call__', 'call_with_layers', 'call_with_layers', 'charge']),
        (WithOwnCall, ['call_with_layers', '__call__', 'call_with_layers', 'charge']),
    ],
)
def test_a_task_traceback_omits_arpeggios_wrappers_that_the_exception_only_passed_through(base, expected):
    assert functions_in_traceback(passing, base) == expected


def test_a_task_traceback_keeps_an_arpeggio_wrapper_that_raised_the_exception_itself():
    def failing(*_):
        raise ValueError('declined')

    assert functions_in_traceback(failing)[-1] == 'failing'
