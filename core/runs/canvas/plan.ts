// The types of a plan, and accessors for it. A plan is a canvas compiled into a flat, immutable list of steps that
// refer to each other by index. The engine executes it, and stores the state of a run separately.
import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { ResultExpiry } from '#core/celery/results/result-expiry.ts';
import type { Condition } from '#core/resources/expressions/condition.ts';
import type { ResultReference } from '#core/resources/workflow/named-result.ts';
import type { FailureLimit, MapSource, TaskOptions, Loop, WaitOptions } from './element.ts';
import { memberMessage, type SentMessage, type SentRun, type TemplateCaller } from './sent-options.ts';

/**
 * The version of the rules that compile canvases into plans. It is stored in the head of every run, and an operator
 * does not touch a run whose version it does not know. Raise it when the same canvas would be numbered or connected
 * differently. Clients that write the step indexes of worker-driven runs would then disagree with the plan.
 */
export const planVersion = 2;

/**
 * `Member` is a regular step. The others are handlers, which run when something has ended. A step inside a handler has
 * the handler's role.
 */
export type StepRole = 'Member' | 'Link' | 'LinkError' | 'Finally';

/**
 * Where a step's input comes from: nowhere, the value of a step, the list of the results of several steps or of a
 * chord's header, or one item of a map for each member. `Failure` is not a value: the first tasks of an errback receive
 * the failure of that step.
 */
export type StepInput =
  | { readonly from: 'Nothing' }
  | { readonly from: 'Step'; readonly step: number }
  | { readonly from: 'Steps'; readonly steps: readonly number[] }
  | { readonly from: 'Failure'; readonly step: number }
  | { readonly from: 'Header'; readonly chord: number }
  | { readonly from: 'Item'; readonly map: number }
  /** The input of a `repeat` in its first pass, and later the value of the pass before. */
  | { readonly from: 'Pass'; readonly loop: number };

/** The value of a step, or a field of it. */
export interface NamedValue extends Pick<ResultReference, 'field'> {
  readonly step: number;
}

/** An argument: JSON text, or fragments of it with references to the values of steps in between. */
export type Argument = JsonText | readonly (string | NamedValue)[];

/** A condition, and the steps to which its names refer. */
export interface StepCondition {
  readonly condition: Condition;
  readonly steps: ReadonlyMap<string, number>;
}

interface StepBase {
  /** Pre-order index in the canvas as its author wrote it: element, children, its `finally`, link, linkError. */
  readonly index: number;
  /** The path in the spec, such as `spec.chain[1].group[0]`. */
  readonly path: string;
  readonly role: StepRole;
  /** The composite it is a member of, or the element it is a handler of; -1 for the root and the run's `finally`. */
  readonly parent: number;
  /** The innermost map or loop that runs the step for each of its members. -1 for a step that runs once. */
  readonly map: number;
  readonly input: StepInput;
  readonly links: readonly number[];
  readonly linkErrors: readonly number[];
  /** The tasks of the element's own `finally`. Never empty. */
  readonly finally?: readonly number[];
  /**
   * Whether anything uses this step's value: a mutable successor, a list, a callback, a reference by name, or the final
   * result.
   */
  readonly isValueNeeded: boolean;
  readonly name?: string;
  readonly when?: StepCondition;
  readonly onFailure: 'Fail' | 'Continue';
  /** The members of its group or header that it waits for. They may have greater indexes. Never empty. */
  readonly dependsOn?: readonly number[];
  /** Its failure counts towards the `maxFailures` of its parent. Its `onFailure` is then `Continue`. */
  readonly isCounted?: true;
}

export interface TaskStep extends StepBase, TaskOptions {
  readonly kind: 'Task';
  readonly task: string;
  readonly args: readonly Argument[];
  readonly kwargs: Argument;
  readonly immutable: boolean;
  /** For the task of a map with `batch`: the maximum number of items in one call. */
  readonly batch?: number;
}

export interface ChainStep extends StepBase {
  readonly kind: 'Chain';
  readonly members: readonly number[];
}

/** An element whose members run in parallel. */
export interface ParallelMembers extends FailureLimit {
  /** Present if any of these members has `dependsOn`: all members, in topological order. */
  readonly order?: readonly number[];
}

export interface GroupStep extends StepBase, ParallelMembers {
  readonly kind: 'Group';
  readonly members: readonly number[];
}

export interface ChordStep extends StepBase, ParallelMembers {
  readonly kind: 'Chord';
  readonly header: readonly number[];
  readonly body: number;
}

/** `takesInput`: whether the body uses the input of the loop. */
export type PlannedLoop = Loop & { readonly takesInput: boolean };

