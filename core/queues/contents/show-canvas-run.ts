// Builds the CanvasRun objects of the data API, which show the runs of sent canvases that have no Workflow object, and
// defines their columns in `kubectl get`.
import { defined } from '#core/base/defined.ts';
import { costColumns } from '#core/reports/cost/cost-columns.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Workflow } from '#core/resources/workflow/workflow.ts';
import type { ApiObject } from './api-object.ts';
import { ageText, type Column } from './table.ts';
import { describeRun } from '#core/resources/workflow/run-title.ts';

export interface CanvasRun extends ApiObject<'CanvasRun'> {
  readonly taskId: string;
  readonly queue: string;
  readonly spec: unknown;
  readonly status?: WorkflowStatus;
}

/** Converts the stored form of a CanvasRun. Omits the checkpoint, which only the operator needs. */
export function showCanvasRun(
  { metadata, spec, status }: Workflow,
  sent: Pick<CanvasRun, 'taskId' | 'queue'> & { readonly namespace: string },
): CanvasRun {
  const { name, uid, creationTimestamp, labels = {}, annotations, generation, resourceVersion } = metadata;
  const { namespace, taskId, queue } = sent;
  const { checkpoint: _checkpoint, ...shown } = status ?? {};
  const shownMetadata = { name, namespace, uid, creationTimestamp, labels, annotations, generation, resourceVersion };
  return {
    apiVersion: dataApiGroupVersion,
    kind: 'CanvasRun',
    metadata: shownMetadata,
    taskId,
    queue,
    spec,
    ...defined({ status: status && shown }),
  };
}

/** Omits the result, which lists do not show. */
export function abridgeCanvasRun(run: CanvasRun): CanvasRun {
  if (run.status === undefined) return run;
  const { result: _result, resultJson: _exact, ...status } = run.status;
  return { ...run, status };
}

export const canvasRunColumns: readonly Column<CanvasRun>[] = [
  {
    name: 'State',
    description: 'The state of the run, with the same values as for a Workflow.',
    cell: ({ status }) => status?.blockedBy ?? status?.state ?? 'Pending',
  },
  { name: 'Progress', description: 'Finished tasks out of all tasks.', cell: ({ status }) => status?.progress },
  {
    name: 'Duration',
    description: 'Time from the start of the run to its end.',
    cell: ({ status }) => status?.duration,
  },
  {
    name: 'Age',
    description: 'Time since the operator received the canvas.',
    cell: ({ metadata }, nowMs) => ageText(metadata.creationTimestamp ?? undefined, nowMs),
  },
  ...costColumns<CanvasRun>(({ status }) => status?.cost),
  {
    name: 'Queue',
    priority: 1,
    description: 'The TaskQueue to which the canvas was sent.',
    cell: ({ queue }) => queue,
  },
  {
    name: 'Title',
    priority: 1,
    description: 'The title that the sender gave the run.',
    cell: (run) => describeRun(run).title,
  },
  {
    name: 'Shape',
    priority: 1,
    description: 'The tasks of the run in their order.',
    cell: (run) => describeRun(run).shape,
  },
  {
    name: 'Message',
    priority: 1,
    description: 'What the run is doing or how it ended, in a sentence.',
    cell: ({ status }) => status?.conditions?.[0]?.message,
  },
];
