# As they stood at 2027-01-08T16:52:31.354Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 67e21438-4bdc-485f-b5ba-997be6a45937
  creationTimestamp: '2027-01-08T16:51:27Z'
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
  uid: b0435bd4-3b13-4f0f-8651-f85000f25262
  creationTimestamp: '2027-01-08T16:51:22Z'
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
  key: Dy3vLlpHInsQPZwEx1SvEkZXetI0dg9H+sc+5O0ooyI=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 32017462-943c-401f-8d6c-5586f9571053
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: ahead
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: tasks are sent to queue ahead of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: amqp
  namespace: released
  uid: ea5666cd-1a9f-4497-a402-93dee1b0f423
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 4
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: d87ecebb-7dfb-4fe7-b84c-8ef314641215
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
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 4
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: the operator runs each canvas that is sent to queue amqp-workflows of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-workflows: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:50Z'
  generation: 1
  name: beats
  namespace: released
  uid: 56209f09-541f-44cb-958c-2b4ee0eef04b
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 4
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: tasks are sent to queue beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: 'cannot check whether RabbitMQ drops messages from queue beats: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:51:53Z'
  queueName: beats
  rateIn: 10/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:27Z'
  generation: 1
  name: default
  namespace: released
  uid: 555c0188-2cf5-4f04-a3dc-a278f5f9ba97
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 66/m
  rateOut: 66/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 90a5aa37-0e92-49e7-b15f-09ad15251a2f
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: delayed
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 2
  observedGeneration: 1
  queueName: delayed
  rateIn: 0/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: gpu
  namespace: released
  uid: ff2dc9dd-37c8-4862-9648-70b5b907655c
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: gpu
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
      runMs: 23326
      since: '2027-01-08T16:51:48Z'
      task: gate
      taskIds:
        - 49ed52c3-b4c4-8000-8000-080000000000
      total: 4
      usualMs: 4
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: gpu
  rateIn: 12/m
  rateOut: 12/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: later
  namespace: released
  uid: a8195b62-dbf3-46aa-bf5c-2a59e0c175c9
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:51:42Z'
  queueName: later
  rateIn: 35/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:27Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 7c504b21-4182-46a8-a1be-9f643e1c2a64
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-08T16:51:42Z'
  queueName: nobody
  rateIn: 8/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:50Z'
  generation: 1
  name: python
  namespace: released
  uid: 79788204-13d7-4371-a43e-7b9b1a8642d7
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: tasks are sent to queue python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 6/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: volume
  namespace: released
  uid: 7b44cb65-55d6-4848-8c6a-6e32a305263a
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 2
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: volume
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 9/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: workflows
  namespace: released
  uid: ef2c2ece-802b-44cd-a1cd-fb4152165b67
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
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
      - db: 0
        id: ff611e70b690b311d13786ec5cb637d73051902a
        prefix: ''
        server: 127.0.0.1:22035
    queueName: workflows
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the operator runs each canvas that is sent to queue workflows of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: 'the Redis at 127.0.0.1:22035 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:22035
      id: ff611e70b690b311d13786ec5cb637d73051902a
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
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: ahead
  namespace: released
  uid: a509958f-0f42-4639-b9b1-63ca56af810f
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
      - expectedAt: '2027-01-08T17:51:43Z'
        id: ahead/0
        pods: 1
        since: '2027-01-08T16:51:43Z'
        source: Timer
        work: step add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: 0 of 1 pods are ready; see the condition PodsSchedulable
      observedGeneration: 1
      reason: Progressing
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2027-01-08T16:51:43Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-08T16:51:43Z'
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: amqp
  namespace: released
  uid: f5bfee0f-e4fc-46cc-92e2-274622cb57b0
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
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
  creationTimestamp: '2027-01-08T16:51:27Z'
  generation: 1
  name: default
  namespace: released
  uid: dbbb2a0a-114e-4bef-8789-3b40134d4841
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
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 4d952c0a-35ad-42af-a7c3-8c529eb60f92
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
    - lastTransitionTime: '2027-01-08T16:51:33Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: a worker has reported no check of its GPUs
      observedGeneration: 1
      reason: Unverified
      status: Unknown
      type: GpusUsable
  continuesCanvases: true
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2027-01-08T16:51:31Z'
    unknownSeconds: 0
    until: '2027-01-08T16:51:31Z'
  gpuUse:
    sampledSeconds: 0
    since: '2027-01-08T16:51:31Z'
    unknownBecause: NoReading
    untouchedSeconds: 0
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
      - 1.6s
    usual: 1.6s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/tasks:1
        release: e6069ea3c95c084d
        sources: []
    image: registry.example/tasks:1
    release: e6069ea3c95c084d
    workingSince: '2027-01-08T16:51:44Z'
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: later
  namespace: released
  uid: 0f3dc602-8d1e-4e79-bdda-1bb345202b7f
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
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
  creationTimestamp: '2027-01-08T16:51:27Z'
  generation: 1
  name: nobody
  namespace: released
  uid: e772ae6b-a9bf-4e0b-a2bf-af561df6c91f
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
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
  creationTimestamp: '2027-01-08T16:51:50Z'
  generation: 2
  name: python
  namespace: released
  uid: 2db5c2b9-78bd-4896-b239-1ea0510d7a84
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
    - lastTransitionTime: '2027-01-08T16:51:55Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:51Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:51Z'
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
      lastTransitionTime: '2027-01-08T16:51:55Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-08T16:51:50Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2027-01-08T16:51:57Z'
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
      - 4s
    usual: 4s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: 671a398660c2de45
        sources: []
    image: registry.example/shop:1
    release: 671a398660c2de45
    workingSince: '2027-01-08T16:51:55Z'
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
  creationTimestamp: '2027-01-08T16:51:50Z'
  generation: 1
  name: timed
  namespace: released
  uid: 6cf154d4-4e8c-40ec-8e6f-854d90ef9518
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
        nextRunAt: '2027-01-09T16:51:51Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2027-01-08T16:51:54Z'
        lastQueue: beats
        lastRunAt: '2027-01-08T16:51:54Z'
        lastTaskId: 84049323-0c7e-4d39-b959-b5d48ce32743
        missed: 6
        name: often
        nextRunAt: '2027-01-08T16:51:55Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:51:51Z'
      message: no pod is running Celery beat yet; entries that are due will be sent once it has started
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T16:51:50Z'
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
  creationTimestamp: '2027-01-08T16:51:30Z'
  generation: 1
  name: volume
  namespace: released
  uid: ec12b2c4-184d-421b-a81b-bb25f4d2b28f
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
    - lastTransitionTime: '2027-01-08T16:51:31Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:51:30Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:51:30Z'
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
  uid: d83c285c-68ca-433f-974a-63fd6be2e02c
  generation: 2
  creationTimestamp: '2027-01-08T16:51:43Z'
  labels:
    app.kubernetes.io/instance: ahead
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: ahead
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.f3941481eb713eae
    arpeggio.dev/connection-digest: cf2f52438fa55a1a9ce90a7f42e055fd5d884be8dc32198236577590e81a238d
    arpeggio.dev/first-release: f3941481eb713eae
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: ahead
      uid: a509958f-0f42-4639-b9b1-63ca56af810f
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
        arpeggio.dev/connection-version: 9e61158f-1092-4e5a-928e-495b94c4ba8e/366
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
      lastUpdateTime: '2027-01-08T16:51:43Z'
      lastTransitionTime: '2027-01-08T16:51:43Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-794df9986d" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2027-01-08T16:51:43Z'
      lastTransitionTime: '2027-01-08T16:51:43Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: b38b0eb9-2ea3-4320-9494-77eb4340fc5c
  generation: 2
  creationTimestamp: '2027-01-08T16:51:30Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.413c091d3cf1e576
    arpeggio.dev/connection-digest: c9578686536607a48e19d18e7b473e4b425007454f3d8af60c5d7b5d2904bf4b
    arpeggio.dev/first-release: 413c091d3cf1e576
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: f5bfee0f-e4fc-46cc-92e2-274622cb57b0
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
        arpeggio.dev/connection-version: a0860b88-8151-437b-be91-d220ca880ef1/381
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
      lastUpdateTime: '2027-01-08T16:51:30Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-d497dbff6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: c72fa1cd-77f5-422b-8215-7d1af7e8c4b4
  generation: 2
  creationTimestamp: '2027-01-08T16:51:30Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: cf2f52438fa55a1a9ce90a7f42e055fd5d884be8dc32198236577590e81a238d
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: dbbb2a0a-114e-4bef-8789-3b40134d4841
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
        arpeggio.dev/connection-version: 9e61158f-1092-4e5a-928e-495b94c4ba8e/366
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
      lastUpdateTime: '2027-01-08T16:51:30Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-c6694f468" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 9440ef29-f522-43a8-b199-ca6ee5ffb735
  generation: 1
  creationTimestamp: '2027-01-08T16:51:31Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f06bf7c5b9678b3f.e6069ea3c95c084d
    arpeggio.dev/connection-digest: cf2f52438fa55a1a9ce90a7f42e055fd5d884be8dc32198236577590e81a238d
    arpeggio.dev/first-release: e6069ea3c95c084d
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 4d952c0a-35ad-42af-a7c3-8c529eb60f92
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
        arpeggio.dev/connection-version: 9e61158f-1092-4e5a-928e-495b94c4ba8e/366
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
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:31Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:41Z'
      lastTransitionTime: '2027-01-08T16:51:31Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-5cfbd69b97" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 823a1290-4fdd-4fc3-89a3-8012614da179
  generation: 2
  creationTimestamp: '2027-01-08T16:51:30Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.d780a74aeeb5160b
    arpeggio.dev/connection-digest: cf2f52438fa55a1a9ce90a7f42e055fd5d884be8dc32198236577590e81a238d
    arpeggio.dev/first-release: d780a74aeeb5160b
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: 0f3dc602-8d1e-4e79-bdda-1bb345202b7f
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
        arpeggio.dev/connection-version: 9e61158f-1092-4e5a-928e-495b94c4ba8e/366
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
      lastUpdateTime: '2027-01-08T16:51:30Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-7845ff5d9d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 6b45a81b-de70-4cb6-9cb1-89177dad10e4
  generation: 2
  creationTimestamp: '2027-01-08T16:51:30Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: cf2f52438fa55a1a9ce90a7f42e055fd5d884be8dc32198236577590e81a238d
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: e772ae6b-a9bf-4e0b-a2bf-af561df6c91f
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
        arpeggio.dev/connection-version: 9e61158f-1092-4e5a-928e-495b94c4ba8e/366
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
      lastUpdateTime: '2027-01-08T16:51:30Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-76cbf6d754" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: 44511c5c-8e4b-477d-a831-35d72e777c3f
  generation: 2
  creationTimestamp: '2027-01-08T16:51:30Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.91eaaead27754d49
    arpeggio.dev/connection-digest: 5b12f9b9e005616282e0d7f9bae31d744b243c0307db10d988ba4e4da9aa35c1
    arpeggio.dev/first-release: 91eaaead27754d49
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: ec12b2c4-184d-421b-a81b-bb25f4d2b28f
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
        arpeggio.dev/connection-version: ffd90f37-e0fc-4192-9360-873a53658b2a/379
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
      lastUpdateTime: '2027-01-08T16:51:30Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:51:31Z'
      lastTransitionTime: '2027-01-08T16:51:30Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-f9c6bf456" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2027-01-08T16:51:40Z'
  generation: 2
  name: train
  namespace: released
  uid: cf486cc6-cfc2-453f-8a25-e1c5e26b5768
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
    - lastTransitionTime: '2027-01-08T16:51:40Z'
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
  creationTimestamp: '2027-01-08T16:52:00Z'
  generation: 2
  name: often
  namespace: released
  uid: 33cd1a02-6a18-4c1e-ab26-008f86c7501a
