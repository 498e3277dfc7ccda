// The syntax tree that the CLI's YAML parser produces.

/**
 * A YAML node as written, before aliases are expanded and plain scalars get their types. Offsets count from the start
 * of the document.
 */
export type SyntaxNode = SyntaxScalar | SyntaxSequence | SyntaxMapping | SyntaxAlias;

interface SyntaxNodeBase {
  readonly start: number;
  /** The name by which aliases refer to this node. */
  readonly anchor?: string | undefined;
}

export interface SyntaxScalar extends SyntaxNodeBase {
  readonly kind: 'Scalar';
  readonly text: string;
  readonly isPlain: boolean;
  /** An explicit tag, such as `!!str`. */
  readonly tag?: string | undefined;
}

export interface SyntaxSequence extends SyntaxNodeBase {
  readonly kind: 'Sequence';
  readonly items: readonly SyntaxNode[];
}

export interface SyntaxMapping extends SyntaxNodeBase {
  readonly kind: 'Mapping';
  readonly pairs: readonly (readonly [key: SyntaxNode, value: SyntaxNode])[];
}

export interface SyntaxAlias extends SyntaxNodeBase {
  readonly kind: 'Alias';
  readonly name: string;
  /** The anchored node. It is still incomplete during parsing if the alias is nested inside it. */
  readonly target: SyntaxNode;
}
