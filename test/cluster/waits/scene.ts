import { join } from 'node:path';
import { expect, vi } from 'vitest';
import { CELERY_APP_IMAGE } from '../../../tools/cluster/images.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from '../effects-lab.ts';

/** One reason to wait, with a queue and a Workflow of this name unless it says otherwise. */
export interface Situation {
  readonly name: string;
  /** The spec of its queue, and the shared pool that serves it. Without this, `arrange` makes what it needs. */
  readonly queue?: { readonly spec: object; readonly pool: 'typescript' | 'celery' };
  readonly arrange: (lab: EffectsLab, name: string) => Promise<unknown>;
  /** What `why` is asked about. Default: the Workflow. */
  readonly ask?: string;
  readonly says: RegExp;
  /** Default: the command ends the wait. `Shows`: it gives evidence for a person. `None`: nothing has to be done. */
  readonly command?: 'Shows' | 'None';
  /** The cause is not known, so the answer has a second part, whose command ends the wait. */
  readonly isUncertain?: true;
  /** Tasks of a plain client wait, and no Workflow does. */
  readonly isOfClient?: true;
}

/** Longer than any test. */
export const forEverMs = 3_600_000;

/** Pods of this table keep tasks for ever, and must not keep their node when the table is over. */
const brief = { drainTimeout: '1s' };

export function typescriptPool(name: string, spec: object): ReturnType<typeof poolOf> {
  return poolOf(name, name, { ...brief, ...spec });
}

export function celeryPool(name: string, spec: object, env: Record<string, string> = {}): ReturnType<typeof poolOf> {
  return typescriptPool(name, {
    runtime: 'Celery',
    image: CELERY_APP_IMAGE,
    celery: { app: 'waits', pool: 'threads' },
    replicas: 1,
    volumes: [{ name: 'tasks', mountPath: '/own', configMap: { name: 'waits' } }],
    env: Object.entries({ PYTHONPATH: '/own', ...env }).map(([key, value]) => ({ name: key, value })),
    ...spec,
  });
}

/** What all situations share: a pool of each runtime, the queue `open`, and three more connections. */
export async function setScene(lab: EffectsLab, situations: readonly Situation[]): Promise<void> {
  const { namespace, stage } = lab;
  const core = `/api/v1/namespaces/${namespace}`;
  await lab.kubectl('create', 'configmap', 'waits', `--from-file=${join(import.meta.dirname, 'waits.py')}`);
  const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
  await stage.api.expect('POST', `${core}/persistentvolumeclaims`, { metadata: { name: 'values' }, spec });
  const { data, type } = (await stage.api.expect('GET', `${core}/secrets/arpeggio`)) as { data: object; type: string };
  for (const name of ['second', 'third', 'on-volume']) {
    const stringData = { keyPrefix: `${namespace}:${name}:`, resultKeyPrefix: `${namespace}:${name}:` };
    await stage.api.expect('POST', `${core}/secrets`, { metadata: { name }, type, data, stringData });
  }
  // A full volume is a possible cause for every long task of its connection, so it gets one of its own.
  const withVolume = '{"stringData":{"values":"volume://values"}}';
  await lab.kubectl('patch', 'secret', 'on-volume', '--type=merge', '-p', withVolume);
  const servedBy = (pool: string): string[] =>
    situations.flatMap(({ name, queue }) => (queue?.pool === pool ? name : []));
  await lab.apply(
    queueOf('open'),
    ...situations.flatMap(({ name, queue }) => (queue === undefined ? [] : queueOf(name, queue.spec))),
    typescriptPool('typescript', { queues: ['open', ...servedBy('typescript')], concurrency: 12, replicas: 1 }),
    celeryPool('celery', { queues: servedBy('celery'), concurrency: 8 }),
  );
}

/** Waits until the status of a queue has these numbers. */
export async function untilQueue(lab: EffectsLab, name: string, numbers: object): Promise<void> {
  const look = async (): Promise<void> => expect(await lab.queueStatus(name), name).toMatchObject(numbers);
  await vi.waitFor(look, { ...patiently, interval: 1_000 });
}

/** Has a worker take a task of this queue that never ends. */
export async function occupy(lab: EffectsLab, queue: string): Promise<void> {
  // Limits count only tasks that begin after the operator has stored them.
  await untilQueue(lab, queue, { waiting: 0 });
  await lab.send(queue, 1, { task: 'occupy', kwargs: { run: 'occupied', step: queue, holdMs: forEverMs } });
  await untilQueue(lab, queue, { inFlight: 1 });
}
