// Converts a Workflow's spec into a tree for display, with a label and details for each element. The CLI and the
// dashboard draw it, with or without the states of a run.
import type { ScalarOption } from '#core/resources/workflow/task-fields.ts';
import type { Element, MapSpec, RepeatSpec } from '#core/resources/workflow/element.ts';
import { runnableSpec } from '#core/resources/templates/template-steps.ts';
import { isNamedResult } from '#core/resources/workflow/named-result.ts';
import { retryDefaults } from '#core/resources/workflow/retry-defaults.ts';
import type { StepSignature, Signature } from '#core/resources/workflow/signature.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import { defined } from '#core/base/defined.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { stringifyJson } from '#core/base/json-text.ts';

/** The role of an element within its parent. Only the tasks of a job have `sent` and `replacement`. */
export type GraphRole =
  | 'member'
  | 'header'
  | 'body'
  | 'each'
  | 'link'
  | 'linkError'
  | 'finally'
  | 'sent'
  | 'replacement';

export type ElementLimits = Pick<MapSpec, 'batch' | 'chunk' | 'maxParallel' | 'maxFailures'>;

/** An element of a canvas as it is displayed. */
export interface GraphElement {
  /** Its path in the Workflow, such as `spec.chain[1].group[0]`. */
  readonly path: string;
  readonly role: GraphRole;
  readonly kind: 'task' | 'chain' | 'group' | 'chord' | 'map' | 'repeat' | 'wait';
  /** Set if it is not a task and has `retry`. */
  readonly isRetried?: true;
  /** The task's name, else the kind. */
  readonly label: string;
  /** On the copy of a WorkflowTemplate: its name. */
  readonly template?: string;
  /** The element's own name, if its author gave one. */
  readonly name?: string;
  /** The names of the members of its group that it waits for. Never empty. */
  readonly dependsOn?: readonly string[];
  /** Set if its members, or those of its header, may fail as long as status reports no `TooManyFailures` for it. */
  readonly hasMaxFailures?: true;
  /** Present for a map, group or chord that has any of these fields. */
  readonly bounds?: ElementLimits;
  /** The options that the spec sets for it, such as `queue=gpu` or `retry=3`. */
  readonly details: readonly string[];
  readonly children: readonly GraphElement[];
}

interface TreePosition {
  readonly path: string;
  readonly role: GraphRole;
}

/** Builds the tree for a spec that `parseWorkflowSpec` has accepted. */
export function graphOf(stored: WorkflowSpec): GraphElement {
  const spec = runnableSpec(stored);
  const { finally: _, ...element } = spec;
  const root = toGraphElement(element, { path: 'spec', role: 'member' });
  return { ...root, children: [...root.children, ...finallyOf(spec, 'spec')] };
}

function finallyOf({ finally: last = [] }: Element, path: string): readonly GraphElement[] {
  return last.map((task, index) => taskGraphElement(task, { path: `${path}.finally[${index}]`, role: 'finally' }));
}

/**
 * Lists the elements by step index. A map with `task` appears twice, the second time for that task. A `repeat`
 * appears again after its body, for its test. `retry` adds one entry before the element and one after its contents.
 */
export function numberedElements(element: GraphElement): readonly GraphElement[] {
  const hasOwnTask = element.kind === 'map' && element.children[0]?.role !== 'each';
  const again = (is: boolean | undefined): readonly GraphElement[] => (is === true ? [element] : []);
  const isAfter = ({ role }: GraphElement): boolean =>
    role === 'link' || role === 'linkError' || (role === 'finally' && element.path === 'spec');
  const within = element.children.filter((child) => !isAfter(child));
  return [
    ...again(element.isRetried),
    element,
    ...again(hasOwnTask),
    ...within.filter(({ role }) => role !== 'finally').flatMap(numberedElements),
    ...again(element.kind === 'repeat'),
    ...within.filter(({ role }) => role === 'finally'),
    ...again(element.isRetried),
    ...element.children.filter(isAfter).flatMap(numberedElements),
  ];
}

function toGraphElement(element: Element, position: TreePosition): GraphElement {
  const { path } = position;
  const { dependsOn = [] } = element;
  const body = {
    ...withRetry(bodyOf(element, position), element),
    ...(element.name === undefined ? {} : { name: element.name }),
  };
  const bounds = limitsOf(element);
  const details = [
    ...body.details,
    ...limitDetails(bounds),
    ...(element.when === undefined ? [] : [`when ${element.when}`]),
    ...(element.onFailure === 'Continue' ? ['onFailure=Continue'] : []),
  ];
  return {
    ...body,
    ...(dependsOn.length === 0 ? {} : { dependsOn: [...dependsOn] }),
    ...templateOf(element),
    ...failureLimitOf(element),
    ...bounds,
    details,
    children: [
      ...body.children,
      ...finallyOf(element, path),
      ...members(element.link ?? [], `${path}.link`, 'link'),
      ...members(element.linkError ?? [], `${path}.linkError`, 'linkError'),
    ],
  };
}

function withRetry(body: GraphElement, { retry }: Element): GraphElement {
  if (retry === undefined || body.kind === 'task') return body;
  return {
    ...body,
    isRetried: true,
    details: [...body.details, `retry=${retry.maxRetries ?? retryDefaults.maxRetries}`],
  };
}

function templateOf({ fromTemplate: template }: Element): Partial<Pick<GraphElement, 'template' | 'label'>> {
  return typeof template === 'string' ? { template, label: `template ${template}` } : {};
}

