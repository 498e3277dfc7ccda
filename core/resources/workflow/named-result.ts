// Finds and parses `{$result: name}` references, with which a Workflow passes the result of a named step to the
// arguments of a later task, or to a map as its items.

/** `{$result: name}` refers to the result of the step with that name, and `{$result: name.key}` to a field of it. */
export const namedResultKey = '$result';

type JsonObject = Readonly<Record<string, unknown>>;

/**
 * Finds all objects with a `$result` key, anywhere in the value. Iterative, because deeply nested arguments would
 * overflow the stack.
 */
export function findNamedResults(value: unknown): JsonObject[] {
  const found: JsonObject[] = [];
  const pending: JsonObject[] = isObject(value) ? [value] : [];
  for (let item = pending.pop(); item !== undefined; item = pending.pop()) {
    const isReference = Object.hasOwn(item, namedResultKey);
    if (isReference) found.push(item);
    for (const child of isReference ? [] : Object.values(item)) if (isObject(child)) pending.push(child);
  }
  return found.reverse();
}

function isObject(value: unknown): value is JsonObject {
  return typeof value === 'object' && value !== null;
}

/**
 * Returns the value of `$result` in such an object, or undefined if it is not a string or the object has other keys.
 */
export function nameOfResult(reference: JsonObject): string | undefined {
  const name = reference[namedResultKey];
  return typeof name === 'string' && Object.keys(reference).length === 1 ? name : undefined;
}

/** A parsed `$result` reference. */
export interface ResultReference {
  readonly name: string;
  /** The keys that lead to a field of the result, the outermost first. Never empty. */
  readonly field?: readonly string[];
}

/** Splits a reference at its dots. A step name contains no dot, so the first one ends it. */
export function resultReferenceOf(text: string): ResultReference {
  const [name = '', ...field] = text.split('.');
  return field.length === 0 ? { name } : { name, field };
}

/** Whether the `over` of a map is a `$result` reference rather than a list of items. */
export function isNamedResult(value: unknown): value is { readonly $result: string } {
  return isObject(value) && nameOfResult(value) !== undefined;
}
