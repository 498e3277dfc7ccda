// Decides which CanvasRuns (runs that exist only in Redis) get a Workflow object although no user requested one. There
// are two kinds: runs that have run for a long time, and runs that should have had a Workflow from the start, but whose
// TaskQueue was at its limit on Workflows. The policy respects that limit, and a rate limit.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { slotBytes, slotStates, type Slots } from '#core/runs/workflow/state/slots.ts';
import { promisedBatchSize, type CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import type { ConnectionRef } from '../connections/connection-state.ts';
import { sentCanvasOf } from '../canvas-intake/canvas-workflow.ts';
import { isLive } from '../controllers/workflow/workflow-settings.ts';
import { queuesOf } from '../observed/task-queues.ts';
import type { RunAudit } from '../worker-driven-runs/run-audit.ts';
import { promote } from '../worker-driven-runs/take-over.ts';
import { TokenBucket } from './token-bucket.ts';
import type { Promotions } from './promotions.ts';
import type { LiveCanvasRuns } from './live-canvas-runs.ts';
import { remainingWorkflowQuota, isRunning } from './workflow-limits.ts';
import type { CanvasRunOptions } from './canvas-run-options.ts';

const minPruneSize = 1_000;

/** Returns whether a queue may have another Workflow, and reserves `taken` of its quota. */
type ReserveQuota = (queue: string, taken: number) => boolean;

/** A live run that could get a Workflow. */
interface Candidate {
  /** The TaskQueue to which its canvas was sent. */
  readonly queue: string;
  readonly want: () => unknown;
}

/** The automatic promotions of one connection. */
export class PromotionPolicy {
  readonly #ref: ConnectionRef;
  readonly #options: CanvasRunOptions;
  readonly #liveRuns: LiveCanvasRuns;
  readonly #promotions: Promotions;
  readonly #runningTimes = new RunningTimes();
  readonly #rateLimiter = new TokenBucket();
  /** The worker-driven runs that are being promoted, each with its TaskQueue. */
  readonly #promoting = new Map<string, string>();

  constructor(
    ref: ConnectionRef,
    options: CanvasRunOptions,
    { liveRuns, promotions }: { liveRuns: LiveCanvasRuns; promotions: Promotions },
  ) {
    this.#ref = ref;
    this.#options = options;
    this.#liveRuns = liveRuns;
    this.#promotions = promotions;
  }

  /**
   * Requests the promotions that are due. If the connection has no TaskQueue, every run is promoted, because the next
   * leader would not open the connection. If the API server then responds that the namespace is being deleted, the runs
   * end.
   */
  promoteDue(audit: RunAudit | undefined): void {
    const { reflectors } = this.#options;
    const unpromoted = [...this.#liveRuns.runs.values()].filter(({ objectless }) => objectless.isWanted !== true);
    const hasNoTaskQueue = unpromoted.length > 0 && queuesOf(reflectors, this.#ref).length === 0;
    const unfinished = unpromoted.filter(({ status }) => status?.finishedAt === undefined);
    const long = this.#longRuns(unfinished, audit);
    if (this.#promotions.areRefused) return;
    const reserveQuota = this.#newQuotaTracker();
    this.#promoteWithinLimits(hasNoTaskQueue ? unpromoted.map((run) => this.#candidateOf(run)) : long, reserveQuota);
    for (const run of unfinished)
      if (run.objectless.isOwed === true && reserveQuota(queueOf(run), 1)) this.#candidateOf(run).want();
    if (audit !== undefined) this.#promotePromised(audit, reserveQuota);
  }

  /**
   * Promotes runs that ended without the Workflow that they were promised. They do not count against the queue's limit.
   */
  async promoteEnded(names: readonly string[], store: CanvasRunStore, audit: RunAudit | undefined): Promise<void> {
    const capacity = this.#promotions.areRefused ? 0 : promisedBatchSize - this.#promotions.size;
    const promoteOne = async (name: string): Promise<void> => {
      if ((await audit?.takeOver(name, promote)) === true) return;
      const ended = await store.read(name);
      // Redis may have evicted the run. Its name would then take a place in every batch.
      if (ended === undefined) await this.#liveRuns.change(name, (live) => (live ? undefined : { is: 'Remove', name }));
      if (ended === undefined || isLive(ended)) return;
      const run = promote({ ...ended, objectless: { ...ended.objectless, toldRev: ended.status?.rev } });
      await this.#liveRuns.change(name, (live) => (live ? undefined : { is: 'Restore', run }));
    };
    await Promise.all(names.slice(0, Math.max(0, capacity)).map(promoteOne));
  }

  #promoteWithinLimits(candidates: readonly Candidate[], reserveQuota: ReserveQuota): void {
    for (const { queue, want } of candidates) {
      if (!reserveQuota(queue, 0)) continue;
      if (!this.#rateLimiter.take(this.#options.timers.nowMs())) return;
      if (reserveQuota(queue, 1)) want();
    }
  }

  #longRuns(runs: readonly StoredCanvasRun[], audit: RunAudit | undefined): readonly Candidate[] {
    const timed = runs
      .filter(({ objectless }) => objectless.isOwed !== true)
      .map((run) => ({ run, slots: this.#slotsOf(run.metadata.uid), ...this.#candidateOf(run) }));
    const driven = [...(audit?.inspector.longRuns ?? [])].map((watch) => ({
      queue: watch.taskQueue,
      want: () => audit?.inspector.longRuns.delete(watch) === true && this.#promote(watch.name, watch.taskQueue, audit),
    }));
    return [...this.#runningTimes.sample(timed, this.#options.timers.nowMs()), ...driven];
  }

  #promotePromised(audit: RunAudit, reserveQuota: ReserveQuota): void {
    for (const [queue, names] of audit.promised)
      for (const name of names)
        if (!this.#promoting.has(name) && reserveQuota(queue, 1)) this.#promote(name, queue, audit);
  }

  /** After a failure the audit finds the run again. */
  #promote(name: string, queue: string, audit: RunAudit): void {
    this.#promoting.set(name, queue);
    const done = (): unknown => this.#promoting.delete(name);
    audit.takeOver(name, promote).then(done, done);
  }

  /** Makes a candidate of a run in the engine. After a failure the next poll finds the run again. */
  #candidateOf(run: StoredCanvasRun): Candidate {
    const change = (now: StoredCanvasRun | undefined) => now && ({ is: 'Change', run: promote(now) } as const);
    return {
      queue: queueOf(run),
      want: () => void this.#liveRuns.change(run.metadata.name, change).catch(() => undefined),
    };
  }

  #newQuotaTracker(): ReserveQuota {
    const free = new Map<string, number>();
    return (queue, taken) => {
      const remaining = free.get(queue) ?? this.#remainingQuotaOf(queue);
      free.set(queue, remaining - taken);
      return remaining > 0;
    };
  }

  #remainingQuotaOf(name: string): number {
    const { taskQueues, workflows } = this.#options.reflectors;
    const { namespace } = this.#ref;
    const queue = taskQueues.get(`${namespace}/${name}`);
    if (queue === undefined) return Infinity;
    const coming = [...this.#liveRuns.runs.values()].filter(({ objectless }) => objectless.isWanted === true);
    const all = [...coming, ...workflows.expected.list(), ...workflows.group(namespace)];
    const ofQueue = all.filter(
      (each) => isLive(each) && each.metadata.namespace === namespace && queueOf(each) === name,
    );
    const live = [...new Map(ofQueue.map((each) => [each.metadata.name, each])).values()];
    const promoting = [...this.#promoting.values()].filter((each) => each === name).length;
    return remainingWorkflowQuota(queue, { live: live.length, running: live.filter(isRunning).length }) - promoting;
  }

  #slotsOf(uid: string): Slots | undefined {
    const drivers = this.#options.engines.engines().map((engine) => engine.find(uid));
    return drivers.find((driver) => driver !== undefined)?.run.view.state.slots;
  }
}

function queueOf(workflow: Parameters<typeof sentCanvasOf>[0]): string {
  return sentCanvasOf(workflow)?.queue ?? '';
}

interface SampledRun {
  readonly run: StoredCanvasRun;
  readonly slots: Slots | undefined;
}

interface RunningTime {
  readonly ms: number;
  /** When a task of the run was last seen running. */
  readonly runningAtMs: number;
}

/**
 * Measures how long each CanvasRun (a run without a Workflow object) has had a task running, by sampling the stored
 * state of its tasks. A run that reaches its queue's `workflowAfter` gets a Workflow. Time in a queue and countdowns do
 * not count. A new leader counts from zero.
 */
export class RunningTimes {
  readonly #times = new Map<string, RunningTime>();
  #sampledAtMs = -Infinity;
  #pruneFrom = minPruneSize;

  /** Takes one sample, and returns the runs that have been running for long enough. */
  sample<T extends SampledRun>(runs: readonly T[], nowMs: number): T[] {
    const before = this.#sampledAtMs;
    this.#sampledAtMs = nowMs;
    const long = runs.filter(({ run: { metadata, objectless }, slots }) => {
      const { ms: earlierMs = 0, runningAtMs } = this.#times.get(metadata.uid) ?? {};
      const isRunning = hasRunning(slots);
      const ms = isRunning && runningAtMs === before ? earlierMs + nowMs - before : earlierMs;
      if (isRunning) this.#times.set(metadata.uid, { ms, runningAtMs: nowMs });
      return ms > 0 && ms >= (objectless.workflowAfterMs ?? 0);
    });
    if (this.#times.size >= this.#pruneFrom) this.#prune(new Set(runs.map(({ run }) => run.metadata.uid)));
    return long;
  }

  #prune(seen: ReadonlySet<string>): void {
    for (const uid of this.#times.keys()) if (!seen.has(uid)) this.#times.delete(uid);
    this.#pruneFrom = Math.max(minPruneSize, this.#times.size * 2);
  }
}

function hasRunning(slots: Slots = new Uint8Array()): boolean {
  for (let at = 0; at < slots.length; at += slotBytes) if (slots[at] === slotStates.Running) return true;
  return false;
}
