import type { Condition } from '#core/resources/condition.ts';
import type { TaskQueue } from '#core/resources/task-queue.ts';
import type { Verdict } from '../../conditions/condition-list.ts';
import { judgeMessagesKept } from '../../conditions/messages-kept.ts';
import type { ConnectionState } from '../../connections/connection-state.ts';
import type { BrokerFacts } from '../../depths/broker-facts.ts';
import { wireNameOf } from '../../observed/routed-queue.ts';

/** The condition MessagesKept. Undefined if the broker never drops messages or is not known, or there is no answer yet. */
export function messagesKeptOf(
  queue: TaskQueue,
  state: ConnectionState,
  told: BrokerFacts | undefined,
): Verdict | undefined {
  if (state.state !== 'Ready' || !state.connection.broker.traits.mayDropWaiting) return undefined;
  const { traits, readQueueFacts } = state.connection.broker;
  const queueName = wireNameOf(queue);
  const judge = (known: Parameters<typeof judgeMessagesKept>[1]): Verdict =>
    judgeMessagesKept(queueName, known, { connection: queue.spec.connection, brokerName: traits.name });
  if (readQueueFacts === undefined) return judge({ state: 'NotAsked' });
  if (told === undefined) return undefined;
  if ('unavailable' in told) return judge({ state: 'Unavailable', message: told.unavailable });
  const facts = told.queues.get(queueName);
  return facts === undefined ? undefined : judge({ state: 'Known', facts });
}

/** The conditions in the queue's status, without those that its broker or its spec no longer has. */
export function withoutOutdated({ spec, status }: TaskQueue, state: ConnectionState): readonly Condition[] {
  const isOutdated: Readonly<Record<string, boolean>> = {
    MessagesKept: state.state === 'Ready' && !state.connection.broker.traits.mayDropWaiting,
    TakesCanvases: spec.canvases === undefined,
    RedisMemoryAvailable: state.state === 'Failed',
  };
  return (status?.conditions ?? []).filter(({ type }) => isOutdated[type] !== true);
}

/** How many messages of a queue are with workers that Redis has no record of. */
export function countElsewhere(told: BrokerFacts | undefined, queueName: string): number {
  return told === undefined || 'unavailable' in told ? 0 : (told.elsewhere.get(queueName) ?? 0);
}
