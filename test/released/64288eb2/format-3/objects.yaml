# As they stood at 2026-12-30T02:27:26.663Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: f3bf302c-01ad-406d-9765-ea1b0993bda6
  creationTimestamp: '2026-12-30T02:23:04Z'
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
  creationTimestamp: '2026-12-30T02:25:07Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 926a5f07-4814-4658-8bcc-ee8738f6064a
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: tasks go to ahead of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: ahead
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 1
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:33Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 981b83d2-b8bb-45f2-938f-320f067adb24
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:47Z'
      message: tasks go to amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:47Z'
      message: 'whether RabbitMQ drops messages of amqp is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp
  rateIn: 0/m
  rateOut: 2/m
  scheduled: 2
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:34Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: 248c6365-6a10-4cb4-a1e9-cec8e33b9a6e
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: rabbit
  queueArguments:
    x-max-length: 1000
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:48Z'
      message: each canvas in amqp-workflows of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:48Z'
      message: 'whether RabbitMQ drops messages of amqp-workflows is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2026-12-30T02:23:48Z'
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
  creationTimestamp: '2026-12-30T02:25:27Z'
  generation: 1
  name: beats
  namespace: released
  uid: d9cdf33d-94eb-4f72-b993-e2cc5d2a28c9
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:30Z'
      message: tasks go to beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:30Z'
      message: 'whether RabbitMQ drops messages of beats is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2026-12-30T02:25:36Z'
  queueName: beats
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:04Z'
  generation: 1
  name: default
  namespace: released
  uid: 1b47eec6-8b65-4e44-b101-132495decf0d
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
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
  rateIn: 10/m
  rateOut: 10/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:32Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 227f2a52-5d76-40db-9f87-d32eb26d1f32
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
      message: tasks go to delayed of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: delayed
  rateIn: 2/m
  rateOut: 2/m
  scheduled: 2
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:35Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 1b79d2a8-c920-48b1-93f3-5206d0db1e75
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:40Z'
      message: tasks go to gpu of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  queueName: gpu
  rateIn: 2/m
  rateOut: 1/m
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:31Z'
  generation: 1
  name: later
  namespace: released
  uid: 1def44f3-8144-4736-940e-31453b7095bf
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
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
  oldestSince: '2026-12-30T02:25:00Z'
  queueName: later
  rateIn: 13/m
  rateOut: 0/m
  scheduled: 0
  waiting: 18
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:04Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 3d78f95f-0b6d-45e5-a6cf-549f6b8a84de
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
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
  oldestSince: '2026-12-30T02:25:00Z'
  queueName: nobody
  rateIn: 1/m
  rateOut: 0/m
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:25:27Z'
  generation: 1
  name: python
  namespace: released
  uid: 53b79150-3317-4a95-a1ce-4e2dee2522b6
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:27Z'
      message: tasks go to python of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: python
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:23:34Z'
  generation: 1
  name: volume
  namespace: released
  uid: 9df9ca33-f506-4346-bb2f-3fd8537a8e4c
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:41Z'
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
  creationTimestamp: '2026-12-30T02:23:34Z'
  generation: 1
  name: workflows
  namespace: released
  uid: 4546523b-4121-4e8f-bbb0-ca1701538b97
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:23:37Z'
      message: each canvas in workflows of connection arpeggio becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:47Z'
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
  creationTimestamp: '2026-12-30T02:25:07Z'
  generation: 1
  name: ahead
  namespace: released
  uid: cc337fc0-f27c-4ddc-816c-a8c3cfb92aca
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
      - expectedAt: '2026-12-30T03:25:09Z'
        id: ahead/0
        pods: 1
        since: '2026-12-30T02:25:10Z'
        source: Timer
        work: add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:11Z'
      message: '1 of 1 pods find no node: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Stuck
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:10Z'
      message: the number of pods is what the work asks for
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:14Z'
      message: '1 of 1 pods find no node: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2026-12-30T02:25:10Z'
      reason: NoDemand
      replicas: 0
  lastDecision:
    at: '2026-12-30T02:25:11Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    message: 1 pod was started for add of Workflow ahead
    reason: StartAhead
    replicas: 1
  observedGeneration: 1
  readyReplicas: 0
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=ahead
  slots:
    busy: 0
    free: 0
  why: Unschedulable
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:33Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 90ead5a2-49fb-4081-b2b2-3f906751cd74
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
    - lastTransitionTime: '2026-12-30T02:23:43Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:34Z'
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
  creationTimestamp: '2026-12-30T02:23:04Z'
  generation: 1
  name: default
  namespace: released
  uid: fa024c98-bc5b-4aa8-a417-98e3bca85201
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
    - lastTransitionTime: '2026-12-30T02:23:41Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:33Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:33Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:33Z'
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
  creationTimestamp: '2026-12-30T02:23:35Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 3154a0c1-2f45-4fb2-be27-07f08e7784cf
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
    - lastTransitionTime: '2026-12-30T02:24:39Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:40Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:40Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2026-12-30T02:23:40Z'
    unknownSeconds: 0
    until: '2026-12-30T02:23:40Z'
  lastDecision:
    at: '2026-12-30T02:23:36Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  slots:
    busy: 1
    free: 3
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:33Z'
  generation: 1
  name: later
  namespace: released
  uid: 884c3fc4-59b2-426c-913e-1df1156b4352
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
    - lastTransitionTime: '2026-12-30T02:23:40Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:34Z'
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
  creationTimestamp: '2026-12-30T02:23:05Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 9b7fbb4b-59a3-492f-a6ba-37ce544ee827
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
    - lastTransitionTime: '2026-12-30T02:23:41Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:34Z'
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
  creationTimestamp: '2026-12-30T02:25:28Z'
  generation: 2
  name: python
  namespace: released
  uid: 2cdc2b01-1f3e-4cbb-8e96-20c78bb330a3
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
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:31Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:31Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool; the pool replaces settings of the app: task_acks_late by spec.acks'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-30T02:25:29Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2026-12-30T02:25:56Z'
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
      - 12.8s
    usual: 12.8s
  readyReplicas: 0
  replicas: 0
  rolledOutGeneration: 2
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:25:28Z'
  generation: 1
  name: timed
  namespace: released
  uid: 60a63f4b-2905-47dc-97d3-dadedd776a69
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
        nextRunAt: '2026-12-31T02:25:34Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2026-12-30T02:25:43Z'
        lastQueue: beats
        lastRunAt: '2026-12-30T02:25:43Z'
        lastTaskId: 4c5de134-517f-45aa-95cf-e5362d539d9d
        missed: 27
        name: often
        nextRunAt: '2026-12-30T02:25:44Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:29Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:25:29Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:25:29Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-30T02:25:33Z'
      message: no pod sends the schedule yet; entries that are due wait for it
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  lastDecision:
    at: '2026-12-30T02:25:29Z'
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
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:23:34Z'
  generation: 1
  name: volume
  namespace: released
  uid: d85cbea4-e380-4181-a771-0010ea3e2fce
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
    - lastTransitionTime: '2026-12-30T02:23:41Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:23:34Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:23:34Z'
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
  name: ahead
  namespace: released
  uid: 76c27f39-b686-48e4-97ff-634613365a20
  generation: 2
  creationTimestamp: '2026-12-30T02:25:08Z'
  labels:
    app.kubernetes.io/instance: ahead
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: ahead
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: ahead
      uid: cc337fc0-f27c-4ddc-816c-a8c3cfb92aca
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
        arpeggio.dev/connection-version: 7f336003-477e-482b-8f73-f8e737948ac3/384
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
      lastUpdateTime: '2026-12-30T02:25:10Z'
      lastTransitionTime: '2026-12-30T02:25:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-6657f875c7" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2026-12-30T02:25:12Z'
      lastTransitionTime: '2026-12-30T02:25:12Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: 968851ed-7485-434d-80e3-1e36a5d055bf
  generation: 2
  creationTimestamp: '2026-12-30T02:23:35Z'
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
      uid: 90ead5a2-49fb-4081-b2b2-3f906751cd74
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
        arpeggio.dev/connection-version: a93d179c-871e-4328-8cdd-c6ddc20c9aad/405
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
      lastUpdateTime: '2026-12-30T02:23:37Z'
      lastTransitionTime: '2026-12-30T02:23:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:50Z'
      lastTransitionTime: '2026-12-30T02:23:36Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-d7d99fd74" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: df808c4a-55d2-42ba-9081-011d42f0b881
  generation: 2
  creationTimestamp: '2026-12-30T02:23:35Z'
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
      uid: fa024c98-bc5b-4aa8-a417-98e3bca85201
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
        arpeggio.dev/connection-version: 7f336003-477e-482b-8f73-f8e737948ac3/384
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
      lastUpdateTime: '2026-12-30T02:23:37Z'
      lastTransitionTime: '2026-12-30T02:23:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:46Z'
      lastTransitionTime: '2026-12-30T02:23:36Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-54767cd85f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: f49e5bd0-094f-4e24-96f0-81e40a955282
  generation: 1
  creationTimestamp: '2026-12-30T02:23:39Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 3154a0c1-2f45-4fb2-be27-07f08e7784cf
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
        arpeggio.dev/connection-version: 7f336003-477e-482b-8f73-f8e737948ac3/384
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
      lastUpdateTime: '2026-12-30T02:23:40Z'
      lastTransitionTime: '2026-12-30T02:23:40Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:50Z'
      lastTransitionTime: '2026-12-30T02:23:39Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-547cb4b8d9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: 1b8be19f-b993-4a72-82be-df9a0e5612be
  generation: 2
  creationTimestamp: '2026-12-30T02:23:35Z'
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
      uid: 884c3fc4-59b2-426c-913e-1df1156b4352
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
        arpeggio.dev/connection-version: 7f336003-477e-482b-8f73-f8e737948ac3/384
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
      lastUpdateTime: '2026-12-30T02:23:37Z'
      lastTransitionTime: '2026-12-30T02:23:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:42Z'
      lastTransitionTime: '2026-12-30T02:23:36Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-647ccbd9b9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 267e673e-f43c-4c53-9218-0cbde845d557
  generation: 2
  creationTimestamp: '2026-12-30T02:23:35Z'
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
      uid: 9b7fbb4b-59a3-492f-a6ba-37ce544ee827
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
        arpeggio.dev/connection-version: 7f336003-477e-482b-8f73-f8e737948ac3/384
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
      lastUpdateTime: '2026-12-30T02:23:37Z'
      lastTransitionTime: '2026-12-30T02:23:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:46Z'
      lastTransitionTime: '2026-12-30T02:23:36Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6f69d657b5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: dd393f1c-fba7-4d6d-a28d-b95793b6f176
  generation: 2
  creationTimestamp: '2026-12-30T02:23:35Z'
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
      uid: d85cbea4-e380-4181-a771-0010ea3e2fce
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
        arpeggio.dev/connection-version: 8bf31847-ea0d-43c6-8f97-12785a37be32/403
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
      lastUpdateTime: '2026-12-30T02:23:37Z'
      lastTransitionTime: '2026-12-30T02:23:37Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:23:47Z'
      lastTransitionTime: '2026-12-30T02:23:36Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-795b7dbc9c" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2026-12-30T02:24:28Z'
  generation: 2
  name: train
  namespace: released
  uid: bd96b176-3127-4997-9542-c0c675e4883e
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
    - lastTransitionTime: '2026-12-30T02:24:33Z'
      message: Workflows can be made from it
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
  creationTimestamp: '2026-12-30T02:26:07Z'
  generation: 2
  name: often
  namespace: released
  uid: e57a904e-29df-46de-b354-f48553139da2
