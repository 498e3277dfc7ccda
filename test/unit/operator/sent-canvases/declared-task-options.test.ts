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

describe('while a worker has not reported its task options', () => {
  test('a canvas whose tasks are already known is started', async () => {
    expect(await read('known')).toEqual({ reading: { undeclared: [] }, silent: 0 });
    expect(asked).toHaveLength(1);
  });

  test('a canvas with an unknown task waits for the report', async () => {
    expect(await read('known', 'new')).toBeUndefined();
    answer = { options: { ...answer.options, new: {} }, silent: 0 };
    expect(await read('known', 'new')).toEqual({ reading: { undeclared: [] }, silent: 0 });
  });

  test('each task delays canvases only once, and then the silent worker is named', async () => {
    expect(await read('new')).toBeUndefined();
    nowMs = workerReplyTimeoutMs - 1;
    expect(await read('new')).toBeUndefined();
    nowMs = workerReplyTimeoutMs;
    expect(await read('new')).toEqual({ reading: { undeclared: ['new'] }, silent: 1 });
    expect(await read('new', 'newer')).toBeUndefined();
  });
});

test('a task that no worker has is not waited for once all have answered', async () => {
  answer = { options: {}, silent: 0 };
  expect(await read('typescript')).toEqual({ reading: { undeclared: ['typescript'] }, silent: 0 });
  // A worker may have started since the answer that was at hand.
  expect(asked[1]).toBeLessThan(asked[0] ?? 0);
});
