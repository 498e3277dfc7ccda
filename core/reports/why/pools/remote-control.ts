// Part of `kubectl arpeggio why` and `doctor`: explains what became of the remote control commands for a Celery pool.
import { fieldsOf, jsonIn } from '#core/base/json-fields.ts';
import { cancelledQueues, isPoolCommand, type PoolCommand } from '#core/celery/control/pool-command.ts';
import { troubleOf } from '../doctor/root-cause.ts';
import { queuesByName } from '../object-indexes.ts';
import { editCommand, patchCommand } from '../suggested-commands.ts';
import type { Cause, ObservedPool, ObservedQueue, Trouble, Why, WhyContext } from '../why.ts';

export function remoteControlTroubles(pool: ObservedPool, { queues = [] }: WhyContext): readonly Trouble[] {
  const cancelled = queuesByName(queues, pool.spec.queues).flatMap((queue) => cancelledQueueCauses(pool, queue));
  const warnings = [...droppedCommands(pool), ...missedCommands(pool)];
  return [
    ...cancelled.map((cause) => troubleOf(cause)),
    ...warnings.map((why): Trouble => ({ ...troubleOf(why), level: 'Warning' })),
  ];
}

export function cancelledQueueCauses(pool: ObservedPool, { metadata, spec }: ObservedQueue): readonly Cause[] {
  const target = spec.queueName ?? metadata.name;
  if (!cancelledQueues(pool.status?.remoteControl?.commands).includes(target)) return [];
  const whys = describeCommand(pool, { method: 'cancel_consumer', target, arguments: '{}' });
  return whys.map((why) => ({ ...why, cause: 'QueueCancelled', pool: pool.metadata.name }));
}

/** What holds for the pool's pods, and how to end it. */
export function describePoolCommands(pool: ObservedPool): readonly Why[] {
  const commands = pool.status?.remoteControl?.commands ?? [];
  // `remoteControlTroubles` has those that cancel one of the pool's queues.
  return commands.filter(({ method }) => method !== 'cancel_consumer').flatMap((each) => describeCommand(pool, each));
}

function describeCommand({ metadata: { name, namespace } }: ObservedPool, command: PoolCommand): readonly Why[] {
  const [effect, undo] = effectOf(command);
  if (effect === undefined) return [];
  const sentence = `after a ${command.method} command, WorkerPool ${name} ${effect}; to end that, call app.control.${undo}, or edit or restart the pool`;
  return [{ sentence, command: `kubectl rollout restart deployment/${name} -n ${namespace}` }];
}

/** The effect, and the call that undoes it. Empty for a command that removes a limit. */
function effectOf({ method, target, arguments: args }: PoolCommand): readonly string[] {
  const quoted = JSON.stringify(target);
  if (method === 'cancel_consumer') return [`takes no tasks from queue ${target}`, `add_consumer(${quoted})`];
  if (method === 'add_consumer')
    return [`also takes tasks from queue ${target}, but starts no pod for them`, `cancel_consumer(${quoted})`];
  const { rate_limit: rate, soft, hard } = fieldsOf(jsonIn(args));
  const limits = Object.entries({ ' in each pod': rate, 's (soft)': soft, 's (hard)': hard })
    .filter(([, limit]) => Number.parseFloat(String(limit)) > 0)
    .map(([unit, limit]) => `${String(limit)}${unit}`);
  return limits.length === 0 ? [] : [`limits ${target} to ${limits.join(' and ')}`, `${method}(${quoted}, None)`];
}

function missedCommands({ metadata, status }: ObservedPool): readonly Why[] {
  const { method, at } = status?.remoteControl?.missed ?? {};
  if (method === undefined) return [];
  const sentence = isPoolCommand(method)
    ? `later pods of WorkerPool ${metadata.name} do not get the ${method} command that was sent in the hour from ${at}; ` +
      'set celery.remoteControl: Pool, and send it again'
    : `WorkerPool ${metadata.name} had no pod to answer ${method} in the hour from ${at}; with ` +
      'celery.remoteControl: Pool it answers at zero too';
  return [{ sentence, command: patchCommand('workerpools', metadata, { celery: { remoteControl: 'Pool' } }) }];
}

function droppedCommands({ metadata, status }: ObservedPool): readonly Why[] {
  const droppedAt = status?.remoteControl?.droppedAt;
  if (droppedAt === undefined) return [];
  const sentence =
    'too many remote control commands that are not JSON waited for a worker, so unread ones were dropped, last in ' +
    `the hour from ${droppedAt}; if one was a revoke, its task may run: revoke it again, and keep a pod running ` +
    'with autoscaling.minReplicas: 1';
  return [{ sentence, command: editCommand('workerpools', metadata) }];
}
