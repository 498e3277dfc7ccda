{{- if .Values.crds.install }}
# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workflowtemplates.arpeggio.dev
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  {{- if .Values.crds.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
spec:
  group: arpeggio.dev
  names:
    kind: WorkflowTemplate
    listKind: WorkflowTemplateList
    plural: workflowtemplates
    singular: workflowtemplate
    shortNames:
      - awft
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
        - name: Parameters
          type: string
          jsonPath: .status.parameters
          description: The names of the parameters. Those with a default are in brackets.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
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
          description: A WorkflowTemplate is the spec of a Workflow with typed parameters. Each run supplies its own values.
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
              description: 'The kind of this object: WorkflowTemplate.'
            metadata:
              type: object
            spec:
              type: object
              properties:
                parameters:
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        description: 'The name of the parameter. In the other fields of spec, {$parameter: name} is replaced by its value.'
                        x-kubernetes-validations:
                          - rule: self.matches(r"^[A-Za-z_][A-Za-z0-9_]*$")
                            message: must contain only letters, digits and _, and not start with a digit
                      type:
                        type: string
                        enum:
                          - string
                          - integer
                          - number
                          - boolean
                          - array
                          - object
                          - float
                        description: The type of the value, as in JSON Schema. An integer is also a number. A float is a number that tasks get as a float even if it is whole, because Kubernetes stores 1.0 as 1.
                      items:
                        description: 'With type array: float makes it a list of numbers that tasks get as floats, at any depth.'
                        type: string
                        enum:
                          - float
                      default:
                        description: The value for runs that set none. Without this field, every run must set a value.
                        x-kubernetes-preserve-unknown-fields: true
                      enum:
                        description: The only values that the parameter may have.
                        minItems: 1
                        maxItems: 100
                        type: array
                        items:
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                      description:
                        description: What the value means. It is shown in the dashboard's form.
                        type: string
                        maxLength: 1024
                        nullable: true
                    required:
                      - name
                      - type
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  description: The parameters that each run can set.
                  nullable: true
                task:
                  description: The name of a single task. Write it exactly as the workers registered it. Options such as `args` and `queue` go next to this field.
                  type: string
                  maxLength: 255
                  x-kubernetes-validations:
                    - rule: self.matches(r"^[^\s*?[\]]+( +[^\s*?[\]]+)*$")
                      message: must be a task name without * ? [ ] or leading or trailing spaces
                  nullable: true
                args:
                  description: 'Positional arguments: any JSON. The result of the previous step comes before them, unless `immutable` is true.'
                  x-kubernetes-preserve-unknown-fields: true
                kwargs:
                  description: 'Keyword arguments: any JSON.'
                  x-kubernetes-preserve-unknown-fields: true
                immutable:
                  description: Celery's .si(). If true, the task gets only its own arguments, not the result of the previous step.
                  type: boolean
                  nullable: true
                queue:
                  description: The TaskQueue for the task. It must be in this namespace. If unset, the routes of the TaskQueues decide, or else the Workflow's spec.defaultQueue.
                  x-kubernetes-preserve-unknown-fields: true
                priority:
                  description: From 0 to 9, where 9 is the most urgent. This applies to every broker. If unset, the task is sent without a priority, as in Celery.
                  x-kubernetes-preserve-unknown-fields: true
                countdown:
                  description: A delay, such as 90s. It counts from when the task could otherwise start. The task waits in the operator, not in a worker.
                  x-kubernetes-preserve-unknown-fields: true
                eta:
                  description: 'The earliest time to run the task. Example: 2027-01-31T08:00:00Z.'
                  x-kubernetes-preserve-unknown-fields: true
                expires:
                  description: The latest time the task may start. Write a timestamp, or a duration that counts from when the task becomes due. If no worker has started the task by then, it fails with Expired.
                  x-kubernetes-preserve-unknown-fields: true
                retry:
                  description: Runs the task or element again if it fails. An element starts again from its first step, with the same input. If unset, a task runs again only if it was lost with its worker.
                  type: object
                  properties:
                    maxRetries:
                      description: The number of attempts after the first one. The default is 3. Attempts that were lost with their worker are counted separately.
                      x-kubernetes-preserve-unknown-fields: true
                    backoff:
                      description: The wait before the first retry. It doubles for each further retry. The default is 1s.
                      x-kubernetes-preserve-unknown-fields: true
                    maxBackoff:
                      description: The longest wait between two attempts. It also limits the wait for an error's Retry-After. The default is 10m.
                      x-kubernetes-preserve-unknown-fields: true
                    jitter:
                      description: Whether each wait is shortened at random by up to half, to spread out retries. The default is true.
                      x-kubernetes-preserve-unknown-fields: true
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
                      x-kubernetes-preserve-unknown-fields: true
                    escalateTo:
                      description: The TaskQueue for retries, such as one whose workers have more memory. It must be in this namespace. A task that killed its worker is sent to this queue immediately.
                      x-kubernetes-preserve-unknown-fields: true
                    onLost:
                      description: What happens if the task is lost with its worker. Retry, the default, runs it again up to 3 times. Use Fail for a task that must not run twice.
                      type: string
                      enum:
                        - Retry
                        - Fail
                  nullable: true
                timeLimit:
                  description: Celery's time_limit. The worker kills an attempt that runs longer.
                  x-kubernetes-preserve-unknown-fields: true
                softTimeLimit:
                  description: Celery's soft_time_limit. If an attempt runs longer, the worker signals it to stop. Must be less than timeLimit.
                  x-kubernetes-preserve-unknown-fields: true
                waitLimit:
                  description: The longest wait for a worker. An attempt that has not started this long after it became due fails with WaitLimitExceeded.
                  x-kubernetes-preserve-unknown-fields: true
                cache:
                  description: Reuse the result of an equal call. The task does not run if a call with the same task name, queue, headers, cache.version and arguments has succeeded. Concurrent equal calls run once.
                  type: object
                  properties:
                    ttl:
                      description: How long a result is cached, such as 7d. The task also ignores results older than this.
                      x-kubernetes-preserve-unknown-fields: true
                    version:
                      description: Only cached results of the same version are used. They outlast releases, so change it when the code or data of the task change.
                      x-kubernetes-preserve-unknown-fields: true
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
                  x-kubernetes-preserve-unknown-fields: true
                groups:
                  description: 'With wait: who may signal. The sender must be verified, and in one of these Kubernetes groups.'
                  x-kubernetes-preserve-unknown-fields: true
                verifiedOnly:
                  description: 'With wait: refuse unverified senders. A signal that comes through the broker is unverified.'
                  x-kubernetes-preserve-unknown-fields: true
                keepSignal:
                  description: 'With wait: retries keep an unused signal. Set it for a webhook, which does not send again, but not for an approval.'
                  x-kubernetes-preserve-unknown-fields: true
                maxFailures:
                  description: How many group elements may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the group fails with TooManyFailures. If unset, all run, and one failure fails the group.
                  x-kubernetes-preserve-unknown-fields: true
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
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflowtemplate.spec.args.'
                      kwargs:
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflowtemplate.spec.immutable.
                      queue:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The TaskQueue for the task. See kubectl explain workflowtemplate.spec.queue.
                      priority:
                        x-kubernetes-preserve-unknown-fields: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflowtemplate.spec.priority.
                      countdown:
                        x-kubernetes-preserve-unknown-fields: true
                        description: A delay, such as 90s. See kubectl explain workflowtemplate.spec.countdown.
                      eta:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The earliest time to run the task. See kubectl explain workflowtemplate.spec.eta.
                      expires:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The latest time the task may start. See kubectl explain workflowtemplate.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            x-kubernetes-preserve-unknown-fields: true
                          backoff:
                            x-kubernetes-preserve-unknown-fields: true
                          maxBackoff:
                            x-kubernetes-preserve-unknown-fields: true
                          jitter:
                            x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                          escalateTo:
                            x-kubernetes-preserve-unknown-fields: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Retries the task if it fails. If unset, the task runs again only if it was lost with its worker. For its fields see kubectl explain workflowtemplate.spec.retry.
                      timeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's time_limit. See kubectl explain workflowtemplate.spec.timeLimit.
                      softTimeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's soft_time_limit. See kubectl explain workflowtemplate.spec.softTimeLimit.
                      waitLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The longest wait for a worker. See kubectl explain workflowtemplate.spec.waitLimit.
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
                        x-kubernetes-preserve-unknown-fields: true
                        description: How many group elements may fail. See kubectl explain workflowtemplate.spec.maxFailures.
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
                        x-kubernetes-preserve-unknown-fields: true
                      kwargs:
                        x-kubernetes-preserve-unknown-fields: true
                      immutable:
                        type: boolean
                        nullable: true
                      queue:
                        x-kubernetes-preserve-unknown-fields: true
                      priority:
                        x-kubernetes-preserve-unknown-fields: true
                      countdown:
                        x-kubernetes-preserve-unknown-fields: true
                      eta:
                        x-kubernetes-preserve-unknown-fields: true
                      expires:
                        x-kubernetes-preserve-unknown-fields: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            x-kubernetes-preserve-unknown-fields: true
                          backoff:
                            x-kubernetes-preserve-unknown-fields: true
                          maxBackoff:
                            x-kubernetes-preserve-unknown-fields: true
                          jitter:
                            x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                          escalateTo:
                            x-kubernetes-preserve-unknown-fields: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                      timeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                      softTimeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                      waitLimit:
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
                      maxFailures:
                        x-kubernetes-preserve-unknown-fields: true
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
                  description: Errbacks, as Celery link_error. These tasks get (request, exc, traceback) when this element has failed. For its fields see kubectl explain workflowtemplate.spec.link.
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
                      description: The maximum number of passes. If `until` is false after the last one, the element fails with TooManyRepeats.
                      x-kubernetes-preserve-unknown-fields: true
                    pause:
                      description: The wait between two passes. The default is none.
                      x-kubernetes-preserve-unknown-fields: true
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
                        x-kubernetes-preserve-unknown-fields: true
                      kwargs:
                        x-kubernetes-preserve-unknown-fields: true
                      immutable:
                        type: boolean
                        nullable: true
                      queue:
                        x-kubernetes-preserve-unknown-fields: true
                      priority:
                        x-kubernetes-preserve-unknown-fields: true
                      countdown:
                        x-kubernetes-preserve-unknown-fields: true
                      eta:
                        x-kubernetes-preserve-unknown-fields: true
                      expires:
                        x-kubernetes-preserve-unknown-fields: true
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            x-kubernetes-preserve-unknown-fields: true
                          backoff:
                            x-kubernetes-preserve-unknown-fields: true
                          maxBackoff:
                            x-kubernetes-preserve-unknown-fields: true
                          jitter:
                            x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                          escalateTo:
                            x-kubernetes-preserve-unknown-fields: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                      timeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                      softTimeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                      waitLimit:
                        x-kubernetes-preserve-unknown-fields: true
                    required:
                      - task
                  nullable: true
                  description: Tasks that run once at the very end, whatever the outcome. Each gets that outcome as its first argument, {state, reason, failed}, unless `immutable` is true. For its fields see kubectl explain workflowtemplate.spec.link.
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
                        x-kubernetes-preserve-unknown-fields: true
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
                        description: The name of a single task. See kubectl explain workflowtemplate.spec.task.
                      args:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflowtemplate.spec.args.'
                      kwargs:
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflowtemplate.spec.immutable.
                      queue:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The TaskQueue for the task. See kubectl explain workflowtemplate.spec.queue.
                      priority:
                        x-kubernetes-preserve-unknown-fields: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflowtemplate.spec.priority.
                      countdown:
                        x-kubernetes-preserve-unknown-fields: true
                        description: A delay, such as 90s. See kubectl explain workflowtemplate.spec.countdown.
                      eta:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The earliest time to run the task. See kubectl explain workflowtemplate.spec.eta.
                      expires:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The latest time the task may start. See kubectl explain workflowtemplate.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The number of attempts after the first one.
                          backoff:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The wait before the first retry.
                          maxBackoff:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The longest wait between two attempts.
                          jitter:
                            x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                            description: A condition in CEL, such as error.message.contains("503").
                          escalateTo:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The TaskQueue for retries, such as one whose workers have more memory.
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                            description: What happens if the task is lost with its worker.
                        nullable: true
                        description: Runs the task or element again if it fails. See kubectl explain workflowtemplate.spec.retry.
                      timeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's time_limit. See kubectl explain workflowtemplate.spec.timeLimit.
                      softTimeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's soft_time_limit. See kubectl explain workflowtemplate.spec.softTimeLimit.
                      waitLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The longest wait for a worker. See kubectl explain workflowtemplate.spec.waitLimit.
                      cache:
                        type: object
                        properties:
                          ttl:
                            x-kubernetes-preserve-unknown-fields: true
                            description: How long a result is cached, such as 7d.
                          version:
                            x-kubernetes-preserve-unknown-fields: true
                            description: Only cached results of the same version are used.
                          sameImage:
                            type: boolean
                            nullable: true
                            description: Ignore cached results from other releases or configurations of the queue's pools.
                        required:
                          - ttl
                        nullable: true
                        description: Reuse the result of an equal call. See kubectl explain workflowtemplate.spec.cache.
                      stream:
                        type: boolean
                        nullable: true
                        description: If true, the task gets lists item by item. See kubectl explain workflowtemplate.spec.stream.
                      binary:
                        type: boolean
                        nullable: true
                        description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflowtemplate.spec.binary.
                      wait:
                        type: string
                        maxLength: 253
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                        nullable: true
                        description: The name of a signal to wait for. See kubectl explain workflowtemplate.spec.wait.
                      type:
                        type: string
                        enum:
                          - string
                          - integer
                          - number
                          - boolean
                          - array
                          - object
                        description: 'With wait: the type of the value. See kubectl explain workflowtemplate.spec.type.'
                      enum:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: the allowed values. See kubectl explain workflowtemplate.spec.enum.'
                      groups:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: who may signal. See kubectl explain workflowtemplate.spec.groups.'
                      verifiedOnly:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: refuse unverified senders. See kubectl explain workflowtemplate.spec.verifiedOnly.'
                      keepSignal:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: retries keep an unused signal. See kubectl explain workflowtemplate.spec.keepSignal.'
                      maxFailures:
                        x-kubernetes-preserve-unknown-fields: true
                        description: How many group elements may fail. See kubectl explain workflowtemplate.spec.maxFailures.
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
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
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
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
                        description: Callbacks, as Celery link. See kubectl explain workflowtemplate.spec.link.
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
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
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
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
                        description: Errbacks, as Celery link_error. See kubectl explain workflowtemplate.spec.linkError.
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
                            x-kubernetes-preserve-unknown-fields: true
                          pause:
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                          - body
                          - maxTimes
                        nullable: true
                        description: Runs an element again until a condition is true. See kubectl explain workflowtemplate.spec.repeat.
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
                        description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. See kubectl explain workflowtemplate.spec.link.template.'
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
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            keepSignal:
                              x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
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
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        nullable: true
                        description: Elements that run one after the other. See kubectl explain workflowtemplate.spec.chain.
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
                              x-kubernetes-preserve-unknown-fields: true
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
                              description: The group members to wait for, by name. See kubectl explain workflowtemplate.spec.chain.dependsOn.
                            task:
                              type: string
                              maxLength: 255
                              pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                              description: The name of a single task.
                            args:
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'Positional arguments: any JSON.'
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'Keyword arguments: any JSON.'
                            immutable:
                              type: boolean
                              nullable: true
                              description: Celery's .si().
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                              description: The TaskQueue for the task.
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                              description: From 0 to 9, where 9 is the most urgent.
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                              description: A delay, such as 90s.
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                              description: The earliest time to run the task.
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                              description: The latest time the task may start.
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                              description: Runs the task or element again if it fails.
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                              description: Celery's time_limit.
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                              description: Celery's soft_time_limit.
                            waitLimit:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'With wait: refuse unverified senders.'
                            keepSignal:
                              x-kubernetes-preserve-unknown-fields: true
                              description: 'With wait: retries keep an unused signal.'
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                        description: Elements that run in parallel. See kubectl explain workflowtemplate.spec.group.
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            description: The element that runs when all header elements have succeeded.
                          maxFailures:
                            x-kubernetes-preserve-unknown-fields: true
                            description: How many header elements may fail. See kubectl explain workflowtemplate.spec.chord.maxFailures.
                        required:
                          - header
                          - body
                        nullable: true
                        description: A group followed by a body. See kubectl explain workflowtemplate.spec.chord.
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
                            x-kubernetes-preserve-unknown-fields: true
                            description: 'Positional arguments after the item: any JSON.'
                          kwargs:
                            x-kubernetes-preserve-unknown-fields: true
                            description: 'Keyword arguments: any JSON.'
                          queue:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The TaskQueue for the task.
                          priority:
                            x-kubernetes-preserve-unknown-fields: true
                            description: From 0 to 9, where 9 is the most urgent.
                          countdown:
                            x-kubernetes-preserve-unknown-fields: true
                            description: A delay, such as 90s.
                          eta:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The earliest time to run the task.
                          expires:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The latest time the task may start.
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                x-kubernetes-preserve-unknown-fields: true
                              backoff:
                                x-kubernetes-preserve-unknown-fields: true
                              maxBackoff:
                                x-kubernetes-preserve-unknown-fields: true
                              jitter:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              escalateTo:
                                x-kubernetes-preserve-unknown-fields: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                            description: Retries the task if it fails.
                          timeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                            description: Celery's time_limit.
                          softTimeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                            description: Celery's soft_time_limit.
                          waitLimit:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The longest wait for a worker.
                          cache:
                            type: object
                            properties:
                              ttl:
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                x-kubernetes-preserve-unknown-fields: true
                              sameImage:
                                type: boolean
                                nullable: true
                            required:
                              - ttl
                            nullable: true
                            description: Reuse the result of an equal call. See kubectl explain workflowtemplate.spec.cache.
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
                            description: 'The items: a list of any JSON, or {$result: name} for the list that an earlier step returned.'
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                            description: Integers as items, like Python's range.
                          unpack:
                            type: boolean
                            nullable: true
                            description: Celery's starmap.
                          chunk:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The number of items in one message.
                          batch:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The maximum items per call. See kubectl explain workflowtemplate.spec.map.batch.
                          maxParallel:
                            x-kubernetes-preserve-unknown-fields: true
                            description: The maximum number of members in progress. See kubectl explain workflowtemplate.spec.map.maxParallel.
                          maxFailures:
                            x-kubernetes-preserve-unknown-fields: true
                            description: How many items, chunks or batches may fail. See kubectl explain workflowtemplate.spec.map.maxFailures.
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            nullable: true
                            description: An element to run for every item, such as a chain or another map.
                        nullable: true
                        description: Runs a task or an element for every item of a list. See kubectl explain workflowtemplate.spec.map.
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
                        description: A name, unique in the Workflow. See kubectl explain workflowtemplate.spec.chain.name.
                      when:
                        x-kubernetes-preserve-unknown-fields: true
                        description: A condition in CEL. See kubectl explain workflowtemplate.spec.chain.when.
                      onFailure:
                        type: string
                        enum:
                          - Fail
                          - Continue
                        description: What happens if this element fails. See kubectl explain workflowtemplate.spec.chain.onFailure.
                      dependsOn:
                        maxItems: 1000
                        type: array
                        items:
                          type: string
                          maxLength: 63
                        nullable: true
                        description: The group members to wait for, by name. See kubectl explain workflowtemplate.spec.chain.dependsOn.
                      task:
                        type: string
                        maxLength: 255
                        pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                        description: The name of a single task. See kubectl explain workflowtemplate.spec.task.
                      args:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Positional arguments: any JSON. See kubectl explain workflowtemplate.spec.args.'
                      kwargs:
                        description: 'Keyword arguments: any JSON.'
                        x-kubernetes-preserve-unknown-fields: true
                      immutable:
                        type: boolean
                        nullable: true
                        description: Celery's .si(). See kubectl explain workflowtemplate.spec.immutable.
                      queue:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The TaskQueue for the task. See kubectl explain workflowtemplate.spec.queue.
                      priority:
                        x-kubernetes-preserve-unknown-fields: true
                        description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflowtemplate.spec.priority.
                      countdown:
                        x-kubernetes-preserve-unknown-fields: true
                        description: A delay, such as 90s. See kubectl explain workflowtemplate.spec.countdown.
                      eta:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The earliest time to run the task. See kubectl explain workflowtemplate.spec.eta.
                      expires:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The latest time the task may start. See kubectl explain workflowtemplate.spec.expires.
                      retry:
                        type: object
                        properties:
                          maxRetries:
                            x-kubernetes-preserve-unknown-fields: true
                          backoff:
                            x-kubernetes-preserve-unknown-fields: true
                          maxBackoff:
                            x-kubernetes-preserve-unknown-fields: true
                          jitter:
                            x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                          escalateTo:
                            x-kubernetes-preserve-unknown-fields: true
                          onLost:
                            type: string
                            enum:
                              - Retry
                              - Fail
                        nullable: true
                        description: Runs the task or element again if it fails. See kubectl explain workflowtemplate.spec.retry.
                      timeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's time_limit. See kubectl explain workflowtemplate.spec.timeLimit.
                      softTimeLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: Celery's soft_time_limit. See kubectl explain workflowtemplate.spec.softTimeLimit.
                      waitLimit:
                        x-kubernetes-preserve-unknown-fields: true
                        description: The longest wait for a worker. See kubectl explain workflowtemplate.spec.waitLimit.
                      cache:
                        type: object
                        properties:
                          ttl:
                            x-kubernetes-preserve-unknown-fields: true
                          version:
                            x-kubernetes-preserve-unknown-fields: true
                          sameImage:
                            type: boolean
                            nullable: true
                        required:
                          - ttl
                        nullable: true
                        description: Reuse the result of an equal call. See kubectl explain workflowtemplate.spec.cache.
                      stream:
                        type: boolean
                        nullable: true
                        description: If true, the task gets lists item by item. See kubectl explain workflowtemplate.spec.stream.
                      binary:
                        type: boolean
                        nullable: true
                        description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflowtemplate.spec.binary.
                      wait:
                        type: string
                        maxLength: 253
                        pattern: ^[A-Za-z0-9_][A-Za-z0-9_.-]*$
                        description: The name of a signal to wait for. See kubectl explain workflowtemplate.spec.wait.
                      type:
                        type: string
                        enum:
                          - string
                          - integer
                          - number
                          - boolean
                          - array
                          - object
                        description: 'With wait: the type of the value. See kubectl explain workflowtemplate.spec.type.'
                      enum:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: the allowed values. See kubectl explain workflowtemplate.spec.enum.'
                      groups:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: who may signal. See kubectl explain workflowtemplate.spec.groups.'
                      verifiedOnly:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: refuse unverified senders. See kubectl explain workflowtemplate.spec.verifiedOnly.'
                      keepSignal:
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'With wait: retries keep an unused signal. See kubectl explain workflowtemplate.spec.keepSignal.'
                      maxFailures:
                        x-kubernetes-preserve-unknown-fields: true
                        description: How many group elements may fail. See kubectl explain workflowtemplate.spec.maxFailures.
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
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
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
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
                        description: Callbacks, as Celery link. See kubectl explain workflowtemplate.spec.link.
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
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
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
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
                        description: Errbacks, as Celery link_error. See kubectl explain workflowtemplate.spec.linkError.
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
                            x-kubernetes-preserve-unknown-fields: true
                          pause:
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                          - body
                          - maxTimes
                        description: Runs an element again until a condition is true. See kubectl explain workflowtemplate.spec.repeat.
                      finally:
                        maxItems: 64
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                        nullable: true
                        description: Tasks that run after each attempt of this element. See kubectl explain workflowtemplate.spec.chain.finally.
                      template:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                        description: 'Runs a WorkflowTemplate as this step, such as {name: prepare, parameters: {rows: 240}}. See kubectl explain workflowtemplate.spec.link.template.'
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
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            keepSignal:
                              x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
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
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        description: Elements that run one after the other. See kubectl explain workflowtemplate.spec.chain.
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
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            immutable:
                              type: boolean
                              nullable: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              x-kubernetes-preserve-unknown-fields: true
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            keepSignal:
                              x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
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
                            - required:
                                - repeat
                            - required:
                                - wait
                            - required:
                                - template
                        description: Elements that run in parallel. See kubectl explain workflowtemplate.spec.group.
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                          maxFailures:
                            x-kubernetes-preserve-unknown-fields: true
                        required:
                          - header
                          - body
                        description: A group followed by a body. See kubectl explain workflowtemplate.spec.chord.
                      map:
                        type: object
                        properties:
                          task:
                            type: string
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                            nullable: true
                          args:
                            x-kubernetes-preserve-unknown-fields: true
                          kwargs:
                            x-kubernetes-preserve-unknown-fields: true
                          queue:
                            x-kubernetes-preserve-unknown-fields: true
                          priority:
                            x-kubernetes-preserve-unknown-fields: true
                          countdown:
                            x-kubernetes-preserve-unknown-fields: true
                          eta:
                            x-kubernetes-preserve-unknown-fields: true
                          expires:
                            x-kubernetes-preserve-unknown-fields: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                x-kubernetes-preserve-unknown-fields: true
                              backoff:
                                x-kubernetes-preserve-unknown-fields: true
                              maxBackoff:
                                x-kubernetes-preserve-unknown-fields: true
                              jitter:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              escalateTo:
                                x-kubernetes-preserve-unknown-fields: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          softTimeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          waitLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          cache:
                            type: object
                            properties:
                              ttl:
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                x-kubernetes-preserve-unknown-fields: true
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
                          range:
                            x-kubernetes-preserve-unknown-fields: true
                          unpack:
                            type: boolean
                            nullable: true
                          chunk:
                            x-kubernetes-preserve-unknown-fields: true
                          batch:
                            x-kubernetes-preserve-unknown-fields: true
                          maxParallel:
                            x-kubernetes-preserve-unknown-fields: true
                          maxFailures:
                            x-kubernetes-preserve-unknown-fields: true
                          each:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 63
                                pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                nullable: true
                              when:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                              - required:
                                  - repeat
                              - required:
                                  - wait
                              - required:
                                  - template
                            nullable: true
                        description: Runs a task or an element for every item of a list. See kubectl explain workflowtemplate.spec.map.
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
                            x-kubernetes-preserve-unknown-fields: true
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
                            description: The group members to wait for, by name. See kubectl explain workflowtemplate.spec.chain.dependsOn.
                          task:
                            type: string
                            maxLength: 255
                            pattern: ^[^\s*?[\]]+( +[^\s*?[\]]+)*$
                          args:
                            x-kubernetes-preserve-unknown-fields: true
                          kwargs:
                            x-kubernetes-preserve-unknown-fields: true
                          immutable:
                            type: boolean
                            nullable: true
                          queue:
                            x-kubernetes-preserve-unknown-fields: true
                          priority:
                            x-kubernetes-preserve-unknown-fields: true
                          countdown:
                            x-kubernetes-preserve-unknown-fields: true
                          eta:
                            x-kubernetes-preserve-unknown-fields: true
                          expires:
                            x-kubernetes-preserve-unknown-fields: true
                          retry:
                            type: object
                            properties:
                              maxRetries:
                                x-kubernetes-preserve-unknown-fields: true
                              backoff:
                                x-kubernetes-preserve-unknown-fields: true
                              maxBackoff:
                                x-kubernetes-preserve-unknown-fields: true
                              jitter:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              escalateTo:
                                x-kubernetes-preserve-unknown-fields: true
                              onLost:
                                type: string
                                enum:
                                  - Retry
                                  - Fail
                            nullable: true
                          timeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          softTimeLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          waitLimit:
                            x-kubernetes-preserve-unknown-fields: true
                          cache:
                            type: object
                            properties:
                              ttl:
                                x-kubernetes-preserve-unknown-fields: true
                              version:
                                x-kubernetes-preserve-unknown-fields: true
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
                            x-kubernetes-preserve-unknown-fields: true
                          groups:
                            x-kubernetes-preserve-unknown-fields: true
                          verifiedOnly:
                            x-kubernetes-preserve-unknown-fields: true
                          keepSignal:
                            x-kubernetes-preserve-unknown-fields: true
                          maxFailures:
                            x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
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
                                maxFailures:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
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
                                maxFailures:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              pause:
                                x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                properties:
                                  maxRetries:
                                    x-kubernetes-preserve-unknown-fields: true
                                  backoff:
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxBackoff:
                                    x-kubernetes-preserve-unknown-fields: true
                                  jitter:
                                    x-kubernetes-preserve-unknown-fields: true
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
                                    x-kubernetes-preserve-unknown-fields: true
                                  escalateTo:
                                    x-kubernetes-preserve-unknown-fields: true
                                  onLost:
                                    type: string
                                    enum:
                                      - Retry
                                      - Fail
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              cache:
                                type: object
                                properties:
                                  ttl:
                                    x-kubernetes-preserve-unknown-fields: true
                                  version:
                                    x-kubernetes-preserve-unknown-fields: true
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
                              range:
                                x-kubernetes-preserve-unknown-fields: true
                              unpack:
                                type: boolean
                                nullable: true
                              chunk:
                                x-kubernetes-preserve-unknown-fields: true
                              batch:
                                x-kubernetes-preserve-unknown-fields: true
                              maxParallel:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
                                x-kubernetes-preserve-unknown-fields: true
                              each:
                                type: object
                                properties:
                                  name:
                                    type: string
                                    maxLength: 63
                                    pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                    nullable: true
                                  when:
                                    x-kubernetes-preserve-unknown-fields: true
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
                                    x-kubernetes-preserve-unknown-fields: true
                                  kwargs:
                                    x-kubernetes-preserve-unknown-fields: true
                                  immutable:
                                    type: boolean
                                    nullable: true
                                  queue:
                                    x-kubernetes-preserve-unknown-fields: true
                                  priority:
                                    x-kubernetes-preserve-unknown-fields: true
                                  countdown:
                                    x-kubernetes-preserve-unknown-fields: true
                                  eta:
                                    x-kubernetes-preserve-unknown-fields: true
                                  expires:
                                    x-kubernetes-preserve-unknown-fields: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    x-kubernetes-preserve-unknown-fields: true
                                  softTimeLimit:
                                    x-kubernetes-preserve-unknown-fields: true
                                  waitLimit:
                                    x-kubernetes-preserve-unknown-fields: true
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
                                    x-kubernetes-preserve-unknown-fields: true
                                  keepSignal:
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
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
                      description: Elements that run in parallel, as in a group. For its fields see kubectl explain workflowtemplate.spec.chain.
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
                          x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
                        kwargs:
                          x-kubernetes-preserve-unknown-fields: true
                        immutable:
                          type: boolean
                          nullable: true
                        queue:
                          x-kubernetes-preserve-unknown-fields: true
                        priority:
                          x-kubernetes-preserve-unknown-fields: true
                        countdown:
                          x-kubernetes-preserve-unknown-fields: true
                        eta:
                          x-kubernetes-preserve-unknown-fields: true
                        expires:
                          x-kubernetes-preserve-unknown-fields: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              x-kubernetes-preserve-unknown-fields: true
                            backoff:
                              x-kubernetes-preserve-unknown-fields: true
                            maxBackoff:
                              x-kubernetes-preserve-unknown-fields: true
                            jitter:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            escalateTo:
                              x-kubernetes-preserve-unknown-fields: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                        timeLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        softTimeLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        waitLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        cache:
                          type: object
                          properties:
                            ttl:
                              x-kubernetes-preserve-unknown-fields: true
                            version:
                              x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
                        groups:
                          x-kubernetes-preserve-unknown-fields: true
                        verifiedOnly:
                          x-kubernetes-preserve-unknown-fields: true
                        keepSignal:
                          x-kubernetes-preserve-unknown-fields: true
                        maxFailures:
                          x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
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
                              maxFailures:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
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
                              maxFailures:
                                x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            pause:
                              x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            kwargs:
                              x-kubernetes-preserve-unknown-fields: true
                            queue:
                              x-kubernetes-preserve-unknown-fields: true
                            priority:
                              x-kubernetes-preserve-unknown-fields: true
                            countdown:
                              x-kubernetes-preserve-unknown-fields: true
                            eta:
                              x-kubernetes-preserve-unknown-fields: true
                            expires:
                              x-kubernetes-preserve-unknown-fields: true
                            retry:
                              type: object
                              properties:
                                maxRetries:
                                  x-kubernetes-preserve-unknown-fields: true
                                backoff:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxBackoff:
                                  x-kubernetes-preserve-unknown-fields: true
                                jitter:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                escalateTo:
                                  x-kubernetes-preserve-unknown-fields: true
                                onLost:
                                  type: string
                                  enum:
                                    - Retry
                                    - Fail
                              nullable: true
                            timeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            softTimeLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            waitLimit:
                              x-kubernetes-preserve-unknown-fields: true
                            cache:
                              type: object
                              properties:
                                ttl:
                                  x-kubernetes-preserve-unknown-fields: true
                                version:
                                  x-kubernetes-preserve-unknown-fields: true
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
                            range:
                              x-kubernetes-preserve-unknown-fields: true
                            unpack:
                              type: boolean
                              nullable: true
                            chunk:
                              x-kubernetes-preserve-unknown-fields: true
                            batch:
                              x-kubernetes-preserve-unknown-fields: true
                            maxParallel:
                              x-kubernetes-preserve-unknown-fields: true
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
                            each:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 63
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  nullable: true
                                when:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                      description: The element that runs when all header elements have succeeded. It gets the list of their results, in header order. For its fields see kubectl explain workflowtemplate.spec.chain.
                    maxFailures:
                      description: How many header elements may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the chord fails with TooManyFailures. If unset, all run, and one failure fails the chord.
                      x-kubernetes-preserve-unknown-fields: true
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
                      x-kubernetes-preserve-unknown-fields: true
                    kwargs:
                      description: 'Keyword arguments: any JSON.'
                      x-kubernetes-preserve-unknown-fields: true
                    queue:
                      x-kubernetes-preserve-unknown-fields: true
                      description: The TaskQueue for the task. See kubectl explain workflowtemplate.spec.queue.
                    priority:
                      x-kubernetes-preserve-unknown-fields: true
                      description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflowtemplate.spec.priority.
                    countdown:
                      x-kubernetes-preserve-unknown-fields: true
                      description: A delay, such as 90s. See kubectl explain workflowtemplate.spec.countdown.
                    eta:
                      x-kubernetes-preserve-unknown-fields: true
                      description: The earliest time to run the task. See kubectl explain workflowtemplate.spec.eta.
                    expires:
                      x-kubernetes-preserve-unknown-fields: true
                      description: The latest time the task may start. See kubectl explain workflowtemplate.spec.expires.
                    retry:
                      type: object
                      properties:
                        maxRetries:
                          x-kubernetes-preserve-unknown-fields: true
                        backoff:
                          x-kubernetes-preserve-unknown-fields: true
                        maxBackoff:
                          x-kubernetes-preserve-unknown-fields: true
                        jitter:
                          x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
                        escalateTo:
                          x-kubernetes-preserve-unknown-fields: true
                        onLost:
                          type: string
                          enum:
                            - Retry
                            - Fail
                      nullable: true
                      description: Retries the task if it fails. See kubectl explain workflowtemplate.spec.link.retry.
                    timeLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      description: Celery's time_limit. See kubectl explain workflowtemplate.spec.timeLimit.
                    softTimeLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      description: Celery's soft_time_limit. See kubectl explain workflowtemplate.spec.softTimeLimit.
                    waitLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      description: The longest wait for a worker. See kubectl explain workflowtemplate.spec.waitLimit.
                    cache:
                      type: object
                      properties:
                        ttl:
                          x-kubernetes-preserve-unknown-fields: true
                        version:
                          x-kubernetes-preserve-unknown-fields: true
                        sameImage:
                          type: boolean
                          nullable: true
                      required:
                        - ttl
                      nullable: true
                      description: Reuse the result of an equal call. See kubectl explain workflowtemplate.spec.cache.
                    stream:
                      type: boolean
                      nullable: true
                      description: If true, the task gets lists item by item. See kubectl explain workflowtemplate.spec.stream.
                    binary:
                      type: boolean
                      nullable: true
                      description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflowtemplate.spec.binary.
                    over:
                      description: 'The items: a list of any JSON, or {$result: name} for the list that an earlier step returned. If neither `over` nor `range` is set, the items are the result of the previous step, which must be a list.'
                      x-kubernetes-preserve-unknown-fields: true
                    range:
                      description: Integers as items, like Python's range. Write {start, stop, step}, or one number as `stop`. By default, `start` is 0 and `step` is 1.
                      x-kubernetes-preserve-unknown-fields: true
                    unpack:
                      description: Celery's starmap. If true, every item is a list, and its entries are the arguments.
                      type: boolean
                      nullable: true
                    chunk:
                      description: The number of items in one message. One worker runs them one after the other. Needs map.task, and cannot be combined with map.args or map.kwargs.
                      x-kubernetes-preserve-unknown-fields: true
                    batch:
                      description: The maximum items per call. The task gets them as one list, and must return a list with one result for each. The map joins these lists. Needs map.task, and cannot be combined with map.chunk or map.unpack.
                      x-kubernetes-preserve-unknown-fields: true
                    maxParallel:
                      description: The maximum number of members in progress. A member is an item, a chunk or a batch. The others wait in order, and no pod starts for them. The default is no limit.
                      x-kubernetes-preserve-unknown-fields: true
                    maxFailures:
                      description: How many items, chunks or batches may fail. Write a count, or a percentage like 2%. Failed ones return null. If more fail, no further tasks are sent, running ones are stopped, and the map fails with TooManyFailures. If unset, all run, and one failure fails the map. To count items instead of whole chunks or batches, write "100 items" or "2% of items".
                      x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
                        kwargs:
                          x-kubernetes-preserve-unknown-fields: true
                        immutable:
                          type: boolean
                          nullable: true
                        queue:
                          x-kubernetes-preserve-unknown-fields: true
                        priority:
                          x-kubernetes-preserve-unknown-fields: true
                        countdown:
                          x-kubernetes-preserve-unknown-fields: true
                        eta:
                          x-kubernetes-preserve-unknown-fields: true
                        expires:
                          x-kubernetes-preserve-unknown-fields: true
                        retry:
                          type: object
                          properties:
                            maxRetries:
                              x-kubernetes-preserve-unknown-fields: true
                            backoff:
                              x-kubernetes-preserve-unknown-fields: true
                            maxBackoff:
                              x-kubernetes-preserve-unknown-fields: true
                            jitter:
                              x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            escalateTo:
                              x-kubernetes-preserve-unknown-fields: true
                            onLost:
                              type: string
                              enum:
                                - Retry
                                - Fail
                          nullable: true
                        timeLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        softTimeLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        waitLimit:
                          x-kubernetes-preserve-unknown-fields: true
                        cache:
                          type: object
                          properties:
                            ttl:
                              x-kubernetes-preserve-unknown-fields: true
                            version:
                              x-kubernetes-preserve-unknown-fields: true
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
                          x-kubernetes-preserve-unknown-fields: true
                        groups:
                          x-kubernetes-preserve-unknown-fields: true
                        verifiedOnly:
                          x-kubernetes-preserve-unknown-fields: true
                        keepSignal:
                          x-kubernetes-preserve-unknown-fields: true
                        maxFailures:
                          x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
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
                              maxFailures:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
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
                              maxFailures:
                                x-kubernetes-preserve-unknown-fields: true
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
                              x-kubernetes-preserve-unknown-fields: true
                            pause:
                              x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              kwargs:
                                x-kubernetes-preserve-unknown-fields: true
                              immutable:
                                type: boolean
                                nullable: true
                              queue:
                                x-kubernetes-preserve-unknown-fields: true
                              priority:
                                x-kubernetes-preserve-unknown-fields: true
                              countdown:
                                x-kubernetes-preserve-unknown-fields: true
                              eta:
                                x-kubernetes-preserve-unknown-fields: true
                              expires:
                                x-kubernetes-preserve-unknown-fields: true
                              retry:
                                type: object
                                x-kubernetes-preserve-unknown-fields: true
                                nullable: true
                              timeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              softTimeLimit:
                                x-kubernetes-preserve-unknown-fields: true
                              waitLimit:
                                x-kubernetes-preserve-unknown-fields: true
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
                                x-kubernetes-preserve-unknown-fields: true
                              keepSignal:
                                x-kubernetes-preserve-unknown-fields: true
                              maxFailures:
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
                                    x-kubernetes-preserve-unknown-fields: true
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
                                    x-kubernetes-preserve-unknown-fields: true
                                  kwargs:
                                    x-kubernetes-preserve-unknown-fields: true
                                  immutable:
                                    type: boolean
                                    nullable: true
                                  queue:
                                    x-kubernetes-preserve-unknown-fields: true
                                  priority:
                                    x-kubernetes-preserve-unknown-fields: true
                                  countdown:
                                    x-kubernetes-preserve-unknown-fields: true
                                  eta:
                                    x-kubernetes-preserve-unknown-fields: true
                                  expires:
                                    x-kubernetes-preserve-unknown-fields: true
                                  retry:
                                    type: object
                                    x-kubernetes-preserve-unknown-fields: true
                                    nullable: true
                                  timeLimit:
                                    x-kubernetes-preserve-unknown-fields: true
                                  softTimeLimit:
                                    x-kubernetes-preserve-unknown-fields: true
                                  waitLimit:
                                    x-kubernetes-preserve-unknown-fields: true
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
                                    x-kubernetes-preserve-unknown-fields: true
                                  keepSignal:
                                    x-kubernetes-preserve-unknown-fields: true
                                  maxFailures:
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
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                kwargs:
                                  x-kubernetes-preserve-unknown-fields: true
                                immutable:
                                  type: boolean
                                  nullable: true
                                queue:
                                  x-kubernetes-preserve-unknown-fields: true
                                priority:
                                  x-kubernetes-preserve-unknown-fields: true
                                countdown:
                                  x-kubernetes-preserve-unknown-fields: true
                                eta:
                                  x-kubernetes-preserve-unknown-fields: true
                                expires:
                                  x-kubernetes-preserve-unknown-fields: true
                                retry:
                                  type: object
                                  x-kubernetes-preserve-unknown-fields: true
                                  nullable: true
                                timeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                softTimeLimit:
                                  x-kubernetes-preserve-unknown-fields: true
                                waitLimit:
                                  x-kubernetes-preserve-unknown-fields: true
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
                                  x-kubernetes-preserve-unknown-fields: true
                                keepSignal:
                                  x-kubernetes-preserve-unknown-fields: true
                                maxFailures:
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
                                - required:
                                    - repeat
                                - required:
                                    - wait
                                - required:
                                    - template
                            maxFailures:
                              x-kubernetes-preserve-unknown-fields: true
                          required:
                            - header
                            - body
                          nullable: true
                        map:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: Runs a task or an element for every item of a list. See kubectl explain workflowtemplate.spec.map.
                      x-kubernetes-validations:
                        - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) + (has(self.template) ? 1 : 0) == 1'
                          message: give exactly one of task, chain, group, chord, map, repeat, wait, template
                      nullable: true
                      description: An element to run for every item, such as a chain or another map. It gets the item as its input. Set either this or map.task. For its fields see kubectl explain workflowtemplate.spec.chain.
                  x-kubernetes-validations:
                    - rule: '(has(self.task) ? 1 : 0) + (has(self.each) ? 1 : 0) == 1'
                      message: give exactly one of task, each
                  nullable: true
                defaultQueue:
                  description: The TaskQueue for tasks that name no queue and match no route. It must be in this namespace. If unset, the TaskQueue named `default` is used.
                  x-kubernetes-preserve-unknown-fields: true
                deadline:
                  description: The longest time from the start of the run to its end, such as 2h. A wait for a release counts too. After it, all unfinished tasks are cancelled, and the run fails with DeadlineExceeded. Can be changed after creation.
                  x-kubernetes-preserve-unknown-fields: true
                ttlAfterFinished:
                  description: How long the Workflow is kept after it has ended. If unset, it is never deleted. Can be changed after creation.
                  x-kubernetes-preserve-unknown-fields: true
                maxParallel:
                  description: The maximum number of tasks of this run that are queued or running at once. The default is no limit.
                  x-kubernetes-preserve-unknown-fields: true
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
                      x-kubernetes-preserve-unknown-fields: true
                    maxRunning:
                      description: This run starts only while fewer than this number of runs hold a permit. The default is 1.
                      x-kubernetes-preserve-unknown-fields: true
                    overlap:
                      description: 'What this run does if no permit is free. Wait, the default: it waits. Skip: it ends as Skipped. Replace: it cancels the oldest runs before it, and starts when they have ended.'
                      x-kubernetes-preserve-unknown-fields: true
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
                  x-kubernetes-preserve-unknown-fields: true
                showResult:
                  description: Whether status shows a small final result, the reports of running tasks, and error messages. If false, it shows only the type of an error. The default is true, but the result of a run that an app sent is sealed unless this is set.
                  x-kubernetes-preserve-unknown-fields: true
                errbackException:
                  description: What an errback in a Celery pool gets as `exc`. With Original, it gets the failed task's own exception and traceback. With ChordError, the default, it gets a ChordError that wraps the exception, and no traceback.
                  type: string
                  enum:
                    - ChordError
                    - Original
              description: 'The spec of a Workflow, and its parameters. Each run replaces the placeholder {$parameter: name} with the value of that parameter. A placeholder is allowed inside `args`, `kwargs` and `map.over`, and as the value of options such as `queue`, `timeLimit` and `maxParallel`. These fields have no type in the schema, so that they accept it. The API server validates only the first two levels of nested elements. The operator validates the rest, and reports mistakes in the template''s Ready condition.'
              x-kubernetes-validations:
                - rule: '(has(self.task) ? 1 : 0) + (has(self.chain) ? 1 : 0) + (has(self.group) ? 1 : 0) + (has(self.chord) ? 1 : 0) + (has(self.map) ? 1 : 0) + (has(self.repeat) ? 1 : 0) + (has(self.wait) ? 1 : 0) == 1'
                  message: give exactly one of task, chain, group, chord, map, repeat, wait
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                conditions:
                  description: Ready is True if Workflows can be created from the template.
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
                parameters:
                  description: The names of the parameters, for the PARAMETERS column. Those with a default are in brackets.
                  type: string
                  maxLength: 4224
              description: The result of validating the template.
              default:
                observedGeneration: 0
{{- end }}
