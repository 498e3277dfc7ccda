// Validates where `maxFailures` appears in a Workflow spec, and tells the user where it belongs if it is misplaced.
import { checkLeaves } from './check-fields.ts';
import type { ElementKind } from '../workflow/element.ts';
import { addProblem, type Fields, type SpecWalk } from './spec-walk.ts';

const misplacedMessages: Readonly<Record<Exclude<ElementKind, 'group'>, string>> = {
  task: 'is valid only for a map, group or chord; on a task, use retry or onFailure: Continue',
  chain:
    'is valid only for a map, group or chord; in a chain, set onFailure: Continue on the steps that are allowed ' +
    'to fail',
  chord: 'belongs within chord, beside header; move it one level down',
  map: 'belongs within map; move it one level down',
  repeat: 'is valid only for a map, group or chord; set onFailure: Continue on the body if a pass may fail',
  wait: 'is valid only for a map, group or chord; on a wait, use onFailure: Continue',
};

/**
 * Checks a `maxFailures` that is a sibling of the element's kind key. That is valid only for a group, which is a list
 * and so cannot contain the field.
 */
export function checkMaxFailures(fields: Fields, path: string, kind: ElementKind | undefined, walk: SpecWalk): void {
  if (fields['maxFailures'] === undefined || kind === undefined) return;
  if (kind === 'group') checkLeaves(fields, path, { walk, keys: ['maxFailures'] });
  else addProblem(walk, `${path}.maxFailures`, misplacedMessages[kind]);
}
