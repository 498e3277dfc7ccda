// A module with a PostgreSQL client that has no error listener, and rows that it writes only when it shuts down.
import { randomUUID } from 'node:crypto';
import { existsSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { current, onShutdown, task } from 'arpeggio';
import pg from 'pg';

const db = new pg.Client(process.env['DATABASE_URL']);
await db.connect();
onShutdown(() => db.end());

// What apps and libraries do at the end of their handler.
const endings: Record<string, () => void> = {
  exit: () => process.exit(3),
  catch: () => {
    try {
      process.exit(0);
    } catch {
      console.log('the shutdown has failed');
    }
  },
  raise: () => process.removeAllListeners('SIGTERM').kill(process.pid, 'SIGTERM'),
};
const ending = endings[process.env['ON_SIGTERM'] ?? ''];
if (ending !== undefined) {
  const poller = setInterval(() => undefined, 60_000);
  process.once(process.env['STOP_EVENT'] ?? 'SIGTERM', () => {
    // The number of timers does not grow, although the handler starts one.
    clearInterval(poller);
    // Libraries leave the timer of their time limit running when they exit.
    if (ending === endings['catch']) setTimeout(() => undefined, 60_000);
    setTimeout(() => {
      console.log('the handler has ended');
      ending();
    }, 500);
  });
}

const load = randomUUID();
const buffered: string[] = [];
onShutdown(async () => {
  if (buffered.length > 0) await db.query('INSERT INTO events SELECT unnest($1::text[])', [buffered]);
});

/** Returns an id of this load of the module. With a gate, it waits until that file exists. */
async function run(event: string | null, gate?: string): Promise<string> {
  await db.query('SELECT 1');
  if (event !== null) buffered.push(event);
  if (gate === undefined) return load;
  await current().updateState('PROGRESS');
  while (!existsSync(gate)) await sleep(50);
  return load;
}

export const thread = task({}, (event: string | null, gate?: string) => run(event, gate));
export const process_ = task({ name: 'process', ownProcess: true }, (event: string | null, gate?: string) =>
  run(event, gate),
);
export const inline = task({ inline: process.env['INLINE'] === 'true' }, (event: string | null, gate?: string) =>
  run(event, gate),
);

export const stray = task({ inline: process.env['INLINE'] === 'true' }, () => {
  setImmediate(() => void Promise.reject(new Error('the audit service is down')));
  return load;
});
