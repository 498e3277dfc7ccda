// Compares what tasks observe (request fields such as `parent_id`, `group` and `priority`) when a canvas runs in native
// Celery and with the `arpeggio_celery` package installed. Only the differences that the manual documents are accepted.
import { isDeepStrictEqual } from 'node:util';
import { elementsOf, type Canvas } from './canvas.ts';
import { defectsIn } from './native-defects.ts';
import { endOf, isEmptyGroup, isGroup, joinsOf } from './shape.ts';

/** What `Observer` of `observed.py` recorded during one run of a canvas. */
export interface Observed {
  /** Keyed by `<task> <property>` or `canvas <property>`. A property of calls has one entry for each call. */
  readonly facts: Readonly<Record<string, unknown>>;
  /** The randomly chosen options of each task, and of the call that applied the canvas. */
  readonly traits: Readonly<Record<string, unknown>>;
  readonly workflow: string | null;
  readonly mayBeNative: boolean;
  readonly isWorkerDriven: boolean;
}

/** The package reproduces these defects of Celery, which a hand-written Workflow does not have. */
const copiedDefects: ReadonlySet<string> = new Set([
  'an empty group is left out',
  'a group of one in a chain is that one',
  'a callback of a group is called for its first member, without a result',
  'an errback of a group is called for each member that failed',
  'the errback of a chord is told of its body, not of the task that failed',
]);

/** Whether the canvas calls a task, and triggers no Celery defect that the package fixes. */
export function isComparable(canvas: Canvas): boolean {
  const hasTask = elementsOf(canvas).some((each) => 'task' in each) && !isEmptyGroup(canvas);
  return hasTask && defectsIn(canvas).every(({ name }) => copiedDefects.has(name));
}

interface Fact {
  readonly canvas: Canvas;
  readonly task: string;
  readonly word: string;
  readonly native: Observed;
  readonly installed: Observed;
}

type Difference = (fact: Fact) => boolean;

/** The differences that docs/celery/arpeggio-celery.md lists for every run. */
const documentedForAllRuns: readonly Difference[] = [
  // Which member of a header ends last is nondeterministic, in Celery too.
  ({ word, task, native, installed }) =>
    word === 'parent_id' && [native, installed].every((run) => first(run, parentOf(run, task), 'group') === true),
  ({ word, task, installed }) => word === 'root_id' && followsMember(installed, task),
  // In a chain, Celery drops the priority of a chord's body.
  ({ word, task, canvas, native, installed }) =>
    word === 'priority' &&
    first(native, task, word) === 0 &&
    first(installed, task, word) === declaredPriorityOf(native.traits[task] as readonly string[]) &&
    isInBody(canvas, task),
];

/** The differences that the same page lists for engine-driven runs. */
const documentedForEngine: readonly Difference[] = [
  ...documentedForAllRuns,
  // Celery also sets a group for a chord's body, and for the callbacks of a task that has several.
  ({ word, task, canvas, installed }) =>
    ['group', 'group_index'].includes(word) && first(installed, task, 'group') === false && !isMember(canvas, task),
];

/** Returns one line for each fact that differs in a way that the manual does not list. */
export function undocumentedDifferences(canvas: Canvas, native: Observed, installed: Observed): readonly string[] {
  const documented = installed.isWorkerDriven ? documentedForAllRuns : documentedForEngine;
  return Object.keys({ ...native.facts, ...installed.facts }).flatMap((key) => {
    const [task = '', word = ''] = key.split(' ');
    const isOfCalls = task !== 'canvas' && word !== 'stored';
    const both = [native.facts[key], installed.facts[key]].map((each) => (isOfCalls ? inAnyOrder(each) : each));
    if (isDeepStrictEqual(both[0], both[1])) return [];
    if (documented.some((holds) => holds({ canvas, task, word, native, installed }))) return [];
    const [theirs, ours] = both.map((each) => JSON.stringify(each));
    const traits = JSON.stringify([native.traits[task], native.traits['call']]);
    return [`${key} is ${ours}, and natively ${theirs}; drawn: ${traits}`];
  });
}

/** Sorts a fact's entries, because the callback of a group runs once for each member, in nondeterministic order. */
function inAnyOrder(fact: unknown): unknown {
  if (!Array.isArray(fact)) return fact;
  return fact.toSorted((one, other) => JSON.stringify(one).localeCompare(JSON.stringify(other)));
}

function first({ facts }: Observed, task: unknown, word: string): unknown {
  return (facts[`${String(task)} ${word}`] as readonly unknown[] | undefined)?.[0];
}

function parentOf(run: Observed, task: unknown): unknown {
  return first(run, task, 'parent_id');
}

function followsMember(run: Observed, task: unknown): boolean {
  const parent = parentOf(run, task);
  return typeof parent === 'string' && (first(run, parent, 'group') === true || followsMember(run, parent));
}

/** The priority that `OF_SIGNATURE` and `CLASSES` of `observed.py` give a task with these traits. */
function declaredPriorityOf(traits: readonly string[]): number {
  if (traits.includes('priority')) return 6;
  return traits.includes('declared') ? 3 : 0;
}

function isNamed(element: Canvas, task: string): boolean {
  return 'task' in element && element.kwargs.at === task;
}

/** Whether the task produces the result of a member of a group or header that has several members. */
function isMember(canvas: Canvas, task: string): boolean {
  return elementsOf(canvas)
    .map((each) => (isGroup(each) ? each.group : 'chord' in each ? each.chord.header : []))
    .some((members) => members.length > 1 && members.some((each) => isNamed(endOf(each), task)));
}

function isInBody(canvas: Canvas, task: string): boolean {
  const bodies = elementsOf(canvas).flatMap((each) => joinsOf(each).map(({ body }) => body));
  return bodies.flatMap(elementsOf).some((each) => isNamed(each, task));
}
