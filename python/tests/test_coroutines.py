import asyncio
import functools
import inspect
import os
from concurrent.futures import ThreadPoolExecutor
from unittest.mock import Mock

import pytest
from celery import Celery, Task, signals
from celery.app import trace
from celery.exceptions import Ignore, SoftTimeLimitExceeded

from arpeggio_celery.effects import Effects
from arpeggio_celery.receivers import Receivers
from arpeggio_celery.unsupported import UnsupportedCanvas
from arpeggio_launcher.app_reports.app_description import describe
from arpeggio_launcher.coroutines import call, own_loop
from arpeggio_launcher.coroutines.receivers import await_receivers
from arpeggio_launcher.coroutines.suspension import Uninterruptible, create_task, suspend_until
from arpeggio_launcher.coroutines.tasks import enable_coroutines, replacements_for_asyncio
from arpeggio_launcher.kept_logs.capture import Capture
from arpeggio_launcher.replacing import replace_all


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
def test_init_distinguishes_coroutine_tasks_from_those_that_their_task_class_runs(base, field):
    app, task = app_with(running_loop, base=base, autoretry_for=(OSError,))
    reported = describe(app)
    assert (reported[field], reported['coroutineTasks'] + reported['wrappedCoroutineTasks']) == (['work'], ['work'])
    enable_coroutines(app, 'prefork')
    assert isinstance(task.apply().get(), int)


def test_a_decorator_of_the_app_may_run_the_coroutine():
    app, _ = app_with(functools.wraps(running_loop)(lambda: asyncio.run(running_loop())))
    assert describe(app)['wrappedCoroutineTasks'] == ['work']


def test_tasks_that_are_not_coroutines_are_not_wrapped():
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


def in_new_thread(function):
    """A thread keeps its loop, and thread ids are reused."""
    own_loop._loops.clear()
    with ThreadPoolExecutor(1) as thread:
        return thread.submit(function).result()


def test_a_task_runs_on_the_loop_on_which_the_app_has_opened_its_clients():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')

    async def apply_within_loop():
        return task.apply().get()

    def loops():
        loop = asyncio.new_event_loop()
        asyncio.set_event_loop(loop)
        seen = [task.apply().get(), loop.run_until_complete(apply_within_loop()), task.apply().get()]
        return [each == id(loop) for each in seen]

    assert in_new_thread(loops) == [True, False, True]


def test_a_task_that_still_has_its_wrapper_finds_the_loop_of_coroutine_tasks():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')
    assert in_new_thread(lambda: task.apply().get() == asyncio.get_event_loop().run_until_complete(running_loop()))


def test_the_loop_outlasts_a_task_that_calls_asyncio_run():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')
    first, _, second = in_new_thread(lambda: (task.apply().get(), asyncio.run(running_loop()), task.apply().get()))
    assert first == second


@pytest.mark.parametrize('pool', ['prefork', 'gevent'])
def test_a_tracer_of_the_app_gets_the_coroutine(pool, monkeypatch):
    app, task = app_with(running_loop)
    monkeypatch.setattr(trace, 'build_tracer', lambda *_, **__: None)
    enable_coroutines(app, pool)
    assert (inspect.iscoroutinefunction(task.run), describe(app)['wrappedCoroutineTasks']) == (True, ['work'])


@pytest.mark.parametrize('is_blocking', [False, True], ids=['at an await', "by prefork's signal"])
def test_the_soft_limit_within_task_groups_is_not_an_exception_group(is_blocking):
    async def in_groups():
        async with asyncio.TaskGroup(), asyncio.TaskGroup():
            if is_blocking:
                raise SoftTimeLimitExceeded
            await asyncio.sleep(5)

    app, task = app_with(in_groups, soft_time_limit=0.01)
    enable_coroutines(app, 'solo')
    assert type(task.apply().result) is SoftTimeLimitExceeded


def run_suspendable(coroutine):
    with asyncio.Runner() as runner:
        runner.get_loop().set_task_factory(create_task)
        return runner.run(coroutine)


def blocking_call():
    """Stands for `delay` or `update_state` in the pool asyncio."""
    ended = Uninterruptible()
    asyncio.get_running_loop().call_later(0.01, ended.set_result, None)
    suspend_until(ended)


@pytest.mark.parametrize(('awaits', 'outcome'), [(True, 'timed out'), (False, 'ended')])
@pytest.mark.parametrize('calls', [1, 2])
def test_a_timeout_during_a_call_of_celery_cancels_only_its_own_block(calls, awaits, outcome):
    async def block():
        async with asyncio.timeout(0):
            for _ in range(calls):
                blocking_call()
            if awaits:
                await asyncio.sleep(5)
        return 'ended'

    async def task():
        try:
            seen = await block()
        except TimeoutError:
            seen = 'timed out'
        await asyncio.sleep(0.01)
        return seen, asyncio.current_task().cancelling()

    assert run_suspendable(task()) == (outcome, 0)


