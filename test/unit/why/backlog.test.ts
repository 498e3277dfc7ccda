import { describe, expect, test } from 'vitest';
import type { EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { countAttempt, emptyTally, type Tally } from '#core/tasks/attempts/aggregate/tally.ts';
import { withAttempts } from '#core/tasks/attempts/aggregate/task-profile.ts';
import { showParked } from '#core/queues/contents/waiting/parked-facts.ts';
import { diagnosesSchema, type Diagnosis } from '#core/resources/task-queue/diagnoses.ts';
import { setTroubleGauges } from '#core/reports/telemetry/trouble-gauges.ts';
import { withReading, type BacklogTrend } from '#core/reports/why/backlog/backlog-trend.ts';
import { diagnoseQueue } from '#core/reports/why/backlog/diagnose-queue.ts';
import { diagnosesInStatus, publishDiagnoses } from '#core/reports/why/backlog/diagnoses-in-status.ts';
import { RecentAttempts } from '#core/reports/why/backlog/recent-attempts.ts';
import type { TaskHistory } from '#core/reports/why/backlog/task-history.ts';
import { flattenWhy, formatWhyOnOneLine } from '#core/reports/why/combine-explanations.ts';
import { findTroubles } from '#core/reports/why/doctor/troubles.ts';
import { whyPool } from '#core/reports/why/pools/why-pool.ts';
import { whyQueue } from '#core/reports/why/queues/why-queue.ts';
import { whyWaitingTask } from '#core/reports/why/queues/why-waiting-task.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { CauseName } from '#core/reports/why/why.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { queueHealth } from '../../../dashboard/page/rows/queue-pool-health.ts';
import { poolRow } from '../../../dashboard/server/rows/pool-row.ts';
import { queueRow } from '../../../dashboard/server/rows/queue-row.ts';
import { atMaxReplicas, condition, pool, queue, ready, workflow } from '../../support/fixtures/why-objects.ts';

/** Times are in seconds before now. */
const nowMs = Date.parse('2026-12-23T08:30:30Z');
const ago = (seconds: number): number => nowMs - seconds * 1_000;

interface Runs {
  readonly task?: string;
  readonly queue?: string;
  readonly from: number;
  readonly to?: number;
  readonly every: number;
  /** Several values take turns. */
  readonly seconds: number | readonly number[];
  readonly state?: EndedAttempt['state'];
  readonly error?: string;
  readonly image?: string;
  readonly id?: string;
  readonly batch?: EndedAttempt['batch'];
  /** The pods take turns. */
  readonly pods?: number;
  /** Returns the index of the attempt that sent this one. A negative one is not on record. */
  readonly parentOf?: (at: number) => number;
}

function attemptsOf({ task = 'render', queue = 'gpu', from, to = 0, every, seconds, ...runs }: Runs): EndedAttempt[] {
  const durations = [seconds].flat();
  return Array.from({ length: Math.ceil((from - to) / every) }, (_, at) => {
    const endedAtMs = Math.round(ago(from - at * every));
    return {
      id: runs.id ?? `${task}-${from}-${at}`,
      parentId: runs.parentOf && `${task}-${from}-${runs.parentOf(at)}`,
      task,
      queue,
      retries: 0,
      beganAtMs: endedAtMs - (durations[at % durations.length] ?? 0) * 1_000,
      endedAtMs,
      at: { pod: `big-${at % (runs.pods ?? 1)}`, pool: 'big', revision: 'r', image: runs.image ?? 'app:1' },
      state: runs.state ?? 'Succeeded',
      error: runs.error,
      batch: runs.batch,
      waitedMs: undefined,
      isWaitEstimated: false,
      untilMs: undefined,
    };
  });
}

function historyOf(attempts: readonly EndedAttempt[]): TaskHistory {
  const byMinute = Map.groupBy(attempts, ({ endedAtMs }) => endedAtMs - (endedAtMs % 60_000));
  const minutes = [...byMinute].map(([startMs, ended]): readonly [number, Tally] => {
    const tally = emptyTally();
    for (const attempt of ended) countAttempt(tally, attempt);
    return [startMs, tally];
  });
  return { minutes, releases: withAttempts(undefined, attempts).releases };
}

/** How many tasks wait, and have been taken, so many seconds ago. */
type Depths = (seconds: number) => readonly [waiting: number, taken: number];
const growing =
  (since: number, takenPerSecond = 2): Depths =>
  (seconds) => [Math.max(0, since - seconds), Math.round((600 - seconds) * takenPerSecond)];
const atOnce =
  (since: number, count: number): Depths =>
  (seconds) =>
    seconds > since ? [0, 0] : [count - (since - seconds), since - seconds];
const stuck: Depths = (seconds) => [seconds > 300 ? 0 : 3, 0];

interface Scene {
  readonly runs?: readonly Runs[];
  /** The ages of running attempts. */
  readonly running?: readonly (readonly [task: string, seconds: number, queue?: string])[];
  readonly depths?: Depths;
  readonly slots?: number;
  readonly busiestKey?: number;
  /** When this operator became the leader. */
  readonly leadsSince?: number;
  readonly spec?: object;
  readonly status?: object;
  readonly pool?: Parameters<typeof pool>[1];
}

function namespaceOf({
  runs = [],
  running = [],
  depths = growing(120),
  slots = 2,
  leadsSince = 3_600,
  ...scene
}: Scene) {
  const recent = new RecentAttempts();
  const histories = new Map<string, TaskHistory>();
  const ended = runs.flatMap(attemptsOf).sort((one, other) => one.endedAtMs - other.endedAtMs);
  for (const [task, attempts] of Map.groupBy(ended, (each) => each.task)) {
    histories.set(task, historyOf(attempts));
    const seen = attempts.filter(({ endedAtMs }) => endedAtMs > ago(leadsSince));
    recent.add(task, seen, nowMs);
  }
  recent.prune(nowMs);
  let trend: BacklogTrend | undefined;
  for (let seconds = Math.min(600, leadsSince); seconds >= 0; seconds -= 5) {
    const [waiting, taken] = depths(seconds);
    trend = withReading(trend, { atMs: ago(seconds), waiting, taken, isServed: true });
  }
  const found = diagnoseQueue({
    queue: 'gpu',
    nowMs,
    slots,
    running: running.map(([task, seconds, from = 'gpu'], at) => {
      return { id: `id${at}`, task, queue: from, pool: 'big', beganAtMs: ago(seconds) };
    }),
    loads: recent.loads,
    deaths: recent.deaths,
    loops: recent.loops,
    trends: new Map([['gpu', trend!]]),
    histories,
    busiestKey: scene.busiestKey,
    memorySettingOf: () => 'celery.maxMemoryPerChild',
  });
  const counts = { waiting: depths(0)[0], workers: 1, inFlight: running.length, ...scene.status };
  const status = { ...counts, ...diagnosesInStatus(publishDiagnoses(undefined, found, nowMs).diagnoses, counts) };
  diagnosesSchema.parse(status.diagnoses ?? []);
  const pods = { replicas: 2, readyReplicas: 2, slots: { busy: slots, free: 0 }, conditions: [ready, atMaxReplicas] };
  return { queues: [queue('gpu', status, scene.spec)], pools: [pool('big', { ...pods, ...scene.pool })] } as const;
}

const usual: Runs = { from: 900, to: 120, every: 0.5, seconds: [0.18, 0.2, 0.22] };
const steady: Runs = { from: 900, every: 0.5, seconds: [0.9, 1, 1.1] };
const tooMany = "ConnectionError('429 for ann@example.com')";
const storm: Runs = { task: 'webhook', from: 120, every: 0.25, seconds: 0.5, state: 'Retried', error: tooMany };
const polling: Runs = { ...storm, task: 'celery.chord_unlock', error: "Retry('Task can be retried', None, 1)" };
const killed = { state: 'Lost', error: "WorkerLost('out of memory (limit 256Mi): the worker restarted')" } as const;
/** A global lock is held for a second, while the autoscaler goes from one pod of two slots to three. */
const locked: readonly Runs[] = [
  { from: 200, to: 191, every: 1, seconds: [1, 1.4, 1.8, 2, 2, 2, 2, 2, 2] },
  { from: 191, to: 184, every: 1, seconds: 3.6, pods: 2 },
  { from: 184, every: 1, seconds: 5.7, pods: 3 },
];
/** Four slots run tasks of half a second. */
const polls: Runs = { task: 'poll', from: 130, every: 0.135, seconds: 0.5 };
const twice = (at: number): number => Math.floor((at - 1) / 2);
const oneInTwelve: readonly Runs[] = [
  { task: 'export', from: 120, every: 2, seconds: 0.5 },
  { task: 'export', from: 98, every: 24, seconds: 0.5, ...killed },
];
const recycled: Scene = { runs: [{ from: 200, every: 5.5, seconds: 0.11 }], slots: 1 };
const freeSlots = { slots: { busy: 1, free: 3 }, conditions: [ready] };
const heldByKey = {
  spec: { perKey: { key: 'kwargs.tenant', maxInFlight: 1 } },
  status: { parked: 3, startable: 0 },
  depths: stuck,
  pool: freeSlots,
  slots: 4,
};

interface Row extends Scene {
  readonly is: string;
  readonly cause: CauseName | undefined;
  readonly says: readonly string[];
  /** The first command. More pods or a higher limit are advised only where `patch` is expected. */
  readonly command: string | undefined;
  readonly alsoPods?: true;
}

// oxfmt-ignore
const rows: readonly Row[] = [
  { is: 'more tasks arrive than the pool can run', runs: [steady], cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'the backlog is ten seconds old', runs: [steady], depths: growing(10), cause: 'Undetermined', says: ['not known yet'], command: '--state running' },
  { is: 'the workers report no attempts', cause: 'Undetermined', says: ['not known yet'], command: '--state running' },
  { is: 'the operator has just restarted', runs: [steady], leadsSince: 10, cause: 'Undetermined', says: ['not known yet'], command: '--state running' },
  { is: 'both slots hang', runs: [usual], running: [['render', 780], ['render', 700]], depths: stuck, cause: 'TaskOverdue', says: ['task render id0 has been running for over 13m', 'usually takes 2', '2 of 2 slots'], command: 'tasks show id0 -n ml' },
  { is: 'both slots hang, and the operator has just restarted', runs: [usual], running: [['render', 780], ['render', 700]], leadsSince: 5, cause: 'TaskOverdue', says: ['13m'], command: 'tasks show id0' },
  { is: 'a hung task holds a key', ...heldByKey, runs: [usual], running: [['render', 300]], cause: 'TaskOverdue', says: ['over 5m', 'perKey.maxInFlight'], command: 'tasks show id0' },
  { is: 'a hung task uses up maxInFlight', spec: { maxInFlight: 1 }, runs: [usual], running: [['render', 300]], pool: freeSlots, cause: 'TaskOverdue', says: ['(maxInFlight)'], command: 'tasks show id0' },
  { is: 'a task of another queue hangs on the pool', runs: [{ ...usual, task: 'sync', queue: 'cpu' }], running: [['sync', 300, 'cpu'], ['sync', 200, 'cpu']], cause: 'TaskOverdue', says: ['of TaskQueue cpu, which shares the pool'], command: 'tasks show id0' },
  { is: 'one of fifty slots hangs', runs: [{ from: 900, every: 0.2, seconds: 10 }], running: [['render', 300]], slots: 50, cause: 'PoolTooSmall', says: ['too small', 'also: task render id0'], command: 'patch' },
  { is: 'a task hangs, and none waits', runs: [usual], running: [['render', 300]], depths: () => [0, 0], cause: undefined, says: ['no tasks are waiting', 'probably hung'], command: undefined },
  { is: 'a task hangs in a paused queue', spec: { paused: true }, runs: [usual], running: [['render', 300]], cause: 'QueuePaused', says: ['is paused', 'probably hung'], command: 'resume' },
  { is: 'tasks without a history run long', running: [['train', 780], ['train', 700]], depths: stuck, cause: 'TaskRunsLong', says: ['no success is on record', 'not known whether they are hung', 'if that running time is normal'], command: 'tasks show id0', alsoPods: true },
  { is: 'a task without a history holds a key', ...heldByKey, running: [['train', 300]], cause: 'KeyLimit', says: ['also: task train id0'], command: 'keys' },
  { is: 'long tasks take their usual time', runs: [{ from: 3_000, to: 300, every: 300, seconds: 600 }], running: [['render', 500], ['render', 300]], depths: stuck, cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'a task runs as long as it rarely has', runs: [usual, { from: 2_000, to: 1_999, every: 1, seconds: 400 }], running: [['render', 300], ['render', 200]], depths: stuck, cause: 'TaskRunsLong', says: ['not known whether'], command: 'tasks show', alsoPods: true },
  { is: 'a task is retried without end', runs: [storm], cause: 'RetryStorm', says: ['task webhook keeps being retried', 'with ConnectionError;'], command: 'tasks failures --task webhook -n ml' },
  { is: 'retries use up a rate limit', spec: { rateLimit: '4/s' }, status: { rateOut: '4/s' }, runs: [{ ...storm, seconds: 0 }, { ...steady, every: 2 }], cause: 'RetryStorm', says: ['a rate of 4/s'], command: 'tasks failures' },
  { is: 'a rate limit holds healthy tasks back', spec: { rateLimit: '2/s' }, status: { rateOut: '2/s' }, runs: [usual, { ...steady, from: 120 }], cause: 'RateLimit', says: ['a rate of 2/s'], command: 'patch' },
  { is: 'retries wait for their countdown', runs: [{ ...storm, to: 40 }], depths: () => [0, 0], cause: undefined, says: ['keeps being retried'], command: undefined },
  { is: 'polling fills the pool', runs: [polling], cause: 'RetryStorm', says: ['without an error', 'a longer countdown'], command: 'tasks failures' },
  { is: 'a task is retried, and others wait for a moment beside free slots', runs: [storm], depths: growing(5), pool: freeSlots, status: { rateOut: '4/s' }, cause: 'Backlog', says: ['also: task webhook keeps being retried'], command: undefined },
  { is: 'a task is retried, and a backlog lasts beside free slots', runs: [storm], pool: freeSlots, status: { rateOut: '4/s' }, cause: 'RetryStorm', says: ['keeps being retried'], command: 'tasks failures' },
  { is: 'a storm has ended', runs: [{ ...storm, from: 400, to: 200 }, steady], cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'a few tasks are retried', runs: [steady, { ...storm, task: 'render', every: 5 }], cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'calls time out and fail', runs: [{ ...usual, to: 240 }, { from: 210, every: 15, seconds: 30, state: 'Failed', error: 'ReadTimeout()' }], running: [['render', 25], ['render', 22]], cause: 'TaskFailing', says: ['ReadTimeout'], command: 'tasks failures' },
  { is: 'a third of the tasks fail in their usual time', runs: [steady, { ...steady, every: 1, state: 'Failed', error: 'KeyError()' }], cause: 'PoolTooSmall', says: ['too small', 'keeps failing'], command: 'patch' },
  { is: 'a release is ten times slower', runs: [usual, { from: 120, every: 1, seconds: 2, image: 'app:2' }], cause: 'TaskSlower', says: ['from 200ms to 2s', 'release app:2'], command: 'tasks summary --task render' },
  { is: 'a release is a third slower', runs: [{ ...steady, to: 120 }, { from: 120, every: 0.67, seconds: [1.2, 1.35, 1.5], image: 'app:2' }], cause: 'TaskSlower', says: ['release app:2'], command: 'tasks summary' },
  { is: 'a dependency got slow without a release', runs: [usual, { from: 120, every: 1, seconds: 2 }], cause: 'TaskSlower', says: ['no release explains'], command: 'tasks summary' },
  { is: 'a dependency got slow some minutes after a release', runs: [{ ...usual, to: 500 }, { ...usual, from: 500, image: 'app:2' }, { from: 120, every: 1, seconds: 2, image: 'app:2' }], cause: 'TaskSlower', says: ['no release explains'], command: 'tasks summary' },
  { is: 'a dependency got slow a minute after a release', runs: [{ ...usual, to: 180 }, { ...usual, from: 180, image: 'app:2' }, { from: 120, every: 1, seconds: 2, image: 'app:2' }], cause: 'TaskSlower', says: ['no release explains'], command: 'tasks summary' },
  { is: "a task's own rate limit leaves the slots idle", runs: [{ from: 900, every: 2, seconds: 0.5 }], cause: 'Undetermined', says: ['rate_limit'], command: 'tasks summary' },
  { is: 'running times vary widely', runs: [{ from: 900, every: 1, seconds: [0.1, 0.2, 9, 0.3, 0.1, 4, 0.2, 0.1, 0.5, 0.1, 0.2, 12, 0.1] }], depths: growing(120, 0.5), cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'one task was slow', runs: [steady, { from: 3, to: 2, every: 1, seconds: 15 }], cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'added pods only queue for a lock', runs: locked, slots: 6, depths: growing(180, 1), cause: 'Contention', says: ['more pods did not raise the throughput of task render', 'with 1 pod it ended at 60/m and took 1.9s; with 3 pods it ended at 60/m and took 5.7s', 'a shared resource'], command: 'tasks summary' },
  { is: 'the pods were doubled again, and still queue for a lock', runs: [{ from: 900, to: 90, every: 1, seconds: 5.7, pods: 3 }, { from: 90, every: 1, seconds: 12, pods: 6 }], slots: 12, cause: 'Contention', says: ['with 3 pods', 'with 6 pods'], command: 'tasks summary' },
  { is: 'added pods raised the throughput', runs: [{ from: 200, to: 184, every: 1, seconds: 2 }, { from: 184, every: 0.33, seconds: 2, pods: 3 }], slots: 6, depths: growing(180), cause: 'PoolTooSmall', says: ['too small', 'this assumes that the tasks do not wait for a shared resource', 'the backlog went from 160 to 180 tasks'], command: 'patch' },
  { is: 'pods were added because a dependency got slow', runs: [usual, { from: 120, every: 0.55, seconds: 3.3, pods: 3 }], slots: 6, cause: 'TaskSlower', says: ['no release explains'], command: 'tasks summary' },
  { is: 'a task sends itself twice', runs: [{ ...polls, parentOf: twice }], slots: 4, cause: 'TaskLoop', says: ['task poll sends itself more than once', '128 tasks sent 256'], command: 'tasks summary --task poll' },
  { is: 'a task sends itself once', runs: [{ ...polls, parentOf: (at) => at - 50 }], slots: 4, cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'a task fans out twice', runs: [{ ...polls, parentOf: (at) => Math.floor((at - 1) / 40) }], slots: 4, cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'groups of one size follow each other', runs: [{ ...polls, parentOf: (at) => at - (at % 20) - 1 }], slots: 4, cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'recursions of one depth keep arriving', runs: [{ ...polls, parentOf: (at) => (at % 63 === 0 ? -1 : at - (at % 63) + twice(at % 63)) }], slots: 4, cause: 'PoolTooSmall', says: ['too small'], command: 'patch' },
  { is: 'one input in twelve needs too much memory', runs: oneInTwelve, depths: () => [0, 0], cause: undefined, says: ["it is not known what used the memory: if some inputs need more, raise the pool's memory limit"], command: undefined },
  { is: 'a task now fails every time, and none waits', runs: [usual, { from: 120, every: 1, seconds: 0, state: 'Failed', error: 'OperationalError()' }], depths: () => [0, 0], cause: undefined, says: ['keeps failing', 'OperationalError'], command: undefined },
  { is: 'each process is replaced after one task', ...recycled, cause: 'Undetermined', says: ['maxMemoryPerChild'], command: 'tasks summary' },
  { is: 'tasks that wait for their subtasks hold every slot', running: [['report', 207], ['report', 206]], depths: stuck, cause: 'TaskRunsLong', says: ['waits for a subtask on the same pool'], command: 'tasks show id0', alsoPods: true },
  { is: 'a burst arrives', runs: [{ from: 60, every: 1, seconds: 2 }], depths: atOnce(60, 1_000), cause: 'Burst', says: ['a burst of 1,000 tasks', 'mostly run render'], command: 'patch' },
  { is: 'arrivals have tripled', runs: [{ ...steady, to: 120, every: 2 }, { ...steady, from: 120 }], cause: 'Burst', says: ['are usual'], command: 'patch' },
  { is: 'a burst slows its tasks a little', runs: [{ ...steady, to: 60 }, { from: 60, every: 0.7, seconds: 1.4 }], depths: atOnce(60, 1_000), cause: 'Burst', says: ['a burst', 'got slower'], command: 'patch' },
  { is: 'one key has sent a burst', spec: { perKey: { key: 'kwargs.tenant' } }, runs: [steady], depths: atOnce(60, 1_000), busiestKey: 930, cause: 'KeyBurst', says: ['one key has 930 of the 940'], command: 'keys gpu' },
  { is: 'an old backlog is shrinking', runs: [steady], leadsSince: 60, depths: (seconds) => [100 + seconds, 600 - seconds], status: { rateIn: '60/m', rateOut: '2/s' }, cause: 'Backlog', says: ['shrinking'], command: undefined },
  { is: 'memory grows until pods are killed', runs: [steady, { from: 500, every: 200, seconds: 1, ...killed }], cause: 'OutOfMemory', says: ['3 tasks in WorkerPool big', 'limit 256Mi', 'celery.maxMemoryPerChild'], command: 'tasks failures' },
  { is: 'one task needs too much memory, and its pool crashes', runs: [steady, { from: 100, every: 40, seconds: 1, id: 'hog', ...killed }], pool: { readyReplicas: 0, conditions: [condition('Ready', 'False', 'ContainerCrashing', 'it crashes')] }, cause: 'PoolBroken', says: ['it crashes', 'needs more memory'], command: 'logs' },
  { is: 'a task hangs, one is retried and one got slower', slots: 4, runs: [usual, { from: 120, every: 2, seconds: 2, image: 'app:2' }, storm, { ...usual, task: 'sync' }], running: [['sync', 100]], cause: 'RetryStorm', says: ['webhook keeps', 'sync id0', 'render got slower'], command: 'tasks failures' },
  { is: 'the pool starts from zero', runs: [usual], pool: { replicas: 1, readyReplicas: 0, slots: { busy: 0, free: 0 } }, status: { workers: 0 }, cause: 'PodsStarting', says: ['is starting'], command: 'get pods' },
];

describe.each(rows)('when a queue has a backlog and $is', ({ cause, says, command, alsoPods, ...scene }) => {
  const seen = namespaceOf(scene);
  const [own] = seen.queues;
  const [serving] = seen.pools;
  const why = whyQueue(own, seen);

  test('`kubectl arpeggio why` names the cause with its evidence', () => {
    expect(why.cause).toBe(cause);
    for (const words of says) expect(formatWhyOnOneLine(why)).toContain(words);
    expect(why.command).toEqual(command && expect.stringContaining(command));
    expect(JSON.stringify(own.status)).not.toContain('example.com');
  });

  test("the dashboard, the alerts and the Workflow's explanation give the same cause as `kubectl arpeggio why` gives for the queue", () => {
    const run = workflow('Running', '', { steps: [{ id: 1, path: 'spec', queue: 'gpu', state: 'Queued' }] });
    const found = findTroubles(seen);
    const all = [why, whyPool(serving, seen), whyWorkflow(run, seen), ...found.map((each) => each.why)];
    const advisesCapacity = all.flatMap(flattenWhy).some((each) => each.command?.includes('patch') === true);
    expect(advisesCapacity).toBe(command === 'patch' || alsoPods === true);
    expect(whyWorkflow(run, seen).cause).toBe(cause);
    expect(queueHealth(queueRow(own), { queues: [queueRow(own)], pools: [poolRow(serving)] }).why).toEqual(why);
    const alerted: unknown[] = [];
    setTroubleGauges(seen, (_name, labels) => alerted.push(Reflect.get(labels, 'cause')));
    const isDueToTask = /^(Task|Retry|Contention|OutOfMemory|KeyBurst)/.test(cause ?? '');
    expect(alerted[0]).toBe(isDueToTask ? cause : undefined);
    if (isDueToTask) expect(whyPool(serving, seen).sentence).not.toContain('running normally');
    if (isDueToTask) expect(found.find(({ level }) => level === undefined)?.why.cause).toBe(cause);
  });
});

test("`kubectl arpeggio why` reports that a pool's tasks run out of memory, even when no task waits", () => {
  const seen = namespaceOf({ runs: oneInTwelve, depths: () => [0, 0], pool: freeSlots });
  expect(formatWhyOnOneLine(whyPool(seen.pools[0], seen))).toMatch(/^WorkerPool big has 2 pods ready.*5 tasks .* died/);
});

describe('after a worker has reduced the batches of a task', () => {
  const batch = { size: 16, limit: 64 };
  const reduced = (from: number): Runs => ({
    from,
    to: from - 30,
    every: 1,
    seconds: 1,
    batch: { ...batch, reducedTo: 16 },
  });
  const says = 'a worker has reduced the batches of task render from 64 to 16 calls, because a batch timed out';

  test.each<[string, Scene, boolean]>([
    ['says so while no task waits', { runs: [reduced(200)], depths: () => [0, 0], pool: freeSlots }, true],
    ['says so beside a backlog', { runs: [reduced(30)] }, true],
    [
      'says so while another pod has full batches',
      {
        runs: [
          { ...reduced(60), pods: 2 },
          { ...steady, from: 20, batch },
        ],
      },
      true,
    ],
    [
      'stops saying so once that worker has full batches again',
      { runs: [reduced(60), { ...steady, from: 20, batch }] },
      false,
    ],
    ['stops saying so after ten minutes without a batch', { runs: [reduced(700)] }, false],
  ])('`kubectl arpeggio why` for the queue and the pool %s', (_, scene, isSaid) => {
    const seen = namespaceOf(scene);
    const whys = [whyQueue(seen.queues[0], seen), whyPool(seen.pools[0], seen)];
    expect(whys.map((why) => formatWhyOnOneLine(why).includes(says))).toEqual([isSaid, isSaid]);
  });
});

test('a backlog while workers are idle is reported as a problem, and the pool is not described as running normally', () => {
  const seen = namespaceOf(recycled);
  expect(findTroubles(seen)).toMatchObject([{ name: 'gpu', why: { cause: 'Undetermined' } }]);
  expect(whyPool(seen.pools[0], seen).sentence).not.toContain('running normally');
  expect(findTroubles(namespaceOf({ runs: [steady], depths: growing(10) }))).toEqual([]);
});

test('a backlog while workers are idle is reported as a problem even if another task of the pool keeps failing', () => {
  const unregistered = { state: 'Failed', error: "NotRegistered('invoice')" } as const;
  const runs: readonly Runs[] = [
    { task: 'sms', from: 120, every: 5, seconds: 0.05 },
    { task: 'invoice', queue: 'invoices', from: 120, every: 2, seconds: 0, ...unregistered },
  ];
  const causes = findTroubles(namespaceOf({ runs, slots: 4 })).map(({ why }) => why.cause);
  expect(causes).toEqual(['Undetermined', 'TaskFailing']);
});

test('a task that polls by retrying itself is not reported as a problem while no other task waits', () => {
  expect(findTroubles(namespaceOf({ runs: [polling], depths: () => [0, 0] }))).toEqual([]);
});

describe('when a hung task blocks its key in a queue with `perKey` limits', () => {
  const seen = namespaceOf({ ...heldByKey, runs: [usual], running: [['render', 300]] });
  const whyOf = (facts: Parameters<typeof showParked>[0]) =>
    whyWaitingTask(
      { queue: 'gpu', task: 'render', taskId: 'x', position: 1, bytes: 1, parked: showParked(facts) },
      seen,
      'ml',
    );

  test('`kubectl arpeggio why` names the hung task for a waiting task with the same key', () => {
    expect(whyOf({ reason: 'MaxInFlight', key: '=acme', ahead: 0, holders: ['id0'] })).toMatchObject({
      cause: 'TaskOverdue',
      command: 'kubectl arpeggio tasks show id0 -n ml',
    });
  });

  test.each([{ reason: 'MaxInFlight', holders: ['healthy'] }, { reason: 'RateLimit' }, { reason: 'Turn' }] as const)(
    '`kubectl arpeggio why` does not name the hung task for a task with another key: %j',
    (facts) => {
      const parked = { ...facts, key: '=globex', ahead: 0 } as Parameters<typeof showParked>[0];
      expect(JSON.stringify(whyOf(parked))).not.toContain('id0');
    },
  );

  test("the hung task's Workflow reports that the task is probably hung", () => {
    const steps = [{ id: 1, path: 'spec', task: 'render', queue: 'gpu', state: 'Running', taskId: 'id0' }];
    expect(whyWorkflow(workflow('Running', '', { steps }), seen).sentence).toContain('probably hung');
  });
});

test("the figures in a backlog's diagnosis are updated in the status once a minute, but a new cause appears at once", () => {
  const stormOf = (count: number): Diagnosis[] => [{ cause: 'RetryStorm', task: 'x'.repeat(999), count }];
  const first = publishDiagnoses(undefined, stormOf(10), 0);
  expect(diagnosesSchema.safeParse(first.diagnoses).success).toBe(true);
  expect(publishDiagnoses(first, stormOf(20), 59_000)).toBe(first);
  expect(publishDiagnoses(first, stormOf(20), 60_000).diagnoses).toMatchObject([{ count: 20 }]);
  expect(publishDiagnoses(first, [...stormOf(20), { cause: 'Overload' }], 1).diagnoses).toHaveLength(2);
});

test('`kubectl arpeggio why` does not advise creating a TaskQueue that already exists', () => {
  const missing = condition('Ready', 'False', 'QueueNotFound', reportCause('QueueNotFound', { queues: ['gpu'] }));
  const pools = [pool('big', { conditions: [missing] })];
  expect(findTroubles({ pools, queues: [] })).toHaveLength(1);
  expect(findTroubles({ pools, queues: [queue('gpu', { waiting: 0 })] })).toEqual([]);
});
