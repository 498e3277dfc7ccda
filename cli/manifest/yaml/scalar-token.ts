// Part of the CLI's YAML scanner: scans plain, single-quoted and double-quoted scalars, including line folding and
// escapes.
import { isBlank, isBreak, isGap, type Cursor } from './cursor.ts';
import { Refused } from './yaml-error.ts';
import type { Token } from './token.ts';

const colon = 0x3a;
const hash = 0x23;
const tab = 0x09;
/** The characters that end a plain scalar inside brackets: , ? [ ] { } */
const flowEnds = new Set([0x2c, 0x3f, 0x5b, 0x5d, 0x7b, 0x7d]);

interface ScalarContext {
  /** The minimum column at which a plain scalar continues on the next line. */
  readonly indent: number;
  readonly isInFlow: boolean;
}

export interface PlainToken extends Token {
  /** Whether a line break follows the scalar, so that the next token may be a key. */
  readonly endsLine: boolean;
}

/** Scans an unquoted scalar, which may span several lines. */
export function plainToken(cursor: Cursor, { indent, isInFlow }: ScalarContext): PlainToken {
  const start = cursor.at;
  let end = start;
  let text = '';
  let gap: Gap = { text: '', hasBreak: false };
  while (!cursor.isAtMarker() && cursor.code() !== hash) {
    const run = takePlainRun(cursor, isInFlow);
    if (run !== '') {
      text += gap.text + run;
      end = cursor.at;
      gap = { text: '', hasBreak: false };
    }
    if (!isBlank(cursor.code()) && !isBreak(cursor.code())) break;
    gap = takeGap(cursor, indent);
    if (!isInFlow && cursor.column < indent) break;
  }
  return { kind: 'Scalar', start, end, text, isPlain: true, endsLine: gap.hasBreak };
}

function takePlainRun(cursor: Cursor, isInFlow: boolean): string {
  const start = cursor.at;
  for (let code = cursor.code(); !isGap(code); code = cursor.code()) {
    if ((code === colon && isGap(cursor.code(1))) || (isInFlow && flowEnds.has(code))) break;
    cursor.at += 1;
  }
  return cursor.text.slice(start, cursor.at);
}

interface Gap {
  /** The text that the whitespace becomes after folding. */
  readonly text: string;
  readonly hasBreak: boolean;
}

const blanks = /[ \t]*/y;

/**
 * Consumes and folds whitespace. Spaces within a line are kept, a single line break becomes a space, and each further
 * one is kept. Tabs are allowed only from the column `tabsFrom`.
 */
function takeGap(cursor: Cursor, tabsFrom = 0): Gap {
  const between = cursor.take(blanks)?.[0] ?? '';
  if (!isBreak(cursor.code())) return { text: between, hasBreak: false };
  const first = cursor.takeBreak();
  const further = takeBreaks(cursor, tabsFrom);
  if (first !== '\n') return { text: first + further, hasBreak: true };
  return { text: further === '' ? ' ' : further, hasBreak: true };
}

/** Skips empty lines, and the indentation of the next line. */
function takeBreaks(cursor: Cursor, tabsFrom: number): string {
  let breaks = '';
  for (let code = cursor.code(); isBlank(code) || isBreak(code); code = cursor.code()) {
    if (code === tab && cursor.column < tabsFrom)
      throw new Refused(cursor.at, 'a tab is used for indentation; use spaces');
    if (isBreak(code)) breaks += cursor.takeBreak();
    else cursor.at += 1;
  }
  return breaks;
}

const escapes: ReadonlyMap<string, string> = new Map([
  ['0', '\0'],
  ['a', '\x07'],
  ['b', '\b'],
  ['t', '\t'],
  ['\t', '\t'],
  ['n', '\n'],
  ['v', '\v'],
  ['f', '\f'],
  ['r', '\r'],
  ['e', '\x1B'],
  [' ', ' '],
  ['"', '"'],
  ["'", "'"],
  ['\\', '\\'],
  ['N', '\x85'],
  ['_', '\xA0'],
  ['L', '\u2028'],
  ['P', '\u2029'],
]);
const hexEscape = /\\(?:x([0-9a-fA-F]{2})|u([0-9a-fA-F]{4})|U([0-9a-fA-F]{8}))/y;
const ordinary = { "'": /[^'\0 \t\n\r\x85\u2028\u2029]+/y, '"': /[^"\\\0 \t\n\r\x85\u2028\u2029]+/y } as const;

/** Scans a quoted scalar, which may span several lines. */
export function quotedToken(cursor: Cursor, quote: keyof typeof ordinary): Token {
  const start = cursor.at;
  cursor.at += 1;
  let text = '';
  while (true) {
    const run = cursor.take(ordinary[quote]);
    if (run !== undefined) text += run[0];
    const next = cursor.text.charAt(cursor.at);
    if (next === quote) {
      cursor.at += 1;
      if (quote === '"' || cursor.text.charAt(cursor.at) !== quote) break;
      cursor.at += 1;
      text += quote;
    } else if (next === '\\') text += takeEscape(cursor);
    else text += takeGap(cursor).text;
    if (next === '\0' || cursor.isAtMarker())
      throw new Refused(start, `the string that starts here with ${quote} has no closing ${quote}`);
  }
  return { kind: 'Scalar', start, end: cursor.at, text };
}

function takeEscape(cursor: Cursor): string {
  const at = cursor.at;
  if (isBreak(cursor.code(1))) {
    cursor.at += 1;
    cursor.takeBreak();
    return takeBreaks(cursor, 0);
  }
  const letter = cursor.text.charAt(at + 1);
  const simple = escapes.get(letter);
  if (simple !== undefined) {
    cursor.at += 2;
    return simple;
  }
  const [, ...digits] = cursor.take(hexEscape) ?? [];
  const code = Number.parseInt(digits.find((each) => (each as string | undefined) !== undefined) ?? '', 16);
  if (code <= 0x10ffff && (code < 0xd800 || code > 0xdfff)) return String.fromCodePoint(code);
  throw new Refused(
    at,
    `\\${letter} is not a valid YAML escape sequence here; write \\\\ for a backslash, or use single quotes`,
  );
}
