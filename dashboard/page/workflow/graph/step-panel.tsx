// The side panel for the step that is selected in a run's graph: its state, settings, arguments and timing, and for a
// task its result and log.
import type { GraphElement } from '#core/canvas/graph-element.ts';
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { describeCacheUse } from '#core/cache/describe-cache-use.ts';
import { RelativeTime } from '../../parts/relative-time.tsx';
import { DetailList, type Detail } from '../../parts/detail-list.tsx';
import { StateLabel } from '../../parts/state-icon.tsx';
import { SidePanel } from '../side-panel.tsx';
import { useStepTask } from '../tasks/run-tasks.ts';
import { argumentDetails } from '../spec-view.tsx';
import type { ElementStatus } from './element-statuses.ts';
import { StepOutput } from './step-output.tsx';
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
  const times = useTimingDetails(
    useStepTask(kind === 'task' ? { namespace, workflow: run, path } : undefined, useIsRunFinal(workflow)),
  );
  return (
    <SidePanel title={name ?? label} closeHref={closeHref}>
      <StateLabel state={standing?.state ?? 'Waiting'} />
      <DetailList facts={[...detailsOf(element, row), ...argumentDetails(workflow, path), ...times]} />
      {kind === 'task' ? <StepOutput {...{ namespace, workflow: run, path, row }} /> : null}
    </SidePanel>
  );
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
