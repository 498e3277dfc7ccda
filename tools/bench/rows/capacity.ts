// Benchmark row `capacity`: the CPU time of operator, Redis and API server for a task and for each kind of run. The
// manual calculates the capacity of an installation from these figures.
import type { Bench } from '../bench.ts';
import { deleteCanvasWorkflows, withChainClient } from '../canvas-queue.ts';
import { mapOf } from '../canvases.ts';
import { cpuSecondsByProcess } from '../cpu-by-process.ts';
import type { Figure, Row, Values } from '../row.ts';
import { repeats, waitMs } from '../size.ts';
import { untilSteady } from '../steady.ts';
import { timeChains } from '../time-chains.ts';

interface Workload {
  readonly key: string;
  readonly what: string;
  readonly count: number;
}

const STEADY_MS = 1000;
const processNames = { operator: 'operator', redis: 'Redis', apiServer: 'API server' };
const tasks: Workload = { key: 'task', what: 'a task of a Workflow', count: 20_000 };
const runs: readonly (Workload & { readonly canvases: object })[] = [
  { key: 'workers', what: 'a worker-driven run', count: 3000, canvases: { workflowAfter: '1h' } },
  { key: 'engine', what: 'another CanvasRun', count: 1000, canvases: { workflowAfter: '1h', driver: 'Operator' } },
  { key: 'workflow', what: 'a run with a Workflow', count: 300, canvases: {} },
];

export const capacityRow: Row = {
  id: 'capacity',
  figures: () => [tasks, ...runs].flatMap(figuresOf),
  ours: async (bench) => {
    const values = await measure(bench, tasks, (count) => bench.feed.runNext('capacity', mapOf(count)));
    for (const run of runs) {
      const costs = await withChainClient(
        bench,
        `capacity-${run.key}`,
        (client) => measure(bench, run, (count) => timeChains(client, { count }, bench.options)),
        run.canvases,
      );
      Object.assign(values, costs);
    }
    await deleteCanvasWorkflows(bench);
    return values;
  },
};

function figuresOf({ key, what }: Workload): readonly Figure[] {
  return Object.entries(processNames).map(([process, name]) => ({
    key: `${key}-${process}`,
    what: `CPU time for ${what}: ${name}`,
    unit: 'µs',
    better: 'Lower',
  }));
}

async function measure(bench: Bench, workload: Workload, run: (count: number) => Promise<unknown>): Promise<Values> {
  const secondsAfter = async (count: number): Promise<Values> => {
    await run(count);
    await untilSteady(bench, waitMs(bench.options, STEADY_MS));
    return cpuSecondsByProcess(bench);
  };
  const count = repeats(bench.options, workload.count);
  const before = await secondsAfter(Math.ceil(count / 3));
  const after = await secondsAfter(count);
  return Object.fromEntries(
    Object.entries(after).map(([process, seconds]) => [
      `${workload.key}-${process}`,
      ((seconds - (before[process] ?? Number.NaN)) / count) * 1e6,
    ]),
  );
}
