"""Renews the worker's lease in Redis, which shows the operator that the worker is alive and what it is doing.

Celery's heartbeat or a thread of `run_worker.py` triggers each renewal. The same round trip checks for the
operator's instructions (`consuming/instructions.py`).
"""

from __future__ import annotations

import contextlib
import json
import os
import threading
import time
from dataclasses import dataclass, field
from typing import Callable

from redis import Redis

from .. import shared_with_operator as shared
from ..cluster_clock import cluster_clock
from ..connections.redis_errors import REDIS_ERRORS
from ..connections.refused_writes import refused_writes
from ..consuming.batch_load import batch_load
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.instructions import Instructions
from ..consuming.intake import Intake
from ..consuming.message_origin import origin_of
from ..consuming.running_tasks import running_requests
from ..pod import Pod
from ..private_names import missing_for_speed
from ..signature_check import differing
from ..startup.hooks import StartupHooks
from ..startup.native_threads import allocate_lock
from ..suspects.isolation import Isolation
from ..user_app.batched_tasks import own_call_classes
from .reachability import Reachability
from .work_done import WorkDone

RENEW_SECONDS = 2
# Restores a registration that was lost although the lease was not.
REGISTER_SECONDS = 60
# Within `RENEW_SECONDS`. A pod gets this much even with a CPU limit of 10m.
MIN_BUSY_CPU_SECONDS = 0.02


