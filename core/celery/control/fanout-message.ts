// Builds the kombu envelope for Celery's broadcast messages: remote control requests, their replies, and events.
import { encodeJsonBase64 } from '../base64.ts';

export interface FanoutEnvelope {
  readonly headers: Readonly<Record<string, unknown>>;
  readonly exchange: string;
  readonly routingKey: string;
  /** Unique for each publication; usually a UUID. */
  readonly deliveryTag: string;
}

/** Encodes a message as kombu publishes it when no acknowledgement is needed. */
export function encodeFanoutMessage(body: unknown, envelope: FanoutEnvelope): string {
  return JSON.stringify({
    body: encodeJsonBase64(JSON.stringify(body)),
    'content-encoding': 'utf-8',
    'content-type': 'application/json',
    headers: envelope.headers,
    properties: {
      delivery_mode: 1,
      delivery_info: { exchange: envelope.exchange, routing_key: envelope.routingKey },
      priority: 0,
      body_encoding: 'base64',
      delivery_tag: envelope.deliveryTag,
    },
  });
}
