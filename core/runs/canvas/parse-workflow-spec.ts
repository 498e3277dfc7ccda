// Validates the whole tree of a Workflow's spec, and reports each problem with its path. The API server checks only two
// levels of nesting, so a spec must pass here before it is compiled into a plan.
import { limits } from '#core/base/limits.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import { tasksReadByConditions, tasksSplitByOperator } from '#core/runs/canvas/read-values.ts';
import { handlerKinds } from '#core/resources/workflow/element.ts';
import { checkLeaves, checkTask, memberFieldNames, taskFieldNames } from '#core/resources/validation/check-fields.ts';
import { checkDependsOn, hasParents, type Sibling } from '#core/resources/validation/check-depends-on.ts';
import { checkElementRetry, checkRepeat } from '#core/resources/validation/check-loop.ts';
import { checkMap } from '#core/resources/validation/check-map.ts';
import { missingLimitName, type Limit } from '#core/resources/workflow/limit.ts';
import { isNamedResult } from '#core/resources/workflow/named-result.ts';
import { checkReferences } from '#core/resources/validation/check-references.ts';
import { countItems, countPasses, countStep, markSize, type SizeMark } from '#core/resources/validation/check-size.ts';
import {
  checkStep,
  misplacedDependsOn,
  refuseMemberFields,
  refuseStepFields,
} from '#core/resources/validation/check-step.ts';
import {
  maxChainLength,
  elementKinds,
  elementSchema,
  maxGroupSize,
  handlerSchema,
  maxHandlers,
  stepFields,
  type ElementKind,
} from '#core/resources/workflow/element.ts';
import { checkExpandedSteps, checkTemplateCopy } from '#core/resources/templates/check-template-copy.ts';
import { signatureSchema } from '#core/resources/workflow/signature.ts';
import { checkWait, refuseWaitFields } from '#core/resources/validation/check-wait.ts';
import { withoutEmptyKeys } from '#core/resources/validation/empty-keys.ts';
import type { SpecProblem } from '#core/resources/validation/spec-problem.ts';
import {
  asFields,
  asList,
  checkKeys,
  hasMaxProblems,
  addProblem,
  startSpecWalk,
  type Fields,
  type SpecWalk,
} from '#core/resources/validation/spec-walk.ts';
import {
  finallyOrder,
  handlerOrder,
  runPosition,
  childPosition,
  type TreePosition,
} from '#core/resources/validation/tree-position.ts';
import { runFields, type WorkflowSpec } from '#core/resources/workflow/workflow.ts';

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

const elementKeys = Object.keys(elementSchema.shape);
const runKeys = Object.keys(runFields);
const rootKeys = [
  ...elementKeys.filter((key) => !Object.hasOwn(stepFields, key) && !runKeys.includes(key)),
  ...runKeys,
];
const runLeafKeys = runKeys.filter((key) => key !== 'finally');
// `memberFieldNames` count as known here, because `refuseMemberFields` has a better message for them than "unknown
// field".
const handlerKeys = [...Object.keys(handlerSchema.shape), ...memberFieldNames];
const signatureKeys = [...Object.keys(signatureSchema.shape), ...memberFieldNames];

export interface SpecOptions {
  /** Whether the root receives a value, as a template does when it is a step. Default: false. */
  readonly hasInput?: boolean;
}

/**
 * Checks a spec, as parsed from JSON: known keys, exactly one kind for each element, the schemas of the fields, at most
 * 16 levels and 250,000 members, conditions, and that every referenced step has ended before it is read.
 *
 * Template steps must have been expanded, and the result has their copies in place of them.
 *
 * Returns the value itself and not a copy, unless it contains keys with the value null, so numbers keep their source
 * text. The tree traversal is hand-written, and only the fields use zod schemas: this gives better error messages, and
 * checks 10,000 members in a few milliseconds.
 */
export function parseWorkflowSpec(
  stored: unknown,
  { hasInput = false }: SpecOptions = {},
): Result<WorkflowSpec, readonly SpecProblem[]> {
  const walk = startSpecWalk();
  const value = checkExpandedSteps(stored, walk);
  const fields = asFields(value, 'spec', walk);
  if (fields !== undefined) {
    checkRoot(fields, walk);
    const context = { walk, spot: childPosition(runPosition, 0), isInHandler: false, hasInput };
    checkElement(fields, 'spec', context);
    checkSignatures(fields['finally'], 'spec.finally', { walk, spot: childPosition(runPosition, 1) });
    checkLeaves(fields, 'spec', { walk, keys: runLeafKeys });
    checkReferences(walk);
    if (walk.problems.length === 0) checkTemplateCopy(fields, walk);
    if (walk.problems.length === 0 && walk.hasBinary) checkBinaryResults(withoutEmptyKeys(value) as WorkflowSpec, walk);
  }
  return walk.problems.length === 0 ? ok(withoutEmptyKeys(value) as WorkflowSpec) : fail(walk.problems);
}