def test_a_revoke_during_a_call_of_celery_outlasts_a_timeout_around_that_call():
    async def task():
        asyncio.get_running_loop().call_soon(asyncio.current_task().cancel)
        async with asyncio.timeout(0):
            blocking_call()
        await asyncio.sleep(5)

    with pytest.raises(asyncio.CancelledError):
        run_suspendable(task())


def test_work_that_outlives_its_task_stays_out_of_the_next_tasks_log():
    capture, slots, left = Capture(Mock(pool_type='solo')), Mock(count=1), []
    capture._slots = slots

    async def write(text, delay):
        await delay
        capture._write(len, text)

    async def work():
        if not left:
            resumed = asyncio.Future()
            left.extend([resumed, asyncio.create_task(write('late', resumed))])
            return
        left[0].set_result(None)
        await write('own', left[1])

    app, task = app_with(work)
    enable_coroutines(app, 'solo')
    for task_id in ('first', 'second'):
        tracer = trace.build_tracer('work', task, app=app)
        capture.keep_log(lambda _, *call, tracer=tracer: tracer(*call), task, task_id, (), {}, None)
    assert [each.args for each in slots.claim().append.call_args_list] == [(b'own',)]


def test_a_child_that_ignores_its_cancellation_does_not_hold_up_the_failure(monkeypatch):
    monkeypatch.setattr(call, 'CLEANUP_SECONDS', 0.01)
    cancellations = []

    async def stubborn():
        try:
            await asyncio.sleep(600)
        except asyncio.CancelledError as error:
            cancellations.append(error)
            await asyncio.sleep(600)

    async def work():
        await asyncio.wait([asyncio.create_task(stubborn())], timeout=0)
        raise OSError

    app, task = app_with(work)
    enable_coroutines(app, 'solo')
    assert (type(task.apply().result), len(cancellations)) == (OSError, 1)


def test_many_children_may_apply_their_own_task_at_once():
    async def work(self, count):
        async def apply_one(number):
            assert self.request.id == 'caller'
            return self.apply([0], task_id=str(number)).result

        return await asyncio.gather(*map(apply_one, range(count))) or self.request.id

    app, task = app_with(work, bind=True)
    enable_coroutines(app, 'prefork')
    assert task.apply([100], task_id='caller').result == list(map(str, range(100)))


def test_a_child_coroutine_survives_ignore_but_cannot_block_the_next_task_with_apply():
    left = []

    async def survive(resumed):
        await resumed
        return task.apply(['applied']).result

    async def work(step):
        if step == 'first':
            resumed = asyncio.Future()
            left.extend([resumed, asyncio.create_task(survive(resumed))])
            await asyncio.wait(left[1:], timeout=0)
            raise Ignore
        if step == 'second':
            left[0].set_result(None)
            return str(await left[1])
        return None

    app, task = app_with(work)
    enable_coroutines(app, 'prefork')
    task.apply(['first'])
    assert 'applied by a task that has ended' in task.apply(['second']).result


def test_an_apply_that_waits_for_a_later_one_is_reported(monkeypatch):
    reports = asyncio.Queue()
    monkeypatch.setattr(own_loop, 'CLEANUP_SECONDS', 0)
    monkeypatch.setattr(own_loop, 'log', reports.put_nowait)

    async def apply_one(step):
        return task.apply([step], task_id=step).result

    async def work(step):
        if step == 'caller':
            return await asyncio.gather(apply_one('first'), apply_one('second'))
        return step == 'second' and await asyncio.wait_for(reports.get(), 60)

    app, task = app_with(work)
    enable_coroutines(app, 'prefork')
    assert task.apply(['caller']).result[1].startswith('work[first] has ended, but its apply() cannot return')


def test_a_handler_around_a_task_group_gets_the_soft_limit(request):
    request.addfinalizer(replace_all(list(replacements_for_asyncio())))

    async def work():
        try:
            async with asyncio.TaskGroup():
                await asyncio.sleep(60)
        except SoftTimeLimitExceeded:
            return 'handled'

    app, task = app_with(work, soft_time_limit=0.01)
    enable_coroutines(app, 'solo')
    assert task.apply().result == 'handled'


def test_an_async_receiver_does_not_run_before_its_step_is_due(request):
    @signals.before_task_publish.connect
    async def take_lock(**_):
        pass

    request.addfinalizer(lambda: signals.before_task_publish.disconnect(take_lock))
    request.addfinalizer(await_receivers(lambda: 'solo'))
    with pytest.raises(UnsupportedCanvas, match='take_lock cannot be checked'):
        Receivers(Effects(are_harmless=False)).notify('work', {})
