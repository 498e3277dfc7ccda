# As they stood at 2027-01-05T10:28:53.003Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 6c34b171-c1f1-4b4b-86e6-89efef873741
  creationTimestamp: '2027-01-05T10:28:21Z'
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: amqp
  namespace: released
  uid: ee95f814-15df-4077-bdcd-6464b9f12a52
spec:
  connection: rabbit
  maxPriority: 9
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-05T10:28:43Z'
  queueName: amqp
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: b64066f4-7559-436c-b9fa-60557a00caf9
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: tasks are sent to queue amqp-full of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-full: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 9914e2c0-c938-415b-9e84-aff1d6ef0606
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 1
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: bucket
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: tasks are sent to queue bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 9/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: 62803651-ccef-4572-8f3b-76407bd5334b
spec:
  connection: bucket
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 1
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: bucket-unserved
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: tasks are sent to queue bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:28:31Z'
  queueName: bucket-unserved
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:21Z'
  generation: 1
  name: default
  namespace: released
  uid: a712d416-2404-4564-aab9-54e97f1259d1
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 20/m
  rateOut: 20/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: mail
  namespace: released
  uid: bdd771bd-a327-4127-9896-e9ae1132ccc3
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
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: mail
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: tasks are sent to queue mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 15/m
  rateOut: 15/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: narrow
  namespace: released
  uid: 22b08bce-8019-43ab-aacb-4ba3dda60f7c
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: narrow
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: tasks are sent to queue narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: narrow
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:21Z'
  generation: 1
  name: nobody
  namespace: released
  uid: c4195b5a-0176-4fe0-913d-6cc1d6ebd8f4
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: paused
  namespace: released
  uid: 577837a5-3d40-4ff4-985a-e693dba118e1
