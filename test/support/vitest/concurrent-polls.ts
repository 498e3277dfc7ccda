// Vitest setup file that makes the global `expect.poll` work in concurrent tests. Vitest knows only one current test and
// forgets it when any test ends, so a later poll would throw or not, depending on which test happens to finish first.
import { AsyncLocalStorage } from 'node:async_hooks';
import { afterAll, aroundEach, expect, type RunnerTask, type TestContext } from 'vitest';

const concurrentTest = new AsyncLocalStorage<TestContext>();
const { poll } = expect;

expect.poll = (...args) => (concurrentTest.getStore()?.expect.poll ?? poll)(...args);
aroundEach((runTest, context) => (isConcurrent(context.task) ? concurrentTest.run(context, runTest) : runTest()));

// Files may share a process, and each runs this one again.
afterAll(() => {
  expect.poll = poll;
});

function isConcurrent({ concurrent, suite }: Pick<RunnerTask, 'concurrent' | 'suite'>): boolean {
  return concurrent === true || (suite !== undefined && isConcurrent(suite));
}
