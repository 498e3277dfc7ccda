"""Inspects the bytecode of a function for writes to objects that outlive the call.

`effects.py` needs this to detect side effects of hooks, because the profiler does not report assignments.
"""

from __future__ import annotations

import dis
import functools
from types import CodeType

CHANGING_METHODS = frozenset(('add', 'append', 'extend', 'insert', 'update', 'setdefault', 'pop', 'remove', 'discard'))
# For each opcode, the stack depth of the object that it changes.
DEPTHS = {'STORE_ATTR': 1, 'DELETE_ATTR': 1, 'STORE_SUBSCR': 2, 'DELETE_SUBSCR': 2}


@functools.lru_cache(maxsize=256)
def writes_shared_state(code: CodeType, free: tuple[str, ...]) -> bool:
    """Sees `seen.add(key)`, `self.locks[key] = id` and `global count`. It follows no call and no local name.

    `free` are those of its free variables that outlive the call.
    """
    steps = [each for each in dis.get_instructions(code) if each.opname != 'EXTENDED_ARG']
    for at, step in enumerate(steps):
        if step.opname == 'STORE_GLOBAL' or (step.opname == 'STORE_DEREF' and step.argval in free):
            return True
        is_changing = step.opname in ('LOAD_ATTR', 'LOAD_METHOD') and step.argval in CHANGING_METHODS
        depth = 1 if is_changing else DEPTHS.get(step.opname)
        if depth and _is_shared(code, free, steps[:at], depth):
            return True
    return False


def _is_shared(code: CodeType, free: tuple[str, ...], before: list[dis.Instruction], depth: int) -> bool:
    """Goes back to the name with which the expression at this depth begins."""
    for step in reversed(before):
        if depth == 1 and step.opname.startswith('CALL'):
            return False
        depth -= dis.stack_effect(step.opcode, step.arg)
        if depth <= 0:
            # From Python 3.13 on, one instruction may load two names.
            name = step.argval[-depth] if step.opname.count('LOAD_FAST') == 2 else step.argval
            is_instance = name in ('self', 'cls') and code.co_name != '__init__'
            return step.opname == 'LOAD_GLOBAL' or is_instance or name in free
    return False
