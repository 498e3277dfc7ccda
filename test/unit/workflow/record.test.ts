import { describe, expect, test } from 'vitest';
import type { JsonText } from '#core/base/json-text.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { decide } from '#core/runs/workflow/decide/decide.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { recordOf } from '#core/runs/workflow/decide/task-transitions.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { readSlot, withSlots, type Slot } from '#core/runs/workflow/state/slots.ts';

const plan = planOf(normalise({ chain: [{ task: 'a' }, { task: 'b', immutable: true }] }));
const failure = engineFailure('ResultLost', 'no');
const failureText = `{"exc":${failure.exc},"traceback":null}`;
const chordError = {
  exc: '{"exc_type": "ChordError", "exc_message": ["x"]}' as JsonText,
  traceback: 'null' as JsonText,
};
const json = (text: string): JsonText => text as JsonText;

const at: Slot = { state: 'Published', lost: 0, carried: false, attempt: 2, atTicks: 100 };
const now = 200;
const { resultBytes } = defaultPayloadLimits;
const context = { nowTicks: now, run48: 'aaaaaaaaaaaa', payloadLimits: defaultPayloadLimits };

type Seen = Observation extends infer O
  ? O extends Observation
    ? Omit<O, 'step' | 'member' | 'attempt'>
    : never
  : never;

interface Row {
  readonly why: string;
  readonly slot?: Partial<Slot>;
  readonly attempt?: number;
  readonly seen: Seen;
  /** The slot that is written, where it differs, and the kept text; absent: nothing changes. */
  readonly want?: Partial<Slot> & { readonly keep?: string };
}

function recorded(step: number, { slot = {}, attempt = 2, seen }: Row, payloadLimits = defaultPayloadLimits) {
  const slots = withSlots(new Uint8Array(0), [[step, { ...at, ...slot }]]);
  const state = { ...initialState(0), slots };
  return recordOf(plan, state, { step, member: 0, attempt, ...seen }, { ...context, payloadLimits });
}

describe('a ChordError stored under the task id of an errback, which plain Celery workers call through `celery.chord_unlock`,', () => {
  const withErrback = planOf(normalise({ task: 'a', linkError: [{ task: 'b' }] }));

  test.each([
    { why: 'is its success if Redis lost the record of its carrier', state: 'Waiting', want: 'Succeeded' },
    { why: 'is its failure if it was sent without a carrier', state: 'Published', want: 'Failed' },
  ] as const)(
    'means that the errback failed only if it was sent directly, without `celery.chord_unlock`: the error $why',
    ({ state, want }) => {
      const slots = withSlots(new Uint8Array(0), [[1, { ...at, state }]]);
      const seen = { step: 1, member: 0, attempt: at.attempt, seen: 'Failed', failure: chordError } as const;
      expect(recordOf(withErrback, { ...initialState(0), slots }, seen, context)?.slot.state).toBe(want);
    },
  );
});

