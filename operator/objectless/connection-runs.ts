import { errorText } from '#core/base/error-text.ts';
import { limits } from '#core/base/limits.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import { runUidOf } from '#core/resources/run-uid.ts';
import { canvasDefaults } from '#core/resources/queue-canvases.ts';
import type { Change } from '#io/kube/object-store.ts';
import { droppedAtOnce, type ObjectlessStore } from '#io/objectless/objectless-store.ts';
import type { ConnectionRef, OpenConnection } from '../connections/connection-state.ts';
import { isLive, ttlMsOf } from '../controllers/workflow/workflow-settings.ts';
import { queuesOf } from '../observed/routed-queue.ts';
import { SmallConnection, type SmallConnectionOptions } from '../small-runs/small-connection.ts';
import { Allowance } from './allowance.ts';
import { answerRequests } from './answer-requests.ts';
import { withWanted } from './changed-run.ts';
import { HandOvers } from './hand-overs.ts';
import { LiveShelf } from './live-shelf.ts';
import type { ObjectlessOptions } from './objectless-options.ts';
import { newObjectlessUid, tagOf } from './objectless-uid.ts';
import { RunSearch } from './run-search.ts';
import { WorkflowGrants } from './workflow-grants.ts';

const lookEveryMs = 500;
/** Two operators that both lead take the small runs from each other, and must not do so without a pause. */
const reopenMs = 100;
const looksBetweenTrims = 4;
const looksBetweenSweeps = 120;

export interface ConnectionListener extends Pick<SmallConnectionOptions, 'smallMemory' | 'hasRoom' | 'onFewer'> {
  readonly onChange: (change: Change<ObjectlessRun>) => void;
  /** Called when the live runs were read for the first time, and whenever the small ones were or a search has ended. */
  readonly onLoaded: () => void;
}

/** Looks after the runs without an object of one connection: requests, long runs, ends and bounds. */
export class ConnectionRuns {
  readonly ref: ConnectionRef;
  readonly tag: string;
  readonly shelf: LiveShelf;
  readonly handOvers: HandOvers;
  readonly search: RunSearch;
  readonly small: SmallConnection;
  readonly #options: ObjectlessOptions;
  readonly #listener: ConnectionListener;
  readonly #grants: WorkflowGrants;
  /** Long runs have their own, so that neither kind keeps the other from being seen. */
  readonly #failedAllowance = new Allowance();
  #connection: OpenConnection | undefined;
  #namespaceUid: string | undefined;
  #isLoaded = false;
  /** Whether the store has never had small runs. */
  #lacksSmall = false;
  #looks = 0;
  #isWoken = false;
  #isLooking = false;
  #isFailing = false;
  #isClosed = false;
  #stop: () => void = () => undefined;

