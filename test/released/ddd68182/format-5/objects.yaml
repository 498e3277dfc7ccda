# As they stood at 2027-01-04T15:15:38.808Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 42d7616f-22af-4a3d-98e0-d893c112fe44
  creationTimestamp: '2027-01-04T15:15:05Z'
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
  creationTimestamp: '2027-01-04T15:15:05Z'
  generation: 1
  name: default
  namespace: released
  uid: 617ce3b0-6f63-4efd-b444-2928acd6ae9a
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 0
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:05Z'
  generation: 1
  name: nobody
  namespace: released
  uid: b21ee2f6-16af-4f47-9e48-ec8c635ea9f8
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 0
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 0374c168-5d47-4c85-81c0-3d0784fd5c91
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-later
  namespace: released
  uid: d4476c73-21ac-4d10-8d37-f81a3431f0ef
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-later of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-later: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:15:17Z'
  queueName: rabbit-later
  rateIn: 21/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-nobody
  namespace: released
  uid: 3830fc39-4e61-4d36-8a3f-14532ad478d2
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-nobody of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-nobody: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: f2d81aa6-13f0-452e-9233-d6d4e6d188a9
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-now of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-now: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-ordered
  namespace: released
  uid: 2389eb21-d69f-45a4-a6f1-eea982765e09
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-ordered of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-ordered: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:15:34Z'
  parked: 2
  queueName: rabbit-ordered
  rateIn: 4/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-python
  namespace: released
  uid: 9cc2fb60-8b8e-4237-b6be-ba4abb9dd3ea
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-python of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-python: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: df6df992-674c-401f-bd9f-8c80f85951e1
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
      - db: 4
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: ''
        server: 127.0.0.1:29800
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue rabbit-unique of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-unique: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-04T15:15:34Z'
  parked: 5
  queueName: rabbit-unique
  rateIn: 11/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-canvases
  namespace: released
  uid: 5777f42c-0d34-481b-90fb-1c4d1f03116e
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-canvases
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: the operator runs each canvas that is sent to queue split-canvases of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-later
  namespace: released
  uid: 8f6c9e24-9a2a-45ca-81d5-97733faa9e4f
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:15:15Z'
  queueName: split-later
  rateIn: 28/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-nobody
  namespace: released
  uid: e5789a47-db5e-4e81-9035-8ff07091484b
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-nobody of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-now
  namespace: released
  uid: aaab9c89-7cc9-49c8-ad54-c821120d5b49
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 49/m
  rateOut: 49/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-ordered
  namespace: released
  uid: bab975f1-b199-4e3f-ada5-411fb0124845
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-ordered
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-ordered of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:15:33Z'
  parked: 2
  queueName: split-ordered
  rateIn: 4/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-python
  namespace: released
  uid: ec784736-033f-4d53-97de-ea391ac0db56
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-python
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-python of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: 19ac6e37-09e7-4e89-8378-163cb93fffb3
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
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'jobs:'
        server: 127.0.0.1:29800
      - db: 5
        id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
        prefix: 'results:'
        server: 127.0.0.1:29800
    queueName: split-unique
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: tasks are sent to queue split-unique of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: 'the Redis at 127.0.0.1:29800 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-04T15:15:33Z'
  parked: 5
  queueName: split-unique
  rateIn: 11/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29800
      id: 809ea808ba36ddcece35ec219d464afa26dc5b6a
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
  creationTimestamp: '2027-01-04T15:15:05Z'
  generation: 1
  name: default
  namespace: released
  uid: 5b8a9ea6-9d7c-4c04-a13d-13ef2debb713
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
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:15:05Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 85243658-1153-48e3-be5e-df44d31e469c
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
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: 5e475b35-6b15-4d75-8244-f1c7a94d6b6d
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
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: e3b9a877-2719-4ce1-affb-2905ff9d852d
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
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 70820c07-dded-4378-9eda-889ba929c805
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
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:15:06Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: a1348e1b-016c-41a8-9367-a383a78070e1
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
    - lastTransitionTime: '2027-01-04T15:15:07Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:15:06Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:15:06Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  uid: 0e47a4c9-a965-41f8-ac0c-5fee4e1ae232
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 05ae14688611cbcd0aed0cbf05a50b3bca97fcec5530e9466bf9979b4d677809
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 5b8a9ea6-9d7c-4c04-a13d-13ef2debb713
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
        arpeggio.dev/connection-version: 2979e93b-0018-422c-965b-825b0a3d430f/363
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
      lastUpdateTime: '2027-01-04T15:15:06Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-84464c5f5c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 5d6bc398-73e8-4ed0-930a-67b2d5a98197
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 05ae14688611cbcd0aed0cbf05a50b3bca97fcec5530e9466bf9979b4d677809
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 85243658-1153-48e3-be5e-df44d31e469c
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
        arpeggio.dev/connection-version: 2979e93b-0018-422c-965b-825b0a3d430f/363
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
      lastUpdateTime: '2027-01-04T15:15:06Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-58f548b66c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-now
  namespace: released
  uid: 28965414-f6d3-40ab-9237-8133458b6b3e
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: rabbit-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-now
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.8e77851b41cb2c97.c647f76a81bf18b0
    arpeggio.dev/connection-digest: 910d850ef10076b5222a77648faa98f5a62a580e87f468b837e841a53597dcb2
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-now
      uid: 5e475b35-6b15-4d75-8244-f1c7a94d6b6d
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
        arpeggio.dev/connection-version: b5c2bc4c-7bd3-4b37-83ae-90f4e850c9bf/371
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
          image: ghcr.io/arpeggio-dev/worker:0.8.0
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
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:07Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:07Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-now-7f6c4d7bbb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-unique
  namespace: released
  uid: 295f4866-3d79-4871-841f-9fbf6098a9bb
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: rabbit-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-unique
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.19ec19ceb89ddc4b
    arpeggio.dev/connection-digest: 910d850ef10076b5222a77648faa98f5a62a580e87f468b837e841a53597dcb2
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-unique
      uid: e3b9a877-2719-4ce1-affb-2905ff9d852d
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
        arpeggio.dev/connection-version: b5c2bc4c-7bd3-4b37-83ae-90f4e850c9bf/371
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
      lastUpdateTime: '2027-01-04T15:15:06Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-unique-754df7b6cd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 73d0c78f-a036-4bbc-8823-217e89fce949
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.8e77851b41cb2c97.afda5c4b5d8060c4
    arpeggio.dev/connection-digest: 722d4b4cdd08c3c3f5c69be99056643f2397fe6ca4d78a814cdd7ef799f4ffd7
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: 70820c07-dded-4378-9eda-889ba929c805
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
        arpeggio.dev/connection-version: a67f5d24-6857-412f-a690-86261c7cf9b0/372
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
          image: ghcr.io/arpeggio-dev/worker:0.8.0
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
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:07Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:07Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-796dcdd456" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-unique
  namespace: released
  uid: 4aa5186b-88dd-4fce-b608-5668d2993593
  generation: 2
  creationTimestamp: '2027-01-04T15:15:06Z'
  labels:
    app.kubernetes.io/instance: split-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-unique
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.3d9a30b9cab7940e
    arpeggio.dev/connection-digest: 722d4b4cdd08c3c3f5c69be99056643f2397fe6ca4d78a814cdd7ef799f4ffd7
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-unique
      uid: a1348e1b-016c-41a8-9367-a383a78070e1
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
        arpeggio.dev/connection-version: a67f5d24-6857-412f-a690-86261c7cf9b0/372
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
      lastUpdateTime: '2027-01-04T15:15:06Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:15:07Z'
      lastTransitionTime: '2027-01-04T15:15:06Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-unique-6597d8f8d8" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-04T15:15:21Z'
  generation: 2
  name: part
  namespace: released
  uid: 4f0e9410-5357-43d3-8731-c44381cc3cda
