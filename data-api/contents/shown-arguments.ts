// How much of a task's arguments the data API shows: a short prefix in lists, and more, decompressed if necessary, for
// a single object.
import type { ArgumentDisplayOptions } from '#core/queues/contents/message-facts.ts';
import { decompressedText } from '#io/compression/decompress.ts';

/** For lists. Compressed arguments are not shown, because decompressing them would cost too much. */
export const argumentsInList: ArgumentDisplayOptions = { maxCharacters: 256 };

/** For a single object. */
export const argumentsInDetail: ArgumentDisplayOptions = {
  maxCharacters: 16 * 1024,
  inflate: (type, body) => decompressedText(type, Buffer.from(body, 'base64')),
};
