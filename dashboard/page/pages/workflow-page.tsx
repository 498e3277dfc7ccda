// The dashboard page for one Workflow or CanvasRun: what it is waiting for or why it failed, its failures, and tabs
// such as the graph and the timeline.
import type { WorkflowRow } from '../../messages.ts';
import { addressOf, type RouteOf } from '../address/routes.ts';
import { useCell } from '../connection/cell.ts';
import { lists } from '../connection/live.ts';
import type { Problem } from '../connection/problem.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import { hasEnded } from '../text/state-signs.ts';
import { readRun } from '../workflow/canvas-runs.ts';
import { Failures } from '../workflow/failures.tsx';
import { liveRun } from '../workflow/read-progress.ts';
import { RunViews } from '../workflow/run-views.tsx';
import { WorkflowHead } from '../workflow/workflow-head.tsx';

/**
 * The polling interval of a running Workflow. A change of its row in the live list also reloads it, but steps can
 * change while the row does not.
 */
const REFRESH_MS = 3_000;
/** The polling interval of a CanvasRun. It is shorter because the live list does not report changes of CanvasRuns. */
const IN_REDIS_MS = 1_500;

export function WorkflowPage({ place }: { readonly place: RouteOf<'workflow'> }) {
  const { namespace, name } = place.parameters;
  const row = useCell(lists).workflows?.find((one) => one.name === name && one.namespace === namespace);
  const mayBeInRedis = row === undefined && name.startsWith('canvas-');
  const { value, problem, reload } = useRemote(
    `run ${namespace}/${name}`,
    async (signal) => liveRun(await readRun(namespace, name, mayBeInRedis, signal), signal),
    {
      version: row,
      everyMs: refreshMsOf(row),
    },
  );
  if (value === undefined)
    return problem === undefined ? <Loading what={name} /> : <NotRead {...{ namespace, name, problem, reload }} />;
  const { workflow, lag } = value;
  const { failures = [], failed = 0, steps, state, startedAt, finishedAt } = workflow.status ?? {};
  return (
    <section className="page page-run" aria-labelledby="title">
      <WorkflowHead workflow={workflow} row={row} reload={reload} />
      {lag === undefined ? null : <p className="faint">These numbers may be some minutes old: {lag.message}</p>}
      <Failures
        namespace={namespace}
        failures={failures}
        count={failed}
        about={{ workflow: name, from: startedAt, to: finishedAt }}
        steps={steps}
        isBrief={place.query['view'] !== undefined || state === 'Succeeded'}
      />
      <RunViews place={place} workflow={workflow} />
    </section>
  );
}

function refreshMsOf(row: WorkflowRow | undefined): number | undefined {
  if (row === undefined) return IN_REDIS_MS;
  return hasEnded(row.state) ? undefined : REFRESH_MS;
}

interface NotReadProps {
  readonly namespace: string;
  readonly name: string;
  readonly problem: Problem;
  readonly reload: () => void;
}

/** Shows why the run could not be loaded. A deleted Workflow may still be among the past runs, so it links to them. */
function NotRead({ namespace, name, problem, reload }: NotReadProps) {
  return (
    <section className="page">
      <ProblemNotice
        problem={problem}
        retry={reload}
        command={`kubectl get workflows.arpeggio.dev ${name} -n ${namespace} -o yaml`}
      />
      {problem.kind === 'Missing' ? (
        <a href={addressOf('pastRun', { namespace, name })}>Look for it among the past runs</a>
      ) : null}
    </section>
  );
}
