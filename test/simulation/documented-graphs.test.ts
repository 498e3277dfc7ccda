import { expect, test } from 'vitest';
import { seedsIn } from '../support/vitest/property-seeds.ts';
import { compare } from './documented-graphs/compare.ts';
import { randomSubmissions } from './documented-graphs/random-graph.ts';

const USUAL_SEEDS = 300;

const features = ['batch', 'cache', 'dependsOn', 'maxFailures', 'maxParallel', 'nested map'];
const pairs = features.flatMap((one, n) => features.slice(n + 1).map((other) => `${one} with ${other}`));
const rules = [
  ...['fail fast', 'within a count', 'beyond a count', 'within a share', 'beyond a share', 'held back'],
  ...['hit', 'hit in a second run', 'wait for an equal call', 'entry too old', 'one parent', 'several parents'],
  ...['hits taken out of batches', 'repeated item'],
  ...['BatchMismatch', 'NotAList', 'ConditionFailed', 'retry', 'PassedOver', 'Continued', 'Cancelled', 'Skipped'],
];

const seeds = seedsIn('ARPEGGIO_GRAPH_SEEDS', `1-${USUAL_SEEDS}`);
const timeout = 180_000 + 1000 * seeds.length;

test(
  'randomly generated Workflows with `dependsOn` call the tasks and end in the states that the manual describes',
  { timeout },
  async () => {
    const occurred = new Set<string>();
    for (const seed of seeds) {
      const comparison = await compare(randomSubmissions(seed));
      expect(comparison.differences.slice(0, 12), `ARPEGGIO_GRAPH_SEEDS=${seed}`).toEqual([]);
      for (const rule of comparison.occurred) occurred.add(rule);
    }
    const wanted = seeds.length < USUAL_SEEDS ? [] : [...pairs, ...rules];
    expect(wanted.filter((rule) => !occurred.has(rule))).toEqual([]);
  },
);
