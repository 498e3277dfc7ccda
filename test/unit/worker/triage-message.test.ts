import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import { markLost, markRequeued } from '#core/celery/headers/redelivery.ts';
import { markUnknownTask } from '#core/celery/headers/unknown-since.ts';
import type { TaskMessageDraft } from '#core/celery/task-message.ts';
import { triageMessage } from '#worker/runtime/intake/triage-message.ts';

const now = Date.UTC(2026, 0, 1);
const tasks = new Map([['known', { name: 'known', inline: false, arity: 0, trackStarted: undefined }]]);

const around = { tasks, isRevoked: (id: string) => id === 'revoked', nowMs: now };

function text(more: Partial<TaskMessageDraft> = {}): string {
  const [argsText, kwargsText] = ['[]' as JsonText, '{}' as JsonText];
  return encodeTaskMessage({ id: 'i', task: 'known', argsText, kwargsText, queue: 'q', deliveryTag: 't', ...more });
}

const stopped = (raw: string): string => markLost(raw, { isDeath: false })!;

const counted = (retries: number, deliveries: number): Partial<TaskMessageDraft> => ({
  headers: new Map([['arpeggio_deliveries', `[${retries}, ${deliveries}]` as JsonText]]),
});

describe('what a worker does with a message that it has taken', () => {
  test.each([
    { why: 'a known task is run', text: text(), want: { todo: 'Run' } },
    {
      why: 'an eta that has come is no matter',
      text: text({ eta: '2025-12-31T23:59:59+00:00' }),
      want: { todo: 'Run' },
    },
    {
      why: 'one that has not is waited for',
      text: text({ eta: '2026-01-01T00:00:02+00:00' }),
      want: { todo: 'Wait', delayMs: 2_000 },
    },
    {
      why: 'an unknown task ends as NotRegistered',
      text: text({ task: 'x' }),
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
    {
      why: 'what expired is not run',
      text: text({ expires: '2026-01-01T00:00:00+00:00' }),
      want: { todo: 'End', outcome: { kind: 'Revoked' } },
    },
    { why: 'what expires later is', text: text({ expires: '2026-01-01T00:00:01+00:00' }), want: { todo: 'Run' } },
    {
      why: 'expired counts before an eta',
      text: text({ eta: '2027-01-01T00:00:00Z', expires: '2025-01-01T00:00:00Z' }),
      want: { todo: 'End' },
    },
    { why: 'what two workers died with is tried', text: text(counted(0, 2)), want: { todo: 'Run' } },
    {
      why: 'what three died with is not',
      text: text(counted(0, 3)),
      want: { todo: 'End', outcome: { kind: 'Poisonous', deaths: 3 } },
    },
    {
      why: 'what workers took with them that were asked to go is tried again, however often',
      text: stopped(stopped(stopped(stopped(text())))),
      want: { todo: 'Run', message: { redelivered: true } },
    },
    {
      why: 'but not what shall fail when it was lost',
      text: stopped(text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) })),
      want: { todo: 'End', outcome: { kind: 'Lost' } },
    },
    {
      why: 'what its task put back is tried again, though it may not run again once it was lost',
      text: markRequeued(text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) }))!,
      want: { todo: 'Run', message: { redelivered: true } },
    },
    {
      why: 'what its task put back is no more often lost than before',
      text: markRequeued(markLost(text(counted(0, 1)), { isDeath: true })!)!,
      want: {
        todo: 'Run',
        message: {
          headers: new Map([
            ['arpeggio_deliveries', '[0,2]'],
            ['arpeggio_deaths', '[0,2]'],
          ]),
        },
      },
    },
    {
      why: 'what shall fail when it was lost is not tried a second time',
      text: text({ headers: new Map([...(counted(0, 1).headers ?? []), ['arpeggio_on_lost', '"Fail"' as JsonText]]) }),
      want: { todo: 'End', outcome: { kind: 'Lost' } },
    },
    {
      why: 'and runs the first time',
      text: text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) }),
      want: { todo: 'Run' },
    },
    { why: 'a retry counts afresh', text: text({ ...counted(0, 3), retries: 1 }), want: { todo: 'Run' } },
    { why: 'an errback carrier is carried', text: text({ task: 'celery.chord_unlock' }), want: { todo: 'Carry' } },
    {
      why: 'a revoked task is not run, be it due or not',
      text: text({ id: 'revoked', eta: '2027-01-01T00:00:00Z' }),
      want: { todo: 'End', outcome: { kind: 'Revoked', reason: 'revoked' } },
    },
    { why: "Celery's map is run", text: text({ task: 'celery.starmap' }), want: { todo: 'Run' } },
    {
      why: "Celery's accumulate gives its arguments",
      text: text({ task: 'celery.accumulate', argsText: '[[1.0, 2], 3]' as JsonText }),
      want: { todo: 'End', outcome: { kind: 'Succeeded', resultText: '[[1.0, 2], 3]' } },
    },
    {
      why: 'or one of them',
      text: text({
        task: 'celery.accumulate',
        argsText: '[[1.0, 2], 3]' as JsonText,
        kwargsText: '{"index": 0}' as JsonText,
      }),
      want: { todo: 'End', outcome: { kind: 'Succeeded', resultText: '[1.0, 2]' } },
    },
    { why: 'what is no message is put aside', text: 'x', want: { todo: 'Bury', error: { code: 'NotJson' } } },
  ])('$why', ({ text, want }) => expect(triageMessage({ text }, around)).toMatchObject(want));
});

test('a message that was taken back after all is not run', () => {
  expect(triageMessage({ text: text(), isWithdrawn: true }, around)).toMatchObject({
    todo: 'End',
    outcome: { kind: 'Revoked', reason: 'revoked' },
  });
});

describe('what a worker does with a task that it does not know', () => {
  const passedOn = (forMs: number): string => markUnknownTask(text({ task: 'new' }), now - forMs);
  const map = text({ task: 'celery.map', kwargsText: '{"task": {"task": "new"}, "it": [1]}' as JsonText });
  test.each([
    {
      why: 'waits while it is being found out',
      text: text({ task: 'new' }),
      place: undefined,
      want: { todo: 'Wait', delayMs: 250 },
    },
    { why: 'longer each time', text: passedOn(8_000), place: undefined, want: { todo: 'Wait', delayMs: 1_000 } },
    { why: 'but never long', text: passedOn(500_000), place: undefined, want: { todo: 'Wait', delayMs: 2_000 } },
    { why: 'passes it on to others', text: text({ task: 'new' }), place: 'Elsewhere', want: { todo: 'PassOn' } },
    { why: 'also what a map calls', text: map, place: 'Elsewhere', want: { todo: 'PassOn' } },
    {
      why: 'ends it where nobody knows it',
      text: passedOn(10),
      place: 'Nowhere',
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
    { why: 'lets a map say so itself', text: map, place: 'Nowhere', want: { todo: 'Run' } },
    {
      why: 'ends it after ten minutes',
      text: passedOn(600_001),
      place: 'Elsewhere',
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
  ] as const)('$why', ({ text, place, want }) =>
    expect(triageMessage({ text }, { ...around, placeOf: () => place })).toMatchObject(want),
  );

  test('what was passed on is as it was, no redelivery, and keeps the time of the first', () => {
    const once = passedOn(5_000);
    expect(markUnknownTask(once, now)).toBe(once);
    const received = triageMessage({ text: once.replace('"new"', '"known"') }, around);
    expect(received).toMatchObject({ todo: 'Run', message: { redelivered: false, priority: 0 } });
  });
});
