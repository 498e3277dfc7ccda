// Replaces regex patterns in a CRD schema with equivalent CEL rules, so that the API server rejects a bad value with a
// readable message instead of a regular expression.
import { patternMessages } from '../scalar-schemas.ts';
import type { OpenApiSchema, ValidationRule } from './open-api-schema.ts';

/** Replaces the pattern of one string field with a CEL rule, if a message is defined for that pattern. */
export function withPatternMessage(schema: OpenApiSchema): OpenApiSchema {
  const { pattern, ...rest } = schema;
  const message = typeof pattern === 'string' && schema.type === 'string' ? patternMessages.get(pattern) : undefined;
  if (message === undefined) return schema;
  const rule = `self.matches(r"${String(pattern)}")`;
  // The schema's other rules expect text that matches the pattern, so they apply only to such text.
  const otherRules = (schema['x-kubernetes-validations'] ?? []).map((each) => ({
    ...each,
    rule: `!${rule} || ${each.rule}`,
  }));
  return { ...rest, 'x-kubernetes-validations': [{ rule, message }, ...otherRules] };
}

/**
 * Applies `withPatternMessage` to all strings in a schema. Use it only for schemas with short lists: the API server
 * estimates the cost of a rule from the maximum length of the enclosing lists.
 */
export function withPatternMessages(schema: OpenApiSchema): OpenApiSchema {
  const { properties, items } = schema;
  return withPatternMessage({
    ...schema,
    ...(properties === undefined
      ? {}
      : {
          properties: Object.fromEntries(
            Object.entries(properties).map(([key, each]) => [key, withPatternMessages(each)]),
          ),
        }),
    ...(items === undefined ? {} : { items: withPatternMessages(items) }),
  });
}

/** Whether a rule only checks a pattern, which descriptions explain as well. */
export function isPatternRule({ rule }: ValidationRule): boolean {
  return rule.startsWith('self.matches(');
}
