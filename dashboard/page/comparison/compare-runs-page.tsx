// The dashboard page that compares the past runs of a template or schedule: a plot of one number over time, and a table
// of parameters and results.
import { useMemo } from 'react';
import { buildRunTable, comparedRunsQuery, plotOf, plottableColumnsOf } from '#core/reports/run-table.ts';
import type { ComparedRun, RunTable } from '#core/reports/run-table.ts';
import type { ValueRow } from '#core/reports/value-table.ts';
import { readResultOf } from '#core/base/read-result.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { dataPath, parseLosslessJson, readPage } from '../connection/request.ts';
import { useRead, type Read } from '../connection/use-remote.ts';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { Notice } from '../parts/notice.tsx';
import { ValueTableView } from './value-table-view.tsx';

type Props = { readonly route: RouteOf<'compare'> };

const REFRESH_MS = 10_000;

export function CompareRunsPage({ route }: Props) {
  const { namespace, name } = route.parameters;
  const kind = route.parameters.kind === 'schedule' ? 'schedule' : 'template';
  const path = `${dataPath('pastworkflows', namespace)}?${new URLSearchParams(comparedRunsQuery(kind, name)).toString()}`;
  const read = useRead(path, (signal) => readRunTable(path, signal), { everyMs: REFRESH_MS });
  const command = `kubectl arpeggio compare ${kind}/${name} -n ${namespace}`;
  return (
    <section className="page" aria-labelledby="title">
      <header className="run-head compare-head">
        <p className="crumbs">
          <a href={pageHref('pastRuns', {})}>Past runs</a> / {namespace}
        </p>
        <h1 id="title">{`Runs of ${kind} ${name}`}</h1>
      </header>
      <Loaded read={read} what="past runs" command={command}>
        {(table) => <Comparison route={route} table={table} />}
      </Loaded>
    </section>
  );
}

async function readRunTable(path: string, signal: AbortSignal): Promise<Read<RunTable>> {
  const { items, next, warnings } = await readPage<ComparedRun>(path, { signal }, parseLosslessJson);
  return readResultOf(buildRunTable(items, next !== ''), warnings);
}

function Comparison({ route, table }: Props & { readonly table: RunTable }) {
  const { namespace } = route.parameters;
  const names = plottableColumnsOf(table);
  const plotted = names.find((name) => name === route.query['plot']) ?? names[0];
  const longest = Math.max(12, ...table.rows.map(({ label }) => label.length));
  const width = `min(${Math.min(longest, 32) * 8.5}px, 32vw)`;
  const cell = ({ label }: ValueRow) => <a href={pageHref('pastRun', { namespace, name: label })}>{label}</a>;
  return (
    <>
      {table.gaps.map((gap) => (
        <p key={gap} className="faint" role="note">
          {gap}
        </p>
      ))}
      {plotted === undefined ? null : (
        <>
          <ChoiceChips
            label="Plotted number"
            route={route}
            name="plot"
            choices={names.map((name) => [name, name])}
            chosen={plotted}
          />
          <RunPlot namespace={namespace} table={table} name={plotted} />
        </>
      )}
      {table.rows.length === 0 ? (
        <Notice title="No past run was found" />
      ) : (
        <ValueTableView label="Runs" route={route} table={table} first={{ title: 'Run', width, cell }} />
      )}
    </>
  );
}

/** Each dot leads to its run. The table has the same links, so the dots are hidden from the keyboard. */
function RunPlot({
  namespace,
  table,
  name,
}: {
  readonly namespace: string;
  readonly table: RunTable;
  readonly name: string;
}) {
  const { points, lowest, highest, latest } = useMemo(() => plotOf(table, name), [table, name]);
  // In UTC, as in the table.
  const minuteOf = (at: number) => points.at(at)?.time.replace(/T(\d\d:\d\d).*Z/, ' $1 UTC');
  return (
    <figure className="chart run-plot" aria-label={`${name} over time`}>
      <figcaption>
        <h3>{name}</h3>
        <span className="chart-key">
          latest <strong>{latest}</strong>
        </span>
      </figcaption>
      <div className="chart-scale">
        <span>{highest}</span>
        <span>{lowest}</span>
      </div>
      <div className="chart-plot">
        <svg className="tone-busy" aria-hidden="true">
          {points.map(({ run, text, time, x, y }) => (
            <a key={run} href={pageHref('pastRun', { namespace, name: run })} tabIndex={-1}>
              <circle cx={`${1 + 98 * x}%`} cy={`${100 - 100 * y}%`} r={points.length > 200 ? 2 : 4}>
                <title>{`${text} in ${run}, ${time}`}</title>
              </circle>
            </a>
          ))}
        </svg>
      </div>
      <div className="run-plot-times">
        <span>{minuteOf(0)}</span>
        <span>{minuteOf(-1)}</span>
      </div>
    </figure>
  );
}
