# As they stood at 2026-12-26T10:18:49.125Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 19c3c36f-3587-44a4-a432-06a9891cae21
  creationTimestamp: '2026-12-26T10:18:00Z'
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 1858d7e1-33b7-4353-bfaa-615186f0bde8
spec:
  connection: rabbit
  maxPriority: 9
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: tasks go to amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 'whether RabbitMQ drops messages of amqp is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:39Z'
  queueName: amqp
  rateIn: 23/m
  rateOut: 9/m
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:26Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: 7ad5c8c6-487c-49d9-951b-d92ed3de0b74
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: tasks go to amqp-full of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 'whether RabbitMQ drops messages of amqp-full is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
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
  creationTimestamp: '2026-12-26T10:18:10Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 75f417f6-b03c-495f-a3e4-0f023adea931
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: tasks go to bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: bucket
  rateIn: 9/m
  rateOut: 9/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:10Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: a002c76a-e31e-4d97-bafc-c9729b6f4716
spec:
  connection: bucket
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: tasks go to bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:19Z'
  queueName: bucket-unserved
  rateIn: 5/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:00Z'
  generation: 1
  name: default
  namespace: released
  uid: 3db2a588-4b5e-4d6b-bb24-6c63b71c1766
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: tasks go to default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: default
  rateIn: 13/m
  rateOut: 13/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:10Z'
  generation: 1
  name: mail
  namespace: released
  uid: c2d4e632-1d38-452b-b8f1-5178f1d6b200
spec:
  connection: arpeggio
  deadLetters:
    maxKept: 10
    ttl: 168h
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:10Z'
      message: tasks go to mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 2
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: mail
  rateIn: 21/m
  rateOut: 21/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: narrow
  namespace: released
  uid: 3c91c0b0-37da-467a-b089-89828fdd7fd1
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: tasks go to narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: narrow
  rateIn: 0/m
  rateOut: 6/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:00Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 13f596ce-3452-4db4-902a-76f39075d0b0
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: tasks go to nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: paused
  namespace: released
  uid: aebe1b51-5105-4fef-b175-584bf005ddf6
spec:
  connection: arpeggio
  paused: true
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: nothing is taken from paused of connection arpeggio until spec.paused is false or absent; what runs goes on
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:41Z'
  queueName: paused
  rateIn: 4/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:26Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 1bc2be1b-94c2-45b7-af30-279f008d17c3
spec:
  connection: rabbit
  queueType: quorum
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: tasks go to quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 'whether RabbitMQ drops messages of quorum is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: quorum
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: f35cb198-e3ad-488c-bd9a-7f8090e66f94
spec:
  canvases: {}
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: each canvas in rabbit-canvases of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 'whether RabbitMQ drops messages of rabbit-canvases is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: 770e88c1-f77e-4bb9-a4e3-48ff603b7437
spec:
  connection: rabbit
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: tasks go to rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 'whether RabbitMQ drops messages of rabbit-limited is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-limited
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: 3876d0e0-5db4-4644-b717-1066aa6dd05a
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: tasks go to rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 'whether RabbitMQ drops messages of rabbit-tasks is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:35Z'
  queueName: rabbit-tasks
  rateIn: 10/m
  rateOut: 5/m
  scheduled: 0
  waiting: 3
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rated
  namespace: released
  uid: dbfefefa-8583-4bc5-b810-fbf4a33d01f3
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: tasks go to rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rated
  rateIn: 5/m
  rateOut: 5/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: 2f6515a0-3db9-47b4-9cf8-6fdf41c4e1e6
spec:
  canvases: {}
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:26Z'
      message: each canvas in redis-canvases of connection redis becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 12281968-661d-469a-ad60-e07eda8a0c17
