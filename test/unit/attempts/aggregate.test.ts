import { describe, expect, test } from 'vitest';
import type { AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { addDuration, emptyHistogram, quantileMs } from '#core/tasks/attempts/aggregate/duration-histogram.ts';
import { showFailure } from '#core/tasks/attempts/show/show-failure.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { countFailuresSince, withFailures } from '#core/tasks/attempts/aggregate/failure-groups.ts';
import {
  trackWorker,
  type ClusterFacts,
  type TrackedWorkerUpdate,
} from '#core/tasks/attempts/aggregate/track-worker.ts';
import { QueueWaitEstimator } from '#core/tasks/attempts/aggregate/queue-wait-estimator.ts';
import { packAttempts, unpackAttempts, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { judgeLiveness, unresponsiveAfterMs } from '#core/tasks/attempts/aggregate/unresponsive-worker.ts';
import { releaseLabel, withAttempts } from '#core/tasks/attempts/aggregate/task-profile.ts';
import { decodeEventBatch, type AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { showSummary } from '#core/tasks/attempts/show/show-summary.ts';
import { escapeSelectorValue } from '#core/tasks/attempts/show/selector-value.ts';
import { taskSelectionOf } from '#core/tasks/attempts/show/task-selection.ts';
import { parseSelector } from '#core/queues/contents/selector.ts';
import { TaskLabels } from '#core/reports/telemetry/task-labels.ts';

const nowMs = 1_800_000_000_000;
const minuteMs = 60_000;
const hourMs = 3_600_000;
const release = { pool: 'cpu', revision: 'r1', image: 'app:1' };
const cluster: ClusterFacts = {
  podNamed: () => ({ uid: 'u', ...release }),
  taskQueueOf: (name) => name,
  estimateWaitMs: () => 70,
};
const begun: AttemptEvent = {
  attempt: 'Begun',
  id: 'a',
  task: 't',
  queue: 'q',
  worker: 'w@p',
  retries: 0,
  beganAtMs: 1_000,
};
const returned: AttemptEvent = { ...begun, attempt: 'Returned', endedAtMs: 3_000 };

function follow(
  first: Partial<AttemptEventBatch>,
  ...later: readonly Partial<AttemptEventBatch>[]
): TrackedWorkerUpdate {
  const batchOf = (more: Partial<AttemptEventBatch>, serial: number): AttemptEventBatch => {
    return { atMs: 20_000, worker: 'w@p', namespace: 'ml', podUid: 'u', startedAtMs: 1, serial, notes: [], ...more };
  };
  return trackWorker(undefined, [batchOf(first, 1), ...later.map((each, at) => batchOf(each, at + 2))], {
    cluster,
    nowMs,
  });
}

test('the task history records which call a duplicate task call was merged into, and leaves the duplicate out of failure and duration statistics', () => {
  const note = { ...returned, attempt: 'Raised', error: 'Boom()', mergedInto: 'first' };
  const { ended, worker } = follow({ notes: decodeEventBatch(JSON.stringify({ notes: [note] }))?.notes ?? [] });
  expect(unpackAttempts(packAttempts(ended))).toMatchObject([{ state: 'Merged', mergedInto: 'first' }]);
  const [{ tally } = {}] = withAttempts(undefined, ended).releases;
  expect([worker.failed, tally]).toMatchObject([0, { failed: 0, other: 1, waited: emptyHistogram() }]);
});

test('the task history counts copies of a task in two queues as two attempts, even if they begin in the same millisecond', () => {
  const { ended, worker } = follow({ notes: [begun, { ...begun, queue: 'audit' }, { ...returned, queue: 'audit' }] });
  expect([ended, worker.running]).toMatchObject([[{ queue: 'audit' }], [{ queue: 'q' }]]);
});

describe('in the task history, an attempt that a worker has started', () => {
  test.each<[string, readonly Partial<AttemptEventBatch>[], readonly string[], number]>([
    ['counts as running until its end is reported', [{}], [], 1],
    ['ends once', [{ notes: [returned] }], ['Succeeded'], 0],
    [
      'ends once if a client repeats the batch',
      [{ notes: [returned] }, { notes: [returned], serial: 2 }],
      ['Succeeded'],
      0,
    ],
    ["counts as running while the worker's snapshots list it", [{ running: [begun] }], [], 1],
    ['has an unknown end if a snapshot omits it', [{ running: [] }], ['Unknown'], 0],
    ['is not ended by a snapshot from the moment in which it began', [{ running: [], atMs: 1_100 }], [], 1],
    ['is lost if its worker starts again', [{ startedAtMs: 9_000, serial: 1 }], ['Lost'], 0],
  ])(
    "gets its state (running, succeeded, lost or unknown) from that worker's later reports: the attempt %s",
    (_, later, states, running) => {
      const { ended, worker } = follow({ notes: [begun] }, ...later);
      expect([ended.map(({ state }) => state), worker.running.length]).toEqual([states, running]);
    },
  );

  test('has its time in the queue measured from its eta, or estimated if the task has no eta', () => {
    expect(follow({ notes: [{ ...returned, dueAtMs: 400 }, returned] }).ended).toMatchObject([
      { waitedMs: 600, isWaitEstimated: false },
      { waitedMs: 70, isWaitEstimated: true },
    ]);
  });

  const silent = { hasPod: true, isBusy: false, listeningSinceMs: 0, nowMs: nowMs + unresponsiveAfterMs };
  test.each([
    ['is lost when its worker is silent and has no tasks', {}, 1],
    ['counts as running if it only keeps its worker too busy to report', { isBusy: true }, 0],
    ['counts as running while its pod is cut off and keeps the message', { holdsMessages: (): boolean => true }, 0],
    [
      'is lost if its cut-off pod is known to have died',
      { holdsMessages: (): boolean => true, causeOf: () => 'OOMKilled' },
      1,
    ],
    ['counts as running while leases are unknown', { isBusy: undefined }, 0],
    ['counts as running if the operator was not listening', { listeningSinceMs: nowMs + 1 }, 0],
    ['is lost at once with its pod', { hasPod: false, nowMs }, 1],
  ])(
    'is shown as lost after its worker goes silent, unless there is a sign that it still runs: the attempt %s',
    (_, signs, lost) => {
      expect(judgeLiveness(follow({ notes: [begun] }).worker, { ...silent, ...signs })?.ended ?? []).toHaveLength(lost);
    },
  );

  const causeOf = (startedAtMs: number): string => `the end of worker ${startedAtMs}`;
  test("is reported as lost with the cause of its own worker's death", () => {
    const { ended = [] } = judgeLiveness(follow({ notes: [begun] }).worker, { ...silent, causeOf }) ?? {};
    expect(ended).toMatchObject([
      { error: "WorkerLost('the end of worker 1: the worker stopped reporting while the task was running')" },
    ]);
  });

  test("gets the cause of its worker's death added later if that cause becomes known only after the worker has restarted", () => {
    const { ended, worker } = follow({ notes: [begun] }, { startedAtMs: 9_000, notes: [{ ...begun, id: 'b' }] });
    expect(ended).toMatchObject([
      { error: "WorkerLost('cause unknown: the worker restarted while the task was running')" },
    ]);
    const signs = { ...silent, isBusy: true, causeOf };
    const verdict = judgeLiveness(worker, signs)!;
    expect(verdict).toMatchObject({
      ended: [],
      explained: [
        { id: 'a', error: "WorkerLost('the end of worker 1: the worker restarted while the task was running')" },
      ],
      worker: { running: [{ id: 'b' }] },
    });
    expect(judgeLiveness(verdict.worker!, signs)).toBeUndefined();
  });
});

function ended(agoMs: number, more: Partial<EndedAttempt> = {}, ranMs = 100): EndedAttempt {
  return {
    id: 'a',
    task: 't',
    queue: 'q',
    retries: 0,
    state: 'Succeeded',
    at: { pod: 'p', ...release },
    beganAtMs: nowMs - agoMs - ranMs,
    endedAtMs: nowMs - agoMs,
    waitedMs: undefined,
    isWaitEstimated: true,
    error: undefined,
    untilMs: undefined,
    ...more,
  };
}

describe('task failures in the task history', () => {
  const groupsOf = (failures: readonly EndedAttempt[]) => withFailures([], failures, { tracebacks: new Map(), nowMs });
  const failed = (error: string, agoMs = 0): EndedAttempt => ended(agoMs, { state: 'Failed', error });

  test.each([
    [["E('order 17')", "E('order 5')"], ["E('order …')"]],
    [["E('order 17')", "E('order 17')"], ["E('order 17')"]],
    [['E(<A at 0x7f3a>)', 'E(<A at 0x7fb0>)'], ['E(<A at …>)']],
    [
      ["E('s3')", "E('s4')", "F('s3')"],
      ["E('s3')", "E('s4')", "F('s3')"],
    ],
    ['ghijklm'.split('').map((name) => `E(${name})`), ['E(g)', 'E(h)', 'E(i)', 'E(j)', 'E(k)', 'E…']],
    [
      ['KeyError(7)', "KeyError('email')", 'KeyError(8)'],
      ['KeyError(…)', "KeyError('email')"],
    ],
  ])('are grouped by similar error text: %j form the groups %j', (errors, groups) => {
    expect(groupsOf(errors.map((error) => failed(error))).map(({ error }) => error)).toEqual(groups);
  });

  const ofStep = (member: number, attempt: number): string =>
    encodeTaskId({ run48: 'aaaaaaaabbbb', round: 0, step: 1, member, attempt, kind: 'Message' });
  const tries = (states: readonly EndedAttempt['state'][], more: (nth: number) => Partial<EndedAttempt>) =>
    states.map((state, nth) => ended((states.length - nth) * 20_000, { state, error: 'E()', ...more(nth) }));
  const sixFailures = Array.from({ length: 6 }, () => 'Failed' as const);

  test.each<[string, readonly EndedAttempt[], [attempts: number, tasks: number]]>([
    ['self.retry()', tries(['Retried', 'Retried', 'Failed'], (retries) => ({ retries })), [3, 1]],
    ['lost workers', tries(['Lost', 'Lost', 'Failed'], () => ({})), [3, 1]],
    ['two retried steps', [0, 1].flatMap((at) => tries(sixFailures, (nth) => ({ id: ofStep(at, nth) }))), [12, 2]],
    ['a step that recovers', tries(['Failed', 'Succeeded'], (nth) => ({ id: ofStep(0, nth) })), [1, 0]],
    ['a step with changing errors', tries(sixFailures, (nth) => ({ id: ofStep(0, nth), error: `E${nth}()` })), [6, 1]],
    ['a dead letter that is sent again', tries(sixFailures, (nth) => ({ id: 'a', error: `E${nth % 2}()` })), [6, 1]],
    ['different tasks', tries(sixFailures, (nth) => ({ id: `task-${nth}` })), [6, 6]],
    ['a step with a client id', tries(['Failed', 'Failed'], (nth) => ({ stepId: ofStep(0, nth) })), [2, 1]],
  ])('count each failed task once, however many attempts it had: %s', (_, attempts, expected) => {
    const oneByOne = attempts
      .toSorted((one, other) => one.endedAtMs - other.endedAtMs)
      .reduce((groups, each) => withFailures(groups, [each], { tracebacks: new Map(), nowMs }), groupsOf([]));
    const options = { namespace: 'n', connection: 'c', sinceMs: nowMs - 10 * minuteMs, nowMs, withTraceback: false };
    for (const groups of [groupsOf(attempts), oneByOne]) {
      const shown = groups.map((group) => showFailure(group, options));
      const sumOf = (field: 'recentCount' | 'recentFailedTasks') => shown.reduce((sum, each) => sum + each[field]!, 0);
      expect([sumOf('recentCount'), sumOf('recentFailedTasks')]).toEqual(expected);
    }
  });

  test('are counted only within the requested period', () => {
    const [group] = groupsOf([30 * hourMs, 3 * hourMs, 20 * minuteMs, minuteMs].map((agoMs) => failed('E()', agoMs)));
    const counts = [10 * minuteMs, hourMs, 24 * hourMs].map(
      (agoMs) => group && countFailuresSince(group, nowMs - agoMs, nowMs),
    );
    expect(counts).toEqual([1, 2, 3]);
    expect(group).toMatchObject({ count: 4, firstAtMs: nowMs - 30 * hourMs, lastAtMs: nowMs - minuteMs });
  });
});

describe("the comparison of a task's duration between versions of its WorkerPool", () => {
  const runs = (image: string, ranMs: number, agosMs: readonly number[], pool = 'cpu'): EndedAttempt[] =>
    agosMs.map((agoMs) => ended(agoMs, { at: { pod: 'p', pool, revision: image, image } }, ranMs));
  const old = runs('old', 100, [9 * hourMs, 8 * hourMs, 7 * hourMs]);
  const next = runs('new', 300, [3 * hourMs, 2 * hourMs, 1_000]);

  test.each([
    ['compares the last two releases', [...old, ...next], 3],
    ['is the same while an old pod ends its last task', [...old, ...next, ...runs('old', 100, [0])], 3],
    ['is reversed after a rollback', [...old, ...runs('new', 400, [6e6, 5e6, 4e6]), ...runs('old', 100, [0])], 0.25],
    ['is unknown after two runs', [...old, ...next.slice(1)], undefined],
    [
      'is unknown while the newest release has too few runs',
      [...old, ...runs('new', 300, [6e6, 5e6, 4e6]), ...runs('newest', 9, [0])],
      undefined,
    ],
    ['skips a release that was soon replaced', [...old, ...runs('brief', 9, [5 * hourMs]), ...next], 3],
    ['does not compare two pools', [...old, ...runs('new', 300, [3, 2, 1], 'gpu')], undefined],
  ])(
    'gives the ratio of new to old duration once both versions have run the task often enough: the ratio %s',
    (_, attempts, ratio) => {
      const releases = [...withAttempts(undefined, attempts).releases];
      const facts = {
        namespace: 'ml',
        task: 't',
        steps: new Map(),
        releases,
        running: 0,
        lastAtMs: 0,
        recordedSinceMs: 0,
      };
      const shown = showSummary(facts, { first: { stepMs: hourMs, startMs: 0 }, nowMs, withSeries: false });
      expect(shown.sinceRelease?.runRatio).toBe(ratio);
    },
  );
});

test('percentiles of task durations are accurate to within 10 percent', () => {
  const durations = emptyHistogram();
  for (let ms = 1; ms <= 10_000; ms += 1) addDuration(durations, ms);
  for (const part of [0.01, 0.5, 0.95])
    expect(Math.abs(quantileMs(durations, part) / (part * 10_000) - 1)).toBeLessThan(0.1);
});

describe('the estimate of how long a task waited in its queue', () => {
  /** Four readings a second. Each pair is what waits and what was taken during one second. */
  function waitsAfter(seconds: readonly (readonly [waiting: number, taken: number])[]): QueueWaitEstimator {
    const waits = new QueueWaitEstimator();
    for (const [second, [waiting, taken]] of seconds.entries())
      for (const quarter of [0, 1, 2, 3]) waits.addReading({ atMs: second * 1_000 + quarter * 250, waiting, taken });
    return waits;
  }

  test('is the age of the oldest message, and zero for an empty queue', () => {
    const waits = waitsAfter([
      [0, 0],
      [1, 0],
      [1, 0],
      [2, 0],
      [2, 0],
      [1, 1],
      [1, 1],
      [0, 2],
      [0, 2],
    ]);
    expect([5_010, 8_500].map((atMs) => waits.waitedMs(atMs))).toEqual([4_010, 0]);
    // The second message came at 3,000. The flow of a queue keeps one point a second, and confirms it by three readings.
    expect(waits.waitedMs(7_010)).toBeLessThanOrEqual(4_010);
    expect(waits.waitedMs(7_010)).toBeGreaterThan(2_500);
  });

  test('is short for a task that arrived just after a worker started, even if an earlier task waited long for that worker', () => {
    const waits = waitsAfter([[0, 0], ...Array.from({ length: 37 }, () => [1, 0] as const), [0, 2]]);
    expect([37_900, 37_950].map((atMs) => waits.waitedMs(atMs))).toEqual([36_900, 200]);
  });

  test('is longer for the task that arrived first, when two tasks arrived at different times and start together', () => {
    const depths = [0, 1, 1, 1, 1, 1, 2, 2, 2, 2].map((waiting) => [waiting, 0] as const);
    const waits = waitsAfter(depths);
    expect(waits.waitedMs(10_000)).toBe(9_000);
    expect(waits.waitedMs(10_001)).toSatisfy((ms: number) => ms > 2_500 && ms <= 4_001);
  });

  test("is unknown for messages that were queued before the queue's length was first read", () => {
    expect(
      waitsAfter([
        [5, 0],
        [5, 0],
        [4, 1],
      ]).waitedMs(2_010),
    ).toBeUndefined();
  });
});

test('a task can be selected by its name, whatever characters the name has', () => {
  const task = 'add(2, 3) != 100% \\ é';
  const parsed = parseSelector(`task=${escapeSelectorValue(task)}`);
  const asked = taskSelectionOf(parsed.ok ? parsed.value : [], ['task'], nowMs);
  expect(asked.ok && asked.value.valuesOf('task')).toEqual([task]);
});

test('metrics have a limited number of task names in each namespace, and an idle name is evicted for a new one', () => {
  const labels = new TaskLabels(2);
  expect(['a', 'b', 'c', 'a'].map((task) => labels.labelOf('ml', task, 0).task)).toEqual(['a', 'b', '(other)', 'a']);
  expect(labels.labelOf('shop', 'c', 0)).toEqual({ task: 'c' });
  expect(labels.labelOf('ml', 'c', hourMs)).toEqual({ task: 'c', replaced: 'b' });
});

test("the statistics of a task name a release by the same id as its pool's status", () => {
  const runsOn = (id: string, agoMs: number) =>
    [0, 1, 2].map((nth) => ended(agoMs - nth, { at: { ...release, pod: 'p', revision: `pod-${id}`, release: id } }));
  const { releases } = withAttempts(undefined, [...runsOn('a1', hourMs), ...runsOn('b2', minuteMs)]);
  expect(releaseLabel(releases[0]!, releases[1]!)).toBe('app:1 (b2)');
});
