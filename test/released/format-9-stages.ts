/**
 * Each function here brings something that format 9 added into the state in which it is recorded. Only the test serves
 * the queue `later`, and no worker ever serves `nobody`.
 */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { V1Pod } from '@kubernetes/client-node';
import { until } from '../../tools/cluster/kube-api.ts';
import { setDriverState, standInDriver } from '../support/gpus/stand-in-driver.ts';
import { readObject } from '../support/kubernetes/conditions.ts';
import { callRedis } from '../support/redis/call.ts';
import type { WorkerProcess } from '../support/worker-process.ts';
import { podOf } from './celery-container.ts';
import { booksOf, type ConnectionLab, type ConnectionName } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { createQueues } from './feature-stages.ts';
import { begin, untilStatusHas, waitsAfter } from './format-3-stages.ts';
import { celeryApp } from './format-5-lab.ts';
import type { ReleasedParts } from './released-parts.ts';
import { listedByDataApi } from './shown-by-data-api.ts';

const patience = 120_000;

/** What the data API is asked for. */
export const shownPaths = ['pastworkflows', 'poolcosts', 'mapresults/sweep'];

export const deploymentsPath = `/apis/apps/v1/namespaces/${namespace}/deployments`;

/** The container of the Deployment `native`. */
export const nativeWorker = { name: 'main', image: 'shop:1', command: ['celery', '-A', 'shop', 'worker'] };

/** The running pods of a pool. The cluster only simulates them. */
export async function runningPods(lab: ConnectionLab, pool: string): Promise<readonly V1Pod[]> {
  const path = `/api/v1/namespaces/${namespace}/pods?labelSelector=arpeggio.dev/pool=${pool}`;
  const { items } = (await lab.cluster.api.expect('GET', path)) as { items: readonly V1Pod[] };
  return items.filter(({ metadata, status }) => status?.phase === 'Running' && !metadata?.deletionTimestamp);
}

interface ServeImageOptions {
  readonly variables?: Readonly<Record<string, string>>;
  readonly connection?: ConnectionName;
  /** An operator that has just been upgraded may replace the pod once. */
  readonly mayBeReplaced?: boolean;
}

/** Starts the worker of the pool's pod with this image. The pool serves the queue of its own name. */
export async function serveImage(
  lab: ConnectionLab,
  pool: string,
  image: string,
  { variables = {}, connection = 'arpeggio', mayBeReplaced = false }: ServeImageOptions = {},
): Promise<WorkerProcess> {
  const find = async () => (await runningPods(lab, pool)).find(({ spec }) => spec?.containers[0]?.image === image);
  await until(`pool ${pool} runs ${image}`, patience, async () => (await find()) !== undefined);
  const { name = '', uid: podUid = '' } = (await find())!.metadata!;
  const env = { ARPEGGIO_POOL: pool, ARPEGGIO_POD_NAME: name, ARPEGGIO_POD_NAMESPACE: namespace, ...variables };
  const worker = await lab.startWorker({ connection: lab.connections[connection], queues: pool, podUid, env });
  const isReady = async () =>
    /"readyReplicas":1/.test(JSON.stringify(await readObject(lab.cluster.api, 'WorkerPool', namespace, pool)));
  const isReplaced = async () =>
    mayBeReplaced && !(await runningPods(lab, pool)).some(({ metadata }) => metadata?.uid === podUid);
  await until(`pool ${pool} has a ready pod`, patience, async () => (await isReady()) || isReplaced());
  if (!(await isReplaced())) return worker;
  await worker.stop('SIGKILL');
  return serveImage(lab, pool, image, { variables, connection });
}

export async function createPool(lab: ConnectionLab, name: string, spec: object, queueSpec = {}): Promise<void> {
  await lab.space.create('TaskQueue', name, queueSpec);
  await lab.space.create('WorkerPool', name, { queues: [name], image: 'shop:1', replicas: 1, ...spec });
}

