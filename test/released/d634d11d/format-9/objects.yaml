# As they stood at 2027-01-05T10:49:45.940Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 244eeb6b-0ce7-4f3b-b6c7-60acdbfed34c
  creationTimestamp: '2027-01-05T10:48:38Z'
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
  creationTimestamp: '2027-01-05T10:48:38Z'
  generation: 1
  name: default
  namespace: released
  uid: e8033f60-245b-4a67-887b-16817f6b3624
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:49:21Z'
  generation: 1
  name: failing
  namespace: released
  uid: c6650a73-e52c-415d-9e5d-8e26ffce4e59
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: failing
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: tasks are sent to queue failing of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: failing
  rateIn: 83/m
  rateOut: 83/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:48:47Z'
  generation: 1
  name: follower
  namespace: released
  uid: 778a56dc-ed02-4c5f-ac76-e904cc2adce0
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: follower
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: tasks are sent to queue follower of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: follower
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:48:47Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 772f5371-716c-42e2-ba13-d80037e5c887
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:49Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 9/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:49:07Z'
  generation: 1
  name: images
  namespace: released
  uid: f8d2d835-7985-4f3f-85c9-23dc09dd183d
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 4
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:09Z'
      message: tasks are sent to queue images of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue images: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:49:09Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: images
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-05T10:48:46Z'
  generation: 1
  name: later
  namespace: released
  uid: f056245a-2982-4ddf-acf8-c366e9ed48b2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:49Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:49:05Z'
  queueName: later
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:48:46Z'
  generation: 1
  name: models
  namespace: released
  uid: a25ce124-858a-449f-96c2-4682cf2303ac
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 2
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: models
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: tasks are sent to queue models of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: models
  rateIn: 17/m
  rateOut: 17/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:48:38Z'
  generation: 1
  name: nobody
  namespace: released
  uid: df6b69e2-f2db-4884-ae0a-7bd995c7587d
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:49:10Z'
  queueName: nobody
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:49:41Z'
  generation: 1
  name: rolling
  namespace: released
  uid: b4b3a3fd-a8b5-41bd-8572-d657b173ef9b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: rolling
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:41Z'
      message: tasks are sent to queue rolling of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:41Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rolling
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:49:21Z'
  generation: 1
  name: undone
  namespace: released
  uid: ae9cca37-28d1-4c05-bc7a-002e793e6856
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
      - db: 0
        id: 410c16ad83093883b6a455597fb93bbf372b8d6b
        prefix: ''
        server: 127.0.0.1:19637
    queueName: undone
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: tasks are sent to queue undone of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: 'the Redis at 127.0.0.1:19637 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: undone
  rateIn: 86/m
  rateOut: 86/m
  redisServers:
    - address: 127.0.0.1:19637
      id: 410c16ad83093883b6a455597fb93bbf372b8d6b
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
  creationTimestamp: '2027-01-05T10:48:38Z'
  generation: 1
  name: default
  namespace: released
  uid: ff6125ec-850d-43b3-88b8-816f1c5f55eb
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
    - lastTransitionTime: '2027-01-05T10:48:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:46Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:48:46Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:49:21Z'
  generation: 2
  name: failing
  namespace: released
  uid: e90bbcb4-b394-4901-8fd4-132a1a3a4cf7
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - failing
  replicas: 1
  runtime: TypeScript
  undoFailingRelease: false
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:33Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:49:21Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 4.3s
      - 4.1s
    usual: 4.3s
  readyReplicas: 1
  releaseHealth:
    image: shop:2
    previous:
      image: shop:1
      release: ee5eab07d00b97ee
    release: f12ecedc04efea39
    since: '2027-01-05T10:49:39Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        lastFailedAt: '2027-01-05T10:49:38Z'
        name: fickle
        total: 5
    verdict: Failing
  replicas: 1
  rolledOutGeneration: 2
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=failing
  template:
    hash: f12ecedc04efea39
    state: Failing
  why: ReleaseFailing
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:48:47Z'
  generation: 1
  name: follower
  namespace: released
  uid: 5e401e78-61e5-43a9-ad60-c25b71d4fc44
