import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { resourceNames } from '#core/resources/api-group.ts';
import { startApiCluster, type ApiCluster } from '../../../tools/cluster/api-level.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';

/** The CRDs as a real API server understands them, applied as they lie in the repository. */

const apiVersion = 'arpeggio.dev/v1alpha1';
const plurals = Object.values(resourceNames)
  .map(({ plural }) => plural)
  .toSorted();
let cluster: ApiCluster;
let kubectl: Kubectl;

beforeAll(async () => {
  cluster = await startApiCluster();
  kubectl = kubectlOf(cluster);
  await kubectl(['apply', '-f', join(REPOSITORY, 'crds')]);
  for (const plural of plurals) {
    const path = `/apis/${apiVersion}/${plural}?limit=1`;
    await until(`${plural} are served`, 60_000, async () => (await cluster.api.call('GET', path)).status === 200);
  }
});
afterAll(() => cluster.stop());

const object = (kind: string, name: string, spec: unknown): object => ({ apiVersion, kind, metadata: { name }, spec });
const workflow = (name: string, spec: unknown): object => object('Workflow', name, spec);

describe('the CRDs', () => {
  test('can be applied again without a change', async () => {
    const said = await kubectl(['apply', '-f', join(REPOSITORY, 'crds')]);
    expect(said.trim().split('\n')).toEqual(
      plurals.map((plural) => `customresourcedefinition.apiextensions.k8s.io/${plural}.arpeggio.dev unchanged`),
    );
  });

  test('fit into the annotation in which client-side apply keeps a copy of them', async () => {
    const { items } = JSON.parse(await kubectl(['get', 'crd', '-o', 'json'])) as {
      items: { metadata: { annotations: Record<string, string> } }[];
    };
    expect(items).toHaveLength(plurals.length);
    for (const { metadata } of items) {
      const copy = metadata.annotations['kubectl.kubernetes.io/last-applied-configuration'];
      expect(copy).toContain('openAPIV3Schema');
      expect(Buffer.byteLength(copy!)).toBeLessThan(240_000);
    }
  });

  test('have structural schemas only', async () => {
    const types = await kubectl(['get', 'crd', '-o', 'jsonpath={.items[*].status.conditions[*].type}']);
    expect(new Set(types.split(' '))).toEqual(new Set(['NamesAccepted', 'Established']));
  });

  test('can be listed by their short names and their category', async () => {
    // The server lists new resources a little after it serves them.
    const names = async (): Promise<string[][]> =>
      (await kubectl(['api-resources', '--categories=arpeggio', '--no-headers']))
        .trim()
        .split('\n')
        .map((line) => line.split(/\s+/).slice(0, 2));
    await expect.poll(names).toEqual([
      ['cronworkflows', 'acwf'],
      ['taskqueues', 'tq'],
      ['workerpools', 'wp'],
      ['workflows', 'awf'],
      ['workflowtemplates', 'awft'],
    ]);
  });

  test.each([
    { what: 'workflow.spec.chain', says: ['Elements that run one after the other', 'FIELDS:', 'linkError', '.si()'] },
    { what: 'workflow.spec.chain.group', says: ['run in parallel. See kubectl explain workflow.spec.group.', 'chord'] },
    {
      what: 'workflow.spec.group.chord',
      says: ['A group followed by a body', 'explain workflow.spec.chord.', 'header'],
    },
    {
      what: 'workflow.spec.chord.body',
      says: ['It gets the list of their results', 'For its fields see kubectl explain workflow.spec.chain.', 'FIELDS:'],
    },
    { what: 'workflow.spec.chain.group.chord', says: ['body', 'header'] },
    { what: 'workflow.spec.map.each', says: ['An element to run for every item', 'FIELDS:', 'chord', 'when'] },
    { what: 'workflow.spec.chain.map.batch', says: ['items per call. See kubectl explain workflow.spec.map.batch.'] },
    {
      what: 'workflow.spec.chain.group.dependsOn',
      says: ['to wait for, by name. See kubectl explain workflow.spec.chain.dependsOn.'],
    },
    { what: 'workflow.spec.map.each.map', says: ['every item of a list. See kubectl explain workflow.spec.map.'] },
    { what: 'workflow.spec.chain.retry', says: ['Runs the task or element again if it fails', 'escalateTo', 'onLost'] },
    { what: 'workflow.spec.finally', says: ['Tasks that run once at the very end', '-required-'] },
    { what: 'workflow.status.state', says: ['The reason of the condition Succeeded'] },
    { what: 'wp.spec.accelerator', says: ['Devices each pod gets', 'nvidia.com/gpu.product'] },
    { what: 'tq.spec.routes', says: ['as in Celery task_routes'] },
  ])('document $what in kubectl explain', async ({ what, says }) => {
    let text = '';
    // The server publishes the schemas of new resources a little after it serves them.
    await until(`kubectl explain ${what}`, 60_000, async () => {
      text = (await kubectl(['explain', what])).replaceAll(/\s+/g, ' ');
      return true;
    });
    for (const words of says) expect(text).toContain(words);
  });
});

