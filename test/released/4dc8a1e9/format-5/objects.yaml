# As they stood at 2027-01-10T00:46:07.316Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 41b5273a-3634-48f3-bce8-435526de62d3
  creationTimestamp: '2027-01-10T00:44:24Z'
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
  uid: 27803ea7-faa9-4299-813e-67d681c0289c
  creationTimestamp: '2027-01-10T00:44:12Z'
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
  key: JIqkojdIw8RSHmqZJ8CzCZaaLLjb0w9ZsyUwym0uVcs=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:44:24Z'
  generation: 1
  name: default
  namespace: released
  uid: dd4b2af2-b8dc-4db4-b221-20f040a20ec1
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 0
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:37Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:24Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 05a13626-bc99-4c10-b101-22772834b643
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 0
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:37Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 64877a20-3a33-42ef-80b0-30f6fbe6f830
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:42Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: rabbit-later
  namespace: released
  uid: 90ecbe7a-26da-425a-a6b0-b5b757f75ab6
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-later of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-later: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:45:15Z'
  queueName: rabbit-later
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: rabbit-nobody
  namespace: released
  uid: 085c86d1-c094-427d-9f42-6fb61270a979
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-nobody of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-nobody: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: 44c17405-4404-422c-86c3-c1a71ba135e6
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-now of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-now: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: rabbit-ordered
  namespace: released
  uid: 816a1a29-9dbb-4b48-9593-b0132d9fecb4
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-ordered of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-ordered: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:45:56Z'
  parked: 2
  queueName: rabbit-ordered
  rateIn: 2/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: rabbit-python
  namespace: released
  uid: 2b6a7c9f-b197-42b1-b39a-a22764cd30a6
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-python of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-python: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: 67760e88-ddf4-4ccb-ae0c-3887e7346dec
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
      - db: 4
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: ''
        server: 127.0.0.1:19569
    queueName: ''
    virtualHost: 39de8b34decc48cd
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: tasks are sent to queue rabbit-unique of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-unique: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-10T00:45:56Z'
  parked: 5
  queueName: rabbit-unique
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: split-canvases
  namespace: released
  uid: f9a35235-dfd7-458e-aa89-1732611d1dab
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-canvases
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: the operator runs each canvas that is sent to queue split-canvases of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:42Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: split-later
  namespace: released
  uid: 53878615-9e4e-4851-bde3-ab0268fb9d0e
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:45:12Z'
  queueName: split-later
  rateIn: 10/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: split-nobody
  namespace: released
  uid: 12090313-3a90-4666-a81a-21bb0f4a89f9
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-nobody of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:42Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: split-now
  namespace: released
  uid: d0a32fad-799c-4819-bf7a-0f23ddff2fb2
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-now
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 20/m
  rateOut: 20/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: split-ordered
  namespace: released
  uid: 85eec5b9-762c-49ca-aec0-12fdd6661cc8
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-ordered
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-ordered of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:42Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:45:57Z'
  parked: 2
  queueName: split-ordered
  rateIn: 2/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: split-python
  namespace: released
  uid: 6ffb18f1-2540-4b76-981d-c2a95708190c
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-python
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-python of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: ac9b996e-8f0a-43bc-b7a2-241cdde3232b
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
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'jobs:'
        server: 127.0.0.1:19569
      - db: 5
        id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
        prefix: 'results:'
        server: 127.0.0.1:19569
    queueName: split-unique
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: tasks are sent to queue split-unique of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:41Z'
      message: 'the Redis at 127.0.0.1:19569 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-10T00:45:57Z'
  parked: 5
  queueName: split-unique
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19569
      id: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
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
  creationTimestamp: '2027-01-10T00:44:24Z'
  generation: 1
  name: default
  namespace: released
  uid: 0edccc09-9d8e-46fd-bee6-2cbb471d1f46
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
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:36Z'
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
  creationTimestamp: '2027-01-10T00:44:24Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 313d5f30-bbc1-4551-8b12-0b523bc79c88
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
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:36Z'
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: rabbit-now
  namespace: released
  uid: 6cbf6b38-f726-4fae-a70d-620ddb3e5f39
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
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:44:38Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: ghcr.io/arpeggio-dev/worker:0.11.0
        release: c647f76a81bf18b0
        sources: []
    image: ghcr.io/arpeggio-dev/worker:0.11.0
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: ab075953-1fd0-4328-b38f-97fd8c614cea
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
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:36Z'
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
  creationTimestamp: '2027-01-10T00:44:37Z'
  generation: 1
  name: split-now
  namespace: released
  uid: d8556b9d-1cfd-45e9-9210-9f54e8a674d8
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
    - lastTransitionTime: '2027-01-10T00:44:40Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:38Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:44:38Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: ghcr.io/arpeggio-dev/worker:0.11.0
        release: afda5c4b5d8060c4
        sources: []
    image: ghcr.io/arpeggio-dev/worker:0.11.0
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
  creationTimestamp: '2027-01-10T00:44:36Z'
  generation: 1
  name: split-unique
  namespace: released
  uid: 54fcb9a8-45f2-4df4-bc85-57b5645b2619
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
    - lastTransitionTime: '2027-01-10T00:44:39Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:44:36Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:44:36Z'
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
  uid: 4bd5f86a-f2d2-43c2-b22a-70fa1d011cdf
  generation: 2
  creationTimestamp: '2027-01-10T00:44:37Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 9b16144e1ae3e7c7cfb612b2f12a3de6c77d6e625b49236cf5a84a8079d4d196
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 0edccc09-9d8e-46fd-bee6-2cbb471d1f46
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
        arpeggio.dev/connection-version: 0fc695df-8cbf-48ce-863c-b1151a50f634/392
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
      lastUpdateTime: '2027-01-10T00:44:38Z'
      lastTransitionTime: '2027-01-10T00:44:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:39Z'
      lastTransitionTime: '2027-01-10T00:44:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-7cd8df5c7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 0ba26552-5608-4692-830f-9d133a50d754
  generation: 2
  creationTimestamp: '2027-01-10T00:44:37Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 9b16144e1ae3e7c7cfb612b2f12a3de6c77d6e625b49236cf5a84a8079d4d196
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 313d5f30-bbc1-4551-8b12-0b523bc79c88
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
        arpeggio.dev/connection-version: 0fc695df-8cbf-48ce-863c-b1151a50f634/392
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
      lastUpdateTime: '2027-01-10T00:44:38Z'
      lastTransitionTime: '2027-01-10T00:44:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:39Z'
      lastTransitionTime: '2027-01-10T00:44:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-58f4d5bfff" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-now
  namespace: released
  uid: d6094cfe-3ce4-4ce4-938b-654c71f8384d
  generation: 2
  creationTimestamp: '2027-01-10T00:44:38Z'
  labels:
    app.kubernetes.io/instance: rabbit-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-now
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.70f31a9aed66e311.c647f76a81bf18b0
    arpeggio.dev/connection-digest: 7ef982c012acb9b306ef79e4f5657521c0b3cb2f97fce4cb8196e0c5a7c56157
    arpeggio.dev/first-release: c647f76a81bf18b0
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-now
      uid: 6cbf6b38-f726-4fae-a70d-620ddb3e5f39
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
        arpeggio.dev/connection-version: 3a38c23f-75f7-417f-a46c-db936030da4c/405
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
          image: ghcr.io/arpeggio-dev/worker:0.11.0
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
      lastUpdateTime: '2027-01-10T00:44:39Z'
      lastTransitionTime: '2027-01-10T00:44:39Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:43Z'
      lastTransitionTime: '2027-01-10T00:44:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-now-7bc5b7dd68" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-unique
  namespace: released
  uid: 06ce2001-ff12-4e37-a201-bfcbeae7bbc7
  generation: 2
  creationTimestamp: '2027-01-10T00:44:37Z'
  labels:
    app.kubernetes.io/instance: rabbit-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-unique
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.19ec19ceb89ddc4b
    arpeggio.dev/connection-digest: 7ef982c012acb9b306ef79e4f5657521c0b3cb2f97fce4cb8196e0c5a7c56157
    arpeggio.dev/first-release: 19ec19ceb89ddc4b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-unique
      uid: ab075953-1fd0-4328-b38f-97fd8c614cea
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
        arpeggio.dev/connection-version: 3a38c23f-75f7-417f-a46c-db936030da4c/405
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
      lastUpdateTime: '2027-01-10T00:44:37Z'
      lastTransitionTime: '2027-01-10T00:44:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:42Z'
      lastTransitionTime: '2027-01-10T00:44:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-unique-5c5d58c88d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 90fb1596-1f7b-4f7d-b713-dce725e4ba27
  generation: 2
  creationTimestamp: '2027-01-10T00:44:38Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.70f31a9aed66e311.afda5c4b5d8060c4
    arpeggio.dev/connection-digest: d8d8b0f7ea36ab4ca22b4ecb261cf22381f9427dd60a3de45adbbe30510e927a
    arpeggio.dev/first-release: afda5c4b5d8060c4
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: d8556b9d-1cfd-45e9-9210-9f54e8a674d8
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
        arpeggio.dev/connection-version: c7c22eca-07fb-4fa1-822a-da9ed08e0dac/406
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
          image: ghcr.io/arpeggio-dev/worker:0.11.0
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
      lastUpdateTime: '2027-01-10T00:44:39Z'
      lastTransitionTime: '2027-01-10T00:44:39Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:43Z'
      lastTransitionTime: '2027-01-10T00:44:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-7b4c999c96" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-unique
  namespace: released
  uid: 15cc7000-d8d5-4916-b9d2-fa09e0222c4f
  generation: 2
  creationTimestamp: '2027-01-10T00:44:37Z'
  labels:
    app.kubernetes.io/instance: split-unique
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-unique
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.3d9a30b9cab7940e
    arpeggio.dev/connection-digest: d8d8b0f7ea36ab4ca22b4ecb261cf22381f9427dd60a3de45adbbe30510e927a
    arpeggio.dev/first-release: 3d9a30b9cab7940e
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-unique
      uid: 54fcb9a8-45f2-4df4-bc85-57b5645b2619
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
        arpeggio.dev/connection-version: c7c22eca-07fb-4fa1-822a-da9ed08e0dac/406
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
      lastUpdateTime: '2027-01-10T00:44:38Z'
      lastTransitionTime: '2027-01-10T00:44:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:44:40Z'
      lastTransitionTime: '2027-01-10T00:44:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-unique-59fbc8dbcb" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-10T00:45:28Z'
  generation: 2
  name: part
  namespace: released
  uid: 9a5a5875-9c63-46de-bbb3-c413e72e6d1f
