"""Normalizes a canvas of any shape into a list of steps, by the rules of Celery 5.7. `Sender` does this first.

A step is a call of one task, or a group whose members are lists of steps. A group with a next step is a chord. The
caller's signatures stay unchanged.
"""

from __future__ import annotations

from typing import Any, Dict, Iterable, Iterator, List, Mapping, NamedTuple, Union

from celery import Celery, canvas
from celery.utils.functional import maybe_list

from .unsupported import OptedOut, UnsupportedCanvas

# The option of `apply_async`. False leaves the canvas to Celery, and a dictionary holds settings of the run.
OWN_OPTION = 'arpeggio'
# The setting that lists the tasks which run after the canvas has ended.
FINALLY = 'finally'
# A canvas that runs natively does not break these settings. The operator also accepts names in camel case.
HARMLESS_NATIVELY = ('title', 'ttlafterfinished', 'defaultqueue', 'showresult', 'nocache')
HANDLERS = ('link', 'link_error')
# These options of a chain or chord are about its last step.
OF_LAST_STEP = ('task_id', 'group_id', 'group_index')
NOT_PASSED_ON = frozenset((*HANDLERS, *OF_LAST_STEP, OWN_OPTION, 'chord', 'chain', 'use_link', 'immutable'))
ONLY_OF_HEADER = frozenset(('countdown', 'eta', 'parent_id'))
# Options of `celery.chord_unlock`, the task with which Celery waits for a header.
OF_CHORD_UNLOCK = frozenset(('interval', 'max_retries'))

Options = Dict[str, Any]


class Given(NamedTuple):
    """What the call of `apply_async`, or the signature around it, passes on to a signature."""

    args: tuple[Any, ...] = ()
    kwargs: Options = {}  # noqa: RUF012
    options: Options = {}  # noqa: RUF012


class Call:
    def __init__(self, sig: canvas.Signature, args: tuple[Any, ...], kwargs: Options, options: Options) -> None:
        self.sig = sig
        self.args = args
        self.kwargs = kwargs
        self.options = options
        # The call as the app made it. A draft replaces the three fields above.
        self.original = Given(args, kwargs, options)
        self.has_hooks = False
        self.links: list[Steps] = []
        self.errbacks: list[Steps] = []
        # `link()` and `link_error()` of Celery do not add a signature that the task has already.
        self.linked: dict[str, list[canvas.Signature]] = {name: [] for name in HANDLERS}


class Group:
    def __init__(self, members: list[Steps]) -> None:
        self.members = members
        self.options: Options = {}


Steps = List[Union[Call, Group]]


def calls_in(steps: Steps, with_handlers: bool = False) -> Iterator[Call]:
    for step in steps:
        if isinstance(step, Call):
            yield step
            inner = [*step.links, *step.errbacks] if with_handlers else []
        else:
            inner = step.members
        for each in inner:
            yield from calls_in(each, with_handlers)


def operator_setting_in(options: Mapping[str, Any]) -> str | None:
    """The name of a setting of the run that only the operator can honour, such as `limit`, `deadline` or `finally`."""
    settings = options.get(OWN_OPTION)
    if not isinstance(settings, Mapping):
        return None
    return next((str(name) for name, value in settings.items() if _needs_operator(str(name), value)), None)


def _needs_operator(name: str, value: Any) -> bool:
    plain = name.replace('_', '').lower()
    if plain == 'waitforrelease':
        return bool(value == 'Required')
    return plain not in HARMLESS_NATIVELY and (bool(value) if plain == FINALLY else value is not None)


