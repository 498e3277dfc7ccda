// Base64 encoding and decoding for the bodies of Celery messages, using only `btoa` and `atob`.

/**
 * Characters outside ASCII are written as JSON escapes, as Python's encoder does. The text is then identical in UTF-8
 * and Latin-1, which is what `btoa` needs.
 */
const nonAscii = /[^\0-\x7f]/g;

/** Encodes JSON text as the base64 of its UTF-8 bytes. */
export function encodeJsonBase64(text: string): string {
  return btoa(text.replace(nonAscii, (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`));
}

/** Returns undefined for text that is not the base64 of UTF-8. */
export function decodeBase64(encoded: string): string | undefined {
  let binary: string;
  try {
    binary = atob(encoded);
  } catch {
    return undefined;
  }
  // Does not use `nonAscii`: `test` on a pattern with the g flag would start where its last match ended.
  if (!/[^\0-\x7f]/.test(binary)) return binary;
  const bytes = Uint8Array.from(binary, (char) => char.charCodeAt(0));
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return undefined;
  }
}

/** Bytes are converted in chunks, because the number of arguments of a function call is limited. */
const CHUNK_BYTES = 8_192;

export function encodeBytes(bytes: Uint8Array): string {
  let binary = '';
  for (let at = 0; at < bytes.length; at += CHUNK_BYTES)
    binary += String.fromCharCode(...bytes.subarray(at, at + CHUNK_BYTES));
  return btoa(binary);
}

/** Returns undefined for text that is not base64. */
export function decodeBytes(encoded: string): Uint8Array | undefined {
  try {
    const binary = atob(encoded);
    return new Uint8Array(binary.length).map((_each, at) => binary.charCodeAt(at));
  } catch {
    return undefined;
  }
}
