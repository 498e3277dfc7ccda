# As they stood at 2027-01-10T00:42:43.330Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 05aec96e-35eb-45d2-a903-827033658c6d
  creationTimestamp: '2027-01-10T00:40:37Z'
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
  uid: c14ef167-1d00-4594-b0e7-464023c458c9
  creationTimestamp: '2027-01-10T00:40:23Z'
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
  key: hYnukb3bdDQeda9OIGJtEp8MnnK8xvwml3QhBvH0fus=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:50Z'
  generation: 1
  name: amqp
  namespace: released
  uid: 8bca9ac9-d150-4461-9742-48371aed90d5
spec:
  connection: rabbit
  maxPriority: 9
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:58Z'
      message: tasks are sent to queue amqp of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:58Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:58Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-10T00:42:16Z'
  queueName: amqp
  rateIn: 9/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 3
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:50Z'
  generation: 1
  name: amqp-full
  namespace: released
  uid: 7126f927-0783-4844-971f-787dd8a112a6
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: tasks are sent to queue amqp-full of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue amqp-full: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: amqp-full
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 91b7c772-2959-4018-b48f-b3e3f51ea6f1
spec:
  connection: bucket
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 1
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: bucket
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: tasks are sent to queue bucket of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: bucket
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: bucket-unserved
  namespace: released
  uid: 9448ad30-e489-494f-a743-8c7339d841fa
spec:
  connection: bucket
status:
  claim:
    isRefused: false
    locations:
      - db: 1
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 1
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: bucket-unserved
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: tasks are sent to queue bucket-unserved of connection bucket
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: bucket
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:41:24Z'
  queueName: bucket-unserved
  rateIn: 1/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:40:37Z'
  generation: 1
  name: default
  namespace: released
  uid: 7f71b130-d3f2-4d87-a44a-8680e95fb10e
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:58Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:59Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: mail
  namespace: released
  uid: 103e5b3b-53e4-4dbc-bb7e-e719d1e8606e
spec:
  connection: arpeggio
  deadLetters:
    maxKept: 10
    ttl: 168h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: mail
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:07Z'
      message: tasks are sent to queue mail of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:07Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 2
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: mail
  rateIn: 7/m
  rateOut: 7/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: narrow
  namespace: released
  uid: fab66af1-13db-4ea1-9a99-f138a32f8ca7
spec:
  connection: arpeggio
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: narrow
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: tasks are sent to queue narrow of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  diagnoses:
    - cause: TaskRunsLong
      count: 1
      percentOfPool: 100
      percentOfQueue: 100
      queue: narrow
      runMs: 22542
      since: '2027-01-10T00:42:00Z'
      task: gate
      taskIds:
        - 34857487-9761-8000-8000-000000000000
      total: 1
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-10T00:42:02Z'
  queueName: narrow
  rateIn: 4/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:40:37Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 33269985-b40c-4773-83f4-0a6a78e8e4ff
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:40:58Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:59Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: nobody
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: paused
  namespace: released
  uid: d2618640-d365-4e6a-bc97-a7946806b237
spec:
  connection: arpeggio
  paused: true
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: paused
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: no tasks are consumed from queue paused of connection arpeggio until spec.paused is false or absent; running tasks continue
      observedGeneration: 1
      reason: Paused
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: paused
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:50Z'
  generation: 1
  name: quorum
  namespace: released
  uid: 1468d4c1-25f6-4d14-8bd1-5083d3ec2a66
spec:
  connection: rabbit
  queueType: quorum
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:15Z'
      message: tasks are sent to queue quorum of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:42:15Z'
      message: 'cannot check whether RabbitMQ drops messages from queue quorum: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:42:15Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: quorum
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rabbit-canvases
  namespace: released
  uid: 9f6fd82a-c84a-4ce1-8872-a20650d519f9
spec:
  canvases: {}
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: the operator runs each canvas that is sent to queue rabbit-canvases of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-canvases: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:58Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-canvases
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rabbit-limited
  namespace: released
  uid: 1bc18d3f-1393-4107-bfb2-7020354525e8
spec:
  connection: rabbit
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: tasks are sent to queue rabbit-limited of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-limited: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-limited
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 0
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rabbit-tasks
  namespace: released
  uid: e1901f7f-abfc-4436-8403-780119d38ff5
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 4
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: ''
    virtualHost: 91c960308c5f82c7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: tasks are sent to queue rabbit-tasks of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-tasks: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  diagnoses:
    - cause: Undetermined
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-10T00:42:15Z'
  queueName: rabbit-tasks
  rateIn: 5/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Results
  scheduled: 0
  waiting: 3
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rated
  namespace: released
  uid: ccf14844-0063-45ac-84a0-fb9a518ae088
spec:
  connection: arpeggio
  rateLimit: 1/h
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 0
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: rated
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: tasks are sent to queue rated of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rated
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: redis-canvases
  namespace: released
  uid: a27e4aaf-6a23-4163-a6e9-278b771a243f
