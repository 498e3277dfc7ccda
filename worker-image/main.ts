// The entry point of the TypeScript worker: loads the user's tasks, connects to the broker, runs tasks until it is told
// to stop, and then drains.
import { releaseStopSignals, requestShutdown, stopSignal } from './stop-signal.ts';
import { randomUUID } from 'node:crypto';
import { destination, pino, type Logger } from 'pino';
import { plainJson } from '#core/base/plain-text.ts';
import { serversVariable, type ServerCheck } from '#core/pools/server-checks.ts';
import { exitIfAskedForVersion, version } from '#io/process/version.ts';
import { systemClock } from '#io/system-clock.ts';
import { openTraces } from '#io/telemetry/open-traces.ts';
import type { OtlpTraces } from '#io/telemetry/otlp-traces.ts';
import { ConfigError, parseConfig, type Config } from './config.ts';
import { openConnections, type Connections } from './connections.ts';
import { namespaceDeletion } from './deleted-namespace.ts';
import { exitAfterHandlers } from './force-exit.ts';
import { workerInfoOf } from './describe-config.ts';
import { gpuSettingsOf } from './gpus/driver-library.ts';
import { GpuMonitor } from './gpus/gpu-monitor.ts';
import { openHealth } from './health.ts';
import { LeaseManager } from './lease/lease-manager.ts';
import { LoadTracker } from './lease/load-tracker.ts';
import { openLogs } from './logs/open-logs.ts';
import { openRunners, type Runners, type RunnerFailure } from './open-runners.ts';
import { finishRunningTasks, MIN_RESTART_DRAIN_MS, restartAtExit } from './restart-in-place.ts';
import { ServerWatch } from './servers/server-watch.ts';
import { TaskCounters } from './runtime/reporting/task-counters.ts';
import { TasksUnusable } from './runtime/runners/thread-loading.ts';
import { Cgroup } from './runtime/cgroup.ts';
import { TaskWorker } from './runtime/worker.ts';
import type { WorkerPorts } from './runtime/worker-ports.ts';
import { StopNotice } from './tasks/stop-notice.ts';
import { routeUncaughtErrors } from './tasks/uncaught.ts';
import { provideWritableHome } from './writable-home.ts';

/** Extra time after the drain time, for requeuing unfinished messages. */
const REQUEUE_GRACE_MS = 15_000;
const LOCKED_OUT =
  "Redis rejects this pod's credentials, so the worker exits and its tasks will run again on other workers";
const NAMESPACE_DELETED = "this pod's namespace is being deleted, so the worker exits without finishing its tasks";

/**
 * Runs until SIGTERM or SIGINT, then drains. Before the worker is connected it has no messages, so it exits
 * immediately. It also drains, so that running tasks can finish, after an uncaught error in its own code, or when
 * threads cannot be terminated or started. After an uncaught error of inline tasks it drains and restarts. Resolves to
 * the exit code.
 */
async function run(config: Config, log: Logger): Promise<number> {
  let isConnected = false;
  const state: { loaded?: Runners; lease?: LeaseManager } = {};
  const stopped = new AbortController();
  void stopSignal.then(async (signal) => {
    stopped.abort();
    if (isConnected) return;
    await state.loaded?.close();
    exitBeforeConnected(log, signal);
  });
  const internalError = firstInternalError(log, () => isConnected);
  const servers = watchServers(log);
  const isReady = (): boolean => state.lease?.isOnline === true && !state.loaded?.threads.isDown && !servers?.down;
  const health = openHealth(config.healthPort, isReady);
  const runnerFailed = Promise.withResolvers<RunnerFailure>();
  const connected = Promise.withResolvers<Connections>();
  const logCapture = openLogs(config, log, async (logs) => (await connected.promise).keptLogs.write(logs));
  const stopNotice = new StopNotice((err) => log.warn({ err }, 'could not tell the tasks that the worker is stopping'));
  const { runners, connecting, loads, gpus } = await load(config, log, runnerFailed.resolve);
  state.loaded = runners;
  const connections = await connecting;
  isConnected = true;
  connected.resolve(connections);
  const about = traceAttributesOf(config);
  const tracing = await openTraces('arpeggio-worker', { ratio: config.traceRatio, about, log });
  const logs = logCapture?.logs;
  const { worker, lease } = openWorker(config, { runners, connections, log, tracing, logs, gpus, servers });
  loads.reportTo((report) => lease.reportStartup(report));
  // The first task may be the one that killed the last process, and may do so again at once.
  await Promise.all([lease.begun(), logCapture?.logs.flush()]);
  state.lease = lease;
  worker.start();

  const reason = await Promise.race([stopSignal, internalError, runnerFailed.promise]);
  const parts = { worker, lease, runners, connections, stopNotice, log };
  const isClean = await drain(config, parts, reason, stopped.signal);
  await Promise.all([lease.end(), logCapture?.close()]);
  await Promise.all([connections.close(), tracing?.close()]);
  health?.close();
  useSynchronousLog();
  log.info({ isClean }, 'the worker has stopped');
  // No listener would run any more, so a stop signal has to end a restarting process by itself.
  releaseStopSignals();
  const { restart } = runners;
  if (reason === 'UncaughtError' && restart !== undefined && !stopped.signal.aborted) restartAtExit(restart);
  return ['SIGTERM', 'SIGINT', 'UncaughtError'].includes(reason) ? 0 : 1;
}

