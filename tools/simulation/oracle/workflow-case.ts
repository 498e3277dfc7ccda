// The oracle's record of one simulated Workflow: its canvas, what the user requested, and every message, execution and
// data loss that was observed. The checkers read it.
import { epochMs } from '../kernel/timeline.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import type { AdvanceRequest, StoredRun } from '#core/runs/workflow/state/advance.ts';
import { decodeCheckpoint } from '#core/runs/workflow/recovery/checkpoint.ts';
import { slotStateAt } from '#core/runs/workflow/state/slots.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { everyElement, tasksOf, type Canvas, type Element, type Task } from '../canvas/canvas.ts';
import { defaultQueueName } from '../queue-names.ts';
import { specText } from '../canvas/spec-text.ts';

/** The failed task, as a carrier describes it to an unmodified Celery worker. */
export interface CarriedFailure {
  readonly task: string;
  readonly args: readonly string[];
  readonly kwargs: string;
}

/** The items with which one worker calls a task, one after the other. */
export interface Chunk {
  readonly by: string;
  readonly items: readonly string[];
}

/** One execution of a task's body, as its author would see it. For a chunk, all calls together. */
export interface Execution {
  readonly task: string;
  readonly step: number;
  readonly member: number;
  readonly round: number;
  readonly attempt: number;
  readonly args: readonly string[];
  readonly kwargs: string;
  readonly succeeded: boolean;
  /** The text of the result or the exception. Empty if the task retried itself. */
  readonly text: string;
  readonly told?: CarriedFailure;
  readonly chunk?: Chunk;
}

/** A message that reached a queue. */
export interface SentMessage {
  readonly step: number;
  readonly member: number;
  readonly round: number;
  readonly attempt: number;
  readonly queue: string;
  /** The number of the change of the run store that sent it. */
  readonly change: number;
  /** How often Redis had lost data of its run by then. */
  readonly losses: number;
  /** The same count when it was put into an outbox, if it was. Redis may lose data while it waits there. */
  readonly lossesWhenMade?: number | undefined;
  /** Virtual time. */
  readonly atMs: number;
  /** Whether an operator, or a server that it needs, had a fault at that time or shortly before. */
  readonly isAfterFault: boolean;
}

/** The end of an attempt that made a further one due. */
export interface AttemptCause {
  readonly atMs: number;
  /** Whether it was lost with its worker. Otherwise it failed. */
  readonly isLost: boolean;
}

export function attemptKey(round: number, slot: number, attempt: number): string {
  return `${round}.${slot}.${attempt}`;
}

export class WorkflowCase {
  readonly canvas: Canvas;
  readonly spec: string;
  readonly tasks: ReadonlyMap<string, Task>;
  /** By the number of their step. */
  readonly elements: readonly Element[];
  readonly executions: Execution[] = [];
  readonly sent: SentMessage[] = [];
  /** The messages that workers claimed. */
  readonly claims: SentMessage[] = [];
  /** By slot: the change that recorded its end. */
  readonly endedAt = new Map<number, number>();
  /** By slot: when that was, in virtual time. */
  readonly endedAtMs = new Map<number, number>();
  /** By `attemptKey`: why that attempt became due. */
  readonly again = new Map<string, AttemptCause>();
  /** By slot: the last result that was recorded, even if Redis no longer has it. */
  readonly lastRetained = new Map<number, JsonText>();
  /** Measured from the beginning of the run. */
  deadlineMs: number | undefined;
  /** Until when it was suspended: Infinity while it is, and -Infinity if it never was. */
  resumedAtMs = -Infinity;
  /** The queue of its tasks. */
  queue = defaultQueueName;
  /** Whether it takes nothing from the cache. */
  noCache = false;
  uid = '';
  key = '';
  /** When the user deleted it. */
  deletedAtMs = -Infinity;
  /** When the user requested its cancel. */
  cancelRequestedAtMs = Infinity;
  /** The `retryFailed` that the user has set. */
  retryFailed = 0;
  /** The generation of the spec that set it. */
  retriedAtGeneration = 0;
  /** The end that its status last showed. Undefined while it runs. */
  finished: { readonly state: string; readonly atMs: number; readonly losses: number } | undefined;
  /** Its stored run after the latest change. */
  stored: StoredRun | undefined;
  /** Its stored run when the status showed its end. */
  storedAtEnd: StoredRun | undefined;
  /** Its ended run as it was before it was restored after a data loss. */
  endedBeforeLoss: StoredRun | undefined;
  /** When Redis lost data that may have belonged to its run. */
  readonly lossesAtMs: number[] = [];
  /** The latest checkpoint in its status. */
  checkpoint: string | undefined;
  /** Slots of tasks that its status showed as succeeded when Redis lost data, and whose results nothing needs. */
  readonly doneBeforeLoss = new Set<number>();
  /** Whether an operator has looked for its run and found nothing. */
  wasMissed = false;
  /** `losses` when its run was last restored. */
  lossesWhenRestored: number | undefined;
  /** Whether its run was restored while two operators may have led. */
  wasRestoredAmongLeaders = false;
  /** The length of `sent` when its run was restored a second time after one loss. */
  sentBeforeReplaced = 0;
  /** Its stored run after each restore. */
  readonly restored: StoredRun[] = [];
  /** When its run was first begun. */
  begunAtMs = Infinity;
  /** Converts a time by the clock of its Redis into virtual time. */
  virtualMsOf = (redisMs: number): number => redisMs - epochMs;
  #plan: Plan | undefined;

  constructor(canvas: Canvas, more: object = {}) {
    this.canvas = canvas;
    this.spec = specText(canvas, more);
    this.tasks = tasksOf(canvas);
    this.elements = everyElement(canvas);
  }

  /** Records the results that a change retains or discards. */
  recordRetained({ records, publishes }: Pick<AdvanceRequest, 'records' | 'publishes'>): void {
    for (const { at } of [...records, ...publishes]) this.lastRetained.delete(at);
    for (const { at, keep } of records) if (keep !== undefined) this.lastRetained.set(at, keep);
  }

  get losses(): number {
    return this.lossesAtMs.length;
  }

  recordLoss(atMs: number): void {
    this.lossesAtMs.push(atMs);
    const slots = decodeCheckpoint(this.checkpoint ?? '', this.uid)?.slots ?? new Uint8Array();
    // Members of maps are left out: they begin anew when their list is computed again.
    for (const [at, step] of this.plan.steps.entries()) {
      const isUnneeded = step.kind === 'Task' && step.map === -1 && !step.isValueNeeded;
      if (isUnneeded && slotStateAt(slots, at) === 'Succeeded') this.doneBeforeLoss.add(at);
    }
  }

  /** Why each attempt of a round became due, from the second one up to `attempt`. */
  causesOf(
    { round, attempt }: Pick<SentMessage, 'round' | 'attempt'>,
    slot: number,
  ): readonly (AttemptCause | undefined)[] {
    return Array.from({ length: attempt }, (_, nth) => this.again.get(attemptKey(round, slot, nth + 1)));
  }

  get isDeleted(): boolean {
    return this.deletedAtMs !== -Infinity;
  }

  /** The product's plan of the spec. Used only to find the state slot of a step. */
  get plan(): Plan {
    this.#plan ??= planOfSpec(this.spec);
    return this.#plan;
  }
}

function planOfSpec(text: string): Plan {
  const spec = parseWorkflowSpec(parseJson(text));
  if (!spec.ok) throw new Error(`${spec.error.map(({ path, message }) => `${path}: ${message}`).join('; ')}: ${text}`);
  return planOf(normalise(spec.value));
}
