// Provides the launcher to the pods of one Celery Deployment. It maintains the pool's ConfigMap, with no permission but
// `create`, and falls back to embedding the launcher in the pods' command where the cluster does not allow that.
import type { Result } from '#core/base/result.ts';
import type { WorkerPoolEventReason } from '#core/resources/reasons.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { createObject } from '#io/kube/verbs.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import {
  buildLauncherConfigMap,
  launcherConfigMapIn,
  launcherConfigMapName,
} from '../../desired/launcher-config-map.ts';
import type { Deployment, Pod } from '../../observed/observed-objects.ts';
import { isLivePod, podFactsOf, workerContainerOf } from '../../observed/workers/pod-facts.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import { templateHashOf } from '../../observed/releases/release.ts';

/** The operator may not watch ConfigMaps, so it checks this often that the pool's still exists. */
const checkIntervalMs = 5 * 60_000;
/** The interval while the pool grows, or a pod lacks the launcher. */
const urgentCheckIntervalMs = 5_000;

type Deps = Pick<ControllerDeps, 'client' | 'events' | 'nowMs'>;
type Applied = Result<Deployment, PoolProblem>;

export interface LauncherObservation {
  readonly deployment: Deployment | undefined;
  readonly pods: readonly Pod[];
  /** The number of pods that is about to be requested. */
  readonly replicas: number;
}

export interface LauncherChoice {
  readonly mountsLauncher: boolean;
  /** Whether the existing template has no ready pod and can start none, so that even a busy pool must not keep it. */
  readonly isTemplateBroken: boolean;
}

export class LauncherProvider {
  readonly #deps: Deps;
  #checkedAtMs = -Infinity;
  #recheckAtMs: number | undefined;
  /** Why the last check failed. The ConfigMap may exist anyway: RBAC and quotas are checked before its name. */
  #refusal: string | undefined;
  #hasExisted = false;
  /** Why pods cannot use the ConfigMap although it exists. It is tried again when the pool's template is edited. */
  #unusable: { readonly specHash: string; readonly cause: string } | undefined;

  constructor(deps: Deps) {
    this.#deps = deps;
  }

  recheckAtMs(nowMs: number): number | undefined {
    return (this.#recheckAtMs ?? 0) > nowMs ? this.#recheckAtMs : undefined;
  }

  /** Calls `write`, which applies the Deployment, once it is known how pods can get the launcher. */
  async apply(
    pool: WorkerPool,
    seen: LauncherObservation,
    write: (choice: LauncherChoice) => Promise<Applied>,
  ): Promise<Applied> {
    if (pool.spec.runtime !== 'Celery') return write({ mountsLauncher: false, isTemplateBroken: false });
    const choice = await this.#choose(pool, seen);
    const applied = await write(choice);
    if (applied.ok || applied.error.reason !== 'DeploymentRefused' || !choice.mountsLauncher) return applied;
    // Only a second attempt shows whether a policy objects to the volume.
    const embedded = await write({ ...choice, mountsLauncher: false });
    if (embedded.ok) this.#unusable = { specHash: templateHashOf(pool.spec), cause: applied.error.message };
    return embedded;
  }

  async #choose(pool: WorkerPool, seen: LauncherObservation): Promise<LauncherChoice> {
    const isCurrent = launcherConfigMapIn(seen.deployment) === launcherConfigMapName(pool);
    const { isMissing, unusable } = faultsOf(seen);
    const specHash = templateHashOf(pool.spec);
    if (this.#unusable?.specHash !== specHash) this.#unusable = undefined;
    if (isCurrent) {
      this.#hasExisted = !isMissing;
      if (unusable !== undefined) this.#unusable = { specHash, cause: unusable };
    }
    await this.#checkIfDue(pool, seen, isMissing);
    const mountsLauncher = !this.#reportIfEmbedded(pool);
    // This operator cannot recreate the ConfigMap of another release.
    const isRepaired = isCurrent && mountsLauncher;
    const cannotStart = !isRepaired && (isMissing || unusable !== undefined);
    return { mountsLauncher, isTemplateBroken: cannotStart && !hasReadyPodOfTemplate(seen.deployment) };
  }

  async #checkIfDue(pool: WorkerPool, { deployment, replicas }: LauncherObservation, isMissing: boolean) {
    const isUrgent = isMissing || replicas > (deployment?.spec?.replicas ?? 0);
    const intervalMs = isUrgent ? urgentCheckIntervalMs : checkIntervalMs;
    if (this.#deps.nowMs() >= this.#checkedAtMs + intervalMs) {
      this.#refusal = await this.#createIfMissing(pool);
      this.#hasExisted ||= this.#refusal === undefined;
      this.#checkedAtMs = this.#deps.nowMs();
    }
    this.#recheckAtMs = this.#checkedAtMs + intervalMs;
  }

