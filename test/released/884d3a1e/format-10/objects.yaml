# As they stood at 2027-01-08T16:50:57.457Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 0ad5c5f3-321c-45eb-a2b7-1c3882199624
  creationTimestamp: '2027-01-08T16:50:06Z'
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
  uid: 3e546b03-e0f1-47ed-b11d-3f6d97ba5cde
  creationTimestamp: '2027-01-08T16:50:02Z'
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
  key: SMPaPypk5nQpgkmPLseUJqr5cImoYXwebFhCEb6Gz3Y=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:10Z'
  generation: 1
  name: cached
  namespace: released
  uid: e986a121-4565-4359-93a3-b178494296bd
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: cached
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:10Z'
      message: tasks are sent to queue cached of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:10Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: cached
  rateIn: 11/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: canvases
  namespace: released
  uid: 61ad4bfe-9758-4fd5-aaa2-c44cbfcbc075
spec:
  canvases: {}
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: canvases
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: the operator runs each canvas that is sent to queue canvases of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: canvases
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:06Z'
  generation: 1
  name: default
  namespace: released
  uid: 0da174fd-ceef-4d04-881b-f13b271886a4
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 60/m
  rateOut: 60/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: delayed
  namespace: released
  uid: ade22dd7-6bb4-4b42-a679-7b8def4ed68e
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue delayed of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue delayed: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: delayed
  rateIn: 0/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 2
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 1
  name: full-rabbit
  namespace: released
  uid: 55330829-b523-4913-bc25-af411012df77
spec:
  connection: rabbit
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: tasks are sent to queue full-rabbit of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'cannot check whether RabbitMQ drops messages from queue full-rabbit: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 8
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: full-rabbit
  rateIn: 4.3/s
  rateOut: 4.3/s
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 24
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 1
  name: full-redis
  namespace: released
  uid: aafe2709-d78d-4e2f-bba1-8ffc647e7fc4
spec:
  connection: redis
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 3
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: full-redis
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: tasks are sent to queue full-redis of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 8
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: full-redis
  rateIn: 4/s
  rateOut: 4/s
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 24
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: keyed
  namespace: released
  uid: e4ec4e4d-ce33-4ecc-a977-d91e3a1e4eab
spec:
  connection: rabbit
  perKey:
    key: headers.tenant
    maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue keyed of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue keyed: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  queueName: keyed
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 1
  startable: 1
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: later
  namespace: released
  uid: eae8e1c9-72d3-486d-a4f3-39a1941074aa
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:50:13Z'
  queueName: later
  rateIn: 9/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: members
  namespace: released
  uid: 5e4a52dd-f224-4f40-bf42-3507412cb9c7
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue members of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue members: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:50:30Z'
  queueName: members
  rateIn: 6/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:06Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 8e474426-835d-4203-abf5-a20fe4fc5e7e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 1
  name: pending-rabbit
  namespace: released
  uid: d565ffa2-04c5-4819-8ccb-5df7203e5fba
spec:
  connection: rabbit
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: tasks are sent to queue pending-rabbit of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'cannot check whether RabbitMQ drops messages from queue pending-rabbit: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: pending-rabbit
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 1
  name: pending-redis
  namespace: released
  uid: 98f4f3de-b26d-4385-80a6-e107b61dcfbc
spec:
  connection: redis
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 3
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: pending-redis
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: tasks are sent to queue pending-redis of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:24Z'
  generation: 1
  name: python
  namespace: released
  uid: fc0d62c0-6bbe-41a2-86c1-a91c18d65503
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: tasks are sent to queue python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: python
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:24Z'
  generation: 1
  name: rolling
  namespace: released
  uid: 6ac3bace-af7e-499b-bacc-7e9a863b0761
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 0
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: rolling
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: tasks are sent to queue rolling of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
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
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: trusting
  namespace: released
  uid: a74e2c53-7ca2-4b45-b6e2-298092d68fee
