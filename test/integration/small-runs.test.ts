import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { controlExchange, encodeControlRequest, revokeRequest } from '#core/celery/control-message.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp-transport.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import { call, chain, messageOf, nameOf, runKinds, siteIn, type RunKind, type Site } from '../support/canvas-site.ts';
import { objectPath } from '../support/conditions.ts';
import { openTestNamespace } from '../support/namespace.ts';
import { startTestOperator } from '../support/operator.ts';
import { rabbitOfFile } from '../support/rabbitmq.ts';
import { redisOfFile } from '../support/redis-of-file.ts';
import { startTraceCollector, type TraceCollector } from '../support/trace-collector.ts';
import { openLabOnRedis, type LabOnRedis } from '../support/workflow-lab.ts';

const [redis, rabbit] = [redisOfFile(), rabbitOfFile()];
const collectorVariable = 'OTEL_EXPORTER_OTLP_ENDPOINT';
let collector: TraceCollector;
let lab: LabOnRedis;
let operator: RunningOperator;
let site: Site;

async function operate(): Promise<void> {
  const environment = { ARPEGGIO_LOG_LEVEL: 'error', ARPEGGIO_METRICS_PORT: '0' };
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
  lab = await openLabOnRedis('small', { url: redis.url(), stop: () => Promise.resolve() });
  // The exporter reads this from the environment of its process.
  process.env[collectorVariable] = collector.endpoint;
  await lab.space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  for (const queue of ['crowded', 'leaky', 'spoiled', 'to']) await lab.space.create('TaskQueue', queue, {});
  await lab.space.create('TaskQueue', 'from', { routes: ['routed'] });
  site = await siteIn(lab, 'small', redis.client());
  await operate();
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

/** Sends a chain that begins at a gate, and opens that when the run is known to be small. */
async function sendSmall(steps: readonly object[], meanwhile?: () => Promise<unknown>): Promise<string> {
  const gate = randomUUID();
  const id = await site.send(chain(call('gate', gate), ...steps));
  await lab.untilCalled(gate);
  await meanwhile?.();
  expect(await site.kindOf(id)).toBe('small');
  lab.open(gate);
  return id;
}

describe('metrics and traces equal those of a usual run', () => {
  async function counts(): Promise<ReadonlyMap<string, number>> {
    const text = await (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
    const series =
      /^(arpeggio_(?:tasks_total|engine_dispatch_total|(?:task|task_run|task_wait|workflow_duration)_seconds_count)\S*) (\d+)$/gm;
    return new Map([...text.matchAll(series)].map(([, name = '', count]) => [name, Number(count)]));
  }

  async function toldOf(kind: RunKind, last: string, isPromoted: boolean) {
    const [before, first, second] = [await counts(), randomUUID(), randomUUID()];
    const id = await site.send(chain(call('gate', first), call(last, second, { countdown: 0.2 })), { kind });
    await expect.poll(() => site.tasksOf(id)).toEqual(['Running']);
    const [{ metadata }, seenAtMs] = [(await site.store.read(nameOf(id)))!, Date.now()];
    expect(await site.kindOf(id)).toBe(kind);
    if (isPromoted) await site.store.ask(nameOf(id), 'Workflow');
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
  ])('that $how', async ({ last, isPromoted }) => {
    const usual = await toldOf('usual', last, isPromoted);
    expect(usual.metrics).toMatchObject({ 'arpeggio_task_run_seconds_count{namespace="small",queue="default"}': 2 });
    expect(await toldOf('small', last, isPromoted)).toEqual(usual);
  });
});

describe.concurrent('a small run', () => {
  beforeAll(async () => {
    // The window lets so many messages into a queue without workers.
    for (let sent = 0; sent < 64; sent += 1) await site.send(call('gate', 'open', { queue: 'crowded' }));
    await until('the queue is full', 90_000, async () => (await site.client.llen('crowded')) === 64);
  });

  const stands = [
    { is: 'held', task: 'gate', options: { queue: 'crowded' }, state: 'Held', calls: 0 },
    { is: 'scheduled', task: 'gate', options: { countdown: 3_600 }, state: 'Scheduled', calls: 0 },
    { is: 'running', task: 'gate', options: {}, state: 'Running', calls: 1 },
    { is: 'resting', task: 'later', options: {}, state: 'Retrying', calls: 1 },
  ];
  const rows = stands.flatMap((stand) => ['cancelled', 'revoked'].map((how) => ({ ...stand, how })));

  test.for(rows)('is $how while its task is $is', async ({ task, options, state, calls, how }, { expect }) => {
    const [gate, next] = [randomUUID(), randomUUID()];
    const id = await site.send(chain(call(task, gate, options), call('gate', next)));
    await lab.untilCalled(gate, calls);
    await expect
      .poll(async () => [await site.kindOf(id), (await statusOf(id))?.steps?.[0]?.state])
      .toEqual(['small', state]);
    if (how === 'cancelled') await site.store.ask(nameOf(id), 'Cancel');
    else await site.client.publish(`/0.${controlExchange}`, encodeControlRequest(revokeRequest([id]), 'tag'));
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'REVOKED' });
    await expect.poll(() => statusOf(id)).toMatchObject({ state: 'Cancelled', running: 0, held: 0 });
    expect([lab.calls(gate).length, lab.calls(next).length, await lab.isThere(nameOf(id))]).toEqual([calls, 0, false]);
  });

  test('ends when the client revokes its task that rests', async ({ expect }) => {
    const taskId = randomUUID();
    const id = await site.send(chain(call('later', 'rests', { task_id: taskId }), call('gate', 'after-rest')));
    await expect.poll(() => site.tasksOf(id)).toEqual(['Retrying']);
    expect(await site.kindOf(id)).toBe('small');
    await site.client.publish(`/0.${controlExchange}`, encodeControlRequest(revokeRequest([taskId]), 'tag'));
    for (const each of [taskId, id]) await expect.poll(() => site.resultOf(each)).toMatchObject({ status: 'REVOKED' });
    expect(lab.calls('after-rest')).toEqual([]);
  });

  test('sends a message again that its queue has lost', async ({ expect }) => {
    const id = await sendSmall([call('gate', 'open', { queue: 'leaky' })]);
    await expect.poll(() => site.client.del('leaky')).toBe(1);
    await expect.poll(() => site.client.rpoplpush('leaky', 'default')).not.toBeNull();
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: 'open' });
  });

  test('follows a route that has changed, and goes to the engine when it has none', async ({ expect }) => {
    const reroute = async (): Promise<void> => {
      for (const [name, routes] of Object.entries({ from: [], to: ['routed'] })) {
        await lab.cluster.api.call(
          'PATCH',
          objectPath('TaskQueue', 'small', name),
          { spec: { routes } },
          'application/merge-patch+json',
        );
        await expect.poll(() => queueStatus(name)).toMatchObject({ observedGeneration: 2 });
      }
    };
    const id = await sendSmall([call('routed', 'open')], reroute);
    await expect.poll(() => site.client.llen('to')).toBe(1);
    expect([await site.client.llen('from'), await site.kindOf(id)]).toEqual([0, 'small']);

    const later = await site.send(call('gate', 'open', { queue: 'from', countdown: 3_600 }));
    await expect.poll(() => site.tasksOf(later)).toEqual(['Scheduled']);
    expect(await site.kindOf(later)).toBe('small');
    await lab.cluster.api.expect('DELETE', objectPath('TaskQueue', 'small', 'from'));
    await expect.poll(() => site.kindOf(later)).toBe('usual');
  });

  test('waits for a queue whose key has the wrong type, and holds up no other', async ({ expect }) => {
    const id = await sendSmall([call('gate', 'open', { queue: 'spoiled' })], () => site.client.set('spoiled', 'text'));
    await expect.poll(async () => (await statusOf(id))?.conditions?.[0]?.message).toContain('WRONGTYPE');
    const other = await site.send(call('gate', 'open'));
    await expect.poll(() => site.hasEndedSmall(other)).toBe(true);
    await site.client.del('spoiled');
    await expect.poll(() => site.client.rpoplpush('spoiled', 'default')).not.toBeNull();
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS' });
  });

  test('that fails runs its errback once, and its retry repeats only what failed', async ({ expect }) => {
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

  test.for([20_000, 3_000_000])('passes a result of %i bytes on', async (bytes, { expect }) => {
    const id = await sendSmall([alone({ task: 'large', args: [bytes] }), { task: 'measure' }]);
    await expect.poll(() => site.resultOf(id)).toMatchObject({ status: 'SUCCESS', result: [bytes] });
  });
});

