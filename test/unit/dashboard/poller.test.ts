import { expect, test } from 'vitest';
import { Poller } from '../../../dashboard/page/connection/poller.ts';

test('the dashboard polls a slow server one request at a time, and merges all refreshes requested meanwhile into one more request', async () => {
  const answers: ((value: number) => void)[] = [];
  const heard: number[] = [];
  const reading = new Poller(() => new Promise<number>((resolve) => answers.push(resolve)), {
    done: (value) => heard.push(value),
    failed: () => undefined,
  });
  for (let times = 0; times < 5; times += 1) reading.refresh();
  expect(answers).toHaveLength(1);
  answers[0]?.(1);
  await expect.poll(() => answers.length).toBe(2);
  answers[1]?.(2);
  await expect.poll(() => heard).toEqual([1, 2]);
  expect(answers).toHaveLength(2);
});

test('the dashboard ignores a response that arrives after polling was stopped', async () => {
  const heard: unknown[] = [];
  const reading = new Poller(() => Promise.reject(new Error('late')), {
    done: (value) => heard.push(value),
    failed: (error) => heard.push(error),
  });
  reading.refresh();
  reading.stop();
  await Promise.resolve();
  await Promise.resolve();
  expect(heard).toEqual([]);
});

test('after a response that took 3 s, the dashboard waits 12 s before it polls again, unless a refresh is requested', async () => {
  let nowMs = 0;
  let readings = 0;
  const heard: number[] = [];
  const read = (): Promise<number> => {
    nowMs += 3_000;
    return Promise.resolve((readings += 1));
  };
  const reading = new Poller(read, { done: (value) => heard.push(value), failed: () => undefined }, () => nowMs);
  reading.refreshIfDue();
  await expect.poll(() => heard).toEqual([1]);
  nowMs += 11_000;
  reading.refreshIfDue();
  expect(readings).toBe(1);
  nowMs += 1_000;
  reading.refreshIfDue();
  await expect.poll(() => heard).toEqual([1, 2]);
  reading.refresh();
  expect(readings).toBe(3);
});
