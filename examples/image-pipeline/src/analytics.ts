// Buffers events and writes them in batches, as the clients of analytics services do.
import { onShutdown } from 'arpeggio';
import { database } from '@/database';

const batchSize = 100;
const pending: { id: string; name: string }[] = [];

export async function track(name: string): Promise<void> {
  if (pending.push({ id: crypto.randomUUID(), name }) >= batchSize) await flush();
}

async function flush(): Promise<void> {
  const batch = pending.slice();
  const sql = 'INSERT INTO events SELECT * FROM json_populate_recordset(NULL::events, $1) ON CONFLICT DO NOTHING';
  const insert = (): Promise<unknown> => database.query(sql, [JSON.stringify(batch)]);
  // The pool may hand out a connection that the server has just dropped, and a shutdown hook runs only once.
  // Each event has an id, so the retry writes none twice.
  await insert().catch(insert);
  pending.splice(0, batch.length);
}

// Hooks run in reverse order, so this one runs before the database is closed.
onShutdown(flush);
