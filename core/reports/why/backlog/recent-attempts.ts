// Sums the attempts that ended in the last hour by queue, pool and task. The counts in Redis are by task name alone, and
// time only successes, so they cannot say what uses the slots of a pool. These sums are kept in memory: a new leader
// has enough of them within seconds.
import { addDuration, emptyHistogram, mergeHistograms } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import type { DurationHistogram } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { bucketStartOf } from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { countedOutcomeOf } from '#core/tasks/attempts/aggregate/tally.ts';
import { typeOfError } from '#core/tasks/attempts/error-pattern.ts';
import { deathErrorTypes, findDeathCause, isMemoryDeath } from '#core/pools/death-cause.ts';
import { TaskLoops, type TaskLoop } from './task-loops.ts';
import { ThroughputByPods } from './throughput-by-pods.ts';

export type Mishap = 'retried' | 'failed';

export interface AttemptTotals extends Record<Mishap | `${Mishap}Ms`, number> {
  ended: number;
  /** For how long all attempts held a slot. */
  slotMs: number;
  longestMs: number;
  /** The running times of the successful attempts. */
  readonly ran: DurationHistogram;
}

/** The recent attempts of one task from one queue on one pool. */
export interface TaskLoad {
  readonly queue: string;
  /** Empty if the operator has not seen the pod. */
  readonly pool: string;
  readonly task: string;
  /** By the start of the time slice. */
  readonly slices: Map<number, AttemptTotals>;
  readonly throughput: ThroughputByPods;
  readonly latest: Partial<Record<Mishap, { readonly atMs: number; readonly error: string }>>;
  /** The latest batch whose worker had lowered the task's batch size, unless that worker has restored it since. */
  reduced?: { readonly pod: string; readonly atMs: number; readonly size: number; readonly limit: number } | undefined;
}

/** An attempt whose process or pod ran out of memory. */
export interface MemoryDeath extends Pick<
  EndedAttempt,
  'id' | 'task' | 'queue' | 'at' | 'state' | 'endedAtMs' | 'memory'
> {
  readonly cause: string;
}

const sliceMs = 10_000;
const maxSlices = 60;
const maxAgeMs = 3_600_000;
const maxDeaths = 100;
/** Added to each attempt for claiming and acknowledging it, so that attempts which fail at once have a weight too. */
const overheadMs = 5;

/** One instance serves one namespace. */
export class RecentAttempts {
  readonly #loads = new Map<string, TaskLoad>();
  readonly #loops = new TaskLoops();
  #deaths: MemoryDeath[] = [];

  get loads(): readonly TaskLoad[] {
    return [...this.#loads.values()];
  }

  get deaths(): readonly MemoryDeath[] {
    return this.#deaths;
  }

  /** By task name. */
  get loops(): ReadonlyMap<string, TaskLoop> {
    return this.#loops.loops;
  }

  /** `task` is the name under which the attempts are counted, of which a namespace has a limited number. */
  add(task: string, attempts: readonly EndedAttempt[], nowMs: number): void {
    let load: TaskLoad | undefined;
    for (const attempt of attempts) {
      if (attempt.state === 'Merged') continue;
      const { queue, at } = attempt;
      if (load?.queue !== queue || load.pool !== at.pool) load = this.#loadOf(queue, at.pool, task);
      const atMs = Math.min(nowMs, attempt.endedAtMs);
      this.#count(load, attempt, atMs);
      noteReduction(load, attempt, atMs);
      this.#loops.add(task, attempt, atMs);
    }
  }

  prune(nowMs: number): void {
    this.#loops.prune(nowMs);
    for (const [key, { slices, throughput }] of this.#loads) {
      throughput.prune(nowMs, maxAgeMs);
      for (const [index, startMs] of [...slices.keys()].sort((one, other) => other - one).entries())
        if (index >= maxSlices || startMs < nowMs - maxAgeMs) slices.delete(startMs);
      if (slices.size === 0) this.#loads.delete(key);
    }
    this.#deaths = this.#deaths.filter(({ endedAtMs }) => endedAtMs >= nowMs - maxAgeMs).slice(-maxDeaths);
  }

  #loadOf(queue: string, pool: string, task: string): TaskLoad {
    const key = `${queue}\n${pool}\n${task}`;
    const load = this.#loads.get(key) ?? {
      queue,
      pool,
      task,
      slices: new Map<number, AttemptTotals>(),
      throughput: new ThroughputByPods(),
      latest: {},
    };
    this.#loads.set(key, load);
    return load;
  }

  #count(load: TaskLoad, attempt: EndedAttempt, atMs: number): void {
    const startMs = bucketStartOf(atMs, sliceMs);
    const ranMs = attempt.endedAtMs - attempt.beganAtMs;
    const totals = load.slices.get(startMs) ?? emptyTotals();
    load.slices.set(startMs, totals);
    totals.ended += 1;
    totals.slotMs += ranMs + overheadMs;
    totals.longestMs = Math.max(totals.longestMs, ranMs);
    const outcome = countedOutcomeOf(attempt.state);
    if (outcome === 'succeeded') {
      addDuration(totals.ran, ranMs);
      load.throughput.add(attempt);
    }
    // A task whose process was killed may have been requeued.
    if (outcome === 'succeeded' || (outcome === 'other' && attempt.error === undefined)) return;
    const error = errorWithoutUserData(attempt.error ?? '');
    const { id, task, queue, at, state, memory } = attempt;
    if (isMemoryDeath(error))
      return void this.#deaths.push({ id, task, queue, at, state, memory, endedAtMs: atMs, cause: error });
    if (outcome === 'other') return;
    const mishap = outcome === 'retried' ? 'retried' : 'failed';
    totals[mishap] += 1;
    totals[`${mishap}Ms`] += ranMs + overheadMs;
    load.latest[mishap] = { atMs, error };
  }
}

function noteReduction(load: TaskLoad, { batch, at: { pod } }: EndedAttempt, atMs: number): void {
  if (batch?.reducedTo !== undefined) load.reduced = { pod, atMs, size: batch.reducedTo, limit: batch.limit };
  else if (batch !== undefined && load.reduced?.pod === pod) load.reduced = undefined;
}

function errorWithoutUserData(error: string): string {
  const type = typeOfError(error);
  return (deathErrorTypes.has(type) ? findDeathCause(error) : undefined) ?? type;
}

function emptyTotals(): AttemptTotals {
  return { ended: 0, retried: 0, failed: 0, slotMs: 0, retriedMs: 0, failedMs: 0, longestMs: 0, ran: emptyHistogram() };
}

/** Sums the attempts of these loads that ended at or shortly before `sinceMs`, or later. */
export function totalsSince(loads: readonly TaskLoad[], sinceMs: number): AttemptTotals {
  const sum = emptyTotals();
  for (const [startMs, totals] of loads.flatMap(({ slices }) => [...slices])) {
    if (startMs + sliceMs <= sinceMs) continue;
    for (const field of ['ended', 'retried', 'failed', 'slotMs', 'retriedMs', 'failedMs'] as const)
      sum[field] += totals[field];
    sum.longestMs = Math.max(sum.longestMs, totals.longestMs);
    mergeHistograms(sum.ran, totals.ran);
  }
  return sum;
}
