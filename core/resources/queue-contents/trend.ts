// The schemas of QueueTrend and PoolTrend in the data API: time series of a TaskQueue's or a WorkerPool's metrics, with
// one point for each minute of the last day.
import { z } from 'zod';

const at = z.string().describe('The beginning of the minute.');
const number = (description: string) => z.number().min(0).exactOptional().describe(description);
const pointsDescription =
  'One point for each minute of the last day, the oldest first. A minute is missing if no operator recorded ' +
  'it. A number is absent if it was not known.';

const queuePointSchema = z.strictObject({
  at,
  waiting: number('The peak number of waiting tasks, in the broker or held back by the operator.'),
  inFlight: number('The peak number of tasks that workers had received and not finished.'),
  inPerSecond: number('The average number of tasks that arrived per second.'),
  outPerSecond: number('The average number of tasks that left the queue per second.'),
  oldestSeconds: number('The peak age of the oldest waiting task.'),
});

const poolPointSchema = z.strictObject({
  at,
  desired: number('The peak number of desired pods.'),
  ready: number('The peak number of pods whose worker had started.'),
  busySlots: number('How many worker slots were running a task, on average. A slot runs one task at a time.'),
  slots: number('How many tasks the pods could run at once, on average.'),
});

/** The fields of a QueueTrend, without `apiVersion`, `kind` and `metadata`. */
export const queueTrendSchema = z
  .strictObject({ points: z.array(queuePointSchema).describe(pointsDescription) })
  .describe('The metrics of the TaskQueue with the same name during the last day.');

/** The fields of a PoolTrend, without `apiVersion`, `kind` and `metadata`. */
export const poolTrendSchema = z
  .strictObject({ points: z.array(poolPointSchema).describe(pointsDescription) })
  .describe('The metrics of the WorkerPool with the same name during the last day.');

export type QueuePoint = z.output<typeof queuePointSchema>;
export type PoolPoint = z.output<typeof poolPointSchema>;
