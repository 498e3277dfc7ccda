# As they stood at 2027-01-08T16:53:35.866Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: b4333613-ff79-4606-b539-d5f865a1c20e
  creationTimestamp: '2027-01-08T16:52:54Z'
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
  uid: f96f3e9a-a8bc-40b9-a208-5f6bfa545b68
  creationTimestamp: '2027-01-08T16:52:48Z'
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
  key: xwBZDtXLJYEkvLtUXp5N1gHWNNQyUjcIitMT0UklO60=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:54Z'
  generation: 1
  name: default
  namespace: released
  uid: d91b7dfd-e95d-4dcd-9af6-10b149ba21d3
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 0
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:54Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 3302f56a-fe52-4c4b-9b50-d712eafba09f
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 0
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: c303b7d5-6828-4ce0-96cf-75a1d00f51a7
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-canvases
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: rabbit-later
  namespace: released
  uid: 2629a574-4bb2-4c64-b446-581c2921d449
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-later of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-later: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:53:09Z'
  queueName: rabbit-later
  rateIn: 18/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 8
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: rabbit-nobody
  namespace: released
  uid: 4532b4a1-58a0-4718-baf9-780f3ad43611
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-nobody of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-nobody: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-nobody
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: 81b733fb-1c27-4082-b319-bc1311a8145f
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-now of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-now: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: rabbit-now
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: rabbit-ordered
  namespace: released
  uid: 0e672cc6-05b7-42c6-be0d-1b0464688331
spec:
  connection: rabbit
  perKey:
    key: kwargs.id | args[0]
    maxInFlight: 1
    strictOrder: true
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-ordered of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-ordered: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  parked: 2
  queueName: rabbit-ordered
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  startable: 1
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: rabbit-python
  namespace: released
  uid: 5e55bd94-3fdd-4b17-b9a8-a0ff7970ded8
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-python of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-python: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: rabbit-python
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: b2372baa-77e4-4ae9-a600-00d8d8ed5491
spec:
  connection: rabbit
  unique:
    - includeScheduled: true
      key: args[0]
      task: gate
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
      - db: 4
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: ''
        server: 127.0.0.1:22044
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue rabbit-unique of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-unique: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  merged: 2
  observedGeneration: 1
  parked: 5
  queueName: rabbit-unique
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  startable: 1
  waiting: 5
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: split-canvases
  namespace: released
  uid: b368c58b-0f8d-4f12-b331-851e2b54f686
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-canvases
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: the operator runs each canvas that is sent to queue split-canvases of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-canvases
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-later
  namespace: released
  uid: f8db3cbc-71b7-4bf2-8854-81cbb366f2d3
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:53:06Z'
  queueName: split-later
  rateIn: 26/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 12
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-nobody
  namespace: released
  uid: 86c88786-6e80-4a9c-9058-330dfe598358
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: tasks are sent to queue split-nobody of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-nobody
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 7423833a-c690-42e1-bc40-e3852f1f5829
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: split-now
  rateIn: 46/m
  rateOut: 46/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: split-ordered
  namespace: released
  uid: 8bf538b0-2520-4998-8f8c-ba7f9fa2b7dd
