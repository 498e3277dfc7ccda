// One Workflow run in the operator's memory, and the pass that advances it. A pass takes the new observations, decides
// what follows, and writes the outcomes and the next messages to Redis in one atomic call. `RunDriver` schedules the
// passes.
import { errorText } from '#core/base/error-text.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { AdvanceResponse, AdvanceRequest, StoredRun, RunHead } from '#core/runs/workflow/state/advance.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { endedTaskId, type RunIdentity } from '#core/runs/workflow/publish/message.ts';
import type { GroupsOf } from '#core/runs/workflow/decide/expand-maps.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { lostWithResults } from '#core/runs/workflow/decide/lost-list-results.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { readSlot, tickMs } from '#core/runs/workflow/state/slots.ts';
import { usesCache } from '#core/tasks/cache/uses-cache.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import { ClientIdResults } from '../client-ids/client-id-results.ts';
import { RunClientIds } from '../client-ids/run-client-ids.ts';
import { requestedChange, requestedExtendedRound, mayTryAgain } from './requested-change.ts';
import { isPaused } from '../ports/paused-run.ts';
import { RunPermits } from '../backpressure/run-permits.ts';
import { Inbox } from './inbox.ts';
import { planPass } from './plan-pass.ts';
import type { LiveRunOptions, LiveRunPorts } from './live-run-options.ts';
import { isOlder, dataLossOf, recoveredWithout } from './data-loss.ts';
import type { Outbox } from './outbox.ts';
import type { Route, RouteCache } from '../ports/route.ts';
import { TaskTelemetry } from './task-telemetry.ts';
import { RunStateCache } from './run-state-cache.ts';
import { TaskReports } from './task-reports.ts';
import { RunRoutes } from '../ports/run-routes.ts';
import type { RunSettings } from '../ports/run-settings.ts';
import { RunsMemory } from '../memory/runs-memory.ts';
import { storeFailures } from '../ports/stored-failure.ts';
import { TextFetcher } from './text-fetcher.ts';
import { dueAttemptsOf, type Blocked, type DueAttempts } from '../backpressure/due-attempts.ts';
import { isPassAccepted, type PassOutcome, type PassSize } from './pass.ts';
import { RunCache } from '../cache/run-cache.ts';

/**
 * Holds the stored state, the observations since, and what follows from both. Only a pass decides and writes, and
 * passes never overlap. Everything else may be called at any time.
 */
export class LiveRun {
  readonly key: RunKey;
  readonly plan: Plan;
  settings: RunSettings;
  blocked: Blocked | undefined;
  /** The latest round whose messages may be published. The status does not name later rounds yet. */
  releasedRound = Infinity;
  /** The revision that the Workflow's status has. */
  statusRev = Infinity;
  readonly #routes: RunRoutes;
  /** What running tasks reported about themselves. */
  readonly taskReports: TaskReports;
  readonly #ports: LiveRunPorts;
  readonly #memory: RunStateCache;
  readonly #inFlight: RunPermits;
  readonly inbox: Inbox;
  readonly reported: TaskTelemetry;
  readonly supplies: TextFetcher;
  readonly clientIds: RunClientIds;
  readonly clientIdResults: ClientIdResults;
  /** Undefined if no task has `cache`. */
  readonly cache: RunCache | undefined;
  #mayBeStale = false;
  #isSignalled = false;
  /** When `settings.cancel` became true. The time is not stored, so it is 0 for a run that was loaded after its cancel. */
  #cancelSeenTicks = 0;

  constructor(options: LiveRunOptions, ports: LiveRunPorts) {
    this.key = options.key;
    this.plan = options.plan;
    this.settings = options.settings;
    this.#routes = new RunRoutes(options.router);
    this.taskReports = new TaskReports(options.plan);
    this.#ports = ports;
    this.inbox = new Inbox(ports.inboxBudget);
    this.reported = new TaskTelemetry(options, ports);
    const { payloadLimits, storeClock, memory = new RunsMemory() } = ports;
    const context = { run: options.settings.run, payloadLimits, clock: storeClock, memory };
    this.#memory = new RunStateCache(options.plan, options.stored, context);
    this.supplies = new TextFetcher({
      key: options.key,
      memory: this.#memory,
      store: ports.store,
      workBudget: memory.work,
    });
    this.#inFlight = new RunPermits(options.key.uid, ports.backpressure);
    this.clientIds = new RunClientIds(this, ports);
    this.clientIdResults = new ClientIdResults(this, options.router, ports);
    this.cache = usesCache(this.plan) ? new RunCache(this, ports) : undefined;
    ports.clientIds.takeRecorded(this);
    this.#countInFlight();
  }