spec:
  celery:
    app: shop
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  queues:
    - follower
  replicas: 1
  runtime: Celery
  workloadRef:
    name: native
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:50Z'
      message: 0 of 1 pods are ready
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:50Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:50Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:48:50Z'
      message: the pods come from Deployment native; status.workload.changes says how they differ
      observedGeneration: 1
      reason: Followed
      status: 'True'
      type: WorkloadFollowed
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:48:47Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: shop:1
    release: bc606b7fb644dddd
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=follower
  template:
    hash: bc606b7fb644dddd
    state: Unverified
  why: Fixed
  workload:
    changes:
      - container main runs as user 1000 instead of root, because the chart's rootAndHostPathNamespaces does not list this namespace; if it needs another user or a writable home, set runAsUser or HOME
      - the pod gets no token for Kubernetes, because it names no ServiceAccount; set automountServiceAccountToken if tasks need one
    commandHash: c1c4660c76bb1cc0
    container: main
    image: shop:1
    name: native
    observedGeneration: 1
    services: []
    templateHash: 9af43fe6f3f980d3
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:48:47Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 7a4a9ad2-ad42-445c-9427-2bd92f05b34e
spec:
  accelerator:
    count: 1
    resource: nvidia.com/gpu
  concurrency: 1
  drainTimeout: 1h
  image: shop:1
  queues:
    - gpu
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:20Z'
      message: 'the worker in pod gpu-5bcddc49cf-crzgj on node gpu-1 has not reported to the Redis at 127.0.0.1:19637 since 2027-01-05T10:49:08Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:48:55Z'
      message: the NVIDIA driver loads and starts, and shows 1 device in a pod
      observedGeneration: 1
      reason: Verified
      status: 'True'
      type: GpusUsable
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-05T10:48:47Z'
    unknownSeconds: 0
    until: '2027-01-05T10:48:47Z'
  earlierDecisions:
    - at: '2027-01-05T10:48:47Z'
      reason: Fixed
      replicas: 0
  gpuUse:
    meanPercent: 60
    peakMemoryBytes: 3221225472
    sampledSeconds: 6
    since: '2027-01-05T10:48:47Z'
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-05T10:48:49Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 5s
    usual: 5s
  readyReplicas: 0
  releaseHealth:
    image: shop:1
    release: 473cc8e10312bb1b
    workingSince: '2027-01-05T10:48:59Z'
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  template:
    hash: 473cc8e10312bb1b
    state: Verified
  why: WorkerUnresponsive
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:48:46Z'
  generation: 1
  name: later
  namespace: released
  uid: 969ad3ef-aa08-42cd-807f-acd545d6e118
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:48:47Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: 23e1aa711737438e
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=later
  slots:
    busy: 0
    free: 0
  template:
    hash: 23e1aa711737438e
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:48:46Z'
  generation: 1
  name: models
  namespace: released
  uid: f83dbc42-2fee-47ef-922e-3268c8990b9d
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - models
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:47Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:48:47Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: ae59ababa7f827de
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=models
  slots:
    busy: 0
    free: 0
  template:
    hash: ae59ababa7f827de
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:48:38Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 0c5ebd8e-d385-423b-ba87-0b7dcfe5fba5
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
    - lastTransitionTime: '2027-01-05T10:48:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:48:46Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:48:46Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:48:46Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:49:08Z'
  generation: 1
  name: python
  namespace: released
  uid: e4f133bb-c95e-4fc2-b1f5-c840f1257d0b
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - images
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:49:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:49:08Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: f592ecb95007f22a
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: f592ecb95007f22a
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:49:41Z'
  generation: 2
  name: rolling
  namespace: released
  uid: 08c99fc1-0353-421c-a527-9610cf2cc6c8
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - rolling
  replicas: 1
  runtime: TypeScript
  schedulerName: absent
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:43Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:41Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:49:41Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:49:41Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 2.3s
    usual: 2.3s
  readyReplicas: 1
  releaseHealth:
    image: shop:2
    previous:
      image: shop:1
      release: 44cf56ff4b7cdcdd
    release: 0e22e2217a9516c0
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rolling
  slots:
    busy: 0
    free: 4
  template:
    hash: 0e22e2217a9516c0
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-05T10:49:21Z'
  generation: 2
  name: undone
  namespace: released
  uid: 5eae2de2-61f1-4cde-8a81-64aa80d6f8e5
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - undone
  replicas: 1
  runtime: TypeScript
  undoFailingRelease: true
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:38Z'
      message: 'the pool keeps scaling with its previous pod template, because its release was undone in favour of shop:1: since the release shop:2, fickle has failed 5 of 5 times with RangeError (before: 0 of 20). Correct the pool, or try again with kubectl rollout restart deployment/undone -n released'
      observedGeneration: 2
      reason: ReleaseUndone
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:49:21Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:49:21Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 4.1s
      - 3.3s
    usual: 4.1s
  readyReplicas: 0
  releaseHealth:
    image: shop:2
    previous:
      image: shop:1
      release: 118fb9cc4bf0303b
    release: aba3623669ded97f
    since: '2027-01-05T10:49:38Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        lastFailedAt: '2027-01-05T10:49:37Z'
        name: fickle
        total: 5
    undoCount: 1
    verdict: Undone
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=undone
  template:
    hash: aba3623669ded97f
    state: Undone
  why: ReleaseUndone
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 3dd18c8e-7cd6-430a-a902-5b550610c8c9
  generation: 2
  creationTimestamp: '2027-01-05T10:48:47Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: ff6125ec-850d-43b3-88b8-816f1c5f55eb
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
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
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
      lastUpdateTime: '2027-01-05T10:48:47Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:50Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-fd5fcfc45" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: failing
  namespace: released
  uid: 85911698-54a0-44b3-a031-fa48a301b058
  generation: 2
  creationTimestamp: '2027-01-05T10:49:21Z'
  labels:
    app.kubernetes.io/instance: failing
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: failing
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.92c97ef2147150b5.f12ecedc04efea39
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: ee5eab07d00b97ee
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: failing
      uid: e90bbcb4-b394-4901-8fd4-132a1a3a4cf7
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: failing
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: failing
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: failing
      annotations:
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
        arpeggio.dev/release: f12ecedc04efea39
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
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: failing
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: failing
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
  observedGeneration: 2
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:32Z'
      lastTransitionTime: '2027-01-05T10:49:32Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:42Z'
      lastTransitionTime: '2027-01-05T10:49:21Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "failing-557bddc94d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: follower
  namespace: released
  uid: dcbc8244-10cd-424c-ab17-4d1277660914
  generation: 1
  creationTimestamp: '2027-01-05T10:48:50Z'
  labels:
    app.kubernetes.io/instance: follower
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: follower
  annotations:
    arpeggio.dev/applied-for: 66c0066b7766af79.8a24b47657ecc064.bc606b7fb644dddd
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: bc606b7fb644dddd
    arpeggio.dev/pods: 777981bcdf618488.7a3be633a69cd9ba
    arpeggio.dev/workload: '{"hash":"9af43fe6f3f980d3","metadata":{"annotations":{},"labels":{"app":"native"}},"name":"native","spec":{"containers":[{"command":["celery","-A","shop","worker"],"image":"shop:1","imagePullPolicy":"IfNotPresent","name":"main","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{"runAsUser":0},"terminationGracePeriodSeconds":30}}'
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: follower
      uid: 5e401e78-61e5-43a9-ad60-c25b71d4fc44
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: follower
  template:
    metadata:
      labels:
        app: native
        app.kubernetes.io/instance: follower
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: follower
      annotations:
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
        arpeggio.dev/workload-template: 9af43fe6f3f980d3
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: follower-launcher-fa702a8b30f5c3c4
            defaultMode: 420
            optional: true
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
          command:
            - python
            - -c
            - |
              # Arpeggio launcher, protocol 1
              """Runs the launcher from its mounted ConfigMap. The first arguments are the file, and the SHA-256 of its content."""

              import gzip
              import hashlib
              import json
              import sys
              from typing import Any

              ADVICE = '. If this persists, run kubectl rollout restart on the Deployment'


              def read_verified(path: str, digest: str) -> Any:
                  try:
                      with gzip.open(path) as file:
                          content = file.read()
                  except FileNotFoundError:
                      sys.exit('the launcher {} is missing from {}'.format(digest, path) + ADVICE)
                  except Exception as error:
                      sys.exit('the launcher {} is invalid in {}: {!r}'.format(digest, path, error) + ADVICE)
                  if hashlib.sha256(content).hexdigest() != digest:
                      sys.exit('the launcher {} is invalid in {}: the file has another hash'.format(digest, path) + ADVICE)
                  return json.loads(content.decode())


              MOUNTED_SOURCES = read_verified(sys.argv.pop(1), sys.argv.pop(1))
              exec(MOUNTED_SOURCES.pop('pod_commands/bootstrap.py'))
            - /etc/arpeggio/launcher/launcher.json.gz
            - fa702a8b30f5c3c4e52f18b9b21dc0a8172583dca0b7b7cbd34fbc0eabc1944e
          args:
            - -A
            - shop
            - worker
            - --pool
            - prefork
            - --concurrency
            - '1'
          env:
            - name: CELERY_BROKER_URL
              valueFrom:
                secretKeyRef:
                  name: arpeggio
                  key: broker
            - name: CELERY_BROKER_READ_URL
              valueFrom:
                secretKeyRef:
                  name: arpeggio
                  key: broker
            - name: CELERY_BROKER_WRITE_URL
              valueFrom:
                secretKeyRef:
                  name: arpeggio
                  key: broker
            - name: CELERY_RESULT_BACKEND
              valueFrom:
                secretKeyRef:
                  name: arpeggio
                  key: results
            - name: ARPEGGIO_QUEUES
              value: follower
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: follower
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_CLUSTER
              value: 244eeb6b-0ce7-4f3b-b6c7-60acdbfed34c
            - name: ARPEGGIO_CELERY
              value: '{"pool":"prefork"}'
            - name: REMAP_SIGTERM
            - name: USER
              value: celery
            - name: LOGNAME
              value: celery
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
            - name: ARPEGGIO_STOP_MARKER
              value: /tmp/arpeggio-stopping-$(ARPEGGIO_POD_UID)
          resources: {}
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: arpeggio-shm
              mountPath: /dev/shm
            - name: arpeggio-launcher
              mountPath: /etc/arpeggio/launcher
            - name: connection
              readOnly: true
              mountPath: /etc/arpeggio/connection
          startupProbe:
            exec:
              command:
                - python
                - -S
                - -c
                - |
                  """Succeeds once the worker is online. It waits, because each answer "not yet" is a Warning among the pod's events."""

                  import time


                  def is_online(path: str, looks: int) -> bool:
                      for _ in range(looks):
                          with open(path, 'rb') as file:
                              first = file.read(1)
                          if first:
                              return first == b' '  # Anything else is the reason why the worker ends.
                          time.sleep(0.2)
                      return False


                  if __name__ == '__main__':
                      raise SystemExit(0 if is_online('/dev/termination-log', 250) else 1)
            timeoutSeconds: 60
            periodSeconds: 1
            successThreshold: 1
            failureThreshold: 1728
          lifecycle:
            preStop:
              exec:
                command:
                  - python
                  - -S
                  - -c
                  - import os; open(os.environ['ARPEGGIO_STOP_MARKER'], 'w')
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: FallbackToLogsOnError
          imagePullPolicy: IfNotPresent
          securityContext:
            capabilities:
              drop:
                - ALL
            runAsUser: 1000
            runAsGroup: 0
            runAsNonRoot: true
            allowPrivilegeEscalation: false
      restartPolicy: Always
      terminationGracePeriodSeconds: 3615
      dnsPolicy: ClusterFirst
      automountServiceAccountToken: false
      shareProcessNamespace: false
      securityContext:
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
      enableServiceLinks: true
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 25%
      maxSurge: 25%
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
      lastUpdateTime: '2027-01-05T10:48:50Z'
      lastTransitionTime: '2027-01-05T10:48:50Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:50Z'
      lastTransitionTime: '2027-01-05T10:48:50Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "follower-66859f778c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: a4cf6daf-c038-4c83-affd-45845b1a9c18
  generation: 2
  creationTimestamp: '2027-01-05T10:48:47Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.8a24b47657ecc064.473cc8e10312bb1b
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 473cc8e10312bb1b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 7a4a9ad2-ad42-445c-9427-2bd92f05b34e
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
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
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
            - name: ARPEGGIO_GPUS
              value: '{"count":1,"isRequired":false}'
          resources:
            limits:
              nvidia.com/gpu: '1'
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
        - key: nvidia.com/gpu
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      enableServiceLinks: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
  minReadySeconds: 10
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:48Z'
      lastTransitionTime: '2027-01-05T10:48:48Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:00Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-5bcddc49cf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 802c76b5-eebb-4ffb-aa46-b53ce608332f
  generation: 2
  creationTimestamp: '2027-01-05T10:48:47Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.23e1aa711737438e
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 23e1aa711737438e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: 969ad3ef-aa08-42cd-807f-acd545d6e118
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: later
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: later
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: later
      annotations:
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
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
              value: later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: later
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
      lastUpdateTime: '2027-01-05T10:48:47Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:49Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-ff987959c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: models
  namespace: released
  uid: 34cb2723-4224-4bb9-b23a-6583db134745
  generation: 2
  creationTimestamp: '2027-01-05T10:48:47Z'
  labels:
    app.kubernetes.io/instance: models
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: models
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.ae59ababa7f827de
    arpeggio.dev/connection-digest: b89cc637845b548ea676b3f9098dc5149dec13948ddcb9e596e2efc6dd8d1abe
    arpeggio.dev/first-release: ae59ababa7f827de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: models
      uid: f83dbc42-2fee-47ef-922e-3268c8990b9d
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: models
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: models
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: models
      annotations:
        arpeggio.dev/connection-version: 1abfb34a-60e3-47a2-8736-b3e3aa37878f/382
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
              value: models
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: models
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
      lastUpdateTime: '2027-01-05T10:48:47Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:49Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "models-5bd587485b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: native
  namespace: released
  uid: 0cdfac8b-18d9-42ef-91ad-24faed3a3955
  generation: 1
  creationTimestamp: '2027-01-05T10:48:46Z'
  annotations:
    deployment.kubernetes.io/revision: '1'
