import { expect, test } from 'vitest';
import { Coverage } from '../../tools/simulation/oracle/coverage.ts';
import { TurnJudge, type TurnTaken } from '../../tools/simulation/oracle/turn-judge.ts';

/** A change of a run of which more is held back. It has only what the judge reads. */
function turn(uid: string, request: object): TurnTaken {
  return {
    workflow: { uid, key: uid, canvas: {} },
    request: { publishes: [], records: [], ...request },
    after: { ledger: new Map([['q', 1]]), head: { cancelled: '' } },
    ...{ nowMs: 0, latencyMs: 1 },
  } as unknown as TurnTaken;
}

/** One run sends a hundred tasks, each of which fails in this way, while the other sends none. */
function sendHundred(failure: string): void {
  const judge = new TurnJudge('q', new Coverage());
  judge.took(turn('waiting', {}));
  for (let at = 0; at < 100; at += 1) {
    judge.took(turn('sending', { publishes: [{ at, dispatch: { by: 'Store', destination: { queue: 'q' } } }] }));
    judge.took(turn('sending', { records: [{ at, keep: JSON.stringify({ exc: { exc_type: failure } }) }] }));
  }
}

test('a run whose tasks reach workers may not get far ahead of one that waits', () => {
  expect(() => sendHundred('ValueError')).toThrow('sending is 73 messages ahead of waiting');
});

test('messages that expire in the queue take no turn from another run', () => {
  expect(() => sendHundred('Expired')).not.toThrow();
});
