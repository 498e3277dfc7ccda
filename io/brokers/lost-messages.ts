// Decides how the in-flight messages of a dead or stopped worker are marked when they are requeued: as the cause of the
// death, as suspects (possible causes, which then rerun in isolation), or as unrelated. The Redis and in-memory brokers
// share these rules.
import { msOf } from '#core/base/iso-date.ts';
import { entries } from '#core/base/json-span.ts';
import type { Loss } from '#core/celery/headers/redelivery.ts';
import { decodeString } from '#core/celery/signature.ts';
import { suspicionOf } from '#core/celery/headers/suspicion.ts';
import type { WorkerEnd } from './broker.ts';

/**
 * What the end of a worker means for its tasks. If it died while running a single task, that task killed it. If it ran
 * several, each is a suspect.
 */
export function lossOf(end: WorkerEnd, incarnation: string, tasks: number): Loss {
  if (end === 'Stopped' || tasks === 0) return { isDeath: false, worker: incarnation };
  return { isDeath: tasks === 1, worker: incarnation, suspicion: suspicionOf(incarnation, tasks) };
}

/**
 * Whether the task of a claimed message had started when its worker last reported, that is, whether no eta delayed it.
 */
export function hadStarted(text: string, lastReportMs: number): boolean {
  const eta = decodeString(entries(entries(text)?.get('headers') ?? '')?.get('eta'));
  return eta === undefined || !(msOf(eta) > lastReportMs);
}