spec:
  connection: rabbit
  etaWaitsIn: Redis
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
      - db: 4
        id: 4631535ac22be5a2cda72391c56ce939cce91427
        prefix: ''
        server: 127.0.0.1:22025
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: tasks are sent to queue trusting of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue trusting: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: 'the Redis at 127.0.0.1:22025 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: trusting
  rateIn: 0/m
  rateOut: 1/m
  redisServers:
    - address: 127.0.0.1:22025
      id: 4631535ac22be5a2cda72391c56ce939cce91427
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 1
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:10Z'
  generation: 1
  name: cached
  namespace: released
  uid: 8255d59a-58a8-4d3e-8afa-7f2d4a725291
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:1
  queues:
    - cached
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - causes:
        - node: cpu-2
          pod: cached-75fdc78f8-wfhdr
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-08T16:50:25Z'
      message: 'the worker in pod cached-75fdc78f8-wfhdr on node cpu-2 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:13Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:11Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:25Z'
      message: 'the worker in pod cached-75fdc78f8-wfhdr on node cpu-2 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:13Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:50:10Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 1.4s
    usual: 1.4s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: f8d1676587ed0a62
        sources: []
    image: shop:1
    release: f8d1676587ed0a62
    workingSince: '2027-01-08T16:50:12Z'
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=cached
  template:
    hash: f8d1676587ed0a62
    state: Verified
  why: WorkerUnresponsive
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:06Z'
  generation: 1
  name: default
  namespace: released
  uid: 134f7595-5b9c-4ace-bc0d-5dfcbd4a02cf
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
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:50:09Z'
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
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 7a1ec3e7-d61a-4c47-87c3-7b84a23b9715
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - delayed
    - trusting
    - keyed
    - members
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:50:09Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 45bf92c275a9e642
        sources: []
    image: none
    release: 45bf92c275a9e642
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=delayed
  slots:
    busy: 0
    free: 0
  template:
    hash: 45bf92c275a9e642
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 2
  name: full-rabbit
  namespace: released
  uid: ac6811e4-c999-47c5-a395-89be153202fc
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
    - lastTransitionTime: '2027-01-08T16:50:40Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:49Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:50:39Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 2.6s
      - 1.1s
    usual: 2.6s
  readyReplicas: 2
  recentFailures:
    errorType: RangeError
    failed: 8
    lastFailedAt: '2027-01-08T16:50:48Z'
    task: fickle
    total: 10
  releaseHealth:
    history:
      - image: shop:2
        release: 2ee0f3779163f912
        sources: []
        tasks:
          - failed: 8
            name: fickle
            total: 8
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
    since: '2027-01-08T16:50:49Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 8
        isNetworkError: false
        lastFailedAt: '2027-01-08T16:50:48Z'
        name: fickle
        total: 8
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
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 2
  name: full-redis
  namespace: released
  uid: 5a90f8ec-ee44-40e6-925b-52678ecb3b4b
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - full-redis
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:40Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:49Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-08T16:50:39Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-08T16:50:39Z'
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
      - 2.6s
      - 1.4s
    usual: 2.6s
  readyReplicas: 2
  recentFailures:
    errorType: RangeError
    failed: 8
    lastFailedAt: '2027-01-08T16:50:48Z'
    task: fickle
    total: 10
  releaseHealth:
    history:
      - image: shop:2
        release: 7bd34b487a03894c
        sources: []
        tasks:
          - failed: 8
            name: fickle
            total: 8
      - hasWorked: true
        image: shop:1
        release: e1b63ad9d5d582b7
        sources: []
        tasks:
          - failed: 0
            name: fickle
            total: 20
    image: shop:2
    previous:
      image: shop:1
      release: e1b63ad9d5d582b7
    release: 7bd34b487a03894c
    since: '2027-01-08T16:50:49Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 8
        isNetworkError: false
        lastFailedAt: '2027-01-08T16:50:48Z'
        name: fickle
        total: 8
    verdict: Failing
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=full-redis
  template:
    hash: 7bd34b487a03894c
    state: Failing
  why: ReleaseFailing
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:09Z'
  generation: 1
  name: later
  namespace: released
  uid: 77b32831-0cbe-4e02-a723-486bd7960b5a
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
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:50:09Z'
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
  creationTimestamp: '2027-01-08T16:50:06Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 8463b61a-8705-4118-9390-f386a67a5fe3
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
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:50:09Z'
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
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 2
  name: pending-rabbit
  namespace: released
  uid: f5013c8e-7b0c-4836-8e21-976184be760b
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - pending-rabbit
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:40Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:44Z'
      message: the current spec is not rolled out yet
      observedGeneration: 2
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:50:39Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 2.9s
      - 1.4s
    usual: 2.9s
  readyReplicas: 2
  releaseHealth:
    history:
      - image: shop:2
        release: 199afce495971431
        sources: []
      - hasWorked: true
        image: shop:1
        release: 9fd944a5bdf4b7e2
        sources: []
    image: shop:2
    previous:
      image: shop:1
      release: 9fd944a5bdf4b7e2
    release: 199afce495971431
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=pending-rabbit
  template:
    hash: 199afce495971431
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:39Z'
  generation: 2
  name: pending-redis
  namespace: released
  uid: e3df60fc-1dd6-4d80-b419-9e7d3ba88ffa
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
    - lastTransitionTime: '2027-01-08T16:50:41Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:39Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:45Z'
      message: the current spec is not rolled out yet
      observedGeneration: 2
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-08T16:50:39Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-08T16:50:39Z'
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
      - 1.7s
    usual: 2.2s
  readyReplicas: 2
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
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=pending-redis
  template:
    hash: 72fb29f0873850d4
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:24Z'
  generation: 1
  name: python
  namespace: released
  uid: c97ac120-b9ba-4b46-bbec-feefc6ae7850
spec:
  concurrency: 1
  drainTimeout: 1h
  queues:
    - python
  replicas: 1
  runtime: Celery
  workloadRef:
    name: native
