import { describe, expect, test } from 'vitest';
import { encodeFailure, engineFailure } from '#core/runs/workflow/state/failure.ts';
import { summarise } from '#core/runs/workflow/status/summary.ts';
import { verdictOf } from '#core/runs/workflow/status/verdict.ts';
import type { Cancelled } from '#core/runs/workflow/state/advance.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

const identity = { uid: 'aaaaaaaa-bbbb-4000-8000-000000000000', run48: 'aaaaaaaabbbb', round: 0, roundsAt: [] };
const ok: MemberState = { state: 'Succeeded', kept: '1' };
const gone: MemberState = { state: 'Cancelled', kept: encodeFailure(engineFailure('Cancelled', 'asked to stop')) };

const stopped: MemberState = { state: 'Cancelled', kept: encodeFailure(engineFailure('Unstoppable', 'it went on')) };

interface Case {
  readonly why: string;
  readonly became: Readonly<Record<string, readonly MemberState[]>>;
  readonly cancelled?: Cancelled;
  readonly deadlineMs?: number;
  readonly round?: number;
  readonly roundAtMs?: number;
  readonly says: string;
}

function said(spec: object, { became, cancelled = '', ...times }: Case): string {
  const view = aRunView(spec, became, { cancelled });
  const summary = summarise(identity, view, new Map());
  const { reason, message } = verdictOf({
    evaluation: view.evaluation,
    summary,
    cancelled,
    suspended: false,
    ...times,
  });
  return `${reason}: ${message}`;
}

describe('the status condition of a Workflow', () => {
  const chain = [{ task: 'a' }, { task: 'b' }, { task: 'c' }];

  test.each<Case>([
    { why: 'that is in progress', became: { a: [ok], b: [{ state: 'Running' }] }, says: 'Running: 1 of 3 tasks done' },
    {
      why: 'that is cancelled, and waits for its running tasks',
      became: { a: [ok], b: [{ state: 'Running' }] },
      cancelled: 'Cancelled',
      says: 'Cancelling: 1 of 3 tasks done; spec.cancel is true, so running tasks were asked to stop: 1 task',
    },
    {
      why: 'that was cancelled',
      became: { a: [ok], b: [gone] },
      cancelled: 'Cancelled',
      says: 'Cancelled: 1 of 3 tasks had succeeded when the run was cancelled, while spec.chain[1]: task b was waiting for a worker',
    },
    {
      why: 'whose deadline passed',
      became: { a: [stopped] },
      cancelled: 'DeadlineExceeded',
      deadlineMs: 5_000,
      says: "DeadlineExceeded: 0 of 3 tasks had succeeded when the run's deadline of 5s passed, while spec.chain[0]: task a was running",
    },
    {
      why: 'whose deadline passed in a further round',
      became: { a: [ok], b: [stopped] },
      cancelled: 'DeadlineExceeded',
      deadlineMs: 90_000,
      round: 1,
      roundAtMs: 60_000,
      says: "DeadlineExceeded: 1 of 3 tasks had succeeded when the run's deadline of 1m30s passed, while spec.chain[1]: task b was running",
    },
    {
      why: 'whose deadline had passed before a further round began',
      became: { a: [ok] },
      cancelled: 'DeadlineExceeded',
      deadlineMs: 60_000,
      round: 1,
      roundAtMs: 60_000,
      says: "DeadlineExceeded: 1 of 3 tasks had succeeded when retry round 1 started, but the run's deadline of 1m, measured from startedAt, had already passed: increase or remove spec.deadline and increase spec.retryFailed in the same update",
    },
    {
      why: 'that succeeded',
      became: { a: [ok], b: [ok], c: [ok] },
      says: 'Succeeded: 3 of 3 tasks succeeded',
    },
    {
      why: 'that succeeded, though its clean-up failed',
      became: { a: [ok], b: [ok], c: [ok], clean: [{ state: 'Failed', kept: gone.kept ?? '' }] },
      says: 'Succeeded: 3 of 3 tasks succeeded; spec.finally[0]: task clean failed with Cancelled',
    },
  ])('has the right reason and message for a run $why', (row) => {
    expect(said('clean' in row.became ? { chain, finally: [{ task: 'clean' }] } : { chain }, row)).toBe(row.says);
  });
});
