# As they stood at 2027-01-10T00:48:25.652Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: edbcd597-f5cb-4f21-8ac1-c0634ebcf3e9
  creationTimestamp: '2027-01-10T00:47:20Z'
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
  uid: 9b06a753-5c79-4df2-bf75-c5eab828e891
  creationTimestamp: '2027-01-10T00:47:06Z'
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
  key: FweCCL21l5r08aFQ+1vfpRDKLsp6CuCgpnx8JdD5MI4=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:47:20Z'
  generation: 1
  name: default
  namespace: released
  uid: f17a75b7-c3c6-4a21-b19c-d5abe58d9ada
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 0
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:35Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:37Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:20Z'
  generation: 1
  name: nobody
  namespace: released
  uid: eb874b54-1dab-4e70-a795-71898302effd
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 0
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:35Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:37Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:40Z'
  generation: 1
  name: python
  namespace: released
  uid: ac657998-6df2-40a2-a0b0-7fd18e9f7943
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 3
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: python
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:44Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:45Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: redis
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: python
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: rabbit-failing
  namespace: released
  uid: 3a56d892-3e75-4be0-87f8-fa4d4ccaad05
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: ''
    virtualHost: ea3627786895cbed
  conditions:
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: tasks are sent to queue rabbit-failing of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-failing: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-failing
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: rabbit-fatal
  namespace: released
  uid: fecb3f7e-fda4-4226-a02d-7efc54fd9915
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: ''
    virtualHost: ea3627786895cbed
  conditions:
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: tasks are sent to queue rabbit-fatal of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-fatal: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-fatal
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: 3c36ef75-f497-4b2f-8824-6c15444ebe96
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
      - db: 4
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: ''
        server: 127.0.0.1:19592
    queueName: ''
    virtualHost: ea3627786895cbed
  conditions:
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: tasks are sent to queue rabbit-healthy of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'cannot check whether RabbitMQ drops messages from queue rabbit-healthy: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-10T00:48:03Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: rabbit-healthy
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: split-failing
  namespace: released
  uid: 8de6f8a8-ec20-4477-8b06-157a523da88f
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-failing
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: tasks are sent to queue split-failing of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-failing
  rateIn: 19/m
  rateOut: 23/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: split-fatal
  namespace: released
  uid: e7736c4a-11d9-461b-a41b-4de89063fb58
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-fatal
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: tasks are sent to queue split-fatal of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-fatal
  rateIn: 3/m
  rateOut: 3/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 4b859ad0-35e0-4463-99a1-0ea3757c3eb7
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-healthy
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: tasks are sent to queue split-healthy of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-healthy
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:32Z'
  generation: 1
  name: split-last
  namespace: released
  uid: 8f991bc5-bea8-478d-a143-d1c87b99f131
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-last
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:38Z'
      message: tasks are sent to queue split-last of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:39Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-last
  rateIn: 4/m
  rateOut: 4/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:32Z'
  generation: 1
  name: split-later
  namespace: released
  uid: ba26b143-b302-43da-be31-43d5c85ce7da
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-later
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:38Z'
      message: tasks are sent to queue split-later of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:39Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-later
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:32Z'
  generation: 1
  name: split-now
  namespace: released
  uid: 7d3af983-201b-4954-b6f3-46226647b9e4
spec:
  connection: split
status:
  claim:
    isRefused: false
    locations:
      - db: 6
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'jobs:'
        server: 127.0.0.1:19592
      - db: 5
        id: a8fbc828829139354091e77077e90194aa95bf3d
        prefix: 'results:'
        server: 127.0.0.1:19592
    queueName: split-now
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:38Z'
      message: tasks are sent to queue split-now of connection split
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:39Z'
      message: 'the Redis at 127.0.0.1:19592 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: split
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: split-now
  rateIn: 10/m
  rateOut: 10/m
  redisServers:
    - address: 127.0.0.1:19592
      id: a8fbc828829139354091e77077e90194aa95bf3d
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
  creationTimestamp: '2027-01-10T00:47:20Z'
  generation: 1
  name: default
  namespace: released
  uid: 9b826c3a-242c-489e-b8db-e6a4d0771591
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
    - lastTransitionTime: '2027-01-10T00:47:35Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:32Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:32Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:47:32Z'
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
  creationTimestamp: '2027-01-10T00:47:20Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 82a2b2e7-8ae9-4a28-ae6a-605dcab3abd3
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
    - lastTransitionTime: '2027-01-10T00:47:35Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:32Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:32Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:47:32Z'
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
  creationTimestamp: '2027-01-10T00:47:40Z'
  generation: 1
  name: python
  namespace: released
  uid: e08c222b-0dc8-4d02-8f74-7fa480ebe627
