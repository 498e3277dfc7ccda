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
  const argsText = '[]' as JsonText;
  const kwargsText = '{}' as JsonText;
  return encodeTaskMessage({ id: 'i', task: 'known', argsText, kwargsText, queue: 'q', deliveryTag: 't', ...more });
}

const stopped = (raw: string): string => markLost(raw, { isDeath: false })!;

const counted = (retries: number, deliveries: number): Partial<TaskMessageDraft> => ({
  headers: new Map([['arpeggio_deliveries', `[${retries}, ${deliveries}]` as JsonText]]),
});

describe('when a worker has taken a message from the broker', () => {
  test.each([
    { why: 'a known task is run', text: text(), want: { todo: 'Run' } },
    {
      why: 'a task whose eta has passed is run',
      text: text({ eta: '2025-12-31T23:59:59+00:00' }),
      want: { todo: 'Run' },
    },
    {
      why: 'a task with a future eta waits',
      text: text({ eta: '2026-01-01T00:00:02+00:00' }),
      want: { todo: 'Wait', delayMs: 2_000 },
    },
    {
      why: 'an unknown task ends as NotRegistered',
      text: text({ task: 'x' }),
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
    {
      why: 'an expired task is not run',
      text: text({ expires: '2026-01-01T00:00:00+00:00' }),
      want: { todo: 'End', outcome: { kind: 'Revoked' } },
    },
    {
      why: 'a task that expires later is run',
      text: text({ expires: '2026-01-01T00:00:01+00:00' }),
      want: { todo: 'Run' },
    },
    {
      why: 'expiry takes precedence over an eta',
      text: text({ eta: '2027-01-01T00:00:00Z', expires: '2025-01-01T00:00:00Z' }),
      want: { todo: 'End' },
    },
    { why: 'a task with which two workers died is run', text: text(counted(0, 2)), want: { todo: 'Run' } },
    {
      why: 'a task with which three workers died is not run',
      text: text(counted(0, 3)),
      want: { todo: 'End', outcome: { kind: 'Poisonous', deaths: 3 } },
    },
    {
      why: 'a task whose workers were stopped on purpose is run again, however often',
      text: stopped(stopped(stopped(stopped(text())))),
      want: { todo: 'Run', message: { redelivered: true } },
    },
    {
      why: 'a task that must fail when lost is not run again after its worker was stopped',
      text: stopped(text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) })),
      want: { todo: 'End', outcome: { kind: 'Lost' } },
    },
    {
      why: 'a task that requeued itself is run again, even if it must fail when lost',
      text: markRequeued(text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) }))!,
      want: { todo: 'Run', message: { redelivered: true } },
    },
    {
      why: 'a task that requeued itself does not count as lost once more',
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
      why: 'a task that must fail when lost is not run a second time',
      text: text({ headers: new Map([...(counted(0, 1).headers ?? []), ['arpeggio_on_lost', '"Fail"' as JsonText]]) }),
      want: { todo: 'End', outcome: { kind: 'Lost' } },
    },
    {
      why: 'a task that must fail when lost is run the first time',
      text: text({ headers: new Map([['arpeggio_on_lost', '"Fail"' as JsonText]]) }),
      want: { todo: 'Run' },
    },
    {
      why: 'a retry resets the count of worker deaths',
      text: text({ ...counted(0, 3), retries: 1 }),
      want: { todo: 'Run' },
    },
    { why: 'a carrier calls its errback', text: text({ task: 'celery.chord_unlock' }), want: { todo: 'Carry' } },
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
      why: "Celery's accumulate can give just one of its arguments",
      text: text({
        task: 'celery.accumulate',
        argsText: '[[1.0, 2], 3]' as JsonText,
        kwargsText: '{"index": 0}' as JsonText,
      }),
      want: { todo: 'End', outcome: { kind: 'Succeeded', resultText: '[1.0, 2]' } },
    },
    { why: 'a malformed message is set aside', text: 'x', want: { todo: 'Bury', error: { code: 'NotJson' } } },
  ])('it runs the task only if that is valid, due and still allowed to run: $why', ({ text, want }) =>
    expect(triageMessage({ queue: 'q', text }, around)).toMatchObject(want),
  );
});

test('a task that was revoked in the meantime ends as revoked, without running', () => {
  expect(triageMessage({ queue: 'q', text: text(), isWithdrawn: true }, around)).toMatchObject({
    todo: 'End',
    outcome: { kind: 'Revoked', reason: 'revoked' },
  });
});

describe('when a worker takes a message for a task that it does not have registered', () => {
  const passedOn = (forMs: number): string => markUnknownTask(text({ task: 'new' }), now - forMs);
  const map = text({ task: 'celery.map', kwargsText: '{"task": {"task": "new"}, "it": [1]}' as JsonText });
  test.each([
    {
      why: 'it waits while other workers are asked',
      text: text({ task: 'new' }),
      place: undefined,
      want: { todo: 'Wait', delayMs: 250 },
    },
    {
      why: 'it waits longer the longer the message has been forwarded',
      text: passedOn(8_000),
      place: undefined,
      want: { todo: 'Wait', delayMs: 1_000 },
    },
    {
      why: 'it waits at most two seconds',
      text: passedOn(500_000),
      place: undefined,
      want: { todo: 'Wait', delayMs: 2_000 },
    },
    {
      why: 'it forwards the message to workers that know the task',
      text: text({ task: 'new' }),
      place: 'Elsewhere',
      want: { todo: 'PassOn' },
    },
    { why: 'it forwards a map of that task too', text: map, place: 'Elsewhere', want: { todo: 'PassOn' } },
    {
      why: 'it fails the task if no worker knows it',
      text: passedOn(10),
      place: 'Nowhere',
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
    {
      why: 'it runs a map of that task, which reports the failure itself',
      text: map,
      place: 'Nowhere',
      want: { todo: 'Run' },
    },
    {
      why: 'it fails the task after ten minutes of forwarding',
      text: passedOn(600_001),
      place: 'Elsewhere',
      want: { todo: 'End', outcome: { kind: 'NotRegistered' } },
    },
  ] as const)(
    'it passes the message on if other workers know the task, and otherwise fails the task: $why',
    ({ text, place, want }) =>
      expect(triageMessage({ queue: 'q', text }, { ...around, placeOf: () => place })).toMatchObject(want),
  );

  test('the message that it passes on to other workers keeps the time of its first forwarding, and does not count as redelivered', () => {
    const once = passedOn(5_000);
    expect(markUnknownTask(once, now)).toBe(once);
    const received = triageMessage({ queue: 'q', text: once.replace('"new"', '"known"') }, around);
    expect(received).toMatchObject({ todo: 'Run', message: { redelivered: false, priority: 0 } });
  });
});
