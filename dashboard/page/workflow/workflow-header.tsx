// The header of a run's page: its name, action buttons, state, progress and timing, and what it is doing or waiting
// for.
import { isCanvasRun } from '#core/resources/queue-contents/is-canvas-run.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { describeRun, headingOf } from '#core/resources/workflow/run-title.ts';
import { isRunBlocked } from '#core/reports/why/runs/cause-in-status.ts';
import { whyInterrupted } from '#core/reports/why/runs/interruptions.ts';
import { whyWorkflow } from '#core/reports/why/runs/why-workflow.ts';
import type { WorkflowRow } from '../../messages.ts';
import { ActionButtons } from '../actions/action-buttons.tsx';
import { workflowActions } from '../actions/workflow-actions.ts';
import { pageHref } from '../address/routes.ts';
import { lists } from '../connection/live-lists.ts';
import { useObservable } from '../connection/observable.ts';
import { useMayChange } from '../connection/session.ts';
import { Diagnosis } from '../parts/diagnosis.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { ProgressBar } from '../parts/progress-bar.tsx';
import { formatProgress } from '../text/counts.ts';
import { StateLabel } from '../parts/state-icon.tsx';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { diagnosisContextIn } from '../rows/queue-pool-health.ts';
import { hasEnded, displayStateOf, stateStyleOf } from '../text/state-styles.ts';
import { failedAndCancelledOf } from './graph/element-statuses.ts';
import { ReleaseWarnings } from './run-images.tsx';
import { ExpectedEnd } from './history/expected-end.tsx';

interface WorkflowHeaderProps {
  readonly workflow: Workflow;
  readonly row: WorkflowRow | undefined;
}

export function WorkflowHeader({ workflow, row }: WorkflowHeaderProps) {
  const { metadata, status = {} } = workflow;
  const counts = countsOf(status);
  const heading = headingOf(metadata.name, describeRun(workflow));
  const mayChange = useMayChange(isCanvasRun(workflow) ? 'canvasRuns' : 'workflows', metadata.namespace);
  return (
    <header className="run-head">
      <div className="title-row">
        <div>
          <p className="crumbs">
            <a href={pageHref('workflows', {})}>Workflows</a> / {metadata.namespace}
            {heading === undefined ? null : ` / ${metadata.name}`}
            {isCanvasRun(workflow) ? ' · stored in Redis, without a Workflow object' : null}
          </p>
          <h1 id="title">{heading ?? metadata.name}</h1>
        </div>
        {mayChange ? <ActionButtons actions={workflowActions(workflow)} /> : null}
      </div>
      <RunSummaryLine workflow={workflow} expectedEnd={row?.expectedEnd} isHeldUp={row?.isHeldUp} />
      <ProgressBar {...counts} cancelled={countListedCancelled(status)} />
      <RunDiagnosis workflow={workflow} />
      <ReleaseWarnings status={status} />
    </header>
  );
}

interface RunSummaryLineProps {
  readonly workflow: Workflow;
  readonly expectedEnd: string | undefined;
  readonly isHeldUp: boolean | undefined;
}

function RunSummaryLine({ workflow: { metadata, status = {} }, expectedEnd, isHeldUp }: RunSummaryLineProps) {
  const state = status.state ?? 'Pending';
  const isEnded = hasEnded(state);
  return (
    <p className="run-facts">
      <StateLabel state={displayStateOf({ state, isHeldUp })} />
      <span>
        {formatProgress(countsOf(status))}
        {status.cached === undefined ? null : `, ${status.cached.toLocaleString('en')} cached`}
      </span>
      <span>
        started <RelativeTime time={status.startedAt ?? metadata.creationTimestamp} />
      </span>
      <span>
        {isEnded ? 'took' : 'for'} <ElapsedTime from={status.startedAt} to={status.finishedAt} />
      </span>
      {expectedEnd === undefined || isEnded ? null : <ExpectedEnd time={expectedEnd} />}
    </p>
  );
}

/**
 * A lower bound on the number of cancelled tasks. Status lists at most a hundred steps, and does not count individual
 * tasks in the `each` of a map.
 */
function countListedCancelled({ steps = [] }: WorkflowStatus): number {
  const tasks = steps.filter(({ task }) => task !== undefined);
  return tasks.reduce((sum, row) => sum + failedAndCancelledOf(row).cancelled, 0);
}

function countsOf({ done = 0, total = 0, running = 0, failed = 0 }: WorkflowStatus) {
  return { done, total, running, failed };
}

/**
 * The box at the top of a run's page that says what the run is doing or waiting for, with a command that helps if it is
 * blocked.
 */
function RunDiagnosis({ workflow }: { readonly workflow: Workflow }) {
  const { status = {}, metadata } = workflow;
  const state = status.state ?? 'Pending';
  const liveLists = useObservable(lists);
  const around = diagnosisContextIn(metadata.namespace, liveLists);
  const why = isOutcomeShown(status) ? whyInterrupted(workflow, around) : whyWorkflow(workflow, around);
  if (why === undefined) return null;
  const tone = why.cause !== undefined || isRunBlocked(status) ? 'held' : stateStyleOf(state).tone;
  return (
    <div className={`why why-${tone}`}>
      <Diagnosis why={why} />
    </div>
  );
}

/** The page lists the failures below, in more detail than a sentence has. */
function isOutcomeShown({ state = 'Pending', failures = [] }: NonNullable<Workflow['status']>): boolean {
  return state === 'Succeeded' || (hasEnded(state) && failures.length > 0);
}