  constructor(ref: ConnectionRef, options: ObjectlessOptions, listener: ConnectionListener) {
    this.ref = ref;
    this.tag = tagOf(ref);
    this.#options = options;
    this.#listener = listener;
    const onChange = (change: Change<ObjectlessRun>): void => {
      this.handOvers.note(change.key.slice(ref.namespace.length + 1));
      listener.onChange(change);
    };
    this.shelf = new LiveShelf({
      ...options,
      newRevision: () => this.newUid(),
      onChange,
      onAbandon: () => this.small.discard(),
    });
    this.handOvers = new HandOvers(this.shelf, options, () =>
      [...(this.small.runs?.roll.tallies.values() ?? [])].some(({ live }) => live > 0),
    );
    this.search = new RunSearch(this.shelf, options.timers, listener.onLoaded);
    this.#grants = new WorkflowGrants(ref, options, this);
    const own = { shelf: this.shelf, newRevision: () => this.newUid(), onClosed: () => this.#lookLater(reopenMs) };
    this.small = new SmallConnection({ ...options, ...listener, ...own });
  }

  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  /** Whether the small runs are known too. */
  get isWhole(): boolean {
    return this.#isLoaded && (this.small.runs !== undefined || (this.#lacksSmall && !this.#takesCanvases()));
  }

  newUid(): string {
    return newObjectlessUid(this.tag, () => this.#options.timers.chance());
  }

  /** Call it when the state of the connection has changed. */
  connect(connection: OpenConnection | undefined): void {
    if (connection === this.#connection) return;
    this.#connection = connection;
    this.shelf.store = undefined;
    this.small.close();
    this.#forgetUnusedSmall();
    this.wake();
  }

  /** Call it when a TaskQueue of the connection has changed, and when its engine has opened. */
  wake(): void {
    this.#isWoken = true;
    void this.#look();
  }

  /** Takes an ended run from the live shelf, unless it failed and may have a Workflow. */
  async settle(name: string): Promise<void> {
    const { nowMs, timers } = this.#options;
    await this.shelf.change(name, (run) => {
      if (run === undefined || isLive(run) || run.objectless.isWanted === true) return undefined;
      if (hasFailed(run) && !this.handOvers.areRefused && this.#failedAllowance.take(timers.nowMs()))
        return { is: 'Change', run: withWanted(run, true) };
      return { is: 'End', run, expiresAtMs: nowMs() + (ttlMsOf(run) ?? 0) };
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#stop();
    this.handOvers.close();
    this.small.abandon();
    this.shelf.store = undefined;
  }

  async #look(): Promise<void> {
    if (this.#isLooking || this.#isClosed) return;
    const { log } = this.#options;
    [this.#isLooking, this.#isWoken] = [true, false];
    this.#stop();
    try {
      this.#grants.look(this.small.runs);
      this.handOvers.goOn();
      const store = this.shelf.store ?? (await this.#open());
      if (store !== undefined) await this.#attend(store);
      this.#isFailing = false;
    } catch (error) {
      const message = 'could not look after the runs without an object; trying again';
      if (!this.#isFailing) log.warn({ ...this.ref, error: errorText(error) }, message);
      this.#isFailing = true;
      this.#forgetUnusedSmall();
    }
    this.#isLooking = false;
    this.#lookLater(this.#wasWoken() && !this.#isFailing ? 0 : lookEveryMs);
  }

  #wasWoken(): boolean {
    return this.#isWoken;
  }

  #lookLater(ms: number): void {
    this.#stop();
    const isNeeded = this.shelf.runs.size > 0 || (this.#connection !== undefined && this.#isUsed());
    if (isNeeded && !this.#isClosed) this.#stop = this.#options.timers.after(ms, () => void this.#look());
  }

  /** A connection that never had such a run costs nothing. One without a TaskQueue is closed without notice, and then fails. */
  #isUsed(): boolean {
    const queues = queuesOf(this.#options.reflectors, this.ref);
    if (queues.length === 0 && this.#isFailing && this.#isLoaded && this.shelf.runs.size === 0) return false;
    return !this.#isLoaded || this.shelf.revision !== '' || !this.#lacksSmall || this.#takesCanvases();
  }

  /** Without a TaskQueue the connection is not opened again, so nobody would write its small runs back. */
  #forgetUnusedSmall(): void {
    if (queuesOf(this.#options.reflectors, this.ref).length === 0) this.small.abandon();
  }

  #takesCanvases(): boolean {
    return queuesOf(this.#options.reflectors, this.ref).some(({ spec }) => spec.canvases !== undefined);
  }

  async #open(): Promise<ObjectlessStore | undefined> {
    const connection = this.#connection;
    const store = connection && (await this.#options.storeOn(connection));
    if (store === undefined) return undefined;
    // A new namespace of the same name does not inherit the runs of the old one.
    if (store.namespaceUid !== this.#namespaceUid) {
      this.small.abandon();
      await this.shelf.abandon();
    }
    this.#namespaceUid = store.namespaceUid;
    if (connection !== this.#connection || this.#isClosed) return undefined;
    this.shelf.store = store;
    return store;
  }

  async #attend(store: ObjectlessStore): Promise<void> {
    const { shelf, ref } = this;
    if (!this.#isLoaded) {
      await shelf.agree();
      this.#isLoaded = true;
      this.#listener.onLoaded();
    }
    if (!this.#isUsed()) return;
    const judge = this.small.runs?.look();
    const { revision, smallRevision, asked, owed } = await store.look();
    judge?.(smallRevision);
    if (revision !== shelf.revision) await shelf.agree();
    const isWritten = shelf.revision !== '' || smallRevision !== '';
    // A full Redis refuses to have its small runs taken over until it has been trimmed.
    if (isWritten) await this.#tidy(store);
    await this.#openSmall(store, smallRevision);
    if (!isWritten) return;
    await answerRequests(asked, { ...this.#options, namespace: ref.namespace, shelf, store, small: this.small.runs });
    await this.#grants.payEnded(owed, store);
  }

  async #tidy(store: ObjectlessStore): Promise<void> {
    this.#looks += 1;
    if (this.#looks % looksBetweenTrims === 0) await this.#trim(store);
    if (this.#looks % looksBetweenSweeps === 1) await this.#sweepApart(store);
  }

  async #openSmall(store: ObjectlessStore, revision: string): Promise<void> {
    const { small } = this;
    this.#lacksSmall = revision === '' && !small.remembersAny && small.runs === undefined;
    if (this.isWhole || this.#connection === undefined || store !== this.shelf.store) return;
    await small.open(this.#connection, store, () => store === this.shelf.store);
    if (small.runs === undefined) return;
    this.#lacksSmall = false;
    this.#listener.onLoaded();
  }

  async #trim(store: ObjectlessStore): Promise<void> {
    const { reflectors, nowMs } = this.#options;
    const wishes = queuesOf(reflectors, this.ref).flatMap(({ spec: { canvases } }) =>
      canvases === undefined ? [] : [canvases.maxFinished ?? canvasDefaults.maxFinished],
    );
    const succeeded = wishes.length === 0 ? canvasDefaults.maxFinished : wishes.reduce((sum, each) => sum + each);
    const bounds = { nowMs: nowMs(), succeeded, failed: limits.failedObjectless, bytes: limits.objectlessBytes };
    while ((await store.trim(bounds)) === droppedAtOnce && !this.#isClosed);
  }

  /** Deletes large canvases that have neither a run here nor a Workflow. A run leaves only after its Workflow has it. */
  async #sweepApart(store: ObjectlessStore): Promise<void> {
    const { workflows } = this.#options.reflectors;
    const left = new Set(await store.apartUids());
    for (const workflow of left.size === 0 ? [] : workflows.list()) left.delete(runUidOf(workflow));
    for (const uid of left.size === 0 ? [] : await store.uids()) left.delete(uid);
    for (const workflow of left.size === 0 ? [] : await workflows.listAfresh()) left.delete(runUidOf(workflow));
    await Promise.all([...left].map((uid) => store.removeApart(uid)));
  }
}

function hasFailed({ status }: ObjectlessRun): boolean {
  return status?.state !== 'Succeeded' && status?.state !== 'Cancelled';
}
