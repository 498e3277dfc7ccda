// A pool in a world of `release-world.ts`: the product's `ReleaseGuard`, and a model of its Deployment and pods.
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { ReleaseGuard } from '#operator/controllers/worker-pool/release-guard.ts';
import type { PoolOutcomes } from '#operator/observed/releases/pool-outcomes.ts';
import { templateHashOf } from '#operator/observed/releases/release.ts';
import { firstVersion, type Version } from './release-script.ts';

export interface PodTemplate {
  readonly version: Version;
  readonly release: string;
  readonly restartedAt: string | undefined;
}

export interface ModeledPod {
  readonly template: PodTemplate;
  readonly readyAtMs: number;
  isStopping: boolean;
  attempt?: EndedAttempt | undefined;
}

export interface PoolShape {
  readonly name: string;
  /** Pools with different values have different ids for the same version. */
  readonly concurrency: number;
  readonly removesFirst: boolean;
  readonly startMs: number;
}

export class ModeledPool {
  readonly shape: PoolShape;
  /** The latest template of each release, as the ReplicaSets keep it. */
  readonly #templates = new Map<string, PodTemplate>();
  #guard: ReleaseGuard | undefined;
  object!: WorkerPool;
  /** What the owner has asked for. */
  wanted!: PodTemplate;
  /** What the Deployment has. */
  template: PodTemplate;
  pods: ModeledPod[] = [];
  replicas = 0;
  isDue = true;

  constructor(shape: PoolShape) {
    this.shape = shape;
    this.apply(firstVersion, undefined);
    this.template = this.wanted;
  }

  get isUndone(): boolean {
    return this.#guard?.releaseToRestore !== undefined;
  }

  apply(version: Version, restartedAt: string | undefined): void {
    const { name, concurrency } = this.shape;
    const spec = { image: `shop:${version.number}`, concurrency, undoFailingRelease: true };
    this.object = { ...this.object, metadata: { namespace: 'shop', name }, spec } as WorkerPool;
    const release = templateHashOf(this.object.spec);
    const known = this.#templates.get(release);
    this.wanted = known !== undefined && known.restartedAt === restartedAt ? known : { version, release, restartedAt };
    this.isDue = true;
  }

  changeLeader(poolOutcomes: PoolOutcomes, nowMs: () => number): void {
    this.#guard = new ReleaseGuard({ events: { recordEvent: () => undefined } as never, nowMs, poolOutcomes });
    this.isDue = true;
  }

  reconcile(others: readonly ModeledPool[], nowMs: number): void {
    const guard = this.#guard!;
    const siblings = others.flatMap(({ object: { metadata, status } }) =>
      status?.releaseHealth === undefined ? [] : { pool: metadata.name, health: status.releaseHealth },
    );
    const { restartedAt } = this.wanted;
    guard.judge(
      this.object,
      { image: this.object.spec.image!, restartedAt, restoreProblem: undefined, siblings },
      nowMs,
    );
    if (guard.status.releaseHealth?.verdict !== this.object.status?.releaseHealth?.verdict)
      for (const other of others) other.isDue = true;
    this.object = { ...this.object, status: guard.status };
    this.template = this.#templates.get(guard.releaseToRestore ?? '') ?? this.wanted;
    this.#templates.set(this.template.release, this.template);
    this.isDue = false;
  }

  /** Replaces one pod at a time. An undo stops all other pods at once, or once a restored one is ready if they work. */
  rollOut(nowMs: number): void {
    const { replicas, template } = this;
    const { removesFirst, startMs } = this.shape;
    const isSettled = (pod: ModeledPod): boolean => pod.template === template && !pod.isStopping;
    if (this.pods.length === replicas && this.pods.every(isSettled)) return;
    this.pods = this.pods.filter(({ isStopping, attempt }) => !isStopping || attempt !== undefined);
    const live = this.pods.filter(({ isStopping }) => !isStopping);
    const ready = live.filter(({ readyAtMs }) => readyAtMs <= nowMs);
    const others = live.filter((pod) => replicas === 0 || pod.template !== template);
    const spare = this.#stopsAll(ready.some(isSettled)) ? Infinity : ready.length - replicas + Number(removesFirst);
    for (const [at, pod] of others.entries()) pod.isStopping = at < spare || pod.readyAtMs > nowMs;
    const hasRoom = removesFirst ? this.pods.length < replicas : live.length <= replicas;
    if (hasRoom && live.length - others.length < replicas)
      this.pods.push({ template, readyAtMs: nowMs + startMs, isStopping: false });
  }

  #stopsAll(hasRestoredPod: boolean): boolean {
    return this.isUndone && (hasRestoredPod || !this.#guard!.isPartlyWorking);
  }

  idlePods(nowMs: number): readonly ModeledPod[] {
    return this.pods.filter(({ attempt, isStopping, readyAtMs }) => !attempt && !isStopping && readyAtMs <= nowMs);
  }

  /** Moves the attempts that have ended by this time to `ended`. */
  collectEnded(atMs: number, ended: EndedAttempt[]): void {
    for (const pod of this.pods) {
      if (pod.attempt === undefined || pod.attempt.endedAtMs > atMs) continue;
      ended.push(pod.attempt);
      pod.attempt = undefined;
    }
  }
}
