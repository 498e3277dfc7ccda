import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { planVersion } from '#core/runs/canvas/plan.ts';
import type { Cancelled } from '#core/runs/workflow/state/advance.ts';
import { encodeSlot } from '#core/runs/workflow/state/slots.ts';
import { ResultLost } from '#core/runs/workflow/state/value-errors.ts';
import type { Task } from '../../tools/simulation/canvas/canvas.ts';
import { Aftermath } from '../../tools/simulation/oracle/aftermath.ts';
import type { EndedRun } from '../../tools/simulation/oracle/ended-runs/ended-run.ts';
import { Findings } from '../../tools/simulation/oracle/findings.ts';
import { checkRun } from '../../tools/simulation/oracle/ended-runs/check-run.ts';
import { WorkflowCase } from '../../tools/simulation/oracle/workflow-case.ts';

const task: Task = {
  kind: 'task',
  task: 't1',
  args: [],
  kwargs: '{}',
  immutable: false,
  outcomes: ['succeeds'],
  result: '1',
  link: [],
  linkError: [],
};

/** A run whose one task returned 1. */
function endedRun({ cancelled, losses, kept }: { cancelled: Cancelled; losses: number; kept?: string }): EndedRun {
  const workflow = new WorkflowCase({ root: task, finally: [] });
  workflow.key = 'team/w0';
  const place = { step: 0, member: 0, round: 0, attempt: 0 };
  workflow.executions.push({ ...place, task: 't1', args: [], kwargs: '{}', succeeded: true, text: '1' });
  workflow.sent.push({ ...place, queue: 'default', change: 1, losses: 0, atMs: 0, isAfterFault: true });
  const head = {
    uid: '',
    rev: 1,
    round: 0,
    roundsAt: [],
    retried: 0,
    planVersion,
    digest: '',
    cancelled,
    begunAtMs: 0,
  };
  const slots = encodeSlot({ state: 'Succeeded', lost: 0, carried: false, attempt: 0, atTicks: 0 });
  const texts = new Map(kept === undefined ? [] : [[0, kept as JsonText]]);
  const stored = { head, slots, kept: texts, maps: new Map(), backlogCounts: new Map(), outbox: [] };
  const calm = {
    aftermath: new Aftermath([], () => 0),
    hasOutbox: false,
    latencyMs: 1,
    slowCallsAtMs: [],
    lostCalls: [],
    queuesKnownAtMs: -Infinity,
    cases: [workflow],
    findings: new Findings(),
  };
  return { workflow, run: { uid: '', run48: '' }, stored, losses, ...calm };
}

describe("the simulation's check of a succeeded run's result", () => {
  test('accepts a missing result if Redis lost it and the run was cancelled', () => {
    expect(checkRun(endedRun({ cancelled: 'Cancelled', losses: 1 }))).toBe('Succeeded');
  });

  test.each([
    { why: 'Redis forgot nothing', cancelled: 'Cancelled', losses: 0 },
    { why: 'its task could run again', cancelled: '', losses: 1 },
  ] as const)('reports a missing result as a violation when $why', ({ cancelled, losses }) => {
    expect(() => checkRun(endedRun({ cancelled, losses }))).toThrow(ResultLost);
  });

  test('requires the value that the task returned, even after a data loss and a cancel', () => {
    expect(checkRun(endedRun({ cancelled: 'Cancelled', losses: 1, kept: '1' }))).toBe('Succeeded');
    expect(() => checkRun(endedRun({ cancelled: 'Cancelled', losses: 1, kept: '2' }))).toThrow('P4');
  });
});
