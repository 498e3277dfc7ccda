/**
 * Hashes a string to a number in [0, 1) (FNV-1a, 32 bits). Used for deterministic jitter: two operators that decide on
 * the same attempt choose the same delay.
 */
export function hashFraction(text: string): number {
  let hash = 0x811c9dc5;
  for (let i = 0; i < text.length; i += 1) hash = Math.imul(hash ^ text.charCodeAt(i), 0x01000193);
  // The finalizer of murmur3. Without it, strings that differ only at their end hash to nearby numbers.
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return ((hash ^ (hash >>> 16)) >>> 0) / 0x1_0000_0000;
}
