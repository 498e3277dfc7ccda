"""The worker's side of `monitor.py`: waits for the check, reports it in the lease, and stops taking tasks if a required
GPU is lost. It also turns readings into samples of the running tasks (`GpuSample` of `core/pools/gpu-use.ts`).
"""

from __future__ import annotations

import sys
import time
from collections import deque
from typing import Any, Iterator

from celery.worker.consumer import Consumer
from celery.worker.request import Request

from .. import shared_with_operator as shared
from ..consuming.call_state import state_of
from ..consuming.instructions import Instructions
from ..consuming.running_tasks import is_merged, running_requests
from ..pod import Pod
from ..pod_status import log
from ..startup.devices import Devices
from ..startup.wait_until_fixed import refuse_while
from .monitor import Lines

# An older reading may be of other tasks. The thread that reads them waits while a task blocks a greenlet pool.
MAX_AGE_SECONDS = 1


class GpuWatch:
    def __init__(self, pod: Pod, monitor: Lines) -> None:
        self._pod = pod
        self._monitor: Lines | None = monitor
        # Set with `accelerator.perTask`.
        self.shares: Devices | None = None
        self._sample_ms: int = {**shared.GPU_TIMES, **pod.gpus}['sampleMs']
        self._report: dict[str, Any] = {}

    def await_check(self) -> None:
        """Call it before the app is imported, which may choose between GPU and CPU once and for all."""
        self._receive(None)
        if self._pod.gpus['isRequired']:
            has_failed = self._fault()
            refuse_while(self._pod, shared.GPU_REFUSAL_REASON, self._current_fault)
            if has_failed and self._pod.command_options is not None:
                sys.exit('the GPUs work now; the worker restarts, because its app was imported without them')

    def report(self) -> dict[str, Any]:
        return self._report

    def follow_for_ever(self, instructions: Instructions, samples: deque[dict[str, Any]], consumer: Consumer) -> None:
        while self._monitor and 'hasStopped' not in self._report:
            reading = self._receive(None)
            if self._pod.gpus['isRequired'] and self._fault():
                log('this pod takes no more tasks, because it has lost a GPU; delete it once its tasks have ended')
                instructions.has_lost_gpu = True
                self._report = {**self._report, 'hasStopped': True}
            elif reading and time.monotonic() - reading['at'] < MAX_AGE_SECONDS:
                samples.extend(self._samples_of(reading['devices'], consumer))

    def _receive(self, timeout_seconds: float | None) -> dict[str, Any] | None:
        """Takes the monitor's latest report, and returns the reading that came with it."""
        try:
            messages = self._monitor.read(timeout_seconds) if self._monitor else []
        except EOFError:
            self._monitor = None
            messages = [{'report': {'reason': 'Unverified', 'unmeasured': 'NoReading'}}]
        if not messages:
            return None
        earlier, self._report = self._fault(), messages[-1]['report']
        if self._fault() not in (None, earlier):
            log(f'the GPUs of this pod do not work ({self._fault()})')
        reading: dict[str, Any] | None = messages[-1].get('reading')
        return reading

    def _fault(self) -> str | None:
        return '{reason}: {error}'.format(**self._report) if 'error' in self._report else None

    def _current_fault(self) -> str | None:
        self._receive(0)
        return self._fault()

    def _samples_of(self, devices: list[dict[str, Any]], consumer: Consumer) -> Iterator[dict[str, Any]]:
        by_share: dict[str, list[list[str]]] = {}
        for request in running_requests():
            attempt = state_of(request).attempt
            if attempt and not is_merged(request):
                named = [attempt.event.get('stepId', attempt.event['id']), attempt.event['task']]
                by_share.setdefault(self._share_of(request, consumer), []).append(named)
        for share, attempts in by_share.items():
            names = share.split(',')
            own = [each for at, each in enumerate(devices) if share == 'all' or {str(at), each['uuid']} & {*names}]
            if own:
                yield {
                    'ms': self._sample_ms * len(own),
                    **_figures_of(own),
                    'attempts': attempts if len(attempts) <= shared.GPU_SAMPLE_LIMITS['attempts'] else [],
                }

    def _share_of(self, request: Request, consumer: Consumer) -> str:
        """The devices of the request's process, as in `CUDA_VISIBLE_DEVICES`. Empty if that process has ended."""
        if not self.shares:
            return 'all'
        processes = list(getattr(getattr(consumer.pool, '_pool', None), '_pool', ()))
        return next((self.shares.share_of(each.index) for each in processes if each.pid == request.worker_pid), '')


def _figures_of(devices: list[dict[str, Any]]) -> dict[str, float]:
    percents, sizes = [each.get('percent') for each in devices], [each['bytes'] for each in devices]
    return {
        **({} if None in percents else {'percent': sum(filter(None, percents)) / len(devices)}),
        **({} if None in sizes else {'bytes': max(sizes)}),
    }
