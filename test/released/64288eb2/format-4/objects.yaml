# As they stood at 2026-12-30T02:28:05.915Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 994045cd-fe6d-4045-9561-ad1371ba3ad9
  creationTimestamp: '2026-12-30T02:23:01Z'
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
  creationTimestamp: '2026-12-30T02:23:28Z'
  generation: 1
  name: amqp-later
  namespace: released
  uid: e19c0db3-0c3b-467f-a541-54239bac05f2
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: tasks go to amqp-later of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:36Z'
      message: 'whether RabbitMQ drops messages of amqp-later is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-later
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:30Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: 099bd62f-615b-4c03-95a1-75b49c9885f7
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: each canvas in amqp-workflows of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:38Z'
      message: 'whether RabbitMQ drops messages of amqp-workflows is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2026-12-30T02:23:39Z'
      message: no bound holds a canvas back
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-workflows
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:27Z'
  generation: 1
  name: celery-logging
  namespace: released
  uid: 3c90bb0b-df86-4e53-96bb-d247615e98d7
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: tasks go to celery-logging of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: celery-logging
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:01Z'
  generation: 1
  name: default
  namespace: released
  uid: 5d99ec3f-cce1-4506-9098-bb3b0bfe1ad6
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: tasks go to default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: default
  rateIn: 6/m
  rateOut: 7/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:26Z'
  generation: 1
  name: later
  namespace: released
  uid: dadd2236-422f-4dca-a519-0401142956d5
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: tasks go to later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:24:27Z'
  queueName: later
  rateIn: 2/m
  rateOut: 0/m
  scheduled: 1
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:27Z'
  generation: 1
  name: logging
  namespace: released
  uid: ef07e029-de35-4754-8186-cfb725cfc2fa
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: tasks go to logging of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: logging
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:01Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 71c3cbf8-b258-488e-95f2-7a47b88c2f5d
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: tasks go to nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: nobody
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:50Z'
  generation: 1
  name: rabbit-debounced
  namespace: released
  uid: ed9247ef-3e29-4c64-b743-2495738885e7
spec:
  connection: rabbit
  unique:
    - debounce: 30s
      keep: Last
      key: args[0]
      task: gate
    - debounce: 1h
      keep: Last
      key: args[0]
      task: fickle
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: tasks go to rabbit-debounced of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:52Z'
      message: 'whether RabbitMQ drops messages of rabbit-debounced is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  merged: 2
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:22Z'
  parked: 4
  queueName: rabbit-debounced
  rateIn: 2/m
  rateOut: 0/m
  scheduled: 0
  startable: 0
  waiting: 4
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: rabbit-mutex
  namespace: released
  uid: 42dccd2b-b23b-4012-873a-6a17a44d83c4
spec:
  connection: rabbit
  perKey:
    key: args[0]
    maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: tasks go to rabbit-mutex of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: 'whether RabbitMQ drops messages of rabbit-mutex is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 2
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:22Z'
  parked: 8
  queueName: rabbit-mutex
  rateIn: 7/m
  rateOut: 0/m
  scheduled: 0
  startable: 2
  waiting: 8
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: rabbit-rated
  namespace: released
  uid: 8ecee008-6a86-48a3-a741-0be0692a0b55
spec:
  connection: rabbit
  perKey:
    key: headers.tenant
    rateLimit: 1/h
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: tasks go to rabbit-rated of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:51Z'
      message: 'whether RabbitMQ drops messages of rabbit-rated is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:22Z'
  parked: 3
  queueName: rabbit-rated
  rateIn: 3/m
  rateOut: 1/m
  scheduled: 0
  startable: 2
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: rabbit-unique
  namespace: released
  uid: cbbd8093-c3bd-47e6-a0bd-1316478416a4
spec:
  connection: rabbit
  unique:
    - key: args[0]
      task: gate
    - keep: Last
      key: args[0]
      task: reporting
    - task: fickle
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: tasks go to rabbit-unique of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:52Z'
      message: 'whether RabbitMQ drops messages of rabbit-unique is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 2
  merged: 7
  observedGeneration: 1
  oldestSince: '2026-12-30T02:26:40Z'
  parked: 11
  queueName: rabbit-unique
  rateIn: 2/m
  rateOut: 1/m
  scheduled: 0
  startable: 4
  waiting: 11
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: redis-debounced
  namespace: released
  uid: 5cebb072-1a1e-4fb0-9d98-64c2dec32a0f
