// Expands a Kubernetes list, such as the output of `kubectl get -o yaml`, into its objects, by the same rules as
// `kubectl apply`.
import { resourceKinds } from '#core/resources/api-group.ts';
import type { MappingEntry, MappingNode, YamlNode } from './yaml-node.ts';

/** An object and its range of offsets in the file. */
interface ObjectSpan {
  readonly node: YamlNode;
  readonly from: number;
  readonly to: number;
}

/**
 * Returns the objects in a document. kubectl treats any object with `items` as a list, such as the `List` of `kubectl
 * get` or the API server's `WorkflowList`.
 */
export function objectsIn(
  root: MappingNode,
  reportError: (offset: number, message: string) => void,
): readonly ObjectSpan[] {
  const items = root.entries.get('items')?.node;
  if (items === undefined) return [{ node: root, from: 0, to: Infinity }];
  if (items.kind !== 'Sequence') {
    if (items.kind !== 'Scalar' || items.value !== null)
      reportError(
        items.start,
        'items must be a list, because kubectl treats any object with an items field as a list of objects',
      );
    return [];
  }
  return items.items.flatMap((item, index) => {
    const node = withImpliedKind(root, item);
    const error = node.kind === 'Mapping' ? listItemError(root, node) : undefined;
    if (error === undefined) return [{ node, from: item.start, to: items.items[index + 1]?.start ?? Infinity }];
    reportError(item.start, error);
    return [];
  });
}

function listItemError(list: MappingNode, item: MappingNode): string | undefined {
  if (item.entries.get('items')?.node.kind === 'Sequence')
    return 'this List is nested in another List, which kubectl rejects; move its items into the outer one';
  const expectedKind = resourceKinds.find((kind) => `${kind}List` === textOf(list, 'kind'));
  if (expectedKind === undefined || expectedKind === textOf(item, 'kind')) return undefined;
  return (
    `this item is not a ${expectedKind}, but kubectl validates each item of a ${expectedKind}List as one; give ` +
    'the list apiVersion: v1 and kind: List'
  );
}

/** An item that has neither `kind` nor `apiVersion` inherits them from its list. */
function withImpliedKind(list: MappingNode, item: YamlNode): YamlNode {
  if (item.kind !== 'Mapping' || textOf(item, 'kind') + textOf(item, 'apiVersion') !== '') return item;
  const implied = { kind: textOf(list, 'kind').replace(/List$/, ''), apiVersion: textOf(list, 'apiVersion') };
  if (implied.kind === '') return item;
  const entries = Object.entries(implied).map(([key, text]): [string, MappingEntry] => [
    key,
    { keyStart: item.start, node: { kind: 'Scalar', start: item.start, size: 1, text, value: text } },
  ]);
  return { ...item, entries: new Map([...item.entries, ...entries]) };
}

function textOf({ entries }: MappingNode, key: string): string {
  const node = entries.get(key)?.node;
  return node?.kind === 'Scalar' && typeof node.value === 'string' ? node.value : '';
}
