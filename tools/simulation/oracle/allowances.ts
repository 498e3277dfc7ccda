// Lists the allowances: the named cases in which a checker of the simulation accepts a broken invariant, or skips a
// check. Any other violation is a bug.
import type { InvariantName } from './invariants.ts';

interface Allowance {
  /** The invariants that it may excuse. */
  readonly promises: readonly InvariantName[];
  /**
   * In how many of the fixed worlds it is used, as `npm run simulate -- --from 1 --seeds 5000` prints it. A test fails
   * when that drifts. 0 means that the case is rarer, or needs a field that these worlds lack, such as `cache`.
   */
  readonly worlds: number;
}

/** tools/simulation/allowances.md describes each allowance, and a test compares this list with that page. */
export const allowances = {
  LostAttempt: { promises: ['P2'], worlds: 0 },
  SentAgainFromOutbox: { promises: ['P3', 'P35'], worlds: 21 },
  ContinuedTwice: { promises: ['P35'], worlds: 2 },
  StepPresumedLost: { promises: ['P35'], worlds: 0 },
  ErrbackTwice: { promises: ['P35'], worlds: 0 },
  ErrbackLost: { promises: ['P34'], worlds: 0 },
  GivenUpUnsent: { promises: ['P3'], worlds: 2 },
  WithdrawnTooLate: { promises: ['P6'], worlds: 1 },
  NewRound: { promises: ['P4', 'P5', 'P15', 'P20', 'P33', 'P35', 'P36'], worlds: 268 },
  AfterCancel: { promises: ['P5'], worlds: 69 },
  EndedUnbegun: { promises: ['P1'], worlds: 16 },
  CacheAfterFault: { promises: ['P3', 'P4'], worlds: 0 },

  NoCheckpointLeft: { promises: ['P1'], worlds: 5 },
  SentAgainAfterLoss: { promises: ['P3', 'P35'], worlds: 2 },
  EarlierValues: { promises: ['P4'], worlds: 0 },
  StepStands: { promises: ['P4', 'P5'], worlds: 0 },
  HandlerStands: { promises: ['P4', 'P5'], worlds: 0 },
  FailureForgotten: { promises: ['P2', 'P4'], worlds: 0 },
  ResultGoneAfterCancel: { promises: ['P4'], worlds: 0 },
  ResultOnlyInMemory: { promises: ['P4'], worlds: 2 },
  LostAfterEnd: { promises: ['P4', 'P34'], worlds: 11 },
  CountsForgotten: { promises: ['P15', 'P21', 'P23', 'P24', 'P27', 'P40'], worlds: 212 },
  MembersAgain: { promises: ['P16'], worlds: 0 },
  DeletedUnseen: { promises: ['P16'], worlds: 0 },
  FenceForgotten: { promises: ['P9'], worlds: 0 },
  RestoredTwice: { promises: ['P4', 'P33'], worlds: 0 },
  EitherEnd: { promises: ['P4'], worlds: 0 },
  CanvasLost: { promises: ['P34', 'P36', 'P37'], worlds: 9 },
  RecordLost: { promises: ['P34', 'P36', 'P37'], worlds: 4 },
  RequestForgotten: { promises: ['P34', 'P36', 'P37'], worlds: 0 },
  CanvasAgain: { promises: ['P35'], worlds: 0 },

  QueueFull: { promises: ['P32'], worlds: 152 },
  MaxParallel: { promises: ['P32'], worlds: 124 },
  Suspended: { promises: ['P19', 'P32'], worlds: 51 },
  QueueUnknown: { promises: ['P32'], worlds: 9 },
  SameCall: { promises: ['P32'], worlds: 0 },
  BatchesNoted: { promises: ['P32'], worlds: 0 },
  LateAfterFault: { promises: ['P14', 'P20', 'P22', 'P27', 'P29', 'P32', 'P39', 'P40'], worlds: 1282 },
  EarlyAfterSlowCall: { promises: ['P15'], worlds: 1 },
  UnevenAfterFault: { promises: ['P18', 'P19', 'P28', 'P30'], worlds: 7 },
  HandedBack: { promises: ['P18'], worlds: 0 },
  DrivenBesideWindow: { promises: ['P18'], worlds: 8 },
  DeletedMessages: { promises: ['P18'], worlds: 1 },
  ExpiredAtOnce: { promises: ['P19'], worlds: 0 },
  WritesAfterFault: { promises: ['P11'], worlds: 1 },
  StuckAgain: { promises: ['P11'], worlds: 0 },

  PoolEdited: { promises: ['P7', 'P8', 'P14', 'P28', 'P30'], worlds: 71 },
  BusyPodAfterFault: { promises: ['P7'], worlds: 0 },
  PodForUnknownTask: { promises: ['P28'], worlds: 0 },
  RefusedAfterFault: { promises: ['P26'], worlds: 4 },
  DeathBeforeAck: { promises: ['P23', 'P24'], worlds: 0 },
  DeathUncounted: { promises: ['P23'], worlds: 5 },
  SuspectsFirst: { promises: ['P31', 'P41'], worlds: 16 },
  WeightsUnknown: { promises: ['P31'], worlds: 2 },

  KeyRulesChanged: { promises: ['P40', 'P41', 'P42'], worlds: 0 },
  TakenForDead: { promises: ['P40', 'P41', 'P42'], worlds: 1 },
  PlacesForgotten: { promises: ['P40', 'P41', 'P42'], worlds: 0 },
  RulesForgotten: { promises: ['P27', 'P40'], worlds: 0 },
  CallLost: { promises: ['P43'], worlds: 5 },
  ParkedBesideWindow: { promises: ['P18'], worlds: 0 },

  PodUnwatched: { promises: ['P38'], worlds: 38 },
  TaskUnreported: { promises: ['P38'], worlds: 2 },
} as const satisfies Record<string, Allowance>;

export type AllowanceName = keyof typeof allowances;

export const allowanceNames = Object.keys(allowances) as readonly AllowanceName[];

/** Whether each allowance applies to one check of an invariant. The first one that applies is counted. */
export type Allowed<P extends InvariantName> = {
  readonly [Name in AllowanceName as P extends (typeof allowances)[Name]['promises'][number] ? Name : never]?: boolean;
};
