import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { RunningOperator } from '#operator/operator.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { startTestOperator } from '../../support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../support/workflow-lab.ts';

let lab: WorkflowLab;
let operator: RunningOperator;

beforeAll(async () => {
  lab = await openWorkflowLab('control');
  operator = await startTestOperator(lab.chart);
});
afterAll(async () => {
  await operator.stop();
  await lab.stop();
});

const gate = (name: string, more: object = {}) => ({ task: 'gate', args: [name], immutable: true, ...more });
const waiting = (queue: string, count: number): Promise<void> =>
  until(`${count} messages wait in ${queue}`, 60_000, async () => (await lab.brokerKeys.llen(queue)) === count);

describe('suspending a Workflow', () => {
  test('stops further tasks from being sent until the Workflow is resumed, and lets sent tasks continue', async () => {
    await lab.space.create('Workflow', 'held', { chain: [gate('held-1'), gate('held-2')] });
    await lab.untilCalled('held-1');
    await lab.patch('held', { suspend: true });
    await lab.untilState('held', 'Suspended');
    lab.open('held-1');
    const between = await lab.untilStatus('held', ({ done }) => done === 1);
    expect(between).toMatchObject({ state: 'Suspended', running: 0, held: 1 });
    expect(lab.calls('held-2')).toEqual([]);
    await lab.patch('held', { suspend: false });
    await lab.untilCalled('held-2');
    lab.open('held-2');
    expect(await lab.untilState('held', 'Succeeded')).toMatchObject({ result: 'held-2', round: 0 });
    await lab.untilEvents('held', ['Normal Resumed', 'Normal SuspendRequested']);
  });

  test('at its creation holds back all its tasks, also across a change of the leading operator', async () => {
    await lab.space.create('Workflow', 'born', { task: 'add', args: [1, 2], queue: 'nobody', suspend: true });
    await lab.untilState('born', 'Suspended');
    await operator.stop();
    operator = await startTestOperator(lab.chart);
    expect(await lab.brokerKeys.llen('nobody')).toBe(0);
    await lab.patch('born', { suspend: null });
    await waiting('nobody', 1);
    await lab.patch('born', { cancel: true });
    await lab.untilState('born', 'Cancelled');
    expect(await lab.brokerKeys.llen('nobody')).toBe(0);
  });
});

describe('cancelling a Workflow', () => {
  test('removes its queued tasks, stops running ones, runs errbacks and `finally` tasks, and keeps successful results', async () => {
    await lab.space.create('Workflow', 'stopped', {
      chain: [
        { task: 'add', args: [1] },
        {
          group: [
            gate('stopped-1', { linkError: [{ task: 'fickle', args: ['stopped-errback'] }] }),
            ...[1, 2, 3].map((x) => ({ task: 'add', args: [x], queue: 'nobody' })),
          ],
        },
        { task: 'add' },
      ],
      finally: [{ task: 'echo' }],
    });
    await lab.untilCalled('stopped-1');
    await waiting('nobody', 3);
    lab.open('stopped-errback');
    await lab.patch('stopped', { cancel: true });
    const status = await lab.untilState('stopped', 'Cancelled');
    expect(await lab.brokerKeys.llen('nobody')).toBe(0);
    expect(status.steps?.map(({ state }) => state)).toEqual([
      'Succeeded',
      ...Array.from({ length: 4 }, () => 'Cancelled'),
      'Skipped',
    ]);
    expect(status.handlers?.map(({ kind, state }) => `${kind} ${state}`)).toEqual([
      'LinkError Succeeded',
      'Finally Succeeded',
    ]);
    expect(status).not.toHaveProperty('notStopped');
    await lab.untilEvents('stopped', ['Normal CancelRequested', 'Warning Cancelled']);
  });

  test('reports the tasks that did not stop', async () => {
    // Without a pool of ours it is Celery's; here the test takes the message, and hears nothing.
    await lab.space.create('TaskQueue', 'foreign', {});
    const unmoved = { task: 'add', args: [1], queue: 'foreign' };
    await lab.space.create('Workflow', 'unmoved', { chain: [unmoved, { task: 'add' }] });
    await waiting('foreign', 1);
    const { headers } = JSON.parse((await lab.brokerKeys.rpop('foreign')) ?? '{}') as { headers: { id: string } };
    await lab.patch('unmoved', { cancel: true });
    const status = await lab.untilState('unmoved', 'Cancelled', 90_000);
    expect(status.notStopped).toEqual([
      { step: 1, path: 'spec.chain[0]', task: 'add', taskId: headers.id, queue: 'foreign' },
    ]);
  });
});

