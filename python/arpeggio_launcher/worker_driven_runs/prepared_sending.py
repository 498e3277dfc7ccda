"""Sends the next steps of a worker-driven run, a small canvas whose workers send each next step as in Celery.

The client has already routed these steps, and marked their signatures as prepared (`arpeggio_celery/prepared.py`). They
must not be routed again. So these methods wrap `Signature.apply_async`, and send a prepared signature to its queue
unchanged.

If the app has hooks that run when a task is sent, the signature also carries the original call. That call is sent
through Celery, so that the hooks run when the step is due. Its message then gets the queue and headers that the client
chose.

A step that cannot be sent, for example because a hook raises, fails with that error. Celery would fail the step before
it. But that one has claimed its success by now, and the operator would run it again for its value.
"""

from __future__ import annotations

import contextlib
import functools
from typing import Any, Callable

from celery import Celery, Task
from celery.app import trace
from celery.app.amqp import AMQP
from celery.app.task import Context
from celery.canvas import Signature
from kombu import Producer, Queue, serialization
from redis import Redis

from arpeggio_celery.ignored_results import IGNORED_HEADER
from arpeggio_celery.prepared import ORIGINAL_OPTION, message_of
from arpeggio_celery.redis_lists import RedisLists, envelope_of
from arpeggio_celery.shared_with_operator import PREPARED_OPTION

from ..connections.redis_errors import REDIS_ERRORS
from ..context_state import read_state
from ..results.step_claims import canvas_step_of
from ..sending.retrying_publisher import RetryingPublisher
from .one_trip_steps import HeldMessage
from .step_endings import STEP_HEADERS, StepEndings

# The options that give a task's position in its canvas. Celery adds some of them as it sends a group or a chord.
POSITION_OPTIONS = (
    'task_id', 'link', 'link_error', 'chain', 'chord', 'group_id', 'group_index', 'root_id', 'parent_id', 'reply_to',
)  # fmt: skip
KEPT_HEADERS = (*STEP_HEADERS, IGNORED_HEADER)
TRACE_HEADERS = ('traceparent', 'tracestate', 'baggage')


