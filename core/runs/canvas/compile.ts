// Compiles a normalised canvas (a tree of elements) into a plan: a flat list of steps, each with its index, parent and
// input. The numbering must be deterministic, because task ids and the stored state of a run refer to steps by index.
import { defined } from '#core/base/defined.ts';
import { parseCondition } from '#core/resources/expressions/condition.ts';
import type { ResultReference } from '#core/resources/workflow/named-result.ts';
import { inputFrom, memberGraphOf } from './depends-on.ts';
import { withCountedMembers } from './counted-members.ts';
import type { ArgumentText, Canvas, Element, MapSource, TaskElement, MapElement } from './element.ts';
import { isOverInput } from './plan.ts';
import type {
  Argument,
  NamedValue,
  Plan,
  PlanStep,
  ParallelMembers,
  StepCondition,
  StepInput,
  StepRole,
} from './plan.ts';
import { elementsIn } from './traverse-elements.ts';

interface StepContext {
  readonly path: string;
  readonly role: StepRole;
  readonly parent: number;
  readonly map: number;
  readonly input: StepInput;
  readonly isValueNeeded: boolean;
}

const nothing: StepInput = { from: 'Nothing' };

/**
 * A plan under construction. A step gets its index before it is compiled, so indexes never depend on the kind of step.
 */
interface Draft {
  readonly steps: (PlanStep | undefined)[];
  readonly names: Map<string, number>;
  /** The names of the steps whose values are used by arguments or conditions. */
  readonly referred: ReadonlySet<string>;
  readonly features: { hasLoops?: true; hasWaits?: true };
}

/**
 * Compiles a canvas into a plan. A name may only refer to a step that ends earlier. `parseWorkflowSpec` has already
 * rejected other references, and here they throw RangeError.
 */
export function planOf(canvas: Canvas): Plan {
  const draft: Draft = { steps: [], names: new Map(), referred: referredNames(canvas), features: {} };
  const root: StepContext = { path: 'spec', role: 'Member', parent: -1, map: -1, input: nothing, isValueNeeded: true };
  addElement(draft, canvas.root, root);
  const last = canvas.finally.map((task, ordinal) =>
    addElement(draft, task, { ...root, path: `spec.finally[${ordinal}]`, role: 'Finally', isValueNeeded: false }),
  );
  const steps = draft.steps as PlanStep[];
  return withCountedMembers({
    steps,
    finally: last,
    names: draft.names,
    ...draft.features,
    ...defined({ sent: canvas.sent, passesOriginalException: canvas.passesOriginalException }),
  });
}

function addElement(draft: Draft, element: Element, context: StepContext, dependsOn?: readonly number[]): number {
  const index = draft.steps.length;
  draft.steps.push(undefined);
  if (element.name !== undefined) draft.names.set(element.name, index);
  const when = element.when === undefined ? undefined : conditionOf(draft, element.when, context.path);
  const isReferred = element.name !== undefined && draft.referred.has(element.name);
  const isValueUsed = context.isValueNeeded || isReferred || element.link.some(takesInput);
  const inner = addMembers(draft, element, { ...context, isValueNeeded: isValueUsed }, index);
  const last = addFinally(draft, element, context, index);
  const links = addHandlers(draft, element.link, { ...context, role: 'Link' }, index);
  const linkErrors = addHandlers(draft, element.linkError, { ...context, role: 'LinkError' }, index);
  const { path, role, parent, map, input } = context;
  const common = { index, path, role, parent, map, input, links, linkErrors, isValueNeeded: isValueUsed };
  draft.steps[index] = {
    ...common,
    onFailure: element.onFailure,
    ...(element.name === undefined ? {} : { name: element.name }),
    ...(when === undefined ? {} : { when }),
    ...(dependsOn === undefined ? {} : { dependsOn }),
    ...last,
    ...inner,
  };
  return index;
}

function addFinally(
  draft: Draft,
  element: Element,
  { path, map }: StepContext,
  parent: number,
): Pick<PlanStep, 'finally'> | undefined {
  if (element.finally === undefined) return undefined;
  const context = { role: 'Finally', parent, map, input: nothing, isValueNeeded: false } as const;
  return {
    finally: element.finally.map((task, i) => addElement(draft, task, { ...context, path: `${path}.finally[${i}]` })),
  };
}

function conditionOf(draft: Draft, text: string, path: string): StepCondition {
  const parsed = parseCondition(text);
  if (!parsed.ok) throw new RangeError(`${path}.when: ${parsed.error}`);
  const steps = new Map(parsed.value.stepNames.map((name) => [name, referredStep(draft, name, path)] as const));
  return { condition: parsed.value, steps };
}

function referredStep(draft: Draft, name: string, path: string): number {
  const step = draft.names.get(name);
  if (step === undefined)
    throw new RangeError(`${path}: refers to the step ${name}, but no earlier step has that name`);
  return step;
}

