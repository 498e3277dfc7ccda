// Validates a `wait` element of a Workflow spec, and rejects its fields on other elements.

import type { Fields } from '#core/base/json-fields.ts';
import { problemOfValue } from '#core/resources/templates/parameters.ts';
import { waitFields, type WaitSpec } from '#core/resources/workflow/wait.ts';
import { checkLeaves } from './check-fields.ts';
import { type SpecWalk, addProblem } from './spec-walk.ts';

const waitKeys = Object.keys(waitFields);

export function checkWait(fields: Fields, path: string, walk: SpecWalk): void {
  const problemsBefore = walk.problems.length;
  checkLeaves(fields, path, { walk, keys: [...waitKeys, 'waitLimit'] });
  if (walk.problems.length > problemsBefore) return;
  const { wait = '', type, enum: choices = [] } = fields as WaitSpec;
  const other = walk.signals.get(wait);
  if (other === undefined) walk.signals.set(wait, path);
  else
    addProblem(
      walk,
      `${path}.wait`,
      `is ${JSON.stringify(wait)}, which ${other} already waits for; give each wait its own signal name`,
    );
  if (type === undefined) {
    if (choices.length > 0) addProblem(walk, `${path}.enum`, 'needs type; set it to the type of these values');
    return;
  }
  for (const [index, choice] of choices.entries()) {
    const problem = problemOfValue({ type }, choice);
    if (problem !== undefined) addProblem(walk, `${path}.enum[${index}]`, problem);
  }
}

export function refuseWaitFields(fields: Fields, path: string, walk: SpecWalk): void {
  for (const key of waitKeys)
    if (fields[key] !== undefined) addProblem(walk, `${path}.${key}`, 'is valid only next to wait; remove it');
}
