"""Lists what a worker patches in Celery, kombu and redis-py, in the order in which a task meets it.

`task_layers.py` numbers those steps, and has the layers around the task's own code. Each attribute is named once, with
its reason above it, its parameters, and its wrappers from the outside in. Naming one twice is an error. The attributes
that only one broker or the pool `asyncio` needs are in `on_redis/replacements.py`, `on_rabbitmq/replacements.py` and
`coroutines/blocking_calls.py`. `private_names.py` declares the private names that are used without a patch.

If a release lacks an attribute, the worker does not start, and its pool reports `CeleryUnsupported`. Other parameters
make it report `SignaturesDiffer`. So prefer what Celery offers: signals (`run_worker.py`), a bootstep
(`on_redis/intake.py`) or `Task.Request` (`endings/`).

Some attributes of individual objects are set elsewhere:

- `Strategy` and `flush` of a task of celery-batches, and `store_result` of its backend (`batching/`)
- the methods of a `BatchTask` that act on the current call (`batching/shared_runs.py`), and what kombu's
  QoS counts once such a task has arrived (`on_redis/intake.py`)
- `Context` gets the new property `arpeggio_stop_deadline` (`stop_notice.py`)
- signals with `async def` receivers, Celery's stacks of requests, and the loop's `create_task` (`coroutines/`)
- `store_result` of an app's own result store (`results/second_result_store.py`)
- the consumer's `connection_for_write` while its events start (`on_rabbitmq/control_messages.py`), and the function
  that reads from a socket to RabbitMQ (`on_rabbitmq/deadlines.py`)
- the consumer's `on_task_request` and `qos` (`on_rabbitmq/intake.py`), and its `timer` while the handler of a task is
  created (`eta_schedule/early_messages.py`)
"""

from __future__ import annotations

from functools import partial
from typing import TYPE_CHECKING, Iterator, cast

from celery.worker import control, strategy
from redis import VERSION as REDIS_VERSION
from redis.connection import Connection

from . import private_names
from .app_tracer import AROUND_TRACER_OF_APP, build_as_app_does, wrap_once
from .attempts.stopping import OwnRevocations
from .batching.calls import defer_postrun, skip_repeated_prerun
from .connections import silent_redis
from .connections.changing_servers import ChangingServers
from .connections.pools import replace_inherited_locks
from .connections.script_calls import run_on_busy_connection
from .consuming.message_origin import record_origin
from .consuming.operator_commands import refuse_resizing
from .consuming.refused_consumer import reconnect_if_refused
from .consuming.running_tasks import keep_running_jobs, keep_waiting_jobs_unsent, skip_exiting_process
from .coroutines.deferred_wrappers import DROP_IF_LATE, IN_THREAD, REFUSE_IF_LATE, STORE_IN_THREAD
from .coroutines.receivers import connect_and_await
from .dead_letters.unknown_task import name_pool_in_result
from .endings.escaped_errors import end_whatever_escapes
from .endings.final_hooks import BEFORE_SUCCESS_HOOKS
from .endings.partial_reads import finish_partial_read, resume_partial_read, stop_if_postponed, stop_unless_reading
from .endings.watched_request import conclude_before_terminating
from .errbacks import call_with_own_exception
from .eta_schedule.early_messages import EarlyMessages, remember_if_kept
from .eta_schedule.remote_control import include_schedule
from .full_redis import refused_calls
from .full_redis.time_limits import apply_with_gevent_limit
from .large_values.arguments import restore_task_names, retry_with_values
from .large_values.results import mark_reference
from .large_values.streamed_lists import replace_with_streams
from .on_redis.intake import RedisIntake
from .on_redis.replacements import replacements_for_redis
from .raised_errors import describe_for_main_process
from .replacing import Replacement, Wrapper, change, wrap
from .request_placeholders import around_tasks
from .request_placeholders.added_members import add_to_own_chord
from .request_placeholders.own_ends import hold_own_end
from .request_placeholders.replacement import replace_and_mark
from .results import base_classes, chord_members, ignored_results, refused_results, result_store
from .results.client_ids import track_failing_body
from .settings.address_settings import hiding_user_names
from .startup.child_processes import allow_children, end_with_parent
from .task_layers import TaskLayers
from .unique.merged_calls import add_primary_id
from .unique.primary_calls import record_own_end
from .user_app import worker_name
from .worker_parts import WorkerParts

