// Remembers the task ids that were recently revoked in a namespace, as Celery's workers do, so that the engine can stop
// the tasks to which a client gave these ids.
import { Listeners } from '#core/base/listeners.ts';
import { decodeTaskId } from '#core/base/task-id.ts';
import { engineFailure } from '#core/runs/workflow/state/failure.ts';

export const revokedFailure = engineFailure('Cancelled', 'a Celery client revoked the task');

/** The maximum number of remembered ids. Celery's workers have this limit too. */
const maxRevokes = 50_000;

/**
 * A canvas that begins later than this after a revoke may use the id again. Celery's workers remember a revoke for the
 * same time.
 */
export const revokeTtlMs = 3 * 3_600_000;

export interface Revoke {
  /** When the revoke was received. 0 for a revoke that only the workers remember. */
  readonly atMs: number;
  /** When the workers reported a revoke that only they remember. */
  readonly heardAtMs?: number;
  /** Whether running tasks are to be terminated too. */
  readonly terminates: boolean;
}

/** A size-limited set of revoked ids, with listeners. */
export class RevokedIds {
  readonly #revokes = new Map<string, Revoke & { readonly isOfEngine: boolean }>();
  readonly #listeners = new Listeners<[ids: readonly string[]]>();

  get isEmpty(): boolean {
    return this.#revokes.size === 0;
  }

  /** Whether anybody has revoked this id. */
  has(id: string): boolean {
    return this.#revokes.has(id);
  }

  /** Adds the ids of one revoke request. */
  add(ids: readonly string[], revoke: Revoke): void {
    if (ids.every((id) => decodeTaskId(id) !== undefined)) return;
    // The engine's own revokes name the encoded id beside the client id. That says nothing about what workers remember,
    // which mixes many requests.
    const entry = { ...revoke, isOfEngine: revoke.atMs > 0 && ids.some((id) => decodeTaskId(id) !== undefined) };
    for (const id of ids) if (revoke.atMs > 0 || !this.#revokes.has(id)) this.#revokes.set(id, entry);
    for (const id of this.#revokes.keys()) {
      if (this.#revokes.size <= maxRevokes) break;
      this.#revokes.delete(id);
    }
    this.#listeners.notify(ids);
  }

  /** The latest revoke of a client id, if a client sent it and it applies to a run that began at `begunAtMs`. */
  byClient(clientId: string, firstId: () => string, begunAtMs: number): Revoke | undefined {
    const revoke = this.#revokes.get(clientId);
    if (revoke === undefined || revoke.isOfEngine) return undefined;
    if (begunAtMs - (revoke.heardAtMs ?? revoke.atMs) > revokeTtlMs) return undefined;
    return revoke.atMs === 0 && this.#revokes.has(firstId()) ? undefined : revoke;
  }

  /** Calls `listener` after each request. Returns a function that unsubscribes. */
  subscribe(listener: (ids: readonly string[]) => void): () => void {
    return this.#listeners.add(listener);
  }
}
