# As they stood at 2026-12-29T01:42:16.449Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 126c009c-b33f-45f0-ab5f-d128ec7c945e
  creationTimestamp: '2026-12-29T01:40:19Z'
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
  creationTimestamp: '2026-12-29T01:41:00Z'
  generation: 1
  name: ahead
  namespace: released
  uid: fc26cdaf-c609-43b1-b2d7-21b12d4e447c
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:00Z'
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
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 213bdd60-a384-4a84-b520-54eba9c7322c
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:29Z'
      message: tasks go to amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:29Z'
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
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: amqp-workflows
  namespace: released
  uid: 8690fd51-b92c-40ea-bc98-c66dc8418fff
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: rabbit
  queueArguments:
    x-max-length: 1000
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:29Z'
      message: each canvas in amqp-workflows of connection rabbit becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:29Z'
      message: 'whether RabbitMQ drops messages of amqp-workflows is not known: name its management API in the key management of connection rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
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
  creationTimestamp: '2026-12-29T01:41:16Z'
  generation: 1
  name: beats
  namespace: released
  uid: 441a82af-d87d-4d4b-b89a-a88ac0fe118f
spec:
  connection: rabbit
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:16Z'
      message: tasks go to beats of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:41:16Z'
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
  oldestSince: '2026-12-29T01:41:21Z'
  queueName: beats
  rateIn: 9/m
  rateOut: 0/m
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:19Z'
  generation: 1
  name: default
  namespace: released
  uid: 17b55031-abab-47bb-a8e7-69b2fa717403
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  rateOut: 9/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:25Z'
  generation: 1
  name: delayed
  namespace: released
  uid: 8ee5de54-8d37-4177-ac14-77eea53d393e
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  rateIn: 0/m
  rateOut: 2/m
  scheduled: 2
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:27Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 8bd3f751-d480-48e1-a316-eb7af2fc6f5d
spec:
  connection: arpeggio
  deadLetters:
    keepFailed: true
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  rateIn: 10/m
  rateOut: 10/m
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:25Z'
  generation: 1
  name: later
  namespace: released
  uid: 0615be33-dc9a-433b-a8fd-375a023c5886
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  oldestSince: '2026-12-29T01:40:53Z'
  queueName: later
  rateIn: 19/m
  rateOut: 0/m
  scheduled: 0
  waiting: 18
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: fd1b562f-ccdf-4a1b-b372-39671750d29f
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  oldestSince: '2026-12-29T01:40:57Z'
  queueName: nobody
  rateIn: 3/m
  rateOut: 0/m
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:41:16Z'
  generation: 1
  name: python
  namespace: released
  uid: 0e8b5a42-a0d8-4c60-9d53-9fae0397a84e
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:16Z'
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
  rateIn: 10/m
  rateOut: 10/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: volume
  namespace: released
  uid: 5e32bb10-5cc6-4765-8da0-d91a04e26f1d
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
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
  rateIn: 5/m
  rateOut: 5/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: workflows
  namespace: released
  uid: 99d1a401-e075-4519-bb65-d72533924039
