// In a worker-driven run, a small canvas's workers send each next step themselves. This file audits such runs for one
// connection: it concludes those that have succeeded, and moves those that failed or stalled to the operator's engine.
//
// Workers flag a run in Redis when it has ended or needs the engine. A scan also visits all live runs at a fixed rate,
// so the cost does not grow with their number. Every decision follows from the run's record in Redis alone. So a lost
// flag or a repeated action does no harm.
import { errorText } from '#core/base/error-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { backlogQueueOf, auditRecord, type RecordVerdict } from '#core/runs/worker-driven/audit-verdict.ts';
import type { RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { BacklogEntry, RecordPoll, RecordCounts } from '#io/worker-driven-runs/record-store.ts';
import { workflowNameOf } from '#io/worker-driven-runs/run-names.ts';
import { sentCanvasOf } from '../canvas-intake/canvas-workflow.ts';
import { queuesOf, wireNameOf } from '../observed/task-queues.ts';
import { LegacyRunAdopter } from '../migrations/adopt-legacy-runs.ts';
import { canvasQueuesOf, type AuditScope } from './audit-scope.ts';
import { ENDING, EngineCapacity } from './engine-capacity.ts';
import { RunFinisher } from './finish-runs.ts';
import { RunInspector } from './run-inspector.ts';
import { PostponedFailures } from './postponed-failures.ts';
import { cancel, takeOver, type RunChange } from './take-over.ts';

/** The number of live runs that each scan visits. Scans run twice a second. */
const SCAN_BATCH_SIZE = 100;
/** Most runs end before anybody could read their progress, and are never inspected. */
const INSPECT_AFTER_MS = 1_000;
/** Ends that are announced within this time share one pass. */
const COALESCE_MS = 50;
const MAX_HINTS = 1_000;
const TAKEOVER_BATCH_SIZE = 32;
const RESERVATION_MS = 2_000;
const SCANS_BETWEEN_TRIMS = 4;
const SCANS_BETWEEN_SETTINGS = 60;

export interface AuditOptions extends AuditScope {
  /** Whether the operator has memory for `more` additional runs in the engine. */
  readonly hasCapacity: (more: number) => boolean;
}

export class RunAudit {
  readonly scope: AuditScope;
  readonly capacity: EngineCapacity;
  readonly inspector: RunInspector;
  readonly released: LegacyRunAdopter | undefined;
  counts: RecordCounts = { live: 0, total: 0, done: 0 };
  /** The oldest live runs that were promised a Workflow, by TaskQueue. */
  promised: RecordPoll['promised'] = new Map();
  /** The queues whose runs wait for the engine. New runs must not overtake them. */
  readonly blockedQueues = new Set<string>();
  readonly #finisher: RunFinisher;
  readonly #failures: PostponedFailures;
  readonly #takingOver = new Map<string, Promise<boolean>>();
  readonly #reservedUntilMs = new Map<string, number>();
  readonly #stops: readonly ((() => void) | undefined)[];
  #hints = new Set<string>();
  #scans = 0;
  #offset = 0;
  /** When a Redis of the connection was last seen to be full, on the clock of the store. */
  #fullAtMs = -Infinity;
  #lastPass: Promise<unknown> = Promise.resolve();
  #cancelTimer: (() => void) | undefined;
  #isClosed = false;

  constructor(options: AuditOptions) {
    const { engine, store, liveRuns, hasCapacity } = options;
    this.scope = options;
    this.capacity = new EngineCapacity(liveRuns, hasCapacity);
    this.released = store.released && new LegacyRunAdopter(options, store.released, this.capacity);
    this.#finisher = new RunFinisher(options);
    this.#failures = new PostponedFailures(options);
    this.inspector = new RunInspector(options);
    this.#stops = [
      engine.onUnknownRun((id) => this.#onResult(id)),
      engine.ports.revoked?.subscribe((ids) => this.#revoke(ids)),
    ];
  }

  /** Call it twice a second. Throws what the stores throw. */
  async scan(): Promise<void> {
    const { store, config } = this.scope;
    if (this.#scans % SCANS_BETWEEN_SETTINGS === 0)
      await store.records.setShowsResults(config.showResults).catch(() => undefined);
    await this.#queuePass(SCAN_BATCH_SIZE);
  }

  /** Moves a run to the engine, however full that is. Resolves to false if the run has no record. */
  takeOver(name: string, change?: RunChange): Promise<boolean> {
    // A change must not be lost to a takeover in progress, so it waits for that one and then finds no record.
    const earlier = this.#takingOver.get(name)?.catch(() => false) ?? Promise.resolve(false);
    const taking = earlier
      .then(async () => (await takeOver(name, this.scope, change)) || (this.released?.takeOver(name, change) ?? false))
      .finally(() => this.#takingOver.get(name) === taking && this.#takingOver.delete(name));
    this.#takingOver.set(name, taking);
    return taking;
  }

  /** Records a run that the operator has just added, so that no later canvas gets a Workflow before it. */
  recordAdded(run: StoredCanvasRun): void {
    const queue = sentCanvasOf(run)?.queue ?? '';
    if (run.objectless.isOwed === true && !this.hasPromisedRuns(queue))
      this.promised = new Map(this.promised).set(queue, [run.metadata.name]);
  }

  /**
   * Keeps a TaskQueue's remaining quota of Workflows for the canvases that wait in it, and lets clients start further
   * ones themselves. Both end soon unless it is called again. Throws what the store throws.
   */
  async reserveQuota(taskQueue: string): Promise<void> {
    this.#reservedUntilMs.set(taskQueue, this.scope.timers.nowMs() + RESERVATION_MS);
    await this.scope.store.records.setOverQuota(taskQueue, RESERVATION_MS);
  }

  hasPromisedRuns(taskQueue: string): boolean {
    return (this.promised.get(taskQueue)?.length ?? 0) > 0;
  }

  /** Makes the next pass read this run, identified by its name or its 48-bit id. */
  hint(run: string): void {
    if (this.#hints.size < MAX_HINTS) this.#hints.add(run);
  }

  /** Starts the takeover of the run with this 48-bit id in the background, if the run is worker-driven. */
  takeOverRunOf(run48: string): void {
    void this.scope.store.records
      .read([run48])
      .then(([record]) => record !== undefined && record.owner !== 'Finished' && this.takeOver(record.name))
      .catch((error: unknown) => this.#warn(error));
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTimer?.();
    for (const stop of this.#stops) stop?.();
  }

  /** A result may be the last of its run. An attempt event means that a task has been running for a while. */
  #onResult(id: string): void {
    const fields = decodeTaskId(id);
    if (fields?.kind === 'Record') this.hint(fields.run48);
    this.#passSoon();
  }

  #revoke(ids: readonly string[]): void {
    for (const id of ids) if (decodeTaskId(id) === undefined) this.hint(workflowNameOf(id));
    this.#passSoon();
  }

  #passSoon(delayMs = COALESCE_MS): void {
    if (this.#isClosed) return;
    this.#cancelTimer ??= this.scope.timers.after(delayMs, () => {
      void this.#lastPass.then(() => {
        this.#cancelTimer = undefined;
        // The next scan hits the same failure, and reports it.
        return this.#queuePass(0).catch(() => undefined);
      });
    });
  }

  #queuePass(scanCount: number): Promise<void> {
    const pass = this.#lastPass.then(() => (this.#isClosed ? undefined : this.#pass(scanCount)));
    this.#lastPass = pass.catch(() => undefined);
    return pass;
  }

  async #pass(scanCount: number): Promise<void> {
    const poll = await this.#poll(scanCount);
    const { records, nowMs } = poll;
    const state = this.scope.connections.get(this.scope.connection.ref);
    if (state.state === 'Ready' && state.refusal?.isFull === true) this.#fullAtMs = nowMs;
    const queues = new Set(queuesOf(this.scope.reflectors, this.scope.connection.ref).map(wireNameOf));
    const isRevoked = (id: string): boolean => this.scope.engine.ports.revoked?.has(id) === true;
    const judged = Map.groupBy(records, (each) =>
      auditRecord(each, { isRevoked, hasQueue: (name) => queues.has(name) }),
    );
    const runs = (verdict: RecordVerdict): readonly RunRecord[] => judged.get(verdict) ?? [];
    const mayTrim = scanCount > 0 && this.#scans++ % SCANS_BETWEEN_TRIMS === 0;
    this.#failures.observe(poll);
    const [unconcluded, stalled, urgent] = await Promise.all([
      runs('Finish').length > 0 || mayTrim ? this.#finish(runs('Finish'), nowMs) : [],
      this.#inspect(runs('Inspect'), nowMs),
      this.#failures.postpone(runs('Ending'), nowMs),
    ]);
    const ending = [...urgent, ...unconcluded];
    const continuing = [...runs('Continuing'), ...stalled];
    for (const record of [...runs('Finish'), ...runs('Cancel'), ...runs('Ending'), ...continuing])
      this.inspector.forget(record);
    await this.#inBatches(runs('Cancel'), ({ name }) => this.takeOver(name, cancel));
    // Without a TaskQueue the next leader would not open the connection, so no run may stay waiting.
    if (queues.size === 0)
      await this.#inBatches([...runs('Ending'), ...unconcluded, ...continuing, ...runs('Deferred')], ({ name }) =>
        this.takeOver(name),
      );
    await this.#admitBacklog(poll);
    const entryOf = (queue: string, { name }: RunRecord): BacklogEntry => ({ queue, name, dueAtMs: nowMs });
    await this.#admitOrDefer(
      [
        ...ending.map((each) => entryOf(ENDING, each)),
        ...continuing.map((each) => entryOf(backlogQueueOf(each.steps.map(({ queue }) => queue)), each)),
      ],
      nowMs,
    );
    if (poll.hasMore) this.#passSoon(0);
  }

  /** Finishes complete runs, and returns those that the engine must conclude. */
  async #finish(complete: readonly RunRecord[], nowMs: number): Promise<readonly RunRecord[]> {
    const { waiting, forEngine } = await this.#finisher.finish(complete, nowMs, this.#fullAtMs);
    for (const { name } of waiting) this.hint(name);
    return forEngine;
  }

  async #poll(count: number): Promise<RecordPoll> {
    const hints = this.#hints;
    this.#hints = new Set();
    const suspects = count === 0 ? [] : [...this.inspector.suspects].slice(0, MAX_HINTS);
    for (const watch of suspects) this.inspector.suspects.delete(watch);
    for (const [name, untilMs] of this.#reservedUntilMs)
      if (untilMs <= this.scope.timers.nowMs()) this.#reservedUntilMs.delete(name);
    // Promised runs get no part of a reserved quota.
    const taskQueues = canvasQueuesOf(this.scope)
      .map(({ metadata }) => metadata.name)
      .filter((name) => !this.#reservedUntilMs.has(name));
    const scan = { offset: this.#offset, count };
    const request = { hints: [...hints, ...suspects.map(({ name }) => name)], scan, taskQueues };
    const poll = await this.scope.store.records.poll(request);
    this.counts = poll.counts;
    this.promised = poll.promised;
    this.#offset = this.#offset + count < poll.counts.live ? this.#offset + count : 0;
    return poll;
  }

  async #inspect(records: readonly RunRecord[], nowMs: number): Promise<readonly RunRecord[]> {
    const old = records.filter(({ sentAtMs }) => nowMs - sentAtMs >= INSPECT_AFTER_MS);
    const stalled = await this.inspector.inspect(old, nowMs, this.#fullAtMs);
    void this.inspector.search();
    return stalled;
  }

  /** Admits the first runs of each queue in the backlog. */
  async #admitBacklog({ backlog, nowMs }: RecordPoll): Promise<void> {
    this.capacity.prune();
    const admitted = backlog.filter(
      (entry) => !this.#failures.isHeld(entry, nowMs) && this.capacity.admit(entry, nowMs),
    );
    this.blockedQueues.clear();
    for (const { queue, dueAtMs } of backlog) if (dueAtMs <= nowMs) this.blockedQueues.add(queue);
    await this.#takeOverAdmitted(admitted);
    if (admitted.length > 0) this.#passSoon();
  }

  async #admitOrDefer(entries: readonly BacklogEntry[], nowMs: number): Promise<void> {
    const { admitted = [], deferred = [] } = Object.groupBy(entries, (entry) =>
      this.capacity.admit(entry, nowMs) ? 'admitted' : 'deferred',
    );
    await this.#takeOverAdmitted(admitted);
    await Promise.all(deferred.map((entry) => this.scope.store.records.defer(entry)));
  }

  async #takeOverAdmitted(entries: readonly BacklogEntry[]): Promise<void> {
    await this.#inBatches(entries, ({ name }) => this.takeOver(name).finally(() => this.capacity.arrived(name)));
  }

  /** A run that fails here is read again by the next scan, and holds up no other. */
  async #inBatches<T extends { name: string }>(runs: readonly T[], work: (run: T) => Promise<unknown>): Promise<void> {
    for (let at = 0; at < runs.length; at += TAKEOVER_BATCH_SIZE) {
      const batch = runs.slice(at, at + TAKEOVER_BATCH_SIZE);
      const results = await Promise.allSettled(batch.map(work));
      const failed = results.find((each) => each.status === 'rejected');
      if (failed !== undefined) this.#warn(failed.reason);
      for (const [index, { name }] of batch.entries()) if (results[index]?.status === 'rejected') this.hint(name);
    }
  }

  #warn(error: unknown): void {
    const fields = { ...this.scope.connection.ref, error: errorText(error) };
    if (!this.#isClosed)
      this.scope.log.warn(
        fields,
        'the operator could not take over a canvas that its workers were driving; trying again',
      );
  }
}
