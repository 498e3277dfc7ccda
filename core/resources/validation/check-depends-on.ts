// Validates `dependsOn` in a Workflow spec: each name must be that of another member of the same group, and the
// dependencies must not form a cycle.
import { nearestWord } from '#core/base/nearest-word.ts';
import { topologicalSort } from '#core/base/topological-sort.ts';
import type { TreePosition } from './tree-position.ts';
import { hasMaxProblems, addProblem, type Fields, type SpecWalk } from './spec-walk.ts';

const maxListedNames = 10;
const maxListedCycleMembers = 20;

/** A member of a group, or of the header of a chord. */
export interface Sibling {
  readonly fields: Fields;
  readonly path: string;
  readonly spot: TreePosition;
}

export function hasParents({ dependsOn }: Fields): boolean {
  return Array.isArray(dependsOn) && dependsOn.length > 0;
}

/** Returns the names in the `dependsOn` of an element. Entries of other types are reported by its schema. */
function parentNames({ dependsOn }: Fields): readonly string[] {
  return Array.isArray(dependsOn) ? dependsOn.filter((name) => typeof name === 'string') : [];
}

/** Checks `dependsOn` among the members of one group, and records each member's dependencies in its tree position. */
export function checkDependsOn(members: readonly Sibling[], walk: SpecWalk): void {
  if (!members.some(({ fields }) => hasParents(fields))) return;
  const byName = new Map(members.flatMap(({ fields: { name } }, at) => (typeof name === 'string' ? [[name, at]] : [])));
  const parents = members.map((member) => parentsOf(member, { members, byName, walk }));
  members.forEach(({ spot }, at) => {
    spot.parents = (parents[at] ?? []).flatMap((parent) => members[parent]?.spot ?? []);
  });
  const order = topologicalSort(parents);
  if (order.ok) return;
  const cycle = order.error.flatMap((at) => members[at] ?? []);
  const names = cycle.map(({ fields }) => String(fields['name']).slice(0, 63));
  const shown =
    names.length <= maxListedCycleMembers
      ? names
      : [...names.slice(0, maxListedCycleMembers), `${names.length - maxListedCycleMembers} more`];
  addProblem(
    walk,
    `${cycle[0]?.path}.dependsOn`,
    `creates a dependency cycle: ${[...shown, names[0]].join(' → ')}; remove one of these dependencies from ` +
      'dependsOn',
  );
}

interface Group {
  readonly members: readonly Sibling[];
  readonly byName: ReadonlyMap<string, number>;
  readonly walk: SpecWalk;
}

function parentsOf({ fields, path }: Sibling, group: Group): readonly number[] {
  const { byName, walk } = group;
  const found = new Set<number>();
  for (const [nth, name] of parentNames(fields).entries()) {
    const parent = byName.get(name);
    if (parent !== undefined && !found.has(parent)) found.add(parent);
    else if (!hasMaxProblems(walk)) {
      const why =
        parent === undefined
          ? `but no member of this group has that name; ${suggestFix(name, group)}`
          : 'which is already in the list; remove the duplicate';
      addProblem(walk, `${path}.dependsOn[${nth}]`, `is ${JSON.stringify(name.slice(0, 63))}, ${why}`);
    }
  }
  return [...found];
}

function suggestFix(name: string, { members, byName, walk }: Group): string {
  const elsewhere = walk.names.get(name)?.path;
  const ancestor = members.find(({ path }) => elsewhere?.startsWith(`${path}.`));
  if (ancestor !== undefined)
    return `that element is nested in ${ancestor.path}, so give that member a name and depend on it instead`;
  if (elsewhere !== undefined)
    return `that element is at ${elsewhere}, so remove it from dependsOn, and use {$result: ${name}} for its result`;
  const ofTask = members.find(({ fields }) => fields['task'] === name);
  if (ofTask !== undefined)
    return `that is the task name of ${ofTask.path}, so set name on that member and use it here`;
  const known = [...byName.keys()];
  if (known.length === 0) return 'set name on the member that this one depends on';
  const near = nearestWord(name, known);
  return near === undefined
    ? `the known names are ${known.slice(0, maxListedNames).join(', ')}`
    : `did you mean ${near}?`;
}
