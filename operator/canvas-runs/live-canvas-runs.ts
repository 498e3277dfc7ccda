// A write-through cache of one connection's live CanvasRuns (runs of sent canvases that have no Workflow object).
// Memory changes only after Redis has accepted the write, and concurrent changes are batched into one call with
// optimistic locking.
import type { StoredCanvasRun } from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { keyOf } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { CanvasRunStore, CanvasRunWrite } from '#io/canvas-runs/canvas-run-store.ts';

const writeBatchSize = 500;
/** Small, because the specs of restored runs may be large. */
const restoreBatchSize = 20;
/** Limits retries, so that two operators that both lead cannot invalidate each other's writes forever. */
const maxAttempts = 3;

/**
 * Computes a write from the run's state at the time of the write. It may be called more than once. Undefined writes
 * nothing.
 */
export type RunUpdate = (run: StoredCanvasRun | undefined) => CanvasRunWrite | undefined;

interface PendingUpdate {
  readonly name: string;
  readonly step: RunUpdate;
  readonly done: PromiseWithResolvers<boolean>;
}

export interface LiveCanvasRunsOptions {
  readonly nowMs: () => number;
  /** Generates a unique revision string. */
  readonly newRevision: () => string;
  readonly isLeading: () => boolean;
  readonly onChange: (change: Change<StoredCanvasRun>) => void;
}

/**
 * If Redis has another revision than expected, somebody else has written or data was lost. Memory and Redis then each
 * get the runs that they lack. A run that is restored needlessly is found to have ended, and ends again.
 */
export class LiveCanvasRuns {
  readonly #options: LiveCanvasRunsOptions;
  readonly #runs = new Map<string, StoredCanvasRun>();
  readonly #pending: PendingUpdate[] = [];
  /** The UIDs of abandoned runs whose deletion Redis has not confirmed, by name. */
  readonly #abandoned = new Map<string, string>();
  /** Undefined while the connection is not open. */
  store: CanvasRunStore | undefined;
  /** Undefined until the runs have been loaded. */
  #revision: string | undefined;
  #isWriting = false;

  constructor(options: LiveCanvasRunsOptions) {
    this.#options = options;
  }

  get revision(): string | undefined {
    return this.#revision;
  }

  get runs(): ReadonlyMap<string, StoredCanvasRun> {
    return this.#runs;
  }

