"""Builds a worker-driven run: a small canvas whose workers send each next step, as in Celery.

`DirectSender` gets two things from here: the signatures of the first steps, which carry all later ones, and the list of
steps for the run's record in Redis. `native-messages.ts` and `run-record.ts` in `core/runs/worker-driven/` describe
both.
"""

from __future__ import annotations

import os
from datetime import datetime
from typing import Iterator

from . import shared_with_operator as shared
from .direct_plan import Plan, calls_of
from .prepared import ORIGINAL_OPTION
from .steps import Call, Group, Options, Steps, calls_in
from .wire import Written, iso_of

DELIVERY_OPTIONS = ('task_id', 'queue', 'priority', 'countdown', 'eta', 'expires', 'time_limit', 'soft_time_limit')
HEADER_OPTIONS = ('shadow', 'argsrepr', 'kwargsrepr')
# Workers compute these options for the later steps.
FIRST_STEP_OPTIONS = ('root_id', 'parent_id', 'group_id', 'group_index')
# These options belong to the caller's process, or are set again when a worker sends the step.
NOT_ORIGINAL = {'producer', 'publisher', 'router', 'result_cls', 'add_to_parent', 'task_id', *FIRST_STEP_OPTIONS}


def new_uid(tag: str) -> str:
    """Generates the uid of a run, in the format of `newCanvasRunUid`."""
    digits = os.urandom(10).hex()
    return f'{digits[:8]}-{digits[8:12]}-8a7e-8{digits[12:15]}-{digits[15:19]}{tag}'


class WorkerDrivenRun:
    def __init__(self, plan: Plan, uid: str) -> None:
        self._stages = plan.stages
        self._indexes = plan.indexes
        self._uid = uid

    def recorded_steps(self) -> Iterator[Options]:
        needs: list[int] = []
        for stage in self._stages:
            calls = calls_of(stage)
            for call in calls:
                yield self._recorded(call, needs)
                for callback in _calls_of_handlers(call.links):
                    yield {**self._recorded(callback, [self._indexes[call]]), 'isCallback': True}
            needs = [self._indexes[call] for call in calls]

    def _recorded(self, call: Call, needs: list[int]) -> Options:
        options = call.options
        step = {'step': self._indexes[call], 'id': options['task_id'], 'queue': options['queue'], 'needs': needs}
        if options.get('ignore_result'):
            step['ignoresResult'] = True
        if isinstance(options.get('expires'), (int, float)):
            step['expiresMs'] = round(((options.get('countdown') or 0) + options['expires']) * 1000)
        if options.get('time_limit'):
            step['timeLimitMs'] = round(options['time_limit'] * 1000)
        return step

    def first_signatures(self) -> list[Written]:
        """Returns one signature for each call of the first stage. Their options carry all other steps."""
        first, *rest = self._stages
        follows: Options = {}
        if isinstance(first, Group) and rest:
            body = self._signature(calls_of(rest[0])[0])
            root_id = calls_of(first)[0].options['root_id']
            body['options'].update(chain=self._chain_of(rest[1:]), group_id=first.options['task_id'], root_id=root_id)
            follows['chord'] = body
        elif rest:
            follows['chain'] = self._chain_of(rest)
        signatures = []
        for call in calls_of(first):
            sig = self._signature(call, is_first=True)
            sig['options'].update({name: call.options.get(name) for name in FIRST_STEP_OPTIONS}, **follows)
            signatures.append(sig)
        return signatures

    def _chain_of(self, stages: Steps) -> list[Written]:
        """Returns the stages in reverse, as Celery stores a chain. A group and the step after it become one chord."""
        chain: list[Written] = []
        for stage in reversed(stages):
            if isinstance(stage, Call):
                chain.append(self._signature(stage))
                continue
            group = _composite('group', stage, tasks=[self._signature(call) for call in calls_of(stage)])
            chain.append(_composite('chord', stage, header=group, body=chain.pop(), kwargs={}) if chain else group)
        return chain

    def _signature(self, call: Call, is_first: bool = False) -> Written:
        given = call.options
        options = {name: given[name] for name in DELIVERY_OPTIONS if given.get(name) is not None}
        for name in ('eta', 'expires'):
            if isinstance(options.get(name), datetime):
                options[name] = iso_of(options[name])
        is_step = call in self._indexes
        options['ignore_result'] = not is_step and bool(given.get('ignore_result'))
        options['headers'] = {**(self._step_headers(call) if is_step else {}), **_own_headers(given)}
        options[shared.PREPARED_OPTION] = True
        if call.has_hooks and not is_first:
            options[ORIGINAL_OPTION] = _original_of(call)
        for name, handlers in (('link', call.links), ('link_error', call.errbacks)):
            if handlers:
                options[name] = [self._signature(each) for each in _calls_of_handlers(handlers)]
        fields = {'task': call.sig.task, 'args': call.args, 'kwargs': call.kwargs, 'options': options}
        return {**fields, 'subtask_type': None, 'immutable': bool(call.sig.immutable)}

    def _step_headers(self, call: Call) -> Options:
        index, uid = self._indexes[call], self._uid
        # The id of the step's first attempt (`encodeTaskId` in `core/base/task-id.ts`).
        encoded_id = f'{uid[:13]}-8000-{0x8000 | index >> 6:04x}-{(index & 0x3F) << 10:04x}00000000'
        return {
            shared.KEY_HEADER: f'{uid}/{index}/0',
            shared.CANVAS_HEADER: {'uid': uid},
            shared.STEP_ID_HEADER: [encoded_id, call.options['task_id']],
        }


def _calls_of_handlers(handlers: list[Steps]) -> list[Call]:
    return [call for steps in handlers for call in calls_in(steps)]


def _own_headers(options: Options) -> Options:
    headers = {name: options[name] for name in HEADER_OPTIONS if options.get(name) is not None}
    stamps = {name: options[name] for name in options.get('stamped_headers') or () if name in options}
    if stamps:
        headers.update(stamped_headers=list(stamps), stamps=stamps)
    return {**headers, **(options.get('headers') or {})}


def _original_of(call: Call) -> Options:
    """The call as it was before the hooks ran. It includes the arguments only if a hook has changed them."""
    args, kwargs, options = call.original
    original: Options = {'options': {name: value for name, value in options.items() if name not in NOT_ORIGINAL}}
    if args != call.args or kwargs != call.kwargs:
        original.update(args=args, kwargs=kwargs)
    return original


def _composite(kind: str, group: Group, **parts: object) -> Written:
    fields = {'task': f'celery.{kind}', 'args': (), 'kwargs': parts, 'options': {'task_id': group.options['task_id']}}
    return {**fields, 'subtask_type': kind, 'immutable': False}
