// A size-limited map from each task of a run (the index of its state slot) to the latest report about it. It has every
// step of the plan, but only the most recent members of maps, so that a wide run does not fill the memory.

/** Maximum number of map members that are remembered. A map may have 100,000. */
const maxMembers = 100;

/** The latest value by state slot. */
export class LatestBySlot<T> {
  readonly #planned: number;
  readonly #values = new Map<number, T>();
  /** State slots of members, in the order of their latest reports. */
  readonly #members = new Set<number>();

  /** `planned` is the number of steps in the plan. Their state slots come first. */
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
