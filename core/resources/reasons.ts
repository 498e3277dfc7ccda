import { keyedQueueReasons } from './task-queue/keyed-queue-reasons.ts';
import { failureTypes } from './workflow/failure-types.ts';

/**
 * The reasons of the conditions and Events of Arpeggio's resources, each with its explanation for users. Scripts
 * compare reasons, so a released reason never changes its meaning. The reference documentation is generated from these
 * sentences.
 */

/** Reasons of a Workflow's condition Succeeded, shown as STATE. */
export const workflowReasons = {
  Pending: 'The operator has seen the workflow and has not started it yet.',
  Running: 'Tasks are waiting or running.',
  Suspended: 'spec.suspend is true: no more tasks are sent. Tasks that were already sent continue.',
  Cancelling:
    'The workflow was cancelled or its deadline passed. Waiting tasks were withdrawn, and running tasks were ' +
    'asked to stop and have up to 30 s to do so.',
  WaitingForSignal: 'No task can run until a `wait` step gets its signal. status.waitingFor lists these steps.',
  Finalizing:
    'The outcome is final, and the callbacks (link), errbacks (linkError) and clean-up tasks (finally) are ' +
    'running.',
  Succeeded: 'Every task that the workflow needed succeeded.',
  Failed: 'A task failed permanently, and the steps that depended on it were skipped.',
  Cancelled:
    'The workflow was cancelled before it ended: by spec.cancel, or because a task that it needed was revoked.',
  DeadlineExceeded:
    'spec.deadline passed before the workflow ended. Waiting tasks were withdrawn, and running tasks were asked ' +
    'to stop.',
  ReleaseFailed: 'The release of a WorkerPool that the workflow uses could not start, or was undone.',
  Invalid: 'The spec is invalid; the message names the field. Delete the workflow and recreate it.',
  SpecChanged:
    'The spec was changed after the run started, so the run was stopped. Delete the workflow and recreate it.',
  TemplateNotFound: 'A WorkflowTemplate that the workflow uses does not exist; the workflow waits until it does.',
  SealKeyMissing: "The operator's key Secret lacks the key that sealed the arguments; the workflow waits for it.",
  WaitingForLimit:
    'Other runs hold all permits of spec.limit. The workflow starts automatically when one is free, and has no ' +
    'tasks until then.',
  WaitingForRelease:
    'A WorkerPool that the workflow uses is replacing its pods with a new release. The workflow starts when no ' +
    'older pod can take its tasks. See spec.waitForRelease.',
  Skipped: 'Other runs held all permits of spec.limit, whose overlap is Skip. No task ran.',
  NoQueue:
    'A task is ready to run, but there is no TaskQueue that it can be sent to. The task waits until there is ' + 'one.',
  RouteConflict:
    'A task is ready to run, but its name matches spec.routes of two TaskQueues equally well. The task waits ' +
    'until one of the routes is changed.',
  QueuesWithDifferentResults:
    'A task is waiting, because its queue stores results in a different Redis server, database or prefix than ' +
    'the run uses.',
  QueueMoved:
    'Tasks were sent to a TaskQueue that has since changed to a connection that the run cannot use. The tasks ' +
    'wait until spec.connection is changed back.',
  ConnectionNotReady:
    'The broker or result store that the run uses is unavailable. The run resumes automatically when the ' +
    'connection recovers.',
  OperatorFull:
    'The operator does not have enough memory for more runs. The workflow starts automatically when other runs ' +
    'have ended.',
  OperatorError:
    'The operator hit an internal error on this run and retries automatically. This is a bug: please report ' +
    'it, with the details from the operator log.',
  DataLost:
    'Redis lost the state of the run, and too little remains to recover it. Delete the workflow and recreate it.',
  Restored:
    'The workflow was restored from a backup and had already started before, so it does not run again. To run ' +
    'it, use kubectl arpeggio resubmit.',
  UnknownPlanVersion:
    'The run was started by a newer version of the operator. This version cannot read it, and leaves it unchanged.',
} as const;

export { failureTypes };

