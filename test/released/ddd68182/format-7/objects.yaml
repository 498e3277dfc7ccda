# As they stood at 2027-01-04T15:17:38.890Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 9e5291c2-2e92-4dc0-b04b-d416e30ab557
  creationTimestamp: '2027-01-04T15:16:55Z'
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
  creationTimestamp: '2027-01-04T15:16:57Z'
  generation: 1
  name: brief
  namespace: released
  uid: 5fef4f4e-c001-4df4-bbc3-a09fd53cbd71
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
    queueName: brief
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: tasks are sent to queue brief of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: 'the Redis at 127.0.0.1:29827 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: brief
  rateIn: 29/m
  rateOut: 29/m
  rateTaken: 0/m
  redisServers:
    - address: 127.0.0.1:29827
      id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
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
  creationTimestamp: '2027-01-04T15:16:55Z'
  generation: 1
  name: default
  namespace: released
  uid: c53b368d-32c0-46c7-86eb-9f22ed9cc0af
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: 'the Redis at 127.0.0.1:29827 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:16:58Z'
  queueName: default
  rateIn: 6/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29827
      id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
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
  creationTimestamp: '2027-01-04T15:17:13Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 74632b57-fba7-4ef3-9ddd-dc72359af2f2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
    queueName: delayed
  conditions:
    - lastTransitionTime: '2027-01-04T15:17:13Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:17:13Z'
      message: 'the Redis at 127.0.0.1:29827 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:17:14Z'
  queueName: delayed
  rateIn: 17/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:29827
      id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 2
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:16:57Z'
  generation: 1
  name: gpu
  namespace: released
  uid: b36d80ab-dd1e-444e-b71e-46106332315d
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: 'the Redis at 127.0.0.1:29827 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: gpu
  rateIn: 72/m
  rateOut: 72/m
  redisServers:
    - address: 127.0.0.1:29827
      id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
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
  creationTimestamp: '2027-01-04T15:16:55Z'
  generation: 1
  name: nobody
  namespace: released
  uid: eaf2d98f-bf8f-4b9c-8577-8e263c19afc6
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
      - db: 0
        id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
        prefix: ''
        server: 127.0.0.1:29827
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: 'the Redis at 127.0.0.1:29827 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29827
      id: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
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
  creationTimestamp: '2027-01-04T15:16:57Z'
  generation: 1
  name: brief
  namespace: released
  uid: 2dc526b3-32c3-4ba2-880c-79772dc6a0c2
spec:
  autoscaling:
    idleTimeout: 1s
    maxReplicas: 3
    minReplicas: 0
    scaleDownDelay: 1s
    tasksPerSlot: 1
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - brief
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:17:01Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:17:00Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-04T15:16:59Z'
      reason: MaxReplicas
      replicas: 3
    - at: '2027-01-04T15:16:57Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-04T15:17:01Z'
    inputs:
      currentReplicas: 3
      held: 0
      inFlight: 0
      maxReplicas: 3
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    reason: NoDemand
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=brief
  slots:
    busy: 0
    free: 0
  template:
    hash: 0b0d0f05ba0b6586
    state: Unverified
  unusedPods:
    count: 3
    of: 3
  why: NoDemand
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:16:55Z'
  generation: 1
  name: default
  namespace: released
  uid: c243aaec-49e5-42ca-9183-795bb9fbc9b5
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
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:57Z'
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
  creationTimestamp: '2027-01-04T15:17:13Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 2461a9ad-5dfa-4e80-8327-dddca06fae67
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - delayed
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:17:13Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:17:13Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:17:13Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:17:13Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=delayed
  slots:
    busy: 0
    free: 0
  template:
    hash: 0f91419a9c24fba8
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:16:57Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 99c8ec1e-cd62-4d3f-ba2b-089aadb58792
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 0
    policy: Adaptive
    scaleDownDelay: 60s
    targetWait: 5s
    tasksPerSlot: 1
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - gpu
  runtime: TypeScript