spec:
  backfill:
    from: '2026-12-30T01:26:00Z'
    maxRunning: 1
    to: '2026-12-30T01:26:20Z'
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
      time: '2026-12-30T01:26:00Z'
      uid: d0aad159-3cf9-4fde-84b8-12bc02d12e46
      workflow: often-20261230-012600-9ujdzf-b1
    - time: '2026-12-30T02:26:10Z'
      uid: 9e04498f-ca4a-4407-89cf-84428ffc8436
      workflow: often-20261230-022610-9ujdzf
  backfill:
    cursor: '2026-12-30T01:26:00Z'
    failed: 0
    from: '2026-12-30T01:26:00Z'
    generation: 1
    started: 1
    state: Running
    through: '2026-12-30T01:26:20Z'
    to: '2026-12-30T01:26:20Z'
  behind:
    skipped: 0
    workflow: often-20261230-022610-9ujdzf
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:07Z'
      message: the run of 2026-12-30T02:26:20Z waits for often-20261230-022610-9ujdzf to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2026-12-30T02:26:10Z'
  lastRun:
    time: '2026-12-30T02:26:10Z'
    workflow: often-20261230-022610-9ujdzf
  nextRun: '2026-12-30T02:27:10Z'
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
    time: '2026-12-30T02:26:20Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead 9e77900b-f31c-479c-90d4-fa41c3be796f Running
  creationTimestamp: '2026-12-30T02:25:08Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 9e77900b-f31c-479c-90d4-fa41c3be796f
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgCY-I-mrDQAAAEBAQAAAQEBAADDIn5x
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:08Z'
      message: 0 of 1 tasks done; nothing is due before 2026-12-30T03:25:09Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:08Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  nextDueAt: '2026-12-30T03:25:09Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 9e77900b-f31c-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9e77900bf31c
  running: 0
  startedAt: '2026-12-30T02:25:08Z'
  state: Running
  step: add
  steps:
    - dueAt: '2026-12-30T03:25:09Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: 9e77900b-f31c-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched c6bf1afd-e97b-46fe-845f-8cdc6ef0f2f0 Running
  creationTimestamp: '2026-12-30T02:25:24Z'
  generation: 1
  name: batched
  namespace: released
  uid: c6bf1afd-e97b-46fe-845f-8cdc6ef0f2f0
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
  checkpoint: Aqig_PUJAQAAAgCZ-JCmrDQAAQACAwEFBQEAAAUFAQAA2DsN5w
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:24Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:24Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/3
  resultTaskId: c6bf1afd-e97b-8000-8000-000000000000
  rev: 1
  round: 0
  run: c6bf1afde97b
  running: 1
  startedAt: '2026-12-30T02:25:24Z'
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
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-running a9317c08-4e30-400a-9cb2-570451882aa6 Running
  creationTimestamp: '2026-12-30T02:25:15Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: a9317c08-4e30-400a-9cb2-570451882aa6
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
  cached: 1
  checkpoint: AuWcg9MMAgAAAgDPrpCmrDQAAAMDAQACBwADAwEAAAWxhV0
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:15Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:15Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: a9317c08-4e30-8000-8000-000000000000
  rev: 2
  round: 0
  run: a9317c084e30
  running: 1
  startedAt: '2026-12-30T02:25:15Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: a9317c08-4e30-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: a9317c08-4e30-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting 030b22e6-5a45-4516-b10f-98e7529b2fb6 Running
  creationTimestamp: '2026-12-30T02:25:17Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: 030b22e6-5a45-4516-b10f-98e7529b2fb6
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
  checkpoint: Aujd5_IEAAAAAgCcxpCmrDQAAAEBAQAAAQEBAAAicfK-
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:18Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate waits for the same call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:18Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 030b22e6-5a45-8000-8000-000000000000
  rev: 0
  round: 0
  run: 030b22e65a45
  running: 0
  startedAt: '2026-12-30T02:25:18Z'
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
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
    arpeggio.dev/celery-task-queue: workflows
    arpeggio.dev/objectless-run: arpeggio/2c4dc657-f048-8a7e-8da2-1a8e9ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 ebacdc2d-8f9a-4bd0-b441-3d795224510d Failed
  creationTimestamp: '2026-12-30T02:25:04Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: ebacdc2d-8f9a-4bd0-b441-3d795224510d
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
  checkpoint: ArnTtuoKBQAAAgCF2I6mrDQAAAMDAwABAyQAAwMBAAAFvPt2
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:03Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:03Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 5.531
    steps:
      - slotSeconds:
          idle: 0
          running: 5.369
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.162
        step: 2
        task: fickle
  done: 2
  duration: 16.2s
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: 2c4dc657-f048-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2026-12-30T02:25:03Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 2/2
  resultTaskId: 2c4dc657-f048-8000-8000-000000000000
  rev: 5
  round: 0
  run: 2c4dc657f048
  runUid: 2c4dc657-f048-8a7e-8da2-1a8e9ca716a8
  running: 0
  startedAt: '2026-12-30T02:24:47Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 2c4dc657-f048-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: 2c4dc657-f048-8000-8000-080000000000
      worker: worker@pod-of-default
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: depending ba3dbb03-9e01-4ea9-bc1e-dfa389ed4bcb Running
  creationTimestamp: '2026-12-30T02:25:07Z'
  generation: 1
  name: depending
  namespace: released
  uid: ba3dbb03-9e01-4ea9-bc1e-dfa389ed4bcb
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
  checkpoint: Ap7PsscDAgAAAgDM9Y-mrDQAAAQEAQACAQAEBAEAAMXU0lg
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:07Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/3
  resultTaskId: ba3dbb03-9e01-8000-8000-000000000000
  rev: 2
  round: 0
  run: ba3dbb039e01
  running: 1
  startedAt: '2026-12-30T02:25:07Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: ba3dbb03-9e01-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: ba3dbb03-9e01-8000-8000-080000000000
    - id: 3
      path: spec.group[2]
      state: Waiting
      task: echo
  stuckPool: later
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: giving-up 7e9dd644-e083-450a-a60f-c5b571e3fffe Running
  creationTimestamp: '2026-12-30T02:25:22Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 7e9dd644-e083-450a-a60f-c5b571e3fffe
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  checkpoint: Aszzp5kFAgAAAgCr6pCmrDQAAAMDAQACBAADAwEAADDEp84
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:22Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:22Z'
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
      taskId: 7e9dd644-e083-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 7e9dd644-e083-8000-8000-000000000000
  rev: 2
  round: 0
  run: 7e9dd644e083
  running: 1
  startedAt: '2026-12-30T02:25:22Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 7e9dd644-e083-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 7e9dd644-e083-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling 53e2c944-00ef-406a-8e3f-ee487b3d4f8a Running
  creationTimestamp: '2026-12-30T02:25:24Z'
  generation: 1
  name: handling
  namespace: released
  uid: 53e2c944-00ef-406a-8e3f-ee487b3d4f8a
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
  checkpoint: Apvzq8YHAwAAAgDJ-pCmrDQAAAQEAgABBQAEBAEAANw3Rpg
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:24Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:24Z'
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
      taskId: 53e2c944-00ef-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 53e2c944-00ef-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 53e2c944-00ef-8000-8000-000000000000
  rev: 3
  round: 0
  run: 53e2c94400ef
  running: 0
  startedAt: '2026-12-30T02:25:24Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 53e2c944-00ef-8000-8000-000000000000
      worker: worker@pod-of-default
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: nested 9344ec63-7c64-46f5-bab1-afecf2c294ca Running
  creationTimestamp: '2026-12-30T02:25:11Z'
  generation: 1
  name: nested
  namespace: released
  uid: 9344ec63-7c64-46f5-bab1-afecf2c294ca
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
  checkpoint: A8ztz6YLAgAAAgC3mZCmrDQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAKr9d7E
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:12Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:12Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 9344ec63-7c64-8000-8000-000000000000
  rev: 2
  round: 0
  run: 9344ec637c64
  running: 3
  startedAt: '2026-12-30T02:25:12Z'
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
  total: 6
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: nested-lost 46d8d3cf-025b-4c0b-b30d-39fe3062f6ed Running
  creationTimestamp: '2026-12-30T02:25:16Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: 46d8d3cf-025b-4c0b-b30d-39fe3062f6ed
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
  checkpoint: A8uAx78PAgAAAgD6uJCmrDQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAOymwlE
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:16Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:16Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 46d8d3cf-025b-8000-8000-000000000000
  rev: 2
  round: 0
  run: 46d8d3cf025b
  running: 3
  startedAt: '2026-12-30T02:25:16Z'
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
  total: 6
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/backfill: '1'
    arpeggio.dev/ran: often-20261230-012600-9ujdzf-b1 d0aad159-3cf9-4fde-84b8-12bc02d12e46 Running
    arpeggio.dev/scheduled-for: '2026-12-30T01:26:00Z'
  creationTimestamp: '2026-12-30T02:26:07Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20261230-012600-9ujdzf-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: e57a904e-29df-46de-b354-f48553139da2
  uid: d0aad159-3cf9-4fde-84b8-12bc02d12e46
