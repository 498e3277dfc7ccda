// The types and the recursive zod schema of a canvas element (such as a task, chain or group) as it is written in a
// Workflow's spec. The CRD and the operator's validation are both derived from them.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { elementName, taskName } from '../scalar-schemas.ts';
import { templateStepField } from '../templates/template-reference.ts';
import { mapLeaves, type MapRange } from './map.ts';
import { maxFailuresSchema, describeMaxFailures, type MaxFailures } from './max-failures.ts';
import { repeatSchema } from './repeat.ts';
import { retrySchema } from './retry.ts';
import type { StepSignature, Signature } from './signature.ts';
import { cacheField, dataFields, taskFields } from './task-fields.ts';
import { type WaitSpec, waitFields } from './wait.ts';

/** The kinds of a callback or errback. */
export const handlerKinds = ['task', 'chain', 'group', 'chord', 'map'] as const;

/** The keys for the kind of an element. Every element has exactly one of them. */
export const elementKinds = [...handlerKinds, 'repeat', 'wait'] as const;
export type ElementKind = (typeof elementKinds)[number];

/** One part of a canvas: exactly one of `elementKinds`. Elements nest. */
export interface Element extends Partial<StepSignature>, WaitSpec {
  /** Unique in the run; never at the root. */
  readonly name?: string;
  /** A CEL expression for `parseCondition` in core/resources/expressions; never at the root. */
  readonly when?: string;
  /** `Fail` when absent; never at the root. */
  readonly onFailure?: FailurePolicy;
  /** Names of other members of its group. Only on a member of a group or of a chord's header. */
  readonly dependsOn?: readonly string[];
  /** On the chain that stands for a template step: the name of its template. */
  readonly fromTemplate?: string;
  readonly chain?: readonly Element[];
  readonly group?: readonly Element[];
  /** Only together with `group`. A chord and a map have it as a field of their own. */
  readonly maxFailures?: MaxFailures;
  readonly chord?: Chord;
  readonly map?: MapSpec;
  readonly repeat?: RepeatSpec;
  /** At the root, these are the `finally` tasks of the run. */
  readonly finally?: readonly Signature[];
  readonly link?: readonly Element[];
  readonly linkError?: readonly Element[];
}

export interface RepeatSpec {
  readonly body: Element;
  readonly until?: string;
  readonly maxTimes: number;
  readonly pause?: string;
}

export interface Chord {
  readonly header: readonly Element[];
  readonly body: Element;
  readonly maxFailures?: MaxFailures;
}

/**
 * A fan-out whose size may be known only during the run: it runs one task, or one element, for every item of a list.
 */
export interface MapSpec extends Partial<Omit<StepSignature, 'immutable'>> {
  /** The element to run for every item, instead of `task`. */
  readonly each?: Element;
  /**
   * The items: a list in the spec, whose numbers keep their source text, or a reference to the result that has them.
   * Without `over` and `range`, the items are the result of the previous step.
   */
  readonly over?: readonly unknown[] | { readonly $result: string };
  /** A plain number `n` means `{ stop: n }`. */
  readonly range?: number | MapRange;
  readonly unpack?: boolean;
  readonly chunk?: number;
  readonly batch?: number;
  readonly maxParallel?: number;
  readonly maxFailures?: MaxFailures;
}

const failurePolicies = ['Fail', 'Continue'] as const;
export type FailurePolicy = (typeof failurePolicies)[number];

/** Limits on the length of lists. The operator also limits the size of the whole tree (`limits.canvasMembers`). */
export const maxChainLength = 10_000;
export const maxGroupSize = 250_000;
export const maxHandlers = 64;
const maxDependencies = 1_000;

/** Fields that describe an element as a step among others. The root has none of them, because it is the whole run. */
export const stepFields = {
  name: elementName()
    .exactOptional()
    .describe(
      'A name, unique in the Workflow. In args and kwargs of later tasks, {$result: name} refers to the result ' +
        'of this element, and {$result: name.key} to a field of it. A `when` condition can use steps.NAME.',
    ),
  when: z
    .string('must be text')
    .min(1, 'is empty; give an expression or leave it out')
    .max(limits.conditionCharacters, `is longer than ${limits.conditionCharacters} characters`)
    .exactOptional()
    .describe(
      'A condition in CEL. Its variables are `result` (the input), steps.NAME.result, steps.NAME.state and ' +
        '`run`. If false, the element does not run and returns its input.',
    ),
  onFailure: z
    .enum(failurePolicies, 'must be Fail or Continue')
    .exactOptional()
    .describe(
      'What happens if this element fails. With Continue, the Workflow proceeds as if the element returned ' +
        'null. The default is Fail.',
    ),
  dependsOn: z
    .array(
      z.string('must be the name of a member').max(63, 'is longer than 63 characters, the limit for a name'),
      'must be a list of names',
    )
    .max(maxDependencies, `has more than ${maxDependencies} entries; put these members into a group with a name`)
    .exactOptional()
    .describe(
      'The group members to wait for, by name. This element receives the result of one, or a list of the ' +
        'results of several. It is skipped if one fails. Valid only on a member of a group or of a chord header.',
    ),
} as const;

