// Lets a condition in a WorkflowTemplate read `parameters.NAME`. Each use is replaced by the value as a CEL literal when
// the template is copied, so a run's conditions depend on nothing but its spec, and no value is read as an expression.
import { stringifyJson } from '#core/base/json-text.ts';
import { parseSyntax } from '#core/resources/expressions/read-expression.ts';
import { callOf, childNodesOf, fieldOf, type Call, type SyntaxNode } from '#core/resources/expressions/syntax.ts';
import { numberTextOf } from '../workflow/marked-numbers.ts';

const variable = 'parameters';

interface Use {
  readonly node: SyntaxNode;
  readonly name: string;
  /** Set if the node is `has(parameters.NAME.a.b)`: the keys after the name. CEL allows no literal within `has`. */
  readonly testedKeys?: readonly string[];
}

/** Returns text that is not valid CEL unchanged, so that the check of the spec reports it. */
export function withParameterValues(condition: string, valueOf: (name: string) => unknown): string {
  const root = condition.includes(variable) ? parseSyntax(condition) : undefined;
  const uses = root === undefined ? [] : usesIn(root).toSorted((one, other) => other.node.start - one.node.start);
  return uses.reduce((text, { node, name, testedKeys }) => {
    const value = valueOf(name);
    const literal = testedKeys === undefined ? literalOf(value) : String(hasField(value, testedKeys));
    return text.slice(0, node.start) + literal + text.slice(node.end);
  }, condition);
}

function usesIn(node: SyntaxNode): readonly Use[] {
  const call = callOf(node);
  if (call !== undefined) return usesInCall(node, call);
  const [name, ...deeper] = keysOf(node) ?? [];
  return name !== undefined && deeper.length === 0 ? [{ node, name }] : childNodesOf(node).flatMap(usesIn);
}

function usesInCall(node: SyntaxNode, { name, receiver, args: [first] }: Call): readonly Use[] {
  // In `list.exists(parameters, …)`, the name means the macro's own variable.
  if (receiver !== undefined && isVariable(first)) return usesIn(receiver);
  const [tested, ...testedKeys] = (name === 'has' ? keysOf(first) : undefined) ?? [];
  return tested === undefined ? childNodesOf(node).flatMap(usesIn) : [{ node, name: tested, testedKeys }];
}

function isVariable(node: SyntaxNode | undefined): boolean {
  return node?.op === 'id' && node.args === variable;
}

/** The keys of `parameters.a.b`. Undefined for any other node. */
function keysOf(node: SyntaxNode | undefined): readonly string[] | undefined {
  if (isVariable(node)) return [];
  const access = node && fieldOf(node);
  const outer = access && keysOf(access.of);
  return outer && [...outer, access.field];
}

function hasField(value: unknown, [key, ...inner]: readonly string[]): boolean {
  if (key === undefined) return true;
  const isObject = typeof value === 'object' && value !== null && !Array.isArray(value);
  return isObject && Object.hasOwn(value, key) && hasField(Reflect.get(value, key), inner);
}

/** `dyn` makes the value behave as a task's result does: its type is checked when the condition is evaluated. */
function literalOf(value: unknown): string {
  const number = numberTextOf(value);
  if (number !== undefined) return /\d/.test(number) ? `dyn(${number})` : `dyn(double("${number}"))`;
  if (typeof value !== 'object' || value === null) return `dyn(${stringifyJson(value)})`;
  if (Array.isArray(value)) return `dyn([${value.map(literalOf).join(', ')}])`;
  const fields = Object.entries(value).map(([key, item]) => `${stringifyJson(key)}: ${literalOf(item)}`);
  return `dyn({${fields.join(', ')}})`;
}
