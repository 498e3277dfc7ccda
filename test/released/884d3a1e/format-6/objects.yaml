# As they stood at 2027-01-08T16:54:52.182Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 637a7137-38dd-458e-89d4-c342954a02b1
  creationTimestamp: '2027-01-08T16:54:06Z'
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
  uid: b42c32aa-9d2a-475d-8aac-7024f70e4c28
  creationTimestamp: '2027-01-08T16:53:57Z'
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
  key: ufD8bc/ykTq67zsFeMAd+1bhxhX1oCdVsD6EDmygOr4=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:54:06Z'
  generation: 1
  name: default
  namespace: released
  uid: d1268728-bf94-411c-8a23-2085279598e4
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 0
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:09Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:06Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 05f6e813-600a-4536-a896-7c96d37bf9ed
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 0
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:09Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:11Z'
  generation: 1
  name: python
  namespace: released
  uid: 5700dbb9-84c7-4385-91e0-facb9e1fa9a1
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 3
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:12Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:13Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:54:21Z'
  queueName: python
  rateIn: 7/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: rabbit-failing
  namespace: released
  uid: 3c89adc4-b560-4906-a906-88b5745718f8
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: tasks are sent to queue rabbit-failing of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-failing: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-failing
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: rabbit-fatal
  namespace: released
  uid: 2fb490ec-eceb-4576-a5b1-0c4a51380d86
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: tasks are sent to queue rabbit-fatal of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-fatal: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-fatal
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: 8cfe229e-a6a5-4fe2-8e26-61f191828e40
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
      - db: 4
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: ''
        server: 127.0.0.1:22054
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: tasks are sent to queue rabbit-healthy of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-healthy: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:54:25Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-healthy
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: split-failing
  namespace: released
  uid: 6ef87793-42f0-43ad-b052-52a22ea8b17a
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-failing
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: tasks are sent to queue split-failing of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-failing
  rateIn: 22/m
  rateOut: 22/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: split-fatal
  namespace: released
  uid: 2d4cb0ac-a614-48aa-8c49-a8e14b1c105e
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-fatal
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: tasks are sent to queue split-fatal of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-fatal
  rateIn: 3/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 4d3fd47c-f4be-4e8b-88f7-45591982f334
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-healthy
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: tasks are sent to queue split-healthy of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-healthy
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:08Z'
  generation: 1
  name: split-last
  namespace: released
  uid: a3862e6b-e673-4fdb-b24f-1d6a09d15fba
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-last
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: tasks are sent to queue split-last of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:54:19Z'
  queueName: split-last
  rateIn: 9/m
  rateOut: 5/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:08Z'
  generation: 1
  name: split-later
  namespace: released
  uid: 884b8c12-4023-4f74-a333-6231de82a15f
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-later
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:08Z'
  generation: 1
  name: split-now
  namespace: released
  uid: eb37f7b0-d86f-454b-8ff1-2305f9ae48f1
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'jobs:'
        server: 127.0.0.1:22054
      - db: 5
        id: 2fa45939b9a6588626776bbeff12055df91aab87
        prefix: 'results:'
        server: 127.0.0.1:22054
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: 'the Redis at 127.0.0.1:22054 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-now
  rateIn: 10/m
  rateOut: 10/m
  redisServers:
    - address: 127.0.0.1:22054
      id: 2fa45939b9a6588626776bbeff12055df91aab87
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
  creationTimestamp: '2027-01-08T16:54:06Z'
  generation: 1
  name: default
  namespace: released
  uid: 4bfa4443-6be8-446b-8827-895c5c4f7499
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
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:54:08Z'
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
  creationTimestamp: '2027-01-08T16:54:06Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 0c5e9f9f-d696-4c05-ba1c-2470e83458fd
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
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:54:08Z'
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
  creationTimestamp: '2027-01-08T16:54:11Z'
  generation: 1
  name: python
  namespace: released
  uid: 39a4f3c4-a55c-4b0e-b4c1-42016b38088d
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - python
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:12Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:54:11Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 2e94f24b108cf2e7
        sources: []
    image: none
    release: 2e94f24b108cf2e7
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: 2e94f24b108cf2e7
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: d52f1384-1c6e-4107-8d21-1ca5292d6060
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - rabbit-healthy
    - rabbit-failing
    - rabbit-fatal
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:23Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:54:20Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 10d7d54f17fa75e3
        sources: []
    image: none
    release: 10d7d54f17fa75e3
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit-healthy
  slots:
    busy: 0
    free: 0
  template:
    hash: 10d7d54f17fa75e3
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:54:20Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: f3402b91-7aab-4377-b59f-ce934f51524e
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - split-healthy
    - split-failing
    - split-fatal
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:20Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:54:20Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 9e11c53a4c7ade63
        sources: []
    image: none
    release: 9e11c53a4c7ade63
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-healthy
  slots:
    busy: 0
    free: 0
  template:
    hash: 9e11c53a4c7ade63
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:54:08Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 5d91a794-91e2-4cb3-8a8d-45fd616d62ab
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - split-now
    - split-later
    - split-last
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:54:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:54:08Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: c830e1c53970cb6f
        sources: []
    image: none
    release: c830e1c53970cb6f
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-now
  slots:
    busy: 0
    free: 0
  template:
    hash: c830e1c53970cb6f
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: f8a6e250-7078-4f91-ab83-a0a9f799f6e3
  generation: 2
  creationTimestamp: '2027-01-08T16:54:09Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: cfeddffc6637e48bcb05caef9d6415c226b640a89fcb7a5ce56dcad978c45684
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 4bfa4443-6be8-446b-8827-895c5c4f7499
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
        arpeggio.dev/connection-version: 2830a95d-3693-49e4-87b1-85f3376c05dc/372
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
      lastUpdateTime: '2027-01-08T16:54:09Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:54:10Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-864b9dd97c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 4c221568-e54e-42d9-a58c-a481307b8c08
  generation: 2
  creationTimestamp: '2027-01-08T16:54:09Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: cfeddffc6637e48bcb05caef9d6415c226b640a89fcb7a5ce56dcad978c45684
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 0c5e9f9f-d696-4c05-ba1c-2470e83458fd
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
        arpeggio.dev/connection-version: 2830a95d-3693-49e4-87b1-85f3376c05dc/372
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
      lastUpdateTime: '2027-01-08T16:54:09Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:54:11Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6586c85c87" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-healthy
  namespace: released
  uid: dd43374f-41e9-44a4-832d-ee5b4813d9bb
  generation: 2
  creationTimestamp: '2027-01-08T16:54:21Z'
  labels:
    app.kubernetes.io/instance: rabbit-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-healthy
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.10d7d54f17fa75e3
    arpeggio.dev/connection-digest: 95b291d0b82cccedd13fbfdf8f2c9357765e21f0d36da6f9f62acb7b69cf064d
    arpeggio.dev/first-release: 10d7d54f17fa75e3
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-healthy
      uid: d52f1384-1c6e-4107-8d21-1ca5292d6060
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit-healthy
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbit-healthy
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rabbit-healthy
      annotations:
        arpeggio.dev/connection-version: 1cd6cb4a-7c4f-4fce-874d-d03337ddb0be/380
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
          image: none
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: rabbit-healthy,rabbit-failing,rabbit-fatal
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rabbit-healthy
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
      lastUpdateTime: '2027-01-08T16:54:21Z'
      lastTransitionTime: '2027-01-08T16:54:21Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:54:23Z'
      lastTransitionTime: '2027-01-08T16:54:21Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-healthy-6745884768" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-healthy
  namespace: released
  uid: df2b677a-0c00-40de-9a7e-71b1e607f185
  generation: 1
  creationTimestamp: '2027-01-08T16:54:21Z'
  labels:
    app.kubernetes.io/instance: split-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-healthy
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.9e11c53a4c7ade63
    arpeggio.dev/connection-digest: 12dd383be82066c6e39b5aa7147b4d0e9ff362e6cbbdfa67b629253f5ad25009
    arpeggio.dev/first-release: 9e11c53a4c7ade63
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-healthy
      uid: f3402b91-7aab-4377-b59f-ce934f51524e
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: split-healthy
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: split-healthy
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: split-healthy
      annotations:
        arpeggio.dev/connection-version: cf7be2f6-5364-459c-92f9-5d6b42f85559/381
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: split
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: split
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: split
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
              value: split-healthy,split-failing,split-fatal
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: split-healthy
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
      lastUpdateTime: '2027-01-08T16:54:21Z'
      lastTransitionTime: '2027-01-08T16:54:21Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:54:21Z'
      lastTransitionTime: '2027-01-08T16:54:21Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-healthy-7f9f67c7bb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 947f485f-17d3-414b-bb7c-4370dc4efc4d
  generation: 2
  creationTimestamp: '2027-01-08T16:54:09Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.c830e1c53970cb6f
    arpeggio.dev/connection-digest: 12dd383be82066c6e39b5aa7147b4d0e9ff362e6cbbdfa67b629253f5ad25009
    arpeggio.dev/first-release: c830e1c53970cb6f
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: 5d91a794-91e2-4cb3-8a8d-45fd616d62ab
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: split-now
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: split-now
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: split-now
      annotations:
        arpeggio.dev/connection-version: cf7be2f6-5364-459c-92f9-5d6b42f85559/381
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: split
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: split
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: split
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
              value: split-now,split-later,split-last
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: split-now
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
      lastUpdateTime: '2027-01-08T16:54:09Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:54:10Z'
      lastTransitionTime: '2027-01-08T16:54:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-848ddb6c4b" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:54:42Z'
  generation: 1
  name: keeping
  namespace: released
  uid: 28a1d123-fcf8-4fcf-9ca8-bc8a4598cedb
