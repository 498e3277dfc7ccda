// The CEL rules with which the API server validates the elements of a Workflow, such as "exactly one of task, chain,
// group, chord and map". The operator repeats these checks, and makes further ones.
import type { ValidationRule } from '../crd/open-api-schema.ts';
import { elementKinds } from './element.ts';
import { missingLimitName } from './limit.ts';
import { itemTaskFields, taskFields } from './task-fields.ts';

const count = (keys: readonly string[]): string => keys.map((key) => `(has(self.${key}) ? 1 : 0)`).join(' + ');
const any = (keys: readonly string[]): string => keys.map((key) => `has(self.${key})`).join(' || ');

export function exactlyOneRule(kinds: readonly string[]): ValidationRule {
  return { rule: `${count(kinds)} == 1`, message: `give exactly one of ${kinds.join(', ')}` };
}

/** The fields of a task that CEL can read. It cannot read `args`. */
const visibleTaskFields = Object.keys({ ...taskFields, ...itemTaskFields }).filter((key) => key !== 'args');

const oneStartRule: ValidationRule = {
  rule: '!(has(self.countdown) && has(self.eta))',
  message: 'give either countdown or eta',
};

/** Every element may have `retry`, and a wait may have `waitLimit`. The operator checks the latter. */
const onlyOfTasks = visibleTaskFields.filter((key) => key !== 'retry' && key !== 'waitLimit');

const taskFieldRules: readonly ValidationRule[] = [
  {
    rule: `has(self.task) || !(${any(onlyOfTasks)})`,
    message: 'args, kwargs, queue and the other task fields are valid only on a task; set them on the nested tasks',
  },
  oneStartRule,
];

export const elementRules: readonly ValidationRule[] = [exactlyOneRule(elementKinds), ...taskFieldRules];

const awaitsTemplate = '(has(self.template) && !has(self.template.resolved))';

/**
 * The rules for the root element. A Workflow that references a template has none until the template is copied into its
 * spec.
 */
export const rootRules: readonly ValidationRule[] = [
  {
    rule: `${awaitsTemplate} || ${count(elementKinds)} == 1`,
    message: `${exactlyOneRule(elementKinds).message}, or a template`,
  },
  { rule: `!${awaitsTemplate} || !(${any(elementKinds)})`, message: 'give either a template or an element' },
  { rule: '!has(self.limit) || has(self.limit.name) || has(self.template)', message: missingLimitName },
  ...taskFieldRules,
];

export const mapRules: readonly ValidationRule[] = [
  exactlyOneRule(['task', 'each']),
  {
    rule: `has(self.task) || !(has(self.chunk) || ${any(visibleTaskFields.filter((key) => key !== 'immutable'))})`,
    message:
      'args, kwargs, queue, chunk and the other task fields require task; in a map with each, set them on its ' +
      'tasks',
  },
  oneStartRule,
];
