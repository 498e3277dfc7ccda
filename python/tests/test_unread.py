"""When a client warns that nothing reads its canvases."""

from types import SimpleNamespace

import pytest

from arpeggio_celery import unread


@pytest.mark.parametrize(
    ('lengths', 'warnings'),
    [
        pytest.param([0, 1, 2], 0, id='a short outage'),
        pytest.param([0, 1, 2, 3, 4, 5], 1, id='nothing reads'),
        pytest.param(range(19), 2, id='repeated after a quarter of an hour'),
        pytest.param([0] * 9, 0, id='all is read'),
        pytest.param([7] * 9, 0, id='a backlog that moves'),
        pytest.param([0, 1, 2, 1, 2, 3], 0, id='a read starts the time again'),
    ],
)
def test_a_client_logs_a_warning_if_no_operator_consumes_its_canvases(monkeypatch, caplog, lengths, warnings):
    watch = unread.UnreadWatch('workflows')
    for minute, length in enumerate(lengths):
        monkeypatch.setattr(unread, 'time', SimpleNamespace(monotonic=lambda now=60 * minute: now))
        watch.observe(length)
        watch.count_sent()
    assert ['`kubectl arpeggio leave`' in message for message in caplog.messages] == [True] * warnings
