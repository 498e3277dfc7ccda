// Asks the Redis Sentinels for the address of the current master. `sentinel-connector.ts` calls it for each new
// connection.
import { Redis } from 'ioredis';
import { errorText } from '#core/base/error-text.ts';
import type { SentinelHost, Sentinels } from '#core/connection/sentinels.ts';
import { boundReplies } from './bound-replies.ts';
import type { Guard } from './guarded-connector.ts';
import { describeRedisFailure, NoMaster, type RedisFailure } from './redis-failure.ts';
import { serverSettings } from './server-settings.ts';

const ANSWER_WITHIN_MS = 2_000;
/** After the first reply, how long to wait for the other Sentinels. */
const OTHERS_WITHIN_MS = 200;
const MAX_REPLY_BYTES = 1024 * 1024;

export interface MasterAddress {
  readonly host: string;
  readonly port: number;
  /** The config epoch of the failover that made this server the master. It only grows. */
  readonly epoch: number;
}

interface AskOptions {
  readonly ca: string | undefined;
  readonly guard?: Guard | undefined;
}

/** What one Sentinel reports about one master: `name`, `ip`, `port`, `flags`, `config-epoch` and more. */
type Watched = ReadonlyMap<string, string>;

/**
 * Queries all Sentinels concurrently. They may disagree after a network partition; the one that knows the latest
 * failover is right. Rejects with `NoMaster`, after about four seconds at the latest.
 */
export async function findMaster(sentinels: Sentinels, options: AskOptions): Promise<MasterAddress> {
  const watched: Watched[] = [];
  const failures: RedisFailure[] = [];
  await new Promise<void>((resolve) => {
    let open = sentinels.hosts.length;
    const ask = async (host: SentinelHost): Promise<void> => {
      try {
        watched.push(...(await askSentinel(host, sentinels, options)));
        setTimeout(resolve, OTHERS_WITHIN_MS);
      } catch (error) {
        failures.push(failureOf(host, sentinels, error));
      }
      open -= 1;
      if (open === 0) resolve();
    };
    for (const host of sentinels.hosts) void ask(host);
  });
  return chooseMaster(sentinels.master, watched, failures);
}

function chooseMaster(name: string, watched: readonly Watched[], failures: readonly RedisFailure[]): MasterAddress {
  const epochOf = (each: Watched): number => Number(each.get('config-epoch') ?? 0);
  const found = watched.filter((each) => each.get('name') === name);
  const latest = Math.max(...found.map(epochOf));
  const current = found.filter((each) => epochOf(each) === latest);
  const master = current.find((each) => !/[so]_down/.test(each.get('flags') ?? '')) ?? current[0];
  if (master === undefined) throw unknownMaster(name, watched, failures);
  const address = { host: (master.get('ip') ?? '').toLowerCase(), port: Number(master.get('port')), epoch: latest };
  if (!/[so]_down/.test(master.get('flags') ?? '')) return address;
  const message = `the Sentinels do not reach the master ${name} at ${address.host}:${address.port}, and choose another once most of them agree`;
  throw new NoMaster('Unreachable', message);
}

function unknownMaster(name: string, watched: readonly Watched[], failures: readonly RedisFailure[]): NoMaster {
  const [failure] = failures;
  if (watched.length === 0 && failure !== undefined) {
    return new NoMaster(failure.reason, `no Sentinel names the master ${name}: ${failure.message}`);
  }
  const known = [...new Set(watched.map((each) => each.get('name')))].join(', ');
  const way = known === '' ? 'they watch none at present' : `correct masterName, they watch ${known}`;
  return new NoMaster('UnsupportedServer', `the Sentinels know no server named ${name}: ${way}`);
}

/** Uses the same command as Celery's client, so an account needs no additional permission. */
async function askSentinel(host: SentinelHost, sentinels: Sentinels, { ca, guard }: AskOptions): Promise<Watched[]> {
  const { username, password, tls } = sentinels;
  const account = { ...(username === undefined ? {} : { username }), ...(password === undefined ? {} : { password }) };
  const client = new Redis({
    ...serverSettings({ ...host, ...account, tls, db: 0 }, ca, guard),
    connectTimeout: ANSWER_WITHIN_MS,
    commandTimeout: ANSWER_WITHIN_MS,
    lazyConnect: true,
    enableReadyCheck: false,
    enableOfflineQueue: false,
    disableClientInfo: true,
    protocol: 2,
    retryStrategy: () => null,
  });
  boundReplies(client, MAX_REPLY_BYTES);
  let cause: unknown;
  client.on('error', (error: unknown) => {
    cause ??= error;
  });
  try {
    await client.connect();
    const masters = (await client.call('SENTINEL', 'MASTERS')) as readonly (readonly string[])[];
    return masters.map(
      (fields) => new Map(fields.flatMap((name, at) => (at % 2 ? [] : [[name, fields[at + 1] ?? '']]))),
    );
  } catch (error) {
    throw cause ?? error;
  } finally {
    client.disconnect();
  }
}

function failureOf({ host, port }: SentinelHost, { tls }: Sentinels, error: unknown): RedisFailure {
  if (/unknown command/i.test(errorText(error))) {
    const message = `the server at ${host}:${port} is no Sentinel: write redis:// for a Redis, or the port of its Sentinel, 26379 as a rule`;
    return { reason: 'UnsupportedServer', message };
  }
  return describeRedisFailure({ host, port, tls, db: 0, isSentinel: true }, error);
}
