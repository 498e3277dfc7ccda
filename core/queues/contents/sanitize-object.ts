// Removes control characters from the objects that the data API serves. Errors, tracebacks and names come from
// arbitrary tasks, and `kubectl describe` would print them to the terminal unescaped.
import { isRawNumber } from '#core/base/json-text.ts';
import { plainJson, plainText } from '#core/base/plain-text.ts';

/** Fields that programs read, and that therefore stay unchanged. */
const verbatimFields: ReadonlySet<string> = new Set(['metadata', 'spec', 'result', 'taskId']);
/** Fields whose value is a string that contains JSON. */
const jsonFields: ReadonlySet<string> = new Set(['args', 'kwargs', 'resultJson']);

/** Returns a copy of the object without control characters in its human-readable strings. */
export function sanitizeObject<Item extends object>(item: Item): Item {
  return sanitizeValue(item, '') as Item;
}

function sanitizeValue(value: unknown, key: string): unknown {
  if (verbatimFields.has(key) || isRawNumber(value)) return value;
  if (typeof value === 'string') return jsonFields.has(key) ? plainJson(value) : plainText(value);
  if (Array.isArray(value)) return value.map((each) => sanitizeValue(each, key));
  if (value === null || typeof value !== 'object') return value;
  return Object.fromEntries(Object.entries(value).map(([name, each]) => [name, sanitizeValue(each, name)]));
}