spec:
  connection: redis
  unique:
    - debounce: 30s
      keep: Last
      key: args[0]
      task: gate
    - debounce: 1h
      keep: Last
      key: args[0]
      task: fickle
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:51Z'
      message: tasks go to redis-debounced of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  merged: 2
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:26Z'
  parked: 4
  queueName: redis-debounced
  rateIn: 4/m
  rateOut: 0/m
  scheduled: 0
  startable: 0
  waiting: 4
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: redis-mutex
  namespace: released
  uid: 0bb040df-315f-4642-96d0-fe81b2fbd1d6
spec:
  connection: redis
  perKey:
    key: args[0]
    maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:51Z'
      message: tasks go to redis-mutex of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 2
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:25Z'
  parked: 8
  queueName: redis-mutex
  rateIn: 8/m
  rateOut: 0/m
  scheduled: 0
  startable: 2
  waiting: 8
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: redis-rated
  namespace: released
  uid: ee2272ed-75f7-4e04-a574-428fd3bc8257
spec:
  connection: redis
  perKey:
    key: headers.tenant
    rateLimit: 1/h
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:51Z'
      message: tasks go to redis-rated of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:26Z'
  parked: 3
  queueName: redis-rated
  rateIn: 3/m
  rateOut: 0/m
  scheduled: 0
  startable: 2
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:49Z'
  generation: 1
  name: redis-unique
  namespace: released
  uid: 09155c45-5934-4122-b9a7-eeed308868e3
spec:
  connection: redis
  unique:
    - key: args[0]
      task: gate
    - keep: Last
      key: args[0]
      task: reporting
    - task: fickle
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:51Z'
      message: tasks go to redis-unique of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 2
  merged: 7
  observedGeneration: 1
  oldestSince: '2026-12-30T02:26:22Z'
  parked: 11
  queueName: redis-unique
  rateIn: 10/m
  rateOut: 0/m
  scheduled: 0
  startable: 4
  waiting: 11
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:28Z'
  generation: 1
  name: volume
  namespace: released
  uid: e4c496cd-af0b-468b-9144-70b0fada9812
spec:
  connection: volume
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:33Z'
      message: tasks go to volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: volume
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:29Z'
  generation: 1
  name: volume-later
  namespace: released
  uid: 70b6b901-fdc5-4a50-b749-9159a03f7f23
