import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { KubeClient } from '#io/kube/client.ts';
import { credentialsIn } from '#io/kube/kubeconfig/load-kubeconfig.ts';
import { Reflector } from '#io/kube/reflector.ts';
import { resources } from '#io/kube/resource.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { bundlePage } from '../../../scripts/page-bundle.ts';
import { builtOnce } from '../../support/vitest/built-once.ts';
import { REPOSITORY } from '../../../tools/cluster/folders.ts';
import { tokenIn } from '../../../tools/cluster/service-account.ts';
import { openDashboardPage, startBrowser } from '../../support/dashboard/dashboard-page.ts';
import { startTestDashboard } from '../../support/dashboard/dashboard-server.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** WorkflowTemplates with a real API server, operator and worker. */

let lab: WorkflowLab;
let operator: RunningOperator;
let kubectl: Kubectl;
let plugin: Plugin;

beforeAll(async () => {
  lab = await openWorkflowLab('templates');
  operator = await startTestOperator(lab.chart);
  kubectl = kubectlOf(lab.cluster);
  plugin = pluginOf(lab.cluster, await buildPlugin());
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const here = ['-n', 'templates'];
const applying = ['apply', ...here, '-f', '-'];
const use = (name: string) => ({ $parameter: name });
const template = (name: string, spec: object) => ({ apiVersion, kind: 'WorkflowTemplate', metadata: { name }, spec });
const workflow = (name: string, spec: object) => ({ apiVersion, kind: 'Workflow', metadata: { name }, spec });
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 200 });
const read = async (name: string) =>
  (await lab.cluster.api.expect('GET', lab.pathOf(name))) as Workflow & { readonly spec: WorkflowSpec };

/** Its run returns `[version, rows]`. */
const echoing = (name: string, version = 1, more: object = {}) =>
  template(name, {
    parameters: [{ name: 'rows', type: 'integer' }],
    task: 'echo',
    args: [version, use('rows')],
    ...more,
  });

describe('`kubectl apply`', () => {
  const withParameter = (parameter: object) => ({ parameters: [{ name: 'v', ...parameter }], task: 'echo' });

  const losingNull = { chain: [{ template: { name: 'a', parameters: { v: { a: null } } } }] };

  test.each([
    [losingNull, 'tasks would not receive the null values in template.parameters'],
    [withParameter({ type: 'int' }), 'supported values'],
    [withParameter({ type: 'integer', default: '1' }), 'each entry of enum of v must have its type, integer'],
    [withParameter({ type: 'integer', enum: [1, 1.5] }), 'each entry of enum of v must have its type, integer'],
    [withParameter({ type: 'string', default: 'c', enum: ['a'] }), 'the default of v is not in its enum'],
    [
      withParameter({ type: 'object', default: { a: null } }),
      "tasks would not receive the null values in a parameter's default",
    ],
    [{ chain: [{ task: 'echo', quue: 'a' }] }, 'unknown field'],
    [{ task: 'echo', chain: [] }, 'give exactly one of'],
  ])('refuses an invalid WorkflowTemplate: %j', async (spec, says) => {
    expect(await kubectl.refused(applying, template('wrong', spec))).toContain(says);
  });

  test('accepts a WorkflowTemplate with a parameter default of every type', async () => {
    const defaults = { string: '', integer: 2, number: 1, boolean: false, array: [1], object: { a: 1 } };
    const parameters = Object.entries(defaults).map(([type, value]) => {
      return { name: type, type, default: value, enum: [value] };
    });
    await kubectl(applying, template('typed', { parameters, task: 'echo', priority: use('integer') }));
    await poll(() => kubectl(['get', 'awft', 'typed', ...here])).toMatch(/typed +Valid +\[string\] \[integer\]/);
  });

  test.each([
    [losingNull, 'tasks would not receive the null values in template.parameters'],
    [{ template: { name: 'a' }, task: 'echo' }, 'give either a template or an element'],
    [
      { template: { name: 'a', parameters: { v: { a: null } } } },
      'tasks would not receive the null values in template.parameters',
    ],
  ])('refuses a Workflow that uses a template incorrectly: %j', async (spec, says) => {
    expect(await kubectl.refused(applying, workflow('wrong', spec))).toContain(says);
  });

  test('accepts a template with a mistake that the schema cannot detect, which the operator then reports on the template and its Workflow', async () => {
    await kubectl(applying, template('typo', { task: 'echo', args: [use('rose')] }));
    await poll(() => kubectl(['get', 'awft', 'typo', '-o', 'wide', ...here])).toMatch(
      /Invalid .*spec.args: uses "rose"/,
    );
    const { state, conditions } = await lab.space.run('typo', { template: { name: 'typo' } });
    expect([state, conditions?.[0]?.message]).toEqual(['Invalid', expect.stringContaining('typo is invalid')]);
  });
});

