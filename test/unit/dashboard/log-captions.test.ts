import { expect, test } from 'vitest';
import { storedLogHeading, describeMissingLog } from '#core/logs/log-captions.ts';
import type { TaskLogFields } from '#core/resources/queue-contents/task-log.ts';

test('the page does not claim that no log is kept when it shows the logs of other attempts', () => {
  expect(describeMissingLog(0)).toMatch(/^no log of this attempt is kept/);
  expect(describeMissingLog(3)).toBe("the logs above are from the task's other attempts");
});

test("the caption of a crashed process's log does not call the attempt lost, since it may have failed", () => {
  const log = { pod: 'py-1', state: 'Lost', startTime: '2020-01-01T00:00:00Z' } as TaskLogFields;
  expect(storedLogHeading(log)).toMatch(/in py-1 and ended when its process or thread died$/);
});
