// Benchmark row `memory`: what each further ended Workflow of 900 KB costs an operator that is sized for 256 MiB.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { collectionPath, resources } from '#io/kube/resource.ts';
import { until } from '../../cluster/kube-api.ts';
import type { Bench } from '../bench.ts';
import { forEachConcurrently } from '../for-each-concurrently.ts';
import { peakResidentMb } from '../process-usage.ts';
import type { Row, Values } from '../row.ts';
import { capped, noteWithCap, rowTimeoutMs, waitMs } from '../size.ts';
import { untilSteady } from '../steady.ts';

const FEW = 20;
const cap = { most: 40, why: 'etcd keeps every version of each Workflow' };
const MEMORY_BYTES = 256 * 2 ** 20;
/** By then the operator has annotated the Workflows, and its cache of whole objects has dropped them. */
const REST_MS = 30_000;

export const memoryRow: Row = {
  id: 'memory',
  isHeavy: true,
  figures: (options) => {
    const few = capped(options, FEW, cap);
    const runs = `${few} → ${10 * few} ended Workflows of 900 KB`;
    const better = 'Lower';
    const each = { unit: 'B', better, target: 8_000, ...noteWithCap(options, FEW, cap) } as const;
    return [
      { key: 'each', what: `${runs}: operator's heap for each further one`, ...each },
      { key: 'restartEach', what: `${runs}: the same after a restart`, ...each },
      { key: 'peak', what: `${runs}: operator's peak resident memory`, unit: 'MB', better },
      { key: 'restartPeak', what: `${runs}: its peak after a restart`, unit: 'MB', better },
    ];
  },
  ours: async (bench) => {
    const folder = mkdtempSync(join(tmpdir(), 'arpeggio-heap-'));
    try {
      return await measure(bench, join(folder, 'bytes'));
    } finally {
      rmSync(folder, { recursive: true });
    }
  },
};

async function measure(bench: Bench, file: string): Promise<Values> {
  const { api, feed, namespace, operators, options } = bench;
  const added = Array.from({ length: 10 * capped(options, FEW, cap) }, (_, index) => `import-${index}`);
  const first = added.splice(0, added.length / 10);
  // One character beyond Latin-1 doubles the size of a text in memory.
  const run = (name: string) => feed.run(name, { task: 'noop', args: [`€${name}`.padEnd(900_000, ';article')] });
  const remove = (name: string) =>
    api.expect('DELETE', `${collectionPath(resources.workflows, namespace.name)}/${name}`);
  await restart(bench, file);
  await forEachConcurrently(first, run, 10);
  const few = await heapAtRest(bench, file);
  await forEachConcurrently(added, run, 10);
  const many = await heapAtRest(bench, file);
  const peak = peakResidentMb(bench.operatorPid);
  await restart(bench, file);
  const manyRestarted = await heapAtRest(bench, file);
  const restartPeak = peakResidentMb(bench.operatorPid);
  await forEachConcurrently(added, remove, 2);
  await restart(bench, file);
  const fewRestarted = await heapAtRest(bench, file);
  await forEachConcurrently(first, remove, 2);
  await operators.stopLeader();
  await operators.startLeader();
  const restartEach = (manyRestarted - fewRestarted) / added.length;
  return { each: (many - few) / added.length, restartEach, peak, restartPeak };
}

async function restart({ operators }: Bench, file: string): Promise<void> {
  const operatorEnv = {
    ARPEGGIO_MEMORY_BYTES: String(MEMORY_BYTES),
    NODE_OPTIONS: `--import=${new URL('../heap-probe.mjs', import.meta.url).href}`,
    HEAP_PROBE_FILE: file,
  };
  await operators.stopLeader();
  await operators.startLeader({ operatorEnv });
}

async function heapAtRest(bench: Bench, file: string): Promise<number> {
  const { feed, options } = bench;
  await untilSteady(bench, waitMs(options, 2_000));
  await sleep(waitMs(options, REST_MS));
  await feed.runNext('at-rest', { task: 'noop' });
  writeFileSync(file, '');
  process.kill(bench.operatorPid, 'SIGUSR2');
  const read = (): number => Number(readFileSync(file, 'utf8'));
  await until('the operator reports its heap', rowTimeoutMs(options), () => Promise.resolve(read() > 0));
  return read();
}
