# As they stood at 2026-12-30T02:28:03.262Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 1d3c38b0-e537-4805-825c-20d1adb56928
  creationTimestamp: '2026-12-30T02:23:38Z'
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
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: amqp
  namespace: released
  uid: bf55e9a9-a990-40b6-9592-bc430f52f595
spec:
  connection: rabbit
  maxPriority: 9
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:16Z'
      message: tasks go to amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:16Z'
      message: 'whether RabbitMQ drops messages of amqp is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-30T02:26:49Z'
  queueName: amqp
  rateIn: 5/m
  rateOut: 3/m
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: 69ca5e7a-8b11-415e-a5aa-e6d8df666d92
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:04Z'
      message: 'amqp-full is full and refuses messages; tasks and Workflows that have messages for it wait until it takes them: add workers, or raise its x-max-length'
      observedGeneration: 1
      reason: QueueFull
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:11Z'
      message: 'whether RabbitMQ drops messages of amqp-full is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-full
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:41Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 7ad7ab82-ee9c-487b-b9c2-cfcd60721063
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:49Z'
      message: tasks go to bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: bucket
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:42Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: a3cabc96-7950-4c09-b182-582df1212a0a
spec:
  connection: bucket
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:49Z'
      message: tasks go to bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:25:14Z'
  queueName: bucket-unserved
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:39Z'
  generation: 1
  name: default
  namespace: released
  uid: 98af5014-f447-4185-aabc-d2ef5245664c
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:26Z'
      message: tasks go to default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: default
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:41Z'
  generation: 1
  name: mail
  namespace: released
  uid: d20b46b5-fce0-4f48-bf83-79871ba9d197
spec:
  connection: arpeggio
  deadLetters:
    maxKept: 10
    ttl: 168h
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:41Z'
      message: tasks go to mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 2
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: mail
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: narrow
  namespace: released
  uid: 1ce3ede0-0f7f-450a-a269-2a6d5c1f78fe
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:56Z'
      message: tasks go to narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: narrow
  rateIn: 2/m
  rateOut: 2/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:39Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 5c9e0ad7-7bfa-4bc2-8434-3cf2e32114ce
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:26Z'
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
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: paused
  namespace: released
  uid: 65223089-bfee-4908-af70-f223bae5d9c2
spec:
  connection: arpeggio
  paused: true
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:56Z'
      message: nothing is taken from paused of connection arpeggio until spec.paused is false or absent; what runs goes on
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: paused
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: quorum
  namespace: released
  uid: e84614a8-0e17-4b47-bea9-1d51c4fdaeae
spec:
  connection: rabbit
  queueType: quorum
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:56Z'
      message: tasks go to quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:56Z'
      message: 'whether RabbitMQ drops messages of quorum is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:27:04Z'
  queueName: quorum
  rateIn: 4/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 0194273e-1d84-4149-bbd5-8d161036d853
spec:
  canvases: {}
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:11Z'
      message: each canvas in rabbit-canvases of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:11Z'
      message: 'whether RabbitMQ drops messages of rabbit-canvases is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2026-12-30T02:26:16Z'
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
  queueName: rabbit-canvases
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: cd4033ee-cae5-4b33-8431-8220f1ebf043
spec:
  connection: rabbit
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: tasks go to rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: 'whether RabbitMQ drops messages of rabbit-limited is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-limited
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: 9515faa6-73f2-43a4-ada0-fb9c698cbe00
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: tasks go to rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: 'whether RabbitMQ drops messages of rabbit-tasks is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-30T02:26:44Z'
  queueName: rabbit-tasks
  rateIn: 2/m
  rateOut: 1/m
  scheduled: 0
  waiting: 3
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: rated
  namespace: released
  uid: 166cfd01-4826-47fa-b61e-b16516b2e637
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:56Z'
      message: tasks go to rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rated
  rateIn: 2/m
  rateOut: 2/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: 6999597d-04c2-4bce-96eb-3649c04fc05b
