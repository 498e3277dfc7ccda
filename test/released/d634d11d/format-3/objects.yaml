# As they stood at 2027-01-05T10:30:40.504Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: f1a499e3-3cc6-4f8e-b403-f9e5775ac77a
  creationTimestamp: '2027-01-05T10:29:07Z'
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
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 88420b92-a49a-4f08-9464-302c67ed1a2e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: ahead
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: tasks are sent to queue ahead of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 3b4e411d-76d8-4ae1-907c-a2c0f59cfee2
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 4
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 2
  observedGeneration: 1
  queueName: amqp
  rateIn: 0/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: 34f4e7f8-52f2-433d-89bf-d4e18b0a32ff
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
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 4
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the operator runs each canvas that is sent to queue amqp-workflows of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-workflows: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:29Z'
  generation: 1
  name: beats
  namespace: released
  uid: 0d81b9c5-4743-4ad9-8667-2d45810d2efd
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 4
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: tasks are sent to queue beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: 'cannot check whether RabbitMQ drops messages from queue beats: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:29:32Z'
  queueName: beats
  rateIn: 10/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:07Z'
  generation: 1
  name: default
  namespace: released
  uid: 3aa46f1a-2790-43ba-a609-8f4d52ebb203
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 70/m
  rateOut: 70/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:08Z'
  generation: 1
  name: delayed
  namespace: released
  uid: a5db4f3d-9a33-4026-ae7c-805b860f0fed
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: delayed
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 81b362af-844d-4546-b017-bb466037a4e7
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
      runMs: 23655
      since: '2027-01-05T10:29:27Z'
      task: gate
      taskIds:
        - feea396b-405c-8000-8000-080000000000
      total: 4
      usualMs: 6
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: gpu
  rateIn: 12/m
  rateOut: 12/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:08Z'
  generation: 1
  name: later
  namespace: released
  uid: c22fd4b2-33c9-4602-b1a6-3825766a3ca2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:29:21Z'
  queueName: later
  rateIn: 21/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 1adced03-3d63-46d7-9030-5fe5acc746b7
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-05T10:29:22Z'
  queueName: nobody
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:29Z'
  generation: 1
  name: python
  namespace: released
  uid: 373bd402-0cfd-45e1-8b26-10cae6a16861
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:29Z'
      message: tasks are sent to queue python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:29Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 7/m
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: volume
  namespace: released
  uid: 9344d9a9-bf0b-4594-8d2e-88f1e07c6ed7
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 2
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: workflows
  namespace: released
  uid: 0b5e7b4c-bebc-4b7b-b0d6-be523de6cb36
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
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
      - db: 0
        id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
        prefix: ''
        server: 127.0.0.1:19481
    queueName: workflows
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the operator runs each canvas that is sent to queue workflows of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: 'the Redis at 127.0.0.1:19481 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19481
      id: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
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
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: ahead
  namespace: released
  uid: ab9b3987-952a-44aa-b088-63e3e0a969aa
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
      - expectedAt: '2027-01-05T11:29:23Z'
        id: ahead/0
        pods: 1
        since: '2027-01-05T10:29:23Z'
        source: Timer
        work: step add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Stuck
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-05T10:29:23Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-05T10:29:23Z'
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: amqp
  namespace: released
  uid: bf1b3c2a-0888-4185-a395-fc8683bdf054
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
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:29:09Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:29:07Z'
  generation: 1
  name: default
  namespace: released
  uid: 56310b01-6b62-47ec-8818-54461449d138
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
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:29:09Z'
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: gpu
  namespace: released
  uid: c990c1a1-892a-4693-9664-0d46cc4bb083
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
    - lastTransitionTime: '2027-01-05T10:29:12Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: a worker is older than 0.9.0, and checks no GPUs. A TypeScript image needs a rebuild FROM a newer worker image
      observedGeneration: 1
      reason: Unverified
      status: Unknown
      type: GpusUsable
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-05T10:29:10Z'
    unknownSeconds: 0
    until: '2027-01-05T10:29:10Z'
  gpuUse:
    sampledSeconds: 0
    since: '2027-01-05T10:29:10Z'
    unknownBecause: OlderWorker
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-05T10:29:09Z'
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
      - 2s
    usual: 2s
  readyReplicas: 1
  releaseHealth:
    image: registry.example/tasks:1
    release: e6069ea3c95c084d
    workingSince: '2027-01-05T10:29:24Z'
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
  creationTimestamp: '2027-01-05T10:29:08Z'
  generation: 1
  name: later
  namespace: released
  uid: ce178dcb-118d-401d-b5d5-df458b15e8be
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
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:29:09Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:29:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: a34dc7c0-3a64-41d5-a6e3-6fed37f300eb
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
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:29:09Z'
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
  creationTimestamp: '2027-01-05T10:29:29Z'
  generation: 2
  name: python
  namespace: released
  uid: 8b78b1d6-d724-4924-9b36-ea27d795cda1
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
    - lastTransitionTime: '2027-01-05T10:29:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:29:31Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-05T10:29:29Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2027-01-05T10:29:35Z'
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
      - 1.7s
    usual: 1.7s
  readyReplicas: 0
  releaseHealth:
    image: registry.example/shop:1
    release: 671a398660c2de45
    workingSince: '2027-01-05T10:29:32Z'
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
  creationTimestamp: '2027-01-05T10:29:29Z'
  generation: 1
  name: timed
  namespace: released
  uid: 52b25375-1eed-4378-a6b2-6ac3236d83ba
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
        nextRunAt: '2027-01-06T10:29:31Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2027-01-05T10:29:32Z'
        lastQueue: beats
        lastRunAt: '2027-01-05T10:29:32Z'
        lastTaskId: db20081f-de87-41a7-930f-35020c47a95b
        missed: 2
        name: often
        nextRunAt: '2027-01-05T10:29:32Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:29Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: no pod is running Celery beat yet; entries that are due will be sent once it has started
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  continuesCanvases: true
  lastDecision:
    at: '2027-01-05T10:29:29Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:29:09Z'
  generation: 1
  name: volume
  namespace: released
  uid: 6dec8113-ff9a-497e-9158-4872dcaf19b3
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
    - lastTransitionTime: '2027-01-05T10:29:10Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:29:09Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:29:09Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  uid: 05af3d00-9108-4504-89db-1570cb677d78
  generation: 2
  creationTimestamp: '2027-01-05T10:29:23Z'
  labels:
    app.kubernetes.io/instance: ahead
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: ahead
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.f3941481eb713eae
    arpeggio.dev/connection-digest: 2b24632c7e87d3df8586fbc788d9ea81b1503655d0a5c53aa1b01a72bd8509db
    arpeggio.dev/first-release: f3941481eb713eae
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: ahead
      uid: ab9b3987-952a-44aa-b088-63e3e0a969aa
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
        arpeggio.dev/connection-version: c290cf75-96d1-4dc7-a253-2cc00143a1dc/362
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
      lastUpdateTime: '2027-01-05T10:29:23Z'
      lastTransitionTime: '2027-01-05T10:29:23Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-68585b9b5" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2027-01-05T10:29:23Z'
      lastTransitionTime: '2027-01-05T10:29:23Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: 9d4f386d-b640-4d16-a97c-18b4f386a571
  generation: 2
  creationTimestamp: '2027-01-05T10:29:09Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.413c091d3cf1e576
    arpeggio.dev/connection-digest: ca0a16a7609d29cd66fa63d6c0e85f94bbf0b920b8852441e885618b9df27ac8
    arpeggio.dev/first-release: 413c091d3cf1e576
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: bf1b3c2a-0888-4185-a395-fc8683bdf054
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
        arpeggio.dev/connection-version: 98f82639-6972-436a-9990-a619fdea32f2/371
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
      lastUpdateTime: '2027-01-05T10:29:09Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-74646d86cb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 05a2d3ee-2a23-40db-b322-7ac3144522bf
  generation: 2
  creationTimestamp: '2027-01-05T10:29:09Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 2b24632c7e87d3df8586fbc788d9ea81b1503655d0a5c53aa1b01a72bd8509db
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 56310b01-6b62-47ec-8818-54461449d138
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
        arpeggio.dev/connection-version: c290cf75-96d1-4dc7-a253-2cc00143a1dc/362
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
      lastUpdateTime: '2027-01-05T10:29:09Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5748778d59" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 4c4f7718-7c7a-416e-a4ea-16b5e847f232
  generation: 1
  creationTimestamp: '2027-01-05T10:29:10Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f06bf7c5b9678b3f.e6069ea3c95c084d
    arpeggio.dev/connection-digest: 2b24632c7e87d3df8586fbc788d9ea81b1503655d0a5c53aa1b01a72bd8509db
    arpeggio.dev/first-release: e6069ea3c95c084d
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: c990c1a1-892a-4693-9664-0d46cc4bb083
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
        arpeggio.dev/connection-version: c290cf75-96d1-4dc7-a253-2cc00143a1dc/362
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
  observedGeneration: 1
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:10Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:20Z'
      lastTransitionTime: '2027-01-05T10:29:10Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-75b75796f6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 5ec3a7ac-bfc9-44c2-b170-c426a53c5598
  generation: 2
  creationTimestamp: '2027-01-05T10:29:09Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.d780a74aeeb5160b
    arpeggio.dev/connection-digest: 2b24632c7e87d3df8586fbc788d9ea81b1503655d0a5c53aa1b01a72bd8509db
    arpeggio.dev/first-release: d780a74aeeb5160b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: ce178dcb-118d-401d-b5d5-df458b15e8be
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
        arpeggio.dev/connection-version: c290cf75-96d1-4dc7-a253-2cc00143a1dc/362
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
      lastUpdateTime: '2027-01-05T10:29:09Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-985b7f48f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: f42219c2-25be-4ea1-a3bf-d31b6413539f
  generation: 2
  creationTimestamp: '2027-01-05T10:29:09Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 2b24632c7e87d3df8586fbc788d9ea81b1503655d0a5c53aa1b01a72bd8509db
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: a34dc7c0-3a64-41d5-a6e3-6fed37f300eb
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
        arpeggio.dev/connection-version: c290cf75-96d1-4dc7-a253-2cc00143a1dc/362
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
      lastUpdateTime: '2027-01-05T10:29:09Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6798cdb8f7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: caa53c7d-508c-4625-aa4a-8c10108c704c
  generation: 2
  creationTimestamp: '2027-01-05T10:29:09Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.91eaaead27754d49
    arpeggio.dev/connection-digest: 1943c2ce71d964200c43c1a38a6f9b2715800cfa6466a8599bf08690f314cec2
    arpeggio.dev/first-release: 91eaaead27754d49
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 6dec8113-ff9a-497e-9158-4872dcaf19b3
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
        arpeggio.dev/connection-version: 72750112-cc0d-4f13-b750-519938f95cbc/369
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
      lastUpdateTime: '2027-01-05T10:29:09Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:29:10Z'
      lastTransitionTime: '2027-01-05T10:29:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-5949897595" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-05T10:29:19Z'
  generation: 2
  name: train
  namespace: released
  uid: 704dbe6b-6b17-41a9-9e2b-02d9e126551b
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
    - lastTransitionTime: '2027-01-05T10:29:20Z'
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
  creationTimestamp: '2027-01-05T10:30:09Z'
  generation: 2
  name: often
  namespace: released
  uid: 6fc5d5c9-abcf-4cdd-b9ff-061d22521d7d
