// Builds the kombu envelope for Celery's broadcast messages: remote control requests, their replies, and events.
import { encodeJsonBase64 } from './base64.ts';

export interface FanoutCover {
  readonly headers: Readonly<Record<string, unknown>>;
  readonly exchange: string;
  readonly routingKey: string;
  /** Unique for each publication; usually a UUID. */
  readonly deliveryTag: string;
}

/** Encodes a message as kombu publishes it when no acknowledgement is needed. */
export function encodeFanoutMessage(body: unknown, cover: FanoutCover): string {
  return JSON.stringify({
    body: encodeJsonBase64(JSON.stringify(body)),
    'content-encoding': 'utf-8',
    'content-type': 'application/json',
    headers: cover.headers,
    properties: {
      delivery_mode: 1,
      delivery_info: { exchange: cover.exchange, routing_key: cover.routingKey },
      priority: 0,
      body_encoding: 'base64',
      delivery_tag: cover.deliveryTag,
    },
  });
}
