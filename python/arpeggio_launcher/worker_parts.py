"""Constructs the launcher's components for one worker and wires them together.

`run_worker.py` creates one `WorkerParts`, and `celery_replacements.py` and `task_layers.py` call its parts. No part
gets the whole: each receives what it calls as parameters.
"""

from __future__ import annotations

import contextlib
import functools
import os
from typing import TYPE_CHECKING
from urllib.parse import urlsplit

from celery import Celery

import arpeggio_celery

from .admission.ended_steps import EndedSteps
from .admission.requests import Admission
from .admission.screening import Screening
from .attempts.observer import AttemptObserver
from .attempts.record import Record, start_of_results
from .attempts.stopping import StoredTerminations, Withdrawals
from .batching.batch_results import BatchResults
from .batching.batcher import Batcher
from .batching.buffers import Buffers
from .batching.call_marks import CallMarks
from .batching.outcomes import Outcomes
from .batching.overlap import Overlap
from .batching.shared_runs import JobParts
from .connections.refused_writes import refused_writes
from .connections.servers import Servers
from .consuming.in_flight_record import InFlightRecord
from .consuming.instructions import Instructions
from .consuming.intake import Intake
from .consuming.throttle import Throttle
from .dead_letters.failed_messages import FailedMessages
from .endings.conclusion import Conclusion
from .endings.final_hooks import FinalHooks
from .endings.request_hook import RequestHook
from .endings.requeues import Requeues
from .eta_schedule.entries import EntriesOnRabbit, EntriesOnRedis
from .eta_schedule.schedule import Schedule
from .full_redis.policy import FullRedis
from .gpus.dead_contexts import DeadContexts
from .kept_logs.manager import LogManager
from .large_values.arguments import LargeArguments
from .large_values.results import LargeResults
from .large_values.sources import results_reader
from .large_values.store import ValueStore
from .large_values.volume import Volume
from .liveness.ejection import Ejection
from .liveness.forced_exits import LockedOut
from .liveness.hang_guard import HangGuard
from .liveness.kill_times import KillTimes
from .liveness.lease import Lease
from .liveness.main_loop import MainLoop
from .liveness.process_replacement import ProcessReplacement
from .liveness.work_done import WorkDone
from .on_redis.intake import RedisIntake
from .on_redis.loop_connection import LoopConnection
from .pod import Pod
from .pod_status import clear_online_mark
from .remote_control.catch_up import CatchUp
from .results.client_ids import ClientIdResults
from .results.one_trip_results import OneTripResults
from .results.second_result_store import SecondResultStore
from .results.step_claims import Claims
from .sending.retrying_publisher import RetryingPublisher
from .settings.app_settings import AppSettings
from .shared_with_operator import VOLUME_PATH
from .startup.hooks import StartupHooks
from .startup.image_check import refuse_release
from .stop_notice import StopNotice
from .suspects.isolation import Isolation
from .unique.merged_calls import MergedCalls
from .unique.primary_calls import PrimaryCalls
from .worker_driven_runs.one_trip_steps import OneTripSteps
from .worker_driven_runs.prepared_sending import PreparedSending
from .worker_driven_runs.step_endings import StepEndings

if TYPE_CHECKING:
    from .sidecars.lost_attempts import LostAttempts


