// Everything that the operator runs while it is the leader. `runTerm` creates the connections, engines, controllers and
// background jobs when leadership is won, and shuts all of them down when it is lost.
import { forceGc } from '#io/process/force-gc.ts';
import type { CachedWorkflow } from '#core/resources/trimmed.ts';
import type { WorkerDrivenCounts } from '#core/reports/telemetry/cluster-gauges.ts';
import type { Tracing } from '#core/reports/telemetry/trace.ts';
import { ConnectionFindings } from './connections/connection-findings.ts';
import { mayShareIn } from './connections/connection-claims.ts';
import { ConnectionRegistry } from './connections/connection-registry.ts';
import { runController, type ControllerLoop } from './control/controller.ts';
import { whileCertain, withLastResponses } from './control/leader-clients.ts';
import { cutOffError } from './control/leadership.ts';
import type { ControllerDeps, ControllerSetup } from './controllers/controller-deps.ts';
import { openCosts } from './reporting/cost/open-costs.ts';
import { Depths } from './maintenance/depths/depths.ts';
import { LiveCapacity } from './maintenance/depths/live-capacity.ts';
import { StalledQueues } from './maintenance/depths/stalled-queues.ts';
import { EngineRegistry, type EngineRegistryOptions } from './engine/registry/engine-registry.ts';
import { FenceWatch } from './fence-watch.ts';
import { RunHistory } from './reporting/history/run-history.ts';
import type { JobDeps } from './maintenance/job.ts';
import { jobs, jobsWhileCutOff } from './maintenance/jobs.ts';
import { RememberedQueues } from './maintenance/retention/remembered-queues.ts';
import { runJobs } from './maintenance/run-jobs.ts';
import { CanvasRunRegistry } from './canvas-runs/canvas-run-registry.ts';
import { QueueImages } from './observed/queue-images.ts';
import { PoolConfigurations } from './observed/releases/pool-configurations.ts';
import { QueueReleases } from './observed/releases/queue-releases.ts';
import { ProbedPools } from './observed/probed-pools.ts';
import { CanvasQueueLimits } from './observed/canvas-queue-limits.ts';
import { CanvasBursts } from './observed/canvas-bursts.ts';
import { DeletedNamespaces } from './observed/deleted-namespaces.ts';
import { aheadGroup } from './observed/object-groups.ts';
import { isMoving, queuesOf } from './observed/task-queues.ts';
import { PoolOutcomes } from './observed/releases/pool-outcomes.ts';
import { ExpiredTasks } from './observed/diagnoses/expired-tasks.ts';
import { StuckPools } from './observed/diagnoses/stuck-pools.ts';
import { memoryLimitsFor, payloadsWithin } from './engine/memory/memory-limits.ts';
import { RunsMemory } from './engine/memory/runs-memory.ts';
import type { Partition } from './partitions/partition.ts';

export interface TermOptions extends Pick<
  ControllerDeps,
  | 'client'
  | 'reflectors'
  | 'partition'
  | 'events'
  | 'log'
  | 'config'
  | 'nowMs'
  | 'timers'
  | 'ports'
  | 'sealKeys'
  | 'telemetry'
  | 'term'
  | 'leadership'
> {
  /** Default: no traces are recorded. */
  readonly tracing?: Tracing | undefined;
  /** Called when the term has begun, and with `undefined` when it is over. */
  readonly onTerm?: (term: TermFacts | undefined) => void;
}

/** The state of a term that is exposed in metrics and on the Lease. */
export interface TermFacts {
  readonly partition: Partition;
  readonly connections: Pick<ConnectionRegistry, 'namespaces' | 'listReady'>;
  /** The controllers by name. */
  readonly loops: ReadonlyMap<string, ControllerLoop>;
  /** The Workflow objects, and the live CanvasRuns. */
  readonly workflows: () => CachedWorkflow[];
  /** Counts of the live worker-driven runs, which `workflows` does not include. */
  readonly workerDriven: () => readonly WorkerDrivenCounts[];
  readonly depths: Pick<ControllerDeps['depths'], 'get'>;
  readonly redisMemory: Pick<ControllerDeps['redisMemory'], 'get'>;
  readonly historyMonitor: Pick<RunHistory['monitor'], 'setGauges' | 'healthOf'>;
}

/**
 * Runs one term as leader. Connections are opened when they are first needed, and controllers and jobs run until the term
 * is over. Nothing keeps running afterwards.
 */
export async function runTerm(
  options: TermOptions,
  setups: readonly ((deps: ControllerDeps) => ControllerSetup)[],
): Promise<void> {
  const { log, reflectors, term, telemetry, partition, timers, leadership, onTerm } = options;
  const deps = createTermDeps({ ...options, client: whileCertain(options.client, leadership) });
  const { connections, engines, canvasRuns, redisMemory } = deps;
  runJobs(jobs, deps, jobsWhileCutOff);
  const controllers = setups.map((make) => {
    const setup = make(deps);
    const running = runController(setup.controller, {
      concurrency: setup.concurrency,
      log,
      signal: term,
      telemetry,
      partition,
      timers,
      leadership,
    });
    setup.wire(running);
    return { setup, running };
  });
  const loops = new Map(controllers.map(({ setup, running }) => [setup.controller.name, running]));
  const workflows = (): CachedWorkflow[] => [...reflectors.workflows.list(), ...canvasRuns.list()];
  onTerm?.({
    loops,
    partition,
    connections,
    workflows,
    redisMemory,
    depths: deps.depths,
    historyMonitor: deps.history.monitor,
    workerDriven: () => canvasRuns.workerDrivenCounts(),
  });
  if (!term.aborted) await new Promise((resolve) => term.addEventListener('abort', resolve, { once: true }));
  onTerm?.(undefined);
  canvasRuns.close();
  await Promise.all(controllers.map(({ running }) => running.close()));
  await Promise.all(controllers.map(({ setup }) => setup.close()));
  engines.close();
  connections.close();
}

