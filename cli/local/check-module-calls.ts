// Part of `arpeggio check --tasks`: compares the arguments of steps with the parameters of TypeScript tasks, by the
// rules with which a worker binds them.
import { errorText } from '#core/base/error-text.ts';
import { itemIn } from '#worker/tasks/calls/batch-results.ts';
import type { TaskInfo } from '#worker/tasks/task-options.ts';
import { bindArguments } from '#worker/tasks/values/bind-arguments.ts';
import type { Finding } from '../manifest/finding.ts';
import { callShapesOf, type CallShape } from '../check/call-shapes.ts';
import type { CheckResult } from '../check/check-manifests.ts';
import { manifestSteps, type ManifestStep } from '../check/manifest-steps.ts';
import { explainPrepended } from '../check/signature-mismatch.ts';

/** An errback gets `(request, exc, traceback)`. */
const ERRBACK_ARGUMENTS = 3;

/** Reports arguments that would fail a task with TypeError. */
export function checkModuleCalls(checked: CheckResult, tasks: readonly TaskInfo[]): readonly Finding[] {
  const byName = new Map(tasks.map((info) => [info.name, info]));
  return manifestSteps(checked).flatMap((written) => {
    const info = byName.get(written.step.task);
    // The spec of a sent canvas is only for display.
    if (info?.parameters === undefined || written.spec.celeryCanvas !== undefined) return [];
    return callShapesOf(written).flatMap((shape) => (shape.isOpen ? [] : checkCall(written, shape, info)));
  });
}

function checkCall(
  { step, finding }: ManifestStep,
  { front, inFront, args, keywords }: CallShape,
  { parameters = [], maxArguments = Infinity, batching }: TaskInfo,
): readonly Finding[] {
  const count = (front === 'Failure' ? ERRBACK_ARGUMENTS : inFront) + args;
  try {
    const named = Object.fromEntries(keywords.map((name) => [name, 0]));
    const bound = bindArguments(Array.from({ length: count }), named, parameters);
    if (batching !== undefined) itemIn(bound, 0, step.task);
  } catch (error) {
    const message = `${step.task} would fail with TypeError: ${errorText(error)}`;
    return [finding({ severity: 'error', message }, '.kwargs')];
  }
  // The rule of `refuseSurplus`.
  if (count <= Math.max(1, maxArguments) || (front === 'Failure' && args === 0)) return [];
  const message =
    `${step.task} would fail with TypeError: it would be called with ${count} positional arguments, but takes ` +
    `${maxArguments}; ${explainPrepended(front)}`;
  return [finding({ severity: 'error', message }, args === 0 ? '' : '.args')];
}
