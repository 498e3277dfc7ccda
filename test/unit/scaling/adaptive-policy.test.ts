import { describe, expect, test } from 'vitest';
import { defined } from '#core/base/defined.ts';
import { maxCheckpointLength, type AdaptiveStatus } from '#core/resources/worker-pool/adaptive.ts';
import { decodeCheckpoint } from '#core/pools/scaling/adaptive/checkpoint.ts';
import type { AdaptiveFacts } from '#core/pools/scaling/adaptive/measurements.ts';
import { advanceQueue, type WaitingTasks } from '#core/pools/scaling/adaptive/waiting-tasks.ts';
import type { AutoscalingSpec, ScalingVerdict } from '#core/pools/scaling/decide-replicas.ts';
import { recordResize, type OtherScaler } from '#core/pools/scaling/other-scaler.ts';
import { addWork, meanTaskMs, workSince, type WorkDone } from '#core/pools/scaling/task-time.ts';
import { decidePoolSize, memoryAfterApply, type SizeMemory } from '#core/pools/scaling/decide-pool-size.ts';
import { percentile } from '../../../tools/bench/percentile.ts';
import { arrivals, logNormal, traceOf } from '../../../tools/bench/scaling/loads.ts';
import { ModelPool } from '../../../tools/bench/scaling/model-pool.ts';
import type { Trace } from '../../../tools/bench/scaling/trace.ts';
import { SeededRandom } from '../../../tools/simulation/kernel/seeded-random.ts';

interface Setup {
  readonly seconds: number;
  readonly start?: number;
  readonly wait?: number;
  readonly spec?: Partial<AutoscalingSpec>;
  readonly edit?: { readonly at: number; readonly spec: Partial<AutoscalingSpec> };
  readonly restartAt?: number;
  readonly otherScaler?: OtherScaler | undefined;
  /** The operator makes no decision while nothing changes the depth of the queue. */
  readonly skips?: (second: number) => boolean;
  readonly facts?: (second: number) => Partial<AdaptiveFacts> & { readonly closedSlots?: number };
}

const specAt = (second: number, { spec, edit }: Partial<Setup>) => (edit && second >= edit.at ? edit.spec : spec);

/** Decides once a second for a pool with one slot in each pod. Times are in seconds. */
function live(trace: Trace, { seconds, start = 120, wait = 30, restartAt, skips, facts, ...setup }: Setup) {
  const pool = new ModelPool(trace, { podStartMs: start * 1_000, slots: 1 });
  const verdicts: ScalingVerdict[] = [];
  const statuses: (AdaptiveStatus | undefined)[] = [];
  let memory: SizeMemory = {};
  let recent: WorkDone | undefined = undefined;
  let done: WorkDone = pool.done;
  for (let second = 0; second < seconds; second += 1) {
    const nowMs = second * 1_000;
    pool.advanceTo(nowMs);
    recent = addWork(recent, workSince(done, pool.done));
    done = pool.done;
    if (skips?.(second) === true) continue;
    if (second === restartAt) memory = {};
    const target = { waitMs: wait * 1_000, ...defined({ taskMs: meanTaskMs(recent) }) };
    const limits = { minReplicas: 0, maxReplicas: 50, scaleDownDelayMs: 60_000, ...specAt(second, setup) };
    const startingForMs = pool.pods.filter(({ isReady }) => !isReady).map(({ createdAtMs }) => nowMs - createdAtMs);
    const { closedSlots = 0, ...more } = { ...facts?.(second) };
    const pods = { readyPods: pool.pods.length - startingForMs.length, startingForMs, startMs: start * 1_000 };
    const seen = {
      replicas: pool.pods.length,
      demand: { waiting: pool.waiting, held: 0, inFlight: pool.inFlight },
      closedSlots,
    };
    const spec = { kind: 'Auto', slotsPerReplica: 1, tasksPerSlot: 1, target, ...limits } as const;
    const adaptive = { ...pods, done, ...more };
    const status = defined({ adaptive: statuses.at(-1) });
    const decision = decidePoolSize(
      { nowMs, spec, seen, adaptive, status, workers: [], otherScaler: setup.otherScaler },
      memory,
    );
    memory = memoryAfterApply(decision, decision.replicas);
    pool.resize(decision.replicas);
    verdicts.push({ ...decision.verdict, recheckAtMs: decision.recheckAtMs });
    statuses.push(memory.adaptive?.status);
  }
  const sizes = verdicts.map(({ replicas }) => replicas);
  return { pool, verdicts, statuses, sizes, peak: (from: number, to = seconds) => Math.max(...sizes.slice(from, to)) };
}