/** Creates the dependencies that the controllers and jobs of one term share. */
function createTermDeps({ onTerm: _onTerm, tracing, ...shared }: TermOptions): JobDeps {
  const { config, log, reflectors, term, partition, timers, ports, leadership } = shared;
  const client = withLastResponses(shared.client, leadership);
  const open: typeof ports.open = (ref, ...rest) =>
    fenceWatch.mayOpen(ref) ? ports.open(ref, ...rest) : Promise.reject(cutOffError());
  const mayShare = mayShareIn(config.sharedConnections);
  const { taskQueues } = reflectors;
  const connections = new ConnectionRegistry(
    { client, allowedHosts: config.allowedHosts, mayShare, taskQueues, log, partition, timers, open },
    (ref) => queuesOf(reflectors, ref).length > 0,
  );
  const depths = new Depths();
  const diagnoses = createDiagnoses(timers);
  const isLeading = (): boolean => !term.aborted && leadership.isCertain();
  const holder = ports.newToken();
  const engines = new EngineRegistry({
    ...engineOptionsOf(shared, { connections, depths }),
    isLeading,
    tracing,
    onExpired: (namespace, route) => diagnoses.expiredTasks.recordWithdrawn(namespace, route, shared.nowMs()),
    fencingOn: (connection) => ({
      holder,
      isCutOff: () => !leadership.isCertain(),
      onDataLoss: () => fenceWatch.stop(connection),
    }),
  });
  const fenceWatch: FenceWatch = new FenceWatch({ ...shared, connections, engines });
  const history = createHistory(shared, connections);
  const canvasRuns = new CanvasRunRegistry({
    ...shared,
    connections,
    isLeading,
    engines,
    history,
    storeOn: (connection) => ports.canvasRunStoreOn(client, connection),
  });
  return {
    ...shared,
    connections,
    depths,
    engines,
    canvasRuns,
    history,
    ...openCosts({ ...shared, canvasRuns, depths }, term),
    ...diagnoses,
  };
}

function engineOptionsOf(
  shared: Omit<TermOptions, 'onTerm' | 'tracing'>,
  { connections, depths }: Pick<JobDeps, 'connections' | 'depths'>,
): Omit<EngineRegistryOptions, 'isLeading'> {
  const { config, reflectors, timers, ports } = shared;
  const memoryBudgets = memoryLimitsFor(config.memoryBytes);
  const configurations = new PoolConfigurations(shared);
  const capacity = new LiveCapacity({ reflectors, readingOf: (ref) => depths.get(ref), nowMs: () => timers.nowMs() });
  return {
    ...shared,
    cacheConfig: config,
    engineOn: ports.engineOn,
    apiServerNowMs: () => shared.client.serverNowMs,
    payloadLimits: payloadsWithin(config.payloadLimits, memoryBudgets),
    memory: new RunsMemory(memoryBudgets, forceGc),
    capacityOf: ({ ref }, queue) => capacity.capacityOf(ref, queue),
    isMoving: (ref, queue) => isMoving(reflectors, ref, queue),
    imagesIn: (namespace) => new QueueImages(namespace, reflectors),
    releasesIn: (namespace) => new QueueReleases(namespace, reflectors, configurations),
    connectionOf: (ref) => {
      const state = connections.get(ref);
      return state.state === 'Ready' ? state.connection : undefined;
    },
  };
}

function createHistory(shared: Omit<TermOptions, 'onTerm' | 'tracing'>, connections: ConnectionRegistry): RunHistory {
  const { config, reflectors, ports } = shared;
  return new RunHistory({
    ...shared,
    connections,
    store: ports.pastRuns,
    bounds: { ...config.history, maxAgeMs: Math.min(config.history.maxAgeMs, config.recordsMaxAgeMs ?? Infinity) },
    keepsValues: config.history.omitsValues !== true,
    areCopied: config.historyUrl !== undefined,
    timesStepsIn: (namespace) => reflectors.workerPools.group(aheadGroup(namespace)).length > 0,
  });
}

type Diagnoses = Pick<
  JobDeps,
  | 'stuckPools'
  | 'expiredTasks'
  | 'poolOutcomes'
  | 'probedPools'
  | 'canvasQueueLimits'
  | 'canvasBursts'
  | 'stalled'
  | 'silent'
  | 'deletedNamespaces'
  | 'brokerFacts'
  | 'valueStoreProblems'
  | 'appBindings'
  | 'redisMemory'
  | 'redisMemoryVerdicts'
  | 'redisServers'
  | 'queueDiagnoses'
  | 'remembered'
>;

/** The stores through which jobs and controllers share their findings. Each term starts with empty ones. */
function createDiagnoses(timers: TermOptions['timers']): Diagnoses {
  return {
    stuckPools: new StuckPools(),
    expiredTasks: new ExpiredTasks(),
    poolOutcomes: new PoolOutcomes(),
    probedPools: new ProbedPools(),
    canvasQueueLimits: new CanvasQueueLimits(),
    canvasBursts: new CanvasBursts(),
    stalled: new StalledQueues(() => timers.nowMs()),
    silent: new ConnectionFindings(),
    deletedNamespaces: new DeletedNamespaces(),
    brokerFacts: new ConnectionFindings(),
    valueStoreProblems: new ConnectionFindings(),
    appBindings: new ConnectionFindings(),
    redisMemory: new ConnectionFindings(),
    redisMemoryVerdicts: new ConnectionFindings(),
    redisServers: new ConnectionFindings(),
    queueDiagnoses: new ConnectionFindings(),
    remembered: new RememberedQueues(),
  };
}
