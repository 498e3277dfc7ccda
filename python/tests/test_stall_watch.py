from types import SimpleNamespace

import pytest

from arpeggio_launcher.liveness import stall_watch


class Over(Exception):
    pass


@pytest.mark.parametrize(('stored_per_check', 'end'), [(0, 'WorkerStalled'), (1, 'went on')])
def test_a_worker_that_only_schedules_messages_is_not_stalled(monkeypatch, stored_per_check, end):
    schedule, looks = SimpleNamespace(offered=0), iter(range(5))

    def sleep(_seconds):
        schedule.offered += stored_per_check
        if next(looks, None) is None:
            raise Over('went on')

    def report_termination(reason, _message):
        raise Over(reason)

    monkeypatch.setattr(stall_watch, 'time', SimpleNamespace(sleep=sleep, monotonic=lambda: 1))
    monkeypatch.setattr(stall_watch, 'report_termination', report_termination)
    intake = SimpleNamespace(is_closed=lambda: False, work_waits=lambda _consumer: True)
    with pytest.raises(Over, match=end):
        stall_watch.watch_for_stall(intake, None, schedule, 0)