spec:
  canvases:
    ttlAfterFinished: 1h
    workflowAfter: 1h
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:27Z'
      message: each canvas in workflows of connection arpeggio becomes a Workflow
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-29T01:41:00Z'
  generation: 1
  name: ahead
  namespace: released
  uid: 7d43ed42-1fcd-4c7a-9d20-0fb844652ec0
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
      - expectedAt: '2026-12-29T02:41:01Z'
        id: ahead/0
        pods: 1
        since: '2026-12-29T01:41:02Z'
        source: Timer
        work: add of Workflow ahead
        workflow: ahead
    pods: 1
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:04Z'
      message: 0 of 1 pods are ready; see the condition PodsSchedulable
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:41:00Z'
      message: the number of pods is what the work asks for
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:41:04Z'
      message: '1 of 1 pods find no node: 0/4 nodes are available: 4 node(s) didn''t match Pod''s node affinity/selector. no new claims to deallocate, preemption: 0/4 nodes are available: 4 Preemption is not helpful for scheduling. Add a node that fits, or change spec.accelerator, resources, nodeSelector or tolerations'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
  earlierDecisions:
    - at: '2026-12-29T01:41:00Z'
      reason: NoDemand
      replicas: 0
  lastDecision:
    at: '2026-12-29T01:41:03Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    message: 1 pod was started for add of Workflow ahead, due at 2026-12-29T02:41:01Z
    reason: StartAhead
    replicas: 1
  observedGeneration: 1
  readyReplicas: 0
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=ahead
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 0c6a6010-e747-44ca-8c08-4349f5be44d0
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
    - lastTransitionTime: '2026-12-29T01:40:28Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:40:26Z'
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
  creationTimestamp: '2026-12-29T01:40:19Z'
  generation: 1
  name: default
  namespace: released
  uid: df830bd5-2ab5-4e89-9487-babef2bd5d77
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
    - lastTransitionTime: '2026-12-29T01:40:28Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:40:26Z'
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
  creationTimestamp: '2026-12-29T01:40:27Z'
  generation: 1
  name: gpu
  namespace: released
  uid: 14481a02-61c6-4a8e-8261-307ede8944ed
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
    - lastTransitionTime: '2026-12-29T01:40:48Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:27Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:27Z'
      message: every pod found a node
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
  deviceTime:
    busySeconds: 0
    idleSeconds: 0
    since: '2026-12-29T01:40:27Z'
    unknownSeconds: 0
    until: '2026-12-29T01:40:27Z'
  earlierDecisions:
    - at: '2026-12-29T01:40:27Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2026-12-29T01:40:29Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      waiting: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=gpu
  slots:
    busy: 1
    free: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: later
  namespace: released
  uid: 093803ae-5690-4d8d-bf30-59c10a4fe333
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
    - lastTransitionTime: '2026-12-29T01:40:28Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:40:26Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=later
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:40:19Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 842521b4-347c-4c8a-9909-d3eba3235090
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
    - lastTransitionTime: '2026-12-29T01:40:28Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:40:26Z'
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
  creationTimestamp: '2026-12-29T01:41:16Z'
  generation: 2
  name: python
  namespace: released
  uid: 30f9ea40-5806-4628-9928-db468f093d2e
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
    - lastTransitionTime: '2026-12-29T01:41:25Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 2
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:41:18Z'
      message: the number of pods is fixed at 0
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:41:18Z'
      message: there are no pods
      observedGeneration: 2
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-29T01:41:25Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: take acks_late=False out of its decorator, or set spec.acks: Early if that is meant; the app sends tasks to celery, images, videos, where they wait for ever if no other worker takes them: create a TaskQueue with this queueName, and list it in spec.queues of a pool'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  earlierDecisions:
    - at: '2026-12-29T01:41:17Z'
      reason: Fixed
      replicas: 1
  lastDecision:
    at: '2026-12-29T01:41:29Z'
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
      - 6s
    usual: 6s
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:41:16Z'
  generation: 1
  name: timed
  namespace: released
  uid: 20e4757d-e2aa-487d-a0d4-41bcbf8d262c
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
        nextRunAt: '2026-12-30T01:41:19Z'
        schedule: every 1d
        sent: 0
        task: periodic.note
      - lastMissedAt: '2026-12-29T01:41:24Z'
        lastQueue: beats
        lastRunAt: '2026-12-29T01:41:24Z'
        lastTaskId: d9a269b6-3a86-49a7-9be8-06283579deeb
        missed: 13
        name: often
        nextRunAt: '2026-12-29T01:41:24Z'
        schedule: every 0.3s
        sent: 3
        task: periodic.note
    entryCount: 2
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:18Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:41:18Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:41:18Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2026-12-29T01:41:17Z'
      message: no pod sends the schedule yet; entries that are due wait for it
      observedGeneration: 1
      reason: BeatStarting
      status: 'False'
      type: BeatSending
  lastDecision:
    at: '2026-12-29T01:41:17Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=timed
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-29T01:40:26Z'
  generation: 1
  name: volume
  namespace: released
  uid: 4d58dc0a-b89b-492c-8255-315051e085f6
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
    - lastTransitionTime: '2026-12-29T01:40:28Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:40:26Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:40:26Z'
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
  name: ahead
  namespace: released
  uid: ccc2978c-6d61-45ee-855e-5e7d92c5a070
  generation: 2
  creationTimestamp: '2026-12-29T01:41:00Z'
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
      uid: 7d43ed42-1fcd-4c7a-9d20-0fb844652ec0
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
        arpeggio.dev/connection-version: a9738ed5-b118-46d4-9a7b-2bd99b15a407/367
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
      lastUpdateTime: '2026-12-29T01:41:02Z'
      lastTransitionTime: '2026-12-29T01:41:01Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "ahead-754f7dc8b" has successfully progressed.
    - type: Available
      status: 'False'
      lastUpdateTime: '2026-12-29T01:41:04Z'
      lastTransitionTime: '2026-12-29T01:41:04Z'
      reason: MinimumReplicasUnavailable
      message: Deployment does not have minimum availability.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: 34355840-545f-49eb-971a-4d5eb6932e0a
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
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
      uid: 0c6a6010-e747-44ca-8c08-4349f5be44d0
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
        arpeggio.dev/connection-version: 6b319f98-d294-4e76-803f-1e2c41e797f7/379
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
      lastUpdateTime: '2026-12-29T01:40:27Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:28Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-c4d77b677" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 060d70cb-678c-46f9-a9cc-7ee7992327f4
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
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
      uid: df830bd5-2ab5-4e89-9487-babef2bd5d77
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
        arpeggio.dev/connection-version: a9738ed5-b118-46d4-9a7b-2bd99b15a407/367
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
      lastUpdateTime: '2026-12-29T01:40:27Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:28Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-5856666bdb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: gpu
  namespace: released
  uid: 24f8d69e-dbf4-4e21-bdaa-3b64c8279f2b
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
  labels:
    app.kubernetes.io/instance: gpu
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: gpu
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: gpu
      uid: 14481a02-61c6-4a8e-8261-307ede8944ed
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
        arpeggio.dev/connection-version: a9738ed5-b118-46d4-9a7b-2bd99b15a407/367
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
  observedGeneration: 2
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:28Z'
      lastTransitionTime: '2026-12-29T01:40:28Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:39Z'
      lastTransitionTime: '2026-12-29T01:40:28Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "gpu-67b6776ddb" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: later
  namespace: released
  uid: f5bbf1c0-3d55-4a18-8830-2fb8b72d758b
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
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
      uid: 093803ae-5690-4d8d-bf30-59c10a4fe333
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
        arpeggio.dev/connection-version: a9738ed5-b118-46d4-9a7b-2bd99b15a407/367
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
      lastUpdateTime: '2026-12-29T01:40:27Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:29Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "later-945cb5768" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 8c9b24b8-e1ff-43a4-8462-fb2da8f9d371
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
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
      uid: 842521b4-347c-4c8a-9909-d3eba3235090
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
        arpeggio.dev/connection-version: a9738ed5-b118-46d4-9a7b-2bd99b15a407/367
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
      lastUpdateTime: '2026-12-29T01:40:27Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:28Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-67688df4f6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: volume
  namespace: released
  uid: cb0e038c-4ce7-4a06-9bc8-36d18837f061
  generation: 2
  creationTimestamp: '2026-12-29T01:40:27Z'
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
      uid: 4d58dc0a-b89b-492c-8255-315051e085f6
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
        arpeggio.dev/connection-version: 40a7f5a3-60aa-4d89-ae5c-2165ef837160/377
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
      lastUpdateTime: '2026-12-29T01:40:27Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:40:29Z'
      lastTransitionTime: '2026-12-29T01:40:27Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-757f8b7bf4" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata:
  creationTimestamp: '2026-12-29T01:40:47Z'
  generation: 2
  name: train
  namespace: released
  uid: 76daa677-15f6-4bd9-9e5b-3645e787947b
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
    - lastTransitionTime: '2026-12-29T01:40:47Z'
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
  creationTimestamp: '2026-12-29T01:41:29Z'
  generation: 2
  name: often
  namespace: released
  uid: da942028-0523-46d2-b5fa-9358faddedb4
