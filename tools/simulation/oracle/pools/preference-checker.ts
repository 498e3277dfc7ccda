import type { PoolSwarmConfig } from '../../pools/pool-config.ts';
import type { WorldContext } from '../../world-context.ts';
import { anyFault } from '../aftermath.ts';
import type { PoolChecker } from './pool-checker.ts';

/**
 * Checks invariant P30: if two pools serve one queue, the one with the lower `preference` gets pods only for the work
 * that exceeds the capacity of the other.
 */
export class PreferenceChecker {
  readonly #world: WorldContext;
  readonly #swarm: PoolSwarmConfig;
  readonly #poolChecker: PoolChecker;
  /** The name of the less preferred pool. */
  readonly #second: string;
  /** The replicas of each pool, by its name. */
  readonly #replicas = new Map<string, number>();

  constructor(
    world: WorldContext,
    { swarm, judge, second }: { swarm: PoolSwarmConfig; judge: PoolChecker; second: string },
  ) {
    this.#world = world;
    this.#swarm = swarm;
    this.#poolChecker = judge;
    this.#second = second;
  }

  onDeploymentWritten(name: string, is: number): void {
    if (this.#second === '') return;
    const was = this.#replicas.get(name) ?? 0;
    this.#replicas.set(name, is);
    const { minReplicas, maxReplicas, concurrency, tasksPerSlot, edits, pause } = this.#swarm;
    // Pods up to `minReplicas` are started whatever the work is.
    if (is <= Math.max(was, minReplicas)) return;
    const capacity = maxReplicas * concurrency * tasksPerSlot;
    const tasks = this.#poolChecker.maxRecentTasks;
    const isSecond = name === this.#second;
    if (isSecond) this.#world.oracle.coverage.add('Pool', 'Leaves work to the next');
    const why = `though the pool that is preferred can do ${capacity} tasks, and there are ${tasks}`;
    this.#world.oracle.assert(
      'P30',
      !isSecond || tasks > capacity,
      () => `${name} went from ${was} to ${is} pods, ${why}`,
      {
        // The user may have asked for pods, or for fewer in the preferred pool.
        PoolEdited: edits > 0 || pause !== undefined,
        UnevenAfterFault: this.#world.oracle.aftermath.isActive(anyFault),
      },
    );
  }
}
