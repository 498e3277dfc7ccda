// Resolves the references in a task's arguments: fetches large values and the parts of long lists through the worker,
// and substitutes them. A streamed list is fetched piece by piece, so it need not fit into memory.
import type { JsonText } from '#core/base/json-text.ts';
import { inlineKey } from '#core/celery/values/inline-value.ts';
import { markKey, markReferences, rangeKey, urlKey } from '#core/celery/values/large-value.ts';
import { rangeHashFieldsOf, type ResultRange } from '#core/celery/values/list-parts.ts';
import { listReadLimits } from '#core/celery/values/streamed-arguments.ts';
import { copyOf, isPlainObject } from './copy-value.ts';
import { decodeStoredValue } from './tensors.ts';
import { decodeValue } from './typed-value.ts';
import type { RequestValues, StoredContent, ValueResponse, ValueRequest } from './value-request.ts';
import { NoSuchField, ValueUnavailable } from './value-unavailable.ts';

/** A reference in the arguments: a stored value, a slice of a stored list, or a range (`core/celery/values/list-parts.ts`). */
interface Reference {
  readonly [urlKey]: string;
  readonly bytes: number;
  readonly from?: number;
  readonly count?: number;
  readonly of?: number;
  readonly [rangeKey]?: ResultRange['fields'];
  readonly flat?: boolean;
  /** The path of keys from the stored value to the part that is meant. */
  readonly field?: readonly string[];
}

/** An entry of a list, once its ranges are read, and about how many bytes it brings into memory. */
interface Part {
  readonly entry: unknown;
  readonly bytes: number;
}

/** Ranges with `from` alternate among a few results, so that many are cached. */
const maxCachedRanges = 8;

/** Its methods throw `ValueUnavailable`. */
export class ValueReader {
  readonly #mark: string;
  readonly #requestValues: RequestValues;
  /** An LRU cache: the most recently used comes last. */
  readonly #cachedRanges = new Map<string, readonly Part[]>();

  constructor(mark: string, requestValues: RequestValues) {
    this.#mark = mark;
    this.#requestValues = requestValues;
  }

