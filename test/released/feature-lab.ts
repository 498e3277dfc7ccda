import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { REPOSITORY } from '../../tools/cluster/folders.ts';
import { runPython } from '../support/celery.ts';
import { startObjectStore, type ObjectStore } from '../support/object-store.ts';
import { startPostgres } from '../support/postgres.ts';
import type { WorkerProcess } from '../support/worker-process.ts';
import type { WorkflowLab } from '../support/workflow-lab.ts';
import { createConnection, namespace, type ConnectionKeys } from './connections.ts';
import type { VirtualHost } from './rabbit-text.ts';

export type ConnectionName = 'arpeggio' | 'bucket' | 'volume' | CeleryConnection;

/** The connections that have a Celery pool of their name. */
export const celeryConnections = ['redis', 'rabbit'] as const;
export type CeleryConnection = (typeof celeryConnections)[number];

/** The task ids of the canvases that a client sends: one that the operator took, and one that waits in its queue. */
export const canvasIds = {
  redis: { taken: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01', waiting: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a02' },
  rabbit: { taken: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03', waiting: '9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a04' },
} as const;

/** Each connection has one database of the Redis. */
export const databases = { arpeggio: 0, bucket: 1, volume: 2, redis: 3, rabbit: 4 } as const;

/** The virtual host of the recording. The keys of its books in Redis contain the name. */
export const virtualHost = 'released';

/** The servers and connections for the folder `features` of a recording. The recorder and the test use the same. */
export interface FeatureLab extends WorkflowLab {
  readonly rabbit: VirtualHost;
  readonly postgresUrl: string;
  readonly objects: ObjectStore;
  readonly volume: string;
  readonly connections: Readonly<Record<ConnectionName, ConnectionKeys & { broker: string; results: string }>>;
  /** The metadata of the Secrets, by name. */
  readonly secrets: ReadonlyMap<string, Awaited<ReturnType<typeof createConnection>>>;
  /** Starts a TypeScript worker. `stop` ends it. */
  serve(connection: ConnectionName, queues: string, podUid: string): Promise<WorkerProcess>;
  /** Runs Python in a Celery client, and returns what it prints. */
  client(connection: ConnectionName, source: string): Promise<string>;
}

/** Takes over `lab`, and ends its worker. */
export async function openFeatureLab(lab: WorkflowLab, rabbit: VirtualHost): Promise<FeatureLab> {
  const [postgres, objects] = await Promise.all([startPostgres(), startObjectStore(), lab.worker.stop('SIGKILL')]);
  const volume = mkdtempSync(join(tmpdir(), 'arpeggio-volume-'));
  const connections = connectionsOn({ redis: lab.redis.url, rabbit: rabbit.url, objects });
  const secrets = new Map<string, Awaited<ReturnType<typeof createConnection>>>();
  for (const [name, keys] of Object.entries(connections))
    if (name !== 'arpeggio') secrets.set(name, await createConnection(lab.cluster.api, name, keys));
  const workers: WorkerProcess[] = [];
  return {
    ...lab,
    rabbit,
    postgresUrl: postgres.url,
    objects,
    volume,
    connections,
    secrets,
    serve: async (connection, queues, podUid) => {
      const keys = connections[connection];
      const env = { ...variablesOf(keys), ARPEGGIO_VALUES_PATH: volume, ARPEGGIO_POD_NAME: podUid };
      const worker = await lab.startWorker({ url: keys.broker, queues, podUid, env });
      workers.push(worker);
      return worker;
    },
    client: (connection, source) => {
      const { broker: amqpUrl, results: redisUrl } = connections[connection];
      return runPython({ app: join(REPOSITORY, 'test/integration/celery/flows.py'), redisUrl, amqpUrl }, source);
    },
    stop: async () => {
      await Promise.all(workers.map((worker) => worker.stop('SIGKILL')));
      await Promise.all([lab.stop(), postgres.stop(), objects.stop()]);
      rmSync(volume, { recursive: true, force: true });
    },
  };
}

function connectionsOn(servers: { redis: string; rabbit: string; objects: ObjectStore }): FeatureLab['connections'] {
  const onRedis = (name: ConnectionName) => {
    const url = servers.redis.replace(/\/0$/, `/${databases[name]}`);
    return { broker: url, results: url };
  };
  return {
    arpeggio: onRedis('arpeggio'),
    bucket: { ...onRedis('bucket'), ...servers.objects.keys },
    volume: { ...onRedis('volume'), values: 'volume://large/team' },
    redis: onRedis('redis'),
    rabbit: { ...onRedis('rabbit'), broker: servers.rabbit },
  };
}

function variablesOf(keys: ConnectionKeys): Record<string, string> {
  const names = {
    results: 'ARPEGGIO_RESULTS_URL',
    values: 'ARPEGGIO_VALUES_URL',
    valuesAccessKey: 'ARPEGGIO_VALUES_ACCESS_KEY',
    valuesSecretKey: 'ARPEGGIO_VALUES_SECRET_KEY',
  };
  const given = Object.entries(names).filter(([key]) => key in keys);
  return Object.fromEntries(given.map(([key, variable]) => [variable, keys[key] ?? '']));
}

/** Each object of this kind as the data API shows it when it is asked for by name, without its metadata. */
export async function shownByDataApi(
  { cluster: { api } }: WorkflowLab,
  plural: 'deadletters' | 'pastworkflows',
): Promise<readonly Readonly<Record<string, unknown>>[]> {
  const path = `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}/${plural}`;
  const { items } = (await api.expect('GET', path)) as { items: readonly { metadata: { name: string } }[] };
  const shown = items.map(async ({ metadata: { name } }) => {
    const { metadata: _metadata, ...fields } = (await api.expect('GET', `${path}/${name}`)) as Record<string, unknown>;
    return fields;
  });
  return Promise.all(shown);
}