status:
  conditions:
    - causes:
        - node: gpu-1
          pod: python-854c8cdf47-4hksm
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-08T16:50:40Z'
      message: 'the worker in pod python-854c8cdf47-4hksm on node gpu-1 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:28Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:27Z'
      message: 'the command of Deployment native consumes images, videos, which no pool serves: add a TaskQueue for each to spec.queues'
      observedGeneration: 1
      reason: CommandDiffers
      status: 'False'
      type: WorkloadFollowed
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-08T16:50:26Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
    - lastTransitionTime: '2027-01-08T16:50:40Z'
      message: 'the worker in pod python-854c8cdf47-4hksm on node gpu-1 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:28Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  keepsResultBackend: true
  lastDecision:
    at: '2027-01-08T16:50:24Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 2.4s
    usual: 2.4s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 8449901466362cab
        sources: []
    image: shop:1
    release: 8449901466362cab
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  template:
    hash: 8449901466362cab
    state: Verified
  why: WorkerUnresponsive
  workload:
    changes: []
    container: main
    deploymentGeneration: 1
    image: shop:1
    name: native
    observedGeneration: 1
    problems:
      - message: 'the command of Deployment native consumes images, videos, which no pool serves: add a TaskQueue for each to spec.queues'
        reason: CommandDiffers
    restartedAt: ''
    services: []
    templateHash: 9af43fe6f3f980d3
    worker:
      app: pods
      concurrency: 1
      pool: prefork
      queues:
        - images
        - videos
      release: 8449901466362cab
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:50:24Z'
  generation: 2
  name: rolling
  namespace: released
  uid: 8fa88c58-1984-4f12-990e-31a9904ee93e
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
    - causes:
        - node: cpu-2
          pod: rolling-b8d8d84fb-t4b95
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-08T16:50:38Z'
      message: 'the worker in pod rolling-b8d8d84fb-t4b95 on node cpu-2 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:26Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 2
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:50:24Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:50:25Z'
      message: 'the worker in pod rolling-b8d8d84fb-t4b95 on node cpu-2 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:26Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 2
      reason: WorkerUnresponsive
      status: 'True'
      type: Reconciling
    - lastTransitionTime: '2027-01-08T16:50:38Z'
      message: 'the worker in pod rolling-b8d8d84fb-t4b95 on node cpu-2 has not reported to the Redis at 127.0.0.1:22025 since 2027-01-08T16:50:26Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 2
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:50:24Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 0.8s
    usual: 0.8s
  readyReplicas: 0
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
  template:
    hash: 0e22e2217a9516c0
    state: Unverified
  why: WorkerUnresponsive
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: cached
  namespace: released
  uid: 71ed562d-2d58-4e55-892b-b46bf667a0b3
  generation: 1
  creationTimestamp: '2027-01-08T16:50:10Z'
  labels:
    app.kubernetes.io/instance: cached
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: cached
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.8a24b47657ecc064.f8d1676587ed0a62
    arpeggio.dev/connection-digest: 98f0435d6fbc4aef7008a21a2950dee3851a0747322f150aad68a51dfae72475
    arpeggio.dev/first-release: f8d1676587ed0a62
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: cached
      uid: 8255d59a-58a8-4d3e-8afa-7f2d4a725291
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: cached
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: cached
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: cached
      annotations:
        arpeggio.dev/connection-version: ce5350e6-c524-4850-ae1a-0aafc1120146/364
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
              value: cached
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: cached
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
      lastUpdateTime: '2027-01-08T16:50:21Z'
      lastTransitionTime: '2027-01-08T16:50:21Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:21Z'
      lastTransitionTime: '2027-01-08T16:50:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "cached-75fdc78f8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 099ddb45-b6fa-480d-afb2-bb38fec5288d
  generation: 2
  creationTimestamp: '2027-01-08T16:50:09Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 98f0435d6fbc4aef7008a21a2950dee3851a0747322f150aad68a51dfae72475
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 134f7595-5b9c-4ace-bc0d-5dfcbd4a02cf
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
        arpeggio.dev/connection-version: ce5350e6-c524-4850-ae1a-0aafc1120146/364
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
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-755fdbc5c7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: delayed
  namespace: released
  uid: 125d29a6-80aa-4721-8d08-e869940b863e
  generation: 1
  creationTimestamp: '2027-01-08T16:50:09Z'
  labels:
    app.kubernetes.io/instance: delayed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: delayed
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.45bf92c275a9e642
    arpeggio.dev/connection-digest: a2962f0653716347eb3fec7e7b208f8dc87da4b7824958a1c41811fe50032cf5
    arpeggio.dev/first-release: 45bf92c275a9e642
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: delayed
      uid: 7a1ec3e7-d61a-4c47-87c3-7b84a23b9715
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
        arpeggio.dev/connection-version: c5ba121e-dc63-44a0-9da7-ef9ddf528946/375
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
              value: delayed,trusting,keyed,members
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
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "delayed-779fb5df5c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: full-rabbit
  namespace: released
  uid: c39d99b0-0c46-40a7-958e-0deaff3919d4
  generation: 2
  creationTimestamp: '2027-01-08T16:50:39Z'
  labels:
    app.kubernetes.io/instance: full-rabbit
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: full-rabbit
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.2ee0f3779163f912
    arpeggio.dev/connection-digest: a2962f0653716347eb3fec7e7b208f8dc87da4b7824958a1c41811fe50032cf5
    arpeggio.dev/first-release: 9645e5410b0f8752
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: full-rabbit
      uid: ac6811e4-c999-47c5-a395-89be153202fc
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
        arpeggio.dev/connection-version: c5ba121e-dc63-44a0-9da7-ef9ddf528946/375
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
  observedGeneration: 2
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:49Z'
      lastTransitionTime: '2027-01-08T16:50:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:54Z'
      lastTransitionTime: '2027-01-08T16:50:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "full-rabbit-67bbf4c589" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: full-redis
  namespace: released
  uid: ea21c2d3-0bd4-4c7a-a133-39ed7926797f
  generation: 3
  creationTimestamp: '2027-01-08T16:50:39Z'
  labels:
    app.kubernetes.io/instance: full-redis
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: full-redis
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.7bd34b487a03894c
    arpeggio.dev/connection-digest: c110f182ebf0adce385b4702fb9a2034e10947438ccaa91b500bb26df1291cc5
    arpeggio.dev/first-release: e1b63ad9d5d582b7
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: full-redis
      uid: 5a90f8ec-ee44-40e6-925b-52678ecb3b4b
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: full-redis
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: full-redis
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: full-redis
      annotations:
        arpeggio.dev/connection-version: 9c09e04c-6ba3-4ddc-86c1-4117dd93b358/374
        arpeggio.dev/release: 7bd34b487a03894c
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
              value: full-redis
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: full-redis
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
  terminatingReplicas: 1
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:49Z'
      lastTransitionTime: '2027-01-08T16:50:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:54Z'
      lastTransitionTime: '2027-01-08T16:50:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "full-redis-c6889cc4d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 7e051616-8ca8-4045-b078-7cfe93f5d76f
  generation: 1
  creationTimestamp: '2027-01-08T16:50:09Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.23e1aa711737438e
    arpeggio.dev/connection-digest: 98f0435d6fbc4aef7008a21a2950dee3851a0747322f150aad68a51dfae72475
    arpeggio.dev/first-release: 23e1aa711737438e
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: 77b32831-0cbe-4e02-a723-486bd7960b5a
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
        arpeggio.dev/connection-version: ce5350e6-c524-4850-ae1a-0aafc1120146/364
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
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-66dc4599c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: native
  namespace: released
  uid: 91c5985f-77c1-4ff3-84e3-9a2b6d2b1c3c
  generation: 1
  creationTimestamp: '2027-01-08T16:50:24Z'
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
      lastUpdateTime: '2027-01-08T16:50:24Z'
      lastTransitionTime: '2027-01-08T16:50:24Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:24Z'
      lastTransitionTime: '2027-01-08T16:50:24Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "native-5c7b9b86cf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 96bcdcdb-bf07-4043-b81d-221e0bdcd484
  generation: 2
  creationTimestamp: '2027-01-08T16:50:09Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 98f0435d6fbc4aef7008a21a2950dee3851a0747322f150aad68a51dfae72475
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 8463b61a-8705-4118-9390-f386a67a5fe3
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
        arpeggio.dev/connection-version: ce5350e6-c524-4850-ae1a-0aafc1120146/364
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
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:09Z'
      lastTransitionTime: '2027-01-08T16:50:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-689b658df5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pending-rabbit
  namespace: released
  uid: 2b18a194-be23-42b8-aefc-f0704345d652
  generation: 2
  creationTimestamp: '2027-01-08T16:50:39Z'
  labels:
    app.kubernetes.io/instance: pending-rabbit
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: pending-rabbit
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.199afce495971431
    arpeggio.dev/connection-digest: a2962f0653716347eb3fec7e7b208f8dc87da4b7824958a1c41811fe50032cf5
    arpeggio.dev/first-release: 9fd944a5bdf4b7e2
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: pending-rabbit
      uid: f5013c8e-7b0c-4836-8e21-976184be760b
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: pending-rabbit
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: pending-rabbit
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: pending-rabbit
      annotations:
        arpeggio.dev/connection-version: c5ba121e-dc63-44a0-9da7-ef9ddf528946/375
        arpeggio.dev/release: 199afce495971431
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
              value: pending-rabbit
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: pending-rabbit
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
  terminatingReplicas: 1
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:49Z'
      lastTransitionTime: '2027-01-08T16:50:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:54Z'
      lastTransitionTime: '2027-01-08T16:50:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "pending-rabbit-547b54c848" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pending-redis
  namespace: released
  uid: dc0d2e19-f76b-4c80-acd5-ba197e104f5b
  generation: 3
  creationTimestamp: '2027-01-08T16:50:39Z'
  labels:
    app.kubernetes.io/instance: pending-redis
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: pending-redis
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.72fb29f0873850d4
    arpeggio.dev/connection-digest: c110f182ebf0adce385b4702fb9a2034e10947438ccaa91b500bb26df1291cc5
    arpeggio.dev/first-release: 14292b3df7282219
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: pending-redis
      uid: e3df60fc-1dd6-4d80-b419-9e7d3ba88ffa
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
        arpeggio.dev/connection-version: 9c09e04c-6ba3-4ddc-86c1-4117dd93b358/374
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
  replicas: 2
  updatedReplicas: 1
  readyReplicas: 2
  availableReplicas: 1
  unavailableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:49Z'
      lastTransitionTime: '2027-01-08T16:50:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:49Z'
      lastTransitionTime: '2027-01-08T16:50:39Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "pending-redis-59477866c8" is progressing.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rolling
  namespace: released
  uid: 58b70bad-c8b1-4f67-934b-b6fb90e8201d
  generation: 2
  creationTimestamp: '2027-01-08T16:50:24Z'
  labels:
    app.kubernetes.io/instance: rolling
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rolling
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.92c97ef2147150b5.0e22e2217a9516c0
    arpeggio.dev/connection-digest: 98f0435d6fbc4aef7008a21a2950dee3851a0747322f150aad68a51dfae72475
    arpeggio.dev/first-release: 44cf56ff4b7cdcdd
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rolling
      uid: 8fa88c58-1984-4f12-990e-31a9904ee93e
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
        arpeggio.dev/connection-version: ce5350e6-c524-4850-ae1a-0aafc1120146/364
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
  availableReplicas: 1
  unavailableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:34Z'
      lastTransitionTime: '2027-01-08T16:50:34Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:50:34Z'
      lastTransitionTime: '2027-01-08T16:50:24Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "rolling-546b449b49" is progressing.
