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
  const text = JSON.stringify(JSON.parse(canonicalJson([name, Object.fromEntries(given)])));
  let hash = 0x811c9dc5;
  for (let at = 0; at < text.length; at += 1) hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  return (hash >>> 0).toString(16).padStart(8, '0');
}
