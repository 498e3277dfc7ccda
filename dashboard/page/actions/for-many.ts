// Combines the actions of several rows into bulk actions, which report their progress and can be retried for the rows
// that failed.
import { askEach } from '../connection/every-namespace.ts';
import { asProblem, Problem } from '../connection/problem.ts';
import type { Action } from './action.ts';

/** An action on one row. `name` identifies the row in prompts and error messages. */
export interface RowAction extends Action {
  readonly name: string;
}

const NAMED = 5;

/**
 * Merges the actions that have the same label into one bulk action. Each bulk action asks for confirmation, and names
 * the rows that it affects.
 */
export function forMany(actions: readonly RowAction[], noun: string): readonly Action[] {
  return [...Map.groupBy(actions, ({ label }) => label)].map(([label, same]) => ({
    label: `${label} (${same.length.toLocaleString('en')})`,
    question: `${label}: ${same.length.toLocaleString('en')} ${noun}${same.length === 1 ? '' : 's'}?`,
    note: fewOf(same.map(({ name }) => name)).join(', '),
    isDangerous: same.some(({ isDangerous }) => isDangerous === true),
    command: same.map(({ command }) => command).join('; '),
    run: runningAll(same),
  }));
}

/**
 * Returns a function that runs all the actions, and continues past those that fail. Calling it again retries only the
 * failed ones.
 */
export function runningAll(actions: readonly Pick<RowAction, 'name' | 'run'>[]): Action['run'] {
  let left = actions;
  return async (report) => {
    let done = actions.length - left.length;
    const reportProgress = (): void => report?.(progressWords(done, actions.length));
    reportProgress();
    const answers = await askEach(left, async ({ run }) => {
      await run();
      done += 1;
      reportProgress();
    });
    const refusals = left.flatMap((action, at) => {
      const answer = answers[at];
      return answer?.status === 'rejected' ? [{ action, why: asProblem(answer.reason).message }] : [];
    });
    left = refusals.map(({ action }) => action);
    if (left.length === 0) return;
    // Clear the progress text, because the error message includes the count.
    report?.('');
    const lines = fewOf(refusals.map(({ action, why }) => `${action.name}: ${why}`));
    throw new Problem(
      'Refused',
      [`${actions.length - left.length} of ${actions.length} are done.`, ...lines].join('\n'),
    );
  };
}

function progressWords(done: number, all: number): string {
  const count = `${done.toLocaleString('en')} of ${all.toLocaleString('en')} done.`;
  return done === all ? count : `${count} It goes on while this page is open.`;
}

function fewOf(texts: readonly string[]): readonly string[] {
  const more = texts.length - NAMED;
  return more > 0 ? [...texts.slice(0, NAMED), `and ${more.toLocaleString('en')} more`] : texts;
}
