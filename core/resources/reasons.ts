import { keyedQueueReasons } from './keyed-queue-reasons.ts';

/**
 * The reasons of the conditions and Events of Arpeggio's resources, each with its explanation for users. Scripts
 * compare reasons, so a released reason never changes its meaning. The reference documentation is generated from these
 * sentences.
 */

/** Reasons of a Workflow's condition Succeeded, shown as STATE. */
export const workflowReasons = {
  Pending: 'The operator has seen the workflow and has not begun it yet.',
  Running: 'Tasks are waiting or running.',
  Suspended: 'spec.suspend is true: nothing more is sent. What was sent already goes on.',
  Cancelling:
    'It was cancelled or its deadline passed; what waits was withdrawn, and what runs was asked to stop and has up to 30 s.',
  Finalizing: 'The outcome is fixed; link, linkError and finally are being run.',
  Succeeded: 'Every task it needed succeeded.',
  Failed: 'A task failed for good; what depended on it was skipped.',
  Cancelled: 'It was cancelled before it ended: by spec.cancel, or because a task that it needed was revoked.',
  DeadlineExceeded: 'spec.deadline passed before it ended; what waited was withdrawn, what ran was asked to stop.',
  Invalid: 'The spec cannot be run; the message names the place. Delete the workflow and create it anew.',
  SpecChanged:
    'The spec no longer is the one that was begun, and the run was stopped. Delete the workflow and create it anew.',
  TemplateNotFound: 'The WorkflowTemplate that spec.template names does not exist; the workflow waits until it does.',
  NoQueue: 'A task is due that no TaskQueue takes; it waits until one does.',
  RouteConflict: 'A task is due that two TaskQueues claim equally; it waits until one gives way.',
  QueuesWithDifferentResults:
    'A task is due on a queue whose results lie in another Redis, database or prefix than those of the run; it waits.',
  QueueMoved:
    'Tasks were sent to a TaskQueue whose connection or queueName has changed since. They wait until it is changed back.',
  ConnectionNotReady: 'The connection of the run cannot be used at present; the run goes on by itself when it can.',
  OperatorFull: 'The operator has no memory for more runs; the workflow begins by itself when others have ended.',
  OperatorError:
    'The operator failed on the run and tries again by itself. That is a defect of it: its log tells more, please report it.',
  DataLost:
    'The Redis of the run lost it, and too little is known of it to go on. Delete the workflow and create it anew.',
  Restored:
    'It came back from a backup, in which it had begun, and does not run again. kubectl arpeggio resubmit runs it.',
  UnknownPlanVersion: 'The run was begun by a newer operator, which this one does not understand; it is left alone.',
} as const;

/** Types of failures that the operator itself detects, in addition to those that workers report. */
export const failureTypes = {
  ResultTooLarge: 'A result or a list of them is too large. Use a value store, or return where the data is.',
  ValueNotStored: 'The task ran, and its large result could not be put into the value store. The message says why.',
  ValueUnavailable:
    'The task did not run, as a large value in its arguments could not be had: it is gone from the value store, or the worker cannot reach that.',
  ResultUnreadable:
    'The task ran, and its worker stored the result in a form that is not read: pickled, say. The message names the setting.',
  ResultLost: 'A result that was still needed is gone from Redis.',
  WorkerLost:
    'The task was lost with its worker more often than it may be. Where its worker lived to say so, the type is WorkerLostError, and it counts the same.',
  HandlerTimeout: 'A callback, errback or clean-up did not end in time.',
  WaitLimitExceeded:
    'The task was due for longer than its waitLimit, and did not begin. The message says what it waited for.',
  TimeLimitExceeded: 'The task ran longer than its timeLimit, and its worker neither ended it nor told so.',
  Expired: 'No worker took the task before its expires.',
  Unstoppable: 'The task was asked to stop and went on; its result no longer counts.',
  NoSuchField: 'A $result names a field that the result does not have.',
  NotAList: 'A map was to go over what is no list or too long a one, or to unpack an item that is no list.',
  BatchMismatch: 'The task of a map with batch returned no list, or a list without exactly one result for each item.',
  TooManyFailures:
    'More members of a map, group or chord failed than its maxFailures allows. The others were stopped or never sent.',
  TooManyMembers: 'A map within a map, or the one around it, would give the workflow more members than it may have.',
  ConditionFailed: 'The CEL expression of when, or of retry.when, could not be judged; the message says why.',
  NoResult:
    'Its worker is done with the task and stored no result: it raised Ignore or Reject, its result is ignored, or its message could not be read.',
  PoisonMessage:
    'Workers died again and again while they ran this task and no other; its message lies in the dead-letter queue.',
} as const;

