// The oracle's record of one canvas that the simulated Celery client sends: what is planned for it, and every message,
// execution and result that was observed.
import type { Publisher } from '../servers/fake-redis.ts';
import type { SentCanvas } from './sent-canvas.ts';

/** What is planned for a canvas after it is sent: a failure, and the user's requests. */
export interface CanvasScenario {
  /** The task that fails until the user retries the run. */
  readonly failing: string | undefined;
  readonly isRetried: boolean;
  readonly isCancelled: boolean;
  readonly isPromoted: boolean;
}

/** A message of a task, as it reached its queue. */
export interface PublishedMessage {
  readonly task: string;
  /** The task id in the message. */
  readonly id: string;
  /** The encoded id, by which the engine knows the task. */
  readonly stepId: string;
  readonly runUid: string;
  readonly round: number;
  readonly attempt: number;
  readonly by: Publisher;
  /** Virtual time. `dueAtMs` is later if the message has an eta. */
  readonly atMs: number;
  readonly dueAtMs: number;
}

/** An execution of a task's body that ran to its end. */
export interface CompletedExecution {
  readonly task: string;
  readonly hasSucceeded: boolean;
  /** Whether Redis had the result of an earlier execution. */
  readonly wasStored: boolean;
  readonly atMs: number;
}

export class CanvasCase {
  readonly id: string;
  readonly canvas: SentCanvas;
  readonly fate: CanvasScenario;
  readonly pushed: PublishedMessage[] = [];
  /** The last result that Redis published, as a waiting client receives it, by the canvas's id and by client ids. */
  readonly heard = new Map<string, string>();
  readonly executed: CompletedExecution[] = [];
  /** The user's requests that were accepted. Each is made once. */
  readonly asked = new Set<'Workflow' | 'Cancel' | 'Retry'>();
  /** Virtual time. */
  sentAtMs = Infinity;
  /** When its Workflow first had a status. */
  shownAtMs = Infinity;
  /** When its client, or the status of its Workflow, first showed the expected end. */
  endedAtMs = Infinity;
  /** When a Redis lost some or all of its data since the canvas was sent. */
  readonly lossesAtMs: number[] = [];
  /** Whether Redis lost data before the first message of a task was sent. */
  wasUnbegunAtLoss = false;
  /** Whether Redis had its record, and has lost it. */
  hasLostRecord = false;
  /** The states in which its record was seen. */
  readonly recordStates = new Set<string>();
  /** The number of writes at the API server: of its Workflow, and of Events about it. */
  writes = 0;

  constructor(id: string, canvas: SentCanvas, fate: CanvasScenario) {
    this.id = id;
    this.canvas = canvas;
    this.fate = fate;
  }

  get name(): string {
    return `canvas-${this.id}`;
  }

  /** Its name, and the prefix of the names of its tasks. */
  get label(): string {
    return `${this.name} (${this.canvas.tasks[0]?.task.split('.')[0] ?? ''})`;
  }

  /** The tasks at whose end this one may be sent. The errback of a chord's body is also called if its header fails. */
  causesOf(name: string): readonly string[] {
    const { needs, handler } = this.canvas.tasks.find(({ task }) => task === name)!;
    const header = handler === 'link_error' ? this.causesOf(needs[0]!) : [];
    return header.length > 1 ? [...needs, ...header] : needs;
  }

  executionsOf(task: string): readonly CompletedExecution[] {
    return this.executed.filter((each) => each.task === task);
  }

  /** The state in which its client must find it in the end. */
  get expectedEnd(): 'SUCCESS' | 'FAILURE' | 'REVOKED' {
    const { isCancelled, failing, isRetried } = this.fate;
    if (isCancelled) return 'REVOKED';
    return failing === undefined || isRetried ? 'SUCCESS' : 'FAILURE';
  }

  /** Whether Redis lost data after its end, and the operator has reported that end again from its status alone. */
  get isReportedWithoutResult(): boolean {
    const isFromStatus = /"exc_module": ?"arpeggio"/.test(this.heard.get(this.id) ?? '');
    return isFromStatus && this.lossesAtMs.some((atMs) => atMs >= this.endedAtMs);
  }

  /** Whether Redis lost data while the canvas was stored only there. */
  get mayBeLost(): boolean {
    return this.lossesAtMs.some((atMs) => atMs <= this.shownAtMs);
  }
}