spec:
  backfill:
    from: '2026-12-29T00:41:20Z'
    maxRunning: 1
    to: '2026-12-29T00:41:40Z'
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
      time: '2026-12-29T00:41:20Z'
      uid: 8d1f0496-b566-4bd9-b313-02326bf70a4c
      workflow: often-20261229-004120-5q0965-b1
    - time: '2026-12-29T01:41:30Z'
      uid: abdb0b71-12f8-4d06-aa56-561df46bb006
      workflow: often-20261229-014130-5q0965
  backfill:
    cursor: '2026-12-29T00:41:20Z'
    failed: 0
    from: '2026-12-29T00:41:20Z'
    generation: 1
    started: 1
    state: Running
    through: '2026-12-29T00:41:40Z'
    to: '2026-12-29T00:41:40Z'
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:29Z'
      message: the run of 2026-12-29T01:41:40Z waits for often-20261229-014130-5q0965 to end
      observedGeneration: 2
      reason: Waiting
      status: 'True'
      type: Ready
  cursor: '2026-12-29T01:41:30Z'
  lastRun:
    time: '2026-12-29T01:41:30Z'
    workflow: often-20261229-014130-5q0965
  nextRun: '2026-12-29T01:42:10Z'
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
    time: '2026-12-29T01:41:40Z'
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: ahead c3eec8b8-fe08-4ea3-88f0-b204d2116c7d Running
  creationTimestamp: '2026-12-29T01:41:00Z'
  generation: 1
  name: ahead
  namespace: released
  uid: c3eec8b8-fe08-4ea3-88f0-b204d2116c7d
