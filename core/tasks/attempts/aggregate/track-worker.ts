// Applies a worker's batches of attempt events (workers' reports of task starts and ends) to what the operator knows
// about that worker: which attempts it is running, and which have ended. Batches that were written twice are skipped,
// and attempts that were running when the worker restarted end as `Lost`.
import { unknownCause, type DeathCause } from '#core/pools/death-cause.ts';
import type { TaskAttemptState } from '#core/resources/queue-contents/task-attempt.ts';
import { eventLimits, serverLostError, type AttemptEvent, type AttemptState } from '../attempt-event.ts';
import { podNameOf, type AttemptEventBatch } from '../event-batch.ts';
import { isNetworkError } from '../network-error.ts';
import { memoryTrendOf, withMemoryOf, type MemoryHistory, type MemoryTrend } from './memory-history.ts';
import {
  attemptName,
  type AttemptPod,
  type BegunAttempt,
  type EndedAttempt,
  type Release,
} from './recorded-attempt.ts';
import { countedOutcomeOf } from './tally.ts';

/** The tracked state of the worker in one pod. */
export interface TrackedWorker {
  readonly at: AttemptPod;
  readonly podUid: string;
  readonly startedAtMs: number;
  readonly serial: number;
  /** When the worker's last batch was read, by the operator's clock. */
  readonly heardAtMs: number;
  readonly ended: number;
  readonly failed: number;
  readonly running: readonly BegunAttempt[];
  /** Since the worker started. Absent if it reports no memory. */
  readonly memory?: MemoryHistory | undefined;
  /** Whether some of its attempts are remembered as abandoned (see `late-ends.ts`). */
  readonly hasGivenUp?: true;
  /** Attempts that were lost in the worker's last restart, while the cause of its death was not known yet. */
  readonly unexplained?: UnexplainedLosses | undefined;
}

export interface UnexplainedLosses {
  /** When the worker that died had started. */
  readonly startedAtMs: number;
  readonly attempts: readonly EndedAttempt[];
}

/** What the operator knows about one namespace, and attempt events do not contain. */
export interface ClusterFacts {
  /** Undefined if there is no such pod. */
  readonly podNamed: (pod: string) => (Release & { readonly uid: string }) | undefined;
  /**
   * Returns the cause of death of the worker that started in a pod at this time. If the cause is unknown, the result or
   * the function itself is undefined.
   */
  readonly causeOf?: (podUid: string, startedAtMs: number) => DeathCause | undefined;
  readonly taskQueueOf: (wireName: string) => string;
  /**
   * Estimates how long a message had waited if it was taken from the queue at this time. Returns undefined if that is
   * unknown.
   */
  readonly estimateWaitMs: (wireName: string, atMs: number) => number | undefined;
}

export interface TrackedWorkerUpdate {
  readonly worker: TrackedWorker;
  readonly ended: readonly EndedAttempt[];
  /** Keyed by `attemptName`. */
  readonly tracebacks: ReadonlyMap<string, string>;
}

const states: Readonly<Record<Exclude<AttemptState, 'Begun'>, TaskAttemptState>> = {
  Returned: 'Succeeded',
  Unstored: 'Succeeded',
  Raised: 'Failed',
  Broken: 'Failed',
  Retrying: 'Retried',
  Stopped: 'Revoked',
  Rejected: 'Rejected',
  Requeued: 'Requeued',
  Ignored: 'Ignored',
  Replaced: 'Replaced',
};

/**
 * A snapshot of running attempts may miss those that began up to this long before it, because an attempt can start
 * while the worker builds the snapshot.
 */
export const snapshotMarginMs = 2_000;

