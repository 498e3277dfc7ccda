# As they stood at 2027-01-05T10:32:33.022Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 565ba6f1-382a-45fd-8a53-409dfb14b850
  creationTimestamp: '2027-01-05T10:31:42Z'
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
  creationTimestamp: '2027-01-05T10:31:42Z'
  generation: 1
  name: default
  namespace: released
  uid: 8aec64bf-c33b-464a-8b4c-534078b89dcc
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 0
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:42Z'
  generation: 1
  name: nobody
  namespace: released
  uid: c79c67b3-0ada-4d4d-b1d9-a00bd8061584
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 0
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 004df6e2-8188-44fb-9af7-ffb79cc4819e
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: rabbit-later
  namespace: released
  uid: fb830b48-397f-4555-8379-930ebc4e2d20
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-later of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-later: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:32:02Z'
  queueName: rabbit-later
  rateIn: 14/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: rabbit-nobody
  namespace: released
  uid: 6855d4d7-f72f-4cd6-878b-411e66256a11
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-nobody of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-nobody: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: 512b9254-048f-4bc6-b920-f9bc66c63402
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-now of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-now: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: rabbit-ordered
  namespace: released
  uid: d03201ae-23ab-42cf-b6c2-43103ff61945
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-ordered of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-ordered: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: rabbit-python
  namespace: released
  uid: 38186f7e-40a1-4a6d-9f8f-87fcccecdd07
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-python of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-python: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: e4b17d59-f09d-4bac-b4f6-76b9cfd53c3e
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
      - db: 4
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: ''
        server: 127.0.0.1:19494
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue rabbit-unique of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-unique: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: split-canvases
  namespace: released
  uid: 5870527b-6098-4617-81e0-8ed0447b6f87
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-canvases
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: the operator runs each canvas that is sent to queue split-canvases of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-later
  namespace: released
  uid: cd03f482-d22b-48de-9cde-c9f4f0d23342
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:31:59Z'
  queueName: split-later
  rateIn: 19/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-nobody
  namespace: released
  uid: 754213eb-e1b3-4fcb-99eb-e5dca257b2ec
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: tasks are sent to queue split-nobody of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 67e356f1-e829-414a-8d3e-feeeae8942e3
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 23/m
  rateOut: 31/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: split-ordered
  namespace: released
  uid: a722070a-9cb0-4023-8229-05ad03cfbed0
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-ordered
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: tasks are sent to queue split-ordered of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:46Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  parked: 2
  queueName: split-ordered
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-python
  namespace: released
  uid: 91c0d2c5-42cf-4438-bdec-6b87795a6061
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-python
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue split-python of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: 4612510d-1f78-4678-ba9e-c5a26ee8bccc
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
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'jobs:'
        server: 127.0.0.1:19494
      - db: 5
        id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
        prefix: 'results:'
        server: 127.0.0.1:19494
    queueName: split-unique
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: tasks are sent to queue split-unique of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: 'the Redis at 127.0.0.1:19494 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  parked: 5
  queueName: split-unique
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19494
      id: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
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
  creationTimestamp: '2027-01-05T10:31:42Z'
  generation: 1
  name: default
  namespace: released
  uid: 191f6aa8-9df5-4ec7-8995-da1e983bbb8d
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:31:44Z'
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
  creationTimestamp: '2027-01-05T10:31:42Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d6eb9cc4-6146-4ce6-a09c-7a973f04a31d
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:31:44Z'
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: a9b458fd-17c9-482d-96d9-7de1501dd5be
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:31:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: ghcr.io/arpeggio-dev/worker:0.9.0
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
  creationTimestamp: '2027-01-05T10:31:44Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: 787343a7-a80b-4298-a95b-a29f384aca86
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:44Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:31:44Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 5177c366-742c-4f96-b55e-8ec7c820f508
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:31:45Z'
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
    image: ghcr.io/arpeggio-dev/worker:0.9.0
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
  creationTimestamp: '2027-01-05T10:31:45Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: 7c6063b0-8e1d-4884-93a3-80cd37833371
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
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:31:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:31:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  uid: c8ba6f1a-70bf-4f08-aa78-aa9a523ece2e
  generation: 2
  creationTimestamp: '2027-01-05T10:31:45Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: acffc051b1ab508b09f32ca0552c0d0036420e8b22ba23432831cc0dc6ed62cb
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 191f6aa8-9df5-4ec7-8995-da1e983bbb8d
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
        arpeggio.dev/connection-version: a5559512-888a-4dc3-a64f-e3ceda134414/370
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
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:47Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-7567458756" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: a651e095-1453-412b-9e4b-c30e75c8e7dd
  generation: 2
  creationTimestamp: '2027-01-05T10:31:45Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: acffc051b1ab508b09f32ca0552c0d0036420e8b22ba23432831cc0dc6ed62cb
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: d6eb9cc4-6146-4ce6-a09c-7a973f04a31d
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
        arpeggio.dev/connection-version: a5559512-888a-4dc3-a64f-e3ceda134414/370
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
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:47Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-5b4cf88bc4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-now
  namespace: released
  uid: 95b34977-f1e3-44bd-b6c9-4369f54bdcf5
  generation: 1
  creationTimestamp: '2027-01-05T10:31:45Z'
  labels:
    app.kubernetes.io/instance: rabbit-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-now
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.b167b056150a3cd2.c647f76a81bf18b0
    arpeggio.dev/connection-digest: ac02c34d85e6d56cf9da7161f4887ca38ae8baf38e6f5847cf645e1d27c9f7a2
    arpeggio.dev/first-release: c647f76a81bf18b0
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-now
      uid: a9b458fd-17c9-482d-96d9-7de1501dd5be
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
        arpeggio.dev/connection-version: 034e1593-70ed-414f-b083-a9d07da8140f/378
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
          image: ghcr.io/arpeggio-dev/worker:0.9.0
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
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-now-75f9cf5689" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-unique
  namespace: released
  uid: 751501a5-13bf-4679-b213-e55dae86485f
  generation: 2
  creationTimestamp: '2027-01-05T10:31:45Z'
  labels:
    app.kubernetes.io/instance: rabbit-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-unique
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.19ec19ceb89ddc4b
    arpeggio.dev/connection-digest: ac02c34d85e6d56cf9da7161f4887ca38ae8baf38e6f5847cf645e1d27c9f7a2
    arpeggio.dev/first-release: 19ec19ceb89ddc4b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-unique
      uid: 787343a7-a80b-4298-a95b-a29f384aca86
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
        arpeggio.dev/connection-version: 034e1593-70ed-414f-b083-a9d07da8140f/378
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
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:46Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-unique-bbd8684f6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 14e2468f-1658-4b2f-8882-a9c126c74bbd
  generation: 1
  creationTimestamp: '2027-01-05T10:31:46Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.b167b056150a3cd2.afda5c4b5d8060c4
    arpeggio.dev/connection-digest: 612bc6243bdaedc4f93b73298a4b1f342a5262d86ebcdecd5796f2ad2dac8efa
    arpeggio.dev/first-release: afda5c4b5d8060c4
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: 5177c366-742c-4f96-b55e-8ec7c820f508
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
        arpeggio.dev/connection-version: 739051b3-9a1b-4af4-93c4-b40772ada7c6/379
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
          image: ghcr.io/arpeggio-dev/worker:0.9.0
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
      lastUpdateTime: '2027-01-05T10:31:47Z'
      lastTransitionTime: '2027-01-05T10:31:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:47Z'
      lastTransitionTime: '2027-01-05T10:31:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-746d89f94b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-unique
  namespace: released
  uid: 1fcf2a3f-8b35-496f-98c1-b73d0892a0b1
  generation: 2
  creationTimestamp: '2027-01-05T10:31:45Z'
  labels:
    app.kubernetes.io/instance: split-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-unique
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.3d9a30b9cab7940e
    arpeggio.dev/connection-digest: 612bc6243bdaedc4f93b73298a4b1f342a5262d86ebcdecd5796f2ad2dac8efa
    arpeggio.dev/first-release: 3d9a30b9cab7940e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-unique
      uid: 7c6063b0-8e1d-4884-93a3-80cd37833371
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
        arpeggio.dev/connection-version: 739051b3-9a1b-4af4-93c4-b40772ada7c6/379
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
      lastUpdateTime: '2027-01-05T10:31:45Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:31:47Z'
      lastTransitionTime: '2027-01-05T10:31:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-unique-77b985d9bc" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-05T10:32:06Z'
  generation: 2
  name: part
  namespace: released
  uid: 44c8161b-79d5-47f5-ba1c-b22ed2aec508
