// Selects the headers of a call that belong to the application, by the rule in `ignored-headers.ts`.
import { entries, quote, unquote } from '#core/base/json-span.ts';
import { nullText, type JsonText } from '#core/base/json-text.ts';
import { contextHeaders, ignoredHeaders, nestingHeaders, protocolHeaders } from './ignored-headers.ts';

export type Header = readonly [name: string, value: JsonText];

/** Returns the headers that may change the result of a call. A name may occur more than once. */
export function applicationHeadersOf(headers: Iterable<Header>): readonly Header[] {
  return [...headers].filter(([name]) => !protocolHeaders.includes(name)).flatMap(flatten);
}

function flatten(header: Header): readonly Header[] {
  const [name, value] = header;
  const normalized = name.toLowerCase().replaceAll('-', '_');
  if (value === nullText || isIgnored(normalized)) return [];
  const nested = nestingHeaders.includes(name) ? entries(value) : undefined;
  const members = contextHeaders.includes(normalized) ? membersOf(header) : undefined;
  const inner = nested ?? members;
  return inner === undefined ? [header] : [...inner].flatMap(flatten);
}

function isIgnored(name: string): boolean {
  return ignoredHeaders.some((each) => (each.endsWith('*') ? name.startsWith(each.slice(0, -1)) : name === each));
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
