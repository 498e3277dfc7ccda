// An in-memory `ResultStore`, for local runs and tests. Like the one in Redis, it never overwrites a success, and
// notifies subscribers of each stored result.
import { utf8Length } from '#core/base/utf8-length.ts';
import { endNumberOf } from '#core/celery/results/end-number.ts';
import { mayHaveEnded, statusOf } from '#core/celery/results/result-meta.ts';
import {
  engineIdPattern,
  tailBytes,
  minBytesForTail,
  type ForgetOptions,
  type ResultSubscription,
  type ResultSubscriptionOptions,
  type ResultPreview,
  type ResultListener,
  type ResultStore,
  type ResultWrite,
} from '../result-store.ts';

interface Subscriber {
  readonly listener: ResultListener;
  readonly patterns: readonly RegExp[];
}

/** A result store within one process. Nothing expires. */
export class MemoryResultStore implements ResultStore {
  readonly #texts: Map<string, string>;
  readonly #subscribers = new Set<Subscriber>();

  /** `texts`: the stored results by id, for callers that want to read them or to simulate their loss. */
  constructor(texts: Map<string, string> = new Map()) {
    this.#texts = texts;
  }

  store(writes: readonly ResultWrite[]): Promise<readonly boolean[]> {
    return Promise.resolve(writes.map((write) => this.#storeOne(write)));
  }

  read(ids: readonly string[]): Promise<readonly (string | undefined)[]> {
    return Promise.resolve(ids.map((id) => this.#texts.get(id)));
  }

  preview(ids: readonly string[]): Promise<readonly (ResultPreview | undefined)[]> {
    return Promise.resolve(
      ids.map((id) => {
        const text = this.#texts.get(id);
        return text === undefined ? undefined : previewOf(text);
      }),
    );
  }

  forget(ids: readonly string[], { onlyEnded = false }: ForgetOptions = {}): Promise<void> {
    for (const id of ids) if (!onlyEnded || mayHaveEnded(this.#texts.get(id) ?? '')) this.#texts.delete(id);
    return Promise.resolve();
  }

  subscribe(listener: ResultListener, { ids = [engineIdPattern] }: ResultSubscriptionOptions = {}): ResultSubscription {
    const subscriber = { listener, patterns: ids.map(globOf) };
    queueMicrotask(() => {
      this.#subscribers.add(subscriber);
      listener.missed();
    });
    return { close: () => queueMicrotask(() => this.#subscribers.delete(subscriber)) };
  }

  #storeOne({ id, text, keepsEndsFrom = Infinity }: ResultWrite): boolean {
    const old = this.#texts.get(id) ?? '';
    const state = statusOf(old);
    if (state === 'SUCCESS') return false;
    if ((state === 'FAILURE' || state === 'REVOKED') && endNumberOf(old) >= keepsEndsFrom) return false;
    this.#texts.set(id, text);
    queueMicrotask(() => {
      for (const { listener, patterns } of this.#subscribers) {
        if (patterns.some((pattern) => pattern.test(id))) listener.onResult(id, text);
      }
    });
    return true;
  }
}

function previewOf(text: string): ResultPreview {
  const bytes = utf8Length(text);
  return { bytes, head: text.slice(0, 32), tail: bytes < minBytesForTail ? undefined : text.slice(-tailBytes) };
}

function globOf(pattern: string): RegExp {
  const source = pattern
    .replace(/[.+^${}()|[\]\\]/g, '\\$&')
    .replaceAll('*', '.*')
    .replaceAll('?', '.');
  return new RegExp(`^${source}$`, 's');
}
