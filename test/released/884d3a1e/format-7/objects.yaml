# As they stood at 2027-01-08T17:06:17.629Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: e4c72126-920b-48ba-9d77-1a275a79a828
  creationTimestamp: '2027-01-08T17:04:14Z'
  labels:
    kubernetes.io/metadata.name: released
spec:
  finalizers:
    - kubernetes
status:
  phase: Active
---
kind: Secret
apiVersion: v1
metadata:
  name: arpeggio-operator-key
  namespace: arpeggio-system
  uid: 9b85cb16-5ad1-4cdb-85e2-074d38b9bc23
  creationTimestamp: '2027-01-08T17:04:09Z'
  labels:
    app.kubernetes.io/instance: arpeggio
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: arpeggio
    app.kubernetes.io/part-of: arpeggio
    app.kubernetes.io/version: 0.10.0
    helm.sh/chart: arpeggio-0.10.0
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    helm.sh/resource-policy: keep
data:
  key: 21puE1qRlFbajEGm9eKfweUSys7C93WlrLC1pJx3MGs=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:04:19Z'
  generation: 1
  name: brief
  namespace: released
  uid: addfa3df-a53a-43f3-a47e-acf315b05e35
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
    queueName: brief
  conditions:
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: tasks are sent to queue brief of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:20Z'
      message: 'the Redis at 127.0.0.1:22118 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22118
      id: a6505f9c50598f9a62075a019327ab524d2167b5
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
  creationTimestamp: '2027-01-08T17:04:14Z'
  generation: 1
  name: default
  namespace: released
  uid: 37c6c12f-dd40-4052-8690-8ae46e1eabdd
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:20Z'
      message: 'the Redis at 127.0.0.1:22118 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T17:04:22Z'
  queueName: default
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22118
      id: a6505f9c50598f9a62075a019327ab524d2167b5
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
  creationTimestamp: '2027-01-08T17:05:50Z'
  generation: 1
  name: delayed
  namespace: released
  uid: be60704d-b58a-4e7a-afaa-02b7479985a4
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
    queueName: delayed
  conditions:
    - lastTransitionTime: '2027-01-08T17:05:50Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:05:50Z'
      message: 'the Redis at 127.0.0.1:22118 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T17:05:53Z'
  queueName: delayed
  rateIn: 14/m
  rateOut: 10/m
  redisServers:
    - address: 127.0.0.1:22118
      id: a6505f9c50598f9a62075a019327ab524d2167b5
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
  creationTimestamp: '2027-01-08T17:04:19Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 203aa5a3-85fb-47c1-aafa-86029cdf368e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:20Z'
      message: 'the Redis at 127.0.0.1:22118 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22118
      id: a6505f9c50598f9a62075a019327ab524d2167b5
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
  creationTimestamp: '2027-01-08T17:04:14Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 28a826f5-9326-4554-934a-22f8ddb1a4f6
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
      - db: 0
        id: a6505f9c50598f9a62075a019327ab524d2167b5
        prefix: ''
        server: 127.0.0.1:22118
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:20Z'
      message: 'the Redis at 127.0.0.1:22118 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22118
      id: a6505f9c50598f9a62075a019327ab524d2167b5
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
  creationTimestamp: '2027-01-08T17:04:19Z'
  generation: 1
  name: brief
  namespace: released
  uid: 32e13c54-9774-418a-856a-bbe512f359fc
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
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:24Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-08T17:04:23Z'
      reason: MaxReplicas
      replicas: 3
    - at: '2027-01-08T17:04:19Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-08T17:04:25Z'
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
  releaseHealth:
    history:
      - image: none
        release: 0b0d0f05ba0b6586
        sources: []
    image: none
    release: 0b0d0f05ba0b6586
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
  creationTimestamp: '2027-01-08T17:04:14Z'
  generation: 1
  name: default
  namespace: released
  uid: 335e6efc-0974-4c26-bcde-989ef44e4f68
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
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:04:19Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 8da1eeb9b51bae60
        sources: []
    image: none
    release: 8da1eeb9b51bae60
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
  creationTimestamp: '2027-01-08T17:05:50Z'
  generation: 1
  name: delayed
  namespace: released
  uid: c80d26df-2185-4f5d-bd4a-2054aa5dc8bb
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
    - lastTransitionTime: '2027-01-08T17:05:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:05:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:05:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:05:50Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 0f91419a9c24fba8
        sources: []
    image: none
    release: 0f91419a9c24fba8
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
  creationTimestamp: '2027-01-08T17:04:19Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 9215ac0f-7cf8-4a50-8849-e8695671036d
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
    busyPercent: 47
    measurements: '{"atMs":1799427950252,"activeAtMs":1799427875233,"forecast":{"fast":{"timeMs":38963,"workedMs":7083,"growth":-0.562},"slow":{"timeMs":80909,"workedMs":33836,"growth":-0.325},"trial":{"timeMs":15010,"workedMs":0,"growth":0},"predicted":0.34,"excess":0,"weight":0},"budget":{"timeMs":90348,"workedMs":41226,"tasks":20.981,"late":0,"cold":0,"afterPause":0,"pauseMs":0},"bursts":[],"results":{"waits":[0.979,0,0,0,0,0,0,0,0,0,0,0.977,0,0,0,0,0,0,3.909,0,0,0,3.911,0,0.978,2.935,2.936,0.979,2.938],"workedMs":40368,"slotMs":86057},"work":{"ended":20,"workedMs":41264},"reservePods":0}'
    p95Wait: 12s
    targetWait: 5s
  conditions:
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:35Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-08T17:04:23Z'
      reason: MaxReplicas
      replicas: 1
    - at: '2027-01-08T17:04:19Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-08T17:05:50Z'
    inputs:
      currentReplicas: 1
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      targetWait: 5s
      taskTime: 2.064s
      waiting: 0
    message: no task waits or runs, and keeping a pod would cost more than starting one
    reason: NoDemand
    replicas: 0
  observedGeneration: 1
  podStart:
    latest:
      - 1.1s
    usual: 1.1s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 5dfb79894d2db958
        sources: []
    image: none
    release: 5dfb79894d2db958
    workingSince: '2027-01-08T17:04:26Z'
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  slots:
    busy: 0
    free: 0
  template:
    hash: 5dfb79894d2db958
    state: Verified
  why: NoDemand
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T17:04:14Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 2a4ae2ca-bf37-423d-b580-599c32dc32d9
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
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:04:19Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:04:19Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 1d874269a662ff39
        sources: []
    image: none
    release: 1d874269a662ff39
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
  uid: b02bcf5e-cf5b-4363-b6eb-560ff5e20a9e
  generation: 4
  creationTimestamp: '2027-01-08T17:04:19Z'
  labels:
    app.kubernetes.io/instance: brief
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: brief
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.0b0d0f05ba0b6586
    arpeggio.dev/connection-digest: c1657ed0dcf6a1d3ae0b6586c5aadfee1baa7a79dcb1471a92705faa3ecf11eb
    arpeggio.dev/first-release: 0b0d0f05ba0b6586
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: brief
      uid: 32e13c54-9774-418a-856a-bbe512f359fc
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
        arpeggio.dev/connection-version: 55d2532a-083d-4a02-a696-60f8fca28e1d/365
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
  observedGeneration: 4
  terminatingReplicas: 0
  conditions:
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:20Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "brief-ff486986b" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:25Z'
      lastTransitionTime: '2027-01-08T17:04:25Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: ae185695-f64d-447f-bce4-a4a8eaddbf50
  generation: 2
  creationTimestamp: '2027-01-08T17:04:19Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: c1657ed0dcf6a1d3ae0b6586c5aadfee1baa7a79dcb1471a92705faa3ecf11eb
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 335e6efc-0974-4c26-bcde-989ef44e4f68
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
        arpeggio.dev/connection-version: 55d2532a-083d-4a02-a696-60f8fca28e1d/365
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
      lastUpdateTime: '2027-01-08T17:04:19Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:20Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-66576f5d98" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: delayed
  namespace: released
  uid: 871259bc-8b92-4e3a-92a3-56a436405c9a
  generation: 1
  creationTimestamp: '2027-01-08T17:05:50Z'
  labels:
    app.kubernetes.io/instance: delayed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: delayed
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.0f91419a9c24fba8
    arpeggio.dev/connection-digest: c1657ed0dcf6a1d3ae0b6586c5aadfee1baa7a79dcb1471a92705faa3ecf11eb
    arpeggio.dev/first-release: 0f91419a9c24fba8
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: delayed
      uid: c80d26df-2185-4f5d-bd4a-2054aa5dc8bb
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
        arpeggio.dev/connection-version: 55d2532a-083d-4a02-a696-60f8fca28e1d/365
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
      lastUpdateTime: '2027-01-08T17:05:50Z'
      lastTransitionTime: '2027-01-08T17:05:50Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:05:50Z'
      lastTransitionTime: '2027-01-08T17:05:50Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "delayed-84f68c6b8b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: c332ccec-651f-4e37-9db9-34a34cca1431
  generation: 4
  creationTimestamp: '2027-01-08T17:04:19Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.5dfb79894d2db958
    arpeggio.dev/connection-digest: c1657ed0dcf6a1d3ae0b6586c5aadfee1baa7a79dcb1471a92705faa3ecf11eb
    arpeggio.dev/first-release: 5dfb79894d2db958
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 9215ac0f-7cf8-4a50-8849-e8695671036d
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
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
        arpeggio.dev/connection-version: 55d2532a-083d-4a02-a696-60f8fca28e1d/365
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
  observedGeneration: 4
  terminatingReplicas: 0
  conditions:
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:20Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-78fff9b7fd" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:33Z'
      lastTransitionTime: '2027-01-08T17:04:33Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: d8f1357a-6516-4119-a762-ca230c11e1d4
  generation: 2
  creationTimestamp: '2027-01-08T17:04:19Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: c1657ed0dcf6a1d3ae0b6586c5aadfee1baa7a79dcb1471a92705faa3ecf11eb
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 2a4ae2ca-bf37-423d-b580-599c32dc32d9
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
        arpeggio.dev/connection-version: 55d2532a-083d-4a02-a696-60f8fca28e1d/365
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
      lastUpdateTime: '2027-01-08T17:04:19Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:04:20Z'
      lastTransitionTime: '2027-01-08T17:04:19Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-74d566cf9b" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: fenced 3a7f615a-e460-404d-9d9d-5027025287da Running
  creationTimestamp: '2027-01-08T17:04:19Z'
  generation: 1
  name: fenced
  namespace: released
  uid: 3a7f615a-e460-404d-9d9d-5027025287da
spec:
  chain:
    - args:
        - 1
        - 2
      task: add
    - task: square
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ar3tlqwEAQAAAgCj1YiyrzQAAAMDAQAAAwMBAAAMbcnh
  conditions:
    - causes:
        - detail: WorkerPool default has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T17:04:21Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool default has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev default -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T17:04:21Z'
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
    runId: a6505f9c50598f9a62075a019327ab524d2167b5
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 3a7f615a-e460-8000-8000-000000000000
  rev: 1
  round: 0
  run: 3a7f615ae460
  running: 1
  shape: add → square
  startedAt: '2027-01-08T17:04:21Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 3a7f615a-e460-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: square
  stuckPool: default
  tasks:
    - add
    - square
  total: 2
