// Collapses a wide group of similar signatures in a canvas that a Celery client sent into a map. The plan then needs
// one step instead of one for each member, and the Workflow's spec stays small.
import { defined } from '#core/base/defined.ts';
import { arrayOf } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import type { Element, FailureLimit, MapElement, TaskElement } from '#core/runs/canvas/element.ts';
import { elementsIn, tasksIn, withTasks } from '#core/runs/canvas/traverse-elements.ts';
import type { SentMessage } from '#core/runs/canvas/sent-options.ts';
import { hasNameOrDependsOn, flattenChainStep } from './translate-element.ts';
import { noHandlers } from './translate-task.ts';

/** Groups up to this size are not collapsed, so that their members stay visible individually. */
export const maxUncollapsedGroupSize = 20;
/**
 * A collapsed group stores one list, as long as the group, for each header name. A group with more names is not
 * collapsed.
 */
const maxHeaderNames = 64;

/**
 * `Sayable`: collapse only the groups that a `map` in a spec can express exactly. `All`: every group whose members have
 * the same shape.
 */
export type CollapseMode = 'Sayable' | 'All';

/** Replaces the wide groups in an element with maps. */
export function collapseWideGroups(element: Element, mode: CollapseMode, hasInput = false): Element {
  const collapse = (members: readonly Element[], { maxFailures }: FailureLimit): MapElement | undefined => {
    const map = mapOf(members);
    return map !== undefined && (mode === 'All' || isExpressibleInSpec(map, hasInput))
      ? { ...map, ...defined({ maxFailures }) }
      : undefined;
  };
  const { link, linkError, name, dependsOn } = element;
  const common = { link, linkError, ...defined({ name, dependsOn }) };
  if (element.kind === 'Chain')
    return {
      ...element,
      members: element.members.map((each, at) => collapseWideGroups(each, mode, hasInput || at > 0)),
    };
  if (element.kind !== 'Group' && element.kind !== 'Chord') return element;
  const members = (element.kind === 'Group' ? element.members : element.header).map((each) =>
    collapseWideGroups(each, mode, hasInput || each.dependsOn !== undefined),
  );
  const map = collapse(members, element);
  if (element.kind === 'Group') return map === undefined ? { ...element, members } : { ...map, ...common };
  const body = collapseWideGroups(element.body, mode, true);
  if (map === undefined) return { ...element, header: members, body };
  return { kind: 'Chain', members: [map, ...flattenChainStep(body)], ...noHandlers, ...common };
}

/** The first task of an element, if a single task gets its input. */
export function firstTaskOf(element: Element): TaskElement | undefined {
  if (element.kind === 'Task') return element;
  const [first] = element.kind === 'Chain' ? element.members : [];
  return first === undefined ? undefined : firstTaskOf(first);
}

/**
 * A map in a spec passes its first task the item, and not the result of the previous step. Only that task's positional
 * arguments may differ between members.
 */
function isExpressibleInSpec({ each }: MapElement, hasInput: boolean): boolean {
  const head = firstTaskOf(each);
  if (head === undefined || (hasInput && !head.immutable)) return false;
  return tasksIn(each).every(
    (task) => task.byMember?.kwargs === undefined && (task === head || task.byMember?.args === undefined),
  );
}

/**
 * Undefined unless the members differ only in arguments, ids and headers. Members that contain a map or a name are not
 * collapsed.
 */
function mapOf(members: readonly Element[]): MapElement | undefined {
  const [first] = members;
  if (first === undefined || members.length <= maxUncollapsedGroupSize || members.length > limits.mapItems)
    return undefined;
  if (elementsIn(first).some((each) => each.kind === 'Map' || hasNameOrDependsOn(each))) return undefined;
  const shape = shapeOf(first);
  if (!members.every((member) => shapeOf(member) === shape)) return undefined;
  if (headerNames(members.flatMap(tasksIn)).size > maxHeaderNames) return undefined;
  const rows = members.map(tasksIn);
  let next = 0;
  const each = withTasks(first, (task) => {
    const column = next++;
    return mergeMemberTasks(
      task,
      rows.map((row) => row[column] ?? task),
    );
  });
  const over = { from: 'Range', start: 0, stop: members.length, step: 1 } as const;
  return { kind: 'Map', each, over, unpack: false, isFolded: true, ...noHandlers };
}

const noKwargs = '{}' as JsonText;

function shapeOf(member: Element): string {
  return JSON.stringify(
    withTasks(member, (task) => ({ ...task, args: [], kwargs: noKwargs, sent: sharedPart(task.sent) })),
  );
}

/** The message options that must be equal for all members of a map. */
function sharedPart({ id: _, rootId: __, parentId: ___, headers: ____, ...rest }: SentMessage = {}): SentMessage {
  return rest;
}

/** Merges the corresponding task of every member into one, with the differences in `byMember`. */
function mergeMemberTasks({ sent: ofFirst, ...first }: TaskElement, all: readonly TaskElement[]): TaskElement {
  const args = differing(all.map((task) => arrayOf(task.args as readonly JsonText[])));
  const kwargs = differing(all.map((task) => task.kwargs as JsonText));
  const [ids, rootIds, parentIds] = (['id', 'rootId', 'parentId'] as const).map((name) => {
    const list = all.map(({ sent }) => sent?.[name] ?? null);
    return name === 'id' && list.some((id) => id !== null) ? list : differing(list);
  });
  const { shared, own } = headersOf(all);
  const origin = { rootId: rootIds ? undefined : ofFirst?.rootId, parentId: parentIds ? undefined : ofFirst?.parentId };
  return {
    ...first,
    args: args === undefined ? first.args : [],
    kwargs: kwargs === undefined ? first.kwargs : noKwargs,
    ...defined({
      sent: unlessEmpty({ ...sharedPart(ofFirst), ...defined({ ...origin, headers: unlessEmpty(shared) }) }),
      byMember: unlessEmpty(defined({ args, kwargs, ids, rootIds, parentIds, headers: unlessEmpty(own) })),
    }),
  };
}

function headersOf(all: readonly TaskElement[]) {
  const shared: Record<string, JsonText> = {};
  const own: Record<string, readonly (JsonText | null)[]> = {};
  for (const name of headerNames(all)) {
    const texts = all.map(({ sent: { headers = {} } = {} }) =>
      Object.hasOwn(headers, name) ? (headers[name] ?? null) : null,
    );
    const [text = null] = texts;
    if (text !== null && differing(texts) === undefined) shared[name] = text;
    else own[name] = texts;
  }
  return { shared, own };
}

function headerNames(all: readonly TaskElement[]): ReadonlySet<string> {
  return new Set(all.flatMap(({ sent }) => Object.keys(sent?.headers ?? {})));
}

function differing<T>(values: readonly T[]): readonly T[] | undefined {
  return values.every((value) => value === values[0]) ? undefined : values;
}

function unlessEmpty<T extends object>(fields: T): T | undefined {
  return Object.keys(fields).length === 0 ? undefined : fields;
}
