import type { OpenApiSchema } from './open-api-schema.ts';

/**
 * Marks every optional key of a CRD schema as nullable, so that a template can leave a key empty. The API server treats
 * null as absent on create, but not in a server-side apply.
 *
 * Keys with a default are unchanged, because for them it always does. Keys of a `oneOf` are unchanged, because null
 * would count as present.
 */
export function withNullableKeys(schema: OpenApiSchema, nonNullableKeys: readonly string[] = []): OpenApiSchema {
  const { properties, items, required = [], oneOf = [] } = schema;
  const excluded = new Set([...nonNullableKeys, ...required, ...oneOf.flatMap((choice) => choice.required ?? [])]);
  const makeNullable = (key: string, field: OpenApiSchema): OpenApiSchema => {
    const inner = withNullableKeys(field);
    const isUnchanged = excluded.has(key) || 'default' in field || field.enum !== undefined || field.type === undefined;
    return isUnchanged ? inner : { ...inner, nullable: true };
  };
  return {
    ...schema,
    ...(properties === undefined
      ? {}
      : {
          properties: Object.fromEntries(
            Object.entries(properties).map(([key, field]) => [key, makeNullable(key, field)]),
          ),
        }),
    ...(items === undefined ? {} : { items: withNullableKeys(items) }),
  };
}