spec:
  canvases: {}
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:59Z'
      message: each canvas in redis-canvases of connection redis becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:26:04Z'
      message: no bound holds a canvas back
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-canvases
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 62ea9ae6-4e68-4612-bc41-433014977115
spec:
  connection: redis
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:59Z'
      message: tasks go to redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-limited
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: 266c42dd-a115-452a-89a5-28fc19065051
spec:
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:59Z'
      message: tasks go to redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: redis
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-30T02:26:42Z'
  queueName: redis-tasks
  rateIn: 1/m
  rateOut: 1/m
  scheduled: 0
  waiting: 2
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:41Z'
  generation: 1
  name: volume
  namespace: released
  uid: 4e598fb1-8ab6-4780-98d5-04809962c52e
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:48Z'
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
  creationTimestamp: '2026-12-30T02:24:42Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 7d099550-f498-48fb-beb3-0a07aaf30015
spec:
  connection: volume
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:48Z'
      message: tasks go to volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:25:15Z'
  queueName: volume-unserved
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:25:58Z'
  generation: 1
  name: amqp
  namespace: released
  uid: e1e85276-b818-4a85-857e-e6d7e0c1780e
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
    - lastTransitionTime: '2026-12-30T02:26:05Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:58Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:58Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:25:58Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:44Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 59e6bdaf-741f-406d-8ae5-a119f2d289a1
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
    - lastTransitionTime: '2026-12-30T02:24:49Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:45Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:39Z'
  generation: 1
  name: default
  namespace: released
  uid: eaa2ca30-e702-4fd3-9f22-2e77a7fb746f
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
    - lastTransitionTime: '2026-12-30T02:24:27Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:23Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:23Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:23Z'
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
  creationTimestamp: '2026-12-30T02:24:41Z'
  generation: 1
  name: mail
  namespace: released
  uid: e5be423c-41aa-47a3-9124-29ffd08a3229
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
    - lastTransitionTime: '2026-12-30T02:24:42Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:42Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:39Z'
  generation: 1
  name: nobody
  namespace: released
  uid: cedae70f-415d-45ae-9ba0-57d643c7ca8c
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
    - lastTransitionTime: '2026-12-30T02:24:27Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:23Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:23Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:23Z'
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
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: paused
  namespace: released
  uid: ae47d189-3883-4ccf-8718-caa897d008f0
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
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:25:57Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 2dbcbeca-62c0-49c5-8fb4-06e8ec162f75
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
    - lastTransitionTime: '2026-12-30T02:26:38Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-30T02:26:38Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late by spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-30T02:25:57Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-30T02:26:09Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 20.4s
    usual: 20.4s
  readyReplicas: 1
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit
  slots:
    busy: 1
    free: 4
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: redis
  namespace: released
  uid: faf06cba-4073-4c95-93e1-146e3af80002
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
    - lastTransitionTime: '2026-12-30T02:26:34Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:57Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-30T02:26:34Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late by spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-30T02:25:57Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-30T02:26:09Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 1
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 15.3s
    usual: 15.3s
  readyReplicas: 1
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=redis
  slots:
    busy: 1
    free: 4
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:44Z'
  generation: 1
  name: volume
  namespace: released
  uid: 4ad86859-e0c4-4016-9f6c-0a47e2a17b7f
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
    - lastTransitionTime: '2026-12-30T02:24:48Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:45Z'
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
  name: amqp
  namespace: released
  uid: 27fe786e-48b7-434e-890f-5590ddc307c8
  generation: 2
  creationTimestamp: '2026-12-30T02:25:59Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: e1e85276-b818-4a85-857e-e6d7e0c1780e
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
        arpeggio.dev/connection-version: ecc48464-17c1-4b46-ae35-1a25d18e9d60/424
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
      lastUpdateTime: '2026-12-30T02:25:59Z'
      lastTransitionTime: '2026-12-30T02:25:59Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:26:08Z'
      lastTransitionTime: '2026-12-30T02:25:59Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-7f9c9f858b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: 92e4604a-3a8f-455e-bee4-73cfc92346ec
  generation: 2
  creationTimestamp: '2026-12-30T02:24:46Z'
  labels:
    app.kubernetes.io/instance: bucket
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: bucket
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: bucket
      uid: 59e6bdaf-741f-406d-8ae5-a119f2d289a1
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
        arpeggio.dev/connection-version: d9e36789-f282-46ea-9c7c-1acd9ec69598/421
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
      lastUpdateTime: '2026-12-30T02:24:47Z'
      lastTransitionTime: '2026-12-30T02:24:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:50Z'
      lastTransitionTime: '2026-12-30T02:24:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-5948d7d7d8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: d88a643a-f1f2-4fc3-b683-3aeed5704577
  generation: 2
  creationTimestamp: '2026-12-30T02:24:25Z'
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
      uid: eaa2ca30-e702-4fd3-9f22-2e77a7fb746f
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
        arpeggio.dev/connection-version: 972ecb95-315f-4444-83b1-904fab2a5276/392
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
      lastUpdateTime: '2026-12-30T02:24:26Z'
      lastTransitionTime: '2026-12-30T02:24:26Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:28Z'
      lastTransitionTime: '2026-12-30T02:24:26Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-68d85566c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 8bed6e98-c5f4-4fd3-9b03-4bec2ee58cb7
  generation: 1
  creationTimestamp: '2026-12-30T02:24:46Z'
  labels:
    app.kubernetes.io/instance: mail
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: mail
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: mail
      uid: e5be423c-41aa-47a3-9124-29ffd08a3229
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
        arpeggio.dev/connection-version: 972ecb95-315f-4444-83b1-904fab2a5276/392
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
      lastUpdateTime: '2026-12-30T02:24:46Z'
      lastTransitionTime: '2026-12-30T02:24:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:46Z'
      lastTransitionTime: '2026-12-30T02:24:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-5798cbb88f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 50337538-48cc-48d4-9d14-d47519fa6031
  generation: 2
  creationTimestamp: '2026-12-30T02:24:25Z'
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
      uid: cedae70f-415d-45ae-9ba0-57d643c7ca8c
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
        arpeggio.dev/connection-version: 972ecb95-315f-4444-83b1-904fab2a5276/392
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
      lastUpdateTime: '2026-12-30T02:24:26Z'
      lastTransitionTime: '2026-12-30T02:24:26Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:27Z'
      lastTransitionTime: '2026-12-30T02:24:26Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-59cb66bf7c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 77a73f72-57b1-45e1-ad68-8201cb2e69c5
  generation: 1
  creationTimestamp: '2026-12-30T02:25:58Z'
  labels:
    app.kubernetes.io/instance: paused
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: paused
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: paused
      uid: ae47d189-3883-4ccf-8718-caa897d008f0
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
        arpeggio.dev/connection-version: 972ecb95-315f-4444-83b1-904fab2a5276/392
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
      lastUpdateTime: '2026-12-30T02:25:58Z'
      lastTransitionTime: '2026-12-30T02:25:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:25:58Z'
      lastTransitionTime: '2026-12-30T02:25:58Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-7855499c68" has successfully progressed.
