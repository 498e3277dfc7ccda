# As they stood at 2027-01-10T00:50:24.018Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 5defa853-54ae-4f04-9837-ba712095bfa4
  creationTimestamp: '2027-01-10T00:49:19Z'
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
  uid: a988ee63-d70c-49e3-af48-87897413023f
  creationTimestamp: '2027-01-10T00:49:10Z'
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
  key: U1E/H6WRIMQ4lP7RLibCoutphjzmBBaxDChXPrCSL24=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:49:19Z'
  generation: 1
  name: default
  namespace: released
  uid: 1f011306-e454-4843-9333-bbda96d6746d
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:50:00Z'
  generation: 1
  name: failing
  namespace: released
  uid: 8d3b80d3-5fcb-486b-ac96-cea369832c90
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: failing
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: tasks are sent to queue failing of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 86/m
  rateOut: 86/m
  redisServers:
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: follower
  namespace: released
  uid: 776f210a-74e1-40ef-82e0-90824ef5a471
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: follower
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: tasks are sent to queue follower of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:27Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 7791088c-c900-4a94-abbe-774f6c9d221a
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: gpu
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:47Z'
  generation: 1
  name: images
  namespace: released
  uid: 9231dedc-90fe-422e-ace8-b1269a911606
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 4
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: ''
    virtualHost: 5e4ad628d82b6591
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:48Z'
      message: tasks are sent to queue images of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:48Z'
      message: 'cannot check whether RabbitMQ drops messages from queue images: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:49:48Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: later
  namespace: released
  uid: 0b4bec7f-959a-4133-b1f9-028e9bd1625e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: models
  namespace: released
  uid: 21a67080-1bc9-40a7-b3d9-8e151137c262
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 2
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: models
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: tasks are sent to queue models of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 10/m
  rateOut: 10/m
  redisServers:
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 1527609c-14c1-4aeb-a5be-c1978bd893ee
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:49:49Z'
  queueName: nobody
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:50:18Z'
  generation: 1
  name: rolling
  namespace: released
  uid: 0c248884-80cc-41e1-aeab-cfe50a8dc109
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: rolling
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:50:18Z'
      message: tasks are sent to queue rolling of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:18Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:50:00Z'
  generation: 1
  name: undone
  namespace: released
  uid: 4c85a1e9-257c-48b7-a318-a658c7d28a5b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
      - db: 0
        id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
        prefix: ''
        server: 127.0.0.1:19608
    queueName: undone
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: tasks are sent to queue undone of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: 'the Redis at 127.0.0.1:19608 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 86/m
  rateOut: 86/m
  redisServers:
    - address: 127.0.0.1:19608
      id: 599fc57216d4c4c9d258a111b7d03a623b0cead1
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
  creationTimestamp: '2027-01-10T00:49:19Z'
  generation: 1
  name: default
  namespace: released
  uid: 25ef0f39-e19a-4455-bffd-5b03edb67636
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
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:49:26Z'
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
  creationTimestamp: '2027-01-10T00:50:00Z'
  generation: 2
  name: failing
  namespace: released
  uid: 752f33c7-004c-4bee-a6eb-559d20d9ab18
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
    - lastTransitionTime: '2027-01-10T00:50:10Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:50:16Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:50:00Z'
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
      - 4s
      - 3.2s
    usual: 4s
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
    since: '2027-01-10T00:50:16Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        isNetworkError: false
        lastFailedAt: '2027-01-10T00:50:15Z'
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: follower
  namespace: released
  uid: 4fff26b7-2dbc-490e-955c-d4bbfea82924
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
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: 0 of 1 pods are ready
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: the pods come from Deployment native; status.workload.changes says how they differ
      observedGeneration: 1
      reason: Followed
      status: 'True'
      type: WorkloadFollowed
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: the current spec is not rolled out yet
      observedGeneration: 1
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:49:27Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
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
  creationTimestamp: '2027-01-10T00:49:27Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 3a7819e4-13ed-4cb9-92e5-6ca64002f887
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
          pod: gpu-69569b766c-xj2bx
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-10T00:49:59Z'
      message: 'the worker in pod gpu-69569b766c-xj2bx on node gpu-2 has not reported to the Redis at 127.0.0.1:19608 since 2027-01-10T00:49:47Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:49:33Z'
      message: the NVIDIA driver loads and starts, and shows 1 device in a pod
      observedGeneration: 1
      reason: Verified
      status: 'True'
      type: GpusUsable
    - lastTransitionTime: '2027-01-10T00:49:59Z'
      message: 'the worker in pod gpu-69569b766c-xj2bx on node gpu-2 has not reported to the Redis at 127.0.0.1:19608 since 2027-01-10T00:49:47Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-10T00:49:27Z'
    unknownSeconds: 0
    until: '2027-01-10T00:49:27Z'
  earlierDecisions:
    - at: '2027-01-10T00:49:27Z'
      reason: Fixed
      replicas: 0
  gpuUse:
    meanPercent: 60
    peakMemoryBytes: 3221225472
    sampledSeconds: 6
    since: '2027-01-10T00:49:27Z'
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-10T00:49:28Z'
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
      - 4.4s
    usual: 4.4s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 473cc8e10312bb1b
        sources: []
    image: shop:1
    release: 473cc8e10312bb1b
    workingSince: '2027-01-10T00:49:37Z'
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: later
  namespace: released
  uid: 3e027bc7-810c-4fb5-8c8a-bf5240268212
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
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:49:26Z'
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
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 1
  name: models
  namespace: released
  uid: 2c7d9733-3fcb-4953-bd3b-c3a534fcd1ce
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
    - lastTransitionTime: '2027-01-10T00:49:28Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:49:26Z'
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
  creationTimestamp: '2027-01-10T00:49:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: f266edc8-1d82-416c-bc40-3b6f786f4a6c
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
    - lastTransitionTime: '2027-01-10T00:49:27Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:49:26Z'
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
  creationTimestamp: '2027-01-10T00:49:47Z'
  generation: 1
  name: python
  namespace: released
  uid: 75d0539e-b9c3-4b01-aed6-72dc36096949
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
    - lastTransitionTime: '2027-01-10T00:49:48Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:49:47Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:49:47Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:49:47Z'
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
  creationTimestamp: '2027-01-10T00:50:18Z'
  generation: 2
  name: rolling
  namespace: released
  uid: d5b4f5ac-e2f3-446f-9986-a54cab2689d7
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
    - lastTransitionTime: '2027-01-10T00:50:21Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:18Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:50:18Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:50:21Z'
      message: the current spec is not rolled out yet
      observedGeneration: 2
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:50:18Z'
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
      - 2.2s
    usual: 2.2s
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
  creationTimestamp: '2027-01-10T00:50:00Z'
  generation: 2
  name: undone
  namespace: released
  uid: 11303c3b-e939-49df-81c0-9136c5282ccb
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
      lastTransitionTime: '2027-01-10T00:50:15Z'
      message: 'the pool keeps scaling with its previous pod template, because its release was undone in favour of shop:1: since the release shop:2, fickle has failed 5 of 5 times with RangeError (before: 0 of 20). Correct the pool, or try again with kubectl rollout restart deployment/undone -n released'
      observedGeneration: 2
      reason: ReleaseUndone
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:50:00Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:50:15Z'
      message: the release is Undone, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:50:00Z'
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
      - 3.6s
      - 3.2s
    usual: 3.6s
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
    since: '2027-01-10T00:50:15Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 5
        isNetworkError: false
        lastFailedAt: '2027-01-10T00:50:14Z'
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
  uid: e1e6850f-0726-41be-b993-c12a73d626d7
  generation: 2
  creationTimestamp: '2027-01-10T00:49:27Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 25ef0f39-e19a-4455-bffd-5b03edb67636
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:49:27Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:28Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-84b7f97669" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: failing
  namespace: released
  uid: cc503135-455b-4000-ad52-262d158a5b06
  generation: 2
  creationTimestamp: '2027-01-10T00:50:00Z'
  labels:
    app.kubernetes.io/instance: failing
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: failing
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.f12ecedc04efea39
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: ee5eab07d00b97ee
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: failing
      uid: 752f33c7-004c-4bee-a6eb-559d20d9ab18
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:50:11Z'
      lastTransitionTime: '2027-01-10T00:50:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:50:19Z'
      lastTransitionTime: '2027-01-10T00:50:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "failing-6c5985cf84" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: follower
  namespace: released
  uid: 14a8b1db-7f32-488d-8e21-35a56dcd606f
  generation: 1
  creationTimestamp: '2027-01-10T00:49:29Z'
  labels:
    app.kubernetes.io/instance: follower
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: follower
  annotations:
    arpeggio.dev/applied-for: 14354c96379f632f.8a24b47657ecc064.bc606b7fb644dddd
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: bc606b7fb644dddd
    arpeggio.dev/pods: 7a6ebc83e09bcb22.f0bb271c6f0ed87b
    arpeggio.dev/workload: '{"hash":"9af43fe6f3f980d3","kind":"Deployment","metadata":{"annotations":{},"labels":{"app":"native"}},"name":"native","spec":{"containers":[{"command":["celery","-A","shop","worker"],"image":"shop:1","imagePullPolicy":"IfNotPresent","name":"main","resources":{},"terminationMessagePath":"/dev/termination-log","terminationMessagePolicy":"File"}],"dnsPolicy":"ClusterFirst","restartPolicy":"Always","schedulerName":"default-scheduler","securityContext":{"runAsUser":0},"terminationGracePeriodSeconds":30}}'
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: follower
      uid: 4fff26b7-2dbc-490e-955c-d4bbfea82924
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
            name: follower-launcher-6a83bf8839d24238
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
            - 6a83bf8839d24238553b6c0fbcfe8f350a265f004d9fdb72f65c451b1a30c707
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
              value: 5defa853-54ae-4f04-9837-ba712095bfa4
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
      lastUpdateTime: '2027-01-10T00:49:30Z'
      lastTransitionTime: '2027-01-10T00:49:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:30Z'
      lastTransitionTime: '2027-01-10T00:49:29Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "follower-746857656f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: b29be546-ba34-46b1-9a0e-e93c0f807023
  generation: 2
  creationTimestamp: '2027-01-10T00:49:27Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.8a24b47657ecc064.473cc8e10312bb1b
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 473cc8e10312bb1b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 3a7819e4-13ed-4cb9-92e5-6ca64002f887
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:49:27Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:39Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-69569b766c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 422e50b2-94a7-4438-a6ea-aa9bcbbd5228
  generation: 2
  creationTimestamp: '2027-01-10T00:49:27Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.23e1aa711737438e
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 23e1aa711737438e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: 3e027bc7-810c-4fb5-8c8a-bf5240268212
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:49:27Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:28Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-66545b6f7c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: models
  namespace: released
  uid: 450806f2-eabf-46e5-8d79-987e1532c744
  generation: 2
  creationTimestamp: '2027-01-10T00:49:27Z'
  labels:
    app.kubernetes.io/instance: models
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: models
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.ae59ababa7f827de
    arpeggio.dev/connection-digest: 68688235f36bab9f94f49cec547297248f094dbf01fa16454dda1c6452ac5c94
    arpeggio.dev/first-release: ae59ababa7f827de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: models
      uid: 2c7d9733-3fcb-4953-bd3b-c3a534fcd1ce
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
        arpeggio.dev/connection-version: 4c872a91-fcfc-459f-b4e7-16b710947269/397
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
      lastUpdateTime: '2027-01-10T00:49:27Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:28Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "models-6c4785447" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: native
  namespace: released
  uid: 72241036-81d3-4fdb-b0af-9f02760db55b
  generation: 1
  creationTimestamp: '2027-01-10T00:49:26Z'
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
      lastUpdateTime: '2027-01-10T00:49:26Z'
      lastTransitionTime: '2027-01-10T00:49:26Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:26Z'
      lastTransitionTime: '2027-01-10T00:49:26Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "native-779b44466f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 22577370-4fd1-4526-ad2a-5f83796d0a74
  generation: 2
  creationTimestamp: '2027-01-10T00:49:27Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: f266edc8-1d82-416c-bc40-3b6f786f4a6c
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:49:27Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:49:28Z'
      lastTransitionTime: '2027-01-10T00:49:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-8556796f4c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rolling
  namespace: released
  uid: d9570726-b968-467c-86ad-4f5b5fc56531
  generation: 2
  creationTimestamp: '2027-01-10T00:50:18Z'
  labels:
    app.kubernetes.io/instance: rolling
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rolling
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.0e22e2217a9516c0
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 44cf56ff4b7cdcdd
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rolling
      uid: d5b4f5ac-e2f3-446f-9986-a54cab2689d7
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:50:18Z'
      lastTransitionTime: '2027-01-10T00:50:18Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:50:21Z'
      lastTransitionTime: '2027-01-10T00:50:18Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "rolling-96bd4b6c" is progressing.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: undone
  namespace: released
  uid: 3e790073-ea22-40a4-89aa-614bace5ba76
  generation: 4
  creationTimestamp: '2027-01-10T00:50:00Z'
  labels:
    app.kubernetes.io/instance: undone
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: undone
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.aba3623669ded97f
    arpeggio.dev/connection-digest: b58bb19b8e4afb4c4abe7f4b38dceca62989905bd769e9ffbe48650d4f039129
    arpeggio.dev/first-release: 118fb9cc4bf0303b
    arpeggio.dev/quota-rollout: '{"release":"9a9b0610b41a0dbb","previous":"undone-77f597bfbd","step":"Restoring","isUndone":true}'
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: undone
      uid: 11303c3b-e939-49df-81c0-9136c5282ccb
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
        arpeggio.dev/connection-version: 5aa176c4-edbd-4f94-a79b-30bd56fd1bc9/386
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
      lastUpdateTime: '2027-01-10T00:50:11Z'
      lastTransitionTime: '2027-01-10T00:50:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:50:16Z'
      lastTransitionTime: '2027-01-10T00:50:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "undone-77f597bfbd" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-10T00:49:34Z'
  generation: 1
  name: train
  namespace: released
  uid: e9783749-76fc-4025-8a80-18fccdca15b2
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
    - lastTransitionTime: '2027-01-10T00:49:34Z'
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
  creationTimestamp: '2027-01-10T00:50:21Z'
  generation: 1
  name: migration
  namespace: released
  uid: 315274b8-1cfe-46e8-ac05-14dbf7a6614c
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
      lastTransitionTime: '2027-01-10T00:50:22Z'
      message: 'the run waits, because the release of WorkerPool rolling is rolling out: 1 older pod can still take tasks'
      observedGeneration: 1
      reason: WaitingForRelease
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:50:22Z'
      message: WaitingForRelease; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForRelease
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  releases:
    - olderPods: 1
      pool: rolling
      progressAt: '2027-01-10T00:50:22Z'
      release: 0e22e2217a9516c0
      replaces:
        - 44cf56ff4b7cdcdd
      since: '2027-01-10T00:50:22Z'
  shape: add
  state: WaitingForRelease
  tasks:
    - add
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: night-2 edb18513-8841-42fa-b199-47a06d8cfe60 Running
  creationTimestamp: '2027-01-10T00:49:39Z'
  generation: 2
  name: night-2
  namespace: released
  uid: edb18513-8841-42fa-b199-47a06d8cfe60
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
  checkpoint: AuKh9tsJBAAAAgCLkcrorzQAAAMDAQACAQADAwEAAOpyrWY
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:49:39Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:49:39Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0
      running: 3.017
    settled: false
    slotSeconds:
      idle: 0
      running: 3.017
    steps:
      - gpuSeconds:
          idle: 0
          running: 3.017
        gpuUse:
          meanPercent: 60
          peakMemoryBytes: 3221225472
        slotSeconds:
          idle: 0
          running: 3.017
        step: 1
        task: slow
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 599fc57216d4c4c9d258a111b7d03a623b0cead1
  observedGeneration: 2
  progress: 1/2
  resultTaskId: edb18513-8841-8000-8000-000000000000
  rev: 4
  round: 0
  run: edb185138841
  running: 1
  shape: slow → add
  startedAt: '2027-01-10T00:49:39Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: gpu
      state: Succeeded
      task: slow
      taskId: edb18513-8841-8000-8000-040000000000
      worker: gpu-69569b766c-xj2bx
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: add
      taskId: edb18513-8841-8000-8000-080000000000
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
    arpeggio.dev/ran: publish 90a90f27-8942-4283-bb93-9587516df132 Running
  creationTimestamp: '2027-01-10T00:49:26Z'
  generation: 2
  name: publish
  namespace: released
  uid: 90a90f27-8942-4283-bb93-9587516df132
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
  checkpoint: As2Eu-YOAwAAAgD8vcnorzQAAAMDAQACAQADAwEAAGkKn_E
  conditions:
    - lastTransitionTime: '2027-01-10T00:49:29Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:49:29Z'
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
    runId: 599fc57216d4c4c9d258a111b7d03a623b0cead1
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 90a90f27-8942-8000-8000-000000000000
  rev: 3
  round: 0
  run: 90a90f278942
  running: 0
  shape: train → add
  startedAt: '2027-01-10T00:49:29Z'
  state: Suspended
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: train
      taskId: 90a90f27-8942-8000-8000-040000000000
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
    arpeggio.dev/ran: sweep 43405601-2b82-4aaa-a7a8-0e619dfe52aa Succeeded
  creationTimestamp: '2027-01-10T00:49:35Z'
  generation: 1
  name: sweep
  namespace: released
  uid: 43405601-2b82-4aaa-a7a8-0e619dfe52aa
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
    - lastTransitionTime: '2027-01-10T00:49:36Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 2
  duration: 202ms
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:49:36Z'
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 599fc57216d4c4c9d258a111b7d03a623b0cead1
  observedGeneration: 1
  progress: 2/2
  result:
    - arpeggio.dev/value: volume://large/team/43405601-2b82-4aaa-a7a8-0e619dfe52aa/6738c033fa4201118a4dc8d35252875393ade0bd99637531a1a39a3195420379
      bytes: 168
      preview:
        accuracy: 0.3
        weights:
          $omitted: true
    - arpeggio.dev/value: volume://large/team/43405601-2b82-4aaa-a7a8-0e619dfe52aa/b130a7eb4f1d964dddff14b0eb90afe701d06783d69884466a38efc99007b46e
      bytes: 168
      preview:
        accuracy: 0.5
        weights:
          $omitted: true
  resultTaskId: 43405601-2b82-8000-8000-000000000000
  rev: 4
  round: 0
  run: 434056012b82
  running: 0
  shape: '[train]'
  startedAt: '2027-01-10T00:49:35Z'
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
