// Detects that the Redis server behind a client has restarted or failed over, so that the engine checks its runs for
// lost data.
import type { Redis } from 'ioredis';

/** How often to check the server's identity. Behind a proxy the server may change while the connection stays. */
const CHECK_INTERVAL_MS = 5_000;

export interface WatchServerOptions {
  /** The interval between checks, in addition to the one after each reconnect. Default 5,000. */
  readonly checkIntervalMs?: number | undefined;
  readonly onChanged: () => void;
}

/**
 * Calls `onChanged` when the client may be talking to another server, or to the same one with other data. `run_id`
 * changes with each start of a server. `master_replid` changes with each start of a master, when a replica is promoted,
 * and when it has to resynchronize from another server (Redis 7, `INFO`). Both are checked after every reconnect and at
 * intervals. Returns a function that stops watching.
 */
export function watchServer(client: Redis, { checkIntervalMs, onChanged }: WatchServerOptions): () => void {
  let lastIdentity: string | undefined;
  /** The first check failed, so the server may have changed before its identity was known. */
  let hasMissed = false;
  let isStopped = false;
  async function check(): Promise<void> {
    const found = await identityOf(client);
    if (isStopped) return;
    if (found === undefined) {
      hasMissed ||= lastIdentity === undefined;
      return;
    }
    const hasChanged = lastIdentity === undefined ? hasMissed : lastIdentity !== found;
    lastIdentity = found;
    if (hasChanged) onChanged();
  }
  const startCheck = (): void => void check();
  const timer = setInterval(() => {
    if (client.status === 'ready') startCheck();
  }, checkIntervalMs ?? CHECK_INTERVAL_MS);
  timer.unref();
  client.on('ready', startCheck);
  startCheck();
  return () => {
    isStopped = true;
    clearInterval(timer);
    client.off('ready', startCheck);
  };
}

/** Undefined while the server does not reply. */
async function identityOf(client: Redis): Promise<string | undefined> {
  try {
    const [server, replication] = await Promise.all([client.info('server'), client.info('replication')]);
    return `${field(server, 'run_id')} ${field(replication, 'master_replid')}`;
  } catch {
    return undefined;
  }
}

/** Empty if the server does not report the field. */
function field(text: string, name: string): string {
  return new RegExp(`^${name}:(.*?)\\r?$`, 'm').exec(text)?.[1] ?? '';
}
