type Defined<T> = { [Key in keyof T]?: Exclude<T[Key], undefined> };

/**
 * Copies an object without its undefined properties, so that an optional field is absent instead of set to undefined.
 */
export function defined<T extends object>(fields: T): Defined<T> {
  const copy: Record<string, unknown> = {};
  for (const key of Object.keys(fields)) {
    const value = (fields as Record<string, unknown>)[key];
    // The fields may come from a message, and assigning `__proto__` would change the prototype.
    if (value !== undefined && key !== '__proto__') copy[key] = value;
  }
  return copy as Defined<T>;
}