spec:
  celery:
    app: pods
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - python
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:45Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:40Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-10T00:47:40Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 2e94f24b108cf2e7
        sources: []
    image: none
    release: 2e94f24b108cf2e7
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: 2e94f24b108cf2e7
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: rabbit-healthy
  namespace: released
  uid: 1200ba53-5300-46da-898a-4dca25aea8be
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - rabbit-healthy
    - rabbit-failing
    - rabbit-fatal
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:48:00Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:57Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:57Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:47:57Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 10d7d54f17fa75e3
        sources: []
    image: none
    release: 10d7d54f17fa75e3
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=rabbit-healthy
  slots:
    busy: 0
    free: 0
  template:
    hash: 10d7d54f17fa75e3
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:47:56Z'
  generation: 1
  name: split-healthy
  namespace: released
  uid: 112d7156-eb99-425a-8403-500bc8530ac2
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - split-healthy
    - split-failing
    - split-fatal
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:47:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 9e11c53a4c7ade63
        sources: []
    image: none
    release: 9e11c53a4c7ade63
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-healthy
  slots:
    busy: 0
    free: 0
  template:
    hash: 9e11c53a4c7ade63
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-10T00:47:33Z'
  generation: 1
  name: split-now
  namespace: released
  uid: f42df463-0bf8-4b0c-81d9-b9ae9105a0c3
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - split-now
    - split-later
    - split-last
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-10T00:47:38Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:47:33Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:47:33Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:47:33Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: c830e1c53970cb6f
        sources: []
    image: none
    release: c830e1c53970cb6f
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=split-now
  slots:
    busy: 0
    free: 0
  template:
    hash: c830e1c53970cb6f
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 09134970-605a-43c0-9c51-41228408cab0
  generation: 2
  creationTimestamp: '2027-01-10T00:47:33Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 77801e7822a8122b6b898765a557d611888a2c4ae224552908509b83f8261485
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 9b826c3a-242c-489e-b8db-e6a4d0771591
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
        arpeggio.dev/connection-version: 8ce94827-953e-4a2b-b878-144a355d711e/392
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
      lastUpdateTime: '2027-01-10T00:47:33Z'
      lastTransitionTime: '2027-01-10T00:47:33Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:47:36Z'
      lastTransitionTime: '2027-01-10T00:47:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-86c6d44c7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: e7c4f447-f7a8-4fab-956a-2fc00aefaf7a
  generation: 2
  creationTimestamp: '2027-01-10T00:47:33Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 77801e7822a8122b6b898765a557d611888a2c4ae224552908509b83f8261485
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 82a2b2e7-8ae9-4a28-ae6a-605dcab3abd3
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
        arpeggio.dev/connection-version: 8ce94827-953e-4a2b-b878-144a355d711e/392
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
      lastUpdateTime: '2027-01-10T00:47:33Z'
      lastTransitionTime: '2027-01-10T00:47:33Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:47:36Z'
      lastTransitionTime: '2027-01-10T00:47:33Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-d855c897f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: rabbit-healthy
  namespace: released
  uid: 69960aa9-05ae-40f7-9767-4562a7f2da5d
  generation: 2
  creationTimestamp: '2027-01-10T00:47:57Z'
  labels:
    app.kubernetes.io/instance: rabbit-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: rabbit-healthy
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.10d7d54f17fa75e3
    arpeggio.dev/connection-digest: d39a7e14fff171b23c07499a1b11c1390c47bf5af8dbe89054f8305bb5d14ebf
    arpeggio.dev/first-release: 10d7d54f17fa75e3
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: rabbit-healthy
      uid: 1200ba53-5300-46da-898a-4dca25aea8be
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: rabbit-healthy
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: rabbit-healthy
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: rabbit-healthy
      annotations:
        arpeggio.dev/connection-version: 58ef01ae-65b4-40fe-b812-4a41b3031333/406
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
              value: rabbit-healthy,rabbit-failing,rabbit-fatal
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: rabbit-healthy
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
      lastUpdateTime: '2027-01-10T00:47:57Z'
      lastTransitionTime: '2027-01-10T00:47:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:48:00Z'
      lastTransitionTime: '2027-01-10T00:47:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "rabbit-healthy-645cdb8dc6" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-healthy
  namespace: released
  uid: 0dc16510-e12b-4450-bcb2-2cbb869b683c
  generation: 1
  creationTimestamp: '2027-01-10T00:47:57Z'
  labels:
    app.kubernetes.io/instance: split-healthy
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-healthy
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.9e11c53a4c7ade63
    arpeggio.dev/connection-digest: 234512b9ab763fbc2acf1fa9147f50bb4c3d6d0187fd712aa60968843922a4c0
    arpeggio.dev/first-release: 9e11c53a4c7ade63
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-healthy
      uid: 112d7156-eb99-425a-8403-500bc8530ac2
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: split-healthy
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: split-healthy
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: split-healthy
      annotations:
        arpeggio.dev/connection-version: 944ff699-b146-4815-b9cc-bcf5e73b0413/407
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: split
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: split
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: split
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
              value: split-healthy,split-failing,split-fatal
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: split-healthy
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
      lastUpdateTime: '2027-01-10T00:47:57Z'
      lastTransitionTime: '2027-01-10T00:47:57Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:47:57Z'
      lastTransitionTime: '2027-01-10T00:47:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-healthy-5547f7695c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: split-now
  namespace: released
  uid: 8ce5f50f-32b5-4c47-a800-a23ba8999488
  generation: 2
  creationTimestamp: '2027-01-10T00:47:34Z'
  labels:
    app.kubernetes.io/instance: split-now
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: split-now
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.c830e1c53970cb6f
    arpeggio.dev/connection-digest: 234512b9ab763fbc2acf1fa9147f50bb4c3d6d0187fd712aa60968843922a4c0
    arpeggio.dev/first-release: c830e1c53970cb6f
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: split-now
      uid: f42df463-0bf8-4b0c-81d9-b9ae9105a0c3
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: split-now
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: split-now
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: split-now
      annotations:
        arpeggio.dev/connection-version: 944ff699-b146-4815-b9cc-bcf5e73b0413/407
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: split
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: split
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: split
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: split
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
              value: split-now,split-later,split-last
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: split-now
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
      lastUpdateTime: '2027-01-10T00:47:34Z'
      lastTransitionTime: '2027-01-10T00:47:34Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:47:38Z'
      lastTransitionTime: '2027-01-10T00:47:34Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "split-now-7956fc96fc" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:48:17Z'
  generation: 1
  name: keeping
  namespace: released
  uid: 62a03ea0-70be-48f9-83a5-b144d2b521c7
