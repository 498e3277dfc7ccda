import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import { tourDashboard } from '../support/dashboard/dashboard-tour.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';
import { openPlugin } from './plugin-user.ts';

/** A pool with the tasks of `devices.py`, which `createDeviceTasks` puts into its namespace. */
export function celeryPoolOf(name: string, celery: object, spec: object): ReturnType<typeof poolOf> {
  return poolOf(name, name, {
    runtime: 'Celery',
    image: CELERY_APP_IMAGE,
    celery: { app: 'devices', ...celery },
    replicas: 1,
    ...spec,
    volumes: [{ name: 'tasks', mountPath: '/own', configMap: { name: 'devices' } }],
    env: [{ name: 'PYTHONPATH', value: '/own' }],
  });
}

export async function createDeviceTasks(lab: EffectsLab): Promise<void> {
  await lab.kubectl('create', 'configmap', 'devices', `--from-file=${join(REPOSITORY, 'test/cluster/devices.py')}`);
}

/** The fields of queues and pools that the launcher of a Celery worker has to keep, and the dashboard over such a pool. */
export function testCeleryPoolFields(lab: EffectsLab): void {
  beforeAll(() => createDeviceTasks(lab));
  afterAll(() => lab.clear());

  test('a Celery worker pool applies its settings for GPUs per task, `maxTasksPerChild` and prefetching', async () => {
    const spec = { concurrency: 2, prefetch: 3, accelerator: { count: 2, perTask: 1 } };
    const livenessProbe = { exec: { command: ['mkdir', '-p', '/tmp/probed'] }, timeoutSeconds: 60 };
    await lab.apply(queueOf('devices'), celeryPoolOf('devices', { maxTasksPerChild: 1 }, { ...spec, livenessProbe }));
    const chain = [{ map: { task: 'look', range: 4 } }, { task: 'prefetched' }];
    const status = await lab.run('devices', { chain, defaultQueue: 'devices' });
    expect(status).toMatchObject({ state: 'Succeeded', result: { prefetch: 6 } });
    const { seen } = status.result as { seen: { pid: number; devices: string }[] };
    expect(new Set(seen.map(({ pid }) => pid)).size).toBe(4);
    for (const { devices } of seen) expect(devices).toMatch(/^[01]$/);
  });

  test("the dashboard's pages show the Workflow, queue and worker pool of a Celery task that ran on GPUs", async () => {
    const { stage, namespace } = lab;
    const { steps = [] } = await lab.statusOf('devices');
    const taskId = steps.find(({ task }) => task === 'prefetched')?.taskId ?? '';
    const visitor = await openPlugin(stage.cluster, stage.kubectl, namespace);
    try {
      const sights = { namespace, workflow: 'devices', queue: 'devices', pool: 'devices', task: 'prefetched', taskId };
      await tourDashboard(await visitor.openDashboard('#/'), sights);
    } finally {
      await visitor.leave();
    }
  });

  test('the kubelet runs the liveness probe that a Celery pool specifies', async ({ expect }) => {
    await expect
      .poll(() => lab.kubectl('exec', 'deployment/devices', '--', 'ls', '/tmp'), patiently)
      .toContain('probed');
  });

  test("a Celery worker pool obeys its queue's `paused`, `maxInFlight` and `rateLimit` settings, and its own `maxMemoryPerChild`", async ({
    expect,
  }) => {
    type Stay = { readonly pid: number; readonly began: number; readonly ended: number };
    const limits = { maxInFlight: 1, rateLimit: '1/s' };
    await lab.apply(
      queueOf('kept', { paused: true, ...limits }),
      celeryPoolOf('kept', { maxMemoryPerChild: '10Mi' }, { concurrency: 2 }),
    );
    // Only maxInFlight keeps the second task back until the first has ended, and only the rate those that follow.
    await lab.applyCanvas('kept', { map: { task: 'stay', queue: 'kept', over: [1.5, 0, 0, 0, 0] } });
    await expect.poll(() => lab.poolStatus('kept'), patiently).toMatchObject({ readyReplicas: 1 });
    await expect.poll(() => lab.statusOf('kept'), patiently).toMatchObject({ pausedQueue: 'kept' });
    const resumed = Date.now() / 1_000;
    await lab.apply(queueOf('kept', limits));

    const stays = ((await lab.untilOver('kept')).result as Stay[]).toSorted((one, other) => one.began - other.began);
    const times = [resumed, ...stays.flatMap(({ began, ended }) => [began, ended])];
    expect(times).toEqual(times.toSorted((one, other) => one - other));
    // A slow machine can only make them later.
    expect(Math.max(...times) - resumed).toBeGreaterThan(3.5);
    expect(new Set(stays.map(({ pid }) => pid)).size).toBe(5);
  });

  testCeleryMemory(lab);
}

/** With version 1 of cgroups the kernel kills the task's process, and with version 2 the whole container. */
function testCeleryMemory(lab: EffectsLab): void {
  test('a Celery task that is killed for lack of memory reports that cause and the memory limit', async () => {
    const resources = { requests: { memory: '64Mi' }, limits: { memory: '320Mi' } };
    await lab.apply(queueOf('hog'), celeryPoolOf('hog', {}, { concurrency: 1, resources }));
    const { failures } = await lab.run('hog', { task: 'hog', queue: 'hog', retry: { maxRetries: 0, onLost: 'Fail' } });
    expect(failures?.[0]?.message).toContain('out of memory (limit 320Mi)');
  });
}
