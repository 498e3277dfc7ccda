import { stringOf } from '../base/json-fields.ts';
import { parsePythonJson } from '../base/python-json.ts';

/** An element of a Redis list as the data API reads it: never more than its beginning and its end. */
export interface ListEntry {
  /** Tells it from the others in its list: the beginning of a digest. */
  readonly mark: string;
  readonly bytes: number;
  /** The whole text, or its beginning. */
  readonly head: string;
  /** The end of a long text. Undefined if `head` is the whole. */
  readonly tail: string | undefined;
}

/** The text of a message. Of a long one the body, which comes first, is replaced by an empty one. */
export interface ShownMessage {
  readonly text: string;
  readonly isCut: boolean;
}

/** The message that a list of a queue holds. */
export function messageIn({ head, tail }: ListEntry): ShownMessage {
  if (tail === undefined) return { text: head, isCut: false };
  return { text: withoutBody(tail), isCut: true };
}

export interface BuriedMessage {
  readonly reason: string;
  readonly message: string;
  readonly at: string | undefined;
  readonly shown: ShownMessage;
}

/** Reads an entry of a list of dead letters. One that nobody can read is shown as what it is. */
export function letterIn(entry: ListEntry): BuriedMessage {
  return entry.tail === undefined ? wholeLetter(entry.head) : cutLetter(entry.head, entry.tail);
}

function wholeLetter(text: string): BuriedMessage {
  const letter = objectIn(text);
  if (typeof letter?.['text'] !== 'string') return { ...unreadable, shown: { text, isCut: false } };
  const { reason, message, at } = letter;
  return {
    reason: stringOf(reason) ?? unreadable.reason,
    message: stringOf(message) ?? '',
    at: typeof at === 'string' ? at : undefined,
    shown: { text: letter['text'], isCut: false },
  };
}

const unreadable = { reason: 'Unreadable', message: 'this entry is no dead letter', at: undefined };

/** The message is a string within the letter, and the letter's last value. */
function cutLetter(head: string, tail: string): BuriedMessage {
  const fields = objectIn(`${head.slice(0, Math.max(0, head.search(/,\s*"text":/)))}}`) ?? {};
  const { reason, message, at } = fields;
  const afterBody = tail.indexOf('\\"');
  const rest = afterBody === -1 ? undefined : objectIn(`{"text":"${tail.slice(afterBody)}`)?.['text'];
  return {
    reason: stringOf(reason) ?? unreadable.reason,
    message: stringOf(message) ?? '',
    at: typeof at === 'string' ? at : undefined,
    shown: { text: withoutBody(stringOf(rest) ?? ''), isCut: true },
  };
}

/** The end of a message from where its body ends, made into a message. Bodies are base64 and hold no quotes. */
function withoutBody(tail: string): string {
  const end = tail.indexOf('"');
  return end === -1 ? '' : `{"body":"${tail.slice(end)}`;
}

export function objectIn(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value = parsePythonJson(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}
