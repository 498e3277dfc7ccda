import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { ignoredResultsHeader } from '#core/runs/worker-driven/step-claim.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { chain as chainOf, chord, Client, group, TaskFailed } from '../../../sdk/client-api.ts';
import { withBroker } from '../../support/connection.ts';
import {
  call,
  chain,
  messageOf,
  nameOf,
  runKinds,
  canvasClientIn,
  type RunKind,
  type CanvasTestClient,
} from '../../support/runs/canvas-client.ts';
import { objectPath } from '../../support/kubernetes/conditions.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { rabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { runMessage } from '../../support/runs/sent-canvas.ts';
import { startTraceCollector, type TraceCollector } from '../../support/servers/trace-collector.ts';
import { openLabOnRedis, type LabOnRedis } from '../../support/workflow-lab.ts';

const redis = redisFixture();
const rabbit = rabbitFixture();
const collectorVariable = 'OTEL_EXPORTER_OTLP_ENDPOINT';
let collector: TraceCollector;
let lab: LabOnRedis;
let operator: RunningOperator;
let site: CanvasTestClient;

async function operate(more = {}): Promise<void> {
  const environment = { ARPEGGIO_LOG_LEVEL: 'error', ARPEGGIO_METRICS_PORT: '0', ...more };
  operator = await startTestOperator(lab.chart, {
    environment: { ...environment, [collectorVariable]: collector.endpoint },
  });
}

async function changeLeader(): Promise<void> {
  await operator.stop();
  await operate();
}

beforeAll(async () => {
  collector = await startTraceCollector();
  lab = await openLabOnRedis('small', redis.connection());
  // The exporter reads this from the environment of its process.
  process.env[collectorVariable] = collector.endpoint;
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  const queues = ['crowded', 'leaky', 'spoiled', 'going'];
  for (const queue of queues) await lab.space.create('TaskQueue', queue, {});
  for (const queue of queues) await lab.space.create('WorkerPool', queue, { queues: [queue], replicas: 0 });
  site = await canvasClientIn(lab, 'small', lab.connection);
  await operate();
  await site.letWorkersDrive('default', 'nobody', ...queues);
  lab.open('open');
});

afterAll(async () => {
  Reflect.deleteProperty(process.env, collectorVariable);
  await operator.stop();
  await Promise.all([lab.stop(), collector.stop()]);
});

const alone = (signature: object): object => ({ ...signature, immutable: true });
const statusOf = async (id: string) => (await site.store.read(nameOf(id)))?.status;
const queueStatus = async (name: string) =>
  ((await lab.cluster.api.expect('GET', objectPath('TaskQueue', 'small', name))) as TaskQueue).status;

/** Sends a chain that begins at a gate, and opens that when the run is known to be worker-driven. */
async function sendSmall(steps: readonly object[], meanwhile?: () => Promise<unknown>): Promise<string> {
  const gate = randomUUID();
  const id = await site.send(chain(call('gate', gate), ...steps));
  await lab.untilCalled(gate);
  await meanwhile?.();
  expect(await site.kindOf(id)).toBe('small');
  lab.open(gate);
  return id;
}

