// Decides whether a Celery pool is asleep, and what it then answers to `celery inspect`. It is pure.
import type { ControlRequest } from '#core/celery/control/control-message.ts';
import { cancelledQueues, isPoolCommand, type PoolCommand } from '#core/celery/control/pool-command.ts';
import type { WorkerPool } from '#core/resources/worker-pool/worker-pool.ts';
import { faultCause } from '#core/reports/why/pools/pool-blockers.ts';
import { usesPreviousTemplate } from '#core/reports/why/pools/previous-template.ts';
import { conditionOf } from '#core/reports/why/why.ts';

export function sleepingNodename({ metadata }: WorkerPool): string {
  return `celery@${metadata.name}.asleep`;
}

/** Whether a task would get a pod, as far as is known. */
export function canWake(pool: WorkerPool): boolean {
  const { spec, status } = pool;
  const ready = conditionOf(pool, 'Ready');
  const hasTemplate = status?.template?.state !== 'Failed' || usesPreviousTemplate(ready);
  const isHealthy = ready !== undefined && faultCause(pool, {}) === undefined;
  return spec.autoscaling !== undefined && spec.paused !== true && isHealthy && hasTemplate;
}

/** Undefined for a query that only a worker can answer. */
export function sleepingAnswer(
  request: ControlRequest,
  pool: WorkerPool,
  { queues, commands }: { readonly queues: readonly string[]; readonly commands: readonly PoolCommand[] },
): unknown {
  switch (request.method) {
    case 'ping':
      return { ok: 'pong' };
    case 'active':
    case 'reserved':
      // A pod that is shutting down may still run tasks.
      return pool.status?.slots?.busy ? undefined : [];
    case 'active_queues':
      return queues.filter((queue) => !cancelledQueues(commands).includes(queue)).map(describeQueue);
    case 'stats':
      return statsOf(pool);
    default:
      return refusalOf(request);
  }
}

/** A command to a named worker ends with that worker, so one to the sleeping pool would have no effect. */
function refusalOf({ method, destination }: ControlRequest): object | undefined {
  if (!isPoolCommand(method) || destination === undefined) return undefined;
  return { error: `the pool has no pod: send ${method} without a destination, so that it holds for the next pods` };
}

function statsOf({ spec: { concurrency, prefetch = 1 } }: WorkerPool): object {
  const pool = { 'max-concurrency': concurrency, processes: [] };
  return {
    total: {},
    pid: null,
    clock: '0',
    uptime: 0,
    pool,
    broker: {},
    prefetch_count: concurrency * prefetch,
    rusage: {},
  };
}

/** The spec has no exchanges, so this is the queue as Celery creates it by default. */
function describeQueue(name: string): object {
  const lifetime = { durable: true, auto_delete: false };
  const exchange = { name, type: 'direct', arguments: null, ...lifetime };
  const unset = { queue_arguments: null, binding_arguments: null, consumer_arguments: null, alias: null };
  return { name, exchange, routing_key: name, ...lifetime, ...unset, exclusive: false, no_ack: false, bindings: [] };
}
