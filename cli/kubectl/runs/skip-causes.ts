// Explains why elements of a run are `Skipped`, for the tree that `kubectl arpeggio get` prints: a dependency failed, a
// condition was false, a map had no items, and so on.
import type { GraphElement } from '#core/canvas/graph-element.ts';
import { handlerRoles, hadNoMembers, type ObservedElements } from './element-states.ts';

/** Maps the path of each element to the explanation that is shown if its state is `Skipped`. */
export function skipCauses(graph: GraphElement, seen: ObservedElements): ReadonlyMap<string, string> {
  const causes = new Map<string, string>();
  const visit = (element: GraphElement, cause: string): void => {
    causes.set(element.path, cause);
    for (const child of element.children) visit(child, causeWithin(element, child, seen) ?? cause);
  };
  visit(graph, causeInRun(seen));
  return causes;
}

const passedOver = 'an enclosing step was skipped (PassedOver)';

/**
 * The default explanation. The status has no row for a chain, group or chord that was passed over, so that is the only
 * possible cause if nothing failed.
 */
function causeInRun(seen: ObservedElements): string {
  const states = new Set([...seen.values()].map(({ state }) => state));
  if (states.has('Cancelled')) return 'a step that it depends on failed or was cancelled';
  return ['Failed', 'Lost', 'Continued'].some((state) => states.has(state))
    ? 'a step that it depends on failed'
    : passedOver;
}

const abortExplanations = [
  ['TooManyFailures', 'more members failed than maxFailures allows'],
  ['ResultTooLarge', 'the results of the enclosing step were already too large'],
] as const;

/** Returns undefined if the child inherits the explanation of its parent. */
function causeWithin({ path }: GraphElement, { role }: GraphElement, seen: ObservedElements): string | undefined {
  const parent = seen.get(path);
  if (handlerRoles.has(role)) return 'this handler was not triggered';
  if (parent === undefined || parent.state === 'Skipped') return undefined;
  if (parent.state === 'PassedOver') return passedOver;
  const abort = abortExplanations.find(([type]) => parent.error?.startsWith(type) === true);
  if (abort !== undefined) return abort[1];
  return role === 'each' && hadNoMembers(parent) ? 'the enclosing map had no items' : undefined;
}
