import { expect, test } from 'vitest';
import { encodeResultMeta } from '#core/celery/results/result-meta.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { statusOf } from '#core/runs/workflow/status/status.ts';
import type { RunDriver } from '#operator/engine/driver/run-driver.ts';
import { reportOf } from '#operator/engine/driver/run-report.ts';
import { settle } from '../support/fixtures/manual-clock.ts';
import { RunWorld, type Taken } from './run-world.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import { workflow } from '../support/fixtures/why-objects.ts';

const secret = 'card 4111-1111';

async function store(world: RunWorld, { id }: Taken, status: string, result: object | null): Promise<void> {
  const resultText = JSON.stringify(result) as JsonText;
  await world.results.store([{ id, text: encodeResultMeta({ id, status, resultText, dateDone: null }) }]);
  await settle();
}

function shown(driver: RunDriver, showResult: boolean): WorkflowStatus {
  return statusOf(reportOf(driver), { generation: 1, nowMs: 0, timeText: String, showResult });
}

test("with `showResult: false`, a Workflow's status shows the types of errors but omits their messages and the tasks' progress data", async () => {
  const world = new RunWorld();
  const again = { task: 'again', retry: { backoff: '5m', jitter: false } };
  const spec = { group: [again, { task: 'reports' }, { task: 'fails', linkError: [{ task: 'told' }] }] };
  const driver = await world.begin(await world.engine(), spec);
  const error = { exc_type: 'ValueError', exc_message: [secret], exc_module: 'builtins' };
  await store(world, world.take(), 'FAILURE', error);
  await store(world, world.take(), 'PROGRESS', { current: 4111, total: 5000, note: secret });
  await store(world, world.take(), 'FAILURE', error);
  await store(world, world.take(), 'FAILURE', error);
  const open = JSON.stringify(shown(driver, true));
  expect(open.split(secret).length - 1).toBe(3);
  expect(open).toContain('4111/5000');
  const discreet = shown(driver, false);
  expect(JSON.stringify(discreet)).not.toMatch(/4111/);
  expect(discreet.failures).toMatchObject([{ task: 'fails', type: 'ValueError' }]);
  expect(discreet.steps?.[0]).toMatchObject({ state: 'Scheduled', lastError: 'ValueError' });
  expect(discreet.handlers).toMatchObject([{ task: 'told', type: 'ValueError', message: 'ValueError' }]);
});

test("with `showResult: false`, the status still shows the operator's own failure messages, because they contain no task data", async () => {
  const world = new RunWorld();
  const driver = await world.begin(await world.engine(), { chain: [{ task: 'a' }, { map: { task: 'b' } }] });
  await world.succeed(world.take(), secret);
  const { failures, conditions } = shown(driver, false);
  expect(failures?.[0]).toMatchObject({
    type: 'NotAList',
    message: expect.stringContaining('is not a list') as string,
  });
  expect(conditions?.[0]?.message).toContain('make the previous step return a list');
});

test("with `showResult: false`, a `retry.when` condition that cannot be evaluated is reported without the text of the task's error", async () => {
  const world = new RunWorld();
  const driver = await world.begin(await world.engine(), { task: 'a', retry: { when: 'int(error.message) > 500' } });
  await store(world, world.take(), 'FAILURE', { exc_type: 'E', exc_message: [secret], exc_module: 'm' });
  expect(shown(driver, true).failures?.[0]?.message).toContain(secret);
  const discreet = shown(driver, false);
  expect(discreet.failures?.[0]?.message).toContain('spec: retry.when: ');
  expect(JSON.stringify(discreet)).not.toContain(secret);
});

test("a task's error cannot send control codes to a terminal that shows the Workflow's status", async () => {
  const world = new RunWorld();
  const driver = await world.begin(await world.engine(), { task: 'a\x1bc' });
  const message = 'no\x1b]8;;http://evil\x07link\x1b]8;;\x07\rSucceeded\u202e';
  await store(world, world.take(), 'FAILURE', { exc_type: 'E\x1b[2J', exc_message: [message], exc_module: 'm' });
  const { failures, conditions } = shown(driver, true);
  expect(failures?.[0]).toMatchObject({ type: 'E', message: 'nolink\nSucceeded\\u202e' });

  expect(conditions?.[0]?.message).not.toMatch(/[\x00-\x08\x0b-\x1f\u202e]/);
});

test("a Workflow's status shows the error of a task that retries itself, but the error's text only if `showResults` allows that", async () => {
  const world = new RunWorld();
  const driver = await world.begin(await world.engine(), { group: [{ task: 'fails' }, { task: 'polls' }] });
  await store(world, world.take(), 'RETRY', { exc_type: 'OSError', exc_message: [secret], exc_module: 'builtins' });
  await store(world, world.take(), 'RETRY', null);
  const errors = (showResult: boolean) => shown(driver, showResult).steps?.map(({ lastError }) => lastError);
  expect([errors(true), errors(false)]).toEqual([
    [`OSError: ${secret}`, undefined],
    ['OSError', undefined],
  ]);
  expect(whyWorkflow(workflow('Running', '', shown(driver, false))).sentence).toContain(
    'the last error of fails was OSError',
  );
});

test('the status of a Workflow whose `repeat` loop failed by reaching `maxTimes` does not reveal the results of the iterations', async () => {
  const world = new RunWorld();
  const repeat = { body: { task: 'fit', immutable: true }, until: 'result.loss < 0.1', maxTimes: 2 };
  const driver = await world.begin(await world.engine(), { repeat });
  for (const loss of [7, 4111]) await world.succeed(world.take(), { loss });
  const why = whyWorkflow(workflow('Failed', '', shown(driver, true)));
  expect(why.command).toMatch(/^kubectl describe/);
  expect(JSON.stringify(shown(driver, true))).not.toContain('4111');
});
