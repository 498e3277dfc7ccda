// Resolves `dependsOn` among the members of a group or chord header into a dependency graph (DAG) of step indexes, for
// the plan compiler.
import { topologicalSort } from '#core/base/topological-sort.ts';
import type { Element } from './element.ts';
import { elementsIn } from './traverse-elements.ts';
import type { StepInput } from './plan.ts';

/** How the members of a group wait for each other. All numbers are indexes of steps. */
export interface MemberGraph {
  /**
   * The step index for each name of a member or of an element nested in one. A member may refer to one that is listed
   * after it.
   */
  readonly names: ReadonlyMap<string, number>;
  /** For each member, in the order of the spec, the members that it waits for. */
  readonly parents: readonly (readonly number[])[];
  readonly order: readonly number[];
}

/**
 * Builds the graph of members whose steps are numbered from `first`. Undefined if none has `dependsOn`. Throws
 * RangeError for an unknown name or a cycle, which `parseWorkflowSpec` has already rejected.
 */
export function memberGraphOf(members: readonly Element[], first: number): MemberGraph | undefined {
  if (members.every(({ dependsOn }) => dependsOn === undefined)) return undefined;
  const names = new Map<string, number>();
  const steps: number[] = [];
  let next = first;
  for (const member of members) {
    steps.push(next);
    for (const { name } of elementsIn(member)) {
      if (name !== undefined) names.set(name, next);
      next += 1;
    }
  }
  const parents = parentsAmong(members);
  const order = topologicalSort(parents);
  if (!order.ok || parents.some((each) => each.includes(-1)))
    throw new RangeError('dependsOn has an unknown name or a cycle, and was not validated');
  const stepsAt = (positions: readonly number[]): readonly number[] => positions.map((at) => steps[at] ?? -1);
  return { names, parents: parents.map(stepsAt), order: stepsAt(order.value) };
}

/** For each member, the positions of the members that it waits for. -1 marks an unknown name. */
export function parentsAmong(members: readonly Pick<Element, 'name' | 'dependsOn'>[]): readonly (readonly number[])[] {
  const byName = new Map(members.map(({ name }, at) => [name, at]));
  return members.map(({ dependsOn = [] }) => dependsOn.map((name) => byName.get(name) ?? -1));
}

/** One parent gives its value, as in a chain. Several give a list, as the header of a chord does. */
export function inputFrom(parents: readonly number[]): StepInput {
  const [step] = parents;
  return step !== undefined && parents.length === 1 ? { from: 'Step', step } : { from: 'Steps', steps: parents };
}
