// The client's typed canvas primitives: `chain`, `group` and `chord` as in Celery, and `map`, which runs a canvas for
// each item of a list.
import { mapTask } from '#core/runs/from-celery/map-task.ts';
import { isPlainObject } from '#worker/tasks/values/copy-value.ts';
import { formatValue } from '#worker/tasks/option-values.ts';
import { checkedGroup, checkedMap, type GroupOptions, type MapOptions } from './call-options.ts';
import type { Batched } from '#worker/tasks/task.ts';
import { Canvas, contentsOf, composedContents, type CanvasContents } from './canvas.ts';
import { encodeNamed, nodeOf, type CanvasNode } from './canvas-node.ts';
import type {
  BatchItemsFor,
  BatchOutput,
  Fitting,
  InputOf,
  ItemsFor,
  LastOutput,
  OrNull,
  OutputOf,
  OutputsOf,
  SharedInput,
  Step,
  Takes,
} from './canvas-types.ts';

/** Runs steps one after the other. Each gets the result of the one before as its first argument. */
export function chain<First extends Step, const Rest extends readonly Step[]>(
  first: First,
  ...rest: Rest & Fitting<OutputOf<First>, Rest>
): Canvas<InputOf<First>, LastOutput<OutputOf<First>, Rest>>;
export function chain(first: unknown, ...rest: readonly unknown[]): Step {
  const steps = contentsOfAll([first, ...rest], 'step', 'chain');
  return new Canvas(composedContents(nodeOf('celery.chain', { parts: { tasks: nodesOf(steps) } }), steps));
}

/** Runs members in parallel, all with the same input. The result is the list of their results. */
export function group<const Members extends readonly Step[]>(
  members: Members,
): Canvas<SharedInput<Members[number]>, OutputsOf<Members>>;
export function group<Member extends Step>(members: Iterable<Member>): Canvas<SharedInput<Member>, OutputOf<Member>[]>;
export function group<const Members extends readonly Step[], Options extends GroupOptions>(
  members: Members,
  options: Options,
): Canvas<SharedInput<Members[number]>, OrNull<OutputsOf<Members>, Options>>;
export function group<const Members extends readonly Step[]>(
  ...members: Members
): Canvas<SharedInput<Members[number]>, OutputsOf<Members>>;
export function group(...given: readonly unknown[]): Step {
  const [first, options = {}] = given;
  const isList = given.length <= 2 && isIterable(first) && isPlainObject(options);
  const members = contentsOfAll(isList ? first : given, 'member', 'group');
  const kwargs = encodeNamed(isList ? checkedGroup(options) : {});
  return new Canvas(composedContents(nodeOf('celery.group', { parts: { tasks: nodesOf(members) }, kwargs }), members));
}

/** Runs the header in parallel, and then the body with the list of its results. */
export function chord<const Header extends readonly Step[], Body extends Step>(
  header: Header,
  body: Body & Takes<[OutputsOf<Header>], Body>,
): Canvas<SharedInput<Header[number]>, OutputOf<Body>>;
export function chord<Header extends Step<never, unknown[]>, Body extends Step>(
  header: Header,
  body: Body & Takes<[OutputOf<Header>], Body>,
): Canvas<InputOf<Header>, OutputOf<Body>>;
export function chord<const Header extends readonly Step[], Body extends Step, Options extends GroupOptions>(
  header: Header,
  body: Body & Takes<[OrNull<OutputsOf<Header>, Options>], Body>,
  options: Options,
): Canvas<SharedInput<Header[number]>, OutputOf<Body>>;
export function chord(header: unknown, body: unknown, options: unknown = {}): Step {
  const last = contentsOf(body, 'the body of the chord');
  const kwargs = encodeNamed(checkedGroup(options));
  if (!isIterable(header)) {
    if (kwargs.size > 0)
      throw new TypeError('the header of the chord is not a list; set maxFailures on that group or map instead');
    // The header may have its own callbacks, which Celery's format for a chord cannot express. So this becomes a chain.
    const steps = [contentsOf(header, 'the header of the chord'), last];
    return new Canvas(composedContents(nodeOf('celery.chain', { parts: { tasks: nodesOf(steps) } }), steps));
  }
  const members = contentsOfAll(header, 'member', 'header');
  const parts = { header: nodesOf(members), body: last.node };
  return new Canvas(composedContents(nodeOf('celery.chord', { parts, kwargs }), [...members, last]));
}

/**
 * Runs `each` in parallel for every item of a list: `items`, or else the list that the previous step returns. The
 * result is the list of the results.
 */
export function map<Each extends Step>(each: Each): Canvas<[items: ItemsFor<Each>], OutputOf<Each>[]>;
export function map<Each extends Step>(each: Each, items: ItemsFor<Each>): Canvas<unknown[], OutputOf<Each>[]>;
export function map<Each extends Step, Options extends MapOptions>(
  each: Each,
  options: Options,
): Canvas<[items: MapItems<Each, Options>], MapOutput<Each, Options>>;
export function map<Each extends Step, Options extends MapOptions>(
  each: Each,
  items: MapItems<Each, Options>,
  options: Options,
): Canvas<unknown[], MapOutput<Each, Options>>;
export function map(each: unknown, second?: unknown, third?: unknown): Step {
  const inner = contentsOf(each, 'the first argument of map');
  const [items, options = {}] = third === undefined && isPlainObject(second) ? [undefined, second] : [second, third];
  const kwargs = encodeNamed({ it: items === undefined ? undefined : listOf(items), ...checkedMap(options) });
  return new Canvas(composedContents(nodeOf(mapTask, { parts: { each: inner.node }, kwargs }), [inner]));
}

/** The signature of a task with `batchSize` already has the types of one item. */
type TakesList<Each, Options> = Each extends Batched ? false : 'batch' extends keyof Options ? true : false;
type MapItems<Each extends Step, Options> =
  TakesList<Each, Options> extends true ? BatchItemsFor<Each> : ItemsFor<Each>;
type MapOutput<Each extends Step, Options> = OrNull<
  TakesList<Each, Options> extends true ? BatchOutput<Each> : OutputOf<Each>[],
  Options
>;

/** Converts an iterable to an array. Throws `TypeError` for anything else. */
export function listOf(items: unknown): readonly unknown[] {
  if (isIterable(items)) return [...items];
  throw new TypeError(`the items are ${formatValue(items)}; give a list`);
}

function isIterable(value: unknown): value is Iterable<unknown> {
  return typeof value === 'object' && value !== null && Symbol.iterator in value;
}

function contentsOfAll(parts: Iterable<unknown>, part: string, composite: string): readonly CanvasContents[] {
  return Array.from(parts, (each, at) => contentsOf(each, `${part} ${at} of the ${composite}`));
}

function nodesOf(parts: readonly CanvasContents[]): readonly CanvasNode[] {
  return parts.map(({ node }) => node);
}
