import { expect, test } from 'vitest';

const sibling = Promise.withResolvers<undefined>();

test.concurrent('a concurrent test can poll after its sibling has ended', async () => {
  await sibling.promise;
  await expect.poll(() => 'polled').toBe('polled');
});

test.concurrent('a concurrent test ends while its sibling is still running', ({ task, onTestFinished }) => {
  expect(task.concurrent).toBe(true);
  const resolveWhenEnded = (): void => {
    if (task.result?.duration === undefined) setImmediate(resolveWhenEnded);
    else sibling.resolve(undefined);
  };
  onTestFinished(resolveWhenEnded);
});
