import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import {
  allowedUnclaimed,
  publishCapacityOf,
  shareFairly,
  unclaimedOf,
  type BackpressureFacts,
} from '#core/runs/workflow/decide/backpressure.ts';

const idle: BackpressureFacts = { slots: 10, inFlight: 0, recentlyEnded: 0 };

describe('the limit on how many messages of Workflows may wait in a queue', () => {
  const cases: readonly (readonly [string, Partial<BackpressureFacts>, number])[] = [
    ['an idle queue takes one for each slot, two more for each slot, and sixteen', {}, 46],
    ['tasks in flight fill the slots first', { inFlight: 10 }, 36],
    ['tasks beyond the slots count as waiting', { inFlight: 30 }, 16],
    ['none at the limit', { inFlight: 46 }, 0],
    ['none if slots were removed and the limit is exceeded', { slots: 1, inFlight: 46 }, 0],
    ['while no worker is known sixty-four may wait', { slots: undefined }, 64],
    ['for a pool without pods sixty-four may wait', { slots: 0 }, 64],
    ['a hundred if workers ended a hundred within 100 ms', { inFlight: 10, recentlyEnded: 100 }, 100],
    ['unknown workers are inferred from the queue depth', { slots: undefined, inFlight: 64, maxWaiting: 0 }, 64],
    ['messages of other clients do not count', { inFlight: 10, maxWaiting: 9_000 }, 36],
  ];
  test.each(cases)('determines how many more messages the operator may publish: %s', (_name, facts, room) => {
    expect(Math.max(0, publishCapacityOf({ ...idle, ...facts }))).toBe(room);
  });

  test('leaves exactly the allowed number of messages waiting in the queue when it is reached', async () => {
    const facts = fc.record({
      slots: fc.option(fc.nat(1_000), { nil: undefined }),
      inFlight: fc.nat(5_000),
      recentlyEnded: fc.nat(3_000),
      maxWaiting: fc.option(fc.nat(5_000), { nil: undefined }),
    });
    await fc.assert(
      fc.property(facts, (before) => {
        const room = Math.max(0, publishCapacityOf(before));
        const { maxWaiting } = before;
        const after = {
          ...before,
          inFlight: before.inFlight + room,
          maxWaiting: maxWaiting === undefined ? undefined : maxWaiting + room,
        };
        if (room > 0) expect(unclaimedOf(after)).toBe(allowedUnclaimed(after));
        else expect(unclaimedOf(before)).toBeGreaterThanOrEqual(allowedUnclaimed(before));
      }),
    );
  });
});

const claim = (held: number, wanted: number): { held: number; wanted: number } => ({ held, wanted });
const claimsOf = (wanted: readonly number[]): { held: number; wanted: number }[] =>
  wanted.map((each) => claim(0, each));

describe("when workflow runs of equal priority share a queue's capacity", () => {
  test.each<{ what: string; places: number; claims: { held: number; wanted: number }[]; given: number[] }>([
    {
      what: 'the run with no tasks in flight comes first',
      places: 4,
      claims: [claim(40, 9), claim(0, 9)],
      given: [0, 4],
    },
    {
      what: 'the run with fewer tasks is preferred until both have the same number',
      places: 12,
      claims: [claim(6, 9), claim(0, 9)],
      given: [3, 9],
    },
    {
      what: 'capacity that one run does not want goes to the other',
      places: 12,
      claims: [claim(40, 99), claim(0, 2)],
      given: [10, 2],
    },
    {
      what: 'a remainder goes to the next of the runs with the fewest tasks',
      places: 3,
      claims: [claim(5, 9), claim(1, 9), claim(1, 9)],
      given: [0, 2, 1],
    },
  ])('free capacity goes first to the runs with the fewest tasks in flight: $what', ({ places, claims, given }) => {
    expect(shareFairly(places, claims)).toEqual(given);
  });

  const cases: readonly (readonly [string, number, readonly number[], readonly number[]])[] = [
    ['one run alone gets all', 7, [100_000], [7]],
    ['two get the same', 10, [50, 50], [5, 5]],
    ['capacity that one run does not need goes to the other', 10, [100_000, 1], [9, 1]],
    ['the first in turn get the remainder', 5, [9, 9, 9], [2, 2, 1]],
    ['with less capacity than runs, the next in turn get it', 2, [9, 9, 9], [1, 1, 0]],
    ['nobody gets what they do not want', 9, [1, 0, 2], [1, 0, 2]],
    ['no run gets anything if there is no capacity', 0, [3, 3], [0, 0]],
  ];
  test.each(cases)('each run gets a fair share: %s', (_name, places, wanted, given) => {
    expect(shareFairly(places, claimsOf(wanted))).toEqual(given);
  });

  test('no capacity is wasted, no run gets more than it needs, and runs that need more get equal shares', async () => {
    await fc.assert(
      fc.property(fc.nat(500), fc.array(fc.nat(200), { maxLength: 30 }), (places, wanted) => {
        const given = shareFairly(places, claimsOf(wanted));
        const sum = (list: readonly number[]): number => list.reduce((a, b) => a + b, 0);
        expect(sum(given)).toBe(Math.min(places, sum(wanted)));
        const most = Math.max(0, ...given);
        given.forEach((share, at) => {
          expect(share).toBeLessThanOrEqual(wanted[at]!);
          if (share < wanted[at]!) expect(share).toBeGreaterThanOrEqual(most - 1);
        });
      }),
    );
  });
});
