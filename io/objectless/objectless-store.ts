import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { RecordStore } from '../sent-canvases/record-store.ts';
import type { ObjectlessRequest, ShelfPage } from './run-queries.ts';
import type { ReleasedSmallStore } from './released-small-runs.ts';

/** `Failed` has every end but success. */
export const shelves = ['Live', 'Succeeded', 'Failed'] as const;
export type Shelf = (typeof shelves)[number];

export interface Asked {
  readonly name: string;
  readonly request: ObjectlessRequest;
}

export interface ShelvedRun {
  /** When it came to its shelf, in milliseconds since 1970. */
  readonly atMs: number;
  /** Its spec has only the keys that may change. */
  readonly run: ObjectlessRun;
}

/** The runs without an object that came through one connection of one namespace. Methods throw `BrokerUnavailable`. */
export interface ObjectlessReader {
  /** The latest first. Of those that came at the same moment, the greater name is the first. */
  list(shelf: Shelf, page: ShelfPage): Promise<readonly ShelvedRun[]>;
  counts(): Promise<Readonly<Record<Shelf, number>>>;
  read(name: string): Promise<ObjectlessRun | undefined>;
  /** The canvas of a run, if it is too large for an object. It stays when the run gets its Workflow. */
  apart(uid: string): Promise<string | undefined>;
  /** Leaves a request for the operator. False if there is no such run. */
  ask(name: string, request: ObjectlessRequest): Promise<boolean>;
}

export type ObjectlessWrite =
  /** Refused if a run or a record has the name, or if one of the last `rememberedNames` runs had it within `rememberedMs`. */
  | { readonly is: 'Add'; readonly run: ObjectlessRun; readonly apart?: string | undefined }
  /** Makes a run live, whatever the store has of it. */
  | { readonly is: 'Restore'; readonly run: ObjectlessRun }
  /** Replaces the record of a worker-driven run, which refuses all claims from then on. Refused if there is none. */
  | { readonly is: 'Adopt'; readonly run: ObjectlessRun; readonly apart?: string | undefined }
  /** Makes a live run of a small run of 0.4.0. Refused unless that has this state. */
  | { readonly is: 'TakeOver'; readonly run: ObjectlessRun; readonly state: string }
  /** Replaces what may change of a live run. */
  | { readonly is: 'Change'; readonly run: ObjectlessRun }
  /** Moves a run to the shelf for its end. */
  | { readonly is: 'End'; readonly run: ObjectlessRun; readonly expiresAtMs: number }
  /** Its name is free at once. */
  | { readonly is: 'Remove'; readonly name: string }
  | ({ readonly is: 'Answer' } & Asked);

export interface ObjectlessChange {
  /** The revision that the store must have. It is empty in a store that was never written. */
  readonly from: string;
  /** The revision afterwards: a text that was never used before. */
  readonly to: string;
  readonly nowMs: number;
  readonly writes: readonly ObjectlessWrite[];
}

/**
 * A message stays in its queue until its run is stored, so it may be read again when the run has ended and is gone. Its
 * name is remembered for that.
 */
export const rememberedNames = 10_000;
export const rememberedMs = 24 * 3_600_000;

export interface ShelfBounds {
  readonly nowMs: number;
  readonly succeeded: number;
  readonly failed: number;
  /** Of the texts of all runs together. Live runs count, and are never dropped. */
  readonly bytes: number;
}

/** So many runs are dropped in one call, so that Redis is not held up. */
export const droppedAtOnce = 500;

/** So many of the ended runs that are owed a Workflow are named at one look. */
export const owedAtOnce = 50;

export interface ShelfLook {
  readonly revision: string;
  /** Whether there are records of worker-driven runs, and small runs of 0.4.0. */
  readonly hasRecords: boolean;
  readonly hasReleased: boolean;
  /** Some of the open requests. */
  readonly asked: readonly Asked[];
  /** The names of the oldest ended runs that are owed a Workflow. */
  readonly owed: readonly string[];
}

/** The operator's side. Only one operator writes: each change names the revision on which it builds. */
export interface ObjectlessStore extends ObjectlessReader {
  readonly records: RecordStore;
  /** Absent in a store that no release has written. */
  readonly released?: ReleasedSmallStore;
  /** Tells the stores of two namespaces apart that have had the same name. */
  readonly namespaceUid?: string;
  /** The live runs of the engine, the oldest first. If the store changes meanwhile, the revision is outdated. */
  load(): Promise<{ readonly revision: string; readonly runs: readonly ObjectlessRun[] }>;
  /** Makes all writes in their order, or none. Gives the indexes of the refused ones. */
  write(change: ObjectlessChange): Promise<{ readonly refused: readonly number[] } | 'Outdated'>;
  look(): Promise<ShelfLook>;
  /** Drops the oldest ended runs beyond the bounds, and expired ones, with their tasks. Gives their number. */
  trim(bounds: ShelfBounds): Promise<number>;
  /** The UIDs of all runs, live or ended. */
  uids(): Promise<readonly string[]>;
  /** The UIDs of the runs whose canvas is kept apart. */
  apartUids(): Promise<readonly string[]>;
  removeApart(uid: string): Promise<void>;
}

export function endShelfOf({ status }: ObjectlessRun): Shelf {
  return status?.state === 'Succeeded' ? 'Succeeded' : 'Failed';
}
