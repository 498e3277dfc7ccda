// The side panel for one task of a run, including a member of a map: its state, error, arguments, timing, result and
// log. It opens from the Tasks and Timeline tabs.
import type { WorkflowTaskFields } from '#core/resources/queue-contents/workflow-task.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Ago } from '../parts/ago.tsx';
import { Facts } from '../parts/facts.tsx';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import { StateWord } from '../parts/state-mark.tsx';
import { Evidence } from './evidence.tsx';
import { Panel } from './panel.tsx';
import { argumentFacts } from './spec-view.tsx';
import { useTimeFacts } from './task-times.tsx';
import { useIsSettled } from './use-settled-run.ts';
import { itemText } from './item-text.ts';

interface TaskPanelProps {
  readonly workflow: Workflow;
  /** The task's name in the data API, such as `nightly:chain-2.map.17`. */
  readonly name: string;
  readonly closeHref: string;
}

const REFRESH_MS = 3_000;

/** Polls the task until the run's data is final. */
export function TaskPanel({ workflow, name, closeHref }: TaskPanelProps) {
  const { namespace } = workflow.metadata;
  const isOver = useIsSettled(workflow);
  const path = dataPath('workflowtasks', namespace, name);
  const { value, problem, reload } = useRemote(path, (signal) => readJson<WorkflowTaskFields>(path, signal), {
    everyMs: isOver ? undefined : REFRESH_MS,
    version: isOver,
  });
  return (
    <Panel title={value === undefined ? name : (value.name ?? value.task)} closeHref={closeHref}>
      {value !== undefined ? (
        <TaskFacts workflow={workflow} task={value} />
      ) : problem === undefined ? (
        <Loading what="the task" />
      ) : (
        <ProblemNotice
          problem={problem}
          retry={reload}
          command={`kubectl get workflowtask ${name} -n ${namespace} -o yaml`}
        />
      )}
    </Panel>
  );
}

function TaskFacts({ workflow, task }: { readonly workflow: Workflow; readonly task: WorkflowTaskFields }) {
  const times = useTimeFacts(task);
  const { state, path, member, attempt, dueAt, startedAt, finishedAt, queue, pool, worker, taskId } = task;
  return (
    <>
      <StateWord state={state} />
      {task.errorType === undefined ? null : (
        <p className="error-text">
          <strong>{task.errorType}</strong>: {task.errorMessage}
        </p>
      )}
      <Facts
        facts={[
          ['Place', path],
          ['Item', itemText(member, task.itemPath)],
          ...argumentFacts(workflow, path),
          ['Attempt', attempt + 1],
          ['Due', dueAt && <Ago time={dueAt} />],
          ['Began', startedAt && <Ago time={startedAt} />],
          ['Ended', finishedAt && <Ago time={finishedAt} />],
          ...times,
          ['Queue', queue],
          ['Pool', pool],
          ['Worker', worker],
          ['Task id', taskId],
        ]}
      />
      <Evidence
        key={taskId}
        namespace={workflow.metadata.namespace}
        {...{ taskId, worker, queue, state }}
        about={{ workflow: workflow.metadata.name, from: workflow.status?.startedAt }}
        isOpen
      />
    </>
  );
}
