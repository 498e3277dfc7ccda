// Extracts a Celery message or a dead letter from an entry of a Redis list. The data API reads only the beginning and
// the end of a long entry, so these functions also handle truncated text.
import { stringOf } from '#core/base/json-fields.ts';
import { parsePythonJson } from '#core/base/python-json.ts';

/** A larger entry is read without its middle. */
export const WHOLE_BYTES = 64 * 1024;
export const HEAD_BYTES = 4 * 1024;
/** The headers of a message follow its body. */
export const TAIL_BYTES = 32 * 1024;
/** How many dead letters the plugin sends or drops at a time. */
export const concurrentRemovals = 16;

/** An element of a Redis list, or only its beginning and its end if it is long. */
export interface ListEntry {
  /** Identifies the entry within its list: the start of its digest. */
  readonly mark: string;
  readonly bytes: number;
  /** The complete text, or the beginning of a long one. */
  readonly head: string;
  /** The end of a long text. Undefined if `head` is complete. */
  readonly tail: string | undefined;
}

/** The text of a message. In a long message the body, which comes first, is replaced by an empty one. */
export interface ShownMessage {
  readonly text: string;
  readonly isCut: boolean;
}

/** Extracts the message from an entry of a queue's list. */
export function messageOfEntry({ head, tail }: ListEntry): ShownMessage {
  if (tail === undefined) return { text: head, isCut: false };
  return { text: withoutBody(tail), isCut: true };
}

export interface ParsedDeadLetter {
  readonly reason: string;
  readonly message: string;
  readonly at: string | undefined;
  readonly release?: string | undefined;
  readonly hasRunErrbacks?: unknown;
  readonly shown: ShownMessage;
}

/** Parses an entry of a dead letter list. An entry that cannot be parsed gets the reason `Unreadable`. */
export function parseDeadLetterEntry(entry: ListEntry): ParsedDeadLetter {
  return entry.tail === undefined ? parseCompleteLetter(entry.head) : parseTruncatedLetter(entry.head, entry.tail);
}

function parseCompleteLetter(text: string): ParsedDeadLetter {
  const letter = parseObjectOrUndefined(text);
  if (typeof letter?.['text'] !== 'string') return { ...unreadable, shown: { text, isCut: false } };
  const { reason, message, at } = letter;
  return {
    release: stringOf(letter['release']),
    hasRunErrbacks: letter['hasRunErrbacks'],
    reason: stringOf(reason) ?? unreadable.reason,
    message: stringOf(message) ?? '',
    at: typeof at === 'string' ? at : undefined,
    shown: { text: letter['text'], isCut: false },
  };
}

const unreadable = { reason: 'Unreadable', message: 'this entry is not a valid dead letter', at: undefined };

/** Parses a truncated dead letter. The message is a JSON string within the dead letter, and its last value. */
function parseTruncatedLetter(head: string, tail: string): ParsedDeadLetter {
  const fields = parseObjectOrUndefined(`${head.slice(0, Math.max(0, head.search(/,\s*"text":/)))}}`) ?? {};
  const { reason, message, at } = fields;
  const afterBody = tail.indexOf('\\"');
  const messageTail =
    afterBody === -1 ? undefined : parseObjectOrUndefined(`{"text":"${tail.slice(afterBody)}`)?.['text'];
  return {
    release: stringOf(fields['release']),
    hasRunErrbacks: fields['hasRunErrbacks'],
    reason: stringOf(reason) ?? unreadable.reason,
    message: stringOf(message) ?? '',
    at: typeof at === 'string' ? at : undefined,
    shown: { text: withoutBody(stringOf(messageTail) ?? ''), isCut: true },
  };
}

/**
 * Rebuilds a message with an empty body from the end of its text. Bodies are base64 and contain no quotes, so the first
 * quote ends the body.
 */
function withoutBody(tail: string): string {
  const end = tail.indexOf('"');
  return end === -1 ? '' : `{"body":"${tail.slice(end)}`;
}

export function parseObjectOrUndefined(text: string): Readonly<Record<string, unknown>> | undefined {
  try {
    const value = parsePythonJson(text);
    return typeof value === 'object' && value !== null ? (value as Record<string, unknown>) : undefined;
  } catch {
    return undefined;
  }
}
