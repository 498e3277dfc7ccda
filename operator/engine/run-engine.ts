// The engine that drives all Workflow runs stored in one connection's Redis. The Workflow controller calls `begin` to
// start or resume a run, and gets its `RunDriver`. The engine owns what the runs share: fencing tokens, the result
// subscription, backpressure and the cache.
import { clockLimits } from '#core/base/cluster-time.ts';
import { defined } from '#core/base/defined.ts';
import { run48Of, shardOf } from '#core/base/task-id.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { StoredRun, RunHead } from '#core/runs/workflow/state/advance.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import { findOrCreateRun } from './recovery/find-or-create-run.ts';
import { ClientRevokes } from './client-ids/client-revokes.ts';
import { ClientIdRegistry } from './client-ids/client-id-registry.ts';
import { translatingPorts } from './client-ids/translating-ports.ts';
import { StoreClock } from './ports/store-clock.ts';
import { ResultDispatcher } from './result-dispatcher.ts';
import { LiveRun } from './run/live-run.ts';
import { byQueue, outstandingOf } from './run/outstanding.ts';
import type { SentTimes } from './run/task-telemetry.ts';
import { repairRun } from './recovery/repair-run.ts';
import { NotBegun } from './recovery/not-begun.ts';
import type { RememberedRun, RunInStatus } from './recovery/recovery.ts';
import type { Router } from './ports/route.ts';
import { RunDriver } from './driver/run-driver.ts';
import { NarrowRunActivity } from './driver/pass-pacer.ts';
import { ScheduledTasks } from './run/scheduled-tasks.ts';
import type { RunPorts } from './ports/run-ports.ts';
import type { RunSettings } from './ports/run-settings.ts';
import { Shards, shardCount, type FenceState } from './ports/shards.ts';
import { stopReasonOf } from './driver/stop-reason.ts';
import { Backpressure } from './backpressure/backpressure.ts';
import { SignalWatcher, type WatchedRun } from './signal-watcher.ts';
import { PermitHolders, type PermitHolder } from './stopping/permit-holders.ts';
import { killLater, stopAll, stopStored } from './stopping/withdraw.ts';
import { SharedCalls } from './cache/shared-calls.ts';
import { limits } from '#core/base/limits.ts';

/** What a controller passes to the engine to begin a run. */
export interface BeginRunRequest {
  readonly uid: string;
  readonly plan: Plan;
  /** The digest of the frozen spec. */
  readonly digest: string;
  /** See `RunHead.permit`. */
  readonly permit?: string | undefined;
  /** See `RunHead.workflow`. */
  readonly workflow?: string;
  readonly router: Router;
  readonly settings: RunSettings;
  /**
   * Set when the Workflow's status says that the run has begun before. Such a run is found or recovered, never created
   * again.
   */
  readonly shown?: RunInStatus | undefined;
  /** What an earlier engine of this operator knew of the run. */
  readonly remembered?: RememberedRun | undefined;
  /** Whether the messages of a later round wait until `RunDriver.release` names that round. Default: false. */
  readonly recordsRoundsInStatus?: boolean;
  /** Called when the run's status may have changed. */
  readonly onChange: () => void;
}

export interface Adoption {
  /** Whether the run has ended, and is stored only so that it can be read. Default: false. */
  readonly hasEnded?: boolean;
  /** When its running tasks were sent, for metrics and traces. */
  readonly sentTimes?: SentTimes;
}

/**
 * A result may arrive twice or never. The script that advances a run lets nothing take effect twice, and a sweep finds
 * what was missed.
 */
