# As they stood at 2027-01-04T15:35:22.199Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 84e9b81e-96e3-402e-bed0-c394feb89910
  creationTimestamp: '2027-01-04T15:34:08Z'
  labels:
    kubernetes.io/metadata.name: released
spec:
  finalizers:
    - kubernetes
status:
  phase: Active
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: celery
  namespace: released
  uid: 4272acd1-9dd9-48f7-a4b2-f40b337b13b5
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 4
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:55Z'
      message: tasks are sent to queue celery of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:55Z'
      message: 'cannot check whether RabbitMQ drops messages from queue celery: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:34:55Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:35:07Z'
  queueName: celery
  rateIn: 6/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:08Z'
  generation: 1
  name: default
  namespace: released
  uid: d86622b9-1430-4566-ae08-5f5e67933a2c
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: default
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: first
  namespace: released
  uid: 6d307bcb-5650-4a13-b4a5-8985b77ca321
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: first
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: tasks are sent to queue first of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: first
  rateIn: 3/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: later
  namespace: released
  uid: c16b8a8e-b651-4738-afcc-ae04d0b77161
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: later
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:08Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 2790988b-fb3e-4f01-95ef-27bd9a97870c
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 0
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: nobody
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:34:41Z'
  generation: 1
  name: python
  namespace: released
  uid: 27f52a6b-7823-4615-9989-0b71732f24f0
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
      - db: 3
        id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
        prefix: ''
        server: 127.0.0.1:29919
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:48Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:53Z'
      message: 'the Redis at 127.0.0.1:29919 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: python
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29919
      id: 48bead149d75f7ea2c3a252a9872ae0279012dd6
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:34:08Z'
  generation: 1
  name: default
  namespace: released
  uid: 68815cb2-ee12-49b2-ad6d-766064fcaaf3
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - default
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:41Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:34:41Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:34:41Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=default
  slots:
    busy: 0
    free: 0
  template:
    hash: 8da1eeb9b51bae60
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: first
  namespace: released
  uid: c29c5485-3547-4414-98f7-5b294e00b565
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - first
    - later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:46Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:34:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:34:42Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=first
  slots:
    busy: 0
    free: 0
  template:
    hash: 1e4b99b37f27e9dd
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:34:08Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 3226709f-5196-410e-9449-ba0bd5fdfedb
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - nobody
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:47Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:34:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:34:42Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=nobody
  slots:
    busy: 0
    free: 0
  template:
    hash: 1d874269a662ff39
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: python
  namespace: released
  uid: 842a4e28-edc1-4b02-a719-6dc0179d58b5
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 0
    scaleDownDelay: 60s
    tasksPerSlot: 1
  celery:
    app: pods
    pool: prefork
    remoteControl: Pool
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - python
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:49Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:34:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:34:49Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    reason: NoDemand
    replicas: 0
    resize:
      at: '2027-01-04T15:34:46Z'
      reason: UnknownDepth
  observedGeneration: 1
  readyReplicas: 0
  remoteControl:
    commands:
      - arguments: '{"task_name":"nap","hard":null,"soft":0.5}'
        method: time_limit
        target: nap
    revision: '842a4e28-edc1-4b02-a719-6dc0179d58b5 1 4aeaf4d33b4525d2 '
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: e0e40f2160717341
    state: Unverified
  why: NoDemand
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:34:42Z'
  generation: 1
  name: python-pickle
  namespace: released
  uid: a8887414-6282-44e9-83d2-52a29996b7c3
