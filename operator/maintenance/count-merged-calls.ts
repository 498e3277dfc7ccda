import { queuesOnWire } from '../observed/routed-queue.ts';
import type { Job } from './job.ts';

/** Counts the calls that were merged between two readings. */
export const countMergedCalls: Job = ({ telemetry, reflectors }) => ({
  onConnection: ({ connection: { ref } }) => {
    let counted: ReadonlyMap<string, number> | undefined;
    return {
      see: ({ reading }) => {
        if (reading?.lines === undefined) return;
        const now = new Map([...reading.lines].map(([queue, { merged }]) => [queue, merged]));
        for (const [queue, merged] of counted === undefined ? [] : now) {
          const [more, [taskQueue]] = [merged - (counted?.get(queue) ?? 0), queuesOnWire(reflectors, ref, queue)];
          if (more > 0 && taskQueue !== undefined) telemetry?.callsMerged(taskQueue.metadata, more);
        }
        counted = now;
      },
    };
  },
});