interface ElementContext {
  readonly walk: SpecWalk;
  readonly spot: TreePosition;
  /** Whether the element is a callback or errback, or inside one. */
  readonly isInHandler: boolean;
  /** Whether the element receives a value, from the previous step or as an item of a map. */
  readonly hasInput: boolean;
}

/** Rejects the fields that describe a step among others. They have no meaning at the root, which is the whole run. */
function checkRoot(fields: Fields, walk: SpecWalk): void {
  const { name: _, when: __, onFailure: ___, dependsOn, ...known } = fields;
  if (dependsOn !== undefined) addProblem(walk, 'spec.dependsOn', misplacedDependsOn);
  for (const key of Object.keys(stepFields))
    if (fields[key] !== undefined && key !== 'dependsOn')
      addProblem(
        walk,
        `spec.${key}`,
        'is not valid at the top level of spec; wrap the element in a chain with one step, and set this field ' +
          'on that step',
      );
  checkKeys(known, 'spec', { walk, keys: rootKeys });
  const limit = fields['limit'] as Limit | undefined;
  if (typeof limit === 'object' && (limit.name ?? fields['template']) === undefined)
    addProblem(walk, 'spec', missingLimitName);
}

function checkElement(fields: Fields, path: string, context: ElementContext, isSibling = false): void {
  const { walk, spot } = context;
  if (!mayDescend(path, context) || refuseTemplateStep(fields, path, context)) return;
  if (spot.order === handlerOrder) checkKeys(fields, path, { walk, keys: handlerKeys });
  else if (spot.parent !== runPosition) {
    checkKeys(fields, path, { walk, keys: elementKeys });
    checkStep(fields, path, context, isSibling);
  }
  for (const key of ['link', 'linkError']) checkHandlers(fields[key], `${path}.${key}`, context);
  const kind = kindOf(fields, path, context);
  checkMaxFailures(fields, path, kind, walk);
  if (context.isInHandler) refuseInHandler(fields, path, context);
  if (kind !== undefined) checkAttempts(fields, path, context, kind);
}

/** Checks what runs for each attempt of an element: its contents, and then its `finally`. */
function checkAttempts(fields: Fields, path: string, context: ElementContext, kind: ElementKind): void {
  const { walk, spot } = context;
  const mark = markSize(walk);
  if (kind === 'task') checkTask(fields, path, context);
  else checkTaskFieldsAbsent(fields, path, { kind, walk });
  if (kind === 'wait') checkWait(fields, path, walk);
  else if (spot.order !== handlerOrder) refuseWaitFields(fields, path, walk);
  if (kind !== 'task' && kind !== 'wait') checkComposite[kind](fields[kind], `${path}.${kind}`, context);
  if (fields['finally'] !== undefined && spot.parent !== runPosition)
    checkSignatures(fields['finally'], `${path}.finally`, { walk, spot: childPosition(spot, finallyOrder) });
  if (kind !== 'task') checkRetryOfElement(fields, path, context, mark);
}

/** Each attempt has the element itself, what follows `mark`, and the test whether another attempt follows. */
function checkRetryOfElement(
  fields: Fields,
  path: string,
  { walk, isInHandler }: ElementContext,
  mark: SizeMark,
): void {
  if (fields['retry'] === undefined) return;
  if (isInHandler)
    addProblem(walk, `${path}.retry`, 'is valid only on a task within link and linkError; move it to the tasks inside');
  else {
    countStep(path, walk);
    countPasses({ field: `${path}.retry.maxRetries`, passes: checkElementRetry(fields, path, walk) }, walk, mark);
  }
}

function refuseInHandler(fields: Fields, path: string, { walk, spot }: ElementContext): void {
  refuseMemberFields(fields, path, walk);
  // On a handler itself, these are already reported as unknown fields.
  if (spot.order === handlerOrder) return;
  for (const key of ['repeat', 'wait', 'finally'])
    if (fields[key] !== undefined)
      addProblem(walk, `${path}.${key}`, 'is not supported within link and linkError; make it a step instead');
}

function refuseTemplateStep(fields: Fields, path: string, { walk, spot }: ElementContext): boolean {
  if (fields['template'] === undefined || spot.parent === runPosition) return false;
  addProblem(walk, `${path}.template`, 'has not been copied into the Workflow; if it has spec.expanded, remove that');
  return true;
}

