import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { until } from '../../tools/cluster/kube-api.ts';
import type { BoundProcess } from '../support/bound-process.ts';
import { runPython } from '../support/celery.ts';
import { shown } from '../support/celery-canvas/notation.ts';
import { isComparable, unnamedDifferences, type Observed } from '../support/celery-canvas/observed.ts';
import { randomCanvases } from '../support/celery-canvas/random-canvas.ts';
import { startLaunched } from '../support/launched-celery.ts';
import { openTestNamespace } from '../support/namespace.ts';
import { startTestOperator } from '../support/operator.ts';
import { redisOfFile } from '../support/redis-of-file.ts';
import { borrowCluster, type BorrowedCluster } from '../support/shared-clusters/borrow-cluster.ts';

const app = fileURLToPath(new URL('celery/observed.py', import.meta.url));
const env = { PYTHONPATH: join(REPOSITORY, 'python'), PYTHONDONTWRITEBYTECODE: '1' };
/** Other canvases with `ARPEGGIO_CANVAS_SEED`, more of them with `ARPEGGIO_CANVASES`. */
const seed = Number(process.env['ARPEGGIO_CANVAS_SEED'] ?? 1);
const count = Number(process.env['ARPEGGIO_CANVASES'] ?? 80);
const canvases = randomCanvases(seed, count * 4)
  .filter(isComparable)
  .slice(0, count);

const redis = redisOfFile();
let cluster: BorrowedCluster;
let operator: RunningOperator;
let worker: BoundProcess;
let pairs: readonly (readonly [native: Observed, installed: Observed])[];

beforeAll(async () => {
  const servers = { app, redisUrl: redis.url(0) };
  const python = async (source: string): Promise<unknown> => {
    const start = 'import sys\nfrom observed import *\ncanvases = json.load(sys.stdin)';
    return JSON.parse(await runPython({ ...servers, env, input: JSON.stringify(canvases) }, `${start}\n${source}`));
  };
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  const space = await openTestNamespace(cluster.api, 'package-differential', servers.redisUrl);
  await space.create('TaskQueue', 'default', { queueName: 'celery' });
  await space.create('TaskQueue', 'large', { queueName: 'big' });
  await space.create('TaskQueue', 'workflows', { canvases: { maxRunning: count } });
  const settings = { canvasQueue: 'workflows' };
  worker = await startLaunched({ ...servers, podUid: 'pod', queues: ['celery', 'big'], settings });
  const client = redis.client({ db: 0 });
  await until('canvases are taken', 90_000, async () => (await client.hexists('arp:traffic', 'workflows')) === 1);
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
  pairs = (await python(`
wait_until_idle()
both = lambda index: [Observer(f'{way}-{index}').observed() for way in ('native', 'installed')]
print(json.dumps([both(index) for index in range(len(canvases))]))`)) as typeof pairs;
}, 900_000);

afterAll(async () => {
  await worker.stop();
  await operator.stop();
  await cluster.stop();
});

describe(`${count} random canvases with random task classes, hooks and options (seed ${seed})`, () => {
  test('go through Arpeggio, unless they opt out or a hook needs Celery', () => {
    const others = pairs.filter(([, { mayBeNative }]) => !mayBeNative);
    expect(others.length).toBeGreaterThan(count / 2);
    expect(others.length).toBeLessThan(count);
    expect(others.filter(([, { workflow }]) => workflow === null).map(([{ traits }]) => traits)).toEqual([]);
  });

  test('show the app the same with arpeggio_celery as without it', () => {
    const lines = canvases.flatMap((canvas, i) => {
      const [native, installed] = pairs[i]!;
      expect(native.facts['canvas raised']).toBeNull();
      return unnamedDifferences(canvas, native, installed).map((each) => `${shown(canvas)}: ${each}`);
    });
    expect(lines.toSorted((one, other) => one.length - other.length)).toEqual([]);
  });
});
