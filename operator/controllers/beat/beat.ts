// The controller for `spec.celery.beat` of WorkerPools. It applies a Deployment with one Celery beat pod, polls the
// beat's state in Redis, and reports that in the pool's status.
import { defined } from '#core/base/defined.ts';
import { fail, type Result } from '#core/base/result.ts';
import {
  beatEntriesOf,
  beatStatusOf,
  type StoredBeatState,
  type BeatStatus,
} from '#core/resources/worker-pool/beat-status.ts';
import { isAttached } from '#core/resources/worker-pool/celery-worker.ts';
import { beatNameOf } from '#core/resources/worker-pool/worker-labels.ts';
import type { WorkerPool, WorkerPoolStatus } from '#core/resources/worker-pool/worker-pool.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { fieldManager } from '#io/kube/apply.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Reflector } from '#io/kube/reflector.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import { beatConditionType, judgeBeatSending, type BeatFacts } from '../../conditions/beat-sending.ts';
import { buildConditions, formatConditionTime } from '../../conditions/condition-list.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import {
  failureOf,
  stateForQueues,
  type ConnectionState,
  type OpenConnection,
} from '../../connections/connection-state.ts';
import type { Controller, Requeue } from '../../control/controller.ts';
import { StatusWriter } from '../../control/status-writer.ts';
import { beatStateNameOf, withAttachedBeat } from '../../desired/attached-beat.ts';
import { buildBeatDeployment } from '../../desired/beat-deployment.ts';
import { connectionVersionFor } from '../../desired/connection-version.ts';
import { mountsOf } from '../../desired/connection-volume.ts';
import type { DesiredDeployment } from '../../desired/deployment.ts';
import { findForbiddenAnnotation, findForbiddenLabel } from '../../desired/pod-annotations.ts';
import { withoutGpuContainers } from '../../desired/servers.ts';
import { buildWithWorkload } from '../../desired/workload/workload-deployment.ts';
import {
  isSuperseded,
  mayShowEarlierErrors,
  refusalOf,
  ReplicaSetReader,
} from '../../observed/diagnoses/replica-sets.ts';
import { readNamespaceUid } from '../../observed/namespace-uids.ts';
import type { Deployment, Pod } from '../../observed/observed-objects.ts';
import { isLivePod, podFactsOf } from '../../observed/workers/pod-facts.ts';
import { queuesOfPool, type PoolQueues } from '../../observed/pool-queues.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { DeploymentApplier } from '../worker-pool/deployment-applier.ts';
import { DigestKey } from '../worker-pool/digest-key.ts';
import { LauncherProvider } from '../worker-pool/launcher-provider.ts';
import { ServiceReader } from '../workload/service-reader.ts';
import { WorkloadReader } from '../workload/workload-reader.ts';
import { BeatOutcomes } from './beat-outcomes.ts';
import { OtherBeats, type FoundBeats } from './other-beats.ts';

/** How often Redis is polled. There is no notification when a beat has sent a task. */
const pollIntervalMs = 5_000;
/** The poll interval is at least this long for each entry, so a long schedule is read less often. */
const pollIntervalPerEntryMs = 5;
/** The poll interval while no pod sends yet, or the watches have not synced. */
const startupPollIntervalMs = 1_000;

/** The Deployments and pods of all beats, indexed by the key of their pool. */
export interface BeatObjects {
  readonly deployments: Reflector<Deployment>;
  readonly pods: Reflector<Pod>;
}

interface BeatDeployer {
  readonly applier: DeploymentApplier;
  readonly launcher: LauncherProvider;
  readonly replicaSets: ReplicaSetReader;
  readonly workload: WorkloadReader;
  readonly otherBeats: OtherBeats;
  readonly services: ServiceReader;
}

interface TrackedBeat {
  readonly poolUid: string;
  readonly outcomes: BeatOutcomes;
  namespaceUid?: string;
}

/** Keeps one pod for each pool with `celery.beat`, and writes `status.beat` and the condition `BeatSending`. */
export class BeatController implements Controller {
  readonly name = 'beat';
  readonly #deps: ControllerDeps;
  readonly #beats: BeatObjects;
  readonly #writer: StatusWriter<WorkerPool>;
  readonly #digestKey: DigestKey;
  readonly #deployers = new Map<string, BeatDeployer>();
  readonly #tracked = new Map<string, TrackedBeat>();

  constructor(deps: ControllerDeps, beats: BeatObjects) {
    const { client, reflectors, timers } = deps;
    this.#deps = deps;
    this.#beats = beats;
    this.#digestKey = new DigestKey(deps);
    const where = { resource: resources.workerPools, reflector: reflectors.workerPools };
    this.#writer = new StatusWriter({ client, ...where, quietMs: startupPollIntervalMs, timers });
  }

