// Runs a light, steady load with short retention on the benchmark's stage, and checks that Redis' memory stops growing.
import { setTimeout as sleep } from 'node:timers/promises';
import { bytesOf, readInventory, type StoredKey } from '../../../test/support/redis-inventory.ts';
import type { Bench } from '../../bench/bench.ts';
import { withCanvasQueue } from '../../bench/canvas-queue.ts';
import { driveClient } from '../../bench/celery-peer.ts';
import { poolQueueInRedis, withCeleryPool } from '../../bench/celery-pool.ts';
import { parseOptions } from '../../bench/options.ts';
import { Stage } from '../../bench/stage.ts';
import { installPrerequisites } from '../../test-run/prerequisites.ts';
import { judgeGrowth, minMinutes, type Sample } from './judge-growth.ts';

const canvasQueue = 'workflows';
/** Slow and failed runs get Workflows. The others stay in Redis. */
const canvases = { workflowAfter: '2s', ttlAfterFinished: '30s' };
const resultExpiresSeconds = 60;
const samplesPerMinute = 4;

interface Calls {
  readonly sent: number;
  readonly wrong: number;
}

/** Resolves to whether the run has passed. */
export async function endureMemory(minutes: number): Promise<boolean> {
  await installPrerequisites(['integration']);
  // `bench_app.py` reads it, in the client and in the worker.
  process.env['BENCH_RESULT_EXPIRES'] = String(resultExpiresSeconds);
  process.setMaxListeners(50);
  const stage = new Stage(parseOptions([]).options, undefined);
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
    process.once(signal, () => void stage.stop().then(() => process.exit(130)));
  try {
    const bench = await stage.bench();
    return await withCeleryPool(bench, () => withCanvasQueue(bench, canvasQueue, () => load(bench, minutes), canvases));
  } finally {
    await stage.stop();
  }
}

async function load(bench: Bench, minutes: number): Promise<boolean> {
  const { options, redis, redisUrl } = bench;
  const client = { options, redisUrl, queue: poolQueueInRedis, canvasQueue };
  const [samples, unknown, calls] = [[] as Sample[], new Set<string>(), { sent: 0, wrong: 0 }];
  let keys: readonly StoredKey[] = [];
  const watch = async (minute: number): Promise<void> => {
    for (let nth = 0; nth < samplesPerMinute; nth += 1) {
      await sleep(60_000 / samplesPerMinute);
      keys = await readInventory(redis, [poolQueueInRedis, canvasQueue]);
      samples.push({ minute, bytes: bytesByFamily(keys.filter(({ family }) => family?.isFixed !== true)) });
      for (const { key, family } of keys) if (family === undefined) unknown.add(key);
    }
  };
  console.log(line('minute', 'keys', 'used_memory', 'capped', 'uncapped'));
  for (let minute = 0; minute < minutes; minute += 1) {
    const [{ sent, wrong }] = await Promise.all([driveClient<Calls>(client, 'steady', [60]), watch(minute)]);
    Object.assign(calls, { sent: calls.sent + sent, wrong: calls.wrong + wrong });
    const used = Number(/^used_memory:(\d+)/m.exec(await redis.info('memory'))?.[1]);
    const capped = bytesOf(keys.filter(({ family }) => family?.isFixed === true));
    console.log(line(minute + 1, keys.length, kib(used), kib(capped), kib(bytesOf(keys) - capped)));
  }
  console.log('\nAt the end:');
  for (const [family, bytes] of [...bytesByFamily(keys)].toSorted((one, other) => other[1] - one[1]).slice(0, 12))
    console.log(`${line(kib(bytes))}  ${family}`);
  const faults = [
    ...(calls.wrong > 0 ? [`${calls.wrong} of ${calls.sent} calls did not end as they should`] : []),
    ...[...unknown].slice(0, 10).map((key) => `the key ${key} is in no family of core/redis-keys/`),
    ...growthFaults(samples, minutes),
  ];
  for (const fault of faults) console.log(`✘ ${fault}`);
  if (faults.length === 0) console.log(`✔ ${calls.sent} calls ended as they should, and every key is known`);
  return faults.length === 0;
}

function growthFaults(samples: readonly Sample[], minutes: number): readonly string[] {
  if (minutes < minMinutes) {
    console.log(`Growth was not judged: that needs --minutes ${minMinutes} or more`);
    return [];
  }
  const { earlierBytes, laterBytes, isGrowing, byFamily } = judgeGrowth(samples);
  const means = `${kib(earlierBytes)} in the first half after the warm-up, ${kib(laterBytes)} in the second`;
  if (!isGrowing) console.log(`✔ the keys without a fixed cap have stopped growing: ${means}`);
  const causes = byFamily.slice(0, 3).map(([family, bytes]) => `${family} by ${kib(bytes)}`);
  return isGrowing ? [`the keys without a fixed cap still grow: ${means}; ${causes.join(', ')}`] : [];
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
