# As they stood at 2027-01-10T00:42:52.793Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 303ae690-1603-49de-816c-25dd4350c422
  creationTimestamp: '2027-01-10T00:40:34Z'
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
  uid: 165b6b8b-e824-4fb3-8e50-b27cd1eb1aea
  creationTimestamp: '2027-01-10T00:40:21Z'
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
  key: WKtdeEON/8ivkfLoXs0ErGWKYOjmmT4qdlZAskjHDUY=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:24Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 6855536c-66e2-4b62-8498-8cc787018212
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: ahead
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:24Z'
      message: tasks are sent to queue ahead of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:24Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: ahead
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 1
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:40:47Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 31f424e2-8fd3-487c-85fc-d1a777dfe378
spec:
  connection: rabbit
  etaWaitsIn: Redis
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: ''
    virtualHost: 961a42a466ec2235
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:55Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:55Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:40:55Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp
  rateIn: 0/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:48Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: 11bffcce-e123-477e-967f-4a7116d7f7de
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: rabbit
  queueArguments:
    x-max-length: 1000
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: ''
    virtualHost: 961a42a466ec2235
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: the operator runs each canvas that is sent to queue amqp-workflows of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-workflows: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-workflows
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:41:39Z'
  generation: 1
  name: beats
  namespace: released
  uid: 230c48c7-0664-4076-9510-4ce75e709ab2
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 4
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: ''
    virtualHost: 961a42a466ec2235
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:40Z'
      message: tasks are sent to queue beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:40Z'
      message: 'cannot check whether RabbitMQ drops messages from queue beats: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:40Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:41:46Z'
  queueName: beats
  rateIn: 8/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:34Z'
  generation: 1
  name: default
  namespace: released
  uid: ec67d509-2585-45e7-8561-1ba76afc3c7b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 14/m
  rateOut: 13/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:47Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 0fcf4cd8-6b00-4093-854e-a2e8963aa54b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: delayed
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: delayed
  rateIn: 2/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 2
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:40:49Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 2b8bd5fc-b2f7-4a05-a1a5-e7c2095d4d17
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: gpu
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 1
  diagnoses:
    - cause: TaskOverdue
      count: 1
      percentOfPool: 25
      percentOfQueue: 100
      queue: gpu
      runMs: 24339
      since: '2027-01-10T00:41:38Z'
      task: gate
      taskIds:
        - 5220b76c-afdf-8000-8000-080000000000
      total: 4
      usualMs: 91
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: gpu
  rateIn: 6/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:47Z'
  generation: 1
  name: later
  namespace: released
  uid: 02819d0e-770b-41da-8a7e-abce97ddf8ba
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:41:18Z'
  queueName: later
  rateIn: 17/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 18
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:40:34Z'
  generation: 1
  name: nobody
  namespace: released
  uid: ad244ae0-bffe-41cd-8aa1-8ea479d108c2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:41:21Z'
  queueName: nobody
  rateIn: 2/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:39Z'
  generation: 1
  name: python
  namespace: released
  uid: 8f8b06b4-7efd-40af-8b37-a90ba5a661e5
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: python
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:39Z'
      message: tasks are sent to queue python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:39Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 8/m
  rateOut: 8/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:48Z'
  generation: 1
  name: volume
  namespace: released
  uid: 6d392c9d-be17-4713-aebc-0f7bee80b127
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 2
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: volume
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:55Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:40:48Z'
  generation: 1
  name: workflows
  namespace: released
  uid: e1511206-6cbd-46ce-9d07-d52bd6fbe752
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
      - db: 0
        id: ec7c077301c6bb2b6658488738291744974c5df3
        prefix: ''
        server: 127.0.0.1:19551
    queueName: workflows
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: the operator runs each canvas that is sent to queue workflows of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:55Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: 'the Redis at 127.0.0.1:19551 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: workflows
  redisServers:
    - address: 127.0.0.1:19551
      id: ec7c077301c6bb2b6658488738291744974c5df3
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
  creationTimestamp: '2027-01-10T00:41:24Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 2b88377b-92ed-46e0-9e6d-0ba7a3e0cfc7
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 0
    scaleDownDelay: 60s
    startAhead: 2h
    tasksPerSlot: 1
  concurrency: 1
  drainTimeout: 1h
  image: none
  nodeSelector:
    disk: none
  queues:
    - ahead
  runtime: TypeScript
