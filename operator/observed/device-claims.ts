// An observable map of the WorkerPools whose tasks wait for a pod that finds no free GPU or other device. The WorkerPool
// controller writes it, and pools with the adaptive policy read it to release idle pods.
import { acceleratorOf } from '#core/pools/pool-accelerator.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { keyOf, nameOf } from '#io/kube/object.ts';
import { lacksClaimedDevices, type PodFacts } from '../conditions/pod-facts.ts';

interface DeviceClaim {
  readonly spec: WorkerPool['spec'];
  readonly devices: number;
  readonly hasReadyPod: boolean;
  /** Whether it waits for devices of dynamic resource allocation (DRA), which are not those of a device plugin. */
  readonly isDynamic: boolean;
}

/** A pool that has needed a device this recently gives one up only to a pool that has no pod at all. */
const protectedForMs = 600_000;

export class DeviceClaims {
  /** Called with the namespace of a claim that has changed. */
  onChange: (namespace: string) => void = () => undefined;
  readonly #claims = new Map<string, DeviceClaim>();
  readonly #claimedAtMs = new Map<string, number>();
  /** The pools whose plain limit of a device is provided by DRA. */
  readonly #withImplicitClaims = new Set<string>();

  /** `missingPods` is how many pods the pool's waiting tasks need beyond its ready ones. */
  record(pool: WorkerPool, pods: readonly PodFacts[], missingPods: number, nowMs: number): void {
    const key = keyOf(pool);
    const spec = specWithAllGpus(pool);
    const { accelerator } = spec;
    if (pods.some(({ hasImplicitClaim }) => hasImplicitClaim)) this.#withImplicitClaims.add(key);
    else this.#withImplicitClaims.delete(key);
    const lacking = pods.filter(
      ({ schedulerMessage: text }) =>
        accelerator && (lacksClaimedDevices(text) || text?.includes(accelerator.resource)),
    );
    const devices = Math.min(lacking.length, missingPods) * (accelerator?.count ?? 0);
    if (devices <= 0) {
      this.#withdraw(key);
      return;
    }
    const before = this.#claims.get(key);
    const hasReadyPod = pods.some(({ isReady }) => isReady);
    const isDynamic = lacking.some(({ schedulerMessage }) => lacksClaimedDevices(schedulerMessage));
    this.#claims.set(key, { spec, devices, hasReadyPod, isDynamic });
    this.#claimedAtMs.set(key, nowMs);
    if (before?.devices !== devices || before.hasReadyPod !== hasReadyPod) this.onChange(pool.metadata.namespace);
  }

  /** How many of this pool's pods would free the devices that other pools of its namespace wait for. */
  podsClaimedFrom(pool: WorkerPool, nowMs: number): number {
    const ownKey = keyOf(pool);
    const { metadata } = pool;
    const spec = specWithAllGpus(pool);
    if (spec.accelerator === undefined || this.#claims.has(ownKey)) return 0;
    const isProtected = nowMs - (this.#claimedAtMs.get(ownKey) ?? -Infinity) < protectedForMs;
    const isDynamic = spec.accelerator.claim !== undefined || this.#withImplicitClaims.has(ownKey);
    const devices = [...this.#claims]
      .filter(([, claim]) => suitsClaim(isDynamic, spec, claim))
      .filter(([key, claim]) => nameOf(key).namespace === metadata.namespace && mayShareNodes(spec, claim.spec))
      .reduce((sum, [, claim]) => (isProtected && claim.hasReadyPod ? sum : sum + claim.devices), 0);
    return Math.ceil(devices / spec.accelerator.count);
  }

  forget(key: string): void {
    this.#claimedAtMs.delete(key);
    this.#withImplicitClaims.delete(key);
    this.#withdraw(key);
  }

  #withdraw(key: string): void {
    if (this.#claims.delete(key)) this.onChange(nameOf(key).namespace);
  }
}

function specWithAllGpus(pool: WorkerPool): WorkerPool['spec'] {
  const accelerator = acceleratorOf(pool);
  return accelerator === undefined ? pool.spec : { ...pool.spec, accelerator };
}

/** False if the specs rule out that a node of one pool suits the other. */
function mayShareNodes(one: WorkerPool['spec'], other: WorkerPool['spec']): boolean {
  const products = one.accelerator?.products;
  const otherProducts = other.accelerator?.products;
  return (
    (products?.some((product) => otherProducts?.includes(product) ?? true) ?? true) &&
    Object.entries(one.nodeSelector ?? {}).every(([label, value]) => (other.nodeSelector?.[label] ?? value) === value)
  );
}

/** A plain limit may be met by a device plugin on one node and by DRA on another. A resource claim needs DRA. */
function suitsClaim(isDynamic: boolean, { accelerator }: WorkerPool['spec'], claim: DeviceClaim): boolean {
  const wanted = claim.spec.accelerator;
  return accelerator?.resource === wanted?.resource && (isDynamic ? claim.isDynamic : wanted?.claim === undefined);
}
