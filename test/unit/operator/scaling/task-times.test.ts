import { expect, test } from 'vitest';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { noTelemetry, type Telemetry } from '#core/reports/telemetry/telemetry.ts';
import type { DepthChange } from '#operator/maintenance/depths/depths.ts';
import type { Pod } from '#operator/observed/observed-objects.ts';
import { TaskTimes } from '#operator/observed/workers/task-times.ts';

const pool = (name: string, taskTime?: string) =>
  ({
    metadata: { namespace: 'ml', name },
    status: { lastDecision: { inputs: { taskTime } } },
  }) as unknown as WorkerPool;
const podsOf: Readonly<Record<string, string>> = { 'uid:a': 'cpu', 'uid:b': 'cpu', 'uid:c': 'gpu' };

function open() {
  let tell: (change: DepthChange) => void = () => undefined;
  const depths = {
    subscribe: (listener: typeof tell) => {
      tell = listener;
      return () => undefined;
    },
  };
  const podOf = (key: string) =>
    podsOf[key] === undefined
      ? []
      : [{ metadata: { namespace: 'ml', name: key, labels: { 'arpeggio.dev/pool': podsOf[key] } } } as unknown as Pod];
  const counted: [pool: string, ended: number, workedMs: number][] = [];
  const telemetry: Telemetry = {
    ...noTelemetry,
    workDone: ({ name }, { ended, workedMs }) => counted.push([name, ended, workedMs]),
  };
  const times = new TaskTimes(depths, { pods: { group: podOf } }, telemetry);
  const report = (
    done: Readonly<Record<string, readonly [ended: number, workedMs: number, sharedMs?: number] | undefined>>,
  ): void => {
    const leases = Object.entries(done).map(([podUid, work]) => ({
      podUid,
      slots: 1,
      busy: 0,
      ...(work === undefined
        ? {}
        : { done: { ended: work[0], workedMs: work[1], running: 0, sharedMs: work[2] ?? 0 } }),
    }));
    const reading = { waiting: new Map(), held: new Map(), leases };
    tell({ ref: { namespace: 'ml', name: 'arpeggio' }, reading, queues: new Set(), podUids: new Set() });
  };
  return { times, report, counted };
}

test("a newly started operator knows each pool's mean task duration from the first report of its workers", () => {
  const { times, report } = open();
  report({ a: [10, 10_000], b: [10, 30_000], c: [1, 60_000], unknown: [5, 5] });
  expect([times.meanOf(pool('cpu')), times.meanOf(pool('gpu'))]).toEqual([2_000, 60_000]);
});

test("each call of a batch has the batch's whole duration in its pool's mean, and a share of it in the metrics", () => {
  const { times, report, counted } = open();
  report({ a: [0, 0] });
  report({ a: [10, 2_000, 18_000] });
  expect([times.meanOf(pool('cpu')), counted]).toEqual([2_000, [['cpu', 10, 2_000]]]);
});

test("task durations that a worker reports twice count once in its pool's mean", () => {
  const { times, report } = open();
  report({ a: [10, 10_000], b: [10, 30_000] });
  for (let i = 0; i < 10; i += 1) report({ a: [10, 10_000], b: [10, 30_000] });
  expect(times.meanOf(pool('cpu'))).toBe(2_000);
});

test('a pool without workers uses the mean task duration from its status, until a new task has ended', () => {
  const { times, report } = open();
  expect([times.meanOf(pool('cpu')), times.meanOf(pool('cpu', '1.5s'))]).toEqual([undefined, 1_500]);
  report({ a: [0, 200], b: undefined });
  expect(times.meanOf(pool('cpu', '1.5s'))).toBe(1_500);
  report({ a: [1, 200] });
  expect(times.meanOf(pool('cpu', '1.5s'))).toBe(200);
});

test("the task metrics count each task once, even after a change of leader or when a worker's report is missed", () => {
  const { report, counted } = open();
  report({ a: [1_000, 9_000], c: [5, 500] });
  report({ a: [1_002, 9_100] });
  report({ a: [1_002, 9_100], b: [1, 10], c: [6, 700] });
  expect(counted).toEqual([
    ['cpu', 2, 100],
    ['cpu', 1, 10],
    ['gpu', 1, 200],
  ]);
});