if TYPE_CHECKING:
    from .on_rabbitmq.keyed_intake import KeyedIntake
    from .on_rabbitmq.replacements import RabbitReplacements

# The releases of Celery that store REVOKED for every id in a revoke command.
HAS_REVOKE = hasattr(control, '_revoke')


class Replacements:
    def __init__(self, parts: WorkerParts, layers: TaskLayers) -> None:
        self._parts, self._layers = parts, layers
        self._servers = ChangingServers(parts.pod, parts.servers, parts.locked_out.record_refusal)
        self._revocations = OwnRevocations(parts.withdrawals)
        self._if_shared = parts.settings.other_apps.unless_own_backend
        self._rabbit: RabbitReplacements | None = None
        if parts.servers.is_rabbitmq:
            from .on_rabbitmq import replacements

            intake = cast('KeyedIntake', parts.intake)
            self._rabbit = replacements.RabbitReplacements(
                parts.servers.broker_url, self._servers, parts.in_flight, intake, parts.lease
            )

    def __iter__(self) -> Iterator[Replacement]:
        yield from self._startup()
        yield from self._rabbit or self._on_redis()  # Step 1, and the acknowledgement in step 9.
        yield from self._receiving()  # Steps 2 to 4.
        yield from self._tracing()  # Step 5.
        yield from self._calls_of_tasks()  # Step 7.
        yield from self._sending()  # Steps 7 and 8.
        yield from self._ending()  # Step 8.
        yield from self._storing()  # Step 8. After `_ending`, since `RedisBackend` inherits from `Backend`.
        yield from self._remote_control()
        yield from self._consumer()
        yield from self._redis_pools()
        yield from self._redis_client()
        if self._parts.pod.pool_type == 'prefork':
            yield from self._prefork()

    def used_names(self) -> Iterator[private_names.Names]:
        yield from (private_names.EVERY_PROGRAM, private_names.WORKER)
        yield private_names.ON_RABBITMQ if self._rabbit else private_names.ON_REDIS
        if self._parts.pod.pool_type == 'prefork':
            yield private_names.PREFORK

    def _if_named(self, wrapper: Wrapper) -> Wrapper | None:
        """For a worker whose command has given it another name than `celery@POD`."""
        pod = self._parts.pod
        return partial(wrapper, pod) if pod.command_name != pod.node_name else None

    def _on_redis(self) -> Iterator[Replacement]:
        parts = self._parts
        intake, reconnect = cast(RedisIntake, parts.intake), parts.main_loop.reconnect_soon
        return replacements_for_redis(
            parts.pod, parts.servers, parts.in_flight, intake, parts.loop_connection, reconnect
        )

    def _startup(self) -> Iterator[Replacement]:
        parts = self._parts
        yield from parts.settings.other_apps.replacements()
        # Keeps the connection's user names out of `inspect conf`.
        yield change('celery.app.utils:HIDDEN_SETTINGS', hiding_user_names)
        # Applies spec.acks to tasks that are defined before the settings are applied.
        yield change('celery.app.task:Task.acks_late', lambda _: parts.pod.acks_late)
        # Reports the exceptions of start-up hooks, which Celery only logs.
        yield wrap('celery.utils.dispatch:Signal.send(self, sender)', parts.startup.send)
        # Awaits `async def` receivers.
        yield wrap(
            'celery.utils.dispatch:Signal._connect_signal(self, receiver, sender, weak, dispatch_uid)',
            partial(connect_and_await, lambda: parts.pod.pool_type),
        )

    def _receiving(self) -> Iterator[Replacement]:
        parts, rabbit = self._parts, self._rabbit
        # Records the queue that a message came from.
        yield wrap('kombu:Queue.consume(self, consumer_tag, callback, no_ack, nowait)', record_origin)
        # Parks and screens messages before Celery reads them.
        yield wrap(
            'celery.worker.consumer:Consumer.create_task_handler(self, promise)',
            rabbit.intake.park_before_celery if rabbit else None,
            parts.screening.screen_messages,
            restore_task_names,
        )
        # Makes an unreadable message a dead letter.
        yield wrap(
            'celery.worker.consumer:Consumer.on_decode_error(self, message, exc)', parts.screening.drop_undecoded
        )
        # Ends the step and the duplicates of an unknown task, and records its failure.
        yield wrap(
            'celery.worker.consumer:Consumer.on_unknown_task(self, body, message, exc)',
            parts.canvas_steps.on_unknown_task,
            parts.primary_calls.report_unknown,
            parts.failed_messages.keep_unknown,
            parts.attempts.record_unknown,
        )
        # Moves delayed messages into the schedule in Redis.
        yield wrap(
            'celery.worker.strategy:default(task, app, consumer, info, error, task_reserved)',
            EarlyMessages(parts.schedule, parts.entries.entry_for, parts.intake).divert_from_timer,
        )
        if hasattr(strategy, 'task_scheduled'):
            # Tracks only the delayed messages that the worker keeps.
            yield wrap(
                'celery.worker.strategy:task_scheduled(request, add_request, add_scheduled_request, '
                'all_reserved_requests, all_active_requests)',
                remember_if_kept,
            )
        # Decides whether a task may start now.
        overlaps = parts.pod.pool_type == 'prefork' and private_names.allows_speedup(private_names.OVERLAPPING_BATCHES)
        yield wrap(
            'celery.worker.worker:WorkController._process_task(self, req)',
            overlaps and parts.overlap.watch_batch,
            parts.admission.admit,
        )
        # Lets the call of a batch wait without a slot, and prepares a request that waits for one.
        yield wrap(
            'celery.worker.worker:WorkController._process_task_sem(self, req)',
            parts.admission.admit_to_batch,
            overlaps and parts.overlap.notice_next,
        )
        # Ends a task whose error escapes the tracer.
        yield wrap(
            'celery.concurrency.base:BasePool.apply_async(self, target, args, kwargs)',
            partial(end_whatever_escapes, parts.pod),
        )
        if parts.pod.pool_type == 'gevent':
            # Suspends time limits while Redis is full.
            yield wrap(
                'celery.concurrency.gevent:apply_timeout(target, args, kwargs, callback, accept_callback)',
                apply_with_gevent_limit,
            )

    def _tracing(self) -> Iterator[Replacement]:
        add_layers = partial(wrap_once, self._layers.build_tracer)
        # Adds the layers of `task_layers.py`.
        yield wrap(
            'celery.app.trace:build_tracer(name, task, loader, hostname, store_errors, Info)',
            AROUND_TRACER_OF_APP,
            add_layers,
        )
        # The consumer builds the tracers of every pool but prefork. It must use the app's function too.
        yield wrap(
            'celery.worker.consumer.consumer:build_tracer(name, task, loader, hostname, store_errors, Info)',
            add_layers,
            build_as_app_does,
        )
        # These two keep a call of a batch to one of each signal, around all its runs.
        yield wrap('celery.app.trace:send_prerun(sender)', skip_repeated_prerun)
        yield wrap('celery.app.trace:send_postrun(sender)', defer_postrun)

    def _calls_of_tasks(self) -> Iterator[Replacement]:
        parts, steps = self._parts, self._parts.canvas_steps
        # Keeps RETRY from overwriting a result. Lets an interrupted task requeue itself despite `autoretry_for`.
        # Uses no retry for an attempt that has lost its server, or that an API has refused.
        yield wrap(
            'celery.app.task:Task.retry(self, args, kwargs, exc, throw, eta)',
            IN_THREAD,
            REFUSE_IF_LATE,
            *([parts.lost_attempts.retry_unless_lost] if parts.lost_attempts else []),
            parts.throttle.retry_unless_refused,
            parts.one_trip.read_before_retry,
            parts.stop_notice.retry_unless_requeued,
        )
        # Keeps the run and the large values in a retry.
        yield wrap(
            'celery.app.task:Task.signature_from_request(self, request, args, kwargs, queue)',
            steps.signature_for_retry,
            retry_with_values,
        )
        # Keeps placeholders out of a retry.
        yield wrap('celery.app.task:Context.as_execution_options(self)', around_tasks.retry_without_placeholders)
        # Hands the step, its attempt and its duplicates to the replacement.
        yield wrap(
            'celery.app.task:Task.replace(self, sig)',
            IN_THREAD,
            REFUSE_IF_LATE,
            steps.replace,  # A takeover by the engine shows placeholders, so it comes before they are hidden.
            around_tasks.replace_without_placeholders,
            replace_and_mark,
            replace_with_streams,
            parts.primary_calls.follow_replacement,
            parts.record.open_parts.close_replaced,
        )
        # Adds the member to a chord that Arpeggio drives.
        yield wrap(
            'celery.app.task:Task.add_to_chord(self, sig, lazy)',
            IN_THREAD,
            REFUSE_IF_LATE,
            steps.add_to_chord,
            add_to_own_chord,
        )
        # Notices progress, and a final state that a task stores itself.
        yield wrap(
            'celery.app.task:Task.update_state(self, task_id, state, meta)',
            IN_THREAD,
            DROP_IF_LATE,
            hold_own_end,
            ignored_results.store_progress,
            record_own_end,
        )

    def _sending(self) -> Iterator[Replacement]:
        parts, with_retries = self._parts, self._if_shared(result_store.call_with_retries)
        # Sends the prepared next step of a worker-driven run.
        yield wrap(
            'celery.canvas:Signature.apply_async(self, args, kwargs, route_name)', IN_THREAD, parts.prepared.apply_async
        )
        # Gives a prepared step its recorded queue, and retries publishing in an outage.
        yield wrap(
            'celery.app.amqp:AMQP._create_task_sender(self)', parts.prepared.make_sender, parts.sending.make_sender
        )
        # These three wait out an outage.
        yield wrap('celery.backends.redis:RedisBackend.set_chord_size(self, group_id, chord_size)', with_retries)
        yield wrap('celery.backends.redis:RedisBackend.add_to_chord(self, group_id, result)', with_retries)
        yield wrap('celery.backends.redis:ResultConsumer.consume_from(self, task_id)', with_retries)
        # Notices that the subscription for results is silent.
        yield wrap('celery.backends.redis:ResultConsumer.drain_events(self, timeout)', silent_redis.check_results)

    def _ending(self) -> Iterator[Replacement]:
        steps, primary_calls, rabbit = self._parts.canvas_steps, self._parts.primary_calls, self._rabbit
        hooks = self._parts.final_hooks
        # Tells the main process the name and message of an exception, which pickling may lose, and stores them with the
        # retry of a step. This and the next share the end of a `unique` task that has raised. Like the other wrappers
        # of `hooks`, they let the main process see that only the task's hooks remain.
        yield wrap(
            'celery.app.trace:TraceInfo.handle_error_state(self, task, req)',
            describe_for_main_process,
            base_classes.record_for_retry,
            primary_calls.report_raised,
            hooks.note_handover,
        )
        yield wrap(
            'celery.app.trace:TraceInfo.handle_ignore(self, task, req)',
            primary_calls.report_ignored,
            hooks.note_handover,
        )
        # These two claim the end of a step, and store it also if the task ignores results.
        yield wrap(
            'celery.backends.base:Backend.mark_as_done(self, task_id, result, request, store_result, state)',
            BEFORE_SUCCESS_HOOKS,
            DROP_IF_LATE,
            steps.mark_as_done,
            ignored_results.store_success,
        )
        yield wrap(
            'celery.backends.base:Backend.mark_as_failure(self, task_id, exc, traceback, request, store_result)',
            DROP_IF_LATE,
            base_classes.record_base_classes,
            hooks.note_failure,
            steps.mark_as_failure,
            ignored_results.store_other_end,
        )
        # The same for a revoke, which only the worker that holds the task stores.
        yield wrap(
            'celery.backends.base:Backend.mark_as_revoked(self, task_id, reason, request, store_result, state)',
            DROP_IF_LATE,
            rabbit.revokes.fail_within_command if HAS_REVOKE and rabbit else None,
            steps.mark_as_revoked,
            ignored_results.store_other_end,
            ignored_results.keep_failure_of_run,
            HAS_REVOKE and self._revocations.store_if_held,
        )
        # Reports the failure of a chord's body.
        yield wrap(
            'celery.backends.base:Backend.chord_error_from_stack(self, callback, exc)',
            steps.fail_body,
            track_failing_body,
            primary_calls.report_failed_chord,
        )
        # Gives errbacks the original exception.
        yield wrap(
            'celery.backends.base:Backend._call_task_errbacks(self, request, exc, traceback)', call_with_own_exception
        )
        # Adds the primary call and the pool to a result, in any backend.
        yield wrap(
            'celery.backends.base:Backend._get_result_meta(self, result, state, traceback, request, format_date)',
            add_primary_id,
            partial(name_pool_in_result, self._parts.pod),
        )

    def _storing(self) -> Iterator[Replacement]:
        parts, client_ids, if_shared = self._parts, self._parts.client_ids, self._if_shared
        large = parts.large_results
        # Stores a large value by reference, also under a client's id, and in one round trip. Waits while Redis refuses.
        yield wrap(
            'celery.backends.redis:RedisBackend.store_result(self, task_id, result, state, traceback, request)',
            ignored_results.skip_plain_task if parts.pod.options.get('resultsWithoutBackend') == 'Discard' else None,
            STORE_IN_THREAD,
            DROP_IF_LATE,
            base_classes.record_facts,
            large.store_by_reference if large else None,
            client_ids.store_twice,
            if_shared(refused_results.repeat_if_refused),
            parts.one_trip.store,
        )
        # Adds what the operator reads beside a result.
        yield wrap(
            'celery.backends.redis:RedisBackend._get_result_meta(self, result, state, traceback, request, format_date)',
            self._if_named(worker_name.name_result),
            around_tasks.report_beside_result,
            base_classes.add_base_classes,
            client_ids.mark_whole_value if large else None,
            mark_reference if large else None,
        )
        # Reveals refusals, and writes the result under a client's id in the same round trip.
        yield wrap(
            'celery.backends.redis:RedisBackend._set(self, key, value)',
            if_shared(refused_results.raise_refusal_as_reply),
            client_ids.set_both,
        )
        # Waits while Redis refuses.
        yield wrap('celery.backends.redis:RedisBackend.get(self, key)', if_shared(refused_results.repeat_read_of_state))
        # Older releases lose a result in an outage.
        yield wrap(
            'celery.backends.redis:RedisBackend.exception_safe_to_retry(self, exc)',
            result_store.retry_while_unreachable,
        )
        # Waits out an outage, and counts a repeated member of a chord once.
        yield wrap(
            'celery.backends.redis:RedisBackend.on_chord_part_return(self, request, state, result, propagate)',
            result_store.count_member_with_retries,
            not chord_members.CLAIMS_BODY and chord_members.replace_earlier_report,
        )
        if chord_members.CLAIMS_BODY:
            # Sends the body of a chord once.
            yield change(
                'celery.backends.redis:RedisBackend._chord_part_return_script', chord_members.waiting_for_claim
            )
        # These two also store results where Workflows read them, and give our own tasks that store.
        yield wrap('celery.app.base:Celery._get_backend(self)', parts.second_store.also_store_here)
        yield change('celery.app.base:Celery.backend', parts.second_store.used_by_carriers)
        prefix = '' if parts.pod.keeps_result_store else result_store.prefix_that_celery_omits(parts.servers)
        for name in result_store.KEY_PREFIXES if prefix else ():
            # Celery 5.2 ignores the key prefix.
            yield change(f'celery.backends.redis:RedisBackend.{name}', lambda own: prefix + own)

    def _remote_control(self) -> Iterator[Replacement]:
        parts, rabbit = self._parts, self._rabbit
        # These two keep pods distinct whose command gives them all the same name.
        yield wrap('celery.worker.pidbox:Pidbox.__init__(self, c)', self._if_named(worker_name.name_mailbox))
        yield wrap('celery.events.dispatcher:EventDispatcher.__init__(self)', self._if_named(worker_name.name_events))
        # Keeps the commands that are stored for later workers up to date.
        yield wrap(
            'kombu.pidbox:Node.handle_message(self, body, message)',
            self._if_named(worker_name.answer_to_both),
            parts.catch_up.follow_command,
        )
        # Applies remote control to scheduled and merged calls, and keeps the concurrency fixed.
        yield wrap(
            'kombu.pidbox:Node.handle(self, method, arguments)',
            refuse_resizing,
            partial(include_schedule, parts.schedule),
            parts.primary_calls.watcher.handle_command,
        )
        if HAS_REVOKE:
            # Tells the wrappers of `mark_as_revoked` which command they serve.
            yield wrap(
                'celery.worker.control:_revoke(state, task_ids, terminate, signal)',
                rabbit.revokes.handle_command if rabbit else None,
                self._revocations.revoke,
            )

    def _consumer(self) -> Iterator[Replacement]:
        parts, rabbit = self._parts, self._rabbit
        # Reconnects if a RabbitMQ queue is unavailable, or Redis refuses a command.
        yield wrap(
            'celery.worker.consumer:Consumer.Blueprint.start(self, parent)',
            rabbit.reconnect_if_unavailable if rabbit else None,
            reconnect_if_refused,
        )
        # When the connection breaks, gives up the tasks that wait, and keeps the slots of those that run.
        yield wrap(
            'celery.worker.consumer:Consumer.on_close(self)',
            parts.buffers.forget_buffered,
            parts.batcher.forget_waiting,
            parts.intake.forget_waiting,
            parts.intake.keep_slots,
            rabbit.intake.settle_broken_connection if rabbit else None,
        )
        # In a cold shutdown, reads what the processes have reported, and acknowledges the tasks that have ended.
        yield wrap(
            'celery.worker.worker:WorkController.terminate(self, in_sighandler)',
            stop_if_postponed,
            conclude_before_terminating,
        )
        # Counts the passes of the main loop, and makes it reconnect.
        yield wrap('celery.worker.state:maybe_shutdown()', parts.main_loop.begin_pass)

    def _redis_pools(self) -> Iterator[Replacement]:
        full = self._parts.full_redis
        # These four let results and messages use the reserve of a full Redis, and add deadlines.
        of_backend = (full.pool_of_backend, silent_redis.pool_of_backend)
        of_channel = (not self._rabbit and full.pool_of_channel, silent_redis.pool_of_channel)
        yield wrap('celery.backends.redis:RedisBackend._get_pool(self)', *of_backend)
        yield wrap('celery.backends.redis:SentinelBackend._get_pool(self)', *of_backend)
        yield wrap('kombu.transport.redis:Channel._get_pool(self, asynchronous)', *of_channel)
        yield wrap('kombu.transport.redis:SentinelChannel._get_pool(self, asynchronous)', *of_channel)
        # Fails at once while the results Redis is unresponsive. Lets a task wait while Redis refuses new clients.
        yield wrap(
            'redis.connection:ConnectionPool.get_connection(self, command_name)',
            self._rabbit.unresponsive_redis.get_connection if self._rabbit else None,
            full.get_connection,
        )

    def _redis_client(self) -> Iterator[Replacement]:
        servers, full, addresses = self._servers, self._parts.full_redis, self._parts.servers
        # These four repeat a call that Redis has refused. The first two also run a script with less work.
        command = (partial(refused_calls.execute_command, full.find_handler), run_on_busy_connection)
        transaction = partial(refused_calls.execute_transaction, full.find_handler)
        # `name` is the first of `*args`. Sentry's wrapper requires it.
        yield wrap('redis.client:Redis.execute_command(self, name)', refused_results.repeat_chord_command, *command)
        yield wrap('arpeggio_launcher.connections.untraced_redis:UntracedRedis.execute_command(self)', *command)
        yield wrap(
            'redis.client:Pipeline.execute(self, raise_on_error)', refused_results.repeat_chord_transaction, transaction
        )
        yield wrap('arpeggio_launcher.connections.untraced_redis:UntracedPipeline.execute(self)', transaction)
        # Keeps the source of a script, to repeat it.
        yield wrap('redis.client:Redis.register_script(self, script)', refused_calls.remember_script)
        # Reconnects after a failover or a refused password.
        yield wrap('redis.connection:Connection.read_response(self, disable_decoding)', servers.read_from_redis)
        # Follows a changed password or CA certificate.
        if hasattr(Connection, 'connect_check_health'):
            yield wrap(
                'redis.connection:Connection.connect_check_health(self, check_health, retry_socket_connect)',
                servers.connect_to_redis,
            )
        else:
            yield wrap('redis.connection:Connection.connect(self)', servers.connect_to_redis)
        if REDIS_VERSION < (5,):
            # Notices at once that Redis refuses new clients.
            yield wrap('redis.connection:Connection.on_connect(self)', full.ping_on_connect)
        if addresses.broker_sentinels or addresses.results_sentinels:
            # Leaves the old master after a failover.
            yield wrap('redis.sentinel:SentinelManagedConnection.connect_to(self, address)', servers.leave_old_master)

    def _prefork(self) -> Iterator[Replacement]:
        processes, waits = self._parts.startup.processes, self._parts.full_redis.waits
        # These three follow a process while it loads, and stop it in a shutdown. Meanwhile it has no job.
        yield wrap(
            'celery.concurrency.asynpool:AsynPool._create_worker_process(self, i)',
            keep_waiting_jobs_unsent,
            processes.start_process,
        )
        yield wrap('celery.concurrency.asynpool:AsynPool.on_process_alive(self, pid)', processes.on_process_alive)
        yield wrap(
            'celery.concurrency.prefork:TaskPool.on_stop(self)',
            stop_unless_reading,
            self._parts.overlap.finish_uploads,
            processes.stop_pool,
        )
        # Ends a process whose CUDA context is dead, and lets it say whether its task is cleaning up.
        yield wrap(
            'celery.concurrency.asynpool:Worker.on_loop_start(self, pid)',
            partial(self._parts.replacement.exit_before_next_job, self._parts.dead_contexts.check_while_idle),
            self._parts.kill_times.answer_probes,
        )
        # Replaces locks that were held when the process forked.
        yield wrap('redis.connection:ConnectionPool.reset(self)', replace_inherited_locks)
        # These three suspend time limits while Redis is full.
        yield wrap(
            'celery.concurrency.asynpool:AsynPool._on_soft_timeout(self, job, soft, hard, hub)', waits.on_soft_timeout
        )
        yield wrap('celery.concurrency.asynpool:AsynPool._on_hard_timeout(self, job)', waits.on_hard_timeout)
        yield wrap('billiard.pool:TimeoutHandler.handle_timeouts(self)', waits.handle_timeouts)
        # Keeps running tasks when the connection breaks.
        yield wrap('celery.concurrency.asynpool:AsynPool.flush(self)', keep_running_jobs)
        # Lets the worker reconnect while a process exits.
        yield wrap('celery.concurrency.asynpool:AsynPool._track_child_process(self, proc, hub)', skip_exiting_process)
        # These two continue a partial read of a result, after a lost connection and in a shutdown.
        yield wrap(
            'celery.concurrency.asynpool:ResultHandler._recv_message(self, add_reader, fd, callback)',
            resume_partial_read,
        )
        yield wrap(
            'celery.concurrency.asynpool:ResultHandler._flush_outqueue(self, fd, remove, process_index, '
            'on_state_change)',
            finish_partial_read,
        )
        if self._parts.pod.options.get('allowChildProcesses'):
            # Lets a task start processes.
            yield wrap('celery.concurrency.asynpool:Worker.after_fork(self)', allow_children)
            # Ends a child with the process of its task.
            yield wrap('multiprocessing.process:BaseProcess.start(self)', end_with_parent)
