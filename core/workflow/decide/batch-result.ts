// Validates the result of a task in a map with `batch`. Such a task gets a list of items, and must return a list with
// one result for each.
import type { JsonText } from '#core/base/json-text.ts';
import type { Plan, TaskStep } from '#core/canvas/plan.ts';
import { itemCount } from '#core/celery/values/list-parts.ts';
import { failedAs } from '../evaluate/element-state.ts';
import type { SlotRecord } from '../state/advance.ts';
import { encodeFailure, engineFailure } from '../state/failure.ts';
import { TextsLeft } from '../state/unfetched-texts.ts';
import type { RunState } from '../state/run-state.ts';
import { describeJsonType } from '../values/describe-json-type.ts';
import { failureOfValue } from '../values/value-failure.ts';
import { itemsOfMember, mapAt } from '../values/value.ts';
import type { Observation } from './observation.ts';

/**
 * Turns the success of a batch into a failure unless it has one result for each item. Other records are returned
 * unchanged. Returns `TextsLeft` if the items must be fetched and counted first.
 */
export function checkedBatch(
  plan: Plan,
  state: RunState,
  seen: Observation,
  record: SlotRecord,
): SlotRecord | TextsLeft {
  const step = plan.steps[seen.step];
  if (step?.kind !== 'Task' || step.batch === undefined) return record;
  if (seen.seen !== 'Succeeded' || record.slot.state !== 'Succeeded') return record;
  const items = itemsSent(plan, state, step, seen.member);
  if (items instanceof TextsLeft) return items;
  const wrong = mismatch(seen.result, items);
  if (wrong === undefined) return record;
  const message = `${step.path}: ${wrong}; with batch, the task must return a list with one result for each item, in their order`;
  const keep = encodeFailure(engineFailure('BatchMismatch', message));
  return { at: record.at, slot: { ...record.slot, state: failedAs(step) }, keep };
}

/** Returns how many items the batch was sent, or undefined if Redis has lost the list. */
function itemsSent(plan: Plan, state: RunState, step: TaskStep, member: number): number | TextsLeft | undefined {
  try {
    return itemsOfMember(plan, state, mapAt(plan, step.map), member);
  } catch (error) {
    if (error instanceof TextsLeft) return error;
    if (failureOfValue(error) === undefined) throw error;
    return undefined;
  }
}

function mismatch(result: JsonText, items: number | undefined): string | undefined {
  const results = itemCount(result);
  if (results === undefined) return `the task returned ${describeJsonType(result)} instead of a list`;
  if (items === undefined || results === items) return undefined;
  return `the task received ${items} ${items === 1 ? 'item' : 'items'} and returned a list of ${results}`;
}
