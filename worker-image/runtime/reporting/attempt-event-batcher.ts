// Packs a worker's attempt events (a task has started or ended) into numbered batches, with a limited number of
// tracebacks. Periodically a batch also has a roll call: the list of all running attempts, which corrects for lost
// events.
import { eventLimits, eventTimes, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import type { AttemptEventBatch, EventBatchWriter, MemoryReading } from '#core/tasks/attempts/event-batch.ts';
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { gpuSampleLimits, type GpuSample } from '#core/pools/gpu-use.ts';

export interface ReportedAttempt {
  readonly event: AttemptEvent;
  readonly traceback: string | undefined;
}

type RunningAttempts = Pick<ReadonlyMap<unknown, ReportedAttempt>, 'size' | 'values'>;

/** Urgent events can cause a batch for each task, and reading the memory must not. */
const memoryIntervalMs = eventTimes.batchMs / 2;

/** `python/arpeggio_launcher/attempts/batches.py` does the same for Celery workers. */
export class AttemptEventBatcher {
  readonly #writer: EventBatchWriter;
  readonly #readMemory: (() => MemoryReading | undefined) | undefined;
  #memoryAtMs = -Infinity;
  /** They wait for a batch that is written anyway. */
  #gpuSamples: GpuSample[] = [];
  #serial = 0;
  #snapshotAtMs: number;
  #lostSinceMs: number | undefined;
  /** The tracebacks since the last roll call: the task and the type of error of each. */
  #tracebacks: string[] = [];
  /** True while the operator may show an attempt as running whose end will never be reported. */
  needsSnapshot = false;

  constructor(writer: EventBatchWriter, readMemory?: () => MemoryReading | undefined) {
    this.#readMemory = readMemory;
    this.#writer = writer;
    this.#snapshotAtMs = writer.startedAtMs;
  }

  make(changed: readonly ReportedAttempt[], running: RunningAttempts, atMs: number): AttemptEventBatch[] {
    const isNeeded = changed.length > 0 || running.size > 0 || this.needsSnapshot;
    const isSnapshot = isNeeded && Math.abs(atMs - this.#snapshotAtMs) >= eventTimes.snapshotIntervalMs;
    if (isSnapshot) {
      this.#snapshotAtMs = atMs;
      this.#tracebacks = [];
      this.needsSnapshot = false;
    }
    const batches: AttemptEventBatch[] = [];
    for (let at = 0; at < Math.max(changed.length, Number(isSnapshot)); at += eventLimits.inBatch) {
      const listsRunning =
        isSnapshot && at + eventLimits.inBatch >= changed.length && running.size <= eventLimits.inSnapshot;
      const runningEvents = listsRunning ? [...running.values()].map(({ event }) => event) : undefined;
      batches.push(this.#batchOf(changed.slice(at, at + eventLimits.inBatch), runningEvents, atMs));
    }
    return this.#withGpuSamples(this.#withMemory(batches, atMs));
  }

  /** Drops a reading of an idle worker. A duplicate of a `unique` call runs no task. */
  addGpuSample(reading: Omit<GpuSample, 'attempts'>, running: RunningAttempts): void {
    const attempts = [...running.values()].flatMap(({ event: { id, stepId = id, task, mergedInto } }) =>
      mergedInto === undefined ? [[stepId, task] as const] : [],
    );
    if (attempts.length === 0) return;
    const sample = { ...reading, attempts: attempts.length > gpuSampleLimits.attempts ? [] : attempts };
    this.#gpuSamples = [...this.#gpuSamples, sample].slice(-gpuSampleLimits.waiting);
  }

  #withGpuSamples(batches: AttemptEventBatch[]): AttemptEventBatch[] {
    const last = this.#gpuSamples.length === 0 ? undefined : batches.at(-1);
    return last === undefined ? batches : batches.with(-1, { ...last, gpu: this.#gpuSamples.splice(0) });
  }

  #withMemory(batches: AttemptEventBatch[], atMs: number): AttemptEventBatch[] {
    const last = batches.at(-1);
    if (last === undefined || Math.abs(atMs - this.#memoryAtMs) < memoryIntervalMs) return batches;
    this.#memoryAtMs = atMs;
    return batches.with(-1, { ...last, ...defined({ memory: this.#readMemory?.() }) });
  }

  /** Makes the next batch say that events were lost since this time. */
  recordLoss(sinceMs: number): void {
    this.#lostSinceMs = Math.min(this.#lostSinceMs ?? Infinity, Math.floor(sinceMs));
    this.needsSnapshot = true;
  }

  #batchOf(
    attempts: readonly ReportedAttempt[],
    running: readonly AttemptEvent[] | undefined,
    atMs: number,
  ): AttemptEventBatch {
    const tracebacks = Object.fromEntries(
      attempts
        .filter(({ event, traceback }) => traceback !== undefined && this.#takeTracebackQuota(event))
        .map(({ event, traceback = '' }) => [event.id, truncateText(traceback, eventLimits.tracebackCharacters)]),
    );
    const lostSinceMs = this.#lostSinceMs;
    this.#lostSinceMs = undefined;
    this.#serial += 1;
    const events = attempts.map(({ event }) => event);
    return {
      atMs,
      ...this.#writer,
      serial: this.#serial,
      ...defined({ lostSinceMs, running }),
      tracebacks,
      notes: events,
    };
  }

  #takeTracebackQuota({ task, error = '' }: AttemptEvent): boolean {
    if (this.#tracebacks.length >= eventLimits.tracebacks) return false;
    const kind = `${task} ${error.split('(')[0] ?? ''}`;
    if (this.#tracebacks.filter((each) => each === kind).length >= eventLimits.tracebacksOfKind) return false;
    this.#tracebacks.push(kind);
    return true;
  }
}
