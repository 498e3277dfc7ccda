// Parses one YAML document into values with their file offsets, exactly as kubectl would. It resolves aliases, merge
// keys and scalar types, and limits the expansion of aliases.
import { fail, ok, type Result } from '#core/base/result.ts';
import { canonicalJson, isRawNumber } from '#core/base/json-text.ts';
import { oddCharacterWarning, readPlain, readTagged, type Scalar } from './scalar.ts';
import { parseDocument } from './yaml/parser.ts';
import { Refused } from './yaml/yaml-error.ts';
import type { SyntaxAlias, SyntaxMapping, SyntaxNode, SyntaxScalar } from './yaml/syntax-node.ts';
import { valueOf, type MappingEntry, type MappingNode, type ScalarNode, type YamlNode } from './yaml-node.ts';

/** A decimal number of up to six digits. kubectl would reformat a longer one. */
const shortFraction = /^-?(?=[0-9.]{1,7}$)[0-9]+(\.[0-9]+)?$/;
const maxIntegerLength = 18;

/** A message about an offset in a file. */
export interface OffsetMessage {
  readonly offset: number;
  readonly message: string;
  /** The message is about a number that only `kubectl apply` changes, because our own commands mark it. */
  readonly isMarkable?: boolean;
}

export interface ParsedYaml {
  /** Undefined for an empty document. */
  readonly root: YamlNode | undefined;
  /** Warnings about values that kubectl or the API server would read differently from how they are written. */
  readonly changes: readonly OffsetMessage[];
}

/** Far above the maximum number of members of a Workflow. */
const maxNodes = 2_000_000;
/**
 * A string counts as one extra node for every `charactersPerNode` characters, so that aliases of long strings are
 * limited too.
 */
const charactersPerNode = 8;

/** The number of nodes that aliases may still add. All documents of a file share one budget. */
export interface AliasBudget {
  left: number;
}

export function newAliasBudget(): AliasBudget {
  return { left: maxNodes };
}

/** kubectl and Helm keep the last value of a key. */
export type DuplicateKeys = 'Refuse' | 'KeepLast';

/** Parses one document. `base` is its offset in the file. */
export function parseYaml(
  text: string,
  base: number,
  budget = newAliasBudget(),
  duplicateKeys: DuplicateKeys = 'Refuse',
): Result<ParsedYaml, OffsetMessage> {
  const control = controlCharacter.exec(text);
  if (control !== null) return fail({ offset: base + control.index, message: controlMessage(control[0]) });
  let errorPrefix = 'invalid YAML: ';
  try {
    const syntax = parseDocument(text);
    errorPrefix = '';
    const composer = new Composer(base, budget, duplicateKeys);
    return ok({ root: syntax === undefined ? undefined : composer.node(syntax), changes: composer.changes });
  } catch (error) {
    if (!(error instanceof Refused)) throw error;
    return fail({ offset: base + error.offset, message: errorPrefix + error.message });
  }
}

/** The characters that YAML 1.1 does not allow. */
const controlCharacter = /[\0-\x08\v\f\x0E-\x1F\x7F-\x84\x86-\x9F\uFFFE\uFFFF]/;

function controlMessage(character: string): string {
  if (character === '\0') return 'the file is binary, or UTF-16 without a byte-order mark; save it as UTF-8';
  const code = character.charCodeAt(0).toString(16).toUpperCase().padStart(4, '0');
  return `the file contains the control character U+${code}, which kubectl rejects; remove it`;
}

type Entries = MappingNode['entries'];

/** Converts the syntax tree to values, and expands aliases. */
class Composer {
  readonly changes: OffsetMessage[] = [];
  readonly #base: number;
  readonly #budget: AliasBudget;
  readonly #duplicateKeys: DuplicateKeys;
  /** The value of each anchored node. It is undefined while that node is being built. */
  readonly #anchored = new Map<SyntaxNode, YamlNode | undefined>();

  constructor(base: number, budget: AliasBudget, duplicateKeys: DuplicateKeys) {
    this.#duplicateKeys = duplicateKeys;
    this.#base = base;
    this.#budget = budget;
  }

  node(syntax: SyntaxNode): YamlNode {
    if (syntax.anchor === undefined) return this.#make(syntax);
    this.#anchored.set(syntax, undefined);
    const node = this.#make(syntax);
    this.#anchored.set(syntax, node);
    return node;
  }

