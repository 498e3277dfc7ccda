import { describe, expect, test } from 'vitest';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { encodeTaskMessage } from '#core/celery/encode-task-message.ts';
import type { TaskMessage, TaskMessageDraft } from '#core/celery/task-message.ts';
import type { EndOutcome } from '#core/tasks/execution/outcome.ts';
import { celeryError, settle } from '#core/tasks/execution/settle.ts';
import { stepEndOf } from '#core/tasks/execution/settle-step.ts';
import { auditRecord } from '#core/runs/worker-driven/audit-verdict.ts';
import { chooseDriver, type WorkerDrivenRoute } from '#core/runs/worker-driven/choose-driver.ts';
import { nativeRunOf } from '#core/runs/worker-driven/native-messages.ts';
import { stateFromRecord } from '#core/runs/worker-driven/recorded-state.ts';
import { encodedIdOf, type RunRecord } from '#core/runs/worker-driven/run-record.ts';
import type { ClaimVerdict, StepOutcome } from '#core/runs/worker-driven/step-claim.ts';
import type { Observation } from '#core/runs/workflow/decide/observation.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';
import { readSlot, slotStateAt, ticksSince } from '#core/runs/workflow/state/slots.ts';
import { workerDrivenQueuesOf } from '#operator/worker-driven-runs/worker-driven-queues.ts';
import { readCanvas } from '#operator/canvas-intake/read-canvas.ts';
import { ENDING, EngineCapacity } from '#operator/worker-driven-runs/engine-capacity.ts';
import { canvasParseContext, chain, chord, group, runMessage, sig } from '../../support/runs/sent-canvas.ts';

const uid = '11111111-2222-8a7e-8333-444455555555';
const [a, b, c] = ['a', 'b', 'c'].map((task) => sig(task)) as [object, object, object];
const withOptions = (task: string, options: object) => sig(task, [], { options });
const context = { nowMs: 0, newId: () => 'new', origin: 'test', arityOf: () => undefined };

function driverOf(canvas: object, options: { kwargs?: object; route?: WorkerDrivenRoute | null }) {
  const { kwargs = {}, route = { queue: 'q', app: 'shop' } } = options;
  const reading = readCanvas(runMessage(canvas, { kwargsText: stringifyJson(kwargs) }), canvasParseContext);
  if (reading.is !== 'Workflow') throw new Error(JSON.stringify(reading));
  const { small, wanted } = reading;
  const facts = { bytes: small?.bytes ?? 0, settings: (wanted as { spec?: object }).spec ?? {}, nowMs: 0 };
  return small && { ...small, ...chooseDriver(small.canvas, { ...facts, routeOf: () => route ?? undefined }) };
}

function start(canvas: object, kwargs = {}) {
  const found = driverOf(canvas, { kwargs });
  if (found?.driver !== 'Workers') throw new Error('workers do not drive this canvas');
  const run = nativeRunOf({ ...found, ...context, uid, readsResult: true, servesHighestFirst: false });
  return { ...run, plan: planOf(found.canvas) };
}

const asCelery = { as_celery: true };
const own = { queue: 'q', hasOwnResults: true } as const;

