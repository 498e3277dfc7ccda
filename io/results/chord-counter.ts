// The interface with which workers count the finished members of a native Celery chord, one that Celery's own protocol
// drives rather than the engine. The worker of the last member publishes the chord's body.

/** Implemented in Redis, with Celery's keys, and in memory. */
export interface ChordCounter {
  /**
   * Stores how many members a chord will have. `nesting` is a Celery result tuple that says how their results are
   * nested.
   */
  expect(groupId: string, members: number, nesting?: string): Promise<void>;
  /**
   * Reports a finished member. Resolves to a token if this was the last member: this worker then has to publish the
   * body. With `takesOver` it waits while another worker publishes the body, and gets the token if that one has died.
   */
  report(
    part: { groupId: string; taskId: string; index: number | null; entry: string },
    options?: { takesOver: boolean },
  ): Promise<string | undefined>;
  /** The reports of all members, in order. Needs the token from `report`. */
  entries(groupId: string, token: string): Promise<readonly string[]>;
  /** How the results are nested, as a result tuple. Undefined if they are not. */
  nesting(groupId: string): Promise<string | undefined>;
  /** Marks the chord as finished. Call it after the body is published. */
  finish(groupId: string, token: string): Promise<void>;
}
