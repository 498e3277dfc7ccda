// Selects the messages that a worker claims from the in-memory broker, by priority and within the queues' pauses and
// limits. It mirrors the Redis script `redis/in-flight/claim.lua`.
import { prioritySteps, queueKey } from '#core/celery/queue-key.ts';
import type { Delivery } from '../broker.ts';
import { workerTagPrefix } from '../delivery-tag.ts';
import type { MemoryBroker } from './memory-broker.ts';

/** A worker's request for messages. */
export interface ClaimRequest {
  /** `<podUID>.<n>` */
  readonly incarnation: string;
  /** The queues, in the order in which they are searched. */
  readonly queues: readonly string[];
  readonly maxMessages: number;
  /** The number of tasks that this worker runs. */
  readonly atWork: number;
  /** The number in the first message's tag. The others follow it. */
  readonly firstTag: number;
}

interface PriorityList {
  readonly queue: string;
  readonly list: string;
}

interface Claim extends ClaimRequest {
  /** The messages claimed so far. */
  readonly deliveries: Delivery[];
  /** How many tasks may run concurrently, given the suspects among them. */
  maxConcurrency: number;
}

/**
 * Claims suspects first, and limits how many other tasks run concurrently with them. The result depends only on the
 * state of the broker.
 */
export function claimMessages(broker: MemoryBroker, request: ClaimRequest): readonly Delivery[] {
  const lists = prioritySteps.flatMap((step) =>
    request.queues.map((queue) => ({ queue, list: queueKey(queue, step) })),
  );
  const claim: Claim = { ...request, deliveries: [], maxConcurrency: Infinity };
  const isFreeingSlots = broker.deaths.areOpen && lists.some((source) => claimSuspect(broker, source, claim));
  for (const source of isFreeingSlots ? [] : lists) takeFrom(broker, source, claim);
  return claim.deliveries;
}

/**
 * Claims the next message of this list if it is a suspect and fits. Returns true if this worker must free slots for it.
 */
function claimSuspect(broker: MemoryBroker, source: PriorityList, claim: Claim): boolean {
  if (!broker.traffic.mayStart(source.queue)) return false;
  const { death, atOnce } = broker.deaths.suspicionOf(broker.front(source.list) ?? '') ?? {};
  if (death === undefined || atOnce === undefined) return false;
  const atWork = claim.atWork + claim.deliveries.length;
  if (atWork < atOnce) takeFrom(broker, source, claim);
  return claim.deliveries.length === 0 && broker.mustFreeSlots(claim.incarnation, death);
}

/** Claims messages that may run concurrently with the worker's tasks, in the order of the list. */
function takeFrom(broker: MemoryBroker, { queue, list }: PriorityList, claim: Claim): void {
  const { maxMessages, atWork, deliveries, incarnation, firstTag } = claim;
  const fits = (text: string): boolean =>
    atWork + deliveries.length < (broker.deaths.suspicionOf(text)?.atOnce ?? Infinity);
  while (
    deliveries.length < maxMessages &&
    atWork + deliveries.length < claim.maxConcurrency &&
    broker.traffic.mayStart(queue)
  ) {
    const tag = `${workerTagPrefix(incarnation)}${queue}:${firstTag + deliveries.length}`;
    const taken = broker.take(list, { tag, queue }, fits);
    if (taken === undefined) return;
    broker.traffic.recordStart(queue);
    const suspicion = broker.deaths.suspicionOf(taken.text);
    deliveries.push(suspicion === undefined ? taken : { ...taken, suspicion });
    if (suspicion !== undefined) claim.maxConcurrency = Math.min(claim.maxConcurrency, suspicion.atOnce);
  }
}