/** Counts the element and checks the limits. Returns false when the walk must not go deeper. */
function mayDescend(path: string, { walk, spot }: Pick<ElementContext, 'walk' | 'spot'>): boolean {
  countStep(path, walk);
  if (spot.depth > limits.canvasDepth) {
    addProblem(
      walk,
      path,
      `elements are nested more than ${limits.canvasDepth} levels deep; flatten chains within chains`,
    );
    return false;
  }
  return walk.members <= limits.canvasMembers && !hasMaxProblems(walk);
}

function kindOf(fields: Fields, path: string, { walk, isInHandler }: ElementContext): ElementKind | undefined {
  const found = elementKinds.filter((kind) => fields[kind] !== undefined);
  if (found.length === 1) return found[0];
  const choice = (isInHandler ? handlerKinds : elementKinds).join(', ');
  addProblem(
    walk,
    path,
    found.length === 0
      ? `does not specify what to run; give exactly one of ${choice}`
      : `has ${found.join(' and ')} in the same element; give exactly one of ${choice}, and nest one in the ` +
          'other or put both into a chain or group',
  );
  return undefined;
}

function checkTaskFieldsAbsent(
  fields: Fields,
  path: string,
  { kind, walk }: { readonly kind: ElementKind; readonly walk: SpecWalk },
): void {
  const target = kind === 'map' ? 'into the map, next to its task' : 'to the tasks inside it';
  const remedy = kind === 'wait' ? 'remove the field' : `move the field ${target}`;
  for (const key of taskFieldNames)
    if (fields[key] !== undefined && key !== 'retry' && !(kind === 'wait' && key === 'waitLimit'))
      addProblem(walk, `${path}.${key}`, `is valid only on a task; this element is a ${kind}, so ${remedy}`);
}

type CheckComposite = (value: unknown, path: string, context: ElementContext) => void;

const checkComposite: Readonly<Record<Exclude<ElementKind, 'task' | 'wait'>, CheckComposite>> = {
  chain: (value, path, context) => checkElements(value, path, { ...context, max: maxChainLength, inOrder: true }),
  group: (value, path, context) => checkElements(value, path, { ...context, max: maxGroupSize, inOrder: false }),
  chord: checkChord,
  map: checkMapElement,
  repeat: checkRepeatElement,
};

function checkRepeatElement(value: unknown, path: string, context: ElementContext): void {
  const { walk, spot } = context;
  const fields = asFields(value, path, walk);
  if (fields === undefined) return;
  const passes = checkRepeat(fields, path, { walk, spot: childPosition(spot, 1) });
  const mark = markSize(walk);
  const body = fields['body'] === undefined ? undefined : asFields(fields['body'], `${path}.body`, walk);
  if (body !== undefined) checkElement(body, `${path}.body`, { ...context, spot: childPosition(spot, 0) });
  countPasses({ field: `${path}.maxTimes`, passes }, walk, mark);
}

function checkChord(value: unknown, path: string, context: ElementContext): void {
  const { walk, spot } = context;
  const fields = asFields(value, path, walk);
  if (fields === undefined) return;
  const keys = ['header', 'body'];
  checkKeys(refuseStepFields(fields, path, walk), path, { walk, keys: [...keys, 'maxFailures'] });
  checkLeaves(fields, path, { walk, keys: ['maxFailures'] });
  for (const key of keys)
    if (fields[key] === undefined)
      addProblem(
        walk,
        path,
        `has no ${key}; a chord is a header, which is a list of elements, and a body, which is one element`,
      );
  const { header, body } = fields;
  if (header !== undefined) checkElements(header, `${path}.header`, { ...context, max: maxGroupSize, inOrder: false });
  const inner = body === undefined ? undefined : asFields(body, `${path}.body`, walk);
  if (inner !== undefined)
    checkElement(inner, `${path}.body`, { ...context, spot: childPosition(spot, 1), hasInput: true });
}

function checkMapElement(value: unknown, path: string, context: ElementContext): void {
  const { walk, spot } = context;
  const fields = asFields(value, path, walk);
  if (fields === undefined) return;
  if (context.isInHandler) refuseMemberFields(fields, path, walk);
  const items = checkMap(fields, path, context);
  if (fields['over'] === undefined && fields['range'] === undefined) checkMapOverInput(path, context);
  refuseNamedListInHandler(fields, path, context);
  const mark = markSize(walk);
  const each = fields['each'] === undefined ? undefined : asFields(fields['each'], `${path}.each`, walk);
  if (each === undefined) countStep(path, walk);
  else checkElement(each, `${path}.each`, { ...context, spot: childPosition(spot, 0, true), hasInput: true });
  countItems(Math.max(items ?? 1, 1), path, walk, mark);
}

/**
 * Rejects a `$result` as the items of a map in a handler. A handler runs again in each round, but its map keeps the
 * members that it had.
 */
