"""Which `last_run_at` of a row is an edit, and which is only outdated. Times are hours from now."""

import time
from types import SimpleNamespace

import pytest
from celery.schedules import schedule

from arpeggio_launcher.beat.cursor import Cursor, after_sighting
from arpeggio_launcher.beat.due_times import moment_of


def at(hours):
    return int((500_000 + hours) * 3600e6)


@pytest.mark.parametrize(
    ('cursor_at', 'cursor_runs', 'row_at', 'row_runs', 'expected'),
    [
        pytest.param(-5, 3, -48, 3, -48, id='set back'),
        pytest.param(-5, 0, -48, 0, -48, id='set back before the first run'),
        pytest.param(-5, 3, -48, 0, -48, id='set back with the count'),
        pytest.param(-5, 0, 7, 0, 7, id='postponed before the first run'),
        pytest.param(7, 3, -2, 3, -2, id='a time in the future is corrected'),
        pytest.param(7, 3, -1, 3, -1, id='a time in the future is cleared'),
        pytest.param(-5, 3, -29, 2, -5, id='the last run was not saved'),
        pytest.param(-5, 1, -99, 0, -5, id='the first run was not saved'),
        pytest.param(-5, 0, -1, 0, -5, id='a row that never ran is saved again'),
        pytest.param(-5, 0, 0, 0, -5, id='an older scheduler loads a row that never ran'),
        pytest.param(-5, 3, -5.0001, 3, -5, id='the database rounds'),
    ],
)
def test_beat_adopts_a_rows_last_run_at_only_if_it_was_edited(cursor_at, cursor_runs, row_at, row_runs, expected):
    sent_at = at(cursor_at) if cursor_runs else None
    cursor = Cursor(at(cursor_at), 0, cursor_runs, 'report', 'every 1d', sent_at=sent_at, row='1', given_at=at(-99))
    entry = SimpleNamespace(task='report', schedule=schedule(86_400), total_run_count=row_runs)
    entry.last_run_at, entry.model = moment_of(at(row_at)), SimpleNamespace(pk=1, date_changed=moment_of(at(-1)))
    assert after_sighting(cursor, entry, at(0)).at == at(expected)


def test_beat_does_not_repeat_a_task_whose_last_run_at_the_database_returns_in_local_time(monkeypatch, request):
    cursor = Cursor(at(-5), 0, 3, 'report', 'every 1d', sent_at=at(-5), row='1')
    entry = SimpleNamespace(task='report', schedule=schedule(86_400), total_run_count=3)
    entry.last_run_at, entry.model = moment_of(at(-11)).replace(tzinfo=None), SimpleNamespace(pk=1)
    request.addfinalizer(time.tzset)
    with monkeypatch.context() as patch:
        patch.setenv('TZ', 'CST6')
        time.tzset()
        assert after_sighting(cursor, entry, at(0)).at == at(-5)
