// Takes batches of canvases that Celery clients have sent out of a canvas queue (a TaskQueue with `canvases`), as far
// as the queue's limits allow, and records which limit keeps the rest waiting. A full queue still admits child
// canvases, which tasks of its own runs have sent and may be waiting for. The controller in
// `canvas-queue-controller.ts` calls it.
import type { CanvasLimitReason } from '#core/resources/task-queue/takes-canvases-reasons.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { CANVAS_BATCH_SIZE, type WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue } from '../control/controller.ts';
import { dependsOnOrder } from '../observed/canvas-bursts.ts';
import { wireNameOf } from '../observed/task-queues.ts';
import { allowsDirectSending } from '../worker-driven-runs/worker-driven-queues.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import type { CanvasRunCounts } from './canvas-run-counts.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { capacityOf, type QueueRunCounts, type CanvasQueueCapacity } from './canvas-queue-capacity.ts';
import { ChildCanvasSearch } from './child-canvas-search.ts';
import { takeCanvases, type TakeOutcome } from './take-canvas.ts';

/** How many Workflow objects one queue creates concurrently. The second applies without `maxRunning`. */
const workflowCreateConcurrency = 8;
const burstCreateConcurrency = 16;
const pollIntervalMs = 250;
/** The delay that collects canvases arriving in quick succession into one batch, which costs much less for each. */
const batchDelayMs = 20;
/** How long until a canvas that the engine had no capacity for is read again. It may have left its queue by then. */
const blockedForMs = 5_000;

interface IntakePass {
  readonly queue: TaskQueue;
  readonly ports: CanvasPorts;
  readonly inner: ChildCanvasSearch;
}