/** Reasons of the Kubernetes events of a Workflow. The event for its end has the reason of its condition instead. */
export const workflowEventReasons = {
  SuspendRequested: 'spec.suspend became true: nothing more is sent until it is false again.',
  Resumed: 'spec.suspend became false: the workflow goes on.',
  CancelRequested: 'spec.cancel became true: what waits is withdrawn, what runs is asked to stop.',
  RetryRequested: 'spec.retryFailed was raised: what failed, was lost or was cancelled runs again in a new round.',
  RetryRefused:
    'spec.retryFailed asks for a round, and spec.cancel is true: no round begins; the message says what to set.',
  OperatorFull: 'spec.retryFailed asks for a round, which waits until the operator has memory for it.',
  DataLost: 'The Redis of the run lost data; the message counts what runs again.',
  NoWorkerPool: 'Tasks wait in a TaskQueue that no WorkerPool serves, and nobody has taken anything from it for 10 s.',
  HandlerFailed:
    'A callback, errback or clean-up failed. The outcome of the workflow stays what it is; status.handlers tells more.',
  WorkerPoolStuck:
    'Tasks wait in a queue from which nobody has taken anything for 10 s, and no WorkerPool that serves it can run its pods.',
  TasksLost: 'Tasks were lost with their workers more often than they may be.',
  CanvasSimplified:
    'A Celery client sent the canvas of this workflow, and part of it has no counterpart; the message says what was left out.',
  RunsAgainAfterTtl:
    'Argo CD or Flux manages the workflow, and makes it again after spec.ttlAfterFinished has deleted it.',
  QueueMoved: 'Tasks wait where their TaskQueue was before its connection or queueName changed.',
  WorkerSilent: 'A worker that has a task of it says nothing any more; the message names its pod and node.',
} as const;

/** Reasons of a WorkflowTemplate's condition Ready. */
export const workflowTemplateReasons = {
  Valid: 'Workflows can be made from the template.',
  Invalid: 'The template has a mistake; the message names the place. Workflows that name it end as Invalid.',
} as const;

/** Reasons of a TaskQueue's condition Ready. */
export const taskQueueReasons = {
  Ready: 'The queue can be used.',
  Paused: 'The queue can be used, and spec.paused is true: no worker takes anything from it.',
  NoWorkerPool:
    'The queue can be used, and messages wait in it that nobody has taken for 10 s; no WorkerPool serves it. A Celery worker may.',
  WorkerPoolStuck:
    'The queue can be used, and messages wait in it that nobody has taken for 10 s; no WorkerPool that serves it can run its pods.',
  ValueStoreUnavailable:
    'The queue can be used, and the object store or volume for its large results cannot: tasks that return or get one wait for minutes, and then fail. The message names the way out.',
  QueueArgumentsDiffer:
    'The queue can be used, and RabbitMQ has it with other arguments than queueArguments, maxPriority and queueType say. The message names one.',
  TasksLeftBehind:
    'The queue can be used, and tasks wait where it was before its connection or queueName changed. No pool serves them there.',
  ...keyedQueueReasons,
  RedisMayEvict:
    'The queue can be used, and a Redis of its connection deletes keys when its memory is full. Set maxmemory-policy to noeviction.',
  KeysEvicted:
    'The queue can be used, and a Redis of its connection has deleted keys for lack of memory within the last hour.',
  ConnectionNotFound: 'The connection Secret does not exist in this namespace.',
  ConnectionInvalid: 'The connection Secret cannot be used as it stands; the message names the key.',
  HostNotAllowed: 'The connection names a host that the administrator did not allow.',
  ConnectionTaken: 'Another namespace already uses the same server, database and prefix.',
  BrokerUnreachable: 'The broker does not answer.',
  ResultsUnreachable: 'The result store does not answer.',
  AuthenticationFailed: 'The broker or the result store refuses the user name or the password.',
  NotPermitted: 'The account of the connection may not do what is needed.',
  UnsupportedServer: 'The server is of a kind or version that cannot be used.',
  WritesRefused: 'The broker or the result store takes no writes at present: it is out of memory or disk, say.',
  QueueFull:
    'The queue is in RabbitMQ, has a maximum length, and refuses messages at present. Whoever has messages for it waits.',
  RouteConflict: 'Another TaskQueue of the namespace claims one of the routes equally.',
  TakenByWorkers:
    'The messages of the queue are canvases, and a WorkerPool serves it: its workers would take them. Remove the queue from the pool.',
  QueueNameTaken: 'Another TaskQueue of the namespace has the same name on the wire and the same connection.',
} as const;

