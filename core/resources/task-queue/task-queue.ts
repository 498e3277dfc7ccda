// The schemas and types of a TaskQueue: a Celery queue in a broker, with the tasks that are routed to it and its
// limits. The CRD and the reference documentation are generated from these schemas.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import type { apiVersion } from '../api-group.ts';
import { conditionsSchema, observedGeneration } from '../condition.ts';
import { diagnosesSchema } from './diagnoses.ts';
import { queueClaimSchema } from './queue-claim.ts';
import { redisServersSchema } from './redis-servers.ts';
import { keyedStatusFields, maxParkedSchema, perKeySchema, rateLimit, uniqueSchema } from './key-fields.ts';
import { largeValuesSchema } from './large-values.ts';
import { count, objectName, timestamp, positiveDuration } from '../scalar-schemas.ts';
import { queueArgumentsSchema } from './queue-arguments.ts';
import { throttledSchema, throttleSchema } from './throttle-fields.ts';
import { canvasesSchema } from './queue-canvases.ts';
import { queueRetrySchema } from '../workflow/retry.ts';
import type { ObjectMetadata } from '../object-metadata.ts';

/** The name of the connection Secret that is used when a TaskQueue names none. */
export const defaultConnectionName = 'arpeggio';

/**
 * The characters that a name must not contain. Commas separate the queues of a worker, and a leading `-` would begin
 * one of its options. Kubernetes expands `$` in a pod's variables. `*` and `?` are wildcards. Lua scripts find the name
 * in JSON by its quotes.
 */
const forbiddenCharacters = String.raw`\x00-\x20\x7f,*?$"\\`;
const namePattern = new RegExp(`^[^${forbiddenCharacters}-]( *[^${forbiddenCharacters}])*$`);

/** On Redis a queue is a key, so its name must not collide with the keys of Arpeggio and kombu. */
const reservedPrefix = /^(arp|unacked|unacked_index|unacked_mutex):/;
const reservedPrefixMessage =
  "must not start with a prefix of the workers' Redis keys (arp:, unacked:, unacked_index:, unacked_mutex:); " +
  'choose another name';

/** The name of a queue in the broker. */
const queueName = () =>
  z
    .string()
    .min(1)
    .max(200)
    .regex(
      namePattern,
      'is not a valid queue name: it must not contain any of , * ? $ " \\, start or end with whitespace, or ' +
        'start with -',
    )
    .refine((name) => !reservedPrefix.test(name), reservedPrefixMessage)
    .meta({
      'x-kubernetes-validations': [
        { rule: `!self.matches('${reservedPrefix.source}')`, message: reservedPrefixMessage },
      ],
    });

/** The schema of a TaskQueue's `deadLetters` field: which dead letters it retains, how many, and for how long. */
const deadLettersSchema = z
  .strictObject({
    keepFailed: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, the message of a task that fails permanently becomes a dead letter with the reason Failed, so ' +
          'that it can be sent again. Tasks of Workflows are excluded, because spec.retryFailed of the Workflow ' +
          'runs them again.',
      ),
    maxKept: z
      .int()
      .min(1)
      .max(limits.deadLetters)
      .exactOptional()
      .describe(
        `How many of the newest dead letters are kept. The default is ${limits.deadLetters}. The calls of a ` +
          'failing release and of unknown tasks displace none: beyond this number, they are not kept.',
      ),
    ttl: positiveDuration()
      .exactOptional()
      .describe('How long a dead letter is kept, such as 7d. Without this field, only maxKept limits retention.'),
  })
  .describe(
    'Settings for dead letters: messages that are set aside so that you can inspect them and send them again. ' +
      'Messages that no worker could handle always become dead letters. Dead letters that exceed maxKept or ttl ' +
      'are deleted within a minute.',
  );

const taskOrGlob = () =>
  z
    .string()
    .min(1)
    .max(255)
    .regex(/^\S+( +\S+)*$/, 'must be a task name or a glob, without leading or trailing whitespace');

