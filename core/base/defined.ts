type Defined<T> = { [Key in keyof T]?: Exclude<T[Key], undefined> };

/**
 * Copies an object without its undefined properties, so that an optional field is absent instead of set to undefined.
 */
export function defined<T extends object>(fields: T): Defined<T> {
  const kept: Record<string, unknown> = {};
  for (const key of Object.keys(fields)) {
    const value = (fields as Record<string, unknown>)[key];
    // The fields may come from a message, and assigning `__proto__` would change the prototype.
    if (value !== undefined && key !== '__proto__') kept[key] = value;
  }
  return kept as Defined<T>;
}
