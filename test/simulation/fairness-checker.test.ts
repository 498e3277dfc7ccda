import { expect, test } from 'vitest';
import { Coverage } from '../../tools/simulation/oracle/coverage.ts';
import { Findings } from '../../tools/simulation/oracle/findings.ts';
import { FairnessChecker, type FairnessSample } from '../../tools/simulation/oracle/runs/fairness-checker.ts';

/** A change of a run of which more is held back. It has only what the judge reads. */
function turn(uid: string, nowMs: number, request: object): FairnessSample {
  return {
    workflow: { uid, key: uid, canvas: {}, resumedAtMs: -Infinity },
    request: { publishes: [], records: [], ...request },
    after: { backlogCounts: new Map([['q', 1]]), head: { cancelled: '' } },
    nowMs,
    latencyMs: 1,
    isFaultFree: true,
  } as unknown as FairnessSample;
}

/** One run sends a hundred tasks, each of which fails in this way after this time, while the other sends none. */
function sendHundred(failure: string, afterMs: number): void {
  const judge = new FairnessChecker('q', { coverage: new Coverage(), findings: new Findings() });
  judge.onRunChanged(turn('waiting', 0, {}));
  for (let at = 0; at < 100; at += 1) {
    judge.onRunChanged(
      turn('sending', at * afterMs, { publishes: [{ at, dispatch: { by: 'Store', destination: { queue: 'q' } } }] }),
    );
    judge.onRunChanged(
      turn('sending', (at + 1) * afterMs, { records: [{ at, keep: JSON.stringify({ exc: { exc_type: failure } }) }] }),
    );
  }
}

test.each([
  { why: 'reach workers', failure: 'ValueError', afterMs: 1 },
  { why: 'hold places in the queue until they expire', failure: 'Expired', afterMs: 100 },
])(
  "the simulation reports unfair scheduling when one run sends far more messages than a waiting run (the sender's tasks $why)",
  ({ failure, afterMs }) => {
    expect(() => sendHundred(failure, afterMs)).toThrow('sending is 73 messages ahead of waiting');
  },
);

test('the simulation does not report unfair scheduling for a run that sends many messages if those messages expire immediately', () => {
  expect(() => sendHundred('Expired', 1)).not.toThrow();
});
