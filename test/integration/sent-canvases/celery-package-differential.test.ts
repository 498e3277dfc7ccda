import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { DirectRule } from '#core/runs/worker-driven/direct-rule.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { runPython } from '../../support/celery/celery.ts';
import { formatCanvas } from '../../support/celery-canvas/notation.ts';
import { isComparable, undocumentedDifferences, type Observed } from '../../support/celery-canvas/observed.ts';
import { randomCanvases } from '../../support/celery-canvas/random-canvas.ts';
import { startLaunched } from '../../support/launched-celery.ts';
import { openTestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { allowDirectSending } from '../../support/celery/worker-driven-pool.ts';

const app = fileURLToPath(new URL('../celery/observed.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
/** Other canvases with `ARPEGGIO_CANVAS_SEED`, more of them with `ARPEGGIO_CANVASES`. */
const seed = Number(process.env['ARPEGGIO_CANVAS_SEED'] ?? 1);
const count = Number(process.env['ARPEGGIO_CANVASES'] ?? 80);
const canvases = (await randomCanvases(seed, count * 4)).filter(isComparable).slice(0, count);

const redis = redisFixture();
let cluster: BorrowedCluster;
let operator: RunningOperator;
let worker: BoundProcess;
let runs: readonly Readonly<Record<'native' | 'installed' | 'direct', Observed>>[];

beforeAll(async () => {
  const servers = { app, connection: redis.connection() };
  const python = async (source: string): Promise<unknown> => {
    const start = 'import sys\nfrom observed import *\ncanvases = json.load(sys.stdin)';
    return JSON.parse(await runPython({ ...servers, env, input: JSON.stringify(canvases) }, `${start}\n${source}`));
  };
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  const space = await openTestNamespace(cluster.api, 'package-differential', servers.connection);
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('TaskQueue', 'large', { queueName: 'big' });
  await space.create('TaskQueue', 'workflows', { canvases: { maxRunning: count } });
  await space.create('TaskQueue', 'small', { canvases: { workflowAfter: '1h' } });
  const settings = { canvasQueue: 'workflows' };
  worker = await startLaunched({ ...servers, podUid: 'pod', queues: ['celery', 'big'], settings });
  const client = redis.client({ db: 0 });
  await until(
    'canvases are taken',
    90_000,
    async () => (await redis.brokerKeys().hexists('arp:traffic', 'workflows')) === 1,
  );
  const names = (await python(`
send_all('native', canvases, ${seed})
import arpeggio_celery
arpeggio_celery.install(app)
print(json.dumps(send_all('installed', canvases, ${seed}, arpeggio_celery.workflow_name)))`)) as readonly string[];
  for (const name of names)
    await until(`${name} ends`, 300_000, async () => {
      const status = await space.workflowStatus(name).catch(() => undefined);
      return status?.finishedAt !== undefined;
    });
  await allowDirectSending(space, ['default', 'large'], servers.connection);
  await python(`
import arpeggio_celery
arpeggio_celery.install(app, queue='small')
print(json.dumps(send_all('direct', canvases, ${seed}, arpeggio_celery.workflow_name)))`);
  const { indexPrefix } = JSON.parse(
    (await redis.brokerKeys().hget('arp:traffic:direct:small', 'rule')) ?? '',
  ) as DirectRule;
  const unfinished = async (): Promise<number> =>
    (await redis.brokerKeys().exists('small')) + (await client.exists(`${indexPrefix}driven`, `${indexPrefix}Live`));
  await until('the runs without an object end', 300_000, async () => (await unfinished()) === 0);
  runs = (await python(`
wait_until_idle()
ways = lambda index: {way: Observer(f'{way}-{index}').observed() for way in ('native', 'installed', 'direct')}
print(json.dumps([ways(index) for index in range(len(canvases))]))`)) as typeof runs;
}, 900_000);

afterAll(async () => {
  await worker.stop();
  await operator.stop();
  await cluster.stop();
});

describe(`${count} random canvases with random task classes, hooks and options (seed ${seed})`, () => {
  test('are run by Arpeggio, unless they opt out or use a hook that only plain Celery supports', () => {
    const others = runs.filter(({ installed }) => !installed.mayBeNative);
    expect(others.length).toBeGreaterThan(count / 2);
    expect(others.length).toBeLessThan(count);
    const natives = others.filter(({ installed, direct }) => installed.workflow === null || direct.workflow === null);
    expect(natives.map(({ native }) => native.traits)).toEqual([]);
    expect(others.filter(({ direct }) => direct.isWorkerDriven).length).toBeGreaterThan(count / 8);
  });

  test.each([
    ['as Workflows', 'installed'],
    ['with workflowAfter, where workers drive the small ones', 'direct'],
  ] as const)('behave for the app as they do in plain Celery when Arpeggio runs them %s', (_, way) => {
    const lines = canvases.flatMap((canvas, i) => {
      const { native, [way]: ours } = runs[i]!;
      expect(native.facts['canvas raised']).toBeNull();
      return undocumentedDifferences(canvas, native, ours).map((each) => `${formatCanvas(canvas)}: ${each}`);
    });
    expect(lines.toSorted((one, other) => one.length - other.length)).toEqual([]);
  });
});
