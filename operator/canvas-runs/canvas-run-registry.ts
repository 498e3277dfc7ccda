// The operator's entry point to CanvasRuns: runs of sent canvases that are stored in Redis and have no Workflow object.
// Controllers treat them as Workflows, but read, watch and patch them here instead of through the API server.
import { Listeners } from '#core/base/listeners.ts';
import { limits } from '#core/base/limits.ts';
import { run48Of } from '#core/base/task-id.ts';
import {
  isStoredCanvasRun,
  promotionOriginOf,
  type StoredCanvasRun,
} from '#core/resources/sent-canvases/stored-canvas-run.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { WorkerDrivenCounts } from '#core/reports/telemetry/cluster-gauges.ts';
import { KubeError } from '#io/kube/kube-error.ts';
import { keyOf, nameOf, type KubeObject } from '#io/kube/object.ts';
import type { Change } from '#io/kube/object-store.ts';
import type { CanvasRunStore } from '#io/canvas-runs/canvas-run-store.ts';
import type { RecordStore } from '#io/worker-driven-runs/record-store.ts';
import { connectionKeyOf, type ConnectionRef } from '../connections/connection-state.ts';
import { withSpec, withStatus } from './run-updates.ts';
import { ConnectionRuns } from './connection-runs.ts';
import type { LiveCanvasRuns } from './live-canvas-runs.ts';
import { newRunOf, type AddOutcome, type NewRun } from './new-run.ts';
import type { CanvasRunOptions } from './canvas-run-options.ts';
import { connectionTagIn, connectionTagOf } from './canvas-run-uid.ts';

/**
 * Each connection may always have `runs` CanvasRuns in the engine. Beyond that, all connections share a quarter of the
 * operator's memory, at `bytesOfRun` per run.
 */
const engineLimits = { runs: 1_000, bytesOfRun: 32 * 1024 };

/** The live CanvasRuns of all connections, for one term as leader. */
export class CanvasRunRegistry {
  readonly #options: CanvasRunOptions;
  readonly #connections = new Map<string, ConnectionRuns>();
  readonly #byNamespace = new Map<string, readonly ConnectionRuns[]>();
  /** The connection of each live run, by the run's key. */
  readonly #connectionByRun = new Map<string, ConnectionRuns>();
  readonly #listeners = new Listeners<[change: Change<StoredCanvasRun>]>();
  readonly #loadListeners = new Listeners<[ref: ConnectionRef]>();
  readonly #stops: readonly (() => void)[];