describe('a Workflow that names a WorkflowTemplate in `spec.template`', () => {
  test('waits until the template exists, and then runs it', async () => {
    const early = workflow('early', { template: { name: 'late', parameters: { rows: 240 } } });
    await kubectl(applying, early);
    await lab.untilState('early', 'TemplateNotFound');
    await kubectl(applying, template('late', { ...echoing('late').spec, args: [{ a: 1 }, use('rows')] }));
    expect((await lab.untilState('early', 'Succeeded')).result).toEqual([{ a: 1 }, 240]);
    expect(await kubectl(applying, early)).toContain('unchanged');
    await kubectl([...applying, '--server-side'], early);
    await expect(lab.patch('early', { template: { parameters: { rows: 1 } } })).rejects.toThrow('spec is immutable');
    await expect(lab.patch('early', { template: { resolved: null }, task: null })).rejects.toThrow('spec is immutable');
  });

  test('can be cancelled while it waits for the template', async () => {
    await lab.space.create('Workflow', 'orphan', { template: { name: 'never' } });
    await lab.untilState('orphan', 'TemplateNotFound');
    await lab.patch('orphan', { cancel: true });
    await lab.untilState('orphan', 'Cancelled');
  });

  test("keeps running the template's original version after the template is edited, even across an operator restart, a Redis data loss and a retry", async () => {
    const steps = (version: number) => [
      { task: 'gate', args: ['kept-1'] },
      { task: 'fickle', args: ['kept-2'] },
      { task: 'echo', immutable: true, args: [version, use('rows')] },
    ];
    const { parameters } = echoing('kept').spec as { parameters: object };
    await kubectl(applying, template('kept', { parameters, chain: steps(1) }));
    await lab.space.create('Workflow', 'kept', { template: { name: 'kept', parameters: { rows: 5 } } });
    await lab.untilCalled('kept-1');
    await lab.untilStatus('kept', ({ checkpoint }) => checkpoint !== undefined);
    await kubectl(applying, template('kept', { parameters, chain: steps(2) }));
    await operator.stop();
    await lab.brokerKeys.flushall();
    operator = await startTestOperator(lab.chart);
    await lab.untilStatus('kept', ({ lost }) => lost !== undefined);
    lab.open('kept-1');
    await lab.untilState('kept', 'Failed');
    lab.open('kept-2');
    await lab.patch('kept', { retryFailed: 1 });
    expect((await lab.untilState('kept', 'Succeeded')).result).toEqual([1, 5]);

    // A backup keeps the spec and drops the status.
    const { spec } = await read('kept');
    await lab.delete('kept');
    const labels = { 'velero.io/restore-name': 'night' };
    await kubectl(['create', ...here, '-f', '-'], { ...workflow('kept', spec), metadata: { name: 'kept', labels } });
    await lab.untilState('kept', 'Restored');
    expect((await read('kept')).spec).toEqual(spec);
    await plugin('resubmit', 'kept', '--name', 'anew', '-p', 'rows=6', ...here);
    expect((await lab.untilState('anew', 'Succeeded')).result).toEqual([2, 6]);
  });
});

