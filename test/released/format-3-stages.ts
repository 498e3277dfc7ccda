import { once } from 'node:events';
import type { ResourceKind } from '#core/resources/api-group.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import type { BeatLab } from '../support/beat-pod.ts';
import { callRedis } from '../support/redis/call.ts';
import { podOf, startContainer } from './celery-container.ts';
import { booksOf, type ConnectionLab, type ConnectionName } from './connection-lab.ts';
import { pathOf } from './connections.ts';
import { createQueues } from './feature-stages.ts';
import { leasePath, openBeats, runIds, scheduleSeconds } from './format-3-lab.ts';
import { importOfWheel, runWithClient } from './installed-clients.ts';
import { listedByDataApi, shownObject } from './shown-by-data-api.ts';

/**
 * Each function here brings something that format 3 added into the state in which it is recorded. Only the test serves
 * the queue `later`, and no worker ever serves `nobody`.
 */

const patience = 120_000;
const later = (name: string) => ({ task: 'gate', args: [name], queue: 'later' });
export const waitsAfter =
  (tasks: number) =>
  ({ done = 0, steps = [] }: WorkflowStatus): boolean =>
    done === tasks && steps.some(({ state }) => state === 'Queued');

export async function begin(lab: ConnectionLab, name: string, spec: object, stands = waitsAfter(0)): Promise<void> {
  await lab.space.create('Workflow', name, spec);
  await lab.untilStatus(name, stands);
}

export function untilStatusHas(lab: ConnectionLab, kind: ResourceKind, name: string, pattern: RegExp): Promise<void> {
  return until(`the status of ${name} has ${String(pattern)}`, patience, async () =>
    pattern.test(
      JSON.stringify(((await lab.cluster.api.expect('GET', pathOf(kind, name))) as { status?: object }).status ?? {}),
    ),
  );
}

export function untilKey(lab: ConnectionLab, connection: ConnectionName, pattern: string): Promise<void> {
  const keys = () => callRedis(lab.connections[connection].results, 'KEYS', pattern) as Promise<string[]>;
  return until(`Redis has ${pattern}`, patience, async () => (await keys()).length > 0);
}

export async function queuesAndPools(lab: ConnectionLab): Promise<void> {
  await createQueues(lab, 'arpeggio', { later: {}, delayed: {} });
  await createQueues(lab, 'rabbit', { amqp: { etaWaitsIn: 'Redis' } });
  await createQueues(lab, 'volume', { volume: { largeValues: { above: '1Ki' } } });
  const canvases = { workflowAfter: '1h', ttlAfterFinished: '1h' };
  await lab.space.create('TaskQueue', 'workflows', { canvases });
  const queueArguments = { 'x-max-length': 1_000 };
  await lab.space.create('TaskQueue', 'amqp-workflows', { connection: 'rabbit', canvases, queueArguments });
  await lab.space.create('TaskQueue', 'orphan', { connection: 'redis' });
  await lab.space.create('TaskQueue', 'gpu', { deadLetters: { keepFailed: true } });
  const size = { concurrency: 4, accelerator: { count: 1 }, replicas: 1 };
  await lab.space.create('WorkerPool', 'gpu', { queues: ['gpu'], image: 'registry.example/tasks:1', ...size });
  for (const name of ['workflows', 'amqp-workflows', 'gpu']) await untilStatusHas(lab, 'TaskQueue', name, /"True"/);
}

/** Each of two operators has a namespace. */
export function dividedLease(lab: ConnectionLab): Promise<void> {
  return until('each operator has one namespace', patience, async () => {
    const { body } = await lab.cluster.api.call('GET', leasePath);
    return /"(released-\d_shared_\w+: \w+\\n){2}"/.test(JSON.stringify(body));
  });
}