spec:
  chain:
    - args:
        - reserve
      immutable: true
      queue: split-later
      task: fickle
    - keepSignal: true
      wait: paid
  retry:
    backoff: 30s
    jitter: false
    maxRetries: 1
status:
  checkpoint: AvPzvrADAQAAAgDrqOWxrzQAAQAFAgQNDQEAAA0NAQAAahYLjA
  conditions:
    - lastTransitionTime: '2027-01-08T16:54:42Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:54:42Z'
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
    connection: split
    runId: 2fa45939b9a6588626776bbeff12055df91aab87
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 28a1d123-fcf8-8000-8000-000000000000
  rev: 1
  round: 0
  run: 28a1d123fcf8
  running: 1
  shape: fickle → wait(paid)
  signals:
    - at: '2027-01-08T16:54:45Z'
      pass: 1
      sender: kubernetes-admin
      signal: paid
      unused: Kept
      verified: true
  startedAt: '2027-01-08T16:54:42Z'
  state: Running
  step: fickle
  steps:
    - id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Running
    - id: 2
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: fickle
      taskId: 28a1d123-fcf8-8000-8000-080000000000
    - id: 3
      path: spec.chain[1]
      signal: paid
      state: Waiting
  tasks:
    - fickle
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: set-up-again b1dbeefa-73b5-4fff-911b-e481e7f34f3e Running
  creationTimestamp: '2027-01-08T16:54:13Z'
  generation: 2
  name: set-up-again
  namespace: released
  uid: b1dbeefa-73b5-4fff-911b-e481e7f34f3e
