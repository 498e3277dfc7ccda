// Compares an ended run with the reference model. The outcome of each task is taken from the stored run, and must match
// one of its executions. The model predicts everything else: which tasks were called, with which arguments, how often,
// in which order, and the result.
import type { JsonText } from '#core/base/json-text.ts';
import type { Evaluation } from '#core/runs/workflow/evaluate/evaluation.ts';
import { mapInstanceAt } from '#core/runs/workflow/state/map-instance.ts';
import { decodeFailure } from '#core/runs/workflow/state/failure.ts';
import { hasAborted } from '#core/runs/workflow/state/aborted.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { isInFlight, type Slot } from '#core/runs/workflow/state/slots.ts';
import { ResultLost } from '#core/runs/workflow/state/value-errors.ts';
import { valueOf } from '#core/runs/workflow/values/value.ts';
import { evaluationOf, slotAt, stateOf, type EndedRun } from './ended-run.ts';
import { keyOf, unknownEnd, type RecordedEnd, type Reference } from '../reference/expectation.ts';
import { earlierExecutionAllowances } from './earlier-execution-allowances.ts';
import { checkAllArguments } from './check-arguments.ts';
import { checkBatches } from '../runs/check-element-limits.ts';
import { checkCalls, checkOrder } from './check-calls.ts';
import { checkQueues } from './check-queues.ts';
import { checkTimes } from './check-times.ts';
import { referenceOf } from '../reference/reference-model.ts';
import { assertSame, Violation } from '../violation.ts';
import type { Execution, WorkflowCase } from '../workflow-case.ts';
import { executionsOfHit, isHit, checkCache, sortedChunks } from './check-cache.ts';
import { hasBegun } from '#core/runs/workflow/state/has-begun.ts';

/** Runs all checks of an ended run, and returns the state that its status must show. */
export function checkRun(ended: EndedRun): string {
  const { workflow, stored } = ended;
  const isCancelled = stored.head.cancelled !== '';
  const evaluation = evaluationOf(ended);
  assertSame('P1', 'the stage', evaluation.stage, 'Ended');
  const reference = referenceOf(workflow.canvas, {
    endOf: (step, member, isNever) => recordedEnd(ended, { step, member }, isNever),
    isCancelled,
    hasMembers: (step, member) => mapInstanceAt(workflow.plan, stored.maps, { step, member }) !== undefined,
    chunksOf: (step, member) => sortedChunks(ended, step, member),
    hasGivenUp: (step, member) => hasAborted(stored.slots, slotOf(workflow.plan, stored.maps, step, member)),
    hasBegun: (step, member) => hasBegun(workflow.plan, stateOf(stored), step, member),
  });
  checkStates(ended, evaluation, reference);
  checkCalls(ended, reference);
  checkOrder(ended, reference);
  checkBatches(ended, reference);
  checkCache(ended, reference);
  checkQueues(ended);
  checkTimes(ended, reference);
  checkAllArguments(ended, reference);
  const value = evaluation.states[0] === 'Succeeded' ? valueOfRun(ended) : undefined;
  if (value !== 'Lost') assertSame('P4', 'the value of the run', value, reference.value);
  return expectedStatusState(stored, reference.states.get(keyOf(0, 0)));
}

/**
 * Returns `Lost` if Redis has lost a result of a cancelled run. It is not computed again, and the run has still ended.
 */
function valueOfRun({ workflow, stored, losses, findings }: EndedRun): JsonText | 'Lost' {
  try {
    return valueOf(workflow.plan, stateOf(stored), { step: 0, member: 0 });
  } catch (error) {
    const isLost = error instanceof ResultLost && losses > 0 && stored.head.cancelled !== '';
    if (findings.excuses('P4', { ResultGoneAfterCancel: isLost })) return 'Lost';
    throw error;
  }
}

/** The state that the status must show, given the state of the run's root. */
export function expectedStatusState(stored: EndedRun['stored'], root: string | undefined): string {
  if (root === 'Succeeded') return 'Succeeded';
  if (stored.head.cancelled !== '') return stored.head.cancelled;
  return root === 'Cancelled' ? 'Cancelled' : 'Failed';
}

/** The exceptions of a task whose message, worker or result is lost. */
const lostExceptionTypes = ['WorkerLost', 'NoResult', 'ResultLost'];

/** Faults after which the result of a task may never arrive, although it ran. */
const attemptLossFaults =
  /^(WorkerDies|WorkerHangs|WorkerThoughtDead|MessageVanishes|ResultVanishes|Redis|RequestLost|AnswerLost|Slow)/;

/** What the stored run says about a member, and its actual executions. */
interface RecordedMember {
  readonly name: string;
  readonly slot: Slot;
  readonly kept: JsonText | undefined;
  readonly bodies: readonly Execution[];
  /** The failures that the engine may record by itself. */
  readonly engines: readonly string[] | 'Any';
  /** Whether such a fault occurred between the last message of the task and its end. */
  readonly mayBeLost: () => boolean;
  readonly ended: EndedRun;
}

