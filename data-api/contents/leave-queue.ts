// Applies a TaskQueue's `spec.leaving` to its broker, for `kubectl arpeggio leave`, which repeats the request until
// nothing remains. A running operator does most of this too, but the command must work without one.
import type { BacklogFields } from '#core/resources/queue-contents/backlog.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import { CLIENT_CACHE_MS } from '#core/runs/from-celery/leaving.ts';
import type { KubeClient } from '#io/kube/client.ts';
import { resources } from '#io/kube/resource.ts';
import { readObject } from '#io/kube/verbs.ts';
import { canvasRunStoreOnRedis } from '#operator/canvas-runs/store-on-redis.ts';
import type { OpenQueue } from './queue-gateway.ts';

/** How long one request spends on each kind of message. The API server waits only a minute for a response. */
const MOVE_BUDGET_MS = 5_000;

/** Idempotent. Throws `BrokerUnavailable`. */
export async function leaveQueue(
  client: KubeClient,
  { spec }: TaskQueue,
  queue: OpenQueue,
): Promise<Pick<BacklogFields, 'acceptsCanvases' | 'deadWorkers'>> {
  await queue.connection.broker.records.setRules(new Map([[queue.wireName, trafficRulesOf(spec)]]));
  if (spec.canvases !== undefined) return { acceptsCanvases: !(await closeCanvasQueue(client, queue)) };
  // This comes first, because what the operator requeues may still have to be returned from Redis.
  const deadWorkers = await countDeadWorkers(queue);
  await returnScheduled(queue);
  await returnParked(queue);
  return { deadWorkers };
}

/** They are only counted: without the state of their pods, a requeue might run a task twice at once. */
async function countDeadWorkers({ wireName, connection: { broker } }: OpenQueue): Promise<number> {
  const { taken = [] } = await broker.readDepths({ queues: [wireName], podUids: [] });
  const holders = taken.flatMap(({ queue, podUid, incarnation }) =>
    queue === wireName ? `${podUid}.${incarnation}` : [],
  );
  const areAlive = await Promise.all([...new Set(holders)].map((holder) => broker.records.hasLease(holder)));
  return areAlive.filter((isAlive) => !isAlive).length;
}

/** Resolves to whether every client falls back at its next check. On Redis the removed rules already say so. */
async function closeCanvasQueue(
  client: KubeClient,
  { namespace, name, wireName, connection }: OpenQueue,
): Promise<boolean> {
  const { records } = await canvasRunStoreOnRedis(client, connection);
  await records.setRule({ name, queueName: wireName }, 'Leaving');
  const confirm = async (): Promise<boolean> => {
    const { metadata, spec, status } =
      (await readObject<TaskQueue>(client, resources.taskQueues, { namespace, name })) ?? {};
    // Only the operator's status counts the canvases that it has fetched and not yet started.
    const isHolding = status?.observedGeneration === metadata?.generation && (status?.waiting ?? 0) > 0;
    return spec?.leaving === true && !isHolding;
  };
  return (await connection.broker.deleteIfIdle?.(wireName, { idleMs: CLIENT_CACHE_MS, confirm })) ?? true;
}

async function returnScheduled({ wireName, contents, connection: { broker } }: OpenQueue): Promise<void> {
  await broker.schedule.setEnabled(wireName, false);
  const endsAtMs = performance.now() + MOVE_BUDGET_MS;
  while ((await contents.waiting.countScheduled()) > 0 && performance.now() < endsAtMs)
    if ((await broker.schedule.releaseAll()) > 0) return;
}

async function returnParked({ wireName, contents, connection: { broker } }: OpenQueue): Promise<void> {
  if ((await contents.parked.count()) === undefined) return;
  const endsAtMs = performance.now() + MOVE_BUDGET_MS;
  while ((await broker.maintainKeyQueues(wireName)).hasWorkLeft) if (performance.now() > endsAtMs) return;
  // `readdress` takes no lock, so it would duplicate messages that the operator is still returning.
  if ((await contents.parked.count()) === undefined) await broker.readdress(wireName);
}
