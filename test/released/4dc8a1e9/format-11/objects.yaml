# As they stood at 2027-01-10T01:08:15.770Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 0ac522b5-59df-4378-8eba-90d882e1961c
  creationTimestamp: '2027-01-10T01:07:35Z'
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
  uid: f6fafd84-115c-447e-95f0-564cd1d1c2a4
  creationTimestamp: '2027-01-10T01:07:27Z'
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
  key: pVK/T/OS9bGAUKSJmjRSBthHiF+L4Wmmyuu1zpYivOQ=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: batched
  namespace: released
  uid: c5687628-35f6-4e50-a685-8fe420062f2b
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: batched
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: tasks are sent to queue batched of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:44Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 4
  observedGeneration: 1
  queueName: batched
  rateIn: 0/m
  rateOut: 9/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:51Z'
  generation: 1
  name: configured
  namespace: released
  uid: 6f926314-b113-4d31-a26d-144bf2c81968
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: configured
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:51Z'
      message: tasks are sent to queue configured of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:51Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: configured
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:35Z'
  generation: 1
  name: default
  namespace: released
  uid: 11b20a3a-2bec-4422-a3df-5ccc34bcfa1f
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:58Z'
  generation: 1
  name: full-rabbit
  namespace: released
  uid: 4155226e-a8fe-438c-b72b-111b6601112f
spec:
  connection: rabbit
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 4
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: ''
    virtualHost: e37f0ccc44689b3f
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: tasks are sent to queue full-rabbit of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: 'cannot check whether RabbitMQ drops messages from queue full-rabbit: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: full-rabbit
  rateIn: 1.8/s
  rateOut: 1.8/s
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: inline
  namespace: released
  uid: 9529527e-ca44-4561-bfb6-eb43f6d89d7d
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: inline
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: tasks are sent to queue inline of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:44Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: inline
  rateIn: 17/m
  rateOut: 17/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:35Z'
  generation: 1
  name: nobody
  namespace: released
  uid: b60e785a-9e5e-4fe7-9015-206949bd00f2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 0
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:58Z'
  generation: 1
  name: pending-redis
  namespace: released
  uid: c5a486e1-351c-4e10-a3cd-016b92a84c0e
spec:
  connection: redis
  deadLetters:
    maxKept: 8
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 3
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: pending-redis
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:59Z'
      message: tasks are sent to queue pending-redis of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:59Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: pending-redis
  rateIn: 1.9/s
  rateOut: 1.9/s
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: python-later
  namespace: released
  uid: 26b3c991-9709-4f6d-9a4e-2b70227dc4d9
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: python-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: tasks are sent to queue python-later of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:44Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T01:07:52Z'
  queueName: python-later
  rateIn: 6/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: stored
  namespace: released
  uid: 4c09193e-bfc0-4aa3-a8f1-123e9d4f8a9a
spec:
  connection: volume
  largeValues:
    above: 1Ki
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: stored
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: tasks are sent to queue stored of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:44Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: stored
  rateIn: 6/m
  rateOut: 6/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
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
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: typescript-later
  namespace: released
  uid: cb1325f0-b338-44bc-8afd-7b4c7aab1caa
spec:
  connection: volume
status:
  claim:
    isRefused: false
    locations:
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
      - db: 2
        id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
        prefix: ''
        server: 127.0.0.1:19672
    queueName: typescript-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: tasks are sent to queue typescript-later of connection volume
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:44Z'
      message: 'the Redis at 127.0.0.1:19672 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: volume
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T01:07:53Z'
  queueName: typescript-later
  rateIn: 5/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19672
      id: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 0
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T01:07:51Z'
  generation: 1
  name: configured
  namespace: released
  uid: 8d8800b2-aac0-4fe5-8ee3-427532f0d32b
