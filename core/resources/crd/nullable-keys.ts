import type { OpenApiSchema } from './open-api-schema.ts';

/**
 * Marks every optional key of a CRD schema as nullable, so that a template can leave a key empty. The API server treats
 * null as absent on create, but not in a server-side apply.
 *
 * Keys with a default are unchanged, because for them it always does. Keys of a `oneOf` are unchanged, because null
 * would count as present.
 */
export function withNullableKeys(schema: OpenApiSchema, closed: readonly string[] = []): OpenApiSchema {
  const { properties, items, required = [], oneOf = [] } = schema;
  const counted = new Set([...closed, ...required, ...oneOf.flatMap((choice) => choice.required ?? [])]);
  const open = (key: string, field: OpenApiSchema): OpenApiSchema => {
    const inner = withNullableKeys(field);
    const isOpen = counted.has(key) || 'default' in field || field.enum !== undefined || field.type === undefined;
    return isOpen ? inner : { ...inner, nullable: true };
  };
  return {
    ...schema,
    ...(properties === undefined
      ? {}
      : { properties: Object.fromEntries(Object.entries(properties).map(([key, field]) => [key, open(key, field)])) }),
    ...(items === undefined ? {} : { items: withNullableKeys(items) }),
  };
}
