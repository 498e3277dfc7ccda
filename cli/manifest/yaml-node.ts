// The parsed values of a manifest, with their file offsets. Converts them to plain JavaScript values, and finds the
// node for a field path so that an error can point to its line.

/** A parsed value. Offsets count from the start of the file. */
export type YamlNode = ScalarNode | SequenceNode | MappingNode;

interface YamlNodeBase {
  readonly start: number;
  /** The number of nodes in this subtree, with aliases expanded. It is used to reject unbounded expansion. */
  readonly size: number;
}

export interface ScalarNode extends YamlNodeBase {
  readonly kind: 'Scalar';
  /** The source text, without quotes. */
  readonly text: string;
  readonly value: unknown;
  /** For a number that `value` does not have exactly: the form in which a spec keeps it. */
  readonly mark?: object | undefined;
}

export interface SequenceNode extends YamlNodeBase {
  readonly kind: 'Sequence';
  readonly items: readonly YamlNode[];
}

export interface MappingNode extends YamlNodeBase {
  readonly kind: 'Mapping';
  readonly entries: ReadonlyMap<string, MappingEntry>;
}

export interface MappingEntry {
  readonly keyStart: number;
  readonly node: YamlNode;
}

/**
 * Converts a node to a value as the API server would return it: numbers in its notation, and object keys in its sorted
 * order, which is the order that tasks see.
 */
export function valueOf(node: YamlNode): unknown {
  switch (node.kind) {
    case 'Scalar':
      return node.value;
    case 'Sequence':
      return node.items.map(valueOf);
    case 'Mapping':
      return Object.fromEntries(
        [...node.entries].sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, entry]) => [key, valueOf(entry.node)]),
      );
  }
}

const segment = /^(?:\.?([\w$-]+)|\."((?:[^"\\]|\\.)*)"|\[(\d+)\])/;

/** Splits a field path, such as `spec.chain[2]."odd key".args`, into its segments. */
export function parseFieldPath(path: string): readonly (string | number)[] {
  const steps: (string | number)[] = [];
  let rest = path;
  for (let found = segment.exec(rest); found !== null && rest !== ''; found = segment.exec(rest)) {
    const [whole, word, quoted, index] = found;
    steps.push(index === undefined ? (word ?? (JSON.parse(`"${quoted ?? ''}"`) as string)) : Number(index));
    rest = rest.slice(whole.length);
  }
  return steps;
}

/** The node at a path, and the offset of its key or item. If the path does not exist, its nearest existing ancestor. */
export interface FoundNode {
  readonly start: number;
  readonly node: YamlNode;
  /** Whether the complete path exists. */
  readonly isWhole: boolean;
}

export function findNode(root: YamlNode, steps: readonly (string | number)[]): FoundNode {
  let found: FoundNode = { start: root.start, node: root, isWhole: true };
  for (const step of steps) {
    const next = childOf(found.node, step);
    if (next === undefined) return { ...found, isWhole: false };
    found = next;
  }
  return found;
}

function childOf(node: YamlNode, step: string | number): FoundNode | undefined {
  if (node.kind === 'Sequence') {
    const item = typeof step === 'number' ? node.items[step] : undefined;
    return item === undefined ? undefined : { start: item.start, node: item, isWhole: true };
  }
  if (node.kind !== 'Mapping') return undefined;
  const entry = node.entries.get(String(step));
  return entry === undefined ? undefined : { start: entry.keyStart, node: entry.node, isWhole: true };
}
