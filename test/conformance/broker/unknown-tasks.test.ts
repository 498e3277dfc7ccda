import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Redis } from 'ioredis';
import { storeTaskLocations, queryTaskLocation } from '#io/brokers/redis/unknown-tasks.ts';
import type { StoreTaskLocations, TaskLocationStatus, UnknownTask } from '#io/brokers/task-locations.ts';
import { claimDatabase } from '#io/redis/database-claim.ts';
import type { UnknownTaskReport } from '#io/brokers/broker-depths.ts';
import { readBrokerDepths } from '#io/brokers/redis/depths/read-depths.ts';
import { MemoryInquiries } from '../../../tools/simulation/stores/memory-inquiries.ts';
import { startRedis, type RunningRedis } from '../../support/redis.ts';
import { redisClient } from '../../support/runs/run-stores.ts';

let server: RunningRedis;
let client: Redis;

beforeAll(async () => {
  server = await startRedis();
  client = redisClient(server.url);
});
afterAll(async () => {
  client.disconnect();
  await server.stop();
});

interface Inquiries {
  readonly ask: (asked: UnknownTask) => Promise<TaskLocationStatus>;
  readonly answer: StoreTaskLocations;
  readonly heard: () => Promise<readonly UnknownTaskReport[]>;
}

const asked = { queue: 'a "queue"', task: 'tasks.new', podUid: 'pod-1' };
const unknownIn = async (prefix: string) =>
  (await readBrokerDepths(client, prefix, { queues: [asked.queue], podUids: [] })).unknown;

async function onRedis(): Promise<Inquiries> {
  await claimDatabase(client, 'p:', 'ml');
  return {
    ask: (each) => queryTaskLocation(client, 'p:', each),
    answer: (answers) => storeTaskLocations(client, 'p:', answers),
    heard: () => unknownIn('p:'),
  };
}

function inMemory(): Promise<Inquiries> {
  const inquiries = new MemoryInquiries(Date.now);
  return Promise.resolve({
    ask: (each) => Promise.resolve(inquiries.ask(each)),
    answer: (answers) => {
      inquiries.answer(answers);
      return Promise.resolve();
    },
    heard: () => Promise.resolve(inquiries.asked),
  });
}

describe.each([
  ['Redis', onRedis],
  ['memory', inMemory],
])('a worker that receives an unregistered task (broker: %s)', (_, open) => {
  test('asks the operator whether other workers have the task, and gets an answer', async () => {
    const { ask, answer, heard: hear } = await open();
    const first = await ask(asked);
    expect(first.known).toBeUndefined();
    await ask({ ...asked, podUid: 'pod-2' });
    const heard = await hear();
    expect(heard.map(({ atMs, ...rest }) => [rest, atMs >= first.requestedAtMs])).toEqual([
      [asked, true],
      [{ ...asked, podUid: 'pod-2' }, true],
    ]);
    const { queue, task } = asked;
    await answer([{ queue, task, availability: 'Elsewhere', atMs: heard[1]!.atMs }]);
    expect((await ask(asked)).known).toEqual({ availability: 'Elsewhere', atMs: heard[1]!.atMs });
    expect((await ask({ ...asked, task: 'other' })).known).toBeUndefined();
  });
});

test("workers' questions to the operator about unregistered tasks, and the answers, do not stay in Redis", async () => {
  for (const key of ['p:arp:unknown', 'p:arp:places']) expect(await client.pttl(key)).toBeGreaterThan(0);
});

test('without an operator, a worker that receives an unregistered task is told that no other worker has the task', async () => {
  const { known, requestedAtMs } = await queryTaskLocation(client, 'q:', asked);
  expect(known).toEqual({ availability: 'Nowhere', atMs: requestedAtMs });
  expect(await unknownIn('q:')).toEqual([]);
});
