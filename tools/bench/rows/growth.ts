// Benchmark row `growth`: checks that time and memory grow no faster than the work, by comparing the cost per task of a
// map with that of a map ten times as large.
import type { BenchOptions } from '../bench-options.ts';
import type { Bench } from '../bench.ts';
import { mapCap } from '../canvases.ts';
import { mapCost } from '../map-cost.ts';
import { residentMb } from '../process-usage.ts';
import type { Figure, Row, Values } from '../row.ts';
import { capped, formatCount, noteWithCap } from '../size.ts';

const largeMembers = 100_000;

/** The costs per task that are compared. A value below `least` is noise, and is raised to `least` before dividing. */
const costs = [
  { key: 'time', what: 'time', unit: 'µs', least: 1 },
  { key: 'operatorCpu', what: "operator's processor time", unit: 'µs', least: 1 },
  { key: 'operatorMemory', what: "operator's additional memory", unit: 'B', least: 10 },
  { key: 'redisMemory', what: "Redis' additional memory", unit: 'B', least: 10 },
] as const;

export const growthRow: Row = {
  id: 'growth',
  figures: (options) => {
    const { small, large } = sizesOf(options);
    return costs.flatMap(({ key, what, unit }, at): Figure[] => [
      { key: `${key}Small`, what: `${what} a task, map of ${formatCount(small)}`, unit, better: 'Lower' },
      { key: `${key}Large`, what: `${what} a task, map of ${formatCount(large)}`, unit, better: 'Lower' },
      {
        key,
        what: `growth: ${what} a task at ten times the size`,
        unit: '×',
        better: 'Lower',
        target: 1.1,
        ...(at === 0 ? noteWithCap(options, largeMembers, mapCap, 'at 1× a cost grows as fast as the work') : {}),
      },
    ]);
  },
  ours: async (bench, { measureRounds }) => {
    let round = 0;
    const medians = await measureRounds(() => measure(bench, `growth-${(round += 1)}`));
    const growths = costs.map(({ key, least }) => {
      const of = (size: string): number => Math.max(least, medians[key + size] ?? Number.NaN);
      return [key, of('Large') / of('Small')] as const;
    });
    return { ...medians, ...Object.fromEntries(growths) };
  },
};

function sizesOf(options: BenchOptions): { readonly small: number; readonly large: number } {
  const small = Math.ceil(capped(options, largeMembers, mapCap) / 10);
  return { small, large: small * 10 };
}

async function measure(bench: Bench, name: string): Promise<Values> {
  const { small, large } = sizesOf(bench.options);
  // A process keeps memory that it once needed, so only a fresh operator shows what a map needs.
  await bench.operators.stopLeader('SIGTERM');
  await bench.operators.startLeader();
  await bench.feed.run(`${name}-leads`, { task: 'noop' });
  const emptyMb = residentMb(bench.operatorPid);
  // The first map also pays for compiling the operator's code, so only its memory counts.
  const first = await mapCost(bench, `${name}-first`, small);
  const measured = [
    ['Small', small, { ...(await mapCost(bench, `${name}-small`, small)), operatorMb: first.operatorMb }],
    ['Large', large, await mapCost(bench, `${name}-large`, large)],
  ] as const;
  return Object.fromEntries(
    measured.flatMap(([size, members, { seconds, operatorSeconds, operatorMb, redisMb }]) => {
      const all = { time: seconds, operatorCpu: operatorSeconds, operatorMemory: operatorMb - emptyMb };
      return Object.entries({ ...all, redisMemory: redisMb }).map(
        ([key, value]) => [key + size, (value * 1e6) / members] as const,
      );
    }),
  );
}
