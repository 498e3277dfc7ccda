// Fills Redis with two days of made-up task attempts of an online shop, so that tests have tasks,
// failures and statistics to query.
import { randomUUID } from 'node:crypto';
import { eventLimits, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import type { ClusterFacts } from '#core/tasks/attempts/aggregate/track-worker.ts';
import { hashFraction } from '#core/base/hash-fraction.ts';
import { AttemptEventWriter } from '#io/attempts/attempt-event-writer.ts';
import { runAggregationPass } from '#io/attempts/aggregation-pass.ts';
import { AttemptStatsStore, type AttemptStatsLocation } from '#io/attempts/attempt-stats-store.ts';
import { AttemptEventReader } from '#io/attempts/attempt-event-reader.ts';

export interface SeedOptions extends AttemptStatsLocation {
  readonly namespace: string;
  /** The number of ended attempts. */
  readonly count: number;
  /** The name of the queue in the attempt events. Default: `celery`. */
  readonly queue?: string;
}

const dayMs = 86_400_000;
const releases = [
  { pool: 'shop', revision: '6d5f7c9b8', image: 'registry.example/shop:1.41' },
  { pool: 'shop', revision: '7f8b6d4c5', image: 'registry.example/shop:1.42' },
] as const;

/** The task that takes three times as long in the second release. */
export const slowerTask = 'shop.render_invoice';

/** Each task's name and typical duration, and the error with which one in fifty of its attempts fails. */
const tasks: readonly (readonly [name: string, ms: number, error?: (n: number) => string])[] = [
  ['shop.send_email', 120, () => "SMTPServerDisconnected('Connection unexpectedly closed')"],
  [slowerTask, 800],
  ['shop.charge_card', 450, (n) => `CardDeclined('order ${n} was declined')`],
  ['shop.update_stock', 15],
  ['search.reindex_product', 60],
  ['images.make_thumbnail', 300, (n) => `FileNotFoundError('/media/${n}.jpg')`],
  ['reports.daily_sales', 9_000],
];

/**
 * Writes attempt events as workers do, and aggregates them as the operator does. The second release began a day ago.
 * Three attempts stay running, until an operator finds that their pod does not exist.
 */
export async function seedAttempts(options: SeedOptions): Promise<void> {
  const { client, prefix, namespace, count, queue = 'celery' } = options;
  const writer = new AttemptEventWriter(client, prefix);
  const reader = new AttemptEventReader(client, prefix);
  const aggregates = { kept: new AttemptStatsStore(options), cluster };
  const nowMs = Date.now();
  let serial = 0;
  const write = async (worker: string, events: readonly AttemptEvent[]): Promise<void> => {
    serial += 1;
    const failures = events.filter(({ error }) => error !== undefined).slice(-eventLimits.tracebacksOfKind);
    const tracebacks = Object.fromEntries(failures.map((event) => [event.id, tracebackOf(event)]));
    const head = { atMs: events[0]?.beganAtMs ?? nowMs, worker, namespace, podUid: worker, startedAtMs: nowMs, serial };
    await writer.write({ batch: { ...head, tracebacks, notes: events }, latest: new Map() });
  };
  const context = { namespaceOf: () => namespace, open: () => Promise.resolve(aggregates), nowMs };
  const aggregate = async (): Promise<void> => {
    while ((await runAggregationPass(reader, context)).hasMore);
  };
  for (let first = 0; first < count; first += eventLimits.inBatch) {
    const events = Array.from({ length: Math.min(eventLimits.inBatch, count - first) }, (_, at) =>
      endedEvent(first + at, { count, queue, nowMs }),
    );
    for (const [worker, workerEvents] of Map.groupBy(events, (event) => event.worker))
      await write(worker, workerEvents);
    if (first % (10 * eventLimits.inBatch) === 0) await aggregate();
  }
  const running = { attempt: 'Begun', queue, worker: workerOf(1, 0), retries: 0 } as const;
  const begun = (task: string, agoMs: number): AttemptEvent => ({
    ...running,
    id: randomUUID(),
    task,
    beganAtMs: nowMs - agoMs,
  });
  await write(running.worker, [
    begun('reports.daily_sales', 754_000),
    begun(slowerTask, 2_000),
    begun('shop.charge_card', 300),
  ]);
  await aggregate();
}

const cluster: ClusterFacts = {
  podNamed: (pod) => ({ uid: pod, ...releases[pod.includes(releases[0].revision) ? 0 : 1] }),
  taskQueueOf: (wireName) => wireName,
  estimateWaitMs: (_, atMs) => Math.round(2_000 * hashFraction(String(atMs)) ** 3),
};

function workerOf(release: 0 | 1, n: number): string {
  return `celery@shop-${releases[release].revision}-${['x2k4q', 'm9wzt', 'b7hnc'][n % 3] ?? ''}`;
}

function endedEvent(n: number, { count, queue, nowMs }: { count: number; queue: string; nowMs: number }): AttemptEvent {
  const [task = '', typicalMs = 0, errorOf] = tasks[n % tasks.length] ?? [];
  const endedAtMs = Math.round(nowMs - (2 * dayMs * (count - 1 - n)) / count);
  const release = endedAtMs > nowMs - dayMs ? 1 : 0;
  const ranMs = Math.round(
    typicalMs * (0.5 + hashFraction(`ran ${n}`)) * (release === 1 && task === slowerTask ? 3 : 1),
  );
  const event = {
    id: randomUUID(),
    task,
    queue,
    worker: workerOf(release, n),
    retries: 0,
    beganAtMs: endedAtMs - ranMs,
    endedAtMs,
  };
  // Counted from the end, so each error is among the latest attempts.
  const isFailing = errorOf !== undefined && Math.floor((count - 1 - n) / tasks.length) % 50 === 0;
  if (!isFailing) return { attempt: 'Returned', ...event };
  const error = errorOf(n);
  return task === 'shop.send_email'
    ? { attempt: 'Retrying', ...event, error, untilMs: endedAtMs + 60_000 }
    : { attempt: 'Raised', ...event, error };
}

function tracebackOf({ task, error = '' }: AttemptEvent): string {
  const [module = '', name = ''] = task.split('.');
  return `Traceback (most recent call last):\n  File "/app/${module}/tasks.py", line 42, in ${name}\n    raise error\n${error}\n`;
}
