// Splits and joins JSON text without parsing it. Task arguments and results pass through unchanged this way: a round
// trip through `JSON.parse` would turn `1.0` into `1` and round large integers.
import type { JsonText } from './json-text.ts';

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const COMMA = 0x2c;
const OPEN_BRACKET = 0x5b;
const CLOSE_BRACKET = 0x5d;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;
const COLON = 0x3a;

/** The position of a value in a longer text: it includes `start` and excludes `end`. */
export type Span = readonly [start: number, end: number];

/**
 * Finds the value of one key in the text of a JSON object, so that the value can be cut out with its numbers as
 * written. The first of repeated keys wins. Returns undefined when the text is not an object or lacks the key. This
 * function follows only the structure of the text and does not validate values, so parse the whole text first if it
 * comes from outside.
 */
export function topLevelSpan(text: string, key: string): Span | undefined {
  let found: Span | undefined;
  walkObject(text, (keyStart, keyEnd, start, end) => {
    if (!isKey(text, [keyStart, keyEnd], key)) return true;
    found = [start, end];
    return false;
  });
  return found;
}

/**
 * Splits a JSON object into its keys and the texts of their values, in order. Returns undefined when the text is not
 * one complete object.
 */
export function entries(text: string): Map<string, JsonText> | undefined {
  const found = new Map<string, JsonText>();
  const isComplete = walkObject(text, (keyStart, keyEnd, start, end) => {
    const key = unquote(text.slice(keyStart, keyEnd));
    if (key === undefined) return false;
    found.set(key, text.slice(start, end) as JsonText);
    return true;
  });
  return isComplete ? found : undefined;
}

/** Splits a JSON array into the texts of its elements. Returns undefined when the text is not one complete array. */
export function elements(text: string): JsonText[] | undefined {
  const found: JsonText[] = [];
  return walkArray(text, (start, end) => found.push(text.slice(start, end) as JsonText)) ? found : undefined;
}

/**
 * Finds the elements of a JSON array: the start and end of each, one pair after the other. Returns undefined when the
 * text is not one complete array.
 */
export function elementSpans(text: string): Uint32Array | undefined {
  const found = new SpanList();
  return walkArray(text, (start, end) => found.add(start, end)) ? found.spans() : undefined;
}

/** Calls `visit` for each element. Returns true when it has read one complete array to its end. */
function walkArray(text: string, visit: (start: number, end: number) => void): boolean {
  let at = skipSpace(text, 0);
  if (text.charCodeAt(at) !== OPEN_BRACKET) return false;
  at = skipSpace(text, at + 1);
  if (text.charCodeAt(at) === CLOSE_BRACKET) return isRestBlank(text, at + 1);
  for (;;) {
    const end = endOfValue(text, at);
    if (end === -1) return false;
    visit(at, end);
    at = skipSpace(text, end);
    if (text.charCodeAt(at) === CLOSE_BRACKET) return isRestBlank(text, at + 1);
    if (text.charCodeAt(at) !== COMMA) return false;
    at = skipSpace(text, at + 1);
  }
}

/** Stores spans as numbers in one typed array: a list of 100,000 spans then needs one object, not 100,000. */
class SpanList {
  #numbers = new Uint32Array(64);
  #length = 0;

