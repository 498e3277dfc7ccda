// Part of the CLI's YAML scanner: decides from the character at the cursor which kind of token starts there.
import { isGap, type Cursor } from './cursor.ts';

/** The character that starts a token, or `plain` for an unquoted scalar. */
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
/** These are indicators if whitespace follows. Otherwise they start a plain scalar. */
const beforeBlank = new Set(['-', '?', ':']);
const blocks = new Set(['|', '>']);
/** A plain scalar cannot start with these. */
const reserved = new Set(['#', '%', '@', '`', '|', '>', '\t']);

/** Returns the indicator at the cursor, or undefined if no token can start with that character. */
export function indicatorAt(cursor: Cursor, isInFlow: boolean): Indicator | undefined {
  const character = cursor.text.charAt(cursor.at);
  const isAlone = isGap(cursor.code(1)) || (isInFlow && character !== '-');
  const isIndicator =
    everywhere.has(character) || (beforeBlank.has(character) && isAlone) || (blocks.has(character) && !isInFlow);
  if (isIndicator) return character as Indicator;
  return reserved.has(character) ? undefined : 'plain';
}

/** The error message for a character that cannot start a token. */
export function unknownStart(character: string): string {
  if (character === '\t') return 'a tab is used for indentation; use spaces';
  if (character === '%')
    return 'kubectl does not accept YAML directives, or unquoted strings that start with %; quote the string';
  return `an unquoted string cannot start with ${character}; put it in quotes`;
}
