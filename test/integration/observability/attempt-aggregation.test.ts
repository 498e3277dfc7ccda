import { randomUUID } from 'node:crypto';
import { expect, test } from 'vitest';
import { eventLimits, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import type { TrackedWorker } from '#core/tasks/attempts/aggregate/track-worker.ts';
import {
  attemptRetention,
  otherTasks,
  ringBytes,
  bucketStartOf,
} from '#core/tasks/attempts/aggregate/retention-limits.ts';
import { judgeLiveness } from '#core/tasks/attempts/aggregate/unresponsive-worker.ts';
import type { AttemptEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { recordWarnings } from '#core/tasks/attempts/show/record-warnings.ts';
import { encodeTaskId } from '#core/base/task-id.ts';
import { runCostFromStatus } from '#core/reports/cost/run-cost.ts';
import { AttemptEventWriter, attemptEventListKey } from '#io/attempts/attempt-event-writer.ts';
import { latestAttempts, searchTaskSamples, searchRing } from '#io/attempts/find-attempts.ts';
import {
  runAggregationPass,
  type AggregationPassResult,
  type AggregationPassContext,
} from '#io/attempts/aggregation-pass.ts';
import { AttemptStatsStore } from '#io/attempts/attempt-stats-store.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';
import type { CostContext } from '#io/cost/aggregate-cost.ts';
import { redisFixture } from '../../support/redis/fixture.ts';

const redis = redisFixture();
const nowMs = Date.now();
const hour = { stepMs: 3_600_000, startMs: bucketStartOf(nowMs, 3_600_000) };
const cluster = { podNamed: () => undefined, taskQueueOf: (name: string) => name, estimateWaitMs: () => undefined };

function noteOf(task: string, more: Partial<AttemptEvent> = {}): AttemptEvent {
  const times = { beganAtMs: nowMs - 5, endedAtMs: nowMs };
  return { attempt: 'Returned', id: randomUUID(), task, queue: 'q', worker: 'w@pod', retries: 0, ...times, ...more };
}

/** A record of its own. */
function openPlace() {
  const client = redis.client();
  const prefix = `${randomUUID()}:`;
  const turns = new AttemptEventReader(client, prefix);
  const kept = new AttemptStatsStore({ client, prefix, namespaceUid: 'uid' });
  const fold = (more: Partial<AggregationPassContext> = {}): Promise<AggregationPassResult> =>
    runAggregationPass(turns, {
      namespaceOf: () => 'ml',
      open: () => Promise.resolve({ kept, cluster }),
      nowMs,
      ...more,
    });
  let serial = 0;
  return {
    client,
    prefix,
    turns,
    kept,
    fold,
    write: (notes: readonly AttemptEvent[], more: Partial<AttemptEventBatch> = {}) => {
      serial += 1;
      const head = { atMs: nowMs, worker: 'w@pod', namespace: 'ml', podUid: 'u', startedAtMs: 1, serial };
      return new AttemptEventWriter(client, prefix).write({ batch: { ...head, notes, ...more }, latest: new Map() });
    },
    drain: async () => {
      while ((await fold()).hasMore);
    },
    succeeded: async (task: string) => (await kept.tallies(hour)).get(task)?.succeeded,
    warnings: async (namespace = 'ml', atMs = nowMs) =>
      recordWarnings(await turns.peek(), { namespace, sinceMs: undefined, inUseSinceMs: 0, nowMs: atMs }),
  };
}

test.each([
  { why: 'began with the first TaskQueue', askedAgoMs: 86_400_000, inUseForMs: 5_000, warns: false },
  { why: 'began an hour after the first TaskQueue', askedAgoMs: 86_400_000, inUseForMs: 3_600_000, warns: true },
  { why: 'began late, but before the asked time', askedAgoMs: -1, inUseForMs: 3_600_000, warns: false },
])(
  'the task history warns of missing data only if tasks could have run before recording began (recording $why, warning expected: $warns)',
  async ({ askedAgoMs, inUseForMs, warns }) => {
    const { fold, turns } = openPlace();
    await fold();
    const asked = { namespace: 'ml', sinceMs: nowMs - askedAgoMs, inUseSinceMs: nowMs - inUseForMs, nowMs };
    const expected = warns ? [expect.stringContaining('there is no data on tasks before')] : [];
    expect(recordWarnings(await turns.peek(), asked)).toEqual(expected);
  },
);

test('task attempts that an operator leader had only half counted are counted exactly once by the next leader', async () => {
  const { write, fold, drain, succeeded, warnings } = openPlace();
  await write([noteOf('add')]);
  await expect(fold({ open: () => Promise.reject(new Error('the leader dies')) })).rejects.toThrow('dies');
  await write([noteOf('add')]);
  await drain();
  await drain();
  expect(await succeeded('add')).toBe(2);
  expect(await warnings()).toEqual([]);
});

test("the cost of a task is counted only once when the operator's leader changes while counting it", async () => {
  const { write, fold, kept } = openPlace();
  const runOf = (at: number): string => at.toString(16).padStart(12, '0');
  const stepOf = (at: number): AttemptEvent => {
    const id = encodeTaskId({ run48: runOf(at), round: 0, step: 0, member: 0, attempt: 0, kind: 'Message' });
    return noteOf('add', { id, beganAtMs: nowMs + at, endedAtMs: nowMs + at + 1 });
  };
  const cost: CostContext = {
    kept: kept.costs,
    history: { maxRuns: 0, maxAgeMs: 0 },
    overflowedAtMs: 0,
    holdsOf: () => [],
    podNamed: () => undefined,
    startOfRun: () => undefined,
    isLive: (run) => run === runOf(0),
    rememberedOf: (run) => (run === runOf(0) ? runCostFromStatus({ slotSeconds: { running: 7, idle: 0 } }) : undefined),
  };
  const open = () => Promise.resolve({ kept, cluster, cost });
  await write([stepOf(0)]);
  const overtaken = await fold({ open: () => fold({ open }).then(open) });
  expect(overtaken.costs.size).toBe(0);
  for (let turn = 0; turn < 4; turn += 1) {
    await write(Array.from({ length: 400 }, (_, at) => stepOf(1 + 400 * turn + at)));
    await fold({ open, nowMs: nowMs + 1 + turn });
  }
  const runs = await kept.costs.runs([0, 1, 1_600].map(runOf));
  expect([...runs].map(([run, { total }]) => [run, total.slotMs])).toEqual([
    [runOf(0), 7_001],
    [runOf(1_600), 1],
  ]);
});

test('task attempts, their statistics and the costs of finished runs are deleted after `records.maxAge`, and a query for older data gets a warning', async () => {
  const { write, fold, kept, turns, client } = openPlace();
  const maxAgeMs = 600_000;
  const old = 'a'.repeat(12);
  const recent = 'b'.repeat(12);
  const cost: CostContext = {
    kept: kept.costs,
    history: { maxRuns: 9, maxAgeMs: 86_400_000 },
    overflowedAtMs: 0,
    holdsOf: () => [],
    podNamed: () => undefined,
    startOfRun: () => undefined,
    isLive: () => false,
    rememberedOf: () => undefined,
  };
  for (const [run48, atMs] of [
    [old, nowMs - 3 * maxAgeMs],
    [recent, nowMs],
  ] as const) {
    const id = encodeTaskId({ run48, round: 0, step: 0, member: 0, attempt: 0, kind: 'Message' });
    await write([noteOf('add', { id, beganAtMs: atMs - 5, endedAtMs: atMs })], { atMs });
    await fold({ open: () => Promise.resolve({ kept, cluster, cost }), nowMs: atMs, maxAgeMs });
  }
  expect(await client.zcard(kept.keyOf('succeeded'))).toBe(1);
  expect([...(await kept.costs.runs([old, recent])).keys()]).toEqual([recent]);
  const minute = { stepMs: 60_000, startMs: bucketStartOf(nowMs, 60_000) };
  expect(await client.pttl(kept.keyOf(minute))).toBeLessThanOrEqual(maxAgeMs + 60_000);
  const asked = { namespace: 'ml', sinceMs: nowMs - 2 * maxAgeMs, inUseSinceMs: 0, nowMs };
  expect(recordWarnings(await turns.peek(), asked)).toEqual([expect.stringContaining('older than records.maxAge')]);
});

test.each([true, false])(
  'a task attempt that was recorded as lost and then ends is not counted a second time in the statistics (its pod exists: %s)',
  async (hasPod) => {
    const { write, fold, kept } = openPlace();
    const slow = noteOf('slow');
    const { endedAtMs: _end, ...begun } = slow;
    await write([{ ...begun, attempt: 'Begun' }]);
    await fold();
    const signs = { hasPod, isBusy: false, listeningSinceMs: 0, nowMs };
    const judge = (worker: TrackedWorker) => judgeLiveness({ ...worker, heardAtMs: 0 }, signs);
    await fold({ swept: ['ml'], open: () => Promise.resolve({ kept, cluster, judge }) });
    await write([noteOf('add')]);
    await fold();
    await write([slow, noteOf('slow')]);
    expect((await fold()).ended.get('ml')?.get('slow')).toHaveLength(1);
    expect((await kept.tallies(hour)).get('slow')).toMatchObject({ lost: 1, succeeded: 1 });
    const search = { sinceMs: 0, untilMs: Infinity, maxMatches: 9, clues: [slow.id], isWanted: () => true };
    expect(await searchRing(kept, 'succeeded', search)).toContainEqual(expect.objectContaining({ id: slow.id }));
  },
);

test('an operator that has lost the leadership neither writes nor reports task statistics', async () => {
  const { write, fold, kept, succeeded } = openPlace();
  await write([noteOf('add')]);
  const overtaken = await fold({
    open: async () => {
      expect((await fold()).ended.get('ml')?.get('add')).toHaveLength(1);
      await write([noteOf('add')]);
      await fold();
      return { kept, cluster };
    },
  });
  expect(overtaken.ended.size).toBe(0);
  expect(await succeeded('add')).toBe(2);
});

test('a gap in the task history is reported when its Redis buffer overflows or a worker loses start and end events', async () => {
  const { write, drain, warnings, turns } = openPlace();
  await write([noteOf('add')]);
  await drain();
  expect(await turns.hasBatches()).toBe(false);
  await write([noteOf('add')], { lostSinceMs: nowMs - 9_000 });
  expect(await warnings('ml', nowMs + 60_000)).toEqual([
    expect.stringContaining("no operator has read the workers' task events"),
  ]);
  await drain();
  expect(await warnings()).toEqual([expect.stringContaining('may be missing: a worker could not write to Redis')]);
  expect(await warnings('neighbour')).toEqual([]);
  for (let at = 0; at < 5; at += 1) await write([noteOf('x'.repeat(eventLimits.recordBytes / 4))]);
  await drain();
  expect(await warnings('neighbour')).toEqual([
    expect.stringContaining('may be missing: the task event log in Redis overflowed'),
  ]);
});

test('task events from older workers are counted in the statistics, and malformed events do not stop the counting', async () => {
  const { client, prefix, drain, succeeded, warnings } = openPlace();
  const odd = [null, 7, { attempt: 'Returned', beganAtMs: 'noon' }, { ...noteOf('odd'), id: {}, endedAtMs: 1e300 }];
  await client.lpush(prefix + attemptEventListKey, 'no JSON', JSON.stringify([...odd, noteOf('add')]), '{"notes":7}');
  await drain();
  expect(await succeeded('add')).toBe(1);
  expect(await warnings()).toEqual([expect.stringContaining('task events from workers were unreadable')]);
});

test('an old failure and its traceback expire, although other tasks keep succeeding', async () => {
  const { client, kept, write, fold } = openPlace();
  const failed = noteOf('add', { attempt: 'Raised', error: 'E()' });
  const failuresAfter = async (days: number): Promise<readonly unknown[]> => {
    const atMs = nowMs + days * 24 * hour.stepMs;
    await write([noteOf('add', { beganAtMs: atMs, endedAtMs: atMs })]);
    await fold({ nowMs: atMs });
    const inRings = await Promise.all([client.zcard(kept.keyOf('others')), client.zcard(kept.keyOf('tracebacks'))]);
    return [(await kept.read('failures')).get('add')?.length, ...inRings];
  };
  await write([failed], { tracebacks: { [failed.id]: 'a traceback' } });
  await fold();
  expect(await failuresAfter(7)).toEqual([1, 1, 1]);
  expect(await failuresAfter(9)).toEqual([0, 0, 0]);
});

test("a flood of successful tasks stays within the task history's size limit, and evicts neither a failed task nor a rarely called one", async () => {
  const { client, prefix, kept, write, drain, succeeded } = openPlace();
  const rare = noteOf('rare', { endedAtMs: nowMs - 1 });
  const failed = noteOf('busy', { attempt: 'Raised', error: 'E()' });
  await write([rare]);
  await write([failed]);
  await drain();
  const long = (): AttemptEvent => noteOf('busy', { id: randomUUID().repeat(7) });
  for (let at = 0; at < 32; at += 1) {
    await write(Array.from({ length: 500 }, long));
    await drain();
  }
  await write(Array.from({ length: 400 }, (_, at) => noteOf(`generated.${at}`)));
  await drain();
  expect([await succeeded('busy'), await succeeded(otherTasks)]).toEqual([16_000, 402 - attemptRetention.names]);
  expect((await kept.names()).size).toBe(attemptRetention.names + 1);
  const entries = await client.zrange(kept.keyOf('succeeded'), '0', '-1');
  expect(entries.join('').length).toBeLessThan(ringBytes.succeeded);
  expect([...(await latestAttempts(kept, [rare.id, failed.id])).keys()]).toEqual([failed.id]);
  const search = {
    sinceMs: 0,
    untilMs: Infinity,
    maxMatches: 1,
    isWanted: ({ task }: { task: string }) => task === 'rare',
  };
  expect(await searchTaskSamples(kept, ['rare'], search)).toMatchObject([{ id: rare.id }]);
  const lives = await Promise.all((await client.keys(`${prefix}*`)).map((key) => client.pttl(key)));
  expect(lives).not.toContain(-1);
});
