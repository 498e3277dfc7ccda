// A finding is an error or warning about a manifest, with its file, line and column. This file creates, sorts and
// formats findings like a compiler's diagnostics.
import { plainLine } from '#core/base/plain-text.ts';
import type { Position } from './position.ts';
import { positionIn } from './position.ts';
import type { Manifest, SourceFile } from './manifest.ts';
import { findNode, parseFieldPath, type YamlNode } from './yaml-node.ts';

export type Severity = 'error' | 'warning';

/** An error or warning at a position in a file. */
export interface Finding extends Position {
  readonly severity: Severity;
  readonly file: string;
  /** The field path, such as `spec.chain[2].args`. Absent if the finding is about the file. */
  readonly path?: string;
  readonly message: string;
}

const maxValueLength = 60;

/** Formats a finding on one line: `train.yaml:12:7: error: spec.chain[2].args: must be a list (got 5)`. */
export function formatFinding({ file, line, column, severity, path, message }: Finding): string {
  return plainLine(`${file}:${line}:${column}: ${severity}: ${path === undefined ? '' : `${path}: `}${message}`);
}

export function findingAt(
  file: SourceFile,
  offset: number,
  { severity, message }: Pick<Finding, 'severity' | 'message'>,
): Finding {
  return { severity, file: file.name, ...positionIn(file, offset), message };
}

/** Creates a finding about a field of an object. A scalar value is quoted in the message, truncated if it is long. */
export function findingOf(
  { file, root }: Pick<Manifest, 'file' | 'root'>,
  path: string,
  { severity, message }: Pick<Finding, 'severity' | 'message'>,
): Finding {
  const found = findNode(root, parseFieldPath(path));
  const value = found.isWhole && !message.startsWith('unknown field') ? shownValue(found.node) : undefined;
  const omitsValue = value === undefined || message.includes(`is ${value}`);
  const text = omitsValue ? message : `${message} (got ${value})`;
  return { severity, file: file.name, ...positionIn(file, found.start), path, message: text };
}

function shownValue(node: YamlNode): string | undefined {
  if (node.kind !== 'Scalar') return undefined;
  const text = typeof node.value === 'string' ? JSON.stringify(node.text) : node.text === '' ? 'null' : node.text;
  return text.length > maxValueLength ? `${text.slice(0, maxValueLength)}…` : text;
}

export function hasErrors(findings: readonly Finding[]): boolean {
  return findings.some(({ severity }) => severity === 'error');
}

/**
 * Returns the errors, and the warnings at the same positions. For example, the warning that YAML reads a key as `true`
 * explains the error about an unknown field.
 */
export function errorsWithRelatedWarnings(findings: readonly Finding[]): readonly Finding[] {
  const positionKey = ({ file, line, column }: Finding): string => `${file}:${line}:${column}`;
  const errorPositions = new Set(findings.filter(({ severity }) => severity === 'error').map(positionKey));
  return findings.filter((finding) => errorPositions.has(positionKey(finding)));
}

/** Sorts findings by file, in the order given, and then by position. Removes duplicates. */
export function sortFindings(findings: readonly Finding[]): readonly Finding[] {
  const files = [...new Set(findings.map(({ file }) => file))];
  const sorted = findings.toSorted(
    (a, b) => files.indexOf(a.file) - files.indexOf(b.file) || a.line - b.line || a.column - b.column,
  );
  return [...new Map(sorted.map((finding) => [formatFinding(finding), finding])).values()];
}
