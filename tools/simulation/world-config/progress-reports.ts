// Configures the simulated worlds in which tasks run for about a minute and report their progress.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { SwarmConfig } from './swarm-config.ts';

/** The fraction of unrestricted worlds that have such tasks. */
const reportingFraction = 0.02;
/** The fraction of those that have no faults. */
const faultFreeFraction = 0.7;

/** Gives a few worlds such tasks. */
export function maybeWithProgressReports(chance: SeededRandom, drawn: SwarmConfig): SwarmConfig {
  if (!chance.happens(reportingFraction)) return drawn;
  if (chance.happens(faultFreeFraction)) drawn.strengths.clear();
  return withProgressReports(drawn);
}

/** Gives a world such tasks: only a few, with a worker for each, so that none waits for minutes. */
export function withProgressReports(drawn: SwarmConfig): SwarmConfig {
  const { size } = drawn;
  const few = { tasks: Math.min(size.tasks, 4), width: Math.min(size.width, 3), maps: 0, wide: 0 };
  const undisturbed = { deletes: 0, cancels: 0, suspends: 0, retries: 0, deadlines: 0, queueComesLate: false };
  return {
    ...drawn,
    ...undisturbed,
    reports: true,
    reportsStarted: true,
    showResults: true,
    taskMs: 40_000,
    prefetch: 1,
    workers: 4,
    workflows: 1,
    pool: undefined,
    escalation: undefined,
    crowd: undefined,
    size: { ...size, ...few, bounds: 0, timers: 0, escalated: 0 },
  };
}
