import { expect, test } from 'vitest';
import { startingSoon } from '#core/pools/scaling/starting-soon.ts';

const load = { waiting: 30, held: 100, inFlight: new Map([['pool', 4]]) };

test.each([
  ['none while it is paused', { isPaused: true }, 0, [0, 0]],
  ['as many as maxInFlight allows', { maxInFlight: 10 }, 0, [6, 0]],
  ['held tasks too if maxInFlight allows more than wait', { maxInFlight: 50 }, 0, [30, 16]],
  ['ten seconds of a rate', { everyMs: 1_000 }, 0, [11, 0]],
  ['a rate whose next task is minutes away', { everyMs: 600_000 }, 300_000, [0, 0]],
  ['no limit that matters', { maxInFlight: 10_000 }, 0, [30, 100]],
])(
  'autoscaling counts only those tasks of a paused or limited queue that can start soon: %s',
  (_what, rules, nextInMs, [waiting, held]) => {
    expect(startingSoon(load, rules, nextInMs)).toEqual({ ...load, waiting, held });
  },
);
