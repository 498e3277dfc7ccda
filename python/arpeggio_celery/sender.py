"""Sends the canvases of one app: directly to the tasks' queues if workers can drive them, or else to the operator.

The patched `apply_async` (`installation.py`) calls `Sender.send`. That raises UnsupportedCanvas only before anything is
published, so the caller can still fall back to Celery.
"""

from __future__ import annotations

import logging
from typing import Any, Mapping, Sequence

from celery import Celery, canvas, states
from celery.backends.base import DisabledBackend
from celery.backends.rpc import RPCBackend
from celery.result import GroupResult

from .canvas_queue import CanvasQueue
from .direct_plan import plan_of
from .direct_rule import has_redis_backend
from .direct_sender import DirectSender
from .draft import task_of
from .effects import Effects
from .far_future import require_within_reach
from .ignored_results import IGNORED_HEADER, names_backend
from .messages import Messages
from .result_tree import WORKFLOW_ATTRIBUTE, results_of
from .shared_with_operator import IGNORED_RESULTS_HEADER, MAX_ELEMENTS, MAX_TITLE_LENGTH, TITLE_HEADER
from .steps import FINALLY, OWN_OPTION, Call, Given, Options, StepReader, Steps, calls_in
from .unsupported import UnsupportedCanvas
from .wire import written

TRACE_HEADERS = ('traceparent', 'tracestate')

logger = logging.getLogger('arpeggio_celery')


class Sender:
    def __init__(self, app: Celery, queue: str, may_fall_back: bool, trusts_hooks: bool) -> None:
        self._app = app
        self._queue = CanvasQueue(app, queue)
        self._direct = DirectSender(app, queue)
        self._may_fall_back = may_fall_back
        self._effects = Effects(are_harmless=trusts_hooks)
        self._logged: set[str] = set()

    def send(
        self,
        sig: canvas.Signature,
        args: tuple[Any, ...],
        kwargs: Options,
        options: Options,
        last: Sequence[canvas.Signature] = (),
    ) -> Any:
        """Returns Celery's results, or None for a canvas without a task. `last` has the tasks of `finally`."""
        app, of_call = self._app, {**sig.options, **options}
        settings = dict(_settings_in(of_call))
        title_header = _title_header(settings.pop('title', None))
        steps = StepReader(app).read(sig, Given(args, kwargs, options))
        calls = list(calls_in(steps, with_handlers=True))
        if not calls:
            return None
        final = [call for each in last for call in calls_in(StepReader(app).read(each, Given()))]
        calls += final
        # Hooks are stopped before their first side effect, so falling back to Celery is safe until `publish`.
        self._check_app(of_call)
        for call in calls:
            self._check_call(call)
            if self._may_fall_back and not _insists_on_arpeggio(of_call):
                require_within_reach(call)
        self._queue.require_reader(of_call.get('producer'))
        messages = Messages(app, self._effects)
        messages.draft(steps, final)
        for call in calls:
            _require_json(call.options.get('serializer') or 'json', f'the task {call.sig.task}')
        _mark_ignored(app, calls)
        rule = None if settings else self._direct.rule(of_call.get('producer'))
        plan = rule and plan_of(steps, rule, can_count_chords=has_redis_backend(app))
        messages.announce(only_first=bool(plan))
        # A GroupResult subscribes to its members when it is made, which must be before they can end.
        results = results_of(app, steps)
        settings = {**settings, FINALLY: [written([call]) for call in final]} if final else settings
        message = self._queue.message_for(written(steps), settings, {**_headers_of_run(calls), **title_header})
        if not (rule and plan and self._direct.send(rule, plan, message, messages.has_client_id, of_call)):
            if plan and messages.has_receivers():
                messages.announce()
                message = message._replace(body=self._queue.message_for(written(steps), settings, {}).body)
            _forget_outcomes(app, [call for call in _last_calls(steps) if messages.has_client_id(call)])
            # The id stays. If the record was added after all, the operator drops this message as a duplicate.
            self._queue.publish(message, of_call)

        # For a group whose only member ends in a group, Celery returns that one.
        if len(results) == 1 and isinstance(results[0], GroupResult) and len(results[0]) == 1:
            results = [results[0][0]] if isinstance(results[0][0], GroupResult) else results
        # A chord's result has the header as its parent, however many steps the body has.
        if isinstance(sig, canvas._chord) and len(results) > 1:
            results[-1].parent = results[0]
        parent = app.current_worker_task
        if parent and of_call.get('add_to_parent', True):
            parent.add_trail(results[0])
        setattr(results[-1], WORKFLOW_ATTRIBUTE, message.run_name)
        return results[-1]

    def fall_back(self, reason: UnsupportedCanvas) -> None:
        if not self._may_fall_back:
            raise reason
        if str(reason) not in self._logged:
            self._logged.add(str(reason))
            logger.warning('A canvas runs natively, not through Arpeggio: %s. This is logged only once.', reason)

    def _check_app(self, options: Mapping[str, Any]) -> None:
        conf = self._app.conf
        if conf.task_protocol != 2:
            raise UnsupportedCanvas(f'the app has task_protocol {conf.task_protocol}, and Arpeggio needs 2')
        _require_json(conf.result_serializer, 'result_serializer')
        if isinstance(self._app.backend, RPCBackend):
            raise UnsupportedCanvas('the result backend rpc:// gets results only from tasks that the client sends')
        if options.get('connection'):
            raise UnsupportedCanvas('apply_async was called with the option connection')

    def _check_call(self, call: Call) -> None:
        task, name = task_of(call), call.sig.task
        default = self._app.conf.task_serializer if task is None else task.serializer
        _require_json(call.options.get('serializer') or default, f'the task {name}')
        if task is not None and task.app is not self._app and task.app.conf.broker_url != self._app.conf.broker_url:
            raise UnsupportedCanvas(f'the task {name} belongs to an app with another broker')