spec:
  canvases: {}
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: redis-canvases
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:52Z'
      message: the operator runs each canvas that is sent to queue redis-canvases of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: no limit is delaying new canvases
      observedGeneration: 1
      reason: NoneHeld
      status: 'True'
      type: TakesCanvases
    - lastTransitionTime: '2027-01-10T00:41:55Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-canvases
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: redis-limited
  namespace: released
  uid: 6cfeb702-ead0-4105-8fe7-f142d3d7be77
spec:
  connection: redis
  maxInFlight: 1
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: redis-limited
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:52Z'
      message: tasks are sent to queue redis-limited of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:54Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: redis-limited
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: redis-tasks
  namespace: released
  uid: 8c727027-ea21-4d44-a348-0a45635ec071
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 3
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: redis-tasks
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:52Z'
      message: tasks are sent to queue redis-tasks of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:54Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  diagnoses:
    - cause: Undetermined
  held: 0
  inFlight: 1
  observedGeneration: 1
  oldestSince: '2027-01-10T00:42:15Z'
  queueName: redis-tasks
  rateIn: 4/m
  rateOut: 2/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: volume
  namespace: released
  uid: 54e0781d-85b0-4a4e-b8e5-094526e29aae
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 2
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: volume
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: tasks are sent to queue volume of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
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
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: volume-unserved
  namespace: released
  uid: 3e5d6bc1-1e34-4fbc-836f-a5b124e03986
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
      - db: 2
        id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
        prefix: ''
        server: 127.0.0.1:19555
    queueName: volume-unserved
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: tasks are sent to queue volume-unserved of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:13Z'
      message: 'the Redis at 127.0.0.1:19555 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:41:24Z'
  queueName: volume-unserved
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19555
      id: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:50Z'
  generation: 1
  name: amqp
  namespace: released
  uid: c917c06b-1f56-466b-8c1d-3d99d55cfb8e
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
    - lastTransitionTime: '2027-01-10T00:41:54Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:51Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:51Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:41:51Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: d7b495352991862c
        sources: []
    image: none
    release: d7b495352991862c
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=amqp
  slots:
    busy: 0
    free: 0
  template:
    hash: d7b495352991862c
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: bucket
  namespace: released
  uid: 514ce4bb-92c9-4093-9285-a5cace644759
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
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:41:08Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 88e59b7f6bf8b873
        sources: []
    image: none
    release: 88e59b7f6bf8b873
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=bucket
  slots:
    busy: 0
    free: 0
  template:
    hash: 88e59b7f6bf8b873
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:37Z'
  generation: 1
  name: default
  namespace: released
  uid: 59fe7a53-4feb-41b0-afce-cb2838d5d5b0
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
    - lastTransitionTime: '2027-01-10T00:40:58Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:56Z'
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
  creationTimestamp: '2027-01-10T00:41:07Z'
  generation: 1
  name: mail
  namespace: released
  uid: 9e507d2f-fa22-40aa-879e-9acefab3605c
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
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:41:08Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: a4826c914a232edc
        sources: []
    image: none
    release: a4826c914a232edc
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=mail
  slots:
    busy: 0
    free: 0
  template:
    hash: a4826c914a232edc
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:40:37Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 41bc2e35-a6f0-4181-bac7-92c1d0a207ff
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
    - lastTransitionTime: '2027-01-10T00:40:58Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:40:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:40:56Z'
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
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: paused
  namespace: released
  uid: 70a4dbb5-448f-4df6-9ec1-4a5ac5ed59b3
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
    - lastTransitionTime: '2027-01-10T00:41:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:41:50Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 22661aaaa5039c87
        sources: []
    image: none
    release: 22661aaaa5039c87
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=paused
  slots:
    busy: 0
    free: 0
  template:
    hash: 22661aaaa5039c87
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rabbit
  namespace: released
  uid: 111cca98-1b83-449c-9d1a-27b9620f2daf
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
    - lastTransitionTime: '2027-01-10T00:42:14Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-10T00:42:14Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:41:49Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:41:54Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: 544a424498d0e19d
        sources: []
    image: registry.example/shop:1
    release: 544a424498d0e19d
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit
  slots:
    busy: 1
    free: 4
  template:
    hash: 544a424498d0e19d
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: redis
  namespace: released
  uid: b5d106ca-dfe7-46d0-af64-c379685b8e5b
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
    - lastTransitionTime: '2027-01-10T00:42:11Z'
      message: 1 pod is ready
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:49Z'
      message: all pods are scheduled
      observedGeneration: 1
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - causes:
        - reason: AcknowledgedEarly
        - queues:
            - celery
            - images
            - videos
          reason: QueueMissing
      lastTransitionTime: '2027-01-10T00:42:11Z'
      message: 'wait early is acknowledged before it runs, and lost if its pod dies: remove acks_late=False from its decorator, or set spec.acks: Early if that is intended; the app names the queue celery, images, videos, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: AcknowledgedEarly
      status: 'False'
      type: SettingsSafe
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T00:41:49Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T00:41:53Z'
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
      - 15.6s
    usual: 15.6s
  readyReplicas: 1
  releaseHealth:
    history:
      - image: registry.example/shop:1
        release: ffe444b91fcebdda
        sources: []
    image: registry.example/shop:1
    release: ffe444b91fcebdda
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=redis
  slots:
    busy: 1
    free: 4
  template:
    hash: ffe444b91fcebdda
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:41:08Z'
  generation: 1
  name: volume
  namespace: released
  uid: 3baac645-0860-4fe0-8cc1-0e4a6c628e21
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
    - lastTransitionTime: '2027-01-10T00:41:11Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:41:08Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:41:08Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 6c176efb598d2281
        sources: []
    image: none
    release: 6c176efb598d2281
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=volume
  slots:
    busy: 0
    free: 0
  template:
    hash: 6c176efb598d2281
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: amqp
  namespace: released
  uid: 38a49a5d-1b83-43b8-b686-74f408a79f9e
  generation: 2
  creationTimestamp: '2027-01-10T00:41:51Z'
  labels:
    app.kubernetes.io/instance: amqp
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: amqp
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.d7b495352991862c
    arpeggio.dev/connection-digest: accb4190df8d73c1b3d3095d4583657909b0165ffe45d8316360200ae9fff49a
    arpeggio.dev/first-release: d7b495352991862c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: amqp
      uid: c917c06b-1f56-466b-8c1d-3d99d55cfb8e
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
        arpeggio.dev/connection-version: a8472482-22ea-4d5a-b0fd-a3f1badf482d/412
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
      lastUpdateTime: '2027-01-10T00:41:51Z'
      lastTransitionTime: '2027-01-10T00:41:51Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:55Z'
      lastTransitionTime: '2027-01-10T00:41:51Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "amqp-7ddc7787b9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: bucket
  namespace: released
  uid: 282fc41e-b37b-4732-aae2-7691b716bc95
  generation: 2
  creationTimestamp: '2027-01-10T00:41:09Z'
  labels:
    app.kubernetes.io/instance: bucket
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: bucket
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.88e59b7f6bf8b873
    arpeggio.dev/connection-digest: 4a0b3c0681509dafabca5abb5086c581b02d7ef9c0d9dc702541fb0f206d10e6
    arpeggio.dev/first-release: 88e59b7f6bf8b873
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: bucket
      uid: 514ce4bb-92c9-4093-9285-a5cace644759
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
        arpeggio.dev/connection-version: 0bbf1bbc-3ed4-4396-9eba-ed5813a03c60/409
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
      lastUpdateTime: '2027-01-10T00:41:09Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:12Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "bucket-768465ffd5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 15a31579-f75a-4c42-ae0f-23d6ee5b0bf2
  generation: 2
  creationTimestamp: '2027-01-10T00:40:56Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 8bbe8893478af232dbfb1efe91ab474ac528e5e87e2c83add784b21c07bd5017
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 59fe7a53-4feb-41b0-afce-cb2838d5d5b0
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
        arpeggio.dev/connection-version: cb722baa-4ce8-4b60-b95b-49b5007653e6/391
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
      lastUpdateTime: '2027-01-10T00:40:57Z'
      lastTransitionTime: '2027-01-10T00:40:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:59Z'
      lastTransitionTime: '2027-01-10T00:40:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-844cbc9467" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: mail
  namespace: released
  uid: 5cdf51d1-bcff-44aa-b8e7-1d690a920646
  generation: 1
  creationTimestamp: '2027-01-10T00:41:09Z'
  labels:
    app.kubernetes.io/instance: mail
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: mail
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.a4826c914a232edc
    arpeggio.dev/connection-digest: 8bbe8893478af232dbfb1efe91ab474ac528e5e87e2c83add784b21c07bd5017
    arpeggio.dev/first-release: a4826c914a232edc
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: mail
      uid: 9e507d2f-fa22-40aa-879e-9acefab3605c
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
        arpeggio.dev/connection-version: cb722baa-4ce8-4b60-b95b-49b5007653e6/391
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
      lastUpdateTime: '2027-01-10T00:41:09Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:09Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "mail-657587ddfc" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 17b3e5fa-30d6-42bc-9be9-3f55b9e36e6b
  generation: 2
  creationTimestamp: '2027-01-10T00:40:57Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 8bbe8893478af232dbfb1efe91ab474ac528e5e87e2c83add784b21c07bd5017
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 41bc2e35-a6f0-4181-bac7-92c1d0a207ff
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
        arpeggio.dev/connection-version: cb722baa-4ce8-4b60-b95b-49b5007653e6/391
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
      lastUpdateTime: '2027-01-10T00:40:57Z'
      lastTransitionTime: '2027-01-10T00:40:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:40:59Z'
      lastTransitionTime: '2027-01-10T00:40:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-7cc8b9d997" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: paused
  namespace: released
  uid: 3e2eccc8-10ff-435b-a06a-03e87adaf079
  generation: 1
  creationTimestamp: '2027-01-10T00:41:50Z'
  labels:
    app.kubernetes.io/instance: paused
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: paused
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.22661aaaa5039c87
    arpeggio.dev/connection-digest: 8bbe8893478af232dbfb1efe91ab474ac528e5e87e2c83add784b21c07bd5017
    arpeggio.dev/first-release: 22661aaaa5039c87
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: paused
      uid: 70a4dbb5-448f-4df6-9ec1-4a5ac5ed59b3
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
        arpeggio.dev/connection-version: cb722baa-4ce8-4b60-b95b-49b5007653e6/391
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
      lastUpdateTime: '2027-01-10T00:41:51Z'
      lastTransitionTime: '2027-01-10T00:41:51Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:51Z'
      lastTransitionTime: '2027-01-10T00:41:50Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "paused-7b6c8dcf4" has successfully progressed.