/** A map has the same steps for every item: `each` to `each + width - 1`. */
export interface MapStep extends StepBase, FailureLimit {
  readonly kind: 'Map';
  readonly each: number;
  /** The number of steps that run for each item, with handlers and with the steps of inner maps. */
  readonly width: number;
  readonly over: MapSource<NamedValue>;
  readonly unpack: boolean;
  /** The number of items per member, from `chunk` or `batch`. A member's result is then a list. Absent: one. */
  readonly chunk?: number;
  readonly maxParallel?: number;
  readonly loop?: PlannedLoop;
}

/** A map whose members are the passes of a `repeat` or `retry`. `core/runs/workflow/state/passes.ts` has the layout. */
export interface LoopStep extends MapStep {
  readonly loop: PlannedLoop;
}

/** The last step of a pass. Its input is the value of the pass, and its `when` is the `until` of a `repeat`. */
export interface LoopTestStep extends StepBase {
  readonly kind: 'LoopTest';
}

export interface WaitStep extends StepBase, WaitOptions {
  readonly kind: 'Wait';
}

export type PlanStep = TaskStep | ChainStep | GroupStep | ChordStep | MapStep | WaitStep | LoopTestStep;

/** A compiled canvas: `steps[i].index === i`, and the root is step 0. */
export interface Plan {
  readonly steps: readonly PlanStep[];
  readonly finally: readonly number[];
  /** Steps by the names that their author gave. */
  readonly names: ReadonlyMap<string, number>;
  /** Set if any step has `maxFailures`. Otherwise failed members need not be counted. */
  readonly hasFailureLimits?: true;
  readonly hasLoops?: true;
  readonly hasWaits?: true;
  /** Only for a sent canvas. Absent for a Workflow that a user applied. */
  readonly sent?: SentRun;
  /** Present instead of `sent` if a client called the Workflow's template. */
  readonly caller?: TemplateCaller;
  /** See `Canvas`. */
  readonly passesOriginalException?: true;
  /** The client app's result expiry, applied to the results that the engine stores. Absent: Celery's default. */
  readonly resultExpiry?: ResultExpiry;
}

/** Throws RangeError if the plan has no step at `index`. */
export function stepAt(plan: Plan, index: number): PlanStep {
  const step = plan.steps[index];
  if (step === undefined)
    throw new RangeError(`step index ${index} is out of range: the plan has ${plan.steps.length} steps`);
  return step;
}

export function isLoop(step: PlanStep): step is LoopStep {
  return step.kind === 'Map' && step.loop !== undefined;
}

/** The index of the step that ends each pass of a loop. */
export function testOf({ index, width }: MapStep): number {
  return index + width;
}

/** The maps and loops around a step, the outermost first. */
export function enclosingMapsOf(plan: Plan, { map }: PlanStep): readonly MapStep[] {
  const outer = plan.steps[map];
  return outer?.kind === 'Map' ? [...enclosingMapsOf(plan, outer), outer] : [];
}

/** The innermost map that runs a step for each of its items. Loops have no items. */
export function itemMapOf(plan: Plan, step: PlanStep): MapStep | undefined {
  if (step.map === -1) return undefined;
  const outer = stepAt(plan, step.map);
  return outer.kind === 'Map' && outer.loop === undefined ? outer : itemMapOf(plan, outer);
}

/** Whether a map iterates over its incoming value. */
export function isOverInput(over: MapSource<unknown>): boolean {
  return over.from === 'Input' && over.named === undefined;
}

/** The named result that a map iterates over instead of its input. */
export function namedListOf({ over }: MapStep): NamedValue | undefined {
  return over.from === 'Input' ? over.named : undefined;
}

/** Where the list of a map comes from, unless the spec has it. With a `field`, the list lies within that value. */
export function listInputOf(map: MapStep): StepInput {
  const named = namedListOf(map);
  return named === undefined ? map.input : { from: 'Step', step: named.step };
}

/** The values that the `$result` references of a step refer to. */
export function namedValuesOf(step: PlanStep): readonly NamedValue[] {
  if (step.kind === 'Map') return [namedListOf(step)].filter((named) => named !== undefined);
  return (step.kind === 'Task' ? [...step.args, step.kwargs] : []).flatMap((argument) =>
    typeof argument === 'string' ? [] : argument.filter((part) => typeof part !== 'string'),
  );
}

/** The message options that the client set for one member of a step. Undefined if it set none. */
export function sentMessageOf(
  plan: Plan,
  at: { readonly step: number; readonly member: number },
): SentMessage | undefined {
  const step = stepAt(plan, at.step);
  if (step.kind !== 'Task') return undefined;
  return step.byMember === undefined ? step.sent : memberMessage(step.sent, step.byMember, at.member);
}

/** The arguments that one member of a step has in addition to its input. */
export function ownArgumentsOf(
  { args, kwargs, byMember }: TaskStep,
  member: number,
): Pick<TaskStep, 'args' | 'kwargs'> {
  const own = byMember?.args?.[member];
  return { args: own === undefined ? args : (elements(own) ?? []), kwargs: byMember?.kwargs?.[member] ?? kwargs };
}
