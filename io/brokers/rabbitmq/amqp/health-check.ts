// The health check of a RabbitMQ transport. It probes the server with a passive queue declaration, and also reports a
// server that blocks publishers.
import type { AmqpAddress } from '#core/connection/amqp-address.ts';
import { processTimers, abortableSleep } from '../../../process-timers.ts';
import type { ServerFailure } from '../../../server-failure.ts';
import { ConnectionBlocked, describeAmqpFailure } from './amqp-failure.ts';
import type { ReconnectingConnection } from './reconnecting-connection.ts';
import type { QueueCounter } from './queue-counter.ts';

/** A queue that nobody declares. Checking for it needs no permissions. */
const PROBE_QUEUE = 'arpeggio-probe';

/** After this time the server counts as unreachable. Opening a connection takes no longer. */
const PROBE_TIMEOUT_MS = 6_000;

/**
 * Creates `AmqpTransport.findFailure`. Only the publishing connection is notified when the server blocks publishers.
 */
export function createHealthCheck(
  address: AmqpAddress,
  counter: QueueCounter,
  publishing: ReconnectingConnection,
): () => Promise<ServerFailure | undefined> {
  // Try twice: after a disconnect, only the next connection shows whether anything is wrong, and what.
  const probe = (): Promise<unknown> => counter.count([PROBE_QUEUE]).catch(() => counter.count([PROBE_QUEUE]));
  let pending: Promise<unknown> | undefined;
  return async () => {
    // Concurrent checks share the probe that is in progress.
    pending ??= probe().finally(() => (pending = undefined));
    const end = new AbortController();
    const timeout = abortableSleep(processTimers, PROBE_TIMEOUT_MS, end.signal).then(() =>
      Promise.reject(new Error('timeout')),
    );
    try {
      await Promise.race([pending, timeout]);
    } catch (error) {
      return describeAmqpFailure(address, (error as Error).cause ?? error);
    } finally {
      end.abort();
    }
    const why = publishing.blockedBecause;
    return why === undefined ? undefined : describeAmqpFailure(address, new ConnectionBlocked(why));
  };
}
