// Reads and writes the message headers that record a task's redeliveries: whether it was interrupted, and how many
// workers died while running it. They are used to detect poison messages. The counts apply to the current retry only.
import { elements, entries, objectOf } from '../../base/json-span.ts';
import { stringifyJson, type JsonText } from '../../base/json-text.ts';
import { decodeString } from '../signature.ts';
import type { TaskMessage } from '../task-message.ts';
import { encodeSuspicion, type Suspicion } from './suspicion.ts';
import { deathsHeader, deliveriesHeader, lostWithHeader, onLostHeader, suspectHeader } from '../task-message.ts';

/** A task that has killed this many workers, each while it ran alone, is not run again. */
export const MAX_DEATHS = 3;

/** What happened to a message in the workers that held it before, during the current retry. */
export interface Losses {
  /** The task had begun and was interrupted, for whatever reason. */
  readonly wasInterrupted: boolean;
  /** How many workers died while they ran this task and no other. */
  readonly deaths: number;
}

/** Reads the losses from a message. Without Arpeggio's headers only `redelivered` is known, which does not say why. */
export function lossesOf({ headers, retries, redelivered }: DeliveryFields): Losses {
  const deliveries = countOf(headers.get(deliveriesHeader), retries);
  if (deliveries === undefined) return { wasInterrupted: redelivered, deaths: 0 };
  const recordedDeaths = countOf(headers.get(deathsHeader), retries);
  // Deliveries that the recorded deaths do not account for come from an older worker or operator, which counted every
  // loss and did not distinguish a stop from a death.
  const deaths =
    recordedDeaths === undefined ? deliveries : recordedDeaths + Math.max(0, deliveries - deliveriesAt(recordedDeaths));
  return { wasInterrupted: deliveries > 0, deaths };
}

/** The last `count` workers that count against a task, the earliest first. Older formats do not name them. */
export function lostWorkersOf(
  message: Omit<DeliveryFields, 'redelivered'>,
  count: number,
): readonly (string | undefined)[] {
  const cappedCount = Math.min(count, MAX_DEATHS);
  return [...Array.from({ length: cappedCount }, () => undefined), ...recordedWorkersOf(message)].slice(-cappedCount);
}

function recordedWorkersOf({ headers, retries }: Omit<DeliveryFields, 'redelivered'>): readonly string[] {
  const [recordedRetries, ...workers] = elements(headers.get(lostWithHeader) ?? '') ?? [];
  return Number(recordedRetries) === retries ? workers.flatMap((each) => decodeString(each) ?? []) : [];
}

type DeliveryFields = Pick<TaskMessage, 'headers' | 'retries' | 'redelivered'>;

/** What the loss of a worker means for one of the tasks that it was running. */
export interface Loss {
  /** The worker died while it ran this task and no other. */
  readonly isDeath: boolean;
  /** `<podUID>.<n>`. */
  readonly worker?: string;
  /** The new suspicion against the task. When absent, the message keeps the one that it has. */
  readonly suspicion?: Suspicion;
}

/**
 * Prepares a message to be requeued after its worker was lost. Marks it as redelivered, as kombu does, and records the
 * loss; every other value stays as its author wrote it. Returns undefined if the text is not a message, and so must not
 * be requeued.
 */
export function markLost(raw: string, { isDeath, worker, suspicion }: Loss): string | undefined {
  return markRedelivered(raw, (headers, retries) => {
    const deaths = lossesOf({ headers, retries, redelivered: false }).deaths + (isDeath ? 1 : 0);
    headers.set(deliveriesHeader, countText(retries, deliveriesAt(deaths)));
    headers.set(deathsHeader, countText(retries, deaths));
    if (suspicion !== undefined) headers.set(suspectHeader, encodeSuspicion(retries, suspicion));
    if (worker === undefined || !(isDeath || headers.has(onLostHeader))) return;
    const workers = [...recordedWorkersOf({ headers, retries }), worker].slice(-MAX_DEATHS);
    headers.set(lostWithHeader, stringifyJson([retries, ...workers]));
  });
}

/**
 * Like `markLost`, but for a message that its own task requeued. No worker was lost with it, so the task is no longer a
 * suspect.
 */
export function markRequeued(raw: string): string | undefined {
  return markRedelivered(raw, (headers, retries) => {
    headers.set(deliveriesHeader, countText(retries, countOf(headers.get(deliveriesHeader), retries) ?? 0));
    headers.delete(suspectHeader);
  });
}

/**
 * Header of a message from a per-key queue that a worker has moved to the back of its queue. The value is the delivery
 * tag under which the worker held it. Without the header, the message would return to the front of its per-key queue
 * (`io/brokers/keyed-queues/park-by-key.lua`).
 */
export const yieldedHeader = 'arpeggio_yielded';

/**
 * The same for a message that a worker requeues before its task has started. The start is refunded to its key's rate
 * limit.
 */
export const unstartedHeader = 'arpeggio_unbegun';

export const markYielded = (raw: string, tag: string): string => withTag(raw, yieldedHeader, tag);
export const markUnstarted = (raw: string, tag: string): string => withTag(raw, unstartedHeader, tag);

export const withEta = (raw: string, eta: string): string => withTag(raw, 'eta', eta);

function withTag(raw: string, header: string, tag: string): string {
  const message = entries(raw);
  const headers = entries(message?.get('headers') ?? '');
  if (message === undefined || headers === undefined) return raw;
  return objectOf(message.set('headers', objectOf(headers.set(header, stringifyJson(tag)))));
}

/**
 * Converts deaths to the count for the header that older workers read, where any number above 0 says that the task was
 * interrupted.
 */
function deliveriesAt(deaths: number): number {
  return Math.max(1, deaths);
}

type Headers = Map<string, JsonText>;

function markRedelivered(raw: string, change: (headers: Headers, retries: number) => void): string | undefined {
  const message = entries(raw);
  const headers = entries(message?.get('headers') ?? '');
  const properties = entries(message?.get('properties') ?? '');
  if (message === undefined || headers === undefined || properties === undefined) return undefined;
  headers.set('redelivered', 'true' as JsonText);
  change(headers, retriesIn(headers));
  message.set('headers', objectOf(headers));
  const delivery = entries(properties.get('delivery_info') ?? '') ?? new Map<string, string>();
  properties.set('delivery_info', objectOf(new Map([...delivery, ['redelivered', 'true']])));
  message.set('properties', objectOf(properties));
  return objectOf(message);
}

function retriesIn(headers: Headers): number {
  return Number(headers.get('retries') ?? 0) || 0;
}

function countText(retries: number, count: number): JsonText {
  return `[${retries},${count}]` as JsonText;
}

function countOf(text: string | undefined, retries: number): number | undefined {
  const match = /^\[(\d+),\s*(\d+)\]$/.exec(text ?? '');
  return match !== null && Number(match[1]) === retries ? Number(match[2]) : undefined;
}
