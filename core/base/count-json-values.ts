// Validates JSON text and counts its values without parsing it, so that callers can reject input that would exhaust
// memory.
import { endOfString, skipSpace } from './json-span.ts';
import { limits } from './limits.ts';

const scalar = /-?(?:Infinity|(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)|true|false|null|NaN/y;
/** A backslash or a control character. */
const needsParsing = /[^ -[\]-\uffff]/;

/**
 * Counts the values in JSON text, which may contain Python's `NaN`. Returns undefined if the text is invalid. Allocates
 * nothing for the values, whereas `JSON.parse` can need twenty times the length of the text and cannot be interrupted.
 */
export function countJsonValues(text: string): number | undefined {
  /** Stack of the closing brackets that are still expected. */
  const open: string[] = [];
  let count = 0;
  for (let at = skipSpace(text, 0); at !== -1; count += 1) {
    const closer = closers[text.charAt(at)];
    const next = closer === undefined ? endOfScalar(text, at) : skipSpace(text, at + 1);
    if (next === -1) return undefined;
    if (closer !== undefined) open.push(closer);
    const hasMembers = closer !== undefined && text[next] !== closer;
    const end = hasMembers ? next : afterClosers(text, next, open);
    if (open.length === 0) return end === text.length ? count + 1 : undefined;
    at = startOfMember(text, hasMembers ? end : after(text, end, ','), open);
  }
  return undefined;
}

/** Whether the text has few enough values to be parsed safely (`limits.parsedValues`). */
export function isParseable(text: string): boolean {
  return text.length <= limits.parsedValues || (countJsonValues(text) ?? Infinity) <= limits.parsedValues;
}

const closers: Readonly<Record<string, string>> = { '[': ']', '{': '}' };

function afterClosers(text: string, from: number, open: string[]): number {
  let at = skipSpace(text, from);
  while (open.length > 0 && text[at] === open.at(-1)) {
    open.pop();
    at = skipSpace(text, at + 1);
  }
  return at;
}

/** Finds the start of the next value, skipping its key inside an object. Here and below, -1 means a syntax error. */
function startOfMember(text: string, at: number, open: readonly string[]): number {
  if (at === -1 || open.at(-1) === ']') return at;
  const end = text[at] === '"' ? endOfScalar(text, at) : -1;
  return end === -1 ? -1 : after(text, skipSpace(text, end), ':');
}

function after(text: string, at: number, char: string): number {
  return text[at] === char ? skipSpace(text, at + 1) : -1;
}

function endOfScalar(text: string, at: number): number {
  if (text[at] !== '"') {
    scalar.lastIndex = at;
    return scalar.test(text) ? scalar.lastIndex : -1;
  }
  const end = endOfString(text, at);
  const string = text.slice(at, Math.max(at, end));
  try {
    if (needsParsing.test(string)) JSON.parse(string);
    return end;
  } catch {
    return -1;
  }
}