spec:
  chain:
    - args: []
      queue: split-now
      task: fail
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:28Z'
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
    arpeggio.dev/ran: by-python 71efc389-65a8-47a7-b36a-474251678c96 Running
  creationTimestamp: '2027-01-10T00:45:07Z'
  generation: 1
  name: by-python
  namespace: released
  uid: 71efc389-65a8-47a7-b36a-474251678c96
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
  checkpoint: AvOIuM0PAwAAAgC1xbnorzQAAAQEAQACAQAEBAEAABesw3U
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:08Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:08Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 71efc389-65a8-8000-8000-000000000000
  rev: 3
  round: 0
  run: 71efc38965a8
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-10T00:45:08Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 71efc389-65a8-8000-8000-040000000000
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
      since: '2027-01-10T00:45:10Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: by-typescript fe64ea15-6416-4894-b430-4bf897027ef2 Running
  creationTimestamp: '2027-01-10T00:45:11Z'
  generation: 1
  name: by-typescript
  namespace: released
  uid: fe64ea15-6416-4894-b430-4bf897027ef2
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
  checkpoint: AvOIuM0PAgAAAgDG4rnorzQAAAQEAQACAQAEBAEAAD1su3c
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:11Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:11Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/2
  resultTaskId: fe64ea15-6416-8000-8000-000000000000
  rev: 2
  round: 0
  run: fe64ea156416
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-10T00:45:11Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: fe64ea15-6416-8000-8000-040000000000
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
      since: '2027-01-10T00:45:12Z'
      step: 2
      type: boolean
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: early c55dd3ce-7256-4469-8ae1-38d90aa6826f Running
  creationTimestamp: '2027-01-10T00:45:16Z'
  generation: 1
  name: early
  namespace: released
  uid: c55dd3ce-7256-4469-8ae1-38d90aa6826f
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
  blockedBy: PoolScaledToZero
  checkpoint: AoPCvsIFAQAAAgCDh7rorzQAAAQEAQAABAQBAADYWqU7
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:45:16Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:16Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 0/2
  resultTaskId: c55dd3ce-7256-8000-8000-000000000000
  rev: 1
  round: 0
  run: c55dd3ce7256
  running: 1
  shape: first → wait(go) → echo
  signals:
    - at: '2027-01-10T00:45:26Z'
      choice: 'true'
      note: fine
      sender: kubernetes-admin
      signal: go
      unused: Kept
      verified: true
  startedAt: '2027-01-10T00:45:16Z'
  state: Running
  step: first
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: add
      taskId: c55dd3ce-7256-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      signal: go
      state: Waiting
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  stuckPool: split-now
  tasks:
    - add
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: expanded 2cb2252f-5523-49e7-9261-2c8098a7a9f9 Running
  creationTimestamp: '2027-01-10T00:45:28Z'
  generation: 2
  name: expanded
  namespace: released
  uid: 2cb2252f-5523-49e7-9261-2c8098a7a9f9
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
  blockedBy: PoolScaledToZero
  checkpoint: AuL21bMJAgAAAgD45LrorzQAAAYGAQACAQAGBgEAAKhBO7U
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:45:28Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:28Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 2
  progress: 1/3
  resultTaskId: 2cb2252f-5523-8000-8000-000000000000
  rev: 2
  round: 0
  run: 2cb2252f5523
  running: 1
  shape: add → square → add
  startedAt: '2027-01-10T00:45:28Z'
  state: Running
  step: square
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 2cb2252f-5523-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 3
      path: spec.chain[1].chain[0]
      queue: split-later
      state: Queued
      task: square
      taskId: 2cb2252f-5523-8000-8000-0c0000000000
    - id: 4
      path: spec.chain[1].chain[1]
      state: Waiting
      task: add
  stuckPool: split-now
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
    arpeggio.dev/ran: holder 8729aa40-9e4a-4cda-b780-c71dd5f6f1d0 Running
  creationTimestamp: '2027-01-10T00:45:08Z'
  generation: 1
  name: holder
  namespace: released
  uid: 8729aa40-9e4a-4cda-b780-c71dd5f6f1d0
