import type { EndedRun } from './ended-run.ts';
import type { Execution, Sent } from './workflow-case.ts';

/** What was made before Redis forgot something may tell of values that are forgotten and were made again. */
export function isOfThisMemory(each: Execution, { workflow, losses }: EndedRun): boolean {
  if (losses === 0) return true;
  const isLatest = (sent: Sent, at: number): boolean =>
    at >= workflow.sentBeforeReplaced && (sent.lossesWhenMade ?? sent.losses) === losses;
  return workflow.sent.every((sent, at) => !isSameAttempt(sent, each) || isLatest(sent, at));
}

function isSameAttempt(one: Sent, other: Execution): boolean {
  const { step, member, round, attempt } = one;
  return step === other.step && member === other.member && round === other.round && attempt === other.attempt;
}

/**
 * Whether Redis forgot an end, and the task ended otherwise when it ran again. What had followed on the forgotten end is
 * then no fault.
 */
export function hasTurned(ended: EndedRun): boolean {
  const { executions } = ended.workflow;
  const forgotten = ended.losses === 0 ? [] : executions.filter((each) => !isOfThisMemory(each, ended));
  return forgotten.some(({ step, member, succeeded }) =>
    executions.some((other) => other.step === step && other.member === member && other.succeeded !== succeeded),
  );
}