---
apiVersion: arpeggio.dev/v1alpha1
kind: CronWorkflow
metadata:
  creationTimestamp: '2027-01-08T16:50:10Z'
  generation: 2
  name: catching-up
  namespace: released
  uid: 8e151f02-8e9a-47c3-b6d8-7c91f49e1ca6
spec:
  every: 5s
  suspend: true
  workflow:
    args:
      - $schedule: lastSuccessTime
    task: echo
status:
  active: []
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:10Z'
      message: spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Ready
  cursor: '2027-01-08T16:50:20Z'
  failing:
    message: 'spec: task fail failed with RangeError: told to'
    runs: 2
    workflow: catching-up-20270108-165020-3qu6w7
  lastOutcome:
    state: Failed
    time: '2027-01-08T16:50:20Z'
    workflow: catching-up-20270108-165020-3qu6w7
  lastRun:
    lastSuccessTime: '2027-01-08T16:50:10Z'
    previousTime: '2027-01-08T16:50:15Z'
    time: '2027-01-08T16:50:20Z'
    workflow: catching-up-20270108-165020-3qu6w7
  observedGeneration: 2
  running: 0
  schedule: every 5s
  skipped: 0
  started: 2
  state: Suspended
  timing:
    every: 5s
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: any-release 69439e5f-2c10-46b8-a3cd-7c97e00f5af0 Succeeded
  creationTimestamp: '2027-01-08T16:50:12Z'
  generation: 1
  name: any-release
  namespace: released
  uid: 69439e5f-2c10-46b8-a3cd-7c97e00f5af0
