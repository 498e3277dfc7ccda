import { randomUUID } from 'node:crypto';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test, vi } from 'vitest';
import { TaskLogSelector } from '#cli/kubectl/logs/task-log-selector.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { ShownLines } from '#core/tasks/logs/shown-lines.ts';
import { logLimits, type StoredLog } from '#core/tasks/logs/stored-log.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';
import { TaskLogStore } from '#io/logs/log-store.ts';
import { withGreenPools } from '../../support/celery/celery.ts';
import { realisticConnection, withAccount, withBroker } from '../../support/connection.ts';
import { startLaunched, type LaunchOptions } from '../../support/launched-celery.ts';
import { OLDEST_PYTHON } from '../../support/python/interpreters.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { startWorker } from '../../support/worker-process.ts';

/** Real workers of each kind. Each has a queue, a pod and a namespace of the same name. */

const redis = redisFixture(() => ({ forOldCelery: true }));
const rabbit = rabbitFixture();
const until = (check: () => unknown): Promise<unknown> => vi.waitFor(check, { timeout: 90_000, interval: 100 });
const gates = mkdtempSync(join(tmpdir(), 'arpeggio-gates-'));
let client: ReturnType<typeof redis.client>;

interface Kind {
  readonly name: string;
  /** Absent for TypeScript. */
  readonly celery?: Partial<LaunchOptions>;
  readonly task?: string;
  readonly isOnRabbit?: boolean;
  readonly env?: Readonly<Record<string, string>>;
}

interface Started {
  readonly output: () => string;
  readonly hasEnded: () => boolean;
  readonly stop: () => Promise<unknown>;
  readonly kill: () => Promise<unknown>;
}

const started: Started[] = [];

beforeAll(() => {
  client = redis.client();
});
afterAll(async () => {
  await Promise.all(started.map(({ kill }) => kill()));
  rmSync(gates, { recursive: true });
});

async function start(
  { name, celery, isOnRabbit = false, env: more }: Kind,
  onRedis = redis.connection(),
): Promise<Started> {
  const env = { ARPEGGIO_POD_NAMESPACE: name, ARPEGGIO_POD_NAME: name, GATES: gates, ...more };
  const connection = withBroker(onRedis, isOnRabbit ? rabbit.url : undefined);
  if (isOnRabbit) await rabbit.manage('PUT', `/queues/VHOST/${name}`, { durable: true });
  const app = join(import.meta.dirname, '../celery/logging_tasks.py');
  const tasks = join(import.meta.dirname, '../worker/logging-tasks.ts');
  const pod = await (celery
    ? startLaunched({ app, connection, podUid: name, queues: [name], concurrency: 2, env, ...celery })
    : startWorker({ connection, tasks, queues: name, podUid: name, env }));
  const worker: Started = {
    output: () => pod.output(),
    hasEnded: () => pod.child.signalCode !== null,
    stop: () => ('pid' in pod ? pod.stop(60_000) : pod.stop('SIGTERM')),
    kill: () => ('pid' in pod ? pod.stop(0) : pod.stop('SIGKILL')),
  };
  started.push(worker);
  return worker;
}

/** The task gets its id as the name that it writes. */
async function send(
  { name: queue, task = 'talk', isOnRabbit = false }: Kind,
  end: string,
  id: string = randomUUID(),
): Promise<string> {
  const texts = { argsText: JSON.stringify([id, end]) as JsonText, kwargsText: '{}' as JsonText };
  const text = encodeTaskMessage({ id, task, queue, deliveryTag: id, ...texts });
  if (!isOnRabbit) await redis.brokerKeys().lpush(queue, text);
  else
    await rabbit.manage('POST', '/exchanges/VHOST/amq.default/publish', {
      routing_key: queue,
      payload: JSON.stringify([[id, end], {}, {}]),
      payload_encoding: 'string',
      properties: { content_type: 'application/json', content_encoding: 'utf-8', headers: { id, task, lang: 'py' } },
    });
  return id;
}

async function logsOf({ name }: Kind, id: string): Promise<readonly StoredLog[]> {
  return (await new TaskLogStore(client, redis.connection().resultKeyPrefix, name).read([[id, id]], 10)).toReversed();
}

async function untilKept(kind: Kind, id: string, ...states: readonly string[]): Promise<readonly StoredLog[]> {
  await until(async () => expect((await logsOf(kind, id)).map(({ state }) => state)).toEqual(states));
  return logsOf(kind, id);
}

async function untilResult(id: string, status: string): Promise<void> {
  const state = new RegExp(`"status": ?"${status}"`);
  await until(async () => expect(await redis.resultKeys().get(`celery-task-meta-${id}`)).toMatch(state));
}