spec:
  replicas: 0
  selector:
    matchLabels:
      app: native
  template:
    metadata:
      labels:
        app: native
    spec:
      containers:
        - name: main
          image: shop:1
          command:
            - celery
            - -A
            - shop
            - worker
          resources: {}
          terminationMessagePath: /dev/termination-log
          terminationMessagePolicy: File
          imagePullPolicy: IfNotPresent
      restartPolicy: Always
      terminationGracePeriodSeconds: 30
      dnsPolicy: ClusterFirst
      securityContext:
        runAsUser: 0
      schedulerName: default-scheduler
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 25%
      maxSurge: 25%
  revisionHistoryLimit: 10
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:46Z'
      lastTransitionTime: '2027-01-05T10:48:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:46Z'
      lastTransitionTime: '2027-01-05T10:48:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "native-5c7b9b86cf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 3b8e9b58-1288-42c1-9d3a-f6ab150ffdf2
  generation: 2
  creationTimestamp: '2027-01-05T10:48:47Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 0c5ebd8e-d385-423b-ba87-0b7dcfe5fba5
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
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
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
      lastUpdateTime: '2027-01-05T10:48:48Z'
      lastTransitionTime: '2027-01-05T10:48:48Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:48:50Z'
      lastTransitionTime: '2027-01-05T10:48:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-5dcb5dfd5f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rolling
  namespace: released
  uid: 4de47a9a-3ae8-461a-80f3-9e45a0bfcb66
  generation: 2
  creationTimestamp: '2027-01-05T10:49:41Z'
  labels:
    app.kubernetes.io/instance: rolling
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rolling
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.92c97ef2147150b5.0e22e2217a9516c0
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 44cf56ff4b7cdcdd
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rolling
      uid: 08c99fc1-0353-421c-a527-9610cf2cc6c8
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rolling
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rolling
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rolling
      annotations:
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
        arpeggio.dev/release: 0e22e2217a9516c0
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
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: rolling
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rolling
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
      schedulerName: absent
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
  replicas: 2
  updatedReplicas: 1
  readyReplicas: 1
  unavailableReplicas: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'False'
      lastUpdateTime: '2027-01-05T10:49:41Z'
      lastTransitionTime: '2027-01-05T10:49:41Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:43Z'
      lastTransitionTime: '2027-01-05T10:49:41Z'
      reason: NewReplicaSetCreated
      message: Created new replica set "rolling-56957b45d5"
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: undone
  namespace: released
  uid: 85985393-ad83-4046-961e-b26a80ddd211
  generation: 4
  creationTimestamp: '2027-01-05T10:49:21Z'
  labels:
    app.kubernetes.io/instance: undone
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: undone
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.92c97ef2147150b5.aba3623669ded97f
    arpeggio.dev/connection-digest: fee98d6592c6cd0dfd0722b04bce6460f1d0996d3120080a57a5c4cd6d4c28d0
    arpeggio.dev/first-release: 118fb9cc4bf0303b
    arpeggio.dev/quota-rollout: '{"release":"806908260aae5205","previous":"undone-86d547bbdb","step":"Restoring","isUndone":true}'
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: undone
      uid: 5eae2de2-61f1-4cde-8a81-64aa80d6f8e5
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: undone
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: undone
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: undone
      annotations:
        arpeggio.dev/connection-version: 56e5cec4-f3df-499b-b577-de9943c22a24/370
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
          env:
            - name: ARPEGGIO_QUEUES
              value: undone
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: undone
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_EJECTION
              value: '{"pausesForVerdict":true}'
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
  revisionHistoryLimit: 10
  progressDeadlineSeconds: 600
