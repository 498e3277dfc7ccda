// Searches a full canvas queue (a TaskQueue to which Celery clients send whole canvases) for child canvases: those that
// tasks of the queue's own runs have sent. They must start despite the limit, because a parent that waits for its child
// would otherwise deadlock the queue. Signals pass the limit too, because they start no run. The search is throttled in time and memory.
import { signalTask } from '#core/runs/from-celery/signal-call.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import {
  CANVAS_BATCH_SIZE,
  type CanvasBroker,
  type FoundMessage,
  type PrefetchedMessages,
} from '#io/brokers/canvas-broker.ts';
import { messageId } from '#io/brokers/message-text.ts';
import { keyOf } from '#io/kube/object.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { isRunning } from '../canvas-runs/workflow-limits.ts';
import { wireNameOf } from '../observed/task-queues.ts';
import type { ControllerDeps } from '../controllers/controller-deps.ts';
import { parentRunsOf } from './parent-runs.ts';
import { textHeaderIn } from './read-canvas.ts';

/**
 * A search pauses for this multiple of the time that it took, so all searches use at most a fifth of the operator's
 * time.
 */
const pauseFactor = 4;
const maxPauseMs = 10_000;
/** The fraction of the operator's memory that all searches together may use. */
const memoryFraction = 1 / 16;

type Deps = Pick<ControllerDeps, 'engines' | 'canvasRuns' | 'reflectors' | 'timers' | 'config'>;

interface ChildCanvas {
  readonly message: FoundMessage;
  /** The names of the runs whose permit it may borrow. Undefined for a signal, which needs no permit. */
  readonly lenders: readonly string[] | undefined;
}

/** The incremental search of one queue. */
export class ChildCanvasSearch {
  readonly canvases: CanvasBroker;
  readonly wireName: string;
  readonly #deps: Deps;
  readonly #all: ReadonlyMap<string, ChildCanvasSearch>;
  /** The child canvases found so far, by message text, the oldest first. */
  readonly #found = new Map<string, ChildCanvas>();
  readonly #permitLoans = new PermitLoans();
  #foundBytes = 0;
  #dueMs = 0;
  /** Whether messages were examined while some runs were not loaded yet. The search must then start over. */
  #needsRescan = false;
  #hasSkipped = false;
  #state: 'More' | 'Done' | 'Stopped' | 'Worn' = 'Done';

  /** `all` has the searches of all queues, which share the time and memory budget. */
  constructor(queue: TaskQueue, canvases: CanvasBroker, deps: Deps, all: ReadonlyMap<string, ChildCanvasSearch>) {
    this.canvases = canvases;
    this.wireName = wireNameOf(queue);
    this.#deps = deps;
    this.#all = all;
  }

  get isSearchIncomplete(): boolean {
    return this.#hasSkipped || this.#state === 'Stopped' || this.isNearDeliveryLimit;
  }

  /** Whether the broker may drop a message if it is delivered to the search again. */
  get isNearDeliveryLimit(): boolean {
    return this.#state === 'Worn';
  }

  get handedOut(): PrefetchedMessages {
    return this.canvases.handedOut?.(this.wireName) ?? { count: 0, bytes: 0 };
  }

  /** How long until the search may continue. Undefined if there is nothing more to read now. */
  get pauseMs(): number | undefined {
    return this.#state === 'More' ? Math.max(0, this.#dueMs - this.#deps.timers.nowMs()) : undefined;
  }