spec:
  celery:
    app: serializing
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - celery
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:34:53Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:34:46Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:34:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:34:46Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python-pickle
  slots:
    busy: 0
    free: 0
  template:
    hash: c0402f1a33705ac1
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: a6272391-4c19-43a7-b49e-382a617ccec9
  generation: 2
  creationTimestamp: '2027-01-04T15:34:42Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 430224d9a5bd4ab012b008959d26b5bcca84b6090fb5431fbda4bd771750f440
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 68815cb2-ee12-49b2-ad6d-766064fcaaf3
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: default
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: default
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: default
      annotations:
        arpeggio.dev/connection-version: aa3e4b0d-9457-46a8-916b-3ca939e9588b/385
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: arpeggio
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: arpeggio
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
            defaultMode: 420
      containers:
        - name: worker
          image: none
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: default
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: default
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: ARPEGGIO_POD_UID
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.uid
            - name: ARPEGGIO_POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
          resources: {}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: connection
              readOnly: true
              mountPath: /etc/arpeggio/connection
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
            timeoutSeconds: 5
            periodSeconds: 30
            successThreshold: 1
            failureThreshold: 10
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
              httpHeaders:
                - name: arpeggio-readiness
                  value: 'true'
            timeoutSeconds: 60
            periodSeconds: 2
            successThreshold: 1
            failureThreshold: 2147483647
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: Always
          securityContext:
            capabilities:
              drop:
                - ALL
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
      restartPolicy: Always
      terminationGracePeriodSeconds: 3615
      dnsPolicy: ClusterFirst
      automountServiceAccountToken: false
      shareProcessNamespace: true
      securityContext:
        runAsUser: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      schedulerName: default-scheduler
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      enableServiceLinks: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 25%
      maxSurge: 25%
  minReadySeconds: 10
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:43Z'
      lastTransitionTime: '2027-01-04T15:34:43Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:51Z'
      lastTransitionTime: '2027-01-04T15:34:42Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-69694b84fb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: first
  namespace: released
  uid: 635fab8c-5f01-4520-a911-cbe51c90cfe3
  generation: 2
  creationTimestamp: '2027-01-04T15:34:43Z'
  labels:
    app.kubernetes.io/instance: first
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: first
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1e4b99b37f27e9dd
    arpeggio.dev/connection-digest: 430224d9a5bd4ab012b008959d26b5bcca84b6090fb5431fbda4bd771750f440
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: first
      uid: c29c5485-3547-4414-98f7-5b294e00b565
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: first
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: first
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: first
      annotations:
        arpeggio.dev/connection-version: aa3e4b0d-9457-46a8-916b-3ca939e9588b/385
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: arpeggio
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: arpeggio
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
            defaultMode: 420
      containers:
        - name: worker
          image: none
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: first,later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: first
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: ARPEGGIO_POD_UID
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.uid
            - name: ARPEGGIO_POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
          resources: {}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: connection
              readOnly: true
              mountPath: /etc/arpeggio/connection
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
            timeoutSeconds: 5
            periodSeconds: 30
            successThreshold: 1
            failureThreshold: 10
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
              httpHeaders:
                - name: arpeggio-readiness
                  value: 'true'
            timeoutSeconds: 60
            periodSeconds: 2
            successThreshold: 1
            failureThreshold: 2147483647
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: Always
          securityContext:
            capabilities:
              drop:
                - ALL
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
      restartPolicy: Always
      terminationGracePeriodSeconds: 3615
      dnsPolicy: ClusterFirst
      automountServiceAccountToken: false
      shareProcessNamespace: true
      securityContext:
        runAsUser: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      schedulerName: default-scheduler
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      enableServiceLinks: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 25%
      maxSurge: 25%
  minReadySeconds: 10
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:43Z'
      lastTransitionTime: '2027-01-04T15:34:43Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:51Z'
      lastTransitionTime: '2027-01-04T15:34:43Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "first-77b8c9f56b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: f6fa8523-3a8e-4740-af16-d83d4bbb82b2
  generation: 2
  creationTimestamp: '2027-01-04T15:34:42Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 430224d9a5bd4ab012b008959d26b5bcca84b6090fb5431fbda4bd771750f440
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 3226709f-5196-410e-9449-ba0bd5fdfedb
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: nobody
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: nobody
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: nobody
      annotations:
        arpeggio.dev/connection-version: aa3e4b0d-9457-46a8-916b-3ca939e9588b/385
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: arpeggio
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: arpeggio
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: arpeggio
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
            defaultMode: 420
      containers:
        - name: worker
          image: none
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: nobody
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: nobody
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.name
            - name: ARPEGGIO_POD_UID
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.uid
            - name: ARPEGGIO_POD_NAMESPACE
              valueFrom:
                fieldRef:
                  apiVersion: v1
                  fieldPath: metadata.namespace
          resources: {}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: connection
              readOnly: true
              mountPath: /etc/arpeggio/connection
          livenessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
            timeoutSeconds: 5
            periodSeconds: 30
            successThreshold: 1
            failureThreshold: 10
          readinessProbe:
            httpGet:
              path: /healthz
              port: 8080
              scheme: HTTP
              httpHeaders:
                - name: arpeggio-readiness
                  value: 'true'
            timeoutSeconds: 60
            periodSeconds: 2
            successThreshold: 1
            failureThreshold: 2147483647
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: Always
          securityContext:
            capabilities:
              drop:
                - ALL
            runAsNonRoot: true
            readOnlyRootFilesystem: true
            allowPrivilegeEscalation: false
      restartPolicy: Always
      terminationGracePeriodSeconds: 3615
      dnsPolicy: ClusterFirst
      automountServiceAccountToken: false
      shareProcessNamespace: true
      securityContext:
        runAsUser: 65532
        runAsGroup: 65532
        runAsNonRoot: true
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      schedulerName: default-scheduler
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      enableServiceLinks: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 25%
      maxSurge: 25%
  minReadySeconds: 10
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:43Z'
      lastTransitionTime: '2027-01-04T15:34:43Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:34:50Z'
      lastTransitionTime: '2027-01-04T15:34:42Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-d5f544bb6" has successfully progressed.