spec:
  connection: volume
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:33Z'
      message: tasks go to volume-later of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:24:06Z'
  queueName: volume-later
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:30Z'
  generation: 1
  name: workflows
  namespace: released
  uid: 4a84af7b-9f91-4c50-982b-7b83c5603d7b
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:30Z'
      message: each canvas in workflows of connection arpeggio becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:33Z'
      message: no bound holds a canvas back
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: workflows
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:28Z'
  generation: 1
  name: amqp-later
  namespace: released
  uid: 1e14bf2e-dd28-4021-b99e-b653ba9f353a
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - amqp-later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:29Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=amqp-later
  slots:
    busy: 0
    free: 0
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:01Z'
  generation: 1
  name: default
  namespace: released
  uid: c1d1eaf6-8637-4752-afb9-1bc619e1bded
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
    - lastTransitionTime: '2026-12-30T02:23:38Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:28Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:27Z'
  generation: 1
  name: later
  namespace: released
  uid: 5457b5b5-0e1f-48ab-a54d-be272c2fac61
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - later
    - logging
    - celery-logging
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:38Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:28Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:01Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 03c42270-2f8d-41a6-b9fb-10d6591c495d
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
    - lastTransitionTime: '2026-12-30T02:23:38Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:28Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:28Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:50Z'
  generation: 1
  name: rabbit-mutex
  namespace: released
  uid: ad25df88-a419-4a11-b773-f068b895f98f
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - rabbit-mutex
    - rabbit-rated
    - rabbit-unique
    - rabbit-debounced
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:27Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:50Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit-mutex
  slots:
    busy: 0
    free: 0
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:50Z'
  generation: 1
  name: redis-mutex
  namespace: released
  uid: d40cb52e-a0af-43d1-b3ab-0941b0edab5d
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - redis-mutex
    - redis-rated
    - redis-unique
    - redis-debounced
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:50Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=redis-mutex
  slots:
    busy: 0
    free: 0
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:29Z'
  generation: 1
  name: volume
  namespace: released
  uid: a0aebb09-b4e3-4a6a-b943-189203e1111a
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - volume
    - volume-later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:29Z'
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
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp-later
  namespace: released
  uid: 0ffaf2e1-91c2-4f22-b18a-5e18817c9d79
  generation: 2
  creationTimestamp: '2026-12-30T02:23:32Z'
  labels:
    app.kubernetes.io/instance: amqp-later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp-later
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp-later
      uid: 1e14bf2e-dd28-4021-b99e-b653ba9f353a
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: amqp-later
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: amqp-later
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: amqp-later
      annotations:
        arpeggio.dev/connection-version: 2a5cd0ca-f048-4270-ba2e-638deadb7092/405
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
              value: amqp-later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: amqp-later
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
      lastUpdateTime: '2026-12-30T02:23:35Z'
      lastTransitionTime: '2026-12-30T02:23:35Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:41Z'
      lastTransitionTime: '2026-12-30T02:23:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-later-6454597997" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 1ede0ee0-4165-4e52-bca2-a1a3810803dd
  generation: 2
  creationTimestamp: '2026-12-30T02:23:32Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: c1d1eaf6-8637-4752-afb9-1bc619e1bded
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
        arpeggio.dev/connection-version: 7b62253c-93ff-4aea-be10-66b0cb242344/385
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
      lastUpdateTime: '2026-12-30T02:23:35Z'
      lastTransitionTime: '2026-12-30T02:23:35Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:41Z'
      lastTransitionTime: '2026-12-30T02:23:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-675c8c4b78" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 1d53edb7-13c3-4ed5-8cdd-a3cfa9cbc49e
  generation: 2
  creationTimestamp: '2026-12-30T02:23:32Z'
  labels:
    app.kubernetes.io/instance: later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: later
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: later
      uid: 5457b5b5-0e1f-48ab-a54d-be272c2fac61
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
        arpeggio.dev/connection-version: 7b62253c-93ff-4aea-be10-66b0cb242344/385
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
              value: later,logging,celery-logging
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
      lastUpdateTime: '2026-12-30T02:23:35Z'
      lastTransitionTime: '2026-12-30T02:23:35Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:41Z'
      lastTransitionTime: '2026-12-30T02:23:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-856fbb69cf" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 3334baeb-2e75-4656-8caa-92a35138ac1f
  generation: 2
  creationTimestamp: '2026-12-30T02:23:32Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 03c42270-2f8d-41a6-b9fb-10d6591c495d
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
        arpeggio.dev/connection-version: 7b62253c-93ff-4aea-be10-66b0cb242344/385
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
      lastUpdateTime: '2026-12-30T02:23:35Z'
      lastTransitionTime: '2026-12-30T02:23:35Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:41Z'
      lastTransitionTime: '2026-12-30T02:23:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-5f5d7d556" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-mutex
  namespace: released
  uid: 32725f8a-00c7-4235-9086-9a091bdb5c7e
  generation: 1
  creationTimestamp: '2026-12-30T02:24:51Z'
  labels:
    app.kubernetes.io/instance: rabbit-mutex
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-mutex
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-mutex
      uid: ad25df88-a419-4a11-b773-f068b895f98f
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit-mutex
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbit-mutex
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rabbit-mutex
      annotations:
        arpeggio.dev/connection-version: 2a5cd0ca-f048-4270-ba2e-638deadb7092/405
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
              value: rabbit-mutex,rabbit-rated,rabbit-unique,rabbit-debounced
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rabbit-mutex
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
      lastUpdateTime: '2026-12-30T02:24:52Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:52Z'
      lastTransitionTime: '2026-12-30T02:24:51Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-mutex-7c69d596fb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis-mutex
  namespace: released
  uid: 786cef31-4d69-4f0b-a781-58d57f15ced8
  generation: 1
  creationTimestamp: '2026-12-30T02:24:51Z'
  labels:
    app.kubernetes.io/instance: redis-mutex
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: redis-mutex
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis-mutex
      uid: d40cb52e-a0af-43d1-b3ab-0941b0edab5d
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: redis-mutex
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: redis-mutex
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: redis-mutex
      annotations:
        arpeggio.dev/connection-version: adf811d9-ae51-40f8-9288-1879433831d9/404
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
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
              value: redis-mutex,redis-rated,redis-unique,redis-debounced
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: redis-mutex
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
      lastUpdateTime: '2026-12-30T02:24:52Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:52Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "redis-mutex-7bbcdc4b98" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: 49aea9c7-25ca-47d6-a31c-d4df5ec2b705
  generation: 2
  creationTimestamp: '2026-12-30T02:23:32Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: a0aebb09-b4e3-4a6a-b943-189203e1111a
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
        arpeggio.dev/connection-version: 9af444ca-0cff-40e9-8e7c-448666991ea1/403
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
              value: volume,volume-later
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
      lastUpdateTime: '2026-12-30T02:23:35Z'
      lastTransitionTime: '2026-12-30T02:23:35Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:40Z'
      lastTransitionTime: '2026-12-30T02:23:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-5b76b4f9b5" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: items-live ca053243-1caf-4216-bf71-285c5fffe1cc Running
  creationTimestamp: '2026-12-30T02:24:25Z'
  generation: 1
  name: items-live
  namespace: released
  uid: ca053243-1caf-4216-bf71-285c5fffe1cc