async function open(id: string): Promise<void> {
  writeFileSync(join(gates, id), '');
  await client.set(`open:${id}`, 1);
}

const allLines = (id: string): RegExp => new RegExp(`logged ${id}[^]*printed ${id}\n[^]*complained ${id}\n`);

/** The pod goes right after a failure that wrote more than is kept. */
async function floodAndStop(kind: Kind, worker: Started): Promise<void> {
  const id = await send(kind, 'flood');
  await untilResult(id, 'FAILURE');
  await worker.stop();
  const [log] = await logsOf(kind, id);
  expect(log).toMatchObject({ isCut: true, text: expect.stringContaining('é 399\n') as string });
  expect(log?.text).not.toMatch(/logged |\uFFFD/);
  expect(Buffer.byteLength(log?.text ?? '')).toBeLessThanOrEqual(logLimits.attemptBytes);
}

const kinds: readonly Kind[] = [
  { name: 'thread', env: { ARPEGGIO_LOG_LEVEL: 'INFO' } },
  { name: 'inline', task: 'talk_inline', isOnRabbit: true },
  // On Python 3.11, this Celery cannot format a traceback, and fills the log with that error.
  { name: 'prefork', celery: { release: '5.2.7', pythonVersion: OLDEST_PYTHON } },
  { name: 'spawned', celery: { args: ['--pool-start-method=spawn'], concurrency: 1 } },
  { name: 'threads', celery: { pool: 'threads', release: '5.4.0' }, env: { PLAIN_PRINT: '1' } },
  { name: 'gevent', celery: { pool: 'gevent', requirements: withGreenPools }, isOnRabbit: true },
  { name: 'eventlet', celery: { pool: 'eventlet', requirements: withGreenPools } },
  { name: 'solo', celery: { pool: 'solo', concurrency: 1 } },
];

