import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { load, loadAll } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { dashboardLabels } from '#cli/kubectl/dashboard/open-dashboard.ts';
import { apiGroup, resourceKinds, resourceNames } from '#core/resources/api-group.ts';
import { isNotPermitted } from '#io/redis/not-permitted.ts';
import { clientPrograms } from '../../tools/cluster/binary.ts';
import { testedBinary } from '../../tools/cluster/prebuilt.ts';
import { runCommand, tryCommand } from '../../tools/cluster/command.ts';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { addChartAccounts } from '../support/kubernetes/chart-accounts.ts';
import { callRedis } from '../support/redis/call.ts';
import { startRedis, type RunningRedis } from '../support/redis.ts';

/** The chart as Helm renders it, without a cluster. */

const chart = join(REPOSITORY, 'charts', 'arpeggio');
const namespace = 'arpeggio-system';
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-helm-'));
let program = '';

beforeAll(async () => {
  program = clientPrograms(await testedBinary('clients'), folder).helm;
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const settings = (values: readonly string[]): string[] => values.flatMap((value) => ['--set', value]);
const helm = (...args: string[]): Promise<string> => runCommand(program, args);

type Manifest = {
  kind: string;
  metadata: { name: string; namespace?: string; labels?: object; annotations?: Record<string, string> };
  spec: Record<string, unknown>;
  roleRef?: { name: string };
  rules?: { apiGroups: string[]; resources: string[]; verbs: string[] }[];
};

/** The CRDs are nine tenths of the chart's text, and depend only on the values below `crds`. */
const rendered = (...values: string[]): Promise<Manifest[]> => renderedWithCrds('crds.install=false', ...values);

async function renderedWithCrds(...values: string[]): Promise<Manifest[]> {
  const text = await helm('template', 'arpeggio', chart, '--namespace', namespace, ...settings(values));
  return (loadAll(text) as (Manifest | null)[]).filter((manifest) => manifest !== null);
}
const operatorIn = (manifests: readonly Manifest[]): Manifest | undefined =>
  manifests.find(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'arpeggio-operator');
const named = (manifests: readonly Manifest[], kind: string): string[] =>
  manifests.filter((manifest) => manifest.kind === kind).map(({ metadata }) => metadata.name);

const monitored = ['enabled', 'serviceMonitor.enabled', 'prometheusRule.enabled', 'grafanaDashboard.enabled'].map(
  (name) => `metrics.${name}=true`,
);
const redisValues = ['redis.enabled=true', 'redis.connectionNamespaces={default,other}'];

describe('the Helm chart', () => {
  test('passes helm lint, with the defaults and with everything enabled', async () => {
    await helm('lint', '--strict', chart);
    const all = [...redisValues, 'rabbitmq.enabled=true', 'networkPolicy.enabled=true', ...monitored];
    await helm('lint', '--strict', chart, ...settings(all));
  });

  test.each([
    { set: 'redis.enabld=true', says: "'enabld' not allowed" },
    { set: 'rabbitmq.enabled=true', says: 'rabbitmq.enabled needs redis.enabled=true' },
    { set: 'metrics.podMonitor.enabled=true', says: 'metrics.podMonitor.enabled needs metrics.enabled=true' },
    {
      set: 'dashboard.ingress.host=arpeggio.example.com',
      says: 'set dashboard.ingress.tlsSecretName, or set dashboard.ingress.externalTls=true',
    },
    { set: 'logLevel=loud', says: "at '/logLevel'" },
    { set: 'replicas=two', says: "at '/replicas'" },
    { set: 'image.digest=latest', says: "at '/image/digest'" },
    { set: 'redis.connectionNamespaces={Default}', says: "at '/redis/connectionNamespaces/0'" },
    { set: 'redis.connectionNamespaces={a,a}', says: "at '/redis/connectionNamespaces'" },
    { set: 'sharedConnections={a}', says: "at '/sharedConnections/0'" },
    { set: 'payloads.maxResultBytes=1Mi', says: "at '/payloads/maxResultBytes'" },
    { set: 'payloads.maxResultBytes=67108865', says: "at '/payloads/maxResultBytes'" },
    { set: 'payloads.maxListBytes=1023', says: "at '/payloads/maxListBytes'" },
    { set: 'payloads.maxListBytes=1048575', says: 'set it to 1048576 (payloads.maxResultBytes) or more' },
    {
      set: 'rootAndHostPathNamespaces={ml},admissionPolicy.enabled=false',
      says: 'rootAndHostPathNamespaces needs admissionPolicy.enabled',
    },
    { set: 'redis.persistence.size=big', says: "at '/redis/persistence/size'" },
  ])('fails to render, with an explanation, for the invalid value $set', async ({ set, says }) => {
    const { code, stderr } = await tryCommand(program, ['template', 'arpeggio', chart, '--set', set]);
    expect(code).not.toBe(0);
    expect(stderr).toContain(says);
  });

  test('forbids root in the pods of pools with `shared-cluster.yaml`, and not by default', async () => {
    const values = join(chart, 'shared-cluster.yaml');
    const shared = await helm('template', 'arpeggio', chart, '-f', values, '--set', 'crds.install=false');
    expect(shared).toMatch(/name: ARPEGGIO_FORBID_ROOT\s+value: "true"/);
    expect(JSON.stringify(await rendered())).not.toContain('ARPEGGIO_FORBID_ROOT');
  });

  test('includes Prometheus monitors, alerts and a Grafana dashboard only when they are enabled', async () => {
    const kinds = ['ServiceMonitor', 'PodMonitor', 'PrometheusRule', 'ConfigMap'];
    expect((await rendered()).filter(({ kind }) => kinds.includes(kind))).toEqual([]);
    const manifests = await rendered(...monitored, 'metrics.prometheusRule.runbookUrl=https://docs/alerts.md');
    const ports = operatorIn(manifests)?.spec['template'] as object;
    expect(JSON.stringify(ports)).toContain('{"name":"metrics","containerPort":8080}');
    const endpoint = { port: 'metrics', interval: '30s', honorLabels: true };
    const monitor = manifests.find(({ kind }) => kind === 'ServiceMonitor');
    expect(monitor?.spec).toMatchObject({ endpoints: [endpoint] });
    const service = manifests.find(({ metadata }) => metadata.name === 'arpeggio-metrics');
    const { matchLabels } = monitor?.spec['selector'] as { matchLabels: object };
    expect(service?.metadata.labels).toMatchObject(matchLabels);
    const rule = manifests.find(({ kind }) => kind === 'PrometheusRule') as unknown as {
      spec: { groups: { rules: { annotations: object }[] }[] };
    };
    expect(rule.spec.groups[0]?.rules[1]?.annotations).toEqual({
      summary: 'TaskQueue {{ $labels.queue }} in {{ $labels.namespace }} is not ready, and cannot be used.',
      runbook_url: 'https://docs/alerts.md#arpeggioqueuenotready',
    });
    const board = manifests.find(({ kind }) => kind === 'ConfigMap') as unknown as { data: Record<string, string> };
    expect(JSON.parse(board.data['arpeggio.json'] ?? '')).toMatchObject({ title: 'Arpeggio' });
    const ofPods = await rendered('metrics.enabled=true', 'metrics.podMonitor.enabled=true');
    const { spec } = ofPods.find(({ kind }) => kind === 'PodMonitor') ?? {};
    expect(spec).toMatchObject({ podMetricsEndpoints: [endpoint] });
  });

  test("includes the repository's CRDs, which are kept on uninstall", async () => {
    const manifests = (await renderedWithCrds()).filter(({ kind }) => kind === 'CustomResourceDefinition');
    expect(manifests).toHaveLength(resourceKinds.length);
    for (const { metadata, spec } of manifests) {
      const file = join(REPOSITORY, 'crds', `${metadata.name.split('.')[0] ?? ''}.yaml`);
      expect(spec).toEqual((load(readFileSync(file, 'utf8')) as Manifest).spec);
      expect(metadata.annotations).toEqual({ 'helm.sh/resource-policy': 'keep' });
    }
    expect(named(await renderedWithCrds('crds.install=false'), 'CustomResourceDefinition')).toEqual([]);
  });

  test('covers every custom resource kind in the RBAC roles of the operator, the dashboard and users', async () => {
    const roles = (await rendered()).filter(({ kind }) => kind === 'ClusterRole');
    const rightsOf = (...names: string[]): string[] =>
      roles
        .filter(({ metadata }) => names.some((name) => metadata.name === `arpeggio-${name}`))
        .flatMap(({ rules = [] }) => rules.filter(({ apiGroups }) => apiGroups.includes(apiGroup)))
        .flatMap(({ resources, verbs }) => resources.flatMap((each) => verbs.map((verb) => `${verb} ${each}`)));
    const toEveryKind = (verbs: string[], subresource = ''): unknown =>
      expect.arrayContaining(
        resourceKinds.flatMap((kind) => verbs.map((verb) => `${verb} ${resourceNames[kind].plural}${subresource}`)),
      );
    expect(rightsOf('operator')).toEqual(toEveryKind(['get', 'list', 'watch']));
    expect(rightsOf('operator')).toEqual(toEveryKind(['patch'], '/status'));
    expect(rightsOf('dashboard-lists')).toEqual(toEveryKind(['list', 'watch']));
    expect(rightsOf('view')).toEqual(toEveryKind(['get', 'list', 'watch']));
    // Kubernetes gives the role admin all rights of the role edit.
    expect(rightsOf('edit', 'admin')).toEqual(toEveryKind(['create', 'update', 'patch', 'delete', 'deletecollection']));
  });

  test('leaves out disabled components', async () => {
    const off = [
      'admissionPolicy.enabled=false',
      'rbac.aggregate=false',
      'dataApi.enabled=false',
      'dashboard.enabled=false',
    ];
    const least = await rendered(...off, 'replicas=1');
    expect(named(least, 'Deployment')).toEqual(['arpeggio-operator']);
    expect(named(least, 'ValidatingAdmissionPolicy')).toEqual([]);
    expect(named(least, 'ClusterRole')).toEqual(['arpeggio-operator']);
    expect(named(least, 'PodDisruptionBudget')).toEqual([]);
    expect(named(least, 'StatefulSet')).toEqual([]);
    const closed = named(await rendered('networkPolicy.enabled=true'), 'NetworkPolicy');
    expect(closed.toSorted()).toEqual(['arpeggio-dashboard', 'arpeggio-operator']);
  });

  test('with RBAC creation turned off, includes the aggregated API server and the dashboard only if they are explicitly enabled', async () => {
    const deployments = async (...set: string[]) => named(await rendered('rbac.create=false', ...set), 'Deployment');
    expect(await deployments()).toEqual(['arpeggio-operator']);
    const all = await deployments('dataApi.enabled=true', 'dashboard.enabled=true');
    expect(all.toSorted()).toEqual(['arpeggio-dashboard', 'arpeggio-data-api', 'arpeggio-operator']);
  });

  test("gives the dashboard's Service the labels that kubectl arpeggio looks for", async () => {
    const manifests = (await rendered()).filter(({ kind }) => kind === 'Service');
    const service = manifests.find(({ metadata }) => metadata.name === 'arpeggio-dashboard');
    const labels = Object.entries(service?.metadata.labels ?? {}).map(([name, value]) => `${name}=${String(value)}`);
    expect(labels).toEqual(expect.arrayContaining(dashboardLabels.split(',')));
  });

  test.each([
    { set: 'tlsSecretName=certificate', tls: [{ hosts: ['arpeggio.example.com'], secretName: 'certificate' }] },
    { set: 'externalTls=true', tls: undefined },
  ])('gives the dashboard an Ingress with $set', async ({ set, tls }) => {
    const manifests = await rendered('dashboard.ingress.host=arpeggio.example.com', `dashboard.ingress.${set}`);
    expect(manifests.filter(({ kind }) => kind === 'Ingress').map(({ spec }) => spec['tls'])).toEqual([tls]);
  });

  test('grants permissions only in the watched namespaces, if some are listed', async () => {
    const manifests = await rendered('watchNamespaces={a,b}');
    // The others may ask there who calls and what he may do, and the data API may register itself. They read nothing.
    const ofAll = ['arpeggio-dashboard', 'arpeggio-data-api', 'arpeggio-data-api-registration'];
    expect(named(manifests, 'ClusterRoleBinding').toSorted()).toEqual(ofAll);
    const bindings = manifests.filter(
      ({ kind, roleRef = { name: '' } }) =>
        kind === 'RoleBinding' &&
        ['arpeggio-operator', 'arpeggio-data-api-queues', 'arpeggio-dashboard-lists'].includes(roleRef.name),
    );
    expect(bindings.map(({ metadata }) => metadata.namespace).sort()).toEqual(['a', 'a', 'a', 'b', 'b', 'b']);
  });

  test('passes size limits to the operator as plain digits, whether they are set or default', async () => {
    const told = async (...values: string[]): Promise<string> =>
      JSON.stringify(operatorIn(await rendered(...values))?.spec);
    const entry = (name: string, value: string): string => JSON.stringify({ name, value });
    const usual = await told();
    expect(usual).toContain(entry('ARPEGGIO_MAX_RESULT_BYTES', '1048576'));
    expect(usual).toContain(entry('ARPEGGIO_MAX_LIST_BYTES', '16777216'));
    const set = await told('payloads.maxResultBytes=67108864', 'payloads.maxListBytes=268435456');
    expect(set).toContain(entry('ARPEGGIO_MAX_RESULT_BYTES', '67108864'));
    expect(set).toContain(entry('ARPEGGIO_MAX_LIST_BYTES', '268435456'));
  });

  test.each([
    { values: [], image: /"ghcr\.io\/arpeggio-dev\/worker:[\d.]+"/ },
    {
      values: ['image.registry=reg.example', 'image.repository=arpeggio/operator'],
      image: /"reg\.example\/arpeggio\/worker:/,
    },
    { values: ['image.registry=', 'image.repository=operator'], image: /"worker:/ },
    { values: ['image.registry=reg.example', 'workerImage=own/tasks:3'], image: /"own\/tasks:3"/ },
  ])('derives the default worker image from the image values: $values gives $image', async ({ values, image }) => {
    expect(JSON.stringify(operatorIn(await rendered(...values))?.spec)).toMatch(image);
  });

  test.each([
    { args: [], names: true },
    { args: ['--set', 'podUser=namespace'], names: false },
    { args: ['--api-versions', 'security.openshift.io/v1'], names: false },
  ])(
    'sets `runAsUser` on its pods unless the platform assigns user ids, as OpenShift does (Helm arguments: $args, `runAsUser` expected: $names)',
    async ({ args, names }) => {
      const text = await helm(
        'template',
        'arpeggio',
        chart,
        '--set',
        'redis.enabled=true,rabbitmq.enabled=true',
        ...args,
      );
      // The WorkerPool's definition has a field `runAsUser`; only a pod's has a number.
      expect([/runAsUser: \d/.test(text), /fsGroup: \d/.test(text)]).toEqual([names, names]);
      expect(text).toContain(`ARPEGGIO_NAMESPACE_CHOOSES_USER\n              value: "${String(!names)}"`);
      // Only OpenShift requires this permission to adopt a restored Deployment.
      expect(text.includes('[deployments]\n    verbs: [delete]')).toBe(args.includes('--api-versions'));
    },
  );

  test('renders the same output twice when a password is given', async () => {
    const values = [...redisValues, 'rabbitmq.enabled=true'];
    const given = [...values, 'redis.password=0123456789abcdef'];
    const [one, other, unnamed] = await Promise.all([given, given, values].map((each) => renderedWithCrds(...each)));
    expect(one).toEqual(other);
    expect(one).not.toEqual(unnamed);
  });

  test.each([
    { limit: undefined, maxmemory: 256 * 1024 ** 2 },
    { limit: '1.5Gi', maxmemory: 768 * 1024 ** 2 },
    { limit: '2G', maxmemory: 1e9 },
    { limit: '3000000000', maxmemory: 1.5e9 },
    { limit: '4e9', maxmemory: 2e9 },
    { limit: 'null', maxmemory: undefined },
  ])("sets the bundled Redis's maxmemory to half of its memory limit ($limit)", async ({ limit, maxmemory }) => {
    const values = limit === undefined ? [] : [`redis.resources.limits.memory=${limit}`];
    const text = JSON.stringify(await rendered(...redisValues, ...values));
    expect(/\\nmaxmemory (\d+)\\n/.exec(text)?.[1]).toBe(maxmemory?.toString());
  });

  test('can give the aggregated API server another port, the host network and a disruption budget', async () => {
    const manifests = await rendered('dataApi.port=10250', 'dataApi.hostNetwork=true', 'dataApi.replicas=2');
    const text = JSON.stringify(manifests.filter(({ metadata }) => metadata.name === 'arpeggio-data-api'));
    for (const part of ['"value":"10250"', '"containerPort":10250', '"hostNetwork":true']) expect(text).toContain(part);
    expect(named(manifests, 'PodDisruptionBudget')).toContain('arpeggio-data-api');
  });

  test('passes the operator the settings that divide namespaces among several operators', async () => {
    const text = JSON.stringify(await rendered('divideWork=false', 'busyNamespaces={ml,shop}'));
    expect(text).toContain('{"name":"ARPEGGIO_DIVIDE_WORK","value":"false"}');
    expect(text).toContain('{"name":"ARPEGGIO_BUSY_NAMESPACES","value":"ml,shop"}');
  });

  test.each(['eks', 'gke', 'aks'])("accepts the values from the manual's production page for %s", async (cloud) => {
    const page = readFileSync(join(REPOSITORY, 'docs/operate/production.md'), 'utf8');
    const files = ['production', cloud].flatMap((name) => {
      const path = join(folder, `${name}.yaml`);
      writeFileSync(path, new RegExp(`# ${name}\\.yaml\n[^\`]+`).exec(page)?.[0] ?? 'missing: block');
      return ['--values', path];
    });
    const text = await helm('template', 'arpeggio', chart, ...files);
    expect(text.match(/mountPath: \/etc\/arpeggio\/history/g)).toHaveLength(2);
    expect(text.match(/value: \/etc\/arpeggio\/history\/url|path: url/g)).toHaveLength(4);
    expect(text).toMatch(/resource: limits\.memory\s+divisor: "1"/);
    expect(text.includes('ARPEGGIO_IDENTITY_PLACES')).toBe(cloud === 'eks');
  });

  test('names the image by its digest when there is one', async () => {
    const digest = `sha256:${'a'.repeat(64)}`;
    const deployment = operatorIn(await rendered(`image.digest=${digest}`, 'image.registry=reg.example'));
    expect(JSON.stringify(deployment?.spec)).toContain(`"reg.example/arpeggio-dev/operator@${digest}"`);
  });
});

describe("the account that a namespace gets on the chart's bundled Redis", () => {
  let redis: RunningRedis;
  let urls: Readonly<Record<string, string>>;
  const callAs = (namespace: string, words: string): Promise<unknown> => {
    const [command = '', ...args] = words.split(' ');
    return callRedis(urls[namespace] ?? '', command, ...args);
  };

  beforeAll(async () => {
    redis = await startRedis({ plain: true, inContainer: true });
    // As in Redis 6.2.
    await callRedis(redis.url, 'CONFIG', 'SET', 'acl-pubsub-default', 'allchannels');
    urls = await addChartAccounts(program, redis, ['default', 'other']);
    for (const each of ['default', 'other']) await callRedis(redis.url, 'SET', `${each}:note`, each);
  });
  afterAll(() => redis.stop());

  test.each([
    'GET default:note',
    'SELECT 1',
    'INFO server',
    'PUBLISH default:celery-task-meta-1 x',
    'PSUBSCRIBE default:celery-task-meta-*',
    // As Celery's workers ask for them.
    'PSUBSCRIBE default:/0.celery.pidbox',
    'PSUBSCRIBE default:/0.celeryev/worker.*',
    // As Flower does.
    'PSUBSCRIBE default:/0.celeryev/*',
  ])('may run the command %s', async (words) => {
    await expect(callAs('default', words)).resolves.toBeDefined();
  });

  test.each([
    'GET other:note',
    'EVAL redis.call("GET","other:note") 0',
    'PUBLISH other:celery-task-meta-1 x',
    'PSUBSCRIBE *',
    'KEYS *',
    'SCAN 0',
    'RANDOMKEY',
    'MONITOR',
    'FLUSHALL',
    'CONFIG GET requirepass',
    'ACL LIST',
    'CLIENT LIST',
    'SHUTDOWN',
  ])('may not run the command %s', async (words) => {
    await expect(callAs('default', words)).rejects.toSatisfy(isNotPermitted);
  });
});
