# As they stood at 2027-01-04T15:12:44.246Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 3f901466-00d6-4e87-8ce9-f705bb28b086
  creationTimestamp: '2027-01-04T15:12:07Z'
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: amqp
  namespace: released
  uid: a14e0031-658f-42d7-a99c-175b098f0891
spec:
  connection: rabbit
  maxPriority: 9
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:35Z'
  queueName: amqp
  rateIn: 24/m
  rateOut: 12/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: fa77e2d5-1c64-46df-9071-5ae7bb0d6277
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: tasks are sent to queue amqp-full of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-full: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-full
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: bucket
  namespace: released
  uid: dce8150a-9066-461b-8922-2d73dbf729dc
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 1
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: bucket
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: tasks are sent to queue bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: bucket
  rateIn: 8/m
  rateOut: 8/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: 8b73c4e9-1e6e-498e-bb9f-51f2c8b114d5
spec:
  connection: bucket
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 1
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: bucket-unserved
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: tasks are sent to queue bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:18Z'
  queueName: bucket-unserved
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:07Z'
  generation: 1
  name: default
  namespace: released
  uid: 54ffbe11-6fba-4de8-a635-9ad454b87d87
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 17/m
  rateOut: 17/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: mail
  namespace: released
  uid: 47593cff-c165-4a41-8ab5-f8ffcc5fe1b2
spec:
  connection: arpeggio
  deadLetters:
    maxKept: 10
    ttl: 168h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: mail
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: tasks are sent to queue mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 2
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: mail
  rateIn: 30/m
  rateOut: 30/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: narrow
  namespace: released
  uid: 1fa73f41-dd2f-48fc-b70d-88940115c309
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: narrow
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: tasks are sent to queue narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:30Z'
  queueName: narrow
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: cf984c38-6077-4d55-843c-93b38ba6d7bd
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: paused
  namespace: released
  uid: 170a2e0f-61fa-41a4-b611-6c9cd78949b1
spec:
  connection: arpeggio
  paused: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: paused
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: no tasks are consumed from queue paused of connection arpeggio until spec.paused is false or absent; running tasks continue
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: paused
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 10f061a2-1d9b-4fe7-89eb-72baa2c52742
spec:
  connection: rabbit
  queueType: quorum
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:32Z'
      message: tasks are sent to queue quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:32Z'
      message: 'cannot check whether RabbitMQ drops messages from queue quorum: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:32Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: quorum
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 51842143-f015-439f-a6ce-6fc09a5e4565
spec:
  canvases: {}
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: bee0641a-6e76-4d3e-8b6c-209ac2f736a1
spec:
  connection: rabbit
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: tasks are sent to queue rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-limited: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-limited
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: f23469ce-ba34-4759-ac04-17a1c31b9e5f
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 4
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: tasks are sent to queue rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-tasks: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  diagnoses:
    - cause: Undetermined
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:35Z'
  queueName: rabbit-tasks
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 3
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rated
  namespace: released
  uid: 88f52cb3-141b-42ff-8322-2d7bf646e2a9
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 0
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: rated
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: tasks are sent to queue rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:32Z'
  queueName: rated
  rateIn: 8/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: b3f605b3-c709-42ea-8599-a42080ecba1f
