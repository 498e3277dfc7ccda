// The schemas and types of a WorkerPool: a set of identical worker pods that serve some TaskQueues, with a fixed size
// or autoscaling. The CRD and the reference documentation are generated from these schemas.
import { z } from 'zod';
import { limits } from '#core/base/limits.ts';
import { keepLogsModes } from '#core/tasks/logs/stored-log.ts';
import type { apiVersion } from '../api-group.ts';
import { adaptiveStatusSchema, policySchema, unusedPodsSchema } from './adaptive.ts';
import { beatStatusSchema } from './beat-status.ts';
import { celeryRules, celeryWorkerSchema } from './celery-worker.ts';
import { threadLimits } from './child-limits.ts';
import { conditionsSchema, observedGeneration } from '../condition.ts';
import { deviceTimeSchema } from './device-time.ts';
import { ejectionSchema, ejectionsSchema } from './ejection.ts';
import { gpuClaimRule, gpuFaultsSchema, gpuUseStatusSchema } from './gpus.ts';
import { wrongClocksSchema } from './wrong-clocks.ts';
import { maxHoursRule, count, duration, objectName } from '../scalar-schemas.ts';
import type { ObjectMetadata } from '../object-metadata.ts';
import { portRules } from './pod-ports-and-probe.ts';
import { podSettings } from './pod-settings.ts';
import { remoteControlStatusSchema } from './remote-control.ts';
import { earlierDecisionSchema, scalingDecisionSchema } from './scaling-decision.ts';
import { scalingWindowsRule, scalingWindowsSchema } from './scaling-window.ts';
import {
  aheadStatusSchema,
  expiredTasksSchema,
  podStartSchema,
  startAheadSchema,
  startBeforeExpirySchema,
} from './start-ahead.ts';
import { recentFailuresSchema, releaseHealthSchema, undoFailingReleaseSchema } from './release-health.ts';
import { serverRules } from './servers.ts';
import { startupStatusSchema } from './startup-status.ts';
import { templateStatusSchema } from './template-status.ts';
import { workloadRefRule, workloadRefSchema, workloadStatusSchema } from './workload-ref.ts';
import { replacedProcessesSchema } from './replaced-processes.ts';

const noPodsMessage = 'must be 1 or more; to stop all pods of the pool, set spec.paused: true';

/**
 * The schema of the `keepLogs` field, which selects the task attempts whose logs are stored in Redis and so outlive
 * their pod.
 */
const keepLogsSchema = z
  .enum(keepLogsModes)
  .exactOptional()
  .describe(
    'Which task logs are stored to outlive the pod. Failures stores the last 16 KiB of each ' +
      'unsuccessful attempt in the Redis that holds task results. All also stores those of successful attempts. ' +
      "None stores no logs. The default is Failures, plus each of a Workflow's steps that ran for over 10 seconds.",
  );