/** The released TypeScript client sends runs without an object. One fails, and so gets its Workflow. */
export async function objectlessRuns(lab: ConnectionLab, commit: string): Promise<void> {
  const source = `
    const app = new Client(${JSON.stringify(lab.connections.arpeggio)});
    const task = (name, queue, ...args) => app.task(name, { queue }).s(...args);
    const send = (taskId, last) => chain(task('add', 'default', 1, 2), last).applyAsync([], { taskId });
    await send('${runIds.live}', task('gate', 'later', 'live'));
    await send('${runIds.asked}', task('gate', 'nobody', 'asked'));
    await send('${runIds.mended}', task('fickle', 'default', 'mended'));
    await (await send('${runIds.ended}', task('square', 'default'))).get();
    await app.close();`;
  await runWithClient(commit, source);
  await until('the failed run has a Workflow', patience, () => lab.isThere(`canvas-${runIds.mended}`));
  await lab.untilState(`canvas-${runIds.mended}`, 'Failed');
  for (const name of [runIds.live, runIds.asked])
    await until(`${name} waits`, patience, async () =>
      waitsAfter(1)((await shownObject(lab, `canvasruns/canvas-${name}`))['status'] as WorkflowStatus),
    );
}

/** The released `arpeggio_celery` sends two chains with given ids: one task has ended, one waits, one is not sent. */
export async function clientIds(lab: ConnectionLab, commit: string): Promise<void> {
  const source = `${importOfWheel(commit)}
from celery import chain
arpeggio_celery.install(app, fallback=False)
for name, queue in [('given', 'later'), ('revoked', 'nobody')]:
    steps = [('add', [1, 2], 'default'), ('gate', [name], queue), ('echo', [], 'default')]
    chain(app.signature(task, args, queue=to, task_id=f'{name}-{at}') for at, (task, args, to) in enumerate(steps))()`;
  await lab.client('arpeggio', source);
  await until('the second tasks wait', patience, async () => {
    const ids = (await listedByDataApi(lab, 'queuedtasks')).map(({ taskId }) => taskId);
    return ids.includes('given-1') && ids.includes('revoked-1');
  });
}

/** One run has a settled cost. Another has used a GPU for its first step, and the pod runs its second. */
export async function attemptsAndCosts(lab: ConnectionLab): Promise<void> {
  const slow = { task: 'slow', args: [1_200], queue: 'gpu' };
  await begin(lab, 'settled', slow, ({ cost }) => cost?.settled === true);
  const plain = `for id in ['squared-1', 'squared-2']: app.send_task('square', [3], queue='gpu', task_id=id).get()
app.send_task('fickle', ['kept'], queue='gpu', task_id='kept').get(propagate=False)`;
  await lab.client('arpeggio', plain);
  await lab.space.create('Workflow', 'spending', { chain: [slow, { task: 'gate', args: ['spending'], queue: 'gpu' }] });
  await lab.untilCalled('spending');
  const [id] = lab.calls('spending');
  await until('the running attempt is folded', patience, async () =>
    (await listedByDataApi(lab, 'taskattempts')).some(({ taskId }) => taskId === id),
  );
}

/** A run has begun with a template that was changed since. */
export async function templates(lab: ConnectionLab): Promise<void> {
  const parameters = [
    { name: 'rows', type: 'integer' },
    { name: 'model', type: 'string', default: 'small' },
  ];
  const echo = (...more: string[]) => ({
    task: 'echo',
    args: [{ $parameter: 'rows' }, { $parameter: 'model' }, ...more],
  });
  await lab.space.create('WorkflowTemplate', 'train', { parameters, chain: [later('template'), echo()] });
  await begin(lab, 'templated', { template: { name: 'train', parameters: { rows: 240 } } });
  await lab.change('WorkflowTemplate', 'train', { chain: [echo('changed')] });
}

/** The cache has a small and a large value. One live run had a hit, and another waits for an equal call of that run. */
export async function cache(lab: ConnectionLab): Promise<void> {
  const cached = (step: object) => ({ ...step, cache: { ttl: '12h', version: '3' } });
  const small = cached({ task: 'gate', args: ['cached'] });
  lab.open('cached');
  await lab.space.run('cache-small', small);
  const large = cached({ task: 'large', args: [1_100] });
  await lab.space.run('cache-large', { chain: [large, { task: 'measure' }], defaultQueue: 'volume' });
  for (const name of ['cache-small', 'cache-large']) await lab.delete(name);
  const equal = cached({ ...later('equal'), immutable: true });
  await begin(lab, 'cache-running', { chain: [small, equal] }, waitsAfter(1));
  await begin(lab, 'cache-waiting', equal, ({ steps = [] }) => steps[0]?.waitsFor !== undefined);
}

