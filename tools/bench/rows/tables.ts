// Benchmark row `tables`: how long the tables in which people compare values take to load, through the API server.
import { join } from 'node:path';
import { sortValueRows, type ValueTable } from '#core/comparison/value-table.ts';
import { startTestDataApi } from '../../../test/support/data-api.ts';
import { startTestOperator } from '../../../test/support/operator.ts';
import { openWorkflowLab, type WorkflowLab } from '../../../test/support/workflow-lab.ts';
import { isBaseline } from '../baseline.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Row } from '../row.ts';
import { capped, formatCount, rowTimeoutMs } from '../size.ts';

const namespace = 'tables';
const dataApiPath = `/apis/data.arpeggio.dev/v1alpha1/namespaces/${namespace}`;
const membersOf = (options: BenchOptions): number =>
  capped(options, 10_000, { most: 20_000, why: 'a table has at most 20,000 rows' });

/** Uses a separate API server, operator and data API, because the other rows need no data API. */
export const tablesRow: Row = {
  id: 'tables',
  isHeavy: true,
  figures: (options) => [
    {
      key: 'members',
      what: `table of a map with ${formatCount(membersOf(options))} members: first request → sorted rows`,
      unit: 'ms',
      better: 'Lower',
      target: 2000,
    },
  ],
  alone: async (options) => {
    if (isBaseline(options)) return {};
    await using stack = new AsyncDisposableStack();
    const lab = stack.adopt(await openWorkflowLab(namespace), (each) => each.stop());
    stack.adopt(await startTestOperator(lab.chart), (each) => each.stop());
    stack.adopt(await startTestDataApi(lab.cluster, '127.7.1.211'), (each) => each.stop());
    await lab.worker.stop('SIGTERM');
    const tasks = join(import.meta.dirname, '..', 'bench-tasks.mjs');
    const worker = await lab.startWorker({ tasks, concurrency: 64 });
    stack.defer(async () => {
      await worker.stop('SIGTERM');
    });
    return { members: await timeMembers(lab, options) };
  },
};

async function timeMembers(lab: WorkflowLab, options: BenchOptions): Promise<number> {
  const members = membersOf(options);
  await lab.space.create('Workflow', 'sweep', { chain: [{ task: 'grid', args: [members] }, { map: { task: 'fit' } }] });
  await lab.untilState('sweep', 'Succeeded', rowTimeoutMs(options));
  const begunAtMs = performance.now();
  const table = (await lab.cluster.api.expect('GET', `${dataApiPath}/mapresults/sweep`)) as ValueTable;
  const rows = sortValueRows(table, { column: table.columns.length - 1, isDescending: true });
  const elapsedMs = performance.now() - begunAtMs;
  if (rows.filter(({ cells }) => cells.length === 6 && !cells.includes('')).length !== members)
    throw new Error(`the table lacks some of its ${members} members`);
  return elapsedMs;
}