class StepReader:
    def __init__(self, app: Celery) -> None:
        self._app = app
        self._has_read_root = False

    def read(self, found: Any, given: Given) -> Steps:
        sig = self._signature(found)
        options = _merged(sig.options, given.options)
        if options.get(OWN_OPTION) is False:
            raise OptedOut
        setting = operator_setting_in(options) if self._has_read_root else None
        if setting:
            raise TypeError(f'{setting} applies to the whole canvas; give it to apply_async of the outermost signature')
        self._has_read_root = True
        passed = {name: value for name, value in options.items() if name not in NOT_PASSED_ON}
        args = tuple(sig.args) if sig.immutable else (*given.args, *sig.args)
        steps = self._read_parts(sig, Given(args, {} if sig.immutable else given.kwargs, passed))
        if steps:
            for name in OF_LAST_STEP:
                if name in options:
                    steps[-1].options.setdefault(name, options[name])
            self._link(sig, steps, options)
        return steps

    def _signature(self, found: Any) -> canvas.Signature:
        return found if isinstance(found, canvas.Signature) else canvas.Signature.from_dict(found, app=self._app)

    def _read_parts(self, sig: canvas.Signature, given: Given) -> Steps:
        if not sig.subtask_type and not isinstance(sig, (canvas._basemap, canvas.chunks)):
            return [Call(sig, given.args, {**sig.kwargs, **given.kwargs}, given.options)]
        if isinstance(sig, canvas._chain):
            return self._read_chain(sig, given)
        if isinstance(sig, canvas.group):
            return [self._read_group(sig.tasks, given)]
        if isinstance(sig, canvas._chord):
            return self._read_chord(sig, given)
        if not isinstance(sig, (canvas._basemap, canvas.chunks)):
            raise UnsupportedCanvas(f'the canvas has a signature of the custom type {sig.subtask_type}')
        options = {'route_name': self._signature(sig.kwargs['task']).task, **given.options}
        if isinstance(sig, canvas.chunks):
            return [self._read_group(sig.group().tasks, Given(options=options))]
        return [Call(sig, (), {'task': sig.kwargs['task'], 'it': list(sig.kwargs['it'])}, options)]

    def _read_chain(self, sig: canvas._chain, given: Given) -> Steps:
        """In a chain, Celery skips an empty group, and replaces a group of one with its member."""
        steps: Steps = []
        for found in sig.tasks:
            part = self._signature(found)
            read = self.read(part, Given() if steps else given)
            if isinstance(part, canvas.group) and isinstance(read[0], Group) and len(read[0].members) < 2:
                read = [step for member in read[0].members for step in member]
            steps.extend(read)
        return steps

    def _read_group(self, tasks: Iterable[Any], given: Given) -> Group:
        """The members of an inner group join the outer one. An empty chain is no member."""
        members: list[Steps] = []
        for found in tasks:
            part = self._signature(found)
            steps = self.read(part, given)
            if isinstance(part, canvas.group) and isinstance(steps[0], Group):
                members.extend(steps[0].members)
            elif steps:
                members.append(steps)
        return Group(members)

    def _read_chord(self, sig: canvas._chord, given: Given) -> Steps:
        kwargs = {**sig.kwargs.get('kwargs', {}), **given.kwargs}
        body = kwargs.pop('body', None)
        body = sig.body if body is None else body
        if body is None:
            raise UnsupportedCanvas('the canvas has a chord without a body')
        options = {name: value for name, value in given.options.items() if name not in OF_CHORD_UNLOCK}
        is_group = isinstance(sig.tasks, canvas.group)
        header = self._read_group(sig.tasks.tasks if is_group else sig.tasks, Given(given.args, kwargs, options))
        of_body = {name: value for name, value in options.items() if name not in ONLY_OF_HEADER}
        steps = self.read(body, Given(options=of_body))
        # freeze() gives a chord the id of its header.
        if steps and sig.id and steps[-1].options.get('task_id') not in (None, sig.id):
            header.options['task_id'] = sig.id
        return [header, *steps]

    def _link(self, sig: canvas.Signature, steps: Steps, options: Options) -> None:
        """Attaches callbacks and errbacks. Duplicates each run, except where Celery links them one by one."""
        is_chord = isinstance(sig, canvas._chord)
        ends_in_body = len(steps) > 1 and isinstance(steps[-2], Group)
        callbacks = list(maybe_list(options.get('link')) or ())
        for at, callback in enumerate(callbacks):
            last = _last_calls(steps)
            if is_chord and isinstance(steps[-1], Group):
                self._add('link', self._signature(callback).clone().set(immutable=True), last[:1], is_once=True)
            elif not is_chord or callback not in callbacks[:at]:
                self._add('link', callback, last, is_once=ends_in_body)
        for errback in maybe_list(options.get('link_error')) or ():
            calls = self._calls_that_report(steps[1:] if is_chord else steps)
            self._add('link_error', errback, calls, is_once=is_chord or isinstance(sig, canvas._chain))

    def _add(self, name: str, handler: Any, calls: Iterable[Call], is_once: bool) -> None:
        for call in calls:
            if not is_once or handler not in call.linked[name]:
                call.linked[name].append(handler)
                # If a handler is a group, each of its tasks is a handler.
                steps = self.read(handler, Given())
                is_group = len(steps) == 1 and isinstance(steps[0], Group)
                found = steps[0].members if is_group and isinstance(steps[0], Group) else [steps]
                (call.links if name == 'link' else call.errbacks).extend(each for each in found if each)

    def _calls_that_report(self, steps: Steps) -> Iterator[Call]:
        """A failure in a header reaches the errbacks through the body, unless the app asks for one call each."""
        for at, step in enumerate(steps, 1):
            if isinstance(step, Call):
                yield step
            elif at == len(steps) or self._app.conf.get('task_allow_error_cb_on_chord_header'):
                for member in step.members:
                    yield from self._calls_that_report(member)


def _last_calls(steps: Steps) -> list[Call]:
    last = steps[-1]
    return [last] if isinstance(last, Call) else [call for member in last.members for call in _last_calls(member)]


def _merged(own: Options, given: Options) -> Options:
    """Merges options. The given ones win, except over stamps. None counts as not set."""
    preserved = ('stamped_headers', *own['stamped_headers']) if own.get('stamped_headers') else ()
    merged = {name: value for name, value in own.items() if value is not None}
    merged.update((name, value) for name, value in given.items() if value is not None and name not in preserved)
    return merged