export class RunEngine {
  readonly ports: RunPorts;
  readonly #shards: Shards;
  readonly #byRun48 = new Map<string, RunDriver>();
  readonly #byUid = new Map<string, RunDriver>();
  readonly #storeClock: StoreClock;
  readonly #backpressure: Backpressure;
  readonly #dispatcher: ResultDispatcher;
  readonly #scheduledTasks = new ScheduledTasks();
  readonly #narrowRunActivity = new NarrowRunActivity();
  /** The sent times of adopted runs that have not begun here yet, by UID. */
  readonly #sentTimes = new Map<string, SentTimes>();
  readonly #clientIds = new ClientIdRegistry();
  readonly #revokes: ClientRevokes;
  readonly #sharedCalls: SharedCalls;
  readonly #signals: SignalWatcher;
  readonly #holders: PermitHolders;
  /** The UIDs of the runs that `unload` has dropped from memory, and that nothing has woken since. */
  readonly #unloaded = new Set<string>();
  /**
   * The UIDs of runs that were registered before this engine opened, and that it has not resumed yet. Undefined until
   * it is open.
   */
  #notResumed: Set<string> | undefined;
  #isClosed = false;

  constructor(plainPorts: RunPorts) {
    const ports = translatingPorts(plainPorts, this.#clientIds);
    this.ports = ports;
    this.#revokes = new ClientRevokes(ports, () =>
      [...this.#byUid.values()].filter(({ stopped }) => stopped === undefined),
    );
    this.#shards = new Shards(ports.store, ports.fencing?.holder);
    this.#signals = new SignalWatcher(ports);
    this.#holders = new PermitHolders(ports);
    this.#storeClock = new StoreClock(ports.store, ports.clock, ports.apiServerNowMs);
    this.#backpressure = new Backpressure({
      clock: ports.clock,
      capacityOf: ports.capacityOf,
      onCapacity: (uids) => {
        for (const uid of uids) this.#byUid.get(uid)?.schedule();
      },
    });
    this.#sharedCalls = new SharedCalls({
      clock: ports.clock,
      wake: (uid) => this.#byUid.get(uid)?.schedule(),
      hasAllRuns: () => this.#notResumed?.size === 0,
    });
    this.#dispatcher = new ResultDispatcher(ports, {
      drivers: this.#byRun48,
      storeClock: this.#storeClock,
    });
    this.#dispatcher.onSwept(() => this.#revokes.enforceSoon());
  }

  /** The id by which the engine knows the task that has this id on the wire. */
  encodedIdOf(id: string): string {
    return this.#clientIds.encodedIdOf(id) ?? id;
  }

  /** The current time on the clock of the runs' Redis. */
  storeNowMs(): number {
    return Math.floor(this.#storeClock.nowMs());
  }

  /** How far the clock of the runs' Redis is ahead of cluster time. */
  get clockOffsetMs(): number {
    return this.#storeClock.offsetMs;
  }

  /**
   * Calls `listener` with the id of each announced result or attempt event whose run is not driven here. Returns a
   * function that unsubscribes.
   */
  onUnknownRun(listener: (id: string) => void): () => void {
    return this.#dispatcher.onUnknownRun(listener);
  }

  /**
   * Stores a run that began elsewhere, so that `begin` finds it. If the store already has it, an earlier call put it
   * there. Throws `RunStoreUnavailable`, and `NotBegun` when another operator leads.
   */
  async adopt(stored: StoredRun, { hasEnded = false, sentTimes = [] }: Adoption = {}): Promise<void> {
    const { store, isLeading } = this.ports;
    const key = { uid: stored.head.uid, run48: run48Of(stored.head.uid) };
    const shard = shardOf(key.run48);
    const reply = await store.restore(key, { ...stored, fence: this.#shards.fence(shard) });
    if (!reply.ok && reply.refusal !== 'StaleRev') {
      if (isLeading()) await this.#shards.take(shard);
      throw new NotBegun(`Workflow ${key.uid}: another operator has taken its shard`);
    }
    if (hasEnded) await store.end(key);
    else if (sentTimes.length > 0) this.#sentTimes.set(key.uid, sentTimes);
  }

  /**
   * Takes all shards, even from another operator, and subscribes to results. An operator that is cut off takes none, and
   * must hold them already. Throws `RunStoreUnavailable`, and `NotBegun` if it does not.
   */
  async open(): Promise<void> {
    if (this.ports.fencing?.isCutOff() !== true) await this.#shards.takeAll();
    else if ((await this.checkFences()) !== 'Held') throw new NotBegun('another operator may be the leader');
    await this.#storeClock.measure();
    this.#notResumed = new Set((await this.registered()).map(({ uid }) => uid));
    if (!this.#isClosed) this.#dispatcher.begin();
  }

  /** Whether the store has this operator's fencing tokens. Throws `RunStoreUnavailable`. */
  checkFences(): Promise<FenceState> {
    return this.#shards.check(() => this.#byUid.forEach((driver) => driver.schedule()));
  }

  /** Throws `RunStoreUnavailable`. */
  async retakeLostFences(): Promise<void> {
    if ((await this.checkFences()) !== 'Held' && this.ports.isLeading()) await this.#shards.takeAll();
  }

  /**
   * Stops at once. Calls to the store that are under way end by themselves. Returns what was known of unfinished runs,
   * by UID.
   */
  close(): ReadonlyMap<string, RememberedRun> {
    const known = [...this.#byUid].filter(([, { stopped, isConcluded }]) => stopped === undefined && !isConcluded);
    const remembered = new Map(
      known.map(([uid, { run, isReleased }]) => [
        uid,
        { key: run.key, stored: run.remembered, wasReleased: isReleased },
      ]),
    );
    this.#isClosed = true;
    this.#dispatcher.close();
    this.#backpressure.close();
    this.#revokes.close();
    this.#sharedCalls.close();
    this.#signals.close();
    this.#holders.close();
    this.#unloaded.clear();
    for (const driver of this.#byRun48.values())
      driver.stop({ reason: 'Deleted', message: 'the operator is stopping' });
    this.#byRun48.clear();
    this.#byUid.clear();
    return remembered;
  }

  /**
   * Creates the run in its home, finds it there, or recovers it if its Redis lost data. Returns undefined when too
   * little is known to recover it. Nothing is published until `RunDriver.release`. Throws `RunStoreUnavailable`, and
   * `NotBegun` when another operator leads or the engine was closed in the meantime.
   */
  async begin(order: BeginRunRequest): Promise<RunDriver | undefined> {
    const known = this.#byUid.get(order.uid);
    if (known !== undefined) return known;
    const mustExist = order.shown !== undefined || order.remembered !== undefined;
    const parts = { ...this.ports, shards: this.#shards, storeClock: this.#storeClock };
    const { uid, digest, permit, workflow } = order;
    this.#holders.keep(uid);
    const found = await findOrCreateRun({ uid, digest, mustExist, ...defined({ permit, workflow }) }, parts);
    // A run that begins in the future shows that the clock of Redis has jumped since it was measured.
    if ((found?.stored.head.begunAtMs ?? 0) > this.#storeClock.latestMs() + clockLimits.toleranceMs)
      await this.#storeClock.measure();
    const begun = await repairRun(order, found, parts);
    if (begun === undefined) {
      this.#holders.remove(uid);
      this.#scheduledTasks.subtract(uid);
      return undefined;
    }
    const { run: key, stored, isNew, losses } = begun;
    if (this.#isClosed)
      throw new NotBegun(`Workflow ${order.uid}: its connection was closed while the run was starting`);
    if (!isNew) this.#dispatcher.sweepSoon();
    const { plan, router, settings, recordsRoundsInStatus } = order;
    const shared = {
      backpressure: this.#backpressure,
      inboxBudget: this.#dispatcher.inboxBudget,
      narrowRunActivity: this.#narrowRunActivity,
    };
    const ports = {
      ...this.ports,
      ...shared,
      storeClock: this.#storeClock,
      clientIds: this.#clientIds,
      sharedCalls: this.#sharedCalls,
    };
    this.#backpressure.assign(key.uid, settings.team ?? '');
    const run = new LiveRun(
      { key, plan, router: this.#dispatcher.withShutdownSubscription(router), stored, settings },
      ports,
    );
    run.reported.remember(this.#sentTimes.get(order.uid));
    this.#sentTimes.delete(order.uid);
    const stopped = stopReasonOf(stored.head, order);
    const onChange = (): void => {
      if (this.#byUid.get(order.uid) === driver) this.#scheduledTasks.markChanged(driver);
      order.onChange();
    };
    const what = { run, shards: this.#shards, ports, onChange, stopped, losses, recordsRoundsInStatus };
    const driver = new RunDriver(what);
    this.#register(driver);
    return driver;
  }

  #register(driver: RunDriver): void {
    const { run } = driver;
    const { key } = run;
    this.#byRun48.set(key.run48, driver);
    this.#byUid.set(key.uid, driver);
    this.#holders.keep(key.uid);
    this.#holders.add(key.uid, run.head.permit);
    this.#notResumed?.delete(key.uid);
    this.#unloaded.delete(key.uid);
    this.#scheduledTasks.markChanged(driver);
    if (run.plan.hasWaits !== true || this.ports.pollsSignals === false) return;
    const wake = (): void => {
      run.markSignalled();
      driver.schedule();
    };
    this.#signals.watch({ key, head: () => run.head, wake });
    // The notice of a signal that came while the run was being loaded may already be gone.
    wake();
  }

  /**
   * Drops an idle run from memory, and leaves it in the store. `onWake` is called when it gets a signal, or Redis loses
   * it. `begin` resumes it. The caller must also do so for its timers.
   */
  unload(driver: RunDriver, onWake: () => void): void {
    const { key, head } = driver.run;
    this.forget(driver);
    this.#scheduledTasks.recount(driver);
    this.#unloaded.add(key.uid);
    this.#signals.watch(this.#watchedWhileUnloaded(key, head, onWake));
  }

  /** A method of its own, so that the closures cannot retain the driver. */
  #watchedWhileUnloaded(key: RunKey, head: RunHead, onWake: () => void): WatchedRun {
    const wake = (): void => {
      // `begin` watches the run again. One that cannot be recovered must not stay watched.
      this.#signals.forget(key.uid);
      if (this.#unloaded.delete(key.uid)) onWake();
    };
    return { key, head: () => head, wake };
  }

  isUnloaded(uid: string): boolean {
    return this.#unloaded.has(uid);
  }

  drivers(): Iterable<RunDriver> {
    return this.#byUid.values();
  }

  /** Whether this run is being driven, or was left by an earlier leader and is still to be resumed. */
  has(uid: string): boolean {
    return this.#byUid.has(uid) || this.#notResumed?.has(uid) === true;
  }

  /** The registered runs that hold a permit of this limit, with or without a Workflow. Throws `RunStoreUnavailable`. */
  permitHolders(limitId: string): Promise<readonly PermitHolder[]> {
    return this.#holders.list(limitId, this.#notResumed ?? new Set());
  }

  find(uid: string): RunDriver | undefined {
    return this.#byUid.get(uid);
  }

  findByRun48(run48: string): RunDriver | undefined {
    return this.#byRun48.get(run48);
  }

  /**
   * The number of due messages that backpressure holds back, by the queue's name on the wire. Undefined until all
   * earlier runs have been resumed.
   */
  heldBack(): ReadonlyMap<string, number> | undefined {
    return this.#notResumed === undefined || this.#notResumed.size > 0 ? undefined : this.#backpressure.heldBack();
  }

  /** The number of tasks that are not due yet, by queue. Undefined until all earlier runs have been resumed. */
  scheduled(): ReadonlyMap<string, number> | undefined {
    return this.#notResumed === undefined || this.#notResumed.size > 0 ? undefined : this.#scheduledTasks.count();
  }

  /**
   * Passes a reading of the broker to backpressure: for each queue, the messages that wait for a worker, whoever sent
   * them.
   */
  recordWaiting(
    waiting: ReadonlyMap<string, number>,
    keyedFacts: Parameters<Backpressure['setKeyedQueues']>[0] = new Map(),
    takenEver?: ReadonlyMap<string, number>,
  ): void {
    this.#backpressure.recordBacklogs(waiting, takenEver);
    this.#backpressure.setKeyedQueues(keyedFacts);
    for (const [queue, count] of waiting) this.#backpressure.recordWaiting(queue, count);
  }

  /** Makes every run that waits for a route retry. Returns the total number of runs. */
  reroute(): number {
    for (const driver of this.#byRun48.values()) if (driver.run.blocked !== undefined) driver.schedule();
    return this.#byRun48.size;
  }

  /**
   * Removes a run from the registry, unless its broker may still get messages from its outbox. `endOrphan` ends such
   * a run later. Throws `RunStoreUnavailable`.
   */
  async end(driver: RunDriver): Promise<void> {
    if (!driver.run.outbox.mayHaveLostData) await this.ports.store.end(driver.run.key);
    this.#holders.remove(driver.run.key.uid);
    this.forget(driver);
  }

  /**
   * Stops and ends a run whose Workflow was deleted. Waiting messages are withdrawn and running tasks are revoked, as
   * far as the broker responds. A run with a permit ends later, when its tasks have stopped.
   */
  async withdraw(driver: RunDriver): Promise<void> {
    driver.stop({ reason: 'Deleted', message: 'the Workflow was deleted' });
    // A pass that is in progress may still publish messages. They must be withdrawn as well.
    await driver.ended();
    await killLater(outstandingOf(driver), limits.stopGraceSeconds, this.ports);
    const running = await stopAll(outstandingOf(driver), this.ports);
    if (driver.run.plan.sent !== undefined) await driver.run.clientIdResults.storeAll();
    const { key, head, outbox } = driver.run;
    if (head.permit === undefined || running.length === 0) return this.end(driver);
    const tasks = running.map(({ id, messageId }) => ({ id, messageId }));
    const stopping = { key, tasks, queues: [...byQueue(running).keys()], mayEnd: !outbox.mayHaveLostData };
    this.forget(driver);
    this.#holders.endWhenStopped(stopping, head.permit);
  }

  /** All runs in the home's registry. */
  async registered(): Promise<readonly RunKey[]> {
    const shards = Array.from({ length: shardCount }, (_, shard) => this.ports.store.registered(shard));
    return (await Promise.all(shards)).flat();
  }

  /**
   * Ends a registered run that no longer has a Workflow. Its queues are unknown, so its messages are withdrawn from any
   * of `queues` (names on the wire). The keys of an ended run expire after seven days. While the broker for its outbox
   * messages does not respond, the run stays registered and keeps its keys, for a later call. A run with a permit
   * ends later, when its tasks have stopped. Throws `RunStoreUnavailable`.
   */
  async endOrphan(key: RunKey, queues: readonly string[]): Promise<void> {
    if (this.#holders.isStopping(key.uid)) return;
    const stored = await this.ports.store.read(key);
    if (stored === undefined) await this.#endStored(key);
    else await this.#stopOrphan(key, stored, queues);
    this.#notResumed?.delete(key.uid);
    this.#sentTimes.delete(key.uid);
    this.#scheduledTasks.subtract(key.uid);
    this.#unloaded.delete(key.uid);
    this.#signals.forget(key.uid);
  }

  async #stopOrphan(key: RunKey, stored: StoredRun, queues: readonly string[]): Promise<void> {
    const { running: tasks, isDone } = await stopStored(key, stored, queues, this.ports);
    const { permit } = stored.head;
    if (permit !== undefined && tasks.length > 0 && !this.#byUid.has(key.uid))
      this.#holders.endWhenStopped({ key, tasks, queues, mayEnd: isDone }, permit);
    else if (isDone) await this.#endStored(key);
  }

  async #endStored(key: RunKey): Promise<void> {
    await this.ports.store.end(key);
    if (!this.#byUid.has(key.uid)) this.#holders.remove(key.uid);
  }

  /** Stops driving a run and leaves it in the store as it is. `begin` resumes it. */
  forget(driver: RunDriver): void {
    driver.close();
    this.#clientIds.release(driver.run);
    this.#scheduledTasks.forget(driver);
    this.#signals.forget(driver.run.key.uid);
    this.#byRun48.delete(driver.run.key.run48);
    this.#byUid.delete(driver.run.key.uid);
  }

  /** Calls `listener` after each sweep, about every five seconds. */
  onSwept(listener: () => void): void {
    this.#dispatcher.onSwept(listener);
  }
}
