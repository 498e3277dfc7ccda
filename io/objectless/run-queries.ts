// Pagination and request types for CanvasRuns (runs of sent canvases that have no Workflow object), shared by the
// stores in Redis and in memory.

/** What a user may request for a CanvasRun. `Workflow` promotes it to a Workflow object. */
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
  /** The last run of the previous page. */
  readonly after?: ShelfMark | undefined;
  readonly most: number;
  /** Omits legacy small runs, each of which has to be planned to be listed. Default false. */
  readonly skipsSmall?: boolean;
  /** Omits the legacy small runs whose head lacks this lower-case text. Default: none is omitted. */
  readonly smallWith?: string | undefined;
}
