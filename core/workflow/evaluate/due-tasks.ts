// Collects the tasks that are ready to be published while a run is evaluated, grouped by routing class (same queue and
// priority). All are counted, but only the first of each class are listed, so that the list stays short for a wide run.

/** Maximum number of due tasks listed for each routing class. The others are listed once these have been sent. */
const maxListedDue = 1_000;

/** The due tasks that one evaluation, or one block of it, has found. */
export class DueTasks {
  /** The slots of the listed tasks, in the order in which they were found. */
  readonly slots: number[] = [];
  /** The routing class of each slot in `slots`. */
  readonly #ways: number[] = [];
  readonly #counts = new Map<number, number>();
  /**
   * The class that was added last, and its count so far. Kept outside the map, because adjacent tasks mostly have the
   * same class.
   */
  #way = -1;
  #count = 0;

  /** Adds a due task. `routingClass` comes from `routingClassOf`. */
  add(way: number, slot: number): void {
    if (way !== this.#way) this.#switchTo(way);
    this.#count += 1;
    if (this.#count <= maxListedDue) this.#name(way, slot);
  }

  /** Appends what another collector found. */
  addAll(other: DueTasks): void {
    const free = new Map<number, number>();
    const before = this.counts();
    for (const [way, count] of other.counts()) {
      const known = before.get(way) ?? 0;
      this.#counts.set(way, known + count);
      if (known < maxListedDue) free.set(way, maxListedDue - known);
    }
    if (free.size === 0) return;
    for (const [index, slot] of other.slots.entries()) {
      const way = other.#ways[index] ?? -1;
      const left = free.get(way) ?? 0;
      if (left > 0) this.#name(way, slot);
      free.set(way, left - 1);
    }
  }

  /** The number of due tasks, by routing class. */
  counts(): ReadonlyMap<number, number> {
    this.#switchTo(-1);
    return this.#counts;
  }

  #name(way: number, slot: number): void {
    this.slots.push(slot);
    this.#ways.push(way);
  }

  #switchTo(way: number): void {
    if (this.#count > 0) this.#counts.set(this.#way, this.#count);
    this.#way = way;
    this.#count = this.#counts.get(way) ?? 0;
  }
}
