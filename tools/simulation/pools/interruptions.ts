import type { SwarmConfig } from '../world-config/swarm-config.ts';

/**
 * Configures a simulated world in which long tasks run in pods that are terminated again and again: by rollouts, node
 * drains, reclaimed spot nodes and preemption.
 */
export function withInterruptions(drawn: SwarmConfig): SwarmConfig {
  const { strengths, pool, size } = drawn;
  strengths.clear();
  strengths.set('PodDrained', 6);
  strengths.set('PodPreempted', 0.3);
  strengths.set('SpotNodeLost', 0.3);
  const busy = { concurrency: 2, tasksPerSlot: 1, minReplicas: 1, maxReplicas: 4, edits: 3, startMs: 500 };
  const undisturbed = { deletes: 0, cancels: 0, suspends: 0, deadlines: 0, retries: 0 };
  return {
    ...drawn,
    ...undisturbed,
    taskMs: 6_000,
    faultsEndMs: 60_000,
    workflows: 1,
    pool: pool && { ...pool, ...busy, limits: undefined, pause: undefined },
    size: { ...size, wide: 12, timers: 0, maps: 0 },
  };
}
