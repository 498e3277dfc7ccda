import json

import pytest
from kombu.message import Message

from arpeggio_launcher.dead_letters.faults import fault_in


@pytest.mark.parametrize(
    ('headers', 'body'),
    [
        pytest.param({'task': 'add', 'id': 7}, [[1], {}, None], id='a number as id'),
        pytest.param({}, {'task': 'add', 'args': [1]}, id='protocol 1 without an id'),
        pytest.param({'task': 'add', 'id': 'a'}, [{}, {}, None], id='an empty object as arguments'),
    ],
)
def test_an_unusual_message_that_celery_can_run_does_not_become_a_dead_letter(headers, body):
    message = Message(json.dumps(body), content_type='application/json', content_encoding='utf-8', headers=headers)
    assert fault_in(message) is None