spec:
  chain:
    - args:
        - reserve
      immutable: true
      queue: split-later
      task: fickle
    - keepSignal: true
      wait: paid
  retry:
    backoff: 30s
    jitter: false
    maxRetries: 1
status:
  checkpoint: AvPzvrADAQAAAgCTjMXorzQAAQAFAgQNDQEAAA0NAQAAz4vMQw
  conditions:
    - lastTransitionTime: '2027-01-10T00:48:17Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:48:17Z'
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
    connection: split
    runId: a8fbc828829139354091e77077e90194aa95bf3d
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 62a03ea0-70be-8000-8000-000000000000
  rev: 1
  round: 0
  run: 62a03ea070be
  running: 1
  shape: fickle → wait(paid)
  signals:
    - at: '2027-01-10T00:48:21Z'
      pass: 1
      sender: kubernetes-admin
      signal: paid
      unused: Kept
      verified: true
  startedAt: '2027-01-10T00:48:17Z'
  state: Running
  step: fickle
  steps:
    - id: 0
      maxPasses: 2
      pass: 1
      path: spec
      state: Running
    - id: 2
      path: spec.chain[0]
      queue: split-later
      state: Queued
      task: fickle
      taskId: 62a03ea0-70be-8000-8000-080000000000
    - id: 3
      path: spec.chain[1]
      signal: paid
      state: Waiting
  tasks:
    - fickle
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: set-up-again b3580724-f606-4f3d-a4c7-7f8db2cc1811 Running
  creationTimestamp: '2027-01-10T00:47:44Z'
  generation: 2
  name: set-up-again
  namespace: released
  uid: b3580724-f606-4f3d-a4c7-7f8db2cc1811
spec:
  chain:
    - chain:
        - args:
            - setup
          immutable: true
          queue: split-now
          task: fickle
        - args:
            - work
          immutable: true
          queue: split-last
          task: fickle
      finally:
        - args:
            - 0
          immutable: true
          queue: split-now
          task: add
  retryFailed: 1
  retrySetup: true
status:
  blockedBy: PoolScaledToZero
  checkpoint: Ao_Ju7ANCgEBAgDzj8PorzQBpQUABQUBAAMJAAUFAQAAI91IJw
  conditions:
    - causes:
        - detail: WorkerPool split-now has no pods, because its spec.replicas is 0
          reason: PoolScaledToZero
      lastTransitionTime: '2027-01-10T00:47:51Z'
      message: '1 of 2 tasks done; waiting for a worker: WorkerPool split-now has no pods, because its spec.replicas is 0. Try: kubectl scale workerpools.arpeggio.dev split-now -n released --replicas=1'
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:47:51Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
  done: 1
  failed: 0
  failures: []
  handlers:
    - kind: Finally
      path: spec.chain[0].finally[0]
      state: Waiting
      task: add
  held: 0
  home:
    connection: split
    runId: a8fbc828829139354091e77077e90194aa95bf3d
  observedGeneration: 2
  progress: 1/2
  resultTaskId: b3580724-f606-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: b3580724f606
  running: 1
  shape: fickle → fickle
  startedAt: '2027-01-10T00:47:45Z'
  state: Running
  step: fickle
  steps:
    - id: 2
      path: spec.chain[0].chain[0]
      state: Succeeded
      task: fickle
      taskId: b3580724-f606-8001-8000-080000000000
      worker: worker@pod-of-now
    - id: 3
      path: spec.chain[0].chain[1]
      queue: split-last
      state: Queued
      task: fickle
      taskId: b3580724-f606-8001-8000-0c0000000000
  stuckPool: split-now
  tasks:
    - fickle
    - add
  total: 2
