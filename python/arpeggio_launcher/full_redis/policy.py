"""Decides what becomes of each write that a full Redis has refused to this worker.

Bookkeeping is bounded, so it is written at once. Results and new messages may use the reserve. Beyond that, a task
may write as much as the acknowledgement of its message will free, and otherwise waits. So Celery never sees the
refusal, which it would store as the failure of the task.
"""

from __future__ import annotations

import os
import threading
from typing import TYPE_CHECKING, Any, Callable

from celery import current_task
from redis.exceptions import ResponseError

from ..patient_sending import place_of, places_of
from ..pod_status import log
from ..servers import Servers, places_in
from ..shared_with_operator import KEY_OVERHEAD_BYTES, STORE_IF_FREE_LUA
from .refused_calls import BOUNDED, RESERVE, SCRIPT_COMMANDS, RefusedCall, handle_refusals, is_redis_full, run_in_script
from .time_limits import MemoryWaits

if TYPE_CHECKING:
    from celery.backends.redis import RedisBackend
    from kombu.transport.redis import Channel

    from ..books_of_held_messages import Books

FIRST_PAUSE_SECONDS, MAX_PAUSE_SECONDS = 0.1, 2.0
PUSH_COMMANDS = ('LPUSH', 'RPUSH')


class FullRedis:
    def __init__(self, servers: Servers, books: Books) -> None:
        self.waits = MemoryWaits()
        self._books = books
        self._results_url = servers.results_url
        self._broker_places = places_of(servers.broker_url)
        self._books_key, self._results_key = books.prefix + 'arp:probe', servers.results_prefix + 'arp:probe'
        self._has_results_beside_books = servers.is_rabbitmq or _is_one_server(servers)
        # The process and the thread of Celery's consumer.
        self._consumer: tuple[int, int] | None = None
        handle_refusals(books.client.connection_pool, self._write_to_books)

    def note_consumer_thread(self, **_: object) -> None:
        self._consumer = os.getpid(), threading.get_ident()

    def pool_of_channel(self, get_pool: Callable[..., Any], channel: Channel, *args: Any, **kwargs: Any) -> Any:
        pool = get_pool(channel, *args, **kwargs)
        if channel.connection and place_of(channel.connection.client) in self._broker_places:
            handle_refusals(pool, self._write_to_broker)
        return pool

    def pool_of_backend(self, get_pool: Callable[..., Any], backend: RedisBackend, **params: Any) -> Any:
        pool = get_pool(backend, **params)
        if backend.url == self._results_url:
            handle_refusals(pool, self._write_to_results)
        return pool

    def _write_to_books(self, call: RefusedCall) -> list[Any]:
        """Our scripts decide by themselves what they may write. Whoever pushes a message has another way to send it."""
        if call.names()[-1] in (*SCRIPT_COMMANDS, *PUSH_COMMANDS):
            raise call.error
        return run_in_script(call.client, call.commands, BOUNDED, self._books_key)

    def _write_to_broker(self, call: RefusedCall) -> list[Any]:
        """Besides tasks, kombu writes only bindings, locks and the replies of remote control."""
        is_task = any(words[0] in PUSH_COMMANDS and '.pidbox' not in str(words[1]) for words, _ in call.commands)
        if is_task and not self._is_consumer():
            return self._write_or_wait(call, self._books_key, is_beside_books=True)
        return run_in_script(call.client, call.commands, BOUNDED, self._books_key)

    def _write_to_results(self, call: RefusedCall) -> list[Any]:
        if self._is_consumer():
            return run_in_script(call.client, call.commands, BOUNDED, self._results_key)
        return self._write_or_wait(call, self._results_key, self._has_results_beside_books)

    def _is_consumer(self) -> bool:
        """The consumer must not wait. It writes only the end and the errbacks of a message that it will acknowledge."""
        return not current_task and self._consumer == (os.getpid(), threading.get_ident())

    def _write_or_wait(self, call: RefusedCall, own_key: str, is_beside_books: bool) -> list[Any]:
        replies = _try_reserve(call, own_key)
        if replies is not None:
            return replies
        if is_beside_books and self._charge_to_message(_bytes_of(call)):
            return run_in_script(call.client, call.commands, BOUNDED, own_key)
        who = f'{current_task.name}[{current_task.request.id}]' if current_task else 'the worker'
        log(
            f'Redis is full, so {who} waits with what it has to store or send. '
            'Raise maxmemory, delete stored results or purge a queue'
        )
        pause = FIRST_PAUSE_SECONDS
        while replies is None:
            self.waits.sleep(pause)
            replies, pause = _try_reserve(call, own_key), min(2 * pause, MAX_PAUSE_SECONDS)
        log(f'Redis has memory again, and {who} goes on')
        return replies

    def _charge_to_message(self, size: int) -> bool:
        """Whether the running task has written less beyond the reserve than its message takes, this write included."""
        request = current_task.request if current_task else None
        if request is None or not request.id:
            return False
        if not hasattr(request, 'arpeggio_unspent_bytes'):
            task_id, entries = str(request.id).encode(), self._books.client.hvals(self._books.messages_key)
            # Other messages may name this task, as their parent for example.
            request.arpeggio_unspent_bytes = min((len(each) for each in entries if task_id in each), default=0)
        if size > request.arpeggio_unspent_bytes:
            return False
        request.arpeggio_unspent_bytes -= size
        return True


def _try_reserve(call: RefusedCall, own_key: str) -> list[Any] | None:
    try:
        return run_in_script(call.client, call.commands, RESERVE, own_key)
    except ResponseError as error:
        if is_redis_full(error):
            return None
        raise


def _bytes_of(call: RefusedCall) -> int:
    """An estimate of the memory that the call needs."""
    total = 0
    for words, _ in call.commands:
        if words[0] != 'PUBLISH':
            copies = words[2] if words[1] == STORE_IF_FREE_LUA else 1
            stored = words[3:] if words[0] in SCRIPT_COMMANDS else words[1:]
            total += copies * (KEY_OVERHEAD_BYTES + sum(len(each) for each in stored if isinstance(each, (str, bytes))))
    return total


def _is_one_server(servers: Servers) -> bool:
    broker, results = (
        ([(each.hostname, each.port) for each in places_in(url)], sentinels.get('master_name'))
        for url, sentinels in (
            (servers.broker_url, servers.broker_sentinels),
            (servers.results_url, servers.results_sentinels),
        )
    )
    return broker == results
