// The schedule of `npm test`: which suites run in sequence and which in parallel, and with how many files at a time.
// Stages run one after the other.
import type { SuiteName } from './request.mjs';

/**
 * Suites that run in one invocation of Vitest, so that no core waits for the last file of one suite before the next
 * begins.
 */
export type Batch = {
  readonly suites: readonly SuiteName[];
  readonly fileConcurrency: number;
  /** How late the timers of its processes may fire (`tools/cluster/timer-slack.ts`). */
  readonly timerSlackMs?: number;
};

/** Batches that run one after the other. */
export type Lane = readonly Batch[];

/** Lanes that run in parallel. */
export type Stage = readonly Lane[];

/**
 * The first two stages find most bugs, and are CPU-bound. In the third, the suite `servers` uses the time in which the
 * cluster suite waits. In the last, files wait for servers or clocks, so more of them run at once than there are cores.
 * But each file's idle servers and operator use a tenth of a core, so any more than fill the cores only add work.
 * Running among all their processes, the simulation would need 50% more CPU time.
 */
const STAGES: readonly Stage[] = [
  [[{ suites: ['static'], fileConcurrency: 1 }], [{ suites: ['unit'], fileConcurrency: 2 }]],
  [
    [
      { suites: ['golden', 'scenarios', 'conformance', 'end-to-end', 'cli'], fileConcurrency: 3 },
      // Its files use the same two threads, which are fast only once V8 has compiled the engine in them.
      { suites: ['simulation'], fileConcurrency: 1 },
    ],
  ],
  [[{ suites: ['servers'], fileConcurrency: 3 }], [{ suites: ['cluster'], fileConcurrency: 1, timerSlackMs: 2 }]],
  [[{ suites: ['gpu', 'integration'], fileConcurrency: 4, timerSlackMs: 2 }]],
];

/** The stages, reduced to these suites. */
export function stagesOf(chosen: readonly SuiteName[]): readonly Stage[] {
  const narrowed = (lane: Lane): Lane =>
    lane
      .map((batch) => ({ ...batch, suites: batch.suites.filter((name) => chosen.includes(name)) }))
      .filter(({ suites }) => suites.length > 0);
  return STAGES.map((stage) => stage.map(narrowed).filter((lane) => lane.length > 0));
}