---
metadata:
  name: rabbit
  namespace: released
  labels:
    app.kubernetes.io/name: arpeggio-worker
    app.kubernetes.io/instance: rabbit
    app.kubernetes.io/managed-by: arpeggio
    arpeggio.dev/pool: rabbit
  annotations:
    arpeggio.dev/connection-digest: accb4190df8d73c1b3d3095d4583657909b0165ffe45d8316360200ae9fff49a
    arpeggio.dev/first-release: 544a424498d0e19d
    arpeggio.dev/pods: 782e9ee835bcebd8.f0bb271c6f0ed87b
    arpeggio.dev/applied-for: 14354c96379f632f.06953fef76909454.544a424498d0e19d
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit
      uid: 111cca98-1b83-449c-9d1a-27b9620f2daf
      controller: true
      blockOwnerDeletion: true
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
        arpeggio.dev/connection-version: a8472482-22ea-4d5a-b0fd-a3f1badf482d/412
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
              value: 05aec96e-35eb-45d2-a903-827033658c6d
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
            - name: arpeggio-launcher
              mountPath: /etc/arpeggio/launcher
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: rabbit-launcher-6a83bf8839d24238
            optional: true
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
  annotations:
    arpeggio.dev/connection-digest: a4f8268f5965e2417f4b3dc0a6af74d0844b477815d7b4aeb7caee196d0e5ec6
    arpeggio.dev/first-release: ffe444b91fcebdda
    arpeggio.dev/pods: 03d9a8d2d78a9638.f0bb271c6f0ed87b
    arpeggio.dev/applied-for: 14354c96379f632f.06953fef76909454.ffe444b91fcebdda
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: redis
      uid: b5d106ca-dfe7-46d0-af64-c379685b8e5b
      controller: true
      blockOwnerDeletion: true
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
        arpeggio.dev/connection-version: 8c86785f-0820-407e-b211-4cbb97c5724b/411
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
              value: 05aec96e-35eb-45d2-a903-827033658c6d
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
            - name: arpeggio-launcher
              mountPath: /etc/arpeggio/launcher
            - name: connection
              mountPath: /etc/arpeggio/connection
              readOnly: true
      volumes:
        - name: tmp
          emptyDir: {}
        - name: arpeggio-shm
          emptyDir:
            medium: Memory
        - name: arpeggio-launcher
          configMap:
            name: redis-launcher-6a83bf8839d24238
            optional: true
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
  uid: 1a0c864e-586d-44ae-803a-e08c65a0b7e9
  generation: 2
  creationTimestamp: '2027-01-10T00:41:09Z'
  labels:
    app.kubernetes.io/instance: volume
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: volume
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.6c176efb598d2281
    arpeggio.dev/connection-digest: a7e86dbc961f18c9d32120b28790de22718fb1f934486b2dbc0691fb95f50c9d
    arpeggio.dev/first-release: 6c176efb598d2281
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: volume
      uid: 3baac645-0860-4fe0-8cc1-0e4a6c628e21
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
        arpeggio.dev/connection-version: daeed953-7fdf-40b7-8883-a6e908c81dcf/410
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
      lastUpdateTime: '2027-01-10T00:41:09Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:41:12Z'
      lastTransitionTime: '2027-01-10T00:41:09Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "volume-c4fc6cdf4" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-cancelled dae94645-47ba-4120-b4b7-c7a09d51bd62 Cancelled
  creationTimestamp: '2027-01-10T00:42:14Z'
  generation: 2
  name: amqp-cancelled
  namespace: released
  uid: dae94645-47ba-4120-b4b7-c7a09d51bd62
