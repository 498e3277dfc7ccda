import { describe, expect, test } from 'vitest';
import type { AheadStatus } from '#core/resources/worker-pool/start-ahead.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { QueueCapacity } from '#core/pools/scaling/ahead/expected-load.ts';
import type { EndingWork, ExpectedWork } from '#core/pools/scaling/ahead/expected-work.ts';
import type { PredictionOutcome } from '#core/pools/scaling/ahead/prediction.ts';
import { aheadStatusOf } from '#core/pools/scaling/ahead/predicted-pods.ts';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import type { SizeFacts } from '#core/pools/scaling/size-facts.ts';
import { PodStartTimer } from '#operator/controllers/worker-pool/pod-start-timer.ts';
import { scalingSpecOf } from '#operator/controllers/worker-pool/pool-demand.ts';
import type { PoolObservation } from '#operator/controllers/worker-pool/pool-observation.ts';
import { expiringWithinMsOf, startAheadMsOf } from '#operator/forecast/forecasts.ts';

/** What a pool sees in one second. */
interface Second {
  readonly expected?: readonly ExpectedWork[];
  readonly ending?: readonly EndingWork[];
  readonly tasks?: number;
  readonly taken?: number;
  readonly room?: QueueCapacity;
  /** A new operator begins. It has not taken over the runs yet. */
  readonly isNew?: boolean;
  readonly isUnwritten?: boolean;
}

function work(at: number, more: Partial<ExpectedWork> = {}): ExpectedWork {
  return {
    id: 'w/3',
    work: 'train',
    workflow: 'w',
    queue: 'gpu',
    source: 'History',
    atMs: at * 1_000,
    tasks: 1,
    ...more,
  };
}

/** Reconciles a pool whose pods start in 60 s once a second. `sizes` has each change as `<second>: <pods>`. */
function live(seconds: number, at: (second: number) => Second, more: object = {}) {
  const autoscaling = { minReplicas: 0, maxReplicas: 4, scaleDownDelay: '30s', startAhead: '3m', ...more };
  const sizes: string[] = [];
  const outcomes: PredictionOutcome[] = [];
  let now: Second = {};
  let replicas: number = 0;
  let podSeconds: number = 0;
  let shown: AheadStatus | undefined;
  let recheckAtMs: number | undefined;
  let memory: SizeMemory = {};
  for (let second = 0; second < seconds; second += 1) {
    now = at(second);
    if (now.isNew === true) memory = {};
    const pool = {
      metadata: {},
      spec: { concurrency: 1, autoscaling },
      status: { ahead: shown, podStart: { usual: '60s' } },
    } as WorkerPool;
    const decision = decidePoolSize(factsIn(now, pool, replicas, second * 1_000), memory);
    memory = memoryAfterApply(decision, decision.replicas);
    outcomes.push(...decision.endedPredictions);
    if (decision.replicas !== replicas) sizes.push(`${second}: ${decision.replicas}`);
    ({ replicas, recheckAtMs } = decision);
    podSeconds += replicas;
    if (now.isUnwritten !== true) shown = aheadStatusOf(memory.ahead);
  }
  return { sizes, outcomes, podSeconds, shown, recheckAtMs };
}

function factsIn(second: Second, pool: WorkerPool, replicas: number, nowMs: number): SizeFacts {
  const { expected = [], ending = [], tasks = 0, taken = 0, room, isNew } = second;
  const capacities = new Map(room === undefined ? [] : [['gpu', room]]);
  const outlook = { capacities, takenEver: taken, areRunsKnown: isNew !== true };
  const expiring = expiringWithinMsOf(pool) > 0 ? expected : [];
  const ahead = {
    ...outlook,
    expected,
    expiring,
    ending,
    limitMs: startAheadMsOf(pool),
    startMs: 60_000,
    taskMs: undefined,
  };
  const seen = { replicas, demand: { waiting: 0, held: 0, inFlight: tasks } };
  return { nowMs, spec: scalingSpecOf(pool), seen, status: pool.status, ahead, workers: [] };
}

