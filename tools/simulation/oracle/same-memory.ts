import type { Allowed } from './allowances.ts';
import type { EndedRun } from './ended-run.ts';
import type { Execution, Sent } from './workflow-case.ts';

/** A message that was made before Redis lost data, or before a second leader replaced the run, may have values that were made again since. */
export function earlierMemoryOf(each: Execution, { workflow, losses }: EndedRun): Allowed<'P4'> {
  if (losses === 0) return {};
  const { sent, sentBeforeReplaced } = workflow;
  return {
    EarlierValues: sent.some((one) => isSameAttempt(one, each) && (one.lossesWhenMade ?? one.losses) !== losses),
    RestoredTwice: sent.some((one, at) => at < sentBeforeReplaced && isSameAttempt(one, each)),
  };
}

export function isOfThisMemory(each: Execution, ended: EndedRun): boolean {
  return !Object.values(earlierMemoryOf(each, ended)).includes(true);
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
