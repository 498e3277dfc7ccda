"""What the attempt record says about the end of a task."""

import time
from datetime import datetime, timedelta, timezone
from types import SimpleNamespace
from urllib.error import HTTPError, URLError

import pytest
from celery.exceptions import Retry

from arpeggio_launcher.ending import ending_by
from arpeggio_launcher.raised_errors import brief

NOON = datetime(2030, 1, 1, 12, tzinfo=timezone.utc)


@pytest.fixture
def outside_utc(monkeypatch):
    monkeypatch.setenv('TZ', 'NPT-5:45')
    time.tzset()
    yield
    monkeypatch.undo()
    time.tzset()


@pytest.mark.usefixtures('outside_utc')
@pytest.mark.parametrize('eta', [NOON.replace(tzinfo=None), NOON.astimezone(timezone(timedelta(hours=-8)))])
def test_the_retry_time_that_a_worker_reports_is_the_time_at_which_celery_will_run_the_task_again(eta):
    ending = ending_by(SimpleNamespace(exception=Retry(when=eta), traceback=''), was_traced=True)
    assert ending.details['untilMs'] == NOON.timestamp() * 1000


@pytest.mark.parametrize(
    ('error', 'text'),
    [
        (KeyError(7), 'KeyError(7)'),
        (URLError(OSError(113, 'No route to host')), "URLError(OSError(113, 'No route to host'))"),
        (HTTPError('', 429, 'Too Many Requests', {}, None), "HTTPError('HTTP Error 429: Too Many Requests')"),
    ],
)
def test_an_error_is_recorded_as_its_repr_unless_that_lacks_its_name_or_message(error, text):
    assert brief(error) == text
