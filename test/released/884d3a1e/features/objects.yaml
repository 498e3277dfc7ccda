# As they stood at 2027-01-08T16:48:20.664Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 1533ae55-9312-44e7-9df5-692ad2a8cd43
  creationTimestamp: '2027-01-08T16:47:33Z'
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
  uid: 648dae98-0bc8-46e5-b3c6-78207d26e9ac
  creationTimestamp: '2027-01-08T16:47:28Z'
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
  key: FgNsuYVvPDWXyYkFZegWbe5NZffbchcl86BQhgn31Fc=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 15d7c4f5-2f0f-4550-bf9c-c421530a9011
spec:
  connection: rabbit
  maxPriority: 9
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-08T16:48:09Z'
  queueName: amqp
  rateIn: 17/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: 975f6186-51b4-406c-a77b-af0a36d0bb2f
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: tasks are sent to queue amqp-full of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-full: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: bucket
  namespace: released
  uid: bc02b7e8-dd52-4a3b-9d72-0ac69952c834
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 1
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: bucket
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: tasks are sent to queue bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 7/m
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: 9588c67e-f3d3-4801-9c37-15af7581c652
spec:
  connection: bucket
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 1
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: bucket-unserved
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: tasks are sent to queue bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:47:50Z'
  queueName: bucket-unserved
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:34Z'
  generation: 1
  name: default
  namespace: released
  uid: 8485e289-e30d-40c3-9e69-f0a81c9a131b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:39Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: mail
  namespace: released
  uid: ed630c07-44b5-4985-a810-879ff634cff8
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
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: mail
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: tasks are sent to queue mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 19/m
  rateOut: 19/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: narrow
  namespace: released
  uid: beaa894d-7572-438d-b94d-09b5fbc6c80c
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: narrow
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: tasks are sent to queue narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-08T16:48:04Z'
  queueName: narrow
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:34Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 3ae9731e-25db-4038-ac87-4121ebd4c7d8
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:39Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: paused
  namespace: released
  uid: cae34db3-392d-4299-a8a8-b5f6fe652c4c
spec:
  connection: arpeggio
  paused: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: paused
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: no tasks are consumed from queue paused of connection arpeggio until spec.paused is false or absent; running tasks continue
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:48:00Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 91098fd6-3d65-48af-a5e1-b8c44e7991ed
spec:
  connection: rabbit
  queueType: quorum
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:06Z'
      message: tasks are sent to queue quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:06Z'
      message: 'cannot check whether RabbitMQ drops messages from queue quorum: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:06Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: e12c97d1-e4c6-4390-baa6-d77ab36c07ae
spec:
  canvases: {}
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: d8ad3a1e-6987-471f-b46c-41584ca7dee8
spec:
  connection: rabbit
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: tasks are sent to queue rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-limited: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: c8a72ac7-ec63-445c-b3cf-d1a5e08063ac
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 4
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: tasks are sent to queue rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-tasks: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:48:02Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-08T16:48:10Z'
  queueName: rabbit-tasks
  rateIn: 12/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rated
  namespace: released
  uid: d9ead775-5412-4fab-8ac4-64354aed2fb1
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 0
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: rated
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: tasks are sent to queue rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:48:06Z'
  queueName: rated
  rateIn: 8/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: acc2fd28-68a3-4f21-8210-d143cad6204f
