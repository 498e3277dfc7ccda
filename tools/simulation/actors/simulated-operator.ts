import type { Log } from '#core/base/log.ts';
import type { Timers } from '#core/base/timers.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import type { Census } from '#io/brokers/census.ts';
import type { OperatorBroker } from '#io/brokers/operator-broker.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { EventRecorder, type EventNote } from '#io/kube/event-recorder.ts';
import type { Lease } from '#io/kube/lease.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import type { ResultStore } from '#io/results/result-store.ts';
import type { RunStore } from '#io/runs/run-store.ts';
import { ConnectionRegistry } from '#operator/connections/connection-registry.ts';
import { runController, type RunningController } from '#operator/control/controller.ts';
import type { ControllerDeps, ControllerSetup } from '#operator/controllers/controller-deps.ts';
import { poolGroups, queueGroups, workflowGroups } from '#operator/observed/object-groups.ts';
import { type Reflectors, openReflectors } from '#operator/observed/reflectors.ts';
import { StuckPools } from '#operator/observed/stuck-pools.ts';
import { createWorkflowController } from '#operator/controllers/workflow/workflow-setup.ts';
import { StalledQueues } from '#operator/depths/stalled-queues.ts';
import { EngineRegistry } from '#operator/engines/engine-registry.ts';
import type { ConnectionRef } from '#operator/connections/connection-state.ts';
import { ObjectlessRuns } from '#operator/objectless/objectless-runs.ts';
import { RunEngine } from '#operator/runs/run-engine.ts';
import type { RunPorts } from '#operator/runs/ports/run-ports.ts';
import type { RunSettings } from '#operator/runs/ports/run-settings.ts';
import type { Copy } from '#operator/shares/own-share.ts';
import { allNamespaces, type Share } from '#operator/shares/share.ts';
import { ConnectionBoard } from '#operator/connections/connection-board.ts';
import { Depths } from '#operator/depths/depths.ts';
import { LiveCapacity } from '#operator/depths/live-capacity.ts';
import type { JobDeps } from '#operator/maintenance/job.ts';
import { jobs } from '#operator/maintenance/jobs.ts';
import { runJobs } from '#operator/maintenance/run-jobs.ts';
import { DeletedNamespaces } from '#operator/observed/deleted-namespaces.ts';
import { poolSetups, type PoolPorts } from '../pools/pool-ports.ts';
import { Actor } from '../kernel/actor.ts';
import type { Chance } from '../kernel/chance.ts';
import type { Faults } from '../kernel/faults.ts';
import { Link, type LinkOptions, type Server } from '../kernel/link.ts';
import type { Timeline } from '../kernel/timeline.ts';
import type { FakeApiServer } from '../servers/fake-api-server.ts';
import type { FakeRedis } from '../servers/fake-redis.ts';
import { linkedKubeClient } from '../servers/linked-kube-client.ts';
import {
  failures,
  linkedCache,
  linkedResults,
  linkedRunStore,
  linkedRunBroker,
  type StoreWitness,
} from '../servers/redis-ports.ts';
import { canvasDepths, canvasSetups, linkedCanvases, linkedObjectless } from '../sent/canvas-parts.ts';
import type { Gate, GateParts } from '../shares/operator-gate.ts';
import { secretHosts } from './connection-secret.ts';
import type { HintChannel } from './hint-channel.ts';
import { ObjectCopy } from './object-copy.ts';
import { RedisOpener } from './redis-opener.ts';

/** What an operator process finds around it. */
export interface OperatorSurroundings {
  readonly timeline: Timeline;
  readonly faults: Faults;
  readonly chance: Chance;
  readonly namespace: string;
  readonly connection: ConnectionRef;
  readonly home: FakeRedis;
  readonly broker: FakeRedis;
  readonly hints: HintChannel;
  readonly api: FakeApiServer;
  readonly apiServer: Server;
  readonly latencyMs: number;
  readonly showResults: boolean;
  readonly clockOffsetMs: number;
  readonly effects: LinkOptions['witness'];
  readonly store: StoreWitness;
  readonly log: Log;
  readonly noted: (note: EventNote) => void;
  /** Told when a term begins or gains namespaces, and before it ends. */
  readonly began: (operator: SimulatedOperator) => void;
  readonly ended: (operator: SimulatedOperator) => void;
  /** The Lease that the gate gets; planted bugs stand between. */
  readonly lease: (lease: Lease) => Lease;
  /** Places for tasks of a queue at live workers; undefined while that is not known. */
  readonly capacityOf: (queue: string) => number | undefined;
  /** Asks workers to stop what they run. */
  readonly revoke: (ids: ReadonlySet<string>) => void;
  /** Workers are asked what they hold. */
  readonly ask: (ids: ReadonlySet<string>) => Census;
  /** Told what the engine is asked for; answers what it makes of that. */
  readonly asked: (settings: RunSettings) => RunSettings;
  /** The ports that the engine gets; planted bugs stand between. */
  readonly ports: (ports: RunPorts) => RunPorts;
  /** The same for the client of the API server. */
  readonly kube: (client: KubeClient) => KubeClient;
  /** Present where the operator scales a pool: then it follows queues, pools, Deployments and pods at the API server. */
  readonly pool?: PoolPorts | undefined;
  /** It also runs the controllers for canvases of Celery clients. */
  readonly takesCanvases: boolean;
}

