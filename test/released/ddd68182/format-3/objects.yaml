# As they stood at 2027-01-04T15:14:23.933Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 05c4b9b7-7963-4b09-9507-57c1783060e5
  creationTimestamp: '2027-01-04T15:12:58Z'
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
  creationTimestamp: '2027-01-04T15:13:14Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 9eb57c40-647c-47ab-9760-555eef454bc8
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: ahead
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:14Z'
      message: tasks are sent to queue ahead of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:14Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 4bb13b99-1517-49a9-855e-6277369977c1
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 4
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: e4508a43-b6c3-4833-b183-49d44acdb961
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
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 4
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: the operator runs each canvas that is sent to queue amqp-workflows of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-workflows: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:13:01Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:13:21Z'
  generation: 1
  name: beats
  namespace: released
  uid: 0573d706-2d53-4c10-b80d-0bdd58e45de9
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 4
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: tasks are sent to queue beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: 'cannot check whether RabbitMQ drops messages from queue beats: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:13:23Z'
  queueName: beats
  rateIn: 10/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:58Z'
  generation: 1
  name: default
  namespace: released
  uid: 58a2b889-285f-4f26-a8d5-89d854cf52b1
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 57/m
  rateOut: 57/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 2f50d60d-b6f5-4b9d-964f-9c628ce768ee
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: delayed
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 65237fff-f064-4a38-9f82-b0f6aa1a64bf
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
      runMs: 23089
      since: '2027-01-04T15:13:19Z'
      task: gate
      taskIds:
        - dbc002ad-cd0c-8000-8000-080000000000
      total: 4
      usualMs: 27
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: gpu
  rateIn: 11/m
  rateOut: 11/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: later
  namespace: released
  uid: 07b6f602-289a-41c0-901b-6ccaaf12a759
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:13:13Z'
  queueName: later
  rateIn: 16/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:58Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 8ee8964d-eeb8-4776-a942-aa11ad3d3951
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-04T15:13:13Z'
  queueName: nobody
  rateIn: 9/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:13:21Z'
  generation: 1
  name: python
  namespace: released
  uid: 9504210a-7754-4b5e-853f-8dd3e72b47c6
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:21Z'
      message: tasks are sent to queue python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:21Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: volume
  namespace: released
  uid: d1d0c59e-7929-4f12-a50b-bfcb045f5721
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 2
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 7/m
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: workflows
  namespace: released
  uid: 4ddce612-4e32-45a5-a4e9-c0730f04a8e4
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
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
      - db: 0
        id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
        prefix: ''
        server: 127.0.0.1:29792
    queueName: workflows
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: the operator runs each canvas that is sent to queue workflows of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: 'the Redis at 127.0.0.1:29792 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29792
      id: 1ee3a51af31d4143faeb71df58aa1db3472e9181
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
  creationTimestamp: '2027-01-04T15:13:14Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 49dfb240-289c-4986-802c-cd0647be2423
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
      - expectedAt: '2027-01-04T16:13:14Z'
        id: ahead/0
        pods: 1
        since: '2027-01-04T15:13:14Z'
        source: Timer
        work: step add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:15Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Stuck
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:14Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:13:16Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-04T15:13:14Z'
      reason: NoDemand
      replicas: 0
  lastDecision:
    at: '2027-01-04T15:13:15Z'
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: amqp
  namespace: released
  uid: d3017a4c-b1eb-46ef-bdc5-94570cd89c8c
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
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:59Z'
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
    hash: 413c091d3cf1e576
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:12:58Z'
  generation: 1
  name: default
  namespace: released
  uid: 1ecde752-8ea0-48f7-b29e-a8ead6b5c297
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
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:59Z'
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
  creationTimestamp: '2027-01-04T15:13:00Z'
  generation: 1
  name: gpu
  namespace: released
  uid: b564ea07-6f03-48be-a177-4d7d2e83f84b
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
    - lastTransitionTime: '2027-01-04T15:13:03Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-04T15:13:00Z'
    unknownSeconds: 0
    until: '2027-01-04T15:13:00Z'
  lastDecision:
    at: '2027-01-04T15:13:00Z'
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
      - 2.2s
    usual: 2.2s
  readyReplicas: 1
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: later
  namespace: released
  uid: cf5cfc77-11f6-41fc-b8dd-cb0b871d4c52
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
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:59Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:12:58Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d9f5686e-4f53-40a4-abba-56793d0c832b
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
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:59Z'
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
  creationTimestamp: '2027-01-04T15:13:21Z'
  generation: 2
  name: python
  namespace: released
  uid: 1baa6436-6cbb-43a6-9d6c-e5005381f64f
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
    - lastTransitionTime: '2027-01-04T15:13:23Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-04T15:13:23Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app sends tasks to the queue celery, images, videos, where they wait forever unless another worker consumes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late with spec.acks'
      observedGeneration: 2
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-04T15:13:21Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2027-01-04T15:13:26Z'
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
      - 1s
    usual: 1s
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:13:21Z'
  generation: 1
  name: timed
  namespace: released
  uid: b9adbf98-9f8f-428a-83cf-ebefb18e9eae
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
        nextRunAt: '2027-01-05T15:13:22Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2027-01-04T15:13:23Z'
        lastQueue: beats
        lastRunAt: '2027-01-04T15:13:24Z'
        lastTaskId: c8c6c1ae-2a33-48de-85f8-7aeaff949b65
        missed: 2
        name: often
        nextRunAt: '2027-01-04T15:13:24Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:21Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:13:21Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:13:21Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: no pod is running Celery beat yet; entries that are due will be sent once it has started
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  continuesCanvases: true
  lastDecision:
    at: '2027-01-04T15:13:21Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:12:59Z'
  generation: 1
  name: volume
  namespace: released
  uid: 976dd273-5342-404b-9c33-4d859836ccb2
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
    - lastTransitionTime: '2027-01-04T15:13:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:12:59Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:12:59Z'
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
    hash: 91eaaead27754d49
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: ahead
  namespace: released
  uid: 613c4a33-f62c-4c0b-86f0-2bed264f0d3b
  generation: 2
  creationTimestamp: '2027-01-04T15:13:14Z'
  labels:
    app.kubernetes.io/instance: ahead
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: ahead
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.f3941481eb713eae
    arpeggio.dev/connection-digest: 89bb0e3c5519e1ce801d258b02171d9e362f13a7542aa565af3ed52a75e8bc73
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: ahead
      uid: 49dfb240-289c-4986-802c-cd0647be2423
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
        arpeggio.dev/connection-version: 8a11490a-b39a-45b5-a1f5-fb07cf18a450/362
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
      lastUpdateTime: '2027-01-04T15:13:14Z'
      lastTransitionTime: '2027-01-04T15:13:14Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-7677f554dd" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2027-01-04T15:13:15Z'
      lastTransitionTime: '2027-01-04T15:13:15Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: 7fa06a79-2cd2-49f1-a5ab-058252106663
  generation: 2
  creationTimestamp: '2027-01-04T15:12:59Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.413c091d3cf1e576
    arpeggio.dev/connection-digest: ec61d17d0fccc4ca0de34ae16dd2312519f2cf5e36901d3e5a120aa6fb763c14
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: d3017a4c-b1eb-46ef-bdc5-94570cd89c8c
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
        arpeggio.dev/connection-version: 95e36090-ed4e-47d1-b975-846eae36286e/372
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
      lastUpdateTime: '2027-01-04T15:13:00Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:12:59Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-5cb4b8d66d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: ab766192-56a6-4c69-a542-6c1c9b194ef4
  generation: 2
  creationTimestamp: '2027-01-04T15:12:59Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 89bb0e3c5519e1ce801d258b02171d9e362f13a7542aa565af3ed52a75e8bc73
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 1ecde752-8ea0-48f7-b29e-a8ead6b5c297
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
        arpeggio.dev/connection-version: 8a11490a-b39a-45b5-a1f5-fb07cf18a450/362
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
      lastUpdateTime: '2027-01-04T15:13:00Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:12:59Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-77587856b4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: ab9bcb9e-4053-496a-9dcd-2b168d59a8b2
  generation: 1
  creationTimestamp: '2027-01-04T15:13:00Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f06bf7c5b9678b3f.e6069ea3c95c084d
    arpeggio.dev/connection-digest: 89bb0e3c5519e1ce801d258b02171d9e362f13a7542aa565af3ed52a75e8bc73
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: b564ea07-6f03-48be-a177-4d7d2e83f84b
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
        arpeggio.dev/connection-version: 8a11490a-b39a-45b5-a1f5-fb07cf18a450/362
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
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:13:01Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:11Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-7f8cf5db8d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: d5df28f0-cb49-41f2-b5c8-cdbe34c9be26
  generation: 2
  creationTimestamp: '2027-01-04T15:12:59Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.d780a74aeeb5160b
    arpeggio.dev/connection-digest: 89bb0e3c5519e1ce801d258b02171d9e362f13a7542aa565af3ed52a75e8bc73
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: cf5cfc77-11f6-41fc-b8dd-cb0b871d4c52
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
        arpeggio.dev/connection-version: 8a11490a-b39a-45b5-a1f5-fb07cf18a450/362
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
      lastUpdateTime: '2027-01-04T15:13:00Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:12:59Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-587b8f8f8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 14db9fa5-dd44-4873-ad40-8d1a724780a5
  generation: 2
  creationTimestamp: '2027-01-04T15:12:59Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 89bb0e3c5519e1ce801d258b02171d9e362f13a7542aa565af3ed52a75e8bc73
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: d9f5686e-4f53-40a4-abba-56793d0c832b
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
        arpeggio.dev/connection-version: 8a11490a-b39a-45b5-a1f5-fb07cf18a450/362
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
      lastUpdateTime: '2027-01-04T15:13:00Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:12:59Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-57d84c87c4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: e2725e47-34b0-4dd8-972f-aab86061b7aa
  generation: 2
  creationTimestamp: '2027-01-04T15:12:59Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.91eaaead27754d49
    arpeggio.dev/connection-digest: 0584f825669a8275c8d8b1a272a0d442fd8d97f626ab0cd8414fe0951f5233a1
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 976dd273-5342-404b-9c33-4d859836ccb2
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
        arpeggio.dev/connection-version: 1fd8b07b-e15b-4d2a-9fca-8781bdd0409d/370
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
      lastUpdateTime: '2027-01-04T15:13:00Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:13:01Z'
      lastTransitionTime: '2027-01-04T15:13:00Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-d8bfbcd9" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-04T15:13:10Z'
  generation: 2
  name: train
  namespace: released
  uid: d6fde939-b996-4c4d-a133-eeaef938a09a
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
    - lastTransitionTime: '2027-01-04T15:13:10Z'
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
  creationTimestamp: '2027-01-04T15:14:09Z'
  generation: 2
  name: often
  namespace: released
  uid: 3d7ccfd8-9435-44c2-8ff0-bbd12964bf98
