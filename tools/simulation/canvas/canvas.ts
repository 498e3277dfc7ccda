// The simulation's own model of a canvas: tasks, chains, groups, chords and maps, with the scripted outcome of each
// task. Both the spec of a Workflow and its expected result are derived from it.

/** Task names are unique within a Workflow, so the name identifies a call. */
export interface Task extends Common {
  readonly kind: 'task';
  readonly task: string;
  readonly args: readonly Argument[];
  readonly kwargs: Argument;
  readonly immutable: boolean;
  readonly priority?: number;
  /** The outcome of each attempt. The last one also applies to all further attempts. */
  readonly outcomes: readonly ('succeeds' | 'fails')[];
  /** A text that appears in its result. */
  readonly result: string;
  readonly countdownMs?: number;
  /** Virtual time. */
  readonly etaMs?: number;
  /** `atMs` in virtual time. */
  readonly expires?: { readonly afterMs: number } | { readonly atMs: number };
  readonly waitLimitMs?: number;
  readonly timeLimitMs?: number;
  readonly retry?: Retry;
  /** The `ttl` of its `cache`. */
  readonly cacheMs?: number;
  /** How often its body raises Celery's Retry in each attempt. */
  readonly ownRetries?: number;
  /** In a map, it fails only for members whose index is a multiple of this. Default 1. */
  readonly failsEvery?: number;
  /** For the task of a map with `batch`: whether it returns one result for each item, one too many, or no list. */
  readonly batched?: 'Whole' | 'TooLong' | 'NoList';
}

export interface Retry {
  readonly maxRetries: number;
  readonly backoffMs: number;
  readonly jitter: boolean;
  /** The queue of all attempts after a failure. */
  readonly escalateTo?: string;
}

/** JSON text as it must arrive, or the result of a named element, perhaps with text around it. */
export type Argument = string | NamedResult;

export interface NamedResult {
  readonly name: string;
  readonly before?: string;
  readonly after?: string;
}

/** A condition: its expression, and a function with which the reference model evaluates it. */
export interface When {
  readonly text: string;
  readonly holds: (stateOf: (name: string) => string) => boolean;
}

interface Common {
  readonly name?: string;
  readonly when?: When;
  /** Names of members of the same group. */
  readonly dependsOn?: readonly string[];
  /** `onFailure: Continue`. */
  readonly continues?: boolean;
  /** For a group, chord or map: a count, or a whole percentage. */
  readonly maxFailures?: number | { readonly percent: number };
  readonly link: readonly Task[];
  readonly linkError: readonly Task[];
  /** Never at the root, whose `finally` is that of the canvas. */
  readonly finally?: readonly Task[];
}

export interface List extends Common {
  readonly kind: 'chain' | 'group';
  readonly members: readonly Element[];
}

export interface Chord extends Common {
  readonly kind: 'chord';
  readonly header: readonly Element[];
  readonly body: Element;
}

export interface MapElement extends Common {
  readonly kind: 'map';
  readonly each: Element;
  /** A list of items as JSON texts, the length of a range, or `input` for the result of the previous step. */
  readonly over: readonly string[] | number | 'input';
  /** Whether the spec has `task` directly in the map, instead of `each`. */
  readonly isBare?: boolean;
  /** Items in one message; with a bare task only. */
  readonly chunk?: number;
  /** Items in one call; with a bare task only. */
  readonly batch?: number;
  readonly maxParallel?: number;
  readonly unpack?: boolean;
}

/** A `repeat`, or `retry` on its body. In the spec, a retried body and its loop are one element. */
export interface Loop extends Common {
  readonly kind: 'repeat' | 'retry';
  readonly body: Element;
  readonly test: LoopTest;
  /** The maximum number of passes. */
  readonly passes: number;
  readonly until?: When;
  readonly pauseMs: number;
}

/** The step that ends a pass. It has a number, but is not written in the spec. */
export interface LoopTest extends Common {
  readonly kind: 'test';
}

export interface Wait extends Common {
  readonly kind: 'wait';
  readonly signal: string;
  /** The JSON text that the user sends. Undefined if the user rejects it. */
  readonly value: string | undefined;
  readonly waitLimitMs?: number;
}

export type Element = Task | List | Chord | MapElement | Loop | LoopTest | Wait;

export function isLoopElement(element: Element): element is Loop {
  return element.kind === 'repeat' || element.kind === 'retry';
}

/** A whole run. */
export interface Canvas {
  readonly root: Element;
  readonly finally: readonly Task[];
  readonly maxParallel?: number;
  /** The priority of every task in it. */
  readonly priority?: number;
}

/** The direct children of an element, in the order in which steps are numbered. */
export function childrenOf(element: Element): readonly Element[] {
  switch (element.kind) {
    case 'task':
    case 'test':
    case 'wait':
      return [];
    case 'repeat':
    case 'retry':
      return [element.body, element.test];
    case 'chord':
      return [...element.header, element.body];
    case 'map':
      return [element.each];
    default:
      return element.members;
  }
}

/** Every element, handlers and `finally` included, in the order in which steps are numbered. */
export function everyElement({ root, finally: last }: Canvas): readonly Element[] {
  const found: Element[] = [];
  const walk = (element: Element): void => {
    found.push(element);
    for (const each of childrenOf(element)) walk(each);
    for (const each of [...(element.finally ?? []), ...element.link, ...element.linkError]) walk(each);
  };
  for (const each of [root, ...last]) walk(each);
  return found;
}

/** Every task by its name. */
export function tasksOf(canvas: Canvas): ReadonlyMap<string, Task> {
  const tasks = everyElement(canvas).filter((element): element is Task => element.kind === 'task');
  return new Map(tasks.map((task) => [task.task, task]));
}