status:
  ahead:
    guesses:
      - expectedAt: '2027-01-10T01:41:26Z'
        id: ahead/0
        pods: 1
        since: '2027-01-10T00:41:26Z'
        source: Timer
        work: step add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:27Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Stuck
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:26Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:27Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-10T00:41:24Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:41:27Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    message: 1 pod was started in advance for step add of Workflow ahead
    reason: StartAhead
    replicas: 1
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: f3941481eb713eae
        sources: []
    image: none
    release: f3941481eb713eae
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=ahead
  slots:
    busy: 0
    free: 0
  template:
    hash: f3941481eb713eae
    state: Unverified
  why: Unschedulable
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:48Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 0d347191-2da6-4842-b977-f173ef65a98b
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - amqp
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:53Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:48Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 413c091d3cf1e576
        sources: []
    image: none
    release: 413c091d3cf1e576
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=amqp
  slots:
    busy: 0
    free: 0
  template:
    hash: 413c091d3cf1e576
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:34Z'
  generation: 1
  name: default
  namespace: released
  uid: 4f4bc782-412f-44f2-975e-ffeebb87db36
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
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:48Z'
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
  creationTimestamp: '2027-01-10T00:40:49Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 7cf4d7b3-9858-4b5c-9083-268d5ebc08d3
spec:
  accelerator:
    count: 1
    resource: nvidia.com/gpu
  concurrency: 4
  drainTimeout: 1h
  image: registry.example/tasks:1
  queues:
    - gpu
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:49Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:49Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:40:49Z'
      message: a worker has reported no check of its GPUs
      observedGeneration: 1
      reason: Unverified
      status: Unknown
      type: GpusUsable
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-10T00:40:49Z'
    unknownSeconds: 0
    until: '2027-01-10T00:40:49Z'
  earlierDecisions:
    - at: '2027-01-10T00:40:49Z'
      reason: Fixed
      replicas: 0
  gpuUse:
    sampledSeconds: 0
    since: '2027-01-10T00:40:49Z'
    unknownBecause: NoReading
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-10T00:40:51Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/tasks:1
        release: e6069ea3c95c084d
        sources: []
    image: registry.example/tasks:1
    release: e6069ea3c95c084d
    workingSince: '2027-01-10T00:41:27Z'
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  slots:
    busy: 1
    free: 3
  template:
    hash: e6069ea3c95c084d
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:47Z'
  generation: 1
  name: later
  namespace: released
  uid: a2072769-5bd3-4db8-af4a-d3e33df62ec9
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - later
    - delayed
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:48Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: d780a74aeeb5160b
        sources: []
    image: none
    release: d780a74aeeb5160b
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=later
  slots:
    busy: 0
    free: 0
  template:
    hash: d780a74aeeb5160b
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:34Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d452cd09-acc2-40aa-a762-60a2b9e829fe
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
    - lastTransitionTime: '2027-01-10T00:40:51Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:48Z'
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
  creationTimestamp: '2027-01-10T00:41:39Z'
  generation: 2
  name: python
  namespace: released
  uid: d4146b5b-4993-439a-a78b-8a9bc3f8c23e
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: registry.example/shop:1
  queues:
    - python
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:40Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-10T00:41:50Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:41:39Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2027-01-10T00:41:54Z'
    inputs:
      currentReplicas: 1
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 2
  podStart:
    latest:
      - 8.6s
    usual: 8.6s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: 671a398660c2de45
        sources: []
    image: registry.example/shop:1
    release: 671a398660c2de45
    workingSince: '2027-01-10T00:41:51Z'
  replicas: 0
  rolledOutGeneration: 2
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: 671a398660c2de45
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:39Z'
  generation: 1
  name: timed
  namespace: released
  uid: 5d0d03c5-a5d9-4a14-855e-05cc12da54f1
spec:
  celery:
    app: periodic
    beat: {}
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: registry.example/shop:1
  queues:
    - beats
  replicas: 0
  runtime: Celery
