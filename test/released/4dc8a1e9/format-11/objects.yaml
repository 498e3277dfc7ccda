# As they stood at 2027-01-10T00:39:14.187Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 605596e4-d8b8-4e7f-a61c-eeff96f975a5
  creationTimestamp: '2027-01-10T00:38:19Z'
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
  uid: a7082b93-6c2a-44f9-9f9a-363b8469c7f9
  creationTimestamp: '2027-01-10T00:38:05Z'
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
  key: NuxmtqCTuv5e/VBaeluamYpkJdlLnO5LbXF+c8kXnWE=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: batched
  namespace: released
  uid: bc753b62-0d35-4cca-a864-cc8f14751060
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: batched
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: tasks are sent to queue batched of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 4
  observedGeneration: 1
  queueName: batched
  rateIn: 6/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:37Z'
  generation: 1
  name: configured
  namespace: released
  uid: 6a31ef9c-3577-44a8-987e-da2e5ab7b743
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: configured
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:37Z'
      message: tasks are sent to queue configured of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:37Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: configured
  rateIn: 3/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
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
  creationTimestamp: '2027-01-10T00:38:19Z'
  generation: 1
  name: default
  namespace: released
  uid: 78b5760e-99f3-4a01-8d38-7cf5bda223d8
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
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
  creationTimestamp: '2027-01-10T00:38:45Z'
  generation: 1
  name: full-rabbit
  namespace: released
  uid: c6655aa6-fbbc-4646-a78f-e1e180036e53
spec:
  connection: rabbit
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 4
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: ''
    virtualHost: 83e26242707c46db
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:47Z'
      message: tasks are sent to queue full-rabbit of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:47Z'
      message: 'cannot check whether RabbitMQ drops messages from queue full-rabbit: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:38:47Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  diagnoses:
    - cause: Undetermined
  held: 0
  inFlight: 3
  observedGeneration: 1
  queueName: full-rabbit
  rateIn: 63/m
  rateOut: 72/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 8
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: inline
  namespace: released
  uid: e956ea56-308d-44ce-9296-5ac6998f6e92
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: inline
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: tasks are sent to queue inline of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: inline
  rateIn: 21/m
  rateOut: 21/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: bb068498-816d-4176-9ed2-3615a8530c08
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 0
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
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
  creationTimestamp: '2027-01-10T00:38:45Z'
  generation: 1
  name: pending-redis
  namespace: released
  uid: 89dcbd9c-afdb-4991-9f42-884b1e75dd58
spec:
  connection: redis
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 3
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: pending-redis
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:46Z'
      message: tasks are sent to queue pending-redis of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:46Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: pending-redis
  rateIn: 73/m
  rateOut: 73/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: python-later
  namespace: released
  uid: ac1ec83c-01eb-428e-8761-7d3561256789
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: python-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: tasks are sent to queue python-later of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:38:39Z'
  queueName: python-later
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: stored
  namespace: released
  uid: 1a0a388d-945a-4691-9eea-9d966106d255
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: stored
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: tasks are sent to queue stored of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: stored
  rateIn: 6/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: typescript-later
  namespace: released
  uid: cbe10b4d-eeaf-4d5b-9360-7a0b66cfcec6
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
      - db: 2
        id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
        prefix: ''
        server: 127.0.0.1:19538
    queueName: typescript-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: tasks are sent to queue typescript-later of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 'the Redis at 127.0.0.1:19538 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:38:41Z'
  queueName: typescript-later
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19538
      id: 475d04996de346cc4cd65bc3b198fadea52ce2cb
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:37Z'
  generation: 1
  name: configured
  namespace: released
  uid: 420b51b6-8d7b-4d71-905e-97075738b6fb