spec:
  args:
    - amqp-cancelled
  cancel: true
  queue: amqp
  task: gate
status:
  checkpoint: AoDSzLQJAwAAAgHt_K7orzQAAAEBAQUAAQEBAAAmDgyL
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:24Z'
      message: '0 of 1 tasks had succeeded when the run was cancelled, while spec: task gate was waiting for a worker'
      observedGeneration: 2
      reason: Cancelled
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:24Z'
      message: Cancelled; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelled
      status: 'True'
      type: Stalled
  cost:
    settled: true
  done: 1
  duration: 9.5s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:42:24Z'
  handlers: []
  held: 0
  home:
    connection: rabbit
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 2
  progress: 1/1
  resultTaskId: dae94645-47ba-8000-8000-000000000000
  rev: 3
  round: 0
  run: dae9464547ba
  running: 0
  shape: gate
  startedAt: '2027-01-10T00:42:15Z'
  state: Cancelled
  step: ''
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Cancelled
      task: gate
      taskId: dae94645-47ba-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: amqp-held 4378aab7-1309-4117-8cd4-531988c2c9ac Running
  creationTimestamp: '2027-01-10T00:41:50Z'
  generation: 1
  name: amqp-held
  namespace: released
  uid: 4378aab7-1309-4117-8cd4-531988c2c9ac
