// Benchmark row `pipeline`: a map whose items pass three stages, each with a pool of its own and default settings. The
// stages are equally slow, so a job whose stages overlap fully takes little longer than one of them.
import { join } from 'node:path';
import type { Redis } from 'ioredis';
import { ROOT } from '../../../scripts/command.ts';
import { plainConnection } from '../../../test/support/connection.ts';
import type { TestNamespace } from '../../../test/support/kubernetes/namespace.ts';
import { startLaunched } from '../../../test/support/launched-celery.ts';
import type { BoundProcess } from '../../../test/support/processes/bound-process.ts';
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { launcherOf } from '../celery-pool.ts';
import { cpuSecondsByProcess } from '../cpu-by-process.ts';
import { usedMb } from '../map-cost.ts';
import { peakWhile } from '../peak.ts';
import { treeCpuMicros } from '../process-usage.ts';
import { createPlaceholderPod, startWorkerProcess } from '../programs.ts';
import { withNamespace } from '../row-isolation.ts';
import type { Figure, Row, Values } from '../row.ts';
import { capped, formatCount, noteWithCap, rowTimeoutMs } from '../size.ts';
import { runtimes } from '../with-value-store.ts';
import { WorkflowClient } from '../workflow-client.ts';

type Runtime = (typeof runtimes)[number];

const folder = join(ROOT, 'tools', 'bench', 'pipeline');
const database = 117;
const slots = { decode: 8, infer: 1, save: 1 } as const;
/** What each stage of `pipeline/pipeline_stages.py` handles in full batches. */
const itemsPerSecond = 640;
const maxPassages = 20;
const itemCap = { most: 60_000, why: 'a Workflow has at most 250,000 members, and each item has four' };
const itemsOf = (options: BenchOptions): number => capped(options, 6400, itemCap);

type Step = (task: string, pool: keyof typeof slots) => object;

interface Job {
  readonly steps: readonly object[];
  /** The numbers that the last stage saves. */
  readonly saved: readonly number[];
}

const numbersBelow = (count: number): number[] => Array.from({ length: count }, (_, at) => at);
const chainOf = (...chain: object[]): object => ({ chain });
const jobOfItems = (range: number, step: Step, source: string): Job => ({
  steps: [{ map: { range, each: chainOf(step(source, 'decode'), step('infer', 'infer'), step('save', 'save')) } }],
  saved: numbersBelow(range),
});

interface Form {
  readonly key: string;
  readonly what: string;
  readonly target?: number;
  readonly job: (items: number, step: Step) => Job;
}

const forms: readonly Form[] = [
  {
    key: 'lists',
    what: 'in lists of 32 that a first task makes',
    target: 1.15,
    job: (items, step) => {
      const each = chainOf(step('decode_list', 'decode'), step('infer_list', 'infer'), step('save_list', 'save'));
      return { steps: [{ ...step('lists', 'decode'), args: [items] }, { map: { each } }], saved: numbersBelow(items) };
    },
  },
  {
    key: 'items',
    what: 'each through a chain of batched tasks',
    target: 1.3,
    job: (items, step) => jobOfItems(items, step, 'decode'),
  },
  {
    key: 'passages',
    what: `from documents that split into 1 to ${maxPassages} through an inner map`,
    job: (items, step) => {
      const range = Math.ceil(items / ((1 + maxPassages) / 2));
      const inner = { map: { each: chainOf(step('infer', 'infer'), step('save', 'save')) } };
      const saved = numbersBelow(range).flatMap((each) => numbersBelow(1 + (each % maxPassages)).map(() => each));
      return { steps: [{ map: { range, each: chainOf(step('split', 'decode'), inner) } }], saved };
    },
  },
  {
    key: 'large',
    what: 'of 100 KB, from a source that is ten times as fast',
    job: (items, step) => jobOfItems(items, step, 'load'),
  },
];

/** The combinations of form and runtime that `--case` selects. */
function casesOf({ cases }: BenchOptions) {
  return runtimes
    .flatMap((runtime) => forms.map((form) => ({ form, runtime, name: form.key + runtime })))
    .filter(({ name }) => cases.length === 0 || cases.some((part) => name.includes(part)));
}