spec:
  backfill:
    from: '2027-01-04T14:14:00Z'
    maxRunning: 1
    to: '2027-01-04T14:14:20Z'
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
    - time: '2027-01-04T15:14:10Z'
      uid: 3ae85c1e-5a81-4e38-a81c-2c58a087c8ad
      workflow: often-20270104-151410-vuvjqa
    - backfill: 1
      time: '2027-01-04T14:14:00Z'
      uid: e8879654-fc45-4662-af9e-5da6e3fce0b5
      workflow: often-20270104-141400-vuvjqa-b1
  backfill:
    cursor: '2027-01-04T14:14:00Z'
    failed: 0
    from: '2027-01-04T14:14:00Z'
    generation: 1
    started: 1
    state: Running
    through: '2027-01-04T14:14:20Z'
    to: '2027-01-04T14:14:20Z'
  behind:
    skipped: 0
    workflow: often-20270104-151410-vuvjqa
  conditions:
    - lastTransitionTime: '2027-01-04T15:14:10Z'
      message: the run scheduled for 2027-01-04T15:14:20Z is waiting for often-20270104-151410-vuvjqa to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2027-01-04T15:14:10Z'
  lastRun:
    time: '2027-01-04T15:14:10Z'
    workflow: often-20270104-151410-vuvjqa
  nextRun: '2027-01-04T15:14:30Z'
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
    time: '2027-01-04T15:14:20Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead 573bfe54-8b28-4b00-91d6-708aa6dc2c60 Running
  creationTimestamp: '2027-01-04T15:13:14Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 573bfe54-8b28-4b00-91d6-708aa6dc2c60
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgDxgIyKrjQAAAEBAQAAAQEBAADPUDXu
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:14Z'
      message: 0 of 1 tasks done; no task is due before 2027-01-04T16:13:14Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:14Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  nextDueAt: '2027-01-04T16:13:14Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 573bfe54-8b28-8000-8000-000000000000
  rev: 1
  round: 0
  run: 573bfe548b28
  running: 0
  shape: add
  startedAt: '2027-01-04T15:13:14Z'
  state: Running
  step: add
  steps:
    - dueAt: '2027-01-04T16:13:14Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: 573bfe54-8b28-8000-8000-000000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched b4b38146-2659-4c6b-ab50-f9503d840695 Running
  creationTimestamp: '2027-01-04T15:13:20Z'
  generation: 1
  name: batched
  namespace: released
  uid: b4b38146-2659-4c6b-ab50-f9503d840695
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
  checkpoint: Aqig_PUJAQAAAgDbsoyKrjQAAQACAwEFBQEAAAUFAQAA7HD2ag
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:20Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:20Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/3
  resultTaskId: b4b38146-2659-8000-8000-000000000000
  rev: 1
  round: 0
  run: b4b381462659
  running: 1
  shape: '[echo]'
  startedAt: '2027-01-04T15:13:20Z'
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
    arpeggio.dev/ran: cache-running 68cc917f-77c8-451b-bbad-18dc39cd81a1 Running
  creationTimestamp: '2027-01-04T15:13:15Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: 68cc917f-77c8-451b-bbad-18dc39cd81a1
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
  checkpoint: AuWcg9MMAgAAAgDohoyKrjQAAAMDAQACBwADAwEAAGDi10Y
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:15Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:15Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 68cc917f-77c8-8000-8000-000000000000
  rev: 2
  round: 0
  run: 68cc917f77c8
  running: 1
  shape: gate → gate
  startedAt: '2027-01-04T15:13:15Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: 68cc917f-77c8-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 68cc917f-77c8-8000-8000-080000000000
  stuckPool: later
  tasks:
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting d8070a0c-9394-4c49-b6fa-b602a5179413 Running
  creationTimestamp: '2027-01-04T15:13:16Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: d8070a0c-9394-4c49-b6fa-b602a5179413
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
  checkpoint: Aujd5_IEAAAAAgDoj4yKrjQAAAEBAQAAAQEBAABoDUfS
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:16Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate is waiting for the result of an identical call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:16Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/1
  resultTaskId: d8070a0c-9394-8000-8000-000000000000
  rev: 0
  round: 0
  run: d8070a0c9394
  running: 0
  shape: gate
  startedAt: '2027-01-04T15:13:16Z'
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
    arpeggio.dev/objectless-run: arpeggio/ebe6f370-339d-8a7e-8c6f-1a859ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 146f1165-d966-4c6e-ac51-5db1e2e5a7e7 Failed
  creationTimestamp: '2027-01-04T15:13:12Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: 146f1165-d966-4c6e-ac51-5db1e2e5a7e7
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
  checkpoint: ArnTtuoKBAAAAgDX74uKrjQAAAMDAwABAyQAAwMBAADl6_40
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:12Z'
      message: 'task fickle (step 2) failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:12Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 2
  duration: 186ms
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: ebe6f370-339d-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-04T15:13:12Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 2/2
  resultTaskId: ebe6f370-339d-8000-8000-000000000000
  rev: 4
  round: 0
  run: ebe6f370339d
  runUid: ebe6f370-339d-8a7e-8c6f-1a859ca716a8
  running: 0
  shape: add → fickle
  startedAt: '2027-01-04T15:13:12Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: ebe6f370-339d-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: ebe6f370-339d-8000-8000-080000000000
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
    arpeggio.dev/ran: depending cee1b8b9-2e1c-422d-95a1-8777553e29e7 Running
  creationTimestamp: '2027-01-04T15:13:14Z'
  generation: 1
  name: depending
  namespace: released
  uid: cee1b8b9-2e1c-422d-95a1-8777553e29e7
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
  checkpoint: Ap7PsscDAwAAAgDV_4uKrjQAAAQEAQACAQAEBAEAABd8nZ8
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:14Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:14Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/3
  resultTaskId: cee1b8b9-2e1c-8000-8000-000000000000
  rev: 3
  round: 0
  run: cee1b8b92e1c
  running: 1
  shape: '[a, b, echo]'
  startedAt: '2027-01-04T15:13:14Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: cee1b8b9-2e1c-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: cee1b8b9-2e1c-8000-8000-080000000000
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
    arpeggio.dev/ran: giving-up 2032ffe0-8e1e-4174-9a5e-8f43b59cc415 Running
  creationTimestamp: '2027-01-04T15:13:19Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 2032ffe0-8e1e-4174-9a5e-8f43b59cc415
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aszzp5kFAwAAAgCSqoyKrjQAAAMDAQACBAADAwEAAF9dxhg
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:19Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:19Z'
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
      taskId: 2032ffe0-8e1e-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 2032ffe0-8e1e-8000-8000-000000000000
  rev: 3
  round: 0
  run: 2032ffe08e1e
  running: 1
  shape: '[fail]'
  startedAt: '2027-01-04T15:13:19Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 2032ffe0-8e1e-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 2032ffe0-8e1e-8000-8000-080000000000
  stuckPool: later
  tasks:
    - fail
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling 5601c3e2-ae25-4933-af03-de210ffcd0de Running
  creationTimestamp: '2027-01-04T15:13:20Z'
  generation: 1
  name: handling
  namespace: released
  uid: 5601c3e2-ae25-4933-af03-de210ffcd0de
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
  checkpoint: Apvzq8YHBAAAAgDls4yKrjQAAAQEAgABBQAEBAEAAGzbO-k
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:20Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:20Z'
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
      taskId: 5601c3e2-ae25-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 5601c3e2-ae25-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 5601c3e2-ae25-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5601c3e2ae25
  running: 0
  shape: add → add → gate
  startedAt: '2027-01-04T15:13:20Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 5601c3e2-ae25-8000-8000-000000000000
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
    arpeggio.dev/ran: nested 7297cdb2-65d7-4e0b-bca9-79ed8b7e3773 Running
  creationTimestamp: '2027-01-04T15:13:15Z'
  generation: 1
  name: nested
  namespace: released
  uid: 7297cdb2-65d7-4e0b-bca9-79ed8b7e3773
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
  checkpoint: A8ztz6YLAgAAAgD4ioyKrjQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAGidqz0
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:15Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:15Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 7297cdb2-65d7-8000-8000-000000000000
  rev: 2
  round: 0
  run: 7297cdb265d7
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-04T15:13:15Z'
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
    arpeggio.dev/ran: nested-lost 3c216f37-54a2-4961-8ded-79f325df3555 Running
  creationTimestamp: '2027-01-04T15:13:17Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: 3c216f37-54a2-4961-8ded-79f325df3555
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
  checkpoint: A8uAx78PAwAAAgDmmIyKrjQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAJQyrcw
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:17Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:17Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 3c216f37-54a2-8000-8000-000000000000
  rev: 3
  round: 0
  run: 3c216f3754a2
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-04T15:13:17Z'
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
    arpeggio.dev/ran: often-20270104-141400-vuvjqa-b1 e8879654-fc45-4662-af9e-5da6e3fce0b5 Running
    arpeggio.dev/scheduled-for: '2027-01-04T14:14:00Z'
  creationTimestamp: '2027-01-04T15:14:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270104-141400-vuvjqa-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 3d7ccfd8-9435-44c2-8ff0-bbd12964bf98
  uid: e8879654-fc45-4662-af9e-5da6e3fce0b5
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgDxs4-KrjQAAAEBAQAAAQEBAAAuK-3J
  conditions:
    - lastTransitionTime: '2027-01-04T15:14:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:14:10Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/1
  resultTaskId: e8879654-fc45-8000-8000-000000000000
  rev: 1
  round: 0
  run: e8879654fc45
  running: 1
  shape: echo
  startedAt: '2027-01-04T15:14:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: e8879654-fc45-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20270104-151410-vuvjqa 3ae85c1e-5a81-4e38-a81c-2c58a087c8ad Running
    arpeggio.dev/scheduled-for: '2027-01-04T15:14:10Z'
  creationTimestamp: '2027-01-04T15:14:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270104-151410-vuvjqa
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 3d7ccfd8-9435-44c2-8ff0-bbd12964bf98
  uid: 3ae85c1e-5a81-4e38-a81c-2c58a087c8ad
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgDis4-KrjQAAAEBAQAAAQEBAAAX-q0B
  conditions:
    - lastTransitionTime: '2027-01-04T15:14:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:14:10Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 3ae85c1e-5a81-8000-8000-000000000000
  rev: 1
  round: 0
  run: 3ae85c1e5a81
  running: 1
  shape: echo
  startedAt: '2027-01-04T15:14:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 3ae85c1e-5a81-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced b8714053-e14e-41cb-9703-6df497211f59 Running
  creationTimestamp: '2027-01-04T15:13:22Z'
  generation: 1
  name: replaced
  namespace: released
  uid: b8714053-e14e-41cb-9703-6df497211f59
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgDTwIyKrjQAAAEBAQAAAQEBAAC_0Ubu
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:22Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b8714053-e14e-8000-8000-000000040000
  rev: 2
  round: 0
  run: b8714053e14e
  running: 1
  shape: hand over
  startedAt: '2027-01-04T15:13:22Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: b8714053-e14e-8000-8000-000000000000
      worker: python-b56c768d7-qzl5l
  tasks:
    - hand over
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled 83529428-239b-4a20-a0a0-ecc8ef2b629b Succeeded
  creationTimestamp: '2027-01-04T15:13:14Z'
  generation: 1
  name: settled
  namespace: released
  uid: 83529428-239b-4a20-a0a0-ecc8ef2b629b
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:15Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 0.399
      running: 1.265
    settled: true
    slotSeconds:
      idle: 1.596
      running: 1.265
    steps:
      - gpuSeconds:
          idle: 0.399
          running: 1.265
        slotSeconds:
          idle: 1.596
          running: 1.265
        step: 0
        task: slow
  done: 1
  duration: 1.4s
  failed: 0
  failures: []
  finishedAt: '2027-01-04T15:13:15Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: 83529428-239b-8000-8000-000000000000
  rev: 4
  round: 0
  run: 83529428239b
  running: 0
  shape: slow
  startedAt: '2027-01-04T15:13:14Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: 83529428-239b-8000-8000-000000000000
      worker: worker@gpu-7f8cf5db8d-bwqrl
  tasks:
    - slow
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending dbc002ad-cd0c-4cec-8fe5-2693ae1cebdd Running
  creationTimestamp: '2027-01-04T15:13:18Z'
  generation: 1
  name: spending
  namespace: released
  uid: dbc002ad-cd0c-4cec-8fe5-2693ae1cebdd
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
  checkpoint: Aoi6wM0LBgAAAgCbn4yKrjQAAAMDAQACAQADAwEAAEYldr4
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:18Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:18Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.01
      running: 56.742
    settled: false
    slotSeconds:
      idle: 0.04
      running: 56.742
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.207
        slotSeconds:
          idle: 0
          running: 1.207
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.01
          running: 55.535
        slotSeconds:
          idle: 0.04
          running: 55.535
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/2
  resultTaskId: dbc002ad-cd0c-8000-8000-000000000000
  rev: 6
  round: 0
  run: dbc002adcd0c
  running: 1
  shape: slow → gate
  startedAt: '2027-01-04T15:13:18Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: dbc002ad-cd0c-8000-8000-040000000000
      worker: worker@gpu-7f8cf5db8d-bwqrl
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: dbc002ad-cd0c-8000-8000-080000000000
      worker: worker@gpu-7f8cf5db8d-bwqrl
  tasks:
    - slow
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated 479d4cde-8993-453c-b0d8-904703e5947f Running
  creationTimestamp: '2027-01-04T15:13:10Z'
  generation: 2
  name: templated
  namespace: released
  uid: 479d4cde-8993-453c-b0d8-904703e5947f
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
  checkpoint: AvS8gKIGAQAAAgDP6ouKrjQAAAMDAQAAAwMBAACQ6ZwB
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:11Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:11Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 479d4cde-8993-8000-8000-000000000000
  rev: 1
  round: 0
  run: 479d4cde8993
  running: 1
  shape: gate → echo
  startedAt: '2027-01-04T15:13:11Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: 479d4cde-8993-8000-8000-040000000000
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
    arpeggio.dev/ran: tolerant 23e381a2-4da3-448e-813b-e37d8f552f74 Running
  creationTimestamp: '2027-01-04T15:13:18Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: 23e381a2-4da3-448e-813b-e37d8f552f74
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
  checkpoint: AteH1e8KAwAAAgDNoYyKrjQAAAMDAQACBAADAwEAAO3SatI
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:18Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:18Z'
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
      taskId: 23e381a2-4da3-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 23e381a2-4da3-8000-8000-000000000000
  rev: 3
  round: 0
  run: 23e381a24da3
  running: 1
  shape: '[fail, gate]'
  startedAt: '2027-01-04T15:13:18Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 23e381a2-4da3-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: 23e381a2-4da3-8000-8000-080000000000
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
    arpeggio.dev/ran: vanishing 1058c807-2039-49d6-8aa9-6965d5e1fcc5 Running
  creationTimestamp: '2027-01-04T15:13:22Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: 1058c807-2039-49d6-8aa9-6965d5e1fcc5
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgCRwYyKrjQAAAEBAQAAAQEBAADaORTi
  conditions:
    - lastTransitionTime: '2027-01-04T15:13:22Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:13:22Z'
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
    runId: 1ee3a51af31d4143faeb71df58aa1db3472e9181
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 1058c807-2039-8000-8000-000000040000
  rev: 2
  round: 0
  run: 1058c8072039
  running: 1
  shape: hand over
  startedAt: '2027-01-04T15:13:22Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 1058c807-2039-8000-8000-000000000000
      worker: python-b56c768d7-qzl5l
  tasks:
    - hand over
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: 630a29a9-3dae-4fe6-91fa-e7a040df712b
  creationTimestamp: '2027-01-04T15:12:59Z'
  annotations:
    arpeggio.dev/shares: |
      released-1_shared_19f94eeabf17: released
      released-2_shared_2ee1e515d99d: other
    renewed.arpeggio.dev/19f94eeabf17: '85'
    renewed.arpeggio.dev/2ee1e515d99d: '83'
spec:
  holderIdentity: released-1_shared_19f94eeabf17
  leaseDurationSeconds: 4
  acquireTime: '2027-01-04T15:12:59.639000Z'
  renewTime: '2027-01-04T15:14:21.842000Z'
  leaseTransitions: 0
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: 1248b01d-6e92-4898-b4ea-ee9b7be2f41d
  creationTimestamp: '2027-01-04T15:13:01Z'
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
