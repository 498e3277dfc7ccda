// The schemas of the WorkerPool fields that limit how long a worker's child process or thread is reused:
// `maxTasksPerChild` and `maxMemoryPerChild`, as in Celery. Replacing children contains memory leaks.
import { z } from 'zod';

/** The schema of `maxTasksPerChild`. */

export const maxTasks = () => z.number().int().min(1).max(2_147_483_647);

export const maxMemory = () =>
  z
    .string()
    .max(20)
    .meta({
      'x-kubernetes-validations': [
        {
          rule: "self.matches('^[1-9][0-9]*(Ki|Mi|Gi)$')",
          message:
            "is not a valid size; write 500Mi or 2Gi. Celery's own option is in KiB, so 12000 in Celery is " +
            '12000Ki here',
        },
      ],
    });

const kibibytes: Readonly<Record<string, number>> = { Ki: 1, Mi: 1024, Gi: 1024 ** 2 };

/** Converts a size such as `500Mi` to KiB. The CRD's validation ensures that it has one of these units. */
export function kibibytesOf(size: string): number {
  return Number.parseInt(size, 10) * (kibibytes[size.slice(-2)] ?? 1);
}

/** The fields for the threads or processes of a TypeScript worker. Those of a Celery worker are under `celery`. */
export const threadLimits = {
  ownProcess: z
    .boolean()
    .exactOptional()
    .describe(
      'If true, a TypeScript worker runs each task in a process instead of a thread. A crash of native code ' +
        'then fails only that task, and a time limit also kills its child processes. A task can override this ' +
        'with its option `inline` or `ownProcess`.',
    ),
  maxTasksPerChild: maxTasks()
    .exactOptional()
    .describe(
      'Replaces a thread or process of a TypeScript worker after this many tasks, to limit leaks. With runtime Celery, write celery.maxTasksPerChild.',
    ),
  maxMemoryPerChild: maxMemory()
    .exactOptional()
    .describe(
      'Replaces a thread of a TypeScript worker whose JavaScript objects and buffers use more memory than ' +
        'this, such as 500Mi. If tasks run in processes, all memory of a process counts. The running task ' +
        'finishes first. With runtime Celery, write celery.maxMemoryPerChild.',
    ),
} as const;
