// Builds `status.lastDecision` and `status.earlierDecisions` of a WorkerPool, which tell users why the pool has its
// size and which sizes it had before.
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import type { EarlierDecision, ScalingDecision } from '#core/resources/worker-pool/scaling-decision.ts';
import { explainSize } from '#core/pools/scaling/adaptive/explain-adaptive.ts';
import { describePredictions } from '#core/pools/scaling/ahead/prediction-text.ts';
import { reportedBatchSizeOf } from '#core/pools/scaling/batch-size.ts';
import type { ScalingSpec, WaitTarget } from '#core/pools/scaling/decide-replicas.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { PoolReconcileResult } from './pool-reconcile-result.ts';

/** The latest decision about the size of a pool, and the sizes that it had before. */
export interface Decisions {
  readonly lastDecision: ScalingDecision;
  /** Absent until the pool's size has changed once. */
  readonly earlierDecisions?: EarlierDecision[];
}

type Inputs = ScalingDecision['inputs'];

/**
 * Returns the previous decision unless the number of pods or the reason differs. A new decision records the current
 * inputs. Cordoning pods is not yet a new decision.
 */
function buildDecision(
  known: ScalingDecision | undefined,
  { verdict, replicas, waitsFor, spec, seen, ahead, adaptive }: PoolReconcileResult,
  nowMs: number,
): ScalingDecision {
  if (known !== undefined && waitsFor === 'Rest') return known;
  const reason = waitsFor === undefined || waitsFor === 'Rest' ? verdict.reason : waitsFor;
  const specInputs = { ...specInputsOf(spec, adaptive !== undefined), ...batchInputOf(known, seen) };
  const subject = subjectOf(reason, spec, ahead);
  if (
    known !== undefined &&
    isSameDecision(known, { replicas, reason, subject }) &&
    hasSameTarget(known.inputs, specInputs)
  )
    return known;
  return {
    replicas,
    reason,
    at: formatConditionTime(nowMs),
    ...defined({ message: subject ?? explain(reason, spec, adaptive) }),
    inputs: { ...seen.demand, currentReplicas: seen.currentReplicas, ...specInputs },
  };
}

/** Returns the decisions to show after this reconcile. A change of only the reason adds no earlier decision. */
export function buildDecisions(
  known: Partial<Decisions> | undefined,
  pass: PoolReconcileResult,
  nowMs: number,
): Decisions {
  const { lastDecision: before, earlierDecisions } = known ?? {};
  const lastDecision = withResize(buildDecision(before, pass, nowMs), before, pass);
  if (before === undefined || before.replicas === lastDecision.replicas)
    return { lastDecision, ...defined({ earlierDecisions }) };
  const { replicas, reason, at } = before;
  const all = [{ replicas, reason, at, ...before.resize }, ...(earlierDecisions ?? [])];
  return { lastDecision, earlierDecisions: all.slice(0, limits.earlierDecisions) };
}

/** Records why the pool got its size, unless the decision itself says so. */
function withResize(
  decision: ScalingDecision,
  before: ScalingDecision | undefined,
  { verdict, problem }: PoolReconcileResult,
): ScalingDecision {
  if (decision === before) return decision;
  if (before?.replicas === decision.replicas)
    return { ...decision, resize: before.resize ?? { reason: before.reason, at: before.at } };
  if (problem === undefined || decision.replicas >= verdict.replicas) return decision;
  return { ...decision, resize: { reason: problem.reason, at: decision.at } };
}

/** Names the window or the predicted work for which the pool has its pods. */
function subjectOf(reason: string, spec: ScalingSpec, ahead: PoolReconcileResult['ahead']): string | undefined {
  if (reason === 'Window' && spec.kind === 'Auto') return spec.windows?.raisedBy;
  return reason === 'StartAhead' ? describePredictions(ahead?.guesses ?? []) : undefined;
}

/** Pods for another window or other predicted work count as a different decision. */
function isSameDecision(
  known: ScalingDecision,
  { replicas, reason, subject }: Pick<ScalingDecision, 'replicas' | 'reason'> & { subject: string | undefined },
): boolean {
  return known.replicas === replicas && known.reason === reason && (subject ?? known.message) === known.message;
}

/** Whether `targetWait`, `maxIdle`, the batch size and the policy are the same, and the task duration is known in both or neither. */
function hasSameTarget(one: Inputs, other: Inputs): boolean {
  return (
    one.targetWait === other.targetWait &&
    one.maxIdle === other.maxIdle &&
    one.batchSize === other.batchSize &&
    (one.taskTime === undefined) === (other.taskTime === undefined) &&
    (one.tasksPerSlot === undefined) === (other.tasksPerSlot === undefined)
  );
}

function batchInputOf(known: ScalingDecision | undefined, { leases }: PoolReconcileResult['seen']): Partial<Inputs> {
  const batchSize = reportedBatchSizeOf(leases) ?? known?.inputs.batchSize ?? 1;
  return batchSize > 1 ? { batchSize } : {};
}

function specInputsOf(spec: ScalingSpec, isAdaptive: boolean): Partial<Inputs> {
  if (spec.kind === 'Fixed') return {};
  const { slotsPerReplica, tasksPerSlot, minReplicas, maxReplicas, target, maxIdleMs } = spec;
  return {
    slotsPerReplica,
    ...(isAdaptive ? {} : { tasksPerSlot }),
    minReplicas,
    maxReplicas,
    ...(target === undefined ? {} : timesOf(target)),
    ...(maxIdleMs === undefined ? {} : { maxIdle: formatSeconds(maxIdleMs) }),
  };
}

function timesOf({ waitMs, taskMs }: WaitTarget): Pick<Inputs, 'targetWait' | 'taskTime'> {
  return { targetWait: formatSeconds(waitMs), ...(taskMs === undefined ? {} : { taskTime: formatSeconds(taskMs) }) };
}

function explain(reason: string, spec: ScalingSpec, adaptive: PoolReconcileResult['adaptive']): string | undefined {
  if (adaptive === undefined) return explainTarget(spec);
  return adaptive.state && explainSize(reason, adaptive.state);
}

function explainTarget(spec: ScalingSpec): string | undefined {
  if (spec.kind === 'Fixed' || spec.target === undefined) return undefined;
  const { targetWait = '', taskTime } = timesOf(spec.target);
  if (taskTime === undefined)
    return (
      'the average task duration is unknown, because no task of this pool has ended yet. ' +
      'The pool is sized for one slot per task, as with tasksPerSlot 1'
    );
  const count = spec.tasksPerSlot === 1 ? '1 task' : `${spec.tasksPerSlot} tasks`;
  return (
    `a task takes ${taskTime} on average, so each worker slot can start ${count} within the targetWait of ` + targetWait
  );
}

/** Rounds up, so that a measured time is never shown as zero. */
function formatSeconds(ms: number): string {
  return `${Math.ceil(ms) / 1_000}s`;
}
