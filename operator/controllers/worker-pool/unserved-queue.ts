// The Deployment of a WorkerPool may have an earlier pod template than its spec, which lacks the queues added since.
import { findCause } from '#core/reports/why/status-causes.ts';
import type { PoolProblem } from '../../conditions/pool-ready-facts.ts';
import type { Deployment } from '../../observed/observed-objects.ts';
import type { PoolQueues } from '../../observed/pool-queues.ts';
import type { PoolObservation } from './pool-observation.ts';

export function findUnservedQueue({ spec }: Deployment, { queueNames }: PoolQueues): string | undefined {
  const { env = [] } = { ...spec?.template?.spec?.containers?.[0] };
  const served = env.find(({ name }) => name === 'ARPEGGIO_QUEUES')?.value?.split(',') ?? [];
  return queueNames.find((name) => !served.includes(name));
}

/** A previous template that lacks a queue blocks its tasks, so the problem must not say that the pool keeps working. */
export function withUnservedQueue(
  problem: PoolProblem | undefined,
  deployment: Deployment,
  { queues }: PoolObservation,
): PoolProblem | undefined {
  const previous = findCause(problem, 'PreviousTemplate');
  const unserved = queues.ok && previous !== undefined ? findUnservedQueue(deployment, queues.value) : undefined;
  if (problem === undefined || unserved === undefined) return problem;
  const effect = `the pods keep their previous template, which does not serve the queue ${unserved}`;
  return { reason: problem.reason, message: `${effect}, because ${previous?.detail}` };
}
