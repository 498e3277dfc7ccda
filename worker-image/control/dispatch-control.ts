// Subscribes the TypeScript worker to Celery's remote control (`celery inspect` and `celery control`), and dispatches
// each command to its handler. The commands that change limits and queues are handled here.
import { revokeUniqueCommand } from '#core/celery/headers/running-primary.ts';
import { unknownMethodError } from '#core/celery/control/inspection.ts';
import type { ControlCommand, ControlledWorker, ControlPorts } from './controlled-worker.ts';
import { active, queryTask, reserved, scheduled } from './inspect-tasks.ts';
import { activeQueues, clock, conf, memorySample, registered, report, stats } from './inspect-worker.ts';
import {
  disableEvents,
  enableEvents,
  heartbeat,
  hello,
  poolManagedCommand,
  revoke,
  revokeUnique,
  shutdown,
  terminate,
} from './control-commands.ts';

const unknownTask = { error: 'unknown task' };

const missingQueueName = { error: 'the name of the queue is missing' };

/** Consumes from one more queue until this worker exits, as Celery's workers do. */
const addConsumer: ControlCommand = ({ arguments: args }, { queues }) => {
  const { queue, exchange, routing_key: routingKey } = args;
  if (typeof queue !== 'string' || queue === '') return missingQueueName;
  // A client that does not set them sends null.
  if ([exchange, routingKey].some((name) => typeof name === 'string' && name !== queue))
    return {
      error:
        `this worker supports only queue names, not exchanges or routing keys: bind ${queue} in the broker, and ` +
        'leave out the exchange',
    };
  queues.add(queue);
  return { ok: `add consumer ${queue}` };
};

/** Stops consuming from a queue. Tasks that this worker has already claimed run to completion. */
const cancelConsumer: ControlCommand = ({ arguments: args }, { queues }) => {
  const { queue } = args;
  if (typeof queue !== 'string' || queue === '') return missingQueueName;
  queues.cancel(queue);
  return { ok: `no longer consuming from ${queue}` };
};

/** Changes the rate limit of a task in this worker: `5/m`, or 0 for none. */
const rateLimit: ControlCommand = ({ arguments: args }, worker) => {
  const { task_name: task, rate_limit: given } = args;
  if (typeof task !== 'string' || !worker.tasks.has(task)) return unknownTask;
  const text = typeof given === 'string' || typeof given === 'number' ? String(given) : '0';
  if (!worker.rateLimits.change(task, text))
    return { error: `Invalid rate limit string: ${text}; write 10/s, 5/m or 1/h` };
  return { ok: Number.parseFloat(text) === 0 ? 'rate limit disabled successfully' : 'new rate limit set successfully' };
};

/** Changes the time limits of a task in this worker. A limit that is left out is removed, as in Celery. */
const timeLimit: ControlCommand = ({ arguments: args }, worker) => {
  const { task_name: task, hard, soft } = args;
  if (typeof task !== 'string' || !worker.tasks.has(task)) return unknownTask;
  worker.setTimeLimits(task, { timeLimit: secondsOf(hard), softTimeLimit: secondsOf(soft) });
  return { ok: 'time limits set successfully' };
};

const revoked: ControlCommand = (_request, worker) => worker.revoked;

/** The handlers by Celery's command names. Old clients use a second name for some. */
const commands: ReadonlyMap<string, ControlCommand> = new Map<string, ControlCommand>([
  ['active', active],
  ['dump_active', active],
  ['active_queues', activeQueues],
  ['add_consumer', addConsumer],
  ['autoscale', poolManagedCommand('spec.autoscaling')],
  ['cancel_consumer', cancelConsumer],
  ['clock', clock],
  ['conf', conf],
  ['dump_conf', conf],
  ['disable_events', disableEvents],
  ['enable_events', enableEvents],
  ['heartbeat', heartbeat],
  ['hello', hello],
  ['memsample', memorySample],
  ['ping', () => ({ ok: 'pong' })],
  ['pool_grow', poolManagedCommand('spec.concurrency')],
  ['pool_shrink', poolManagedCommand('spec.concurrency')],
  ['query_task', queryTask],
  ['rate_limit', rateLimit],
  ['registered', registered],
  ['dump_tasks', registered],
  ['report', report],
  ['reserved', reserved],
  ['dump_reserved', reserved],
  ['revoke', revoke],
  [revokeUniqueCommand, revokeUnique],
  ['revoked', revoked],
  ['dump_revoked', revoked],
  ['scheduled', scheduled],
  ['dump_schedule', scheduled],
  ['shutdown', shutdown],
  ['stats', stats],
  ['terminate', terminate],
  ['time_limit', timeLimit],
]);

/** Serves commands for as long as the worker's consumer is open. Never rejects. */
export async function serveRemoteControl(worker: ControlledWorker, ports: ControlPorts): Promise<void> {
  const { consumer, log } = ports;
  try {
    await consumer.serveRemoteControl(worker.settings.hostname, (request) => {
      worker.logicalClock.adjust(request.clock ?? 0);
      const command = commands.get(request.method);
      return command === undefined ? { error: unknownMethodError(request.method) } : command(request, worker, ports);
    });
  } catch (error) {
    log.warn(
      { error: (error as Error).message },
      'this worker cannot receive remote control commands, so it will not be notified of revoked tasks',
    );
  }
}

function secondsOf(value: unknown): number | undefined {
  return typeof value === 'number' && value > 0 ? value : undefined;
}