spec:
  concurrency: 1
  drainTimeout: 1h
  envFrom:
    - configMapRef:
        name: model
  image: shop:1
  queues:
    - configured
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - causes:
        - node: cpu-1
          pod: configured-64dbbdb4d6-jw7gd
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-10T00:38:53Z'
      message: 'the worker in pod configured-64dbbdb4d6-jw7gd on node cpu-1 has not reported to the Redis at 127.0.0.1:19538 since 2027-01-10T00:38:41Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:37Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:37Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:38:53Z'
      message: 'the worker in pod configured-64dbbdb4d6-jw7gd on node cpu-1 has not reported to the Redis at 127.0.0.1:19538 since 2027-01-10T00:38:41Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:38:37Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 3.1s
    usual: 3.1s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 41095edf890572d1
        sources:
          - ConfigMap model
    image: shop:1
    release: 41095edf890572d1
    workingSince: '2027-01-10T00:38:41Z'
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=configured
  template:
    hash: 41095edf890572d1
    state: Verified
  why: WorkerUnresponsive
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:19Z'
  generation: 1
  name: default
  namespace: released
  uid: fa8e7701-ae92-4a85-8b58-d58536fb70eb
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
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:38:27Z'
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
  creationTimestamp: '2027-01-10T00:38:45Z'
  generation: 2
  name: full-rabbit
  namespace: released
  uid: 18ea8be5-439f-46fb-8f58-4f9119e45995
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - full-rabbit
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:51Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:45Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:45Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:39:08Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:38:45Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:38:46Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 4.8s
      - 4.6s
    usual: 4.8s
  readyReplicas: 2
  releaseHealth:
    history:
      - image: shop:2
        release: 2ee0f3779163f912
        sources: []
        tasks:
          - failed: 7
            name: fickle
            total: 7
      - hasWorked: true
        image: shop:1
        release: 9645e5410b0f8752
        sources: []
        tasks:
          - failed: 0
            name: fickle
            total: 20
    image: shop:2
    previous:
      image: shop:1
      release: 9645e5410b0f8752
    release: 2ee0f3779163f912
    since: '2027-01-10T00:39:08Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 7
        isNetworkError: false
        lastFailedAt: '2027-01-10T00:39:07Z'
        name: fickle
        total: 7
    verdict: Failing
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=full-rabbit
  template:
    hash: 2ee0f3779163f912
    state: Failing
  why: ReleaseFailing
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d7fd4a67-2316-4f4b-8219-33320bcb7cee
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
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:38:27Z'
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
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:45Z'
  generation: 2
  name: pending-redis
  namespace: released
  uid: aa4f178d-618c-47fa-9338-d8007bcd6055
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - pending-redis
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:51Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:45Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:45Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:38:45Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:38:46Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 3.7s
      - 5.4s
    usual: 5.4s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: shop:2
        release: 72fb29f0873850d4
        sources: []
      - hasWorked: true
        image: shop:1
        release: 14292b3df7282219
        sources: []
    image: shop:2
    previous:
      image: shop:1
      release: 14292b3df7282219
    release: 72fb29f0873850d4
  replicas: 1
  rolledOutGeneration: 2
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=pending-redis
  slots:
    busy: 0
    free: 4
  template:
    hash: 72fb29f0873850d4
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: python
  namespace: released
  uid: 826dc50b-649a-44e1-a5b2-cf69dd0fdc1d
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 1
    scaleDownDelay: 60s
    tasksPerSlot: 1
  celery:
    app: format_11_app
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: shop:1
  queues:
    - inline
    - stored
    - batched
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:29Z'
      message: 0 of 1 pods are ready; see the condition PodsSchedulable
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:39:07Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:30Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: persistentvolumeclaim "large" not found. not found. Fix that volume claim, or name another one in spec.volumes or in the key "values" of the connection Secret'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
    - causes:
        - queues:
            - celery
          reason: QueueMissing
      lastTransitionTime: '2027-01-10T00:38:38Z'
      message: 'the app names the queue celery, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: QueueMissing
      status: 'False'
      type: SettingsSafe
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: the current spec is not rolled out yet
      observedGeneration: 1
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:38:27Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:39:07Z'
    inputs:
      batchSize: 4
      currentReplicas: 1
      held: 0
      inFlight: 4
      maxReplicas: 1
      minReplicas: 1
      slotsPerReplica: 4
      tasksPerSlot: 1
      waiting: 0
    reason: Demand
    replicas: 1
    resize:
      at: '2027-01-10T00:38:29Z'
      reason: MinReplicas
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 4ccbadecd45ec4b8
        sources: []
    image: shop:1
    release: 4ccbadecd45ec4b8
    workingSince: '2027-01-10T00:38:38Z'
  replacedProcesses:
    - at: '2027-01-10T00:38:44Z'
      count: 1
      cudaError: CUDA_ERROR_ASSERT
      pod: python-fd69cbb9b-zgx89
      task: break_context
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 1
    free: 0
  template:
    hash: 4ccbadecd45ec4b8
    state: Unverified
  why: Unschedulable
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:38:27Z'
  generation: 1
  name: typescript-later
  namespace: released
  uid: 873fa2eb-654f-4ba9-ab6c-babb56bc1008
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - typescript-later
    - python-later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:28Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:38:27Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:38:27Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 50723c16a87cc47c
        sources: []
    image: none
    release: 50723c16a87cc47c
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=typescript-later
  slots:
    busy: 0
    free: 0
  template:
    hash: 50723c16a87cc47c
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: configured
  namespace: released
  uid: 46562b44-6d88-4bb9-a2a1-75f8105ff3f4
  generation: 1
  creationTimestamp: '2027-01-10T00:38:37Z'
  labels:
    app.kubernetes.io/instance: configured
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: configured
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.8a24b47657ecc064.41095edf890572d1
    arpeggio.dev/connection-digest: b4a369285f5959a90cb264e3dd9044ea2c9a03678b4e7b0e6be3b331661be507
    arpeggio.dev/first-release: 41095edf890572d1
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: configured
      uid: 420b51b6-8d7b-4d71-905e-97075738b6fb
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: configured
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: configured
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: configured
      annotations:
        arpeggio.dev/connection-version: b1d3cec0-9201-4479-bb99-62207ac4c5f9/392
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
          image: shop:1
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          envFrom:
            - configMapRef:
                name: model
          env:
            - name: ARPEGGIO_QUEUES
              value: configured
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: configured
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
          imagePullPolicy: IfNotPresent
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
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:47Z'
      lastTransitionTime: '2027-01-10T00:38:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:47Z'
      lastTransitionTime: '2027-01-10T00:38:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "configured-64dbbdb4d6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 0acd973b-6ab8-486e-90e7-69e574cfc1ec
  generation: 2
  creationTimestamp: '2027-01-10T00:38:27Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: b4a369285f5959a90cb264e3dd9044ea2c9a03678b4e7b0e6be3b331661be507
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: fa8e7701-ae92-4a85-8b58-d58536fb70eb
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
        arpeggio.dev/connection-version: b1d3cec0-9201-4479-bb99-62207ac4c5f9/392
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
      lastUpdateTime: '2027-01-10T00:38:27Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:28Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-68c9784487" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: full-rabbit
  namespace: released
  uid: 375c1507-3de0-4131-9216-5928f79a3e7f
  generation: 3
  creationTimestamp: '2027-01-10T00:38:45Z'
  labels:
    app.kubernetes.io/instance: full-rabbit
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: full-rabbit
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.2ee0f3779163f912
    arpeggio.dev/connection-digest: 88c5b84ffee14eff5b42ce3e12631b631279f26ce62d17629e6b9a94fee0a3d2
    arpeggio.dev/first-release: 9645e5410b0f8752
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: full-rabbit
      uid: 18ea8be5-439f-46fb-8f58-4f9119e45995
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: full-rabbit
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: full-rabbit
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: full-rabbit
      annotations:
        arpeggio.dev/connection-version: cd185722-a1b8-4af7-84e1-2e22136232aa/405
        arpeggio.dev/release: 2ee0f3779163f912
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: rabbit
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: rabbit
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: rabbit
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: rabbit
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: rabbit
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: rabbit
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
            defaultMode: 420
      containers:
        - name: worker
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: full-rabbit
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: full-rabbit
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
          imagePullPolicy: IfNotPresent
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
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:56Z'
      lastTransitionTime: '2027-01-10T00:38:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:39:10Z'
      lastTransitionTime: '2027-01-10T00:38:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "full-rabbit-67b66546f4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: e4648d1a-682f-4652-a26b-e693ea8d5d40
  generation: 2
  creationTimestamp: '2027-01-10T00:38:27Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: b4a369285f5959a90cb264e3dd9044ea2c9a03678b4e7b0e6be3b331661be507
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: d7fd4a67-2316-4f4b-8219-33320bcb7cee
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
        arpeggio.dev/connection-version: b1d3cec0-9201-4479-bb99-62207ac4c5f9/392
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
      lastUpdateTime: '2027-01-10T00:38:27Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:28Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-664d48fcb9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pending-redis
  namespace: released
  uid: 0f993e4d-88af-41ea-bca2-387d418796a9
  generation: 3
  creationTimestamp: '2027-01-10T00:38:45Z'
  labels:
    app.kubernetes.io/instance: pending-redis
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: pending-redis
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.72fb29f0873850d4
    arpeggio.dev/connection-digest: 76abd1364ed41592dd4f95684b79187fb5cd68b68668c3c834f81cb49c67aace
    arpeggio.dev/first-release: 14292b3df7282219
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: pending-redis
      uid: aa4f178d-618c-47fa-9338-d8007bcd6055
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: pending-redis
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: pending-redis
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: pending-redis
      annotations:
        arpeggio.dev/connection-version: 08ee22e5-633a-4740-bfb9-ca0684ebe691/404
        arpeggio.dev/release: 72fb29f0873850d4
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: redis
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: redis
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: redis
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: redis
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: redis
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: redis
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
            defaultMode: 420
      containers:
        - name: worker
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: pending-redis
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: pending-redis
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
          imagePullPolicy: IfNotPresent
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
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:56Z'
      lastTransitionTime: '2027-01-10T00:38:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:39:08Z'
      lastTransitionTime: '2027-01-10T00:38:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "pending-redis-6f6c8768f5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: typescript-later
  namespace: released
  uid: c70e387e-db86-4d79-9f1c-87281467fdc5
  generation: 2
  creationTimestamp: '2027-01-10T00:38:27Z'
  labels:
    app.kubernetes.io/instance: typescript-later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: typescript-later
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.50723c16a87cc47c
    arpeggio.dev/connection-digest: e7c98b02b52a04a77344e041aa53b5e5cd5bf26d10b314f41d595692f0e1260a
    arpeggio.dev/first-release: 50723c16a87cc47c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: typescript-later
      uid: 873fa2eb-654f-4ba9-ab6c-babb56bc1008
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: typescript-later
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: typescript-later
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: typescript-later
      annotations:
        arpeggio.dev/connection-version: a23fcdd5-6dc0-46ce-9df4-20398abcfc2b/403
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-values
          persistentVolumeClaim:
            claimName: large
        - name: connection
          projected:
            sources:
              - secret:
                  name: volume
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: volume
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: values
                      path: values
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: valuesAccessKey
                      path: valuesAccessKey
                  optional: true
              - secret:
                  name: volume
                  items:
                    - key: valuesSecretKey
                      path: valuesSecretKey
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
              value: typescript-later,python-later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: typescript-later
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
            - name: arpeggio-values
              mountPath: /etc/arpeggio/values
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
        fsGroupChangePolicy: OnRootMismatch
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
      lastUpdateTime: '2027-01-10T00:38:27Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:29Z'
      lastTransitionTime: '2027-01-10T00:38:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "typescript-later-6b4df8bbdb" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: configured a7e62a68-1ca9-4c82-92c5-4db339ef6298 Succeeded
  creationTimestamp: '2027-01-10T00:38:41Z'
  generation: 1
  name: configured
  namespace: released
  uid: a7e62a68-1ca9-4c82-92c5-4db339ef6298