/** Applies the batches of one worker, oldest first. Each attempt ends only once. */
export function trackWorker(
  before: TrackedWorker | undefined,
  batches: readonly [AttemptEventBatch, ...AttemptEventBatch[]],
  { cluster, nowMs }: { readonly cluster: ClusterFacts; readonly nowMs: number },
): TrackedWorkerUpdate {
  const known = withPod(before ?? newWorker(batches[0]), cluster);
  const attempts = new WorkerAttempts(known.at, known.running, cluster);
  let { startedAtMs, serial, unexplained, memory } = known;
  for (const batch of batches) {
    if (batch.startedAtMs !== startedAtMs) {
      const cause = cluster.causeOf?.(known.podUid, startedAtMs);
      const lost = attempts.abandon(Infinity, lostOutcomeOf(restartedText, batch.startedAtMs, cause));
      if (cause === undefined && lost.length > 0) unexplained = { startedAtMs, attempts: lost };
      memory = undefined;
    } else if (batch.serial !== 0 && batch.serial <= serial) continue;
    ({ startedAtMs, serial } = batch);
    // The reading of this batch may already include what its new attempts use.
    attempts.applyBatch(batch, memoryTrendOf(memory));
    memory = withMemoryOf(memory, batch, attempts.running);
  }
  const { ended, tracebacks } = attempts;
  const failed = ended.filter(({ state }) => countedOutcomeOf(state) === 'failed').length;
  const counts = { ended: known.ended + ended.length, failed: known.failed + failed };
  const running = [...attempts.running.values()].slice(0, eventLimits.inSnapshot);
  const worker = { ...known, startedAtMs, serial, heardAtMs: nowMs, ...counts, running, unexplained, memory };
  return { worker, ended, tracebacks };
}

function newWorker({ worker, podUid, startedAtMs }: AttemptEventBatch): TrackedWorker {
  const at = { pod: podNameOf(worker), pool: '', revision: '', image: '' };
  return { at, podUid, startedAtMs, serial: 0, heardAtMs: 0, ended: 0, failed: 0, running: [] };
}

/** Updates the worker with the facts of its pod. The last known facts are retained after the pod is deleted. */
function withPod(worker: TrackedWorker, cluster: ClusterFacts): TrackedWorker {
  const found = cluster.podNamed(worker.at.pod);
  if (found === undefined) return worker;
  const { uid: podUid, ...release } = found;
  return { ...worker, podUid, at: { pod: worker.at.pod, ...release } };
}

type AttemptOutcome = Pick<EndedAttempt, 'state' | 'endedAtMs' | 'error' | 'untilMs'>;

export const restartedText = 'the worker restarted';

/** Builds the outcome of attempts that were lost with their worker. `what` says what happened to the worker. */
export function lostOutcomeOf(what: string, atMs: number, cause: DeathCause = unknownCause): AttemptOutcome {
  return {
    state: 'Lost',
    endedAtMs: atMs,
    error: `WorkerLost('${cause}: ${what} while the task was running')`,
    untilMs: undefined,
  };
}

export function endedAttempt(begun: BegunAttempt, at: AttemptPod, end: AttemptOutcome): EndedAttempt {
  const { id, stepId, parentId, task, queue, retries, beganAtMs, waitedMs, isWaitEstimated, memory } = begun;
  const { state, error, untilMs } = end;
  const endedAtMs = Math.max(beganAtMs, end.endedAtMs);
  return {
    id,
    stepId,
    parentId,
    canvas: begun.canvas,
    groupIndex: begun.groupIndex,
    task,
    queue,
    retries,
    beganAtMs,
    waitedMs,
    isWaitEstimated,
    batch: begun.batch,
    memory,
    at,
    state,
    endedAtMs,
    error,
    untilMs,
  };
}

class WorkerAttempts {
  readonly running: Map<string, BegunAttempt>;
  readonly ended: EndedAttempt[] = [];
  readonly tracebacks = new Map<string, string>();
  readonly #at: AttemptPod;
  readonly #cluster: ClusterFacts;
  #memory: MemoryTrend | undefined;

  constructor(at: AttemptPod, running: readonly BegunAttempt[], cluster: ClusterFacts) {
    this.#at = at;
    this.#cluster = cluster;
    this.running = new Map(running.map((attempt) => [keyOf(attempt), attempt]));
  }