spec:
  chain:
    - args: []
      queue: split-now
      task: fail
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:21Z'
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
    arpeggio.dev/ran: by-python 85ddcdf0-76b5-46a0-aba0-d4376bf2d1d8 Running
  creationTimestamp: '2027-01-04T15:15:12Z'
  generation: 1
  name: by-python
  namespace: released
  uid: 85ddcdf0-76b5-46a0-aba0-d4376bf2d1d8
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
  checkpoint: AvOIuM0PAwAAAgD5n5OKrjQAAAQEAQACAQAEBAEAAJuSa-s
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:13Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:13Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 85ddcdf0-76b5-8000-8000-000000000000
  rev: 3
  round: 0
  run: 85ddcdf076b5
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-04T15:15:13Z'
  state: WaitingForSignal
  step: ''
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 85ddcdf0-76b5-8000-8000-040000000000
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
      since: '2027-01-04T15:15:13Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: by-typescript eb809218-a948-4ab5-a430-722bfa69264e Running
  creationTimestamp: '2027-01-04T15:15:14Z'
  generation: 1
  name: by-typescript
  namespace: released
  uid: eb809218-a948-4ab5-a430-722bfa69264e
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
  checkpoint: AvOIuM0PAgAAAgCfq5OKrjQAAAQEAQACAQAEBAEAAB0BOKM
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:14Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:14Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: eb809218-a948-8000-8000-000000000000
  rev: 2
  round: 0
  run: eb809218a948
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-04T15:15:14Z'
  state: WaitingForSignal
  step: ''
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: eb809218-a948-8000-8000-040000000000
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
      since: '2027-01-04T15:15:14Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: early 40a45294-682e-4822-bd5e-cfb24a2646e9 Running
  creationTimestamp: '2027-01-04T15:15:18Z'
  generation: 1
  name: early
  namespace: released
  uid: 40a45294-682e-4822-bd5e-cfb24a2646e9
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
  checkpoint: AoPCvsIFAQAAAgClzpOKrjQAAAQEAQAABAQBAACNrpeG
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:18Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:18Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 40a45294-682e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 40a45294682e
  running: 1
  shape: first → wait(go) → echo
  signals:
    - at: '2027-01-04T15:15:22Z'
      choice: 'true'
      note: fine
      sender: kubernetes-admin
      signal: go
      unused: Kept
      verified: true
  startedAt: '2027-01-04T15:15:18Z'
  state: Running
  step: first
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: add
      taskId: 40a45294-682e-8000-8000-040000000000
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
    arpeggio.dev/ran: expanded 5b313dd1-2c50-4351-b83e-53ff32765bd3 Running
  creationTimestamp: '2027-01-04T15:15:21Z'
  generation: 2
  name: expanded
  namespace: released
  uid: 5b313dd1-2c50-4351-b83e-53ff32765bd3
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
  checkpoint: AuL21bMJAwAAAgDR5pOKrjQAAAYGAQACAQAGBgEAAAYK2XI
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:22Z'
      message: 1 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:22Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 2
  progress: 1/3
  resultTaskId: 5b313dd1-2c50-8000-8000-000000000000
  rev: 3
  round: 0
  run: 5b313dd12c50
  running: 1
  shape: add → square → add
  startedAt: '2027-01-04T15:15:22Z'
  state: Running
  step: square
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 5b313dd1-2c50-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 3
      path: spec.chain[1].chain[0]
      queue: split-later
      state: Queued
      task: square
      taskId: 5b313dd1-2c50-8000-8000-0c0000000000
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
    arpeggio.dev/ran: holder 97ee5d41-ee4a-468f-8131-e824d3c319c5 Running
  creationTimestamp: '2027-01-04T15:15:12Z'
  generation: 1
  name: holder
  namespace: released
  uid: 97ee5d41-ee4a-468f-8131-e824d3c319c5