type CommonKeys = 'index' | 'path' | 'role' | 'parent' | 'map' | 'input' | 'links' | 'linkErrors' | 'isValueNeeded';
type InnerOf<S> = S extends PlanStep
  ? Omit<S, CommonKeys | 'onFailure' | 'name' | 'when' | 'dependsOn' | 'finally'>
  : never;
type Inner = InnerOf<PlanStep>;

function addMembers(draft: Draft, element: Element, context: StepContext, index: number): Inner {
  switch (element.kind) {
    case 'Task':
      return taskOf(draft, element, context.path);
    case 'Chain':
      return { kind: 'Chain', members: addChain(draft, element.members, context, index) };
    case 'Group':
      return {
        kind: 'Group',
        ...defined({ maxFailures: element.maxFailures }),
        ...addParallelMembers(draft, element.members, { ...context, parent: index, path: `${context.path}.group` }),
      };
    case 'Chord':
      return addChord(draft, element, context, index);
    case 'Map':
      return element.loop === undefined
        ? addMap(draft, element, context, index)
        : addLoop(draft, element, element.loop, { ...context, parent: index, map: index });
    case 'Wait': {
      draft.features.hasWaits = true;
      const { signal, type, enum: choices, groups, verifiedOnly, keepSignal, waitLimitMs } = element;
      return {
        kind: 'Wait',
        signal,
        ...defined({ type, enum: choices, groups, verifiedOnly, keepSignal, waitLimitMs }),
      };
    }
    case 'LoopTest':
      return { kind: 'LoopTest' };
  }
}

/** `within` is the context of the loop, with the loop itself as the parent. */
function addLoop(
  draft: Draft,
  element: MapElement,
  { test, ...loop }: NonNullable<MapElement['loop']>,
  within: StepContext,
): Inner {
  draft.features.hasLoops = true;
  const { path, parent: index } = within;
  const isRepeat = loop.kind === 'Repeat';
  const passesValueOn = isRepeat && takesInput(element.each);
  const body: Partial<StepContext> = {
    path: `${path}.repeat.body`,
    input: { from: 'Pass', loop: index },
    isValueNeeded: within.isValueNeeded || passesValueOn || test.when !== undefined,
  };
  const each = addElement(draft, element.each, isRepeat ? { ...within, ...body } : within);
  addElement(draft, test, {
    ...within,
    path: isRepeat ? `${path}.repeat.until` : `${path}.retry`,
    input: { from: 'Step', step: each },
    isValueNeeded: passesValueOn,
  });
  const over = sourceOf(draft, element.over, path);
  return {
    kind: 'Map',
    each,
    width: draft.steps.length - each,
    over,
    unpack: false,
    maxParallel: 1,
    loop: { ...loop, takesInput: takesInput(element.each) },
  };
}

/** Adds the members of a group or chord header. `context.path` is the path of their list. */
function addParallelMembers(
  draft: Draft,
  all: readonly Element[],
  context: StepContext,
): ParallelMembers & { members: number[] } {
  const pathOf = (i: number): string => `${context.path}[${i}]`;
  const graph = memberGraphOf(all, draft.steps.length);
  if (graph === undefined)
    return { members: all.map((each, i) => addElement(draft, each, { ...context, path: pathOf(i) })) };
  for (const [name, index] of graph.names) draft.names.set(name, index);
  const consumed = new Set(all.flatMap((each, i) => (takesInput(each) ? (graph.parents[i] ?? []) : [])));
  const members = all.map((each, i) => {
    const memberContext = {
      ...context,
      path: pathOf(i),
      isValueNeeded: context.isValueNeeded || consumed.has(draft.steps.length),
    };
    const parents = graph.parents[i] ?? [];
    return parents.length === 0
      ? addElement(draft, each, memberContext)
      : addElement(draft, each, { ...memberContext, input: inputFrom(parents) }, parents);
  });
  return { members, order: graph.order };
}

function taskOf(draft: Draft, element: TaskElement, path: string): Inner {
  const {
    name: _name,
    when: _when,
    dependsOn: _dependsOn,
    onFailure: _onFailure,
    link: _link,
    linkError: _linkError,
    finally: _finally,
    ...rest
  } = element;
  return {
    ...rest,
    args: element.args.map((text) => argumentOf(draft, text, path)),
    kwargs: argumentOf(draft, element.kwargs, path),
  };
}

function argumentOf(draft: Draft, text: ArgumentText, path: string): Argument {
  if (typeof text === 'string') return text;
  return text.map((part) => (typeof part === 'string' ? part : namedValueOf(draft, part, path)));
}

function namedValueOf(draft: Draft, { name, field }: ResultReference, path: string): NamedValue {
  return { step: referredStep(draft, name, path), ...defined({ field }) };
}