@dataclass(eq=False)
class Lease:
    pod: Pod
    in_flight: InFlightRecord
    instructions: Instructions
    intake: Intake
    isolation: Isolation
    work: WorkDone
    startup: StartupHooks
    # See `settings/unsafe_settings.py`.
    concerns: dict[str, list[str]] = field(default_factory=dict)
    # Empty unless the worker is attached: see `app_reports/worker_command.py`.
    command: dict[str, object] = field(default_factory=dict)
    reachability: Reachability = field(default_factory=Reachability)
    replacement_report: Callable[[], dict[str, object]] = dict
    gpu_report: Callable[[], dict[str, object]] | None = None

    _renewed_at: float = 0
    # Until this time, a renewal may only extend the lease.
    _register_at: float = 0
    _reported_startup: dict[str, object] = field(default_factory=dict)
    _has_ended: bool = False
    _exchanging: threading.Lock = field(default_factory=threading.Lock)

    def renew(self, **_: object) -> None:
        self._renewed_at = time.monotonic()
        report = self._report()
        with contextlib.suppress(*REDIS_ERRORS):
            with self._exchanging:
                if not self._has_ended:
                    self._exchange(report, self.in_flight.client)
            self.intake.compare_record()
        with contextlib.suppress(*REDIS_ERRORS):
            self.isolation.acquit_ended()

    def renew_beside_greenlets(self, client: Redis) -> None:
        """For a native thread, which cannot share the sockets and locks of gevent or eventlet. Disconnects `client`."""
        with contextlib.suppress(*REDIS_ERRORS):
            self._exchange(self._report(), client)
        client.connection_pool.disconnect()

    def extend_while_greenlets_lag(self, client: Redis) -> None:
        """For a native thread. A renewal waits for all other greenlets in each round trip, and for one that computes.

        A worker that uses no CPU time meanwhile is stuck, so its lease lapses and its tasks go to other pods.
        """
        never = allocate_lock()
        never.acquire()
        while not self._has_ended:
            used = time.process_time()
            never.acquire(timeout=RENEW_SECONDS)  # `time.sleep` would give this thread an event loop of its own.
            is_late = time.monotonic() - self._renewed_at >= 2 * RENEW_SECONDS
            if is_late and time.process_time() - used >= MIN_BUSY_CPU_SECONDS:
                with contextlib.suppress(*REDIS_ERRORS):
                    client.pexpire(self.in_flight.lease_key, shared.LEASE_MS)
                client.connection_pool.disconnect()

    def renew_if_due(self) -> None:
        """For times in which Celery sends no heartbeats, each of which would renew the lease."""
        if time.monotonic() - self._renewed_at >= RENEW_SECONDS:
            self.renew()

    def renew_if_startup_changed(self) -> None:
        """The operator measures the pod's start until it hears that a process has loaded."""
        if self.startup.report() != self._reported_startup:
            self.renew()

    def end(self) -> None:
        with self._exchanging:
            self._has_ended = True

    def _report(self) -> str:
        is_cordon_complete = self.instructions.is_cordoned() and (
            bool(self.startup.blocked_since) or not self.intake.may_still_receive()
        )
        # The in-flight record does not have messages that were acknowledged before their tasks began.
        early = [origin_of(each.message) for each in running_requests() if each.acknowledged]
        report = {
            'pool': self.pod.worker_pool,
            'slots': self.pod.slots,
            'busy': len(early),
            'queues': self.pod.queues,
            'isResting': is_cordon_complete,
            'early': early,
            'keepsResultBackend': self.pod.keeps_result_store,
            **refused_writes.report(),
            **self.reachability.report(),
            'concerns': {**self.concerns, **_later_concerns()},
        }
        room = self.isolation.room()
        if room is not None:
            report.update(room=min(room, self.pod.slots), isolatesSuspect=True)
        if batch_load.latest_size > 1:  # Plain tasks need a slot each, also after a batch.
            report['batchSizes'] = dict(batch_load.sizes)
        if self.command:
            report['command'] = {**self.command, **({'hasBeat': True} if os.path.exists(self.pod.beat_mark) else {})}
        replaced = self.replacement_report()
        if replaced:
            report['replaced'] = replaced
        if self.gpu_report:
            report['gpu'] = self.gpu_report()
        down_server = self.instructions.down_server
        if down_server:
            report['downServer'] = down_server
        if down_server or self.instructions.has_lost_gpu:
            report['room'] = len(running_requests())
        if cluster_clock.offset_ms():
            report['clockOffsetMs'] = cluster_clock.offset_ms()
        self._reported_startup = self.startup.report()
        return json.dumps({**report, **self.work.totals(), **self._reported_startup})

    def _exchange(self, report: str, client: Redis) -> None:
        may_extend = time.monotonic() < self._register_at and not self.in_flight.to_remove
        if may_extend and self._extend(report, client):
            self.instructions.update(0, False, {})
        else:
            self._register(report, client)
        self.in_flight.early.renew(self.instructions.queue_rules)
        cluster_clock.measure_if_due(client, self.in_flight.prefix)

    def _extend(self, report: str, client: Redis) -> bool:
        """Returns False if there are instructions, or if Redis has lost the lease or refuses a command.

        The operator deletes only the registration of a worker without a lease (`remove-abandoned-sets.lua`).
        """
        in_flight, prefix = self.in_flight, self.in_flight.prefix
        with client.pipeline(transaction=False) as pipe:
            pipe.exists(in_flight.cordon_key, prefix + shared.WITHDRAWN_KEY, prefix + shared.QUEUE_RULES_KEY)
            pipe.set(in_flight.lease_key, report, px=shared.LEASE_MS, xx=True)
            pipe.zadd(in_flight.index_key, {shared.REPORTED_MEMBER: time.time()})
            return bool(pipe.execute(raise_on_error=False) == [0, True, 0])

    def _register(self, report: str, client: Redis) -> None:
        """Writes the lease and registers the in-flight record in one transaction, which also reads the instructions."""
        self._register_at = 0
        in_flight, prefix = self.in_flight, self.in_flight.prefix
        ended = list(in_flight.to_remove)
        with client.pipeline() as pipe:
            pipe.pttl(in_flight.cordon_key)
            pipe.exists(prefix + shared.WITHDRAWN_KEY)
            pipe.hgetall(prefix + shared.QUEUE_RULES_KEY)
            pipe.set(in_flight.lease_key, report, px=shared.LEASE_MS)
            pipe.zadd(in_flight.index_key, {shared.REPORTED_MEMBER: time.time()})
            in_flight.register(pipe)
            for tag in ended:
                in_flight.remove(pipe, tag)
            cordon_ms, has_withdrawn, queue_rules, *_ = pipe.execute()
        in_flight.to_remove.difference_update(ended)
        in_flight.held.difference_update(ended)
        self.instructions.update(cordon_ms, bool(has_withdrawn), queue_rules)
        if not (cordon_ms > 0 or has_withdrawn or queue_rules):
            self._register_at = time.monotonic() + REGISTER_SECONDS


def _later_concerns() -> dict[str, list[str]]:
    """Those that the worker may find after it has checked the app's settings."""
    unbatched = sorted(f'{task} (class {name})' for task, name in own_call_classes.copy().items())
    found = {'SignaturesDiffer': differing, 'SpeedupsSkipped': missing_for_speed, 'CallsRunAlone': unbatched}
    return {reason: names[:5] for reason, names in found.items() if names}