spec:
  args:
    - holder
  limit:
    key: acme
    name: release
  queue: split-later
  task: gate
status:
  checkpoint: AtLHvdsMAQAAAgC2oJOKrjQAAAEBAQAAAQEBAAAJ2jXY
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:13Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:13Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 97ee5d41-ee4a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 97ee5d41ee4a
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:15:13Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: split-later
      state: Queued
      task: gate
      taskId: 97ee5d41-ee4a-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:15:15Z'
  generation: 1
  name: last
  namespace: released
  uid: a1ad03ed-44a7-4165-bcd8-8dda3683bc64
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
    - lastTransitionTime: '2027-01-04T15:15:15Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:15Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '567'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:15:15Z'
  generation: 1
  name: next
  namespace: released
  uid: da830889-99db-4df2-a2fb-adccc354b498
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
    - lastTransitionTime: '2027-01-04T15:15:15Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:15Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '560'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:15:30Z'
  generation: 1
  name: pausing
  namespace: released
  uid: ed73a147-1242-4b36-bebf-9311a12277f2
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
  checkpoint: Aons0IMLAgAAAgDMqJSKrjQAAQADAgIHBwEABAEABwcBAAAqVuQS
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:30Z'
      message: 1 of 1 tasks done; no task is due before 2027-01-04T15:16:30Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:30Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  nextDueAt: '2027-01-04T15:16:30Z'
  observedGeneration: 1
  progress: 1/1
  resultTaskId: ed73a147-1242-8000-8000-000000000000
  rev: 2
  round: 0
  run: ed73a1471242
  running: 0
  shape: repeat(add)
  startedAt: '2027-01-04T15:15:30Z'
  state: Running
  step: ''
  steps:
    - dueAt: '2027-01-04T15:16:30Z'
      id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Scheduled
    - id: 1
      path: spec.repeat.body
      state: Succeeded
      task: add
      taskId: ed73a147-1242-8000-8000-040000000000
      worker: worker@pod-of-split
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: repeating 5765aabd-58aa-4d5e-b94d-a89a25463161 Running
  creationTimestamp: '2027-01-04T15:15:12Z'
  generation: 1
  name: repeating
  namespace: released
  uid: 5765aabd-58aa-4d5e-b94d-a89a25463161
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
  checkpoint: Aum8irsKBgAAAgDVn5OKrjQAAQAFCQQpKQIAAUBVAAAAAAgCBQIAKSkBAACD-U4R
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:13Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:13Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 5765aabd-58aa-8000-8000-000000000000
  rev: 6
  round: 0
  run: 5765aabd58aa
  running: 1
  shape: repeat(add → add)
  startedAt: '2027-01-04T15:15:12Z'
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
      taskId: 5765aabd-58aa-8000-8000-080000080000
      worker: worker@pod-of-split
    - id: 3
      path: spec.repeat.body.chain[1]
      queue: split-later
      state: Queued
      task: add
      taskId: 5765aabd-58aa-8000-8000-0c0000080000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying e6c156d2-4ced-4186-a587-d69cefbd42da Running
  creationTimestamp: '2027-01-04T15:15:15Z'
  generation: 1
  name: retrying
  namespace: released
  uid: e6c156d2-4ced-4186-a587-d69cefbd42da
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
  checkpoint: Arir0cAKCAAAAgC5spOKrjQAAQEIAgUSEgIAAQBWAAwDABISAQAAl_lQ8Q
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:15Z'
      message: 1 of 3 tasks done; spec.chain[0].chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:15Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/3
  resultTaskId: e6c156d2-4ced-8000-8000-000000000000
  rev: 8
  round: 0
  run: e6c156d24ced
  running: 0
  shape: add → wait(go) → fickle → echo
  signals:
    - at: '2027-01-04T15:15:19Z'
      pass: 1
      sender: kubernetes-admin
      signal: go
      verified: true
  startedAt: '2027-01-04T15:15:15Z'
  state: WaitingForSignal
  step: ''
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
      taskId: e6c156d2-4ced-8000-8000-0c0000040000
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
      since: '2027-01-04T15:15:20Z'
      step: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:15:31Z'
  generation: 1
  name: timing-out
  namespace: released
  uid: 68fc4412-5432-4b0c-84cf-c5c60a20fe4f