/** Reasons of the Kubernetes events of a Workflow. The event for its end has the reason of its condition instead. */
export const workflowEventReasons = {
  SuspendRequested: 'spec.suspend became true: no more tasks are sent until it is false again.',
  Resumed: 'spec.suspend became false: the workflow continues.',
  CancelRequested: 'spec.cancel became true: waiting tasks are withdrawn, and running tasks are asked to stop.',
  RetryRequested: 'spec.retryFailed was increased: failed, lost and cancelled tasks run again.',
  RetryRefused:
    'spec.retryFailed was increased, but the run is not retried while spec.cancel is true. The message says ' +
    'what to set.',
  OperatorFull: 'spec.retryFailed was increased; the run restarts as soon as the operator has enough free memory.',
  WaitingForLimit: 'spec.retryFailed was increased; the run restarts as soon as it gets a permit of spec.limit.',
  Replaced: 'A newer run with the same spec.limit and overlap: Replace has cancelled this one. The message names it.',
  ReleaseFailed: "The run's release has failed. With waitForRelease: Preferred, the run started on older pods.",
  ReleaseUndone: "The release of one of the run's pools was undone, so the run uses the older code.",
  ReleaseStalled:
    'The release that the run waited for made no progress for ten minutes, so the run started although older pods ' +
    'may take its tasks.',
  SignalRefused:
    'A signal came through the broker before the run could keep it, for example while its template was missing. ' +
    'Send it again.',
  DataLost: 'The Redis that stores the run lost data. The message says how many tasks run again.',
  NoWorkerPool:
    'Tasks are waiting in a TaskQueue that no WorkerPool serves, and no worker has consumed from it for 10 s.',
  HandlerFailed:
    'A callback, errback or clean-up failed. The outcome of the workflow is unchanged; see status.handlers for ' +
    'details.',
  WorkerPoolStuck:
    'Tasks are waiting in a queue from which no worker has consumed for 10 s, and no WorkerPool that serves it ' +
    'can run its pods.',
  TasksLost: 'Tasks lost their workers more times than allowed.',
  CanvasSimplified:
    'A Celery client sent the canvas of this workflow, and part of it has no equivalent in a Workflow. The ' +
    'message says what was left out.',
  RunsAgainAfterTtl:
    'Argo CD or Flux manages the workflow. When spec.ttlAfterFinished deletes the workflow, that tool will ' +
    'recreate it, and it will run again.',
  QueueMoved: "Tasks are still waiting in the old queue after their TaskQueue's connection changed.",
  WorkerSilent:
    "A worker that holds one of the run's tasks has stopped responding. The message names its pod and node.",
} as const;

/** Reasons of a WorkflowTemplate's condition Ready. */
export const workflowTemplateReasons = {
  Valid: 'Workflows can be created from the template.',
  Invalid: 'The template is invalid; the message names the field. Workflows that reference it end as Invalid.',
  TemplateNotFound: 'A step uses a WorkflowTemplate that does not exist. Workflows wait until it does.',
} as const;

