// The shared part of the listing commands of `kubectl arpeggio`, such as `queues` and `pools`: fetches the objects, and
// prints them as a table or in the format of `-o`.
import type { Surroundings } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Resource } from '#io/kube/resource.ts';
import { isSet, type Call } from '../call.ts';
import { byNamespace, findObject, kinds, listAll, surroundingsOf, type Kind } from '../objects.ts';
import { outcomes } from '../outcome.ts';
import { formatOf, printObjects } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';

type Columns<T> = (aroundIn: (namespace: string) => Surroundings, nowMs: number) => readonly Column<T>[];

/** Prints the objects that are named on the command line, or all objects of the kind. */
export async function showFleet<T extends KubeObject>(call: Call, kind: Kind, columnsOf: Columns<T>): Promise<number> {
  const objects: T[] = [];
  if (call.words.length === 0) objects.push(...(await listAll<T>(call, kinds[kind])));
  for (const name of call.words) objects.push(await findObject<T>(call, kind, name));
  return printFleet(call, kinds[kind], objects, columnsOf);
}

/** Prints objects in the format of `-o`, or as a table. */
export async function printFleet<T extends KubeObject>(
  call: Call,
  resource: Resource,
  objects: readonly T[],
  columnsOf: Columns<T>,
): Promise<number> {
  if (printObjects(call, resource, { objects, isOne: call.words.length === 1 })) return outcomes.Succeeded;
  const isEverywhere = isSet(call, 'allNamespaces');
  const scopeText = isEverywhere ? 'in this cluster' : `in namespace ${call.cluster.namespace}`;
  if (objects.length === 0) call.terminal.err(`there are no ${resource.kind}s ${scopeText}\n`);
  else {
    const around = byNamespace(await surroundingsOf(call, isEverywhere ? undefined : call.cluster.namespace));
    const columns = withNamespace(columnsOf(around, Date.now()), isEverywhere);
    printTable(objects, columns, { terminal: call.terminal, isWide: formatOf(call) === 'wide' });
  }
  return outcomes.Succeeded;
}

export function withNamespace<T extends KubeObject>(
  columns: readonly Column<T>[],
  isEverywhere: boolean,
): readonly Column<T>[] {
  return isEverywhere ? [{ title: 'NAMESPACE', of: ({ metadata }) => metadata.namespace }, ...columns] : columns;
}
