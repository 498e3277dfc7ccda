import { expect, test } from 'vitest';
import { relatedPools } from '#core/pools/scaling/related-pools.ts';

const pool = (name: string, ...queueNames: string[]) => ({ name, queues: { queueNames } });
const pools = [
  pool('a', 'one'),
  pool('b', 'three', 'four'),
  pool('c', 'one', 'two'),
  pool('d', 'two', 'three'),
  pool('e', 'five'),
];

test('worker pools are grouped together for autoscaling if they share a queue, directly or through other pools', () => {
  expect(relatedPools(['one'], pools).map(({ name }) => name)).toEqual(['a', 'b', 'c', 'd']);
  expect(relatedPools(['five'], pools).map(({ name }) => name)).toEqual(['e']);
  expect(relatedPools(['six'], pools)).toEqual([]);
});
