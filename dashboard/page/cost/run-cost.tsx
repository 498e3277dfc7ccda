// Shows how much time of worker slots and GPUs a run and each of its steps used. This is the Cost tab of a Workflow,
// and the cost section of a past run.
import { useMemo } from 'react';
import { numberedElements, type GraphElement } from '#core/runs/canvas/graph-element.ts';
import { costNumbersOf } from '#core/reports/cost/run-cost.ts';
import type { CostReport, UsageReport } from '#core/resources/workflow/cost.ts';
import { runUidOf } from '#core/resources/sent-canvases/run-uid.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import { dataPath, readJson } from '../connection/request.ts';
import { useRemote } from '../connection/use-remote.ts';
import { Loaded } from '../parts/loaded.tsx';
import { tryGraphOf } from '../workflow/graph/try-graph.ts';
import type { PastRun } from '../workflow/history/past-runs.ts';
import { CostTable, gpuUseColumns, gpuUseTexts } from './cost-table.tsx';
import { StepPosition } from '../workflow/step-position.tsx';

const REFRESH_MS = 3_000;

/**
 * The Cost tab. If the run has ended and its status has no final cost, the cost is read from the run history, which
 * also covers short runs.
 */
export function CostView({ workflow }: { readonly workflow: Workflow }) {
  const { metadata, status = {} } = workflow;
  const path = dataPath('pastworkflows', metadata.namespace, `${metadata.name}:${runUidOf(workflow)}`);
  const statusCost = costNumbersOf(status.cost);
  const needsHistory = status.finishedAt !== undefined && (statusCost === undefined || status.cost?.settled !== true);
  const read = useRemote(needsHistory ? `cost ${path}` : undefined, (signal) => readJson<PastRun>(path, signal), {
    everyMs: REFRESH_MS,
  });
  const costOf = (run?: PastRun) => <RunCost cost={run?.cost ?? statusCost} spec={workflow.spec} />;
  if (needsHistory)
    return (
      <Loaded read={read} what="the cost" isSection instead={{ Missing: costOf(), Denied: costOf() }}>
        {costOf}
      </Loaded>
    );
  return (
    <>
      {costOf()}
      {status.finishedAt === undefined ? (
        <p className="faint">While the run is active, these numbers may be a few minutes old.</p>
      ) : null}
    </>
  );
}

/**
 * The cost table of a run and its steps. Without a `spec`, steps are identified by their number instead of their name
 * and path.
 */
export function RunCost({ cost, spec }: { readonly cost: CostReport | undefined; readonly spec: unknown }) {
  const elements = useMemo(() => elementsOf(spec), [spec]);
  if (cost === undefined)
    return <p className="costs faint">No cost is recorded. Only workers in WorkerPools record costs.</p>;
  const hasGpus = cost.gpuSeconds !== undefined;
  const secondsOf = ({ slotSeconds, gpuSeconds }: UsageReport) => [
    ...(hasGpus ? [gpuSeconds?.running, gpuSeconds?.idle] : []),
    ...[slotSeconds.running, slotSeconds.idle],
  ];
  const steps = (cost.steps ?? []).map((each) => ({
    key: String(each.step),
    title: <StepTitle {...each} element={elements[each.step]} />,
    seconds: secondsOf(each),
    texts: hasGpus ? gpuUseTexts(each) : [],
  }));
  return (
    <CostTable
      label="Cost"
      columns={[
        'Step',
        ...(hasGpus ? ['GPUs running', 'GPUs idle'] : []),
        'Slots running',
        'Slots idle',
        ...(hasGpus ? gpuUseColumns : []),
      ]}
      rows={[
        { key: '', title: 'The whole run', seconds: secondsOf(cost), texts: hasGpus ? gpuUseTexts() : [] },
        ...steps,
      ]}
    />
  );
}

function elementsOf(spec: unknown): readonly GraphElement[] {
  const graph = tryGraphOf(spec);
  return graph === undefined ? [] : numberedElements(graph);
}

interface StepTitleProps {
  readonly step: number;
  readonly task: string;
  readonly element: GraphElement | undefined;
}

/** Names a step as the graph does. Its path in the spec distinguishes several calls of the same task. */
function StepTitle({ step, task, element }: StepTitleProps) {
  const stepPath = element === undefined ? `step ${step}` : <StepPosition path={element.path} />;
  return (
    <>
      {element?.name ?? task} <span className="costs-place faint">{element?.name === undefined ? stepPath : task}</span>
    </>
  );
}
