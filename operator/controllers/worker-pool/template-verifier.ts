// Maintains `status.template` of one WorkerPool. It finds out what the pods show about the current pod template, and
// `core/pools/scaling/verify-template.ts` decides what follows.
import { defined } from '#core/base/defined.ts';
import { formatDuration } from '#core/base/format-duration.ts';
import { plainText } from '#core/base/plain-text.ts';
import { truncateText } from '#core/base/truncate.ts';
import type { WorkerPoolEventReason } from '#core/resources/reasons.ts';
import {
  maxTemplateFailureLength,
  type TemplateFailure,
  type TemplateStatus,
} from '#core/resources/worker-pool/template-status.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import {
  judgeTemplate,
  needsVerifyingPod,
  verifyTimeoutMs,
  type TemplateEvidence,
  type TemplateRecord,
} from '#core/pools/scaling/verify-template.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import type { EventRecorder } from '#io/kube/event-recorder.ts';
import { resources } from '#io/kube/resource.ts';
import { formatConditionTime } from '../../conditions/condition-list.ts';
import type { PodFacts } from '../../conditions/pod-facts.ts';
import { isTemplateRefusal, type PoolProblem, type PoolReadyFacts } from '../../conditions/pool-ready-facts.ts';
import { describeTemplateFailure, findPoolProblem } from '../../conditions/pool-ready.ts';
import { judgeStuck } from '../../conditions/pool-stuck.ts';
import { isQuotaFull } from '../../observed/diagnoses/quota-refusal.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import { templateHashOf } from '../../observed/releases/release.ts';

/** The state of a pool after a reconcile. */
export interface TemplateObservation {
  readonly facts: PoolReadyFacts;
  /** Undefined unless it has the template of the pool's current spec. */
  readonly deployment: Deployment | undefined;
}

/** A new leader continues from status. */
export class TemplateVerifier {
  readonly #events: Pick<EventRecorder, 'recordEvent'>;
  #record: TemplateRecord | undefined;
  /** The names of the pods that existed when the template changed. Their failures belong to an earlier one. */
  #earlierPods: ReadonlySet<string> = new Set();
  /** Whether the Deployment has an earlier template, whose pod would verify nothing. */
  #isUnapplied = false;

  constructor(events: Pick<EventRecorder, 'recordEvent'>) {
    this.#events = events;
  }

  /** When the verification times out, if one is in progress. */
  get recheckAtMs(): number | undefined {
    return this.#record?.verifyUntilMs;
  }

