// Splits a manifest file into its JSON and YAML documents, by the same rules as kubectl.
import { readJsonObjects } from './json-objects.ts';
import type { OffsetMessage, ParsedYaml } from './parse-yaml.ts';

/** A YAML document, which is parsed independently of the rest of its file. */
export interface Document {
  readonly text: string;
  /** Its offset in the file. */
  readonly base: number;
}

export interface Documents {
  /** The consecutive JSON objects at the start of the file. */
  readonly json: readonly ParsedYaml[];
  readonly yaml: readonly Document[];
  /** Separators that kubectl would reject. */
  readonly problems: readonly OffsetMessage[];
}

/** Only LF counts as a line ending here, because kubectl splits documents before it parses YAML. */
const separator = /(?:^|\n)---([^\n]*)/g;

/**
 * Reads JSON objects for as long as possible, and splits the rest into YAML documents at lines that start with `---`.
 */
export function splitDocuments(text: string): Documents {
  const { objects: json, end } = text.trimStart().startsWith('{') ? readJsonObjects(text) : { objects: [], end: 0 };
  if (json.length === 0) return { json, ...yamlIn(text, 0) };
  const rest = text.slice(end).trimStart();
  if (rest === '') return { json, yaml: [], problems: [] };
  if (json.length === 1)
    return { json, ...yamlIn(text, end + (/^[^\S\n]*\n?/.exec(text.slice(end))?.[0].length ?? 0)) };
  const message =
    'this is not JSON; after two JSON objects without --- between them, kubectl expects the rest of the file to ' +
    'be JSON';
  return { json, yaml: [], problems: [{ offset: text.length - rest.length, message }] };
}

function yamlIn(text: string, from: number): Omit<Documents, 'json'> {
  const yaml: Document[] = [];
  const problems: OffsetMessage[] = [];
  let start = from;
  for (const { 0: found, 1: trailing = '', index } of text.slice(from).matchAll(separator)) {
    const dashes = from + index + found.indexOf('---');
    const end = from + index + found.length;
    yaml.push({ text: text.slice(start, dashes), base: start });
    start = end + 1;
    if (/^\s*(#|$)/.test(trailing)) continue;
    const message = 'kubectl allows only a comment after --- on the same line; move this content to the next line';
    problems.push({ offset: end - trailing.trimStart().length, message });
  }
  yaml.push({ text: text.slice(start), base: start });
  return { yaml, problems };
}