describe('the example manifests', () => {
  const examples = join(REPOSITORY, 'examples');
  const files = readdirSync(examples, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.yaml'));

  test('include more than four files', () => expect(files.length).toBeGreaterThan(4));

  test.each(files)('are accepted unchanged by the API server: %s', async (file) => {
    expect(await kubectl(['apply', '--dry-run=server', '-f', join(examples, file)])).toContain('created');
  });
});

describe('a TaskQueue and a WorkerPool', () => {
  const pool = { queues: ['cpu'] };
  test.each([
    { why: 'no queues', kind: 'WorkerPool', spec: { queues: [] }, says: 'at least 1 item' },
    { why: 'the same queue twice', kind: 'WorkerPool', spec: { queues: ['a', 'a'] }, says: 'Duplicate value' },
    {
      why: 'both replicas and autoscaling',
      kind: 'WorkerPool',
      spec: { ...pool, replicas: 1, autoscaling: { maxReplicas: 2 } },
      says: 'give either autoscaling or replicas',
    },
    {
      why: 'a minimum above the maximum',
      kind: 'WorkerPool',
      spec: { ...pool, autoscaling: { minReplicas: 3, maxReplicas: 2 } },
      says: 'minReplicas must not be greater than maxReplicas',
    },
    {
      why: 'both ways to say how many tasks a slot gets',
      kind: 'WorkerPool',
      spec: { ...pool, autoscaling: { maxReplicas: 2, tasksPerSlot: 5, targetWait: '30s' } },
      says: 'give either targetWait or tasksPerSlot',
    },
    {
      why: 'a drainTimeout of a month',
      kind: 'WorkerPool',
      spec: { ...pool, drainTimeout: '720h' },
      says: 'drainTimeout must be at most 168h',
    },
    {
      why: 'a drainTimeout of a week and a second',
      kind: 'WorkerPool',
      spec: { ...pool, drainTimeout: '7d1s' },
      says: 'drainTimeout must be at most 168h',
    },
    {
      why: 'a duration without unit',
      kind: 'WorkerPool',
      spec: { ...pool, drainTimeout: '30' },
      says: 'spec.drainTimeout: Invalid value: "30": must be a duration like 90s, 1h30m or 7d',
    },
    {
      why: 'an invalid quantity',
      kind: 'WorkerPool',
      spec: { ...pool, resources: { limits: { memory: 'lots' } } },
      says: 'spec.resources.limits.memory',
    },
    {
      why: "the operator's own variables",
      kind: 'WorkerPool',
      spec: { ...pool, env: [{ name: 'ARPEGGIO_QUEUES', value: 'x' }] },
      says: 'reserved for the operator',
    },
    {
      why: 'a variable with two values',
      kind: 'WorkerPool',
      spec: { ...pool, env: [{ name: 'A', value: 'x', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }] },
      says: 'give either value or valueFrom',
    },
    {
      why: 'a variable twice',
      kind: 'WorkerPool',
      spec: { ...pool, env: [{ name: 'A' }, { name: 'A' }] },
      says: 'Duplicate value',
    },
    {
      why: 'parts of a pod that are not offered',
      kind: 'WorkerPool',
      spec: { ...pool, hostNetwork: true },
      says: 'unknown field "spec.hostNetwork"',
    },
    {
      why: 'a runtime that does not exist',
      kind: 'WorkerPool',
      spec: { ...pool, runtime: 'Ruby' },
      says: 'supported values: "TypeScript", "Celery"',
    },
    ...[
      {
        why: 'a memory request above its limit',
        spec: { resources: { requests: { memory: '960Mi' }, limits: { memory: '512Mi' } } },
        says: 'requests.memory must not be greater than limits.memory',
      },
      {
        why: "a sidecar's CPU request above its limit",
        spec: { sidecars: [{ name: 'a', image: 'a', resources: { requests: { cpu: 2 }, limits: { cpu: '500m' } } }] },
        says: 'requests.cpu must not be greater than limits.cpu',
      },
      { why: 'a toleration without a key', spec: { tolerations: [{ value: 'a' }] }, says: 'needs a key' },
      { why: 'no effect', spec: { tolerations: [{ key: 'a', tolerationSeconds: 1 }] }, says: 'effect: NoExecute' },
      {
        why: 'a probe of an init container',
        spec: { initContainers: [{ name: 'a', image: 'a', startupProbe: {} }] },
        says: 'takes no startupProbe',
      },
    ].map((row) => ({ ...row, kind: 'WorkerPool', spec: { ...pool, ...row.spec } })),
    { why: 'a queueName with a comma', kind: 'TaskQueue', spec: { queueName: 'a,b' }, says: 'spec.queueName' },
    { why: 'a reserved queueName', kind: 'TaskQueue', spec: { queueName: 'arp:books' }, says: 'choose another' },
    {
      why: 'a priority among the arguments',
      kind: 'TaskQueue',
      spec: { queueArguments: { 'x-max-priority': 9 } },
      says: 'use spec.maxPriority instead',
    },
    {
      why: 'a time to live in words',
      kind: 'TaskQueue',
      spec: { queueArguments: { 'x-message-ttl': '1m' } },
      says: 'spec.queueArguments.x-message-ttl',
    },
    {
      why: 'priorities of a quorum queue',
      kind: 'TaskQueue',
      spec: { queueType: 'quorum', maxPriority: 9 },
      says: 'maxPriority is valid only for classic queues',
    },
    ...[
      { why: 'per-key limits without a key', spec: { perKey: { maxInFlight: 1 } }, says: 'spec.perKey.key: Required' },
      { why: 'a key that is no path', spec: { perKey: { key: 'tenant' } }, says: 'spec.perKey.key' },
      { why: 'maxInFlight 0 per key', spec: { perKey: { key: 'task', maxInFlight: 0 } }, says: 'perKey.maxInFlight' },
      { why: 'a rate of 0 for a key', spec: { perKey: { key: 'task', rateLimit: '0/s' } }, says: 'perKey.rateLimit' },
      { why: 'strictOrder alone', spec: { perKey: { key: 'task', strictOrder: true } }, says: 'set maxInFlight: 1' },
      { why: 'a unique task twice', spec: { unique: [{ task: 'a' }, { task: 'a' }] }, says: 'Duplicate value' },
      { why: 'an unknown keep', spec: { unique: [{ task: 'a', keep: 'last' }] }, says: '"First", "Last"' },
      { why: 'maxDelay alone', spec: { unique: [{ task: 'a', maxDelay: '1m' }] }, says: 'requires debounce' },
      { why: 'maxParked without a unit', spec: { maxParked: '100' }, says: 'spec.maxParked' },
    ].map((row) => ({ ...row, kind: 'TaskQueue' })),
    { why: 'a route twice', kind: 'TaskQueue', spec: { routes: ['a', 'a'] }, says: 'Duplicate value' },
  ])('are rejected by the API server if they have $why', async ({ kind, spec, says }) => {
    expect(await kubectl.refused(['create', '-f', '-'], object(kind, 'bad', spec))).toContain(says);
  });

  test('accept durations in days, up to their limits', async () => {
    const autoscaling = { maxReplicas: 2, idleTimeout: '6d24h', scaleDownDelay: '0.5d', startAhead: '1d' };
    const task = { task: 'a', countdown: '1d12h', expires: '2d', cache: { ttl: '7d' } };
    const objects = [
      object('WorkerPool', 'days', { ...pool, drainTimeout: '7d', autoscaling }),
      object('TaskQueue', 'days', { deadLetters: { ttl: '7d' } }),
      object('Workflow', 'days', { chain: [task, { group: [task] }], deadline: '30d', ttlAfterFinished: '7d' }),
      object('CronWorkflow', 'days', { every: '7d', offset: '4d', workflow: task }),
    ];
    for (const each of objects) await kubectl(['create', '--dry-run=server', '-f', '-'], each);
  });

  test("are rejected if the WorkerPool's name exceeds 63 characters, the limit for a label value", async () => {
    const said = await kubectl.refused(['create', '-f', '-'], object('WorkerPool', 'p'.repeat(64), pool));
    expect(said).toContain('at most 63 characters');
  });

  test('get default values, while a Workflow gets none', async () => {
    await kubectl(['create', '-f', '-'], object('TaskQueue', 'defaults', {}));
    const spec = { ...pool, accelerator: {}, autoscaling: { maxReplicas: 3 } };
    await kubectl(['create', '-f', '-'], object('WorkerPool', 'defaults', spec));
    await kubectl(['create', '-f', '-'], workflow('defaults', { task: 'a' }));
    const specs = await kubectl([
      'get',
      'tq,wp,awf',
      '-o',
      'jsonpath={range .items[?(@.metadata.name=="defaults")]}{.spec}{"\\n"}{end}',
    ]);
    expect(
      specs
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line) as unknown),
    ).toEqual([
      { connection: 'arpeggio' },
      {
        queues: ['cpu'],
        runtime: 'TypeScript',
        concurrency: 1,
        drainTimeout: '1h',
        accelerator: { resource: 'nvidia.com/gpu', count: 1 },
        autoscaling: { minReplicas: 0, maxReplicas: 3, tasksPerSlot: 1, scaleDownDelay: '60s' },
      },
      { task: 'a' },
    ]);
  });

  test('support `kubectl scale` only for a pool with fixed replicas, and the error for an autoscaled pool names the alternative', async () => {
    await kubectl(['create', '-f', '-'], object('WorkerPool', 'fixed', { ...pool, replicas: 1 }));
    await kubectl(['create', '-f', '-'], object('WorkerPool', 'auto', { ...pool, autoscaling: { maxReplicas: 3 } }));
    await kubectl(['scale', 'wp', 'fixed', '--replicas=4']);
    expect(await kubectl(['get', 'wp', 'fixed', '-o', 'jsonpath={.spec.replicas}'])).toBe('4');
    const said = await kubectl.refused(['scale', 'wp', 'auto', '--replicas=4']);
    expect(said).toContain('with autoscaling, change minReplicas and maxReplicas instead');
  });
});

