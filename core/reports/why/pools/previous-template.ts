// A WorkerPool whose new pod template was refused or could not start is not `Ready`, but still runs tasks. A cause of
// that condition says so, and `why` then reports a problem that blocks no queue.
import { troubleOf } from '../doctor/root-cause.ts';
import { describeCommand } from '../suggested-commands.ts';
import { conditionOf, type ObservedPool, type Trouble, type CauseReport } from '../why.ts';
import { describeCause, findCause } from '../status-causes.ts';

export function usesPreviousTemplate(problem: CauseReport | undefined): boolean {
  return findCause(problem, 'PreviousTemplate') !== undefined;
}

export function previousTemplateTroubles(pool: ObservedPool): readonly Trouble[] {
  const ready = conditionOf(pool, 'Ready');
  const previous = findCause(ready, 'PreviousTemplate');
  if (ready === undefined || previous === undefined) return [];
  const sentence = describeCause(previous, `WorkerPool ${pool.metadata.name}`);
  const cause = ready.reason === 'ReleaseUndone' ? ({ cause: ready.reason } as const) : {};
  return [troubleOf({ ...cause, sentence, command: describeCommand('workerpools', pool.metadata) })];
}
