{{- if .Values.crds.install }}
# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: taskqueues.arpeggio.dev
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  {{- if .Values.crds.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
spec:
  group: arpeggio.dev
  names:
    kind: TaskQueue
    listKind: TaskQueueList
    plural: taskqueues
    singular: taskqueue
    shortNames:
      - tq
    categories:
      - arpeggio
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: State
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].reason
          description: The reason of the condition Ready.
        - name: Waiting
          type: integer
          jsonPath: .status.waiting
          description: Messages in the broker that no worker has received yet.
        - name: Held
          type: integer
          jsonPath: .status.held
          description: Workflow tasks that are due, but that the operator holds back until a worker can start them soon.
        - name: In-Flight
          type: integer
          jsonPath: .status.inFlight
          description: Messages that workers have received and not finished.
        - name: Dead
          type: integer
          jsonPath: .status.dead
          description: 'Dead letters: messages that will never run, stored with the reason.'
        - name: Oldest
          type: date
          jsonPath: .status.oldestSince
          description: A lower bound on how long the oldest waiting or held task has waited.
        - name: In
          type: string
          jsonPath: .status.rateIn
          description: The rate at which tasks arrived over the last minute.
        - name: Out
          type: string
          jsonPath: .status.rateOut
          description: The rate at which tasks were consumed by workers or withdrawn over the last minute.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
        - name: Scheduled
          type: integer
          jsonPath: .status.scheduled
          description: Tasks of Workflows that are not due yet.
          priority: 1
        - name: Workers
          type: integer
          jsonPath: .status.workers
          description: Workers of WorkerPools that are online and serve the queue.
          priority: 1
        - name: Queue
          type: string
          jsonPath: .status.queueName
          description: The name of the queue in the broker.
          priority: 1
        - name: Connection
          type: string
          jsonPath: .spec.connection
          description: The Secret with the connection settings of the broker.
          priority: 1
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          description: The message of the condition Ready.
          priority: 1
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: A TaskQueue is a queue of Celery tasks. It defines which broker holds the queue and which tasks are routed to it.
          required:
            - spec
          properties:
            apiVersion:
              type: string
              maxLength: 253
              description: 'The version of the schema of this object: arpeggio.dev/v1alpha1.'
            kind:
              type: string
              maxLength: 63
              description: 'The kind of this object: TaskQueue.'
            metadata:
              type: object
            spec:
              type: object
              properties:
                connection:
                  default: arpeggio
                  description: The name of a Secret of type arpeggio.dev/connection in this namespace. The Secret has the addresses of the broker and the result store.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                queueName:
                  description: The name of the queue in the broker, as Celery clients use it. The default is the name of this object. It may contain any characters except , * ? $ " and the backslash.
                  type: string
                  minLength: 1
                  maxLength: 200
                  pattern: ^[^\x00-\x20\x7f,*?$"\\-]( *[^\x00-\x20\x7f,*?$"\\])*$
                  x-kubernetes-validations:
                    - rule: '!self.matches(''^(arp|unacked|unacked_index|unacked_mutex):'')'
                      message: must not start with a prefix of the workers' Redis keys (arp:, unacked:, unacked_index:, unacked_mutex:); choose another name
                  nullable: true
                queueType:
                  description: 'Only for RabbitMQ: the type of the queue, if the operator has to create it. The default is that of the virtual host, usually classic. Celery applications must declare the same type.'
                  type: string
                  enum:
                    - classic
                    - quorum
                maxPriority:
                  description: 'Only for classic queues of RabbitMQ: the number of priorities, if the operator has to create the queue. Use 9 for the priorities of Workflows. Celery applications must declare the same x-max-priority. Without this field, RabbitMQ ignores priorities.'
                  type: integer
                  minimum: 1
                  maximum: 255
                  format: int64
                  nullable: true
                queueArguments:
                  type: object
                  properties:
                    x-dead-letter-exchange:
                      description: The exchange that receives messages that expire, are rejected or overflow the queue.
                      type: string
                      maxLength: 255
                      nullable: true
                    x-dead-letter-routing-key:
                      description: The routing key of dead-lettered messages. The default is their own.
                      type: string
                      maxLength: 255
                      nullable: true
                    x-message-ttl:
                      description: Milliseconds after which a waiting message is dropped.
                      type: integer
                      minimum: 0
                      format: int64
                      nullable: true
                    x-expires:
                      description: Milliseconds without use after which the queue is deleted.
                      type: integer
                      minimum: 1
                      format: int64
                      nullable: true
                    x-max-length:
                      description: The maximum number of waiting messages.
                      type: integer
                      minimum: 0
                      format: int64
                      nullable: true
                    x-max-length-bytes:
                      description: The maximum total size of waiting messages, in bytes.
                      type: integer
                      minimum: 0
                      format: int64
                      nullable: true
                    x-overflow:
                      description: Whether a full queue drops its oldest message or refuses the new one.
                      type: string
                      enum:
                        - drop-head
                        - reject-publish
                        - reject-publish-dlx
                    x-delivery-limit:
                      description: 'Only for quorum queues: how often a message may be redelivered before it is dropped. -1: no limit.'
                      type: integer
                      minimum: -1
                      format: int64
                      nullable: true
                    x-single-active-consumer:
                      description: If true, only one worker at a time receives messages. With perKey or unique, this does not apply to Celery workers.
                      type: boolean
                      nullable: true
                    x-queue-type:
                      description: 'Not allowed: use spec.queueType.'
                      type: string
                      maxLength: 255
                      nullable: true
                    x-max-priority:
                      description: 'Not allowed: use spec.maxPriority.'
                      type: integer
                      format: int64
                      nullable: true
                  x-kubernetes-validations:
                    - rule: '!has(self.x__dash__queue__dash__type)'
                      message: 'x-queue-type cannot be set as a queue argument: use spec.queueType instead'
                    - rule: '!has(self.x__dash__max__dash__priority)'
                      message: 'x-max-priority cannot be set as a queue argument: use spec.maxPriority instead'
                  description: 'Only for RabbitMQ: further arguments of the queue, if the operator has to create it. Write them as in queue_arguments of the Celery application, which must declare the same. Arguments that are not listed here are passed on unchecked.'
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                routes:
                  description: 'The names of the tasks that are routed to this queue, as in Celery task_routes. A name can be a glob: * matches any characters, and ? matches one. An exact name wins over a glob. Among globs, the longer literal prefix wins. Two queues that match a task equally get the condition reason RouteConflict.'
                  maxItems: 1000
                  type: array
                  items:
                    type: string
                    minLength: 1
                    maxLength: 255
                    pattern: ^\S+( +\S+)*$
                  x-kubernetes-list-type: set
                  nullable: true
                tasks:
                  description: The only tasks that Workflows may send to this queue, by name or glob. The default is every task. Tasks from other Celery clients are not checked.
                  minItems: 1
                  maxItems: 1000
                  type: array
                  items:
                    type: string
                    minLength: 1
                    maxLength: 255
                    pattern: ^\S+( +\S+)*$
                  x-kubernetes-list-type: set
                  nullable: true
                retry:
                  description: The retry policy for tasks of Workflows that have no retry of their own. Tasks from other Celery clients keep Celery's own retries.
                  type: object
                  properties:
                    maxRetries:
                      description: The number of attempts after the first one. The default is 3. Attempts that were lost with their worker are counted separately.
                      type: integer
                      minimum: 0
                      maximum: 1000
                      format: int64
                      nullable: true
                    backoff:
                      description: The wait before the first retry. It doubles for each further retry. The default is 1s.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                    maxBackoff:
                      description: The longest wait between two attempts. The default is 10m.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                    jitter:
                      description: Whether each wait is shortened at random by up to half, so that many retries do not start together. The default is true.
                      type: boolean
                      nullable: true
                    for:
                      description: 'The exceptions that cause a retry. Name the class or a base class, with or without its module: Timeout or requests.exceptions.Timeout. The default is every exception. For your own classes, Celery workers report only the exact class, not its base classes.'
                      minItems: 1
                      maxItems: 64
                      type: array
                      items:
                        type: string
                        maxLength: 255
                        pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                      nullable: true
                  nullable: true
                paused:
                  description: If true, workers do not consume from this queue. Running tasks continue, and new tasks wait. Pods that have no other work may be removed.
                  type: boolean
                  nullable: true
                maxInFlight:
                  description: The maximum number of tasks of this queue that are in flight at once, across all pods. Other tasks wait in the queue, and no pods are started for them.
                  type: integer
                  minimum: 1
                  maximum: 10000
                  format: int64
                  nullable: true
                rateLimit:
                  description: 'How many tasks of this queue may start in a second, minute or hour, across all pods: 10/s, 5/m or 100/h. The starts are evenly spaced. The limit is for the whole queue, whereas Celery''s rate_limit is for each worker.'
                  type: string
                  maxLength: 20
                  pattern: ^(\d*[1-9]\d*(\.\d+)?|0+\.\d*[1-9]\d*)(\/[smh])?$
                  nullable: true
                perKey:
                  type: object
                  properties:
                    key:
                      type: string
                      maxLength: 255
                      pattern: ^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*)( +\| +(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*))*$
                      description: 'The path of the key in a message: kwargs.tenant, args[0], args[-1].user.id, headers.tenant, or task for the name of the task. With alternatives such as kwargs.tenant | args[0], the first that has a value is used. Messages without the key share one key that has no limits. Those whose arguments cannot be read, such as pickled ones, count as one key with limits.'
                    maxInFlight:
                      description: The maximum number of tasks of one key that are in flight at once. 1 makes it a mutex.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int64
                      nullable: true
                    rateLimit:
                      description: 'How many tasks of one key may start in a second, minute or hour: 10/s, 5/m or 100/h.'
                      type: string
                      maxLength: 20
                      pattern: ^(\d*[1-9]\d*(\.\d+)?|0+\.\d*[1-9]\d*)(\/[smh])?$
                      nullable: true
                    strictOrder:
                      description: 'The next task of a key waits until the previous one has finished, including its retries and their countdowns. Needs maxInFlight: 1.'
                      type: boolean
                      nullable: true
                  required:
                    - key
                  x-kubernetes-validations:
                    - rule: '!has(self.strictOrder) || !self.strictOrder || (has(self.maxInFlight) && self.maxInFlight == 1)'
                      message: 'strictOrder runs the tasks of a key one at a time; set maxInFlight: 1 in perKey too'
                  description: Serves the keys of this queue, such as tenants, round-robin, and limits each key. Order is preserved within a key. The queue's own limits also apply.
                  nullable: true
                unique:
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        description: The name of the task.
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                            message: must be a task name without * ? [ ] or leading or trailing spaces
                      key:
                        description: The value that identifies equal calls, as a path like perKey.key. The default is all arguments. Calls without this key are never merged, nor are calls with different perKey keys.
                        type: string
                        maxLength: 255
                        pattern: ^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*)( +\| +(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*))*$
                        nullable: true
                      ignoreHeaders:
                        description: Headers that may differ between merged calls. Case does not matter, and - equals _. A final * matches any ending, so ['*'] ignores all. Calls that differ in another header run one after the other and never share an outcome. Celery's own headers and well-known tracing headers are always ignored.
                        maxItems: 50
                        type: array
                        items:
                          type: string
                          maxLength: 255
                          pattern: ^([^*]+\*?|\*)$
                        nullable: true
                      includeScheduled:
                        description: If true, a call with a countdown or eta is deduplicated from the moment it is sent. By default that starts once it is due.
                        type: boolean
                        nullable: true
                      keep:
                        description: 'First, the default: a new call is merged into an equal call that is waiting or running. Last: a new call replaces a waiting one, and runs after a running one.'
                        type: string
                        enum:
                          - First
                          - Last
                      debounce:
                        description: A call is delayed until no equal call has arrived for this duration.
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      maxDelay:
                        description: The maximum total time that debounce may delay a call. The default is 10 times debounce.
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                    required:
                      - task
                    x-kubernetes-validations:
                      - rule: '!has(self.maxDelay) || has(self.debounce)'
                        message: maxDelay requires debounce; set debounce too, or remove maxDelay
                    description: A task whose equal calls are merged.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - task
                  description: 'Deduplicated tasks: equal calls are merged and run once. The caller of a merged call gets the outcome of the one that runs.'
                  nullable: true
                maxParked:
                  type: string
                  maxLength: 8
                  pattern: ^[1-9][0-9]{0,5}(Ki|Mi|Gi)$
                  description: 'With perKey or unique: the maximum total size of parked messages (those in per-key queues in Redis). Further messages stay in RabbitMQ, in order. At this limit, on both brokers, Workflows send no more than to any other queue. The default is 192Mi.'
                  nullable: true
                etaWaitsIn:
                  description: 'Where a message waits for its eta or countdown. Redis, the default: in Redis, where it needs no pod. Worker: in the memory of a worker, as in Celery, where it bypasses paused and rateLimit. A change to Worker returns all scheduled messages to the queue.'
                  type: string
                  enum:
                    - Redis
                    - Worker
                inFlightRecord:
                  description: 'Only for Celery pools on RabbitMQ: when a worker records in Redis that it runs a task. Batched, the default: a busy worker writes every 50 ms, so a worker crash or a duplicate delivery in that time may go unnoticed. Synchronous: before each task begins, which costs more CPU time. A change replaces the pods of the Celery pools that serve the queue.'
                  type: string
                  enum:
                    - Batched
                    - Synchronous
                largeValues:
                  type: object
                  properties:
                    above:
                      type: string
                      maxLength: 8
                      pattern: ^[1-9][0-9]{0,5}(Ki|Mi)$
                      description: The size threshold, such as 256Ki or 1Mi. Results up to this size are still stored in Redis.
                  required:
                    - above
                  description: Stores large results of this queue's tasks in the object store or on the volume set by the values key of the connection Secret. Only a reference is passed on, but the receiving task sees the value. This field has no effect if the connection has neither.
                  nullable: true
                deadLetters:
                  type: object
                  properties:
                    keepFailed:
                      description: If true, the message of a task that fails permanently becomes a dead letter with the reason Failed, so that it can be sent again. Tasks of Workflows are excluded, because retryFailed runs them again.
                      type: boolean
                      nullable: true
                    maxKept:
                      description: How many of the newest dead letters are kept. The default is 10000.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int64
                      nullable: true
                    ttl:
                      description: How long a dead letter is kept, such as 7d. Without this field, only maxKept limits retention.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                  description: Which messages are kept as dead letters, besides those that no worker could handle, and their retention limits. Dead letters over a limit are deleted within a minute.
                  nullable: true
                weight:
                  description: The share of this queue when several queues of one WorkerPool have work. A queue with weight 3 starts three times as many tasks as one with weight 1. The default is 1. Celery pools on RabbitMQ ignore it.
                  type: integer
                  minimum: 1
                  maximum: 100
                  format: int64
                  nullable: true
                canvases:
                  description: Makes this a queue of canvases; {} is enough. Celery clients send canvases with send_task('arpeggio.run', [canvas]), and the operator creates a Workflow for each. No worker may consume from this queue. To set this field, you need permission to create Workflows.
                  type: object
                  properties:
                    maxRunning:
                      description: How many canvases from this queue may run at once. Further messages wait in the queue. A run shares its permit with one canvas at a time that its tasks send. Runs that only wait for a countdown or an eta do not count. Without this field canvases start immediately, and at most 100 unfinished runs have a Workflow, or 1000 with workflowAfter. The others get a Workflow later.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int64
                      nullable: true
                    maxFinished:
                      description: How many finished Workflows of this queue's canvases are kept. If there are more, the oldest are deleted early. The default is 1000.
                      type: integer
                      minimum: 0
                      maximum: 10000
                      format: int64
                      nullable: true
                    ttlAfterFinished:
                      description: How long the Workflow of a canvas is kept after it has ended, unless the client sets another time. The default is 24h.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                    driver:
                      description: 'Who sends the steps of a small canvas that has no Workflow. With Workers, the default, each worker sends the next step as in Celery, so runs continue while the operator is down. With Operator, the operator sends every step: it restores runs after a loss of Redis data, serves teams round-robin, and records every run in the history. A queue with maxRunning always uses Operator.'
                      type: string
                      enum:
                        - Workers
                        - Operator
                    workflowAfter:
                      description: If set, a run is stored only in Redis at first. A Workflow is created for it when its tasks have run for this long, such as 10s, when it fails, or on request. Time in a queue does not count. Without this field, each canvas gets a Workflow.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                  nullable: true
              x-kubernetes-validations:
                - rule: '!has(self.maxPriority) || !has(self.queueType) || self.queueType == ''classic'''
                  message: 'maxPriority is valid only for classic queues: RabbitMQ refuses it for a quorum queue, which has built-in priorities'
                - rule: '!has(self.canvases) || (!has(self.maxInFlight) && !has(self.rateLimit))'
                  message: maxInFlight and rateLimit cannot be combined with canvases; use canvases.maxRunning to limit the running Workflows
                - rule: '!has(self.canvases) || (!has(self.perKey) && !has(self.unique))'
                  message: perKey and unique cannot be combined with canvases; set them on the queues to which the tasks of the canvases are sent
                - rule: '!has(self.canvases) || !has(self.weight)'
                  message: 'weight cannot be combined with canvases: it applies to queues of WorkerPools, and no pool serves a queue of canvases'
              description: A queue, and the tasks that are routed to it.
              default: {}
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                conditions:
                  description: 'Ready: the queue can be used, because its connection works and its routes conflict with no other queue. MessagesKept, only with RabbitMQ: the queue keeps its messages until a worker consumes them. TakesCanvases, only with canvases: no limit delays new canvases. RedisMemoryAvailable: each Redis of the connection uses less than 80 % of its maxmemory.'
                  maxItems: 16
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        maxLength: 316
                        description: The type of the condition, such as Ready or Succeeded.
                      status:
                        type: string
                        enum:
                          - 'True'
                          - 'False'
                          - Unknown
                        description: Whether the condition is true. Unknown means that it is not decided yet.
                      reason:
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                        description: The cause, as one CamelCase word. It is stable, so scripts can compare it.
                      message:
                        type: string
                        maxLength: 32768
                        description: The cause in a sentence, with the remedy if something is wrong.
                      lastTransitionTime:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When status last changed.
                      observedGeneration:
                        description: The metadata.generation that this condition describes. If the object has a newer one, the condition is out of date.
                        type: integer
                        minimum: 0
                        format: int64
                    required:
                      - type
                      - status
                      - reason
                      - message
                      - lastTransitionTime
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                queueName:
                  description: The name that the queue has in the broker.
                  type: string
                  maxLength: 253
                connection:
                  description: The connection that the queue uses.
                  type: string
                  maxLength: 253
                movedFrom:
                  description: The locations of the queue before connection or queueName changed. No pool serves them. An empty location is listed for an hour after the change.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      connection:
                        type: string
                        maxLength: 253
                        description: The connection that the queue used.
                      queueName:
                        type: string
                        maxLength: 253
                        description: The name that the queue had in the broker.
                      at:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the operator saw the change.
                      waiting:
                        description: Tasks still waiting in the old queue, including scheduled ones. Absent while it is not known.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                    required:
                      - connection
                      - queueName
                      - at
                    description: A former location of the queue.
                waiting:
                  description: Messages in the broker that no worker has received yet. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                parked:
                  description: 'With perKey or unique: how many of the waiting messages are in per-key queues in Redis, merged ones included. Absent while it is not known.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                startable:
                  description: How many of the parked tasks could start within 10 s under the limits of their keys. With more than 100 keys it is an estimate.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                merged:
                  description: 'With unique: how many duplicate calls were merged since the rules of the queue were set.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                missingKey:
                  description: How many messages lacked the key of perKey or unique since the rules last changed. They bypass the limits of perKey, and are not merged. Absent if none did.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                keyed:
                  description: 'Present with missingKey: how many messages were checked for a key in the same period, whether they had one or not.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                separatedByHeader:
                  description: The unique tasks of which at least 20 equal calls in a row were not merged, because a header differed. See ignoreHeaders.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        maxLength: 255
                        description: The name of the task.
                      header:
                        type: string
                        maxLength: 255
                        description: The name of the header that differed.
                      calls:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: How many equal calls were not merged since the last merge.
                        format: int64
                    required:
                      - task
                      - header
                      - calls
                    description: A task whose equal calls are not merged.
                held:
                  description: Due tasks of Workflows that the operator holds back until a worker can start them soon. They count towards scaling. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                dead:
                  description: 'Dead letters: messages that will never run, because they cannot be read or have killed their workers repeatedly. Each is kept with the reason. Absent while it is not known.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                inFlight:
                  description: Messages that workers have received and not finished. Absent while it is not known. With RabbitMQ, workers outside WorkerPools count only if the connection Secret has a management key.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                scheduled:
                  description: Tasks that wait for their countdown, their eta or a retry. They do not count towards scaling. Messages in Celery's delay queues on RabbitMQ are unknown and not included. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                oldestSince:
                  description: 'The oldest waiting or held task has waited since this time or longer: an operator that has just started has no earlier data. Absent if no task waits. Also absent if workers outside WorkerPools serve the queue, because the tasks that they consume are not counted.'
                  type: string
                  maxLength: 64
                  format: date-time
                rateIn:
                  description: How many tasks arrived, per minute (5/m) or per second (12/s), over the last minute. It is updated with the other numbers, and otherwise once a minute. It is absent in the same cases as oldestSince.
                  type: string
                  maxLength: 20
                rateOut:
                  description: How many tasks were consumed by workers or withdrawn, per minute (5/m) or per second (12/s), over the last minute. It is updated with the other numbers, and otherwise once a minute. It is absent in the same cases as oldestSince.
                  type: string
                  maxLength: 20
                rateTaken:
                  description: The part of rateOut that workers consumed. Present only if other tasks were withdrawn or dropped in that minute.
                  type: string
                  maxLength: 20
                workers:
                  description: Workers of WorkerPools that are online and serve the queue. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
              description: The observed state of the queue.
{{- end }}
