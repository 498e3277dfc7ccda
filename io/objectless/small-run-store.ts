import type { ObjectlessRun } from '#core/resources/objectless-run.ts';
import type { Dispatch } from '#core/workflow/state/advance.ts';
import type { SmallState } from './small-state.ts';

/** A live small run as it is stored. Only its state ever changes. */
export interface SmallRecord {
  readonly name: string;
  readonly uid: string;
  /** As `headText` and `specText` write them, without a status. */
  readonly head: string;
  readonly spec: string;
  /** The packed canvas if it hides arguments, and otherwise empty. */
  readonly apart: string;
  /** As `smallStateText` writes it. */
  readonly state: string;
}

export type PushedMessage = Extract<Dispatch, { by: 'Store' }>;

export interface SmallChange extends Pick<SmallRecord, 'name' | 'state'> {
  readonly messages: readonly PushedMessage[];
}

/** A small run that has succeeded. From then on it is stored like any other run. */
export interface SmallEnd {
  /** With its last status. */
  readonly run: ObjectlessRun;
  readonly state: SmallState;
  readonly expiresAtMs: number;
}

/** All that the small runs of a connection write at one time. */
export interface SmallWrite {
  /** The revision that the small runs must have. Undefined for any: a new leader takes them over in this way. */
  readonly from: string | undefined;
  /** The revision afterwards: a text that was never used before. A write that has been made may be repeated. */
  readonly to: string;
  readonly nowMs: number;
  /** New runs, and runs that the store has lost. */
  readonly adds: readonly SmallRecord[];
  readonly changes: readonly SmallChange[];
  readonly ends: readonly SmallEnd[];
  /** The number of due tasks that are held back, for each queue where it has changed. */
  readonly ledger: readonly (readonly [queue: string, held: number])[];
}

/** `Taken`: another run has or had the name, or this one is no small run any more. `Crowded`: another has its 48 bits. */
export type AddVerdict = 'Added' | 'Taken' | 'Crowded';

export type SmallAnswer =
  | { readonly is: 'Written'; readonly adds: readonly AddVerdict[] }
  /** Nothing was written: somebody else has written, or data was lost. */
  | { readonly is: 'Outdated' }
  /** Nothing was written: the queue of a message refuses it, for each of these runs. */
  | { readonly is: 'Unsendable'; readonly names: ReadonlySet<string> };

/** The operator's side of small runs. They have a revision of their own. Methods throw `BrokerUnavailable`. */
export interface SmallRunStore {
  /** Stores runs and sends their messages, all or nothing. */
  writeSmall(write: SmallWrite): Promise<SmallAnswer>;
  /** The names of the live small runs, the oldest first, and the ledger as it was last written. */
  listSmall(): Promise<{ readonly names: readonly string[]; readonly ledger: ReadonlyMap<string, number> }>;
  /** The records for the first of these names, and at least for one. Undefined where no small run has the name. */
  readSmall(names: readonly string[]): Promise<readonly (SmallRecord | undefined)[]>;
}
