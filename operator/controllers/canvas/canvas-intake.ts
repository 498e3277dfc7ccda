import type { CanvasBound } from '#core/resources/takes-canvases-reasons.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { MOST_CANVASES, type WaitingMessage } from '#io/brokers/canvas-broker.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Requeue } from '../../control/controller.ts';
import { wireNameOf } from '../../observed/routed-queue.ts';
import type { ControllerDeps } from '../controller-deps.ts';
import type { CanvasLoads } from './canvas-loads.ts';
import type { CanvasPorts } from './canvas-ports.ts';
import { roomOf, type Loads, type Room } from './canvas-room.ts';
import { InnerCanvases } from './inner-canvases.ts';
import { takeCanvases, type Taken } from './take-canvas.ts';

/** How many Workflow objects of a queue are made at once. */
const objectsAtOnce = 8;
const lookAgainMs = 250;
/** Canvases that come in quick succession are taken together, which costs much less for each. */
const gatherMs = 20;
/** A canvas for which the engine has no room is read again after this long, because it may have left its queue. */
const blockedForMs = 5_000;

interface Pass {
  readonly queue: TaskQueue;
  readonly ports: CanvasPorts;
  readonly inner: InnerCanvases;
}

/** Takes from each queue for canvases what it has room for, and says which bound holds back the rest. */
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
    const [key, room] = [keyOf(queue), roomOf(queue, loads, 'Any')];
    const pass = { queue, ports, inner: this.#innerOf(queue, ports) };
    try {
      if (room.runs > 0 && !this.#isBlocked(pass, room)) return await this.#takeOldest(pass, room);
      if (room.bound !== undefined) this.#bounds.set(key, room.bound);
      return await this.#takeInner(pass, roomOf(queue, loads, 'Inner'));
    } catch (error) {
      if (isKubeError(error, 'Forbidden')) this.#bounds.set(key, 'WorkflowsForbidden');
      throw error;
    } finally {
      const { isUnsearched, handedOut } = pass.inner;
      const bound = room.lacksMemory ? 'OperatorFull' : this.#bounds.get(key);
      this.#deps.canvasHolds.note(key, { bound, isUnsearched, handedOut: handedOut.count });
    }
  }

  /** Call it when no canvases are taken from a queue any more. */
  forget(key: string): void {
    this.#inner.get(key)?.close();
    for (const each of [this.#inner, this.#bounds, this.#blockedUntilMs]) each.delete(key);
    this.#deps.canvasHolds.note(key, undefined);
  }

  #innerOf(queue: TaskQueue, { canvases }: CanvasPorts): InnerCanvases {
    const known = this.#inner.get(keyOf(queue));
    if (known?.canvases === canvases && known.wireName === wireNameOf(queue)) return known;
    known?.close();
    const inner = new InnerCanvases(queue, canvases, this.#deps, this.#inner);
    this.#inner.set(keyOf(queue), inner);
    return inner;
  }

  #isBlocked({ queue, inner }: Pass, { engineRuns }: Room): boolean {
    if (engineRuns > 0) this.#blockedUntilMs.delete(keyOf(queue));
    const untilMs = this.#blockedUntilMs.get(keyOf(queue));
    return untilMs !== undefined && (inner.isWorn || this.#deps.timers.nowMs() < untilMs);
  }

  async #takeOldest(pass: Pass, room: Room): Promise<Requeue | undefined> {
    const { queue, ports } = pass;
    const [key, most] = [keyOf(queue), mostAtOnce(queue, room)];
    const waiting = await ports.canvases.oldest(wireNameOf(queue), most);
    const taken = await this.#take(waiting, pass, room);
    if (taken.includes('NoRoom')) {
      if (room.bound !== undefined) this.#bounds.set(key, room.bound);
      this.#blockedUntilMs.set(key, this.#deps.timers.nowMs() + blockedForMs);
      return { requeueAfterMs: 0 };
    }
    this.#blockedUntilMs.delete(key);
    if (waiting.length < most || !isTight(this.#bounds.get(key), room)) this.#bounds.delete(key);
    if (waiting.length === 0) return this.#awaitMessage(pass, room);
    if (taken.includes('Waits')) return { requeueAfterMs: lookAgainMs };
    return { requeueAfterMs: makesObjects(queue, room) ? 0 : restAfter(waiting.length) };
  }

  #awaitMessage(pass: Pass, room: Room): Requeue | undefined {
    const { queue, ports, inner } = pass;
    inner.noteEmpty();
    if (!makesObjects(queue, room)) ports.canvases.onMessage?.(wireNameOf(queue), () => this.#wake(keyOf(queue)));
    return this.#lookAgain(pass);
  }

  /** The runs that hold the room of a full queue may wait for canvases that stand anywhere in it. */
  async #takeInner(pass: Pass, room: Room): Promise<Requeue | undefined> {
    const { queue, inner } = pass;
    const found = await inner.next(queue, mostAtOnce(queue, room));
    const taken = await this.#take(await Promise.all(found.map((each) => each.open())), pass, room);
    if (taken.includes('NoRoom')) return { requeueAfterMs: blockedForMs };
    if (taken.includes('Waits')) return { requeueAfterMs: lookAgainMs };
    const requeueAfterMs = found.length > 0 ? 0 : inner.restMs;
    return requeueAfterMs === undefined ? this.#lookAgain(pass) : { requeueAfterMs };
  }

  async #take(waiting: readonly WaitingMessage[], pass: Pass, room: Room): Promise<readonly Taken[]> {
    if (waiting.length === 0) return [];
    const { queue, ports, inner } = pass;
    const left = { places: Math.min(room.places, waiting.length), isEngineFull: room.engineRuns <= 0 };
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
   * A queue is looked at when its depth changes. If the last reading still counts the messages that were taken since, a new
   * message in their place is no change.
   */
  #lookAgain({ queue, inner }: Pass): Requeue | undefined {
    const reading = this.#deps.depths.get({ namespace: queue.metadata.namespace, name: queue.spec.connection });
    const waiting = (reading?.waiting.get(wireNameOf(queue)) ?? 0) + inner.handedOut.count;
    return waiting === 0 ? undefined : { requeueAfterMs: lookAgainMs };
  }
}

/** The sender of a lone canvas may wait for its end and then send the next, which must not wait for company. */
function restAfter(taken: number): number {
  return taken === 1 || taken === MOST_CANVASES ? 0 : gatherMs;
}

function mostAtOnce(queue: TaskQueue, room: Room): number {
  return Math.min(room.runs, makesObjects(queue, room) ? objectsAtOnce : MOST_CANVASES);
}

/** A backlog that moves up by a few places at a time is still held back. */
function isTight(bound: CanvasBound | undefined, { runs, engineRuns }: Room): boolean {
  if (bound === 'MaxRunning') return runs <= MOST_CANVASES;
  return bound !== 'WorkflowsForbidden' && engineRuns <= MOST_CANVASES;
}

function makesObjects({ spec }: TaskQueue, { places }: Room): boolean {
  return places > 0 && spec.canvases?.workflowAfter === undefined;
}
