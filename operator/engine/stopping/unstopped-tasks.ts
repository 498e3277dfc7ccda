// Finds out which revoked tasks of a run without a driver may still be running. It reads their results and attempt
// events by the same rules as `WorkerReports` does for a cancelled run.
import { mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import { endsStep, isAttemptActive } from '#core/workflow/decide/observe-attempt-event.ts';
import { readAttemptEvents } from '../ports/attempt-events.ts';
import type { RunPorts } from '../ports/run-ports.ts';
import { beginEventTimeoutMs, isAnonymousRevoke } from './revoked-messages.ts';
import type { SentTask } from './withdraw.ts';

/** The tasks were first revoked `revokedForMs` ago. While the result store does not respond, all may be running. */
export async function selectUnstopped(
  tasks: readonly SentTask[],
  revokedForMs: number,
  ports: Pick<RunPorts, 'results'>,
): Promise<readonly SentTask[]> {
  const ids = tasks.map(({ id }) => id);
  try {
    const [previews, events] = await Promise.all([ports.results.preview(ids), readAttemptEvents(ports, ids)]);
    const revoked = ids.filter((_, at) => statusOf(previews[at]?.head ?? '') === 'REVOKED');
    const texts = revoked.length === 0 ? [] : await ports.results.read(revoked);
    const anonymous = new Set(revoked.filter((_, at) => isAnonymousRevoke(texts[at] ?? '')));
    return tasks.filter(({ id }, at) => {
      const [preview, event] = [previews[at], events[at]];
      if (endsStep(event)) return false;
      if (anonymous.has(id)) return isAttemptActive(event) || revokedForMs < beginEventTimeoutMs;
      return preview === undefined || !mayHaveEnded(preview.head);
    });
  } catch {
    return tasks;
  }
}
