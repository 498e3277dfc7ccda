// Collects the tasks that are ready to be published while a run is evaluated, and counts them by routing class (same
// queue and priority). The tasks of a cached block are referred to and not copied, so a pass pays only for those that
// it lists.

/** Maximum number of due tasks listed for each routing class. The others are listed once these have been sent. */
export const maxListedDue = 1_000;

type VisitDue<T = void> = (slot: number, routingClass: number) => T;

/** The due tasks that one evaluation, or one block of it, has found. It must not grow once it has been read. */
export class DueTasks {
  /** State slots and the tasks of blocks, in the order in which they were found. */
  readonly #entries: (number | DueTasks)[] = [];
  /** The routing class of each state slot in `#entries`. */
  readonly #routingClasses: number[] = [];
  readonly #counts = new Map<number, number>();
  /**
   * The class that was added last, and its count so far. Kept outside the map, because adjacent tasks mostly have the
   * same class.
   */
  #currentClass = -1;
  #count = 0;
  #published: ReadonlyMap<number, number> | undefined;
  #inputLengths: ReadonlyMap<number, number> | undefined;

  get size(): number {
    let size = 0;
    for (const count of this.counts().values()) size += count;
    return size;
  }

  /** The state slots of the first `maxListedDue` tasks of each routing class. Computed on each use. */
  get slots(): readonly number[] {
    const slots: number[] = [];
    const listed = new Map<number, number>();
    this.forEach(
      (routingClass) => (listed.get(routingClass) ?? 0) < maxListedDue,
      (slot, routingClass) => {
        slots.push(slot);
        addTo(listed, routingClass, 1);
      },
    );
    return slots;
  }

  /** Adds a due task. `routingClass` comes from `routingClassOf`. */
  add(routingClass: number, slot: number): void {
    if (routingClass !== this.#currentClass) this.#switchTo(routingClass);
    this.#count += 1;
    this.#entries.push(slot);
    this.#routingClasses.push(routingClass);
  }

  /** Appends what another collector found. */
  addAll(other: DueTasks): void {
    this.#switchTo(-1);
    for (const [routingClass, count] of other.counts()) addTo(this.#counts, routingClass, count);
    this.#entries.push(other);
    this.#routingClasses.push(-1);
  }

  /** The number of due tasks, by routing class. */
  counts(): ReadonlyMap<number, number> {
    this.#switchTo(-1);
    return this.#counts;
  }

  /** The tasks that remain due. `published` has the routing class of each published one, by its state slot. */
  without(published: ReadonlyMap<number, number>): DueTasks {
    const rest = new DueTasks();
    if (this.size <= published.size) return rest;
    rest.addAll(this);
    rest.#published = published;
    for (const routingClass of published.values()) addTo(rest.#counts, routingClass, -1);
    return rest;
  }

  /** Visits the tasks of the wanted classes in pre-order. `isWanted` is asked anew for each, so a visit can end a class. */
  forEach(isWanted: (routingClass: number) => boolean, visit: VisitDue): void {
    if (!this.counts().keys().some(isWanted)) return;
    const published = this.#published;
    const visitUnpublished: VisitDue =
      published === undefined ? visit : (slot, routingClass) => published.has(slot) || visit(slot, routingClass);
    for (const [index, entry] of this.#entries.entries()) {
      const routingClass = this.#routingClasses[index] ?? -1;
      if (typeof entry !== 'number') entry.forEach(isWanted, visitUnpublished);
      else if (isWanted(routingClass)) visit(entry, routingClass);
    }
  }

  /** The total length of the tasks' inputs, by routing class. Each block asks `lengthOf` once, and keeps its sums. */
  inputLengths(lengthOf: VisitDue<number>): ReadonlyMap<number, number> {
    if (this.#inputLengths !== undefined) return this.#inputLengths;
    const sums = new Map<number, number>();
    for (const [index, entry] of this.#entries.entries()) {
      const routingClass = this.#routingClasses[index] ?? -1;
      if (typeof entry === 'number') addTo(sums, routingClass, lengthOf(entry, routingClass));
      else for (const [ofBlock, length] of entry.inputLengths(lengthOf)) addTo(sums, ofBlock, length);
    }
    return (this.#inputLengths = sums);
  }

  #switchTo(routingClass: number): void {
    if (this.#count > 0) this.#counts.set(this.#currentClass, this.#count);
    this.#currentClass = routingClass;
    this.#count = this.#counts.get(routingClass) ?? 0;
  }
}

function addTo(sums: Map<number, number>, key: number, amount: number): void {
  sums.set(key, (sums.get(key) ?? 0) + amount);
}
