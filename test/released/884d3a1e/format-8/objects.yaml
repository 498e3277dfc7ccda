# As they stood at 2027-01-08T17:07:00.295Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 8827b392-b196-42e9-be59-7c2677ddd715
  creationTimestamp: '2027-01-08T17:06:47Z'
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
  uid: 8b9f9aa5-9117-401c-ad81-ec99bb357fe8
  creationTimestamp: '2027-01-08T17:06:40Z'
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
  key: AjsQgMC4KEPEYu+/VFOmV1AV7mocS2oY1BKrFTPoeMs=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:06:49Z'
  generation: 1
  name: celery
  namespace: released
  uid: 502a76b1-3710-4b0c-bbfe-669055cebe0d
spec:
  connection: rabbit
status:
  claim:
    isRefused: false
    locations:
      - db: 4
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 4
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: ''
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:52Z'
      message: tasks are sent to queue celery of connection rabbit
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:52Z'
      message: 'cannot check whether RabbitMQ drops messages from queue celery: set the URL of its management API in the management key of the connection Secret rabbit'
      observedGeneration: 1
      reason: NoManagement
      status: Unknown
      type: MessagesKept
    - lastTransitionTime: '2027-01-08T17:06:52Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: rabbit
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: celery
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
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
  creationTimestamp: '2027-01-08T17:06:47Z'
  generation: 1
  name: default
  namespace: released
  uid: 02edebb6-ff08-4591-9de9-ec4caac16fee
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:06:49Z'
  generation: 1
  name: first
  namespace: released
  uid: 9d758d4a-5565-4d68-894a-5bbbe0fa1ac2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: first
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: tasks are sent to queue first of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: first
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:06:50Z'
  generation: 1
  name: later
  namespace: released
  uid: 86006e7f-7794-4c42-a3ee-9214b3a214cc
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: later
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: tasks are sent to queue later of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: later
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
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
  creationTimestamp: '2027-01-08T17:06:47Z'
  generation: 1
  name: nobody
  namespace: released
  uid: ab0a5327-74fc-4e92-a6b3-222ebb1c6b5d
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 0
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T17:06:49Z'
  generation: 1
  name: python
  namespace: released
  uid: 6e2baf89-a231-424c-9990-9cdda86f5a0c
spec:
  connection: redis
status:
  claim:
    isRefused: false
    locations:
      - db: 3
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
      - db: 3
        id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
        prefix: ''
        server: 127.0.0.1:22133
    queueName: python
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: tasks are sent to queue python of connection redis
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:52Z'
      message: 'the Redis at 127.0.0.1:22133 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:22133
      id: 10d9cbaac2bfb20530bbe1ecd010ad2574fbe721
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T17:06:47Z'
  generation: 1
  name: default
  namespace: released
  uid: 900fbe46-9e11-4797-82b1-90619d91eb82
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
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:06:49Z'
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
  creationTimestamp: '2027-01-08T17:06:50Z'
  generation: 1
  name: first
  namespace: released
  uid: 56cf2637-5918-46df-ab50-f80f248487ca
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - first
    - later
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:06:50Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 1e4b99b37f27e9dd
        sources: []
    image: none
    release: 1e4b99b37f27e9dd
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=first
  slots:
    busy: 0
    free: 0
  template:
    hash: 1e4b99b37f27e9dd
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T17:06:47Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 76172ea3-482c-4c00-936c-d30b44d60102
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
    - lastTransitionTime: '2027-01-08T17:06:50Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T17:06:49Z'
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
  creationTimestamp: '2027-01-08T17:06:49Z'
  generation: 1
  name: python
  namespace: released
  uid: 4e80491f-b869-460c-9607-48ce42172b31
