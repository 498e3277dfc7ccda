// An in-memory `RunStore`, which holds the state of Workflow runs by the same rules as the one in Redis. Local runs,
// tests and the simulation use it; it can take snapshots and simulate a loss of data.
import { defined } from '#core/base/defined.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { run48Of, shardOf } from '#core/base/task-id.ts';
import { storeSignal, type SignalWrite } from '#core/runs/workflow/signals/store-signal.ts';
import {
  advance,
  type AdvanceResponse,
  type AdvanceRequest,
  type RunHead,
  type StoredRun,
  type WriteStrategy,
} from '#core/runs/workflow/state/advance.ts';
import type { Destination } from '#core/runs/workflow/state/destination.ts';
import { restore, type RestoreResponse, type RestoreRequest } from '#core/runs/workflow/recovery/restore.ts';
import type { ExpandedMaps } from '#core/runs/workflow/state/expanded-map.ts';
import { encodeSlot, slotBytes, withSlots, type Slot, type Slots } from '#core/runs/workflow/state/slots.ts';
import type { RetainedText } from '#core/runs/workflow/state/unfetched-texts.ts';
import { run48Candidates } from '../run-keys.ts';
import {
  RunStoreUnavailable,
  type BeginResponse,
  type BeginRequest,
  type RunKey,
  type RunStore,
  type StoredFence,
} from '../run-store.ts';

export interface MemoryRunStoreOptions {
  /** Sends the messages that the store dispatches. */
  readonly push: (destination: Destination, message: string) => void;
  readonly nowMs: () => number;
}

/** The content of the store at one moment. Its parts are never changed afterwards, so a snapshot is cheap. */
export interface MemorySnapshot {
  readonly runs: ReadonlyMap<string, StoredRun & { readonly run48: string }>;
  readonly fences: ReadonlyMap<number, number>;
  readonly taken: ReadonlyMap<number, StoredFence['taken']>;
  readonly registry: ReadonlyMap<string, string>;
  /** The UIDs of ended runs, by `run48`, the 48-bit run id. */
  readonly ended: ReadonlyMap<string, string>;
  readonly backlogCounts: ReadonlyMap<string, number>;
}

export class MemoryRunStore implements RunStore {
  readonly #options: MemoryRunStoreOptions;
  readonly #watchers = new Set<() => void>();
  readonly #copyOnWrite = new CopyOnWrite();
  #runs = new Map<string, StoredRun & { readonly run48: string }>();
  #fences = new Map<number, number>();
  #taken = new Map<number, StoredFence['taken']>();
  #registry = new Map<string, string>();
  #ended = new Map<string, string>();
  #backlogCounts = new Map<string, number>();
  readonly #signalled = new Set<string>();

  constructor(options: MemoryRunStoreOptions) {
    this.#options = options;
  }

  takeShard(shard: number, holder = ''): Promise<number> {
    const fence = this.#fence(shard) + 1;
    this.#fences.set(shard, fence);
    this.#taken.set(shard, { fence, holder });
    return Promise.resolve(fence);
  }

