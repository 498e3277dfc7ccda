// Deep-copies a decoded argument. `value-reader.ts` uses it when several references name the same stored value, because
// a task may mutate what it gets.

export function isPlainObject(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && Object.getPrototypeOf(value) === Object.prototype;
}

/** Unlike with `structuredClone`, a Buffer stays a Buffer, and an async iterator is not copied. */
export function copyOf(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Symbol.asyncIterator in value) return value;
  if (Array.isArray(value)) return value.map(copyOf);
  if (isPlainObject(value)) return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, copyOf(each)]));
  return Buffer.isBuffer(value) ? Buffer.from(new Uint8Array(value).buffer) : structuredClone(value);
}