spec:
  args:
    - any-release
  cache:
    sameImage: false
    ttl: 12h
  queue: cached
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:13Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 129ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:13Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  result: any-release
  resultTaskId: 69439e5f-2c10-8000-8000-000000000000
  rev: 3
  round: 0
  run: 69439e5f2c10
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:50:12Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      pool: cached
      state: Succeeded
      task: gate
      taskId: 69439e5f-2c10-8000-8000-000000000000
      worker: cached-75fdc78f8-wfhdr
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: 41cfaf755598.c3ed49bb43f7
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c01
    arpeggio.dev/celery-task-queue: canvases
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c01 9a6b0bcc-7d69-4c3b-8542-90d5982762fc Running
  creationTimestamp: '2027-01-08T16:50:12Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c01
  namespace: released
  uid: 9a6b0bcc-7d69-4c3b-8542-90d5982762fc
spec:
  celeryCanvas: sealed:5kcYh4YpOb+bOWg61JV1fWxjorRHq/eH0xlh7fSX7Xnw4Sb8DBjfaL2MPCNwTXlPzbkaK/h47VE6gtqqPg76KcfGADhzZE6/GKbiiebYbXfAVw+zDRXX7Sd/66c7ZEo8FENaJJVCobtdYZh8wtuYx/a0K4+RRA/bxLmtglYQmFmVFomSfpNsFd3ST8DQ2yyH7jUpVD5apPSknY6ddoDXYHexg4TCJM6eakTkJvtqIuL/2SJEPhjAFfajDEhnpezik7yTmnCoNEJA+AJ/ccQ6CpWpvKvJhOOkH7nTqUVgynPkso92+CO8CC3nUIME9IKJDDE40Tymeeca/vrUZQ+kpIjeRpd59ZU/zITal1aADTE/KvkY5E0Hwjwrc6ihffQGqlacSipgAxttVDJpL3bh5Lljabk8ig9gI7nO/YTK+zJ1Y+6a1Ffl3fHjvlV/fS/Ael3MhMl6gdziG038U/JTiTS2Ef+Rkhao1z4IxJby+dY7uhjrtpwmBNVsOuM4eMt0lHtjIt7hsfR2 zZLNTsQwDIRfBc0JJFdql/2BXBE8ATd2D27j0qj5EWmiPVR5dxQqcePACU4ea8bWZ8krxhAdJ6iOEENIUCtm4zUUniY2HgQnrpe4QL19W6+8zCCkWhRYaxA4vtfMhTBfN431jFsf0s0yhau/O0OlmKWAYJzLiXsrUCPbRQjBv7CxOQoUqgLBGj9vC6t6jjHErf3IkmtOy8jZJhT6AUyGKfwJmeUk8f9yXX4zXQiL+K/HMPWUR90NJz62zf142DV7afvmgbt9c+xPshsOuh3aDqV8Ag==
  chain:
    - args:
        - (not shown)
      queue: default
      task: add
    - args:
        - (not shown)
      queue: later
      task: echo
    - args:
        - (not shown)
      queue: later
      task: echo
  ttlAfterFinished: 24h