status:
  observedGeneration: 4
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:31Z'
      lastTransitionTime: '2027-01-05T10:49:31Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:49:38Z'
      lastTransitionTime: '2027-01-05T10:49:21Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "undone-86d547bbdb" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-05T10:48:55Z'
  generation: 1
  name: train
  namespace: released
  uid: a35d18b4-4fe5-477d-b796-d11373b8ab09
spec:
  chain:
    - args:
        - 3000
      queue: gpu
      task: slow
    - args:
        - $parameter: rate
        - $float: 2
      immutable: true
      queue:
        $parameter: queue
      task: add
  parameters:
    - default: 1
      name: rate
      type: float
    - name: queue
      type: string
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:55Z'
      message: the template is valid, and Workflows can be created from it
      observedGeneration: 1
      reason: Valid
      status: 'True'
      type: Ready
  observedGeneration: 1
  parameters: '[rate] queue'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:49:43Z'
  generation: 1
  name: migration
  namespace: released
  uid: e7100134-ce0a-4356-bddd-6ef93a18a653
spec:
  args:
    - 1
    - 2
  queue: rolling
  task: add
  waitForRelease: Required
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:43Z'
      message: 'the run waits, because the release of WorkerPool rolling is rolling out: 1 older pod can still take tasks'
      observedGeneration: 1
      reason: WaitingForRelease
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:49:43Z'
      message: WaitingForRelease; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForRelease
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  releases:
    - olderPods: 1
      pool: rolling
      progressAt: '2027-01-05T10:49:43Z'
      release: 0e22e2217a9516c0
      replaces:
        - 44cf56ff4b7cdcdd
      since: '2027-01-05T10:49:43Z'
  shape: add
  state: WaitingForRelease
  tasks:
    - add
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: night-2 0d7dcb4b-e22f-48b2-96af-0c184e7ad4ca Running
  creationTimestamp: '2027-01-05T10:49:00Z'
  generation: 2
  name: night-2
  namespace: released
  uid: 0d7dcb4b-e22f-48b2-96af-0c184e7ad4ca
