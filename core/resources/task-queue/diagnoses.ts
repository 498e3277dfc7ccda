// The schema of `status.diagnoses` of a TaskQueue: what the operator has concluded from the attempts of tasks about why
// the queue has a backlog. It has no arguments, keys or error messages, because everybody who sees the queue may read it.
import { z } from 'zod';
import { count, timestamp } from '../scalar-schemas.ts';

/** These say how the backlog develops. A queue has at most one of them. */
const trendCauses = ['Burst', 'Draining', 'Overload', 'Undetermined'] as const;

/** These say which tasks use up the capacity. */
export const taskCauses = [
  'TaskOverdue',
  'RetryStorm',
  'TaskFailing',
  'TaskSlower',
  'TaskLoop',
  'Contention',
  'OutOfMemory',
  'TaskRunsLong',
  'KeyBurst',
  'BatchesReduced',
] as const;

export const diagnosisLimits = { diagnoses: 8, taskIds: 10, characters: 255 } as const;

const text = () => z.string().max(diagnosisLimits.characters);
const percent = () => z.int().min(0).max(100);

const memorySchema = z
  .strictObject({
    pattern: z
      .enum(['Growth', 'OneTask', 'Spike'])
      .describe(
        'Growth: memory grew from task to task. OneTask: it was steady, and one task took it over the limit. ' +
          'Spike: it was steady, and it is not known which task took it over the limit.',
      ),
    fromMiB: count().exactOptional().describe('The memory of the container before it grew.'),
    toMiB: count().describe('The memory of the container when the killed task began.'),
    tasks: count().exactOptional().describe('How many tasks ended while memory grew.'),
    grewAfter: text().exactOptional().describe('The task after which memory grew most, if one stands out.'),
    taskId: text().exactOptional().describe('With OneTask and Spike: the id of the killed task.'),
  })
  .describe('With OutOfMemory: how the memory of the worker had developed. Absent if that is not known.');

const diagnosisSchema = z
  .strictObject({
    cause: z
      .enum([...taskCauses, ...trendCauses])
      .describe('What the operator has found. `kubectl arpeggio why queue/NAME` explains it in words.'),
    task: text().exactOptional().describe('The name of the task.'),
    queue: text()
      .exactOptional()
      .describe('The TaskQueue of that task. It may be another one that shares a WorkerPool with this queue.'),
    pool: text().exactOptional().describe('The WorkerPool that ran out of memory.'),
    taskIds: z
      .array(text())
      .max(diagnosisLimits.taskIds)
      .exactOptional()
      .describe('The ids of the tasks that are still running, the oldest first.'),
    count: count()
      .exactOptional()
      .describe(
        'How many tasks are affected: running, retried, failed, killed, arrived, waiting, or in the latest ' +
          'generation of a loop. With Contention: the number of pods. With BatchesReduced: the new batch size.',
      ),
    total: count()
      .exactOptional()
      .describe(
        'What the field `count` compares with: the slots of the pools, all recent attempts of the task, the usual ' +
          'number of arrivals, all waiting tasks, the successes of a killed task, or the earlier value.',
      ),
    since: timestamp()
      .exactOptional()
      .describe('When the oldest task started, the slowdown or burst began, or the first task was killed.'),
    runMs: count()
      .exactOptional()
      .describe('How long the oldest task has been running, or how long the slower task now takes on average.'),
    usualMs: count().exactOptional().describe('How long the task usually takes. Absent if it has never succeeded.'),
    perHour: count().exactOptional().describe('With Contention: how many tasks succeed in an hour.'),
    usualPerHour: count().exactOptional().describe('With Contention: how many succeeded with fewer pods.'),
    error: text().exactOptional().describe('The class of the latest exception, or why the worker died.'),
    release: text().exactOptional().describe('The image and pod template with which the task got slower.'),
    setting: text().exactOptional().describe('The field of the WorkerPool that limits the growth of memory.'),
    memory: memorySchema.exactOptional(),
    percentOfPool: percent()
      .exactOptional()
      .describe("How much of the pools' capacity this cause uses. With Undetermined: how much all tasks use."),
    percentOfQueue: percent()
      .exactOptional()
      .describe("How much of this queue's own work this cause is. Absent for a task of another queue."),
  })
  .describe('One finding, with its evidence.');

export const diagnosesSchema = z
  .array(diagnosisSchema)
  .max(diagnosisLimits.diagnoses)
  .describe(
    'Why tasks wait, as far as the attempts on the pools of this queue show it, such as a hung task, a retry storm ' +
      'or a slower release. The figures are updated once a minute. Absent if there is nothing to report.',
  );

export type Diagnosis = z.output<typeof diagnosisSchema>;

export function isTrend({ cause }: Diagnosis): boolean {
  return trendCauses.some((name) => name === cause);
}

/** Whether a task is retried without an exception, as are Celery's `chord_unlock` and other tasks that poll. */
export function isPolling({ cause, error = '' }: Diagnosis): boolean {
  return cause === 'RetryStorm' && /^Retry(?:\(|$)/.test(error);
}