/** Reasons of a TaskQueue's condition Ready. */
export const taskQueueReasons = {
  Ready: 'The queue can be used.',
  Paused: 'The queue can be used, but spec.paused is true: workers do not consume from it.',
  NoWorkerPool:
    'The queue can be used, but no WorkerPool serves it, and none of its waiting messages has been consumed ' +
    'for 10 s. An external Celery worker may still serve it.',
  WorkerPoolStuck:
    'The queue can be used, but none of its waiting messages has been consumed for 10 s, and no WorkerPool ' +
    'that serves it can run its pods.',
  ValueStoreUnavailable:
    'The queue can be used, but the object store or volume for its large results is unavailable: tasks that ' +
    'return or receive a large result wait for minutes, and then fail. The message says how to fix it.',
  QueueArgumentsDiffer:
    'The queue can be used, but its arguments in RabbitMQ differ from queueArguments, maxPriority or ' +
    'queueType. The message names one difference.',
  BindingsMissing:
    'The queue can be used, but it was created again in RabbitMQ, and lacks the bindings of its app until a pod ' +
    'has started. Until then, tasks that are sent through an exchange are lost.',
  BindingRefused: "The queue can be used, but RabbitMQ has refused one of its app's bindings. The message says why.",
  TasksLeftBehind:
    'The queue can be used, but its connection or queueName changed, and the old queue still has tasks that the ' +
    'operator has not moved, or does not answer.',
  ...keyedQueueReasons,
  RedisMayEvict:
    'The queue can be used, but a Redis of its connection is configured to evict keys when its memory is full. ' +
    'Set maxmemory-policy to noeviction.',
  RedisRefusesClients:
    'The queue can be used, but a Redis of its connection has reached maxclients, so workers wait for connections.',
  KeysOverlap: 'The queue can be used, but its Redis key overlaps with the keys of another namespace.',
  KeysEvicted:
    'The queue can be used, but a Redis of its connection has evicted keys for lack of memory within the last ' +
    'hour.',
  ConnectionNotFound: 'The connection Secret does not exist in this namespace.',
  ConnectionInvalid: 'The connection Secret is invalid; the message names the key.',
  HostNotAllowed: 'The connection Secret names a host that the administrator did not allow.',
  ConnectionTaken:
    "Another namespace already uses the same server, database and key prefix as the queue's connection Secret, " +
    'or keys that overlap with that prefix or with the queue.',
  BrokerUnreachable: 'The broker is not responding.',
  ResultsUnreachable: 'The result store is not responding.',
  AuthenticationFailed: 'The broker or the result store refuses the user name or the password.',
  NotPermitted: 'The user account of the connection lacks a required permission.',
  UnsupportedServer: 'The type or version of the server is not supported.',
  WritesRefused:
    'The broker or the result store is rejecting writes, for example because it is out of memory or disk space.',
  QueueUnavailable:
    'The RabbitMQ node that has the queue is away, or the quorum queue has no majority. Other queues are not affected.',
  QueueFull:
    'The RabbitMQ queue has reached its maximum length and is rejecting messages. Publishers wait until it ' +
    'accepts them again.',
  RouteConflict: "Another TaskQueue in the namespace has a route that conflicts with one of this queue's routes.",
  TakenByWorkers:
    'The queue sets spec.canvases, so only the operator may consume from it, but a WorkerPool serves it. Remove ' +
    'the queue from the pool.',
  QueueNameTaken: 'Another TaskQueue in the namespace uses the same queue name in the broker and the same connection.',
} as const;

/** Reasons of the Kubernetes events of a TaskQueue. */
export const taskQueueEventReasons = {
  CanvasSimplified:
    'Part of a canvas is not supported and was left out; the message says which. This is reported on the queue ' +
    'because the run has no Workflow object.',
  CanvasRefused: 'A canvas was rejected, and its client receives a failure. The message gives the cause.',
  AskingApp:
    'Canvases are waiting for a worker pod to report the task routes of its Celery app. The message names the pool.',
} as const;

/** Reasons of a TaskQueue's condition MessagesKept, which only queues of a RabbitMQ have. */
export const messagesKeptReasons = {
  Kept: 'Messages stay in the queue until a worker consumes them.',
  OldestDropped:
    'The queue has a length limit and drops its oldest messages when it is full, so tasks are lost. The ' +
    'message names the setting and what to do.',
  MessagesExpire: 'The queue drops messages that wait for too long, so tasks are lost.',
  QueueExpires: 'RabbitMQ deletes the queue with its messages when it is unused for some time, or has auto_delete.',
  LowDeliveryLimit:
    'The quorum queue drops a message after a few redeliveries, which happen when workers die or lose their ' +
    'connection.',
  NoManagement:
    'It is unknown whether the queue can drop messages: the connection Secret has no URL of the RabbitMQ ' +
    'management API (its key `management`), so only message counts are read.',
  ManagementUnavailable:
    'It is unknown whether the queue can drop messages: the RabbitMQ management API is not responding. Nothing ' +
    'else depends on that API.',
} as const;