spec:
  args:
    - configured
  cache:
    ttl: 12h
  queue: configured
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:41Z'
      message: 1 of 1 tasks succeeded; the cache was not used because pod configured-64dbbdb4d6-jw7gd started before one of its ConfigMaps or Secrets changed; restart the pods of WorkerPool configured
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 269ms
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:38:41Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  observedGeneration: 1
  progress: 1/1
  result: configured
  resultTaskId: a7e62a68-1ca9-8000-8000-000000000000
  rev: 3
  round: 0
  run: a7e62a681ca9
  running: 0
  shape: gate
  startedAt: '2027-01-10T00:38:41Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      pool: configured
      state: Succeeded
      task: gate
      taskId: a7e62a68-1ca9-8000-8000-000000000000
      worker: configured-64dbbdb4d6-jw7gd
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: embedded 4c82be8a-a689-4689-979d-069c4383160f Succeeded
  creationTimestamp: '2027-01-10T00:38:37Z'
  generation: 1
  name: embedded
  namespace: released
  uid: 4c82be8a-a689-4689-979d-069c4383160f
spec:
  chain:
    - map:
        batch: 2
        cache:
          ttl: 12h
          version: '1'
        over:
          - 1
          - 2
          - 3
        queue: inline
        task: embed
    - queue: inline
      task: describe
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:38Z'
      message: 3 of 3 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 3
  duration: 1.5s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:38:38Z'
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  images:
    - image: shop:1
      pool: python
      release: 4ccbadecd45ec4b8
      steps:
        - 2
        - 3
  observedGeneration: 1
  progress: 3/3
  result:
    - float32 [1.0, 1.5]
    - float32 [2.0, 2.5]
    - float32 [3.0, 3.5]
  resultTaskId: 4c82be8a-a689-8000-8000-000000000000
  rev: 5
  round: 0
  run: 4c82be8aa689
  running: 0
  shape: '[embed] → describe'
  startedAt: '2027-01-10T00:38:37Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      progress: 2/2
      state: Succeeded
      task: embed
    - id: 3
      path: spec.chain[1]
      state: Succeeded
      task: describe
      taskId: 4c82be8a-a689-8000-8000-0c0000000000
  tasks:
    - embed
    - describe
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: inline-python c07f5e96-f6eb-49d0-9113-b69c8cbcc67c Running
  creationTimestamp: '2027-01-10T00:38:37Z'
  generation: 1
  name: inline-python
  namespace: released
  uid: c07f5e96-f6eb-49d0-9113-b69c8cbcc67c
