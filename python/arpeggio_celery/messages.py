"""Prepares the message of every call in a canvas: assigns task, parent and root ids, and sends
Celery's publish signals.

`Sender` calls it before anything is published. Signal receivers can change a message as they can in Celery.
"""

from __future__ import annotations

from typing import Any, Iterator, NamedTuple, Sequence
from uuid import uuid4

from celery import Celery

from .draft import Draft
from .effects import Effects
from .receivers import Receivers
from .steps import Call, Options, Steps

# The arguments of `create_task_message` that have the names of options.
OF_MESSAGE = (
    'countdown', 'eta', 'group_id', 'group_index', 'expires', 'time_limit', 'soft_time_limit', 'root_id', 'parent_id',
    'shadow', 'argsrepr', 'kwargsrepr', 'stamped_headers',
)  # fmt: skip


class Origin(NamedTuple):
    """The task after which a step is sent: the step before, or the task that starts the canvas."""

    id: str | None = None
    root_id: str | None = None
    priority: int | None = None
    # Whether the step gets the result of this task.
    gives_input: bool = False
    is_errback: bool = False


class Messages:
    def __init__(self, app: Celery, effects: Effects) -> None:
        self._app = app
        self._effects = effects
        self._receivers = Receivers(effects)
        self._inherits_priority = app.conf.task_inherit_parent_priority
        self._calls: list[tuple[Call, Origin]] = []
        self._without_id: set[Call] = set()
        # The headers that receivers added to the first task, and the original headers of the calls that copy them.
        self._of_first: Options | None = None
        self._unannounced: dict[Call, Options] = {}

    def draft(self, steps: Steps, final: Sequence[Call] = ()) -> None:
        """`final` has the calls of `finally`. Like errbacks they get their ids from the operator."""
        at_end = Origin(gives_input=True, is_errback=True)
        positioned = [*_with_origins(steps, Origin()), *((call, at_end) for call in final)]
        self._without_id = {call for call, _ in positioned if 'task_id' not in call.options}
        # Draft the first steps last. If a later step forces a fallback, undetected side effects of
        # their hooks have not happened yet.
        for call, origin in sorted(positioned, key=lambda each: not each[1].gives_input):
            call.options.setdefault('task_id', str(uuid4()))
            Draft(self._app, self._effects, call, origin.gives_input).complete(
                origin.is_errback and call not in final, not origin.gives_input
            )
        task = self._app.current_worker_task
        first = Origin()
        if task:
            request = task.request
            first = Origin(request.id, request.root_id or request.id, (request.delivery_info or {}).get('priority'))
        self._relate_steps(steps, first)
        for call in final:
            self._relate_call(call, at_end._replace(priority=first.priority))

    def _relate_steps(self, steps: Steps, origin: Origin) -> Origin:
        for step in steps:
            if isinstance(step, Call):
                origin = self._relate_call(step, origin)
                continue
            last = origin
            for member in step.members:
                last = self._relate_steps(member, origin)
            origin = last._replace(gives_input=True)
        return origin

    def _relate_call(self, call: Call, origin: Origin) -> Origin:
        options = call.options
        options['root_id'] = options.get('root_id') or origin.root_id or options['task_id']
        options['parent_id'] = origin.id if origin.gives_input else options.get('parent_id') or origin.id
        if self._inherits_priority and options.get('priority') is None:
            options['priority'] = origin.priority
        self._calls.append((call, origin))
        after = Origin(options['task_id'], options['root_id'], options.get('priority'), True, origin.is_errback)
        for steps in call.links:
            self._relate_steps(steps, after)
        for steps in call.errbacks:
            self._relate_steps(steps, after._replace(is_errback=True))
        if origin.is_errback:
            # Which task fails is not known yet, and one errback of several tasks must look the same on each.
            for name in ('root_id', 'parent_id', *(('task_id',) if call in self._without_id else ())):
                del options[name]
        return after

    def has_client_id(self, call: Call) -> bool:
        return call not in self._without_id

    def has_receivers(self) -> bool:
        return self._receivers.exist()

    def announce(self, only_first: bool = False) -> None:
        """Sends the signals, once for each call. With `only_first`, the workers send those of the later steps.

        Such a step and an errback get the headers that receivers gave the first task, in case the operator sends them.
        """
        if not self.has_receivers():
            return
        is_repeated = self._of_first is not None
        for call, origin in self._calls:
            if is_repeated and (origin.is_errback or call not in self._unannounced):
                continue
            own = self._unannounced.pop(call, call.options.get('headers') or {})
            if origin.is_errback or (only_first and origin.gives_input):
                call.has_hooks |= self._receivers.app_listens_to(call.sig.task)
                self._unannounced[call] = own
                call.options['headers'] = {**(self._of_first or {}), **own}
            else:
                call.options['headers'] = own
                added = self._announce_call(call, origin.gives_input and not call.sig.immutable)
                self._of_first = added if self._of_first is None else self._of_first

    def _announce_call(self, call: Call, has_input: bool) -> Options:
        """Sends the signals for one call and applies the receivers' changes. Returns the changed headers."""
        options, name = call.options, call.sig.task
        args: list[Any] = [None, *call.args] if has_input else list(call.args)
        stated = {key: options[key] for key in (*OF_MESSAGE, *options.get('stamped_headers', ())) if key in options}
        headers, properties, body, _ = self._app.amqp.create_task_message(
            options['task_id'], name, args, call.kwargs, **stated
        )
        own = options.get('headers') or {}
        headers.update(own)
        properties['priority'] = options.get('priority')
        before = dict(headers)
        self._receivers.notify(name, properties, body=body, headers=headers, exchange='', routing_key=options['queue'])
        changed = {key: value for key, value in headers.items() if key not in before or before[key] is not value}
        options['headers'] = {**{key: value for key, value in own.items() if key in headers}, **changed}
        options['priority'] = properties.get('priority')
        call.args, call.kwargs = tuple(body[0][has_input:]), body[1]
        return changed


def _with_origins(steps: Steps, origin: Origin) -> Iterator[tuple[Call, Origin]]:
    """Yields each call with its origin. Also assigns ids to groups, and indexes to their members."""
    for step in steps:
        after = origin._replace(gives_input=True)
        if isinstance(step, Call):
            yield step, origin
            for handler in step.links:
                yield from _with_origins(handler, after)
            for handler in step.errbacks:
                yield from _with_origins(handler, after._replace(is_errback=True))
        else:
            group_id = step.options.setdefault('task_id', str(uuid4()))
            for index, member in enumerate(step.members):
                member[-1].options.update(group_id=group_id, group_index=index)
                yield from _with_origins(member, origin)
        origin = after