status:
  beat:
    entries:
      - missed: 0
        name: daily
        nextRunAt: '2027-01-11T00:41:44Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2027-01-10T00:41:50Z'
        lastQueue: beats
        lastRunAt: '2027-01-10T00:41:51Z'
        lastTaskId: 85c89374-7fc7-4f03-b168-27e9b8bf711e
        missed: 19
        name: often
        nextRunAt: '2027-01-10T00:41:51Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:39Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:39Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:39Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:41:43Z'
      message: no pod is running Celery beat yet; entries that are due will be sent once it has started
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:41:39Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: dea870abf5bc4af0
        sources: []
    image: registry.example/shop:1
    release: dea870abf5bc4af0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=timed
  slots:
    busy: 0
    free: 0
  template:
    hash: dea870abf5bc4af0
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:48Z'
  generation: 1
  name: volume
  namespace: released
  uid: 1e61ccbf-ab28-4798-a999-f5e69b91342e
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - volume
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:52Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:48Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:48Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 91eaaead27754d49
        sources: []
    image: none
    release: 91eaaead27754d49
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=volume
  slots:
    busy: 0
    free: 0
  template:
    hash: 91eaaead27754d49
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ahead
  namespace: released
  uid: a963314f-b9a4-44b0-85d8-1c82fe109327
  generation: 2
  creationTimestamp: '2027-01-10T00:41:25Z'
  labels:
    app.kubernetes.io/instance: ahead
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: ahead
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.f3941481eb713eae
    arpeggio.dev/connection-digest: fc6943e6de03309fa8c43da2b2103118f5b7c63685368e92815078a0232cc925
    arpeggio.dev/first-release: f3941481eb713eae
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: ahead
      uid: 2b88377b-92ed-46e0-9e6d-0ba7a3e0cfc7
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: ahead
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: ahead
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: ahead
      annotations:
        arpeggio.dev/connection-version: 68ada7b5-a03a-431d-9dae-dff6a827241c/391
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
              value: ahead
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: ahead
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
      nodeSelector:
        disk: none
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
  unavailableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:25Z'
      lastTransitionTime: '2027-01-10T00:41:25Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-64d857967c" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2027-01-10T00:41:27Z'
      lastTransitionTime: '2027-01-10T00:41:27Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: f545bc75-b860-441a-abfc-ac4053021f09
  generation: 2
  creationTimestamp: '2027-01-10T00:40:49Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.413c091d3cf1e576
    arpeggio.dev/connection-digest: d04b39d41b9b93e168d3fb0961750e6c8ed771c8c245d3b01a49d55081967fa1
    arpeggio.dev/first-release: 413c091d3cf1e576
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: 0d347191-2da6-4842-b977-f173ef65a98b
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
        arpeggio.dev/connection-version: 0af60b7b-fd0a-4b63-a86c-bd70ab08bca6/406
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
              value: amqp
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
      lastUpdateTime: '2027-01-10T00:40:49Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:53Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-94678d54b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 4c645f99-a110-4f6e-a419-c213b03a8b12
  generation: 2
  creationTimestamp: '2027-01-10T00:40:48Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: fc6943e6de03309fa8c43da2b2103118f5b7c63685368e92815078a0232cc925
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 4f4bc782-412f-44f2-975e-ffeebb87db36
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
        arpeggio.dev/connection-version: 68ada7b5-a03a-431d-9dae-dff6a827241c/391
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
      lastUpdateTime: '2027-01-10T00:40:49Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:51Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-858dd545bf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 1a3df76b-c4a5-4ac8-b0ee-03eaedeed375
  generation: 2
  creationTimestamp: '2027-01-10T00:40:50Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f06bf7c5b9678b3f.e6069ea3c95c084d
    arpeggio.dev/connection-digest: fc6943e6de03309fa8c43da2b2103118f5b7c63685368e92815078a0232cc925
    arpeggio.dev/first-release: e6069ea3c95c084d
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 7cf4d7b3-9858-4b5c-9083-268d5ebc08d3
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: gpu
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: gpu
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: gpu
      annotations:
        arpeggio.dev/connection-version: 68ada7b5-a03a-431d-9dae-dff6a827241c/391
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
          image: registry.example/tasks:1
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: gpu
            - name: ARPEGGIO_CONCURRENCY
              value: '4'
            - name: ARPEGGIO_POOL
              value: gpu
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
            - name: ARPEGGIO_GPUS
              value: '{"count":1,"isRequired":false}'
          resources:
            limits:
              nvidia.com/gpu: '1'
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
        - key: nvidia.com/gpu
          operator: Exists
        - key: node.kubernetes.io/unreachable
          operator: Exists
          effect: NoExecute
          tolerationSeconds: 60
      enableServiceLinks: false
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxUnavailable: 1
      maxSurge: 0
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
      lastUpdateTime: '2027-01-10T00:40:50Z'
      lastTransitionTime: '2027-01-10T00:40:50Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:02Z'
      lastTransitionTime: '2027-01-10T00:40:50Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-69bfd45c7b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 5e312d58-f5d8-44ab-a516-912ecd81f414
  generation: 2
  creationTimestamp: '2027-01-10T00:40:49Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.d780a74aeeb5160b
    arpeggio.dev/connection-digest: fc6943e6de03309fa8c43da2b2103118f5b7c63685368e92815078a0232cc925
    arpeggio.dev/first-release: d780a74aeeb5160b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: a2072769-5bd3-4db8-af4a-d3e33df62ec9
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
        arpeggio.dev/connection-version: 68ada7b5-a03a-431d-9dae-dff6a827241c/391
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
              value: later,delayed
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
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:49Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:52Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-75df499467" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 396fc7ad-5bcf-46f3-a145-d0e544c117cd
  generation: 2
  creationTimestamp: '2027-01-10T00:40:49Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: fc6943e6de03309fa8c43da2b2103118f5b7c63685368e92815078a0232cc925
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: d452cd09-acc2-40aa-a762-60a2b9e829fe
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
        arpeggio.dev/connection-version: 68ada7b5-a03a-431d-9dae-dff6a827241c/391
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
      lastUpdateTime: '2027-01-10T00:40:49Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:52Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-78c6f655" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: f503a261-6b7f-4ec3-a0c9-b4fcb190d41c
  generation: 2
  creationTimestamp: '2027-01-10T00:40:49Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.91eaaead27754d49
    arpeggio.dev/connection-digest: c239e593f0a3c2ed6a499413f186faf3a17f65f5a0bfe5a4f43fa5cf79dd519a
    arpeggio.dev/first-release: 91eaaead27754d49
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 1e61ccbf-ab28-4798-a999-f5e69b91342e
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
        arpeggio.dev/connection-version: 6de20365-93b5-4fe1-a410-9bee767d4826/404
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
              value: volume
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
      lastUpdateTime: '2027-01-10T00:40:50Z'
      lastTransitionTime: '2027-01-10T00:40:50Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:53Z'
      lastTransitionTime: '2027-01-10T00:40:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-75ccb4d47d" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-10T00:41:11Z'
  generation: 2
  name: train
  namespace: released
  uid: bf1a513a-d900-4bcf-81b9-47dca5c837f3
