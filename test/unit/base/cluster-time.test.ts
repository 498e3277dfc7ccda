import { expect, test } from 'vitest';
import { redisOffsetOf, reportedOffsetOf } from '#core/base/cluster-time.ts';

test.each([
  { why: 'all clocks agree', redis: [-3, 2], operator: 0, api: 400, offset: 0 },
  { why: 'Redis is less than a second off', redis: [900, 901], operator: 0, api: 0, offset: 0 },
  { why: 'Redis is behind', redis: [-90_002, -90_000], operator: 0, api: -400, offset: -90_000 },
  { why: 'Redis is ahead', redis: [285_000, 285_002], operator: 0, api: 400, offset: 285_002 },
  { why: 'only the operator is behind', redis: [0, 1], operator: -90_000, api: -500, offset: 0 },
  { why: 'only the operator is ahead', redis: [0, 1], operator: 90_000, api: 500, offset: 0 },
  { why: 'only the API server is wrong', redis: [0, 1], operator: 0, api: 90_000, offset: 0 },
  { why: 'a slow reply proves nothing', redis: [0, 8_000], operator: -90_000, api: 0, offset: 0 },
  { why: 'the middle one of three clocks counts', redis: [90_000, 90_000], operator: -60_000, api: 0, offset: 90_000 },
  { why: 'two clocks cannot decide', redis: [90_000, 90_000], operator: 0, api: undefined, offset: 0 },
] as const)(
  "the operator estimates that Redis's clock is off by $offset ms when $why",
  ({ redis, operator, api, offset }) => {
    expect(redisOffsetOf({ redisMs: redis, operatorMs: operator, apiServerMs: api })).toBe(offset);
  },
);

test.each([
  { offsetMs: 5_000, shown: 90, reported: undefined },
  { offsetMs: -5_600, shown: undefined, reported: -6 },
  { offsetMs: 91_400, shown: 90, reported: 90 },
  { offsetMs: 94_000, shown: 90, reported: 94 },
])(
  'a clock offset is reported in seconds, ignoring small changes: $offsetMs ms, last reported as $shown, is reported as $reported',
  ({ offsetMs, shown, reported }) => {
    expect(reportedOffsetOf(offsetMs, shown)).toBe(reported);
  },
);