spec:
  connection: split
  perKey:
    key: kwargs.id | args[0]
    maxInFlight: 1
    strictOrder: true
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-ordered
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue split-ordered of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:53:28Z'
  parked: 2
  queueName: split-ordered
  rateIn: 4/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  startable: 1
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-python
  namespace: released
  uid: 5669ac77-a89f-414a-b8ce-db41ff1d42e4
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-python
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue split-python of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: split-python
  rateIn: 0/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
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
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: 889da1fb-3a1d-4825-9c9b-905de6cc0b99
spec:
  connection: split
  unique:
    - includeScheduled: true
      key: args[0]
      task: gate
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'jobs:'
        server: 127.0.0.1:22044
      - db: 5
        id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
        prefix: 'results:'
        server: 127.0.0.1:22044
    queueName: split-unique
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: tasks are sent to queue split-unique of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:57Z'
      message: 'the Redis at 127.0.0.1:22044 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  merged: 2
  observedGeneration: 1
  oldestSince: '2027-01-08T16:53:28Z'
  parked: 5
  queueName: split-unique
  rateIn: 9/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22044
      id: c95a49028d37dd05a9d11a0a50ae54440e9902fe
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  startable: 1
  waiting: 5
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:52:54Z'
  generation: 1
  name: default
  namespace: released
  uid: 7b180f49-8b8c-461d-95f7-8f0c81cc98ea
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
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:55Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:55Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:52:55Z'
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
  creationTimestamp: '2027-01-08T16:52:54Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 7753dc9a-5d29-4e86-a9f2-b0668848b310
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
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:55Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:55Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:52:55Z'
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
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: b4a8dea2-c034-44ce-acec-b9b98f40566a
spec:
  concurrency: 1
  drainTimeout: 1h
  queues:
    - rabbit-now
    - rabbit-python
    - rabbit-later
    - rabbit-nobody
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:52:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: ghcr.io/arpeggio-dev/worker:0.10.0
        release: c647f76a81bf18b0
        sources: []
    image: ghcr.io/arpeggio-dev/worker:0.10.0
    release: c647f76a81bf18b0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit-now
  slots:
    busy: 0
    free: 0
  template:
    hash: c647f76a81bf18b0
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:52:55Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: 80286423-4ee3-4122-8607-1c653febb92f
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - rabbit-unique
    - rabbit-ordered
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:52:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 19ec19ceb89ddc4b
        sources: []
    image: none
    release: 19ec19ceb89ddc4b
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit-unique
  slots:
    busy: 0
    free: 0
  template:
    hash: 19ec19ceb89ddc4b
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 800b866b-e392-461c-af8d-b090059b2a9d
spec:
  concurrency: 1
  drainTimeout: 1h
  queues:
    - split-now
    - split-python
    - split-later
    - split-nobody
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:52:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: ghcr.io/arpeggio-dev/worker:0.10.0
        release: afda5c4b5d8060c4
        sources: []
    image: ghcr.io/arpeggio-dev/worker:0.10.0
    release: afda5c4b5d8060c4
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-now
  slots:
    busy: 0
    free: 0
  template:
    hash: afda5c4b5d8060c4
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:52:56Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: abaeac38-5e46-4865-aa1f-b0ce3fdd0e32
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - split-unique
    - split-ordered
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:52:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:52:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 3d9a30b9cab7940e
        sources: []
    image: none
    release: 3d9a30b9cab7940e
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-unique
  slots:
    busy: 0
    free: 0
  template:
    hash: 3d9a30b9cab7940e
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: dd6f22b3-4ac4-4e6a-bb37-d541e00f32db
  generation: 2
  creationTimestamp: '2027-01-08T16:52:55Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 09237817e8844ac211f034644ed72526c48b002169d8f0a20ab8e6e44c9e18af
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 7b180f49-8b8c-461d-95f7-8f0c81cc98ea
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
        arpeggio.dev/connection-version: a293334c-385a-41bb-8c08-09489709be89/367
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
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:55Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-59cb7bd998" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: ea7d4b66-27c9-46b6-83cf-06820ac8a97b
  generation: 2
  creationTimestamp: '2027-01-08T16:52:55Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 09237817e8844ac211f034644ed72526c48b002169d8f0a20ab8e6e44c9e18af
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 7753dc9a-5d29-4e86-a9f2-b0668848b310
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
        arpeggio.dev/connection-version: a293334c-385a-41bb-8c08-09489709be89/367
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
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-9c8df6d76" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-now
  namespace: released
  uid: 6bd55588-550d-4d08-adc1-8313fd17acd1
  generation: 1
  creationTimestamp: '2027-01-08T16:52:56Z'
  labels:
    app.kubernetes.io/instance: rabbit-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-now
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.0be4ecf8c4c907f3.c647f76a81bf18b0
    arpeggio.dev/connection-digest: 43f18bd75dfcc1864cc4d1e87fa62d769cdb1e6648870d4c0c92bbdad69224d5
    arpeggio.dev/first-release: c647f76a81bf18b0
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-now
      uid: b4a8dea2-c034-44ce-acec-b9b98f40566a
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit-now
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbit-now
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rabbit-now
      annotations:
        arpeggio.dev/connection-version: c92b4134-c96e-461f-9c1b-957a2f924997/376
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
          image: ghcr.io/arpeggio-dev/worker:0.10.0
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: rabbit-now,rabbit-python,rabbit-later,rabbit-nobody
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rabbit-now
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
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-now-64988c68ff" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-unique
  namespace: released
  uid: 54d4a10b-8cdd-4d13-968d-d29b80c81a76
  generation: 2
  creationTimestamp: '2027-01-08T16:52:56Z'
  labels:
    app.kubernetes.io/instance: rabbit-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-unique
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.19ec19ceb89ddc4b
    arpeggio.dev/connection-digest: 43f18bd75dfcc1864cc4d1e87fa62d769cdb1e6648870d4c0c92bbdad69224d5
    arpeggio.dev/first-release: 19ec19ceb89ddc4b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-unique
      uid: 80286423-4ee3-4122-8607-1c653febb92f
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit-unique
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbit-unique
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rabbit-unique
      annotations:
        arpeggio.dev/connection-version: c92b4134-c96e-461f-9c1b-957a2f924997/376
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
              value: rabbit-unique,rabbit-ordered
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rabbit-unique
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
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-unique-69675c69f4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: c6acf07b-1e03-4736-a580-826f8ea9646b
  generation: 1
  creationTimestamp: '2027-01-08T16:52:56Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.0be4ecf8c4c907f3.afda5c4b5d8060c4
    arpeggio.dev/connection-digest: 1f3bdc8cbab0f084ff754a9743a7f0aa206024c9f3faf9e6f42d20261d9da456
    arpeggio.dev/first-release: afda5c4b5d8060c4
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: 800b866b-e392-461c-af8d-b090059b2a9d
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
        arpeggio.dev/connection-version: f813c734-984b-402f-a681-905a8cbab3d8/377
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
          image: ghcr.io/arpeggio-dev/worker:0.10.0
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: split-now,split-python,split-later,split-nobody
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
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-699dd8448c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-unique
  namespace: released
  uid: 15efa530-f827-44c9-a533-0ff771bf8db9
  generation: 2
  creationTimestamp: '2027-01-08T16:52:56Z'
  labels:
    app.kubernetes.io/instance: split-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-unique
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.3d9a30b9cab7940e
    arpeggio.dev/connection-digest: 1f3bdc8cbab0f084ff754a9743a7f0aa206024c9f3faf9e6f42d20261d9da456
    arpeggio.dev/first-release: 3d9a30b9cab7940e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-unique
      uid: abaeac38-5e46-4865-aa1f-b0ce3fdd0e32
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: split-unique
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: split-unique
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: split-unique
      annotations:
        arpeggio.dev/connection-version: f813c734-984b-402f-a681-905a8cbab3d8/377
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
              value: split-unique,split-ordered
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: split-unique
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
      lastUpdateTime: '2027-01-08T16:52:56Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:52:57Z'
      lastTransitionTime: '2027-01-08T16:52:56Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-unique-7668889f88" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-08T16:53:13Z'
  generation: 2
  name: part
  namespace: released
  uid: 2b394eba-73cb-46aa-bb46-d015d6c7e5d1
