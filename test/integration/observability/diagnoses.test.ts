import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, dirname, join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { withClusterFlags } from '#cli/kubectl/suggested-commands.ts';
import { flattenWhy } from '#core/reports/why/combine-explanations.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { tryCommand, type CommandOutcome } from '../../../tools/cluster/command.ts';
import { readObject, untilCondition } from '../../support/kubernetes/conditions.ts';
import { everyReason } from '../../support/fixtures/every-reason.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/**
 * Several troubles at once, asked about with the real plugin. Its commands are pasted into a shell whose current context
 * has another namespace and a token that the API server refuses, so they work only if they name both.
 */

const namespace = 'ops';
const folder = mkdtempSync(join(tmpdir(), 'arpeggio-troubles-'));
const patiently = { timeout: 120_000, interval: 500 };
let lab: WorkflowLab;
let operator: RunningOperator;
let admin: Kubectl;
let shell: (line: string) => Promise<CommandOutcome>;

interface Config {
  readonly contexts: readonly { readonly context: object }[];
  readonly users: readonly object[];
}

async function openShell(): Promise<typeof shell> {
  const config = JSON.parse(await admin(['config', 'view', '--minify', '--flatten', '-o', 'json'])) as Config;
  const context = { ...config.contexts[0]?.context, namespace: 'elsewhere' };
  const contexts = [
    { name: 'right one', context },
    { name: 'wrong', context: { ...context, user: 'nobody' } },
  ];
  const users = [...config.users, { name: 'nobody', user: { token: 'none' } }];
  const path = join(folder, 'config');
  writeFileSync(path, JSON.stringify({ ...config, contexts, users, 'current-context': 'wrong' }));
  const folders = [await buildPlugin(), dirname(process.execPath), dirname(lab.cluster.kubectl), process.env['PATH']];
  const env = {
    KUBECONFIG: path,
    PATH: folders.join(delimiter),
    KUBE_EDITOR: 'true',
    KUBECACHEDIR: join(folder, 'cache'),
  };
  return (line) => tryCommand('sh', ['-c', line], { env });
}

beforeAll(async () => {
  lab = await openWorkflowLab(namespace);
  operator = await startTestOperator(lab.chart, { environment: { ARPEGGIO_METRICS_PORT: '0' } });
  admin = kubectlOf(lab.cluster);
  shell = await openShell();
  const { space } = lab;
  await space.create('WorkflowTemplate', 'wrong', { task: 'gate', args: [{ $parameter: 'none' }] });
  await space.create('CronWorkflow', 'report', { every: '1h', workflow: { template: { name: 'deleted' } } });
  await space.create('CronWorkflow', 'sync', {
    every: '5s',
    overlap: 'Skip',
    workflow: { task: 'gate', countdown: '1h' },
  });
  await space.create('CronWorkflow', 'fails', { every: '5s', workflow: { task: 'fickle', args: ['never'] } });
  for (const name of ['gpu', 'quota']) await space.create('TaskQueue', name, {});
  await space.create('WorkerPool', 'gpu', {
    queues: ['gpu'],
    autoscaling: { maxReplicas: 1 },
    accelerator: { count: 64 },
  });
  await space.create('Workflow', 'train', { group: ['gpu', 'gpu', 'quota'].map((queue) => ({ task: 'gate', queue })) });
  await untilCondition(lab.cluster.api, { ...pool('gpu'), type: 'PodsSchedulable', reason: 'Unschedulable' });
  await admin(['create', 'quota', 'few', '--hard=pods=1', '-n', namespace]);
  await admin(['wait', 'quota/few', '-n', namespace, '--for=jsonpath={.status.used.pods}=1', '--timeout=120s']);
  await space.create('WorkerPool', 'quota', { queues: ['quota'], autoscaling: { maxReplicas: 1 } });
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
  rmSync(folder, { recursive: true, force: true });
});

const pool = (name: string) => ({ kind: 'WorkerPool', namespace, name }) as const;
const ask = async (words: string): Promise<string> =>
  (await shell(`kubectl arpeggio ${words} -n ${namespace} --context 'right one'`)).stdout;
const commandsIn = (printed: string): string[] => [...printed.matchAll(/^ *Try: (.*)$/gm)].map(([, line = '']) => line);
const stateOf = async (name: string): Promise<unknown> =>
  (await readObject(lab.cluster.api, 'CronWorkflow', namespace, name)).status?.['state'];

