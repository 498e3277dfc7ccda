# As they stood at 2026-12-29T01:28:48.088Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 33ce0719-8212-4490-b6c3-522e72fad90a
  creationTimestamp: '2026-12-29T01:26:56Z'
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 072ec7d8-c286-4f8a-ab27-ae63cc604ee9
spec:
  connection: rabbit
  maxPriority: 9
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:45Z'
      message: tasks go to amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:45Z'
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
  oldestSince: '2026-12-29T01:28:05Z'
  queueName: amqp
  rateIn: 10/m
  rateOut: 5/m
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: 159a8204-86b4-4c40-92eb-ee56ee1b31b7
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:14Z'
      message: 'amqp-full is full and refuses messages; tasks and Workflows that have messages for it wait until it takes them: add workers, or raise its x-max-length'
      observedGeneration: 1
      reason: QueueFull
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:45Z'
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
  creationTimestamp: '2026-12-29T01:27:13Z'
  generation: 1
  name: bucket
  namespace: released
  uid: ba71e961-dcab-4038-aac8-5e051748ddf8
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:18Z'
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
  creationTimestamp: '2026-12-29T01:27:13Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: bf6113b3-9875-4c3d-9c7e-a695d7d70c79
spec:
  connection: bucket
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:18Z'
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
  oldestSince: '2026-12-29T01:27:26Z'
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
  creationTimestamp: '2026-12-29T01:26:57Z'
  generation: 1
  name: default
  namespace: released
  uid: 259c6428-5272-4e36-9182-33b0840591d2
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:04Z'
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
  creationTimestamp: '2026-12-29T01:27:13Z'
  generation: 1
  name: mail
  namespace: released
  uid: 30a7d6ef-b5e9-4366-bec4-fea933b9f7f0
spec:
  connection: arpeggio
  deadLetters:
    maxKept: 10
    ttl: 168h
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:13Z'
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
  rateIn: 12/m
  rateOut: 12/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: narrow
  namespace: released
  uid: 0d570230-5f2c-47fe-a8ed-0ca3be94d8e8
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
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
  rateIn: 3/m
  rateOut: 3/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:26:57Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d7f94103-9221-445b-83ef-c24c064caec4
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:04Z'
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
  creationTimestamp: '2026-12-29T01:27:40Z'
  generation: 1
  name: paused
  namespace: released
  uid: 8869f557-0a6d-43e0-b31f-76486c0f8dc7
spec:
  connection: arpeggio
  paused: true
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 3db41ae1-5fd3-4b14-8807-98fc1bff3488
spec:
  connection: rabbit
  queueType: quorum
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:05Z'
      message: tasks go to quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:28:05Z'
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
  oldestSince: '2026-12-29T01:28:13Z'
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: cebbfcdd-aef6-45df-83a4-c0348cb561f0
spec:
  canvases: {}
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:45Z'
      message: each canvas in rabbit-canvases of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:45Z'
      message: 'whether RabbitMQ drops messages of rabbit-canvases is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: dd3d1842-9c06-4930-a49d-a1eb84b8fb6f
spec:
  connection: rabbit
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:45Z'
      message: tasks go to rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:45Z'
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
  creationTimestamp: '2026-12-29T01:27:40Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: 760af18e-2f71-47b3-b968-32f5b72c5edf
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:44Z'
      message: tasks go to rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:44Z'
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
  oldestSince: '2026-12-29T01:28:03Z'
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: rated
  namespace: released
  uid: d533312c-a2c1-47b5-b32a-07512e0106d2
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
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
  rateIn: 3/m
  rateOut: 3/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: 17035481-6b0f-4b7e-b55e-268aa2ee5867
spec:
  canvases: {}
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: each canvas in redis-canvases of connection redis becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 352a6197-1cf2-4d31-9ec5-ac840b94baac
spec:
  connection: redis
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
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
  creationTimestamp: '2026-12-29T01:27:40Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: 119a825c-1bca-4a0c-aad5-ca7755d9d596