spec:
  chain:
    - args: []
      queue: split-now
      task: fail
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:13Z'
      message: the template is valid, and Workflows can be created from it
      observedGeneration: 2
      reason: Valid
      status: 'True'
      type: Ready
  observedGeneration: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: by-python 0b75e813-08f6-44d0-b5b2-73cae9bb8181 Running
  creationTimestamp: '2027-01-08T16:53:04Z'
  generation: 1
  name: by-python
  namespace: released
  uid: 0b75e813-08f6-44d0-b5b2-73cae9bb8181
spec:
  chain:
    - args:
        - 1
        - 2
      name: first
      queue: split-now
      task: add
    - type: boolean
      wait: go
    - args:
        - $result: first
      queue: split-now
      task: echo
status:
  checkpoint: AvOIuM0PAwAAAgCqrt-xrzQAAAQEAQACAQAEBAEAAGHzRRk
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:04Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:04Z'
      message: WaitingForSignal; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForSignal
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 0b75e813-08f6-8000-8000-000000000000
  rev: 3
  round: 0
  run: 0b75e81308f6
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-08T16:53:04Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 0b75e813-08f6-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  tasks:
    - add
    - echo
  total: 2
  waitingFor:
    - path: spec.chain[1]
      signal: go
      since: '2027-01-08T16:53:04Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: by-typescript cc3a7c54-66fd-41b5-aa7e-b6fa971874d2 Running
  creationTimestamp: '2027-01-08T16:53:05Z'
  generation: 1
  name: by-typescript
  namespace: released
  uid: cc3a7c54-66fd-41b5-aa7e-b6fa971874d2