describe('a canvas whose workers send each next task themselves has the same metrics and traces as one that the operator drives', () => {
  async function counts(): Promise<ReadonlyMap<string, number>> {
    const text = await (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
    const series =
      /^(arpeggio_(?:tasks_total|engine_dispatch_total|(?:task|workflow_duration)_seconds_count)\S*) (\d+)$/gm;
    return new Map([...text.matchAll(series)].map(([, name = '', count]) => [name, Number(count)]));
  }

  async function toldOf(kind: RunKind, last: string, isPromoted: boolean) {
    const before = await counts();
    const first = randomUUID();
    const second = randomUUID();
    const id = await site.send(chain(call('gate', first), call(last, second, { countdown: 0.2 })), { kind });
    await expect.poll(() => site.tasksOf(id)).toEqual(['Running']);
    const { metadata } = (await site.store.read(nameOf(id)))!;
    const seenAtMs = Date.now();
    expect(await site.kindOf(id)).toBe(kind);
    if (isPromoted) await site.store.requestChange(nameOf(id), 'Workflow');
    if (isPromoted) await expect.poll(() => site.kindOf(id)).toBeUndefined();
    lab.open(first);
    await lab.untilCalled(second, last === 'twice' ? 2 : 1);
    await expect.poll(() => site.tasksOf(id, metadata.uid)).toEqual(['Succeeded', 'Running']);
    lab.open(second);
    const spans = () => collector.spans.filter(({ traceId }) => traceId === metadata.uid.replaceAll('-', ''));
    await expect.poll(() => spans().map(({ name }) => name)).toContain(`workflow ${nameOf(id)}`);
    const grown = async () =>
      [...(await counts())]
        .map(([name, count]) => [name, count - (before.get(name) ?? 0)] as const)
        .filter(([, count]) => count > 0);
    await expect.poll(async () => (await grown()).join()).toContain('workflow_duration');
    const names = new Map(spans().map(({ spanId, name }) => [spanId, name.replace(id, 'ID')]));
    const [sent] = spans().filter(({ name }) => name === 'send gate');
    // The operator knows the clock of its Redis only roughly.
    expect(Number(sent?.startTimeUnixNano) / 1e6).toBeLessThan(seenAtMs + 100);
    return {
      metrics: Object.fromEntries(await grown()),
      spans: spans()
        .filter(({ name }) => !name.startsWith('wait before'))
        .map(({ spanId, parentSpanId = '', status }) =>
          [names.get(spanId), names.get(parentSpanId), status.code].join(),
        )
        .toSorted(),
    };
  }

  test.each([
    { how: 'succeeds after a retry by its worker', last: 'twice', isPromoted: false },
    { how: 'fails', last: 'doomed', isPromoted: false },
    { how: 'gets its Workflow while a task runs', last: 'gate', isPromoted: true },
  ])('when the canvas $how', async ({ last, isPromoted }) => {
    const usual = await toldOf('usual', last, isPromoted);
    expect(usual.metrics).toMatchObject({ 'arpeggio_task_seconds_count{namespace="small",queue="default"}': 2 });
    expect(await toldOf('small', last, isPromoted)).toEqual(usual);
  });
});

describe.concurrent('a canvas whose workers send each next task themselves', () => {
  const stands = [
    { is: 'queued', task: 'gate', options: { queue: 'crowded' }, state: 'Queued', calls: 0 },
    { is: 'scheduled', task: 'gate', options: { countdown: 3_600 }, state: 'Scheduled', calls: 0 },
    { is: 'running', task: 'gate', options: {}, state: 'Running', calls: 1 },
    { is: 'resting', task: 'later', options: {}, state: 'Retrying', calls: 1 },
  ];
  const rows = stands.flatMap((stand) => ['cancelled', 'revoked'].map((how) => ({ ...stand, how })));

  test.for(rows)(
    'can be $how while its task is $is, and runs no further task',
    async ({ task, options, state, calls, how }, { expect }) => {
      const gate = randomUUID();
      const next = randomUUID();
      const id = await site.send(chain(call(task, gate, options), call('gate', next)));
      await lab.untilCalled(gate, calls);
      await expect
        .poll(async () => [await site.kindOf(id), (await statusOf(id))?.steps?.[0]?.state])
        .toEqual(['small', state]);
      if (how === 'cancelled') await site.store.requestChange(nameOf(id), 'Cancel');
      else await site.revoke(id);
      await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'REVOKED' });
      await expect.poll(() => statusOf(id)).toMatchObject({ state: 'Cancelled', running: 0, held: 0 });
      expect([lab.calls(gate).length, lab.calls(next).length, await lab.isThere(nameOf(id))]).toEqual([
        calls,
        0,
        false,
      ]);
    },
  );

  test('ends when the client revokes a task that waits for its retry', async ({ expect }) => {
    const taskId = randomUUID();
    const id = await site.send(chain(call('later', 'rests', { task_id: taskId }), call('gate', 'after-rest')));
    await expect.poll(() => site.tasksOf(id)).toEqual(['Retrying']);
    expect(await site.kindOf(id)).toBe('small');
    await site.revoke(taskId);
    for (const each of [taskId, id]) await expect.poll(() => site.resultOf(each)).toMatchObject({ status: 'REVOKED' });
    expect(lab.calls('after-rest')).toEqual([]);
  });

  test("has a task's message sent again if the queue has lost it", async ({ expect }) => {
    const id = await sendSmall([call('gate', 'open', { queue: 'leaky' })]);
    await expect.poll(() => site.brokerKeys.del('leaky')).toBe(1);
    await expect.poll(() => site.brokerKeys.rpoplpush('leaky', 'default')).not.toBeNull();
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: 'open' });
  });

  test('is handed over to the operator when the TaskQueue of one of its later tasks is deleted', async ({ expect }) => {
    const id = await site.send(
      chain(call('gate', 'open', { countdown: 3_600 }), call('gate', 'open', { queue: 'going' })),
    );
    await expect.poll(() => site.tasksOf(id)).toEqual(['Scheduled']);
    expect(await site.kindOf(id)).toBe('small');
    await lab.cluster.api.expect('DELETE', objectPath('TaskQueue', 'small', 'going'));
    await expect.poll(() => site.kindOf(id)).toBe('usual');
  });

  test('sends the next task once when a task is delivered twice', async ({ expect }) => {
    const id = await sendSmall([call('gate', 'open', { queue: 'crowded', priority: 3 }), call('gate', 'successor')]);
    const list = 'crowded\x06\x163';
    await expect.poll(() => site.brokerKeys.llen(list)).toBe(1);
    const message = (await site.brokerKeys.lindex(list, 0)) ?? '';
    await site.brokerKeys.rpoplpush(list, 'default');
    await lab.untilCalled('successor');
    const { id: taskId } = (JSON.parse(message) as { headers: { id: string } }).headers;
    await site.brokerKeys.lpush('default', message);
    await expect.poll(() => lab.calls('open').filter((each) => each === taskId)).toHaveLength(2);
    lab.open('successor');
    await expect.poll(() => site.hasEndedSmall(id)).toBe(true);
    expect(lab.calls('successor')).toHaveLength(1);
  });

  test('leaves as many stored results as plain Celery, and none for tasks with `ignore_result`', async ({ expect }) => {
    const ids = [randomUUID(), randomUUID(), randomUUID()];
    const id = randomUUID();
    const steps = ids.map((task_id) => call('gate', 'open', { task_id }));
    const headers = new Map([[ignoredResultsHeader, stringifyJson(ids.slice(0, 1))]]);
    await site.brokerKeys.lpush(
      'patient',
      runMessage(chain(...steps), { id, queue: 'patient', ignoreResult: true, headers }),
    );
    await expect.poll(() => site.hasEndedSmall(id)).toBe(true);
    const run = (await statusOf(id))?.run ?? '';
    const keysOfRun = () => site.resultKeys.keys(`celery-task-meta-${run.slice(0, 8)}-${run.slice(8)}-*`);
    // A worker also stores a note about a task that takes more than a second. That expires after 15 seconds.
    const encoded = (await keysOfRun()).filter((key) => decodeTaskId(key.slice(-36))?.kind !== 'Record');
    const kept = await Promise.all([...ids, id].map(async (each) => (await site.resultOf(each)).status));
    expect([encoded, kept]).toEqual([[], [undefined, 'SUCCESS', 'SUCCESS', undefined]]);
    await expect.poll(keysOfRun).toEqual([]);
  });

  test("does not block other canvases while its queue's Redis key has the wrong type, and finishes once that key is removed", async ({
    expect,
  }) => {
    const id = await sendSmall([call('gate', 'open', { queue: 'spoiled' })], () =>
      site.brokerKeys.set('spoiled', 'text'),
    );
    await expect.poll(() => site.brokerKeys.exists('arp:dead:default', 'arp:dead:spoiled')).toBe(1);
    const other = await site.send(call('gate', 'open'));
    await expect.poll(() => site.hasEndedSmall(other)).toBe(true);
    await site.brokerKeys.del('spoiled');
    await expect.poll(() => site.brokerKeys.rpoplpush('spoiled', 'default')).not.toBeNull();
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS' });
  });

  test('runs its errback once when it fails, and a retry repeats only the failed tasks', async ({ expect }) => {
    lab.open('told');
    const errback = { link_error: [alone(call('gate', 'told'))] };
    const id = await sendSmall([call('gate', 'told'), call('fickle', 'mended', errback)]);
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'FAILURE', result: { exc_type: 'RangeError' } });
    await expect.poll(() => lab.isThere(nameOf(id))).toBe(true);
    await lab.untilState(nameOf(id), 'Failed');
    lab.open('mended');
    await lab.patch(nameOf(id), { retryFailed: 1 });
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: 'mended' });
    expect([lab.calls('told').length, lab.calls('mended').length]).toEqual([2, 2]);
  });

  test.for([20_000, 3_000_000])('passes a result of %i bytes to the next task', async (bytes, { expect }) => {
    const id = await sendSmall([alone({ task: 'large', args: [bytes] }), { task: 'measure' }]);
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: [bytes] });
  });
});

