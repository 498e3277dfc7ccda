import { expect, test } from 'vitest';
import { toRaisedError } from '#worker/tasks/errors/to-celery-exception.ts';
import { isHardStop, stopError } from '#worker/tasks/errors/stop-error.ts';

test('a soft time limit error that a task rethrows is reported by its name, without stack frames of the worker', () => {
  const reason = stopError('SoftTimeLimitExceeded');
  expect(isHardStop(reason)).toBe(false);
  expect(toRaisedError(reason, 'tasks')).toEqual({
    exception: {
      type: 'SoftTimeLimitExceeded',
      messageText: '["the soft time limit was exceeded"]',
      module: 'billiard.exceptions',
      bases: [],
    },
    traceback: 'SoftTimeLimitExceeded: the soft time limit was exceeded',
  });
});