describe('`kubectl arpeggio submit`', () => {
  beforeAll(async () => {
    await kubectl(applying, echoing('train'));
  });

  test('runs a WorkflowTemplate given by name', async () => {
    const { code, stdout } = await plugin('submit', 'train', '-p', 'rows=240', '--wait', ...here);
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^train-\w{5} submitted/)]);
    expect((await read(stdout.split(' ')[0] ?? '')).status?.result).toEqual([1, 240]);
  });

  test.each([
    [['train', '-p', 'rows=many'], 'WorkflowTemplate train: parameter rows=many must be an integer, but is text'],
    [['trian'], 'there is no WorkflowTemplate trian in namespace templates; did you mean train?'],
  ])('reports an error and creates no Workflow for the wrong arguments %j', async (words, says) => {
    const { code, stderr } = await plugin('submit', ...words, '--name', 'refused', ...here);
    expect([code, stderr]).toEqual([2, `error: ${says}\n`]);
    expect(await lab.isThere('refused')).toBe(false);
  });

  test('runs the WorkflowTemplate in a given file, not the version in the cluster', async () => {
    const file = join(REPOSITORY, 'examples', 'ml-pipeline', 'template.yaml');
    const { stdout } = await plugin('submit', file, '-p', 'rows=80', '-o', 'json', ...here);
    const { spec, metadata } = JSON.parse(stdout) as Awaited<ReturnType<typeof read>>;
    expect(spec.chain?.[0]).toEqual({ task: 'load_data', kwargs: { rows: 80, parts: 2 } });
    await lab.untilStatus(metadata.name, ({ total }) => total === 6);
  });
});

describe('calling the built-in task `arpeggio.run` with the name of a WorkflowTemplate', () => {
  beforeAll(async () => {
    await lab.space.create('TaskQueue', 'workflows', { canvases: { workflowAfter: '1h' } });
    await kubectl(applying, echoing('called', 1, { ttlAfterFinished: '2h' }));
  });

  async function call(name: string, kwargs: object): Promise<{ readonly id: string; readonly end: unknown }> {
    const id = randomUUID();
    const texts = { argsText: stringifyJson([name]), kwargsText: stringifyJson(kwargs) };
    await lab.brokerKeys.lpush(
      'workflows',
      encodeTaskMessage({ id, task: 'arpeggio.run', queue: 'workflows', deliveryTag: id, ...texts }),
    );
    const stored = async (): Promise<string> => (await lab.resultKeys.get(`celery-task-meta-${id}`)) ?? '';
    await poll(stored).toMatch(/"(SUCCESS|FAILURE)"/);
    return { id, end: JSON.parse(await stored()) };
  }

  test("stores the Workflow's result under the task id of the call", async () => {
    const { id, end } = await call('called', { parameters: { rows: 3 }, max_parallel: 2 });
    expect(end).toMatchObject({ status: 'SUCCESS', result: [1, 3] });
    expect((await read(`canvas-${id}`)).spec).toMatchObject({ maxParallel: 2, ttlAfterFinished: '2h' });
  });

  test.each([
    ['nobody', {}, 'there is no WorkflowTemplate nobody'],
    ['Not a name', {}, 'spec.template.name: is not a valid object name'],
    ['called', { parameters: { rows: '3' } }, 'rows: must be an integer, but is text'],
    ['called', { rows: 3 }, 'besides the template, it accepts parameters'],
  ])(
    'fails at once with an explanation for a wrong name or wrong arguments: %s with %j',
    async (name, kwargs, says) => {
      const result = { exc_type: 'CanvasError', exc_message: [expect.stringContaining(says) as string] };
      expect((await call(name, kwargs)).end).toMatchObject({ status: 'FAILURE', result });
    },
  );
});

