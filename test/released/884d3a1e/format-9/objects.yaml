# As they stood at 2027-01-08T17:08:41.722Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 67491f46-1294-4958-9660-ee2241dec8bc
  creationTimestamp: '2027-01-08T17:07:46Z'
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
  uid: 455d3245-124c-4e05-8453-9bc963339e25
  creationTimestamp: '2027-01-08T17:07:37Z'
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
  key: bsohorJ4oAfAqkHPdU4CsMoDauPFmoC++UNlBkIySv8=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:07:46Z'
  generation: 1
  name: default
  namespace: released
  uid: 2e3af185-797c-481d-8402-1296f6b0ba6c
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:08:18Z'
  generation: 1
  name: failing
  namespace: released
  uid: c7f7bacf-2955-4866-8728-9d143a94e0f7
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: failing
  conditions:
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: tasks are sent to queue failing of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 5
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: failing
  rateIn: 93/m
  rateOut: 93/m
  redisServers:
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: follower
  namespace: released
  uid: dca583cd-7c56-4155-9354-bba868212f08
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: follower
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue follower of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: gpu
  namespace: released
  uid: c4f3b1cd-ee8d-4c93-b0df-121877bc167b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 11/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:08:05Z'
  generation: 1
  name: images
  namespace: released
  uid: 3a85c96c-622b-426c-ab9c-a493bd5a238f
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 4
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: tasks are sent to queue images of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: 'cannot check whether RabbitMQ drops messages from queue images: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: later
  namespace: released
  uid: 3ad34e7a-f683-42c7-9b1a-37b8cb444e3d
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: models
  namespace: released
  uid: 11332d0b-b5c2-4666-900c-93cdd1128ad2
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 2
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: models
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue models of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 9/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:46Z'
  generation: 1
  name: nobody
  namespace: released
  uid: fd305bbe-7186-4ad0-99f5-72dba8898dae
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T17:08:06Z'
  queueName: nobody
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:08:37Z'
  generation: 1
  name: rolling
  namespace: released
  uid: 0db8f43f-6c21-474f-a999-7b0ba76bf3af
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: rolling
  conditions:
    - lastTransitionTime: '2027-01-08T17:08:37Z'
      message: tasks are sent to queue rolling of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:37Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:08:18Z'
  generation: 1
  name: undone
  namespace: released
  uid: e7412d08-f3e8-4286-9860-306c24fd6944
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
      - db: 0
        id: dc6ba637615e0b3c6f2c215682d146300f5ce204
        prefix: ''
        server: 127.0.0.1:22159
    queueName: undone
  conditions:
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: tasks are sent to queue undone of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: 'the Redis at 127.0.0.1:22159 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 5
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: undone
  rateIn: 80/m
  rateOut: 80/m
  redisServers:
    - address: 127.0.0.1:22159
      id: dc6ba637615e0b3c6f2c215682d146300f5ce204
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
  creationTimestamp: '2027-01-08T17:07:46Z'
  generation: 1
  name: default
  namespace: released
  uid: 4cf7a239-40bc-43e1-bf58-df6327782d9b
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
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:07:48Z'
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
  creationTimestamp: '2027-01-08T17:08:18Z'
  generation: 2
  name: failing
  namespace: released
  uid: b4911599-eac9-4e97-9c8e-7799aa9920fe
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
    - lastTransitionTime: '2027-01-08T17:08:21Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T17:08:33Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:08:18Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 2.6s
      - 3.1s
    usual: 3.1s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: shop:2
        release: f12ecedc04efea39
        sources: []
        tasks:
          - failed: 5
            name: fickle
            total: 5
      - hasWorked: true
        image: shop:1
        release: ee5eab07d00b97ee
        sources: []
        tasks:
          - failed: 0
            name: fickle
            total: 20
    image: shop:2
    previous:
      image: shop:1
      release: ee5eab07d00b97ee
    release: f12ecedc04efea39
    since: '2027-01-08T17:08:33Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        isNetworkError: false
        lastFailedAt: '2027-01-08T17:08:32Z'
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: follower
  namespace: released
  uid: 9bd69f03-7f20-4df0-837e-9f781974a7b2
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
    - lastTransitionTime: '2027-01-08T17:07:50Z'
      message: 0 of 1 pods are ready
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:50Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:50Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T17:07:50Z'
      message: the pods come from Deployment native; status.workload.changes says how they differ
      observedGeneration: 1
      reason: Followed
      status: 'True'
      type: WorkloadFollowed
    - lastTransitionTime: '2027-01-08T17:07:50Z'
      message: the current spec is not rolled out yet
      observedGeneration: 1
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:07:49Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: bc606b7fb644dddd
        sources: []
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
      - container main runs as user 1000 instead of root, because the pool sets spec.celery.app, and the chart's rootAndHostPathNamespaces does not list this namespace; if it needs another user or a writable home, set runAsUser or HOME
      - the pod gets no token for Kubernetes, because it names no ServiceAccount; set automountServiceAccountToken if tasks need one
    container: main
    deploymentGeneration: 1
    image: shop:1
    name: native
    observedGeneration: 1
    restartedAt: ''
    services: []
    templateHash: 9af43fe6f3f980d3
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 3170ade0-0927-4629-bcdc-ae33581d9e3a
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
    - causes:
        - node: gpu-2
          pod: gpu-6cd9d5474f-rrnwd
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-08T17:08:17Z'
      message: 'the worker in pod gpu-6cd9d5474f-rrnwd on node gpu-2 has not reported to the Redis at 127.0.0.1:22159 since 2027-01-08T17:08:05Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T17:07:53Z'
      message: the NVIDIA driver loads and starts, and shows 1 device in a pod
      observedGeneration: 1
      reason: Verified
      status: 'True'
      type: GpusUsable
    - lastTransitionTime: '2027-01-08T17:08:17Z'
      message: 'the worker in pod gpu-6cd9d5474f-rrnwd on node gpu-2 has not reported to the Redis at 127.0.0.1:22159 since 2027-01-08T17:08:05Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-08T17:07:48Z'
    unknownSeconds: 0
    until: '2027-01-08T17:07:48Z'
  earlierDecisions:
    - at: '2027-01-08T17:07:48Z'
      reason: Fixed
      replicas: 0
  gpuUse:
    meanPercent: 60
    peakMemoryBytes: 3221225472
    sampledSeconds: 6
    since: '2027-01-08T17:07:48Z'
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-08T17:07:49Z'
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
      - 2.8s
    usual: 2.8s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 473cc8e10312bb1b
        sources: []
    image: shop:1
    release: 473cc8e10312bb1b
    workingSince: '2027-01-08T17:07:56Z'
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: later
  namespace: released
  uid: ad29b882-c180-406c-89bc-f42f2df2d82e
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
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:07:48Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 23e1aa711737438e
        sources: []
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
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 1
  name: models
  namespace: released
  uid: 91f289eb-3e91-4030-852e-e931d5d68a20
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
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:07:48Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: ae59ababa7f827de
        sources: []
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
  creationTimestamp: '2027-01-08T17:07:46Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 6c4b73e3-171b-4c33-bbc0-989da2bfc780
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
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:07:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:07:48Z'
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
  creationTimestamp: '2027-01-08T17:08:05Z'
  generation: 1
  name: python
  namespace: released
  uid: 4b35393b-8702-4f6e-a24e-c51b7552af34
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
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:08:05Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:08:05Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: f592ecb95007f22a
        sources: []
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
  creationTimestamp: '2027-01-08T17:08:37Z'
  generation: 2
  name: rolling
  namespace: released
  uid: 3133dc49-c044-4e55-8315-2615958d451a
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
    - lastTransitionTime: '2027-01-08T17:08:39Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:37Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:08:37Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T17:08:39Z'
      message: the current spec is not rolled out yet
      observedGeneration: 2
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:08:37Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 1.7s
    usual: 1.7s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: shop:2
        release: 0e22e2217a9516c0
        sources: []
      - image: shop:1
        release: 44cf56ff4b7cdcdd
        sources: []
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
  creationTimestamp: '2027-01-08T17:08:18Z'
  generation: 2
  name: undone
  namespace: released
  uid: 84af1f4f-c0b8-4a2c-98f2-f94da1063305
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
    - causes:
        - detail: 'its release was undone in favour of shop:1: since the release shop:2, fickle has failed 5 of 5 times with RangeError (before: 0 of 20). Correct the pool, or try again with kubectl rollout restart deployment/undone -n released'
          reason: PreviousTemplate
      lastTransitionTime: '2027-01-08T17:08:34Z'
      message: 'the pool keeps scaling with its previous pod template, because its release was undone in favour of shop:1: since the release shop:2, fickle has failed 5 of 5 times with RangeError (before: 0 of 20). Correct the pool, or try again with kubectl rollout restart deployment/undone -n released'
      observedGeneration: 2
      reason: ReleaseUndone
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:08:18Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T17:08:34Z'
      message: the release is Undone, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:08:18Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 3.2s
      - 3.8s
    usual: 3.8s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:2
        release: aba3623669ded97f
        sources: []
        tasks:
          - failed: 5
            name: fickle
            total: 5
      - hasWorked: true
        image: shop:1
        release: 118fb9cc4bf0303b
        sources: []
        tasks:
          - failed: 0
            name: fickle
            total: 20
    image: shop:2
    previous:
      image: shop:1
      release: 118fb9cc4bf0303b
    release: aba3623669ded97f
    since: '2027-01-08T17:08:34Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        isNetworkError: false
        lastFailedAt: '2027-01-08T17:08:33Z'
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
  uid: de71a504-a45e-4605-b2d7-ed87960c13d4
  generation: 2
  creationTimestamp: '2027-01-08T17:07:49Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 4cf7a239-40bc-43e1-bf58-df6327782d9b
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:07:49Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:50Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5b8855f4c9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: failing
  namespace: released
  uid: 10ba82ee-b39e-4f68-a6de-de6d996fd1c2
  generation: 2
  creationTimestamp: '2027-01-08T17:08:18Z'
  labels:
    app.kubernetes.io/instance: failing
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: failing
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.f12ecedc04efea39
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: ee5eab07d00b97ee
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: failing
      uid: b4911599-eac9-4e97-9c8e-7799aa9920fe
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:08:28Z'
      lastTransitionTime: '2027-01-08T17:08:28Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:08:37Z'
      lastTransitionTime: '2027-01-08T17:08:18Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "failing-74dbd967f8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: follower
  namespace: released
  uid: 8aa0baef-ca52-47c0-a195-1dedcc11dc3f
  generation: 1
  creationTimestamp: '2027-01-08T17:07:50Z'
  labels:
    app.kubernetes.io/instance: follower
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: follower
  annotations:
    arpeggio.dev/applied-for: 76baa3e4adf1efc4.8a24b47657ecc064.bc606b7fb644dddd
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: bc606b7fb644dddd
    arpeggio.dev/pods: d845acf5ccfd1e8e.a1c5f2fcba15d7b8
    arpeggio.dev/workload: '{"hash":"9af43fe6f3f980d3","kind":"Deployment","metadata":{"annotations":{},"labels":{"app":"native"}},"name":"native","spec":{"containers":[{"command":["celery","-A","shop","worker"],"image":"shop:1","imagePullPolicy":"IfNotPresent","name":"main","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{"runAsUser":0},"terminationGracePeriodSeconds":30}}'
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: follower
      uid: 9bd69f03-7f20-4df0-837e-9f781974a7b2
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
        arpeggio.dev/workload-template: 9af43fe6f3f980d3
        kubectl.kubernetes.io/default-container: main
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: follower-launcher-9cf315294c34a110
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
        - name: main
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
            - 9cf315294c34a11057b60e5a7cfe0ed5507fda78f8dff8faa3cfaf394482ec97
          args:
            - -A
            - shop
            - worker
            - --pool
            - prefork
            - --concurrency
            - '1'
          env:
            - name: ARPEGGIO_APP_RESULT_BACKEND
              value: $(CELERY_RESULT_BACKEND)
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
              value: 67491f46-1294-4958-9660-ee2241dec8bc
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
      lastUpdateTime: '2027-01-08T17:07:51Z'
      lastTransitionTime: '2027-01-08T17:07:51Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:51Z'
      lastTransitionTime: '2027-01-08T17:07:51Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "follower-844975448f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 814c08de-aaf5-41c0-9fa6-2c298a324da7
  generation: 2
  creationTimestamp: '2027-01-08T17:07:49Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.8a24b47657ecc064.473cc8e10312bb1b
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 473cc8e10312bb1b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 3170ade0-0927-4629-bcdc-ae33581d9e3a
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:07:49Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:08:00Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-6cd9d5474f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 963e7d05-f29f-473e-818a-ace82368cbcc
  generation: 2
  creationTimestamp: '2027-01-08T17:07:49Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.23e1aa711737438e
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 23e1aa711737438e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: ad29b882-c180-406c-89bc-f42f2df2d82e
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:07:49Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:50Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-87477c779" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: models
  namespace: released
  uid: fb6ac19a-0b45-4dc1-a7d6-24096f97a26a
  generation: 2
  creationTimestamp: '2027-01-08T17:07:49Z'
  labels:
    app.kubernetes.io/instance: models
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: models
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.ae59ababa7f827de
    arpeggio.dev/connection-digest: 0cbfdd064ed0c4a68c3536d7f52a64746d99ab08b5d4d748cd1e96d5f92d9d34
    arpeggio.dev/first-release: ae59ababa7f827de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: models
      uid: 91f289eb-3e91-4030-852e-e931d5d68a20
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
        arpeggio.dev/connection-version: 5dd5bc43-ce36-416e-8fe4-d5ca855fbc3e/378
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
      lastUpdateTime: '2027-01-08T17:07:49Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:51Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "models-7756f86987" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: native
  namespace: released
  uid: 6fe29c78-6718-4082-adfa-c6a2abf61217
  generation: 1
  creationTimestamp: '2027-01-08T17:07:48Z'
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
      lastUpdateTime: '2027-01-08T17:07:48Z'
      lastTransitionTime: '2027-01-08T17:07:48Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:48Z'
      lastTransitionTime: '2027-01-08T17:07:48Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "native-5c7b9b86cf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 9af0418a-d2f9-48c0-a222-87d397a88ba9
  generation: 2
  creationTimestamp: '2027-01-08T17:07:49Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 6c4b73e3-171b-4c33-bbc0-989da2bfc780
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:07:49Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:07:50Z'
      lastTransitionTime: '2027-01-08T17:07:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-84945cfdc7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rolling
  namespace: released
  uid: f160bddf-a394-4c25-a7a1-ff78572fd0f2
  generation: 2
  creationTimestamp: '2027-01-08T17:08:37Z'
  labels:
    app.kubernetes.io/instance: rolling
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rolling
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.0e22e2217a9516c0
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 44cf56ff4b7cdcdd
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rolling
      uid: 3133dc49-c044-4e55-8315-2615958d451a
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:08:37Z'
      lastTransitionTime: '2027-01-08T17:08:37Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:08:39Z'
      lastTransitionTime: '2027-01-08T17:08:37Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "rolling-5989cd5887" is progressing.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: undone
  namespace: released
  uid: 5a3a8ce7-5a2f-42e5-a2e3-ff71bc1e9efa
  generation: 4
  creationTimestamp: '2027-01-08T17:08:18Z'
  labels:
    app.kubernetes.io/instance: undone
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: undone
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.aba3623669ded97f
    arpeggio.dev/connection-digest: 73dd2be53486e3cac37811a7e438f028b7548a2cced5eed3de0540ef09b97b5c
    arpeggio.dev/first-release: 118fb9cc4bf0303b
    arpeggio.dev/quota-rollout: '{"release":"88584039fd406f35","previous":"undone-5985989cfb","step":"Restoring","isUndone":true}'
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: undone
      uid: 84af1f4f-c0b8-4a2c-98f2-f94da1063305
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
        arpeggio.dev/connection-version: 045bf8ef-411a-4075-966e-6be67c35a8d1/370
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
      lastUpdateTime: '2027-01-08T17:08:28Z'
      lastTransitionTime: '2027-01-08T17:08:28Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:08:35Z'
      lastTransitionTime: '2027-01-08T17:08:18Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "undone-5985989cfb" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-08T17:07:53Z'
  generation: 1
  name: train
  namespace: released
  uid: b93125b3-00bc-4fb7-9040-3ef4e2f61fbd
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
    - lastTransitionTime: '2027-01-08T17:07:53Z'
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
  creationTimestamp: '2027-01-08T17:08:39Z'
  generation: 1
  name: migration
  namespace: released
  uid: 73f261dc-2dce-4070-9ca2-3814db0f951a
