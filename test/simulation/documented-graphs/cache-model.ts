/** What docs/write/cache.md says about entries. It uses nothing of the engine. Change it only together with that page. */
import type { MapFields, TaskFields } from './graph.ts';
import type { Timeline } from './timeline.ts';

export type Entries = Map<string, { readonly result: unknown; readonly atMs: number; readonly ttlMs: number }>;

export interface CachedCall extends Pick<MapFields, 'batch'> {
  readonly task: string;
  readonly cache: NonNullable<TaskFields['cache']>;
  /** The first one of a batch is the list of its items. */
  readonly args: readonly unknown[];
}

export class CacheModel {
  readonly entries: Entries;
  readonly #time: Timeline;
  readonly #occurred: Set<string>;
  readonly #underWay: string[] = [];

  constructor(time: Timeline, entries: Entries, occurred: Set<string>) {
    this.#time = time;
    this.#occurred = occurred;
    this.entries = new Map(entries);
  }

  /** "Chunks and batches": the places of the items of each batch. The first argument of the call is the whole list. */
  batchesOf(call: CachedCall, size: number): number[][] {
    const keys = keysOf(call);
    const cached: number[] = [];
    const fresh: number[] = [];
    const repeated: number[] = [];
    for (const [at, key] of keys.entries()) {
      const isRepeated = this.#underWay.includes(key) || fresh.some((other) => keys[other] === key);
      const isCached = this.#fresh(key, call) !== undefined;
      (isCached ? cached : isRepeated ? repeated : fresh).push(at);
    }
    if (Math.min(cached.length, fresh.length) > 0) this.#occurred.add('hits taken out of batches');
    if (repeated.length > 0) this.#occurred.add('repeated item');
    return [cached, fresh, repeated].flatMap((group) => inBatches(group, size));
  }

  hit(call: CachedCall): { readonly result: unknown } | undefined {
    return call.batch === undefined ? this.#fresh(keysOf(call)[0]!, call) : this.#ofItems(call);
  }

  isUnderWay(call: CachedCall): boolean {
    return keysOf(call).some((key) => this.#underWay.includes(key));
  }

  sent(call: CachedCall): void {
    this.#underWay.push(...keysOf(call));
  }

  /** `success` is undefined if the call did not succeed. Of equal items in one batch, the first result is kept. */
  ended(call: CachedCall, success: { readonly result?: unknown } | undefined): void {
    for (const [at, key] of [...keysOf(call).entries()].toReversed()) {
      this.#underWay.splice(this.#underWay.indexOf(key), 1);
      if (success === undefined) continue;
      const result = call.batch === undefined ? success.result : (success.result as unknown[])[at];
      this.entries.set(key, { result, atMs: this.#time.nowMs, ttlMs: ttlOf(call) });
    }
  }

  #ofItems(call: CachedCall): { readonly result: unknown } | undefined {
    const found = keysOf(call).map((key) => this.#fresh(key, call));
    return found.includes(undefined) ? undefined : { result: found.map((each) => each!.result) };
  }

  #fresh(key: string, call: CachedCall): { readonly result: unknown } | undefined {
    const entry = this.entries.get(key);
    if (entry === undefined) return undefined;
    const isFresh = this.#time.nowMs - entry.atMs < Math.min(ttlOf(call), entry.ttlMs);
    if (!isFresh) this.#occurred.add('entry too old');
    return isFresh ? entry : undefined;
  }
}

export function inBatches(places: readonly number[], size: number): number[][] {
  return Array.from({ length: Math.ceil(places.length / size) }, (_, n) => places.slice(n * size, (n + 1) * size));
}

function keysOf({ task, cache: { version = '' }, args, batch }: CachedCall): string[] {
  if (batch === undefined) return [JSON.stringify([task, version, args])];
  return (args[0] as unknown[]).map((item) => JSON.stringify([task, version, 'item', item, args.slice(1)]));
}

function ttlOf({ cache }: CachedCall): number {
  return Number.parseInt(cache.ttl, 10);
}
