// Benchmark row `live`: the operator's memory and restart time with 10,000 live Workflows, which all wait for a queue
// without workers.
import { until } from '../../cluster/kube-api.ts';
import { backlogOf } from '../queue-backlog.ts';
import { forEachConcurrently } from '../for-each-concurrently.ts';
import { residentMb } from '../process-usage.ts';
import type { Row } from '../row.ts';
import { capped, formatCount, noteWithCap, rowTimeoutMs } from '../size.ts';
import { untilSteady } from '../steady.ts';

const workflowCount = 10_000;
const cap = { most: 20_000, why: 'with the 1 GiB of the chart, the operator begins few more runs' };
const STEADY_WINDOW_MS = 1000;

/** The Workflows are left behind, so this row must be measured last. */
export const liveRow: Row = {
  id: 'live',
  isHeavy: true,
  figures: (options) => [
    {
      key: 'rss',
      what: `${formatCount(capped(options, workflowCount, cap))} live workflows: operator, resident memory`,
      unit: 'MB',
      better: 'Lower',
      target: 500,
      ...noteWithCap(options, workflowCount, cap),
    },
    {
      key: 'restart',
      what: `${formatCount(capped(options, workflowCount, cap))} live workflows: operator restarted → steady`,
      unit: 's',
      better: 'Lower',
      target: 30,
      note: 'from the end of the old process; steady: another workflow has run, and it uses less than a tenth of a core',
    },
  ],
  ours: async (bench) => {
    const { feed, namespace, operators, options } = bench;
    const workflows = capped(options, workflowCount, cap);
    await namespace.create('TaskQueue', 'nobody', {});
    const names = Array.from({ length: workflows }, (_, index) => `live-${index}`);
    await forEachConcurrently(names, (name) =>
      feed.create(name, { chain: [{ task: 'noop', queue: 'nobody' }, { task: 'noop' }] }),
    );
    await until(
      `${workflows} tasks are due`,
      rowTimeoutMs(options),
      async () => (await backlogOf(bench, 'nobody')) === workflows,
    );
    await untilSteady(bench, STEADY_WINDOW_MS);
    const rss = residentMb(bench.operatorPid);
    await operators.stopLeader();
    const startedMs = performance.now();
    await operators.startLeader();
    await feed.run('live-after', { task: 'noop' }, rowTimeoutMs(options));
    await untilSteady(bench, STEADY_WINDOW_MS);
    // Subtract the last second, in which the operator was already steady.
    return { rss, restart: (performance.now() - startedMs - STEADY_WINDOW_MS) / 1000 };
  },
};
