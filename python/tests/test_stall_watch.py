from types import SimpleNamespace
from unittest.mock import Mock

import pytest
from celery.bootsteps import CLOSE, RUN
from celery.worker import state

from arpeggio_launcher.liveness import stall_watch


class Restarted(Exception):
    pass


class Worker:
    """The parts that the watchdog reads, of an idle worker whose main loop is blocked."""

    def __init__(self, monkeypatch):
        self.monkeypatch, self.actions = monkeypatch, []
        consumer = SimpleNamespace(restart_count=0, controller=SimpleNamespace(blueprint=SimpleNamespace(state=RUN)))
        consumer.connection = None
        self.main_loop = SimpleNamespace(
            consumer=consumer, passes=1, reconnect=lambda: self.actions.append('reconnect')
        )
        self.main_loop.bytes_transferred = lambda: self.transferred
        self.pod = SimpleNamespace(options={}, pool_type='prefork', slots=1)
        self.schedule = SimpleNamespace(offered=0)
        self.transferred, self.has_work, self.last_fetch, self.do_servers_answer = 0, False, None, True
        monkeypatch.setattr(stall_watch.StallWatch, '_do_servers_answer', lambda _: self.do_servers_answer)
        monkeypatch.setattr(stall_watch, 'exit_with_children', self.exit)

    def watch(self):
        return stall_watch.StallWatch(self.pod, self.main_loop, self, self.schedule, self, None)

    def exit(self, _reason, _sentence):
        raise Restarted

    def slots(self):
        return 1

    def is_closed(self):
        return False

    def is_waiting(self):
        return False

    def work_waits(self, _consumer):
        return self.has_work

    def overdue_fetch(self):
        return self.last_fetch


def passes(worker):
    worker.main_loop.passes += 1


def has_task(worker):
    for name in ('reserved_requests', 'active_requests'):
        worker.monkeypatch.setattr(state, name, {Mock(_apply_result=None)})


def has_work(worker):
    worker.has_work = True


def schedules(worker):
    worker.schedule.offered += 1


def does_not_fetch(worker):
    worker.last_fetch = 1.0


def transfers(worker):
    worker.transferred += 100_000


def has_outage(worker):
    worker.do_servers_answer = False


def must_stop(worker):
    worker.monkeypatch.setattr(state, 'should_stop', 0)


def drains(worker):
    worker.main_loop.consumer.controller.blueprint.state = CLOSE


def is_solo(worker):
    worker.pod.pool_type = 'solo'


def is_gevent(worker):
    worker.pod.pool_type = 'gevent'


def starts(worker):
    worker.main_loop.passes = 0


@pytest.mark.parametrize(
    ('facts', 'actions'),
    [
        ([passes], []),
        ([], ['reconnect', 'reconnect']),
        ([has_work], ['reconnect', 'restart']),
        ([has_work, has_task], ['reconnect', 'reconnect']),
        ([has_work, has_outage], ['reconnect', 'reconnect']),
        ([has_outage, must_stop], ['reconnect', 'restart']),
        ([has_task, is_solo], []),
        ([has_task, is_gevent], []),
        ([transfers, has_work], []),
        ([starts], []),
        ([passes, has_work], ['reconnect', 'restart']),
        ([passes, has_work, has_task], []),
        ([passes, has_work, schedules], []),
        ([passes, has_task, does_not_fetch], ['reconnect', 'reconnect']),
        ([must_stop, drains, has_task], []),
        ([must_stop, drains], ['reconnect', 'reconnect']),
    ],
)
def test_a_stalled_worker_reconnects_first_and_restarts_only_if_it_runs_no_task(monkeypatch, facts, actions):
    worker = Worker(monkeypatch)
    watch = worker.watch()
    try:
        for _ in range(13):
            for fact in facts:
                fact(worker)
            watch.check()
    except Restarted:
        worker.actions.append('restart')
    assert worker.actions == actions


def test_a_worker_that_reconnects_after_a_broker_outage_gets_a_fresh_stall_timeout(monkeypatch):
    worker = Worker(monkeypatch)
    has_outage(worker)
    watch = worker.watch()
    for _ in range(6):
        watch.check()
    worker.main_loop.consumer.connection = object()
    for _ in range(6):
        watch.check()
    assert worker.actions == []
