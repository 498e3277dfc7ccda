import contextlib
import hashlib
import sys
import time
from types import SimpleNamespace
from urllib.parse import urlsplit

import pytest
from celery import Celery
from celery.app.task import Context

from arpeggio_launcher import shared_with_operator as shared
from arpeggio_launcher.large_values import memory_files
from arpeggio_launcher.large_values.arguments import LargeArguments
from arpeggio_launcher.large_values.object_store import failure_of
from arpeggio_launcher.large_values.reader import ValueReader
from arpeggio_launcher.large_values.results import PAUSES_SECONDS, pauses_within_limit, record_time_limit
from arpeggio_launcher.large_values.sources import Sources, ValueUnavailable
from arpeggio_launcher.large_values.store import StoreRefused, with_retries
from arpeggio_launcher.large_values.volume import Volume
from arpeggio_launcher.user_app import time_limits

CONTENT = b'{"rows": [1, 2]}'
NAME = 'run-1/' + hashlib.sha256(CONTENT).hexdigest()


@pytest.fixture(autouse=True)
def pauses(monkeypatch):
    made = []
    monkeypatch.setattr(time, 'sleep', made.append)
    return made


@pytest.fixture
def volume(tmp_path):
    made = Volume(urlsplit('volume://claim/team/a'), str(tmp_path))
    made.put(NAME, CONTENT)
    return made


def reference(name=NAME, mark='m'):
    return {'arpeggio.dev/value': f'volume://claim/team/a/{name}', 'arpeggio.dev/mark': mark, 'bytes': 16}


def resolve(volume, given, run):
    return ValueReader('m', Sources(volume, lambda *_: [], run)).whole(given)


def test_a_reference_to_a_stored_large_value_is_resolved_only_if_it_has_the_marker_of_its_message(volume):
    given = [[reference()], {'data': reference(mark='made by a user')}]
    assert resolve(volume, given, 'run-1') == [[{'rows': [1, 2]}], given[1]]


@pytest.mark.parametrize(('name', 'run'), [(NAME, 'run-2'), ('../' + NAME[6:], '..')])
def test_a_task_cannot_read_a_stored_large_value_from_outside_its_own_workflow_run(volume, name, run):
    with pytest.raises(ValueUnavailable, match='can read values only from volume://claim/team/a/'):
        resolve(volume, reference(name), run)


def test_reading_a_stored_large_value_fails_if_the_value_was_changed_or_deleted(volume):
    volume.put(NAME, b'{}')
    with pytest.raises(ValueUnavailable, match='it was changed there') as changed:
        resolve(volume, reference(), 'run-1')
    volume.delete_run('run-1')
    with pytest.raises(ValueUnavailable, match='is not there any more') as gone:
        resolve(volume, reference(), 'run-1')
    assert changed.value.arpeggio_facts == gone.value.arpeggio_facts == {'exc_missing_value': volume.url_of(NAME)}


@pytest.mark.parametrize(('error', 'waited'), [(OSError, [1, 2, 3, 4]), (StoreRefused, [1, 2])])
def test_an_unreachable_object_store_is_retried_more_often_than_a_store_that_denies_access(pauses, error, waited):
    def fail():
        raise error()

    with pytest.raises(error):
        with_retries([1, 2, 3, 4], fail)
    assert pauses == waited


@pytest.mark.parametrize(
    ('status', 'content', 'kind', 'text'),
    [
        (404, b'<Code>NoSuchBucket</Code>', StoreRefused, 'responded with NoSuchBucket: create the bucket'),
        (429, b'', OSError, 'responded with HTTP status 429: the store is overloaded'),
    ],
)
def test_an_error_of_the_object_store_is_reported_with_a_remedy(status, content, kind, text):
    failure = failure_of('store', status, content)
    assert type(failure) is kind
    assert text in str(failure)


def test_timeouts_of_an_object_store_count_towards_the_five_minute_limit_on_retries(pauses, monkeypatch):
    timeouts = []
    monkeypatch.setattr('time.monotonic', lambda: sum(pauses) + sum(timeouts))

    def time_out():
        timeouts.append(30)
        raise TimeoutError()

    with pytest.raises(TimeoutError):
        with_retries(PAUSES_SECONDS, time_out)
    assert 300 <= sum(pauses) + sum(timeouts) <= 340


def fetched_ahead(volume, name):
    reference = {shared.VALUE_URL_KEY: volume.url_of(name), 'bytes': len(CONTENT), shared.VALUE_MARK_KEY: 'mark'}
    fields = {shared.GIVEN_VALUES_HEADER: ['mark'], shared.KEY_HEADER: 'run-1/0/0'}
    request = Context(args=[[reference]], kwargs={}, delivery_info={}, **fields)
    arguments = LargeArguments(volume, None)
    with memory_files.create_file(request.delivery_info, memory_files.INPUT) as file:
        with contextlib.suppress(ValueUnavailable):
            arguments.fetch_ahead(request, file)
        volume.delete_run('run-1')
        return arguments.resolve(request, request.args, {})[0]


@pytest.mark.skipif(sys.platform != 'linux', reason='only Linux has anonymous files')
class TestFetchingAhead:
    def test_a_task_reads_a_value_that_was_fetched_ahead_without_the_store(self, volume):
        assert fetched_ahead(volume, NAME) == [[{'rows': [1, 2]}]]

    def test_a_changed_value_does_not_reach_the_task(self, volume):
        volume.put(NAME, b'{"rows": [3, 4]}')
        with pytest.raises(ValueUnavailable):
            fetched_ahead(volume, NAME)

    def test_a_value_beyond_the_bound_on_memory_is_left_to_the_task(self, volume, monkeypatch):
        monkeypatch.setattr('arpeggio_launcher.large_values.arguments.MAX_BYTES', len(CONTENT) - 1)
        with pytest.raises(ValueUnavailable):
            fetched_ahead(volume, NAME)


def pauses_of_task(**settings):
    """As up to Celery 5.6, the task has no copy of the app's limits."""
    app = Celery(set_as_current=False)
    app.conf.update(settings)
    task = SimpleNamespace(app=app, request=Context(), time_limit=None, soft_time_limit=None)
    record_time_limit(task)
    return pauses_within_limit(task.request)


@pytest.mark.parametrize('setting', ['task_time_limit', 'task_soft_time_limit'])
def test_the_retries_of_an_upload_end_before_a_time_limit_of_the_app(setting):
    assert pauses_of_task(**{setting: 10}) == (0.25, 1, 4)


def test_the_retries_of_an_upload_end_before_the_time_limit_of_the_workers_command_line(monkeypatch):
    monkeypatch.setattr(time_limits, '_of_worker', None)
    time_limits.record_worker_limits(SimpleNamespace(time_limit=10, soft_time_limit=None))
    assert pauses_of_task(task_time_limit=600) == (0.25, 1, 4)