spec:
  backfill:
    from: '2027-01-08T15:52:00Z'
    maxRunning: 1
    to: '2027-01-08T15:52:20Z'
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
      time: '2027-01-08T15:52:00Z'
      uid: 3ad9fbba-6e91-432d-9244-9b3175760d80
      workflow: often-20270108-155200-dm02i1-b1
    - time: '2027-01-08T16:52:10Z'
      uid: fa70a247-9dc7-469d-9217-9a4ff19d121b
      workflow: often-20270108-165210-dm02i1
  backfill:
    cursor: '2027-01-08T15:52:00Z'
    failed: 0
    from: '2027-01-08T15:52:00Z'
    generation: 1
    started: 1
    state: Running
    through: '2027-01-08T15:52:20Z'
    to: '2027-01-08T15:52:20Z'
  behind:
    skipped: 0
    workflow: often-20270108-165210-dm02i1
  conditions:
    - lastTransitionTime: '2027-01-08T16:52:00Z'
      message: the run scheduled for 2027-01-08T16:52:20Z is waiting for often-20270108-165210-dm02i1 to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2027-01-08T16:52:10Z'
  lastRun:
    lastSuccessTime: '2027-01-08T16:52:00Z'
    previousTime: '2027-01-08T16:52:00Z'
    time: '2027-01-08T16:52:10Z'
    workflow: often-20270108-165210-dm02i1
  nextRun: '2027-01-08T16:52:30Z'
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
    time: '2027-01-08T16:52:20Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead 79f3573e-e6a1-4f54-9bbc-730e5c5eb045 Running
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 79f3573e-e6a1-4f54-9bbc-730e5c5eb045
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgCsttqxrzQAAAEBAQAAAQEBAABJn7J8
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:43Z'
      message: 0 of 1 tasks done; no task is due before 2027-01-08T17:51:43Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:43Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  nextDueAt: '2027-01-08T17:51:43Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 79f3573e-e6a1-8000-8000-000000000000
  rev: 1
  round: 0
  run: 79f3573ee6a1
  running: 0
  shape: add
  startedAt: '2027-01-08T16:51:43Z'
  state: Running
  step: add
  steps:
    - dueAt: '2027-01-08T17:51:43Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: 79f3573e-e6a1-8000-8000-000000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched 8fd5fe66-b22c-40c4-9ce0-a3b90b551d2a Running
  creationTimestamp: '2027-01-08T16:51:49Z'
  generation: 1
  name: batched
  namespace: released
  uid: 8fd5fe66-b22c-40c4-9ce0-a3b90b551d2a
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
  checkpoint: Aqig_PUJAQAAAgDL4tqxrzQAAQACAwEFBQEAAAUFAQAAOtRvHg
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:49Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:49Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 8fd5fe66-b22c-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8fd5fe66b22c
  running: 1
  shape: '[echo]'
  startedAt: '2027-01-08T16:51:49Z'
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
    arpeggio.dev/ran: cache-running 8f125e80-2a0a-4a0c-a2a1-24392624ee26 Running
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: 8f125e80-2a0a-4a0c-a2a1-24392624ee26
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
  checkpoint: AuWcg9MMAgAAAgD2uNqxrzQAAAMDAQACBwADAwEAAJL28E0
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:43Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:43Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 8f125e80-2a0a-8000-8000-000000000000
  rev: 2
  round: 0
  run: 8f125e802a0a
  running: 1
  shape: gate → gate
  startedAt: '2027-01-08T16:51:43Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: 8f125e80-2a0a-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 8f125e80-2a0a-8000-8000-080000000000
  stuckPool: later
  tasks:
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting 177d8a16-f46a-4208-a3ea-65672f302003 Running
  creationTimestamp: '2027-01-08T16:51:45Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: 177d8a16-f46a-4208-a3ea-65672f302003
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
  checkpoint: Aujd5_IEAAAAAgC-x9qxrzQAAAEBAQAAAQEBAABIwQLq
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:45Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate is waiting for the result of an identical call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:45Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 177d8a16-f46a-8000-8000-000000000000
  rev: 0
  round: 0
  run: 177d8a16f46a
  running: 0
  shape: gate
  startedAt: '2027-01-08T16:51:45Z'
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
    arpeggio.dev/celery-send-id: e49785e1ebf8.e49785e1ebf8
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
    arpeggio.dev/celery-task-queue: workflows
    arpeggio.dev/objectless-run: arpeggio/279bc998-60cf-8a7e-8760-04969ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 96ca1299-2ee2-4d82-a7b2-ef3858b9d944 Failed
  creationTimestamp: '2027-01-08T16:51:41Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: 96ca1299-2ee2-4d82-a7b2-ef3858b9d944