/** Reasons of the Kubernetes events of a TaskQueue. */
export const taskQueueEventReasons = {
  CanvasSimplified:
    'Part of a canvas has no counterpart, and its run has no Workflow to say so; the message says what was left out.',
  CanvasRefused: 'A canvas does not run, and its client gets a failure; the message says why.',
  AskingApp: 'Canvases wait until a pod of the pool that the message names says where its app sends each task.',
} as const;

/** Reasons of a TaskQueue's condition MessagesKept, which only queues of a RabbitMQ have. */
export const messagesKeptReasons = {
  Kept: 'Messages stay in the queue until a worker takes them.',
  OldestDropped:
    'The queue is limited and drops its oldest messages when it is full, so tasks are lost. The message names the setting and what to do.',
  MessagesExpire: 'The queue drops messages that wait for too long, so tasks are lost.',
  QueueExpires: 'RabbitMQ deletes the queue with its messages when nobody uses it for some time.',
  LowDeliveryLimit:
    'The quorum queue drops a message that has come back a few times, as it does when workers die or lose their connection.',
  NoManagement: 'It is not known: the connection has no key management, so only the numbers of messages are read.',
  ManagementUnavailable: 'It is not known: the management API does not answer. Nothing else depends on it.',
} as const;

/** Reasons of a WorkerPool's condition Ready. */
export const workerPoolReadyReasons = {
  Ready: 'The Deployment is as the spec says, and so are its pods.',
  ScaledToZero: 'There is no work, and no pod is wanted.',
  Paused: 'spec.paused is true: the pods finish their tasks and go.',
  Progressing: 'Pods are being started or replaced.',
  Stuck: 'No pod is ready, and one has found no node for a minute or has not started for ten; the message says why.',
  PartlyStuck: 'Some pods work, and another has found no node for a minute or has not started for ten.',
  QueueNotFound: 'A TaskQueue that spec.queues names does not exist.',
  QueuesWithDifferentConnections: 'The TaskQueues of spec.queues do not share one connection.',
  QueueOfOtherRuntime:
    'An older pool of the other runtime serves one of its queues, and Celery workers drop tasks that they do not know. This pool runs no pods.',
  ConnectionNotReady: 'The connection of the queues cannot be used at present.',
  ImagePullFailed: 'The image cannot be pulled; the message says what the node was told.',
  ContainerCrashing: 'The worker ends again and again; the message says how it ended last.',
  ContainerConfigError: 'The container cannot be made: a Secret or ConfigMap that it names is missing, say.',
  PythonMissing:
    'The image of a Celery pool has no program of the name in spec.celery.command, which is python when absent.',
  CeleryMissing: 'The Python of the image has no Celery.',
  CeleryTooOld: 'The image has a Celery before 5.2.',
  CeleryUnsupported:
    "The image's Celery, kombu or redis-py lacks something that the launcher needs; the message names it.",
  RedisMissing: "The image has Celery without its client for Redis, which pip installs with 'celery[redis]'.",
  PoolMissing: 'The image cannot load spec.celery.pool: gevent or eventlet is not installed, say.',
  DevicesUnknown: 'accelerator.perTask needs the UUIDs of the MIG devices, and nvidia-smi does not list them.',
  AppNotImportable: 'The Celery app of spec.celery.app cannot be imported; the message says why.',
  CertificateRefused:
    'A Celery pod refuses the certificate of a server of its connection, and waits: it is for another host, say.',
  QueueIsStream: 'A queue of a Celery pool is a stream of RabbitMQ, which cannot hold tasks. The pods wait.',
  WorkerNotOnline:
    'A pod runs, and no worker in it has come online for a minute: the image is not made FROM the Arpeggio worker image, say.',
  WorkersTooOld:
    'Its workers take nothing from one of its queues, because they do not support its rules: perKey and unique need 0.4.0, and strictOrder, includeScheduled and alternative key paths need 0.5.0.',
  AnnotationNotAllowed: 'spec.podAnnotations has an annotation that the administrator did not allow.',
  LabelNotAllowed: 'spec.podLabels has a label that the administrator did not allow.',
  SideContainerFailing: 'A sidecar or an init container cannot start or keeps failing; the message names it.',
  DeploymentNotOurs: 'A Deployment of that name exists and belongs to something else.',
  DeploymentRefused: 'The API server refuses the Deployment; the message says why.',
  FieldDropped:
    'The API server drops resourceClaims, an image volume or sidecars, because their feature is off. The pool runs no pods.',
  PodsRefused: 'The API server refuses the pods: a quota or an admission rule, say.',
  Deleting: 'The pool or its namespace is being deleted.',
} as const;