test.each<{ is: string; canvas: object; driver?: string; kwargs?: object; route?: WorkerDrivenRoute | null }>([
  {
    is: 'a chain with a chord and a last group',
    canvas: chain([a, chord([a, b], c), group([a, b])]),
    driver: 'Workers',
  },
  { is: 'a callback and an errback', canvas: chain([a, b], { link: c, link_error: c }), driver: 'Workers' },
  {
    is: 'a chain of an app with its own store',
    canvas: chain([a, b]),
    kwargs: asCelery,
    route: own,
    driver: 'Workers',
  },
  { is: 'a chord of such an app', canvas: chord([a, b], c), kwargs: asCelery, route: own },
  {
    is: 'an errback that the worker of its app calls',
    canvas: chain([a, b], { link_error: c }),
    kwargs: asCelery,
    driver: 'Workers',
  },
  {
    is: 'an errback that a worker of another app would send',
    canvas: chain([a, b], { link_error: c }),
    kwargs: asCelery,
    route: { queue: 'q' },
  },
  { is: 'a chain within a group', canvas: group([chain([a, b]), c]) },
  { is: 'a group after a group', canvas: chain([group([a, b]), group([a, b])]) },
  { is: 'an empty header', canvas: chord([], c) },
  { is: 'a callback of a group', canvas: group([a, b], { link: c }) },
  { is: 'a queue that needs the engine', canvas: chain([a, b]), route: null },
  { is: 'maxParallel', canvas: chain([a, b]), kwargs: { maxParallel: 5 } },
  {
    is: 'one id for two tasks',
    canvas: chain([withOptions('a', { task_id: 'x' }), withOptions('b', { task_id: 'x' })]),
  },
  { is: 'an eta in years', canvas: withOptions('a', { eta: '2099-01-01T00:00:00+00:00' }) },
  { is: 'long arguments', canvas: sig('a', ['x'.repeat(17_000)]) },
])(
  "workers send a canvas's next steps themselves only if the canvas is simple, and otherwise the operator sends them: $is",
  ({ canvas, driver = 'Engine', ...options }) => {
    expect(driverOf(canvas, options)?.driver).toBe(driver);
  },
);

test.each([
  { pools: ['shop', 'shop'], hasApp: true },
  { pools: ['shop', 'bank'], hasApp: false },
  { pools: ['shop', 'TypeScript'], hasApp: false },
  { pools: ['TypeScript'], hasApp: false },
])(
  'the operator treats a queue as belonging to one Celery app only if all its pools run that app (apps: $pools, one app: $hasApp)',
  ({ pools, hasApp }) => {
    const poolOf = (app: string) => ({
      metadata: { generation: 1 },
      spec: { queues: ['q'], ...(app === 'TypeScript' ? { runtime: app } : { runtime: 'Celery', celery: { app } }) },
      status: { continuesCanvases: true, observedGeneration: 1 },
    });
    const driven = workerDrivenQueuesOf([{ metadata: { name: 'q' }, spec: {} }] as never, pools.map(poolOf) as never);
    expect(Object.keys(driven.get('q')!)).toEqual(hasApp ? ['app'] : []);
  },
);

function received(draft: TaskMessageDraft | undefined): TaskMessage {
  const decoded = decodeTaskMessage(encodeTaskMessage(draft!));
  if (!decoded.ok) throw new Error(decoded.error.message);
  return decoded.value;
}

const succeeded = { kind: 'Succeeded', resultText: '7' as JsonText } as const;
const failed = { kind: 'Failed', ...celeryError('NotRegistered', 'x') } as const;

function end(message: TaskMessage, outcome: EndOutcome, verdict: ClaimVerdict) {
  const step = stepEndOf(message, outcome, settle(message, outcome, context), context);
  const { publish = [], store = [] } = step?.settled(verdict) ?? {};
  return { claim: step?.claim.outcome, publish, stored: store.map(({ id }) => id) };
}

test("a worker that sends a chain's next step itself gives the message that step's own task id, headers and options", () => {
  const options = { task_id: 'given', priority: 3, shadow: 'nick', headers: { tenant: 't' }, countdown: 2 };
  const first = received(start(chain([a, withOptions('b', options)])).drafts[0]);
  const { publish, stored } = end(first, succeeded, 'Granted');
  const second = received(publish[0]);
  expect([first.id, first.shadow, stored]).toEqual([encodedIdOf(uid, 1), null, [first.id]]);
  expect(second).toMatchObject({ id: 'given', parentId: first.id, argsText: '[7]', priority: 3, shadow: 'nick' });
  expect(Object.fromEntries(second.headers)).toMatchObject({ tenant: '"t"', arpeggio_key: `"${uid}/2/0"` });
  expect(Date.parse(second.eta ?? '')).toBe(2_000);
  expect(end(second, succeeded, 'Granted').stored).toEqual([encodedIdOf(uid, 2), 'given', 'sent']);
});