spec:
  chain:
    - queue: inline
      task: make
    - queue: python-later
      task: describe
status:
  blockedBy: PoolScaledToZero
  checkpoint: AvrAwOIJAgAAAgD_2KHorzQAAAMDAQACAQADAwEAANVw6zw
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:38:37Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:37Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: c07f5e96-f6eb-8000-8000-000000000000
  rev: 2
  round: 0
  run: c07f5e96f6eb
  running: 1
  shape: make → describe
  startedAt: '2027-01-10T00:38:37Z'
  state: Running
  step: describe
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: c07f5e96-f6eb-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: python-later
      state: Queued
      task: describe
      taskId: c07f5e96-f6eb-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - describe
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: inline-typescript 1668cfb8-d3cd-4081-ba91-bfe1c16544d3 Running
  creationTimestamp: '2027-01-10T00:38:39Z'
  generation: 1
  name: inline-typescript
  namespace: released
  uid: 1668cfb8-d3cd-4081-ba91-bfe1c16544d3
spec:
  chain:
    - queue: inline
      task: make
    - queue: typescript-later
      task: show
status:
  blockedBy: PoolScaledToZero
  checkpoint: AsPk0tUKAgAAAgCu56HorzQAAAMDAQACAQADAwEAABNgXpM
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:38:39Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:39Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 1668cfb8-d3cd-8000-8000-000000000000
  rev: 2
  round: 0
  run: 1668cfb8d3cd
  running: 1
  shape: make → show
  startedAt: '2027-01-10T00:38:39Z'
  state: Running
  step: show
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: 1668cfb8-d3cd-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: typescript-later
      state: Queued
      task: show
      taskId: 1668cfb8-d3cd-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - show
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: stored-python 468cb4d1-6b01-4e27-aa10-cddabfa98e82 Running
  creationTimestamp: '2027-01-10T00:38:40Z'
  generation: 1
  name: stored-python
  namespace: released
  uid: 468cb4d1-6b01-4e27-aa10-cddabfa98e82
