import { planOf } from '#core/canvas/compile.ts';
import { normalise } from '#core/canvas/normalise.ts';
import type { Plan } from '#core/canvas/plan.ts';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import type { AdvanceRequest, StoredRun } from '#core/workflow/state/advance.ts';
import { decodeCheckpoint } from '#core/workflow/recovery/checkpoint.ts';
import { slotStateAt } from '#core/workflow/state/slots.ts';
import { parseWorkflowSpec } from '#core/resources/parse-workflow-spec.ts';
import { everyElement, tasksOf, type Canvas, type Element, type Task } from '../canvas/canvas.ts';
import { usualQueue } from '../queues.ts';
import { specText } from '../canvas/spec-text.ts';

/** The failed task as a carrier names it to an unmodified worker. */
export interface Told {
  readonly task: string;
  readonly args: readonly string[];
  readonly kwargs: string;
}

/** Items that one worker calls a task with, one after the other. */
export interface Chunk {
  readonly by: string;
  readonly items: readonly string[];
}

/** One run of one task's body, as its author would see it; of a chunk, all runs of it. */
export interface Execution {
  readonly task: string;
  readonly step: number;
  readonly member: number;
  readonly round: number;
  readonly attempt: number;
  readonly args: readonly string[];
  readonly kwargs: string;
  readonly succeeded: boolean;
  /** The result's text, or the exception's; of what asked to be called again, nothing. */
  readonly text: string;
  readonly told?: Told;
  readonly chunk?: Chunk;
}

/** A message that reached a queue. */
export interface Sent {
  readonly step: number;
  readonly member: number;
  readonly round: number;
  readonly attempt: number;
  readonly queue: string;
  /** Which change of the run store sent it. */
  readonly change: number;
  /** Times that Redis had lost data of its run by then. */
  readonly losses: number;
  /** The same when it was put into an outbox, if it was. It may wait there while Redis forgets. */
  readonly lossesWhenMade?: number | undefined;
  /** Virtual time. */
  readonly atMs: number;
  /** An operator, or a server that it needs, had failed shortly before, or still did. */
  readonly isHindered: boolean;
}

/** An attempt that made a further one due. */
export interface Again {
  readonly atMs: number;
  /** With its worker; else it failed. */
  readonly isLost: boolean;
}

export function attemptKey(round: number, slot: number, attempt: number): string {
  return `${round}.${slot}.${attempt}`;
}

/** One Workflow that a user submitted, and all that was seen of it. */
export class WorkflowCase {
  readonly canvas: Canvas;
  readonly spec: string;
  readonly tasks: ReadonlyMap<string, Task>;
  /** By the number of their step. */
  readonly elements: readonly Element[];
  readonly executions: Execution[] = [];
  readonly sent: Sent[] = [];
  /** Messages as workers took them. */
  readonly claims: Sent[] = [];
  /** By slot: the change that recorded its end. */
  readonly endedAt = new Map<number, number>();
  /** By slot: when that was, in virtual time. */
  readonly endedAtMs = new Map<number, number>();
  /** By `attemptKey`: what made that attempt due. */
  readonly again = new Map<string, Again>();
  /** By slot: the text that was recorded last, wherever it is now. */
  readonly keptEver = new Map<number, JsonText>();
  /** From its beginning. */
  deadlineMs: number | undefined;
  /** Until when it was suspended: Infinity while it is, and -Infinity if it never was. */
  resumedAtMs = -Infinity;
  /** Where its tasks go. */
  queue = usualQueue;
  /** It takes nothing from the cache. */
  noCache = false;
  uid = '';
  key = '';
  /** When the user took it away. */
  deletedAtMs = -Infinity;
  /** When the user asked for it to be cancelled. */
  cancelAskedAtMs = Infinity;
  /** The `retryFailed` that the user asks for. */
  retryFailed = 0;
  /** The generation of the spec that asked for it. */
  retriedAtGeneration = 0;
  /** What its status last said; undefined while it goes on. */
  finished: { readonly state: string; readonly atMs: number; readonly losses: number } | undefined;
  /** Its run as it was last changed. */
  stored: StoredRun | undefined;
  /** The same when its end was shown. */
  storedAtEnd: StoredRun | undefined;
  /** The same when it had ended and was written back after a loss of data. */
  endedBeforeLoss: StoredRun | undefined;
  /** When Redis lost data that may have been its run's. */
  readonly lossesAtMs: number[] = [];
  /** The latest checkpoint in its status. */
  checkpoint: string | undefined;
  /** Slots of tasks that its status showed as succeeded when Redis lost data, and whose results nothing needs. */
  readonly doneBeforeLoss = new Set<number>();
  /** An operator looked for its run and found nothing. */
  wasMissed = false;
  /** `losses` when its run was last written back. */
  lossesWhenRestored: number | undefined;
  /** Its run was written back while two operators may have led. */
  wasRestoredAmongLeaders = false;
  /** How many of `sent` there were when its run was written back a second time after one loss. */
  sentBeforeReplaced = 0;
  /** Its run each time that it was written back. */
  readonly restored: StoredRun[] = [];
  /** When its run was first begun. */
  begunAtMs = Infinity;
  #plan: Plan | undefined;

  constructor(canvas: Canvas, more: object = {}) {
    this.canvas = canvas;
    this.spec = specText(canvas, more);
    this.tasks = tasksOf(canvas);
    this.elements = everyElement(canvas);
  }

  /** What a change says of texts that are kept. */
  noteKept({ records, publishes }: Pick<AdvanceRequest, 'records' | 'publishes'>): void {
    for (const { at } of [...records, ...publishes]) this.keptEver.delete(at);
    for (const { at, keep } of records) if (keep !== undefined) this.keptEver.set(at, keep);
  }

  get losses(): number {
    return this.lossesAtMs.length;
  }

  recordLoss(atMs: number): void {
    this.lossesAtMs.push(atMs);
    const slots = decodeCheckpoint(this.checkpoint ?? '', this.uid)?.slots ?? new Uint8Array();
    // Members of maps are left out: they begin anew when their list is computed again.
    for (const [at, step] of this.plan.steps.entries()) {
      const isUnneeded = step.kind === 'Task' && step.map === -1 && !step.valueWanted;
      if (isUnneeded && slotStateAt(slots, at) === 'Succeeded') this.doneBeforeLoss.add(at);
    }
  }

  /** What made each attempt of a round due, from the second one up to `attempt`. */
  causesOf({ round, attempt }: Pick<Sent, 'round' | 'attempt'>, slot: number): readonly (Again | undefined)[] {
    return Array.from({ length: attempt }, (_, nth) => this.again.get(attemptKey(round, slot, nth + 1)));
  }

  get isDeleted(): boolean {
    return this.deletedAtMs !== -Infinity;
  }

  /** As the product plans it: only to find the slot of a step. */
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