describe('from what workers report about a task, the operator records', () => {
  const success: Seen = { seen: 'Succeeded', result: json('1.0') };
  const failed: Seen = { seen: 'Failed', failure };
  const lost: Seen = { seen: 'Lost', failure };
  test.each<Row>([
    { why: 'its start', seen: { seen: 'Started' }, want: { state: 'Running' } },
    { why: 'a repeated start', slot: { state: 'Running' }, seen: { seen: 'Started' }, want: { state: 'Running' } },
    { why: 'not the start of an older attempt', attempt: 1, seen: { seen: 'Started' } },
    { why: 'its retry', slot: { state: 'Running' }, seen: { seen: 'Retrying' }, want: { state: 'Retrying' } },
    { why: 'its success', seen: success, want: { state: 'Succeeded' } },
    { why: 'the success of an older attempt', attempt: 0, seen: success, want: { state: 'Succeeded' } },
    { why: 'the success of an unknown attempt', attempt: 9, seen: success, want: { state: 'Succeeded' } },
    {
      why: 'a success although nothing was sent',
      slot: { state: 'Waiting' },
      seen: success,
      want: { state: 'Succeeded' },
    },
    { why: 'its failure', seen: failed, want: { state: 'Failed', keep: failureText } },
    { why: 'not the failure of an older attempt', attempt: 1, seen: failed },
    { why: 'not the failure of an attempt that is newer than any known', attempt: 3, seen: failed },
    { why: 'its revocation', seen: { seen: 'Revoked', failure }, want: { state: 'Cancelled', keep: failureText } },
    {
      why: 'its loss, so that it is sent again as a new attempt',
      seen: lost,
      want: { state: 'Waiting', lost: 1, attempt: 3 },
    },
    {
      why: 'the last loss within the limit',
      slot: { lost: 2 },
      seen: lost,
      want: { state: 'Waiting', lost: 3, attempt: 3 },
    },
    {
      why: "a loss beyond the limit as the task's end",
      slot: { lost: 3 },
      seen: lost,
      want: { state: 'Lost', lost: 3, keep: failureText },
    },
    { why: 'not the loss of an older attempt', attempt: 1, seen: lost },
    { why: 'no second outcome', slot: { state: 'Succeeded' }, seen: failed },
    { why: 'no success after a failure', slot: { state: 'Failed' }, seen: success },
    { why: 'no success after it was given up', slot: { state: 'Lost' }, seen: success },
    {
      why: 'a ChordError of a carried errback as done',
      slot: { carried: true },
      seen: { seen: 'Failed', failure: chordError },
      want: { state: 'Succeeded', carried: true },
    },
    {
      why: 'any other failure of a carried errback as a failure',
      slot: { carried: true },
      seen: failed,
      want: { state: 'Failed', carried: true, keep: failureText },
    },
    {
      why: 'a ChordError of a task without a carrier as a failure',
      seen: { seen: 'Failed', failure: chordError },
      want: { state: 'Failed', keep: `{"exc":${chordError.exc},"traceback":null}` },
    },
  ])("the task's new state, unless the report is outdated: it records $why", (row) => {
    const got = recorded(2, row);
    if (row.want === undefined) {
      expect(got).toBeUndefined();
      return;
    }
    const { keep, ...slot } = row.want;
    const kept = keep ?? (slot.state === 'Succeeded' && row.slot?.carried !== true ? '1.0' : undefined);
    expect(got).toEqual({
      at: 2,
      slot: { ...at, ...row.slot, ...slot, atTicks: now },
      ...(kept === undefined ? {} : { keep: kept }),
    });
  });

  test('no result value unless another step needs it', () => {
    expect(recorded(1, { why: '', seen: success })).not.toHaveProperty('keep');
  });

  test('nothing for a step that is not a task, or that is not part of the run', () => {
    for (const step of [0, 3]) expect(recorded(step, { why: '', seen: success })).toBeUndefined();
  });

  test.each([
    { why: 'of the largest allowed size', text: `"${'x'.repeat(resultBytes - 2)}"`, state: 'Succeeded' },
    { why: 'one byte over the limit', text: `"${'x'.repeat(resultBytes - 1)}"`, state: 'Failed' },
    { why: 'over the limit in bytes but not in characters', text: `"${'ü'.repeat(resultBytes / 2)}"`, state: 'Failed' },
  ])(
    'a task as failed only if its result exceeds the default size limit (a result $why: $state)',
    ({ text, state }) => {
      const got = recorded(2, { why: '', seen: { seen: 'Succeeded', result: json(text) } });
      expect(got?.slot.state).toBe(state);
      if (state === 'Failed') {
        expect(got?.keep).toContain('ResultTooLarge');
        expect(got?.keep).toContain('spec.chain[1]');
        expect(got?.keep?.length).toBeLessThan(1_000);
      }
    },
  );

  test.each([
    { why: 'at a configured limit', length: 2_046, state: 'Succeeded' },
    { why: 'one byte over a configured limit', length: 2_047, state: 'Failed' },
  ])(
    'a task as failed only if its result exceeds a configured size limit (a result $why: $state)',
    ({ length, state }) => {
      const seen: Seen = { seen: 'Succeeded', result: json(`"${'x'.repeat(length)}"`) };
      const got = recorded(2, { why: '', seen }, { ...defaultPayloadLimits, resultBytes: 2_048 });
      expect(got?.slot.state).toBe(state);
      if (state === 'Succeeded') return;
      const said = /spec\.chain\[1\].*2049 bytes.*2048; add a value store.*administrator.*payloads\.maxResultBytes/;
      expect(got?.keep).toMatch(said);
    },
  );
});

test.each([
  { how: 'signal 9 (SIGKILL)', want: { state: 'Scheduled', attempt: 3, lost: 2 } },
  { how: 'exitcode 1', want: { state: 'Waiting', attempt: 3, lost: 3 } },
  { how: 'SIGKILL of its worker', by: 'onLost', want: { state: 'Waiting' } },
  { how: 'exitcode 2', by: 'app', want: { state: 'Lost' } },
  // Workers of 0.11.0 have only these words.
  { how: 'SIGKILL: it was lost, and retry.onLost is Fail', want: { state: 'Waiting' } },
  { how: '(it is not run again, because acks_late or reject_on_worker_lost is False)', want: { state: 'Lost' } },
])('a task with `retry.escalateTo` is $want.state after its worker process ends with $how', ({ how, by, want }) => {
  const exc_message = [`Worker exited prematurely: ${how} Job: 0.`];
  const exc = json(JSON.stringify({ exc_type: 'WorkerLostError', exc_message, exc_forbidden_by: by }));
  const escalating = planOf(normalise({ task: 'a', retry: { maxRetries: 1, escalateTo: 'large' } }));
  const state = { ...initialState(0), slots: withSlots(new Uint8Array(0), [[0, { ...at, lost: 2 }]]) };
  const seen: Observation = { step: 0, member: 0, attempt: 2, seen: 'Lost', failure: { ...chordError, exc } };
  expect(recordOf(escalating, state, seen, context)?.slot).toMatchObject(want);
});

