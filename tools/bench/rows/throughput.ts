import { randomUUID } from 'node:crypto';
import { RedisBroker } from '#io/brokers/redis/redis-broker.ts';
import { benchQueue, type Bench } from '../bench.ts';
import { mapOf } from '../canvases.ts';
import { celeryQueue } from '../celery-peer.ts';
import { drained, noArguments } from '../drained.ts';
import { cpuSeconds } from '../process-usage.ts';
import type { Row, Values } from '../row.ts';

const ourTasks = 20_000;
const theirTasks = 3000;
const published = 50_000;
const A_CALL = 500;

/** Tasks and messages per second. */
export const throughputRow: Row = {
  id: 'throughput',
  figures: () => [
    {
      key: 'worker',
      what: 'plain tasks through one worker, messages there beforehand',
      unit: '/s',
      better: 'Higher',
      note: 'one process of ours beside one Celery worker with two processes; results stored by both',
    },
    { key: 'threads', what: 'the same, each task in a thread of its own', unit: '/s', better: 'Higher' },
    {
      key: 'operator',
      what: 'tasks through the operator and a worker, one map of 20,000',
      unit: '/s',
      better: 'Higher',
      target: 12_000,
      note: 'the whole way from the POST to Succeeded seen by a watch; beside it Celery without a group',
    },
    { key: 'operatorCpu', what: 'processor time a task of that map: operator', unit: 'µs', better: 'Lower' },
    { key: 'workerCpu', what: 'processor time a task of that map: worker', unit: 'µs', better: 'Lower' },
    {
      key: 'publishing',
      what: 'publishing, 500 messages a call',
      unit: '/s',
      better: 'Higher',
      target: 50_000,
      note: 'through our broker port; Celery publishes one message a call, as apply_async does',
    },
  ],
  ours: async (bench) => ({
    ...(await workerRates(bench)),
    ...(await operatorRate(bench)),
    publishing: await publishingRate(bench),
  }),
  peer: async (peer) => {
    await drained({ redisUrl: peer.redisUrl, name: celeryQueue }, 'noop', 500);
    const worker = await drained({ redisUrl: peer.redisUrl, name: celeryQueue }, 'noop', theirTasks);
    const { perSecond } = await peer.drive<{ perSecond: number }>('publish', theirTasks);
    return { worker, threads: worker, operator: worker, publishing: perSecond };
  },
};

async function workerRates({ redisUrl }: Bench): Promise<{ worker: number; threads: number }> {
  await drained({ redisUrl, name: benchQueue }, 'noop', 2000);
  const worker = await drained({ redisUrl, name: benchQueue }, 'noop', ourTasks);
  await drained({ redisUrl, name: benchQueue }, 'noop_in_thread', 1000);
  return { worker, threads: await drained({ redisUrl, name: benchQueue }, 'noop_in_thread', ourTasks / 4) };
}

async function operatorRate({ feed, operatorPid, workerPid }: Bench): Promise<Values> {
  const before = { operator: cpuSeconds(operatorPid), worker: cpuSeconds(workerPid) };
  const { sentToEndMs } = await feed.run(`map-${ourTasks}`, mapOf(ourTasks));
  const microseconds = (pid: number, from: number): number => ((cpuSeconds(pid) - from) / ourTasks) * 1e6;
  return {
    operator: (ourTasks / sentToEndMs) * 1000,
    operatorCpu: microseconds(operatorPid, before.operator),
    workerCpu: microseconds(workerPid, before.worker),
  };
}

async function publishingRate({ redis }: Bench): Promise<number> {
  const queue = 'bench-nobody';
  const broker = new RedisBroker({ client: redis, prefix: '' });
  const started = performance.now();
  for (let sent = 0; sent < published; sent += A_CALL) {
    const texts = Array.from({ length: A_CALL }, () => noArguments(queue, 'noop', randomUUID()));
    await broker.publish(texts.map((text) => ({ queue, priority: 0, text })));
  }
  const tookMs = performance.now() - started;
  await redis.del(queue, `arp:bell:${queue}`);
  return (published / tookMs) * 1000;
}
