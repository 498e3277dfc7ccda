// Puts the state of the adaptive policy into words, for the status of a WorkerPool: why the pool has its size, and why
// it cannot keep its target.
import { formatDuration } from '#core/base/format-duration.ts';
import type { ScalingVerdict } from '../decide-replicas.ts';
import type { AdaptiveState } from './adaptive-state.ts';
import { expectedLoad } from './load-forecast.ts';
import type { Measurements, PodBlocker, Sample } from './measurements.ts';
import { p95WaitMs } from './recent-results.ts';
import { areColdStartsTooMany } from './wait-budget.ts';
import { countTasks } from './waiting-tasks.ts';

/** One sentence on the size of the pool. `reason` is that of `status.lastDecision`. */
export function explainSize(reason: string, { model, measured, reserve, needed }: AdaptiveState): string {
  if (reason === 'NoDemand' && reserve.ceiling?.pods === 0) return 'its idle pods gave their devices to another pool';
  const others = sentences[reason];
  if (others !== undefined) return others;
  if (model === undefined)
    return 'each task gets a slot, until a task has ended and the start of a pod has been measured';
  const [task, start, wait] = [model.taskMs, model.startMs, model.waitMs].map(formatSeconds);
  const waiting = countTasks(measured.queue.cohorts);
  const bound = `autoscaling.maxIdle lets spare pods stay for up to ${formatDuration(model.maxIdleMs)} after the last task`;
  if (reason === 'ExpectedLoad') {
    const load = expectedLoad(measured.forecast, model).toFixed(1);
    return `tasks are expected to keep ${load} slots busy on average, and a further pod would take ${start} to start; ${bound}`;
  }
  if (reason === 'RecurringBursts')
    return `bursts of tasks recur, and a pod that takes ${start} to start would be too late for the next one; ${bound}`;
  if (reason === 'KeptWarm')
    return `one pod is kept for the next task, because a new one takes ${start} to start; ${bound}`;
  const pods = needed === 1 ? '1 pod is' : `${needed} pods are`;
  return `${pods} needed for ${measured.running} running and ${waiting} waiting tasks of ${task} each, with a targetWait of ${wait} and pods that start in ${start}`;
}

const sentences: Readonly<Record<string, string | undefined>> = {
  NoDemand: 'no task waits or runs, and keeping a pod would cost more than starting one',
  MinReplicas: 'the load needs no more pods than minReplicas',
  Paused: 'the pool is paused',
  ScaleDownDelay: 'the tasks need fewer pods now, but none is removed until scaleDownDelay has passed',
  IdleTimeout: 'no task waits or runs, and the last pod stays until idleTimeout has passed',
  BusyPods: 'the surplus pods take no new tasks, and stay until their running tasks have ended',
  Rollout: 'the surplus pods stay until the rollout has finished',
  UnknownDepth: 'the size does not fall while the depth of a queue is not known',
  OtherScaler: 'the pool yields to another program that resizes its Deployment',
  HoldsCountdowns: 'one pod holds tasks that wait for their countdown',
  DeclareBindings: 'one pod is declaring the bindings of a queue',
  VerifyTemplate: 'one pod is checking a new pod template',
  Stalled: 'tasks have waited much longer than predicted, so each of them gets a slot',
};

const blockers: Readonly<Record<PodBlocker, string>> = {
  Quota: 'a ResourceQuota of the namespace has no room for another pod',
  Refused: 'the API server refuses to create its pods',
  Unschedulable: 'a pod cannot be scheduled, for example because no GPU is free',
  NotStarting: 'a pod has not become ready in twice the usual time',
};

/** Why no decision can keep the target at present. Undefined if nothing is in the way. */
export function findObstacle(
  { measured, needed }: AdaptiveState,
  { seen, waitMs, maxIdleMs, scalerCeiling }: Sample,
  { limit, replicas }: ScalingVerdict,
): string | undefined {
  const isWaiting = measured.queue.cohorts.length > 0;
  if (isWaiting && seen.blockedBy !== undefined) return blockers[seen.blockedBy];
  if (needed > scalerCeiling) return `another program resizes its Deployment, and holds it at ${scalerCeiling}`;
  if (limit === 'TooManyReplicas' && seen.replicas <= replicas)
    return `the load needs more pods than maxReplicas, which is ${replicas}`;
  const { startMs = 0, readyPods } = seen;
  return startMs <= waitMs ? undefined : explainSlowStart(measured, { startMs, readyPods, waitMs, maxIdleMs });
}

function explainSlowStart(
  measured: Measurements,
  { startMs, readyPods, waitMs, maxIdleMs }: Readonly<Record<'startMs' | 'readyPods' | 'waitMs' | 'maxIdleMs', number>>,
): string | undefined {
  const start = `a pod takes ${formatSeconds(startMs)} to start`;
  if (measured.queue.cohorts.length > 0 && readyPods === 0)
    return `the pool is starting from zero, and ${start}; minReplicas: 1 avoids that`;
  const isMissed = (p95WaitMs(measured.results) ?? 0) > waitMs;
  if (!isMissed || !areColdStartsTooMany(measured.budget)) return undefined;
  return `tasks often come after a pause of more than ${formatDuration(maxIdleMs)}, and ${start}; a higher maxIdle or minReplicas keeps pods for them`;
}

/** Formats a time as a duration of the spec, with two or three digits. */
export function formatSeconds(ms: number): string {
  return `${ms >= 10_000 ? Math.round(ms / 1_000) : Number((ms / 1_000).toPrecision(2))}s`;
}