function watchServers(log: Logger): ServerWatch | undefined {
  const checks = process.env[serversVariable];
  return checks === undefined ? undefined : new ServerWatch(JSON.parse(checks) as ServerCheck[], log);
}

interface DrainParts extends Pick<WorkerParts, 'runners' | 'connections' | 'log'> {
  readonly worker: TaskWorker;
  readonly lease: LeaseManager;
  readonly stopNotice: StopNotice;
}

/** Lets the running tasks end, and shuts the task modules down. Resolves to false if some tasks had to be requeued. */
async function drain(config: Config, parts: DrainParts, reason: string, stopped: AbortSignal): Promise<boolean> {
  const { worker, runners, connections, stopNotice, log } = parts;
  const readKillTime = (): Promise<number | undefined> => connections.broker.readKillTime(config.podUid);
  let drainMs = reason === 'UncaughtError' ? Math.max(config.drainMs, MIN_RESTART_DRAIN_MS) : config.drainMs;
  log.info(
    { signal: reason, running: worker.busy, drainMs },
    'the worker is draining: it finishes its running tasks and then exits',
  );
  connections.whenLockedOut((error) => exitWithError(log, { error }, LOCKED_OUT));
  if (config.operatorAddress !== undefined)
    void namespaceDeletion(config.operatorAddress, config.podUid).then(() => exitWithError(log, {}, NAMESPACE_DELETED));
  if (reason === 'UncaughtError') {
    stopNotice.begin(drainMs, readKillTime);
    await finishRunningTasks(parts, drainMs, stopped);
    drainMs = stopped.aborted ? config.drainMs : 0;
  }
  // The kubelet kills a process that does not exit, but only if it sent the signal itself.
  setTimeout(() => process.exit(1), drainMs + REQUEUE_GRACE_MS).unref();
  stopNotice.begin(drainMs, readKillTime);
  const isClean = await worker.drain(drainMs);
  await runners.close();
  // Requeue unfinished messages now. The next start of the container would do that, but there may be none.
  if (!isClean) await requeueUnfinished(connections, config.podUid, log);
  return isClean;
}

async function requeueUnfinished({ broker }: Connections, podUid: string, log: Logger): Promise<void> {
  await broker
    .retire(podUid, 'Stopped')
    .catch((err: unknown) =>
      log.warn({ err }, 'could not requeue the unfinished tasks; they will be requeued once the pod is deleted'),
    );
}

/** Checks the GPUs, loads the tasks, and begins to connect. */
async function load(
  config: Config,
  log: Logger,
  onFailure: (failure: RunnerFailure) => void,
): Promise<{ runners: Runners; connecting: Promise<Connections>; loads: LoadTracker; gpus: GpuMonitor | undefined }> {
  const { pool, queues, concurrency } = config;
  const gpuSettings = gpuSettingsOf(process.env);
  const gpus = gpuSettings && new GpuMonitor(gpuSettings, log);
  await gpus?.awaitCheck(config.podUid);
  const loads = new LoadTracker();
  let connecting: Promise<Connections> | undefined;
  const connect = (): Promise<Connections> => (connecting ??= openConnections(config, log));
  const runners = await loads.trackFirst(
    openRunners(config, log, loads, onFailure),
    { pool, queues, slots: concurrency, busy: 0, gpu: gpus?.report },
    async () => (await connect()).loadingLease,
  );
  log.info({ version, tasks: [...runners.tasks.keys()], queues, concurrency }, 'the tasks are loaded');
  return { runners, connecting: connect(), loads, gpus };
}