test.each<{ outcome: EndOutcome; verdict: ClaimVerdict; claim: StepOutcome; sends: number; stores: number }>([
  { outcome: succeeded, verdict: 'Unrecorded', claim: 'Succeeded', sends: 1, stores: 1 },
  { outcome: succeeded, verdict: 'Duplicate', claim: 'Succeeded', sends: 0, stores: 1 },
  { outcome: succeeded, verdict: 'TakenOver', claim: 'Succeeded', sends: 0, stores: 1 },
  { outcome: failed, verdict: 'Granted', claim: 'Failed', sends: 0, stores: 3 },
  { outcome: failed, verdict: 'TakenOver', claim: 'Failed', sends: 0, stores: 1 },
  { outcome: { kind: 'Lost', message: 'gone' }, verdict: 'Granted', claim: 'Stopped', sends: 0, stores: 1 },
  { outcome: { kind: 'Lost', message: 'gone' }, verdict: 'Unrecorded', claim: 'Stopped', sends: 0, stores: 3 },
])(
  "a worker sends a chain's next step only if its task succeeded and no duplicate or operator got there first ($outcome.kind, $verdict)",
  ({ outcome, verdict, ...expected }) => {
    const { claim, publish, stored } = end(received(start(chain([a, b])).drafts[0]), outcome, verdict);
    expect({ claim, sends: publish.length, stores: stored.length }).toEqual(expected);
  },
);

test('a task to which the app has copied the headers of a canvas step is not mistaken for that step', () => {
  expect(end({ ...received(start(chain([a, b])).drafts[0]), id: 'other' }, succeeded, 'Granted').claim).toBeUndefined();
});

function recordOf(canvas: object, claims: Record<number, StepOutcome>, kwargs = {}) {
  const { steps, plan } = start(canvas, kwargs);
  const entries = Object.entries(claims).map(([step, outcome]) => [Number(step), { outcome, atMs: 10 }] as const);
  const fixed = { uid, id: 'sent', name: 'run', taskQueue: 'w', sentAtMs: 0, message: '', isOwed: false };
  const record: RunRecord = { ...fixed, owner: 'Workers', isCancelled: false, steps, claims: new Map(entries) };
  return { record, plan };
}

describe('when the operator takes over a canvas whose next steps were so far sent by workers', () => {
  const at = { member: 0, attempt: 0 };
  const success = (step: number): Observation => ({ ...at, step, seen: 'Succeeded', result: '1' as JsonText });
  const failure = (step: number): Observation => ({
    ...at,
    step,
    seen: 'Failed',
    failure: engineFailure('NoResult', ''),
  });
  const three = chain([a, b, c]);
  const guarded = chain([withOptions('a', { link_error: c }), b]);
  const joined = chain([chord([a, b], withOptions('c', { link_error: a }))]);

  test.each<{
    is: string;
    canvas: object;
    claims: Record<number, StepOutcome>;
    seen?: Observation[];
    nowMs?: number;
    states: string;
  }>([
    {
      is: 'a claimed end means that the next step was sent',
      canvas: three,
      claims: { 1: 'Succeeded' },
      states: 'Succeeded Published Waiting',
    },
    {
      is: 'a refused claim means that the next step was not sent',
      canvas: three,
      claims: {},
      seen: [success(1)],
      states: 'Succeeded Waiting Waiting',
    },
    {
      is: 'a copied failure does not end a step',
      canvas: three,
      claims: { 1: 'Failed' },
      seen: [failure(1), failure(2)],
      states: 'Failed Waiting Waiting',
    },
    {
      is: 'a failure still counts after its result has expired',
      canvas: three,
      claims: { 1: 'Failed' },
      nowMs: 1e6,
      states: 'Failed Waiting Waiting',
    },
    {
      is: 'an errback that was called is recognised',
      canvas: guarded,
      claims: { 1: 'Failed' },
      seen: [failure(1)],
      states: 'Failed Succeeded Waiting',
    },
    {
      is: 'an errback that was refused is recognised',
      canvas: guarded,
      claims: {},
      seen: [failure(1)],
      states: 'Failed Waiting Waiting',
    },
    {
      is: "a chord that lacks a member's report is recognised",
      canvas: joined,
      claims: { 2: 'Failed' },
      seen: [failure(2), success(3)],
      states: 'Failed Succeeded Waiting Waiting Waiting',
    },
    {
      is: 'a chord that has called its errback is recognised',
      canvas: joined,
      claims: { 2: 'Failed', 3: 'Succeeded' },
      seen: [failure(2)],
      states: 'Failed Succeeded Succeeded Waiting Waiting',
    },
  ])(
    'it rebuilds the state of each step from what the workers recorded in Redis: $is',
    ({ canvas, claims, seen = [], nowMs = 20, states }) => {
      const { record, plan } = recordOf(canvas, claims, asCelery);
      const { slots } = stateFromRecord({ record, plan, seen, nowMs }).stored;
      expect(
        plan.steps.flatMap(({ kind, index }) => (kind === 'Task' ? slotStateAt(slots, index) : [])).join(' '),
      ).toBe(states);
    },
  );
});