test("a client's canvas fails when one of its tasks exceeds its time limit", async () => {
  const id = await sendSmall([call('gate', 'never', { time_limit: 1 })]);
  await expect
    .poll(() => site.resultOf(id))
    .toMatchObject({ status: 'FAILURE', result: { exc_type: 'TimeLimitExceeded' } });
});

test('a chain that the workers run without the operator keeps its countdown and finishes normally across a change of operator leader', async () => {
  const sentAtMs = Date.now();
  const id = await site.send(chain(call('gate', 'open', { countdown: 3 }), call('gate', 'counted')));
  await expect.poll(() => site.kindOf(id)).toBe('small');
  await changeLeader();
  await lab.untilCalled('counted');
  expect(Date.now() - sentAtMs).toBeGreaterThanOrEqual(3_000);
  lab.open('counted');
  await expect.poll(() => site.hasEndedSmall(id)).toBe(true);
  expect(lab.calls('counted')).toHaveLength(1);
});

test('a new operator leader notices that a task began to wait for its retry while no operator ran', async () => {
  const ids = await Promise.all(
    runKinds.map((kind) => site.send(call('later', 'unheard', { queue: 'nobody' }), { kind })),
  );
  await expect.poll(() => site.brokerKeys.llen('nobody')).toBe(2);
  await operator.stop();
  for (const _ of ids) await site.brokerKeys.rpoplpush('nobody', 'default');
  await lab.untilCalled('unheard', 2);
  for (const taskId of lab.calls('unheard')) await site.untilEnd(taskId, 'RETRY');
  await operate();
  await expect.poll(() => Promise.all(ids.map((id) => site.tasksOf(id)))).toEqual([['Retrying'], ['Retrying']]);
  expect(await Promise.all(ids.map(site.kindOf))).toEqual(runKinds);
});

