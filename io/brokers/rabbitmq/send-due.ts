import type { SendDue } from '../redis/redis-schedule.ts';
import type { AmqpTransport } from './amqp-transport.ts';

/** Sends due messages of the schedule. A missing queue is made, so the next attempt finds it. */
export function sendDueBy(transport: Pick<AmqpTransport, 'publish' | 'prepare'>): SendDue {
  return async (messages) => {
    // `publish` rejects only if nothing was sent.
    const fates = await transport.publish(messages).catch(() => messages.map(() => 'Refused' as const));
    const missing = new Set(messages.filter((_each, at) => fates[at] === 'Missing').map(({ queue }) => queue));
    for (const queue of missing) await transport.prepare({ queue }).catch(() => undefined);
    return fates.map((fate) => (fate === 'Unknown' ? undefined : fate === 'Taken'));
  };
}
