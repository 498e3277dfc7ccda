// Counts how often a pool scaled to zero and back up, from the samples that the Celery endurance test takes of its
// size.

/** A pool at one moment. */
export interface PoolSize {
  /** The replicas of its Deployment. A pod that vanishes does not change this number. */
  readonly wanted: number;
  /** The number of its processes, including those of terminating pods. */
  readonly running: number;
}

/** How often a pool that had a pod was scaled to zero, lost its last pod, and got a pod again. */
export function returnsFromZero(sizes: readonly PoolSize[]): number {
  const states = sizes.flatMap(({ wanted, running }) => {
    if (wanted === 0 && running === 0) return ['Zero'];
    return wanted > 0 && running > 0 ? ['Up'] : [];
  });
  const firstUp = states.indexOf('Up');
  return states.filter((state, at) => at > firstUp && state === 'Up' && states[at - 1] === 'Zero').length;
}
