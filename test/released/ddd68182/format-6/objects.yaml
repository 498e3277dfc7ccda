# As they stood at 2027-01-04T15:16:28.481Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 528a25df-492d-46e0-ae98-61772a0e6173
  creationTimestamp: '2027-01-04T15:16:02Z'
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
  creationTimestamp: '2027-01-04T15:16:02Z'
  generation: 1
  name: default
  namespace: released
  uid: 88cbf7e0-12f0-4800-b30d-a9defc06004b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 0
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:02Z'
  generation: 1
  name: nobody
  namespace: released
  uid: c7800f4f-f412-4496-a650-a130c239f0b7
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 0
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:04Z'
  generation: 1
  name: python
  namespace: released
  uid: b4de4b0c-9a6a-4fc1-8f37-76b3abdb359c
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 3
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:05Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:05Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:16:12Z'
  queueName: python
  rateIn: 8/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: rabbit-failing
  namespace: released
  uid: 269b2476-175c-4536-ab48-2950b58f6936
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: tasks are sent to queue rabbit-failing of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-failing: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: rabbit-fatal
  namespace: released
  uid: 07f0b4d4-f71a-479c-b56d-752a5f571a99
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: tasks are sent to queue rabbit-fatal of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-fatal: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: b3baee0d-6ad9-4eae-8536-30785078c8b7
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
      - db: 4
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: ''
        server: 127.0.0.1:29812
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: tasks are sent to queue rabbit-healthy of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-healthy: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:16:13Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: split-failing
  namespace: released
  uid: 647e7150-4b41-422f-8a3f-3aee38671c39
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-failing
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: tasks are sent to queue split-failing of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 30/m
  rateOut: 30/m
  redisServers:
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: split-fatal
  namespace: released
  uid: 41b98569-1d6a-43fd-b1ff-f30743d7b6a4
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-fatal
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: tasks are sent to queue split-fatal of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 04e1049f-5a1d-4813-a3bf-f1c79cbbc732
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-healthy
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: tasks are sent to queue split-healthy of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:03Z'
  generation: 1
  name: split-last
  namespace: released
  uid: 03916809-d1d7-43b7-879b-3705cc4a785c
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-last
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: tasks are sent to queue split-last of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:16:09Z'
  queueName: split-last
  rateIn: 8/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:03Z'
  generation: 1
  name: split-later
  namespace: released
  uid: a73d7250-bd4a-485c-85d4-ef4909cf61ec
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-later
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:03Z'
  generation: 1
  name: split-now
  namespace: released
  uid: be8970e0-6cff-4ba6-bfb9-db4182ab9914
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'jobs:'
        server: 127.0.0.1:29812
      - db: 5
        id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
        prefix: 'results:'
        server: 127.0.0.1:29812
    queueName: split-now
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: 'the Redis at 127.0.0.1:29812 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 11/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:29812
      id: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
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
  creationTimestamp: '2027-01-04T15:16:02Z'
  generation: 1
  name: default
  namespace: released
  uid: 0461cbcb-acb7-49b4-8c34-6a2ed09a9ba9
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
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:03Z'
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
  creationTimestamp: '2027-01-04T15:16:02Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 5c263467-f157-426d-8848-e36c3c2dd9bf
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
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:03Z'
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
  creationTimestamp: '2027-01-04T15:16:04Z'
  generation: 1
  name: python
  namespace: released
  uid: 5daaaa7a-b81d-4d38-b046-e9d7ce8ef48b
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
    - lastTransitionTime: '2027-01-04T15:16:05Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:05Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:05Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:16:05Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: c911ad1f-9071-4d8d-9b31-a90b05f597b9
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
    - lastTransitionTime: '2027-01-04T15:16:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:11Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:16:10Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: f74936bc-5b5f-4873-80b8-f3891b239f3c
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
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:10Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:10Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:16:03Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 6f43cc3a-9ba1-44a3-a334-f275ebaf9959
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
    - lastTransitionTime: '2027-01-04T15:16:04Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:16:03Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:16:03Z'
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
    hash: c830e1c53970cb6f
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: e48e8856-8b1a-4141-8ad6-0d7ccf4075a5
  generation: 2
  creationTimestamp: '2027-01-04T15:16:03Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 3d8d967c9450d405aaddc98534535b0d3c38156787faa5db6c1d953b1921a7d5
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 0461cbcb-acb7-49b4-8c34-6a2ed09a9ba9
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
        arpeggio.dev/connection-version: ac04c746-ec60-4b0f-93a0-6a971ed9a9ab/361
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
      lastUpdateTime: '2027-01-04T15:16:04Z'
      lastTransitionTime: '2027-01-04T15:16:04Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:04Z'
      lastTransitionTime: '2027-01-04T15:16:03Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5f76c8fd8f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 2998449b-3e7f-469a-ad52-a52c89bd205f
  generation: 2
  creationTimestamp: '2027-01-04T15:16:03Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 3d8d967c9450d405aaddc98534535b0d3c38156787faa5db6c1d953b1921a7d5
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 5c263467-f157-426d-8848-e36c3c2dd9bf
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
        arpeggio.dev/connection-version: ac04c746-ec60-4b0f-93a0-6a971ed9a9ab/361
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
      lastUpdateTime: '2027-01-04T15:16:03Z'
      lastTransitionTime: '2027-01-04T15:16:03Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:04Z'
      lastTransitionTime: '2027-01-04T15:16:03Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6888d5c5bc" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-healthy
  namespace: released
  uid: 764020b2-7ad4-4a46-9586-ad9dbd1fa1cd
  generation: 2
  creationTimestamp: '2027-01-04T15:16:11Z'
  labels:
    app.kubernetes.io/instance: rabbit-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-healthy
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.10d7d54f17fa75e3
    arpeggio.dev/connection-digest: d43f6402303f5b84c1b86fd1b04986b9f02c8291b36b1c1b4d1b310065ce855c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-healthy
      uid: c911ad1f-9071-4d8d-9b31-a90b05f597b9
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
        arpeggio.dev/connection-version: 9b74c98a-1988-48aa-b1df-2038e9c3bb72/372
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
      lastUpdateTime: '2027-01-04T15:16:11Z'
      lastTransitionTime: '2027-01-04T15:16:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:12Z'
      lastTransitionTime: '2027-01-04T15:16:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-healthy-84b6f7f7df" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-healthy
  namespace: released
  uid: b2b5c36b-2907-43fa-bdc9-6b475805ca6f
  generation: 1
  creationTimestamp: '2027-01-04T15:16:11Z'
  labels:
    app.kubernetes.io/instance: split-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-healthy
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.9e11c53a4c7ade63
    arpeggio.dev/connection-digest: 60798439d5d3f0e7ac85cda8a4732b6b43495d5272f7766b06e33f1b7df15850
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-healthy
      uid: f74936bc-5b5f-4873-80b8-f3891b239f3c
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
        arpeggio.dev/connection-version: 8640df78-811b-4fc2-9488-f8a8dd06b697/373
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
      lastUpdateTime: '2027-01-04T15:16:11Z'
      lastTransitionTime: '2027-01-04T15:16:11Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:11Z'
      lastTransitionTime: '2027-01-04T15:16:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-healthy-55c97f57bd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 61add16e-f128-4ff0-b4d5-af1503422238
  generation: 2
  creationTimestamp: '2027-01-04T15:16:04Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.c830e1c53970cb6f
    arpeggio.dev/connection-digest: 60798439d5d3f0e7ac85cda8a4732b6b43495d5272f7766b06e33f1b7df15850
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: 6f43cc3a-9ba1-44a3-a334-f275ebaf9959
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
        arpeggio.dev/connection-version: 8640df78-811b-4fc2-9488-f8a8dd06b697/373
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
      lastUpdateTime: '2027-01-04T15:16:04Z'
      lastTransitionTime: '2027-01-04T15:16:04Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:16:04Z'
      lastTransitionTime: '2027-01-04T15:16:04Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-66949577f6" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:16:24Z'
  generation: 1
  name: keeping
  namespace: released
  uid: 381beee9-3097-4385-ad7a-aa70313383e1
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
  checkpoint: AvPzvrADAQAAAgCB0ZeKrjQAAQAFAgQNDQEAAA0NAQAAGtsFzg
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:24Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:16:24Z'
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
    runId: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 381beee9-3097-8000-8000-000000000000
  rev: 1
  round: 0
  run: 381beee93097
  running: 1
  shape: fickle → wait(paid)
  signals:
    - at: '2027-01-04T15:16:27Z'
      pass: 1
      sender: kubernetes-admin
      signal: paid
      unused: Kept
      verified: true
  startedAt: '2027-01-04T15:16:24Z'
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
      taskId: 381beee9-3097-8000-8000-080000000000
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
    arpeggio.dev/ran: set-up-again b145bc53-30ae-4773-97ab-f9e3409af838 Running
  creationTimestamp: '2027-01-04T15:16:06Z'
  generation: 2
  name: set-up-again
  namespace: released
  uid: b145bc53-30ae-4773-97ab-f9e3409af838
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
  checkpoint: Ao_Ju7ANCwEBAgC0wZaKrjQBuQEABQUBAAMJAAUFAQAA99x7-A
  conditions:
    - lastTransitionTime: '2027-01-04T15:16:08Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:16:08Z'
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
    runId: 0046fb36fbfddc5623d73281e401d4fc64f49fcf
  observedGeneration: 2
  progress: 1/2
  resultTaskId: b145bc53-30ae-8001-8000-000000000000
  retried: 1
  rev: 11
  round: 1
  run: b145bc5330ae
  running: 1
  shape: fickle → fickle
  startedAt: '2027-01-04T15:16:06Z'
  state: Running
  step: fickle
  steps:
    - id: 2
      path: spec.chain[0].chain[0]
      state: Succeeded
      task: fickle
      taskId: b145bc53-30ae-8001-8000-080000000000
      worker: worker@pod-of-now
    - id: 3
      path: spec.chain[0].chain[1]
      queue: split-last
      state: Queued
      task: fickle
      taskId: b145bc53-30ae-8001-8000-0c0000000000
  stuckPool: split-now
  tasks:
    - fickle
    - add
  total: 2
