"""Finds the Python signatures that a call of a task must match: those of its decorators, and that of its function.

`signature_mismatches.py` checks calls against them. A decorator may add or remove arguments, and `functools.wraps`
hides that. So the signature behind a decorator counts only if the decorator's source shows that it forwards its
arguments.
"""

from __future__ import annotations

import ast
import enum
import inspect
import textwrap
from inspect import Parameter
from typing import Any, Callable, NamedTuple

from celery import Task
from celery.app.trace import task_has_custom

from arpeggio_launcher.user_app.signatures import signature_of

MAX_DECORATORS = 50
VARIABLE = (Parameter.VAR_POSITIONAL, Parameter.VAR_KEYWORD)
CHANGING_METHODS = {'pop', 'popitem', 'update', 'setdefault', 'clear'}


class Layer(NamedTuple):
    signature: inspect.Signature
    # The arguments that Python itself puts in front: `self`.
    bound: int
    # An outer decorator or base class may have changed the arguments.
    is_doubtful: bool


class Passing(enum.Enum):
    SAME = enum.auto()
    CHANGED = enum.auto()
    UNKNOWN = enum.auto()


def layers_of(task: Task) -> list[Layer]:
    """Returns the signatures from the outermost inward, as far as they can be determined."""
    passing = _passing_of_class(task)
    layers: list[Layer] = []
    call, bound, is_doubtful = task.run, 0, False
    while call is not None and passing is not Passing.CHANGED and len(layers) < MAX_DECORATORS:
        is_doubtful = is_doubtful or passing is Passing.UNKNOWN
        if inspect.ismethod(call):
            call, bound = call.__func__, bound + 1
        signature = _signature_of(call)
        if signature is None:
            break
        layers.append(Layer(signature, bound, is_doubtful))
        if not any(each.kind in VARIABLE for each in signature.parameters.values()):
            break
        wrapped = getattr(call, '__wrapped__', None)
        passing = _passing_of_decorator(call, wrapped) if wrapped else Passing.CHANGED
        call = wrapped
    return layers


def _signature_of(call: Callable[..., Any]) -> inspect.Signature | None:
    try:
        return signature_of(call, follow_wrapped=False)
    except (TypeError, ValueError):
        return None


def _passing_of_class(task: Task) -> Passing:
    """A base class sees the arguments in `before_start`, and may call `run` with others in `__call__`."""
    start = _tree_of(task.before_start) if task_has_custom(task, 'before_start') else None
    if start and _changes(start, {each.arg for each in start.args.args[3:]}):
        return Passing.CHANGED
    own = [vars(kind)['__call__'] for kind in type(task).__mro__ if '__call__' in vars(kind) and not _is_celerys(kind)]
    passings = [_passing(call, _calls_run, of_method=True) for call in own]
    return next((each for each in (Passing.CHANGED, Passing.UNKNOWN) if each in passings), Passing.SAME)


def _calls_run(callee: ast.expr) -> bool:
    return isinstance(callee, ast.Attribute) and callee.attr in ('run', '__call__')


def _is_celerys(kind: type) -> bool:
    return kind.__module__.split('.')[0] == 'celery'


def _passing_of_decorator(wrapper: Callable[..., Any], wrapped: Callable[..., Any]) -> Passing:
    if not inspect.isfunction(wrapper):
        return Passing.UNKNOWN
    if wrapper.__globals__.get('__name__', '').split('.')[0] == 'celery':  # `autoretry_for` and `pydantic`
        return Passing.SAME
    cells = zip(wrapper.__code__.co_freevars, wrapper.__closure__ or ())
    names = {name for name, cell in cells if _content_of(cell) is wrapped}
    return _passing(wrapper, lambda callee: isinstance(callee, ast.Name) and callee.id in names, of_method=False)


def _content_of(cell: Any) -> object:
    try:
        return cell.cell_contents
    except ValueError:
        return None


def _passing(function: Callable[..., Any], is_inner: Callable[[ast.expr], bool], *, of_method: bool) -> Passing:
    tree = _tree_of(function)
    if tree is None:
        return Passing.UNKNOWN
    own = tree.args
    named = [each.arg for each in (*getattr(own, 'posonlyargs', ()), *own.args)]
    variable = {prefix: each.arg for prefix, each in (('*', own.vararg), ('**', own.kwarg)) if each}
    taken = [*named, *(prefix + name for prefix, name in variable.items())]
    calls = [node for node in ast.walk(tree) if isinstance(node, ast.Call)]
    passed = [_words_of(call) for call in calls if is_inner(call.func)]
    same = [taken, taken[1:]] if of_method else [taken]
    if own.kwonlyargs or _changes(tree, set(variable.values())) or any(words not in same for words in passed):
        return Passing.CHANGED
    # A function that gets the dictionary itself may change it, and a default may replace a missing argument.
    is_passed_elsewhere = any(variable.get('**') in _words_of(call) for call in calls if not is_inner(call.func))
    return Passing.SAME if passed and not is_passed_elsewhere and not own.defaults else Passing.UNKNOWN


def _words_of(call: ast.Call) -> list[str]:
    """The arguments of a call, as `self`, `*args` or `**kwargs`. Anything but a name is `?`."""

    def word(node: ast.expr) -> str:
        if isinstance(node, ast.Starred):
            return '*' + word(node.value)
        return node.id if isinstance(node, ast.Name) else '?'

    keywords = [f'{each.arg}=' if each.arg else '**' + word(each.value) for each in call.keywords]
    return [*map(word, call.args), *keywords]


def _changes(tree: ast.AST, names: set[str]) -> bool:
    def is_one(node: ast.AST) -> bool:
        return isinstance(node, ast.Name) and node.id in names

    def is_change(node: ast.AST) -> bool:
        if isinstance(node, ast.Attribute):
            return is_one(node.value) and node.attr in CHANGING_METHODS
        is_written = isinstance(getattr(node, 'ctx', None), (ast.Store, ast.Del))
        return is_written and is_one(node.value if isinstance(node, ast.Subscript) else node)

    return any(is_change(node) for node in ast.walk(tree))


def _tree_of(function: Any) -> ast.FunctionDef | None:
    try:
        # Given the function, `getsource` would follow `__wrapped__`.
        tree = ast.parse(textwrap.dedent(inspect.getsource(function.__code__))).body[0]
    except (AttributeError, OSError, SyntaxError, TypeError, IndexError):
        return None
    return tree if isinstance(tree, ast.FunctionDef) else None