spec:
  args:
    - holder
  limit:
    key: acme
    name: release
  queue: split-later
  task: gate
status:
  blockedBy: PoolScaledToZero
  checkpoint: AtLHvdsMAQAAAgD0yrnorzQAAAEBAQAAAQEBAABQ_vR8
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:45:08Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:08Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 8729aa40-9e4a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8729aa409e4a
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:45:08Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: split-later
      state: Queued
      task: gate
      taskId: 8729aa40-9e4a-8000-8000-000000000000
  stuckPool: split-now
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:45:12Z'
  generation: 1
  name: last
  namespace: released
  uid: debf4111-fe21-495a-974a-8b24a7b0abf3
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
    - lastTransitionTime: '2027-01-10T00:45:12Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:12Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '663'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:45:12Z'
  generation: 1
  name: next
  namespace: released
  uid: f4aeb32d-09e9-427a-bcb0-61d9b05d29d4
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
    - lastTransitionTime: '2027-01-10T00:45:12Z'
      message: the run waits for a permit of limit release for the key "acme", which allows 1 run at a time
      observedGeneration: 1
      reason: WaitingForLimit
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:12Z'
      message: WaitingForLimit; see the condition Succeeded
      observedGeneration: 1
      reason: WaitingForLimit
      status: 'True'
      type: Reconciling
  observedGeneration: 1
  state: WaitingForLimit
  ticket:
    resourceVersion: '661'
    retryFailed: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:45:49Z'
  generation: 1
  name: pausing
  namespace: released
  uid: 5f9f8799-4ccb-491b-adab-90dc1acc4a63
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
  checkpoint: Aons0IMLAgAAAgD8hrzorzQAAQADAgIHBwEABAEABwcBAADUumKD
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:49Z'
      message: 1 of 1 tasks done; no task is due before 2027-01-10T00:46:49Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:49Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  nextDueAt: '2027-01-10T00:46:49Z'
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 5f9f8799-4ccb-8000-8000-000000000000
  rev: 2
  round: 0
  run: 5f9f87994ccb
  running: 0
  shape: repeat(add)
  startedAt: '2027-01-10T00:45:49Z'
  state: Running
  step: ''
  steps:
    - dueAt: '2027-01-10T00:46:49Z'
      id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Scheduled
    - id: 1
      path: spec.repeat.body
      state: Succeeded
      task: add
      taskId: 5f9f8799-4ccb-8000-8000-040000000000
      worker: worker@pod-of-split
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: repeating cb758bee-b26e-41c7-bf85-add109b76ab3 Running
  creationTimestamp: '2027-01-10T00:45:07Z'
  generation: 1
  name: repeating
  namespace: released
  uid: cb758bee-b26e-41c7-bf85-add109b76ab3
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
  blockedBy: PoolScaledToZero
  checkpoint: Aum8irsKBQAAAgCBxbnorzQAAQAFCQQpKQIAAUBVAAAAAAgCBQIAKSkBAAA9XhjJ
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:45:08Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:08Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/2
  resultTaskId: cb758bee-b26e-8000-8000-000000000000
  rev: 5
  round: 0
  run: cb758beeb26e
  running: 1
  shape: repeat(add → add)
  startedAt: '2027-01-10T00:45:08Z'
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
      taskId: cb758bee-b26e-8000-8000-080000080000
      worker: worker@pod-of-split
    - id: 3
      path: spec.repeat.body.chain[1]
      queue: split-later
      state: Queued
      task: add
      taskId: cb758bee-b26e-8000-8000-0c0000080000
  stuckPool: split-now
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying 40c3ccde-12ed-4b79-8870-cce2abb8849f Running
  creationTimestamp: '2027-01-10T00:45:16Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 40c3ccde-12ed-4b79-8870-cce2abb8849f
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
  checkpoint: Arir0cAKBwAAAgDmirrorzQAAQEIAgUSEgIAAQBWAAwDABISAQAAvglyjg
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:17Z'
      message: 1 of 3 tasks done; spec.chain[0].chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:17Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 40c3ccde-12ed-8000-8000-000000000000
  rev: 7
  round: 0
  run: 40c3ccde12ed
  running: 0
  shape: add → wait(go) → fickle → echo
  signals:
    - at: '2027-01-10T00:45:25Z'
      pass: 1
      sender: kubernetes-admin
      signal: go
      verified: true
  startedAt: '2027-01-10T00:45:17Z'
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
      taskId: 40c3ccde-12ed-8000-8000-0c0000040000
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
      since: '2027-01-10T00:45:27Z'
      step: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:45:50Z'
  generation: 1
  name: timing-out
  namespace: released
  uid: f71987de-825a-4c14-9bdf-d04ce21b4549
