// Builds workloads, and converts them as `init --from FILE` does.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect } from 'vitest';
import { checkManifests } from '#cli/check/check-manifests.ts';
import { convertFile } from '#cli/kubectl/init/from/init-from.ts';
import { fieldsOf } from '#cli/manifest/manifest.ts';
import { parseManifests } from '#cli/manifest/parse-manifests.ts';

export const sh = (script: string) => ({ command: ['/bin/sh', '-ec'], args: [script] });
export const envOf = (values: object) =>
  Object.entries(values).map(([name, value]) => ({ name, value: value as unknown }));
export const object = (kind: string, name: string, more: object) => ({
  apiVersion: 'v1',
  kind,
  metadata: { name },
  ...more,
});

export function deployment(
  container: object = {},
  { others = [], ...pod }: { others?: object[]; [key: string]: unknown } = {},
  name = 'worker',
) {
  const containers = [
    { name: 'main', image: 'shop:1', ...sh('celery -A shop worker -Q celery'), ...container },
    ...others,
  ];
  return object('Deployment', name, {
    spec: { template: { metadata: { labels: { app: name } }, spec: { containers, ...pod } } },
  });
}

export async function convertText(text: string, options = {}) {
  const folder = mkdtempSync(join(tmpdir(), 'arpeggio-from-'));
  writeFileSync(join(folder, 'app.yaml'), text);
  return convertFile({ words: [], options }, join(folder, 'app.yaml')).finally(() =>
    rmSync(folder, { recursive: true }),
  );
}

/** The output, in which `arpeggio check` finds no error, except for queues that are left to choose. */
export const converted = (...objects: object[]) => convertedWith({}, ...objects);

/** `text` has the steps and the YAML, with each comment on one line. */
export async function convertedWith(options: object, ...objects: object[]) {
  const list = JSON.stringify({ apiVersion: 'v1', kind: 'List', items: objects });
  const { manifests: yaml, instructions } = await convertText(list, options);
  const { manifests, findings } = parseManifests({
    name: 'pools.yaml',
    text: yaml.replaceAll('[CHOOSE]', '[unknown]'),
  });
  expect([...findings, ...checkManifests(manifests).findings].filter(({ severity }) => severity === 'error')).toEqual(
    [],
  );
  const specs = manifests.map(({ value }) => fieldsOf(fieldsOf(value)['spec']));
  const text = `${instructions.replaceAll(/\n */g, ' ')}\n${yaml.replaceAll(/\n *# */g, ' ')}`;
  return { text, yaml, instructions, specs, pool: specs.at(-1)! };
}
