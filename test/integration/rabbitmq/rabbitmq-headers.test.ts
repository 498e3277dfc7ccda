import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import { describe, expect, test } from 'vitest';
import { decodeTaskMessage } from '#core/celery/decode-task-message.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { celeryPython } from '../../support/celery/celery.ts';
import { rabbitFixture, rabbitReleases } from '../../support/rabbitmq/rabbitmq.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

const run = promisify(execFile);

/** Headers as Python writes them. amqplib alone breaks its connection at the first one. */
const client = `
import sys
from celery import Celery
headers = {'at': 1766509200000, 'big': 2**62 + 1, 'less': -5000000000, 'one': 1.0, 'part': 0.25, 'deep': {'list': [1, 'é', None]}}
Celery(broker=sys.argv[1]).send_task('demo.add', [1.0], queue='jobs', headers=headers, countdown=5)
`;

const reader = `
import json, sys
from kombu import Connection
with Connection(sys.argv[1]) as connection:
    message = connection.SimpleQueue('jobs').get(timeout=20)
    message.ack()
    print(json.dumps({name: message.headers[name] for name in ('at', 'big', 'less', 'one', 'part', 'deep', 'timelimit')}))
`;

describe.each(isFullRun ? rabbitReleases : ['4.2' as const])(
  'message headers that Python sends over RabbitMQ %s',
  (release) => {
    const rabbit = rabbitFixture(release);

    test('keep every digit of their numbers, and are forwarded unchanged', async () => {
      const python = await celeryPython({});
      await run(python, ['-c', client, rabbit.url]);
      const transport = openAmqp({ address: rabbit.address, name: 'test' });
      const feed = transport.feed(['jobs']);
      const taken = await feed.take(1);
      feed.release(taken, 'Done');
      const decoded = decodeTaskMessage(taken[0]!.text);
      const headers = decoded.ok ? Object.fromEntries(decoded.value.headers) : {};
      expect(headers).toEqual({
        at: '1766509200000',
        big: '4611686018427387905',
        less: '-5000000000',
        one: '1.0',
        part: '0.25',
        deep: '{"list":[1,"é",null]}',
      });
      const text = taken[0]!.text.replace(/"timelimit":\[null,null\]/, '"timelimit":[300,200]');
      expect(await transport.publish([{ queue: 'jobs', priority: 0, text }])).toEqual(['Taken']);
      const { stdout } = await run(python, ['-c', reader, rabbit.url]);
      expect(stdout.trim()).toBe(
        '{"at": 1766509200000, "big": 4611686018427387905, "less": -5000000000, "one": 1.0, "part": 0.25, "deep": {"list": [1, "\\u00e9", null]}, "timelimit": [300, 200]}',
      );
      await feed.close();
      await transport.close();
    });
  },
);
