// Lists the field paths and enum values of an OpenAPI schema, for the page of released names.
import type { OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';

/** The path of every field in a schema, such as `spec.chain[].task`, and each value of an enum field. */
export function fieldNames(schema: OpenApiSchema, path = ''): readonly string[] {
  return Object.entries(schema.properties ?? {}).flatMap(([name, field]) => {
    const inner = field.items ?? field;
    const fieldPath = `${path}${name}${(field.items ?? field['maxItems']) === undefined ? '' : '[]'}`;
    const values = (inner.enum ?? []).map((value) => `${fieldPath} = ${String(value)}`);
    return [fieldPath, ...values, ...fieldNames(inner, `${fieldPath}.`)];
  });
}

const nestedElementPattern = /\b(?:chain\[\]|group\[\]|chord\.header\[\]|chord\.body|map\.each)\./g;

/**
 * Whether a field of a nested element only repeats one that the outer element has. Elements can be nested indefinitely.
 */
export function isRepetition(name: string, names: ReadonlySet<string>): boolean {
  return [...name.matchAll(nestedElementPattern)].some(({ 0: part, index }) =>
    names.has(name.slice(0, index) + name.slice(index + part.length)),
  );
}
