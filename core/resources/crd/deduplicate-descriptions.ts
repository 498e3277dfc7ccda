// Shrinks a generated CRD by shortening the field descriptions that it repeats, because `kubectl apply` accepts a CRD
// only up to 256 KiB.
import { mapProperties, type OpenApiSchema } from './open-api-schema.ts';

/** The descriptions that have been emitted in full so far. */
interface SeenDescriptions {
  /** The `kubectl explain` path of the first field with a given name and description. */
  readonly fields: Map<string, string>;
  /** The names and descriptions of the fields of each object, by its path. */
  readonly objects: Map<string, ReadonlySet<string>>;
}

/**
 * Shortens repeated descriptions. The first field with a given name and description keeps it. A repeated field keeps
 * the first sentence and points to the first field. The fields inside it lose their descriptions, as do the fields of
 * an object that only repeats another one. Nothing else changes.
 */
export function deduplicateDescriptions(schema: OpenApiSchema, path: string): OpenApiSchema {
  return shortened(schema, path, { fields: new Map(), objects: new Map() });
}

function shortened(schema: OpenApiSchema, path: string, described: SeenDescriptions): OpenApiSchema {
  // `kubectl explain` has no path segment for the items of a list: their fields have the path of the list.
  if (schema.items !== undefined) return { ...schema, items: shortened(schema.items, path, described) };
  const { fields: firstPaths, objects } = described;
  objects.set(path, new Set(keysIn(schema)));
  // Register all fields of this level before any nested field, so that pointers lead to the upper level.
  for (const [name, field] of Object.entries(schema.properties ?? {})) {
    if (!firstPaths.has(keyOf(name, field))) firstPaths.set(keyOf(name, field), `${path}.${name}`);
  }
  return mapProperties(schema, (field, name) => {
    const here = `${path}.${name}`;
    const first = firstPaths.get(keyOf(name, field)) ?? here;
    if (first !== here) return pointingTo(first, field);
    const keys = keysIn(field);
    const [same] = [...objects].find(([, known]) => keys.length > 0 && keys.every((key) => known.has(key))) ?? [];
    // People look up the members of groups as often as those of chains.
    if (same === undefined || name === 'group') return shortened(field, here, described);
    return {
      ...withoutDescriptions(field),
      description: `${field.description} For its fields see kubectl explain ${same}.`,
    };
  });
}

function keysIn(schema: OpenApiSchema): readonly string[] {
  return Object.entries((schema.items ?? schema).properties ?? {}).map(([name, field]) => keyOf(name, field));
}

function keyOf(name: string, { description = '' }: OpenApiSchema): string {
  return `${name}: ${description}`;
}

function pointingTo(path: string, field: OpenApiSchema): OpenApiSchema {
  const { description = '', properties } = field;
  const sentence = firstSentence(field);
  const isAlreadyShort = sentence === description && (field.items?.properties ?? properties) === undefined;
  return isAlreadyShort
    ? field
    : { ...withoutDescriptions(field), description: `${sentence} See kubectl explain ${path}.` };
}

export function firstSentence({ description = '' }: OpenApiSchema): string {
  return description.split(/(?<=\.) /)[0] ?? '';
}

function withoutDescriptions({ description: _, ...schema }: OpenApiSchema): OpenApiSchema {
  return mapProperties(
    schema.items === undefined ? schema : { ...schema, items: withoutDescriptions(schema.items) },
    withoutDescriptions,
  );
}