spec:
  canvases: {}
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: redis-canvases
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: the operator runs each canvas that is sent to queue redis-canvases of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:01Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 0472fba0-d211-453f-98b1-87338b95fd4b
spec:
  connection: redis
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: redis-limited
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: tasks are sent to queue redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: f1a31007-e57f-4954-8192-1b4a5294139e
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 3
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: redis-tasks
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: tasks are sent to queue redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  oldestSince: '2027-01-08T16:48:09Z'
  queueName: redis-tasks
  rateIn: 10/m
  rateOut: 5/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: volume
  namespace: released
  uid: ec938978-75be-4096-b311-f5c4067323ee
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 2
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:47Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 48a14536-2b37-4baf-96a6-4f41b8756f51
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
      - db: 2
        id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
        prefix: ''
        server: 127.0.0.1:22007
    queueName: volume-unserved
  conditions:
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: tasks are sent to queue volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:47Z'
      message: 'the Redis at 127.0.0.1:22007 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:47:50Z'
  queueName: volume-unserved
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22007
      id: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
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
  creationTimestamp: '2027-01-08T16:48:00Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 3bf56517-cd9a-4d51-8376-e61c2d485ae1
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
    - lastTransitionTime: '2027-01-08T16:48:01Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:48:00Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: d7b495352991862c
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 0f57407d-05b0-4513-b9a1-241cbea8f69a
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
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 88e59b7f6bf8b873
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:34Z'
  generation: 1
  name: default
  namespace: released
  uid: 7304885f-479a-4dd2-8516-6d513c9f16cf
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
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:38Z'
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: mail
  namespace: released
  uid: 081e05f7-5c54-4975-870d-0c8e1d0c5375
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
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:45Z'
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
        release: a4826c914a232edc
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:34Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 007c552d-8849-4310-8412-9cac76cf25b9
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
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:38Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:38Z'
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: paused
  namespace: released
  uid: fb06a983-8fbd-4529-866e-564ce0ea2ce4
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
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:59Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 22661aaaa5039c87
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 3b28c449-6007-48e5-a780-b1ffc4908301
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
    - lastTransitionTime: '2027-01-08T16:48:09Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:59Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-08T16:48:09Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-08T16:47:59Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-08T16:48:01Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: 544a424498d0e19d
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: redis
  namespace: released
  uid: 344c038a-265c-45eb-b23f-88ad5c1b9838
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
    - lastTransitionTime: '2027-01-08T16:48:07Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-08T16:48:07Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:47:59Z'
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
      - 6.8s
    usual: 6.8s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: ffe444b91fcebdda
        sources: []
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
  creationTimestamp: '2027-01-08T16:47:45Z'
  generation: 1
  name: volume
  namespace: released
  uid: 64cc837d-209a-4f83-855e-6a85b8e0fe19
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
    - lastTransitionTime: '2027-01-08T16:47:46Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:47:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:47:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 6c176efb598d2281
        sources: []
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
  uid: 754b1de6-dc3e-4828-85d6-f11e9350014e
  generation: 2
  creationTimestamp: '2027-01-08T16:48:00Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.d7b495352991862c
    arpeggio.dev/connection-digest: f23a693d8ad15a206c4f9616958031bdf26f56adbbd4200024a35a9d8c1dfe6e
    arpeggio.dev/first-release: d7b495352991862c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: 3bf56517-cd9a-4d51-8376-e61c2d485ae1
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
        arpeggio.dev/connection-version: d934df57-cbb9-40c5-9174-e15103acc5ff/380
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
      lastUpdateTime: '2027-01-08T16:48:00Z'
      lastTransitionTime: '2027-01-08T16:48:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:48:01Z'
      lastTransitionTime: '2027-01-08T16:48:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-7fcbd7978b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: 7f4671a6-a6b3-4c9d-854a-a4b40f6da857
  generation: 2
  creationTimestamp: '2027-01-08T16:47:45Z'
  labels:
    app.kubernetes.io/instance: bucket
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: bucket
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.88e59b7f6bf8b873
    arpeggio.dev/connection-digest: 72bea896d04182fe6eb793812bd5b7c83ac8ea6d7d6a44e2109f8c938ef8e902
    arpeggio.dev/first-release: 88e59b7f6bf8b873
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: bucket
      uid: 0f57407d-05b0-4513-b9a1-241cbea8f69a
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
        arpeggio.dev/connection-version: 2f08962c-9d8a-484f-824b-6a036219d2b5/377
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
      lastUpdateTime: '2027-01-08T16:47:45Z'
      lastTransitionTime: '2027-01-08T16:47:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:47:46Z'
      lastTransitionTime: '2027-01-08T16:47:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-6db56bfd6c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 6bd7d17a-efd9-4165-bfb2-4f5cf22a0b56
  generation: 2
  creationTimestamp: '2027-01-08T16:47:38Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 7a7f07d20111d337f43fcafaa670421d8002bf256983756c377d50d83358954f
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 7304885f-479a-4dd2-8516-6d513c9f16cf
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
        arpeggio.dev/connection-version: fccb3887-85d4-4ff8-82f2-e4ae4d3962ce/368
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
      lastUpdateTime: '2027-01-08T16:47:38Z'
      lastTransitionTime: '2027-01-08T16:47:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:47:39Z'
      lastTransitionTime: '2027-01-08T16:47:38Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-76858647db" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: ba4494e0-d83c-4f5d-81cf-33296c9c0fdf
  generation: 1
  creationTimestamp: '2027-01-08T16:47:45Z'
  labels:
    app.kubernetes.io/instance: mail
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: mail
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.a4826c914a232edc
    arpeggio.dev/connection-digest: 7a7f07d20111d337f43fcafaa670421d8002bf256983756c377d50d83358954f
    arpeggio.dev/first-release: a4826c914a232edc
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: mail
      uid: 081e05f7-5c54-4975-870d-0c8e1d0c5375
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
        arpeggio.dev/connection-version: fccb3887-85d4-4ff8-82f2-e4ae4d3962ce/368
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
      lastUpdateTime: '2027-01-08T16:47:45Z'
      lastTransitionTime: '2027-01-08T16:47:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:47:45Z'
      lastTransitionTime: '2027-01-08T16:47:45Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-76ff4b8868" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 82a7bf21-891d-43ec-a378-0510a788cfe2
  generation: 2
  creationTimestamp: '2027-01-08T16:47:38Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 7a7f07d20111d337f43fcafaa670421d8002bf256983756c377d50d83358954f
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 007c552d-8849-4310-8412-9cac76cf25b9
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
        arpeggio.dev/connection-version: fccb3887-85d4-4ff8-82f2-e4ae4d3962ce/368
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
      lastUpdateTime: '2027-01-08T16:47:38Z'
      lastTransitionTime: '2027-01-08T16:47:38Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:47:39Z'
      lastTransitionTime: '2027-01-08T16:47:38Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-84d86c5476" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 27e554d2-84ea-49a2-bc03-b0766e2a740b
  generation: 1
  creationTimestamp: '2027-01-08T16:48:00Z'
  labels:
    app.kubernetes.io/instance: paused
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: paused
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.22661aaaa5039c87
    arpeggio.dev/connection-digest: 7a7f07d20111d337f43fcafaa670421d8002bf256983756c377d50d83358954f
    arpeggio.dev/first-release: 22661aaaa5039c87
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: paused
      uid: fb06a983-8fbd-4529-866e-564ce0ea2ce4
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
        arpeggio.dev/connection-version: fccb3887-85d4-4ff8-82f2-e4ae4d3962ce/368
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
      lastUpdateTime: '2027-01-08T16:48:00Z'
      lastTransitionTime: '2027-01-08T16:48:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:48:00Z'
      lastTransitionTime: '2027-01-08T16:48:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-dbfc4565f" has successfully progressed.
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
    arpeggio.dev/connection-digest: f23a693d8ad15a206c4f9616958031bdf26f56adbbd4200024a35a9d8c1dfe6e
    arpeggio.dev/first-release: 544a424498d0e19d
    arpeggio.dev/pods: 061533331a3ba7f1.a1c5f2fcba15d7b8
    arpeggio.dev/applied-for: 76baa3e4adf1efc4.06953fef76909454.544a424498d0e19d
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit
      uid: 3b28c449-6007-48e5-a780-b1ffc4908301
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
        arpeggio.dev/connection-version: d934df57-cbb9-40c5-9174-e15103acc5ff/380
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
              value: 1533ae55-9312-44e7-9df5-692ad2a8cd43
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
            name: rabbit-launcher-9cf315294c34a110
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
    arpeggio.dev/connection-digest: 21360369c9b2dd43f2172869b573e1685e9bc9cfa04f904bb0a03d0b05e93ef3
    arpeggio.dev/first-release: ffe444b91fcebdda
    arpeggio.dev/pods: f654f738726d4138.a1c5f2fcba15d7b8
    arpeggio.dev/applied-for: 76baa3e4adf1efc4.06953fef76909454.ffe444b91fcebdda
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis
      uid: 344c038a-265c-45eb-b23f-88ad5c1b9838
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
        arpeggio.dev/connection-version: 597de6a5-a010-48b7-b182-3a5b5a8c0d40/379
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
              value: 1533ae55-9312-44e7-9df5-692ad2a8cd43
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
            name: redis-launcher-9cf315294c34a110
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
  uid: 956db1cb-4c69-4952-98d5-6e398203dedb
  generation: 2
  creationTimestamp: '2027-01-08T16:47:46Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.6c176efb598d2281
    arpeggio.dev/connection-digest: 580c671144b60df9ae9d0aa673fd1ef0333083f26ec6ea3a890f80852e20cc58
    arpeggio.dev/first-release: 6c176efb598d2281
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 64cc837d-209a-4f83-855e-6a85b8e0fe19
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
        arpeggio.dev/connection-version: 8d8970ac-c7f7-4053-9f95-c46020e7638d/378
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
      lastUpdateTime: '2027-01-08T16:47:46Z'
      lastTransitionTime: '2027-01-08T16:47:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:47:46Z'
      lastTransitionTime: '2027-01-08T16:47:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-59b868c896" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:48:08Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: 6afa5672-5c10-417b-a4c4-d4c9a26d7974
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgGzp82xrzQAAAEBAQUAAQEBAABT0ziN
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:13Z'
      message: '0 of 1 tasks had succeeded when the run was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:13Z'
      message: Cancelled; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelled
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 4.5s
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:48:13Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 2
  progress: 1/1
  resultTaskId: 6afa5672-5c10-8000-8000-000000000000
  rev: 3
  round: 0
  run: 6afa56725c10
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:48:08Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: 6afa5672-5c10-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held 318d6f59-842e-4161-9988-d9f84d946d3b Running
  creationTimestamp: '2027-01-08T16:48:00Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 318d6f59-842e-4161-9988-d9f84d946d3b
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgD78syxrzQAAAMDAQAAAwMBAAC544yN
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:01Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:01Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 318d6f59-842e-8000-8000-000000000000
  rev: 2
  round: 0
  run: 318d6f59842e
  running: 1
  shape: gate → echo
  startedAt: '2027-01-08T16:48:01Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 318d6f59-842e-8000-8000-040000000000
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
  creationTimestamp: '2027-01-08T16:48:17Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 1561f53e-04ba-4eb9-a4e9-a15490435e0b
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAAAAAgCq7M2xrzQAAAAAAABHVywZ
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:17Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:17Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 1561f53e-04ba-8000-8000-000000000000
  rev: 0
  round: 0
  run: 1561f53e04ba
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:48:17Z'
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
  creationTimestamp: '2027-01-08T16:48:15Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: 0d798222-5af0-4867-b765-7d5cf2e8fe01
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgD7282xrzQAAAEBAQAAAQEBAAASdWpS
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:15Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:15Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 0d798222-5af0-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0d7982225af0
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:15Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: 0d798222-5af0-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:48:13Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 2ce22f0e-b600-4b2f-a6d7-96d58b99a610
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgDhy82xrzQAAAEBAQAAAQEBAAAC8nmz
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:13Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:13Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 2ce22f0e-b600-8000-8000-000000000000
  rev: 1
  round: 0
  run: 2ce22f0eb600
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:13Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 2ce22f0e-b600-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket 7151a2cf-16d9-414b-b8ed-189c04fdf921 Running
  creationTimestamp: '2027-01-08T16:47:48Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 7151a2cf-16d9-414b-b8ed-189c04fdf921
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
  checkpoint: Apn3nfYCBAAAAgDiicyxrzQAAAcHAgABKAAHBwEAALJZcx4
  conditions:
    - causes:
        - detail: WorkerPool bucket has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:47:48Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:47:48Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 7151a2cf-16d9-8000-8000-000000000000
  rev: 4
  round: 0
  run: 7151a2cf16d9
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-08T16:47:48Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 7151a2cf-16d9-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: 7151a2cf-16d9-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 7151a2cf-16d9-8000-8000-140000000000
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
    arpeggio.dev/celery-send-id: 90d8fc04840b.9ca1feb8c507
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
    arpeggio.dev/celery-task-queue: redis-canvases
  creationTimestamp: '2027-01-08T16:48:11Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: cd5935fa-5f4f-4872-94ac-405429578a9c
