# As they stood at 2027-01-10T00:46:17.605Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 45c274f1-9a88-42a2-a0d5-2939be991fe5
  creationTimestamp: '2027-01-10T00:44:31Z'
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
  uid: 1b52ff11-1354-41ab-91cc-540db66f63fa
  creationTimestamp: '2027-01-10T00:44:16Z'
  labels:
    app.kubernetes.io/instance: arpeggio
    app.kubernetes.io/managed-by: Helm
    app.kubernetes.io/name: arpeggio
    app.kubernetes.io/part-of: arpeggio
    app.kubernetes.io/version: 0.11.0
    helm.sh/chart: arpeggio-0.11.0
  annotations:
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
    helm.sh/resource-policy: keep
data:
  key: S6qUEv3nslh/cEFe6IdNvUcr/bnu/0EaTU94u4oa5kw=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:44:45Z'
  generation: 1
  name: brief
  namespace: released
  uid: bbebf0d4-f90f-4f7e-8300-519cdb6d4fa7
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
    queueName: brief
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:46Z'
      message: tasks are sent to queue brief of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:49Z'
      message: 'the Redis at 127.0.0.1:19573 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateOut: 9/m
  rateTaken: 0/m
  redisServers:
    - address: 127.0.0.1:19573
      id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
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
  creationTimestamp: '2027-01-10T00:44:31Z'
  generation: 1
  name: default
  namespace: released
  uid: 8f9ae565-a0d2-457b-95c0-160ffdc69f9f
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:46Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:49Z'
      message: 'the Redis at 127.0.0.1:19573 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:44:53Z'
  queueName: default
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19573
      id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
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
  creationTimestamp: '2027-01-10T00:45:46Z'
  generation: 1
  name: delayed
  namespace: released
  uid: ae903a21-619f-41a3-978b-f79b413ba93e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
    queueName: delayed
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:46Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:45:46Z'
      message: 'the Redis at 127.0.0.1:19573 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:45:56Z'
  queueName: delayed
  rateIn: 10/m
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:19573
      id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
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
  creationTimestamp: '2027-01-10T00:44:45Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 9a0df229-2886-4a6b-85fb-997f48d3be5a
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
    queueName: gpu
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:46Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:49Z'
      message: 'the Redis at 127.0.0.1:19573 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 20/m
  rateOut: 20/m
  redisServers:
    - address: 127.0.0.1:19573
      id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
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
  creationTimestamp: '2027-01-10T00:44:31Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 326a00e6-816e-4a93-8db4-e8b2cc69fbad
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
      - db: 0
        id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
        prefix: ''
        server: 127.0.0.1:19573
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:46Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:49Z'
      message: 'the Redis at 127.0.0.1:19573 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19573
      id: 00664b2fb235a8007a79fcd5c232e01f52ae307a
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
  creationTimestamp: '2027-01-10T00:44:45Z'
  generation: 1
  name: brief
  namespace: released
  uid: 5c5acfaa-9fe4-4170-9ba1-053800b63b7f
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
    - lastTransitionTime: '2027-01-10T00:44:48Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:57Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-10T00:44:55Z'
      reason: MaxReplicas
      replicas: 3
    - at: '2027-01-10T00:44:45Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:44:59Z'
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
  creationTimestamp: '2027-01-10T00:44:31Z'
  generation: 1
  name: default
  namespace: released
  uid: 5d83b2da-e940-4b1a-ae10-c3de0ffafc28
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
    - lastTransitionTime: '2027-01-10T00:44:48Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:45Z'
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
  creationTimestamp: '2027-01-10T00:45:46Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 5734a886-bea4-4b1f-81d9-97d0b27186c7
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
    - lastTransitionTime: '2027-01-10T00:45:46Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:45:46Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:45:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:45:46Z'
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
  creationTimestamp: '2027-01-10T00:44:45Z'
  generation: 1
  name: gpu
  namespace: released
  uid: d7f6e03e-399f-4a06-8ced-66c4c90f2ad7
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
    busyPercent: 93
    measurements: '{"atMs":1799541946175,"activeAtMs":1799541916415,"forecast":{"fast":{"timeMs":32564,"workedMs":22621,"growth":-3.068},"slow":{"timeMs":53882,"workedMs":45589,"growth":-0.821},"trial":{"timeMs":39507,"workedMs":43586,"growth":-18},"predicted":0,"excess":0,"weight":0},"budget":{"timeMs":57855,"tasks":20.991,"late":0,"cold":0,"afterPause":0,"pauseMs":0,"workedMs":0},"bursts":[],"results":{"waits":[0,0,0,0,0,0,0,0,0,0,0,0,0,0,0,0.992,0,0,0,0,0,0,0,0,0,0,0,0.988,0,0.989,3.958,3.96,3.962,4.955,0.992],"workedMs":49355,"slotMs":53156},"work":{"ended":20,"workedMs":49843},"reservePods":1}'
    p95Wait: 21s
    targetWait: 5s
  conditions:
    - causes:
        - node: gpu-2
          pod: gpu-86547b549d-vgs9s
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-10T00:45:58Z'
      message: 'the worker in pod gpu-86547b549d-vgs9s on node gpu-2 has not reported to the Redis at 127.0.0.1:19573 since 2027-01-10T00:45:46Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:45:14Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:45:58Z'
      message: 'the worker in pod gpu-86547b549d-vgs9s on node gpu-2 has not reported to the Redis at 127.0.0.1:19573 since 2027-01-10T00:45:46Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:44:45Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:45:14Z'
    inputs:
      currentReplicas: 1
      held: 0
      inFlight: 3
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      targetWait: 5s
      taskTime: 2.935s
      waiting: 0
    message: tasks are expected to keep 1.6 slots busy on average, and a further pod would take 9.8s to start; autoscaling.maxIdle lets spare pods stay for up to 30m after the last task
    reason: ExpectedLoad
    replicas: 1
    resize:
      at: '2027-01-10T00:44:52Z'
      reason: MaxReplicas
  observedGeneration: 1
  podStart:
    latest:
      - 9.8s
    usual: 9.8s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 5dfb79894d2db958
        sources: []
    image: none
    release: 5dfb79894d2db958
    workingSince: '2027-01-10T00:45:05Z'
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
  creationTimestamp: '2027-01-10T00:44:31Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 49a492a9-7092-4c01-869c-9d055eb25071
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
    - lastTransitionTime: '2027-01-10T00:44:47Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:45Z'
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
  uid: c7f251b0-3261-4355-99d5-9f3ac6aa1ba7
  generation: 4
  creationTimestamp: '2027-01-10T00:44:46Z'
  labels:
    app.kubernetes.io/instance: brief
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: brief
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.0b0d0f05ba0b6586
    arpeggio.dev/connection-digest: 5cef7469ab4837b04d8d858d0fb67ca63556206b026fcc52b6587ce3dc0c1b9a
    arpeggio.dev/first-release: 0b0d0f05ba0b6586
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: brief
      uid: 5c5acfaa-9fe4-4170-9ba1-053800b63b7f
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
        arpeggio.dev/connection-version: 656ac52e-f0e1-414b-a6fb-28d517ec297a/391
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
      lastUpdateTime: '2027-01-10T00:44:49Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "brief-645488cfd6" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:59Z'
      lastTransitionTime: '2027-01-10T00:44:59Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 9669cf32-c3f1-44cc-81b8-0ef29d0b155f
  generation: 2
  creationTimestamp: '2027-01-10T00:44:45Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 5cef7469ab4837b04d8d858d0fb67ca63556206b026fcc52b6587ce3dc0c1b9a
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 5d83b2da-e940-4b1a-ae10-c3de0ffafc28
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
        arpeggio.dev/connection-version: 656ac52e-f0e1-414b-a6fb-28d517ec297a/391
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
      lastUpdateTime: '2027-01-10T00:44:46Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:49Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-6854977b98" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: delayed
  namespace: released
  uid: fbba6e02-96d5-475b-88b0-789dff9d6311
  generation: 1
  creationTimestamp: '2027-01-10T00:45:46Z'
  labels:
    app.kubernetes.io/instance: delayed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: delayed
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.0f91419a9c24fba8
    arpeggio.dev/connection-digest: 5cef7469ab4837b04d8d858d0fb67ca63556206b026fcc52b6587ce3dc0c1b9a
    arpeggio.dev/first-release: 0f91419a9c24fba8
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: delayed
      uid: 5734a886-bea4-4b1f-81d9-97d0b27186c7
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
        arpeggio.dev/connection-version: 656ac52e-f0e1-414b-a6fb-28d517ec297a/391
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
      lastUpdateTime: '2027-01-10T00:45:46Z'
      lastTransitionTime: '2027-01-10T00:45:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:45:46Z'
      lastTransitionTime: '2027-01-10T00:45:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "delayed-849f78f5fd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: c0ef46b2-0746-4647-bce8-98a719f35cb4
  generation: 3
  creationTimestamp: '2027-01-10T00:44:46Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.5dfb79894d2db958
    arpeggio.dev/connection-digest: 5cef7469ab4837b04d8d858d0fb67ca63556206b026fcc52b6587ce3dc0c1b9a
    arpeggio.dev/first-release: 5dfb79894d2db958
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: d7f6e03e-399f-4a06-8ced-66c4c90f2ad7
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
        arpeggio.dev/connection-version: 656ac52e-f0e1-414b-a6fb-28d517ec297a/391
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
      lastUpdateTime: '2027-01-10T00:44:48Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-86547b549d" has successfully progressed.
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:45:03Z'
      lastTransitionTime: '2027-01-10T00:45:03Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: f70e4b35-d816-4639-baef-b84a5a084a60
  generation: 2
  creationTimestamp: '2027-01-10T00:44:45Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 5cef7469ab4837b04d8d858d0fb67ca63556206b026fcc52b6587ce3dc0c1b9a
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 49a492a9-7092-4c01-869c-9d055eb25071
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
        arpeggio.dev/connection-version: 656ac52e-f0e1-414b-a6fb-28d517ec297a/391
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
      lastUpdateTime: '2027-01-10T00:44:46Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:48Z'
      lastTransitionTime: '2027-01-10T00:44:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-85764449cb" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: fenced be71b613-9c3b-4845-bedb-ee10b207c0f1 Running
  creationTimestamp: '2027-01-10T00:44:45Z'
  generation: 1
  name: fenced
  namespace: released
  uid: be71b613-9c3b-4845-bedb-ee10b207c0f1
spec:
  chain:
    - args:
        - 1
        - 2
      task: add
    - task: square
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ar3tlqwEAQAAAgCAt7jorzQAAAMDAQAAAwMBAACoYQjg
  conditions:
    - causes:
        - detail: WorkerPool default has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:44:50Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool default has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev default -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:44:50Z'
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
    runId: 00664b2fb235a8007a79fcd5c232e01f52ae307a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: be71b613-9c3b-8000-8000-000000000000
  rev: 1
  round: 0
  run: be71b6139c3b
  running: 1
  shape: add → square
  startedAt: '2027-01-10T00:44:49Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: be71b613-9c3b-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: square
  stuckPool: default
  tasks:
    - add
    - square
  total: 2