spec:
  chain:
    - args: []
      queue: split-now
      task: fail
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:06Z'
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
    arpeggio.dev/ran: by-python 0b4ba6af-487e-4f4f-824a-b3f307ae7d60 Running
  creationTimestamp: '2027-01-05T10:31:57Z'
  generation: 1
  name: by-python
  namespace: released
  uid: 0b4ba6af-487e-4f4f-824a-b3f307ae7d60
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
  checkpoint: AvOIuM0PAwAAAgDerJ-rrjQAAAQEAQACAQAEBAEAAMNa_6c
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:57Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:57Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 0b4ba6af-487e-8000-8000-000000000000
  rev: 3
  round: 0
  run: 0b4ba6af487e
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-05T10:31:57Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 0b4ba6af-487e-8000-8000-040000000000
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
      since: '2027-01-05T10:31:57Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: by-typescript ad222b5d-588e-4c78-9e31-d99659ecf3f2 Running
  creationTimestamp: '2027-01-05T10:31:58Z'
  generation: 1
  name: by-typescript
  namespace: released
  uid: ad222b5d-588e-4c78-9e31-d99659ecf3f2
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
  checkpoint: AvOIuM0PAwAAAgCRuZ-rrjQAAAQEAQACAQAEBAEAAKbwCOU
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:58Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:58Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/2
  resultTaskId: ad222b5d-588e-8000-8000-000000000000
  rev: 3
  round: 0
  run: ad222b5d588e
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-05T10:31:58Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: ad222b5d-588e-8000-8000-040000000000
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
      since: '2027-01-05T10:31:59Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: early 8cff6775-29df-4c74-9709-45e06cb3bd4c Running
  creationTimestamp: '2027-01-05T10:32:04Z'
  generation: 1
  name: early
  namespace: released
  uid: 8cff6775-29df-4c74-9709-45e06cb3bd4c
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
  checkpoint: AoPCvsIFAQAAAgDD5Z-rrjQAAAQEAQAABAQBAABpXHrp
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:04Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:04Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 8cff6775-29df-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8cff677529df
  running: 1
  shape: first → wait(go) → echo
  signals:
    - at: '2027-01-05T10:32:08Z'
      choice: 'true'
      note: fine
      sender: kubernetes-admin
      signal: go
      unused: Kept
      verified: true
  startedAt: '2027-01-05T10:32:04Z'
  state: Running
  step: first
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: add
      taskId: 8cff6775-29df-8000-8000-040000000000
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
    arpeggio.dev/ran: expanded 6a82c938-6440-45e5-8f58-5ea0f42a9e67 Running
  creationTimestamp: '2027-01-05T10:32:06Z'
  generation: 2
  name: expanded
  namespace: released
  uid: 6a82c938-6440-45e5-8f58-5ea0f42a9e67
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
  checkpoint: AuL21bMJAgAAAgDI-J-rrjQAAAYGAQACAQAGBgEAAKutTJ4
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:07Z'
      message: 1 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:07Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 2
  progress: 1/3
  resultTaskId: 6a82c938-6440-8000-8000-000000000000
  rev: 2
  round: 0
  run: 6a82c9386440
  running: 1
  shape: add → square → add
  startedAt: '2027-01-05T10:32:06Z'
  state: Running
  step: square
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 6a82c938-6440-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 3
      path: spec.chain[1].chain[0]
      queue: split-later
      state: Queued
      task: square
      taskId: 6a82c938-6440-8000-8000-0c0000000000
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
    arpeggio.dev/ran: holder 02d825a9-d928-4486-9834-e18639a9df35 Running
  creationTimestamp: '2027-01-05T10:31:57Z'
  generation: 1
  name: holder
  namespace: released
  uid: 02d825a9-d928-4486-9834-e18639a9df35
