import { errorText } from '#core/base/error-text.ts';
import { limits } from '#core/base/limits.ts';
import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import { runUidOf } from '#core/resources/run-uid.ts';
import { canvasDefaults } from '#core/resources/task-queue.ts';
import type { Slots } from '#core/workflow/state/slots.ts';
import type { Change } from '#io/kube/object-store.ts';
import { droppedAtOnce, type ObjectlessStore } from '#io/objectless/objectless-store.ts';
import type { ConnectionRef, OpenConnection } from '../connections/connection-state.ts';
import { isLive, ttlMsOf } from '../controllers/workflow/workflow-settings.ts';
import { queuesOf } from '../observed/routed-queue.ts';
import { Allowance } from './allowance.ts';
import { answerRequests } from './answer-requests.ts';
import { withWanted } from './changed-run.ts';
import { HandOvers } from './hand-overs.ts';
import { LiveShelf } from './live-shelf.ts';
import type { ObjectlessOptions } from './objectless-options.ts';
import { newObjectlessUid, tagOf } from './objectless-uid.ts';
import { WorkedTimes } from './worked-times.ts';

const lookEveryMs = 500;
const looksBetweenTrims = 4;
const looksBetweenSweeps = 120;

export interface ConnectionListener {
  readonly onChange: (change: Change<ObjectlessRun>) => void;
  /** Called when the live runs were read for the first time. */
  readonly onLoaded: () => void;
}

/** Looks after the runs without an object of one connection: requests, long runs, ends and bounds. */
export class ConnectionRuns {
  readonly ref: ConnectionRef;
  readonly tag: string;
  readonly shelf: LiveShelf;
  readonly handOvers: HandOvers;
  readonly #options: ObjectlessOptions;
  readonly #listener: ConnectionListener;
  readonly #worked = new WorkedTimes();
  /** Each kind has its own, so that neither keeps the other from being seen. */
  readonly #allowances = { failed: new Allowance(), long: new Allowance() };
  #connection: OpenConnection | undefined;
  #namespaceUid: string | undefined;
  #isLoaded = false;
  #looks = 0;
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
    this.shelf = new LiveShelf({ ...options, newRevision: () => this.newUid(), onChange });
    this.handOvers = new HandOvers(this.shelf, options);
  }

  get isLoaded(): boolean {
    return this.#isLoaded;
  }

  newUid(): string {
    return newObjectlessUid(this.tag, () => this.#options.timers.chance());
  }

  /** Call it when the state of the connection has changed. */
  connect(connection: OpenConnection | undefined): void {
    if (connection === this.#connection) return;
    this.#connection = connection;
    this.shelf.store = undefined;
    this.wake();
  }

  /** Call it when a TaskQueue of the connection has changed. */
  wake(): void {
    void this.#look();
  }

  /** Takes an ended run from the live shelf, unless it failed and may have a Workflow. */
  async settle(name: string): Promise<void> {
    const { nowMs, timers } = this.#options;
    await this.shelf.change(name, (run) => {
      if (run === undefined || isLive(run) || run.objectless.isWanted === true) return undefined;
      if (hasFailed(run) && !this.handOvers.areRefused && this.#allowances.failed.take(timers.nowMs()))
        return { is: 'Change', run: withWanted(run, true) };
      return { is: 'End', run, expiresAtMs: nowMs() + (ttlMsOf(run) ?? 0) };
    });
  }

  close(): void {
    this.#isClosed = true;
    this.#stop();
    this.handOvers.close();
    this.shelf.store = undefined;
  }

  async #look(): Promise<void> {
    if (this.#isLooking || this.#isClosed) return;
    const { log } = this.#options;
    this.#isLooking = true;
    this.#stop();
    try {
      this.#wantLongOnes();
      this.handOvers.goOn();
      const store = this.shelf.store ?? (await this.#open());
      if (store !== undefined) await this.#attend(store);
      this.#isFailing = false;
    } catch (error) {
      const message = 'could not look after the runs without an object; trying again';
      if (!this.#isFailing) log.warn({ ...this.ref, error: errorText(error) }, message);
      this.#isFailing = true;
    }
    this.#isLooking = false;
    this.#lookLater();
  }

  #lookLater(): void {
    const isNeeded = this.shelf.runs.size > 0 || (this.#connection !== undefined && this.#isUsed());
    if (isNeeded && !this.#isClosed) this.#stop = this.#options.timers.after(lookEveryMs, () => void this.#look());
  }

  /** A connection that never had such a run costs nothing. One without a TaskQueue is closed without notice, and then fails. */
  #isUsed(): boolean {
    const queues = queuesOf(this.#options.reflectors, this.ref);
    if (queues.length === 0 && this.#isFailing && this.#isLoaded && this.shelf.runs.size === 0) return false;
    return !this.#isLoaded || this.shelf.revision !== '' || queues.some(({ spec }) => spec.canvases !== undefined);
  }

  async #open(): Promise<ObjectlessStore | undefined> {
    const connection = this.#connection;
    const store = connection && (await this.#options.storeOn(connection));
    if (store === undefined) return undefined;
    // A new namespace of the same name does not inherit the runs of the old one.
    if (store.namespaceUid !== this.#namespaceUid) await this.shelf.abandon();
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
    const { revision, asked } = await store.look();
    if (revision !== shelf.revision) await shelf.agree();
    if (shelf.revision === '') return;
    this.#looks += 1;
    if (this.#looks % looksBetweenTrims === 0) await this.#trim(store);
    if (this.#looks % looksBetweenSweeps === 1) await this.#sweepApart(store);
    await answerRequests(asked, { ...this.#options, namespace: ref.namespace, shelf, store });
  }

  /**
   * Without a TaskQueue the next leader would not open the connection, so then every run gets its Workflow. If the API
   * server answers that the namespace is going, the runs end.
   */
  #wantLongOnes(): void {
    const { reflectors, timers } = this.#options;
    const runs = [...this.shelf.runs.values()];
    const long = this.#worked.look(runs, (uid) => this.#slotsOf(uid), timers.nowMs());
    const isLeft = runs.length > 0 && queuesOf(reflectors, this.ref).length === 0;
    for (const { objectless, metadata, status } of isLeft ? runs : long) {
      if (objectless.isWanted === true || (!isLeft && status?.finishedAt !== undefined)) continue;
      if (this.handOvers.areRefused || !this.#allowances.long.take(timers.nowMs())) return;
      // After a failure the next look finds the run again.
      this.shelf
        .change(metadata.name, (run) => run && { is: 'Change', run: withWanted(run, true) })
        .catch(() => undefined);
    }
  }

  #slotsOf(uid: string): Slots | undefined {
    const drivers = this.#options.engines.engines().map((engine) => engine.find(uid));
    return drivers.find((driver) => driver !== undefined)?.run.view.state.slots;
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