function sourceOf(draft: Draft, over: MapSource, path: string): MapSource<NamedValue> {
  if (over.from !== 'Input') return over;
  return { from: 'Input', ...defined({ named: over.named && namedValueOf(draft, over.named, path) }) };
}

function addChord(
  draft: Draft,
  element: Extract<Element, { kind: 'Chord' }>,
  context: StepContext,
  index: number,
): Inner {
  const within = { ...context, parent: index };
  const { members: header, ...graph } = addParallelMembers(draft, element.header, {
    ...within,
    path: `${context.path}.chord.header`,
    isValueNeeded: takesInput(element.body),
  });
  const body = addElement(draft, element.body, {
    ...within,
    path: `${context.path}.chord.body`,
    input: { from: 'Header', chord: index },
  });
  return { kind: 'Chord', header, body, ...graph, ...defined({ maxFailures: element.maxFailures }) };
}

function addMap(draft: Draft, element: Extract<Element, { kind: 'Map' }>, context: StepContext, index: number): Inner {
  const isBare = element.each.kind === 'Task' && element.each.name === undefined;
  const each = addElement(draft, element.each, {
    ...context,
    parent: index,
    map: index,
    path: isBare ? `${context.path}.map` : `${context.path}.map.each`,
    input: element.isFolded === true ? context.input : { from: 'Item', map: index },
  });
  const { unpack, batch, chunk = batch, maxParallel, maxFailures } = element;
  const over = sourceOf(draft, element.over, context.path);
  const task = draft.steps[each];
  if (batch !== undefined && task?.kind === 'Task') draft.steps[each] = { ...task, batch };
  const width = draft.steps.length - each;
  return { kind: 'Map', each, width, over, unpack, ...defined({ chunk, maxParallel, maxFailures }) };
}

function addChain(draft: Draft, members: readonly Element[], context: StepContext, index: number): number[] {
  const added: number[] = [];
  members.forEach((member, i) => {
    const previous = added.at(-1);
    const next = members[i + 1];
    added.push(
      addElement(draft, member, {
        ...context,
        parent: index,
        path: `${context.path}.chain[${i}]`,
        input: previous === undefined ? context.input : { from: 'Step', step: previous },
        isValueNeeded: next === undefined ? context.isValueNeeded : takesInput(next),
      }),
    );
  });
  return added;
}

/** Whether an element needs its input. An empty chain passes its input on, and so does an element that `when` skips. */
function takesInput(element: Element): boolean {
  if (element.when !== undefined) return true;
  switch (element.kind) {
    case 'Task':
      return !element.immutable;
    case 'Chain': {
      const [first] = element.members;
      return first === undefined || takesInput(first);
    }
    case 'Group':
      return element.members.some(takesSharedInput);
    case 'Chord':
      return element.header.some(takesSharedInput);
    case 'Map':
      return mapTakesInput(element);
    default:
      return false;
  }
}

function mapTakesInput({ isFolded, loop, each, over }: MapElement): boolean {
  return isFolded === true || loop !== undefined ? takesInput(each) : isOverInput(over);
}

/** A member with `dependsOn` does not get the input of its group. */
function takesSharedInput(member: Element): boolean {
  return member.dependsOn === undefined && takesInput(member);
}

function addHandlers(draft: Draft, handlers: readonly Element[], context: StepContext, of: number): number[] {
  const field = context.role === 'Link' ? 'link' : 'linkError';
  return handlers.map((handler, i) =>
    addElement(draft, handler, {
      role: context.role,
      parent: of,
      map: context.map,
      path: `${context.path}.${field}[${i}]`,
      input: { from: context.role === 'Link' ? 'Step' : 'Failure', step: of },
      isValueNeeded: false,
    }),
  );
}

/** The names of all steps whose results arguments, maps or conditions of the canvas use. */
function referredNames(canvas: Canvas): ReadonlySet<string> {
  const found = new Set<string>();
  for (const element of elementsIn(canvas.root)) collect(element, found);
  for (const task of canvas.finally) collectTask(task, found);
  return found;
}

function collect(element: Element, found: Set<string>): void {
  if (element.when !== undefined) {
    const parsed = parseCondition(element.when);
    if (parsed.ok) for (const name of parsed.value.stepNames) found.add(name);
  }
  if (element.kind === 'Task') collectTask(element, found);
  if (element.kind === 'Map') collectMap(element, found);
}

function collectMap({ over }: MapElement, found: Set<string>): void {
  if (over.from === 'Input' && over.named !== undefined) found.add(over.named.name);
}

function collectTask({ args, kwargs }: TaskElement, found: Set<string>): void {
  for (const text of [...args, kwargs]) {
    if (typeof text === 'string') continue;
    for (const part of text) if (typeof part !== 'string') found.add(part.name);
  }
}
