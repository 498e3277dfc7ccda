// Reads JSON whose shape cannot be trusted, such as a message, a stored record or a patch. Nothing here throws.

export type Fields = Readonly<Record<string, unknown>>;

/** Undefined if the text is not JSON. */
export function jsonIn(text: string | null | undefined, parse: (text: string) => unknown = JSON.parse): unknown {
  try {
    return parse(text ?? '');
  } catch {
    return undefined;
  }
}

/** The fields of an object or an array. Any other value has none. */
export function fieldsOf(value: unknown): Fields {
  return typeof value === 'object' && value !== null ? (value as Fields) : {};
}

/** Undefined for an array, and for any other value that is not an object. */
export function objectOf(value: unknown): Fields | undefined {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Fields) : undefined;
}

export function stringOf(value: unknown): string | undefined {
  return typeof value === 'string' ? value : undefined;
}