spec:
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:41Z'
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
  oldestSince: '2026-12-29T01:27:59Z'
  queueName: redis-tasks
  rateIn: 2/m
  rateOut: 1/m
  scheduled: 0
  waiting: 2
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:27:13Z'
  generation: 1
  name: volume
  namespace: released
  uid: 4ddd632b-6dd4-40fe-bd81-7ebfef8f4929
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:18Z'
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
  creationTimestamp: '2026-12-29T01:27:14Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 3a752e37-2c55-4fba-9bb4-33638d854bdc
spec:
  connection: volume
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:18Z'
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
  oldestSince: '2026-12-29T01:27:28Z'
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
  creationTimestamp: '2026-12-29T01:27:42Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 55200b5e-ebb5-4f41-9de8-8a1cd3bdac53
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
    - lastTransitionTime: '2026-12-29T01:27:45Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:42Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=amqp
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:14Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 3aa56ad7-5b08-4fc2-8e6b-81616f747ad5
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
    - lastTransitionTime: '2026-12-29T01:27:18Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:16Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:16Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:16Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=bucket
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:26:57Z'
  generation: 1
  name: default
  namespace: released
  uid: f03178bc-7a45-4391-b7d8-8b62529aad82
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
    - lastTransitionTime: '2026-12-29T01:27:04Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:03Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:03Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:03Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=default
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:13Z'
  generation: 1
  name: mail
  namespace: released
  uid: 194bf1f3-7993-488c-816b-74b5bd40206f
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
    - lastTransitionTime: '2026-12-29T01:27:14Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:14Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:14Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:14Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=mail
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:26:57Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 69c07cb7-50bf-46bf-84f5-332ea02bf613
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
    - lastTransitionTime: '2026-12-29T01:27:04Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:03Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:03Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:03Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=nobody
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: paused
  namespace: released
  uid: b7459ca9-b3ec-48f4-b8c4-c3562507ea8b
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
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:41Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=paused
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 5b1be3b2-1ecf-4c9b-8a15-79122565a9d6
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
    - lastTransitionTime: '2026-12-29T01:27:58Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-29T01:27:58Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-29T01:27:41Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-29T01:27:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit
  slots:
    busy: 1
    free: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: redis
  namespace: released
  uid: b7899771-1f8e-49af-bd05-be3f2539f6a9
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
    - lastTransitionTime: '2026-12-29T01:27:54Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:41Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-29T01:27:54Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-29T01:27:41Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-29T01:27:45Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 1
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=redis
  slots:
    busy: 1
    free: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:27:14Z'
  generation: 1
  name: volume
  namespace: released
  uid: 1f736c21-2ca1-404b-bcc3-860f1a2f1186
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
    - lastTransitionTime: '2026-12-29T01:27:18Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:27:16Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:27:16Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:27:16Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=volume
  slots:
    busy: 0
    free: 0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: e012f7a6-11fa-4808-b921-e68a15c703d5
  generation: 2
  creationTimestamp: '2026-12-29T01:27:43Z'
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
      uid: 55200b5e-ebb5-4f41-9de8-8a1cd3bdac53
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
        arpeggio.dev/connection-version: e488076b-504f-428b-a0a6-597f247ccd96/376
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
      lastUpdateTime: '2026-12-29T01:27:45Z'
      lastTransitionTime: '2026-12-29T01:27:45Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:48Z'
      lastTransitionTime: '2026-12-29T01:27:44Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-5d699857d5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: cdd47762-7604-4c8a-ad6a-1c9bdde19f77
  generation: 2
  creationTimestamp: '2026-12-29T01:27:16Z'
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
      uid: 3aa56ad7-5b08-4fc2-8e6b-81616f747ad5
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
        arpeggio.dev/connection-version: fe9715ff-1985-4893-b0dd-c8e5d31f1a18/373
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
      lastUpdateTime: '2026-12-29T01:27:17Z'
      lastTransitionTime: '2026-12-29T01:27:17Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:18Z'
      lastTransitionTime: '2026-12-29T01:27:17Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-65bc877778" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: a3270d30-3c24-4dd1-87d5-af25173a5083
  generation: 2
  creationTimestamp: '2026-12-29T01:27:03Z'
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
      uid: f03178bc-7a45-4391-b7d8-8b62529aad82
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
        arpeggio.dev/connection-version: 74e5a8d6-eb26-4c0e-89c1-29fc44b293e1/366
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
      lastUpdateTime: '2026-12-29T01:27:03Z'
      lastTransitionTime: '2026-12-29T01:27:03Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:04Z'
      lastTransitionTime: '2026-12-29T01:27:03Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-595dd588f6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 7ee40d7b-7175-4d67-b9f4-d009bef7a327
  generation: 1
  creationTimestamp: '2026-12-29T01:27:16Z'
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
      uid: 194bf1f3-7993-488c-816b-74b5bd40206f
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
        arpeggio.dev/connection-version: 74e5a8d6-eb26-4c0e-89c1-29fc44b293e1/366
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
      lastUpdateTime: '2026-12-29T01:27:16Z'
      lastTransitionTime: '2026-12-29T01:27:16Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:16Z'
      lastTransitionTime: '2026-12-29T01:27:16Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-544d5f7bc8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 8b4dc45c-9000-4f98-9bf0-ed5770279fe5
  generation: 2
  creationTimestamp: '2026-12-29T01:27:03Z'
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
      uid: 69c07cb7-50bf-46bf-84f5-332ea02bf613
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
        arpeggio.dev/connection-version: 74e5a8d6-eb26-4c0e-89c1-29fc44b293e1/366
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
      lastUpdateTime: '2026-12-29T01:27:03Z'
      lastTransitionTime: '2026-12-29T01:27:03Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:04Z'
      lastTransitionTime: '2026-12-29T01:27:03Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-698fc8fccd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 2de3c634-bc6a-4a93-b2d9-e2cec2053b30
  generation: 1
  creationTimestamp: '2026-12-29T01:27:41Z'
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
      uid: b7459ca9-b3ec-48f4-b8c4-c3562507ea8b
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
        arpeggio.dev/connection-version: 74e5a8d6-eb26-4c0e-89c1-29fc44b293e1/366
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
      lastUpdateTime: '2026-12-29T01:27:41Z'
      lastTransitionTime: '2026-12-29T01:27:41Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:41Z'
      lastTransitionTime: '2026-12-29T01:27:41Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-579f85c997" has successfully progressed.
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
      uid: 5b1be3b2-1ecf-4c9b-8a15-79122565a9d6
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: fea6d6a7921af0da.911b15926054f165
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
        arpeggio.dev/connection-version: e488076b-504f-428b-a0a6-597f247ccd96/376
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
              value: 33ce0719-8212-4490-b6c3-522e72fad90a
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
      uid: b7899771-1f8e-49af-bd05-be3f2539f6a9
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: c181feffc6a1cb2b.911b15926054f165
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
        arpeggio.dev/connection-version: 7b3916f2-3753-46fe-b0a8-4da2770fb3cf/375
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
              value: 33ce0719-8212-4490-b6c3-522e72fad90a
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
  uid: 33055919-6d17-4843-9177-b18856bfed0d
  generation: 2
  creationTimestamp: '2026-12-29T01:27:17Z'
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
      uid: 1f736c21-2ca1-404b-bcc3-860f1a2f1186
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
        arpeggio.dev/connection-version: 803487ae-59c0-49ff-a5c6-c2db5a7d25d1/374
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
      lastUpdateTime: '2026-12-29T01:27:17Z'
      lastTransitionTime: '2026-12-29T01:27:17Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:27:18Z'
      lastTransitionTime: '2026-12-29T01:27:17Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-6869fdf965" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-cancelled 4b4aaf16-00b9-428f-a591-060f0f3496c4 Cancelled
  creationTimestamp: '2026-12-29T01:28:04Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: 4b4aaf16-00b9-428f-a591-060f0f3496c4
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgG_yKX7qzQAAAEBAQUAAQEBAAD2-Qum
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:09Z'
      message: '0 of 1 tasks had succeeded when it was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:09Z'
      message: Cancelled; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelled
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 4.8s
  failed: 0
  failures: []
  finishedAt: '2026-12-29T01:28:09Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 2
  progress: 1/1
  resultTaskId: 4b4aaf16-00b9-8000-8000-000000000000
  rev: 3
  round: 0
  run: 4b4aaf1600b9
  running: 0
  startedAt: '2026-12-29T01:28:04Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: 4b4aaf16-00b9-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held c78762bb-edfc-4d86-b931-288e1ca548b8 Running
  creationTimestamp: '2026-12-29T01:27:42Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: c78762bb-edfc-4d86-b931-288e1ca548b8
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgCzpKT7qzQAAAMDAQAAAwMBAACZWAho
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:43Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:43Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/2
  resultTaskId: c78762bb-edfc-8000-8000-000000000000
  rev: 2
  round: 0
  run: c78762bbedfc
  running: 1
  startedAt: '2026-12-29T01:27:43Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: c78762bb-edfc-8000-8000-040000000000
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
    arpeggio.dev/ran: amqp-outbox 8c4ef9c0-fa10-4198-a921-3ea3143f90b0 Running
  creationTimestamp: '2026-12-29T01:28:14Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 8c4ef9c0-fa10-4198-a921-3ea3143f90b0
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAQAAAgDUkab7qzQAAAEBAQAAAQEBAAAVgYvP
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:14Z'
      message: 'the run''s messages wait until their broker takes them: the queue amqp-full takes no more messages: it is full (x-max-length)'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:14Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 8c4ef9c0-fa10-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8c4ef9c0fa10
  running: 1
  startedAt: '2026-12-29T01:28:14Z'
  state: ConnectionNotReady
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp-full
      state: Queued
      task: gate
      taskId: 8c4ef9c0-fa10-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-quorum a2e6a0e7-240f-4009-9813-c904c76d9307 Running
  creationTimestamp: '2026-12-29T01:28:12Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: a2e6a0e7-240f-4009-9813-c904c76d9307
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgDWgKb7qzQAAAEBAQAAAQEBAACUUd1a
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:12Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool amqp has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev amqp -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:12Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: a2e6a0e7-240f-8000-8000-000000000000
  rev: 1
  round: 0
  run: a2e6a0e7240f
  running: 1
  startedAt: '2026-12-29T01:28:12Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: a2e6a0e7-240f-8000-8000-000000000000
  stuckPool: amqp
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-waiting c5ba9e1f-e475-4d36-bfad-dd80c4e75cc4 Running
  creationTimestamp: '2026-12-29T01:28:09Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: c5ba9e1f-e475-4d36-bfad-dd80c4e75cc4
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgCW8KX7qzQAAAEBAQAAAQEBAACK8xxD
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:10Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:10Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: c5ba9e1f-e475-8000-8000-000000000000
  rev: 1
  round: 0
  run: c5ba9e1fe475
  running: 1
  startedAt: '2026-12-29T01:28:10Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: c5ba9e1f-e475-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket 6b429201-d7a4-4e1e-b6dc-e68d16640477 Running
  creationTimestamp: '2026-12-29T01:27:21Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 6b429201-d7a4-4e1e-b6dc-e68d16640477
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
  checkpoint: Apn3nfYCBQAAAgCy86L7qzQAAAcHAgABKAAHBwEAADJbxOY
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:21Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:21Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.242
    steps:
      - slotSeconds:
          idle: 0
          running: 0.68
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 1.562
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: bucket
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 6b429201-d7a4-8000-8000-000000000000
  rev: 5
  round: 0
  run: 6b429201d7a4
  running: 1
  startedAt: '2026-12-29T01:27:21Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 6b429201-d7a4-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: 6b429201-d7a4-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 6b429201-d7a4-8000-8000-140000000000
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
  creationTimestamp: '2026-12-29T01:28:37Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: 58be6d8c-72b8-4906-bfd4-7675fd2f0dbb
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
  checkpoint: AqG1yKcGAQAAAgCmxKf7qzQAAAMDAQAAAwMBAACulGJk
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:37Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:37Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 58be6d8c-72b8-8000-8000-000000000000
  rev: 1
  round: 0
  run: 58be6d8c72b8
  running: 1
  startedAt: '2026-12-29T01:28:37Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: 58be6d8c-72b8-8000-8000-040000000000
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
  creationTimestamp: '2026-12-29T01:28:39Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: 16126fdd-f618-40ed-8c9d-fcfceeb132b6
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
  checkpoint: AryJscUHAQAAAgCL2qf7qzQAAAMDAQAAAwMBAAApoJXM
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:39Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:39Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 16126fdd-f618-8000-8000-000000000000
  rev: 1
  round: 0
  run: 16126fddf618
  running: 1
  startedAt: '2026-12-29T01:28:39Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: 16126fdd-f618-8000-8000-040000000000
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
    arpeggio.dev/ran: narrow-1 0f9faf50-9842-46eb-aa86-bc4ad56244f6 Running
  creationTimestamp: '2026-12-29T01:27:55Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 0f9faf50-9842-46eb-aa86-bc4ad56244f6
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgCAg6X7qzQAAAEBAQAAAQEBAABvuyT-
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:56Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:56Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 1.975
    steps:
      - slotSeconds:
          idle: 0
          running: 1.975
        step: 0
        task: gate
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 0f9faf50-9842-8000-8000-000000000000
  rev: 3
  round: 0
  run: 0f9faf509842
  running: 1
  startedAt: '2026-12-29T01:27:56Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 0f9faf50-9842-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 77ac4cac-5b2c-45e4-bb46-78e5ec01a22e Running
  creationTimestamp: '2026-12-29T01:27:56Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: 77ac4cac-5b2c-45e4-bb46-78e5ec01a22e
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgD8iaX7qzQAAAEBAQAAAQEBAACjh_d9
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:56Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:56Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 77ac4cac-5b2c-8000-8000-000000000000
  rev: 1
  round: 0
  run: 77ac4cac5b2c
  running: 1
  startedAt: '2026-12-29T01:27:56Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: 77ac4cac-5b2c-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: paused 9d954e0c-64d5-4e14-981f-048523f6a3db Running
  creationTimestamp: '2026-12-29T01:28:02Z'
  generation: 1
  name: paused
  namespace: released
  uid: 9d954e0c-64d5-4e14-981f-048523f6a3db
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgDmtaX7qzQAAAEBAQAAAQEBAABBxaNT
  conditions:
    - lastTransitionTime: '2026-12-29T01:28:02Z'
      message: '0 of 1 tasks done; waiting for a worker: TaskQueue paused is paused. Try: kubectl arpeggio resume queue/paused -n released'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:28:02Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  pausedQueue: paused
  progress: 0/1
  resultTaskId: 9d954e0c-64d5-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9d954e0c64d5
  running: 1
  startedAt: '2026-12-29T01:28:02Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 9d954e0c-64d5-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-busy 22983594-dd29-4a96-8529-58652d8fe4f3 Running
  creationTimestamp: '2026-12-29T01:27:59Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: 22983594-dd29-4a96-8529-58652d8fe4f3
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACAOCcpfurNAAAAQEBAAABAQEAAP1pfDE
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:59Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:59Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 22983594-dd29-8000-8000-000000000000
  rev: 1
  round: 0
  run: 22983594dd29
  running: 1
  startedAt: '2026-12-29T01:27:59Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 22983594-dd29-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held 78e7aada-674a-450d-ab9f-e4e9023d009c Running
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: 78e7aada-674a-450d-ab9f-e4e9023d009c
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
  checkpoint: AsvTgoMBAQAAAgCzpKT7qzQAAAMDAQAAAwMBAABq8IdC
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:43Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:43Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 78e7aada-674a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 78e7aada674a
  running: 1
  startedAt: '2026-12-29T01:27:43Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 78e7aada-674a-8000-8000-040000000000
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
    arpeggio.dev/ran: rated-1 fd7e106e-8f4a-499f-b62a-c019cc404d0a Succeeded
  creationTimestamp: '2026-12-29T01:27:48Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: fd7e106e-8f4a-499f-b62a-c019cc404d0a
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:54Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 4.5s
  failed: 0
  failures: []
  finishedAt: '2026-12-29T01:27:54Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: fd7e106e-8f4a-8000-8000-000000000000
  rev: 2
  round: 0
  run: fd7e106e8f4a
  running: 0
  startedAt: '2026-12-29T01:27:50Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: fd7e106e-8f4a-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 dad836d8-4ccb-4744-a871-c4e7846688b0 Running
  creationTimestamp: '2026-12-29T01:27:59Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: dad836d8-4ccb-4744-a871-c4e7846688b0
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  checkpoint: Aom6lIoKAQAAAgDKn6X7qzQAAAEBAQAAAQEBAAChA5wC
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:59Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev paused -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:59Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: dad836d8-4ccb-8000-8000-000000000000
  rev: 1
  round: 0
  run: dad836d84ccb
  running: 1
  startedAt: '2026-12-29T01:27:59Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: dad836d8-4ccb-8000-8000-000000000000
  stuckPool: paused
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-busy 43a63c1c-4422-4862-b0b9-766e2250d26c Running
  creationTimestamp: '2026-12-29T01:27:57Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: 43a63c1c-4422-4862-b0b9-766e2250d26c
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgCrkaX7qzQAAAEBAQAAAQEBAADt0vfZ
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:57Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:57Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 43a63c1c-4422-8000-8000-000000000000
  rev: 1
  round: 0
  run: 43a63c1c4422
  running: 1
  startedAt: '2026-12-29T01:27:57Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 43a63c1c-4422-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held 088dfc93-4e0a-41f5-819b-be117cbec2f0 Running
  creationTimestamp: '2026-12-29T01:27:41Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: 088dfc93-4e0a-41f5-819b-be117cbec2f0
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
  checkpoint: AsS17o8DAQAAAgCAm6T7qzQAAAMDAQAAAwMBAABUcJYI
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:43Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:43Z'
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
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 088dfc93-4e0a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 088dfc934e0a
  running: 1
  startedAt: '2026-12-29T01:27:42Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 088dfc93-4e0a-8000-8000-040000000000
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
    arpeggio.dev/ran: volume 40261968-b5a4-4ec3-8df9-12e0d24bee27 Running
  creationTimestamp: '2026-12-29T01:27:23Z'
  generation: 1
  name: volume
  namespace: released
  uid: 40261968-b5a4-4ec3-8df9-12e0d24bee27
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
  checkpoint: ApmvtfwKBQAAAgClhaP7qzQAAAcHAgABKAAHBwEAAF1wbj8
  conditions:
    - lastTransitionTime: '2026-12-29T01:27:23Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:27:23Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 1.649
    steps:
      - slotSeconds:
          idle: 0
          running: 0.312
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 1.337
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 5510eff1c1342c6090ed2a7b6585ef6513bd0606
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 40261968-b5a4-8000-8000-000000000000
  rev: 5
  round: 0
  run: 40261968b5a4
  running: 1
  startedAt: '2026-12-29T01:27:23Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 40261968-b5a4-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: 40261968-b5a4-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 40261968-b5a4-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: volume
  total: 4
