import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, describe, expect, test } from 'vitest';
import { readQueueSettings } from '#io/brokers/rabbitmq/declarations/management-api.ts';
import type { QueueSettings } from '#io/brokers/rabbitmq/declarations/queue-settings.ts';
import { openAmqp } from '#io/brokers/rabbitmq/amqp/amqp-transport.ts';
import { otherQueuesOnRabbit } from '#io/brokers/rabbitmq/rabbit-operator-broker.ts';
import { freePorts } from '../../../tools/cluster/free-port.ts';
import { amqpMessage } from '../../support/rabbitmq/amqp-messages.ts';
import { rabbitFixture, rabbitReleases } from '../../support/rabbitmq/rabbitmq.ts';
import { isFullRun } from '../../support/vitest/full-run.ts';

/** What the operator reads from the management API of an old and a new server. */

describe.each(isFullRun ? rabbitReleases : ['4.2' as const])('the management client for RabbitMQ %s', (release) => {
  const rabbit = rabbitFixture(release);
  const addressOf = (url: string): { tls: false; host: string; port: number; path: '' } => {
    const { hostname, port } = new URL(url);
    return { tls: false, host: hostname, port: Number(port), path: '' };
  };
  const read = (...queues: string[]): Promise<ReadonlyMap<string, QueueSettings>> =>
    readQueueSettings({ address: addressOf(rabbit.managementUrl), broker: rabbit.address }, queues);
  const closing: (() => Promise<void>)[] = [];
  afterAll(async () => {
    for (const close of closing) await close();
  });

  test('reads the arguments and policy of the requested queues, and their unacknowledged messages', async () => {
    await rabbit.manage('PUT', '/queues/VHOST/by-policy', { durable: true });
    await rabbit.manage('PUT', '/queues/VHOST/other', { durable: true });
    await rabbit.manage('PUT', '/queues/VHOST/by-argument', { durable: true, arguments: { 'x-max-length': 3 } });
    await rabbit.manage('PUT', '/policies/VHOST/lim', { pattern: 'by-policy', definition: { 'max-length': 4 } });
    await expect
      .poll(async () => (await read('by-policy')).get('by-policy'))
      .toMatchObject({ policy: 'lim', policySettings: { 'max-length': 4 } });
    const facts = await read('by-argument', 'missing');
    expect([...facts.keys()]).toEqual(['by-argument']);
    expect(facts.get('by-argument')).toMatchObject({ arguments: { 'x-max-length': 3 }, unacknowledged: 0 });

    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    closing.push(() => transport.close());
    const text = JSON.stringify({
      body: btoa('[[],{},{}]'),
      headers: { id: 'a', task: 't' },
      'content-type': 'application/json',
      'content-encoding': 'utf-8',
      properties: { correlation_id: 'a', delivery_tag: 'a', body_encoding: 'base64', delivery_info: {} },
    });
    expect(await transport.publish([{ queue: 'by-policy', priority: 0, text }])).toEqual(['Taken']);
    const feed = transport.feed(['by-policy']);
    closing.unshift(() => feed.close());
    await expect.poll(() => feed.take(1)).toHaveLength(1);
    await expect.poll(async () => (await read('by-policy')).get('by-policy')?.unacknowledged).toBe(1);
  });

  test('finds the queues in which tasks wait and that have no TaskQueue', async () => {
    const filled = ['mail', 'mail-v2', 'celery_delayed_3', 'replies'];
    for (const name of [...filled, 'empty'])
      await rabbit.manage('PUT', `/queues/VHOST/${name}`, { durable: true, auto_delete: name === 'replies' });
    const transport = openAmqp({ address: rabbit.address, name: 'test' });
    closing.push(() => transport.close());
    await transport.publish(filled.map((name) => amqpMessage(name, name)));
    const management = { address: addressOf(rabbit.managementUrl), broker: rabbit.address };
    await expect
      .poll(() => otherQueuesOnRabbit(management, new Set(['mail', 'by-policy'])))
      .toEqual({ queues: [{ name: 'mail-v2', waiting: 1 }] });
    const refused = { ...management, address: { ...management.address, username: 'ann', password: 's3cret' } };
    expect((await otherQueuesOnRabbit(refused, new Set())).unseen).toContain('rejects the account');
  });

  test('reports errors without revealing the password', async () => {
    const address = { ...addressOf(rabbit.managementUrl), username: 'ann', password: 's3cret' };
    const refused = readQueueSettings({ address, broker: rabbit.address }, []);
    await expect(refused).rejects.toThrow('rejects the account: give the account the tag management');
    const [port = 0] = await freePorts(1);
    const away = readQueueSettings({ address: { ...address, port }, broker: rabbit.address }, []);
    await expect(away).rejects.toThrow(`the management API at 127.0.0.1:${port} refuses connections`);
    const guarded = { ...address, isGuarded: true } as const;
    await expect(readQueueSettings({ address: guarded, broker: rabbit.address }, [])).rejects.toThrow(
      'connections.allowedHosts',
    );
  });
});

test('the RabbitMQ management client asks an old server about a policy only once, however many queues have that policy', async () => {
  const asked: string[] = [];
  const policy = 'lim';
  const server = createServer(({ url = '' }, response) => {
    asked.push(url);
    const isOne = url.endsWith('/a');
    const rows = ['a', 'b', 'c'].map((name) => ({ name, policy, operator_policy: null }));
    response.end(JSON.stringify(isOne ? { ...rows[0], effective_policy_definition: { 'max-length': 4 } } : rows));
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as AddressInfo;
  const place = { tls: false, host: '127.0.0.1', port } as const;
  const facts = await readQueueSettings({ address: { ...place, path: '' }, broker: { ...place, vhost: 'v' } }, [
    'a',
    'b',
    'c',
  ]);
  server.close();
  expect([...facts.values()].map(({ policySettings }) => policySettings['max-length'])).toEqual([4, 4, 4]);
  expect(asked).toHaveLength(2);
});
