// The recursive-descent parser of the CLI's YAML reader. It builds a syntax tree from the scanner's tokens, and accepts
// what libyaml, and therefore kubectl, accepts.
import { Refused } from './yaml-error.ts';
import { Scanner } from './scanner.ts';
import type { SyntaxNode } from './syntax-node.ts';
import type { Token, TokenKind } from './token.ts';

/** The maximum nesting depth. It exceeds that of any valid workflow, and cannot overflow the stack. */
export const maxNestingDepth = 200;

/** Parses the root node of a document. Returns undefined for an empty document. Throws `Refused`. */
export function parseDocument(text: string): SyntaxNode | undefined {
  // kubectl adds a missing final line break.
  return new Parser(new Scanner(text.endsWith('\n') ? text : `${text}\n`)).document();
}

type Pair = readonly [SyntaxNode, SyntaxNode];

/**
 * The context of a node. `Value` is the value of a key in a block mapping, where the dashes of a list may be in the
 * key's column.
 */
type NodeContext = 'Block' | 'Value' | 'Flow';

interface Properties {
  readonly anchor?: string | undefined;
  readonly tag?: string | undefined;
}

/** Implements YAML's grammar, with the same leniency as libyaml. */
class Parser {
  readonly #scanner: Scanner;
  readonly #anchors = new Map<string, SyntaxNode>();
  #depth = 0;

  constructor(scanner: Scanner) {
    this.#scanner = scanner;
  }

  document(): SyntaxNode | undefined {
    if (this.#next() === 'StreamEnd') return undefined;
    if (this.#next() === 'DocumentStart') this.#scanner.take();
    const isEmpty = this.#isNext('DocumentStart', 'DocumentEnd', 'StreamEnd');
    const root = isEmpty ? undefined : this.#node('Block');
    if (this.#next() === 'DocumentEnd') this.#scanner.take();
    const { kind, start } = this.#scanner.peek();
    if (kind === 'StreamEnd') return root;
    const advice = kind === 'DocumentStart' ? 'save the file with LF line endings' : 'put a line --- between objects';
    throw new Refused(start, `unexpected content after the end of an object, which kubectl would not read; ${advice}`);
  }

  #next(): TokenKind {
    return this.#scanner.peek().kind;
  }

  #isNext(...kinds: readonly TokenKind[]): boolean {
    return kinds.includes(this.#next());
  }

  #node(context: NodeContext): SyntaxNode {
    if (this.#next() === 'Alias') return this.#alias(this.#scanner.take());
    const first = this.#scanner.peek();
    const properties = this.#properties();
    this.#depth += 1;
    if (this.#depth > maxNestingDepth)
      throw new Refused(first.start, `the value is nested more than ${maxNestingDepth} levels deep`);
    const node = this.#content(context, properties);
    this.#depth -= 1;
    if (node !== undefined) return node;
    if (properties.anchor === undefined && properties.tag === undefined)
      throw new Refused(first.start, 'a value is expected here');
    return this.#registerAnchor({ kind: 'Scalar', start: first.end, text: '', isPlain: true, ...properties });
  }

  /** Parses an optional anchor and an optional tag, in either order. */
  #properties(): Properties {
    const take = (kind: TokenKind): string | undefined =>
      this.#next() === kind ? this.#scanner.take().text : undefined;
    const anchor = take('Anchor');
    const tag = take('Tag');
    return { anchor: anchor ?? (tag === undefined ? undefined : take('Anchor')), tag };
  }

  #content(context: NodeContext, { anchor, tag }: Properties): SyntaxNode | undefined {
    const { kind, start, text = '', isPlain = false } = this.#scanner.peek();
    if (kind === 'Scalar') {
      this.#scanner.take();
      return this.#registerAnchor({ kind, start, text, isPlain, anchor, tag });
    }
    return isAllowedIn(kind, context) ? this.#collections[kind]?.(start, anchor) : undefined;
  }

  readonly #collections: Partial<Record<TokenKind, (start: number, anchor: string | undefined) => SyntaxNode>> = {
    BlockSequenceStart: (start, anchor) => this.#sequence(start, anchor, (items) => this.#blockItems(items)),
    BlockEntry: (start, anchor) => this.#sequence(start, anchor, (items) => this.#entries(items)),
    FlowSequenceStart: (start, anchor) => this.#sequence(start, anchor, (items) => this.#flowItems(items)),
    BlockMappingStart: (start, anchor) => this.#mapping(start, anchor, (pairs) => this.#blockPairs(pairs)),
    FlowMappingStart: (start, anchor) => this.#mapping(start, anchor, (pairs) => this.#flowPairs(pairs)),
  };