function refuseNamedListInHandler({ over }: Fields, path: string, { walk, isInHandler }: ElementContext): void {
  if (isInHandler && isNamedResult(over))
    addProblem(
      walk,
      `${path}.over`,
      'must be a literal list within link and linkError; to use {$result: name}, pass it to a task in args',
    );
}

function checkMapOverInput(path: string, { walk, hasInput, isInHandler }: ElementContext): void {
  if (isInHandler) addProblem(walk, path, 'has no items: within link and linkError a map needs over or range');
  else if (!hasInput)
    addProblem(
      walk,
      path,
      'has no items, because it receives no result from a previous step; give over or range, or put a task ' +
        'that returns a list before it',
    );
}

interface ListContext extends ElementContext {
  readonly max: number;
  /** Whether the elements run one after the other. */
  readonly inOrder: boolean;
}

function checkElements(value: unknown, path: string, { max, inOrder, ...context }: ListContext): void {
  const { walk } = context;
  const list = asList(value, path, { walk, max });
  const members: Sibling[] = [];
  for (let index = 0; index < list.length && !hasMaxProblems(walk); index += 1) {
    const inner = `${path}[${index}]`;
    const fields = asFields(list[index], inner, walk);
    if (fields === undefined) continue;
    const hasInput = context.hasInput || (inOrder ? index > 0 : hasParents(fields));
    const spot = childPosition(context.spot, inOrder ? index : 0);
    checkElement(fields, inner, { ...context, spot, hasInput }, !inOrder);
    members.push({ fields, path: inner, spot });
  }
  if (!inOrder && !context.isInHandler) checkDependsOn(members, walk);
}

function checkHandlers(value: unknown, path: string, context: ElementContext): void {
  if (value === undefined) return;
  const { walk } = context;
  for (const [index, item] of asList(value, path, { walk, max: maxHandlers }).entries()) {
    const fields = asFields(item, `${path}[${index}]`, walk);
    // A handler does not count as a nesting level, so that an element on the last level may have handlers.
    const spot = {
      ...childPosition(context.spot, handlerOrder),
      depth: context.spot.depth + Number(context.isInHandler),
    };
    if (fields !== undefined) checkElement(fields, `${path}[${index}]`, { ...context, spot, isInHandler: true });
  }
}

function checkSignatures(value: unknown, path: string, { walk, spot }: Pick<ElementContext, 'walk' | 'spot'>): void {
  if (value === undefined) return;
  for (const [index, item] of asList(value, path, { walk, max: maxHandlers }).entries()) {
    const inner = `${path}[${index}]`;
    const fields = asFields(item, inner, walk);
    countStep(inner, walk);
    if (fields === undefined || walk.members > limits.canvasMembers || hasMaxProblems(walk)) continue;
    checkKeys(fields, inner, { walk, keys: signatureKeys });
    if (fields['task'] === undefined) addProblem(walk, inner, 'has no task; only single tasks are allowed here');
    refuseMemberFields(fields, inner, walk);
    checkTask(fields, inner, { walk, spot });
  }
}

/**
 * Validates `binary` in a Workflow spec. Only workers can decode a binary result, so a map cannot take its items from
 * one. A condition reads its preview, which the list of a batch or chunk lacks. The spec must be valid otherwise.
 */
function checkBinaryResults(spec: WorkflowSpec, walk: SpecWalk): void {
  const plan = planOf(normalise(spec));
  const remedy = 'remove binary, or have a separate task return the value that is needed';
  for (const step of plan.steps.filter((each) => each.kind === 'Task' && each.binary === true)) {
    const parent = plan.steps[step.parent];
    const isOfBatch = parent?.kind === 'Map' && parent.chunk !== undefined;
    const refuse = (reader: string): void =>
      addProblem(walk, `${step.path}.binary`, `is set on a task whose result ${reader}; ${remedy}`);
    if (isOfBatch && tasksReadByConditions(plan).has(step.index))
      refuse('a condition reads, but only tasks can read a binary result of a batch or chunk');
    else if (tasksSplitByOperator(plan).has(step.index))
      refuse('a map reads for its items, but only tasks can read a binary result');
  }
}

/**
 * Checks a `maxFailures` that is a sibling of the element's kind key. That is valid only for a group, which is a list
 * and so cannot contain the field.
 */
function checkMaxFailures(fields: Fields, path: string, kind: ElementKind | undefined, walk: SpecWalk): void {
  if (fields['maxFailures'] === undefined || kind === undefined) return;
  if (kind === 'group') checkLeaves(fields, path, { walk, keys: ['maxFailures'] });
  else addProblem(walk, `${path}.maxFailures`, misplacedMessages[kind]);
}
