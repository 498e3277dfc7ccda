# As they stood at 2027-01-05T10:33:43.091Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: f343fc23-f3f3-43f9-8672-4a010765e7ea
  creationTimestamp: '2027-01-05T10:33:08Z'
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
  creationTimestamp: '2027-01-05T10:33:08Z'
  generation: 1
  name: default
  namespace: released
  uid: 67b990ba-fbe6-450d-9972-7b60c402e52f
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 0
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:08Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 55ca4a61-e542-4667-bfd9-f58ad89f32f8
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 0
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:12Z'
  generation: 1
  name: python
  namespace: released
  uid: e91f0019-d594-41e7-9c47-f72517366d82
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 3
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:13Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:14Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:33:22Z'
  queueName: python
  rateIn: 7/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: rabbit-failing
  namespace: released
  uid: 14c61667-74b0-4c68-96ac-dfdaa44a0016
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: tasks are sent to queue rabbit-failing of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-failing: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: rabbit-fatal
  namespace: released
  uid: f4414681-86bf-496f-9094-063bf1d538fd
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: tasks are sent to queue rabbit-fatal of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-fatal: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: eda71274-d684-46c5-88bb-ae213a32c557
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
      - db: 4
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: ''
        server: 127.0.0.1:19502
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: tasks are sent to queue rabbit-healthy of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-healthy: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:33:23Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: split-failing
  namespace: released
  uid: 30f20542-baba-4837-87b9-bf999091fcb2
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-failing
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: tasks are sent to queue split-failing of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 19/m
  rateOut: 28/m
  redisServers:
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: split-fatal
  namespace: released
  uid: f4b07807-1bd4-4450-b9fb-7164ce5f8f18
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-fatal
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: tasks are sent to queue split-fatal of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 02895891-b118-4170-ae46-9540c65fee9d
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-healthy
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: tasks are sent to queue split-healthy of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:11Z'
  generation: 1
  name: split-last
  namespace: released
  uid: 7db61c1b-da6b-4fca-a663-9720b4beb83f
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-last
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: tasks are sent to queue split-last of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:33:19Z'
  queueName: split-last
  rateIn: 9/m
  rateOut: 5/m
  redisServers:
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:11Z'
  generation: 1
  name: split-later
  namespace: released
  uid: 16d627de-236b-40fe-b53d-ae031a0e1107
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:12Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:11Z'
  generation: 1
  name: split-now
  namespace: released
  uid: a3df321f-0239-4c9d-931c-797f920776aa
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'jobs:'
        server: 127.0.0.1:19502
      - db: 5
        id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
        prefix: 'results:'
        server: 127.0.0.1:19502
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: 'the Redis at 127.0.0.1:19502 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 12/m
  rateOut: 12/m
  redisServers:
    - address: 127.0.0.1:19502
      id: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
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
  creationTimestamp: '2027-01-05T10:33:08Z'
  generation: 1
  name: default
  namespace: released
  uid: eecdf507-7894-43de-b4cc-69e210cd682c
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
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:33:11Z'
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
  creationTimestamp: '2027-01-05T10:33:09Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 7b0d6935-d9a6-4aa0-9493-a36168483dee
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
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:33:11Z'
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
  creationTimestamp: '2027-01-05T10:33:12Z'
  generation: 1
  name: python
  namespace: released
  uid: 307658da-20ae-4306-803a-39680c03b174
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
    - lastTransitionTime: '2027-01-05T10:33:14Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:12Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:12Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:33:12Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: 40d990ab-87f4-4489-858a-e275238c71a4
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
    - lastTransitionTime: '2027-01-05T10:33:22Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:33:20Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:33:20Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 1592e870-6a28-4df3-a7a1-2c50418740ba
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
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:20Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:33:20Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:33:11Z'
  generation: 1
  name: split-now
  namespace: released
  uid: e4cd6512-f0f0-43fa-b764-240daf295710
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
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:33:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:33:11Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  uid: e9812c16-66aa-4401-b273-ebecd0534b29
  generation: 2
  creationTimestamp: '2027-01-05T10:33:11Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 019143f7d42c67c347dc81bbe5a86e0e7ac1cdbd312825330c7d514f9d232119
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: eecdf507-7894-43de-b4cc-69e210cd682c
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
        arpeggio.dev/connection-version: b682b815-b664-4252-aa4c-5310fb004d0a/370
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
      lastUpdateTime: '2027-01-05T10:33:11Z'
      lastTransitionTime: '2027-01-05T10:33:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:11Z'
      lastTransitionTime: '2027-01-05T10:33:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5cff7c98df" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 55f2a693-62dc-4a4b-9976-445c4400329c
  generation: 2
  creationTimestamp: '2027-01-05T10:33:11Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 019143f7d42c67c347dc81bbe5a86e0e7ac1cdbd312825330c7d514f9d232119
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 7b0d6935-d9a6-4aa0-9493-a36168483dee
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
        arpeggio.dev/connection-version: b682b815-b664-4252-aa4c-5310fb004d0a/370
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
      lastUpdateTime: '2027-01-05T10:33:11Z'
      lastTransitionTime: '2027-01-05T10:33:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:12Z'
      lastTransitionTime: '2027-01-05T10:33:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6f6f646fff" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-healthy
  namespace: released
  uid: 0f4e525f-ab5f-4f58-bdba-86ca8cec2e43
  generation: 2
  creationTimestamp: '2027-01-05T10:33:21Z'
  labels:
    app.kubernetes.io/instance: rabbit-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-healthy
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.10d7d54f17fa75e3
    arpeggio.dev/connection-digest: 4399692e4c8223db2e772736868d56ce9134541897f4e1151c53f0a4b22ce561
    arpeggio.dev/first-release: 10d7d54f17fa75e3
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-healthy
      uid: 40d990ab-87f4-4489-858a-e275238c71a4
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
        arpeggio.dev/connection-version: 39456198-23e7-4713-aac1-1959acf1042d/378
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
      lastUpdateTime: '2027-01-05T10:33:21Z'
      lastTransitionTime: '2027-01-05T10:33:21Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:22Z'
      lastTransitionTime: '2027-01-05T10:33:21Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-healthy-754746b699" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-healthy
  namespace: released
  uid: 58941e0e-fa51-436f-a694-e1520844dcdd
  generation: 1
  creationTimestamp: '2027-01-05T10:33:20Z'
  labels:
    app.kubernetes.io/instance: split-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-healthy
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.9e11c53a4c7ade63
    arpeggio.dev/connection-digest: 5d8cb3ae2f64361b3e61277865e4c32c8a783f3bb780fd9f021fa99f5a1c14c3
    arpeggio.dev/first-release: 9e11c53a4c7ade63
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-healthy
      uid: 1592e870-6a28-4df3-a7a1-2c50418740ba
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
        arpeggio.dev/connection-version: 6465a1d3-7500-4f57-920e-4883db7a0441/379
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
      lastUpdateTime: '2027-01-05T10:33:20Z'
      lastTransitionTime: '2027-01-05T10:33:20Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:20Z'
      lastTransitionTime: '2027-01-05T10:33:20Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-healthy-f4c4b6878" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: b112a142-b465-41bb-bef1-eca64f5f2d71
  generation: 1
  creationTimestamp: '2027-01-05T10:33:11Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.c830e1c53970cb6f
    arpeggio.dev/connection-digest: 5d8cb3ae2f64361b3e61277865e4c32c8a783f3bb780fd9f021fa99f5a1c14c3
    arpeggio.dev/first-release: c830e1c53970cb6f
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: e4cd6512-f0f0-43fa-b764-240daf295710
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
        arpeggio.dev/connection-version: 6465a1d3-7500-4f57-920e-4883db7a0441/379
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
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:12Z'
      lastTransitionTime: '2027-01-05T10:33:12Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:33:12Z'
      lastTransitionTime: '2027-01-05T10:33:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-75c485446" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:33:37Z'
  generation: 1
  name: keeping
  namespace: released
  uid: 42e433e6-481e-4044-9194-b750e0b39947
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
  checkpoint: AvPzvrADAQAAAgDOvKWrrjQAAQAFAgQNDQEAAA0NAQAAlNQZPQ
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:37Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:33:37Z'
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
    runId: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 42e433e6-481e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 42e433e6481e
  running: 1
  shape: fickle → wait(paid)
  signals:
    - at: '2027-01-05T10:33:41Z'
      pass: 1
      sender: kubernetes-admin
      signal: paid
      unused: Kept
      verified: true
  startedAt: '2027-01-05T10:33:37Z'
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
      taskId: 42e433e6-481e-8000-8000-080000000000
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
    arpeggio.dev/ran: set-up-again ab8fc291-e2c0-4627-be12-ffdd09c22ed6 Running
  creationTimestamp: '2027-01-05T10:33:14Z'
  generation: 2
  name: set-up-again
  namespace: released
  uid: ab8fc291-e2c0-4627-be12-ffdd09c22ed6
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
  checkpoint: Ao_Ju7ANCwEBAgCFjKSrrjQB3gIABQUBAAMJAAUFAQAA8kWYjw
  conditions:
    - lastTransitionTime: '2027-01-05T10:33:18Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:33:18Z'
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
    runId: 2f01fcdc861aa147f1834241dd43d97d6e2edb6a
  observedGeneration: 2
  progress: 1/2
  resultTaskId: ab8fc291-e2c0-8001-8000-000000000000
  retried: 1
  rev: 11
  round: 1
  run: ab8fc291e2c0
  running: 1
  shape: fickle → fickle
  startedAt: '2027-01-05T10:33:15Z'
  state: Running
  step: fickle
  steps:
    - id: 2
      path: spec.chain[0].chain[0]
      state: Succeeded
      task: fickle
      taskId: ab8fc291-e2c0-8001-8000-080000000000
      worker: worker@pod-of-now
    - id: 3
      path: spec.chain[0].chain[1]
      queue: split-last
      state: Queued
      task: fickle
      taskId: ab8fc291-e2c0-8001-8000-0c0000000000
  stuckPool: split-now
  tasks:
    - fickle
    - add
  total: 2
