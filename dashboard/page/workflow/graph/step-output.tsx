// Shows the result or traceback and the log of a step's latest attempt, in the side panel of a run's graph.
import type { StepStatus } from '#core/resources/workflow/workflow-status.ts';
import { AttemptOutput } from '../logs/attempt-output.tsx';
import { useRunTasks } from '../tasks/run-tasks.ts';

interface StepRef {
  readonly namespace: string;
  readonly workflow: string;
  readonly path: string;
}

/** Uses the task id from status if there is one. Status has it for at most a hundred steps, and never for a handler. */
export function StepOutput({ row, ...step }: StepRef & { readonly row: StepStatus | undefined }) {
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
  const { value, problem } = useRunTasks({ namespace, workflow, path, isFailedFirst: true, limit: 2 }, undefined);
  if (value === undefined) return <p className="faint">{problem?.message ?? 'Looking for its task…'}</p>;
  const [task, ...others] = value.tasks;
  if (others.length > 0)
    return <p className="faint">This step runs once for each item of a map. The Tasks tab lists them all.</p>;
  return (
    <AttemptOutput
      key={task?.taskId}
      namespace={namespace}
      taskId={task?.taskId}
      worker={task?.worker}
      queue={task?.queue}
      state={task?.state}
      about={{ workflow }}
      isOpen
    />
  );
}
