# As they stood at 2027-01-08T16:47:02.205Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 8125cd17-fb62-4366-8c05-63696ab82f8c
  creationTimestamp: '2027-01-08T16:46:42Z'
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
  uid: 97d08512-1284-4d23-901f-30ee16ed43dd
  creationTimestamp: '2027-01-08T16:46:39Z'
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
  key: pbHXn2FcHj/Wnuno13DIQozrf8FeCdLbVsEjl1UjW+M=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:46:45Z'
  generation: 1
  name: apart
  namespace: released
  uid: 984b97ae-b2db-490c-befd-270ca51eb54c
spec:
  connection: apart
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 9a29608b09dd533856c8f0949a61aaa412275da8
        prefix: ''
        server: 127.0.0.1:22001
      - db: 1
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: ''
        server: 127.0.0.1:21989
    queueName: apart
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 'broker: the Redis at 127.0.0.1:22001 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: the Redis at 127.0.0.1:22001 is full and refuses writes at its maxmemory of 1 B. Raise maxmemory, or store fewer results (ignore_result, a lower result_expires) and delete ended Workflows. If other applications use this Redis, redis-cli --memkeys shows the largest keys
      observedGeneration: 1
      reason: RedisFull
      status: 'False'
      type: RedisMemoryAvailable
  connection: apart
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: apart
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:22001
      id: 9a29608b09dd533856c8f0949a61aaa412275da8
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
    - address: 127.0.0.1:21989
      id: d92542fab4a0e90ec05269f8e4e5697c9676521a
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
  creationTimestamp: '2027-01-08T16:46:42Z'
  generation: 1
  name: default
  namespace: released
  uid: 6536af88-5b26-4170-8ccc-7abd54b25bb0
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: ''
        server: 127.0.0.1:21989
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: ''
        server: 127.0.0.1:21989
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:46Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:48Z'
      message: 'the Redis at 127.0.0.1:21989 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 10
  observedGeneration: 1
  queueName: default
  rateIn: 2.5/s
  rateOut: 2.5/s
  redisServers:
    - address: 127.0.0.1:21989
      id: d92542fab4a0e90ec05269f8e4e5697c9676521a
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
        - Results
  scheduled: 3
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-08T16:46:42Z'
  generation: 1
  name: nobody
  namespace: released
  uid: d5d83ac5-fd18-4dff-81d7-b785a1f4659b
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: ''
        server: 127.0.0.1:21989
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: ''
        server: 127.0.0.1:21989
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:46Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:48Z'
      message: 'the Redis at 127.0.0.1:21989 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:21989
      id: d92542fab4a0e90ec05269f8e4e5697c9676521a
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
  creationTimestamp: '2027-01-08T16:46:45Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: ea9c0dfc-9edf-4abb-8ef5-62a2a8d55e6f
spec:
  connection: prefixed
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: 'team-a:'
        server: 127.0.0.1:21989
      - db: 0
        id: d92542fab4a0e90ec05269f8e4e5697c9676521a
        prefix: 'team-a-results:'
        server: 127.0.0.1:21989
    queueName: prefixed
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:47Z'
      message: tasks are sent to queue prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:48Z'
      message: 'the Redis at 127.0.0.1:21989 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: prefixed
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: prefixed
  rateIn: 0/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:21989
      id: d92542fab4a0e90ec05269f8e4e5697c9676521a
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
  creationTimestamp: '2027-01-08T16:46:45Z'
  generation: 1
  name: apart
  namespace: released
  uid: e127adc6-5004-4ea3-905c-f18b12307d45
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - apart
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - causes:
        - connection: apart
          reason: ConnectionNotReady
      lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:22001 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:22001 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Stalled
  lastDecision:
    at: '2027-01-08T16:46:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 1b47183398578d40
        sources: []
    image: none
    release: 1b47183398578d40
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=apart
  slots:
    busy: 0
    free: 0
  template:
    hash: 1b47183398578d40
    state: Unverified
  why: ConnectionNotReady
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-08T16:46:42Z'
  generation: 1
  name: default
  namespace: released
  uid: be6e8d68-cd50-45d4-8f8a-64aac9a2703c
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
    - lastTransitionTime: '2027-01-08T16:46:46Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:46:45Z'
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
  creationTimestamp: '2027-01-08T16:46:42Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 23e6a038-973a-47f5-9f26-e516a3187738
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
    - lastTransitionTime: '2027-01-08T16:46:46Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:46:45Z'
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
  creationTimestamp: '2027-01-08T16:46:45Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: e1a1e7c2-98ac-4c55-89c9-1efd5f42f9b8
