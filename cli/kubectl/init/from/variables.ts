// Resolves the environment of a container, as far as its ConfigMaps and Secrets are known.
import type { Variable, Variables } from '#core/celery/command-line/shell-commands.ts';
import { fieldsOf } from '../../../manifest/manifest.ts';
import type { Container, SourceObject } from './workload.ts';

export function variablesOf({ env, envFrom }: Container, objects: readonly SourceObject[]): Variables {
  const imported = envFrom.flatMap(({ prefix = '', secretRef, configMapRef }) => {
    const from = { kind: secretRef ? 'Secret' : 'ConfigMap', name: (secretRef ?? configMapRef)?.name ?? '' } as const;
    return [...dataOf(from, objects)].map(([key, value]) => [prefix + key, { value, from: { ...from, key } }] as const);
  });
  const own = env.map(({ name, value = '', valueFrom }): [string, Variable] => {
    if (valueFrom === undefined) return [name, { value }];
    const reference = valueFrom.secretKeyRef ?? valueFrom.configMapKeyRef;
    if (reference === undefined) return [name, { value: undefined }];
    const from = { ...reference, kind: valueFrom.secretKeyRef ? 'Secret' : 'ConfigMap' } as const;
    return [name, { value: dataOf(from, objects).get(from.key), from }];
  });
  return new Map<string, Variable>([...imported, ...own]);
}

function dataOf({ kind, name }: { kind: string; name: string }, objects: readonly SourceObject[]): Map<string, string> {
  const { data, stringData } = fieldsOf(objects.find((each) => each.kind === kind && each.metadata.name === name));
  const decoded = (values: unknown, encoding: BufferEncoding) =>
    Object.entries(fieldsOf(values)).map(
      ([key, value]) => [key, Buffer.from(String(value), encoding).toString()] as const,
    );
  return new Map([...decoded(data, kind === 'Secret' ? 'base64' : 'utf8'), ...decoded(stringData, 'utf8')]);
}
