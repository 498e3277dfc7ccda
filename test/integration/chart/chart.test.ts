import { join } from 'node:path';
import { loadAll } from 'js-yaml';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { runCommand, tryCommand } from '../../../tools/cluster/command.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';

/** The chart as a real API server takes it. */

const chart = join(REPOSITORY, 'charts', 'arpeggio');
const namespace = 'arpeggio-system';
let cluster: ApiCluster;
let kubectl: Kubectl;

const settings = (values: readonly string[]): string[] => values.flatMap((value) => ['--set', value]);
const helm = (...args: string[]): Promise<string> =>
  runCommand(cluster.helm, args, { env: { KUBECONFIG: cluster.kubeconfigPath } });

const redisValues = [
  'redis.enabled=true',
  'redis.persistence.enabled=false',
  'redis.connectionNamespaces={default,other}',
];
const install = (...more: string[]): Promise<string> =>
  helm('upgrade', '--install', 'arpeggio', chart, '--namespace', namespace, ...settings(redisValues), ...more);

beforeAll(async () => {
  cluster = await startApiCluster();
  kubectl = kubectlOf(cluster);
  await kubectl(['create', 'namespace', namespace]);
  await kubectl(['create', 'namespace', 'other']);
  // Every pod the chart makes must pass the strictest of Kubernetes' own standards.
  await kubectl(['label', 'namespace', namespace, 'pod-security.kubernetes.io/enforce=restricted']);
  const dryRun = await install('--dry-run=server');
  expect(dryRun).toContain('kubectl explain workflow.spec');
  await install('--wait', '--timeout=240s');
});
afterAll(() => cluster.stop());

