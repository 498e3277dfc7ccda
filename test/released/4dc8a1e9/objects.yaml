# As they stood at 2027-01-10T00:38:21.825Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 7fb945f4-f52d-4093-ae4d-1c2dd226544f
  creationTimestamp: '2027-01-10T00:37:47Z'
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
  uid: b806f6c0-82d1-470e-ab1a-42b97f00a79e
  creationTimestamp: '2027-01-10T00:37:35Z'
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
  key: HsPR2bOGzZ9+29y10k/OrgLKQFJyP8negRwnbXRsXOg=
type: Opaque
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2027-01-10T00:37:54Z'
  generation: 1
  name: apart
  namespace: released
  uid: 71f360d8-7616-4df5-8119-e37f332d4a1d
spec:
  connection: apart
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: b7a5ce166791873dfa6ab241c386d887053d37c2
        prefix: ''
        server: 127.0.0.1:19542
      - db: 1
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: ''
        server: 127.0.0.1:19530
    queueName: apart
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 'broker: the Redis at 127.0.0.1:19542 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:02Z'
      message: 'the Redis at 127.0.0.1:19542 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory; the Redis at 127.0.0.1:19530 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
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
    - address: 127.0.0.1:19542
      id: b7a5ce166791873dfa6ab241c386d887053d37c2
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
    - address: 127.0.0.1:19530
      id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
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
  creationTimestamp: '2027-01-10T00:37:47Z'
  generation: 1
  name: default
  namespace: released
  uid: 612f1d50-57ef-43e5-b813-e65ad6cb9dd2
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: ''
        server: 127.0.0.1:19530
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: ''
        server: 127.0.0.1:19530
    queueName: default
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:37:58Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:00Z'
      message: 'the Redis at 127.0.0.1:19530 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  rateIn: 91/m
  rateOut: 91/m
  redisServers:
    - address: 127.0.0.1:19530
      id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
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
  creationTimestamp: '2027-01-10T00:37:47Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 87aa2997-bbfd-4433-996b-7105cf1318bd
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: ''
        server: 127.0.0.1:19530
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: ''
        server: 127.0.0.1:19530
    queueName: nobody
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:37:58Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:00Z'
      message: 'the Redis at 127.0.0.1:19530 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19530
      id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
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
  creationTimestamp: '2027-01-10T00:37:54Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 651e1d13-6fcd-4a1c-aeec-55c6e169120c
