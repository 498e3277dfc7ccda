// Collects from a run's driver the facts from which the Workflow's status is computed.
import type { VerdictInput } from '#core/runs/workflow/status/verdict.ts';
import type { RunReport } from '#core/runs/workflow/status/status.ts';
import type { Route } from '../ports/route.ts';
import type { RunDriver } from './run-driver.ts';

/**
 * Returns all of the report except `lost`, the count of data losses. If the run stopped because its Workflow was
 * deleted, the report gives no reason, because nobody is left to read it.
 */
export function reportOf({ run, stopped, error }: RunDriver): Omit<RunReport, 'lost'> {
  const { identity, view, rev, begunAtMs, taskReports, settings, remembered } = run;
  return {
    identity,
    view,
    rev,
    begunAtMs,
    error,
    reports: taskReports.bySlot,
    lastErrors: taskReports.lastErrors,
    workers: taskReports.workers,
    cache: run.cache,
    queueOf: (slot: number) => taskQueueOf(run.routeOf(slot)),
    retried: remembered.head.retried,
    suspended: settings.suspended,
    releaseFailure: settings.releaseFailure,
    deadlineMs: settings.deadlineMs,
    stopped: stopped === undefined || stopped.reason === 'Deleted' ? undefined : { ...stopped, reason: stopped.reason },
    blocked: blockedOf(run),
  };
}

function taskQueueOf(route: Route | undefined): string | undefined {
  return route?.taskQueue ?? route?.queue;
}

function blockedOf({ blocked, plan }: RunDriver['run']): VerdictInput['blocked'] {
  if (blocked === undefined) return undefined;
  const { step, ...obstacle } = blocked;
  return { path: plan.steps[step]?.path ?? 'spec', ...obstacle };
}
