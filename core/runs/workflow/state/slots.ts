// The binary format of a run's state. Each task has a state slot of 8 bytes in one Redis string, with its state, flags,
// attempt number and a timestamp. This file reads and writes slots, and defines the run's clock.

/**
 * The state of one planned task, as one byte in Redis. The numbers must never change, because live runs have them.
 * From 16 on, the task has ended.
 *
 *   Waiting ──due──▶ Published ──STARTED seen──▶ Running | Retrying ──▶ Succeeded | Failed | Continued | Lost
 *    │ │ ▲              ▲                           │  │
 *    │ │ └──────────────┼── lost with its worker, attempt + 1
 *    │ └─ not due yet ─▶ Scheduled ◀── failed, retries left, attempt + 1
 *    │
 *    └─ `when` is false ─▶ PassedOver             cancelled, at any time ─▶ Cancelled
 *
 * `Retrying`: a worker reported RETRY and sent the same message again. `Continued`: failed with `onFailure: Continue`.
 *
 * A step that will never run, because something before it failed, stays `Waiting`: that it is skipped follows from the
 * other slots and is not stored. A composite has a slot too, which is used only if the element ends before it began
 * or aborts (`aborted.ts`). A wait is Scheduled from when it becomes due until it ends. `passes.ts` explains loops.
 */
export const slotStates = {
  Waiting: 0,
  Published: 2,
  Running: 3,
  Scheduled: 4,
  Retrying: 5,
  Succeeded: 16,
  PassedOver: 17,
  Failed: 18,
  Continued: 19,
  Cancelled: 20,
  Lost: 21,
} as const;

export type SlotState = keyof typeof slotStates;

export interface Slot {
  readonly state: SlotState;
  /** How often an attempt was lost with its worker, at most 15. The task's own failures are counted separately. */
  readonly lost: number;
  /**
   * The attempt is sent inside a carrier (`core/celery/carrier.ts`), which changes how its result is interpreted. For a
   * wait with `keepSignal`: it failed by its signal, and not by its limit.
   */
  readonly carried: boolean;
  /** The message of the task's first attempt has the client id. Later attempts keep the flag. */
  readonly given?: true;
  /** The task succeeded without running: the cache had its result. */
  readonly cached?: true;
  /** With `cached`: the result came from a different image than the one that would have run the task. */
  readonly ofOtherImage?: true;
  readonly attempt: number;
  /**
   * When the state was entered, in ticks since the run began. While Scheduled, it is when the task is due. While
   * Published, it is when the task became due, if its time limits count from then.
   */
  readonly atTicks: number;
}

/** The unit of a run's clock. Slots hold 32 bits of it, which is 497 days. */
export const tickMs = 10;
export const maxTicks = 0xffffffff;
export const maxRunDays = Math.floor((maxTicks * tickMs) / 86_400_000);

/** Whole ticks from the beginning of the run to `ms`. Never below 0 or above `maxTicks`. */
export function ticksSince(begunAtMs: number, ms: number): number {
  return Math.min(maxTicks, Math.max(0, Math.floor((ms - begunAtMs) / tickMs)));
}

/** The first tick at or after `ms`: when something that waits for this moment is due. */
export function dueTicks(begunAtMs: number, ms: number): number {
  return Math.min(maxTicks, Math.max(0, Math.ceil((ms - begunAtMs) / tickMs)));
}

/** A moment on a run's own clock. */
export interface Moment {
  /** Whole ticks since the run began. */
  readonly nowTicks: number;
  /** Milliseconds that may have passed since the last whole tick. Default 0. */
  readonly msSince?: number;
}

/** The first tick at which a wait of `waitMs` that begins now is over. A timer may fire late, but never early. */
export function ticksAfter({ nowTicks, msSince = 0 }: Moment, waitMs: number): number {
  return Math.min(maxTicks, nowTicks + Math.ceil((msSince + waitMs) / tickMs));
}

/**
 * Bytes of a slot, big-endian: state (8 bits), flags (8 bits: the low nibble is `lost`, 0x10 is `carried`, 0x20 is
 * `given`, 0x40 is `cached`, 0x80 is `ofOtherImage`), attempt (16 bits), time (32 bits).
 */
export const slotBytes = 8;

const carriedFlag = 0x10;
const clientIdFlag = 0x20;
export const cachedFlag = 0x40;
const otherImageFlag = 0x80;

/** State names by number. An array, because this lookup is on the hot path of every evaluation. */
const stateNames: readonly (SlotState | undefined)[] = Array.from({ length: 256 }, (_, code) =>
  (Object.keys(slotStates) as SlotState[]).find((name) => slotStates[name] === code),
);

