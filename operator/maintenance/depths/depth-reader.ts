// Reads the depths of a connection's queues: the messages in the broker, plus the tasks that backpressure holds in the
// operator. Autoscaling and the status of TaskQueues are based on these readings.
import type { DepthsRequest } from '#io/brokers/broker-depths.ts';
import { readBacklogCounts } from '#io/runs/redis/read-backlog-counts.ts';
import type { OpenConnection } from '../../connections/connection-state.ts';
import type { DepthReading } from './depth-reading.ts';

/** What a reading has to cover. */
export interface DepthRequest extends DepthsRequest {
  /**
   * The number of tasks that the engine holds back, by queue. Undefined until the engine has loaded all runs. Until
   * then the backlog counts that the previous operator stored in Redis are read instead.
   */
  readonly held: ReadonlyMap<string, number> | undefined;
}

/** Reads everything or rejects, so that a reading is never incomplete. */
export type DepthReader = (connection: OpenConnection, request: DepthRequest) => Promise<DepthReading>;

export const readFromBroker: DepthReader = async (
  { broker, results, settings },
  { queues, podUids, held: heldByEngine },
) => {
  const [depths, held] = await Promise.all([
    broker.readDepths({ queues, podUids }),
    heldByEngine === undefined
      ? readBacklogCounts(results, settings.resultKeyPrefix, queues)
      : new Map(queues.map((queue) => [queue, heldByEngine.get(queue) ?? 0])),
  ]);
  return { ...depths, held };
};
