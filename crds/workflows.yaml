# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workflows.arpeggio.dev
  # So that the chart may be installed after this file, as arpeggio in arpeggio-system.
  labels:
    app.kubernetes.io/managed-by: Helm
  annotations:
    meta.helm.sh/release-name: arpeggio
    meta.helm.sh/release-namespace: arpeggio-system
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
          jsonPath: .status.state
          description: The reason of the condition Succeeded.
        - name: Progress
          type: string
          jsonPath: .status['detailedProgress','progress']
          description: Finished tasks of all tasks, and how far those are that run and report it.
        - name: Failed
          type: integer
          jsonPath: .status.failed
          description: Tasks that failed.
        - name: Step
          type: string
          jsonPath: .status.step
          description: What is running now.
        - name: Failed-Handler
          type: string
          jsonPath: .status.failedHandler
          description: The callback, errback or clean-up that failed; the outcome stays what it is.
        - name: Duration
          type: string
          jsonPath: .status.duration
          description: From start to end, once it ended.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
        - name: Expected-End
          type: string
          jsonPath: .status.expectedEnd
          description: When it will probably end, from earlier runs.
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
          description: 'A Workflow is a run of Celery''s canvas: tasks in chains, groups and chords, as nested as you like.'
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
                  description: 'A single task: its name, exactly as the workers registered it. The fields of a task go with it.'
                  type: string
                  minLength: 1
                  maxLength: 255
                  x-kubernetes-validations:
                    - rule: self.matches(r"^[^\s*?[\]]+$")
                      message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                  nullable: true
                args:
                  maxItems: 1000
                  type: array
                  items:
                    x-kubernetes-preserve-unknown-fields: true
                  description: 'Positional arguments: any JSON. The result of the step before comes first, unless immutable is true.'
                  nullable: true
                kwargs:
                  type: object
                  description: 'Named arguments: any JSON for each.'
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                immutable:
                  description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                  type: boolean
                  nullable: true
                queue:
                  description: TaskQueue of this namespace to send the task to. Without it the routes of the TaskQueues decide, then defaultQueue.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  nullable: true
                priority:
                  description: 9 is the most urgent, 0 the least, on every broker. When absent, as Celery sends a task without one.
                  type: integer
                  minimum: 0
                  maximum: 9
                  format: int64
                  nullable: true
                countdown:
                  description: Run the task so long after it became due, 90s say. The operator keeps the time, not a worker.
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                eta:
                  description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                  type: string
                  maxLength: 64
                  x-kubernetes-validations:
                    - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                      message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                  nullable: true
                expires:
                  description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                  type: string
                  minLength: 2
                  maxLength: 64
                  x-kubernetes-validations:
                    - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                      message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                  nullable: true
                retry:
                  description: Run the task again when it failed. When absent, it is run again only if it was lost with its worker.
                  type: object
                  properties:
                    maxRetries:
                      description: Attempts after the first one; 3 when absent. Attempts lost with their worker are counted apart.
                      type: integer
                      minimum: 0
                      maximum: 1000
                      format: int64
                      nullable: true
                    backoff:
                      description: The wait before the first retry, doubled for each further one; 1s when absent.
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                    maxBackoff:
                      description: The longest wait between two attempts; 10m when absent.
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                    jitter:
                      description: Whether each wait is shortened at random, by half at most, so that many retries do not meet; true when absent.
                      type: boolean
                      nullable: true
                    for:
                      description: 'Exceptions to retry after, by the name of their class or one that it is derived from: Timeout, or requests.exceptions.Timeout with its module. Every one when absent. Of classes of your own, Celery workers tell the very name only.'
                      minItems: 1
                      maxItems: 64
                      type: array
                      items:
                        type: string
                        maxLength: 255
                        pattern: ^[A-Za-z_][A-Za-z0-9_.]*$
                      nullable: true
                    when:
                      description: 'A condition in CEL over error.type, error.module, error.message and attempt, which is 0 for the first: error.message.contains("503"). When it is false the task is not tried again. It is asked after for.'
                      type: string
                      minLength: 1
                      maxLength: 2048
                      nullable: true
                    escalateTo:
                      description: 'TaskQueue of this namespace for the retries: one whose workers have more memory, say. A task that killed its worker goes there at once.'
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      nullable: true
                    onLost:
                      description: 'What to do when the task was lost with its worker: run it again, at most 3 times, or Fail for what must not run twice. Retry when absent.'
                      type: string
                      enum:
                        - Retry
                        - Fail
                  nullable: true
                timeLimit:
                  description: 'The longest an attempt may run: the worker then kills it. Celery''s time_limit.'
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                softTimeLimit:
                  description: When an attempt is told to come to an end by itself; below timeLimit. Celery's soft_time_limit.
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                waitLimit:
                  description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                link:
                  description: Tasks that are called with the result when this succeeded, as Celery link. The result of this is not changed by them.
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        description: The task's name, exactly as the workers registered it.
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+$")
                            message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Named arguments: any JSON for each.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        nullable: true
                        description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        format: int64
                        nullable: true
                        description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                      eta:
                        description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                        type: string
                        minLength: 2
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            format: int64
                            nullable: true
                          backoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          maxBackoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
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
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                          escalateTo:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                      softTimeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                    required:
                      - task
                  nullable: true
                linkError:
                  description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error.
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        description: The task's name, exactly as the workers registered it.
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+$")
                            message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Named arguments: any JSON for each.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        nullable: true
                        description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        format: int64
                        nullable: true
                        description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                      eta:
                        description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                        type: string
                        minLength: 2
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            format: int64
                            nullable: true
                          backoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          maxBackoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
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
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                          escalateTo:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                      softTimeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                    required:
                      - task
                  nullable: true
                chain:
                  description: 'Elements that run one after the other, each given the result of the one before; the result is that of the last. A group followed by another element is a chord: that element gets the list of results. A failure skips the rest.'
                  maxItems: 10000
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        description: 'A name, unique in the workflow: {$result: name} in args and kwargs of later tasks stands for the result, and when can speak of steps.name.'
                        type: string
                        minLength: 1
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                            message: 'is no name: letters, digits and _ only, and no digit at the front'
                        nullable: true
                      when:
                        description: 'A condition in CEL over result, steps.NAME.result, steps.NAME.state and run. When it is false this is passed over: its result is the one that came in.'
                        type: string
                        minLength: 1
                        maxLength: 2048
                        nullable: true
                      onFailure:
                        description: 'Continue: when this failed, go on as if it had returned null. Fail when absent.'
                        type: string
                        enum:
                          - Fail
                          - Continue
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+$")
                            message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                        nullable: true
                        description: 'A single task: its name, exactly as the workers registered it. See kubectl explain workflow.spec.task.'
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Named arguments: any JSON for each.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        nullable: true
                        description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        format: int64
                        nullable: true
                        description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                      eta:
                        description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                        type: string
                        minLength: 2
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            format: int64
                            nullable: true
                          backoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          maxBackoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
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
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                          escalateTo:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                      softTimeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                      link:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  format: int64
                                  nullable: true
                                backoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                escalateTo:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                          required:
                            - task
                        nullable: true
                        description: Tasks that are called with the result when this succeeded, as Celery link. See kubectl explain workflow.spec.link.
                      linkError:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  format: int64
                                  nullable: true
                                backoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                escalateTo:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                          required:
                            - task
                        nullable: true
                        description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error. See kubectl explain workflow.spec.linkError.
                      chain:
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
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
                        nullable: true
                        description: Elements that run one after the other, each given the result of the one before; the result is that of the last. See kubectl explain workflow.spec.chain.
                      group:
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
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
                        nullable: true
                        description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. See kubectl explain workflow.spec.group.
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
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                          body:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                        required:
                          - header
                          - body
                        nullable: true
                        description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord. See kubectl explain workflow.spec.chord.'
                      map:
                        type: object
                        properties:
                          task:
                            type: string
                            minLength: 1
                            maxLength: 255
                            x-kubernetes-validations:
                              - rule: self.matches(r"^[^\s*?[\]]+$")
                                message: 'is no task name: it may not hold blanks or any of * ? [ ]'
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
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            format: int64
                            nullable: true
                          countdown:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          eta:
                            type: string
                            maxLength: 64
                            x-kubernetes-validations:
                              - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                                message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                            nullable: true
                          expires:
                            type: string
                            minLength: 2
                            maxLength: 64
                            x-kubernetes-validations:
                              - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                                message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                            nullable: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int64
                                nullable: true
                              backoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                x-kubernetes-validations:
                                  - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                    message: is no duration; write 90s, 10m or 1h30m
                                nullable: true
                              maxBackoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                x-kubernetes-validations:
                                  - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                    message: is no duration; write 90s, 10m or 1h30m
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
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              escalateTo:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          softTimeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          waitLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          over:
                            maxItems: 100000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                          unpack:
                            type: boolean
                            nullable: true
                          chunk:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            format: int64
                            nullable: true
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                                required:
                                  - header
                                  - body
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                            nullable: true
                        nullable: true
                        description: One task, or one element, run for every item of a list; the result is the list of the results, in the order of the items. See kubectl explain workflow.spec.map.
                    description: 'An element: exactly one of task, chain, group, chord and map. Elements can be nested.'
                    x-kubernetes-validations:
                      - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) == 1'
                        message: give exactly one of task, chain, group, chord, map
                  nullable: true
                group:
                  description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. An empty group is the empty list.
                  maxItems: 250000
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        description: 'A name, unique in the workflow: {$result: name} in args and kwargs of later tasks stands for the result, and when can speak of steps.name.'
                        type: string
                        minLength: 1
                        maxLength: 63
                        pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                        nullable: true
                      when:
                        type: string
                        minLength: 1
                        maxLength: 2048
                        nullable: true
                        description: A condition in CEL over result, steps.NAME.result, steps.NAME.state and run. See kubectl explain workflow.spec.chain.when.
                      onFailure:
                        type: string
                        enum:
                          - Fail
                          - Continue
                        description: 'Continue: when this failed, go on as if it had returned null. See kubectl explain workflow.spec.chain.onFailure.'
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        pattern: ^[^\s*?[\]]+$
                        description: 'A single task: its name, exactly as the workers registered it. See kubectl explain workflow.spec.task.'
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Named arguments: any JSON for each.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        nullable: true
                        description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        format: int64
                        nullable: true
                        description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        minLength: 2
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                        nullable: true
                        description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                      eta:
                        description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                        type: string
                        maxLength: 64
                        pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                        nullable: true
                      expires:
                        description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                        type: string
                        minLength: 2
                        maxLength: 64
                        pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            format: int64
                            nullable: true
                          backoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          maxBackoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                          escalateTo:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                        nullable: true
                        description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                      softTimeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                        nullable: true
                        description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                        type: string
                        minLength: 2
                        maxLength: 32
                        pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                        nullable: true
                      link:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  format: int64
                                  nullable: true
                                backoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                escalateTo:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                          required:
                            - task
                        nullable: true
                        description: Tasks that are called with the result when this succeeded, as Celery link. See kubectl explain workflow.spec.link.
                      linkError:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          properties:
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  format: int64
                                  nullable: true
                                backoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                escalateTo:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                          required:
                            - task
                        nullable: true
                        description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error. See kubectl explain workflow.spec.linkError.
                      chain:
                        maxItems: 10000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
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
                        description: Elements that run one after the other, each given the result of the one before; the result is that of the last. See kubectl explain workflow.spec.chain.
                      group:
                        maxItems: 250000
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                              nullable: true
                            when:
                              type: string
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            onFailure:
                              type: string
                              enum:
                                - Fail
                                - Continue
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+$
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                              nullable: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                              nullable: true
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
                        description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. See kubectl explain workflow.spec.group.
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
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                          body:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                        required:
                          - header
                          - body
                        description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord. See kubectl explain workflow.spec.chord.'
                      map:
                        type: object
                        properties:
                          task:
                            type: string
                            minLength: 1
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+$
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
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            format: int64
                            nullable: true
                          countdown:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          eta:
                            type: string
                            maxLength: 64
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                            nullable: true
                          expires:
                            type: string
                            minLength: 2
                            maxLength: 64
                            pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                            nullable: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int64
                                nullable: true
                              backoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              maxBackoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              escalateTo:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          softTimeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          waitLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          over:
                            maxItems: 100000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                          unpack:
                            type: boolean
                            nullable: true
                          chunk:
                            type: integer
                            minimum: 1
                            maximum: 100000
                            format: int64
                            nullable: true
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                                required:
                                  - header
                                  - body
                            oneOf:
                              - required:
                                  - task
                              - required:
                                  - chain
                              - required:
                                  - group
                              - required:
                                  - chord
                            nullable: true
                        description: One task, or one element, run for every item of a list; the result is the list of the results, in the order of the items. See kubectl explain workflow.spec.map.
                    description: 'An element: exactly one of task, chain, group, chord and map. Elements can be nested.'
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
                  nullable: true
                chord:
                  description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord.'
                  type: object
                  properties:
                    header:
                      maxItems: 250000
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            description: 'A name, unique in the workflow: {$result: name} in args and kwargs of later tasks stands for the result, and when can speak of steps.name.'
                            type: string
                            minLength: 1
                            maxLength: 63
                            pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                            nullable: true
                          when:
                            type: string
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                            description: A condition in CEL over result, steps.NAME.result, steps.NAME.state and run. See kubectl explain workflow.spec.chain.when.
                          onFailure:
                            type: string
                            enum:
                              - Fail
                              - Continue
                            description: 'Continue: when this failed, go on as if it had returned null. See kubectl explain workflow.spec.chain.onFailure.'
                          task:
                            type: string
                            minLength: 1
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+$
                            description: 'A single task: its name, exactly as the workers registered it. See kubectl explain workflow.spec.task.'
                          args:
                            maxItems: 1000
                            type: array
                            items:
                              x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                            description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                          kwargs:
                            type: object
                            description: 'Named arguments: any JSON for each.'
                            x-kubernetes-preserve-unknown-fields: true
                            nullable: true
                          immutable:
                            description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                            type: boolean
                            nullable: true
                          queue:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                            description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                          priority:
                            type: integer
                            minimum: 0
                            maximum: 9
                            format: int64
                            nullable: true
                            description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                          countdown:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                            description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                          eta:
                            description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                            type: string
                            maxLength: 64
                            pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                            nullable: true
                          expires:
                            description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                            type: string
                            minLength: 2
                            maxLength: 64
                            pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                            nullable: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                type: integer
                                minimum: 0
                                maximum: 1000
                                format: int64
                                nullable: true
                              backoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              maxBackoff:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              escalateTo:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                            description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                          timeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                            description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                          softTimeLimit:
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                            description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                          waitLimit:
                            description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                            type: string
                            minLength: 2
                            maxLength: 32
                            pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                            nullable: true
                          link:
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  properties:
                                    maxRetries:
                                      type: integer
                                      minimum: 0
                                      maximum: 1000
                                      format: int64
                                      nullable: true
                                    backoff:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
                                    maxBackoff:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                      minLength: 1
                                      maxLength: 2048
                                      nullable: true
                                    escalateTo:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      nullable: true
                                    onLost:
                                      type: string
                                      enum:
                                        - Retry
                                        - Fail
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                              required:
                                - task
                            nullable: true
                            description: Tasks that are called with the result when this succeeded, as Celery link. See kubectl explain workflow.spec.link.
                          linkError:
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  properties:
                                    maxRetries:
                                      type: integer
                                      minimum: 0
                                      maximum: 1000
                                      format: int64
                                      nullable: true
                                    backoff:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
                                    maxBackoff:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                      minLength: 1
                                      maxLength: 2048
                                      nullable: true
                                    escalateTo:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      nullable: true
                                    onLost:
                                      type: string
                                      enum:
                                        - Retry
                                        - Fail
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                              required:
                                - task
                            nullable: true
                            description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error. See kubectl explain workflow.spec.linkError.
                          chain:
                            maxItems: 10000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                            description: Elements that run one after the other, each given the result of the one before; the result is that of the last. See kubectl explain workflow.spec.chain.
                          group:
                            maxItems: 250000
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                            description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. See kubectl explain workflow.spec.group.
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
                                      minLength: 1
                                      maxLength: 63
                                      pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                      nullable: true
                                    when:
                                      type: string
                                      minLength: 1
                                      maxLength: 2048
                                      nullable: true
                                    onFailure:
                                      type: string
                                      enum:
                                        - Fail
                                        - Continue
                                    task:
                                      type: string
                                      minLength: 1
                                      maxLength: 255
                                      pattern: ^[^\s*?[\]]+$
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
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                      nullable: true
                                    priority:
                                      type: integer
                                      minimum: 0
                                      maximum: 9
                                      format: int64
                                      nullable: true
                                    countdown:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
                                    eta:
                                      type: string
                                      maxLength: 64
                                      pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                      nullable: true
                                    expires:
                                      type: string
                                      minLength: 2
                                      maxLength: 64
                                      pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                      nullable: true
                                    retry:
                                      type: object
                                      x-kubernetes-preserve-unknown-fields: true
                                      nullable: true
                                    timeLimit:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
                                    softTimeLimit:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
                                    waitLimit:
                                      type: string
                                      minLength: 2
                                      maxLength: 32
                                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                      nullable: true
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
                              body:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  task:
                                    type: string
                                    minLength: 1
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+$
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
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    format: int64
                                    nullable: true
                                  countdown:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    minLength: 2
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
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
                            required:
                              - header
                              - body
                            description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord. See kubectl explain workflow.spec.chord.'
                          map:
                            type: object
                            properties:
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    format: int64
                                    nullable: true
                                  backoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              over:
                                maxItems: 100000
                                type: array
                                items:
                                  x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              range:
                                x-kubernetes-preserve-unknown-fields: true
                              unpack:
                                type: boolean
                                nullable: true
                              chunk:
                                type: integer
                                minimum: 1
                                maximum: 100000
                                format: int64
                                nullable: true
                              each:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    minLength: 1
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  task:
                                    type: string
                                    minLength: 1
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+$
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
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    format: int64
                                    nullable: true
                                  countdown:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    minLength: 2
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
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
                                    required:
                                      - header
                                      - body
                                oneOf:
                                  - required:
                                      - task
                                  - required:
                                      - chain
                                  - required:
                                      - group
                                  - required:
                                      - chord
                                nullable: true
                            description: One task, or one element, run for every item of a list; the result is the list of the results, in the order of the items. See kubectl explain workflow.spec.map.
                        description: 'An element: exactly one of task, chain, group, chord and map. Elements can be nested.'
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
                      description: Elements that run side by side, as in a group.
                    body:
                      type: object
                      properties:
                        name:
                          description: 'A name, unique in the workflow: {$result: name} in args and kwargs of later tasks stands for the result, and when can speak of steps.name.'
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                              message: 'is no name: letters, digits and _ only, and no digit at the front'
                          nullable: true
                        when:
                          type: string
                          minLength: 1
                          maxLength: 2048
                          nullable: true
                          description: A condition in CEL over result, steps.NAME.result, steps.NAME.state and run. See kubectl explain workflow.spec.chain.when.
                        onFailure:
                          type: string
                          enum:
                            - Fail
                            - Continue
                          description: 'Continue: when this failed, go on as if it had returned null. See kubectl explain workflow.spec.chain.onFailure.'
                        task:
                          type: string
                          minLength: 1
                          maxLength: 255
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[^\s*?[\]]+$")
                              message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                          nullable: true
                          description: 'A single task: its name, exactly as the workers registered it. See kubectl explain workflow.spec.task.'
                        args:
                          maxItems: 1000
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                        kwargs:
                          type: object
                          description: 'Named arguments: any JSON for each.'
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        immutable:
                          description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                          type: boolean
                          nullable: true
                        queue:
                          type: string
                          minLength: 1
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          nullable: true
                          description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                        priority:
                          type: integer
                          minimum: 0
                          maximum: 9
                          format: int64
                          nullable: true
                          description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                        countdown:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                        eta:
                          description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                              message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                          nullable: true
                        expires:
                          description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                          type: string
                          minLength: 2
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                              message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                          nullable: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              type: integer
                              minimum: 0
                              maximum: 1000
                              format: int64
                              nullable: true
                            backoff:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            maxBackoff:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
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
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            escalateTo:
                              type: string
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                          description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                        timeLimit:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                        softTimeLimit:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                        waitLimit:
                          description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                        link:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    format: int64
                                    nullable: true
                                  backoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                            required:
                              - task
                          nullable: true
                          description: Tasks that are called with the result when this succeeded, as Celery link. See kubectl explain workflow.spec.link.
                        linkError:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    format: int64
                                    nullable: true
                                  backoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                            required:
                              - task
                          nullable: true
                          description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error. See kubectl explain workflow.spec.linkError.
                        chain:
                          maxItems: 10000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                          nullable: true
                          description: Elements that run one after the other, each given the result of the one before; the result is that of the last. See kubectl explain workflow.spec.chain.
                        group:
                          maxItems: 250000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                          nullable: true
                          description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. See kubectl explain workflow.spec.group.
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
                                    minLength: 1
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  task:
                                    type: string
                                    minLength: 1
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+$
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
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    format: int64
                                    nullable: true
                                  countdown:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    minLength: 2
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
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
                            body:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                          required:
                            - header
                            - body
                          nullable: true
                          description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord. See kubectl explain workflow.spec.chord.'
                        map:
                          type: object
                          properties:
                            task:
                              type: string
                              minLength: 1
                              maxLength: 255
                              x-kubernetes-validations:
                                - rule: self.matches(r"^[^\s*?[\]]+$")
                                  message: 'is no task name: it may not hold blanks or any of * ? [ ]'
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
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            priority:
                              type: integer
                              minimum: 0
                              maximum: 9
                              format: int64
                              nullable: true
                            countdown:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            eta:
                              type: string
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                                  message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                              nullable: true
                            expires:
                              type: string
                              minLength: 2
                              maxLength: 64
                              x-kubernetes-validations:
                                - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                                  message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                              nullable: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  type: integer
                                  minimum: 0
                                  maximum: 1000
                                  format: int64
                                  nullable: true
                                backoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  x-kubernetes-validations:
                                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                      message: is no duration; write 90s, 10m or 1h30m
                                  nullable: true
                                maxBackoff:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  x-kubernetes-validations:
                                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                      message: is no duration; write 90s, 10m or 1h30m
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
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                escalateTo:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            softTimeLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            waitLimit:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            over:
                              maxItems: 100000
                              type: array
                              items:
                                x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            range:
                              x-kubernetes-preserve-unknown-fields: true
                            unpack:
                              type: boolean
                              nullable: true
                            chunk:
                              type: integer
                              minimum: 1
                              maximum: 100000
                              format: int64
                              nullable: true
                            each:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                                  required:
                                    - header
                                    - body
                              oneOf:
                                - required:
                                    - task
                                - required:
                                    - chain
                                - required:
                                    - group
                                - required:
                                    - chord
                              nullable: true
                          nullable: true
                          description: One task, or one element, run for every item of a list; the result is the list of the results, in the order of the items. See kubectl explain workflow.spec.map.
                      description: The element that runs once every element of the header succeeded; it is given the list of their results in the order of the header.
                      x-kubernetes-validations:
                        - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) == 1'
                          message: give exactly one of task, chain, group, chord, map
                  required:
                    - header
                    - body
                  nullable: true
                map:
                  description: One task, or one element, run for every item of a list; the result is the list of the results, in the order of the items.
                  type: object
                  properties:
                    task:
                      description: 'The task to call for every item, with its own fields beside it: the item comes first, then args.'
                      type: string
                      minLength: 1
                      maxLength: 255
                      x-kubernetes-validations:
                        - rule: self.matches(r"^[^\s*?[\]]+$")
                          message: 'is no task name: it may not hold blanks or any of * ? [ ]'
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
                      description: 'Named arguments: any JSON for each.'
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    queue:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                      nullable: true
                      description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                    priority:
                      type: integer
                      minimum: 0
                      maximum: 9
                      format: int64
                      nullable: true
                      description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                    countdown:
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                      description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                    eta:
                      description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                      type: string
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                          message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                      nullable: true
                    expires:
                      description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                      type: string
                      minLength: 2
                      maxLength: 64
                      x-kubernetes-validations:
                        - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                          message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                      nullable: true
                    retry:
                      type: object
                      properties:
                        maxRetries:
                          type: integer
                          minimum: 0
                          maximum: 1000
                          format: int64
                          nullable: true
                        backoff:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                        maxBackoff:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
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
                          minLength: 1
                          maxLength: 2048
                          nullable: true
                        escalateTo:
                          type: string
                          minLength: 1
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          nullable: true
                        onLost:
                          type: string
                          enum:
                            - Retry
                            - Fail
                      nullable: true
                      description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                    timeLimit:
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                      description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                    softTimeLimit:
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                      description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                    waitLimit:
                      description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                      type: string
                      minLength: 2
                      maxLength: 32
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                          message: is no duration; write 90s, 10m or 1h30m
                      nullable: true
                    over:
                      description: The items, any JSON. Without over and range the items are the result of the step before, a list.
                      maxItems: 100000
                      type: array
                      items:
                        x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                    range:
                      description: 'Integers as items: {start, stop, step} as in Python, start 0 and step 1 unless given; or stop alone.'
                      x-kubernetes-preserve-unknown-fields: true
                    unpack:
                      description: 'When true every item is a list, and its entries are the arguments: Celery''s starmap.'
                      type: boolean
                      nullable: true
                    chunk:
                      description: Send so many items with one message, which one worker runs in turn; with task only, without args, kwargs.
                      type: integer
                      minimum: 1
                      maximum: 100000
                      format: int64
                      nullable: true
                    each:
                      type: object
                      properties:
                        name:
                          description: 'A name, unique in the workflow: {$result: name} in args and kwargs of later tasks stands for the result, and when can speak of steps.name.'
                          type: string
                          minLength: 1
                          maxLength: 63
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                              message: 'is no name: letters, digits and _ only, and no digit at the front'
                          nullable: true
                        when:
                          type: string
                          minLength: 1
                          maxLength: 2048
                          nullable: true
                          description: A condition in CEL over result, steps.NAME.result, steps.NAME.state and run. See kubectl explain workflow.spec.chain.when.
                        onFailure:
                          type: string
                          enum:
                            - Fail
                            - Continue
                          description: 'Continue: when this failed, go on as if it had returned null. See kubectl explain workflow.spec.chain.onFailure.'
                        task:
                          type: string
                          minLength: 1
                          maxLength: 255
                          x-kubernetes-validations:
                            - rule: self.matches(r"^[^\s*?[\]]+$")
                              message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                          nullable: true
                          description: 'A single task: its name, exactly as the workers registered it. See kubectl explain workflow.spec.task.'
                        args:
                          maxItems: 1000
                          type: array
                          items:
                            x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                        kwargs:
                          type: object
                          description: 'Named arguments: any JSON for each.'
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                        immutable:
                          description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                          type: boolean
                          nullable: true
                        queue:
                          type: string
                          minLength: 1
                          maxLength: 253
                          pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                          nullable: true
                          description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                        priority:
                          type: integer
                          minimum: 0
                          maximum: 9
                          format: int64
                          nullable: true
                          description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                        countdown:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                        eta:
                          description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                          type: string
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                              message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                          nullable: true
                        expires:
                          description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                          type: string
                          minLength: 2
                          maxLength: 64
                          x-kubernetes-validations:
                            - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                              message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                          nullable: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              type: integer
                              minimum: 0
                              maximum: 1000
                              format: int64
                              nullable: true
                            backoff:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
                              nullable: true
                            maxBackoff:
                              type: string
                              minLength: 2
                              maxLength: 32
                              x-kubernetes-validations:
                                - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                  message: is no duration; write 90s, 10m or 1h30m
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
                              minLength: 1
                              maxLength: 2048
                              nullable: true
                            escalateTo:
                              type: string
                              minLength: 1
                              maxLength: 253
                              pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                              nullable: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                          description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                        timeLimit:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                        softTimeLimit:
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                          description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                        waitLimit:
                          description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                          type: string
                          minLength: 2
                          maxLength: 32
                          x-kubernetes-validations:
                            - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                              message: is no duration; write 90s, 10m or 1h30m
                          nullable: true
                        link:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    format: int64
                                    nullable: true
                                  backoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                            required:
                              - task
                          nullable: true
                          description: Tasks that are called with the result when this succeeded, as Celery link. See kubectl explain workflow.spec.link.
                        linkError:
                          maxItems: 64
                          type: array
                          items:
                            type: object
                            properties:
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    type: integer
                                    minimum: 0
                                    maximum: 1000
                                    format: int64
                                    nullable: true
                                  backoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  maxBackoff:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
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
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  escalateTo:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                            required:
                              - task
                          nullable: true
                          description: Tasks that are called with (request, exc, traceback) when this failed, as Celery link_error. See kubectl explain workflow.spec.linkError.
                        chain:
                          maxItems: 10000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                          nullable: true
                          description: Elements that run one after the other, each given the result of the one before; the result is that of the last. See kubectl explain workflow.spec.chain.
                        group:
                          maxItems: 250000
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                type: string
                                minLength: 1
                                maxLength: 2048
                                nullable: true
                              onFailure:
                                type: string
                                enum:
                                  - Fail
                                  - Continue
                              task:
                                type: string
                                minLength: 1
                                maxLength: 255
                                pattern: ^[^\s*?[\]]+$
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
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                nullable: true
                              priority:
                                type: integer
                                minimum: 0
                                maximum: 9
                                format: int64
                                nullable: true
                              countdown:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              eta:
                                type: string
                                maxLength: 64
                                pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                nullable: true
                              expires:
                                type: string
                                minLength: 2
                                maxLength: 64
                                pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                nullable: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              softTimeLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
                              waitLimit:
                                type: string
                                minLength: 2
                                maxLength: 32
                                pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                nullable: true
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
                          nullable: true
                          description: Elements that run side by side, each given the same input; the result is the list of their results, in the order written here. See kubectl explain workflow.spec.group.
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
                                    minLength: 1
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    type: string
                                    minLength: 1
                                    maxLength: 2048
                                    nullable: true
                                  onFailure:
                                    type: string
                                    enum:
                                      - Fail
                                      - Continue
                                  task:
                                    type: string
                                    minLength: 1
                                    maxLength: 255
                                    pattern: ^[^\s*?[\]]+$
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
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                    nullable: true
                                  priority:
                                    type: integer
                                    minimum: 0
                                    maximum: 9
                                    format: int64
                                    nullable: true
                                  countdown:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  eta:
                                    type: string
                                    maxLength: 64
                                    pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                    nullable: true
                                  expires:
                                    type: string
                                    minLength: 2
                                    maxLength: 64
                                    pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                    nullable: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  softTimeLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
                                  waitLimit:
                                    type: string
                                    minLength: 2
                                    maxLength: 32
                                    pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                    nullable: true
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
                            body:
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  type: string
                                  minLength: 1
                                  maxLength: 2048
                                  nullable: true
                                onFailure:
                                  type: string
                                  enum:
                                    - Fail
                                    - Continue
                                task:
                                  type: string
                                  minLength: 1
                                  maxLength: 255
                                  pattern: ^[^\s*?[\]]+$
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
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                                  nullable: true
                                priority:
                                  type: integer
                                  minimum: 0
                                  maximum: 9
                                  format: int64
                                  nullable: true
                                countdown:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                eta:
                                  type: string
                                  maxLength: 64
                                  pattern: ^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$
                                  nullable: true
                                expires:
                                  type: string
                                  minLength: 2
                                  maxLength: 64
                                  pattern: ^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$
                                  nullable: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                softTimeLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
                                waitLimit:
                                  type: string
                                  minLength: 2
                                  maxLength: 32
                                  pattern: ^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$
                                  nullable: true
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
                          required:
                            - header
                            - body
                          nullable: true
                          description: 'A group with something to do afterwards: the body runs once the whole header succeeded, and its result is the result of the chord. See kubectl explain workflow.spec.chord.'
                      description: 'Instead of task: an element, a chain say, that is run for every item, with the item as its input.'
                      x-kubernetes-validations:
                        - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) == 1'
                          message: give exactly one of task, chain, group, chord
                      nullable: true
                  x-kubernetes-validations:
                    - rule: '(has(self.task) ? 1 : 0) + (has(self.each) ? 1 : 0) == 1'
                      message: give exactly one of task, each
                    - rule: has(self.task) || !(has(self.chunk) || has(self.kwargs) || has(self.queue) || has(self.priority) || has(self.countdown) || has(self.eta) || has(self.expires) || has(self.retry) || has(self.timeLimit) || has(self.softTimeLimit) || has(self.waitLimit))
                      message: args, kwargs, queue, chunk and the other fields of a task go with task; with each, give them to the tasks within
                    - rule: '!(has(self.countdown) && has(self.eta))'
                      message: give either countdown or eta
                  nullable: true
                finally:
                  description: Tasks that run once at the very end, whatever happened; each is given {state, reason, failed} as its first argument, unless immutable is true.
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      task:
                        type: string
                        minLength: 1
                        maxLength: 255
                        description: The task's name, exactly as the workers registered it.
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[^\s*?[\]]+$")
                            message: 'is no task name: it may not hold blanks or any of * ? [ ]'
                      args:
                        maxItems: 1000
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflow.spec.args.'
                      kwargs:
                        type: object
                        description: 'Named arguments: any JSON for each.'
                        x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      immutable:
                        description: 'When true the task gets only its own arguments, not the result of the step before: Celery''s .si().'
                        type: boolean
                        nullable: true
                      queue:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                        nullable: true
                        description: TaskQueue of this namespace to send the task to. See kubectl explain workflow.spec.queue.
                      priority:
                        type: integer
                        minimum: 0
                        maximum: 9
                        format: int64
                        nullable: true
                        description: 9 is the most urgent, 0 the least, on every broker. See kubectl explain workflow.spec.priority.
                      countdown:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: Run the task so long after it became due, 90s say. See kubectl explain workflow.spec.countdown.
                      eta:
                        description: Run the task not before this moment, such as 2027-01-31T08:00:00Z.
                        type: string
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                            message: is no moment; write 2027-01-31T08:00:00Z or with an offset, 2027-01-31T09:00:00+01:00
                        nullable: true
                      expires:
                        description: 'The task fails with Expired if no worker began it by then: so long after it became due, or a moment.'
                        type: string
                        minLength: 2
                        maxLength: 64
                        x-kubernetes-validations:
                          - rule: self.matches(r"^((\d{1,9}(\.\d{1,9})?(ms|s|m|h))+|\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d))$")
                            message: is neither a duration nor a moment; write 90s, 1h30m or 2027-01-31T08:00:00Z
                        nullable: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            type: integer
                            minimum: 0
                            maximum: 1000
                            format: int64
                            nullable: true
                          backoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
                            nullable: true
                          maxBackoff:
                            type: string
                            minLength: 2
                            maxLength: 32
                            x-kubernetes-validations:
                              - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                                message: is no duration; write 90s, 10m or 1h30m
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
                            minLength: 1
                            maxLength: 2048
                            nullable: true
                          escalateTo:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            nullable: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Run the task again when it failed. See kubectl explain workflow.spec.retry.
                      timeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: 'The longest an attempt may run: the worker then kills it. See kubectl explain workflow.spec.timeLimit.'
                      softTimeLimit:
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                        description: When an attempt is told to come to an end by itself; below timeLimit. See kubectl explain workflow.spec.softTimeLimit.
                      waitLimit:
                        description: The longest an attempt may wait for a worker once it is due; then it fails with WaitLimitExceeded.
                        type: string
                        minLength: 2
                        maxLength: 32
                        x-kubernetes-validations:
                          - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                            message: is no duration; write 90s, 10m or 1h30m
                        nullable: true
                    required:
                      - task
                  nullable: true
                defaultQueue:
                  description: TaskQueue of this namespace for tasks that name no queue and that no route takes; the TaskQueue named default when absent.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                  nullable: true
                deadline:
                  description: The longest the run may take from its beginning, 2h say; then what has not ended is cancelled, and the run fails with DeadlineExceeded. May be changed.
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                ttlAfterFinished:
                  description: Delete the Workflow so long after it ended; it stays for ever when absent. May be changed.
                  type: string
                  minLength: 2
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|s|m|h))+$")
                      message: is no duration; write 90s, 10m or 1h30m
                  nullable: true
                suspend:
                  description: When true no further task is sent out; what is with the workers goes on. May be changed.
                  type: boolean
                  nullable: true
                cancel:
                  description: When true what waits is withdrawn and what runs is asked to stop; linkError and finally still run. It stays true, unless retryFailed is raised at the same time. May be changed.
                  type: boolean
                  nullable: true
                retryFailed:
                  description: Each raise of this number, once the run has ended, runs what failed, was lost or cancelled again. It never falls. May be changed.
                  type: integer
                  minimum: 0
                  maximum: 4094
                  format: int64
                  nullable: true
                maxParallel:
                  description: Tasks of this run that may be with the workers, waiting or running, at the same time; any number when absent.
                  type: integer
                  minimum: 1
                  maximum: 250000
                  format: int64
                  nullable: true
                showResult:
                  description: Whether status shows a small final result, what tasks report while they run, and the messages of their errors; of an error only its type when false. True when absent.
                  type: boolean
                  nullable: true
              description: 'The work to run: exactly one of task, chain, group, chord and map, and the fields for the whole run. Only suspend, cancel, retryFailed, deadline and ttlAfterFinished can be changed once the Workflow exists. The API server checks two levels of nested elements. The operator checks deeper levels and reports mistakes in the condition Succeeded.'
              x-kubernetes-validations:
                - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) == 1'
                  message: give exactly one of task, chain, group, chord, map
                - rule: has(self.task) || !(has(self.kwargs) || has(self.immutable) || has(self.queue) || has(self.priority) || has(self.countdown) || has(self.eta) || has(self.expires) || has(self.retry) || has(self.timeLimit) || has(self.softTimeLimit) || has(self.waitLimit))
                  message: args, kwargs, queue, retry and the other fields of a task go with a task only; give them to the tasks within
                - rule: '!(has(self.countdown) && has(self.eta))'
                  message: give either countdown or eta
                - rule: '(has(self.retryFailed) ? self.retryFailed : 0) >= (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: the number of retryFailed never falls; raise it to run what failed again
                - rule: '!(has(oldSelf.cancel) && oldSelf.cancel) || (has(self.cancel) && self.cancel) || (has(self.retryFailed) ? self.retryFailed : 0) > (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: a cancel stays; to go on, set cancel to false and raise retryFailed in one change
                - rule: '!(has(self.cancel) && self.cancel) || (has(self.retryFailed) ? self.retryFailed : 0) == (has(oldSelf.retryFailed) ? oldSelf.retryFailed : 0)'
                  message: while cancel is true retryFailed begins no round, and its number would be used up; set cancel to false and raise retryFailed in one change
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation the operator last looked at; older than the current one means that status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                conditions:
                  description: Succeeded is Unknown while the workflow runs, then True or False; its reason is the state.
                  maxItems: 16
                  type: array
                  items:
                    type: object
                    properties:
                      type:
                        type: string
                        maxLength: 316
                        description: The statement this condition makes about the object, such as Ready or Succeeded.
                      status:
                        type: string
                        enum:
                          - 'True'
                          - 'False'
                          - Unknown
                        description: Whether the statement holds; Unknown while it is not decided yet.
                      reason:
                        type: string
                        minLength: 1
                        maxLength: 1024
                        pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                        description: One CamelCase word for why; stable, so that scripts may compare it.
                      message:
                        type: string
                        maxLength: 32768
                        description: 'The same for a person: what is the case, and the way out when something is wrong.'
                      lastTransitionTime:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When status last changed.
                      observedGeneration:
                        description: The metadata.generation this was judged on; older than the current one means that it is out of date.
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
                  description: The reason of the condition Succeeded, repeated for the STATE column.
                  type: string
                  maxLength: 64
                  pattern: ^[A-Z][A-Za-z]*$
                progress:
                  description: Finished tasks of all tasks, such as 3/5.
                  type: string
                  maxLength: 64
                detailedProgress:
                  description: The same while running tasks report how far they are, with that in percent, such as 3/5 40%; of several tasks their mean. At most 30 s old, unless very many Workflows report at once.
                  type: string
                  maxLength: 64
                done:
                  description: Tasks that are finished, well or not.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                total:
                  description: Tasks in all.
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
                held:
                  description: 'Tasks that are due and not sent: until workers are near, by maxParallel or suspend, or because no queue takes them.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                nextDueAt:
                  description: When the next task begins, if nothing runs and only a countdown, an eta or a retry is waited for.
                  type: string
                  maxLength: 64
                  format: date-time
                expectedEnd:
                  description: When it will probably end, from earlier runs with the same steps; absent while that is unknown.
                  type: string
                  maxLength: 64
                  format: date-time
                silentWorker:
                  description: The worker that has a task of it and says nothing, of several the first.
                  type: object
                  properties:
                    path:
                      type: string
                      maxLength: 512
                      description: Where the element of the task stands in spec.
                    pod:
                      type: string
                      maxLength: 253
                      description: The pod of the worker.
                    node:
                      type: string
                      maxLength: 253
                      description: Its node.
                    since:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When it was last heard of.
                    againAt:
                      description: When its tasks go back to their queues, if neither worker nor node is heard of until then. Absent while the node answers.
                      type: string
                      maxLength: 64
                      format: date-time
                  required:
                    - path
                    - pod
                    - node
                    - since
                pausedQueue:
                  description: The TaskQueue in which tasks of it wait because its spec.paused is true.
                  type: string
                  maxLength: 253
                unservedQueue:
                  description: The TaskQueue in which tasks of it wait for a worker, where no WorkerPool serves that queue and nobody has taken anything from it for 10 s.
                  type: string
                  maxLength: 253
                stuckPool:
                  description: The WorkerPool for whose pods tasks of it wait, where nobody has taken anything from their queue for 10 s and no WorkerPool that serves it can run its pods. The condition Succeeded says why.
                  type: string
                  maxLength: 253
                step:
                  description: 'What is running now: its name where it has one, else its task.'
                  type: string
                  maxLength: 512
                startedAt:
                  description: When the operator took up the workflow.
                  type: string
                  maxLength: 64
                  format: date-time
                finishedAt:
                  description: When it ended; gone again when retryFailed begins a new round.
                  type: string
                  maxLength: 64
                  format: date-time
                failedHandler:
                  description: 'The callback, errback or clean-up that failed: its task, and how many others did, such as clean_up +1. The outcome of the workflow stays what it is; handlers tells more.'
                  type: string
                  maxLength: 512
                duration:
                  description: From start to end, such as 1m3s; set at the end.
                  type: string
                  maxLength: 32
                result:
                  description: The final result when it is small. A larger one is found under resultTaskId.
                  x-kubernetes-preserve-unknown-fields: true
                  nullable: true
                resultTaskId:
                  description: 'The Celery task id that holds the final result: celery''s AsyncResult finds it.'
                  type: string
                  maxLength: 255
                home:
                  description: Where the run is kept while it lives; it never moves.
                  type: object
                  properties:
                    connection:
                      type: string
                      maxLength: 253
                      description: Name of the connection Secret whose result store holds the run.
                    runId:
                      type: string
                      maxLength: 64
                      description: The run_id of that Redis when the run began.
                  required:
                    - connection
                    - runId
                run:
                  description: The twelve hex digits with which every task id of this run begins.
                  type: string
                  maxLength: 12
                  pattern: ^[0-9a-f]{12}$
                round:
                  description: 'The round of the run, a part of its task ids: raised by retryFailed and by loss of data, from 0.'
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                retried:
                  description: The value of spec.retryFailed that the latest round answered; a greater one asks for another round.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                rev:
                  description: The run's revision when this status was written; every change of the run raises it.
                  type: integer
                  minimum: 0
                  format: int64
                steps:
                  description: 'The steps worth showing: those that run or went wrong first. Not all of them in a large workflow.'
                  maxItems: 100
                  type: array
                  items:
                    type: object
                    properties:
                      id:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: 'The step''s number: the place of its element in the tree as written, counted from the root.'
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: Where the element stands in spec, such as spec.chain[2].group[0].
                      name:
                        description: The name that the element was given in spec.
                        type: string
                        maxLength: 63
                      task:
                        description: The task's name; absent for an element that is no task.
                        type: string
                        maxLength: 255
                      state:
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                        description: 'What became of the step so far. Waiting: for what comes before it. Scheduled: for its time. Held: it is due and not sent yet. Queued: no worker was seen to begin it. Running. Retrying: its worker tries again by itself. Succeeded. Failed. Continued: it failed, and onFailure says to go on. Lost: with its worker. PassedOver: its condition did not hold. Skipped: what it needs failed. Cancelled.'
                      member:
                        description: 'Of a map of which a single task is left under way: the member that it is of, whose worker is shown.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      attempt:
                        description: How often it was started again; 0 for the first time.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      taskId:
                        description: The Celery task id of the latest attempt; celery's AsyncResult finds its result by it.
                        type: string
                        maxLength: 255
                      dueAt:
                        description: 'Of a task that waits for its time: when it is due, by countdown, eta or the backoff of a retry.'
                        type: string
                        maxLength: 64
                        format: date-time
                      lastError:
                        description: 'Of a task that is tried again: how its last attempt ended, as type and message. Not kept over a restart of the operator.'
                        type: string
                        maxLength: 256
                      report:
                        description: 'The state that the running task itself reported last, with update_state: PROGRESS, say.'
                        type: string
                        maxLength: 64
                      progress:
                        description: 'How far it is, such as 30/100: what the running task reported as done (or current) and total; of a map, its ended members of all.'
                        type: string
                        maxLength: 64
                      queue:
                        description: The TaskQueue in which it waits or from which it was taken; absent when it succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool of the worker.
                        type: string
                        maxLength: 253
                      worker:
                        description: 'The pod that runs it or ran it, for kubectl logs; of a worker that is no pod of a WorkerPool its nodename. Absent while it is not known: of a task that succeeded within a second, say.'
                        type: string
                        maxLength: 320
                    required:
                      - id
                      - path
                      - state
                  x-kubernetes-list-type: atomic
                failures:
                  description: The failures worth reading, in the order in which their tasks are written. Not all of them when there are many.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      step:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in steps.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: Where the element stands in spec.
                      name:
                        description: The name that the element was given in spec.
                        type: string
                        maxLength: 63
                      task:
                        description: The task's name.
                        type: string
                        maxLength: 255
                      attempt:
                        description: How often it was started again before; absent for the first time.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      member:
                        description: 'Of a task inside a map, the member of the map: its item, or its chunk where the map has chunks.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      item:
                        description: The item of the map that failed, counted from 0 in the order of its list; of a chunk its first item.
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      items:
                        description: 'Of a chunk: how many items it has, one of which failed.'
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
                        description: The beginning of its message.
                        type: string
                        maxLength: 1024
                      queue:
                        description: The TaskQueue in which it waits or from which it was taken; absent when it succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool of the worker.
                        type: string
                        maxLength: 253
                      worker:
                        description: 'The pod that runs it or ran it, for kubectl logs; of a worker that is no pod of a WorkerPool its nodename. Absent while it is not known: of a task that succeeded within a second, say.'
                        type: string
                        maxLength: 320
                    required:
                      - step
                      - path
                      - type
                notStopped:
                  description: Tasks that were asked to stop, by cancel or deadline, and had not after 30 s. Not all of them when there are many.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      step:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The step's number, as in steps.
                        format: int64
                      path:
                        type: string
                        maxLength: 512
                        description: Where the element stands in spec.
                      name:
                        description: The name that the element was given in spec.
                        type: string
                        maxLength: 63
                      task:
                        type: string
                        maxLength: 255
                        description: The task's name.
                      member:
                        description: 'Of a task inside a map, the member of the map: its item, or its chunk where the map has chunks.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      taskId:
                        type: string
                        maxLength: 255
                        description: The Celery task id of the attempt that goes on.
                      queue:
                        description: The TaskQueue in which it waits or from which it was taken; absent when it succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool of the worker.
                        type: string
                        maxLength: 253
                      worker:
                        description: 'The pod that runs it or ran it, for kubectl logs; of a worker that is no pod of a WorkerPool its nodename. Absent while it is not known: of a task that succeeded within a second, say.'
                        type: string
                        maxLength: 320
                    required:
                      - step
                      - path
                      - task
                      - taskId
                lost:
                  description: What was lost with data of Redis so far; absent when nothing was.
                  type: object
                  properties:
                    times:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How often the Redis of the run was found to have lost data of it.
                      format: int64
                    sentAgain:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Tasks that were sent and not finished when it did, and were sent again.
                      format: int64
                    runAgain:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Tasks that had finished and ran again, because their result was needed and gone.
                      format: int64
                  required:
                    - times
                    - sentAgain
                    - runAgain
                handlers:
                  description: What became of link, linkError and finally; within a map, of those that failed.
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
                        description: What it was called for.
                      path:
                        type: string
                        maxLength: 512
                        description: Where it stands in spec.
                      task:
                        type: string
                        maxLength: 255
                        description: The task's name.
                      member:
                        description: 'Of a task inside a map, the member of the map: its item, or its chunk where the map has chunks.'
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        format: int64
                      state:
                        type: string
                        maxLength: 64
                        pattern: ^[A-Z][A-Za-z]*$
                        description: What became of it.
                      taskId:
                        description: Its Celery task id.
                        type: string
                        maxLength: 255
                      type:
                        description: 'Where it failed: the type of the error, such as ValueError.'
                        type: string
                        maxLength: 255
                      message:
                        description: Why it did not run or did not succeed.
                        type: string
                        maxLength: 1024
                      queue:
                        description: The TaskQueue in which it waits or from which it was taken; absent when it succeeded.
                        type: string
                        maxLength: 253
                      pool:
                        description: The WorkerPool of the worker.
                        type: string
                        maxLength: 253
                      worker:
                        description: 'The pod that runs it or ran it, for kubectl logs; of a worker that is no pod of a WorkerPool its nodename. Absent while it is not known: of a task that succeeded within a second, say.'
                        type: string
                        maxLength: 320
                    required:
                      - kind
                      - path
                      - task
                      - state
                checkpoint:
                  description: Which tasks had ended, and how, when this status was written, for an operator that finds nothing of the run in Redis. Not for reading.
                  type: string
                  maxLength: 40960
              description: What became of the workflow so far.
