import { expect, test } from 'vitest';
import { storedLogHeading, describeMissingLog } from '#core/tasks/logs/log-captions.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';

test("if an attempt of a task has no stored log, the dashboard says that the logs shown are from the task's other attempts", () => {
  expect(describeMissingLog(0)).toMatch(/^no log of this attempt is kept/);
  expect(describeMissingLog(3)).toBe("the logs above are from the task's other attempts");
});

test("the dashboard's caption for the log of a crashed task says that its process died, and not that the task was lost", () => {
  const log = { pod: 'py-1', state: 'Lost', startTime: '2020-01-01T00:00:00Z' } as TaskLogFields;
  expect(storedLogHeading(log)).toMatch(/in py-1 and ended when its process or thread died$/);
});
