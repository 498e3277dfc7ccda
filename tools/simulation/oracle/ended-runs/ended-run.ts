// The input of the checkers that examine a run after it has ended: the stored run, and the faults and timing of its
// simulated world.
import type { StoredRun } from '#core/runs/workflow/state/advance.ts';
import { evaluate } from '#core/runs/workflow/evaluate/evaluate.ts';
import type { Evaluation } from '#core/runs/workflow/evaluate/evaluation.ts';
import { conditionEvaluatorOf } from '#core/runs/workflow/decide/evaluate-conditions.ts';
import { memberSlotOf } from '#core/runs/workflow/state/layout.ts';
import type { RunState } from '#core/runs/workflow/state/run-state.ts';
import { readSlot, type Slot } from '#core/runs/workflow/state/slots.ts';
import type { RunKey } from '#io/runs/run-store.ts';
import type { FaultWindow } from '../../kernel/faults.ts';
import type { Aftermath } from '../aftermath.ts';
import type { Findings } from '../findings.ts';
import type { WorkflowCase } from '../workflow-case.ts';

/** The properties of a world that decide which allowances apply. */
export interface WorldConditions {
  readonly aftermath: Aftermath;
  /** Whether messages go through an outbox, where a failure may keep their sender from knowing that they arrived. */
  readonly hasOutbox: boolean;
  /** How often Redis lost data of the run before it ended. */
  readonly losses: number;
  readonly latencyMs: number;
  /** The virtual start times of the slow calls, whose replies took up to eight seconds. */
  readonly slowCallsAtMs: readonly number[];
  /** The calls without a reply. They delay later calls until they time out. */
  readonly lostCalls: readonly FaultWindow[];
  /** The virtual time at which the last TaskQueue was created. */
  readonly queuesKnownAtMs: number;
  /** All Workflows of the world. */
  readonly cases: readonly WorkflowCase[];
  readonly findings: Findings;
}

/** An ended run, as the run store has it. */
export interface EndedRun extends WorldConditions {
  readonly workflow: WorkflowCase;
  readonly run: RunKey;
  readonly stored: StoredRun;
}

export function stateOf({ slots, kept, maps, head }: StoredRun): RunState {
  const { cancelled, begunAtMs } = head;
  return { slots, kept, maps, cancelled, begunAtMs, items: new Map(), admitted: new Set() };
}

export function stageOf(workflow: WorkflowCase, stored: StoredRun): Evaluation['stage'] {
  return evaluationOf({ workflow, stored }).stage;
}

export function evaluationOf({ workflow, stored }: Pick<EndedRun, 'workflow' | 'stored'>): Evaluation {
  const state = stateOf(stored);
  const [namespace = '', name = ''] = workflow.key.split('/');
  const judge = conditionEvaluatorOf(workflow.plan, state, { name, namespace, uid: workflow.uid });
  return evaluate(workflow.plan, state, { nowTicks: Number.MAX_SAFE_INTEGER, judge });
}

/** The state slot of a member. Undefined if its map has no members. */
export function slotAt({ workflow, stored }: EndedRun, step: number, member: number): Slot | undefined {
  const at = memberSlotOf(workflow.plan, stored.maps, { step, member });
  return at === undefined ? undefined : readSlot(stored.slots, at);
}
