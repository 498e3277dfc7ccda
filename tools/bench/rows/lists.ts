// Benchmark row `lists`: checks that streaming keeps memory bounded. A map produces up to 2 GB of large values, and one
// task with `stream` reduces them. The peak memory of the workers and the operator must not depend on the number of
// values.
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { peakWhile } from '../peak.ts';
import { treeResidentMb, residentMb } from '../process-usage.ts';
import type { Figure, Row, Values } from '../row.ts';
import { formatCount, rowTimeoutMs, sized } from '../size.ts';
import { runtimes, withValueStore, type ValueStoreSetup } from '../with-value-store.ts';

/** The memory target for a worker: 512 MiB, in MB. */
const podMb = 536;
const sizes = { small: 200e6, large: 2e9 } as const;
const kinds = [
  { kind: 'JSON', task: 'text_part', partBytes: 500_000, binary: false },
  { kind: 'binary', task: 'binary_part', partBytes: 5e6, binary: true },
] as const;

type Kind = (typeof kinds)[number];

export const listsRow: Row = {
  id: 'lists',
  isHeavy: true,
  figures: (options) =>
    Object.entries(sizes).flatMap(([size, bytes]): Figure[] => {
      const amount = `${formatCount(sized(options, bytes / 1e6))} MB of parts`;
      const lower = { unit: 'MB', better: 'Lower' } as const;
      const workers = runtimes.flatMap((runtime) =>
        kinds.map(({ kind }) => ({
          key: `${size}${runtime}${kind}`,
          what: `${amount}, ${kind}, reduced item by item: ${runtime} worker, memory at most`,
          ...lower,
          target: podMb,
        })),
      );
      return [...workers, { key: `${size}Operator`, what: `${amount}: operator grows by`, ...lower, target: 50 }];
    }),
  ours: (bench) => withValueStore(bench, (valueStore) => measure(bench, valueStore)),
};

/** A process keeps memory that it once needed, so this restarts the operator and runs the small lists first. */
async function measure(bench: Bench, { feed, workerPids }: ValueStoreSetup): Promise<Values> {
  const { options, operators } = bench;
  await operators.stopLeader('SIGTERM');
  await operators.startLeader();
  await feed.run('leads', { task: 'noop', queue: 'typescript' });
  const beforeMb = residentMb(bench.operatorPid);
  const values: Record<string, number> = {};
  let operatorMb = beforeMb;
  for (const [size, bytes] of Object.entries(sizes)) {
    for (const [runtime, each] of runtimes.flatMap((name) => kinds.map((kind) => [name, kind] as const))) {
      const key = `${size}${runtime}${each.kind}`;
      const sample = (): number => {
        operatorMb = Math.max(operatorMb, residentMb(bench.operatorPid));
        return treeResidentMb(workerPids[runtime]);
      };
      const spec = { ...reduction(options, bytes, each), defaultQueue: runtime.toLowerCase() };
      values[key] = (await peakWhile(sample, () => feed.run(key.toLowerCase(), spec, rowTimeoutMs(options) * 3))).peak;
    }
    values[`${size}Operator`] = operatorMb - beforeMb;
  }
  return values;
}

function reduction(options: BenchOptions, bytes: number, { task, partBytes, binary }: Kind): object {
  const parts = sized(options, bytes / partBytes);
  const map = { task, range: parts, args: [partBytes], binary };
  return { chain: [{ map }, { task: 'weigh', args: [parts * partBytes], stream: true }] };
}