/** The slots of one run, 8 bytes each. Slots beyond the end of the array are zero, as in Redis. */
export type Slots = Uint8Array;

export function readSlot(slots: Slots, index: number): Slot {
  const at = index * slotBytes;
  const flags = slots[at + 1] ?? 0;
  const slot = {
    state: slotStateAt(slots, index),
    lost: flags & 0x0f,
    carried: (flags & carriedFlag) !== 0,
    attempt: wordAt(slots, at + 2),
    atTicks: ticksAt(slots, index),
  };
  if ((flags & (clientIdFlag | cachedFlag)) === 0) return slot;
  const withClientId: Slot = (flags & clientIdFlag) === 0 ? slot : { ...slot, given: true };
  if (isOfOtherImageAt(slots, index)) return { ...withClientId, cached: true, ofOtherImage: true };
  return isCachedAt(slots, index) ? { ...withClientId, cached: true } : withClientId;
}

export function isOfOtherImageAt(slots: Slots, index: number): boolean {
  return ((slots[index * slotBytes + 1] ?? 0) & otherImageFlag) !== 0;
}

export function isCachedAt(slots: Slots, index: number): boolean {
  return ((slots[index * slotBytes + 1] ?? 0) & cachedFlag) !== 0;
}

/** How many earlier attempts of the task failed. Attempts that were lost with their worker do not count. */
export function retriesAt(slots: Slots, index: number): number {
  const at = index * slotBytes;
  return (slots[at + 2] ?? 0) * 256 + (slots[at + 3] ?? 0) - ((slots[at + 1] ?? 0) & 0x0f);
}

export function ticksAt(slots: Slots, index: number): number {
  const at = index * slotBytes + 4;
  return wordAt(slots, at) * 0x10000 + wordAt(slots, at + 2);
}

function wordAt(slots: Slots, at: number): number {
  return (slots[at] ?? 0) * 256 + (slots[at + 1] ?? 0);
}

/** Throws RangeError for a state that this version does not know, because a newer version wrote it. */
export function slotStateAt(slots: Slots, index: number): SlotState {
  const code = slots[index * slotBytes] ?? 0;
  const name = stateNames[code];
  if (name === undefined) throw new RangeError(`slot ${index}: state ${code} is not known to this version`);
  return name;
}

/** The eight bytes of a slot as two 32-bit numbers. */
export type SlotWords = readonly [high: number, low: number];

export function slotWords({ state, lost, carried, given, cached, ofOtherImage, attempt, atTicks }: Slot): SlotWords {
  const ofCache = (cached ? cachedFlag : 0) | (ofOtherImage ? otherImageFlag : 0);
  const flags = (lost & 0x0f) | (carried ? carriedFlag : 0) | (given ? clientIdFlag : 0) | ofCache;
  return [((slotStates[state] << 24) | (flags << 16) | (attempt & 0xffff)) >>> 0, atTicks >>> 0];
}

export function encodeSlot(slot: Slot): Uint8Array {
  const bytes = new Uint8Array(slotBytes);
  writeSlot(bytes, 0, slot);
  return bytes;
}

/** Replaces one slot in place. Throws RangeError if it lies beyond the end of the array. */
export function writeSlot(slots: Slots, index: number, slot: Slot): void {
  const at = index * slotBytes;
  if (at + slotBytes > slots.length) throw new RangeError(`slot ${index} is out of range for this run`);
  const [high, low] = slotWords(slot);
  for (let byte = 0; byte < 4; byte += 1) {
    // `Uint8Array` keeps only the low eight bits of each value.
    slots[at + byte] = high >>> (24 - byte * 8);
    slots[at + 4 + byte] = low >>> (24 - byte * 8);
  }
}

/** A copy of the slots with the given ones replaced. It grows if needed. */
export function withSlots(slots: Slots, changes: Iterable<readonly [index: number, slot: Slot]>): Slots {
  const list = [...changes];
  const size = list.reduce((max, [index]) => Math.max(max, (index + 1) * slotBytes), slots.length);
  const next = new Uint8Array(size);
  next.set(slots);
  for (const [index, slot] of list) next.set(encodeSlot(slot), index * slotBytes);
  return next;
}

/** The slot of a step that sends no message, and so has no attempts and no flags. */
export function plainSlot(state: SlotState, atTicks: number): Slot {
  return { state, lost: 0, carried: false, attempt: 0, atTicks };
}

export function hasEnded(state: SlotState): boolean {
  return slotStates[state] >= 16;
}

/** Whether the task is in a queue, at a worker, or on its way there. */
export function isInFlight(state: SlotState): boolean {
  return state === 'Published' || state === 'Running' || state === 'Retrying';
}