  /** Searches the next page, and returns up to `maxCount` canvases that have borrowed a permit. */
  async next(queue: TaskQueue, maxCount: number): Promise<readonly FoundMessage[]> {
    if (this.#deps.timers.nowMs() < this.#dueMs) return [];
    await this.#search(queue);
    if (this.#found.size === 0) return [];
    const { timers } = this.#deps;
    const beganMs = timers.nowMs();
    const chosen = this.#choose(queue, maxCount);
    this.#dueMs = Math.max(this.#dueMs, timers.nowMs() + (timers.nowMs() - beganMs) * pauseFactor);
    return chosen;
  }

  #choose(queue: TaskQueue, maxCount: number): readonly FoundMessage[] {
    const isRunActive = runningIn(queue.metadata.namespace, this.#deps);
    this.#permitLoans.releaseFinished(isRunActive);
    const chosen: FoundMessage[] = [];
    for (const [text, { message, lenders }] of this.#found) {
      if (chosen.length >= Math.min(maxCount, CANVAS_BATCH_SIZE)) break;
      if (lenders === undefined) {
        chosen.push(message);
        continue;
      }
      const activeLenders = lenders.filter(isRunActive);
      const lender = activeLenders.find((name) => this.#permitLoans.isFree(name));
      if (activeLenders.length === 0) this.forget(text);
      if (lender === undefined) continue;
      this.#permitLoans.lend(lender, workflowNameOf(messageId(text) ?? ''));
      chosen.push(message);
    }
    return chosen;
  }

  /** Call it for each message that has left the queue. */
  forget(text: string): void {
    if (this.#found.size > 0 && this.#found.delete(text)) this.#foundBytes -= text.length;
  }

  markEmpty(): void {
    this.#clear();
    this.#state = 'Done';
  }

  close(): void {
    this.canvases.endSearch?.(this.wireName);
  }

  #clear(): void {
    this.#found.clear();
    this.#foundBytes = 0;
    this.#hasSkipped = false;
  }

  async #search(queue: TaskQueue): Promise<void> {
    const { timers } = this.#deps;
    const knewAllRuns = this.#knowsAllRuns(queue);
    const fromStart = knewAllRuns && this.#needsRescan;
    const hasMemory = this.#hasMemory();
    const page = await this.canvases.search?.(this.wireName, { fromStart, fetchesMore: hasMemory });
    if (page === undefined) return;
    const beganMs = timers.nowMs();
    if (page.isAnew) this.#clear();
    for (const message of page.messages) this.#examine(message, queue);
    if (fromStart) this.#needsRescan = false;
    if (page.messages.length > 0 && !(knewAllRuns && this.#knowsAllRuns(queue))) this.#needsRescan = true;
    this.#state = stateAfter(page.messages.length > 0, hasMemory, page.isNearDeliveryLimit === true);
    const busy = [...this.#all.values()].filter((each) => each.#state === 'More').length;
    this.#dueMs = timers.nowMs() + Math.min(maxPauseMs, (timers.nowMs() - beganMs) * pauseFactor * busy);
  }

  #examine(message: FoundMessage, { metadata: { namespace, name } }: TaskQueue): void {
    const { text } = message;
    const onSkipped = (): void => void (this.#hasSkipped = true);
    const parents = parentRunsOf(text, namespace, this.#deps, onSkipped).filter(({ queue }) => queue === name);
    const isSignal = text.includes(signalTask) && textHeaderIn(text, 'task') === signalTask;
    if (parents.length === 0 && !isSignal) return;
    this.forget(text);
    this.#found.set(text, { message, lenders: isSignal ? undefined : parents.map((run) => run.name) });
    this.#foundBytes += text.length;
  }

  #knowsAllRuns({ metadata: { namespace }, spec }: TaskQueue): boolean {
    const ref = { namespace, name: spec.connection };
    return this.#deps.canvasRuns.isLoaded(ref) && this.#deps.engines.held(ref) !== undefined;
  }

  /** A search may use no more memory than remains of the shared budget. */
  #hasMemory(): boolean {
    const bytesOf = (each: ChildCanvasSearch): number => Math.max(each.#foundBytes, each.handedOut.bytes);
    const used = [...this.#all.values()].reduce((sum, each) => sum + bytesOf(each), 0);
    return bytesOf(this) < this.#deps.config.memoryBytes * memoryFraction - used;
  }
}

function stateAfter(
  hasRead: boolean,
  hasMemory: boolean,
  isNearDeliveryLimit: boolean,
): 'More' | 'Done' | 'Stopped' | 'Worn' {
  if (isNearDeliveryLimit) return 'Worn';
  if (hasRead) return 'More';
  return hasMemory ? 'Done' : 'Stopped';
}

function runningIn(namespace: string, { canvasRuns, reflectors }: Deps): (name: string) => boolean {
  const expected = new Set(reflectors.workflows.expected.list().map(keyOf));
  const known = new Map<string, boolean>();
  const checkRunning = (name: string): boolean => {
    const key = `${namespace}/${name}`;
    const workflow = canvasRuns.workflowAt(key);
    return workflow === undefined ? expected.has(key) : isRunning(workflow);
  };
  return (name) => known.get(name) ?? known.set(name, checkRunning(name)).get(name) === true;
}

/**
 * Tracks which runs of a TaskQueue at its limit on running canvases have lent their permit (their right to run under
 * that limit) to a child canvas that one of their tasks sent. A run lends to one child at a time, and the child may
 * lend the permit on. So nested canvases finish, and a task that sends a thousand canvases still respects the queue's
 * limit.
 */
export class PermitLoans {
  /** The name of the borrowing run, by the name of the lending run. */
  readonly #loans = new Map<string, string>();

  isFree(lender: string): boolean {
    return !this.#loans.has(lender);
  }

  lend(lender: string, borrower: string): void {
    this.#loans.set(lender, borrower);
  }

  /** Returns a permit to its lender once none of the runs that it was passed on to is running. */
  releaseFinished(isRunning: (name: string) => boolean): void {
    const before = new Map(this.#loans);
    this.#loans.clear();
    for (const [lender, first] of before) {
      let borrower: string | undefined = isRunning(lender) ? first : undefined;
      // Clients choose the ids, so the loans may form a cycle.
      for (let stepsLeft = before.size; borrower !== undefined && !isRunning(borrower); stepsLeft -= 1)
        borrower = stepsLeft > 0 ? before.get(borrower) : undefined;
      if (borrower !== undefined) this.#loans.set(lender, borrower);
    }
  }
}
