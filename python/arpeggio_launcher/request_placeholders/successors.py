"""Manages the successors of a step (`chain`, `callbacks`, `chord`) in the Celery request of a worker-driven run.

In such a run, workers send each next step, as in Celery. `worker_driven_runs/step_endings.py` uses this module to
detect that a task has changed its successors, and to remove them when the operator's engine takes over, so that Celery
does not send them as well.
"""

from __future__ import annotations

import json
from typing import Any

from celery.app.task import Context

from ..context_state import edit_state, read_state
from ..shared_with_operator import CANVAS_HEADER, CLEARED_FIELD, FOLLOWS_HEADER
from .placeholders import CLEARABLE, ChainChanged


def remember_successors(request: Context) -> None:
    """Call it before the app's code sees the request."""
    state = edit_state(request)
    if state.received is None:
        received = state.received = _successors_in(request)
        state.received_texts = {name: repr(received[name]) for name in CLEARABLE}


def _successors_in(request: Context) -> dict[str, Any]:
    return {'chain': list(request.chain or ()), 'callbacks': list(request.callbacks or ()), 'chord': request.chord}


def has_changed_successors(request: Context) -> bool:
    received = read_state(request).received
    return received is not None and received != _successors_in(request)


def has_edited_successors(request: Context) -> bool:
    """Also notices an edit within a signature."""
    texts = read_state(request).received_texts or {}
    return any(repr(list(getattr(request, name) or ())) != text for name, text in texts.items())


def drop_successors(request: Context) -> None:
    """After this, Celery sends nothing, calls no errback and ends no later id."""
    request.chain = request.callbacks = request.errbacks = request.chord = None


def pass_to_engine(request: Context) -> None:
    """Makes the request look as if the engine had sent its message. Placeholders then report what the task does.

    Raises ChainChanged if the task has changed its chain or callbacks in another way than by clearing them.
    """
    remaining, state = _successors_in(request), edit_state(request)
    received, texts = state.received or remaining, state.received_texts
    state.received = state.received_texts = None
    drop_successors(request)
    setattr(request, CANVAS_HEADER, None)
    if request.headers:
        request.headers = {name: value for name, value in request.headers.items() if name != CANVAS_HEADER}
    setattr(request, FOLLOWS_HEADER, _follows_header(**received))
    setattr(
        request, CLEARED_FIELD, ' '.join(name for name in CLEARABLE if received[name] and not remaining[name]) or None
    )
    for name in CLEARABLE:
        if remaining[name] and texts and repr(remaining[name]) != texts[name]:
            raise ChainChanged.of(request, name)


def follows_of(request: Context) -> dict[str, Any]:
    """What follows a step, whether the engine or a worker has sent it."""
    return request.get(FOLLOWS_HEADER) or _follows_header(**(read_state(request).received or _successors_in(request)))


def _follows_header(chain: list[Any], callbacks: list[Any], chord: Any) -> dict[str, Any]:
    """The header that `core/runs/workflow/publish/follows-header.ts` would have written."""
    follows: dict[str, Any] = {'chord': True} if chord else {}
    if chain:
        # Celery keeps a chain in reverse.
        ids = [_id_of(each['kwargs']['body'] if _is_chord(each) else each) for each in reversed(chain)]
        first = chain[-1]['kwargs']['header'] if _is_chord(chain[-1]) else chain[-1]
        follows.update(chain=len(chain), chain_ids=json.dumps(ids), children_by_chain=json.dumps([_result_of(first)]))
    if callbacks:
        results = [_result_of(each) for each in callbacks]
        children = results if len(results) == 1 else [[[None, None], results]]
        follows.update(callbacks=len(callbacks), children_by_callbacks=json.dumps(children))
    if follows and not chord and not any(map(_takes_input, [*chain[-1:], *callbacks])):
        follows['is_read'] = False
    return follows


def _takes_input(sig: Any) -> bool:
    if not isinstance(sig, dict):
        return any(map(_takes_input, sig))
    members = {'group': 'tasks', 'chord': 'header'}.get(sig.get('subtask_type') or '')
    return _takes_input(sig['kwargs'][members]) if members else not sig.get('immutable')


def _is_chord(sig: Any) -> bool:
    return bool(sig.get('subtask_type') == 'chord')


def _id_of(sig: Any) -> Any:
    return (sig.get('options') or {}).get('task_id')


def _result_of(sig: Any) -> list[Any]:
    """In the form of `AsyncResult.as_tuple`. Celery turns a header into a list when it copies a chord."""
    if not isinstance(sig, dict):
        return [[None, None], [_result_of(each) for each in sig]]
    is_group = sig.get('subtask_type') == 'group'
    return [[_id_of(sig), None], [_result_of(each) for each in sig['kwargs']['tasks']] if is_group else None]
