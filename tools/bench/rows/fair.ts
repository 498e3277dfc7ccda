// Benchmark row `fair`: measures fairness between Workflows, as the latency of a short chain while a map of 50,000
// tasks competes for the same queue and worker.
import { chainOf, mapCap, mapOf } from '../canvases.ts';
import { percentile } from '../percentile.ts';
import type { Row } from '../row.ts';
import { capped, formatCount, noteWithCap, rowTimeoutMs, repeats } from '../size.ts';

const mapMembers = 50_000;
const times = 10;

export const fairRow: Row = {
  id: 'fair',
  figures: (options) => [
    {
      key: 'chain',
      what: `chain of 10 beside a map of ${formatCount(capped(options, mapMembers, mapCap))}, POST accepted → Succeeded`,
      unit: 'ms',
      better: 'Lower',
      target: 300,
      ...noteWithCap(
        options,
        mapMembers,
        mapCap,
        'one after the other while the map keeps the only worker busy; median',
      ),
    },
  ],
  ours: async ({ feed, options }) => {
    const tookMs: number[] = [];
    const sampleCount = repeats(options, times);
    const chains = async (): Promise<void> => {
      while (tookMs.length < sampleCount) tookMs.push((await feed.runNext('fair', chainOf(10))).acceptedToEndMs);
    };
    const spec = mapOf(capped(options, mapMembers, mapCap));
    // If the map ends before the last chain, another one follows.
    const maps = async (): Promise<void> => {
      await feed.ended('fair-wide', rowTimeoutMs(options));
      while (tookMs.length < sampleCount) await feed.runNext('fair-wide', spec);
    };
    await feed.create('fair-wide', spec);
    await Promise.all([chains(), maps()]);
    return { chain: percentile(tookMs, 0.5) };
  },
};
