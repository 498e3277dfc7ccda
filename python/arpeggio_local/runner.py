"""Runs one task message or batch at a time in the calling thread, for `arpeggio run` and the pytest fixture.

It uses Celery's own request and tracer, with the launcher's patches, so tasks behave as in a pool. The command decides
when a message is due, and when a task must stop (`cli/local/python/python-worker.ts`).
"""

from __future__ import annotations

import contextlib
import os
import time
from typing import Any, Callable

from billiard.einfo import ExceptionInfo
from celery import Celery, signals
from celery._state import _set_task_join_will_block, task_join_will_block
from celery.app import trace
from celery.exceptions import NotRegistered, TaskRevokedError, TimeLimitExceeded, WorkerLostError
from celery.utils.time import rate
from celery.worker import state
from celery.worker.request import Request
from kombu.utils.json import loads

from arpeggio_launcher.attempts.observer import AttemptObserver
from arpeggio_launcher.batching.batch_keys import batch_key_of
from arpeggio_launcher.batching.running_batch import RunningBatch
from arpeggio_launcher.consuming.call_state import begin_new_attempt
from arpeggio_launcher.coroutines.receivers import await_receivers
from arpeggio_launcher.endings.conclusion import Conclusion
from arpeggio_launcher.endings.request_hook import RequestHook
from arpeggio_launcher.large_values.arguments import LargeArguments
from arpeggio_launcher.liveness.work_done import WorkDone
from arpeggio_launcher.raised_errors import brief
from arpeggio_launcher.replacing import replace_all, wrap
from arpeggio_launcher.step_ids import is_carrier_id, is_of_workflow, replaced_step_of
from arpeggio_launcher.task_layers import TaskLayers
from arpeggio_launcher.user_app.batched_tasks import is_batch_task
from arpeggio_launcher.user_app.time_limits import time_limits_of

from . import link
from .engine_time import seconds_of
from .job_request import HOSTNAME, JobReader, fields_of, job_state_of
from .output import end_lines
from .pool_parts import LocalLargeResults, LocalRecord, LocalRequeues, LocalValues, NoInFlightRecord, read_results
from .replacements import replacements_for_runner
from .task_attributes import has_own_store, keep_attributes, use_store_of_app