spec:
  connection: arpeggio
  paused: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: paused
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: no tasks are consumed from queue paused of connection arpeggio until spec.paused is false or absent; running tasks continue
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 03943188-038b-48e9-9127-1e9e5548b4f9
spec:
  connection: rabbit
  queueType: quorum
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: tasks are sent to queue quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: 'cannot check whether RabbitMQ drops messages from queue quorum: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: fca1714d-082f-4768-88bc-b31da3959b3e
spec:
  canvases: {}
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: c716c139-1a05-4771-a89d-51a8eac0a8cb
spec:
  connection: rabbit
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: tasks are sent to queue rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-limited: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: 566f6180-2f21-4624-aed6-c8f10be4e2e3
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 4
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: tasks are sent to queue rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-tasks: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-05T10:28:44Z'
  queueName: rabbit-tasks
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rated
  namespace: released
  uid: db95ba32-5814-4ee1-b3f8-6f27f8be3ece
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 0
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: rated
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: tasks are sent to queue rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rated
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: 53b10847-c7d4-4464-a24a-e8fbf129296d
spec:
  canvases: {}
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: redis-canvases
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: the operator runs each canvas that is sent to queue redis-canvases of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 466e9160-8bf8-41f4-bc67-fbaccb3e4cdc
spec:
  connection: redis
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: redis-limited
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: tasks are sent to queue redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: cf57e74a-4954-432b-91a7-c5f340e9c057
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 3
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: redis-tasks
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: tasks are sent to queue redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-05T10:28:44Z'
  queueName: redis-tasks
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: volume
  namespace: released
  uid: 984d45d9-2c34-471a-a81e-121625f507a8
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 2
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 0f1cfcee-33a3-4823-af59-985c29d01bcf
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
      - db: 2
        id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
        prefix: ''
        server: 127.0.0.1:19458
    queueName: volume-unserved
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: tasks are sent to queue volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: 'the Redis at 127.0.0.1:19458 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:28:31Z'
  queueName: volume-unserved
  rateIn: 6/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19458
      id: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 0aa8b764-1f17-4152-9905-5adf872922c0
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
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:37Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: d7b495352991862c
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 78cb45f2-e543-413b-9a37-f5ce1c7fcc01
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
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:29Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: 88e59b7f6bf8b873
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
  creationTimestamp: '2027-01-05T10:28:21Z'
  generation: 1
  name: default
  namespace: released
  uid: bb046a4d-f07c-46e9-ae1b-ec3e24cca647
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
    - lastTransitionTime: '2027-01-05T10:28:24Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:23Z'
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: mail
  namespace: released
  uid: 145a6b4e-2b41-43e6-a410-de4ac9c464f2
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
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:29Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: a4826c914a232edc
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
  creationTimestamp: '2027-01-05T10:28:21Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 9fea543d-0acf-4308-bfcd-38cd38a1c430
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
    - lastTransitionTime: '2027-01-05T10:28:24Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:23Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:23Z'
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: paused
  namespace: released
  uid: 28da2d51-aa2e-4ca7-b8d9-6b577912c4af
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
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:37Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: 22661aaaa5039c87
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 06c62498-4104-4a42-82d5-2b6028546726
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
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-05T10:28:37Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-05T10:28:38Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  releaseHealth:
    image: registry.example/shop:1
    release: 544a424498d0e19d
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
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: redis
  namespace: released
  uid: ae746cc6-69dd-4839-8015-45d2795136bf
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
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:37Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-05T10:28:37Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-05T10:28:38Z'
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
      - 5.2s
    usual: 5.2s
  readyReplicas: 1
  releaseHealth:
    image: registry.example/shop:1
    release: ffe444b91fcebdda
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
  creationTimestamp: '2027-01-05T10:28:29Z'
  generation: 1
  name: volume
  namespace: released
  uid: 886aa5f0-664b-4930-b3b2-97c44be903cf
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
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:28:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:28:29Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    image: none
    release: 6c176efb598d2281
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
  uid: 94de464e-aeb4-41ef-b516-bae4ca83f4da
  generation: 2
  creationTimestamp: '2027-01-05T10:28:38Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.d7b495352991862c
    arpeggio.dev/connection-digest: 16de680e6aeb6d654d8cca84d5a921b560fedc4de016c8790c987df59a260386
    arpeggio.dev/first-release: d7b495352991862c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: 0aa8b764-1f17-4152-9905-5adf872922c0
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
        arpeggio.dev/connection-version: 946ddcb1-5997-4cdc-b31c-259da54511a9/371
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
      lastUpdateTime: '2027-01-05T10:28:38Z'
      lastTransitionTime: '2027-01-05T10:28:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:38Z'
      lastTransitionTime: '2027-01-05T10:28:38Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-585458f6d5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: 31ccf037-1fc0-4323-87d6-a1167e53716d
  generation: 2
  creationTimestamp: '2027-01-05T10:28:29Z'
  labels:
    app.kubernetes.io/instance: bucket
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: bucket
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.88e59b7f6bf8b873
    arpeggio.dev/connection-digest: 630ff0b106a4565e1e2df98ea1ce31e05434f8cc994a12713e57c79f3bde6ecb
    arpeggio.dev/first-release: 88e59b7f6bf8b873
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: bucket
      uid: 78cb45f2-e543-413b-9a37-f5ce1c7fcc01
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
        arpeggio.dev/connection-version: 5e47d43c-fc10-43dc-8a73-2cbe9aafe392/368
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
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-6d86b66dbd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: f1a7c92a-cdd7-439b-83bb-361b2e19cf16
  generation: 2
  creationTimestamp: '2027-01-05T10:28:23Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 46ad7e7e5031c7e1f1f302a91a3883a23a338e390acca96b62f9532d8e6d812e
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: bb046a4d-f07c-46e9-ae1b-ec3e24cca647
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
        arpeggio.dev/connection-version: 0223c024-1611-4ec5-9be5-8c3af967ce0b/361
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
      lastUpdateTime: '2027-01-05T10:28:23Z'
      lastTransitionTime: '2027-01-05T10:28:23Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:23Z'
      lastTransitionTime: '2027-01-05T10:28:23Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5f58bbb9c5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 533e0925-6adf-4281-b4ed-772f145dc76e
  generation: 1
  creationTimestamp: '2027-01-05T10:28:29Z'
  labels:
    app.kubernetes.io/instance: mail
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: mail
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.a4826c914a232edc
    arpeggio.dev/connection-digest: 46ad7e7e5031c7e1f1f302a91a3883a23a338e390acca96b62f9532d8e6d812e
    arpeggio.dev/first-release: a4826c914a232edc
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: mail
      uid: 145a6b4e-2b41-43e6-a410-de4ac9c464f2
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
        arpeggio.dev/connection-version: 0223c024-1611-4ec5-9be5-8c3af967ce0b/361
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
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-f597c44d5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: c3705a9d-0a66-4cc3-aaed-4e33fe2abf68
  generation: 2
  creationTimestamp: '2027-01-05T10:28:23Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 46ad7e7e5031c7e1f1f302a91a3883a23a338e390acca96b62f9532d8e6d812e
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 9fea543d-0acf-4308-bfcd-38cd38a1c430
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
        arpeggio.dev/connection-version: 0223c024-1611-4ec5-9be5-8c3af967ce0b/361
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
      lastUpdateTime: '2027-01-05T10:28:23Z'
      lastTransitionTime: '2027-01-05T10:28:23Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:23Z'
      lastTransitionTime: '2027-01-05T10:28:23Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-59d7bbbc6f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 958a1e92-736e-4334-b7af-0cca2d7e563f
  generation: 1
  creationTimestamp: '2027-01-05T10:28:37Z'
  labels:
    app.kubernetes.io/instance: paused
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: paused
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.22661aaaa5039c87
    arpeggio.dev/connection-digest: 46ad7e7e5031c7e1f1f302a91a3883a23a338e390acca96b62f9532d8e6d812e
    arpeggio.dev/first-release: 22661aaaa5039c87
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: paused
      uid: 28da2d51-aa2e-4ca7-b8d9-6b577912c4af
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
        arpeggio.dev/connection-version: 0223c024-1611-4ec5-9be5-8c3af967ce0b/361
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
      lastUpdateTime: '2027-01-05T10:28:37Z'
      lastTransitionTime: '2027-01-05T10:28:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:37Z'
      lastTransitionTime: '2027-01-05T10:28:37Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-766cbb8d56" has successfully progressed.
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
    arpeggio.dev/connection-digest: 16de680e6aeb6d654d8cca84d5a921b560fedc4de016c8790c987df59a260386
    arpeggio.dev/first-release: 544a424498d0e19d
    arpeggio.dev/pods: d71f860036858cff.7a3be633a69cd9ba
    arpeggio.dev/applied-for: 66c0066b7766af79.06953fef76909454.544a424498d0e19d
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit
      uid: 06c62498-4104-4a42-82d5-2b6028546726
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
        arpeggio.dev/connection-version: 946ddcb1-5997-4cdc-b31c-259da54511a9/371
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
              value: 6c34b171-c1f1-4b4b-86e6-89efef873741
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
            name: rabbit-launcher-fa702a8b30f5c3c4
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
    arpeggio.dev/connection-digest: 7c0e175c24b9b2c6bd4b449e3cdb75de51d364908f9413d9e5d2a69c5688eeef
    arpeggio.dev/first-release: ffe444b91fcebdda
    arpeggio.dev/pods: 0b676c6c313971ff.7a3be633a69cd9ba
    arpeggio.dev/applied-for: 66c0066b7766af79.06953fef76909454.ffe444b91fcebdda
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis
      uid: ae746cc6-69dd-4839-8015-45d2795136bf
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
        arpeggio.dev/connection-version: 1a8d7276-a4c3-440b-baa0-77af6f5397ad/370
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
              value: 6c34b171-c1f1-4b4b-86e6-89efef873741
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
            name: redis-launcher-fa702a8b30f5c3c4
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
  uid: c9ab6d6f-d85f-44dd-8dc1-68ba6015a38f
  generation: 2
  creationTimestamp: '2027-01-05T10:28:29Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.6c176efb598d2281
    arpeggio.dev/connection-digest: 37cfb7a384d32f889de2fed94d8beb9859fb79b2401664279da03d9202bd109c
    arpeggio.dev/first-release: 6c176efb598d2281
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 886aa5f0-664b-4930-b3b2-97c44be903cf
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
        arpeggio.dev/connection-version: 81324367-2c9f-45d1-9918-bc618f8bd070/369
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
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:28:29Z'
      lastTransitionTime: '2027-01-05T10:28:29Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-676f9ffc94" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:42Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: 38e41e64-7fc9-460f-8bb3-266caf2849d7
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgHYvZOrrjQAAAEBAQUAAQEBAAB5ojsa
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:47Z'
      message: '0 of 1 tasks had succeeded when the run was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:47Z'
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
  finishedAt: '2027-01-05T10:28:47Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 2
  progress: 1/1
  resultTaskId: 38e41e64-7fc9-8000-8000-000000000000
  rev: 3
  round: 0
  run: 38e41e647fc9
  running: 0
  shape: gate
  startedAt: '2027-01-05T10:28:42Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: 38e41e64-7fc9-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held 3f7fffd9-cef2-49dd-a86a-80154fd3b229 Running
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 3f7fffd9-cef2-49dd-a86a-80154fd3b229
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgC4m5OrrjQAAAMDAQAAAwMBAABCeR3z
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:38Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 3f7fffd9-cef2-8000-8000-000000000000
  rev: 2
  round: 0
  run: 3f7fffd9cef2
  running: 1
  shape: gate → echo
  startedAt: '2027-01-05T10:28:38Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 3f7fffd9-cef2-8000-8000-040000000000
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
  creationTimestamp: '2027-01-05T10:28:51Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 14c73276-6a80-47ff-84c8-a07a03478518
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAAAAAgC8gZSrrjQAAAAAAAC0zVbo
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:51Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:51Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 14c73276-6a80-8000-8000-000000000000
  rev: 0
  round: 0
  run: 14c732766a80
  running: 0
  shape: gate
  startedAt: '2027-01-05T10:28:51Z'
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
  creationTimestamp: '2027-01-05T10:28:49Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: 84ab7b1b-be8f-4a0d-9b89-2856b4fd0620
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgCH8ZOrrjQAAAEBAQAAAQEBAAC9_eEy
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:49Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:49Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 84ab7b1b-be8f-8000-8000-000000000000
  rev: 1
  round: 0
  run: 84ab7b1bbe8f
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:49Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: 84ab7b1b-be8f-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:47Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 17e656be-7ce1-401c-b466-503087800017
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgC-4JOrrjQAAAEBAQAAAQEBAACEjUy_
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:47Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:47Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 17e656be-7ce1-8000-8000-000000000000
  rev: 1
  round: 0
  run: 17e656be7ce1
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:47Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 17e656be-7ce1-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket 671676e6-e5f3-4184-94d3-103bbdf4b0d7 Running
  creationTimestamp: '2027-01-05T10:28:30Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 671676e6-e5f3-4184-94d3-103bbdf4b0d7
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
  checkpoint: Apn3nfYCBAAAAgDP25KrrjQAAAcHAgABKAAHBwEAADsZKoo
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:30Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:30Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 671676e6-e5f3-8000-8000-000000000000
  rev: 4
  round: 0
  run: 671676e6e5f3
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-05T10:28:30Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 671676e6-e5f3-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: 671676e6-e5f3-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 671676e6-e5f3-8000-8000-140000000000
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
  creationTimestamp: '2027-01-05T10:28:46Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: 4c915992-6d86-4daf-a707-1fffd7cf80d7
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
  checkpoint: AqG1yKcGAQAAAgCd3JOrrjQAAAMDAQAAAwMBAADgZQuq
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:46Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:46Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 4c915992-6d86-8000-8000-000000000000
  rev: 1
  round: 0
  run: 4c9159926d86
  running: 1
  shape: add → add
  startedAt: '2027-01-05T10:28:46Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: 4c915992-6d86-8000-8000-040000000000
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
  creationTimestamp: '2027-01-05T10:28:47Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: e7ac1944-d0be-49b3-85d2-4eefea96ae17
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
  checkpoint: AryJscUHAQAAAgCL35OrrjQAAAMDAQAAAwMBAABtKaEJ
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:47Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:47Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/2
  resultTaskId: e7ac1944-d0be-8000-8000-000000000000
  rev: 1
  round: 0
  run: e7ac1944d0be
  running: 1
  shape: add → add
  startedAt: '2027-01-05T10:28:47Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: e7ac1944-d0be-8000-8000-040000000000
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
    arpeggio.dev/ran: narrow-1 81b75974-52a5-4a67-8eab-5befd74656a9 Running
  creationTimestamp: '2027-01-05T10:28:39Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 81b75974-52a5-4a67-8eab-5befd74656a9
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgCBoZOrrjQAAAEBAQAAAQEBAADkD3yC
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:39Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 81b75974-52a5-8000-8000-000000000000
  rev: 3
  round: 0
  run: 81b7597452a5
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:39Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 81b75974-52a5-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 0585fb89-1646-41d2-8b95-39165ce8d366 Running
  creationTimestamp: '2027-01-05T10:28:39Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: 0585fb89-1646-41d2-8b95-39165ce8d366
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgDsoZOrrjQAAAEBAQAAAQEBAACjQxb1
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:39Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 0585fb89-1646-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0585fb891646
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:39Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: 0585fb89-1646-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:43Z'
  generation: 1
  name: paused
  namespace: released
  uid: 5b3fe2a8-53f1-4eb6-bd12-5ef65d3e9f00
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgD8w5OrrjQAAAEBAQAAAQEBAABRi8J9
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:43Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5b3fe2a8-53f1-8000-8000-000000000000
  rev: 1
  round: 0
  run: 5b3fe2a853f1
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:43Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 5b3fe2a8-53f1-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:44Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: a876ed45-6b32-4fb8-93ec-7a696120148d
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACALzHk6uuNAAAAQEBAAABAQEAAHuTgeo
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:44Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:44Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: a876ed45-6b32-8000-8000-000000000000
  rev: 1
  round: 0
  run: a876ed456b32
  running: 1
  shape: wait
  startedAt: '2027-01-05T10:28:44Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: a876ed45-6b32-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held fe8ae920-316a-4f8b-8281-a51537c3377a Running
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: fe8ae920-316a-4f8b-8281-a51537c3377a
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
  checkpoint: AsvTgoMBAQAAAgC3m5OrrjQAAAMDAQAAAwMBAAD8asuU
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:38Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/2
  resultTaskId: fe8ae920-316a-8000-8000-000000000000
  rev: 1
  round: 0
  run: fe8ae920316a
  running: 1
  shape: wait → add
  startedAt: '2027-01-05T10:28:38Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: fe8ae920-316a-8000-8000-040000000000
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
    arpeggio.dev/ran: rated-1 fbf3d3aa-26c2-45ce-8f6c-dbae3608f906 Succeeded
  creationTimestamp: '2027-01-05T10:28:38Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: fbf3d3aa-26c2-45ce-8f6c-dbae3608f906
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:39Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 213ms
  failed: 0
  failures: []
  finishedAt: '2027-01-05T10:28:39Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: fbf3d3aa-26c2-8000-8000-000000000000
  rev: 3
  round: 0
  run: fbf3d3aa26c2
  running: 0
  shape: add
  startedAt: '2027-01-05T10:28:38Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: fbf3d3aa-26c2-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 57b3588c-094f-4527-9eec-25d87318af01 Running
  creationTimestamp: '2027-01-05T10:28:41Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: 57b3588c-094f-4527-9eec-25d87318af01
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  checkpoint: Aom6lIoKAQAAAgCSs5OrrjQAAAEBAQAAAQEBAACQO3zm
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:41Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:41Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 57b3588c-094f-8000-8000-000000000000
  rev: 1
  round: 0
  run: 57b3588c094f
  running: 1
  shape: gate
  startedAt: '2027-01-05T10:28:41Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: 57b3588c-094f-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:43Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: 9a80afcf-bb33-4734-96b2-158cff1cf7c3
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgC_xpOrrjQAAAEBAQAAAQEBAAAKRxjF
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:43Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 9a80afcf-bb33-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9a80afcfbb33
  running: 1
  shape: wait
  startedAt: '2027-01-05T10:28:43Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 9a80afcf-bb33-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held cd8970da-8054-46a6-ac52-688730b59898 Running
  creationTimestamp: '2027-01-05T10:28:37Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: cd8970da-8054-46a6-ac52-688730b59898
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
  checkpoint: AsS17o8DAQAAAgDVmpOrrjQAAAMDAQAAAwMBAADz48W4
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:38Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:38Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 0/2
  resultTaskId: cd8970da-8054-8000-8000-000000000000
  rev: 1
  round: 0
  run: cd8970da8054
  running: 1
  shape: wait → add
  startedAt: '2027-01-05T10:28:38Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: cd8970da-8054-8000-8000-040000000000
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
    arpeggio.dev/ran: volume b5161e7d-d7ac-467d-b8c5-47d5d6a0309b Running
  creationTimestamp: '2027-01-05T10:28:30Z'
  generation: 1
  name: volume
  namespace: released
  uid: b5161e7d-d7ac-467d-b8c5-47d5d6a0309b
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
  checkpoint: ApmvtfwKBAAAAgDQ2pKrrjQAAAcHAgABKAAHBwEAAEmAAYk
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:30Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:30Z'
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
    runId: 3c2fdc12b30a17e2022f4b907987acc43b69aa49
  observedGeneration: 1
  progress: 2/4
  resultTaskId: b5161e7d-d7ac-8000-8000-000000000000
  rev: 4
  round: 0
  run: b5161e7dd7ac
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-05T10:28:30Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: b5161e7d-d7ac-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: b5161e7d-d7ac-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: b5161e7d-d7ac-8000-8000-140000000000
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