spec:
  queue: later
  task: echo
status:
  checkpoint: Asac-Y4LAQAAAgD5zJOmrDQAAAEBAQAAAQEBAADb9Vwh
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:08Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:26:08Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/1
  resultTaskId: d0aad159-3cf9-8000-8000-000000000000
  rev: 1
  round: 0
  run: d0aad1593cf9
  running: 1
  startedAt: '2026-12-30T02:26:08Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: d0aad159-3cf9-8000-8000-000000000000
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20261230-022610-9ujdzf 9e04498f-ca4a-4407-89cf-84428ffc8436 Running
    arpeggio.dev/scheduled-for: '2026-12-30T02:26:10Z'
  creationTimestamp: '2026-12-30T02:26:10Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20261230-022610-9ujdzf
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: e57a904e-29df-46de-b354-f48553139da2
  uid: 9e04498f-ca4a-4407-89cf-84428ffc8436
spec:
  queue: later
  task: echo
status:
  checkpoint: Asac-Y4LAQAAAgDM3ZOmrDQAAAEBAQAAAQEBAABjsr5X
  conditions:
    - lastTransitionTime: '2026-12-30T02:26:10Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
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
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 9e04498f-ca4a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9e04498fca4a
  running: 1
  startedAt: '2026-12-30T02:26:10Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 9e04498f-ca4a-8000-8000-000000000000
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced 5ba3c543-ebc1-4376-acfd-e286337055c8 Running
  creationTimestamp: '2026-12-30T02:25:40Z'
  generation: 1
  name: replaced
  namespace: released
  uid: 5ba3c543-ebc1-4376-acfd-e286337055c8
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgCJ_ZGmrDQAAAEBAQAAAQEBAABQS-xs
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:42Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:42Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5ba3c543-ebc1-8000-8000-000000000000
  rev: 2
  round: 0
  run: 5ba3c543ebc1
  running: 1
  startedAt: '2026-12-30T02:25:41Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 5ba3c543-ebc1-8000-8000-000000000000
      worker: python-8cfdd7b87-6vzs9
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled 58cb95af-91c8-4a0e-a164-6dfb986f4df1 Succeeded
  creationTimestamp: '2026-12-30T02:25:07Z'
  generation: 1
  name: settled
  namespace: released
  uid: 58cb95af-91c8-4a0e-a164-6dfb986f4df1
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:10Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 1.956
      running: 1.389
    settled: true
    slotSeconds:
      idle: 7.824
      running: 1.389
    steps:
      - gpuSeconds:
          idle: 1.956
          running: 1.389
        slotSeconds:
          idle: 7.824
          running: 1.389
        step: 0
        task: slow
  done: 1
  duration: 2.7s
  failed: 0
  failures: []
  finishedAt: '2026-12-30T02:25:10Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: 58cb95af-91c8-8000-8000-000000000000
  rev: 4
  round: 0
  run: 58cb95af91c8
  running: 0
  startedAt: '2026-12-30T02:25:07Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: 58cb95af-91c8-8000-8000-000000000000
      worker: worker@gpu-547cb4b8d9-5dpnh
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending a0d61468-9755-4a70-a5e1-0425374a6fef Running
  creationTimestamp: '2026-12-30T02:25:23Z'
  generation: 1
  name: spending
  namespace: released
  uid: a0d61468-9755-4a70-a5e1-0425374a6fef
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
  checkpoint: Aoi6wM0LBQAAAgCi85CmrDQAAAMDAQACAQADAwEAACdPdOs
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:23Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:23Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.265
      running: 58.292
    settled: false
    slotSeconds:
      idle: 1.06
      running: 58.292
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.272
        slotSeconds:
          idle: 0
          running: 1.272
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.265
          running: 57.02
        slotSeconds:
          idle: 1.06
          running: 57.02
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: a0d61468-9755-8000-8000-000000000000
  rev: 5
  round: 0
  run: a0d614689755
  running: 1
  startedAt: '2026-12-30T02:25:23Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: a0d61468-9755-8000-8000-040000000000
      worker: worker@gpu-547cb4b8d9-5dpnh
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: a0d61468-9755-8000-8000-080000000000
      worker: worker@gpu-547cb4b8d9-5dpnh
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated 82c91e10-4f10-4cfb-a03f-9586ae314150 Running
  creationTimestamp: '2026-12-30T02:24:29Z'
  generation: 2
  name: templated
  namespace: released
  uid: 82c91e10-4f10-4cfb-a03f-9586ae314150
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
  checkpoint: AvS8gKIGAQAAAgDXuI6mrDQAAAMDAQAAAwMBAADFRS2e
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:44Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:24:44Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 82c91e10-4f10-8000-8000-000000000000
  rev: 1
  round: 0
  run: 82c91e104f10
  running: 1
  startedAt: '2026-12-30T02:24:43Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: 82c91e10-4f10-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: tolerant 0775940a-1115-43e3-b580-e79f9f8d4eea Running
  creationTimestamp: '2026-12-30T02:25:18Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: 0775940a-1115-43e3-b580-e79f9f8d4eea
