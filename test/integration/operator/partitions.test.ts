import { once } from 'node:events';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { parsePartitions } from '#core/resources/partitions-codec.ts';
import { ownedBy } from '#core/resources/partitions.ts';
import type { LeaseObject } from '#io/kube/lease-object.ts';
import { partitionsAnnotation } from '#io/kube/shared-lease.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { operatorName, operatorNamespace } from '../../support/kubernetes/chart.ts';
import { openFaultyApi, type FaultyApi } from '../../support/kubernetes/faulty-api.ts';
import { openTestNamespace, type TestNamespace } from '../../support/kubernetes/namespace.ts';
import { startOperatorProcess, type OperatorProcess } from '../../support/processes/operator-process.ts';
import { startTestOperator } from '../../support/operator.ts';
import type { WorkerProcess } from '../../support/worker-process.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

// One story: an upgrade, a growth to four operators, a crash and a rollback. One chain in each namespace runs through it all.

const patiently = { timeout: 90_000, interval: 250 };
/** `a` and `mate` use one database and prefix. */
const environment = { ARPEGGIO_SHARED_CONNECTIONS: 'a,mate' };
const names = ['a', 'mate', 'b', 'c', 'd'];
const steps = [1, 2, 3, 4, 5];

let lab: WorkflowLab;
let withoutPatch: FaultyApi;
let plain: RunningOperator | undefined;
const spaces: TestNamespace[] = [];
const workers: WorkerProcess[] = [];
const pods = new Map<string, OperatorProcess & { readonly metricsPort: number }>();

beforeAll(async () => {
  lab = await openWorkflowLab('a');
  spaces.push(lab.space);
  for (const [db, name] of names.slice(1).entries()) {
    const connection = lab.redis.connection(db);
    const space = await openTestNamespace(lab.cluster.api, name, connection);
    await space.create('TaskQueue', 'default', {});
    await space.create('WorkerPool', 'default', { queues: ['default'], image: 'none', replicas: 0 });
    spaces.push(space);
    if (db > 0) workers.push(await lab.startWorker({ connection }));
  }
  withoutPatch = await openFaultyApi(lab.cluster.kubeconfigPath);
  withoutPatch.fail((url) => (/\/leases\/.*dryRun/.test(url) ? { status: 403, body: '{}' } : undefined));
});
afterAll(async () => {
  for (const { child } of pods.values()) child.kill('SIGKILL');
  await plain?.stop();
  await Promise.all([withoutPatch.stop(), ...workers.map((worker) => worker.stop('SIGKILL'))]);
  await lab.stop();
});

/** An operator that is told that it may not patch the Lease. It holds the Lease as the released operators do. */
async function startPlain(): Promise<void> {
  const quiet = { ...environment, ARPEGGIO_POD_NAME: 'plain', ARPEGGIO_LOG_LEVEL: 'error' };
  plain = await startTestOperator(lab.chart, { kubeConfig: withoutPatch.kubeConfig, environment: quiet });
}

async function startPods(...podNames: readonly string[]): Promise<void> {
  for (const name of podNames) {
    const metricsPort = await freePort();
    const more = { ...environment, ARPEGGIO_METRICS_PORT: String(metricsPort) };
    pods.set(name, { ...(await startOperatorProcess(lab.chart, name, more)), metricsPort });
  }
  await expect
    .poll(() => [...pods.values()].every(({ hasLogged }) => hasLogged('the watch caches are synced')), patiently)
    .toBe(true);
}

async function endPod(name: string, signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
  const { child, lines } = pods.get(name)!;
  pods.delete(name);
  const closed = once(child, 'close');
  child.kill(signal);
  await closed;
  expect(lines.filter(({ level }) => level === 'error')).toEqual([]);
}

async function readLease(): Promise<LeaseObject> {
  const path = `/apis/coordination.k8s.io/v1/namespaces/${operatorNamespace}/leases/${operatorName}`;
  return (await lab.cluster.api.expect('GET', path)) as LeaseObject;
}

const podOf = (identity = ''): string => identity.split('_')[0]!;
const holder = async (): Promise<string> => podOf((await readLease()).spec?.holderIdentity);

/** The namespaces of each pod. Empty while any moves. */
async function readShares(): Promise<Record<string, string>> {
  const shares = parsePartitions((await readLease()).metadata.annotations?.[partitionsAnnotation] ?? '');
  const operators = shares.moves.size > 0 ? [] : shares.operators;
  return Object.fromEntries(operators.map((each) => [podOf(each), ownedBy(shares, each).toSorted().join(' ')]));
}