  #make(syntax: SyntaxNode): YamlNode {
    const start = this.#base + syntax.start;
    switch (syntax.kind) {
      case 'Alias':
        return this.#aliased(syntax);
      case 'Scalar':
        return this.#scalar(syntax, start);
      case 'Mapping':
        return this.#mapping(syntax, start);
      case 'Sequence': {
        const items = syntax.items.map((item) => this.node(item));
        return { kind: 'Sequence', start, size: sizeOf(items, syntax), items };
      }
    }
  }

  #aliased({ name, start, target }: SyntaxAlias): YamlNode {
    const node = this.#anchored.get(target);
    if (node === undefined)
      throw new Refused(start, `the alias *${name} is inside its own anchor &${name}, so it would expand forever`);
    this.#budget.left -= node.size;
    if (this.#budget.left < 0)
      throw new Refused(
        start,
        'the file is too large after its YAML aliases are expanded; use fewer nested aliases, or fewer aliases ' +
          'of long values',
      );
    return node;
  }

  #scalar(syntax: SyntaxScalar, start: number): ScalarNode {
    const { text, tag, isPlain } = syntax;
    const read: Result<Scalar, string> =
      tag !== undefined ? readTagged(tag, text) : isPlain ? readPlain(text) : ok({ value: text });
    if (!read.ok) throw new Refused(syntax.start, read.error);
    const { value, change, mark } = read.value;
    if (change !== undefined) this.changes.push({ offset: start, message: change, isMarkable: mark !== undefined });
    const odd = oddCharacterWarning(text);
    if (odd !== undefined) this.changes.push({ offset: start, message: odd });
    return { kind: 'Scalar', start, size: 1 + textSize(text), text, value, mark };
  }

  /** Applies keys and merges in document order. Later ones override earlier ones, as in kubectl. */
  #mapping(syntax: SyntaxMapping, start: number): MappingNode {
    const entries = new Map<string, MappingEntry>();
    const written = new Set<string>();
    for (const [key, value] of syntax.pairs) {
      if (isMerge(key)) {
        this.#merge(new Map(this.#sources(value).flatMap((source) => [...source.entries])), entries, written);
        continue;
      }
      const name = this.#nameOf(key);
      if (written.has(name) && this.#duplicateKeys === 'Refuse')
        throw new Refused(
          key.start,
          `duplicate key ${name}: kubectl would keep only the last value, so remove one of them`,
        );
      written.add(name);
      entries.set(name, { keyStart: this.#base + key.start, node: this.node(value) });
    }
    const nodes = Array.from(entries.values(), ({ node }) => node);
    return { kind: 'Mapping', start, size: sizeOf(nodes, syntax) + textSize([...entries.keys()].join('')), entries };
  }

  #nameOf(key: SyntaxNode): string {
    const name = fieldNameOfKey(this.node(key));
    if (!name.ok) throw new Refused(key.start, name.error);
    return name.value;
  }

  /** Returns the mappings that `<<` merges. The first of a list has precedence, so it is returned last. */
  #sources(value: SyntaxNode): readonly MappingNode[] {
    const node = this.node(value);
    return (node.kind === 'Sequence' ? node.items.toReversed() : [node]).map((source) => {
      if (source.kind === 'Mapping') return source;
      throw new Refused(value.start, 'the merge key << requires an object or a list of objects');
    });
  }

  #merge(merged: Entries, entries: Map<string, MappingEntry>, written: ReadonlySet<string>): void {
    for (const [name, entry] of merged) {
      const explicit = written.has(name) ? entries.get(name) : undefined;
      if (explicit !== undefined && canonicalJson(valueOf(explicit.node)) !== canonicalJson(valueOf(entry.node)))
        this.changes.push({
          offset: explicit.keyStart,
          message:
            `kubectl overwrites this ${name} with the value from the merge key << below it; put << first to keep ` +
            'this value',
        });
      entries.set(name, entry);
    }
  }
}

function isMerge(key: SyntaxNode): boolean {
  return key.kind === 'Scalar' && key.isPlain && key.text === '<<' && (key.tag === undefined || key.tag === '!!merge');
}

function sizeOf(nodes: readonly YamlNode[], { start }: SyntaxNode): number {
  const size = nodes.reduce((sum, node) => sum + node.size, 1);
  if (size > maxNodes)
    throw new Refused(start, 'this value is far larger than a cluster accepts; let a task load large data');
  return size;
}

function textSize(text: string): number {
  return Math.floor(text.length / charactersPerNode);
}

/**
 * YAML allows keys that are not strings, while JSON does not. Returns the field name that kubectl gives a key, such as
 * `true`, `5` or `1.5`, or an error that says why the key is not allowed.
 */
function fieldNameOfKey(key: YamlNode): Result<string, string> {
  if (key.kind === 'Mapping')
    return fail(
      'YAML reads {{ as an object used as a key: render the template first, or quote a string that starts with {{',
    );
  if (key.kind !== 'Scalar' || key.value === null)
    return fail('a key must be a string; kubectl does not accept lists, objects or null as keys');
  if (typeof key.value === 'string') return ok(key.value);
  if (typeof key.value === 'boolean') return ok(String(key.value));
  const written = isRawNumber(key.value) ? key.value.rawJSON : JSON.stringify(key.value);
  const isInteger = /^[-+]?([0-9_]+|0.[0-9a-fA-F_]+)$/.test(key.text) && written.length <= maxIntegerLength;
  return isInteger || shortFraction.test(written)
    ? ok(written)
    : fail(`the key ${key.text} is not a string; put it in quotes`);
}
