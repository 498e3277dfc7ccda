// Samples the etas of the first messages in a RabbitMQ queue, so that the operator can tell whether its backlog is not
// due yet. RabbitMQ has no way to peek, so the messages are fetched and then requeued. A message is early if its eta is
// in the future.
import type { Redis } from 'ioredis';
import { isEarly } from '#core/pools/scaling/early-messages.ts';
import { BrokerUnavailable } from '../broker.ts';
import { BrokerKeys } from '../broker-keys.ts';
import { messageEta } from '../message-text.ts';
import { withBrokerErrors } from '../redis/broker-errors.ts';
import { sampleLimits } from '../schedule.ts';
import type { AmqpDelivery, AmqpTransport } from './amqp/amqp-transport.ts';
import type { ExpiringMembers } from './expiring-members.ts';
import { repeatsRecentCall } from './in-flight/in-flight-recorder.ts';
import type { QueueReader } from './amqp/queue-reader.ts';

export interface SamplePorts {
  readonly transport: Pick<AmqpTransport, 'tap'>;
  /** The Redis that has the in-flight records. */
  readonly client: Redis;
  readonly prefix: string;
  /** Gets the last message of each sample. A pool at zero has no worker that would see a chord's first member. */
  readonly expiring: Pick<ExpiringMembers, 'see'>;
}

/**
 * Implements `OperatorSchedule.sampleEtas`. Fetches messages from the front of the queue while they are early, and then
 * requeues them all. If it meets a message that is already due, it returns only that one as the sample, because all the
 * messages behind it may be due too.
 */
export async function sampleEtasOnRabbit(ports: SamplePorts, queue: string): Promise<readonly string[]> {
  // Skip keyed queues: parking moves their early messages into the schedule, and a sampled message would lose its
  // position.
  const rule = await withBrokerErrors(ports.client.hget(new BrokerKeys(ports.prefix).traffic, queue));
  if (rule?.includes('{') === true) return [''];
  const reader = ports.transport.tap(queue);
  try {
    const taken = await takeWhileEarly(reader);
    await requeueSample(ports, reader, taken);
    for (const last of taken.slice(-1)) ports.expiring.see(last);
    return (taken.every(isEarlyNow) ? taken : taken.slice(-1)).map(({ text }) => messageEta(text));
  } catch (error) {
    throw new BrokerUnavailable(`the first messages of queue ${queue} could not be read`, { cause: error });
  } finally {
    await reader.close();
  }
}

async function takeWhileEarly(reader: QueueReader): Promise<readonly AmqpDelivery[]> {
  const taken: AmqpDelivery[] = [];
  for (let bytes = 0; taken.length < sampleLimits.messages && bytes <= sampleLimits.bytes;) {
    const [next] = (await reader.take(1)).deliveries;
    if (next === undefined) break;
    taken.push(next);
    bytes += next.text.length;
    if (!isEarlyNow(next)) break;
  }
  return taken;
}

/** Early messages are republished, since their position does not matter and a requeue counts against `delivery-limit`. */
async function requeueSample(ports: SamplePorts, reader: QueueReader, taken: readonly AmqpDelivery[]): Promise<void> {
  const records = { client: ports.client, keys: new BrokerKeys(ports.prefix) };
  for (const each of taken) {
    const isRepublished = isEarlyNow(each) || (await repeatsRecentCall(records, each).catch(() => true));
    reader.release(each, isRepublished ? 'Republish' : 'Back');
  }
}

function isEarlyNow({ text }: AmqpDelivery): boolean {
  return isEarly(messageEta(text), Date.now());
}