---
metadata:
  name: rabbit
  namespace: released
  labels:
    app.kubernetes.io/name: arpeggio-worker
    app.kubernetes.io/instance: rabbit
    app.kubernetes.io/managed-by: arpeggio
    arpeggio.dev/pool: rabbit
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit
      uid: 2dbcbeca-62c0-49c5-8fb4-06e8ec162f75
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: 3d42ef9393342cc5.a0010e27036d2bc3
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
        arpeggio.dev/connection-version: ecc48464-17c1-4b46-ae35-1a25d18e9d60/424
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
              value: 1d3c38b0-e537-4805-825c-20d1adb56928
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
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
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
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis
      uid: faf06cba-4073-4c95-93e1-146e3af80002
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: c1e4d7642e1d25c1.a0010e27036d2bc3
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
        arpeggio.dev/connection-version: f88d4531-4624-443b-9214-075328c5c3fe/423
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
              value: 1d3c38b0-e537-4805-825c-20d1adb56928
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
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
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
  uid: e87dfb86-83dd-4d1e-ac36-bb520ff875fb
  generation: 2
  creationTimestamp: '2026-12-30T02:24:47Z'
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
      uid: 4ad86859-e0c4-4016-9f6c-0a47e2a17b7f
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
        arpeggio.dev/connection-version: b048a736-6711-49e6-9261-78229ca12f12/422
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
      lastUpdateTime: '2026-12-30T02:24:47Z'
      lastTransitionTime: '2026-12-30T02:24:47Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:50Z'
      lastTransitionTime: '2026-12-30T02:24:47Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-7f956c789d" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-cancelled 1dfe8e73-28b2-4017-9639-116600b37ce7 Cancelled
  creationTimestamp: '2026-12-30T02:26:44Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: 1dfe8e73-28b2-4017-9639-116600b37ce7
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgG955WmrDQAAAEBAQUAAQEBAABtzCR7
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:58Z'
      message: '0 of 1 tasks had succeeded when it was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:58Z'
      message: Cancelled; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelled
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 14.3s
  failed: 0
  failures: []
  finishedAt: '2026-12-30T02:26:58Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 2
  progress: 1/1
  resultTaskId: 1dfe8e73-28b2-8000-8000-000000000000
  rev: 3
  round: 0
  run: 1dfe8e7328b2
  running: 0
  startedAt: '2026-12-30T02:26:44Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: 1dfe8e73-28b2-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held 37113925-5a6c-42ae-9e8f-02e81e377b2d Running
  creationTimestamp: '2026-12-30T02:25:58Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 37113925-5a6c-42ae-9e8f-02e81e377b2d
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgDjzZOmrDQAAAMDAQAAAwMBAAAKJUT1
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:10Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 37113925-5a6c-8000-8000-000000000000
  rev: 2
  round: 0
  run: 371139255a6c
  running: 1
  startedAt: '2026-12-30T02:26:08Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 37113925-5a6c-8000-8000-040000000000
      worker: worker@pod-of-amqp
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-outbox 4eaad4d2-f5e1-46b9-b10e-b7ecc3d03187 Running
  creationTimestamp: '2026-12-30T02:27:03Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 4eaad4d2-f5e1-46b9-b10e-b7ecc3d03187
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAQAAAgC9gZemrDQAAAEBAQAAAQEBAAA_ZnlG
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:04Z'
      message: 'the run''s messages wait until their broker takes them: the queue amqp-full takes no more messages: it is full (x-max-length)'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:04Z'
      message: ConnectionNotReady; see the condition Succeeded
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 4eaad4d2-f5e1-8000-8000-000000000000
  rev: 1
  round: 0
  run: 4eaad4d2f5e1
  running: 1
  startedAt: '2026-12-30T02:27:03Z'
  state: ConnectionNotReady
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp-full
      state: Queued
      task: gate
      taskId: 4eaad4d2-f5e1-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-quorum d5e95fcc-e200-4eb5-9957-206b4caebe9e Running
  creationTimestamp: '2026-12-30T02:27:01Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: d5e95fcc-e200-4eb5-9957-206b4caebe9e
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgDi75amrDQAAAEBAQAAAQEBAADtA5Ke
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:01Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool amqp has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev amqp -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:01Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: d5e95fcc-e200-8000-8000-000000000000
  rev: 1
  round: 0
  run: d5e95fcce200
  running: 1
  startedAt: '2026-12-30T02:27:01Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: d5e95fcc-e200-8000-8000-000000000000
  stuckPool: amqp
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-waiting 296d094b-e272-4850-9107-9f2a522a5835 Running
  creationTimestamp: '2026-12-30T02:26:59Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 296d094b-e272-4850-9107-9f2a522a5835
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgDP25amrDQAAAEBAQAAAQEBAACP3UP0
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:59Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:59Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 296d094b-e272-8000-8000-000000000000
  rev: 1
  round: 0
  run: 296d094be272
  running: 1
  startedAt: '2026-12-30T02:26:59Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 296d094b-e272-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket eefb31bf-b8dd-456f-ae83-0c03852a9b30 Running
  creationTimestamp: '2026-12-30T02:25:01Z'
  generation: 1
  name: bucket
  namespace: released
  uid: eefb31bf-b8dd-456f-ae83-0c03852a9b30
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
  checkpoint: Apn3nfYCBQAAAgCsyI-mrDQAAAcHAgABKAAHBwEAAJ2j3bg
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:02Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:02Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 6.814
    steps:
      - slotSeconds:
          idle: 0
          running: 2.189
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 4.625
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: bucket
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 2/4
  resultTaskId: eefb31bf-b8dd-8000-8000-000000000000
  rev: 5
  round: 0
  run: eefb31bfb8dd
  running: 1
  startedAt: '2026-12-30T02:25:01Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: eefb31bf-b8dd-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: eefb31bf-b8dd-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: eefb31bf-b8dd-8000-8000-140000000000
      worker: worker@pod-of-bucket
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: bucket
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
    arpeggio.dev/celery-task-queue: redis-canvases
  creationTimestamp: '2026-12-30T02:27:26Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: 58cf59f1-d249-40ee-968d-844c36e26c54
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
  checkpoint: AqG1yKcGAQAAAgDur5imrDQAAAMDAQAAAwMBAAAa3XgY
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:26Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:26Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 58cf59f1-d249-8000-8000-000000000000
  rev: 1
  round: 0
  run: 58cf59f1d249
  running: 1
  startedAt: '2026-12-30T02:27:26Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: 58cf59f1-d249-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
    arpeggio.dev/celery-task-queue: rabbit-canvases
  creationTimestamp: '2026-12-30T02:27:28Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: e442c2ef-7265-4f88-8e0a-e48a31f8cd8a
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
  checkpoint: AryJscUHAQAAAgCHwJimrDQAAAMDAQAAAwMBAADlDRik
  conditions:
    - lastTransitionTime: '2026-12-30T02:27:28Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:27:28Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/2
  resultTaskId: e442c2ef-7265-8000-8000-000000000000
  rev: 1
  round: 0
  run: e442c2ef7265
  running: 1
  startedAt: '2026-12-30T02:27:28Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: e442c2ef-7265-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-1 7049f190-4818-459a-b037-72b761ef0538 Running
  creationTimestamp: '2026-12-30T02:26:25Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 7049f190-4818-459a-b037-72b761ef0538
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgCC2pSmrDQAAAEBAQAAAQEBAABTYgPc
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:26Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:26Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 4.929
    steps:
      - slotSeconds:
          idle: 0
          running: 4.929
        step: 0
        task: gate
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 7049f190-4818-8000-8000-000000000000
  rev: 3
  round: 0
  run: 7049f1904818
  running: 1
  startedAt: '2026-12-30T02:26:26Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 7049f190-4818-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 137f08c0-47de-475f-aac1-a3351c52e37d Running
  creationTimestamp: '2026-12-30T02:26:27Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: 137f08c0-47de-475f-aac1-a3351c52e37d
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgCU65SmrDQAAAEBAQAAAQEBAAA3_4tn
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:29Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:29Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 137f08c0-47de-8000-8000-000000000000
  rev: 1
  round: 0
  run: 137f08c047de
  running: 1
  startedAt: '2026-12-30T02:26:28Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: 137f08c0-47de-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: paused 4062da11-090e-457d-ad37-24c5fbfa511e Running
  creationTimestamp: '2026-12-30T02:26:38Z'
  generation: 1
  name: paused
  namespace: released
  uid: 4062da11-090e-457d-ad37-24c5fbfa511e
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgDwupWmrDQAAAEBAQAAAQEBAACngq51
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:38Z'
      message: '0 of 1 tasks done; waiting for a worker: TaskQueue paused is paused; also: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl arpeggio resume queue/paused -n released'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:38Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  pausedQueue: paused
  progress: 0/1
  resultTaskId: 4062da11-090e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 4062da11090e
  running: 1
  startedAt: '2026-12-30T02:26:38Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 4062da11-090e-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-busy 7ea1b9b4-61b9-40cf-aa6a-11b2f82803f8 Running
  creationTimestamp: '2026-12-30T02:26:38Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: 7ea1b9b4-61b9-40cf-aa6a-11b2f82803f8
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACAPHAlaasNAAAAQEBAAABAQEAAGmaol8
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:40Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:40Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 7ea1b9b4-61b9-8000-8000-000000000000
  rev: 1
  round: 0
  run: 7ea1b9b461b9
  running: 1
  startedAt: '2026-12-30T02:26:39Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 7ea1b9b4-61b9-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held b205b262-c38e-49ed-a0fa-2c3e3bb3a918 Running
  creationTimestamp: '2026-12-30T02:25:57Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: b205b262-c38e-49ed-a0fa-2c3e3bb3a918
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
  checkpoint: AsvTgoMBAQAAAgDjzZOmrDQAAAMDAQAAAwMBAADpt9Xz
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:10Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/2
  resultTaskId: b205b262-c38e-8000-8000-000000000000
  rev: 1
  round: 0
  run: b205b262c38e
  running: 1
  startedAt: '2026-12-30T02:26:08Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: b205b262-c38e-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-1 60b18003-f46e-49a5-84b2-613d887de005 Succeeded
  creationTimestamp: '2026-12-30T02:26:13Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: 60b18003-f46e-49a5-84b2-613d887de005
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:25Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 9.9s
  failed: 0
  failures: []
  finishedAt: '2026-12-30T02:26:25Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: 60b18003-f46e-8000-8000-000000000000
  rev: 3
  round: 0
  run: 60b18003f46e
  running: 0
  startedAt: '2026-12-30T02:26:15Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 60b18003-f46e-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 6e0181bb-3df8-4c71-8d42-318efcf9b263 Running
  creationTimestamp: '2026-12-30T02:26:33Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: 6e0181bb-3df8-4c71-8d42-318efcf9b263
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  checkpoint: Aom6lIoKAQAAAgDilZWmrDQAAAEBAQAAAQEBAAAvw_RG
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:34Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev paused -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:34Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 6e0181bb-3df8-8000-8000-000000000000
  rev: 1
  round: 0
  run: 6e0181bb3df8
  running: 1
  startedAt: '2026-12-30T02:26:33Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: 6e0181bb-3df8-8000-8000-000000000000
  stuckPool: paused
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-busy f1d10575-fad8-440c-8a22-c6934ef49b3c Running
  creationTimestamp: '2026-12-30T02:26:37Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: f1d10575-fad8-440c-8a22-c6934ef49b3c
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgCzt5WmrDQAAAEBAQAAAQEBAADYfMNh
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:38Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:38Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/1
  resultTaskId: f1d10575-fad8-8000-8000-000000000000
  rev: 1
  round: 0
  run: f1d10575fad8
  running: 1
  startedAt: '2026-12-30T02:26:38Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: f1d10575-fad8-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held fcebda72-1ce8-4a6e-9218-cf353a0d65f0 Running
  creationTimestamp: '2026-12-30T02:25:56Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: fcebda72-1ce8-4a6e-9218-cf353a0d65f0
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
  checkpoint: AsS17o8DAgAAAgDEoJOmrDQAAAMDAQAAAwMBAACI4p1M
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:04Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:04Z'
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
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 0/2
  resultTaskId: fcebda72-1ce8-8000-8000-000000000000
  rev: 2
  round: 0
  run: fcebda721ce8
  running: 1
  startedAt: '2026-12-30T02:26:02Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Running
      task: wait
      taskId: fcebda72-1ce8-8000-8000-040000000000
      worker: redis-7f948b7cc7-hgpxl
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: volume 1da00dec-24d1-45e8-92eb-54eb9d27d80e Running
  creationTimestamp: '2026-12-30T02:25:03Z'
  generation: 1
  name: volume
  namespace: released
  uid: 1da00dec-24d1-45e8-92eb-54eb9d27d80e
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
  checkpoint: ApmvtfwKBAAAAgC_0o-mrDQAAAcHAgABKAAHBwEAAJcR0E4
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:03Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 5.214
    steps:
      - slotSeconds:
          idle: 0
          running: 1.007
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 4.207
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: a9dc74b5c791b325d1b126ef404b2dd9a34b943e
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 1da00dec-24d1-8000-8000-000000000000
  rev: 4
  round: 0
  run: 1da00dec24d1
  running: 1
  startedAt: '2026-12-30T02:25:03Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 1da00dec-24d1-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: 1da00dec-24d1-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 1da00dec-24d1-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: volume
  total: 4
