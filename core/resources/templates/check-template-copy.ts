import { withoutEmptyKeys } from '../validation/empty-keys.ts';
import { addProblem, type Fields, type SpecWalk } from '../validation/spec-walk.ts';
import { checksumOf, checksumOfSteps, expandedSchema, type UsedTemplate } from './template-reference.ts';
import { isFields, runnableSpec } from './template-steps.ts';

/**
 * Checks that the steps in a Workflow's spec were copied from its template with the current template name and parameter
 * values, by comparing the stored checksum. The schema of `template` must have been checked before.
 */
export function checkTemplateCopy(spec: Fields, walk: SpecWalk): void {
  const template = spec['template'] as UsedTemplate | undefined;
  if (template === undefined || template.resolved?.checksum === checksumOf(template)) return;
  const copied = template.resolved?.fields;
  addProblem(
    walk,
    'spec.template',
    copied === undefined
      ? 'cannot be combined with task, chain, group, chord, map, repeat or wait; give either a template or an element'
      : 'was changed after the template was copied into the spec, so the steps still have the old values; remove ' +
          `template.resolved and ${copied.join(', ')}`,
  );
}

/** Returns the spec that runs, after checking that `spec.expanded` was made from the present steps. */
export function checkExpandedSteps(spec: unknown, walk: SpecWalk): unknown {
  if (!isFields(spec) || (spec['expanded'] ?? undefined) === undefined) return spec;
  const written = withoutEmptyKeys(spec);
  const { data: expanded } = expandedSchema.safeParse(written['expanded']);
  if (expanded?.checksum !== checksumOfSteps(written, expanded?.steps ?? {}))
    addProblem(walk, 'spec.expanded', 'does not match the steps, which were changed after it was made; remove it');
  return expanded === undefined ? spec : runnableSpec(written);
}
