/**
 * Each function here brings something that format 11 added into the state in which it is recorded. The recorder serves
 * the queues `inline`, `stored` and `batched`. Only the test serves `python-later` and `typescript-later`.
 */
import { delimiter, join } from 'node:path';
import { until } from '../../tools/cluster/kube-api.ts';
import { gpuMachine } from '../gpu/machine.ts';
import { withDataFrames } from '../support/celery/celery.ts';
import type { LaunchOptions } from '../support/launched-celery.ts';
import { callRedis } from '../support/redis/call.ts';
import { podOf } from './celery-container.ts';
import { booksOf, type ConnectionLab } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { callIdsOf, heldPools, maxKept, sendFickle, type HeldPool } from './failing-release-stages.ts';
import { createQueues } from './feature-stages.ts';
import { begin, untilStatusHas, waitsAfter } from './format-3-stages.ts';
import { createPool, serveImage } from './format-9-stages.ts';
import { wheelOf } from './installed-clients.ts';
import { asStored } from './read-objects.ts';
import type { StoredObject } from './recording.ts';

const patience = 120_000;

/** One pool has the verdict on its release, and the other still waits for it. */
export const failingPools = { judged: heldPools[1], pending: heldPools[2] };

/** What the data API is asked for. */
export const shownPaths = ['deadletters', 'cacheentries', `backlogs/${failingPools.judged.pool}`];

/** The options of a Celery worker with `format_11_app.py`, whose image has the `arpeggio_celery` of this release. */
export async function celeryWorker(
  lab: ConnectionLab,
  commit: string,
  variables: Readonly<Record<string, string>> = {},
): Promise<Omit<LaunchOptions, 'podUid'>> {
  const { python, env } = await gpuMachine(withDataFrames);
  const PYTHONPATH = [wheelOf(commit), env['PYTHONPATH']].join(delimiter);
  return {
    python,
    app: join(import.meta.dirname, 'format_11_app.py'),
    connection: lab.connections.volume,
    env: { ...env, PYTHONPATH, ARPEGGIO_POD_NAMESPACE: namespace, ARPEGGIO_VALUES_PATH: lab.volume, ...variables },
  };
}

/** Returns the variables of the pod of the Celery pool `python`, and its UID. */
export async function queuesAndPools(lab: ConnectionLab): Promise<{ uid: string; env: Record<string, string> }> {
  await createQueues(lab, 'volume', { 'typescript-later': {}, 'python-later': {} });
  const specs = { inline: {}, stored: { largeValues: { above: '1Ki' } }, batched: {} };
  for (const [name, spec] of Object.entries(specs))
    await lab.space.create('TaskQueue', name, { connection: 'volume', ...spec });
  const celery = { runtime: 'Celery', image: 'shop:1', celery: { app: 'format_11_app' }, concurrency: 1 };
  const autoscaling = { minReplicas: 1, maxReplicas: 1 };
  await lab.space.create('WorkerPool', 'python', { queues: Object.keys(specs), ...celery, autoscaling });
  const { uid, name } = (await podOf(lab.cluster.api, 'python')).metadata;
  return { uid, env: { ARPEGGIO_POOL: 'python', ARPEGGIO_POD_NAME: name } };
}

/** The queue of a step decides where its arrays are: in Redis, or on the volume. */
export const places = ['inline', 'stored'] as const;

/** The step that reads the arrays in each runtime. */
export const readers = {
  python: { task: 'describe', queue: 'python-later' },
  typescript: { task: 'show', queue: 'typescript-later' },
} as const;

/** Each run `<place>-<runtime>` has a result with an array, a tensor, a frame and integer keys, and waits for its reader. */
export async function arrays(lab: ConnectionLab): Promise<void> {
  for (const queue of places)
    for (const [runtime, reader] of Object.entries(readers))
      await begin(lab, `${queue}-${runtime}`, { chain: [{ task: 'make', queue }, reader] }, waitsAfter(1));
}

/** A map whose batches return an array with a row for each item. */
export const cachedMap = {
  task: 'embed',
  queue: 'inline',
  over: [1, 2, 3],
  batch: 2,
  cache: { ttl: '12h', version: '1' },
};

export async function cachedBatches(lab: ConnectionLab): Promise<void> {
  await lab.space.run('embedded', { chain: [{ map: cachedMap }, { task: 'describe', queue: 'inline' }] });
}

/** A step whose cache entry ends with the release and the ConfigMap of its pool. */
export const configuredStep = { task: 'gate', args: ['configured'], queue: 'configured', cache: { ttl: '12h' } };

/** The pool `configured` has computed `configuredStep`. Returns its ConfigMap. */
export async function cachedWithConfigMap(lab: ConnectionLab): Promise<StoredObject> {
  const configMap = { metadata: { name: 'model' }, data: { MODEL: 'small' } };
  const created = await lab.cluster.api.expect('POST', `/api/v1/namespaces/${namespace}/configmaps`, configMap);
  // A pod that starts in the second of a ConfigMap's last write may have older contents, and its results get no release.
  const nextSecondMs = Date.now() + 1_000;
  await until('a second has passed', patience, () => Promise.resolve(Date.now() > nextSecondMs));
  await createPool(lab, 'configured', { envFrom: [{ configMapRef: { name: 'model' } }] });
  const worker = await serveImage(lab, 'configured', 'shop:1');
  lab.open('configured');
  const status = JSON.stringify(await lab.space.run('configured', configuredStep));
  if (status.includes('the cache was not used')) throw new Error(`the cache entry has no release: ${status}`);
  await worker.stop('SIGTERM');
  return asStored(created);
}

/** The pool `python` has replaced a process whose CUDA context was dead. */
export async function replacedProcess(lab: ConnectionLab): Promise<void> {
  await lab.client('volume', "app.send_task('break_context', queue='inline')");
  await untilStatusHas(lab, 'WorkerPool', 'python', /"replacedProcesses"/);
}

/** The ids of the calls of one batch. Each call has its position as its argument. */
export const batchedIds = ['batched-0', 'batched-1', 'batched-2', 'batched-3'];

/** The worker of the pool `python` runs a batch that does not end, and the pool knows the batch size. */
export async function runningBatch(lab: ConnectionLab): Promise<void> {
  const { results } = lab.connections.volume;
  await callRedis(results, 'SET', 'closed', '1');
  const send = "app.send_task('double', [at], queue='batched', task_id=id)";
  await lab.client('volume', `for at, id in enumerate(${JSON.stringify(batchedIds)}): ${send}`);
  await until('all calls run as one batch', patience, async () => {
    return (await callRedis(results, 'LINDEX', 'batches', '0')) === String(batchedIds.length);
  });
  await untilStatusHas(lab, 'WorkerPool', 'python', /"batchSize":4/);
}

/** How many failed calls of each pool find no room within `maxKept`. */
export const notKept = 3;

/** The release `shop:2` fails more calls than its queue keeps. */
export async function failCalls(lab: ConnectionLab, failing: HeldPool): Promise<void> {
  const { pool, connection, hasVerdict } = failing;
  const { results } = lab.connections[connection];
  const prefix = connection === 'rabbit' ? booksOf(lab) : '';
  await sendFickle(lab, failing, pool, callIdsOf(failing).slice(0, maxKept + notKept));
  await until(`${pool} has counted the calls that it does not keep`, patience, async () => {
    if (hasVerdict) return (await callRedis(results, 'GET', `${prefix}arp:dead:${pool}$notKept`)) === String(notKept);
    const trials = await callRedis(results, 'HVALS', `${prefix}arp:failing:${namespace}:${pool}`);
    return String(trials).includes(`"notKept":${notKept}`);
  });
}
