import { expect, test } from 'vitest';
import { withoutEarlyMessages, dueFractionOf } from '#core/pools/scaling/early-messages.ts';

const nowMs = Date.parse('2030-01-01T12:00:00Z');

test.each([
  ['2030-01-01T13:00:00.123456+00:00', 0, 'in an hour'],
  ['2030-01-01T13:00:00+01:00', 1, 'now, in another zone'],
  ['2030-01-01T12:00:05Z', 1, 'due before a pod has started'],
  ['2030-01-01T13:00:00', 1, 'its zone is unknown'],
  ['soonZ', 1, 'unreadable'],
  ['', 1, 'no eta'],
])(
  'autoscaling ignores a queued message only if its eta is clearly far off: the eta %j counts as %d tasks (%s)',
  (eta, share) => {
    expect(dueFractionOf([eta], nowMs)).toBe(share);
  },
);

test.each([
  { shares: { a: 0, b: 0 }, left: [1, 0], why: 'one pod sorts all queues' },
  { shares: { a: 0, b: 0.25 }, left: [0, 26], why: 'the pods for work sort as well' },
  { shares: { b: 0 }, left: [104, 1], why: 'a queue without a sample is work' },
])(
  'messages with a distant eta make autoscaling start just one pod, to take them off their queues: $why (load per queue: $left)',
  ({ shares, left }) => {
    const load = { waiting: 100, held: 0, inFlight: new Map([['pool', 4]]) };
    const loads = withoutEarlyMessages(
      new Map(['a', 'b'].map((queue) => [queue, load])),
      new Map(Object.entries(shares)),
    );
    expect([...loads.values()].map(({ waiting, inFlight }) => waiting + (inFlight.get('pool') ?? 0))).toEqual(left);
  },
);