spec:
  chain:
    - args: []
      queue: split-now
      task: add
    - wait: go
      waitLimit: 60s
status:
  checkpoint: Aoa2n7ECAgAAAgDTkrzorzQAAAMDAQACAQADAwEAABqOyHk
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:50Z'
      message: 1 of 1 tasks done; spec.chain[1] waits for signal go until 2027-01-10T00:46:51Z
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:50Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/1
  resultTaskId: f71987de-825a-8000-8000-000000000000
  rev: 2
  round: 0
  run: f71987de825a
  running: 0
  shape: add → wait(go)
  startedAt: '2027-01-10T00:45:50Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: f71987de-825a-8000-8000-040000000000
      worker: worker@pod-of-split
    - id: 2
      path: spec.chain[1]
      signal: go
      state: WaitingForSignal
  tasks:
    - add
  total: 1
  waitingFor:
    - expiresAt: '2027-01-10T00:46:51Z'
      path: spec.chain[1]
      signal: go
      since: '2027-01-10T00:45:51Z'
      step: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: unnoticed 787fc3d1-71c5-449d-a7d5-f5d16af42169 Running
  creationTimestamp: '2027-01-10T00:45:13Z'
  generation: 1
  name: unnoticed
  namespace: released
  uid: 787fc3d1-71c5-449d-a7d5-f5d16af42169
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
  checkpoint: AvOIuM0PAwAAAgCl8LnorzQAAAQEAQACAQAEBAEAAMPwT3c
  conditions:
    - lastTransitionTime: '2027-01-10T00:45:13Z'
      message: 1 of 2 tasks done; spec.chain[1] waits for signal go
      observedGeneration: 1
      reason: WaitingForSignal
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:45:13Z'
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
    runId: 7dcabfdf4b710eb7174238692fbb4ec480ab1614
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 787fc3d1-71c5-8000-8000-000000000000
  rev: 3
  round: 0
  run: 787fc3d171c5
  running: 0
  shape: first → wait(go) → echo
  startedAt: '2027-01-10T00:45:13Z'
  state: WaitingForSignal
  step: go
  steps:
    - id: 1
      name: first
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 787fc3d1-71c5-8000-8000-040000000000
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
      since: '2027-01-10T00:45:13Z'
      step: 2
      type: boolean
