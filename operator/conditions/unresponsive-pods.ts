// Describes the pods of a WorkerPool whose worker has stopped reporting, for the pool's `Ready` condition.
import { formatRabbitServer } from '#core/connection/amqp-address.ts';
import type { Connection } from '#core/connection/connection.ts';
import { formatRedisServer } from '#core/connection/redis-address.ts';
import { pluralize, type CauseReport } from '#core/reports/why/why.ts';
import { reportCause } from '#core/reports/why/status-causes.ts';
import { formatConditionTime } from './condition-list.ts';

export interface UnresponsivePod {
  readonly name: string;
  readonly node: string;
  /** The number of messages that its worker holds. */
  readonly held: number;
  /** Whether Kubernetes reports it as ready. */
  readonly isReady: boolean;
  /** Its lease has expired, or reports that the worker cannot reach RabbitMQ or the results Redis. */
  readonly lacks: 'Lease' | 'Broker' | 'Results';
  /** When the operator noticed it. */
  readonly sinceMs: number;
}

export interface UnresponsiveFacts {
  readonly pods: readonly UnresponsivePod[];
  readonly report: CauseReport;
}

/** Returns undefined if there are no such pods. The message names the first one. */
export function describeUnresponsivePods(
  pods: readonly UnresponsivePod[],
  { broker, results, amqp }: Pick<Connection, 'broker' | 'results' | 'amqp'>,
): UnresponsiveFacts | undefined {
  const [first] = pods;
  if (first === undefined) return undefined;
  const { name, node, held, lacks, sinceMs } = first;
  const since = `since ${formatConditionTime(sinceMs)}`;
  const rabbit = amqp && formatRabbitServer(amqp);
  const server = { Lease: undefined, Broker: rabbit, Results: `the results Redis at ${formatRedisServer(results)}` }[
    lacks
  ];
  const fault =
    server !== undefined
      ? `has had no connection to ${server} ${since}`
      : `has not reported to the Redis at ${formatRedisServer(broker)} ${since}: it is cut off from that ` +
        `server${rabbit === undefined ? '' : ` or from ${rabbit}`}, or a task blocks its process`;
  const tasks = held === 0 ? '' : ` keeps its ${pluralize(held, 'task')} and`;
  const others = pods.length === 1 ? '' : `. The pool has ${pluralize(pods.length - 1, 'more such pod')}`;
  const effect = `The pod${tasks} counts as no capacity; if it does not recover, delete it${others}`;
  return { pods, report: reportCause('WorkerUnresponsive', { pod: name, node }, `${fault}. ${effect}`) };
}
