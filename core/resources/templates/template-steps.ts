// Finds the template steps in a spec: elements such as `{template: {name: prepare}}`, which run a WorkflowTemplate. The
// spec need not be valid. The dashboard's browser code uses this file, so it does not import zod.
import { limits } from '#core/base/limits.ts';
import type { Fields } from '../validation/spec-walk.ts';
import type { WorkflowSpec } from '../workflow/workflow.ts';

export interface ElementPosition {
  readonly path: string;
  readonly depth: number;
  /** Whether the element is a callback or errback, or inside one. */
  readonly isInHandler: boolean;
}

export const rootPosition: ElementPosition = { path: 'spec', depth: 0, isInHandler: false };

type Change = (element: Fields, at: ElementPosition) => Fields;

/** The fields that lead to the nested elements of an element, each to one or to a list. */
const childPaths: readonly (readonly string[])[] = [
  ['chain'],
  ['group'],
  ['chord', 'header'],
  ['chord', 'body'],
  ['map', 'each'],
  ['repeat', 'body'],
  ['link'],
  ['linkError'],
];

/** Handlers have levels of their own. Validation refuses anything deeper, so it is not visited. */
const maxDepth = 2 * limits.canvasDepth + 2;

export function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Applies `change` to every element below this one, innermost first. Unchanged parts keep their identity. */
export function mapElements(element: Fields, at: ElementPosition, change: Change): Fields {
  let changed = element;
  for (const keys of at.depth > maxDepth ? [] : childPaths) {
    const [key = ''] = keys;
    if (element[key] === undefined) continue;
    const isInHandler = at.isInHandler || key.startsWith('link');
    const visit = (child: unknown, suffix: string): unknown => {
      const position = { path: `${at.path}.${keys.join('.')}${suffix}`, depth: at.depth + 1, isInHandler };
      return isFields(child) ? change(mapElements(child, position, change), position) : child;
    };
    changed = updatedAt(changed, keys, (value) => {
      if (!Array.isArray(value)) return visit(value, '');
      const list: readonly unknown[] = value;
      const items = list.map((item, index) => visit(item, `[${index}]`));
      return items.every((item, index) => item === list[index]) ? list : items;
    }) as Fields;
  }
  return changed;
}

function updatedAt(value: unknown, [key, ...rest]: readonly string[], update: (inner: unknown) => unknown): unknown {
  if (key === undefined) return update(value);
  if (!isFields(value)) return value;
  const inner = updatedAt(value[key], rest, update);
  return inner === value[key] ? value : { ...value, [key]: inner };
}

export function isTemplateStep(element: Fields): boolean {
  return (element['template'] ?? undefined) !== undefined;
}

/** The template steps of a spec that still have to be expanded. The root is not a step. */
export function templateStepsIn(spec: unknown): readonly Fields[] {
  const steps: Fields[] = [];
  if (!isFields(spec) || isFields(spec['expanded'])) return steps;
  mapElements(spec, rootPosition, (element) => {
    if (isTemplateStep(element)) steps.push(element);
    return element;
  });
  return steps;
}

/** Whether a template has yet to be copied into the spec, as its root or as a step. */
export function awaitsTemplates(spec: unknown): boolean {
  return referencesIn(spec).length > 0;
}

/** The names of the templates that have yet to be copied into the spec, without those that these use in turn. */
export function templateNamesIn(spec: unknown): readonly string[] {
  const names = referencesIn(spec).map((reference) => (isFields(reference) ? reference['name'] : undefined));
  return [...new Set(names.filter(isObjectName))];
}

/** Validation reports any other name, which must not reach a request to the API server. */
function isObjectName(name: unknown): name is string {
  return typeof name === 'string' && /^[a-z0-9][-a-z0-9.]{0,252}$/.test(name);
}

function referencesIn(spec: unknown): readonly unknown[] {
  const root = isFields(spec) ? spec['template'] : undefined;
  const isUnresolved = isFields(root) && !isFields(root['resolved']);
  return [...(isUnresolved ? [root] : []), ...templateStepsIn(spec).map((step) => step['template'])];
}

/** Returns the spec that runs: in place of each template step, it has the copy from `spec.expanded`. */
export function runnableSpec(spec: WorkflowSpec): WorkflowSpec {
  if (spec.expanded === undefined) return spec;
  const { expanded, ...written } = spec;
  return { ...written, ...expanded.steps };
}
