// Configures the simulated worlds in which a pool serves several queues with random weights.
import type { CanvasSize } from '../canvas/random-canvas.ts';
import type { SeededRandom } from '../kernel/seeded-random.ts';
import { extraQueues, defaultQueueName } from '../queue-names.ts';
import type { PoolSwarmConfig } from './pool-config.ts';

/** The part of a world's configuration that these functions read. */
interface BaseConfig {
  readonly workflows: number;
  readonly taskMs: number;
  readonly size: CanvasSize;
  readonly pool?: PoolSwarmConfig | undefined;
}

/** The fraction of the worlds with a pool that have several queues. */
const weightedFraction = 0.15;
/** The fraction of those in which all queues have work for a while. */
const wideFraction = 0.6;

/** The queues of a pool and their weights. */
export function queuesOf({ weights = [1] }: Pick<PoolSwarmConfig, 'weights'>): ReadonlyMap<string, number> {
  const names = [defaultQueueName, ...extraQueues];
  return new Map(weights.map((weight, at) => [names[at] ?? '', weight]));
}

/** In some worlds, gives the pool several queues, each with the tasks of different Workflows. */
export function maybeWithWeights<World extends BaseConfig>(chance: SeededRandom, drawn: World): World {
  if (drawn.pool === undefined || !chance.happens(weightedFraction)) return drawn;
  const weights = Array.from({ length: chance.between(2, 3) }, () => chance.pick([1, 1, 2, 5]));
  weights[chance.between(0, weights.length - 1)] = chance.pick([2, 3, 9]);
  const weighted = withQueueWeights(drawn, weights);
  if (!chance.happens(wideFraction)) return weighted;
  return { ...weighted, taskMs: chance.pick([20, 300]), size: { ...drawn.size, wide: 40 + chance.between(0, 40) } };
}

/** Gives the pool of a world queues with these weights. */
export function withQueueWeights<World extends BaseConfig>(drawn: World, weights: readonly number[]): World {
  const pool = drawn.pool && { ...drawn.pool, weights };
  return { ...drawn, pool, workflows: Math.max(drawn.workflows, weights.length) };
}
