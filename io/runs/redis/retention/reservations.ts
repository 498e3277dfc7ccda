// Reads the reservations of run ids. Task ids contain their run's 48-bit id, so an ended run reserves that id for as
// long as clients can read its results, even after its state was deleted.
import type { Redis } from 'ioredis';
import { run48Of } from '#core/base/task-id.ts';
import { RunKeys } from '../../run-keys.ts';

const batchSize = 500;

/** Returns those of the runs that still have a reservation, by UID. */
export async function readReservations(
  client: Redis,
  prefix: string,
  uids: readonly string[],
): Promise<ReadonlyMap<string, { readonly hasState: boolean }>> {
  const keys = new RunKeys(prefix);
  const found = new Map<string, { hasState: boolean }>();
  const read = async (uid: string): Promise<void> => {
    const [holder, heads] = await Promise.all([client.get(keys.ended(run48Of(uid))), client.exists(keys.head(uid))]);
    if (holder === uid) found.set(uid, { hasState: heads === 1 });
  };
  for (let from = 0; from < uids.length; from += batchSize)
    await Promise.all(uids.slice(from, from + batchSize).map(read));
  return found;
}