spec:
  chain:
    - args:
        - 3000
      queue: gpu
      task: slow
    - args:
        - $float: 1
        - $float: 2
      immutable: true
      queue: later
      task: add
  template:
    name: train
    parameters:
      queue: later
    resolved:
      checksum: d90cfc58
      fields:
        - chain
      generation: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: AuKh9tsJBAAAAgCj692rrjQAAAMDAQACAQADAwEAAOfjXuU
  conditions:
    - lastTransitionTime: '2027-01-05T10:49:01Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:49:01Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0
      running: 3.019
    settled: false
    slotSeconds:
      idle: 0
      running: 3.019
    steps:
      - gpuSeconds:
          idle: 0
          running: 3.019
        gpuUse:
          meanPercent: 60
          peakMemoryBytes: 3221225472
        slotSeconds:
          idle: 0
          running: 3.019
        step: 1
        task: slow
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 410c16ad83093883b6a455597fb93bbf372b8d6b
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 0d7dcb4b-e22f-8000-8000-000000000000
  rev: 4
  round: 0
  run: 0d7dcb4be22f
  running: 1
  shape: slow → add
  startedAt: '2027-01-05T10:49:01Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: gpu
      state: Succeeded
      task: slow
      taskId: 0d7dcb4b-e22f-8000-8000-040000000000
      worker: gpu-5bcddc49cf-crzgj
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: add
      taskId: 0d7dcb4b-e22f-8000-8000-080000000000
  stuckPool: later
  tasks:
    - slow
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: publish 99d88a32-2d71-44b0-8f0e-26debd8ce19f Running
  creationTimestamp: '2027-01-05T10:48:47Z'
  generation: 2
  name: publish
  namespace: released
  uid: 99d88a32-2d71-44b0-8f0e-26debd8ce19f