describe('when a pool starts pods ahead of expected tasks (`startAhead`) and the tasks arrive as expected', () => {
  const pipeline = (second: number): Second =>
    second < 90 ? { expected: [work(90)] } : { tasks: Number(second < 100) };

  test('the pod is ready just before the task arrives, and stays afterwards for the scale-down delay', () => {
    const { sizes, outcomes, shown } = live(200, pipeline);
    expect(sizes).toEqual(['26: 1', '130: 0']);
    expect(outcomes).toEqual([{ isUsed: true, pods: 1, savedMs: 60_000, wastedMs: 5_000 }]);
    expect(shown).toBeUndefined();
  });

  test('no pod starts early if `startAhead` is unset', () => {
    expect(live(200, pipeline, { startAhead: undefined }).sizes).toEqual(['90: 1', '130: 0']);
  });

  test("no pod starts before the expected task is recorded in the pool's status", () => {
    expect(live(50, (second) => ({ ...pipeline(second), isUnwritten: second < 40 })).sizes).toEqual(['41: 1']);
  });

  test('the pod that started early is recorded as having run a task, even if the task starts and ends between two polls of the queue', () => {
    const { sizes, outcomes } = live(200, (second) =>
      second < 90 ? pipeline(second) : { taken: Number(second > 92) },
    );
    expect(sizes).toEqual(['26: 1', '123: 0']);
    expect(outcomes).toMatchObject([{ isUsed: true }]);
  });

  test('the pool is checked every second around the expected time, since a short task triggers no reconcile', () => {
    const until = (seconds: number) => live(seconds, (second) => (second < 90 ? pipeline(second) : {})).recheckAtMs;
    expect([until(50), until(92)]).toEqual([90_000, 92_000]);
  });

  test('an idle pod is kept if the next task is expected soon, and is removed if the next task is a long way off', () => {
    const twice = (again: number) => (second: number) =>
      second < again ? { tasks: Number(second < 10), expected: [work(again)] } : { tasks: 1 };
    expect(live(170, twice(160)).sizes).toEqual(['0: 1']);
    expect(live(170, twice(160)).outcomes).toEqual([{ isUsed: true, pods: 1, savedMs: 60_000, wastedMs: 120_000 }]);
    expect(live(410, twice(400)).sizes).toEqual(['0: 1', '40: 0', '336: 1']);
  });
});

describe('when a pool expects a task that would expire before a new pod is ready', () => {
  const plain = { startAhead: undefined };
  const expiring = (at: number, more = {}) => work(at, { source: 'Beat', expiresAfterMs: 10_000, tasks: 3, ...more });

  test.each([
    ['gets one pod without startAhead', {}, {}, ['136: 1']],
    ['gets one pod before those of a short startAhead', { startAhead: '20s' }, {}, ['136: 1', '184: 3']],
    ['gets only the pods of a long startAhead', { startAhead: '3m' }, {}, ['136: 3']],
    ['gets no pod if a start is quick enough', {}, { expiresAfterMs: 90_000 }, []],
    ['gets no pod if its time is an estimate', {}, { source: 'History' }, []],
    ['gets no pod if the pool turns that off', { startBeforeExpiry: false }, {}, []],
  ])('a pod is started early only if that is needed and allowed: the task %s', (_outcome, spec, more, sizes) => {
    expect(live(199, () => ({ expected: [expiring(200, more)] }), { ...plain, ...spec }).sizes).toEqual(sizes);
  });

  test('the last pod is kept if its scale-down delay ends just as the task is due', () => {
    const at = (second: number) => ({ tasks: Number(second < 10 || second > 41), expected: [expiring(40)] });
    expect(live(50, at, plain).sizes).toEqual(['0: 1']);
  });

  test('a pod is kept for at most twice its startup time if the task never comes, even across operator restarts', () => {
    const at = (second: number) => (second % 20 === 19 ? { isNew: true } : { expected: [expiring(second + 30)] });
    const { podSeconds } = live(1_000, at, plain);
    expect(podSeconds).toBeGreaterThan(60);
    expect(podSeconds).toBeLessThanOrEqual(120);
  });
});

