"""Starts `celery worker` in a pod: patches Celery, connects the launcher to its signals, and calls Celery's own `main`.

`__main__.py` calls `run_worker`, and `attach/` enters `worker_in_pod`. The in-flight record is opened before Celery
starts, and closed after it exits.
"""

from __future__ import annotations

import contextlib
import functools
import os
import sys
import threading
import time
from typing import TYPE_CHECKING, Any, Callable, Iterator

import celery.bin.celery as celery_program
from celery import signals
from celery.worker.consumer import Consumer
from celery.worker.worker import WorkController

from .app_reports.app_report import AppReport
from .app_reports.worker_command import describe_command
from .celery_replacements import Replacements
from .connections.certificate_check import wait_for_right_certificates
from .connections.certificate_rules import disable_strict_check_for_ca_file
from .connections.pools import close_spares
from .connections.redis_errors import REDIS_ERRORS
from .connections.servers import Servers
from .consuming.in_flight_record import open_in_flight_record
from .consuming.intake import is_shutting_down
from .consuming.operator_commands import accept_operator_commands
from .consuming.running_tasks import has_task
from .eta_schedule.due_sender import DueSender
from .large_values.volume import Volume
from .liveness.forced_exits import exit_with_namespace
from .liveness.hang_guard import HangGuard
from .liveness.lease import RENEW_SECONDS
from .liveness.process_replacement import FUTILE_VARIABLE
from .liveness.stall_watch import StallWatch
from .on_rabbitmq.expiring_tasks import warn_of_expiring_tasks
from .on_redis.intake import RedisIntake
from .pod import Pod
from .pod_status import log
from .settings.named_settings import log_notices, notices_of
from .settings.pool_type import follow_real_type
from .settings.unsafe_settings import concerns_of
from .signature_check import check_and_patch
from .spawned_processes import pass_on_launcher
from .startup.devices import share_devices
from .startup.native_threads import start_new_thread
from .task_layers import TaskLayers
from .unique.awaiting_calls import drop_headers
from .user_app.app_routes import AppRoutes
from .user_app.broadcast_queues import consume_broadcasts
from .user_app.time_limits import record_worker_limits
from .worker_parts import WorkerParts

if TYPE_CHECKING:
    from .gpus.monitor import Lines
    from .gpus.watch import GpuWatch
    from .startup.restart import Command


def run_worker(pod: Pod, guard: HangGuard, gpu_monitor: Lines | None, command: Command) -> Any:
    """`sys.argv` has the arguments of `celery -A app worker …`. Returns what Celery's `main` returns."""
    argv = sys.argv[1:]
    pod.app_name = argv[1]
    with contextlib.ExitStack() as last, worker_in_pod(pod, guard, gpu_monitor, pod.app_name) as parts:
        last.callback(parts.replacement.restart_if_replaced)
        importing = contextlib.ExitStack()
        if FUTILE_VARIABLE in os.environ:  # The pod stays ready in a restart, and without a lease is unresponsive.
            importing.enter_context(parts.startup.renewing_lease())
            signals.celeryd_init.connect(lambda **_: importing.close(), weak=False)
        parts.replacement.command = command
        sys.argv = command_of(pod, argv)
        with importing:
            return _run_celery()


@contextlib.contextmanager
def worker_in_pod(pod: Pod, guard: HangGuard, gpu_monitor: Lines | None, app_path: str) -> Iterator[WorkerParts]:
    """A worker that is created and run in this context is the pod's. Spawned processes import `app_path`."""
    gpus = _await_gpu_check(pod, gpu_monitor)
    disable_strict_check_for_ca_file(pod)
    wait_for_right_certificates(pod)
    servers = Servers(pod, os.environ)
    os.environ.update(servers.variables())
    in_flight = open_in_flight_record(pod, servers)
    parts = WorkerParts(pod, servers, in_flight, guard)
    try:
        layers = TaskLayers(parts.arguments, parts)
        replacements = Replacements(parts, layers)
        check_and_patch(replacements, *replacements.used_names())
        parts.startup.await_cuda()
        parts.logs.begin()
        _connect_signals(parts, layers)
        if gpus:
            _follow_gpus(parts, gpus)
        signals.celeryd_after_setup.connect(functools.partial(pass_on_launcher, in_flight, app_path), weak=False)
        with contextlib.closing(parts.schedule):
            yield parts
    finally:
        parts.close()
        parts.startup.exit_if_failed()