spec:
  chain:
    - args:
        - 9
      binary: true
      cache:
        ttl: 1h
        version: '1'
      queue: models
      task: train
    - args:
        - 7
      immutable: true
      queue: models
      task: add
      when: result.accuracy > 0.8
  suspend: true
status:
  checkpoint: As2Eu-YOAwAAAgD9iN2rrjQAAAMDAQACAQADAwEAAB8OTaY
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:48:48Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: volume
    runId: 410c16ad83093883b6a455597fb93bbf372b8d6b
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 99d88a32-2d71-8000-8000-000000000000
  rev: 3
  round: 0
  run: 99d88a322d71
  running: 0
  shape: train → add
  startedAt: '2027-01-05T10:48:48Z'
  state: Suspended
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: train
      taskId: 99d88a32-2d71-8000-8000-040000000000
      worker: worker@pod-of-models
    - id: 2
      path: spec.chain[1]
      queue: models
      state: Held
      task: add
  tasks:
    - train
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: sweep ecf5bb2f-f43f-4ee0-b08b-44d72097f8c7 Succeeded
  creationTimestamp: '2027-01-05T10:48:56Z'
  generation: 1
  name: sweep
  namespace: released
  uid: ecf5bb2f-f43f-4ee0-b08b-44d72097f8c7
