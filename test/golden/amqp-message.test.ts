import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { amqpFromText, textFromAmqp, type AmqpMessage } from '#core/celery/amqp-message.ts';
import { encodeJsonBase64 } from '#core/celery/base64.ts';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { capture, wireText } from './capture.ts';

interface Captured {
  readonly properties: {
    readonly application_headers: Record<string, unknown>;
    readonly content_type: string;
    readonly content_encoding: string;
    readonly delivery_mode: number;
    readonly priority: number;
    readonly correlation_id: string;
    readonly reply_to: string;
    readonly expiration?: string;
  };
  readonly delivery_info: { readonly exchange: string; readonly routing_key: string };
  readonly body: unknown;
}

const folder = new URL('./rabbitmq/', import.meta.url);

const messages = readdirSync(folder).flatMap((file) =>
  (JSON.parse(readFileSync(new URL(file, folder), 'utf8')) as Captured[]).map((captured, index) => ({
    name: `${file}[${index}]`,
    captured,
  })),
);

function onTheWire({ properties, body }: Captured): AmqpMessage {
  return {
    body: encodeJsonBase64(JSON.stringify(body)),
    headers: properties.application_headers,
    contentType: properties.content_type,
    contentEncoding: properties.content_encoding,
    deliveryMode: properties.delivery_mode,
    priority: properties.priority,
    correlationId: properties.correlation_id,
    replyTo: properties.reply_to,
    expiration: properties.expiration,
  };
}

const routeOf = ({ delivery_info: { exchange, routing_key: routingKey } }: Captured) => ({ exchange, routingKey });

describe('a message that Celery sent to RabbitMQ', () => {
  test('is recorded for every case', () => expect(messages.length).toBe(9));

  test.each(messages)('$name converts to the text that it would have on Redis, and back without change', ({ captured }) => {
    const sent = onTheWire(captured);
    const text = textFromAmqp(sent, routeOf(captured));
    const decoded = decodeTaskMessage(text);
    expect(decoded.ok && decoded.value.id).toBe(sent.headers['id']);
    // The broker of a quorum queue adds this one.
    const { 'x-delivery-count': _count, ...headers } = sent.headers;
    const routed = routeOf(captured).exchange === '' ? {} : { arpeggio_routed: true };
    expect(amqpFromText(text)).toEqual({ ...sent, headers: { ...headers, ...routed } });
  });

  test('differs from the one in Redis only by its ids', () => {
    const [redis] = capture('publish-plain').messages;
    const rabbit = messages.find(({ name }) => name === 'classic-plain.json[0]');
    const [ours, celerys] = [amqpFromText(wireText(redis!.message)), onTheWire(rabbit!.captured)];
    const ids = { correlationId: '', replyTo: '', headers: {} };
    expect({ ...ours, ...ids }).toEqual({ ...celerys, ...ids });
    expect(Object.keys(ours!.headers)).toEqual(Object.keys(celerys.headers));
  });
});

describe('an AMQP message with unusual headers', () => {
  const sent = onTheWire(messages[0]!.captured);
  const route = { exchange: '', routingKey: 'celery' };

  test('has its task id before any user field that is named id', () => {
    const text = textFromAmqp({ ...sent, headers: { a: { id: 'x' }, ...sent.headers } }, route);
    expect(/"id":"([^"]*)"/.exec(text)?.[1]).toBe(sent.headers['id']);
  });

  test("keeps the digits of its numbers, and accepts Python's NaN", () => {
    const text = textFromAmqp(sent, route);
    const digits = text.replace('"lang"', '"n":12345678901234567890,"f":1.0,"lang"');
    expect(textFromAmqp(amqpFromText(digits)!, route)).toContain('"n":12345678901234567890,"f":1.0');
    expect(amqpFromText(text.replace('"lang"', '"n":NaN,"lang"'))!.headers['n']).toBeNaN();
  });

  test('is marked as redelivered in the field that Celery uses on Redis', () => {
    const text = textFromAmqp({ ...sent, headers: { ...sent.headers, redelivered: true } }, route);
    const decoded = decodeTaskMessage(text);
    expect(decoded.ok && decoded.value.redelivered).toBe(true);
  });

  test('is sent with a body that is not encoded as text', () => {
    const text = '{"body": "[[], {}, null] ü", "headers": {"id": "a"}}';
    expect(Buffer.from(amqpFromText(text)!.body, 'base64').toString()).toBe('[[], {}, null] ü');
  });

  test.each(['', '[]', '{"body": 1, "headers": {}}', '{"body": "", "headers": []}'])('is not created from the invalid text %j', (text) => {
    expect(amqpFromText(text)).toBeUndefined();
  });
});
