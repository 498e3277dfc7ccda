// Builds the canonical text of a task call, from which the cache store hashes the key in the result cache.
import { entries, objectOf, quote } from '#core/base/json-span.ts';
import { canonicalJson, nullText, stringifyJson, type JsonText } from '#core/base/json-text.ts';
import { storedReferences, replaceReferences } from '#core/celery/values/large-value.ts';
import { applicationHeadersOf, type Header } from '#core/queues/traffic/application-headers.ts';
import type { Call } from '#core/runs/workflow/publish/call.ts';
import { compactText, hasKeyOrder, maxNormalizedLength, sortedText } from './canonical-text.ts';

/** What decides the result of a call, besides its task and arguments. */
export interface CallContext {
  readonly version: string;
  /** `binary` changes what a task returns. */
  readonly isBinary: boolean;
  /** Whether the first argument is a map's batch. A task with a batch size takes any other list for one item. */
  readonly isBatch?: boolean;
  /** The connection, and the queue's name in its broker. */
  readonly queue: readonly [connection: string, name: string];
  /** The headers that the caller set. */
  readonly headers: Iterable<Header>;
}

/**
 * The text whose SHA-256 is the cache key of a call. Equal calls give the same text: whitespace, escapes and the
 * order of keyword arguments are ignored, and a large value is identified by its content, not its location. The order of
 * keys within an argument counts, because a task can see it. A change of the format makes all stored entries miss.
 */
export function callKeyText({ task, args, kwargs }: Call, context: CallContext): string {
  const { version, isBinary, isBatch = false, queue, headers } = context;
  const lines = applicationHeadersOf(headers).map(([name, value]) => quote(name) + sortedText(value));
  const head = stringifyJson([task, version, isBinary, queue, [...new Set(lines)].toSorted()]);
  const positional = args.map((each) => comparable(each));
  return [isBatch ? `batch ${head}` : head, comparableKeywords(kwargs), ...positional].join('\n');
}

/** The same for one item of a chunk or batch. `emptyKey` is the key of that call with no items. */
export function itemKeyText(emptyKey: string, item: JsonText): string {
  return `item of ${emptyKey}\n${comparable(item)}`;
}

function comparableKeywords(kwargs: JsonText): string {
  const named = [...(entries(kwargs) ?? [])].sort(([one], [other]) => (one < other ? -1 : 1));
  const sorted = kwargs.length > maxNormalizedLength ? kwargs : objectOf(new Map(named));
  return comparable(
    sorted,
    named.map(([, value]) => value),
  );
}

/** `values` are the parts of the text in which the order of keys counts. */
function comparable(argument: JsonText, values: readonly JsonText[] = [argument]): string {
  const references = storedReferences(argument);
  const text = replaceReferences(argument, references, (url, { slice, field }) =>
    canonicalJson({ sha256: url.slice(-64), ...slice, ...(field && { field }) }),
  );
  const isVerbatim = text.length > maxNormalizedLength;
  const form = isVerbatim ? text : compactText(text);
  // The keys of 0.11.0 and earlier have such objects sorted. The prefix keeps those entries from answering any order.
  const prefix = !isVerbatim && values.some(hasOrderedData) ? 'ordered ' : '';
  // The count distinguishes a large value from text that looks like its digest. The length delimits the argument.
  return `${prefix}${references.length} ${form.length} ${form}`;
}

function hasOrderedData(value: JsonText): boolean {
  return hasKeyOrder(replaceReferences(value, storedReferences(value), () => nullText));
}
