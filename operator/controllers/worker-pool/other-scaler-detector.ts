// Finds out who else has resized the Deployment of one WorkerPool. `core/pools/scaling/other-scaler.ts` decides what
// follows. It makes no request while the replica count is the one that the operator set.
import { isYieldingTo, recordResize, type OtherScaler, type ScalerIdentity } from '#core/pools/scaling/other-scaler.ts';
import { fieldManager } from '#io/kube/apply.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { listObjects } from '#io/kube/list.ts';
import { keyOf, nameOf, type KubeObject, type ObjectName } from '#io/kube/object.ts';
import { objectPath, resources } from '#io/kube/resource.ts';
import type { Deployment } from '../../observed/observed-objects.ts';

/** Autoscalers are not watched. A pool that yields to one checks this often that it still exists. */
const scalerRecheckMs = 10_000;

interface Autoscaler extends KubeObject {
  readonly spec: { readonly scaleTargetRef: { readonly kind: string; readonly name: string } };
}

interface ManagedFields {
  readonly manager: string;
  readonly fieldsV1?: { readonly 'f:spec'?: { readonly 'f:replicas'?: object } };
}

export class OtherScalerDetector {
  readonly #client: KubeClient;
  #scaler: OtherScaler | undefined;
  #examinedGeneration: number | undefined;
  #listedAtMs = -Infinity;

  constructor(client: KubeClient) {
    this.#client = client;
  }

  /** Returns the scaler to which the pool yields. `requested` is the count that the operator last set. */
  async observe(
    deployment: Deployment | undefined,
    requested: number | undefined,
    nowMs: number,
  ): Promise<OtherScaler | undefined> {
    if (deployment === undefined || requested === undefined) return undefined;
    try {
      await this.#recordChange(deployment, requested, nowMs);
      await this.#forgetIfDeleted(deployment, nowMs);
    } catch (error) {
      // The pool must scale even without this diagnosis.
      if (!isKubeError(error)) throw error;
    }
    return isYieldingTo(this.#scaler, nowMs) ? this.#scaler : undefined;
  }

  async #recordChange(deployment: Deployment, from: number, nowMs: number): Promise<void> {
    const { generation } = deployment.metadata;
    const to = deployment.spec?.replicas ?? 0;
    if (to === from || generation === this.#examinedGeneration) return;
    this.#examinedGeneration = generation;
    const target = nameOf(keyOf(deployment));
    const manager = await this.#managerOf(target);
    if (manager === fieldManager) return;
    const autoscaler = manager.startsWith('kubectl') ? undefined : await this.#autoscalerOf(target, nowMs);
    this.#scaler = recordResize(this.#scaler, { ...identityOf(manager, autoscaler, to), from, to }, nowMs);
  }

  async #forgetIfDeleted(deployment: Deployment, nowMs: number): Promise<void> {
    const isDue = isYieldingTo(this.#scaler, nowMs) && nowMs >= this.#listedAtMs + scalerRecheckMs;
    if (!isDue || this.#scaler?.kind === 'Manager') return;
    if ((await this.#autoscalerOf(nameOf(keyOf(deployment)), nowMs)) === undefined) this.#scaler = undefined;
  }

  /** Empty after a scale to zero through the subresource, which records no manager. The cache lacks `managedFields`. */
  async #managerOf(target: ObjectName): Promise<string> {
    const text = await this.#client.call({ method: 'GET', path: objectPath(resources.deployments, target) });
    const { managedFields } = (JSON.parse(text) as { metadata: { managedFields?: ManagedFields[] } }).metadata;
    // Without any record, the change may be that of another leader.
    if (managedFields === undefined) return fieldManager;
    return managedFields.find(({ fieldsV1 }) => fieldsV1?.['f:spec']?.['f:replicas'] !== undefined)?.manager ?? '';
  }

  async #autoscalerOf({ namespace, name }: ObjectName, nowMs: number): Promise<Autoscaler | undefined> {
    this.#listedAtMs = nowMs;
    const { objects } = await listObjects<Autoscaler>(this.#client, { resource: resources.autoscalers, namespace });
    return objects.find(({ spec: { scaleTargetRef: ref } }) => ref.kind === 'Deployment' && ref.name === name);
  }
}

/** KEDA recreates its HorizontalPodAutoscaler, so the ScaledObject is the one to delete. Only KEDA scales to zero. */
function identityOf(manager: string, autoscaler: Autoscaler | undefined, replicas: number): ScalerIdentity {
  const owner = autoscaler?.metadata.ownerReferences?.find(({ kind }) => kind === 'ScaledObject');
  if (owner !== undefined) return { kind: 'ScaledObject', name: owner.name };
  if (autoscaler === undefined || replicas === 0) return { kind: 'Manager', name: manager };
  return { kind: 'HorizontalPodAutoscaler', name: autoscaler.metadata.name };
}
