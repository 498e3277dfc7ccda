"""Validates each message before Celery handles it, because Celery would drop a malformed one or crash.

As in `worker-image/runtime/intake/unreadable-message.ts`, such a message becomes a dead letter. If its task id can
be read, a FAILURE is stored under that id, so that nobody waits for the result forever.
"""

from __future__ import annotations

import json
import re
import time
from typing import Any, Callable

from celery import Celery, signals
from celery.app.task import Context
from celery.worker.consumer import Consumer
from kombu.exceptions import DecodeError
from kombu.message import Message
from kombu.utils.json import dumps

from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import is_shutting_down
from ..consuming.message_origin import origin_of
from ..consuming.record_entries import entry_of
from ..dead_letters.faults import Fault, envelope_in, fault_in, fault_in_envelope
from ..dead_letters.writer import encode_dead_letter, keep_dead_letter, message_in
from ..pod_status import log
from ..shared_with_operator import STEP_ID_HEADER
from ..step_ids import step_header_of, step_of_client_id
from ..unique.primary_calls import PrimaryCalls
from ..worker_driven_runs.step_endings import StepEndings

# The same as `messageId` in `io/brokers/message-text.ts`.
ID_PATTERNS = [re.compile(rf'"{name}":\s*"([^"\\]+)"') for name in ('id', 'correlation_id')]
# Celery acknowledges messages with these faults. It rejects others, so that a dead-letter exchange gets them.
UNDECODED = ('MalformedBody', 'UnsupportedCompression')


class Screening:
    _app: Celery = None

    def __init__(self, in_flight: InFlightRecord, primary_calls: PrimaryCalls, canvas_steps: StepEndings) -> None:
        self._in_flight = in_flight
        self._primary_calls = primary_calls
        self._canvas_steps = canvas_steps

    def screen_messages(
        self, create_handler: Callable[..., Any], consumer: Consumer, *args: Any, **kwargs: Any
    ) -> Callable[[Message], Any]:
        self._app = consumer.app
        handle = create_handler(consumer, *args, **kwargs)

        def handle_readable(message: Message) -> Any:
            fault = fault_in(message)
            return self._drop(consumer, message, fault) if fault else handle(message)

        return handle_readable

    def drop_undecoded(
        self, on_decode_error: Callable[..., None], consumer: Consumer, message: Message, error: Exception
    ) -> None:
        """kombu calls this instead of the handler if it cannot decompress the body, and for remote control."""
        # A command is no task. It has no acknowledgement either, so RabbitMQ would close the channel after a reject.
        is_command = (message.delivery_info or {}).get('exchange') == consumer.app.control.mailbox.exchange.name
        fault = None if is_command else fault_in(message)
        return self._drop(consumer, message, fault) if fault else on_decode_error(consumer, message, error)

    def envelope_of(self, queue: str, text: bytes, acknowledge: Callable[[], None]) -> Any:
        """Decodes an item of a Redis list. Returns None if kombu could not make a message of it."""
        envelope = envelope_in(text)
        fault = fault_in_envelope(envelope)
        if fault and self._keep(queue, fault, text.decode(errors='replace')):
            acknowledge()
        return None if fault else envelope

    def _drop(self, consumer: Consumer, message: Message, fault: Fault) -> None:
        self._primary_calls.report_dropped(message.headers)
        queue = origin_of(message)
        text = dumps(message._raw) if hasattr(message, '_raw') else message_in(entry_of(message, queue))
        if not self._keep(queue, fault, text):
            return  # Without an acknowledgement the message comes again.
        self._canvas_steps.claim_dropped(message.headers)
        if fault.reason in UNDECODED:
            message.ack()
        else:
            message.reject()
            signals.task_rejected.send(sender=consumer, message=message, exc=DecodeError(fault.why))

    def _keep(self, queue: str, fault: Fault, text: str) -> bool:
        """Waits for Redis, without which no task can begin either. False if the worker shuts down before."""
        while True:
            try:
                keep_dead_letter(self._in_flight, queue, encode_dead_letter(fault.reason, fault.why, text))
                break
            except REDIS_ERRORS as error:
                log(f'an unreadable message from {queue} could not be stored as a dead letter; retrying: {error}')
                if is_shutting_down():
                    return False
                time.sleep(1)
        log(f'a message from {queue} is kept as a dead letter ({fault.reason}): {fault.why}')
        self._store_failure(text, fault)
        return True

    def _store_failure(self, text: str, fault: Fault) -> None:
        task_id, step = _task_in(text)
        try:
            if task_id:
                self._app.backend.mark_as_failure(task_id, DecodeError(fault.why), request=step)
        except Exception as error:
            log(f'the failure of the unreadable task {task_id} could not be stored: {error!r}')


def _task_in(text: str) -> tuple[str | None, Context | None]:
    """The task id. For a step with a client id also a request, by which `SecondResultStore` tells the operator."""
    try:
        headers = json.loads(text)['headers']
    except (ValueError, LookupError, TypeError, RecursionError):
        headers = None
    task_id = headers.get('id') if isinstance(headers, dict) else None
    if not isinstance(task_id, str):
        task_id = next((found[1] for found in (each.search(text) for each in ID_PATTERNS) if found), None)
    is_step = step_of_client_id(task_id, headers)
    step = Context({STEP_ID_HEADER: step_header_of(headers)}, id=task_id) if is_step else None
    return task_id, step
