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
def test_arpeggio_init_tells_plain_async_tasks_from_async_tasks_that_a_custom_task_class_runs(base, field):
    app, task = app_with(running_loop, base=base, autoretry_for=(OSError,))
    reported = describe(app)
    assert (reported[field], reported['coroutineTasks'] + reported['wrappedCoroutineTasks']) == (['work'], ['work'])
    enable_coroutines(app, 'prefork')
    assert isinstance(task.apply().get(), int)


def test_an_async_task_that_a_synchronous_decorator_runs_is_reported_as_a_wrapped_coroutine():
    app, _ = app_with(functools.wraps(running_loop)(lambda: asyncio.run(running_loop())))
    assert describe(app)['wrappedCoroutineTasks'] == ['work']


def test_enabling_async_task_support_leaves_synchronous_tasks_unchanged():
    app, task = app_with(functools.wraps(os.getpid)(lambda: 1))
    before = dict(vars(task)), dict(vars(type(task)))
    enable_coroutines(app, 'prefork')
    assert (vars(task), vars(type(task))) == before


def test_an_async_task_still_runs_after_its_proxy_is_registered_under_a_second_name():
    app = Celery(set_as_current=False)
    proxy = app.task(name='work', shared=False)(running_loop)
    app.tasks['former name'] = proxy
    enable_coroutines(app, 'prefork')
    assert isinstance(proxy.apply().get(), int)


@pytest.mark.filterwarnings('ignore:.*fork:DeprecationWarning')
def test_async_tasks_of_one_process_share_an_event_loop_and_a_forked_child_gets_a_new_loop():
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


def test_an_async_task_runs_on_the_event_loop_that_the_app_has_set_unless_that_loop_is_already_running():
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


def test_get_event_loop_in_synchronous_code_returns_the_loop_on_which_async_tasks_run():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')
    assert in_new_thread(lambda: task.apply().get() == asyncio.get_event_loop().run_until_complete(running_loop()))


def test_async_tasks_keep_their_event_loop_after_other_code_calls_asyncio_run():
    app, task = app_with(running_loop)
    enable_coroutines(app, 'prefork')
    first, _, second = in_new_thread(lambda: (task.apply().get(), asyncio.run(running_loop()), task.apply().get()))
    assert first == second


@pytest.mark.parametrize('pool', ['prefork', 'gevent'])
def test_an_async_task_stays_a_coroutine_function_if_the_app_replaces_celerys_build_tracer(pool, monkeypatch):
    app, task = app_with(running_loop)
    monkeypatch.setattr(trace, 'build_tracer', lambda *_, **__: None)
    enable_coroutines(app, pool)
    assert (inspect.iscoroutinefunction(task.run), describe(app)['wrappedCoroutineTasks']) == (True, ['work'])


@pytest.mark.parametrize('is_blocking', [False, True], ids=['at an await', "by prefork's signal"])
def test_a_soft_time_limit_inside_asyncio_task_groups_is_not_wrapped_in_an_exception_group(is_blocking):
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
def test_an_asyncio_timeout_during_a_blocking_celery_call_does_not_cancel_the_whole_task(calls, awaits, outcome):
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


def test_a_revoke_during_a_blocking_celery_call_cancels_an_async_task_despite_an_asyncio_timeout_around_the_call():
    async def task():
        asyncio.get_running_loop().call_soon(asyncio.current_task().cancel)
        async with asyncio.timeout(0):
            blocking_call()
        await asyncio.sleep(5)

    with pytest.raises(asyncio.CancelledError):
        run_suspendable(task())


def test_output_of_a_coroutine_that_outlives_its_task_stays_out_of_the_log_of_the_next_task():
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


def test_an_async_task_fails_without_waiting_for_a_child_coroutine_that_ignores_its_cancellation(monkeypatch):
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


def test_many_child_coroutines_of_an_async_task_can_call_apply_at_once_and_each_gets_its_own_result():
    async def work(self, count):
        async def apply_one(number):
            assert self.request.id == 'caller'
            return self.apply([0], task_id=str(number)).result

        return await asyncio.gather(*map(apply_one, range(count))) or self.request.id

    app, task = app_with(work, bind=True)
    enable_coroutines(app, 'prefork')
    assert task.apply([100], task_id='caller').result == list(map(str, range(100)))


def test_a_coroutine_left_running_by_a_task_that_raised_ignore_gets_an_error_if_it_later_calls_apply():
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


def test_a_worker_logs_when_apply_of_a_finished_async_task_is_blocked_by_a_later_apply_call(monkeypatch):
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


def test_an_async_task_can_catch_soft_time_limit_exceeded_around_an_asyncio_task_group(request):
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


def test_an_async_before_task_publish_receiver_makes_a_canvas_unsupported_because_it_cannot_be_checked(request):
    @signals.before_task_publish.connect
    async def take_lock(**_):
        pass

    request.addfinalizer(lambda: signals.before_task_publish.disconnect(take_lock))
    request.addfinalizer(await_receivers(lambda: 'solo'))
    with pytest.raises(UnsupportedCanvas, match='take_lock cannot be checked'):
        Receivers(Effects(are_harmless=False)).notify('work', {})