/** Runs in the middle of the elements that are new. Redis will have lost `nested-lost`, whose checkpoint has a new version. */
export async function elements(lab: ConnectionLab): Promise<void> {
  const add = (...args: number[]) => ({ task: 'add', args });
  const waiting = { task: 'echo', queue: 'later' };
  const parents = [
    { name: 'a', ...add(1) },
    { name: 'b', ...later('parent') },
  ];
  await begin(lab, 'depending', { group: [...parents, { task: 'echo', dependsOn: ['a', 'b'] }] }, waitsAfter(1));
  const nested = (name: string, last: object) => {
    const over = [[`${name}-1`, `${name}-2`], [`${name}-3`]];
    for (const gate of over.flat()) lab.open(gate);
    const spec = { map: { over, each: { map: { each: { chain: [{ task: 'gate' }, last] } } } } };
    return begin(lab, name, spec, ({ done }) => done === 3);
  };
  await nested('nested', waiting);
  // No task needs the results that will be lost, so no task that has ended has to run again.
  await nested('nested-lost', { ...waiting, immutable: true });
  const bounded = (last: object) => ({ group: [{ task: 'fail' }, last], maxFailures: 1 });
  const hasFailure = ({ failed }: WorkflowStatus): boolean => failed === 1;
  await begin(lab, 'tolerant', bounded(later('tolerant')), hasFailure);
  await begin(lab, 'giving-up', bounded({ task: 'fail', queue: 'later' }), hasFailure);
  await begin(
    lab,
    'batched',
    { map: { ...waiting, over: [1, 2, 3], batch: 1, maxParallel: 1 } },
    ({ home }) => home !== undefined,
  );
  await begin(lab, 'handling', { ...add(1), link: [{ chain: [add(1), later('handler')] }] }, ({ done }) => done === 1);
}

/** A released Celery pod has replaced the tasks of two runs by tasks that still wait. */
export async function replacements(lab: ConnectionLab): Promise<void> {
  await lab.space.create('TaskQueue', 'python', {});
  const celery = { runtime: 'Celery', image: 'registry.example/shop:1', celery: { app: 'pods' } };
  await lab.space.create('WorkerPool', 'python', { queues: ['python'], ...celery, replicas: 1 });
  const container = await startContainer(
    await podOf(lab.cluster.api, 'python'),
    lab.connections.arpeggio,
    lab.cluster.api,
  );
  const task = { task: 'hand over', queue: 'python', retry: { onLost: 'Fail' } };
  for (const [name, queue] of Object.entries({ replaced: 'later', vanishing: 'nobody' }))
    await lab.space.create('Workflow', name, { ...task, args: [name, queue] });
  const parts = () => callRedis(lab.redis.url, 'KEYS', 'arp:parts:*') as Promise<string[]>;
  await until('both are replaced', patience, async () => (await parts()).length === 2);
  await container.stop(30_000);
  await lab.change('WorkerPool', 'python', { replicas: 0 });
}

/** A pool holds a pod for a step that is due in an hour. */
export async function startAhead(lab: ConnectionLab): Promise<void> {
  await lab.space.create('TaskQueue', 'ahead', {});
  // No node takes the pod, so the pool never learns that it could start it later.
  const pool = { image: 'none', nodeSelector: { disk: 'none' }, autoscaling: { maxReplicas: 1, startAhead: '2h' } };
  await lab.space.create('WorkerPool', 'ahead', { queues: ['ahead'], ...pool });
  await lab.space.create('Workflow', 'ahead', { task: 'add', queue: 'ahead', countdown: '1h' });
  await untilStatusHas(lab, 'WorkerPool', 'ahead', /"since"/);
}

