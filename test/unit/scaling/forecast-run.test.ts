import { describe, expect, test } from 'vitest';
import { parsePastTimes } from '#core/runs/history/expected-end.ts';
import { stepTimesOf, type RunStepTimes } from '#core/runs/history/step-times.ts';
import { forecastRun, type ForecastRun } from '#core/pools/scaling/ahead/forecast-run.ts';
import { stepMemberOfSlot } from '#core/runs/workflow/state/expanded-map.ts';
import { TaskTimes } from '#core/runs/workflow/status/task-times.ts';
import { aRunView, type MemberState } from '../../support/runs/run-view.ts';

type Slots = Readonly<Record<string, readonly MemberState[]>>;

const ended = (seconds: number, member = 0): MemberState => ({ state: 'Succeeded', atTicks: seconds * 100, member });
const runs = (member = 0): MemberState => ({ state: 'Running', member });
const load = { task: 'load' };
const prepare = { task: 'prepare' };
const train = { task: 'train' };

function timesOf(spec: object, became: Slots): RunStepTimes {
  const view = aRunView(spec, became);
  return stepTimesOf(view, new TaskTimes(view.plan, view.state, []));
}

/** What is expected of tasks whose names begin with `train`, as `<tasks> at <second> <source>`. */
function expected(spec: object, became: Slots, now: number, more: Partial<ForecastRun> = {}): readonly string[] {
  const { plan, state, evaluation } = aRunView(spec, became, { nowTicks: now * 100 });
  const queueOf = (slot: number): string | undefined => {
    const step = plan.steps[stepMemberOfSlot(state.maps, slot).step];
    return step?.kind === 'Task' && step.task.startsWith('train') ? 'gpu' : undefined;
  };
  const run = { plan, state: { ...state, admitted: new Set<number>() }, states: evaluation.states, roundsAt: [] };
  const facts = { beginsAtMs: 0, past: [], workflow: 'w', run48: 'a', queueOf };
  return forecastRun({ ...run, ...facts, ...more }, now * 1_000).expected.map(
    ({ tasks, atMs, source, isLate }) => `${tasks} at ${atMs / 1_000} ${source}${isLate === true ? ' late' : ''}`,
  );
}