spec:
  chain:
    - map:
        args:
          - 1
        batch: 2
        cache:
          ttl: 12h
        over:
          - 3
          - 4
          - 1
        queue: later
        task: make_vectors
    - args:
        - - 3
          - 4
          - 1
        - 0
      task: check_vectors
status:
  cached: 1
  checkpoint: BI31zLwMAwAAAgCNqI2mrDQAAQYCBAEHAwMBAQICAAYGAQAFBwAGBgEAAHxjyh8
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:25Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:24:25Z'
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
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 1
  progress: 1/3
  resultTaskId: ca053243-1caf-8000-8000-000000000000
  rev: 3
  round: 0
  run: ca0532431caf
  running: 1
  startedAt: '2026-12-30T02:24:25Z'
  state: Running
  step: make_vectors
  steps:
    - cached: 1
      cachedFrom: items-small
      cachedItems: 2
      id: 1
      member: 1
      path: spec.chain[0]
      progress: 1/2
      queue: later
      state: Running
      task: make_vectors
    - id: 3
      path: spec.chain[1]
      state: Waiting
      task: check_vectors
  stuckPool: later
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: list-growing c9373567-a404-4953-91f2-9e30ca05fb88 Running
  creationTimestamp: '2026-12-30T02:23:52Z'
  generation: 1
  name: list-growing
  namespace: released
  uid: c9373567-a404-4953-91f2-9e30ca05fb88
spec:
  chord:
    body:
      task: measure
    header:
      - args:
          - 600
        queue: volume-later
        task: large
      - args:
          - 601
        task: large
      - args:
          - 602
        task: large
      - args:
          - 603
        task: large
      - args:
          - 604
        task: large
      - args:
          - 605
        task: large
  defaultQueue: volume
status:
  checkpoint: AuLeloUPBAAAAgDosoumrDQAAAgIAgABfAAICAEAAPqoLqE
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:54Z'
      message: '5 of 7 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:23:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 29.583
    steps:
      - slotSeconds:
          idle: 0
          running: 1.174
        step: 2
        task: large
      - slotSeconds:
          idle: 0
          running: 8.955
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 9.324
        step: 4
        task: large
      - slotSeconds:
          idle: 0
          running: 9.86
        step: 5
        task: large
      - slotSeconds:
          idle: 0
          running: 0.27
        step: 6
        task: large
  done: 5
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 1
  progress: 5/7
  resultTaskId: c9373567-a404-8000-8000-000000000000
  rev: 4
  round: 0
  run: c9373567a404
  running: 1
  startedAt: '2026-12-30T02:23:53Z'
  state: Running
  step: large
  steps:
    - id: 1
      path: spec.chord.header[0]
      queue: volume-later
      state: Queued
      task: large
      taskId: c9373567-a404-8000-8000-040000000000
    - id: 2
      path: spec.chord.header[1]
      state: Succeeded
      task: large
      taskId: c9373567-a404-8000-8000-080000000000
      worker: worker@pod-of-volume
    - id: 3
      path: spec.chord.header[2]
      state: Succeeded
      task: large
      taskId: c9373567-a404-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chord.header[3]
      state: Succeeded
      task: large
      taskId: c9373567-a404-8000-8000-100000000000
      worker: worker@pod-of-volume
    - id: 5
      path: spec.chord.header[4]
      state: Succeeded
      task: large
      taskId: c9373567-a404-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chord.header[5]
      state: Succeeded
      task: large
      taskId: c9373567-a404-8000-8000-180000000000
      worker: worker@pod-of-volume
    - id: 7
      path: spec.chord.body
      state: Waiting
      task: measure
  stuckPool: volume
  total: 7
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: list-whole b63ccc93-a19c-4ae2-b127-38b2131a3e0c Running
  creationTimestamp: '2026-12-30T02:24:14Z'
  generation: 1
  name: list-whole
  namespace: released
  uid: b63ccc93-a19c-4ae2-b127-38b2131a3e0c
spec:
  chain:
    - map:
        chunk: 2
        over:
          - 600
          - 601
          - 602
          - 603
          - 604
          - 605
        task: large
    - queue: volume-later
      task: measure
  defaultQueue: volume
