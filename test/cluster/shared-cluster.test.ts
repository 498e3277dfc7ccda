// One installation with `shared-cluster.yaml` and an operator of 256Mi, on real pods. The team `shop` makes one mistake
// after another, and a chain of the team `billing` must end within ten seconds each time. The last test deletes the
// installation.
import { Resolver } from 'node:dns/promises';
import { mkdtempSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test, vi } from 'vitest';
import type { KubeObject } from '#io/kube/object.ts';
import { openFullCluster, loadImages, type Cluster } from '../../tools/cluster/cluster.ts';
import { runCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { IMAGE_NAMES } from '../../tools/cluster/images.ts';
import { openKubeApi, until, type KubeApi } from '../../tools/cluster/kube-api.ts';
import { slotOf } from '../../tools/cluster/slot.ts';
import { readState } from '../../tools/cluster/state.ts';
import { stopFullLevel } from '../../tools/cluster/teardown.ts';
import { OPERATOR_NAMESPACE as system } from '../../tools/demo/install.ts';
import { kubectlFor } from '../../tools/demo/kubectl.ts';
import { startDnsServer, type DnsServer } from '../support/network/dns-server.ts';

interface Observed extends KubeObject {
  readonly spec?: { readonly service?: { readonly namespace: string } };
  readonly status?: {
    readonly state?: string;
    readonly waiting?: number;
    readonly conditions?: readonly Readonly<Record<'type' | 'status' | 'reason' | 'message', string>>[];
  };
}

const folder = mkdtempSync('/tmp/arpeggio-shared-');
const chart = join(REPOSITORY, 'charts/arpeggio');
const apiService = '/apis/apiregistration.k8s.io/v1/apiservices/v1alpha1.data.arpeggio.dev';
const patiently = { timeout: 120_000, interval: 500 };
let cluster: Cluster;
let api: KubeApi;
let dns: DnsServer | undefined;

const kubectl = (words: string, input?: string): Promise<string> => kubectlFor(cluster).run(words.split(' '), input);
const helm = (...words: string[]) => runCommand(cluster.helm, ['--kubeconfig', cluster.kubeconfigPath, ...words]);
const pathOf = (namespace: string, rest: string) => `/apis/arpeggio.dev/v1alpha1/namespaces/${namespace}/${rest}`;
const read = async (path: string) => (await api.expect('GET', path, undefined, [404])) as Observed;
const holder = async () => (await read(apiService)).spec?.service?.namespace;

function install(release: string, namespace: string, values: string): Promise<string> {
  const settings = ['-f', join(chart, 'shared-cluster.yaml'), '--set', values];
  return helm('install', release, chart, '-n', namespace, '--create-namespace', '--wait', ...settings);
}

function create(namespace: string, kind: string, name: string, spec: object = {}): Promise<unknown> {
  const object = { apiVersion: 'arpeggio.dev/v1alpha1', kind, metadata: { name }, spec };
  return api.expect('POST', pathOf(namespace, `${kind.toLowerCase()}s`), object);
}

/** Creates a namespace with a connection to this host. */
async function connect(namespace: string, host: string, keyPrefix = ''): Promise<void> {
  await api.expect('POST', '/api/v1/namespaces', { metadata: { name: namespace } });
  const url = `redis://${host}:6379/0`;
  await api.expect('POST', `/api/v1/namespaces/${namespace}/secrets`, {
    metadata: { name: 'arpeggio' },
    type: 'arpeggio.dev/connection',
    stringData: { broker: url, results: url, keyPrefix, resultKeyPrefix: keyPrefix },
  });
}

/** Creates a namespace with the manual's quota, a worker, and a Redis that loses its data at a restart. */
async function openTeam(namespace: string): Promise<void> {
  await connect(namespace, 'redis', 'app-eu-');
  const [, ...redis] = readFileSync(join(REPOSITORY, 'examples/celery-app/redis.yaml'), 'utf8').split('---');
  const [quota] = /# quota\.yaml[^`]+/.exec(readFileSync(join(REPOSITORY, 'docs/operate/production.md'), 'utf8'))!;
  await kubectl(`-n ${namespace} apply -f -`, redis.join('---'));
  // A quota that is created before its controller has discovered the CRDs may refuse their objects until its next resync.
  await vi.waitFor(async () => {
    await kubectl(`-n ${namespace} replace --force -f -`, quota);
    const used = () => kubectl(`-n ${namespace} get quota arpeggio -o jsonpath={.status.used}`);
    await vi.waitFor(async () => expect(await used()).toMatch(/(count\/.*){5}/), { timeout: 5_000, interval: 2_000 });
  }, patiently);
  await create(namespace, 'TaskQueue', 'default');
  const image = IMAGE_NAMES.find((name) => name.includes('/examples:'));
  await create(namespace, 'WorkerPool', 'cpu', { queues: ['default'], image, replicas: 1 });
  await runChain('first', namespace, 240_000);
}

async function runChain(name: string, namespace = 'billing', limitMs = 10_000): Promise<void> {
  const beganAtMs = Date.now();
  await create(namespace, 'Workflow', name, {
    chain: [{ task: 'square', args: [2] }, { task: 'square' }, { task: 'square' }],
  });
  const path = pathOf(namespace, `workflows/${name}`);
  await until(`the chain ${name} ends`, 240_000, async () => (await read(path)).status?.state === 'Succeeded');
  const ms = Date.now() - beganAtMs;
  console.log(`the chain ${namespace}/${name} took ${ms} ms`);
  expect(ms, name).toBeLessThan(limitMs);
}

async function readiness(namespace: string, queue = 'default'): Promise<string> {
  const { status } = await read(pathOf(namespace, `taskqueues/${queue}`));
  const ready = status?.conditions?.find(({ type }) => type === 'Ready');
  return `${ready?.status} ${ready?.reason} ${ready?.message}`;
}

async function callBacklog(method: 'GET' | 'DELETE' = 'GET', namespace = 'billing', queue = 'default') {
  return (await api.call(method, `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}/backlogs/${queue}`)).status;
}

/** Runs a command that replaces the pods of a component, and waits until the old ones are gone. */
async function replacePods(component: string, command = 'rollout restart'): Promise<void> {
  const old = await kubectl(`-n ${system} get pods -o name -l app.kubernetes.io/component=${component}`);
  await kubectl(`-n ${system} ${command} deployment/arpeggio-${component}`);
  await kubectl(`-n ${system} rollout status deployment/arpeggio-${component} --timeout=240s`);
  await kubectl(`-n ${system} wait --for=delete --timeout=120s ${old.trim().replaceAll('\n', ' ')}`);
}

async function deleteNewNamespace(name: string): Promise<void> {
  await kubectl(`create namespace ${name}`);
  await kubectl(`delete namespace ${name} --timeout=75s`);
}

/** Gives the operator a DNS server that relays the cluster's names, and is silent about those with the label `dead`. */
async function useTestDns(): Promise<void> {
  const { hostAddress, dnsAddress } = slotOf(readState(folder)!.slot!);
  const clusterDns = new Resolver();
  clusterDns.setServers([dnsAddress]);
  const answerFor = async (name: string) => {
    if (name.includes('.dead.')) return 'Silence' as const;
    return name.endsWith('.cluster.local') ? clusterDns.resolve4(name).catch(() => undefined) : undefined;
  };
  dns = await startDnsServer(answerFor, hostAddress, 53);
  const searches = [`${system}.svc.cluster.local`, 'svc.cluster.local', 'cluster.local'];
  const dnsConfig = { nameservers: [hostAddress], searches, options: [{ name: 'ndots', value: '5' }] };
  const patch = { spec: { template: { spec: { dnsPolicy: 'None', dnsConfig } } } };
  await replacePods('operator', `patch -p ${JSON.stringify(patch)}`);
}

beforeAll(async () => {
  cluster = await openFullCluster(folder);
  api = openKubeApi(cluster.kubeconfigPath);
  await loadImages(cluster);
  await install('arpeggio', system, 'resources.limits.memory=256Mi');
  await Promise.all(['billing', 'shop'].map(openTeam));
});

afterAll(async () => {
  dns?.close();
  // It is missing if the cluster did not start.
  (api as KubeApi | undefined)?.close();
  await stopFullLevel(folder);
});

test("two teams with identical connection Secrets each reach the Redis in their own namespace, and neither can point at the other's Redis", async () => {
  for (const team of ['billing', 'shop']) {
    expect(await kubectl(`-n ${team} exec deploy/redis -- redis-cli get app-eu-arp:claim`)).toContain(team);
    await expect.poll(() => callBacklog('GET', team), patiently).toBe(200);
  }
  for (const [index, host] of ['redis.billing', 'redis.billing.svc'].entries()) {
    await connect(`shop-host-${index}`, host);
    await create(`shop-host-${index}`, 'TaskQueue', 'default');
    await expect.poll(() => readiness(`shop-host-${index}`), patiently).toMatch(/^False HostNotAllowed/);
  }
  await runChain('beside-wrong-hosts');
});

/** Reaches the Redis of `billing` through a Service of the namespace, which `allowedHosts` does not prevent. */
async function connectToBilling(namespace: string, prefix: string): Promise<void> {
  await connect(namespace, 'redis', prefix);
  await kubectl(`-n ${namespace} create service externalname redis --external-name=redis.billing.svc.cluster.local`);
}

test("a TaskQueue whose Redis key prefix overlaps another team's can neither read nor purge that team's messages", async () => {
  await create('billing', 'TaskQueue', 'mail');
  await create('billing', 'Workflow', 'letters', { map: { task: 'send', queue: 'mail', over: [1, 2, 3] } });
  await expect.poll(async () => (await read(pathOf('billing', 'taskqueues/mail'))).status?.waiting, patiently).toBe(3);
  await connectToBilling('shop-prefix', 'app-');
  await create('shop-prefix', 'TaskQueue', 'eu-mail');
  await expect.poll(() => readiness('shop-prefix', 'eu-mail'), patiently).toMatch(/^False ConnectionTaken .*billing/);
  for (const method of ['GET', 'DELETE'] as const)
    expect(await callBacklog(method, 'shop-prefix', 'eu-mail')).not.toBe(200);
  expect((await kubectl('-n billing exec deploy/redis -- redis-cli llen app-eu-mail')).trim()).toBe('3');
  await runChain('beside-overlap');
});

test("a namespace that copies another team's connection Secret is still denied that team's Redis after the Redis restarts empty", async () => {
  await connectToBilling('shop-copy', 'app-eu-');
  await create('shop-copy', 'TaskQueue', 'default');
  for (const round of [1, 2]) {
    await expect.poll(() => readiness('shop-copy'), patiently).toMatch(/^False ConnectionTaken/);
    await kubectl('-n billing delete pods -l app=redis');
    await runChain(`after-own-outage-${round}`, 'billing', 240_000);
  }
  await expect.poll(() => readiness('shop-copy'), patiently).toMatch(/^False ConnectionTaken/);
  await runChain('beside-copy');
});

test("100 finished Workflows of 900 KB each crash none of Arpeggio's pods, even when the operator restarts", async () => {
  const restarts = () => kubectl(`-n ${system} get pods -o jsonpath={..restartCount}`);
  for (let batch = 0; batch < 10; batch += 1) {
    const names = Array.from({ length: 10 }, (_, index) => `import-${batch}-${index}`);
    for (const name of names)
      await create('shop', 'Workflow', name, { task: 'count_stock', args: [`€${name}`.padEnd(900_000, 'x')] });
    await runChain(`beside-imports-${batch}`);
    for (const name of names)
      await expect
        .poll(async () => (await read(pathOf('shop', `workflows/${name}`))).status?.state, patiently)
        .toBe('Succeeded');
  }
  expect(await restarts()).toMatch(/^[0 ]+$/);
  await replacePods('operator');
  await runChain('after-imports');
  expect(await restarts()).toMatch(/^[0 ]+$/);
});

test('twelve broker connections in a dead DNS zone report a DNS failure, and delay no healthy connection after the operator restarts', async () => {
  const namespaces = Array.from({ length: 12 }, (_, index) => `shop-dns-${index}`);
  for (const namespace of namespaces) {
    await connect(namespace, 'redis.dead');
    await create(namespace, 'TaskQueue', 'default');
  }
  await useTestDns();
  await runChain('beside-dead-zone');
  for (const namespace of namespaces)
    await expect.poll(() => readiness(namespace), patiently).toMatch(/^False BrokerUnreachable .*DNS fails/);
});

test("a second Helm release of Arpeggio does not take over the first release's APIService, and warns that another release serves it", async () => {
  const { uid } = (await read(apiService)).metadata;
  const values = 'crds.install=false,watchNamespaces={staging},dataApi.replicas=1,dashboard.enabled=false';
  const warning = 'another release serves the data API';
  expect(await install('staging', 'staging', values)).toContain(warning);
  await expect
    .poll(() => kubectl('-n staging logs -l app.kubernetes.io/component=data-api'), patiently)
    .toContain(warning);
  expect([await holder(), await callBacklog()]).toEqual([system, 200]);
  await runChain('beside-second-release');
  await kubectl('delete namespace staging --timeout=120s');
  expect((await read(apiService)).metadata.uid).toBe(uid);
});

test("Arpeggio's APIService stays registered during a rolling restart and while deleted pods are replaced", async () => {
  const { uid } = (await read(apiService)).metadata;
  await replacePods('data-api');
  await kubectl(`-n ${system} delete pods -l app.kubernetes.io/component=data-api`);
  await expect.poll(() => callBacklog(), patiently).toBe(200);
  expect((await read(apiService)).metadata.uid).toBe(uid);
});

test('scaling Arpeggio to zero pods removes its APIService, and scaling up restores the APIService', async () => {
  await kubectl(`-n ${system} scale deployments --all --replicas=0`);
  await expect.poll(holder, patiently).toBeUndefined();
  await deleteNewNamespace('after-scaling');
  await kubectl(`-n ${system} scale deployments --all --replicas=1`);
  await expect.poll(() => callBacklog(), patiently).toBe(200);
});

test("deleting Arpeggio's namespace removes the APIService, even if its Roles go before its pods", async () => {
  await kubectl(`-n ${system} delete roles --all`);
  await kubectl(`delete namespace ${system} --timeout=120s`);
  expect(await holder()).toBeUndefined();
  await deleteNewNamespace('after-deletion');
});
