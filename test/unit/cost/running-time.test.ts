import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { eventLimits, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { trackWorker, type TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { judgeLiveness } from '#core/tasks/attempts/aggregate/unresponsive-worker.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { chargeIdleTime, type ObservedPod } from '#core/reports/cost/charge-idle.ts';
import { chargeWork, type PodWork } from '#core/reports/cost/charge-work.ts';
import { Charges, costParts } from '#core/reports/cost/charges.ts';
import { openAccount, type PodHold, type PodAccount, type PodSize } from '#core/reports/cost/pod-account.ts';
import {
  packRunCost,
  runCostFromStatus,
  showRunCost,
  unpackRunCost,
  withCharges,
} from '#core/reports/cost/run-cost.ts';
import { showPoolCost, type PoolCost } from '#core/reports/cost/show-pool-cost.ts';
import type { DeviceTime } from '#core/resources/worker-pool/device-time.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { DeviceMeter } from '#operator/controllers/worker-pool/device-meter.ts';

/** Times are seconds since the pod got its node. */
const at = (seconds: number): number => Date.parse('2026-01-01T00:00:00Z') + Math.round(seconds * 1_000);
const runA = 'aaaaaaaaaaaa';
const runB = 'bbbbbbbbbbbb';
const cluster = { podNamed: () => undefined, taskQueueOf: (name: string) => name, estimateWaitMs: () => undefined };
const oneGpu = { pool: 'gpu', slots: 1, gpus: 1, gpusPerTask: 1 };
let members = 0;

/** Without `run` it is a plain task, and without `until` it has only begun. */
function attempt(run: string, from: number, until?: number, more: Partial<AttemptEvent> = {}): AttemptEvent {
  members += 1;
  const id = run === '' ? `t${members}` : idOf(run, 1, members);
  const end = until === undefined ? {} : ({ attempt: 'Returned', endedAtMs: at(until) } as const);
  const where = { task: 'train', queue: 'q', worker: 'w@pod', retries: 0 };
  return { attempt: 'Begun', id, ...where, beganAtMs: at(from), ...end, ...more };
}

const idOf = (run48: string, step: number, member = 0): string =>
  encodeTaskId({ run48, round: 0, step, member, attempt: 0, kind: 'Message' });

const ended = (note: AttemptEvent, until: number): AttemptEvent => ({
  ...note,
  attempt: 'Returned',
  endedAtMs: at(until),
});

/** One pod with its worker and an operator. Account and worker pass through JSON, as they do between two turns. */
class Lab {
  readonly charges = new Charges();
  holds: readonly PodHold[] = [];
  runsBegan = 0;
  isLive = true;
  #account: PodAccount;
  #worker: TrackedWorker | undefined;
  #serial = 0;
  readonly #size: PodSize;

  constructor(size: PodSize = oneGpu) {
    this.#size = size;
    this.#account = openAccount(size, at(0));
  }

  batch(second: number, notes: readonly AttemptEvent[], more: Partial<AttemptEventBatch> = {}): AttemptEventBatch {
    this.#serial += 1;
    const writer = { worker: 'w@pod', namespace: 'ml', podUid: 'u', startedAtMs: at(0) };
    return { ...writer, atMs: at(second), serial: this.#serial, notes, ...more };
  }

  fold(second: number, batches: readonly AttemptEventBatch[]): this {
    const before = this.#worker;
    const { worker, ended } = trackWorker(before, batches as [AttemptEventBatch], { cluster, nowMs: at(second) });
    this.#worker = JSON.parse(JSON.stringify(worker)) as TrackedWorker;
    return this.#book(second, { before, batches, running: worker.running, ended });
  }

  hear(second: number, ...notes: readonly AttemptEvent[]): this {
    return this.fold(second, [this.batch(second, notes)]);
  }

  giveUp(second: number): this {
    const before = this.#worker;
    const verdict =
      before && judgeLiveness(before, { hasPod: true, isBusy: false, listeningSinceMs: 0, nowMs: at(second) });
    this.#worker = verdict?.worker;
    return this.#book(second, { before, batches: [], running: [], ended: verdict?.ended ?? [] });
  }

  /** `pod` is null for one that has gone unseen. */
  look(second: number, pod: Partial<ObservedPod> | null = {}): this {
    const usual = { ...this.#size, sinceMs: at(0), endedAtMs: undefined, mayBeBusy: false, hasWorked: false };
    const next = chargeIdleTime(new Map([['pod', this.#account]]), {
      charges: this.charges,
      nowMs: at(second),
      overflowedAtMs: 0,
      podNamed: () => (pod === null ? undefined : { ...usual, ...pod }),
      holdsOf: () => this.holds,
      isLive: () => this.isLive,
    });
    this.#account = JSON.parse(JSON.stringify(next.get('pod') ?? this.#account)) as PodAccount;
    return this;
  }

  end(second: number, pod: Partial<ObservedPod> = {}): this {
    return this.look(second + 1, { ...pod, endedAtMs: at(second) });
  }

  get pool() {
    return showPoolCost({ namespace: 'ml', pool: 'gpu', sinceMs: 0 }, this.charges.ofPool('gpu'));
  }

  /** The parts that are not 0. */
  get gpus(): object {
    const seconds = this.pool.gpuSeconds;
    return Object.fromEntries(costParts.flatMap((part) => (seconds?.[part] ? [[part, seconds[part]]] : [])));
  }

  costOf(run: string) {
    return showRunCost(withCharges(undefined, this.charges.runs.get(run) ?? new Map()));
  }

  #book(second: number, work: PodWork): this {
    const books = { charges: this.charges, nowMs: at(second), startOfRun: () => at(this.runsBegan) };
    this.#account = JSON.parse(JSON.stringify(chargeWork(this.#account, work, books))) as PodAccount;
    return this;
  }
}

describe('in cost accounting, the time that tasks run', () => {
  test('is split equally among tasks that share GPUs when GPU time is charged, but each task pays in full for its worker process', () => {
    const lab = new Lab({ pool: 'gpu', slots: 4, gpus: 2, gpusPerTask: 2 });
    lab.hear(30, attempt(runA, 0, 20), attempt(runB, 10, 30)).end(30);
    expect(lab.costOf(runA)).toMatchObject({ gpuSeconds: { running: 20 + 10 }, slotSeconds: { running: 20 } });
    expect(lab.gpus).toEqual({ runs: 60 });
    expect(lab.pool.slotSeconds).toMatchObject({ runs: 40, unclaimed: 80, total: 120 });
  });

  test("is charged only for the GPUs assigned to each task (`perTask`), and no workflow run pays for the pod's other GPUs", () => {
    const lab = new Lab({ pool: 'gpu', slots: 4, gpus: 8, gpusPerTask: 2 });
    expect(lab.hear(10, attempt(runA, 0, 10), attempt('', 0, 5)).gpus).toEqual({
      runs: 20,
      plainTasks: 10,
      unclaimed: 50,
    });
  });

  test('includes every retry, and is charged to the right workflow step even if the Celery client chose the task id', () => {
    const retried = { attempt: 'Retrying' } as const;
    const given = { stepId: idOf(runA, 700_001) };
    const { steps } = new Lab()
      .hear(9, attempt(runA, 0, 2, retried), attempt(runA, 2, 5), attempt('', 5, 9, given))
      .costOf(runA);
    expect(steps?.map(({ step, slotSeconds }) => [step, slotSeconds.running])).toEqual([
      [1, 5],
      [700_001, 4],
    ]);
  });

  test("is counted for a lost task only up to its worker's last report, and the time after that is recorded as unknown", () => {
    const lost = attempt(runA, 0);
    const lab = new Lab().hear(0, lost);
    lab.fold(10, [lab.batch(10, [], { running: [lost] })]);
    expect(lab.giveUp(45).end(60).gpus).toEqual({ runs: 10, unknown: 35, unclaimed: 15 });
  });

  test('is counted once for a task that was presumed lost and then finishes', () => {
    const slow = attempt(runA, 0);
    expect(new Lab().hear(10, slow).giveUp(45).hear(50, ended(slow, 50)).end(50).gpus).toEqual({ runs: 50 });
  });

  test("is counted in full when a worker's report of 600 tasks is read in two parts", () => {
    const notes = Array.from({ length: 600 }, (_, each) => attempt(runA, each / 100, (each + 1) / 100));
    const lab = new Lab();
    lab
      .fold(6, [lab.batch(6, notes.slice(0, eventLimits.inBatch))])
      .fold(6, [lab.batch(6, notes.slice(eventLimits.inBatch))]);
    expect(lab.costOf(runA).slotSeconds.running).toBeCloseTo(6, 1);
  });

  test('is not charged twice if the same usage report of a worker is delivered again later', () => {
    const lab = Object.assign(new Lab(), { isLive: false });
    const batch = lab.batch(10, [attempt(runA, 0, 10)]);
    lab
      .fold(10, [batch])
      .look(40)
      .fold(41, [batch])
      .hear(42, attempt(runA, 41, 42));
    expect(lab.fold(43, [batch]).end(43).gpus).toEqual({ runs: 11, runsIdle: 16, unclaimed: 16 });
  });

  test.each([3_600, -3_600])("is correct even if the worker's clock is off by %i s", (wrong) => {
    const lab = new Lab();
    const note = attempt(runA, 60 + wrong);
    lab.fold(60, [lab.batch(60 + wrong, [note])]).fold(70, [lab.batch(70 + wrong, [ended(note, 70 + wrong)])]);
    expect(lab.end(80).gpus).toEqual({ runsIdle: 60, runs: 10, unclaimed: 10 });
  });
});

describe('in cost accounting, the idle time of a worker pod', () => {
  test("is charged to a workflow run while the pod starts and between two of the run's tasks, but not after the last task", () => {
    const lab = new Lab()
      .look(30)
      .hear(70, attempt(runA, 60, 70))
      .look(95)
      .hear(110, attempt(runA, 100, 110));
    expect(lab.end(400).gpus).toEqual({ runsIdle: 60 + 30, runs: 20, unclaimed: 290 });
    expect(lab.costOf(runA).gpuSeconds).toEqual({ running: 20, idle: 90 });
  });

  test('is charged to no workflow run before the run began, before a standalone task, or between the tasks of two different runs', () => {
    const lab = Object.assign(new Lab(), { runsBegan: 50 });
    lab.hear(100, attempt(runA, 60, 70), attempt(runB, 75, 80), attempt('', 90, 100));
    expect(lab.gpus).toEqual({ unclaimed: 50 + 5 + 10, runsIdle: 10, runs: 15, plainTasks: 10 });
  });

  test('is charged to a workflow run for at most half an hour between two of its tasks', () => {
    const lab = new Lab().hear(7_300, attempt(runA, 0, 10), attempt(runA, 7_210, 7_220));
    expect(lab.gpus).toEqual({ runs: 20, runsIdle: 1_800, unclaimed: 5_400 });
  });

  test('is recorded without waiting for the pod to exit, once the workflow run has ended and the pod is known to be idle', () => {
    const lab = Object.assign(new Lab().hear(10, attempt(runA, 0, 10)), { isLive: false });
    expect(lab.look(100, { mayBeBusy: true }).gpus).toEqual({ runs: 10 });
    expect(lab.look(100).gpus).toEqual({ runs: 10, unclaimed: 75 });
  });

  test("is charged to a workflow run if the pod is kept running for that run's next task, even if the task is never sent", () => {
    const lab = Object.assign(new Lab(), { holds: [{ run: runB, step: 3, task: 'train', sinceMs: at(-1) }] });
    lab.look(1).look(60).holds = [];
    expect(lab.look(90.5).end(100).gpus).toEqual({ runsIdle: 90, unclaimed: 10 });
    expect(lab.costOf(runB).steps).toMatchObject([{ step: 3, task: 'train', gpuSeconds: { running: 0, idle: 90 } }]);
  });
});

describe("cost accounting records a worker pod's time as unknown", () => {
  test('if the worker runs tasks but does not report when they start and end', () => {
    const mute = { hasWorked: true, mayBeBusy: true };
    expect(new Lab().look(2_000, mute).end(2_100, mute).gpus).toEqual({ unknown: 2_100 });
  });

  test("if the worker's usage report for that period was lost", () => {
    const lab = new Lab().hear(10, attempt(runA, 0, 10));
    lab.batch(20, [attempt(runA, 10, 20)]);
    expect(lab.hear(30, attempt(runA, 25, 30)).end(35).gpus).toEqual({ runs: 15, unknown: 15, unclaimed: 5 });
  });

  test("for a task whose end is not known because the worker's report was lost, even while another task keeps running", () => {
    const lab = new Lab({ pool: 'gpu', slots: 2, gpus: 2, gpusPerTask: 1 });
    const lost = attempt(runA, 0);
    const long = attempt(runB, 0);
    lab.hear(1, lost, long).batch(2, [ended(lost, 2)]);
    lab.hear(3, attempt('', 3, 3)).hear(9, attempt('', 9, 9));
    lab.fold(10, [lab.batch(10, [], { running: [long] })]).hear(20, ended(long, 20));
    expect(lab.costOf(runA).slotSeconds.running).toBe(1);
    expect(lab.gpus).toEqual({ runs: 1 + 12, unknown: 9 + 8, unclaimed: 10 });
  });

  test("after a worker's usage report was lost, unless a later report shows that the same task was running the whole time", () => {
    const lab = new Lab();
    const long = attempt(runA, 0);
    lab.hear(1, long).batch(10, [], { running: [long] });
    for (const second of [20, 30]) lab.fold(second, [lab.batch(second, [], { running: [long] })]);
    expect(lab.gpus).toEqual({ runs: 30 });
  });

  test('after the last report of a pod that disappeared while it ran a task', () => {
    expect(new Lab().hear(10, attempt(runA, 0)).end(14).giveUp(50).gpus).toEqual({ runs: 10, unknown: 4 });
  });
});

test('the cost of a pod that disappeared while the operator was down is counted until the operator last saw the pod', () => {
  expect(
    new Lab()
      .hear(10, attempt(runA, 0, 10))
      .look(60)
      .look(900, null).gpus,
  ).toEqual({ runs: 10, unclaimed: 50 });
});

test("the cost of a pod that disappeared while the operator was down is counted until its worker's last report, even if that is read late", () => {
  const lab = new Lab().look(5);
  expect(lab.fold(900, [lab.batch(20, [attempt('', 0, 10)])]).look(900, null).gpus).toEqual({
    plainTasks: 10,
    unclaimed: 10,
  });
});

test("a workflow run's total cost includes the steps that its status has no room to list, and steps that used GPUs are always listed", () => {
  const charges = new Charges();
  for (let step = 0; step < 300; step += 1) charges.ofStep(runA, step, 'load').slotMs = 1_000;
  Object.assign(charges.ofStep(runA, 300, 'train'), { slotMs: 1, gpuMs: 1 });
  const steps = charges.runs.get(runA) ?? new Map();
  const shown = showRunCost(withCharges(unpackRunCost(packRunCost(withCharges(undefined, steps))), steps));
  expect(shown).toMatchObject({ slotSeconds: { running: 600.002 }, steps: { length: 50 } });
  expect(shown.steps?.at(-1)).toMatchObject({ task: 'train', gpuSeconds: { running: 0.002 } });
  expect(showRunCost(runCostFromStatus(shown))).toEqual(shown);
});

const tasksOfSlot = fc.array(
  fc.record({ run: fc.constantFrom('', runA, runB), pause: fc.nat(20), seconds: fc.nat(30) }),
  { maxLength: 6 },
);

const worlds = fc.record({
  slots: fc.array(tasksOfSlot, { minLength: 1, maxLength: 4 }),
  accelerator: fc.constantFrom<{ count: number; perTask?: number }>(
    { count: 1 },
    { count: 3 },
    { count: 8, perTask: 2 },
  ),
  /** What happens in each second, in a circle. */
  fates: fc.array(fc.constantFrom('Read', 'Read', 'Wait', 'Repeat', 'Look', 'Hold'), { minLength: 1, maxLength: 20 }),
  lostBatches: fc.option(fc.array(fc.nat(30), { maxLength: 4 }), { nil: undefined, freq: 2 }),
});

type World = typeof worlds extends fc.Arbitrary<infer Value> ? Value : never;

function tasksIn({ slots }: World) {
  return slots.flatMap((own) => {
    let until = 0;
    return own.map(({ run, pause, seconds }) => {
      const from = until + pause;
      until = from + seconds;
      return { run, from, until, note: attempt(run, from) };
    });
  });
}

type Tasks = ReturnType<typeof tasksIn>;

const runningAt = (tasks: Tasks, second: number): Tasks =>
  tasks.filter(({ from, until }) => from <= second && second < until);

/** What the worker writes in this second. */
function batchesAt(lab: Lab, tasks: Tasks, second: number): readonly AttemptEventBatch[] {
  const notes = tasks.flatMap(({ from, until, note }) => {
    if (until === second) return [ended(note, until)];
    return from === second ? [note] : [];
  });
  const running = runningAt(tasks, second).map(({ note }) => note);
  if (second % 10 === 0 && running.length > 0) return [lab.batch(second, notes, { running })];
  return notes.length > 0 ? [lab.batch(second, notes)] : [];
}

function play(lab: Lab, tasks: Tasks, seconds: readonly number[], { fates, lostBatches = [] }: World): void {
  let unread = [] as AttemptEventBatch[];
  let read = [] as AttemptEventBatch[];
  for (const second of seconds) {
    unread.push(...batchesAt(lab, tasks, second).filter(({ serial }) => !lostBatches.includes(serial)));
    const fate = second === seconds.at(-1) ? 'Read' : fates[second % fates.length];
    if (fate === 'Wait') continue;
    if (unread.length > 0) {
      lab.fold(second, fate === 'Repeat' ? [...read.slice(-1), ...unread] : unread);
      read = unread;
      unread = [];
    }
    lab.holds = fate === 'Hold' ? [{ run: runB, step: 2, task: 'next', sinceMs: at(second) }] : [];
    if (fate !== 'Read') lab.look(second);
  }
}

/** What the pool's status shows when it looks at the pod each second. */
function deviceTimeOf({ accelerator }: World, tasks: Tasks, seconds: readonly number[]): DeviceTime {
  const meter = new DeviceMeter();
  const pool = { spec: { accelerator } } as WorkerPool;
  const pods = [{ metadata: { name: 'pod', uid: 'u' }, spec: { nodeName: 'node' } }];
  for (const second of seconds)
    meter.sample(
      pool,
      { pods, leases: [{ podUid: 'u', slots: 1, busy: runningAt(tasks, second).length }] },
      at(second),
    );
  return meter.sample(pool, { pods: [] }, at(seconds.length)) as DeviceTime;
}

test("the GPU time charged to tasks and as idle adds up to the worker pool's total GPU time, even if usage reports are split, repeated or lost", async () => {
  const holds = (world: World): void => {
    const tasks = tasksIn(world);
    const { count, perTask } = world.accelerator;
    const seconds = [...Array(Math.max(0, ...tasks.map(({ until }) => until)) + 5).keys()];
    const lab = new Lab({ pool: 'gpu', slots: world.slots.length, gpus: count, gpusPerTask: perTask ?? count });
    play(lab, tasks, seconds, world);
    const { busySeconds, idleSeconds } = deviceTimeOf(world, tasks, seconds);
    const { gpuSeconds: gpus, slotSeconds } = lab.end(seconds.length).pool as Required<PoolCost>;
    expect(gpus.total).toBeCloseTo(busySeconds + idleSeconds, 2);
    expect(slotSeconds.total).toBeCloseTo(world.slots.length * seconds.length, 2);
    const ofRun = (run: string) => lab.costOf(run).gpuSeconds ?? { running: 0, idle: 0 };
    expect(ofRun(runA).running + ofRun(runB).running).toBeCloseTo(gpus.runs, 2);
    expect(ofRun(runA).idle + ofRun(runB).idle).toBeCloseTo(gpus.runsIdle, 2);
    if (world.lostBatches !== undefined) return;
    const shares = seconds.flatMap((second) =>
      runningAt(tasks, second).map(({ run }, _at, all) => ({ run, share: perTask ?? count / all.length })),
    );
    const owedBy = (owner: string): number =>
      shares.reduce((sum, { run, share }) => sum + (run === owner ? share : 0), 0);
    expect(gpus.unknown).toBe(0);
    expect(gpus.runs + gpus.plainTasks).toBeCloseTo(busySeconds, 2);
    expect(ofRun(runA).running).toBeCloseTo(owedBy(runA), 2);
    expect(gpus.plainTasks).toBeCloseTo(owedBy(''), 2);
  };
  await fc.assert(fc.property(worlds, holds), { numRuns: 300 });
});