spec:
  chain:
    - args: []
      queue: split-now
      task: add
    - wait: go
      waitLimit: 60s
status:
  checkpoint: Aoa2n7ECAwAAAgC-tJSKrjQAAAMDAQACAQADAwEAAPg_2ZI
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:32Z'
      message: 1 of 1 tasks done; spec.chain[1] waits for signal go until 2027-01-04T15:16:32Z
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:32Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 68fc4412-5432-8000-8000-000000000000
  rev: 3
  round: 0
  run: 68fc44125432
  running: 0
  shape: add → wait(go)
  startedAt: '2027-01-04T15:15:32Z'
  state: WaitingForSignal
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 68fc4412-5432-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
  tasks:
    - add
  total: 1
  waitingFor:
    - expiresAt: '2027-01-04T15:16:32Z'
      path: spec.chain[1]
      signal: go
      since: '2027-01-04T15:15:32Z'
      step: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: unnoticed 68d22d05-67cc-45ad-9191-8c841e84b15d Running
  creationTimestamp: '2027-01-04T15:15:15Z'
  generation: 1
  name: unnoticed
  namespace: released
  uid: 68d22d05-67cc-45ad-9191-8c841e84b15d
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
  checkpoint: AvOIuM0PAgAAAgCSt5OKrjQAAAQEAQACAQAEBAEAAClAUlw
  conditions:
    - lastTransitionTime: '2027-01-04T15:15:16Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:15:16Z'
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
    runId: 809ea808ba36ddcece35ec219d464afa26dc5b6a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 68d22d05-67cc-8000-8000-000000000000
  rev: 2
  round: 0
  run: 68d22d0567cc
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-04T15:15:15Z'
  state: WaitingForSignal
  step: ''
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 68d22d05-67cc-8000-8000-040000000000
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
      since: '2027-01-04T15:15:16Z'
      step: 2
      type: boolean
