// A model of one queue and its pods on a virtual clock. Tasks begin in order of arrival, and a pod costs from its
// creation until its removal. Starting pods are removed first, then idle ones, and a busy one after its tasks.
import type { WorkDone } from '#core/pools/scaling/task-time.ts';
import type { Trace } from './trace.ts';
import { WorkerLease } from './worker-lease.ts';

export interface PoolShape {
  readonly podStartMs: number;
  readonly slots: number;
}

interface ModelPod {
  readonly createdAtMs: number;
  readonly lease: WorkerLease;
  isReady: boolean;
  isCordoned: boolean;
  running: number;
}

export class ModelPool {
  /** How long each task that has begun waited, in the order of the trace. */
  readonly waitsMs: number[] = [];
  /** The oldest first. */
  pods: ModelPod[] = [];
  podMs = 0;
  podStarts = 0;
  /** Counts the events, so that a caller can tell whether anything has happened. */
  changes = 0;
  lastTaskAtMs: number | undefined;
  readonly #trace: Trace;
  readonly #shape: PoolShape;
  /** The task that ends first is the last. */
  readonly #running: { readonly endsAtMs: number; readonly pod: ModelPod }[] = [];
  #reported: WorkDone = { ended: 0, workedMs: 0 };
  #arrived = 0;
  #workedMs = 0;
  #nowMs = 0;
  #wanted = 0;
  #nextReady: ModelPod | undefined;

  constructor(trace: Trace, shape: PoolShape) {
    this.#trace = trace;
    this.#shape = shape;
  }

  get waiting(): number {
    return this.#arrived - this.waitsMs.length;
  }

  get inFlight(): number {
    return this.#running.length;
  }

  get done(): WorkDone {
    return { ended: this.waitsMs.length - this.inFlight, workedMs: this.#workedMs };
  }

  get nextEventAtMs(): number {
    return Math.min(
      this.#trace[this.#arrived]?.arrivalMs ?? Infinity,
      this.#running.at(-1)?.endsAtMs ?? Infinity,
      this.#nextReadyAtMs(),
    );
  }

  /** The part of `done` that the workers have reported by now. */
  readReports(): WorkDone {
    for (const { lease, running } of this.pods) lease.advanceTo(this.#nowMs, running);
    return this.#reported;
  }

  advanceTo(untilMs: number): void {
    for (let atMs = this.nextEventAtMs; atMs <= untilMs; atMs = this.nextEventAtMs) {
      this.#elapse(atMs);
      this.#applyEvent();
      this.#beginTasks();
      this.changes += 1;
    }
    this.#elapse(untilMs);
  }

  resize(wanted: number): void {
    if (wanted === this.#wanted && wanted === this.pods.length) return;
    this.#wanted = wanted;
    for (; this.pods.length < wanted; this.podStarts += 1) this.pods.push(this.#newPod());
    const byRemoval = this.pods.toSorted(compareRemovalOrder);
    for (const [at, pod] of byRemoval.entries()) pod.isCordoned = at < byRemoval.length - wanted;
    for (const { isCordoned, running, lease } of this.pods) if (isCordoned && running === 0) lease.flush();
    this.pods = this.pods.filter(({ isCordoned, running }) => !isCordoned || running > 0);
    this.#nextReady = this.pods.find(({ isReady }) => !isReady);
    this.#beginTasks();
  }

  #newPod(): ModelPod {
    const lease = new WorkerLease(this.#nowMs + this.#shape.podStartMs, ({ ended, workedMs }) => {
      this.#reported = { ended: this.#reported.ended + ended, workedMs: this.#reported.workedMs + workedMs };
    });
    return { createdAtMs: this.#nowMs, lease, isReady: false, isCordoned: false, running: 0 };
  }

  #nextReadyAtMs(): number {
    return (this.#nextReady?.createdAtMs ?? Infinity) + this.#shape.podStartMs;
  }

  #elapse(atMs: number): void {
    this.podMs += this.pods.length * (atMs - this.#nowMs);
    this.#workedMs += this.inFlight * (atMs - this.#nowMs);
    if (this.inFlight > 0) this.lastTaskAtMs = atMs;
    this.#nowMs = atMs;
  }

  #applyEvent(): void {
    const ending = this.#running.at(-1);
    if (ending !== undefined && ending.endsAtMs <= this.#nowMs) {
      this.#running.pop();
      ending.pod.lease.advanceTo(this.#nowMs, ending.pod.running);
      ending.pod.lease.countEnd();
      ending.pod.running -= 1;
      if (this.pods.length > this.#wanted) this.resize(this.#wanted);
    } else if (this.#nextReady !== undefined && this.#nextReadyAtMs() <= this.#nowMs) {
      this.#nextReady.isReady = true;
      this.#nextReady = this.pods.find(({ isReady }) => !isReady);
    } else this.#arrived += 1;
  }

  /** Each task goes to the least busy pod, which keeps more pods busy than any other order would. */
  #beginTasks(): void {
    while (this.waiting > 0) {
      const pod = this.#leastBusyPod();
      const task = this.#trace[this.waitsMs.length];
      if (pod === undefined || task === undefined) return;
      const endsAtMs = this.#nowMs + task.durationMs;
      this.#running.splice(this.#running.findLastIndex((each) => each.endsAtMs > endsAtMs) + 1, 0, { endsAtMs, pod });
      this.waitsMs.push(this.#nowMs - task.arrivalMs);
      pod.lease.advanceTo(this.#nowMs, pod.running);
      pod.running += 1;
    }
  }

  #leastBusyPod(): ModelPod | undefined {
    let best: ModelPod | undefined;
    for (const pod of this.pods)
      if (pod.isReady && !pod.isCordoned && pod.running < (best?.running ?? this.#shape.slots)) best = pod;
    return best;
  }
}

function compareRemovalOrder(one: ModelPod, other: ModelPod): number {
  return (
    Number(one.isReady) - Number(other.isReady) ||
    Number(one.running > 0) - Number(other.running > 0) ||
    Number(other.isCordoned) - Number(one.isCordoned) ||
    one.running - other.running ||
    other.createdAtMs - one.createdAtMs
  );
}