/** Reasons of a WorkerPool's condition Ready. */
export const workerPoolReadyReasons = {
  Ready: 'The Deployment and its pods match the spec.',
  ScaledToZero: 'No work is known, so the pool is scaled to zero pods.',
  Paused: 'spec.paused is true: the pods finish their tasks and are removed.',
  Progressing: 'Pods are being started or replaced.',
  Stuck:
    'No pod is ready, and one has been unschedulable for a minute or has not started for ten minutes, or a node ' +
    'keeps rejecting them. The message gives the cause.',
  PartlyStuck: 'Some pods are working, but another is missing for one of the causes of Stuck.',
  TemplateFailed:
    'A pod of the current template could not start, and none has been ready. This lasts until a pod is ready ' +
    'or the template changes, also while the pool has no pods. The message gives the cause.',
  QueueNotFound: 'A TaskQueue that spec.queues names does not exist.',
  QueuesWithDifferentConnections: 'The TaskQueues of spec.queues do not share one connection.',
  QueueOfOtherRuntime:
    "An older pool with a different runtime serves one of this pool's queues. This pool runs no pods, because " +
    'Celery workers drop tasks that they have not registered.',
  ConnectionNotReady: "The broker or result store of the pool's queues cannot be used at present.",
  ImagePullFailed: "The image cannot be pulled; the message has the node's error.",
  ContainerCrashing: 'The worker container keeps exiting; the message says how it last terminated.',
  ContainerConfigError:
    'The container cannot be created, for example because a Secret or ConfigMap that it references is missing.',
  PythonMissing:
    'The image of a Celery pool does not contain the executable that spec.celery.command names, which defaults ' +
    'to python.',
  CeleryMissing: "Celery is not installed in the image's Python environment.",
  CeleryTooOld: "The image's Celery version is older than 5.2.",
  CeleryUnsupported:
    "The image's Celery, kombu or redis-py lacks a feature that Arpeggio needs to start the worker; the " +
    'message names it.',
  RedisMissing: "The image has Celery but not its Redis client. Install 'celery[redis]' with pip.",
  PoolMissing:
    'The image cannot load spec.celery.pool, for example because gevent, eventlet or greenlet is not installed.',
  DevicesUnknown:
    'accelerator.perTask assigns GPUs to tasks and needs the UUIDs of the NVIDIA MIG devices, but nvidia-smi ' +
    'does not list them.',
  GpuUnusable:
    "With accelerator.check: Require, the GPUs of a new pod have failed the check. The message has the driver's " +
    'error, the node and the remedy. The pod waits.',
  GpuLost:
    'With accelerator.check: Require, a running pod has lost a GPU. It finishes its tasks, takes no more, and counts ' +
    'as no capacity. The status is True while another pod works.',
  ServerDown:
    'A sidecar of neededSidecars or accelerator.container was ready, and is no longer. Its pod takes no tasks until ' +
    'it is ready again. The status is True while another pod works.',
  LauncherNotAttached:
    "Without spec.celery.app, the container's command must start one Celery worker that the launcher can attach " +
    'to, and it does not. The message has the remedy.',
  AppNotImportable: 'The Celery app of spec.celery.app cannot be imported; the message says why.',
  CertificateRefused:
    'A Celery pod rejects the TLS certificate of the broker or result store, for example because the ' +
    'certificate is for another host. The pod waits.',
  QueueIsStream: 'A queue of a Celery pool is a RabbitMQ stream, which cannot be used for tasks. The pods wait.',
  StartupFailed:
    'A startup hook raised an exception in a pool with celery.failOnStartupError, or all processes of a Celery worker keep dying while they load.',
  WorkerNotOnline:
    'A pod is running, but its worker has not come online for a minute, for example because the image is not ' +
    'built FROM the Arpeggio worker image.',
  WorkerUnresponsive:
    'The worker of a running pod has stopped reporting, or cannot reach a server. The pod keeps its tasks, but ' +
    'counts as no capacity. The status is True while another pod works.',
  QueueUnavailable:
    'The RabbitMQ node of one of its queues is away. The status is True: the pods serve the other queues.',
  WorkerWriteRefused: "Redis refuses a write of a worker, which keeps trying. The message quotes the server's reply.",
  AnnotationNotAllowed:
    'spec.podAnnotations has an annotation that is not listed in allowedPodAnnotations of the Helm chart.',
  LabelNotAllowed: 'spec.podLabels has a label that is not listed in allowedPodLabels of the Helm chart.',
  WorkloadNotFound:
    'The Deployment of spec.workloadRef does not exist, and the pool has no earlier pod template of it.',
  WorkloadRefused:
    'The pod of spec.workloadRef needs a user, a volume or a privilege that the pool may not have, or it is not ' +
    'clear which container is the worker.',
  SideContainerFailing:
    'A sidecar, an init container or an injected container cannot start or keeps failing; the message names it.',
  DeploymentNotOurs: 'A Deployment with the same name already exists and is not owned by this pool.',
  DeploymentRefused: 'The API server refuses the Deployment; the message says why.',
  ReleaseUndone:
    'The release failed tasks that worked before, so spec.undoFailingRelease has restored the previous one.',
  RolloutPaused: 'The Deployment is paused, so pods start from the previous pod template.',
  FieldDropped:
    'The API server drops resourceClaims, an image volume or sidecars, because their feature gate is disabled. ' +
    'The pool runs no pods.',
  PodsRefused: 'The API server refuses the pods, for example because of a quota or an admission rule.',
  Deleting: 'The pool or its namespace is being deleted.',
} as const;