const autoscalingSchema = z
  .strictObject({
    minReplicas: z
      .number()
      .int()
      .min(0)
      .max(10_000)
      .default(0)
      .describe('The number of pods that stay when there is no work. With 0, the pool has no pods until work arrives.'),
    maxReplicas: z
      .number()
      .int()
      .min(1, noPodsMessage)
      .max(10_000)
      .describe('The maximum number of pods, however deep the queues are.')
      .meta({ 'x-kubernetes-validations': [{ rule: 'self >= 1', message: noPodsMessage }] }),
    windows: scalingWindowsSchema,
    policy: policySchema,
    tasksPerSlot: z
      .number()
      .int()
      .min(1)
      .max(10_000)
      .default(1)
      .describe(
        'How many tasks may wait or run for each worker slot before another pod is added. A pod has ' +
          'spec.concurrency slots, so pods = tasks / (concurrency x tasksPerSlot), rounded up.',
      ),
    targetWait: duration()
      .exactOptional()
      .describe(
        'How long a task may wait for a free worker, such as 30s. With policy Adaptive, the default is 30s, and the ' +
          'wait includes the startup time of a new pod. Otherwise that time comes on top, and the operator computes ' +
          'the tasksPerSlot that meets this target from how long tasks take. Set either this or tasksPerSlot. Until ' +
          'the first task has ended, the operator uses tasksPerSlot 1.',
      )
      .meta(maxHoursRule('targetWait', 24)),
    scaleDownDelay: duration()
      .default('60s')
      .describe(
        'How long the load must stay low before pods are removed, such as 30s or 10m. The delay is at least a ' +
          'second. After it, idle pods are removed immediately, and busy pods when their tasks have finished. ' +
          'Scaling up never waits.',
      )
      .meta(maxHoursRule('scaleDownDelay', 24)),
    idleTimeout: duration()
      .exactOptional()
      .describe(
        'How long the last pod is kept after the last task has ended, such as 30m. Use it for pods that take ' +
          'minutes to start. The default is the value of scaleDownDelay.',
      )
      .meta(maxHoursRule('idleTimeout', 168)),
    maxIdle: duration()
      .exactOptional()
      .describe(
        'With policy Adaptive: the longest time for which spare pods are kept after the last task, and pods for ' +
          'bursts after the last burst. The default is 30m. A task that comes later waits for a pod to start. ' +
          'A longer scaleDownDelay or idleTimeout still applies.',
      )
      .meta(maxHoursRule('maxIdle', 24)),
    startAhead: startAheadSchema,
    startBeforeExpiry: startBeforeExpirySchema,
  })
  .meta({
    'x-kubernetes-validations': [
      { rule: 'self.minReplicas <= self.maxReplicas', message: 'minReplicas must not be greater than maxReplicas' },
      scalingWindowsRule,
      {
        rule: '!has(self.targetWait) || self.tasksPerSlot == 1',
        message:
          'give either targetWait or tasksPerSlot: with targetWait, the operator computes the tasks for each slot',
      },
      {
        rule: "!has(self.policy) || self.policy != 'Adaptive' || self.tasksPerSlot == 1",
        message: 'policy Adaptive takes no tasksPerSlot: remove it, and set targetWait to how long a task may wait',
      },
      {
        rule: "!has(self.maxIdle) || (has(self.policy) && self.policy == 'Adaptive')",
        message: 'maxIdle needs policy Adaptive: set that, or use idleTimeout to say how long the last pod stays',
      },
    ],
  });

