// Adds to the rows of a Workflow's status where each task waits, runs or ran: its TaskQueue, WorkerPool and pod.
import { truncateText } from '#core/base/truncate.ts';
import { defined } from '#core/base/defined.ts';
import { limits } from '#core/base/limits.ts';
import { plainLine } from '#core/base/plain-text.ts';
import { stepAt, itemMapOf, isLoop } from '#core/runs/canvas/plan.ts';
import type { HandlerStatus, StepStatus, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { currentSlotOf } from '#core/runs/workflow/state/passes.ts';
import { failureAt } from '../evaluate/failed-member.ts';
import { slotOf } from '../state/layout.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { isInFlight, readSlot, slotStateAt, type SlotState } from '../state/slots.ts';
import { queuedMember, slotsOfMap } from './waiting-tasks.ts';
import type { Summary } from './summary.ts';
import { hasInnerMaps, stepMemberOfSlot } from '../state/expanded-map.ts';
import type { StepMember } from '../state/expanded-map.ts';

/** The location of a task, as far as it is known. */
type TaskLocation = Pick<StepStatus, 'member' | 'queue' | 'pool' | 'worker'>;

/** The nodename of the worker that runs or ran a task, and for which attempt, by state slot. */
export type WorkersBySlot = ReadonlyMap<number, { readonly attempt: number; readonly worker: string }>;

export interface LocationSource {
  readonly view: RunView;
  readonly workers?: WorkersBySlot | undefined;
  /** Returns the TaskQueue of a state slot's task, or undefined while there is none. */
  readonly queueOf?: ((slot: number) => string | undefined) | undefined;
}

type Rows = Pick<Summary, 'steps' | 'failures' | 'notStopped' | 'handlers' | 'why'>;

/** Adds queue, pool and worker to the rows of a status. `shown` is the status that was written last. */
export function withTaskLocations(rows: Rows, source: LocationSource, shown: WorkflowStatus | undefined): Rows {
  const before = new Map(shown?.steps?.map((row) => [row.taskId, row]));
  const handlerSteps = handlerStepsByPath(source.view, rows.handlers);
  const of = ({ step, member = 0 }: Partial<StepMember> & { readonly step: number }): TaskLocation =>
    locationOf(source, { step, member });
  return {
    steps: rows.steps.map((row) => {
      // The row of an inner map covers many instances. That of the outermost map says where their tasks are.
      const { plan, state } = source.view;
      const step = stepAt(plan, row.id);
      const current = itemMapOf(plan, step) === undefined ? currentSlotOf(plan, state, row.id) : undefined;
      if (current === undefined || isLoop(step)) return row;
      const found = of({ step: row.id, member: current.member });
      // A worker reports only once that it has a task, so keep what an earlier operator wrote into the status.
      const { pool, worker } = found.worker === undefined ? (before.get(row.taskId) ?? {}) : found;
      return { ...row, ...found, ...(row.taskId === undefined ? {} : defined({ pool, worker })) };
    }),
    failures: rows.failures.map((row) => ({ ...row, ...of(row) })),
    ...defined({ why: rows.why && { ...rows.why, ...of(rows.why) } }),
    notStopped: rows.notStopped.map((row) => ({ ...row, ...of(row) })),
    handlers: rows.handlers.map((row) => {
      const step = handlerSteps.get(row.path);
      return step === undefined ? row : { ...row, ...of({ ...row, step }) };
    }),
  };
}

function handlerStepsByPath({ plan }: RunView, handlers: readonly HandlerStatus[]): ReadonlyMap<string, number> {
  if (handlers.length === 0) return new Map();
  return new Map(plan.steps.flatMap(({ role, path, index }) => (role === 'Member' ? [] : [[path, index]])));
}

function locationOf(source: LocationSource, stepMember: StepMember): TaskLocation {
  const { plan, state, evaluation } = source.view;
  const at = slotOf(plan, state.maps, stepMember.step, stepMember.member);
  const slot = readSlot(state.slots, at);
  const isActive = evaluation.states[at] === 'Active';
  const { kind } = stepAt(plan, stepMember.step);
  if (kind === 'Wait') return {};
  if (kind === 'Map') return isActive ? locationOfMap(source, at) : {};
  const wasSent = slot.state !== 'Waiting' && !withoutQueue.has(slot.state);
  return { ...queueAt(source, isActive || wasSent ? at : undefined), ...workerAt(source, stepMember, at) };
}

/** The members of a map may pass through several queues. The one in which a task is waiting is the most informative. */
function locationOfMap(source: LocationSource, map: number): TaskLocation {
  const { state } = source.view;
  const [slot = firstDueOf(source.view, map)] = queuedMember(state, map);
  return { ...queueAt(source, slot), ...lastOfMap(source, map) };
}

/**
 * Returns the first state slot of the members. With inner maps that slot may have no queue, so the first due task
 * within is used.
 */
function firstDueOf({ plan, state, evaluation }: RunView, map: number): number | undefined {
  const step = stepAt(plan, stepMemberOfSlot(state.maps, map).step);
  if (step.kind !== 'Map' || !hasInnerMaps(state.maps)) return state.maps.get(map)?.base;
  const isWithin = (index: number): boolean => index > step.index && index <= step.index + step.width;
  return evaluation.due.slots.find((at) => isWithin(stepMemberOfSlot(state.maps, at).step));
}

/**
 * Returns the worker of a map's only remaining member in flight, which users want to find. Empty while several are in
 * flight.
 */
function lastOfMap(source: LocationSource, map: number): Pick<StepStatus, 'member' | 'pool' | 'worker'> {
  const { state, evaluation } = source.view;
  let last: number | undefined;
  for (const [base, end] of slotsOfMap(state.maps, map)) {
    for (let at = base; at < end; at += 1) {
      if (evaluation.states[at] !== 'Active' || !isInFlight(slotStateAt(state.slots, at))) continue;
      if (last !== undefined) return {};
      last = at;
    }
  }
  if (last === undefined) return {};
  const stepMember = stepMemberOfSlot(state.maps, last);
  return { member: stepMember.member, ...workerAt(source, stepMember, last) };
}

/** States in which no queue is shown: the task was never sent, or it succeeded and its queue no longer matters. */
const withoutQueue: ReadonlySet<SlotState> = new Set(['Succeeded', 'PassedOver']);

function queueAt({ queueOf }: LocationSource, slot: number | undefined): Pick<TaskLocation, 'queue'> {
  return slot === undefined ? {} : defined({ queue: queueOf?.(slot) });
}

const failed: ReadonlySet<SlotState> = new Set(['Failed', 'Continued', 'Cancelled', 'Lost']);

function workerAt(
  { view, workers }: LocationSource,
  stepMember: StepMember,
  at: number,
): Pick<TaskLocation, 'pool' | 'worker'> {
  const { state, attempt } = readSlot(view.state.slots, at);
  const reported = workers?.get(at);
  const fromFailure = failed.has(state) ? failureAt(view, stepMember).worker : undefined;
  const worker = fromFailure ?? (reported?.attempt === attempt ? reported.worker : undefined);
  return worker === undefined ? {} : workerFieldsOf(worker);
}

/**
 * Matches the nodename of a Celery worker in a pod of a Deployment, whose name ends in two parts that Kubernetes
 * generates.
 */
const celeryInPod = /^celery@([-a-z0-9.]+-[bcdfghjklmnpqrstvwxz2456789]{5,10}-[bcdfghjklmnpqrstvwxz2456789]{5})$/;

/**
 * Extracts pool and pod from a nodename. Those of Arpeggio's workers are `pool@pod`, and a pod's name begins with its
 * pool's. Those of Celery name only the pod. Others are shown unchanged.
 */
export function workerFieldsOf(nodename: string): Pick<TaskLocation, 'pool' | 'worker'> {
  const name = truncateText(plainLine(nodename), limits.nodenameCharacters);
  const at = name.indexOf('@');
  const pool = name.slice(0, at);
  const pod = name.slice(at + 1);
  return at > 0 && pod.startsWith(`${pool}-`) ? { pool, worker: pod } : { worker: celeryInPod.exec(name)?.[1] ?? name };
}
