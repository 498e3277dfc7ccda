import { isGap, type Cursor } from './cursor.ts';

/** What begins a token; `plain` for text without quotes. */
export type Indicator =
  | '['
  | ']'
  | '{'
  | '}'
  | ','
  | '-'
  | '?'
  | ':'
  | '*'
  | '&'
  | '!'
  | '|'
  | '>'
  | "'"
  | '"'
  | 'plain';

const everywhere = new Set(['[', ']', '{', '}', ',', '*', '&', '!', "'", '"']);
/** What begins a token before a blank, and a text before anything else. */
const beforeBlank = new Set(['-', '?', ':']);
const blocks = new Set(['|', '>']);
/** No text without quotes begins with these. */
const reserved = new Set(['#', '%', '@', '`', '|', '>', '\t']);

/** What stands at the cursor, by its character and the next; undefined where no token may begin so. */
export function indicatorAt(cursor: Cursor, isInFlow: boolean): Indicator | undefined {
  const character = cursor.text.charAt(cursor.at);
  const isAlone = isGap(cursor.code(1)) || (isInFlow && character !== '-');
  const isIndicator =
    everywhere.has(character) || (beforeBlank.has(character) && isAlone) || (blocks.has(character) && !isInFlow);
  if (isIndicator) return character as Indicator;
  return reserved.has(character) ? undefined : 'plain';
}

/** Why no token begins with this character. */
export function unknownStart(character: string): string {
  if (character === '\t') return 'a tab stands where spaces have to indent the line';
  if (character === '%') return 'kubectl takes no directives and no text that begins with %; quote the text';
  return `no text begins with ${character}; put it in quotes`;
}
