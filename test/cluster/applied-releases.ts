import { afterAll, beforeAll, test } from 'vitest';
import { CELERY_APP_IMAGE, WORKER_IMAGE } from '../../tools/cluster/images.ts';
import { patiently, queueOf, type EffectsLab } from './effects-lab.ts';
import { openPlugin, type PluginVisitor } from './plugin-user.ts';

/** Each app needs five seconds to load, and its task returns the release that ran it. */
const apps = {
  'shop.py': [
    'import celery, os, time',
    'time.sleep(5)',
    'app = celery.Celery()',
    "@app.task(name='train')",
    "def train(*_): return os.environ['RELEASE']",
  ],
  'tasks.ts': [
    'await new Promise((end) => setTimeout(end, 5_000));',
    'export const train = () => process.env.RELEASE;',
  ],
};

const runtimes = [
  { name: 'celery', file: 'shop.py', mountPath: '/own', image: CELERY_APP_IMAGE, runtime: 'Celery' },
  { name: 'typescript', file: 'tasks.ts', mountPath: '/app/tasks', image: WORKER_IMAGE, runtime: 'TypeScript' },
] as const;

/** One file has a pool's new release and a Workflow. */
export function testAppliedReleases(lab: EffectsLab): void {
  let plugin: PluginVisitor;
  beforeAll(async () => {
    plugin = await openPlugin(lab.stage.cluster, lab.stage.kubectl, lab.namespace);
    for (const { name, file } of runtimes)
      await lab.kubectl('create', 'configmap', name, `--from-literal=${file}=${apps[file].join('\n')}`);
  });
  afterAll(async () => {
    await plugin.leave();
    await lab.clear();
  });

  test.for(runtimes)(
    'a Workflow that is applied together with an update of its $name worker pool runs on the updated pods',
    async (row, { expect }) => {
      const { name, mountPath, image, runtime } = row;
      const train = { task: 'train', queue: name };
      const applyRelease = (release: string, spec: object): Promise<string> => {
        const pool = {
          queues: [name],
          runtime,
          image,
          replicas: 1,
          concurrency: 1,
          drainTimeout: '5s',
          ...(runtime === 'Celery' && { celery: { app: 'shop', pool: 'solo' } }),
          env: Object.entries({ PYTHONPATH: mountPath, RELEASE: release }).map(([name, value]) => ({ name, value })),
          volumes: [{ name: 'tasks', mountPath, configMap: { name } }],
        };
        const objects = [
          { kind: 'WorkerPool', metadata: { name }, spec: pool },
          { kind: 'Workflow', metadata: { name: `${name}-${release}` }, spec },
        ];
        const text = objects.map((each) => JSON.stringify({ apiVersion: 'arpeggio.dev/v1alpha1', ...each })).join('\n');
        return lab.stage.kubectl.run(['apply', '-n', lab.namespace, '-f', '-'], text);
      };
      await lab.apply(queueOf(name));
      await applyRelease('1', train);
      expect(await lab.untilOver(`${name}-1`)).toMatchObject({ result: '1' });
      await lab.applyCanvas(`${name}-across`, { chain: [train, { wait: 'go' }, train] });
      await expect.poll(() => lab.statusOf(`${name}-across`), patiently).toMatchObject({ state: 'WaitingForSignal' });

      for (const release of ['2', '3']) {
        await applyRelease(release, { chain: [train, { map: { ...train, over: [1, 2] } }, train] });
        expect(await lab.untilOver(`${name}-${release}`)).toMatchObject({
          result: release,
          releases: [{ pool: name }],
        });
      }
      const rowsWithImage = async () =>
        (await plugin.run('get', `${name}-3`)).split('\n').filter((line) => line.includes(image));
      await expect.poll(rowsWithImage, { ...patiently, interval: 2_000 }).toHaveLength(3);
      expect(await plugin.run('get', `${name}-3`)).not.toContain('Warning');

      await plugin.run('signal', `${name}-across`, 'go', 'true');
      await expect.poll(async () => (await lab.statusOf(`${name}-across`)).images, patiently).toHaveLength(2);
      expect(await plugin.run('get', `${name}-across`)).toContain(
        `Warning: steps ran on 2 releases of WorkerPool ${name}`,
      );
    },
  );

  test("the dashboard shows the image that a step ran on, and warns when a Workflow's steps ran on two versions of a worker pool", async ({
    expect,
  }) => {
    const page = await plugin.openDashboard(`#/workflows/${lab.namespace}/celery-across?step=spec.chain[0]`);
    const textOf = (selector: string) => () => page.locator(selector).allInnerTexts();
    await expect.poll(textOf('.run-head'), patiently).toEqual([expect.stringContaining('steps ran on 2 releases')]);
    await expect.poll(textOf('.facts dd'), patiently).toContain(CELERY_APP_IMAGE);
  });
}
