"""The calls that an ejected pod holds and requeues instead of running them."""

from collections import defaultdict
from unittest.mock import Mock

import pytest

from arpeggio_launcher.consuming import rate_limits
from arpeggio_launcher.consuming.instructions import Instructions


class Lab:
    def __init__(self):
        self.instructions, self.requeued, self.timers = Instructions(), [], []
        self.worker = Mock(disable_rate_limits=False)
        self.worker.consumer.task_buckets = defaultdict(lambda: None)
        self.worker.consumer.timer.call_after = lambda _, call, args: self.timers.append((call, args))
        self.extra_capacity = 0
        pod = Mock(slots=1, prefetch=1)
        self.limits = rate_limits.RateLimits(pod, self.instructions, bool, self._adjust, self._give_back)
        self.limits.take_over(self.worker, 4)

    def _adjust(self, _consumer, change):
        self.extra_capacity += change

    def _give_back(self, requests):
        self.requeued += requests
        return []

    def hold(self, task):
        request = Mock(expires=None)
        request.task.name = task
        assert not self.limits.may_begin(self.worker, request)
        self.limits.keep(self.worker, request)
        return request

    def fire_timers(self):
        due, self.timers = self.timers, []
        for call, args in due:
            call(*args)

    def assert_requeued(self, request):
        assert (self.requeued, self.limits.waiting(), self.extra_capacity) == ([request], [], 0)
        self.worker.process_task.assert_not_called()


@pytest.fixture
def lab(monkeypatch):
    monkeypatch.setattr(rate_limits, 'state', Mock(revoked=()))
    for name in ('is_merged', 'is_batched'):
        monkeypatch.setattr(rate_limits, name, lambda _: False)
    return Lab()


@pytest.mark.parametrize('verdict', ['Wait', 'Restart'])
def test_a_task_that_reaches_a_pod_marked_for_removal_is_requeued(lab, verdict):
    lab.instructions.health_verdict = verdict
    request = lab.hold('mail')
    lab.fire_timers()
    lab.assert_requeued(request)


def test_a_pod_that_keeps_failing_one_task_holds_calls_of_that_task_and_requeues_them_once_it_stops_all_tasks(lab):
    lab.instructions.health_verdict = 'Skip:score'
    request = lab.hold('score')
    lab.fire_timers()
    assert lab.limits.waiting() == [request]
    lab.instructions.health_verdict = 'Wait'
    lab.fire_timers()
    lab.assert_requeued(request)


def test_a_pod_requeues_the_held_calls_of_other_tasks_once_it_is_barred_only_from_the_task_that_it_keeps_failing(lab):
    lab.instructions.health_verdict = 'Wait'
    request = lab.hold('mail')
    lab.instructions.health_verdict = 'Skip:score'
    lab.fire_timers()
    lab.assert_requeued(request)


def test_a_rate_limited_task_is_requeued_if_its_pod_was_taken_out_of_service_while_it_waited(lab):
    bucket = Mock(can_consume=Mock(side_effect=[False, True]), expected_time=lambda _: 1)
    lab.worker.consumer.task_buckets['score'] = bucket
    request = lab.hold('score')
    lab.instructions.health_verdict = 'Wait'
    lab.fire_timers()
    lab.fire_timers()
    lab.assert_requeued(request)