const tasks = (count: number, at: number, duration: number, gap = 0): Trace =>
  Array.from({ length: count }, (_, index) => ({
    arrivalMs: (at + index * gap) * 1_000,
    durationMs: duration * 1_000,
  }));

function steady(seconds: number, rate: number, seed = 7): Trace {
  const random = new SeededRandom(seed, 'test');
  return traceOf(arrivals(random, seconds, rate), () => logNormal(random, 10));
}

/** One task from zero, so that task time and start time are measured after 122 s. */
const first = tasks(1, 0, 1);

describe('the adaptive autoscaling policy of a worker pool', () => {
  test('provides capacity for every task at once until task durations have been measured', () => {
    expect(
      live([...tasks(7, 0, 500), ...tasks(5, 200, 500)], { seconds: 400 }).sizes.filter((_, at) => at % 200 === 0),
    ).toEqual([7, 12]);
  });

  test('starts at most two pods for a burst of 16 short tasks that follows ten single tasks', () => {
    const trace = [...tasks(1, 0, 1.5), ...tasks(9, 47, 1.5, 1.7), ...tasks(16, 63, 1.5)];
    expect(live(trace, { seconds: 300, start: 45, wait: 5 }).pool.podStarts).toBeLessThanOrEqual(3);
  });

  test.each([
    { duration: 1.5, pause: 0, interval: 7 },
    { duration: 0.3, pause: 0, interval: 7 },
    { duration: 0.3, pause: 20, interval: 7 },
    { duration: 1.5, pause: 20, interval: 1 },
  ])(
    'does not mistake back-to-back tasks for a burst (tasks of $duration s, $pause s before a real burst, decisions every $interval s)',
    ({ duration, pause, interval }) => {
      const singles = tasks(Math.floor(15 / duration), 47, duration, duration);
      const trace = [...tasks(1, 0, duration), ...singles, ...tasks(24 / duration, 62 + pause, duration)];
      const skips = (second: number) => second > 47 && second < 62 && (second - 47) % interval !== 0;
      const { verdicts } = live(trace, { seconds: 300, start: 45, wait: 5, skips });
      expect(verdicts.filter(({ reason, replicas }) => reason === 'RecurringBursts' && replicas > 1)).toEqual([]);
    },
  );

  test('starts no pod for a backlog that is gone before the pod is ready', () => {
    expect(live([...first, ...tasks(100, 130, 1)], { seconds: 600 }).pool.podStarts).toBe(1);
  });

  test('scales up for a large one-off backlog without repeatedly stopping and starting pods, and scales down afterwards', () => {
    const { pool, sizes, peak } = live([...first, ...tasks(2_000, 130, 1)], { seconds: 900 });
    expect(peak(130, 135)).toBeGreaterThan(10);
    expect(pool.podStarts).toBeLessThanOrEqual(peak(130) + 1);
    expect(Math.max(...pool.waitsMs)).toBeLessThan(300_000);
    expect(sizes.at(-1)).toBeLessThanOrEqual(4);
  });

  test.each([10, 120, 300])('meets the target wait time under a steady load when pods take %i s to start', (start) => {
    const { pool, statuses } = live(steady(7_200, 0.5), { seconds: 7_200, start });
    const p95 = percentile(pool.waitsMs.slice(start), 0.95) / 1_000;
    expect(p95).toBeLessThanOrEqual(30);
    expect(pool.done.workedMs / pool.podMs).toBeGreaterThan(0.5);
    const { p95Wait = '', busyPercent = 0 } = statuses.at(-1) ?? {};
    // Status shows about the last hour. That is like the whole run only if the first start was short.
    if (start > 10) return;
    expect(Math.abs(Number.parseFloat(p95Wait) - p95)).toBeLessThan(4);
    expect(Math.abs(busyPercent / 100 - pool.done.workedMs / pool.podMs)).toBeLessThan(0.1);
  });

  test.each([
    { when: 'while others still wait', reportedAt: 132 },
    { when: 'after all have ended', reportedAt: 150 },
  ])('does not mistake one burst for two if some of its finished tasks are reported late, $when', ({ reportedAt }) => {
    // These 20 tasks came with the burst, and had ended before a reading could show them.
    const facts = (second: number) => {
      const ended =
        Number(second > 120) + (second >= reportedAt ? 20 : 0) + 10 * Math.min(4, Math.max(0, second - 130));
      return { done: { ended, workedMs: ended * 100 } };
    };
    const trace = [...tasks(1, 0, 0.1), ...tasks(40, 130, 0.1)];
    expect(live(trace, { seconds: 200, wait: 1, facts }).pool.podStarts).toBe(1);
  });

  test('keeps pods for bursts that recur', () => {
    const trace = [...first, ...[200, 800, 1_400, 2_000, 2_600].flatMap((at) => tasks(100, at, 1.5))];
    const { pool, verdicts } = live(trace, { seconds: 2_800 });
    expect(verdicts[2_590]?.reason).toBe('RecurringBursts');
    expect(percentile(pool.waitsMs.slice(-200), 0.95)).toBeLessThanOrEqual(30_000);
  });

  test('keeps pods for recurring bursts of which many tasks end between two decisions', () => {
    const bursts = Array.from({ length: 12 }, (_, index) => tasks(150, 200.5 + 300 * index, 0.1)).flat();
    const { pool, verdicts } = live([...tasks(1, 0, 0.1), ...bursts], { seconds: 3_600, wait: 3 });
    expect(verdicts[3_490]?.reason).toBe('RecurringBursts');
    expect(percentile(pool.waitsMs.slice(-900), 0.95)).toBeLessThanOrEqual(3_000);
  });

  test.each([
    ['take a hundred times as long', 100, 120, 200],
    ['wait for each other', 1e6, 120, 200],
    ['take forty times as long, so that some still end', 40, 120, 430],
  ])('scales up until every task can run when tasks suddenly %s', (...[, duration, start, withinSeconds]) => {
    const trace = [...first, ...tasks(200, 125, 1, 2), ...tasks(40, 600, duration)];
    const { pool } = live(trace, { seconds: 600 + withinSeconds, start });
    expect(pool.waitsMs).toHaveLength(trace.length);
  });

  test('keeps a pod between occasional tasks, and scales to zero within 30 minutes of the last task', () => {
    const { pool, sizes, verdicts } = live(tasks(10, 0, 5, 600), { seconds: 5_405 + 1_803 });
    expect(pool.podStarts).toBeLessThanOrEqual(2);
    expect(verdicts[5_390]).toMatchObject({ replicas: 1 });
    expect(sizes.at(-1)).toBe(0);
    expect(verdicts.at(-1)?.recheckAtMs).toBe(Infinity);
  });

  test.each([0, 300, 3_600])(
    'keeps the last idle pod for `maxIdle` (%i s), but at least for `scaleDownDelay`',
    (seconds) => {
      const { sizes } = live(tasks(30, 0, 5, 280), { seconds: 12_000, spec: { maxIdleMs: seconds * 1_000 } });
      // Without spare pods, the last task also waits for a start.
      expect(sizes.lastIndexOf(1) + 1 - (29 * 280 + 5)).toBe(seconds === 0 ? 120 + 60 : seconds);
    },
  );

  test('keeps no idle pod longer than `maxIdle`, even for recurring bursts', () => {
    const trace = [...first, ...[200, 500, 800, 1_100].flatMap((at) => tasks(100, at, 1.5))];
    const { verdicts, peak } = live(trace, { seconds: 1_600, spec: { maxIdleMs: 300_000 } });
    expect([verdicts[1_390]?.reason, peak(1_450)]).toEqual(['RecurringBursts', 0]);
  });

  test('keeps a pod through long gaps between tasks as soon as `maxIdle` is raised', () => {
    const edit = { at: 10_000, spec: { maxIdleMs: 3_600_000 } };
    expect(live(tasks(8, 0, 5, 2_400), { seconds: 17_000, edit }).pool.waitsMs.slice(-2)).toEqual([0, 0]);
  });

  test('infers no recurring load from a handful of tasks, and scales to zero within five minutes of them', () => {
    const trace = [...tasks(1, 1_000, 10), ...tasks(3, 1_080, 10), ...tasks(3, 1_200, 10)];
    const { verdicts, peak } = live(trace, { seconds: 3_200, start: 45 });
    expect(verdicts.map(({ reason }) => reason)).not.toContain('RecurringBursts');
    expect(peak(1_530)).toBe(0);
  });

  test('reports in the status when tasks are too rare to justify the idle pod that the target wait time would need', () => {
    const { sizes, statuses } = live(tasks(5, 0, 5, 2_400), { seconds: 10_000 });
    expect(statuses[9_610]?.obstacle).toContain('starting from zero, and a pod takes 120s to start');
    expect(sizes[9_600 + 125 + 125]).toBe(0);
    expect(statuses.at(-1)?.obstacle).toContain('after a pause of more than 30m');
  });

  test('keeps no spare pods for single tasks that are too rare to meet the target wait time', () => {
    const random = new SeededRandom(7, 'test');
    const trace = traceOf(arrivals(random, 40_000, 1 / 1_200), () => 20);
    const { sizes } = live(trace, { seconds: 40_000 });
    const cycles = trace.filter(({ arrivalMs }) => arrivalMs > 20_000_000).length;
    // Each task costs a start, its own time, and as long again as a start.
    expect(sizes.slice(20_000).reduce((sum, pods) => sum + pods)).toBeLessThan(1.2 * cycles * (120 + 20 + 120));
  });

  test('keeps no pods between bursts that are further apart than the longest idle time, and reports that in the status', () => {
    const { peak, statuses } = live(
      [0, 1, 2, 3].flatMap((hour) => tasks(100, hour * 3_600, 5)),
      { seconds: 12_000 },
    );
    expect(peak(3 * 3_600 + 600)).toBeLessThanOrEqual(1);
    expect(statuses.at(-1)?.obstacle).toContain('after a pause of more than 30m');
  });

  test('starts a spare pod as soon as a long task occupies the last idle pod', () => {
    const { pool } = live([...tasks(1, 0, 900), ...tasks(2, 1_500, 900, 400)], { seconds: 2_100 });
    expect(pool.waitsMs).toEqual([120_000, 0, 0]);
  });

  test('reports a full ResourceQuota, and does not add spare capacity later because of the delays that the quota caused', () => {
    const facts = () => ({ blockedBy: 'Quota' as const });
    const { statuses } = live([...first, ...tasks(2_000, 130, 1)], { seconds: 300, facts });
    expect(statuses.at(-1)?.obstacle).toContain('ResourceQuota');
    expect(decodeCheckpoint(statuses.at(-1)?.measurements)?.budget.late).toBe(0);
  });

  test('reports that `maxReplicas` is too low, and does not add spare capacity later because of the resulting delays', () => {
    const { statuses, verdicts } = live(steady(1_000, 1), { seconds: 1_000, spec: { maxReplicas: 3 } });
    expect(verdicts.at(-1)).toMatchObject({ replicas: 3, limit: 'TooManyReplicas' });
    expect(statuses.at(-1)?.obstacle).toBe('the load needs more pods than maxReplicas, which is 3');
    expect(decodeCheckpoint(statuses.at(-1)?.measurements)?.budget.late).toBe(0);
  });

  test('reports that another autoscaler holds the pool below `maxReplicas`, and does not add spare capacity later because of that', () => {
    const otherScaler = recordResize(undefined, { kind: 'HorizontalPodAutoscaler', name: 'shop', from: 3, to: 2 }, 0);
    const { statuses } = live(steady(1_000, 1), { seconds: 1_000, spec: { maxReplicas: 3 }, otherScaler });
    expect(statuses.at(-1)?.obstacle).toBe('another program resizes its Deployment, and holds it at 2');
    expect(decodeCheckpoint(statuses.at(-1)?.measurements)?.budget.late).toBe(0);
  });

  test('keeps idle pods at least as long as `scaleDownDelay` and `idleTimeout` say', () => {
    const spec = { scaleDownDelayMs: 900_000, idleTimeoutMs: 3_000_000 };
    const { sizes } = live([...first, ...tasks(500, 20, 1)], { seconds: 3_200, start: 10, spec });
    expect(sizes[900]).toBe(Math.max(...sizes));
    expect([sizes[3_000], sizes.at(-1)]).toEqual([1, 0]);
  });

  test.each([600, 1_500, 2_411])(
    'does not resize the pool abruptly when another operator becomes the leader after %i s',
    (restartAt) => {
      const [same, restarted] = [{}, { restartAt }].map(
        (more) => live(steady(3_000, 1), { seconds: 3_000, ...more }).sizes,
      );
      expect(restarted?.[restartAt]).toBe(same?.[restartAt]);
      for (let at = restartAt; at < restartAt + 500; at += 1)
        expect(Math.abs((restarted?.[at] ?? 0) - (same?.[at] ?? 0)), `at ${at} s`).toBeLessThanOrEqual(1);
    },
  );

  test('starts no pod for an idle pool when another operator becomes the leader', () => {
    const { sizes, peak } = live(steady(600, 1), { seconds: 3_000, restartAt: 2_700 });
    expect([sizes[2_699], peak(2_700)]).toEqual([0, 0]);
  });

  test("keeps no more pods for expected load than the limits of the pool's queues let tasks use", () => {
    expect(live(steady(1_500, 0.15), { seconds: 1_500 }).peak(1_000)).toBeGreaterThan(2);
    const { verdicts } = live(steady(1_500, 0.15), { seconds: 1_500, facts: () => ({ usableSlots: 2 }) });
    expect(verdicts.filter(({ reason, replicas }) => reason === 'ExpectedLoad' && replicas > 2)).toEqual([]);
  });

  test('scales up for all tasks that a throttled queue allows to start, even if they are short', () => {
    const facts = (second: number) => ({ throttled: second >= 130 ? 8 : 0 });
    expect(live([...first, ...tasks(8, 130, 1)], { seconds: 131, facts }).sizes.at(-1)).toBe(8);
  });

  test('adds a pod while another pod is reserved for one task that is suspected of killing a worker', () => {
    const facts = (second: number) => ({ closedSlots: second >= 130 ? 1 : 0 });
    expect(live([...first, ...tasks(3, 130, 1)], { seconds: 131, facts }).sizes.at(-1)).toBe(2);
  });
});

