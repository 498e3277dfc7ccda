// The shared part of the listing commands of `kubectl arpeggio`, such as `queues` and `pools`: fetches the objects, and
// prints them as a table or in the format of `-o`.
import type { WhyContext } from '#core/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Resource } from '#io/kube/resource.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { contextByNamespace, findObject, kinds, listAll, readWhyContext, type Kind } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { printTable, type Column } from '../table.ts';

type Columns<T> = (contextIn: (namespace: string) => WhyContext, nowMs: number) => readonly Column<T>[];

/** Prints the objects that are named on the command line, or all objects of the kind. */
export async function showObjectList<T extends KubeObject>(
  call: Invocation,
  kind: Kind,
  columnsOf: Columns<T>,
): Promise<number> {
  const objects: T[] = [];
  if (call.words.length === 0) objects.push(...(await listAll<T>(call, kinds[kind])));
  for (const name of call.words) objects.push(await findObject<T>(call, kind, name));
  return printObjectList(call, kinds[kind], objects, columnsOf);
}

/** Prints objects in the format of `-o`, or as a table. */
export async function printObjectList<T extends KubeObject>(
  call: Invocation,
  resource: Resource,
  objects: readonly T[],
  columnsOf: Columns<T>,
): Promise<number> {
  if (printObjects(call, resource, { objects, isOne: call.words.length === 1 })) return pluginExitCodes.Succeeded;
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const scopeText = isAllNamespaces ? 'in this cluster' : `in namespace ${call.cluster.namespace}`;
  if (objects.length === 0) call.terminal.err(`there are no ${resource.kind}s ${scopeText}\n`);
  else {
    const context = contextByNamespace(
      await readWhyContext(call, isAllNamespaces ? undefined : call.cluster.namespace),
    );
    const columns = withNamespaceColumn(columnsOf(context, Date.now()), isAllNamespaces);
    printTable(objects, columns, { terminal: call.terminal, isWide: outputFormatOf(call) === 'wide' });
  }
  return pluginExitCodes.Succeeded;
}

export function withNamespaceColumn<T extends KubeObject>(
  columns: readonly Column<T>[],
  isAllNamespaces: boolean,
): readonly Column<T>[] {
  return isAllNamespaces ? [{ title: 'NAMESPACE', of: ({ metadata }) => metadata.namespace }, ...columns] : columns;
}
