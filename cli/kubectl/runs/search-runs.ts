// Implements `kubectl arpeggio get --search` and `--by-shape`, which find and group runs by what they do.
import { formatDuration } from '#core/base/format-duration.ts';
import { formatFailureRate, statisticsByShape } from '#core/runs/history/shape-statistics.ts';
import type { GroupedRun, ShapeStatistics } from '#core/runs/history/shape-statistics.ts';
import { searchMatcherOf, textSelectorsOf } from '#core/queues/contents/run-search.ts';
import { describeRun, searchTermsOf } from '#core/resources/workflow/run-title.ts';
import { conditionOf } from '#core/reports/why/why.ts';
import { listRuns } from '../find-objects.ts';
import { scopeOf } from '../fleet/list-objects.ts';
import { isSet, textOption, type Invocation } from '../invocation.ts';
import { printValue } from '../print-objects.ts';
import { type Column } from '../table.ts';
import type { Run, RunList } from './canvas-runs.ts';
import { finishRead, showRead } from '../show-read.ts';

/** Lists the runs that match `--search`, or all runs without that flag. `maxRuns` limits only the CanvasRuns. */
export async function searchRuns(call: Invocation, maxRuns: number): Promise<RunList> {
  const searchText = textOption(call, 'search');
  if (searchText === undefined) return listRuns(call, { maxRuns });
  const { runs, hasMore } = await listRuns(call, { maxRuns, fieldSelector: textSelectorsOf(searchText).join() });
  const matches = searchMatcherOf(searchText);
  return { runs: runs.filter((run) => matches(searchTextOf(run))), hasMore };
}

function searchTextOf(run: Run): string {
  const terms = [run.metadata.name, run.status?.state ?? 'Pending', conditionOf(run, 'Succeeded')?.message];
  return [...terms, ...searchTermsOf(describeRun(run))].join('\n').toLowerCase();
}

export function noRunsText(call: Invocation): string {
  const problem = textOption(call, 'search') === undefined ? 'there are no runs' : 'no run matches the search';
  return `${problem} ${scopeOf(call)}; kubectl get pastworkflows -o wide lists older runs`;
}

/** The maximum number of CanvasRuns that are counted. */
const maxGroupedCanvasRuns = 10_000;

export async function showShapes(call: Invocation): Promise<number> {
  const { runs, hasMore } = await searchRuns(call, maxGroupedCanvasRuns);
  const groups = statisticsByShape(runs.map(toGroupedRun));
  const cut =
    `warning: only ${maxGroupedCanvasRuns} CanvasRuns are counted, active and failed ones first, so the failure ` +
    'rates may be too high; select fewer with --search';
  return showRead(call, finishRead(call, groups), {
    printFormat: () => printValue(call, groups),
    columns: columns.filter(({ title }) => title !== 'NAMESPACE' || isSet(call, 'allNamespaces')),
    none: noRunsText(call),
    cuts: hasMore ? [cut] : [],
  });
}

function toGroupedRun(run: Run): GroupedRun {
  const { state = 'Pending', startedAt, finishedAt, duration } = run.status ?? {};
  return { ...describeRun(run), namespace: run.metadata.namespace, state, startedAt, finishedAt, duration };
}

/** The shape follows the numbers, because a narrow terminal cuts the end of a line. */
const columns: readonly Column<ShapeStatistics>[] = [
  { title: 'NAMESPACE', of: ({ namespace }) => namespace },
  { title: 'RUNS', of: ({ runs }) => runs },
  { title: 'ACTIVE', of: ({ active }) => active },
  { title: 'FAILED', of: ({ failed }) => failed },
  { title: 'FAILURE-RATE', of: ({ failureRate: rate }) => (rate === undefined ? undefined : formatFailureRate(rate)) },
  { title: 'MEDIAN', of: ({ medianMs }) => (medianMs === undefined ? undefined : formatDuration(medianMs)) },
  { title: 'LONGEST', of: ({ maxMs }) => (maxMs === undefined ? undefined : formatDuration(maxMs)) },
  { title: 'SHAPE', of: ({ shape }) => (shape === '' ? '(unknown)' : shape) },
  { title: 'TASKS', of: ({ tasks }) => tasks.join(','), isWide: true },
];