/** A task has worked with `shop:1`, and fails with `shop:2`. The pool reports that, or has undone the release. */
export async function failingRelease(lab: ConnectionLab, verdict: 'Failing' | 'Undone'): Promise<void> {
  const pool = verdict.toLowerCase();
  const send = (times: number, gate: string) =>
    lab.client('arpeggio', `for _ in range(${times}): app.send_task('fickle', ['${gate}'], queue='${pool}')`);
  await createPool(lab, pool, { undoFailingRelease: verdict === 'Undone' });
  lab.open(pool);
  const working = await serveImage(lab, pool, 'shop:1');
  await send(20, pool);
  await lab.untilCalled(pool, 20);
  await untilStatusHas(lab, 'WorkerPool', pool, /"workingSince"/);
  await working.stop('SIGTERM');
  await lab.change('WorkerPool', pool, { image: 'shop:2' });
  const failing = await serveImage(lab, pool, 'shop:2');
  await send(5, 'closed');
  await untilStatusHas(lab, 'WorkerPool', pool, new RegExp(`"state":"${verdict}"`));
  await failing.stop('SIGTERM');
  if (verdict === 'Undone') await (await serveImage(lab, pool, 'shop:1')).stop('SIGTERM');
}

/** A run waits for a release whose pod is never scheduled. */
export async function awaitedRelease(lab: ConnectionLab, waitForRelease = 'Required'): Promise<void> {
  await createPool(lab, 'rolling', {});
  const worker = await serveImage(lab, 'rolling', 'shop:1');
  await lab.change('WorkerPool', 'rolling', { image: 'shop:2', schedulerName: 'absent' });
  const spec = { task: 'add', args: [1, 2], queue: 'rolling', waitForRelease };
  await begin(lab, 'migration', spec, ({ state }) => state === 'WaitingForRelease');
  await worker.stop('SIGTERM');
}

/** Creates the Deployment `native`, without pods. */
export async function createNativeDeployment(lab: ConnectionLab): Promise<void> {
  const labels = { app: 'native' };
  const template = {
    metadata: { labels },
    spec: { securityContext: { runAsUser: 0 }, containers: [nativeWorker] },
  };
  const spec = { replicas: 0, selector: { matchLabels: labels }, template };
  await lab.cluster.api.expect('POST', deploymentsPath, { metadata: { name: 'native' }, spec });
}

/** A pool follows the Deployment `native`. */
export async function followedWorkload(lab: ConnectionLab): Promise<void> {
  await createNativeDeployment(lab);
  const celery = { runtime: 'Celery', celery: { app: 'shop' } };
  await createPool(lab, 'follower', { ...celery, image: undefined, workloadRef: { name: 'native' } });
  await untilStatusHas(lab, 'WorkerPool', 'follower', /"reason":"Followed"/);
}

/**
 * A pod with a busy GPU has run two runs of a template with a float. `night-1` is a past run, and `night-2` waits for
 * its second step, which gets the float.
 */
