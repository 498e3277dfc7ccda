// Reports the start and end of each task attempt to Redis as attempt events, in batches in the background. The operator
// aggregates them into counts, failure groups and costs.
import { ChurnMap } from '#core/base/churn-map.ts';
import type { AttemptEnd } from '#core/tasks/attempts/attempt-end.ts';
import {
  eventLimits,
  eventTimes,
  replacesHeader,
  type AttemptBatch,
  type AttemptEvent,
} from '#core/tasks/attempts/attempt-event.ts';
import type { EventBatchWriter } from '#core/tasks/attempts/event-batch.ts';
import { errorText } from '#core/base/error-text.ts';
import { msOf } from '#core/base/iso-date.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import { decodeString } from '#core/celery/signature.ts';
import { stepIdOf } from '#core/celery/headers/step-id-header.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { isTemporaryRefusal } from '#core/connection/temporary-refusals.ts';
import type { AttemptEventWrite } from '#io/attempts/attempt-event-writer.ts';
import type { Delivery } from '#io/brokers/broker.ts';
import { AttemptEventBatcher } from './attempt-event-batcher.ts';
import { pause, type WorkerClock } from '../worker-clock.ts';
import type { WorkerLog, WorkerPorts } from '../worker-ports.ts';

export interface AttemptEventReporterOptions
  extends WorkerClock, Pick<WorkerPorts, 'readMemory' | 'clockOffsetMs' | 'gpus'> {
  readonly worker: string;
  readonly pod: Pick<EventBatchWriter, 'namespace' | 'podUid'> | undefined;
  readonly write: (write: AttemptEventWrite) => Promise<void>;
  readonly log: WorkerLog;
}

interface Attempt {
  readonly event: { -readonly [Key in keyof AttemptEvent]: AttemptEvent[Key] };
  readonly stepId: string;
  traceback: string | undefined;
  /** Whether it is among the changed attempts. */
  isChanged: boolean;
  /** When the operator was last notified that the attempt is running. */
  reportedAtMs: number | undefined;
}

/**
 * An attempt that begins and ends within one batch produces one event. The engine is notified directly only of what
 * results cannot tell it: that a Workflow's task has been running for a while.
 */
export class AttemptEventReporter {
  readonly #options: AttemptEventReporterOptions;
  readonly #running = new ChurnMap<Delivery, Attempt>();
  readonly #batches: AttemptEventBatcher;
  /** The batches of single calls whose attempts are about to begin. */
  readonly #joined = new WeakMap<Delivery, AttemptBatch>();
  #changed: Attempt[] = [];
  #isClosed = false;
  #stopTimer: (() => void) | undefined;
  #hasWarned = false;

  constructor(options: AttemptEventReporterOptions) {
    const { worker, pod = { namespace: '', podUid: '' }, nowMs, readMemory, clockOffsetMs } = options;
    // Events are in cluster time. `startedAtMs` is not, because it is compared with the times that the node reports.
    this.#options = { ...options, nowMs: () => nowMs() - (clockOffsetMs?.() ?? 0) };
    this.#batches = new AttemptEventBatcher({ worker, ...pod, startedAtMs: Math.floor(nowMs()) }, readMemory);
    if (options.gpus) options.gpus.onReading = (reading) => this.#batches.addGpuSample(reading, this.#running);
  }

  /** Call this before `began`, also for a batch of one. */
  joinedBatch(delivery: Delivery, batch: AttemptBatch): void {
    this.#joined.set(delivery, batch);
  }

  /** Call this before each further run of the batch, and before `ended`. */
  batchWasSplit(delivery: Delivery): void {
    const event = this.#running.get(delivery)?.event;
    if (event?.batch === undefined) return;
    event.batch = { ...event.batch, isSplit: true, reruns: (event.batch.reruns ?? 0) + 1 };
  }

  began(delivery: Delivery, message: TaskMessage, mergedInto?: string): void {
    const { id, task, retries } = message;
    const { worker, nowMs } = this.#options;
    const beganAtMs = Math.floor(nowMs());
    const attempt: Attempt = {
      event: { attempt: 'Begun', id, task, queue: delivery.queue, worker, retries, beganAtMs },
      stepId: stepIdOf(message),
      traceback: undefined,
      isChanged: false,
      reportedAtMs: undefined,
    };
    const replaced = message.headers.get(replacesHeader);
    const stepId = (replaced && decodeString(replaced)) ?? attempt.stepId;
    if (stepId !== id) attempt.event.stepId = stepId;
    if (message.parentId !== null) attempt.event.parentId = message.parentId;
    if (mergedInto !== undefined) attempt.event.mergedInto = mergedInto;
    if (message.eta !== null) attempt.event.dueAtMs = Math.floor(msOf(message.eta));
    const batch = this.#joined.get(delivery);
    if (batch !== undefined) attempt.event.batch = batch;
    this.#running.set(delivery, attempt);
    this.#markChanged(attempt);
    // A suspect may kill this worker before the next batch is due.
    if (delivery.suspicion !== undefined) void this.#write();
  }