spec:
  concurrency: 1
  drainTimeout: 1h
  image: none
  queues:
    - prefixed
  replicas: 0
  runtime: TypeScript
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:47Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-08T16:46:45Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-08T16:46:45Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
    history:
      - image: none
        release: 06a615409c6293de
        sources: []
    image: none
    release: 06a615409c6293de
  replicas: 0
  rolledOutGeneration: 1
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=prefixed
  slots:
    busy: 0
    free: 0
  template:
    hash: 06a615409c6293de
    state: Unverified
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: apart
  namespace: released
  uid: 65994e60-8756-46ba-a744-002998e87540
  generation: 2
  creationTimestamp: '2027-01-08T16:46:46Z'
  labels:
    app.kubernetes.io/instance: apart
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: apart
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1b47183398578d40
    arpeggio.dev/connection-digest: 090b111291249232eebd4f8589095e9af4a641baf8a7402536cc4e4f45f28bea
    arpeggio.dev/first-release: 1b47183398578d40
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: apart
      uid: e127adc6-5004-4ea3-905c-f18b12307d45
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: apart
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: apart
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: apart
      annotations:
        arpeggio.dev/connection-version: 99c645e9-e199-45c4-ba4a-119269c5dcaf/372
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: apart
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: apart
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: apart
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: apart
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: apart
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: apart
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
              value: apart
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: apart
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
      lastUpdateTime: '2027-01-08T16:46:46Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:46:48Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-79669c9589" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: bbdf0b87-d151-4569-938b-ddbe6ef8c9c1
  generation: 2
  creationTimestamp: '2027-01-08T16:46:46Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: d4f00bf2d41077f19d3d15b638637c4494c5bce1f29fd1166d6862c28ed735ef
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: be6e8d68-cd50-45d4-8f8a-64aac9a2703c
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
        arpeggio.dev/connection-version: 6ff194bd-1994-4aa2-b0a9-f37c6017a2f1/364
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
      lastUpdateTime: '2027-01-08T16:46:46Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:46:47Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-67f9db6644" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 53c6195b-5b95-4d60-a71d-6573d9f4bf12
  generation: 2
  creationTimestamp: '2027-01-08T16:46:46Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: d4f00bf2d41077f19d3d15b638637c4494c5bce1f29fd1166d6862c28ed735ef
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 23e6a038-973a-47f5-9f26-e516a3187738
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
        arpeggio.dev/connection-version: 6ff194bd-1994-4aa2-b0a9-f37c6017a2f1/364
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
      lastUpdateTime: '2027-01-08T16:46:46Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:46:47Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6df85c4bc4" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: ddf33628-f32c-4790-bf1a-4b6f494f4ec9
  generation: 2
  creationTimestamp: '2027-01-08T16:46:46Z'
  labels:
    app.kubernetes.io/instance: prefixed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: prefixed
  annotations:
    arpeggio.dev/applied-for: db74eea4decfd9f1.f445dee1025d9f56.06a615409c6293de
    arpeggio.dev/connection-digest: 982901628c5d8a18e3b33eb0962905df460805046aa90921f3cc33435eb10291
    arpeggio.dev/first-release: 06a615409c6293de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: prefixed
      uid: e1a1e7c2-98ac-4c55-89c9-1efd5f42f9b8
      controller: true
      blockOwnerDeletion: true
