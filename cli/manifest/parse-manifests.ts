// Parses a YAML or JSON file into Kubernetes objects, as `kubectl apply` would read it, and collects syntax errors with
// their positions.
import { findingAt, type Finding } from './finding.ts';
import { manifestOf, type Manifest, type SourceFile } from './manifest.ts';
import { maxManifestBytes, tooLargeText } from './file-sizes.ts';
import { readJsonObjects, type JsonObjects } from './json-objects.ts';
import { objectsIn } from './listed-objects.ts';
import { newAliasBudget, parseYaml, type DuplicateKeys, type ParsedYaml, type OffsetMessage } from './parse-yaml.ts';

/** Only LF counts as a line ending here, because kubectl splits documents before it parses YAML. */
const separator = /(?:^|\n)---([^\n]*)/g;

export interface ParsedFile {
  readonly manifests: readonly Manifest[];
  /** Errors for documents that are not valid YAML, or not objects. */
  readonly findings: readonly Finding[];
}

/** Returns every object in a file. A document with a syntax error does not prevent the others from being read. */
export function parseManifests(file: SourceFile, duplicateKeys?: DuplicateKeys): ParsedFile {
  const manifests: Manifest[] = [];
  const findings: Finding[] = [];
  const reportError = (offset: number, message: string): void => {
    findings.push(findingAt(file, offset, { severity: 'error', message }));
  };
  const add = ({ root, changes }: ParsedYaml): void => {
    if (root === undefined || (root.kind === 'Scalar' && root.value === null)) return;
    if (root.kind !== 'Mapping') reportError(root.start, notAnObject(root.kind));
    for (const { node, from, to } of root.kind === 'Mapping' ? objectsIn(root, reportError) : []) {
      const within = changes.filter(({ offset }) => offset >= from && offset < to);
      manifests.push(manifestOf(file, node, within));
    }
  };
  if (file.text.length > maxManifestBytes) {
    reportError(0, tooLargeText(maxManifestBytes));
    return { manifests, findings };
  }
  const budget = newAliasBudget();
  const { json, yaml, problems } = splitDocuments(file.text);
  for (const object of json) add(object);
  for (const { offset, message } of problems) reportError(offset, message);
  for (const { text, base } of yaml) {
    const parsed = parseYaml(text, base, budget, duplicateKeys);
    if (parsed.ok) add(parsed.value);
    else reportError(parsed.error.offset, parsed.error.message);
  }
  if (manifests.length === 0 && findings.length === 0)
    reportError(
      0,
      'the file contains no object; a Workflow begins with apiVersion: arpeggio.dev/v1alpha1 and kind: Workflow',
    );
  return { manifests, findings };
}

function notAnObject(kind: 'Scalar' | 'Sequence'): string {
  return `this document is ${kind === 'Scalar' ? 'text' : 'a list'}, not a Kubernetes object; put --- between objects`;
}

/** A YAML document, which is parsed independently of the rest of its file. */
interface Document {
  readonly text: string;
  /** Its offset in the file. */
  readonly base: number;
}

interface Documents {
  /** The consecutive JSON objects at the start of the file. */
  readonly json: readonly ParsedYaml[];
  readonly yaml: readonly Document[];
  /** Separators that kubectl would reject, and JSON strings that it would alter. */
  readonly problems: readonly OffsetMessage[];
}

/**
 * Splits a file by kubectl's rules: reads JSON objects for as long as possible, and splits the rest into YAML documents
 * at lines that start with `---`.
 */
function splitDocuments(text: string): Documents {
  const json = text.trimStart().startsWith('{') ? readJsonObjects(text) : { objects: [], problems: [], end: 0 };
  const { yaml, problems } = documentsAfter(json, text);
  return { json: json.objects, yaml, problems: [...json.problems, ...problems] };
}

function documentsAfter({ objects, end }: JsonObjects, text: string): Omit<Documents, 'json'> {
  if (objects.length === 0) return yamlIn(text, 0);
  const rest = text.slice(end).trimStart();
  if (rest === '') return { yaml: [], problems: [] };
  if (objects.length === 1) return yamlIn(text, end + (/^[^\S\n]*\n?/.exec(text.slice(end))?.[0].length ?? 0));
  const message =
    'this is not JSON; after two JSON objects without --- between them, kubectl expects the rest of the file to ' +
    'be JSON';
  return { yaml: [], problems: [{ offset: text.length - rest.length, message }] };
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
