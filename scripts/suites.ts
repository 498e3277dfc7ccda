/** The suites of `npm test`, from the fast to the slow. */
export const SUITES = [
  'static',
  'unit',
  'conformance',
  'golden',
  'scenarios',
  'simulation',
  'integration',
  'cluster',
] as const;

export type SuiteName = (typeof SUITES)[number];

/** Suites that run in one call of Vitest. So no core waits for the last file of one before the next begins. */
export type Batch = { readonly suites: readonly SuiteName[]; readonly filesAtOnce: number };

/** Batches that run one after the other. */
export type Lane = readonly Batch[];

/**
 * The lanes run side by side: what only computes uses the time in which the cluster waits. The fast suites, which find
 * most faults, come first in their lane. A file that waits for servers or clocks leaves its core to others, so many of
 * those run at once.
 */
const LANES: readonly Lane[] = [
  [
    { suites: ['static'], filesAtOnce: 1 },
    { suites: ['unit', 'golden', 'scenarios'], filesAtOnce: 2 },
    // Its files use the same two threads, which are fast only once V8 has compiled the engine in them.
    { suites: ['simulation'], filesAtOnce: 1 },
  ],
  [
    { suites: ['cluster'], filesAtOnce: 1 },
    { suites: ['conformance', 'integration'], filesAtOnce: 6 },
  ],
];

/** The lanes, with nothing in them but these suites. */
export function lanesOf(chosen: readonly SuiteName[]): readonly Lane[] {
  const narrowed = (batch: Batch): Batch => ({
    ...batch,
    suites: batch.suites.filter((name) => chosen.includes(name)),
  });
  return LANES.map((lane) => lane.map(narrowed).filter(({ suites }) => suites.length > 0)).filter(
    (lane) => lane.length > 0,
  );
}