describe('a Workflow that uses WorkflowTemplates as steps', () => {
  const step = (name: string, parameters: object = {}) => ({ template: { name, parameters } });
  const readyOf = (name: string) => kubectl(['get', 'awft', name, '-o', 'wide', ...here]);
  const spec = { chain: [{ name: 'three', task: 'echo', args: [3] }, step('middle', { rows: { $result: 'three' } })] };
  const middle = { parameters: [{ name: 'rows', type: 'array' }], group: [step('leaf', { rows: use('rows') })] };
  const leaf = (version: number) => echoing('leaf', version, { parameters: middle.parameters, immutable: true });

  test('waits until all nested templates exist, and then runs them', async () => {
    await kubectl(applying, template('middle', middle));
    await poll(() => readyOf('middle')).toMatch(/TemplateNotFound .*no WorkflowTemplate leaf/);
    await kubectl(applying, workflow('nested', spec));
    await lab.untilState('nested', 'TemplateNotFound');
    const { spec: _, ...object } = workflow('nested', spec);
    const forged = { templates: [], checksum: '0', steps: {} };
    await kubectl(['create', 'serviceaccount', 'bob', ...here]);
    await kubectl(['create', 'rolebinding', 'bob', '--clusterrole=edit', '--serviceaccount=templates:bob', ...here]);
    const asEditor = kubectlOf(lab.cluster, await lab.cluster.asServiceAccount('templates', 'bob'));
    await poll(() => asEditor(applying, { ...object, spec: { ...spec, expanded: forged } }).catch(String)).toContain(
      'spec is immutable',
    );

    await kubectl(applying, leaf(1));
    expect((await lab.untilState('nested', 'Succeeded')).result).toEqual([[1, [3]]]);
    await poll(() => readyOf('middle')).toMatch(/middle +Valid/);
    expect(await kubectl(applying, workflow('nested', spec))).toContain('unchanged');
    await kubectl([...applying, '--server-side'], workflow('nested', spec));
    await expect(lab.patch('nested', { expanded: forged })).rejects.toThrow('spec is immutable');
    await expect(lab.patch('nested', { expanded: null })).rejects.toThrow('spec is immutable');
    expect((await plugin('get', 'nested', ...here)).stdout).toContain('template leaf');
  });

  test('uses the latest versions of the templates when it is resubmitted', async () => {
    await kubectl(applying, leaf(2));
    await plugin('resubmit', 'nested', '--name', 'nested-again', ...here);
    expect((await lab.untilState('nested-again', 'Succeeded')).result).toEqual([[2, [3]]]);
    await kubectl(applying, template('top', { ...spec, limit: {} }));
    expect((await lab.space.run('top', { template: { name: 'top' } })).result).toEqual([[2, [3]]]);
    await lab.space.create('CronWorkflow', 'nested', { every: '1s', overlap: 'Skip', workflow: spec });
    await poll(() => kubectl(['get', 'awf', '-l', 'arpeggio.dev/cron-workflow=nested', ...here])).toContain(
      'Succeeded',
    );
    await kubectl(['delete', 'cronworkflows.arpeggio.dev', 'nested', ...here]);
  });

  test('reports a cycle among the templates, as does each template in the cycle', async () => {
    await kubectl(applying, template('ping', { chain: [step('pong')] }));
    await kubectl(applying, template('pong', { chain: [step('ping')] }));
    await poll(() => readyOf('ping')).toMatch(/Invalid .*ping → pong → ping/);
    const { state, conditions } = await lab.space.run('cycle', { group: [step('pong')] });
    expect([state, conditions?.[0]?.message]).toEqual(['Invalid', expect.stringContaining('pong → ping → pong')]);
  });
});