spec:
  chain:
    - args:
        - amqp-held
      queue: amqp
      task: gate
    - task: echo
  defaultQueue: amqp
status:
  checkpoint: Au_UoJcLAgAAAgC48K3orzQAAAMDAQAAAwMBAACBQEC7
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:57Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:57Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 4378aab7-1309-8000-8000-000000000000
  rev: 2
  round: 0
  run: 4378aab71309
  running: 1
  shape: gate → echo
  startedAt: '2027-01-10T00:41:57Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      queue: amqp
      state: Running
      task: gate
      taskId: 4378aab7-1309-8000-8000-040000000000
      worker: worker@pod-of-amqp
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - gate
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:42:29Z'
  generation: 1
  name: amqp-outbox
  namespace: released
  uid: db147e8e-8ff3-41e5-bf56-7536b8b104c3
spec:
  args:
    - amqp-outbox
  queue: amqp-full
  task: gate
status:
  checkpoint: AtWA4qEGAAAAAgDm7K_orzQAAAAAAAAAL7k-
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:29Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:29Z'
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
    connection: rabbit
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: db147e8e-8ff3-8000-8000-000000000000
  rev: 0
  round: 0
  run: db147e8e8ff3
  running: 0
  shape: gate
  startedAt: '2027-01-10T00:42:29Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp-full
      state: Held
      task: gate
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:42:27Z'
  generation: 1
  name: amqp-quorum
  namespace: released
  uid: 401d43e3-3754-425b-89d8-4dc78c153c09
spec:
  args:
    - amqp-quorum
  queue: quorum
  task: gate
status:
  checkpoint: Ati9-PoLAQAAAgCp26_orzQAAAEBAQAAAQEBAABg9fLf
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:27Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:27Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 401d43e3-3754-8000-8000-000000000000
  rev: 1
  round: 0
  run: 401d43e33754
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:42:27Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: quorum
      state: Queued
      task: gate
      taskId: 401d43e3-3754-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:42:24Z'
  generation: 1
  name: amqp-waiting
  namespace: released
  uid: 5bd6968e-150d-4f53-a17d-f3bc7bd25839
spec:
  args:
    - amqp-waiting
  queue: amqp
  task: gate
status:
  checkpoint: ArCq-9cLAQAAAgD6ya_orzQAAAEBAQAAAQEBAACl02fs
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:24Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:24Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5bd6968e-150d-8000-8000-000000000000
  rev: 1
  round: 0
  run: 5bd6968e150d
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:42:24Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: amqp
      state: Queued
      task: gate
      taskId: 5bd6968e-150d-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bucket b99243c2-a0bf-4a23-ac17-f855f0062346 Running
  creationTimestamp: '2027-01-10T00:41:17Z'
  generation: 1
  name: bucket
  namespace: released
  uid: b99243c2-a0bf-4a23-ac17-f855f0062346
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
  blockedBy: PoolScaledToZero
  checkpoint: Apn3nfYCBQAAAgDrvavorzQAAAcHAgABKAAHBwEAACqyx0k
  conditions:
    - causes:
        - detail: WorkerPool bucket has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:17Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool bucket has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev bucket -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:17Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.018
    steps:
      - slotSeconds:
          idle: 0
          running: 1.553
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 1.465
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: bucket
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 2/4
  resultTaskId: b99243c2-a0bf-8000-8000-000000000000
  rev: 5
  round: 0
  run: b99243c2a0bf
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-10T00:41:17Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: b99243c2-a0bf-8000-8000-0c0000000000
      worker: worker@pod-of-bucket
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: bucket-unserved
      state: Queued
      task: measure
      taskId: b99243c2-a0bf-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: b99243c2-a0bf-8000-8000-140000000000
      worker: worker@pod-of-bucket
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: bucket
  tasks:
    - large
    - measure
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: ad462539e9dc.49639728833d
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
    arpeggio.dev/celery-task-queue: redis-canvases
    arpeggio.dev/ran: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01 49466f8f-bcb5-4e17-bfcb-775610082bc7 Running
  creationTimestamp: '2027-01-10T00:42:19Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a01
  namespace: released
  uid: 49466f8f-bcb5-4e17-bfcb-775610082bc7