export const workerPoolSpecSchema = z
  .strictObject({
    queues: z
      .array(objectName())
      .min(1)
      .max(64)
      .meta({ 'x-kubernetes-list-type': 'set' })
      .describe('TaskQueues of this namespace whose tasks these workers run. All must use the same connection.'),
    runtime: z
      .enum(['TypeScript', 'Celery'])
      .default('TypeScript')
      .describe(
        'The kind of worker. TypeScript is the Arpeggio worker image with task modules in TypeScript or JavaScript. Celery is your own image with an unmodified Celery app in Python.',
      ),
    celery: celeryWorkerSchema
      .exactOptional()
      .describe(
        'The Celery app and the settings of its worker. Only with runtime Celery, which requires it unless workloadRef is set.',
      ),
    workloadRef: workloadRefSchema,
    ...podSettings,
    concurrency: z
      .number()
      .int()
      .min(1)
      .max(1000)
      .default(1)
      .describe(
        "How many tasks one pod runs at the same time. Other fields and metrics call this the pod's number of " +
          'slots.',
      ),
    prefetch: z
      .number()
      .int()
      .min(1)
      .max(1000)
      .exactOptional()
      .describe(
        "Celery's worker_prefetch_multiplier: a Celery worker reserves up to spec.concurrency times this many " +
          'tasks, including the running ones. More than 1 is faster for tasks of milliseconds, but short tasks ' +
          'may then wait behind long ones. The default is the smallest value that works well with the Celery ' +
          'version of the image. A pool with neededSidecars or accelerator.container does not prefetch.',
      ),
    acks: z
      .enum(['Late', 'Early'])
      .exactOptional()
      .describe(
        'When a Celery worker acknowledges a task. Late acknowledges after the task has ended, so the task runs again if its pod dies. Early acknowledges before the task starts, so the task never runs twice, but is lost if its pod dies. Default: Late, unless the app sets task_acks_late to False.',
      ),
    ...threadLimits,
    keepLogs: keepLogsSchema,
    ejection: ejectionSchema,
    autoscaling: autoscalingSchema
      .exactOptional()
      .describe(
        'Lets the operator choose the number of pods from the depth of the queues. Cannot be combined with ' +
          'spec.replicas.',
      ),
    replicas: z
      .number()
      .int()
      .min(0)
      .max(10_000)
      .exactOptional()
      .describe(
        'A fixed number of pods. kubectl scale sets this field. If neither this field nor spec.autoscaling is ' +
          'set, the pool has 1 pod. When the number is lowered, idle pods are removed first.',
      ),
    paused: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, the pods take no more tasks, finish their running tasks, and are removed. Other pools get the work.',
      ),
    verifyTemplate: z
      .boolean()
      .exactOptional()
      .describe(
        'If true, a pool that autoscaling has scaled to zero starts one pod whenever its pod template changes, ' +
          'so that a broken release shows at once. The pod is removed when it is ready, or after ten minutes unless it is loading. A ' +
          'paused pool starts none, nor does an upgrade of the operator. The default is true with workloadRef and no celery.app, and otherwise false.',
      ),
    undoFailingRelease: undoFailingReleaseSchema,
    preference: z
      .number()
      .int()
      .min(0)
      .max(1000)
      .exactOptional()
      .describe(
        'The rank of this pool among pools that serve the same queue. The pool with the highest number gets the work, up to its maximum size, and the next pool gets the rest. The next pool also takes over when a pool cannot run its pods. The default is 0.',
      ),
    drainTimeout: duration()
      .default('1h')
      .describe(
        'How long a stopping pod may take to finish its running tasks, such as 30s or 2h. After that, ' +
          'unfinished tasks are requeued.',
      )
      .meta(maxHoursRule('drainTimeout', 168)),
  })
  .meta({
    'x-kubernetes-validations': [
      {
        rule: '!(has(self.autoscaling) && has(self.replicas))',
        message: 'give either autoscaling or replicas: with autoscaling, change minReplicas and maxReplicas instead',
      },
      {
        rule: '!has(self.sharedMemory) || !has(self.mountSharedMemory) || self.mountSharedMemory',
        message: 'sharedMemory is the size of a volume that mountSharedMemory: false removes; leave one of them out',
      },
      ...celeryRules,
      ...portRules,
      ...serverRules,
      gpuClaimRule,
      workloadRefRule,
    ],
  })
  .describe('The workers, their queues and their kind of node.');

/** Every pod has the pool's name in a label, and the value of a label has at most 63 characters. */
export const workerPoolNameRule = {
  rule: 'self.metadata.name.size() <= 63',
  message: 'the name of a WorkerPool must be at most 63 characters, because it is used as a label value on its pods',
} as const;