interface Term {
  readonly share: Share;
  readonly controller: AbortController;
  readonly controllers: readonly { readonly running: RunningController; readonly setup: ControllerSetup }[];
  readonly connections: ConnectionRegistry;
  readonly parts: Parts;
  readonly objectless: ObjectlessRuns | undefined;
}

/** What the parts of a term are made from. */
interface Shared {
  readonly connections: ConnectionRegistry;
  readonly reflectors: Reflectors;
  readonly timers: Timers;
  readonly parts: Parts;
}

type Parts = Pick<ControllerDeps, 'engines' | 'depths' | 'stalled' | 'stuckPools'>;

/** One operator process: the product's reflector, controller and engines, and its own view of who leads. */
export class SimulatedOperator {
  readonly actor: Actor;
  readonly queues = new ObjectCopy<TaskQueue>(queueGroups);
  readonly pools = new ObjectCopy<WorkerPool>(poolGroups);
  readonly #around: OperatorSurroundings;
  readonly #client: KubeClient;
  #copies: { readonly reflectors: Reflectors; readonly synced: Promise<unknown> } | undefined;
  readonly #opener: RedisOpener;
  #recorder: EventRecorder | undefined;
  #term: Term | undefined;
  #working: Share | undefined;
  #gate: Promise<void> | undefined;
  readonly #stopping = new AbortController();
  /** As far as it knows. */
  #holdsLease = false;
  /** Nobody else can have the Lease, where its own gate tells. */
  #isCertain: () => boolean = () => true;

  constructor(name: string, around: OperatorSurroundings) {
    this.actor = new Actor(name);
    this.#around = around;
    const { home, broker, pool } = around;
    const linkTo = (server: FakeRedis): Link => this.#linkTo(server, failures.runs);
    const brokerOver = (): Partial<OperatorBroker> =>
      pool?.brokerOver(this.#linkTo(broker, failures.broker)) ?? {
        openCanvases: () => linkedCanvases(broker, this.#linkTo(broker, failures.broker)),
      };
    this.#opener = new RedisOpener({ timeline: around.timeline, actor: this.actor, home, broker, linkTo, brokerOver });
    const { timeline, faults, chance, api, apiServer, latencyMs } = around;
    const client = linkedKubeClient({
      ...{ timeline, faults, chance, api, latencyMs },
      client: this.actor,
      server: apiServer,
      lagMs: latencyMs * 2,
      witness: around.effects,
    });
    this.#client = around.kube(client);
  }

  start(): void {
    const { log, chance, timeline, pool } = this.#around;
    const timers = timeline.timersOf(this.actor, chance);
    const { signal } = new AbortController();
    if (pool !== undefined) {
      this.#copies = openReflectors(this.#client, {
        ...{ config: { watchNamespaces: [] }, log, signal, timers },
        followsOptional: false,
      });
      return;
    }
    const scope = { resource: resources.workflows };
    const workflows = new Reflector<Workflow>({
      ...{ client: this.#client, scope, namespaces: [], log, timers },
      indexKeysOf: workflowGroups,
    });
    const reflectors = {
      workflows,
      workflowTemplates: new ObjectCopy(() => []),
      cronWorkflows: new ObjectCopy(() => []),
      taskQueues: this.queues,
      workerPools: this.pools,
    } as unknown as Reflectors;
    this.#copies = { reflectors, synced: workflows.synced };
    void workflows.run(signal);
  }

  /** It leads in the namespace that has the runs. */
  get isLeading(): boolean {
    return this.#term?.share.has(this.#around.namespace) === true && !this.actor.isDead;
  }

  get isCertain(): boolean {
    return this.#isCertain();
  }

  get isStopping(): boolean {
    return this.#stopping.signal.aborted;
  }

  /** Also while its term is ending. */
  worksIn(namespace: string): boolean {
    return this.#working?.has(namespace) === true && !this.actor.isDead;
  }