describe('when another pool waits for its device (such as a GPU), a pool with adaptive autoscaling', () => {
  const claimed = (second: number) => ({ claimedPods: second >= 1_400 && second < 1_410 ? 1 : 0 });

  test('releases its idle pod at once', () => {
    const { sizes } = live(tasks(5, 0, 5, 300), { seconds: 1_500, facts: claimed });
    expect([sizes[1_399], sizes[1_400], sizes.at(-1)]).toEqual([1, 0, 0]);
  });

  test.each([{ idleTimeoutMs: 600_000 }, { minReplicas: 1 }])(
    'still keeps a pod if its spec asks for that with %o',
    (spec) => {
      expect(live(tasks(5, 0, 5, 300), { seconds: 1_500, facts: claimed, spec }).sizes.at(-1)).toBe(1);
    },
  );

  test('does not take the device back for spare capacity within ten minutes', () => {
    const { verdicts, sizes } = live(steady(2_000, 0.2), { seconds: 2_000, facts: claimed });
    const retaken = verdicts
      .slice(1_410)
      .filter(({ reason, replicas }) => reason === 'ExpectedLoad' && replicas >= (sizes[1_399] ?? 0));
    expect(retaken).toEqual([]);
  });
});

test('adaptive autoscaling estimates the task duration from the latest worker report, and does not count the same report twice', () => {
  const limits = { kind: 'Auto', minReplicas: 0, maxReplicas: 9, scaleDownDelayMs: 60_000 } as const;
  const demand = { waiting: 3, held: 0, inFlight: 2 };
  const pods = { readyPods: 2, startingForMs: [], startMs: 40_000 };
  let memory: SizeMemory = {};
  const taskMsAfter = (ended: number, workedMs: number) => {
    const spec = { ...limits, slotsPerReplica: 1, tasksPerSlot: 1, target: { waitMs: 30_000, taskMs: 12_000 } };
    const adaptive = { ...pods, done: { ended, workedMs } };
    ({ memory } = decidePoolSize({ nowMs: 0, spec, seen: { demand, replicas: 2 }, adaptive, workers: [] }, memory));
    return memory.adaptive?.state?.model?.taskMs;
  };
  taskMsAfter(0, 0);
  expect([taskMsAfter(1, 10_000), taskMsAfter(1, 14_000), taskMsAfter(1, 14_000)]).toEqual([10_000, 14_000, 14_000]);
});

