// Benchmark row `idle`: the CPU use, memory and rate of Redis commands of an installation that has no work, first with
// one worker and then with idle pools of each runtime.
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import type { Bench } from '../bench.ts';
import { IDLE_POOLS, QUEUES_PER_POOL, withIdlePools, type Runtime } from '../idle-pools.ts';
import { cpuSeconds, residentMb } from '../process-usage.ts';
import { progress } from '../progress.ts';
import type { Figure, Row } from '../row.ts';
import { sized, waitMs } from '../size.ts';

const OBSERVE_MS = 10_000;
/**
 * The wait before measuring. By then the operator, and then V8's memory reducer, have collected the garbage from
 * startup.
 */
const START_MS = 30_000;
/** The wait after starting the pools. The operator slows its polling five seconds after the last change. */
const POOLS_START_MS = 10_000;

const runtimes: readonly Runtime[] = ['TypeScript', 'Celery'];

/** Must be measured before anything has run. */
export const idleRow: Row = {
  id: 'idle',
  figures: (options) => [
    { key: 'operatorCpu', what: 'operator idle, share of one core', unit: '%', better: 'Lower', target: 1 },
    { key: 'operatorRss', what: 'operator idle, resident memory', unit: 'MB', better: 'Lower', target: 84 },
    { key: 'workerCpu', what: 'worker idle, share of one core', unit: '%', better: 'Lower' },
    { key: 'workerRss', what: 'worker idle, resident memory', unit: 'MB', better: 'Lower' },
    {
      key: 'commands',
      what: 'Redis commands while operator and worker are idle',
      unit: '/s',
      better: 'Lower',
      target: 78,
      note: "by Redis' own count, of operator and worker together",
    },
    ...runtimes.map((runtime): Figure => ({
      key: `commandsOf${runtime}`,
      what: `Redis commands for ${sized(options, IDLE_POOLS)} idle ${runtime} pods with ${QUEUES_PER_POOL} queues each`,
      unit: '/s',
      better: 'Lower',
      target: 100,
      note: 'of the pods and of the operator for their connection, with the commands inside scripts',
    })),
  ],
  ours: async (bench) => {
    const { operatorPid, workerPid, options, redis } = bench;
    const observeMs = waitMs(options, OBSERVE_MS);
    await sleep(waitMs(options, START_MS));
    const before = {
      operator: cpuSeconds(operatorPid),
      worker: cpuSeconds(workerPid),
      commands: await totalCommands(redis),
    };
    await sleep(observeMs);
    const cpuPercent = (pid: number, from: number): number => ((cpuSeconds(pid) - from) / (observeMs / 1000)) * 100;
    const values = {
      operatorCpu: cpuPercent(operatorPid, before.operator),
      operatorRss: residentMb(operatorPid),
      workerCpu: cpuPercent(workerPid, before.worker),
      workerRss: residentMb(workerPid),
      commands: ((await totalCommands(redis)) - before.commands - 1) / (observeMs / 1000),
    };
    return {
      ...values,
      commandsOfTypeScript: await commandsOfPools(bench, 'TypeScript'),
      commandsOfCelery: await commandsOfPools(bench, 'Celery'),
    };
  },
};

/** Counts with `MONITOR`, which names the database of each command. Also prints the most frequent commands. */
function commandsOfPools(bench: Bench, runtime: Runtime): Promise<number> {
  return withIdlePools(bench, runtime, async (database) => {
    const observeMs = waitMs(bench.options, OBSERVE_MS);
    await sleep(waitMs(bench.options, POOLS_START_MS));
    const lines = (await monitor(bench.redisUrl, observeMs)).matchAll(/^\+\S+ \[(\d+) \S+\] "([^"]+)"/gm);
    const names = [...lines].flatMap(([, db, name = '']) => (Number(db) === database ? name.toUpperCase() : []));
    const frequent = [...Map.groupBy(names, (name) => name)].toSorted(([, a], [, b]) => b.length - a.length);
    const rates = frequent.map(([name, calls]) => `${name} ${(calls.length / (observeMs / 1000)).toFixed(1)}`);
    progress(`  commands a second with ${runtime} pods: ${rates.join(', ')}`);
    return names.length / (observeMs / 1000);
  });
}

/** Uses a plain socket, because the `monitor()` of ioredis throws if a command arrives together with the first reply. */
async function monitor(redisUrl: string, observeMs: number): Promise<string> {
  const { hostname, port } = new URL(redisUrl);
  const socket = connect(Number(port), hostname);
  socket.write('MONITOR\r\n');
  const [output] = await Promise.all([text(socket), sleep(observeMs).then(() => socket.end())]);
  return output;
}

async function totalCommands(redis: Redis): Promise<number> {
  return Number(/total_commands_processed:(\d+)/.exec(await redis.info('stats'))?.[1]);
}