describe('the deadline of a Workflow', () => {
  test('ends a run that takes longer, and can be extended while the run is in progress', async () => {
    await lab.space.create('Workflow', 'late', { task: 'add', args: [1], queue: 'nobody', deadline: '1h' });
    await waiting('nobody', 1);
    await lab.patch('late', { deadline: '2s' });
    const status = await lab.untilState('late', 'DeadlineExceeded');
    expect(status.conditions?.[0]).toMatchObject({ status: 'False', reason: 'DeadlineExceeded' });
    expect(await lab.brokerKeys.llen('nobody')).toBe(0);
    await lab.untilEvents('late', ['Warning DeadlineExceeded']);
  });
});

describe('retrying a Workflow with `retryFailed`', () => {
  test('runs the failed tasks again, and then the steps after them', async () => {
    await lab.space.create('Workflow', 'again', {
      chain: [gate('again-1'), { task: 'fickle', args: ['again-2'], immutable: true }, gate('again-3')],
      finally: [{ task: 'fickle', args: ['again-4'], immutable: true }],
    });
    lab.open('again-1');
    lab.open('again-3');
    lab.open('again-4');
    const failed = await lab.untilState('again', 'Failed');
    expect(failed).toMatchObject({ round: 0, failures: [{ path: 'spec.chain[1]', type: 'RangeError' }] });
    lab.open('again-2');
    await lab.patch('again', { retryFailed: 1 });
    const status = await lab.untilState('again', 'Succeeded');
    expect(status).toMatchObject({ round: 1, retried: 1, result: 'again-3', startedAt: failed.startedAt, failed: 0 });
    expect(Date.parse(status.finishedAt ?? '')).toBeGreaterThanOrEqual(Date.parse(failed.finishedAt ?? ''));
    expect(['again-1', 'again-2', 'again-3', 'again-4'].map((name) => lab.calls(name).length)).toEqual([1, 2, 1, 2]);
    expect(new Set(lab.calls('again-2')).size).toBe(2);
    await lab.untilEvents('again', ['Normal RetryRequested', 'Warning Failed']);
  });

  test('shows the run as Running again, without its earlier end time and result', async () => {
    await lab.space.create('Workflow', 'reopened', {
      chain: [{ task: 'fickle', args: ['reopened'] }, gate('reopened-2')],
    });
    await lab.untilState('reopened', 'Failed');
    lab.open('reopened');
    await lab.patch('reopened', { retryFailed: 7 });
    await lab.untilCalled('reopened-2');
    const status = await lab.untilState('reopened', 'Running');
    for (const gone of ['finishedAt', 'duration', 'result']) expect(status).not.toHaveProperty(gone);
    lab.open('reopened-2');
    expect(await lab.untilState('reopened', 'Succeeded')).toMatchObject({ round: 1, retried: 7 });
  });

  test('resumes a cancelled Workflow, whereas only setting `cancel` back to false is refused', async () => {
    const spec = { chain: [gate('taken-1'), { task: 'add', args: [5], immutable: true }] };
    await lab.space.create('Workflow', 'taken', spec);
    await lab.untilCalled('taken-1');
    await lab.patch('taken', { cancel: true });
    await lab.untilState('taken', 'Cancelled');
    await operator.stop();
    lab.open('taken-1');
    await expect(lab.patch('taken', { cancel: false })).rejects.toThrow('retryFailed');
    await lab.patch('taken', { cancel: false, retryFailed: 1 });
    operator = await startTestOperator(lab.chart);
    expect(await lab.untilState('taken', 'Succeeded')).toMatchObject({ result: 5, round: 1 });
  });

  test("continues from the Workflow's status when Redis no longer has a run that ended long ago", async () => {
    const fickle = { task: 'fickle', args: ['old-2'], immutable: true };
    await lab.space.create('Workflow', 'old', { chain: [gate('old-1'), fickle, gate('old-3')] });
    lab.open('old-1');
    lab.open('old-3');
    await lab.untilState('old', 'Failed');
    await lab.resultKeys.del(...(await lab.resultKeys.keys(`arp:r:${await lab.uidOf('old')}:*`)));
    lab.open('old-2');
    await lab.patch('old', { retryFailed: 1 });
    expect(await lab.untilState('old', 'Succeeded')).toMatchObject({ result: 'old-3', retried: 1 });
    expect(['old-1', 'old-2', 'old-3'].map((name) => lab.calls(name).length)).toEqual([1, 2, 1]);
  });

  test('is refused with a warning event while `cancel` is still set', async () => {
    await lab.space.create('Workflow', 'still', { task: 'add', args: [1], queue: 'nobody' });
    await waiting('nobody', 1);
    // Asked for while it ran, before anybody thought of a cancel.
    await lab.patch('still', { retryFailed: 1 });
    await lab.patch('still', { cancel: true });
    await lab.untilState('still', 'Cancelled');
    await expect(lab.patch('still', { retryFailed: 2 })).rejects.toThrow(
      'set cancel to false and increase retryFailed',
    );
    await lab.patch('still', { suspend: true });
    await until('it is told', 60_000, async () => (await lab.eventsOf('still')).includes('Warning RetryRefused'));
    expect(await lab.space.workflowStatus('still')).toMatchObject({ state: 'Cancelled', round: 0 });
    await lab.patch('still', { ttlAfterFinished: '0s' });
    await until('it is deleted', 60_000, async () => !(await lab.isThere('still')));
  });

  test('fails again at once if the deadline has passed, with advice to increase or remove the deadline', async () => {
    await lab.space.create('Workflow', 'brief', { task: 'add', args: [1], queue: 'nobody', deadline: '1h' });
    await waiting('nobody', 1);
    await lab.patch('brief', { deadline: '1s' });
    const { conditions: [first] = [] } = await lab.untilState('brief', 'DeadlineExceeded');
    expect(first?.message).toBe(
      "0 of 1 tasks had succeeded when the run's deadline of 1s passed, while spec: task add was waiting for a worker",
    );
    await lab.patch('brief', { retryFailed: 1 });
    const { conditions: [next] = [] } = await lab.untilStatus(
      'brief',
      ({ round, finishedAt }) => round === 1 && finishedAt !== undefined,
    );
    expect(next?.message).toBe(
      "0 of 1 tasks had succeeded when retry round 1 started, but the run's deadline of 1s, measured from startedAt, had already passed: increase or remove spec.deadline and increase spec.retryFailed in the same update",
    );
  });

  test('has no effect on a run that succeeded', async () => {
    const { finishedAt } = await lab.space.run('fine', { task: 'add', args: [1] });
    await lab.patch('fine', { retryFailed: 1 });
    await lab.space.run('after', { task: 'add', args: [1] });
    expect(await lab.space.workflowStatus('fine')).toMatchObject({ state: 'Succeeded', round: 0, finishedAt });
    // A change after the end was seen, too.
    const seen = await lab.untilStatus('fine', ({ observedGeneration }) => observedGeneration === 2);
    expect(seen.conditions).toMatchObject([{ type: 'Succeeded', status: 'True', observedGeneration: 2 }]);
  });
});

