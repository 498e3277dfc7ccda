import { describe, expect, test } from 'vitest';
import { checkOutcomes, type ObservedWorkflow } from '../../../tools/endurance/check-outcomes.ts';
import { parseTaskLog } from '../../../tools/endurance/task-log.ts';

const healthy: ObservedWorkflow = { name: 'w', isHealthy: true, outcome: 'Succeeded', tasks: ['w/1'] };

describe("the endurance test's check of Workflow outcomes", () => {
  test.each<{ why: string; workflow?: Partial<ObservedWorkflow>; lines?: string[]; ended?: string[]; fault?: RegExp }>([
    { why: 'passes the check if every task ended on its first call' },
    {
      why: 'may run a task again whose pod ended',
      lines: ['began w/1 a', 'began w/1 b', 'ended w/1 b'],
      ended: ['a'],
    },
    {
      why: 'may not run a task again whose pod lived on',
      lines: ['began w/1 a', 'began w/1 b', 'ended w/1 b'],
      ended: ['b'],
      fault: /ran again although a lived on/,
    },
    { why: 'may not lose a task', lines: ['began w/1 a'], fault: /is lost: it began 1 times/ },
    { why: 'has to end', workflow: { outcome: undefined } as never, fault: /w did not end/ },
    { why: 'may not fail a healthy task', workflow: { outcome: 'Failed', message: 'Poison' }, fault: /failed: Poison/ },
    {
      why: 'has to give up a task that kills its workers',
      workflow: { isHealthy: false },
      fault: /kills its workers and succeeded/,
    },
  ])(
    "passes a Workflow only if its outcome and its tasks' executions are correct: a Workflow $why",
    ({ workflow, lines = ['began w/1 a', 'ended w/1 a'], ended = [], fault }) => {
      const seen = { workflows: [{ ...healthy, ...workflow }], marks: parseTaskLog(lines), endedPods: new Set(ended) };
      const { faults, tasks } = checkOutcomes(seen);
      expect(tasks).toBe(1);
      if (fault === undefined) expect(faults).toEqual([]);
      else expect(faults).toEqual([expect.stringMatching(fault)]);
    },
  );

  test('counts how many times a task ran again because its pod was terminated', () => {
    const marks = parseTaskLog(['began w/1 a', 'began w/1 a', 'began w/1 b', 'ended w/1 b', 'odd']);
    expect(checkOutcomes({ workflows: [healthy], marks, endedPods: new Set(['a']) }).explainedRuns).toBe(2);
  });
});
