import { expect, test } from 'vitest';
import { withoutRepeatedTraceback } from '../../../dashboard/page/workflow/logs/repeated-traceback.ts';

const traceback = (error: string) =>
  `Traceback (most recent call last):\n  File "/app/tasks.py", line 3, in f\n${error}`;
const caught = `[2027-01-01 10:00:00,000: ERROR/ForkPoolWorker-1] shop.f[7]: first try\n${traceback('ValueError: no')}`;
const raised = "[2027-01-01 10:00:01,000: ERROR/ForkPoolWorker-1] Task shop.f[7] raised unexpected: ValueError('no')";
const log = `${caught}\n${raised}\n${traceback('ValueError: no')}`;

test("the dashboard omits a traceback from a task's log if the page already shows it, and keeps what the task logged itself", () => {
  expect(withoutRepeatedTraceback(log, `${traceback('ValueError: no')}\n`)).toBe(
    `${caught}\n${raised}\n(See the section Traceback.)`,
  );
});

test.each([undefined, traceback('KeyError: 1')])(
  "the dashboard shows a task's log in full if the page shows no traceback or a different one: %j",
  (shown) => {
    expect(withoutRepeatedTraceback(log, shown)).toBe(log);
  },
);
