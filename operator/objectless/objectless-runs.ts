import { isObjectless, objectlessOriginOf, type ObjectlessRun } from '#core/resources/objectless-run.ts';
import { runUidOf } from '#core/resources/run-uid.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { SmallRunCounts } from '#core/telemetry/cluster-gauges.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { keyOf, nameOf, type KubeObject } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import { connectionKeyOf, type ConnectionRef } from '../connections/connection-state.ts';
import { emptyTally, SmallMemory, type QueueTally } from '../small-runs/small-tallies.ts';
import type { SmallRun } from '../small-runs/small-run.ts';
import { withSpec, withStatus } from './changed-run.ts';
import { ConnectionRuns } from './connection-runs.ts';
import { newRunOf, type NewRun } from './new-run.ts';
import type { ObjectlessOptions } from './objectless-options.ts';
import { tagIn, tagOf } from './objectless-uid.ts';

/** Each connection may hand so many runs to the engine. For more, all share a quarter of the operator's memory. */
const engineRoom = { runs: 1_000, bytesOfRun: 32 * 1024 };

/**
 * The live runs without an object, of all connections, for one term as leader. Controllers treat them as Workflows: they
 * get them here, and change them here instead of at the API server.
 */
export class ObjectlessRuns {
  readonly #options: ObjectlessOptions;
  readonly #connections = new Map<string, ConnectionRuns>();
  readonly #byNamespace = new Map<string, readonly ConnectionRuns[]>();
  /** Where each live run is, by its key. */
  readonly #places = new Map<string, ConnectionRuns>();
  readonly #listeners = new Set<(change: Change<ObjectlessRun>) => void>();
  readonly #loadListeners = new Set<(ref: ConnectionRef) => void>();
  readonly #fewerListeners = new Set<(queueKey: string, isCrowdingNews: boolean) => void>();
  readonly #smallMemory: SmallMemory;
  readonly #stops: readonly (() => void)[];