test('every command that Arpeggio suggests for a status condition targets the right cluster and namespace', async () => {
  await admin(['create', 'namespace', 'ml']);
  const destination = { options: {}, cluster: { context: 'right one' } };
  const parts = everyReason().flatMap(({ why }) => flattenWhy(withClusterFlags(destination, why)));
  const commands = new Set(parts.flatMap(({ command }) => command ?? []));
  expect(commands.size).toBeGreaterThan(20);
  for (const command of commands) {
    const { code, stdout, stderr } = await shell(command);
    // The objects do not exist there. The doctor misses the pod of the operator.
    const isAnswered =
      code === 0 ||
      /\(NotFound\)|"shop" not found|there is no \w+ .*in namespace ml|results, in namespace ml/.test(stdout + stderr);
    expect(isAnswered, `${command}: ${stderr}`).toBe(true);
  }
});

test('`kubectl get` shows a WorkerPool as stuck once its pod has been unschedulable for a minute', async () => {
  const pod = (await admin(['get', 'pods', '-n', namespace, '-o', 'name'])).trim();
  const patch = [{ op: 'replace', path: '/status/conditions/0/lastTransitionTime', value: '2020-01-01T00:00:00Z' }];
  await admin(['patch', pod, '-n', namespace, '--subresource=status', '--type=json', '-p', JSON.stringify(patch)]);
  await untilCondition(lab.cluster.api, { ...pool('gpu'), reason: 'Stuck' });
  expect(await admin(['get', 'wp', 'gpu', '-n', namespace])).toMatch(/^gpu +Stuck .* Unschedulable /m);
});

test('a Workflow that is blocked by two broken WorkerPools names both, in its status and in `kubectl arpeggio why`', async () => {
  const { conditions } = await lab.untilStatus('train', (status) =>
    /cannot be scheduled.*quota: few/.test(status.conditions?.[0]?.message ?? ''),
  );
  expect(conditions?.[0]?.message).toContain('The quota limits the number of pods');
  const printed = await ask('why train');
  expect(printed).toMatch(/^gate waits: WorkerPool gpu .*\nTry: .*\nAlso: WorkerPool quota .*\nTry: .*\n$/);
  const [ofNode = '', ofQuota = ''] = commandsIn(printed);
  expect((await shell(ofNode)).stdout).toContain('FailedScheduling');
  expect((await shell(ofQuota)).stdout).toMatch(/pods +1 +1/);
});

test('`kubectl arpeggio why`, `kubectl arpeggio doctor` and the metrics report the same problems of CronWorkflows and WorkflowTemplates', async () => {
  await expect.poll(() => Promise.all(['sync', 'fails'].map(stateOf)), patiently).toEqual(['Stuck', 'Failing']);
  const run = (
    await admin(['get', 'acwf', 'sync', '-n', namespace, '-o', 'jsonpath={.status.active[0].workflow}'])
  ).trim();
  const why = await ask('why report acwf/sync schedule/fails template/wrong');
  const doctor = await ask('doctor');
  for (const [about, says] of [
    ['schedule/report', 'cannot start runs: .*there is no WorkflowTemplate deleted'],
    ['schedule/sync', `is stuck: \\d+ scheduled runs were skipped, because the run ${run},.*: gate is due to start at`],
    ['schedule/fails', 'keeps failing: the latest \\d+ runs .*RangeError: never is not open'],
    ['template/wrong', 'is invalid: .*none'],
  ] as const) {
    expect(why).toMatch(new RegExp(says));
    expect(doctor).toMatch(new RegExp(`Bad +${about}: .*${says}`));
  }
  expect(doctor).toMatch(/Bad +pool\/gpu: .*\n +Affects: queue\/gpu, workflow\/train\n/);
  const metrics = await (await fetch(`http://127.0.0.1:${String(operator.metricsPort)}/metrics`)).text();
  const causes = [...metrics.matchAll(/^arpeggio_trouble\{.*name="(\w+)",cause="(\w+)"\} 1$/gm)].map((each) =>
    each.slice(1).join(' '),
  );
  expect(causes.toSorted()).toEqual([
    'fails RunsFail',
    'report TemplateNotReady',
    'sync ScheduleStuck',
    'wrong TemplateInvalid',
  ]);
  expect(await admin(['events', '--for', 'cronworkflow/sync', '-n', namespace])).toContain(
    `The run ${run} had not ended`,
  );

  const [, explain = ''] = commandsIn(why);
  expect((await shell(explain)).stdout).toContain('gate is due to start at');
});

test('a Workflow is no longer reported as waiting on a paused queue once the suggested command has resumed the queue', async () => {
  await lab.space.create('TaskQueue', 'held', { paused: true });
  await lab.space.create('Workflow', 'held', { task: 'gate', queue: 'held' });
  const { conditions } = await lab.untilStatus('held', ({ pausedQueue }) => pausedQueue === 'held');
  expect(conditions?.[0]?.message).toContain('TaskQueue held is paused');
  const [resume = ''] = commandsIn(await ask('why held'));
  expect(await shell(resume)).toMatchObject({ code: 0 });
  await lab.untilStatus('held', ({ pausedQueue }) => pausedQueue === undefined);
});