spec:
  args:
    - holder
  limit:
    key: acme
    name: release
  queue: split-later
  task: gate
status:
  checkpoint: AtLHvdsMAQAAAgCRrp-rrjQAAAEBAQAAAQEBAACX63L4
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:57Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:57Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 02d825a9-d928-8000-8000-000000000000
  rev: 1
  round: 0
  run: 02d825a9d928
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:31:57Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: split-later
      state: Queued
      task: gate
      taskId: 02d825a9-d928-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:32:00Z'
  generation: 1
  name: last
  namespace: released
  uid: db1a62a4-df94-4836-b67f-a2953e2ed1b7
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
    - lastTransitionTime: '2027-01-05T10:32:01Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:01Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '576'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:31:59Z'
  generation: 1
  name: next
  namespace: released
  uid: a8377c76-7387-42cf-a6e7-2c79e0a204d1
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
    - lastTransitionTime: '2027-01-05T10:31:59Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:59Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '563'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:32:20Z'
  generation: 1
  name: pausing
  namespace: released
  uid: baf742ee-a420-481d-abd7-6b07b49fc555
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
  checkpoint: Aons0IMLAwAAAgCI5KCrrjQAAQADAgIHBwEABAEABwcBAACbB2lf
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:20Z'
      message: 1 of 1 tasks done; no task is due before 2027-01-05T10:33:20Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:20Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  nextDueAt: '2027-01-05T10:33:20Z'
  observedGeneration: 1
  progress: 1/1
  resultTaskId: baf742ee-a420-8000-8000-000000000000
  rev: 3
  round: 0
  run: baf742eea420
  running: 0
  shape: repeat(add)
  startedAt: '2027-01-05T10:32:20Z'
  state: Running
  step: ''
  steps:
    - dueAt: '2027-01-05T10:33:20Z'
      id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Scheduled
    - id: 1
      path: spec.repeat.body
      state: Succeeded
      task: add
      taskId: baf742ee-a420-8000-8000-040000000000
      worker: worker@pod-of-split
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: repeating 8eebd5a8-f3e9-4383-bb01-756aa9916400 Running
  creationTimestamp: '2027-01-05T10:31:57Z'
  generation: 1
  name: repeating
  namespace: released
  uid: 8eebd5a8-f3e9-4383-bb01-756aa9916400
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
  checkpoint: Aum8irsKBwAAAgD0q5-rrjQAAQAFCQQpKQIAAUBVAAAAAAgCBQIAKSkBAAAvNz11
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:57Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:57Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 8eebd5a8-f3e9-8000-8000-000000000000
  rev: 7
  round: 0
  run: 8eebd5a8f3e9
  running: 1
  shape: repeat(add → add)
  startedAt: '2027-01-05T10:31:57Z'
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
      taskId: 8eebd5a8-f3e9-8000-8000-080000080000
      worker: worker@pod-of-split
    - id: 3
      path: spec.repeat.body.chain[1]
      queue: split-later
      state: Queued
      task: add
      taskId: 8eebd5a8-f3e9-8000-8000-0c0000080000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying b3e31ea5-ff73-402a-9c57-93eaafadc80f Running
  creationTimestamp: '2027-01-05T10:31:58Z'
  generation: 1
  name: retrying
  namespace: released
  uid: b3e31ea5-ff73-402a-9c57-93eaafadc80f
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
  checkpoint: Arir0cAKCAAAAgDSt5-rrjQAAQEIAgUSEgIAAQBWAAwDABISAQAAbnwkkQ
  conditions:
    - lastTransitionTime: '2027-01-05T10:31:58Z'
      message: 1 of 3 tasks done; spec.chain[0].chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:31:58Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/3
  resultTaskId: b3e31ea5-ff73-8000-8000-000000000000
  rev: 8
  round: 0
  run: b3e31ea5ff73
  running: 0
  shape: add → wait(go) → fickle → echo
  signals:
    - at: '2027-01-05T10:32:03Z'
      pass: 1
      sender: kubernetes-admin
      signal: go
      verified: true
  startedAt: '2027-01-05T10:31:58Z'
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
      taskId: b3e31ea5-ff73-8000-8000-0c0000040000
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
      since: '2027-01-05T10:32:05Z'
      step: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:32:22Z'
  generation: 1
  name: timing-out
  namespace: released
  uid: 9a8f6be2-0998-4fea-9a77-27c0e2b63a29
