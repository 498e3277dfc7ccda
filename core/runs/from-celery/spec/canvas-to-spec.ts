// Renders a canvas that a Celery client sent as the spec of a Workflow, so that users can read it with kubectl. A
// stored canvas runs only if its Workflow still has exactly this spec, so any change to the output needs a new format
// in `sent-canvas-codec.ts`.
import { notShown } from '#core/base/plain-text.ts';
import { defined } from '#core/base/defined.ts';
import { isoOf } from '#core/base/iso-date.ts';
import { arrayOf, elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { CachePolicy, Element, Expiry, MapElement, Steps, TaskElement } from '#core/runs/canvas/element.ts';
import { withTasks } from '#core/runs/canvas/traverse-elements.ts';
import type { Element as SpecElement, MapSpec } from '#core/resources/workflow/element.ts';
import type { StepSignature, Signature } from '#core/resources/workflow/signature.ts';
import { secondsToDuration } from '../options/celery-time.ts';
import { firstTaskOf } from '../collapse-groups.ts';
import { retryToSpec } from '../options/retry-option.ts';
import { hasNameOrDependsOn } from '../translate-element.ts';
import type { Fields } from '../wire-signature.ts';

/** Converts an argument of a task to its value in the spec. Undefined: the spec is abridged, and has no arguments. */
export type ShowValue = ((text: JsonText, task: string) => unknown) | undefined;

/** The part of a spec that lists the steps of a sent canvas. */
export function stepsToSpec({ root, finally: last }: Steps, show: ShowValue): SpecElement {
  return {
    ...elementToSpec(root, show),
    ...(last.length === 0 ? {} : { finally: last.map((task) => taskToSpec(task, show)) }),
  };
}

/** Renders one element. The element and its spec have the same steps at the same paths. */
export function elementToSpec(element: Element, show: ShowValue): SpecElement {
  const handlers = (all: Element['link']) =>
    all.length === 0 ? undefined : all.map((each) => elementToSpec(each, show));
  return {
    ...(hasNameOrDependsOn(element) ? defined({ name: element.name, dependsOn: element.dependsOn }) : {}),
    ...kindToSpec(element, show),
    ...defined({ link: handlers(element.link), linkError: handlers(element.linkError) }),
  };
}

function kindToSpec(element: Element, show: ShowValue): SpecElement {
  const all = (members: readonly Element[]) => members.map((each) => elementToSpec(each, show));
  switch (element.kind) {
    case 'Task':
      return taskToSpec(element, show);
    case 'Chain':
      return { chain: all(element.members) };
    case 'Group':
      return { group: all(element.members), ...limitsToSpec(element) };
    case 'Chord':
      return {
        chord: { header: all(element.header), body: elementToSpec(element.body, show), ...limitsToSpec(element) },
      };
    case 'Map':
      return { map: { ...mapToSpec(element, show), ...limitsToSpec(element) } };
    default:
      throw new RangeError(`a sent canvas cannot contain an element of the kind ${element.kind}`);
  }
}

type CompositeLimits = Pick<MapElement, 'batch' | 'maxParallel' | 'maxFailures'>;

function limitsToSpec({ batch, maxParallel, maxFailures }: CompositeLimits): CompositeLimits {
  return defined({ batch, maxParallel, maxFailures });
}

function taskToSpec(element: TaskElement, show: ShowValue): StepSignature {
  const { task, immutable, queue, priority, countdownMs, etaMs, expires, timeLimitMs, softTimeLimitMs } = element;
  const duration = (ms: number | undefined) => (ms === undefined ? undefined : secondsToDuration(ms / 1_000));
  return {
    task,
    ...argumentsToSpec(element, show),
    ...defined({
      immutable: immutable ? true : undefined,
      queue,
      priority,
      countdown: duration(countdownMs),
      eta: etaMs === undefined ? undefined : timeToSpec(etaMs),
      expires: expires === undefined ? undefined : expiryToSpec(expires),
      timeLimit: duration(timeLimitMs),
      softTimeLimit: duration(softTimeLimitMs),
      retry: element.retry && retryToSpec(element.retry),
      cache: element.cache && cacheToSpec(element.cache),
    }),
  };
}

function argumentsToSpec(element: TaskElement, show: ShowValue): Pick<Signature, 'args' | 'kwargs'> {
  const { task, byMember = {} } = element;
  const args = element.args as readonly JsonText[];
  const kwargs = element.kwargs as JsonText;
  if ((byMember.args ?? byMember.kwargs) !== undefined) return { args: [notShown] };
  if (args.length === 0 && kwargs === '{}') return {};
  if (show === undefined) return { args: [notShown] };
  return defined({
    args: args.length === 0 ? undefined : args.map((text) => show(text, task)),
    kwargs: kwargs === '{}' ? undefined : (show(kwargs, task) as Fields),
  });
}

function cacheToSpec({ ttlMs, version, sameImage }: CachePolicy): NonNullable<StepSignature['cache']> {
  return { ttl: secondsToDuration(ttlMs / 1_000), ...(version === '' ? {} : { version }), ...defined({ sameImage }) };
}

function expiryToSpec(expires: Expiry): string {
  return 'afterMs' in expires ? secondsToDuration(expires.afterMs / 1_000) : timeToSpec(expires.atMs);
}

function timeToSpec(ms: number): string {
  return isoOf(ms).replace(/(?:[.]000)?000[+]00:00$/, 'Z');
}

function mapToSpec(map: MapElement, show: ShowValue): MapSpec {
  const { each, over, unpack, chunk } = map;
  if (over.from === 'Range') return collapsedGroupToSpec(each, over.stop, show);
  // Only `each` can say that a task ignores its item.
  const body = each.kind === 'Task' && each.immutable ? { each: elementToSpec(each, show) } : eachToSpec(each, show);
  if (over.from === 'Input') return body;
  if (show === undefined) return { ...body, range: over.items.length, ...defined({ chunk }) };
  const items = over.items.map((text) => show(text, firstTaskOf(each)?.task ?? 'a map'));
  return { ...body, over: items, ...(unpack ? { unpack } : {}), ...defined({ chunk }) };
}

function collapsedGroupToSpec(each: Element, count: number, show: ShowValue): MapSpec {
  const head = firstTaskOf(each);
  if (show === undefined || head === undefined) return { ...eachToSpec(each, show), range: count };
  return callsToSpec({ each, head, count }, show);
}

/** Renders a collapsed group as a map whose items are the positional arguments of its first task. */
function callsToSpec(
  { each, head, count }: { readonly each: Element; readonly head: TaskElement; readonly count: number },
  show: NonNullable<ShowValue>,
): MapSpec {
  const values = (texts: readonly JsonText[]) => texts.map((text) => show(text, head.task));
  const calls = head.byMember?.args ?? Array.from({ length: count }, () => arrayOf(head.args as readonly JsonText[]));
  const { items, rest } = splitCalls(calls);
  const { byMember: _, ...alone } = head;
  const body = eachToSpec(
    withTasks(each, (task) => (task === head ? { ...alone, args: rest ?? [], immutable: false } : task)),
    show,
  );
  if (rest === undefined) return { ...body, over: values(calls), unpack: true };
  const range = rangeOf(items);
  return range === undefined ? { ...body, over: values(items) } : { ...body, range };
}

/** The first argument of each call. `rest` is undefined unless all calls have one, and agree in the others. */
function splitCalls(calls: readonly JsonText[]): { items: readonly JsonText[]; rest?: readonly JsonText[] } {
  const [, ...rest] = elements(calls[0] ?? '') ?? [];
  const restText = arrayOf(rest);
  const items: JsonText[] = [];
  for (const call of calls) {
    const [item, ...others] = elements(call) ?? [];
    if (item === undefined || arrayOf(others) !== restText) return { items: [] };
    items.push(item);
  }
  return { items, rest };
}

function rangeOf(items: readonly JsonText[]): MapSpec['range'] {
  const start = Number(items[0]);
  const count = items.length;
  if (!Number.isSafeInteger(start + count) || !items.every((item, at) => item === String(start + at))) return undefined;
  return start === 0 ? count : { start, stop: start + count };
}

/** A task without handlers or a name is written inline next to `over`, anything else as `each`. */
function eachToSpec(each: Element, show: ShowValue): MapSpec {
  if (each.kind !== 'Task' || each.link.length + each.linkError.length > 0 || hasNameOrDependsOn(each))
    return { each: elementToSpec(each, show) };
  const { immutable: _, ...task } = taskToSpec(each, show);
  return task;
}
