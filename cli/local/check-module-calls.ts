// Part of `arpeggio check --tasks`: compares the arguments of steps with the parameters of TypeScript tasks, by the
// rules with which a worker binds them.
import { errorText } from '#core/base/error-text.ts';
import type { Parameter, TaskInfo } from '#worker/tasks/task-options.ts';
import { bindArguments } from '#worker/tasks/values/bind-arguments.ts';
import type { Finding } from '../manifest/finding.ts';
import { callShapesOf, type CallShape } from '../check/call-shapes.ts';
import type { CheckResult } from '../check/check-manifests.ts';
import { manifestSteps, type ManifestStep } from '../check/manifest-steps.ts';
import { explainPrepended } from '../check/signature-mismatch.ts';

/** An errback gets `(request, exc, traceback)`. */
const ERRBACK_ARGUMENTS = 3;

/** Reports keyword arguments that would fail a task, and `args` that it would never see. */
export function checkModuleCalls(checked: CheckResult, tasks: readonly TaskInfo[]): readonly Finding[] {
  const parametersByTask = new Map(tasks.map(({ name, parameters }) => [name, parameters]));
  return manifestSteps(checked).flatMap((written) => {
    const parameters = parametersByTask.get(written.step.task);
    // The spec of a sent canvas is only for display.
    if (parameters === undefined || written.spec.celeryCanvas !== undefined) return [];
    return callShapesOf(written).flatMap((shape) => (shape.isOpen ? [] : checkCall(written, shape, parameters)));
  });
}

function checkCall(
  { step, finding }: ManifestStep,
  { front, inFront, args, keywords }: CallShape,
  parameters: readonly Parameter[],
): readonly Finding[] {
  const count = (front === 'Failure' ? ERRBACK_ARGUMENTS : inFront) + args;
  try {
    bindArguments(Array.from({ length: count }), Object.fromEntries(keywords.map((name) => [name, 0])), parameters);
  } catch (error) {
    const message = `${step.task} would fail with TypeError: ${errorText(error)}`;
    return [finding({ severity: 'error', message }, '.kwargs')];
  }
  // A function may ignore a result that it is passed. One that shows no parameters may be bound.
  const takesAll = count <= parameters.length || parameters.length === 0 || parameters.some(({ isRest }) => isRest);
  if (args === 0 || takesAll) return [];
  const message =
    `${step.task} would be called with ${count} positional arguments, and ignores all after the first ` +
    `${parameters.length}; ${explainPrepended(front)}`;
  return [finding({ severity: 'warning', message }, '.args')];
}
