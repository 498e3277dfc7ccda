// Packs a worker's attempt events (a task has started or ended) into numbered batches, with a limited number of
// tracebacks. Periodically a batch also has a roll call: the list of all running attempts, which corrects for lost
// events.
import { noteLimits, noteTimes, type AttemptNote } from '#core/attempts/attempt-note.ts';
import type { NoteBatch, NoteWriter } from '#core/attempts/note-batch.ts';
import { cutText } from '#core/base/cut-text.ts';
import { defined } from '#core/base/defined.ts';

export interface NotedAttempt {
  readonly note: AttemptNote;
  readonly traceback: string | undefined;
}

type RunningAttempts = Pick<ReadonlyMap<unknown, NotedAttempt>, 'size' | 'values'>;

/** `python/arpeggio_launcher/attempts/batches.py` does the same for Celery workers. */
export class NoteBatches {
  readonly #writer: NoteWriter;
  #serial = 0;
  #rollCallAtMs: number;
  #lostSinceMs: number | undefined;
  /** The tracebacks since the last roll call: the task and the type of error of each. */
  #tracebacks: string[] = [];
  /** True while the operator may show an attempt as running whose end will never be reported. */
  owesRollCall = false;

  constructor(writer: NoteWriter) {
    this.#writer = writer;
    this.#rollCallAtMs = writer.startedAtMs;
  }

  make(changed: readonly NotedAttempt[], running: RunningAttempts, atMs: number): NoteBatch[] {
    const isNeeded = changed.length > 0 || running.size > 0 || this.owesRollCall;
    const isRollCall = isNeeded && Math.abs(atMs - this.#rollCallAtMs) >= noteTimes.rollCallMs;
    if (isRollCall) [this.#rollCallAtMs, this.#tracebacks, this.owesRollCall] = [atMs, [], false];
    const batches: NoteBatch[] = [];
    for (let at = 0; at < Math.max(changed.length, Number(isRollCall)); at += noteLimits.inBatch) {
      const hasRoll = isRollCall && at + noteLimits.inBatch >= changed.length && running.size <= noteLimits.inRollCall;
      const roll = hasRoll ? [...running.values()].map(({ note }) => note) : undefined;
      batches.push(this.#batchOf(changed.slice(at, at + noteLimits.inBatch), roll, atMs));
    }
    return batches;
  }

  /** Makes the next batch say that events were lost since this time. */
  noteLoss(sinceMs: number): void {
    this.#lostSinceMs = Math.min(this.#lostSinceMs ?? Infinity, Math.floor(sinceMs));
    this.owesRollCall = true;
  }

  #batchOf(attempts: readonly NotedAttempt[], running: readonly AttemptNote[] | undefined, atMs: number): NoteBatch {
    const tracebacks = Object.fromEntries(
      attempts
        .filter(({ note, traceback }) => traceback !== undefined && this.#hasRoomForTraceback(note))
        .map(({ note, traceback = '' }) => [note.id, cutText(traceback, noteLimits.tracebackCharacters)]),
    );
    const lostSinceMs = this.#lostSinceMs;
    this.#lostSinceMs = undefined;
    this.#serial += 1;
    const notes = attempts.map(({ note }) => note);
    return { atMs, ...this.#writer, serial: this.#serial, ...defined({ lostSinceMs, running }), tracebacks, notes };
  }

  #hasRoomForTraceback({ task, error = '' }: AttemptNote): boolean {
    if (this.#tracebacks.length >= noteLimits.tracebacks) return false;
    const kind = `${task} ${error.split('(')[0] ?? ''}`;
    if (this.#tracebacks.filter((each) => each === kind).length >= noteLimits.tracebacksOfKind) return false;
    this.#tracebacks.push(kind);
    return true;
  }
}
