// Takes batches of canvases that Celery clients have sent out of a canvas queue, as far as the queue's limits allow,
// and records which limit keeps the rest waiting. A full queue still admits child canvases, which tasks of its own runs
// have sent and may be waiting for. The controller in `canvas-queue.ts` calls it.
import type { CanvasBound } from '#core/resources/takes-canvases-reasons.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { CANVAS_BATCH_SIZE, type WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue } from '../../control/controller.ts';
import { wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { CanvasLoads } from './canvas-loads.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { capacityOf, type Loads, type CanvasQueueCapacity } from './canvas-room.ts';
import { InnerCanvases } from './inner-canvases.ts';
import { takeCanvases, type Taken } from './take-canvas.ts';

/** Maximum number of Workflow objects that one queue creates concurrently. */
const workflowCreateConcurrency = 8;
const pollIntervalMs = 250;
/** The delay that collects canvases arriving in quick succession into one batch, which costs much less for each. */
const gatherMs = 20;
/** How long until a canvas that the engine had no capacity for is read again. It may have left its queue by then. */
const blockedForMs = 5_000;

interface Pass {
  readonly queue: TaskQueue;
  readonly ports: CanvasPorts;
  readonly inner: InnerCanvases;
}

/** Admits the waiting canvases of all canvas queues, one batch in each call of `pass`. */
export class CanvasIntake {
  readonly #deps: ControllerDeps;
  readonly #loads: CanvasLoads;
  readonly #wake: (key: string) => void;
  readonly #memory = { made: new Set<string>(), tried: new Set<string>(), noted: new Set<string>() };
  readonly #inner = new Map<string, InnerCanvases>();
  readonly #bounds = new Map<string, CanvasBound>();
  readonly #blockedUntilMs = new Map<string, number>();

  constructor(deps: ControllerDeps, loads: CanvasLoads, wake: (key: string) => void) {
    [this.#deps, this.#loads, this.#wake] = [deps, loads, wake];
  }

  async pass(queue: TaskQueue, loads: Loads, ports: CanvasPorts): Promise<Requeue | undefined> {
    const [key, capacity] = [keyOf(queue), capacityOf(queue, loads, 'Any')];
    const pass = { queue, ports, inner: this.#innerOf(queue, ports) };
    try {
      if (capacity.runs > 0 && !this.#isBlocked(pass, capacity)) return await this.#takeOldest(pass, capacity);
      if (capacity.bound !== undefined) this.#bounds.set(key, capacity.bound);
      return await this.#takeInner(pass, capacityOf(queue, loads, 'Inner'));
    } catch (error) {
      if (isKubeError(error, 'Forbidden')) this.#bounds.set(key, 'WorkflowsForbidden');
      throw error;
    } finally {
      const { isUnsearched, handedOut } = pass.inner;
      const bound = capacity.lacksMemory ? 'OperatorFull' : this.#bounds.get(key);
      this.#deps.canvasHolds.set(key, { bound, isUnsearched, handedOut: handedOut.count });
    }
  }

  /** Drops the state of a queue from which canvases are no longer taken. */
  forget(key: string): void {
    this.#inner.get(key)?.close();
    for (const each of [this.#inner, this.#bounds, this.#blockedUntilMs]) each.delete(key);
    this.#deps.canvasHolds.set(key, undefined);
  }

  #innerOf(queue: TaskQueue, { canvases }: CanvasPorts): InnerCanvases {
    const known = this.#inner.get(keyOf(queue));
    if (known?.canvases === canvases && known.wireName === wireNameOf(queue)) return known;
    known?.close();
    const inner = new InnerCanvases(queue, canvases, this.#deps, this.#inner);
    this.#inner.set(keyOf(queue), inner);
    return inner;
  }

  #isBlocked({ queue, inner }: Pass, { engineRuns }: CanvasQueueCapacity): boolean {
    if (engineRuns > 0) this.#blockedUntilMs.delete(keyOf(queue));
    const untilMs = this.#blockedUntilMs.get(keyOf(queue));
    return untilMs !== undefined && (inner.isWorn || this.#deps.timers.nowMs() < untilMs);
  }

  async #takeOldest(pass: Pass, capacity: CanvasQueueCapacity): Promise<Requeue | undefined> {
    const { queue, ports } = pass;
    const [key, batchSize] = [keyOf(queue), maxBatchSize(queue, capacity)];
    const waiting = await ports.canvases.oldest(wireNameOf(queue), batchSize);
    const taken = await this.#take(waiting, pass, capacity);
    if (taken.includes('NoRoom')) {
      if (capacity.bound !== undefined) this.#bounds.set(key, capacity.bound);
      this.#blockedUntilMs.set(key, this.#deps.timers.nowMs() + blockedForMs);
      return { requeueAfterMs: 0 };
    }
    this.#blockedUntilMs.delete(key);
    if (waiting.length < batchSize || !isTight(this.#bounds.get(key), capacity)) this.#bounds.delete(key);
    if (waiting.length === 0) return this.#awaitMessage(pass, capacity);
    if (taken.includes('Waits')) return { requeueAfterMs: pollIntervalMs };
    return { requeueAfterMs: makesObjects(queue, capacity) ? 0 : delayAfterBatchMs(waiting.length) };
  }

  #awaitMessage(pass: Pass, capacity: CanvasQueueCapacity): Requeue | undefined {
    const { queue, ports, inner } = pass;
    inner.markEmpty();
    if (!makesObjects(queue, capacity)) ports.canvases.onMessage?.(wireNameOf(queue), () => this.#wake(keyOf(queue)));
    return this.#pollIfNotEmpty(pass);
  }

  /** Admits child canvases from anywhere in a full queue, because the runs that fill it may be waiting for them. */
  async #takeInner(pass: Pass, capacity: CanvasQueueCapacity): Promise<Requeue | undefined> {
    const { queue, inner } = pass;
    const found = await inner.next(queue, maxBatchSize(queue, capacity));
    const taken = await this.#take(await Promise.all(found.map((each) => each.open())), pass, capacity);
    if (taken.includes('NoRoom')) return { requeueAfterMs: blockedForMs };
    if (taken.includes('Waits')) return { requeueAfterMs: pollIntervalMs };
    const requeueAfterMs = found.length > 0 ? 0 : inner.pauseMs;
    return requeueAfterMs === undefined ? this.#pollIfNotEmpty(pass) : { requeueAfterMs };
  }

  async #take(waiting: readonly WaitingMessage[], pass: Pass, capacity: CanvasQueueCapacity): Promise<readonly Taken[]> {
    if (waiting.length === 0) return [];
    const { queue, ports, inner } = pass;
    const left = { places: Math.min(capacity.places, waiting.length), isEngineFull: capacity.engineRuns <= 0 };
    const { places } = left;
    const forgetting = (message: WaitingMessage): WaitingMessage => ({
      ...message,
      remove: () => message.remove().then(() => inner.forget(message.text)),
      bury: (why) => message.bury(why).then(() => inner.forget(message.text)),
    });
    try {
      return await takeCanvases(queue, waiting.map(forgetting), { ...ports, ...this.#memory, left, deps: this.#deps });
    } finally {
      if (left.places < places) this.#loads.recount(keyOf(queue));
    }
  }

  /**
   * Polls while the queue's last known depth is not zero. A queue is normally reconciled when its depth changes, but if
   * the last reading still counts messages that have been taken since, a new message may leave the depth unchanged.
   */
  #pollIfNotEmpty({ queue, inner }: Pass): Requeue | undefined {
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
  return taken === 1 || taken === CANVAS_BATCH_SIZE ? 0 : gatherMs;
}

function maxBatchSize(queue: TaskQueue, capacity: CanvasQueueCapacity): number {
  return Math.min(capacity.runs, makesObjects(queue, capacity) ? workflowCreateConcurrency : CANVAS_BATCH_SIZE);
}

/** Whether a limit should still be reported. A backlog that advances by only a few runs at a time is still limited. */
function isTight(bound: CanvasBound | undefined, { runs, engineRuns }: CanvasQueueCapacity): boolean {
  if (bound === 'MaxRunning') return runs <= CANVAS_BATCH_SIZE;
  return bound !== 'WorkflowsForbidden' && engineRuns <= CANVAS_BATCH_SIZE;
}

function makesObjects({ spec }: TaskQueue, { places }: CanvasQueueCapacity): boolean {
  return places > 0 && spec.canvases?.workflowAfter === undefined;
}