def _await_gpu_check(pod: Pod, monitor: Lines | None) -> GpuWatch | None:
    if not monitor:
        share_devices(pod)
        return None
    from .gpus.watch import GpuWatch

    gpus = GpuWatch(pod, monitor)
    gpus.await_check()
    gpus.shares = share_devices(pod)
    return gpus


def _follow_gpus(parts: WorkerParts, gpus: GpuWatch) -> None:
    parts.lease.gpu_report = gpus.report
    follow = functools.partial(gpus.follow_for_ever, parts.lease.instructions, parts.record.gpu_samples)
    signals.worker_ready.connect(lambda sender, **_: _start_thread(follow, sender), weak=False)


def _run_celery() -> Any:
    """Celery 5.2 ends with 0 after an unrecoverable error, and the kubelet then keeps no end of the log."""
    workers: list[WorkController] = []
    signals.worker_init.connect(lambda sender, **_: workers.append(sender), weak=False)
    try:
        return celery_program.main()
    except SystemExit as end:
        if end.code or not workers:
            raise
        return workers[0].exitcode


def command_of(pod: Pod, argv: list[str]) -> list[str]:
    """Our options come after the user's, so that they win, and before the settings that follow `--`."""
    end = argv.index('--') if '--' in argv else len(argv)
    ours = ['-Q', ','.join(pod.queues), '-n', pod.node_name, '--prefetch-multiplier', str(pod.prefetch)]
    return ['celery', *argv[:end], *ours, '--without-gossip', *argv[end:]]


def _connect_signals(parts: WorkerParts, layers: TaskLayers) -> None:
    signals.import_modules.connect(parts.settings.put_into_app, weak=False)  # before the result store is made
    signals.celeryd_init.connect(functools.partial(follow_real_type, parts.pod), weak=False)
    signals.celeryd_init.connect(parts.settings.put, weak=False)
    signals.celeryd_init.connect(parts.catch_up.install, weak=False)
    # These two come after the application's own settings, and before the first lease renewal.
    signals.worker_init.connect(functools.partial(_find_concerns, parts), weak=False)
    signals.worker_init.connect(functools.partial(_prepare_worker, parts, layers), weak=False)
    signals.worker_init.connect(parts.startup.processes.watch, weak=False)
    signals.worker_init.connect(record_worker_limits, weak=False)
    signals.worker_init.connect(accept_operator_commands, weak=False)
    signals.worker_init.connect(parts.full_redis.record_consumer_thread, weak=False)
    signals.celeryd_after_setup.connect(parts.requests.install_on_all_tasks, weak=False)
    if parts.pod.options.get('consumeBroadcasts', True):
        signals.worker_init.connect(consume_broadcasts, weak=False)
    if isinstance(parts.intake, RedisIntake):
        signals.celeryd_init.connect(parts.intake.follow_connections, weak=False)
        signals.worker_init.connect(parts.loop_connection.record_worker, weak=False)
    if parts.servers.is_rabbitmq:
        signals.worker_init.connect(warn_of_expiring_tasks, weak=False)
    signals.worker_ready.connect(functools.partial(_go_online, parts), weak=False)
    signals.before_task_publish.connect(parts.record.open_parts.mark_sent, weak=False)
    signals.before_task_publish.connect(drop_headers, weak=False)
    signals.worker_shutting_down.connect(parts.stop_notice.on_shutdown, weak=False)
    signals.heartbeat_sent.connect(parts.lease.renew, weak=False)


def _find_concerns(parts: WorkerParts, sender: WorkController, **_: object) -> None:
    try:
        if parts.pod.command_options is not None:
            parts.lease.command = describe_command(sender.app, parts.pod, parts.pod.command_options)
        routes = AppRoutes(sender.app)
        routes.show_to_inspect()
        AppReport(parts.pod, parts.servers, parts.in_flight.client, sender.app, routes).start()
        settings = parts.settings
        parts.lease.concerns = concerns_of(sender, settings, parts.pod, routes)
        notices = notices_of(sender.app, parts.pod, settings.differing, settings.own_acks_late)
        parts.lease.concerns = {**parts.lease.concerns, **notices}
        log_notices(parts.lease.concerns)
    except Exception as error:
        log(f'the settings of the application could not be checked: {error!r}')