export const taskQueueSpecSchema = z
  .strictObject({
    connection: objectName()
      .default(defaultConnectionName)
      .describe(
        'The name of a Secret of type arpeggio.dev/connection in this namespace. The Secret has the addresses ' +
          'of the broker and the result store.',
      ),
    queueName: queueName()
      .exactOptional()
      .describe(
        'The name of the queue in the broker, as Celery clients use it. The default is the name of this ' +
          'object. It must not contain a comma, a backslash, a double quote, *, ? or $.',
      ),
    queueType: z
      .enum(['classic', 'quorum'])
      .exactOptional()
      .describe(
        'Only for RabbitMQ: the type of the queue, if the operator has to create it. The default is that of the virtual host, usually classic. Celery applications must declare the same type.',
      ),
    maxPriority: z
      .int()
      .min(1)
      .max(255)
      .exactOptional()
      .describe(
        'Only for classic queues of RabbitMQ: the number of priorities, if the operator has to create the ' +
          'queue. Use 9 to cover the task priorities of Workflows, which are 0 to 9. Celery applications must ' +
          'declare the same x-max-priority. Without this field, a classic queue ignores priorities.',
      ),
    queueArguments: queueArgumentsSchema.exactOptional(),
    routes: z
      .array(taskOrGlob())
      .max(1000)
      .meta({ 'x-kubernetes-list-type': 'set' })
      .exactOptional()
      .describe(
        'The names of the tasks that are routed to this queue, as in Celery task_routes. A name can be a glob: ' +
          '* matches any characters, and ? matches one. An exact name wins over a glob. Among globs, the longer ' +
          'literal prefix wins. Two queues that match a task equally get the condition reason RouteConflict.',
      ),
    tasks: z
      .array(taskOrGlob())
      .min(1)
      .max(1000)
      .meta({ 'x-kubernetes-list-type': 'set' })
      .exactOptional()
      .describe(
        'The only tasks that Workflows may send to this queue, by name or glob. The default is every task. Tasks from other Celery clients are not checked.',
      ),
    retry: queueRetrySchema
      .exactOptional()
      .describe(
        'The retry policy for tasks of Workflows that do not set their own `retry` field. Tasks from other ' +
          "Celery clients keep Celery's own retries.",
      ),
    paused: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, workers do not consume from this queue. Running tasks continue, and new tasks wait. Pods ' +
          'that have no other work may be removed.',
      ),
    leaving: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, the queue is prepared for uninstalling Arpeggio. Clients run new canvases natively, while ' +
          'those already sent continue. perKey and unique are not enforced, etaWaitsIn counts as Worker, and the ' +
          'messages that they kept in Redis return to the queue. kubectl arpeggio leave sets this field.',
      ),
    maxInFlight: z
      .int()
      .min(1)
      .max(10_000)
      .exactOptional()
      .describe(
        'The maximum number of tasks of this queue that workers may process at once, across all pods. Other ' +
          'tasks wait in the queue, and no pods are started for them.',
      ),
    rateLimit: rateLimit()
      .exactOptional()
      .describe(
        "How many tasks of this queue may start in a second, minute or hour, across all pods: 10/s, 5/m or 100/h. The starts are evenly spaced. The limit is for the whole queue, whereas Celery's rate_limit is for each worker.",
      ),
    throttle: throttleSchema.exactOptional(),
    perKey: perKeySchema.exactOptional(),
    unique: uniqueSchema.exactOptional(),
    maxParked: maxParkedSchema.exactOptional(),
    etaWaitsIn: z
      .enum(['Redis', 'Worker'])
      .exactOptional()
      .describe(
        'Where a message waits for its eta or countdown. Redis: in Redis, where it needs no pod. Worker: in a worker, ' +
          'as in Celery. The default is Redis with Redis as the broker, and Worker with RabbitMQ. With ' +
          'Worker and Redis as the broker, spec.paused and spec.rateLimit do not apply to the message. A change to ' +
          'Worker returns all scheduled messages to the queue.',
      ),
    inFlightRecord: z
      .enum(['Batched', 'Synchronous'])
      .exactOptional()
      .describe(
        'Only on RabbitMQ: when a worker records its running tasks in Redis. Batched, the default: a busy Celery ' +
          'worker writes every 50 ms, and plain tasks with an ignored result also start while Redis is down. A ' +
          'worker crash or a duplicate delivery in that time may go unnoticed. Synchronous: before each task ' +
          'begins, which costs more CPU time. A change replaces the pods of the pools that serve the queue.',
      ),
    largeValues: largeValuesSchema.exactOptional(),
    deadLetters: deadLettersSchema.exactOptional(),
    weight: z
      .int()
      .min(1)
      .max(100)
      .exactOptional()
      .describe(
        'The share of this queue when several queues of one WorkerPool have work. A queue with weight 3 starts three times as many tasks as one with weight 1. The default is 1. Celery pools on RabbitMQ ignore it.',
      ),
    canvases: canvasesSchema
      .exactOptional()
      .describe(
        'Makes this a queue on which the operator receives Celery canvases (chains, groups and chords) to run. ' +
          'Write canvases: { workflowAfter: 10s }, so that only slow or failed runs get a Workflow. Celery clients ' +
          "send canvases with send_task('arpeggio.run', [canvas]). No worker may consume from this queue. To set " +
          'this field, you need permission to create Workflows.',
      ),
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: "!has(self.maxPriority) || !has(self.queueType) || self.queueType == 'classic'",
        message:
          'maxPriority is valid only for classic queues: RabbitMQ refuses it for a quorum queue, which has ' +
          'built-in priorities',
      },
      {
        rule: '!has(self.canvases) || (!has(self.maxInFlight) && !has(self.rateLimit))',
        message:
          'maxInFlight and rateLimit cannot be combined with canvases; use canvases.maxRunning to limit the ' +
          'running Workflows',
      },
      {
        rule: '!has(self.canvases) || (!has(self.perKey) && !has(self.unique))',
        message:
          'perKey and unique cannot be combined with canvases; set them on the queues to which the tasks of the ' +
          'canvases are sent',
      },
      {
        rule: '!has(self.canvases) || !has(self.throttle)',
        message: 'throttle cannot be combined with canvases; set it on the queue of the tasks that call the API',
      },
      {
        rule: '!has(self.canvases) || !has(self.weight)',
        message:
          'weight cannot be combined with canvases: it applies to queues of WorkerPools, and no pool serves a ' +
          'queue of canvases',
      },
    ],
  })
  .describe('A queue, and the tasks that are routed to it.');