function failureLimitOf({ chord, maxFailures = chord?.maxFailures }: Element): Pick<GraphElement, 'hasMaxFailures'> {
  return maxFailures === undefined ? {} : { hasMaxFailures: true };
}

function limitsOf({ map, chord, maxFailures = (map ?? chord)?.maxFailures }: Element): Pick<GraphElement, 'bounds'> {
  const bounds = defined({ batch: map?.batch, chunk: map?.chunk, maxParallel: map?.maxParallel, maxFailures });
  return Object.keys(bounds).length === 0 ? {} : { bounds };
}

/** Omits `chunk`, which the description of a map's items already includes. */
function limitDetails({ bounds = {} }: Pick<GraphElement, 'bounds'>): readonly string[] {
  return Object.entries(bounds).flatMap(([key, value]) => (key === 'chunk' ? [] : [`${key}=${value}`]));
}

function bodyOf(element: Element, position: TreePosition): GraphElement {
  const { path } = position;
  const bare = { ...position, details: [] };
  if (element.chain !== undefined)
    return { ...bare, kind: 'chain', label: 'chain', children: members(element.chain, `${path}.chain`, 'member') };
  if (element.group !== undefined)
    return { ...bare, kind: 'group', label: 'group', children: members(element.group, `${path}.group`, 'member') };
  if (element.chord !== undefined) {
    const { header, body } = element.chord;
    const children = [
      ...members(header, `${path}.chord.header`, 'header'),
      toGraphElement(body, { path: `${path}.chord.body`, role: 'body' }),
    ];
    return { ...bare, kind: 'chord', label: 'chord', children };
  }
  if (element.map !== undefined) return mapGraphElement(element.map, position);
  if (element.repeat !== undefined) return repeatGraphElement(element.repeat, position);
  if (element.wait === undefined) return taskGraphElement(element as Signature, position);
  const details = optionDetails({ type: element.type, waitLimit: element.waitLimit, groups: element.groups?.join() });
  return { ...position, kind: 'wait', label: `wait ${element.wait}`, details, children: [] };
}

function repeatGraphElement({ body, until, maxTimes, pause }: RepeatSpec, position: TreePosition): GraphElement {
  const details = [...(until === undefined ? [] : [`until ${until}`]), ...optionDetails({ maxTimes, pause })];
  const children = [toGraphElement(body, { path: `${position.path}.repeat.body`, role: 'body' })];
  return { ...position, kind: 'repeat', label: 'repeat', details, children };
}

function optionDetails(options: Readonly<Record<string, string | number | undefined>>): readonly string[] {
  return Object.entries(options).flatMap(([key, value]) => (value === undefined ? [] : [`${key}=${value}`]));
}

function mapGraphElement(map: MapSpec, position: TreePosition): GraphElement {
  const base = { ...position, kind: 'map' as const, details: [describeItems(map), ...taskDetails(map)] };
  if (map.each === undefined) return { ...base, label: `map ${map.task ?? ''}`, children: [] };
  return {
    ...base,
    label: 'map',
    children: [toGraphElement(map.each, { path: `${position.path}.map.each`, role: 'each' })],
  };
}

function describeItems({ over, range, unpack, chunk }: MapSpec): string {
  const items =
    over !== undefined
      ? `over ${isNamedResult(over) ? over.$result : `${over.length} items`}`
      : range !== undefined
        ? `over range ${typeof range === 'number' ? range : stringifyJson(range)}`
        : 'over the previous result';
  return [items, ...(unpack === true ? ['unpack'] : []), ...(chunk === undefined ? [] : [`chunk=${chunk}`])].join(' ');
}

function taskGraphElement(task: Signature, position: TreePosition): GraphElement {
  return { ...position, kind: 'task', label: task.task, details: taskDetails(task), children: [] };
}

const displayedOptions = Object.keys({
  queue: true,
  priority: true,
  countdown: true,
  eta: true,
  expires: true,
  timeLimit: true,
  softTimeLimit: true,
  waitLimit: true,
} satisfies Record<ScalarOption, true>) as readonly ScalarOption[];

function taskDetails(task: Partial<StepSignature>): readonly string[] {
  const { retry, cache } = task;
  return [
    ...(['immutable', 'stream', 'binary'] as const).filter((key) => task[key] === true),
    ...displayedOptions.flatMap((key) => (task[key] === undefined ? [] : [`${key}=${task[key]}`])),
    ...(retry === undefined ? [] : [`retry=${retry.maxRetries ?? retryDefaults.maxRetries}`]),
    ...(cache === undefined ? [] : [`cache=${cache.ttl}`]),
    ...(cache?.version === undefined ? [] : [`version=${cache.version}`]),
    ...(cache?.sameImage === undefined ? [] : [cache.sameImage ? 'sameImage' : 'sameImage=false']),
  ];
}

function members(elements: readonly Element[], path: string, role: GraphRole): readonly GraphElement[] {
  return elements.map((element, index) => toGraphElement(element, { path: `${path}[${index}]`, role }));
}

/** The text of an element's row, without its state: `join (both) after users, orders [queue=gpu]`. */
export function formatElementRow({ role, label, name, dependsOn = [], details }: GraphElement): string {
  const prefix = role === 'member' || role === 'header' ? '' : `${role}: `;
  const called = name === undefined ? '' : ` (${name})`;
  const after = dependsOn.length === 0 ? '' : ` after ${dependsOn.join(', ')}`;
  return plainLine(`${prefix}${label}${called}${after}${details.length === 0 ? '' : `  [${details.join(', ')}]`}`);
}