spec:
  chain:
    - args:
        - $parameter: rows
        - $parameter: model
        - changed
      task: echo
  parameters:
    - name: rows
      type: integer
    - default: small
      name: model
      type: string
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: the template is valid, and Workflows can be created from it
      observedGeneration: 2
      reason: Valid
      status: 'True'
      type: Ready
  observedGeneration: 2
  parameters: rows [model]
---
apiVersion: arpeggio.dev/v1alpha1
kind: CronWorkflow
metadata:
  creationTimestamp: '2027-01-10T00:42:04Z'
  generation: 2
  name: often
  namespace: released
  uid: cc22bde4-e912-415d-abb0-42ce1efe3666
spec:
  backfill:
    from: '2027-01-09T23:42:00Z'
    maxRunning: 1
    to: '2027-01-09T23:42:20Z'
  every: 10s
  history:
    succeeded: 100
  missed: All
  overlap: Wait
  workflow:
    args:
      - $schedule: previousTime
      - $schedule: time
    queue: later
    task: echo
status:
  active:
    - backfill: 1
      time: '2027-01-09T23:42:00Z'
      uid: 6f89e751-7345-4417-8bca-32214d32410f
      workflow: often-20270109-234200-y0kxcc-b1
    - time: '2027-01-10T00:42:10Z'
      uid: 31bb8bf3-6cb0-4f0d-a188-26155cb21f0b
      workflow: often-20270110-004210-y0kxcc
  backfill:
    cursor: '2027-01-09T23:42:00Z'
    failed: 0
    from: '2027-01-09T23:42:00Z'
    generation: 1
    started: 1
    state: Running
    through: '2027-01-09T23:42:20Z'
    to: '2027-01-09T23:42:20Z'
  behind:
    skipped: 0
    workflow: often-20270110-004210-y0kxcc
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:05Z'
      message: the run scheduled for 2027-01-10T00:42:20Z is waiting for often-20270110-004210-y0kxcc to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2027-01-10T00:42:10Z'
  lastRun:
    lastSuccessTime: '2027-01-10T00:42:00Z'
    previousTime: '2027-01-10T00:42:00Z'
    time: '2027-01-10T00:42:10Z'
    workflow: often-20270110-004210-y0kxcc
  nextRun: '2027-01-10T00:42:50Z'
  observedGeneration: 2
  running: 2
  schedule: every 10s
  skipped: 0
  started: 1
  state: Waiting
  timing:
    every: 10s
  waiting:
    reason: Overlap
    time: '2027-01-10T00:42:20Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead 07244246-98de-4575-a2f8-ea516ccb910e Running
  creationTimestamp: '2027-01-10T00:41:24Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 07244246-98de-4575-a2f8-ea516ccb910e
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgD39KvorzQAAAEBAQAAAQEBAABiElvm
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:25Z'
      message: 0 of 1 tasks done; no task is due before 2027-01-10T01:41:26Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:25Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  nextDueAt: '2027-01-10T01:41:26Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 07244246-98de-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0724424698de
  running: 0
  shape: add
  startedAt: '2027-01-10T00:41:24Z'
  state: Running
  step: add
  steps:
    - dueAt: '2027-01-10T01:41:26Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: 07244246-98de-8000-8000-000000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched a0d98cd9-b487-402f-87ca-0afd52e29296 Running
  creationTimestamp: '2027-01-10T00:41:35Z'
  generation: 1
  name: batched
  namespace: released
  uid: a0d98cd9-b487-402f-87ca-0afd52e29296
