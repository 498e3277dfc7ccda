import pytest
from celery import Celery
from celery.app import trace
from celery.worker.consumer import consumer

from arpeggio_launcher.app_tracer import has_own_tracer, replacements_for_tracers, wrap_own_tracer
from arpeggio_launcher.replacing import replace_all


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
def test_a_tracer_is_built_once_by_the_launcher_and_once_by_each_library(module, patches, is_own, request):
    app, calls = Celery(set_as_current=False), []
    task = app.task(name='work', shared=False, lazy=False)(work)
    wrappers = [recording(calls, 'launcher')]
    request.addfinalizer(replace_all(list(replacements_for_tracers(wrappers))))
    for name in patches:
        inner = trace.build_tracer if name == 'wraps' else lambda *_, **__: None
        trace.build_tracer = lambda *args, _name=name, _inner=inner, **options: recording(calls, _name)(
            _inner, *args, **options
        )
    wrap_own_tracer(app, wrappers)
    assert has_own_tracer(app) == is_own

    calls.clear()
    module.build_tracer('work', task, app.loader, 'host', app=app)
    assert sorted(calls) == ['launcher', *patches]