spec:
  celeryCanvas: sealed:zmbYpE3I6V8k7SFjk15PYlmiFHDGFX9JYsflXQGWrL3+FXJJKzoAL/JKCad2PDNu5yPlD6QagjVscSVJbBz38FUA/KfICEXmK9DbCUU3HzShqfcivyCUgU1qpKTAg87yn9CUjb53dhl0F5qEVr/YXSfdZb9fc233wXzk6D+dYSDMuwxCfoZ07XAHm+5GBR5bk/CHNp0ARgMTgN1of4OY6KaEgVRTyIsOvzS+8N3XuE+33bjhZJ0n867WdyffADblwG8TCbMX8NnsgKrDY80CrL4A7hVTp7pEeOXdt43a7TLubePcHfLxcZOiKV0aTEAEC8E7Gj+sbgndWDk/eirARfZnsOsY27o/0jS7m5JX+e6lQyAio8Z3uAnqwy8H3EiFgish6ko5MlHD3+dERjDYlpJDMLJGJv365RW8yHIH5jOKsNMJzqH2g0+BwyHAqxsdkjFo+3SgWHW61q+WliQOuw== zZG9asQwEIRfJUyVgAT2/SZqQ/IE1+WuWJ/WOWFLIiuJK4zePSiG9OlS7bfsMMywC8YonjJMryAxZpgFkwsWBq83cgEKnv3AkmA+fk8nShMUchsGZC0USD6b5qIw3VfGcsZjiPkh3eI9PJ1hshSuUHDel0zDzDAjzYkVYngnNxdhGDSCwuzCtBo2ehOJsq5fhUvTCVuXdAuRUNV/Dnf5i0dVSBx+PuFanxfbX4906PR23G/0jrtBP1O/04fhyJvr3nbU9aj1Gw==
  chain:
    - args:
        - (not shown)
      queue: redis-tasks
      task: add
    - args:
        - (not shown)
      queue: redis-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AqG1yKcGAQAAAgDzvc2xrzQAAAMDAQAAAwMBAAAMAKd8
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:11Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:11Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: cd5935fa-5f4f-8000-8000-000000000000
  rev: 1
  round: 0
  run: cd5935fa5f4f
  running: 1
  shape: add → add
  startedAt: '2027-01-08T16:48:11Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: cd5935fa-5f4f-8000-8000-040000000000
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
    arpeggio.dev/celery-send-id: 9f1b13584146.
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
    arpeggio.dev/celery-task-queue: rabbit-canvases
  creationTimestamp: '2027-01-08T16:48:13Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: 9b0967dc-9974-415a-8965-4ceb248ce7b5
