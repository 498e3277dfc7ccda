/**
 * What a worker of a pool reports about one attempt that it has: one delivery of one message. It never holds arguments
 * or results. Both runtimes write this format (`python/arpeggio_launcher/attempts/` is the other one).
 */
export interface AttemptNote {
  /** Comes first, so that the text of a note can be told from that of a result. */
  readonly attempt: AttemptState;
  readonly id: string;
  /** The encoded id of the step that it works for, unless that is `id`: a client gave that, or it replaces the step. */
  readonly stepId?: string;
  readonly task: string;
  readonly queue: string;
  /** The nodename of the worker, which ends with the name of its pod. */
  readonly worker: string;
  readonly retries: number;
  /** By the worker's clock. Of two notes about one task, that of the attempt that began later counts. */
  readonly beganAtMs: number;
  readonly endedAtMs?: number;
  /** The eta of its message, if that has one. */
  readonly dueAtMs?: number;
  /** `Raised`, `Broken`, `Retrying`, `Rejected`: the exception and the start of its message. `Stopped`: Celery's reason. */
  readonly error?: string;
  /** `Retrying`: when the task is due again. */
  readonly untilMs?: number;
  /** `Replaced`: the name of the task, or `celery.chain`, `celery.group` or `celery.chord`. */
  readonly replacedBy?: string;
  /** The task was not called: its message has ended as this survivor has (`core/celery/merged-call.ts`). */
  readonly mergedInto?: string;
}

/**
 * `Unstored`: the task ended, and its settings forbid the worker to store a result. `Requeued`: the task put its message
 * back. `Stopped`: it was revoked or had expired. `Broken`: it raised within the replacement of a step, which so cannot go on.
 */
export type AttemptState = keyof typeof keptMs;

const briefMs = 15_000;
const dayMs = 86_400_000;

/**
 * For how long the latest note about a task of a Workflow can be looked up by its id. A worker repeats `Begun` while the
 * task runs, so that note is there exactly as long as its holder lives. Notes that decide a step are kept for long.
 */
export const keptMs = {
  Begun: briefMs,
  Returned: briefMs,
  Raised: briefMs,
  Retrying: briefMs,
  Requeued: briefMs,
  Unstored: dayMs,
  Ignored: dayMs,
  Rejected: dayMs,
  Broken: dayMs,
  Stopped: dayMs,
  Replaced: 7 * dayMs,
} as const;

export const noteTimes = {
  /** Notes wait this long for others, unless one of them changes a step. */
  batchMs: 250,
  /** A shorter task has a result before anybody could see that it runs. */
  tellBegunAfterMs: 1_000,
  repeatBegunMs: 3_000,
  /** A busy worker lists all attempts that it runs so often. */
  rollCallMs: 10_000,
} as const;

export const noteLimits = {
  errorCharacters: 200,
  inBatch: 500,
  /** A worker that runs more attempts lists none. */
  inRollCall: 2_000,
  /** The end of a longer traceback is kept in Python, and its start in JavaScript: there is the innermost frame. */
  tracebackCharacters: 3_000,
  /** Between two roll calls a worker notes so many tracebacks, and so many for one task and type of error. */
  tracebacks: 40,
  tracebacksOfKind: 10,
  /** While Redis is away, a worker keeps so many notes. It then drops those that decide nothing. */
  waiting: 20_000,
  /** All batches of a connection together. The oldest are dropped. */
  recordBytes: 4 * 1024 * 1024,
} as const;

/** The tasks that replace a step of a Workflow have this header. Its value is the id of the step's task. */
export const replacesHeader = 'arpeggio_replaces';

export function isNoteText(text: string): boolean {
  return text.startsWith('{"attempt":');
}

/** Undefined for anything but a note whose state this version knows. */
export function decodeNote(text: string | undefined): AttemptNote | undefined {
  if (text === undefined || !isNoteText(text)) return undefined;
  try {
    const note = JSON.parse(text) as Partial<Record<keyof AttemptNote, unknown>>;
    const isKnown = typeof note.attempt === 'string' && Object.hasOwn(keptMs, note.attempt);
    const isWhole = typeof note.worker === 'string' && ['string', 'undefined'].includes(typeof note.error);
    return isKnown && isWhole ? (note as AttemptNote) : undefined;
  } catch {
    return undefined;
  }
}
