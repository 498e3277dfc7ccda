// The schemas of QueueTrend and PoolTrend in the data API: time series of a TaskQueue's or a WorkerPool's metrics, with
// one point for each minute of the last day.
import { z } from 'zod';

const at = z.string().describe('The beginning of the minute.');
const number = (description: string) => z.number().min(0).exactOptional().describe(description);
const pointsDescription =
  'One point for each minute of the last day, the oldest first. A minute is missing if no operator saw it. A number is absent if it was not known.';

const queuePointSchema = z.strictObject({
  at,
  waiting: number('The most tasks that waited, in the broker or held back by the operator.'),
  inFlight: number('The most tasks that workers had.'),
  inPerSecond: number('How many tasks came in a second, on average.'),
  outPerSecond: number('How many tasks left in a second, on average.'),
  oldestSeconds: number('The longest wait of a task that still waited.'),
});

const poolPointSchema = z.strictObject({
  at,
  desired: number('The most pods that the operator asked for.'),
  ready: number('The most pods whose worker had started.'),
  busySlots: number('How many slots ran a task, on average.'),
  slots: number('How many slots the pods had, on average.'),
});

/** The fields of a QueueTrend, without `apiVersion`, `kind` and `metadata`. */
export const queueTrendSchema = z
  .strictObject({ points: z.array(queuePointSchema).describe(pointsDescription) })
  .describe('The numbers of the TaskQueue with the same name during the last day.');

/** The fields of a PoolTrend, without `apiVersion`, `kind` and `metadata`. */
export const poolTrendSchema = z
  .strictObject({ points: z.array(poolPointSchema).describe(pointsDescription) })
  .describe('The numbers of the WorkerPool with the same name during the last day.');

export type QueuePoint = z.output<typeof queuePointSchema>;
export type PoolPoint = z.output<typeof poolPointSchema>;
