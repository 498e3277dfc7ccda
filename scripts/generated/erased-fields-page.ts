// Generates the manual's page of the fields that a rollback erases, by comparing the CRDs of the last released chart
// with today's. The API server drops a stored field that its CRD does not know.
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { load } from 'js-yaml';
import { resourceKinds } from '#core/resources/api-group.ts';
import { buildObjectSchema } from '#core/resources/crd/custom-resource-definition.ts';
import { buildTable } from './markdown-table.ts';

export const erasedFieldsPath = 'docs/look-up/erased-fields.md';

const recordings = join(import.meta.dirname, '..', '..', 'test', 'released');

const introduction = `This page lists what the CRDs of the last release lack.
[Going back](../operate/older-releases.md#going-back) says what to do first. All paths begin at \`spec\`. A field of a step is listed once, for any depth. The older
release also refuses a Workflow's fields where the API server keeps them: in deep steps, and in the \`workflow\` of a CronWorkflow.`;

interface Schema {
  readonly properties?: Readonly<Record<string, Schema>>;
  readonly items?: Schema;
  readonly enum?: readonly unknown[];
}

interface Definition {
  readonly spec: {
    readonly names: { readonly kind: string };
    readonly versions: readonly [{ readonly schema: { readonly openAPIV3Schema: Schema } }];
  };
}

/** The schema of the objects of each kind. */
type Schemas = ReadonlyMap<string, Schema>;

export interface Rollback {
  /** The release to which it goes back. */
  readonly version: string;
  /** By kind. Undefined for a kind that the release does not have. */
  readonly erased: ReadonlyMap<string, readonly string[] | undefined>;
}

export function findRollback(): Rollback {
  // Scripts import nothing of the tests, so the list is read as text.
  const listed = readFileSync(join(recordings, 'releases.ts'), 'utf8').matchAll(/commit: '(\w+)', version: '(.+?)'/g);
  const [, commit = '', version = ''] = [...listed].at(-1) ?? [];
  const released = releasedSchemas(commit);
  const erased = resourceKinds.map(
    (kind) => [kind, erasedFrom(buildObjectSchema(kind) as Schema, released.get(kind))] as const,
  );
  return { version, erased: new Map(erased) };
}

export function buildErasedFieldsPage(): string {
  const { version, erased } = findRollback();
  const rows = [...erased]
    .filter(([, fields]) => fields?.length !== 0)
    .map(([kind, fields]) => [
      kind,
      fields?.map((field) => `\`${field}\``).join(', ') ?? 'The release ignores this kind',
    ]);
  const table = rows.length === 0 ? 'No field is erased.' : buildTable(['Kind', 'Fields'], rows);
  const header = '<!-- Made by npm run generate from the released chart; do not edit. -->';
  return `${[header, '# Fields that a rollback erases', introduction, `## To ${version}`, table].join('\n\n')}\n`;
}

function releasedSchemas(commit: string): Schemas {
  const tar = (...args: string[]): string =>
    execFileSync('tar', ['-zf', join(recordings, commit, 'chart.tgz'), ...args], {
      encoding: 'utf8',
      maxBuffer: 2 ** 26,
    });
  const paths = tar('-t').match(/^.*\/crds\/.*\.yaml$/gm) ?? [];
  const definitions = paths.map((path) => load(tar('-xO', path).replaceAll(/^ *\{\{.*$/gm, '')) as Definition);
  return new Map(definitions.map(({ spec }) => [spec.names.kind, spec.versions[0].schema.openAPIV3Schema]));
}

function erasedFrom(newer: Schema, older: Schema | undefined): readonly string[] | undefined {
  if (older === undefined) return undefined;
  const known = older.properties?.['spec'] ?? {};
  const paths = addedPaths(newer.properties?.['spec'] ?? {}, known, '').map((path) => path.slice(1));
  const shortened = paths.map((path) => {
    const field = path.replace(stepPrefix, '');
    // A field that was known at the top keeps the name of the step that got it.
    return paths.includes(field) || known.properties?.[field] === undefined ? field : path.replace(stepPrefix, '$1');
  });
  return [...new Set(shortened)].sort();
}

/** The path from the spec of a Workflow to one of its nested steps. */
const stepPrefix =
  /^((chain|group|chord\.header|chord\.body|chord|map\.each|map|repeat|link|linkError|finally)(\[\])?\.)+/;

/** A new value of an enumeration is listed too. It stays stored, but the older release does not know it. */
function addedPaths(newer: Schema, older: Schema, path: string): readonly string[] {
  if (newer.items !== undefined) return addedPaths(newer.items, older.items ?? {}, `${path}[]`);
  const { properties: known, enum: values = newer.enum } = older;
  const added = (newer.enum ?? [])
    .filter((value) => !values?.includes(value))
    .map((value) => `${path}: ${String(value)}`);
  if (known === undefined) return added;
  return Object.entries({ ...newer.properties }).flatMap(([name, schema]) =>
    known[name] === undefined ? `${path}.${name}` : addedPaths(schema, known[name], `${path}.${name}`),
  );
}