test("after Redis loses a canvas's state, the workers finish the canvas as plain Celery would", async () => {
  const id = await site.send(chain(call('gate', 'wiped'), call('gate', 'open')));
  await lab.untilCalled('wiped');
  await site.resultKeys.del(await site.resultKeys.keys('arp:canvas:*'));
  lab.open('wiped');
  await site.untilEnd(id, 'SUCCESS');
  expect([lab.calls('wiped').length, await site.kindOf(id)]).toEqual([1, undefined]);
});

type Gate = (...args: unknown[]) => string;

/** Waits until the two members of a group have succeeded, and makes that look an hour old. */
async function backdateClaims({ resultKeys: client }: CanvasTestClient, id: string): Promise<void> {
  const [index = ''] = await client.keys('*arp:objectless:*:records');
  const [key = ''] = await client.keys(`*arp:canvas:${await client.hget(index, nameOf(id))}`);
  await expect.poll(() => client.hget(key, 'done')).toBe('2');
  const claim = `Succeeded ${Date.now() - 3_600_000}`;
  await client.hset(key, { 1: claim, 2: claim });
}

/** Sends chains and chords with the TypeScript client while no operator runs, and looks at them when one has returned. */
async function runWithoutOperator(
  options: { broker: string; results: string },
  there: CanvasTestClient,
): Promise<void> {
  const client = new Client({ ...options, canvasQueue: 'patient' });
  const gate = client.task<Gate>('gate');
  const fickle = client.task<Gate>('fickle');
  const never = randomUUID();
  const rules = async () =>
    there.brokerKeys.hget((await there.brokerKeys.keys('*arp:traffic:direct:patient'))[0] ?? '', 'routes');
  await expect.poll(rules).toContain('"fickle"');
  await operator.stop();
  try {
    const sent = [
      await chainOf(gate.s('open'), gate.s('open'), fickle.s('open')).delay(),
      await chainOf(gate.s('open'), chord([gate.s('open'), fickle.s('open')], gate.s('open'))).delay(),
      await chord([gate.s('open'), gate.s('open')], gate.s('open')).delay(),
    ];
    expect(await Promise.all(sent.map((each) => each.get({ timeout: 60 })))).toEqual(['open', 'open', 'open']);
    expect(await sent[0]?.children).toHaveLength(3);
    const failed = await chainOf(gate.s('open'), fickle.s(never), gate.s('open')).delay();
    await expect(failed.get({ timeout: 60 })).rejects.toThrow(TaskFailed);
    const held = randomUUID();
    const after = randomUUID();
    const revoked = await chainOf(gate.s(held), gate.s(after)).delay();
    await lab.untilCalled(held);
    await revoked.revoke();
    lab.open(held);
    const joined = await group(gate.s('open'), fickle.s('open')).delay();
    const old = await group(gate.s('open'), client.task<(bytes: number) => string>('large').s(100_000)).delay();
    await backdateClaims(there, old.id);

    await operate();
    expect((await old.get({ timeout: 60 })).map(({ length }) => length)).toEqual([4, 100_000]);
    expect(await joined.get({ timeout: 60 })).toEqual(['open', 'open']);
    for (const { id } of [...sent, joined]) await expect.poll(() => there.hasEndedSmall(id)).toBe(true);
    expect((await there.store.read(nameOf(sent[1]?.id ?? '')))?.status).toMatchObject({ state: 'Succeeded', done: 4 });
    await there.untilEnd(revoked.id, 'REVOKED');
    await expect
      .poll(
        async () => (await there.objects()).find(({ metadata }) => metadata.name === nameOf(failed.id))?.status?.state,
      )
      .toBe('Failed');
    expect([lab.calls(never).length, lab.calls(after)]).toEqual([1, []]);
  } finally {
    await client.close();
  }
}