test("the dashboard's form for a WorkflowTemplate validates the parameters, starts a run, and shows that run", async () => {
  const parameters = [
    { name: 'rows', type: 'integer', description: '<b>How many</b>' },
    { name: 'model', type: 'string', default: 'small', enum: ['small', 'large'] },
    { name: 'note', type: 'string', default: 'none' },
    { name: 'sizes', type: 'array', default: [1] },
    { name: 'publish', type: 'boolean', default: false },
  ];
  await kubectl(
    applying,
    template('form', { parameters, task: 'echo', args: parameters.map(({ name }) => use(name)) }),
  );
  await kubectl(['create', 'serviceaccount', 'ann', ...here]);
  await kubectl(['create', 'rolebinding', 'ann', '--clusterrole=edit', '--serviceaccount=templates:ann', ...here]);
  const token = tokenIn(await lab.cluster.asServiceAccount('templates', 'ann'));
  const pageFolder = await builtOnce('page', bundlePage);
  const [dashboard, browser] = await Promise.all([startTestDashboard(lab.cluster, pageFolder), startBrowser()]);
  onTestFinished(async () => {
    await browser.close();
    await dashboard.stop();
  });
  const page = await openDashboardPage(browser, { url: `${dashboard.url}/`, token, address: '#/templates' });
  await page.getByRole('link', { name: 'form', exact: true }).click();
  await page.getByText('<b>How many</b>').waitFor();
  await page.getByLabel('rows').fill('1.5');
  await page.getByRole('button', { name: 'Run' }).click();
  await page.getByRole('alert').getByText('rows must be an integer').waitFor();
  await page.getByLabel('rows').fill('240');
  await page.getByLabel('model').selectOption('large');
  await page.getByLabel('note').fill('it\'s "so"');
  await page.getByLabel('sizes').fill('[2, null]');
  await page.getByRole('button', { name: 'Run' }).click();
  await page.waitForURL(/#\/workflows\/templates\/form-/);
  const { result } = await lab.untilState(page.url().split('/').at(-1) ?? '', 'Succeeded');
  expect(result).toEqual([240, 'large', 'it\'s "so"', [2, null], false]);

  // The graph appears when a Workflow that waits gets its steps.
  await lab.space.create('Workflow', 'drawn', { template: { name: 'drawn', parameters: { rows: 1 } } });
  await page.goto(`${dashboard.url}/#/workflows/templates/drawn`);
  await page.getByText('The template of this Workflow has not been resolved').waitFor();
  await kubectl(applying, echoing('drawn'));
  await page.getByRole('region', { name: 'Graph' }).getByText('echo').first().waitFor();

  await page.goto(`${dashboard.url}/#/workflows/templates/nested`);
  await page.getByRole('region', { name: 'Graph' }).getByText('template leaf').waitFor();
});

test('the operator continues without an optional resource kind whose CRD is missing, and says which CRD to apply', async () => {
  const client = new KubeClient(credentialsIn(lab.cluster.kubeconfigPath));
  const scope = { resource: { ...resources.workflowTemplates, plural: 'absentkinds', kind: 'AbsentKind' } };
  const warned: string[] = [];
  const ignore = (): void => undefined;
  const log = { debug: ignore, info: ignore, error: ignore, warn: (_: object, text: string) => warned.push(text) };
  const reflector = new Reflector({ client, scope, namespaces: [], log, isOptional: true });
  const stopping = new AbortController();
  const running = reflector.run(stopping.signal);
  await reflector.synced;
  stopping.abort();
  await running;
  await client.close();
  expect(reflector.unavailable('templates')).toBe('the cluster has no CRD for AbsentKind: apply crds/absentkinds.yaml');
  expect([reflector.size, warned]).toEqual([0, ['a Kubernetes resource is unavailable; continuing without it']]);
});

test('an operator without permission to read WorkflowTemplates runs other Workflows, reports the problem, and recovers without a restart', async () => {
  const setResources = (...plurals: string[]) => {
    const patch = JSON.stringify([{ op: 'replace', path: '/rules/0/resources', value: plurals }]);
    return kubectl(['patch', 'clusterrole', 'arpeggio-operator', '--type=json', '-p', patch]);
  };
  const path = 'jsonpath={.rules[0].resources}';
  const all = JSON.parse(await kubectl(['get', 'clusterrole', 'arpeggio-operator', '-o', path])) as string[];
  onTestFinished(async () => {
    await setResources(...all);
  });
  await operator.stop();
  await setResources(...all.filter((each) => each !== 'workflowtemplates'));
  const listing = ['get', 'workflowtemplates.arpeggio.dev', ...here];
  const asOperator = kubectlOf(lab.cluster, lab.chart.kubeconfigPath);
  await poll(() => asOperator(listing).catch(String)).toContain('forbidden');
  operator = await startTestOperator(lab.chart);
  expect((await lab.space.run('plain', { task: 'echo', args: [1] })).state).toBe('Succeeded');
  await kubectl(applying, echoing('unread'));
  await lab.space.create('Workflow', 'unread', { template: { name: 'unread', parameters: { rows: 1 } } });
  const { conditions } = await lab.untilState('unread', 'TemplateNotFound');
  expect(conditions?.[0]?.message).toContain('the operator is not allowed to read WorkflowTemplate unread');
  await setResources(...all);
  await lab.untilState('unread', 'Succeeded');
  await poll(() => kubectl(listing)).toMatch(/unread +Valid/);
});