spec:
  chain:
    - queue: stored
      task: make
    - queue: python-later
      task: describe
status:
  blockedBy: PoolScaledToZero
  checkpoint: AqOF3rkLAgAAAgD38KHorzQAAAMDAQACAQADAwEAAKKFiso
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:38:40Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:40Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 468cb4d1-6b01-8000-8000-000000000000
  rev: 2
  round: 0
  run: 468cb4d16b01
  running: 1
  shape: make → describe
  startedAt: '2027-01-10T00:38:40Z'
  state: Running
  step: describe
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: 468cb4d1-6b01-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: python-later
      state: Queued
      task: describe
      taskId: 468cb4d1-6b01-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - describe
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: stored-typescript b605a637-94f2-4bf8-a7dc-f998f3bcfae6 Running
  creationTimestamp: '2027-01-10T00:38:41Z'
  generation: 1
  name: stored-typescript
  namespace: released
  uid: b605a637-94f2-4bf8-a7dc-f998f3bcfae6
spec:
  chain:
    - queue: stored
      task: make
    - queue: typescript-later
      task: show
status:
  blockedBy: PoolScaledToZero
  checkpoint: At3YjZMKAgAAAgDj-qHorzQAAAMDAQACAQADAwEAAIxb9zo
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:38:41Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:41Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 475d04996de346cc4cd65bc3b198fadea52ce2cb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: b605a637-94f2-8000-8000-000000000000
  rev: 2
  round: 0
  run: b605a63794f2
  running: 1
  shape: make → show
  startedAt: '2027-01-10T00:38:41Z'
  state: Running
  step: show
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: b605a637-94f2-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: typescript-later
      state: Queued
      task: show
      taskId: b605a637-94f2-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - show
  total: 2
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: model
  namespace: released
  uid: 00650fb6-3b6f-441a-9c8b-ae7def58278b
  creationTimestamp: '2027-01-10T00:38:37Z'
data:
  MODEL: small