describe('one cycle in which the operator processes the task events of a run', () => {
  const empty = initialState(0);
  const a = { step: 1, member: 0, attempt: 0 };
  const now = { ...context, run: { name: 'w', namespace: 'n', uid: 'u' } };

  test('applies the events in order, and writes one state change for each step', () => {
    const seen: Observation[] = [
      { ...a, seen: 'Started' },
      { ...a, seen: 'Succeeded', result: json('1') },
      { ...a, seen: 'Succeeded', result: json('2') },
      { ...a, seen: 'Failed', failure },
    ];
    const { records, state, evaluation } = decide(plan, empty, seen, now);
    expect(records.map(({ at: slot, slot: { state: now } }) => `${slot} ${now}`)).toEqual(['1 Succeeded']);
    expect(readSlot(state.slots, 1).state).toBe('Succeeded');
    expect(evaluation.due.slots).toEqual([2]);
  });

  test('does not modify the state that it starts from', () => {
    const slots = new Uint8Array(24);
    decide(plan, { ...empty, slots }, [{ ...a, seen: 'Started' }], now);
    expect(slots).toEqual(new Uint8Array(24));
  });

  test('records a success if a task was seen as lost and then succeeded', () => {
    const seen: Observation[] = [
      { ...a, seen: 'Lost', failure },
      { ...a, seen: 'Succeeded', result: json('1') },
    ];
    const { records } = decide(plan, empty, seen, now);
    expect(records).toMatchObject([{ at: 1, slot: { state: 'Succeeded', attempt: 1, lost: 1 } }]);
  });

  test('distinguishes outcomes that a worker reported from outcomes that the operator decided', () => {
    const wide = planOf(normalise({ group: ['a', 'b', 'c', 'd'].map((task) => ({ task })) }));
    const sent = [1, 2, 3, 4].map((slot) => [slot, { ...at, attempt: 0 }] as const);
    const slots = withSlots(new Uint8Array(0), sent);
    const seen: Observation[] = [
      { ...a, step: 1, seen: 'Succeeded', result: json('1') },
      { ...a, step: 2, seen: 'Failed', failure: chordError },
      { ...a, step: 3, seen: 'Failed', failure: engineFailure('WaitLimitExceeded', 'taken back') },
      { ...a, step: 4, seen: 'Lost', failure: engineFailure('WorkerLost', 'gone') },
      { ...a, step: 4, seen: 'Succeeded', result: json('1') },
    ];
    const { landed, unanswered } = decide(wide, { ...empty, slots }, seen, now);
    expect(landed).toEqual([1, 2, 3, 4]);
    expect(unanswered).toEqual(new Set([3]));
  });

  test('records nothing if there are no events, and still returns the tasks that are ready to start', () => {
    expect(decide(plan, empty, [], now)).toMatchObject({
      records: [],
      evaluation: { due: { slots: [1] }, stage: 'Running' },
    });
  });
});

test.each([
  { cancelled: 'Cancelled', cause: "TaskRevokedError('terminated')", want: 'Cancelled' },
  { cancelled: 'Cancelled', cause: "ValueError('no')", want: 'Failed' },
  { cancelled: '', cause: "TaskRevokedError('terminated')", want: 'Failed' },
])(
  'a task that replaced itself with a chord counts as cancelled only if cancelling the run revoked a chord member ($cause gives $want; cancellation: "$cancelled")',
  ({ cancelled, cause, want }) => {
    const exc = json(JSON.stringify({ exc_type: 'ChordError', exc_message: [`Dependency a raised ${cause}`] }));
    const state = { ...initialState(0), slots: withSlots(new Uint8Array(0), [[1, at]]), cancelled } as Parameters<
      typeof recordOf
    >[1];
    const seen = { step: 1, member: 0, attempt: 2, seen: 'Failed', failure: { ...chordError, exc } } as const;
    expect(recordOf(plan, state, seen, context)?.slot.state).toBe(want);
  },
);
