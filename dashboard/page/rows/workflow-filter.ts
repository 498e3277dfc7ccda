// Filters the dashboard's list of Workflows by search text and by state category, and counts the runs in each category.
import { searchMatcherOf } from '#core/queues/contents/run-search.ts';
import { searchTermsOf } from '#core/resources/workflow/run-title.ts';
import { scheduleLabel } from '#core/runs/schedules/scheduled-run.ts';
import type { WorkflowRow } from '../../messages.ts';
import { hasEnded, stateStyleOf } from '../text/state-styles.ts';

/** The categories into which the states of runs are grouped, one for each tab of the list. */
export const runCategories = ['waiting', 'running', 'failed', 'succeeded', 'cancelled'] as const;
export type RunCategory = (typeof runCategories)[number];

export const runCategoryLabels: Readonly<Record<RunCategory, string>> = {
  waiting: 'Held up',
  running: 'Running',
  failed: 'Failed',
  succeeded: 'Succeeded',
  cancelled: 'Cancelled',
};

export function runCategoryOf({ state, isHeldUp = false }: Pick<WorkflowRow, 'state' | 'isHeldUp'>): RunCategory {
  if (state === 'Succeeded') return 'succeeded';
  if (state === 'Cancelled' || state === 'Skipped') return 'cancelled';
  if (hasEnded(state)) return 'failed';
  return isHeldUp || stateStyleOf(state).tone === 'held' ? 'waiting' : 'running';
}

export interface WorkflowFilter {
  readonly searchText: string;
  readonly standing?: RunCategory | undefined;
  readonly shape?: string | undefined;
  /** The exact name of a CronWorkflow. */
  readonly schedule?: string | undefined;
}

export function workflowFilterOf(query: Readonly<Record<string, string>>): WorkflowFilter {
  const standing = runCategories.find((name) => name === query['show']);
  return { searchText: query['q'] ?? '', standing, shape: query['shape'], schedule: query['schedule'] };
}

/**
 * Returns the rows that match the filter, and for each category the number of rows that match the search text alone.
 * Every word must occur in the name, title, shape, tasks, namespace, state, step, cause or a label. A word with a
 * leading minus must not occur.
 */
export function filterWorkflows(
  rows: readonly WorkflowRow[],
  { searchText, standing, shape, schedule }: WorkflowFilter,
): { readonly rows: readonly WorkflowRow[]; readonly counts: Readonly<Record<RunCategory, number>> } {
  const matches = searchMatcherOf(searchText);
  const counts = { waiting: 0, running: 0, failed: 0, succeeded: 0, cancelled: 0 };
  const shown = rows.filter((row) => {
    if ((shape !== undefined && row.shape !== shape) || (searchText !== '' && !matches(searchedText(row))))
      return false;
    if (schedule !== undefined && !row.labels.includes(`${scheduleLabel}=${schedule}`)) return false;
    const category = runCategoryOf(row);
    counts[category] += 1;
    return standing === undefined || category === standing;
  });
  return { rows: shown, counts };
}

/** Rows are immutable, so the search text of each is built only once. */
const searchTexts = new WeakMap<WorkflowRow, string>();

function searchedText(row: WorkflowRow): string {
  const cached = searchTexts.get(row);
  if (cached !== undefined) return cached;
  const { name, namespace, state, step = '', why = '', labels } = row;
  const text = [name, namespace, state, step, why, ...labels, ...searchTermsOf(row)].join('\n').toLowerCase();
  searchTexts.set(row, text);
  return text;
}
