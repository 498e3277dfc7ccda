// Evaluates the CEL `when` conditions of a run's elements against the results and states of the steps that ended before
// them.
import type { JsonText } from '#core/base/json-text.ts';
import { limits } from '#core/base/limits.ts';
import { evaluateCondition } from '#core/resources/expressions/condition.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import { hasBinaryStep } from '#core/runs/canvas/read-values.ts';
import { replaceInlineValues } from '#core/celery/values/inline-value.ts';
import { hasListParts, hasReference, replaceReferences, storedReferences } from '#core/celery/values/large-value.ts';
import { omittedText } from '#core/celery/values/preview.ts';
import type { ElementState } from '#core/runs/workflow/evaluate/element-state.ts';
import { referredAt } from '#core/runs/workflow/state/passes.ts';
import { isDone } from '../evaluate/element-state.ts';
import type { ConditionEvaluator, ConditionResult } from '../evaluate/evaluation.ts';
import { slotOf } from '../state/layout.ts';
import { TextsLeft } from '../state/unfetched-texts.ts';
import { missingInputOf } from '../evaluate/missing-input.ts';
import type { RunState } from '../state/run-state.ts';
import { failureOfValue } from '../values/value-failure.ts';
import { inputOf, valueOf } from '../values/value.ts';

/** The fields of the run that a condition can read. */
export interface RunFacts {
  readonly name: string;
  readonly namespace: string;
  readonly uid: string;
}

/** Returns the condition evaluator for the current state of a run. */
export function conditionEvaluatorOf(plan: Plan, state: RunState, run: RunFacts): ConditionEvaluator {
  return (step, member, states): ConditionResult => {
    const { when } = step;
    if (when === undefined) return 'Holds';
    const find = (name: string) => referredAt(plan, state, stepNamed(when.steps, name), { step: step.index, member });
    const stateOf = (name: string): ElementState => {
      const at = find(name);
      return at === undefined ? 'Skipped' : (states[slotOf(plan, state.maps, at.step, at.member)] ?? 'Waiting');
    };
    try {
      const evaluated = evaluateCondition(when.condition, {
        result: when.condition.usesResult
          ? readForCondition(plan, () => inputOf(plan, state, { step: step.index, member }))
          : undefined,
        // `Continued` only concerns what follows the step. For a condition, the step failed.
        stepState: (name) => (stateOf(name) === 'Continued' ? 'Failed' : stateOf(name)),
        stepResult: (name) => {
          const at = find(name);
          return at !== undefined && isDone(stateOf(name))
            ? readForCondition(plan, () => valueOf(plan, state, at))
            : undefined;
        },
        run,
      });
      if (!evaluated.ok) return { error: evaluated.error };
      return evaluated.value ? 'Holds' : 'Fails';
    } catch (error) {
      const missing = missingInputOf(plan, state, error);
      if (missing !== undefined) return missing;
      if (failureOfValue(error) === undefined) throw error;
      return { error: (error as Error).message };
    }
  };
}

/**
 * A placeholder for a long value that is still in the run's store or in the value store. Conditions reject a value of
 * this length without reading it, so it need not be fetched.
 */
const tooLong = ' '.repeat(limits.conditionValueBytes + 1) as JsonText;

function readForCondition(plan: Plan, value: () => JsonText | undefined): JsonText | undefined {
  try {
    const text = value();
    if (text === undefined || !hasReference(text)) return text;
    const references = storedReferences(text);
    const isLongJson = !hasBinaryStep(plan) && references.some(({ preview }) => preview === undefined);
    if (hasListParts(text) || isLongJson) return tooLong;
    const previews = replaceReferences(text, references, (_, { preview }) => preview ?? omittedText);
    return replaceInlineValues(previews, omittedText);
  } catch (error) {
    // A shorter value is fetched, because most of it may be inline values.
    if (error instanceof TextsLeft && error.length > limits.listBytes) return tooLong;
    throw error;
  }
}

function stepNamed(steps: ReadonlyMap<string, number>, name: string): number {
  const step = steps.get(name);
  if (step === undefined) throw new RangeError(`the condition has no reference to the step ${name}`);
  return step;
}