  applyBatch({ notes, running, tracebacks = {}, atMs }: AttemptEventBatch, memory: MemoryTrend | undefined): void {
    this.#memory = memory;
    // The snapshot also reveals attempts whose `Begun` event was lost.
    for (const event of running ?? []) this.running.set(this.#keyOf(event), this.#begunAttemptOf(event));
    for (const event of notes) {
      if (event.attempt === 'Begun') this.running.set(this.#keyOf(event), this.#begunAttemptOf(event));
      else this.#end(event, event.error === serverLostError ? 'Lost' : states[event.attempt], tracebacks);
    }
    if (running === undefined) return;
    const end = { state: 'Unknown', endedAtMs: atMs, error: undefined, untilMs: undefined } as const;
    this.abandon(atMs - snapshotMarginMs, end, new Set(running.map((event) => this.#keyOf(event))));
  }

  /** Ends the attempts that began before `beforeMs`, except those in `spared`, and returns them. */
  abandon(beforeMs: number, end: AttemptOutcome, spared: ReadonlySet<string> = new Set()): readonly EndedAttempt[] {
    const before = this.ended.length;
    for (const [key, attempt] of this.running) {
      if (attempt.beganAtMs >= beforeMs || spared.has(key)) continue;
      this.running.delete(key);
      this.ended.push(endedAttempt(attempt, this.#at, end));
    }
    return this.ended.slice(before);
  }

  #end(event: AttemptEvent, state: TaskAttemptState, tracebacks: Readonly<Record<string, string>>): void {
    const { endedAtMs = event.beganAtMs, error, untilMs, id, mergedInto } = event;
    const traceback = error !== undefined && Object.hasOwn(tracebacks, id) ? tracebacks[id] : undefined;
    let ended = endedAttempt(this.#begunAttemptOf(event), this.#at, { state, endedAtMs, error, untilMs });
    if (traceback !== undefined && isNetworkError(traceback)) ended = { ...ended, hasNetworkCause: true };
    // A duplicate call counts as `Merged`, so that one execution is one success or failure. Only the primary call's
    // running and waiting times describe the task.
    const isMerged = mergedInto !== undefined && state !== 'Revoked';
    this.ended.push(isMerged ? { ...ended, state: 'Merged', mergedInto, waitedMs: undefined } : ended);
    if (this.running.size > 0) this.running.delete(this.#keyOf(event));
    if (traceback !== undefined) this.tracebacks.set(attemptName(event), traceback);
  }

  #keyOf({ id, retries, beganAtMs, queue }: AttemptEvent): string {
    return keyOf({ id, retries, beganAtMs, queue: this.#cluster.taskQueueOf(queue) });
  }

  #begunAttemptOf(event: AttemptEvent): BegunAttempt {
    // A quick task has only an end event, so usually no key has to be built.
    const known = this.running.size === 0 ? undefined : this.running.get(this.#keyOf(event));
    // A batch is split after its attempts have begun.
    if (known !== undefined) return event.batch === undefined ? known : { ...known, batch: event.batch };
    const { id, stepId, parentId, canvas, groupIndex, task, retries, beganAtMs, dueAtMs, batch } = event;
    const isWaitEstimated = dueAtMs === undefined;
    const waitedMs = isWaitEstimated ? this.#estimateWaitMs(event) : Math.max(0, beganAtMs - dueAtMs);
    const queue = this.#cluster.taskQueueOf(event.queue);
    const memory = this.#memory;
    return {
      id,
      stepId,
      parentId,
      canvas,
      groupIndex,
      task,
      queue,
      retries,
      beganAtMs,
      waitedMs,
      isWaitEstimated,
      batch,
      memory,
    };
  }

  /** A call that waits for its batch has left its queue, so the depth of the queue shows only the time before that. */
  #estimateWaitMs({ queue, beganAtMs, batch }: AttemptEvent): number | undefined {
    const heldMs = batch?.heldMs ?? 0;
    const queuedMs = this.#cluster.estimateWaitMs(queue, beganAtMs - heldMs);
    return queuedMs === undefined ? undefined : queuedMs + heldMs;
  }
}

/** An exchange may route a task to several queues, whose copies can begin in the same millisecond. */
function keyOf({
  id,
  retries,
  beganAtMs,
  queue,
}: Pick<BegunAttempt, 'id' | 'retries' | 'beganAtMs' | 'queue'>): string {
  return `${beganAtMs} ${retries} ${queue} ${id}`;
}
