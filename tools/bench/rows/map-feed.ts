// Benchmark row `map-feed`: how busy a map with `batch` keeps a model, in a pool with one slot and default settings. The
// model waits 50 ms for a simulated device. Each figure is the map's rate of batches, divided by that of a plain loop.
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ROOT } from '../../../scripts/command.ts';
import { withGreenPools } from '../../../test/support/celery/celery.ts';
import type { BenchOptions } from '../bench-options.ts';
import { startGoServer } from '../go-server.ts';
import type { Figure, Row, Values } from '../row.ts';
import { sized } from '../size.ts';
import { runtimes, withValueStore } from '../with-value-store.ts';
import type { WorkflowClient } from '../workflow-client.ts';

const batch = 32;
/** `given` and `returned` are the numbers of four bytes in one item and in its result. */
const cases = [
  { key: 'small', what: 'small items, and results of 384 numbers', given: 0, returned: 384 },
  { key: 'fetch', what: 'a CPU step passes 20 MB to each batch', given: 20e6 / 4 / batch, returned: 384 },
  { key: 'store', what: 'each batch returns 2 MB', given: 0, returned: 2e6 / 4 / batch },
] as const;

export const mapFeedRow: Row = {
  id: 'map-feed',
  isHeavy: true,
  figures: () =>
    runtimes.flatMap((runtime) =>
      cases.map(({ key, what }): Figure => ({
        key: key + runtime,
        what: `a map with batches of 50 ms on a simulated device, relative to a plain script: ${runtime}, ${what}`,
        unit: '×',
        better: 'Higher',
        target: key === 'fetch' ? 0.8 : 0.9,
      })),
    ),
  ours: async (bench, { measureRounds }) => {
    const app = join(ROOT, 'tools', 'bench', 'celery', 'map_feed_app.py');
    const store = await startSlowStore();
    const workers = { app, requirements: withGreenPools, concurrency: 1, store };
    return withValueStore(bench, ({ feed }) => measureRounds(() => measure(bench.options, feed, store)), workers);
  },
};

type SlowStore = Awaited<ReturnType<typeof startSlowStore>>;

/** Starts an object store with the latency and bandwidth of S3. */
async function startSlowStore() {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-slow-store-'));
  const { port, stop } = await startGoServer('slow-store', ['-folder', folder]);
  const values = `s3://results/team?endpoint=http://127.0.0.1:${port}`;
  return {
    keys: { values, valuesAccessKey: 'any', valuesSecretKey: 'any' },
    clear: (): void => {
      for (const name of readdirSync(folder)) rmSync(join(folder, name));
    },
    stop: (): Promise<void> => stop().then(() => rmSync(folder, { recursive: true })),
  };
}

async function measure(options: BenchOptions, feed: WorkflowClient, store: SlowStore): Promise<Values> {
  const batches = Math.max(2, sized(options, 40));
  const values: Record<string, number> = {};
  for (const runtime of runtimes) {
    const rateOf = async (...steps: object[]): Promise<number> => {
      // Results that no step gets would not be stored. This step never reads its stream.
      const chain = [...steps, { task: 'batch_rate', stream: true }];
      const { status } = await feed.runNext('feed', { chain, defaultQueue: runtime.toLowerCase() });
      return Number(status.result);
    };
    for (const { key, given, returned } of cases) {
      const range = batches * batch;
      // Otherwise TypeScript's arrays would travel as lists.
      const binary = runtime === 'TypeScript';
      const infer = { task: 'infer', batch, args: [returned], binary: binary && key === 'store' };
      const prepare = { task: 'prepare', batch, range, args: [given], binary };
      const steps = given === 0 ? [{ map: { ...infer, range } }] : [{ map: prepare }, { map: infer }];
      const plain = await rateOf({ task: 'script', args: [Math.min(batches, 10), batch, returned] });
      values[key + runtime] = (await rateOf(...steps)) / plain;
      store.clear();
    }
  }
  return values;
}