spec:
  chain:
    - args: []
      queue: split-now
      task: add
    - wait: go
      waitLimit: 60s
status:
  checkpoint: Aoa2n7ECAgAAAgDT8qCrrjQAAAMDAQACAQADAwEAAHVLRas
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:22Z'
      message: 1 of 1 tasks done; spec.chain[1] waits for signal go until 2027-01-05T10:33:22Z
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:22Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 9a8f6be2-0998-8000-8000-000000000000
  rev: 2
  round: 0
  run: 9a8f6be20998
  running: 0
  shape: add → wait(go)
  startedAt: '2027-01-05T10:32:22Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 9a8f6be2-0998-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
  tasks:
    - add
  total: 1
  waitingFor:
    - expiresAt: '2027-01-05T10:33:22Z'
      path: spec.chain[1]
      signal: go
      since: '2027-01-05T10:32:22Z'
      step: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: unnoticed 4a1f1ee7-ee41-4adc-85d5-11f693dfdc65 Running
  creationTimestamp: '2027-01-05T10:32:01Z'
  generation: 1
  name: unnoticed
  namespace: released
  uid: 4a1f1ee7-ee41-4adc-85d5-11f693dfdc65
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
  checkpoint: AvOIuM0PAgAAAgDiy5-rrjQAAAQEAQACAQAEBAEAAM-n0nc
  conditions:
    - lastTransitionTime: '2027-01-05T10:32:01Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:32:01Z'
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
    runId: 9b8e9af5fb52e208bb4d7fdbb8990770350bbe14
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 4a1f1ee7-ee41-8000-8000-000000000000
  rev: 2
  round: 0
  run: 4a1f1ee7ee41
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-05T10:32:01Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 4a1f1ee7-ee41-8000-8000-040000000000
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
      since: '2027-01-05T10:32:02Z'
      step: 2
      type: boolean
