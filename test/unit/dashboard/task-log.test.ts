import { expect, test } from 'vitest';
import { readLogContainingTask } from '../../../dashboard/page/workflow/logs/pod-log.ts';

test("the last log lines of a task that killed its worker come from the container's log before the restart", async () => {
  const logs = new Map([
    [false, 'starts\ntask-2 begins'],
    [true, 'task-1 begins\ntask-1 uses much memory'],
  ]);
  const read = (isPrevious: boolean): Promise<string> => Promise.resolve(logs.get(isPrevious) ?? '');
  expect(await readLogContainingTask(read, 'task-2')).toContain('starts');
  expect(await readLogContainingTask(read, 'task-1')).toContain('much memory');
  expect(await readLogContainingTask(read, 'task-3')).toContain('starts');
  const neverRestarted = (isPrevious: boolean): Promise<string> =>
    isPrevious ? Promise.reject(new Error('previous terminated container not found')) : read(false);
  expect(await readLogContainingTask(neverRestarted, 'task-1')).toContain('starts');
});
