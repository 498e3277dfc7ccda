// The memory endurance test (`npm run endure -- --memory`). It runs a light, steady load with short retention on the
// benchmark's setup, and checks that the memory of Redis stops growing.
import { setTimeout as sleep } from 'node:timers/promises';
import { errorText } from '#core/base/error-text.ts';
import { bytesOf, readInventory, type StoredKey } from '../../../test/support/redis/inventory.ts';
import type { Bench } from '../../bench/bench.ts';
import { withCanvasQueue } from '../../bench/canvas-queue.ts';
import { driveClient } from '../../bench/celery-peer.ts';
import { poolQueueInRedis, withCeleryPool } from '../../bench/celery-pool.ts';
import { parseOptions } from '../../bench/options.ts';
import { SystemsUnderTest } from '../../bench/systems-under-test.ts';
import { installPrerequisites } from '../../test-run/prerequisites.ts';
import { detectGrowth, minMinutes, type Sample } from './detect-growth.ts';

const canvasQueue = 'workflows';
/** Slow and failed runs are promoted to Workflows. The others stay CanvasRuns. */
const canvases = { workflowAfter: '8s', ttlAfterFinished: '30s' };
const resultExpiresSeconds = 60;
const chartValues = ['records.maxAge=2m'];
const samplesPerMinute = 4;

interface Calls {
  readonly sent: number;
  readonly wrong: number;
}

interface MemoryReading {
  readonly minute: number;
  readonly usedBytes: number;
  readonly keys: readonly StoredKey[];
}

/** Most of `used_memory` is the same in an empty Redis, so the smaller sums show a slow leak sooner. */
const measures: Readonly<Record<string, (reading: MemoryReading) => Sample['bytes']>> = {
  used_memory: ({ keys, usedBytes }) => new Map([...bytesByFamily(keys), ['Redis itself', usedBytes - bytesOf(keys)]]),
  'the size of all keys': ({ keys }) => bytesByFamily(keys),
  'the size of the keys without a fixed cap': ({ keys }) => bytesByFamily(keys.filter(isUncapped)),
};

/** Resolves to whether the run has passed. */
export async function endureMemory(minutes: number): Promise<boolean> {
  await installPrerequisites(['integration']);
  // `bench_app.py` reads it, in the client and in the worker.
  process.env['BENCH_RESULT_EXPIRES'] = String(resultExpiresSeconds);
  const systems = new SystemsUnderTest({ ...parseOptions([]).options, chartValues }, undefined);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => void systems.stop().then(() => process.exit(130)));
  try {
    const bench = await systems.bench();
    return await withCeleryPool(bench, () => withCanvasQueue(bench, canvasQueue, () => load(bench, minutes), canvases));
  } finally {
    await systems.stop();
  }
}

async function load(bench: Bench, minutes: number): Promise<boolean> {
  const { options, redis, redisUrl } = bench;
  // These diagnostics count towards `used_memory`, and grow when the machine is busy.
  await redis.config('SET', 'slowlog-log-slower-than', '-1', 'latency-tracking', 'no');
  const client = { options, redisUrl, queue: poolQueueInRedis, canvasQueue };
  const readings = [] as MemoryReading[];
  const clients = [] as Promise<Calls>[];
  const beganAtMs = performance.now();
  console.log(line('minute', 'keys', 'used_memory', 'capped', 'uncapped'));
  for (let minute = 0; minute < minutes; minute += 1) {
    // Each client starts on time, even while the previous one is still waiting, so that the load is the same on a busy
    // machine.
    clients.push(driveClient<Calls>(client, 'steady', [60]).catch(failedClient));
    for (let nth = 1; nth <= samplesPerMinute; nth += 1) {
      await sleep(Math.max(0, beganAtMs + (minute + nth / samplesPerMinute) * 60_000 - performance.now()));
      readings.push(await readMemory(bench, minute));
    }
    console.log(minuteLine(readings.at(-1)!));
  }
  console.log('\nAt the end:');
  const largest = [...bytesByFamily(readings.at(-1)?.keys ?? [])].toSorted((one, other) => other[1] - one[1]);
  for (const [family, bytes] of largest.slice(0, 12)) console.log(`${line(kib(bytes))}  ${family}`);
  const calls = await Promise.all(clients);
  const sumOf = (count: keyof Calls): number => calls.reduce((sum, each) => sum + each[count], 0);
  const unknown = new Set(readings.flatMap(({ keys }) => keys.flatMap(({ key, family }) => (family ? [] : key))));
  const faults = [
    ...(sumOf('wrong') > 0 ? [`${sumOf('wrong')} of ${sumOf('sent')} calls did not end as they should`] : []),
    ...[...unknown].slice(0, 10).map((key) => `the key ${key} is in no family of core/connection/redis-keys/`),
    ...growthFaults(readings, minutes),
  ];
  for (const fault of faults) console.log(`✘ ${fault}`);
  if (faults.length === 0) console.log(`✔ ${sumOf('sent')} calls ended as they should, and every key is known`);
  return faults.length === 0;
}

function failedClient(error: unknown): Calls {
  console.log(`A client has failed: ${errorText(error)}`);
  return { sent: 1, wrong: 1 };
}

async function readMemory({ redis }: Bench, minute: number): Promise<MemoryReading> {
  // Read this before the inventory, whose commands fill a buffer in Redis.
  const usedBytes = Number(/^used_memory:(\d+)/m.exec(await redis.info('memory'))?.[1]);
  return { minute, usedBytes, keys: await readInventory(redis, [poolQueueInRedis, canvasQueue]) };
}

function minuteLine({ minute, usedBytes, keys }: MemoryReading): string {
  const uncapped = bytesOf(keys.filter(isUncapped));
  return line(minute + 1, keys.length, kib(usedBytes), kib(bytesOf(keys) - uncapped), kib(uncapped));
}

function growthFaults(readings: readonly MemoryReading[], minutes: number): readonly string[] {
  if (minutes < minMinutes) {
    console.log(`Growth was not judged: that needs --minutes ${minMinutes} or more`);
    return [];
  }
  return Object.entries(measures).flatMap(([name, measure]) => {
    const samples = readings.map((reading) => ({ minute: reading.minute, bytes: measure(reading) }));
    const { earlierBytes, laterBytes, isGrowing, byFamily } = detectGrowth(samples);
    const means = `${kib(earlierBytes)} in the first half after the warm-up, ${kib(laterBytes)} in the second`;
    if (!isGrowing) console.log(`✔ ${name} has stopped growing: ${means}`);
    const causes = byFamily.slice(0, 3).map(([family, bytes]) => `${family} by ${kib(bytes)}`);
    return isGrowing ? [`${name} still grows: ${means}; ${causes.join(', ')}`] : [];
  });
}

function isUncapped({ family }: StoredKey): boolean {
  return family?.isFixed !== true;
}

function bytesByFamily(keys: readonly StoredKey[]): ReadonlyMap<string, number> {
  const groups = Map.groupBy(keys, ({ family }) => family?.keys[0] ?? 'unknown');
  return new Map([...groups].map(([family, members]) => [family, bytesOf(members)]));
}

function kib(bytes: number): string {
  return `${Math.round(bytes / 1024).toLocaleString('en-US')} KiB`;
}

function line(...cells: readonly (string | number)[]): string {
  return cells.map((cell) => String(cell).padStart(13)).join('');
}
