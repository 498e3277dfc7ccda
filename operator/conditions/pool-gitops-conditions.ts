// Computes what deployment tools read of a WorkerPool. Helm and Flux use kstatus, which takes `Reconciling` for a
// rollout, `Stalled` for a failure, and otherwise waits for `Ready`. `docs/operate/argocd-health.yaml` does the same.
import type { Condition } from '#core/resources/condition.ts';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { buildConditions, formatConditionTime, type Verdict } from './condition-list.ts';

/** Helm gives up at `Stalled`, so a fault gets time to pass: the same apply may still bring a queue or a Secret. */
const faultSettlesMs = 60_000;
/** These faults last while a server of the same chart starts. They get Helm's default timeout, as in a Deployment. */
const slowFaults: ReadonlySet<string> = new Set([
  'ConnectionNotReady',
  'ContainerCrashing',
  'SideContainerFailing',
  'ServerDown',
]);
const slowFaultSettlesMs = 300_000;

/** Keeps a pool that was ready at zero `Ready` while its first pod starts, because kstatus waits for `Ready=False`. */
export function withScaleFromZero(ready: Verdict, pool: WorkerPool): Verdict {
  const { rolledOutGeneration, readyReplicas } = { ...pool.status };
  const wasReadyAtZero = conditionOf(pool, 'Ready')?.status === 'True' && readyReplicas === 0;
  const isScaling = ready.reason === 'Progressing' && rolledOutGeneration === pool.metadata.generation;
  return wasReadyAtZero && isScaling ? { ...ready, status: 'True' } : ready;
}

/** Returns the pool's new `status` with the conditions `Reconciling` and `Stalled`, each only while it applies. */
export function withGitOpsConditions(pool: WorkerPool, status: WorkerPoolStatus, nowMs: number): WorkerPoolStatus {
  const { generation } = pool.metadata;
  // A rollback must not inherit the failure of the spec that it replaces.
  const known = pool.status?.observedGeneration === generation ? (pool.status.conditions ?? []) : [];
  const others = (status.conditions ?? []).filter(({ type }) => type !== 'Reconciling' && type !== 'Stalled');
  const verdicts = judgeRollout(pool, status, known, nowMs);
  const added = buildConditions(known, verdicts, { generation, now: formatConditionTime(nowMs) });
  return { ...status, conditions: [...others, ...added.slice(0, verdicts.length)] };
}

function judgeRollout(
  pool: WorkerPool,
  status: WorkerPoolStatus,
  known: readonly Condition[],
  nowMs: number,
): Verdict[] {
  const isRollingOut = status.rolledOutGeneration !== pool.metadata.generation && pool.spec.paused !== true;
  const fault = faultOf(status, isRollingOut);
  const stalled = failingReleaseOf(pool, status) ?? (fault && judgeStalled(fault, known, nowMs));
  if (stalled?.status === 'True') return [stalled];
  const { reason, message } = fault ?? { reason: 'Progressing', message: 'the current spec is not rolled out yet' };
  const reconciling: Verdict = { type: 'Reconciling', status: 'True', reason, message };
  return [isRollingOut ? reconciling : undefined, stalled].filter((each) => each !== undefined);
}

/** When a fault that may still pass makes the pool `Stalled`. */
export function stallsAtMs({ conditions = [] }: WorkerPoolStatus): number | undefined {
  const stalled = conditions.find(({ type, status }) => type === 'Stalled' && status === 'Unknown');
  return stalled && settlesAtMs(stalled.reason, stalled);
}

function settlesAtMs(reason: string, { lastTransitionTime }: Condition): number {
  return Date.parse(lastTransitionTime) + (slowFaults.has(reason) ? slowFaultSettlesMs : faultSettlesMs);
}

/** `Stalled` is `Unknown` at first, so that its time says when the fault began, also to the next leader. */
function judgeStalled({ reason, message }: Verdict, known: readonly Condition[], nowMs: number): Verdict {
  const before = known.find(({ type }) => type === 'Stalled');
  const hasLasted = before !== undefined && (before.status === 'True' || nowMs >= settlesAtMs(reason, before));
  return { type: 'Stalled', status: hasLasted ? 'True' : 'Unknown', reason, message };
}

/** Pods that start, or that wait for a node, are no fault. */
function faultOf(status: WorkerPoolStatus, isRollingOut: boolean): Verdict | undefined {
  const ready = conditionOf({ status }, 'Ready');
  if (ready === undefined || ready.observedGeneration !== status.observedGeneration) return undefined;
  const isStuck = ready.reason === 'Stuck' || (ready.reason === 'PartlyStuck' && isRollingOut);
  if (isStuck) return conditionOf({ status }, 'PodsSchedulable')?.status === 'False' ? undefined : ready;
  return ready.status === 'False' && ready.reason !== 'Progressing' ? ready : undefined;
}

function failingReleaseOf({ spec }: WorkerPool, { template }: WorkerPoolStatus): Verdict | undefined {
  if (spec.paused === true || (template?.state !== 'Failing' && template?.state !== 'Undone')) return undefined;
  const message = `the release is ${template.state}, because it fails tasks that worked before; see kubectl arpeggio why`;
  return { type: 'Stalled', status: 'True', reason: 'ReleaseFailing', message };
}
