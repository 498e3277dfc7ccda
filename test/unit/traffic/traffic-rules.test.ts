import { expect, test } from 'vitest';
import { trafficRulesOf } from '#core/resources/task-queue/traffic-rules-of.ts';
import {
  nextStartAfter,
  parseTrafficRules,
  encodeTrafficRules,
  startsWithin,
} from '#core/queues/traffic/traffic-rules.ts';

const fresh = { inFlight: 0, nextAtMs: 0 };

test.each([
  ['no rule', {}, fresh, Infinity],
  ['paused', { isPaused: true, maxInFlight: 5 }, fresh, 0],
  ['free permits', { maxInFlight: 5 }, { inFlight: 3, nextAtMs: 0 }, 2],
  ['more in flight than allowed, after the limit was lowered', { maxInFlight: 5 }, { inFlight: 9, nextAtMs: 0 }, 0],
  ['a slow rate after a long idle time allows one', { everyMs: 12_000 }, fresh, 1],
  ['a slow rate before its time', { everyMs: 12_000 }, { inFlight: 0, nextAtMs: 1_000_001 }, 0],
  ['a fast rate after a long idle time allows those of 100 ms', { everyMs: 1 }, fresh, 100],
  ['both a rate and maxInFlight', { everyMs: 1, maxInFlight: 4 }, { inFlight: 1, nextAtMs: 0 }, 3],
])(
  "the number of tasks that may start follows the queue's `paused`, `maxInFlight` and `rateLimit`: %s",
  (_what, rules, traffic, count) => {
    expect(startsWithin(rules, traffic, 1_000_000)).toBe(count);
  },
);

test("the number of a queue's tasks that may start in the next ten seconds includes those that its rate limit will allow by then", () => {
  const rules = { everyMs: 12_000 };
  expect(startsWithin(rules, { inFlight: 0, nextAtMs: 1_009_000 }, 1_000_000, 10_000)).toBe(1);
  expect(startsWithin(rules, { inFlight: 0, nextAtMs: 1_011_000 }, 1_000_000, 10_000)).toBe(0);
});

test("a queue's high rate limit holds over time, however many tasks workers take at once", () => {
  const everyMs = 0.25;
  let nextAtMs = 0;
  let taken = 0;
  for (let nowMs = 10_000; nowMs < 11_000; nowMs += 7) {
    const count = startsWithin({ everyMs }, { inFlight: 0, nextAtMs }, nowMs);
    nextAtMs = nextStartAfter(everyMs, { nextAtMs }, nowMs, count);
    taken += count;
  }
  expect(taken).toBeGreaterThan(4_000);
  expect(taken).toBeLessThanOrEqual(4_000 + 400);
});

test("a TaskQueue's `paused`, `maxInFlight` and `rateLimit` are encoded as text for workers, and can be parsed back", () => {
  expect(trafficRulesOf({})).toBeUndefined();
  expect(trafficRulesOf({ paused: false, rateLimit: '0' })).toBeUndefined();
  const rules = trafficRulesOf({ paused: true, maxInFlight: 7, rateLimit: '5/m' });
  expect(rules).toEqual({ isPaused: true, maxInFlight: 7, everyMs: 12_000 });
  expect(encodeTrafficRules(rules!)).toBe('1 7 12000000');
  expect(parseTrafficRules('1 7 12000000')).toEqual(rules);
  expect(encodeTrafficRules({})).toBe('0 0 0');
  // Workers of earlier versions read the first three numbers.
  expect(encodeTrafficRules({ weight: 3 })).toBe('0 0 0 3');
  expect(parseTrafficRules('0 0 0 3')).toMatchObject({ weight: 3 });
});
