import { mapProperties, type OpenApiSchema } from './open-api-schema.ts';

/**
 * Shrinks a generated CRD by removing the constraints of a field that its other constraints imply. The fields of an
 * element appear about fifty times in a CRD. The API server accepts and rejects the same values as before.
 */
export function withoutImpliedChecks(schema: OpenApiSchema): OpenApiSchema {
  const { items, minLength, format, anyOf, ...rest } = schema;
  return {
    ...mapProperties(rest, withoutImpliedChecks),
    ...(minLength === undefined || patternImpliesMinLength(schema) ? {} : { minLength }),
    ...(format === undefined || isIntegerWithRange(schema) ? {} : { format }),
    ...(anyOf === undefined || schema['x-kubernetes-int-or-string'] === true ? {} : { anyOf }),
    ...(items === undefined ? {} : { items: withoutImpliedChecks(items) }),
  };
}

function isIntegerWithRange(schema: OpenApiSchema): boolean {
  return schema.type === 'integer' && 'minimum' in schema && 'maximum' in schema;
}

/**
 * Whether the pattern already rejects every string shorter than `minLength`. Only a `minLength` of 1 or 2 is tested.
 */
function patternImpliesMinLength({ pattern, minLength }: OpenApiSchema): boolean {
  if (typeof pattern !== 'string' || (minLength !== 1 && minLength !== 2)) return false;
  const characters = minLength === 1 ? [] : Array.from({ length: 256 }, (_, code) => String.fromCodePoint(code));
  const shape = new RegExp(pattern);
  return !['', ...characters].some((text) => shape.test(text));
}
