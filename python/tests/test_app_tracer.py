from unittest.mock import Mock

import pytest
from celery import Celery
from celery.app import trace
from celery.worker.consumer import consumer

from arpeggio_launcher.app_tracer import has_own_tracer
from arpeggio_launcher.celery_replacements import Replacements
from arpeggio_launcher.replacing import replace_all
from arpeggio_launcher.task_layers import TaskLayers


def work():
    pass


def recording(calls, name):
    def wrapper(build, *args, **options):
        calls.append(name)
        return build(*args, **options)

    return wrapper


@pytest.mark.parametrize('module', [consumer, trace], ids=['other pools', 'prefork'])
@pytest.mark.parametrize(
    ('patches', 'is_own'),
    [([], False), (['wraps'], False), (['replaces'], True), (['replaces', 'wraps'], True)],
)
def test_each_patch_of_celerys_build_tracer_by_arpeggio_or_a_library_runs_once(module, patches, is_own, request):
    app, calls = Celery(set_as_current=False), []
    task = app.task(name='work', shared=False, lazy=False)(work)
    layers = TaskLayers(Mock(), None)
    layers.build_tracer = recording(calls, 'launcher')
    request.addfinalizer(replace_all(list(Replacements._tracing(Mock(_layers=layers)))))
    for name in patches:
        inner = trace.build_tracer if name == 'wraps' else lambda *_, **__: None
        trace.build_tracer = lambda *args, _name=name, _inner=inner, **options: recording(calls, _name)(
            _inner, *args, **options
        )
    layers.install(app)
    assert has_own_tracer(app) == is_own

    calls.clear()
    module.build_tracer('work', task, app.loader, 'host', app=app)
    assert sorted(calls) == ['launcher', *patches]
    assert task.arpeggio_has_layers
