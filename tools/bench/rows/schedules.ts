// Benchmark row `schedules`: 10,000 CronWorkflows are due at the same moment. Measures the time until all their runs
// have succeeded, and the latency of chains in the same namespace and queue meanwhile.
import { apiVersion } from '#core/resources/api-group.ts';
import type { CronWorkflow } from '#core/resources/schedules/cron-workflow.ts';
import { listObjects } from '#io/kube/list.ts';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { chainOf } from '../canvases.ts';
import { forEachConcurrently } from '../for-each-concurrently.ts';
import { percentile } from '../percentile.ts';
import { cpuSeconds } from '../process-usage.ts';
import { progress } from '../progress.ts';
import type { Row } from '../row.ts';
import { rowTimeoutMs } from '../size.ts';

/**
 * An upper estimate of the time to create one CronWorkflow and write its status. All must exist before they are due.
 */
const CREATION_MS = 30;
const MARGIN_MS = 15_000;
const CHAIN_INTERVAL_MS = 250;

export const schedulesRow: Row = {
  id: 'schedules',
  isHeavy: true,
  figures: ({ schedules }) => [
    {
      key: 'ran',
      what: `${schedules.toLocaleString('en-US')} schedules due at one moment → all their runs Succeeded`,
      unit: 's',
      better: 'Lower',
      note: 'it fails unless each has started exactly one run and skipped none',
    },
    {
      key: 'median',
      what: 'chain of 3 meanwhile, in the same namespace and queue: median',
      unit: 's',
      better: 'Lower',
    },
    { key: 'slowest', what: 'the slowest of these chains', unit: 's', better: 'Lower', target: 2 },
  ],
  ours: async (bench) => {
    const withinMs = 12 * rowTimeoutMs(bench.options);
    const dueMs = await createSchedules(bench);
    const stop = new AbortController();
    let succeeded = 0;
    const watching = watchSuccesses(bench, stop.signal, (count) => (succeeded = count));
    await until('the schedules are due', withinMs, () => Promise.resolve(Date.now() >= dueMs));
    const before = cpuSeconds(bench.operatorPid);
    const tookMs: number[] = [];
    await until('every schedule has run', withinMs, async () => {
      tookMs.push((await bench.feed.run(`beside-schedules-${tookMs.length}`, chainOf(3))).acceptedToEndMs);
      await new Promise((resolve) => setTimeout(resolve, CHAIN_INTERVAL_MS));
      return succeeded === bench.options.schedules;
    });
    const ran = (Date.now() - dueMs) / 1_000;
    progress(`${tookMs.length} chains; operator ${(cpuSeconds(bench.operatorPid) - before).toFixed(1)} s of CPU`);
    stop.abort();
    await watching;
    await checkAndDelete(bench);
    return { ran, median: percentile(tookMs, 0.5) / 1_000, slowest: Math.max(...tookMs) / 1_000 };
  },
};

/** Creates the CronWorkflows, and returns the time at which they are due. */
async function createSchedules({ client, options, namespace }: Bench): Promise<number> {
  const { dueMs, when } = momentAfter(Date.now() + MARGIN_MS + options.schedules * CREATION_MS, options);
  const spec = { ...when, workflow: { task: 'noop' } };
  const names = Array.from({ length: options.schedules }, (_, at) => `schedule-${at}`);
  await forEachConcurrently(names, async (name) => {
    const body = JSON.stringify({ apiVersion, kind: 'CronWorkflow', metadata: { name }, spec });
    await client.call({ method: 'POST', path: collectionPath(resources.cronWorkflows, namespace.name), body });
  });
  if (Date.now() >= dueMs) throw new Error('the schedules were due before all of them existed');
  progress(`the schedules are due in ${Math.round((dueMs - Date.now()) / 1_000)} s`);
  return dueMs;
}

/**
 * The first schedulable time from `ms` on, and the spec fields for it. Cron has only whole minutes, so below size 1 an
 * interval with an offset in seconds saves the wait.
 */
function momentAfter(ms: number, { size }: BenchOptions): { readonly dueMs: number; readonly when: object } {
  const stepMs = size < 1 ? 1_000 : 60_000;
  const dueMs = Math.ceil(ms / stepMs) * stepMs;
  if (size < 1) return { dueMs, when: { every: '24h', offset: `${(dueMs / 1_000) % 86_400}s` } };
  const due = new Date(dueMs);
  return { dueMs, when: { cron: [`${due.getUTCMinutes()} ${due.getUTCHours()} * * *`] } };
}

/**
 * Reports how many CronWorkflows show a success. Reopens the watch, because the API server ends one that is read too
 * slowly.
 */
async function watchSuccesses({ client, namespace }: Bench, signal: AbortSignal, onCount: (count: number) => void) {
  const names = new Set<string>();
  const request = { path: collectionPath(resources.cronWorkflows, namespace.name), query: { watch: true }, signal };
  const read = async (): Promise<void> => {
    for await (const line of client.watch(request))
      if (line.includes('"lastSuccess":"'))
        onCount(names.add((JSON.parse(line) as { object: CronWorkflow }).object.metadata.name).size);
  };
  while (!signal.aborted) await read().catch((error: unknown) => signal.aborted || progress(String(error)));
}

async function checkAndDelete({ client, namespace }: Bench): Promise<void> {
  const scope = { resource: resources.cronWorkflows, namespace: namespace.name };
  const { objects } = await listObjects<CronWorkflow>(client, scope);
  const wrong = objects.find(({ status }) => status?.started !== 1 || status.skipped !== 0);
  if (wrong !== undefined) throw new Error(`${wrong.metadata.name} is ${JSON.stringify(wrong.status)}`);
  const path = collectionPath(resources.cronWorkflows, namespace.name);
  await forEachConcurrently(objects, async ({ metadata }) => {
    await client.call({ method: 'DELETE', path: `${path}/${metadata.name}` });
  });
}