/** Reasons of the Kubernetes events of a WorkerPool. */
export const workerPoolEventReasons = {
  LauncherEmbedded: 'Pods cannot get the launcher from a ConfigMap, so their command holds it. The message says why.',
  PodEjected:
    'A pod kept failing a task that other pods complete, or had a fatal error, and is out of service for now.',
  PodsFailOnNode: 'Several pods of the pool were ejected on one node within a day, and have not recovered.',
  ReleaseFailing: 'The release fails tasks that worked before. The message names them.',
  ReleaseResumed: 'A release that was undone is rolled out again. The message says why.',
  ReleaseUndone: 'The release failed tasks that worked before, and the previous pod template is being restored.',
  TemplateFailed: 'A pod of a template that has never had a ready pod could not start. The message gives the cause.',
} as const;

/** Reasons of a WorkerPool's condition ScalingLimited. */
export const scalingLimitedReasons = {
  WithinBounds: 'The number of pods matches the load.',
  TooManyReplicas: 'The load needs more pods than maxReplicas.',
  TooFewReplicas: 'The load needs fewer pods than minReplicas.',
  OtherScaler: "Another program keeps resizing the pool's Deployment; the message names it.",
  InvalidWindow: 'One of autoscaling.windows has an invalid expression or time zone, and stays closed.',
  NotAutoscaled: 'The number of pods is fixed by spec.replicas.',
  UnknownDepth: 'The depth of a queue is not known, so the pool does not scale down.',
} as const;

/** Reasons of a WorkerPool's condition PodsSchedulable. */
export const podsSchedulableReasons = {
  AllScheduled: 'Every pod is scheduled on a node.',
  NoPods: 'There are no pods.',
  Unschedulable: 'A pod cannot be scheduled on any node; the message is that of the scheduler.',
  SchedulingGated: 'Kueue or another controller blocks a pod with a scheduling gate; the message names the gate.',
} as const;

/**
 * Reasons of the condition SettingsSafe of a WorkerPool with runtime Celery, based on the settings that its workers
 * report.
 */
export const settingsSafeReasons = {
  AllSafe: 'No setting of the Celery app loses, duplicates or hides tasks.',
  ResultsElsewhere: 'The workers store results in a different backend than the connection Secret specifies.',
  SettingOverruled: 'The Celery app changes a setting after the operator has set it; the message names it.',
  JsonRefused: 'accept_content does not include json, which the tasks of Workflows are serialized in.',
  ResultsNotJson: 'result_serializer is not json, so Workflows cannot read results.',
  AcknowledgedEarly: 'Tasks with acks_late=False are lost when their pod dies.',
  ClientsLookElsewhere:
    "The app's clients read results from a different backend than the workers write to, such as a database " +
    '(django-db) or RPC.',
  ClientsSendElsewhere:
    'The app is configured for a different kind of broker than the connection Secret specifies, such as SQS, so ' +
    'its clients send tasks that no pool receives.',
  OwnStrategy:
    'A task buffers messages with a custom Strategy, as celery-batches does, but the pool does not let workers ' +
    'prefetch a whole batch.',
  PrioritiesDiffer: 'The app has a different sep or priority_steps than the connection Secret specifies.',
  PriorityUncounted: 'priority_steps begins above 0 and ends above 9, so tasks without a priority start no pods.',
  PrefixDiffers:
    'The app has a different global_keyprefix than the connection Secret specifies, so its clients and the ' +
    'workers use different Redis keys.',
  QueueArgumentsDiffer:
    'The app declares a queue with different arguments than it has in RabbitMQ. The workers use the existing ' +
    'queue, but clients of the app cannot send to it.',
  QueueMissing:
    'The app declares or routes to a queue that has no TaskQueue. Tasks sent there would wait, and no pool ' +
    'starts for them.',
  OptionRefused:
    'The workers are started with an option that is not allowed in celery.args, such as --beat; the message ' +
    'names it.',
  CeleryUntested:
    'The image has a newer Celery version than Arpeggio is tested with. The status of the condition is Unknown.',
  SignaturesDiffer:
    'A function that Arpeggio patches has other parameters than in the tested releases. The status is Unknown.',
  RoutesDiffer: 'The app routes a task to a queue, but the routes of the TaskQueues, which Workflows follow, do not.',
  SilentAtZero:
    "The operator cannot read the app's remote control commands, so the pool answers no ping while it has no pod.",
  SpeedupsSkipped: "The image's Celery, kombu or redis-py lacks a name that Arpeggio uses only to run tasks faster.",
  CallsRunAlone:
    'A BatchTask gets no batches, because its class has its own __call__ without batch_through_call, or its own on_failure or after_return without batch_cleans_up.',
  TimeLimitsIgnored:
    'Tasks that are not async def have time limits, which the pool asyncio cannot enforce; the message names them.',
  PoolTypeDiffers:
    "No setting is unsafe. The workers use the app's worker_pool instead of the prefork pool in the spec.",
  SettingsDormant:
    'No setting is unsafe. Some settings of the app have no effect, because they need task_acks_late and the ' +
    'app does not set it.',
  SettingsUnknown: 'No setting is known to be unsafe. The app has settings that Arpeggio does not recognize.',
  SettingsReplaced: 'No setting is unsafe. The pool overrides settings of the app; the message names them.',
} as const;

