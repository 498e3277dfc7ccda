# As they stood at 2027-01-05T10:28:05.172Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 84a2ba72-2dc6-4b35-9cb0-6135f57c0b09
  creationTimestamp: '2027-01-05T10:27:49Z'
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
  creationTimestamp: '2027-01-05T10:27:51Z'
  generation: 1
  name: apart
  namespace: released
  uid: 4b0c5bed-6707-4a08-9253-bab3cd771a43
spec:
  connection: apart
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 46cf175b4f6b498f1558ec4baef6e07182c56f62
        prefix: ''
        server: 127.0.0.1:19453
      - db: 1
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: ''
        server: 127.0.0.1:19449
    queueName: apart
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:03Z'
      message: 'broker: the Redis at 127.0.0.1:19453 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:28:04Z'
      message: the Redis at 127.0.0.1:19453 is full and refuses writes at its maxmemory of 1 B. Raise maxmemory, or store fewer results (ignore_result, a lower result_expires) and delete ended Workflows. If other applications use this Redis, redis-cli --memkeys shows the largest keys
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
  redisServers:
    - address: 127.0.0.1:19453
      id: 46cf175b4f6b498f1558ec4baef6e07182c56f62
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
    - address: 127.0.0.1:19449
      id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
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
  creationTimestamp: '2027-01-05T10:27:49Z'
  generation: 1
  name: default
  namespace: released
  uid: 28b7bdd2-88ec-4cca-8bcd-1b3470516c02
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: ''
        server: 127.0.0.1:19449
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: ''
        server: 127.0.0.1:19449
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: 'the Redis at 127.0.0.1:19449 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:19449
      id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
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
  creationTimestamp: '2027-01-05T10:27:49Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 63fbe168-ba90-4130-a4ee-dafe13c8f9f0
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: ''
        server: 127.0.0.1:19449
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: ''
        server: 127.0.0.1:19449
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: 'the Redis at 127.0.0.1:19449 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:19449
      id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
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
  creationTimestamp: '2027-01-05T10:27:51Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 143c13d4-320b-4213-82e6-4a9053dbde4f
