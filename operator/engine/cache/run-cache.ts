// Applies the task result cache to one run. It turns cache hits into successes, holds back calls that are already in
// flight in another run, and stores new results. A due task with `cache` is neither published nor counted as demand
// until its lookup has missed.
import { chunksOf } from '#core/base/chunks.ts';
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { sizeOfResult, type NewEntry } from '#core/tasks/cache/cache-entry.ts';
import type { CacheObservations } from '#core/tasks/cache/cache-status.ts';
import { keepsCopy } from '#core/tasks/cache/result-copies.ts';
import { routingRepresentativesOf } from '#core/runs/canvas/routing-representatives.ts';
import { stepAt } from '#core/runs/canvas/plan.ts';
import { listItems } from '#core/celery/values/list-parts.ts';
import type { GroupsOf } from '#core/runs/workflow/decide/expand-maps.ts';
import type { Decision } from '#core/runs/workflow/decide/decide.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { DueTasks } from '#core/runs/workflow/evaluate/due-tasks.ts';
import { routingClassOf, stepOfRoutingClass } from '#core/runs/workflow/evaluate/routing-class.ts';
import { taskIdOf } from '#core/runs/workflow/publish/message.ts';
import { enclosingMapOf, stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { forEachTaskSlot, taskSlotOf } from '#core/runs/workflow/state/layout.ts';
import { isCachedAt, isInFlight, readSlot, slotStateAt } from '#core/runs/workflow/state/slots.ts';
import type { CacheStore, CacheWriteResult } from '#io/cache/cache-store.ts';
import type { SendableTasks } from '../backpressure/due-attempts.ts';
import { isPaused } from '../ports/paused-run.ts';
import type { CachePorts, CachingRun } from './cache-ports.ts';
import { cachedTaskFinder, entryKeysOf, keysOf, maxKeysPerPass, type CachedTask, type KeyedCall } from './call-keys.ts';
import { DueCalls } from './due-calls.ts';
import { findHits, storeHits, type Hit } from './find-hits.ts';
import { missingValuesIn } from './missing-cached-values.ts';
import { ItemSorter } from './item-sorter.ts';
import type { Caller } from './shared-calls.ts';

/** A cached call in flight. */
interface SentCall extends KeyedCall {
  readonly round: number;
  readonly attempt: number;
}

interface SucceededCall extends SentCall {
  readonly result: JsonText;
  readonly worker: string | undefined;
}

/** Each pass of the run calls `indexCallsInFlight`, `withHits`, `sendable`, `settle`, `onRecorded` and `takeFindings`. */
export class RunCache implements CacheObservations {
  readonly hitsFrom = new Map<number, string>();
  readonly otherImages = new Map<number, string>();
  readonly waitsFor = new Map<number, string>();
  knowsWaits = false;
  problem: string | undefined;
  readonly #run: CachingRun;
  readonly #ports: CachePorts;
  readonly #caller: Caller;
  readonly #due: DueCalls;
  readonly #sorter: ItemSorter;
  readonly #groupedMapGate: GroupedMapGate;
  /** By state slot. */
  readonly #sent = new Map<number, SentCall>();
  #hits: readonly Hit[] = [];
  /** By state slot: the task ids of this pass's results that need no copy once the run has recorded them. */
  #unneededCopies: ReadonlyMap<number, string> = new Map();
  #runAgain: ReadonlySet<number> = new Set();
  #hasMore = false;
  #lacksTexts = false;
  #areCallsIndexed = false;
  /** Whether this pass holds a call back because the engine does not know all calls in flight yet. */
  #isEarly = false;

  constructor(run: CachingRun, ports: CachePorts) {
    this.#run = run;
    this.#ports = ports;
    this.#caller = {
      uid: run.identity.uid,
      name: run.settings.run.name,
      forget: (key) => this.#due.forget(key),
      contest: (key) => this.#due.contest(key),
    };
    this.#due = new DueCalls(this.#caller, ports.sharedCalls);
    this.#sorter = new ItemSorter(run, ports);
    this.#groupedMapGate = new GroupedMapGate(run);
    ports.sharedCalls.setUnindexed(this.#caller, this.#unknownInFlight().length > 0);
  }

  get ofEngine(): CachePorts['cache'] {
    return this.#ports.cache;
  }

  get groupsOf(): GroupsOf {
    return (slot, step) => this.#sorter.groupsOf(slot, step);
  }

  /** The revision that the status must have before further tasks are published. */
  get awaitedRev(): number | undefined {
    return this.#groupedMapGate.awaitedRev;
  }

  /**
   * Discards the lookups. Call it when the run was reloaded: after data loss, a task may have other arguments than
   * before.
   */
  invalidate(): void {
    this.#areCallsIndexed = false;
    this.#due.keepOnly([]);
    this.#sorter.clear();
    this.#groupedMapGate.clear();
  }

  /** Releases the run's calls, so that the runs that wait for them can continue. */
  drop(): void {
    this.invalidate();
    for (const at of this.#sent.keys()) this.#endCall(at);
    this.waitsFor.clear();
    this.#ports.sharedCalls.setUnindexed(this.#caller, false);
  }

  /**
   * Computes the keys of the calls that the stored run has in flight, because their results cannot be cached without
   * them. Until all keys are known, it returns the outcome of the pass, which ends there.
   */
  indexCallsInFlight(): { readonly did: 'Something' | 'Nothing' } | undefined {
    if (this.#areCallsIndexed) return undefined;
    const { view, identity, supplies } = this.#run;
    for (const [at, { round, attempt }] of this.#sent) {
      const slot = readSlot(view.state.slots, at);
      if (!isInFlight(slot.state) || slot.attempt !== attempt || round !== identity.round) this.#endCall(at);
    }
    const cachedTaskAt = cachedTaskFinder(this.#run);
    const tasks = this.#unknownInFlight().flatMap((at) => cachedTaskAt(at) ?? []);
    const { calls, needs, hasMore } = keysOf(this.#run, tasks, this.#ports.cache.bounds);
    for (const call of calls) this.#beginCall(call);
    supplies.need(needs);
    if (hasMore || needs.length > 0) return { did: hasMore ? 'Something' : 'Nothing' };
    this.#areCallsIndexed = true;
    this.#ports.sharedCalls.setUnindexed(this.#caller, false);
    return undefined;
  }

  /**
   * Returns the observations plus a success for each due task whose result is cached. Undefined if the run was dropped
   * in the meantime.
   */
  async withHits(observations: readonly Observation[]): Promise<readonly Observation[] | undefined> {
    // A hit that a decision has deferred is looked up again.
    const seen = await this.#withHits(observations.filter((each) => !('isHit' in each)));
    return this.#areCallsIndexed ? seen : undefined;
  }

  async #withHits(observations: readonly Observation[]): Promise<readonly Observation[]> {
    const { view, settings, supplies } = this.#run;
    const { folders, runAgain, seen } = missingValuesIn(this.#run, observations);
    this.#runAgain = runAgain;
    this.#hits = [];
    if (folders.length > 0) await this.#ports.cache.store.dropValues(folders);
    await this.#sorter.sort();
    const cachedTaskAt = cachedTaskFinder(this.#run);
    const due = isPaused(this.#run) ? [] : view.evaluation.due.slots.flatMap((at) => cachedTaskAt(at) ?? []);
    const { calls, needs } = keysOf(this.#run, this.#due.keepOnly(due), this.#ports.cache.bounds);
    for (const call of calls) this.#due.add(call);
    supplies.need(needs);
    this.#lacksTexts = needs.length > 0;
    const lookups = settings.noCache === true ? [] : this.#due.beginLookups();
    if (lookups.length === 0) return seen;
    const { hits, misses, problem = this.problem } = await findHits(this.#run, lookups, this.#ports);
    this.problem = problem;
    this.#due.markMissed(misses);
    this.#hits = hits;
    const successes = hits.map(({ at, step, member, result, otherImage }) => {
      const { attempt } = readSlot(view.state.slots, at);
      const hit = { seen: 'Succeeded', result, isHit: true, isOfOtherImage: otherImage !== undefined } as const;
      return { step: step.index, member, attempt, ...hit };
    });
    // Hits come first: if a write was refused, the result that was stored for a hit arrives like a worker's result.
    return [...successes, ...seen];
  }

  /** The due tasks, of which those with `cache` only if they must be published. */
  sendable(): SendableTasks {
    const { view } = this.#run;
    const { plan, state, evaluation } = view;
    this.waitsFor.clear();
    this.#isEarly = false;
    this.#groupedMapGate.awaitedRev = undefined;
    this.#hasMore ||= this.#sorter.hasMore;
    // Nothing is due while a hit must run again, because its successors would get the lost value again.
    const listed = isPaused(this.#run) || this.#runAgain.size > 0 ? [] : evaluation.due.slots;
    const alike = routingRepresentativesOf(plan);
    const isPlain = (way: number): boolean => !('cache' in stepAt(plan, stepOfRoutingClass(alike, way).step));
    const plain = new Map([...evaluation.due.counts()].filter(([way]) => listed.length > 0 && isPlain(way)));
    const chosen = new Set<string>();
    const cachedTaskAt = cachedTaskFinder(this.#run);
    const due = new DueTasks();
    for (const at of listed) {
      const task = cachedTaskAt(at);
      if (task !== undefined && !this.#maySend(task, chosen)) continue;
      const step = task?.step ?? stepAt(plan, stepMemberOfSlot(state.maps, at).step);
      due.add(routingClassOf(alike, step, state.slots, at), at);
    }
    this.knowsWaits ||= this.#areAllWaitsKnown;
    return { due, counts: new Map([...due.counts(), ...plain]) };
  }

  /**
   * Registers the calls that are about to be published, and caches the results that the decision accepted. Call it
   * synchronously after `sendable`, and before the decision is written: a result that the run has not recorded yet is
   * received again after a crash.
   */
  async settle(
    seen: readonly Observation[],
    { landed }: Decision,
    published: readonly { at: number }[],
  ): Promise<void> {
    const { view, settings, identity } = this.#run;
    const { cache, telemetry } = this.#ports;
    const sent = published.flatMap(({ at }) => this.#due.take(at) ?? []);
    const successes = seen.flatMap((each) => this.#successOf(each) ?? []);
    const computed = successes.map((each) => entriesOf(this.#run, each, this.#ports));
    const unneeded = successes.filter((each) => !keepsCopy(view, each, 'Computed'));
    this.#unneededCopies = new Map(
      unneeded.map(({ at, step, member, attempt }) => [at, taskIdOf(identity, { step: step.index, member, attempt })]),
    );
    const over = landed.flatMap((at) => this.#sent.get(at) ?? []);
    for (const call of sent) this.#beginCall(call);
    const hits = this.#hits.filter(({ at }) => isCachedAt(view.state.slots, at));
    this.#hits = [];
    await storeHits(this.#run, hits, this.#ports);
    const entries = (await Promise.all(computed)).flat();
    const kept = await storeEntries(cache.store, entries);
    for (const call of over) if (this.#sent.get(call.at) === call) this.#endCall(call.at);
    for (const { step, workflow, otherImage } of hits) {
      this.hitsFrom.set(step.index, workflow);
      if (otherImage !== undefined) this.otherImages.set(step.index, otherImage);
    }
    if (hits.length + sent.length + entries.length === 0) return;
    const [misses, bypassed] = settings.noCache === true ? [0, sent.length] : [sent.length, 0];
    telemetry?.cacheUsed(settings.run.namespace, { hit: hits.length, miss: misses, bypassed, ...kept });
  }

  /** Call it once the decision is written. A copy whose deletion fails expires like any other result. */
  onRecorded(records: Decision['records']): void {
    const ids = records.flatMap(({ at }) => this.#unneededCopies.get(at) ?? []);
    this.#unneededCopies = new Map();
    if (ids.length > 0) this.#ports.results.forget(ids).catch(() => undefined);
  }

  /**
   * Returns and resets the findings of the pass. `runAgain`: the state slots of hits that have lost their value.
   * `hasMore`: another pass has work to do, even without new observations.
   */
  takeFindings(): { readonly runAgain: ReadonlySet<number>; readonly hasMore: boolean } {
    const findings = { runAgain: this.#runAgain, hasMore: this.#hasMore };
    this.#runAgain = new Set();
    this.#hasMore = false;
    return findings;
  }

  /** Whether the latest `sendable` could determine for every due call whether it waits for another one. */
  get #areAllWaitsKnown(): boolean {
    const { identity, releasedRound } = this.#run;
    return identity.round <= releasedRound && !this.#isEarly && !this.#hasMore && !this.#lacksTexts;
  }

  /** `chosen` has the keys of the calls that this pass may already publish. */
  #maySend(task: CachedTask, chosen: Set<string>): boolean {
    const { at } = task;
    const call = this.#due.get(task);
    if (call === undefined) {
      // No extra pass is needed for a call that waits for stored results: the fetch triggers one.
      this.#hasMore ||= !this.#lacksTexts;
      return false;
    }
    if (call.key === undefined || this.#run.settings.noCache === true) return true;
    if (this.#due.isMiss(at))
      return (call.items === undefined || this.#groupedMapGate.allows(at)) && this.#isFirst(call, chosen);
    this.#hasMore = true;
    return false;
  }

  /** Whether no equal call or item is in flight or chosen. If so, this call is chosen. */
  #isFirst({ at, step }: CachedTask, chosen: Set<string>): boolean {
    const { sharedCalls } = this.#ports;
    const keys = this.#due.contestedKeys(at);
    const sender = sharedCalls.senderOf(keys.find((key) => sharedCalls.senderOf(key) !== undefined) ?? '');
    if (sender !== undefined) this.waitsFor.set(step.index, sender.name);
    if (sender !== undefined || keys.some((key) => chosen.has(key))) return false;
    const areKnown = sharedCalls.areKnownTo(this.#caller);
    if (areKnown) for (const key of keys) chosen.add(key);
    else this.#isEarly = true;
    return areKnown;
  }

  /** A success that may be cached. Only the attempt in flight is known to have had the arguments of its keys. */
  #successOf(seen: Observation): SucceededCall | undefined {
    const { plan, state } = this.#run.view;
    // A task that changed its own canvas did more than return a value.
    if (seen.seen !== 'Succeeded' || 'cleared' in seen || 'added' in seen) return undefined;
    const call = this.#sent.get(taskSlotOf(plan, state.maps, seen) ?? -1);
    const isAccepted = call?.attempt === seen.attempt && slotStateAt(state.slots, call.at) === 'Succeeded';
    return isAccepted ? { ...call, result: seen.result, worker: seen.worker } : undefined;
  }

  /** The state slots of the cached calls in flight whose keys are not known. */
  #unknownInFlight(): readonly number[] {
    const { plan, state } = this.#run.view;
    const slots: number[] = [];
    forEachTaskSlot(plan, state.maps, (step, _member, at) => {
      if (step.cache !== undefined && isInFlight(slotStateAt(state.slots, at)) && !this.#sent.has(at)) slots.push(at);
    });
    return slots;
  }

  #beginCall(call: KeyedCall): void {
    const { view, identity } = this.#run;
    this.#endCall(call.at);
    this.#sent.set(call.at, { ...call, round: identity.round, attempt: readSlot(view.state.slots, call.at).attempt });
    for (const key of entryKeysOf(call)) this.#ports.sharedCalls.sent(key, this.#caller);
  }

  #endCall(at: number): void {
    const call = this.#sent.get(at);
    this.#sent.delete(at);
    for (const key of call === undefined ? [] : entryKeysOf(call)) this.#ports.sharedCalls.ended(key, this.#caller);
  }
}

/**
 * Delays the tasks of a cached map with `chunk` or `batch` until a loss of the map's state in Redis would be noticed.
 * Such a map groups several items into each task. When it begins, it puts cache hits and cache misses into separate
 * tasks, so the grouping depends on what the cache holds at that moment. If Redis lost the grouping unnoticed, the map
 * would begin again and group the items differently. Results of tasks that were already sent would then be attributed
 * to the wrong items. The operator notices a loss when the run's revision (a counter of its state changes) is lower in
 * Redis than in the Workflow's status. So the tasks wait until the status has a revision that includes the grouping.
 */
class GroupedMapGate {
  /** The revision that the members held back in this pass wait for. */
  awaitedRev: number | undefined;
  readonly #run: CachingRun;
  /** By the state slot of a map: a revision at which it had begun. */
  readonly #revs = new Map<number, number>();

  constructor(run: CachingRun) {
    this.#run = run;
  }

  /** Whether the member in this state slot may be published. */
  allows(at: number): boolean {
    const { view, rev, isAhead, statusRev } = this.#run;
    const map = enclosingMapOf(view.state.maps, at) ?? -1;
    // `isAhead`: Redis has not acknowledged the latest change yet. It may contain the grouping, and will be `rev + 1`.
    const begunAt = this.#revs.get(map) ?? (isAhead ? rev + 1 : rev);
    this.#revs.set(map, begunAt);
    if (begunAt > statusRev) this.awaitedRev = Math.max(begunAt, this.awaitedRev ?? 0);
    return begunAt <= statusRev;
  }

  clear(): void {
    this.#revs.clear();
  }
}

/** Returns the cache entries for a call that succeeded: one, or one for each item of a chunk or batch. */
async function entriesOf(run: CachingRun, call: SucceededCall, { cache }: CachePorts): Promise<readonly NewEntry[]> {
  const { result: whole, worker } = call;
  const keys = entryKeysOf(call);
  const results = call.items === undefined ? [whole] : listItems(whole);
  if (results?.length !== keys.length) return [];
  const { version, ttlMs } = call.policy;
  const taskQueue = call.route?.taskQueue;
  const images = cache.images?.possible(taskQueue, worker) ?? [];
  const { release } = (await cache.releases?.ofWorker(taskQueue, worker)) ?? { release: '' };
  const made = { task: call.step.task, version, workflow: run.settings.run.name, ...defined({ release }) };
  const origin = images.length === 0 ? made : { ...made, images };
  return results.flatMap((result, at) => {
    const size = sizeOfResult(result);
    return size === undefined ? [] : [{ key: keys[at] ?? '', result, ttlMs, origin, ...size }];
  });
}

/** Stores entries in batches that are small enough for Redis to serve other clients in between. */
async function storeEntries(
  store: CacheStore,
  all: readonly NewEntry[],
): Promise<CacheWriteResult & { stored: number }> {
  // If a redelivered message produced two results, the run retains the first, and so does the cache.
  const entries = [...Map.groupBy(all, ({ key }) => key).values()].flatMap(([first]) => first ?? []);
  let refused = 0;
  let evicted = 0;
  for (const part of chunksOf(entries, maxKeysPerPass)) {
    const kept = await store.put(part);
    refused = refused + kept.refused;
    evicted = evicted + kept.evicted;
  }
  return { refused, evicted, stored: entries.length - refused };
}
