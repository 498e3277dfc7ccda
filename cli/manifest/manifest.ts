// A manifest is one Kubernetes object that the CLI has read from a file. It keeps the parsed nodes with their offsets,
// so that errors can point to a line and column.
import { stringOf } from '#core/base/json-fields.ts';
import { positionIn } from './position.ts';
import type { OffsetMessage } from './parse-yaml.ts';
import { valueOf, type YamlNode } from './yaml-node.ts';

/** The contents of a file, or of stdin. */
export interface SourceFile {
  /** The path as the user typed it, or `stdin` for `-`. */
  readonly name: string;
  readonly text: string;
}

/** One object from a file, not yet validated. */
export interface Manifest {
  readonly file: SourceFile;
  readonly root: YamlNode;
  readonly value: unknown;
  /** Empty if the object has none. */
  readonly kind: string;
  readonly apiVersion: string;
  readonly name: string;
  /** Empty if the object has none. */
  readonly namespace: string;
  readonly changes: readonly OffsetMessage[];
}

export function manifestOf(file: SourceFile, root: YamlNode, changes: readonly OffsetMessage[]): Manifest {
  const value = valueOf(root);
  const fields = fieldsOf(value);
  const { name, generateName, namespace } = fieldsOf(fields['metadata']);
  return {
    file,
    root,
    value,
    kind: stringOf(fields['kind']) ?? '',
    apiVersion: stringOf(fields['apiVersion']) ?? '',
    // A cluster would append a random suffix to `generateName`.
    name: stringOf(name ?? generateName) ?? '',
    namespace: stringOf(namespace) ?? '',
    changes,
  };
}

/** Names an object in messages: `Workflow train`, or by its line if it has no name. */
export function titleOf(manifest: Manifest): string {
  const { kind, name } = manifest;
  if (kind !== '' && name !== '') return `${kind} ${name}`;
  return `${kind === '' ? 'the object' : kind} in line ${positionIn(manifest.file, manifest.root.start).line}`;
}

export function fieldsOf(value: unknown): Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value) ? (value as Record<string, unknown>) : {};
}