  /** Without `end`, the message now belongs to another worker, whose events count. */
  ended(delivery: Delivery, end?: AttemptEnd, traceback?: string | null): void {
    const attempt = this.#running.get(delivery);
    if (attempt === undefined) return;
    this.#running.delete(delivery);
    if (end === undefined) {
      this.#batches.needsSnapshot = true;
      return;
    }
    if (attempt.event.mergedInto === undefined) attempt.traceback = traceback ?? undefined;
    if (end.attempt === 'Returned') attempt.event.attempt = end.attempt;
    else Object.assign(attempt.event, end);
    attempt.event.endedAtMs = Math.floor(this.#options.nowMs());
    this.#markChanged(attempt);
  }

  /**
   * Sends the remaining events without waiting for the reply: an unreachable Redis must not keep the worker from
   * exiting.
   */
  close(): void {
    this.#isClosed = true;
    this.#running.clear();
    this.#stopTimer?.();
    void this.#write();
  }

  #markChanged(attempt: Attempt): void {
    if (!attempt.isChanged && (this.#changed.length < eventLimits.waiting || attempt.reportedAtMs !== undefined)) {
      attempt.isChanged = true;
      this.#changed.push(attempt);
    }
    if (!attempt.isChanged) this.#batches.recordLoss(attempt.event.beganAtMs);
    this.#scheduleWrite();
  }

  #scheduleWrite(): void {
    this.#stopTimer ??= this.#options.after(eventTimes.batchMs, () => {
      void this.#write().then(() => {
        this.#stopTimer = undefined;
        const isSnapshotPending = this.#batches.needsSnapshot && !this.#isClosed;
        if (this.#changed.length > 0 || this.#running.size > 0 || isSnapshotPending) this.#scheduleWrite();
      });
    });
  }

  async #write(): Promise<void> {
    const changed = this.#changed;
    this.#changed = [];
    for (const attempt of changed) attempt.isChanged = false;
    const latest = this.#latestOf(changed);
    const { nowMs } = this.#options;
    const [first, ...others] = this.#batches.make(changed, this.#running, Math.floor(nowMs()));
    if (first === undefined && latest.size === 0) return;
    try {
      // All batches are sent before an event can change. Otherwise an end could appear in this batch and in the next.
      await this.#send([{ batch: first, latest }, ...others.map((batch) => ({ batch, latest: new Map() }))]);
    } catch (error) {
      if (first !== undefined) this.#batches.recordLoss(first.lostSinceMs ?? first.atMs - eventTimes.batchMs);
      // The events are not retried, because results have the same information. The keys for the engine expire by
      // themselves.
      if (!this.#hasWarned)
        this.#options.log.warn(
          { error: errorText(error) },
          'attempt events could not be written to Redis; some task attempts will be missing from the history',
        );
      this.#hasWarned = true;
    }
  }

  /** Repeats the writes while Redis replies "try again later". The operator skips a batch that it already has. */
  async #send(writes: readonly AttemptEventWrite[]): Promise<void> {
    for (let due = writes; ; due = due.map((each) => this.#withoutChanged(each))) {
      try {
        await Promise.all(due.map((each) => this.#options.write(each)));
        return;
      } catch (error) {
        if (this.#isClosed || !isTemporaryRefusal(error)) throw error;
        await pause(this.#options, eventTimes.batchMs);
      }
    }
  }

  /** An attempt that has ended since its batch was made belongs to the next batch. */
  #withoutChanged({ batch, latest }: AttemptEventWrite): AttemptEventWrite {
    if (batch === undefined) return { batch, latest };
    const changed = new Set<AttemptEvent>(this.#changed.map(({ event }) => event));
    const { running, notes, ...others } = batch;
    this.#batches.needsSnapshot ||= running !== undefined;
    return { batch: { ...others, notes: notes.filter((event) => !changed.has(event)) }, latest };
  }

  #latestOf(changed: readonly Attempt[]): ReadonlyMap<string, AttemptEvent> {
    const nowMs = this.#options.nowMs();
    const ended = changed.filter(({ event, reportedAtMs }) => event.attempt !== 'Begun' && reportedAtMs !== undefined);
    const due = [...this.#running.values()].filter(({ event, reportedAtMs }) =>
      reportedAtMs === undefined
        ? nowMs - event.beganAtMs >= eventTimes.reportBegunAfterMs
        : nowMs - reportedAtMs >= eventTimes.repeatBegunMs,
    );
    for (const attempt of due) attempt.reportedAtMs = nowMs;
    const latest = new Map<string, AttemptEvent>();
    for (const { event, stepId } of [...ended, ...due]) {
      const id = latestAttemptEventIdOf(stepId);
      if (id !== undefined) latest.set(id, event);
    }
    return latest;
  }
}