def _mark_ignored(app: Celery, calls: list[Call]) -> None:
    """Each step is sent with `ignore_result=False`, so its worker would know only the task's own option."""
    has_backend = names_backend(app) if app.current_worker_task else not isinstance(app.backend, DisabledBackend)
    for call in calls:
        by_task = bool(getattr(task_of(call), 'ignore_result', False))
        is_ignored = bool(call.options.get('ignore_result', by_task)) or not has_backend
        if is_ignored != by_task:
            call.options['headers'] = {**(call.options.get('headers') or {}), IGNORED_HEADER: is_ignored}


def _last_calls(steps: Steps) -> list[Call]:
    """The calls whose results the caller gets."""
    if not steps or isinstance(steps[-1], Call):
        return [step for step in steps[-1:] if isinstance(step, Call)]
    return [call for member in steps[-1].members for call in _last_calls(member)]


def _forget_outcomes(app: Celery, calls: list[Call]) -> None:
    """Without this, `get()` returns the outcome of an earlier run with these ids until the operator sends the task."""
    try:
        for task_id in (call.options['task_id'] for call in calls):
            if app.backend.get_task_meta(task_id, cache=False)['status'] in states.READY_STATES:
                app.backend.forget(task_id)
    except Exception as error:  # Celery sends a canvas even if the app has no result backend that it can read.
        logger.debug('Could not delete the earlier outcomes of the task ids of a canvas: %r', error)


def _headers_of_run(calls: list[Call]) -> Options:
    # A tracer only sees tasks. The run joins the trace that the tracer gave the first task.
    of_first = calls[0].options.get('headers') or {}
    headers = {name: of_first[name] for name in TRACE_HEADERS if name in of_first}
    # The ids of a large canvas would not fit into a header of AMQP, and workers do not drive it.
    if len(calls) <= MAX_ELEMENTS:
        ids = [call.options.get('task_id') for call in calls if call.options.get('ignore_result')]
        if any(ids):
            headers[IGNORED_RESULTS_HEADER] = [str(each) for each in ids if each]
    return headers


def _insists_on_arpeggio(options: Mapping[str, Any]) -> bool:
    """Whether the caller gave the option `arpeggio`. A title alone changes nothing about how a canvas runs."""
    value = options.get(OWN_OPTION)
    return value is not None and not (isinstance(value, Mapping) and set(value) == {'title'})


def _title_header(title: object) -> Options:
    """Accepts any value, such as a model or a lazy translation, because a title must not keep a canvas from running."""
    if title is None:
        return {}
    # RabbitMQ limits the size of headers, and they must be UTF-8. One more character marks a title as cut.
    return {TITLE_HEADER: str(title)[: MAX_TITLE_LENGTH + 1].encode(errors='replace').decode()}


def _require_json(serializer: str, owner: str) -> None:
    if serializer != 'json':
        raise UnsupportedCanvas(f'{owner} uses the serializer {serializer}, and Arpeggio reads only json')


def _settings_in(options: Mapping[str, Any]) -> Mapping[str, Any]:
    value = options.get(OWN_OPTION)
    if value is None or isinstance(value, bool):
        return {}
    if isinstance(value, Mapping):
        return value
    raise TypeError(f"the option {OWN_OPTION} is {value!r}; give False, or settings such as {{'deadline': 3600}}")
