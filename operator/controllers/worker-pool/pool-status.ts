// Builds the status of a WorkerPool, including its conditions, from the result of a reconcile. It is pure.
import { isEjected } from '#core/tasks/attempts/ejection.ts';
import { defined } from '#core/base/defined.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { DeviceTime } from '#core/resources/worker-pool/device-time.ts';
import { selectorTextOfPool } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import type { WorkloadStatus } from '#core/resources/worker-pool/workload-ref.ts';
import { beatTroubles } from '#core/reports/why/pools/beat-trouble.ts';
import { failingNodesOf } from '#core/reports/why/pools/ejected-pods.ts';
import { faultInConditions } from '#core/reports/why/pools/pool-blockers.ts';
import { buildConditions, formatConditionTime, type Verdict } from '../../conditions/condition-list.ts';
import { judgeGpusUsable, withoutGpusUsable } from '../../conditions/gpus-usable.ts';
import { judgePodsSchedulable } from '../../conditions/pods-schedulable.ts';
import { withScaleFromZero } from '../../conditions/pool-gitops-conditions.ts';
import type { PoolReadyFacts } from '../../conditions/pool-ready-facts.ts';
import { judgePoolReady } from '../../conditions/pool-ready.ts';
import { judgeStuck, withStuck } from '../../conditions/pool-stuck.ts';
import { describeRefusedWrite } from '../../conditions/refused-writes.ts';
import { withRestarts } from '../../conditions/restarting-workers.ts';
import { judgeScalingLimited } from '../../conditions/scaling-limited.ts';
import { judgeSettingsSafe, withoutStaleSettingsSafe } from '../../conditions/settings-safe.ts';
import {
  judgeWorkloadFollowed,
  withoutStaleWorkloadFollowed,
  workloadProblemOf,
} from '../../conditions/workload-followed.ts';
import { keepsResultBackend } from '../../observed/app-result-backend.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { PoolReconcileResult } from './pool-reconcile-result.ts';
import type { Decisions } from './scaling-decision.ts';
import { mergeReplacedProcesses } from '#core/resources/worker-pool/replaced-processes.ts';

interface StatusInputs {
  readonly decisions: Decisions;
  readonly deviceTime: DeviceTime | undefined;
  readonly gpuUse?: WorkerPoolStatus['gpuUse'];
  readonly worker?: WorkloadStatus['worker'];
  readonly nowMs: number;
}

/** Returns the complete status. `decisions` are the scaling decisions to show. */
export function buildPoolStatus(
  pool: WorkerPool,
  pass: PoolReconcileResult,
  { decisions, deviceTime, gpuUse, worker, nowMs }: StatusInputs,
): WorkerPoolStatus {
  const { metadata, status } = pool;
  const { replicas = 0 } = podCountsOf(pass);
  // Without a new verdict the old one stays, but it must not ask for a TaskQueue that has been created since.
  const current = status?.conditions?.filter(({ reason }) => reason !== 'QueueNotFound' || pass.problem !== undefined);
  const known = withoutStaleSettingsSafe(withoutStaleWorkloadFollowed(current, pool), pool.spec.runtime);
  const judgedAt = { generation: metadata.generation, now: formatConditionTime(nowMs) };
  const verdicts = verdictsOf(pool, pass, nowMs);
  const conditions = [
    ...buildConditions(pass.seen.gpus === undefined ? withoutGpusUsable(known) : known, verdicts, judgedAt),
  ];
  return {
    observedGeneration: metadata.generation,
    ...defined({
      rolledOutGeneration: isRolledOut(pass, verdicts) ? metadata.generation : status?.rolledOutGeneration,
    }),
    conditions,
    why: whyOf(pool, pass, conditions, decisions),
    selector: selectorTextOfPool(metadata.name),
    replicas,
    readyReplicas: readyReplicasOf(pass),
    ...defined({ slots: pass.seen.slots, deviceTime, podStart: shownPodStart(pool, pass), ahead: pass.ahead }),
    ...defined({ continuesCanvases: pass.seen.continuesCanvases }),
    ...defined({ keepsResultBackend: keepsResultBackend(pool, pass.seen.leases) }),
    ...defined({ template: templateStatusOf(pass), startup: startupOf(pass), ejections: pass.ejections }),
    ...replacedStatusOf(pool, pass, nowMs),
    ...pass.failures,
    ...policyStatusOf(pass),
    ...gpuStatusOf(pass, gpuUse),
    ...defined({ remoteControl: pass.seen.remoteControl, wrongClocks: pass.seen.wrongClocks }),
    // The beat and workload controllers own these fields, except for the worker's report.
    ...defined({ beat: status?.beat, workload: status?.workload && { ...status.workload, ...defined({ worker }) } }),
    ...decisions,
  };
}