spec:
  canvases: {}
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: redis-canvases
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:26Z'
      message: the operator runs each canvas that is sent to queue redis-canvases of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:12:27Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-canvases
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: b0c3e31d-cc3c-4256-af22-fb176fcb6acf
spec:
  connection: redis
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: redis-limited
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:26Z'
      message: tasks are sent to queue redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:27Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-limited
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: b2a8e8af-03cb-47ee-8a87-661aeabada3c
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 3
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: redis-tasks
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:26Z'
      message: tasks are sent to queue redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:27Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  diagnoses:
    - cause: Undetermined
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:34Z'
  queueName: redis-tasks
  rateIn: 16/m
  rateOut: 5/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: volume
  namespace: released
  uid: 89c049a6-ec66-418e-bf1b-6e5b54791dbe
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 2
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: volume
  rateIn: 8/m
  rateOut: 8/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: d4c1a633-f315-403e-bf58-a0fd7e26e3ea
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
      - db: 2
        id: b92b17c3115b990929284094b0eb26c1631690a2
        prefix: ''
        server: 127.0.0.1:29776
    queueName: volume-unserved
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: tasks are sent to queue volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: 'the Redis at 127.0.0.1:29776 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:12:18Z'
  queueName: volume-unserved
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29776
      id: b92b17c3115b990929284094b0eb26c1631690a2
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
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 32f5e974-8e52-431f-942d-bb06e7aa647e
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - amqp
    - amqp-full
    - quorum
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:27Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:26Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=amqp
  slots:
    busy: 0
    free: 0
  template:
    hash: d7b495352991862c
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: bucket
  namespace: released
  uid: a56565bc-2407-4cf1-bdb9-a9ec56b19104
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - bucket
    - bucket-unserved
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:15Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=bucket
  slots:
    busy: 0
    free: 0
  template:
    hash: 88e59b7f6bf8b873
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:07Z'
  generation: 1
  name: default
  namespace: released
  uid: b0e6c926-15bf-4ae6-ad59-faeaef28216d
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
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:09Z'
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
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: mail
  namespace: released
  uid: 570a7139-19d8-4dc2-b38b-a1c71fd106b7
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - mail
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:15Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=mail
  slots:
    busy: 0
    free: 0
  template:
    hash: a4826c914a232edc
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: b5ea6cd6-2e1a-42b0-80ff-d12333355463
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
    - lastTransitionTime: '2027-01-04T15:12:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:09Z'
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
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: paused
  namespace: released
  uid: 59edf466-2bc8-4eca-a5b7-63112eb0af04
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - paused
    - narrow
    - rated
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:25Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=paused
  slots:
    busy: 0
    free: 0
  template:
    hash: 22661aaaa5039c87
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: f712bcf0-7a2e-414f-9f24-dbf53397f2b7
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 5
  drainTimeout: 1h
  image: registry.example/shop:1
  queues:
    - rabbit-tasks
    - rabbit-limited
  replicas: 1
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:34Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-04T15:12:34Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app sends tasks to the queue celery, images, videos, where they wait forever unless another worker consumes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-04T15:12:25Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-04T15:12:27Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit
  slots:
    busy: 1
    free: 4
  template:
    hash: 544a424498d0e19d
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: redis
  namespace: released
  uid: 94a96e42-83a5-4010-997f-560a040c73b7
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 5
  drainTimeout: 1h
  image: registry.example/shop:1
  queues:
    - redis-tasks
    - redis-limited
  replicas: 1
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:33Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:25Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-04T15:12:33Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app sends tasks to the queue celery, images, videos, where they wait forever unless another worker consumes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-04T15:12:25Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-04T15:12:27Z'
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
      - 5.9s
    usual: 5.9s
  readyReplicas: 1
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=redis
  slots:
    busy: 1
    free: 4
  template:
    hash: ffe444b91fcebdda
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:15Z'
  generation: 1
  name: volume
  namespace: released
  uid: 7562d75c-a4fa-4909-93e3-165c9bdaa194
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - volume
    - volume-unserved
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:15Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:15Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=volume
  slots:
    busy: 0
    free: 0
  template:
    hash: 6c176efb598d2281
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: fdb4336b-397a-4742-a003-b850e9cfe527
  generation: 2
  creationTimestamp: '2027-01-04T15:12:26Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.d7b495352991862c
    arpeggio.dev/connection-digest: 345aeea6e9e3cec6f52ec66cef14c5fc71f820fcedc074b10a44376c91851573
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: 32f5e974-8e52-431f-942d-bb06e7aa647e
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: amqp
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: amqp
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: amqp
      annotations:
        arpeggio.dev/connection-version: 9d7d3bba-cf04-413a-830f-ed92cd8ccc9e/370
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
              value: amqp,amqp-full,quorum
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: amqp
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
      lastUpdateTime: '2027-01-04T15:12:26Z'
      lastTransitionTime: '2027-01-04T15:12:26Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:27Z'
      lastTransitionTime: '2027-01-04T15:12:26Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-84fd9c755d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: 7f94bee8-ba2a-4d95-be27-968f32d5679b
  generation: 2
  creationTimestamp: '2027-01-04T15:12:15Z'
  labels:
    app.kubernetes.io/instance: bucket
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: bucket
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.88e59b7f6bf8b873
    arpeggio.dev/connection-digest: 03b6027ad32ad7279888f5d256aae0bfd1944203350916bd77c14c43d59ad672
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: bucket
      uid: a56565bc-2407-4cf1-bdb9-a9ec56b19104
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: bucket
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: bucket
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: bucket
      annotations:
        arpeggio.dev/connection-version: 0e173148-9b25-4498-a17f-a760ab610f94/367
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: bucket
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: bucket
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: ca.crt
                      path: ca.crt
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: values
                      path: values
                  optional: true
              - secret:
                  name: bucket
                  items:
                    - key: valuesAccessKey
                      path: valuesAccessKey
                  optional: true
              - secret:
                  name: bucket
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
              value: bucket,bucket-unserved
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: bucket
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
      lastUpdateTime: '2027-01-04T15:12:15Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:16Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-6d76b98cb5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 27a9d4c9-2417-4311-b187-0877195ca4c6
  generation: 2
  creationTimestamp: '2027-01-04T15:12:10Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: bece88a2c31b6a5b88a2b0e6a6a33415e134fb91473849007acb07ff1a6959bc
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: b0e6c926-15bf-4ae6-ad59-faeaef28216d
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
        arpeggio.dev/connection-version: 79826655-0a23-4369-8ab1-051b6755f808/362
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
      lastUpdateTime: '2027-01-04T15:12:10Z'
      lastTransitionTime: '2027-01-04T15:12:10Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:10Z'
      lastTransitionTime: '2027-01-04T15:12:10Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-b5d4c4989" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 9d3e3022-a084-4cb9-82f6-dff33cab1a75
  generation: 1
  creationTimestamp: '2027-01-04T15:12:15Z'
  labels:
    app.kubernetes.io/instance: mail
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: mail
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.a4826c914a232edc
    arpeggio.dev/connection-digest: bece88a2c31b6a5b88a2b0e6a6a33415e134fb91473849007acb07ff1a6959bc
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: mail
      uid: 570a7139-19d8-4dc2-b38b-a1c71fd106b7
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: mail
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: mail
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: mail
      annotations:
        arpeggio.dev/connection-version: 79826655-0a23-4369-8ab1-051b6755f808/362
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
              value: mail
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: mail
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
      lastUpdateTime: '2027-01-04T15:12:15Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:15Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-69f9967987" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: d2f10402-839d-4e22-9cc7-38d3d978ec1d
  generation: 2
  creationTimestamp: '2027-01-04T15:12:10Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: bece88a2c31b6a5b88a2b0e6a6a33415e134fb91473849007acb07ff1a6959bc
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: b5ea6cd6-2e1a-42b0-80ff-d12333355463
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
        arpeggio.dev/connection-version: 79826655-0a23-4369-8ab1-051b6755f808/362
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
      lastUpdateTime: '2027-01-04T15:12:10Z'
      lastTransitionTime: '2027-01-04T15:12:10Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:10Z'
      lastTransitionTime: '2027-01-04T15:12:10Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-c7c5dbc9f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 3b359394-ff2c-444b-b59f-3309ffb91da6
  generation: 1
  creationTimestamp: '2027-01-04T15:12:25Z'
  labels:
    app.kubernetes.io/instance: paused
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: paused
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.22661aaaa5039c87
    arpeggio.dev/connection-digest: bece88a2c31b6a5b88a2b0e6a6a33415e134fb91473849007acb07ff1a6959bc
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: paused
      uid: 59edf466-2bc8-4eca-a5b7-63112eb0af04
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: paused
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: paused
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: paused
      annotations:
        arpeggio.dev/connection-version: 79826655-0a23-4369-8ab1-051b6755f808/362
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
              value: paused,narrow,rated
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: paused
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
      lastUpdateTime: '2027-01-04T15:12:25Z'
      lastTransitionTime: '2027-01-04T15:12:25Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:25Z'
      lastTransitionTime: '2027-01-04T15:12:25Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-5b5fc9ffd" has successfully progressed.