test('chains and chords of a client finish while no operator runs', () => runWithoutOperator(redis.connection(), site));

test("canvases beyond the operator's memory capacity wait in Redis, and do not block canvases for another queue", async () => {
  await operator.stop();
  await operate({ ARPEGGIO_MEMORY_BYTES: String(128 * 1024 * 1024) });
  for (const queue of ['stuck', 'served']) await lab.space.create('TaskQueue', queue, {});
  await expect.poll(() => queueStatus('served')).toHaveProperty('conditions');
  const ids = await Promise.all(
    Array.from({ length: 1_150 }, () => site.send(call('gate', 'open', { queue: 'stuck' }))),
  );
  await expect.poll(() => site.brokerKeys.llen('patient')).toBe(0);
  await expect.poll(() => site.kindOf(ids.at(-1) ?? '')).toBe('small');
  const other = await site.send(call('gate', 'open', { queue: 'served' }));
  await expect.poll(() => site.brokerKeys.rpoplpush('served', 'default')).not.toBeNull();
  await site.untilEnd(other, 'SUCCESS');
  const worker = await lab.startWorker({ queues: 'stuck', podUid: 'stuck', concurrency: 16 });
  await site.untilEnd(ids.at(-1) ?? '', 'SUCCESS').finally(() => worker.stop('SIGKILL'));
});

test('on RabbitMQ, canvases whose workers send each next task themselves keep running through a change of operator leader, and can be cancelled', async () => {
  const space = await openTestNamespace(lab.cluster.api, 'small-rabbit', withBroker(redis.connection(1), rabbit.url));
  await space.create('TaskQueue', 'default', {});
  await space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  const there = await canvasClientIn(lab, 'small-rabbit', withBroker(redis.connection(1), rabbit.url));
  const worker = await lab.startWorker({
    connection: withBroker(redis.connection(1), rabbit.url),
    podUid: 'rabbit',
  });
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  try {
    await space.create('WorkerPool', 'default', { queues: ['default'], replicas: 0 });
    await there.letWorkersDrive('default');
    await expect.poll(async () => (await transport.waiting(['patient'])).get('patient')).toBe(0);
    const id = randomUUID();
    const other = randomUUID();
    const steps = [call('gate', 'amqp'), call('twice', 'amqp-twice'), call('gate', 'open', { countdown: 0.2 })];
    const texts = [
      messageOf(chain(...steps), 'patient', id),
      messageOf(call('gate', 'amqp-stopped'), 'patient', other),
    ];
    await transport.publish(texts.map((text) => ({ queue: 'patient', priority: 0, text })));
    await expect.poll(() => there.tasksOf(id)).toEqual(['Running']);
    await expect.poll(() => there.tasksOf(other)).toEqual(['Running']);
    await changeLeader();
    for (const gate of ['amqp', 'amqp-twice']) lab.open(gate);
    await expect.poll(() => there.hasEndedSmall(id)).toBe(true);
    expect(await there.kindOf(other)).toBe('small');
    await there.store.requestChange(nameOf(other), 'Cancel');
    await there.untilEnd(other, 'REVOKED');
    expect(['amqp', 'amqp-twice', 'amqp-stopped'].map((gate) => lab.calls(gate).length)).toEqual([1, 2, 1]);
    await runWithoutOperator(withBroker(redis.connection(1), rabbit.url), there);
  } finally {
    await Promise.all([worker.stop('SIGKILL'), transport.close()]);
  }
});
