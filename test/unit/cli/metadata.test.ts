import { expect, test } from 'vitest';
import { checkMetadata } from '#cli/check/check-metadata.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

const messagesOf = (metadata: string): readonly string[] => {
  const { manifests } = parseManifests({ name: 'f.yaml', text: `kind: Workflow\nmetadata: ${metadata}\n` });
  return manifests.flatMap(checkMetadata).map(({ path, message }) => `${path ?? ''}: ${message}`);
};

/** Each as the API server of 1.36 judged it. */
test.each([
  ['{name: a.b-c, labels: {a: "", "a.b/c_d.E": f, empty: }, annotations: {"A/b": "any text"}}'],
  ['{generateName: a-}'],
  ['{name: a, namespace: , labels: , annotations: , uid: x, resourceVersion: "5", creationTimestamp: }'],
  [`{name: a, labels: {a: ${'x'.repeat(63)}}}`],
])('`arpeggio check` accepts valid object metadata: %s', (metadata) => {
  expect(messagesOf(metadata)).toEqual([]);
});

test.each([
  ['{}', 'metadata.name: is missing'],
  ['{name: 5}', 'metadata.name: must be text'],
  ['{generateName: A-}', 'metadata.generateName: is not a valid prefix for an object name'],
  ['{name: a, namespace: a.b}', 'metadata.namespace: is not a valid namespace name'],
  ['{name: a, namespace: 5}', 'metadata.namespace: is not a valid namespace name'],
  ['{name: a, label: {a: b}}', 'metadata.label: unknown field; did you mean labels?'],
  ['{name: a, labels: [a]}', 'metadata.labels: must be an object'],
  ['{name: a, labels: {version: 1.0}}', 'metadata.labels.version: must be a string; put it in quotes (got 1.0)'],
  ['{name: a, labels: {team: my team}}', 'metadata.labels.team: is not a valid label value'],
  [`{name: a, labels: {a: ${'x'.repeat(64)}}}`, 'metadata.labels.a: is not a valid label value'],
  ['{name: a, labels: {"A/b": c}}', 'metadata.labels."A/b": is not a valid key'],
  ['{name: a, labels: {a b: c}}', 'metadata.labels."a b": is not a valid key'],
  [
    '{name: a, annotations: {on-call: yes}}',
    'metadata.annotations.on-call: must be a string; put it in quotes (got yes)',
  ],
  ['text', 'metadata: must be an object'],
])('`arpeggio check` rejects invalid object metadata: %s gives %s', (metadata, said) => {
  expect(messagesOf(metadata).join('\n')).toContain(said);
});
