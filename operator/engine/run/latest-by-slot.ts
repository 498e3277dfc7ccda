// A size-limited map from a run's slots to the latest report about each task. It has every step of the plan, but only
// the most recent members of maps, so that a wide run does not fill the memory.

/** Maximum number of map members that are remembered. A map may have 100,000. */
const maxMembers = 100;

/** The latest value by slot. */
export class LatestBySlot<T> {
  readonly #planned: number;
  readonly #values = new Map<number, T>();
  /** Slots of members, in the order of their latest reports. */
  readonly #members = new Set<number>();

  /** `planned` is the number of steps in the plan. Their slots come first. */
  constructor(planned: number) {
    this.#planned = planned;
  }

  get all(): ReadonlyMap<number, T> {
    return this.#values;
  }

  set(slot: number, value: T): void {
    this.#values.set(slot, value);
    if (slot < this.#planned) return;
    this.#members.delete(slot);
    this.#members.add(slot);
    const [oldest] = this.#members;
    if (this.#members.size <= maxMembers || oldest === undefined) return;
    this.#members.delete(oldest);
    this.#values.delete(oldest);
  }

  clear(): void {
    this.#values.clear();
    this.#members.clear();
  }
}
