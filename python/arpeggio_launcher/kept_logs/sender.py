"""Buffers the logs of task attempts, and writes them to the results Redis for `manager.py`.

No task waits for a write, and no write error reaches a task. The buffer is bounded.
"""

from __future__ import annotations

import json
import threading
from collections import deque
from typing import Any

from redis import Redis, RedisError, ResponseError
from redis.exceptions import NoPermissionError

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..pod_status import log

# Logs in these states are dropped first, to keep the logs of failures.
SPARE_STATES = ('Unfinished', 'Succeeded')


class LogSender:
    def __init__(self, client: Redis, results_prefix: str, namespace: str) -> None:
        self._client = client
        self._write = client.register_script(shared.WRITE_LOGS_LUA)
        self._keys = [results_prefix + key.format(namespace=namespace) for key in shared.LOG_KEYS]
        self._failures: deque[dict[str, Any]] = deque(maxlen=shared.MAX_WAITING_LOGS)
        self._spare: deque[dict[str, Any]] = deque(maxlen=shared.MAX_WAITING_LOGS)
        # The latest log of each attempt.
        self._waiting: dict[tuple[str, int], dict[str, Any]] = {}
        self._sending = threading.Lock()
        self._has_warned = False

    def add(self, entry: dict[str, Any]) -> None:
        """A log without text removes what was saved while its attempt ran."""
        added = self._spare if entry['state'] in SPARE_STATES else self._failures
        if len(added) == shared.MAX_WAITING_LOGS:
            self._warn('too many task logs are waiting to be written to Redis')
        added.append(entry)

    def send(self) -> bool:
        """Returns whether nothing is left."""
        with self._sending:
            for added in (self._failures, self._spare):
                for _ in range(len(added)):
                    self._hold(added.popleft())
            try:
                while self._waiting:
                    self._send_some()
            except REDIS_ERRORS as error:
                self._warn(error)
            return not self._waiting

    def _hold(self, entry: dict[str, Any]) -> None:
        key = (entry['id'], entry['beganAtMs'])
        if entry['state'] != 'Unfinished' or self._waiting.get(key, entry)['state'] == 'Unfinished':
            self._waiting[key] = entry
        if len(self._waiting) > shared.MAX_WAITING_LOGS:
            spare = (each for each, held in self._waiting.items() if held['state'] in SPARE_STATES)
            del self._waiting[next(spare, next(iter(self._waiting)))]

    def _send_some(self) -> None:
        part = list(self._waiting.items())[: shared.MAX_LOGS_IN_WRITE]
        args = self._read_memory()
        for _, entry in part:
            text = entry['text'] and json.dumps(entry, separators=(',', ':'), ensure_ascii=False)
            args += [entry['id'], entry['task'], entry['beganAtMs'], entry['state'], text]
        if not self._write(keys=self._keys, args=args):
            raise RedisError('Redis has less than a tenth of its memory left')
        for key, _ in part:
            del self._waiting[key]

    def _read_memory(self) -> list[Any]:
        """`maxmemory` and `used_memory`, each empty if the server does not give it to this account."""
        try:
            info: Any = self._client.info('memory')
        except ResponseError as error:
            # After a transient error, such as BUSY, the fallback for an unknown limit would delete logs needlessly.
            if not isinstance(error, NoPermissionError) and 'unknown command' not in str(error).lower():
                raise
            info = {}
        return [info.get('maxmemory', ''), info.get('used_memory', '')]

    def _warn(self, why: object) -> None:
        if not self._has_warned:
            self._has_warned = True
            log(f'task logs could not be stored: {why}')
