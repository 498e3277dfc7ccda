// Collects the tasks that are ready to be published while a run is evaluated, grouped by routing class (same queue and
// priority). All are counted, but only the first of each class are listed, so that the list stays short for a wide run.

/** Maximum number of due tasks listed for each routing class. The others are listed once these have been sent. */
const maxListedDue = 1_000;

/** The due tasks that one evaluation, or one block of it, has found. */
export class DueTasks {
  /** The state slots of the listed tasks, in the order in which they were found. */
  readonly slots: number[] = [];
  /** The routing class of each state slot in `slots`. */
  readonly #routingClasses: number[] = [];
  readonly #counts = new Map<number, number>();
  /**
   * The class that was added last, and its count so far. Kept outside the map, because adjacent tasks mostly have the
   * same class.
   */
  #currentClass = -1;
  #count = 0;

  /** Adds a due task. `routingClass` comes from `routingClassOf`. */
  add(routingClass: number, slot: number): void {
    if (routingClass !== this.#currentClass) this.#switchTo(routingClass);
    this.#count += 1;
    if (this.#count <= maxListedDue) this.#list(routingClass, slot);
  }

  /** Appends what another collector found. */
  addAll(other: DueTasks): void {
    const free = new Map<number, number>();
    const before = this.counts();
    for (const [routingClass, count] of other.counts()) {
      const known = before.get(routingClass) ?? 0;
      this.#counts.set(routingClass, known + count);
      if (known < maxListedDue) free.set(routingClass, maxListedDue - known);
    }
    if (free.size === 0) return;
    for (const [index, slot] of other.slots.entries()) {
      const routingClass = other.#routingClasses[index] ?? -1;
      const remaining = free.get(routingClass) ?? 0;
      if (remaining > 0) this.#list(routingClass, slot);
      free.set(routingClass, remaining - 1);
    }
  }

  /** The number of due tasks, by routing class. */
  counts(): ReadonlyMap<number, number> {
    this.#switchTo(-1);
    return this.#counts;
  }

  #list(routingClass: number, slot: number): void {
    this.slots.push(slot);
    this.#routingClasses.push(routingClass);
  }

  #switchTo(routingClass: number): void {
    if (this.#count > 0) this.#counts.set(this.#currentClass, this.#count);
    this.#currentClass = routingClass;
    this.#count = this.#counts.get(routingClass) ?? 0;
  }
}
