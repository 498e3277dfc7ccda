// Implements Celery's built-in task `celery.accumulate`, which just returns its arguments, in the TypeScript worker.
import { elements, entries } from '#core/base/json-span.ts';
import { stringifyJson } from '#core/base/json-text.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import type { Outcome } from '#core/tasks/execution/outcome.ts';

/** A built-in task of Celery, which `Task.replace` appends to a group. */
export const accumulateTask = 'celery.accumulate';

/** Returns the task's arguments as a list, or only the argument at `index`. */
export function accumulate({ argsText, kwargsText }: Pick<TaskMessage, 'argsText' | 'kwargsText'>): Outcome {
  const index = entries(kwargsText)?.get('index') ?? 'null';
  if (index === 'null') return { kind: 'Succeeded', resultText: argsText };
  const found = elements(argsText)?.at(Number(index));
  if (found !== undefined) return { kind: 'Succeeded', resultText: found };
  const messageText = stringifyJson(['tuple index out of range']);
  return { kind: 'Failed', exception: { type: 'IndexError', messageText, module: 'builtins' }, traceback: null };
}
