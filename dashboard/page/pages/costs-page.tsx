// The dashboard's Costs page: the time of GPUs and worker slots of each namespace and pool over a period, split into
// runs, tasks outside any run, and idle time.
import { Fragment } from 'react';
import { costParts } from '#core/reports/cost/charges.ts';
import type { Route } from '../address/routes.ts';
import { CostTable, gpuUseColumns, gpuUseTexts, type CostRow } from '../cost/cost-table.tsx';
import { ChoiceChips } from '../parts/choice-chips.tsx';
import { Notice } from '../parts/notice.tsx';
import { Loaded } from '../parts/loaded.tsx';
import { useTaskList, type PoolCost } from '../tasks/task-lists.ts';
import { fieldSelectorOf } from '../tasks/task-selector.ts';

const REFRESH_MS = 30_000;
/** A period begins at the midnight before this time, so it has one day more: today. */
const periodChoices = [
  ['0s', 'Today'],
  ['144h', '7 days'],
  ['696h', '30 days'],
  ['2136h', '90 days'],
] as const;
const parts = ['total', ...costParts] as const;
const columns = ['Namespace and pool', 'In all', 'Runs', 'Idle for runs', 'Plain tasks', 'Other idle time', 'Unknown'];
const units = [
  ['gpuSeconds', 'GPUs'],
  ['slotSeconds', 'Slots'],
] as const;

export function CostsPage({ route }: { readonly route: Route }) {
  const { since = '696h' } = route.query;
  const list = useTaskList('poolcosts', { selector: fieldSelectorOf({ since }), everyMs: REFRESH_MS });
  return (
    <section className="page" aria-labelledby="title">
      <header className="page-head">
        <h1 id="title">Costs</h1>
      </header>
      <div className="filters">
        <ChoiceChips label="Since when" route={route} name="since" choices={periodChoices} chosen={since} />
      </div>
      <Loaded read={list} what="costs" command="kubectl get poolcosts -A -o wide">
        {({ items }) => <Costs pools={items} />}
      </Loaded>
    </section>
  );
}

function Costs({ pools }: { readonly pools: readonly PoolCost[] }) {
  const [first] = pools;
  if (first === undefined) return <Notice title="No pool had a pod in this period" />;
  return (
    <>
      <p className="faint">Since {first.since.slice(0, 10)}, from midnight in UTC.</p>
      {units.map(([unit, title]) => {
        const rows = rowsOf(pools, unit);
        return rows.length === 0 ? null : (
          <Fragment key={unit}>
            <h2>{title}</h2>
            <CostTable
              label={title}
              columns={unit === 'gpuSeconds' ? [...columns, ...gpuUseColumns] : columns}
              rows={rows}
            />
          </Fragment>
        );
      })}
    </>
  );
}

/** One row with the total of each namespace, followed by a row for each of its pools. */
function rowsOf(all: readonly PoolCost[], unit: (typeof units)[number][0]): readonly CostRow[] {
  const pools = all.filter((each) => each[unit] !== undefined);
  const sumsOf = (summed: readonly PoolCost[]): readonly number[] =>
    parts.map((part) => summed.reduce((sum, each) => sum + (each[unit]?.[part] ?? 0), 0));
  const textsOf = (pool?: PoolCost): readonly string[] => (unit === 'gpuSeconds' ? gpuUseTexts(pool) : []);
  return [...new Set(pools.map(({ metadata }) => metadata.namespace))].flatMap((namespace) => {
    const namespacePools = pools.filter(({ metadata }) => metadata.namespace === namespace);
    return [
      { key: namespace, title: namespace, seconds: sumsOf(namespacePools), texts: textsOf() },
      ...namespacePools.map((each) => ({
        key: `${namespace}/${each.pool}`,
        title: <span className="costs-pool">{each.pool === '' ? 'workers whose pod is unknown' : each.pool}</span>,
        seconds: sumsOf([each]),
        texts: textsOf(each),
      })),
    ];
  });
}