  add(start: number, end: number): void {
    if (this.#length + 2 > this.#numbers.length) {
      const longer = new Uint32Array(this.#numbers.length * 2);
      longer.set(this.#numbers);
      this.#numbers = longer;
    }
    this.#numbers[this.#length] = start;
    this.#numbers[this.#length + 1] = end;
    this.#length += 2;
  }

  spans(): Uint32Array {
    return this.#numbers.slice(0, this.#length);
  }
}

/** Joins the texts of values into the text of a JSON array. */
export function arrayOf(values: readonly string[]): JsonText {
  return `[${values.join(',')}]` as JsonText;
}

/** Joins the texts of values into the text of a JSON object, in the order of the map. */
export function objectOf(values: ReadonlyMap<string, string>): JsonText {
  let text = '';
  for (const [key, value] of values) text += `${text === '' ? '' : ','}${quote(key)}:${value}`;
  return `{${text}}` as JsonText;
}

const needsEscapes = /[^ !#-[\]-~]/;

/** The JSON text of a string. Most are names and ids, for which this is three times as fast as `JSON.stringify`. */
export function quote(value: string): JsonText {
  return (needsEscapes.test(value) ? JSON.stringify(value) : `"${value}"`) as JsonText;
}

/** The text of the array `[first, ...rest]`, where `rest` is the text of an array. */
export function prepend(first: string, rest: JsonText): JsonText {
  const inner = rest.trim().slice(1, -1).trim();
  return (inner === '' ? `[${first}]` : `[${first},${inner}]`) as JsonText;
}

type Visit = (keyStart: number, keyEnd: number, start: number, end: number) => boolean;

/**
 * Calls `visit` for each entry until it returns false. Returns true when it has read one complete object to its end.
 */
function walkObject(text: string, visit: Visit): boolean {
  let at = skipSpace(text, 0);
  if (text.charCodeAt(at) !== OPEN_BRACE) return false;
  at = skipSpace(text, at + 1);
  if (text.charCodeAt(at) === CLOSE_BRACE) return isRestBlank(text, at + 1);
  for (;;) {
    const end = visitEntry(text, at, visit);
    if (end === -1) return false;
    at = skipSpace(text, end);
    if (text.charCodeAt(at) === CLOSE_BRACE) return isRestBlank(text, at + 1);
    if (text.charCodeAt(at) !== COMMA) return false;
    at = skipSpace(text, at + 1);
  }
}

/**
 * Returns the end of the entry whose key starts at `keyStart`; -1 when there is no valid entry or `visit` returned
 * false.
 */
function visitEntry(text: string, keyStart: number, visit: Visit): number {
  const keyEnd = text.charCodeAt(keyStart) === QUOTE ? endOfString(text, keyStart) : -1;
  if (keyEnd === -1) return -1;
  const colon = skipSpace(text, keyEnd);
  if (text.charCodeAt(colon) !== COLON) return -1;
  const start = skipSpace(text, colon + 1);
  const end = endOfValue(text, start);
  return end !== -1 && visit(keyStart, keyEnd, start, end) ? end : -1;
}

function isKey(text: string, [start, end]: Span, key: string): boolean {
  if (end - start === key.length + 2 && text.startsWith(key, start + 1)) return true;
  const written = text.slice(start, end);
  return written.includes('\\') && unquote(written) === key;
}

export function unquote(written: string): string | undefined {
  if (!written.includes('\\')) return written.slice(1, -1);
  try {
    return JSON.parse(written) as string;
  } catch {
    return undefined;
  }
}

/** Returns -1 when no complete value starts here. */
export function endOfValue(text: string, start: number): number {
  const first = text.charCodeAt(start);
  if (first === QUOTE) return endOfString(text, start);
  if (first === OPEN_BRACE || first === OPEN_BRACKET) return endOfNested(text, start);
  let at = start;
  while (at < text.length && isScalar(text.charCodeAt(at))) at += 1;
  return at === start ? -1 : at;
}

/** `start` is the position of the opening quote. Returns -1 when the string does not end. */
export function endOfString(text: string, start: number): number {
  let at = start;
  for (;;) {
    at = text.indexOf('"', at + 1);
    if (at === -1) return -1;
    let before = at - 1;
    while (text.charCodeAt(before) === BACKSLASH) before -= 1;
    if ((at - before) % 2 === 1) return at + 1;
  }
}

function endOfNested(text: string, start: number): number {
  let depth = 0;
  for (let at = start; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code === QUOTE) {
      at = endOfString(text, at) - 1;
      if (at < 0) return -1;
    } else if (code === OPEN_BRACE || code === OPEN_BRACKET) depth += 1;
    else if (code === CLOSE_BRACE || code === CLOSE_BRACKET) depth -= 1;
    if (depth === 0) return at + 1;
  }
  return -1;
}

function isScalar(code: number): boolean {
  return code > 0x20 && code !== COMMA && code !== CLOSE_BRACKET && code !== CLOSE_BRACE && code !== COLON;
}

export function skipSpace(text: string, start: number): number {
  let at = start;
  while (at < text.length && text.charCodeAt(at) <= 0x20) at += 1;
  return at;
}

function isRestBlank(text: string, start: number): boolean {
  return skipSpace(text, start) === text.length;
}
