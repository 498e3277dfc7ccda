// The `kubectl arpeggio result` command: prints the return value of a run, or of one of its steps, as JSON on stdout.
import { stringifyKeepingNumbers } from '#core/base/python-json.ts';
import { isRawNumber } from '#core/base/json-text.ts';
import { plainJson } from '#core/base/plain-text.ts';
import { urlKey } from '#core/celery/values/large-value.ts';
import { exactResultOf, parsedResultOf } from '#core/resources/workflow/exact-result.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { defined } from '#core/base/defined.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import type { PositionOf } from '#core/runs/canvas/step-position.ts';
import { pluginCommand } from '#core/reports/why/suggested-commands.ts';
import { whyFinalResultIsGone } from '#core/runs/workflow/retention/final-results.ts';
import { describeFailedElement } from '#core/runs/workflow/status/failure-text.ts';
import { endedRunTtlSeconds } from '#io/runs/run-keys.ts';
import { Unusable } from '../../exit-code.ts';
import type { Invocation } from '../invocation.ts';
import { findWorkflow } from '../find-objects.ts';
import { pluginExitCodes } from '../plugin-exit-codes.ts';
import { outputFormatOf, printValue } from '../print-objects.ts';
import { isPastRun, pastRunOf } from './find-past-run.ts';
import { resultOfPastRun } from './past-run.ts';
import { hasEnded } from './follow-run.ts';
import type { WorkflowTask } from './read-run.ts';
import { matchesStep, belongsToRow, noSuchStep, stepTasks } from './step-tasks.ts';
import { readResult, readResults, type StoredResult } from './stored-result.ts';
import { unsealIfPossible } from './sealed-runs.ts';

/** Bounds the plugin's memory, because each result may have 64,000 characters. */
const maxResults = 5_000;

export async function showResult(call: Invocation): Promise<number> {
  // Rejects an invalid `-o` even if the result is a scalar, which ignores the format.
  outputFormatOf(call);
  const [name = '@latest', step] = call.words;
  if (step === undefined && call.options['pass'] !== undefined)
    throw new Unusable('--pass needs a step; name one that is inside a repeat or a retried element');
  const run = await findWorkflow(call, name).catch(pastRunOf);
  const value = isPastRun(run)
    ? await resultOfPastRun(call, run, step)
    : await (step === undefined ? resultOfRun(call, run) : resultOfStep(call, run, step));
  if (typeof value !== 'object' || value === null || isRawNumber(value) || !printValue(call, value))
    call.terminal.out(`${plainJson(stringifyKeepingNumbers(value, 2))}\n`);
  return pluginExitCodes.Succeeded;
}

async function resultOfRun(call: Invocation, run: Workflow): Promise<unknown> {
  const workflow = run.status?.result === undefined ? await unsealIfPossible(call.cluster, run) : run;
  const { metadata, status = {} } = workflow;
  const { name, namespace } = metadata;
  if (!hasEnded(workflow))
    throw new Unusable(`${name} has no result yet; kubectl arpeggio watch ${name} -n ${namespace}`);
  if (status.state !== 'Succeeded')
    throw new Unusable(
      `${name} has no result: it is ${status.state ?? ''}; kubectl arpeggio why ${name} -n ${namespace}`,
    );
  if (status.result !== undefined) return shownResult(call, workflow);
  if (status.resultTaskId === undefined)
    throw new Unusable(
      `the result of ${name} consists of the results of several tasks; name a step: kubectl arpeggio result ` +
        `${name} STEP`,
    );
  const found = await readResult(call.cluster, namespace, status.resultTaskId);
  return valueOf(status.resultTaskId, found, describeDeletedResult(workflow));
}

/** Once the state of a run has expired, its large values remain only while its final result is kept in Redis. */
async function shownResult({ cluster }: Invocation, workflow: Workflow): Promise<unknown> {
  const { metadata, status = {} } = workflow;
  const { finishedAt = '', resultTaskId = '' } = status;
  const isOld = Date.now() - Date.parse(finishedAt) > endedRunTtlSeconds * 1_000;
  if (isOld && exactResultOf(status)?.includes(urlKey) === true) {
    const { state } = await readResult(cluster, metadata.namespace, resultTaskId);
    if (state === 'Gone') throw new Unusable(describeDeletedResult(workflow));
  }
  return parsedResultOf(status);
}

function describeDeletedResult({ metadata }: Workflow): string {
  const again = `${pluginCommand('resubmit', metadata)} runs it again`;
  return `the result of ${metadata.name} is no longer stored: ${whyFinalResultIsGone}; ${again}`;
}

