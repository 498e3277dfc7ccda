import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { exampleRequirements, runPython, startCeleryWorker, type CeleryWorker } from '../../support/celery/celery.ts';
import { CeleryWorkflows } from '../../support/celery/celery-workflows.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const folder = join(REPOSITORY, 'examples/celery-app');

type Manifest = { readonly kind: string; readonly metadata: { readonly name: string } };
type Queue = Manifest & { readonly spec: { readonly queueName?: string } };
type Pool = Manifest & {
  readonly spec: {
    readonly queues: readonly string[];
    readonly concurrency?: number;
    readonly celery: { readonly app: string; readonly pool?: 'prefork' | 'threads' | 'solo' };
  };
};

function manifests<Kind extends Manifest>(file: string, kind: string): Kind[] {
  return (loadAll(readFileSync(join(folder, file), 'utf8')) as Kind[]).filter((each) => each.kind === kind);
}

/** The name in the broker of a TaskQueue of the example. */
function wireName(queue: string): string {
  const found = manifests<Queue>('pools.yaml', 'TaskQueue').find(({ metadata }) => metadata.name === queue);
  return found?.spec.queueName ?? queue;
}

const redis = redisFixture();
const app = { app: join(folder, 'tasks.py'), requirements: exampleRequirements() };
let workers: CeleryWorker[];

/** One worker for each pool, as the pool describes it. */
beforeAll(async () => {
  const pools = manifests<Pool>('pools.yaml', 'WorkerPool');
  workers = await Promise.all(
    pools.map(({ spec: { queues, concurrency = 1, celery } }) =>
      startCeleryWorker({
        ...app,
        connection: redis.connection(),
        queues: queues.map(wireName),
        concurrency,
        ...celery,
        app: app.app,
      }),
    ),
  );
});

afterAll(() => Promise.all(workers.map((worker) => worker.stop())));

describe('the example Celery app', () => {
  test('runs its canvases with Celery alone, without the operator, on the workers of its pools', async () => {
    const said = await runPython({ ...app, connection: redis.connection() }, 'import canvases');
    expect(said.split('\n')).toEqual([
      'chain: 640',
      'chord: 90',
      'group: [0, 2, 4, 6, 8, 10, 12, 14, 16, 18]',
      "model: {'r2': 0.993, 'houses': 36}",
      'image: ada: your thumbnail has 16 x 12 pixels',
      'divide: 2.5',
      'divide: division by zero',
      'retries: 50 and ada paid 50',
      'newsletter: sent to ada',
      'upload: 2 files',
    ]);
    const log = (): string => workers.map((worker) => worker.output()).join('');
    await expect.poll(log).toContain('The result is 2.5');
    await expect.poll(log).toMatch(/Task [\w-]+ failed: ZeroDivisionError/);
  });

  test('has Workflows that end with the same outcomes as its canvases run by Celery alone', async () => {
    const workflows = await CeleryWorkflows.open(redis.connection(), 'celery');
    try {
      const specs = manifests<Manifest & { readonly spec: object }>('workflow.yaml', 'Workflow');
      const ended = await Promise.all(
        specs.map(async ({ metadata, spec }) => [metadata.name, await workflows.run(spec)]),
      );
      expect(Object.fromEntries(ended)).toMatchObject({
        training: { state: 'Succeeded', result: '{"r2": 0.993, "houses": 36}' },
        thumbnail: { state: 'Succeeded', result: '"ada: your thumbnail has 16 x 12 pixels"' },
        division: { state: 'Failed', summary: { handlers: [{ task: 'tasks.on_fail', state: 'Succeeded' }] } },
      });
    } finally {
      workflows.close();
    }
  });

  test('has a website that also works without an operator, and shows the progress of a canvas', async () => {
    const said = await runPython(
      {
        ...app,
        connection: redis.connection(),
        env: { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' },
      },
      `
import django, json, web
from django.conf import settings
settings.configure(ROOT_URLCONF="web", ALLOWED_HOSTS=["*"])
django.setup()
from django.test import Client
site = Client()
started = site.post("/start").json()
app.AsyncResult(started["id"]).get(timeout=100)
stuck = (web.load.s(1) | web.train.s().set(queue="unread"))()
stuck.parent.get(timeout=100)
failed = (web.load.s("many") | web.train.s())()
failed.get(timeout=100, propagate=False)
ids = [started["id"], web.remember(stuck), web.remember(failed)]
print(json.dumps([started["workflow"], *(site.get(f"/runs/{id}").json() for id in ids)]))
`,
    );
    expect(JSON.parse(said)).toEqual([
      null,
      { state: 'SUCCESS', ready: true, result: { r2: 0.993, houses: 36 } },
      { state: 'PROGRESS', ready: false, done: 1, total: 2 },
      { state: 'FAILURE', ready: true, result: "'str' object cannot be interpreted as an integer" },
    ]);
  });
});