spec:
  celeryCanvas: sealed:zmbYpKdAT2yeRr+V28+YvQslvd6o8iQXKrpjxwbcbQQJWgEtU/2bVsx0umAdklITUhh4C06zWWpWngOb6lVn2ExElNfa3FJ6byN00s8uZJmDbQoBm9W7Xnt0THx943ERRS11pc+2uX59coJZmN/EG8TgYde+iECmku4jgKuoRKM882mxai+UPV+aLOAJRthdkIVb/Z3zkH2HlrFQHVe9pVgQ3eyyYqRUFFBfjdln6UX45QRQzqzU4p04WleHqJgx25gY4/m2wxq0QpdavFStx5M2DCtZrLzgu6lVNkvWbQpy8Q9txRRrFsMDK1cLyCOyX4NnlHjJKHboHgAoSP+VkeA9J91hAm2yBOGt9M1Jl3cU/C2DESXFfh10tSLzxwnpiykO/1xYgYO8bZH6KjdjIoqQ3bsOSIm5PeTzcOv7o1wnNaHPUaIs1MY+oxKDtd+HiwWp5ZsFunc/7PMEbXD3y0c= zZG9asQwEIRfJUyVwArs+82pDckTpMtdsTrJOWFLIiuZK4zePSiG9OlS7bfsMMywC4YkgQt0T5CUCvSC0UcLjZcb+whCcME4ydAfv6d3ziMIpQ0NthYEls+muRDG+8pYzniMqTzkW7rHpzN0kdlVEHwIc2EzOeiBp+wIKb6xn2Zx0GgEwuTjuBo2ehVJsq5fs5ubTtgYX1RLkVHpX6e7/MWkErKLP7/wrdDJ9tcjHzq1HfYbtXOdUc/c79TBHN3murcdd1vU+g0=
  chain:
    - args:
        - (not shown)
      queue: rabbit-tasks
      task: add
    - args:
        - (not shown)
      queue: rabbit-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AryJscUHAQAAAgDNys2xrzQAAAMDAQAAAwMBAABjYzHA
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:13Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:13Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 9b0967dc-9974-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9b0967dc9974
  running: 1
  shape: add → add
  startedAt: '2027-01-08T16:48:13Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: 9b0967dc-9974-8000-8000-040000000000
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
    arpeggio.dev/ran: narrow-1 7a0c7d78-b009-4f5b-a38b-8a8ad7e513b5 Running
  creationTimestamp: '2027-01-08T16:48:03Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 7a0c7d78-b009-4f5b-a38b-8a8ad7e513b5
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgCH_MyxrzQAAAEBAQAAAQEBAABzdPp2
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:03Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:03Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 7a0c7d78-b009-8000-8000-000000000000
  rev: 3
  round: 0
  run: 7a0c7d78b009
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:03Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 7a0c7d78-b009-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 3c834613-4050-4f7c-ba50-4257822dce2b Running
  creationTimestamp: '2027-01-08T16:48:03Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: 3c834613-4050-4f7c-ba50-4257822dce2b
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgCy_cyxrzQAAAEBAQAAAQEBAADn-IgZ
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:03Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:03Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 3c834613-4050-8000-8000-000000000000
  rev: 1
  round: 0
  run: 3c8346134050
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:03Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: 3c834613-4050-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: paused 59aaa576-54dc-4f7b-a2a7-6ddbe470223c Running
  creationTimestamp: '2027-01-08T16:48:07Z'
  generation: 1
  name: paused
  namespace: released
  uid: 59aaa576-54dc-4f7b-a2a7-6ddbe470223c
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgCGn82xrzQAAAEBAQAAAQEBAADasVhk
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:07Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:07Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 59aaa576-54dc-8000-8000-000000000000
  rev: 1
  round: 0
  run: 59aaa57654dc
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:07Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 59aaa576-54dc-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:48:09Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: ce50ed3e-6179-4d0f-b436-79e7055a8b4f
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACAPiuzbGvNAAAAQEBAAABAQEAALTP8Ss
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:09Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:09Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: ce50ed3e-6179-8000-8000-000000000000
  rev: 1
  round: 0
  run: ce50ed3e6179
  running: 1
  shape: wait
  startedAt: '2027-01-08T16:48:09Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: ce50ed3e-6179-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held 9585a1e0-5650-484d-ae1f-5a6ad62c1563 Running
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: 9585a1e0-5650-484d-ae1f-5a6ad62c1563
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
  checkpoint: AsvTgoMBAQAAAgD78syxrzQAAAMDAQAAAwMBAABhW63b
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:01Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:01Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 9585a1e0-5650-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9585a1e05650
  running: 1
  shape: wait → add
  startedAt: '2027-01-08T16:48:01Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 9585a1e0-5650-8000-8000-040000000000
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
    arpeggio.dev/ran: rated-1 cff6457b-2c8d-4f91-892b-02ed77b48959 Succeeded
  creationTimestamp: '2027-01-08T16:48:02Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: cff6457b-2c8d-4f91-892b-02ed77b48959
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:03Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 653ms
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:48:03Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: cff6457b-2c8d-8000-8000-000000000000
  rev: 3
  round: 0
  run: cff6457b2c8d
  running: 0
  shape: add
  startedAt: '2027-01-08T16:48:02Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: cff6457b-2c8d-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 8319847e-ce18-4084-82fe-33e080422471 Running
  creationTimestamp: '2027-01-08T16:48:05Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: 8319847e-ce18-4084-82fe-33e080422471
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aom6lIoKAQAAAgD1jc2xrzQAAAEBAQAAAQEBAABrzLNY
  conditions:
    - causes:
        - detail: WorkerPool paused has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:48:05Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev paused -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:05Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 8319847e-ce18-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8319847ece18
  running: 1
  shape: gate
  startedAt: '2027-01-08T16:48:05Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: 8319847e-ce18-8000-8000-000000000000
  stuckPool: paused
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:48:08Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: 80b4b89c-6f32-40a6-8c78-a475eea16b96
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgDcpM2xrzQAAAEBAQAAAQEBAABMontk
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:08Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:08Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 80b4b89c-6f32-8000-8000-000000000000
  rev: 1
  round: 0
  run: 80b4b89c6f32
  running: 1
  shape: wait
  startedAt: '2027-01-08T16:48:08Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 80b4b89c-6f32-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held 1b0acb0e-10f9-40a6-a093-c90a0d7ed0b1 Running
  creationTimestamp: '2027-01-08T16:47:59Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: 1b0acb0e-10f9-40a6-a093-c90a0d7ed0b1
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
  checkpoint: AsS17o8DAQAAAgCD6cyxrzQAAAMDAQAAAwMBAACk8lKR
  conditions:
    - lastTransitionTime: '2027-01-08T16:48:00Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:48:00Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 1b0acb0e-10f9-8000-8000-000000000000
  rev: 1
  round: 0
  run: 1b0acb0e10f9
  running: 1
  shape: wait → add
  startedAt: '2027-01-08T16:48:00Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 1b0acb0e-10f9-8000-8000-040000000000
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
    arpeggio.dev/ran: volume e8e0aaad-1134-4005-bf25-6d96637ebffc Running
  creationTimestamp: '2027-01-08T16:47:48Z'
  generation: 1
  name: volume
  namespace: released
  uid: e8e0aaad-1134-4005-bf25-6d96637ebffc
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
  checkpoint: ApmvtfwKBAAAAgCSicyxrzQAAAcHAgABKAAHBwEAAJBcxd4
  conditions:
    - causes:
        - detail: WorkerPool volume has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:47:48Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:47:48Z'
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
    runId: 2e586abe11cbb05ad921a2adfe9fe7d458132b14
  observedGeneration: 1
  progress: 2/4
  resultTaskId: e8e0aaad-1134-8000-8000-000000000000
  rev: 4
  round: 0
  run: e8e0aaad1134
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-08T16:47:48Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: e8e0aaad-1134-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: e8e0aaad-1134-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: e8e0aaad-1134-8000-8000-140000000000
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