/** Reasons of a WorkerPool's condition ScalingLimited. */
export const scalingLimitedReasons = {
  WithinBounds: 'The number of pods is what the work asks for.',
  TooManyReplicas: 'The work asks for more pods than maxReplicas.',
  TooFewReplicas: 'The work asks for fewer pods than minReplicas.',
  NotAutoscaled: 'The number of pods is fixed by replicas.',
  UnknownDepth: 'The depth of a queue is not known; the number of pods is held.',
} as const;

/** Reasons of a WorkerPool's condition PodsSchedulable. */
export const podsSchedulableReasons = {
  AllScheduled: 'Every pod found a node.',
  NoPods: 'There are no pods.',
  Unschedulable: 'A pod finds no node; the message is that of the scheduler.',
  SchedulingGated: 'Kueue or another program holds a pod back before it may look for a node; the message names it.',
} as const;

/**
 * Reasons of the condition SettingsSafe of a WorkerPool with runtime Celery, based on the settings that its workers
 * report.
 */
export const settingsSafeReasons = {
  AllSafe: 'No setting of the Celery app loses, doubles or hides work.',
  ResultsElsewhere: 'The workers store results elsewhere than the connection says.',
  SettingOverruled: 'The app changes a setting after the operator has set it; the message names it.',
  JsonRefused: 'accept_content lacks json, the format of the tasks of Workflows.',
  ResultsNotJson: 'result_serializer is not json, so Workflows cannot read results.',
  ResultsIgnored: 'Tasks store no results: ignore_result or task_ignore_result, with a Celery before 5.6.',
  AcknowledgedEarly: 'Tasks with acks_late=False are lost when their pod dies.',
  ClientsLookElsewhere:
    'The app itself looks for results elsewhere than the workers store them: in a database, as with django-db, or by RPC.',
  ClientsSendElsewhere:
    'The app itself names another kind of broker than the connection, such as SQS, so its clients send where no pool listens.',
  OwnStrategy:
    'A task takes its messages in its own way, as with celery-batches, and the pool lets no messages wait at a worker.',
  PrefixDiffers:
    'The app has another global_keyprefix than the connection, so its clients and the workers do not meet.',
  QueueArgumentsDiffer:
    'The app declares a queue with other arguments than it has in RabbitMQ. The workers use it as it is, and clients of the app cannot send to it.',
  QueueMissing:
    'The app lists a queue that has no TaskQueue, or sends tasks to one. There they wait, and no pool starts for them.',
  OptionRefused: 'The workers have an option that celery.args may not have, such as --beat; the message names it.',
  CeleryUntested: 'The image has a newer Celery than those with which pools are tested. The status is Unknown.',
  PoolTypeDiffers: 'Nothing is unsafe. The workers run the worker_pool of the app, and not prefork as the spec says.',
  SettingsDormant:
    'Nothing is unsafe. The app has settings that need late acknowledgement, and does not ask for that itself.',
  SettingsUnknown: 'Nothing is known to be unsafe. The app has settings that Arpeggio does not know.',
  SettingsReplaced: 'Nothing is unsafe. The pool replaces settings of the app; the message names them.',
} as const;

/** Reasons of a WorkerPool's last decision about its number of pods. */
export const scalingDecisionReasons = {
  Fixed: 'replicas says so.',
  Demand: 'It is what the waiting and running tasks need.',
  NoDemand: 'There is nothing to do.',
  Paused: 'spec.paused is true.',
  IdleTimeout: 'There is nothing to do, and one pod stays until idleTimeout has passed.',
  StartAhead: 'Work is expected, and startAhead has pods ready for it.',
  MinReplicas: 'The work needs fewer, minReplicas holds.',
  MaxReplicas: 'The work needs more, maxReplicas holds.',
  ScaleDownDelay: 'Fewer would do, and scaleDownDelay has not passed yet.',
  BusyPods:
    'Fewer would do, and those that are too many still run tasks: they take nothing more, and go when they have finished.',
  Rollout: 'Fewer would do, and pods are being replaced: they go when that is done, or when nobody runs anything.',
  UnknownDepth: 'The depth of a queue is not known; the number is held.',
} as const;

export type WorkflowReason = keyof typeof workflowReasons;
export type FailureType = keyof typeof failureTypes;
export type WorkflowEventReason = keyof typeof workflowEventReasons;
export type TaskQueueReason = keyof typeof taskQueueReasons;
export type MessagesKeptReason = keyof typeof messagesKeptReasons;
export type WorkerPoolReadyReason = keyof typeof workerPoolReadyReasons;
export type SettingsSafeReason = keyof typeof settingsSafeReasons;
export type PodsSchedulableReason = keyof typeof podsSchedulableReasons;