/** Ready pods may be those of a restored template, so a pool with pods must also have had one of the current template. */
function isRolledOut(pass: PoolReconcileResult, verdicts: readonly Verdict[]): boolean {
  const isReady = verdicts.some((each) => each.type === 'Ready' && each.status === 'True');
  const isVerified = pass.replicas === 0 || pass.template?.state !== 'Unverified';
  return isReady && isVerified && isUpToDate(pass.deployment, podCountsOf(pass).replicas ?? 0);
}

/** The verdict on the release's tasks takes the place of that on its start. */
function templateStatusOf({ template, failures }: PoolReconcileResult): WorkerPoolStatus['template'] {
  const verdict = failures?.releaseHealth?.verdict;
  return template && (verdict === 'Failing' || verdict === 'Undone')
    ? { hash: template.hash, state: verdict }
    : template;
}

/** A failing release comes before the ejections that it causes. */
function taskFailureReasonOf(pass: PoolReconcileResult): string | undefined {
  const isFailing = pass.failures?.releaseHealth?.verdict === 'Failing' && pass.problem === undefined;
  return isFailing ? 'ReleaseFailing' : ejectionReasonOf(pass);
}

function policyStatusOf({ adaptive, unusedPods, expiredTasks }: PoolReconcileResult): Partial<WorkerPoolStatus> {
  return defined({ adaptive: adaptive?.status, unusedPods, expiredTasks });
}

function gpuStatusOf({ seen }: PoolReconcileResult, gpuUse: StatusInputs['gpuUse']): Partial<WorkerPoolStatus> {
  const { faults = [] } = seen.gpus ?? {};
  return defined({ gpuFaults: faults.length === 0 ? undefined : [...faults], gpuUse });
}

function startupOf({ seen: { startup }, waitingPod }: PoolReconcileResult): WorkerPoolStatus['startup'] {
  return waitingPod === undefined ? startup : { ...startup, waiting: waitingPod };
}

function replacedStatusOf({ status }: WorkerPool, { seen }: PoolReconcileResult, nowMs: number) {
  return defined({ replacedProcesses: mergeReplacedProcesses(status?.replacedProcesses, seen.replacements, nowMs) });
}

function beatReasonOf(pool: WorkerPool): string | undefined {
  return pool.spec.celery?.beat === undefined ? undefined : beatTroubles(pool)[0]?.why.cause;
}

function gpuReasonOf({ seen }: PoolReconcileResult): string | undefined {
  return seen.gpus?.faults[0]?.reason;
}

/** An ejection comes first in `status.why`, because the restarts that it causes look like crashes. */
function ejectionReasonOf({ ejections = [], problem }: PoolReconcileResult): string | undefined {
  const ejected = ejections.filter(isEjected);
  if (ejected.length === 0 || problem !== undefined) return undefined;
  return ejected.some(({ node }) => failingNodesOf(ejections).has(node)) ? 'PodsFailOnNode' : 'PodEjected';
}

/**
 * The value of `status.why`. A failing condition comes before the scaling reason, which does not matter while pods
 * cannot start. So does a problem of the beat, which no other column shows.
 */
function whyOf(
  pool: WorkerPool,
  pass: PoolReconcileResult,
  conditions: Condition[],
  { lastDecision }: Decisions,
): string {
  return (
    taskFailureReasonOf(pass) ??
    faultInConditions({ status: { conditions } })?.reason ??
    gpuReasonOf(pass) ??
    beatReasonOf(pool) ??
    workloadProblemOf(pool)?.reason ??
    lastDecision.reason
  );
}

/**
 * Without predictions or the adaptive policy, a new start time does not justify its own write. It waits until the
 * number of ready pods changes.
 */
function shownPodStart({ spec, status = {} }: WorkerPool, pass: PoolReconcileResult): WorkerPoolStatus['podStart'] {
  const isUsed = spec.autoscaling?.startAhead !== undefined || (pass.adaptive ?? pass.ahead) !== undefined;
  const isWritten = isUsed || status.readyReplicas !== readyReplicasOf(pass);
  return isWritten ? pass.podStart : status.podStart;
}