export const pipelineRow: Row = {
  id: 'pipeline',
  isHeavy: true,
  figures: (options) =>
    casesOf(options).flatMap(({ form: { key, what, target }, runtime, name }): Figure[] => {
      const lower = (suffix: string, text: string, unit: Figure['unit']): Figure => ({
        key: name + suffix,
        what: text,
        unit,
        better: 'Lower',
      });
      return [
        {
          ...lower('', `${formatCount(itemsOf(options))} items pass three stages, ${what}: ${runtime}`, 's'),
          ...noteWithCap(options, 6400, itemCap),
          ...(key === 'items' ? { ratioTarget: { times: 1, of: ['Ray Data'] } } : {}),
        },
        { ...lower('Ratio', 'relative to its slowest stage', '×'), ...(target === undefined ? {} : { target }) },
        lower('Operator', "its operator's processor time", 's'),
        lower('Workers', "its workers' processor time", 's'),
        lower('Redis', "its Redis' processor time", 's'),
        lower('Memory', 'its Redis at most, beyond what it used before', 'MB'),
      ];
    }),
  ours: (bench, { measureRounds, isWhole }) =>
    withNamespace(bench, { name: 'bench-pipeline', db: database }, async ({ namespace, redis }) => {
      await using stack = new AsyncDisposableStack();
      const feed = stack.adopt(new WorkflowClient(bench.client, namespace.name), (client) => client.close());
      const cases = casesOf(bench.options).filter(({ form }) => isWhole || form.key === 'items');
      const pids: number[] = [];
      for (const runtime of new Set(cases.map((each) => each.runtime)))
        for (const [stage, concurrency] of Object.entries(slots)) {
          const worker = await startPool(bench, { namespace, redis, runtime, stage, concurrency });
          pids.push(stack.adopt(worker, () => worker.stop()).pid);
        }
      let runs = 0;
      const run = ({ form, runtime }: (typeof cases)[number], items: number) =>
        runJob(feed, { name: `pipeline-${(runs += 1)}`, form, runtime, items }, bench.options);
      return await measureRounds(async () => {
        const values: Record<string, number> = {};
        for (const each of cases) {
          // A worker reports the size of its batches only for the tasks that it has just had.
          await run(each, Math.ceil(itemsOf(bench.options) / 20));
          const measured = await withCosts(bench, pids, () => run(each, itemsOf(bench.options)));
          for (const [suffix, value] of Object.entries(measured)) values[each.name + suffix] = value;
        }
        return values;
      });
    }),
  peers: {
    'Ray Data': async (ray, { measureRounds }) => {
      const names = casesOf(ray.options).flatMap(({ form, name }) => (form.key === 'items' ? name : []));
      if (names.length === 0) return {};
      return measureRounds(async () => {
        const seconds = await ray.secondsFor(itemsOf(ray.options), slots.decode);
        return Object.fromEntries(names.map((name) => [name, seconds]));
      });
    },
  },
};

const poolNameOf = (runtime: Runtime, stage: string): string => `${stage}-${runtime.toLowerCase()}`;

interface Pool {
  readonly namespace: TestNamespace;
  readonly redis: Redis;
  readonly runtime: Runtime;
  readonly stage: string;
  readonly concurrency: number;
}

async function startPool(bench: Bench, { namespace, redis, runtime, stage, concurrency }: Pool): Promise<BoundProcess> {
  const { api, options } = bench;
  const pool = poolNameOf(runtime, stage);
  const redisUrl = bench.redisUrl.replace(/\d+$/, String(database));
  const target = { api, namespace: namespace.name, pool, queue: pool, redis, redisUrl };
  const celery = runtime === 'Celery' && { runtime, image: 'stands-for-a-process', celery: { app: 'pipeline_app' } };
  await namespace.create('TaskQueue', pool, { queueName: pool });
  await namespace.create('WorkerPool', pool, { queues: [pool], replicas: 0, concurrency, ...celery });
  if (runtime === 'TypeScript') {
    const env = { ARPEGGIO_TASKS: join(folder, 'tasks.mjs') };
    return startWorkerProcess({ ...target, env }, { ...options, concurrency });
  }
  const { metadata } = (await api.expect('GET', `/api/v1/namespaces/${namespace.name}`)) as {
    readonly metadata: { readonly uid: string };
  };
  return startLaunched({
    app: join(folder, 'pipeline_app.py'),
    connection: plainConnection(redisUrl),
    queues: [pool],
    concurrency,
    cluster: metadata.uid,
    args: ['-l', 'WARNING'],
    launcher: await launcherOf(options),
    podUid: await createPlaceholderPod(target, `${pool}-outside`),
    env: { ARPEGGIO_POOL: pool, ARPEGGIO_POD_NAMESPACE: namespace.name },
  });
}

interface JobOrder {
  readonly name: string;
  readonly form: Form;
  readonly runtime: Runtime;
  readonly items: number;
}

async function runJob(
  feed: WorkflowClient,
  { name, form, runtime, items }: JobOrder,
  options: BenchOptions,
): Promise<Values> {
  const step: Step = (task, stage) => ({ task, queue: poolNameOf(runtime, stage) });
  const { steps, saved } = form.job(items, step);
  const { status, sentToEndMs } = await feed.run(
    name,
    chainOf(...steps, step('total', 'decode')),
    rowTimeoutMs(options),
  );
  const expected = saved.reduce((sum, number) => sum + number + 1, 0);
  if (Number(status.result) !== expected)
    throw new Error(`the total of ${name} is ${JSON.stringify(status.result)} instead of ${expected}`);
  return { '': sentToEndMs / 1000, Ratio: sentToEndMs / 1000 / (saved.length / itemsPerSecond) };
}

async function withCosts(bench: Bench, workerPids: readonly number[], run: () => Promise<Values>): Promise<Values> {
  const read = async () => {
    const { operator = Number.NaN, redis = Number.NaN } = await cpuSecondsByProcess(bench);
    return { operator, redis, workers: workerPids.reduce((sum, pid) => sum + treeCpuMicros(pid), 0) / 1e6 };
  };
  const before = { ...(await read()), mb: await usedMb(bench.redis) };
  const { peak, value } = await peakWhile(() => usedMb(bench.redis), run);
  const after = await read();
  return {
    ...value,
    Operator: after.operator - before.operator,
    Workers: after.workers - before.workers,
    Redis: after.redis - before.redis,
    Memory: peak - before.mb,
  };
}