test.each<{ claims: Record<number, StepOutcome>; revoked?: string; verdict: string }>([
  { claims: { 1: 'Succeeded' }, verdict: 'Inspect' },
  { claims: { 1: 'Succeeded', 2: 'Succeeded' }, revoked: 'sent', verdict: 'Finish' },
  { claims: {}, revoked: 'sent', verdict: 'Cancel' },
  { claims: {}, revoked: 'given', verdict: 'Ending' },
  { claims: { 1: 'Stopped' }, verdict: 'Continuing' },
])(
  "the operator's audit of a canvas that workers run themselves picks its action from the ended and revoked tasks (action: $verdict)",
  ({ claims, revoked, verdict }) => {
    const { record } = recordOf(chain([a, withOptions('b', { task_id: 'given' })]), claims);
    expect(auditRecord(record, { isRevoked: (id) => id === revoked, hasQueue: () => true })).toBe(verdict);
  },
);

test("once the operator has taken over a canvas from the workers, a worker's record of the last success does not by itself finish the run", () => {
  const { record } = recordOf(a, { 0: 'Succeeded' });
  const judge = (more: Partial<RunRecord>) =>
    auditRecord({ ...record, ...more }, { isRevoked: () => false, hasQueue: () => true });
  const owner = 'Operator';
  expect([judge({}), judge({ owner }), judge({ owner, isCancelled: true })]).toEqual(['Finish', 'Ending', 'Finish']);
});

test("after the operator takes over a canvas from the workers, a task's `expires` counts from the end of its countdown", () => {
  const { record, plan } = recordOf(withOptions('a', { countdown: 3_600, expires: 3_660 }), {});
  const { slots } = stateFromRecord({ record, plan, seen: [], nowMs: 20 }).stored;
  expect(readSlot(slots, 0)).toMatchObject({ state: 'Published', atTicks: ticksSince(0, 3_600_000) });
});

test('an operator that has reached its capacity still accepts 100 runs from each queue, and every run that only has to be finished', () => {
  const capacity = new EngineCapacity({ runs: new Map() }, (more) => more <= 0);
  const admitted = (queue: string, dueAtMs = 0): number =>
    Array.from({ length: 150 }, (_, at) =>
      capacity.admit({ queue, dueAtMs, name: `${queue}${at}` }, 0, dueAtMs > 0),
    ).filter(Boolean).length;
  expect([admitted('stuck'), admitted('other'), admitted(ENDING), admitted('later', 1e6)]).toEqual([100, 100, 150, 0]);
});

test("the message of a chain's first step has `argsrepr` and `kwargsrepr`, and keeps arguments hidden that the client has hidden", () => {
  const first = sig('a', ['ann'], { kwargs: { password: 'secret' }, options: { kwargsrepr: '{***}' } });
  expect(start(chain([first, b])).drafts).toMatchObject([{ argsrepr: `"('ann',)"`, kwargsrepr: '"{***}"' }]);
});