describe('the status of an Arpeggio custom resource', () => {
  const at = '2026-01-01T00:00:00Z';
  const condition = (type: string, reason: string): object => ({
    type,
    status: 'True',
    reason,
    message: 'm',
    lastTransitionTime: at,
  });
  const patch = (what: string, status: object, ...args: string[]): Promise<string> =>
    kubectl(['patch', ...what.split('/'), '--type=merge', '-p', JSON.stringify({ status }), ...args]);

  beforeAll(async () => {
    await kubectl(['create', 'namespace', 'columns']);
    const create = (input: object): Promise<string> => kubectl(['create', '-n', 'columns', '-f', '-'], input);
    await create(object('TaskQueue', 'gpu', {}));
    await create(
      object('WorkerPool', 'gpu', { queues: ['gpu', 'cpu'], image: 'a/b:1', autoscaling: { maxReplicas: 4 } }),
    );
    await create(workflow('train', { task: 'a' }));
    await create(workflow('tune', { task: 'a' }));
  });

  test('is written only through its subresource, and does not increase the generation', async () => {
    await patch('awf/train', { state: 'Running' }, '-n', 'columns');
    expect(await kubectl(['get', 'awf', 'train', '-n', 'columns', '-o', 'jsonpath={.status}'])).toBe(
      '{"observedGeneration":0}',
    );
    await patch('awf/train', { state: 'Running' }, '-n', 'columns', '--subresource=status');
    const seen = await kubectl([
      'get',
      'awf',
      'train',
      '-n',
      'columns',
      '-o',
      'jsonpath={.status.state} {.metadata.generation}',
    ]);
    expect(seen).toBe('Running 1');
  });

  test('appears in the columns of kubectl get', async () => {
    const write = (what: string, status: object): Promise<string> =>
      patch(what, status, '-n', 'columns', '--subresource=status');
    await write('tq/gpu', {
      waiting: 3,
      inFlight: 0,
      queueName: 'gpu',
      conditions: [condition('Ready', 'Ready')],
      oldestSince: new Date().toISOString(),
      rateIn: '12/m',
      rateOut: '3/s',
      scheduled: 7,
      workers: 2,
    });
    await write('wp/gpu', {
      readyReplicas: 1,
      slots: { busy: 1, free: 0 },
      lastDecision: { replicas: 2, reason: 'Demand', at, inputs: { waiting: 3 } },
      conditions: [condition('Ready', 'Progressing')],
      why: 'Demand',
    });
    await write('awf/train', {
      observedGeneration: 1,
      state: 'Succeeded',
      progress: '1/1',
      failed: 0,
      step: 'a',
      failedHandler: 'clean',
      duration: '1.2s',
      conditions: [condition('Succeeded', 'Succeeded')],
    });
    await write('awf/tune', { state: 'Running', progress: '3/8', detailedProgress: '3/8 40%', failed: 0, step: 'a' });
    const columns = async (plural: string): Promise<string[][]> =>
      (await kubectl(['get', plural, '-n', 'columns', '-o', 'wide']))
        .trim()
        .split('\n')
        .map((line) => line.trim().split(/ {2,}/));
    const age = expect.stringMatching(/^(\d+m)?(\d+s)?$/) as string;
    expect(await columns('awf')).toEqual([
      [
        ...['NAME', 'STATE', 'PROGRESS', 'FAILED', 'STEP', 'FAILED-HANDLER', 'DURATION', 'AGE', 'EXPECTED-END'],
        ...['SLOT-SECONDS', 'SLOT-IDLE', 'GPU-SECONDS', 'GPU-IDLE', 'TITLE', 'SHAPE', 'MESSAGE'],
      ],
      ['train', 'Succeeded', '1/1', '0', 'a', 'clean', '1.2s', age, 'm'],
      ['tune', 'Running', '3/8 40%', '0', 'a', age], // the rest is not known, and blank
    ]);
    expect(await columns('tq')).toEqual([
      [
        ...['NAME', 'STATE', 'WAITING', 'HELD', 'IN-FLIGHT', 'DEAD', 'OLDEST', 'IN', 'OUT', 'AGE'],
        ...['SCHEDULED', 'WORKERS', 'QUEUE', 'CONNECTION', 'MESSAGE'],
      ],
      // HELD and DEAD are not known, and blank.
      ['gpu', 'Ready', '3', '0', age, '12/m', '3/s', age, '7', '2', 'gpu', 'arpeggio', 'm'],
    ]);
    expect(await columns('wp')).toEqual([
      [
        ...['NAME', 'STATE', 'DESIRED', 'READY', 'BUSY', 'FREE', 'WHY', 'AGE'],
        ...['QUEUES', 'MIN', 'MAX', 'IMAGE', 'FOLLOWS', 'MESSAGE'],
      ],
      ['gpu', 'Progressing', '2', '1', '1', '0', 'Demand', age, '["gpu","cpu"]', '0', '4', 'a/b:1', 'm'],
    ]);
  });

  test('works with kubectl wait and field selectors', async () => {
    await kubectl(['wait', '-n', 'columns', '--for=condition=Succeeded', '--timeout=60s', 'awf/train']);
    expect(await kubectl(['get', 'awf', '-A', '--field-selector=status.state=Succeeded', '-o', 'name'])).toBe(
      'workflow.arpeggio.dev/train\n',
    );
  });

  test('holds any JSON as a result, and null within objects survives a JSON patch', async () => {
    const result = { list: [1, null, { a: null }], text: 'x', none: null };
    const operations = JSON.stringify([{ op: 'add', path: '/status/result', value: result }]);
    await kubectl(['patch', 'awf', 'train', '-n', 'columns', '--subresource=status', '--type=json', '-p', operations]);
    const text = await kubectl(['get', 'awf', 'train', '-n', 'columns', '-o', 'jsonpath={.status.result}']);
    expect(JSON.parse(text)).toEqual(result);
  });
});