spec:
  connection: prefixed
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: 'team-a:'
        server: 127.0.0.1:19449
      - db: 0
        id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
        prefix: 'team-a-results:'
        server: 127.0.0.1:19449
    queueName: prefixed
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: tasks are sent to queue prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 'the Redis at 127.0.0.1:19449 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
  redisServers:
    - address: 127.0.0.1:19449
      id: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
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
  creationTimestamp: '2027-01-05T10:27:51Z'
  generation: 1
  name: apart
  namespace: released
  uid: dd0c75f7-7e09-4db1-90e3-2c97f86eaf43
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
    - lastTransitionTime: '2027-01-05T10:28:03Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:19453 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:27:52Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:27:49Z'
  generation: 1
  name: default
  namespace: released
  uid: 979a4bcb-7345-4120-8289-2f510af34854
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
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:27:52Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:27:49Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 516d5ad8-2c87-4a8d-8889-6454bca55727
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
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:27:52Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  creationTimestamp: '2027-01-05T10:27:51Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 14aad831-06a5-4f71-89ca-cfc213430b51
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
    - lastTransitionTime: '2027-01-05T10:27:53Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-05T10:27:52Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-05T10:27:52Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  releaseHealth:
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
  uid: 4194e100-558e-44b0-8fa0-1143a9cde23c
  generation: 2
  creationTimestamp: '2027-01-05T10:27:52Z'
  labels:
    app.kubernetes.io/instance: apart
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: apart
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1b47183398578d40
    arpeggio.dev/connection-digest: 7d9a23d4b66c877e87137df2f41932c1eb562427e237ce1983d899ba7f40b0df
    arpeggio.dev/first-release: 1b47183398578d40
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: apart
      uid: dd0c75f7-7e09-4db1-90e3-2c97f86eaf43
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
        arpeggio.dev/connection-version: ab5ecf36-1362-471f-9a01-ee4a79568e81/368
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
      lastUpdateTime: '2027-01-05T10:27:52Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:27:53Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-798897469d" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: edd32d2b-38d8-4165-bafc-6f5fd3cd83ff
  generation: 2
  creationTimestamp: '2027-01-05T10:27:52Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 050f5b005af19274225e16685ca05ce2ef95bd24111fd9cc69eabf241bea5062
    arpeggio.dev/first-release: 8da1eeb9b51bae60
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 979a4bcb-7345-4120-8289-2f510af34854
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
        arpeggio.dev/connection-version: 8f9e6f4e-cb96-4a69-b2d5-738def30c201/362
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
      lastUpdateTime: '2027-01-05T10:27:52Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:27:53Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-84d86fdb46" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: db7b5604-0f62-4c93-bc8c-59e7bb00fbc0
  generation: 2
  creationTimestamp: '2027-01-05T10:27:52Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 050f5b005af19274225e16685ca05ce2ef95bd24111fd9cc69eabf241bea5062
    arpeggio.dev/first-release: 1d874269a662ff39
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 516d5ad8-2c87-4a8d-8889-6454bca55727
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
        arpeggio.dev/connection-version: 8f9e6f4e-cb96-4a69-b2d5-738def30c201/362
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
      lastUpdateTime: '2027-01-05T10:27:52Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:27:53Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6c94f988b8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: 574958ee-d240-4aff-8db5-20c22feafacb
  generation: 2
  creationTimestamp: '2027-01-05T10:27:52Z'
  labels:
    app.kubernetes.io/instance: prefixed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: prefixed
  annotations:
    arpeggio.dev/applied-for: f298631cf08e6990.f445dee1025d9f56.06a615409c6293de
    arpeggio.dev/connection-digest: 233520d87161b5b58bef72df751302aad83536614548dbcbaa58820c0c5fc7d7
    arpeggio.dev/first-release: 06a615409c6293de
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: prefixed
      uid: 14aad831-06a5-4f71-89ca-cfc213430b51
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
        arpeggio.dev/connection-version: ea533ba1-8658-4621-9469-1d23f2f48556/371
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
      lastUpdateTime: '2027-01-05T10:27:52Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-05T10:27:53Z'
      lastTransitionTime: '2027-01-05T10:27:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-68496989" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded bbc77748-9068-4908-b8b9-1d67953e3f97 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: bounded
  namespace: released
  uid: bbc77748-9068-4908-b8b9-1d67953e3f97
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
  checkpoint: AtGw1KoGAwAAAgDhwZCrrjQAAAMDAQAAAwMBAABZG1lO
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/2
  resultTaskId: bbc77748-9068-8000-8000-000000000000
  rev: 3
  round: 0
  run: bbc777489068
  running: 1
  shape: gate → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: bbc77748-9068-8000-8000-040000000000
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
    arpeggio.dev/ran: cancelling 5c790024-1be0-48c3-8007-1b51928ab019 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: 5c790024-1be0-48c3-8007-1b51928ab019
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
  checkpoint: ApHO_NgBBAAAAgGOwpCrrjQAAAQEAQAABAQBAABnM84T
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: '0 of 2 tasks done; spec.cancel is true, so running tasks were asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 5c790024-1be0-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5c7900241be0
  running: 1
  shape: gate → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 5c790024-1be0-8000-8000-040000000000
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
    arpeggio.dev/ran: counting-down 281b5950-8119-47e8-8a7b-c8ad3ac39b59 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: 281b5950-8119-47e8-8a7b-c8ad3ac39b59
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
  checkpoint: ArTXpYYFBAAAAgCOwpCrrjQAAAMDAQACAQADAwEAAM8NNUY
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 1 of 2 tasks done; no task is due before 2027-01-05T10:28:27Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.593
    steps:
      - slotSeconds:
          idle: 0
          running: 2.593
        step: 1
        task: add
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  nextDueAt: '2027-01-05T10:28:27Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: 281b5950-8119-8000-8000-000000000000
  rev: 4
  round: 0
  run: 281b59508119
  running: 0
  shape: add → add
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 281b5950-8119-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2027-01-05T10:28:27Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: 281b5950-8119-8000-8000-080000000000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed 7a07c644-191c-43bb-91bd-bef78c82edb3 Failed
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: failed
  namespace: released
  uid: 7a07c644-191c-43bb-91bd-bef78c82edb3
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
  checkpoint: At2C-8oCBwAAAgCOwpCrrjQAAAUFAgABEgMDAAUFAQAAqI3IFQ
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:58Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:58Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 2.518
    steps:
      - slotSeconds:
          idle: 0
          running: 2.445
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.052
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.021
        step: 4
        task: echo
  done: 2
  duration: 3.7s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: 7a07c644-191c-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2027-01-05T10:27:58Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 7a07c644-191c-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 2/3
  resultTaskId: 7a07c644-191c-8000-8000-000000000000
  rev: 7
  round: 0
  run: 7a07c644191c
  running: 0
  shape: add → fickle → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 7a07c644-191c-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: 7a07c644-191c-8000-8000-080000000000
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
    arpeggio.dev/ran: finalizing cc9438c7-479d-433f-b04a-40fb1dfa93cf Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: cc9438c7-479d-433f-b04a-40fb1dfa93cf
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
  checkpoint: Ased_4sNBQAAAgCOwpCrrjQAAAICAQECAAACAgEAAJo_zlc
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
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
      taskId: cc9438c7-479d-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 1/1
  resultTaskId: cc9438c7-479d-8000-8000-000000000000
  rev: 5
  round: 0
  run: cc9438c7479d
  running: 0
  shape: add
  startedAt: '2027-01-05T10:27:54Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: cc9438c7-479d-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-05T10:28:02Z'
  generation: 1
  name: held-back
  namespace: released
  uid: e76a12a2-b641-4e35-973b-995993bb387c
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
  checkpoint: Atj0uuwLAQAAAgD5hJGrrjQAAAQEAQAABAQBAAD2wqq3
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:02Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:02Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/3
  resultTaskId: e76a12a2-b641-8000-8000-000000000000
  rev: 1
  round: 0
  run: e76a12a2b641
  running: 1
  shape: '[add]'
  startedAt: '2027-01-05T10:28:02Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: e76a12a2-b641-8000-8000-040000000000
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
    arpeggio.dev/ran: in-chord 5273d8ab-c48a-4c72-a447-73f76431f8fe Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: 5273d8ab-c48a-4c72-a447-73f76431f8fe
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
  checkpoint: AtLx1pMKBAAAAgCOwpCrrjQAAAQEAQACAQAEBAEAAI8SFgk
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 5.93
    steps:
      - slotSeconds:
          idle: 0
          running: 2.592
        step: 1
        task: gate
      - slotSeconds:
          idle: 0
          running: 3.338
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 5273d8ab-c48a-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5273d8abc48a
  running: 1
  shape: '[gate] → echo'
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 5273d8ab-c48a-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 5273d8ab-c48a-8000-8000-080000000000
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
    arpeggio.dev/ran: in-hand f05055af-3cc3-4eff-bf90-819c9f40772d Running
  creationTimestamp: '2027-01-05T10:27:53Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: f05055af-3cc3-4eff-bf90-819c9f40772d
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAwAAAgDOv5CrrjQAAAMDAQAAAwMBAAD6Ut47
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/2
  resultTaskId: f05055af-3cc3-8000-8000-000000000000
  rev: 3
  round: 0
  run: f05055af3cc3
  running: 1
  shape: gate → echo
  startedAt: '2027-01-05T10:27:53Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: f05055af-3cc3-8000-8000-040000000000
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
    arpeggio.dev/ran: in-map 373c8d4c-a3e5-4cbd-9a1c-e0333e262bb2 Running
  creationTimestamp: '2027-01-05T10:27:53Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 373c8d4c-a3e5-4cbd-9a1c-e0333e262bb2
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
  checkpoint: Ara3pIcJAgAAAgCTwJCrrjQAAQEEAwEHBwEABQEABwcBAADqZ40X
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 373c8d4c-a3e5-8000-8000-000000000000
  rev: 2
  round: 0
  run: 373c8d4ca3e5
  running: 2
  shape: '[gate] → echo'
  startedAt: '2027-01-05T10:27:54Z'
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
    arpeggio.dev/ran: in-map-of-chains 336f65ea-ac1d-4f14-a926-9b1e79bc4ee1 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: 336f65ea-ac1d-4f14-a926-9b1e79bc4ee1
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
  checkpoint: AtXhxZUOBgAAAgDrwZCrrjQAAQEGAgMMDAIAAYABAAwMAQAA4OZjPA
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 5.966
    steps:
      - slotSeconds:
          idle: 0
          running: 5.796
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.17
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 2/5
  resultTaskId: 336f65ea-ac1d-8000-8000-000000000000
  rev: 6
  round: 0
  run: 336f65eaac1d
  running: 1
  shape: '[gate → echo] → echo'
  startedAt: '2027-01-05T10:27:54Z'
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
  creationTimestamp: '2027-01-05T10:28:02Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: d092783f-5629-41ba-8ec4-4498147472a2
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgCChZGrrjQAAAICAQAAAgIBAAAo_9c4
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:02Z'
      message: 'the run''s messages could not be sent, and are retried until the broker accepts them: the broker rejected the command: OOM command not allowed when used memory > ''maxmemory''. script: b2c347d156d0c7c3b5943d5f7376bdd10d210d48, on @user_script:37.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:02Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/1
  resultTaskId: d092783f-5629-8000-8000-000000000000
  rev: 1
  round: 0
  run: d092783f5629
  running: 1
  shape: add
  startedAt: '2027-01-05T10:28:02Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: d092783f-5629-8000-8000-040000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round f7b4164d-8117-4d64-97f4-e8ef96b5d99d Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: f7b4164d-8117-4d64-97f4-e8ef96b5d99d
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
  checkpoint: Apba1o4JCgEBAgCOwpCrrjQBhwMABAQDAAEJJAAEBAEAADIfs0c
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:58Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:58Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.78
    steps:
      - slotSeconds:
          idle: 0
          running: 2.592
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.036
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.152
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 2
  progress: 2/3
  resultTaskId: f7b4164d-8117-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: f7b4164d8117
  running: 1
  shape: add → fickle → gate
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: f7b4164d-8117-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: f7b4164d-8117-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: f7b4164d-8117-8001-8000-0c0000000000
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
    arpeggio.dev/ran: lost b7392817-17b4-490c-8829-83405a1ba304 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: lost
  namespace: released
  uid: b7392817-17b4-490c-8829-83405a1ba304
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
  checkpoint: ApnN_fcLBgAAAgCOwpCrrjQAAAQEAQACAQAEBAEAAHl7UHI
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 3.084
    steps:
      - slotSeconds:
          idle: 0
          running: 2.609
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.475
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 1/3
  resultTaskId: b7392817-17b4-8000-8000-000000000000
  rev: 6
  round: 0
  run: b739281717b4
  running: 1
  shape: add → gate → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: b7392817-17b4-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b7392817-17b4-8000-8000-080000000000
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
    arpeggio.dev/ran: retried-by-worker 65fb61f7-6cb3-406b-b1c8-093024c50182 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: 65fb61f7-6cb3-406b-b1c8-093024c50182
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBAAAAgCOwpCrrjQAAAMDAQAAAwMBAAAEUKnV
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.592
    steps:
      - slotSeconds:
          idle: 0
          running: 2.592
        step: 1
        task: again
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 65fb61f7-6cb3-8000-8000-000000000000
  rev: 4
  round: 0
  run: 65fb61f76cb3
  running: 1
  shape: again → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: 65fb61f7-6cb3-8000-8000-040000000000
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
    arpeggio.dev/ran: retrying 55598157-a27d-4e82-9171-5a91f6c84b7a Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 55598157-a27d-4e82-9171-5a91f6c84b7a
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
  checkpoint: Au-8vJQLBAAAAgCOwpCrrjQAAAMDAQAAAwMBAAAXABtl
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and will be retried at 2027-01-05T10:28:17Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.457
    steps:
      - slotSeconds:
          idle: 0
          running: 2.457
        step: 1
        task: fickle
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  nextDueAt: '2027-01-05T10:28:17Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 55598157-a27d-8000-8000-000000000000
  rev: 4
  round: 0
  run: 55598157a27d
  running: 0
  shape: fickle → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2027-01-05T10:28:17Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: 55598157-a27d-8000-8000-040000000004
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
    arpeggio.dev/ran: succeeded 1bca00fe-00f7-4952-becc-46a0a46463b4 Succeeded
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: 1bca00fe-00f7-4952-becc-46a0a46463b4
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
    - lastTransitionTime: '2027-01-05T10:27:58Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 2
  duration: 3.7s
  failed: 0
  failures: []
  finishedAt: '2027-01-05T10:27:58Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 1bca00fe-00f7-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: 1bca00fe-00f7-8000-8000-000000000000
  rev: 5
  round: 0
  run: 1bca00fe00f7
  running: 0
  shape: add → add → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 1bca00fe-00f7-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: 1bca00fe-00f7-8000-8000-080000000000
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
    arpeggio.dev/ran: suspended 64d14ef7-e5dd-4de7-a491-b1cc097b4728 Running
  creationTimestamp: '2027-01-05T10:27:54Z'
  generation: 2
  name: suspended
  namespace: released
  uid: 64d14ef7-e5dd-4de7-a491-b1cc097b4728
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgCOwpCrrjQAAAMDAQACAQADAwEAAL6yv6E
  conditions:
    - lastTransitionTime: '2027-01-05T10:27:54Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:27:54Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 64d14ef7-e5dd-8000-8000-000000000000
  rev: 4
  round: 0
  run: 64d14ef7e5dd
  running: 0
  shape: gate → echo
  startedAt: '2027-01-05T10:27:54Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 64d14ef7-e5dd-8000-8000-040000000000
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
  creationTimestamp: '2027-01-05T10:28:02Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 0678bb33-cdda-4b49-9d41-44cb818b8428
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgCChZGrrjQAAAMDAQAAAwMBAAD5fswI
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:02Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:02Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 0678bb33-cdda-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0678bb33cdda
  running: 1
  shape: add → echo
  startedAt: '2027-01-05T10:28:02Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 0678bb33-cdda-8000-8000-040000000000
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
  creationTimestamp: '2027-01-05T10:28:02Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 9747cb96-dcec-4853-beba-c3cc8553cb32
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgCChZGrrjQAAAICAQAAAgIBAACTadwW
  conditions:
    - lastTransitionTime: '2027-01-05T10:28:02Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-05T10:28:02Z'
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
    runId: e7f6a1e0600423d1ac61aafe594580d3ca24b9e4
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 9747cb96-dcec-8000-8000-000000000000
  rev: 1
  round: 0
  run: 9747cb96dcec
  running: 1
  shape: add
  startedAt: '2027-01-05T10:28:02Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 9747cb96-dcec-8000-8000-040000000000
  tasks:
    - add
  total: 1
