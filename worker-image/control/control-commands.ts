// Handles the Celery remote control commands that act on the worker: revoking tasks, the `hello` of mingle, enabling
// and disabling events, heartbeat and shutdown.
import { errorText } from '#core/base/error-text.ts';
import { revokedIdsInHello, revokedIds } from '#core/celery/control/control-message.ts';
import type { ControlCommand } from './controlled-worker.ts';

/** Celery's workers exchange their revoked ids when they start. */
export const hello: ControlCommand = (request, worker) => {
  // A worker broadcasts its greeting, and so receives its own.
  if (request.arguments['from_node'] === worker.settings.hostname) return null;
  worker.revoke(revokedIdsInHello(request), { terminate: false });
  return { revoked: worker.revoked, clock: worker.logicalClock.forward() };
};

export const revoke: ControlCommand = (request, worker) => {
  const ids = revokedIds(request);
  const terminates = request.arguments['terminate'] === true;
  const ended = worker.revoke(ids, { terminate: terminates });
  if (!terminates) return { ok: `tasks ${ids.join(', ')} flagged as revoked` };
  return { ok: `terminate: ${ended.length === 0 ? 'tasks unknown' : ended.join(', ')}` };
};

export const terminate: ControlCommand = (request, worker, ports) =>
  revoke({ ...request, arguments: { ...request.arguments, terminate: true } }, worker, ports);

/**
 * Revokes a deduplicated call for all its callers. The reply does not wait for the broker, which knows the id of the
 * primary call.
 */
export const revokeUnique: ControlCommand = (request, worker, { consumer: { survivors }, log }) => {
  const ids = revokedIds(request);
  if (ids.length === 0) return { error: `${request.method} has no task_id; give the id of a call` };
  const revokeForAll = async (id: string): Promise<void> => {
    worker.revoke((await survivors?.revokeUnique(id)) ?? [id], { terminate: request.arguments['terminate'] !== false });
  };
  for (const id of ids)
    revokeForAll(id).catch((error: unknown) =>
      log.warn({ taskId: id, error: errorText(error) }, 'a deduplicated (unique) call could not be revoked'),
    );
  return { ok: `tasks ${ids.join(', ')} are being revoked for all callers` };
};

export const enableEvents: ControlCommand = (_request, { events }) => ({
  ok: events.setEnabled(true) ? 'task events enabled' : 'task events already enabled',
});

export const disableEvents: ControlCommand = (_request, { events }) => ({
  ok: events.setEnabled(false) ? 'task events disabled' : 'task events already disabled',
});

/** Event monitors request a heartbeat when they start, to discover the workers. */
export const heartbeat: ControlCommand = (_request, _worker, { heart }) => {
  heart?.beat();
  return null;
};

/** As in Celery, there is no reply. */
export const shutdown: ControlCommand = (_request, _worker, { onShutDown }) => {
  onShutDown?.();
  return undefined;
};

/**
 * Returns a handler that refuses to change a setting that the WorkerPool manages, and names the field to change
 * instead.
 */
export function poolManagedCommand(field: string): ControlCommand {
  return () => ({
    error: `the WorkerPool controls this setting for all of its workers: change ${field} in the WorkerPool`,
  });
}