spec:
  celeryCanvas: sealed:IxwZXpfVdDUgzt8ncIQ+1wGC9kbdezmd4agsKAtGcSjRqrDfycQRZwj9xLeuMl4x079/7IAcqIg6qbIiglLs9IvBqn6MmLcJ1jRnJmdSHUErkn+35kWwvBt+HA9FPRwNgIvow1pjjUESFDD0r1lCIb+jNNKoP2Dj8V3jYJlQKnDSYYsroi+ZdLJng7zRYEBimlEHtYuCjbs1SSawdbEpO4bkq//aTajaTi3haliWSvQJJCBe5gMXz4VoUW4VxcMz7Q0T5FDbVQjnbzd3jFhKViKn26z0cSK1StfiM4G6TzOpqlGttgv9dhIX/kRqfcnSU0Dnr2owOrXkJgx4Y75Xx5nhPtnVPZEeUz3RMDywGYQUHjn8LRtRpLCjxgXQOJB7jdTuxs0NCiSiS1+McuLCd25ymtHuxtL9UtwFVmrM/QWbYQmL+jVTXJgWD4c8iPpksz1HX8ousJ0y1EDk+qrajg== zZG9asQwEIRfJUyVgAT2/SZqQ/IE1+WuWJ/WOWFLIiuJK4zePSiG9OlS7bfsMMywC8YonjJMryAxZpgFkwsWBq83cgEKnv3AkmA+fk8nShMUchsGZC0USD6b5qIw3VfGcsZjiPkh3eI9PJ1hshSuUHDel0zDzDAjzYkVYngnNxdhGDSCwuzCtBo2ehOJsq5fhUvTCVuXdAuRUNV/Dnf5i0dVSBx+PuFanxfbX4906PR23G/0jrtBP1O/04fhyJvr3nbU9aj1Gw==
  chain:
    - args:
        - (not shown)
      queue: redis-tasks
      task: add
    - args:
        - (not shown)
      queue: redis-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AqG1yKcGAQAAAgCSpa_orzQAAAMDAQAAAwMBAAAHzVQ_
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:21Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:21Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 49466f8f-bcb5-8000-8000-000000000000
  rev: 1
  round: 0
  run: 49466f8fbcb5
  running: 1
  shape: add → add
  startedAt: '2027-01-10T00:42:20Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: add
      taskId: 49466f8f-bcb5-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/celery-send-id: 7595a7264062.
    arpeggio.dev/celery-task-id: 9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
    arpeggio.dev/celery-task-queue: rabbit-canvases
  creationTimestamp: '2027-01-10T00:42:25Z'
  generation: 1
  name: canvas-9d1c7a60-3f52-4e0b-8a14-6b7e2c5d0a03
  namespace: released
  uid: 291aec71-c41a-4774-954c-3c5e8720adf6
spec:
  celeryCanvas: sealed:IxwZXvsl7/CqV3UfM9+zUq7faB6Fe/XvvX1F3XjUlgKr0iKLc0SXgk9nbaR+0IP5tOaK4nuDuFay7g+Eqif4qNTl2yKtED1w7iatQzQ/ZcCSZ5BpDeb0PdUQbebUtue1MaqtALQnIcoZ7k0WR2WBrF1Dt4Xy5vBII63zKEkUL8ueytbhaaREQtWRvg4ja75bdw4jgi5tYbv9yn2nKVFCTtruau8Mexl3zmApnZdqlMF3J5r9RfHP2FmbKJmPistL5+oStv99GR+XYSnCHmx08JekS457GVjFR+pv7mHlZXEeF7dklsKf7vCEhPJXZOoFgEqZaxt57NkYlY/zRu2VTwadBzgUhYdlqg5ZKuu2Tesm6h/bgaVrC8d4mNeSMb+3BTJzZDAA4PVjUEbLrMIIhIr8HZg8pSOgoCLdAGsA6sNQtJwdUpcg3lpDFE/Zs2rnHwXBLtQRx91wihLqAq5fLMQ= zZG9asQwEIRfJUyVwArs+82pDckTpMtdsTrJOWFLIiuZK4zePSiG9OlS7bfsMMywC4YkgQt0T5CUCvSC0UcLjZcb+whCcME4ydAfv6d3ziMIpQ0NthYEls+muRDG+8pYzniMqTzkW7rHpzN0kdlVEHwIc2EzOeiBp+wIKb6xn2Zx0GgEwuTjuBo2ehVJsq5fs5ubTtgYX1RLkVHpX6e7/MWkErKLP7/wrdDJ9tcjHzq1HfYbtXOdUc/c79TBHN3murcdd1vU+g0=
  chain:
    - args:
        - (not shown)
      queue: rabbit-tasks
      task: add
    - args:
        - (not shown)
      queue: rabbit-tasks
      task: add
  ttlAfterFinished: 24h
