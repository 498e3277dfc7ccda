// Follows the rollouts of one WorkerPool. It carries out the decisions of `desired/quota-rollout.ts`, and keeps the
// errors of earlier pod templates out of the pool's status.
import { defined } from '#core/base/defined.ts';
import { canonicalJson } from '#core/base/json-text.ts';
import type { ReleaseFacts } from '#core/pools/releases/judge-release.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { keyOf } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { isTemplateRefusal, type PoolProblem } from '../../conditions/pool-ready-facts.ts';
import { isOpenToWorkers } from '../../connections/connection-state.ts';
import { removesOldPodsFirst, type DesiredDeployment } from '../../desired/deployment.ts';
import { digestOf } from '../../desired/digest.ts';
import {
  advanceRollout,
  afterUndo,
  forNextRelease,
  isRestoreFailing,
  lastRestartOf,
  restartedAtAnnotation,
  restartedAtIn,
  rolloutAtZero,
  rolloutIn,
  settledAfterMs,
  startRollout,
  troubleOf,
  undoneRollout,
  withQuotaRollout,
  type QuotaRollout,
  type RolloutFacts,
} from '../../desired/quota-rollout.ts';
import { EventReader } from '../../observed/diagnoses/event-reader.ts';
import { findMissingVolume } from '../../observed/diagnoses/missing-volume.ts';
import {
  isOwnedBy,
  isSuperseded,
  mayShowEarlierErrors,
  ReplicaSetReader,
  type ReplicaSets,
} from '../../observed/diagnoses/replica-sets.ts';
import { isUnderKueue } from '../../observed/kueue.ts';
import type { Deployment, Pod } from '../../observed/observed-objects.ts';
import { isEndedPod, isLivePod, podFactsOf } from '../../observed/workers/pod-facts.ts';
import { deletionCostAnnotation } from '../../observed/workers/worker-pods.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PodAnnotator } from './pod-annotator.ts';
import type { PoolObservation } from './pool-observation.ts';
import type { PoolReconcileResult } from './pool-reconcile-result.ts';
import { rolloutFactsOf, rolloutProblemOf } from './rollout-facts.ts';
import { releaseOfTemplate, templateHashOf } from '../../observed/releases/release.ts';
import { findMissingSource } from '../../observed/releases/template-sources.ts';
import { withUnservedQueue } from './unserved-queue.ts';

const troubleRecheckMs = 1_000;

type Deps = Pick<ControllerDeps, 'client' | 'log' | 'reflectors' | 'nowMs'>;

/** What the Deployment of a pool is about to get. */
export interface RolloutTarget {
  readonly replicas: number;
  readonly image: string;
  readonly connectionVersion?: string;
}

/** Which earlier template a pool must get back, and which it may. */
export interface RestoreRules {
  /** Set if the pool's own release has failed tasks. */
  readonly release: string | undefined;
  /** Whether the pods of the pool's own release complete other tasks. */
  readonly isPartlyWorking: boolean;
  /** Whether the operator's policy still allows the pods of a ReplicaSet. */
  readonly isAllowed: (set: Deployment) => boolean;
}

export class PoolRollout {
  readonly #deps: Deps;
  readonly #annotator: PodAnnotator;
  readonly #reader: ReplicaSetReader;
  readonly #failedMounts: EventReader;
  #sets: ReplicaSets | undefined;
  #facts: RolloutFacts | undefined;
  #trouble: { readonly name: string; readonly sinceMs: number } | undefined;
  /** The generation of the Deployment in which this operator last changed the pod template. */
  #templateGeneration = 0;
  #removesFirst = false;
  /** The last ReplicaSet whose pods worked. An idle pod may be gone before a reconcile sees it terminate. */
  #lastWorking: string | undefined;
  #rules: RestoreRules = { release: undefined, isPartlyWorking: false, isAllowed: () => false };
  #restoreProblem: ReleaseFacts['restoreProblem'];

  constructor(deps: Deps, annotator: PodAnnotator) {
    this.#deps = deps;
    this.#annotator = annotator;
    this.#reader = new ReplicaSetReader(deps);
    this.#failedMounts = new EventReader(deps.client, 'FailedMount');
  }

  /** What kept the last reconcile from undoing the release. */
  get restoreProblem(): ReleaseFacts['restoreProblem'] {
    return this.#restoreProblem;
  }

