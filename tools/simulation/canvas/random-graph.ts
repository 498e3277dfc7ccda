// Generates the members of a group as a random acyclic graph of `dependsOn` edges.
import type { SeededRandom } from '../kernel/seeded-random.ts';
import type { Element } from './canvas.ts';

/** Makes a member with a name. It may refer to `ended`, the members that it waits for, directly or through others. */
type MakeMember = (ended: readonly string[]) => Element & { readonly name: string };

/** Generates members that wait for each other. Their order in the spec differs from the order in which they can run. */
export function randomGraph(chance: SeededRandom, count: number, make: MakeMember): readonly Element[] {
  const members: Element[] = [];
  const ancestors = new Map<string, readonly string[]>();
  const density = chance.pick([0.3, 0.7]);
  for (let left = count; left > 0; left -= 1) {
    const dependsOn: string[] = [];
    for (const name of ancestors.keys())
      if (chance.happens(density)) dependsOn.splice(chance.between(0, dependsOn.length), 0, name);
    const ended = [...new Set(dependsOn.flatMap((name) => [name, ...ancestors.get(name)!]))];
    const member = make(ended);
    ancestors.set(member.name, ended);
    members.splice(chance.between(0, members.length), 0, dependsOn.length === 0 ? member : { ...member, dependsOn });
  }
  return members;
}