status:
  checkpoint: AryJscUHAQAAAgCiy6_orzQAAAMDAQAAAwMBAACR1rVk
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:25Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:25Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 291aec71-c41a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 291aec71c41a
  running: 1
  shape: add → add
  startedAt: '2027-01-10T00:42:25Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: add
      taskId: 291aec71-c41a-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-1 34857487-9761-4bfd-b3c7-f3aa5596c41f Running
  creationTimestamp: '2027-01-10T00:41:59Z'
  generation: 1
  name: narrow-1
  namespace: released
  uid: 34857487-9761-4bfd-b3c7-f3aa5596c41f
spec:
  args:
    - narrow-1
  queue: narrow
  task: gate
status:
  checkpoint: ApzrjekHAwAAAgDJhK7orzQAAAEBAQAAAQEBAAAksTyO
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:59Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:59Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 34857487-9761-8000-8000-000000000000
  rev: 3
  round: 0
  run: '348574879761'
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:41:59Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Running
      task: gate
      taskId: 34857487-9761-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: narrow-2 e7c67dab-45fd-4eb4-b429-8c23a5df3783 Running
  creationTimestamp: '2027-01-10T00:42:00Z'
  generation: 1
  name: narrow-2
  namespace: released
  uid: e7c67dab-45fd-4eb4-b429-8c23a5df3783
spec:
  args:
    - narrow-2
  queue: narrow
  task: gate
status:
  checkpoint: As2G6dUPAQAAAgCni67orzQAAAEBAQAAAQEBAAC0ci-K
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:00Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:00Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: e7c67dab-45fd-8000-8000-000000000000
  rev: 1
  round: 0
  run: e7c67dab45fd
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:42:00Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: narrow
      state: Queued
      task: gate
      taskId: e7c67dab-45fd-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: paused 0025ec74-41e6-4ded-81ba-178ec61bcd9f Running
  creationTimestamp: '2027-01-10T00:42:06Z'
  generation: 1
  name: paused
  namespace: released
  uid: 0025ec74-41e6-4ded-81ba-178ec61bcd9f
spec:
  args:
    - paused
  queue: paused
  task: gate
status:
  blockedBy: QueuePaused
  checkpoint: AuXd0L8IAQAAAgDLvq7orzQAAAEBAQAAAQEBAACZ0tZR
  conditions:
    - causes:
        - detail: TaskQueue paused is paused
          reason: QueuePaused
        - detail: WorkerPool paused has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:42:07Z'
      message: '0 of 1 tasks done; waiting for a worker: TaskQueue paused is paused; also: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl arpeggio resume queue/paused -n released'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:07Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  pausedQueue: paused
  progress: 0/1
  resultTaskId: 0025ec74-41e6-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0025ec7441e6
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:42:07Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: paused
      state: Queued
      task: gate
      taskId: 0025ec74-41e6-8000-8000-000000000000
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-busy c11035e6-32fd-4549-af85-6dbf3626076e Running
  creationTimestamp: '2027-01-10T00:42:15Z'
  generation: 1
  name: rabbit-busy
  namespace: released
  uid: c11035e6-32fd-4549-af85-6dbf3626076e
spec:
  args:
    - busy
  queue: rabbit-tasks
  task: wait
status:
  checkpoint: Arnso3cBAAACAKD9ruivNAAAAQEBAAABAQEAAPSTah8
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:15Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:15Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: c11035e6-32fd-8000-8000-000000000000
  rev: 1
  round: 0
  run: c11035e632fd
  running: 1
  shape: wait
  startedAt: '2027-01-10T00:42:15Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: c11035e6-32fd-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rabbit-held 269d0cd1-dfe5-4856-af8e-23717c413791 Running
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: rabbit-held
  namespace: released
  uid: 269d0cd1-dfe5-4856-af8e-23717c413791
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
  checkpoint: AsvTgoMBAQAAAgDe7q3orzQAAAMDAQAAAwMBAAB8Mftm
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:56Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:56Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 269d0cd1-dfe5-8000-8000-000000000000
  rev: 1
  round: 0
  run: 269d0cd1dfe5
  running: 1
  shape: wait → add
  startedAt: '2027-01-10T00:41:56Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: rabbit-tasks
      state: Queued
      task: wait
      taskId: 269d0cd1-dfe5-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - wait
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-1 684bb92c-746b-4b87-9237-a933f21bfd3e Succeeded
  creationTimestamp: '2027-01-10T00:41:56Z'
  generation: 1
  name: rated-1
  namespace: released
  uid: 684bb92c-746b-4b87-9237-a933f21bfd3e
spec:
  queue: rated
  task: add
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:59Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 1.8s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:41:59Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 1/1
  result: 0
  resultTaskId: 684bb92c-746b-8000-8000-000000000000
  rev: 3
  round: 0
  run: 684bb92c746b
  running: 0
  shape: add
  startedAt: '2027-01-10T00:41:57Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      state: Succeeded
      task: add
      taskId: 684bb92c-746b-8000-8000-000000000000
      worker: worker@pod-of-limits
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: rated-2 f76bfb7a-bd9c-4f3c-bd47-841f8db6989c Running
  creationTimestamp: '2027-01-10T00:42:03Z'
  generation: 1
  name: rated-2
  namespace: released
  uid: f76bfb7a-bd9c-4f3c-bd47-841f8db6989c