function verdictsOf(pool: WorkerPool, pass: PoolReconcileResult, nowMs: number): readonly Verdict[] {
  const { seen, verdict, spec, waitsFor, otherScaler, problem } = pass;
  // While the connection is being opened it is not known whether the pool will be ready.
  const isUndecided = seen.connection?.state === 'Opening' && problem === undefined;
  const facts = readyFactsOf(pool, pass);
  const ready = withScaleFromZero(withStuck(judgePoolReady(facts), judgeStuck(facts, nowMs)), pool);
  const settings = judgeSettingsSafe(seen.concerns);
  return [
    ...(isUndecided ? [] : [withRestarts(ready, facts.pods, nowMs)]),
    judgeScalingLimited({ verdict, spec, ...defined({ waitsFor, otherScaler }) }),
    judgePodsSchedulable(seen.pods),
    ...(settings === undefined ? [] : [settings]),
    ...judgeWorkloadFollowed(pool),
    ...(seen.gpus === undefined ? [] : [judgeGpusUsable(seen.gpus, pool.status?.conditions)]),
  ];
}

export function readyFactsOf(pool: WorkerPool, pass: PoolReconcileResult): PoolReadyFacts {
  const { deployment, replicas, problem, image, seen } = pass;
  const { conditions = [] } = deployment?.status ?? {};
  const refused = conditions.find(({ type, status }) => type === 'ReplicaFailure' && status === 'True');
  return {
    namespace: pool.metadata.namespace,
    runtime: pool.spec.runtime,
    isFollowing: pool.spec.workloadRef !== undefined,
    hasLivenessProbe: pool.spec.livenessProbe !== undefined,
    image,
    pods: seen.pods,
    replicas,
    readyReplicas: readyReplicasOf(pass),
    isUpToDate: isUpToDate(deployment, replicas),
    isPaused: pool.spec.paused === true,
    isDepthUnknown: seen.demand === undefined,
    ...defined({
      problem,
      podsRefused: refused?.message,
      cutOff: seen.cutOff,
      queueOutage: seen.queueOutage,
      unresponsive: seen.unresponsive?.report,
      lostGpu: seen.gpus?.stopped,
      rejection: pass.rejection,
      refusedWrite: refusedWriteOf(seen),
      templateFailure: pass.template?.failure,
    }),
  };
}

function refusedWriteOf({
  connection,
  leases = [],
  workers = [],
}: PoolReconcileResult['seen']): PoolReadyFacts['refusedWrite'] {
  const { podUid, refusedWrite } = leases.find((lease) => lease.refusedWrite !== undefined) ?? {};
  if (refusedWrite === undefined || connection?.state !== 'Ready') return undefined;
  const pod = workers.find(({ uid }) => uid === podUid)?.object.metadata.name;
  return pod === undefined ? undefined : describeRefusedWrite(pod, refusedWrite, connection.connection.settings);
}

/** The pods of another Deployment with the pool's name are not the pool's. */
function podCountsOf({ deployment, problem }: PoolReconcileResult): NonNullable<Deployment['status']> {
  return (problem?.reason === 'DeploymentNotOurs' ? undefined : deployment?.status) ?? {};
}

/** Excludes the pods that Kubernetes counts as ready although their worker has not come online, is unresponsive, or has lost a required GPU. */
function readyReplicasOf(pass: PoolReconcileResult): number {
  const { seen } = pass;
  const notOnline = seen.pods.filter(({ seemsReady }) => seemsReady === true).length;
  const unresponsive = seen.unresponsive?.pods.filter(({ isReady }) => isReady).length ?? 0;
  const { stoppedReadyPods = 0 } = seen.gpus ?? {};
  return Math.max(0, (podCountsOf(pass).readyReplicas ?? 0) - notOnline - unresponsive - stoppedReadyPods);
}

function isUpToDate(deployment: Deployment | undefined, replicas: number): boolean {
  if (deployment === undefined) return false;
  const { metadata, status = {} } = deployment;
  const { observedGeneration = 0, updatedReplicas = 0 } = status;
  return observedGeneration >= (metadata.generation ?? 0) && updatedReplicas >= replicas;
}
