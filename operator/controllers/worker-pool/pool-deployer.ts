// The last step of reconciling a WorkerPool: builds its Deployment for a given number of pods, and applies it. If
// the pod template is refused, it still sets the number of pods.
import { defined } from '#core/base/defined.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf } from '#io/kube/object.ts';
import { isTemplateRefusal, type PoolProblem } from '../../conditions/pool-ready-facts.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { PoolQueues } from '../../observed/pool-queues.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { PoolObservation } from './pool-observation.ts';
import type { PoolState } from './pool-state.ts';
import { version } from '#io/process/version.ts';
import { type ConnectionMounts, mountsIn, mountsOf } from '../../desired/connection-volume.ts';
import { type ConnectionVersion, connectionVersionFor, connectionVersionIn } from '../../desired/connection-version.ts';
import { buildDeployment } from '../../desired/deployment.ts';
import { withGpuVariable } from '../../desired/gpu-variable.ts';
import { withServers } from '../../desired/servers.ts';
import { keepTemplate } from '../../desired/keep-template.ts';
import { rolloutIn } from '../../desired/quota-rollout.ts';
import { withReadinessProbe } from '../../desired/readiness-probe.ts';
import { buildWithWorkload } from '../../desired/workload/workload-deployment.ts';
import { hasLostPermission } from '../../desired/workload/workload-security.ts';
import { readNamespaceUid } from '../../observed/namespace-uids.ts';
import { isUnderKueue } from '../../observed/kueue.ts';
import { findForbiddenAnnotation, findForbiddenLabel } from '../../desired/pod-annotations.ts';
import { isOwnedBy } from '../../observed/diagnoses/replica-sets.ts';
import { isWebhookDown, rejectionProblem } from './deployment-applier.ts';
import { DigestKey } from './digest-key.ts';
import { templateHashOf, withRelease } from '../../observed/releases/release.ts';
import { findUnservedQueue } from './unserved-queue.ts';

export interface DeployResult {
  /** Absent if not even the number of pods could be set. */
  readonly deployment?: Deployment;
  readonly problem?: PoolProblem;
}

export class PoolDeployer {
  readonly #deps: ControllerDeps;
  readonly #digestKey: DigestKey;

  constructor(deps: ControllerDeps) {
    this.#deps = deps;
    this.#digestKey = new DigestKey(deps);
  }

  async apply(pool: WorkerPool, state: PoolState, seen: PoolObservation, replicas: number): Promise<DeployResult> {
    const { releaseToRestore: release, isPartlyWorking } = state.guard;
    const isAllowed = (earlier: Deployment): boolean => !this.#isForbidden(pool, earlier);
    await state.rollout.observe(pool, seen.deployment, { release, isPartlyWorking, isAllowed });
    const applied = state.restoreHold.holds(pool, seen.deployment, { replicas, release })
      ? ok(seen.deployment)
      : await this.#applyTemplate(pool, state, seen, replicas);
    if (applied.ok) return defined({ deployment: applied.value, problem: state.guard.problemOf(pool) });
    state.rollout.noteRefusal(applied.error, seen.deployment);
    return this.#resizeOnly(pool, state, seen, { problem: applied.error, replicas });
  }