spec:
  concurrency: 1
  drainTimeout: 1h
  envFrom:
    - configMapRef:
        name: model
  image: shop:1
  queues:
    - configured
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - causes:
        - node: gpu-1
          pod: configured-5785b76f87-22kfl
          reason: WorkerUnresponsive
      lastTransitionTime: '2027-01-10T01:08:06Z'
      message: 'the worker in pod configured-5785b76f87-22kfl on node gpu-1 has not reported to the Redis at 127.0.0.1:19672 since 2027-01-10T01:07:54Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:51Z'
      message: the number of pods is fixed at 1
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:51Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T01:08:06Z'
      message: 'the worker in pod configured-5785b76f87-22kfl on node gpu-1 has not reported to the Redis at 127.0.0.1:19672 since 2027-01-10T01:07:54Z: it is cut off from that server, or a task blocks its process. The pod counts as no capacity; if it does not recover, delete it'
      observedGeneration: 1
      reason: WorkerUnresponsive
      status: Unknown
      type: Stalled
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T01:07:51Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 1
  podStart:
    latest:
      - 2.9s
    usual: 2.9s
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 41095edf890572d1
        sources:
          - ConfigMap model
    image: shop:1
    release: 41095edf890572d1
    workingSince: '2027-01-10T01:07:54Z'
  replicas: 1
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=configured
  template:
    hash: 41095edf890572d1
    state: Verified
  why: WorkerUnresponsive
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T01:07:35Z'
  generation: 1
  name: default
  namespace: released
  uid: 64d89b57-1a86-427a-a915-66f8b816c3d9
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
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T01:07:42Z'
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
  creationTimestamp: '2027-01-10T01:07:58Z'
  generation: 2
  name: full-rabbit
  namespace: released
  uid: 3f52ff1d-cd10-4f4c-9b66-13ee25fc9669
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - full-rabbit
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:08:02Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T01:08:12Z'
      message: the release is Failing, because it fails tasks that worked before; see kubectl arpeggio why
      observedGeneration: 2
      reason: ReleaseFailing
      status: 'True'
      type: Stalled
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T01:07:58Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T01:07:58Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 3s
      - 3.6s
    usual: 3.6s
  readyReplicas: 2
  recentFailures:
    errorType: RangeError
    failed: 10
    lastFailedAt: '2027-01-10T01:08:11Z'
    task: fickle
    total: 10
  releaseHealth:
    history:
      - image: shop:2
        release: 2ee0f3779163f912
        sources: []
        tasks:
          - failed: 11
            name: fickle
            total: 11
      - hasWorked: true
        image: shop:1
        release: 9645e5410b0f8752
        sources: []
        tasks:
          - failed: 0
            name: fickle
            total: 20
    image: shop:2
    previous:
      image: shop:1
      release: 9645e5410b0f8752
    release: 2ee0f3779163f912
    since: '2027-01-10T01:08:12Z'
    tasks:
      - before:
          failed: 0
          total: 20
        errorType: RangeError
        failed: 11
        isNetworkError: false
        lastFailedAt: '2027-01-10T01:08:11Z'
        name: fickle
        total: 11
    verdict: Failing
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=full-rabbit
  template:
    hash: 2ee0f3779163f912
    state: Failing
  why: ReleaseFailing
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T01:07:35Z'
  generation: 1
  name: nobody
  namespace: released
  uid: e1e5bed6-e861-4429-8579-9f46900a7d1b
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
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T01:07:42Z'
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
  creationTimestamp: '2027-01-10T01:07:58Z'
  generation: 2
  name: pending-redis
  namespace: released
  uid: cc08b719-56d1-44ae-b025-5fdb4918a30d
