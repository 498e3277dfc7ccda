// Resolves the arguments of `kubectl arpeggio logs NAME [STEP] [--failed]` to the tasks whose lines are shown, using
// the data API and the status of the Workflow.
import { decodeTaskId, run48Of } from '#core/base/task-id.ts';
import { planOf } from '#core/runs/canvas/compile.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { positionsInSpec } from '#core/runs/canvas/spec-positions.ts';
import { parseWorkflowSpec } from '#core/runs/canvas/parse-workflow-spec.ts';
import { forEachClientId } from '#core/runs/workflow/publish/client-id.ts';
import { canvasOfSpec, outlinedSpec, sealedOutlineOf } from '#io/compression/packed-canvas.ts';
import { isKubeError } from '#io/kube/kube-error.ts';
import { fieldsOf } from '../../manifest/manifest.ts';
import { isSet, type Invocation } from '../invocation.ts';
import { taskPages, type WorkflowTask } from '../runs/read-run.ts';
import { matchesStep, noSuchStep, stepTasks } from '../runs/step-tasks.ts';
import { stepOfTaskId, type TaskLogFilter } from './task-log-selector.ts';

/** The fields of a run's task that `logs` needs. */
export interface LoggedTask {
  readonly step: number;
  readonly path: string;
  readonly name?: string;
  readonly task?: string;
  readonly taskId?: string;
  readonly pool?: string;
  readonly worker?: string;
  readonly hasFailed: boolean;
}

/** The tasks whose lines are shown, and the paths that label their lines. */
export interface LogSelection {
  readonly wanted: TaskLogFilter;
  readonly tasks: readonly LoggedTask[];
  /** In a sent canvas, this returns the position of the step. */
  readonly pathOf: (taskId: string) => string | undefined;
  /** Some selected tasks may be missing: the data API did not list them all, and neither does the status. */
  readonly isPartial: boolean;
}

/** Throws `Unusable` if the run has no such step. */
export async function selectLogs(
  call: Invocation,
  workflow: Workflow,
  step: string | undefined,
): Promise<LogSelection> {
  const onlyFailed = isSet(call, 'failed');
  const { listed, isWhole } = await listedTasks(call, workflow, step);
  const known = withStatus(listed, workflow, step);
  if (step !== undefined && known.length === 0) throw await noSuchStep(call, workflow, step);
  const tasks = known.filter(({ hasFailed }) => !onlyFailed || hasFailed);
  const positionOf = positionsInSpec(workflow.spec);
  const paths = new Map(known.map((task) => [task.step, task.path]));
  const ids = tasks.flatMap(({ taskId }) => (taskId === undefined ? [] : [taskId]));
  const wanted: TaskLogFilter = {
    given: clientIdStepsOf(workflow, known),
    run: workflow.status?.run ?? run48Of(workflow.metadata.uid),
    ...(step === undefined ? {} : { steps: new Set(paths.keys()) }),
    ...(onlyFailed ? { ids: new Set(ids) } : {}),
    ...(isSet(call, 'all') ? { isAll: true } : {}),
  };
  const pathOf = (taskId: string): string | undefined => {
    const path = paths.get(stepOfTaskId(taskId, wanted) ?? -1);
    return path && (positionOf(path) ?? path);
  };
  return { wanted, tasks, pathOf, isPartial: !isWhole && !isStatusComplete(workflow, step, onlyFailed) };
}

/**
 * Maps client ids to steps. Tasks that have started report their client id themselves, which also works if the canvas
 * is too large to be in its Workflow.
 */
function clientIdStepsOf(workflow: Workflow, tasks: readonly LoggedTask[]): TaskLogFilter['given'] {
  const clientIdSteps = stepsByClientId(workflow);
  for (const { taskId, step } of tasks)
    if (taskId !== undefined && decodeTaskId(taskId) === undefined) clientIdSteps.set(taskId, step);
  return clientIdSteps.size === 0 ? undefined : clientIdSteps;
}

const failedStates: ReadonlySet<string> = new Set(['Failed', 'Lost', 'Continued']);

/** Lists tasks from the data API. After an API error, returns those that were read so far. */
async function listedTasks(
  call: Invocation,
  workflow: Workflow,
  step: string | undefined,
): Promise<{ readonly listed: readonly LoggedTask[]; readonly isWhole: boolean }> {
  const listed: LoggedTask[] = [];
  try {
    for await (const task of step === undefined ? runTasks(call, workflow) : stepTasks(call, workflow, step))
      listed.push({ ...task, hasFailed: failedStates.has(task.state) });
    return { listed, isWhole: listed.length > 0 };
  } catch (error) {
    if (!isKubeError(error)) throw error;
    return { listed, isWhole: false };
  }
}

/**
 * Yields the failed tasks first. The others are needed only for the paths that label lines, so listing stops when a
 * page ends within a map: its members share their paths, and there may be 100,000 of them.
 */
async function* runTasks(call: Invocation, workflow: Workflow): AsyncGenerator<WorkflowTask> {
  for await (const page of taskPages(call, workflow, { order: 'FailedFirst' })) {
    yield* page;
    const isPastFailed = page.some(({ state }) => !failedStates.has(state));
    if (isPastFailed && (isSet(call, 'failed') || page.at(-1)?.member !== undefined)) return;
  }
}

/**
 * Adds the tasks in the Workflow's status, which lists failures even without the data API. Each attempt appears once.
 */
function withStatus(listed: readonly LoggedTask[], { status }: Workflow, step: string | undefined): LoggedTask[] {
  const { steps = [], failures = [] } = status ?? {};
  const isSelected = (task: LoggedTask): boolean => step === undefined || matchesStep(task, step);
  const failed = failures.map((failure) => ({ ...failure, hasFailed: true })).filter(isSelected);
  const rows = steps
    .map(({ id, state, ...row }) => ({ ...row, step: id, hasFailed: failedStates.has(state) }))
    .filter(isSelected);
  const same = Map.groupBy<string, LoggedTask>([...failed, ...listed, ...rows], ({ taskId, path }) => taskId ?? path);
  return [...same.values()].flatMap((tasks) => tasks.slice(0, 1));
}

function isStatusComplete({ status = {} }: Workflow, step: string | undefined, onlyFailed: boolean): boolean {
  const { steps = [], failures = [], failed = 0, total = 0 } = status;
  return onlyFailed ? failures.length >= failed : step === undefined || steps.length >= total;
}

/**
 * Maps each task id that a Celery client chose to its step, including tasks that have not started. `kubectl arpeggio
 * logs` needs this because workers log these ids, which do not identify their run. Empty if the Workflow does not
 * contain its canvas.
 */
export function stepsByClientId({ spec, metadata }: Workflow): Map<string, number> {
  const steps = new Map<string, number>();
  const parsed = fieldsOf(spec)['celeryCanvas'] === undefined ? undefined : parseWorkflowSpec(outlinedSpec(spec));
  const plain = parsed?.ok === true ? canvasOfSpec(parsed.value) : undefined;
  const canvas = plain?.ok === true ? plain.value : sealedOutlineOf(spec);
  // A copy of the Workflow runs without the client's ids.
  if (canvas === undefined || canvas.sent?.id !== metadata.annotations?.['arpeggio.dev/celery-task-id']) return steps;
  forEachClientId(planOf(canvas), (id, { index }) => steps.set(id, index));
  return steps;
}
