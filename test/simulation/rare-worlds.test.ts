import { expect, test } from 'vitest';
import type { AllowanceName } from '../../tools/simulation/oracle/allowances.ts';
import { runSeed, type SeedOptions } from '../../tools/simulation/runner/run-seed.ts';
import { optionsOf, type WorldKind } from '../../tools/simulation/runner/seed-job.ts';

/** `needs`: the allowance without which the world would break a promise. */
type Kind = WorldKind & Pick<SeedOptions, 'swarm'> & { readonly needs?: AllowanceName };

/**
 * What a world shows that chance seldom draws, its seed, the faults that it needs for that, and its kind if that is not the
 * usual one. `npm run simulate` prints the row for a seed that fails.
 */
const worlds: readonly (readonly [shows: string, seed: number, faults: RegExp, kind?: Kind])[] = [
  ['callbacks that wait in an outbox while Redis loses their run may have the earlier result', 672_483_225, /RunLost/],
  [
    'a leader may show the end that it saw, while a second one runs the lost run again',
    21_548,
    /TwoLeaders.*ValuesLost/,
    { variant: 330, needs: 'EitherEnd' },
  ],
  [
    'a callback may have a result that a second leader then replaces by an earlier one',
    285_320,
    /TwoLeaders.*RedisWiped/,
    { needs: 'RestoredTwice' },
  ],
  [
    'a task that is due may wait for room in its queue, which narrow runs have filled together',
    258_580,
    /^\[\]$/,
    { needs: 'QueueFull' },
  ],
  ['the only operator leads again if it restarts just when a new leader is looked for', 144_480_048, /OperatorCrash/],
  ['idleTimeout runs from a task that was seen only while writes failed', 741_142_283, /ApiThrottles.*ApiConflict/],
  [
    'a run may get a new warning each time that its pool is stuck again',
    234_577,
    /TaskGreedy/,
    { needs: 'StuckAgain' },
  ],
  [
    'a wiped Redis may accept the fence of an old leader',
    7_027_220,
    /RedisWiped/,
    { variant: 74, needs: 'FenceForgotten' },
  ],
  [
    'a callback that was in flight is sent again, though its element then ends otherwise',
    5_002_530,
    /ValuesLost/,
    { needs: 'HandlerStands' },
  ],
  [
    'busy pods that are scaled to zero may requeue messages to a full queue',
    423_552_416,
    /^\[\]$/,
    {
      swarm: ({ pool, ...rest }) => ({
        ...rest,
        pool: pool && { ...pool, pause: undefined, scaledToZero: pool.pause },
      }),
      needs: 'HandedBack',
    },
  ],
  ['tasks that expire at once take no turn from another run', 7_111_399, /^\[\]$/],
  [
    'a death counts if the end of its task was not acknowledged',
    881_090_906,
    /./,
    { pools: true, variant: 8, needs: 'DeathBeforeAck' },
  ],
  [
    'a pod may be asked to stop with a task that it took while the operator stalled',
    20_796,
    /ApiThrottles/,
    { pools: true, variant: 14, needs: 'BusyPodAfterFault' },
  ],
  [
    'a pool may start a pod to find out whether its workers know a task',
    881_093_793,
    /./,
    { pools: true, needs: 'PodForUnknownTask' },
  ],
  [
    'an errback that answers after its run was lost and begun anew has succeeded',
    850,
    /RedisWiped/,
    { forgets: true, variant: 7, needs: 'FailureForgotten' },
  ],
  [
    'a new leader with an old copy of a Workflow calls no errback of a task that status shows as succeeded',
    850,
    /WatchLag.*RedisWiped.*OperatorPause/,
    { forgets: true, variant: 6 },
  ],
  [
    'a leader that wakes up does not hide the end of a canvas behind its progress',
    2_020,
    /OperatorPause.*TwoLeaders/,
    { canvases: true, variant: 9 },
  ],
  [
    'a canvas that had ended may be reported as lost after Redis is wiped',
    2_240,
    /RedisWiped/,
    { canvases: true, needs: 'LostAfterEnd' },
  ],
  ['a task without a key may pass a suspect', 2_815, /TaskGreedy/, { keys: true, needs: 'SuspectsFirst' }],
  ['a task from before a new key may come back first', 1_946, /TaskGreedy/, { keys: true, needs: 'KeyRulesChanged' }],
  [
    'a pod that was just told to take tasks again is not removed by an older reading',
    5_058,
    /DepthsRefused/,
    { keys: true },
  ],
  [
    'a task that outlasts its deleted Workflow delays the next run of the limit, and no status shows its progress',
    316,
    /^\[\]$/,
    { family: 'limitedRuns' },
  ],
  [
    'a retry that a leader learns of by its own write gets no permit while its watch is silent',
    70_236,
    /TwoLeaders.*WatchSilent/,
    { family: 'limitedRuns' },
  ],
];

test.for(worlds)(
  'the simulation finds no invariant violation when it replays a rare case: %s',
  async ([, seed, faults, kind = {}]) => {
    const { violation, struck, findings } = await runSeed(seed, {
      ...optionsOf(kind),
      ...(kind.swarm && { swarm: kind.swarm }),
    });
    expect(JSON.stringify(struck), 'this seed no longer draws its faults').toMatch(faults);
    expect(violation).toBeUndefined();
    if (kind.needs !== undefined)
      expect([...findings.uses.keys()], 'try other variants of this seed').toContain(kind.needs);
  },
);

/** These seeds once failed too, but nothing checks that they still draw the same faults. */
const formerFailures: readonly (readonly [seed: number, kind?: WorldKind])[] = [
  ...[893, 102_791, 6_019_329, 6_021_132, 7_000_587, 7_007_870, 7_011_969].map((seed) => [seed] as const),
  ...[239_190_532, 684_210_020, 684_210_579, 978_633_798].map((seed) => [seed] as const),
  [29, { forgets: true }],
  [881_096_590, { pools: true }],
  [881_098_507, { pools: true }],
];

test.for(formerFailures)(
  'the simulation with seed %i, which once failed, keeps every invariant',
  async ([seed, kind = {}]) => {
    expect((await runSeed(seed, optionsOf(kind))).violation).toBeUndefined();
  },
);