spec:
  args:
    - 1
    - 2
  queue: rolling
  task: add
  waitForRelease: Required
status:
  conditions:
    - causes:
        - pool: rolling
          reason: AwaitsRelease
      lastTransitionTime: '2027-01-08T17:08:40Z'
      message: 'the run waits, because the release of WorkerPool rolling is rolling out: 1 older pod can still take tasks'
      observedGeneration: 1
      reason: WaitingForRelease
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T17:08:40Z'
      message: WaitingForRelease; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForRelease
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  releases:
    - olderPods: 1
      pool: rolling
      progressAt: '2027-01-08T17:08:40Z'
      release: 0e22e2217a9516c0
      replaces:
        - 44cf56ff4b7cdcdd
      since: '2027-01-08T17:08:40Z'
  shape: add
  state: WaitingForRelease
  tasks:
    - add
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: night-2 5658d5de-ca7f-4379-b143-e71961df84a7 Running
  creationTimestamp: '2027-01-08T17:07:58Z'
  generation: 2
  name: night-2
  namespace: released
  uid: 5658d5de-ca7f-4379-b143-e71961df84a7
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
  checkpoint: AuKh9tsJBAAAAgCG9pWyrzQAAAMDAQACAQADAwEAAEsjdkw
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T17:07:58Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T17:07:58Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0
      running: 3.015
    settled: false
    slotSeconds:
      idle: 0
      running: 3.015
    steps:
      - gpuSeconds:
          idle: 0
          running: 3.015
        gpuUse:
          meanPercent: 60
          peakMemoryBytes: 3221225472
        slotSeconds:
          idle: 0
          running: 3.015
        step: 1
        task: slow
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: dc6ba637615e0b3c6f2c215682d146300f5ce204
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 5658d5de-ca7f-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5658d5deca7f
  running: 1
  shape: slow → add
  startedAt: '2027-01-08T17:07:58Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: gpu
      state: Succeeded
      task: slow
      taskId: 5658d5de-ca7f-8000-8000-040000000000
      worker: gpu-6cd9d5474f-rrnwd
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: add
      taskId: 5658d5de-ca7f-8000-8000-080000000000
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
    arpeggio.dev/ran: publish d55ead02-c55f-492c-84bb-b9b00c2d2c06 Running
  creationTimestamp: '2027-01-08T17:07:48Z'
  generation: 2
  name: publish
  namespace: released
  uid: d55ead02-c55f-492c-84bb-b9b00c2d2c06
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
  checkpoint: As2Eu-YOAwAAAgD7spWyrzQAAAMDAQACAQADAwEAAPxRQrA
  conditions:
    - lastTransitionTime: '2027-01-08T17:07:49Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T17:07:49Z'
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
    runId: dc6ba637615e0b3c6f2c215682d146300f5ce204
  observedGeneration: 2
  progress: 1/2
  resultTaskId: d55ead02-c55f-8000-8000-000000000000
  rev: 3
  round: 0
  run: d55ead02c55f
  running: 0
  shape: train → add
  startedAt: '2027-01-08T17:07:49Z'
  state: Suspended
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: train
      taskId: d55ead02-c55f-8000-8000-040000000000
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
    arpeggio.dev/ran: sweep 2f073961-d94b-495b-9589-ac2a7ca8ad46 Succeeded
  creationTimestamp: '2027-01-08T17:07:55Z'
  generation: 1
  name: sweep
  namespace: released
  uid: 2f073961-d94b-495b-9589-ac2a7ca8ad46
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
    - lastTransitionTime: '2027-01-08T17:07:55Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 2
  duration: 136ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T17:07:55Z'
  handlers: []
  held: 0
  home:
    connection: volume
    runId: dc6ba637615e0b3c6f2c215682d146300f5ce204
  observedGeneration: 1
  progress: 2/2
  result:
    - arpeggio.dev/value: volume://large/team/2f073961-d94b-495b-9589-ac2a7ca8ad46/6738c033fa4201118a4dc8d35252875393ade0bd99637531a1a39a3195420379
      bytes: 168
      preview:
        accuracy: 0.3
        weights:
          $omitted: true
    - arpeggio.dev/value: volume://large/team/2f073961-d94b-495b-9589-ac2a7ca8ad46/b130a7eb4f1d964dddff14b0eb90afe701d06783d69884466a38efc99007b46e
      bytes: 168
      preview:
        accuracy: 0.5
        weights:
          $omitted: true
  resultTaskId: 2f073961-d94b-8000-8000-000000000000
  rev: 3
  round: 0
  run: 2f073961d94b
  running: 0
  shape: '[train]'
  startedAt: '2027-01-08T17:07:55Z'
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