/** Admits the waiting canvases of all canvas queues, one batch in each call of `pass`. */
export class CanvasIntake {
  readonly #deps: ControllerDeps;
  readonly #loads: CanvasRunCounts;
  readonly #wake: (key: string) => void;
  readonly #memory = {
    storedNames: new Set<string>(),
    createAttempts: new Set<string>(),
    storeAttempts: new Set<string>(),
    recordedWarnings: new Set<string>(),
  };
  /** The queues whose oldest messages an earlier leader cannot have read, because this one has taken those. */
  readonly #caughtUp = new Set<string>();
  readonly #childSearches = new Map<string, ChildCanvasSearch>();
  readonly #reachedLimits = new Map<string, CanvasLimitReason>();
  readonly #blockedUntilMs = new Map<string, number>();

  constructor(deps: ControllerDeps, loads: CanvasRunCounts, wake: (key: string) => void) {
    this.#deps = deps;
    this.#loads = loads;
    this.#wake = wake;
  }

  async pass(queue: TaskQueue, loads: QueueRunCounts, ports: CanvasPorts): Promise<Requeue | undefined> {
    // A request to an unavailable queue would hang. The queue is reconciled again when it can be counted.
    const reading = this.#deps.depths.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
    return reading?.outages?.has(wireNameOf(queue)) === true ? undefined : this.#pass(queue, loads, ports);
  }

  async #pass(queue: TaskQueue, loads: QueueRunCounts, ports: CanvasPorts): Promise<Requeue | undefined> {
    const key = keyOf(queue);
    const capacity = capacityOf(queue, loads, 'Any');
    const pass = { queue, ports, inner: this.#childSearchOf(queue, ports) };
    try {
      if (capacity.runs > 0 && !this.#isBlocked(pass, capacity)) return await this.#takeOldest(pass, capacity);
      if (capacity.bound !== undefined) this.#reachedLimits.set(key, capacity.bound);
      return await this.#takeChildren(pass, capacityOf(queue, loads, 'Inner'));
    } catch (error) {
      if (isKubeError(error, 'Forbidden')) this.#reachedLimits.set(key, 'WorkflowsForbidden');
      throw error;
    } finally {
      const { isSearchIncomplete, handedOut } = pass.inner;
      const bound = capacity.lacksMemory ? 'OperatorFull' : this.#reachedLimits.get(key);
      this.#deps.canvasQueueLimits.set(key, { bound, isSearchIncomplete, handedOut: handedOut.count });
    }
  }

  /** Drops the state of a queue from which canvases are no longer taken. */
  forget(key: string): void {
    this.#childSearches.get(key)?.close();
    for (const each of [this.#childSearches, this.#reachedLimits, this.#blockedUntilMs, this.#caughtUp])
      each.delete(key);
    this.#deps.canvasQueueLimits.set(key, undefined);
    this.#deps.canvasBursts.forget(key);
  }

  #childSearchOf(queue: TaskQueue, { canvases }: CanvasPorts): ChildCanvasSearch {
    const known = this.#childSearches.get(keyOf(queue));
    if (known?.canvases === canvases && known.wireName === wireNameOf(queue)) return known;
    known?.close();
    const inner = new ChildCanvasSearch(queue, canvases, this.#deps, this.#childSearches);
    this.#childSearches.set(keyOf(queue), inner);
    return inner;
  }

  #isBlocked({ queue, inner }: IntakePass, { engineRuns }: CanvasQueueCapacity): boolean {
    if (engineRuns > 0) this.#blockedUntilMs.delete(keyOf(queue));
    const untilMs = this.#blockedUntilMs.get(keyOf(queue));
    return untilMs !== undefined && (inner.isNearDeliveryLimit || this.#deps.timers.nowMs() < untilMs);
  }

  async #takeOldest(pass: IntakePass, capacity: CanvasQueueCapacity): Promise<Requeue | undefined> {
    const { queue } = pass;
    const key = keyOf(queue);
    const batchSize = maxBatchSize(queue, capacity);
    const waiting = await this.#readOldest(pass, batchSize);
    const taken = await this.#take(waiting, pass, capacity);
    this.#noteCatchingUp(key, taken, batchSize);
    // Reading now waits for runs: a signal, for example, is deferred until its run has started.
    if (taken.includes('EngineFull') || taken.includes('Deferred')) this.#deps.canvasBursts.release(key);
    if (taken.includes('EngineFull')) {
      if (capacity.bound !== undefined) this.#reachedLimits.set(key, capacity.bound);
      this.#blockedUntilMs.set(key, this.#deps.timers.nowMs() + blockedForMs);
      return { requeueAfterMs: 0 };
    }
    this.#blockedUntilMs.delete(key);
    if (waiting.length < batchSize || !isStillLimited(this.#reachedLimits.get(key), capacity))
      this.#reachedLimits.delete(key);
    if (waiting.length === 0) return this.#awaitMessage(pass);
    if (taken.includes('Deferred')) return { requeueAfterMs: pollIntervalMs };
    await this.#reserveQuotaForBacklog(pass, capacity, taken);
    return { requeueAfterMs: createsWorkflows(queue, capacity) ? 0 : delayAfterBatchMs(waiting.length) };
  }

  /**
   * Creating a queue's quota of Workflows takes a second or more. If the canvases that wait will use it up, later ones
   * need not wait for that. A batch of new Workflows shows that no ResourceQuota or admission policy stops them all.
   */
  async #reserveQuotaForBacklog(
    { queue, ports }: IntakePass,
    capacity: CanvasQueueCapacity,
    taken: readonly TakeOutcome[],
  ): Promise<void> {
    const isAccepted = taken.length >= workflowCreateConcurrency && taken.every((each) => each === 'Stored');
    if (!isAccepted || !createsWorkflows(queue, capacity) || !allowsDirectSending(queue, this.#deps.reflectors)) return;
    if (taken.length + (await ports.canvases.count(wireNameOf(queue))) >= capacity.workflows)
      await this.#deps.canvasRuns.reserveQuota(queue);
  }

  #noteCatchingUp(key: string, taken: readonly TakeOutcome[], batchSize: number): void {
    if (taken.length < batchSize && taken.every((each) => each === 'Stored' || each === 'Rejected'))
      this.#caughtUp.add(key);
  }

  async #readOldest({ queue, ports }: IntakePass, batchSize: number): Promise<readonly WaitingMessage[]> {
    const waiting = await ports.canvases.oldest(wireNameOf(queue), batchSize);
    if (queue.spec.canvases?.workflowAfter !== undefined) return waiting;
    const { canvasBursts, reflectors, timers } = this.#deps;
    const key = keyOf(queue);
    canvasBursts.recordBatch(key, waiting.length, timers.nowMs());
    if (canvasBursts.delaysStarts(key, timers.nowMs()) && dependsOnOrder(queue, reflectors)) canvasBursts.release(key);
    return waiting;
  }

  #awaitMessage(pass: IntakePass): Requeue | undefined {
    const { queue, ports, inner } = pass;
    inner.markEmpty();
    ports.canvases.onMessage?.(wireNameOf(queue), () => this.#wake(keyOf(queue)));
    return this.#pollIfNotEmpty(pass);
  }

  /** Admits child canvases from anywhere in a full queue, because the runs that fill it may be waiting for them. */
  async #takeChildren(pass: IntakePass, capacity: CanvasQueueCapacity): Promise<Requeue | undefined> {
    const { queue, inner } = pass;
    const found = await inner.next(queue, maxBatchSize(queue, capacity));
    const taken = await this.#take(await Promise.all(found.map((each) => each.open())), pass, capacity);
    if (taken.includes('EngineFull')) return { requeueAfterMs: blockedForMs };
    if (taken.includes('Deferred')) return { requeueAfterMs: pollIntervalMs };
    const requeueAfterMs = found.length > 0 ? 0 : inner.pauseMs;
    return requeueAfterMs === undefined ? this.#pollIfNotEmpty(pass) : { requeueAfterMs };
  }

  async #take(
    waiting: readonly WaitingMessage[],
    pass: IntakePass,
    capacity: CanvasQueueCapacity,
  ): Promise<readonly TakeOutcome[]> {
    if (waiting.length === 0) return [];
    const { queue, ports, inner } = pass;
    const remaining = {
      workflows: this.#deps.sealKeys.whyMissing === undefined ? Math.min(capacity.workflows, waiting.length) : 0,
      isEngineFull: capacity.engineRuns <= 0,
    };
    const quota = remaining.workflows;
    const withForget = (message: WaitingMessage): WaitingMessage => ({
      ...message,
      remove: () => message.remove().then(() => inner.forget(message.text)),
      deadLetter: (why) => message.deadLetter(why).then(() => inner.forget(message.text)),
    });
    try {
      return await takeCanvases(queue, waiting.map(withForget), {
        ...ports,
        ...this.#memory,
        remaining,
        isCaughtUp: this.#caughtUp.has(keyOf(queue)),
        deps: this.#deps,
      });
    } finally {
      if (remaining.workflows < quota) this.#loads.recount(keyOf(queue));
    }
  }

  /**
   * Polls while the queue's last known depth is not zero. A queue is normally reconciled when its depth changes, but if
   * the last reading still counts messages that have been taken since, a new message may leave the depth unchanged.
   */
  #pollIfNotEmpty({ queue, inner }: IntakePass): Requeue | undefined {
    const reading = this.#deps.depths.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
    const waiting = (reading?.waiting.get(wireNameOf(queue)) ?? 0) + inner.handedOut.count;
    return waiting === 0 ? undefined : { requeueAfterMs: pollIntervalMs };
  }
}