---
metadata:
  name: rabbit
  namespace: released
  labels:
    app.kubernetes.io/name: arpeggio-worker
    app.kubernetes.io/instance: rabbit
    app.kubernetes.io/managed-by: arpeggio
    arpeggio.dev/pool: rabbit
  annotations:
    arpeggio.dev/connection-digest: 345aeea6e9e3cec6f52ec66cef14c5fc71f820fcedc074b10a44376c91851573
    arpeggio.dev/pods: 21f545472484a7d4.5d0a66038d995da9
    arpeggio.dev/applied-for: bd92a0599a0173bf.06953fef76909454.544a424498d0e19d
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit
      uid: f712bcf0-7a2e-414f-9f24-dbf53397f2b7
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: arpeggio-worker
        app.kubernetes.io/instance: rabbit
        app.kubernetes.io/managed-by: arpeggio
        arpeggio.dev/pool: rabbit
      annotations:
        arpeggio.dev/connection-version: 9d7d3bba-cf04-413a-830f-ed92cd8ccc9e/370
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 3615
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 0
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      containers:
        - name: worker
          image: registry.example/shop:1
          command:
            - python
            - -c
            - launcher.txt
          args:
            - -A
            - pods
            - worker
            - --pool
            - prefork
            - --concurrency
            - '5'
          env:
            - name: CELERY_BROKER_URL
              valueFrom:
                secretKeyRef:
                  name: rabbit
                  key: broker
            - name: CELERY_BROKER_READ_URL
              valueFrom:
                secretKeyRef:
                  name: rabbit
                  key: broker
            - name: CELERY_BROKER_WRITE_URL
              valueFrom:
                secretKeyRef:
                  name: rabbit
                  key: broker
            - name: CELERY_RESULT_BACKEND
              valueFrom:
                secretKeyRef:
                  name: rabbit
                  key: results
            - name: ARPEGGIO_QUEUES
              value: rabbit-tasks,rabbit-limited
            - name: ARPEGGIO_CONCURRENCY
              value: '5'
            - name: ARPEGGIO_POOL
              value: rabbit
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_CLUSTER
              value: 3f901466-00d6-4e87-8ce9-f705bb28b086
            - name: ARPEGGIO_CELERY
              value: '{"pool":"prefork"}'
            - name: REMAP_SIGTERM
              value: ''
            - name: HOME
              value: /tmp
            - name: USER
              value: celery
            - name: LOGNAME
              value: celery
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ARPEGGIO_POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: ARPEGGIO_POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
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
            periodSeconds: 1
            timeoutSeconds: 60
            failureThreshold: 1728
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            runAsNonRoot: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: arpeggio-shm
              mountPath: /dev/shm
            - name: arpeggio-launcher
              mountPath: /etc/arpeggio/launcher
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: rabbit-launcher-bb1a090297932228
            optional: true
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
apiVersion: apps/v1
kind: Deployment
---
metadata:
  name: redis
  namespace: released
  labels:
    app.kubernetes.io/name: arpeggio-worker
    app.kubernetes.io/instance: redis
    app.kubernetes.io/managed-by: arpeggio
    arpeggio.dev/pool: redis
  annotations:
    arpeggio.dev/connection-digest: bb720ff5d20c12b0d684565994e0b541cd965a9fb9055c95445ff00853520de5
    arpeggio.dev/pods: 3e0b7df837db73b7.5d0a66038d995da9
    arpeggio.dev/applied-for: bd92a0599a0173bf.06953fef76909454.ffe444b91fcebdda
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis
      uid: 94a96e42-83a5-4010-997f-560a040c73b7
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: redis
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 25%
      maxUnavailable: 25%
  template:
    metadata:
      labels:
        app.kubernetes.io/name: arpeggio-worker
        app.kubernetes.io/instance: redis
        app.kubernetes.io/managed-by: arpeggio
        arpeggio.dev/pool: redis
      annotations:
        arpeggio.dev/connection-version: 7eb88fff-14e1-4aab-a9a1-7aa2c6e880f3/369
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      shareProcessNamespace: true
      terminationGracePeriodSeconds: 3615
      securityContext:
        runAsNonRoot: true
        runAsUser: 1000
        runAsGroup: 0
        fsGroup: 65532
        seccompProfile:
          type: RuntimeDefault
      tolerations:
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      containers:
        - name: worker
          image: registry.example/shop:1
          command:
            - python
            - -c
            - launcher.txt
          args:
            - -A
            - pods
            - worker
            - --pool
            - prefork
            - --concurrency
            - '5'
          env:
            - name: CELERY_BROKER_URL
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: broker
            - name: CELERY_BROKER_READ_URL
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: broker
            - name: CELERY_BROKER_WRITE_URL
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: broker
            - name: CELERY_RESULT_BACKEND
              valueFrom:
                secretKeyRef:
                  name: redis
                  key: results
            - name: ARPEGGIO_QUEUES
              value: redis-tasks,redis-limited
            - name: ARPEGGIO_CONCURRENCY
              value: '5'
            - name: ARPEGGIO_POOL
              value: redis
            - name: ARPEGGIO_DRAIN_SECONDS
              value: '3600'
            - name: ARPEGGIO_CONNECTION_DIR
              value: /etc/arpeggio/connection
            - name: ARPEGGIO_CLUSTER
              value: 3f901466-00d6-4e87-8ce9-f705bb28b086
            - name: ARPEGGIO_CELERY
              value: '{"pool":"prefork"}'
            - name: REMAP_SIGTERM
              value: ''
            - name: HOME
              value: /tmp
            - name: USER
              value: celery
            - name: LOGNAME
              value: celery
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ARPEGGIO_POD_UID
              valueFrom:
                fieldRef:
                  fieldPath: metadata.uid
            - name: ARPEGGIO_POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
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
            periodSeconds: 1
            timeoutSeconds: 60
            failureThreshold: 1728
          terminationMessagePolicy: FallbackToLogsOnError
          securityContext:
            allowPrivilegeEscalation: false
            runAsNonRoot: true
            capabilities:
              drop:
                - ALL
          volumeMounts:
            - name: tmp
              mountPath: /tmp
            - name: arpeggio-shm
              mountPath: /dev/shm
            - name: arpeggio-launcher
              mountPath: /etc/arpeggio/launcher
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: redis-launcher-bb1a090297932228
            optional: true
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
apiVersion: apps/v1
kind: Deployment
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: 69e2d809-ba2e-4465-a2ab-1b58cc7535c0
  generation: 2
  creationTimestamp: '2027-01-04T15:12:15Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.6c176efb598d2281
    arpeggio.dev/connection-digest: 273d4c2349081adc030686dd5142f587796cc6e4849146262b0d6fcb45da8559
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 7562d75c-a4fa-4909-93e3-165c9bdaa194
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: volume
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: volume
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: volume
      annotations:
        arpeggio.dev/connection-version: e1392e9a-58da-4d8f-ae7e-48b7233212f3/368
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
              value: volume,volume-unserved
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: volume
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
      lastUpdateTime: '2027-01-04T15:12:15Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:12:15Z'
      lastTransitionTime: '2027-01-04T15:12:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-d9d445995" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:33Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: e3f737d6-9e59-4d81-a2ea-a9401878a81d
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgGfxYmKrjQAAAEBAQUAAQEBAABXweYz
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:38Z'
      message: '0 of 1 tasks had succeeded when the run was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:38Z'
      message: Cancelled; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelled
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 4.4s
  failed: 0
  failures: []
  finishedAt: '2027-01-04T15:12:38Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 2
  progress: 1/1
  resultTaskId: e3f737d6-9e59-8000-8000-000000000000
  rev: 3
  round: 0
  run: e3f737d69e59
  running: 0
  shape: gate
  startedAt: '2027-01-04T15:12:33Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: e3f737d6-9e59-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held 6c453eb2-aae6-4e64-bd1f-91ff214a39fb Running
  creationTimestamp: '2027-01-04T15:12:26Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 6c453eb2-aae6-4e64-bd1f-91ff214a39fb
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgC7mImKrjQAAAMDAQAAAwMBAAC4JZSL
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:28Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 6c453eb2-aae6-8000-8000-000000000000
  rev: 2
  round: 0
  run: 6c453eb2aae6
  running: 1
  shape: gate → echo
  startedAt: '2027-01-04T15:12:28Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 6c453eb2-aae6-8000-8000-040000000000
      worker: worker@pod-of-amqp
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - gate
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:42Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 29e327f6-73d0-46f2-a20c-b4cd6b6bd506
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAAAAAgCciYqKrjQAAAAAAACTam1Y
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:42Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 29e327f6-73d0-8000-8000-000000000000
  rev: 0
  round: 0
  run: 29e327f673d0
  running: 0
  shape: gate
  startedAt: '2027-01-04T15:12:42Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp-full
      state: Held
      task: gate
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:40Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: 264326db-b2d0-481e-8dc9-5ab1f2614216
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgDq-ImKrjQAAAEBAQAAAQEBAAAKSUux
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:40Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:40Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 264326db-b2d0-8000-8000-000000000000
  rev: 1
  round: 0
  run: 264326dbb2d0
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:40Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: 264326db-b2d0-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:38Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 1799fd78-1672-4e0f-b7e0-5b254f19effd
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgDH6ImKrjQAAAEBAQAAAQEBAACLWdeA
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:38Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:38Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 1799fd78-1672-8000-8000-000000000000
  rev: 1
  round: 0
  run: 1799fd781672
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:38Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 1799fd78-1672-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket c2d19805-6cef-4ae9-9018-d7fe38526758 Running
  creationTimestamp: '2027-01-04T15:12:16Z'
  generation: 1
  name: bucket
  namespace: released
  uid: c2d19805-6cef-4ae9-9018-d7fe38526758
