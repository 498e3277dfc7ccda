// Lints a generated CRD schema, so that mistakes are found before an API server rejects the CRD.
import type { OpenApiSchema } from './open-api-schema.ts';

const forbiddenKeys = [
  '$ref',
  'const',
  'definitions',
  'patternProperties',
  'dependencies',
  'deprecated',
  'discriminator',
  'readOnly',
  'writeOnly',
  'xml',
  'id',
  '$schema',
  'allOf',
];

/**
 * Finds violations in a CRD's schema, each as a path and a sentence. It checks the rules for structural schemas, which
 * the API server enforces (Kubernetes documentation, "Specifying a structural schema"), and two rules of our own: every
 * property has a description, and every list has a maximum length.
 */
export function findStructuralViolations(schema: OpenApiSchema, path: string): string[] {
  return [
    ...checkNode(schema, path),
    ...Object.entries(schema.properties ?? {}).flatMap(([key, property]) => [
      ...(property.description === undefined && key !== 'metadata' ? [`${path}.${key}: has no description`] : []),
      ...findStructuralViolations(property, `${path}.${key}`),
    ]),
    ...(schema.items === undefined ? [] : findStructuralViolations(schema.items, `${path}[]`)),
    ...(typeof schema.additionalProperties === 'object'
      ? findStructuralViolations(schema.additionalProperties, `${path}.*`)
      : []),
  ];
}

/** Maps the message of each violation to the predicate that detects it. */
const rules: Readonly<Record<string, (schema: OpenApiSchema) => boolean>> = {
  'has no single type': (schema) => typeof schema.type !== 'string' && !isUntyped(schema),
  'has both properties and additionalProperties': (schema) =>
    schema.properties !== undefined && schema.additionalProperties !== undefined,
  'has a boolean additionalProperties': (schema) => typeof schema.additionalProperties === 'boolean',
  'is a list without items': (schema) => schema.type === 'array' && schema.items === undefined,
  'is a list without maxItems': (schema) => schema.type === 'array' && typeof schema['maxItems'] !== 'number',
  'is a string without maxLength': (schema) =>
    schema.type === 'string' && schema.enum === undefined && typeof schema['maxLength'] !== 'number',
  'has a type or description inside oneOf or anyOf': (schema) =>
    !isUntyped(schema) &&
    [...(schema.oneOf ?? []), ...(schema.anyOf ?? [])].some((choice) => 'type' in choice || 'description' in choice),
};

function checkNode(schema: OpenApiSchema, path: string): string[] {
  const forbidden = forbiddenKeys.filter((key) => key in schema).map((key) => `${path}: has the forbidden key ${key}`);
  const broken = Object.entries(rules).filter(([, isBroken]) => isBroken(schema));
  return [...forbidden, ...broken.map(([message]) => `${path}: ${message}`)];
}

function isUntyped(schema: OpenApiSchema): boolean {
  return schema['x-kubernetes-int-or-string'] === true || schema['x-kubernetes-preserve-unknown-fields'] === true;
}
