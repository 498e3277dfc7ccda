// Evaluates the validation rules of a CRD offline: the CEL rules in `x-kubernetes-validations`, and the uniqueness of
// list entries. This lets `arpeggio check` reject what the API server would reject.
import { Environment } from '@marcbachmann/cel-js';
import type { z } from 'zod';
import { parseQuantity } from '#core/base/quantity.ts';
import { ratchetPrefix } from '#core/resources/ratcheted-rules.ts';
import { toOpenApiSchema, type OpenApiSchema } from '#core/resources/crd/open-api-schema.ts';

/** A violated validation rule, and the path of the value that violates it. */
export interface RuleViolation {
  readonly path: string;
  readonly message: string;
}

const celEnvironment = new Environment()
  .registerVariable('self', 'dyn')
  // Kubernetes adds these functions to CEL. Here a quantity is a plain number.
  .registerFunction('quantity(dyn): double', (value: string | number) => parseQuantity(String(value)))
  .registerFunction('double.add(int): double', (one: number, other: bigint) => one + Number(other))
  .registerFunction('double.isGreaterThan(double): bool', (one: number, other: number) => one > other)
  .registerFunction('string.replace(string, string): string', (text: string, from: string, to: string) =>
    text.replaceAll(from, to),
  );
/** Cached, because many objects are checked against the same schema. */
const openApiSchemas = new WeakMap<z.ZodType, OpenApiSchema>();
const programs = new Map<string, ReturnType<typeof celEnvironment.parse>>();

/**
 * Evaluates the CEL rules that the API server enforces on an object. `value` is the output of the schema, with defaults
 * applied. Rules that need `oldSelf` are skipped, because there is no old object here.
 */
export function findRuleViolations(schema: z.ZodType, value: unknown, path: string): readonly RuleViolation[] {
  const openApi = openApiSchemas.getOrInsertComputed(schema, () => toOpenApiSchema(schema));
  return rulesAt(openApi, value, path);
}

function rulesAt(schema: OpenApiSchema, value: unknown, path: string): readonly RuleViolation[] {
  if (value === undefined) return [];
  const violations = (schema['x-kubernetes-validations'] ?? [])
    .map(({ rule, message }) => ({ rule: rule.replace(ratchetPrefix, ''), message }))
    .filter(({ rule }) => !rule.includes('oldSelf') && !isSatisfied(rule, value))
    .map(({ message }) => ({ path, message }));
  return [...violations, ...duplicateEntries(schema, value, path), ...rulesWithin(schema, value, path)];
}

/** Reports duplicates in a list whose `x-kubernetes-list-type` is `set` or `map`. */
function duplicateEntries(schema: OpenApiSchema, value: unknown, path: string): readonly RuleViolation[] {
  const { 'x-kubernetes-list-type': type, 'x-kubernetes-list-map-keys': keys = [] } = schema;
  if (!Array.isArray(value) || type === undefined || type === 'atomic') return [];
  const namesOf = (item: unknown): string =>
    type === 'set' ? String(item) : keys.map((key) => String((item as Record<string, unknown>)[key])).join(' ');
  const names = value.map(namesOf);
  return names.flatMap((name, index) => {
    const first = names.indexOf(name);
    return first === index
      ? []
      : [{ path: `${path}[${index}]`, message: `is a duplicate of ${path}[${first}]; remove one of them` }];
  });
}

function rulesWithin(schema: OpenApiSchema, value: unknown, path: string): readonly RuleViolation[] {
  const { items, properties = {}, additionalProperties: rest } = schema;
  if (Array.isArray(value)) {
    return items === undefined ? [] : value.flatMap((item, index) => rulesAt(items, item, `${path}[${index}]`));
  }
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, each]) => {
    const inner = properties[key] ?? (typeof rest === 'object' ? rest : undefined);
    return inner === undefined ? [] : rulesAt(inner, each, `${path}.${key}`);
  });
}

/** A rule that cannot be evaluated here counts as satisfied. */
function isSatisfied(rule: string, self: unknown): boolean {
  try {
    const program = programs.getOrInsertComputed(rule, () => celEnvironment.parse(rule));
    return program({ self }) !== false;
  } catch {
    return true;
  }
}
