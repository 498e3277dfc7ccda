/**
 * The length of a text in UTF-8 bytes, without encoding it. An encoder replaces a lone half of a surrogate pair by the
 * replacement character, so it counts as three bytes.
 */
export function utf8Length(text: string): number {
  let bytes = text.length;
  for (let at = 0; at < text.length; at += 1) {
    const code = text.charCodeAt(at);
    if (code < 0x80) continue;
    bytes += code < 0x800 ? 1 : 2;
    if (isPair(text, at, code)) at += 1;
  }
  return bytes;
}

/** Whether a string is longer than `bytes` in UTF-8. Scans the characters only if `text.length` does not decide it. */
export function isLongerThan(text: string, bytes: number): boolean {
  if (text.length > bytes) return true;
  return text.length * 3 > bytes && utf8Length(text) > bytes;
}

function isPair(text: string, at: number, code: number): boolean {
  if (code < 0xd800 || code > 0xdbff) return false;
  const next = text.charCodeAt(at + 1);
  return next >= 0xdc00 && next <= 0xdfff;
}
