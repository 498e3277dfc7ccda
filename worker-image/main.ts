// The entry point of the TypeScript worker: loads the user's tasks, connects to the broker, runs tasks until it is told
// to stop, and then drains.
import { askToStop, stopSignal } from './stop-signal.ts';
import { randomUUID } from 'node:crypto';
import { destination, pino, type Logger } from 'pino';
import { plainJson } from '#core/base/plain-text.ts';
import { exitIfAskedForVersion, version } from '#io/process/version.ts';
import { systemClock } from '#io/system-clock.ts';
import { openTraces } from '#io/telemetry/open-traces.ts';
import type { OtlpTraces } from '#io/telemetry/otlp-traces.ts';
import { ConfigError, parseConfig, type Config } from './config.ts';
import { openConnections, type Connections } from './connections.ts';
import { exitPastThreads } from './exit-past-threads.ts';
import { factsOf } from './facts-of-config.ts';
import { openHealth } from './health.ts';
import { LeaseKeeper } from './lease/lease-keeper.ts';
import { openLogs } from './logs/open-logs.ts';
import { InlineRunner } from './runtime/inline-runner.ts';
import { openIsolatedRunner } from './runtime/isolated-runner.ts';
import { TaskTally } from './runtime/task-tally.ts';
import { logBackgroundError } from './runtime/log-failure.ts';
import { TasksUnusable } from './runtime/thread-loading.ts';
import { TaskWorker } from './runtime/worker.ts';
import type { WorkerPorts } from './runtime/worker-ports.ts';
import { loadTasks } from './tasks/load-tasks.ts';
import type { LeftError } from './tasks/left-error.ts';
import { taskThreadUrl } from './tasks/task-thread-url.ts';
import { traceContextFor } from './tasks/trace-context.ts';
import { claimUncaught } from './tasks/uncaught.ts';

/** Extra time after the drain time, for requeuing unfinished messages. */
const HAND_BACK_MS = 15_000;

/**
 * Runs until SIGTERM or SIGINT, then drains. Before the worker is connected it has no messages, so it exits
 * immediately. It also drains, so that running tasks can finish, after an uncaught error in its own code, or when too
 * many threads cannot be terminated. Resolves to the exit code.
 */
async function run(config: Config, log: Logger): Promise<number> {
  const { queues, concurrency, podUid } = config;
  let isConnected = false;
  let isOnline = false;
  void stopSignal.then((signal) => isConnected || leave(log, signal));
  const ownError = firstOwnError(log, () => isConnected);
  const health = openHealth(config.healthPort, () => isOnline);
  const clogged = Promise.withResolvers<'ThreadsDoNotEnd'>();
  const connected = Promise.withResolvers<Connections>();
  const kept = openLogs(config, log, async (logs) => (await connected.promise).keptLogs.write(logs));
  const runners = await openRunners(config, log, () => clogged.resolve('ThreadsDoNotEnd'));
  log.info({ version, tasks: [...runners.tasks.keys()], queues, concurrency }, 'the tasks are loaded');

  const connections = await openConnections(config, log);
  isConnected = true;
  connected.resolve(connections);
  const tracing = await openTraces('arpeggio-worker', { ratio: config.traceRatio, about: aboutOf(config), log });
  const { worker, lease } = openWorker(config, { runners, connections, log, tracing, logs: kept?.logs });
  // The first task may be the one that killed the last process, and may do so again at once.
  await Promise.all([lease.begun(), kept?.logs.flush()]);
  isOnline = true;
  worker.start();

  const reason = await Promise.race([stopSignal, ownError, clogged.promise]);
  // The kubelet kills a process that does not exit, but only if it sent the signal itself.
  setTimeout(() => process.exit(1), config.drainMs + HAND_BACK_MS).unref();
  log.info({ signal: reason, running: worker.busy, drainMs: config.drainMs }, 'the worker drains');
  connections.whenLockedOut((error) => end(log, { error }, 'Redis refuses this pod, so its tasks run again elsewhere'));
  const isClean = await worker.drain(config.drainMs);
  await runners.threads.close();
  // Requeue unfinished messages now. The next start of the container would do that, but there may be none.
  if (!isClean)
    await connections.broker
      .retire(podUid, 'Stopped')
      .catch((err: unknown) => log.warn({ err }, 'could not hand back what ran; it goes back once the pod is gone'));
  await Promise.all([lease.end(), kept?.close()]);
  await Promise.all([connections.close(), tracing?.close()]);
  health?.close();
  beginLastWords();
  log.info({ isClean }, 'the worker has ended');
  return reason === 'SIGTERM' || reason === 'SIGINT' ? 0 : 1;
}

interface Parts {
  readonly runners: Runners;
  readonly connections: Connections;
  readonly log: Logger;
  readonly tracing: OtlpTraces | undefined;
  readonly logs: WorkerPorts['logs'];
}

