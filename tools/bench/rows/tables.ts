// Benchmark row `tables`: how long the tables in which people compare values take to load, through the API server.
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { chunksOf } from '#core/base/chunks.ts';
import { parseJson } from '#core/base/json-text.ts';
import {
  buildRunTable,
  comparedRunsQuery,
  maxComparedRuns,
  plotOf,
  type ComparedRun,
} from '#core/reports/run-table.ts';
import { sortValueRows, type ValueTable } from '#core/reports/value-table.ts';
import { addPastRuns, type NewPastRun } from '#io/history/redis/redis-history.ts';
import { resultsOf } from '../../../test/support/redis/clients.ts';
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
const runsOf = (options: BenchOptions): number =>
  capped(options, 2_000, { most: maxComparedRuns, why: 'a table has at most 2,000 runs' });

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
    {
      key: 'runs',
      what: `table of ${formatCount(runsOf(options))} runs of a template: first request → rows and plot`,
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
    return { members: await timeMembers(lab, options), runs: await timeRuns(lab, runsOf(options)) };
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

async function timeRuns(lab: WorkflowLab, runs: number): Promise<number> {
  const { api } = lab.cluster;
  const { metadata } = (await api.expect('GET', `/api/v1/namespaces/${namespace}`)) as { metadata: { uid: string } };
  const location = { ...resultsOf(lab.connection), namespaceUid: metadata.uid };
  for (const batch of chunksOf(
    Array.from({ length: runs }, (_, at) => madeUpRun(at)),
    500,
  ))
    await addPastRuns(location, batch, { maxRuns: runs + 1, maxAgeMs: 30 * 86_400_000 });
  const query = new URLSearchParams(comparedRunsQuery('template', 'train')).toString();
  const begunAtMs = performance.now();
  // The plugin and the page parse the text with `parseJson`, which is slower than what this client has used.
  const text = JSON.stringify(await api.expect('GET', `${dataApiPath}/pastworkflows?${query}`));
  const { points } = plotOf(buildRunTable((parseJson(text) as { items: ComparedRun[] }).items, false), 'accuracy');
  const elapsedMs = performance.now() - begunAtMs;
  if (points.length !== runs) throw new Error(`the plot has ${points.length} of ${runs} runs`);
  return elapsedMs;
}

/** A run with four parameters and three metrics, which ended `at` times ten minutes ago. */
function madeUpRun(at: number): NewPastRun {
  const endedAtMs = Date.now() - at * 600_000;
  const summary = {
    uid: randomUUID(),
    workflow: `train-${at}`,
    template: 'train',
    labels: {},
    state: 'Succeeded',
    message: 'all 3 tasks succeeded',
    finishedAt: new Date(endedAtMs).toISOString(),
    total: 3,
    done: 3,
    failed: 0,
    tasks: ['load', 'fit', 'score'],
    queues: ['default'],
    parameters: { rows: at, depth: 8, rate: 0.001, model: 'forest' },
    result: { accuracy: 0.9 + Math.sin(at) / 20, loss: 1 / (at + 3), epochs: 12 },
  };
  return { summary, details: { failures: [], steps: [] }, endedAtMs, timed: undefined };
}
