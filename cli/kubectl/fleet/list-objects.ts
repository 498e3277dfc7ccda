// The shared part of the listing commands of `kubectl arpeggio`, such as `queues` and `pools`: fetches the objects, and
// prints them as a table or in the format of `-o`.
import { isStale } from '#core/reports/why/stale-status.ts';
import type { ObjectIdentity, WhyContext } from '#core/reports/why/why.ts';
import type { KubeObject } from '#io/kube/object.ts';
import type { Resource } from '#io/kube/resource.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { contextByNamespace, findObject, kinds, listAll, readWhyContext, type Kind } from '../find-objects.ts';
import { outputFormatOf, printObjects } from '../print-objects.ts';
import { type Column } from '../table.ts';
import { finishRead, showRead, type ListView } from '../show-read.ts';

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
  return printObjectList(call, kinds[kind], objects, { columnsOf });
}

/** Prints objects in the format of `-o`, or as a table. */
export async function printObjectList<T extends KubeObject>(
  call: Invocation,
  resource: Resource,
  objects: readonly T[],
  { columnsOf, ...view }: Partial<Pick<ListView<T>, 'none' | 'cuts'>> & { readonly columnsOf: Columns<T> },
): Promise<number> {
  const read = finishRead(call, objects);
  const isAllNamespaces = isSet(call, 'allNamespaces');
  const isTable = objects.length > 0 && (outputFormatOf(call) ?? 'wide') === 'wide';
  const context = isTable ? await readWhyContext(call, isAllNamespaces ? undefined : call.cluster.namespace) : {};
  return showRead(call, read, {
    printFormat: (fields) => printObjects(call, resource, { objects, isOne: call.words.length === 1, ...fields }),
    columns: withNamespaceColumn(columnsOf(contextByNamespace(context), Date.now()), isAllNamespaces),
    none: `there are no ${resource.kind}s ${scopeOf(call)}`,
    ...view,
  });
}

/** Without an operator, the counts in a status are not known. */
export function currentStatusOf<Status>(
  { metadata, status }: { readonly metadata: ObjectIdentity; readonly status?: Status },
  contextIn: (namespace: string) => WhyContext,
): Status | undefined {
  return isStale(metadata, contextIn(metadata.namespace)) ? undefined : status;
}

export function scopeOf(call: Invocation): string {
  return isSet(call, 'allNamespaces') ? 'in this cluster' : `in namespace ${call.cluster.namespace}`;
}

export function withNamespaceColumn<T extends KubeObject>(
  columns: readonly Column<T>[],
  isAllNamespaces: boolean,
): readonly Column<T>[] {
  return isAllNamespaces ? [{ title: 'NAMESPACE', of: ({ metadata }) => metadata.namespace }, ...columns] : columns;
}