test('adaptive autoscaling can restore state saved by version 0.7.0, which does not record the longest gap between tasks', () => {
  const { measurements = '' } = live(first, { seconds: 200 }).statuses.at(-1) ?? {};
  const { budget } = decodeCheckpoint(measurements.replace(/,"pauseMs":\d+/, '')) ?? {};
  expect(budget).toEqual({ ...decodeCheckpoint(measurements)?.budget, pauseMs: 1_800_000 });
});

test("the saved state of adaptive autoscaling fits into the pool's status, and damaged state is ignored", () => {
  const trace = [...first, ...Array.from({ length: 30 }, (_, at) => tasks(20 + 10 * at, 200 + 400 * at, 1.5)).flat()];
  const { measurements: checkpoint = '' } =
    live(trace, { seconds: 12_500, spec: { maxReplicas: 1 } }).statuses.at(-1) ?? {};
  expect(checkpoint.length).toBeLessThan(maxCheckpointLength / 2);
  expect(decodeCheckpoint(checkpoint)?.bursts.length).toBeGreaterThan(10);
  const damaged = [undefined, '', 'null', '{}', checkpoint.replace(/"late":[^,]*/, '"late":"many"')];
  expect(damaged.map(decodeCheckpoint)).toEqual(damaged.map(() => undefined));
});

test('adaptive autoscaling does not mistake late reports of finished tasks, or a purged queue, for newly arrived tasks', () => {
  let queue: WaitingTasks = { cohorts: [{ atMs: 0, tasks: 1_000 }], total: 1_000 };
  let arrived: number = 0;
  for (let second = 1; second <= 40; second += 1) {
    const waiting = second > 20 ? 0 : 1_000 - 10 * second;
    const ended = 10 * Math.min(20, second - (second % 2));
    const step = advanceQueue(queue, { waiting, total: waiting + ended }, second * 1_000);
    queue = step.queue;
    arrived = arrived + step.arrived;
  }
  expect(arrived).toBe(0);
  expect(advanceQueue(queue, { waiting: 0, total: 203 }, 41_000).arrived).toBe(3);
});