status:
  blockedBy: PoolScaledToZero
  checkpoint: Atevmc4MAgAAAgD97tSxrzQAAAQEAQACAQAEBAEAAL55wRw
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:50:12Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:50:12Z'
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
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 9a6b0bcc-7d69-8000-8000-000000000000
  rev: 2
  round: 0
  run: 9a6b0bcc7d69
  running: 1
  shape: add → echo → echo
  startedAt: '2027-01-08T16:50:12Z'
  state: Running
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 9a6b0bcc-7d69-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: echo
      taskId: 9a6b0bcc-7d69-8000-8000-080000000000
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  stuckPool: later
  tasks:
    - add
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: f92f4d316567.4a362fcd80c4
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02
    arpeggio.dev/celery-task-queue: canvases
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02 f3555a95-239c-4dd4-8d4c-0c34207e8d35 Succeeded
  creationTimestamp: '2027-01-08T16:50:16Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02
  namespace: released
  uid: f3555a95-239c-4dd4-8d4c-0c34207e8d35
spec:
  celeryCanvas: sealed:5kcYh8coMMs3QRGTpdLnha7gjijOK2M/5z47HCyp9nkP52me0DKDnMOagsX73ND/Aj9ktWD7q6gKPFd1opP1a/0cxwBizfcRfMNQbGx8RKiY8t0rS8fiHBwohG5zwvdJJZb6pQR3IHzRHE166ZeBazgPuwSpaJ9GhAcrhXrhZ/MMvNTCupGymxrQ8DdFVUU763adDp2h8v6xqcZXd/c9qfAEg2DkmsL9f4j+RngEemwiswX3Ri5RsQ4HqoHYay4kQBO2Xu7Dr2CxChctb/WxaB+VETJJcTvE2JN8M9ctLv9k7UsHmCOrS/9ckLGY/vd1SvzijfPRbUTZwXB+fXAyfj3kRn3j4XjilYXpPAFrdCYzbcpA529YIXOAuDp5+VR2NbsitRAvB1IKIELU5v9gwSp9djlDtnquYEExY03JKPIZ0eAV1HrlGqerWbpiQnismXOiTh40kxX7Mh4pU3wF1bnhlTxDXkzINIz8CGbeyfzGqac3OjASGtbXiNzspxJQLUwXpg== 7ZK7TsRADEV/Bd0KpImUZF8wLYIv2I7dwsk4ZJR5iHloi2j+HQ2RqKCgp/K17rV1LHnF5IOlBNkJBO8T5IpFOwWJ55m0g4BlO3CIkG/f1pniAoFUiwQpBQEK7zVzFVhum8Z6wb3z6S7O/uYeLpApZC4Q0NbmRINhyIlMZAHvXkmbHBgSVUHAaLdsC6t6CcGHrf3InGtO8UTZJBTxCxiPs/8n+5ns+pf5IhDZfT2Hrsc8qW480bFtdtOhb/bcDs0jdfvmOJy4Hw+qHdsepXwC
  chain:
    - args:
        - (not shown)
      queue: default
      task: add
    - args:
        - (not shown)
      queue: default
      task: echo
    - args:
        - (not shown)
      queue: default
      task: echo
  ttlAfterFinished: 24h
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:16Z'
      message: 3 of 3 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 3
  duration: 165ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:16Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 3/3
  resultTaskId: f3555a95-239c-8000-8000-000000000000
  rev: 7
  round: 0
  run: f3555a95239c
  running: 0
  sealedResult: 5kcYhyQ3KmWcJ/MGMJiMEQrLe6spc2vOMcsTWB00pEsPlN1jGBPqM/tMyhj/4zRQPFRreb6UOfsSzUd14CPGnJvH9Q==
  shape: add → echo → echo
  startedAt: '2027-01-08T16:50:16Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: f3555a95-239c-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      state: Succeeded
      task: echo
      taskId: f3555a95-239c-8000-8000-080000000000
      worker: worker@pod-of-default
    - id: 3
      path: spec.chain[2]
      state: Succeeded
      task: echo
      taskId: f3555a95-239c-8000-8000-0c0000000000
      worker: worker@pod-of-default
  tasks:
    - add
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: 8de152916520.a6da1c5d0c09
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02
    arpeggio.dev/celery-task-queue: canvases
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02-2 03f4c581-e884-4337-bf29-9387b758bc9c Succeeded
  creationTimestamp: '2027-01-08T16:50:17Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0c02-2
  namespace: released
  uid: 03f4c581-e884-4337-bf29-9387b758bc9c