  /**
   * Registers the anchor before the node's children are parsed, so that an alias inside the node is detected as
   * recursive.
   */
  #registerAnchor<N extends SyntaxNode>(node: N): N {
    if (node.anchor !== undefined) this.#anchors.set(node.anchor, node);
    return node;
  }

  #alias({ text: name = '', start }: Token): SyntaxNode {
    const target = this.#anchors.get(name);
    if (target === undefined)
      throw new Refused(start, `the alias *${name} is undefined: there is no anchor &${name} before it`);
    return { kind: 'Alias', start, name, target };
  }

  #sequence(start: number, anchor: string | undefined, fill: (items: SyntaxNode[]) => void): SyntaxNode {
    const items: SyntaxNode[] = [];
    const node = this.#registerAnchor({ kind: 'Sequence', start, items, anchor });
    fill(items);
    return node;
  }

  #mapping(start: number, anchor: string | undefined, fill: (pairs: Pair[]) => void): SyntaxNode {
    const pairs: Pair[] = [];
    const node = this.#registerAnchor({ kind: 'Mapping', start, pairs, anchor });
    fill(pairs);
    return node;
  }

  #blockItems(items: SyntaxNode[]): void {
    this.#scanner.take();
    while (this.#next() === 'BlockEntry') {
      const { end } = this.#scanner.take();
      items.push(this.#isNext('BlockEntry', 'BlockEnd') ? emptyScalar(end) : this.#node('Block'));
    }
    this.#endBlock('expected an item of the list above: the dash is missing, or the indentation differs');
  }

  /** Parses a list whose dashes are in the column of its key. */
  #entries(items: SyntaxNode[]): void {
    while (this.#next() === 'BlockEntry') {
      const { end } = this.#scanner.take();
      items.push(this.#isNext('BlockEntry', 'Key', 'Value', 'BlockEnd') ? emptyScalar(end) : this.#node('Block'));
    }
  }

  #blockPairs(pairs: Pair[]): void {
    this.#scanner.take();
    while (this.#next() === 'Key') {
      const { end } = this.#scanner.take();
      const key = this.#valueOrEmpty(end);
      const hasValue = this.#next() === 'Value';
      pairs.push([key, hasValue ? this.#valueOrEmpty(this.#scanner.take().end) : emptyScalar(end)]);
    }
    this.#endBlock('expected a key of the object above: the colon is missing, or the indentation differs');
  }

  #valueOrEmpty(at: number): SyntaxNode {
    return this.#isNext('Key', 'Value', 'BlockEnd') ? emptyScalar(at) : this.#node('Value');
  }

  #endBlock(otherwise: string): void {
    const { kind, start } = this.#scanner.peek();
    if (kind !== 'BlockEnd') throw new Refused(start, otherwise);
    this.#scanner.take();
  }

  #flowItems(items: SyntaxNode[]): void {
    this.#flow('FlowSequenceEnd', () => {
      if (this.#next() !== 'Key') items.push(this.#node('Flow'));
      else {
        const { start } = this.#scanner.take();
        items.push({ kind: 'Mapping', start, pairs: [this.#flowPair('FlowSequenceEnd')] });
      }
    });
  }

  #flowPairs(pairs: Pair[]): void {
    this.#flow('FlowMappingEnd', () => {
      if (this.#next() !== 'Key') {
        const key = this.#node('Flow');
        pairs.push([key, emptyScalar(this.#scanner.peek().start)]);
      } else {
        this.#scanner.take();
        pairs.push(this.#flowPair('FlowMappingEnd'));
      }
    });
  }

  /** Parses the comma-separated items between a pair of brackets. */
  #flow(close: TokenKind, takeItem: () => void): void {
    const open = this.#scanner.take();
    let isFirst = true;
    while (this.#next() !== close) {
      if (!isFirst) this.#takeComma(open, close);
      isFirst = false;
      if (this.#next() !== close) takeItem();
    }
    this.#scanner.take();
  }

  #takeComma(open: Token, close: TokenKind): void {
    const bracket = close === 'FlowSequenceEnd' ? ']' : '}';
    const { kind, start } = this.#scanner.peek();
    if (kind === 'StreamEnd') throw new Refused(open.start, `the bracket that opens here has no closing ${bracket}`);
    if (kind !== 'FlowEntry') throw new Refused(start, `a comma or ${bracket} is missing before this`);
    this.#scanner.take();
  }

  #flowPair(close: TokenKind): Pair {
    const isNoNode = (): boolean => this.#isNext('Value', 'FlowEntry', close);
    const key = isNoNode() ? emptyScalar(this.#scanner.peek().start) : this.#node('Flow');
    if (this.#next() !== 'Value') return [key, emptyScalar(this.#scanner.peek().start)];
    const { end } = this.#scanner.take();
    return [key, this.#isNext('FlowEntry', close) ? emptyScalar(end) : this.#node('Flow')];
  }
}

function isAllowedIn(kind: TokenKind, context: NodeContext): boolean {
  if (kind === 'BlockEntry') return context === 'Value';
  return context !== 'Flow' || (kind !== 'BlockSequenceStart' && kind !== 'BlockMappingStart');
}

function emptyScalar(start: number): SyntaxNode {
  return { kind: 'Scalar', start, text: '', isPlain: true };
}