  async reconcile(key: string): Promise<Requeue | undefined> {
    const pool = this.#deps.reflectors.workerPools.get(key);
    if (pool === undefined || pool.metadata.deletionTimestamp !== undefined) return this.#removeBeat(key, undefined);
    const { celery } = pool.spec;
    if (celery?.beat === undefined) return this.#removeBeat(key, pool);
    const isWatching = Object.values({ ...this.#beats }).every(({ isSynced }) => isSynced);
    const isKnown = isWatching && !(await this.#deployerOf(key).workload.isPending(pool));
    const facts = isKnown ? await this.#applyAndObserve(pool, beatStateNameOf(pool.spec)) : undefined;
    if (facts === undefined) return { requeueAfterMs: startupPollIntervalMs };
    return facts.problem?.reason === 'Deleting' ? undefined : this.#report(key, facts);
  }

  /**
   * Applies the Deployment and reads the beat's state. Returns undefined while the connection is being opened, or
   * while it is unknown whether the followed Deployment has pods.
   */
  async #applyAndObserve(pool: WorkerPool, app: string): Promise<BeatFacts | undefined> {
    const { reflectors, connections, config } = this.#deps;
    const { namespace, name } = pool.metadata;
    const queues = queuesOfPool(pool, (queue) => reflectors.taskQueues.get(`${namespace}/${queue}`));
    const connection = queues.ok
      ? stateForQueues(connections.get(queues.value.ref), queues.value.queueNames)
      : undefined;
    const others = await this.#deployerOf(keyOf(pool)).otherBeats.find(pool, this.#deps);
    if (connection?.state === 'Opening' || others === undefined) return undefined;
    const applied = queues.ok ? await this.#apply(pool, queues.value, connection, others) : queues;
    const reading = await readBeatState(connection, app);
    const beat =
      reading && connection?.state === 'Ready' ? await this.#statusOf(pool, reading, connection.connection) : undefined;
    return {
      namespace,
      pool: name,
      app,
      runtime: 'Celery',
      image: pool.spec.image ?? config.workerImage,
      ...(await this.#observePods(keyOf(pool), applied)),
      ...defined({ reading, beat }),
      ...others,
    };
  }

  async #statusOf(
    pool: WorkerPool,
    { cursors }: StoredBeatState,
    { results, settings }: OpenConnection,
  ): Promise<BeatStatus> {
    const { client, config, log, nowMs, reflectors, expiredTasks } = this.#deps;
    const { namespace, name, uid: poolUid } = pool.metadata;
    const known = this.#tracked.get(keyOf(pool));
    const tracked: TrackedBeat =
      known?.poolUid === poolUid
        ? known
        : { poolUid, outcomes: new BeatOutcomes(pool.status?.beat, config.showResults) };
    this.#tracked.set(keyOf(pool), tracked);
    const entries = beatEntriesOf(cursors);
    try {
      const namespaceUid = (tracked.namespaceUid ??= (await readNamespaceUid(client, namespace)) || namespace);
      const attemptStore = new AttemptStatsStore({ client: results, prefix: settings.resultKeyPrefix, namespaceUid });
      const deletions = reflectors.workerPools
        .group(namespace)
        .flatMap((each) => expiredTasks.deletionsOf(keyOf(each)));
      await tracked.outcomes.refresh(entries, attemptStore, nowMs(), deletions);
    } catch (error) {
      log.debug({ namespace, name, err: error }, 'could not read the outcomes of the tasks that Celery beat sent');
    }
    return beatStatusOf(tracked.outcomes.withFailing(entries));
  }

  /** While the connection is not ready, an existing pod is left alone and no new one is created. */
  async #apply(
    pool: WorkerPool,
    { ref, queueNames }: PoolQueues,
    state: ConnectionState | undefined,
    others: FoundBeats,
  ): Promise<Result<Deployment, PoolProblem>> {
    const { config } = this.#deps;
    const { metadata, spec } = pool;
    const refused =
      findForbiddenAnnotation(spec.podAnnotations, config.allowedPodAnnotations) ??
      findForbiddenLabel(spec.podLabels, config.allowedPodLabels);
    if (refused !== undefined) return fail(refused);
    if (state?.state !== 'Ready') {
      const error = failureOf(state)?.message ?? 'it is not open';
      return fail({
        reason: 'ConnectionNotReady',
        ...reportCause('ConnectionNotReady', { connection: ref.name }, error),
      });
    }
    const inputs = {
      replicas: 1,
      queueNames,
      connection: ref.name,
      defaultImage: config.workerImage,
      namespaceChoosesUser: config.namespaceChoosesUser,
      ...mountsOf(state.connection.settings),
    };
    const key = keyOf(pool);
    const { applier, launcher, workload } = this.#deployerOf(key);
    const followed = await workload.podOf(pool);
    if (!followed.ok) return followed;
    const existing = await applier.find(`${metadata.namespace}/${beatNameOf(metadata.name)}`);
    const seen = { deployment: existing, pods: this.#beats.pods.group(key), replicas: inputs.replicas };
    const version = connectionVersionFor(state.connection, await this.#digestKey.get(), existing);
    return launcher.apply(pool, seen, async ({ mountsLauncher }) => {
      const built = buildWithWorkload(buildBeatDeployment, pool, followed.value, {
        ...inputs,
        ...version,
        mountsLauncher,
      });
      const desired = await this.#adapt(withoutGpuContainers(built, pool.spec), pool, others);
      return applier.apply(desired, { existing, ownerUid: metadata.uid });
    });
  }

  async #adapt(built: DesiredDeployment, pool: WorkerPool, others: FoundBeats): Promise<DesiredDeployment> {
    if (!isAttached(pool.spec)) return built;
    const labels = { ...built.spec.template.metadata?.labels };
    const services = await this.#deployerOf(keyOf(pool)).services.selecting(
      pool.metadata.namespace,
      labels,
      this.#deps,
    );
    const selectors = services.map(({ spec }) => ({ ...spec?.selector }));
    return withAttachedBeat(built, pool, { selectors, isStandby: others.followedPod !== undefined });
  }

  #deployerOf(key: string): BeatDeployer {
    return this.#deployers.getOrInsertComputed(key, () => ({
      applier: new DeploymentApplier(this.#deps.client, this.#beats.deployments),
      launcher: new LauncherProvider(this.#deps),
      replicaSets: new ReplicaSetReader(this.#deps),
      workload: new WorkloadReader(this.#deps),
      otherBeats: new OtherBeats(),
      services: new ServiceReader(),
    }));
  }

  /** Leaves out the errors of earlier pod templates. */
  async #observePods(
    key: string,
    applied: Result<Deployment, PoolProblem>,
  ): Promise<Pick<BeatFacts, 'pods' | 'podsRefused' | 'problem'>> {
    const pods = this.#beats.pods.group(key).filter(isLivePod);
    if (!applied.ok) return { pods: pods.map(podFactsOf), problem: applied.error };
    const sets = mayShowEarlierErrors(applied.value, pods)
      ? await this.#deployerOf(key).replicaSets.read(applied.value, this.#deps.nowMs())
      : undefined;
    return {
      pods: pods.filter((pod) => !isSuperseded(pod, sets)).map(podFactsOf),
      ...defined({ podsRefused: refusalOf(sets?.current ?? applied.value) }),
    };
  }