spec:
  map:
    batch: 1
    maxParallel: 1
    over:
      - 1
      - 2
      - 3
    queue: later
    task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aqig_PUJAQAAAgDVx6zorzQAAQACAwEFBQEAAAUFAQAARAz4_w
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:35Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:35Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/3
  resultTaskId: a0d98cd9-b487-8000-8000-000000000000
  rev: 1
  round: 0
  run: a0d98cd9b487
  running: 1
  shape: '[echo]'
  startedAt: '2027-01-10T00:41:35Z'
  state: Running
  step: echo
  steps:
    - heldBack: 2
      id: 0
      member: 0
      path: spec
      progress: 0/3
      queue: later
      state: Running
      task: echo
  stuckPool: later
  tasks:
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-running 65dfd961-d311-4485-8064-b5b607547a6c Running
  creationTimestamp: '2027-01-10T00:41:30Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: 65dfd961-d311-4485-8064-b5b607547a6c
spec:
  chain:
    - args:
        - cached
      cache:
        ttl: 12h
        version: '3'
      task: gate
    - args:
        - equal
      cache:
        ttl: 12h
        version: '3'
      immutable: true
      queue: later
      task: gate
status:
  blockedBy: PoolScaledToZero
  cached: 1
  checkpoint: AuWcg9MMAgAAAgDoo6zorzQAAAMDAQACBwADAwEAAC1clIA
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:30Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:30Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 65dfd961-d311-8000-8000-000000000000
  rev: 2
  round: 0
  run: 65dfd961d311
  running: 1
  shape: gate → gate
  startedAt: '2027-01-10T00:41:30Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: 65dfd961-d311-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 65dfd961-d311-8000-8000-080000000000
  stuckPool: later
  tasks:
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting 1f75d64f-c8db-4973-a441-fc8373500723 Running
  creationTimestamp: '2027-01-10T00:41:33Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: 1f75d64f-c8db-4973-a441-fc8373500723
spec:
  args:
    - equal
  cache:
    ttl: 12h
    version: '3'
  immutable: true
  queue: later
  task: gate
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aujd5_IEAAAAAgDbt6zorzQAAAEBAQAAAQEBAAAeARzW
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:33Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate is waiting for the result of an identical call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:33Z'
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
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 1f75d64f-c8db-8000-8000-000000000000
  rev: 0
  round: 0
  run: 1f75d64fc8db
  running: 0
  shape: gate
  startedAt: '2027-01-10T00:41:33Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: later
      state: Held
      task: gate
      waitsFor: cache-running
  stuckPool: later
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: b9971f57c180.b9971f57c180
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
    arpeggio.dev/celery-task-queue: workflows
    arpeggio.dev/objectless-run: arpeggio/c0c96e54-840e-8a7e-876c-11969ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 c1c0ae20-849a-4608-8eb9-135e04f9a4e4 Failed
  creationTimestamp: '2027-01-10T00:41:21Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: c1c0ae20-849a-4608-8eb9-135e04f9a4e4
spec:
  celeryCanvas: sealed:7X6SI5g+itnJBzuiNfVj19TItmBRj9uKM/z8vsjdYjVKVIwhnJbqOOgGY/TSic8u+1dIvwKCAOF7oFITd6kc/cM6leZfioD7JYl5AAUvoQypd03AKzlONmfP/wXdAxs2xjCo74qAlsdmExA4JBnKdZNf5QQVY9dYPDJ1sPg0FDSF5WBw3pXVTJDVafxH09Wpf5GIywTfuTa69Vs4ro1CP3O7wJSBCFGH0IFEAROoe3bBu3PI59dmw8ACxVv4d63FUh8e7gmDRYvjGWv7MOTqoCofyJlk6b276fnE+8TAHZs9IZuhZjw2u3YdaOrO3JU9q4BJHyhA3I/fZxgEdgdx/XueIwum8680NZyhYOAt+TKomznie2Z76D6YJPIjjmr2B/r6DjGPXU/YZ2vqAAWOrFJT73O9Pe9+DLhyfDWpRo+vIJ86s9wu+dtPatYj+pnhm4BNVZI+mKGtX9yHcU7LBj2FOw/mOHbiYPEbdfgNfUotzC4bAEuVdw== xZG9bsMwDIRfpbipBWjAzm+rtWifIFuSgbaoRrAsobKEDIbevVANdOvQqRM/4o7EEVxgQpw4QXWEGEKCWjBar6HwemPrQZhk6iXOUOcf6cTzCEKqRYG1BoHjR/VcCeN9ZSwXPPqQHuZbuPunC1SKWQoIdppy4t4JlGE3CyH4d7YuR4FCJRCc9eO6sNJbjCGu7WeWXH1aDGeXUOiXYMYOo5P/zXb9y3whzOK/n2DrOS+6G458aJut2W+anbR988zdrjn0R9kMe9327RalfAE=
  chain:
    - args:
        - (not shown)
      queue: default
      task: add
    - args:
        - (not shown)
      queue: default
      task: fickle
  ttlAfterFinished: 1h
