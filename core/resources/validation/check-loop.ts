// Validates the two ways in which an element of a Workflow spec runs more than once: `repeat`, and `retry` on an
// element that is not a task. Both checks return the maximum number of passes, which count as members.

import { repeatSchema } from '#core/resources/workflow/repeat.ts';
import { retryDefaults } from '#core/resources/workflow/retry-defaults.ts';
import { type CheckContext, checkLeaves, checkRetry } from './check-fields.ts';
import { refuseStepFields, checkCondition } from './check-step.ts';
import { withoutEmptyKeys } from './empty-keys.ts';
import { type Fields, checkKeys, addProblem, type SpecWalk } from './spec-walk.ts';

/** Checks a `repeat` except for its body. `at` is the position of `until`, after the body. */
export function checkRepeat(fields: Fields, path: string, at: CheckContext): number {
  const { walk } = at;
  const { body, until, maxTimes } = fields;
  checkKeys(refuseStepFields(fields, path, walk), path, { walk, keys: Object.keys(repeatSchema.shape) });
  if (body === undefined) addProblem(walk, path, 'has no body; set it to the element to repeat');
  if (maxTimes === undefined) addProblem(walk, path, 'has no maxTimes; set it to the maximum number of passes');
  const problemsBefore = walk.problems.length;
  checkLeaves(fields, path, { walk, keys: ['until', 'maxTimes', 'pause'] });
  if (walk.problems.length > problemsBefore) return 1;
  if (typeof until === 'string') checkCondition(until, `${path}.until`, { ...at, hasInput: true });
  return typeof maxTimes === 'number' ? maxTimes : 1;
}

export function checkElementRetry(fields: Fields, path: string, walk: SpecWalk): number {
  const problemsBefore = walk.problems.length;
  checkLeaves(fields, path, { walk, keys: ['retry'] });
  checkRetry(fields['retry'], `${path}.retry`, walk);
  if (walk.problems.length > problemsBefore) return 1;
  const policy = withoutEmptyKeys(fields['retry']) as Fields;
  for (const key of ['escalateTo', 'onLost'])
    if (policy[key] !== undefined)
      addProblem(walk, `${path}.retry.${key}`, 'is valid only in the retry of a task; move it to the tasks inside');
  const { maxRetries } = policy;
  return 1 + (typeof maxRetries === 'number' ? maxRetries : retryDefaults.maxRetries);
}
