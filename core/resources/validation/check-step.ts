// Validates the fields that any element of a Workflow spec can have as a step, such as `name`, `when` and `dependsOn`,
// and rejects them where they are not allowed.
import { parseCondition } from '#core/resources/expressions/condition.ts';
import { checkLeaves, type CheckContext } from './check-fields.ts';
import { stepFields } from '../workflow/element.ts';
import { addProblem, type Fields, type SpecWalk } from './spec-walk.ts';
import { dataFields } from '../workflow/task-fields.ts';

const stepKeys = Object.keys(stepFields);

const elementOnlyKeys = [...stepKeys, 'link', 'linkError', 'finally'];

/** Rejects fields inside a `map` or `chord` that belong on the enclosing element. Returns the other fields. */
export function refuseStepFields(fields: Fields, path: string, walk: SpecWalk): Fields {
  const kept = Object.entries(fields).filter(([key]) => !elementOnlyKeys.includes(key));
  if (kept.length === Object.keys(fields).length) return fields;
  const kind = path.slice(path.lastIndexOf('.') + 1);
  for (const key of elementOnlyKeys)
    if (Object.hasOwn(fields, key))
      addProblem(walk, `${path}.${key}`, `belongs next to ${kind}, not inside it; move it one level up`);
  return Object.fromEntries(kept);
}

export const misplacedDependsOn =
  "is valid only on a member of a group or of a chord's header; move it to the member that contains this " +
  'element, or remove it';

interface StepContext extends CheckContext {
  readonly hasInput: boolean;
  readonly isInHandler: boolean;
}

/**
 * Checks the fields that describe an element as a step: its name, its condition, and what its failure means.
 * `isSibling` says whether the element is a member of a group or of a chord's header.
 */
export function checkStep(fields: Fields, path: string, at: StepContext, isSibling: boolean): void {
  const { walk } = at;
  const problemsBefore = walk.problems.length;
  checkLeaves(fields, path, { walk, keys: stepKeys });
  for (const key of at.isInHandler ? ['name', 'when', 'dependsOn'] : [])
    if (fields[key] !== undefined)
      addProblem(walk, `${path}.${key}`, 'is not supported within link and linkError; leave it out');
  if (walk.problems.length > problemsBefore) return;
  const { name, when, dependsOn } = fields;
  if (dependsOn !== undefined && !isSibling) addProblem(walk, `${path}.dependsOn`, misplacedDependsOn);
  if (typeof name === 'string') registerName(name, path, at);
  if (typeof when === 'string') checkCondition(when, `${path}.when`, at);
}

function registerName(name: string, path: string, { walk, spot }: CheckContext): void {
  const other = walk.names.get(name);
  if (other === undefined) walk.names.set(name, { path, spot });
  else
    addProblem(
      walk,
      `${path}.name`,
      `is ${JSON.stringify(name)}, which is already the name of ${other.path}; names must be unique in a workflow`,
    );
}

export function checkCondition(
  text: string,
  path: string,
  { walk, spot, hasInput }: Omit<StepContext, 'isInHandler'>,
): void {
  const parsed = parseCondition(text);
  if (!parsed.ok) {
    addProblem(walk, path, parsed.error);
    return;
  }
  const { stepNames, usesResult } = parsed.value;
  if (usesResult && !hasInput)
    addProblem(
      walk,
      path,
      'uses result, but this element receives no result from a previous step; use steps.NAME.result instead',
    );
  for (const name of stepNames) walk.references.push({ name, path, spot });
}

/** Rejects the task fields that are not supported within a handler or `finally`. */
export function refuseMemberFields(fields: Fields, path: string, walk: SpecWalk): void {
  for (const key of Object.keys(dataFields))
    if (fields[key] !== undefined)
      addProblem(
        walk,
        `${path}.${key}`,
        'is not supported within link, linkError and finally; remove it, or make the task a step',
      );
  if (fields['cache'] !== undefined)
    addProblem(
      walk,
      `${path}.cache`,
      'is not supported within link, linkError and finally, which run every time; remove it',
    );
}