  /** It drives the runs of a connection. */
  get hasHome(): boolean {
    return this.isLeading && (this.#term?.parts.engines.engines().length ?? 0) > 0;
  }

  /** Leads whenever the gate lets it. */
  contend(gate: Gate): void {
    const { timeline, chance, log, clockOffsetMs, lease: planted } = this.#around;
    const timers = timeline.timersOf(this.actor, chance);
    const clock = timeline.clockOf(this.actor, clockOffsetMs);
    const { reflectors, synced } = this.#copies!;
    const parts: GateParts = {
      ...{ client: this.#client, log, timers, planted, pod: this.actor.name, nowMs: () => clock.nowMs() },
      copies: Object.values(reflectors) as readonly Copy[],
      connected: () => this.#term?.connections.namespaces() ?? new Set(),
      lead: async (term, isCertain, share) => {
        this.#isCertain = isCertain;
        if (!term.aborted) await this.#runTerm(this.#begin(reflectors, share), term);
      },
    };
    void synced.then(() => (this.#gate = gate(parts, this.#stopping.signal)));
  }

  /** Ends its work and gives the Lease back. */
  async stop(): Promise<void> {
    this.#stopping.abort(new Error('the operator is stopping'));
    await this.#gate;
  }

  async #runTerm(begun: Term, term: AbortSignal): Promise<void> {
    [this.#term, this.#working] = [begun, begun.share];
    this.#around.began(this);
    const unsubscribe = begun.share.onGain(() => this.#around.began(this));
    await new Promise((resolve) => term.addEventListener('abort', resolve, { once: true }));
    unsubscribe();
    this.#around.ended(this);
    this.#term = undefined;
    await ended(begun);
    this.#working = undefined;
  }

  /** Begins a term, once the copies of the cluster are complete. */
  lead(): void {
    const copies = this.#copies;
    this.#holdsLease = true;
    void copies?.synced.then(() => {
      if (!this.#holdsLease) return;
      this.#term ??= this.#begin(copies.reflectors);
    });
  }

  /** It has noticed that another one leads. */
  resign(): void {
    const term = this.#term;
    this.#holdsLease = false;
    this.#term = undefined;
    if (term !== undefined) void ended(term);
  }

  connectionBroke(): void {
    this.#opener.broke();
  }

  #begin(reflectors: Reflectors, share = allNamespaces): Term {
    const { timeline, chance, log, namespace, pool, takesCanvases } = this.#around;
    const controller = new AbortController();
    const { signal } = controller;
    const timers = timeline.timersOf(this.actor, chance);
    const { open } = this.#opener;
    const keeper = { client: this.#client, allowedHosts: secretHosts, mayShare: () => false, log, open, timers };
    const connections = new ConnectionRegistry({ ...keeper, share }, () => true);
    const parts = this.#parts(signal, { connections, reflectors, timers });
    const usual = { ...this.#deps({ connections, reflectors, timers, parts }, signal), share };
    const deps = takesCanvases ? this.#withCanvases(usual, timers, signal) : usual;
    const { readDepths, tellEngines, findStalledQueues, returnLostMessages, answerUnknownTasks } = jobs;
    const ofPools = { readDepths, tellEngines, findStalledQueues, returnLostMessages, answerUnknownTasks };
    if (pool !== undefined) runJobs(ofPools, deps as JobDeps);
    const setups = [
      ...(pool === undefined ? [] : poolSetups),
      createWorkflowController,
      ...(takesCanvases ? canvasSetups : []),
    ];
    const controllers = setups.map((make) => {
      const setup = make(deps);
      const { concurrency } = setup;
      const running = runController(setup.controller, { concurrency, log, signal, timers, share });
      setup.wire(running);
      return { setup, running };
    });
    if (share.has(namespace)) timeline.tell(this.actor.name, () => `leads in ${namespace}`);
    return { share, controller, controllers, connections, parts, objectless: deps.objectless };
  }

  #withCanvases(deps: ControllerDeps, timers: Timers, term: AbortSignal): ControllerDeps {
    const { home, broker, hints } = this.#around;
    const objectless = new ObjectlessRuns({
      ...{ ...deps, timers, isLeading: () => !term.aborted && this.#isCertain() },
      storeOn: () => Promise.resolve(linkedObjectless(home, this.#linkTo(home, failures.broker))),
    });
    const resultsOn = (): ResultStore =>
      linkedResults(home, this.#linkTo(home, failures.results), hints.subscriptionOf(this.actor));
    return { ...deps, objectless, ports: { ...deps.ports, resultsOn }, depths: canvasDepths(broker, timers, term) };
  }

  #parts(term: AbortSignal, shared: Pick<Shared, 'connections' | 'reflectors' | 'timers'>): Parts {
    const { log, pool } = this.#around;
    const isLeading = (): boolean => !term.aborted && this.#isCertain();
    const [depths, nowMs] = [new Depths(), (): number => shared.timers.nowMs()];
    const live = pool && new LiveCapacity({ ...shared, readingOf: (ref) => depths.get(ref), nowMs });
    const engines = new EngineRegistry({
      ...{ log, payloadLimits: defaultPayloadLimits, isLeading, timers: shared.timers },
      capacityOf: ({ ref }, queue) => (live ? live.capacityOf(ref, queue) : this.#around.capacityOf(queue)),
      engineOn: (_, capacityOf) => this.#engine({ ...this.#ports(term), ...(live && { capacityOf }) }),
    });
    return { engines, depths, stalled: new StalledQueues(nowMs), stuckPools: new StuckPools() };
  }

  #deps({ connections, reflectors, timers, parts }: Shared, term: AbortSignal): ControllerDeps {
    const { log, showResults, timeline, clockOffsetMs } = this.#around;
    const clock = timeline.clockOf(this.actor, clockOffsetMs);
    const fakes = {
      client: this.#client,
      connections,
      ports: this.#around.pool?.termPorts(this.actor, (server) => this.#linkTo(server, failures.broker)),
      ...{
        silent: new ConnectionBoard(),
        brokerFacts: new ConnectionBoard(),
        valueStoreTroubles: new ConnectionBoard(),
      },
      deletedNamespaces: new DeletedNamespaces(),
      events: { recordEvent: (note: EventNote) => this.#record(note) },
      config: { showResults, payloadLimits: defaultPayloadLimits, workerImage: 'worker', memoryBytes: 2 ** 30 },
    };
    return {
      ...(fakes as unknown as ControllerDeps),
      ...parts,
      reflectors,
      timers,
      log,
      nowMs: () => clock.nowMs(),
      term,
    };
  }

  #engine(ports: RunPorts): RunEngine {
    const { asked } = this.#around;
    const engine = new RunEngine(ports);
    const begin = engine.begin.bind(engine);
    engine.begin = async (order) => {
      const driver = await begin({ ...order, settings: asked(order.settings) });
      if (driver === undefined || Object.hasOwn(driver, 'configure')) return driver;
      const configure = driver.configure.bind(driver);
      driver.configure = (settings) => configure(asked(settings));
      return driver;
    };
    return engine;
  }

  #record(note: EventNote): void {
    const { timeline, chance, clockOffsetMs, log, noted } = this.#around;
    const clock = timeline.clockOf(this.actor, clockOffsetMs);
    const nowMs = (): number => clock.nowMs();
    const newId = (): string => chance.between(0, 1e15).toString(36).padStart(13, '0');
    this.#recorder ??= new EventRecorder({ client: this.#client, instance: this.actor.name, log, nowMs, newId });
    noted(note);
    this.#recorder.recordEvent(note);
  }

  #ports(term: AbortSignal): RunPorts {
    const { timeline, home, broker, chance, hints, log, clockOffsetMs } = this.#around;
    const toHome = this.#linkTo(home, failures.runs);
    const toResults = this.#linkTo(home, failures.results);
    const toBroker = this.#linkTo(broker, failures.broker);
    const store: RunStore = linkedRunStore(home, toHome, { client: this.actor, witness: this.#around.store });
    const results: ResultStore = linkedResults(home, toResults, hints.subscriptionOf(this.actor));
    return this.#around.ports({
      store,
      results,
      cache: linkedCache(home, toHome),
      broker: linkedRunBroker(broker, toBroker, this.#around),
      clock: timeline.clockOf(this.actor, clockOffsetMs),
      log,
      newTag: () => `tag-${chance.between(0, 1e15).toString(36)}`,
      capacityOf: (queue) => this.#around.capacityOf(queue),
      payloadLimits: defaultPayloadLimits,
      isLeading: () => !term.aborted && this.#isCertain(),
    });
  }

  #linkTo(server: FakeRedis, failure: (why: string) => Error): Link {
    const { timeline, faults, chance, latencyMs, effects } = this.#around;
    return new Link({ timeline, faults, chance, latencyMs, client: this.actor, server, failure, witness: effects });
  }
}

/** As the product ends a term: passes first, then what they work with. */
async function ended({ controller, controllers, parts, connections, objectless }: Term): Promise<void> {
  controller.abort(new Error('the term is over'));
  objectless?.close();
  await Promise.all(controllers.map(({ running }) => running.close()));
  await Promise.all(controllers.map(({ setup }) => setup.close()));
  parts.engines.close();
  connections.close();
}
