import { elements } from '#core/base/json-span.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { ResultExpiry } from '#core/celery/result-expiry.ts';
import type { Condition } from '#core/expressions/condition.ts';
import type { ResultReference } from '#core/resources/named-result.ts';
import type { FailureBound, MapSource, TaskOptions } from './element.ts';
import { memberMessage, type SentMessage, type SentRun, type TemplateCaller } from './sent.ts';

/**
 * The version of the rules by which plans are made from canvases. It is stored in the head of every run, and an
 * operator that does not know a run's version leaves the run alone. Raise it when the same canvas would be numbered or
 * connected in another way. Senders that write the indexes of worker-driven steps would then disagree with the plan.
 */
export const planVersion = 2;

/** `Member` takes part in the canvas; the others are called when something has ended. A step within a handler has the handler's role. */
export type StepRole = 'Member' | 'Link' | 'LinkError' | 'Finally';

/**
 * Where a step's input comes from: nowhere, the value of a step, the list of the results of several steps or of a
 * chord's header, or the items of a map, one for each member. `Failure` is no value: the first tasks of an errback are told how that step failed.
 */
export type StepInput =
  | { readonly from: 'Nothing' }
  | { readonly from: 'Step'; readonly step: number }
  | { readonly from: 'Steps'; readonly steps: readonly number[] }
  | { readonly from: 'Failure'; readonly step: number }
  | { readonly from: 'Header'; readonly chord: number }
  | { readonly from: 'Item'; readonly map: number };

/** The value of a step, or a field of it. */
export interface NamedValue extends Pick<ResultReference, 'field'> {
  readonly step: number;
}

/** An argument: text, or text around the values of steps. */
export type Argument = JsonText | readonly (string | NamedValue)[];

/** A condition, and the steps to which its names refer. */
export interface StepCondition {
  readonly condition: Condition;
  readonly steps: ReadonlyMap<string, number>;
}

interface StepPlace {
  /** Pre-order index in the canvas as its author wrote it: element, children, link, linkError; `finally` last. */
  readonly index: number;
  /** The place in the spec, such as `spec.chain[1].group[0]`. */
  readonly path: string;
  readonly role: StepRole;
  /** The composite it is a member of, or the element it is a handler of; -1 for the root and for `finally`. */
  readonly parent: number;
  /** The innermost map that runs the step for each of its items. -1 for a step that runs once. */
  readonly map: number;
  readonly input: StepInput;
  readonly links: readonly number[];
  readonly linkErrors: readonly number[];
  /** Whether anything asks for this step's value: a mutable successor, a list, a callback, a name, the final result. */
  readonly valueWanted: boolean;
  readonly name?: string;
  readonly when?: StepCondition;
  readonly onFailure: 'Fail' | 'Continue';
  /** The members of its group or header that it waits for. They may have greater indexes. Never empty. */
  readonly dependsOn?: readonly number[];
  /** Its failure counts towards the `maxFailures` of its parent. Its `onFailure` is then `Continue`. */
  readonly isCounted?: true;
}

export interface TaskStep extends StepPlace, TaskOptions {
  readonly kind: 'Task';
  readonly task: string;
  readonly args: readonly Argument[];
  readonly kwargs: Argument;
  readonly immutable: boolean;
  /** For the task of a map with `batch`: the most items of one call. */
  readonly batch?: number;
}

export interface ChainStep extends StepPlace {
  readonly kind: 'Chain';
  readonly members: readonly number[];
}

/** An element whose members run side by side. */
export interface SideBySide extends FailureBound {
  /** Present if some of these members have `dependsOn`: all of them, each after those that it waits for. */
  readonly order?: readonly number[];
}

export interface GroupStep extends StepPlace, SideBySide {
  readonly kind: 'Group';
  readonly members: readonly number[];
}

export interface ChordStep extends StepPlace, SideBySide {
  readonly kind: 'Chord';
  readonly header: readonly number[];
  readonly body: number;
}

/** A map has the same steps for every item: `each` to `each + width - 1`. */
export interface MapStep extends StepPlace, FailureBound {
  readonly kind: 'Map';
  readonly each: number;
  /** The number of steps that run for each item, with handlers and with the steps of inner maps. */
  readonly width: number;
  readonly over: MapSource<NamedValue>;
  readonly unpack: boolean;
  /** The items of one member, by `chunk` or `batch`. Its result is then a list. Absent: one. */
  readonly chunk?: number;
  readonly maxParallel?: number;
}

export type PlanStep = TaskStep | ChainStep | GroupStep | ChordStep | MapStep;

/** A compiled canvas: `steps[i].index === i`, and the root is step 0. */
export interface Plan {
  readonly steps: readonly PlanStep[];
  readonly finally: readonly number[];
  /** Steps by the names that their author gave. */
  readonly names: ReadonlyMap<string, number>;
  /** Some step has `maxFailures`. Without it, nobody needs to count failed members. */
  readonly hasFailureBounds?: true;
  /** Absent for a Workflow that somebody wrote. */
  readonly sent?: SentRun;
  /** Present in place of `sent` if a client called the Workflow's template. */
  readonly caller?: TemplateCaller;
  /** How long the client's app keeps results, for those that the engine stores. Absent: as Celery does by default. */
  readonly resultExpiry?: ResultExpiry;
}

/** Throws RangeError for a number that the plan has no step for. */
export function stepAt(plan: Plan, index: number): PlanStep {
  const step = plan.steps[index];
  if (step === undefined) throw new RangeError(`the plan has ${plan.steps.length} steps and none of index ${index}`);
  return step;
}

/** Whether a map goes over the value that comes in. */
export function isOverInput(over: MapSource<unknown>): boolean {
  return over.from === 'Input' && over.named === undefined;
}

/** The result that a map goes over in place of its input. */
export function namedListOf({ over }: MapStep): NamedValue | undefined {
  return over.from === 'Input' ? over.named : undefined;
}

/** Where the list of a map comes from, unless the spec has it. With a `field`, the list lies within that value. */
export function listInputOf(map: MapStep): StepInput {
  const named = namedListOf(map);
  return named === undefined ? map.input : { from: 'Step', step: named.step };
}

/** What each `$result` of a step stands for. */
export function namedValuesOf(step: PlanStep): readonly NamedValue[] {
  if (step.kind === 'Map') return [namedListOf(step)].filter((named) => named !== undefined);
  return (step.kind === 'Task' ? [...step.args, step.kwargs] : []).flatMap((argument) =>
    typeof argument === 'string' ? [] : argument.filter((part) => typeof part !== 'string'),
  );
}

/** What the client said about the message of one member of a step. Undefined where it said nothing. */
export function sentMessageOf(
  plan: Plan,
  at: { readonly step: number; readonly member: number },
): SentMessage | undefined {
  const step = stepAt(plan, at.step);
  if (step.kind !== 'Task') return undefined;
  return step.byMember === undefined ? step.sent : memberMessage(step.sent, step.byMember, at.member);
}

/** The arguments that one member of a step has beside its input. */
export function ownArgumentsOf(
  { args, kwargs, byMember }: TaskStep,
  member: number,
): Pick<TaskStep, 'args' | 'kwargs'> {
  const own = byMember?.args?.[member];
  return { args: own === undefined ? args : (elements(own) ?? []), kwargs: byMember?.kwargs?.[member] ?? kwargs };
}