spec:
  countdown: 1h
  queue: ahead
  task: add
status:
  checkpoint: AsvvpOkIAQAAAgCh9tT7qzQAAAEBAQAAAQEBAACJQ197
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:00Z'
      message: 0 of 1 tasks done; nothing is due before 2026-12-29T02:41:01Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:00Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  nextDueAt: '2026-12-29T02:41:01Z'
  observedGeneration: 1
  progress: 0/1
  resultTaskId: c3eec8b8-fe08-8000-8000-000000000000
  rev: 1
  round: 0
  run: c3eec8b8fe08
  running: 0
  startedAt: '2026-12-29T01:41:00Z'
  state: Running
  step: add
  steps:
    - dueAt: '2026-12-29T02:41:01Z'
      id: 0
      path: spec
      queue: ahead
      state: Scheduled
      task: add
      taskId: c3eec8b8-fe08-8000-8000-000000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: batched 78b53e42-fb76-40dc-8854-05f62df1c270 Running
  creationTimestamp: '2026-12-29T01:41:10Z'
  generation: 1
  name: batched
  namespace: released
  uid: 78b53e42-fb76-40dc-8854-05f62df1c270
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
  checkpoint: Aqig_PUJAQAAAgDWwtX7qzQAAQACAwEFBQEAAAUFAQAA2X_R4w
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:10Z'
      message: '0 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:10Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 78b53e42-fb76-8000-8000-000000000000
  rev: 1
  round: 0
  run: 78b53e42fb76
  running: 1
  startedAt: '2026-12-29T01:41:10Z'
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
    arpeggio.dev/ran: cache-running ad0be0ed-604d-4998-b38d-7d2ef923262e Running
  creationTimestamp: '2026-12-29T01:41:05Z'
  generation: 1
  name: cache-running
  namespace: released
  uid: ad0be0ed-604d-4998-b38d-7d2ef923262e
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
  checkpoint: AuWcg9MMAgAAAgD3mdX7qzQAAAMDAQACBwADAwEAAM0JzV0
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:05Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; 1 from the cache'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:05Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/2
  resultTaskId: ad0be0ed-604d-8000-8000-000000000000
  rev: 2
  round: 0
  run: ad0be0ed604d
  running: 1
  startedAt: '2026-12-29T01:41:05Z'
  state: Running
  step: gate
  steps:
    - cached: 1
      cachedFrom: cache-small
      id: 1
      path: spec.chain[0]
      state: Succeeded
      task: gate
      taskId: ad0be0ed-604d-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: ad0be0ed-604d-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cache-waiting d696b71a-16ed-4c3b-ae1b-be5c65077b45 Running
  creationTimestamp: '2026-12-29T01:41:07Z'
  generation: 1
  name: cache-waiting
  namespace: released
  uid: d696b71a-16ed-4c3b-ae1b-be5c65077b45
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
  checkpoint: Aujd5_IEAAAAAgDtptX7qzQAAAEBAQAAAQEBAAD5gF2Z
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:07Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1; gate waits for the same call in Workflow cache-running'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:07Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/1
  resultTaskId: d696b71a-16ed-8000-8000-000000000000
  rev: 0
  round: 0
  run: d696b71a16ed
  running: 0
  startedAt: '2026-12-29T01:41:07Z'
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
    arpeggio.dev/objectless-run: arpeggio/3d387956-bde4-8a7e-8d85-e1f79ca716a8
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03 18a08626-1b1b-4594-899d-572d5c46ae1a Failed
  creationTimestamp: '2026-12-29T01:40:57Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0b03
  namespace: released
  uid: 18a08626-1b1b-4594-899d-572d5c46ae1a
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
  checkpoint: ArnTtuoKBQAAAgCIpdT7qzQAAAMDAwABAyQAAwMBAADzf9Bs
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:56Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: mended is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:40:56Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 4.384
    steps:
      - slotSeconds:
          idle: 0
          running: 4.297
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.087
        step: 2
        task: fickle
  done: 2
  duration: 5.9s
  failed: 1
  failures:
    - message: mended is not open
      path: spec.chain[1]
      queue: default
      step: 2
      task: fickle
      taskId: 3d387956-bde4-8000-8000-080000000000
      type: RangeError
      worker: worker@pod-of-default
  finishedAt: '2026-12-29T01:40:56Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 2/2
  resultTaskId: 3d387956-bde4-8000-8000-000000000000
  rev: 5
  round: 0
  run: 3d387956bde4
  runUid: 3d387956-bde4-8a7e-8d85-e1f79ca716a8
  running: 0
  startedAt: '2026-12-29T01:40:50Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: add
      taskId: 3d387956-bde4-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Failed
      task: fickle
      taskId: 3d387956-bde4-8000-8000-080000000000
      worker: worker@pod-of-default
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: depending 8c1c9efe-7241-4053-a4ff-f9f7a191a2cb Running
  creationTimestamp: '2026-12-29T01:41:00Z'
  generation: 1
  name: depending
  namespace: released
  uid: 8c1c9efe-7241-4053-a4ff-f9f7a191a2cb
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
  checkpoint: Ap7PsscDAgAAAgCd89T7qzQAAAQEAQACAQAEBAEAABt8cWI
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:00Z'
      message: '1 of 3 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:00Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 8c1c9efe-7241-8000-8000-000000000000
  rev: 2
  round: 0
  run: 8c1c9efe7241
  running: 1
  startedAt: '2026-12-29T01:41:00Z'
  state: Running
  step: b
  steps:
    - id: 1
      name: a
      path: spec.group[0]
      state: Succeeded
      task: add
      taskId: 8c1c9efe-7241-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      name: b
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: 8c1c9efe-7241-8000-8000-080000000000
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
    arpeggio.dev/ran: giving-up 87abf81b-153a-4c3f-aee5-4e90e71b246c Running
  creationTimestamp: '2026-12-29T01:41:09Z'
  generation: 1
  name: giving-up
  namespace: released
  uid: 87abf81b-153a-4c3f-aee5-4e90e71b246c