status:
  adaptive:
    busyPercent: 100
    measurements: '{"atMs":1799075833218,"activeAtMs":1799075833218,"forecast":{"fast":{"timeMs":13360,"workedMs":36368,"growth":-2.635},"slow":{"timeMs":15541,"workedMs":40742,"growth":-0.356},"trial":{"timeMs":8846,"workedMs":33562,"growth":-15},"predicted":0,"excess":0,"weight":0},"budget":{"timeMs":15850,"workedMs":41340,"tasks":20.999,"late":0,"cold":0,"afterPause":0,"pauseMs":1517},"bursts":[],"results":{"waits":[1,0,0,0,0,0,0,0,0,0,0,0.997,0,0,0,0,0,0,2.992,0.997,0,0,3.992,0,3.994,0,3.996,0.999,1.999],"workedMs":41278,"slotMs":13531},"work":{"ended":20,"workedMs":41343},"reservePods":1}'
    p95Wait: 12s
    targetWait: 5s
  conditions:
    - lastTransitionTime: '2027-01-04T15:17:25Z'
      message: 'the worker in pod gpu-7d4f5ccfc9-k8h8p on node cpu-1 has not reported to the Redis at 127.0.0.1:29827 since 2027-01-04T15:17:13Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:17:11Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-04T15:16:57Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-04T15:17:13Z'
    inputs:
      currentReplicas: 1
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      targetWait: 5s
      taskTime: 2.068s
      waiting: 0
    message: tasks are expected to keep 2.4 slots busy on average, and a further pod would take 1.5s to start; autoscaling.maxIdle lets spare pods stay for up to 30m after the last task
    reason: ExpectedLoad
    replicas: 1
    resize:
      at: '2027-01-04T15:16:59Z'
      reason: MaxReplicas
  observedGeneration: 1
  podStart:
    latest:
      - 1.5s
    usual: 1.5s
  readyReplicas: 0
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  template:
    hash: 5dfb79894d2db958
    state: Verified
  why: WorkerUnresponsive
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:16:55Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 85ad7d50-fda0-46e9-9eb4-179774b69c6c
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
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:57Z'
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
apiVersion: apps/v1
kind: Deployment
metadata:
  name: brief
  namespace: released
  uid: 14453f5f-df64-4c17-a857-27bedbc23cba
  generation: 3
  creationTimestamp: '2027-01-04T15:16:57Z'
  labels:
    app.kubernetes.io/instance: brief
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: brief
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.0b0d0f05ba0b6586
    arpeggio.dev/connection-digest: 1340013a314d2625f73a0055035690f3f37a97f856766b56c771cf1690b16677
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: brief
      uid: 2dc526b3-32c3-4ba2-880c-79772dc6a0c2
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: brief
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: brief
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: brief
      annotations:
        arpeggio.dev/connection-version: f2470c71-741e-460b-ab56-197708911709/365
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
              value: brief
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: brief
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
  observedGeneration: 3
  terminatingReplicas: 0
  conditions:
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "brief-5d4857fdbc" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:17:01Z'
      lastTransitionTime: '2027-01-04T15:17:01Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 607234a6-8b09-4065-ad8b-533160301377
  generation: 2
  creationTimestamp: '2027-01-04T15:16:57Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 1340013a314d2625f73a0055035690f3f37a97f856766b56c771cf1690b16677
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: c243aaec-49e5-42ca-9183-795bb9fbc9b5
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
        arpeggio.dev/connection-version: f2470c71-741e-460b-ab56-197708911709/365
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
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-64f47bf4f9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: delayed
  namespace: released
  uid: 284fd88c-cea3-48b4-a5af-50aae72a62ad
  generation: 1
  creationTimestamp: '2027-01-04T15:17:13Z'
  labels:
    app.kubernetes.io/instance: delayed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: delayed
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.0f91419a9c24fba8
    arpeggio.dev/connection-digest: 1340013a314d2625f73a0055035690f3f37a97f856766b56c771cf1690b16677
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: delayed
      uid: 2461a9ad-5dfa-4e80-8327-dddca06fae67
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: delayed
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: delayed
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: delayed
      annotations:
        arpeggio.dev/connection-version: f2470c71-741e-460b-ab56-197708911709/365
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
              value: delayed
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: delayed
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
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:17:13Z'
      lastTransitionTime: '2027-01-04T15:17:13Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:17:13Z'
      lastTransitionTime: '2027-01-04T15:17:13Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "delayed-7b7444f8d7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 17739378-db5a-4966-abdf-8d1dfc9f9de1
  generation: 3
  creationTimestamp: '2027-01-04T15:16:57Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.5dfb79894d2db958
    arpeggio.dev/connection-digest: 1340013a314d2625f73a0055035690f3f37a97f856766b56c771cf1690b16677
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 99c8ec1e-cd62-4d3f-ba2b-089aadb58792
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: gpu
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: gpu
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: gpu
      annotations:
        arpeggio.dev/connection-version: f2470c71-741e-460b-ab56-197708911709/365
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
              value: gpu
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: gpu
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
  observedGeneration: 3
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-7d4f5ccfc9" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:17:09Z'
      lastTransitionTime: '2027-01-04T15:17:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 2203567b-9809-4241-bddf-1dd628f1ae49
  generation: 2
  creationTimestamp: '2027-01-04T15:16:57Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 1340013a314d2625f73a0055035690f3f37a97f856766b56c771cf1690b16677
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 85ad7d50-fda0-46e9-9eb4-179774b69c6c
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
        arpeggio.dev/connection-version: f2470c71-741e-460b-ab56-197708911709/365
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
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:57Z'
      lastTransitionTime: '2027-01-04T15:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-659557967c" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: fenced 1095f71f-abca-474d-b26b-03865f4aeaa9 Running
  creationTimestamp: '2027-01-04T15:16:57Z'
  generation: 1
  name: fenced
  namespace: released
  uid: 1095f71f-abca-474d-b26b-03865f4aeaa9
spec:
  chain:
    - args:
        - 1
        - 2
      task: add
    - task: square
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ar3tlqwEAQAAAgC90ZmKrjQAAAMDAQAAAwMBAACG4Zzt
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool default has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev default -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:16:57Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: bc7ad6deeddef44e434ec6c3a8588a785eb3e9bb
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 1095f71f-abca-8000-8000-000000000000
  rev: 1
  round: 0
  run: 1095f71fabca
  running: 1
  shape: add → square
  startedAt: '2027-01-04T15:16:57Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 1095f71f-abca-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: square
  stuckPool: default
  tasks:
    - add
    - square
  total: 2
