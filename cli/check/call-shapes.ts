// Computes the shape of the call that a step makes: the number of positional arguments and the names of keyword
// arguments. `arpeggio check --app` compares it with the signature of the Python function.
import { elements, entries } from '#core/base/json-span.ts';
import type { Argument, MapStep, TaskStep } from '#core/runs/canvas/plan.ts';
import { mapAt } from '#core/runs/workflow/values/value.ts';
import type { ManifestStep } from './manifest-steps.ts';

/** What the engine prepends to the `args` of a step (`core/runs/workflow/publish/call.ts`). */
export type PrependedArgument =
  | 'Nothing'
  | 'Result'
  | 'Results'
  | 'Item'
  | 'Batch'
  | 'Unpacked'
  | 'Outcome'
  | 'Failure';

/** One way in which a step calls its task, without the values. */
export interface CallShape {
  readonly front: PrependedArgument;
  /** The number of prepended arguments. It is 0 for `Failure`, where the task's signature decides. */
  readonly inFront: number;
  readonly args: number;
  readonly keywords: readonly string[];
  /** The call may have more arguments, which are known only at run time. */
  readonly isOpen: boolean;
}

/** Returns several shapes for the first task of a `repeat`, and for a map that unpacks items of different lengths. */
export function callShapesOf(found: ManifestStep): readonly CallShape[] {
  const { plan, step } = found;
  if (step.input.from !== 'Pass' || step.immutable) return shapesOfInput(found);
  const first = { ...step, input: mapAt(plan, step.input.loop).input };
  return [
    ...callShapesOf({ ...found, step: first }).filter(({ front }) => front === 'Nothing' || front === 'Unpacked'),
    ...shapesOfInput(found),
  ];
}

function shapesOfInput({ plan, step, open }: ManifestStep): readonly CallShape[] {
  const map = step.input.from === 'Item' ? mapAt(plan, step.input.map) : undefined;
  const front = prependedArgumentOf(step, map);
  const base = {
    front,
    args: open.has('args') ? 0 : step.args.length,
    keywords: open.has('kwargs') ? [] : keywordsOf(step.kwargs),
    isOpen: open.has('args') || open.has('kwargs'),
  };
  if (front !== 'Unpacked') return [{ ...base, inFront: front === 'Nothing' || front === 'Failure' ? 0 : 1 }];
  const lengths = open.has('over') ? [] : lengthsOfItems(map);
  if (lengths.length === 0) return [{ ...base, inFront: 0, isOpen: true }];
  return lengths.map((inFront) => ({ ...base, inFront }));
}

function lengthsOfItems(map: MapStep | undefined): readonly number[] {
  const items = map?.over.from === 'List' ? map.over.items : [];
  return [...new Set(items.flatMap((item) => elements(item)?.length ?? []))];
}

function prependedArgumentOf(step: TaskStep, map: MapStep | undefined): PrependedArgument {
  if (step.immutable) return 'Nothing';
  if (step.role === 'Finally') return 'Outcome';
  if (step.batch !== undefined) return 'Batch';
  return map?.unpack === true ? 'Unpacked' : prependedByInput[step.input.from];
}

const prependedByInput = {
  Nothing: 'Nothing',
  Step: 'Result',
  Steps: 'Results',
  Header: 'Results',
  Item: 'Item',
  Pass: 'Result',
  Failure: 'Failure',
} as const satisfies Record<TaskStep['input']['from'], PrependedArgument>;

function keywordsOf(kwargs: Argument): readonly string[] {
  const text =
    typeof kwargs === 'string' ? kwargs : kwargs.map((part) => (typeof part === 'string' ? part : 0)).join('');
  return [...(entries(text)?.keys() ?? [])];
}
