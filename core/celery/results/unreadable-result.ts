// Diagnoses a stored result that is not readable JSON. It recognizes pickle, msgpack, YAML and compression, so that the
// error can name the Celery setting to change.

const useJsonAdvice = "set result_serializer='json' in the worker's Celery app";

/** Formats other than JSON in which a result may be stored, recognized by how they begin. The first match counts. */
const formats: readonly { readonly begins: RegExp; readonly says: (found: RegExpExecArray) => string }[] = [
  {
    begins: /^\0celery-compressed\0([^\0]*)/,
    says: ([, type = '']) =>
      `compressed as ${type}, and cannot be decompressed: set result_compression to gzip, bzip2, lzma, brotli ` +
      `or zstd, or disable it, in the worker's Celery app`,
  },
  // Pickle protocol 2 and later. A msgpack map can begin with the same byte only if it is empty.
  { begins: /^\x80[\x02-\x05]/, says: () => `written as pickle: ${useJsonAdvice}` },
  { begins: /^[\x80-\x8f\xde\xdf]/, says: () => `written as msgpack: ${useJsonAdvice}` },
  { begins: /^[a-z_]+:(?: |\n)/, says: () => `written as YAML: ${useJsonAdvice}` },
  { begins: /^\s*\{/, says: () => 'not a Celery result: it is invalid JSON, or has no status field' },
];

/**
 * Explains to the author of a task why its stored result cannot be read. Bytes that are not UTF-8 must be passed as
 * Latin-1.
 */
export function explainUnreadableResult(text: string): string {
  for (const { begins, says } of formats) {
    const found = begins.exec(text);
    if (found !== null) return `the stored result is ${says(found)}`;
  }
  return `the stored result is not JSON: ${useJsonAdvice}`;
}

/**
 * Whether an unreadable result still shows that its task has not ended. All formats contain the name of the state as
 * plain text.
 */
export function isUnreadableYetUnfinished(text: string): boolean {
  const head = text.slice(0, 64);
  const state = /^status: *(.*)$/m.exec(text)?.[1] ?? (head.includes('status') ? head : undefined);
  return state !== undefined && !/SUCCESS|FAILURE|REVOKED/.test(state);
}
