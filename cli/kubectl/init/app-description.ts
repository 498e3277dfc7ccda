// The schema of the JSON in which the launcher (Arpeggio's Python program in a Celery pod) describes a Celery app: its
// queues, task routes, locks and settings. `kubectl arpeggio init` reads it from the log of a pod, and generates
// manifests from it.
import { z } from 'zod';
import { defaultPriorityLists } from '#core/celery/queue-key.ts';

const optionalText = z.string().nullable().catch(null);

/** The output of `python/arpeggio_launcher/app_reports/app_description.py`. */
export const appDescriptionSchema = z.object({
  defaultQueue: z.string(),
  queues: z.array(
    z.object({
      name: z.string(),
      /** The queue's RabbitMQ arguments. */
      arguments: z.record(z.string(), z.unknown()),
      exchanges: z.array(z.string()),
      isTransient: z.boolean(),
      /** The options that make it transient, such as `auto_delete=True`. */
      transientOptions: z.array(z.string()).exactOptional(),
    }),
  ),
  hasBroadcasts: z.boolean().exactOptional(),
  /** The names by which `-Q` selects the Broadcast queues. */
  broadcastQueues: z.array(z.string()).exactOptional(),
  /** The queues of a worker without `-Q`. */
  consumedQueues: z.array(z.string()).exactOptional(),
  /** The route of each task, as a `ReportedRoute`. */
  tasks: z.record(z.string(), z.object({ queue: z.string().optional(), doubt: z.string().optional() })),
  /** An example call of one task, with a placeholder value for each required parameter. */
  sampleCall: z
    .object({
      task: z.string(),
      parameters: z.array(z.string()),
      args: z.array(z.unknown()),
      kwargs: z.record(z.string(), z.unknown()),
    })
    .nullish(),
  /** The `TaskLock` of each task that has one. */
  locks: z.record(
    z.string(),
    z.object({
      library: z.enum(['celery-once', 'celery-singleton']),
      keys: z.array(z.string()).nullable(),
      hasOwnKey: z.boolean(),
      endsBeforeRun: z.boolean(),
      isBlocking: z.boolean().exactOptional(),
      isReadable: z.boolean(),
      parameters: z.array(z.object({ name: z.string(), kind: z.string(), hasDefault: z.boolean() })),
    }),
  ),
  /** The schemes of the URLs that the app configures, such as `amqp` and `django-db`. Empty if it configures none. */
  broker: z.string(),
  resultStore: z.string(),
  keyPrefix: optionalText,
  resultKeyPrefix: optionalText,
  /** Has none of these fields for an app on RabbitMQ. */
  wireFormat: z
    .object({ separator: z.string(), steps: z.array(z.number()), queueOrder: z.string() })
    .partial()
    .optional()
    .catch(undefined),
  pool: z.string(),
  concurrency: z.coerce.number().int().min(1).max(1_000).nullable().catch(null),
  hasSchedule: z.boolean(),
  /** `beat_scheduler`, unless it is Celery's default. */
  beatScheduler: optionalText,
  hasDjangoBeat: z.boolean(),
  /** The names of problematic settings, keyed by the reasons that `troublesOf` and `noticesOf` explain. */
  settings: z.record(z.string(), z.array(z.string())),
  /** The tasks that are `async def`. */
  coroutineTasks: z.array(z.string()),
  /** The tasks whose `async def` is behind a decorator or a class of the app. */
  wrappedCoroutineTasks: z.array(z.string()),
  /** The `flush_every` of each task of celery-batches. */
  batchSizes: z.record(z.string(), z.number()),
  /** The `rate_limit` of each task that has one. */
  rateLimits: z.record(z.string(), z.string()),
  hasGreenlet: z.boolean(),
  /** Whether PyTorch is installed. Many apps import it only in their tasks. */
  hasTorch: z.boolean().exactOptional(),
  gpuModules: z.array(z.string()),
  /** Whether Python finds packages through the image's HOME. */
  needsHome: z.boolean(),
  /** The path of Python, if it runs in a virtualenv. */
  virtualenvPython: optionalText,
});

export type AppDescription = z.output<typeof appDescriptionSchema>;

/** The tasks that are routed to these queues, which have their names in the broker. */
export function tasksOfQueues(app: AppDescription, queues: readonly (string | undefined)[]): readonly string[] {
  return Object.keys(app.tasks).filter((task) => queues.includes(app.tasks[task]?.queue ?? app.defaultQueue));
}

/** The lines of a connection Secret that describe the app's priority lists. Empty if it has kombu's defaults. */
export function priorityKeysOf({ wireFormat }: AppDescription): readonly string[] {
  const { separator = defaultPriorityLists.separator, steps = defaultPriorityLists.steps } = wireFormat ?? {};
  // kombu treats a priority above 9 as 9, and the Secret takes only steps that begin with 0.
  const used = steps.filter((step) => step <= 9).join();
  return [
    ...(separator === defaultPriorityLists.separator ? [] : [`prioritySeparator: ${JSON.stringify(separator)}`]),
    ...(used === defaultPriorityLists.steps.join() || steps[0] !== 0 ? [] : [`prioritySteps: "${used}"`]),
  ];
}