spec:
  chain:
    - chain:
        - args:
            - setup
          immutable: true
          queue: split-now
          task: fickle
        - args:
            - work
          immutable: true
          queue: split-last
          task: fickle
      finally:
        - args:
            - 0
          immutable: true
          queue: split-now
          task: add
  retryFailed: 1
  retrySetup: true
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ao_Ju7ANCgEBAgCdzOOxrzQBsQMABQUBAAMJAAUFAQAAN_8fJQ
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:54:18Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:54:18Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
  done: 1
  failed: 0
  failures: []
  handlers:
    - kind: Finally
      path: spec.chain[0].finally[0]
      state: Waiting
      task: add
  held: 0
  home:
    connection: split
    runId: 2fa45939b9a6588626776bbeff12055df91aab87
  observedGeneration: 2
  progress: 1/2
  resultTaskId: b1dbeefa-73b5-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: b1dbeefa73b5
  running: 1
  shape: fickle → fickle
  startedAt: '2027-01-08T16:54:13Z'
  state: Running
  step: fickle
  steps:
    - id: 2
      path: spec.chain[0].chain[0]
      state: Succeeded
      task: fickle
      taskId: b1dbeefa-73b5-8001-8000-080000000000
      worker: worker@pod-of-now
    - id: 3
      path: spec.chain[0].chain[1]
      queue: split-last
      state: Queued
      task: fickle
      taskId: b1dbeefa-73b5-8001-8000-0c0000000000
  stuckPool: split-now
  tasks:
    - fickle
    - add
  total: 2