describe('the installed chart', () => {
  const secret = async (name: string, where: string): Promise<Record<string, string>> => {
    const { data } = JSON.parse(await kubectl(['get', 'secret', name, '-n', where, '-o', 'json'])) as {
      data: Record<string, string>;
    };
    return Object.fromEntries(
      Object.entries(data).map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]),
    );
  };

  test('has pods that pass the restricted Pod Security Standard', async () => {
    const what = ['deployment/arpeggio-operator', 'statefulset/arpeggio-redis', '-n', namespace];
    const ready = (): Promise<string> => kubectl(['get', ...what, '-o', 'jsonpath={.items[*].status.readyReplicas}']);
    await expect.poll(ready).toBe('2 1');
  });

  test('has admission policies to which the API server adds no defaults, so that Argo CD shows no drift', async () => {
    type Policy = { kind: string; metadata: { name: string }; spec: object };
    const written = (
      loadAll(await helm('get', 'manifest', 'arpeggio', '--namespace', namespace)) as (Policy | null)[]
    ).filter((each) => each?.kind === 'ValidatingAdmissionPolicy');
    expect(written.length).toBeGreaterThan(2);
    for (const policy of written) {
      const stored = await kubectl(['get', 'validatingadmissionpolicy', policy!.metadata.name, '-o', 'json']);
      expect((JSON.parse(stored) as Policy).spec).toEqual(policy!.spec);
    }
  });

  test('gives each listed namespace a connection Secret with its own Redis account and key prefix', async () => {
    const connection = await secret('arpeggio', 'other');
    const url = new RegExp(`^redis://namespace-other:[0-9a-f]{64}@arpeggio-redis\\.${namespace}\\.svc:6379/0$`);
    expect(connection).toEqual({
      broker: expect.stringMatching(url) as string,
      results: connection['broker'],
      keyPrefix: 'other:',
      resultKeyPrefix: 'other:',
    });
    const { password = '' } = await secret('arpeggio-redis', namespace);
    expect(password).toMatch(/^[A-Za-z0-9]{32}$/);
    expect(JSON.stringify(await secret('arpeggio', 'default'))).not.toMatch(
      new RegExp(`${password}|${connection['broker'] ?? ''}`),
    );
    const type = await kubectl(['get', 'secret', 'arpeggio', '-o', 'jsonpath={.type}']);
    expect(type).toBe('arpeggio.dev/connection');
  });

  test('keeps Redis and its accounts on an upgrade, and restarts Redis when a namespace is added', async () => {
    const generation = (): Promise<string> =>
      kubectl(['get', 'sts', 'arpeggio-redis', '-n', namespace, '-o', 'jsonpath={.metadata.generation}']);
    const before = await secret('arpeggio-redis', namespace);
    const connection = await secret('arpeggio', 'other');
    expect(await generation()).toBe('1');
    await install('--set', 'logLevel=debug');
    expect(await secret('arpeggio-redis', namespace)).toEqual(before);
    expect(await generation()).toBe('1');
    await install('--set', 'redis.connectionNamespaces={default,other,kube-public}');
    expect(await secret('arpeggio', 'other')).toEqual(connection);
    expect(await generation()).toBe('2');
  });

  test("switches the namespaces' broker to RabbitMQ while RabbitMQ is enabled, and keeps their Redis accounts", async () => {
    const before = await secret('arpeggio', 'other');
    await install('--set', 'rabbitmq.enabled=true', '--set', 'rabbitmq.persistence.enabled=false', '--wait');
    const ready = ['get', 'sts', 'arpeggio-rabbitmq', '-n', namespace, '-o', 'jsonpath={.status.readyReplicas}'];
    expect(await kubectl(ready)).toBe('1');
    const account = /\/\/([^@]+)@/.exec(before['broker'] ?? '')?.[1] ?? '';
    expect(await secret('arpeggio', 'other')).toEqual({
      ...before,
      broker: `amqp://${account}@arpeggio-rabbitmq.${namespace}.svc:5672/other`,
      management: `http://arpeggio-rabbitmq.${namespace}.svc:15672`,
      keyPrefix: '',
    });
    const own = await secret('arpeggio-rabbitmq', namespace);
    expect(own['definitions.json']).toContain(account.split(':')[1]);
    await install('--set', 'rabbitmq.enabled=true', '--set', 'rabbitmq.persistence.enabled=false');
    expect(await secret('arpeggio-rabbitmq', namespace)).toEqual(own);
    await install();
    expect(await secret('arpeggio', 'other')).toEqual(before);
  });

  const operator = `system:serviceaccount:${namespace}:arpeggio-operator`;
  /** Asks the API server's own authorizer: `get secrets`, `patch workflows.arpeggio.dev/status`. */
  const mayI = async (words: string, user: string, where = 'default'): Promise<boolean> => {
    const [verb = '', what = ''] = words.split(' ');
    const [kind = '', subresource = ''] = what.split('/');
    const [resource = '', ...group] = kind.split('.');
    const resourceAttributes = { verb, resource, subresource, group: group.join('.'), namespace: where };
    const review = { spec: { user, groups: ['system:authenticated'], resourceAttributes } };
    const answer = await cluster.api.expect('POST', '/apis/authorization.k8s.io/v1/subjectaccessreviews', review);
    return (answer as { status: { allowed: boolean } }).status.allowed;
  };

  test.each([
    'get workflows.arpeggio.dev',
    'list taskqueues.arpeggio.dev',
    'watch workerpools.arpeggio.dev',
    'patch workflows.arpeggio.dev/status',
    'create workflows.arpeggio.dev',
    'patch workflows.arpeggio.dev',
    'delete workflows.arpeggio.dev',
    'create deployments.apps',
    'patch deployments.apps',
    'watch statefulsets.apps',
    'list pods',
    'patch pods',
    'list replicasets.apps',
    'get secrets',
    'create configmaps',
    'get configmaps',
    'create events.events.k8s.io',
  ])('gives the operator the RBAC permission to %s', async (words) => {
    expect(await mayI(words, operator)).toBe(true);
  });

  test.each([
    'list secrets',
    'watch secrets',
    'patch statefulsets.apps',
    'create secrets',
    'patch secrets',
    'update workflows.arpeggio.dev',
    'create taskqueues.arpeggio.dev',
    'delete taskqueues.arpeggio.dev',
    'delete workerpools.arpeggio.dev',
    'deletecollection workflows.arpeggio.dev',
    'update workflows.arpeggio.dev/status',
    'delete deployments.apps',
    'delete pods',
    'create pods',
    'update pods',
    'patch pods/status',
    'create pods/eviction',
    'create pods/exec',
    'get pods/log',
    'create roles',
    'bind clusterroles',
    'escalate clusterroles',
    'impersonate users',
    'create serviceaccounts/token',
    'get nodes',
    'patch namespaces',
    'patch customresourcedefinitions.apiextensions.k8s.io',
    'list configmaps',
    'patch configmaps',
    'delete configmaps',
    'create leases.coordination.k8s.io',
  ])('does not give the operator the RBAC permission to %s', async (words) => {
    expect(await mayI(words, operator)).toBe(false);
  });

  test('lets the operator use the leader election Lease that has its own name', async () => {
    const may = async (name: string): Promise<string> => {
      const words = [
        'auth',
        'can-i',
        'update',
        `leases.coordination.k8s.io/${name}`,
        `--as=${operator}`,
        '-n',
        namespace,
      ];
      return (await tryCommand(cluster.kubectl, words, { env: { KUBECONFIG: cluster.kubeconfigPath } })).stdout.trim();
    };
    expect([await may('arpeggio-operator'), await may('other')]).toEqual(['yes', 'no']);
  });

  test.each([
    { role: 'view', may: 'list workflows.arpeggio.dev', mayNot: 'create workflows.arpeggio.dev' },
    { role: 'edit', may: 'create workflows.arpeggio.dev', mayNot: 'create workerpools.arpeggio.dev' },
    {
      role: 'admin',
      may: 'create workerpools.arpeggio.dev',
      mayNot: 'patch workflows.arpeggio.dev/status',
    },
  ])('allows a user with the cluster role $role to $may, but not to $mayNot', async ({ role, may, mayNot }) => {
    await kubectl(['create', 'rolebinding', `people-${role}`, `--clusterrole=${role}`, `--user=${role}`]);
    await until(`${role} is aggregated`, 60_000, () => mayI(may, role));
    expect(await mayI(mayNot, role)).toBe(false);
  });
});

