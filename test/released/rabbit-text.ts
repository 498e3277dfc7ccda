import { connect, type Channel, type GetMessage, type Options } from 'amqplib';
import { startRabbit } from '../support/rabbitmq/server-process.ts';
import type { RabbitFixture } from '../support/rabbitmq/rabbitmq.ts';

export type VirtualHost = Pick<RabbitFixture, 'url' | 'manage'>;

/** The virtual host of every recording. The keys of its books in Redis contain the name. */
export const virtualHost = 'released';

/** Starts a RabbitMQ for a recording. */
export async function startVirtualHost(): Promise<VirtualHost & { stop(): Promise<void> }> {
  const server = await startRabbit();
  await server.manage('PUT', `/vhosts/${virtualHost}`);
  return {
    url: `amqp://guest:guest@127.0.0.1:${server.port}/${virtualHost}`,
    manage: (method, path, body) => server.manage(method, path.replace('VHOST', virtualHost), body),
    stop: () => server.stop(),
  };
}

interface Message {
  readonly exchange: string;
  readonly routingKey: string;
  readonly isRedelivered: boolean;
  readonly properties: Options.Publish;
  readonly body: string;
}

interface Definitions {
  readonly queues: readonly { readonly name: string; readonly auto_delete: boolean }[];
  readonly exchanges: readonly { readonly name: string; readonly durable: boolean }[];
  readonly bindings: readonly { readonly source: string; readonly destination: string }[];
}

/** The lasting queues of a virtual host, with their messages in order. */
export interface RabbitContents extends Definitions {
  readonly messages: readonly (Message & { readonly queue: string })[];
}

/** Celery's 28 queues for delays are empty here and slow to create. Whoever needs them declares them. */
const isForDelays = (name: string): boolean => name.startsWith('celery_delayed_');

/** No worker may be connected: RabbitMQ does not show the messages that a worker holds. */
export async function readRabbit(host: VirtualHost): Promise<RabbitContents> {
  const all = (await host.manage('GET', '/definitions/VHOST')) as Definitions;
  const queues = all.queues.filter((queue) => !queue.auto_delete && !isForDelays(queue.name));
  const exchanges = all.exchanges.filter(({ name, durable }) => durable && !isForDelays(name));
  const bindings = all.bindings.filter(
    ({ source, destination }) => !isForDelays(source) && queues.some(({ name }) => name === destination),
  );
  const connection = await connect(host.url);
  const channel = await connection.createChannel();
  const messages = [];
  for (const { name } of queues) messages.push(...(await takeAll(channel, name)));
  await connection.close();
  return { queues, exchanges, bindings, messages };
}

async function takeAll(channel: Channel, queue: string): Promise<RabbitContents['messages']> {
  const taken: GetMessage[] = [];
  for (let next = await channel.get(queue); next !== false; next = await channel.get(queue)) taken.push(next);
  return taken.map(({ fields: { exchange, routingKey, redelivered }, properties, content }) => {
    const body = content.toString(encodingOf(properties));
    return { queue, exchange, routingKey, isRedelivered: redelivered, properties, body };
  });
}

/** In a binary body, such as a pickle, each character is a byte. */
function encodingOf({ contentEncoding }: Options.Publish): BufferEncoding {
  return contentEncoding === 'binary' ? 'latin1' : 'utf8';
}

export async function writeRabbit(host: VirtualHost, { messages, ...definitions }: RabbitContents): Promise<void> {
  await host.manage('POST', '/definitions/VHOST', definitions);
  const connection = await connect(host.url);
  const channel = await connection.createConfirmChannel();
  for (const { queue, exchange, routingKey, isRedelivered, properties, body } of messages) {
    channel.publish(exchange, routingKey, Buffer.from(body, encodingOf(properties)), properties);
    await channel.waitForConfirms();
    // Such messages come first in their queue. The end of the connection returns them, marked as redelivered.
    if (isRedelivered) await channel.get(queue);
  }
  await connection.close();
}
