// Typed accessors for the syntax tree of the CEL library, which the other files of this folder walk.

/** A node of the syntax tree that the CEL library creates, with the fields that this folder reads. */
export interface SyntaxNode {
  readonly op: string;
  readonly args: unknown;
  /** The position of the node in the text. */
  readonly start: number;
  readonly end: number;
  /** The expansion of a macro such as `all`. The library evaluates it instead of the node. */
  readonly meta: { readonly alternate?: SyntaxNode };
}

/** The child nodes as the author wrote them: for a macro, its receiver and arguments. */
export function childNodesOf({ op, args }: SyntaxNode): readonly SyntaxNode[] {
  if (op === 'value' || op === 'id') return [];
  if (isNode(args)) return [args];
  const found: readonly unknown[] = Array.isArray(args) ? (args as unknown[]).flat(2) : Object.values(args ?? {});
  return found.filter(isNode);
}

function isNode(value: unknown): value is SyntaxNode {
  return typeof value === 'object' && value !== null && 'op' in value;
}

/** A call of a function or a method by its name. */
export interface Call {
  readonly name: string;
  readonly receiver?: SyntaxNode;
  readonly args: readonly SyntaxNode[];
}

export function callOf({ op, args }: SyntaxNode): Call | undefined {
  if (op === 'call') {
    const [name, callArgs] = args as [string, SyntaxNode[]];
    return { name, args: callArgs };
  }
  if (op !== 'rcall') return undefined;
  const [name, receiver, methodArgs] = args as [string, SyntaxNode, SyntaxNode[]];
  return { name, receiver, args: methodArgs };
}

/** Reads an access to a field whose name is written out: `a.b` or `a["b"]`. Returns undefined for any other node. */
export function fieldOf({ op, args }: SyntaxNode): { readonly of: SyntaxNode; readonly field: string } | undefined {
  if (op === '.') {
    const [of, field] = args as [SyntaxNode, string];
    return { of, field };
  }
  if (op !== '[]') return undefined;
  const [of, index] = args as [SyntaxNode, SyntaxNode];
  return index.op === 'value' && typeof index.args === 'string' ? { of, field: index.args } : undefined;
}