spec:
  args:
    - rated-2
  queue: rated
  task: gate
status:
  blockedBy: PoolScaledToZero
  checkpoint: Aom6lIoKAQAAAgCcpK7orzQAAAEBAQAAAQEBAADpuFjy
  conditions:
    - causes:
        - detail: WorkerPool paused has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:42:03Z'
      message: '0 of 1 tasks done; waiting for a worker: WorkerPool paused has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev paused -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:03Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: f76bfb7a-bd9c-8000-8000-000000000000
  rev: 1
  round: 0
  run: f76bfb7abd9c
  running: 1
  shape: gate
  startedAt: '2027-01-10T00:42:03Z'
  state: Running
  step: gate
  steps:
    - id: 0
      path: spec
      queue: rated
      state: Queued
      task: gate
      taskId: f76bfb7a-bd9c-8000-8000-000000000000
  stuckPool: paused
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-busy 6a099849-568e-4f45-9715-547bc634c17d Running
  creationTimestamp: '2027-01-10T00:42:12Z'
  generation: 1
  name: redis-busy
  namespace: released
  uid: 6a099849-568e-4f45-9715-547bc634c17d
spec:
  args:
    - busy
  queue: redis-tasks
  task: wait
status:
  checkpoint: ArnA8PMHAQAAAgD77a7orzQAAAEBAQAAAQEBAAAUXZdS
  conditions:
    - lastTransitionTime: '2027-01-10T00:42:13Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:42:13Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 6a099849-568e-8000-8000-000000000000
  rev: 1
  round: 0
  run: 6a099849568e
  running: 1
  shape: wait
  startedAt: '2027-01-10T00:42:13Z'
  state: Running
  step: wait
  steps:
    - id: 0
      path: spec
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: 6a099849-568e-8000-8000-000000000000
  tasks:
    - wait
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: redis-held bb112b1c-e273-4e4c-a153-1dfd708f32dd Running
  creationTimestamp: '2027-01-10T00:41:49Z'
  generation: 1
  name: redis-held
  namespace: released
  uid: bb112b1c-e273-4e4c-a153-1dfd708f32dd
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
  checkpoint: AsS17o8DAQAAAgDx263orzQAAAMDAQAAAwMBAABwt_jp
  conditions:
    - lastTransitionTime: '2027-01-10T00:41:55Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:55Z'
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
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 0/2
  resultTaskId: bb112b1c-e273-8000-8000-000000000000
  rev: 1
  round: 0
  run: bb112b1ce273
  running: 1
  shape: wait → add
  startedAt: '2027-01-10T00:41:54Z'
  state: Running
  step: wait
  steps:
    - id: 1
      path: spec.chain[0]
      queue: redis-tasks
      state: Queued
      task: wait
      taskId: bb112b1c-e273-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: add
  tasks:
    - wait
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: volume e517c399-2fd8-4089-a82b-e0c0b66e205c Running
  creationTimestamp: '2027-01-10T00:41:17Z'
  generation: 1
  name: volume
  namespace: released
  uid: e517c399-2fd8-4089-a82b-e0c0b66e205c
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
  blockedBy: PoolScaledToZero
  checkpoint: ApmvtfwKBAAAAgCVwKvorzQAAAcHAgABKAAHBwEAAPX7nCA
  conditions:
    - causes:
        - detail: WorkerPool volume has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:41:18Z'
      message: '2 of 4 tasks done; waiting for a worker: WorkerPool volume has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev volume -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:41:18Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 1.546
    steps:
      - slotSeconds:
          idle: 0
          running: 0.811
        step: 3
        task: large
      - slotSeconds:
          idle: 0
          running: 0.735
        step: 5
        task: large
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 26e9bd5ad7fd857353e53a08e17e27ce9a45f576
  observedGeneration: 1
  progress: 2/4
  resultTaskId: e517c399-2fd8-8000-8000-000000000000
  rev: 4
  round: 0
  run: e517c3992fd8
  running: 1
  shape: '[large → measure, large] → measure'
  startedAt: '2027-01-10T00:41:18Z'
  state: Running
  step: measure
  steps:
    - id: 3
      path: spec.chain[0].group[0].chain[0]
      state: Succeeded
      task: large
      taskId: e517c399-2fd8-8000-8000-0c0000000000
      worker: worker@pod-of-volume
    - id: 4
      path: spec.chain[0].group[0].chain[1]
      queue: volume-unserved
      state: Queued
      task: measure
      taskId: e517c399-2fd8-8000-8000-100000000000
    - id: 5
      path: spec.chain[0].group[1]
      state: Succeeded
      task: large
      taskId: e517c399-2fd8-8000-8000-140000000000
      worker: worker@pod-of-volume
    - id: 6
      path: spec.chain[1]
      state: Waiting
      task: measure
  stuckPool: volume
  tasks:
    - large
    - measure
  total: 4
