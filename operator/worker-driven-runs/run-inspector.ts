// Inspects the steps in flight of worker-driven runs (small canvases whose workers send each next step) that have
// lasted for a while, on behalf of `RunAudit`. It finds the runs that have stalled, adds up how long each has had a
// task running, and stores their progress for clients.
import { decodeAttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { parseDurationMs } from '#core/base/duration.ts';
import { errorText } from '#core/base/error-text.ts';
import { latestAttemptEventIdOf, run48Of } from '#core/base/task-id.ts';
import { mayHaveEnded } from '#core/celery/results/result-meta.ts';
import { encodeProgressFromCounts } from '#core/runs/from-celery/canvas-state.ts';
import { auditStep, type StepEvidence } from '#core/runs/worker-driven/audit-verdict.ts';
import { encodedIdOf, hasSucceeded, isSent, stepsInFlight, wireIdOf } from '#core/runs/worker-driven/run-record.ts';
import { RESULT_DEADLINE_MS, type RecordedStep, type RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { ResultWrite } from '#io/results/result-store.ts';
import type { AuditScope } from './audit-scope.ts';

/** A step counts as stalled when it still has no message or no claim after this long. */
const STALLED_AFTER_MS = 2_000;
/**
 * Minimum interval between searches, because a search reads a whole queue. The interval also grows with the duration of
 * the last search.
 */
const SEARCH_INTERVAL_MS = 3_000;
const SEARCH_PAUSE_FACTOR = 30;
const MAX_SEARCH_INTERVAL_MS = 30_000;
/** Maximum number of tracked runs. Beyond it, the least recently visited are forgotten. */
const MAX_TRACKED = 10_000;

/** What is remembered of a run between two visits. A new leader starts without it. */
export interface TrackedRun {
  readonly name: string;
  readonly taskQueue: string;
  readonly sentAtMs: number;
  /** The number of claims at the last visit. Any new claim clears the suspicion. */
  claims: number;
  suspectSinceMs: number | undefined;
  /** How long a task of the run is known to have been running, and up to when that is counted. */
  workedMs: number;
  workedUntilMs: number;
}

export class RunInspector {
  readonly #scope: AuditScope;
  /** Keyed by the run's 48-bit id, least recently visited first. */
  readonly #tracked = new Map<string, TrackedRun>();
  /**
   * The ids of steps with no sign of a worker, by queue, each with its run and that run's number of claims at the time.
   */
  #unreported = new Map<string, Map<string, readonly [TrackedRun, number]>>();
  #searchAtMs = 0;
  /** The runs to read again, because one of their steps may have stalled. */
  readonly suspects = new Set<TrackedRun>();
  /** The runs whose messages two searches have failed to find. */
  readonly #lost = new WeakSet<TrackedRun>();
  /** The runs whose tasks have run for `workflowAfter`. The caller that promotes one removes it here. */
  readonly longRuns = new Set<TrackedRun>();

  constructor(scope: AuditScope) {
    this.#scope = scope;
  }

  trackedRunOf(run48: string): TrackedRun | undefined {
    return this.#tracked.get(run48);
  }

  forget({ uid }: Pick<RunRecord, 'uid'>): void {
    const watch = this.#tracked.get(run48Of(uid));
    if (watch !== undefined) this.longRuns.delete(watch);
    this.#tracked.delete(run48Of(uid));
  }

  /**
   * Returns the runs that have stalled. Until `fullAtMs`, a worker may have been unable to send a successor because
   * Redis was full. Throws what the result store throws.
   */
  async inspect(records: readonly RunRecord[], nowMs: number, fullAtMs: number): Promise<readonly RunRecord[]> {
    if (records.length === 0) return [];
    const evidence = await this.#read(records, nowMs, fullAtMs);
    const progress: ResultWrite[] = [];
    const stalled = records.filter((record) => {
      const known = this.trackedRunOf(run48Of(record.uid));
      if (record.resultBy !== undefined && known?.claims !== record.claims.size) progress.push(progressOf(record));
      const watch = this.#visit(record);
      return stepsInFlight(record)
        .map((step) => this.#hasStalled({ record, step, watch }, evidence(record, step), nowMs))
        .includes(true);
    });
    // The progress of thousands of waiting runs would use up the reserve of a full Redis.
    if (progress.length > 0 && fullAtMs < nowMs) await this.#scope.engine.ports.results.store(progress);
    return stalled;
  }

  /** Searches the queues for the messages of steps with no sign of a worker, if a search is due. Never rejects. */
  async search(): Promise<void> {
    const { timers } = this.#scope;
    const beganMs = timers.nowMs();
    const unreported = this.#unreported;
    if (beganMs < this.#searchAtMs || unreported.size === 0) return;
    this.#searchAtMs = Infinity;
    this.#unreported = new Map();
    const isMissing = new Map<TrackedRun, boolean>();
    for (const [queue, steps] of unreported) {
      const found = await this.#find(queue, new Set(steps.keys()));
      for (const [id, [watch, claims]] of steps)
        if (claims === watch.claims) isMissing.set(watch, isMissing.get(watch) === true || !found.has(id));
    }
    for (const [watch, missing] of isMissing) {
      if (!missing) watch.suspectSinceMs = undefined;
      else if (this.#suspect(watch, beganMs)) this.#lost.add(watch);
    }
    const tookMs = timers.nowMs() - beganMs;
    this.#searchAtMs =
      timers.nowMs() + Math.min(Math.max(SEARCH_INTERVAL_MS, tookMs * SEARCH_PAUSE_FACTOR), MAX_SEARCH_INTERVAL_MS);
  }

  /** Returns the ids that are in the queue. A queue that cannot be searched is assumed to have them all. */
  #find(queue: string, ids: ReadonlySet<string>): Promise<ReadonlySet<string>> {
    const { connection, log } = this.#scope;
    return connection.broker.find(queue, ids).catch((error: unknown) => {
      log.debug({ queue, error: errorText(error) }, 'could not search a queue for the steps of worker-driven runs');
      return ids;
    });
  }

  /** Marks the run as possibly stalled, and returns whether it has been so for long enough. */
  #suspect(watch: TrackedRun, nowMs: number): boolean {
    watch.suspectSinceMs ??= nowMs;
    this.suspects.add(watch);
    return nowMs - watch.suspectSinceMs >= STALLED_AFTER_MS;
  }

  #visit({ uid, name, taskQueue, sentAtMs, claims }: RunRecord): TrackedRun {
    const run48 = run48Of(uid);
    const fresh = { name, taskQueue, sentAtMs, claims: 0, suspectSinceMs: undefined, workedMs: 0, workedUntilMs: 0 };
    const watch = this.#tracked.get(run48) ?? fresh;
    if (watch.claims !== claims.size) {
      watch.claims = claims.size;
      watch.suspectSinceMs = undefined;
      this.#lost.delete(watch);
    }
    this.#tracked.delete(run48);
    this.#tracked.set(run48, watch);
    for (const [oldest, each] of this.#tracked) {
      if (this.#tracked.size <= MAX_TRACKED) break;
      this.#tracked.delete(oldest);
      this.longRuns.delete(each);
    }
    return watch;
  }

  #hasStalled(at: { record: RunRecord; step: RecordedStep; watch: TrackedRun }, evidence: StepEvidence, nowMs: number) {
    const { record, step, watch } = at;
    switch (auditStep(record, step, evidence, nowMs)) {
      case 'Overdue':
        return true;
      case 'Sending':
        return false;
      case 'Unclaimed':
        return this.#suspect(watch, this.#scope.timers.nowMs());
      case 'Running': {
        const untilMs = nowMs - this.#scope.engine.clockOffsetMs;
        this.#countWork(record, watch, [evidence.event?.beganAtMs ?? untilMs, untilMs]);
        return false;
      }
      case 'Silent': {
        const steps = this.#unreported.get(step.queue) ?? new Map<string, readonly [TrackedRun, number]>();
        if (steps.size < MAX_TRACKED) steps.set(wireIdOf(record.uid, step), [watch, watch.claims]);
        this.#unreported.set(step.queue, steps);
        return this.#lost.delete(watch);
      }
    }
  }

  /** Adds to the run's running time. Tasks that run concurrently count once. */
  #countWork(record: RunRecord, watch: TrackedRun, [fromMs, untilMs]: readonly [number, number]): void {
    watch.workedMs += Math.max(0, untilMs - Math.max(watch.workedUntilMs, fromMs));
    watch.workedUntilMs = untilMs;
    if (!record.isOwed && watch.workedMs >= this.#workflowAfterMs(record)) this.longRuns.add(watch);
  }

  #workflowAfterMs({ taskQueue }: RunRecord): number {
    const { reflectors, connection } = this.#scope;
    const { workflowAfter = '0s' } =
      reflectors.taskQueues.get(`${connection.ref.namespace}/${taskQueue}`)?.spec.canvases ?? {};
    return parseDurationMs(workflowAfter) ?? 0;
  }

  async #read(
    records: readonly RunRecord[],
    nowMs: number,
    fullAtMs: number,
  ): Promise<(record: RunRecord, step: RecordedStep) => StepEvidence> {
    const { ports, clockOffsetMs } = this.#scope.engine;
    const { results } = ports;
    const recentNeeds = ({ uid, claims }: RunRecord, { needs }: RecordedStep): readonly string[] =>
      needs.flatMap((step) =>
        nowMs - Math.max(claims.get(step)?.atMs ?? 0, fullAtMs) < RESULT_DEADLINE_MS ? encodedIdOf(uid, step) : [],
      );
    const ids = records.flatMap((record) => stepsInFlight(record).map(({ step }) => encodedIdOf(record.uid, step)));
    const needed = records.flatMap((record) => stepsInFlight(record).flatMap((step) => recentNeeds(record, step)));
    const all = [...ids, ...new Set(needed)];
    const [glances, eventTexts] = await Promise.all([
      results.preview(all),
      results.read(ids.map((id) => latestAttemptEventIdOf(id) ?? id)),
    ]);
    const ended = new Set<string>(all.filter((_, at) => glances[at] !== undefined && mayHaveEnded(glances[at].head)));
    const eventTextById = new Map(ids.map((id, at) => [id, eventTexts[at]]));
    return (record, step) => {
      const id = encodedIdOf(record.uid, step.step);
      const isBeingSent = recentNeeds(record, step).some((each) => !ended.has(each));
      return { event: decodeAttemptEvent(eventTextById.get(id)), clockOffsetMs, hasEnded: ended.has(id), isBeingSent };
    };
  }
}

/**
 * The write that stores a run's progress for its client. It never overwrites a final result, which a worker may have
 * stored since the record was read.
 */
function progressOf(record: RunRecord): ResultWrite {
  const { id, uid } = record;
  const members = record.steps.filter(({ isCallback }) => isCallback !== true);
  const done = members.filter(({ step }) => hasSucceeded(record, step)).length;
  const taskIds = members.filter((each) => isSent(record, each)).map((each) => wireIdOf(uid, each));
  return {
    id,
    text: encodeProgressFromCounts(id, { done, total: members.length }, taskIds),
    isForWorkers: true,
    keepsEndsFrom: 0,
  };
}
