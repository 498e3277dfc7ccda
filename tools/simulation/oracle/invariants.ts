/**
 * The invariants of docs/contribute/simulation.md, each with the minimum percentage of worlds in which it must be
 * checked. A check counts only if no allowance could have excused it, so a checker that becomes lenient falls below its
 * minimum. Each minimum is somewhat below the value in the fixed worlds, because worlds shift when the operator
 * changes.
 */
export const minCheckedPercent = {
  P1: 93,
  P2: 91,
  P3: 86,
  P4: 89,
  P5: 83,
  P6: 11,
  P7: 2.5,
  P8: 10,
  P9: 92,
  P10: 99,
  P11: 93,
  P12: 98,
  P13: 99,
  P14: 11,
  P15: 71,
  P16: 17,
  P17: 1,
  P18: 29,
  P19: 0.5,
  P20: 0.5,
  P21: 81,
  P22: 1,
  P23: 1.5,
  P24: 2.4,
  P25: 0.6,
  P26: 0.3,
  P27: 1.7,
  P28: 2,
  P29: 0.06,
  P30: 0.01,
  P31: 0.9,
  P32: 29,
  P33: 0.01,
  P34: 4,
  P35: 4,
  P36: 2,
  P37: 4,
  P38: 1.9,
  P39: 25,
  P40: 0.5,
  P41: 0.75,
  P42: 0.35,
  P43: 0.9,
} as const;

export type InvariantName = keyof typeof minCheckedPercent;

export const invariantNames = Object.keys(minCheckedPercent) as readonly InvariantName[];

/** The invariants of `perKey` and `unique`. */
export const keyedQueueInvariants: ReadonlySet<InvariantName> = new Set(['P40', 'P41', 'P42', 'P43']);

/** The invariants of canvases that a Celery client sends. */
export const sentCanvasInvariants: ReadonlySet<InvariantName> = new Set(['P34', 'P35', 'P36', 'P37']);
