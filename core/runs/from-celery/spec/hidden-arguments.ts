// Redacts the arguments that a Celery client hid with `argsrepr` or `kwargsrepr`, so that they do not appear in the
// Workflow spec that displays a sent canvas. Also drops all values of a canvas, for the outline in a sealed spec.
import { defined } from '#core/base/defined.ts';
import { stringifyJson, type JsonText } from '#core/base/json-text.ts';
import type { Canvas, Element, MapElement, Steps, TaskElement } from '#core/runs/canvas/element.ts';
import { tasksIn, withChildren } from '#core/runs/canvas/traverse-elements.ts';
import type { SentMessage } from '#core/runs/canvas/sent-options.ts';
import { reprHeaders, type ReprHeader } from '#core/celery/headers/client-headers.ts';
import { notShown } from '#core/base/plain-text.ts';

const hiddenValue = stringifyJson(notShown);
const hiddenList = stringifyJson([notShown]);
const hiddenKwargs = stringifyJson({ [notShown]: true });

/** Whether a client gave any task of the element `argsrepr` or `kwargsrepr`. */
export function hidesArguments(element: Element): boolean {
  return tasksIn(element).some((task) => reprHeaders.some((name) => hasHeader(task, name)));
}

/** In a collapsed group, one member with the header is enough. */
function hasHeader({ sent, byMember }: TaskElement, name: ReprHeader): boolean {
  return (sent?.headers?.[name] ?? byMember?.headers?.[name]) !== undefined;
}

/** Replaces the hidden arguments with a placeholder. Idempotent. */
export function redactHiddenArguments(root: Element): Element {
  return hidesArguments(root) ? redact(root) : root;
}

/** Like `redactHiddenArguments`, but also for the tasks of `finally`. */
export function redactHiddenSteps({ root, finally: last }: Steps): Steps {
  return { root: redactHiddenArguments(root), finally: last.map(redactTask) };
}

/** Keeps the steps of a canvas and the ids that its client chose, and drops every argument and header. */
export function withoutValues({ root, finally: last, sent }: Canvas): Canvas {
  return { root: dropValues(root), finally: last.map(dropTaskValues), ...defined({ sent: sent && { id: sent.id } }) };
}

function dropValues(element: Element): Element {
  if (element.kind === 'Task') return withChildren(dropTaskValues(element), dropValues);
  if (element.kind !== 'Map' || element.over.from !== 'List') return withChildren(element, dropValues);
  const over = { ...element.over, items: element.over.items.map(() => hiddenList) };
  return withChildren({ ...element, over }, dropValues);
}

function dropTaskValues({ sent, byMember, ...task }: TaskElement): TaskElement {
  const ids = defined({ sent: sent && defined({ id: sent.id }), byMember: byMember?.ids && { ids: byMember.ids } });
  return { ...task, args: [], kwargs: hiddenKwargs, ...ids };
}

function redact(element: Element): Element {
  if (element.kind === 'Task') return withChildren(redactTask(element), redact);
  return withChildren(element.kind === 'Map' ? redactItems(element) : element, redact);
}

function redactTask(task: TaskElement): TaskElement {
  const { sent, byMember } = task;
  const ofMembers = (texts: readonly JsonText[] | undefined, name: ReprHeader, placeholder: JsonText) =>
    texts?.map((text, at) => ((sent?.headers?.[name] ?? byMember?.headers?.[name]?.[at]) == null ? text : placeholder));
  const args = ofMembers(byMember?.args, 'argsrepr', hiddenList);
  const kwargs = ofMembers(byMember?.kwargs, 'kwargsrepr', hiddenKwargs);
  return {
    ...task,
    ...(hasHeader(task, 'argsrepr') && task.args.length > 0 ? { args: [hiddenValue] } : {}),
    ...(hasHeader(task, 'kwargsrepr') && task.kwargs !== '{}' ? { kwargs: hiddenKwargs } : {}),
    ...defined({
      sent: sent && withoutBodyArguments(sent),
      byMember: byMember && { ...byMember, ...defined({ args, kwargs }) },
    }),
  };
}

/** An errback's copy of a chord's body does not record which arguments that body hides, so all of them are redacted. */
function withoutBodyArguments(sent: SentMessage): SentMessage {
  const inPlaceOf = sent.inPlaceOf && { ...sent.inPlaceOf, args: [hiddenValue], kwargs: hiddenKwargs };
  return { ...sent, ...defined({ inPlaceOf }) };
}

/** Items are positional arguments of a task, but keyword arguments of Celery's `map`. So either header hides them. */
function redactItems(map: MapElement): MapElement {
  const { over, each, unpack } = map;
  if (over.from !== 'List' || !hidesArguments(each)) return map;
  return { ...map, over: { ...over, items: over.items.map(() => (unpack ? hiddenList : hiddenValue)) } };
}