describe.concurrent('a worker', () => {
  test.each(kinds)(
    'stores the log of each task attempt that did not succeed, and no log of a successful attempt: $name',
    async (kind) => {
      const worker = await start(kind);
      const waiting = await send(kind, 'wait');
      await untilKept(kind, waiting, 'Unfinished');
      await until(async () => expect((await logsOf(kind, waiting))[0]?.text).toMatch(allLines(waiting)));
      await until(() => expect(worker.output()).toContain(`printed ${waiting}`));
      // Where there are two slots, these run beside the one that waits.
      const good = await send(kind, 'return');
      const bad = await send(kind, 'fail');
      const again = await send(kind, 'retry');
      if (kind.celery?.concurrency !== 1) await untilResult(again, 'FAILURE');
      await open(waiting);
      await untilResult(waiting, 'SUCCESS');
      for (const log of await untilKept(kind, again, 'Retried', 'Failed')) expect(log.text).toMatch(allLines(again));
      const [failed] = (await untilKept(kind, bad, 'Failed')) as [StoredLog];
      expect(failed).toMatchObject({ task: kind.task ?? 'talk', pod: kind.name, retries: 0, isCut: false });
      expect(failed.text).toMatch(allLines(bad));
      expect(failed.text).toMatch(kind.celery ? /warned [^]*ValueError: no good/ : /rows=12[^]*RangeError/);
      expect(failed.text).not.toMatch(new RegExp(`a secret|too fine|${good}|${waiting}|${again}`));
      await untilKept(kind, waiting);

      await floodAndStop(kind, worker);
      expect(await logsOf(kind, good)).toEqual([]);
    },
  );

  const keepsFailures = { ARPEGGIO_KEEP_LOGS: 'Failures' };
  test.each<Kind>([
    { name: 'long-typescript' },
    { name: 'long-celery', celery: {} },
    { name: 'failures-typescript', env: keepsFailures },
    { name: 'failures-celery', env: keepsFailures, celery: { pool: 'threads' } },
  ])(
    "stores the log of a success only for a Workflow's step that ran for over ten seconds, unless keepLogs is set: $name",
    async (kind) => {
      const worker = await start(kind);
      const run = { run48: randomUUID().slice(-12), round: 0, member: 0, attempt: 0, kind: 'Message' } as const;
      const short = await send(kind, 'return', encodeTaskId({ ...run, step: 1 }));
      const long = await send(kind, 'wait', encodeTaskId({ ...run, step: 2 }));
      const plain = await send(kind, 'wait');
      for (const id of [long, plain]) await untilKept(kind, id, 'Unfinished');
      await sleep(logLimits.longStepMs);
      for (const id of [long, plain]) await open(id);
      for (const id of [long, plain]) await untilResult(id, 'SUCCESS');
      await worker.stop();
      const text = expect.stringContaining(`went on ${long}`) as string;
      expect(await logsOf(kind, long)).toMatchObject(kind.env ? [] : [{ state: 'Succeeded', text }]);
      expect([await logsOf(kind, short), await logsOf(kind, plain)]).toEqual([[], []]);
    },
  );

  const keepsAll = { ARPEGGIO_KEEP_LOGS: 'All' };
  test.each<Kind>([
    { name: 'killed-typescript', env: keepsAll },
    { name: 'killed-celery', env: keepsAll, celery: { pool: 'threads' } },
  ])(
    'keeps the last log lines of a process that was killed, and optionally the log of a successful task: $name',
    async (kind) => {
      const first = await start(kind);
      const good = await send(kind, 'linger');
      await untilKept(kind, good, 'Succeeded');
      const id = await send(kind, 'die');
      await until(() => expect(first.hasEnded()).toBe(true));
      await start(kind);
      await until(async () => expect((await logsOf(kind, id))[0]?.state).toBe('Lost'));
      expect((await logsOf(kind, id))[0]?.text).toMatch(allLines(id));
      await untilKept(kind, good, 'Succeeded');
    },
  );

  test.each<Kind & { readonly end: string }>([
    { name: 'lost-thread', end: 'exit' },
    { name: 'lost-child', end: 'die', celery: {} },
  ])(
    'keeps the log of a thread or child process that died, and stores results while Redis refuses logs: $name',
    async (kind) => {
      // All keys but those of logs. The name of Celery's queue for replies is random, and may begin with an `a`.
      const { keyPrefix, resultKeyPrefix } = redis.connection();
      const allButLogs = ['[^a]*', 'a[^r]*', 'arp:[^l]*', 'arp:l[^o]*'].map((keys) => `~${resultKeyPrefix}${keys}`);
      const rights = ['on', '>pw', '&*', '+@all', '~open:*', `~${keyPrefix}*`, ...allButLogs];
      await client.call('ACL', 'SETUSER', kind.name, ...rights);
      const asAccount = realisticConnection(withAccount(redis.url(), `${kind.name}:pw`));
      const worker = await start(kind, { ...asAccount, resultKeyPrefix });
      const bad = await send(kind, 'fail');
      await untilResult(bad, 'FAILURE');
      await until(() => expect(worker.output()).toContain('task logs could not be stored'));
      await untilResult(await send(kind, 'return'), 'SUCCESS');
      await client.call('ACL', 'SETUSER', kind.name, '~*');
      const id = await send(kind, kind.end);
      await until(async () => expect((await logsOf(kind, id))[0]?.state).toBe('Lost'));
      expect((await logsOf(kind, id))[0]?.text).toMatch(allLines(id));
      await untilKept(kind, bad, 'Failed');
    },
  );

  const keepsNone = { ARPEGGIO_KEEP_LOGS: 'None' };
  test.each<Kind>([
    { name: 'off-typescript', env: keepsNone },
    { name: 'off-celery', env: keepsNone, celery: { pool: 'solo', concurrency: 1 } },
  ])('stores no task logs if its WorkerPool disables log storage: $name', async (kind) => {
    const worker = await start(kind);
    await untilResult(await send(kind, 'fail'), 'FAILURE');
    await worker.stop();
    expect(await redis.resultKeys().keys(`arp:logs:${kind.name}:*`)).toEqual([]);
  });
});

test.concurrent.each<Kind>([{ name: 'live-typescript' }, { name: 'live-celery', celery: {} }])(
  "`kubectl arpeggio logs` shows a stored log beside its pod's log only if it has further lines: $name",
  async (kind) => {
    const worker = await start(kind);
    const id = await send(kind, 'fail');
    const [log] = (await untilKept(kind, id, 'Failed')) as [StoredLog];
    const isAdded = (isAll: boolean): boolean => {
      const parser = new TaskLogSelector(log.pod, { run: '0'.repeat(12), given: new Map([[id, 0]]), isAll });
      const shown = new ShownLines();
      // A printed line is attributed to the task if it has the task's id, which a real task does not print.
      const lines = worker
        .output()
        .split('\n')
        .flatMap((text) => parser.read(`time ${text}`) ?? []);
      for (const line of lines) if (isAll || !line.text.includes(`printed ${id}`)) shown.record(line);
      return shown.lacks({ ...log, taskId: id, truncated: false } as unknown as TaskLogFields);
    };
    await until(() => expect(isAdded(true)).toBe(false));
    expect(isAdded(false)).toBe(true);
    await worker.stop();
  },
);