function recordedEnd(
  ended: EndedRun,
  { step, member }: { readonly step: number; readonly member: number },
  isNever: boolean,
): RecordedEnd {
  const { workflow, stored } = ended;
  const slot = slotAt(ended, step, member);
  if (slot === undefined) return unknownEnd;
  const { path, kind } = workflow.plan.steps[step]!;
  if (kind === 'Wait' || kind === 'LoopTest') return endWithoutTask(slot);
  const at = slotOf(workflow.plan, stored.maps, step, member);
  const sentAtMs = (): number =>
    workflow.sent.findLast((each) => each.step === step && each.member === member)?.atMs ?? 0;
  return endOf({
    name: `${path}${member > 0 ? ` of item ${member}` : ''}`,
    slot,
    kept: stored.kept.get(at) as JsonText | undefined,
    bodies: executionsOf(ended, { step, member }),
    engines: kind === 'Task' ? engineFailuresOf(workflow, step, isNever) : 'Any',
    mayBeLost: () =>
      ended.aftermath.overlaps(
        attemptLossFaults,
        sentAtMs(),
        stored.head.round > 0 ? undefined : workflow.endedAtMs.get(at),
      ),
    ended,
  });
}

function endWithoutTask({ state }: Slot): RecordedEnd {
  if (state !== 'Waiting' && state !== 'Scheduled') return { state: state as RecordedEnd['state'], text: '' };
  return { state: 'Open', text: '', wasTried: state === 'Scheduled' };
}

/** A task with `cache` may have a result from any Workflow. `check-cache.ts` checks that in detail. */
function executionsOf(
  ended: EndedRun,
  { step, member }: { readonly step: number; readonly member: number },
): readonly Execution[] {
  if (isHit(ended, { step, member })) return executionsOfHit(ended, { step, member });
  return ended.workflow.executions.filter((each) => each.step === step && each.member === member);
}

/** The failures that the engine itself may record for a task, even if nothing was lost. */
function engineFailuresOf({ elements: all }: WorkflowCase, step: number, isNever: boolean): readonly string[] {
  const element = all[step];
  if (element?.kind !== 'task') return [];
  if (isNever) return ['NotAList'];
  const { waitLimitMs, expires, timeLimitMs, batched = 'Whole' } = element;
  return [
    ...(batched === 'Whole' ? [] : ['BatchMismatch']),
    ...(waitLimitMs === undefined ? [] : ['WaitLimitExceeded']),
    ...(expires === undefined ? [] : ['Expired']),
    ...(timeLimitMs === undefined ? [] : ['TimeLimitExceeded']),
  ];
}

function endOf(recorded: RecordedMember): RecordedEnd {
  const { name, slot } = recorded;
  const { state } = slot;
  if (state === 'Succeeded') return { state, text: successText(recorded) };
  if (state === 'Failed' || state === 'Continued' || state === 'Lost') return { state, text: failureText(recorded) };
  if (state === 'PassedOver' || state === 'Cancelled') return { state, text: '' };
  if (isInFlight(state)) throw new Violation('P1', `${name} should have ended and is ${state}`);
  return { state: 'Open', text: '', wasTried: slot.attempt > 0 };
}

/** A success is accepted from any attempt. */
function successText({ name, slot, kept, bodies }: RecordedMember): string {
  const [first, ...others] = bodies.filter(({ succeeded }) => succeeded || slot.carried).map(({ text }) => text);
  if (first === undefined) throw new Violation('P2', `${name} is recorded as succeeded and never did`);
  if (kept === undefined || kept === first || others.includes(kept)) return kept ?? first;
  throw new Violation('P4', `${name}: what is kept is no result of it: ${kept}`);
}

/** A failure counts from the newest attempt only. */
function failureText({ name, slot, kept, bodies, engines, mayBeLost, ended }: RecordedMember): string {
  const { exc } = decodeFailure(kept);
  const isOwn = bodies.some((each) => each.attempt === slot.attempt && !each.succeeded && each.text === exc);
  const isEngineFailure = (types: RecordedMember['engines']): boolean =>
    exc.includes('"exc_module":"arpeggio"') &&
    (types === 'Any' || types.some((type) => exc.includes(`"exc_type":"${type}"`)));
  const why = (): string => `${name} is recorded as ${slot.state} and never failed so: ${exc}`;
  ended.findings.assert('P2', isOwn || isEngineFailure(engines), why, {
    FailureForgotten: ended.losses > 0 && kept === undefined,
    LostAttempt: isEngineFailure(lostExceptionTypes) && (ended.losses > 0 || mayBeLost()),
  });
  return exc;
}

function checkStates(ended: EndedRun, { states }: Evaluation, reference: Reference): void {
  const { workflow, stored } = ended;
  const { plan } = workflow;
  for (const [key, count] of reference.members) {
    const [step, member] = key.split('/').map(Number) as [number, number];
    assertSame('P4', `the members of step ${key}`, mapInstanceAt(plan, stored.maps, { step, member })?.count, count);
  }
  for (const [key, expected] of [...reference.states].filter(([each]) => !reference.past.has(each))) {
    const [step, member] = key.split('/').map(Number) as [number, number];
    const { map, path } = plan.steps[step]!;
    if (map !== -1 && mapInstanceAt(plan, stored.maps, { step: map, member }) === undefined) continue;
    const is = states[slotOf(plan, stored.maps, step, member)];
    const allowed = expected === 'Skipped' ? earlierExecutionAllowances(ended, step, member) : {};
    ended.findings.assertWith(
      'P4',
      () => assertSame('P4', `the state of ${path}, item ${member},`, is, expected),
      allowed,
    );
  }
}
