import asyncio
import functools
import os

import pytest
from celery import Celery, Task

from arpeggio_launcher.coroutines.tasks import enable_coroutines
from arpeggio_launcher.user_app.app_description import describe


async def running_loop():
    return id(asyncio.get_running_loop())


class Returns(Task):
    def __call__(self, *args, **kwargs):
        return super().__call__(*args, **kwargs)


class Assigns(Task):
    def __call__(self, *args, **kwargs):
        value = self.run(*args, **kwargs)
        print(value)
        return value


class Awaits(Task):
    async def __call__(self, *args, **kwargs):
        return await self.run(*args, **kwargs)


class Runs(Task):
    def __call__(self, *args, **kwargs):
        return asyncio.run(self.run(*args, **kwargs))


class RunsIfNeeded(Task):
    def __call__(self, *args, **kwargs):
        value = self.run(*args, **kwargs)
        if asyncio.iscoroutine(value):
            value = asyncio.run(value)
        return value


def app_with(function, **options):
    app = Celery(set_as_current=False)
    return app, app.task(name='work', shared=False, lazy=False, **options)(function)


@pytest.mark.parametrize(
    ('base', 'field'),
    [
        *((base, 'coroutineTasks') for base in (Task, Returns, Assigns, Awaits)),
        *((base, 'wrappedCoroutineTasks') for base in (Runs, RunsIfNeeded)),
    ],
)
def test_init_tells_coroutine_tasks_from_those_that_their_class_runs(base, field):
    app, task = app_with(running_loop, base=base, autoretry_for=(OSError,))
    reported = describe(app)
    assert (reported[field], reported['coroutineTasks'] + reported['wrappedCoroutineTasks']) == (['work'], ['work'])
    enable_coroutines(app, 'prefork')
    assert isinstance(task.apply().get(), int)


def test_a_decorator_of_the_app_may_run_the_coroutine():
    app, _ = app_with(functools.wraps(running_loop)(lambda: asyncio.run(running_loop())))
    assert describe(app)['wrappedCoroutineTasks'] == ['work']


def test_other_tasks_are_not_wrapped():
    app, task = app_with(functools.wraps(os.getpid)(lambda: 1))
    before = dict(vars(task)), dict(vars(type(task)))
    enable_coroutines(app, 'prefork')
    assert (vars(task), vars(type(task))) == before


def test_a_task_may_be_registered_again_through_its_proxy():
    app = Celery(set_as_current=False)
    proxy = app.task(name='work', shared=False)(running_loop)
    app.tasks['former name'] = proxy
    enable_coroutines(app, 'prefork')
    assert isinstance(proxy.apply().get(), int)


@pytest.mark.filterwarnings('ignore:.*fork:DeprecationWarning')
def test_the_loop_lasts_between_tasks_and_does_not_cross_a_fork():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')
    loop = task.apply().get()
    child = os.fork()
    if not child:
        os._exit(task.apply().result == loop)
    assert (os.waitpid(child, 0)[1], task.apply().get()) == (0, loop)
