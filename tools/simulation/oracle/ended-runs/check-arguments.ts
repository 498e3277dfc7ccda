// Checks invariant P4 for an ended run: every task, errback and `finally` handler got exactly the arguments that the
// reference model predicts.
import { elements, entries } from '#core/base/json-span.ts';
import { parseJson } from '#core/base/json-text.ts';
import { decodeFailure } from '#core/runs/workflow/state/failure.ts';
import { slotOf } from '#core/runs/workflow/state/layout.ts';
import { endedTaskId } from '#core/runs/workflow/publish/message.ts';
import { slotAt, type EndedRun } from './ended-run.ts';
import { keyOf, type ExpectedCall, type Reference } from '../reference/expectation.ts';
import { staleExecutionAllowances } from './stale-executions.ts';
import { earlierExecutionAllowances } from './earlier-execution-allowances.ts';
import { assertSame, Violation } from '../violation.ts';
import type { Execution } from '../workflow-case.ts';

/** Checks every execution of the last round against the recorded values. */
export function checkAllArguments(ended: EndedRun, reference: Reference): void {
  for (const each of ended.workflow.executions) {
    if (ended.findings.excuses('P4', { NewRound: each.round !== ended.stored.head.round })) continue;
    const call = reference.calls.get(keyOf(each.step, each.member));
    // A task that was in flight when Redis lost its data is sent again, even if the steps before it then end
    // differently.
    const leftovers =
      call === undefined && ended.losses > 0 ? earlierExecutionAllowances(ended, each.step, each.member) : {};
    const allowed = { ...staleExecutionAllowances(each, ended), ...leftovers };
    ended.findings.assertWith('P4', () => checkArguments(each, call, { ended, reference }), allowed);
  }
}

function checkArguments(each: Execution, call: ExpectedCall | undefined, { ended, reference }: CheckContext): void {
  if (call === undefined) throw new Violation('P5', `${each.task} ran and should not`);
  const { items = [] } = call;
  assertSame('P4', `the items of ${each.task}`, each.chunk?.items ?? [], toWireFormat(items));
  if (items.length === 0) checkOwnArguments(each, call, { ended, reference });
}

function checkOwnArguments(each: Execution, call: ExpectedCall, { ended, reference }: CheckContext): void {
  assertSame('P4', `the kwargs of ${each.task}`, each.kwargs, toWireFormat([call.kwargs])[0]);
  const step = ended.workflow.plan.steps[each.step];
  const isTold = step?.kind === 'Task' && !step.immutable;
  if (call.failed !== undefined) checkErrback(each, call, { ended, reference, isTold });
  else if (call.finallyOf !== undefined) checkFinallyOfElement(each, call);
  else if (call.isFinally && isTold) checkFinally(each, call, { ended, reference });
  else assertSame('P4', `the arguments of ${each.task}`, each.args, toWireFormat(call.args));
}

interface CheckContext {
  readonly ended: EndedRun;
  readonly reference: Reference;
}

/** A cancel that comes while the task is due changes the name of a failure, so only success is compared. */
function checkFinallyOfElement({ task, args: [outcome = ''] }: Execution, { finallyOf }: ExpectedCall): void {
  const { state } = parseJson(outcome) as { readonly state: string };
  assertSame('P4', `whether ${task} was told of a success`, state === 'Succeeded', finallyOf === 'Succeeded');
}

function checkFinally(each: Execution, call: ExpectedCall, { ended, reference }: CheckContext): void {
  const [outcome = '', ...own] = each.args;
  assertSame('P4', `the arguments of ${each.task}`, own, toWireFormat(call.args));
  const root = reference.states.get(keyOf(0, 0));
  const { cancelled } = ended.stored.head;
  const isDeadline = cancelled === 'DeadlineExceeded';
  const state =
    root === 'Succeeded'
      ? 'Succeeded'
      : isDeadline
        ? 'Failed'
        : root === 'Cancelled' || cancelled !== ''
          ? 'Cancelled'
          : 'Failed';
  const reason = isDeadline && root !== 'Succeeded' ? 'DeadlineExceeded' : state;
  const ids = reference.failed.map((key) => idOf(ended, ...(key.split('/').map(Number) as [number, number])));
  const failed = root === 'Succeeded' ? [] : ids.slice(0, 100);
  assertSame('P4', `the outcome that ${each.task} was told`, parseJson(outcome), { state, reason, failed });
}

function checkErrback(
  each: Execution,
  call: ExpectedCall,
  { ended, reference, isTold }: CheckContext & { readonly isTold: boolean },
): void {
  const at = call.failed!;
  const failedCall = reference.calls.get(keyOf(at.step, at.member));
  const { told } = each;
  const isPlain = told === undefined && isTold;
  const [, , , ...rest] = each.args;
  assertSame('P4', `the arguments of ${each.task}`, isPlain ? rest : each.args, toWireFormat(call.args));
  // An element that failed before it began has no call of its own, and a chunk is called by another task.
  if (failedCall === undefined || failedCall.items !== undefined) return;
  const { task, args, kwargs } = failedCall;
  const check = (): void => {
    if (isPlain) checkRequest(each, failedCall, ended);
    else if (told !== undefined)
      assertSame('P4', `what ${each.task} was told`, told, {
        task,
        args: toWireFormat(args),
        kwargs: toWireFormat([kwargs])[0],
      });
  };
  // The input of the failed task may be lost, and is then left out. An attempt that was sent again may have failed in
  // another way.
  ended.findings.assertWith('P4', check, { FailureForgotten: ended.losses > 0 });
}

/** Checks the request and the exception of the failed task, as an errback gets them in Arpeggio's worker. */
function checkRequest({ task, args: [request = '', exc] }: Execution, failed: ExpectedCall, ended: EndedRun): void {
  const { step, member } = failed;
  const kept = ended.stored.kept.get(slotOf(ended.workflow.plan, ended.stored.maps, step, member));
  if (kept !== undefined)
    assertSame('P4', `the exception that ${task} was told`, exc, toWireFormat([decodeFailure(kept).exc])[0]);
  const fields = entries(request)!;
  assertSame('P4', `the task that ${task} was told`, fields.get('task'), `"${failed.task}"`);
  assertSame('P4', `the id that ${task} was told`, fields.get('id'), `"${idOf(ended, step, member)}"`);
  assertSame('P4', `the args that ${task} was told`, elements(fields.get('args') ?? ''), toWireFormat(failed.args));
}

function idOf(ended: EndedRun, step: number, member: number): string {
  const { run, stored } = ended;
  const { round, roundsAt } = stored.head;
  return endedTaskId({ ...run, round, roundsAt }, { step, member }, slotAt(ended, step, member)!);
}

/** Escapes non-ASCII characters, as Python does in a message. Numbers and spaces stay unchanged. */
export function toWireFormat(texts: readonly string[]): readonly string[] {
  const escaped = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return texts.map((text) => text.replace(/[\u0080-\uffff]/g, escaped));
}