spec:
  connection: redis
  maxInFlight: 1
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: tasks go to redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-limited
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: fe173a5f-ff5f-4c7e-a528-8ca745447686
spec:
  connection: redis
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: tasks go to redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:29Z'
  queueName: redis-tasks
  rateIn: 5/m
  rateOut: 0/m
  scheduled: 0
  waiting: 2
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:10Z'
  generation: 1
  name: volume
  namespace: released
  uid: 6189ad90-b3a7-4501-9c27-d9c08e696b3c
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: tasks go to volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: volume
  rateIn: 9/m
  rateOut: 9/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:18:10Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 86076471-2436-4d97-b025-a10c3aded670
spec:
  connection: volume
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: tasks go to volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-26T10:18:18Z'
  queueName: volume-unserved
  rateIn: 5/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-26T10:18:27Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 29236960-1b4a-46ec-a81b-b466cf75fd85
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
    - lastTransitionTime: '2026-12-26T10:18:27Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:27Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:27Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:27Z'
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
  creationTimestamp: '2026-12-26T10:18:11Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 7e8d5e05-408c-4979-ba85-beb8d055baa9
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
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:11Z'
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
  creationTimestamp: '2026-12-26T10:18:00Z'
  generation: 1
  name: default
  namespace: released
  uid: 5938205f-e3fb-4355-b0a5-015561e1474f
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
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:05Z'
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
  creationTimestamp: '2026-12-26T10:18:11Z'
  generation: 1
  name: mail
  namespace: released
  uid: 4131caa5-3400-4f24-b05b-06bf1d8a9338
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
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:11Z'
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
  creationTimestamp: '2026-12-26T10:18:00Z'
  generation: 1
  name: nobody
  namespace: released
  uid: f3f39177-28c8-4bf4-a656-1989c62c75c9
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
    - lastTransitionTime: '2026-12-26T10:18:06Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:05Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:05Z'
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: paused
  namespace: released
  uid: 41191865-4dd7-43c4-a41d-157fdf7ccac2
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
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:25Z'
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 51b84111-b2b5-4832-99c9-066f1328313a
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
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:25Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-26T10:18:25Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-26T10:18:27Z'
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
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: redis
  namespace: released
  uid: dde2bb8e-203d-4fd4-9911-39b4e3e20fa5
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
    - lastTransitionTime: '2026-12-26T10:18:33Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:27Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:27Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-26T10:18:33Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  lastDecision:
    at: '2026-12-26T10:18:25Z'
    inputs:
      currentReplicas: 0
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
  creationTimestamp: '2026-12-26T10:18:11Z'
  generation: 1
  name: volume
  namespace: released
  uid: 744537da-b079-4fa0-a3eb-6f1e101734ba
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
    - lastTransitionTime: '2026-12-26T10:18:12Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:18:11Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:18:11Z'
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
  uid: 0d681cce-bd18-4471-969f-3f3da681e8ab
  generation: 1
  creationTimestamp: '2026-12-26T10:18:28Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: 29236960-1b4a-46ec-a81b-b466cf75fd85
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
        arpeggio.dev/connection-version: 7153d457-2dc4-4513-88e1-de10765e5c80/362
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:28Z'
      lastTransitionTime: '2026-12-26T10:18:28Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:28Z'
      lastTransitionTime: '2026-12-26T10:18:28Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-57699b6c78" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: d42a89e8-7850-4971-84e8-380700f33e83
  generation: 2
  creationTimestamp: '2026-12-26T10:18:12Z'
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
      uid: 7e8d5e05-408c-4979-ba85-beb8d055baa9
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
        arpeggio.dev/connection-version: a4130cfb-4bf5-4635-a324-63fef3e900b4/359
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:12Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:12Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-96bfd6fc" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 0676637f-7bb7-47c1-8999-14d117653ed6
  generation: 2
  creationTimestamp: '2026-12-26T10:18:05Z'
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
      uid: 5938205f-e3fb-4355-b0a5-015561e1474f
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
        arpeggio.dev/connection-version: 0baa4f09-dda3-4038-b838-5feb23f3d1e5/349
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:05Z'
      lastTransitionTime: '2026-12-26T10:18:05Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:06Z'
      lastTransitionTime: '2026-12-26T10:18:05Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-f44bff7db" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 8e7c735d-e853-43a6-9d92-e4c25968e4b8
  generation: 1
  creationTimestamp: '2026-12-26T10:18:11Z'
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
      uid: 4131caa5-3400-4f24-b05b-06bf1d8a9338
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
        arpeggio.dev/connection-version: 0baa4f09-dda3-4038-b838-5feb23f3d1e5/349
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:12Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:11Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-5d474bbf76" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: d6690716-d3a6-4afe-9e38-a4f79e629582
  generation: 2
  creationTimestamp: '2026-12-26T10:18:05Z'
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
      uid: f3f39177-28c8-4bf4-a656-1989c62c75c9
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
        arpeggio.dev/connection-version: 0baa4f09-dda3-4038-b838-5feb23f3d1e5/349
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:05Z'
      lastTransitionTime: '2026-12-26T10:18:05Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:06Z'
      lastTransitionTime: '2026-12-26T10:18:05Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6fc8b9f5d4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: a9fdab44-7040-4de6-9183-14354deea49a
  generation: 1
  creationTimestamp: '2026-12-26T10:18:26Z'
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
      uid: 41191865-4dd7-43c4-a41d-157fdf7ccac2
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
        arpeggio.dev/connection-version: 0baa4f09-dda3-4038-b838-5feb23f3d1e5/349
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:26Z'
      lastTransitionTime: '2026-12-26T10:18:26Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:26Z'
      lastTransitionTime: '2026-12-26T10:18:26Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-9f9d88c69" has successfully progressed.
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
      uid: 51b84111-b2b5-4832-99c9-066f1328313a
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: d10ab4ddf3c1ffb4.ecae6c445c5f1c99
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
        arpeggio.dev/connection-version: 7153d457-2dc4-4513-88e1-de10765e5c80/362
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
              value: 19c3c36f-3587-44a4-a432-06a9891cae21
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
                - import os, time; any(os.path.getsize('/dev/termination-log') == 0 and time.sleep(.2) for _ in range(250)); raise SystemExit(os.path.getsize('/dev/termination-log') == 0)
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
      uid: dde2bb8e-203d-4fd4-9911-39b4e3e20fa5
      controller: true
      blockOwnerDeletion: true
  annotations:
    arpeggio.dev/pods: cc6c61b13e95e04b.ecae6c445c5f1c99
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
        arpeggio.dev/connection-version: 4706803b-b0db-46a8-9485-a8a7635a60a3/361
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
              value: 19c3c36f-3587-44a4-a432-06a9891cae21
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
                - import os, time; any(os.path.getsize('/dev/termination-log') == 0 and time.sleep(.2) for _ in range(250)); raise SystemExit(os.path.getsize('/dev/termination-log') == 0)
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
  uid: dfefd8d7-374f-4a4b-9f4b-95098247fc2c
  generation: 2
  creationTimestamp: '2026-12-26T10:18:11Z'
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
      uid: 744537da-b079-4fa0-a3eb-6f1e101734ba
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
        arpeggio.dev/connection-version: 5a1382a3-ba86-4ac7-bb67-a7b7796b3e07/360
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:12Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:18:12Z'
      lastTransitionTime: '2026-12-26T10:18:12Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-6f849bcc89" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:38Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: 2abe1f73-6fac-41fd-83ca-55ecbe8fcac1
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgGumvCOqzQAAAEBAQUAAQEBAACnvnMM
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:41Z'
      message: '0 of 1 tasks had succeeded when it was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
  done: 1
  duration: 2.7s
  failed: 0
  failures: []
  finishedAt: '2026-12-26T10:18:41Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 2
  progress: 1/1
  resultTaskId: 2abe1f73-6fac-8000-8000-000000000000
  rev: 3
  round: 0
  run: 2abe1f736fac
  running: 0
  startedAt: '2026-12-26T10:18:38Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: 2abe1f73-6fac-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:27Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 07c92820-930e-41c5-97e7-e9f5d2b61016
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgCaye-OqzQAAAMDAQAAAwMBAAD1mIt5
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 07c92820-930e-8000-8000-000000000000
  rev: 2
  round: 0
  run: 07c92820930e
  running: 1
  startedAt: '2026-12-26T10:18:27Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 07c92820-930e-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:18:45Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: 3a160aa9-5a5a-4330-a4c0-a91724026138
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAAAAAgDf0fCOqzQAAAAAAABWcqpW
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:45Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 3a160aa9-5a5a-8000-8000-000000000000
  rev: 0
  round: 0
  run: 3a160aa95a5a
  running: 0
  startedAt: '2026-12-26T10:18:45Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp-full
      state: Held
      task: gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:43Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: 9ea08ea4-512e-42e1-a2bc-35f6461c9c85
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgCbwfCOqzQAAAEBAQAAAQEBAABNzhDm
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 9ea08ea4-512e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9ea08ea4512e
  running: 1
  startedAt: '2026-12-26T10:18:43Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: 9ea08ea4-512e-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:41Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 09ddca5d-1eab-41b5-b620-fb3e20aaf100
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgDUsPCOqzQAAAEBAQAAAQEBAACwEduM
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:41Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 09ddca5d-1eab-8000-8000-000000000000
  rev: 1
  round: 0
  run: 09ddca5d1eab
  running: 1
  startedAt: '2026-12-26T10:18:41Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 09ddca5d-1eab-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:16Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 19b59e54-44a7-4554-b819-4197508253f6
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
  checkpoint: Apn3nfYCBAAAAgC-9O6OqzQAAAcHAgABKAAHBwEAAJj1xxk
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:17Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket cannot run its pods: its spec.replicas is 0: kubectl scale workerpool -n released bucket --replicas=1 (its condition Ready, ScaledToZero)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: bucket
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 19b59e54-44a7-8000-8000-000000000000
  rev: 4
  round: 0
  run: 19b59e5444a7
  running: 1
  startedAt: '2026-12-26T10:18:17Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 19b59e54-44a7-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: 19b59e54-44a7-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 19b59e54-44a7-8000-8000-140000000000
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
  creationTimestamp: '2026-12-26T10:18:38Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: f169ad0c-ef21-4dfa-a356-030ab2a5de07