spec:
  group:
    - task: fail
    - queue: later
      task: fail
  maxFailures: 1
status:
  checkpoint: Aszzp5kFAgAAAgCOudX7qzQAAAMDAQACBAADAwEAABLxuqw
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:09Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:09Z'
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
      taskId: 87abf81b-153a-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 87abf81b-153a-8000-8000-000000000000
  rev: 2
  round: 0
  run: 87abf81b153a
  running: 1
  startedAt: '2026-12-29T01:41:09Z'
  state: Running
  step: fail
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: 87abf81b-153a-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: fail
      taskId: 87abf81b-153a-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: handling 05de7e21-a0d1-45ab-8296-c27053f52a84 Running
  creationTimestamp: '2026-12-29T01:41:10Z'
  generation: 1
  name: handling
  namespace: released
  uid: 05de7e21-a0d1-45ab-8296-c27053f52a84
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
  checkpoint: Apvzq8YHBQAAAgDHxNX7qzQAAAQEAgABBQAEBAEAAHntVnU
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:10Z'
      message: '1 of 1 tasks succeeded; waiting for spec.link[0].chain[1]: task gate, Queued; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:10Z'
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
      taskId: 05de7e21-a0d1-8000-8000-080000000000
      worker: worker@pod-of-default
    - kind: Link
      path: spec.link[0].chain[1]
      queue: later
      state: Queued
      task: gate
      taskId: 05de7e21-a0d1-8000-8000-0c0000000000
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 05de7e21-a0d1-8000-8000-000000000000
  rev: 5
  round: 0
  run: 05de7e21a0d1
  running: 0
  startedAt: '2026-12-29T01:41:10Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 05de7e21-a0d1-8000-8000-000000000000
      worker: worker@pod-of-default
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: nested b39c4a87-7b15-4e87-a7e6-132de27c155f Running
  creationTimestamp: '2026-12-29T01:41:03Z'
  generation: 1
  name: nested
  namespace: released
  uid: b39c4a87-7b15-4e87-a7e6-132de27c155f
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
  checkpoint: A8ztz6YLAgAAAgD7j9X7qzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAANNgXnA
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:04Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:04Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 3/6
  resultTaskId: b39c4a87-7b15-8000-8000-000000000000
  rev: 2
  round: 0
  run: b39c4a877b15
  running: 3
  startedAt: '2026-12-29T01:41:04Z'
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
    arpeggio.dev/ran: nested-lost 1bc5a86b-bef5-4f4e-a36b-5ecd4af35172 Running
  creationTimestamp: '2026-12-29T01:41:05Z'
  generation: 1
  name: nested-lost
  namespace: released
  uid: 1bc5a86b-bef5-4f4e-a36b-5ecd4af35172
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
  checkpoint: A8uAx78PAgAAAgCwnNX7qzQAAwICBQQWAg0DEAEWFgIAAQBAEgAWFgEAAM_AvNE
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:05Z'
      message: '3 of 6 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:05Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 3/6
  resultTaskId: 1bc5a86b-bef5-8000-8000-000000000000
  rev: 2
  round: 0
  run: 1bc5a86bbef5
  running: 3
  startedAt: '2026-12-29T01:41:05Z'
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
    arpeggio.dev/ran: often-20261229-004120-5q0965-b1 8d1f0496-b566-4bd9-b313-02326bf70a4c Running
    arpeggio.dev/scheduled-for: '2026-12-29T00:41:20Z'
  creationTimestamp: '2026-12-29T01:41:29Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20261229-004120-5q0965-b1
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: da942028-0523-46d2-b5fa-9358faddedb4
  uid: 8d1f0496-b566-4bd9-b313-02326bf70a4c