  fences(count: number): Promise<readonly StoredFence[]> {
    return Promise.resolve(
      Array.from({ length: count }, (_, shard) => ({ fence: this.#fence(shard), taken: this.#taken.get(shard) })),
    );
  }

  begin(request: BeginRequest): Promise<BeginResponse> {
    return asPromise(() => this.#begin(request));
  }

  advance(run: RunKey, request: AdvanceRequest): Promise<AdvanceResponse> {
    return asPromise(() => {
      const stored = this.#runs.get(run.uid);
      const { answer, next } = advance(stored, this.#fence(shardOf(run.run48)), request, this.#copyOnWrite);
      if (next === undefined) return this.#markShared(answer);
      this.#write(run, next, request.fence);
      this.#setBacklogCounts(run, request.backlogCounts);
      for (const { dispatch } of request.publishes) {
        if (dispatch.by === 'Store') this.#options.push(dispatch.destination, dispatch.message);
      }
      return answer;
    });
  }

  restore(run: RunKey, request: RestoreRequest): Promise<RestoreResponse> {
    return asPromise(() => {
      const { answer, next } = restore(this.#runs.get(run.uid), this.#fence(shardOf(run.run48)), request);
      if (next === undefined) return this.#markShared(answer);
      const owner = this.#registry.get(run.run48) ?? run.uid;
      if (owner !== run.uid) throw new RunStoreUnavailable(`run id ${run.run48} was taken by ${owner} meanwhile`);
      this.#registry.set(run.run48, run.uid);
      this.#clearBacklogCounts(run);
      this.#write(run, next, request.fence);
      this.#setBacklogCounts(
        run,
        [...next.backlogCounts].map(([queue, held]) => ({ queue, held })),
      );
      return answer;
    });
  }

  storeSignal({ uid, run48 }: RunKey, write: SignalWrite): Promise<boolean> {
    const next = storeSignal(this.#runs.get(uid), write);
    if (next === undefined) return Promise.resolve(false);
    this.#runs.set(uid, { ...next, run48 });
    this.#signalled.add(uid);
    return Promise.resolve(true);
  }

  takeSignalled(): Promise<readonly string[]> {
    const uids = [...this.#signalled].slice(0, 1_000);
    for (const uid of uids) this.#signalled.delete(uid);
    return Promise.resolve(uids);
  }

  read({ uid }: RunKey): Promise<StoredRun | undefined> {
    const run = this.#runs.get(uid);
    if (run !== undefined) this.#copyOnWrite.markShared(run);
    return Promise.resolve(run);
  }

  texts({ uid }: RunKey, _maps: ExpandedMaps, slots: readonly number[]): Promise<readonly (JsonText | undefined)[]> {
    const kept = this.#runs.get(uid)?.kept;
    const texts = slots.map((slot) => kept?.get(slot));
    return Promise.resolve(texts.map((text) => (typeof text === 'string' ? text : undefined)));
  }

  revisions(runs: readonly RunKey[]): Promise<readonly (number | undefined)[]> {
    return Promise.resolve(runs.map(({ uid }) => this.#runs.get(uid)?.head.rev));
  }

  permits(uids: readonly string[]): Promise<readonly (string | undefined)[]> {
    return Promise.resolve(uids.map((uid) => this.#runs.get(uid)?.head.permit));
  }

  end(run: RunKey): Promise<void> {
    const { uid, run48 } = run;
    const owner = this.#registry.get(run48) ?? uid;
    if (owner === uid) {
      this.#registry.delete(run48);
      this.#ended.set(run48, uid);
    }
    this.#clearBacklogCounts(run);
    return Promise.resolve();
  }

  registered(shard: number): Promise<readonly RunKey[]> {
    const found: RunKey[] = [];
    for (const [run48, uid] of this.#registry) if (shardOf(run48) === shard) found.push({ run48, uid });
    return Promise.resolve(found);
  }

  clearOutbox({ uid }: RunKey, published: readonly string[]): Promise<void> {
    const run = this.#runs.get(uid);
    if (run !== undefined) {
      const outbox = [...run.outbox];
      for (const entry of published) if (outbox.includes(entry)) outbox.splice(outbox.indexOf(entry), 1);
      this.#runs.set(uid, { ...run, outbox });
    }
    return Promise.resolve();
  }

  nowMs(): Promise<number> {
    return Promise.resolve(this.#options.nowMs());
  }

  watchServer(onChanged: () => void): () => void {
    const watcher = (): void => {
      onChanged();
    };
    this.#watchers.add(watcher);
    return () => void this.#watchers.delete(watcher);
  }

  has(uid: string): boolean {
    return this.#runs.has(uid);
  }

  /** Deletes a run, like a Redis that lost its keys. The run stays in the registry. */
  lose(uid: string): void {
    this.#runs.delete(uid);
  }

  /** Deletes the results that a run retains, like a Redis that evicts keys. */
  loseResults(uid: string): void {
    const run = this.#runs.get(uid);
    if (run !== undefined) this.#runs.set(uid, { ...run, kept: new Map() });
  }

  snapshot(): MemorySnapshot {
    this.#copyOnWrite.markAllShared();
    return {
      runs: new Map(this.#runs),
      fences: new Map(this.#fences),
      taken: new Map(this.#taken),
      registry: new Map(this.#registry),
      ended: new Map(this.#ended),
      backlogCounts: new Map(this.#backlogCounts),
    };
  }

  /**
   * Returns to a snapshot, or to an empty store: as after `FLUSHALL`, the loss of the latest writes, or a failover to a
   * stale replica. Notifies no watcher.
   */
  revert(to?: MemorySnapshot): void {
    this.#runs = new Map(to?.runs);
    this.#fences = new Map(to?.fences);
    this.#taken = new Map(to?.taken);
    this.#registry = new Map(to?.registry);
    this.#ended = new Map(to?.ended);
    this.#backlogCounts = new Map(to?.backlogCounts);
  }

  /** Notifies all watchers that the server may have changed. */
  notifyServerChanged(): void {
    for (const watcher of this.#watchers) watcher();
  }

  /** A run's backlog count: the number of its tasks for a queue that backpressure holds. */
  held(uid: string, run48: string, queue: string): number {
    return this.#backlogCounts.get(`${shardOf(run48)}/${queue}/${uid}`) ?? 0;
  }

  #begin({ uid, fence, planVersion, digest, mustExist, permit, workflow }: BeginRequest): BeginResponse {
    const shard = shardOf(run48Of(uid));
    const current = this.#fence(shard);
    if (fence < current) return { ok: false, refusal: 'StaleFence', fence: current };
    const existing = this.#runs.get(uid);
    if (existing === undefined && mustExist === true) return { ok: false, refusal: 'HeadMissing' };
    const run48 = existing?.run48 ?? this.#freeRun48(uid);
    if (!this.#registry.has(run48)) this.#registry.set(run48, uid);
    const stored =
      existing ?? newRun({ uid, planVersion, digest, begunAtMs: this.#options.nowMs() }, defined({ permit, workflow }));
    this.#copyOnWrite.markShared(stored);
    this.#write({ uid, run48 }, stored, fence);
    return { ok: true, run: { uid, run48 }, stored, isNew: existing === undefined };
  }

  #markShared<A extends AdvanceResponse | RestoreResponse>(answer: A): A {
    if ('stored' in answer) this.#copyOnWrite.markShared(answer.stored);
    return answer;
  }

  #freeRun48(uid: string): string {
    const isFree = (bits: string): boolean =>
      (this.#registry.get(bits) ?? uid) === uid && (this.#ended.get(bits) ?? uid) === uid;
    const free = run48Candidates(run48Of(uid)).find(isFree);
    if (free === undefined) throw new RunStoreUnavailable(`no free run id near ${run48Of(uid)} for Workflow ${uid}`);
    return free;
  }

  #write({ uid, run48 }: RunKey, run: StoredRun, fence: number): void {
    const shard = shardOf(run48);
    this.#runs.set(uid, { ...run, run48 });
    if (fence > this.#fence(shard)) this.#fences.set(shard, fence);
  }

  #fence(shard: number): number {
    return this.#fences.get(shard) ?? 0;
  }

  #setBacklogCounts({ uid, run48 }: RunKey, backlogCounts: AdvanceRequest['backlogCounts']): void {
    for (const { queue, held } of backlogCounts) {
      const key = `${shardOf(run48)}/${queue}/${uid}`;
      if (held > 0) this.#backlogCounts.set(key, held);
      else this.#backlogCounts.delete(key);
    }
  }

  #clearBacklogCounts(run: RunKey): void {
    const stored = this.#runs.get(run.uid);
    if (stored === undefined) return;
    this.#setBacklogCounts(
      run,
      [...stored.backlogCounts.keys()].map((queue) => ({ queue, held: 0 })),
    );
    this.#runs.set(run.uid, { ...stored, backlogCounts: new Map() });
  }
}

function newRun(
  fields: { uid: string; planVersion: number; digest: string; begunAtMs: number },
  names: Pick<RunHead, 'permit' | 'workflow'>,
): StoredRun {
  const head = {
    ...fields,
    ...names,
    rev: 0,
    round: 0,
    roundsAt: [],
    retried: 0,
    cancelled: '',
  } as const;
  return { head, slots: new Uint8Array(0), kept: new Map(), maps: new Map(), backlogCounts: new Map(), outbox: [] };
}

/** Turns an exception into a rejection, as with a remote store. */
function asPromise<T>(compute: () => T): Promise<T> {
  return new Promise((resolve) => {
    resolve(compute());
  });
}

/**
 * Copy-on-write for the state of runs in `MemoryRunStore`, so that each step of a large run does not copy all of its
 * state slots (the stored state of each task) and results. Mutates state slots and retained texts in place if this
 * class created them and nobody else has them. Otherwise it changes a copy.
 */
class CopyOnWrite implements WriteStrategy {
  #exclusive = new WeakSet<object>();

  slots(slots: Slots, changes: readonly (readonly [index: number, slot: Slot])[]): Slots {
    if (!this.#exclusive.has(slots) || changes.some(([index]) => (index + 1) * slotBytes > slots.length)) {
      return this.#markExclusive(withSlots(slots, changes));
    }
    for (const [index, slot] of changes) slots.set(encodeSlot(slot), index * slotBytes);
    return slots;
  }

  kept(kept: StoredRun['kept'], texts: readonly (readonly [index: number, text: JsonText])[]): StoredRun['kept'] {
    if (!isExclusive(kept, this.#exclusive))
      return this.#markExclusive(new Map<number, RetainedText>([...kept, ...texts]));
    for (const [index, text] of texts) kept.set(index, text);
    return kept;
  }

  /** Records that a run was handed out, so that its state slots and texts are no longer mutated in place. */
  markShared({ slots, kept }: StoredRun): void {
    this.#exclusive.delete(slots);
    this.#exclusive.delete(kept);
  }

  /** Records that all runs were handed out. */
  markAllShared(): void {
    this.#exclusive = new WeakSet();
  }

  #markExclusive<T extends object>(copy: T): T {
    this.#exclusive.add(copy);
    return copy;
  }
}

function isExclusive(kept: StoredRun['kept'], exclusive: WeakSet<object>): kept is Map<number, RetainedText> {
  return exclusive.has(kept);
}
