// Decides whether the code of a revoked task may still run. Cancelled and deleted runs both wait by this rule.
import { eventTimes, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { partRanSuffix } from '#core/tasks/attempts/open-parts.ts';
import { decodeResultMeta, mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import { endsStep, isAttemptActive } from '#core/runs/workflow/decide/observe-attempt-event.ts';
import { readError } from '#core/runs/workflow/state/failure.ts';
import { readAttemptEvents } from '../ports/attempt-events.ts';
import type { RunPorts } from '../ports/run-ports.ts';

/** Within this time after a task has begun, even a busy worker has written the event that says so. */
export const beginEventTimeoutMs = 3 * eventTimes.reportBegunAfterMs;

/**
 * What a stored REVOKED says about a task's code. Celery stores it when it signals the task, so the attempt event takes
 * precedence. Its workers also store it, with the reason `revoked` and without their name, for tasks that they do not
 * hold. That is `Unconfirmed`: it counts only if no event has come within `beginEventTimeoutMs`.
 */
export function stateOfRevoked(text: string, event: AttemptEvent | undefined): 'Running' | 'Unconfirmed' | 'Stopped' {
  if (isAttemptActive(event)) return 'Running';
  const stored = decodeResultMeta(text);
  if (endsStep(event) || !stored.ok || stored.value.worker !== undefined) return 'Stopped';
  return readError(stored.value.resultText).message === 'revoked' ? 'Unconfirmed' : 'Stopped';
}

/** The steps that have replaced themselves with tasks of which some still run. Any of those can report the step's end. */
export async function selectWithRunningParts(
  ids: readonly string[],
  { results }: Pick<RunPorts, 'results'>,
): Promise<ReadonlySet<string>> {
  const parts = (await results.openParts?.(ids)) ?? [];
  return new Set(ids.filter((_, at) => [...(parts[at] ?? [])].some(([field]) => field.endsWith(partRanSuffix))));
}

/** The tasks were first revoked `revokedForMs` ago. While the result store does not respond, all may be running. */
export async function selectUnstopped<Task extends { readonly id: string }>(
  tasks: readonly Task[],
  revokedForMs: number,
  ports: Pick<RunPorts, 'results'>,
): Promise<readonly Task[]> {
  const ids = tasks.map(({ id }) => id);
  try {
    const previews = await ports.results.preview(ids);
    const revoked = ids.filter((_, at) => statusOf(previews[at]?.head ?? '') === 'REVOKED');
    const texts = revoked.length === 0 ? [] : await ports.results.read(revoked);
    const textById = new Map(revoked.map((id, at) => [id, texts[at]]));
    // The events are read last, because a worker reports a task as running before it stores REVOKED.
    const [events, replaced] = await Promise.all([readAttemptEvents(ports, ids), selectWithRunningParts(ids, ports)]);
    return tasks.filter(({ id }, at) => {
      const preview = previews[at];
      const event = events[at];
      const text = textById.get(id);
      if (replaced.has(id)) return true;
      if (endsStep(event)) return false;
      if (!textById.has(id)) return preview === undefined || !mayHaveEnded(preview.head);
      // `read` hides the REVOKED that the operator itself has stored under a client id.
      const state = text === undefined ? 'Running' : stateOfRevoked(text, event);
      return state === 'Running' || (state === 'Unconfirmed' && revokedForMs < beginEventTimeoutMs);
    });
  } catch {
    return tasks;
  }
}
