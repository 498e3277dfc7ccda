/**
 * Tracks which runs of a TaskQueue at its limit on running canvases have lent their permit (their right to run under
 * that limit) to a child canvas that one of their tasks sent. A run lends to one child at a time, and the child may
 * lend the permit on. So nested canvases finish, and a task that sends a thousand canvases still respects the queue's
 * limit.
 */
export class PermitLoans {
  /** The name of the borrowing run, by the name of the lending run. */
  readonly #loans = new Map<string, string>();

  isFree(lender: string): boolean {
    return !this.#loans.has(lender);
  }

  lend(lender: string, borrower: string): void {
    this.#loans.set(lender, borrower);
  }

  /** Returns a permit to its lender once none of the runs that it was passed on to is running. */
  releaseFinished(isRunning: (name: string) => boolean): void {
    const before = new Map(this.#loans);
    this.#loans.clear();
    for (const [lender, first] of before) {
      let borrower: string | undefined = isRunning(lender) ? first : undefined;
      // Clients choose the ids, so the loans may form a cycle.
      for (let stepsLeft = before.size; borrower !== undefined && !isRunning(borrower); stepsLeft -= 1)
        borrower = stepsLeft > 0 ? before.get(borrower) : undefined;
      if (borrower !== undefined) this.#loans.set(lender, borrower);
    }
  }
}
