import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { stringifyJson } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { apiVersion } from '#core/resources/api-group.ts';
import type { Workflow, WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { RunningOperator } from '#operator/operator.ts';
import { kubectlOf, type Kubectl } from '../../support/kubernetes/kubectl.ts';
import { startTestOperator } from '../../support/operator.ts';
import { buildPlugin, pluginOf, type Plugin } from '../../support/kubernetes/kubectl-plugin.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

/** `spec.limit` with a real API server, operator and worker. */

let lab: WorkflowLab;
let operator: RunningOperator;
let kubectl: Kubectl;
let plugin: Plugin;

/** With this little memory, the operator unloads a wide run that waits for a signal. */
const start = () => startTestOperator(lab.chart, { environment: { ARPEGGIO_MEMORY_BYTES: String(128 * 2 ** 20) } });

beforeAll(async () => {
  lab = await openWorkflowLab('run-limits');
  operator = await start();
  kubectl = kubectlOf(lab.cluster);
  plugin = pluginOf(lab.cluster, await buildPlugin());
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const here = ['-n', 'run-limits'];
const applying = ['apply', ...here, '-f', '-'];
const use = (name: string) => ({ $parameter: name });
const template = (name: string, spec: object) => ({ apiVersion, kind: 'WorkflowTemplate', metadata: { name }, spec });
const workflow = (name: string, spec: object) => ({ apiVersion, kind: 'Workflow', metadata: { name }, spec });
const poll = <T>(read: () => Promise<T>) => expect.poll(read, { timeout: 60_000, interval: 200 });
const read = async (name: string) =>
  (await lab.cluster.api.expect('GET', lab.pathOf(name))) as Workflow & { readonly spec: WorkflowSpec };

describe('a limit on how many Workflows run at once', () => {
  const release = (name: string, tenant: string, more: object = {}) =>
    lab.space.create('Workflow', name, { template: { name: 'release', parameters: { tenant, gate: name } }, ...more });
  const gated = (gate: string, limit: object, more: object = {}) => ({ task: 'gate', args: [gate], limit, ...more });

  beforeAll(async () => {
    const parameters = ['tenant', 'gate'].map((name) => ({ name, type: 'string' }));
    const spec = { parameters, limit: { key: use('tenant') }, task: 'gate', args: [use('gate')] };
    await kubectl(applying, template('release', spec));
  });

  test('is refused if it has no name and its Workflow does not use a WorkflowTemplate', async () => {
    expect(await kubectl.refused(applying, workflow('wrong', gated('a', {})))).toContain('limit.name is required');
  });

  test('starts waiting runs in their order of creation, even after an operator restart and a Redis data loss', async () => {
    await release('z-first', 'acme');
    await lab.untilCalled('z-first');
    await operator.stop();
    for (const name of ['y-cancelled', 'x-second', 'w-third']) await release(name, 'acme');
    await release('other-key', 'globex');
    await lab.brokerKeys.flushall();
    operator = await start();
    await lab.untilCalled('other-key');
    lab.open('other-key');
    for (const name of ['y-cancelled', 'x-second', 'w-third']) await lab.untilState(name, 'WaitingForLimit');
    expect((await plugin('why', 'x-second', ...here)).stdout).toContain('held by z-first; 1 run will start before it');

    await lab.patch('y-cancelled', { cancel: true });
    await lab.untilState('y-cancelled', 'Cancelled');
    await lab.patch('y-cancelled', { cancel: false, retryFailed: 1 });
    await poll(() => lab.eventsOf('y-cancelled')).toContain('Normal WaitingForLimit');
    expect((await plugin('limits', ...here)).stdout).toMatch(
      /release +acme +1\/1 +3 +z-first +x-second, w-third, y-cancelled\n/,
    );

    const calls = () => ['x-second', 'w-third', 'y-cancelled'].map((gate) => lab.calls(gate).length);
    expect(calls()).toEqual([0, 0, 0]);
    await lab.delete('z-first');
    lab.open('z-first');
    await lab.untilCalled('x-second');
    expect(calls()).toEqual([1, 0, 0]);
    lab.open('x-second');
    await lab.untilCalled('w-third');
    expect(calls()).toEqual([1, 1, 0]);
    for (const gate of ['w-third', 'y-cancelled']) lab.open(gate);
    await lab.untilState('y-cancelled', 'Succeeded');
  });

  test('admits the next run only when the tasks of a deleted run have stopped, also if no operator saw the deletion', async () => {
    const limit = { name: 'deleted' };
    const why = async (name: string) => (await plugin('why', name, ...here)).stdout;
    const message = async (name: string) => (await read(name)).status?.conditions?.[0]?.message;
    const { child } = lab.worker;
    onTestFinished(() => void child.kill('SIGCONT'));
    await lab.space.create('Workflow', 'first', gated('first', limit));
    await lab.untilCalled('first');
    await lab.space.create('Workflow', 'second', gated('second', limit));
    await lab.untilState('second', 'WaitingForLimit');
    // A frozen worker does not stop its task.
    child.kill('SIGSTOP');
    await lab.delete('first');
    await poll(() => message('second')).toContain('deleted run first');
    expect(await why('second')).toContain('waits until the tasks of the deleted run first, which held limit deleted');
    child.kill('SIGCONT');
    await lab.untilCalled('second');

    child.kill('SIGSTOP');
    await operator.stop();
    await lab.delete('second');
    await lab.space.create('Workflow', 'second', { task: 'echo', limit: { ...limit, overlap: 'Skip' } });
    operator = await start();
    await poll(() => message('second')).toContain('deleted run second');
    child.kill('SIGCONT');
    // Sooner than the grace period.
    await lab.untilState('second', 'Succeeded', 20_000);
  });

  test("with `overlap: Skip` lets a new run start if the previous run's last task has finished, even before the operator has noticed", async () => {
    const limit = { name: 'in-turn', overlap: 'Skip' };
    await lab.space.create('Workflow', 'returned', gated('returned', limit));
    await lab.untilCalled('returned');
    await operator.stop();
    lab.open('returned');
    await poll(() => lab.resultKeys.get(`celery-task-meta-${lab.calls('returned')[0]}`)).toContain('"SUCCESS"');
    await lab.space.create('Workflow', 'next-in-turn', { task: 'echo', limit });
    operator = await start();
    await poll(async () => (await read('next-in-turn')).status?.finishedAt).toBeDefined();
    expect((await read('next-in-turn')).status?.state).toBe('Succeeded');
  });

  test('skips a new run with `overlap: Skip`, and with `overlap: Replace` cancels the old run and starts the new one afterwards', async () => {
    const [skip, replace] = ['Skip', 'Replace'].map((overlap) => ({ name: 'sync', overlap })) as [object, object];
    const last = { finally: [{ task: 'gate', immutable: true, args: ['old-finally'] }] };
    await lab.space.create('Workflow', 'old', gated('old', replace, last));
    await lab.untilCalled('old');
    const invalid = { chain: [{ task: 'echo', args: [{ $result: 'nobody' }] }], limit: replace };
    expect((await lab.space.run('invalid', invalid)).state).toBe('Invalid');
    const { state, conditions } = await lab.space.run('skipped', gated('skipped', skip));
    expect([state, conditions?.[0]?.message]).toEqual(['Skipped', expect.stringContaining('sync was held by old')]);
    expect((await read('old')).spec.cancel).toBeUndefined();

    await lab.space.create('Workflow', 'new', gated('new', replace));
    await poll(() => lab.eventsOf('old')).toContain('Normal Replaced');
    // The event precedes the cancel, which the task must not overtake.
    await lab.untilStatus('old', ({ state: now }) => now === 'Cancelling' || now === 'Finalizing');
    lab.open('old');
    await lab.untilCalled('old-finally');
    expect((await read('new')).status?.state).toBe('WaitingForLimit');
    for (const gate of ['old-finally', 'new']) lab.open(gate);
    await lab.untilState('new', 'Succeeded');
    expect([(await read('old')).status?.state, lab.calls('skipped')]).toEqual(['Cancelled', []]);
  });

  test('treats a run that is waiting for a signal as still running, so a new run is skipped or replaces it', async () => {
    const wide = { map: { task: 'echo', range: 100_000 } };
    await kubectl(applying, template('approval', { chain: [{ wait: 'sign-off' }, wide] }));
    await lab.space.create('Workflow', 'asking', {
      chain: [{ template: { name: 'approval' } }],
      limit: { name: 'ask' },
    });
    const { waitingFor } = await lab.untilState('asking', 'WaitingForSignal');
    expect(waitingFor?.map(({ signal }) => signal)).toEqual(['approval.sign-off']);
    expect((await lab.space.run('polite', { task: 'echo', limit: { name: 'ask', overlap: 'Skip' } })).state).toBe(
      'Skipped',
    );
    await lab.space.create('Workflow', 'urgent', { task: 'echo', limit: { name: 'ask', overlap: 'Replace' } });
    await lab.untilState('urgent', 'Succeeded', 30_000);
    expect((await read('asking')).status?.state).toBe('Cancelled');
  });

  test('also applies to canvases sent through the broker, in the order of their messages, and to the runs of a CronWorkflow', async () => {
    await lab.space.create('TaskQueue', 'limited', { canvases: { workflowAfter: '1h' } });
    const ids = ['c', 'b', 'a'].map((letter) => `${letter}${randomUUID().slice(1)}`);
    const messages = ids.map((id, at) => {
      const options = at === 1 ? { argsrepr: '(hidden,)' } : {};
      const argsText = stringifyJson([{ task: 'gate', args: [`sent-${at}`], kwargs: {}, options }]);
      const kwargsText = stringifyJson({
        limit: { name: 'sent', max_running: 1, overlap: at === 2 ? 'Skip' : 'Wait' },
      });
      return encodeTaskMessage({ id, task: 'arpeggio.run', queue: 'limited', deliveryTag: id, argsText, kwargsText });
    });
    await lab.brokerKeys.lpush('limited', ...messages);
    await lab.untilCalled('sent-0');
    await poll(() => lab.resultKeys.get(`celery-task-meta-${ids[2]}`)).toMatch(/"FAILURE".*"Skipped"/);
    await poll(() => lab.isThere(`canvas-${ids[1]}`)).toBe(true);
    await lab.untilState(`canvas-${ids[1]}`, 'WaitingForLimit');

    const scheduled = { task: 'echo', limit: { name: 'sent' } };
    await lab.space.create('CronWorkflow', 'limited', { every: '1s', overlap: 'Skip', workflow: scheduled });
    const states = () => kubectl(['get', 'awf', '-l', 'arpeggio.dev/cron-workflow=limited', ...here]);
    await poll(states).toContain('WaitingForLimit');
    for (const gate of ['sent-0', 'sent-1']) lab.open(gate);
    await poll(() => lab.resultKeys.get(`celery-task-meta-${ids[1]}`)).toContain('"SUCCESS"');
    await poll(states).toContain('Succeeded');
    await kubectl(['delete', 'cronworkflows.arpeggio.dev', 'limited', ...here]);
  });
});