export const workerPoolStatusSchema = z
  .strictObject({
    observedGeneration: observedGeneration(),
    continuesCanvases: z
      .boolean()
      .exactOptional()
      .describe(
        "Whether the pool's workers can send the next task of a small Celery canvas (at most 32 elements) " +
          'themselves, without the operator. For a TypeScript pool with its own image, absent until a worker has ' +
          "run with it. Until then, the operator sends every step of canvases that use the pool's queues.",
      ),
    keepsResultBackend: z
      .boolean()
      .exactOptional()
      .describe("True if the pool's latest Celery workers have stored results in the app's own result backend."),
    rolledOutGeneration: z
      .int()
      .min(0)
      .exactOptional()
      .describe(
        'The latest metadata.generation that was fully rolled out: the pool was ready and had no older pods. ' +
          'If it equals metadata.generation, any pods that are starting were added by scaling, not by a rollout.',
      ),
    template: templateStatusSchema
      .exactOptional()
      .describe('Whether the current pod template has had a ready pod, or why it failed.'),
    workload: workloadStatusSchema,
    releaseHealth: releaseHealthSchema.exactOptional(),
    recentFailures: recentFailuresSchema.exactOptional(),
    ejections: ejectionsSchema,
    replacedProcesses: replacedProcessesSchema.exactOptional(),
    wrongClocks: wrongClocksSchema.exactOptional(),
    remoteControl: remoteControlStatusSchema.exactOptional(),
    startup: startupStatusSchema
      .exactOptional()
      .describe(
        'What a starting pod waits for, which pod is loading its code or model, and what failed while loading.',
      ),
    why: z
      .string()
      .max(64)
      .exactOptional()
      .describe(
        'For the WHY column: the reason why the pool is missing or has ejected pods, what is wrong with its Celery beat pod, ' +
          'or else the reason for its latest scaling decision.',
      ),
    conditions: conditionsSchema
      .exactOptional()
      .describe(
        'Ready: the pool matches its spec. Reconciling: a change is rolling out. Stalled: a fault has lasted, or ' +
          'is Unknown while it may still pass. ScalingLimited: the load needs more pods than maxReplicas allows. ' +
          'PodsSchedulable: every pod is scheduled. SettingsSafe, with runtime Celery: no setting of the app ' +
          'loses, duplicates or hides tasks. BeatSending, with celery.beat: a pod is sending the periodic tasks. ' +
          'GpusUsable, with an accelerator: the GPUs of the pods work. ' +
          'WorkloadFollowed, with workloadRef: the Deployment exists, fits the pool and has no pods of its own.',
      ),
    selector: z
      .string()
      .max(2048)
      .exactOptional()
      .describe('The label selector for the pods of this pool. kubectl scale and autoscalers need it.'),
    replicas: count().exactOptional().describe('Pods that exist.'),
    readyReplicas: count().exactOptional().describe('Pods whose worker has started.'),
    slots: z
      .strictObject({
        busy: count().describe('How many tasks the pods are running. Each uses one slot.'),
        free: count().describe('Idle slots: how many more tasks the pods could run now.'),
        closedForSuspects: count()
          .exactOptional()
          .describe('Slots that stay unused so that a task that was running when a worker died can run alone.'),
      })
      .exactOptional()
      .describe('The slots of all pods. A slot runs one task at a time. Absent while it is not known.'),
    deviceTime: deviceTimeSchema
      .exactOptional()
      .describe('How long the GPUs or other devices of the accelerator were busy and idle.'),
    gpuFaults: gpuFaultsSchema,
    gpuUse: gpuUseStatusSchema,
    podStart: podStartSchema
      .exactOptional()
      .describe('How long pods took from their creation until they could begin tasks. Absent until one was measured.'),
    ahead: aheadStatusSchema.exactOptional().describe('The expected work for which pods were started or kept.'),
    adaptive: adaptiveStatusSchema
      .exactOptional()
      .describe('With autoscaling.policy Adaptive: how long tasks have waited, and how busy the pods were.'),
    expiredTasks: expiredTasksSchema
      .exactOptional()
      .describe('The tasks that expired while they waited for the first pod. Removed after a day without one.'),
    unusedPods: unusedPodsSchema
      .exactOptional()
      .describe('With autoscaling.policy QueueDepth: how many pods were started in vain. Absent below three.'),
    beat: beatStatusSchema
      .exactOptional()
      .describe('With spec.celery.beat: the last and the next run of each periodic task in the beat schedule.'),
    lastDecision: scalingDecisionSchema
      .exactOptional()
      .describe('The latest decision about the number of pods, with its inputs.'),
    earlierDecisions: z
      .array(earlierDecisionSchema)
      .max(limits.earlierDecisions)
      .meta({ 'x-kubernetes-list-type': 'atomic' })
      .exactOptional()
      .describe(
        'The sizes that the pool had before the latest decision, the newest first, each with why and when it began.',
      ),
  })
  .describe('The observed state of the pool.');

export type WorkerPoolSpec = z.output<typeof workerPoolSpecSchema>;
export type WorkerPoolStatus = z.output<typeof workerPoolStatusSchema>;

/** A WorkerPool as the API server returns it: validated, with defaults. */
export interface WorkerPool {
  readonly apiVersion: typeof apiVersion;
  readonly kind: 'WorkerPool';
  readonly metadata: ObjectMetadata;
  readonly spec: WorkerPoolSpec;
  /** The spec as it is stored, if `withWorkload` has made `spec` the effective one. */
  readonly ownSpec?: WorkerPoolSpec;
  readonly status?: WorkerPoolStatus;
}
