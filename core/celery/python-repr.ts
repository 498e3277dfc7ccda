import { isRawNumber, stringifyJson } from '../base/json-text.ts';

/** Approximates Python's `repr` of a JSON value, for people to read. */
export function pythonRepr(value: unknown): string {
  if (value === null || value === undefined) return 'None';
  if (typeof value === 'boolean') return value ? 'True' : 'False';
  if (typeof value === 'string') return quotePython(value);
  if (Array.isArray(value)) return `[${value.map(pythonRepr).join(', ')}]`;
  if (typeof value !== 'object' || isRawNumber(value)) return stringifyJson(value);
  return `{${Object.entries(value)
    .map(([key, item]) => `${quotePython(key)}: ${pythonRepr(item)}`)
    .join(', ')}}`;
}

const jsonTokens = /"((?:[^"\\]|\\u[0-9a-fA-F]{4}|\\[^u])*)(?:"|.*)|true|false|null|NaN|Infinity|[,:]|\s+/g;
const pythonTokens: Readonly<Record<string, string>> = {
  true: 'True',
  false: 'False',
  null: 'None',
  NaN: 'nan',
  Infinity: 'inf',
  ',': ', ',
  ':': ': ',
};

/** Like `pythonRepr`, for JSON text that may be cut off anywhere. Numbers and the order of keys stay as written. */
export function pythonReprOfText(json: string): string {
  return json.replace(jsonTokens, (token, inner?: string) =>
    inner === undefined ? (pythonTokens[token] ?? '') : quotePython(unescaped(inner)),
  );
}

function unescaped(inner: string): string {
  try {
    return inner.includes('\\') ? (JSON.parse(`"${inner}"`) as string) : inner;
  } catch {
    return inner;
  }
}

function quotePython(value: string): string {
  const quote = value.includes("'") && !value.includes('"') ? '"' : "'";
  const inner = value.replaceAll('\\', '\\\\').replaceAll('\n', '\\n').replaceAll('\r', '\\r').replaceAll('\t', '\\t');
  return `${quote}${quote === "'" ? inner.replaceAll("'", "\\'") : inner}${quote}`;
}