status:
  checkpoint: Ap6W__cCAgAAAgDH2oymrDQAAQEEAwEHBwIAAXAABwcBAAAWFGtk
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:15Z'
      message: '3 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:24:15Z'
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
    connection: volume
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 1
  progress: 3/4
  resultTaskId: b63ccc93-a19c-8000-8000-000000000000
  rev: 2
  round: 0
  run: b63ccc93a19c
  running: 1
  startedAt: '2026-12-30T02:24:15Z'
  state: Running
  step: measure
  steps:
    - id: 1
      path: spec.chain[0]
      progress: 3/3
      state: Succeeded
      task: large
    - id: 3
      path: spec.chain[1]
      queue: volume-later
      state: Queued
      task: measure
      taskId: b63ccc93-a19c-8000-8000-0c0000000000
  stuckPool: volume
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-step b05bb0c4-c346-4693-9c27-5f7cb7539f4f Running
  creationTimestamp: '2026-12-30T02:27:27Z'
  generation: 1
  name: rabbit-step
  namespace: released
  uid: b05bb0c4-c346-4693-9c27-5f7cb7539f4f
spec:
  args:
    - 7
    - rabbit-step
  queue: rabbit-mutex
  task: gate
status:
  checkpoint: AuOCxMABAQAAAgCou5imrDQAAAEBAQAAAQEBAAAuyMr5
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:27Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:27Z'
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
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b05bb0c4-c346-8000-8000-000000000000
  rev: 1
  round: 0
  run: b05bb0c4c346
  running: 1
  startedAt: '2026-12-30T02:27:27Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rabbit-mutex
      state: Queued
      task: gate
      taskId: b05bb0c4-c346-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-suspended a4718a20-c01a-40ef-ab42-43a4b86940f5 Running
  creationTimestamp: '2026-12-30T02:27:30Z'
  generation: 2
  name: rabbit-suspended
  namespace: released
  uid: a4718a20-c01a-40ef-ab42-43a4b86940f5
spec:
  args:
    - 7
    - rabbit-suspended
  queue: rabbit-mutex
  suspend: true
  task: gate
status:
  checkpoint: AtCBqvsFAQAAAgCszpimrDQAAAEBAQAAAQEBAAB6mX7g
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:30Z'
      message: 0 of 1 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:30Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 2
  progress: 0/1
  resultTaskId: a4718a20-c01a-8000-8000-000000000000
  rev: 1
  round: 0
  run: a4718a20c01a
  running: 1
  startedAt: '2026-12-30T02:27:30Z'
  state: Suspended
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rabbit-mutex
      state: Queued
      task: gate
      taskId: a4718a20-c01a-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-step c88ea220-56a2-4d4e-9d4d-475d529d6107 Running
  creationTimestamp: '2026-12-30T02:27:32Z'
  generation: 1
  name: redis-step
  namespace: released
  uid: c88ea220-56a2-4d4e-9d4d-475d529d6107
spec:
  args:
    - 7
    - redis-step
  queue: redis-mutex
  task: gate
status:
  checkpoint: Ap6Th8gOAQAAAgC13ZimrDQAAAEBAQAAAQEBAAAif3rB
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:32Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:32Z'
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
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 1
  progress: 0/1
  resultTaskId: c88ea220-56a2-8000-8000-000000000000
  rev: 1
  round: 0
  run: c88ea22056a2
  running: 1
  startedAt: '2026-12-30T02:27:32Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: redis-mutex
      state: Queued
      task: gate
      taskId: c88ea220-56a2-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-suspended 94169b12-1e2e-47e9-9bdd-061867523364 Running
  creationTimestamp: '2026-12-30T02:27:34Z'
  generation: 2
  name: redis-suspended
  namespace: released
  uid: 94169b12-1e2e-47e9-9bdd-061867523364
spec:
  args:
    - 7
    - redis-suspended
  queue: redis-mutex
  suspend: true
  task: gate
status:
  checkpoint: At2B2NMIAQAAAgDs8JimrDQAAAEBAQAAAQEBAABuAw51
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:34Z'
      message: 0 of 1 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:34Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: redis
    runId: f2c71e5c998d6e837b9247fd0899c5b0836aeb74
  observedGeneration: 2
  progress: 0/1
  resultTaskId: 94169b12-1e2e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 94169b121e2e
  running: 1
  startedAt: '2026-12-30T02:27:34Z'
  state: Suspended
  step: gate
  steps:
    - id: 0
      path: spec
      queue: redis-mutex
      state: Queued
      task: gate
      taskId: 94169b12-1e2e-8000-8000-000000000000
  total: 1
