"""Fills `AsyncResult.children` of a Workflow step with the tasks that follow it.

Celery lists there what the worker sends after a task. For a step the operator sends those tasks, and names them in a
header.
"""

from __future__ import annotations

import json
from typing import Any

from celery import Task
from kombu.utils.uuid import uuid

from ..shared_with_operator import FOLLOWS_HEADER
from .placeholders import cleared_of


class Child:
    """The minimum that a result backend needs of a child. A `GroupResult` would subscribe to all its members."""

    def __init__(self, stored: list[Any]) -> None:
        (client_id, self._parent), self._members = stored
        self.id = client_id or uuid()

    def as_tuple(self) -> tuple[Any, Any]:
        return (self.id, self._parent), self._members


def add_children(task: Task) -> None:
    """For a task that has returned. Callbacks come first, as in Celery (`core/runs/workflow/publish/children.ts`)."""
    follows = task.request.get(FOLLOWS_HEADER) or {}
    for name in ('callbacks', 'chain'):
        text = follows.get(f'children_by_{name}')
        if text and name not in cleared_of(task.request):
            for stored in json.loads(text):
                task.add_trail(Child(stored))