spec:
  chain:
    - group:
        - chain:
            - args:
                - 1100
              task: large
            - queue: bucket-unserved
              task: measure
        - args:
            - 1200
          task: large
    - task: measure
  defaultQueue: bucket
status:
  blockedBy: PoolScaledToZero
  checkpoint: Apn3nfYCBAAAAgC9wIiKrjQAAAcHAgABKAAHBwEAADXbwO4
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: bucket
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 2/4
  resultTaskId: c2d19805-6cef-8000-8000-000000000000
  rev: 4
  round: 0
  run: c2d198056cef
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-04T15:12:16Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: c2d19805-6cef-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: c2d19805-6cef-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: c2d19805-6cef-8000-8000-140000000000
      worker: worker@pod-of-bucket
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: bucket
  tasks:
    - large
    - measure
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
    arpeggio.dev/celery-task-queue: redis-canvases
  creationTimestamp: '2027-01-04T15:12:36Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: dd65a961-e0a9-4120-8970-260bd4cd7fbb
spec:
  celeryCanvas: vZC9bsMwDITf5WYKsJy/RmvRPkG3wAMd0algS0IlGxkMvXugGMjcLp14JA+8D1wxxOR5htGEFOMMs2J0wcLg/ZtdAMGL7yVlmMtr9cV5BGGuxYCtBYHTrXqgQWjREcb7NsJaQHDeLzP3k8AMPGUhxPDJblqSwKAqECYXRphLt6mPlGLa2p9FlupLYl1WNTej0K94dv/C0v3lRiFkCc9fu4p/tvp64mOjdsOhVXtpevXGeq+O/Una68E23GiU8gA=
  chain:
    - args:
        - 1
        - 2
      queue: redis-tasks
      task: add
    - args:
        - 3
      queue: redis-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AqG1yKcGAQAAAgDh2YmKrjQAAAMDAQAAAwMBAABN9ZL6
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:36Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:36Z'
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
    connection: redis
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/2
  resultTaskId: dd65a961-e0a9-8000-8000-000000000000
  rev: 1
  round: 0
  run: dd65a961e0a9
  running: 1
  shape: add → add
  startedAt: '2027-01-04T15:12:36Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: dd65a961-e0a9-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
    arpeggio.dev/celery-task-queue: rabbit-canvases
  creationTimestamp: '2027-01-04T15:12:38Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: fcca9753-4b07-40eb-be5a-a65966f424d9
