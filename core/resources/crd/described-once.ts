import { mapProperties, type OpenApiSchema } from './open-api-schema.ts';

/** The `kubectl explain` path of the first field with a given name and description. */
type FirstPaths = Map<string, string>;

/**
 * Shortens repeated descriptions, because `kubectl apply` accepts a CRD only up to 256 KiB. The first field with a given
 * name and description keeps it. A repeated field keeps the first sentence and points to the first field. The fields
 * inside it lose their descriptions. Nothing else changes.
 */
export function describedOnce(schema: OpenApiSchema, path: string, firstPaths: FirstPaths = new Map()): OpenApiSchema {
  // `kubectl explain` has no word for the items of a list: their fields have the path of the list.
  if (schema.items !== undefined) return { ...schema, items: describedOnce(schema.items, path, firstPaths) };
  // All fields of this level are noted before any field inside them, so that pointers lead to the upper level.
  for (const [name, field] of Object.entries(schema.properties ?? {})) {
    if (!firstPaths.has(keyOf(name, field))) firstPaths.set(keyOf(name, field), `${path}.${name}`);
  }
  return mapProperties(schema, (field, name) => {
    const here = `${path}.${name}`;
    const first = firstPaths.get(keyOf(name, field)) ?? here;
    return first === here ? describedOnce(field, here, firstPaths) : pointingTo(first, field);
  });
}

function keyOf(name: string, { description = '' }: OpenApiSchema): string {
  return `${name}: ${description}`;
}

function pointingTo(path: string, field: OpenApiSchema): OpenApiSchema {
  const { description = '', properties } = field;
  const [sentence = ''] = description.split(/(?<=\.) /);
  const isWhole = sentence === description && (field.items?.properties ?? properties) === undefined;
  return isWhole ? field : { ...undescribed(field), description: `${sentence} See kubectl explain ${path}.` };
}

function undescribed({ description: _, ...schema }: OpenApiSchema): OpenApiSchema {
  return mapProperties(
    schema.items === undefined ? schema : { ...schema, items: undescribed(schema.items) },
    undescribed,
  );
}