spec:
  queue: later
  task: echo
status:
  checkpoint: Asac-Y4LAQAAAgCm2db7qzQAAAEBAQAAAQEBAAA7VWMS
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:30Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:30Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 8d1f0496-b566-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8d1f0496b566
  running: 1
  startedAt: '2026-12-29T01:41:29Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: 8d1f0496-b566-8000-8000-000000000000
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: often-20261229-014130-5q0965 abdb0b71-12f8-4d06-aa56-561df46bb006 Running
    arpeggio.dev/scheduled-for: '2026-12-29T01:41:30Z'
  creationTimestamp: '2026-12-29T01:41:30Z'
  generation: 1
  labels:
    arpeggio.dev/cron-workflow: often
  name: often-20261229-014130-5q0965
  namespace: released
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      controller: true
      kind: CronWorkflow
      name: often
      uid: da942028-0523-46d2-b5fa-9358faddedb4
  uid: abdb0b71-12f8-4d06-aa56-561df46bb006
spec:
  queue: later
  task: echo
status:
  checkpoint: Asac-Y4LAQAAAgCu49b7qzQAAAEBAQAAAQEBAAADE-D0
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:31Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:31Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/1
  resultTaskId: abdb0b71-12f8-8000-8000-000000000000
  rev: 1
  round: 0
  run: abdb0b7112f8
  running: 1
  startedAt: '2026-12-29T01:41:31Z'
  state: Running
  step: echo
  steps:
    - id: 0
      path: spec
      queue: later
      state: Queued
      task: echo
      taskId: abdb0b71-12f8-8000-8000-000000000000
  stuckPool: later
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: replaced 3f2056ce-f381-44cd-8397-00657416d3e6 Running
  creationTimestamp: '2026-12-29T01:41:19Z'
  generation: 1
  name: replaced
  namespace: released
  uid: 3f2056ce-f381-44cd-8397-00657416d3e6
