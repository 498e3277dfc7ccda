from unittest.mock import Mock

import pytest

from arpeggio_launcher.on_redis import intake


@pytest.mark.parametrize(('counted', 'running', 'waits'), [(1, 0, True), (2, 1, True), (0, 0, False), (1, 1, False)])
def test_an_ack_waits_for_a_pending_fetch_only_if_that_fetch_counted_its_task(monkeypatch, counted, running, waits):
    monkeypatch.setattr(intake.state, 'reserved_requests', set(range(running)))
    monkeypatch.setattr(intake, 'is_shutting_down', lambda: False)
    worker = Mock(_in_flight=Mock(to_remove={'tag'}, held={'tag'}, acknowledged_early=[]))
    assert intake.RedisIntake._may_wait(worker, Mock(request=Mock(atWork=counted)), 'tag') is waits
