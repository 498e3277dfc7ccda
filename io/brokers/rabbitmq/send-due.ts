// Publishes scheduled messages to RabbitMQ once their countdown or eta is due. The schedule in Redis calls it, and gets
// for each message true (confirmed), false (refused) or undefined (unknown).
import type { SendDue } from '../redis/redis-schedule.ts';
import type { AmqpTransport } from './amqp/amqp-transport.ts';

/** A missing queue is declared, so that the next attempt finds it. */
export function dueMessagePublisher(transport: Pick<AmqpTransport, 'publish' | 'prepare'>): SendDue {
  return async (messages) => {
    // `publish` rejects only if nothing was sent.
    const outcomes = await transport.publish(messages).catch(() => messages.map(() => 'Refused' as const));
    const missing = new Set(messages.filter((_each, at) => outcomes[at] === 'Missing').map(({ queue }) => queue));
    for (const queue of missing) await transport.prepare({ queue }).catch(() => undefined);
    return outcomes.map((outcome) => (outcome === 'Unknown' ? undefined : outcome === 'Taken'));
  };
}