spec:
  chain:
    - args:
        - 1
        - 2
      name: first
      queue: split-now
      task: add
    - type: boolean
      wait: go
    - args:
        - $result: first
      queue: split-now
      task: echo
status:
  checkpoint: AvOIuM0PAwAAAgDCuN-xrzQAAAQEAQACAQAEBAEAAOi0KAU
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:05Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:05Z'
      message: WaitingForSignal; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForSignal
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/2
  resultTaskId: cc3a7c54-66fd-8000-8000-000000000000
  rev: 3
  round: 0
  run: cc3a7c5466fd
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-08T16:53:05Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: cc3a7c54-66fd-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  tasks:
    - add
    - echo
  total: 2
  waitingFor:
    - path: spec.chain[1]
      signal: go
      since: '2027-01-08T16:53:05Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: early 3f102895-3dbf-4194-9c6f-80524fc4db2d Running
  creationTimestamp: '2027-01-08T16:53:09Z'
  generation: 1
  name: early
  namespace: released
  uid: 3f102895-3dbf-4194-9c6f-80524fc4db2d
spec:
  chain:
    - args:
        - 1
        - 2
      name: first
      queue: split-later
      task: add
    - type: boolean
      wait: go
    - args:
        - $result: first
      queue: split-now
      task: echo
status:
  checkpoint: AoPCvsIFAQAAAgDE19-xrzQAAAQEAQAABAQBAACw1DsP
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:09Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:09Z'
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
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 3f102895-3dbf-8000-8000-000000000000
  rev: 1
  round: 0
  run: 3f1028953dbf
  running: 1
  shape: first → wait(go) → echo
  signals:
    - at: '2027-01-08T16:53:13Z'
      choice: 'true'
      note: fine
      sender: kubernetes-admin
      signal: go
      unused: Kept
      verified: true
  startedAt: '2027-01-08T16:53:09Z'
  state: Running
  step: first
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: add
      taskId: 3f102895-3dbf-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      signal: go
      state: Waiting
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  tasks:
    - add
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: expanded 47394b9e-c235-47b0-b69f-b1cda6cca064 Running
  creationTimestamp: '2027-01-08T16:53:13Z'
  generation: 2
  name: expanded
  namespace: released
  uid: 47394b9e-c235-47b0-b69f-b1cda6cca064
spec:
  chain:
    - args:
        - 1
        - 2
      queue: split-now
      task: add
    - finally:
        - args:
            - finally
          immutable: true
          queue: split-now
          task: gate
      template:
        name: part
  expanded:
    checksum: 92a9b21d
    steps:
      chain:
        - args:
            - 1
            - 2
          queue: split-now
          task: add
        - chain:
            - args: []
              queue: split-later
              task: square
            - args:
                - 1
              queue: split-now
              task: add
          finally:
            - args:
                - finally
              immutable: true
              queue: split-now
              task: gate
          fromTemplate: part
    templates:
      - generation: 1
        name: part
status:
  checkpoint: AuL21bMJAwAAAgCH99-xrzQAAAYGAQACAQAGBgEAAHyLLgE
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:13Z'
      message: 1 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:13Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers:
    - kind: Finally
      path: spec.chain[1].finally[0]
      state: Waiting
      task: gate
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 2
  progress: 1/3
  resultTaskId: 47394b9e-c235-8000-8000-000000000000
  rev: 3
  round: 0
  run: 47394b9ec235
  running: 1
  shape: add → square → add
  startedAt: '2027-01-08T16:53:13Z'
  state: Running
  step: square
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 47394b9e-c235-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 3
      path: spec.chain[1].chain[0]
      queue: split-later
      state: Queued
      task: square
      taskId: 47394b9e-c235-8000-8000-0c0000000000
    - id: 4
      path: spec.chain[1].chain[1]
      state: Waiting
      task: add
  tasks:
    - add
    - square
    - gate
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: holder bb0c85fd-7853-403c-97c3-4adbe92c3bcf Running
  creationTimestamp: '2027-01-08T16:53:04Z'
  generation: 1
  name: holder
  namespace: released
  uid: bb0c85fd-7853-403c-97c3-4adbe92c3bcf