describe("in the forecast of a run's upcoming work, which lets pools start pods early, a later step", () => {
  const spec = { chain: [load, prepare, train] };
  const pastRun = (loaded: number, prepared: number): RunStepTimes =>
    timesOf(spec, { load: [ended(loaded)], prepare: [ended(prepared)], train: [ended(500)] });
  const usual = pastRun(30, 90);
  const slow = pastRun(200, 260);

  test.each<[string, readonly RunStepTimes[], Slots, number, readonly string[]]>([
    ['is not expected without earlier runs', [], { load: [runs()] }, 5, []],
    [
      'is expected after the usual time of the steps before it',
      [usual, slow, usual],
      { load: [runs()] },
      5,
      ['1 at 90 History'],
    ],
    ['counts from the real end of a step', [usual], { load: [ended(10)], prepare: [runs()] }, 11, ['1 at 70 History']],
    ['goes by slower runs once the usual time is over', [usual, slow], { load: [runs()] }, 40, ['1 at 260 History']],
    ['is late when no run took so long', [usual], { load: [runs()] }, 40, ['1 at 100 History late']],
    ['is no longer expected once it is due', [usual], { load: [ended(1)], prepare: [ended(2)] }, 3, []],
  ])(
    'gets its expected start time from the step durations of earlier runs: it %s',
    (...[, past, became, now, work]) => {
      expect(expected(spec, became, now, { past })).toEqual(work);
    },
  );

  test.each([{}, { retry: {} }])(
    'is not expected after a `wait` step, however long earlier runs took (%o)',
    (around) => {
      const waits = { chain: [load, { wait: 'ok' }, train], ...around };
      const past = { 0: { took: 90 }, 1: { took: 30 }, 2: { took: 1 }, 3: { took: 60 }, 4: { after: 30, tasks: 1 } };
      expect(expected({ ...waits, chain: [load, prepare, train] }, {}, 5, { past: [past] })).toHaveLength(1);
      expect(expected(waits, {}, 5, { past: [past] })).toEqual([]);
    },
  );

  test('is not expected if the cache may have its result', () => {
    const cached = { chain: [load, prepare, { ...train, cache: { ttl: '1h' } }] };
    expect(expected(cached, { load: [runs()] }, 5, { past: [usual] })).toEqual([]);
    expect(expected(cached, { load: [runs()] }, 5, { past: [usual], noCache: true })).toEqual(['1 at 90 History']);
  });

  const cache = { ttl: '1h' };
  const outlook = (untilMs: number, isExact: boolean) => ({ outlooks: new Map([[3, { untilMs, isExact }]]) });
  const { 3: _, ...withHit } = usual;
  test.each<[string, Partial<ForecastRun>, boolean]>([
    ['its call has no entry', outlook(-Infinity, true), true],
    ['its task has none', outlook(-Infinity, false), true],
    ['its entry expires before it is due', outlook(80_000, true), true],
    ['its task has entries', outlook(100_000, false), false],
    ['it ran in most earlier runs', { past: [usual, withHit, usual] }, true],
    ['it ran in half of them', { past: [usual, withHit, usual, withHit] }, false],
    [
      'it ran in all of them, and now its call has an entry',
      { past: [usual, usual], ...outlook(100_000, true) },
      false,
    ],
  ])('with `cache` is expected only if a cache miss is likely: %s', (_name, more, isExpected) => {
    const cached = { chain: [load, prepare, { ...train, cache }] };
    expect(expected(cached, { load: [runs()] }, 5, { past: [usual], ...more })).toHaveLength(Number(isExpected));
  });

  test('with `cache` is expected to run if the step before it had a cache miss, unless an earlier run still had a hit there', () => {
    const cached = { chain: [load, { ...prepare, cache }, { ...train, cache }] };
    const became = { load: [ended(30)], prepare: [runs()] };
    expect(expected(cached, became, 31, { past: [usual] })).toEqual(['1 at 90 History']);
    expect(expected(cached, became, 31, { past: [usual, withHit] })).toEqual([]);
    expect(expected(cached, { load: [runs()] }, 5, { past: [usual] })).toEqual([]);
  });

  test('is forecast without the durations of earlier steps whose results came entirely from the cache', () => {
    const steps = { chain: [{ map: { ...prepare, range: 2 } }, load, train] };
    const hit = (member: number): MemberState => ({ ...ended(1, member), cached: true });
    const timed = (became: Slots) => Object.keys(timesOf(steps, { ...became, train: [ended(500)] }));
    expect(timed({ load: [hit(0)], prepare: [hit(0), hit(1)] })).toEqual(['4']);
    expect(timed({ load: [hit(0)], prepare: [hit(0), ended(90, 1)] })).toEqual(['1', '2', '4']);
  });

  test('is not expected after the deadline', () => {
    expect(expected(spec, { load: [runs()] }, 5, { past: [usual], deadlineMs: 80_000 })).toEqual([]);
  });

  test('of a scheduled run is timed from the start of that run', () => {
    const next = { past: [usual], states: [], beginsAtMs: 100_000 };
    expect(expected(spec, {}, 5, next)).toEqual(['1 at 190 History']);
  });

  test('is not forecast from stored step times that are malformed', () => {
    const steps = parsePastTimes('{"seconds":1,"ends":{},"steps":{"1":{"took":"x"},"2":null}}')?.steps ?? {};
    expect(expected(spec, { load: [runs()] }, 5, { past: [steps] })).toEqual([]);
  });
});

