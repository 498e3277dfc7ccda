import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { EvaluationCache } from '#core/runs/workflow/evaluate/evaluation-cache.ts';
import { decideInPlace } from '#core/runs/workflow/decide/decide.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import type { Evaluation } from '#core/runs/workflow/evaluate/evaluation.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { conditionEvaluatorOf } from '#core/runs/workflow/decide/evaluate-conditions.ts';
import { forEachSlot, forEachTaskSlot } from '#core/runs/workflow/state/layout.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { overdueAttempts } from '#core/runs/workflow/status/overdue.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { encodeSlot, isInFlight, readSlot, slotBytes } from '#core/runs/workflow/state/slots.ts';
import { membersInFlight } from '#operator/engine/backpressure/due-attempts.ts';

const run = { name: 'w', namespace: 'n', uid: 'u' };

/** What may happen next: which of what is possible, how it ends, and how much time passes. */
interface Happening {
  readonly which: number;
  readonly how: 'Succeeded' | 'Failed' | 'Lost' | 'Started' | 'Cancelled' | 'Nothing';
  readonly ticks: number;
}

const happening: fc.Arbitrary<Happening> = fc.record({
  which: fc.nat(1_000),
  how: fc.constantFrom('Succeeded', 'Succeeded', 'Succeeded', 'Failed', 'Lost', 'Started', 'Cancelled', 'Nothing'),
  // A clock may be set back.
  ticks: fc.oneof(fc.nat(500), fc.integer({ min: -200, max: 0 })),
});

const happenings = fc.array(happening, { minLength: 1, maxLength: 60, size: 'max' });

const maxFailures = fc.constantFrom(0, 1, '50%');

const { element } = fc.letrec<{ element: object; task: object }>((tie) => ({
  task: fc.record(
    {
      task: fc.constantFrom('a', 'b'),
      retry: fc.constant({ maxRetries: 2, backoff: '1s', jitter: true }),
      countdown: fc.constantFrom('1s', '3s'),
      timeLimit: fc.constant('2s'),
      waitLimit: fc.constant('4s'),
      when: fc.constantFrom('true', 'false', 'run.name == "w"'),
      onFailure: fc.constantFrom('Continue', 'Fail'),
      link: fc.constant([{ task: 'linked' }]),
      linkError: fc.constant([{ task: 'told' }]),
      finally: fc.constant([{ task: 'cleanUp' }]),
    },
    { requiredKeys: ['task'] },
  ),
  element: fc.oneof(
    { depthSize: 'small', withCrossShrink: true },
    { arbitrary: tie('task'), weight: 6 },
    {
      arbitrary: fc.record(
        { group: fc.array(tie('element'), { maxLength: 9 }), maxFailures },
        { requiredKeys: ['group'] },
      ),
      weight: 3,
    },
    { arbitrary: fc.array(tie('element'), { maxLength: 7 }).map((chain) => ({ chain })), weight: 3 },
    { arbitrary: tie('element').map((body) => ({ repeat: { body, until: 'false', maxTimes: 6 } })), weight: 1 },
    { arbitrary: tie('element').map((one) => ({ chain: [one, { task: 'z' }], retry: { maxRetries: 2 } })), weight: 1 },
    {
      arbitrary: fc
        .tuple(fc.array(tie('element'), { maxLength: 7 }), tie('task'))
        .map(([header, body]) => ({ chord: { header, body } })),
      weight: 1,
    },
    { arbitrary: fc.nat(9).map((range) => ({ map: { task: 'mapped', range, countdown: '1s' } })), weight: 1 },
    {
      arbitrary: fc.nat(7).map((range) => ({
        map: { each: { chain: [{ task: 'x', retry: { maxRetries: 1 } }, { task: 'y' }] }, range },
      })),
      weight: 2,
    },
    {
      arbitrary: fc.record({
        map: fc.record(
          { each: tie('task'), range: fc.nat(12), maxParallel: fc.integer({ min: 1, max: 5 }), maxFailures },
          { requiredKeys: ['each', 'range'] },
        ),
      }),
      weight: 3,
    },
    {
      arbitrary: fc.record({
        map: fc.record(
          { each: tie('element'), range: fc.nat(4), maxParallel: fc.constant(2), maxFailures },
          { requiredKeys: ['each', 'range'] },
        ),
      }),
      weight: 2,
    },
  ),
}));

/** The names `when` and so on are for inner elements only. */
function planned(spec: object): Plan {
  return planOf(
    normalise(parseJson(JSON.stringify({ chain: [{ task: 'first' }, spec, { task: 'last' }] })) as WorkflowSpec),
  );
}

/** A run that is driven with blocks of a few state slots, and looked at without them after each step. */
class Twice {
  readonly #plan: Plan;
  readonly #blocks: EvaluationCache;
  #state: RunState = initialState(0);
  #nowTicks = 1_000;

