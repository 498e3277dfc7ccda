// The change stream for one connected browser. It sends a snapshot of the rows that the user may list, followed by
// batched updates, and rechecks the token and permissions every minute.
import type { Timers } from '#core/base/timers.ts';
import type { Caller } from '#io/kube/caller.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { abortableSleep } from '#io/process-timers.ts';
import type { Topic } from '../../messages.ts';
import { type Authorizer, listPermissionOf } from '../callers/authorizer.ts';
import type { ClusterRows, RowChange } from './cluster-rows.ts';
import { TopicChanges } from './topic-changes.ts';

export interface RowStreamOptions {
  readonly rows: Pick<ClusterRows, 'list' | 'namespaces' | 'size' | 'subscribe'>;
  readonly rights: Pick<Authorizer, 'scopeOf'>;
  readonly caller: Caller;
  readonly topics: readonly Topic[];
  /** Undefined for all namespaces that the user may see. */
  readonly namespace: string | undefined;
  readonly isTokenStillValid: () => Promise<boolean>;
  /** Resolves when the next event can be sent. */
  readonly send: (event: string) => Promise<void>;
  readonly timers: Timers;
  readonly signal: AbortSignal;
}

/** Changes within this interval are sent as one batch. */
const batchIntervalMs = 300;
const authCheckIntervalMs = 60_000;
const authRetryDelayMs = 5_000;

/** Runs until the client disconnects or the token is no longer valid. */
export class RowStream {
  readonly #options: RowStreamOptions;
  readonly #topics: ReadonlyMap<Topic, TopicChanges>;
  #wake = (): void => undefined;
  #hasChanges = true;
  #nextAuthCheckAtMs = 0;

  constructor(options: RowStreamOptions) {
    this.#options = options;
    this.#topics = new Map(options.topics.map((topic) => [topic, new TopicChanges(topic, options.rows)]));
  }

  async run(): Promise<void> {
    const { rows, signal, timers } = this.#options;
    const subscriptions = [...this.#topics.keys()].map((topic) =>
      rows.subscribe(topic, (change) => this.#onChange(change)),
    );
    try {
      this.#nextAuthCheckAtMs = timers.nowMs() + authCheckIntervalMs;
      await this.#refreshScopes();
      while (!signal.aborted) {
        this.#hasChanges = false;
        await this.#sendChanges();
        await this.#waitForChanges();
        await abortableSleep(timers, batchIntervalMs, signal);
        if (!(await this.#recheckAccess())) return;
      }
    } finally {
      for (const stop of subscriptions) stop();
    }
  }

  #onChange(change: RowChange): void {
    if (this.#topics.get(change.topic)?.record(change) !== true) return;
    this.#hasChanges = true;
    this.#wake();
  }

  async #sendChanges(): Promise<void> {
    for (const changes of this.#topics.values()) {
      for (let event = changes.next(); event !== undefined; event = changes.next()) await this.#options.send(event);
    }
  }

  /** Resolves when there is something to send, or when the next check of token and permissions is due. */
  async #waitForChanges(): Promise<void> {
    const { signal, timers } = this.#options;
    if (this.#hasChanges) return;
    const cancelTimer = new AbortController();
    const woken = new Promise<void>((resolve) => (this.#wake = resolve));
    const due = abortableSleep(
      timers,
      Math.max(0, this.#nextAuthCheckAtMs - timers.nowMs()),
      AbortSignal.any([signal, cancelTimer.signal]),
    );
    await Promise.race([woken, due.catch(() => undefined)]);
    cancelTimer.abort();
  }

  /**
   * Rechecks the token and permissions when that is due, and the permissions when rows from an unchecked namespace have
   * arrived. Returns false if the token is invalid.
   */
  async #recheckAccess(): Promise<boolean> {
    const { isTokenStillValid, timers } = this.#options;
    const isDue = timers.nowMs() >= this.#nextAuthCheckAtMs;
    try {
      if (isDue && !(await isTokenStillValid())) return false;
      // A check of only the permissions must not postpone the next check of the token.
      if (isDue) this.#nextAuthCheckAtMs = timers.nowMs() + authCheckIntervalMs;
      if (isDue || [...this.#topics.values()].some(({ hasUnknown }) => hasUnknown)) await this.#refreshScopes();
    } catch (error) {
      // While the API server is unavailable, no new rows arrive either, so the client keeps those that it has.
      if (!isKubeError(error) || !error.retryable) throw error;
      this.#nextAuthCheckAtMs = timers.nowMs() + authRetryDelayMs;
    }
    return true;
  }

  async #refreshScopes(): Promise<void> {
    const { caller, namespace, rights, rows } = this.#options;
    const scopes = [...this.#topics].map(async ([topic, changes]) => {
      const namespaces = namespace === undefined ? rows.namespaces([topic]) : [namespace];
      const scope = await rights.scopeOf(caller, listPermissionOf(topic), namespaces);
      if (namespace === undefined) changes.setScope(scope, namespaces);
      else changes.setScope({ ...scope, isWhole: false }, undefined);
    });
    await Promise.all(scopes);
  }
}
