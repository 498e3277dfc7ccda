// How callers page through runs without an object, and what they may ask for. Both stores of such runs share these.

/** What a user may ask of a run without an object. */
export const objectlessRequests = ['Workflow', 'Cancel', 'Retry'] as const;
export type ObjectlessRequest = (typeof objectlessRequests)[number];

export interface ShelfMark {
  readonly atMs: number;
  readonly name: string;
}

export function oldestFirst(one: ShelfMark, other: ShelfMark): number {
  return one.atMs - other.atMs || Number(one.name > other.name) - Number(one.name < other.name);
}

export interface ShelfPage {
  /** The last run of the page before. */
  readonly after?: ShelfMark | undefined;
  readonly most: number;
  /** Leaves the small runs out, each of which has to be planned to be listed. Default false. */
  readonly skipsSmall?: boolean;
  /** Leaves out the small runs whose head lacks this text, which is in lower case. Default: none. */
  readonly smallWith?: string | undefined;
}