describe('in a running Workflow', () => {
  test('`maxParallel` holds back tasks beyond the limit, and the status counts the held tasks', async () => {
    const names = ['p1', 'p2', 'p3', 'p4', 'p5'];
    await lab.space.create('Workflow', 'narrow', { group: names.map((name) => gate(name)), maxParallel: 2 });
    await lab.untilCalled('p2');
    expect(await lab.untilStatus('narrow', ({ running }) => running === 2)).toMatchObject({ running: 2, held: 3 });
    for (const [index, name] of names.entries()) {
      const called = names.filter((each) => lab.calls(each).length > 0).length;
      expect(called).toBeLessThanOrEqual(index + 2);
      lab.open(name);
      await lab.untilStatus('narrow', () => lab.calls(names[Math.min(index + 2, 4)] ?? '').length === 1);
    }
    expect(await lab.untilState('narrow', 'Succeeded')).toMatchObject({ result: names, progress: '5/5' });
  });

  test('a task keeps its priority in the queue', async () => {
    const spec = { group: [1, 9].map((priority) => ({ task: 'add', args: [priority], queue: 'nobody', priority })) };
    await lab.space.create('Workflow', 'urgent', spec);
    // Kombu's lists on Redis: the most urgent is 0 and has the queue's own name.
    await until('both wait', 60_000, async () => (await lab.brokerKeys.llen('nobody')) === 1);
    const [list] = await lab.brokerKeys.keys('nobody?*');
    expect(await lab.brokerKeys.llen(list ?? '')).toBe(1);
    const urgent = await lab.brokerKeys.lindex('nobody', 0);
    expect(JSON.parse(urgent ?? '{}')).toMatchObject({ properties: { priority: 0 } });
    await lab.patch('urgent', { cancel: true });
    await lab.untilState('urgent', 'Cancelled');
  });

  test('the status shows the state and progress numbers that a task reports with `update_state`, but no other data from it', async () => {
    await lab.space.create('Workflow', 'telling', { task: 'reporting', args: ['telling'] });
    await lab.untilCalled('telling');
    const status = await lab.untilStatus('telling', ({ steps }) => steps?.[0]?.report !== undefined);
    expect(status.steps?.[0]).toMatchObject({ state: 'Running', report: 'PROGRESS', progress: '30/100' });
    expect(status.detailedProgress).toBe('0/1 30%');
    expect(status.steps?.[0]).toMatchObject({ queue: 'default', worker: expect.stringMatching(/^worker@/) as string });
    expect(JSON.stringify(status)).not.toContain('never shown');
    lab.open('telling');
    const ended = await lab.untilState('telling', 'Succeeded');
    expect(ended.steps?.[0]).not.toHaveProperty('report');
    expect(ended).not.toHaveProperty('detailedProgress');
  });

  test('the status reports a failed item of a map with its index and worker, or with the time of its next retry', async () => {
    for (const name of ['member-0', 'member-2']) lab.open(name);
    const map = { task: 'fickle', over: ['member-0', 'member-1', 'member-2'] };
    await lab.space.create('Workflow', 'patient', { map: { ...map, retry: { maxRetries: 1, backoff: '10m' } } });
    const { failures } = await lab.space.run('partly', { map });
    const worker = expect.stringMatching(/^worker@/) as string;
    expect(failures).toMatchObject([{ item: 1, type: 'RangeError', queue: 'default', worker }]);
    const { conditions } = await lab.untilStatus('patient', ({ nextDueAt }) => nextDueAt !== undefined);
    expect(conditions?.[0]?.message).toMatch(
      /^2 of 3 tasks done; spec\.map: task fickle for item 1 failed with RangeError: member-1 is not open, and will be retried at .*Z \(attempt 2\)$/,
    );
  });

  test('`showResult: false` keeps the result out of the status', async () => {
    const status = await lab.space.run('discreet', { task: 'add', args: [4], showResult: false });
    expect(status).not.toHaveProperty('result');
    expect(await lab.resultKeys.get(`celery-task-meta-${status.resultTaskId ?? ''}`)).toContain('"result": 4');
  });

  test("the status shows a step's countdown while the run waits for nothing else", async () => {
    await lab.space.create('Workflow', 'later', { task: 'add', args: [1], countdown: '1h' });
    const { nextDueAt = '', startedAt = '' } = await lab.untilStatus(
      'later',
      (status) => status.nextDueAt !== undefined,
    );
    // It counts from when the task became due, which may be in a later second than the start.
    const afterMs = Date.parse(nextDueAt) - Date.parse(startedAt);
    expect(afterMs).toBeGreaterThanOrEqual(3_600_000);
    expect(afterMs).toBeLessThan(3_660_000);
    await lab.patch('later', { cancel: true });
    expect(await lab.untilState('later', 'Cancelled')).not.toHaveProperty('nextDueAt');
  });
});

describe('deleting a Workflow', () => {
  test('removes its waiting tasks from their queue, even if no operator was running at the time', async () => {
    await lab.space.create('Workflow', 'forgotten', {
      chain: [{ group: [1, 2, 3].map((x) => ({ task: 'add', args: [x], queue: 'nobody' })) }, { task: 'add' }],
    });
    await waiting('nobody', 3);
    await operator.stop();
    await lab.delete('forgotten');
    operator = await startTestOperator(lab.chart);
    await waiting('nobody', 0);
  });

  test('removes its waiting tasks from their queue, even if its Redis was down at the time', async () => {
    await lab.space.create('Workflow', 'away', { task: 'add', args: [1], queue: 'nobody' });
    await waiting('nobody', 1);
    await lab.redis.kill();
    await lab.delete('away');
    await lab.redis.restart();
    await waiting('nobody', 0);
  });
});
