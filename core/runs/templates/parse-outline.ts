// Validates a spec without the templates that its steps use. Each template step stands for an empty chain, so the rest
// is checked as usual, and a reference to a name inside a template is refused.
import { fail, type Result } from '#core/base/result.ts';
import { taskFieldNames } from '#core/resources/validation/check-fields.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import { parseWorkflowSpec, type SpecOptions } from '../canvas/parse-workflow-spec.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import {
  addProblem,
  startSpecWalk,
  unknownField,
  type Fields,
  type SpecWalk,
} from '#core/resources/validation/spec-walk.ts';
import { elementKinds } from '#core/resources/workflow/element.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { templateReferenceSchema } from '#core/resources/templates/template-reference.ts';
import {
  isTemplateStep,
  mapElements,
  rootPosition,
  templateStepsIn,
} from '#core/resources/templates/template-steps.ts';

const conflictingKeys = [...elementKinds, ...taskFieldNames.filter((key) => key !== 'retry'), 'maxFailures'];

/** Like `parseWorkflowSpec`. The result is for checks and for display, and must not be run. */
export function parseOutline(spec: unknown, options?: SpecOptions): Result<WorkflowSpec, readonly SpecProblem[]> {
  if (templateStepsIn(spec).length === 0) return parseWorkflowSpec(spec, options);
  const walk = startSpecWalk();
  const outline = mapElements(spec as Fields, rootPosition, (element, { path }) => {
    if (!isTemplateStep(element)) return element;
    const { template, ...step } = element;
    return { ...step, chain: [], fromTemplate: checkStep(withoutEmptyKeys(template), step, { path, walk }) };
  });
  return walk.problems.length > 0 ? fail(walk.problems) : parseWorkflowSpec(outline, options);
}

/** Returns the name of the step's template. */
function checkStep(reference: unknown, step: Fields, { path, walk }: { path: string; walk: SpecWalk }): string {
  const parsed = templateReferenceSchema.safeParse(reference);
  for (const issue of parsed.error?.issues ?? []) {
    const [key] = issue.code === 'unrecognized_keys' ? issue.keys : [];
    if (key === undefined) addProblem(walk, [path, 'template', ...issue.path.map(String)].join('.'), issue.message);
    else addProblem(walk, `${path}.template.${key.slice(0, 64)}`, unknownField(key, ['name', 'parameters']));
  }
  for (const key of conflictingKeys.filter((each) => (step[each] ?? undefined) !== undefined))
    addProblem(
      walk,
      `${path}.${key}`,
      key === 'immutable'
        ? "is valid only on a task; to ignore the previous result, set it on the template's first task"
        : 'cannot be combined with template, which defines what runs; remove it, or make it a parameter of the template',
    );
  return parsed.data?.name ?? '';
}