spec:
  celeryCanvas: vZC9TsUwDIXf5cyO1J/7A1kRPAHbVQfnxoWoTSKSVAxV3h2FSsywMPnYPvL55B1zTJ4LdE9IMRboHYsLFhpP7+wCCF68kZShbz+rV84LCKUVDbYWBE5vzYMehAETYfk8RtgrCM77rbBZBXrmNQshhhd265YEGk2BsLqwQN+mQz2nFNPRfmyyNV9iY1xRLTij0q+Axv+Bmf5ypBKyhO9vu8b/aPv7lS+dGufzoE7SGfXA/UldzFWG+9l23I2o9Qs=
  chain:
    - args:
        - 1
        - 2
      queue: rabbit-tasks
      task: add
    - args:
        - 3
      queue: rabbit-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AryJscUHAQAAAgC15omKrjQAAAMDAQAAAwMBAADZFvYE
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:38Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:38Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/2
  resultTaskId: fcca9753-4b07-8000-8000-000000000000
  rev: 1
  round: 0
  run: fcca97534b07
  running: 1
  shape: add → add
  startedAt: '2027-01-04T15:12:38Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: fcca9753-4b07-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-1 4cba66cd-f9d0-44fd-bb4d-dcbb3820dcc4 Running
  creationTimestamp: '2027-01-04T15:12:29Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 4cba66cd-f9d0-44fd-bb4d-dcbb3820dcc4
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgD0nomKrjQAAAEBAQAAAQEBAAAeVvTn
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:29Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:29Z'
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
    connection: arpeggio
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 4cba66cd-f9d0-8000-8000-000000000000
  rev: 3
  round: 0
  run: 4cba66cdf9d0
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:29Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 4cba66cd-f9d0-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 40b580b1-d042-4f9c-9a6f-abe5333a0c4d Running
  creationTimestamp: '2027-01-04T15:12:29Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: 40b580b1-d042-4f9c-9a6f-abe5333a0c4d
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgD0n4mKrjQAAAEBAQAAAQEBAAA13nqQ
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:29Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:29Z'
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
    connection: arpeggio
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 40b580b1-d042-8000-8000-000000000000
  rev: 1
  round: 0
  run: 40b580b1d042
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:29Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: 40b580b1-d042-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:33Z'
  generation: 1
  name: paused
  namespace: released
  uid: fdfc11c7-61e9-40d1-8ef2-dd24cd83abc8
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgCzwomKrjQAAAEBAQAAAQEBAADQYLVD
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:33Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:33Z'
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
    connection: arpeggio
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: fdfc11c7-61e9-8000-8000-000000000000
  rev: 1
  round: 0
  run: fdfc11c761e9
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:33Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: fdfc11c7-61e9-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:34Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: 25b71b3c-bbc7-406e-8435-88c799358bae
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACALzLiYquNAAAAQEBAAABAQEAABFqWgk
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:34Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:34Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 25b71b3c-bbc7-8000-8000-000000000000
  rev: 1
  round: 0
  run: 25b71b3cbbc7
  running: 1
  shape: wait
  startedAt: '2027-01-04T15:12:34Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 25b71b3c-bbc7-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held 2bd4f27b-de2e-4f50-9a99-bd6fa180e0c5 Running
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: 2bd4f27b-de2e-4f50-9a99-bd6fa180e0c5
spec:
  chain:
    - args:
        - held
      task: wait
    - args:
        - '!'
      task: add
  defaultQueue: rabbit-tasks
