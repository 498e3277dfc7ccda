// Part of `arpeggio check`: warns about values that are altered on their way into a cluster, such as a null in a task's
// arguments, which client-side `kubectl apply` drops.
import { isFloat } from '#core/resources/templates/parameters.ts';
import { parseTemplate } from '#core/runs/templates/parse-template.ts';
import type { TemplateLookup } from '#core/resources/templates/template-lookup.ts';
import { payloadKeys } from '#core/resources/validation/empty-keys.ts';
import { floatKey } from '#core/resources/workflow/marked-numbers.ts';
import { findingAt, findingOf, type Finding } from '../manifest/finding.ts';
import { fieldsOf, type Manifest } from '../manifest/manifest.ts';
import type { YamlNode } from '../manifest/yaml-node.ts';

/** Returns a warning for each value that a cluster would store differently from how the file has it. */
export function checkAlteredValues(manifest: Manifest, lookup: TemplateLookup): readonly Finding[] {
  return [
    ...changedScalars(manifest, lookup),
    ...droppedNulls(fieldsOf(manifest.value)['spec'], 'spec', false).map(toFinding),
  ];

  function toFinding(path: string): Finding {
    const message =
      'client-side kubectl apply drops fields whose value is null: use kubectl create or kubectl apply ' +
      '--server-side, or remove the field';
    return findingOf(manifest, path, { severity: 'warning', message });
  }
}

/** Returns a warning for each scalar that kubectl or the API server would change, such as `no` or `1.0`. */
function changedScalars({ file, root, changes }: Manifest, lookup: TemplateLookup): readonly Finding[] {
  const hasNumbers = changes.some(({ isMarkable }) => isMarkable === true);
  const declared = new Set(hasNumbers ? declaredFloatsIn(root, lookup).flatMap(offsetsIn) : []);
  return changes
    .filter(({ isMarkable, offset }) => !(isMarkable === true && declared.has(offset)))
    .map(({ offset, message }) => findingAt(file, offset, { severity: 'warning', message }));
}

/** The values that stay floats: those of `$float`, and the defaults, choices and values of float parameters. */
function declaredFloatsIn(node: YamlNode, lookup: TemplateLookup): readonly YamlNode[] {
  const isFloatParameter =
    textAt(node, 'name') !== '' && [textAt(node, 'type'), textAt(node, 'items')].includes('float');
  if (isFloatParameter || childAt(node, floatKey) !== undefined) return [node];
  const values = childAt(node, 'parameters');
  const template = values?.kind === 'Mapping' ? parseTemplate(lookup(textAt(node, 'name'))?.spec) : undefined;
  const floats = template?.ok === true ? template.value.parameters.filter(isFloat) : [];
  return [
    ...floats.flatMap(({ name }) => childAt(values, name) ?? []),
    ...childrenOf(node).flatMap((child) => declaredFloatsIn(child, lookup)),
  ];
}

function childAt(node: YamlNode | undefined, key: string): YamlNode | undefined {
  return node?.kind === 'Mapping' ? node.entries.get(key)?.node : undefined;
}

function textAt(node: YamlNode, key: string): string {
  const child = childAt(node, key);
  return child?.kind === 'Scalar' ? child.text : '';
}

function childrenOf(node: YamlNode): readonly YamlNode[] {
  if (node.kind === 'Scalar') return [];
  return node.kind === 'Sequence' ? node.items : [...node.entries.values()].map((entry) => entry.node);
}

function offsetsIn(node: YamlNode): readonly number[] {
  return node.kind === 'Scalar' ? [node.start] : childrenOf(node).flatMap(offsetsIn);
}

/**
 * Whether a field contains user data. In a template, `parameters` is a list of declarations, in which only the defaults
 * are user data.
 */
function containsUserData(key: string, item: unknown): boolean {
  return key === 'parameters' ? !Array.isArray(item) : key === 'default' || payloadKeys.has(key);
}

/** Returns the paths of the null fields within task arguments. */
function droppedNulls(value: unknown, path: string, isArgument: boolean): readonly string[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => droppedNulls(item, `${path}[${index}]`, isArgument));
  return Object.entries(fieldsOf(value)).flatMap(([key, item]) => {
    const inner = `${path}.${/^[\w$-]+$/.test(key) ? key : JSON.stringify(key)}`;
    if (item === null) return isArgument ? [inner] : [];
    return droppedNulls(item, inner, isArgument || containsUserData(key, item));
  });
}
