import { expect, test } from 'vitest';
import { QueueWaitEstimator } from '#core/tasks/attempts/aggregate/queue-wait-estimator.ts';
import { packAttempts, unpackAttempts, type EndedAttempt } from '#core/tasks/attempts/aggregate/recorded-attempt.ts';
import { tallyByBuckets } from '#core/tasks/attempts/aggregate/time-buckets.ts';
import { trackWorker, type ClusterFacts } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { decodeEventBatch } from '#core/tasks/attempts/event-batch.ts';
import { batchText, showEndedAttempt } from '#core/tasks/attempts/show/show-attempt.ts';
import { showSummary } from '#core/tasks/attempts/show/show-summary.ts';
import { PrometheusMetrics } from '#io/telemetry/prometheus.ts';

const nowMs = 200_000;
const begun = { attempt: 'Begun', id: 'a', task: 'embed', queue: 'q', worker: 'w@p', beganAtMs: 50_000 };
const returned = { ...begun, attempt: 'Returned', endedAtMs: 51_000 };

function record(notes: readonly object[], estimateWaitMs: ClusterFacts['estimateWaitMs'] = () => 0) {
  const cluster: ClusterFacts = { podNamed: () => undefined, taskQueueOf: (name) => name, estimateWaitMs };
  return trackWorker(undefined, [decodeEventBatch(JSON.stringify({ notes }))!], { cluster, nowMs }).ended;
}

/** The calls end ten seconds apart, so those of a large batch end in different minutes. */
function callsOf(size: number, more: object = {}): readonly EndedAttempt[] {
  const batch = { size, limit: 8, heldMs: 0, ...more };
  return record(Array.from({ length: size }, (_, at) => ({ ...returned, endedAtMs: 51_000 + at * 10_000, batch })));
}

function summaryOf(attempts: readonly EndedAttempt[]) {
  const minutes = tallyByBuckets(new Map([['embed', attempts]]), nowMs, Infinity).filter((b) => b.stepMs === 60_000);
  const steps = new Map(minutes.map(({ startMs, byName }) => [startMs, byName.get('embed')!]));
  const facts = { namespace: 'ml', task: 'embed', steps, releases: [], running: 0, lastAtMs: 0, recordedSinceMs: 0 };
  return showSummary(facts, { first: { stepMs: 60_000, startMs: 0 }, nowMs, withSeries: false });
}

const mixed = [...callsOf(8), ...callsOf(7, { isSplit: true }), ...callsOf(1), ...callsOf(3)];

test("a task's summary says how full its batches are and how many were split", () => {
  expect(summaryOf(mixed).batches).toEqual({ count: 4, split: 1, meanSize: 4.8, limit: 8 });
  expect(summaryOf(record([returned])).batches).toBeUndefined();
});

test('the metrics count batches, their calls and their capacity, only for tasks that have batches', async () => {
  const prometheus = new PrometheusMetrics();
  prometheus.attemptsEnded('ml', 'embed', mixed);
  prometheus.attemptsEnded('ml', 'plain', record([returned]));
  const series = (await prometheus.text(() => undefined)).matchAll(/^arpeggio_task_(batch.*) (.*)$/gm);
  expect(Object.fromEntries(series.map(([, name, value]) => [name, Number(Number(value).toFixed(6))]))).toEqual({
    'batches_total{namespace="ml",task="embed",outcome="whole"}': 3,
    'batches_total{namespace="ml",task="embed",outcome="split"}': 1,
    'batch_calls_total{namespace="ml",task="embed"}': 19,
    'batch_capacity_total{namespace="ml",task="embed"}': 32,
  });
});

test('a stored attempt shows the size of its batch, and a split that came after its start', () => {
  const batch = { size: 5, limit: 8, heldMs: 0 };
  const ended = record([
    { ...begun, batch },
    { ...returned, batch: { ...batch, isSplit: true } },
    { ...returned, id: 'b', batch },
    { ...returned, id: 'c' },
  ]);
  const shown = unpackAttempts(packAttempts(ended)).map((each) => batchText(showEndedAttempt(each, 'ml')));
  expect(shown).toEqual(['5 of 8, split', '5 of 8', undefined]);
});

test("an attempt's wait includes the time in its queue and the time for which its worker held it for a batch", () => {
  const queue = new QueueWaitEstimator();
  queue.addReading({ atMs: 39_000, waiting: 0, taken: 0 });
  queue.addReading({ atMs: 40_000, waiting: 1, taken: 0 });
  queue.addReading({ atMs: 45_100, waiting: 0, taken: 1 });
  const held = { ...returned, batch: { size: 1, limit: 8, heldMs: 5_000 } };
  const ended = record([held, { ...held, dueAtMs: 43_000 }], (_, atMs) => queue.waitedMs(atMs));
  expect(ended.map(({ waitedMs }) => waitedMs)).toEqual([10_000, 7_000]);
});

test.each([{ size: 0, limit: 8 }, { size: 'many', limit: 8 }, { size: 2 }, null])(
  'an attempt with the unreadable batch %j is counted without one',
  (batch) => {
    const summary = summaryOf(record([{ ...returned, batch }]));
    expect([summary.succeeded, summary.batches]).toEqual([1, undefined]);
  },
);
