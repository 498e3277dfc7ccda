// Draws the configuration of a simulated world in which several operators partition the namespaces among them: when
// they start, when they are rolled out, and which namespaces exist.
import type { SeededRandom } from '../kernel/seeded-random.ts';

export interface PartitionConfig {
  /** When each operator starts. The first starts at 0. */
  readonly startsAtMs: readonly number[];
  /** When a rollout replaces the oldest operator. */
  readonly rolloutsAtMs: readonly number[];
  /** If set, when an operator of a released version without partitioning starts and stops. */
  readonly released?: { readonly fromMs: number; readonly toMs: number };
  /** Namespaces that have objects and no runs. Their names decide whether the one with the runs moves first. */
  readonly neighbours: readonly string[];
  readonly busy: readonly string[];
}

interface BaseConfig {
  readonly taskMs: number;
  readonly faultsEndMs: number;
  readonly pool?: unknown;
}

/** Keeps the faults, workers and servers of a world, and gives it this number of partitioning operators. */
export function withPartitions<Config extends BaseConfig>(
  chance: SeededRandom,
  drawn: Config,
  operators: number,
): Config {
  // Log-uniform, like the times of scheduled faults.
  const sometime = (): number => Math.round(5 * (drawn.faultsEndMs / 5) ** chance.next());
  const hasReleased = chance.happens(0.4);
  const fromMs = chance.pick([0, sometime()]);
  const division: PartitionConfig = {
    startsAtMs: Array.from({ length: operators }, (_, at) => (at === 0 || chance.happens(0.5) ? 0 : sometime())),
    rolloutsAtMs: Array.from({ length: chance.pick([0, 1, operators]) }, sometime),
    ...(hasReleased ? { released: { fromMs, toMs: fromMs + sometime() } } : {}),
    neighbours: Array.from({ length: chance.between(1, 7) }, (_, at) => `${chance.pick(['a', 'z', 'z'])}-${at}`),
    busy: chance.happens(0.2) ? ['team'] : [],
  };
  // Namespaces are rebalanced ten seconds after an operator has joined. Runs with slow tasks are still live then.
  const taskMs = drawn.pool === undefined && chance.happens(0.5) ? Math.max(3_000, drawn.taskMs) : drawn.taskMs;
  return { ...drawn, division, taskMs, operators: 0, hasLease: true };
}
