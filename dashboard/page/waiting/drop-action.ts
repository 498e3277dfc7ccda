// The dashboard action that drops waiting tasks from a queue through the data API. Dropped tasks never run, and end as
// REVOKED.
import { numberText } from '#core/queue-contents/waiting/waiting-messages.ts';
import { shellQuote } from '#core/why/suggested-commands.ts';
import type { Action } from '../actions/action.ts';
import { Problem } from '../connection/problem.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';
import { waitingPages } from './waiting-pages.ts';

export interface DropTarget {
  readonly namespace: string;
  readonly queue: string;
  readonly task: string;
  /** If absent, all tasks with this name are dropped. */
  readonly taskId?: string;
}

const DROP_BATCH_SIZE = 2_000;

/** Drops one waiting task, or all tasks with a name in a queue. `done` receives the number of dropped tasks. */
export function dropAction({ namespace, queue, task, taskId }: DropTarget, done: (count: number) => void): Action {
  const isOne = taskId !== undefined;
  const which = isOne ? shellQuote(taskId) : `--task ${shellQuote(task)}`;
  return {
    label: isOne ? 'Drop' : 'Drop all',
    question: isOne ? `Drop the task ${taskId}?` : `Drop all ${task} tasks that are waiting in ${queue}?`,
    note:
      'A dropped task never runs and ends as REVOKED, and so does the rest of its chain. Its chord fails, and ' +
      'its step in a Workflow is cancelled.',
    isDangerous: true,
    command: `kubectl arpeggio tasks drop ${which} --queue ${queue} -n ${namespace}`,
    run: async (report) => {
      // An empty value would be omitted from the selector, which would then match too many tasks.
      if ((taskId ?? task) === '')
        throw new Problem('Refused', 'This message cannot be dropped: it has no task name or id to select it by.');
      const query = { namespace, selector: fieldSelectorOf({ queue, task, taskId }), limit: DROP_BATCH_SIZE };
      const warnings = new Set<string>();
      let count = 0;
      for await (const page of waitingPages(query, { method: 'DELETE' })) {
        count += page.items.length;
        for (const warning of page.warnings) warnings.add(warning);
        report?.(
          `${numberText(count)} ` +
            `dropped${page.isLast ? '.' : ' so far. Keep this page open until the action finishes.'}`,
        );
      }
      if (!isOne && warnings.size > 0) throw new Problem('Refused', [...warnings].join('\n'));
      done(count);
    },
  };
}

export function describeDropResult(count: number): string {
  if (count === 0) return 'Nothing was dropped: no matching task is waiting any more.';
  return count === 1 ? '1 task was dropped.' : `${numberText(count)} tasks were dropped.`;
}
