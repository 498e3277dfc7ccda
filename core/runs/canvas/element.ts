// The types of a normalised canvas: a tree of tasks, chains, groups, chords and maps with all defaults applied.
// Workflow specs and canvases sent by Celery clients are both converted to this form, and then compiled into a plan.
import type { JsonText } from '#core/base/json-text.ts';
import type { MaxFailures } from '#core/resources/workflow/max-failures.ts';
import type { ResultReference } from '#core/resources/workflow/named-result.ts';
import type { WaitSpec } from '#core/resources/workflow/wait.ts';
import type { ByMember, SentMessage, SentRun } from './sent-options.ts';

/**
 * An argument as its author wrote it: JSON text, or fragments of it with references to the results of named steps in
 * between.
 */
export type ArgumentText = JsonText | readonly (string | ResultReference)[];

export interface RetryPolicy {
  /** Further attempts after the first. */
  readonly maxRetries: number;
  /** The delay before the first retry. It doubles with each further retry, up to `maxBackoffMs`. */
  readonly backoffMs: number;
  readonly maxBackoffMs: number;
  /**
   * Whether delays are randomized within their upper half, so that tasks that failed together do not retry together.
   */
  readonly jitter: boolean;
  /** The exceptions to retry, subclasses included: class names, with or without their module. Absent: all. */
  readonly for?: readonly string[];
  /** CEL over the error and the attempt; absent: true. */
  readonly when?: string;
  /** A TaskQueue for the retries. */
  readonly escalateTo?: string;
  /** What happens when an attempt was lost with its worker. */
  readonly onLost: 'Retry' | 'Fail';
}

/** When a task that has not started expires: a duration after it became due, or an absolute time. In milliseconds. */
export type Expiry = { readonly afterMs: number } | { readonly atMs: number };

/** Equal calls of a task with the same `version` share one result, for `ttlMs`. */
export interface CachePolicy {
  readonly ttlMs: number;
  readonly version: string;
  /** Whether only results of the release that would run the task now are used. Default: true without a version. */
  readonly sameImage?: boolean;
}

/** How a task is sent, and its limits. All are optional. */
export interface TaskOptions {
  /** A TaskQueue's name; absent: routed by task name. */
  readonly queue?: string;
  /** 0 to 9, 9 the most urgent; absent: as Celery sends messages without one. */
  readonly priority?: number;
  readonly countdownMs?: number;
  /** Milliseconds since 1970. */
  readonly etaMs?: number;
  readonly expires?: Expiry;
  readonly retry?: RetryPolicy;
  readonly timeLimitMs?: number;
  readonly softTimeLimitMs?: number;
  /** The maximum time between an attempt becoming due and a worker starting it. */
  readonly waitLimitMs?: number;
  readonly cache?: CachePolicy;
  /** The task gets the lists of other steps as iterators. */
  readonly stream?: true;
  /** Bytes and arrays in its result go to the value store in binary. */
  readonly binary?: true;
  /** Message options from a Celery client. Read them with `sentMessageOf`, which also handles the members of maps. */
  readonly sent?: SentMessage;
  /** The values that differ between members. Only within a map that a wide group was collapsed into. */
  readonly byMember?: ByMember;
}

/** Fields that any element may have. */
interface ElementBase {
  readonly name?: string;
  /** CEL over earlier results. */
  readonly when?: string;
  readonly onFailure: 'Fail' | 'Continue';
  /** Names of the members of its group that it waits for. Never empty. */
  readonly dependsOn?: readonly string[];
  readonly link: readonly Element[];
  readonly linkError: readonly Element[];
  /** Tasks that run after the element, whatever its outcome. Never empty. */
  readonly finally?: readonly TaskElement[];
}

/** A signature: a call described but not made. Arguments are JSON text, each as its author wrote it. */
export interface TaskElement extends ElementBase, TaskOptions {
  readonly kind: 'Task';
  readonly task: string;
  readonly args: readonly ArgumentText[];
  /** One JSON object. */
  readonly kwargs: ArgumentText;
  /** Celery's `.si()`: the incoming value is not prepended. */
  readonly immutable: boolean;
}

export interface ChainElement extends ElementBase {
  readonly kind: 'Chain';
  readonly members: readonly Element[];
}

/** For elements whose members run in parallel. In a chord, these are the members of the header. */
export interface FailureLimit {
  /** Absent: all members run, and one failure fails the element. */
  readonly maxFailures?: MaxFailures;
}

export interface GroupElement extends ElementBase, FailureLimit {
  readonly kind: 'Group';
  readonly members: readonly Element[];
}

export interface ChordElement extends ElementBase, FailureLimit {
  readonly kind: 'Chord';
  readonly header: readonly Element[];
  readonly body: Element;
}

/**
 * Where the items of a map come from. `Input` is a list known only at run time: the incoming value, or the result that
 * `named` refers to.
 */
export type MapSource<Named = ResultReference> =
  | { readonly from: 'List'; readonly items: readonly JsonText[] }
  | { readonly from: 'Range'; readonly start: number; readonly stop: number; readonly step: number }
  | { readonly from: 'Input'; readonly named?: Named };

export interface MapElement extends ElementBase, FailureLimit {
  readonly kind: 'Map';
  readonly each: Element;
  readonly over: MapSource;
  /** Celery's starmap: each item is a list, and its entries are the arguments. */
  readonly unpack: boolean;
  /** How many items one message has. Celery's built-in `celery.map` calls the task for each. Absent: one. */
  readonly chunk?: number;
  /** How many items one call of `each` gets, as a list. Mutually exclusive with `chunk`. */
  readonly batch?: number;
  /** The maximum number of members in progress at a time. */
  readonly maxParallel?: number;
  /**
   * Set if the map is a collapsed form of a wide group that a Celery client sent. `over` then only counts the members.
   * Each gets the input of the map, as in a group, and its own arguments from `byMember`.
   */
  readonly isFolded?: true;
  /** Set if the map is a loop. Its members are then the passes, which run one after the other and end with `test`. */
  readonly loop?: Loop & { readonly test: LoopTestElement };
}

/** When another pass of a loop follows: until a condition is true (`repeat`), or after a failure (`retry`). */
export type Loop =
  | { readonly kind: 'Repeat'; readonly pauseMs: number }
  | { readonly kind: 'Retry'; readonly policy: RetryPolicy };

/** The last step of each pass of a loop. Its `when` is the `until` of a `repeat`. */
export interface LoopTestElement extends ElementBase {
  readonly kind: 'LoopTest';
}

/** What a wait accepts, from whom, and for how long. */
export interface WaitOptions extends Omit<WaitSpec, 'wait'> {
  readonly signal: string;
  readonly waitLimitMs?: number;
}

export interface WaitElement extends ElementBase, WaitOptions {
  readonly kind: 'Wait';
}

/** A node of the canvas tree. */
export type Element =
  | TaskElement
  | ChainElement
  | GroupElement
  | ChordElement
  | MapElement
  | WaitElement
  | LoopTestElement;

/** A whole run: its root element, and the tasks that run once after everything else has ended. */
export interface Canvas {
  readonly root: Element;
  readonly finally: readonly TaskElement[];
  /** Only for a sent canvas. Absent for a Workflow that a user applied. */
  readonly sent?: SentRun;
  /** Set by `errbackException: Original`. The errbacks of a sent canvas always get the original exception. */
  readonly passesOriginalException?: true;
}

/** The executable part of a canvas. */
export type Steps = Pick<Canvas, 'root' | 'finally'>;
