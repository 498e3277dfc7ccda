// Decides whether pools take over the queues of an old worker.
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import type { ConsumedQueue } from './running-workers.ts';

export interface Broker {
  /** The URL, which may have a password. */
  readonly broker: string;
  readonly keyPrefix: string;
}

export interface OldQueue extends ConsumedQueue {
  /** Undefined if it is not known. */
  readonly on: Broker | undefined;
}

export interface Pools {
  readonly namespace: string;
  readonly pools: readonly WorkerPool[];
  readonly queues: readonly TaskQueue[];
  /** By the name of the connection. It lacks those that are not known. */
  readonly brokers: ReadonlyMap<string, Broker>;
}

/** Undefined if a pool serves the queue. */
export function whyNotServed(old: OldQueue, all: Pools): string | undefined {
  const named = all.queues.filter(({ metadata, spec }) => (spec.queueName ?? metadata.name) === old.name);
  const reasons = all.pools.flatMap((pool) => {
    if (old.isBroadcast)
      return pool.spec.runtime === 'Celery' && pool.spec.celery?.consumeBroadcasts !== false
        ? [whyNotWorking(pool)]
        : [];
    return named
      .filter(({ metadata }) => pool.spec.queues.includes(metadata.name))
      .map((queue) => whyOtherQueue(old, queue, all) ?? whyNotWorking(pool));
  });
  if (reasons.includes(undefined)) return undefined;
  const advice = old.isBroadcast
    ? 'it needs a Celery pool without celery.consumeBroadcasts: false'
    : "create a TaskQueue with this queueName, and add it to the pool's queues";
  return `the queue ${old.name} is not served: ${reasons[0] ?? advice}`;
}

function whyNotWorking(pool: WorkerPool): string | undefined {
  const { metadata, spec, status: { template } = {} } = pool;
  if (spec.paused === true || (spec.autoscaling === undefined && spec.replicas === 0))
    return `the pool ${metadata.name} is paused, or has no replicas`;
  if (!isReady(pool))
    return `the pool ${metadata.name} is not ready; kubectl arpeggio why pool/${metadata.name} says why`;
  // A pool is also ready at zero, and while only pods from before its last change run, which may lack the queue.
  return ['Unverified', 'Failed'].some((state) => state === template?.state)
    ? `no pod with the current settings of the pool ${metadata.name} has started; wait for one, or set verifyTemplate: true if the pool is at zero`
    : undefined;
}

/** A new template of a followed Deployment lowers `status.observedGeneration`, but not that of the conditions. */
function isReady({ metadata: { generation }, status = {} }: WorkerPool): boolean {
  const { conditions = [], observedGeneration = generation } = status;
  const ready = conditions.find(({ type }) => type === 'Ready');
  return ready?.status === 'True' && ready.observedGeneration === generation && observedGeneration === generation;
}

function whyOtherQueue({ on }: OldQueue, { metadata, spec }: TaskQueue, all: Pools): string | undefined {
  if (spec.paused === true) return `the TaskQueue ${metadata.name} is paused`;
  const connection = all.brokers.get(spec.connection);
  if (on === undefined || connection === undefined) return undefined;
  const ofWorker = locationsOf(on, all.namespace);
  const ofPool = locationsOf(connection, all.namespace);
  if (ofWorker.some((each) => ofPool.includes(each))) return undefined;
  return `the worker uses ${ofWorker.join(' or ')}, but the Secret ${spec.connection} names ${ofPool.join(' or ')}`;
}

const defaultPorts: Readonly<Record<string, string>> = { amqp: '5672', amqps: '5671', sentinel: '26379' };

/** Each server of a broker in one spelling, without credentials. A Service has several names. */
function locationsOf({ broker, keyPrefix }: Broker, namespace: string): readonly string[] {
  return broker.split(/;(?=\w+:\/\/)/).map((text) => {
    const url = URL.parse(text);
    if (url === null) return 'an invalid URL';
    const scheme = url.protocol.replaceAll(/^py|:$/g, '');
    const host = url.hostname.toLowerCase().replace(/\.svc(\..*)?$/, '');
    const path = url.pathname.replace(/^(\/|%2f)+/i, '');
    const isAmqp = scheme.startsWith('amqp');
    const place = isAmqp ? path : `${path || 0}${keyPrefix && ` with the key prefix ${keyPrefix}`}`;
    return `${host.includes('.') ? host : `${host}.${namespace}`}:${url.port || (defaultPorts[scheme] ?? 6379)}/${place}`;
  });
}
