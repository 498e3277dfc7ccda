// The side panel for the step that is selected in a run's graph: its state, settings, arguments and timing, and for a
// task its result and log.
import type { GraphElement } from '#core/runs/canvas/graph-element.ts';
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { describeCacheUse } from '#core/tasks/cache/describe-cache-use.ts';
import { imagesOfStep } from '#core/pools/releases/run-images.ts';
import { Loaded } from '../../parts/loaded.tsx';
import { RelativeTime } from '../../parts/relative-time.tsx';
import { DetailList, type Detail } from '../../parts/detail-list.tsx';
import { StateLabel } from '../../parts/state-icon.tsx';
import { AttemptOutput } from '../logs/attempt-output.tsx';
import { SidePanel } from '../side-panel.tsx';
import { imageDetail } from '../run-images.tsx';
import type { RunTask } from '../tasks/run-task.ts';
import { useStepTasks, useRunTasks } from '../tasks/run-tasks.ts';
import { argumentDetails } from '../spec-view.tsx';
import type { ElementStatus } from './element-statuses.ts';
import { useTimingDetails } from '../tasks/task-times.tsx';
import { useIsRunFinal } from '../use-is-run-final.ts';
import { StepPosition } from '../step-position.tsx';

interface StepPanelProps {
  readonly workflow: Workflow;
  readonly element: GraphElement;
  readonly standing: ElementStatus | undefined;
  readonly closeHref: string;
}

export function StepPanel({ workflow, element, standing, closeHref }: StepPanelProps) {
  const { namespace, name: run } = workflow.metadata;
  const { path, label, name, kind } = element;
  const row = standing?.row;
  const tasks = useStepTasks(taskQueryOf(workflow, element), useIsRunFinal(workflow));
  const times = useTimingDetails(tasks.find(({ member }) => member === undefined));
  const images = imagesDetailOf(workflow, row, tasks[0]);
  return (
    <SidePanel title={name ?? label} closeHref={closeHref}>
      <StateLabel state={standing?.state ?? 'Waiting'} />
      <DetailList facts={[...detailsOf(element, row), images, ...argumentDetails(workflow, path), ...times]} />
      {kind === 'task' ? <StepOutput {...{ namespace, workflow: run, path, row }} /> : null}
    </SidePanel>
  );
}

function taskQueryOf({ metadata: { namespace, name } }: Workflow, { kind, path }: GraphElement) {
  if (kind !== 'task' && kind !== 'map') return undefined;
  return { namespace, workflow: name, path: kind === 'map' ? `${path}.map` : path };
}

/** The data API knows the images sooner, and the status keeps them longer. */
function imagesDetailOf({ status }: Workflow, row: StepStatus | undefined, task: RunTask | undefined): Detail {
  return imageDetail(task?.images ?? (row && imagesOfStep(status?.images ?? [], row.id)));
}

function detailsOf(
  { path, kind, label, name, dependsOn, details }: GraphElement,
  row: StepStatus | undefined,
): readonly Detail[] {
  return [
    [kind === 'wait' ? 'Step' : 'Task', name === undefined ? undefined : label],
    ['Path', <StepPosition path={path} />],
    ['After', dependsOn?.join(', ')],
    ['Settings', details.join(', ')],
    ...(row === undefined ? [] : executionDetailsOf(row)),
  ];
}

function executionDetailsOf(row: StepStatus): readonly Detail[] {
  const { attempt, progress, heldBack, dueAt, lastError, queue, pool, worker, taskId } = row;
  return [
    ['Attempt', attempt === undefined ? undefined : attempt + 1],
    ['Progress', progress],
    ['Held back by maxParallel', heldBack?.toString()],
    ['Cache', describeCacheUse(row)],
    ['Due', dueAt === undefined ? undefined : <RelativeTime time={dueAt} />],
    ['Last error', lastError],
    ['Queue', queue],
    ['Pool', pool],
    ['Worker', worker],
    ['Task id', taskId],
  ];
}

interface StepRef {
  readonly namespace: string;
  readonly workflow: string;
  readonly path: string;
}

/**
 * Shows the result or traceback and the log of a step's latest attempt, in the side panel of a run's graph. Uses the
 * task id from status if there is one. Status has it for at most a hundred steps, and never for a handler.
 */
function StepOutput({ row, ...step }: StepRef & { readonly row: StepStatus | undefined }) {
  if (row?.taskId === undefined) return <UnlistedStepOutput {...step} />;
  return (
    <AttemptOutput
      key={row.taskId}
      namespace={step.namespace}
      taskId={row.taskId}
      worker={row.worker}
      queue={row.queue}
      state={row.state}
      about={{ workflow: step.workflow }}
      isOpen
    />
  );
}

/** Looks the task up in the data API, which knows every task of the run. */
function UnlistedStepOutput({ namespace, workflow, path }: StepRef) {
  const read = useRunTasks({ namespace, workflow, path, isFailedFirst: true, limit: 2 }, undefined);
  const [task, ...others] = read.value?.items ?? [];
  if (task === undefined && read.result?.state !== 'Complete') return <Loaded read={read} what="its task" isSection />;
  if (others.length > 0)
    return <p className="faint">This step runs once for each item of a map. The Tasks tab lists them all.</p>;
  const { taskId, worker, queue, state }: Partial<RunTask> = task ?? {};
  return <AttemptOutput key={taskId} {...{ namespace, taskId, worker, queue, state }} about={{ workflow }} isOpen />;
}
