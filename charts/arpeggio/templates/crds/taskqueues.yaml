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
          description: A lower bound on how long the oldest task has waited, in the broker or held back by the operator.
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
          description: Tasks that wait for their countdown, their eta or a retry.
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
                  description: The name of the queue in the broker, as Celery clients use it. The default is the name of this object. It must not contain a comma, a backslash, a double quote, *, ? or $.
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
                  description: 'Only for classic queues of RabbitMQ: the number of priorities, if the operator has to create the queue. Use 9 to cover the task priorities of Workflows, which are 0 to 9. Celery applications must declare the same x-max-priority. Without this field, a classic queue ignores priorities.'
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
                      description: If true, only one worker at a time receives messages. This does not apply to Celery workers if spec.perKey or spec.unique is set.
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
                  description: The retry policy for tasks of Workflows that do not set their own `retry` field. Tasks from other Celery clients keep Celery's own retries.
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
                      description: The longest wait between two attempts. It also limits the wait for an error's Retry-After. The default is 10m.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                    jitter:
                      description: Whether each wait is shortened at random by up to half, to spread out retries. The default is true.
                      type: boolean
                      nullable: true
                    for:
                      description: 'The exceptions that cause a retry. Name the class or a base class, with or without its module: Timeout or requests.exceptions.Timeout. The default is every exception.'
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
                leaving:
                  description: If true, the queue is prepared for uninstalling Arpeggio. Clients run new canvases natively, while those already sent continue. perKey and unique are not enforced, etaWaitsIn counts as Worker, and the messages that they kept in Redis return to the queue. kubectl arpeggio leave sets this field.
                  type: boolean
                  nullable: true
                maxInFlight:
                  description: The maximum number of tasks of this queue that workers may process at once, across all pods. Other tasks wait in the queue, and no pods are started for them.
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
                throttle:
                  type: object
                  properties:
                    for:
                      description: The exceptions that mean "too many requests", such as RateLimitError. Name the class or a base class; its module is not compared. A class named TooManyRequests always counts.
                      minItems: 1
                      maxItems: 64
                      type: array
                      items:
                        type: string
                        maxLength: 255
                        pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                      nullable: true
                    statusCodes:
                      description: The HTTP status codes that mean "too many requests", in an exception of any class. The default is 429, unless throttle.for is set.
                      minItems: 1
                      maxItems: 16
                      type: array
                      items:
                        type: integer
                        minimum: 400
                        maximum: 599
                        format: int64
                      nullable: true
                    maxPause:
                      description: The longest pause, whatever Retry-After asks for. The default is 5m.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                    giveUpAfter:
                      description: If no call of a task has succeeded for this long since one was refused, its refused calls end with their error until one succeeds. The default is 1h.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                  description: 'Makes the queue find the rate that an API allows. A call that the API refuses returns to the queue without using a retry. All pods wait for the error''s Retry-After, or back off, and then resume gradually. With perKey, only that key waits. A call that is refused 5 more times while others succeed ends with its error. Write throttle: {} for HTTP status 429.'
                  nullable: true
                perKey:
                  type: object
                  properties:
                    key:
                      type: string
                      maxLength: 255
                      pattern: ^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*)( +\| +(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*))*$
                      description: 'Where to find the key, the value by which tasks are grouped, in each message. Examples: kwargs.tenant, args[0], args[-1].user.id, headers.tenant, or `task` to group by task name. With alternatives such as kwargs.tenant | args[0], the first that has a value is used. Messages that lack the key form one group, which is exempt from the perKey limits. Messages whose arguments cannot be read, such as pickled ones, form another group, which is limited like one key.'
                    maxInFlight:
                      description: The maximum number of tasks with the same value of perKey.key, such as the same tenant, that workers may process at once. With 1, they run one at a time.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int64
                      nullable: true
                    rateLimit:
                      description: 'How many tasks with the same value of perKey.key, such as the same tenant, may start in a second, minute or hour: 10/s, 5/m or 100/h.'
                      type: string
                      maxLength: 20
                      pattern: ^(\d*[1-9]\d*(\.\d+)?|0+\.\d*[1-9]\d*)(\/[smh])?$
                      nullable: true
                    strictOrder:
                      description: 'If true, tasks with the same value of perKey.key run strictly in order: each waits until the previous one has finished, including its retries and their countdowns. Needs perKey.maxInFlight: 1.'
                      type: boolean
                      nullable: true
                  required:
                    - key
                  x-kubernetes-validations:
                    - rule: '!has(self.strictOrder) || !self.strictOrder || (has(self.maxInFlight) && self.maxInFlight == 1)'
                      message: 'strictOrder runs the tasks of a key one at a time; set maxInFlight: 1 in perKey too'
                  description: Groups the tasks of this queue by a key from their message, such as a tenant id. Workers serve the keys round-robin, and each key can have a concurrency limit and a rate limit. Order is preserved within a key. The queue's own limits also apply.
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
                        description: The part of a call that is compared to find duplicates, such as kwargs.order_id, args[0].user.id or headers.tenant. By default all arguments are compared. A call that lacks this part is never treated as a duplicate. If the queue also sets perKey, duplicates must have the same value of perKey.key too.
                        type: string
                        maxLength: 255
                        pattern: ^(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*)( +\| +(task|(args\[-?[0-9]{1,4}\]|(kwargs|headers)\.[^.\[\]\s]+)(\.[^.\[\]\s]+|\[-?[0-9]{1,4}\])*))*$
                        nullable: true
                      ignoreHeaders:
                        description: Message headers that are ignored when calls are compared to find duplicates, such as x-request-id. Names are case-insensitive, and - and _ are treated alike. A final * matches any ending, so ['*'] ignores all headers. Calls that differ in another header run one after the other and never share an outcome. Celery's own headers and well-known tracing headers are always ignored.
                        maxItems: 50
                        type: array
                        items:
                          type: string
                          maxLength: 255
                          pattern: ^([^*]+\*?|\*)$
                        nullable: true
                      includeScheduled:
                        description: If true, a call with a countdown or eta is deduplicated from the moment it is sent. By default it is deduplicated only once it is due.
                        type: boolean
                        nullable: true
                      keep:
                        description: 'Which of several equal calls runs. First, the default: a new call does not run if an equal call is waiting or running, and gets the outcome of that call. Last: a new call replaces an equal call that is waiting, and runs after one that is running.'
                        type: string
                        enum:
                          - First
                          - Last
                      debounce:
                        description: A quiet period, such as 30s. A call is delayed until no equal call has arrived for this long.
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      maxDelay:
                        description: The maximum total time by which the field `debounce` may delay a call. The default is 10 times that field's value.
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
                  description: 'The tasks to deduplicate. Equal calls of such a task, by default those with the same arguments, are merged: one of them runs, and all callers get its outcome.'
                  nullable: true
                maxParked:
                  type: string
                  maxLength: 8
                  pattern: ^[1-9][0-9]{0,5}(Ki|Mi|Gi)$
                  description: If spec.perKey or spec.unique is set, waiting messages are moved to per-key queues in Redis. This field limits their total size, such as 64Mi or 1Gi. Further messages stay in RabbitMQ, in order. At this limit, with either broker, the operator sends tasks of Workflows only when a worker can start them soon, as on any other queue. The default is 192Mi.
                  nullable: true
                etaWaitsIn:
                  description: 'Where a message waits for its eta or countdown. Redis: in Redis, where it needs no pod. Worker: in a worker, as in Celery. The default is Redis with Redis as the broker, and Worker with RabbitMQ. With Worker and Redis as the broker, spec.paused and spec.rateLimit do not apply to the message. A change to Worker returns all scheduled messages to the queue.'
                  type: string
                  enum:
                    - Redis
                    - Worker
                inFlightRecord:
                  description: 'Only on RabbitMQ: when a worker records its running tasks in Redis. Batched, the default: a busy Celery worker writes every 50 ms, and plain tasks with an ignored result also start while Redis is down. A worker crash or a duplicate delivery in that time may go unnoticed. Synchronous: before each task begins, which costs more CPU time. A change replaces the pods of the pools that serve the queue.'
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
                  description: Stores large results of this queue's tasks outside Redis, in the object store or on the volume that the key `values` of the connection Secret names. Only a reference is passed on, but the receiving task sees the value. This field has no effect if the Secret names neither. Without it, a Workflow's results go there only if they exceed the size limit for Redis.
                  nullable: true
                deadLetters:
                  type: object
                  properties:
                    keepFailed:
                      description: If true, the message of a task that fails permanently becomes a dead letter with the reason Failed, so that it can be sent again. Tasks of Workflows are excluded, because spec.retryFailed of the Workflow runs them again.
                      type: boolean
                      nullable: true
                    maxKept:
                      description: 'How many of the newest dead letters are kept. The default is 10000. The calls of a failing release and of unknown tasks displace none: beyond this number, they are not kept.'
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
                  description: 'Settings for dead letters: messages that are set aside so that you can inspect them and send them again. Messages that no worker could handle always become dead letters. Dead letters that exceed maxKept or ttl are deleted within a minute.'
                  nullable: true
                weight:
                  description: The share of this queue when several queues of one WorkerPool have work. A queue with weight 3 starts three times as many tasks as one with weight 1. The default is 1. Celery pools on RabbitMQ ignore it.
                  type: integer
                  minimum: 1
                  maximum: 100
                  format: int64
                  nullable: true
                canvases:
                  description: 'Makes this a queue on which the operator receives Celery canvases (chains, groups and chords) to run. Write canvases: { workflowAfter: 10s }, so that only slow or failed runs get a Workflow. Celery clients send canvases with send_task(''arpeggio.run'', [canvas]). No worker may consume from this queue. To set this field, you need permission to create Workflows.'
                  type: object
                  properties:
                    maxRunning:
                      description: How many canvases from this queue may run at once. Further messages wait in the queue. To prevent deadlock, each running canvas may have one child canvas (sent by its tasks) running beyond the limit. Runs that only wait for a countdown, an eta or a signal do not count. Without this field, all canvases start immediately, but at most 100 unfinished ones have a Workflow object (1000 if workflowAfter is set). The others get their Workflow later.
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
                      description: 'Whether the workers or the operator send the tasks of a small canvas (at most 32 elements). Applies only while the canvas has no Workflow object; see canvases.workflowAfter. With Workers, the default, each worker sends the next step as in Celery, so runs continue while the operator is down. With Operator, the operator sends every step: it restores runs after a loss of Redis data, shares workers equally between teams (the label arpeggio.dev/team), and records every run in the history. A queue with maxRunning always uses Operator.'
                      type: string
                      enum:
                        - Workers
                        - Operator
                    workflowAfter:
                      description: If set, a canvas from this queue starts without a Workflow object, and its state is stored only in Redis. The value is a duration, such as 10s. The Workflow is created when the tasks have run for that long, when the canvas fails, or when you run kubectl arpeggio promote. Time in a queue does not count. Without this field, each canvas gets a Workflow.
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
                - rule: '!has(self.canvases) || !has(self.throttle)'
                  message: throttle cannot be combined with canvases; set it on the queue of the tasks that call the API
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
                  description: 'Ready: the queue can be used, because its connection works and its routes conflict with no other queue. MessagesKept, only with RabbitMQ: the queue keeps its messages until a worker consumes them. TakesCanvases, only with spec.canvases: no limit delays new canvases. RedisMemoryAvailable: each Redis of the connection uses less than 80 % of its maxmemory.'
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
                      causes:
                        description: The objects that the message names, for programs.
                        maxItems: 1000
                        type: array
                        items:
                          type: object
                          properties:
                            reason:
                              type: string
                              maxLength: 1024
                              description: The cause, as one CamelCase word.
                            pod:
                              description: A pod.
                              type: string
                              maxLength: 1024
                            container:
                              description: A container of that pod.
                              type: string
                              maxLength: 1024
                            node:
                              description: A node.
                              type: string
                              maxLength: 1024
                            pool:
                              description: A WorkerPool.
                              type: string
                              maxLength: 1024
                            queue:
                              description: A queue.
                              type: string
                              maxLength: 1024
                            queues:
                              description: Several queues.
                              maxItems: 1000
                              type: array
                              items:
                                type: string
                                maxLength: 1024
                            task:
                              description: The name of a task.
                              type: string
                              maxLength: 1024
                            connection:
                              description: A connection Secret.
                              type: string
                              maxLength: 1024
                            template:
                              description: A WorkflowTemplate.
                              type: string
                              maxLength: 1024
                            kind:
                              description: The kind of any other object.
                              type: string
                              maxLength: 1024
                            name:
                              description: The name of any other object.
                              type: string
                              maxLength: 1024
                            detail:
                              description: The part of the message that is about this cause.
                              type: string
                              maxLength: 32768
                          required:
                            - reason
                      lastTransitionTime:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the status of this condition last changed.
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
                  description: The name of the connection Secret that the queue uses.
                  type: string
                  maxLength: 253
                redisServers:
                  description: The Redis servers of the connection, and their limits on clients.
                  maxItems: 2
                  type: array
                  items:
                    type: object
                    properties:
                      address:
                        type: string
                        maxLength: 1024
                        description: Where the operator reaches the server.
                      id:
                        type: string
                        maxLength: 64
                        description: Equal for all connections to this server, until it restarts.
                      roles:
                        maxItems: 2
                        type: array
                        items:
                          type: string
                          enum:
                            - Broker
                            - Results
                          description: A use of the server.
                        description: What the connection uses it for.
                      maxClients:
                        description: Its maxclients. Absent if INFO does not report it.
                        type: integer
                        minimum: 1
                        format: int64
                      refusesClients:
                        type: boolean
                        description: Whether it has been at maxclients within the last 40 s.
                      clockOffsetSeconds:
                        type: object
                        properties:
                          redis:
                            description: Of this server.
                            type: integer
                            format: int64
                          operator:
                            description: Of the operator.
                            type: integer
                            format: int64
                          apiServer:
                            description: Of the API server.
                            type: integer
                            format: int64
                        description: 'How far each clock that is over 5 s off is ahead. Negative: behind.'
                    required:
                      - address
                      - id
                      - roles
                      - refusesClients
                    description: A Redis server.
                claim:
                  description: The Redis keys that the queue uses, which other namespaces cannot take even if Redis restarts empty.
                  type: object
                  properties:
                    locations:
                      maxItems: 2
                      type: array
                      items:
                        type: object
                        properties:
                          server:
                            type: string
                            maxLength: 1024
                            description: The full DNS name and the port of the server.
                          id:
                            type: string
                            maxLength: 64
                            description: The run_id of the server. Empty if it has none.
                          db:
                            type: integer
                            minimum: 0
                            description: The number of the database.
                            format: int64
                          prefix:
                            type: string
                            maxLength: 256
                            description: The key prefix.
                        required:
                          - server
                          - id
                          - db
                          - prefix
                        description: A database and key prefix of a Redis server.
                      description: What the connection has claimed, first for the broker.
                    queueName:
                      type: string
                      maxLength: 253
                      description: The name that the queue uses in the first location. Empty if it was refused, or is in RabbitMQ.
                    isRefused:
                      type: boolean
                      description: Whether the name was refused, because it reaches the keys of another namespace.
                    virtualHost:
                      description: A digest of RabbitMQ's address and virtual host. Empty if the broker is a Redis.
                      type: string
                      maxLength: 64
                  required:
                    - locations
                    - queueName
                    - isRefused
                lacksBindings:
                  description: True if the operator has created the RabbitMQ queue again and does not know its bindings. A Celery pool without pods then starts one, which declares them.
                  type: boolean
                movedFrom:
                  description: The broker queues that this TaskQueue used before spec.connection or spec.queueName changed. The operator moves their tasks. A queue that is empty stays listed until an hour after the last move.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      connection:
                        type: string
                        maxLength: 253
                        description: The name of the connection Secret that the queue used.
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
                  description: 'With spec.perKey or spec.unique: how many of the waiting messages are in per-key queues in Redis, including duplicates that were merged into an equal call. Absent while it is not known.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                startable:
                  description: 'With spec.perKey or spec.unique: how many of the tasks that wait in per-key queues could start within 10 s under the per-key limits. With more than 100 keys, the number is an estimate.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                merged:
                  description: 'With spec.unique: how many duplicate task calls were merged into an equal call since spec.perKey and spec.unique of the queue were set.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                missingKey:
                  description: 'How many messages lacked their key: the value at the path in spec.perKey.key or spec.unique[].key, such as kwargs.tenant. Counted since those rules last changed. Such messages bypass the limits of perKey, and are not deduplicated. Absent if there were none.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                keyed:
                  description: How many messages were checked for a key (the value at the path in spec.perKey.key or spec.unique[].key) since those rules last changed. Present only together with status.missingKey, which counts those without a key.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                separatedByHeader:
                  description: The tasks in spec.unique for which at least 20 equal calls in a row were not deduplicated, because a message header differed. To ignore that header, list it in spec.unique[].ignoreHeaders.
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
                        description: How many equal calls of this task in a row were not deduplicated.
                        format: int64
                    required:
                      - task
                      - header
                      - calls
                    description: A task whose equal calls are not merged.
                throttled:
                  type: object
                  properties:
                    error:
                      type: string
                      maxLength: 300
                      description: The class of the latest error that caused a pause, with its HTTP status.
                    since:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When the first of the pauses began.
                    pausedUntil:
                      description: When the current pause ends. Absent while tasks start, and with spec.perKey.
                      type: string
                      maxLength: 64
                      format: date-time
                  required:
                    - error
                    - since
                  description: Present while spec.throttle slows the queue down, or one of its keys. That lasts for at least two minutes after a pause.
                held:
                  description: Tasks of Workflows that are ready to run, but that the operator does not send to the broker until a worker can start them soon (backpressure). Autoscaling counts them as load. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                dead:
                  description: 'The number of dead letters: messages that were set aside because they cannot be read or have killed their workers repeatedly, and messages of failed tasks if spec.deadLetters.keepFailed is true. Each is kept with the reason. Absent while it is not known.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                inFlight:
                  description: Messages that workers have received and not finished. Absent while it is not known. With RabbitMQ, workers outside WorkerPools count only if the connection Secret has the URL of the management API, in its key `management`.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                scheduled:
                  description: Tasks that wait for their countdown, their eta or a retry. Autoscaling does not count them as load. Messages in Celery's delay queues on RabbitMQ are unknown and not included. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                scheduledInRabbitMQ:
                  description: Those of the scheduled tasks that stay in RabbitMQ, held by workers. Absent if there are none.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                oldestSince:
                  description: Since when the oldest task has been waiting, in the broker or held back by the operator. If the operator has just started or others overtake the task, it may have waited longer. Absent if no task waits. Also absent if workers outside WorkerPools serve the queue, because the tasks that they consume are not counted.
                  type: string
                  maxLength: 64
                  format: date-time
                rateIn:
                  description: How many tasks arrived, per minute (5/m) or per second (12/s), over the last minute. The rate is updated when other counts in status change, and otherwise once a minute. It is absent in the same cases as status.oldestSince.
                  type: string
                  maxLength: 20
                rateOut:
                  description: How many tasks left the queue (consumed by workers, or removed without running), per minute (5/m) or per second (12/s), over the last minute. The rate is updated when other counts in status change, and otherwise once a minute. It is absent in the same cases as status.oldestSince.
                  type: string
                  maxLength: 20
                rateTaken:
                  description: The rate at which workers consumed tasks over the last minute. Present only if other tasks were withdrawn or dropped in that minute; otherwise it equals status.rateOut.
                  type: string
                  maxLength: 20
                workers:
                  description: Workers of WorkerPools that are online and serve the queue. Absent while it is not known.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                diagnoses:
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      cause:
                        type: string
                        enum:
                          - TaskOverdue
                          - RetryStorm
                          - TaskFailing
                          - TaskSlower
                          - TaskLoop
                          - Contention
                          - OutOfMemory
                          - TaskRunsLong
                          - KeyBurst
                          - BatchesReduced
                          - Burst
                          - Draining
                          - Overload
                          - Undetermined
                        description: What the operator has found. `kubectl arpeggio why queue/NAME` explains it in words.
                      task:
                        description: The name of the task.
                        type: string
                        maxLength: 255
                      queue:
                        description: The TaskQueue of that task. It may be another one that shares a WorkerPool with this queue.
                        type: string
                        maxLength: 255
                      pool:
                        description: The WorkerPool that ran out of memory.
                        type: string
                        maxLength: 255
                      taskIds:
                        description: The ids of the tasks that are still running, the oldest first.
                        maxItems: 10
                        type: array
                        items:
                          type: string
                          maxLength: 255
                      count:
                        description: 'How many tasks are affected: running, retried, failed, killed, arrived, waiting, or in the latest generation of a loop. With Contention: the number of pods. With BatchesReduced: the new batch size.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      total:
                        description: 'What the field `count` compares with: the slots of the pools, all recent attempts of the task, the usual number of arrivals, all waiting tasks, the successes of a killed task, or the earlier value.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      since:
                        description: When the oldest task started, the slowdown or burst began, or the first task was killed.
                        type: string
                        maxLength: 64
                        format: date-time
                      runMs:
                        description: How long the oldest task has been running, or how long the slower task now takes on average.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      usualMs:
                        description: How long the task usually takes. Absent if it has never succeeded.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      perHour:
                        description: 'With Contention: how many tasks succeed in an hour.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      usualPerHour:
                        description: 'With Contention: how many succeeded with fewer pods.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      error:
                        description: The class of the latest exception, or why the worker died.
                        type: string
                        maxLength: 255
                      release:
                        description: The image and pod template with which the task got slower.
                        type: string
                        maxLength: 255
                      setting:
                        description: The field of the WorkerPool that limits the growth of memory.
                        type: string
                        maxLength: 255
                      memory:
                        type: object
                        properties:
                          pattern:
                            type: string
                            enum:
                              - Growth
                              - OneTask
                              - Spike
                            description: 'Growth: memory grew from task to task. OneTask: it was steady, and one task took it over the limit. Spike: it was steady, and it is not known which task took it over the limit.'
                          fromMiB:
                            description: The memory of the container before it grew.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int64
                          toMiB:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: The memory of the container when the killed task began.
                            format: int64
                          tasks:
                            description: How many tasks ended while memory grew.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int64
                          grewAfter:
                            description: The task after which memory grew most, if one stands out.
                            type: string
                            maxLength: 255
                          taskId:
                            description: 'With OneTask and Spike: the id of the killed task.'
                            type: string
                            maxLength: 255
                        required:
                          - pattern
                          - toMiB
                        description: 'With OutOfMemory: how the memory of the worker had developed. Absent if that is not known.'
                      percentOfPool:
                        description: 'How much of the pools'' capacity this cause uses. With Undetermined: how much all tasks use.'
                        type: integer
                        minimum: 0
                        maximum: 100
                        format: int64
                      percentOfQueue:
                        description: How much of this queue's own work this cause is. Absent for a task of another queue.
                        type: integer
                        minimum: 0
                        maximum: 100
                        format: int64
                    required:
                      - cause
                    description: One finding, with its evidence.
                  description: Why tasks wait, as far as the attempts on the pools of this queue show it, such as a hung task, a retry storm or a slower release. The figures are updated once a minute. Absent if there is nothing to report.
              description: The observed state of the queue.
              default:
                observedGeneration: 0
{{- end }}
