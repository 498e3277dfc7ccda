// A WorkerPool whose new pod template was refused or could not start is not `Ready`, but still runs tasks. The message
// of that condition says so, and `why` then reports a problem that blocks no queue.
import { troubleOf } from '../doctor/root-cause.ts';
import { describeCommand } from '../suggested-commands.ts';
import { conditionOf, type ObservedPool, type Trouble } from '../why.ts';

const prefix = 'the pool keeps scaling with its previous pod template, because ';

export function previousTemplateMessage(cause: string): string {
  return prefix + cause;
}

export function usesPreviousTemplate(problem: { readonly message?: string } | undefined): boolean {
  return problem?.message?.startsWith(prefix) === true;
}

export function previousTemplateTroubles(pool: ObservedPool): readonly Trouble[] {
  const ready = conditionOf(pool, 'Ready');
  if (ready === undefined || !usesPreviousTemplate(ready)) return [];
  const sentence = ready.message.replace('the pool', `WorkerPool ${pool.metadata.name}`);
  const cause = ready.reason === 'ReleaseUndone' ? ({ cause: ready.reason } as const) : {};
  return [troubleOf({ ...cause, sentence, command: describeCommand('workerpools', pool.metadata) })];
}
