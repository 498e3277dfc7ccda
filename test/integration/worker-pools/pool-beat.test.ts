import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest';
import { showBeat } from '#cli/kubectl/fleet/beat.ts';
import { openCluster } from '#cli/kubectl/cluster.ts';
import { showWhy } from '#cli/kubectl/runs/why-command.ts';
import type { Terminal } from '#cli/show/terminal.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { BeatLab } from '../../support/beat-pod.ts';
import type { BoundProcess } from '../../support/processes/bound-process.ts';
import { celeryPython, exampleRequirements } from '../../support/celery/celery.ts';
import { untilCondition } from '../../support/kubernetes/conditions.ts';
import { kubectlOf } from '../../support/kubernetes/kubectl.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startTestOperator } from '../../support/operator.ts';
import { brokerOf } from '../../support/redis/clients.ts';
import { redisFixture } from '../../support/redis/fixture.ts';
import { borrowCluster, type BorrowedCluster } from '../../support/shared-clusters/borrow-cluster.ts';
import { startWorker } from '../../support/worker-process.ts';

/** `celery.beat` of the example, with a real API server. Nothing runs in its pods, so a process stands in for one. */

const example = join(REPOSITORY, 'examples/celery-app');
const redis = redisFixture();
const patiently = { timeout: 90_000, interval: 200 };
let cluster: BorrowedCluster;
let operator: RunningOperator;
let space: TestNamespace;
let lab: BeatLab;
let sender: BoundProcess;

beforeAll(async () => {
  cluster = await borrowCluster();
  operator = await startTestOperator(cluster.chart);
  space = await openTestNamespace(cluster.api, 'shop', redis.connection());
  lab = new BeatLab({
    python: await celeryPython({ requirements: exampleRequirements() }),
    app: 'timetable',
    redis: brokerOf(redis.connection()).client,
    prefix: redis.connection().keyPrefix,

    connection: redis.connection(),
    env: { PYTHONPATH: example, ARPEGGIO_POOL: 'timed' },
  });
});
afterAll(async () => {
  await lab.stop();
  await operator.stop();
  await cluster.stop();
});

const [, timed] = loadAll(readFileSync(join(example, 'beat.yaml'), 'utf8')) as [unknown, WorkerPool];
const kubectl = (...args: readonly string[]) => kubectlOf(cluster)(['-n', 'shop', ...args]);
const read = <T>(path: string) => cluster.api.expect('GET', path) as Promise<T>;
const pool = () => read<WorkerPool>('/apis/arpeggio.dev/v1alpha1/namespaces/shop/workerpools/timed');
const deployment = (name: string) =>
  read<{ spec: { replicas: number; template: object } }>(`/apis/apps/v1/namespaces/shop/deployments/${name}`);
const replicas = (name: string) => async () => (await deployment(name)).spec.replicas;
const beatIs = (name: string, reason: string) =>
  untilCondition(cluster.api, { kind: 'WorkerPool', namespace: 'shop', name, type: 'BeatSending', reason });
const setBeat = (beat: object | null) =>
  kubectl('patch', 'workerpool', 'timed', '--type=merge', '-p', JSON.stringify({ spec: { celery: { beat } } }));

async function printed(show = showBeat, ...words: readonly string[]): Promise<string> {
  let text = '';
  const print = (more: string): void => void (text += more);
  const signal = new AbortController().signal;
  const own = openCluster({ kubeconfig: cluster.kubeconfigPath, namespace: 'shop' }, { warn: print, signal });
  const terminal = { out: print, err: print, isLive: false, style: (_style, words) => words } as Terminal;
  await show({ words: [...words], options: {}, terminal, signal, cluster: own }).finally(() => own.client.close());
  return text;
}

test('a pool with no workers keeps one pod for Celery beat, and a task that beat sends starts a worker', async () => {
  await kubectl('apply', '-f', join(example, 'beat.yaml'));
  await beatIs('timed', 'BeatStarting');
  await untilCondition(cluster.api, { kind: 'WorkerPool', namespace: 'shop', name: 'timed', reason: 'ScaledToZero' });
  expect([await replicas('timed')(), await replicas('timed-beat')()]).toEqual([0, 1]);
  const first = lab.start();
  await expect.poll(async () => Object.keys(await lab.entries()), patiently).toHaveLength(2);
  await first.stop(60_000);
  await lab.passDays(1 / 24);
  sender = lab.start();
  expect((await beatIs('timed', 'Sending')).message).toBe('pod beat-1 is sending the scheduled tasks');
  await expect.poll(replicas('timed'), patiently).toBe(1);
  await expect.poll(() => printed(), patiently).toMatch(/^timed +add +every 2m +\S+Z +\S+Z +[1-9] +\d+ +\S+Z$/m);
  expect(await printed()).toMatch(/^timed +nightly-sum +30 3 \* \* \* Europe\/Berlin .*:30:00Z +\d +0$/m);
});

test('a Celery beat entry whose task keeps failing is reported as a problem of its pool', async () => {
  const tasks = join(REPOSITORY, 'test/integration/beat-tasks');
  const worker = await startWorker({ connection: redis.connection(), tasks, queues: 'timed', concurrency: 1 });
  onTestFinished(() => worker.stop('SIGKILL').then(() => undefined));
  await expect.poll(() => printed(), patiently).toMatch(/the task of add failed .*RangeError/);
  await sender.stop(60_000);
  await lab.passDays(1 / 24);
  lab.start();
  await expect
    .poll(() => printed(showWhy, 'pool/timed'), patiently)
    .toMatch(
      /sends entry add, but its task tasks.add failed \d+ times in a row, most recently with RangeError.*no such shop[^]*tasks show \S{36} /,
    );
  await expect.poll(() => kubectl('get', 'wp', 'timed'), patiently).toContain(' BeatTaskFails ');
  expect((await beatIs('timed', 'Sending')).message).toContain('but the task of entry add keeps failing');
});

test("a second pool with the same Celery app reports that its beat sends nothing, because the first pool's beat is running", async () => {
  await space.create('WorkerPool', 'twin', timed.spec);
  expect((await beatIs('twin', 'SentByOtherPool')).message).toContain(
    'pod beat-1 of pool timed is already running Celery beat',
  );
  expect(await printed()).toContain('pool twin: pod beat-1 of pool timed is already running Celery beat');
});

test('removing and adding `beat` in a WorkerPool stops and starts the beat pod, and leaves the workers alone', async () => {
  const { template } = (await deployment('timed')).spec;
  await setBeat(null);
  await expect.poll(replicas('timed-beat'), patiently).toBe(0);
  await expect.poll(async () => JSON.stringify((await pool()).status), patiently).not.toMatch(/beat/i);
  expect((await deployment('timed')).spec.template).toEqual(template);
  await setBeat({ scheduler: 'django' });
  await expect.poll(replicas('timed-beat'), patiently).toBe(1);
});

test("the operator leaves alone a Deployment that has the name of a pool's beat Deployment but another owner", async () => {
  await kubectl('create', 'deployment', 'taken-beat', '--image=other', '--replicas=0');
  await space.create('WorkerPool', 'taken', { ...timed.spec, celery: { app: 'other', beat: {} } });
  expect((await beatIs('taken', 'BeatCannotRun')).message).toContain(
    'taken-beat already exists and is not owned by this pool',
  );
  expect(await replicas('taken-beat')()).toBe(0);
});