spec:
  concurrency: 1
  drainTimeout: 1h
  image: shop:2
  queues:
    - pending-redis
  replicas: 1
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:08:07Z'
      message: 1 pod is ready
      observedGeneration: 2
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: the number of pods is fixed at 1
      observedGeneration: 2
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:58Z'
      message: all pods are scheduled
      observedGeneration: 2
      reason: AllScheduled
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T01:08:06Z'
      message: the current spec is not rolled out yet
      observedGeneration: 2
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T01:07:58Z'
      reason: Fixed
      replicas: 0
  lastDecision:
    at: '2027-01-10T01:07:59Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 1
  observedGeneration: 2
  podStart:
    latest:
      - 3s
      - 3.5s
    usual: 3.5s
  readyReplicas: 2
  releaseHealth:
    history:
      - image: shop:2
        release: 72fb29f0873850d4
        sources: []
      - hasWorked: true
        image: shop:1
        release: 14292b3df7282219
        sources: []
    image: shop:2
    previous:
      image: shop:1
      release: 14292b3df7282219
    release: 72fb29f0873850d4
  replicas: 2
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=pending-redis
  template:
    hash: 72fb29f0873850d4
    state: Verified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: python
  namespace: released
  uid: 28f251b1-4200-4f03-8a8a-822f8ee14dc5
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 1
    scaleDownDelay: 60s
    tasksPerSlot: 1
  celery:
    app: format_11_app
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: shop:1
  queues:
    - inline
    - stored
    - batched
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:45Z'
      message: 0 of 1 pods are ready; see the condition PodsSchedulable
      observedGeneration: 1
      reason: Progressing
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:08:12Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:45Z'
      message: '1 of 1 pods cannot be scheduled: 0/4 nodes are available: persistentvolumeclaim "large" not found. not found. Fix that volume claim, or name another one in spec.volumes or in the key "values" of the connection Secret'
      observedGeneration: 1
      reason: Unschedulable
      status: 'False'
      type: PodsSchedulable
    - causes:
        - queues:
            - celery
          reason: QueueMissing
      lastTransitionTime: '2027-01-10T01:07:50Z'
      message: 'the app names the queue celery, which has no TaskQueue, so a task sent there would start no pod: if tasks are sent there and no other worker consumes them, create a TaskQueue with this queueName, and list it in spec.queues of a pool; do not serve a queue of dead letters, because a worker would run and remove them'
      observedGeneration: 1
      reason: QueueMissing
      status: 'False'
      type: SettingsSafe
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: the current spec is not rolled out yet
      observedGeneration: 1
      reason: Progressing
      status: 'True'
      type: Reconciling
  continuesCanvases: true
  earlierDecisions:
    - at: '2027-01-10T01:07:42Z'
      reason: UnknownDepth
      replicas: 0
  lastDecision:
    at: '2027-01-10T01:08:12Z'
    inputs:
      batchSize: 4
      currentReplicas: 1
      held: 0
      inFlight: 4
      maxReplicas: 1
      minReplicas: 1
      slotsPerReplica: 4
      tasksPerSlot: 1
      waiting: 0
    reason: Demand
    replicas: 1
    resize:
      at: '2027-01-10T01:07:44Z'
      reason: MinReplicas
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: shop:1
        release: 4ccbadecd45ec4b8
        sources: []
    image: shop:1
    release: 4ccbadecd45ec4b8
    workingSince: '2027-01-10T01:07:50Z'
  replacedProcesses:
    - at: '2027-01-10T01:07:56Z'
      count: 1
      cudaError: CUDA_ERROR_ASSERT
      pod: python-5849d75955-mgvs4
      task: break_context
  replicas: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 1
    free: 0
  template:
    hash: 4ccbadecd45ec4b8
    state: Unverified
  why: Unschedulable
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T01:07:42Z'
  generation: 1
  name: typescript-later
  namespace: released
  uid: 6e0f09a9-b757-4c44-a44c-967950cb6649
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - typescript-later
    - python-later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:43Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T01:07:42Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T01:07:42Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 50723c16a87cc47c
        sources: []
    image: none
    release: 50723c16a87cc47c
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=typescript-later
  slots:
    busy: 0
    free: 0
  template:
    hash: 50723c16a87cc47c
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: configured
  namespace: released
  uid: 127743bb-acdc-4e21-bdbc-e4629cd1016b
  generation: 1
  creationTimestamp: '2027-01-10T01:07:51Z'
  labels:
    app.kubernetes.io/instance: configured
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: configured
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.8a24b47657ecc064.41095edf890572d1
    arpeggio.dev/connection-digest: ee4dfd0a890a6063029a8b0b7f84ddb8b7b2f9ec01322acf514ca0e39b903725
    arpeggio.dev/first-release: 41095edf890572d1
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: configured
      uid: 8d8800b2-aac0-4fe5-8ee3-427532f0d32b
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: configured
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: configured
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: configured
      annotations:
        arpeggio.dev/connection-version: 3a763061-7d46-4b6d-8c12-b390297f3462/386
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
          image: shop:1
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          envFrom:
            - configMapRef:
                name: model
          env:
            - name: ARPEGGIO_QUEUES
              value: configured
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: configured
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
  replicas: 1
  updatedReplicas: 1
  readyReplicas: 1
  availableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:01Z'
      lastTransitionTime: '2027-01-10T01:08:01Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:01Z'
      lastTransitionTime: '2027-01-10T01:07:51Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "configured-5785b76f87" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: edd4dece-bdcc-4034-b05e-439ca3d9e5e8
  generation: 2
  creationTimestamp: '2027-01-10T01:07:42Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: ee4dfd0a890a6063029a8b0b7f84ddb8b7b2f9ec01322acf514ca0e39b903725
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 64d89b57-1a86-427a-a915-66f8b816c3d9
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
        arpeggio.dev/connection-version: 3a763061-7d46-4b6d-8c12-b390297f3462/386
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
      lastUpdateTime: '2027-01-10T01:07:42Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:07:43Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-6976f79b68" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: full-rabbit
  namespace: released
  uid: f51567f4-f708-4df3-9c2e-10e7f2ae3e63
  generation: 3
  creationTimestamp: '2027-01-10T01:07:58Z'
  labels:
    app.kubernetes.io/instance: full-rabbit
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: full-rabbit
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.2ee0f3779163f912
    arpeggio.dev/connection-digest: f42bd507aaac31456baa0e03bbcc2718326f55daacc95741869e8e38afc65afc
    arpeggio.dev/first-release: 9645e5410b0f8752
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: full-rabbit
      uid: 3f52ff1d-cd10-4f4c-9b66-13ee25fc9669
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: full-rabbit
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: full-rabbit
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: full-rabbit
      annotations:
        arpeggio.dev/connection-version: b0ec79ae-1181-422f-bf71-61aa174f1d18/400
        arpeggio.dev/release: 2ee0f3779163f912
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
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: full-rabbit
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: full-rabbit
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
  observedGeneration: 3
  replicas: 2
  updatedReplicas: 1
  readyReplicas: 2
  availableReplicas: 1
  unavailableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:08Z'
      lastTransitionTime: '2027-01-10T01:08:08Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:08Z'
      lastTransitionTime: '2027-01-10T01:07:58Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "full-rabbit-66ffbf6c7f" is progressing.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: b3f01f69-48eb-4796-b50d-80d68b3873ec
  generation: 2
  creationTimestamp: '2027-01-10T01:07:42Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: ee4dfd0a890a6063029a8b0b7f84ddb8b7b2f9ec01322acf514ca0e39b903725
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: e1e5bed6-e861-4429-8579-9f46900a7d1b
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
        arpeggio.dev/connection-version: 3a763061-7d46-4b6d-8c12-b390297f3462/386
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
      lastUpdateTime: '2027-01-10T01:07:42Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:07:43Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6d867fcf4b" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: pending-redis
  namespace: released
  uid: 36412f88-5a92-424a-8bb1-47fbcfb98df3
  generation: 3
  creationTimestamp: '2027-01-10T01:07:58Z'
  labels:
    app.kubernetes.io/instance: pending-redis
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: pending-redis
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.92c97ef2147150b5.72fb29f0873850d4
    arpeggio.dev/connection-digest: a43b07bfa0d04730a6b911ba30da3afd8fa485ec67659f3485696aea21d2038a
    arpeggio.dev/first-release: 14292b3df7282219
    deployment.kubernetes.io/revision: '3'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: pending-redis
      uid: cc08b719-56d1-44ae-b025-5fdb4918a30d
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 1
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: pending-redis
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: pending-redis
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: pending-redis
      annotations:
        arpeggio.dev/connection-version: a5fe060f-ea87-4e72-980b-05363ec85c33/399
        arpeggio.dev/release: 72fb29f0873850d4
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
          image: shop:2
          ports:
            - name: health
              containerPort: 8080
              protocol: TCP
          env:
            - name: ARPEGGIO_QUEUES
              value: pending-redis
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: pending-redis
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
  observedGeneration: 3
  replicas: 2
  updatedReplicas: 1
  readyReplicas: 2
  availableReplicas: 1
  unavailableReplicas: 1
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:09Z'
      lastTransitionTime: '2027-01-10T01:08:09Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:08:09Z'
      lastTransitionTime: '2027-01-10T01:07:58Z'
      reason: ReplicaSetUpdated
      message: ReplicaSet "pending-redis-7d8f66b449" is progressing.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: typescript-later
  namespace: released
  uid: 0e7e8938-871f-4f8e-91b0-d08eb3e6a8b8
  generation: 2
  creationTimestamp: '2027-01-10T01:07:42Z'
  labels:
    app.kubernetes.io/instance: typescript-later
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: typescript-later
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.50723c16a87cc47c
    arpeggio.dev/connection-digest: 2038d290709d34c09dff4cf8bf39dda3193b413e819a635556a2694a14b008bb
    arpeggio.dev/first-release: 50723c16a87cc47c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: typescript-later
      uid: 6e0f09a9-b757-4c44-a44c-967950cb6649
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: typescript-later
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: typescript-later
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: typescript-later
      annotations:
        arpeggio.dev/connection-version: eb9152c5-d0fc-48ae-bfba-9ac0f143d1b6/398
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
              value: typescript-later,python-later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: typescript-later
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
      lastUpdateTime: '2027-01-10T01:07:42Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T01:07:44Z'
      lastTransitionTime: '2027-01-10T01:07:42Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "typescript-later-788f4d4484" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: configured 547f5a98-9560-4983-91df-041354ea9f55 Succeeded
  creationTimestamp: '2027-01-10T01:07:54Z'
  generation: 1
  name: configured
  namespace: released
  uid: 547f5a98-9560-4983-91df-041354ea9f55