  /** Resolves to the API server's refusal, if any. */
  async #createIfMissing(pool: WorkerPool): Promise<string | undefined> {
    const { client } = this.#deps;
    const configMap = buildLauncherConfigMap(pool);
    const path = collectionPath(resources.configMaps, pool.metadata.namespace);
    try {
      // A dry run comes first, because a quota also counts a creation that fails with `AlreadyExists`.
      const body = JSON.stringify({ ...configMap, binaryData: {} });
      await client.call({ method: 'POST', path, query: { dryRun: 'All' }, body });
      await createObject(client, resources.configMaps, configMap);
      return undefined;
    } catch (error) {
      // An admission webhook that is down causes `ServerFailed`, and must not stop the pool from scaling.
      if (!isKubeError(error) || (error.retryable && error.code !== 'ServerFailed')) throw error;
      return error.code === 'AlreadyExists' ? undefined : error.message;
    }
  }

  #reportIfEmbedded(pool: WorkerPool): boolean {
    const cause = this.#unusable?.cause ?? (this.#hasExisted ? undefined : this.#refusal);
    if (cause === undefined) return false;
    this.#deps.events.recordEvent({
      resource: resources.workerPools,
      regarding: pool,
      type: 'Warning',
      reason: 'LauncherEmbedded' satisfies WorkerPoolEventReason,
      action: 'MountLauncher',
      message:
        'the launcher is embedded in each Pod object, which adds about 300 KB. To avoid that, let the operator ' +
        `create the ConfigMap ${launcherConfigMapName(pool)}, and pods mount it. Cause: ${cause}`,
    });
    return true;
  }
}

function hasReadyPodOfTemplate(deployment: Deployment | undefined): boolean {
  const { replicas = 0, readyReplicas = 0, updatedReplicas = 0 } = deployment?.status ?? {};
  return readyReplicas > replicas - updatedReplicas;
}

/** What keeps pods from using the ConfigMap that their Deployment mounts. `load_mounted.py` writes the exit messages. */
function faultsOf({ deployment, pods }: LauncherObservation): { isMissing: boolean; unusable?: string | undefined } {
  const name = launcherConfigMapIn(deployment);
  if (deployment === undefined || name === undefined) return { isMissing: false };
  const reported = pods
    .filter((pod) => isLivePod(pod) && workerContainerOf(pod)?.state?.running === undefined)
    .map((pod) => /the launcher (\w{16})\w+ is (missing|invalid)/.exec(podFactsOf(pod).lastEnd?.message ?? '') ?? [])
    .flatMap(([, digest, fault]) => (digest !== undefined && name.endsWith(digest) ? [fault] : []));
  return {
    isMissing: reported.includes('missing'),
    unusable: reported.includes('invalid') ? 'the existing one has other content' : volumeRefusalOf(deployment),
  };
}

/** The refusal may concern another volume, so it counts only if replacing the template stops none of its pods. */
function volumeRefusalOf({ metadata, status = {} }: Deployment): string | undefined {
  const { observedGeneration, updatedReplicas = 0, conditions = [] } = status;
  if (observedGeneration !== metadata.generation || updatedReplicas > 0) return undefined;
  const { message = '' } = conditions.find((each) => each.type === 'ReplicaFailure' && each.status === 'True') ?? {};
  // The name of the pod or of a quota may contain these words too.
  const cause = message.replaceAll(/pods "[^"]*"|quota.*/g, '');
  return /config.?map|volume|\bmount/i.test(cause) ? message : undefined;
}
