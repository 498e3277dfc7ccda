import { expect, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/canvas/compile.ts';
import { normalise } from '#core/canvas/normalise.ts';
import { parseWorkflowSpec } from '#core/resources/parse-workflow-spec.ts';
import type { Observation } from '#core/workflow/decide/observation.ts';
import { evaluate } from '#core/workflow/evaluate/evaluate.ts';
import { isSmallCanvas, isUsualNews, lacksGivenEnds } from '#core/workflow/small/small-rules.ts';
import { engineFailure } from '#core/workflow/state/failure.ts';
import { initialState } from '#core/workflow/state/initial-state.ts';
import { encodeSlot, slotBytes, type Slot } from '#core/workflow/state/slots.ts';
import { readCanvas } from '#operator/controllers/canvas/read-canvas.ts';
import { canvasFacts, chain, runMessage, sig } from '../../support/sent-canvas.ts';

const task = { task: 'a' };
const chainOf = (count: number) => ({ chain: Array.from({ length: count }, () => task) });

function isSmall(spec: object, bytes = 0): boolean {
  const parsed = parseWorkflowSpec(spec);
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error));
  return isSmallCanvas(normalise(parsed.value), parsed.value, bytes);
}

test.each([
  { why: 'a lone task', spec: task, want: true },
  { why: 'a group in a chain', spec: { chain: [{ group: [task, task] }, task] }, want: true },
  { why: 'a countdown', spec: { ...task, countdown: '1h' }, want: true },
  { why: 'a handler', spec: { ...task, linkError: [task] }, want: true },
  { why: 'as many elements as allowed', spec: chainOf(limits.smallRunSteps - 1), want: true },
  { why: 'one element more', spec: chainOf(limits.smallRunSteps), want: false },
  { why: 'one handler more', spec: { ...chainOf(limits.smallRunSteps - 1), linkError: [task] }, want: false },
  { why: 'a deadline', spec: { ...task, deadline: '1h' }, want: false },
  { why: 'maxParallel', spec: { ...task, maxParallel: 1 }, want: false },
  { why: 'a map', spec: { chain: [task, { map: task }] }, want: false },
  { why: 'a condition', spec: { chain: [task, { ...task, when: 'true' }] }, want: false },
  { why: 'the cache', spec: { chain: [task, { ...task, cache: { ttl: '1h' } }] }, want: false },
  { why: 'maxFailures', spec: { group: [task, task], maxFailures: 1 }, want: false },
])('a canvas with $why is small: $want', ({ spec, want }) => expect(isSmall(spec)).toBe(want));

test('a canvas is small up to a size', () => {
  expect([0, 1].map((more) => isSmall(task, limits.smallRunBytes + more))).toEqual([true, false]);
});

const textOf = (length: number): JsonText => stringifyJson('x'.repeat(length - 2));
const [most, failure] = [limits.smallRunBytes, engineFailure('NoResult', 'none')];

test.each([
  { why: 'a start', news: { seen: 'Started' }, want: true },
  { why: 'a retry by the worker', news: { seen: 'Retrying' }, want: true },
  { why: 'a result that just fits', news: { seen: 'Succeeded', result: textOf(most) }, want: true },
  { why: 'a longer result', news: { seen: 'Succeeded', result: textOf(most + 1) }, want: false },
  { why: 'too much added to a chord', news: { seen: 'Succeeded', result: '1', added: textOf(most) }, want: false },
  { why: 'a result that was not fetched', news: { seen: 'TooLarge', bytes: 1 }, want: false },
  { why: 'progress', news: { seen: 'Reported', report: { state: 'PROGRESS' } }, want: true },
  ...['Failed', 'Revoked', 'Lost'].map((seen) => ({ why: seen, news: { seen, failure }, want: false })),
])('a small run takes in $why: $want', ({ news, want }) => {
  expect(isUsualNews({ step: 0, member: 0, attempt: 0, ...news } as Observation, true)).toBe(want);
});

test('when small runs have used up their memory, they take in only short results', () => {
  const newsOf = (length: number): Observation => ({
    step: 0,
    member: 0,
    attempt: 0,
    seen: 'Succeeded',
    result: textOf(length),
  });
  expect([100, 1_000].map((length) => isUsualNews(newsOf(length), false))).toEqual([true, false]);
});

const [stored, waiting] = [{ state: 'Succeeded', given: true }, {}] as const;

test.each<{ why: string; slots: readonly Partial<Slot>[]; want: boolean }>([
  { why: 'nothing has ended', slots: [{ state: 'Running', given: true }, waiting], want: false },
  { why: 'workers have stored both, and an errback was not needed', slots: [stored, stored], want: false },
  { why: 'a task ran under another id', slots: [{ state: 'Succeeded' }, waiting], want: true },
  { why: 'a later attempt succeeded', slots: [{ ...stored, attempt: 1 }, waiting], want: true },
  { why: 'a task was passed over', slots: [stored, { state: 'PassedOver' }], want: true },
])('given ids lack an end if $why: $want', ({ slots: own, want }) => {
  const errback = sig('told', [], { options: { task_id: 'errback' } });
  const steps = ['a', 'b'].map((name) =>
    sig(name, [], { options: { task_id: name, link_error: name === 'a' ? [errback] : [] } }),
  );
  const reading = readCanvas(runMessage(chain(steps)), canvasFacts);
  if (reading.is !== 'Workflow' || reading.small === undefined) throw new Error(JSON.stringify(reading));
  const plan = planOf(reading.small);
  const slots = new Uint8Array(plan.steps.length * slotBytes);
  for (const [at, { index }] of plan.steps.filter(({ kind, role }) => kind === 'Task' && role === 'Member').entries())
    slots.set(
      encodeSlot({ state: 'Waiting', lost: 0, carried: false, attempt: 0, atTicks: 0, ...own[at] }),
      index * slotBytes,
    );
  const state = { ...initialState(0), slots };
  const evaluation = evaluate(plan, state, { nowTicks: 0, judge: () => 'Holds' });
  expect(lacksGivenEnds({ plan, state, evaluation, payloadLimits: defaultPayloadLimits })).toBe(want);
});
