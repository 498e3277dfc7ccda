/**
 * Each function here brings something that format 10 added into the state in which it is recorded. Only the test serves
 * the queue `later`, and no worker ever serves `nobody`. `failing-release-stages.ts` has the held calls.
 */
import { connect } from 'amqplib';
import { until } from '../../tools/cluster/kube-api.ts';
import { callRedis } from '../support/redis/call.ts';
import { podOf } from './celery-container.ts';
import { booksOf, type ConnectionLab } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { createQueues } from './feature-stages.ts';
import { begin, untilKey, untilStatusHas, waitsAfter } from './format-3-stages.ts';
import { celeryApp } from './format-5-lab.ts';
import { createNativeDeployment, createPool, serveImage } from './format-9-stages.ts';
import type { ReleasedParts } from './released-parts.ts';
import { dataApiPath, listedByDataApi } from './shown-by-data-api.ts';

const patience = 120_000;

/** The task ids of the sent canvases. The first run of each is named `canvas-<id>`. */
export const canvasIds = {
  live: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c01',
  ended: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02',
} as const;

/** What the data API is asked for. */
export const shownPaths = [
  ...['pastworkflows', 'deadletters', 'queuedtasks', 'cacheentries', 'celeryjobs/after-dropped'],
  ...Object.values(canvasIds).map((id) => `unsealedworkflows/canvas-${id}`),
];

/** The interval of the schedule. The recording is moved by a multiple of it, so that its times stay times of the rule. */
export const scheduleSeconds = 5;

/** The `cache` of each cached step, by the gate that the step calls. */
export const cacheRules = {
  versioned: { ttl: '12h', version: '1' },
  'any-release': { ttl: '12h', sameImage: false },
  'same-release': { ttl: '12h' },
} as const;

export async function queuesAndPools(lab: ConnectionLab): Promise<void> {
  await createQueues(lab, 'arpeggio', { later: {} });
  await lab.space.create('TaskQueue', 'canvases', { canvases: {} });
  const keyed = { perKey: { key: 'headers.tenant', maxInFlight: 1 } };
  await createQueues(lab, 'rabbit', { delayed: {}, trusting: { etaWaitsIn: 'Redis' }, keyed, members: {} });
  for (const name of ['canvases', 'delayed', 'trusting', 'keyed', 'members'])
    await untilStatusHas(lab, 'TaskQueue', name, /"True"/);
}

/** Sends a chain whose last two steps run in this queue. Its result is `[[3, 'secret'], word]`. */
export async function sendCanvas(lab: ConnectionLab, id: string, queue: string, word: string): Promise<void> {
  const steps = [
    "app.signature('add', [1, 2], queue='default')",
    ...['secret', word].map((text) => `app.signature('echo', ['${text}'], queue='${queue}')`),
  ];
  const send = `app.send_task('arpeggio.run', [${steps.join(' | ')}], queue='canvases', task_id='${id}')`;
  await lab.client('arpeggio', send);
}

/** One sealed Workflow waits for its second step. Two others have ended, and have the same task id. */
export async function sealedRuns(lab: ConnectionLab): Promise<void> {
  const { live, ended } = canvasIds;
  const runs = [
    { id: live, name: live, queue: 'later', word: 'live' },
    { id: ended, name: ended, queue: 'default', word: 'first' },
    { id: ended, name: `${ended}-2`, queue: 'default', word: 'second' },
  ];
  for (const { id, name, queue, word } of runs) {
    await sendCanvas(lab, id, queue, word);
    await until(`${name} has a Workflow`, patience, () => lab.isThere(`canvas-${name}`));
    await lab.untilStatus(`canvas-${name}`, id === live ? waitsAfter(1) : (status) => 'sealedResult' in status);
  }
}

/** A final result is kept for its Workflow. Numbers that JavaScript would round are in a result and in a waiting run. */
export async function results(lab: ConnectionLab): Promise<void> {
  await lab.space.run('large-result', { task: 'large', args: [5_000] });
  const exact = { task: 'echo', args: [{ $int: '18446744073709551615' }] };
  await lab.space.run('exact-ended', exact);
  await begin(lab, 'exact-live', { chain: [exact, { ...exact, queue: 'later' }] }, waitsAfter(1));
  await untilKey(lab, 'arpeggio', 'arp:final-results:*');
}

/** The pool `cached` has computed an entry for each of `cacheRules`. */
export async function cacheEntries(lab: ConnectionLab): Promise<void> {
  await createPool(lab, 'cached', {});
  const worker = await serveImage(lab, 'cached', 'shop:1');
  for (const [gate, cache] of Object.entries(cacheRules)) {
    lab.open(gate);
    await lab.space.run(gate, { task: 'gate', args: [gate], queue: 'cached', cache });
  }
  await until('all are cached', patience, async () => (await listedByDataApi(lab, 'cacheentries')).length === 3);
  await worker.stop('SIGTERM');
}

