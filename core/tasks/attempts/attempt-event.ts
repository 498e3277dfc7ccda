// The format, timing and limits of attempt events: the reports that a worker writes to Redis when an attempt of a task
// starts or ends. The engine follows the tasks of a run by them, and the operator aggregates them into statistics.
import type { CanvasLinks } from './jobs/canvas-links.ts';

/**
 * What a worker of a pool reports about one attempt, which is one delivery of one message. It never contains arguments
 * or results. The Python runtime writes the same format (`python/arpeggio_launcher/attempts/`).
 */
export interface AttemptEvent {
  /** Must be the first key in the JSON, which is how an event is distinguished from a task result. */
  readonly attempt: AttemptState;
  readonly id: string;
  /**
   * The encoded id of the step that the task runs for. Set only if it differs from `id`, because `id` is a client id or
   * the task replaces the step.
   */
  readonly stepId?: string;
  /** The `parent_id` of the message: the task that sent it, if one did. */
  readonly parentId?: string;
  /** The task's place in a native canvas. Only Celery workers write it, and not for the steps of a run. */
  readonly canvas?: CanvasLinks;
  /** The task's position in its native group, from 0. */
  readonly groupIndex?: number;
  readonly task: string;
  readonly queue: string;
  /** The worker's Celery nodename, which ends with the name of its pod. */
  readonly worker: string;
  readonly retries: number;
  /** In cluster time, as the worker knows it. Of two events about one task, the one whose attempt began later wins. */
  readonly beganAtMs: number;
  readonly endedAtMs?: number;
  /** The eta of the message, if it has one. */
  readonly dueAtMs?: number;
  /** `Raised`, `Broken`, `Retrying`, `Rejected`: the exception and the start of its message. `Stopped`: Celery's reason. */
  readonly error?: string;
  /** `Retrying`: when the task is due again. */
  readonly untilMs?: number;
  /** `Replaced`: the name of the replacing task, or `celery.chain`, `celery.group` or `celery.chord`. */
  readonly replacedBy?: string;
  /**
   * Set if the task was a duplicate and did not run: the id of the primary call whose outcome it got
   * (`core/celery/headers/merged-call.ts`).
   */
  readonly mergedInto?: string;
  /** Set for a call of a task that batches single calls, also if the call was alone. */
  readonly batch?: AttemptBatch;
}

/** The batch of single calls in which an attempt began. Each of its calls reports it. */
export interface AttemptBatch {
  /** The number of calls when the batch was formed. */
  readonly size: number;
  /** The largest batch that the task declares. */
  readonly limit: number;
  /** How long the worker held this call before the batch began. */
  readonly heldMs: number;
  /** The worker's own lower limit, since a batch timed out although its calls then succeeded alone. */
  readonly reducedTo?: number | undefined;
  /** Set once a run of the whole batch has decided nothing, so that its calls run again. */
  readonly isSplit?: true;
  /** Grows with each further run of the batch. The changed event restarts the operator's clock for a step's `timeLimit`. */
  readonly reruns?: number;
}

/**
 * The kind of an attempt event. The less obvious ones:
 * - `Unstored`: the task ended, and its settings forbid the worker to store a result.
 * - `Requeued`: the task returned its message to the queue.
 * - `Stopped`: the task was revoked or had expired.
 * - `Broken`: the task raised within the replacement of a step, so the replacement cannot continue.
 */
export type AttemptState = keyof typeof eventTtlMs;

const shortTtlMs = 15_000;
const dayMs = 86_400_000;

/**
 * How long the latest event about a task of a Workflow can be looked up by the task's id. A worker repeats `Begun`
 * while the task runs, so that event exists exactly as long as the worker is alive. Events that decide a step's outcome
 * are retained much longer.
 */
export const eventTtlMs = {
  Begun: shortTtlMs,
  Returned: shortTtlMs,
  Raised: shortTtlMs,
  Retrying: shortTtlMs,
  Requeued: shortTtlMs,
  Unstored: dayMs,
  Ignored: dayMs,
  Rejected: dayMs,
  Broken: dayMs,
  Stopped: dayMs,
  Replaced: 7 * dayMs,
} as const;

export const eventTimes = {
  /** How long events are buffered to form a batch. An event that changes a step is written immediately. */
  batchMs: 250,
  /** Delay before `Begun` is reported. A shorter task has a result before anybody could see it running. */
  reportBegunAfterMs: 1_000,
  repeatBegunMs: 3_000,
  /** Interval at which a busy worker writes a snapshot: the list of all attempts that it is running. */
  snapshotIntervalMs: 10_000,
} as const;

export const eventLimits = {
  errorCharacters: 200,
  inBatch: 500,
  /** A worker that runs more attempts than this writes no snapshot. */
  inSnapshot: 2_000,
  /**
   * A longer traceback is truncated to the side with the innermost frame: the end in Python, the start in JavaScript.
   */
  tracebackCharacters: 3_000,
  /**
   * Maximum number of tracebacks that a worker reports between two snapshots: in total, and per task and error type.
   */
  tracebacks: 40,
  tracebacksOfKind: 10,
  /**
   * Maximum number of events that a worker buffers while Redis is unavailable. Beyond it, the worker drops those that
   * decide no step.
   */
  waiting: 20_000,
  /** Maximum size of all unread batches of a connection. The oldest are dropped. */
  recordBytes: 4 * 1024 * 1024,
} as const;

/** The error of a `Requeued` attempt whose worker was stopping. */
export const interruptedError = "Interrupted('the task requeued itself because its worker was stopping')";

/** The error of a `Requeued` attempt that was lost with a server of its pod. */
export const serverLostError = "WorkerLost('a server of the pod went down while the task was running')";

/** Begins the error of a `Requeued` attempt that an API has refused. The launcher's `throttle.py` has the same phrase. */
export const throttledErrorPrefix = 'throttled by ';

/** The tasks that replace a step of a Workflow have this header. Its value is the id of the step's task. */
export const replacesHeader = 'arpeggio_replaces';

export function isAttemptEventText(text: string): boolean {
  return text.startsWith('{"attempt":');
}

/** Parses an attempt event. Returns undefined for any other text, and for a state that this version does not know. */
export function decodeAttemptEvent(text: string | undefined): AttemptEvent | undefined {
  if (text === undefined || !isAttemptEventText(text)) return undefined;
  try {
    const event = JSON.parse(text) as Partial<Record<keyof AttemptEvent, unknown>>;
    const isKnown = typeof event.attempt === 'string' && Object.hasOwn(eventTtlMs, event.attempt);
    const isWellFormed = typeof event.worker === 'string' && ['string', 'undefined'].includes(typeof event.error);
    return isKnown && isWellFormed ? (event as AttemptEvent) : undefined;
  } catch {
    return undefined;
  }
}
