// Removes the fields that were copied from a WorkflowTemplate from a Workflow's spec. The dashboard's browser code uses
// this, so it is separate from the schemas and does not import zod.
import type { UsedTemplate } from './template-reference.ts';

/** Returns the spec as its author wrote it. A new Workflow with this spec resolves the template again. */
export function withoutTemplateCopy(spec: object): Record<string, unknown> {
  const { template } = spec as { readonly template?: UsedTemplate };
  if (template?.resolved === undefined) return { ...spec };
  const { resolved, ...reference } = template;
  const own = Object.entries(spec).filter(([key]) => !resolved.fields.includes(key));
  return { ...Object.fromEntries(own), template: reference };
}
