// Builds `status.stages` of a Workflow: for each step within a map, how many of its items are in each state. The counts
// are derived from the state slots, so they hold after a restart, a retry or a data loss.
import { limits } from '#core/base/limits.ts';
import { enclosingMapsOf, isLoop, itemMapOf, stepAt, type Plan, type PlanStep } from '#core/runs/canvas/plan.ts';
import { stageCountNames, type StageCountName } from './describe-stage.ts';
import type { StageStatus } from '#core/resources/workflow/workflow-status.ts';
import type { ElementState } from '../evaluate/element-state.ts';
import type { RunView } from '../evaluate/run-view.ts';
import { forEachCurrentSlotOf } from '../state/passes.ts';
import { slotStateAt, ticksAt } from '../state/slots.ts';
import { nameOf, rowSlotOf } from './step-rows.ts';

/** Status counts `held` as queued, `scheduled` as waiting and `passedOver` as skipped. They decide only the state. */
type Tally = Record<StageCountName | 'held' | 'scheduled' | 'passedOver', number>;

const countNames: Readonly<Record<ElementState, keyof Tally>> = {
  Waiting: 'waiting',
  Active: 'running',
  Succeeded: 'succeeded',
  Failed: 'failed',
  Continued: 'failed',
  Cancelled: 'cancelled',
  PassedOver: 'passedOver',
  Skipped: 'skipped',
};

/** Reads the state slots of each listed stage once. Call it for a status, never for a pass of the engine. */
export function stageRowsOf(view: RunView): readonly StageStatus[] {
  const { plan } = view;
  const byMap = new Map<PlanStep, Tally>();
  const unexpandedOf = (map: PlanStep): Tally => byMap.getOrInsertComputed(map, () => countUnexpanded(view, map));
  return plan.steps
    .filter((step) => isStage(plan, step))
    .slice(0, limits.statusSteps)
    .map((step) => rowOf(view, step, unexpandedOf));
}

function isStage(plan: Plan, step: PlanStep): boolean {
  const isListed = step.kind === 'Task' || step.kind === 'Wait' || (step.kind === 'Map' && !isLoop(step));
  return isListed && step.role === 'Member' && itemMapOf(plan, step) !== undefined;
}

function rowOf(view: RunView, step: PlanStep, unexpandedOf: (map: PlanStep) => Tally): StageStatus {
  const tally = newTally();
  forEachCurrentSlotOf(view.plan, view.state, step, (_step, _member, at) => (tally[countNameAt(view, step, at)] += 1));
  const around = enclosingMapsOf(view.plan, step);
  // An item has no slot for a step within a loop that it has not begun.
  for (const loop of around.slice(around.findLastIndex((map) => !isLoop(map)) + 1))
    for (const name of stageCountNames) tally[name] += unexpandedOf(loop)[name];
  const expectsMore = around.some((map) => unexpandedOf(map).waiting > 0);
  const { queued, held, waiting, scheduled, skipped, passedOver } = tally;
  const counts = { ...tally, queued: queued + held, waiting: waiting + scheduled, skipped: skipped + passedOver };
  return {
    id: step.index,
    path: step.path,
    ...nameOf(step),
    ...(step.kind === 'Task' ? { task: step.task } : {}),
    ...(step.kind === 'Wait' ? { signal: step.signal } : {}),
    state: unfinishedStateOf(step, tally, expectsMore) ?? finalStateOf(view, step, tally),
    ...Object.fromEntries(stageCountNames.flatMap((name) => (counts[name] === 0 ? [] : [[name, counts[name]]]))),
  };
}

function newTally(): Tally {
  const ended = { succeeded: 0, failed: 0, cancelled: 0, skipped: 0, passedOver: 0 };
  return { ...ended, running: 0, queued: 0, waiting: 0, held: 0, scheduled: 0 };
}

/** Counts the instances of a map or loop that have no members: those that may still get some, and those that never will. */
function countUnexpanded({ plan, state, evaluation }: RunView, map: PlanStep): Tally {
  const tally = newTally();
  forEachCurrentSlotOf(plan, state, map, (_step, _member, at) => {
    if (state.maps.has(at)) return;
    const name = countNames[evaluation.states[at] ?? 'Waiting'];
    tally[name === 'running' || name === 'waiting' ? 'waiting' : 'skipped'] += 1;
  });
  return tally;
}

function countNameAt({ state, evaluation }: RunView, { kind }: PlanStep, at: number): keyof Tally {
  const elementState = evaluation.states[at] ?? 'Waiting';
  if (elementState !== 'Active' || kind === 'Map') return countNames[elementState];
  if (kind === 'Wait') return 'scheduled';
  const slotState = slotStateAt(state.slots, at);
  if (slotState === 'Waiting') return 'held';
  if (slotState === 'Published') return 'queued';
  if (slotState !== 'Scheduled') return 'running';
  // A task stays Scheduled after its time has come, until it is sent.
  return ticksAt(state.slots, at) >= (evaluation.nextDueTicks ?? Infinity) ? 'scheduled' : 'held';
}

/** Undefined if the stage has ended for all its items, and will get no more. */
function unfinishedStateOf({ kind }: PlanStep, tally: Tally, expectsMore: boolean): string | undefined {
  const { succeeded, failed, running, queued, held, scheduled, waiting } = tally;
  if (running + queued + held + scheduled + waiting === 0 && !expectsMore) return undefined;
  if (kind === 'Wait' && scheduled > 0) return 'WaitingForSignal';
  const states = { Running: succeeded + failed + running, Queued: queued, Held: held, Scheduled: scheduled };
  return Object.entries(states).find(([, count]) => count > 0)?.[0] ?? 'Waiting';
}

/** Like its map, a stage succeeds despite the failures that are tolerated, unless it has no success. */
function finalStateOf(view: RunView, step: PlanStep, { succeeded, failed, cancelled, passedOver }: Tally): string {
  if (failed > 0 && !toleratesFailures(view, step)) return 'Failed';
  if (cancelled > 0) return 'Cancelled';
  if (succeeded > 0) return 'Succeeded';
  if (failed > 0) return 'Continued';
  return passedOver > 0 ? 'PassedOver' : 'Skipped';
}

function toleratesFailures(view: RunView, step: PlanStep): boolean {
  const { plan } = view;
  let mayFail = false;
  let element = step;
  for (; itemMapOf(plan, element) !== undefined; element = stepAt(plan, element.parent))
    mayFail ||= element.onFailure === 'Continue';
  const ofOutermostMap = view.evaluation.states[rowSlotOf(view, element.index)] ?? 'Waiting';
  return mayFail && countNames[ofOutermostMap] !== 'failed';
}
