import { EventEmitter } from 'node:events';
import { expect, test, vi } from 'vitest';
import { runWorkflow } from '#cli/testing/run-workflow.ts';

/** The test runner fails the whole file for an error that it hears of: that these pass says that it did not. */

test("an error thrown outside a task's promise fails that task, and no other", async () => {
  const emits = (): Promise<never> => {
    const source = new EventEmitter();
    setImmediate(() => source.emit('error', new RangeError('nobody listens')));
    return new Promise(() => undefined);
  };
  const spec = { group: [{ task: 'emits', onFailure: 'Continue' }, { task: 'works' }] };
  const run = await runWorkflow(spec, { tasks: { emits, works: () => 'well' } });
  expect(run).toMatchObject({ state: 'Succeeded', result: [null, 'well'] });
  expect(run.failures).toMatchObject([{ task: 'emits', type: 'RangeError', message: 'nobody listens' }]);
});

test("an uncaught error that a task's code throws after the task has ended is logged, and fails no task", async () => {
  const told = vi.spyOn(console, 'error').mockReturnValue();
  const late = Promise.withResolvers<undefined>();
  const forgets = (): string => {
    void late.promise.then(() => {
      throw new Error('the audit service is down');
    });
    return 'done';
  };
  const run = await runWorkflow({ task: 'forgets' }, { tasks: { forgets } });
  expect(run).toMatchObject({ state: 'Succeeded', result: 'done' });
  late.resolve(undefined);
  await expect
    .poll(() => told.mock.calls.flat().join())
    .toMatch(/^task forgets \(\S+\) threw an uncaught error .*audit service/);
  told.mockRestore();
});
