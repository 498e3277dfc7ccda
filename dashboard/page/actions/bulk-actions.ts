// Combines the actions of several rows into bulk actions, which report their progress and can be retried for the rows
// that failed.
import { mapSettled } from '../connection/fan-out.ts';
import { asProblem, Problem, describeFailedAction } from '../connection/problem.ts';
import type { Action } from './action.ts';
import { formatCount, formatCountOf } from '../text/counts.ts';

/** An action on one row. `name` identifies the row in prompts and error messages. */
export interface RowAction extends Action {
  readonly name: string;
}

const MAX_LISTED_ROWS = 5;

/**
 * Merges the actions that have the same label into one bulk action. Each bulk action asks for confirmation, and names
 * the rows that it affects.
 */
export function bulkActionsOf(actions: readonly RowAction[], noun: string): readonly Action[] {
  return [...Map.groupBy(actions, ({ label }) => label)].map(([label, same]) => ({
    label: `${label} (${formatCount(same.length)})`,
    question: `${label}: ${formatCountOf(same.length, noun)}?`,
    note: truncateList(same.map(({ name }) => name)).join(', '),
    isDangerous: same.some(({ isDangerous }) => isDangerous === true),
    command: same.map(({ command }) => command).join('; '),
    run: createBulkRunner(same, `${label}: done for ${formatCountOf(same.length, noun)}.`),
  }));
}

/**
 * Returns a function that runs all the actions, and continues past those that fail. Calling it again retries only the
 * failed ones. A row that no longer exists is no failure, because a retry cannot help.
 */
export function createBulkRunner(actions: readonly Pick<RowAction, 'name' | 'run'>[], outcome: string): Action['run'] {
  let remaining = actions;
  const gone: string[] = [];
  return async (report) => {
    let done = actions.length - remaining.length;
    const reportProgress = (): void => report?.(formatBulkProgress(done, actions.length));
    reportProgress();
    const results = await mapSettled(remaining, async ({ name, run }) => {
      await run().catch((error: unknown) => {
        if (asProblem(error).kind !== 'Missing') throw error;
        gone.push(name);
      });
      done += 1;
      reportProgress();
    });
    const failures = remaining.flatMap((action, at) => {
      const result = results[at];
      return result?.status === 'rejected' ? [{ action, why: describeFailedAction(result.reason) }] : [];
    });
    remaining = failures.map(({ action }) => action);
    if (remaining.length + gone.length === 0) return outcome;
    const lines = [
      `The action succeeded for ${actions.length - remaining.length - gone.length} of ${actions.length}.`,
      ...(gone.length === 0
        ? []
        : [`Already gone, perhaps because somebody else was first: ${truncateList(gone).join(', ')}.`]),
      ...truncateList(failures.map(({ action, why }) => `${action.name}: ${why}`)),
    ];
    if (remaining.length === 0) return lines.join(' ');
    throw new Problem('Refused', lines.join('\n'));
  };
}

function formatBulkProgress(done: number, all: number): string {
  const count = `${done.toLocaleString('en')} of ${all.toLocaleString('en')} done.`;
  return done === all ? count : `${count} Keep this page open until the action finishes.`;
}

export function truncateList(texts: readonly string[]): readonly string[] {
  const more = texts.length - MAX_LISTED_ROWS;
  return more > 0 ? [...texts.slice(0, MAX_LISTED_ROWS), `and ${more.toLocaleString('en')} more`] : texts;
}
