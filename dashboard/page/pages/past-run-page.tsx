// The dashboard page for one ended run from the run history: its outcome, failures, step durations and cost. It works
// even if the Workflow has been deleted.
import { describeStoredRun, headingOf } from '#core/resources/workflow/run-title.ts';
import { pageHref, type RouteOf } from '../address/routes.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { RunCost } from '../cost/run-cost.tsx';
import { RelativeTime } from '../parts/relative-time.tsx';
import { Loading, ProblemNotice } from '../parts/notice.tsx';
import { StatRow } from '../parts/stat-row.tsx';
import { ObjectHeader } from '../parts/object-header.tsx';
import { ElapsedTime } from '../parts/elapsed-time.tsx';
import { Durations } from '../workflow/history/durations.tsx';
import { RunFailures } from '../workflow/failures.tsx';
import { RunImages } from '../workflow/run-images.tsx';
import type { PastRun } from '../workflow/history/past-runs.ts';
import { StepPositions } from '../workflow/step-position.tsx';
import { SignalList } from '../workflow/signals/run-signals.tsx';

export function PastRunPage({ route }: { readonly route: RouteOf<'pastRun'> }) {
  const { namespace, name } = route.parameters;
  const path = dataPath('pastworkflows', namespace, name);
  const { value, problem, reload } = useRemote(path, (signal) => readJson<PastRun>(path, signal));
  if (value === undefined)
    return problem === undefined ? (
      <Loading what={name} />
    ) : (
      <ProblemNotice problem={problem} retry={reload} command={`kubectl get pastworkflow ${name} -n ${namespace}`} />
    );
  const { workflow, state, message, done, total, failed, startedAt, finishedAt, failures = [] } = value;
  const heading = headingOf(workflow, describeStoredRun(value));
  return (
    <StepPositions spec={value.spec}>
      <section className="page" aria-labelledby="title">
        <ObjectHeader
          {...{ namespace, state }}
          name={heading ?? workflow}
          objectName={heading && workflow}
          list="Past runs"
          listHref={pageHref('pastRuns', {})}
          why={state === 'Succeeded' || failures.length > 0 ? undefined : { sentence: message }}
        >
          <a href={pageHref('workflow', { namespace, name: workflow })}>The Workflow of this name</a>
        </ObjectHeader>
        <StatRow
          figures={[
            ['Tasks', `${done} of ${total}`],
            ['Failed', failed],
            ['Ended', <RelativeTime time={finishedAt} />],
            ['Took', <ElapsedTime from={startedAt} to={finishedAt} />],
          ]}
        />
        <SignalList signals={value.signals} />
        <RunFailures
          namespace={namespace}
          failures={failures.map((failure, step) => ({ step, ...failure }))}
          count={failed}
          about={{ workflow, from: startedAt, to: finishedAt }}
        />
        <h2>How long each step took</h2>
        <Durations run={value} />
        <RunImages images={value.images} spec={value.spec} />
        <h2>What it cost</h2>
        <RunCost cost={value.cost} spec={value.spec} />
      </section>
    </StepPositions>
  );
}
