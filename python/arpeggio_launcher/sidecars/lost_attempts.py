"""Turns the failure of a task into a lost attempt if a server of the pod has gone down.

The message gets the marks of a worker's death, so an input that kills the server is found like one that kills a worker.
`worker-image/runtime/server-outages.ts` does the same.
"""

from __future__ import annotations

from typing import Any, Callable

from celery import Task
from celery.exceptions import Reject, TaskPredicate, WorkerLostError
from celery.worker.request import Request

from .. import shared_with_operator as shared
from ..connections.redis_errors import REDIS_ERRORS
from ..consuming.in_flight_record import InFlightRecord
from ..consuming.intake import Intake
from ..coroutines.memory_waits import sleep_in_task
from ..ending import Ending
from ..full_redis.refused_calls import write_bounded
from ..pod import Pod
from ..pod_status import log
from ..suspects.causes import record_cause
from ..suspects.losses import marks_of_loss
from .probes import refuses_connections
from .watch import ServerWatch


class ServerDown(Reject):
    """Takes the loss from where the task ran to the main process, and keeps Celery's tracer from storing a failure."""


class LostAttempts:
    def __init__(self, pod: Pod, watch: ServerWatch, in_flight: InFlightRecord, intake: Intake) -> None:
        self._pod = pod
        self.watch = watch
        self._in_flight = in_flight
        self._intake = intake

    def lose_if_server_is_down(self, call: Callable[..., Any], task: Task, request: Any, args: Any, kwargs: Any) -> Any:
        try:
            return call(task, request, args, kwargs)
        except Exception as error:
            cause = error.reason if isinstance(error, ServerDown) else self._cause_of_loss(task, request, error)
            if not cause:
                raise
            if getattr(request, shared.ON_LOST_HEADER, None):
                raise WorkerLostError(f'{cause}, and retry.onLost is Fail') from error
            raise ServerDown(cause, requeue=True) from error

    def retry_unless_lost(self, retry: Callable[..., Any], task: Task, *args: Any, **options: Any) -> Any:
        """A lost attempt uses no retry. `autoretry_for` calls this again with the exception that it has raised."""
        error = options.get('exc')
        if isinstance(error, ServerDown):
            raise error
        cause = isinstance(error, Exception) and self._cause_of_loss(task, task.request, error)
        if cause and options.get('throw', True):
            raise ServerDown(cause, requeue=True) from error
        return retry(task, *args, **options)

    def _cause_of_loss(self, task: Task, request: Any, error: Exception) -> str | None:
        """A task that was acknowledged early must not run twice, so it keeps its error."""
        if isinstance(error, TaskPredicate) or request.is_eager or request.called_directly or not task.acks_late:
            return None
        cause = self._find_refusing()
        if not cause:
            sleep_in_task(self._pod.pool_type, shared.SERVER_TIMES['exitMs'] / 1000)
        return cause or self._find_refusing()

    def _find_refusing(self) -> str | None:
        checks = self._pod.server_checks
        return next((f'server {each["name"]} went down' for each in checks if refuses_connections(each)), None)

    def requeue_if_lost(self, request: Request, ending: Ending) -> bool:
        """Runs in the main process. False leaves the end to the rules for any other `Reject`."""
        if not isinstance(ending.error, ServerDown) or request.acknowledged:
            return False
        cause, outage = str(ending.error.reason), self.watch.outage_of(request)
        log(f'{request.name}[{request.id}] is lost and will run again: {cause}')
        ending.details = {'error': shared.SERVER_LOST_ERROR}
        headers, worker = request.message.headers, f'{self._pod.uid}.{shared.SERVER_START_NUMBER}'
        is_alone = outage.running == {request.id}
        marks = marks_of_loss(headers, outage.death, len(outage.running), worker if is_alone else None)
        try:
            self._record_suspect(outage.death, headers.get(shared.SUSPECT_HEADER), cause)
            if self._intake.requeue_lost(request, marks):
                ending.settlement = None
        except REDIS_ERRORS as error:
            log(f'the loss of {request.name}[{request.id}] could not be recorded, so it is only requeued: {error}')
        return True

    def _record_suspect(self, death: str, earlier_mark: Any, cause: str) -> None:
        """A suspect that is lost again clears the other suspects of the earlier death."""
        client, prefix = self._in_flight.client, self._in_flight.prefix
        key = prefix + shared.DEATHS_KEY
        record_cause(client, prefix, self._pod.uid, shared.SERVER_START_NUMBER, cause)
        if isinstance(earlier_mark, list) and earlier_mark[1] != death:
            client.hdel(key, earlier_mark[1])
        write_bounded(client, ('HINCRBY', key, death, 1), ('EXPIRE', key, shared.DEATH_INVESTIGATION_SECONDS))
