// Converts the history record of an ended run into a PastWorkflow object of the data API, and defines its name and its
// columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import { costColumns } from '#core/reports/cost/cost-columns.ts';
import type { PastDetails, PastSummary } from '#core/runs/history/past-run.ts';
import type { CostReport } from '#core/resources/workflow/cost.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { PastWorkflowFields } from '#core/resources/queue-contents/past-workflow.ts';
import { scheduleLabel } from '#core/runs/schedules/scheduled-run.ts';
import { validLabels, type ApiObject } from './api-object.ts';
import { ageText, type Column } from './table.ts';
import { describeStoredRun } from '#core/resources/workflow/run-title.ts';

export type PastWorkflow = ApiObject<'PastWorkflow'> & PastWorkflowFields;

/** Length of the UID prefix that distinguishes runs with the same name. */
const uidPrefixLength = 8;

/** Such as `nightly:45fd7800`. Many runs may have had the same name. */
export function pastWorkflowName({ workflow, uid }: Pick<PastSummary, 'workflow' | 'uid'>): string {
  return `${workflow}:${uid.slice(0, uidPrefixLength)}`;
}

/** Parses the name of a PastWorkflow. A name without the UID prefix means the latest run with that name. */
export function parsePastWorkflowName(name: string): { readonly workflow: string; readonly uidStart: string } {
  const [workflow = '', uidStart = ''] = name.split(':');
  return { workflow, uidStart };
}

/** Builds the object for an ended run. Lists pass no `details`. */
export function showPastWorkflow(
  { uid, labels, run: _run, cost, ...summary }: PastSummary,
  namespace: string,
  details?: PastDetails,
): PastWorkflow {
  const { workflow, state, finishedAt } = summary;
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'PastWorkflow',
    metadata: {
      name: pastWorkflowName({ workflow, uid }),
      namespace,
      uid,
      creationTimestamp: summary.startedAt ?? finishedAt,
      labels: { ...labels, ...validLabels({ workflow, state }) },
    },
    // Records of formats up to 8 have the schedule only as a label.
    ...defined({ schedule: labels[scheduleLabel] }),
    ...summary,
    ...defined({ cost: details === undefined && cost ? withoutSteps(cost) : cost }),
    ...defined({ failures: details && [...details.failures], steps: details && [...details.steps] }),
    ...defined({ signals: details?.signals, resultTaskId: details?.resultTaskId }),
    ...(details?.spec === undefined ? {} : { spec: details.spec }),
  };
}

function withoutSteps({ steps: _steps, ...sums }: CostReport): CostReport {
  return sums;
}

export const pastWorkflowColumns: readonly Column<PastWorkflow>[] = [
  { name: 'State', description: 'How the run ended.', cell: ({ state }) => state },
  { name: 'Progress', description: 'Finished tasks out of all tasks.', cell: ({ done, total }) => `${done}/${total}` },
  { name: 'Failed', type: 'integer', description: 'Tasks that failed.', cell: ({ failed }) => failed },
  { name: 'Duration', description: 'Time from the start of the run to its end.', cell: ({ duration }) => duration },
  {
    name: 'Ended',
    description: 'Time since the run ended.',
    cell: ({ finishedAt }, nowMs) => ageText(finishedAt, nowMs),
  },
  ...costColumns<PastWorkflow>(({ cost }) => cost),
  {
    name: 'Queues',
    priority: 1,
    description: "The queues to which the run's tasks were sent.",
    cell: ({ queues }) => queues.join(','),
  },
  {
    name: 'Title',
    priority: 1,
    description: 'The title that the sender gave the run.',
    cell: (run) => describeStoredRun(run).title,
  },
  {
    name: 'Shape',
    priority: 1,
    description: 'The tasks of the run in their order.',
    cell: (run) => describeStoredRun(run).shape,
  },
  { name: 'Template', priority: 1, description: 'The WorkflowTemplate.', cell: ({ template }) => template },
  { name: 'Schedule', priority: 1, description: 'The CronWorkflow.', cell: ({ schedule }) => schedule },
  { name: 'Message', priority: 1, description: 'How the run ended, in a sentence.', cell: ({ message }) => message },
];
