// Starts a Redis master, a replica and their Sentinels as local processes, for failover tests.
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../../tools/cluster/free-port.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { startBoundProcess, type BoundProcess } from '../processes/bound-process.ts';
import { callRedis } from './call.ts';

export interface SentinelRedisOptions {
  /** The number of Sentinels. Default: 3. */
  readonly sentinels?: number;
  /** Clients of the Sentinels need this password. Default: none. */
  readonly sentinelPassword?: string;
}

/** The running servers, with methods that cause failures. */
export interface SentinelRedis {
  readonly sentinelPorts: readonly number[];
  /** The Sentinel URLs in Celery's format, separated by semicolons. */
  url(db?: number): string;
  /** The port of the server that the Sentinels report as master. */
  master(): Promise<number>;
  /** Resolves once the replica has everything that the master has now. */
  untilReplicated(): Promise<void>;
  /** Cuts the replication. What is written from now on is lost with the master, if it is killed within ten seconds. */
  cutReplication(): Promise<void>;
  /** Kills the master, and resolves when the Sentinels have promoted the replica. */
  killMaster(): Promise<void>;
  /** Suspends the master with SIGSTOP, and resolves when the Sentinels have promoted the replica. */
  hangMaster(): Promise<void>;
  /** Starts the killed server again, without data, as a replica. */
  restartKilled(): Promise<void>;
  /** Requests a failover from a Sentinel, and resolves when the replica is master. */
  forceFailover(): Promise<void>;
  stop(): Promise<void>;
}

/** The name under which the Sentinels watch the servers. */
export const masterName = 'mymaster';

const timeoutMs = 60_000;
/** Replication uses its own ACL user, so that a test can cut it by disabling that user. */
const replicationLines = ['user copier on nopass +psync +replconf +ping', 'masteruser copier', 'masterauth any'];
const serverLines = [...replicationLines, 'save ""', 'databases 64', 'repl-diskless-sync-delay 0'];

export async function startSentinelRedis(options: SentinelRedisOptions = {}): Promise<SentinelRedis> {
  const { sentinels = 3, sentinelPassword } = options;
  const [one = 0, other = 0, ...sentinelPorts] = await freePorts(2 + sentinels);
  const folder = await mkdtemp(join(tmpdir(), 'arpeggio-watched-'));
  const running = new Map<number, BoundProcess>();
  const [sentinel = 0] = sentinelPorts;
  const account = sentinelPassword === undefined ? '' : `:${sentinelPassword}@`;
  const call = (port: number, ...args: readonly [string, ...string[]]): Promise<unknown> =>
    callRedis(`redis://${sentinelPorts.includes(port) ? account : ''}127.0.0.1:${port}`, ...args);

  async function start(port: number, lines: readonly string[], ...args: readonly string[]): Promise<void> {
    const file = join(folder, `${port}.conf`);
    await writeFile(file, [`port ${port}`, 'bind 127.0.0.1', `dir ${folder}`, ...lines, ''].join('\n'));
    const server = startBoundProcess(['redis-server', file, ...args]);
    running.set(port, server);
    await until(`the server at ${port} answers`, timeoutMs, async () => {
      if (server.child.exitCode !== null) throw new Error(server.output());
      return (await call(port, 'PING').catch(() => undefined)) === 'PONG';
    });
  }
  const master = async (): Promise<number> => {
    const address = (await call(sentinel, 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', masterName)) as readonly string[];
    return Number(address[1]);
  };
  const info = async (port: number, field: string): Promise<string> =>
    new RegExp(`^${field}:(.*?)\r?$`, 'm').exec(String(await call(port, 'INFO')))?.[1] ?? '';
  const otherThan = (port: number): number => (port === one ? other : one);
  const untilChanged = (before: number): Promise<void> =>
    until('the Sentinels name another master', timeoutMs, async () => {
      const now = await master();
      return now !== before && (await info(now, 'role')) === 'master';
    });
  const setDownAfter = (ms: number): Promise<unknown> =>
    Promise.all(
      sentinelPorts.map((port) => call(port, 'SENTINEL', 'SET', masterName, 'down-after-milliseconds', `${ms}`)),
    );
  /** Shortens the Sentinels' timeout only while a failover is expected, so that a busy machine does not cause one. */
  const untilFailedOver = async (before: number): Promise<void> => {
    // Sentinel does not promote a replica that has been disconnected for ten times this long.
    await setDownAfter(1_000);
    await untilChanged(before);
    await setDownAfter(timeoutMs);
  };

  await start(one, serverLines);
  await start(other, [...serverLines, `replicaof 127.0.0.1 ${one}`]);
  const sentinelLines = [
    `sentinel monitor ${masterName} 127.0.0.1 ${one} ${Math.floor(sentinels / 2) + 1}`,
    `sentinel down-after-milliseconds ${masterName} ${timeoutMs}`,
    `sentinel failover-timeout ${masterName} 2000`,
    ...(sentinelPassword === undefined
      ? []
      : [`requirepass ${sentinelPassword}`, `sentinel sentinel-pass ${sentinelPassword}`]),
  ];
  await Promise.all(sentinelPorts.map((port) => start(port, sentinelLines, '--sentinel')));
  await until('the Sentinels know each other and the replica', timeoutMs, async () => {
    const known = await Promise.all(sentinelPorts.map((port) => info(port, 'master0')));
    return known.every((each) => each.endsWith(`slaves=1,sentinels=${sentinels}`));
  });

  return {
    sentinelPorts,
    url: (db = 0) => sentinelPorts.map((port) => `sentinel://127.0.0.1:${port}/${db}`).join(';'),
    master,
    untilReplicated: async () => {
      const port = await master();
      const wanted = Number(await info(port, 'master_repl_offset'));
      const has = async (): Promise<boolean> => Number(await info(otherThan(port), 'slave_repl_offset')) >= wanted;
      await until('the replica has everything', timeoutMs, has);
    },
    cutReplication: async () => {
      const port = await master();
      await call(port, 'ACL', 'SETUSER', 'copier', 'off');
      await call(port, 'CLIENT', 'KILL', 'TYPE', 'replica');
    },
    killMaster: async () => {
      const port = await master();
      await running.get(port)?.stop(0);
      await untilFailedOver(port);
    },
    hangMaster: async () => {
      const port = await master();
      running.get(port)?.child.kill('SIGSTOP');
      await untilFailedOver(port);
    },
    restartKilled: async () => {
      const port = await master();
      await start(otherThan(port), [...serverLines, `replicaof 127.0.0.1 ${port}`]);
    },
    forceFailover: async () => {
      const port = await master();
      const begin = async (): Promise<boolean> => (await call(sentinel, 'SENTINEL', 'FAILOVER', masterName)) === 'OK';
      // Sentinel refuses until it has discovered the replica.
      await until('a fail-over begins', timeoutMs, begin);
      await untilChanged(port);
    },
    stop: async () => {
      await Promise.all([...running.values()].map((each) => each.stop(0)));
      await rm(folder, { recursive: true, force: true });
    },
  };
}