/** Wires the parts of the worker together, and starts its lease. */
function openWorker(
  config: Config,
  { runners, connections, log, tracing, logs }: Parts,
): { worker: TaskWorker; lease: LeaseKeeper } {
  const { connection, queues, concurrency, pool, podName, trackStarted, namespace, podUid } = config;
  const { consumer, logicalClock } = connections;
  const facts = factsOf(config);
  const tally = new TaskTally();
  const about = { hostname: `${pool}@${podName}`, version: facts.version, db: connection.broker.db };
  const heart = { ...about, clock: logicalClock.memory, tally: tally.memory };
  const held = { incarnation: consumer.incarnation, pool, slots: concurrency, queues, heart };
  const { broker: address, amqp, ca, keyPrefix: prefix } = connection;
  const server = { address, amqp, ca, prefix, connectionFolder: config.connectionFolder };
  const lease = new LeaseKeeper({ ...server, ...held }, log, {
    mayBlock: () => runners.inline.isBusy,
    onGone: (tags) => void loseOthers(tags),
    onEnd: (why) => end(log, { why }, 'the lease thread has ended, so the worker ends'),
  });
  const own = { lease, heart: lease, tally, log, onShutDown: askToStop, newId: randomUUID, tracing, logs };
  const worker = new TaskWorker(
    { ...connections, ...runners, ...systemClock, ...own },
    { queues, concurrency, hostname: about.hostname, trackStarted, facts, pod: { namespace, podUid } },
  );
  const loseOthers = async (tags: readonly string[]): Promise<void> => {
    const lost = await connections.findLost(tags).catch((): readonly string[] => []);
    worker.lose(lost);
    lease.took(tags.filter((tag) => !lost.includes(tag)));
  };
  return { worker, lease };
}

/** The resource attributes of the worker in traces. */
function aboutOf({ podName, pool }: Config): Readonly<Record<string, string>> {
  return { 'k8s.pod.name': podName, 'arpeggio.pool': pool };
}

type Runners = Pick<WorkerPorts, 'threads' | 'tasks'> & { readonly inline: InlineRunner };

/** Loads the tasks, and starts the first thread or process for them. */
async function openRunners(config: Config, log: Logger, onClogged: () => void): Promise<Runners> {
  const { tasksPath, threadLimits: limits, concurrency, ownProcess } = config;
  const onLeft = (error: LeftError): void => logBackgroundError(log, error);
  const threads = await openIsolatedRunner({
    url: taskThreadUrl,
    tasksPath,
    onLeft,
    limits,
    ownProcess,
    log,
    concurrency,
    onClogged,
  });
  exitPastThreads(() => threads.mayHoldProcess);
  const hasInline = threads.tasks.some(({ inline }) => inline);
  const inline = new InlineRunner(
    hasInline ? await loadTasks(tasksPath, onLeft) : new Map(),
    onLeft,
    traceContextFor(tasksPath),
  );
  return { threads, inline, tasks: new Map(threads.tasks.map((info) => [info.name, info])) };
}

/**
 * Resolves at the first uncaught error that comes from neither a task nor a task module. After such an error nobody
 * knows which parts of the worker still work, so it has to end.
 */
function firstOwnError(log: Logger, isConnected: () => boolean): Promise<'OwnError'> {
  claimUncaught();
  return new Promise((resolve) => {
    process.on('uncaughtException', (error) => {
      const message = 'an error of the worker itself that nobody caught; it finishes what runs, and ends';
      if (!isConnected()) end(log, { err: error }, message);
      log.fatal({ err: error }, message);
      resolve('OwnError');
    });
  });
}

function leave(log: Logger, signal: string): never {
  beginLastWords();
  log.info({ signal }, 'the worker ends before it was connected');
  process.exit(0);
}

function end(log: Logger, fields: object, message: string): never {
  beginLastWords();
  log.fatal(fields, message);
  process.exit(1);
}

/** Logs synchronously from now on, because `exitPastThreads` does not wait for pending writes. */
function beginLastWords(): void {
  stdout = destination({ dest: 1, sync: true });
}

exitIfAskedForVersion();
const level = process.env['ARPEGGIO_LOG_LEVEL'] ?? 'info';
let stdout = destination(1);
// `plainJson` escapes control characters, so that the output of a task cannot control the reader's terminal.
const plain = { write: (line: string): void => void stdout.write(plainJson(line)) };
const log = pino({ level, base: null, timestamp: pino.stdTimeFunctions.isoTime }, plain);
try {
  process.exit(await run(parseConfig(process.env), log));
} catch (error) {
  if (error instanceof ConfigError || error instanceof TasksUnusable) end(log, {}, error.message);
  end(log, { err: error }, 'the worker cannot run');
}
