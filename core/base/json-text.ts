// Lossless JSON: the `JsonText` type, and a parser and serializer that preserve the exact text of numbers.

declare const brand: unique symbol;

/**
 * Text that is one JSON value, with the numbers as their author wrote them. Arguments and results travel as such text,
 * because JavaScript cannot tell `1` from `1.0` nor keep integers beyond 2^53. Text that came from a Python worker may
 * also hold `NaN`, `Infinity` and `-Infinity`.
 */
export type JsonText = string & { readonly [brand]: true };

/** A number that JavaScript cannot reproduce character for character; `stringifyJson` writes its text back. */
export interface RawNumber {
  readonly rawJSON: string;
}

type Reviver = (this: unknown, key: string, value: unknown, context: { readonly source?: string }) => unknown;

/** ECMAScript's "JSON.parse source text access", in Node since 22; TypeScript's library does not name it yet. */
const json = JSON as unknown as {
  parse(text: string, reviver?: Reviver): unknown;
  rawJSON(text: string): RawNumber;
  isRawJSON(value: unknown): value is RawNumber;
};

/**
 * Matches text that may contain a number that JavaScript would not write back identically. All other text goes to the
 * plain parser, which is ten times as fast. A match must begin and end where a value can, so that times and UUIDs in
 * strings do not match.
 */
const lossyNumber = /(?:^|[:[,])\s*(?:-0|-?[0-9]{16}|-?[0-9]+[.eE])[0-9.eE+-]*\s*(?:[,\]}]|$)/;

export const nullText = 'null' as JsonText;

/**
 * Parses JSON. A number that would not be written back identically becomes a `RawNumber`. Throws SyntaxError for text
 * that is not JSON.
 */
export function parseJson(text: string): unknown {
  return lossyNumber.test(text) ? json.parse(text, keepNumberText) : json.parse(text);
}

/**
 * Writes a value as JSON. Numbers kept by `parseJson` come back as they were written, a BigInt has all its digits, and
 * keys keep their order.
 */
export function stringifyJson(value: unknown): JsonText {
  try {
    return ((JSON.stringify(value) as string | undefined) ?? 'null') as JsonText;
  } catch {
    // A replacer is slow, so it is used only once a BigInt may have been refused.
    return JSON.stringify(value, (_, item: unknown) =>
      typeof item === 'bigint' ? rawNumber(String(item)) : item,
    ) as JsonText;
  }
}

/** A number that is written with exactly this text, which must be a valid JSON number. */
export function rawNumber(text: string): RawNumber {
  return json.rawJSON(text);
}

export function isRawNumber(value: unknown): value is RawNumber {
  return json.isRawJSON(value);
}

/** The value of a number, also when it is a `RawNumber`. */
export function plainNumber(value: number | RawNumber): number {
  return isRawNumber(value) ? Number(value.rawJSON) : value;
}

const keepNumberText: Reviver = (_key, value, context) => {
  if (typeof value !== 'number') return value;
  const { source } = context;
  return source === undefined || String(value) === source ? value : json.rawJSON(source);
};

/** Writes a value as JSON with the keys of every object sorted. Equal specs give equal text. */
export function canonicalJson(value: unknown): JsonText {
  return stringifyJson(sorted(value));
}

function sorted(value: unknown): unknown {
  if (value === null || typeof value !== 'object' || isRawNumber(value)) return value;
  if (Array.isArray(value)) return value.map(sorted);
  const entries = Object.entries(value).sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));
  return Object.fromEntries(entries.map(([key, item]) => [key, sorted(item)]));
}
