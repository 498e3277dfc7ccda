import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { processTimers, rest } from '../../process-timers.ts';
import type { ServerFailure } from '../../server-failure.ts';
import { ConnectionBlocked, describeAmqpFailure } from './amqp-failure.ts';
import type { LiveConnection } from './live-connection.ts';
import type { QueueCounter } from './queue-counter.ts';

/** The name of a queue that nobody makes. To ask for it needs no rights. */
const PROBE = 'arpeggio-probe';

/** Then the server counts as lost. To open a connection takes as long at most. */
const ANSWER_WITHIN_MS = 6_000;

/** Makes `AmqpTransport.findFailure`. Only the connection that publishes hears that the server takes no messages. */
export function failureFinder(
  address: AmqpAddress,
  counter: QueueCounter,
  publishing: LiveConnection,
): () => Promise<ServerFailure | undefined> {
  // When a connection breaks, only the next one shows whether anything is wrong, and what.
  const ask = (): Promise<unknown> => counter.count([PROBE]).catch(() => counter.count([PROBE]));
  let asked: Promise<unknown> | undefined;
  return async () => {
    // A question that the server has not answered yet is not asked again.
    asked ??= ask().finally(() => (asked = undefined));
    const end = new AbortController();
    const late = rest(processTimers, ANSWER_WITHIN_MS, end.signal).then(() => Promise.reject(new Error('timeout')));
    try {
      await Promise.race([asked, late]);
    } catch (error) {
      return describeAmqpFailure(address, (error as Error).cause ?? error);
    } finally {
      end.abort();
    }
    const why = publishing.blockedBecause;
    return why === undefined ? undefined : describeAmqpFailure(address, new ConnectionBlocked(why));
  };
}