def _prepare_worker(parts: WorkerParts, layers: TaskLayers, sender: WorkController, **_: object) -> None:
    sender.purge = False  # A pod would delete the task for which it was started.
    parts.intake.rate_limits.take_over(sender, int(sender.app.conf.worker_prefetch_multiplier or 0))
    layers.install(sender.app)
    for task in sender.app.tasks.values():
        layers.apply_around_run(task, sender.app)
    # Connected only now, this runs after the app's own receivers, which may register tasks or wrap their `__call__`.
    signals.celeryd_after_setup.connect(lambda **_: layers.apply_to_all(sender.app), weak=False)
    signals.celeryd_after_setup.connect(lambda **_: parts.final_hooks.watch_successes(sender.app), weak=False)
    parts.send_canvases(sender.app)
    if parts.ejection:  # The pod may have been ejected before this worker started.
        parts.ejection.report()


def _go_online(parts: WorkerParts, sender: Consumer, **_: object) -> None:
    if isinstance(parts.values, Volume):
        _start_thread(parts.values.sweep_for_ever, parts.servers.connect_to_results(), parts.servers.results_prefix)
    if parts.pod.pool_type == 'solo' and parts.replacement.command:
        parts.stop_notice.watch_signals()
    if parts.pod.operator_address:
        _start_thread(exit_with_namespace, parts.pod, parts.stop_notice)
    parts.guard.arm()
    _start_thread(parts.guard.pulse_for_ever, has_task)
    if parts.servers.is_rabbitmq:
        parts.lease.reachability.rabbit_consumer = sender
    elif parts.full_redis.has_two_servers:
        _start_thread(parts.lease.reachability.ping_for_ever, parts.servers.connect_to_results())
    parts.lease.renew()
    _start_thread(_maintain_lease, parts, sender)
    _start_thread(parts.record.write_for_ever)
    _start_thread(parts.logs.send_for_ever)
    if parts.lost_attempts:
        for check in parts.pod.server_checks:
            _start_thread(parts.lost_attempts.watch.follow_for_ever, check)
    if parts.ejection:
        _start_thread(parts.ejection.report_for_ever)
    _start_thread(parts.schedule.release_for_ever, DueSender(sender.app).send if parts.servers.is_rabbitmq else None)
    parts.main_loop.consumer = sender
    waits = parts.full_redis.waits
    stalls = StallWatch(parts.pod, parts.main_loop, parts.intake, parts.schedule, waits, parts.in_flight.client)
    _start_thread(stalls.watch_for_ever)
    if parts.pod.pool_type in ('gevent', 'eventlet'):
        start_new_thread(parts.lease.extend_while_greenlets_lag, (parts.servers.connect_to_in_flight_store(),))


def _maintain_lease(parts: WorkerParts, consumer: Consumer) -> None:
    # Users may switch heartbeats off or make them rare. The pool solo sends none while it runs a task.
    has_heart = parts.pod.pool_type != 'solo' and consumer.heart and consumer.heart.interval <= RENEW_SECONDS
    while True:
        time.sleep(RENEW_SECONDS / 4)
        if parts.pod.acks_late:  # Otherwise nobody would run its tasks again.
            parts.locked_out.exit_if_due()
        try:
            if parts.pod.pool_type != 'prefork' and not has_task():
                parts.dead_contexts.check_while_idle()
            parts.replacement.restart_if_due()
            parts.kill_times.enforce()
            parts.conclusion.complete_overdue()
            is_waiting = parts.full_redis.waits.is_waiting() or parts.lease.reachability.lacks_broker()
            if not has_heart or is_shutting_down() or is_waiting:
                parts.lease.renew_if_due()
            parts.lease.renew_if_startup_changed()
            parts.withdrawals.stop_unreached(consumer)
            parts.stop_notice.read_kill_time()
            parts.terminations.apply_if_draining(consumer)
            if not has_task():
                close_spares(parts.in_flight.client, parts.history_client)
        except (*REDIS_ERRORS, RuntimeError):
            pass  # RuntimeError: the worker changed a set while it was read here.
        except Exception as error:  # Without its lease, a worker that lives looks dead.
            log(f'the worker could not report its status to the operator: {error!r}')


def _start_thread(target: Callable[..., None], *args: object) -> None:
    threading.Thread(target=target, args=args, daemon=True).start()
