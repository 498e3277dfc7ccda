// Runs the migrations that come after a number stored in Redis, and stores the new number. The number is in the same
// Redis as the data, so a backup has the number that fits its content (docs/design/redis-data.md).
import { randomUUID } from 'node:crypto';
import type { Redis } from 'ioredis';

/** Nothing deletes the number of a deleted connection. Where it expires, the migrations run again and find nothing. */
const numberTtlSeconds = 7 * 86_400;

/**
 * Converts some or all data of an old format, and resolves to whether it found any. It may be interrupted or repeated,
 * and may run in two operators at once.
 */
export type Migration = () => Promise<boolean>;

export interface MigrationOptions {
  readonly client: Redis;
  /** The key of the number. */
  readonly key: string;
  /** A failure holds up no later migration, because one of those may free the memory of a full Redis. */
  readonly onError: (error: unknown) => void;
}

/** Makes one pass over the pending migrations. Resolves to whether one of them found old data. */
export async function runMigrations(
  migrations: readonly Migration[],
  { client, key, onError }: MigrationOptions,
): Promise<boolean> {
  const storedNumber = async (): Promise<number> => Number(await client.get(key)) || 0;
  if ((await storedNumber()) >= migrations.length) return false;
  // If Redis goes back to older content during this pass, it loses the draft, and the pass stores no number.
  const draft = `${key}:${randomUUID()}`;
  await client.set(draft, 0, 'EX', numberTtlSeconds).catch(onError);
  const start = await storedNumber();
  const found: unknown[] = [];
  for (const migration of migrations.slice(start)) found.push(await migration().catch(onError));
  // Only a pass that finds nothing completes a migration, because a backup may date from the middle of any other.
  const complete = [...found, true].findIndex((each) => each !== false);
  const storeNumber = async (): Promise<unknown> =>
    (await client.set(draft, start + complete, 'EX', numberTtlSeconds, 'XX')) && client.rename(draft, key);
  await storeNumber().catch(onError);
  return found.includes(true);
}
