// Background job that turns the running totals that Redis keeps for keyed queues (`perKey` or `unique`) into increments
// of Prometheus counters.
import type { KeyQueuesDepth } from '#io/brokers/broker-depths.ts';
import { queuesOnWire } from '../../observed/task-queues.ts';
import type { Job } from '../job.ts';

/** Counts the duplicate calls that were merged, and the messages that lacked their key, between two readings. */
export const countKeyedMessages: Job = ({ telemetry, reflectors }) => ({
  onConnection: ({ connection: { ref } }) => {
    let previous: ReadonlyMap<string, KeyQueuesDepth> | undefined;
    const count = (queue: string, totals: KeyQueuesDepth): void => {
      const [taskQueue] = queuesOnWire(reflectors, ref, queue);
      if (taskQueue === undefined) return;
      const { merged, missingKey } = increaseOf(totals, previous?.get(queue));
      if (merged > 0) telemetry?.callsMerged(taskQueue.metadata, merged);
      if (missingKey > 0) telemetry?.keysMissing(taskQueue.metadata, missingKey);
    };
    return {
      see: ({ reading }) => {
        if (reading?.keyQueues === undefined) return;
        for (const [queue, totals] of previous === undefined ? [] : reading.keyQueues) count(queue, totals);
        previous = reading.keyQueues;
      },
    };
  },
});

function increaseOf(now: KeyQueuesDepth, before: KeyQueuesDepth | undefined): { merged: number; missingKey: number } {
  return {
    merged: now.merged - (before?.merged ?? 0),
    missingKey: (now.missingKey ?? 0) - (before?.missingKey ?? 0),
  };
}
