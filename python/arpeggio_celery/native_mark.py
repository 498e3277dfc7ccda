"""Keeps the remaining steps of a canvas that runs natively from being sent through Arpeggio halfway.

Those steps travel in the message as signatures, and a worker or any result backend may send them later. The patched
`send_task` adds the option `arpeggio=False` to each of them.
"""

from __future__ import annotations

from typing import Any

from .canvas_queue import RUN_TASK
from .steps import OWN_OPTION, Options, operator_setting_in
from .unsupported import UnsupportedCanvas

FOLLOWERS = ('chain', 'chord', 'link', 'link_error')
# A result backend that cannot count a chord's header uses this task, which gets the group's id and the body.
CHORD_UNLOCK = 'celery.chord_unlock'


def with_marks(name: str, args: Any, options: Options) -> tuple[Any, Options]:
    """The arguments and options for `send_task`. The caller's signatures stay unchanged."""
    if name == RUN_TASK:
        return args, options
    setting = operator_setting_in(options)
    if setting:
        raise TypeError(f'{setting} needs a signature; write {name}.s(...).apply_async({OWN_OPTION}=...)')
    options = {key: _marked(value) if key in FOLLOWERS else value for key, value in options.items()}
    options.pop(OWN_OPTION, None)
    return _marked(args) if name == CHORD_UNLOCK else args, options


def _marked(found: Any) -> Any:
    if isinstance(found, (list, tuple)):
        return [_marked(each) for each in found]
    if not isinstance(found, dict) or 'task' not in found:
        return found
    setting = operator_setting_in(found.get('options') or {})
    if setting:
        raise UnsupportedCanvas(f'{setting} needs the operator, but this is a part of a canvas that runs natively')
    # `clone` and `copy` would rebuild a chain, group or chord, which changes some of them.
    twin = dict.__new__(type(found))
    dict.update(twin, found, options={**(found.get('options') or {}), OWN_OPTION: False})
    if hasattr(found, '__dict__'):
        vars(twin).update(vars(found))
    return twin