  /** Sets the number of pods of the previous template, as far as that template is still allowed. */
  async #resizeOnly(
    pool: WorkerPool,
    state: PoolState,
    seen: PoolObservation,
    { problem, replicas }: { readonly problem: PoolProblem; readonly replicas: number },
  ): Promise<DeployResult> {
    const { deployment, queues, currentReplicas } = seen;
    if (deployment === undefined || !isOwnedBy(deployment, pool) || !mayResize(problem, seen)) return { problem };
    if (problem.reason === 'WorkloadRefused' && hasLostPermission(pool, deployment, this.#deps.config))
      return stopPods(state, deployment, problem);
    if (!queues.ok || this.#isForbidden(pool, deployment)) {
      if (replicas < currentReplicas) await state.applier.resize(deployment, replicas);
      return { problem };
    }
    const resized = await state.applier.resize(deployment, replicas);
    return { ...(resized.ok ? { deployment: resized.value } : {}), problem: withEffect(problem, resized) };
  }

  #isForbidden(pool: WorkerPool, deployment: Deployment): boolean {
    return this.#hasForbiddenMetadata(pool, deployment) || hasLostPermission(pool, deployment, this.#deps.config);
  }

  /** Whether the previous template has a label or annotation that is no longer allowed. It may then start no pod. */
  #hasForbiddenMetadata({ spec }: WorkerPool, deployment: Deployment): boolean {
    const { labels, annotations } = { ...deployment.spec?.template?.metadata };
    const common = (wanted: Record<string, string> = {}, stored: Record<string, string> = {}) =>
      Object.fromEntries(Object.entries(wanted).filter(([name]) => name in stored));
    return this.#findForbidden(common(spec.podAnnotations, annotations), common(spec.podLabels, labels)) !== undefined;
  }

  #findForbidden(annotations?: Record<string, string>, labels?: Record<string, string>): PoolProblem | undefined {
    const { allowedPodAnnotations, allowedPodLabels } = this.#deps.config;
    return findForbiddenAnnotation(annotations, allowedPodAnnotations) ?? findForbiddenLabel(labels, allowedPodLabels);
  }

  async #applyTemplate(
    pool: WorkerPool,
    state: PoolState,
    seen: PoolObservation,
    replicas: number,
  ): Promise<Result<Deployment, PoolProblem>> {
    if (!seen.queues.ok) return fail(seen.queues.error);
    const refused = this.#findForbidden(pool.spec.podAnnotations, pool.spec.podLabels);
    if (refused !== undefined) return fail(refused);
    if (seen.deployment !== undefined && addsUncheckedQueue(seen, seen.deployment, replicas))
      return ok(seen.deployment);
    const version = await this.#connectionVersionOf(seen);
    if (seen.deployment !== undefined && (await this.#isRefreshing(pool, state, seen, version)))
      return ok(seen.deployment);
    try {
      return await this.#write(pool, state, seen, { ...seen.queues.value, ...version, replicas });
    } catch (error) {
      if (isKubeError(error) && isWebhookDown(error)) return fail(rejectionProblem(error.message, false));
      throw error;
    }
  }

  async #write(
    pool: WorkerPool,
    state: PoolState,
    seen: PoolObservation,
    { ref, ...target }: PoolQueues & ConnectionVersion & { readonly replicas: number },
  ): Promise<Result<Deployment, PoolProblem>> {
    const { deployment } = seen;
    const followed = await state.workload.podOf(pool);
    if (!followed.ok) return followed;
    const pods = this.#deps.reflectors.pods.group(keyOf(pool));
    const inputs = {
      ...target,
      connection: ref.name,
      ...connectionMountsOf(seen),
      defaultImage: this.imageOf(pool),
      namespaceChoosesUser: this.#deps.config.namespaceChoosesUser,
      isUnderKueue: isUnderKueue(deployment, pods),
      operatorAddress: this.#deps.config.operatorAddress,
      ...defined({
        namespaceUid: pool.spec.runtime === 'Celery' ? await this.#namespaceUidOf(pool, state) : undefined,
      }),
    };
    const forRollout = await state.rollout.plan(pool, seen, { ...target, image: this.imageOf(pool) });
    return state.launcher.apply(
      pool,
      { deployment, pods, replicas: target.replicas },
      ({ mountsLauncher, isTemplateBroken }) => {
        const release = templateHashOf(pool.spec);
        const built = buildWithWorkload(buildDeployment, pool, followed.value, { ...inputs, mountsLauncher });
        const desired = withRelease(withServers(withGpuVariable(built, pool.spec), pool.spec), release, deployment);
        const probed = pool.spec.runtime === 'Celery' ? desired : withReadinessProbe(desired);
        const adjusted = keepTemplate(probed, {
          specHash: release,
          deployment,
          operatorVersion: version,
          chartValues: [this.imageOf(pool), this.#deps.config.namespaceChoosesUser],
          isWorking: () =>
            !isTemplateBroken &&
            !hasLostPermission(pool, deployment, this.#deps.config) &&
            rolloutIn(deployment)?.isUndone !== true &&
            state.idleness.isWorking(seen, this.#deps.nowMs()),
        });
        return state.applier.apply(forRollout(adjusted), { existing: deployment, ownerUid: pool.metadata.uid });
      },
    );
  }

  /** While the connection is not open, the existing pods keep their version. */
  async #connectionVersionOf({ connection, deployment }: PoolObservation): Promise<ConnectionVersion> {
    if (connection?.state !== 'Ready') return connectionVersionIn(deployment);
    return connectionVersionFor(connection.connection, await this.#digestKey.get(), deployment);
  }

  async #isRefreshing(
    pool: WorkerPool,
    { secretRefresh }: PoolState,
    seen: PoolObservation,
    { connectionVersion }: ConnectionVersion,
  ): Promise<boolean> {
    const { reflectors, nowMs } = this.#deps;
    const pods = reflectors.pods.group(keyOf(pool));
    await secretRefresh.requestRefresh({ version: connectionVersion, deployment: seen.deployment, pods }, nowMs);
    return secretRefresh.waitsUntilMs(nowMs()) !== undefined;
  }

  imageOf({ spec }: WorkerPool): string {
    return spec.image ?? this.#deps.config.workerImage;
  }

  async #namespaceUidOf({ metadata }: WorkerPool, state: PoolState): Promise<string> {
    state.namespaceUid ??= await readNamespaceUid(this.#deps.client, metadata.namespace);
    return state.namespaceUid;
  }
}

/** Only an open connection tells whether a queue reaches the keys of another namespace, so pods wait for it. */
function addsUncheckedQueue(
  { queues, connection }: PoolObservation,
  deployment: Deployment,
  replicas: number,
): boolean {
  if (!queues.ok || replicas === 0 || connection?.state === 'Ready') return false;
  return findUnservedQueue(deployment, queues.value) !== undefined;
}

/** No allowed template will replace these pods, and Kubernetes would recreate them for ever. */
async function stopPods({ applier }: PoolState, deployment: Deployment, refusal: PoolProblem): Promise<DeployResult> {
  const resized = deployment.spec?.replicas === 0 ? ok(deployment) : await applier.resize(deployment, 0);
  if (!resized.ok) return { problem: withEffect(refusal, resized) };
  const message = `the pool runs no pods, because the chart no longer allows their user or volumes: ${refusal.message}`;
  return { problem: { ...refusal, message } };
}

function mayResize(problem: PoolProblem, { queues, demand }: PoolObservation): boolean {
  return queues.ok ? isTemplateRefusal(problem) : demand !== undefined;
}

/** Adds to a refusal what it means for the pool's work. */
function withEffect(refusal: PoolProblem, resized: Result<Deployment, string>): PoolProblem {
  if (!resized.ok) return { ...refusal, message: `the pool cannot be resized: ${refusal.message}` };
  return { reason: refusal.reason, ...reportCause('PreviousTemplate', { detail: refusal.message }) };
}

/** The mounts that pods need for their connection. While it is not open, those of the existing Deployment. */
function connectionMountsOf({ connection, deployment }: PoolObservation): ConnectionMounts {
  return connection?.state === 'Ready' ? mountsOf(connection.connection.settings) : mountsIn(deployment);
}
