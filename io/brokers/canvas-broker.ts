import type { DeadLetter } from './broker.ts';
import type { DeclaredAnswer, PoolApps } from './declared-tasks.ts';

/** A message that waits in a queue for canvases. It stays there until it is removed, so that a crash loses nothing. */
export interface WaitingMessage {
  readonly text: string;
  /** Present if the message is too long to be read: its id, or an empty text. `text` is only its start then. */
  readonly oversizedId?: string;
  /** The client has revoked this canvas, so it must not begin. */
  readonly isRevoked?: boolean;
  /** Removes the message, if it is still there. */
  remove(): Promise<void>;
  /** Moves the message to the queue's dead letters, because nobody can read it. */
  bury(why: Pick<DeadLetter, 'reason' | 'message'>): Promise<void>;
}

/** A message that a search has come upon. */
export interface FoundMessage {
  /** Empty if the message is too long to be searched. */
  readonly text: string;
  /** Call it when the message is to be taken. */
  open(): Promise<WaitingMessage>;
}

export interface SearchOrder {
  /** Shows the messages again that were shown before. */
  readonly fromStart: boolean;
  /** If false, nothing more is fetched from the broker. */
  readonly readsOn: boolean;
}

export interface SearchPage {
  /** Empty at the end of the queue. */
  readonly messages: readonly FoundMessage[];
  /** Messages of earlier pages may be gone. Those that are not will be shown again. */
  readonly isAnew: boolean;
  /** The search has ended, because the broker may drop messages that it hands out more often. */
  readonly isWorn?: boolean;
}

/** Waiting messages that are in this process, and the memory that they take. */
export interface HandedOut {
  readonly count: number;
  readonly bytes: number;
}

/** `terminates`: the request also ends tasks that run. */
export type RevokeListener = (ids: readonly string[], terminates: boolean) => void;

/** What the operator needs of a broker for canvases that Celery clients send. Methods throw `BrokerUnavailable`. */
export interface CanvasBroker {
  /** Up to `most` messages, and at most `MOST_CANVASES`: the most urgent, of these the oldest. Empty for an empty queue. */
  oldest(queue: string, most: number): Promise<readonly WaitingMessage[]>;
  /** The next few waiting messages that no call has shown yet. It must not run beside `oldest` for the same queue. */
  search?(queue: string, order: SearchOrder): Promise<SearchPage>;
  /** Only for a broker that shows a message by handing it out. */
  handedOut?(queue: string): HandedOut;
  /** Ends the search, and returns what was handed out. */
  letGo?(queue: string): void;
  /** Calls `ring` once, when the queue may have a message. It is only a hint, and not every broker gives it. */
  onMessage?(queue: string, ring: () => void): void;
  /**
   * Takes canvases with these ids out of the queue, and returns the ids of those. Others that still wait have
   * `isRevoked` when it is their turn. `found` gets the text of each message before it is taken out.
   */
  withdraw(queue: string, ids: ReadonlySet<string>, found?: (text: string) => void): Promise<ReadonlySet<string>>;
  /** Calls `revoked` with the ids of each `revoke` that a Celery client sends to the workers. Rejects if that is forbidden. */
  hearRevokes(revoked: RevokeListener): Promise<void>;
  /** Calls `revoked` with the ids that the workers know to be revoked. Rejects if one of them does not say. */
  revokedBefore(revoked: (ids: readonly string[]) => void): Promise<void>;
  /** How Celery clients send each task, as its workers said at most `maxAgeMs` ago. */
  declaredTasks(maxAgeMs: number, apps: PoolApps): Promise<DeclaredAnswer>;
  close(): void;
}

/** The most messages that are read at once. */
export const MOST_CANVASES = 64;
