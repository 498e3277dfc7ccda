{{- if .Values.crds.install }}
# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: cronworkflows.arpeggio.dev
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  {{- if .Values.crds.keep }}
  annotations:
    helm.sh/resource-policy: keep
  {{- end }}
spec:
  group: arpeggio.dev
  names:
    kind: CronWorkflow
    listKind: CronWorkflowList
    plural: cronworkflows
    singular: cronworkflow
    shortNames:
      - acwf
    categories:
      - arpeggio
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Schedule
          type: string
          jsonPath: .status.schedule
          description: The cron expressions or the interval.
        - name: State
          type: string
          jsonPath: .status.state
          description: The reason of the condition Ready.
        - name: Next-Run
          type: string
          jsonPath: .status.nextRun
          description: When the next run is due.
        - name: Last-Run
          type: date
          jsonPath: .status.lastRun.time
          description: Time since the latest run was scheduled.
        - name: Last-Outcome
          type: string
          jsonPath: .status.lastOutcome.state
          description: The outcome of the latest finished run.
        - name: Running
          type: integer
          jsonPath: .status.running
          description: Runs that have not ended.
        - name: Skipped
          type: integer
          jsonPath: .status.skipped
          description: The number of scheduled runs that were skipped.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
        - name: Time-Zone
          type: string
          jsonPath: .spec.timeZone
          description: The time zone of the cron expressions.
          priority: 1
        - name: Backfill
          type: string
          jsonPath: .status.backfill.state
          description: The state of the backfill.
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
          description: A CronWorkflow starts Workflows periodically, on a cron schedule or at a fixed interval.
          required:
            - spec
          x-kubernetes-validations:
            - rule: self.metadata.name.size() <= 63
              message: the name of a CronWorkflow must be at most 63 characters, because it is used as a label value on its Workflows
          properties:
            apiVersion:
              type: string
              maxLength: 253
              description: 'The version of the schema of this object: arpeggio.dev/v1alpha1.'
            kind:
              type: string
              maxLength: 63
              description: 'The kind of this object: CronWorkflow.'
            metadata:
              type: object
            spec:
              type: object
              properties:
                cron:
                  description: When runs start, as cron expressions such as ["0 3 * * *"]. The five fields are minute, hour, day of the month, month and weekday. Shorthands such as @daily work, too. A time that matches several expressions runs once.
                  minItems: 1
                  maxItems: 32
                  type: array
                  items:
                    type: string
                    minLength: 1
                    maxLength: 400
                  nullable: true
                every:
                  description: The time between two runs, in whole seconds, such as 30s or 6h. Intervals are counted from 1970-01-01T00:00:00Z, so restarts do not shift them.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                offset:
                  description: 'Shifts the start times of a schedule that uses the field `every`. With every: 1h and offset: 5m, runs begin five minutes past each hour of UTC.'
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                timeZone:
                  description: The time zone of the cron expressions, such as Europe/Berlin. The default is UTC.
                  type: string
                  minLength: 1
                  maxLength: 64
                  nullable: true
                days:
                  description: 'Required if a cron expression restricts both the day of the month and the weekday. Both: a day must match both, as in Celery. Either: one is enough, as in cron.'
                  type: string
                  enum:
                    - Both
                    - Either
                clockChanges:
                  description: 'How cron expressions handle daylight saving time changes. Once: a repeated time runs at its first occurrence, and a skipped time when the gap ends. Follow: a time runs as often as the clocks show it. The default is Follow if the minute or hour begins with *, and otherwise Once.'
                  type: string
                  enum:
                    - Once
                    - Follow
                jitter:
                  description: Delays each run by less than this duration, such as 5m, to spread the load of many schedules. The delay always ends before the next scheduled time.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                overlap:
                  description: 'What happens when a run is due and an earlier one has not ended. Allow, the default: both run. Skip: the new one is skipped. Wait: it begins when the earlier one has ended. Replace: the earlier one is cancelled first.'
                  type: string
                  enum:
                    - Allow
                    - Skip
                    - Wait
                    - Replace
                missed:
                  description: 'Which missed runs are started late, for example after the operator was down. Latest, the default: only the latest. All: the latest 100, in order. None: no run that is more than a minute late.'
                  type: string
                  enum:
                    - Latest
                    - All
                    - None
                startingDeadline:
                  description: A run that cannot begin within this time after it was due is skipped. The default is no limit.
                  type: string
                  maxLength: 32
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                  nullable: true
                suspend:
                  description: If true, no run begins, and a backfill pauses. Running Workflows continue. Runs that come due are skipped, and not started later.
                  type: boolean
                  nullable: true
                history:
                  description: How many ended Workflows of this schedule are kept. Older ones are deleted.
                  type: object
                  properties:
                    succeeded:
                      description: How many Workflows that succeeded are kept. The default is 3.
                      type: integer
                      minimum: 0
                      maximum: 1000
                      format: int64
                      nullable: true
                    failed:
                      description: How many Workflows that ended in any other way are kept. The default is 3.
                      type: integer
                      minimum: 0
                      maximum: 1000
                      format: int64
                      nullable: true
                  nullable: true
                backfill:
                  description: Starts one run for each scheduled time in a past time range, in order, alongside the regular runs. Times that have run before run again. Changing backfill.from or backfill.to starts a new backfill.
                  type: object
                  properties:
                    from:
                      type: string
                      maxLength: 64
                      description: 'The start of the time range, inclusive. Example: 2027-01-01T00:00:00Z.'
                      x-kubernetes-validations:
                        - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                          message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                    to:
                      type: string
                      maxLength: 64
                      description: The end of the time range, inclusive. Future times are left to the regular schedule.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d{1,9})?(Z|[+-]\d\d:\d\d)$")
                          message: must be a timestamp like 2027-01-31T08:00:00Z or 2027-01-31T09:00:00+01:00
                    maxRunning:
                      description: How many runs of the backfill may run at once. The default is 1.
                      type: integer
                      minimum: 1
                      maximum: 100
                      format: int64
                      nullable: true
                  required:
                    - from
                    - to
                  nullable: true
                workflowLabels:
                  description: Labels for each Workflow of this schedule.
                  type: object
                  additionalProperties:
                    type: string
                    maxLength: 63
                  nullable: true
                workflow:
                  type: object
                  description: 'The spec of each Workflow: its tasks, or a template with parameters. In it, the value {$schedule: time} is replaced by the scheduled time of the run, {$schedule: previousTime} by that of the previous run that was neither skipped nor replaced, and {$schedule: lastSuccessTime} by that of the last run that succeeded. The operator checks the spec and reports mistakes in the condition Ready.'
                  x-kubernetes-preserve-unknown-fields: true
                  properties:
                    task:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The name of a single task. See kubectl explain workflows.spec.task.
                    args:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'Positional arguments: any JSON. See kubectl explain workflows.spec.args.'
                    kwargs:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'Keyword arguments: any JSON. See kubectl explain workflows.spec.kwargs.'
                    immutable:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Celery's .si(). See kubectl explain workflows.spec.immutable.
                    queue:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The TaskQueue for the task. See kubectl explain workflows.spec.queue.
                    priority:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: From 0 to 9, where 9 is the most urgent. See kubectl explain workflows.spec.priority.
                    countdown:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: A delay, such as 90s. See kubectl explain workflows.spec.countdown.
                    eta:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The earliest time to run the task. See kubectl explain workflows.spec.eta.
                    expires:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The latest time the task may start. See kubectl explain workflows.spec.expires.
                    retry:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Runs the task or element again if it fails. See kubectl explain workflows.spec.retry.
                    timeLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Celery's time_limit. See kubectl explain workflows.spec.timeLimit.
                    softTimeLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Celery's soft_time_limit. See kubectl explain workflows.spec.softTimeLimit.
                    waitLimit:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The longest wait for a worker. See kubectl explain workflows.spec.waitLimit.
                    cache:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Reuse the result of an equal call. See kubectl explain workflows.spec.cache.
                    stream:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, the task gets lists item by item. See kubectl explain workflows.spec.stream.
                    binary:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, bytes and typed arrays in the result are stored as raw bytes, not JSON. See kubectl explain workflows.spec.binary.
                    wait:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The name of a signal to wait for. See kubectl explain workflows.spec.wait.
                    type:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'With wait: the type of the value. See kubectl explain workflows.spec.type.'
                    enum:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'With wait: the allowed values. See kubectl explain workflows.spec.enum.'
                    groups:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'With wait: who may signal. See kubectl explain workflows.spec.groups.'
                    verifiedOnly:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'With wait: refuse unverified senders. See kubectl explain workflows.spec.verifiedOnly.'
                    keepSignal:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'With wait: retries keep an unused signal. See kubectl explain workflows.spec.keepSignal.'
                    maxFailures:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: How many group elements may fail. See kubectl explain workflows.spec.maxFailures.
                    link:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Callbacks, as Celery link. See kubectl explain workflows.spec.link.
                    linkError:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Errbacks, as Celery link_error. See kubectl explain workflows.spec.linkError.
                    repeat:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Runs an element again until a condition is true. See kubectl explain workflows.spec.repeat.
                    finally:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Tasks that run once at the very end, whatever the outcome. See kubectl explain workflows.spec.finally.
                    chain:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Elements that run one after the other. See kubectl explain workflows.spec.chain.
                    group:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Elements that run in parallel. See kubectl explain workflows.spec.group.
                    chord:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: A group followed by a body. See kubectl explain workflows.spec.chord.
                    map:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Runs a task or an element for every item of a list. See kubectl explain workflows.spec.map.
                    defaultQueue:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The TaskQueue for tasks that name no queue and match no route. See kubectl explain workflows.spec.defaultQueue.
                    deadline:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The longest time from the start of the run to its end, such as 2h. See kubectl explain workflows.spec.deadline.
                    ttlAfterFinished:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: How long the Workflow is kept after it has ended. See kubectl explain workflows.spec.ttlAfterFinished.
                    suspend:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, no more tasks are sent. See kubectl explain workflows.spec.suspend.
                    cancel:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, waiting tasks are withdrawn and running tasks are asked to stop. See kubectl explain workflows.spec.cancel.
                    cancelHandlers:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, `cancel` also ends and skips the tasks in `link`, `linkError` and `finally`. See kubectl explain workflows.spec.cancelHandlers.
                    retryFailed:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Increase this number after the run has ended to run its failed, lost and cancelled tasks again. See kubectl explain workflows.spec.retryFailed.
                    retryItems:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, increasing retryFailed also reruns map items whose failure was tolerated, and then all steps after them. See kubectl explain workflows.spec.retryItems.
                    retrySetup:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, increasing retryFailed restarts an unfinished element from its first step if its own `finally` has run. See kubectl explain workflows.spec.retrySetup.
                    maxParallel:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The maximum number of tasks of this run that are queued or running at once. See kubectl explain workflows.spec.maxParallel.
                    limit:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Limits how many runs with the same name and key are in progress in this namespace. See kubectl explain workflows.spec.limit.
                    waitForRelease:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Whether the run waits while its pools' pods are replaced. See kubectl explain workflows.spec.waitForRelease.
                    noCache:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: If true, tasks that set `cache` run even if the cache has their results. See kubectl explain workflows.spec.noCache.
                    showResult:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: Whether status shows a small final result, the reports of running tasks, and error messages. See kubectl explain workflows.spec.showResult.
                    errbackException:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: What an errback in a Celery pool gets as `exc`. See kubectl explain workflows.spec.errbackException.
                    celeryCanvas:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The canvas that a Celery client sent, which the operator encrypts. See kubectl explain workflows.spec.celeryCanvas.
                    template:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: 'Instead of a task, chain, group, chord or map: the WorkflowTemplate to run, and values for its parameters. See kubectl explain workflows.spec.template.'
                      type: object
                      properties:
                        name:
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: The WorkflowTemplate. See kubectl explain workflows.spec.template.name.
                        parameters:
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: 'A value for each parameter, such as {rows: 240}. See kubectl explain workflows.spec.template.parameters.'
                        resolved:
                          x-kubernetes-preserve-unknown-fields: true
                          nullable: true
                          description: Set by the operator when it copies the template into spec, before the run begins. See kubectl explain workflows.spec.template.resolved.
                    expanded:
                      x-kubernetes-preserve-unknown-fields: true
                      nullable: true
                      description: The steps with a copy of each template that they use. See kubectl explain workflows.spec.expanded.
              required:
                - workflow
              x-kubernetes-validations:
                - rule: has(self.cron) != has(self.every)
                  message: 'give exactly one of cron and every, such as cron: ["0 3 * * *"] or every: 10m'
                - rule: '!has(self.offset) || has(self.every)'
                  message: offset is valid only with the field every; with cron, set the minute in the cron expression
                - rule: has(self.cron) || !(has(self.timeZone) || has(self.days) || has(self.clockChanges))
                  message: timeZone, days and clockChanges are valid only with cron; the field every is a fixed interval, which offset can shift
                - rule: '!has(self.missed) || self.missed != ''All'' || !has(self.overlap) || self.overlap in [''Allow'', ''Wait'']'
                  message: 'missed: All needs overlap: Allow or Wait, because late runs would skip or cancel each other'
              description: The schedule, and the Workflow to start.
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                conditions:
                  description: The condition Ready is True if the schedule can start runs. No runs start while spec.suspend is true.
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
                  description: The reason of the condition Ready, repeated for the STATE column.
                  type: string
                  maxLength: 64
                schedule:
                  description: The cron expressions or the interval, for the SCHEDULE column.
                  type: string
                  maxLength: 128
                nextRun:
                  description: When the next run is due, with its jitter, in the time zone of the schedule. Absent while suspended.
                  type: string
                  maxLength: 64
                  format: date-time
                timeZoneEdition:
                  description: 'With spec.timeZone: the version of the time zone database used to compute the times, such as 2026c.'
                  type: string
                  maxLength: 64
                lastRun:
                  description: The latest run. Runs of a backfill do not count.
                  type: object
                  properties:
                    time:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The time for which the run was scheduled, without jitter.
                    workflow:
                      type: string
                      maxLength: 253
                      description: The name of the run's Workflow.
                    previousTime:
                      description: 'The run''s value of {$schedule: previousTime}.'
                      type: string
                      maxLength: 64
                      format: date-time
                    lastSuccessTime:
                      description: 'The run''s value of {$schedule: lastSuccessTime}.'
                      type: string
                      maxLength: 64
                      format: date-time
                  required:
                    - time
                    - workflow
                lastOutcome:
                  description: The latest run that has ended. Runs of a backfill do not count.
                  type: object
                  properties:
                    time:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The time for which the run was scheduled, without jitter.
                    workflow:
                      type: string
                      maxLength: 253
                      description: The name of the run's Workflow.
                    state:
                      type: string
                      maxLength: 64
                      description: The state of the run's Workflow, or Deleted if it was deleted before the operator saw it end.
                  required:
                    - time
                    - workflow
                    - state
                lastSuccess:
                  description: The scheduled time of the latest run that succeeded. Runs of a backfill do not count.
                  type: string
                  maxLength: 64
                  format: date-time
                failing:
                  description: The runs since the latest success, if all of them failed. Runs of a backfill do not count.
                  type: object
                  properties:
                    runs:
                      type: integer
                      minimum: 0
                      description: How many runs in a row have ended without success.
                      format: int64
                    workflow:
                      type: string
                      maxLength: 253
                      description: The name of the run's Workflow.
                    message:
                      type: string
                      maxLength: 600
                      description: How the latest failed run ended.
                  required:
                    - runs
                    - workflow
                    - message
                behind:
                  description: The unfinished run that causes later runs to be skipped or delayed.
                  type: object
                  properties:
                    workflow:
                      type: string
                      maxLength: 253
                      description: The name of the run's Workflow.
                    skipped:
                      type: integer
                      minimum: 0
                      description: How many later runs were skipped because this run has not ended.
                      format: int64
                  required:
                    - workflow
                    - skipped
                running:
                  description: How many runs have not ended.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                active:
                  description: The runs that have not ended. A Workflow of the schedule begins only when it is listed here.
                  maxItems: 200
                  type: array
                  items:
                    type: object
                    properties:
                      time:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: The time for which the run was scheduled, without jitter.
                      workflow:
                        type: string
                        maxLength: 253
                        description: The name of the run's Workflow.
                      uid:
                        type: string
                        maxLength: 36
                        description: The UID of the run's Workflow.
                      backfill:
                        description: 'For a run that spec.backfill started: the metadata.generation of the CronWorkflow that requested the backfill.'
                        type: integer
                        minimum: 0
                        format: int64
                    required:
                      - time
                      - workflow
                      - uid
                    description: A run.
                waiting:
                  description: The earliest run that is due and cannot begin.
                  type: object
                  properties:
                    time:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The time for which the run was scheduled, without jitter.
                    reason:
                      type: string
                      maxLength: 64
                      description: 'Why the run cannot begin. Overlap: an earlier run has not ended. TemplateNotReady: the WorkflowTemplate cannot be used. Refused: the API server refused the Workflow. TooManyRunning: 100 earlier runs have not ended.'
                  required:
                    - time
                    - reason
                started:
                  description: How many runs the schedule has started, without those of backfills.
                  type: integer
                  minimum: 0
                  format: int64
                skipped:
                  description: How many scheduled runs were skipped.
                  type: integer
                  minimum: 0
                  format: int64
                skips:
                  description: The skipped runs, by reason.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      reason:
                        type: string
                        maxLength: 64
                        description: Why these runs were skipped, such as Overlap or Missed.
                      count:
                        type: integer
                        minimum: 0
                        description: How many runs were skipped for this reason.
                        format: int64
                      lastTime:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: The scheduled time of the latest skipped run.
                      skippedAt:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the operator skipped that run.
                    required:
                      - reason
                      - count
                      - lastTime
                      - skippedAt
                    description: The runs that were skipped for one reason.
                backfill:
                  description: The progress of spec.backfill.
                  type: object
                  properties:
                    state:
                      type: string
                      maxLength: 64
                      description: 'The state of the backfill: Running, Done or Restored. Restored means that the backfill was restored from a backup and does not run again.'
                    generation:
                      type: integer
                      minimum: 0
                      description: The metadata.generation that requested the backfill. The names of its Workflows end with this number.
                      format: int64
                    from:
                      type: string
                      maxLength: 64
                      description: The start of the time range, as in spec.backfill.from.
                    to:
                      type: string
                      maxLength: 64
                      description: The end of the time range, as in spec.backfill.to.
                    through:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: 'The time up to which the backfill starts runs: spec.backfill.to, or the time at which the regular schedule takes over.'
                    cursor:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The backfill has started runs for all scheduled times up to this one.
                    started:
                      type: integer
                      minimum: 0
                      description: How many runs the backfill has started.
                      format: int64
                    failed:
                      type: integer
                      minimum: 0
                      description: How many runs of the backfill did not succeed.
                      format: int64
                  required:
                    - state
                    - generation
                    - from
                    - to
                    - through
                    - cursor
                    - started
                    - failed
                cursor:
                  description: All runs scheduled up to this time have been started or skipped.
                  type: string
                  maxLength: 64
                  format: date-time
                timing:
                  description: A copy of the latest valid values of spec.cron, spec.every and the related fields. The operator compares it with spec to detect that the schedule was edited.
                  type: object
                  properties:
                    cron:
                      description: When runs start, as cron expressions such as ["0 3 * * *"]. The five fields are minute, hour, day of the month, month and weekday. Shorthands such as @daily work, too. A time that matches several expressions runs once.
                      minItems: 1
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 400
                    every:
                      description: The time between two runs, in whole seconds, such as 30s or 6h. Intervals are counted from 1970-01-01T00:00:00Z, so restarts do not shift them.
                      type: string
                      maxLength: 32
                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                    offset:
                      description: 'Shifts the start times of a schedule that uses the field `every`. With every: 1h and offset: 5m, runs begin five minutes past each hour of UTC.'
                      type: string
                      maxLength: 32
                      pattern: ^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$
                    timeZone:
                      description: The time zone of the cron expressions, such as Europe/Berlin. The default is UTC.
                      type: string
                      minLength: 1
                      maxLength: 64
                    days:
                      description: 'Required if a cron expression restricts both the day of the month and the weekday. Both: a day must match both, as in Celery. Either: one is enough, as in cron.'
                      type: string
                      enum:
                        - Both
                        - Either
                    clockChanges:
                      description: 'How cron expressions handle daylight saving time changes. Once: a repeated time runs at its first occurrence, and a skipped time when the gap ends. Follow: a time runs as often as the clocks show it. The default is Follow if the minute or hour begins with *, and otherwise Once.'
                      type: string
                      enum:
                        - Once
                        - Follow
              description: What the schedule has done, and what it does next.
              default:
                observedGeneration: 0
{{- end }}
