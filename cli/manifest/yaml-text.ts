// Serialises values as YAML for the manifests that the CLI generates. Short values use flow style, and strings are
// quoted wherever kubectl would misread them.
import { isRawNumber } from '#core/base/json-text.ts';
import { plainJson } from '#core/base/plain-text.ts';
import { readPlain } from './scalar.ts';

/** A value that fits within this width is written on one line. */
const maxLineWidth = 110;
const plain = /^([A-Za-z0-9_./*][A-Za-z0-9_./*@+-]*|\$float|\$int)$/;
const nonFiniteWords: Readonly<Record<string, string>> = { NaN: '.nan', Infinity: '.inf', '-Infinity': '-.inf' };

/** Formats a value as YAML that kubectl reads back unchanged, in the style of the examples. */
export function formatYaml(value: object): string {
  return `${blockOf(value, 0)}\n`;
}

/** Formats a mapping or list in block style. The first line is not indented. */
function blockOf(value: object, indent: number): string {
  const lead = `\n${' '.repeat(indent)}`;
  if (Array.isArray(value))
    return (value as readonly unknown[]).map((item) => `- ${nested(item, indent + 2)}`).join(lead);
  return Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(([key, item]) => `${textOf(key)}:${entryOf(item, indent)}`)
    .join(lead);
}

function entryOf(item: unknown, indent: number): string {
  // The outer levels always use block style: `metadata`, `spec`, and the steps of a canvas.
  const isOuter = indent === 0 || holdsObjects(item);
  const line = isOuter ? undefined : oneLine(item, indent);
  if (line !== undefined || !isNonEmptyCollection(item)) return ` ${line ?? flowOf(item)}`;
  const inner = indent + 2;
  return `\n${' '.repeat(inner)}${blockOf(item, inner)}`;
}

function nested(item: unknown, indent: number): string {
  return oneLine(item, indent) ?? (isNonEmptyCollection(item) ? blockOf(item, indent) : flowOf(item));
}

/** Returns the flow style of a value, or undefined if that is too long or the value has nested steps. */
function oneLine(value: unknown, indent: number): string | undefined {
  if (isNonEmptyCollection(value) && Object.values(value).some(holdsObjects)) return undefined;
  const line = flowOf(value);
  return line.length + indent <= maxLineWidth ? line : undefined;
}

function holdsObjects(value: unknown): boolean {
  return Array.isArray(value) && value.some((item) => isNonEmptyCollection(item) && !Array.isArray(item));
}

function isNonEmptyCollection(value: unknown): value is object {
  return typeof value === 'object' && value !== null && !isRawNumber(value) && Object.keys(value).length > 0;
}

function flowOf(value: unknown): string {
  if (typeof value === 'string') return textOf(value);
  if (typeof value === 'number') return nonFiniteWords[String(value)] ?? String(value);
  if (typeof value !== 'object' || value === null) return String(value);
  if (isRawNumber(value)) return value.rawJSON;
  if (Array.isArray(value)) return `[${(value as readonly unknown[]).map(flowOf).join(', ')}]`;
  const entries = Object.entries(value)
    .filter(([, item]) => item !== undefined)
    .map(([key, item]) => `${textOf(key)}: ${flowOf(item)}`);
  return entries.length === 0 ? '{}' : `{ ${entries.join(', ')} }`;
}

/** Formats a string. It is left unquoted only if no parser could read it as another type. */
function textOf(text: string): string {
  const read = plain.test(text) && !/^[*]/.test(text) ? readPlain(text) : undefined;
  if (read?.ok === true && read.value.value === text) return text;
  const quoted = plainJson(JSON.stringify(text));
  const isPrintable = /^[ -~]*$/.test(text) && !text.includes("'");
  return quoted.includes('\\') && isPrintable ? `'${text}'` : quoted;
}
