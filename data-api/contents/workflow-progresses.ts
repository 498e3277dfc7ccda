// Serves the WorkflowProgress resource of the data API (`kubectl get workflowprogress NAME`): the current task counts
// of one run, read directly from Redis and therefore fresher than the Workflow's status.
import type { ApiObject } from '#core/queues/contents/api-object.ts';
import type { Column } from '#core/queues/contents/table.ts';
import { toOpenApiSchema } from '#core/resources/crd/open-api-schema.ts';
import { dataApiGroupVersion } from '#core/resources/queue-contents/data-api-group.ts';
import {
  workflowProgressSchema,
  type WorkflowProgressFields,
} from '#core/resources/queue-contents/workflow-progress.ts';
import { stageRowsOf } from '#core/runs/workflow/status/stage-rows.ts';
import { stepRowsOf } from '#core/runs/workflow/status/step-rows.ts';
import { countTasks } from '#core/runs/workflow/status/summary.ts';
import { ApiFailure } from '../serving/api-failure.ts';
import type { QueueGateway } from './queue-gateway.ts';
import type { RunGateway } from './run-gateway.ts';
import type { ObjectRef, ServedResource } from './served-resource.ts';

type WorkflowProgress = ApiObject<'WorkflowProgress'> & WorkflowProgressFields;

const columns: readonly Column<WorkflowProgress>[] = [
  { name: 'Progress', description: 'Ended tasks out of all tasks.', cell: ({ done, total }) => `${done}/${total}` },
  { name: 'Running', type: 'integer', description: 'Queued or running tasks.', cell: ({ running }) => running },
  { name: 'Failed', type: 'integer', description: 'Failed tasks.', cell: ({ failed }) => failed },
];

/** Reveals nothing that the Workflow's status would not. */
export class WorkflowProgresses implements ServedResource<WorkflowProgress> {
  readonly kind = 'WorkflowProgress';
  readonly plural = 'workflowprogresses';
  readonly singular = 'workflowprogress';
  readonly shortNames = [];
  readonly verbs = ['get'] as const;
  readonly schema = toOpenApiSchema(workflowProgressSchema);
  readonly columns = columns;
  readonly #gateway: Pick<QueueGateway, 'mayShow'>;
  readonly #runs: Pick<RunGateway, 'open'>;

  constructor(gateway: Pick<QueueGateway, 'mayShow'>, runs: Pick<RunGateway, 'open'>) {
    this.#gateway = gateway;
    this.#runs = runs;
  }

  /** Not supported, because a list would read every state slot of every run. */
  list(): Promise<never> {
    return Promise.reject(
      new ApiFailure('MethodNotAllowed', 'workflowprogress cannot be listed; give the name of a run'),
    );
  }

  async get({ namespace, name }: ObjectRef): Promise<WorkflowProgress | undefined> {
    const opened = (await this.#gateway.mayShow(namespace)) ? await this.#runs.open({ namespace, name }) : undefined;
    if (opened === undefined) return undefined;
    if (!opened.ok) throw new ApiFailure('ServiceUnavailable', opened.error);
    const { identity, view } = opened.value.run;
    const stages = stageRowsOf(view);
    return {
      apiVersion: dataApiGroupVersion,
      kind: 'WorkflowProgress',
      metadata: { name, namespace, uid: identity.uid, creationTimestamp: null, labels: {} },
      ...countTasks(view),
      steps: [...stepRowsOf(identity, view, new Map())],
      ...(stages.length === 0 ? {} : { stages: [...stages] }),
    };
  }
}