  async resolve(input: unknown): Promise<unknown> {
    if (!this.#hasReference(input)) return input;
    if (this.#isReference(input)) return (await this.list([input]))[0];
    if (this.#isMarked(input)) return decodeStoredValue(Buffer.from(input[inlineKey] as string, 'base64'));
    if (Array.isArray(input)) return this.list(input);
    const entries: [string, unknown][] = [];
    for (const [key, each] of Object.entries(input as object)) entries.push([key, await this.resolve(each)]);
    return Object.fromEntries(entries);
  }

  async list(input: readonly unknown[]): Promise<unknown[]> {
    const items: unknown[] = [];
    for await (const item of this.#items(input, Infinity)) items.push(item);
    return items;
  }

  /** A list becomes an async iterator, which reads only a little ahead. Any other value is resolved completely. */
  async streamed(input: unknown): Promise<unknown> {
    if (Array.isArray(input)) return this.#items(input, listReadLimits.aheadBytes);
    const value = await this.resolve(input);
    return isList(value) ? toAsyncIterator(value) : value;
  }

  /** The requests for the objects that `resolve` would fetch. An object may occur more than once. */
  async *storedIn(input: unknown): AsyncGenerator<ValueRequest & { readonly kind: 'Stored' }> {
    if (!this.#hasReference(input)) return;
    if (!this.#isReference(input)) for (const each of Object.values(input as object)) yield* this.storedIn(each);
    else if (input[rangeKey] === undefined) yield { kind: 'Stored', url: input[urlKey], bytes: input.bytes };
    else for (const { entry } of await this.#partsOf(input)) yield* this.storedIn(entry);
  }

  /** Reads the parts in batches. An object that several parts of a batch refer to is fetched and decoded once. */
  async *#items(input: readonly unknown[], batchBytes: number): AsyncGenerator {
    let batch: unknown[] = [];
    let bytes: number = 0;
    for (const entry of input)
      for (const part of await this.#partsOf(entry)) {
        batch.push(part.entry);
        bytes += part.bytes;
        if (bytes < batchBytes) continue;
        yield* this.#itemsOfBatch(batch);
        batch = [];
        bytes = 0;
      }
    yield* this.#itemsOfBatch(batch);
  }

  async #partsOf(entry: unknown): Promise<readonly Part[]> {
    if (!this.#isReference(entry) || entry[rangeKey] === undefined) return [{ entry, bytes: this.#storedBytes(entry) }];
    const { [rangeKey]: fields, flat: isFlat = false, from, count = 0 } = entry;
    if (from === undefined) return this.#partsIn({ fields, isFlat });
    const key = [...fields, isFlat].join();
    const parts =
      this.#cachedRanges.get(key) ?? (await this.#partsIn({ fields, isFlat })).flatMap((part) => this.#byItem(part));
    this.#cachedRanges.delete(key);
    this.#cachedRanges.set(key, parts);
    if (this.#cachedRanges.size > maxCachedRanges)
      this.#cachedRanges.delete(this.#cachedRanges.keys().next().value ?? '');
    return parts.slice(from, from + count).map((part) => ({ ...part, entry: copyOf(part.entry) }));
  }

  async #partsIn(range: ResultRange): Promise<readonly Part[]> {
    const { texts } = await this.#request({ kind: 'Kept', fields: rangeHashFieldsOf(range) });
    return texts.flatMap((text) => {
      const marked = markReferences(text, this.#mark);
      const entries = decodeValue(range.isFlat ? marked : (`[${marked}]` as JsonText)) as unknown[];
      return entries.map((entry) => ({ entry, bytes: text.length / entries.length + this.#storedBytes(entry) }));
    });
  }

  #byItem({ entry, bytes }: Part): readonly Part[] {
    if (!this.#isReference(entry) || entry.from === undefined) return [{ entry, bytes }];
    const { from, count = 0 } = entry;
    return Array.from({ length: count }, (_, at) => ({
      entry: { ...entry, from: from + at, count: 1 },
      bytes: bytes / count,
    }));
  }

  /** Releases each entry of the batch as it is yielded, so that it can be garbage-collected. */
  async *#itemsOfBatch(batch: unknown[]): AsyncGenerator {
    const users = Map.groupBy(
      batch.filter((entry) => this.#isReference(entry)),
      (reference) => reference[urlKey],
    );
    const contents = this.#contents([...users.values()].flatMap(([first]) => first ?? []));
    const ready = new Map<Reference, unknown[]>();
    for (const [at, entry] of batch.entries()) {
      batch[at] = undefined;
      if (!this.#isReference(entry)) {
        yield await this.resolve(entry);
        continue;
      }
      // The objects arrive in the order of their first references.
      if (!ready.has(entry))
        distributeItems((await contents.next()).value as StoredContent, users.get(entry[urlKey]) ?? [], ready);
      const items = ready.get(entry)?.reverse() ?? [];
      ready.delete(entry);
      while (items.length > 0) yield items.pop();
    }
  }

  async *#contents(references: Reference[]): AsyncGenerator<StoredContent> {
    for (references.reverse(); references.length > 0;) {
      const responses = await Promise.all(
        takeFetchBatch(references).map(({ [urlKey]: url, bytes }) => this.#request({ kind: 'Stored', url, bytes })),
      );
      for (let response = responses.shift(); response !== undefined; response = responses.shift())
        yield response.content;
    }
  }

  async #request<Kind extends ValueRequest['kind']>(request: ValueRequest & { readonly kind: Kind }) {
    const response = await this.#requestValues(request);
    if (response.kind === 'Unavailable') throw new ValueUnavailable(response.message, response.missingValue);
    return response as ValueResponse & { readonly kind: Kind };
  }

  #storedBytes(entry: unknown): number {
    return this.#isReference(entry) ? (entry.bytes * (entry.count ?? 1)) / (entry.of ?? 1) : 0;
  }

  #isReference(value: unknown): value is Reference {
    return this.#isMarked(value) && !(inlineKey in value);
  }

  #isMarked(value: unknown): value is Readonly<Record<string, unknown>> {
    return isPlainObject(value) && value[markKey] === this.#mark;
  }

  #hasReference(value: unknown): boolean {
    if (Array.isArray(value)) return value.some((each) => this.#hasReference(each));
    return isPlainObject(value) && (value[markKey] === this.#mark || this.#hasReference(Object.values(value)));
  }
}

/** Takes from the end as many references as may be fetched concurrently. */
function takeFetchBatch(references: Reference[]): readonly Reference[] {
  const fits = (batch: readonly Reference[]): boolean =>
    batch.reduce((sum, { bytes }) => sum + bytes, 0) <= listReadLimits.aheadBytes;
  let count = Math.min(listReadLimits.atOnce, references.length);
  while (count > 1 && !fits(references.slice(-count))) count -= 1;
  return references.splice(-count).reverse();
}

/**
 * Records the items that each reference to this object resolves to. A task may mutate an item, so one that occurs twice
 * is copied.
 */
function distributeItems(
  content: StoredContent,
  references: readonly Reference[],
  ready: Map<Reference, unknown[]>,
): void {
  const value = decodeStoredValue(content);
  const taken = new Set<number>();
  const itemsOf = ({ from, count = 0, field = [], [urlKey]: url }: Reference): unknown[] => {
    if (from === undefined) return [references.length === 1 ? fieldOf(value, field) : copyOf(fieldOf(value, field))];
    const list = value as ArrayLike<unknown> | null;
    if (list === null || !(from + count <= list.length))
      throw new ValueUnavailable(`${url} does not contain a list of at least ${from + count} items`);
    return Array.from({ length: count }, (_, nth) => {
      const item = fieldOf(list[from + nth], field);
      const isTaken = taken.has(from + nth);
      taken.add(from + nth);
      return isTaken ? copyOf(item) : item;
    });
  };
  for (const reference of references) ready.set(reference, itemsOf(reference));
}

function fieldOf(value: unknown, keys: readonly string[]): unknown {
  return keys.reduce((within, key) => {
    if (isPlainObject(within) && Object.hasOwn(within, key)) return within[key];
    throw new NoSuchField(`the stored result has no field ${key}`);
  }, value);
}

/** A typed array counts as a list of numbers, as it is in JSON. Bytes do not. */
export function isList(value: unknown): value is ArrayLike<unknown> & Iterable<unknown> {
  if (Array.isArray(value)) return true;
  const isBytes = value instanceof Uint8Array || value instanceof Uint8ClampedArray || value instanceof DataView;
  return ArrayBuffer.isView(value) && !isBytes;
}

// eslint-disable-next-line @typescript-eslint/require-await -- the task gets the same kind of iterator in all cases
async function* toAsyncIterator(items: Iterable<unknown>): AsyncGenerator {
  yield* items;
}