/** Reasons of a WorkerPool's last decision about its number of pods. */
export const scalingDecisionReasons = {
  Fixed: 'The number of pods is fixed by spec.replicas.',
  Demand: 'The number of pods matches the waiting and running tasks.',
  NoDemand: 'No tasks are waiting or running.',
  Paused: 'spec.paused is true.',
  IdleTimeout: 'There is no work, but one pod is kept until idleTimeout has passed.',
  StartAhead:
    'Work is expected soon, and pods were started or kept for it because of autoscaling.startAhead or startBeforeExpiry.',
  OtherScaler: 'The pool yields to another program that resizes its Deployment.',
  VerifyTemplate: 'There is no work, but spec.verifyTemplate starts one pod to check a new pod template.',
  HoldsCountdowns:
    'There is no work, but one pod stays to hold tasks that wait in RabbitMQ for their countdown or eta.',
  DeclareBindings: 'There is no work, but one pod starts to declare the bindings that a RabbitMQ queue has lost.',
  ExpectedLoad: 'The adaptive policy keeps pods for the load that it expects, and a margin.',
  RecurringBursts: 'The adaptive policy keeps pods for bursts of tasks that recur.',
  KeptWarm: 'There is no work, but the adaptive policy keeps one pod for the next task.',
  Stalled: 'Tasks have waited much longer than the adaptive policy predicted, so each of them gets a slot.',
  MinReplicas: 'The load needs fewer pods, but minReplicas is the lower limit.',
  Window: 'The load needs fewer pods, but one of autoscaling.windows raises the lower limit.',
  MaxReplicas: 'The load needs more pods, but maxReplicas is the upper limit.',
  ScaleDownDelay: 'Fewer pods would be enough, but scaleDownDelay has not passed yet.',
  BusyPods:
    'Fewer pods would be enough, but the surplus pods are still running tasks. They accept no new tasks, and ' +
    'are removed when they have finished.',
  Rollout:
    'Fewer pods would be enough, but a rollout is in progress. The surplus pods are removed when it completes, ' +
    'or when no tasks are running.',
  UnknownDepth: 'The depth of a queue is not known, so the pool does not scale down.',
} as const;

export type WorkflowReason = keyof typeof workflowReasons;
export type FailureType = keyof typeof failureTypes;
export type WorkflowEventReason = keyof typeof workflowEventReasons;
export type TaskQueueReason = keyof typeof taskQueueReasons;
export type MessagesKeptReason = keyof typeof messagesKeptReasons;
export type WorkerPoolReadyReason = keyof typeof workerPoolReadyReasons;
export type WorkerPoolEventReason = keyof typeof workerPoolEventReasons;
export type SettingsSafeReason = keyof typeof settingsSafeReasons;
export type PodsSchedulableReason = keyof typeof podsSchedulableReasons;
