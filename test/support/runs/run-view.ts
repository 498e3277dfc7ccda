// Builds a `RunView` from a spec and the states of its tasks, so that unit tests of status and evaluation need no
// engine.
import { parseJson, type JsonText } from '#core/base/json-text.ts';
import { defaultPayloadLimits } from '#core/base/payload-limits.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import { normalise } from '#core/runs/canvas/normalise.ts';
import type { WorkflowSpec } from '#core/resources/workflow/workflow.ts';
import type { Cancelled } from '#core/runs/workflow/state/advance.ts';
import type { Plan } from '#core/runs/canvas/plan.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import type { RunView } from '#core/runs/workflow/evaluate/run-view.ts';
import { decide } from '#core/runs/workflow/decide/decide.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import { initialState } from '#core/runs/workflow/state/initial-state.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { encodeSlot, slotBytes, type Slot } from '#core/runs/workflow/state/slots.ts';

/** The state of one member of a task. A task that runs once has only member 0. */
export interface MemberState extends Partial<Slot> {
  readonly member?: number;
  readonly kept?: string;
}

export interface RunViewOptions {
  readonly cancelled?: Cancelled;
  readonly nowTicks?: number;
  readonly begunAtMs?: number;
}

const untouched: Slot = { state: 'Waiting', lost: 0, carried: false, attempt: 0, atTicks: 0 };

/**
 * Returns the evaluated view of a run whose maps have begun, and whose tasks are in the given states, keyed by task
 * name.
 */
export function aRunView(
  spec: object,
  taskStates: Readonly<Record<string, readonly MemberState[]>> = {},
  { cancelled = '', nowTicks = 0, begunAtMs = 0 }: RunViewOptions = {},
): RunView {
  const plan = planOf(normalise(parseJson(JSON.stringify(spec)) as WorkflowSpec));
  const run = { name: 'w', namespace: 'n', uid: 'u' };
  const payloadLimits = defaultPayloadLimits;
  const context = { nowTicks: 0, run48: 'aaaaaaaaaaaa', run, payloadLimits };
  const begun = decide(plan, initialState(begunAtMs), [], context).state;
  const state = { ...begun, ...withTaskStates(plan, begun, taskStates), cancelled };
  return { plan, state, evaluation: evaluate(plan, state, { nowTicks, judge: () => 'Holds' }), payloadLimits };
}

function withTaskStates(
  plan: Plan,
  begun: RunState,
  taskStates: Readonly<Record<string, readonly MemberState[]>>,
): Pick<RunState, 'slots' | 'kept'> {
  const kept = new Map<number, JsonText>();
  const slots = begun.slots.slice();
  for (const step of plan.steps) {
    for (const { member = 0, kept: text, ...slot } of step.kind === 'Task' ? (taskStates[step.task] ?? []) : []) {
      const at = slotOf(plan, begun.maps, step.index, member);
      slots.set(encodeSlot({ ...untouched, ...slot }), at * slotBytes);
      if (text !== undefined) kept.set(at, text as JsonText);
    }
  }
  return { slots, kept };
}
