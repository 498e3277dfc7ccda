// The dashboard page for one Workflow or CanvasRun (a run without a Workflow object): what it is waiting for or why it
// failed, its failures, and tabs such as the graph and the timeline.
import type { WorkflowRow } from '../../messages.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { useObservable } from '../connection/observable.ts';
import { lists } from '../connection/live-lists.ts';
import { useNow } from '../connection/use-now.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { Notice } from '../parts/notice.tsx';
import { hasEnded } from '../text/state-styles.ts';
import { readRun } from '../workflow/canvas-runs.ts';
import { RunFailures } from '../workflow/failures.tsx';
import { readRunWithProgress, type RunWithProgress } from '../workflow/read-progress.ts';
import { RunTabs } from '../workflow/run-tabs.tsx';
import { RunSignals } from '../workflow/signals/run-signals.tsx';
import { WorkflowHeader } from '../workflow/workflow-header.tsx';
import { StepPositions } from '../workflow/step-position.tsx';
import { useUnsealedRun } from '../workflow/sealed-runs.ts';

/**
 * The polling interval of a running Workflow. A change of its row in the live list also reloads it, but steps can
 * change while the row does not.
 */
const REFRESH_MS = 3_000;
/** The polling interval of a CanvasRun. It is shorter because the live list does not report changes of CanvasRuns. */
const CANVAS_RUN_REFRESH_MS = 1_500;
/** The cost and the images of a run reach its status this long after its end, and do not change its row. */
const SETTLES_WITHIN_MS = 10_000;

export function WorkflowPage({ route }: { readonly route: RouteOf<'workflow'> }) {
  const { namespace, name } = route.parameters;
  const row = useObservable(lists).workflows?.find((one) => one.name === name && one.namespace === namespace);
  const mayBeCanvasRun = row === undefined && name.startsWith('canvas-');
  const read = useRemote(
    `run ${namespace}/${name}`,
    async (signal) => readRunWithProgress(await readRun(namespace, name, mayBeCanvasRun, signal), signal),
    {
      version: row,
      everyMs: refreshMsOf(row, useNow()),
    },
  );
  const command = `kubectl get workflows.arpeggio.dev ${name} -n ${namespace} -o yaml`;
  const gone = (
    <Notice title={`There is no run ${name} in ${namespace}`}>
      <p>
        It may have been deleted.{' '}
        <a href={pageHref('pastRun', { namespace, name: `${name}:` })}>Look for it among the past runs</a>
      </p>
    </Notice>
  );
  return (
    <Loaded read={read} what={name} command={command} instead={{ Missing: gone }}>
      {(run) => <Run {...run} {...{ route, row }} />}
    </Loaded>
  );
}

interface RunProps extends RunWithProgress {
  readonly route: RouteOf<'workflow'>;
  readonly row: WorkflowRow | undefined;
}

function Run({ route, row, workflow, lag }: RunProps) {
  const { namespace, name } = route.parameters;
  const { failures = [], failed = 0, steps, state, startedAt, finishedAt } = workflow.status ?? {};
  return (
    <StepPositions spec={workflow.spec}>
      <section className="page page-run" aria-labelledby="title">
        <WorkflowHeader workflow={workflow} row={row} />
        {lag === undefined ? null : <p className="faint">These numbers may be a few minutes old: {lag.message}</p>}
        <RunSignals workflow={workflow} />
        <RunFailures
          namespace={namespace}
          failures={failures}
          count={failed}
          about={{ workflow: name, from: startedAt, to: finishedAt }}
          steps={steps}
          isBrief={route.query['view'] !== undefined || state === 'Succeeded'}
        />
        <UnsealedRunTabs route={route} workflow={workflow} />
      </section>
    </StepPositions>
  );
}

function UnsealedRunTabs({ route, workflow }: Parameters<typeof RunTabs>[0]) {
  return <RunTabs route={route} workflow={useUnsealedRun(workflow)} />;
}

function refreshMsOf(row: WorkflowRow | undefined, nowMs: number): number | undefined {
  if (row === undefined) return CANVAS_RUN_REFRESH_MS;
  const isSettled = hasEnded(row.state) && !(nowMs - Date.parse(row.finishedAt ?? '') < SETTLES_WITHIN_MS);
  return isSettled ? undefined : REFRESH_MS;
}