spec:
  map:
    binary: true
    over:
      - 3
      - 5
    queue: models
    task: train
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:48:56Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 2
  duration: 170ms
  failed: 0
  failures: []
  finishedAt: '2027-01-05T10:48:56Z'
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 410c16ad83093883b6a455597fb93bbf372b8d6b
  observedGeneration: 1
  progress: 2/2
  result:
    - arpeggio.dev/value: volume://large/team/ecf5bb2f-f43f-4ee0-b08b-44d72097f8c7/6738c033fa4201118a4dc8d35252875393ade0bd99637531a1a39a3195420379
      bytes: 168
      preview:
        accuracy: 0.3
        weights:
          $omitted: true
    - arpeggio.dev/value: volume://large/team/ecf5bb2f-f43f-4ee0-b08b-44d72097f8c7/b130a7eb4f1d964dddff14b0eb90afe701d06783d69884466a38efc99007b46e
      bytes: 168
      preview:
        accuracy: 0.5
        weights:
          $omitted: true
  resultTaskId: ecf5bb2f-f43f-8000-8000-000000000000
  rev: 3
  round: 0
  run: ecf5bb2ff43f
  running: 0
  shape: '[train]'
  startedAt: '2027-01-05T10:48:56Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      progress: 2/2
      state: Succeeded
      task: train
  tasks:
    - train
  total: 2