const rate = () => z.string().max(20);
const rateDescription =
  'per minute (5/m) or per second (12/s), over the last minute. The rate is updated when other counts in status ' +
  'change, and otherwise once a minute. It is absent in the same cases as status.oldestSince.';

export const maxFormerLocations = 8;

export const taskQueueStatusSchema = z
  .strictObject({
    observedGeneration: observedGeneration(),
    conditions: conditionsSchema
      .exactOptional()
      .describe(
        'Ready: the queue can be used, because its connection works and its routes conflict with no other ' +
          'queue. MessagesKept, only with RabbitMQ: the queue keeps its messages until a worker consumes them. ' +
          'TakesCanvases, only with spec.canvases: no limit delays new canvases. RedisMemoryAvailable: each Redis ' +
          'of the connection uses less than 80 % of its maxmemory.',
      ),
    queueName: z.string().max(253).exactOptional().describe('The name that the queue has in the broker.'),
    connection: z.string().max(253).exactOptional().describe('The name of the connection Secret that the queue uses.'),
    redisServers: redisServersSchema
      .exactOptional()
      .describe('The Redis servers of the connection, and their limits on clients.'),
    claim: queueClaimSchema
      .exactOptional()
      .describe('The Redis keys that the queue uses, which other namespaces cannot take even if Redis restarts empty.'),
    lacksBindings: z
      .boolean()
      .exactOptional()
      .describe(
        'True if the operator has created the RabbitMQ queue again and does not know its bindings. A Celery pool ' +
          'without pods then starts one, which declares them.',
      ),
    movedFrom: z
      .array(
        z
          .strictObject({
            connection: z.string().max(253).describe('The name of the connection Secret that the queue used.'),
            queueName: z.string().max(253).describe('The name that the queue had in the broker.'),
            at: timestamp().describe('When the operator saw the change.'),
            waiting: count()
              .exactOptional()
              .describe(
                'Tasks still waiting in the old queue, including scheduled ones. Absent while it is not known.',
              ),
          })
          .describe('A former location of the queue.'),
      )
      .max(maxFormerLocations)
      .exactOptional()
      .describe(
        'The broker queues that this TaskQueue used before spec.connection or spec.queueName changed. The ' +
          'operator moves their tasks. A queue that is empty stays listed until an hour after the last move.',
      ),
    waiting: count()
      .exactOptional()
      .describe('Messages in the broker that no worker has received yet. Absent while it is not known.'),
    ...keyedStatusFields,
    throttled: throttledSchema.exactOptional(),
    held: count()
      .exactOptional()
      .describe(
        'Tasks of Workflows that are ready to run, but that the operator does not send to the broker until a ' +
          'worker can start them soon (backpressure). Autoscaling counts them as load. Absent while it is not ' +
          'known.',
      ),
    dead: count()
      .exactOptional()
      .describe(
        'The number of dead letters: messages that were set aside because they cannot be read or have killed ' +
          'their workers repeatedly, and messages of failed tasks if spec.deadLetters.keepFailed is true. Each ' +
          'is kept with the reason. Absent while it is not known.',
      ),
    inFlight: count()
      .exactOptional()
      .describe(
        'Messages that workers have received and not finished. Absent while it is not known. With RabbitMQ, ' +
          'workers outside WorkerPools count only if the connection Secret has the URL of the management API, in ' +
          'its key `management`.',
      ),
    scheduled: count()
      .exactOptional()
      .describe(
        'Tasks that wait for their countdown, their eta or a retry. Autoscaling does not count them as load. ' +
          "Messages in Celery's delay queues on RabbitMQ are unknown and not included. Absent while it is not " +
          'known.',
      ),
    scheduledInRabbitMQ: count()
      .exactOptional()
      .describe('Those of the scheduled tasks that stay in RabbitMQ, held by workers. Absent if there are none.'),
    oldestSince: timestamp()
      .exactOptional()
      .describe(
        'Since when the oldest task has been waiting, in the broker or held back by the operator. If the ' +
          'operator has just started or others overtake the task, it may have waited longer. Absent if no task ' +
          'waits. Also absent if workers outside WorkerPools serve the queue, because the tasks that they consume ' +
          'are not counted.',
      ),
    rateIn: rate().exactOptional().describe(`How many tasks arrived, ${rateDescription}`),
    rateOut: rate()
      .exactOptional()
      .describe(`How many tasks left the queue (consumed by workers, or removed without running), ${rateDescription}`),
    rateTaken: rate()
      .exactOptional()
      .describe(
        'The rate at which workers consumed tasks over the last minute. Present only if other tasks were ' +
          'withdrawn or dropped in that minute; otherwise it equals status.rateOut.',
      ),
    workers: count()
      .exactOptional()
      .describe('Workers of WorkerPools that are online and serve the queue. Absent while it is not known.'),
    diagnoses: diagnosesSchema.exactOptional(),
  })
  .describe('The observed state of the queue.');

export type TaskQueueSpec = z.output<typeof taskQueueSpecSchema>;
export type TaskQueueStatus = z.output<typeof taskQueueStatusSchema>;

/** A TaskQueue as the API server returns it: validated, with defaults. */
export interface TaskQueue {
  readonly apiVersion: typeof apiVersion;
  readonly kind: 'TaskQueue';
  readonly metadata: ObjectMetadata;
  readonly spec: TaskQueueSpec;
  readonly status?: TaskQueueStatus;
}