status:
  checkpoint: ArnTtuoKAwAAAgD4t6vorzQAAAMDAwABAyQAAwMBAAB9W1Nt
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:20Z'
      message: 'task fickle (step 2) failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:20Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 2
  duration: 3.4s
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: c0c96e54-840e-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-10T00:41:20Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 2/2
  resultTaskId: c0c96e54-840e-8000-8000-000000000000
  rev: 3
  round: 0
  run: c0c96e54840e
  runUid: c0c96e54-840e-8a7e-876c-11969ca716a8
  running: 0
  shape: add → fickle
  startedAt: '2027-01-10T00:41:17Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: c0c96e54-840e-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: c0c96e54-840e-8000-8000-080000000000
      worker: worker@pod-of-default
  tasks:
    - add
    - fickle
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: depending 3a35c8ce-59bc-4c62-ad2b-67ce5dd08b2b Running
  creationTimestamp: '2027-01-10T00:41:24Z'
  generation: 1
  name: depending
  namespace: released
  uid: 3a35c8ce-59bc-4c62-ad2b-67ce5dd08b2b
spec:
  group:
    - args:
        - 1
      name: a
      task: add
    - args:
        - parent
      name: b
      queue: later
      task: gate
    - dependsOn:
        - a
        - b
      task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ap7PsscDAgAAAgCN86vorzQAAAQEAQACAQAEBAEAAFBQSE8
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:24Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:24Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 3a35c8ce-59bc-8000-8000-000000000000
  rev: 2
  round: 0
  run: 3a35c8ce59bc
  running: 1
  shape: '[a, b, echo]'
  startedAt: '2027-01-10T00:41:24Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: 3a35c8ce-59bc-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: 3a35c8ce-59bc-8000-8000-080000000000
    - id: 3
      path: spec.group[2]
      state: Waiting
      task: echo
  stuckPool: later
  tasks:
    - add
    - gate
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: giving-up 0321a8aa-00e4-4299-a04a-10782fb4ebc1 Running
  creationTimestamp: '2027-01-10T00:41:33Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 0321a8aa-00e4-4299-a04a-10782fb4ebc1
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aszzp5kFAgAAAgDYvKzorzQAAAMDAQACBAADAwEAAFr1MuE
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:34Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:34Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 1
  failures:
    - message: told to
      path: spec.group[0]
      queue: default
      step: 1
      task: fail
      taskId: 0321a8aa-00e4-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 0321a8aa-00e4-8000-8000-000000000000
  rev: 2
  round: 0
  run: 0321a8aa00e4
  running: 1
  shape: '[fail]'
  startedAt: '2027-01-10T00:41:34Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 0321a8aa-00e4-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 0321a8aa-00e4-8000-8000-080000000000
  stuckPool: later
  tasks:
    - fail
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling 61f45a36-f952-4051-8082-5cce3d868f26 Running
  creationTimestamp: '2027-01-10T00:41:35Z'
  generation: 1
  name: handling
  namespace: released
  uid: 61f45a36-f952-4051-8082-5cce3d868f26
spec:
  args:
    - 1
  link:
    - chain:
        - args:
            - 1
          task: add
        - args:
            - handler
          queue: later
          task: gate
  task: add
status:
  blockedBy: PoolScaledToZero
  checkpoint: Apvzq8YHAwAAAgCBzazorzQAAAQEAgABBQAEBAEAAMfVmC8
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:36Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:36Z'
      message: Finalizing; see the condition Succeeded
      observedGeneration: 1
      reason: Finalizing
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers:
    - kind: Link
      path: spec.link[0].chain[0]
      state: Succeeded
      task: add
      taskId: 61f45a36-f952-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 61f45a36-f952-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 61f45a36-f952-8000-8000-000000000000
  rev: 3
  round: 0
  run: 61f45a36f952
  running: 0
  shape: add → add → gate
  startedAt: '2027-01-10T00:41:36Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 61f45a36-f952-8000-8000-000000000000
      worker: worker@pod-of-default
  stuckPool: later
  tasks:
    - add
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: nested e5bfaeab-cca2-4d28-9e87-f5ff4697a4f5 Running
  creationTimestamp: '2027-01-10T00:41:27Z'
  generation: 1
  name: nested
  namespace: released
  uid: e5bfaeab-cca2-4d28-9e87-f5ff4697a4f5
spec:
  map:
    each:
      map:
        each:
          chain:
            - task: gate
            - queue: later
              task: echo
    over:
      - - nested-1
        - nested-2
      - - nested-3
status:
  blockedBy: PoolScaledToZero
  checkpoint: A8ztz6YLAgAAAgCviqzorzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAGb0fsA
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:27Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:27Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 3
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 3/6
  resultTaskId: e5bfaeab-cca2-8000-8000-000000000000
  rev: 2
  round: 0
  run: e5bfaeabcca2
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-10T00:41:27Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      progress: 0/2
      queue: later
      state: Running
    - id: 1
      path: spec.map.each
      progress: 0/3
      state: Running
  stuckPool: later
  tasks:
    - gate
    - echo
  total: 6
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: nested-lost 65d433be-800e-4766-9206-21e8e23347b4 Running
  creationTimestamp: '2027-01-10T00:41:30Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: 65d433be-800e-4766-9206-21e8e23347b4