spec:
  args:
    - replaced
    - later
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: AsXHzcQPAgAAAgCvjNb7qzQAAAEBAQAAAQEBAAAzFcH3
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:20Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:20Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 3f2056ce-f381-8000-8000-000000000000
  rev: 2
  round: 0
  run: 3f2056cef381
  running: 1
  startedAt: '2026-12-29T01:41:20Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 3f2056ce-f381-8000-8000-000000000000
      worker: python-c946799bc-skh47
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: settled e1b70335-e108-404f-8ab0-79b7a4c0274e Succeeded
  creationTimestamp: '2026-12-29T01:41:00Z'
  generation: 1
  name: settled
  namespace: released
  uid: e1b70335-e108-404f-8ab0-79b7a4c0274e
spec:
  args:
    - 1200
  queue: gpu
  task: slow
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:03Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    gpuSeconds:
      idle: 1.514
      running: 1.443
    settled: true
    slotSeconds:
      idle: 6.056
      running: 1.443
    steps:
      - gpuSeconds:
          idle: 1.514
          running: 1.443
        slotSeconds:
          idle: 6.056
          running: 1.443
        step: 0
        task: slow
  done: 1
  duration: 2.5s
  failed: 0
  failures: []
  finishedAt: '2026-12-29T01:41:03Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/1
  result: awake
  resultTaskId: e1b70335-e108-8000-8000-000000000000
  rev: 4
  round: 0
  run: e1b70335e108
  running: 0
  startedAt: '2026-12-29T01:41:00Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: slow
      taskId: e1b70335-e108-8000-8000-000000000000
      worker: worker@gpu-67b6776ddb-4wqx8
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: spending 374b6b2b-42a3-48f2-b220-92cf22fb4fe5 Running
  creationTimestamp: '2026-12-29T01:41:10Z'
  generation: 1
  name: spending
  namespace: released
  uid: 374b6b2b-42a3-48f2-b220-92cf22fb4fe5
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
  checkpoint: Aoi6wM0LBgAAAgDpv9X7qzQAAAMDAQACAQADAwEAAF2SlHU
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:10Z'
      message: 1 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:10Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    gpuSeconds:
      idle: 0.015
      running: 21.931
    settled: false
    slotSeconds:
      idle: 0.06
      running: 21.931
    steps:
      - gpuSeconds:
          idle: 0
          running: 1.226
        slotSeconds:
          idle: 0
          running: 1.226
        step: 1
        task: slow
      - gpuSeconds:
          idle: 0.015
          running: 20.705
        slotSeconds:
          idle: 0.06
          running: 20.705
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 374b6b2b-42a3-8000-8000-000000000000
  rev: 6
  round: 0
  run: 374b6b2b42a3
  running: 1
  startedAt: '2026-12-29T01:41:10Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: slow
      taskId: 374b6b2b-42a3-8000-8000-040000000000
      worker: worker@gpu-67b6776ddb-4wqx8
    - id: 2
      path: spec.chain[1]
      queue: gpu
      state: Running
      task: gate
      taskId: 374b6b2b-42a3-8000-8000-080000000000
      worker: worker@gpu-67b6776ddb-4wqx8
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: templated 36c8f940-2d7a-4c61-8a1d-7ef0216ef18b Running
  creationTimestamp: '2026-12-29T01:40:47Z'
  generation: 2
  name: templated
  namespace: released
  uid: 36c8f940-2d7a-4c61-8a1d-7ef0216ef18b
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
  checkpoint: AvS8gKIGAQAAAgC7mtT7qzQAAAMDAQAAAwMBAAC9tZrf
  conditions:
    - lastTransitionTime: '2026-12-29T01:40:49Z'
      message: '0 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:40:49Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 36c8f940-2d7a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 36c8f9402d7a
  running: 1
  startedAt: '2026-12-29T01:40:49Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: later
      state: Queued
      task: gate
      taskId: 36c8f940-2d7a-8000-8000-040000000000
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
    arpeggio.dev/ran: tolerant d1a85176-c149-4936-b117-13a29f875ceb Running
  creationTimestamp: '2026-12-29T01:41:07Z'
  generation: 1
  name: tolerant
  namespace: released
  uid: d1a85176-c149-4936-b117-13a29f875ceb