  /** Resolves to whether a write was made. Rejects when the store fails: the write may then appear later. */
  change(name: string, step: RunUpdate): Promise<boolean> {
    const done = Promise.withResolvers<boolean>();
    this.#pending.push({ name, step, done });
    if (!this.#isWriting) void this.#writeAll();
    return done.promise;
  }

  /** Resolves when earlier changes are written, and memory and Redis have the same runs. */
  async sync(): Promise<void> {
    await this.change('', () => undefined);
  }

  /** Drops all runs from memory, whether or not they can be deleted from Redis now. */
  async abandon(): Promise<void> {
    const names = [...this.#runs.keys()];
    for (const [name, { metadata }] of this.#runs) this.#abandoned.set(name, metadata.uid);
    await this.removeAbandoned().catch(() => undefined);
    for (const name of names) this.#install(name, undefined);
  }

  /** Deletes the abandoned runs that Redis may still have. A store with a live run would never expire. */
  async removeAbandoned(): Promise<void> {
    const remove = async ([name, uid]: readonly [string, string]): Promise<void> => {
      await this.change(name, (run) => ((run?.metadata.uid ?? uid) === uid ? { is: 'Remove', name } : undefined));
      this.#abandoned.delete(name);
    };
    await Promise.all([...this.#abandoned].map(remove));
  }

  async #writeAll(): Promise<void> {
    this.#isWriting = true;
    // Yield once, so that changes requested in the same tick go into one batch.
    await Promise.resolve();
    while (this.#pending.length > 0) {
      const batch = this.#pending.splice(0, writeBatchSize);
      try {
        await this.#write(batch);
      } catch (error) {
        for (const { done } of batch) done.reject(error);
      }
    }
    this.#isWriting = false;
  }

  async #write(batch: readonly PendingUpdate[]): Promise<void> {
    const { store } = this;
    if (store === undefined) throw new Error('the connection that stores the run is not open');
    for (let tries = 0; tries < maxAttempts; tries += 1) {
      if ((tries > 0 || this.#revision === undefined) && !(await this.#merge(store))) continue;
      const decided = this.#decide(batch);
      const writes = decided.filter((write) => write !== undefined);
      const refused = await this.#send(store, writes);
      if (refused === undefined) continue;
      const made = new Set(writes.filter((_, at) => !refused.includes(at)));
      for (const write of made) this.#applyWrite(write);
      batch.forEach(({ done }, at) => done.resolve(decided[at] !== undefined && made.has(decided[at])));
      return;
    }
    throw new Error('the CanvasRuns could not be updated, because another operator keeps modifying them');
  }

  #decide(batch: readonly PendingUpdate[]): readonly (CanvasRunWrite | undefined)[] {
    const drafts = new Map<string, StoredCanvasRun | undefined>();
    return batch.map(({ name, step }) => {
      const write = step(drafts.has(name) ? drafts.get(name) : this.#runs.get(name));
      if (write !== undefined && write.is !== 'Answer' && !mayBeRefused(write)) drafts.set(name, liveAfter(write));
      return write;
    });
  }

  /** The indexes of the refused writes. Undefined if the store has another revision. */
  async #send(store: CanvasRunStore, writes: readonly CanvasRunWrite[]): Promise<readonly number[] | undefined> {
    const { newRevision, nowMs } = this.#options;
    const from = this.#revision ?? '';
    if (writes.length === 0) return (await store.poll()).revision === from ? [] : undefined;
    const to = newRevision();
    const reply = await store.write({ from, to, nowMs: nowMs(), writes });
    if (reply === 'Outdated') return undefined;
    this.#revision = to;
    return reply.refused;
  }

  /** Gives memory and Redis the runs that each lacks. Returns false if the store has changed again in the meantime. */
  async #merge(store: CanvasRunStore): Promise<boolean> {
    if (this.#revision !== undefined && !this.#options.isLeading())
      throw new Error('this operator may no longer be the leader');
    const { revision, runs } = await store.load();
    const stored = new Map(runs.map((run) => [run.metadata.name, run]));
    this.#revision = revision;
    for (const [name, run] of stored) if (isNewer(run, this.#runs.get(name))) this.#install(name, run);
    const lacking = [...this.#runs].filter(([name, run]) => isNewer(run, stored.get(name)));
    try {
      while (lacking.length > 0) {
        const writes = lacking.slice(0, restoreBatchSize).map(([, run]) => ({ is: 'Restore', run }) as const);
        if ((await this.#send(store, writes)) === undefined) return false;
        lacking.splice(0, writes.length);
      }
      return true;
    } finally {
      // No store has this revision, so the next write merges again.
      if (lacking.length > 0) this.#revision = 'incomplete';
    }
  }

  #applyWrite(write: CanvasRunWrite): void {
    if (write.is !== 'Answer')
      this.#install(write.is === 'Remove' ? write.name : write.run.metadata.name, liveAfter(write));
  }

  #install(name: string, object: StoredCanvasRun | undefined): void {
    const previous = this.#runs.get(name);
    const known = object ?? previous;
    if (known === undefined) return;
    if (object === undefined) this.#runs.delete(name);
    else this.#runs.set(name, object);
    this.#options.onChange({ key: keyOf(known), ...(object && { object }), ...(previous && { previous }) });
  }
}

/** Whether the store may refuse this kind of write. That cannot be decided from memory. */
function mayBeRefused({ is }: CanvasRunWrite): boolean {
  return is === 'Add' || is === 'Adopt' || is === 'TakeOver';
}

function liveAfter(write: Exclude<CanvasRunWrite, { is: 'Answer' }>): StoredCanvasRun | undefined {
  return write.is === 'Remove' || write.is === 'End' ? undefined : write.run;
}

/** Of two different runs with the same name, each counts as newer. The one in Redis is checked first, so it wins. */
function isNewer({ metadata }: StoredCanvasRun, other: StoredCanvasRun | undefined): boolean {
  if (other?.metadata.uid !== metadata.uid) return true;
  return Number(metadata.resourceVersion) > Number(other.metadata.resourceVersion);
}
