// Prints the final report of `arpeggio run`: the result on stdout, and the outcome with failures and tracebacks on
// stderr. Also chooses the exit code.
import { plainLine, plainText, readableJson } from '#core/base/plain-text.ts';
import { parsePythonJson } from '#core/base/python-json.ts';
import type { JsonText } from '#core/base/json-text.ts';
import type { StepFailure, WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import { describeFailedElement, describeStepFailure } from '#core/runs/workflow/status/failure-text.ts';
import { userFramesOf } from '#worker/tasks/errors/user-frames.ts';
import { isTyped } from '#worker/tasks/values/typed-value.ts';
import type { CheckedWorkflow } from '../check/check-manifests.ts';
import type { Output, RunCommand } from '../parse-command.ts';
import { exitCodes, type ExitCode } from '../exit-code.ts';
import type { Terminal } from '../show/terminal.ts';
import type { LocalCost } from './local-cost.ts';
import type { LocalRun } from './local-run.ts';

export interface RunReportOptions {
  readonly command: RunCommand;
  readonly terminal: Terminal;
  readonly workflow: CheckedWorkflow;
  readonly cost: LocalCost;
  /** The exit code for the signal or timeout that cancelled the run, if one did. */
  readonly cancelledBy: ExitCode | undefined;
  /** Returns the traceback of a failed Python task. */
  readonly failureDetailsOf: (taskId: string) => string | undefined;
}

/** Prints the outcome of an ended run, and returns the exit code. */
export async function reportRunOutcome(run: LocalRun, options: RunReportOptions): Promise<ExitCode> {
  const { command, terminal, workflow, cost, cancelledBy } = options;
  const status = run.status();
  const result = await run.resultText();
  if (!command.isQuiet || result === undefined)
    await printSummary(run, status, { ...options, name: workflow.manifest.name });
  const text =
    command.output === 'failures'
      ? JSON.stringify(run.failures(), undefined, 2)
      : outputText(command.output, result, { ...status, cost: cost.statusCostOf(status.run ?? '') });
  if (text !== undefined) terminal.out(`${text}\n`);
  return result !== undefined ? exitCodes.Succeeded : (cancelledBy ?? codeOf(status));
}

function codeOf({ state }: WorkflowStatus): ExitCode {
  return state === 'Cancelled' ? exitCodes.Cancelled : exitCodes.Failed;
}

function outputText(output: Output, result: JsonText | undefined, status: WorkflowStatus): string | undefined {
  if (output === 'status') return JSON.stringify(status, undefined, 2);
  if (result === undefined) return undefined;
  return (output === 'text' ? bareText(parsePythonJson(result)) : undefined) ?? readableJson(result);
}

/**
 * Returns the value without quotes if it is a string, or a type that Celery encodes as one: a date, bytes or a decimal.
 */
function bareText(value: unknown): string | undefined {
  const text = isTyped(value) ? value.__value__ : value;
  return typeof text === 'string' ? text : undefined;
}

interface SummaryContext extends Pick<RunReportOptions, 'terminal' | 'failureDetailsOf'> {
  readonly name: string;
}

async function printSummary(run: LocalRun, status: WorkflowStatus, context: SummaryContext): Promise<void> {
  const { terminal, name } = context;
  const { failures = [], handlers = [] } = status;
  terminal.err(`${plainLine(name)}: ${formatOutcome(status, terminal)}\n`);
  // Print each distinct traceback once for each step. Map items often fail the same way, and would push everything else
  // off the screen.
  const printed = new Set<string>();
  for (const failure of failures) {
    const who = describeFailedElement(failure);
    terminal.err(
      `${terminal.style('red', plainLine(who))}${plainText(describeStepFailure(failure).slice(who.length))}\n`,
    );
    const details = await detailsOf(run, failure, context);
    const key = `${failure.path} ${details}`;
    if (details !== '' && !printed.has(key)) terminal.err(`${terminal.style('dim', plainText(details))}\n`);
    printed.add(key);
  }
  terminal.err(moreFailuresText(status));
  for (const { path, task, state: handlerState, message: handlerMessage } of handlers) {
    const how = plainText(
      `${path}: ${task} ${handlerState}${handlerMessage === undefined ? '' : `: ${handlerMessage}`}`,
    );
    if (handlerState !== 'Succeeded') terminal.err(`${how}\n`);
  }
}

/** Points to `-o failures` if the status lists only the first failures. */
function moreFailuresText({ failed = 0, failures = [] }: WorkflowStatus): string {
  return failed > failures.length ? `${failed} tasks failed in total; -o failures lists each with its items\n` : '';
}

function formatOutcome({ state = '', duration = '', conditions }: WorkflowStatus, terminal: Terminal): string {
  const colour = state === 'Succeeded' ? 'green' : 'red';
  return `${terminal.style(colour, state)} in ${duration}: ${conditions?.[0]?.message ?? ''}`;
}

/** Returns the traceback of a failure, or advice on how to fix it. Empty if there is neither. */
async function detailsOf(run: LocalRun, failure: StepFailure, { failureDetailsOf }: SummaryContext): Promise<string> {
  const { taskId } = failure;
  if (taskId === undefined) return '';
  return failureDetailsOf(taskId) ?? framesIn((await run.tracebackOf(taskId)) ?? '').join('\n');
}

/**
 * Returns the stack frames in the user's code. Causes precede the error in the traceback, but are listed after it,
 * under `caused by`.
 */
function framesIn(traceback: string): readonly string[] {
  const [own = '', ...causes] = traceback.split(/\n\n[^\n]*the following exception:\n\n/).reverse();
  const causeLines = causes.flatMap((cause) => [`  caused by ${cause.split('\n')[0] ?? ''}`, ...framesOf(cause)]);
  return [...framesOf(own), ...causeLines];
}

function framesOf(stack: string): readonly string[] {
  return userFramesOf(stack.split('\n').filter((line) => /^\s+at /.test(line)));
}