/** A beat has sent some runs. Its successor was killed before RabbitMQ had the next one. */
export async function beat(lab: ConnectionLab, Beats: typeof BeatLab): Promise<void> {
  await lab.space.create('TaskQueue', 'beats', { connection: 'rabbit' });
  const celery = { runtime: 'Celery', image: 'registry.example/shop:1', celery: { app: 'periodic', beat: {} } };
  await lab.space.create('WorkerPool', 'timed', { queues: ['beats'], ...celery, replicas: 0 });
  const [beats, stop] = await openBeats(lab, Beats);
  const sent = async (): Promise<number> => (await beats.entries())['often']?.sent ?? 0;
  const first = beats.start();
  await until('the beat has sent twice', patience, async () => (await sent()) >= 2);
  await first.stop(30_000);
  await once(beats.start({ env: { DIE: 'before RabbitMQ has it' } }).child, 'exit');
  await untilStatusHas(lab, 'WorkerPool', 'timed', new RegExp(`"sent":${await sent()}\\b`));
  await stop();
}

/** One run of a schedule and the first of three of its backfill have begun. Later times wait for them. */
export async function schedule(lab: ConnectionLab): Promise<void> {
  const stepMs = scheduleSeconds * 1_000;
  const fromMs = Math.floor(Date.now() / stepMs) * stepMs - 3_600_000;
  const [from, to] = [fromMs, fromMs + 2 * stepMs].map((ms) => new Date(ms).toISOString().replace('.000', ''));
  const rule = { every: `${scheduleSeconds}s`, overlap: 'Wait', missed: 'All', history: { succeeded: 100 } };
  const workflow = { task: 'echo', queue: 'later' };
  await lab.space.create('CronWorkflow', 'often', { ...rule, backfill: { from, to, maxRunning: 1 }, workflow });
  await untilStatusHas(lab, 'CronWorkflow', 'often', /"running":2/);
  // The runs that have begun have no time in their spec: moving it would change the spec's digest.
  const args = [{ $schedule: 'previousTime' }, { $schedule: 'time' }];
  await lab.change('CronWorkflow', 'often', { workflow: { args } });
  await untilStatusHas(lab, 'CronWorkflow', 'often', /"waiting"/);
}

/** On each broker one message is due soon after the recording, and one in hours. A third queue will be deleted. */
export async function etaSchedule(lab: ConnectionLab): Promise<void> {
  const queues = { arpeggio: 'delayed', rabbit: 'amqp', redis: 'orphan' } as const;
  const sorting = (Object.keys(queues) as (keyof typeof queues)[]).map(async (connection) => {
    const queue = queues[connection];
    const worker = await lab.serve(connection, queue, `pod-of-${queue}`);
    const countdowns = queue === 'orphan' ? { far: 10_000 } : { far: 10_000, soon: 35 };
    const send = ([name, seconds]: [string, number]): string =>
      `app.send_task('gate', ['${queue}-${name}'], queue='${queue}', task_id='${queue}-${name}', countdown=${seconds})`;
    await lab.client(connection, Object.entries(countdowns).map(send).join('\n'));
    const due = `${connection === 'rabbit' ? booksOf(lab) : ''}arp:eta:due:${queue}`;
    const scheduled = (): Promise<unknown> => callRedis(lab.connections[connection].results, 'ZCARD', due);
    await until(`${queue} is sorted`, patience, async () => (await scheduled()) === Object.keys(countdowns).length);
    await worker.stop('SIGTERM');
  });
  await Promise.all(sorting);
}

/** Waits until the record of attempts has the end of this task. */
export function untilNoted(lab: ConnectionLab, id: string): Promise<void> {
  const batches = () => callRedis(lab.redis.url, 'LRANGE', 'arp:record', '0', '-1') as Promise<string[]>;
  const hasEnd = (batch: string): boolean => batch.includes(`"${id}"`) && batch.includes('"endedAtMs"');
  return until(`the end of ${id} is noted`, patience, async () => (await batches()).some(hasEnd));
}