describe("the chart's admission policies", () => {
  const frozen =
    "spec is immutable; of a Workflow's spec only suspend, cancel, cancelHandlers, retryFailed, retryItems, retrySetup, deadline and ttlAfterFinished can be changed once it exists; delete it and apply it again, or create a new Workflow, as kubectl arpeggio resubmit does";
  const object = (kind: string, name: string, spec: object): object => ({
    apiVersion: 'arpeggio.dev/v1alpha1',
    kind,
    metadata: { name },
    spec,
  });
  const deep = '/spec/chain/1/group/0/chain/0/group';
  const members = [{ task: 'deep', kwargs: { p: 1, q: 2.5 } }, { task: 'other' }];
  const spec = {
    chain: [{ task: 'a', kwargs: { x: 1 } }, { group: [{ chain: [{ group: members }] }] }],
    finally: [{ task: 'z' }],
  };
  const patch = ['patch', 'awf', 'frozen', '--type=json', '-p'];

  beforeAll(async () => {
    // A policy takes effect a moment after it was made.
    const path = '/apis/arpeggio.dev/v1alpha1/namespaces/default/workflows';
    await kubectl(['create', '-f', '-'], object('Workflow', 'probe', { task: 'a' }));
    await until('the policies are in force', 60_000, async () => {
      const change = { spec: { task: 'b' } };
      const answer = await cluster.api.call(
        'PATCH',
        `${path}/probe?dryRun=All`,
        change,
        'application/merge-patch+json',
      );
      return answer.status === 403;
    });
    await kubectl(['create', '-f', '-'], object('Workflow', 'frozen', spec));
  });

  test.each([
    { why: 'a task is renamed', change: { op: 'replace', path: '/spec/chain/0/task', value: 'b' } },
    {
      why: 'a keyword argument is renamed far below the schema',
      change: { op: 'move', from: `${deep}/0/kwargs/p`, path: `${deep}/0/kwargs/pp` },
    },
    { why: 'a number changes far below the schema', change: { op: 'replace', path: `${deep}/0/kwargs/q`, value: 2.6 } },
    { why: 'two deep subtrees are swapped', change: { op: 'replace', path: deep, value: [...members].reverse() } },
    { why: 'a key is added', change: { op: 'add', path: '/spec/defaultQueue', value: 'cpu' } },
    { why: 'an empty list is added', change: { op: 'add', path: '/spec/link', value: [] } },
    { why: 'a key is removed', change: { op: 'remove', path: '/spec/finally' } },
  ])("reject an edit to the immutable part of a Workflow's spec, such as when $why", async ({ change }) => {
    expect(await kubectl.refused([...patch, JSON.stringify([change])])).toContain(frozen);
  });

  test('allow suspend, cancel, deadline, ttlAfterFinished and retryFailed of a Workflow to be edited', async () => {
    const asks = { suspend: true, deadline: '2h', ttlAfterFinished: '1h', cancel: true };
    const merge = ['patch', 'awf', 'frozen', '--type=merge', '-p'];
    await kubectl([...merge, JSON.stringify({ spec: asks })]);
    await kubectl([...merge, JSON.stringify({ spec: { suspend: false, deadline: '3h', ttlAfterFinished: null } })]);
    await kubectl([...merge, JSON.stringify({ spec: { suspend: null, cancel: null, retryFailed: 2 } })]);
    const keys = await kubectl([
      'get',
      'awf',
      'frozen',
      '-o',
      'jsonpath={.spec.retryFailed} {.spec.deadline} {.spec.cancel}',
    ]);
    expect(keys).toBe('2 3h ');
    const both = { suspend: true, maxParallel: 3 };
    expect(await kubectl.refused([...merge, JSON.stringify({ spec: both })])).toContain(frozen);
  });

  test('allow changes to a Workflow outside its spec', async () => {
    await kubectl(['label', 'awf', 'frozen', 'team=a']);
    await kubectl([
      'patch',
      'awf',
      'frozen',
      '--subresource=status',
      '--type=merge',
      '-p',
      '{"status":{"state":"Running"}}',
    ]);
    await kubectl(['replace', '-f', '-'], await kubectl(['get', 'awf', 'frozen', '-o', 'json']));
    await kubectl(['apply', '--server-side', '-f', '-'], object('Workflow', 'frozen', spec));
  });

  test.each(['create', 'apply', 'apply --server-side'])(
    'treat a null field in a Workflow manifest as absent, so that the manifest can be applied again (kubectl %s)',
    async (how) => {
      const deep = { task: 'a', args: null, retry: { backoff: null }, link: null };
      const spec = { chain: [{ ...deep, when: null }, { group: [{ chain: [deep] }] }], finally: null, deadline: null };
      const name = how.replaceAll(/[ -]+/g, '-');
      await kubectl([...how.split(' '), '-f', '-'], object('Workflow', name, spec));
      // The same file again changes nothing, however it is applied.
      const again = how === 'create' ? 'apply' : how;
      for (let times = 0; times < 2; times += 1)
        await kubectl([...again.split(' '), '-f', '-'], object('Workflow', name, spec));
      const other = { ...spec, chain: [{ task: 'b', args: null }] };
      const said = await kubectl.refused([...again.split(' '), '-f', '-'], object('Workflow', name, other));
      expect(said).toContain(frozen);
    },
  );

  test('do not mistake a string that contains the word null for a null field', async () => {
    const texts = { task: 'a', kwargs: { query: '{"a":null}', path: 'c:\\' }, queue: null };
    await kubectl(['apply', '-f', '-'], object('Workflow', 'texts', texts));
    expect(await kubectl(['get', 'awf', 'texts', '-o', 'jsonpath={.spec.kwargs.query}'])).toBe('{"a":null}');
  });

  test('refuse a client-side apply that would silently drop a null argument', async () => {
    const withNull = object('Workflow', 'with-null', { task: 'a', kwargs: { x: null } });
    expect(await kubectl.refused(['apply', '-f', '-'], withNull)).toContain(
      'use kubectl create, or kubectl apply --server-side',
    );
    await kubectl(['apply', '--server-side', '-f', '-'], withNull);
    expect(await kubectl(['get', 'awf', 'with-null', '-o', 'jsonpath={.spec.kwargs}'])).toBe('{"x":null}');
  });

  test('refuse a WorkerPool from a user who may not create pods', async () => {
    const pool = object('WorkerPool', 'mine', { queues: ['cpu'] });
    await kubectl(['create', 'role', 'pools', '--verb=create,get,patch', '--resource=workerpools.arpeggio.dev']);
    await kubectl(['create', 'rolebinding', 'pools', '--role=pools', '--user=dev']);
    // The API server knows of a new role a moment later; until then it refuses for want of it.
    const said = (): Promise<string> => kubectl.refused(['create', '-f', '-', '--as=dev'], pool);
    await expect.poll(said).toContain('writing a WorkerPool needs the right to create pods in its namespace');
    await kubectl(['create', 'role', 'pods', '--verb=create', '--resource=pods']);
    await kubectl(['create', 'rolebinding', 'pods', '--role=pods', '--user=dev']);
    await until('the right is known', 60_000, async () => {
      const { code } = await tryCommand(cluster.kubectl, ['create', '-f', '-', '--as=dev'], {
        env: { KUBECONFIG: cluster.kubeconfigPath },
        input: JSON.stringify(pool),
      });
      return code === 0;
    });
  });

  test('refuse a TaskQueue with `spec.canvases`, which creates Workflows, from a user who may not create Workflows', async () => {
    const queue = (name: string, spec: object): object => object('TaskQueue', name, spec);
    await kubectl(['create', 'role', 'queues', '--verb=create,get,patch', '--resource=taskqueues.arpeggio.dev']);
    await kubectl(['create', 'rolebinding', 'queues', '--role=queues', '--user=writer']);
    const said = (): Promise<string> =>
      kubectl.refused(['create', '-f', '-', '--as=writer'], queue('sent', { canvases: {} }));
    await expect.poll(said).toContain('a TaskQueue with canvases needs the right to create Workflows in its namespace');
    await kubectl(['create', '-f', '-', '--as=writer'], queue('plain', {}));
    const patch = ['patch', 'taskqueue', 'plain', '--type=merge', '-p', '{"spec":{"canvases":{}}}', '--as=writer'];
    expect(await kubectl.refused(patch)).toContain('needs the right to create Workflows');
    await kubectl(patch.slice(0, -1));
  });

  test.each([
    ['CronWorkflow', { every: '1h', workflow: { task: 'a' } }],
    ['WorkflowTemplate', { task: 'a' }],
  ])('refuse a %s from a user who may not create Workflows', async (kind, spec) => {
    const role = kind.toLowerCase();
    await kubectl(['create', 'role', role, '--verb=create,get,patch', `--resource=${role}s.arpeggio.dev`]);
    await kubectl(['create', 'rolebinding', role, `--role=${role}`, '--user=author']);
    const said = (): Promise<string> => kubectl.refused(['create', '-f', '-', '--as=author'], object(kind, 'a', spec));
    await expect.poll(said, { timeout: 60_000 }).toContain(`a ${kind} needs the right to create Workflows`);
    await kubectl(['create', '-f', '-'], object(kind, 'a', spec));
    await kubectl(['label', `${role}s.arpeggio.dev`, 'a', 'team=ml', '--as=author']);
  });

  test('leave the CRDs, their objects and the key of sealed Workflows in place when `helm uninstall` removes the chart', async () => {
    const keySecret = ['secret', 'arpeggio-operator-key', '-n', namespace];
    await kubectl(['patch', ...keySecret, '-p', '{"data":{"key":"a2V5"}}']);
    await helm('uninstall', 'arpeggio', '--namespace', namespace);
    expect(await kubectl(['get', 'awf', 'frozen', '-o', 'name'])).toBe('workflow.arpeggio.dev/frozen\n');
    await install();
    expect(await kubectl(['get', 'awf', 'frozen', '-o', 'name'])).toBe('workflow.arpeggio.dev/frozen\n');
    expect(await kubectl(['get', ...keySecret, '-o', 'jsonpath={.data.key}'])).toBe('a2V5');
  });
});