spec:
  args:
    - configured
  cache:
    ttl: 12h
  queue: configured
  task: gate
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:54Z'
      message: 1 of 1 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 1
  duration: 163ms
  failed: 0
  failures: []
  finishedAt: '2027-01-10T01:07:54Z'
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  observedGeneration: 1
  progress: 1/1
  result: configured
  resultTaskId: 547f5a98-9560-8000-8000-000000000000
  rev: 3
  round: 0
  run: 547f5a989560
  running: 0
  shape: gate
  startedAt: '2027-01-10T01:07:54Z'
  state: Succeeded
  step: ''
  steps:
    - id: 0
      path: spec
      pool: configured
      state: Succeeded
      task: gate
      taskId: 547f5a98-9560-8000-8000-000000000000
      worker: configured-5785b76f87-22kfl
  tasks:
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: embedded b95b8b5e-02bc-410a-bacd-aa6d3671e2b5 Succeeded
  creationTimestamp: '2027-01-10T01:07:50Z'
  generation: 1
  name: embedded
  namespace: released
  uid: b95b8b5e-02bc-410a-bacd-aa6d3671e2b5
spec:
  chain:
    - map:
        batch: 2
        cache:
          ttl: 12h
          version: '1'
        over:
          - 1
          - 2
          - 3
        queue: inline
        task: embed
    - queue: inline
      task: describe