/** The namespaces for which each pod has this metric. */
async function scraped(metric: string): Promise<Record<string, string>> {
  const rows = [...pods].map(async ([name, { metricsPort }]) => {
    const text = await (await fetch(`http://127.0.0.1:${metricsPort}/metrics`)).text();
    const found = [...text.matchAll(new RegExp(`^${metric}\\{namespace="([^"]+)"`, 'gm'))].map((match) => match[1]!);
    return [name, [...new Set(found)].toSorted().join(' ')] as const;
  });
  return Object.fromEntries(await Promise.all(rows));
}

/** Ends this step of each chain, and waits until an operator has sent the next one. */
async function pass(step: number): Promise<void> {
  for (const name of names) lab.open(`${name}${step}`);
  for (const name of names) await lab.untilCalled(`${name}${step + 1}`);
}

test('operators do not partition the namespaces among themselves while an operator with partitioning turned off is the leader', async () => {
  await startPlain();
  for (const space of spaces) {
    const chain = steps.map((step) => ({ task: 'gate', args: [`${space.name}${step}`], immutable: true }));
    await space.create('Workflow', 'story', { chain });
  }
  for (const name of names) await lab.untilCalled(`${name}1`);
  await startPods('pod-1', 'pod-2');
  await pass(1);
  expect([await holder(), await readShares()]).toEqual(['plain', {}]);
  expect(await scraped('arpeggio_workflows')).toEqual({ 'pod-1': '', 'pod-2': '' });
});

test('two operators divide the namespaces once the single leader has stopped, and namespaces that share a Redis go to the same operator', async () => {
  await plain?.stop();
  const sizes = async (): Promise<number[]> =>
    Object.values(await readShares()).map((share) => share.split(' ').filter(Boolean).length);
  await expect.poll(async () => (await sizes()).toSorted((x, y) => x - y), patiently).toEqual([2, 3]);
  expect(Object.values(await readShares()).filter((share) => /^a .*mate$/.test(share))).toHaveLength(1);
  await pass(2);
});

test('the namespaces are redistributed when two more operators join, and each operator reports only on its own namespaces', async () => {
  await startPods('pod-3', 'pod-4');
  await startPlain();
  await expect
    .poll(async () => Object.values(await readShares()).toSorted(), patiently)
    .toEqual(['a mate', 'b', 'c', 'd']);
  for (const metric of ['arpeggio_operator_namespace', 'arpeggio_workflows', 'arpeggio_queue_paused'])
    await expect.poll(() => scraped(metric), patiently).toEqual(await readShares());
});

test('when the leader of several operators that partition the namespaces is killed, only its own namespaces are reassigned', async () => {
  const before = await readShares();
  const killed = await holder();
  await endPod(killed, 'SIGKILL');
  let after = before;
  await expect
    .poll(async () => Object.keys((after = await readShares())).toSorted(), patiently)
    .toEqual([...pods.keys()]);
  await pass(3);
  for (const name of pods.keys())
    expect(after[name]?.split(' ')).toEqual(expect.arrayContaining(before[name]!.split(' ')));
  expect(Object.values(after).join(' ').split(' ').toSorted()).toEqual(names.toSorted());
});

test("operators that divide the namespaces each store their own queue names in a shared ConfigMap, without overwriting the others' entries", async () => {
  for (const space of spaces) await space.create('TaskQueue', `of-${space.name}`, {});
  const path = `/api/v1/namespaces/${operatorNamespace}/configmaps/${operatorName}-queues`;
  const stored = async (): Promise<unknown> => ((await lab.cluster.api.expect('GET', path)) as { data: object }).data;
  const rows = names.map((name) => [`${name}_arpeggio`, `default\n${name === 'a' ? 'nobody\n' : ''}of-${name}`]);
  await expect.poll(stored, patiently).toEqual(Object.fromEntries(rows));
});

test('when namespace partitioning is turned off, the single new operator becomes the leader only after the last old operator has stopped', async () => {
  const [last = '', ...others] = pods.keys();
  for (const name of others) await endPod(name, 'SIGTERM');
  await expect.poll(readShares, patiently).toEqual({ [last]: names.toSorted().join(' ') });
  await pass(4);
  expect(await holder()).toBe(last);
  await endPod(last, 'SIGTERM');
  for (const name of names) lab.open(`${name}5`);
  for (const space of spaces)
    await expect.poll(() => space.workflowStatus('story'), patiently).toMatchObject({ state: 'Succeeded', round: 0 });
  expect([await holder(), await readShares()]).toEqual(['plain', {}]);
  const calls = names.flatMap((name) => steps.map((step) => lab.calls(`${name}${step}`).length));
  expect(new Set(calls)).toEqual(new Set([1]));
});
