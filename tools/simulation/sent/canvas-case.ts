import type { Publisher } from '../servers/fake-redis.ts';
import type { SentCanvas } from './sent-canvas.ts';

/** What the user does to a canvas, besides sending it. */
export interface CanvasFate {
  /** The task that fails until the user retries the run. */
  readonly failing: string | undefined;
  readonly isRetried: boolean;
  readonly isCancelled: boolean;
  readonly isPromoted: boolean;
}

/** A message of a task, as it reached its queue. */
export interface Pushed {
  readonly task: string;
  /** On the wire. */
  readonly id: string;
  /** The id that the engine knows it by. */
  readonly stepId: string;
  readonly runUid: string;
  readonly round: number;
  readonly attempt: number;
  readonly by: Publisher;
  /** Virtual time. `dueAtMs` is later if the message has an eta. */
  readonly atMs: number;
  readonly dueAtMs: number;
}

/** The body of a task has run to its end. */
export interface Executed {
  readonly task: string;
  readonly hasSucceeded: boolean;
  /** Redis had the result of an earlier execution. */
  readonly wasStored: boolean;
  readonly atMs: number;
}

/** One canvas that the client sent, and all that was seen of it. */
export class CanvasCase {
  readonly id: string;
  readonly canvas: SentCanvas;
  readonly fate: CanvasFate;
  readonly pushed: Pushed[] = [];
  /** By the canvas's id and by given ids: the last text that Redis announced, as a waiting client hears it. */
  readonly heard = new Map<string, string>();
  readonly executed: Executed[] = [];
  /** Requests of the user that were accepted. He makes each once. */
  readonly asked = new Set<'Workflow' | 'Cancel' | 'Retry'>();
  /** Virtual time. */
  sentAtMs = Infinity;
  /** When its Workflow first had a status. */
  shownAtMs = Infinity;
  /** When it was first seen to have ended as it should, by its client or in the status of its Workflow. */
  endedAtMs = Infinity;
  /** When a Redis lost all or the last part of its data since it was sent. */
  readonly lossesAtMs: number[] = [];
  /** Redis lost data before the first message of a task was sent. */
  wasUnbegunAtLoss = false;
  /** Redis had its record, and has lost it. */
  hasLostRecord = false;
  /** The states in which its record was seen. */
  readonly recordStates = new Set<string>();
  /** Writes at the API server: of its Workflow, and of events about it. */
  writes = 0;

  constructor(id: string, canvas: SentCanvas, fate: CanvasFate) {
    this.id = id;
    this.canvas = canvas;
    this.fate = fate;
  }

  get name(): string {
    return `canvas-${this.id}`;
  }

  /** Its name, and what the names of its tasks begin with. */
  get label(): string {
    return `${this.name} (${this.canvas.tasks[0]?.task.split('.')[0] ?? ''})`;
  }

  /** The tasks at whose end this one may be sent. The errback of a chord's body is also called if its header fails. */
  causesOf(name: string): readonly string[] {
    const { needs, handler } = this.canvas.tasks.find(({ task }) => task === name)!;
    const header = handler === 'link_error' ? this.causesOf(needs[0]!) : [];
    return header.length > 1 ? [...needs, ...header] : needs;
  }

  executionsOf(task: string): readonly Executed[] {
    return this.executed.filter((each) => each.task === task);
  }

  /** The state in which its client must find it in the end. */
  get expectedEnd(): 'SUCCESS' | 'FAILURE' | 'REVOKED' {
    const { isCancelled, failing, isRetried } = this.fate;
    if (isCancelled) return 'REVOKED';
    return failing === undefined || isRetried ? 'SUCCESS' : 'FAILURE';
  }

  /** Redis lost data after its end, and the operator has told that end again from its status alone. */
  get isToldWithoutResult(): boolean {
    const isFromStatus = /"exc_module": ?"arpeggio"/.test(this.heard.get(this.id) ?? '');
    return isFromStatus && this.lossesAtMs.some((atMs) => atMs >= this.endedAtMs);
  }

  /** Redis lost data while only Redis knew of the canvas. */
  get mayBeLost(): boolean {
    return this.lossesAtMs.some((atMs) => atMs <= this.shownAtMs);
  }
}
