// Subscribes the TypeScript worker to Celery's remote control (`celery inspect` and `celery control`), and dispatches
// each command to its handler.
import { revokeUniqueCommand } from '#core/celery/headers/running-primary.ts';
import { unknownMethodError } from '#core/celery/control/inspection.ts';
import { addConsumer, cancelConsumer } from './change-queues.ts';
import { rateLimit, timeLimit } from './change-limits.ts';
import type { ControlCommand, ControlledWorker, ControlPorts } from './controlled-worker.ts';
import { active, queryTask, scheduled } from './inspect-tasks.ts';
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

/** Always empty: every message that this worker holds is either running or scheduled. */
const reserved: ControlCommand = () => [];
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
