# Made by npm run generate from core/resources; do not edit.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: workerpools.arpeggio.dev
  # So that the chart may be installed after this file, as arpeggio in arpeggio-system.
  labels:
    app.kubernetes.io/managed-by: Helm
  annotations:
    meta.helm.sh/release-name: arpeggio
    meta.helm.sh/release-namespace: arpeggio-system
spec:
  group: arpeggio.dev
  names:
    kind: WorkerPool
    listKind: WorkerPoolList
    plural: workerpools
    singular: workerpool
    shortNames:
      - wp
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
        - name: Desired
          type: integer
          jsonPath: .status.lastDecision.replicas
          description: The number of pods in the latest scaling decision.
        - name: Ready
          type: integer
          jsonPath: .status.readyReplicas
          description: Pods whose worker has started.
        - name: Busy
          type: integer
          jsonPath: .status.slots.busy
          description: Worker slots that are running a task. A slot runs one task at a time.
        - name: Free
          type: integer
          jsonPath: .status.slots.free
          description: 'Idle worker slots: how many more tasks the pods could run now.'
        - name: Why
          type: string
          jsonPath: .status.why
          description: Why the pool is missing pods, what is wrong with its Celery beat pod, or else the reason for the latest scaling decision.
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
          description: Time since it was created.
        - name: Queues
          type: string
          jsonPath: .spec.queues
          description: The TaskQueues it serves.
          priority: 1
        - name: Min
          type: integer
          jsonPath: .spec.autoscaling.minReplicas
          description: The minimum number of pods.
          priority: 1
        - name: Max
          type: integer
          jsonPath: .spec.autoscaling.maxReplicas
          description: The maximum number of pods.
          priority: 1
        - name: Image
          type: string
          jsonPath: .spec.image
          description: The image of the workers.
          priority: 1
        - name: Follows
          type: string
          jsonPath: .spec.workloadRef.name
          description: The Deployment from which the pool takes its pod.
          priority: 1
        - name: Message
          type: string
          jsonPath: .status.conditions[?(@.type=="Ready")].message
          description: The message of the condition Ready.
          priority: 1
      subresources:
        status: {}
        scale:
          specReplicasPath: .spec.replicas
          statusReplicasPath: .status.replicas
          labelSelectorPath: .status.selector
      schema:
        openAPIV3Schema:
          type: object
          description: A WorkerPool runs identical worker pods for one or more TaskQueues. It selects their nodes, and can scale them with the load.
          required:
            - spec
          x-kubernetes-validations:
            - rule: self.metadata.name.size() <= 63
              message: the name of a WorkerPool must be at most 63 characters, because it is used as a label value on its pods
            - rule: '!has(self.spec.workloadRef) || self.spec.workloadRef.name != self.metadata.name'
              message: 'spec.workloadRef.name must differ from the pool''s name, because the pool creates a Deployment of its own name: give the pool another name'
          properties:
            apiVersion:
              type: string
              maxLength: 253
              description: 'The version of the schema of this object: arpeggio.dev/v1alpha1.'
            kind:
              type: string
              maxLength: 63
              description: 'The kind of this object: WorkerPool.'
            metadata:
              type: object
            spec:
              type: object
              properties:
                queues:
                  minItems: 1
                  maxItems: 64
                  type: array
                  items:
                    type: string
                    minLength: 1
                    maxLength: 253
                    pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  x-kubernetes-list-type: set
                  description: TaskQueues of this namespace whose tasks these workers run. All must use the same connection.
                runtime:
                  default: TypeScript
                  description: The kind of worker. TypeScript is the Arpeggio worker image with task modules in TypeScript or JavaScript. Celery is your own image with an unmodified Celery app in Python.
                  type: string
                  enum:
                    - TypeScript
                    - Celery
                celery:
                  description: The Celery app and the settings of its worker. Only with runtime Celery, which requires it unless workloadRef is set.
                  type: object
                  properties:
                    app:
                      description: The Celery app in the image, as passed to celery -A, such as proj or proj.celery:app. It is imported from the working directory of the image. With workloadRef, leave it out to run the container's own command.
                      type: string
                      minLength: 1
                      maxLength: 255
                      x-kubernetes-validations:
                        - rule: self.matches('^[^ /-][^ /]*$') && !self.endsWith('.py')
                          message: is not a valid Celery app; use the same value as for celery -A, such as proj or proj.celery:app
                      nullable: true
                    pool:
                      default: prefork
                      description: How the worker runs tasks in parallel, as in celery worker --pool. prefork uses processes, threads uses threads, and solo runs one task at a time. gevent and eventlet use greenlets, and must be installed in the image. asyncio runs async def tasks on one event loop and other tasks in threads, and needs greenlet in the image. Without app, the command of the container decides.
                      type: string
                      enum:
                        - prefork
                        - threads
                        - gevent
                        - eventlet
                        - solo
                        - asyncio
                    command:
                      description: The command that starts the Python in which Celery is installed, such as [/app/.venv/bin/python] or [poetry, run, python]. The default is python.
                      minItems: 1
                      maxItems: 16
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 1024
                      nullable: true
                    keep:
                      description: 'Settings of the app and its image that the operator must not override. ResultBackend: the app keeps its result_backend even if that is a Redis, and CELERY_RESULT_BACKEND is not set for it. Entrypoint: the image''s ENTRYPOINT runs once, with the worker''s command as its arguments. Home: HOME keeps its value from the image instead of becoming /tmp; Poetry and pip --user need this.'
                      maxItems: 3
                      type: array
                      items:
                        type: string
                        enum:
                          - ResultBackend
                          - Entrypoint
                          - Home
                      nullable: true
                    resultBackend:
                      description: Where tasks store their results. Auto, the default, keeps a result_backend of the app that is not Redis, such as django-db; tasks of Workflows then also store theirs in the Redis of the connection Secret. Redis uses only that Redis, for pods that cannot reach the app's store.
                      type: string
                      enum:
                        - Auto
                        - Redis
                    canvasQueue:
                      description: If set, the chains, groups and chords that this pool's tasks start are sent to this queue, so that Arpeggio runs them. The queue must be a TaskQueue that sets spec.canvases; give its name in the broker, such as workflows. The workers add the arpeggio_celery integration to the app themselves; the image does not need that package.
                      type: string
                      minLength: 1
                      maxLength: 255
                      nullable: true
                    beat:
                      description: 'Runs the app''s celery beat in a separate pod, which has no GPU and keeps running when the pool scales to zero. Each due entry is sent once, even across rollouts and killed pods. Write beat: {} for the defaults. Without app, that pod runs the container''s own command without its worker.'
                      type: object
                      properties:
                        scheduler:
                          description: The scheduler, as passed to celery beat -S. Use django for django-celery-beat. The default is beat_scheduler of the app.
                          type: string
                          minLength: 1
                          maxLength: 255
                          pattern: ^[A-Za-z_][\w.:-]*$
                          nullable: true
                        resources:
                          description: CPU and memory of the beat pod. By default it requests 10m and 64Mi, and has the same limits as the workers.
                          type: object
                          properties:
                            requests:
                              description: 'The resources reserved for the container on its node, such as cpu: 500m and memory: 1Gi.'
                              type: object
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              maxProperties: 32
                              nullable: true
                            limits:
                              description: The maximum resources that the container may use.
                              type: object
                              additionalProperties:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              maxProperties: 32
                              nullable: true
                          x-kubernetes-validations:
                            - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''cpu'' in self.requests && ''cpu'' in self.limits && (type(self.requests[''cpu'']) == int ? quantity(''0'').add(int(self.requests[''cpu''])) : quantity(self.requests[''cpu''])).isGreaterThan((type(self.limits[''cpu'']) == int ? quantity(''0'').add(int(self.limits[''cpu''])) : quantity(self.limits[''cpu'']))))'
                              message: requests.cpu must not be greater than limits.cpu
                              optionalOldSelf: true
                            - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''memory'' in self.requests && ''memory'' in self.limits && (type(self.requests[''memory'']) == int ? quantity(''0'').add(int(self.requests[''memory''])) : quantity(self.requests[''memory''])).isGreaterThan((type(self.limits[''memory'']) == int ? quantity(''0'').add(int(self.limits[''memory''])) : quantity(self.limits[''memory'']))))'
                              message: requests.memory must not be greater than limits.memory
                              optionalOldSelf: true
                            - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''ephemeral-storage'' in self.requests && ''ephemeral-storage'' in self.limits && (type(self.requests[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.requests[''ephemeral-storage''])) : quantity(self.requests[''ephemeral-storage''])).isGreaterThan((type(self.limits[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.limits[''ephemeral-storage''])) : quantity(self.limits[''ephemeral-storage'']))))'
                              message: requests.ephemeral-storage must not be greater than limits.ephemeral-storage
                              optionalOldSelf: true
                          nullable: true
                        livenessProbe:
                          description: A liveness probe for the beat container. The default is none.
                          type: object
                          properties:
                            exec:
                              description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                              type: object
                              properties:
                                command:
                                  minItems: 1
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 32768
                                  description: The program and its arguments.
                              required:
                                - command
                              nullable: true
                            httpGet:
                              description: A request that must succeed.
                              type: object
                              properties:
                                path:
                                  description: The path of the request.
                                  type: string
                                  maxLength: 1024
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  x-kubernetes-validations:
                                    - rule: type(self) == string || (self >= 1 && self <= 65535)
                                      message: 'is not a valid port: use a number from 1 to 65535'
                                  description: The number of the port, or its name in the container's ports.
                                scheme:
                                  description: HTTP or HTTPS. The default is HTTP.
                                  type: string
                                  enum:
                                    - HTTP
                                    - HTTPS
                                httpHeaders:
                                  description: Headers of the request.
                                  maxItems: 16
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 255
                                        description: The name of the header.
                                      value:
                                        type: string
                                        maxLength: 4096
                                        description: The value of the header.
                                    required:
                                      - name
                                      - value
                                  nullable: true
                              required:
                                - port
                              nullable: true
                            tcpSocket:
                              description: A port that must be open.
                              type: object
                              properties:
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  x-kubernetes-validations:
                                    - rule: type(self) == string || (self >= 1 && self <= 65535)
                                      message: 'is not a valid port: use a number from 1 to 65535'
                                  description: The number of the port, or its name in the container's ports.
                              required:
                                - port
                              nullable: true
                            grpc:
                              description: A gRPC health check that must succeed.
                              type: object
                              properties:
                                port:
                                  type: integer
                                  minimum: 1
                                  maximum: 65535
                                  description: The number of the port.
                                  format: int64
                                service:
                                  description: The name of the gRPC service to check.
                                  type: string
                                  maxLength: 255
                                  nullable: true
                              required:
                                - port
                              nullable: true
                            initialDelaySeconds:
                              description: The time from the start of the container to the first probe.
                              type: integer
                              minimum: 0
                              maximum: 604800
                              format: int64
                              nullable: true
                            periodSeconds:
                              description: The time between probes. The default is 10.
                              type: integer
                              minimum: 1
                              maximum: 604800
                              format: int64
                              nullable: true
                            timeoutSeconds:
                              description: The timeout of a probe. The default is 1.
                              type: integer
                              minimum: 1
                              maximum: 604800
                              format: int64
                              nullable: true
                            failureThreshold:
                              description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                              type: integer
                              minimum: 1
                              maximum: 2147483647
                              format: int64
                              nullable: true
                            successThreshold:
                              description: Consecutive successes required. Only 1 is allowed.
                              type: integer
                              minimum: 1
                              maximum: 1
                              format: int64
                              nullable: true
                          x-kubernetes-validations:
                            - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                              message: give exactly one of exec, httpGet, tcpSocket and grpc
                          nullable: true
                        readinessProbe:
                          description: A readiness probe for the beat container. The default is none.
                          type: object
                          properties:
                            exec:
                              description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                              type: object
                              properties:
                                command:
                                  minItems: 1
                                  maxItems: 64
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 32768
                                  description: The program and its arguments.
                              required:
                                - command
                              nullable: true
                            httpGet:
                              description: A request that must succeed.
                              type: object
                              properties:
                                path:
                                  description: The path of the request.
                                  type: string
                                  maxLength: 1024
                                  nullable: true
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  x-kubernetes-validations:
                                    - rule: type(self) == string || (self >= 1 && self <= 65535)
                                      message: 'is not a valid port: use a number from 1 to 65535'
                                  description: The number of the port, or its name in the container's ports.
                                scheme:
                                  description: HTTP or HTTPS. The default is HTTP.
                                  type: string
                                  enum:
                                    - HTTP
                                    - HTTPS
                                httpHeaders:
                                  description: Headers of the request.
                                  maxItems: 16
                                  type: array
                                  items:
                                    type: object
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 255
                                        description: The name of the header.
                                      value:
                                        type: string
                                        maxLength: 4096
                                        description: The value of the header.
                                    required:
                                      - name
                                      - value
                                  nullable: true
                              required:
                                - port
                              nullable: true
                            tcpSocket:
                              description: A port that must be open.
                              type: object
                              properties:
                                port:
                                  anyOf:
                                    - type: integer
                                    - type: string
                                  x-kubernetes-int-or-string: true
                                  x-kubernetes-validations:
                                    - rule: type(self) == string || (self >= 1 && self <= 65535)
                                      message: 'is not a valid port: use a number from 1 to 65535'
                                  description: The number of the port, or its name in the container's ports.
                              required:
                                - port
                              nullable: true
                            grpc:
                              description: A gRPC health check that must succeed.
                              type: object
                              properties:
                                port:
                                  type: integer
                                  minimum: 1
                                  maximum: 65535
                                  description: The number of the port.
                                  format: int64
                                service:
                                  description: The name of the gRPC service to check.
                                  type: string
                                  maxLength: 255
                                  nullable: true
                              required:
                                - port
                              nullable: true
                            initialDelaySeconds:
                              description: The time from the start of the container to the first probe.
                              type: integer
                              minimum: 0
                              maximum: 604800
                              format: int64
                              nullable: true
                            periodSeconds:
                              description: The time between probes. The default is 10.
                              type: integer
                              minimum: 1
                              maximum: 604800
                              format: int64
                              nullable: true
                            timeoutSeconds:
                              description: The timeout of a probe. The default is 1.
                              type: integer
                              minimum: 1
                              maximum: 604800
                              format: int64
                              nullable: true
                            failureThreshold:
                              description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                              type: integer
                              minimum: 1
                              maximum: 2147483647
                              format: int64
                              nullable: true
                            successThreshold:
                              description: Consecutive successes required. Only 1 is allowed.
                              type: integer
                              minimum: 1
                              maximum: 1
                              format: int64
                              nullable: true
                          x-kubernetes-validations:
                            - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                              message: give exactly one of exec, httpGet, tcpSocket and grpc
                          nullable: true
                        nodeSelector:
                          description: The node selector of the beat pod. The default is the workers' selector, unless they use devices such as GPUs.
                          type: object
                          additionalProperties:
                            type: string
                            maxLength: 63
                          maxProperties: 64
                          nullable: true
                        tolerations:
                          description: The tolerations of the beat pod. The default is the workers' tolerations, unless they use devices such as GPUs.
                          maxItems: 32
                          type: array
                          items:
                            type: object
                            properties:
                              key:
                                description: 'The key of the taint. To match every taint, leave it out and set operator: Exists.'
                                type: string
                                minLength: 1
                                maxLength: 317
                                nullable: true
                              operator:
                                description: Equal, the default, matches a taint with this key and value. Exists matches any value.
                                type: string
                                enum:
                                  - Exists
                                  - Equal
                              value:
                                description: The value of the taint; only with Equal.
                                type: string
                                maxLength: 63
                                nullable: true
                              effect:
                                description: The effect of the taint. The default is every effect.
                                type: string
                                enum:
                                  - NoSchedule
                                  - PreferNoSchedule
                                  - NoExecute
                              tolerationSeconds:
                                description: How many seconds a NoExecute taint is tolerated. The default is for ever.
                                type: integer
                                format: int64
                                nullable: true
                          x-kubernetes-validations:
                            - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || self.all(t, has(t.operator) && t.operator == ''Exists'' ? !has(t.value) || t.value == '''' : has(t.key))'
                              message: a toleration with operator Exists takes no value, and any other needs a key
                              optionalOldSelf: true
                            - rule: (oldSelf.hasValue() && oldSelf.value() == self) || self.all(t, !has(t.tolerationSeconds) || (has(t.effect) && t.effect == 'NoExecute'))
                              message: 'tolerationSeconds needs effect: NoExecute'
                              optionalOldSelf: true
                          nullable: true
                      nullable: true
                    remoteControl:
                      description: Who obeys Celery's remote control. With Pod, the default, a command reaches only the pods that run. With Pool, a broadcast rate_limit, time_limit, cancel_consumer or add_consumer also holds for later pods, until it is undone, the Deployment is restarted, or a field of the spec other than replicas changes. At most 200 commands hold. While such a pool is scaled to zero and could start a pod, it answers ping, active, reserved, active_queues and stats as celery@POOL.asleep, if they are JSON.
                      type: string
                      enum:
                        - Pod
                        - Pool
                    failOnStartupError:
                      description: If true, an exception in a startup hook, such as a receiver of worker_process_init, fails the pod and stops a rollout. The pod is then ready only once all its processes have loaded. By default the worker takes tasks anyway, as in Celery, and status.startup shows the exception.
                      type: boolean
                      nullable: true
                    allowChildProcesses:
                      description: 'If true, tasks under prefork may start processes with multiprocessing, as PyTorch''s DataLoader does. These end when the task''s process ends. The default is false, as in Celery: with true, joblib''s n_jobs=-1 starts a process for each core.'
                      type: boolean
                      nullable: true
                    consumeBroadcasts:
                      description: If true, the default, every running pod also consumes the Broadcast queues in the app's task_queues. A broadcast starts no pod, and is not repeated if its pod dies.
                      type: boolean
                      nullable: true
                    resultsWithoutBackend:
                      description: What happens to the results of plain tasks while the app's settings name no result backend. Store, the default, keeps them in Redis until result_expires, for clients that get their backend from CELERY_RESULT_BACKEND. Discard stores none, as in Celery. Steps of runs and members of chords always store theirs.
                      type: string
                      enum:
                        - Store
                        - Discard
                    maxTasksPerChild:
                      description: Replaces a worker process after this many tasks, to limit leaks. Only with prefork.
                      type: integer
                      minimum: 1
                      maximum: 2147483647
                      format: int64
                      nullable: true
                    maxMemoryPerChild:
                      description: Replaces a worker process that uses more memory than this, such as 500Mi. The process finishes its task first. Only with prefork.
                      type: string
                      maxLength: 20
                      x-kubernetes-validations:
                        - rule: self.matches('^[1-9][0-9]*(Ki|Mi|Gi)$')
                          message: is not a valid size; write 500Mi or 2Gi. Celery's own option is in KiB, so 12000 in Celery is 12000Ki here
                      nullable: true
                    args:
                      description: More options of celery worker, such as [--loglevel=INFO, -O, fair].
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 1024
                      x-kubernetes-validations:
                        - rule: self.all(each, !each.matches('^(--(app)(=.*)?|-[A].*)$'))
                          message: 'leave out --app, -A: set celery.app'
                        - rule: self.all(each, !each.matches('^(--(broker|result-backend)(=.*)?|-[b].*)$'))
                          message: 'leave out --broker, --result-backend, -b: the queues'' connection Secret sets the broker and the result backend'
                        - rule: self.all(each, !each.matches('^(--(queues|exclude-queues)(=.*)?|-[QX].*)$'))
                          message: 'leave out --queues, --exclude-queues, -Q, -X: list the queues in spec.queues'
                        - rule: self.all(each, !each.matches('^(--(concurrency|autoscale)(=.*)?|-[c].*)$'))
                          message: 'leave out --concurrency, --autoscale, -c: set spec.concurrency, and spec.autoscaling for more pods'
                        - rule: self.all(each, !each.matches('^(--(pool)(=.*)?|-[P].*)$'))
                          message: 'leave out --pool, -P: set celery.pool'
                        - rule: self.all(each, !each.matches('^(--(prefetch-multiplier)(=.*)?)$'))
                          message: 'leave out --prefetch-multiplier: set spec.prefetch'
                        - rule: self.all(each, !each.matches('^(--(max-tasks-per-child)(=.*)?)$'))
                          message: 'leave out --max-tasks-per-child: set celery.maxTasksPerChild'
                        - rule: self.all(each, !each.matches('^(--(max-memory-per-child)(=.*)?)$'))
                          message: 'leave out --max-memory-per-child: set celery.maxMemoryPerChild'
                        - rule: self.all(each, !each.matches('^(--(hostname)(=.*)?|-[n].*)$'))
                          message: 'leave out --hostname, -n: each worker is named after its pod'
                        - rule: self.all(each, !each.matches('^(--(detach|pidfile)(=.*)?|-[D].*)$'))
                          message: 'leave out --detach, --pidfile, -D: Kubernetes manages the process'
                        - rule: self.all(each, !each.matches('^(--(beat)(=.*)?|-[B].*)$'))
                          message: 'leave out --beat, -B: every pod would send the schedule again; set celery.beat'
                        - rule: self.all(each, !each.matches('^(--(purge|discard)(=.*)?)$'))
                          message: 'leave out --purge, --discard: every new pod would delete the waiting tasks'
                      nullable: true
                  x-kubernetes-validations:
                    - rule: self.pool == 'prefork' || !(has(self.maxTasksPerChild) || has(self.maxMemoryPerChild))
                      message: 'maxTasksPerChild and maxMemoryPerChild need pool: prefork, because the other pool types have no child processes to replace'
                    - rule: '!(has(self.resultBackend) && self.resultBackend == ''Redis'' && has(self.keep) && ''ResultBackend'' in self.keep)'
                      message: 'resultBackend: Redis contradicts ResultBackend in keep; remove one of them'
                    - rule: has(self.app) || !(has(self.args) || has(self.command) || has(self.maxTasksPerChild) || has(self.maxMemoryPerChild) || self.pool == 'asyncio')
                      message: 'args, command, maxTasksPerChild, maxMemoryPerChild and pool: asyncio need app; without it the container''s own command starts the worker, so give the options there'
                    - rule: has(self.app) || !has(self.beat) || !has(self.beat.scheduler)
                      message: beat.scheduler needs app; without it the container's own command starts the beat, so give -S there
                  nullable: true
                workloadRef:
                  description: 'A Deployment from which the pool takes its pod. The pool rolls out whenever that pod template changes, and never writes to the Deployment: keep it at 0 replicas. spec.celery.app replaces its command. Pod fields of the pool win: env, envFrom, volumes, volumeMounts, podLabels, podAnnotations and securityContext are merged with the Deployment''s, and the others replace them. Needs runtime Celery, and the right to update the Deployment.'
                  type: object
                  properties:
                    apiVersion:
                      description: Always apps/v1.
                      type: string
                      enum:
                        - apps/v1
                    kind:
                      description: The default is Deployment. A StatefulSet is followed in the same way, but the pods get no stable names, and spec.volumes must replace each of its volumeClaimTemplates by name.
                      type: string
                      enum:
                        - Deployment
                        - StatefulSet
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      description: The name of the Deployment, in the namespace of the pool.
                    container:
                      description: The container of the worker. The default is the only one, or the only one that runs celery worker.
                      type: string
                      minLength: 1
                      maxLength: 63
                      nullable: true
                  required:
                    - name
                  nullable: true
                image:
                  description: 'The image of the workers. With runtime TypeScript, build it FROM the Arpeggio worker image, with the task modules in /app/tasks. The default is workerImage of the Helm chart, which works only if you set it to an image with your tasks: the plain worker image has none. With runtime Celery, use any image in which Celery and your Celery app are installed.'
                  type: string
                  minLength: 1
                  maxLength: 500
                  pattern: ^\S+$
                  nullable: true
                imagePullPolicy:
                  description: 'When nodes pull the image. The default is that of Kubernetes: Always for the tag latest, otherwise IfNotPresent.'
                  type: string
                  enum:
                    - Always
                    - IfNotPresent
                    - Never
                imagePullSecrets:
                  description: Secrets in this namespace that nodes use to pull the image.
                  maxItems: 16
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        description: Name of a Secret with registry credentials in this namespace.
                    required:
                      - name
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  nullable: true
                accelerator:
                  description: Devices each pod gets, such as GPUs. Pods with an accelerator are replaced one at a time, because devices are scarce.
                  type: object
                  properties:
                    resource:
                      default: nvidia.com/gpu
                      description: The extended resource that the device plugin offers on nodes.
                      type: string
                      minLength: 3
                      maxLength: 317
                      pattern: ^[a-z0-9.-]+\/[A-Za-z0-9_.-]+$
                    count:
                      default: 1
                      description: How many devices, such as GPUs, each pod gets.
                      type: integer
                      minimum: 1
                      maximum: 64
                      format: int64
                    perTask:
                      description: 'How many devices each task sees, if a pod has several. Each process of a Celery worker gets its own devices, in CUDA_VISIBLE_DEVICES or ROCR_VISIBLE_DEVICES. By default, every task sees all devices. Needs celery.pool: prefork, and spec.concurrency x perTask must equal accelerator.count.'
                      type: integer
                      minimum: 1
                      maximum: 64
                      format: int64
                      nullable: true
                    container:
                      description: The sidecar that gets the devices instead of the worker, such as a model server. It also gets the shared memory and resourceClaims, and counts as one of neededSidecars. The worker cannot check or measure these devices.
                      type: string
                      minLength: 1
                      maxLength: 63
                      nullable: true
                    check:
                      description: What happens if the GPUs of a pod do not work. Workers check NVIDIA GPUs before their first task, and every few seconds afterwards. For other devices only the health that the device plugin reports is known. Report, the default, shows the result in the condition GpusUsable. With Require, such a pod also takes no tasks, and a release whose pods fail the check counts as failed. Skip turns off the check and the measurement, as for simulated GPUs.
                      type: string
                      enum:
                        - Report
                        - Require
                        - Skip
                    claim:
                      description: The entry of resourceClaims that provides the devices, by dynamic resource allocation. The pod then has no limit for accelerator.resource, which only names the vendor. Set count to the number of devices in the claim.
                      type: string
                      minLength: 1
                      maxLength: 63
                      nullable: true
                    products:
                      description: The device models that the pods may use, as values of the node label that names the model. Unless productLabel is set, that label is nvidia.com/gpu.product, nvidia.com/mig-1g.5gb.product, amd.com/gpu.product-name or gpu.intel.com/product. For other vendors it is <resource>.product. The default is any model.
                      minItems: 1
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 63
                      x-kubernetes-list-type: set
                      nullable: true
                    productLabel:
                      description: The node label whose value must be one of accelerator.products, instead of the vendor's own label. A node autoscaler starts a node only for a label that it recognizes, such as karpenter.k8s.aws/instance-gpu-name or cloud.google.com/gke-accelerator.
                      type: string
                      minLength: 1
                      maxLength: 317
                      nullable: true
                  nullable: true
                resources:
                  description: CPU, memory and other resources of each worker pod.
                  type: object
                  properties:
                    requests:
                      description: 'The resources reserved for the container on its node, such as cpu: 500m and memory: 1Gi.'
                      type: object
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      maxProperties: 32
                      nullable: true
                    limits:
                      description: The maximum resources that the container may use.
                      type: object
                      additionalProperties:
                        anyOf:
                          - type: integer
                          - type: string
                        x-kubernetes-int-or-string: true
                        pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      maxProperties: 32
                      nullable: true
                  x-kubernetes-validations:
                    - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''cpu'' in self.requests && ''cpu'' in self.limits && (type(self.requests[''cpu'']) == int ? quantity(''0'').add(int(self.requests[''cpu''])) : quantity(self.requests[''cpu''])).isGreaterThan((type(self.limits[''cpu'']) == int ? quantity(''0'').add(int(self.limits[''cpu''])) : quantity(self.limits[''cpu'']))))'
                      message: requests.cpu must not be greater than limits.cpu
                      optionalOldSelf: true
                    - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''memory'' in self.requests && ''memory'' in self.limits && (type(self.requests[''memory'']) == int ? quantity(''0'').add(int(self.requests[''memory''])) : quantity(self.requests[''memory''])).isGreaterThan((type(self.limits[''memory'']) == int ? quantity(''0'').add(int(self.limits[''memory''])) : quantity(self.limits[''memory'']))))'
                      message: requests.memory must not be greater than limits.memory
                      optionalOldSelf: true
                    - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''ephemeral-storage'' in self.requests && ''ephemeral-storage'' in self.limits && (type(self.requests[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.requests[''ephemeral-storage''])) : quantity(self.requests[''ephemeral-storage''])).isGreaterThan((type(self.limits[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.limits[''ephemeral-storage''])) : quantity(self.limits[''ephemeral-storage'']))))'
                      message: requests.ephemeral-storage must not be greater than limits.ephemeral-storage
                      optionalOldSelf: true
                  nullable: true
                nodeSelector:
                  description: Labels that a node must carry to run these workers.
                  type: object
                  additionalProperties:
                    type: string
                    maxLength: 63
                  maxProperties: 64
                  nullable: true
                tolerations:
                  description: The node taints that these workers tolerate.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      key:
                        description: 'The key of the taint. To match every taint, leave it out and set operator: Exists.'
                        type: string
                        minLength: 1
                        maxLength: 317
                        nullable: true
                      operator:
                        description: Equal, the default, matches a taint with this key and value. Exists matches any value.
                        type: string
                        enum:
                          - Exists
                          - Equal
                      value:
                        description: The value of the taint; only with Equal.
                        type: string
                        maxLength: 63
                        nullable: true
                      effect:
                        description: The effect of the taint. The default is every effect.
                        type: string
                        enum:
                          - NoSchedule
                          - PreferNoSchedule
                          - NoExecute
                      tolerationSeconds:
                        description: How many seconds a NoExecute taint is tolerated. The default is for ever.
                        type: integer
                        format: int64
                        nullable: true
                  x-kubernetes-validations:
                    - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || self.all(t, has(t.operator) && t.operator == ''Exists'' ? !has(t.value) || t.value == '''' : has(t.key))'
                      message: a toleration with operator Exists takes no value, and any other needs a key
                      optionalOldSelf: true
                    - rule: (oldSelf.hasValue() && oldSelf.value() == self) || self.all(t, !has(t.tolerationSeconds) || (has(t.effect) && t.effect == 'NoExecute'))
                      message: 'tolerationSeconds needs effect: NoExecute'
                      optionalOldSelf: true
                  nullable: true
                affinity:
                  description: Rules for choosing nodes, as in a pod.
                  type: object
                  properties:
                    nodeAffinity:
                      description: The nodes on which the pods may run.
                      type: object
                      properties:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          description: The nodes that may be used. accelerator.products narrows them further.
                          type: object
                          properties:
                            nodeSelectorTerms:
                              minItems: 1
                              maxItems: 16
                              type: array
                              items:
                                type: object
                                properties:
                                  matchExpressions:
                                    description: Conditions on labels, which must all hold.
                                    maxItems: 32
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 317
                                          description: The label key.
                                        operator:
                                          type: string
                                          enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          description: How the label is compared with the list in `values`.
                                        values:
                                          description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                          maxItems: 256
                                          type: array
                                          items:
                                            type: string
                                            maxLength: 63
                                          nullable: true
                                      required:
                                        - key
                                        - operator
                                    nullable: true
                              description: A node must match one of these.
                          required:
                            - nodeSelectorTerms
                          nullable: true
                        preferredDuringSchedulingIgnoredDuringExecution:
                          description: The nodes that the scheduler prefers.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              weight:
                                type: integer
                                minimum: 1
                                maximum: 100
                                description: The weight of this preference, from 1 to 100.
                                format: int64
                              preference:
                                type: object
                                properties:
                                  matchExpressions:
                                    description: Conditions on labels, which must all hold.
                                    maxItems: 32
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 317
                                          description: The label key.
                                        operator:
                                          type: string
                                          enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                            - Gt
                                            - Lt
                                          description: How the label is compared with the list in `values`.
                                        values:
                                          description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                          maxItems: 256
                                          type: array
                                          items:
                                            type: string
                                            maxLength: 63
                                          nullable: true
                                      required:
                                        - key
                                        - operator
                                    nullable: true
                                description: The preferred nodes.
                            required:
                              - weight
                              - preference
                          nullable: true
                      nullable: true
                    podAffinity:
                      description: Schedules the pods near other pods of this namespace.
                      type: object
                      properties:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          description: Rules that must all hold.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              labelSelector:
                                type: object
                                properties:
                                  matchLabels:
                                    description: Labels that the pods have.
                                    type: object
                                    additionalProperties:
                                      type: string
                                      maxLength: 63
                                    maxProperties: 32
                                    nullable: true
                                  matchExpressions:
                                    description: Conditions on labels, which must all hold.
                                    maxItems: 32
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 317
                                          description: The label key.
                                        operator:
                                          type: string
                                          enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          description: How the label is compared with the list in `values`.
                                        values:
                                          description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                          maxItems: 256
                                          type: array
                                          items:
                                            type: string
                                            maxLength: 63
                                          nullable: true
                                      required:
                                        - key
                                        - operator
                                    nullable: true
                                description: Selects the other pods. Pods of a pool have the label arpeggio.dev/pool with its name.
                              topologyKey:
                                type: string
                                minLength: 1
                                maxLength: 317
                                description: The node label that defines the topology domains, such as topology.kubernetes.io/zone.
                            required:
                              - labelSelector
                              - topologyKey
                          nullable: true
                        preferredDuringSchedulingIgnoredDuringExecution:
                          description: Rules that the scheduler tries to satisfy.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              weight:
                                type: integer
                                minimum: 1
                                maximum: 100
                                description: The weight of this preference, from 1 to 100.
                                format: int64
                              podAffinityTerm:
                                type: object
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchLabels:
                                        description: Labels that the pods have.
                                        type: object
                                        additionalProperties:
                                          type: string
                                          maxLength: 63
                                        maxProperties: 32
                                        nullable: true
                                      matchExpressions:
                                        description: Conditions on labels, which must all hold.
                                        maxItems: 32
                                        type: array
                                        items:
                                          type: object
                                          properties:
                                            key:
                                              type: string
                                              minLength: 1
                                              maxLength: 317
                                              description: The label key.
                                            operator:
                                              type: string
                                              enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              description: How the label is compared with the list in `values`.
                                            values:
                                              description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                              maxItems: 256
                                              type: array
                                              items:
                                                type: string
                                                maxLength: 63
                                              nullable: true
                                          required:
                                            - key
                                            - operator
                                        nullable: true
                                    description: Selects the other pods. Pods of a pool have the label arpeggio.dev/pool with its name.
                                  topologyKey:
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                    description: The node label that defines the topology domains, such as topology.kubernetes.io/zone.
                                required:
                                  - labelSelector
                                  - topologyKey
                                description: The pods that this preference refers to, and their topology domain.
                            required:
                              - weight
                              - podAffinityTerm
                          nullable: true
                      nullable: true
                    podAntiAffinity:
                      description: Schedules the pods away from other pods of this namespace.
                      type: object
                      properties:
                        requiredDuringSchedulingIgnoredDuringExecution:
                          description: Rules that must all hold.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              labelSelector:
                                type: object
                                properties:
                                  matchLabels:
                                    description: Labels that the pods have.
                                    type: object
                                    additionalProperties:
                                      type: string
                                      maxLength: 63
                                    maxProperties: 32
                                    nullable: true
                                  matchExpressions:
                                    description: Conditions on labels, which must all hold.
                                    maxItems: 32
                                    type: array
                                    items:
                                      type: object
                                      properties:
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 317
                                          description: The label key.
                                        operator:
                                          type: string
                                          enum:
                                            - In
                                            - NotIn
                                            - Exists
                                            - DoesNotExist
                                          description: How the label is compared with the list in `values`.
                                        values:
                                          description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                          maxItems: 256
                                          type: array
                                          items:
                                            type: string
                                            maxLength: 63
                                          nullable: true
                                      required:
                                        - key
                                        - operator
                                    nullable: true
                                description: Selects the other pods. Pods of a pool have the label arpeggio.dev/pool with its name.
                              topologyKey:
                                type: string
                                minLength: 1
                                maxLength: 317
                                description: The node label that defines the topology domains, such as topology.kubernetes.io/zone.
                            required:
                              - labelSelector
                              - topologyKey
                          nullable: true
                        preferredDuringSchedulingIgnoredDuringExecution:
                          description: Rules that the scheduler tries to satisfy.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              weight:
                                type: integer
                                minimum: 1
                                maximum: 100
                                description: The weight of this preference, from 1 to 100.
                                format: int64
                              podAffinityTerm:
                                type: object
                                properties:
                                  labelSelector:
                                    type: object
                                    properties:
                                      matchLabels:
                                        description: Labels that the pods have.
                                        type: object
                                        additionalProperties:
                                          type: string
                                          maxLength: 63
                                        maxProperties: 32
                                        nullable: true
                                      matchExpressions:
                                        description: Conditions on labels, which must all hold.
                                        maxItems: 32
                                        type: array
                                        items:
                                          type: object
                                          properties:
                                            key:
                                              type: string
                                              minLength: 1
                                              maxLength: 317
                                              description: The label key.
                                            operator:
                                              type: string
                                              enum:
                                                - In
                                                - NotIn
                                                - Exists
                                                - DoesNotExist
                                              description: How the label is compared with the list in `values`.
                                            values:
                                              description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                              maxItems: 256
                                              type: array
                                              items:
                                                type: string
                                                maxLength: 63
                                              nullable: true
                                          required:
                                            - key
                                            - operator
                                        nullable: true
                                    description: Selects the other pods. Pods of a pool have the label arpeggio.dev/pool with its name.
                                  topologyKey:
                                    type: string
                                    minLength: 1
                                    maxLength: 317
                                    description: The node label that defines the topology domains, such as topology.kubernetes.io/zone.
                                required:
                                  - labelSelector
                                  - topologyKey
                                description: The pods that this preference refers to, and their topology domain.
                            required:
                              - weight
                              - podAffinityTerm
                          nullable: true
                      nullable: true
                  nullable: true
                topologySpreadConstraints:
                  description: How the pods spread over zones or nodes.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      maxSkew:
                        type: integer
                        minimum: 1
                        description: The maximum difference in pod count between two topology domains.
                        format: int64
                      topologyKey:
                        type: string
                        minLength: 1
                        maxLength: 317
                        description: The node label that defines the topology domains, such as topology.kubernetes.io/zone.
                      whenUnsatisfiable:
                        type: string
                        enum:
                          - DoNotSchedule
                          - ScheduleAnyway
                        description: Whether a pod stays pending or is scheduled anyway if maxSkew cannot be met.
                      minDomains:
                        description: The minimum number of topology domains to spread over.
                        type: integer
                        minimum: 1
                        format: int64
                        nullable: true
                      labelSelector:
                        description: The pods to count. The default is those of this pool.
                        type: object
                        properties:
                          matchLabels:
                            description: Labels that the pods have.
                            type: object
                            additionalProperties:
                              type: string
                              maxLength: 63
                            maxProperties: 32
                            nullable: true
                          matchExpressions:
                            description: Conditions on labels, which must all hold.
                            maxItems: 32
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 317
                                  description: The label key.
                                operator:
                                  type: string
                                  enum:
                                    - In
                                    - NotIn
                                    - Exists
                                    - DoesNotExist
                                  description: How the label is compared with the list in `values`.
                                values:
                                  description: The label values to compare with. Leave this out for the operators Exists and DoesNotExist.
                                  maxItems: 256
                                  type: array
                                  items:
                                    type: string
                                    maxLength: 63
                                  nullable: true
                              required:
                                - key
                                - operator
                            nullable: true
                        nullable: true
                    required:
                      - maxSkew
                      - topologyKey
                      - whenUnsatisfiable
                  nullable: true
                resourceClaims:
                  description: Devices that the worker gets by Kubernetes dynamic resource allocation. To have its GPUs checked and measured, name a claim in accelerator.claim.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        description: Name of the claim in the pod.
                      resourceClaimTemplateName:
                        description: A ResourceClaimTemplate in this namespace, from which each pod gets its own claim.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                      resourceClaimName:
                        description: A ResourceClaim in this namespace that all pods share. Set either this or resourceClaimTemplateName.
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                        nullable: true
                    required:
                      - name
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  nullable: true
                schedulerName:
                  description: The scheduler of the pods. The default is that of Kubernetes.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                hostAliases:
                  description: Entries for the pods' /etc/hosts. The operator does not use them to find the servers of a connection.
                  maxItems: 64
                  type: array
                  items:
                    type: object
                    properties:
                      ip:
                        type: string
                        minLength: 1
                        maxLength: 253
                        description: An IP address.
                      hostnames:
                        maxItems: 32
                        type: array
                        items:
                          type: string
                          minLength: 1
                          maxLength: 253
                        description: The names of this address.
                    required:
                      - ip
                      - hostnames
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - ip
                  nullable: true
                dnsPolicy:
                  description: 'The pods'' name servers: the cluster''s (ClusterFirst, the default), the node''s, or those of dnsConfig.'
                  type: string
                  enum:
                    - ClusterFirst
                    - Default
                    - None
                dnsConfig:
                  description: Additions to the pods' /etc/resolv.conf.
                  type: object
                  properties:
                    nameservers:
                      description: The IP addresses of name servers.
                      maxItems: 3
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                      nullable: true
                    searches:
                      description: The domains in which short names are looked up.
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                      nullable: true
                    options:
                      description: Options of the resolver.
                      maxItems: 16
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                            description: The name of the option, such as ndots.
                          value:
                            description: The value of the option.
                            type: string
                            maxLength: 253
                            nullable: true
                        required:
                          - name
                      nullable: true
                  nullable: true
                enableServiceLinks:
                  description: Whether the pods get variables such as REDIS_SERVICE_HOST for each Service. The default is false.
                  type: boolean
                  nullable: true
                securityContext:
                  description: Security settings of all containers, including Celery beat. The user is set by spec.runAsUser.
                  type: object
                  properties:
                    runAsGroup:
                      description: The group ID. The default is 65532 with runtime TypeScript, and 0 with Celery.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                      nullable: true
                    fsGroup:
                      description: The group that owns the files in volumes. The default is 65532.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                      nullable: true
                    readOnlyRootFilesystem:
                      description: Whether the containers may write only to volumes, such as the worker's /tmp. The default is true for a TypeScript worker, and false for all other containers.
                      type: boolean
                      nullable: true
                    seccompProfile:
                      description: The seccomp profile of the pod. The default is that of the container runtime.
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                            - RuntimeDefault
                            - Localhost
                          description: The container runtime's profile, or one on the node.
                        localhostProfile:
                          description: The profile on the node.
                          type: string
                          minLength: 1
                          maxLength: 4095
                          nullable: true
                      required:
                        - type
                      x-kubernetes-validations:
                        - rule: (self.type == 'Localhost') == has(self.localhostProfile)
                          message: give localhostProfile with type Localhost, and only then
                      nullable: true
                    appArmorProfile:
                      description: The AppArmor profile of the pod. The default is that of the container runtime.
                      type: object
                      properties:
                        type:
                          type: string
                          enum:
                            - RuntimeDefault
                            - Localhost
                          description: The container runtime's profile, or one on the node.
                        localhostProfile:
                          description: The profile on the node.
                          type: string
                          minLength: 1
                          maxLength: 4095
                          nullable: true
                      required:
                        - type
                      x-kubernetes-validations:
                        - rule: (self.type == 'Localhost') == has(self.localhostProfile)
                          message: give localhostProfile with type Localhost, and only then
                      nullable: true
                  nullable: true
                shareProcessNamespace:
                  description: Whether the containers see each other's processes. The default is true, and Kubernetes then reaps orphaned processes. If false, the worker does. A TypeScript image then reaps them only if it has /bin/sh.
                  type: boolean
                  nullable: true
                automountServiceAccountToken:
                  description: Whether the pods get a token for the Kubernetes API. By default they do if serviceAccountName is set.
                  type: boolean
                  nullable: true
                workingDir:
                  description: The working directory. The default is the image's.
                  type: string
                  minLength: 1
                  maxLength: 1024
                  nullable: true
                podLabels:
                  description: Labels of the worker pods and of their Deployment, such as azure.workload.identity/use or kueue.x-k8s.io/queue-name. Each must be listed in allowedPodLabels of the Helm chart.
                  type: object
                  additionalProperties:
                    type: string
                    maxLength: 63
                  maxProperties: 32
                  nullable: true
                podAnnotations:
                  description: 'Annotations of the worker pods, such as prometheus.io/scrape: "true". Each but checksum/* must be listed in allowedPodAnnotations of the Helm chart.'
                  type: object
                  additionalProperties:
                    type: string
                    maxLength: 4096
                  maxProperties: 32
                  nullable: true
                serviceAccountName:
                  description: ServiceAccount of the worker pods. Without this field, they use the namespace's default ServiceAccount, and get its token only if they run a followed pod's own command.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                priorityClassName:
                  description: PriorityClass of the worker pods.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                runtimeClassName:
                  description: RuntimeClass of the worker pods, such as nvidia or gvisor.
                  type: string
                  minLength: 1
                  maxLength: 253
                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                  nullable: true
                runAsUser:
                  description: The user ID of the worker, never 0 (root). Set it for an image whose files only its own user may read. The default is 65532 with runtime TypeScript and 1000 with Celery. On OpenShift, the namespace assigns the default. With workloadRef, the user of that pod comes first.
                  type: integer
                  minimum: 1
                  maximum: 2147483647
                  x-kubernetes-validations:
                    - rule: self != 0
                      message: a pool cannot ask for root (0); only a pool with workloadRef and no celery.app keeps the root user of its pod. If the image has files that only root can access, end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", which works for Celery pools, or mount a volume at a folder that needs to be writable and contains no code
                  format: int64
                  nullable: true
                supplementalGroups:
                  description: Further group IDs of the pod's processes. AMD GPUs usually need the node's groups render and video.
                  maxItems: 16
                  type: array
                  items:
                    type: integer
                    minimum: 1
                    maximum: 2147483647
                    format: int64
                  nullable: true
                env:
                  description: Environment variables of the workers, in addition to those that the operator sets.
                  maxItems: 200
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 255
                        pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                        description: Name of the variable.
                      value:
                        description: The value of the variable. Set either this or valueFrom.
                        type: string
                        maxLength: 32768
                        nullable: true
                      valueFrom:
                        description: Where the value comes from. Cannot be combined with the field `value`.
                        type: object
                        properties:
                          secretKeyRef:
                            description: Takes the value from a Secret in this namespace.
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                description: Name of the Secret in this namespace.
                              key:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[-._a-zA-Z0-9]+$
                                description: Key within the Secret.
                              optional:
                                description: Whether the worker may start when the Secret or its key is missing.
                                type: boolean
                                nullable: true
                            required:
                              - name
                              - key
                            nullable: true
                          configMapKeyRef:
                            description: Takes the value from a ConfigMap in this namespace.
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                description: Name of the ConfigMap in this namespace.
                              key:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[-._a-zA-Z0-9]+$
                                description: Key within the ConfigMap.
                              optional:
                                description: Whether the worker may start when the ConfigMap or its key is missing.
                                type: boolean
                                nullable: true
                            required:
                              - name
                              - key
                            nullable: true
                          fieldRef:
                            description: Takes the value from the pod itself.
                            type: object
                            properties:
                              fieldPath:
                                type: string
                                minLength: 1
                                maxLength: 400
                                description: A field of the pod, such as status.hostIP, spec.nodeName or metadata.labels['team'].
                            required:
                              - fieldPath
                            nullable: true
                        x-kubernetes-validations:
                          - rule: '(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) == 1'
                            message: give exactly one of secretKeyRef, configMapKeyRef and fieldRef
                        nullable: true
                    required:
                      - name
                    x-kubernetes-validations:
                      - rule: '!(has(self.value) && has(self.valueFrom))'
                        message: give either value or valueFrom
                      - rule: '!self.name.startsWith(''ARPEGGIO_'')'
                        message: names that begin with ARPEGGIO_ are reserved for the operator
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  nullable: true
                envFrom:
                  description: ConfigMaps and Secrets whose keys become environment variables. A variable in spec.env overrides them.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      prefix:
                        description: A prefix for the name of each variable.
                        type: string
                        minLength: 1
                        maxLength: 255
                        nullable: true
                      configMapRef:
                        description: Every key of a ConfigMap becomes a variable.
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: Name of the ConfigMap in this namespace.
                          optional:
                            description: Whether the worker may start when the ConfigMap is missing.
                            type: boolean
                            nullable: true
                        required:
                          - name
                        nullable: true
                      secretRef:
                        description: Every key of a Secret becomes a variable.
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: Name of the Secret in this namespace.
                          optional:
                            description: Whether the worker may start when the Secret is missing.
                            type: boolean
                            nullable: true
                        required:
                          - name
                        nullable: true
                    x-kubernetes-validations:
                      - rule: has(self.configMapRef) != has(self.secretRef)
                        message: give exactly one of configMapRef and secretRef
                  nullable: true
                volumes:
                  description: The volumes of each worker pod and their mount paths, for models, data or configuration files.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]([-a-z0-9]*[a-z0-9])?$')
                            message: 'is not a valid volume name: use only lowercase letters, digits and -, with a letter or digit at both ends'
                          - rule: '!(self in [''tmp'', ''connection'']) && !self.startsWith(''arpeggio-'')'
                            message: is reserved for the operator's own volumes; choose another name
                        description: Name of the volume in the pod. The names tmp and connection, and the prefix arpeggio-, are reserved.
                      mountPath:
                        type: string
                        minLength: 2
                        maxLength: 255
                        x-kubernetes-validations:
                          - rule: self.matches('^(/[^/:]+)+$') && !self.matches('/[.][.]?(/|$)')
                            message: is not a valid mount path; use an absolute path, such as /models
                          - rule: '!self.matches(''^/(proc|sys|etc/arpeggio)(/|$)'')'
                            message: is reserved for the system or the operator; choose another path
                        description: The path at which the worker mounts the volume, such as /models. A volume at /tmp or /dev/shm replaces the default volume there. /proc, /sys and /etc/arpeggio are reserved.
                      subPath:
                        description: A folder or file within the volume, instead of the whole volume.
                        type: string
                        minLength: 1
                        maxLength: 255
                        nullable: true
                      readOnly:
                        description: Whether the volume is read-only. The default is false.
                        type: boolean
                        nullable: true
                      persistentVolumeClaim:
                        description: A PersistentVolumeClaim, such as one that holds models. If pods run on several nodes, its access mode must allow that.
                        type: object
                        properties:
                          claimName:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: Name of the claim in this namespace.
                        required:
                          - claimName
                        nullable: true
                      configMap:
                        description: The keys of a ConfigMap, as files.
                        type: object
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: Name of the ConfigMap in this namespace.
                          items:
                            description: The keys that become files. The default is all keys.
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  description: The key whose value becomes a file.
                                path:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  description: The name of the file below mountPath.
                                mode:
                                  description: File permissions, such as 0755. The default is 0644.
                                  type: integer
                                  minimum: 0
                                  maximum: 511
                                  format: int64
                                  nullable: true
                              required:
                                - key
                                - path
                            nullable: true
                          optional:
                            description: Whether the worker may start when the ConfigMap is missing.
                            type: boolean
                            nullable: true
                          defaultMode:
                            description: File permissions, such as 0755. The default is 0644.
                            type: integer
                            minimum: 0
                            maximum: 511
                            format: int64
                            nullable: true
                        required:
                          - name
                        nullable: true
                      secret:
                        description: The keys of a Secret, as files.
                        type: object
                        properties:
                          secretName:
                            type: string
                            minLength: 1
                            maxLength: 253
                            pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                            description: Name of the Secret in this namespace.
                          items:
                            description: The keys that become files. The default is all keys.
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  description: The key whose value becomes a file.
                                path:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  description: The name of the file below mountPath.
                                mode:
                                  description: File permissions, such as 0755. The default is 0644.
                                  type: integer
                                  minimum: 0
                                  maximum: 511
                                  format: int64
                                  nullable: true
                              required:
                                - key
                                - path
                            nullable: true
                          optional:
                            description: Whether the worker may start when the Secret is missing.
                            type: boolean
                            nullable: true
                          defaultMode:
                            description: File permissions, such as 0755. The default is 0644.
                            type: integer
                            minimum: 0
                            maximum: 511
                            format: int64
                            nullable: true
                        required:
                          - secretName
                        nullable: true
                      emptyDir:
                        description: An empty folder that lives as long as the pod; write {} for one on disk.
                        type: object
                        properties:
                          medium:
                            description: Set to Memory to keep the files in memory. The default is the node's disk.
                            type: string
                            enum:
                              - Memory
                          sizeLimit:
                            description: A size, such as 10Gi. The pod is evicted if the folder holds more.
                            anyOf:
                              - type: integer
                              - type: string
                            x-kubernetes-int-or-string: true
                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                        nullable: true
                      image:
                        description: The files of an image, read only. Only on clusters with the feature ImageVolume.
                        type: object
                        properties:
                          reference:
                            type: string
                            minLength: 1
                            maxLength: 500
                            description: The image, such as registry.example/models:3.
                          pullPolicy:
                            description: When nodes pull the image. The default is that of Kubernetes.
                            type: string
                            enum:
                              - Always
                              - IfNotPresent
                              - Never
                        required:
                          - reference
                        nullable: true
                      csi:
                        description: A volume that a CSI driver creates for each pod, such as one with secrets from a vault.
                        type: object
                        properties:
                          driver:
                            type: string
                            minLength: 1
                            maxLength: 63
                            description: The CSI driver, such as secrets-store.csi.k8s.io.
                          readOnly:
                            description: Whether the driver provides the volume read-only.
                            type: boolean
                            nullable: true
                          fsType:
                            description: The file system. The default is the driver's.
                            type: string
                            minLength: 1
                            maxLength: 63
                            nullable: true
                          volumeAttributes:
                            description: Settings of the driver, such as secretProviderClass.
                            type: object
                            additionalProperties:
                              type: string
                              maxLength: 4096
                            maxProperties: 32
                            nullable: true
                          nodePublishSecretRef:
                            description: Credentials for the driver.
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 253
                                pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                description: Name of the Secret in this namespace.
                            required:
                              - name
                            nullable: true
                        required:
                          - driver
                        nullable: true
                      projected:
                        description: Files from several sources in one folder.
                        type: object
                        properties:
                          defaultMode:
                            description: File permissions, such as 0755. The default is 0644.
                            type: integer
                            minimum: 0
                            maximum: 511
                            format: int64
                            nullable: true
                          sources:
                            minItems: 1
                            maxItems: 16
                            type: array
                            items:
                              type: object
                              properties:
                                configMap:
                                  description: The keys of a ConfigMap, as files.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the ConfigMap in this namespace.
                                    items:
                                      description: The keys that become files. The default is all keys.
                                      minItems: 1
                                      maxItems: 64
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                            minLength: 1
                                            maxLength: 253
                                            description: The key whose value becomes a file.
                                          path:
                                            type: string
                                            minLength: 1
                                            maxLength: 1024
                                            description: The name of the file below mountPath.
                                          mode:
                                            description: File permissions, such as 0755. The default is 0644.
                                            type: integer
                                            minimum: 0
                                            maximum: 511
                                            format: int64
                                            nullable: true
                                        required:
                                          - key
                                          - path
                                      nullable: true
                                    optional:
                                      description: Whether the worker may start when the ConfigMap is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                  nullable: true
                                secret:
                                  description: The keys of a Secret, as files.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the Secret in this namespace.
                                    items:
                                      description: The keys that become files. The default is all keys.
                                      minItems: 1
                                      maxItems: 64
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          key:
                                            type: string
                                            minLength: 1
                                            maxLength: 253
                                            description: The key whose value becomes a file.
                                          path:
                                            type: string
                                            minLength: 1
                                            maxLength: 1024
                                            description: The name of the file below mountPath.
                                          mode:
                                            description: File permissions, such as 0755. The default is 0644.
                                            type: integer
                                            minimum: 0
                                            maximum: 511
                                            format: int64
                                            nullable: true
                                        required:
                                          - key
                                          - path
                                      nullable: true
                                    optional:
                                      description: Whether the worker may start when the Secret is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                  nullable: true
                                downwardAPI:
                                  description: Fields of the pod, such as its labels, as files.
                                  type: object
                                  properties:
                                    items:
                                      minItems: 1
                                      maxItems: 64
                                      type: array
                                      items:
                                        type: object
                                        properties:
                                          path:
                                            type: string
                                            minLength: 1
                                            maxLength: 1024
                                            description: The name of the file below mountPath.
                                          fieldRef:
                                            type: object
                                            properties:
                                              fieldPath:
                                                type: string
                                                minLength: 1
                                                maxLength: 400
                                                description: A field of the pod, such as status.hostIP, spec.nodeName or metadata.labels['team'].
                                            required:
                                              - fieldPath
                                            description: The pod field that the file contains.
                                        required:
                                          - path
                                          - fieldRef
                                      description: The files to create, each with one field of the pod.
                                  required:
                                    - items
                                  nullable: true
                                serviceAccountToken:
                                  description: A token of the pod's ServiceAccount, which the kubelet renews.
                                  type: object
                                  properties:
                                    path:
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                      description: The name of the file below mountPath.
                                    audience:
                                      description: The audience of the token. The default is the API server.
                                      type: string
                                      minLength: 1
                                      maxLength: 1024
                                      nullable: true
                                    expirationSeconds:
                                      description: How long each token is valid. The default is an hour.
                                      type: integer
                                      minimum: 600
                                      format: int64
                                      nullable: true
                                  required:
                                    - path
                                  nullable: true
                            description: Where the files come from. Each entry sets one of configMap, secret, downwardAPI and serviceAccountToken.
                        required:
                          - sources
                        nullable: true
                      downwardAPI:
                        description: Fields of the pod, such as its labels, as files.
                        type: object
                        properties:
                          items:
                            minItems: 1
                            maxItems: 64
                            type: array
                            items:
                              type: object
                              properties:
                                path:
                                  type: string
                                  minLength: 1
                                  maxLength: 1024
                                  description: The name of the file below mountPath.
                                fieldRef:
                                  type: object
                                  properties:
                                    fieldPath:
                                      type: string
                                      minLength: 1
                                      maxLength: 400
                                      description: A field of the pod, such as status.hostIP, spec.nodeName or metadata.labels['team'].
                                  required:
                                    - fieldPath
                                  description: The pod field that the file contains.
                              required:
                                - path
                                - fieldRef
                            description: The files to create, each with one field of the pod.
                        required:
                          - items
                        nullable: true
                      ephemeral:
                        description: A disk for each pod, which is deleted with it.
                        type: object
                        properties:
                          volumeClaimTemplate:
                            type: object
                            properties:
                              spec:
                                type: object
                                properties:
                                  accessModes:
                                    minItems: 1
                                    maxItems: 4
                                    type: array
                                    items:
                                      type: string
                                      enum:
                                        - ReadWriteOnce
                                        - ReadWriteOncePod
                                        - ReadOnlyMany
                                        - ReadWriteMany
                                    description: How the volume can be mounted, usually ReadWriteOnce.
                                  storageClassName:
                                    description: The StorageClass. The default is that of the cluster.
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                    pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                    nullable: true
                                  resources:
                                    type: object
                                    properties:
                                      requests:
                                        type: object
                                        properties:
                                          storage:
                                            anyOf:
                                              - type: integer
                                              - type: string
                                            x-kubernetes-int-or-string: true
                                            pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                            description: A size, such as 100Gi.
                                        required:
                                          - storage
                                        description: The minimum resources of the volume.
                                    required:
                                      - requests
                                    description: The size of the volume.
                                required:
                                  - accessModes
                                  - resources
                                description: The spec of the claim.
                            required:
                              - spec
                            description: The claim that each pod gets.
                        required:
                          - volumeClaimTemplate
                        nullable: true
                    required:
                      - name
                      - mountPath
                    x-kubernetes-validations:
                      - rule: '[has(self.persistentVolumeClaim), has(self.configMap), has(self.secret), has(self.emptyDir), has(self.image), has(self.csi), has(self.projected), has(self.downwardAPI), has(self.ephemeral)].filter(each, each).size() == 1'
                        message: give exactly one of persistentVolumeClaim, configMap, secret, emptyDir, image, csi, projected, downwardAPI and ephemeral
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-validations:
                    - rule: self.all(each, self.exists_one(other, other.mountPath == each.mountPath))
                      message: two volumes have the same mountPath; give each a folder of its own
                  nullable: true
                volumeMounts:
                  description: Further paths at which the worker mounts its volumes.
                  maxItems: 32
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        description: The name of an entry of spec.volumes, or tmp for the worker's /tmp.
                      mountPath:
                        type: string
                        minLength: 1
                        maxLength: 255
                        description: The path at which the container mounts the volume.
                      subPath:
                        description: A folder or file within the volume.
                        type: string
                        minLength: 1
                        maxLength: 255
                        nullable: true
                      readOnly:
                        description: Whether the volume is read-only here. The default is false.
                        type: boolean
                        nullable: true
                    required:
                      - name
                      - mountPath
                  nullable: true
                ports:
                  description: Named ports of the worker container, such as a port on which your app serves metrics. They are not added to the Celery beat pod.
                  maxItems: 16
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 15
                        x-kubernetes-validations:
                          - rule: self.matches('^[a-z0-9]+(-[a-z0-9]+)*$') && self.matches('[a-z]')
                            message: 'is not a valid port name: use lowercase letters, digits and single - between them, with at least one letter'
                        description: The name by which a PodMonitor, a Service or livenessProbe finds the port, such as metrics.
                      containerPort:
                        type: integer
                        minimum: 1
                        maximum: 65535
                        description: The port on which the app listens.
                        format: int64
                      protocol:
                        default: TCP
                        description: The protocol of the port.
                        type: string
                        enum:
                          - TCP
                          - UDP
                          - SCTP
                    required:
                      - name
                      - containerPort
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-validations:
                    - rule: self.all(a, self.exists_one(b, a.containerPort == b.containerPort && a.protocol == b.protocol))
                      message: 'two ports have the same containerPort and protocol: remove one'
                  nullable: true
                livenessProbe:
                  description: A liveness probe for the worker container. If it fails, the worker finishes its tasks and restarts. The probe must also pass while the worker is not consuming tasks. With runtime Celery, probing begins when the worker is online, and the Celery beat pod is not probed. With runtime TypeScript, this probe replaces the worker's default liveness probe.
                  type: object
                  properties:
                    exec:
                      description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                      type: object
                      properties:
                        command:
                          minItems: 1
                          maxItems: 64
                          type: array
                          items:
                            type: string
                            maxLength: 32768
                          description: The program and its arguments.
                      required:
                        - command
                      nullable: true
                    httpGet:
                      description: A request that must succeed.
                      type: object
                      properties:
                        path:
                          description: The path of the request.
                          type: string
                          maxLength: 1024
                          nullable: true
                        port:
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) == string || (self >= 1 && self <= 65535)
                              message: 'is not a valid port: use a number from 1 to 65535'
                          description: The number of the port, or its name in the container's ports.
                        scheme:
                          description: HTTP or HTTPS. The default is HTTP.
                          type: string
                          enum:
                            - HTTP
                            - HTTPS
                        httpHeaders:
                          description: Headers of the request.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 255
                                description: The name of the header.
                              value:
                                type: string
                                maxLength: 4096
                                description: The value of the header.
                            required:
                              - name
                              - value
                          nullable: true
                      required:
                        - port
                      nullable: true
                    tcpSocket:
                      description: A port that must be open.
                      type: object
                      properties:
                        port:
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) == string || (self >= 1 && self <= 65535)
                              message: 'is not a valid port: use a number from 1 to 65535'
                          description: The number of the port, or its name in the container's ports.
                      required:
                        - port
                      nullable: true
                    grpc:
                      description: A gRPC health check that must succeed.
                      type: object
                      properties:
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                          description: The number of the port.
                          format: int64
                        service:
                          description: The name of the gRPC service to check.
                          type: string
                          maxLength: 255
                          nullable: true
                      required:
                        - port
                      nullable: true
                    initialDelaySeconds:
                      description: The time from the start of the container to the first probe.
                      type: integer
                      minimum: 0
                      maximum: 604800
                      format: int64
                      nullable: true
                    periodSeconds:
                      description: The time between probes. The default is 10.
                      type: integer
                      minimum: 1
                      maximum: 604800
                      format: int64
                      nullable: true
                    timeoutSeconds:
                      description: The timeout of a probe. The default is 1.
                      type: integer
                      minimum: 1
                      maximum: 604800
                      format: int64
                      nullable: true
                    failureThreshold:
                      description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                      type: integer
                      minimum: 1
                      maximum: 2147483647
                      format: int64
                      nullable: true
                    successThreshold:
                      description: Consecutive successes required. Only 1 is allowed.
                      type: integer
                      minimum: 1
                      maximum: 1
                      format: int64
                      nullable: true
                    terminationGracePeriodSeconds:
                      description: How long the worker may finish its tasks after the probe fails, before it is killed. The default is drainTimeout.
                      type: integer
                      minimum: 1
                      maximum: 604800
                      format: int64
                      nullable: true
                  x-kubernetes-validations:
                    - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                      message: give exactly one of exec, httpGet, tcpSocket and grpc
                  nullable: true
                readinessProbe:
                  description: A readiness probe for a Celery worker, for a policy that requires one. It must pass while the worker is busy, because Kubernetes removes unready pods first. An unready worker still takes tasks.
                  type: object
                  properties:
                    exec:
                      description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                      type: object
                      properties:
                        command:
                          minItems: 1
                          maxItems: 64
                          type: array
                          items:
                            type: string
                            maxLength: 32768
                          description: The program and its arguments.
                      required:
                        - command
                      nullable: true
                    httpGet:
                      description: A request that must succeed.
                      type: object
                      properties:
                        path:
                          description: The path of the request.
                          type: string
                          maxLength: 1024
                          nullable: true
                        port:
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) == string || (self >= 1 && self <= 65535)
                              message: 'is not a valid port: use a number from 1 to 65535'
                          description: The number of the port, or its name in the container's ports.
                        scheme:
                          description: HTTP or HTTPS. The default is HTTP.
                          type: string
                          enum:
                            - HTTP
                            - HTTPS
                        httpHeaders:
                          description: Headers of the request.
                          maxItems: 16
                          type: array
                          items:
                            type: object
                            properties:
                              name:
                                type: string
                                minLength: 1
                                maxLength: 255
                                description: The name of the header.
                              value:
                                type: string
                                maxLength: 4096
                                description: The value of the header.
                            required:
                              - name
                              - value
                          nullable: true
                      required:
                        - port
                      nullable: true
                    tcpSocket:
                      description: A port that must be open.
                      type: object
                      properties:
                        port:
                          anyOf:
                            - type: integer
                            - type: string
                          x-kubernetes-int-or-string: true
                          x-kubernetes-validations:
                            - rule: type(self) == string || (self >= 1 && self <= 65535)
                              message: 'is not a valid port: use a number from 1 to 65535'
                          description: The number of the port, or its name in the container's ports.
                      required:
                        - port
                      nullable: true
                    grpc:
                      description: A gRPC health check that must succeed.
                      type: object
                      properties:
                        port:
                          type: integer
                          minimum: 1
                          maximum: 65535
                          description: The number of the port.
                          format: int64
                        service:
                          description: The name of the gRPC service to check.
                          type: string
                          maxLength: 255
                          nullable: true
                      required:
                        - port
                      nullable: true
                    initialDelaySeconds:
                      description: The time from the start of the container to the first probe.
                      type: integer
                      minimum: 0
                      maximum: 604800
                      format: int64
                      nullable: true
                    periodSeconds:
                      description: The time between probes. The default is 10.
                      type: integer
                      minimum: 1
                      maximum: 604800
                      format: int64
                      nullable: true
                    timeoutSeconds:
                      description: The timeout of a probe. The default is 1.
                      type: integer
                      minimum: 1
                      maximum: 604800
                      format: int64
                      nullable: true
                    failureThreshold:
                      description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                      type: integer
                      minimum: 1
                      maximum: 2147483647
                      format: int64
                      nullable: true
                    successThreshold:
                      description: Consecutive successes required. Only 1 is allowed.
                      type: integer
                      minimum: 1
                      maximum: 1
                      format: int64
                      nullable: true
                  x-kubernetes-validations:
                    - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                      message: give exactly one of exec, httpGet, tcpSocket and grpc
                  nullable: true
                sidecars:
                  description: Containers beside the worker, such as a proxy for a database. They start before initContainers, unless they are neededSidecars, and stop after the worker has finished its tasks.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self != 'worker'
                            message: is the name of the worker's container; choose another
                        description: Name of the container in the pod. The name `worker` is reserved.
                      image:
                        type: string
                        minLength: 1
                        maxLength: 500
                        description: The image of the container. It runs as the same user as the worker, unless runAsUser names another.
                      imagePullPolicy:
                        description: When nodes pull the image. The default is that of Kubernetes.
                        type: string
                        enum:
                          - Always
                          - IfNotPresent
                          - Never
                      command:
                        description: The program to run. The default is the image's ENTRYPOINT.
                        maxItems: 64
                        type: array
                        items:
                          type: string
                          maxLength: 32768
                        nullable: true
                      args:
                        description: The program's arguments. The default is the image's CMD.
                        maxItems: 64
                        type: array
                        items:
                          type: string
                          maxLength: 32768
                        nullable: true
                      env:
                        description: Environment variables of this container.
                        maxItems: 200
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                              description: Name of the variable.
                            value:
                              description: The value of the variable. Set either this or valueFrom.
                              type: string
                              maxLength: 32768
                              nullable: true
                            valueFrom:
                              description: Where the value comes from. Cannot be combined with the field `value`.
                              type: object
                              properties:
                                secretKeyRef:
                                  description: Takes the value from a Secret in this namespace.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the Secret in this namespace.
                                    key:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      description: Key within the Secret.
                                    optional:
                                      description: Whether the worker may start when the Secret or its key is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                    - key
                                  nullable: true
                                configMapKeyRef:
                                  description: Takes the value from a ConfigMap in this namespace.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the ConfigMap in this namespace.
                                    key:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      description: Key within the ConfigMap.
                                    optional:
                                      description: Whether the worker may start when the ConfigMap or its key is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                    - key
                                  nullable: true
                                fieldRef:
                                  description: Takes the value from the pod itself.
                                  type: object
                                  properties:
                                    fieldPath:
                                      type: string
                                      minLength: 1
                                      maxLength: 400
                                      description: A field of the pod, such as status.hostIP, spec.nodeName or metadata.labels['team'].
                                  required:
                                    - fieldPath
                                  nullable: true
                              x-kubernetes-validations:
                                - rule: '(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) == 1'
                                  message: give exactly one of secretKeyRef, configMapKeyRef and fieldRef
                              nullable: true
                          required:
                            - name
                          x-kubernetes-validations:
                            - rule: '!(has(self.value) && has(self.valueFrom))'
                              message: give either value or valueFrom
                            - rule: '!self.name.startsWith(''ARPEGGIO_'')'
                              message: names that begin with ARPEGGIO_ are reserved for the operator
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        nullable: true
                      envFrom:
                        description: ConfigMaps and Secrets whose keys become environment variables of this container.
                        maxItems: 32
                        type: array
                        items:
                          type: object
                          properties:
                            prefix:
                              description: A prefix for the name of each variable.
                              type: string
                              minLength: 1
                              maxLength: 255
                              nullable: true
                            configMapRef:
                              description: Every key of a ConfigMap becomes a variable.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  description: Name of the ConfigMap in this namespace.
                                optional:
                                  description: Whether the worker may start when the ConfigMap is missing.
                                  type: boolean
                                  nullable: true
                              required:
                                - name
                              nullable: true
                            secretRef:
                              description: Every key of a Secret becomes a variable.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  description: Name of the Secret in this namespace.
                                optional:
                                  description: Whether the worker may start when the Secret is missing.
                                  type: boolean
                                  nullable: true
                              required:
                                - name
                              nullable: true
                          x-kubernetes-validations:
                            - rule: has(self.configMapRef) != has(self.secretRef)
                              message: give exactly one of configMapRef and secretRef
                        nullable: true
                      resources:
                        description: CPU and memory of this container.
                        type: object
                        properties:
                          requests:
                            description: 'The resources reserved for the container on its node, such as cpu: 500m and memory: 1Gi.'
                            type: object
                            additionalProperties:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            maxProperties: 32
                            nullable: true
                          limits:
                            description: The maximum resources that the container may use.
                            type: object
                            additionalProperties:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            maxProperties: 32
                            nullable: true
                        x-kubernetes-validations:
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''cpu'' in self.requests && ''cpu'' in self.limits && (type(self.requests[''cpu'']) == int ? quantity(''0'').add(int(self.requests[''cpu''])) : quantity(self.requests[''cpu''])).isGreaterThan((type(self.limits[''cpu'']) == int ? quantity(''0'').add(int(self.limits[''cpu''])) : quantity(self.limits[''cpu'']))))'
                            message: requests.cpu must not be greater than limits.cpu
                            optionalOldSelf: true
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''memory'' in self.requests && ''memory'' in self.limits && (type(self.requests[''memory'']) == int ? quantity(''0'').add(int(self.requests[''memory''])) : quantity(self.requests[''memory''])).isGreaterThan((type(self.limits[''memory'']) == int ? quantity(''0'').add(int(self.limits[''memory''])) : quantity(self.limits[''memory'']))))'
                            message: requests.memory must not be greater than limits.memory
                            optionalOldSelf: true
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''ephemeral-storage'' in self.requests && ''ephemeral-storage'' in self.limits && (type(self.requests[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.requests[''ephemeral-storage''])) : quantity(self.requests[''ephemeral-storage''])).isGreaterThan((type(self.limits[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.limits[''ephemeral-storage''])) : quantity(self.limits[''ephemeral-storage'']))))'
                            message: requests.ephemeral-storage must not be greater than limits.ephemeral-storage
                            optionalOldSelf: true
                        nullable: true
                      runAsUser:
                        description: The container's user ID, never 0 (root).
                        type: integer
                        minimum: 1
                        maximum: 2147483647
                        x-kubernetes-validations:
                          - rule: self != 0
                            message: a pool cannot ask for root (0); only a pool with workloadRef and no celery.app keeps the root user of its pod. If the image has files that only root can access, end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", which works for Celery pools, or mount a volume at a folder that needs to be writable and contains no code
                        format: int64
                        nullable: true
                      securityContext:
                        description: Overrides spec.securityContext for this container.
                        type: object
                        properties:
                          runAsGroup:
                            description: The container's group ID.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int64
                            nullable: true
                          readOnlyRootFilesystem:
                            description: Whether the container may write only to its volumes.
                            type: boolean
                            nullable: true
                        nullable: true
                      workingDir:
                        description: The working directory. The default is the image's.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        nullable: true
                      volumeMounts:
                        description: The volumes that this container shares with the worker.
                        maxItems: 32
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              description: The name of an entry of spec.volumes, or tmp for the worker's /tmp.
                            mountPath:
                              type: string
                              minLength: 1
                              maxLength: 255
                              description: The path at which the container mounts the volume.
                            subPath:
                              description: A folder or file within the volume.
                              type: string
                              minLength: 1
                              maxLength: 255
                              nullable: true
                            readOnly:
                              description: Whether the volume is read-only here. The default is false.
                              type: boolean
                              nullable: true
                          required:
                            - name
                            - mountPath
                        nullable: true
                      startupProbe:
                        description: 'Only for sidecars: later containers of the pod start only after this probe has succeeded.'
                        type: object
                        properties:
                          exec:
                            description: A command that must succeed.
                            type: object
                            properties:
                              command:
                                description: The program and its arguments.
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 32768
                                nullable: true
                            nullable: true
                          httpGet:
                            description: A request that must succeed.
                            type: object
                            properties:
                              path:
                                description: The path of the request.
                                type: string
                                maxLength: 1024
                                nullable: true
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port to probe.
                                format: int64
                            required:
                              - port
                            nullable: true
                          tcpSocket:
                            description: A port that must be open.
                            type: object
                            properties:
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port to probe.
                                format: int64
                            required:
                              - port
                            nullable: true
                          periodSeconds:
                            description: The time between probes. The default is 10.
                            type: integer
                            minimum: 1
                            format: int64
                            nullable: true
                          failureThreshold:
                            description: How many probes may fail. The default is 3.
                            type: integer
                            minimum: 1
                            format: int64
                            nullable: true
                        nullable: true
                      ports:
                        description: Named ports of this container.
                        maxItems: 16
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 15
                              x-kubernetes-validations:
                                - rule: self.matches('^[a-z0-9]+(-[a-z0-9]+)*$') && self.matches('[a-z]')
                                  message: 'is not a valid port name: use lowercase letters, digits and single - between them, with at least one letter'
                              description: The name by which a PodMonitor, a Service or livenessProbe finds the port, such as metrics.
                            containerPort:
                              type: integer
                              minimum: 1
                              maximum: 65535
                              description: The port on which the app listens.
                              format: int64
                            protocol:
                              default: TCP
                              description: The protocol of the port.
                              type: string
                              enum:
                                - TCP
                                - UDP
                                - SCTP
                          required:
                            - name
                            - containerPort
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        x-kubernetes-validations:
                          - rule: self.all(a, self.exists_one(b, a.containerPort == b.containerPort && a.protocol == b.protocol))
                            message: 'two ports have the same containerPort and protocol: remove one'
                        nullable: true
                      livenessProbe:
                        description: If this probe fails, the sidecar restarts.
                        type: object
                        properties:
                          exec:
                            description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                            type: object
                            properties:
                              command:
                                minItems: 1
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 32768
                                description: The program and its arguments.
                            required:
                              - command
                            nullable: true
                          httpGet:
                            description: A request that must succeed.
                            type: object
                            properties:
                              path:
                                description: The path of the request.
                                type: string
                                maxLength: 1024
                                nullable: true
                              port:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                  - rule: type(self) == string || (self >= 1 && self <= 65535)
                                    message: 'is not a valid port: use a number from 1 to 65535'
                                description: The number of the port, or its name in the container's ports.
                              scheme:
                                description: HTTP or HTTPS. The default is HTTP.
                                type: string
                                enum:
                                  - HTTP
                                  - HTTPS
                              httpHeaders:
                                description: Headers of the request.
                                maxItems: 16
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 255
                                      description: The name of the header.
                                    value:
                                      type: string
                                      maxLength: 4096
                                      description: The value of the header.
                                  required:
                                    - name
                                    - value
                                nullable: true
                            required:
                              - port
                            nullable: true
                          tcpSocket:
                            description: A port that must be open.
                            type: object
                            properties:
                              port:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                  - rule: type(self) == string || (self >= 1 && self <= 65535)
                                    message: 'is not a valid port: use a number from 1 to 65535'
                                description: The number of the port, or its name in the container's ports.
                            required:
                              - port
                            nullable: true
                          grpc:
                            description: A gRPC health check that must succeed.
                            type: object
                            properties:
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port.
                                format: int64
                              service:
                                description: The name of the gRPC service to check.
                                type: string
                                maxLength: 255
                                nullable: true
                            required:
                              - port
                            nullable: true
                          initialDelaySeconds:
                            description: The time from the start of the container to the first probe.
                            type: integer
                            minimum: 0
                            maximum: 604800
                            format: int64
                            nullable: true
                          periodSeconds:
                            description: The time between probes. The default is 10.
                            type: integer
                            minimum: 1
                            maximum: 604800
                            format: int64
                            nullable: true
                          timeoutSeconds:
                            description: The timeout of a probe. The default is 1.
                            type: integer
                            minimum: 1
                            maximum: 604800
                            format: int64
                            nullable: true
                          failureThreshold:
                            description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                            type: integer
                            minimum: 1
                            maximum: 2147483647
                            format: int64
                            nullable: true
                          successThreshold:
                            description: Consecutive successes required. Only 1 is allowed.
                            type: integer
                            minimum: 1
                            maximum: 1
                            format: int64
                            nullable: true
                        x-kubernetes-validations:
                          - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                            message: give exactly one of exec, httpGet, tcpSocket and grpc
                        nullable: true
                      readinessProbe:
                        description: While this probe fails, the pod is not ready.
                        type: object
                        properties:
                          exec:
                            description: A command that must succeed. It runs in the container, without the image's ENTRYPOINT.
                            type: object
                            properties:
                              command:
                                minItems: 1
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 32768
                                description: The program and its arguments.
                            required:
                              - command
                            nullable: true
                          httpGet:
                            description: A request that must succeed.
                            type: object
                            properties:
                              path:
                                description: The path of the request.
                                type: string
                                maxLength: 1024
                                nullable: true
                              port:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                  - rule: type(self) == string || (self >= 1 && self <= 65535)
                                    message: 'is not a valid port: use a number from 1 to 65535'
                                description: The number of the port, or its name in the container's ports.
                              scheme:
                                description: HTTP or HTTPS. The default is HTTP.
                                type: string
                                enum:
                                  - HTTP
                                  - HTTPS
                              httpHeaders:
                                description: Headers of the request.
                                maxItems: 16
                                type: array
                                items:
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 255
                                      description: The name of the header.
                                    value:
                                      type: string
                                      maxLength: 4096
                                      description: The value of the header.
                                  required:
                                    - name
                                    - value
                                nullable: true
                            required:
                              - port
                            nullable: true
                          tcpSocket:
                            description: A port that must be open.
                            type: object
                            properties:
                              port:
                                anyOf:
                                  - type: integer
                                  - type: string
                                x-kubernetes-int-or-string: true
                                x-kubernetes-validations:
                                  - rule: type(self) == string || (self >= 1 && self <= 65535)
                                    message: 'is not a valid port: use a number from 1 to 65535'
                                description: The number of the port, or its name in the container's ports.
                            required:
                              - port
                            nullable: true
                          grpc:
                            description: A gRPC health check that must succeed.
                            type: object
                            properties:
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port.
                                format: int64
                              service:
                                description: The name of the gRPC service to check.
                                type: string
                                maxLength: 255
                                nullable: true
                            required:
                              - port
                            nullable: true
                          initialDelaySeconds:
                            description: The time from the start of the container to the first probe.
                            type: integer
                            minimum: 0
                            maximum: 604800
                            format: int64
                            nullable: true
                          periodSeconds:
                            description: The time between probes. The default is 10.
                            type: integer
                            minimum: 1
                            maximum: 604800
                            format: int64
                            nullable: true
                          timeoutSeconds:
                            description: The timeout of a probe. The default is 1.
                            type: integer
                            minimum: 1
                            maximum: 604800
                            format: int64
                            nullable: true
                          failureThreshold:
                            description: The number of consecutive failed probes after which the container counts as failed. The default is 3.
                            type: integer
                            minimum: 1
                            maximum: 2147483647
                            format: int64
                            nullable: true
                          successThreshold:
                            description: Consecutive successes required. Only 1 is allowed.
                            type: integer
                            minimum: 1
                            maximum: 1
                            format: int64
                            nullable: true
                        x-kubernetes-validations:
                          - rule: '(has(self.exec) ? 1 : 0) + (has(self.httpGet) ? 1 : 0) + (has(self.tcpSocket) ? 1 : 0) + (has(self.grpc) ? 1 : 0) == 1'
                            message: give exactly one of exec, httpGet, tcpSocket and grpc
                        nullable: true
                    required:
                      - name
                      - image
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  nullable: true
                neededSidecars:
                  description: The sidecars that tasks cannot run without, such as a model server. A pod takes tasks only while they are ready. If a task fails and one of them then refuses connections, the attempt counts as lost. Each must have a port, or a probe over the network. Those of spec.sidecars start after initContainers.
                  maxItems: 8
                  type: array
                  items:
                    type: string
                    minLength: 1
                    maxLength: 63
                  x-kubernetes-list-type: set
                  nullable: true
                initContainers:
                  description: Containers that run to completion, in this order, before the worker starts.
                  maxItems: 8
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                        x-kubernetes-validations:
                          - rule: self != 'worker'
                            message: is the name of the worker's container; choose another
                        description: Name of the container in the pod. The name `worker` is reserved.
                      image:
                        type: string
                        minLength: 1
                        maxLength: 500
                        description: The image of the container. It runs as the same user as the worker, unless runAsUser names another.
                      imagePullPolicy:
                        description: When nodes pull the image. The default is that of Kubernetes.
                        type: string
                        enum:
                          - Always
                          - IfNotPresent
                          - Never
                      command:
                        description: The program to run. The default is the image's ENTRYPOINT.
                        maxItems: 64
                        type: array
                        items:
                          type: string
                          maxLength: 32768
                        nullable: true
                      args:
                        description: The program's arguments. The default is the image's CMD.
                        maxItems: 64
                        type: array
                        items:
                          type: string
                          maxLength: 32768
                        nullable: true
                      env:
                        description: Environment variables of this container.
                        maxItems: 200
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 255
                              pattern: ^[-._a-zA-Z][-._a-zA-Z0-9]*$
                              description: Name of the variable.
                            value:
                              description: The value of the variable. Set either this or valueFrom.
                              type: string
                              maxLength: 32768
                              nullable: true
                            valueFrom:
                              description: Where the value comes from. Cannot be combined with the field `value`.
                              type: object
                              properties:
                                secretKeyRef:
                                  description: Takes the value from a Secret in this namespace.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the Secret in this namespace.
                                    key:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      description: Key within the Secret.
                                    optional:
                                      description: Whether the worker may start when the Secret or its key is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                    - key
                                  nullable: true
                                configMapKeyRef:
                                  description: Takes the value from a ConfigMap in this namespace.
                                  type: object
                                  properties:
                                    name:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                      description: Name of the ConfigMap in this namespace.
                                    key:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                      pattern: ^[-._a-zA-Z0-9]+$
                                      description: Key within the ConfigMap.
                                    optional:
                                      description: Whether the worker may start when the ConfigMap or its key is missing.
                                      type: boolean
                                      nullable: true
                                  required:
                                    - name
                                    - key
                                  nullable: true
                                fieldRef:
                                  description: Takes the value from the pod itself.
                                  type: object
                                  properties:
                                    fieldPath:
                                      type: string
                                      minLength: 1
                                      maxLength: 400
                                      description: A field of the pod, such as status.hostIP, spec.nodeName or metadata.labels['team'].
                                  required:
                                    - fieldPath
                                  nullable: true
                              x-kubernetes-validations:
                                - rule: '(has(self.secretKeyRef) ? 1 : 0) + (has(self.configMapKeyRef) ? 1 : 0) + (has(self.fieldRef) ? 1 : 0) == 1'
                                  message: give exactly one of secretKeyRef, configMapKeyRef and fieldRef
                              nullable: true
                          required:
                            - name
                          x-kubernetes-validations:
                            - rule: '!(has(self.value) && has(self.valueFrom))'
                              message: give either value or valueFrom
                            - rule: '!self.name.startsWith(''ARPEGGIO_'')'
                              message: names that begin with ARPEGGIO_ are reserved for the operator
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys:
                          - name
                        nullable: true
                      envFrom:
                        description: ConfigMaps and Secrets whose keys become environment variables of this container.
                        maxItems: 32
                        type: array
                        items:
                          type: object
                          properties:
                            prefix:
                              description: A prefix for the name of each variable.
                              type: string
                              minLength: 1
                              maxLength: 255
                              nullable: true
                            configMapRef:
                              description: Every key of a ConfigMap becomes a variable.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  description: Name of the ConfigMap in this namespace.
                                optional:
                                  description: Whether the worker may start when the ConfigMap is missing.
                                  type: boolean
                                  nullable: true
                              required:
                                - name
                              nullable: true
                            secretRef:
                              description: Every key of a Secret becomes a variable.
                              type: object
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                  pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                                  description: Name of the Secret in this namespace.
                                optional:
                                  description: Whether the worker may start when the Secret is missing.
                                  type: boolean
                                  nullable: true
                              required:
                                - name
                              nullable: true
                          x-kubernetes-validations:
                            - rule: has(self.configMapRef) != has(self.secretRef)
                              message: give exactly one of configMapRef and secretRef
                        nullable: true
                      resources:
                        description: CPU and memory of this container.
                        type: object
                        properties:
                          requests:
                            description: 'The resources reserved for the container on its node, such as cpu: 500m and memory: 1Gi.'
                            type: object
                            additionalProperties:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            maxProperties: 32
                            nullable: true
                          limits:
                            description: The maximum resources that the container may use.
                            type: object
                            additionalProperties:
                              anyOf:
                                - type: integer
                                - type: string
                              x-kubernetes-int-or-string: true
                              pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                            maxProperties: 32
                            nullable: true
                        x-kubernetes-validations:
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''cpu'' in self.requests && ''cpu'' in self.limits && (type(self.requests[''cpu'']) == int ? quantity(''0'').add(int(self.requests[''cpu''])) : quantity(self.requests[''cpu''])).isGreaterThan((type(self.limits[''cpu'']) == int ? quantity(''0'').add(int(self.limits[''cpu''])) : quantity(self.limits[''cpu'']))))'
                            message: requests.cpu must not be greater than limits.cpu
                            optionalOldSelf: true
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''memory'' in self.requests && ''memory'' in self.limits && (type(self.requests[''memory'']) == int ? quantity(''0'').add(int(self.requests[''memory''])) : quantity(self.requests[''memory''])).isGreaterThan((type(self.limits[''memory'']) == int ? quantity(''0'').add(int(self.limits[''memory''])) : quantity(self.limits[''memory'']))))'
                            message: requests.memory must not be greater than limits.memory
                            optionalOldSelf: true
                          - rule: '(oldSelf.hasValue() && oldSelf.value() == self) || !(has(self.requests) && has(self.limits) && ''ephemeral-storage'' in self.requests && ''ephemeral-storage'' in self.limits && (type(self.requests[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.requests[''ephemeral-storage''])) : quantity(self.requests[''ephemeral-storage''])).isGreaterThan((type(self.limits[''ephemeral-storage'']) == int ? quantity(''0'').add(int(self.limits[''ephemeral-storage''])) : quantity(self.limits[''ephemeral-storage'']))))'
                            message: requests.ephemeral-storage must not be greater than limits.ephemeral-storage
                            optionalOldSelf: true
                        nullable: true
                      runAsUser:
                        description: The container's user ID, never 0 (root).
                        type: integer
                        minimum: 1
                        maximum: 2147483647
                        x-kubernetes-validations:
                          - rule: self != 0
                            message: a pool cannot ask for root (0); only a pool with workloadRef and no celery.app keeps the root user of its pod. If the image has files that only root can access, end the Dockerfile with "RUN chgrp -R 0 FOLDER && chmod -R g=u FOLDER", which works for Celery pools, or mount a volume at a folder that needs to be writable and contains no code
                        format: int64
                        nullable: true
                      securityContext:
                        description: Overrides spec.securityContext for this container.
                        type: object
                        properties:
                          runAsGroup:
                            description: The container's group ID.
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            format: int64
                            nullable: true
                          readOnlyRootFilesystem:
                            description: Whether the container may write only to its volumes.
                            type: boolean
                            nullable: true
                        nullable: true
                      workingDir:
                        description: The working directory. The default is the image's.
                        type: string
                        minLength: 1
                        maxLength: 1024
                        nullable: true
                      volumeMounts:
                        description: The volumes that this container shares with the worker.
                        maxItems: 32
                        type: array
                        items:
                          type: object
                          properties:
                            name:
                              type: string
                              minLength: 1
                              maxLength: 63
                              description: The name of an entry of spec.volumes, or tmp for the worker's /tmp.
                            mountPath:
                              type: string
                              minLength: 1
                              maxLength: 255
                              description: The path at which the container mounts the volume.
                            subPath:
                              description: A folder or file within the volume.
                              type: string
                              minLength: 1
                              maxLength: 255
                              nullable: true
                            readOnly:
                              description: Whether the volume is read-only here. The default is false.
                              type: boolean
                              nullable: true
                          required:
                            - name
                            - mountPath
                        nullable: true
                      startupProbe:
                        description: 'Only for sidecars: later containers of the pod start only after this probe has succeeded.'
                        type: object
                        properties:
                          exec:
                            description: A command that must succeed.
                            type: object
                            properties:
                              command:
                                description: The program and its arguments.
                                maxItems: 64
                                type: array
                                items:
                                  type: string
                                  maxLength: 32768
                                nullable: true
                            nullable: true
                          httpGet:
                            description: A request that must succeed.
                            type: object
                            properties:
                              path:
                                description: The path of the request.
                                type: string
                                maxLength: 1024
                                nullable: true
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port to probe.
                                format: int64
                            required:
                              - port
                            nullable: true
                          tcpSocket:
                            description: A port that must be open.
                            type: object
                            properties:
                              port:
                                type: integer
                                minimum: 1
                                maximum: 65535
                                description: The number of the port to probe.
                                format: int64
                            required:
                              - port
                            nullable: true
                          periodSeconds:
                            description: The time between probes. The default is 10.
                            type: integer
                            minimum: 1
                            format: int64
                            nullable: true
                          failureThreshold:
                            description: How many probes may fail. The default is 3.
                            type: integer
                            minimum: 1
                            format: int64
                            nullable: true
                        nullable: true
                    required:
                      - name
                      - image
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - name
                  x-kubernetes-validations:
                    - rule: (oldSelf.hasValue() && oldSelf.value() == self) || self.all(c, !has(c.startupProbe))
                      message: 'an init container takes no startupProbe: remove it, or move the container to sidecars'
                      optionalOldSelf: true
                  nullable: true
                sharedMemory:
                  description: The size of /dev/shm, such as 2Gi. PyTorch's data loaders need it. It counts towards the memory of the pod. The default is 64 MB with runtime TypeScript. With celery.app, the default is all the memory that the pod may use.
                  anyOf:
                    - type: integer
                    - type: string
                  x-kubernetes-int-or-string: true
                  pattern: ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                mountSharedMemory:
                  description: If false, Celery pods get no volume at /dev/shm, where NVIDIA's MPS mounts its own. The default is true with celery.app or sharedMemory.
                  type: boolean
                  nullable: true
                concurrency:
                  default: 1
                  description: How many tasks one pod runs at the same time. Other fields and metrics call this the pod's number of slots.
                  type: integer
                  minimum: 1
                  maximum: 1000
                  format: int64
                prefetch:
                  description: 'Celery''s worker_prefetch_multiplier: a Celery worker reserves up to spec.concurrency times this many tasks, including the running ones. More than 1 is faster for tasks of milliseconds, but short tasks may then wait behind long ones. The default is the smallest value that works well with the Celery version of the image. A pool with neededSidecars or accelerator.container does not prefetch.'
                  type: integer
                  minimum: 1
                  maximum: 1000
                  format: int64
                  nullable: true
                acks:
                  description: 'When a Celery worker acknowledges a task. Late acknowledges after the task has ended, so the task runs again if its pod dies. Early acknowledges before the task starts, so the task never runs twice, but is lost if its pod dies. Default: Late, unless the app sets task_acks_late to False.'
                  type: string
                  enum:
                    - Late
                    - Early
                ownProcess:
                  description: If true, a TypeScript worker runs each task in a process instead of a thread. A crash of native code then fails only that task, and a time limit also kills its child processes. A task can override this with its option `inline` or `ownProcess`.
                  type: boolean
                  nullable: true
                maxTasksPerChild:
                  description: Replaces a thread or process of a TypeScript worker after this many tasks, to limit leaks. With runtime Celery, write celery.maxTasksPerChild.
                  type: integer
                  minimum: 1
                  maximum: 2147483647
                  format: int64
                  nullable: true
                maxMemoryPerChild:
                  description: Replaces a thread of a TypeScript worker whose JavaScript objects and buffers use more memory than this, such as 500Mi. If tasks run in processes, all memory of a process counts. The running task finishes first. With runtime Celery, write celery.maxMemoryPerChild.
                  type: string
                  maxLength: 20
                  x-kubernetes-validations:
                    - rule: self.matches('^[1-9][0-9]*(Ki|Mi|Gi)$')
                      message: is not a valid size; write 500Mi or 2Gi. Celery's own option is in KiB, so 12000 in Celery is 12000Ki here
                  nullable: true
                keepLogs:
                  description: Which task logs are stored to outlive the pod. Failures stores the last 16 KiB of each unsuccessful attempt in the Redis that holds task results. All also stores those of successful attempts. None stores no logs. The default is Failures, plus each of a Workflow's steps that ran for over 10 seconds.
                  type: string
                  enum:
                    - Failures
                    - All
                    - None
                ejection:
                  description: A pod that keeps failing a task which other pods of the pool complete leaves it to them for a growing period.
                  type: object
                  properties:
                    enabled:
                      description: If false, no pod is ejected or restarted, not even for fatalErrors. The default is true.
                      type: boolean
                      nullable: true
                    fatalErrors:
                      description: Errors after which a worker cannot continue. It finishes its running tasks and restarts, with a backoff. This also works in a pool of one pod.
                      maxItems: 32
                      type: array
                      items:
                        type: object
                        properties:
                          type:
                            description: The class of the error or one of its base classes, such as RuntimeError. A module is ignored.
                            type: string
                            minLength: 1
                            maxLength: 256
                            nullable: true
                          message:
                            description: Text that the message contains, such as "CUDA error".
                            type: string
                            minLength: 1
                            maxLength: 256
                            nullable: true
                        x-kubernetes-validations:
                          - rule: has(self.type) || has(self.message)
                            message: give the type of the error, its message, or both
                      x-kubernetes-list-type: atomic
                      nullable: true
                  nullable: true
                autoscaling:
                  description: Lets the operator choose the number of pods from the depth of the queues. Cannot be combined with spec.replicas.
                  type: object
                  properties:
                    minReplicas:
                      default: 0
                      description: The number of pods that stay when there is no work. With 0, the pool has no pods until work arrives.
                      type: integer
                      minimum: 0
                      maximum: 10000
                      format: int64
                    maxReplicas:
                      type: integer
                      minimum: 1
                      maximum: 10000
                      description: The maximum number of pods, however deep the queues are.
                      x-kubernetes-validations:
                        - rule: self >= 1
                          message: 'must be 1 or more; to stop all pods of the pool, set spec.paused: true'
                      format: int64
                    windows:
                      description: Recurring periods in which the pool has a higher minimum of pods. Of several open windows, the highest minimum applies. A paused pool has no pods in them either.
                      maxItems: 16
                      type: array
                      items:
                        type: object
                        properties:
                          start:
                            type: string
                            minLength: 1
                            maxLength: 200
                            description: When the window opens, as a cron expression such as "0 8 * * 1-5". If it restricts both the day of the month and the weekday, one of them is enough.
                          end:
                            type: string
                            minLength: 1
                            maxLength: 200
                            description: When the window closes, as a cron expression. The window is open while its next end does not come after its next start, so it may span midnight or several days.
                          timeZone:
                            description: The time zone whose clock the window follows, such as Europe/Berlin. The default is UTC.
                            type: string
                            minLength: 1
                            maxLength: 64
                            nullable: true
                          minReplicas:
                            type: integer
                            minimum: 1
                            maximum: 10000
                            description: The minimum number of pods while the window is open.
                            format: int64
                        required:
                          - start
                          - end
                          - minReplicas
                        x-kubernetes-validations:
                          - rule: self.start.matches('^ *(@[a-z]+|[^ ]+( +[^ ]+){4}) *$') && self.end.matches('^ *(@[a-z]+|[^ ]+( +[^ ]+){4}) *$')
                            message: 'start and end need five fields each: minute, hour, day of the month, month, weekday'
                          - rule: self.start != self.end
                            message: start and end must differ, or the window would never close
                      x-kubernetes-list-type: atomic
                      nullable: true
                    policy:
                      description: How the number of pods is chosen. QueueDepth, the default, follows the number of waiting and running tasks. Adaptive aims to begin 95% of tasks within targetWait, pod starts included, with the least pod time. It uses the measured load, task time and start time, and keeps no pod longer than maxIdle after the last task. With Adaptive, scaleDownDelay and idleTimeout are minimums.
                      type: string
                      enum:
                        - QueueDepth
                        - Adaptive
                    tasksPerSlot:
                      default: 1
                      description: How many tasks may wait or run for each worker slot before another pod is added. A pod has spec.concurrency slots, so pods = tasks / (concurrency x tasksPerSlot), rounded up.
                      type: integer
                      minimum: 1
                      maximum: 10000
                      format: int64
                    targetWait:
                      description: How long a task may wait for a free worker, such as 30s. With policy Adaptive, the default is 30s, and the wait includes the startup time of a new pod. Otherwise that time comes on top, and the operator computes the tasksPerSlot that meets this target from how long tasks take. Set either this or tasksPerSlot. Until the first task has ended, the operator uses tasksPerSlot 1.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                        - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''24h'')))'
                          message: targetWait must be at most 24h
                      type: string
                      maxLength: 32
                      nullable: true
                    scaleDownDelay:
                      default: 60s
                      description: How long the load must stay low before pods are removed, such as 30s or 10m. The delay is at least a second. After it, idle pods are removed immediately, and busy pods when their tasks have finished. Scaling up never waits.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                        - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''24h'')))'
                          message: scaleDownDelay must be at most 24h
                      type: string
                      maxLength: 32
                    idleTimeout:
                      description: How long the last pod is kept after the last task has ended, such as 30m. Use it for pods that take minutes to start. The default is the value of scaleDownDelay.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                        - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''168h'')))'
                          message: idleTimeout must be at most 168h
                      type: string
                      maxLength: 32
                      nullable: true
                    maxIdle:
                      description: 'With policy Adaptive: the longest time for which spare pods are kept after the last task, and pods for bursts after the last burst. The default is 30m. A task that comes later waits for a pod to start. A longer scaleDownDelay or idleTimeout still applies.'
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                        - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''24h'')))'
                          message: maxIdle must be at most 24h
                      type: string
                      maxLength: 32
                      nullable: true
                    startAhead:
                      description: Starts pods early so that they are ready for expected work, and keeps a pod that will be needed again shortly. The value, such as 10m, limits how long a pod is reserved for expected work, including its startup time. Use at least twice status.podStart.usual. Work is predicted from timers, delayed messages, schedules, and the step times of earlier Workflow runs. By default only work that expires gets a pod early.
                      x-kubernetes-validations:
                        - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                          message: must be a duration like 90s, 1h30m or 7d
                        - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''24h'')))'
                          message: startAhead must be at most 24h
                      type: string
                      maxLength: 32
                      nullable: true
                    startBeforeExpiry:
                      description: Whether one pod starts early for a beat entry, delayed message or step that would expire while a pod starts from zero. The pod is reserved for at most twice status.podStart.usual, or 6 minutes until that is measured. The default is true.
                      type: boolean
                      nullable: true
                  required:
                    - maxReplicas
                  x-kubernetes-validations:
                    - rule: self.minReplicas <= self.maxReplicas
                      message: minReplicas must not be greater than maxReplicas
                    - rule: '!has(self.windows) || self.windows.all(each, each.minReplicas <= self.maxReplicas)'
                      message: the minReplicas of a window must not be greater than maxReplicas
                    - rule: '!has(self.targetWait) || self.tasksPerSlot == 1'
                      message: 'give either targetWait or tasksPerSlot: with targetWait, the operator computes the tasks for each slot'
                    - rule: '!has(self.policy) || self.policy != ''Adaptive'' || self.tasksPerSlot == 1'
                      message: 'policy Adaptive takes no tasksPerSlot: remove it, and set targetWait to how long a task may wait'
                    - rule: '!has(self.maxIdle) || (has(self.policy) && self.policy == ''Adaptive'')'
                      message: 'maxIdle needs policy Adaptive: set that, or use idleTimeout to say how long the last pod stays'
                  nullable: true
                replicas:
                  description: A fixed number of pods. kubectl scale sets this field. If neither this field nor spec.autoscaling is set, the pool has 1 pod. When the number is lowered, idle pods are removed first.
                  type: integer
                  minimum: 0
                  maximum: 10000
                  format: int64
                paused:
                  description: If true, the pods take no more tasks, finish their running tasks, and are removed. Other pools get the work.
                  type: boolean
                  nullable: true
                verifyTemplate:
                  description: If true, a pool that autoscaling has scaled to zero starts one pod whenever its pod template changes, so that a broken release shows at once. The pod is removed when it is ready, or after ten minutes unless it is loading. A paused pool starts none, nor does an upgrade of the operator. The default is true with workloadRef and no celery.app, and otherwise false.
                  type: boolean
                  nullable: true
                undoFailingRelease:
                  description: If true, a release that fails tasks which worked before is stopped, and the last pod template on which they worked is restored until the template changes again or the Deployment is restarted. If the previous release fails those tasks too, the rollout is resumed. Unless ejection is disabled, a pod whose first five attempts of a task fail waits 15 seconds for the verdict. Changing this field replaces the pods. The default is false, because old code may not fit a migrated database.
                  type: boolean
                  nullable: true
                preference:
                  description: The rank of this pool among pools that serve the same queue. The pool with the highest number gets the work, up to its maximum size, and the next pool gets the rest. The next pool also takes over when a pool cannot run its pods. The default is 0.
                  type: integer
                  minimum: 0
                  maximum: 1000
                  format: int64
                  nullable: true
                drainTimeout:
                  default: 1h
                  description: How long a stopping pod may take to finish its running tasks, such as 30s or 2h. After that, unfinished tasks are requeued.
                  x-kubernetes-validations:
                    - rule: self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$")
                      message: must be a duration like 90s, 1h30m or 7d
                    - rule: '!self.matches(r"^(\d{1,9}(\.\d{1,9})?(ms|[smhd]))+$") || [duration(self.replace(''d'', ''h'')) - duration(self.replace(''d'', ''ns''))].all(d, [d + d + d + d].all(q, duration(self.replace(''d'', ''ns'')) + q + q + q + q + q + q <= duration(''168h'')))'
                      message: drainTimeout must be at most 168h
                  type: string
                  maxLength: 32
              required:
                - queues
              x-kubernetes-validations:
                - rule: '!(has(self.autoscaling) && has(self.replicas))'
                  message: 'give either autoscaling or replicas: with autoscaling, change minReplicas and maxReplicas instead'
                - rule: '!has(self.sharedMemory) || !has(self.mountSharedMemory) || self.mountSharedMemory'
                  message: 'sharedMemory is the size of a volume that mountSharedMemory: false removes; leave one of them out'
                - rule: self.runtime == 'Celery' || !has(self.celery)
                  message: 'celery needs runtime: Celery; set that, or leave celery out'
                - rule: self.runtime != 'Celery' || has(self.workloadRef) || (has(self.celery) && has(self.celery.app))
                  message: 'runtime: Celery needs celery.app: set it to the value that you pass to celery -A, such as proj'
                - rule: self.runtime != 'Celery' || has(self.image) || has(self.workloadRef)
                  message: 'runtime: Celery needs image: set it to the image that contains your Celery app'
                - rule: self.runtime != 'Celery' || !(has(self.maxTasksPerChild) || has(self.maxMemoryPerChild))
                  message: 'with runtime: Celery, use celery.maxTasksPerChild and celery.maxMemoryPerChild instead of the top-level fields'
                - rule: self.runtime != 'Celery' || !has(self.ownProcess)
                  message: 'ownProcess applies only to runtime: TypeScript; with runtime: Celery, set celery.pool: prefork to run tasks in processes'
                - rule: self.runtime == 'Celery' || !(has(self.prefetch) || has(self.acks))
                  message: 'prefetch and acks need runtime: Celery; a TypeScript worker fetches a task when it has a free slot, and acknowledges it when its result is stored'
                - rule: '!has(self.accelerator) || !has(self.accelerator.perTask) || (has(self.celery) ? self.celery.pool == ''prefork'' : has(self.workloadRef))'
                  message: 'accelerator.perTask needs runtime: Celery with celery.pool: prefork; otherwise all tasks of a pod run in one process, which sees all its devices: remove perTask, set accelerator.count: 1 and give the pool more pods'
                - rule: '!has(self.accelerator) || !has(self.accelerator.perTask) || self.concurrency * self.accelerator.perTask == self.accelerator.count'
                  message: with accelerator.perTask, concurrency x perTask must equal accelerator.count, so that each device is used by one task
                - rule: '!has(self.accelerator) || !has(self.accelerator.perTask) || self.accelerator.resource.startsWith(''nvidia.com/'') || self.accelerator.resource.startsWith(''amd.com/'')'
                  message: 'accelerator.perTask works with devices of nvidia.com and amd.com; for others leave it out and set accelerator.count: 1'
                - rule: '!has(self.celery) || self.celery.pool != ''solo'' || self.concurrency == 1'
                  message: 'a solo worker runs one task at a time: set concurrency: 1, or celery.pool: threads'
                - rule: self.runtime != 'Celery' || !has(self.env) || self.env.all(each, !(each.name in ['CELERY_BROKER_URL', 'CELERY_BROKER_READ_URL', 'CELERY_BROKER_WRITE_URL', 'CELERY_RESULT_BACKEND']) || (each.name == 'CELERY_RESULT_BACKEND' && has(self.celery) && has(self.celery.keep) && 'ResultBackend' in self.celery.keep))
                  message: 'leave CELERY_BROKER_URL, CELERY_BROKER_READ_URL, CELERY_BROKER_WRITE_URL, CELERY_RESULT_BACKEND out of env: the operator sets them from the connection of the queues'
                - rule: self.runtime != 'Celery' || !has(self.env) || self.env.all(each, each.name != 'REMAP_SIGTERM')
                  message: 'leave REMAP_SIGTERM out of env: tasks would be lost whenever a pod stops'
                - rule: self.runtime == 'Celery' || !has(self.ports) || self.ports.all(each, each.name != 'health' && (each.containerPort != 8080 || each.protocol != 'TCP'))
                  message: 'a TypeScript worker already uses port 8080 with the name health: choose another number and another name in ports'
                - rule: self.runtime == 'Celery' || !has(self.readinessProbe)
                  message: 'a TypeScript worker already has a readiness probe: remove readinessProbe'
                - rule: '!(has(self.livenessProbe) && has(self.livenessProbe.httpGet) && type(self.livenessProbe.httpGet.port) == string) || (self.runtime != ''Celery'' && self.livenessProbe.httpGet.port == ''health'') || (has(self.ports) && self.ports.exists(each, each.name == self.livenessProbe.httpGet.port))'
                  message: 'livenessProbe.httpGet.port does not match a name in ports: add the port there, or write its number without quotes'
                - rule: '!(has(self.livenessProbe) && has(self.livenessProbe.tcpSocket) && type(self.livenessProbe.tcpSocket.port) == string) || (self.runtime != ''Celery'' && self.livenessProbe.tcpSocket.port == ''health'') || (has(self.ports) && self.ports.exists(each, each.name == self.livenessProbe.tcpSocket.port))'
                  message: 'livenessProbe.tcpSocket.port does not match a name in ports: add the port there, or write its number without quotes'
                - rule: '!(has(self.readinessProbe) && has(self.readinessProbe.httpGet) && type(self.readinessProbe.httpGet.port) == string) || (self.runtime != ''Celery'' && self.readinessProbe.httpGet.port == ''health'') || (has(self.ports) && self.ports.exists(each, each.name == self.readinessProbe.httpGet.port))'
                  message: 'readinessProbe.httpGet.port does not match a name in ports: add the port there, or write its number without quotes'
                - rule: '!(has(self.readinessProbe) && has(self.readinessProbe.tcpSocket) && type(self.readinessProbe.tcpSocket.port) == string) || (self.runtime != ''Celery'' && self.readinessProbe.tcpSocket.port == ''health'') || (has(self.ports) && self.ports.exists(each, each.name == self.readinessProbe.tcpSocket.port))'
                  message: 'readinessProbe.tcpSocket.port does not match a name in ports: add the port there, or write its number without quotes'
                - rule: '!(has(self.accelerator) && has(self.accelerator.container)) || (has(self.sidecars) ? self.sidecars.exists(each, each.name == self.accelerator.container) : has(self.workloadRef))'
                  message: 'accelerator.container must be the name of an entry of sidecars: add that entry, or leave container out to give the devices to the worker'
                - rule: '!has(self.neededSidecars) || self.neededSidecars.all(name, (has(self.sidecars) ? self.sidecars.exists(each, each.name == name) : has(self.workloadRef)))'
                  message: 'each of neededSidecars must be the name of an entry of sidecars: add that entry, or remove the name'
                - rule: '!has(self.sidecars) || self.sidecars.all(each, !((has(self.accelerator) && has(self.accelerator.container) && self.accelerator.container == each.name) || (has(self.neededSidecars) && each.name in self.neededSidecars)) || (has(each.ports) && each.ports.exists(port, port.protocol == ''TCP'')) || (has(each.startupProbe) && (has(each.startupProbe.httpGet) || has(each.startupProbe.tcpSocket))) || (has(each.readinessProbe) && !has(each.readinessProbe.exec)) || (has(each.livenessProbe) && !has(each.livenessProbe.exec)))'
                  message: 'the worker cannot tell whether the sidecar in accelerator.container or neededSidecars is ready: give that sidecar a readinessProbe with httpGet, tcpSocket or grpc, or a TCP port in ports'
                - rule: '!(has(self.accelerator) && has(self.accelerator.container)) || !has(self.sidecars) || !self.sidecars.exists(each, each.name == self.accelerator.container && has(each.resources) && has(each.resources.limits) && self.accelerator.resource in each.resources.limits)'
                  message: 'the sidecar in accelerator.container gets its devices from accelerator.count: remove them from its resources.limits'
                - rule: '!(has(self.accelerator) && has(self.accelerator.container)) || !has(self.accelerator.perTask)'
                  message: 'accelerator.perTask divides the devices among the worker''s processes, which have none with accelerator.container: remove one of the two'
                - rule: '!has(self.accelerator) || !has(self.accelerator.claim) || has(self.workloadRef) || (has(self.resourceClaims) && self.resourceClaims.exists(each, each.name == self.accelerator.claim))'
                  message: 'accelerator.claim must be the name of an entry of resourceClaims: add that entry, or leave claim out'
                - rule: self.runtime == 'Celery' || !has(self.workloadRef)
                  message: 'workloadRef needs runtime: Celery; set that, or give the pool an image instead'
              description: The workers, their queues and their kind of node.
            status:
              type: object
              properties:
                observedGeneration:
                  description: The metadata.generation that the operator saw last. If the object has a newer one, status is out of date.
                  type: integer
                  minimum: 0
                  format: int64
                continuesCanvases:
                  description: Whether the pool's workers can send the next task of a small Celery canvas (at most 32 elements) themselves, without the operator. For a TypeScript pool with its own image, absent until a worker has run with it. Until then, the operator sends every step of canvases that use the pool's queues.
                  type: boolean
                keepsResultBackend:
                  description: True if the pool's latest Celery workers have stored results in the app's own result backend.
                  type: boolean
                rolledOutGeneration:
                  description: 'The latest metadata.generation that was fully rolled out: the pool was ready and had no older pods. If it equals metadata.generation, any pods that are starting were added by scaling, not by a rollout.'
                  type: integer
                  minimum: 0
                  format: int64
                template:
                  description: Whether the current pod template has had a ready pod, or why it failed.
                  type: object
                  properties:
                    hash:
                      type: string
                      maxLength: 64
                      description: A digest of the fields of the spec that shape the pods. An upgrade of the operator does not change it.
                    state:
                      type: string
                      enum:
                        - Unverified
                        - Verified
                        - Failed
                        - Failing
                        - Undone
                      description: 'Verified: a pod of this template has been ready. Failed: one could not start, and none has been ready. Unverified: neither has happened yet. Failing: its pods fail tasks that worked before. Undone: the previous template was restored for that reason. status.releaseHealth has the details of the last two.'
                    failure:
                      description: Why the template failed. Only in the state Failed.
                      type: object
                      properties:
                        reason:
                          type: string
                          maxLength: 64
                          description: The reason that the condition Ready had for the pod.
                        message:
                          type: string
                          maxLength: 4096
                          description: Why the pod could not start.
                      required:
                        - reason
                        - message
                    verifyUntil:
                      description: 'With spec.verifyTemplate: until when a pod is kept for this template, unless one is ready earlier.'
                      type: string
                      maxLength: 64
                      format: date-time
                  required:
                    - hash
                    - state
                workload:
                  description: 'With spec.workloadRef: what the pool took from the Deployment, and what it changed.'
                  type: object
                  properties:
                    name:
                      type: string
                      minLength: 1
                      maxLength: 253
                      pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      description: The name of the Deployment.
                    observedGeneration:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: The metadata.generation of the pool that this was computed for.
                      format: int64
                    deploymentGeneration:
                      description: The metadata.generation of the Deployment that was read.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                    container:
                      description: The Deployment's container that becomes the worker.
                      type: string
                      maxLength: 63
                    templateHash:
                      description: A digest of the Deployment's pod template.
                      type: string
                      maxLength: 64
                    restartedAt:
                      description: The Deployment's last restart.
                      type: string
                      maxLength: 64
                    image:
                      description: The image of the workers.
                      type: string
                      maxLength: 2048
                    accelerator:
                      description: The devices in the container's limits, which count as spec.accelerator.
                      type: object
                      properties:
                        resource:
                          type: string
                          maxLength: 317
                          description: The extended resource, such as nvidia.com/gpu.
                        count:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          description: How many devices each pod gets.
                          format: int64
                      required:
                        - resource
                        - count
                    sidecarAccelerator:
                      description: The GPUs in the limits of the Deployment's other containers.
                      type: object
                      properties:
                        resource:
                          type: string
                          maxLength: 317
                          description: The extended resource, such as nvidia.com/gpu.
                        count:
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          description: How many devices the sidecars of a pod get together.
                          format: int64
                        container:
                          type: string
                          maxLength: 63
                          description: The first of these sidecars.
                      required:
                        - resource
                        - count
                        - container
                    worker:
                      description: 'Without spec.celery.app: what the last worker has reported about its command.'
                      type: object
                      properties:
                        app:
                          description: The name of the Celery app, which is app.main.
                          type: string
                          maxLength: 255
                        queues:
                          maxItems: 256
                          type: array
                          items:
                            type: string
                            maxLength: 255
                          x-kubernetes-list-type: atomic
                          description: The queues that the command would consume without a pool. The pool serves spec.queues.
                        pool:
                          type: string
                          maxLength: 255
                          description: The type of Celery's pool, such as prefork.
                        concurrency:
                          description: The concurrency of the command, the app or else the pool. The pool scales by it.
                          type: integer
                          minimum: 1
                          maximum: 2147483647
                          format: int64
                        hasBeat:
                          description: Whether the command also starts a beat, which worker pods do not run.
                          type: boolean
                        release:
                          type: string
                          maxLength: 64
                          description: The worker's release, as in status.template.hash.
                      required:
                        - queues
                        - pool
                        - release
                    changes:
                      description: How the pool's pods differ from those of the Deployment, and why.
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        maxLength: 2048
                      x-kubernetes-list-type: atomic
                    services:
                      description: The Services that select the pool's pods. Absent if that is not known.
                      maxItems: 32
                      type: array
                      items:
                        type: string
                        minLength: 1
                        maxLength: 253
                        pattern: ^[a-z0-9]+((-+|\.)[a-z0-9]+)*$
                      x-kubernetes-list-type: atomic
                    problems:
                      description: What is wrong with the Deployment, the most serious first.
                      maxItems: 32
                      type: array
                      items:
                        type: object
                        properties:
                          reason:
                            type: string
                            maxLength: 64
                            description: A reason of the condition WorkloadFollowed.
                          message:
                            type: string
                            maxLength: 2048
                            description: What is wrong, and what to do.
                        required:
                          - reason
                          - message
                      x-kubernetes-list-type: atomic
                  required:
                    - name
                    - observedGeneration
                releaseHealth:
                  type: object
                  properties:
                    release:
                      type: string
                      maxLength: 64
                      description: The id of the release, as in status.template.hash.
                    image:
                      type: string
                      maxLength: 512
                      description: The image of its workers.
                    workingSince:
                      description: When a task first succeeded on this release.
                      type: string
                      maxLength: 64
                      format: date-time
                    previous:
                      description: The last release that worked before this one. If tasks fail, the last on which those worked.
                      type: object
                      properties:
                        release:
                          type: string
                          maxLength: 64
                          description: The id of the release, as in status.template.hash.
                        image:
                          type: string
                          maxLength: 512
                          description: The image of its workers.
                      required:
                        - release
                        - image
                    history:
                      description: The pool's last releases, the newest first.
                      maxItems: 10
                      type: array
                      items:
                        type: object
                        properties:
                          release:
                            type: string
                            maxLength: 64
                            description: The id of the release, as in status.template.hash.
                          image:
                            type: string
                            maxLength: 512
                            description: The image of its workers.
                          hasWorked:
                            description: True if a task had succeeded when the pool left the release.
                            type: boolean
                          isWithdrawn:
                            description: True if it was left for an older release, so no undo restores it.
                            type: boolean
                          sources:
                            description: The ConfigMaps and Secrets that its pods read.
                            maxItems: 20
                            type: array
                            items:
                              type: string
                              maxLength: 200
                            x-kubernetes-list-type: atomic
                          tasks:
                            description: Its counts of the tasks that have been failing on any release.
                            maxItems: 20
                            type: array
                            items:
                              type: object
                              properties:
                                name:
                                  type: string
                                  maxLength: 200
                                  description: The name of the task.
                                failed:
                                  type: integer
                                  minimum: 0
                                  maximum: 2147483647
                                  description: How many attempts failed, ran out of memory, or were retried because code is missing.
                                  format: int64
                                total:
                                  type: integer
                                  minimum: 0
                                  maximum: 2147483647
                                  description: How many attempts succeeded or failed.
                                  format: int64
                                isFailing:
                                  description: True if it was failing when the pool left the release.
                                  type: boolean
                              required:
                                - name
                                - failed
                                - total
                            x-kubernetes-list-type: atomic
                        required:
                          - release
                          - image
                      x-kubernetes-list-type: atomic
                    verdict:
                      description: 'Failing: the release fails tasks that worked before. Undone: the previous one was restored for that reason. Resumed: it was undone, and has been rolled out again within the last hour.'
                      type: string
                      enum:
                        - Failing
                        - Undone
                        - Resumed
                    since:
                      description: When the verdict was reached.
                      type: string
                      maxLength: 64
                      format: date-time
                    tasks:
                      description: The tasks that fail since the release, those with the most failures first.
                      maxItems: 10
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 200
                            description: The name of the task.
                          errorType:
                            type: string
                            maxLength: 200
                            description: The class of its error.
                          failed:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: How many attempts failed, ran out of memory, or were retried because code is missing.
                            format: int64
                          total:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: How many attempts succeeded or failed.
                            format: int64
                          lastFailedAt:
                            type: string
                            maxLength: 64
                            format: date-time
                            description: When it last failed.
                          before:
                            type: object
                            properties:
                              failed:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: How many attempts failed, ran out of memory, or were retried because code is missing.
                                format: int64
                              total:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: How many attempts succeeded or failed.
                                format: int64
                            required:
                              - failed
                              - total
                            description: Its record before the release.
                          restored:
                            description: Its first attempts on the previous release after that was restored.
                            type: object
                            properties:
                              failed:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: How many attempts failed, ran out of memory, or were retried because code is missing.
                                format: int64
                              total:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: How many attempts succeeded or failed.
                                format: int64
                              errorType:
                                description: The class of the latest error.
                                type: string
                                maxLength: 200
                            required:
                              - failed
                              - total
                          isConclusive:
                            description: True if code is missing, older pods completed the task between its failures, or a second try failed alike.
                            type: boolean
                          isNetworkError:
                            description: True if the code or the cause of an error points to the network.
                            type: boolean
                          pool:
                            description: The pool in which it fails, if that is another with this image.
                            type: string
                            maxLength: 253
                        required:
                          - name
                          - errorType
                          - failed
                          - total
                          - lastFailedAt
                          - before
                      x-kubernetes-list-type: atomic
                    resumedFor:
                      description: 'Why the release was last rolled out again. BothFail: the previous release failed too. SecondTry: a short outage could explain the failures. Recovered: its last pods completed the tasks. CannotRestore: the previous template is gone, is refused or cannot start, or the Deployment is paused.'
                      type: string
                      enum:
                        - BothFail
                        - SecondTry
                        - Recovered
                        - CannotRestore
                    restoreFailure:
                      description: Why the previous template could not be restored.
                      type: string
                      maxLength: 200
                    secondTryAt:
                      description: When a release that is undone is rolled out again, unless its failures are conclusive.
                      type: string
                      maxLength: 64
                      format: date-time
                    undoCount:
                      description: How often the release has been undone.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                    restartedAt:
                      description: The Deployment's last restart before the release was undone.
                      type: string
                      maxLength: 200
                  required:
                    - release
                    - image
                  description: How the tasks of the current release end, compared with the release before it.
                recentFailures:
                  type: object
                  properties:
                    failed:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many attempts failed, ran out of memory, or were retried because code is missing.
                      format: int64
                    total:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many attempts succeeded or failed.
                      format: int64
                    task:
                      type: string
                      maxLength: 200
                      description: The task that failed last.
                    errorType:
                      type: string
                      maxLength: 200
                      description: The class of its error.
                    lastFailedAt:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When it failed.
                    downSidecar:
                      description: A sidecar that was down then, and is not one of neededSidecars.
                      type: string
                      maxLength: 200
                  required:
                    - failed
                    - total
                    - task
                    - errorType
                    - lastFailedAt
                  description: Present while nearly all of the pool's last ten tasks have failed, for up to an hour after the last.
                ejections:
                  description: The pods that were ejected in the last day. Those that are still out come first.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      pod:
                        type: string
                        maxLength: 256
                        description: The name of the pod.
                      node:
                        type: string
                        maxLength: 256
                        description: The name of its node.
                      state:
                        type: string
                        enum:
                          - Ejected
                          - Restarting
                          - Probation
                          - Readmitted
                          - Deleted
                        description: 'Ejected: the pod does not run the task that failed, and others only while its siblings are busy. Restarting: its worker restarts after its running tasks. Probation: it takes tasks, and one more failure may eject it. Readmitted: it is back in service. Deleted: it was deleted before that.'
                      reason:
                        type: string
                        enum:
                          - RepeatedFailures
                          - FatalError
                        description: Whether the pod failed where others succeeded, or had one of fatalErrors.
                      task:
                        type: string
                        maxLength: 256
                        description: The task that failed.
                      errorType:
                        type: string
                        maxLength: 256
                        description: The class of the error.
                      error:
                        description: 'The error with its message. Absent if the Helm chart sets showResults: false.'
                        type: string
                        maxLength: 256
                      at:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the pod was last ejected.
                      until:
                        description: 'In the state Ejected: the latest time at which the pod tries the task again.'
                        type: string
                        maxLength: 64
                        format: date-time
                      count:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: How often the pod has been ejected.
                        format: int64
                      restarts:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: How often its worker has restarted because of that.
                        format: int64
                    required:
                      - pod
                      - node
                      - state
                      - reason
                      - task
                      - errorType
                      - at
                      - count
                      - restarts
                  x-kubernetes-list-type: atomic
                replacedProcesses:
                  maxItems: 10
                  type: array
                  items:
                    type: object
                    properties:
                      pod:
                        type: string
                        maxLength: 253
                        description: The name of the pod.
                      count:
                        type: integer
                        minimum: 1
                        description: How many processes the pod has replaced.
                        format: int64
                      task:
                        type: string
                        maxLength: 1000
                        description: The task after which it replaced the last one.
                      cudaError:
                        description: The error of the dead CUDA context or vLLM engine. Absent if the task was killed after a cancel or its step's timeLimit.
                        type: string
                        maxLength: 100
                      at:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When it replaced the last one.
                    required:
                      - pod
                      - count
                      - task
                      - at
                  description: 'The pods that have replaced a process within the last day, the latest first: its CUDA context was dead, or its task did not stop.'
                wrongClocks:
                  maxItems: 5
                  type: array
                  items:
                    type: object
                    properties:
                      pod:
                        type: string
                        maxLength: 253
                        description: The name of the pod.
                      node:
                        description: Its node.
                        type: string
                        maxLength: 253
                      offsetSeconds:
                        type: integer
                        description: 'How far its clock is ahead. Negative: behind.'
                        format: int64
                    required:
                      - pod
                      - offsetSeconds
                    description: A pod.
                  x-kubernetes-list-type: atomic
                  description: Up to five pods whose clocks are over 5 s off, one for each node.
                remoteControl:
                  type: object
                  properties:
                    commands:
                      description: 'With celery.remoteControl Pool: the commands that hold for every pod.'
                      maxItems: 200
                      type: array
                      items:
                        type: object
                        properties:
                          method:
                            type: string
                            maxLength: 64
                            description: The command, such as rate_limit.
                          target:
                            type: string
                            maxLength: 1024
                            description: Its task, or the name of its queue in the broker.
                          arguments:
                            type: string
                            maxLength: 1024
                            description: Its arguments, as JSON.
                        required:
                          - method
                          - target
                          - arguments
                      x-kubernetes-list-type: atomic
                    revision:
                      description: Identifies the spec and the restart for which the commands hold.
                      type: string
                      maxLength: 256
                    hasUnread:
                      description: True if a command that only a worker can read may have resumed a cancelled queue.
                      type: boolean
                    missed:
                      description: A command that celery.remoteControl Pool would have kept or answered. Shown for a day.
                      type: object
                      properties:
                        method:
                          type: string
                          maxLength: 64
                          description: The command, such as ping.
                        at:
                          type: string
                          maxLength: 64
                          format: date-time
                          description: The hour in which it was sent.
                      required:
                        - method
                        - at
                    droppedAt:
                      description: The hour in which a command was last dropped before a worker had read it. This affects only commands that are not JSON. Shown for seven days.
                      type: string
                      maxLength: 64
                      format: date-time
                  description: 'With runtime Celery: what became of Celery''s remote control commands.'
                startup:
                  description: What a starting pod waits for, which pod is loading its code or model, and what failed while loading.
                  type: object
                  properties:
                    waiting:
                      description: The phase of the oldest pod that is starting, from its fifth second until its worker loads.
                      type: object
                      properties:
                        phase:
                          type: string
                          enum:
                            - Node
                            - Image
                            - InitContainer
                            - Sidecar
                            - Server
                            - Loading
                          description: 'What the pod waits for. Node: to be scheduled. Image: the pull of an image, or its volumes. InitContainer: that container''s end. Sidecar: its startup probe. Server: the readiness of a sidecar that tasks need. Loading: the worker''s code and model.'
                        container:
                          description: The container that it waits for.
                          type: string
                          maxLength: 63
                        pod:
                          type: string
                          maxLength: 253
                          description: The name of the pod.
                        since:
                          type: string
                          maxLength: 64
                          format: date-time
                          description: When the operator first saw it in this phase.
                      required:
                        - phase
                        - pod
                        - since
                    loading:
                      description: The pod that has been loading for the longest time, at its start or after a process ended.
                      type: object
                      properties:
                        pod:
                          type: string
                          maxLength: 253
                          description: The name of the pod.
                        since:
                          type: string
                          maxLength: 64
                          format: date-time
                          description: When it began to load.
                        isConnected:
                          type: boolean
                          description: Whether its worker reports. If not, it may also be waiting for the broker.
                      required:
                        - pod
                        - since
                        - isConnected
                    error:
                      description: An exception in a startup hook, a process that died while loading, or repeated uncaught errors, in a pod that kept running. It stays while the pool is scaled to zero, until the pod template changes.
                      type: object
                      properties:
                        pod:
                          type: string
                          maxLength: 253
                          description: The name of the pod.
                        message:
                          type: string
                          maxLength: 2400
                          description: 'What failed. If the Helm chart sets showResults: false, the exception''s text is left out.'
                      required:
                        - pod
                        - message
                why:
                  description: 'For the WHY column: the reason why the pool is missing or has ejected pods, what is wrong with its Celery beat pod, or else the reason for its latest scaling decision.'
                  type: string
                  maxLength: 64
                conditions:
                  description: 'Ready: the pool matches its spec. Reconciling: a change is rolling out. Stalled: a fault has lasted, or is Unknown while it may still pass. ScalingLimited: the load needs more pods than maxReplicas allows. PodsSchedulable: every pod is scheduled. SettingsSafe, with runtime Celery: no setting of the app loses, duplicates or hides tasks. BeatSending, with celery.beat: a pod is sending the periodic tasks. GpusUsable, with an accelerator: the GPUs of the pods work. WorkloadFollowed, with workloadRef: the Deployment exists, fits the pool and has no pods of its own.'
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
                selector:
                  description: The label selector for the pods of this pool. kubectl scale and autoscalers need it.
                  type: string
                  maxLength: 2048
                replicas:
                  description: Pods that exist.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                readyReplicas:
                  description: Pods whose worker has started.
                  type: integer
                  minimum: 0
                  maximum: 2147483647
                  format: int64
                slots:
                  description: The slots of all pods. A slot runs one task at a time. Absent while it is not known.
                  type: object
                  properties:
                    busy:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many tasks the pods are running. Each uses one slot.
                      format: int64
                    free:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: 'Idle slots: how many more tasks the pods could run now.'
                      format: int64
                    closedForSuspects:
                      description: Slots that stay unused so that a task that was running when a worker died can run alone.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                  required:
                    - busy
                    - free
                deviceTime:
                  description: How long the GPUs or other devices of the accelerator were busy and idle.
                  type: object
                  properties:
                    busySeconds:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Seconds spent running tasks, summed over all devices.
                      format: int64
                    idleSeconds:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Seconds in which devices were reserved and no task ran. A starting pod counts as idle.
                      format: int64
                    unknownSeconds:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: Seconds in which devices were reserved but usage is unknown, because no operator was watching or the broker did not respond.
                      format: int64
                    since:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The start of the counted period.
                    until:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: The end of the counted period. The numbers are written every five minutes, and when the last pod is gone.
                  required:
                    - busySeconds
                    - idleSeconds
                    - unknownSeconds
                    - since
                    - until
                gpuFaults:
                  description: Up to 20 pods whose GPUs do not work. While no worker reports, the last faults of the same release stay, except for GpuLost and DriverUnresponsive.
                  maxItems: 20
                  type: array
                  items:
                    type: object
                    properties:
                      pod:
                        type: string
                        maxLength: 253
                        description: The name of the pod.
                      node:
                        type: string
                        maxLength: 253
                        description: Its node.
                      reason:
                        type: string
                        enum:
                          - DriverMissing
                          - DriverFailed
                          - DriverUnresponsive
                          - DriverTooOld
                          - DevicesMissing
                          - GpuLost
                        description: The kind of fault, as in the condition GpusUsable.
                      error:
                        type: string
                        maxLength: 300
                        description: The error of the driver or the device plugin.
                      takesTasks:
                        type: boolean
                        description: Whether the pod still takes tasks, because the check is not required.
                    required:
                      - pod
                      - node
                      - reason
                      - error
                      - takesTasks
                    description: A pod.
                  x-kubernetes-list-type: atomic
                gpuUse:
                  description: How much the GPUs are used while tasks run. Updated about once a minute.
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
                    sampledSeconds:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: The time that meanPercent covers, summed over all devices.
                      format: int64
                    untouchedSeconds:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: For how long tasks have run since a sample last showed any utilization.
                      format: int64
                    since:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When the measurement began. It begins again with each release.
                    unknownBecause:
                      description: 'Why pods report no utilization. Mig: NVIDIA reports none for MIG devices. Shared: other pods use the same GPU, by time slicing or MPS. OtherVendor: the devices are not from NVIDIA. Sidecar: a sidecar has the GPUs, and the worker cannot see them. NoReading: NVML is missing, or does not respond. OlderWorker: only in a status that 0.9.0 wrote.'
                      type: string
                      enum:
                        - Mig
                        - Shared
                        - OtherVendor
                        - Sidecar
                        - OlderWorker
                        - NoReading
                  required:
                    - sampledSeconds
                    - untouchedSeconds
                    - since
                podStart:
                  description: How long pods took from their creation until they could begin tasks. Absent until one was measured.
                  type: object
                  properties:
                    usual:
                      type: string
                      maxLength: 32
                      description: The median of the recent pod startup times, such as 61.2s.
                    latest:
                      maxItems: 5
                      type: array
                      items:
                        type: string
                        maxLength: 32
                      x-kubernetes-list-type: atomic
                      description: The startup times of the latest pods, the newest first.
                    phases:
                      maxItems: 32
                      type: array
                      items:
                        type: object
                        properties:
                          phase:
                            type: string
                            enum:
                              - Node
                              - Image
                              - InitContainer
                              - Sidecar
                              - Server
                              - Loading
                            description: 'What the pod waits for. Node: to be scheduled. Image: the pull of an image, or its volumes. InitContainer: that container''s end. Sidecar: its startup probe. Server: the readiness of a sidecar that tasks need. Loading: the worker''s code and model.'
                          container:
                            description: The container that it waits for.
                            type: string
                            maxLength: 63
                          took:
                            type: string
                            maxLength: 32
                            description: How long the phase took, such as 41.5s.
                        required:
                          - phase
                          - took
                      x-kubernetes-list-type: atomic
                      description: The phases of the latest start, in their order.
                  required:
                    - usual
                    - latest
                ahead:
                  description: The expected work for which pods were started or kept.
                  type: object
                  properties:
                    pods:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many pods the pool has only because of expected work.
                      format: int64
                    guesses:
                      maxItems: 100
                      type: array
                      items:
                        type: object
                        properties:
                          id:
                            type: string
                            maxLength: 400
                            description: The unique id of this prediction.
                          work:
                            type: string
                            maxLength: 400
                            description: A description of the expected work, such as "train of Workflow nightly-1" for the step named train.
                          workflow:
                            description: The Workflow whose step is expected, if there is one.
                            type: string
                            maxLength: 253
                          source:
                            type: string
                            maxLength: 64
                            description: 'The source of the prediction: Timer, DelayedMessage, Schedule, Beat or History.'
                          expectedAt:
                            type: string
                            maxLength: 64
                            format: date-time
                            description: When the work was expected to arrive, as predicted when pods were reserved for it.
                          pods:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: How many pods are reserved for this expected work now.
                            format: int64
                          since:
                            description: When pods were reserved for this expected work. Absent while none are reserved.
                            type: string
                            maxLength: 64
                            format: date-time
                          kept:
                            description: True if the pods that are reserved for this expected work already existed, and would otherwise have been removed.
                            type: boolean
                          spent:
                            description: The total time of earlier pod reservations for this expected work. This counts towards the time limit in autoscaling.startAhead.
                            type: string
                            maxLength: 32
                        required:
                          - id
                          - work
                          - source
                          - expectedAt
                          - pods
                        description: Work that is expected.
                      x-kubernetes-list-type: atomic
                      description: 'The work that autoscaling.startAhead predicts: work for which pods are reserved now, and work that had pods reserved earlier and has not arrived yet.'
                  required:
                    - pods
                    - guesses
                adaptive:
                  description: 'With autoscaling.policy Adaptive: how long tasks have waited, and how busy the pods were.'
                  type: object
                  properties:
                    targetWait:
                      type: string
                      maxLength: 32
                      description: The time within which 95% of tasks should begin.
                    p95Wait:
                      description: The time within which 95% of tasks began, over about the last hour in which the pool had pods. It is estimated from the depths of the queues. Absent until a task has begun.
                      type: string
                      maxLength: 32
                    busyPercent:
                      description: The share of the pods' slot time that tasks used in the same period, pod starts included.
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      format: int64
                    obstacle:
                      description: Present while no scaling decision can keep targetWait. One sentence that says why.
                      type: string
                      maxLength: 512
                    measurements:
                      description: What the policy has measured, for the next operator. The format may change.
                      type: string
                      maxLength: 8192
                  required:
                    - targetWait
                expiredTasks:
                  description: The tasks that expired while they waited for the first pod. Removed after a day without one.
                  type: object
                  properties:
                    count:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many tasks expired.
                      format: int64
                    inferred:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many of them are known only because they left a RabbitMQ queue that nobody consumed. A purge looks the same.
                      format: int64
                    lastAt:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When the latest one was noticed.
                  required:
                    - count
                    - inferred
                    - lastAt
                unusedPods:
                  description: 'With autoscaling.policy QueueDepth: how many pods were started in vain. Absent below three.'
                  type: object
                  properties:
                    count:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many of them never ran a task.
                      format: int64
                    of:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: The latest pods that were started for waiting tasks and removed again, at most 50.
                      format: int64
                  required:
                    - count
                    - of
                beat:
                  description: 'With spec.celery.beat: the last and the next run of each periodic task in the beat schedule.'
                  type: object
                  properties:
                    entryCount:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: How many entries the schedule has.
                      format: int64
                    entries:
                      maxItems: 200
                      type: array
                      items:
                        type: object
                        properties:
                          name:
                            type: string
                            maxLength: 300
                            description: The key in beat_schedule, or the name of the periodic task in the database.
                          task:
                            type: string
                            maxLength: 300
                            description: The task that the entry sends.
                          schedule:
                            type: string
                            maxLength: 300
                            description: 'When the entry is due: an interval such as every 5m, or cron fields (minute, hour, day, month, weekday) and the time zone.'
                          lastRunAt:
                            description: When the entry was last sent. Absent before its first run.
                            type: string
                            maxLength: 64
                            format: date-time
                          lastTaskId:
                            description: The id of the task that was last sent.
                            type: string
                            maxLength: 300
                          lastQueue:
                            description: The queue to which the task was last sent, by its name in the broker. Before the first run of an entry that expires, the queue to which the app routes it.
                            type: string
                            maxLength: 300
                          nextRunAt:
                            description: When the entry is due next. Absent after a one-off entry has run, and if a custom schedule class of the app decides the time.
                            type: string
                            maxLength: 64
                            format: date-time
                          sent:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: How many times beat has sent the task of this entry.
                            format: int64
                          missed:
                            type: integer
                            minimum: 0
                            maximum: 2147483647
                            description: How many scheduled runs were missed, because several came due while beat was unavailable, or the task could not be sent.
                            format: int64
                          lastMissedAt:
                            description: The scheduled time of the latest missed run.
                            type: string
                            maxLength: 64
                            format: date-time
                          expires:
                            description: How long after it is sent a run expires, such as 60s.
                            type: string
                            maxLength: 300
                          expired:
                            description: The runs that were sent, but expired before a worker of a WorkerPool began them.
                            type: object
                            properties:
                              runs:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: How many runs expired. For an entry that is sent every few seconds, not all are counted.
                                format: int64
                              taskId:
                                type: string
                                maxLength: 300
                                description: The task id of the latest expired run.
                            required:
                              - runs
                              - taskId
                          error:
                            description: Why the latest run could not be sent. Cleared when a run is sent.
                            type: string
                            maxLength: 300
                          failing:
                            description: The latest consecutive runs whose task failed in a WorkerPool. Cleared by the next run that does not fail.
                            type: object
                            properties:
                              runs:
                                type: integer
                                minimum: 0
                                maximum: 2147483647
                                description: The number of consecutive failed runs. For an entry that is sent every few seconds, not all are counted.
                                format: int64
                              taskId:
                                type: string
                                maxLength: 300
                                description: The task id of the latest failed run.
                              error:
                                type: string
                                maxLength: 300
                                description: 'The error of the latest failed run. If the Helm chart sets showResults: false, only the exception class is shown.'
                            required:
                              - runs
                              - taskId
                              - error
                        required:
                          - name
                          - task
                          - schedule
                          - sent
                          - missed
                      x-kubernetes-list-type: atomic
                      description: The schedule entries, sorted by name. The list is limited to 200. Entries with errors, failures or missed runs are chosen first, then those that are due soonest.
                  required:
                    - entryCount
                    - entries
                lastDecision:
                  description: The latest decision about the number of pods, with its inputs.
                  type: object
                  properties:
                    replicas:
                      type: integer
                      minimum: 0
                      maximum: 2147483647
                      description: The desired number of pods.
                      format: int64
                    reason:
                      type: string
                      maxLength: 64
                      description: The cause of the decision, as one CamelCase word.
                    at:
                      type: string
                      maxLength: 64
                      format: date-time
                      description: When the decision was made.
                    message:
                      description: 'Details of the decision. If the reason is StartAhead: the expected work for which pods were started or kept. If it is Window: that window. Otherwise, with autoscaling.policy Adaptive: the reason in one sentence. Otherwise, if autoscaling.targetWait is set: how inputs.tasksPerSlot was computed, or why it is not known yet.'
                      type: string
                      maxLength: 1024
                    resize:
                      description: Why and when the pool got this size, if that differs from reason and at.
                      type: object
                      properties:
                        reason:
                          type: string
                          maxLength: 64
                          description: The cause of the change, as one CamelCase word.
                        at:
                          type: string
                          maxLength: 64
                          format: date-time
                          description: When the number of pods changed.
                      required:
                        - reason
                        - at
                    inputs:
                      type: object
                      properties:
                        waiting:
                          description: Messages waiting in the queues. Absent when it was not known.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        held:
                          description: Tasks of Workflows that were ready to run, but that the operator had not sent to the broker yet (backpressure). Absent when it was not known.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        inFlight:
                          description: Messages that workers had received and not finished. Absent when it was not known.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        slotsPerReplica:
                          description: How many tasks one pod runs at the same time.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        batchSize:
                          description: How many single calls one worker slot runs as a batch, as the workers have reported from their tasks' options. slotsPerReplica includes it. Absent while calls run alone.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        tasksPerSlot:
                          description: How many tasks may wait or run for each worker slot before another pod is added. A slot runs one task at a time. With autoscaling.targetWait, the operator computed this number.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        targetWait:
                          description: How long a task may wait, if the spec sets targetWait.
                          type: string
                          maxLength: 32
                        maxIdle:
                          description: How long spare pods may stay, if the spec sets maxIdle.
                          type: string
                          maxLength: 32
                        taskTime:
                          description: How long a task takes on average, such as 1.5s. Only with targetWait, and absent while unknown.
                          type: string
                          maxLength: 32
                        currentReplicas:
                          description: The number of pods requested before this decision.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        minReplicas:
                          description: The minimum number of pods at that time.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                        maxReplicas:
                          description: The maximum number of pods at that time.
                          type: integer
                          minimum: 0
                          maximum: 2147483647
                          format: int64
                      description: All inputs of the decision.
                  required:
                    - replicas
                    - reason
                    - at
                    - inputs
                earlierDecisions:
                  description: The sizes that the pool had before the latest decision, the newest first, each with why and when it began.
                  maxItems: 10
                  type: array
                  items:
                    type: object
                    properties:
                      replicas:
                        type: integer
                        minimum: 0
                        maximum: 2147483647
                        description: The desired number of pods.
                        format: int64
                      reason:
                        type: string
                        maxLength: 64
                        description: The cause of the decision, as one CamelCase word.
                      at:
                        type: string
                        maxLength: 64
                        format: date-time
                        description: When the decision was made.
                    required:
                      - replicas
                      - reason
                      - at
                  x-kubernetes-list-type: atomic
              description: The observed state of the pool.
              default:
                observedGeneration: 0