spec:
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
  checkpoint: AqPX-uwBAQAAAgCKnfCOqzQAAAMDAQAAAwMBAABuvYFT
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:38Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: redis
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/2
  resultTaskId: f169ad0c-ef21-8000-8000-000000000000
  rev: 1
  round: 0
  run: f169ad0cef21
  running: 1
  startedAt: '2026-12-26T10:18:38Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: f169ad0c-ef21-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:18:40Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: 8b5a8863-371f-4c39-96e5-a117bc9f80e5
spec:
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
  checkpoint: Auf5hf8MAQAAAgCnrfCOqzQAAAMDAQAAAwMBAABL0Rwh
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:40Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 8b5a8863-371f-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8b5a8863371f
  running: 1
  startedAt: '2026-12-26T10:18:40Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: 8b5a8863-371f-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:35Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: eb771c17-6b9d-4c77-80d0-746dc0985f99
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAgAAAgCthvCOqzQAAAEBAQAAAQEBAAAsiRbQ
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: eb771c17-6b9d-8000-8000-000000000000
  rev: 2
  round: 0
  run: eb771c176b9d
  running: 1
  startedAt: '2026-12-26T10:18:35Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: eb771c17-6b9d-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:35Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: ff639c92-984f-4345-95c4-cc8c45215bda
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgC5h_COqzQAAAEBAQAAAQEBAACl20N2
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: ff639c92-984f-8000-8000-000000000000
  rev: 1
  round: 0
  run: ff639c92984f
  running: 1
  startedAt: '2026-12-26T10:18:35Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: ff639c92-984f-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:40Z'
  generation: 1
  name: paused
  namespace: released
  uid: 24f92ef2-0b44-490a-9050-ecfb6a2ae3bb
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  checkpoint: AuXd0L8IAQAAAgCrqfCOqzQAAAEBAQAAAQEBAAD2bL14
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:40Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 24f92ef2-0b44-8000-8000-000000000000
  rev: 1
  round: 0
  run: 24f92ef20b44
  running: 1
  startedAt: '2026-12-26T10:18:40Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 24f92ef2-0b44-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:34Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: 5dc19c6e-933a-48a6-a8d0-c4f5e3e9dcab
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACAMSA8I6rNAAAAQEBAAABAQEAABDSavY
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:34Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5dc19c6e-933a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 5dc19c6e933a
  running: 1
  startedAt: '2026-12-26T10:18:34Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 5dc19c6e-933a-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: 8a380bd1-34a9-404e-b215-506e5f2e29e9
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
  checkpoint: AsvTgoMBAQAAAgCaye-OqzQAAAMDAQAAAwMBAAAvHaG_
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:28Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 8a380bd1-34a9-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8a380bd134a9
  running: 1
  startedAt: '2026-12-26T10:18:27Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 8a380bd1-34a9-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:32Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: 5319a7d8-577d-40e8-9138-7efa0446d6aa
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:35Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  done: 1
  duration: 2.6s
  failed: 0
  failures: []
  finishedAt: '2026-12-26T10:18:35Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: 5319a7d8-577d-8000-8000-000000000000
  rev: 3
  round: 0
  run: 5319a7d8577d
  running: 0
  startedAt: '2026-12-26T10:18:32Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 5319a7d8-577d-8000-8000-000000000000
      worker: worker@pod-of-limits
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:38Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: 86907912-8634-4d62-873d-114bb2aa5eb9
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  checkpoint: Aom6lIoKAQAAAgCHmfCOqzQAAAEBAQAAAQEBAACeog3I
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:38Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 86907912-8634-8000-8000-000000000000
  rev: 1
  round: 0
  run: '869079128634'
  running: 1
  startedAt: '2026-12-26T10:18:38Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: 86907912-8634-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:34Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: aca34873-a108-4e24-b394-6cf3d0b96cfd
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgD9_e-OqzQAAAEBAQAAAQEBAAB4Fwf0
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:34Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: redis
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/1
  resultTaskId: aca34873-a108-8000-8000-000000000000
  rev: 1
  round: 0
  run: aca34873a108
  running: 1
  startedAt: '2026-12-26T10:18:34Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: aca34873-a108-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:25Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: c11f6a6e-6699-4043-9ae9-36af4f85755e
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
  checkpoint: AsS17o8DAQAAAgDGue-OqzQAAAMDAQAAAwMBAABSbME5
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:26Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: redis
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 0/2
  resultTaskId: c11f6a6e-6699-8000-8000-000000000000
  rev: 1
  round: 0
  run: c11f6a6e6699
  running: 1
  startedAt: '2026-12-26T10:18:25Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: c11f6a6e-6699-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:18:14Z'
  generation: 1
  name: volume
  namespace: released
  uid: 6bede159-99cf-460a-b6ca-32370f87ff62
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
  checkpoint: ApmvtfwKBAAAAgDh4-6OqzQAAAcHAgABKAAHBwEAANT7zhQ
  conditions:
    - lastTransitionTime: '2026-12-26T10:18:14Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume cannot run its pods: its spec.replicas is 0: kubectl scale workerpool -n released volume --replicas=1 (its condition Ready, ScaledToZero)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: f80b151688093349ba7778aef473cd6a2efa4d52
  observedGeneration: 1
  progress: 2/4
  resultTaskId: 6bede159-99cf-8000-8000-000000000000
  rev: 4
  round: 0
  run: 6bede15999cf
  running: 1
  startedAt: '2026-12-26T10:18:14Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: 6bede159-99cf-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: 6bede159-99cf-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: 6bede159-99cf-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: volume
  total: 4
