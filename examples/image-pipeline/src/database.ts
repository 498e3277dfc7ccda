import { onShutdown } from 'arpeggio';
import pg from 'pg';

// Each thread of a worker loads this module, and so has its own pool.
export const database = new pg.Pool({ connectionString: process.env['DATABASE_URL'], max: 1 });
// The pool replaces an idle connection that was dropped. Without a listener, that would be an uncaught error.
database.on('error', (error) => console.warn(`lost a database connection: ${error.message}`));
onShutdown(() => database.end());

// A real project has migrations. The lock keeps two threads from creating the tables at once.
await database.query(`
  SELECT pg_advisory_xact_lock(1);
  CREATE TABLE IF NOT EXISTS notifications (key text PRIMARY KEY, recipient text NOT NULL, thumbnail bytea NOT NULL);
  CREATE TABLE IF NOT EXISTS events (id uuid PRIMARY KEY, name text NOT NULL)`);