class PreparedSending:
    def __init__(self, sending: RetryingPublisher, broker: Redis | None, steps: StepEndings) -> None:
        """`broker` is None for RabbitMQ."""
        self._sending = sending
        self._broker = broker
        self._steps = steps
        self._lists: RedisLists | None = None
        # By task id, the options of the prepared signatures whose original calls have no message yet.
        self._in_hooks: dict[str, dict[str, Any]] = {}

    def apply_async(
        self, apply: Callable[..., Any], sig: Signature, args: Any = None, kwargs: Any = None, *more: Any, **given: Any
    ) -> Any:
        if PREPARED_OPTION not in sig.options:
            return apply(sig, args, kwargs, *more, **given)
        try:
            if ORIGINAL_OPTION in sig.options:
                return self._send_original(apply, sig, args, kwargs, given)
            return self._send_prepared(sig, args, kwargs, given)
        except Exception as error:
            parent, request = sig.app.current_worker_task, _request_of(sig, given)
            # A parent with a pending end can still fail. A chord's body gets no parent, and Celery fails it itself.
            follows_claim = parent and 'parent_id' in given and not read_state(parent.request).pending_end
            if not (follows_claim and canvas_step_of(request.id, request)):
                raise
            trace.logger.exception('Task %s[%s] could not be sent', sig.task, request.id)
            self._steps.fail_unsent(parent, request, error)
            return _add_child(sig.app, request.id, given, parent)

    def _send_prepared(self, sig: Signature, args: Any, kwargs: Any, given: dict[str, Any]) -> Any:
        app, parent = sig.app, sig.app.current_worker_task
        options = _positioned(sig, given)
        if parent:
            _inherit(options, parent.request)
        if not sig.immutable:
            sig = Signature(sig.task, (*(args or ()), *sig.args), {**sig.kwargs, **(kwargs or {})})
        body, publish_options = message_of(app, sig, options)
        publish = functools.partial(self._publish, app, given.get('producer'), body, publish_options)
        if self._broker is None:
            publish()
        else:
            self._lists = self._lists or RedisLists(app.conf.broker_transport_options)
            key = self._lists.key_of(publish_options)
            envelope = envelope_of(serialization.dumps(body, serializer='json')[2], publish_options)
            push = functools.partial(_push, self._broker, key, envelope, publish)
            pending = parent and read_state(parent.request).pending_end
            if pending:
                pending.messages.append(HeldMessage(key, envelope, push))
            else:
                push()
        return _add_child(app, publish_options['correlation_id'], given, parent)

    def _publish(self, app: Celery, given: Producer | None, body: object, options: dict[str, Any]) -> None:
        with app.producer_or_acquire(given) as producer:
            self._sending.publish(producer, body, options)

    def _send_original(
        self, apply: Callable[..., Any], sig: Signature, args: Any, kwargs: Any, given: dict[str, Any]
    ) -> Any:
        original = {'args': sig.args, 'kwargs': sig.kwargs, **sig.options[ORIGINAL_OPTION]}
        position = {name: sig.options[name] for name in POSITION_OPTIONS if name in sig.options}
        options = {**original['options'], **position}
        call = Signature(sig.task, original['args'], original['kwargs'], options, immutable=sig.immutable, app=sig.app)
        task_id = call.freeze().id
        self._in_hooks[task_id] = sig.options
        try:
            return apply(call, args, kwargs, **given)
        except Exception:
            if task_id in self._in_hooks:
                raise
            trace.logger.exception('Task %s[%s] was sent, but a hook raised an error afterwards', sig.task, task_id)
            return sig.app.AsyncResult(task_id)
        finally:
            self._in_hooks.pop(task_id, None)

    def make_sender(self, create_sender: Callable[..., Any], amqp: AMQP) -> Callable[..., Any]:
        send = create_sender(amqp)

        def send_as_recorded(producer: Producer, name: str, message: Any, *args: Any, **options: Any) -> Any:
            prepared = self._in_hooks.get(message[0].get('id')) if self._in_hooks else None
            if prepared:
                own = {key: value for key, value in (prepared.get('headers') or {}).items() if key in KEPT_HEADERS}
                stored = {'ignore_result': False} if own.keys() & STEP_HEADERS else {}
                options['headers'] = {**(options.get('headers') or {}), **own, **stored}
                # RabbitMQ would drop a message with `expiration`, and nobody would store REVOKED.
                for dropped in ('exchange', 'routing_key', 'expiration'):
                    options.pop(dropped, None)
                options.update(queue=Queue(prepared['queue']), exchange_type='direct', declare=[])
            sent = send(producer, name, message, *args, **options)
            if prepared:
                self._in_hooks.pop(message[0]['id'], None)
            return sent

        return send_as_recorded


def _positioned(sig: Signature, given: dict[str, Any]) -> dict[str, Any]:
    return {**sig.options, **{name: given[name] for name in POSITION_OPTIONS if given.get(name) is not None}}


def _request_of(sig: Signature, given: dict[str, Any]) -> Context:
    """The request that a worker would make of the signature's message, as far as a failure needs it."""
    options = _positioned(sig, given)
    return Context(
        options.get('headers') or {},
        **{name: options.get(name) for name in ('chain', 'chord', 'group_index', 'root_id', 'parent_id')},
        id=sig.id,
        task=sig.task,
        args=sig.args,
        kwargs=sig.kwargs,
        group=options.get('group_id'),
        errbacks=options.get('link_error'),
        delivery_info={},
    )


def _add_child(app: Celery, task_id: str, given: dict[str, Any], parent: Task | None) -> Any:
    result = app.AsyncResult(task_id)
    if parent and given.get('add_to_parent', True):
        parent.add_trail(result)
    return result


def _push(broker: Redis, key: str, envelope: str, publish: Callable[[], None]) -> None:
    """Pushes directly to a Redis broker. After an error, kombu sends the message and waits for the broker."""
    with contextlib.suppress(*REDIS_ERRORS):
        broker.lpush(key, envelope)
        return
    publish()


def _inherit(options: dict[str, Any], parent: Any) -> None:
    """A successor inherits the task's root id, parent id and trace, unless its signature sets others."""
    options['root_id'] = options.get('root_id') or parent.root_id or parent.id
    options['parent_id'] = options.get('parent_id') or parent.id
    headers = options.get('headers') or {}
    if 'traceparent' not in headers and parent.get('traceparent'):
        options['headers'] = {**{name: parent.get(name) for name in TRACE_HEADERS if parent.get(name)}, **headers}