  get identity(): RunIdentity {
    const { round, roundsAt } = this.#memory.head;
    return { uid: this.key.uid, run48: this.key.run48, round, roundsAt };
  }

  get view(): RunView {
    return this.#memory.view;
  }

  get head(): RunHead {
    return this.#memory.head;
  }

  get rev(): number {
    return this.#memory.head.rev;
  }

  get begunAtMs(): number {
    return this.#memory.head.begunAtMs;
  }

  get isFinal(): boolean {
    return this.#memory.head.isFinal === true;
  }

  get nowTicks(): number {
    return this.#memory.nowTicks;
  }

  /**
   * When the run was cancelled or its deadline passes, whichever is earlier. Infinity if neither applies. It follows
   * the settings, because a cancel is not stored once the outcome is decided.
   */
  get cancelTicks(): number {
    const { cancel, deadlineMs = Infinity, waitedMs = 0 } = this.settings;
    const ticks = Math.min(cancel ? this.#cancelSeenTicks : Infinity, Math.floor((deadlineMs - waitedMs) / tickMs));
    const { cancelled } = this.view.state;
    return cancelled === 'ReleaseFailed' || (ticks === Infinity && cancelled !== '') ? 0 : ticks;
  }

  configure(settings: RunSettings): void {
    if (settings.cancel && !this.settings.cancel) this.#cancelSeenTicks = this.nowTicks;
    this.settings = settings;
  }

  /** The run as the store last acknowledged it. It is written back if the store loses it. */
  get remembered(): StoredRun {
    return this.#memory.remembered;
  }

  get outbox(): Outbox {
    return this.#memory.outbox;
  }

  /** True while `view` contains a decision that the store has not acknowledged. */
  get isAhead(): boolean {
    return this.#memory.isAhead;
  }

  /** True when nothing is being written or must be reloaded. Only another operator can then have changed the run. */
  get isCertain(): boolean {
    return !this.#mayBeStale && !this.#isSignalled;
  }

  /** True when backpressure holds tasks of the run for every queue for which it last got permits. */
  get isBackpressured(): boolean {
    const held = this.#memory.backlogCounts;
    return held.size > 0 && this.#inFlight.lastQueues.every((queue) => held.has(queue));
  }

  /** True when the round has ended without success, another is requested, and no cancel is. */
  get mayTryAgain(): boolean {
    return mayTryAgain(this.settings, this.view, this.#memory.head);
  }

  /** The current route of a state slot's task. Undefined while there is none. */
  routeOf(slot: number): Route | undefined {
    return this.#routes.find(this.#memory, slot);
  }

  whyNoRoute(slot: number): string | undefined {
    return this.#routes.whyNone(this.#memory, slot);
  }

  queueOf(slot: number): string | undefined {
    return this.routeOf(slot)?.queue;
  }

  observe(observation: Observation): void {
    const lost = lostWithResults(observation);
    if (lost !== undefined) this.markStale();
    this.inbox.add(lost ?? observation);
  }

  /** Marks the copy in memory as possibly outdated. The run is reloaded before the next decision. */
  markStale(): void {
    this.#mayBeStale = true;
  }

  /** Like `markStale`, but also holds if a pass is under way, which would otherwise clear the mark when it ends. */
  markSignalled(): void {
    this.#isSignalled = true;
  }

  /** Replaces the copy in memory with what the store has. */
  adopt(stored: StoredRun): void {
    // Observations of an earlier round say nothing about a later one.
    if (stored.head.round !== this.identity.round) {
      this.forgetObservations();
      this.taskReports.clear();
    }
    this.#memory.adopt(stored);
    this.#ports.clientIds.takeRecorded(this);
    this.clientIdResults.onRecorded();
    this.cache?.invalidate();
    this.#mayBeStale = false;
    this.#countInFlight();
  }

  /** Discards the unprocessed observations. A sweep finds them again. */
  forgetObservations(): void {
    this.inbox.clear();
  }

  /** Frees the run's memory and its backpressure permits, because it is over or another operator drives it. */
  drop(): void {
    this.#inFlight.drop();
    this.freeMemory();
  }

  /** Frees only the run's memory. A successor with the same UID may already own its backpressure permits. */
  freeMemory(): void {
    this.forgetObservations();
    this.supplies.drop();
    this.cache?.drop();
  }

  /**
   * Runs one pass: decides on the observations, and writes the decision and the resulting messages in one call. Throws
   * what the store throws.
   */
  async runPass(fence: number, size: PassSize): Promise<PassOutcome> {
    const outcome = await this.supplies.wrapPass(() => this.#runPass(fence, size));
    if (!this.supplies.hasFetched) this.#inFlight.releaseKept();
    return this.cache === undefined ? outcome : withCacheFindings(this, this.cache, outcome);
  }

  async #runPass(fence: number, size: PassSize): Promise<PassOutcome> {
    const lost = this.#takeStaleness() ? this.#onRead(await this.#ports.store.read(this.key)) : undefined;
    if (lost !== undefined) return lost;
    const first = requestedExtendedRound(this.settings, this.#memory) ?? this.cache?.indexCallsInFlight();
    if (first !== undefined) return first;
    const seen = this.inbox.take(size.observations);
    // Until the store replies, it is unknown whether the change was made. Without a reply, the run is reloaded before
    // the next decision.
    this.#mayBeStale = true;
    try {
      const requested = requestedChange(this.settings, this.#memory, this.#ports.storeClock.nowMs());
      if (requested !== undefined) return await this.#write({ fence, rev: this.rev, ...requested }, seen);
      const withHits = this.cache === undefined ? seen : await this.cache.withHits(seen);
      return withHits === undefined ? { did: 'Nothing' } : await this.#decide(fence, seen, size, withHits);
    } catch (error) {
      this.#memory.forget();
      this.inbox.putBack(seen);
      throw error;
    } finally {
      this.inbox.settle();
    }
  }

  #takeStaleness(): boolean {
    this.#mayBeStale ||= this.#isSignalled;
    this.#isSignalled = false;
    return this.#mayBeStale;
  }

  /** `withHits` is `seen` plus the cache hits. The hits are looked up again if the write fails. */
  async #decide(
    fence: number,
    seen: readonly Observation[],
    size: PassSize,
    withHits: typeof seen,
  ): Promise<PassOutcome> {
    this.taskReports.recordAll(seen, this.#memory.state);
    const routes = this.#routes.newCache();
    const decidedAtTicks = this.nowTicks;
    const decision = this.#memory.decide(withHits, {
      run48: this.key.run48,
      retryOf: routes.retryOf,
      groupsOf: this.#groupsOf,
      discardsResults: this.settings.discardsResults,
    });
    this.#memory.applyDecision(decision);
    this.inbox.defer(decision.deferred);
    const routeOf = (slot: number): Route | undefined =>
      this.#routes.findForEndedAttempt(this.plan, decision, slot, routes);
    this.#inFlight.releaseEnded(decision, (slot) => routeOf(slot)?.queue);
    const due = this.#dueAttempts(routes);
    this.blocked = due.blocked;
    const granted = this.#inFlight.granted(due, this.inbox.hasFailure ? 0 : size.publishes);
    const input = { decision, due, granted, backlogCounts: this.#memory.backlogCounts };
    const { changes, isEmpty, ...planned } = planPass(this, input, this.#ports);
    this.#inFlight.keep(planned.awaitingTexts);
    this.#inFlight.releaseUnused(planned.notSent);
    this.supplies.need(planned.needs);
    if (this.cache !== undefined) await this.cache.settle(withHits, decision, planned.published);
    let outcome: PassOutcome = { did: !this.inbox.isEmpty || decision.hasMore ? 'Something' : 'Nothing' };
    if (isEmpty) this.#mayBeStale = false;
    else {
      await storeFailures(planned.prerequisites, this.#ports);
      if (planned.clientIds.length > 0) await this.#ports.results.forget(planned.clientIds, { onlyEnded: true });
      outcome = await this.#write({ fence, rev: this.rev, ...changes }, seen);
      this.clientIdResults.onRecorded(changes.records);
      const { before } = decision;
      if (isPassAccepted(outcome)) {
        this.reported.report(this, { before, decidedAtTicks, ...changes, ...planned }, routeOf);
        this.#deleteResults(decision.consumed);
      }
    }
    if (planned.runAgain.size === 0 || !isPassAccepted(outcome)) return outcome;
    return { did: 'Lost', recovered: recoveredWithout(this, planned.runAgain) };
  }

  async #write(request: AdvanceRequest, seen: readonly Observation[]): Promise<PassOutcome> {
    const { signalled = 0 } = this.#memory.head;
    const reply = await this.#ports.store.advance(
      this.key,
      this.plan.hasWaits === true ? { ...request, signalled } : request,
    );
    if (!reply.ok) return this.#onRefused(reply, seen);
    // After a cancel or a new round, the run is reloaded: both are rare, and change much at once.
    const isRare = request.cancel !== undefined || request.newRound !== undefined;
    if (isRare) this.inbox.putBack(seen);
    else this.#memory.settle(request, reply.rev);
    this.cache?.onRecorded(request.records);
    this.#mayBeStale = isRare;
    return { did: 'Something', wasWritten: true };
  }

  #onRefused(reply: Exclude<AdvanceResponse, { ok: true }>, seen: readonly Observation[]): PassOutcome {
    this.inbox.putBack(seen);
    const { refusal } = reply;
    // If data was lost, the results that were just received are written back as well, because nobody else has them. So
    // the memory forgets them only after this line.
    const lost = refusal === 'StaleFence' ? undefined : this.#onRead('stored' in reply ? reply.stored : undefined);
    this.#memory.forget();
    return lost ?? { did: 'Refused', refusal };
  }

  /** Adopts what the store has. If data of the run was lost, returns the outcome that recovers it. */
  #onRead(stored: StoredRun | undefined): PassOutcome | undefined {
    const lost = dataLossOf(this.#memory, stored);
    if (stored !== undefined && !isOlder(stored, this.#memory.head)) this.adopt(stored);
    return lost;
  }

  #dueAttempts(routes: RouteCache): DueAttempts {
    return dueAttemptsOf(this.view, {
      routes,
      suspended: this.settings.cancelHandlers === true || isPaused(this),
      maxParallel: this.settings.maxParallel,
      sendable: this.cache?.sendable(),
      publishCapacityOf: (queue) => this.#ports.backpressure.publishCapacityOf(queue),
    });
  }

  /** Deletes the results of which the run has just deleted its copies. One that stays expires like any other. */
  #deleteResults(slots: readonly number[]): void {
    if (slots.length === 0) return;
    const { state } = this.view;
    const ids = slots.map((at) =>
      endedTaskId(this.identity, stepMemberOfSlot(state.maps, at), readSlot(state.slots, at)),
    );
    this.#ports.results.forget(ids).catch((error: unknown) => {
      const fields = { workflow: this.key.uid, error: errorText(error) };
      this.#ports.log.warn(
        fields,
        'could not delete results that their next steps have used; they stay until they expire',
      );
    });
  }

  get #groupsOf(): GroupsOf | undefined {
    return this.cache?.groupsOf;
  }

  #countInFlight(): void {
    const routes = this.#routes.newCache();
    this.#inFlight.count(this.plan, this.#memory.state, (slot) => this.#routes.find(this.#memory, slot, routes)?.queue);
  }
}

/**
 * Adjusts the outcome of a pass (one decide-and-write cycle of the engine) by what the result cache found: the run is
 * rewritten if a cache hit has lost its value, and gets another pass if lookups remain.
 */
function withCacheFindings(
  run: Parameters<typeof recoveredWithout>[0],
  cache: RunCache,
  outcome: PassOutcome,
): PassOutcome {
  const { runAgain, hasMore } = cache.takeFindings();
  if (!isPassAccepted(outcome)) return outcome;
  const recovered = runAgain.size === 0 ? undefined : recoveredWithout(run, runAgain);
  if (recovered !== undefined) return { did: 'Lost', recovered, isOfCache: true };
  return hasMore || runAgain.size > 0 ? { ...outcome, did: 'Something' } : outcome;
}
