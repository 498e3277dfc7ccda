import { afterAll, beforeAll, test } from 'vitest';
import { CELERY_APP_IMAGE } from '../../tools/cluster/images.ts';
import { patiently, poolOf, queueOf, type EffectsLab } from './effects-lab.ts';
import { offerDevices } from './stage.ts';

const files = {
  'good.py': "import celery\napp = celery.Celery()\n@app.task(name='greet')\ndef greet(): return 'hello'",
  'broken.py': 'import not_in_this_image',
  'good-tasks.ts': "export const greet = () => 'hello';",
  'broken-tasks.ts': "import 'not-in-this-image';",
  // Longer than the `minReadySeconds` of the Deployment.
  'late-tasks.ts': "await new Promise((end) => setTimeout(end, 15_000));\nthrow new Error('the model is missing');",
};

function celeryRelease(name: string): object {
  const volumes = [{ name: 'tasks', mountPath: '/own', configMap: { name: `release-${name}` } }];
  const env = [{ name: 'PYTHONPATH', value: '/own' }];
  return { runtime: 'Celery', image: CELERY_APP_IMAGE, celery: { app: name, pool: 'solo' }, volumes, env };
}

function typescriptRelease(name: string): object {
  return { volumes: [{ name: 'tasks', mountPath: '/app/tasks', configMap: { name: `release-${name}` } }] };
}

/** A rollout of code that cannot be imported. */
export function testBrokenReleases(lab: EffectsLab): void {
  beforeAll(async () => {
    for (const release of ['good', 'broken', 'late']) {
      const own = Object.entries(files).filter(([name]) => name.startsWith(release));
      const literals = own.map(([name, text]) => `--from-literal=${name}=${text}`);
      await lab.kubectl('create', 'configmap', `release-${release}`, ...literals);
    }
  });
  afterAll(() => lab.clear());

  test.for([
    { name: 'celery', releaseOf: celeryRelease, broken: 'broken' },
    { name: 'typescript', releaseOf: typescriptRelease, broken: 'broken' },
    { name: 'slow-typescript', releaseOf: typescriptRelease, broken: 'late' },
  ])(
    "rolling out a $name worker whose code cannot be imported leaves the pool's only healthy pod running",
    async (row, { expect }) => {
      const { name, releaseOf, broken } = row;
      const greet = { task: 'greet', queue: name };
      await lab.apply(queueOf(name), poolOf(name, name, { replicas: 1, ...releaseOf('good') }));
      expect(await lab.run(`${name}-before`, { chain: [greet] })).toMatchObject({ result: 'hello' });
      await lab.kubectl('rollout', 'status', `deployment/${name}`, '--timeout=240s');
      const [healthy] = await lab.podsOf(name);

      await lab.apply(poolOf(name, name, { replicas: 1, ...releaseOf(broken) }));
      const path = 'jsonpath={.items[*].status.containerStatuses[0].restartCount}';
      const restarts = async (): Promise<number> =>
        Math.max(
          ...(await lab.kubectl('get', 'pods', '-l', `arpeggio.dev/pool=${name}`, '-o', path)).split(' ').map(Number),
        );
      await expect.poll(restarts, patiently).toBeGreaterThanOrEqual(2);

      const staying = (await lab.podsOf(name)).filter(({ metadata }) => metadata.deletionTimestamp === undefined);
      expect(staying.map(({ metadata }) => metadata.name)).toContain(healthy?.metadata.name);
      expect(await lab.run(`${name}-after`, { chain: [greet] })).toMatchObject({ result: 'hello' });
    },
  );

  test.for([
    { name: 'celery-gpu', releaseOf: celeryRelease },
    { name: 'typescript-gpu', releaseOf: typescriptRelease },
  ])(
    'a worker pool with only one GPU ($name) is rolled back to a working pod if its new code cannot be imported',
    async ({ name, releaseOf }, { expect }) => {
      const accelerator = { resource: `example.com/${name}` };
      const release = (code: string) => poolOf(name, name, { replicas: 1, accelerator, ...releaseOf(code) });
      const greet = { chain: [{ task: 'greet', queue: name }] };
      await offerDevices(lab.stage.kubectl, accelerator.resource, 1);
      await lab.apply(queueOf(name), release('good'));
      expect(await lab.run(`${name}-before`, greet)).toMatchObject({ result: 'hello' });
      await lab.kubectl('rollout', 'status', `deployment/${name}`, '--timeout=240s');

      await lab.apply(release('broken'));
      const ready = async () => (await lab.poolStatus(name)).conditions?.find(({ type }) => type === 'Ready');
      await expect.poll(async () => (await ready())?.message, patiently).toMatch(/not.in.this.image.* were restored/s);
      expect(await lab.run(`${name}-after`, greet)).toMatchObject({ result: 'hello' });
      await expect.poll(() => lab.podsOf(name), patiently).toHaveLength(1);

      await lab.apply(release('good'));
      await expect.poll(ready, patiently).toMatchObject({ reason: 'Ready' });
    },
  );

  test('a worker pool scaled to zero reports that its new code cannot be imported, even after the pod that tried the code is gone', async ({
    expect,
  }) => {
    const autoscaling = { maxReplicas: 1, scaleDownDelay: '1s' };
    const release = (app: string, verifyTemplate: boolean) =>
      poolOf('nightly', 'nightly', { autoscaling, verifyTemplate, ...celeryRelease(app) });
    const status = () => lab.poolStatus('nightly');
    await lab.apply(queueOf('nightly'), release('broken', true));
    const failure = { reason: 'AppNotImportable', message: expect.stringContaining('not_in_this_image') as string };
    await expect.poll(status, patiently).toMatchObject({ template: { state: 'Failed', failure } });

    // Removes the failing pod, which would otherwise stay for ten minutes.
    await lab.apply(release('broken', false));
    await expect.poll(status, patiently).toMatchObject({ replicas: 0, why: 'TemplateFailed' });
    expect(await lab.kubectl('get', 'events', '--field-selector=reason=TemplateFailed')).toMatch(/Warning .*nightly/);

    await lab.apply(release('good', true));
    await expect
      .poll(status, patiently)
      .toMatchObject({ replicas: 0, template: { state: 'Verified' }, why: 'NoDemand' });
  });
}
