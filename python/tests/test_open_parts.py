"""Checks when the parts of a replacement are written to Redis."""

from unittest.mock import patch

from redis import Redis
from redis.client import Pipeline

from arpeggio_launcher.attempts.open_parts import OpenParts


def test_a_worker_with_no_replacement_tasks_to_record_executes_no_empty_redis_pipeline():
    parts = OpenParts(Redis(host='127.0.0.1', port=1), '')
    with patch.object(Pipeline, 'execute') as execute:
        parts.write([])
        assert execute.call_count == 0
        parts.write([('step', {'id': 'part', 'attempt': 'Begun'})])
        assert execute.call_count == 1