spec:
  args:
    - holder
  limit:
    key: acme
    name: release
  queue: split-later
  task: gate
status:
  checkpoint: AtLHvdsMAQAAAgC7r9-xrzQAAAEBAQAAAQEBAAAr7YbT
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:04Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:04Z'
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
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 0/1
  resultTaskId: bb0c85fd-7853-8000-8000-000000000000
  rev: 1
  round: 0
  run: bb0c85fd7853
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:53:04Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: split-later
      state: Queued
      task: gate
      taskId: bb0c85fd-7853-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:53:06Z'
  generation: 1
  name: last
  namespace: released
  uid: dfb448e3-c9c9-415a-94a6-1c809b878665
spec:
  chain:
    - args:
        - last
      queue: split-now
      task: gate
    - wait: go
  limit:
    key: acme
    name: release
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:07Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:07Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '572'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:53:06Z'
  generation: 1
  name: next
  namespace: released
  uid: 726ed148-a8ad-4095-8a3e-1144c1d47c7c
spec:
  args:
    - next
  limit:
    key: acme
    name: release
  queue: split-now
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:06Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:06Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '569'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:53:24Z'
  generation: 1
  name: pausing
  namespace: released
  uid: bf57661a-e431-4585-b640-fc151cf64509
spec:
  repeat:
    body:
      args:
        - 1
      queue: split-now
      task: add
    maxTimes: 2
    pause: 60s
status:
  checkpoint: Aons0IMLAwAAAgCXzOCxrzQAAQADAgIHBwEABAEABwcBAADNa3Rl
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:24Z'
      message: 1 of 1 tasks done; no task is due before 2027-01-08T16:54:24Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:24Z'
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
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  nextDueAt: '2027-01-08T16:54:24Z'
  observedGeneration: 1
  progress: 1/1
  resultTaskId: bf57661a-e431-8000-8000-000000000000
  rev: 3
  round: 0
  run: bf57661ae431
  running: 0
  shape: repeat(add)
  startedAt: '2027-01-08T16:53:24Z'
  state: Running
  step: ''
  steps:
    - dueAt: '2027-01-08T16:54:24Z'
      id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Scheduled
    - id: 1
      path: spec.repeat.body
      state: Succeeded
      task: add
      taskId: bf57661a-e431-8000-8000-040000000000
      worker: worker@pod-of-split
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: repeating fbb641eb-29ec-43e9-91c3-7e00e7b4eb87 Running
  creationTimestamp: '2027-01-08T16:53:04Z'
  generation: 1
  name: repeating
  namespace: released
  uid: fbb641eb-29ec-43e9-91c3-7e00e7b4eb87
spec:
  repeat:
    body:
      chain:
        - args:
            - 1
          queue: split-now
          task: add
        - args:
            - 10
          queue: split-later
          task: add
          when: result >= 3
    maxTimes: 9
    until: result > 20
status:
  checkpoint: Aum8irsKBQAAAgDsrd-xrzQAAQAFCQQpKQIAAUBVAAAAAAgCBQIAKSkBAADV9bxr
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:04Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:04Z'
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
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/2
  resultTaskId: fbb641eb-29ec-8000-8000-000000000000
  rev: 5
  round: 0
  run: fbb641eb29ec
  running: 1
  shape: repeat(add → add)
  startedAt: '2027-01-08T16:53:04Z'
  state: Running
  step: add
  steps:
    - id: 0
      maxPasses: 9
      pass: 3
      path: spec
      state: Running
    - id: 2
      path: spec.repeat.body.chain[0]
      state: Succeeded
      task: add
      taskId: fbb641eb-29ec-8000-8000-080000080000
      worker: worker@pod-of-split
    - id: 3
      path: spec.repeat.body.chain[1]
      queue: split-later
      state: Queued
      task: add
      taskId: fbb641eb-29ec-8000-8000-0c0000080000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying 3f37c58f-e180-4df2-b53f-5ebcf44b5399 Running
  creationTimestamp: '2027-01-08T16:53:06Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 3f37c58f-e180-4df2-b53f-5ebcf44b5399
