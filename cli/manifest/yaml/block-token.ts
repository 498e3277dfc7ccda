// Part of the CLI's YAML scanner: scans literal (`|`) and folded (`>`) block scalars.
import { end, isBlank, isBreak, isBreakOrEnd, type Cursor } from './cursor.ts';
import { Refused } from './yaml-error.ts';
import type { Token } from './token.ts';

const space = 0x20;
const tab = 0x09;
const hash = 0x23;
const header = /[|>](?:([+-])([1-9])?|([1-9])([+-])?)?[ \t]*/y;

/** Scans a block scalar. `parent` is the column of the enclosing block, or -1 at the root. */
export function blockToken(cursor: Cursor, parent: number): Token {
  const start = cursor.at;
  const { digit, chomp } = takeHeader(cursor);
  const isFolded = cursor.text.charAt(start) === '>';
  const indent = digit === 0 ? 0 : Math.max(parent, 0) + digit;
  const { text, lastBreak, breaks } = takeLines(cursor, { isFolded, parent, indent });
  const tail = chomp === '-' ? '' : chomp === '+' ? lastBreak + breaks : lastBreak;
  return { kind: 'Scalar', start, end: cursor.at, text: text + tail };
}

interface Header {
  /** The indentation indicator, or 0 if the first line determines the indentation. */
  readonly digit: number;
  /** The chomping indicator: `-` strips all trailing line breaks, and `+` keeps them all. */
  readonly chomp: string | undefined;
}

function takeHeader(cursor: Cursor): Header {
  const [, chompFirst, digitLast, digitFirst, chompLast] = cursor.take(header) ?? [];
  if (cursor.code() === hash) cursor.takeLine();
  if (!isBreakOrEnd(cursor.code()))
    throw new Refused(cursor.at, 'unexpected text after | or >; a block scalar starts on the next line');
  if (isBreak(cursor.code())) cursor.takeBreak();
  return { digit: Number(digitLast ?? digitFirst ?? 0), chomp: chompFirst ?? chompLast };
}

interface Shape {
  readonly isFolded: boolean;
  readonly parent: number;
  /** 0 if the first line determines the indentation. */
  readonly indent: number;
}

interface Lines {
  readonly text: string;
  /** The line break after the last line. `breaks` has those of the empty lines that follow. */
  readonly lastBreak: string;
  readonly breaks: string;
}

function takeLines(cursor: Cursor, shape: Shape): Lines {
  const first = takeBreaks(cursor, shape);
  const { indent } = first;
  let { breaks } = first;
  let text = '';
  let lastBreak = '';
  let wasIndented = false;
  while (cursor.column === indent && cursor.code() !== end) {
    // More-indented lines are not folded.
    const isIndented = isBlank(cursor.code());
    const joins = shape.isFolded && !wasIndented && !isIndented && lastBreak === '\n';
    text += (joins ? (breaks === '' ? ' ' : '') : lastBreak) + breaks + cursor.takeLine();
    wasIndented = isIndented;
    lastBreak = isBreak(cursor.code()) ? cursor.takeBreak() : '';
    ({ breaks } = takeBreaks(cursor, { ...shape, indent }));
  }
  return { text, lastBreak, breaks };
}

/** Skips empty lines, and the indentation of the next line. */
function takeBreaks(cursor: Cursor, { parent, indent }: Shape): { readonly indent: number; readonly breaks: string } {
  let breaks = '';
  let widest = 0;
  while (true) {
    while (cursor.code() === space && (indent === 0 || cursor.column < indent)) cursor.at += 1;
    widest = Math.max(widest, cursor.column);
    if (cursor.code() === tab && (indent === 0 || cursor.column < indent))
      throw new Refused(cursor.at, 'a tab is used for indentation; use spaces');
    if (!isBreak(cursor.code())) break;
    breaks += cursor.takeBreak();
  }
  return { indent: indent === 0 ? Math.max(widest, parent + 1, 1) : indent, breaks };
}
