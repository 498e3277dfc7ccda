import { describe, expect, test } from 'vitest';
import { endNeverStarted } from '#core/runs/workflow/status/never-started.ts';

const why = { reason: 'NoQueue', message: 'spec: no TaskQueue takes task add' } as const;

describe('a Workflow that cannot start, for example because no queue takes its task,', () => {
  test.each([
    ['goes on waiting', { cancel: false, ageMs: 1e9 }, undefined],
    [
      'goes on waiting while its deadline has not passed',
      { cancel: false, deadlineMs: 5_000, ageMs: 4_999 },
      undefined,
    ],
    [
      'ends when it is cancelled',
      { cancel: true, ageMs: 0 },
      ['Cancelled', 'the Workflow was cancelled before it could start'],
    ],
    [
      'ends when its deadline has passed since it was created',
      { cancel: false, deadlineMs: 5_000, ageMs: 5_000 },
      ['DeadlineExceeded', "the Workflow's deadline of 5s passed before it could start"],
    ],
  ])('waits until it is cancelled or its deadline passes: it %s', (_, asked, expected) => {
    const end = endNeverStarted({ why, ...asked });
    const message = `${expected?.[1]}, and no handler was called: NoQueue: spec: no TaskQueue takes task add`;
    expect(end).toEqual(expected === undefined ? undefined : { status: 'False', reason: expected[0], message });
  });

  test.each(['Pending', 'ConnectionNotReady'] as const)(
    'keeps waiting while its connection is not ready, even if it is cancelled or past its deadline: %s',
    (reason) => {
      const away = { reason, message: 'connection arpeggio: no answer' };
      expect(endNeverStarted({ why: away, cancel: true, deadlineMs: 1, ageMs: 2 })).toBeUndefined();
    },
  );
});