spec:
  celeryCanvas: sealed:5kcYh1IDz3ZILPm4MhA0KYeObSg6FDsC/BRshv4LBgIunxBz8WGdhFmwa18GObgIWTbOV1Bm0GlITHuDux3dXr8E2FMJoYnSwJOe4TvLMApa2CnFhOZMtQSNpeAhBEtS39y18pWbPdhxHZsJ273lKmABYaYmuTEJ+3ZCX4P6D1RFQBplZnjUd4eE+kMKflz8LVzH26ekNN+blV16WjzK3bRvTBxRCYzDsValfbV4mwinmR4bcCKfpnaKU4qidZ22ilArPCOvJEwXkkFSPf9xdQCNZyHZ2HuprAgGyeNLLWc9DqxvGWrtMTurn++U63fePnL1b3PsXp1v6yrImdT/XJxXGhtbNAzH94j+7RMLpft3x4y5wiAq36oxxTy9H/q6yg3IS1HvOfDCSFFszt81QdOgnZi0AYR9QuvDq1nyNIyoWIZErCiIDVw5s3KsGomXnomJLJuwGhkdmh6l/wPGOw68OevpopeVAjJOlGgtTiz+gzNjPYRoTlvFI7pdeVY= 7ZK7TsRADEV/Bd0KpImUZF8wLYIv2I7dwsk4ZJR5iHloi2j+HQ2RqKCgp/K17rV1LHnF5IOlBNkJBO8T5IpFOwWJ55m0g4BlO3CIkG/f1pniAoFUiwQpBQEK7zVzFVhum8Z6wb3z6S7O/uYeLpApZC4Q0NbmRINhyIlMZAHvXkmbHBgSVUHAaLdsC6t6CcGHrf3InGtO8UTZJBTxCxiPs/8n+5ns+pf5IhDZfT2Hrsc8qW480bFtdtOhb/bcDs0jdfvmOJy4Hw+qHdsepXwC
  chain:
    - args:
        - (not shown)
      queue: default
      task: add
    - args:
        - (not shown)
      queue: default
      task: echo
    - args:
        - (not shown)
      queue: default
      task: echo
  ttlAfterFinished: 24h
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:17Z'
      message: 3 of 3 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 3
  duration: 148ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:17Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 3/3
  resultTaskId: 03f4c581-e884-8000-8000-000000000000
  rev: 5
  round: 0
  run: 03f4c581e884
  running: 0
  sealedResult: 5kcYhwVWv+UFAy81yBhDUgN1pxEgtQPZt/dnbY5uST6kujC5J3IPn5bkCce5bE+lNPiQcNJyYi+73/IBJlUE2Q==
  shape: add → echo → echo
  startedAt: '2027-01-08T16:50:17Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 03f4c581-e884-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      state: Succeeded
      task: echo
      taskId: 03f4c581-e884-8000-8000-080000000000
      worker: worker@pod-of-default
    - id: 3
      path: spec.chain[2]
      state: Succeeded
      task: echo
      taskId: 03f4c581-e884-8000-8000-0c0000000000
      worker: worker@pod-of-default
  tasks:
    - add
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: catching-up-20270108-165015-3qu6w7 ec64e378-e750-4930-9897-837a7eee6ea4 Failed
    arpeggio.dev/scheduled-for: '2027-01-08T16:50:15Z'
  creationTimestamp: '2027-01-08T16:50:15Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: catching-up
  name: catching-up-20270108-165015-3qu6w7
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: catching-up
      uid: 8e151f02-8e9a-47c3-b6d8-7c91f49e1ca6
  uid: ec64e378-e750-4930-9897-837a7eee6ea4
spec:
  task: fail
status:
  checkpoint: AvuivmkDAAACAMeE1bGvNAAAAQEBAwABAQEAAMH8iec
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:15Z'
      message: 'spec: task fail failed with RangeError: told to'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:50:15Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 313ms
  failed: 1
  failures:
    - message: told to
      path: spec
      queue: default
      step: 0
      task: fail
      taskId: ec64e378-e750-8000-8000-000000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-08T16:50:15Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  resultTaskId: ec64e378-e750-8000-8000-000000000000
  rev: 3
  round: 0
  run: ec64e378e750
  running: 0
  shape: fail
  startedAt: '2027-01-08T16:50:15Z'
  state: Failed
  step: ''
  steps:
    - id: 0
      path: spec
      queue: default
      state: Failed
      task: fail
      taskId: ec64e378-e750-8000-8000-000000000000
      worker: worker@pod-of-default
  tasks:
    - fail
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: catching-up-20270108-165020-3qu6w7 e7b69ec6-ade1-41f9-9dec-64d1b32a4c43 Failed
    arpeggio.dev/scheduled-for: '2027-01-08T16:50:20Z'
  creationTimestamp: '2027-01-08T16:50:20Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: catching-up
  name: catching-up-20270108-165020-3qu6w7
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: catching-up
      uid: 8e151f02-8e9a-47c3-b6d8-7c91f49e1ca6
  uid: e7b69ec6-ade1-41f9-9dec-64d1b32a4c43
spec:
  task: fail
status:
  checkpoint: AvuivmkDAAACAPqp1bGvNAAAAQEBAwABAQEAAH62xK8
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:20Z'
      message: 'spec: task fail failed with RangeError: told to'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:50:20Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 29ms
  failed: 1
  failures:
    - message: told to
      path: spec
      queue: default
      step: 0
      task: fail
      taskId: e7b69ec6-ade1-8000-8000-000000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-08T16:50:20Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  resultTaskId: e7b69ec6-ade1-8000-8000-000000000000
  rev: 3
  round: 0
  run: e7b69ec6ade1
  running: 0
  shape: fail
  startedAt: '2027-01-08T16:50:20Z'
  state: Failed
  step: ''
  steps:
    - id: 0
      path: spec
      queue: default
      state: Failed
      task: fail
      taskId: e7b69ec6-ade1-8000-8000-000000000000
      worker: worker@pod-of-default
  tasks:
    - fail
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: exact-ended 569e4a9f-f1bb-41a4-9d6c-d6f5c80141d6 Succeeded
  creationTimestamp: '2027-01-08T16:50:11Z'
  generation: 1
  name: exact-ended
  namespace: released
  uid: 569e4a9f-f1bb-41a4-9d6c-d6f5c80141d6
