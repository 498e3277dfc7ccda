import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { eventLimits, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import { AttemptEventWriter, attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { withBroker } from '../support/connection.ts';
import type { BoundProcess } from '../support/processes/bound-process.ts';
import { CeleryWorkflows, type RunningWorkflow } from '../support/celery/celery-workflows.ts';
import { forRelease, startCeleryWorker, type CeleryRelease, type CeleryWorker } from '../support/celery/celery.ts';
import { startLaunched, type LaunchOptions } from '../support/launched-celery.ts';
import { rabbitFixture } from '../support/rabbitmq/rabbitmq.ts';
import type { PrefixedKeys } from '../support/redis/clients.ts';
import { scheduleInRedis } from '../support/redis/clients.ts';
import { redisFixture } from '../support/redis/fixture.ts';
import { startWorker } from '../support/worker-process.ts';
import { inFullRun } from '../support/vitest/full-run.ts';

const app = new URL('celery/attempts.py', import.meta.url).pathname;
const redis = redisFixture();
const rabbit = rabbitFixture();
const volume = mkdtempSync(join(tmpdir(), 'arpeggio-volume-'));
afterAll(() => rmSync(volume, { recursive: true, force: true }));

/** All notes, the oldest first. */
async function recordIn(client: PrefixedKeys): Promise<readonly AttemptEvent[]> {
  return (await client.lrange(attemptEventListKey, 0, -1))
    .toReversed()
    .flatMap((batch) => (JSON.parse(batch) as AttemptEventBatch).notes);
}

function stateOf({ driver: { run } }: RunningWorkflow): string | undefined {
  return summarise(run.identity, run.view, run.taskReports.bySlot).steps.find(({ task }) => task !== undefined)?.state;
}

function isAlive(pid: string | undefined): boolean {
  try {
    return process.kill(Number(pid), 0);
  } catch {
    return false;
  }
}

describe.concurrent.each<{ release: CeleryRelease; broker: string; db: number }>([
  { release: '5.7.0', broker: 'Redis', db: 1 },
  ...inFullRun({ release: '5.2.7', broker: 'Redis', db: 2 }),
  { release: '5.6.3', broker: 'RabbitMQ', db: 3 },
])('a pool of Celery $release workers on $broker', ({ release, broker, db }) => {
  let options: Omit<LaunchOptions, 'podUid'>;
  let pod: BoundProcess;
  /** A worker that a user started. It writes no notes, and hears every revoke. */
  let stranger: CeleryWorker;
  let workflows: CeleryWorkflows;
  const callsOf = (name: string): Promise<string[]> => workflows.redis.lrange(`calls:${name}`, 0, -1);
  const open = (name: string): Promise<unknown> => workflows.redis.set(`open:${name}`, '');
  const notesOf = async (task: string): Promise<readonly AttemptEvent[]> =>
    (await recordIn(workflows.resultKeys)).filter((note) => note.task === task);

  beforeAll(async () => {
    const isRabbit = broker === 'RabbitMQ';
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    for (const queue of isRabbit ? ['celery', 'stranger', 'own'] : []) await transport.prepare({ queue });
    await transport.close();
    const connection = {
      ...withBroker(forRelease(release, redis.connection(db)), isRabbit ? rabbit.url : undefined),
      values: 'volume://large',
    };
    await scheduleInRedis(connection, 'celery');
    options = { app, release, connection, env: { ARPEGGIO_VALUES_PATH: volume } };
    [pod, stranger] = await Promise.all([
      // With early acknowledgement, no queue shows that a task runs.
      startLaunched({ ...options, podUid: 'pod-a', concurrency: 4, settings: { acks: 'Early' } }),
      startCeleryWorker({ app, connection, queues: ['stranger'], pool: 'threads' }),
    ]);
    workflows = await CeleryWorkflows.open(connection, 'celery', { valuesAbove: 64 * 1024 });
    await workflows.warmUp({ chain: [{ task: 'length', args: ['abc'] }] });
  });

  afterAll(async () => {
    workflows.close();
    await Promise.all([pod.stop(0), stranger.stop(0)]);
  });

  describe('with one test running at a time', { concurrent: false }, () => {
    test('a step whose task calls `replace()` is not reported as lost, however long the replacement tasks run', async ({
      expect,
    }) => {
      const runs = await Promise.all(
        ['group', 'chain'].map((shape) => workflows.start({ chain: [{ task: 'replace', args: [shape, shape] }] })),
      );
      await expect.poll(async () => [...(await callsOf('group')), ...(await callsOf('chain'))]).toHaveLength(3);
      // Only silence tells of the stranger's task, which is sent later than the others.
      const silent = { task: 'ignore', args: ['silent'], queue: 'stranger', retry: { maxRetries: 0, onLost: 'Fail' } };
      expect((await workflows.run({ chain: [silent] })).result).toMatch(/NoResult|WorkerLost/);
      expect(runs.map(stateOf)).toEqual(['Running', 'Running']);

      await Promise.all([open('group'), open('chain')]);
      const ended = await Promise.all(runs.map((run) => run.ended));
      expect(ended.map(({ result }) => JSON.parse(result) as unknown)).toEqual([['group', 'group'], 'chain']);
      for (const shape of ['group', 'chain']) {
        expect([(await callsOf(`replace:${shape}`)).length, (await callsOf(shape)).length]).toEqual([1, 2]);
      }
      const replaced = (await notesOf('replace')).flatMap(({ replacedBy }) => replacedBy ?? []);
      expect(replaced.toSorted()).toEqual(['celery.chain', 'celery.group']);
    }, 600_000);

    test.for(['large task', 'large group', 'large chain'])(
      'the large result of a task that calls `replace()` is stored on the volume for large values: %s',
      async (shape, { expect }) => {
        const { result, summary } = await workflows.run({
          chain: [{ task: 'replace', args: [shape, shape] }, { task: 'length' }],
        });
        expect(result, pod.output()).toBe('100000');
        const taskId = summary.steps.find(({ task }) => task === 'replace')?.taskId ?? '';
        expect(await workflows.resultKeys.get(`celery-task-meta-${taskId}`)).toContain('volume://large/');
      },
    );

    test.for([
      { shape: 'failing', want: /no good/ },
      { shape: 'ending in a group', want: /^\[1, ?2\]$/ },
      { shape: 'chunks', want: /^\[\[1, ?2\], ?\[3\]\]$/ },
    ])(
      'a step whose task calls `replace()` ends even if Celery stores no result under its id: $shape',
      async ({ shape, want }, { expect }) => {
        expect((await workflows.run({ chain: [{ task: 'replace', args: [shape, shape] }] })).result).toMatch(want);
      },
    );

    test.for([
      { how: 'Ignore', step: { task: 'ignore', args: ['Ignore'] } },
      { how: 'Ignore in its replacement', step: { task: 'replace', args: ['ignoring', 'Ignore in its replacement'] } },
    ])('a task that raises $how runs once, and its step ends', async ({ how, step }, { expect }) => {
      const { result } = await workflows.run({ chain: [step] });
      expect(result).toMatch(/NoResult.*the task raised Ignore/);
      expect(await callsOf(how)).toHaveLength(1);
    });

    test('a result that a task stored itself before raising Ignore becomes the result of its step', async ({
      expect,
    }) => {
      const { state, result } = await workflows.run({ chain: [{ task: 'ignore', args: ['own', 'SUCCESS'] }] });
      expect([state, result]).toEqual(['Succeeded', '"stored by the task"']);
    });

    test('the worker reports the outcome of each task attempt to Redis, without any argument or result', async ({
      expect,
    }) => {
      const retrying = await workflows.start({ chain: [{ task: 'retry' }] });
      for (const step of [{ task: 'fail', args: ['a secret'] }, { task: 'reject' }])
        expect((await workflows.run({ chain: [step] })).state).toBe('Failed');
      await expect.poll(() => stateOf(retrying)).toBe('Retrying');
      await expect.poll(() => workflows.brokerKeys.keys('*arp:eta:names')).toHaveLength(1);
      const last = async (task: string): Promise<unknown> => (await notesOf(task)).at(-1);
      const where = { queue: 'celery', worker: 'celery@pod-a', retries: 0 };
      await expect
        .poll(() => last('fail'))
        .toMatchObject({ attempt: 'Raised', error: "ValueError('no good')", ...where });
      await expect.poll(() => last('reject')).toMatchObject({ attempt: 'Rejected', error: "'not for me'" });
      await expect.poll(() => last('retry')).toMatchObject({ attempt: 'Retrying', error: "KeyError('later')" });
      const { untilMs = 0, endedAtMs = 0 } = (await notesOf('retry')).at(-1) ?? {};
      expect(Math.round((untilMs - endedAtMs) / 600_000)).toBe(6);
      // The tasks of a replacement are sent by Celery, as those of any client are.
      const foreign = (await notesOf('wait')).filter(({ id }) => decodeTaskId(id) === undefined);
      expect(foreign.filter(({ attempt }) => attempt === 'Returned')).toHaveLength(3);
      expect(JSON.stringify(await recordIn(workflows.resultKeys))).not.toMatch(/a secret|xxx/);
    });

    test('cancelling a run removes the retry of a step that is waiting for its countdown', async ({ expect }) => {
      const scheduled = async (): Promise<number> => {
        const [names] = await workflows.brokerKeys.keys('*arp:eta:names');
        return names === undefined ? 0 : workflows.brokerKeys.zcard(names);
      };
      const before = await scheduled();
      const run = await workflows.start({ chain: [{ task: 'retry' }] });
      await expect.poll(scheduled).toBe(before + 1);
      run.configure({ cancel: true });
      expect(await run.ended).toMatchObject({ state: 'Cancelled', summary: { notStopped: [] } });
      await expect.poll(scheduled).toBe(before);
    });

    test('cancelling a run ends the tasks that a step started with `replace()`', async ({ expect }) => {
      const run = await workflows.start({ chain: [{ task: 'replace', args: ['group', 'cancelled'] }] });
      await expect.poll(() => callsOf('cancelled')).toHaveLength(2);
      await expect.poll(() => stateOf(run)).toBe('Running');
      run.configure({ cancel: true });
      expect(await run.ended).toMatchObject({ state: 'Cancelled', summary: { notStopped: [] } });
      expect((await notesOf('wait')).filter(({ attempt }) => attempt === 'Stopped')).not.toEqual([]);
      await expect.poll(async () => (await callsOf('cancelled')).filter(isAlive)).toEqual([]);
    });

    test('cancelling a run ends a task that was started with `replace()` and waits for its eta', async ({ expect }) => {
      const run = await workflows.start({ chain: [{ task: 'replace', args: ['tomorrow', 'tomorrow'] }] });
      const scheduled = async (): Promise<readonly string[]> => {
        const [key = ''] = await workflows.brokerKeys.keys('*arp:eta:entries:celery');
        return (await workflows.brokerKeys.hvals(key)).filter((text) => text.includes('tomorrow'));
      };
      await expect.poll(scheduled).toHaveLength(1);
      await expect.poll(() => stateOf(run)).toBe('Running');
      run.configure({ cancel: true });
      expect(await run.ended).toMatchObject({ state: 'Cancelled', summary: { notStopped: [] } });
      await expect.poll(scheduled).toEqual([]);
      expect(await callsOf('tomorrow')).toEqual([]);
    });

    test('a pod that is shutting down still reports its task attempts, and stops a cancelled task', async ({
      expect,
    }) => {
      const draining = await startLaunched({ ...options, podUid: 'pod-b', queues: ['own'] });
      try {
        const run = await workflows.start({ chain: [{ task: 'wait', args: ['drained'], queue: 'own' }] });
        await expect.poll(() => stateOf(run)).toBe('Running');
        draining.child.kill('SIGTERM');
        await expect.poll(() => draining.output()).toContain('Warm shutdown');
        const [lease = ''] = await workflows.brokerKeys.keys('*arp:w:pod-b.1');
        for (let round = 0; round < 2; round += 1) {
          await workflows.brokerKeys.del(lease);
          await expect.poll(() => workflows.brokerKeys.exists(lease)).toBe(1);
        }
        run.configure({ cancel: true });
        expect(await run.ended).toMatchObject({ state: 'Cancelled', summary: { notStopped: [] } });
        await expect.poll(() => draining.child.exitCode, { message: draining.output() }).toBe(0);
        expect(await callsOf('drained')).toHaveLength(1);
        expect(await workflows.brokerKeys.keys('*pod-b.1*')).toEqual([]);
      } finally {
        await draining.stop(0);
      }
    });

    test('a cancelled task that cannot be stopped still shows as Running, even though its stored state is REVOKED', async ({
      expect,
    }) => {
      const threads = await startLaunched({ ...options, podUid: 'pod-c', queues: ['own'], pool: 'threads' });
      try {
        const run = await workflows.start({ chain: [{ task: 'wait', args: ['unstoppable'], queue: 'own' }] });
        await expect.poll(() => stateOf(run)).toBe('Running');
        const { id } = (await notesOf('wait')).at(-1) ?? {};
        run.configure({ cancel: true });
        await expect.poll(() => workflows.resultKeys.get(`celery-task-meta-${id ?? ''}`)).toContain('REVOKED');
        // A later run has been decided, so the operator has heard of that.
        await workflows.run({ chain: [{ task: 'length', args: ['abc'] }] });
        expect(stateOf(run)).toBe('Running');
        await open('unstoppable');
        expect((await run.ended).summary).toMatchObject({ succeeded: 1, notStopped: [] });
      } finally {
        await threads.stop(0);
      }
    });
  });
});

test("a TypeScript worker reports task attempts as a Celery worker does, so a long task shows as Running without Celery's STARTED state", async () => {
  const connection = redis.connection(4);
  const tasks = new URL('tasks', import.meta.url).pathname;
  const env = { ARPEGGIO_TRACK_STARTED: 'false' };
  const worker = await startWorker({ connection, tasks, env });
  const workflows = await CeleryWorkflows.open(connection, 'celery');
  try {
    const run = await workflows.start({ chain: [{ task: 'slow', args: [600_000] }] });
    await expect.poll(() => stateOf(run)).toBe('Running');
    run.configure({ cancel: true });
    await run.ended;
    await workflows.run({ chain: [{ task: 'square', args: [3] }, { task: 'fail' }] });
    const ends = async (): Promise<readonly string[]> =>
      (await recordIn(workflows.resultKeys))
        .filter(({ endedAtMs }) => endedAtMs)
        .map(({ task, attempt }) => `${task} ${attempt}`);
    await expect.poll(ends).toEqual(['slow Stopped', 'square Returned', 'fail Raised']);
    expect((await recordIn(workflows.resultKeys))[0]).toMatchObject({
      attempt: 'Begun',
      task: 'slow',
      queue: 'celery',
    });
  } finally {
    workflows.close();
    await worker.stop('SIGKILL');
  }
});

describe('the Redis list to which workers report task attempts', () => {
  const note = { attempt: 'Begun', id: 'a', task: 't', queue: 'q', worker: 'w', retries: 0, beganAtMs: 2 } as const;
  const head = { atMs: 2, worker: 'w', namespace: 'ml', podUid: 'u', startedAtMs: 1, serial: 1 };

  test('drops its oldest entries when it exceeds its size limit', async () => {
    const client = redis.client();
    const record = new AttemptEventWriter(client, 'full:');
    for (let at = 0; at < 6; at += 1)
      await record.write({
        batch: { ...head, notes: [{ ...note, id: String(at).repeat(eventLimits.recordBytes / 4) }] },
        latest: new Map(),
      });
    const kept = await client.lrange(`full:${attemptEventListKey}`, 0, -1);
    expect(kept.map((batch) => /"id":"(.)/.exec(batch)?.[1])).toEqual(['5', '4', '3']);
  });

  test('keeps the event of the attempt that began last, in whatever order the events arrive', async () => {
    const client = redis.client();
    const write = async (changed: Partial<AttemptEvent>): Promise<unknown> => {
      await new AttemptEventWriter(client, 'ml').write({
        batch: undefined,
        latest: new Map([['a', { ...note, ...changed }]]),
      });
      return JSON.parse((await client.get('ml_celery-task-meta-a')) ?? '') as unknown;
    };
    await write({});
    expect(await write({ attempt: 'Retrying', beganAtMs: 1 })).toEqual(note);
    expect(await write({ attempt: 'Ignored' })).toMatchObject({ attempt: 'Ignored' });
  });
});
