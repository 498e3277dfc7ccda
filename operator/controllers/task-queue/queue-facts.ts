// Helpers for the status of a TaskQueue that depend on its kind of broker and on what the broker's management API
// reports.
import { clientLimitMessage } from '#core/connection/redis-clients.ts';
import type { Condition } from '#core/resources/condition.ts';
import type { RedisServerStatus } from '#core/resources/task-queue/redis-servers.ts';
import type { TaskQueue } from '#core/resources/task-queue/task-queue.ts';
import type { Verdict } from '../../conditions/condition-list.ts';
import { judgeMessagesKept } from '../../conditions/messages-kept.ts';
import type { ConnectionFailure, ConnectionState } from '../../connections/connection-state.ts';
import type { BrokerFacts } from '../../maintenance/depths/broker-facts.ts';
import { wireNameOf } from '../../observed/task-queues.ts';

/**
 * The `MessagesKept` condition. Undefined if the broker never drops messages, is not connected, or has not replied yet.
 */
export function messagesKeptOf(
  queue: TaskQueue,
  state: ConnectionState,
  brokerFacts: BrokerFacts | undefined,
): Verdict | undefined {
  if (state.state !== 'Ready' || !state.connection.broker.traits.mayDropWaiting) return undefined;
  const { traits, readQueueFacts } = state.connection.broker;
  const queueName = wireNameOf(queue);
  const judge = (known: Parameters<typeof judgeMessagesKept>[1]): Verdict =>
    judgeMessagesKept(queueName, known, { connection: queue.spec.connection, brokerName: traits.name });
  if (readQueueFacts === undefined) return judge({ state: 'NotAsked' });
  if (brokerFacts === undefined) return undefined;
  if ('unavailable' in brokerFacts) return judge({ state: 'Unavailable', message: brokerFacts.unavailable });
  const facts = brokerFacts.queues.get(queueName);
  return facts === undefined ? undefined : judge({ state: 'Known', facts });
}

/** The conditions in the queue's status, without those that no longer apply to its broker or spec. */
export function withoutOutdatedConditions({ spec, status }: TaskQueue, state: ConnectionState): readonly Condition[] {
  const isOutdated: Readonly<Record<string, boolean>> = {
    MessagesKept: state.state === 'Ready' && !state.connection.broker.traits.mayDropWaiting,
    TakesCanvases: spec.canvases === undefined,
    RedisMemoryAvailable: state.state === 'Failed',
  };
  return (status?.conditions ?? []).filter(({ type }) => isOutdated[type] !== true);
}

/** Keeps the servers in status until the first reading, so that a restart of the operator causes no writes. */
export function redisServersOf(
  { status }: TaskQueue,
  { state }: ConnectionState,
  read: RedisServerStatus[] | undefined,
): RedisServerStatus[] | undefined {
  return state === 'Failed' ? undefined : (read ?? status?.redisServers);
}

export function clientLimitWarningsOf(servers: readonly RedisServerStatus[] = []): readonly ConnectionFailure[] {
  return servers
    .filter(({ refusesClients }) => refusesClients)
    .map(({ address }) => ({
      reason: 'RedisRefusesClients',
      message: `the Redis at ${address} ${clientLimitMessage}`,
    }));
}

/** How many messages of a queue are held by workers that have no in-flight record in Redis. */
export function countUntrackedInFlight(brokerFacts: BrokerFacts | undefined, queueName: string): number {
  return brokerFacts === undefined || 'unavailable' in brokerFacts ? 0 : (brokerFacts.elsewhere.get(queueName) ?? 0);
}
