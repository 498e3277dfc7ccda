// Benchmark rows `waiting` and `waiting-engine`: the cost of 100,000 sent canvases that only wait, either as
// worker-driven runs for a pool at zero, or in the engine for a queue without a pool. Measures intake time, memory, CPU
// use, and the latency of other chains meanwhile.
import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { Bench } from '../bench.ts';
import { withChainClient } from '../canvas-queue.ts';
import { driveClient } from '../celery-peer.ts';
import { backlogOf } from '../queue-backlog.ts';
import { usedMb } from '../map-cost.ts';
import { median } from '../percentile.ts';
import { cpuSeconds, residentMb } from '../process-usage.ts';
import type { Row, Values } from '../row.ts';
import { timeChains, type ChainClient } from '../time-chains.ts';
import { formatCount, rowTimeoutMs, repeats, sized, waitMs } from '../size.ts';
import { stagedQueue } from '../staged-queue.ts';
import { untilSteady } from '../steady.ts';

const runCount = 100_000;
const quickChains = 21;
const canvasQueue = 'waiting';
const unservedQueue = 'waiting-nobody';
const STAGE_BATCH_SIZE = 1000;
const STEADY_MS = 1000;
/** Node releases unused memory after some idle seconds. */
const QUIET_MS = 10_000;

/** The row flushes Redis before and after, so only rows that work with a fresh operator may follow it. */
export const waitingRow = (id: string, hasPool: boolean): Row => ({
  id,
  isHeavy: true,
  figures: (options) => {
    const runs = `${formatCount(sized(options, runCount))} small canvases that wait ${hasPool ? 'for a pool at zero' : 'for the engine'}`;
    const better = 'Lower';
    return [
      {
        key: 'taken',
        what: `${runs}: in their queue → all taken`,
        unit: 's',
        better,
        note: 'chains of 3 as the Python package sends them; nine in ten wait for a queue without workers, the others for a day',
      },
      { key: 'rss', what: `${runs}: operator, resident memory beyond that without`, unit: 'MB', better, target: 200 },
      { key: 'redis', what: `${runs}: Redis, memory beyond that without`, unit: 'MB', better },
      { key: 'idleCpu', what: 'operator before them, share of one core', unit: '%', better },
      { key: 'cpu', what: `${runs}: operator, share of one core`, unit: '%', better },
      { key: 'quick', what: `${runs}: chain of 3 beside them, sent → result read`, unit: 'ms', better },
      { key: 'firstChain', what: `${runs}: new leader started → a chain of 3 has ended`, unit: 's', better },
    ];
  },
  ours: async (bench) => {
    const { api, namespace } = bench;
    await resetOperatorAndRedis(bench);
    await namespace.create('TaskQueue', unservedQueue, {});
    const values = await withChainClient(bench, canvasQueue, (client) => measure(bench, client, hasPool));
    for (const resource of [...(hasPool ? [resources.workerPools] : []), resources.taskQueues])
      await api.expect('DELETE', `${collectionPath(resource, namespace.name)}/${unservedQueue}`);
    await resetOperatorAndRedis(bench);
    return values;
  },
});

/**
 * Restarts the operator and flushes Redis, because a process keeps memory that it once needed, and these runs never
 * end.
 */
async function resetOperatorAndRedis({ operators, redis }: Bench): Promise<void> {
  await operators.stopLeader('SIGTERM');
  await redis.flushall();
  await operators.startLeader();
}

/** Two sample messages from the Python package: one that is due now, and one with a countdown of a day. */
type Samples = { readonly now: string; readonly tomorrow: string };

async function measure(bench: Bench, client: ChainClient, hasPool: boolean): Promise<Values> {
  const { operators, options, redisUrl } = bench;
  const samples = await driveClient<Samples>({ options, redisUrl, queue: unservedQueue, canvasQueue }, 'samples', []);
  // Create the pool only now. With it, the client would have sent the samples directly to their queue.
  if (hasPool) await bench.namespace.create('WorkerPool', unservedQueue, { queues: [unservedQueue], replicas: 0 });
  const quickSeconds = (): Promise<number> => timeChains(client, { count: 1 }, options);
  const untilDue = (tasks: number): Promise<void> =>
    until(
      `${tasks} tasks are due`,
      rowTimeoutMs(options),
      async () => (await backlogOf(bench, unservedQueue)) >= tasks,
    );
  await quickSeconds();
  const before = await idleUsage(bench);

  const runs = sized(options, runCount);
  const due = runs - Math.floor(runs / 10);
  const taken = await intakeSeconds(bench, runs, (at) => (at % 10 === 9 ? samples.tomorrow : samples.now));
  // The queue's status does not count the runs that wait for capacity in the engine. It also counts a worker-driven run with
  // a countdown, until a worker moves its message to the schedule.
  await untilDue(hasPool ? due : 1);
  const after = await idleUsage(bench);
  const quick: number[] = [];
  while (quick.length < repeats(options, quickChains)) quick.push((await quickSeconds()) * 1000);

  await operators.stopLeader('SIGTERM');
  const [firstChain] = await Promise.all([quickSeconds(), operators.startLeader()]);
  const memory = { rss: after.rss - before.rss, redis: after.redis - before.redis };
  return {
    taken,
    ...memory,
    idleCpu: before.cpu,
    cpu: after.cpu,
    quick: median(quick),
    firstChain,
  };
}

async function intakeSeconds(bench: Bench, runs: number, sampleFor: (at: number) => string): Promise<number> {
  const queue = stagedQueue({ name: canvasQueue, redisUrl: bench.redisUrl }, bench.redis);
  for (let first = 0; first < runs; first += STAGE_BATCH_SIZE)
    await queue.stage(
      Array.from({ length: Math.min(STAGE_BATCH_SIZE, runs - first) }, (_, at) => withNewIds(sampleFor(first + at))),
    );
  await queue.open();
  return secondsOf(until('all are taken', rowTimeoutMs(bench.options), async () => (await queue.waiting()) === 0));
}

async function idleUsage(
  bench: Bench,
): Promise<{ readonly cpu: number; readonly rss: number; readonly redis: number }> {
  const { operatorPid, options, redis } = bench;
  const quietMs = waitMs(options, QUIET_MS);
  await untilSteady(bench, waitMs(options, STEADY_MS));
  await sleep(quietMs);
  const before = cpuSeconds(operatorPid);
  await sleep(quietMs);
  const cpu = ((cpuSeconds(operatorPid) - before) / (quietMs / 1000)) * 100;
  return { cpu, rss: residentMb(operatorPid), redis: await usedMb(redis) };
}

/** Copies a message with new UUIDs. Ids that were equal in the original are equal in the copy. */
function withNewIds(message: string): string {
  const ids = new Map<string, string>();
  const renewed = (text: string): string =>
    text.replaceAll(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, (id) => {
      ids.set(id, ids.get(id) ?? randomUUID());
      return ids.get(id) ?? id;
    });
  const envelope = JSON.parse(renewed(message)) as { readonly body: string };
  return JSON.stringify({ ...envelope, body: btoa(renewed(atob(envelope.body))) });
}

async function secondsOf(work: Promise<void>): Promise<number> {
  const startedMs = performance.now();
  await work;
  return (performance.now() - startedMs) / 1000;
}
