import json

from kombu.message import Message

from arpeggio_launcher.consuming.record_entries import tag_of
from arpeggio_launcher.dead_letters.faults import fault_in


def test_different_messages_in_celery_protocol_1_are_not_mistaken_for_duplicates():
    bodies = [{'task': 'add', 'id': 'a'}, {'task': 'add', 'id': 'b'}, {'task': 'add', 'id': 'b', 'retries': 1}]
    messages = [Message(json.dumps(body), content_type='application/json', content_encoding='utf-8') for body in bodies]
    assert [(fault_in(each), tag_of(each)) for each in messages] == [(None, 'a.0'), (None, 'b.0'), (None, 'b.1')]
