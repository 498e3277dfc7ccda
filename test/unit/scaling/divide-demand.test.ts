import { describe, expect, test } from 'vitest';
import { divideDemand } from '#core/pools/scaling/divide-demand.ts';

function aPool(key: string, capacity: number, ...queues: string[]) {
  return { key, capacity, queues };
}
function aLoad(waiting: number, held = 0, inFlight: Record<string, number> = {}) {
  return { waiting, held, inFlight: new Map(Object.entries(inFlight)) };
}

describe('when autoscaling divides the tasks of shared queues among worker pools, the load', () => {
  test('goes entirely to the only pool, however large it is', () => {
    const shares = divideDemand([aPool('a', 5, 'q')], new Map([['q', aLoad(100, 20)]]));
    expect(shares.get('a')).toEqual({ waiting: 100, held: 20, inFlight: 0 });
  });

  test('goes to the first pool up to its capacity and then to the next', () => {
    const pools = [aPool('a', 5, 'q'), aPool('b', 5, 'q')];
    const shares = divideDemand(pools, new Map([['q', aLoad(4, 9)]]));
    expect(shares.get('a')).toEqual({ waiting: 4, held: 1, inFlight: 0 });
    expect(shares.get('b')).toEqual({ waiting: 0, held: 8, inFlight: 0 });
  });

  test("of running tasks stays with the pool that runs them, and uses up that pool's capacity", () => {
    const pools = [aPool('a', 5, 'q'), aPool('b', 5, 'q')];
    const shares = divideDemand(pools, new Map([['q', aLoad(3, 0, { a: 4, b: 1 })]]));
    expect(shares.get('a')).toEqual({ waiting: 1, held: 0, inFlight: 4 });
    expect(shares.get('b')).toEqual({ waiting: 2, held: 0, inFlight: 1 });
  });

  test('of tasks that run on workers outside any known pool is assigned to just one of the pools', () => {
    const pools = [aPool('a', 5, 'q'), aPool('b', 5, 'q')];
    const shares = divideDemand(pools, new Map([['q', aLoad(0, 0, { '': 3 })]]));
    expect(shares.get('a')?.inFlight).toBe(0);
    expect(shares.get('b')?.inFlight).toBe(3);
  });

  test('adds up over the queues of a pool', () => {
    const pools = [aPool('a', 5, 'q', 'r'), aPool('b', 100, 'r')];
    const shares = divideDemand(
      pools,
      new Map([
        ['q', aLoad(3)],
        ['r', aLoad(10)],
      ]),
    );
    expect(shares.get('a')?.waiting).toBe(5);
    expect(shares.get('b')?.waiting).toBe(8);
  });

  test('is unknown for a pool with a queue of unknown depth, but still known for the other pools', () => {
    const pools = [aPool('a', 5, 'q', 'r'), aPool('b', 5, 'q')];
    const shares = divideDemand(pools, new Map([['q', aLoad(3)]]));
    expect(shares.get('a')).toBeUndefined();
    expect(shares.get('b')?.waiting).toBe(3);
  });

  test("goes to the next pool if the first pool cannot start pods, without cancelling the first pool's pending pods", () => {
    const stuck = { ...aPool('a', 10, 'q'), stuck: { running: 0, requested: 4 } };
    const shares = divideDemand([stuck, aPool('b', 3, 'q')], new Map([['q', aLoad(5, 1)]]));
    expect(shares.get('b')).toEqual({ waiting: 5, held: 1, inFlight: 0 });
    expect(shares.get('a')).toEqual({ waiting: 4, held: 0, inFlight: 0 });
  });

  test('goes to a pool that cannot start more pods only as far as its running pods can serve it', () => {
    const stuck = { ...aPool('a', 10, 'q'), stuck: { running: 2, requested: 2 } };
    const shares = divideDemand([stuck, aPool('b', 3, 'q')], new Map([['q', aLoad(5, 0, { a: 1 })]]));
    expect(shares.get('a')).toEqual({ waiting: 1, held: 0, inFlight: 1 });
    expect(shares.get('b')).toEqual({ waiting: 4, held: 0, inFlight: 0 });
  });

  test("in excess of all pools' capacity goes to the last pool that can still start pods", () => {
    const stuck = { ...aPool('b', 10, 'q'), stuck: { running: 1, requested: 1 } };
    const shares = divideDemand([aPool('a', 3, 'q'), stuck], new Map([['q', aLoad(9)]]));
    expect(shares.get('a')?.waiting).toBe(8);
    expect(shares.get('b')?.waiting).toBe(1);
  });

  test('goes to the last pool when no pool can run pods', () => {
    const stuck = { running: 0, requested: 1 };
    const pools = [
      { ...aPool('a', 3, 'q'), stuck },
      { ...aPool('b', 3, 'q'), stuck },
    ];
    const shares = divideDemand(pools, new Map([['q', aLoad(9)]]));
    expect([shares.get('a')?.waiting, shares.get('b')?.waiting]).toEqual([1, 9]);
  });

  test('is zero for every pool if there is no work, even for a pool that cannot start pods', () => {
    const stuck = { ...aPool('a', 10, 'q'), stuck: { running: 0, requested: 4 } };
    const shares = divideDemand([stuck, aPool('b', 3, 'q')], new Map([['q', aLoad(0)]]));
    expect(shares.get('a')).toEqual({ waiting: 0, held: 0, inFlight: 0 });
  });
});