spec:
  replicas: 0
  selector:
    matchLabels:
      app.kubernetes.io/managed-by: arpeggio
      arpeggio.dev/pool: prefixed
  template:
    metadata:
      labels:
        app.kubernetes.io/instance: prefixed
        app.kubernetes.io/managed-by: arpeggio
        app.kubernetes.io/name: arpeggio-worker
        arpeggio.dev/pool: prefixed
      annotations:
        arpeggio.dev/connection-version: 315ded8c-7434-4183-8093-403e8fca8180/375
    spec:
      volumes:
        - name: tmp
          emptyDir: {}
        - name: connection
          projected:
            sources:
              - secret:
                  name: prefixed
                  items:
                    - key: broker
                      path: broker
                    - key: results
                      path: results
              - secret:
                  name: prefixed
                  items:
                    - key: keyPrefix
                      path: keyPrefix
                  optional: true
              - secret:
                  name: prefixed
                  items:
                    - key: resultKeyPrefix
                      path: resultKeyPrefix
                  optional: true
              - secret:
                  name: prefixed
                  items:
                    - key: prioritySeparator
                      path: prioritySeparator
                  optional: true
              - secret:
                  name: prefixed
                  items:
                    - key: prioritySteps
                      path: prioritySteps
                  optional: true
              - secret:
                  name: prefixed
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
              value: prefixed
            - name: ARPEGGIO_CONCURRENCY
              value: '1'
            - name: ARPEGGIO_POOL
              value: prefixed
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
      lastUpdateTime: '2027-01-08T16:46:46Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-08T16:46:47Z'
      lastTransitionTime: '2027-01-08T16:46:46Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-874cc76d4" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded f1b1abaa-1a30-4e96-8148-0ad782903fe9 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: bounded
  namespace: released
  uid: f1b1abaa-1a30-4e96-8148-0ad782903fe9
spec:
  chain:
    - args:
        - bounded
      expires: 1h
      task: gate
      timeLimit: 1h
      waitLimit: 1h
    - task: echo
  deadline: 2h
status:
  checkpoint: AtGw1KoGAwAAAgCtt8ixrzQAAAMDAQAAAwMBAADEtGrO
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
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
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: f1b1abaa-1a30-8000-8000-000000000000
  rev: 3
  round: 0
  run: f1b1abaa1a30
  running: 1
  shape: gate → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: f1b1abaa-1a30-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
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
  annotations:
    arpeggio.dev/ran: cancelling 7d0d5d70-48e7-4d2d-9b0f-ddfe228a2cce Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: 7d0d5d70-48e7-4d2d-9b0f-ddfe228a2cce
spec:
  cancel: true
  chain:
    - args:
        - cancelling
      task: gate
    - task: echo
  finally:
    - task: echo
status:
  checkpoint: ApHO_NgBBAAAAgGtt8ixrzQAAAQEAQAABAQBAAAmQ-0z
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: '0 of 2 tasks done; spec.cancel is true, so running tasks were asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 4.592
    steps:
      - slotSeconds:
          idle: 0
          running: 4.592
        step: 1
        task: gate
  done: 0
  failed: 0
  failures: []
  handlers:
    - kind: Finally
      path: spec.finally[0]
      state: Waiting
      task: echo
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 7d0d5d70-48e7-8000-8000-000000000000
  rev: 4
  round: 0
  run: 7d0d5d7048e7
  running: 1
  shape: gate → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 7d0d5d70-48e7-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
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
  annotations:
    arpeggio.dev/ran: counting-down 32a9fb63-2023-4c63-ae26-9791eea972ef Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: 32a9fb63-2023-4c63-ae26-9791eea972ef
spec:
  chain:
    - args:
        - 1
      task: add
    - args:
        - 1
      countdown: 30s
      task: add
status:
  checkpoint: ArTXpYYFBAAAAgCat8ixrzQAAAMDAQACAQADAwEAAJNye8k
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 1 of 2 tasks done; no task is due before 2027-01-08T16:47:23Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.127
    steps:
      - slotSeconds:
          idle: 0
          running: 3.127
        step: 1
        task: add
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  nextDueAt: '2027-01-08T16:47:23Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 32a9fb63-2023-8000-8000-000000000000
  rev: 4
  round: 0
  run: 32a9fb632023
  running: 0
  shape: add → add
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 32a9fb63-2023-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2027-01-08T16:47:23Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: 32a9fb63-2023-8000-8000-080000000000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed 78048028-9b3d-4920-9d3c-545ccdba2cbf Failed
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: failed
  namespace: released
  uid: 78048028-9b3d-4920-9d3c-545ccdba2cbf
spec:
  chain:
    - args:
        - 1
      task: add
    - args:
        - failed
      task: fickle
    - task: echo
  linkError:
    - task: echo
