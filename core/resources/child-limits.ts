import { z } from 'zod';

/** After how much work a process or thread of a worker is replaced, against leaks. */

export const maxTasks = () => z.number().int().min(1).max(2_147_483_647);

export const maxMemory = () =>
  z
    .string()
    .max(20)
    .meta({
      'x-kubernetes-validations': [
        {
          rule: "self.matches('^[1-9][0-9]*(Ki|Mi|Gi)$')",
          message: "is no size; write 500Mi or 2Gi. Celery's own option counts in Ki: its 12000 is 12000Ki here",
        },
      ],
    });

const kibibytes: Readonly<Record<string, number>> = { Ki: 1, Mi: 1024, Gi: 1024 ** 2 };

/** The admission rules ensure that the text is a number with one of these units. */
export function kibibytesOf(size: string): number {
  return Number.parseInt(size, 10) * (kibibytes[size.slice(-2)] ?? 1);
}

/** The limits of a TypeScript worker. Those of a Celery worker stand in `celery`. */
export const threadLimits = {
  maxTasksPerChild: maxTasks()
    .exactOptional()
    .describe(
      'Replaces a thread of a TypeScript worker after this many tasks, to limit leaks. With runtime Celery, write celery.maxTasksPerChild.',
    ),
  maxMemoryPerChild: maxMemory()
    .exactOptional()
    .describe(
      'Replaces a thread of a TypeScript worker whose JavaScript objects and buffers use more memory than this, such as 500Mi. The thread finishes its task first. With runtime Celery, write celery.maxMemoryPerChild.',
    ),
} as const;