spec:
  map:
    each:
      map:
        each:
          chain:
            - task: gate
            - immutable: true
              queue: later
              task: echo
    over:
      - - nested-lost-1
        - nested-lost-2
      - - nested-lost-3
status:
  blockedBy: PoolScaledToZero
  checkpoint: A8uAx78PBAAAAgCFoazorzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAJrwqj8
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:30Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:30Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 3
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 65d433be-800e-8000-8000-000000000000
  rev: 4
  round: 0
  run: 65d433be800e
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-10T00:41:30Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      progress: 0/2
      queue: later
      state: Running
    - id: 1
      path: spec.map.each
      progress: 0/3
      state: Running
  stuckPool: later
  tasks:
    - gate
    - echo
  total: 6
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/backfill: '1'
    arpeggio.dev/ran: often-20270109-234200-y0kxcc-b1 6f89e751-7345-4417-8bca-32214d32410f Running
    arpeggio.dev/scheduled-for: '2027-01-09T23:42:00Z'
  creationTimestamp: '2027-01-10T00:42:05Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270109-234200-y0kxcc-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: cc22bde4-e912-415d-abb0-42ce1efe3666
  uid: 6f89e751-7345-4417-8bca-32214d32410f
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgDEs67orzQAAAEBAQAAAQEBAADnWicg
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:42:05Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:05Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 6f89e751-7345-8000-8000-000000000000
  rev: 1
  round: 0
  run: 6f89e7517345
  running: 1
  shape: echo
  startedAt: '2027-01-10T00:42:05Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 6f89e751-7345-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20270110-004210-y0kxcc 31bb8bf3-6cb0-4f0d-a188-26155cb21f0b Running
    arpeggio.dev/scheduled-for: '2027-01-10T00:42:10Z'
  creationTimestamp: '2027-01-10T00:42:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270110-004210-y0kxcc
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: cc22bde4-e912-415d-abb0-42ce1efe3666
  uid: 31bb8bf3-6cb0-4f0d-a188-26155cb21f0b
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgDT1q7orzQAAAEBAQAAAQEBAAAQEhLH
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:42:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:10Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 31bb8bf3-6cb0-8000-8000-000000000000
  rev: 1
  round: 0
  run: 31bb8bf36cb0
  running: 1
  shape: echo
  startedAt: '2027-01-10T00:42:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 31bb8bf3-6cb0-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced b6d748bf-8d66-49b1-9af7-7b0ec1847f6a Running
  creationTimestamp: '2027-01-10T00:41:43Z'
  generation: 1
  name: replaced
  namespace: released
  uid: b6d748bf-8d66-49b1-9af7-7b0ec1847f6a
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgDrhK3orzQAAAEBAQAAAQEBAAA1sxuO
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:43Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b6d748bf-8d66-8000-8000-000000040000
  rev: 2
  round: 0
  run: b6d748bf8d66
  running: 1
  shape: hand over
  startedAt: '2027-01-10T00:41:43Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: b6d748bf-8d66-8000-8000-000000000000
      worker: python-786c87bccf-57f8v
  tasks:
    - hand over
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled ad295797-1d2e-4f82-bbbc-9254bffaa76e Succeeded
  creationTimestamp: '2027-01-10T00:41:24Z'
  generation: 1
  name: settled
  namespace: released
  uid: ad295797-1d2e-4f82-bbbc-9254bffaa76e
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:28Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 2.454
      running: 1.444
    settled: true
    slotSeconds:
      idle: 9.816
      running: 1.444
    steps:
      - gpuSeconds:
          idle: 2.454
          running: 1.444
        slotSeconds:
          idle: 9.816
          running: 1.444
        step: 0
        task: slow
  done: 1
  duration: 3.5s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:41:28Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 0
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: ad295797-1d2e-8000-8000-000000000000
  rev: 4
  round: 0
  run: ad2957971d2e
  running: 0
  shape: slow
  startedAt: '2027-01-10T00:41:24Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: ad295797-1d2e-8000-8000-000000000000
      worker: worker@gpu-69bfd45c7b-5gdqp
  tasks:
    - slow
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending 5220b76c-afdf-4d06-a8bc-9b7c78d76189 Running
  creationTimestamp: '2027-01-10T00:41:36Z'
  generation: 1
  name: spending
  namespace: released
  uid: 5220b76c-afdf-4d06-a8bc-9b7c78d76189
spec:
  chain:
    - args:
        - 1200
      queue: gpu
      task: slow
    - args:
        - spending
      queue: gpu
      task: gate
