// The schema of `spec.template`, with which a Workflow references a WorkflowTemplate. The operator copies the template
// into the spec before the run begins, and records that in `template.resolved`.
import { z } from 'zod';
import { canonicalJson } from '#core/base/json-text.ts';
import { objectName } from '../scalar-schemas.ts';

/** Names a WorkflowTemplate and gives values to its parameters. */
export const templateReferenceSchema = z.strictObject(
  {
    name: objectName().describe('The WorkflowTemplate. It must be in this namespace.'),
    parameters: z
      .record(z.string(), z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }), 'must be an object')
      .exactOptional()
      .describe('A value for each parameter, such as {rows: 240}. A parameter with a default may be left out.'),
  },
  'must be an object, such as {name: train}',
);

export type TemplateReference = z.output<typeof templateReferenceSchema>;

const resolvedSchema = z.strictObject({
  generation: z.int().min(0).describe('The metadata.generation that the template had.'),
  fields: z.array(z.string().max(63)).max(32).describe('The fields of spec that came from the template.'),
  checksum: z.string().max(8).describe('A checksum of template.name and template.parameters.'),
});

/** `spec.template` of a Workflow. */
export const usedTemplateSchema = templateReferenceSchema.extend({
  resolved: resolvedSchema
    .exactOptional()
    .describe(
      'Set by the operator when it copies the template into spec, before the run begins. Later changes of the ' +
        'template do not affect this Workflow.',
    ),
});

export type UsedTemplate = z.output<typeof usedTemplateSchema>;

const anyObject = () =>
  z.record(z.string(), z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }), 'must be an object');

/** `template` of an element. `parseOutline` checks its contents, because they would make the CRD too large. */
export const templateStepField = anyObject()
  .exactOptional()
  .describe(
    'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. The template gets ' +
      'the previous result, and returns its last. A value may be {$result: name} if the template uses it only ' +
      'in args, kwargs or over.',
  );

/** `spec.expanded` of a Workflow. */
export const expandedSchema = z.strictObject({
  templates: z
    .array(
      z.strictObject({
        name: objectName().describe('The name of the WorkflowTemplate.'),
        generation: resolvedSchema.shape.generation,
      }),
    )
    .max(10_000)
    .describe('The templates that were copied.'),
  checksum: z.string().max(8).describe('A checksum of the fields of spec that `steps` replaces.'),
  steps: anyObject().describe('The fields of spec that have template steps, with a copy in place of each.'),
});

/** Returns the template reference of a spec that has not been resolved yet, and undefined for any other spec. */
export function unresolvedTemplateOf(spec: unknown): TemplateReference | undefined {
  const { template } = (spec ?? {}) as { readonly template?: UsedTemplate | null };
  return (template?.resolved ?? undefined) === undefined ? (template ?? undefined) : undefined;
}

/**
 * An FNV-1a hash of the template name and parameter values. It reveals that somebody changed them in a copy of a
 * resolved Workflow, whose steps still contain the old values. Numbers are hashed by value, because the API server
 * reformats them.
 */
export function checksumOf({ name, parameters }: TemplateReference): string {
  const given = Object.entries(parameters ?? {}).filter(([, value]) => value !== null);
  return checksumOfJson([name, Object.fromEntries(given)]);
}

/** The same for the fields of a spec that `spec.expanded.steps` replaces. */
export function checksumOfSteps(spec: Readonly<Record<string, unknown>>, steps: object): string {
  return checksumOfJson(Object.fromEntries(Object.keys(steps).map((key) => [key, spec[key] ?? null])));
}

export function checksumOfJson(value: unknown): string {
  const text = JSON.stringify(JSON.parse(canonicalJson(value)));
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