interface WorkerParts {
  readonly runners: Runners;
  readonly connections: Connections;
  readonly log: Logger;
  readonly tracing: OtlpTraces | undefined;
  readonly logs: WorkerPorts['logs'];
  readonly gpus: GpuMonitor | undefined;
  readonly servers: ServerWatch | undefined;
}

/** Wires the parts of the worker together, and starts its lease. */
function openWorker(
  config: Config,
  { runners, connections, log, tracing, logs, gpus, servers }: WorkerParts,
): { worker: TaskWorker; lease: LeaseManager } {
  const { connection, queues, concurrency, pool, podName, trackStarted, namespace, podUid } = config;
  const { consumer, logicalClock } = connections;
  const facts = workerInfoOf(config);
  const tally = new TaskCounters();
  const identity = { hostname: `${pool}@${podName}`, version: facts.version, db: connection.broker.db };
  const heart = { ...identity, clock: logicalClock.memory, tally: tally.memory };
  const leaseData = { incarnation: consumer.incarnation, pool, slots: concurrency, queues, heart, gpu: gpus?.report };
  const { broker: address, results, amqp, ca, keyPrefix: prefix } = connection;
  const server = { address, results, amqp, ca, prefix, connectionFolder: config.connectionFolder };
  const lease = new LeaseManager({ ...server, ...leaseData, downServer: servers?.down }, log, {
    mayBlock: () => runners.inline.isBusy,
    onLost: (tags) => void handleMissingTags(tags),
    onEnd: (why) =>
      exitWithError(log, { why }, "the thread that renews the worker's lease has exited, so the worker exits"),
  });
  const localPorts = { lease, heart: lease, tally, log, onShutDown: requestShutdown, newId: randomUUID, tracing, logs };
  const cgroup = new Cgroup();
  const worker = new TaskWorker(
    { ...connections, ...runners, ...systemClock, ...localPorts, gpus, servers, readMemory: () => cgroup.memory() },
    { queues, concurrency, hostname: identity.hostname, trackStarted, facts, pod: { namespace, podUid } },
  );
  const handleMissingTags = async (tags: readonly string[]): Promise<void> => {
    const lost = await connections.findLost(tags).catch((): readonly string[] => []);
    worker.lose(lost);
    lease.claimed(tags.filter((tag) => !lost.includes(tag)));
  };
  void gpus?.follow((report) => {
    lease.reportGpu(report);
    if (report.hasStopped) void worker.stopClaiming();
  });
  servers?.onChange(() => lease.reportServer(servers.down));
  return { worker, lease };
}

/** The resource attributes of the worker in traces. */
function traceAttributesOf({ podName, pool }: Config): Readonly<Record<string, string>> {
  return { 'k8s.pod.name': podName, 'arpeggio.pool': pool };
}

/**
 * Resolves at the first uncaught error that comes from neither a task nor a task module. After such an error nobody
 * knows which parts of the worker still work, so it has to end.
 */
function firstInternalError(log: Logger, isConnected: () => boolean): Promise<'OwnError'> {
  routeUncaughtErrors();
  return new Promise((resolve) => {
    process.on('uncaughtException', (error) => {
      const message = 'uncaught internal error in the worker; it finishes its running tasks and then exits';
      if (!isConnected()) exitWithError(log, { err: error }, message);
      log.fatal({ err: error }, message);
      resolve('OwnError');
    });
  });
}

function exitBeforeConnected(log: Logger, signal: string): never {
  useSynchronousLog();
  log.info({ signal }, 'the worker received a stop signal before it was connected; exiting');
  exitAfterHandlers(0);
}

function exitWithError(log: Logger, fields: object, message: string): never {
  useSynchronousLog();
  log.fatal(fields, message);
  process.exit(1);
}

/** Logs synchronously from now on, because `forceExitIfThreadsHang` does not wait for pending writes. */
function useSynchronousLog(): void {
  stdout = destination({ dest: 1, sync: true });
}

exitIfAskedForVersion();
provideWritableHome();
const level = process.env['ARPEGGIO_LOG_LEVEL'] ?? 'info';
let stdout = destination(1);
// `plainJson` escapes control characters, so that the output of a task cannot control the reader's terminal.
const plain = { write: (line: string): void => void stdout.write(plainJson(line)) };
const log = pino({ level, base: null, timestamp: pino.stdTimeFunctions.isoTime }, plain);
try {
  exitAfterHandlers(await run(parseConfig(process.env), log));
} catch (error) {
  if (error instanceof ConfigError || error instanceof TasksUnusable) exitWithError(log, {}, error.message);
  exitWithError(log, { err: error }, 'the worker cannot run');
}