describe('when a pool starts pods ahead of expected tasks (`startAhead`) and the tasks do not arrive', () => {
  const lasting = { idleTimeout: '1h', scaleDownDelay: '10m' };

  test.each<[string, (second: number) => Second]>([
    ['when the step before hangs', (second) => ({ expected: [work(Math.max(90, second), { isLate: second > 90 })] })],
    ['when its time slips a little all the time', (second) => ({ expected: [work(second + 30)] })],
    ['when its time jumps back and forth', (second) => ({ expected: [work(second + (second % 50 < 25 ? 20 : 900))] })],
    [
      'when operators come and go',
      (second) => (second % 20 === 19 ? { isNew: true } : { expected: [work(second + 30)] }),
    ],
  ])('the pod is kept no longer than `startAhead` %s', (_when, at) => {
    const { podSeconds, sizes, outcomes } = live(2_000, at, lasting);
    expect(podSeconds).toBeGreaterThan(120);
    expect(podSeconds).toBeLessThanOrEqual(180);
    expect(sizes.at(-1)).toMatch(/: 0$/);
    expect(outcomes.filter(({ isUsed }) => isUsed)).toEqual([]);
  });

  test('the pod is removed soon after the workflow run is cancelled', () => {
    const { sizes, outcomes, shown } = live(100, (second) => (second < 40 ? { expected: [work(90)] } : {}), lasting);
    expect(sizes).toEqual(['26: 1', '50: 0']);
    expect(outcomes).toEqual([{ isUsed: false, pods: 1, savedMs: 0, wastedMs: 25_000 }]);
    expect(shown).toBeUndefined();
  });

  test('no pod starts early for an expected task that is already overdue', () => {
    expect(live(100, (second) => ({ expected: [work(second + 5, { isLate: true })] })).sizes).toEqual([]);
  });
});

describe('the number of pods that a pool starts ahead of expected tasks', () => {
  const other = (at: number, more: Partial<ExpectedWork> = {}): ExpectedWork => work(at, { id: 'w/4', ...more });
  const ends = (at: number, more: Partial<EndingWork> = {}): EndingWork[] => [
    { queue: 'gpu', atMs: at * 1_000, tasks: 1, workflow: 'v', isLate: false, ...more },
  ];

  test.each<[string, Second, number]>([
    ['is enough for the tasks that run concurrently', { expected: [work(30, { tasks: 2 }), other(40)] }, 3],
    ['is one for steps that follow each other', { expected: [work(30, { untilMs: 40_000 }), other(40)] }, 1],
    ['stays within maxReplicas', { expected: [work(30, { tasks: 100 })] }, 4],
    ['adds to the tasks that will still run', { tasks: 1, ending: ends(50), expected: [work(30)] }, 2],
    ['does not add to those that will have ended', { tasks: 1, ending: ends(20), expected: [work(30)] }, 1],
    ['adds to a late task of another run', { tasks: 1, ending: ends(0, { isLate: true }), expected: [work(30)] }, 2],
    [
      'leaves a preferred pool its part',
      { room: { elsewhere: 2, maxStarts: 9 }, expected: [work(30, { tasks: 3 })] },
      1,
    ],
    [
      'keeps to the limit of the queue',
      { room: { elsewhere: 0, maxStarts: 2 }, expected: [work(30, { tasks: 3 })] },
      2,
    ],
    ['is 0 for a paused queue', { room: { elsewhere: 0, maxStarts: 0 }, expected: [work(30)] }, 0],
  ])('matches the expected load: it %s', (_what, second, pods) => {
    expect(live(5, () => second).sizes.at(-1) ?? '0: 0').toMatch(new RegExp(`: ${pods}$`));
  });
});

describe("the startup time of a pool's pods", () => {
  const before = { usual: '50s', latest: ['50s', '40s'] };
  const pod = (isReady: boolean, restarts = 0) => ({ name: 'a', isReady, restarts, isUnscheduled: false });
  const [none, starting] = [[], [pod(false)]].map((pods) => ({ pods, reporting: new Set<string>() }));
  const online = { pods: [pod(true)], reporting: new Set(['a']) };

  test.each<[string, readonly unknown[], readonly string[]]>([
    ['lasts until the worker is online', [none, starting, { ...starting, pods: [pod(true)] }, online, online], ['60s']],
    [
      'lasts until the worker has loaded its model',
      [none, starting, { ...online, loading: new Set(['a']) }, online, online],
      ['60s'],
    ],
    ['is not taken from a pod that already existed', [starting, starting, online], []],
    ['is not taken from a pod that crashed', [none, starting, { ...online, pods: [pod(true, 1)] }], []],
    ['is not taken while the broker cannot be read', [none, starting, { pods: [pod(true)] }, online], []],
  ])('is measured only from a clean start that the operator observed: it %s', (_what, looks, measured) => {
    const starts = new PodStartTimer();
    const shown = looks.map((seen, at) => starts.observe(before, seen as PoolObservation, at * 30_000));
    expect(shown.at(-1)).toMatchObject({ usual: '50s', latest: [...measured, '50s', '40s'] });
  });
});