/**
 * The delay before the next batch. There is none after a single canvas, whose sender may wait for its result before
 * sending the next, and none after a full batch.
 */
function delayAfterBatchMs(taken: number): number {
  return taken === 1 || taken === CANVAS_BATCH_SIZE ? 0 : batchDelayMs;
}

function maxBatchSize(queue: TaskQueue, capacity: CanvasQueueCapacity): number {
  if (!createsWorkflows(queue, capacity)) return Math.min(capacity.runs, CANVAS_BATCH_SIZE);
  if (queue.spec.canvases?.maxRunning !== undefined) return Math.min(capacity.runs, workflowCreateConcurrency);
  // Canvases beyond the queue's quota would start even if the API server refused the Workflows of the others.
  return Math.max(workflowCreateConcurrency, Math.min(capacity.workflows, burstCreateConcurrency));
}

/** Whether a limit should still be reported. A backlog that advances by only a few runs at a time is still limited. */
function isStillLimited(limit: CanvasLimitReason | undefined, { runs, engineRuns }: CanvasQueueCapacity): boolean {
  if (limit === 'MaxRunning') return runs <= CANVAS_BATCH_SIZE;
  return limit !== 'WorkflowsForbidden' && engineRuns <= CANVAS_BATCH_SIZE;
}

function createsWorkflows({ spec }: TaskQueue, { workflows }: CanvasQueueCapacity): boolean {
  return workflows > 0 && spec.canvases?.workflowAfter === undefined;
}
