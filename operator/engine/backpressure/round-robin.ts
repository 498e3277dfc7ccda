// A round-robin order in which a newcomer is served before those that were already served in the current round. So a
// small run never waits for a large run to be served a second time.

/**
 * Serves every member once per round. A round admits at most one newcomer more than there were members when it began.
 * So every round ends, and no number of arrivals can starve an earlier member.
 */
export class RoundRobin<T> {
  /** The members that are still to be served in the current round, in order. */
  #now = new Set<T>();
  #next = new Set<T>();
  #mayStillJoin = 0;

  get size(): number {
    return this.#now.size + this.#next.size;
  }

  /** Adds a member. One that is already here keeps its position. */
  join(member: T): void {
    if (this.#now.has(member) || this.#next.has(member)) return;
    if (this.size === 0) this.#mayStillJoin = 3;
    if (this.#mayStillJoin === 0) this.#next.add(member);
    else {
      this.#mayStillJoin -= 1;
      this.#now.add(member);
    }
  }

  leave(member: T): void {
    if (!this.#now.delete(member)) this.#next.delete(member);
  }

  /** The next members to be served, at most `maxCount`. */
  first(maxCount: number): readonly T[] {
    const found: T[] = [];
    for (const part of [this.#now, this.#next]) {
      for (const member of part) {
        if (found.length >= maxCount) return found;
        found.push(member);
      }
    }
    return found;
  }

  /**
   * Marks a member as served, and moves it to the end. It may have been served in this round already: the round cannot
   * end while a member is skipped because it holds more than the others.
   */
  serve(member: T): void {
    if (this.#now.size === 0) {
      this.#now = this.#next;
      this.#next = new Set();
      this.#mayStillJoin = this.#now.size + 1;
    }
    if (this.#now.delete(member) || this.#next.delete(member)) this.#next.add(member);
  }
}
