// The side panel for the step that is selected in a run's graph: its state, settings, arguments and timing, and for a
// task its result and log.
import type { GraphElement } from '#core/canvas/graph-element.ts';
import type { StepStatus } from '#core/resources/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow.ts';
import { cacheWords } from '#core/cache/cache-words.ts';
import { Ago } from '../parts/ago.tsx';
import { Facts, type Fact } from '../parts/facts.tsx';
import { StateWord } from '../parts/state-mark.tsx';
import { Panel } from './panel.tsx';
import { useStepTask } from './run-tasks.ts';
import { argumentFacts } from './spec-view.tsx';
import type { Standing } from './standings.ts';
import { StepEvidence } from './step-evidence.tsx';
import { useTimeFacts } from './task-times.tsx';
import { useIsSettled } from './use-settled-run.ts';

interface StepPanelProps {
  readonly workflow: Workflow;
  readonly element: GraphElement;
  readonly standing: Standing | undefined;
  readonly closeHref: string;
}

export function StepPanel({ workflow, element, standing, closeHref }: StepPanelProps) {
  const { namespace, name: run } = workflow.metadata;
  const { path, label, name, kind } = element;
  const row = standing?.row;
  const times = useTimeFacts(
    useStepTask(kind === 'task' ? { namespace, workflow: run, path } : undefined, useIsSettled(workflow)),
  );
  return (
    <Panel title={name ?? label} closeHref={closeHref}>
      <StateWord state={standing?.state ?? 'Waiting'} />
      <Facts facts={[...factsOf(element, row), ...argumentFacts(workflow, path), ...times]} />
      {kind === 'task' ? <StepEvidence {...{ namespace, workflow: run, path, row }} /> : null}
    </Panel>
  );
}

function factsOf(
  { path, label, name, dependsOn, details }: GraphElement,
  row: StepStatus | undefined,
): readonly Fact[] {
  return [
    ['Task', name === undefined ? undefined : label],
    ['Place', path],
    ['After', dependsOn?.join(', ')],
    ['Settings', details.join(', ')],
    ...(row === undefined ? [] : courseOf(row)),
  ];
}

function courseOf(row: StepStatus): readonly Fact[] {
  const { attempt, progress, heldBack, dueAt, lastError, queue, pool, worker, taskId } = row;
  return [
    ['Attempt', attempt === undefined ? undefined : attempt + 1],
    ['Progress', progress],
    ['Held back by maxParallel', heldBack?.toString()],
    ['Cache', cacheWords(row)],
    ['Due', dueAt === undefined ? undefined : <Ago time={dueAt} />],
    ['Last error', lastError],
    ['Queue', queue],
    ['Pool', pool],
    ['Worker', worker],
    ['Task id', taskId],
  ];
}
