// One configuration of the settings matrix, and the servers and the Python that it runs on.
import { readFileSync } from 'node:fs';
import { freePort } from '../../../tools/cluster/free-port.ts';
import { until } from '../../../tools/cluster/kube-api.ts';
import { celeryPython } from '../../support/celery/celery.ts';
import { makeCertificate } from '../../support/network/certificate.ts';
import { startBoundProcess } from '../../support/processes/bound-process.ts';
import { packagesOf, pythonNeededBy, pythonWith } from '../../support/python/venv.ts';
import type { RabbitFixture } from '../../support/rabbitmq/rabbitmq.ts';
import { startRedis } from '../../support/redis.ts';
import { masterName, startSentinelRedis } from '../../support/redis/sentinel.ts';

export const pythons = {
  '5.3': () => pythonWith(['celery[redis]==5.3.6', 'kombu==5.3.4', 'billiard==4.2.0', 'redis==5.0.1']),
  '5.4': () => celeryPython({ release: '5.4.0' }),
  '5.5': () => pythonWith(['celery[redis]==5.5.3', 'kombu==5.5.4', 'billiard==4.2.1', 'redis==5.2.1']),
  '5.6': () => celeryPython({ release: '5.6.3' }),
  '5.7': () => celeryPython({ release: '5.7.0' }),
};

export interface Platform {
  readonly release: keyof typeof pythons;
  readonly broker: 'Redis' | 'RabbitMQ';
}

export interface Configuration extends Platform {
  readonly name: string;
  /** The text of a Python module with settings. The addresses of servers in it are ignored. */
  readonly settings: string;
  /** The prefix of the settings' names, such as Django's `CELERY`. */
  readonly namespace?: string;
  /** The app's result backend. Default: Redis. The database is SQLite, through SQLAlchemy. */
  readonly backend?: 'Redis' | 'None' | 'Database' | undefined;
  /** Whether the pool is at zero when the client pings and revokes first. Default: it has a pod by then. */
  readonly isAtZero?: boolean;
  /** How Redis is reached. Default: directly, without TLS. */
  readonly redis?: 'Sentinel' | 'TLS';
  /** Further packages, such as `msgpack==1.1.0`. */
  readonly packages?: readonly string[];
  /** Further keys of the connection Secret. */
  readonly connection?: Readonly<Record<string, string>>;
}

/** The folders with a configuration's further packages. The releases of Celery on one Python share them. */
export async function packageFolders({ release, backend, packages = [] }: Configuration): Promise<readonly string[]> {
  const all = [...packages, ...(backend === 'Database' ? ['SQLAlchemy==2.1.11'] : [])];
  return all.length === 0 ? [] : [packagesOf(await pythonWith(all, pythonNeededBy([`celery==${release}.0`])))];
}

/** Empty servers for one run of the probe. */
export interface ProbeServers {
  readonly secret: { readonly broker: string; readonly results: string } & Readonly<Record<string, string>>;
  /** The entries that the app needs in its dictionary settings to reach them. */
  readonly serverOptions: object;
  stop(): Promise<void>;
}

export async function startServers(configuration: Configuration, rabbit: RabbitFixture): Promise<ProbeServers> {
  const redis = await { Direct: direct, Sentinel: behindSentinel, TLS: withTls }[configuration.redis ?? 'Direct']();
  const secret = { broker: redis.url(1), results: redis.url(2), ...redis.keys };
  if (configuration.broker === 'Redis')
    return { secret, serverOptions: { ...redis.ofBroker, ...redis.ofResults }, stop: redis.stop };
  const suffix = crypto.randomUUID().slice(0, 8);
  await rabbit.manage('PUT', `/vhosts/VHOST${suffix}`);
  await rabbit.manage('PUT', `/permissions/VHOST${suffix}/VHOST`, { configure: '.*', write: '.*', read: '.*' });
  const stop = async () => {
    await Promise.all([redis.stop(), rabbit.manage('DELETE', `/vhosts/VHOST${suffix}`)]);
  };
  return { secret: { ...secret, broker: rabbit.url + suffix }, serverOptions: redis.ofResults ?? {}, stop };
}

interface ReachableRedis {
  readonly url: (db: number) => string;
  readonly stop: () => Promise<void>;
  readonly keys?: Readonly<Record<string, string>>;
  readonly ofBroker?: object;
  readonly ofResults?: object;
}

async function direct(): Promise<ReachableRedis> {
  const redis = await startRedis();
  return { url: (db) => redis.url.replace(/\d+$/, String(db)), stop: () => redis.stop() };
}

async function behindSentinel(): Promise<ReachableRedis> {
  const sentinelPassword = 'of-sentinels';
  const redis = await startSentinelRedis({ sentinels: 2, sentinelPassword });
  const options = { master_name: masterName, sentinel_kwargs: { password: sentinelPassword } };
  return {
    url: (db) => redis.url(db),
    stop: () => redis.stop(),
    keys: { masterName, sentinelPassword },
    ofBroker: { broker_transport_options: options },
    ofResults: { result_backend_transport_options: options },
  };
}

async function withTls(): Promise<ReachableRedis> {
  const { ca, certificate, key } = makeCertificate(undefined, { hasKeyUsage: true });
  const port = await freePort();
  const tls = ['--tls-cert-file', certificate, '--tls-key-file', key, '--tls-auth-clients', 'no'];
  const ports = ['--bind', '127.0.0.1', '--port', '0', '--tls-port', `${port}`];
  const server = startBoundProcess(['redis-server', ...tls, ...ports, '--save', '']);
  await until('Redis accepts TLS', 60_000, () => Promise.resolve(server.output().includes('Ready to accept')));
  const certRequired = 2;
  const options = { ssl_cert_reqs: certRequired, ssl_ca_certs: ca };
  return {
    url: (db) => `rediss://localhost:${port}/${db}`,
    stop: () => server.stop(0),
    keys: { 'ca.crt': readFileSync(ca, 'utf8') },
    ofBroker: { broker_use_ssl: options },
    ofResults: { redis_backend_use_ssl: options },
  };
}