status:
  conditions:
    - lastTransitionTime: '2027-01-10T01:07:51Z'
      message: 3 of 3 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 3
  duration: 1.5s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T01:07:51Z'
  handlers: []
  held: 0
  home:
    connection: volume
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  images:
    - image: shop:1
      pool: python
      release: 4ccbadecd45ec4b8
      steps:
        - 2
        - 3
  observedGeneration: 1
  progress: 3/3
  result:
    - float32 [1.0, 1.5]
    - float32 [2.0, 2.5]
    - float32 [3.0, 3.5]
  resultTaskId: b95b8b5e-02bc-8000-8000-000000000000
  rev: 4
  round: 0
  run: b95b8b5e02bc
  running: 0
  shape: '[embed] → describe'
  startedAt: '2027-01-10T01:07:50Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      progress: 2/2
      state: Succeeded
      task: embed
    - id: 3
      path: spec.chain[1]
      state: Succeeded
      task: describe
      taskId: b95b8b5e-02bc-8000-8000-0c0000000000
  tasks:
    - embed
    - describe
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: inline-python 90d7cb16-b1fd-4f53-9cdd-082ff6a10a88 Running
  creationTimestamp: '2027-01-10T01:07:50Z'
  generation: 1
  name: inline-python
  namespace: released
  uid: 90d7cb16-b1fd-4f53-9cdd-082ff6a10a88
spec:
  chain:
    - queue: inline
      task: make
    - queue: python-later
      task: describe
