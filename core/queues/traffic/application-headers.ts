// Selects the headers of a call that belong to the application, by the rule in `ignored-headers.ts`.
import { entries, quote, unquote } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { contextHeaders, ignoredHeaders, nestingHeaders, protocolHeaders } from './ignored-headers.ts';

export type Header = readonly [name: string, value: JsonText];

/**
 * Returns the headers that may change the result of a call. A name may occur more than once. `alsoIgnored` is matched
 * like `ignoredHeaders`.
 */
export function applicationHeadersOf(
  headers: Iterable<Header>,
  alsoIgnored: readonly string[] = [],
): readonly Header[] {
  const ignored = alsoIgnored.length === 0 ? ignoredHeaders : [...ignoredHeaders, ...alsoIgnored.map(normalize)];
  return [...headers].filter(([name]) => !protocolHeaders.includes(name)).flatMap((each) => flatten(each, ignored));
}

function normalize(name: string): string {
  return name.toLowerCase().replaceAll('-', '_');
}

function flatten(header: Header, ignored: readonly string[]): readonly Header[] {
  const [name, value] = header;
  const normalized = normalize(name);
  if (value === nullText || isIgnored(normalized, ignored)) return [];
  const nested = nestingHeaders.includes(name) ? entries(value) : undefined;
  const members = contextHeaders.includes(normalized) ? membersOf(header) : undefined;
  const inner = nested ?? members;
  return inner === undefined ? [header] : [...inner].flatMap((each) => flatten(each, ignored));
}

function isIgnored(name: string, ignored: readonly string[]): boolean {
  return ignored.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
}

function membersOf([header, value]: Header): readonly Header[] | undefined {
  const members = value.startsWith('"') ? parseBaggage(unquote(value) ?? value) : entries(value);
  return members && [...members].map(([name, text]) => [`${header}.${name}`, text]);
}

/** The properties of a member stay part of its value. */
function parseBaggage(list: string): readonly Header[] {
  return list
    .split(',')
    .filter((member) => member.trim() !== '')
    .map((member) => {
      const [name = '', ...value] = member.split('=');
      return [name.trim(), quote(value.join('=').trim())];
    });
}
