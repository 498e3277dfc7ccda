import { expect, test } from 'vitest';

const sibling = Promise.withResolvers<undefined>();

test.concurrent('a concurrent Vitest test can still poll after another concurrent test has ended', async () => {
  await sibling.promise;
  await expect.poll(() => 'polled').toBe('polled');
});

test.concurrent('a concurrent Vitest test can end while another concurrent test is still running', ({
  task,
  onTestFinished,
}) => {
  expect(task.concurrent).toBe(true);
  const resolveWhenEnded = (): void => {
    if (task.result?.duration === undefined) setImmediate(resolveWhenEnded);
    else sibling.resolve(undefined);
  };
  onTestFinished(resolveWhenEnded);
});
