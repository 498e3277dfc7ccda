/* When a worker polls a unique call, and which states it copies. */
import { expect, test, vi } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { uniqueHeader } from '#core/celery/headers/merged-call.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { stateCopiesOf } from '#core/tasks/execution/state-copies.ts';
import { PrimaryWatcher, type PrimaryWatcherPorts } from '../../../worker-image/runtime/primary-watcher.ts';
import { ManualClock } from '../../support/fixtures/manual-clock.ts';

const message = { id: 'one', headers: new Map([[uniqueHeader, '"abc q"' as JsonText]]) } as unknown as TaskMessage;

test.each([
  ['ends within a second', { mayRunAgain: false }, 0],
  ['waits for its retry', { mayRunAgain: true }, 1],
])(
  'a worker polls Redis about a `unique` call that it ran only while the call may run again: the call %s (%j, polls: %i)',
  async (_name, end, polls) => {
    const clock = new ManualClock();
    const pollPrimary = vi.fn<() => unknown>(() => Promise.resolve({ status: 'Away' }));
    let nowMs = 0;
    const ports = { primaries: { pollPrimary }, nowMs: () => nowMs, after: clock.after.bind(clock) };
    const watcher = new PrimaryWatcher(ports as unknown as PrimaryWatcherPorts);
    watcher.began(message);
    nowMs = 900;
    await clock.advance(900);
    watcher.ended(message, end);
    nowMs = 1_900;
    await clock.advance(1_000);
    expect(pollPrimary).toHaveBeenCalledTimes(polls);
  },
);

const stored = (status: string, result: unknown = null, more = {}): string =>
  JSON.stringify({ status, result, ...more });

test.each([
  ['progress', stored('PROGRESS', 4), undefined, [['PROGRESS', 4]]],
  ['only the name of a long state', stored('PROGRESS', 'x'.repeat(40_000)), undefined, [['PROGRESS', null]]],
  ["no copy of an earlier primary's state", stored('P', 4, { merged_into: 'old' }), undefined, [['PENDING', null]]],
  ['no final state', stored('SUCCESS', 4), undefined, []],
  ['nothing after it was revoked', stored('PROGRESS', 4), stored('REVOKED'), []],
])(
  'a duplicate call that `unique` merged shows the intermediate states of the call that actually runs: it gets %s',
  (_name, survivor, text, expected) => {
    const copies = stateCopiesOf({ id: 'one', text: survivor }, [{ id: 'two', text, isRevoked: false }], 0);
    expect(copies.map((copy) => Object.values(JSON.parse(copy.text) as Record<string, unknown>).slice(0, 2))).toEqual(
      expected,
    );
  },
);