/** Returns all results of a step or fails, because a partial list would be mistaken for the complete one. */
async function resultOfStep(call: Invocation, workflow: Workflow, step: string): Promise<unknown> {
  const tasks = await tasksInOrder(call, workflow, step);
  const rows = rowsOf(workflow, step);
  if (tasks.length + rows.length === 0) throw await noSuchStep(call, workflow, step);
  const composite = rows.find(({ task }) => task === undefined);
  if (composite !== undefined) throw new Unusable(`${step} ${describeComposite(composite)}`);
  if (tasks.length === 0 && call.options['pass'] !== undefined)
    throw new Unusable(`${step} has no such pass; kubectl arpeggio get shows how many it has had`);
  const positionOf = positionsInSpec(workflow.spec);
  // A map has no tasks before it starts, or if it has no items.
  const absent = rows.find((row) => row.progress !== '0/0' && !tasks.some((task) => belongsToRow(task, row)));
  if (absent !== undefined) throw noResultError(absent, positionOf);
  // The result of a map is a list, even with one member.
  const isList = tasks.length !== 1 || tasks.some(({ member }) => member !== undefined);
  const ids = tasks.map((task) => (isList && task.state === 'PassedOver' ? null : resultIdOf(task, positionOf)));
  const storedIds = ids.filter((id) => id !== null);
  const stored = await readResults(call.cluster, workflow.metadata.namespace, storedIds);
  const values = ids.map((id) => (id === null ? null : valueOf(id, stored.get(id) ?? { state: 'Gone' })));
  return isList ? values : values[0];
}

/** A `repeat` whose body is one task or map has the result of that body. */
function rowsOf({ status: { steps = [] } = {} }: Workflow, step: string): readonly StepStatus[] {
  return steps
    .filter((row) => matchesStep(row, step))
    .map((row) => steps.find(({ path }) => path === `${row.path}.repeat.body`) ?? row);
}

function describeComposite({ signal, maxPasses }: StepStatus): string {
  if (signal !== undefined) return 'is a wait, and has no task with a result; name a step that receives its value';
  return `${maxPasses === undefined ? 'is a map with several steps for each item' : 'has several steps in each pass'}; name one of them`;
}

function passOf({ options: { pass } }: Invocation): { readonly pass?: string } {
  if (pass === undefined) return {};
  if (typeof pass === 'string' && /^[1-9]\d{0,4}$/.test(pass)) return { pass };
  throw new Unusable('--pass must be the number of a pass, from 1');
}

async function tasksInOrder(call: Invocation, workflow: Workflow, step: string): Promise<readonly WorkflowTask[]> {
  const tasks: WorkflowTask[] = [];
  for await (const task of stepTasks(call, workflow, step, passOf(call))) {
    tasks.push(task);
    if (tasks.length > maxResults)
      throw new Unusable(
        `${step} has more than ${maxResults} results, too many to print; name a later step, or use Celery's ` +
          'AsyncResult',
      );
  }
  return tasks.sort((a, b) => a.step - b.step || byItems(a, b));
}

function byItems(one: WorkflowTask, other: WorkflowTask): number {
  const differences = one.itemPath?.map((item, at) => item - (other.itemPath?.[at] ?? 0));
  return differences?.find((each) => each !== 0) ?? (one.member ?? 0) - (other.member ?? 0);
}

const unfinishedStates: ReadonlySet<string> = new Set([
  'Waiting',
  'Scheduled',
  'Held',
  'Queued',
  'Running',
  'Retrying',
]);

function resultIdOf(task: WorkflowTask, positionOf: PositionOf): string {
  if (task.state !== 'Succeeded' || task.taskId === undefined) throw noResultError(task, positionOf);
  return task.taskId;
}

function noResultError(
  task: Pick<WorkflowTask, 'path' | 'state' | 'member' | 'itemPath' | 'errorType' | 'errorMessage'> & {
    readonly task?: string;
  },
  positionOf: PositionOf,
): Unusable {
  const { path, state, member, itemPath, errorType, errorMessage } = task;
  const step =
    positionOf(path) === undefined
      ? path
      : describeFailedElement({ path, ...defined({ task: task.task }) }, positionOf);
  const who = member === undefined ? step : `member ${itemPath?.join('.') ?? member} of ${step}`;
  if (unfinishedStates.has(state)) return new Unusable(`${who} has no result yet: it is ${state}`);
  if (state === 'Succeeded') return new Unusable(`${who} has succeeded, but the data API does not list its tasks`);
  if (errorType === undefined) return new Unusable(`${who} has no result: it is ${state}`);
  return new Unusable(`${who} failed: ${[errorType, errorMessage].filter(Boolean).join(': ')}`);
}

function valueOf(taskId: string, found: StoredResult, ifGone?: string): unknown {
  switch (found.state) {
    case 'Found':
      return found.value;
    case 'Failed':
      throw new Unusable(`task ${taskId} failed: ${found.error}`);
    case 'Unfinished':
      throw new Unusable(`task ${taskId} has no result: its state in the result backend is ${found.stored}`);
    case 'Gone':
      throw new Unusable(
        ifGone ??
          `the result of task ${taskId} is no longer in the result backend, which keeps results for a day, and those ` +
            'of a large map with cache only if that map ends the run',
      );
    case 'TooLong':
      throw new Unusable(
        `the result of task ${taskId} has ${found.bytes} bytes, which is too long to be shown; read it with Celery's AsyncResult`,
      );
  }
}
