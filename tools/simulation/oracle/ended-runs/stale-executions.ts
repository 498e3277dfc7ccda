// Identifies the task executions whose message was created before Redis lost data of their run. Their arguments may
// differ from the values that were computed again afterwards, which the checkers must allow.
import type { Allowed } from '../allowances.ts';
import type { EndedRun } from './ended-run.ts';
import type { Execution, SentMessage } from '../workflow-case.ts';

/**
 * The allowances for an execution whose message was created before Redis lost data, or before a second leader replaced
 * the run.
 */
export function staleExecutionAllowances(each: Execution, { workflow, losses }: EndedRun): Allowed<'P4'> {
  if (losses === 0) return {};
  const { sent, sentBeforeReplaced } = workflow;
  return {
    EarlierValues: sent.some((one) => isSameAttempt(one, each) && (one.lossesWhenMade ?? one.losses) !== losses),
    RestoredTwice: sent.some((one, at) => at < sentBeforeReplaced && isSameAttempt(one, each)),
  };
}

export function isCurrentExecution(each: Execution, ended: EndedRun): boolean {
  return !Object.values(staleExecutionAllowances(each, ended)).includes(true);
}

function isSameAttempt(one: SentMessage, other: Execution): boolean {
  const { step, member, round, attempt } = one;
  return step === other.step && member === other.member && round === other.round && attempt === other.attempt;
}

/**
 * Whether Redis lost the end of a task, and the task ended differently when it ran again. The steps that followed the
 * lost end are then no violation.
 */
export function hasOutcomeChangedAfterLoss(ended: EndedRun): boolean {
  const { executions } = ended.workflow;
  const forgotten = ended.losses === 0 ? [] : executions.filter((each) => !isCurrentExecution(each, ended));
  return forgotten.some(({ step, member, succeeded }) =>
    executions.some((other) => other.step === step && other.member === member && other.succeeded !== succeeded),
  );
}
