// Handles the `celery inspect` commands that describe the worker itself (`clock`, `conf`, `report`, `stats`,
// `memsample`, `active_queues`, `registered`), with replies in Celery's format.
import { release, type } from 'node:os';
import { celeryPriority } from '#core/celery/celery-priority.ts';
import type { TaskInfo } from '../tasks/task-options.ts';
import type { ControlCommand } from './controlled-worker.ts';

export const clock: ControlCommand = (_request, { logicalClock }) => ({ clock: logicalClock.value });

/** The settings under Celery's names. With `with_defaults`, also those that are the same in every worker. */
export const conf: ControlCommand = ({ arguments: args }, { settings: { facts } }) => ({
  ...facts?.conf,
  ...(args['with_defaults'] === true ? facts?.defaults : {}),
});

/** What people paste into a bug report. */
export const report: ControlCommand = (_request, { settings: { facts } }) => {
  const { version = 'unknown', conf: settings = {} } = facts ?? {};
  const lines = [
    '',
    `software -> arpeggio:${version} node:${process.versions.node}`,
    `platform -> system:${type()} arch:${process.arch}`,
    `            kernel version:${release()} imp:Node.js`,
    `settings -> transport:redis results:${String(settings['result_backend'])}`,
    '',
    ...Object.entries(settings).map(([name, value]) => `${name}: ${JSON.stringify(value)}`),
  ];
  return { ok: `${lines.join('\n')}\n` };
};

export const stats: ControlCommand = (_request, { settings, startedMs, runs, logicalClock }, { nowMs }) => {
  const { concurrency, facts } = settings;
  const { byTask, processed: total, active } = runs.tally;
  return {
    total: Object.fromEntries(byTask),
    pid: process.pid,
    // Celery sends it as text.
    clock: String(logicalClock.value),
    uptime: Math.floor((nowMs() - startedMs) / 1_000),
    pool: {
      implementation: 'arpeggio',
      'max-concurrency': concurrency,
      processes: [process.pid],
      'max-tasks-per-child': 'N/A',
      'put-guarded-by-semaphore': false,
      timeouts: [0, 0],
      writes: {
        total,
        avg: '1.00',
        all: '1.00',
        raw: String(total),
        strategy: 'fair',
        inqueues: { total: concurrency, active },
      },
    },
    broker: facts?.broker ?? {},
    prefetch_count: concurrency,
    rusage: usage(),
  };
};

/** Python's `resource.getrusage`: seconds in place of microseconds, otherwise the same numbers. */
function usage(): object {
  const used = process.resourceUsage();
  return {
    utime: used.userCPUTime / 1_000_000,
    stime: used.systemCPUTime / 1_000_000,
    maxrss: used.maxRSS,
    ixrss: used.sharedMemorySize,
    idrss: used.unsharedDataSize,
    isrss: used.unsharedStackSize,
    minflt: used.minorPageFault,
    majflt: used.majorPageFault,
    nswap: used.swappedOut,
    inblock: used.fsRead,
    oublock: used.fsWrite,
    msgsnd: used.ipcSent,
    msgrcv: used.ipcReceived,
    nsignals: used.signalsCount,
    nvcsw: used.voluntaryContextSwitches,
    nivcsw: used.involuntaryContextSwitches,
  };
}

/** How much memory the worker uses, with all its threads. */
export const memorySample: ControlCommand = () => `${(process.memoryUsage.rss() / 1024 ** 2).toFixed(2)}MB`;

export const activeQueues: ControlCommand = (_request, { queues }) => queues.names.map(queueInfo);

/** A queue as kombu's `Queue.as_dict` shows it. */
function queueInfo(name: string): object {
  const exchange = {
    name,
    type: 'direct',
    arguments: null,
    durable: true,
    passive: false,
    auto_delete: false,
    delivery_mode: null,
    no_declare: false,
  };
  return {
    name,
    exchange,
    routing_key: name,
    queue_arguments: null,
    binding_arguments: null,
    consumer_arguments: null,
    durable: true,
    exclusive: false,
    auto_delete: false,
    no_ack: false,
    alias: null,
    bindings: [],
    no_declare: null,
    expires: null,
    message_ttl: null,
    max_length: null,
    max_length_bytes: null,
    max_priority: null,
  };
}

const defaultTaskInfoItems = ['exchange', 'routing_key', 'rate_limit'];
/** Tasks of Celery itself that our worker has as well. */
const builtins = ['celery.accumulate', 'celery.map', 'celery.starmap'];

/** The names of the tasks, each with those of the requested attributes that it has: `add [rate_limit=5/m]`. */
export const registered: ControlCommand = ({ arguments: args }, { tasks }) => {
  const { taskinfoitems: requested } = args;
  const items = Array.isArray(requested) && requested.length > 0 ? (requested as unknown[]) : defaultTaskInfoItems;
  const taskNames = [...tasks.values()].map((info) => {
    const attributes = attributesOf(info);
    const attributePairs = items.flatMap((item) => {
      const value = typeof item === 'string' ? attributes.get(item) : undefined;
      return value === undefined ? [] : [`${String(item)}=${value}`];
    });
    return attributePairs.length === 0 ? info.name : `${info.name} [${attributePairs.join(' ')}]`;
  });
  return [...taskNames, ...(args['builtins'] === true ? builtins : [])].toSorted();
};

/** The attributes of a task by Celery's names, in Python's notation. */
function attributesOf(info: TaskInfo): ReadonlyMap<string, string> {
  const pythonBool = (value: boolean): string => (value ? 'True' : 'False');
  const { name, trackStarted, timeLimit, softTimeLimit, priority } = info;
  const attributes = {
    ...info.retries,
    name,
    acks_late: pythonBool(true),
    ignore_result: pythonBool(info.ignoreResult === true),
    track_started: trackStarted === undefined ? undefined : pythonBool(trackStarted),
    rate_limit: info.rateLimit,
    time_limit: timeLimit,
    soft_time_limit: softTimeLimit,
    priority: priority === undefined ? undefined : celeryPriority(priority),
  };
  return new Map(
    Object.entries(attributes).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]])),
  );
}
