// Sanitizes untrusted text, such as task errors and logs, so that it cannot control a terminal or hide characters.
import { shorten } from './truncate.ts';

/** Terminal escape sequences: colours, links, titles, cursor movements. */
const escapeSequences =
  /(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]|(?:\x1b[\]PX^_]|[\x9d\x90\x98\x9e\x9f])[^\x07\x1b\x9c]*(?:\x07|\x1b\\|\x9c)?|\x1b[ -/]*[0-~]/g;
const lineBreaks = /\r\n?|[\x0b\x0c\x85\u2028\u2029]/g;
/** Other control characters, and characters that reverse the direction of text or hide in it. */
const hidden = /[\x00-\x08\x0e-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]/g;
const suspicious = /[\x00-\x08\x0b-\x1f\x7f-\x9f\u2028-\u202e\u2066-\u2069]/;

/**
 * Makes untrusted text safe for a terminal or a CI log. Line breaks and tabs stay, escape sequences are removed, and
 * every other invisible character is shown as `\uXXXX`.
 */
export function plainText(text: string): string {
  if (!suspicious.test(text)) return text;
  return text.replace(escapeSequences, '').replace(lineBreaks, '\n').replace(hidden, unicodeEscape);
}

/** Like `plainText`, but in one line. */
export function plainLine(text: string): string {
  return plainText(text).replace(/\s*\n\s*|\t/g, ' ');
}

/**
 * Makes JSON text safe for a log. It escapes the hidden characters that JSON allows unescaped, so the value stays the
 * same.
 */
export function plainJson(text: string): string {
  return text.replace(/[\x7f-\x9f\u2028-\u202e\u2066-\u2069]/g, unicodeEscape);
}

/** An escaped backslash, or the escapes of one character outside ASCII. */
const jsonEscapes = /\\\\|\\u[dD][89abAB][\da-fA-F]{2}\\u[dD][c-fC-F][\da-fA-F]{2}|\\u(?!00[0-7])[\da-fA-F]{4}/g;
/** The two joiners are invisible too, but Persian, Indic scripts and emoji need them. */
const staysEscaped = /(?![\u200c\u200d])[\p{C}\p{Zl}\p{Zp}\\]/u;

/**
 * Prepares stored JSON for people, and truncates it. Python escapes every character outside ASCII, so the visible ones
 * are decoded. The text is not parsed, so numbers keep their digits.
 */
export function readableJson(text: string, maxCharacters = Infinity): string {
  // An escape has six characters, so the rest of a long text would be truncated anyway.
  const decoded = text.slice(0, 6 * (maxCharacters + 2)).replace(jsonEscapes, (escape) => {
    const character = JSON.parse(`"${escape}"`) as string;
    return staysEscaped.test(character) ? escape : character;
  });
  return shorten(decoded, maxCharacters);
}

function unicodeEscape(character: string): string {
  return `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
}

/** The placeholder in `args` of an abridged spec, for all arguments of a task. */
export const notShown = '(not shown)';
