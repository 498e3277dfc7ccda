// Lets a Celery client start a WorkflowTemplate by name, with `send_task('arpeggio.run', ['train'], {'parameters':
// {…}})`.
import { parseJson } from '#core/base/json-text.ts';
import { msOf } from '#core/base/iso-date.ts';
import { fail, ok, type Result } from '#core/base/result.ts';
import type { TaskMessage } from '#core/celery/task-message.ts';
import { summariseProblems } from '#core/resources/validation/spec-problem.ts';
import { problemsOfCall, type TemplateCall } from '#core/resources/templates/resolve-template.ts';
import { readRunArguments } from './options/run-arguments.ts';
import { Untranslatable } from './untranslatable.ts';
import type { Fields } from './wire-signature.ts';

/** Parses such a message into the spec of a Workflow. The error is a message for the client. */
export function templateCallOf(name: string, message: TaskMessage, nowMs: number): Result<TemplateCall, string> {
  const { embed, eta, kwargsText } = message;
  if (embed.callbacks.length + embed.errbacks.length > 0)
    return fail(
      'link and link_error cannot be used when starting a WorkflowTemplate; set link and linkError in the template',
    );
  if (eta !== null && msOf(eta) > nowMs)
    return fail(
      'eta and countdown cannot be used when starting a WorkflowTemplate; make them a parameter of its first task',
    );
  try {
    const { parameters, ...run } = parseJson(kwargsText) as Fields;
    const call = {
      ...readRunArguments(run, 'parameters'),
      template: { name, parameters: parameters ?? {} },
    } as TemplateCall;
    const problems = problemsOfCall(call);
    return problems.length === 0 ? ok(call) : fail(summariseProblems(problems));
  } catch (error) {
    if (error instanceof Untranslatable) return fail(error.message);
    if (error instanceof SyntaxError)
      return fail('a parameter contains NaN or Infinity, which a Workflow cannot store');
    throw error;
  }
}