  constructor(plan: Plan, pageSlots: number) {
    this.#plan = plan;
    this.#blocks = new EvaluationCache(pageSlots, 2);
  }

  next({ which, how, ticks }: Happening): void {
    this.#nowTicks = Math.max(0, this.#nowTicks + ticks);
    if (how === 'Cancelled' && which % 10 === 0) this.#state = { ...this.#state, cancelled: 'Cancelled' };
    const seen = this.#observed(which, how);
    const context = { nowTicks: this.#nowTicks, run48: 'aaaaaaaaaaaa', run, payloadLimits: defaultPayloadLimits };
    const decision = decideInPlace(this.#plan, this.#state, seen, { ...context, blocks: this.#blocks });
    this.#state = decision.state;
    // With more to decide, what was to change is done since.
    if (!decision.hasMore) this.#isAsWithout(decision.evaluation);
    const { due } = decision.evaluation;
    for (const at of due.slots.slice(0, 1 + (which % 5))) {
      const slot = { ...readSlot(this.#state.slots, at), state: 'Published' as const, atTicks: this.#nowTicks };
      this.#state.slots.set(encodeSlot(slot), at * slotBytes);
      this.#blocks.touch(at, this.#state.maps);
    }
  }

  scheduled(): number {
    let count = 0;
    forEachTaskSlot(this.#plan, this.#state.maps, (_step, _member, at) => {
      if (readSlot(this.#state.slots, at).state === 'Scheduled') count += 1;
    });
    return count;
  }

  #observed(which: number, how: Happening['how']): readonly Observation[] {
    const inFlight: Omit<Extract<Observation, { seen: 'Started' }>, 'seen'>[] = [];
    forEachTaskSlot(this.#plan, this.#state.maps, ({ index: step }, member, at) => {
      const { state, attempt } = readSlot(this.#state.slots, at);
      if (isInFlight(state)) inFlight.push({ step, member, attempt });
    });
    const place = inFlight[which % Math.max(1, inFlight.length)];
    if (place === undefined || how === 'Nothing' || how === 'Cancelled') return [];
    if (how === 'Succeeded') return [{ ...place, seen: how, result: '[1,2]' as JsonText }];
    if (how === 'Started') return [{ ...place, seen: how }];
    const exc = '{"exc_type":"E","exc_message":["no"],"exc_module":"m"}' as JsonText;
    return [{ ...place, seen: how, failure: { exc, traceback: 'null' as JsonText } }];
  }

  #isAsWithout(evaluation: Evaluation): void {
    const plan = this.#plan;
    const state = this.#state;
    const judge = conditionEvaluatorOf(plan, state, run);
    const whole = evaluate(plan, { ...state, admitted: new Set(state.admitted) }, { nowTicks: this.#nowTicks, judge });
    expect(said(plan, state, evaluation)).toEqual(said(plan, state, whole));
    const view = { plan, state, evaluation, payloadLimits: defaultPayloadLimits };
    expect(overdueAttempts({ ...view, blocks: this.#blocks }, this.#nowTicks)).toEqual(
      overdueAttempts(view, this.#nowTicks),
    );
    let inFlight = 0;
    forEachTaskSlot(plan, state.maps, ({ role }, _member, at) => {
      if (role === 'Member' && isInFlight(readSlot(state.slots, at).state)) inFlight += 1;
    });
    expect(membersInFlight({ ...view, blocks: this.#blocks })).toBe(inFlight);
  }
}

/** Leaves out the state slots that belong to no element, such as those of the steps within an inner map. */
function said(plan: Plan, { maps }: RunState, { states, due, ...rest }: Evaluation): object {
  const used: string[] = [];
  forEachSlot(plan, maps, (_step, _member, at) => used.push(states[at] ?? 'Waiting'));
  return { states: used.join(' '), due: due.slots, dueCounts: due.counts(), ...rest };
}

describe('the incremental computation of which steps of a run can start', () => {
  test('gives the same result as a computation from scratch, for any sequence of events', async () => {
    await fc.assert(
      fc.property(element, happenings, fc.constantFrom(1, 2, 3, 8), (spec, happenings, pageSlots) => {
        const run = new Twice(planned(spec), pageSlots);
        for (const each of happenings) run.next(each);
      }),
      { numRuns: 1_500 },
    );
  });

  test('schedules all tasks of a `map` that is too large to be processed at once', () => {
    const plan = planned({ map: { task: 'a', range: 5_000, countdown: '1s' } });
    // The members of the map begin where a block does.
    const run = new Twice(plan, plan.steps.length);
    const nothing: Happening = { which: 0, how: 'Nothing', ticks: 0 };
    run.next(nothing);
    run.next({ ...nothing, how: 'Succeeded' });
    for (let i = 0; i < 4; i += 1) run.next(nothing);
    expect(run.scheduled()).toBe(5_000);
  });
});
