// Removes the fields that were copied from a WorkflowTemplate from a Workflow's spec. The dashboard's browser code uses
// this, so it is separate from the schemas and does not import zod.
import type { UsedTemplate } from './template-reference.ts';

/** Returns the spec as its author wrote it. A new Workflow with this spec resolves its templates again. */
export function withoutTemplateCopy(spec: object): Record<string, unknown> {
  const { template } = spec as { readonly template?: UsedTemplate };
  const copied = ['expanded', ...(template?.resolved?.fields ?? [])];
  const own = Object.entries(spec).filter(([key]) => !copied.includes(key));
  if (template === undefined) return Object.fromEntries(own);
  const { resolved: _, ...reference } = template;
  return { ...Object.fromEntries(own), template: reference };
}
