// The schema of a DeadLetter in the data API: a message that no worker could handle, or that of a failed task, retained
// so that it can be sent again.
import { z } from 'zod';

const text = (description: string): z.ZodString => z.string().describe(description);
const time = (description: string) => z.iso.datetime().describe(description);

/** The fields that describe the task of a message, whether it is dead or still queued. */
export const messageFields = {
  queue: text('The TaskQueue that holds the message.'),
  task: text('The name of the task. Empty if the message has none.'),
  taskId: text('The Celery task id, which is also the key of its result. Empty if the message has none.'),
  args: text(
    'The positional arguments as JSON text. A long text is truncated and ends in …. It is shorter in a list ' +
      'than when you get one object by name.',
  ).exactOptional(),
  kwargs: text('The keyword arguments as JSON text, truncated in the same way as the field `args`.').exactOptional(),
  bytes: z.int().min(0).describe('The size of the message in bytes.'),
  workflow: text(
    'The name of the Workflow that sent the task, or its UID if the Workflow was deleted. Absent for tasks ' +
      'from other Celery clients.',
  ).exactOptional(),
};

/** The fields of a DeadLetter, without `apiVersion`, `kind` and `metadata`. */
export const deadLetterSchema = z
  .strictObject({
    ...messageFields,
    reason: text(
      'Why the message was dead-lettered: Poison or Failed. Poison: the task killed its workers. Failed: the ' +
        'task is not registered on its worker, or it failed on a failing release or with deadLetters.keepFailed.',
    ),
    release: text('The id of the release that failed the task before the task had worked on it.').exactOptional(),
    message: text('Why the message was dead-lettered, in a sentence.'),
    hasRunErrbacks: z
      .boolean()
      .describe('True if the failure has started errbacks. Only the label send=force sends such a message again.')
      .exactOptional(),
    count: z
      .int()
      .min(1)
      .describe(
        'How many times the message was dead-lettered. It starts at 1, and increases when the message is ' +
          'resent and dead-lettered again.',
      ),
    firstTime: time('When the message was first dead-lettered. Absent if not recorded.').exactOptional(),
    lastTime: time('When the message was last dead-lettered. Absent if not recorded.').exactOptional(),
  })
  .describe(
    'A message that no worker can handle, or whose task failed, kept with the reason. Delete this object to ' +
      'drop the message, or add the label send=again to requeue the message.',
  );

export type DeadLetterFields = z.output<typeof deadLetterSchema>;
