import { expect, test } from 'vitest';
import { comparePools, type OrderedPool } from '#core/pools/scaling/pool-order.ts';

const pool = (name: string, own: Partial<OrderedPool> = {}): OrderedPool => {
  return { name, createdAt: '2026-01-01T00:00:00Z', isFixed: false, queueCount: 1, preference: 0, ...own };
};

test('pools that share a queue get its load in this order: highest preference, fixed size, fewest queues, oldest', () => {
  const pools = [
    pool('cpu', { isFixed: true }),
    pool('b'),
    pool('on-demand', { preference: 10, queueCount: 5 }),
    pool('old', { createdAt: '2025-01-01T00:00:00Z' }),
    pool('spot', { preference: 20 }),
    pool('wide', { queueCount: 2 }),
    pool('a'),
  ];
  const names = pools.toSorted(comparePools).map(({ name }) => name);
  expect(names).toEqual(['spot', 'on-demand', 'cpu', 'old', 'a', 'b', 'wide']);
});
