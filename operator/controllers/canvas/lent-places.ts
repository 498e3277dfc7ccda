/**
 * Each running run of a full queue lends its place to one canvas at a time that its tasks have sent. That one may lend
 * it on. So nested canvases end, and a task that sends a thousand still keeps to the bound.
 */
export class LentPlaces {
  /** The name of the borrower, by that of the lender. */
  readonly #loans = new Map<string, string>();

  isFree(lender: string): boolean {
    return !this.#loans.has(lender);
  }

  lend(lender: string, borrower: string): void {
    this.#loans.set(lender, borrower);
  }

  /** A place comes back when no run that it was lent on to runs any more. */
  collect(isRunning: (name: string) => boolean): void {
    const before = new Map(this.#loans);
    this.#loans.clear();
    for (const [lender, first] of before) {
      let borrower: string | undefined = isRunning(lender) ? first : undefined;
      // Clients choose the ids, so the loans may form a ring.
      for (let left = before.size; borrower !== undefined && !isRunning(borrower); left -= 1)
        borrower = left > 0 ? before.get(borrower) : undefined;
      if (borrower !== undefined) this.#loans.set(lender, borrower);
    }
  }
}
