/** Each function here brings something that format 8 added into the state in which it is recorded. */
import { join } from 'node:path';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import { runPython } from '../support/celery/celery.ts';
import { callRedis } from '../support/redis/call.ts';
import type { ConnectionLab } from './connection-lab.ts';
import { namespace } from './connections.ts';
import { createQueues } from './feature-stages.ts';
import { celeryApp } from './format-5-lab.ts';
import { untilStatusHas } from './format-3-stages.ts';
import type { ReleasedParts } from './released-parts.ts';
import { dataApiPath } from './shown-by-data-api.ts';

const patience = 120_000;

/** What the data API is asked for. */
export const shownPaths = ['celeryjobs/last-step'];

/** The options of a client or a worker whose app sends everything in pickle. */
export const picklingApp = (lab: ConnectionLab) => ({
  app: join(REPOSITORY, 'test/integration/celery/serializing.py'),
  connection: lab.connections.rabbit,
  env: { SERIALIZER: 'pickle' },
});

/** A pool without pods has received a time limit, which holds for its later pods. */
export async function poolCommand(lab: ConnectionLab): Promise<void> {
  await lab.space.create('TaskQueue', 'python', { connection: 'redis' });
  await lab.space.create('WorkerPool', 'python', {
    queues: ['python'],
    image: 'none',
    runtime: 'Celery',
    celery: { app: 'pods', remoteControl: 'Pool' },
    autoscaling: { maxReplicas: 1 },
  });
  await untilStatusHas(lab, 'WorkerPool', 'python', /"lastDecision"/);
  await until('the pool answers without a pod', patience, async () => {
    return (await lab.client('redis', 'print(app.control.ping(timeout=2, limit=1))')).includes('pong');
  });
  await lab.client('redis', "app.control.time_limit('nap', soft=0.5)");
  await untilStatusHas(lab, 'WorkerPool', 'python', /"time_limit"/);
}

/** Two pickled tasks wait for a pool without pods. The operator has stored a revoke of one, which it cannot decode. */
export async function pickledRevoke(lab: ConnectionLab): Promise<void> {
  await lab.space.create('TaskQueue', 'celery', { connection: 'rabbit' });
  const celery = { runtime: 'Celery', celery: { app: 'serializing' } };
  await lab.space.create('WorkerPool', 'python-pickle', { queues: ['celery'], image: 'none', replicas: 0, ...celery });
  await untilStatusHas(lab, 'TaskQueue', 'celery', /"True"/);
  await runPython(picklingApp(lab), "for id in ('revoked', 'kept'): app.tasks['work'].apply_async(task_id=id)");
  await until('the revoke is stored', patience, async () => {
    await runPython(picklingApp(lab), "app.control.revoke('revoked')");
    return ((await callRedis(lab.connections.rabbit.results, 'KEYS', '*arp:control:order')) as string[]).length > 0;
  });
}

/** A Celery worker has run the first step of a native chain. The second waits in the queue `later`. */
export async function nativeChain(lab: ConnectionLab, parts: ReleasedParts): Promise<void> {
  await createQueues(lab, 'arpeggio', { first: {}, later: {} });
  const worker = await parts.startLaunched({
    app: celeryApp,
    connection: lab.connections.arpeggio,
    podUid: 'pod-of-first',
    queues: ['first'],
    env: { ARPEGGIO_POD_NAMESPACE: namespace },
  });
  const source = `
def step(id, queue, *args): return app.signature('add', args, queue=queue, task_id=id)
(step('first-step', 'first', 1, 2) | step('second-step', 'later', 3) | step('last-step', 'later', 4)).apply_async()`;
  await lab.client('arpeggio', source);
  await until('the job shows its first step', patience, async () => {
    const { body } = await lab.cluster.api.call('GET', `${dataApiPath}/celeryjobs/last-step`);
    return JSON.stringify(body).includes('"Succeeded"');
  });
  await worker.stop(30_000);
  await untilStatusHas(lab, 'TaskQueue', 'later', /"claim"/);
}