status:
  checkpoint: Aoi6wM0LBQAAAgC80qzorzQAAAMDAQACAQADAwEAAOqEeCE
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:36Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:36Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.045
      running: 60.854
    settled: false
    slotSeconds:
      idle: 0.18
      running: 60.854
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.231
        slotSeconds:
          idle: 0
          running: 1.231
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.045
          running: 59.623
        slotSeconds:
          idle: 0.18
          running: 59.623
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 1
        - 2
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 5220b76c-afdf-8000-8000-000000000000
  rev: 5
  round: 0
  run: 5220b76cafdf
  running: 1
  shape: slow → gate
  startedAt: '2027-01-10T00:41:36Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: 5220b76c-afdf-8000-8000-040000000000
      worker: worker@gpu-69bfd45c7b-5gdqp
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: 5220b76c-afdf-8000-8000-080000000000
      worker: worker@gpu-69bfd45c7b-5gdqp
  tasks:
    - slow
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated 277990b0-1e52-4719-a71c-21b444e71ddc Running
  creationTimestamp: '2027-01-10T00:41:11Z'
  generation: 2
  name: templated
  namespace: released
  uid: 277990b0-1e52-4719-a71c-21b444e71ddc
spec:
  chain:
    - args:
        - template
      queue: later
      task: gate
    - args:
        - 240
        - small
      task: echo
  template:
    name: train
    parameters:
      rows: 240
    resolved:
      checksum: 479b20ec
      fields:
        - chain
      generation: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: AvS8gKIGAQAAAgDcpKvorzQAAAMDAQAAAwMBAABZhDBH
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:15Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:15Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 277990b0-1e52-8000-8000-000000000000
  rev: 1
  round: 0
  run: 277990b01e52
  running: 1
  shape: gate → echo
  startedAt: '2027-01-10T00:41:14Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: 277990b0-1e52-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  stuckPool: later
  tasks:
    - gate
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: tolerant c29c2a3d-cdc1-43bc-a3c5-519a7bf74096 Running
  creationTimestamp: '2027-01-10T00:41:32Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: c29c2a3d-cdc1-43bc-a3c5-519a7bf74096
spec:
  group:
    - task: fail
    - args:
        - tolerant
      queue: later
      task: gate
  maxFailures: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: AteH1e8KAgAAAgCdrqzorzQAAAMDAQACBAADAwEAAH_TqyI
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:32Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:32Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 1
  failed: 1
  failures:
    - message: told to
      path: spec.group[0]
      queue: default
      step: 1
      task: fail
      taskId: c29c2a3d-cdc1-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 1/2
  resultTaskId: c29c2a3d-cdc1-8000-8000-000000000000
  rev: 2
  round: 0
  run: c29c2a3dcdc1
  running: 1
  shape: '[fail, gate]'
  startedAt: '2027-01-10T00:41:32Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: c29c2a3d-cdc1-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: c29c2a3d-cdc1-8000-8000-080000000000
  stuckPool: later
  tasks:
    - fail
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: vanishing 4ffb8cf7-644b-422f-bb93-e30640a08dde Running
  creationTimestamp: '2027-01-10T00:41:43Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: 4ffb8cf7-644b-422f-bb93-e30640a08dde
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgCKiK3orzQAAAEBAQAAAQEBAACSSdJy
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:43Z'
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
    runId: ec7c077301c6bb2b6658488738291744974c5df3
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 4ffb8cf7-644b-8000-8000-000000040000
  rev: 2
  round: 0
  run: 4ffb8cf7644b
  running: 1
  shape: hand over
  startedAt: '2027-01-10T00:41:43Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 4ffb8cf7-644b-8000-8000-000000000000
      worker: python-786c87bccf-57f8v
  tasks:
    - hand over
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: 45b01d29-a617-4a53-b2c2-66df8bfa984a
  creationTimestamp: '2027-01-10T00:40:47Z'
  annotations:
    arpeggio.dev/shares: |
      released-1_shared_b5fd80a25029: released
      released-2_shared_cca421c43703: other
    renewed.arpeggio.dev/b5fd80a25029: 108 sealing
    renewed.arpeggio.dev/cca421c43703: 106 sealing
spec:
  holderIdentity: released-1_shared_b5fd80a25029
  leaseDurationSeconds: 4
  acquireTime: '2027-01-10T00:40:47.723000Z'
  renewTime: '2027-01-10T00:42:44.037000Z'
  leaseTransitions: 0
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: e87545ab-549d-4cb0-9f64-8abd9c0e3494
  creationTimestamp: '2027-01-10T00:40:48Z'
data:
  other_arpeggio: default
  released_arpeggio: |-
    ahead
    default
    delayed
    gpu
    later
    nobody
    python
    workflows
  released_rabbit: |-
    amqp
    amqp-workflows
    beats
  released_redis: orphan
  released_volume: volume
