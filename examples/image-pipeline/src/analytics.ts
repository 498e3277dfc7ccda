// Buffers events and writes them in batches, as the clients of analytics services do.
import { onShutdown } from 'arpeggio';
import { database } from '@/database';

const batchSize = 100;
const pending: string[] = [];

export async function track(name: string): Promise<void> {
  if (pending.push(name) >= batchSize) await flush();
}

async function flush(): Promise<void> {
  const batch = pending.slice();
  const insert = (): Promise<unknown> => database.query('INSERT INTO events SELECT unnest($1::text[])', [batch]);
  // The pool may hand out a connection that the server has just dropped, and a shutdown hook runs only once.
  // If only the reply was lost, the retry writes the batch twice.
  await insert().catch(insert);
  pending.splice(0, batch.length);
}

// Hooks run in reverse order, so this one runs before the database is closed.
onShutdown(flush);