  /** Call it if the Deployment could not be applied. */
  noteRefusal(problem: PoolProblem, deployment: Deployment | undefined): void {
    const isRestoring = this.#rules.release !== undefined && !isUndoing(deployment);
    if (isRestoring && isTemplateRefusal(problem))
      this.#restoreProblem = { kind: 'Unavailable', message: problem.message };
  }

  recheckAtMs(nowMs: number): number | undefined {
    if (this.#restoreProblem?.kind === 'Unavailable') return nowMs + troubleRecheckMs;
    if (this.#sets === undefined) return undefined;
    const isUndecided = nowMs - (this.#trouble?.sinceMs ?? -Infinity) <= settledAfterMs + troubleRecheckMs;
    return isUndecided ? nowMs + troubleRecheckMs : this.#reader.rereadAtMs;
  }

  /** Call it first in each reconcile. */
  async observe(pool: WorkerPool, deployment: Deployment | undefined, rules: RestoreRules): Promise<void> {
    this.#rules = rules;
    const pods = this.#podsOf(pool);
    this.#removesFirst = removesOldPodsFirst(pool, isUnderKueue(deployment, pods));
    this.#lastWorking = deployment && lastWorkingOf(deployment, pods, this.#lastWorking);
    const isNeeded = deployment !== undefined && this.#needsReplicaSets(deployment, pods);
    this.#sets = isNeeded ? await this.#reader.read(deployment, this.#deps.nowMs()) : undefined;
    this.#restoreProblem = rules.release === undefined ? undefined : await this.#checkRestore(deployment);
    if (this.#sets !== undefined) return;
    this.#facts = undefined;
    this.#trouble = undefined;
    if (!isNeeded) this.#reader.forget();
  }

  /** Decides on the step of the rollout, and returns a function that adapts the desired Deployment to it. */
  async plan(
    pool: WorkerPool,
    seen: PoolObservation,
    target: RolloutTarget,
  ): Promise<(desired: DesiredDeployment) => DesiredDeployment> {
    const sets = this.#sets;
    const { deployment } = seen;
    if (sets === undefined || deployment === undefined) return (desired) => desired;
    const pods = this.#podsOf(pool);
    const mayRestore = this.#removesFirst || isUndoing(deployment);
    const newPods = mayRestore ? pods.filter((pod) => isLivePod(pod) && isOwnedBy(pod, sets.current)) : [];
    const observed = {
      sets,
      pods,
      missingVolume: await findMissingVolume(newPods, this.#failedMounts, this.#deps.nowMs()),
      podFacts: seen.pods,
      removesFirst: this.#removesFirst,
      lastWorking: this.#lastWorking,
      isAllowed: this.#rules.isAllowed,
      isConnectionOpen: isOpenToWorkers(seen.connection),
    };
    this.#facts = rolloutFactsOf(pool, { ...observed, ...target }, this.#deps.nowMs());
    const restartedAt = lastRestartOf(deployment);
    const next = this.#decide(deployment, releaseOf(pool, restartedAt, target), this.#facts);
    const rollout =
      next && this.#mayRestore(setNamed(sets, next.previous)) ? { ...next, ...defined({ restartedAt }) } : undefined;
    if (beginsToReplace(rolloutIn(deployment), rollout)) await this.#protectBusyPods(seen);
    const previous = this.#templateToRestore(deployment) ?? setNamed(sets, rollout?.previous);
    await this.#alignRestart(deployment, restartedAt, previous);
    return (desired) => withQuotaRollout(desired, rollout, previous);
  }

  /** Returns the result of a reconcile with the errors of the current template only, and with those of its rollout. */
  correct(pool: WorkerPool, pass: PoolReconcileResult): PoolReconcileResult {
    const { deployment, seen } = pass;
    if (deployment === undefined) return pass;
    const found = pass.problem ?? rolloutProblemOf(pool, rolloutIn(deployment), this.#facts);
    const problem = withUnservedQueue(found, deployment, seen);
    const isUnseen = this.#isTemplateUnseen(seen.deployment, deployment);
    if (!isUnseen && this.#sets === undefined) return { ...pass, ...defined({ problem }) };
    const superseded = new Set(
      this.#podsOf(pool).flatMap((pod) => (isSuperseded(pod, this.#sets) ? pod.metadata.name : [])),
    );
    const pods = seen.pods.filter(({ name, isReady }) => isReady || (!isUnseen && !superseded.has(name)));
    const conditions = isUnseen ? [] : conditionsOf(this.#sets?.current);
    return {
      ...pass,
      ...defined({ problem }),
      seen: { ...seen, pods },
      deployment: { ...deployment, status: { ...deployment.status, conditions } },
    };
  }

  /** Says why the Deployment cannot get the template to restore, and then keeps the undo from beginning. */
  async #checkRestore(deployment: Deployment | undefined): Promise<ReleaseFacts['restoreProblem']> {
    const set = this.#templateToRestore(deployment);
    if (set === undefined)
      return { kind: 'Unavailable', message: 'its ReplicaSet is gone or not allowed, or the Deployment is paused' };
    const message = isUndoing(deployment) ? undefined : await findMissingSource(this.#deps.client, set);
    if (message === undefined) return undefined;
    this.#rules = { ...this.#rules, release: undefined };
    return { kind: 'Unavailable', message };
  }

  /** The policy may have changed since a rollout began, which then starts over. */
  #mayRestore(set: Deployment | undefined): boolean {
    return set === undefined || this.#rules.isAllowed(set);
  }

  #needsReplicaSets(deployment: Deployment, pods: readonly Pod[]): boolean {
    if ((this.#rules.release ?? rolloutIn(deployment)) !== undefined || mayShowEarlierErrors(deployment, pods))
      return true;
    const names = [this.#lastWorking, ...pods.filter((pod) => !isEndedPod(pod)).map(replicaSetOf)];
    return this.#removesFirst && new Set(names.filter((name) => name !== undefined)).size > 1;
  }

  /** Whether the template is newer than the Deployment's status, and so than all its pods. */
  #isTemplateUnseen(before: Deployment | undefined, { metadata, spec, status }: Deployment): boolean {
    const { generation = 0 } = metadata;
    const isWritten = before !== undefined && before.metadata.generation !== generation;
    if (isWritten && canonicalJson(before.spec?.template) !== canonicalJson(spec?.template))
      this.#templateGeneration = generation;
    return generation >= this.#templateGeneration && observedGenerationOf(status) < this.#templateGeneration;
  }

  #decide(deployment: Deployment, release: string, facts: RolloutFacts): QuotaRollout | undefined {
    const known = rolloutIn(deployment);
    const toRestore = this.#templateToRestore(deployment);
    if (toRestore !== undefined) return this.#undo(deployment, { release, previous: toRestore.metadata.name }, facts);
    return known?.isUndone === true ? afterUndo(known, release, facts) : this.#advance(deployment, release, facts);
  }

  #advance(deployment: Deployment, release: string, facts: RolloutFacts): QuotaRollout | undefined {
    const known = rolloutIn(deployment);
    if (facts.replicas === 0) return rolloutAtZero(known, release, facts);
    if (known !== undefined && known.release !== release) return forNextRelease(known, release, facts);
    if (observedGenerationOf(deployment.status) < (deployment.metadata.generation ?? 0)) return known;
    const troubleMs = this.#timeTrouble(known, facts);
    return known === undefined ? startRollout(release, facts) : advanceRollout(known, facts, troubleMs);
  }

  #undo(deployment: Deployment, target: Pick<QuotaRollout, 'release' | 'previous'>, facts: RolloutFacts): QuotaRollout {
    const known = rolloutIn(deployment);
    const isSeen = observedGenerationOf(deployment.status) >= (deployment.metadata.generation ?? 0);
    const troubleMs = isSeen && known?.isUndone === true ? this.#timeTrouble(known, facts) : undefined;
    if (isRestoreFailing(facts, troubleMs ?? 0))
      this.#restoreProblem = { kind: 'CannotStart', message: facts.failure?.message ?? '' };
    return undoneRollout(known, { ...target, isPartlyWorking: this.#rules.isPartlyWorking }, facts, troubleMs);
  }

  /** The latest ReplicaSet of the release to restore. A paused Deployment would accept its template, and do nothing. */
  #templateToRestore(deployment: Deployment | undefined): Deployment | undefined {
    const sets = this.#sets;
    const { release, isAllowed } = this.#rules;
    if (deployment === undefined || sets === undefined || release === undefined) return undefined;
    if (deployment.spec?.paused === true && !isUndoing(deployment)) return undefined;
    const found = [sets.current, ...sets.earlier].find((set) => releaseOfTemplate(set, deployment) === release);
    return found !== undefined && isAllowed(found) ? found : undefined;
  }

  /**
   * While the old template is restored, it needs its own restart annotation, or Kubernetes replaces the old pods that
   * still work. An apply cannot remove it, because kubectl owns it. An apply after this patch fails and is repeated.
   */
  async #alignRestart(deployment: Deployment, latest: string | undefined, previous?: Deployment): Promise<void> {
    const wanted = rolloutIn(deployment)?.step === 'Restoring' && previous ? restartedAtIn(previous) : latest;
    const { namespace = '', name, resourceVersion } = deployment.metadata;
    // A restart that the rollout has not recorded yet must stay.
    if (wanted === restartedAtIn(deployment) || latest !== rolloutIn(deployment)?.restartedAt) return;
    const template = { metadata: { annotations: { [restartedAtAnnotation]: wanted ?? null } } };
    await this.#deps.client.call({
      method: 'PATCH',
      path: objectPath(resources.deployments, { namespace, name }),
      query: { fieldManager },
      contentType: 'application/merge-patch+json',
      body: JSON.stringify({ metadata: { resourceVersion }, spec: { template } }),
    });
  }

  /** A new leader starts to count again. */
  #timeTrouble(known: QuotaRollout | undefined, facts: RolloutFacts): number {
    const trouble = troubleOf(facts);
    const nowMs = this.#deps.nowMs();
    const name = known && trouble && `${known.release} ${known.step} ${trouble}`;
    if (name !== this.#trouble?.name) this.#trouble = name === undefined ? undefined : { name, sinceMs: nowMs };
    return nowMs - (this.#trouble?.sinceMs ?? nowMs);
  }

  /** The usual deletion costs lag behind: a pod gets one after seconds of work, and keeps it for minutes. */
  async #protectBusyPods({ workers = [] }: PoolObservation): Promise<void> {
    const idleCost = Math.max(...workers.filter(({ held }) => held === 0).map(({ cost }) => cost));
    const tooCheap = workers.filter(({ held, cost }) => held > 0 && cost <= idleCost);
    const annotations = { [deletionCostAnnotation]: String(idleCost + 1) };
    await Promise.all(tooCheap.map(({ object }) => this.#annotator.annotate(object, annotations)));
  }

  #podsOf(pool: WorkerPool): readonly Pod[] {
    return this.#deps.reflectors.pods.group(keyOf(pool));
  }
}

/** It leaves out the operator's version, so that an upgrade does not try a failed release again. */
function releaseOf(
  { spec }: WorkerPool,
  restartedAt: string | undefined,
  { connectionVersion }: RolloutTarget,
): string {
  return digestOf(JSON.stringify([templateHashOf(spec), connectionVersion, restartedAt]));
}

/** A pool at zero has no pod that a release could remove, and so none to restore. */
function lastWorkingOf({ spec, status }: Deployment, pods: readonly Pod[], known?: string): string | undefined {
  if (spec?.replicas === 0) return undefined;
  const ready = new Set(pods.filter((pod) => isLivePod(pod) && podFactsOf(pod).isReady).map(replicaSetOf));
  const isProven = known === undefined || (status?.availableReplicas ?? 0) > 0;
  return ready.size === 1 && isProven ? [...ready][0] : known;
}

function isUndoing(deployment: Deployment | undefined): boolean {
  return rolloutIn(deployment)?.isUndone === true;
}

function beginsToReplace(known: QuotaRollout | undefined, next: QuotaRollout | undefined): boolean {
  return known?.step === 'Refused' && next?.step === 'Replacing';
}

function setNamed({ current, earlier }: ReplicaSets, name: string | undefined): Deployment | undefined {
  return [current, ...earlier].find(({ metadata }) => metadata.name === name);
}

function replicaSetOf({ metadata }: Pod): string | undefined {
  return metadata.ownerReferences?.[0]?.name;
}

function observedGenerationOf(status: Deployment['status']): number {
  return status?.observedGeneration ?? 0;
}

function conditionsOf(set: Deployment | undefined) {
  return set?.status?.conditions ?? [];
}