spec:
  backfill:
    from: '2027-01-05T09:30:00Z'
    maxRunning: 1
    to: '2027-01-05T09:30:20Z'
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
      time: '2027-01-05T09:30:00Z'
      uid: 2aa3fb52-9d7c-4e4d-8971-2b8770246d09
      workflow: often-20270105-093000-667387-b1
    - time: '2027-01-05T10:30:10Z'
      uid: 5e8b34a8-bcbf-4fc9-b8cb-075042deff43
      workflow: often-20270105-103010-667387
  backfill:
    cursor: '2027-01-05T09:30:00Z'
    failed: 0
    from: '2027-01-05T09:30:00Z'
    generation: 1
    started: 1
    state: Running
    through: '2027-01-05T09:30:20Z'
    to: '2027-01-05T09:30:20Z'
  behind:
    skipped: 0
    workflow: often-20270105-103010-667387
  conditions:
    - lastTransitionTime: '2027-01-05T10:30:09Z'
      message: the run scheduled for 2027-01-05T10:30:20Z is waiting for often-20270105-103010-667387 to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2027-01-05T10:30:10Z'
  lastRun:
    time: '2027-01-05T10:30:10Z'
    workflow: often-20270105-103010-667387
  nextRun: '2027-01-05T10:30:40Z'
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
    time: '2027-01-05T10:30:20Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead b1850b41-e21b-4d8b-9a5b-0b761e5acfab Running
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: ahead
  namespace: released
  uid: b1850b41-e21b-4d8b-9a5b-0b761e5acfab
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgCe-ZWrrjQAAAEBAQAAAQEBAAAulsa1
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: 0 of 1 tasks done; no task is due before 2027-01-05T11:29:23Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:23Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  nextDueAt: '2027-01-05T11:29:23Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b1850b41-e21b-8000-8000-000000000000
  rev: 1
  round: 0
  run: b1850b41e21b
  running: 0
  shape: add
  startedAt: '2027-01-05T10:29:23Z'
  state: Running
  step: add
  steps:
    - dueAt: '2027-01-05T11:29:23Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: b1850b41-e21b-8000-8000-000000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched ded2a910-1a4d-44ec-a7c1-f731c15c0433 Running
  creationTimestamp: '2027-01-05T10:29:28Z'
  generation: 1
  name: batched
  namespace: released
  uid: ded2a910-1a4d-44ec-a7c1-f731c15c0433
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
  checkpoint: Aqig_PUJAQAAAgCEpJarrjQAAQACAwEFBQEAAAUFAQAAWGCLuw
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:28Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:28Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/3
  resultTaskId: ded2a910-1a4d-8000-8000-000000000000
  rev: 1
  round: 0
  run: ded2a9101a4d
  running: 1
  shape: '[echo]'
  startedAt: '2027-01-05T10:29:28Z'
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
    arpeggio.dev/ran: cache-running 39791c48-d7a9-4785-ba03-964d8fd65ddd Running
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: 39791c48-d7a9-4785-ba03-964d8fd65ddd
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
  checkpoint: AuWcg9MMAgAAAgDN_JWrrjQAAAMDAQACBwADAwEAAP8vH4c
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:23Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 39791c48-d7a9-8000-8000-000000000000
  rev: 2
  round: 0
  run: 39791c48d7a9
  running: 1
  shape: gate → gate
  startedAt: '2027-01-05T10:29:23Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: 39791c48-d7a9-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 39791c48-d7a9-8000-8000-080000000000
  stuckPool: later
  tasks:
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting 486fa461-c33a-4235-94f8-d8e04238c873 Running
  creationTimestamp: '2027-01-05T10:29:25Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: 486fa461-c33a-4235-94f8-d8e04238c873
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
  checkpoint: Aujd5_IEAAAAAgCYiJarrjQAAAEBAQAAAQEBAAB6aef6
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:25Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate is waiting for the result of an identical call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:25Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 486fa461-c33a-8000-8000-000000000000
  rev: 0
  round: 0
  run: 486fa461c33a
  running: 0
  shape: gate
  startedAt: '2027-01-05T10:29:25Z'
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
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
    arpeggio.dev/celery-task-queue: workflows
    arpeggio.dev/objectless-run: arpeggio/a99c0566-a4d8-8a7e-84f6-6cfa9ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 be270d22-1dd3-44c2-a906-88ce292e44c0 Failed
  creationTimestamp: '2027-01-05T10:29:21Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: be270d22-1dd3-44c2-a906-88ce292e44c0