spec:
  celeryCanvas: sealed:t8PX7MTAhNaNqQ0s9+xQ9uPmLI9SbWQzeWB0B01A2QxlOTNlFNc+lTJ7iS2bsTTluIjQU71obcwgzCVqe1uPNyDyWQ2OUdwKEKJepIQ9A71oTZmyuQXqZTwyEcqXR93VB1BaIGQCzCE7H8M0bouOMvjex9/NJroqRmAzbkBNfGvF6PN3NaTCeA/9bT+W+M4orG7bPOE5HKdRATIhaL2S4IjrFuC3vw55nCWrtXjm9P3LQJHC7waNLBmiJI2f8v4HvFRn3R/lSDOWF3JSnM231Ch9sJyK0FJLGhFgL74v5pzFQ8hkYdmOmlSvU2jKaT38d3eCuPsReyZwroWrNGzszYW7FxeN03jLZJNTxKNHt/4ZvTo8BiCXb7BpMQNINZ8RGQnsvTLFmelqAMRlzEVEb+Gu/aCzW9WrNnyIWI0JhivyWaV4WM5eAadFbIyug2Ri3EXPgx1M+NPwqDgDmg5R+tr9em7y4jOGJEkCvyYip+ZAS+r6hTz6Eg== xZG9bsMwDIRfpbipBWjAzm+rtWifIFuSgbaoRrAsobKEDIbevVANdOvQqRM/4o7EEVxgQpw4QXWEGEKCWjBar6HwemPrQZhk6iXOUOcf6cTzCEKqRYG1BoHjR/VcCeN9ZSwXPPqQHuZbuPunC1SKWQoIdppy4t4JlGE3CyH4d7YuR4FCJRCc9eO6sNJbjCGu7WeWXH1aDGeXUOiXYMYOo5P/zXb9y3whzOK/n2DrOS+6G458aJut2W+anbR988zdrjn0R9kMe9327RalfAE=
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
  checkpoint: ArnTtuoKBQAAAgDLptqxrzQAAAMDAwABAyQAAwMBAAAV5kmO
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:41Z'
      message: 'task fickle (step 2) failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:41Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 2
  duration: 156ms
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: 279bc998-60cf-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2027-01-08T16:51:41Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 2/2
  resultTaskId: 279bc998-60cf-8000-8000-000000000000
  rev: 5
  round: 0
  run: 279bc99860cf
  runUid: 279bc998-60cf-8a7e-8760-04969ca716a8
  running: 0
  shape: add → fickle
  startedAt: '2027-01-08T16:51:41Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 279bc998-60cf-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: 279bc998-60cf-8000-8000-080000000000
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
    arpeggio.dev/ran: depending cbda2109-b47d-4ebb-a474-74b34e5399d0 Running
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: depending
  namespace: released
  uid: cbda2109-b47d-4ebb-a474-74b34e5399d0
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
  checkpoint: Ap7PsscDAgAAAgDctdqxrzQAAAQEAQACAQAEBAEAAPm3nRU
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:43Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:43Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 1/3
  resultTaskId: cbda2109-b47d-8000-8000-000000000000
  rev: 2
  round: 0
  run: cbda2109b47d
  running: 1
  shape: '[a, b, echo]'
  startedAt: '2027-01-08T16:51:43Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: cbda2109-b47d-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: cbda2109-b47d-8000-8000-080000000000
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
    arpeggio.dev/ran: giving-up 7da4dee0-6e36-46d1-87f9-8fa88cdd4ba1 Running
  creationTimestamp: '2027-01-08T16:51:48Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 7da4dee0-6e36-46d1-87f9-8fa88cdd4ba1
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aszzp5kFAwAAAgD02dqxrzQAAAMDAQACBAADAwEAAMSd0uo
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:48Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:48Z'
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
      taskId: 7da4dee0-6e36-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 7da4dee0-6e36-8000-8000-000000000000
  rev: 3
  round: 0
  run: 7da4dee06e36
  running: 1
  shape: '[fail]'
  startedAt: '2027-01-08T16:51:48Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 7da4dee0-6e36-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 7da4dee0-6e36-8000-8000-080000000000
  stuckPool: later
  tasks:
    - fail
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling bf3a7432-8c6e-41fe-b817-932b83fa26d4 Running
  creationTimestamp: '2027-01-08T16:51:49Z'
  generation: 1
  name: handling
  namespace: released
  uid: bf3a7432-8c6e-41fe-b817-932b83fa26d4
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
  checkpoint: Apvzq8YHBQAAAgDY49qxrzQAAAQEAgABBQAEBAEAAD00Qn4
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:49Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:49Z'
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
      taskId: bf3a7432-8c6e-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: bf3a7432-8c6e-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 1/1
  resultTaskId: bf3a7432-8c6e-8000-8000-000000000000
  rev: 5
  round: 0
  run: bf3a74328c6e
  running: 0
  shape: add → add → gate
  startedAt: '2027-01-08T16:51:49Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: bf3a7432-8c6e-8000-8000-000000000000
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
    arpeggio.dev/ran: nested b7d71a2a-544f-4637-bce3-b849dcb0c3ee Running
  creationTimestamp: '2027-01-08T16:51:44Z'
  generation: 1
  name: nested
  namespace: released
  uid: b7d71a2a-544f-4637-bce3-b849dcb0c3ee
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
  checkpoint: A8ztz6YLBQAAAgD3vdqxrzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAJ7nSFg
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:44Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:44Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 3/6
  resultTaskId: b7d71a2a-544f-8000-8000-000000000000
  rev: 5
  round: 0
  run: b7d71a2a544f
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-08T16:51:44Z'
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
    arpeggio.dev/ran: nested-lost e79edce6-7094-4f19-a455-6e3fde018cff Running
  creationTimestamp: '2027-01-08T16:51:45Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: e79edce6-7094-4f19-a455-6e3fde018cff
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
  checkpoint: A8uAx78PBAAAAgDhxtqxrzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAHug_nw
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:45Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:45Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 3/6
  resultTaskId: e79edce6-7094-8000-8000-000000000000
  rev: 4
  round: 0
  run: e79edce67094
  running: 3
  shape: '[[gate → echo]]'
  startedAt: '2027-01-08T16:51:45Z'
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
    arpeggio.dev/ran: often-20270108-155200-dm02i1-b1 3ad9fbba-6e91-432d-9244-9b3175760d80 Running
    arpeggio.dev/scheduled-for: '2027-01-08T15:52:00Z'
  creationTimestamp: '2027-01-08T16:52:00Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270108-155200-dm02i1-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 33cd1a02-6a18-4c1e-ab26-008f86c7501a
  uid: 3ad9fbba-6e91-432d-9244-9b3175760d80
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgD8u9uxrzQAAAEBAQAAAQEBAABXUs3X
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:52:00Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:52:00Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 3ad9fbba-6e91-8000-8000-000000000000
  rev: 1
  round: 0
  run: 3ad9fbba6e91
  running: 1
  shape: echo
  startedAt: '2027-01-08T16:52:00Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 3ad9fbba-6e91-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20270108-165210-dm02i1 fa70a247-9dc7-469d-9217-9a4ff19d121b Running
    arpeggio.dev/scheduled-for: '2027-01-08T16:52:10Z'
  creationTimestamp: '2027-01-08T16:52:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20270108-165210-dm02i1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: 33cd1a02-6a18-4c1e-ab26-008f86c7501a
  uid: fa70a247-9dc7-469d-9217-9a4ff19d121b
