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
    // How many tasks of each class may still be listed. In a wide run, nearly all blocks find the lists full.
    let free: Map<number, number> | undefined;
    for (const [routingClass, count] of other.counts()) {
      if (routingClass !== this.#currentClass) this.#switchTo(routingClass);
      if (this.#count < maxListedDue) (free ??= new Map()).set(routingClass, maxListedDue - this.#count);
      this.#count += count;
    }
    if (free !== undefined) this.#listFrom(other, free);
  }

  /** The number of due tasks, by routing class. */
  counts(): ReadonlyMap<number, number> {
    this.#switchTo(-1);
    return this.#counts;
  }

  #listFrom(other: DueTasks, free: Map<number, number>): void {
    if (other.#counts.size === 1) {
      const [count] = free.values();
      this.slots.push(...other.slots.slice(0, count));
      this.#routingClasses.push(...other.#routingClasses.slice(0, count));
      return;
    }
    for (const [index, slot] of other.slots.entries()) {
      const routingClass = other.#routingClasses[index] ?? -1;
      const remaining = free.get(routingClass) ?? 0;
      if (remaining > 0) this.#list(routingClass, slot);
      free.set(routingClass, remaining - 1);
    }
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
