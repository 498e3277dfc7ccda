import type { Redis } from 'ioredis';
import type { StoredBeatState } from '#core/resources/worker-pool/beat-status.ts';
import type { BrokerKeys } from '../broker-keys.ts';
import { withBrokerErrors } from './broker-errors.ts';

/**
 * Reads the state of a pool's Celery beat from Redis: which pod sends the periodic tasks, and how far each schedule has
 * got. `python/arpeggio_launcher/beat/state_store.py` writes it. Throws `BrokerUnavailable`.
 */
export async function readBeat(client: Redis, keys: BrokerKeys, app: string): Promise<StoredBeatState> {
  const [{ pod, pool = '', trouble = '' }, cursors] = await withBrokerErrors(
    Promise.all([client.hgetall(`${keys.beat}${app}:lease`), client.hgetall(`${keys.beat}${app}:cursors`)]),
  );
  return { cursors, ...(pod === undefined ? {} : { sender: { pod, pool, trouble } }) };
}
