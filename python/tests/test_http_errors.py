import pickle
import time
from email.message import Message
from email.utils import formatdate
from urllib.error import HTTPError

import pytest

from arpeggio_celery import TooManyRequests
from arpeggio_launcher.http_errors import retry_after_ms, status_of


def refusal(headers):
    message = Message()
    for name, value in headers.items():
        message[name] = value
    return HTTPError('http://api', 429, 'Too Many Requests', message, None)


@pytest.mark.parametrize(
    ('headers', 'wait_ms'),
    [
        ({'retry-after': '1.5'}, 1500),
        ({'Retry-After': '1', 'Retry-After-Ms': '20'}, 20),
        ({'Retry-After': 'Sun, 06 Nov 1994 08:49:37 GMT'}, 0),
        ({'Retry-After': '-3'}, 0),
        ({'Retry-After': 'inf'}, 2**40),
        ({'Retry-After': 'nan'}, None),
        ({'Retry-After': 'soon'}, None),
        ({}, None),
    ],
)
def test_retry_after_is_read_from_the_headers_of_an_error(headers, wait_ms):
    assert (status_of(refusal(headers)), retry_after_ms(refusal(headers))) == (429, wait_ms)


def test_a_date_is_a_wait_from_now():
    assert (
        3_000_000 < retry_after_ms(refusal({'Retry-After': formatdate(time.time() + 3600, usegmt=True)})) <= 3_600_000
    )


def test_an_error_has_the_wait_of_its_cause_but_not_its_status():
    error = ValueError()
    error.__cause__ = refusal({'Retry-After': '3'})
    assert (status_of(error), retry_after_ms(error)) == (None, 3000)


def test_too_many_requests_keeps_its_wait_between_processes():
    assert retry_after_ms(pickle.loads(pickle.dumps(TooManyRequests(retry_after=2)))) == 2000
