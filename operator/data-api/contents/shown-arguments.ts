// How much of a task's arguments the data API shows: a short prefix in lists, and more, decompressed if necessary, for
// a single object.
import type { Shown } from '#core/queue-contents/message-facts.ts';
import { decompressedText } from '#io/compression/decompress.ts';

/** For lists. Compressed arguments are not shown, because decompressing them would cost too much. */
export const inList: Shown = { maxCharacters: 256 };

/** For a single object. */
export const alone: Shown = {
  maxCharacters: 16 * 1024,
  inflate: (type, body) => decompressedText(type, Buffer.from(body, 'base64')),
};
