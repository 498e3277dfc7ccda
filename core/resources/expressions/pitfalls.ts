// Lints a valid CEL condition for likely mistakes, such as integer division, `.length` instead of `size()`, or `==` on
// a fraction.
import { callOf, fieldOf, childNodesOf, type SyntaxNode } from './syntax.ts';

/** A valid expression. */
interface ParsedExpression {
  readonly text: string;
  readonly root: SyntaxNode;
}

const quoted = /"(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'/g;

/** Returns a warning for each likely mistake, saying what to write instead. */
export function pitfallsOf({ text, root }: ParsedExpression): readonly string[] {
  const comment = text.replaceAll(quoted, '""').includes('//')
    ? ['// starts a comment in CEL; use / for division']
    : [];
  return [...comment, ...pitfallsIn(root, text, false)];
}

/** `isInsideInt`: the node is inside int(…), so the author expects an integer. */
function pitfallsIn(node: SyntaxNode, text: string, isInsideInt: boolean): readonly string[] {
  const pitfall = isInsideInt ? undefined : pitfallOf(node, text);
  const isIntCall = isCallOf(node, 'int');
  return [
    ...(pitfall === undefined ? [] : [pitfall]),
    ...childNodesOf(node).flatMap((part) => pitfallsIn(part, text, isIntCall)),
  ];
}

function pitfallOf(node: SyntaxNode, text: string): string | undefined {
  const textOf = ({ start, end }: SyntaxNode): string => text.slice(start, end);
  const access = fieldOf(node);
  if (access?.field === 'length')
    return `${textOf(node)} reads a key named length; to get the length, write size(${textOf(access.of)})`;
  const parts = childNodesOf(node);
  if (node.op === '/' && !parts.some(isDouble)) {
    const [left = '', right = ''] = parts.map(textOf);
    return (
      `${textOf(node)} is an integer division if both operands are integers (100 / 200 is 0); write ` +
      `double(${left}) / ${right}, or int(${textOf(node)}) if that is intended`
    );
  }
  const fraction = node.op === '==' || node.op === '!=' ? parts.find(isFraction) : undefined;
  return fraction === undefined
    ? undefined
    : `a computed floating-point number is rarely exactly ${textOf(fraction)}; compare with a range, using < and >`;
}

function isFraction({ op, args }: SyntaxNode): boolean {
  return op === 'value' && typeof args === 'number' && !Number.isInteger(args);
}

/** Whether the author's intent is clear: the value is certainly a double, or int(…) marks it as an integer. */
function isDouble(node: SyntaxNode): boolean {
  if (node.op === 'value') return typeof node.args === 'number';
  // A template's parameter is replaced by dyn(VALUE).
  if (['+', '-', '*', '/', '-_'].includes(node.op) || isCallOf(node, 'dyn')) return childNodesOf(node).some(isDouble);
  return isCallOf(node, 'double') || isCallOf(node, 'int');
}

function isCallOf(node: SyntaxNode, name: string): boolean {
  return callOf(node)?.name === name;
}