spec:
  celeryCanvas: tZC9TsUwDIXf5cyu1Pb+QVZ0eQK2ezs4jQtR8yPSRAxV3h2VSoiFgYHJx8fH0mevmGLynKE6QooxQ62YbTBQeHpjG0Dw4rWkBer2PXrhZQYhb0WBjQGB0+uWQQdCj4Ewf+wW1gqC9b5k1k6gJnaLEGJ4ZutKEihsCgRnwwx1G3Z1TSmmvX0vUrackYmLy6j0C8tkx9nJD5w7vAQj5o5/Zxr+sl8Ji4Svf9vtjEfTjRc+t81hOvXNUVrdPHB3bM76Iv14Mq1uD6j1Ew==
  chain:
    - args:
        - 1
        - 2
      queue: default
      task: add
    - args:
        - mended
      queue: default
      task: fickle
  ttlAfterFinished: 1h
status:
  checkpoint: ArnTtuoKAwAAAgDF6JWrrjQAAAMDAwABAyQAAwMBAACXPeyS
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:21Z'
      message: 'task fickle (step 2) failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:21Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 2
  duration: 139ms
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: a99c0566-a4d8-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-05T10:29:21Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 2/2
  resultTaskId: a99c0566-a4d8-8000-8000-000000000000
  rev: 3
  round: 0
  run: a99c0566a4d8
  runUid: a99c0566-a4d8-8a7e-84f6-6cfa9ca716a8
  running: 0
  shape: add → fickle
  startedAt: '2027-01-05T10:29:21Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: a99c0566-a4d8-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: a99c0566-a4d8-8000-8000-080000000000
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
    arpeggio.dev/ran: depending ea57ff03-7f62-4c51-acdd-27e5c3dd7a29 Running
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: depending
  namespace: released
  uid: ea57ff03-7f62-4c51-acdd-27e5c3dd7a29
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
  checkpoint: Ap7PsscDAwAAAgD4-JWrrjQAAAQEAQACAQAEBAEAADc4xFs
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:23Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:23Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 1/3
  resultTaskId: ea57ff03-7f62-8000-8000-000000000000
  rev: 3
  round: 0
  run: ea57ff037f62
  running: 1
  shape: '[a, b, echo]'
  startedAt: '2027-01-05T10:29:23Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: ea57ff03-7f62-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: ea57ff03-7f62-8000-8000-080000000000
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
    arpeggio.dev/ran: giving-up 0a50e860-1329-441f-a0ea-caab147657ba Running
  creationTimestamp: '2027-01-05T10:29:27Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 0a50e860-1329-441f-a0ea-caab147657ba
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aszzp5kFAwAAAgDDm5arrjQAAAMDAQACBAADAwEAAKv0ows
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:27Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:27Z'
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
      taskId: 0a50e860-1329-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 0a50e860-1329-8000-8000-000000000000
  rev: 3
  round: 0
  run: 0a50e8601329
  running: 1
  shape: '[fail]'
  startedAt: '2027-01-05T10:29:27Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 0a50e860-1329-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 0a50e860-1329-8000-8000-080000000000
  stuckPool: later
  tasks:
    - fail
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling 4d74a037-91f4-413a-88df-fc3a2b4d6af8 Running
  creationTimestamp: '2027-01-05T10:29:28Z'
  generation: 1
  name: handling
  namespace: released
  uid: 4d74a037-91f4-413a-88df-fc3a2b4d6af8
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
  checkpoint: Apvzq8YHBQAAAgCDpZarrjQAAAQEAgABBQAEBAEAAIEmh-0
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:28Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:28Z'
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
      taskId: 4d74a037-91f4-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 4d74a037-91f4-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 4d74a037-91f4-8000-8000-000000000000
  rev: 5
  round: 0
  run: 4d74a03791f4
  running: 0
  shape: add → add → gate
  startedAt: '2027-01-05T10:29:28Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 4d74a037-91f4-8000-8000-000000000000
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
    arpeggio.dev/ran: nested 60b4087e-7b6b-4360-ad7a-5a00bcdeba1f Running
  creationTimestamp: '2027-01-05T10:29:24Z'
  generation: 1
  name: nested
  namespace: released
  uid: 60b4087e-7b6b-4360-ad7a-5a00bcdeba1f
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
  checkpoint: A8ztz6YLBQAAAgDAgparrjQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAN5KrJ0
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:24Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:24Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 60b4087e-7b6b-8000-8000-000000000000
  rev: 5
  round: 0
  run: 60b4087e7b6b
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-05T10:29:24Z'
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
    arpeggio.dev/ran: nested-lost ec49d9a9-ef5f-49a7-8fc2-cbb0ba56aca0 Running
  creationTimestamp: '2027-01-05T10:29:25Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: ec49d9a9-ef5f-49a7-8fc2-cbb0ba56aca0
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
  checkpoint: A8uAx78PBAAAAgDhiparrjQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAANSRtEE
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:25Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:25Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 3/6
  resultTaskId: ec49d9a9-ef5f-8000-8000-000000000000
  rev: 4
  round: 0
  run: ec49d9a9ef5f
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-05T10:29:25Z'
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
    arpeggio.dev/ran: often-20270105-093000-667387-b1 2aa3fb52-9d7c-4e4d-8971-2b8770246d09 Running
    arpeggio.dev/scheduled-for: '2027-01-05T09:30:00Z'
  creationTimestamp: '2027-01-05T10:30:09Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270105-093000-667387-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 6fc5d5c9-abcf-4cdd-b9ff-061d22521d7d
  uid: 2aa3fb52-9d7c-4e4d-8971-2b8770246d09
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgC245irrjQAAAEBAQAAAQEBAAAt4HEo
  conditions:
    - lastTransitionTime: '2027-01-05T10:30:09Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:30:09Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 2aa3fb52-9d7c-8000-8000-000000000000
  rev: 1
  round: 0
  run: 2aa3fb529d7c
  running: 1
  shape: echo
  startedAt: '2027-01-05T10:30:09Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 2aa3fb52-9d7c-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20270105-103010-667387 5e8b34a8-bcbf-4fc9-b8cb-075042deff43 Running
    arpeggio.dev/scheduled-for: '2027-01-05T10:30:10Z'
  creationTimestamp: '2027-01-05T10:30:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270105-103010-667387
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 6fc5d5c9-abcf-4cdd-b9ff-061d22521d7d
  uid: 5e8b34a8-bcbf-4fc9-b8cb-075042deff43
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgDx5pirrjQAAAEBAQAAAQEBAAAEUCJA
  conditions:
    - lastTransitionTime: '2027-01-05T10:30:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:30:10Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5e8b34a8-bcbf-8000-8000-000000000000
  rev: 1
  round: 0
  run: 5e8b34a8bcbf
  running: 1
  shape: echo
  startedAt: '2027-01-05T10:30:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 5e8b34a8-bcbf-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced b17702b0-11d9-4d85-a5a4-850c5253d600 Running
  creationTimestamp: '2027-01-05T10:29:30Z'
  generation: 1
  name: replaced
  namespace: released
  uid: b17702b0-11d9-4d85-a5a4-850c5253d600
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgDnsparrjQAAAEBAQAAAQEBAAD_QBXe
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:30Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b17702b0-11d9-8000-8000-000000040000
  rev: 2
  round: 0
  run: b17702b011d9
  running: 1
  shape: hand over
  startedAt: '2027-01-05T10:29:30Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: b17702b0-11d9-8000-8000-000000000000
      worker: python-544cc579db-6wg22
  tasks:
    - hand over
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled 30f07d82-aa01-4e10-9b8b-a4611813b99b Succeeded
  creationTimestamp: '2027-01-05T10:29:23Z'
  generation: 1
  name: settled
  namespace: released
  uid: 30f07d82-aa01-4e10-9b8b-a4611813b99b
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:24Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 0.261
      running: 1.227
    settled: true
    slotSeconds:
      idle: 1.044
      running: 1.227
    steps:
      - gpuSeconds:
          idle: 0.261
          running: 1.227
        slotSeconds:
          idle: 1.044
          running: 1.227
        step: 0
        task: slow
  done: 1
  duration: 1.3s
  failed: 0
  failures: []
  finishedAt: '2027-01-05T10:29:24Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 0
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: 30f07d82-aa01-8000-8000-000000000000
  rev: 4
  round: 0
  run: 30f07d82aa01
  running: 0
  shape: slow
  startedAt: '2027-01-05T10:29:23Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: 30f07d82-aa01-8000-8000-000000000000
      worker: worker@gpu-75b75796f6-kvj2b
  tasks:
    - slow
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending feea396b-405c-4526-8b80-fed598997458 Running
  creationTimestamp: '2027-01-05T10:29:26Z'
  generation: 1
  name: spending
  namespace: released
  uid: feea396b-405c-4526-8b80-fed598997458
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
  checkpoint: Aoi6wM0LBgAAAgCwkZarrjQAAAMDAQACAQADAwEAAPpPEGk
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:26Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:26Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.006
      running: 57.813
    settled: false
    slotSeconds:
      idle: 0.024
      running: 57.813
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.206
        slotSeconds:
          idle: 0
          running: 1.206
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.006
          running: 56.607
        slotSeconds:
          idle: 0.024
          running: 56.607
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 1
        - 2
  observedGeneration: 1
  progress: 1/2
  resultTaskId: feea396b-405c-8000-8000-000000000000
  rev: 6
  round: 0
  run: feea396b405c
  running: 1
  shape: slow → gate
  startedAt: '2027-01-05T10:29:26Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: feea396b-405c-8000-8000-040000000000
      worker: worker@gpu-75b75796f6-kvj2b
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: feea396b-405c-8000-8000-080000000000
      worker: worker@gpu-75b75796f6-kvj2b
  tasks:
    - slow
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated c582eca9-ac89-49c7-83ba-4211cb9492d6 Running
  creationTimestamp: '2027-01-05T10:29:19Z'
  generation: 2
  name: templated
  namespace: released
  uid: c582eca9-ac89-49c7-83ba-4211cb9492d6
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
  checkpoint: AvS8gKIGAQAAAgD64pWrrjQAAAMDAQAAAwMBAAC5SYlL
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:20Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:20Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 2
  progress: 0/2
  resultTaskId: c582eca9-ac89-8000-8000-000000000000
  rev: 1
  round: 0
  run: c582eca9ac89
  running: 1
  shape: gate → echo
  startedAt: '2027-01-05T10:29:20Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: c582eca9-ac89-8000-8000-040000000000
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
    arpeggio.dev/ran: tolerant ff97f36a-3bf4-4884-ad38-128e5f97385d Running
  creationTimestamp: '2027-01-05T10:29:26Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: ff97f36a-3bf4-4884-ad38-128e5f97385d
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
  checkpoint: AteH1e8KAwAAAgCLk5arrjQAAAMDAQACBAADAwEAAJy-jU0
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:26Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:26Z'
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
      taskId: ff97f36a-3bf4-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 1/2
  resultTaskId: ff97f36a-3bf4-8000-8000-000000000000
  rev: 3
  round: 0
  run: ff97f36a3bf4
  running: 1
  shape: '[fail, gate]'
  startedAt: '2027-01-05T10:29:26Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: ff97f36a-3bf4-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: ff97f36a-3bf4-8000-8000-080000000000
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
    arpeggio.dev/ran: vanishing 80eecac9-698f-4b74-8ce5-d1db202c146c Running
  creationTimestamp: '2027-01-05T10:29:30Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: 80eecac9-698f-4b74-8ce5-d1db202c146c
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgC5s5arrjQAAAEBAQAAAQEBAABws9VS
  conditions:
    - lastTransitionTime: '2027-01-05T10:29:30Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:29:30Z'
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
    runId: 2f2e29cfacf77f853cd3202ee9588f17056f91ff
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 80eecac9-698f-8000-8000-000000040000
  rev: 2
  round: 0
  run: 80eecac9698f
  running: 1
  shape: hand over
  startedAt: '2027-01-05T10:29:30Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 80eecac9-698f-8000-8000-000000000000
      worker: python-544cc579db-6wg22
  tasks:
    - hand over
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: fa8b8889-201e-4817-8bd3-32a649bbe422
  creationTimestamp: '2027-01-05T10:29:08Z'
  annotations:
    arpeggio.dev/shares: |
      released-1_shared_01555061620e: released
      released-2_shared_b68ba661304f: other
    renewed.arpeggio.dev/01555061620e: '87'
    renewed.arpeggio.dev/b68ba661304f: '87'
spec:
  holderIdentity: released-1_shared_01555061620e
  leaseDurationSeconds: 4
  acquireTime: '2027-01-05T10:29:08.953000Z'
  renewTime: '2027-01-05T10:30:34.231000Z'
  leaseTransitions: 0
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: 38e31ae2-d07f-480a-8bbd-f50503553109
  creationTimestamp: '2027-01-05T10:29:10Z'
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