class WorkerParts:
    def __init__(self, pod: Pod, servers: Servers, in_flight: InFlightRecord, guard: HangGuard) -> None:
        self.pod = pod
        self.servers = servers
        self.in_flight = in_flight
        self.guard = guard
        self.main_loop = MainLoop()
        self.loop_connection = LoopConnection()
        self.settings = AppSettings(pod, servers, in_flight.name)
        self.second_store = SecondResultStore(pod, servers, self.settings.of_results)
        self.full_redis = FullRedis(servers, in_flight.client, in_flight.messages_key, pod.pool_type)
        refused_writes.sleep = self.full_redis.waits.sleep
        self.locked_out = LockedOut()
        self.stop_notice = StopNotice(in_flight)
        self.work = WorkDone()
        self.values = _value_store_of(pod)
        self.large_results = LargeResults(self.values, servers.results_prefix) if self.values else None
        self.primary_calls = PrimaryCalls(in_flight)
        self.client_ids = ClientIdResults()
        self.one_trip = OneTripResults(servers.results_url, self.client_ids.second_keys)
        self.canvas_steps = StepEndings(
            Claims(servers.connect_to_results(), servers.results_prefix),
            OneTripSteps(servers, in_flight.client, self.one_trip),
        )
        self.merged_calls = MergedCalls(self.primary_calls, self.canvas_steps.claim_success)
        self.arguments = LargeArguments(
            self.values, results_reader(servers.connect_to_results(), servers.results_prefix)
        )
        self.screening = Screening(in_flight, self.primary_calls, self.canvas_steps)
        self.schedule = Schedule(in_flight, pod.queues)
        self.entries = (
            EntriesOnRabbit(pod.queues) if servers.is_rabbitmq else EntriesOnRedis(pod.queues, in_flight.prefix)
        )
        self.failed_messages = FailedMessages(pod, in_flight)
        self.sending = RetryingPublisher(in_flight, servers.broker_url, pod.options.get('leaveSeconds'))
        self.prepared = PreparedSending(
            self.sending, None if servers.is_rabbitmq else in_flight.client, self.canvas_steps
        )
        instructions = Instructions()
        isolation = Isolation(in_flight.client, in_flight.prefix, lambda: in_flight.is_freeing_slots)
        self.throttle = Throttle(in_flight, instructions)
        if servers.is_rabbitmq:
            try:  # Pods on Redis do not pay for compiling these modules.
                from .on_rabbitmq.keyed_intake import KeyedIntake
            except ImportError as error:
                refuse_release(f'lacks a module or attribute that Arpeggio needs ({error})')
        self.intake: Intake = (
            KeyedIntake(
                pod, in_flight, instructions, isolation, self.screening, start_of_results(servers.results_prefix)
            )
            if servers.is_rabbitmq
            else RedisIntake(pod, in_flight, instructions, isolation, self.screening, self.schedule)
        )
        self.history_client = servers.connect_to_results()
        self.record = Record(self.history_client, servers.results_prefix, pod)
        self.attempts = AttemptObserver(self.record, pod.node_name)
        self.logs = LogManager(pod, servers, self.history_client)
        self.requeues = Requeues(in_flight, self.settings)
        is_ejectable = pod.ejection.get('enabled', True)
        self.ejection = Ejection(pod, in_flight, instructions, self.intake.rate_limits) if is_ejectable else None
        self.final_hooks = FinalHooks()
        self.conclusion = Conclusion(
            self.intake,
            self.attempts,
            self.failed_messages,
            self.requeues,
            self.work,
            self.logs,
            in_flight.early,
            self.primary_calls,
            self.canvas_steps,
            self.ejection,
            self.final_hooks,
        )
        self.requests = RequestHook(self.conclusion, guard.on_request)
        self.withdrawals = Withdrawals(in_flight, instructions)
        self.batcher = Batcher(pod, self.intake, CallMarks(in_flight), self.attempts, self.logs)
        self.overlap = Overlap(pod, self.intake, in_flight, self.arguments, self.large_results)
        self.catch_up = CatchUp(pod, in_flight, self.schedule)
        self.terminations = StoredTerminations(self.schedule)
        self.startup = StartupHooks(pod)
        self.replacement = ProcessReplacement(pod, self.intake, in_flight, self.stop_notice, self.close)
        self.dead_contexts = DeadContexts(self.replacement, self.startup.cuda)
        outcomes = functools.partial(Outcomes, self.stop_notice, self.canvas_steps, self.arguments, self.primary_calls)
        self.buffers = Buffers(self.intake, outcomes, self.dead_contexts.check_after_tracer)
        self.of_batches = JobParts(
            pod,
            self.intake,
            self.throttle,
            self.logs.capture,
            BatchResults(pod, self.one_trip, self.large_results),
            self.final_hooks,
            self.dead_contexts,
            self.replacement,
            self.full_redis.waits.restart_limits,
        )
        self.admission = Admission(
            pod.slots,
            in_flight,
            self.withdrawals,
            self.intake,
            isolation,
            self.requests,
            self.attempts,
            self.primary_calls,
            self.buffers,
            self.batcher,
            EndedSteps(servers.connect_to_results(), servers.results_prefix),
            self.throttle,
        )
        stopping, on_stopped = self.conclusion.stopping, self.conclusion.on_code_stopped
        self.kill_times = KillTimes(
            pod, self.intake, in_flight, self.withdrawals, self.replacement, stopping, on_stopped
        )
        self.lost_attempts = self.conclusion.lost_attempts = self._follow_servers(instructions)
        self.intake.slots = lambda: (
            0
            if instructions.down_server
            else min(self.startup.slots(), instructions.max_slots, self.replacement.max_slots())
        )
        self.lease = Lease(pod, in_flight, instructions, self.intake, isolation, self.work, self.startup)
        self.lease.replacement_report = self.replacement.report
        self.startup.renew_lease = self.lease.renew
        if pod.pool_type in ('gevent', 'eventlet'):
            self.startup.renew_lease = lambda: self.lease.renew_beside_greenlets(servers.connect_to_in_flight_store())

    def _follow_servers(self, instructions: Instructions) -> LostAttempts | None:
        if not self.pod.server_checks:
            return None
        from .sidecars.lost_attempts import LostAttempts
        from .sidecars.watch import ServerWatch

        watch = ServerWatch(self.pod, instructions, self.startup.on_servers_ready)
        return LostAttempts(self.pod, watch, self.in_flight, self.intake)

    def close(self) -> None:
        """Stores what the worker has left to report, and ends its lease."""
        clear_online_mark()
        with contextlib.suppress(Exception):  # The broker connection is closed by now.
            self.conclusion.complete_at_exit()
        self.record.write()
        self.logs.close()
        self.stop_notice.close()
        self.lease.end()
        self.intake.end()
        self.in_flight.close()

    def send_canvases(self, app: Celery) -> None:
        """Installs `arpeggio_celery` if the pool has a queue for canvases. An app that does so keeps its options."""
        queue = self.pod.options.get('canvasQueue')
        if queue and not arpeggio_celery.is_installed(app):
            arpeggio_celery.install(app, queue=queue)


def _value_store_of(pod: Pod) -> ValueStore | None:
    address = urlsplit(pod.secret('values').strip())
    if not address.netloc:
        return None
    if address.scheme == 'volume':
        return Volume(address, os.environ.get('ARPEGGIO_VALUES_PATH') or VOLUME_PATH)
    from .large_values.object_store import ObjectStore

    return ObjectStore(address, pod)