  constructor(options: CanvasRunOptions) {
    this.#options = options;
    options.engines.onOpen(({ ref }) => this.#connections.get(connectionKeyOf(ref))?.wake());
    const reroute = ({ key }: Change<KubeObject>): void => {
      for (const { starter } of this.#in(nameOf(key).namespace)) starter?.reroute();
    };
    this.#stops = [
      options.reflectors.taskQueues.subscribe(reroute),
      options.reflectors.workerPools.subscribe(reroute),
      options.connections.subscribe((ref) => this.#connect(ref)),
      options.reflectors.taskQueues.subscribe(({ object, previous }) => {
        const queue = object ?? previous;
        if (queue === undefined || object?.metadata.generation === previous?.metadata.generation) return;
        const ref = { namespace: queue.metadata.namespace, name: queue.spec.connection };
        this.#connections.get(connectionKeyOf(ref))?.wake();
      }),
      options.reflectors.workflows.subscribe(({ key }) =>
        this.#connectionByRun.get(key)?.promotions.onRunChanged(nameOf(key).name),
      ),
    ];
  }

  /**
   * The Workflow or CanvasRun with this key. Also undefined while it is not yet known which of the two is
   * authoritative.
   */
  workflowAt(key: string): CachedWorkflow | undefined {
    const connectionRuns = this.#connectionByRun.get(key);
    const run = connectionRuns?.liveRuns.runs.get(nameOf(key).name);
    if (run !== undefined && connectionRuns?.promotions.isPromoted(run) === false) return run;
    const object = this.#options.reflectors.workflows.get(key);
    return object !== undefined && this.#mayAwaitRun(object) ? undefined : object;
  }

  /** How many runs are live. */
  get size(): number {
    return this.#connectionByRun.size;
  }

  /** Whether the engine has a live run with this key. */
  has(key: string): boolean {
    return this.#connectionByRun.has(key);
  }

  /** Whether a run with this name, live or ended, was sent to this queue. Rejects when the store fails. */
  async hasRunNamed(queue: TaskQueue, name: string): Promise<boolean> {
    const store = this.storeOf(queue);
    const [[record], run] = await Promise.all([store.records.read([name]), store.read(name)]);
    return (record ?? run) !== undefined;
  }

  /** The store of the runs that were sent to this queue. Throws while its connection is not open. */
  storeOf({ metadata: { namespace }, spec }: TaskQueue): CanvasRunStore {
    const { store } = this.#connect({ namespace, name: spec.connection }).liveRuns;
    if (store === undefined) throw new Error(`connection ${spec.connection} is not open`);
    return store;
  }

  runsOf(ref: ConnectionRef): ConnectionRuns | undefined {
    return this.#connections.get(connectionKeyOf(ref));
  }

  /** The records of a connection's worker-driven runs. Undefined while the connection is not open. */
  recordsOf(ref: ConnectionRef): RecordStore | undefined {
    return this.runsOf(ref)?.liveRuns.store?.records;
  }

  /** Whether a live run that was sent to this queue, and is not in the engine, was promised a Workflow. */
  hasPromisedRecords(queue: TaskQueue): boolean {
    return this.#auditOf(queue)?.hasPromisedRuns(queue.metadata.name) === true;
  }

  /** See `RunAudit.reserveQuota`. */
  async reserveQuota(queue: TaskQueue): Promise<void> {
    await this.#auditOf(queue)?.reserveQuota(queue.metadata.name);
  }

  workerDrivenCounts(): readonly WorkerDrivenCounts[] {
    return [...this.#connections.values()].flatMap(({ ref: { namespace }, audit }) =>
      audit === undefined || audit.counts.live === 0
        ? []
        : [{ ...audit.counts, inFlight: audit.counts.live, namespace }],
    );
  }

  /** When a live worker-driven run was sent, if it has lasted for long enough to be inspected. */
  sentAtMs(run48: string, namespace: string): number | undefined {
    return this.#in(namespace).flatMap(({ audit }) => audit?.inspector.trackedRunOf(run48)?.sentAtMs ?? [])[0];
  }

  /** Starts the takeover of the run with this 48-bit id in the background, if the run is worker-driven. */
  takeOver(run48: string, namespace: string): void {
    for (const { audit } of this.#in(namespace)) audit?.takeOverRunOf(run48);
  }

  /** Selects the 48-bit run ids that belong to worker-driven runs of other namespaces. Rejects when a store fails. */
  async workerDrivenOutside(namespace: string, run48s: readonly string[]): Promise<ReadonlySet<string>> {
    const others = [...this.#connections.values()].filter(({ ref }) => ref.namespace !== namespace);
    const found = await Promise.all(others.flatMap(({ audit }) => audit?.scope.store.records.read(run48s) ?? []));
    return new Set(found.flat().flatMap((record) => (record === undefined ? [] : run48Of(record.uid))));
  }

  list(): StoredCanvasRun[] {
    return [...this.#connections.values()].flatMap(({ liveRuns }) => [...liveRuns.runs.values()]);
  }

  /**
   * Calls the listener on each change. A change without `object` means that the run has ended and was settled, was
   * promoted, or was abandoned.
   */
  subscribe(listener: (change: Change<StoredCanvasRun>) => void): () => void {
    return this.#listeners.add(listener);
  }

  /** Whether the live runs of a connection are loaded, so that canvases may be accepted. */
  isLoaded(ref: ConnectionRef): boolean {
    return this.#connect(ref).canAcceptCanvases;
  }

  onLoaded(listener: (ref: ConnectionRef) => void): () => void {
    return this.#loadListeners.add(listener);
  }

  /** Stores the run of a canvas. Rejects when the store fails. */
  async add(queue: TaskQueue, added: NewRun): Promise<AddOutcome> {
    const { wanted, offloadedCanvas, small, isEngineFull = false } = added;
    const { namespace = '', name } = wanted.metadata;
    const connectionRuns = this.#connect({ namespace, name: queue.spec.connection });
    const run = newRunOf(added, queue.spec, { uid: connectionRuns.newUid(), nowMs: this.#options.nowMs() });
    const addToEngine = async (): Promise<AddOutcome> =>
      (await connectionRuns.liveRuns.change(name, () => ({ is: 'Add', run, offloadedCanvas }))) ? 'Added' : 'NameTaken';
    const canvas =
      small && run.objectless.isWanted !== true ? { queue, run, small, isEngineFull, addToEngine } : undefined;
    const started = canvas && (await connectionRuns.starter?.start(canvas));
    return started ?? (isEngineFull ? 'EngineFull' : addToEngine());
  }

  /** Like `patchStatus` for an object: throws `Conflict` if the run has changed since it was read. */
  patchStatus(read: StoredCanvasRun, patch: object): Promise<void> {
    return this.#change(read, (run) =>
      run.metadata.resourceVersion === read.metadata.resourceVersion ? withStatus(run, patch) : undefined,
    );
  }

  /** Throws `Conflict` while the run is being promoted. Its Workflow must then be changed instead. */
  patchSpec(read: StoredCanvasRun, patch: object): Promise<void> {
    return this.#change(read, (run) => withSpec(run, patch));
  }

  /**
   * Call it once the run's outcome is stored for its client. Until then the run stays live, so that the next leader can
   * still store the outcome.
   */
  async settle(workflow: CachedWorkflow): Promise<void> {
    if (isStoredCanvasRun(workflow)) await this.#connectionByRun.get(keyOf(workflow))?.settle(workflow.metadata.name);
  }

  /** Reads the offloaded canvas of a Workflow. Undefined if it has none. Rejects while the store is unreachable. */
  async offloadedCanvasOf(workflow: Workflow): Promise<string | undefined> {
    const { namespace } = workflow.metadata;
    const name = isStoredCanvasRun(workflow) ? workflow.objectless.connection : promotionOriginOf(workflow)?.connection;
    if (name === undefined || connectionTagIn(runUidOf(workflow)) === undefined) return undefined;
    const { store } = this.#connect({ namespace, name }).liveRuns;
    if (store === undefined) throw new Error(`connection ${name}, which stores the canvas, is not open`);
    return store.readOffloadedCanvas(runUidOf(workflow));
  }

  /**
   * Selects the UIDs that certainly belong to no live CanvasRun (`Live`), or to no CanvasRun at all (`Any`). List the
   * Workflows after this call, because a run may be promoted in the meantime.
   */
  async selectUnknownUids(uids: readonly string[], kind: 'Live' | 'Any'): Promise<ReadonlySet<string>> {
    const unknown = new Set<string>();
    for (const [tag, tagged] of Map.groupBy(uids, connectionTagIn)) {
      const retained = tag === undefined ? new Set<string>() : await this.#retainedUidsOfTag(tag, tagged, kind);
      for (const uid of tagged) if (retained?.has(uid) === false) unknown.add(uid);
    }
    return unknown;
  }

  close(): void {
    for (const stop of this.#stops) stop();
    for (const each of this.#connections.values()) each.close();
    this.#listeners.clear();
    this.#loadListeners.clear();
  }

  #auditOf({ metadata: { namespace }, spec }: TaskQueue): ConnectionRuns['audit'] {
    return this.#connections.get(connectionKeyOf({ namespace, name: spec.connection }))?.audit;
  }

  #in(namespace: string): readonly ConnectionRuns[] {
    return this.#byNamespace.get(namespace) ?? [];
  }

  /** The UIDs of the runs that the connection with this tag retains. Undefined if that cannot be determined. */
  async #retainedUidsOfTag(
    tag: string,
    uids: readonly string[],
    kind: 'Live' | 'Any',
  ): Promise<ReadonlySet<string> | undefined> {
    const { liveRuns } = [...this.#connections.values()].find((each) => each.tag === tag) ?? {};
    const store = liveRuns?.store;
    if (liveRuns === undefined || store === undefined) {
      const isNamed = this.#options.reflectors.taskQueues
        .list()
        .some(({ metadata: { namespace }, spec }) => connectionTagOf({ namespace, name: spec.connection }) === tag);
      return isNamed ? undefined : new Set(liveUidsOf(liveRuns));
    }
    try {
      // The query may name tens of thousands of ended runs. Only the UIDs that are not stored need the slower check.
      const stored = new Set(kind === 'Any' ? await store.uids() : []);
      const others = uids.filter((uid) => !stored.has(uid));
      return others.length === 0 ? stored : await retainedUidsIn(liveRuns, store, others, kind);
    } catch {
      // A failing store must not block the garbage collection of other namespaces' runs.
      return undefined;
    }
  }

  async #change(read: StoredCanvasRun, change: (run: StoredCanvasRun) => StoredCanvasRun | undefined): Promise<void> {
    const connectionRuns = this.#connectionByRun.get(keyOf(read));
    const isMade = await connectionRuns?.liveRuns.change(read.metadata.name, (run) => {
      const next =
        run?.metadata.uid !== read.metadata.uid || connectionRuns.promotions.isFrozen(run) ? undefined : change(run);
      return next && { is: 'Change', run: next };
    });
    if (isMade !== true) throw new KubeError('Conflict', `the run ${keyOf(read)} was modified concurrently`);
  }

  /** Whether another leader may have created this Workflow for a CanvasRun, and not yet transferred the run to it. */
  #mayAwaitRun(object: CachedWorkflow): boolean {
    const origin = object.status === undefined ? promotionOriginOf(object) : undefined;
    if (origin === undefined) return false;
    const ref = { namespace: object.metadata.namespace, name: origin.connection };
    const connectionRuns = connectionTagIn(origin.uid) === connectionTagOf(ref) ? this.#connect(ref) : undefined;
    return (
      connectionRuns !== undefined && !(connectionRuns.isLoaded && connectionRuns.search.isDone(object.metadata.uid))
    );
  }

  #connect(ref: ConnectionRef): ConnectionRuns {
    const connectionRuns: ConnectionRuns =
      this.#connections.get(connectionKeyOf(ref)) ??
      new ConnectionRuns(ref, this.#options, {
        onChange: (change) => {
          if (change.object === undefined) this.#connectionByRun.delete(change.key);
          else this.#connectionByRun.set(change.key, connectionRuns);
          this.#listeners.notify(change);
        },
        onLoaded: () => {
          this.#loadListeners.notify(ref);
        },
        hasCapacity: (more) =>
          connectionRuns.liveRuns.runs.size + more <= engineLimits.runs ||
          (connectionRuns.liveRuns.runs.size + more <= limits.runningCanvases &&
            (this.size + more) * engineLimits.bytesOfRun <= this.#options.config.memoryBytes / 4),
      });
    if (!this.#connections.has(connectionKeyOf(ref)))
      this.#byNamespace.set(ref.namespace, [...this.#in(ref.namespace), connectionRuns]);
    this.#connections.set(connectionKeyOf(ref), connectionRuns);
    const state = this.#options.connections.get(ref);
    connectionRuns.connect(state.state === 'Ready' ? state.connection : undefined);
    return connectionRuns;
  }
}

function liveUidsOf(liveRuns: LiveCanvasRuns | undefined): readonly string[] {
  return [...(liveRuns?.runs.values() ?? [])].map(({ metadata }) => metadata.uid);
}

async function retainedUidsIn(
  liveRuns: LiveCanvasRuns,
  store: CanvasRunStore,
  uids: readonly string[],
  kind: 'Live' | 'Any',
): Promise<ReadonlySet<string>> {
  // The records are read first, because the engine may take a run over in the meantime.
  const recorded = (await store.records.read(uids.map(run48Of))).flatMap((record) => record?.uid ?? []);
  const needsStored = kind === 'Any' || (await store.poll()).hasReleased;
  await liveRuns.sync();
  return new Set([...recorded, ...liveUidsOf(liveRuns), ...(needsStored ? await store.uids() : [])]);
}
