import { decodeAttemptEvent, type AttemptEvent } from '#core/tasks/attempts/attempt-event.ts';
import { latestAttemptEventIdOf } from '#core/base/task-id.ts';
import type { RunPorts } from './run-ports.ts';

/**
 * Reads the latest attempt event (a worker's report that a task began or ended) for each of these task ids, in the same
 * order. Throws what the result store throws.
 */
export async function readAttemptEvents(
  { results }: Pick<RunPorts, 'results'>,
  ids: readonly string[],
): Promise<readonly (AttemptEvent | undefined)[]> {
  return ids.length === 0
    ? []
    : (await results.read(ids.map((id) => latestAttemptEventIdOf(id) ?? id))).map(decodeAttemptEvent);
}
