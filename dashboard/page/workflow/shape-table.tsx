// The view "By shape" of the pages Workflows and Past runs: one row for all listed runs with the same tasks.
import { useMemo } from 'react';
import { formatFailureRate, statisticsByShape } from '#core/runs/history/shape-statistics.ts';
import type { GroupedRun, ShapeStatistics } from '#core/runs/history/shape-statistics.ts';
import { hrefWithQuery, type Route } from '../address/routes.ts';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { VirtualTable, type Column } from '../parts/virtual-table.tsx';
import { formatTimeSpan } from '../text/format-time.ts';

const groupings = [
  ['', 'Each run'],
  ['shape', 'By shape'],
] as const;

export function isGroupedByShape({ query }: Route): boolean {
  return query['group'] === 'shape';
}

/** Selects the view. After a click on a row of the table, it also shows that shape as a filter that can be removed. */
export function GroupingChips({ route }: { readonly route: Route }) {
  const { shape } = route.query;
  const chosen = isGroupedByShape(route) ? 'shape' : '';
  return (
    <>
      <ChoiceChips label="Grouping" route={route} name="group" choices={groupings} chosen={chosen} />
      {shape === undefined ? null : (
        <p className="shape-filter">
          Only <strong>{shape}</strong> · <a href={hrefWithQuery(route, { shape: '' })}>Show all shapes</a>
        </p>
      )}
    </>
  );
}

export function ShapeTable({ route, runs }: { readonly route: Route; readonly runs: readonly GroupedRun[] }) {
  const groups = useMemo(() => statisticsByShape(runs), [runs]);
  return (
    <VirtualTable
      label="Shapes"
      kind="shapes"
      columns={columnsWith(route)}
      rows={groups}
      keyOf={keyOf}
      heights={[44, 84]}
    />
  );
}

const keyOf = ({ namespace, shape, tasks }: ShapeStatistics): string => JSON.stringify([namespace, shape, tasks]);

const columnsWith = (route: Route): readonly Column<ShapeStatistics>[] => [
  {
    key: 'name',
    title: 'Shape',
    cell: ({ namespace, shape, tasks }) => (
      <>
        <a className="row-link" href={hrefWithQuery(route, { group: '', shape })} title={tasks.join('\n')}>
          {shape === '' ? 'Tasks not known' : shape}
        </a>
        <span className="faint">{namespace}</span>
      </>
    ),
  },
  { key: 'runs', title: 'Runs', cell: ({ runs }) => runs.toLocaleString('en') },
  { key: 'failed', title: 'Failed', cell: (group) => <Failures {...group} /> },
  { key: 'median', title: 'Median', cell: ({ medianMs }) => formatRunTime(medianMs) },
  { key: 'longest', title: 'Longest', cell: ({ maxMs }) => formatRunTime(maxMs) },
];

function Failures({ failed, failureRate }: ShapeStatistics) {
  if (failureRate === undefined) return null;
  if (failed === 0) return '0';
  return <span className="tone-bad">{`${failed.toLocaleString('en')} (${formatFailureRate(failureRate)})`}</span>;
}

function formatRunTime(ms: number | undefined): string {
  if (ms === undefined) return '';
  return ms < 1_000 ? '< 1 s' : formatTimeSpan(ms);
}
