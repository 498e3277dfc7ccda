// Makes the evaluation of large runs incremental. The members of a group, map or chain are evaluated in blocks, and
// the result of a block is reused until one of its state slots (the stored state of each task) changes.
import { enclosingMapOf, type ExpandedMaps } from '../state/expanded-map.ts';
import { slotBytes, type Slots } from '../state/slots.ts';
import type { Readiness } from './readiness.ts';
import type { DueTasks } from './due-tasks.ts';
import type { ElementState, MemberSummary } from './element-state.ts';

/** The result of evaluating a block: adjacent members of one element. */
export interface EvaluatedBlock {
  readonly summary: MemberSummary;
  /** Absent if nothing is due. */
  readonly due?: DueTasks;
  readonly openHandlers: number;
  readonly admission: Readiness;
  readonly isCancelled: boolean;
  readonly abortedStep: number | undefined;
  readonly stopping: number;
  /** How many of its members were allowed to be in progress. */
  readonly permits: number;
  /** The result is valid from this tick on, and before `nextDueTicks`. */
  readonly sinceTicks: number;
  readonly nextDueTicks: number | undefined;
}

/** When the tasks in a range of state slots exceed their limits on waiting or running time. */
export interface BlockDeadlines {
  readonly isCancelled: boolean;
  readonly cancelTicks: number;
  /** Valid from this tick on, and before `againTicks`. */
  readonly sinceTicks: number;
  readonly againTicks: number;
  /** The earliest of these deadlines, or Infinity if no task in the range has one. */
  readonly nextTicks: number;
}

const defaultPageSlots = 256;

/**
 * Caches what was computed from ranges of a run's state slots. The cost of a pass then depends on what changed and what
 * is due, not on the size of the run. An instance belongs to one array of slots, and every write to that array must be
 * reported with `touch`.
 */
export class EvaluationCache {
  /** The number of state slots in a page, the unit in which changes are tracked. The smallest blocks have as many. */
  readonly pageSlots: number;
  /** How many blocks form a larger one. */
  readonly fanOut: number;
  readonly deadlines = new SlotRangeCache<BlockDeadlines>(this);
  /** How many tasks that count towards the run's `maxParallel` are in flight. */
  readonly inFlight = new SlotRangeCache<number>(this);
  #evaluated: SlotRangeCache<EvaluatedBlock>[] = [];
  /** The number of the last change in each page. */
  readonly #touched: number[] = [];
  #changes = 0;
  #states: ElementState[] = [];

  constructor(pageSlots = defaultPageSlots, fanOut = 16) {
    this.pageSlots = pageSlots;
    this.fanOut = fanOut;
  }

  /** The evaluated blocks of one size. Level 0 has the smallest. */
  evaluatedAt(level: number): SlotRangeCache<EvaluatedBlock> {
    return (this.#evaluated[level] ??= new SlotRangeCache(this));
  }

  get changes(): number {
    return this.#changes;
  }

  /**
   * Reports that a state slot was written, or that its map was expanded. The members of a map have their slots
   * elsewhere than the map itself, so this also invalidates the blocks that contain the enclosing maps.
   */
  touch(at: number, maps: ExpandedMaps): void {
    this.#changes += 1;
    this.#touched[this.#pageOf(at)] = this.#changes;
    const enclosingMap = enclosingMapOf(maps, at);
    if (enclosingMap !== undefined) this.touch(enclosingMap, maps);
  }

  /** Whether no state slot from `from` up to, not including, `to` was written after change number `since`. */
  isUntouched(from: number, to: number, since: number): boolean {
    const last = this.#pageOf(to - 1);
    for (let page = this.#pageOf(from); page <= last; page += 1) if ((this.#touched[page] ?? 0) > since) return false;
    return true;
  }

  /**
   * Returns the element states of the last evaluation, by state slot. The caller writes into this array. It grows when
   * maps are expanded, and the caches stay valid. If there are fewer slots than before, the array is replaced and the
   * caches are cleared.
   */
  statesOf(slots: number): ElementState[] {
    if (this.#states.length < slots) this.#states.length = slots;
    if (this.#states.length === slots) return this.#states;
    this.#states = new Array<ElementState>(slots);
    this.#evaluated = [];
    this.inFlight.clear();
    this.deadlines.clear();
    return this.#states;
  }

  #pageOf(at: number): number {
    return Math.floor(at / this.pageSlots);
  }
}

/** Calls `visit` with the range of each page of a run's state slots. Without a cache, all slots are one page. */
export function forEachPage(
  slots: Slots,
  blocks: EvaluationCache | undefined,
  visit: (from: number, to: number) => void,
): void {
  const count = slots.length / slotBytes;
  const size = blocks?.pageSlots ?? count;
  for (let from = 0; from < count; from += size) visit(from, Math.min(count, from + size));
}

/** Tracks which state slots have changed. */
interface SlotChanges {
  /** The number of changes so far. */
  readonly changes: number;
  /** Whether no state slot from `from` up to, not including, `to` was written after change number `since`. */
  isUntouched(from: number, to: number, since: number): boolean;
}

interface CacheEntry<T> {
  readonly value: T;
  readonly to: number;
  readonly madeAt: number;
}

/**
 * A cache of values that were computed from ranges of a run's state slots. An entry is valid until a slot in its range
 * is written. Entries are keyed by the start of their range, which runs from `from` up to, not including, `to`.
 */
class SlotRangeCache<T> {
  readonly #slots: SlotChanges;
  /** Created on first use, because most runs have no wide element. */
  #entries: Map<number, CacheEntry<T>> | undefined;

  constructor(slots: SlotChanges) {
    this.#slots = slots;
  }

  find(from: number, to: number): T | undefined {
    const entry = this.#entries?.get(from);
    if (entry?.to !== to || !this.#slots.isUntouched(from, to, entry.madeAt)) return undefined;
    return entry.value;
  }

  store(from: number, to: number, value: T): void {
    this.#entries ??= new Map();
    this.#entries.set(from, { value, to, madeAt: this.#slots.changes });
  }

  delete(from: number): void {
    this.#entries?.delete(from);
  }

  clear(): void {
    this.#entries = undefined;
  }
}