test('a small run fails when its task is over its time limit', async () => {
  const id = await sendSmall([call('gate', 'never', { time_limit: 1 })]);
  await expect
    .poll(() => site.resultOf(id))
    .toMatchObject({ status: 'FAILURE', result: { exc_type: 'TimeLimitExceeded' } });
});

test('a countdown lasts across a change of leader, and its run stays small', async () => {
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

test('the next leader finds that a task has begun to rest meanwhile', async () => {
  const ids = await Promise.all(
    runKinds.map((kind) => site.send(call('later', 'unheard', { queue: 'nobody' }), { kind })),
  );
  await expect.poll(() => site.client.llen('nobody')).toBe(2);
  await operator.stop();
  for (const _ of ids) await site.client.rpoplpush('nobody', 'default');
  await lab.untilCalled('unheard', 2);
  for (const taskId of lab.calls('unheard')) await site.untilEnd(taskId, 'RETRY');
  await operate();
  await expect.poll(() => Promise.all(ids.map((id) => site.tasksOf(id)))).toEqual([['Retrying'], ['Retrying']]);
  expect(await Promise.all(ids.map(site.kindOf))).toEqual(runKinds);
});

describe('with held and scheduled tasks', () => {
  const replicasOf = async (pool: string): Promise<number | undefined> => {
    const { body } = await lab.cluster.api.call('GET', `/apis/apps/v1/namespaces/small/deployments/${pool}`);
    return (body as { spec?: { replicas: number } }).spec?.replicas;
  };
  const ids: string[] = [];

  test('a pool grows from nothing, and the next leader sees the same demand', async () => {
    await lab.space.create('TaskQueue', 'idle', {});
    // No node has such a disk, so the pool gets no slots that would let more be sent.
    const autoscaling = { maxReplicas: 100, tasksPerSlot: 5, scaleDownDelay: '1s' };
    await lab.space.create('WorkerPool', 'idle', {
      queues: ['idle'],
      concurrency: 4,
      autoscaling,
      nodeSelector: { disk: 'none' },
    });
    await expect.poll(() => replicasOf('idle')).toBe(0);
    const reminder = () => site.send(call('gate', 'open', { queue: 'idle', countdown: 3_600 }));
    for (let sent = 0; sent < 100; sent += 1) ids.push(await site.send(call('gate', 'open', { queue: 'idle' })));
    ids.push(await reminder());
    await expect.poll(() => queueStatus('idle')).toMatchObject({ waiting: 64, held: 36, scheduled: 1 });
    await expect.poll(() => replicasOf('idle')).toBe(5);

    await changeLeader();
    ids.push(await site.send(call('gate', 'open', { queue: 'idle' })), await reminder());
    await expect.poll(() => queueStatus('idle')).toMatchObject({ waiting: 64, held: 37, scheduled: 2 });
    await expect.poll(() => replicasOf('idle')).toBe(6);
    expect(new Set(await Promise.all(ids.map(site.kindOf)))).toEqual(new Set(['small']));
  });

  test('a loss of data costs nothing, and what was sent is sent again', async () => {
    const running = await site.send(chain(call('gate', 'open'), call('gate', 'wiped')));
    await expect.poll(() => site.tasksOf(running)).toEqual(['Succeeded', 'Running']);
    expect(await site.kindOf(running)).toBe('small');
    await site.client.flushdb();
    const kinds = async () => Object.groupBy(await Promise.all(ids.map(site.kindOf)), String);
    await expect.poll(kinds).toMatchObject({ usual: { length: 64 }, small: { length: 39 } });
    await expect.poll(() => statusOf(running)).toMatchObject({ lost: { times: 1 } });
    lab.open('wiped');
    await site.untilEnd(running, 'SUCCESS');
    await expect
      .poll(async () => (await site.client.rpoplpush('idle', 'default'), (await site.store.counts()).Succeeded), {
        interval: 1,
      })
      .toBe(102);
    await expect.poll(() => queueStatus('idle')).toMatchObject({ scheduled: 2 });
  });
});

test('on RabbitMQ a run stays small through a retry and a change of leader, and another is cancelled', async () => {
  const space = await openTestNamespace(lab.cluster.api, 'small-rabbit', redis.url(1), { broker: rabbit.url });
  await space.create('TaskQueue', 'default', {});
  await space.create('TaskQueue', 'patient', { canvases: { workflowAfter: '1h' } });
  const there = await siteIn(lab, 'small-rabbit', redis.client({ db: 1 }));
  const worker = await lab.startWorker({
    url: rabbit.url,
    podUid: 'rabbit',
    env: { ARPEGGIO_RESULTS_URL: redis.url(1) },
  });
  const transport = openAmqp({ address: rabbit.address, name: 'test' });
  try {
    await expect.poll(async () => (await transport.waiting(['patient'])).get('patient')).toBe(0);
    const [id, other] = [randomUUID(), randomUUID()];
    const steps = [call('gate', 'amqp'), call('twice', 'amqp-twice'), call('gate', 'open', { countdown: 0.2 })];
    const texts = [
      messageOf(chain(...steps), 'patient', id),
      messageOf(call('gate', 'amqp-stopped'), 'patient', other),
    ];
    await transport.publish(texts.map((text) => ({ queue: 'patient', priority: 0, text })));
    await expect.poll(() => there.tasksOf(id)).toEqual(['Running']);
    await expect.poll(() => there.tasksOf(other)).toEqual(['Running']);
    // A run whose message may be unconfirmed would go to the engine.
    const records = () => there.store.readSmall([nameOf(id), nameOf(other)]);
    await expect
      .poll(async () => (await records()).map((each) => each?.state.includes('"outbox"')))
      .toEqual([false, false]);
    await changeLeader();
    for (const gate of ['amqp', 'amqp-twice']) lab.open(gate);
    await expect.poll(() => there.hasEndedSmall(id)).toBe(true);
    expect(await there.kindOf(other)).toBe('small');
    await there.store.ask(nameOf(other), 'Cancel');
    await there.untilEnd(other, 'REVOKED');
    expect(['amqp', 'amqp-twice', 'amqp-stopped'].map((gate) => lab.calls(gate).length)).toEqual([1, 2, 1]);
  } finally {
    await Promise.all([worker.stop('SIGKILL'), transport.close()]);
  }
});
