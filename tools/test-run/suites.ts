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

/** Lanes that run side by side. */
export type Stage = readonly Lane[];

/**
 * In the first stage, what only computes uses the time in which the cluster waits. The fast suites, which find most
 * faults, come first in their lane. In the second, files wait for servers or clocks, so many of them run at once. Among
 * all their processes the simulation needs 50% more processor time.
 */
const STAGES: readonly Stage[] = [
  [
    [
      { suites: ['static'], filesAtOnce: 1 },
      { suites: ['unit', 'golden', 'scenarios'], filesAtOnce: 2 },
      // Its files use the same two threads, which are fast only once V8 has compiled the engine in them.
      { suites: ['simulation'], filesAtOnce: 1 },
    ],
    [{ suites: ['cluster'], filesAtOnce: 1 }],
  ],
  [[{ suites: ['conformance', 'integration'], filesAtOnce: 6 }]],
];

/** The stages, with nothing in them but these suites. */
export function stagesOf(chosen: readonly SuiteName[]): readonly Stage[] {
  const narrowed = (lane: Lane): Lane =>
    lane
      .map((batch) => ({ ...batch, suites: batch.suites.filter((name) => chosen.includes(name)) }))
      .filter(({ suites }) => suites.length > 0);
  return STAGES.map((stage) => stage.map(narrowed).filter((lane) => lane.length > 0));
}