spec:
  chain:
    - chain:
        - args:
            - 1
          queue: split-now
          task: add
        - wait: go
        - args:
            - retried
          queue: split-now
          task: fickle
      retry:
        backoff: 1s
        jitter: false
        maxRetries: 1
    - args: []
      queue: split-now
      task: echo
status:
  checkpoint: Arir0cAKBwAAAgDKvN-xrzQAAQEIAgUSEgIAAQBWAAwDABISAQAAxcqIgQ
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:06Z'
      message: 1 of 3 tasks done; spec.chain[0].chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:06Z'
      message: WaitingForSignal; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForSignal
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 3f37c58f-e180-8000-8000-000000000000
  rev: 7
  round: 0
  run: 3f37c58fe180
  running: 0
  shape: add → wait(go) → fickle → echo
  signals:
    - at: '2027-01-08T16:53:11Z'
      pass: 1
      sender: kubernetes-admin
      signal: go
      verified: true
  startedAt: '2027-01-08T16:53:06Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      maxPasses: 2
      pass: 2
      path: spec.chain[0]
      state: Running
    - id: 3
      path: spec.chain[0].chain[0]
      state: Succeeded
      task: add
      taskId: 3f37c58f-e180-8000-8000-0c0000040000
      worker: worker@pod-of-split
    - id: 4
      path: spec.chain[0].chain[1]
      signal: go
      state: WaitingForSignal
    - id: 5
      path: spec.chain[0].chain[2]
      state: Waiting
      task: fickle
    - id: 7
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - add
    - fickle
    - echo
  total: 3
  waitingFor:
    - pass: 2
      path: spec.chain[0].chain[1]
      signal: go
      since: '2027-01-08T16:53:12Z'
      step: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:53:26Z'
  generation: 1
  name: timing-out
  namespace: released
  uid: c9c3617d-cbae-4541-a1ca-afcd355e08cc
spec:
  chain:
    - args: []
      queue: split-now
      task: add
    - wait: go
      waitLimit: 60s
status:
  checkpoint: Aoa2n7ECAwAAAgCR2eCxrzQAAAMDAQACAQADAwEAAIvXA9A
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:26Z'
      message: 1 of 1 tasks done; spec.chain[1] waits for signal go until 2027-01-08T16:54:26Z
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:26Z'
      message: WaitingForSignal; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForSignal
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/1
  resultTaskId: c9c3617d-cbae-8000-8000-000000000000
  rev: 3
  round: 0
  run: c9c3617dcbae
  running: 0
  shape: add → wait(go)
  startedAt: '2027-01-08T16:53:26Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: c9c3617d-cbae-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
  tasks:
    - add
  total: 1
  waitingFor:
    - expiresAt: '2027-01-08T16:54:26Z'
      path: spec.chain[1]
      signal: go
      since: '2027-01-08T16:53:26Z'
      step: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: unnoticed 8b3541e3-3d3e-4daf-a04f-b3642ea04c39 Running
  creationTimestamp: '2027-01-08T16:53:07Z'
  generation: 1
  name: unnoticed
  namespace: released
  uid: 8b3541e3-3d3e-4daf-a04f-b3642ea04c39
spec:
  chain:
    - args:
        - 1
        - 2
      name: first
      queue: split-now
      task: add
    - type: boolean
      wait: go
    - args:
        - $result: first
      queue: split-now
      task: echo
status:
  checkpoint: AvOIuM0PAgAAAgCZw9-xrzQAAAQEAQACAQAEBAEAAA9En5A
  conditions:
    - lastTransitionTime: '2027-01-08T16:53:07Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:53:07Z'
      message: WaitingForSignal; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForSignal
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: split
    runId: c95a49028d37dd05a9d11a0a50ae54440e9902fe
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 8b3541e3-3d3e-8000-8000-000000000000
  rev: 2
  round: 0
  run: 8b3541e33d3e
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-08T16:53:07Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 8b3541e3-3d3e-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  tasks:
    - add
    - echo
  total: 2
  waitingFor:
    - path: spec.chain[1]
      signal: go
      since: '2027-01-08T16:53:07Z'
      step: 2
      type: boolean