status:
  checkpoint: AsvTgoMBAQAAAgC7mImKrjQAAAMDAQAAAwMBAADfjQLv
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:28Z'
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
    connection: rabbit
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 2bd4f27b-de2e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 2bd4f27bde2e
  running: 1
  shape: wait → add
  startedAt: '2027-01-04T15:12:28Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 2bd4f27b-de2e-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - wait
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-1 331d0c2b-323d-48f3-87ab-874fddbc474c Succeeded
  creationTimestamp: '2027-01-04T15:12:28Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: 331d0c2b-323d-48f3-87ab-874fddbc474c
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:28Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 539ms
  failed: 0
  failures: []
  finishedAt: '2027-01-04T15:12:28Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: 331d0c2b-323d-8000-8000-000000000000
  rev: 3
  round: 0
  run: 331d0c2b323d
  running: 0
  shape: add
  startedAt: '2027-01-04T15:12:28Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 331d0c2b-323d-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 c633e4ea-da1c-4a12-8fc0-de064358e446 Running
  creationTimestamp: '2027-01-04T15:12:31Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: c633e4ea-da1c-4a12-8fc0-de064358e446
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aom6lIoKAQAAAgDrsYmKrjQAAAEBAQAAAQEBAAAoLnMg
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:31Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev paused -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:31Z'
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
    connection: arpeggio
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: c633e4ea-da1c-8000-8000-000000000000
  rev: 1
  round: 0
  run: c633e4eada1c
  running: 1
  shape: gate
  startedAt: '2027-01-04T15:12:31Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: c633e4ea-da1c-8000-8000-000000000000
  stuckPool: paused
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:12:33Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: 0dba4de0-10ed-448f-a06d-4969b7b9649f
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgDNxImKrjQAAAEBAQAAAQEBAABUlttX
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:33Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:33Z'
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
    connection: redis
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 0dba4de0-10ed-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0dba4de010ed
  running: 1
  shape: wait
  startedAt: '2027-01-04T15:12:33Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 0dba4de0-10ed-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held 2648fcdb-9a26-488f-b72f-5d45a2bc3752 Running
  creationTimestamp: '2027-01-04T15:12:25Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: 2648fcdb-9a26-488f-b72f-5d45a2bc3752