spec:
  queue: later
  task: echo
status:
  blockedBy: PoolScaledToZero
  checkpoint: Asac-Y4LAQAAAgD0hdyxrzQAAAEBAQAAAQEBAADd3pqC
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:52:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:52:10Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: fa70a247-9dc7-8000-8000-000000000000
  rev: 1
  round: 0
  run: fa70a2479dc7
  running: 1
  shape: echo
  startedAt: '2027-01-08T16:52:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: fa70a247-9dc7-8000-8000-000000000000
  stuckPool: later
  tasks:
    - echo
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced eb8c514a-e2a5-4a1b-bd12-f258423cbb7c Running
  creationTimestamp: '2027-01-08T16:51:52Z'
  generation: 1
  name: replaced
  namespace: released
  uid: eb8c514a-e2a5-4a1b-bd12-f258423cbb7c
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgD--dqxrzQAAAEBAQAAAQEBAADiNjGa
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:52Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:52Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: eb8c514a-e2a5-8000-8000-000000040000
  rev: 2
  round: 0
  run: eb8c514ae2a5
  running: 1
  shape: hand over
  startedAt: '2027-01-08T16:51:52Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: eb8c514a-e2a5-8000-8000-000000000000
      worker: python-586f5b69d7-r6h4c
  tasks:
    - hand over
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled 8d61aee0-02dd-4643-91a6-6871eda7b9c3 Succeeded
  creationTimestamp: '2027-01-08T16:51:43Z'
  generation: 1
  name: settled
  namespace: released
  uid: 8d61aee0-02dd-4643-91a6-6871eda7b9c3
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:44Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 0.594
      running: 1.22
    settled: true
    slotSeconds:
      idle: 2.376
      running: 1.22
    steps:
      - gpuSeconds:
          idle: 0.594
          running: 1.22
        slotSeconds:
          idle: 2.376
          running: 1.22
        step: 0
        task: slow
  done: 1
  duration: 1.3s
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:51:44Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 0
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: 8d61aee0-02dd-8000-8000-000000000000
  rev: 4
  round: 0
  run: 8d61aee002dd
  running: 0
  shape: slow
  startedAt: '2027-01-08T16:51:43Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: 8d61aee0-02dd-8000-8000-000000000000
      worker: worker@gpu-5cfbd69b97-b47sc
  tasks:
    - slow
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending 49ed52c3-b4c4-485a-a849-6b100c413e7a Running
  creationTimestamp: '2027-01-08T16:51:47Z'
  generation: 1
  name: spending
  namespace: released
  uid: 49ed52c3-b4c4-485a-a849-6b100c413e7a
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
  checkpoint: Aoi6wM0LBgAAAgDe1dqxrzQAAAMDAQACAQADAwEAAFXdbcY
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:47Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:47Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.014
      running: 26.568
    settled: false
    slotSeconds:
      idle: 0.056
      running: 26.568
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.208
        slotSeconds:
          idle: 0
          running: 1.208
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.014
          running: 25.36
        slotSeconds:
          idle: 0.056
          running: 25.36
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  images:
    - image: registry.example/tasks:1
      pool: gpu
      release: e6069ea3c95c084d
      steps:
        - 1
        - 2
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 49ed52c3-b4c4-8000-8000-000000000000
  rev: 6
  round: 0
  run: 49ed52c3b4c4
  running: 1
  shape: slow → gate
  startedAt: '2027-01-08T16:51:47Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: 49ed52c3-b4c4-8000-8000-040000000000
      worker: worker@gpu-5cfbd69b97-b47sc
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: 49ed52c3-b4c4-8000-8000-080000000000
      worker: worker@gpu-5cfbd69b97-b47sc
  tasks:
    - slow
    - gate
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated 7776e5cc-c12c-4147-9c6e-5a1041702064 Running
  creationTimestamp: '2027-01-08T16:51:40Z'
  generation: 2
  name: templated
  namespace: released
  uid: 7776e5cc-c12c-4147-9c6e-5a1041702064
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
  checkpoint: AvS8gKIGAQAAAgDVpNqxrzQAAAMDAQAAAwMBAAD72Tel
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:41Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:41Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 7776e5cc-c12c-8000-8000-000000000000
  rev: 1
  round: 0
  run: 7776e5ccc12c
  running: 1
  shape: gate → echo
  startedAt: '2027-01-08T16:51:41Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: 7776e5cc-c12c-8000-8000-040000000000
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
    arpeggio.dev/ran: tolerant 8d7ab297-c18f-44ce-9dc2-31646d285f4e Running
  creationTimestamp: '2027-01-08T16:51:46Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: 8d7ab297-c18f-44ce-9dc2-31646d285f4e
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
  checkpoint: AteH1e8KAwAAAgCm0dqxrzQAAAMDAQACBAADAwEAABCD-ek
  conditions:
    - causes:
        - detail: WorkerPool later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-08T16:51:47Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:47Z'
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
      taskId: 8d7ab297-c18f-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 8d7ab297-c18f-8000-8000-000000000000
  rev: 3
  round: 0
  run: 8d7ab297c18f
  running: 1
  shape: '[fail, gate]'
  startedAt: '2027-01-08T16:51:46Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 8d7ab297-c18f-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: 8d7ab297-c18f-8000-8000-080000000000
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
    arpeggio.dev/ran: vanishing fe9c0994-0e00-4930-9813-ad4b25746b0b Running
  creationTimestamp: '2027-01-08T16:51:52Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: fe9c0994-0e00-4930-9813-ad4b25746b0b
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgCx-tqxrzQAAAEBAQAAAQEBAACk4BJf
  conditions:
    - lastTransitionTime: '2027-01-08T16:51:52Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:51:52Z'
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
    runId: ff611e70b690b311d13786ec5cb637d73051902a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: fe9c0994-0e00-8000-8000-000000040000
  rev: 2
  round: 0
  run: fe9c09940e00
  running: 1
  shape: hand over
  startedAt: '2027-01-08T16:51:52Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: fe9c0994-0e00-8000-8000-000000000000
      worker: python-586f5b69d7-r6h4c
  tasks:
    - hand over
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: f282bae1-076f-43c4-8dad-8a99fdb84533
  creationTimestamp: '2027-01-08T16:51:30Z'
  annotations:
    arpeggio.dev/shares: |
      released-1_shared_9422dc5f79a1: released
      released-2_shared_77c2708f7bf3: other
    renewed.arpeggio.dev/77c2708f7bf3: 58 sealing
    renewed.arpeggio.dev/9422dc5f79a1: 59 sealing
spec:
  holderIdentity: released-1_shared_9422dc5f79a1
  leaseDurationSeconds: 4
  acquireTime: '2027-01-08T16:51:30.226000Z'
  renewTime: '2027-01-08T16:52:26.679000Z'
  leaseTransitions: 0
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: d2c325db-2985-46e8-a162-f600bc8b6b9a
  creationTimestamp: '2027-01-08T16:51:30Z'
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
