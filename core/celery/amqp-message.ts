// Converts task messages between Celery's two wire formats: the JSON envelope that it stores in a Redis list, and the
// AMQP message that it sends to RabbitMQ. The rest of Arpeggio works with the Redis form.
import { jsonIn, objectOf, stringOf, type Fields } from '../base/json-fields.ts';
import { stringifyJson } from '../base/json-text.ts';
import { parseKeepingNumbers } from '../base/python-json.ts';

/** A task message as RabbitMQ carries it. Undefined properties are absent. */
export interface AmqpMessage {
  /** The base64 of the body's bytes. On the wire the body is not encoded. */
  readonly body: string;
  /** JSON values. A number may be a `RawNumber`, which keeps its digits. */
  readonly headers: Fields;
  readonly contentType?: string | undefined;
  readonly contentEncoding?: string | undefined;
  readonly deliveryMode?: number | undefined;
  /** 0 to 255. The highest number is the most urgent, the opposite of Redis. */
  readonly priority?: number | undefined;
  readonly correlationId?: string | undefined;
  readonly replyTo?: string | undefined;
  /** The time to live in milliseconds, as a decimal string. The broker drops the message after it. */
  readonly expiration?: string | undefined;
}

/** How a message reached its queue. */
export interface AmqpRoute {
  readonly exchange: string;
  readonly routingKey: string;
}

/**
 * Converts the text that Celery puts into a Redis list to the message that Celery sends to RabbitMQ. Returns undefined
 * for text that is not such a message.
 */
export function amqpFromText(text: string): AmqpMessage | undefined {
  const envelope = objectOf(jsonIn(text, parseKeepingNumbers));
  const headers = objectOf(envelope?.['headers']);
  const body = envelope?.['body'];
  if (envelope === undefined || headers === undefined || typeof body !== 'string') return undefined;
  const properties = objectOf(envelope['properties']) ?? {};
  return {
    body: properties['body_encoding'] === 'base64' ? body : utf8Base64(body),
    headers: withRoutedHeader(headers, properties),
    contentType: stringOf(envelope['content-type']),
    contentEncoding: stringOf(envelope['content-encoding']),
    deliveryMode: properties['delivery_mode'] === 1 ? 1 : 2,
    priority: priorityOf(properties['priority']),
    correlationId: stringOf(properties['correlation_id']),
    replyTo: stringOf(properties['reply_to']),
    expiration: stringOf(properties['expiration']),
  };
}

/** Marks a message that an exchange once routed. It is republished straight to its queue, which hides that. */
export const routedHeader = 'arpeggio_routed';

function withRoutedHeader(headers: Fields, properties: Fields): Fields {
  const exchange = stringOf(objectOf(properties['delivery_info'])?.['exchange']) ?? '';
  return exchange === '' ? headers : { ...headers, [routedHeader]: true };
}

/**
 * Converts a message from RabbitMQ to the text that Celery would put into a Redis list. `priority` keeps its number, so
 * higher still means more urgent.
 */
export function textFromAmqp(message: AmqpMessage, { exchange, routingKey }: AmqpRoute): string {
  // A message that was requeued after its worker was lost has this header. On Redis the flag is also in
  // `delivery_info`.
  const redelivered = message.headers['redelivered'] === true ? { redelivered: true } : {};
  return stringifyJson({
    body: message.body,
    'content-encoding': message.contentEncoding,
    'content-type': message.contentType,
    headers: applicationHeaders(message.headers),
    properties: {
      correlation_id: message.correlationId,
      reply_to: message.replyTo,
      delivery_mode: message.deliveryMode ?? 1,
      expiration: message.expiration,
      delivery_info: { exchange, routing_key: routingKey.replace(delayPrefix, ''), ...redelivered },
      priority: message.priority ?? 0,
      body_encoding: 'base64',
      delivery_tag: message.correlationId ?? '',
    },
  });
}

/** The routing key of a message that was sent to a quorum queue with a `countdown` begins with the delay in binary. */
const delayPrefix = /^(?:[01]\.){28}/;

/** Headers that RabbitMQ adds. It would mistake them for its own if the message were sent again. */
const brokerHeader = /^x-(death|delivery-count|acquired-count|(first|last)-death-\w+|opt-.*)$/;

/**
 * Marks a message that a worker republished instead of requeuing it. It replaces RabbitMQ's `redelivered` flag, and
 * `textFromAmqp` strips it.
 */
export const republishedHeader = 'arpeggio_sent_anew';

/** Adds `republishedHeader` to the text of a message from `textFromAmqp`. */
export function markAsRepublished(text: string): string {
  return text.replace(
    /"headers":\{(?=(.))/,
    (start, next) => `${start}"${republishedHeader}":true${next === '}' ? '' : ','}`,
  );
}

/** In Celery's order: RabbitMQ 4 sorts headers by name, and `messageId` relies on `id` coming before users' headers. */
const firstHeaders = ['lang', 'task', 'id'];

function applicationHeaders(headers: Fields): Fields {
  const names = Object.keys(headers).filter(
    (name) => !brokerHeader.test(name) && name !== republishedHeader && !firstHeaders.includes(name),
  );
  const first = firstHeaders.filter((name) => Object.hasOwn(headers, name));
  return Object.fromEntries([...first, ...names].map((name) => [name, headers[name]]));
}

/** Text as the base64 of its UTF-8 bytes. */
function utf8Base64(text: string): string {
  return btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));
}

function priorityOf(value: unknown): number {
  return typeof value === 'number' ? Math.min(Math.max(Math.trunc(value) || 0, 0), 255) : 0;
}
