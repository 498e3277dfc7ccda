"""Defines `ContextState`: all that the launcher keeps on Celery's `Context`, which a task sees as `self.request`.

Each attempt gets a new context, in the process that runs it. The main process has another one (`Request._context`) for
the ends that it stores itself, and keeps its own facts in `consuming/call_state.py`.
"""

from __future__ import annotations

from typing import Any, Callable

from celery.app.task import Context


class ContextState(dict):  # type: ignore[type-arg]
    """To JSON and pickle it is an empty dict, because apps log and send `vars(self.request)`."""

    # The `id` of the context to which it belongs.
    owner = 0
    # Whether the task's function is inside these layers. A task that calls its own function passes them again.
    is_in_claim = is_in_placeholders = is_in_primary_call = False
    # Whether the task's function has returned or raised. What is written or sent later belongs to its outcome.
    has_returned = False
    # By the monotonic clock, when the first time limit ends the task.
    limit_at = float('inf')

    # By outcome, the `CanvasStep` whose end was claimed, and the verdict.
    claims: dict[str, tuple[Any, str]] | None = None
    # The `PendingEnd` of a success that is not claimed yet.
    pending_end: Any = None
    # The successors that could not be sent: request, error and traceback of each.
    unsent_steps: tuple[tuple[Context, Exception, str], ...] = ()
    # Whether the value cannot be encoded, and nobody reads it.
    drops_value = False

    # `chain`, `callbacks` and `chord` as the message had them.
    received: dict[str, Any] | None = None
    # The text of `chain` and `callbacks` at that time. It also shows an edit within one of their signatures.
    received_texts: dict[str, str] | None = None
    # While placeholders are shown, their number by field.
    shown: dict[str, int] | None = None
    # How many members the task has added to its chord.
    added_members = 0
    # Whether a final state of `update_state` is deferred, and the call that stores it.
    holds_own_end = False
    held_end: Callable[[], None] | None = None

    # For a `unique` call: whether its outcome is reported, and the state and the value of its last `update_state`.
    is_reported = False
    last_update: tuple[str, Any] | None = None
    # For a duplicate: the id of its primary call.
    merged_into: str | None = None

    # The `EncodedResult`, while that is being stored.
    encoded_result: Any = None
    # Whether the main process stores the result.
    is_handed_over = False
    # What is stored beside the task's exception.
    error_fields: dict[str, Any] | None = None
    # The hash of what was stored before the task's retry was sent.
    stored_before_retry: str | None = None
    # While Redis is full: the size of the task's message, and by key what the task has written.
    message_bytes: int | None = None
    written_bytes: dict[str, int] | None = None

    def __reduce__(self) -> tuple[Any, ...]:
        return dict, ()


_UNCHANGED = ContextState()


def read_state(request: Context | None) -> ContextState:
    """Adds nothing to the request. To change a field, use `edit_state`."""
    state = getattr(request, 'arpeggio_context_state', None)
    return state if isinstance(state, ContextState) else _UNCHANGED


def edit_state(request: Context) -> ContextState:
    """A task that calls itself gets a copy of its context from Celery. That inherits the state, and changes its own."""
    state = read_state(request)
    if state.owner != id(request):
        inherited, state = vars(state), ContextState()
        vars(state).update(inherited, owner=id(request))
        request.arpeggio_context_state = state
    return state
