import { beforeEach, describe, expect, test } from 'vitest';
import type { DeclaredTasksReply } from '#io/brokers/declared-tasks.ts';
import {
  workerReplyTimeoutMs,
  DeclaredTaskOptions,
  type ReadWithOptions,
} from '#operator/canvas-intake/declared-task-options.ts';

/** What was read: the tasks that the workers had not named. */
type Reading = ReadWithOptions<{ readonly undeclared: readonly string[] }> | undefined;

let nowMs = 0;
let answer: DeclaredTasksReply;
let asked: number[];
let options: DeclaredTaskOptions;

beforeEach(() => {
  nowMs = 0;
  asked = [];
  answer = { options: { known: { queue: 'gpu' } }, silent: 1 };
  options = new DeclaredTaskOptions(() => nowMs);
});

const read = (...tasks: readonly string[]): Promise<Reading> =>
  options.readWith(
    (maxAgeMs) => Promise.resolve(asked.push(maxAgeMs)).then(() => answer),
    (given) => ({ undeclared: tasks.filter((task) => !(task in given.options)) }),
  );

describe("while one Celery worker has not reported its tasks' default options, such as their queues", () => {
  test('a canvas starts at once if other workers have reported all its tasks', async () => {
    expect(await read('known')).toEqual({ reading: { undeclared: [] }, silent: 0 });
    expect(asked).toHaveLength(1);
  });

  test('a canvas with a task that no worker has reported waits for the report', async () => {
    expect(await read('known', 'new')).toBeUndefined();
    answer = { options: { ...answer.options, new: {} }, silent: 0 };
    expect(await read('known', 'new')).toEqual({ reading: { undeclared: [] }, silent: 0 });
  });

  test('a canvas with an unreported task waits only until a timeout, and then starts with a note that a worker did not answer', async () => {
    expect(await read('new')).toBeUndefined();
    nowMs = workerReplyTimeoutMs - 1;
    expect(await read('new')).toBeUndefined();
    nowMs = workerReplyTimeoutMs;
    expect(await read('new')).toEqual({ reading: { undeclared: ['new'] }, silent: 1 });
    expect(await read('new', 'newer')).toBeUndefined();
  });
});

test('a canvas does not wait for the default options of a task that no Celery worker has, once all workers have answered', async () => {
  answer = { options: {}, silent: 0 };
  expect(await read('typescript')).toEqual({ reading: { undeclared: ['typescript'] }, silent: 0 });
  // A worker may have started since the answer that was at hand.
  expect(asked[1]).toBeLessThan(asked[0] ?? 0);
});