  async #report(key: string, facts: BeatFacts): Promise<Requeue | undefined> {
    // The WorkerPool controller may have written status since this reconcile began.
    const pool = this.#deps.reflectors.workerPools.get(key);
    if (pool === undefined) return undefined;
    const { metadata, status = {} } = pool;
    const { own, others } = conditionsOf(status);
    const verdict = judgeBeatSending(facts);
    const judgedAt = { generation: metadata.generation, now: formatConditionTime(this.#deps.nowMs()) };
    const beat = facts.beat ?? status.beat;
    // The WorkerPool controller also puts its own conditions first, so the two never reorder each other's.
    const conditions = [...others, ...buildConditions(own, [verdict], judgedAt)];
    const later = await this.#writer.write(pool, { ...status, conditions, beat });
    const isStarting = verdict.reason === 'BeatStarting';
    const intervalMs = Math.max(
      isStarting ? startupPollIntervalMs : pollIntervalMs,
      (beat?.entryCount ?? 0) * pollIntervalPerEntryMs,
    );
    return later ?? { requeueAfterMs: intervalMs };
  }

  /**
   * Scales the Deployment of a removed beat to zero, because the operator has no permission to delete Deployments. It
   * is garbage-collected with its pool.
   */
  async #removeBeat(key: string, pool: WorkerPool | undefined): Promise<Requeue | undefined> {
    this.#deployers.delete(key);
    this.#tracked.delete(key);
    this.#writer.forget(key);
    if (pool === undefined) return undefined;
    const { namespace, name } = pool.metadata;
    const deploymentRef = { namespace, name: beatNameOf(name) };
    if ((this.#beats.deployments.get(`${namespace}/${deploymentRef.name}`)?.spec?.replicas ?? 0) > 0) {
      await this.#deps.client.call({
        method: 'PATCH',
        path: objectPath(resources.deployments, deploymentRef),
        query: { fieldManager },
        contentType: 'application/merge-patch+json',
        body: '{"spec":{"replicas":0}}',
      });
    }
    const { own, others } = conditionsOf(pool.status ?? {});
    if (own.length === 0) return undefined;
    return this.#writer.write(pool, { ...pool.status, conditions: others, beat: undefined });
  }
}

function conditionsOf({ conditions = [] }: WorkerPoolStatus) {
  return {
    own: conditions.filter(({ type }) => type === beatConditionType),
    others: conditions.filter(({ type }) => type !== beatConditionType),
  };
}

/** Ignores errors, because the pool's `Ready` condition reports problems with the connection. */
async function readBeatState(state: ConnectionState | undefined, app: string): Promise<StoredBeatState | undefined> {
  return state?.state === 'Ready' ? state.connection.broker.records.readBeat(app).catch(() => undefined) : undefined;
}