/**
 * Elements within a handler are validated only by `parseWorkflowSpec`, because unrolling them would make the CRD too
 * large.
 */
const unchecked = z.record(z.string(), z.unknown().meta({ 'x-kubernetes-preserve-unknown-fields': true }));
const uncheckedList = (max: number, description: string) =>
  z.array(unchecked).max(max).exactOptional().describe(description);

const maxFailuresOfGroup = maxFailuresSchema().describe(describeMaxFailures('group elements', 'group'));

/** A callback or errback: an element without the fields of a step. */
export const handlerSchema = z.strictObject({
  task: taskName().exactOptional().describe("The task's name, exactly as the workers registered it."),
  ...taskFields,
  chain: uncheckedList(maxChainLength, 'Instead of `task`: a chain.'),
  group: uncheckedList(maxGroupSize, 'Instead of `task`: a group.'),
  maxFailures: maxFailuresOfGroup,
  chord: unchecked.exactOptional().describe('Instead of `task`: a chord.'),
  map: unchecked.exactOptional().describe('Instead of `task`: a map. It must set `over` or `range`.'),
  link: uncheckedList(maxHandlers, 'Callbacks of this handler.'),
  linkError: uncheckedList(maxHandlers, 'Errbacks of this handler.'),
  template: templateStepField,
});

const handlers = () => z.array(handlerSchema).max(maxHandlers).exactOptional() as unknown as ElementList;

/** Fields of an element that contain no other elements, so that each can be checked alone. */
export const elementLeaves = {
  ...stepFields,
  task: taskName()
    .exactOptional()
    .describe(
      'The name of a single task. Write it exactly as the workers registered it. Options such as `args` and ' +
        '`queue` go next to this field.',
    ),
  ...taskFields,
  retry: retrySchema
    .exactOptional()
    .describe(
      'Runs the task or element again if it fails. An element starts again from its first step, with the same ' +
        'input. If unset, a task runs again only if it was lost with its worker.',
    ),
  cache: cacheField,
  ...dataFields,
  ...waitFields,
  maxFailures: maxFailuresOfGroup,
  link: handlers().describe(
    'Callbacks, as Celery link. These tasks get the result when this element has succeeded. They do not change that result.',
  ),
  linkError: handlers().describe(
    'Errbacks, as Celery link_error. These tasks get (request, exc, traceback) when this element has failed.',
  ),
} as const;

type ElementList = z.ZodExactOptional<z.ZodType<readonly Element[]>>;

/** The recursive schema of an element, and the only definition of what a canvas can contain. */
export const elementSchema = z.strictObject({
  ...elementLeaves,
  repeat: repeatSchema
    .exactOptional()
    .describe('Runs an element again until a condition is true. It returns the result of the last pass.'),
  finally: uncheckedList(
    maxHandlers,
    'Tasks that run after each attempt of this element. They run whatever the outcome, also after a cancel. ' +
      'The steps after the element wait for them.',
  ) as unknown as z.ZodExactOptional<z.ZodType<readonly Signature[]>>,
  get chain(): ElementList {
    return z
      .array(elementSchema)
      .max(maxChainLength)
      .exactOptional()
      .describe(
        'Elements that run one after the other. Each gets the result of the one before, and the chain returns the last result. A group followed by another element is a chord: that element gets the list of results. A failure skips the rest.',
      );
  },
  get group(): ElementList {
    return z
      .array(elementSchema)
      .max(maxGroupSize)
      .exactOptional()
      .describe(
        'Elements that run in parallel. Each gets the same input, unless it waits for others with dependsOn. The group returns the list of their results, in the order written here. An empty group returns an empty list.',
      );
  },
  get chord(): z.ZodExactOptional<z.ZodType<Chord>> {
    return z
      .strictObject({
        get header(): z.ZodType<readonly Element[]> {
          return z.array(elementSchema).max(maxGroupSize).describe('Elements that run in parallel, as in a group.');
        },
        get body(): z.ZodType<Element> {
          return z
            .lazy(() => elementSchema)
            .describe(
              'The element that runs when all header elements have succeeded. It gets the list of their ' +
                'results, in header order.',
            );
        },
        maxFailures: maxFailuresSchema().describe(describeMaxFailures('header elements', 'chord')),
      })
      .exactOptional()
      .describe(
        'A group followed by a body. The body runs when the whole header has succeeded, and the chord returns the result of the body.',
      );
  },
  get map(): z.ZodExactOptional<z.ZodType<MapSpec>> {
    return mapSchema
      .exactOptional()
      .describe(
        'Runs a task or an element for every item of a list. The map returns the list of results, in the order of the items.',
      ) as never;
  },
  template: templateStepField,
});

/** Separate from the element, because the two schemas refer to each other. */
const mapSchema = z.strictObject({
  ...mapLeaves,
  get each(): z.ZodExactOptional<z.ZodType<Element>> {
    return z
      .lazy(() => elementSchema)
      .exactOptional()
      .describe(
        'An element to run for every item, such as a chain or another map. It gets the item as its input. Set ' +
          'either this or map.task.',
      );
  },
});