  /** Whether the pool needs a pod even without work, because its template is being verified. */
  needsPod(pool: WorkerPool, pods: readonly PodFacts[], nowMs: number): boolean {
    return needsVerifyingPod(pool.spec, this.#recordOf(pool, pods), nowMs) && !this.#isUnapplied;
  }

  /** A paused Deployment accepts a new template, but still starts its pods from the previous one. */
  findPausedRollout({ metadata }: WorkerPool, deployment: Deployment | undefined): PoolProblem | undefined {
    if (deployment?.spec?.paused !== true || this.#record?.state !== 'Unverified') return undefined;
    const command = `kubectl rollout resume deployment/${metadata.name} -n ${metadata.namespace}`;
    return {
      reason: 'RolloutPaused',
      ...reportCause('PreviousTemplate', { detail: `its Deployment is paused: run ${command}` }),
    };
  }

  /** Returns the value of `status.template`, and records a Warning Event for a new failure. */
  observe(pool: WorkerPool, { facts, deployment }: TemplateObservation, nowMs: number): TemplateStatus {
    const known = this.#recordOf(pool, facts.pods);
    this.#isUnapplied = isTemplateRefusal(facts.problem) || usesPreviousTemplate(facts.problem);
    const isBlocked = facts.problem !== undefined || deployment === undefined;
    const evidence = isBlocked ? 'Blocked' : this.#evidenceOf(facts, deployment, nowMs);
    this.#record = judgeTemplate(pool.spec, known, blockedIfRejected(evidence, facts), nowMs);
    const { verifyUntilMs, ...status } = this.#record;
    if (known.failure === undefined && status.failure !== undefined) this.#recordFailure(pool, status.failure);
    return { ...status, ...(verifyUntilMs === undefined ? {} : { verifyUntil: formatConditionTime(verifyUntilMs) }) };
  }

  #recordOf({ spec, status }: WorkerPool, pods: readonly PodFacts[]): TemplateRecord {
    const hash = templateHashOf(spec);
    const known = this.#record ?? recordIn(status?.template);
    if (known !== undefined && known.hash !== hash) this.#earlierPods = new Set(pods.map(({ name }) => name));
    this.#record = known?.hash === hash ? known : { hash, state: 'Unverified' };
    return this.#record;
  }

  /** Pods do not say which template is the current one, but the Deployment counts those that have it. */
  #evidenceOf(facts: PoolReadyFacts, { metadata, status = {} }: Deployment, nowMs: number): TemplateEvidence {
    const { observedGeneration = 0, replicas = 0, updatedReplicas = 0 } = status;
    const timeoutFailure = timeoutFailureOf(facts, nowMs);
    if (observedGeneration < (metadata.generation ?? 0)) return { hasReadyPod: false, timeoutFailure };
    const ready = Math.min(facts.readyReplicas, facts.pods.filter(({ isReady }) => isReady).length);
    // After a rollback, pods from before the change have the current template again.
    const areAllCurrent = updatedReplicas === replicas && facts.pods.length === replicas;
    const pods = facts.pods.filter(({ name }) => areAllCurrent || !this.#earlierPods.has(name));
    const isLoading = pods.some((pod) => pod.isLoading === true);
    return {
      hasReadyPod: ready > replicas - updatedReplicas,
      isLoading,
      failure: failureOf({ ...facts, pods }),
      timeoutFailure,
    };
  }

  #recordFailure(pool: WorkerPool, failure: TemplateFailure): void {
    this.#events.recordEvent({
      resource: resources.workerPools,
      regarding: pool,
      type: 'Warning',
      reason: 'TemplateFailed' satisfies WorkerPoolEventReason,
      action: 'StartPod',
      message: describeTemplateFailure(failure),
    });
  }
}

/** While a node rejects the pods, the verification must not time out. The pods of other nodes still count. */
function blockedIfRejected(
  evidence: TemplateEvidence | 'Blocked',
  { rejection }: PoolReadyFacts,
): TemplateEvidence | 'Blocked' {
  if (evidence === 'Blocked' || rejection === undefined) return evidence;
  return evidence.hasReadyPod || evidence.failure !== undefined ? evidence : 'Blocked';
}

function recordIn(status: TemplateStatus | undefined): TemplateRecord | undefined {
  if (status === undefined) return undefined;
  const { verifyUntil, state, ...record } = status;
  // A release that has failed tasks has had a pod. `ReleaseGuard` remembers its verdict.
  const started = state === 'Failing' || state === 'Undone' ? 'Verified' : state;
  return {
    ...record,
    state: started,
    ...(verifyUntil === undefined ? {} : { verifyUntilMs: Date.parse(verifyUntil) }),
  };
}

/** A quota that is used up says nothing about the template. */
function failureOf({ podsRefused, ...facts }: PoolReadyFacts): TemplateFailure | undefined {
  const problem = findPoolProblem({
    ...facts,
    ...defined({ podsRefused: isQuotaFull(podsRefused) ? undefined : podsRefused }),
  });
  return problem && storedFailureOf(problem);
}

function timeoutFailureOf(facts: PoolReadyFacts, nowMs: number): TemplateFailure {
  const { stuck } = judgeStuck(facts, nowMs);
  return stuck === undefined || stuck.reason === 'Progressing'
    ? { reason: 'Stuck', message: `its pod was not ready after ${formatDuration(verifyTimeoutMs)}` }
    : storedFailureOf(stuck);
}

/** Drops the command that shows the pod's log, because the failure is reported after the pod is gone. */
export function storedFailureOf({
  reason,
  message,
  fact,
}: TemplateFailure & Pick<PoolProblem, 'fact'>): TemplateFailure {
  return { reason, message: truncateText(plainText(fact ?? message), maxTemplateFailureLength) };
}