status:
  checkpoint: At2C-8oCCAAAAgCtt8ixrzQAAAUFAgABEgMDAAUFAQAALIdn_A
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:53Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:53Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 2.785
    steps:
      - slotSeconds:
          idle: 0
          running: 2.663
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.091
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.031
        step: 4
        task: echo
  done: 2
  duration: 4.6s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: 78048028-9b3d-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2027-01-08T16:46:53Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 78048028-9b3d-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 2/3
  resultTaskId: 78048028-9b3d-8000-8000-000000000000
  rev: 8
  round: 0
  run: 780480289b3d
  running: 0
  shape: add → fickle → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 78048028-9b3d-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: 78048028-9b3d-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      state: Skipped
      task: echo
  tasks:
    - add
    - fickle
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: finalizing 62b75658-9661-4204-89f2-e012aed3e45b Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: 62b75658-9661-4204-89f2-e012aed3e45b
spec:
  args:
    - 1
    - 2
  finally:
    - args:
        - finalizing
      task: gate
  task: add
status:
  checkpoint: Ased_4sNBQAAAgCgt8ixrzQAAAICAQECAAACAgEAAArDjGg
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Finalizing; see the condition Succeeded
      observedGeneration: 1
      reason: Finalizing
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers:
    - kind: Finally
      path: spec.finally[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 62b75658-9661-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 62b75658-9661-8000-8000-000000000000
  rev: 5
  round: 0
  run: 62b756589661
  running: 0
  shape: add
  startedAt: '2027-01-08T16:46:48Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: 62b75658-9661-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:46:58Z'
  generation: 1
  name: held-back
  namespace: released
  uid: 1ae5f94e-ac08-45b4-a868-a24a76c54a08
spec:
  group:
    - args:
        - 1
      task: add
    - args:
        - 2
      task: add
    - args:
        - 3
      task: add
  maxParallel: 1
status:
  checkpoint: Atj0uuwLAQAAAgD7h8mxrzQAAAQEAQAABAQBAAD2PuVA
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 2
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 1ae5f94e-ac08-8000-8000-000000000000
  rev: 1
  round: 0
  run: 1ae5f94eac08
  running: 1
  shape: '[add]'
  startedAt: '2027-01-08T16:46:59Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: 1ae5f94e-ac08-8000-8000-040000000000
    - id: 2
      path: spec.group[1]
      queue: default
      state: Held
      task: add
    - id: 3
      path: spec.group[2]
      queue: default
      state: Held
      task: add
  tasks:
    - add
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-chord 999fb38a-adf7-415d-9ea8-ef40c76c4a26 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: 999fb38a-adf7-415d-9ea8-ef40c76c4a26
spec:
  chord:
    body:
      task: echo
    header:
      - args:
          - chord-1
        task: gate
      - args:
          - chord-2
        task: gate
status:
  checkpoint: AtLx1pMKBAAAAgCat8ixrzQAAAQEAQACAQAEBAEAAPuOHyg
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 7.08
    steps:
      - slotSeconds:
          idle: 0
          running: 2.965
        step: 1
        task: gate
      - slotSeconds:
          idle: 0
          running: 4.115
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 999fb38a-adf7-8000-8000-000000000000
  rev: 4
  round: 0
  run: 999fb38aadf7
  running: 1
  shape: '[gate] → echo'
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 999fb38a-adf7-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 999fb38a-adf7-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chord.body
      state: Waiting
      task: echo
  tasks:
    - gate
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-hand b9115a9c-7dc9-4a8d-9ede-3c527529d118 Running
  creationTimestamp: '2027-01-08T16:46:47Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: b9115a9c-7dc9-4a8d-9ede-3c527529d118
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAwAAAgCat8ixrzQAAAMDAQAAAwMBAAAwOXjM
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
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
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: b9115a9c-7dc9-8000-8000-000000000000
  rev: 3
  round: 0
  run: b9115a9c7dc9
  running: 1
  shape: gate → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b9115a9c-7dc9-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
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
  annotations:
    arpeggio.dev/ran: in-map 16d90255-a26d-481e-a6c3-609219bd2e70 Running
  creationTimestamp: '2027-01-08T16:46:47Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 16d90255-a26d-481e-a6c3-609219bd2e70
spec:
  chain:
    - map:
        over:
          - map-1
          - map-2
          - map-3
        task: gate
    - task: echo
status:
  checkpoint: Ara3pIcJAwAAAgCat8ixrzQAAQEEAwEHBwEABQEABwcBAADdEai7
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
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
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 16d90255-a26d-8000-8000-000000000000
  rev: 3
  round: 0
  run: 16d90255a26d
  running: 2
  shape: '[gate] → echo'
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      progress: 1/3
      queue: default
      state: Running
      task: gate
    - id: 3
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - gate
    - echo
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-map-of-chains bb656634-8b62-47ca-8ad6-a49fd81f3006 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: bb656634-8b62-47ca-8ad6-a49fd81f3006
spec:
  chain:
    - map:
        each:
          chain:
            - task: gate
            - task: echo
        over:
          - each-1
          - each-2
    - task: echo
status:
  checkpoint: AtXhxZUOBgAAAgCat8ixrzQAAQEGAgMMDAIAAYABAAwMAQAARf5bEg
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 7.327
    steps:
      - slotSeconds:
          idle: 0
          running: 7.235
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.092
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 2/5
  resultTaskId: bb656634-8b62-8000-8000-000000000000
  rev: 6
  round: 0
  run: bb6566348b62
  running: 1
  shape: '[gate → echo] → echo'
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      member: 1
      path: spec.chain[0]
      pool: default
      progress: 1/2
      state: Running
      worker: default-6f7b9c5d48-x2x8k
    - id: 5
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - gate
    - echo
  total: 5
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:46:58Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: 117c8b5d-d2c5-496d-8df7-df92be0ff9bb
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgDjh8mxrzQAAAICAQAAAgIBAAAsSxzy
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 'the run''s messages could not be sent, and are retried until the broker accepts them: the broker rejected the command: OOM command not allowed when used memory > ''maxmemory''. script: b2c347d156d0c7c3b5943d5f7376bdd10d210d48, on @user_script:37.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:59Z'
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
    connection: apart
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 117c8b5d-d2c5-8000-8000-000000000000
  rev: 1
  round: 0
  run: 117c8b5dd2c5
  running: 1
  shape: add
  startedAt: '2027-01-08T16:46:59Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: 117c8b5d-d2c5-8000-8000-040000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round 9fd9c354-ac31-44f6-9acf-6db0c6a5afd8 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: 9fd9c354-ac31-44f6-9acf-6db0c6a5afd8
spec:
  chain:
    - args:
        - 1
      task: add
    - args:
        - second-1
      task: fickle
    - args:
        - second-2
      task: gate
  retryFailed: 1
status:
  checkpoint: Apba1o4JDAEBAgCgt8ixrzQB3AMABAQDAAEJJAAEBAEAAKo7Y_s
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:53Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:53Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.471
    steps:
      - slotSeconds:
          idle: 0
          running: 3.148
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.144
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.179
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 2
  progress: 2/3
  resultTaskId: 9fd9c354-ac31-8001-8000-000000000000
  retried: 1
  rev: 12
  round: 1
  run: 9fd9c354ac31
  running: 1
  shape: add → fickle → gate
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 9fd9c354-ac31-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: 9fd9c354-ac31-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 9fd9c354-ac31-8001-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - fickle
    - gate
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: lost 19169347-c59d-47c1-97bc-8ef849e79984 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: lost
  namespace: released
  uid: 19169347-c59d-47c1-97bc-8ef849e79984
spec:
  chain:
    - args:
        - 1
      task: add
    - args:
        - lost
      task: gate
    - task: echo
status:
  checkpoint: ApnN_fcLBAAAAgCtt8ixrzQAAAQEAQACAQAEBAEAABPki8g
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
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
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 19169347-c59d-8000-8000-000000000000
  rev: 4
  round: 0
  run: 19169347c59d
  running: 1
  shape: add → gate → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 19169347-c59d-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 19169347-c59d-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  tasks:
    - add
    - gate
    - echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retried-by-worker 9de4727c-5e1a-4876-a3b5-0306384a6fba Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: 9de4727c-5e1a-4876-a3b5-0306384a6fba
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBAAAAgCgt8ixrzQAAAMDAQAAAwMBAABQJ-pI
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.148
    steps:
      - slotSeconds:
          idle: 0
          running: 3.148
        step: 1
        task: again
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 9de4727c-5e1a-8000-8000-000000000000
  rev: 4
  round: 0
  run: 9de4727c5e1a
  running: 1
  shape: again → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: 9de4727c-5e1a-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - again
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying 0d707054-07eb-415f-bea1-31767a624c9e Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 0d707054-07eb-415f-bea1-31767a624c9e
spec:
  chain:
    - args:
        - retrying
      retry:
        backoff: 20s
        jitter: false
      task: fickle
    - task: echo
status:
  checkpoint: Au-8vJQLBAAAAgCat8ixrzQAAAMDAQAAAwMBAADmWSW-
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and will be retried at 2027-01-08T16:47:13Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.159
    steps:
      - slotSeconds:
          idle: 0
          running: 3.159
        step: 1
        task: fickle
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  nextDueAt: '2027-01-08T16:47:13Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 0d707054-07eb-8000-8000-000000000000
  rev: 4
  round: 0
  run: 0d70705407eb
  running: 0
  shape: fickle → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2027-01-08T16:47:13Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: 0d707054-07eb-8000-8000-040000000004
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - fickle
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: succeeded 25a3852d-6518-4dcb-9b9f-2ae9088d7791 Succeeded
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: 25a3852d-6518-4dcb-9b9f-2ae9088d7791
spec:
  chain:
    - args:
        - 1
        - 2
      task: add
    - args:
        - 3
      task: add
  link:
    - task: echo
  ttlAfterFinished: 1h
status:
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:53Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 2.731
    steps:
      - slotSeconds:
          idle: 0
          running: 2.609
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.091
        step: 2
        task: add
      - slotSeconds:
          idle: 0
          running: 0.031
        step: 3
        task: echo
  done: 2
  duration: 4.6s
  failed: 0
  failures: []
  finishedAt: '2027-01-08T16:46:53Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 25a3852d-6518-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: 25a3852d-6518-8000-8000-000000000000
  rev: 8
  round: 0
  run: 25a3852d6518
  running: 0
  shape: add → add → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 25a3852d-6518-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: 25a3852d-6518-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: suspended aaf32e22-0e60-4e98-bbc6-73a7d05bafd0 Running
  creationTimestamp: '2027-01-08T16:46:48Z'
  generation: 2
  name: suspended
  namespace: released
  uid: aaf32e22-0e60-4e98-bbc6-73a7d05bafd0
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgCtt8ixrzQAAAMDAQACAQADAwEAALDQ_SY
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:49Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: arpeggio
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 2
  progress: 1/2
  resultTaskId: aaf32e22-0e60-8000-8000-000000000000
  rev: 4
  round: 0
  run: aaf32e220e60
  running: 0
  shape: gate → echo
  startedAt: '2027-01-08T16:46:48Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: aaf32e22-0e60-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Held
      task: echo
  tasks:
    - gate
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:46:58Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 39360f39-29d2-4da8-9c1f-6f94fcf4ea25
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgD0h8mxrzQAAAMDAQAAAwMBAABd-R9m
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:59Z'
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
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 39360f39-29d2-8000-8000-000000000000
  rev: 1
  round: 0
  run: 39360f3929d2
  running: 1
  shape: add → echo
  startedAt: '2027-01-08T16:46:59Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 39360f39-29d2-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  tasks:
    - add
    - echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-08T16:46:59Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 74e896f8-70a8-4b1c-8b0e-f188da7e72c9
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgD7h8mxrzQAAAICAQAAAgIBAAAsjqAu
  conditions:
    - lastTransitionTime: '2027-01-08T16:46:59Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-08T16:46:59Z'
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
    connection: prefixed
    runId: d92542fab4a0e90ec05269f8e4e5697c9676521a
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 74e896f8-70a8-8000-8000-000000000000
  rev: 1
  round: 0
  run: 74e896f870a8
  running: 1
  shape: add
  startedAt: '2027-01-08T16:46:59Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 74e896f8-70a8-8000-8000-040000000000
  tasks:
    - add
  total: 1