/** A suspended schedule has had runs, none of which succeeded. Only `lastRun` knows since when they were to catch up. */
export async function schedule(lab: ConnectionLab): Promise<void> {
  const workflow = { task: 'fail' };
  await lab.space.create('CronWorkflow', 'catching-up', { every: `${scheduleSeconds}s`, workflow });
  await untilStatusHas(lab, 'CronWorkflow', 'catching-up', /"runs":2/);
  const catchUp = { task: 'echo', args: [{ $schedule: 'lastSuccessTime' }] };
  await lab.change('CronWorkflow', 'catching-up', { suspend: true, workflow: catchUp });
  await untilStatusHas(lab, 'CronWorkflow', 'catching-up', /^(?!.*"active":\[\{).*"Suspended"/);
}

/** A pool runs the own command of the Deployment `native`. Its worker has reported that command, and its result store. */
export async function attachedPool(lab: ConnectionLab, parts: ReleasedParts): Promise<void> {
  await createNativeDeployment(lab);
  await createPool(lab, 'python', { runtime: 'Celery', image: undefined, workloadRef: { name: 'native' } });
  const { uid, name } = (await podOf(lab.cluster.api, 'python')).metadata;
  const worker = await parts.startLaunched({
    app: celeryApp,
    connection: lab.connections.arpeggio,
    podUid: uid,
    queues: ['python'],
    attached: true,
    settings: { keepsResultBackend: true },
    env: { ARPEGGIO_POD_NAMESPACE: namespace, ARPEGGIO_POOL: 'python', ARPEGGIO_POD_NAME: name },
  });
  await untilStatusHas(lab, 'WorkerPool', 'python', /"keepsResultBackend":true.*"worker":\{/);
  await worker.stop(30_000);
}

/** A user has dropped the first step of a native chain from its queue. */
export async function droppedStep(lab: ConnectionLab): Promise<void> {
  const step = (id: string): string => `app.signature('add', [1], queue='nobody', task_id='${id}')`;
  await lab.client('arpeggio', `(${step('dropped')} | ${step('after-dropped')}).apply_async()`);
  const { metadata } = (await listedByDataApi(lab, 'queuedtasks')).find(({ taskId }) => taskId === 'dropped')!;
  await lab.cluster.api.expect('DELETE', `${dataApiPath}/queuedtasks/${(metadata as { name: string }).name}`);
  await untilKey(lab, 'arpeggio', '*:dropped');
}

/** The first member of a chord on RabbitMQ has succeeded. The others expired behind it, and its worker republished them. */
export async function expiredMembers(lab: ConnectionLab): Promise<void> {
  const env = { ARPEGGIO_POD_NAME: 'pod-of-members', ARPEGGIO_POD_NAMESPACE: namespace };
  const pod = { podUid: 'pod-of-members', env };
  const worker = await lab.startWorker({
    connection: lab.connections.rabbit,
    queues: 'members',
    concurrency: 1,
    ...pod,
  });
  const source = `import time
from celery import chord
def call(id, **options): return app.signature('gate', [id], immutable=True, queue='members', task_id=id, **options)
chord([call(f'member-{at}', expires=8) for at in range(3)])(call('members-body'))
print(time.time() + 9)`;
  const expiredAtMs = Number(await lab.client('rabbit', source)) * 1_000;
  await lab.untilCalled('member-0');
  await until('the members have expired', patience, () => Promise.resolve(Date.now() > expiredAtMs));
  const stopped = worker.stop('SIGTERM');
  await until('the worker drains', patience, () => Promise.resolve(/drain/i.test(worker.output())));
  lab.open('member-0');
  await stopped;
  const connection = await connect(lab.rabbit.url);
  const { messageCount } = await (await connection.createChannel()).checkQueue('members');
  await connection.close();
  if (messageCount !== 2) throw new Error(`${messageCount} members wait in RabbitMQ instead of 2`);
}

/**
 * Calls on RabbitMQ wait for their countdown or their key. Each has a gate named after its id. Those with `-redis` are
 * only in Redis, because it had `appendonly`. It then lost that setting: `delayed-rabbit` stayed in RabbitMQ, and
 * `keyed-both` is in both. The queue `trusting` has `etaWaitsIn: Redis`.
 */
export const waitingCalls = {
  withAppendOnly: [
    { id: 'delayed-redis', queue: 'delayed', countdown: 45 },
    { id: 'delayed-redis-far', queue: 'delayed', countdown: 10_000 },
    { id: 'keyed-redis-1', queue: 'keyed' },
    { id: 'keyed-redis-2', queue: 'keyed' },
    { id: 'keyed-redis-delayed', queue: 'keyed', countdown: 45 },
  ],
  withoutAppendOnly: [
    { id: 'delayed-rabbit', queue: 'delayed', countdown: 45 },
    { id: 'trusting-redis', queue: 'trusting', countdown: 45 },
    { id: 'keyed-both', queue: 'keyed' },
  ],
} as const satisfies Record<string, readonly WaitingCall[]>;

interface WaitingCall {
  readonly id: string;
  readonly queue: string;
  readonly countdown?: number;
}

export async function waitingOnRabbit(lab: ConnectionLab): Promise<void> {
  const { results: url } = lab.connections.rabbit;
  const worker = await lab.serve('rabbit', 'delayed,trusting', 'pod-of-delayed');
  const send = async (calls: readonly WaitingCall[]): Promise<void> => {
    const lines = calls.map(({ id, queue, countdown = 'None' }) => {
      const options = `queue='${queue}', task_id='${id}', countdown=${countdown}, headers={'tenant': 'acme'}`;
      return `app.send_task('gate', ['${id}'], ${options})`;
    });
    await lab.client('rabbit', lines.join('\n'));
    await until('the calls wait', patience, async () => {
      const listed = await listedByDataApi(lab, 'queuedtasks');
      const inRedis = listed.filter((task) => 'parked' in task || 'eta' in task).map(({ taskId }) => taskId);
      const inRabbit = (await callRedis(url, 'ZRANGE', `${booksOf(lab)}arp:eta:held:delayed`, '0', '-1')) as string[];
      return calls.every(({ id }) => (id.endsWith('-rabbit') ? inRabbit : inRedis).includes(id));
    });
  };
  await send(waitingCalls.withAppendOnly);
  await callRedis(url, 'CONFIG', 'SET', 'appendonly', 'no');
  await send(waitingCalls.withoutAppendOnly);
  await worker.stop('SIGTERM');
}
