// Builds and encodes Celery's monitoring events, such as `task-started`, which `celery events` and Flower consume.
import { encodeFanoutMessage } from './fanout-message.ts';
import type { LogicalClock } from './logical-clock.ts';

/** Celery's exchange for events. Its channels in Redis are `/<db>.celeryev/<type>`. */
export const eventExchange = 'celeryev';

/** The value of `sw_ident` in the events of our workers. Celery's have `py-celery`. */
export const arpeggioSoftwareIdent = 'arpeggio';

/** One of Celery's events, such as `task-started`. */
export interface CeleryEvent {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A worker that sends events. */
export interface EventSource {
  /** Its nodename. */
  readonly hostname: string;
  readonly pid: number;
  readonly logicalClock: LogicalClock;
  readonly nowMs: () => number;
}

/**
 * Creates an event at the current time, with the standard fields except `utcoffset`. Celery's readers shift the
 * timestamp by that offset although it has no time zone, so they would show a wrong time in a zone other than the
 * worker's.
 */
export function newEvent(
  type: string,
  fields: object,
  { hostname, pid, logicalClock, nowMs }: EventSource,
): CeleryEvent {
  return { type, hostname, pid, clock: logicalClock.forward(), timestamp: nowMs() / 1_000, ...fields };
}

/** Events as kombu publishes them, with the last part of their channel. */
export interface EncodedEvents {
  readonly routingKey: string;
  readonly text: string;
}

export function encodeEvent(event: CeleryEvent, deliveryTag: string): EncodedEvents {
  return encode(event.type.replaceAll('-', '.'), event, { hostname: event['hostname'], deliveryTag });
}

/** Encodes events of tasks as one message. The list may be empty. */
export function encodeTaskEvents(events: readonly CeleryEvent[], deliveryTag: string): EncodedEvents {
  return encode('task.multi', events, { hostname: events[0]?.['hostname'], deliveryTag });
}

function encode(
  routingKey: string,
  body: unknown,
  { hostname, deliveryTag }: { readonly hostname: unknown; readonly deliveryTag: string },
): EncodedEvents {
  const envelope = { headers: { hostname }, exchange: eventExchange, routingKey, deliveryTag };
  return { routingKey, text: encodeFanoutMessage(body, envelope) };
}
