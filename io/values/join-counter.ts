// The interface for joins (such as a chord's header) whose list of results may not fit into a message. Workers add up
// the sizes of the members' results, to decide which go to the value store, and read the parts of a long list from the
// run's state.
import type { JsonText } from '#core/base/json-text.ts';

/** Both methods throw if the run's Redis is unreachable. */
export interface JoinCounter {
  /**
   * Counts the result of a member of a join (`core/celery/values/join-header.ts`). Resolves to the bytes of those that were
   * counted before it. A member that runs again is counted only once.
   */
  count(run: string, key: string, member: string, bytes: number): Promise<number>;
  /** The texts that a run retains in these fields (`core/celery/values/list-parts.ts`); undefined where there is none. */
  readRetained(run: string, fields: readonly string[]): Promise<readonly (JsonText | undefined)[]>;
}