export async function gpuRuns(lab: ConnectionLab): Promise<void> {
  const driver = await standInDriver();
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-gpus-'));
  setDriverState(join(folder, 'state'), { gpus: [{ percent: 60, mebibytes: 3_072 }] });
  await createQueues(lab, 'arpeggio', { later: {} });
  await createPool(lab, 'gpu', { accelerator: {} });
  const pod = await podOf(lab.cluster.api, 'gpu');
  const settings = pod.spec.containers[0].env?.find(({ name }) => name === 'ARPEGGIO_GPUS')?.value ?? '';
  const variables = {
    ARPEGGIO_GPUS: JSON.stringify({ ...(JSON.parse(settings) as object), sampleMs: 200 }),
    GPU_STAND_IN: join(folder, 'state'),
    LD_LIBRARY_PATH: join(driver, 'lib64'),
  };
  const worker = await serveImage(lab, 'gpu', 'shop:1', { variables });
  await untilStatusHas(lab, 'WorkerPool', 'gpu', /"reason":"Verified"[^}]*"type":"GpusUsable"/);
  const rate = { task: 'add', args: [{ $parameter: 'rate' }, { $float: 2 }], immutable: true };
  await lab.space.create('WorkflowTemplate', 'train', {
    parameters: [
      { name: 'rate', type: 'float', default: 1 },
      { name: 'queue', type: 'string' },
    ],
    chain: [
      { task: 'slow', args: [3_000], queue: 'gpu' },
      { ...rate, queue: { $parameter: 'queue' } },
    ],
  });
  const runOn = (queue: string) => ({ template: { name: 'train', parameters: { queue } } });
  await begin(lab, 'night-1', runOn('gpu'), ({ cost }) => cost?.settled === true);
  await lab.delete('night-1');
  await begin(lab, 'night-2', runOn('later'), (status) => waitsAfter(1)(status) && status.cost !== undefined);
  await untilStatusHas(lab, 'WorkerPool', 'gpu', /"meanPercent":60/);
  await worker.stop('SIGTERM');
  rmSync(folder, { recursive: true });
}

/** One past run was deleted while it was open, and another never began. */
export async function unfinishedRuns(lab: ConnectionLab): Promise<void> {
  await begin(lab, 'deleted', { task: 'add', queue: 'nobody' });
  await begin(lab, 'invalid', { task: 'add', args: [{ $result: 'nothing' }] }, ({ state }) => state === 'Invalid');
  for (const name of ['deleted', 'invalid']) await lab.delete(name);
  await until('both are past runs', patience, async () => {
    const states = (await listedByDataApi(lab, 'pastworkflows')).map(({ state }) => state);
    return states.includes('Deleted') && states.includes('Invalid');
  });
}

/**
 * Binary results have their previews in Redis: those of the ended map `sweep`, and a cached one on which a condition of
 * the suspended run `publish` depends.
 */
export async function previews(lab: ConnectionLab): Promise<void> {
  await createQueues(lab, 'volume', { models: {} });
  const train = { task: 'train', queue: 'models', binary: true };
  const chain = [
    { ...train, args: [9], cache: { ttl: '1h', version: '1' } },
    { task: 'add', args: [7], immutable: true, queue: 'models', when: 'result.accuracy > 0.8' },
  ];
  await begin(lab, 'publish', { chain });
  await lab.patch('publish', { suspend: true });
  await lab.untilState('publish', 'Suspended');
  const tasks = join(import.meta.dirname, 'format-9-tasks.ts');
  const worker = await lab.serve('volume', 'models', 'pod-of-models', { tasks });
  await lab.untilStatus('publish', ({ done }) => done === 1);
  await begin(lab, 'sweep', { map: { ...train, over: [3, 5] } }, ({ state }) => state === 'Succeeded');
  await worker.stop('SIGTERM');
}

/** A Celery pool on RabbitMQ has reported how its queue is bound to an exchange, and has no pod now. */
export async function reportedBindings(lab: ConnectionLab, parts: ReleasedParts): Promise<void> {
  await lab.space.create('TaskQueue', 'images', { connection: 'rabbit' });
  const celery = { runtime: 'Celery', celery: { app: 'pods' } };
  await lab.space.create('WorkerPool', 'python', { queues: ['images'], image: 'none', replicas: 0, ...celery });
  const worker = await parts.startLaunched({
    app: celeryApp,
    connection: lab.connections.rabbit,
    podUid: 'pod-of-python',
    queues: ['images'],
    env: { ARPEGGIO_POD_NAMESPACE: namespace, ARPEGGIO_POOL: 'python' },
  });
  await until('the binding is stored', patience, async () => {
    const declaration = await callRedis(lab.connections.rabbit.results, 'HGET', `${booksOf(lab)}arp:wishes`, 'images');
    return String(declaration).includes('image.#');
  });
  await worker.stop(30_000);
}