spec:
  group:
    - task: fail
    - args:
        - tolerant
      queue: later
      task: gate
  maxFailures: 1
status:
  checkpoint: AteH1e8KAgAAAgD0zJCmrDQAAAMDAQACBAADAwEAAIRkVxc
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:19Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:19Z'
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
      taskId: 0775940a-1115-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 0775940a-1115-8000-8000-000000000000
  rev: 2
  round: 0
  run: 0775940a1115
  running: 1
  startedAt: '2026-12-30T02:25:18Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 0775940a-1115-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: 0775940a-1115-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: vanishing 74621bc0-7eda-4f6e-b612-d5d834bcf5b2 Running
  creationTimestamp: '2026-12-30T02:25:41Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: 74621bc0-7eda-4f6e-b612-d5d834bcf5b2
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgClhpKmrDQAAAEBAQAAAQEBAABRVWMx
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:42Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:42Z'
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
    runId: 7ac590d18b737a508a7a2f208ed64a2b9fc5adcb
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 74621bc0-7eda-8000-8000-000000000000
  rev: 2
  round: 0
  run: 74621bc07eda
  running: 1
  startedAt: '2026-12-30T02:25:42Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 74621bc0-7eda-8000-8000-000000000000
      worker: python-8cfdd7b87-6vzs9
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: 58d01f1d-24f6-489e-a1be-681047ddd39e
  creationTimestamp: '2026-12-30T02:23:33Z'
  annotations:
    arpeggio.dev/shares: |
      released-2_shared_61479c04d1c6: released
      released-1_shared_d4a46119dff5: other
    renewed.arpeggio.dev/61479c04d1c6: '169'
    renewed.arpeggio.dev/d4a46119dff5: '166'
spec:
  holderIdentity: released-2_shared_61479c04d1c6
  leaseDurationSeconds: 4
  acquireTime: '2026-12-30T02:24:33.469000Z'
  renewTime: '2026-12-30T02:27:01.805000Z'
  leaseTransitions: 1
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: fc38520a-3209-4187-bc06-dec28b154fd3
  creationTimestamp: '2026-12-30T02:23:35Z'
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
