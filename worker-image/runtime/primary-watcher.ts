/*
 * Deduplication (`unique`): polls the broker once a second for each primary (the one that runs among equal calls) in
 * this worker. A poll copies the primary's state to its duplicates, renews the lease of a replacement, and terminates
 * the tasks of a call that was revoked for all callers. A task that ends within a second is never polled.
 */
import { ChurnMap } from '#core/base/churn-map.ts';
import { errorText } from '#core/base/error-text.ts';
import {
  awaitingCallsOf,
  MAX_WATCHED_CALLS,
  PRIMARY_POLL_MS,
  type AwaitingCall,
} from '#core/celery/headers/running-primary.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { encodeRevokedResult, stateCopiesOf } from '#core/tasks/execution/state-copies.ts';
import type { RunningPrimaries } from '#io/brokers/keyed-queues/key-queues.ts';
import type { WorkerPorts } from './worker-ports.ts';

const TICK_MS = 200;
/** Maximum number of calls polled in one tick. The others come first in the next. */
const BATCH_SIZE = 50;

export interface PrimaryWatcherPorts extends Pick<WorkerPorts, 'results' | 'log' | 'nowMs' | 'after'> {
  readonly primaries: Pick<RunningPrimaries, 'pollPrimary'>;
  readonly isRevoked: (id: string) => boolean;
  readonly terminate: (ids: ReadonlySet<string>) => void;
}

interface Watch {
  readonly key: string;
  readonly call: AwaitingCall;
  readonly running: Set<TaskMessage>;
  dueMs: number;
  /** Whether a task of the call has ended here since the last poll. */
  wasActive: boolean;
}

export class PrimaryWatcher {
  readonly #ports: PrimaryWatcherPorts;
  /** In the order in which they are due. */
  readonly #watches = new ChurnMap<string, Watch>();
  #cancelTick: (() => void) | undefined;
  #isClosed = false;
  #lastError = '';

  constructor(ports: PrimaryWatcherPorts) {
    this.#ports = ports;
  }

  began(message: TaskMessage): void {
    for (const call of awaitingCallsOf(message)) this.#watch(call).running.add(message);
  }

  /** A call stays watched while it waits for its retry or for the rest of its replacement. */
  ended(message: TaskMessage, { mayRunAgain }: { readonly mayRunAgain: boolean }): void {
    for (const call of awaitingCallsOf(message)) {
      const watch = this.#watch(call);
      watch.running.delete(message);
      watch.wasActive = true;
      if (call.role === 'Last' && !mayRunAgain && watch.running.size === 0) this.#watches.delete(watch.key);
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#cancelTick?.();
  }

  #watch(call: AwaitingCall): Watch {
    const key = `${call.header}\n${call.id}`;
    const existing = this.#watches.get(key);
    if (existing !== undefined) return existing;
    if (this.#watches.size >= MAX_WATCHED_CALLS) this.#dropOneIdle();
    const dueMs = this.#ports.nowMs() + PRIMARY_POLL_MS;
    const watch = { key, call, running: new Set<TaskMessage>(), dueMs, wasActive: false };
    this.#watches.set(key, watch);
    this.#scheduleTick();
    return watch;
  }

  #dropOneIdle(): void {
    for (const [key, { running }] of this.#watches) {
      if (running.size > 0) continue;
      this.#watches.delete(key);
      return;
    }
  }

  #scheduleTick(): void {
    if (!this.#isClosed) this.#cancelTick ??= this.#ports.after(TICK_MS, () => void this.#tick());
  }

  async #tick(): Promise<void> {
    const nowMs = this.#ports.nowMs();
    const due: Watch[] = [];
    for (const watch of this.#watches.values()) {
      if (watch.dueMs > nowMs || due.length === BATCH_SIZE) break;
      due.push(watch);
    }
    for (const watch of due) {
      watch.dueMs = nowMs + PRIMARY_POLL_MS;
      this.#watches.delete(watch.key);
      this.#watches.set(watch.key, watch);
    }
    for (const watch of due)
      if (!this.#isClosed) await this.#poll(watch).catch((error: unknown) => this.#warn(watch, error));
    this.#cancelTick = undefined;
    if (this.#watches.size > 0) this.#scheduleTick();
  }

  async #poll(watch: Watch): Promise<void> {
    const { primaries, results, terminate, nowMs } = this.#ports;
    const { call, running } = watch;
    const isActive = watch.wasActive || running.size > 0;
    watch.wasActive = false;
    const { status, merged = [], replacedAt } = await primaries.pollPrimary(call, isActive);
    // A primary that runs in another worker is watched there.
    if ((status === 'Ended' || status === 'Running') && !isActive && running.size === 0)
      this.#watches.delete(watch.key);
    if (status === 'Revoked') {
      terminate(new Set([...running].map(({ id }) => id)));
      // The task that has the primary's id may never be sent.
      if (replacedAt !== undefined)
        await results.store([{ id: call.id, text: encodeRevokedResult(call.id, nowMs()), keepsEndsFrom: 0 }]);
    }
    if (merged.length > 0) await this.#copyState(call.id, merged);
  }

  async #copyState(id: string, ids: readonly string[]): Promise<void> {
    const { results, isRevoked, nowMs } = this.#ports;
    const [text, ...texts] = await results.read([id, ...ids]);
    const merged = ids.map((each, at) => ({ id: each, text: texts[at], isRevoked: isRevoked(each) }));
    const copies = stateCopiesOf({ id, text }, merged, nowMs());
    // The store rejects the copy for a duplicate that has ended since it was read.
    if (copies.length > 0) await results.store(copies.map((copy) => ({ ...copy, keepsEndsFrom: 0 })));
  }

  #warn({ call }: Watch, error: unknown): void {
    const text = errorText(error);
    if (text === this.#lastError) return;
    this.#lastError = text;
    this.#ports.log.warn(
      { taskId: call.id, error: text },
      'the state of a deduplicated (unique) task could not be copied to its duplicates',
    );
  }
}