spec:
  chain:
    - args:
        - held
      task: wait
    - args:
        - '!'
      task: add
  defaultQueue: redis-tasks
status:
  checkpoint: AsS17o8DAQAAAgD-kImKrjQAAAMDAQAAAwMBAACavJNz
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:27Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:27Z'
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
    connection: redis
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 2648fcdb-9a26-8000-8000-000000000000
  rev: 1
  round: 0
  run: 2648fcdb9a26
  running: 1
  shape: wait → add
  startedAt: '2027-01-04T15:12:27Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 2648fcdb-9a26-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - wait
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: volume ae15c785-43db-4062-9930-bc9e72707ac4 Running
  creationTimestamp: '2027-01-04T15:12:16Z'
  generation: 1
  name: volume
  namespace: released
  uid: ae15c785-43db-4062-9930-bc9e72707ac4
spec:
  chain:
    - group:
        - chain:
            - args:
                - 1100
              task: large
            - queue: volume-unserved
              task: measure
        - args:
            - 1200
          task: large
    - task: measure
  defaultQueue: volume
status:
  blockedBy: PoolScaledToZero
  checkpoint: ApmvtfwKBQAAAgCfv4iKrjQAAAcHAgABKAAHBwEAAG9mi1g
  conditions:
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:12:16Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: b92b17c3115b990929284094b0eb26c1631690a2
  observedGeneration: 1
  progress: 2/4
  resultTaskId: ae15c785-43db-8000-8000-000000000000
  rev: 5
  round: 0
  run: ae15c78543db
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-04T15:12:16Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: ae15c785-43db-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: ae15c785-43db-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: ae15c785-43db-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: volume
  tasks:
    - large
    - measure
  total: 4