status:
  blockedBy: PoolScaledToZero
  checkpoint: AvrAwOIJAgAAAgCu14zprzQAAAMDAQACAQADAwEAAMP42Fg
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T01:07:50Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T01:07:50Z'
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
    connection: volume
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 90d7cb16-b1fd-8000-8000-000000000000
  rev: 2
  round: 0
  run: 90d7cb16b1fd
  running: 1
  shape: make → describe
  startedAt: '2027-01-10T01:07:50Z'
  state: Running
  step: describe
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: 90d7cb16-b1fd-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: python-later
      state: Queued
      task: describe
      taskId: 90d7cb16-b1fd-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - describe
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: inline-typescript 1b64d8f9-6f13-4dad-8451-937eed267fec Running
  creationTimestamp: '2027-01-10T01:07:51Z'
  generation: 1
  name: inline-typescript
  namespace: released
  uid: 1b64d8f9-6f13-4dad-8451-937eed267fec
spec:
  chain:
    - queue: inline
      task: make
    - queue: typescript-later
      task: show
status:
  blockedBy: PoolScaledToZero
  checkpoint: AsPk0tUKAgAAAgDe4ozprzQAAAMDAQACAQADAwEAAFqJRqM
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T01:07:51Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T01:07:51Z'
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
    connection: volume
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 1b64d8f9-6f13-8000-8000-000000000000
  rev: 2
  round: 0
  run: 1b64d8f96f13
  running: 1
  shape: make → show
  startedAt: '2027-01-10T01:07:51Z'
  state: Running
  step: show
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: 1b64d8f9-6f13-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: typescript-later
      state: Queued
      task: show
      taskId: 1b64d8f9-6f13-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - show
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: stored-python d3a9ea4a-f53c-4352-afdc-c2618463cd9e Running
  creationTimestamp: '2027-01-10T01:07:53Z'
  generation: 1
  name: stored-python
  namespace: released
  uid: d3a9ea4a-f53c-4352-afdc-c2618463cd9e
spec:
  chain:
    - queue: stored
      task: make
    - queue: python-later
      task: describe
status:
  blockedBy: PoolScaledToZero
  checkpoint: AqOF3rkLAgAAAgDP8YzprzQAAAMDAQACAQADAwEAABx0feM
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T01:07:53Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T01:07:53Z'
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
    connection: volume
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  observedGeneration: 1
  progress: 1/2
  resultTaskId: d3a9ea4a-f53c-8000-8000-000000000000
  rev: 2
  round: 0
  run: d3a9ea4af53c
  running: 1
  shape: make → describe
  startedAt: '2027-01-10T01:07:53Z'
  state: Running
  step: describe
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: d3a9ea4a-f53c-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: python-later
      state: Queued
      task: describe
      taskId: d3a9ea4a-f53c-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - describe
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: stored-typescript e854b73d-b498-4d13-abd9-30c43798812f Running
  creationTimestamp: '2027-01-10T01:07:55Z'
  generation: 1
  name: stored-typescript
  namespace: released
  uid: e854b73d-b498-4d13-abd9-30c43798812f
spec:
  chain:
    - queue: stored
      task: make
    - queue: typescript-later
      task: show
status:
  blockedBy: PoolScaledToZero
  checkpoint: At3YjZMKAgAAAgDB_YzprzQAAAMDAQACAQADAwEAAMjelnw
  conditions:
    - causes:
        - detail: WorkerPool typescript-later has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T01:07:55Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool typescript-later has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev typescript-later -n released --replicas=1'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T01:07:55Z'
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
    connection: volume
    runId: 97bceb6b5ce2e1ecfbd240d976b23b95125477b7
  observedGeneration: 1
  progress: 1/2
  resultTaskId: e854b73d-b498-8000-8000-000000000000
  rev: 2
  round: 0
  run: e854b73db498
  running: 1
  shape: make → show
  startedAt: '2027-01-10T01:07:55Z'
  state: Running
  step: show
  steps:
    - id: 1
      path: spec.chain[0]
      state: Succeeded
      task: make
      taskId: e854b73d-b498-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      queue: typescript-later
      state: Queued
      task: show
      taskId: e854b73d-b498-8000-8000-080000000000
  stuckPool: typescript-later
  tasks:
    - make
    - show
  total: 2
---
kind: ConfigMap
apiVersion: v1
metadata:
  name: model
  namespace: released
  uid: f62763b2-42b5-4b95-a134-9e11d09b70f2
  creationTimestamp: '2027-01-10T01:07:50Z'
data:
  MODEL: small
