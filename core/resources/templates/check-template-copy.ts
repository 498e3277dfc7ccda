import { addProblem, type Fields, type SpecWalk } from '../validation/spec-walk.ts';
import { checksumOf, type UsedTemplate } from './template-reference.ts';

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
      ? 'cannot be combined with task, chain, group, chord or map; give either a template or an element'
      : 'was changed after the template was copied into the spec, so the steps still have the old values; remove ' +
          `template.resolved and ${copied.join(', ')}`,
  );
}
