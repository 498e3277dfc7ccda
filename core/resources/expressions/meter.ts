// Enforces a cost budget on the evaluation of a CEL expression. The library has no such limit, so a short condition
// over two lists of thousands of entries could block the operator for all other workflows.
import { callOf, childNodesOf, type SyntaxNode } from './syntax.ts';

/** The remaining budget of one evaluation. Below zero, the limit is exceeded and the result must not be used. */
export interface Meter {
  left: number;
}

type Evaluate = (this: SyntaxNode, evaluator: unknown, node: SyntaxNode, context: unknown) => unknown;

/**
 * Thrown whenever an evaluation continues after its budget is spent. There is only one instance, because it may be
 * thrown many times.
 */
export const budgetExceeded = new Error('the expression exceeded its evaluation budget');

/**
 * Searching for a pattern of up to this many characters takes one pass over the text. A longer pattern may take many
 * passes.
 */
const shortPattern = 64;
const longPatternPasses = 256;

/**
 * Instruments every node of a parsed expression to charge the meter when it is evaluated. Where an operation takes
 * longer for a larger value, the size of the value is charged before the operation starts.
 */
export function meterExpression(root: SyntaxNode, meter: Meter): void {
  const seen = new Set<SyntaxNode>();
  const pending: SyntaxNode[] = [root];
  for (let node = pending.pop(); node !== undefined; node = pending.pop()) {
    if (seen.has(node)) continue;
    seen.add(node);
    const inner = node.meta.alternate;
    const parts = [...childNodesOf(node), ...(inner === undefined ? [] : [inner])];
    pending.push(...parts);
  }
  const costs = costsOf(seen);
  for (const node of seen) meterNode(node, meter, costs.get(node) ?? free);
}

type CostOf = (value: unknown, max: number) => number;

const free: CostOf = () => 0;
const comparing = new Set(['==', '!=', '<', '<=', '>', '>=', 'in', '+', '*']);
const searching = new Set(['contains', 'split']);

/** The cost of using the value of each node. A node from which only one field or entry is read costs nothing. */
function costsOf(nodes: ReadonlySet<SyntaxNode>): ReadonlyMap<SyntaxNode, CostOf> {
  const costs = new Map<SyntaxNode, CostOf>();
  for (const node of nodes) {
    const call = callOf(node);
    if (call !== undefined) {
      const ofArgument = searching.has(call.name) ? patternCost : weightOf;
      for (const argument of call.args) costs.set(argument, ofArgument);
      // A macro visits its receiver entry by entry. Any other method may read everything inside it.
      if (call.receiver !== undefined) costs.set(call.receiver, node.meta.alternate === undefined ? weightOf : countOf);
    } else if (comparing.has(node.op)) for (const part of childNodesOf(node)) costs.set(part, weightOf);
  }
  return costs;
}

function meterNode(node: SyntaxNode, meter: Meter, costOf: CostOf): void {
  const evaluable = node as SyntaxNode & { evaluate: Evaluate };
  let evaluate = evaluable.evaluate;
  const metered: Evaluate = (evaluator, self, context) => {
    spend(meter, 1);
    const value = evaluate.call(node, evaluator, self, context);
    if (costOf !== free) spend(meter, costOf(value, meter.left));
    return value;
  };
  // At the first evaluation the library replaces this property by a faster function, which must be metered as well.
  Object.defineProperty(node, 'evaluate', {
    get: () => metered,
    set: (faster: Evaluate) => {
      evaluate = faster;
    },
  });
}

function spend(meter: Meter, work: number): void {
  meter.left -= work;
  if (meter.left < 0) throw budgetExceeded;
}

function patternCost(value: unknown, max: number): number {
  const length = weightOf(value, max);
  return length <= shortPattern ? length : length * longPatternPasses;
}

/** The number of entries in a list or map; 1 for any other value. */
function countOf(value: unknown): number {
  if (Array.isArray(value)) return value.length;
  return value instanceof Map ? value.size : 1;
}

/**
 * The size of a value: 1 for each value inside it, and 1 for each character. Counting stops once the size exceeds
 * `max`.
 */
export function weightOf(value: unknown, max: number): number {
  let weight = 0;
  const pending: unknown[] = [value];
  while (pending.length > 0 && weight <= max) {
    const item = pending.pop();
    weight += 1;
    if (typeof item === 'string') weight += item.length;
    else if (countOf(item) > max) return weight + countOf(item);
    else if (typeof item === 'object' && item !== null) for (const part of childValuesOf(item)) pending.push(part);
  }
  return weight + pending.length;
}

function childValuesOf(value: object): Iterable<unknown> {
  if (Array.isArray(value)) return value as unknown[];
  if (value instanceof Map) return [...value.keys(), ...value.values()] as unknown[];
  return [...Object.keys(value), ...(Object.values(value) as unknown[])];
}
