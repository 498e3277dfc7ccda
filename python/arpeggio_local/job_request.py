"""Builds Celery's `Request` from a message that `arpeggio run` delivers, as the consumer of a worker does."""

from __future__ import annotations

from typing import Any, cast

from celery import Celery, Task
from celery.worker.request import Request
from celery.worker.strategy import hybrid_to_proto2, proto1_to_proto2
from kombu.message import Message
from kombu.serialization import prepare_accept_content
from kombu.utils.imports import symbol_by_name
from kombu.utils.json import loads

from arpeggio_launcher.consuming.call_state import CallState, state_of
from arpeggio_launcher.consuming.message_origin import set_origin
from arpeggio_launcher.large_values.arguments import restore_task_names

from .engine_time import to_real_time
from .transport import open_connection

HOSTNAME = 'celery@arpeggio'


class JobState(CallState):
    job: dict[str, Any]
    is_requeued = False
    # In full. A pool's attempt events have only its end.
    traceback: str | None = None


def job_state_of(request: Request) -> JobState:
    return cast(JobState, state_of(request))


class JobReader:
    def __init__(self, app: Celery) -> None:
        self._app = app
        self._channel = open_connection().channel()
        self._named = restore_task_names(lambda: lambda message: message)

    def message_of(self, job: dict[str, Any]) -> Message:
        accept = prepare_accept_content(self._app.conf.accept_content)
        message = self._channel.Message(loads(job['text']), channel=self._channel, accept=accept)
        if job['requeues']:
            message.delivery_info['redelivered'] = True
        set_origin(message, job['queue'])
        return self._named(message)

    def request_of(self, job: dict[str, Any], message: Message, task: Task) -> Request:
        app, state = self._app, JobState()
        if 'task' not in message.headers:
            body, headers, decoded, utc = proto1_to_proto2(message, message.payload)
        elif 'args' in message.payload:
            body, headers, decoded, utc = hybrid_to_proto2(message, message.payload)
        else:
            body, headers, decoded, utc = message.body, dict(message.headers), False, app.uses_utc_timezone()
        to_real_time(headers)

        def reject(_logger: object, _errors: object, requeue: bool) -> None:
            state.is_requeued = requeue

        request = symbol_by_name(task.Request)(
            message,
            on_reject=reject,
            app=app,
            hostname=HOSTNAME,
            task=task,
            body=body,
            headers=headers,
            decoded=decoded,
            utc=utc,
        )
        state.job, request.arpeggio_state = job, state
        return request


def fields_of(message: Message) -> dict[str, Any]:
    """The headers, or in protocol 1 the body."""
    return dict(message.headers if 'task' in message.headers else message.payload)