  constructor(options: ObjectlessOptions) {
    this.#options = options;
    this.#smallMemory = new SmallMemory(options.config.memoryBytes);
    options.engines.onOpen(({ ref }) => this.#connections.get(connectionKeyOf(ref))?.wake());
    const reroute = ({ key, object, previous }: Change<KubeObject>): void => {
      if (object?.metadata.generation === previous?.metadata.generation) return;
      for (const { small } of this.#in(nameOf(key).namespace)) small.reroute();
    };
    this.#stops = [
      options.reflectors.taskQueues.subscribe(reroute),
      options.reflectors.workerPools.subscribe(reroute),
      options.connections.subscribe((ref) => this.#connect(ref)),
      options.reflectors.taskQueues.subscribe(({ object, previous }) => {
        if (object === undefined || object.metadata.generation === previous?.metadata.generation) return;
        this.#connections
          .get(connectionKeyOf({ namespace: object.metadata.namespace, name: object.spec.connection }))
          ?.wake();
      }),
      options.reflectors.workflows.subscribe(({ key }) => this.#places.get(key)?.handOvers.note(nameOf(key).name)),
    ];
  }

  /** The Workflow with this key, whether it is an object or not. Undefined also while that is not known yet. */
  workflowAt(key: string): Workflow | undefined {
    const place = this.#places.get(key);
    const run = place?.shelf.runs.get(nameOf(key).name);
    if (run !== undefined && place?.handOvers.hasPassed(run) === false) return run;
    const object = this.#options.reflectors.workflows.get(key);
    return object !== undefined && this.#mayAwaitRun(object) ? undefined : object;
  }

  /** How many runs are live. */
  get size(): number {
    return this.#places.size;
  }

  /** Whether a live run has this key, small or not. */
  has(key: string): boolean {
    const { namespace, name } = nameOf(key);
    return this.#places.has(key) || this.#in(namespace).some(({ small }) => small.runs?.has(name) === true);
  }

  /** Whether a run that came in this queue has the name, live or ended. Rejects when the store fails. */
  async knows({ metadata: { namespace }, spec }: TaskQueue, name: string): Promise<boolean> {
    const { store } = this.#connect({ namespace, name: spec.connection }).shelf;
    if (store === undefined) throw new Error(`connection ${spec.connection} is not open`);
    return (await store.read(name)) !== undefined;
  }

  /** The live small runs whose canvases came in this queue. No other method but `has` knows small runs. */
  smallIn({ metadata: { namespace, name }, spec }: TaskQueue): Readonly<QueueTally> {
    const place = this.#connections.get(connectionKeyOf({ namespace, name: spec.connection }));
    return place?.small.runs?.roll.tallies.get(name) ?? emptyTally(name);
  }

  smallCounts(): readonly SmallRunCounts[] {
    return [...this.#connections.values()].flatMap(({ ref: { namespace }, small }) =>
      [...(small.runs?.roll.tallies.values() ?? [])].flatMap((tally) =>
        tally.live > 0 ? [{ ...tally, namespace }] : [],
      ),
    );
  }

  /** The live small run whose tasks have these 48 bits in their ids. Default: of any namespace. */
  smallRun(run48: string, namespace?: string): SmallRun | undefined {
    const places = namespace === undefined ? [...this.#connections.values()] : this.#in(namespace);
    return places
      .map(({ small }) => small.runs?.find(run48))
      .find((run) => run !== undefined && run.stage !== 'Passed');
  }

  /** Also finds one that the engine has been given, and has not begun yet. */
  smallOrPassed(run48: string, namespace: string): SmallRun | undefined {
    return this.#in(namespace).flatMap(({ small }) => small.runs?.find(run48) ?? [])[0];
  }

  /** Whether a small run has this key, and does not only wait for its time. */
  runsSmall(key: string): boolean {
    const { namespace, name } = nameOf(key);
    return this.#in(namespace).some(({ small }) => small.runs?.roll.isRunning(name) === true);
  }

  /** Tells the key of a TaskQueue when one of its small runs has stopped running, or `isCrowded` has changed. */
  onFewerSmall(listener: (queueKey: string, isCrowdingNews: boolean) => void): () => void {
    this.#fewerListeners.add(listener);
    return () => this.#fewerListeners.delete(listener);
  }

  list(): ObjectlessRun[] {
    return [...this.#connections.values()].flatMap(({ shelf }) => [...shelf.runs.values()]);
  }

  /** Tells of each change. A run without `object` has ended and was settled, has got its Workflow, or was given up. */
  subscribe(listener: (change: Change<ObjectlessRun>) => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Whether the live runs of a connection are known, also the small ones. */
  isLoaded(ref: ConnectionRef): boolean {
    return this.#connect(ref).isWhole;
  }

  onLoaded(listener: (ref: ConnectionRef) => void): () => void {
    this.#loadListeners.add(listener);
    return () => this.#loadListeners.delete(listener);
  }

  /** Stores the run of a canvas, unless one with its name was stored before. False if it `mustBeSmall` and cannot. Rejects when the store fails. */
  async add({ spec }: TaskQueue, added: NewRun): Promise<boolean> {
    const { wanted, apart, small, mustBeSmall } = added;
    const { namespace = '', name } = wanted.metadata;
    const place = this.#connect({ namespace, name: spec.connection });
    const run = newRunOf(added, spec, { uid: place.newUid(), nowMs: this.#options.nowMs() });
    const admitted =
      small === undefined || run.objectless.isWanted === true ? undefined : place.small.admit(run, small, apart);
    if (admitted === undefined && mustBeSmall === true) return false;
    await (admitted ?? place.shelf.change(name, () => ({ is: 'Add', run, apart })));
    return true;
  }

  /** Like `patchStatus` for an object: throws `Conflict` if the run has changed since it was read. */
  patchStatus(read: ObjectlessRun, patch: object): Promise<void> {
    return this.#change(read, (run) =>
      run.metadata.resourceVersion === read.metadata.resourceVersion ? withStatus(run, patch) : undefined,
    );
  }

  /** Throws `Conflict` while the run is passed on to its Workflow, which is to be changed instead. */
  patchSpec(read: ObjectlessRun, patch: object): Promise<void> {
    return this.#change(read, (run) => withSpec(run, patch));
  }

  /** Call it when the client knows the end of a run. Until then the next leader finds the run, and tells the client. */
  async settle(workflow: Workflow): Promise<void> {
    if (isObjectless(workflow)) await this.#places.get(keyOf(workflow))?.settle(workflow.metadata.name);
  }

  /** The canvas that is kept apart from a Workflow. Undefined if there is none. Rejects while its store is away. */
  async apartOf(workflow: Workflow): Promise<string | undefined> {
    const { namespace } = workflow.metadata;
    const name = isObjectless(workflow) ? workflow.objectless.connection : objectlessOriginOf(workflow)?.connection;
    if (name === undefined || tagIn(runUidOf(workflow)) === undefined) return undefined;
    const { store } = this.#connect({ namespace, name }).shelf;
    if (store === undefined) throw new Error(`connection ${name}, which keeps the canvas, is not open`);
    return store.apart(runUidOf(workflow));
  }

  /**
   * Those of these UIDs that certainly belong to no run without an object: to no live one, or to none at all. Ask for the
   * Workflows afterwards, because a run may get its Workflow meanwhile.
   */
  async without(uids: readonly string[], kind: 'Live' | 'Any'): Promise<ReadonlySet<string>> {
    const unknown = new Set<string>();
    for (const [tag, tagged] of Map.groupBy(uids, tagIn)) {
      const kept = tag === undefined ? new Set<string>() : await this.#keptUnder(tag, kind);
      for (const uid of tagged) if (kept?.has(uid) === false) unknown.add(uid);
    }
    return unknown;
  }

  close(): void {
    for (const stop of this.#stops) stop();
    for (const each of this.#connections.values()) each.close();
    this.#listeners.clear();
    this.#loadListeners.clear();
    this.#fewerListeners.clear();
  }

  #in(namespace: string): readonly ConnectionRuns[] {
    return this.#byNamespace.get(namespace) ?? [];
  }

  /** Undefined if that is not known. */
  async #keptUnder(tag: string, kind: 'Live' | 'Any'): Promise<Pick<ReadonlySet<string>, 'has'> | undefined> {
    const { shelf, small } = [...this.#connections.values()].find((each) => each.tag === tag) ?? {};
    const liveUids = (): string[] => [...(shelf?.runs.values() ?? [])].map(({ metadata }) => metadata.uid);
    const store = shelf?.store;
    if (shelf === undefined || store === undefined) {
      const isNamed = this.#options.reflectors.taskQueues
        .list()
        .some(({ metadata: { namespace }, spec }) => tagOf({ namespace, name: spec.connection }) === tag);
      return isNamed ? undefined : new Set(liveUids());
    }
    try {
      await shelf.agree();
      const runs = kind === 'Any' ? undefined : small?.runs;
      const stored = runs === undefined ? await store.uids() : [];
      const known = new Set([...liveUids(), ...stored]);
      // A loop that has stopped knows no runs any more.
      return { has: (uid) => known.has(uid) || (runs !== undefined && (runs.isClosed || runs.isLive(uid))) };
    } catch {
      // A store that fails must not keep the runs of other namespaces from being swept.
      return undefined;
    }
  }

  async #change(read: ObjectlessRun, change: (run: ObjectlessRun) => ObjectlessRun | undefined): Promise<void> {
    const place = this.#places.get(keyOf(read));
    const isMade = await place?.shelf.change(read.metadata.name, (run) => {
      const next = run?.metadata.uid !== read.metadata.uid || place.handOvers.isFrozen(run) ? undefined : change(run);
      return next && { is: 'Change', run: next };
    });
    if (isMade !== true) throw new KubeError('Conflict', `the run ${keyOf(read)} has changed meanwhile`);
  }

  /** Whether another leader may have made this object for a run, and has not passed the run on to it. */
  #mayAwaitRun(object: Workflow): boolean {
    const origin = object.status === undefined ? objectlessOriginOf(object) : undefined;
    if (origin === undefined) return false;
    const ref = { namespace: object.metadata.namespace, name: origin.connection };
    const place = tagIn(origin.uid) === tagOf(ref) ? this.#connect(ref) : undefined;
    return place !== undefined && !(place.isLoaded && place.search.isDone(object.metadata.uid));
  }

  #connect(ref: ConnectionRef): ConnectionRuns {
    const place: ConnectionRuns =
      this.#connections.get(connectionKeyOf(ref)) ??
      new ConnectionRuns(ref, this.#options, {
        onChange: (change) => {
          if (change.object === undefined) this.#places.delete(change.key);
          else this.#places.set(change.key, place);
          for (const listener of this.#listeners) listener(change);
        },
        onLoaded: () => {
          for (const listener of this.#loadListeners) listener(ref);
        },
        onFewer: (queue, isCrowdingNews = false) =>
          this.#fewerListeners.forEach((listener) => listener(`${ref.namespace}/${queue}`, isCrowdingNews)),
        smallMemory: this.#smallMemory,
        hasRoom: (more) =>
          place.shelf.runs.size + more <= engineRoom.runs ||
          (this.size + more) * engineRoom.bytesOfRun <= this.#options.config.memoryBytes / 4,
      });
    if (!this.#connections.has(connectionKeyOf(ref)))
      this.#byNamespace.set(ref.namespace, [...this.#in(ref.namespace), place]);
    this.#connections.set(connectionKeyOf(ref), place);
    const state = this.#options.connections.get(ref);
    place.connect(state.state === 'Ready' ? state.connection : undefined);
    return place;
  }
}