spec:
  autoscaling:
    maxReplicas: 1
    minReplicas: 0
    scaleDownDelay: 60s
    tasksPerSlot: 1
  celery:
    app: pods
    pool: prefork
    remoteControl: Pool
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - python
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:51Z'
      message: the number of pods matches the load
      observedGeneration: 1
      reason: WithinBounds
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:06:51Z'
    inputs:
      currentReplicas: 0
      held: 0
      inFlight: 0
      maxReplicas: 1
      minReplicas: 0
      slotsPerReplica: 1
      tasksPerSlot: 1
      waiting: 0
    reason: NoDemand
    replicas: 0
    resize:
      at: '2027-01-08T17:06:49Z'
      reason: UnknownDepth
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: e0e40f2160717341
        sources: []
    image: none
    release: e0e40f2160717341
  remoteControl:
    commands:
      - arguments: '{"task_name":"nap","hard":null,"soft":0.5}'
        method: time_limit
        target: nap
    revision: '4e80491f-b869-460c-9607-48ce42172b31 1 4aeaf4d33b4525d2 '
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python
  slots:
    busy: 0
    free: 0
  template:
    hash: e0e40f2160717341
    state: Unverified
  why: NoDemand
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T17:06:49Z'
  generation: 1
  name: python-pickle
  namespace: released
  uid: dde393f2-531f-40de-9a88-16779cd34dfd
spec:
  celery:
    app: serializing
    pool: prefork
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - celery
  replicas: 0
  runtime: Celery
status:
  conditions:
    - lastTransitionTime: '2027-01-08T17:06:52Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T17:06:49Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  continuesCanvases: true
  lastDecision:
    at: '2027-01-08T17:06:49Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: c0402f1a33705ac1
        sources: []
    image: none
    release: c0402f1a33705ac1
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=python-pickle
  slots:
    busy: 0
    free: 0
  template:
    hash: c0402f1a33705ac1
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 6c753d90-7b8d-496f-9de7-1148157b7bde
  generation: 2
  creationTimestamp: '2027-01-08T17:06:49Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: a6aec0ec44f6caae3caa4df8f7fcd7cc2714e197609ae573c23ed69df5d9bd96
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 900fbe46-9e11-4797-82b1-90619d91eb82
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
        arpeggio.dev/connection-version: 26ecb616-1ab3-4581-887d-bafd77afb823/372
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
      lastUpdateTime: '2027-01-08T17:06:49Z'
      lastTransitionTime: '2027-01-08T17:06:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:06:51Z'
      lastTransitionTime: '2027-01-08T17:06:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-67d4b8f5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: first
  namespace: released
  uid: d4104656-d036-4d78-bac2-7079dacbfaf0
  generation: 1
  creationTimestamp: '2027-01-08T17:06:51Z'
  labels:
    app.kubernetes.io/instance: first
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: first
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1e4b99b37f27e9dd
    arpeggio.dev/connection-digest: a6aec0ec44f6caae3caa4df8f7fcd7cc2714e197609ae573c23ed69df5d9bd96
    arpeggio.dev/first-release: 1e4b99b37f27e9dd
    deployment.kubernetes.io/revision: '1'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: first
      uid: 56cf2637-5918-46df-ab50-f80f248487ca
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: first
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: first
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: first
      annotations:
        arpeggio.dev/connection-version: 26ecb616-1ab3-4581-887d-bafd77afb823/372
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
              value: first,later
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: first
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
      lastUpdateTime: '2027-01-08T17:06:51Z'
      lastTransitionTime: '2027-01-08T17:06:51Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:06:51Z'
      lastTransitionTime: '2027-01-08T17:06:51Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "first-867955c9d5" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 37fe299d-80df-4437-83ee-a0c4665e3a20
  generation: 2
  creationTimestamp: '2027-01-08T17:06:49Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: a6aec0ec44f6caae3caa4df8f7fcd7cc2714e197609ae573c23ed69df5d9bd96
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 76172ea3-482c-4c00-936c-d30b44d60102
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
        arpeggio.dev/connection-version: 26ecb616-1ab3-4581-887d-bafd77afb823/372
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
      lastUpdateTime: '2027-01-08T17:06:49Z'
      lastTransitionTime: '2027-01-08T17:06:49Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T17:06:51Z'
      lastTransitionTime: '2027-01-08T17:06:49Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-f94bcd9d9" has successfully progressed.