spec:
  args:
    - $int: '18446744073709551615'
  task: echo
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:11Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 96ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:11Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  result:
    - '18446744073709551615'
  resultJson: '[18446744073709551615]'
  resultTaskId: 569e4a9f-f1bb-8000-8000-000000000000
  rev: 3
  round: 0
  run: 569e4a9ff1bb
  running: 0
  shape: echo
  startedAt: '2027-01-08T16:50:11Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: echo
      taskId: 569e4a9f-f1bb-8000-8000-000000000000
      worker: worker@pod-of-default
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: exact-live 4a580373-41a1-45a4-825a-4a4c29223fd0 Running
  creationTimestamp: '2027-01-08T16:50:11Z'
  generation: 1
  name: exact-live
  namespace: released
  uid: 4a580373-41a1-45a4-825a-4a4c29223fd0
spec:
  chain:
    - args:
        - $int: '18446744073709551615'
      task: echo
    - args:
        - $int: '18446744073709551615'
      queue: later
      task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: AvCKr6cNAgAAAgDf59SxrzQAAAMDAQACAQADAwEAANHxza8
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:50:11Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:50:11Z'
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
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 4a580373-41a1-8000-8000-000000000000
  rev: 2
  round: 0
  run: 4a58037341a1
  running: 1
  shape: echo → echo
  startedAt: '2027-01-08T16:50:11Z'
  state: Running
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: echo
      taskId: 4a580373-41a1-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: echo
      taskId: 4a580373-41a1-8000-8000-080000000000
  stuckPool: later
  tasks:
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: large-result f98a7bcf-fa8b-412f-bbeb-db75cf3fda91 Succeeded
  creationTimestamp: '2027-01-08T16:50:10Z'
  generation: 1
  name: large-result
  namespace: released
  uid: f98a7bcf-fa8b-412f-bbeb-db75cf3fda91
spec:
  args:
    - 5000
  task: large
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:11Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 383ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:11Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  resultTaskId: f98a7bcf-fa8b-8000-8000-000000000000
  rev: 2
  round: 0
  run: f98a7bcffa8b
  running: 0
  shape: large
  startedAt: '2027-01-08T16:50:10Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: large
      taskId: f98a7bcf-fa8b-8000-8000-000000000000
      worker: worker@pod-of-default
  tasks:
    - large
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:50:25Z'
  generation: 1
  name: migration
  namespace: released
  uid: 365d6229-516b-4412-a6f5-a3d059e5311e
spec:
  args:
    - 1
    - 2
  queue: rolling
  task: add
  waitForRelease: OrFail
status:
  conditions:
    - causes:
        - pool: rolling
          reason: AwaitsRelease
      lastTransitionTime: '2027-01-08T16:50:26Z'
      message: 'the run waits, because the release of WorkerPool rolling is rolling out: 1 older pod can still take tasks'
      observedGeneration: 1
      reason: WaitingForRelease
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:50:26Z'
      message: WaitingForRelease; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForRelease
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  releases:
    - olderPods: 1
      pool: rolling
      progressAt: '2027-01-08T16:50:26Z'
      release: 0e22e2217a9516c0
      replaces:
        - 44cf56ff4b7cdcdd
      retryFailed: 0
      since: '2027-01-08T16:50:26Z'
  shape: add
  state: WaitingForRelease
  tasks:
    - add
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: same-release c7883012-453f-4674-b8e8-6c7a6b1caea3 Succeeded
  creationTimestamp: '2027-01-08T16:50:13Z'
  generation: 1
  name: same-release
  namespace: released
  uid: c7883012-453f-4674-b8e8-6c7a6b1caea3
spec:
  args:
    - same-release
  cache:
    ttl: 12h
  queue: cached
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:13Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 64ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:13Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  result: same-release
  resultTaskId: c7883012-453f-8000-8000-000000000000
  rev: 3
  round: 0
  run: c7883012453f
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:50:13Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      pool: cached
      state: Succeeded
      task: gate
      taskId: c7883012-453f-8000-8000-000000000000
      worker: cached-75fdc78f8-wfhdr
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: versioned 7793afc5-ed62-4a1e-a42c-889096cd19c3 Succeeded
  creationTimestamp: '2027-01-08T16:50:12Z'
  generation: 1
  name: versioned
  namespace: released
  uid: 7793afc5-ed62-4a1e-a42c-889096cd19c3
spec:
  args:
    - versioned
  cache:
    ttl: 12h
    version: '1'
  queue: cached
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:50:12Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 144ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:50:12Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 4631535ac22be5a2cda72391c56ce939cce91427
  observedGeneration: 1
  progress: 1/1
  result: versioned
  resultTaskId: 7793afc5-ed62-8000-8000-000000000000
  rev: 3
  round: 0
  run: 7793afc5ed62
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:50:12Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      pool: cached
      state: Succeeded
      task: gate
      taskId: 7793afc5-ed62-8000-8000-000000000000
      worker: cached-75fdc78f8-wfhdr
  tasks:
    - gate
  total: 1