describe("when a run's upcoming tasks are forecast from the step times of one earlier run", () => {
  const all = { load: [ended(30)], prepare: [ended(90)], train: [ended(500)] };
  const when = 'true';
  const batches = { range: 40, batch: 8 };
  const failed: MemberState = { state: 'Failed', kept: '{}' };

  test.each<[string, object, Slots, readonly string[]]>([
    ['a step with a condition is not expected', { chain: [load, { ...train, when }] }, {}, []],
    [
      'a step within an element with a condition is not expected',
      { chain: [load, { chain: [prepare, train], when }] },
      {},
      [],
    ],
    ['a step after an undecided condition is not expected', { chain: [load, { ...prepare, when }, train] }, {}, []],
    ['an errback is not expected', { ...load, linkError: [train] }, {}, []],
    ['no step of a failing run is expected', { group: [prepare, { chain: [load, train] }] }, { prepare: [failed] }, []],
    [
      'a failure that the run survives changes nothing',
      { group: [{ group: [prepare], onFailure: 'Continue' }, { chain: [load, train] }] },
      { prepare: [failed] },
      ['1 at 30 History'],
    ],
    [
      'a failure within maxFailures changes nothing',
      { group: [prepare, { chain: [load, train] }], maxFailures: 1 },
      { prepare: [{ ...failed, state: 'Continued' }] },
      ['1 at 30 History'],
    ],
    [
      'a member waits only for what it depends on',
      { group: [{ ...train, dependsOn: ['a'] }, prepare, { ...load, name: 'a' }] },
      {},
      ['1 at 30 History'],
    ],
    [
      'a map counts by its batches, up to its maxParallel',
      { chain: [load, { group: [2, 9].map((maxParallel) => ({ map: { ...train, ...batches, maxParallel } })) }] },
      {},
      ['7 at 30 History'],
    ],
    ['a callback is expected', { ...load, link: [train] }, {}, ['1 at 30 History']],
    ['a countdown adds to the time', { chain: [load, { ...train, countdown: '1m' }] }, {}, ['1 at 90 History']],
    [
      'a body waits for its slowest header',
      { chord: { header: [load, prepare], body: train } },
      {},
      ['1 at 90 History'],
    ],
    [
      'the members of a group are forecast together',
      { chain: [load, { group: [train, train] }] },
      {},
      ['2 at 30 History'],
    ],
  ])(
    'the forecast has only the tasks that are sure to run, each at its expected time: %s',
    (_what, spec, became, work) => {
      const past = [timesOf(spec, JSON.stringify(spec).includes('"map"') ? { load: all.load } : all)];
      expect(expected(spec, { load: [runs()], ...became }, 5, { past })).toEqual(work);
    },
  );

  test('the forecast includes a step that follows a group of a thousand tasks', () => {
    const spec = { chain: [{ group: Array.from({ length: 1_000 }, () => load) }, prepare, train] };
    const past = timesOf(spec, all);
    expect(Object.keys(past)).toHaveLength(3);
    expect(expected(spec, { load: [runs()] }, 5, { past: [past] })).toEqual(['1 at 90 History']);
  });

  test('the forecast includes a step that follows thousands of tasks linked by `dependsOn`', () => {
    const row = Array.from({ length: 5_000 }, (_, at) => ({ ...prepare, name: `s${at}`, dependsOn: [`s${at + 1}`] }));
    const spec = { group: [{ ...train, dependsOn: ['s0'] }, ...row, { ...load, name: 's5000' }] };
    const past = [{ 2: { took: 1 }, 5_002: { took: 30 } }];
    expect(expected(spec, { load: [runs()] }, 5, { past })).toEqual(['1 at 5030 History']);
  });

  test("a `map` counts as one task for each message that it sends, up to the run's `maxParallel`", () => {
    const spec = { chain: [load, { map: { task: 'train', range: { stop: 40 }, chunk: 4 } }] };
    const past = [timesOf(spec, { load: [ended(30)] })];
    expect(expected(spec, { load: [runs()] }, 5, { past })).toEqual(['10 at 30 History']);
    expect(expected(spec, { load: [runs()] }, 5, { past, maxParallel: 3 })).toEqual(['3 at 30 History']);
  });

  test('a `map` counts as no more tasks than its own `maxParallel`', () => {
    const spec = { chain: [load, { map: { task: 'train', range: { stop: 40 }, batch: 4, maxParallel: 2 } }] };
    const past = [timesOf(spec, { load: [ended(30)] })];
    expect(expected(spec, { load: [runs()] }, 5, { past })).toEqual(['2 at 30 History']);
  });

  test('the sizes of nested `map` steps are multiplied, and their later steps are expected too', () => {
    const nested = (each: object) => ({ map: { range: 2, each: { map: { range: 3, each } } } });
    const first = { chain: [load, nested(train)] };
    expect(expected(first, { load: [runs()] }, 5, { past: [timesOf(first, { load: all.load })] })).toEqual([
      '6 at 30 History',
    ]);
    const later = nested({ chain: [load, train] });
    const members = [0, 1, 2, 3, 4, 5];
    const loaded = (member: number) => ended(40 + 2 * member, member);
    const trained = (member: number) => ended(99, member);
    const past = [timesOf(later, { load: members.map(loaded), train: members.map(trained) })];
    expect(expected(later, { load: members.map((member) => runs(member)) }, 5, { past })).toEqual(['3 at 40 History']);
  });

  test('a later step inside a `map` is expected at the time when the first items reached that step in the earlier run', () => {
    const spec = { map: { each: { chain: [load, train] }, over: [1, 2, 3] } };
    const trained = [ended(99, 0), ended(99, 1), ended(99, 2)];
    const past = [timesOf(spec, { load: [ended(40, 0), ended(41, 1), ended(80, 2)], train: trained })];
    expect(expected(spec, { load: [runs(0), runs(1), runs(2)] }, 5, { past })).toEqual(['2 at 40 History']);
    expect(expected(spec, { load: [ended(4, 0), runs(1), runs(2)] }, 5, { past })).toEqual([]);
  });
});

describe('upcoming work is forecast even without an earlier run', () => {
  const due = (seconds: number, member = 0): MemberState => ({ state: 'Scheduled', atTicks: seconds * 100, member });

  test('for a task with a countdown or a scheduled retry', () => {
    expect(expected({ ...train, countdown: '1m' }, { train: [due(60)] }, 5)).toEqual(['1 at 60 Timer']);
    expect(expected(train, { train: [{ ...due(25), attempt: 1 }] }, 5)).toEqual(['1 at 25 Timer']);
  });

  test('for the delayed tasks of a `map`, grouped by the second in which they are due', () => {
    const spec = { map: { task: 'train', over: [1, 2, 3] } };
    const timers = { train: [due(20.5, 0), due(20, 1), due(50, 2)] };
    expect(expected(spec, timers, 5)).toEqual(['2 at 20 Timer', '1 at 50 Timer']);
  });
});