spec:
  group:
    - task: fail
    - args:
        - tolerant
      queue: later
      task: gate
  maxFailures: 1
status:
  checkpoint: AteH1e8KAwAAAgDSrNX7qzQAAAMDAQACBAADAwEAAP4AB1Y
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:07Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:07Z'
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
      taskId: d1a85176-c149-8000-8000-040000000000
      type: RangeError
      worker: worker@pod-of-default
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 1/2
  resultTaskId: d1a85176-c149-8000-8000-000000000000
  rev: 3
  round: 0
  run: d1a85176c149
  running: 1
  startedAt: '2026-12-29T01:41:07Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Continued
      task: fail
      taskId: d1a85176-c149-8000-8000-040000000000
      worker: worker@pod-of-default
    - id: 2
      path: spec.group[1]
      queue: later
      state: Queued
      task: gate
      taskId: d1a85176-c149-8000-8000-080000000000
  stuckPool: later
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: vanishing 613b1fe4-5ae0-4761-a974-16af8fc95499 Running
  creationTimestamp: '2026-12-29T01:41:20Z'
  generation: 1
  name: vanishing
  namespace: released
  uid: 613b1fe4-5ae0-4761-a974-16af8fc95499
spec:
  args:
    - vanishing
    - nobody
  queue: python
  retry:
    onLost: Fail
  task: hand over
status:
  checkpoint: Av-fjs4FAgAAAgDkkNb7qzQAAAEBAQAAAQEBAACpJ3kn
  conditions:
    - lastTransitionTime: '2026-12-29T01:41:20Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:41:20Z'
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
    runId: df3caad3f1f8d5a647246cbc3fafe23f13545aae
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 613b1fe4-5ae0-8000-8000-000000000000
  rev: 2
  round: 0
  run: 613b1fe45ae0
  running: 1
  startedAt: '2026-12-29T01:41:20Z'
  state: Running
  step: hand over
  steps:
    - id: 0
      path: spec
      queue: python
      state: Running
      task: hand over
      taskId: 613b1fe4-5ae0-8000-8000-000000000000
      worker: python-c946799bc-skh47
  total: 1
---
kind: Lease
apiVersion: coordination.k8s.io/v1
metadata:
  name: arpeggio-operator
  namespace: arpeggio-system
  uid: 7ceb46a1-ffe1-489b-8c9a-79d45b5e98aa
  creationTimestamp: '2026-12-29T01:40:26Z'
  annotations:
    arpeggio.dev/shares: |
      released-1_shared_22f77aeadf95: released
      released-2_shared_15ed29c13142: other
    renewed.arpeggio.dev/15ed29c13142: '91'
    renewed.arpeggio.dev/22f77aeadf95: '93'
spec:
  holderIdentity: released-1_shared_22f77aeadf95
  leaseDurationSeconds: 4
  acquireTime: '2026-12-29T01:40:26.100000Z'
  renewTime: '2026-12-29T01:42:05.646000Z'
  leaseTransitions: 0
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: arpeggio-operator-queues
  namespace: arpeggio-system
  uid: 189d48ad-dd61-4ff6-be86-6639180fee29
  creationTimestamp: '2026-12-29T01:40:28Z'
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
