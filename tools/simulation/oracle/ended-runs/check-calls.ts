// Compares the tasks that an ended run called with the reference model: the right tasks ran, each attempt had exactly
// one message, and none was sent before its prerequisites had ended (invariants P3 and P5).
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import type { Element } from '../../canvas/canvas.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import { keyOf, type ExpectedCall, type Reference } from '../reference/expectation.ts';
import { hasOutcomeChangedAfterLoss, isCurrentExecution } from './stale-executions.ts';
import { earlierExecutionAllowances } from './earlier-execution-allowances.ts';
import { Violation } from '../violation.ts';
import { isHit } from './check-cache.ts';

/** Checks that exactly the expected tasks were called, each attempt by one message. */
export function checkCalls(ended: EndedRun, reference: Reference): void {
  const { workflow, stored, findings } = ended;
  const executed = new Set(workflow.executions.map(({ step, member }) => keyOf(step, member)));
  const mayFollowForgotten = hasOutcomeChangedAfterLoss(ended);
  for (const each of workflow.executions) {
    const key = keyOf(each.step, each.member);
    const { HandlerStands, StepStands } = earlierExecutionAllowances(ended, each.step, each.member);
    findings.assert('P5', reference.calls.has(key), () => `step ${key} ran and should not`, {
      HandlerStands,
      StepStands: StepStands || (mayFollowForgotten && !isCurrentExecution(each, ended)),
      NewRound: each.round < stored.head.round,
    });
  }
  for (const call of reference.calls.values())
    checkRan(call, executed.has(keyOf(call.step, call.member)) || isHit(ended, call));
  checkSentOnce(ended);
  checkAllSent(ended, reference);
}

function checkRan({ isCertain, isNever = false, task, step, member }: ExpectedCall, hasRun: boolean): void {
  const name = `${task} (${keyOf(step, member)})`;
  if (isCertain && !hasRun) throw new Violation('P5', `${name} should have run and did not`);
  if (isNever && hasRun) throw new Violation('P5', `${name} ran with what is no list of arguments`);
}

function checkSentOnce({ workflow, findings, losses, hasOutbox }: EndedRun): void {
  const sent = new Set<string>();
  for (const { step, member, round, attempt, isAfterFault } of workflow.sent) {
    const key = `${keyOf(step, member)}.${attempt} of round ${round}`;
    const allowed = { SentAgainAfterLoss: losses > 0, SentAgainFromOutbox: hasOutbox && isAfterFault };
    findings.assert('P3', !sent.has(key), () => `attempt ${key} was sent twice`, allowed);
    sent.add(key);
  }
}

function checkAllSent(ended: EndedRun, { calls }: Reference): void {
  const { workflow, findings, losses } = ended;
  const sent = new Set(workflow.sent.map(({ step, member, attempt }) => `${keyOf(step, member)}.${attempt}`));
  for (const [key, { isCertain, step, member }] of calls) {
    const attempt = slotAt(ended, step, member)!.attempt - Number(isHit(ended, { step, member }));
    // An attempt may have exceeded its wait limit before there was capacity to send it.
    const allowed = { GivenUpUnsent: hasWaitLimit(workflow.elements[step]), SentAgainAfterLoss: losses > 0 };
    for (let i = 0; isCertain && i <= attempt; i += 1)
      findings.assert('P3', sent.has(`${key}.${i}`), () => `attempt ${key}.${i} was never sent`, allowed);
  }
}

function hasWaitLimit(element: Element | undefined): boolean {
  return element?.kind === 'task' && (element.waitLimitMs !== undefined || element.expires !== undefined);
}

/** Checks that no task was sent before the ends of all its prerequisites were recorded. */
export function checkOrder({ workflow, stored, findings }: EndedRun, reference: Reference): void {
  for (const { step, member, change } of workflow.sent) {
    const call = reference.calls.get(keyOf(step, member));
    for (const before of call?.after ?? []) {
      const { step: other, member: of, isCertain } = reference.calls.get(before)!;
      const endedAt = workflow.endedAt.get(slotOf(workflow.plan, stored.maps, other, of));
      const why = (): string => `${keyOf(step, member)} was sent before ${before} had ended`;
      findings.assert('P5', (endedAt ?? Infinity) <= change, why, {
        // The end of a task that was cancelled before it began is recorded late, or never.
        AfterCancel: !isCertain && stored.head.cancelled !== '',
        NewRound: stored.head.round > 0,
      });
    }
  }
}
