"""Reads the id and name of an unregistered task from its message, so that its failure can be recorded.

Celery fails such a task before it creates a request, so the hooks on requests miss that failure.
"""

from __future__ import annotations

from typing import Any, NamedTuple

from kombu.message import Message

from ..unreadable.faults import headers_of


class UnknownTask(NamedTuple):
    id: str
    name: str
    # As the `request_dict` of a request.
    fields: dict[str, Any]

    @property
    def error(self) -> str:
        return f'NotRegistered({self.name!r})'


def unknown_task_in(message: Message) -> UnknownTask:
    # Celery has not decoded the body of protocol 2, which may be unreadable as well.
    fields = dict(message.headers) if 'task' in message.headers else headers_of(message)
    return UnknownTask(str(fields.get('id')), str(fields['task']), fields)
