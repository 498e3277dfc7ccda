// Converts zod schemas to the subset of OpenAPI v3 that Kubernetes accepts in a CRD.
import { z } from 'zod';

/** The part of OpenAPI v3 that a CRD may contain, as plain JSON. Only the keys that our code reads are named here. */
export interface OpenApiSchema {
  type?: string;
  format?: string;
  description?: string;
  properties?: Record<string, OpenApiSchema>;
  required?: string[];
  items?: OpenApiSchema;
  additionalProperties?: OpenApiSchema | boolean;
  allOf?: OpenApiSchema[];
  anyOf?: OpenApiSchema[];
  oneOf?: OpenApiSchema[];
  enum?: unknown[];
  $ref?: string;
  'x-kubernetes-int-or-string'?: boolean;
  'x-kubernetes-preserve-unknown-fields'?: boolean;
  'x-kubernetes-validations'?: readonly ValidationRule[];
  'x-kubernetes-list-type'?: 'atomic' | 'set' | 'map';
  'x-kubernetes-list-map-keys'?: readonly string[];
  [key: string]: unknown;
}

/** A CEL rule of a CRD. When it is false for an object, the API server rejects the object with this message. */
export interface ValidationRule {
  readonly rule: string;
  readonly message: string;
}

/**
 * Converts a zod schema to a CRD schema. Recursion becomes `$ref: '#'`, which the caller must unroll; everything else
 * is inlined. Removes what API servers reject or do not need: `const`, `additionalProperties: false` (the API server
 * itself prunes or rejects unknown fields) and the limits of JavaScript's integers.
 */
export function toOpenApiSchema(schema: z.ZodType): OpenApiSchema {
  return z.toJSONSchema(schema, {
    target: 'openapi-3.0',
    io: 'input',
    unrepresentable: 'any',
    reused: 'inline',
    cycles: 'ref',
    override: ({ jsonSchema }) => {
      adapt(jsonSchema as OpenApiSchema);
    },
  }) as OpenApiSchema;
}

function adapt(schema: OpenApiSchema): void {
  for (const key of ['propertyNames', '$schema', 'id']) Reflect.deleteProperty(schema, key);
  if (schema['x-kubernetes-int-or-string'] === true) {
    delete schema.type;
    schema.anyOf = [{ type: 'integer' }, { type: 'string' }];
  }
  const { additionalProperties: rest } = schema;
  if (typeof rest === 'object' && rest['x-kubernetes-preserve-unknown-fields'] === true) {
    // This form accepts the same values, and lets CEL rules test whether the field is present.
    delete schema.additionalProperties;
    schema['x-kubernetes-preserve-unknown-fields'] = true;
  }
  if (schema.additionalProperties === false) delete schema.additionalProperties;
  if (schema.type === 'integer') adaptInteger(schema);
}

function adaptInteger(schema: OpenApiSchema): void {
  if (schema['minimum'] === Number.MIN_SAFE_INTEGER) delete schema['minimum'];
  if (schema['maximum'] === Number.MAX_SAFE_INTEGER) delete schema['maximum'];
  schema.format ??= 'int64';
}

/** Returns the schema with `change` applied to each of its properties. */
export function mapProperties(
  schema: OpenApiSchema,
  change: (field: OpenApiSchema, key: string) => OpenApiSchema,
): OpenApiSchema {
  if (schema.properties === undefined) return schema;
  const properties = Object.entries(schema.properties).map(([key, field]) => [key, change(field, key)] as const);
  return { ...schema, properties: Object.fromEntries(properties) };
}
