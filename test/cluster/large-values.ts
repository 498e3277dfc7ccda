import { join } from 'node:path';
import { AwsClient } from 'aws4fetch';
import { expect, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { CELERY_APP_IMAGE, WORKER_IMAGE } from '../../tools/cluster/images.ts';
import { expireResults } from '../support/runs/expire-results.ts';
import { startObjectStore } from '../support/servers/object-store.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';
import { openWayFromPods } from './way-from-pods.ts';

const MIB = 1024 ** 2;

/** Results that are too large for Redis, between pods of both runtimes on both nodes. Each store has a namespace. */
export function testLargeValues(onVolume: EffectsLab, inBucket: EffectsLab): void {
  test('large task arguments and results are stored on a volume shared by Celery and TypeScript pods, and are deleted with their Workflow', async ({
    expect,
  }) => {
    const lab = onVolume;
    const spec = { accessModes: ['ReadWriteMany'], resources: { requests: { storage: '1Gi' } } };
    const claims = `/api/v1/namespaces/${lab.namespace}/persistentvolumeclaims`;
    await lab.stage.api.expect('POST', claims, { metadata: { name: 'values' }, spec });
    const run48 = await passValues(lab, { values: 'volume://values/results' });

    const list = "import os; print(len(os.listdir('/etc/arpeggio/values/results')))";
    const countRuns = (): Promise<string> => lab.kubectl('exec', 'deployment/celery', '--', 'python', '-c', list);
    expect(await countRuns()).toBe('1\n');
    await deleteExpired(lab, run48);
    await expect.poll(countRuns, { ...patiently, interval: 1_000 }).toBe('0\n');
    await lab.clear();
  });

  test('large task results are stored in S3, and are deleted together with their Workflow', async ({
    expect,
    onTestFinished,
  }) => {
    const lab = inBucket;
    const store = await startObjectStore();
    onTestFinished(() => store.stop());
    const way = await openWayFromPods(lab.stage.folder, new URL(store.endpoint));
    onTestFinished(way.close);
    const run48 = await passValues(lab, {
      ...store.keys,
      values: store.keys.values.replace(store.endpoint, way.origin),
    });

    const client = new AwsClient({ accessKeyId: store.accessKey, secretAccessKey: store.secretKey, service: 's3' });
    const storedSizes = async (): Promise<number[]> => {
      const answer = await client.fetch(`${store.endpoint}/${store.bucket}?list-type=2`);
      expect(answer.status).toBe(200);
      return [...(await answer.text()).matchAll(/<Size>(\d+)</g)].map(([, size]) => Number(size));
    };
    // The text of each runtime, and the list of both, in which Python writes six bytes for each ü.
    expect((await storedSizes()).map((size) => Math.round(size / MIB)).toSorted()).toEqual([2, 2, 8]);
    await deleteExpired(lab, run48);
    await expect.poll(storedSizes, patiently).toEqual([]);

    const byDefault = await lab.run('by-default', { task: 'make_text', args: [2], queue: 'plain' });
    expect(byDefault).toMatchObject({ state: 'Succeeded', result: { bytes: 2 * MIB + 2 } });
    await lab.clear();
  });
}

async function deleteExpired(lab: EffectsLab, run48: string | undefined): Promise<void> {
  await expireResults(lab.stage.redis, run48, `${lab.namespace}:`);
  await lab.kubectl('delete', 'workflow', 'passes');
}

/** Adds these keys to the connection, and runs the Workflow `passes`, whose tasks hand each other large values. Returns its 48 bits. */
async function passValues(lab: EffectsLab, keys: Readonly<Record<string, string>>): Promise<string | undefined> {
  const tasks = ['test/integration/celery/large.py', 'test/integration/tasks/value-tasks.ts'].map((path) =>
    join(REPOSITORY, path),
  );
  await lab.kubectl('create', 'configmap', 'tasks', ...tasks.map((path) => `--from-file=${path}`));
  await lab.kubectl('label', 'namespace', lab.namespace, 'pod-security.kubernetes.io/enforce=restricted');
  await lab.kubectl('patch', 'secret', 'arpeggio', '--type=merge', '-p', JSON.stringify({ stringData: keys }));
  const placed = (node: string, mountPath: string): object => ({
    replicas: 1,
    nodeSelector: { 'kubernetes.io/hostname': node },
    volumes: [{ name: 'tasks', mountPath, configMap: { name: 'tasks' } }],
  });
  await lab.apply(
    ...['typescript', 'celery'].map((name) => queueOf(name, { largeValues: { above: '64Ki' } })),
    queueOf('plain'),
    poolOf('typescript', 'typescript', {
      queues: ['typescript', 'plain'],
      image: WORKER_IMAGE,
      ...placed('cpu', '/app/tasks'),
    }),
    poolOf('celery', 'celery', {
      runtime: 'Celery',
      image: CELERY_APP_IMAGE,
      celery: { app: 'large' },
      ...placed('gpu', '/own'),
      env: [{ name: 'PYTHONPATH', value: '/own' }],
    }),
  );
  const make = (queue: string): object => ({ task: 'make_text', args: [2], immutable: true, queue });
  const status = await lab.run('passes', {
    chain: [
      { group: [make('typescript'), make('celery')] },
      { task: 'same', queue: 'celery' },
      { task: 'measure', queue: 'typescript' },
    ],
  });
  expect(status).toMatchObject({ state: 'Succeeded', result: [[MIB, 2 * MIB]] });
  return status.run;
}