class Runner:
    """`lets_through` lists exceptions that propagate from `run`. Others that escape Celery count as a lost process."""

    uses_semaphore = True

    def __init__(self, app: Celery, lets_through: tuple[type[BaseException], ...] = ()) -> None:
        self.is_in_task = False
        self._app = app
        self._lets_through = lets_through
        self._tasks = dict(app.tasks)
        self._with_own_store = {name for name, task in self._tasks.items() if has_own_store(task)}
        self._reader = JobReader(app)
        self._undo = contextlib.ExitStack()
        record: Any = LocalRecord()
        in_flight: Any = NoInFlightRecord()
        requeues = LocalRequeues({name for name, task in self._tasks.items() if task.acks_late})
        conclusion = Conclusion(in_flight, AttemptObserver(record, HOSTNAME), in_flight, requeues, WorkDone())
        self._hook = RequestHook(conclusion, lambda: None)
        self._prepare_celery()

    def close(self) -> None:
        self._undo.close()

    def run(self, job: dict[str, Any]) -> None:
        request = self._request_of(job)
        if request is None or not self._may_run(request, link.request('begin', **self._about(job, request))):
            return
        others = self._join_batch(request) if is_batch_task(request.task) and not job.get('runsAlone') else []
        if others:
            self._execute_batch([request, *others], job['tag'])
        else:
            self._execute(request, is_revoked=False)
        for each in (request, *others):
            _report_end(each)

    def announce(self, job: dict[str, Any], outcome: dict[str, Any]) -> None:
        """Does what the main process of a worker does for a task whose process has died."""
        request = self._request_of(job)
        if request is None:
            return
        request.on_accepted(outcome['pid'], time.monotonic())
        if outcome['how'] == 'Terminated':
            request._announce_revoked('terminated', True, outcome['signal'], False)
        elif outcome['how'] == 'TimedOut':  # Prefork reports both.
            request.on_failure(_info_of(TimeLimitExceeded(outcome['seconds'])))
            request.on_timeout(False, outcome['seconds'])
        else:
            request.on_failure(_info_of(WorkerLostError(f'Worker exited prematurely: {outcome["status"]}.')))
        _report_end(request, traceback=outcome['traceback'])

    def apply_async(self, trace_task: Callable[..., Any], args: tuple[Any, ...], **options: Any) -> None:
        """Celery's request calls this, because the runner acts as its pool."""
        options['accept_callback'](os.getpid(), time.monotonic())
        could_block = task_join_will_block()
        _set_task_join_will_block(True)
        try:
            self.is_in_task = True
            outcome = trace_task(*args)
            self.is_in_task = False
        except self._lets_through:
            raise
        except BaseException:
            self.is_in_task = False
            options['error_callback'](ExceptionInfo())
        else:
            options['callback'](outcome)
        finally:
            self.is_in_task = False
            _set_task_join_will_block(could_block)

    def _may_run(self, request: Request, instruction: dict[str, Any]) -> bool:
        """Ends a call that is replayed, revoked or expired."""
        if instruction['does'] == 'Wait':
            return False
        self._warn_of_own_backend(request.task.name)
        signals.task_received.send(sender=self, request=request)
        if instruction['does'] == 'Replay':
            request.task.backend.mark_as_done(request.id, loads(instruction['result']), request._context)
        elif instruction['does'] == 'Revoke':
            self._execute(request, is_revoked=True)
        elif not request.revoked():
            return True
        state.revoked.discard(request.id)
        _report_end(request)
        return False

    def _join_batch(self, first: Request) -> list[Request]:
        """Takes the due calls that may share a batch with this one. Nothing waits for `batch_wait`."""
        key, task, tag = batch_key_of(first), first.task, job_state_of(first).job['tag']
        others, may_share = [], key and not task.arpeggio_shared_runs.blocking_class
        for job in link.request('due', tag=tag, count=task.batch_size - 1) if may_share else ():
            try:
                message = self._reader.message_of(job)
                request = fields_of(message)['task'] == task.name and self._reader.request_of(job, message, task)
            except Exception:  # It fails in its own turn.
                continue
            if request and batch_key_of(request) == key:
                self._hook.watch(request)
                if self._may_run(request, link.request('join', first=tag, **self._about(job, request))):
                    others.append(request)
        return others

    def _execute_batch(self, requests: list[Request], tag: str) -> None:
        """The command keeps the time limits of the job with this tag."""
        undecided: list[tuple[Request, bool]] = []
        runs = requests[0].task.arpeggio_shared_runs
        runs.restart_limits = lambda: link.request('restartLimits', tag=tag)
        batch = RunningBatch(requests, lambda _, calls: undecided.extend(calls))
        batch.submit(self, enforces_limits=True, wants_reprs=False)
        for request, has_run_hooks in undecided:
            begin_new_attempt(request, has_run_hooks=has_run_hooks)
            if has_run_hooks:
                self._execute_batch([request], tag)
            else:
                runs.restart_limits()
                self._execute(request, is_revoked=False)

    def _prepare_celery(self) -> None:
        app, values = self._app, LocalValues()
        self._undo.callback(replace_all(list(replacements_for_runner(LocalLargeResults(values, '')))))
        self._undo.callback(await_receivers(lambda: 'prefork'))
        trace.setup_worker_optimizations(app, HOSTNAME)
        self._undo.callback(trace.reset_worker_optimizations, app)
        for name, task in self._tasks.items():
            self._undo.callback(keep_attributes(task))
            task.acks_late = True
            if name in self._with_own_store:
                use_store_of_app(task)
        layers = TaskLayers(LargeArguments(values, read_results), None)
        layers.apply_to_all(app)
        # Each task process builds its tracers again.
        self._undo.callback(replace_all([wrap('celery.app.trace:build_tracer', layers.build_tracer)]))
        for name, task in self._tasks.items():
            task.__trace__ = trace.build_tracer(name, task, app.loader, HOSTNAME, app=app)

    def _warn_of_own_backend(self, name: str) -> None:
        if name in self._with_own_store:
            self._with_own_store.remove(name)
            on_cluster = 'on a cluster, a Workflow reads only the result store of its connection'
            link.request('log', level='warn', text=f'{name} has its own backend, which is not used here; {on_cluster}')

    def _request_of(self, job: dict[str, Any]) -> Request | None:
        """None for a message that cannot be run. It has then failed."""
        message = self._reader.message_of(job)
        fields = {'id': message.properties.get('correlation_id'), 'task': 'unknown'}
        try:
            fields = fields_of(message)
            if fields['task'] not in self._tasks:
                raise NotRegistered(fields['task'])
            request = self._reader.request_of(job, message, self._tasks[fields['task']])
        except Exception as error:
            self._app.backend.mark_as_failure(fields['id'], error)
            about = {'id': fields['id'], 'task': fields['task'], 'isOfWorkflow': is_of_workflow(fields['id'], fields)}
            error_text = 'NotRegistered' if isinstance(error, NotRegistered) else brief(error)
            link.request('end', tag=job['tag'], state='Raised', error=error_text, **about)
            return None
        self._hook.watch(request)
        return request

    def _about(self, job: dict[str, Any], request: Request) -> dict[str, Any]:
        task, conf = request.task, self._app.conf
        hard, soft = time_limits_of(task, request.time_limits)
        eta = fields_of(request.message).get('eta')
        return {
            'tag': job['tag'],
            'id': request.id,
            'task': _shown_name(request),
            'stepId': replaced_step_of(request),
            'etaMs': eta and seconds_of(eta) * 1000,
            'perSecond': 0 if conf.worker_disable_rate_limits else rate(task.rate_limit),
            'softSeconds': soft,
            'hardSeconds': hard,
        }

    def _execute(self, request: Request, is_revoked: bool) -> None:
        if is_revoked:
            state.revoked.add(request.id)
        try:
            with contextlib.suppress(TaskRevokedError):
                request.execute_using_pool(self)
        finally:
            state.revoked.discard(request.id)  # The command remembers it, for all processes.


def _report_end(request: Request, traceback: str | None = None) -> None:
    end_lines()
    call = job_state_of(request)
    event = call.attempt.event if call.attempt else {'attempt': 'Returned'}
    link.request(
        'end',
        tag=call.job['tag'],
        id=request.id,
        task=_shown_name(request),
        isOfWorkflow=is_of_workflow(request.id, request.request_dict),
        state=event['attempt'],
        error=event.get('error'),
        traceback=traceback or call.traceback,
        requeue=call.is_requeued,
    )


def _shown_name(request: Request) -> str:
    """A carrier has the name of the errback that it brings (`core/celery/carrier.ts`)."""
    is_carrier = request.task.name == 'celery.chord_unlock' and is_carrier_id(request.id)
    return str(request.args[1]['options']['link_error'][0]['task'] if is_carrier else request.task.name)


def _info_of(error: Exception) -> ExceptionInfo:
    try:
        raise error
    except Exception:
        return ExceptionInfo()