spec:
  connection: prefixed
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: 'team-a:'
        server: 127.0.0.1:19530
      - db: 0
        id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
        prefix: 'team-a-results:'
        server: 127.0.0.1:19530
    queueName: prefixed
    virtualHost: ''
  conditions:
    - lastTransitionTime: '2027-01-10T00:37:59Z'
      message: tasks are sent to queue prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 'the Redis at 127.0.0.1:19530 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
      observedGeneration: 1
      reason: NoMemoryLimit
      status: Unknown
      type: RedisMemoryAvailable
  connection: prefixed
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  oldestSince: '2027-01-10T00:38:19Z'
  queueName: prefixed
  rateIn: 3/m
  rateOut: 0/m
  redisServers:
    - address: 127.0.0.1:19530
      id: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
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
  creationTimestamp: '2027-01-10T00:37:54Z'
  generation: 1
  name: apart
  namespace: released
  uid: 37ee7ac7-d6e9-4cb2-80f3-6a267960febd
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
      lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:19542 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:19542 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Stalled
  lastDecision:
    at: '2027-01-10T00:37:56Z'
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
  creationTimestamp: '2027-01-10T00:37:47Z'
  generation: 1
  name: default
  namespace: released
  uid: 6302c4b0-3c57-46ee-8006-94787ad78401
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
    - lastTransitionTime: '2027-01-10T00:37:59Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:37:56Z'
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
  creationTimestamp: '2027-01-10T00:37:47Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 2745fd1a-42eb-44cc-b48a-829a078fb216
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
    - lastTransitionTime: '2027-01-10T00:37:58Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:37:56Z'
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
  creationTimestamp: '2027-01-10T00:37:54Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 3ffb9bfb-917e-4b42-b1a7-e8b63ea40818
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
    - lastTransitionTime: '2027-01-10T00:37:59Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-10T00:37:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-10T00:37:56Z'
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
  uid: 2ea8208f-5ca3-486b-90fb-6e3ac8ca6d46
  generation: 2
  creationTimestamp: '2027-01-10T00:37:57Z'
  labels:
    app.kubernetes.io/instance: apart
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: apart
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1b47183398578d40
    arpeggio.dev/connection-digest: d0bcb1829df8bba3a9ebcfb9fbeec9296f21164c59d69a0e21b5fad2f41575be
    arpeggio.dev/first-release: 1b47183398578d40
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: apart
      uid: 37ee7ac7-d6e9-4cb2-80f3-6a267960febd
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
        arpeggio.dev/connection-version: 4404a2ac-100a-47ee-8426-66eaa5501b1f/402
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
      lastUpdateTime: '2027-01-10T00:37:58Z'
      lastTransitionTime: '2027-01-10T00:37:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:38:03Z'
      lastTransitionTime: '2027-01-10T00:37:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-86bcd7995f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 9ef82a3a-282e-483c-b4c2-9ebddb30b835
  generation: 2
  creationTimestamp: '2027-01-10T00:37:57Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 2427f03d64339ee06a5ac6ee428bb1b8ef015826d02c15fcbd328869612f3714
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 6302c4b0-3c57-46ee-8006-94787ad78401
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
        arpeggio.dev/connection-version: c7f2d81d-8945-47c4-98de-f042ad6a956b/389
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
      lastUpdateTime: '2027-01-10T00:37:58Z'
      lastTransitionTime: '2027-01-10T00:37:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:37:59Z'
      lastTransitionTime: '2027-01-10T00:37:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-f7689ccb7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 53027c0c-07b5-4942-b018-5f986cad935a
  generation: 2
  creationTimestamp: '2027-01-10T00:37:57Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 2427f03d64339ee06a5ac6ee428bb1b8ef015826d02c15fcbd328869612f3714
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 2745fd1a-42eb-44cc-b48a-829a078fb216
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
        arpeggio.dev/connection-version: c7f2d81d-8945-47c4-98de-f042ad6a956b/389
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
      lastUpdateTime: '2027-01-10T00:37:58Z'
      lastTransitionTime: '2027-01-10T00:37:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:37:58Z'
      lastTransitionTime: '2027-01-10T00:37:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-67d85f4d89" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: db1edaf4-e67d-4159-bc35-fd9a356c1c61
  generation: 2
  creationTimestamp: '2027-01-10T00:37:57Z'
  labels:
    app.kubernetes.io/instance: prefixed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: prefixed
  annotations:
    arpeggio.dev/applied-for: c1359caa0ea82c7e.f445dee1025d9f56.06a615409c6293de
    arpeggio.dev/connection-digest: e4762537e89d545a4b4bb32ba07c4bbbb0238e12efc98f4870cacd1e31ea914e
    arpeggio.dev/first-release: 06a615409c6293de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: prefixed
      uid: 3ffb9bfb-917e-4b42-b1a7-e8b63ea40818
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
        arpeggio.dev/connection-version: 10805def-f8db-4121-853c-aaaf147d29ba/405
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
      lastUpdateTime: '2027-01-10T00:37:58Z'
      lastTransitionTime: '2027-01-10T00:37:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-10T00:37:59Z'
      lastTransitionTime: '2027-01-10T00:37:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-c475cf456" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded 2e16f6ff-2f7a-4cc8-bb92-994b6eabc2ee Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: bounded
  namespace: released
  uid: 2e16f6ff-2f7a-4cc8-bb92-994b6eabc2ee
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
  checkpoint: AtGw1KoGAgAAAgDfzJ_orzQAAAMDAQAAAwMBAAALnxoF
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 2e16f6ff-2f7a-8000-8000-000000000000
  rev: 2
  round: 0
  run: 2e16f6ff2f7a
  running: 1
  shape: gate → echo
  startedAt: '2027-01-10T00:38:03Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 2e16f6ff-2f7a-8000-8000-040000000000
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
    arpeggio.dev/ran: cancelling 73fe6528-b23b-4858-9b52-92bec2f244c8 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: 73fe6528-b23b-4858-9b52-92bec2f244c8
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
  checkpoint: ApHO_NgBBAAAAgHJyp_orzQAAAQEAQAABAQBAAASYXjl
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: '0 of 2 tasks done; spec.cancel is true, so running tasks were asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 7.72
    steps:
      - slotSeconds:
          idle: 0
          running: 7.72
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 73fe6528-b23b-8000-8000-000000000000
  rev: 4
  round: 0
  run: 73fe6528b23b
  running: 1
  shape: gate → echo
  startedAt: '2027-01-10T00:38:02Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 73fe6528-b23b-8000-8000-040000000000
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
    arpeggio.dev/ran: counting-down 95b74462-d361-4ce2-ab3c-6e1cc5e9f184 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: 95b74462-d361-4ce2-ab3c-6e1cc5e9f184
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
  checkpoint: ArTXpYYFBAAAAgDIyp_orzQAAAMDAQACAQADAwEAAJbOm_M
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 1 of 2 tasks done; no task is due before 2027-01-10T00:38:42Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 5.547
    steps:
      - slotSeconds:
          idle: 0
          running: 5.547
        step: 1
        task: add
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  nextDueAt: '2027-01-10T00:38:42Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 95b74462-d361-8000-8000-000000000000
  rev: 4
  round: 0
  run: 95b74462d361
  running: 0
  shape: add → add
  startedAt: '2027-01-10T00:38:02Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 95b74462-d361-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2027-01-10T00:38:42Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: 95b74462-d361-8000-8000-080000000000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed b83853f8-b748-4cc0-8ae0-5e3c113a35cc Failed
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: failed
  namespace: released
  uid: b83853f8-b748-4cc0-8ae0-5e3c113a35cc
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
  checkpoint: At2C-8oCBQAAAgDDyp_orzQAAAUFAgABEgMDAAUFAQAAhoSAbw
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:12Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:12Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 4.029
    steps:
      - slotSeconds:
          idle: 0
          running: 3.656
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.281
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.092
        step: 4
        task: echo
  done: 2
  duration: 10s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: b83853f8-b748-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2027-01-10T00:38:12Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: b83853f8-b748-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 2/3
  resultTaskId: b83853f8-b748-8000-8000-000000000000
  rev: 5
  round: 0
  run: b83853f8b748
  running: 0
  shape: add → fickle → echo
  startedAt: '2027-01-10T00:38:02Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: b83853f8-b748-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: b83853f8-b748-8000-8000-080000000000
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
    arpeggio.dev/ran: finalizing 8e37ac90-b189-4286-a92a-fef26e6fc553 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: 8e37ac90-b189-4286-a92a-fef26e6fc553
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
  checkpoint: Ased_4sNBQAAAgDmzJ_orzQAAAICAQECAAACAgEAAEI7jB8
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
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
      taskId: 8e37ac90-b189-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 8e37ac90-b189-8000-8000-000000000000
  rev: 5
  round: 0
  run: 8e37ac90b189
  running: 0
  shape: add
  startedAt: '2027-01-10T00:38:03Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: 8e37ac90-b189-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-10T00:38:18Z'
  generation: 1
  name: held-back
  namespace: released
  uid: e6f2a671-342d-4f88-9cef-cc36f5e0bfc5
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
  checkpoint: Atj0uuwLAQAAAgDJw6DorzQAAAQEAQAABAQBAACmtUZV
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:18Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/3
  resultTaskId: e6f2a671-342d-8000-8000-000000000000
  rev: 1
  round: 0
  run: e6f2a671342d
  running: 1
  shape: '[add]'
  startedAt: '2027-01-10T00:38:18Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: e6f2a671-342d-8000-8000-040000000000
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
    arpeggio.dev/ran: in-chord b18c0c5d-9ebc-41a3-a9eb-6abd3a7457e5 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: b18c0c5d-9ebc-41a3-a9eb-6abd3a7457e5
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
  checkpoint: AtLx1pMKAwAAAgD2zJ_orzQAAAQEAQACAQAEBAEAAFhRsSA
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 8.013
    steps:
      - slotSeconds:
          idle: 0
          running: 2.589
        step: 1
        task: gate
      - slotSeconds:
          idle: 0
          running: 5.424
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 1/3
  resultTaskId: b18c0c5d-9ebc-8000-8000-000000000000
  rev: 3
  round: 0
  run: b18c0c5d9ebc
  running: 1
  shape: '[gate] → echo'
  startedAt: '2027-01-10T00:38:03Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: b18c0c5d-9ebc-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b18c0c5d-9ebc-8000-8000-080000000000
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
    arpeggio.dev/ran: in-hand 071abe01-ec45-4005-9bc7-501bc82f18ec Running
  creationTimestamp: '2027-01-10T00:38:01Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: 071abe01-ec45-4005-9bc7-501bc82f18ec
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAgAAAgDDwp_orzQAAAMDAQAAAwMBAAD538gH
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:02Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:02Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 071abe01-ec45-8000-8000-000000000000
  rev: 2
  round: 0
  run: 071abe01ec45
  running: 1
  shape: gate → echo
  startedAt: '2027-01-10T00:38:01Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 071abe01-ec45-8000-8000-040000000000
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
    arpeggio.dev/ran: in-map 841d6ab2-bd6a-46f8-9b17-d9f7ae7f4012 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 841d6ab2-bd6a-46f8-9b17-d9f7ae7f4012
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
  checkpoint: Ara3pIcJBAAAAgDDyp_orzQAAQEEAwEHBwEABQEABwcBAAAGzCGn
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 24.618
    steps:
      - slotSeconds:
          idle: 0
          running: 24.618
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 841d6ab2-bd6a-8000-8000-000000000000
  rev: 4
  round: 0
  run: 841d6ab2bd6a
  running: 2
  shape: '[gate] → echo'
  startedAt: '2027-01-10T00:38:02Z'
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
    arpeggio.dev/ran: in-map-of-chains 8c21960c-a293-400d-b785-13a45b7b6320 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: 8c21960c-a293-400d-b785-13a45b7b6320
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
  checkpoint: AtXhxZUOBAAAAgD1yJ_orzQAAQEGAgMMDAIAAYABAAwMAQAAGtGVSQ
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 13.388
    steps:
      - slotSeconds:
          idle: 0
          running: 13.336
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.052
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 2/5
  resultTaskId: 8c21960c-a293-8000-8000-000000000000
  rev: 4
  round: 0
  run: 8c21960ca293
  running: 1
  shape: '[gate → echo] → echo'
  startedAt: '2027-01-10T00:38:02Z'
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
  creationTimestamp: '2027-01-10T00:38:18Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: 11cf44a7-2caf-433d-8899-977ef08f1098
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgCHxKDorzQAAAICAQAAAgIBAADiUuL2
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 'the run''s messages could not be sent, and are retried until the broker accepts them: the broker rejected the command: OOM command not allowed when used memory > ''maxmemory''. script: f78e909b0762c0f338409fc706747d9cd9e57697, on @user_script:39.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:18Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 11cf44a7-2caf-8000-8000-000000000000
  rev: 1
  round: 0
  run: 11cf44a72caf
  running: 1
  shape: add
  startedAt: '2027-01-10T00:38:18Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: 11cf44a7-2caf-8000-8000-040000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round 69a4d86c-c3e2-4dfe-9fcc-f5ca6d0f32f4 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: 69a4d86c-c3e2-4dfe-9fcc-f5ca6d0f32f4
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
  checkpoint: Apba1o4JCgEBAgCvy5_orzQB8AcABAQDAAEJJAAEBAEAALBSSM4
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:13Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:13Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 4.722
    steps:
      - slotSeconds:
          idle: 0
          running: 4.392
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.111
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.219
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 2
  progress: 2/3
  resultTaskId: 69a4d86c-c3e2-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: 69a4d86cc3e2
  running: 1
  shape: add → fickle → gate
  startedAt: '2027-01-10T00:38:02Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 69a4d86c-c3e2-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: 69a4d86c-c3e2-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 69a4d86c-c3e2-8001-8000-0c0000000000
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
    arpeggio.dev/ran: lost b2ef03e2-1697-469b-aedd-a6e87ff54437 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: lost
  namespace: released
  uid: b2ef03e2-1697-469b-aedd-a6e87ff54437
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
  checkpoint: ApnN_fcLBQAAAgDmzJ_orzQAAAQEAQACAQAEBAEAAETQCO0
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.851
    steps:
      - slotSeconds:
          idle: 0
          running: 2.407
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 1.444
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 1/3
  resultTaskId: b2ef03e2-1697-8000-8000-000000000000
  rev: 5
  round: 0
  run: b2ef03e21697
  running: 1
  shape: add → gate → echo
  startedAt: '2027-01-10T00:38:03Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: b2ef03e2-1697-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b2ef03e2-1697-8000-8000-080000000000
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
    arpeggio.dev/ran: retried-by-worker 4c98820e-6e22-4e7a-bec4-7d29e89eab02 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: 4c98820e-6e22-4e7a-bec4-7d29e89eab02
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBAAAAgDJyp_orzQAAAMDAQAAAwMBAADr7_tK
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 4.502
    steps:
      - slotSeconds:
          idle: 0
          running: 4.502
        step: 1
        task: again
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 4c98820e-6e22-8000-8000-000000000000
  rev: 4
  round: 0
  run: 4c98820e6e22
  running: 1
  shape: again → echo
  startedAt: '2027-01-10T00:38:02Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: 4c98820e-6e22-8000-8000-040000000000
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
    arpeggio.dev/ran: retrying d97e6639-73ef-4bc5-94cd-3f823d213947 Running
  creationTimestamp: '2027-01-10T00:38:01Z'
  generation: 1
  name: retrying
  namespace: released
  uid: d97e6639-73ef-4bc5-94cd-3f823d213947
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
  checkpoint: Au-8vJQLBAAAAgDlyJ_orzQAAAMDAQAAAwMBAACy7Rh0
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:02Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and will be retried at 2027-01-10T00:38:31Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:02Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 4.163
    steps:
      - slotSeconds:
          idle: 0
          running: 4.163
        step: 1
        task: fickle
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  nextDueAt: '2027-01-10T00:38:31Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: d97e6639-73ef-8000-8000-000000000000
  rev: 4
  round: 0
  run: d97e663973ef
  running: 0
  shape: fickle → echo
  startedAt: '2027-01-10T00:38:02Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2027-01-10T00:38:31Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: d97e6639-73ef-8000-8000-040000000004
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
    arpeggio.dev/ran: succeeded ecaf338d-2db6-41c3-a22d-581266d454ea Succeeded
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: ecaf338d-2db6-41c3-a22d-581266d454ea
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
    - lastTransitionTime: '2027-01-10T00:38:12Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 4.288
    steps:
      - slotSeconds:
          idle: 0
          running: 4.122
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.028
        step: 2
        task: add
      - slotSeconds:
          idle: 0
          running: 0.138
        step: 3
        task: echo
  done: 2
  duration: 9.8s
  failed: 0
  failures: []
  finishedAt: '2027-01-10T00:38:12Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: ecaf338d-2db6-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: ecaf338d-2db6-8000-8000-000000000000
  rev: 5
  round: 0
  run: ecaf338d2db6
  running: 0
  shape: add → add → echo
  startedAt: '2027-01-10T00:38:02Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: ecaf338d-2db6-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: ecaf338d-2db6-8000-8000-080000000000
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
    arpeggio.dev/ran: suspended 9dcb6f85-3dfb-4678-8edf-e093cfe82352 Running
  creationTimestamp: '2027-01-10T00:38:02Z'
  generation: 2
  name: suspended
  namespace: released
  uid: 9dcb6f85-3dfb-4678-8edf-e093cfe82352
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgDfzJ_orzQAAAMDAQACAQADAwEAADK76iY
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:03Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:03Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 9dcb6f85-3dfb-8000-8000-000000000000
  rev: 4
  round: 0
  run: 9dcb6f853dfb
  running: 0
  shape: gate → echo
  startedAt: '2027-01-10T00:38:03Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 9dcb6f85-3dfb-8000-8000-040000000000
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
  creationTimestamp: '2027-01-10T00:38:18Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 71ea4def-2368-4066-a08d-1e083539cc21
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgDOw6DorzQAAAMDAQAAAwMBAAAuYWf5
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:18Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 71ea4def-2368-8000-8000-000000000000
  rev: 1
  round: 0
  run: 71ea4def2368
  running: 1
  shape: add → echo
  startedAt: '2027-01-10T00:38:18Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 71ea4def-2368-8000-8000-040000000000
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
  creationTimestamp: '2027-01-10T00:38:18Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 03bfe014-668a-4ab7-882b-e6847fc517ef
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgCRxKDorzQAAAICAQAAAgIBAABxPSMh
  conditions:
    - lastTransitionTime: '2027-01-10T00:38:18Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-10T00:38:18Z'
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
    runId: fc7bd2d5015be635fb51e4e1bd80120a427a9a4c
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 03bfe014-668a-8000-8000-000000000000
  rev: 1
  round: 0
  run: 03bfe014668a
  running: 1
  shape: add
  startedAt: '2027-01-10T00:38:18Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 03bfe014-668a-8000-8000-040000000000
  tasks:
    - add
  total: 1
