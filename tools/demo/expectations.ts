// The expected outcome of each example in `examples/`. The demo and the cluster tests check the Workflows' final
// statuses against this list.
import type { WorkflowStatus } from '#core/resources/workflow/workflow-status.ts';
import type { Observation } from './observation.ts';

/** One expected outcome: `says` describes it, and `holds` checks it. */
export type Expectation = {
  readonly workflow: string;
  readonly says: string;
  readonly holds: (status: WorkflowStatus, seen: Observation) => boolean;
};

const hasRun = (status: WorkflowStatus, kind: string, task: string): boolean =>
  (status.handlers ?? []).some(
    (handler) => handler.kind === kind && handler.task === task && handler.state === 'Succeeded',
  );

const isPassedOver = (status: WorkflowStatus, task: string): boolean =>
  (status.steps ?? []).some((step) => step.task === task && step.state === 'PassedOver');

/** A task must not begin early, but may be late, because the machine may be busy. */
const isNear = (ms: number, dueMs: number): boolean => ms >= dueMs && ms < dueMs + 60_000;

function fieldOf(result: unknown, name: string): unknown {
  return typeof result === 'object' && result !== null ? (result as Record<string, unknown>)[name] : undefined;
}

/** Expectations that do not depend on the cluster's nodes. */
const commonExpectations: readonly Expectation[] = [
  {
    workflow: 'sum-of-squares',
    says: 'Succeeded with 385',
    holds: (status) => status.state === 'Succeeded' && status.result === 385,
  },
  {
    workflow: 'safe-division',
    says: 'Succeeded with 2.5, and its callback ran',
    holds: (status) => status.state === 'Succeeded' && status.result === 2.5 && hasRun(status, 'Link', 'on_success'),
  },
  {
    workflow: 'risky-division',
    says: 'Failed as it should, and its errback ran',
    holds: (status) => status.state === 'Failed' && hasRun(status, 'LinkError', 'on_fail'),
  },
  {
    workflow: 'image-thumbnail',
    says: 'Succeeded, told user-42, and its clean-up ran',
    holds: (status) =>
      status.state === 'Succeeded' &&
      fieldOf(status.result, 'to') === 'user-42' &&
      hasRun(status, 'Finally', 'clean_up'),
  },
  {
    workflow: 'dynamic-map',
    says: 'Succeeded, over the twelve chapters that a task had listed',
    holds: (status) => status.state === 'Succeeded' && fieldOf(status.result, 'chapters') === 12,
  },
  {
    workflow: 'chunked-map',
    says: 'Succeeded with 25, the primes below 100, ten numbers a message',
    holds: (status) => status.state === 'Succeeded' && status.result === 25,
  },
  {
    workflow: 'batched-map',
    says: 'Succeeded, with null for the four items of the batch that was allowed to fail',
    holds: (status) =>
      status.state === 'Succeeded' && JSON.stringify(status.result) === '[1,2,3,4,null,null,null,null,9]',
  },
  {
    workflow: 'sales-report',
    says: 'Succeeded with the sums of one member that waited for two others',
    holds: (status) => status.state === 'Succeeded' && fieldOf(fieldOf(status.result, '2'), 'south') === 2_800,
  },
  {
    workflow: 'invoices',
    says: 'Succeeded with the pages of each customer, from a map within a map',
    holds: (status) => status.state === 'Succeeded' && JSON.stringify(status.result) === '[2,3,12]',
  },
  {
    workflow: 'conditional',
    says: 'Succeeded without the owner, and passed over what was not needed',
    holds: (status) =>
      status.state === 'Succeeded' &&
      fieldOf(status.result, 'owner') === 'nobody' &&
      isPassedOver(status, 'split_batch') &&
      !isPassedOver(status, 'repair_batch'),
  },
  {
    workflow: 'scheduled',
    says: 'Succeeded, five seconds after its clock was started',
    holds: (status) => status.state === 'Succeeded' && isNear(Number(fieldOf(status.result, 'waitedMs')), 5_000),
  },
  {
    workflow: 'fragile',
    says: 'Succeeded with three pages, each of which had timed out at first',
    holds: (status) => status.state === 'Succeeded' && fieldOf(status.result, 'pages') === 3,
  },
  {
    workflow: 'steered',
    says: 'Succeeded in its second round: held, cancelled, asked for again and let go',
    holds: (status) =>
      status.state === 'Succeeded' &&
      status.round === 1 &&
      fieldOf(status.result, 'ordered') === 26 &&
      hasRun(status, 'Finally', 'tell_buyer'),
  },
];

/** The expectations for the examples, on a cluster in which these nodes have a GPU. */
export function exampleExpectations(gpuNodes: readonly string[]): readonly Expectation[] {
  return [
    {
      workflow: 'ml-pipeline',
      says: 'Succeeded, with a model that explains its data',
      holds: (status) => status.state === 'Succeeded' && Number(fieldOf(status.result, 'r2')) > 0.9,
    },
    {
      workflow: 'ml-pipeline',
      says: `trained on ${gpuNodes.join(' or ')}, by a pod of the pool gpu`,
      holds: (status, seen) => {
        const trainer = seen.pods.get(String(fieldOf(status.result, 'trainedBy')));
        return trainer?.pool === 'gpu' && gpuNodes.includes(trainer.node);
      },
    },
    ...commonExpectations,
  ];
}

/** The expectations for `examples/celery-app`, which has its own namespace. */
export const celeryAppExpectations: readonly Expectation[] = [
  {
    workflow: 'training',
    says: 'Succeeded, with a model that explains its data',
    holds: (status) => status.state === 'Succeeded' && Number(fieldOf(status.result, 'r2')) > 0.9,
  },
  {
    workflow: 'thumbnail',
    says: 'Succeeded, and told ada the size',
    holds: (status) => status.state === 'Succeeded' && status.result === 'ada: your thumbnail has 16 x 12 pixels',
  },
  {
    workflow: 'division',
    says: 'Failed as it should, and its errback ran',
    holds: (status) => status.state === 'Failed' && hasRun(status, 'LinkError', 'tasks.on_fail'),
  },
];

export type Verdict = { readonly workflow: string; readonly says: string; readonly kept: boolean };

/** Returns a verdict for each expectation. One whose Workflow was not observed is not met. */
export function checkExpectations(expectations: readonly Expectation[], seen: Observation): Verdict[] {
  return expectations.map(({ workflow, says, holds }) => {
    const status = seen.workflows.get(workflow);
    return { workflow, says, kept: status !== undefined && holds(status, seen) };
  });
}
