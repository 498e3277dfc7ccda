{{- if .Values.crds.install }}
# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workflows.arpeggio.dev
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  {{- if .Values.crds.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
spec:
  group: arpeggio.dev
  names:
    kind: Workflow
    listKind: WorkflowList
    plural: workflows
    singular: workflow
    shortNames:
      - awf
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
          jsonPath: .status['blockedBy','state']
          description: What blocks the run, or else its state.
        - name: Progress
          type: string
          jsonPath: .status['detailedProgress','progress']
          description: Finished tasks out of all tasks, with the progress that running tasks report.
        - name: Failed
          type: integer
          jsonPath: .status.failed
          description: Tasks that failed.
        - name: Step
          type: string
          jsonPath: .status.step
          description: The step that is running now.
        - name: Failed-Handler
          type: string
          jsonPath: .status.failedHandler
          description: The callback, errback or clean-up that failed. It does not change the outcome.
        - name: Duration
          type: string
          jsonPath: .status.duration
          description: The time from start to end, once the Workflow has ended.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
        - name: Expected-End
          type: string
          jsonPath: .status.expectedEnd
          description: The expected end, estimated from earlier runs.
          priority: 1
        - name: Slot-Seconds
          type: number
          jsonPath: .status.cost.slotSeconds.running
          description: Worker slot time spent running the run's tasks, in seconds.
          priority: 1
        - name: Slot-Idle
          type: number
          jsonPath: .status.cost.slotSeconds.idle
          description: Worker slot time that pods spent starting up or idling for the run, in seconds.
          priority: 1
        - name: GPU-Seconds
          type: number
          jsonPath: .status.cost.gpuSeconds.running
          description: GPU time spent running the run's tasks, in seconds.
          priority: 1
        - name: GPU-Idle
          type: number
          jsonPath: .status.cost.gpuSeconds.idle
          description: GPU time that pods spent starting up or idling for the run, in seconds.
          priority: 1
        - name: Title
          type: string
          jsonPath: .metadata.annotations.arpeggio\.dev/title
          description: The title that the sender gave the run.
          priority: 1
        - name: Shape
          type: string
          jsonPath: .status.shape
          description: The tasks of the run in their order.
          priority: 1
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Succeeded")].message
          description: The message of the condition Succeeded.
          priority: 1
      selectableFields:
        - jsonPath: .status.state
      subresources:
        status: {}
      schema:
        openAPIV3Schema:
          type: object
          description: 'A Workflow is one run of a Celery canvas: tasks in chains, groups and chords, which can be nested.'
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
              description: 'The kind of this object: Workflow.'
            metadata:
              type: object
            spec:
              type: object
              properties:
                task:
                  description: The name of a single task. Write it exactly as the workers registered it. Options such as `args` and `queue` go next to this field.
                  type: string
                  maxLength: 255
                  x-kubernetes-validations:
                    - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                      message: must be a task name without * ? [ ] or leading or trailing spaces
                  nullable: true
                args:
                  maxItems: 1000
                  type: array
                  description: 'Positional arguments: any JSON. The result of the previous step comes before them, unless `immutable` is true.'
                  items:
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                kwargs:
                  type: object
                  description: 'Keyword arguments: any JSON.'
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                immutable:
                  description: Celery's .si(). If true, the task gets only its own arguments, not the result of the previous step.
                  type: boolean
                  nullable: true
                queue:
                  description: The TaskQueue for the task. It must be in this namespace. If unset, the routes of the TaskQueues decide, or else the Workflow's spec.defaultQueue.
                  type: string
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                priority:
                  description: From 0 to 9, where 9 is the most urgent. This applies to every broker. If unset, the task is sent without a priority, as in Celery.
                  type: integer
                  minimum: 0
                  maximum: 9
                  nullable: true
                countdown:
                  description: A delay, such as 90s. It counts from when the task could otherwise start. The task waits in the operator, not in a worker.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                eta:
                  description: 'The earliest time to run the task. Example: 2027-01-31T08:00:00Z.'
                  type: string
                  maxLength: 64
                  x-kubernetes-validations:
                    - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                      message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                  nullable: true
                expires:
                  description: The latest time the task may start. Write a timestamp, or a duration that counts from when the task becomes due. If no worker has started the task by then, it fails with Expired.
                  type: string
                  maxLength: 64
                  x-kubernetes-validations:
                    - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                      message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                  nullable: true
                retry:
                  description: Runs the task or element again if it fails. An element starts again from its first step, with the same input. If unset, a task runs again only if it was lost with its worker.
                  type: object
                  properties:
                    maxRetries:
                      description: The number of attempts after the first one. The default is 3. Attempts that were lost with their worker are counted separately.
                      type: integer
                      minimum: 0
                      maximum: 1000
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
                    when:
                      description: A condition in CEL, such as error.message.contains("503"). If it is false, the task is not retried. Its variables are error.type, error.module, error.message and `attempt` (0 for the first). It is evaluated after retry.for.
                      type: string
                      maxLength: 2048
                      minLength: 1
                      nullable: true
                    escalateTo:
                      description: The TaskQueue for retries, such as one whose workers have more memory. It must be in this namespace. A task that killed its worker is sent to this queue immediately.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      nullable: true
                    onLost:
                      description: What happens if the task is lost with its worker. Retry, the default, runs it again up to 3 times. Use Fail for a task that must not run twice.
                      type: string
                      enum:
                        - Retry
                        - Fail
                  nullable: true
                timeLimit:
                  description: Celery's time_limit. The worker kills an attempt that runs longer.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                softTimeLimit:
                  description: Celery's soft_time_limit. If an attempt runs longer, the worker signals it to stop. Must be less than timeLimit.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                waitLimit:
                  description: The longest wait for a worker. An attempt that has not started this long after it became due fails with WaitLimitExceeded.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                cache:
                  description: Reuse the result of an equal call. The task does not run if a call with the same task name, queue, headers, cache.version and arguments has succeeded. Concurrent equal calls run once.
                  type: object
                  properties:
                    ttl:
                      type: string
                      maxLength: 32
                      description: How long a result is cached, such as 7d. The task also ignores results older than this.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                    version:
                      description: Only cached results of the same version are used. They outlast releases, so change it when the code or data of the task change.
                      type: string
                      maxLength: 255
                      nullable: true
                    sameImage:
                      description: Ignore cached results from other releases or configurations of the queue's pools. The default is true without a version.
                      type: boolean
                      nullable: true
                  required:
                    - ttl
                  nullable: true
                stream:
                  description: 'If true, the task gets lists item by item. This applies to the result of the previous step and to each {$result: name} argument. In place of a list the task gets an iterator in Python, and an async iterator in TypeScript.'
                  type: boolean
                  nullable: true
                binary:
                  description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. They keep their types in the next task. The arrays of a Python task need no option. The connection Secret must name a store in its key `values`.
                  type: boolean
                  nullable: true
                wait:
                  description: The name of a signal to wait for. The value of the signal is the result of this element. After `waitLimit`, it fails with WaitLimitExceeded.
                  type: string
                  maxLength: 253
                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                  nullable: true
                type:
                  description: 'With wait: the type of the value. If unset, any JSON is accepted, including null.'
                  type: string
                  enum:
                    - string
                    - integer
                    - number
                    - boolean
                    - array
                    - object
                enum:
                  description: 'With wait: the allowed values. Needs `type`.'
                  minItems: 1
                  maxItems: 100
                  type: array
                  items:
                    x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                groups:
                  description: 'With wait: who may signal. The sender must be verified, and in one of these Kubernetes groups.'
                  minItems: 1
                  maxItems: 32
                  type: array
                  items:
                    type: string
                    maxLength: 253
                  nullable: true
                verifiedOnly:
                  description: 'With wait: refuse unverified senders. A signal that comes through the broker is unverified.'
                  type: boolean
                  nullable: true
                keepSignal:
                  description: 'With wait: retries keep an unused signal. Set it for a webhook, which does not send again, but not for an approval.'
                  type: boolean
                  nullable: true
                maxFailures:
                  description: How many group elements may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the group fails with TooManyFailures. If unset, all run, and one failure fails the group.
                  x-kubernetes-int-or-string: true
                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                  minimum: 0
                link:
                  description: Callbacks, as Celery link. These tasks get the result when this element has succeeded. They do not change that result.
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        description: The task's name, exactly as the workers registered it.
                        type: string
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                            message: must be a task name without * ? [ ] or leading or trailing spaces
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflow.spec.immutable.
                      queue:
                        type: string
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                        description: The TaskQueue for the task. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        nullable: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: A delay, such as 90s. See kubectl explain workflow.spec.countdown.
                      eta:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                        nullable: true
                        description: The earliest time to run the task. See kubectl explain workflow.spec.eta.
                      expires:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                        description: The latest time the task may start. See kubectl explain workflow.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            nullable: true
                          backoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          maxBackoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          jitter:
                            type: boolean
                            nullable: true
                          for:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: string
                              maxLength: 255
                              pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                            nullable: true
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          escalateTo:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Retries the task if it fails. If unset, the task runs again only if it was lost with its worker. For its fields see kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: Celery's time_limit. See kubectl explain workflow.spec.timeLimit.
                      softTimeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: Celery's soft_time_limit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: The longest wait for a worker. See kubectl explain workflow.spec.waitLimit.
                      chain:
                        description: 'Instead of `task`: a chain.'
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      group:
                        description: 'Instead of `task`: a group.'
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      maxFailures:
                        x-kubernetes-int-or-string: true
                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                        minimum: 0
                        description: How many group elements may fail. See kubectl explain workflow.spec.maxFailures.
                      chord:
                        description: 'Instead of `task`: a chord.'
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      map:
                        description: 'Instead of `task`: a map. It must set `over` or `range`.'
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      link:
                        description: Callbacks of this handler.
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      linkError:
                        description: Errbacks of this handler.
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      template:
                        description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. The template gets the previous result, and returns its last. A value may be {$result: name} if the template uses it only in args, kwargs or over.'
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    oneOf:
                      - required:
                          - task
                      - required:
                          - chain
                      - required:
                          - group
                      - required:
                          - chord
                      - required:
                          - map
                      - required:
                          - template
                  nullable: true
                linkError:
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                            message: must be a task name without * ? [ ] or leading or trailing spaces
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      kwargs:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        nullable: true
                      countdown:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      eta:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            nullable: true
                          backoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          maxBackoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          jitter:
                            type: boolean
                            nullable: true
                          for:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: string
                              maxLength: 255
                              pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                            nullable: true
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          escalateTo:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                      timeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      softTimeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      waitLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      chain:
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      group:
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                      maxFailures:
                        x-kubernetes-int-or-string: true
                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                        minimum: 0
                      chord:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      map:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      link:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      linkError:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      template:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                    oneOf:
                      - required:
                          - task
                      - required:
                          - chain
                      - required:
                          - group
                      - required:
                          - chord
                      - required:
                          - map
                      - required:
                          - template
                  nullable: true
                  description: Errbacks, as Celery link_error. These tasks get (request, exc, traceback) when this element has failed. For its fields see kubectl explain workflow.spec.link.
                repeat:
                  description: Runs an element again until a condition is true. It returns the result of the last pass.
                  type: object
                  properties:
                    body:
                      type: object
                      description: The element to repeat. Each pass gets the result of the one before, and the first gets the input.
                      x-kubernetes-preserve-unknown-fields: true
                    until:
                      description: A condition in CEL that ends the loop. It is evaluated after each pass, with the result of that pass as `result`. If unset, the body runs maxTimes times.
                      type: string
                      maxLength: 2048
                      minLength: 1
                      nullable: true
                    maxTimes:
                      type: integer
                      minimum: 1
                      maximum: 10000
                      description: The maximum number of passes. If `until` is false after the last one, the element fails with TooManyRepeats.
                    pause:
                      description: The wait between two passes. The default is none.
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                  required:
                    - body
                    - maxTimes
                  nullable: true
                finally:
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                            message: must be a task name without * ? [ ] or leading or trailing spaces
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      kwargs:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        nullable: true
                      countdown:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      eta:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            nullable: true
                          backoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          maxBackoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                          jitter:
                            type: boolean
                            nullable: true
                          for:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: string
                              maxLength: 255
                              pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                            nullable: true
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          escalateTo:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                      timeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      softTimeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                      waitLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                    required:
                      - task
                  nullable: true
                  description: Tasks that run once at the very end, whatever the outcome. Each gets that outcome as its first argument, {state, reason, failed}, unless `immutable` is true. For its fields see kubectl explain workflow.spec.link.
                chain:
                  description: 'Elements that run one after the other. Each gets the result of the one before, and the chain returns the last result. A group followed by another element is a chord: that element gets the list of results. A failure skips the rest.'
                  maxItems: 10000
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        description: 'A name, unique in the Workflow. In args and kwargs of later tasks, {$result: name} refers to the result of this element, and {$result: name.key} to a field of it. A `when` condition can use steps.NAME.'
                        type: string
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                            message: must contain only letters, digits and _, and not start with a digit
                        nullable: true
                      when:
                        description: A condition in CEL. Its variables are `result` (the input), steps.NAME.result, steps.NAME.state and `run`. If false, the element does not run and returns its input.
                        type: string
                        maxLength: 2048
                        minLength: 1
                        nullable: true
                      onFailure:
                        description: What happens if this element fails. With Continue, the Workflow proceeds as if the element returned null. The default is Fail.
                        type: string
                        enum:
                          - Fail
                          - Continue
                      dependsOn:
                        description: The group members to wait for, by name. This element receives the result of one, or a list of the results of several. It is skipped if one fails. Valid only on a member of a group or of a chord header.
                        maxItems: 1000
                        type: array
                        items:
                          type: string
                          maxLength: 63
                        nullable: true
                      task:
                        type: string
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                            message: must be a task name without * ? [ ] or leading or trailing spaces
                        nullable: true
                        description: The name of a single task. See kubectl explain workflow.spec.task.
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflow.spec.immutable.
                      queue:
                        type: string
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                        description: The TaskQueue for the task. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        nullable: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: A delay, such as 90s. See kubectl explain workflow.spec.countdown.
                      eta:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                        nullable: true
                        description: The earliest time to run the task. See kubectl explain workflow.spec.eta.
                      expires:
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                        description: The latest time the task may start. See kubectl explain workflow.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            nullable: true
                            description: The number of attempts after the first one.
                          backoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: The wait before the first retry.
                          maxBackoff:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: The longest wait between two attempts.
                          jitter:
                            type: boolean
                            nullable: true
                            description: Whether each wait is shortened at random by up to half, to spread out retries.
                          for:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: string
                              maxLength: 255
                              pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                            nullable: true
                            description: The exceptions that cause a retry.
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                            description: A condition in CEL, such as error.message.contains("503").
                          escalateTo:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                            description: The TaskQueue for retries, such as one whose workers have more memory.
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                            description: What happens if the task is lost with its worker.
                        nullable: true
                        description: Runs the task or element again if it fails. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: Celery's time_limit. See kubectl explain workflow.spec.timeLimit.
                      softTimeLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: Celery's soft_time_limit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        type: string
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                            message: must be a duration like 90s, 1h30m or 7d
                        nullable: true
                        description: The longest wait for a worker. See kubectl explain workflow.spec.waitLimit.
                      cache:
                        type: object
                        properties:
                          ttl:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            description: How long a result is cached, such as 7d.
                          version:
                            type: string
                            maxLength: 255
                            nullable: true
                            description: Only cached results of the same version are used.
                          sameImage:
                            type: boolean
                            nullable: true
                            description: Ignore cached results from other releases or configurations of the queue's pools.
                        required:
                          - ttl
                        nullable: true
                        description: Reuse the result of an equal call. See kubectl explain workflow.spec.cache.
                      stream:
                        type: boolean
                        nullable: true
                        description: If true, the task gets lists item by item. See kubectl explain workflow.spec.stream.
                      binary:
                        type: boolean
                        nullable: true
                        description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflow.spec.binary.
                      wait:
                        type: string
                        maxLength: 253
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                        nullable: true
                        description: The name of a signal to wait for. See kubectl explain workflow.spec.wait.
                      type:
                        type: string
                        enum:
                          - string
                          - integer
                          - number
                          - boolean
                          - array
                          - object
                        description: 'With wait: the type of the value. See kubectl explain workflow.spec.type.'
                      enum:
                        minItems: 1
                        maxItems: 100
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'With wait: the allowed values. See kubectl explain workflow.spec.enum.'
                      groups:
                        minItems: 1
                        maxItems: 32
                        type: array
                        items:
                          type: string
                          maxLength: 253
                        nullable: true
                        description: 'With wait: who may signal. See kubectl explain workflow.spec.groups.'
                      verifiedOnly:
                        type: boolean
                        nullable: true
                        description: 'With wait: refuse unverified senders. See kubectl explain workflow.spec.verifiedOnly.'
                      keepSignal:
                        type: boolean
                        nullable: true
                        description: 'With wait: retries keep an unused signal. See kubectl explain workflow.spec.keepSignal.'
                      maxFailures:
                        x-kubernetes-int-or-string: true
                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                        minimum: 0
                        description: How many group elements may fail. See kubectl explain workflow.spec.maxFailures.
                      link:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            chord:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - template
                        nullable: true
                        description: Callbacks, as Celery link. See kubectl explain workflow.spec.link.
                      linkError:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            chord:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - template
                        nullable: true
                        description: Errbacks, as Celery link_error. See kubectl explain workflow.spec.linkError.
                      repeat:
                        type: object
                        properties:
                          body:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          until:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          maxTimes:
                            type: integer
                            minimum: 1
                            maximum: 10000
                          pause:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                        required:
                          - body
                          - maxTimes
                        nullable: true
                        description: Runs an element again until a condition is true. See kubectl explain workflow.spec.repeat.
                      finally:
                        description: Tasks that run after each attempt of this element. They run whatever the outcome, also after a cancel. The steps after the element wait for them.
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      template:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. See kubectl explain workflow.spec.link.template.'
                      chain:
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            dependsOn:
                              maxItems: 1000
                              type: array
                              items:
                                type: string
                                maxLength: 63
                              nullable: true
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            cache:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            stream:
                              type: boolean
                              nullable: true
                            binary:
                              type: boolean
                              nullable: true
                            wait:
                              type: string
                              maxLength: 253
                              pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                            type:
                              type: string
                              enum:
                                - string
                                - integer
                                - number
                                - boolean
                                - array
                                - object
                            enum:
                              x-kubernetes-preserve-unknown-fields: true
                            groups:
                              x-kubernetes-preserve-unknown-fields: true
                            verifiedOnly:
                              type: boolean
                              nullable: true
                            keepSignal:
                              type: boolean
                              nullable: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            repeat:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            finally:
                              x-kubernetes-preserve-unknown-fields: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            chord:
                              type: object
                              properties:
                                header:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                body:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                              required:
                                - header
                                - body
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        nullable: true
                        description: Elements that run one after the other. See kubectl explain workflow.spec.chain.
                      group:
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                              description: A name, unique in the Workflow.
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                              description: A condition in CEL.
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                              description: What happens if this element fails.
                            dependsOn:
                              maxItems: 1000
                              type: array
                              items:
                                type: string
                                maxLength: 63
                              nullable: true
                              description: The group members to wait for, by name. See kubectl explain workflow.spec.chain.dependsOn.
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              description: The name of a single task.
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: 'Positional arguments: any JSON.'
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: 'Keyword arguments: any JSON.'
                            immutable:
                              type: boolean
                              nullable: true
                              description: Celery's .si().
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                              description: The TaskQueue for the task.
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                              description: From 0 to 9, where 9 is the most urgent.
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                              description: A delay, such as 90s.
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                              description: The earliest time to run the task.
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                              description: The latest time the task may start.
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: Runs the task or element again if it fails.
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                              description: Celery's time_limit.
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                              description: Celery's soft_time_limit.
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                              description: The longest wait for a worker.
                            cache:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: Reuse the result of an equal call.
                            stream:
                              type: boolean
                              nullable: true
                              description: If true, the task gets lists item by item.
                            binary:
                              type: boolean
                              nullable: true
                              description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON.
                            wait:
                              type: string
                              maxLength: 253
                              pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              description: The name of a signal to wait for.
                            type:
                              type: string
                              enum:
                                - string
                                - integer
                                - number
                                - boolean
                                - array
                                - object
                              description: 'With wait: the type of the value.'
                            enum:
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'With wait: the allowed values.'
                            groups:
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'With wait: who may signal.'
                            verifiedOnly:
                              type: boolean
                              nullable: true
                              description: 'With wait: refuse unverified senders.'
                            keepSignal:
                              type: boolean
                              nullable: true
                              description: 'With wait: retries keep an unused signal.'
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                              description: How many group elements may fail.
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: Callbacks, as Celery link.
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: Errbacks, as Celery link_error.
                            repeat:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              description: Runs an element again until a condition is true.
                            finally:
                              x-kubernetes-preserve-unknown-fields: true
                              description: Tasks that run after each attempt of this element.
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}.'
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              description: Elements that run one after the other.
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              description: Elements that run in parallel.
                            chord:
                              type: object
                              properties:
                                header:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                body:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                              required:
                                - header
                                - body
                              description: A group followed by a body.
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              description: Runs a task or an element for every item of a list.
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        nullable: true
                        description: Elements that run in parallel. See kubectl explain workflow.spec.group.
                      chord:
                        type: object
                        properties:
                          header:
                            maxItems: 250000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                            description: Elements that run in parallel, as in a group.
                          body:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            description: The element that runs when all header elements have succeeded.
                          maxFailures:
                            x-kubernetes-int-or-string: true
                            pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                            minimum: 0
                            description: How many header elements may fail. See kubectl explain workflow.spec.chord.maxFailures.
                        required:
                          - header
                          - body
                        nullable: true
                        description: A group followed by a body. See kubectl explain workflow.spec.chord.
                      map:
                        type: object
                        properties:
                          task:
                            type: string
                            maxLength: 255
                            x-kubernetes-validations:
                              - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                                message: must be a task name without * ? [ ] or leading or trailing spaces
                            nullable: true
                            description: The task to call for every item.
                          args:
                            maxItems: 1000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                            description: 'Positional arguments after the item: any JSON.'
                          kwargs:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                            description: 'Keyword arguments: any JSON.'
                          queue:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                            description: The TaskQueue for the task.
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            nullable: true
                            description: From 0 to 9, where 9 is the most urgent.
                          countdown:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: A delay, such as 90s.
                          eta:
                            type: string
                            maxLength: 64
                            x-kubernetes-validations:
                              - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                                message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                            nullable: true
                            description: The earliest time to run the task.
                          expires:
                            type: string
                            maxLength: 64
                            x-kubernetes-validations:
                              - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                                message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                            nullable: true
                            description: The latest time the task may start.
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                nullable: true
                              backoff:
                                type: string
                                maxLength: 32
                                x-kubernetes-validations:
                                  - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                    message: must be a duration like 90s, 1h30m or 7d
                                nullable: true
                              maxBackoff:
                                type: string
                                maxLength: 32
                                x-kubernetes-validations:
                                  - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                    message: must be a duration like 90s, 1h30m or 7d
                                nullable: true
                              jitter:
                                type: boolean
                                nullable: true
                              for:
                                minItems: 1
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              escalateTo:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                            description: Retries the task if it fails.
                          timeLimit:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: Celery's time_limit.
                          softTimeLimit:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: Celery's soft_time_limit.
                          waitLimit:
                            type: string
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                message: must be a duration like 90s, 1h30m or 7d
                            nullable: true
                            description: The longest wait for a worker.
                          cache:
                            type: object
                            properties:
                              ttl:
                                type: string
                                maxLength: 32
                                x-kubernetes-validations:
                                  - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                    message: must be a duration like 90s, 1h30m or 7d
                              version:
                                type: string
                                maxLength: 255
                                nullable: true
                              sameImage:
                                type: boolean
                                nullable: true
                            required:
                              - ttl
                            nullable: true
                            description: Reuse the result of an equal call. See kubectl explain workflow.spec.cache.
                          stream:
                            type: boolean
                            nullable: true
                            description: If true, the task gets lists item by item.
                          binary:
                            type: boolean
                            nullable: true
                            description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON.
                          over:
                            x-kubernetes-preserve-unknown-fields: true
                            maxItems: 100000
                            description: 'The items: a list of any JSON, or {$result: name} for the list that an earlier step returned.'
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                            description: Integers as items, like Python's range.
                          unpack:
                            type: boolean
                            nullable: true
                            description: Celery's starmap.
                          chunk:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                            description: The number of items in one message.
                          batch:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                            description: The maximum items per call. See kubectl explain workflow.spec.map.batch.
                          maxParallel:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                            description: The maximum number of members in progress. See kubectl explain workflow.spec.map.maxParallel.
                          maxFailures:
                            x-kubernetes-int-or-string: true
                            pattern: ^((100|\d\d?(\.\d{1,3})?)%( of items)?|\d{1,6} items?)$
                            minimum: 0
                            description: How many items, chunks or batches may fail. See kubectl explain workflow.spec.map.maxFailures.
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            nullable: true
                            description: An element to run for every item, such as a chain or another map.
                        nullable: true
                        description: Runs a task or an element for every item of a list. See kubectl explain workflow.spec.map.
                    description: 'An element: exactly one of task, chain, group, chord, map, repeat and wait, or a template. Elements can be nested.'
                    x-kubernetes-validations:
                      - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) + (has(self.template) ? 1 : 0) == 1'
                        message: give exactly one of task, chain, group, chord, map, repeat, wait, template
                  nullable: true
                group:
                  description: Elements that run in parallel. Each gets the same input, unless it waits for others with dependsOn. The group returns the list of their results, in the order written here. An empty group returns an empty list.
                  maxItems: 250000
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        maxLength: 63
                        pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                        nullable: true
                        description: A name, unique in the Workflow. See kubectl explain workflow.spec.chain.name.
                      when:
                        type: string
                        maxLength: 2048
                        minLength: 1
                        nullable: true
                        description: A condition in CEL. See kubectl explain workflow.spec.chain.when.
                      onFailure:
                        type: string
                        enum:
                          - Fail
                          - Continue
                        description: What happens if this element fails. See kubectl explain workflow.spec.chain.onFailure.
                      dependsOn:
                        maxItems: 1000
                        type: array
                        items:
                          type: string
                          maxLength: 63
                        nullable: true
                        description: The group members to wait for, by name. See kubectl explain workflow.spec.chain.dependsOn.
                      task:
                        type: string
                        maxLength: 255
                        pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                        description: The name of a single task. See kubectl explain workflow.spec.task.
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflow.spec.immutable.
                      queue:
                        type: string
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                        description: The TaskQueue for the task. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        nullable: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                        nullable: true
                        description: A delay, such as 90s. See kubectl explain workflow.spec.countdown.
                      eta:
                        type: string
                        maxLength: 64
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                        nullable: true
                        description: The earliest time to run the task. See kubectl explain workflow.spec.eta.
                      expires:
                        type: string
                        maxLength: 64
                        pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                        nullable: true
                        description: The latest time the task may start. See kubectl explain workflow.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            nullable: true
                          backoff:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          maxBackoff:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          jitter:
                            type: boolean
                            nullable: true
                          for:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: string
                              maxLength: 255
                              pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                            nullable: true
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          escalateTo:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Runs the task or element again if it fails. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                        nullable: true
                        description: Celery's time_limit. See kubectl explain workflow.spec.timeLimit.
                      softTimeLimit:
                        type: string
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                        nullable: true
                        description: Celery's soft_time_limit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        type: string
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                        nullable: true
                        description: The longest wait for a worker. See kubectl explain workflow.spec.waitLimit.
                      cache:
                        type: object
                        properties:
                          ttl:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                          version:
                            type: string
                            maxLength: 255
                            nullable: true
                          sameImage:
                            type: boolean
                            nullable: true
                        required:
                          - ttl
                        nullable: true
                        description: Reuse the result of an equal call. See kubectl explain workflow.spec.cache.
                      stream:
                        type: boolean
                        nullable: true
                        description: If true, the task gets lists item by item. See kubectl explain workflow.spec.stream.
                      binary:
                        type: boolean
                        nullable: true
                        description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflow.spec.binary.
                      wait:
                        type: string
                        maxLength: 253
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                        description: The name of a signal to wait for. See kubectl explain workflow.spec.wait.
                      type:
                        type: string
                        enum:
                          - string
                          - integer
                          - number
                          - boolean
                          - array
                          - object
                        description: 'With wait: the type of the value. See kubectl explain workflow.spec.type.'
                      enum:
                        minItems: 1
                        maxItems: 100
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'With wait: the allowed values. See kubectl explain workflow.spec.enum.'
                      groups:
                        minItems: 1
                        maxItems: 32
                        type: array
                        items:
                          type: string
                          maxLength: 253
                        nullable: true
                        description: 'With wait: who may signal. See kubectl explain workflow.spec.groups.'
                      verifiedOnly:
                        type: boolean
                        nullable: true
                        description: 'With wait: refuse unverified senders. See kubectl explain workflow.spec.verifiedOnly.'
                      keepSignal:
                        type: boolean
                        nullable: true
                        description: 'With wait: retries keep an unused signal. See kubectl explain workflow.spec.keepSignal.'
                      maxFailures:
                        x-kubernetes-int-or-string: true
                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                        minimum: 0
                        description: How many group elements may fail. See kubectl explain workflow.spec.maxFailures.
                      link:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            chord:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - template
                        nullable: true
                        description: Callbacks, as Celery link. See kubectl explain workflow.spec.link.
                      linkError:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            chord:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - template
                        nullable: true
                        description: Errbacks, as Celery link_error. See kubectl explain workflow.spec.linkError.
                      repeat:
                        type: object
                        properties:
                          body:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          until:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          maxTimes:
                            type: integer
                            minimum: 1
                            maximum: 10000
                          pause:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                        required:
                          - body
                          - maxTimes
                        description: Runs an element again until a condition is true. See kubectl explain workflow.spec.repeat.
                      finally:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: Tasks that run after each attempt of this element. See kubectl explain workflow.spec.chain.finally.
                      template:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. See kubectl explain workflow.spec.link.template.'
                      chain:
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            dependsOn:
                              maxItems: 1000
                              type: array
                              items:
                                type: string
                                maxLength: 63
                              nullable: true
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            cache:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            stream:
                              type: boolean
                              nullable: true
                            binary:
                              type: boolean
                              nullable: true
                            wait:
                              type: string
                              maxLength: 253
                              pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                            type:
                              type: string
                              enum:
                                - string
                                - integer
                                - number
                                - boolean
                                - array
                                - object
                            enum:
                              x-kubernetes-preserve-unknown-fields: true
                            groups:
                              x-kubernetes-preserve-unknown-fields: true
                            verifiedOnly:
                              type: boolean
                              nullable: true
                            keepSignal:
                              type: boolean
                              nullable: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            repeat:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            finally:
                              x-kubernetes-preserve-unknown-fields: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            chord:
                              type: object
                              properties:
                                header:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                body:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                              required:
                                - header
                                - body
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        description: Elements that run one after the other. See kubectl explain workflow.spec.chain.
                      group:
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            dependsOn:
                              maxItems: 1000
                              type: array
                              items:
                                type: string
                                maxLength: 63
                              nullable: true
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              nullable: true
                            cache:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            stream:
                              type: boolean
                              nullable: true
                            binary:
                              type: boolean
                              nullable: true
                            wait:
                              type: string
                              maxLength: 253
                              pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                            type:
                              type: string
                              enum:
                                - string
                                - integer
                                - number
                                - boolean
                                - array
                                - object
                            enum:
                              x-kubernetes-preserve-unknown-fields: true
                            groups:
                              x-kubernetes-preserve-unknown-fields: true
                            verifiedOnly:
                              type: boolean
                              nullable: true
                            keepSignal:
                              type: boolean
                              nullable: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                            link:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            linkError:
                              maxItems: 64
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            repeat:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            finally:
                              x-kubernetes-preserve-unknown-fields: true
                            template:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            chain:
                              maxItems: 10000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            group:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            chord:
                              type: object
                              properties:
                                header:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                body:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                              required:
                                - header
                                - body
                            map:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                          oneOf:
                            - required:
                                - task
                            - required:
                                - chain
                            - required:
                                - group
                            - required:
                                - chord
                            - required:
                                - map
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        description: Elements that run in parallel. See kubectl explain workflow.spec.group.
                      chord:
                        type: object
                        properties:
                          header:
                            maxItems: 250000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                          body:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          maxFailures:
                            x-kubernetes-int-or-string: true
                            pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                            minimum: 0
                        required:
                          - header
                          - body
                        description: A group followed by a body. See kubectl explain workflow.spec.chord.
                      map:
                        type: object
                        properties:
                          task:
                            type: string
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            nullable: true
                          args:
                            maxItems: 1000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          kwargs:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          queue:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            nullable: true
                          countdown:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          eta:
                            type: string
                            maxLength: 64
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                            nullable: true
                          expires:
                            type: string
                            maxLength: 64
                            pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                            nullable: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                nullable: true
                              backoff:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              maxBackoff:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              jitter:
                                type: boolean
                                nullable: true
                              for:
                                minItems: 1
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              escalateTo:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          softTimeLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          waitLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          cache:
                            type: object
                            properties:
                              ttl:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              version:
                                type: string
                                maxLength: 255
                                nullable: true
                              sameImage:
                                type: boolean
                                nullable: true
                            required:
                              - ttl
                            nullable: true
                          stream:
                            type: boolean
                            nullable: true
                          binary:
                            type: boolean
                            nullable: true
                          over:
                            x-kubernetes-preserve-unknown-fields: true
                            maxItems: 100000
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                          unpack:
                            type: boolean
                            nullable: true
                          chunk:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                          batch:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                          maxParallel:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            nullable: true
                          maxFailures:
                            x-kubernetes-int-or-string: true
                            pattern: ^((100|\d\d?(\.\d{1,3})?)%( of items)?|\d{1,6} items?)$
                            minimum: 0
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            nullable: true
                        description: Runs a task or an element for every item of a list. See kubectl explain workflow.spec.map.
                    description: 'An element: exactly one of task, chain, group, chord, map, repeat and wait, or a template. Elements can be nested.'
                    oneOf:
                      - required:
                          - task
                      - required:
                          - chain
                      - required:
                          - group
                      - required:
                          - chord
                      - required:
                          - map
                      - required:
                          - repeat
                      - required:
                          - wait
                      - required:
                          - template
                  nullable: true
                chord:
                  description: A group followed by a body. The body runs when the whole header has succeeded, and the chord returns the result of the body.
                  type: object
                  properties:
                    header:
                      maxItems: 250000
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 63
                            pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                            nullable: true
                          when:
                            type: string
                            maxLength: 2048
                            minLength: 1
                            nullable: true
                          onFailure:
                            type: string
                            enum:
                              - Fail
                              - Continue
                          dependsOn:
                            maxItems: 1000
                            type: array
                            items:
                              type: string
                              maxLength: 63
                            nullable: true
                            description: The group members to wait for, by name. See kubectl explain workflow.spec.chain.dependsOn.
                          task:
                            type: string
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                          args:
                            maxItems: 1000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          kwargs:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          immutable:
                            type: boolean
                            nullable: true
                          queue:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            nullable: true
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            nullable: true
                          countdown:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          eta:
                            type: string
                            maxLength: 64
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                            nullable: true
                          expires:
                            type: string
                            maxLength: 64
                            pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                            nullable: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                nullable: true
                              backoff:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              maxBackoff:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              jitter:
                                type: boolean
                                nullable: true
                              for:
                                minItems: 1
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              escalateTo:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          softTimeLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          waitLimit:
                            type: string
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                            nullable: true
                          cache:
                            type: object
                            properties:
                              ttl:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                              version:
                                type: string
                                maxLength: 255
                                nullable: true
                              sameImage:
                                type: boolean
                                nullable: true
                            required:
                              - ttl
                            nullable: true
                          stream:
                            type: boolean
                            nullable: true
                          binary:
                            type: boolean
                            nullable: true
                          wait:
                            type: string
                            maxLength: 253
                            pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                          type:
                            type: string
                            enum:
                              - string
                              - integer
                              - number
                              - boolean
                              - array
                              - object
                          enum:
                            minItems: 1
                            maxItems: 100
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          groups:
                            minItems: 1
                            maxItems: 32
                            type: array
                            items:
                              type: string
                              maxLength: 253
                            nullable: true
                          verifiedOnly:
                            type: boolean
                            nullable: true
                          keepSignal:
                            type: boolean
                            nullable: true
                          maxFailures:
                            x-kubernetes-int-or-string: true
                            pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                            minimum: 0
                          link:
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                chord:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - template
                            nullable: true
                          linkError:
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                chord:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - template
                            nullable: true
                          repeat:
                            type: object
                            properties:
                              body:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              until:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              maxTimes:
                                type: integer
                                minimum: 1
                                maximum: 10000
                              pause:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                            required:
                              - body
                              - maxTimes
                          finally:
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          template:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          chain:
                            maxItems: 10000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                          group:
                            maxItems: 250000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                          chord:
                            type: object
                            properties:
                              header:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              body:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                            required:
                              - header
                              - body
                          map:
                            type: object
                            properties:
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                nullable: true
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    nullable: true
                                  backoff:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  jitter:
                                    type: boolean
                                    nullable: true
                                  for:
                                    minItems: 1
                                    maxItems: 64
                                    type: array
                                    items:
                                      type: string
                                      maxLength: 255
                                      pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                                    nullable: true
                                  when:
                                    type: string
                                    maxLength: 2048
                                    minLength: 1
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    maxLength: 253
                                    pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                properties:
                                  ttl:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  version:
                                    type: string
                                    maxLength: 255
                                    nullable: true
                                  sameImage:
                                    type: boolean
                                    nullable: true
                                required:
                                  - ttl
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              over:
                                x-kubernetes-preserve-unknown-fields: true
                                maxItems: 100000
                              range:
                                x-kubernetes-preserve-unknown-fields: true
                              unpack:
                                type: boolean
                                nullable: true
                              chunk:
                                type: integer
                                minimum: 1
                                maximum: 100000
                                nullable: true
                              batch:
                                type: integer
                                minimum: 1
                                maximum: 100000
                                nullable: true
                              maxParallel:
                                type: integer
                                minimum: 1
                                maximum: 100000
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^((100|\d\d?(\.\d{1,3})?)%( of items)?|\d{1,6} items?)$
                                minimum: 0
                              each:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    maxLength: 2048
                                    minLength: 1
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  dependsOn:
                                    maxItems: 1000
                                    type: array
                                    items:
                                      type: string
                                      maxLength: 63
                                    nullable: true
                                  task:
                                    type: string
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                  args:
                                    maxItems: 1000
                                    type: array
                                    items:
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  kwargs:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  immutable:
                                    type: boolean
                                    nullable: true
                                  queue:
                                    type: string
                                    maxLength: 253
                                    pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    nullable: true
                                  countdown:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  cache:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  stream:
                                    type: boolean
                                    nullable: true
                                  binary:
                                    type: boolean
                                    nullable: true
                                  wait:
                                    type: string
                                    maxLength: 253
                                    pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                  type:
                                    type: string
                                    enum:
                                      - string
                                      - integer
                                      - number
                                      - boolean
                                      - array
                                      - object
                                  enum:
                                    x-kubernetes-preserve-unknown-fields: true
                                  groups:
                                    x-kubernetes-preserve-unknown-fields: true
                                  verifiedOnly:
                                    type: boolean
                                    nullable: true
                                  keepSignal:
                                    type: boolean
                                    nullable: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                  link:
                                    maxItems: 64
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  linkError:
                                    maxItems: 64
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  repeat:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  finally:
                                    x-kubernetes-preserve-unknown-fields: true
                                  template:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  chain:
                                    maxItems: 10000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  group:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  chord:
                                    type: object
                                    properties:
                                      header:
                                        maxItems: 250000
                                        type: array
                                        items:
                                          type: object
                                          x-kubernetes-preserve-unknown-fields: true
                                      body:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      maxFailures:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                        minimum: 0
                                    required:
                                      - header
                                      - body
                                  map:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                oneOf:
                                  - required:
                                      - task
                                  - required:
                                      - chain
                                  - required:
                                      - group
                                  - required:
                                      - chord
                                  - required:
                                      - map
                                  - required:
                                      - repeat
                                  - required:
                                      - wait
                                  - required:
                                      - template
                                nullable: true
                        oneOf:
                          - required:
                              - task
                          - required:
                              - chain
                          - required:
                              - group
                          - required:
                              - chord
                          - required:
                              - map
                          - required:
                              - repeat
                          - required:
                              - wait
                          - required:
                              - template
                      description: Elements that run in parallel, as in a group. For its fields see kubectl explain workflow.spec.chain.
                    body:
                      type: object
                      properties:
                        name:
                          type: string
                          maxLength: 63
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                              message: must contain only letters, digits and _, and not start with a digit
                          nullable: true
                        when:
                          type: string
                          maxLength: 2048
                          minLength: 1
                          nullable: true
                        onFailure:
                          type: string
                          enum:
                            - Fail
                            - Continue
                        dependsOn:
                          maxItems: 1000
                          type: array
                          items:
                            type: string
                            maxLength: 63
                          nullable: true
                        task:
                          type: string
                          maxLength: 255
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                              message: must be a task name without * ? [ ] or leading or trailing spaces
                          nullable: true
                        args:
                          maxItems: 1000
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        kwargs:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        immutable:
                          type: boolean
                          nullable: true
                        queue:
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                          nullable: true
                        priority:
                          type: integer
                          minimum: 0
                          maximum: 9
                          nullable: true
                        countdown:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        eta:
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                              message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                          nullable: true
                        expires:
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                              message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                          nullable: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              type: integer
                              minimum: 0
                              maximum: 1000
                              nullable: true
                            backoff:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            maxBackoff:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            jitter:
                              type: boolean
                              nullable: true
                            for:
                              minItems: 1
                              maxItems: 64
                              type: array
                              items:
                                type: string
                                maxLength: 255
                                pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                              nullable: true
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            escalateTo:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                        timeLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        softTimeLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        waitLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        cache:
                          type: object
                          properties:
                            ttl:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                            version:
                              type: string
                              maxLength: 255
                              nullable: true
                            sameImage:
                              type: boolean
                              nullable: true
                          required:
                            - ttl
                          nullable: true
                        stream:
                          type: boolean
                          nullable: true
                        binary:
                          type: boolean
                          nullable: true
                        wait:
                          type: string
                          maxLength: 253
                          pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                          nullable: true
                        type:
                          type: string
                          enum:
                            - string
                            - integer
                            - number
                            - boolean
                            - array
                            - object
                        enum:
                          minItems: 1
                          maxItems: 100
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        groups:
                          minItems: 1
                          maxItems: 32
                          type: array
                          items:
                            type: string
                            maxLength: 253
                          nullable: true
                        verifiedOnly:
                          type: boolean
                          nullable: true
                        keepSignal:
                          type: boolean
                          nullable: true
                        maxFailures:
                          x-kubernetes-int-or-string: true
                          pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                          minimum: 0
                        link:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              chord:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - template
                          nullable: true
                        linkError:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              chord:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - template
                          nullable: true
                        repeat:
                          type: object
                          properties:
                            body:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            until:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            maxTimes:
                              type: integer
                              minimum: 1
                              maximum: 10000
                            pause:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                          required:
                            - body
                            - maxTimes
                          nullable: true
                        finally:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        template:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        chain:
                          maxItems: 10000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          nullable: true
                        group:
                          maxItems: 250000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          nullable: true
                        chord:
                          type: object
                          properties:
                            header:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            body:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                          required:
                            - header
                            - body
                          nullable: true
                        map:
                          type: object
                          properties:
                            task:
                              type: string
                              maxLength: 255
                              x-kubernetes-validations:
                                - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                                  message: must be a task name without * ? [ ] or leading or trailing spaces
                              nullable: true
                            args:
                              maxItems: 1000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            kwargs:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            queue:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              nullable: true
                            countdown:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                                  message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                              nullable: true
                            expires:
                              type: string
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                                  message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  nullable: true
                                backoff:
                                  type: string
                                  maxLength: 32
                                  x-kubernetes-validations:
                                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                      message: must be a duration like 90s, 1h30m or 7d
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  maxLength: 32
                                  x-kubernetes-validations:
                                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                      message: must be a duration like 90s, 1h30m or 7d
                                  nullable: true
                                jitter:
                                  type: boolean
                                  nullable: true
                                for:
                                  minItems: 1
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 255
                                    pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                escalateTo:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            softTimeLimit:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            waitLimit:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            cache:
                              type: object
                              properties:
                                ttl:
                                  type: string
                                  maxLength: 32
                                  x-kubernetes-validations:
                                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                      message: must be a duration like 90s, 1h30m or 7d
                                version:
                                  type: string
                                  maxLength: 255
                                  nullable: true
                                sameImage:
                                  type: boolean
                                  nullable: true
                              required:
                                - ttl
                              nullable: true
                            stream:
                              type: boolean
                              nullable: true
                            binary:
                              type: boolean
                              nullable: true
                            over:
                              x-kubernetes-preserve-unknown-fields: true
                              maxItems: 100000
                            range:
                              x-kubernetes-preserve-unknown-fields: true
                            unpack:
                              type: boolean
                              nullable: true
                            chunk:
                              type: integer
                              minimum: 1
                              maximum: 100000
                              nullable: true
                            batch:
                              type: integer
                              minimum: 1
                              maximum: 100000
                              nullable: true
                            maxParallel:
                              type: integer
                              minimum: 1
                              maximum: 100000
                              nullable: true
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^((100|\d\d?(\.\d{1,3})?)%( of items)?|\d{1,6} items?)$
                              minimum: 0
                            each:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                              nullable: true
                          nullable: true
                      x-kubernetes-validations:
                        - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) + (has(self.template) ? 1 : 0) == 1'
                          message: give exactly one of task, chain, group, chord, map, repeat, wait, template
                      description: The element that runs when all header elements have succeeded. It gets the list of their results, in header order. For its fields see kubectl explain workflow.spec.chain.
                    maxFailures:
                      description: How many header elements may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the chord fails with TooManyFailures. If unset, all run, and one failure fails the chord.
                      x-kubernetes-int-or-string: true
                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                      minimum: 0
                  required:
                    - header
                    - body
                  nullable: true
                map:
                  description: Runs a task or an element for every item of a list. The map returns the list of results, in the order of the items.
                  type: object
                  properties:
                    task:
                      description: The task to call for every item. Its first argument is the item, followed by `args`. Options such as `args` and `queue` go next to this field.
                      type: string
                      maxLength: 255
                      x-kubernetes-validations:
                        - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                          message: must be a task name without * ? [ ] or leading or trailing spaces
                      nullable: true
                    args:
                      description: 'Positional arguments after the item: any JSON.'
                      maxItems: 1000
                      type: array
                      items:
                        x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    kwargs:
                      type: object
                      description: 'Keyword arguments: any JSON.'
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    queue:
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      nullable: true
                      description: The TaskQueue for the task. See kubectl explain workflow.spec.queue.
                    priority:
                      type: integer
                      minimum: 0
                      maximum: 9
                      nullable: true
                      description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflow.spec.priority.
                    countdown:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                      description: A delay, such as 90s. See kubectl explain workflow.spec.countdown.
                    eta:
                      type: string
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                          message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                      nullable: true
                      description: The earliest time to run the task. See kubectl explain workflow.spec.eta.
                    expires:
                      type: string
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                          message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                      nullable: true
                      description: The latest time the task may start. See kubectl explain workflow.spec.expires.
                    retry:
                      type: object
                      properties:
                        maxRetries:
                          type: integer
                          minimum: 0
                          maximum: 1000
                          nullable: true
                        backoff:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        maxBackoff:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        jitter:
                          type: boolean
                          nullable: true
                        for:
                          minItems: 1
                          maxItems: 64
                          type: array
                          items:
                            type: string
                            maxLength: 255
                            pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                          nullable: true
                        when:
                          type: string
                          maxLength: 2048
                          minLength: 1
                          nullable: true
                        escalateTo:
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                          nullable: true
                        onLost:
                          type: string
                          enum:
                            - Retry
                            - Fail
                      nullable: true
                      description: Retries the task if it fails. See kubectl explain workflow.spec.link.retry.
                    timeLimit:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                      description: Celery's time_limit. See kubectl explain workflow.spec.timeLimit.
                    softTimeLimit:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                      description: Celery's soft_time_limit. See kubectl explain workflow.spec.softTimeLimit.
                    waitLimit:
                      type: string
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                      nullable: true
                      description: The longest wait for a worker. See kubectl explain workflow.spec.waitLimit.
                    cache:
                      type: object
                      properties:
                        ttl:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                        version:
                          type: string
                          maxLength: 255
                          nullable: true
                        sameImage:
                          type: boolean
                          nullable: true
                      required:
                        - ttl
                      nullable: true
                      description: Reuse the result of an equal call. See kubectl explain workflow.spec.cache.
                    stream:
                      type: boolean
                      nullable: true
                      description: If true, the task gets lists item by item. See kubectl explain workflow.spec.stream.
                    binary:
                      type: boolean
                      nullable: true
                      description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflow.spec.binary.
                    over:
                      description: 'The items: a list of any JSON, or {$result: name} for the list that an earlier step returned. If neither `over` nor `range` is set, the items are the result of the previous step, which must be a list.'
                      x-kubernetes-preserve-unknown-fields: true
                      maxItems: 100000
                    range:
                      description: Integers as items, like Python's range. Write {start, stop, step}, or one number as `stop`. By default, `start` is 0 and `step` is 1.
                      x-kubernetes-preserve-unknown-fields: true
                    unpack:
                      description: Celery's starmap. If true, every item is a list, and its entries are the arguments.
                      type: boolean
                      nullable: true
                    chunk:
                      description: The number of items in one message. One worker runs them one after the other. Needs map.task, and cannot be combined with map.args or map.kwargs.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      nullable: true
                    batch:
                      description: The maximum items per call. The task gets them as one list, and must return a list with one result for each. The map joins these lists. Needs map.task, and cannot be combined with map.chunk or map.unpack.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      nullable: true
                    maxParallel:
                      description: The maximum number of members in progress. A member is an item, a chunk or a batch. The others wait in order, and no pod starts for them. The default is no limit.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      nullable: true
                    maxFailures:
                      description: How many items, chunks or batches may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the map fails with TooManyFailures. If unset, all run, and one failure fails the map. To count items instead of whole chunks or batches, write "100 items" or "2% of items".
                      x-kubernetes-int-or-string: true
                      pattern: ^((100|\d\d?(\.\d{1,3})?)%( of items)?|\d{1,6} items?)$
                      minimum: 0
                    each:
                      type: object
                      properties:
                        name:
                          type: string
                          maxLength: 63
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                              message: must contain only letters, digits and _, and not start with a digit
                          nullable: true
                        when:
                          type: string
                          maxLength: 2048
                          minLength: 1
                          nullable: true
                        onFailure:
                          type: string
                          enum:
                            - Fail
                            - Continue
                        dependsOn:
                          maxItems: 1000
                          type: array
                          items:
                            type: string
                            maxLength: 63
                          nullable: true
                        task:
                          type: string
                          maxLength: 255
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                              message: must be a task name without * ? [ ] or leading or trailing spaces
                          nullable: true
                        args:
                          maxItems: 1000
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        kwargs:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        immutable:
                          type: boolean
                          nullable: true
                        queue:
                          type: string
                          maxLength: 253
                          pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                          nullable: true
                        priority:
                          type: integer
                          minimum: 0
                          maximum: 9
                          nullable: true
                        countdown:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        eta:
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                              message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                          nullable: true
                        expires:
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                              message: must be a duration or a timestamp, like 90s, 1h30m or 2027-01-31T08:00:00Z
                          nullable: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              type: integer
                              minimum: 0
                              maximum: 1000
                              nullable: true
                            backoff:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            maxBackoff:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                            jitter:
                              type: boolean
                              nullable: true
                            for:
                              minItems: 1
                              maxItems: 64
                              type: array
                              items:
                                type: string
                                maxLength: 255
                                pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                              nullable: true
                            when:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            escalateTo:
                              type: string
                              maxLength: 253
                              pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                              nullable: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                        timeLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        softTimeLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        waitLimit:
                          type: string
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                              message: must be a duration like 90s, 1h30m or 7d
                          nullable: true
                        cache:
                          type: object
                          properties:
                            ttl:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                            version:
                              type: string
                              maxLength: 255
                              nullable: true
                            sameImage:
                              type: boolean
                              nullable: true
                          required:
                            - ttl
                          nullable: true
                        stream:
                          type: boolean
                          nullable: true
                        binary:
                          type: boolean
                          nullable: true
                        wait:
                          type: string
                          maxLength: 253
                          pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                          nullable: true
                        type:
                          type: string
                          enum:
                            - string
                            - integer
                            - number
                            - boolean
                            - array
                            - object
                        enum:
                          minItems: 1
                          maxItems: 100
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        groups:
                          minItems: 1
                          maxItems: 32
                          type: array
                          items:
                            type: string
                            maxLength: 253
                          nullable: true
                        verifiedOnly:
                          type: boolean
                          nullable: true
                        keepSignal:
                          type: boolean
                          nullable: true
                        maxFailures:
                          x-kubernetes-int-or-string: true
                          pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                          minimum: 0
                        link:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              chord:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - template
                          nullable: true
                        linkError:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              chord:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - template
                          nullable: true
                        repeat:
                          type: object
                          properties:
                            body:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                            until:
                              type: string
                              maxLength: 2048
                              minLength: 1
                              nullable: true
                            maxTimes:
                              type: integer
                              minimum: 1
                              maximum: 10000
                            pause:
                              type: string
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                                  message: must be a duration like 90s, 1h30m or 7d
                              nullable: true
                          required:
                            - body
                            - maxTimes
                          nullable: true
                        finally:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        template:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        chain:
                          maxItems: 10000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          nullable: true
                        group:
                          maxItems: 250000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                maxLength: 2048
                                minLength: 1
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              dependsOn:
                                maxItems: 1000
                                type: array
                                items:
                                  type: string
                                  maxLength: 63
                                nullable: true
                              task:
                                type: string
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              args:
                                maxItems: 1000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              kwargs:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                type: string
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                nullable: true
                              countdown:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              waitLimit:
                                type: string
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                nullable: true
                              cache:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              stream:
                                type: boolean
                                nullable: true
                              binary:
                                type: boolean
                                nullable: true
                              wait:
                                type: string
                                maxLength: 253
                                pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                              type:
                                type: string
                                enum:
                                  - string
                                  - integer
                                  - number
                                  - boolean
                                  - array
                                  - object
                              enum:
                                x-kubernetes-preserve-unknown-fields: true
                              groups:
                                x-kubernetes-preserve-unknown-fields: true
                              verifiedOnly:
                                type: boolean
                                nullable: true
                              keepSignal:
                                type: boolean
                                nullable: true
                              maxFailures:
                                x-kubernetes-int-or-string: true
                                pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                minimum: 0
                              link:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              linkError:
                                maxItems: 64
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              repeat:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              finally:
                                x-kubernetes-preserve-unknown-fields: true
                              template:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                              chain:
                                maxItems: 10000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              group:
                                maxItems: 250000
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              chord:
                                type: object
                                properties:
                                  header:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  body:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                required:
                                  - header
                                  - body
                              map:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                              - required:
                                  - map
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          nullable: true
                        chord:
                          type: object
                          properties:
                            header:
                              maxItems: 250000
                              type: array
                              items:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    maxLength: 2048
                                    minLength: 1
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  dependsOn:
                                    maxItems: 1000
                                    type: array
                                    items:
                                      type: string
                                      maxLength: 63
                                    nullable: true
                                  task:
                                    type: string
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                  args:
                                    maxItems: 1000
                                    type: array
                                    items:
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  kwargs:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  immutable:
                                    type: boolean
                                    nullable: true
                                  queue:
                                    type: string
                                    maxLength: 253
                                    pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    nullable: true
                                  countdown:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                    nullable: true
                                  cache:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  stream:
                                    type: boolean
                                    nullable: true
                                  binary:
                                    type: boolean
                                    nullable: true
                                  wait:
                                    type: string
                                    maxLength: 253
                                    pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                  type:
                                    type: string
                                    enum:
                                      - string
                                      - integer
                                      - number
                                      - boolean
                                      - array
                                      - object
                                  enum:
                                    x-kubernetes-preserve-unknown-fields: true
                                  groups:
                                    x-kubernetes-preserve-unknown-fields: true
                                  verifiedOnly:
                                    type: boolean
                                    nullable: true
                                  keepSignal:
                                    type: boolean
                                    nullable: true
                                  maxFailures:
                                    x-kubernetes-int-or-string: true
                                    pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                    minimum: 0
                                  link:
                                    maxItems: 64
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  linkError:
                                    maxItems: 64
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  repeat:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  finally:
                                    x-kubernetes-preserve-unknown-fields: true
                                  template:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  chain:
                                    maxItems: 10000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  group:
                                    maxItems: 250000
                                    type: array
                                    items:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                  chord:
                                    type: object
                                    properties:
                                      header:
                                        maxItems: 250000
                                        type: array
                                        items:
                                          type: object
                                          x-kubernetes-preserve-unknown-fields: true
                                      body:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                      maxFailures:
                                        x-kubernetes-int-or-string: true
                                        pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                        minimum: 0
                                    required:
                                      - header
                                      - body
                                  map:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                oneOf:
                                  - required:
                                      - task
                                  - required:
                                      - chain
                                  - required:
                                      - group
                                  - required:
                                      - chord
                                  - required:
                                      - map
                                  - required:
                                      - repeat
                                  - required:
                                      - wait
                                  - required:
                                      - template
                            body:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  maxLength: 2048
                                  minLength: 1
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                dependsOn:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                                task:
                                  type: string
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                                args:
                                  maxItems: 1000
                                  type: array
                                  items:
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                kwargs:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  nullable: true
                                countdown:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|[smhd]))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                                  nullable: true
                                cache:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                stream:
                                  type: boolean
                                  nullable: true
                                binary:
                                  type: boolean
                                  nullable: true
                                wait:
                                  type: string
                                  maxLength: 253
                                  pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                                type:
                                  type: string
                                  enum:
                                    - string
                                    - integer
                                    - number
                                    - boolean
                                    - array
                                    - object
                                enum:
                                  x-kubernetes-preserve-unknown-fields: true
                                groups:
                                  x-kubernetes-preserve-unknown-fields: true
                                verifiedOnly:
                                  type: boolean
                                  nullable: true
                                keepSignal:
                                  type: boolean
                                  nullable: true
                                maxFailures:
                                  x-kubernetes-int-or-string: true
                                  pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                  minimum: 0
                                link:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                linkError:
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                repeat:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                finally:
                                  x-kubernetes-preserve-unknown-fields: true
                                template:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                chain:
                                  maxItems: 10000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                group:
                                  maxItems: 250000
                                  type: array
                                  items:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                chord:
                                  type: object
                                  properties:
                                    header:
                                      maxItems: 250000
                                      type: array
                                      items:
                                        type: object
                                        x-kubernetes-preserve-unknown-fields: true
                                    body:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                    maxFailures:
                                      x-kubernetes-int-or-string: true
                                      pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                                      minimum: 0
                                  required:
                                    - header
                                    - body
                                map:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                                - required:
                                    - map
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                            maxFailures:
                              x-kubernetes-int-or-string: true
                              pattern: ^(100|\d\d?(\.\d{1,3})?)%$
                              minimum: 0
                          required:
                            - header
                            - body
                          nullable: true
                        map:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: Runs a task or an element for every item of a list. See kubectl explain workflow.spec.map.
                      x-kubernetes-validations:
                        - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) + (has(self.template) ? 1 : 0) == 1'
                          message: give exactly one of task, chain, group, chord, map, repeat, wait, template
                      nullable: true
                      description: An element to run for every item, such as a chain or another map. It gets the item as its input. Set either this or map.task. For its fields see kubectl explain workflow.spec.chain.
                  x-kubernetes-validations:
                    - rule: '(has(self.task) ? 1 : 0) + (has(self.each) ? 1 : 0) == 1'
                      message: give exactly one of task, each
                    - rule: has(self.task) || !(has(self.chunk) || has(self.kwargs) || has(self.queue) || has(self.priority) || has(self.countdown) || has(self.eta) || has(self.expires) || has(self.retry) || has(self.timeLimit) || has(self.softTimeLimit) || has(self.waitLimit) || has(self.cache) || has(self.stream) || has(self.binary))
                      message: args, kwargs, queue, chunk and the other task fields require task; in a map with each, set them on its tasks
                    - rule: '!(has(self.countdown) && has(self.eta))'
                      message: give either countdown or eta
                  nullable: true
                defaultQueue:
                  description: The TaskQueue for tasks that name no queue and match no route. It must be in this namespace. If unset, the TaskQueue named `default` is used.
                  type: string
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                deadline:
                  description: The longest time from the start of the run to its end, such as 2h. A wait for a release counts too. After it, all unfinished tasks are cancelled, and the run fails with DeadlineExceeded. Can be changed after creation.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                ttlAfterFinished:
                  description: How long the Workflow is kept after it has ended. If unset, it is never deleted. Can be changed after creation.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                suspend:
                  description: If true, no more tasks are sent. Tasks that were already sent continue. Can be changed after creation.
                  type: boolean
                  nullable: true
                cancel:
                  description: If true, waiting tasks are withdrawn and running tasks are asked to stop. The tasks in `linkError` and `finally` still run. To set it back to false, increase retryFailed in the same update.
                  type: boolean
                  nullable: true
                cancelHandlers:
                  description: If true, `cancel` also ends and skips the tasks in `link`, `linkError` and `finally`.
                  type: boolean
                  nullable: true
                retryFailed:
                  description: Increase this number after the run has ended to run its failed, lost and cancelled tasks again. It can never be lowered.
                  type: integer
                  minimum: 0
                  maximum: 4094
                  nullable: true
                retryItems:
                  description: If true, increasing retryFailed also reruns map items whose failure was tolerated, and then all steps after them. This also works for a Workflow that has succeeded. Can be changed after creation.
                  type: boolean
                  nullable: true
                retrySetup:
                  description: If true, increasing retryFailed restarts an unfinished element from its first step if its own `finally` has run. Can be changed after creation.
                  type: boolean
                  nullable: true
                maxParallel:
                  description: The maximum number of tasks of this run that are queued or running at once. The default is no limit.
                  type: integer
                  minimum: 1
                  maximum: 250000
                  nullable: true
                limit:
                  description: Limits how many runs with the same name and key are in progress in this namespace. A run holds its permit from its start until its `finally` has ended.
                  type: object
                  properties:
                    name:
                      description: Runs of a namespace that have the same name and key share the limit. The default is the template's name. Without a template, the name is required.
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      nullable: true
                    key:
                      description: Gives each value, such as a tenant, a limit of its own. 7 and "7" are the same key.
                      x-kubernetes-int-or-string: true
                      maxLength: 253
                    maxRunning:
                      description: This run starts only while fewer than this number of runs hold a permit. The default is 1.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      nullable: true
                    overlap:
                      description: 'What this run does if no permit is free. Wait, the default: it waits. Skip: it ends as Skipped. Replace: it cancels the oldest runs before it, and starts when they have ended.'
                      type: string
                      enum:
                        - Wait
                        - Skip
                        - Replace
                  nullable: true
                waitForRelease:
                  description: 'Whether the run waits while its pools'' pods are replaced. OrFail: it waits, and ends as ReleaseFailed if the release cannot start or is undone. Preferred: it starts on the older pods in those cases, or after ten minutes without progress. Required: it sends no task until a release works. Never: it does not wait. The default is OrFail for a Workflow from kubectl, a deployment tool or kubectl arpeggio submit, and otherwise Never.'
                  type: string
                  enum:
                    - Never
                    - OrFail
                    - Preferred
                    - Required
                noCache:
                  description: If true, tasks that set `cache` run even if the cache has their results. Their new results replace the old ones.
                  type: boolean
                  nullable: true
                showResult:
                  description: Whether status shows a small final result, the reports of running tasks, and error messages. If false, it shows only the type of an error. The default is true, but the result of a run that an app sent is sealed unless this is set.
                  type: boolean
                  nullable: true
                errbackException:
                  description: What an errback in a Celery pool gets as `exc`. With Original, it gets the failed task's own exception and traceback. With ChordError, the default, it gets a ChordError that wraps the exception, and no traceback.
                  type: string
                  enum:
                    - ChordError
                    - Original
                celeryCanvas:
                  description: The canvas that a Celery client sent, which the operator encrypts. Tasks get their arguments, ids and headers from it; the other fields are only for display. To repeat the run, use kubectl arpeggio resubmit.
                  type: string
                  maxLength: 1500000
                  nullable: true
                template:
                  description: 'Instead of a task, chain, group, chord or map: the WorkflowTemplate to run, and values for its parameters. Run-wide fields such as `deadline` may also be set in spec, and override those of the template.'
                  type: object
                  properties:
                    name:
                      type: string
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      description: The WorkflowTemplate. It must be in this namespace.
                    parameters:
                      description: 'A value for each parameter, such as {rows: 240}. A parameter with a default may be left out.'
                      type: object
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    resolved:
                      description: Set by the operator when it copies the template into spec, before the run begins. Later changes of the template do not affect this Workflow.
                      type: object
                      properties:
                        generation:
                          type: integer
                          minimum: 0
                          description: The metadata.generation that the template had.
                          format: int64
                        fields:
                          maxItems: 32
                          type: array
                          description: The fields of spec that came from the template.
                          items:
                            type: string
                            maxLength: 63
                        checksum:
                          type: string
                          maxLength: 8
                          description: A checksum of template.name and template.parameters.
                      required:
                        - generation
                        - fields
                        - checksum
                      nullable: true
                  required:
                    - name
                  nullable: true
                expanded:
                  description: The steps with a copy of each template that they use. The operator writes it before the run begins, and runs it in place of those steps. If you copy the Workflow and edit its steps, remove this field.
                  type: object
                  properties:
                    templates:
                      maxItems: 10000
                      type: array
                      description: The templates that were copied.
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: The name of the WorkflowTemplate.
                          generation:
                            type: integer
                            minimum: 0
                            description: The metadata.generation that the template had.
                            format: int64
                        required:
                          - name
                          - generation
                    checksum:
                      type: string
                      maxLength: 8
                      description: A checksum of the fields of spec that `steps` replaces.
                    steps:
                      type: object
                      description: The fields of spec that have template steps, with a copy in place of each.
                      x-kubernetes-preserve-unknown-fields: true
                  required:
                    - templates
                    - checksum
                    - steps
                  nullable: true
              description: 'The work to run: exactly one of task, chain, group, chord, map, repeat and wait, or a template, and the fields for the whole run. Only suspend, cancel, cancelHandlers, retryFailed, retryItems, retrySetup, deadline and ttlAfterFinished can be changed once the Workflow exists. The API server checks two levels of nested elements. The operator checks deeper levels and reports mistakes in the condition Succeeded.'
              x-kubernetes-validations:
                - rule: '(has(self.template) && !has(self.template.resolved)) || (has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) == 1'
                  message: give exactly one of task, chain, group, chord, map, repeat, wait, or a template
                - rule: '!(has(self.template) && !has(self.template.resolved)) || !(has(self.task) || has(self.chain) || has(self.group) || has(self.chord) || has(self.map) || has(self.repeat) || has(self.wait))'
                  message: give either a template or an element
                - rule: '!has(self.limit) || has(self.limit.name) || has(self.template)'
                  message: limit.name is required, because there is no template whose name it could take
                - rule: has(self.task) || !(has(self.kwargs) || has(self.immutable) || has(self.queue) || has(self.priority) || has(self.countdown) || has(self.eta) || has(self.expires) || has(self.timeLimit) || has(self.softTimeLimit) || has(self.cache) || has(self.stream) || has(self.binary))
                  message: args, kwargs, queue and the other task fields are valid only on a task; set them on the nested tasks
                - rule: '!(has(self.countdown) && has(self.eta))'
                  message: give either countdown or eta
                - rule: '(has(self.retryFailed) ? self.retryFailed : 0) >= (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: retryFailed cannot be decreased; increase it to run the failed tasks again
                - rule: '!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel) || (has(self.retryFailed) ? self.retryFailed : 0) > (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: cancel cannot be undone on its own; to resume, set cancel to false and increase retryFailed in the same update
                - rule: '!(has(self.cancel) && self.cancel) || (has(self.retryFailed) ? self.retryFailed : 0) == (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: retryFailed cannot be changed while cancel is true, because no retry would start; set cancel to false and increase retryFailed in the same update
                - rule: (has(self.cancel) && self.cancel) || !has(self.cancelHandlers) || !self.cancelHandlers
                  message: 'cancelHandlers needs cancel: true; to retry the run, set both to false'
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                conditions:
                  description: Succeeded is Unknown while the Workflow runs, and then True or False. Its reason is the state.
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
                state:
                  description: The reason of the condition Succeeded.
                  type: string
                  maxLength: 64
                  pattern: ^[A-Z][A-Za-z]*$
                blockedBy:
                  description: Why tasks get no worker, such as Unschedulable. The STATE column shows it instead of state.
                  type: string
                  maxLength: 64
                  pattern: ^[A-Z][A-Za-z]*$
                progress:
                  description: Finished tasks out of all tasks, such as 3/5.
                  type: string
                  maxLength: 64
                detailedProgress:
                  description: status.progress, followed by the mean percentage that running tasks report, such as 3/5 40%. Absent while no running task reports progress. The value is at most 30 s old, unless very many Workflows report at once.
                  type: string
                  maxLength: 64
                done:
                  description: Tasks that have finished, successfully or not.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                total:
                  description: The total number of tasks.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                running:
                  description: Tasks that are sent and not finished.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                failed:
                  description: Tasks that failed.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                cached:
                  description: Tasks that did not run, because the cache had their results. Absent if 0.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                cachedByOtherImage:
                  description: Cached tasks whose results came from a different or unknown image. Absent if 0.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                held:
                  description: 'Tasks that are ready to run, but that the operator has not sent yet. The causes: no worker can start them soon, maxParallel is reached, spec.suspend is true, no queue accepts them, or they are waiting for the cache.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                nextDueAt:
                  description: When the next task starts. Present only if nothing runs, and the Workflow waits for a countdown, an eta or a retry.
                  type: string
                  maxLength: 64
                  format: date-time
                expectedEnd:
                  description: The expected end, estimated from earlier runs with the same steps. Absent while it is not known, and once it has passed.
                  type: string
                  maxLength: 64
                  format: date-time
                silentWorker:
                  description: The first unresponsive worker that holds a task of this Workflow.
                  type: object
                  properties:
                    path:
                      type: string
                      maxLength: 512
                      description: The path of the task's element in spec.
                    pod:
                      type: string
                      maxLength: 253
                      description: The pod of the worker.
                    node:
                      type: string
                      maxLength: 253
                      description: The node of the worker.
                    since:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When the worker last reported that it is alive.
                    stoppedContainer:
                      description: An injected container, such as a mesh proxy, that was told to stop while the worker drains.
                      type: string
                      maxLength: 63
                    againAt:
                      description: When the worker's tasks are requeued, unless the worker or its node responds before then. Absent while the node is responding.
                      type: string
                      maxLength: 64
                      format: date-time
                  required:
                    - path
                    - pod
                    - node
                    - since
                pausedQueue:
                  description: A TaskQueue in which tasks of this Workflow wait because its spec.paused is true.
                  type: string
                  maxLength: 253
                unservedQueue:
                  description: A TaskQueue in which tasks of this Workflow wait for a worker. No WorkerPool serves the queue, and no worker has consumed from it for 10 s.
                  type: string
                  maxLength: 253
                stuckPool:
                  description: A WorkerPool that cannot run its pods, while tasks of this Workflow wait for them. Set only if no worker has consumed from the tasks' queue for 10 s, and no other pool of that queue can run pods. The condition Succeeded says why.
                  type: string
                  maxLength: 253
                step:
                  description: 'The step that is running now: its name if it has one, otherwise its task.'
                  type: string
                  maxLength: 512
                shape:
                  description: The tasks of the run in their order, such as "fetch → [resize] → notify". Tasks that run in parallel are in brackets. A long shape is abbreviated.
                  type: string
                  maxLength: 200
                tasks:
                  description: The full names of the tasks, each once. A long list is truncated.
                  maxItems: 30
                  type: array
                  items:
                    type: string
                    maxLength: 255
                startedAt:
                  description: When the operator started the Workflow.
                  type: string
                  maxLength: 64
                  format: date-time
                finishedAt:
                  description: When the Workflow ended. It is removed when retryFailed restarts the run.
                  type: string
                  maxLength: 64
                  format: date-time
                failedHandler:
                  description: The name of a failed task in `link`, `linkError` or `finally`, and how many more of them failed, such as "clean_up +1". These failures do not change the outcome of the Workflow. See status.handlers for details.
                  type: string
                  maxLength: 512
                duration:
                  description: The time from start to end, such as 1m3s. It is set at the end.
                  type: string
                  maxLength: 32
                cost:
                  description: The worker and GPU time that the run has used, including retries. Only cost.settled is set if no worker has reported the run's tasks, or if the run's duration or usage is under a second; kubectl get pastworkflows then has the numbers.
                  type: object
                  properties:
                    slotSeconds:
                      description: Worker time, summed over all slots. A slot runs one task at a time.
                      type: object
                      properties:
                        running:
                          type: number
                          minimum: 0
                          description: Seconds spent running tasks, including failed and lost attempts.
                        idle:
                          type: number
                          minimum: 0
                          description: Seconds that pods spent starting or waiting idle for these tasks.
                      required:
                        - running
                        - idle
                    gpuSeconds:
                      description: GPU or other device time, summed over all devices. Tasks that share a GPU share its time.
                      type: object
                      properties:
                        running:
                          type: number
                          minimum: 0
                          description: Seconds spent running tasks, including failed and lost attempts.
                        idle:
                          type: number
                          minimum: 0
                          description: Seconds that pods spent starting or waiting idle for these tasks.
                      required:
                        - running
                        - idle
                    interrupted:
                      description: Attempts that ended because their worker stopped or died. Absent if 0.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                    steps:
                      description: The usage of each of the 50 costliest steps. A step is missing if no worker has recorded an attempt of it.
                      maxItems: 50
                      type: array
                      items:
                        type: object
                        properties:
                          step:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: The step's number. All items of a map share one number.
                            format: int64
                          task:
                            type: string
                            maxLength: 255
                            description: The task's name.
                          slotSeconds:
                            type: object
                            properties:
                              running:
                                type: number
                                minimum: 0
                                description: Seconds spent running tasks, including failed and lost attempts.
                              idle:
                                type: number
                                minimum: 0
                                description: Seconds that pods spent starting or waiting idle for these tasks.
                            required:
                              - running
                              - idle
                            description: Worker time, summed over all slots. A slot runs one task at a time.
                          gpuSeconds:
                            description: GPU or other device time, summed over all devices. Tasks that share a GPU share its time.
                            type: object
                            properties:
                              running:
                                type: number
                                minimum: 0
                                description: Seconds spent running tasks, including failed and lost attempts.
                              idle:
                                type: number
                                minimum: 0
                                description: Seconds that pods spent starting or waiting idle for these tasks.
                            required:
                              - running
                              - idle
                          interrupted:
                            description: Attempts that ended because their worker stopped or died. Absent if 0.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int64
                          gpuUse:
                            description: Measured only for a step that had its GPUs to itself.
                            type: object
                            properties:
                              meanPercent:
                                description: Mean GPU utilization while tasks ran. Absent if unknown.
                                type: number
                                minimum: 0
                                maximum: 100
                              peakMemoryBytes:
                                description: Peak memory on one GPU. Absent if unknown.
                                type: number
                                minimum: 0
                        required:
                          - step
                          - task
                          - slotSeconds
                      x-kubernetes-list-type: atomic
                    settled:
                      type: boolean
                      description: Whether the cost figures are final. It becomes true when the Workflow ends, or about two seconds later.
                  required:
                    - settled
                result:
                  description: The final result, if it is small. Use resultTaskId to get a larger one.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                resultJson:
                  description: The exact result as JSON text. Set only if result cannot hold one of its values, such as 2.0 or NaN.
                  type: string
                  maxLength: 4096
                sealedResult:
                  description: The encrypted result of a run that an app sent. kubectl arpeggio result prints it.
                  type: string
                  maxLength: 65536
                resultTaskId:
                  description: The Celery task id of the final result. Pass it to Celery's AsyncResult.
                  type: string
                  maxLength: 255
                ticket:
                  description: The position of the run among those that wait for a permit of spec.limit. The lowest starts first.
                  type: object
                  properties:
                    resourceVersion:
                      type: string
                      maxLength: 64
                      description: The metadata.resourceVersion with which the run began to wait.
                    retryFailed:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: The value of spec.retryFailed at that time.
                      format: int64
                  required:
                    - resourceVersion
                    - retryFailed
                releases:
                  description: The releases for which the run waits or has waited. See spec.waitForRelease.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      pool:
                        type: string
                        maxLength: 253
                        description: The name of the WorkerPool.
                      release:
                        type: string
                        maxLength: 64
                        description: The pool's status.template.hash when the run began to wait.
                      replaces:
                        maxItems: 8
                        type: array
                        items:
                          type: string
                          maxLength: 64
                        description: The older releases that the pool had then.
                      earlier:
                        description: Further older releases, which had no pods then.
                        maxItems: 8
                        type: array
                        items:
                          type: string
                          maxLength: 64
                      restarts:
                        description: The restartedAt of the pods that a restart was replacing.
                        maxItems: 8
                        type: array
                        items:
                          type: string
                          maxLength: 64
                      undone:
                        description: The release that had been undone in favour of this one.
                        type: string
                        maxLength: 64
                      retryFailed:
                        description: 'With OrFail: spec.retryFailed when the run began to wait.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      failingSince:
                        description: Since when the release's pods cannot start.
                        type: string
                        maxLength: 64
                        format: date-time
                      failure:
                        description: Why the release fails the run.
                        type: string
                        maxLength: 2048
                      olderPods:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The lowest number of pods of older releases that the run has seen.
                        format: int64
                      since:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the run began to wait.
                      progressAt:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When olderPods last fell.
                      until:
                        description: When the wait ended. The time until then counts towards spec.deadline.
                        type: string
                        maxLength: 64
                        format: date-time
                    required:
                      - pool
                      - release
                      - replaces
                      - olderPods
                      - since
                      - progressAt
                images:
                  description: The images that the steps ran, one entry for each release of a pool. It is written with status.cost, and whenever a pool has two entries. kubectl arpeggio get also shows those of shorter runs.
                  maxItems: 16
                  type: array
                  items:
                    type: object
                    properties:
                      pool:
                        type: string
                        maxLength: 253
                        description: The name of the WorkerPool.
                      image:
                        type: string
                        maxLength: 512
                        description: The image of the pods' worker.
                      release:
                        type: string
                        maxLength: 64
                        description: The pool's status.template.hash for these pods. Empty if it is not known.
                      steps:
                        maxItems: 100
                        type: array
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        description: The numbers of the steps that ran there, as in status.steps[].id. A long list is truncated.
                    required:
                      - pool
                      - image
                      - release
                      - steps
                home:
                  description: The Redis that stores the live run. A run never moves to another one.
                  type: object
                  properties:
                    connection:
                      type: string
                      maxLength: 253
                      description: Name of the connection Secret whose result store holds the run.
                    runId:
                      type: string
                      maxLength: 64
                      description: The run_id that Redis reported in INFO when the run began. It changes when Redis restarts.
                  required:
                    - connection
                    - runId
                run:
                  description: The first twelve hex digits of every task id of this run.
                  type: string
                  maxLength: 12
                  pattern: ^[0-9a-f]{12}$
                runUid:
                  description: The UID of the run, if it began as a canvas from a Celery client before this Workflow was created. Otherwise the run has the Workflow's UID.
                  type: string
                  maxLength: 36
                round:
                  description: How often the run was restarted, by retryFailed or after a loss of data. This number is part of the task ids.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                retried:
                  description: The value of spec.retryFailed that the operator last acted on. A greater value in spec requests another retry.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                rev:
                  description: A counter of the changes to the run's state, as of when this status was written.
                  type: integer
                  minimum: 0
                  format: int64
                steps:
                  description: The steps of the run. A large Workflow shows only some, preferring running and failed steps.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      id:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: 'The step''s number: the position of its element in the tree as written, counted from the root.'
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the element in spec, such as spec.chain[2].group[0].
                      name:
                        description: The element's `name` in spec.
                        type: string
                        maxLength: 63
                      task:
                        description: The task's name. Absent if the element is not a task.
                        type: string
                        maxLength: 255
                      signal:
                        description: 'For a wait: the name of its signal. Its state is WaitingForSignal while it is due.'
                        type: string
                        maxLength: 253
                      pass:
                        description: 'For a repeat or a retried element: its latest pass, from 1. The steps in it show that pass.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      maxPasses:
                        description: 'For a repeat or a retried element: how many passes it may have.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      state:
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                        description: 'The state of the step. Waiting: it waits for earlier steps. Scheduled: it is not due yet. Held: it is due, but the operator has not sent it yet. Queued: it was sent and not seen to start. Running: a worker runs it. Retrying: its worker is retrying it. Succeeded and Failed: it has ended. Continued: it failed, and onFailure or maxFailures allows that. Lost: it was lost with its worker. PassedOver: its `when` condition was false, or a task ended its chain. Skipped: a step that it needs failed, maxFailures was exceeded before it began, or an enclosing element was passed over or had no items. Cancelled: it was cancelled.'
                      member:
                        description: 'For a map with only one unfinished task: the index of its item, chunk or batch. The field `worker` then refers to that task.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      attempt:
                        description: How often the task was started again. It is 0 for the first attempt.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      taskId:
                        description: The Celery task id of the latest attempt. Pass it to Celery's AsyncResult.
                        type: string
                        maxLength: 255
                      dueAt:
                        description: 'For a scheduled task: when it is due, by countdown, eta or the backoff of a retry.'
                        type: string
                        maxLength: 64
                        format: date-time
                      lastError:
                        description: 'For a task that is retried: the type and message of its last error. It is lost when the operator restarts. A step that has succeeded keeps it only if a process was killed for memory.'
                        type: string
                        maxLength: 256
                      report:
                        description: The last state that the running task reported with update_state, such as PROGRESS.
                        type: string
                        maxLength: 64
                      progress:
                        description: 'The progress, such as 30/100. For a running task: the values `done` (or `current`) and `total` that it reported. For a map: how many of its items, chunks or batches have ended, out of all.'
                        type: string
                        maxLength: 64
                      failed:
                        description: 'For a map: the items, chunks or batches that failed, even if maxFailures allows it.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      cancelled:
                        description: 'For a map: the items, chunks or batches that were cancelled.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      heldBack:
                        description: 'For a map: the items, chunks or batches that wait because of its maxParallel.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      cached:
                        description: 'How many tasks of the step took their result from the cache: 1 for a task, and up to all for a map.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      cachedFrom:
                        description: The Workflow that produced the cached result. For a map, this refers to the latest cache hit. Absent if it is not known.
                        type: string
                        maxLength: 253
                      cachedItems:
                        description: 'For a map that sets `chunk` or `batch`: the number of items in the cached tasks.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      cachedByOtherImage:
                        description: How many of the cached results came from an image that the queue's pools do not use.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      otherImage:
                        description: The latest image counted in cachedByOtherImage.
                        type: string
                        maxLength: 512
                      waitsFor:
                        description: A Workflow that is running an equal call now. This step waits to take that call's result from the cache.
                        type: string
                        maxLength: 253
                      queue:
                        description: The TaskQueue in which the task waits or waited. Absent if the task succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool that runs or ran the task.
                        type: string
                        maxLength: 253
                      worker:
                        description: The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. Absent if unknown, as for a task that succeeded within a second.
                        type: string
                        maxLength: 320
                    required:
                      - id
                      - path
                      - state
                  x-kubernetes-list-type: atomic
                stages:
                  description: The steps within maps, each with the number of its items in each state. A chunk or batch counts as one item, and a count of 0 is absent. A long list is truncated.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      id:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in status.steps[].id.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the element in spec.
                      name:
                        description: The element's `name` in spec.
                        type: string
                        maxLength: 63
                      task:
                        description: The task's name. Absent for a wait and for an inner map.
                        type: string
                        maxLength: 255
                      signal:
                        description: 'For a wait: the name of its signal.'
                        type: string
                        maxLength: 253
                      state:
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                        description: The state of the step for all items together, as in status.steps[].state.
                      succeeded:
                        description: The items for which the step succeeded.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      failed:
                        description: The items for which the step failed, even if that is allowed.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      cancelled:
                        description: The items for which the step was cancelled.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      skipped:
                        description: The items for which the step was skipped or passed over.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      running:
                        description: The items that a worker was seen to start.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      queued:
                        description: 'The items that are due: held, or sent and not seen to start, as a task is in its first second.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      waiting:
                        description: The items that wait for an earlier step, maxParallel, a time or a signal.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      queue:
                        description: The task's TaskQueue, until the stage has ended.
                        type: string
                        maxLength: 253
                    required:
                      - id
                      - path
                      - state
                failures:
                  description: The failures, in the order of their tasks in spec. A long list is truncated.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      step:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in status.steps[].id.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the element in spec.
                      name:
                        description: The element's `name` in spec.
                        type: string
                        maxLength: 63
                      task:
                        description: The task's name.
                        type: string
                        maxLength: 255
                      attempt:
                        description: How often the task had been started again. Absent for the first attempt.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      member:
                        description: 'In a map: the index of the task''s item, chunk or batch.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      item:
                        description: The index of the map's item that failed, counted from 0. For a chunk or a batch, it is the index of its first item.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      items:
                        description: 'For a chunk or a batch: its number of items.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      pass:
                        description: 'Inside a repeat or a retried element: the pass of the innermost one, from 1.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      itemPath:
                        description: 'Inside a map within a map: the index of the item in each of these maps, the outermost first.'
                        maxItems: 16
                        type: array
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                      taskId:
                        description: The Celery task id of the attempt that failed.
                        type: string
                        maxLength: 255
                      type:
                        type: string
                        maxLength: 255
                        description: The type of the error, such as ValueError.
                      message:
                        description: The beginning of the error message.
                        type: string
                        maxLength: 1024
                      queue:
                        description: The TaskQueue in which the task waits or waited. Absent if the task succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool that runs or ran the task.
                        type: string
                        maxLength: 253
                      worker:
                        description: The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. Absent if unknown, as for a task that succeeded within a second.
                        type: string
                        maxLength: 320
                    required:
                      - step
                      - path
                      - type
                notStopped:
                  description: Tasks that were still running 30 s after they were asked to stop because of spec.cancel, spec.deadline or maxFailures. A long list is truncated.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      step:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in status.steps[].id.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the element in spec.
                      name:
                        description: The element's `name` in spec.
                        type: string
                        maxLength: 63
                      task:
                        type: string
                        maxLength: 255
                        description: The task's name.
                      member:
                        description: 'In a map: the index of the task''s item, chunk or batch.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      taskId:
                        type: string
                        maxLength: 255
                        description: The Celery task id of the attempt that is still running.
                      queue:
                        description: The TaskQueue in which the task waits or waited. Absent if the task succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool that runs or ran the task.
                        type: string
                        maxLength: 253
                      worker:
                        description: The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. Absent if unknown, as for a task that succeeded within a second.
                        type: string
                        maxLength: 320
                    required:
                      - step
                      - path
                      - task
                      - taskId
                waitingFor:
                  description: The wait steps that are due. A long list is truncated.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      signal:
                        type: string
                        maxLength: 253
                        description: The name of the signal.
                      step:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in status.steps[].id.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the element in spec.
                      since:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the step began to wait.
                      expiresAt:
                        description: When its waitLimit ends.
                        type: string
                        maxLength: 64
                        format: date-time
                      type:
                        description: The type that the value must have.
                        type: string
                        maxLength: 16
                      item:
                        description: 'Inside maps: the index of the item in each, the outermost first.'
                        maxItems: 16
                        type: array
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                      pass:
                        description: 'Inside a repeat or a retried element: the pass of the innermost one, from 1.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                    required:
                      - signal
                      - step
                      - path
                      - since
                signals:
                  description: 'Up to 32 accepted signals, oldest first: the latest, and dropped ones.'
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      signal:
                        type: string
                        maxLength: 253
                        description: The name of the signal.
                      sender:
                        type: string
                        maxLength: 253
                        description: Who sent it.
                      verified:
                        type: boolean
                        description: Whether Kubernetes authenticated the sender. False for a signal through the broker.
                      at:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When it was accepted.
                      choice:
                        description: The value, if the step has `enum` or the type boolean, and status may show results.
                        type: string
                        maxLength: 80
                      note:
                        description: The sender's note.
                        type: string
                        maxLength: 1024
                      rejected:
                        description: True if the sender made the step fail.
                        type: boolean
                      unused:
                        description: 'Set if no step has used it. Kept: one still may. Dropped: none will.'
                        type: string
                        enum:
                          - Kept
                          - Dropped
                      item:
                        description: 'Inside maps: the index of the item in each, the outermost first.'
                        maxItems: 16
                        type: array
                        items:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                      pass:
                        description: 'Inside a repeat or a retried element: the pass of the innermost one, from 1.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      round:
                        description: The value of status.round at that time. Absent if 0.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                    required:
                      - signal
                      - sender
                      - verified
                      - at
                lost:
                  description: The work that was repeated because Redis lost data. Absent if no data was lost.
                  type: object
                  properties:
                    times:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How often Redis was found to have lost data of this run.
                      format: int64
                    sentAgain:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Tasks that were sent again because they were unfinished when Redis lost the data.
                      format: int64
                    runAgain:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Finished tasks that ran again because their result was lost and still needed.
                      format: int64
                  required:
                    - times
                    - sentAgain
                    - runAgain
                handlers:
                  description: The states of the callbacks (`link`), errbacks (`linkError`) and clean-up tasks (`finally`). Inside a map, only failed ones and one in progress are shown.
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      kind:
                        type: string
                        enum:
                          - Link
                          - LinkError
                          - Finally
                        description: 'The field of spec that defines the task: `link`, `linkError` or `finally`.'
                      path:
                        type: string
                        maxLength: 512
                        description: The path of the handler in spec.
                      task:
                        type: string
                        maxLength: 255
                        description: The task's name.
                      member:
                        description: 'In a map: the index of the task''s item, chunk or batch.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      state:
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                        description: The state of the handler.
                      taskId:
                        description: The handler's Celery task id.
                        type: string
                        maxLength: 255
                      type:
                        description: 'If the handler failed: the type of the error, such as ValueError.'
                        type: string
                        maxLength: 255
                      message:
                        description: Why the handler did not run or did not succeed.
                        type: string
                        maxLength: 1024
                      queue:
                        description: The TaskQueue in which the task waits or waited. Absent if the task succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool that runs or ran the task.
                        type: string
                        maxLength: 253
                      worker:
                        description: The pod that runs or ran the task, for kubectl logs. Outside WorkerPools, it may be the Celery nodename. Absent if unknown, as for a task that succeeded within a second.
                        type: string
                        maxLength: 320
                    required:
                      - kind
                      - path
                      - task
                      - state
                checkpoint:
                  description: An internal record of which tasks had ended, and how, when this status was written. The operator continues from it if Redis has lost the run.
                  type: string
                  maxLength: 40960
              description: The state of the Workflow.
              x-kubernetes-map-type: atomic
              default:
                observedGeneration: 0
{{- end }}
