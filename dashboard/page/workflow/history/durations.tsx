// Compares the duration of each step of an ended run with earlier successful runs. This is the Durations tab of a
// Workflow, and a section of a past run's page.
import { typicalDurationOf } from '#core/runs/history/typical-durations.ts';
import type { PastStep } from '#core/resources/queue-contents/past-workflow.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { dataPath, readJson } from '../../connection/request.ts';
import { useRemote, useRead } from '../../connection/use-remote.ts';
import { Loaded } from '../../parts/loaded.tsx';
import { Notice, None } from '../../parts/notice.tsx';
import { formatCountOf } from '../../text/counts.ts';
import { formatTimeSpan } from '../../text/format-time.ts';
import { readEarlierRuns, type PastRun } from './past-runs.ts';
import { WrappingTaskName } from '../../parts/task-name.tsx';
import { useStepPosition } from '../step-position.tsx';

/** The Durations tab. Its data comes from the run history, which has a run only once it has ended. */
export function DurationsView({ workflow }: { readonly workflow: Workflow }) {
  const { metadata, status } = workflow;
  const path = dataPath('pastworkflows', metadata.namespace, `${metadata.name}:${runUidOf(workflow)}`);
  const key = status?.finishedAt === undefined ? undefined : `${path} ${status.finishedAt}`;
  const read = useRemote(key, (signal) => readJson<PastRun>(path, signal));
  if (key === undefined)
    return (
      <Notice title="The run has not ended yet">
        <p>
          When the run ends, its steps are compared with earlier runs. The Timeline tab shows how long they have taken
          so far.
        </p>
      </Notice>
    );
  return (
    <Loaded
      read={read}
      what="the durations"
      instead={{ Missing: <Notice title="This run is not in the run history" /> }}
    >
      {(run) => <Durations run={run} />}
    </Loaded>
  );
}

/** The table of each step's duration, next to its typical, shortest and longest duration in earlier runs. */
export function Durations({ run }: { readonly run: PastRun }) {
  const { metadata, finishedAt, steps = [] } = run;
  const key = steps.length === 0 ? undefined : `earlier ${metadata.uid} ${finishedAt}`;
  const earlier = useRead(key, (signal) => readEarlierRuns(run, signal));
  if (key === undefined) return <p className="durations faint">No step has a duration.</p>;
  const maxSeconds = Math.max(...steps.map(({ seconds }) => seconds), 0.001);
  return (
    <div className="durations">
      <table aria-label="Durations">
        <thead>
          <tr>
            {['Step', 'This run', 'Usual', 'Shortest – longest'].map((title) => (
              <th key={title} scope="col">
                {title}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {steps.map((step) => (
            <StepRow key={step.path} step={step} earlier={earlier.value ?? []} fraction={step.seconds / maxSeconds} />
          ))}
        </tbody>
      </table>
      <Loaded read={earlier} what="earlier runs" isSection>
        {({ length }) => <Baseline count={length} />}
      </Loaded>
    </div>
  );
}

function Baseline({ count }: { readonly count: number }) {
  if (count === 0) return <None>No earlier run was found that succeeded with the same steps.</None>;
  return (
    <p className="faint">{`Compared with ${formatCountOf(count, 'earlier run')} that succeeded with the same steps.`}</p>
  );
}

interface StepRowProps {
  readonly step: PastStep;
  readonly earlier: readonly PastRun[];
  /** The step's duration as a fraction of the longest step of this run. */
  readonly fraction: number;
}

function StepRow({ step, earlier, fraction }: StepRowProps) {
  const { path, name, task, members, cached, seconds } = step;
  const position = useStepPosition(path);
  const baseline = typicalDurationOf(step, earlier);
  return (
    <tr>
      <th scope="row">
        <WrappingTaskName task={name ?? task ?? position} />
        {members === undefined ? null : <span className="faint"> × {members.toLocaleString('en')}</span>}
        {cached === undefined ? null : <span className="faint"> {cached.toLocaleString('en')} cached</span>}
        <span className="bar" aria-hidden="true">
          <span className="bar-pods" style={{ width: `${100 * fraction}%` }} />
        </span>
      </th>
      <td>{renderDuration(seconds)}</td>
      <td>{baseline === undefined ? '–' : renderDuration(baseline.usual)}</td>
      <td>
        {baseline === undefined ? (
          '–'
        ) : (
          <>
            {renderDuration(baseline.shortest)} – {renderDuration(baseline.longest)}
          </>
        )}
      </td>
    </tr>
  );
}

const renderDuration = (seconds: number) => <span>{formatTimeSpan(seconds * 1_000)}</span>;
