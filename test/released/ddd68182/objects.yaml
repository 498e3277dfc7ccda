# As they stood at 2027-01-04T15:11:52.507Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 3caeaa06-6ff6-4b9b-a6a7-69a645db87da
  creationTimestamp: '2027-01-04T15:11:39Z'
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
  creationTimestamp: '2027-01-04T15:11:40Z'
  generation: 1
  name: apart
  namespace: released
  uid: b102cf41-6b27-4b05-b519-1b696c2c3bdb
spec:
  connection: apart
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: 4832b3377f42730dbe18bd801b1276909b4440bf
        prefix: ''
        server: 127.0.0.1:29771
      - db: 1
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: ''
        server: 127.0.0.1:29767
    queueName: apart
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 'broker: the Redis at 127.0.0.1:29771 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:51Z'
      message: the Redis at 127.0.0.1:29771 is full and refuses writes at its maxmemory of 1 B. Raise maxmemory, or store fewer results (ignore_result, a lower result_expires) and delete ended Workflows. If other applications use this Redis, redis-cli --memkeys shows the largest keys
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
    - address: 127.0.0.1:29771
      id: 4832b3377f42730dbe18bd801b1276909b4440bf
      maxClients: 10000
      refusesClients: false
      roles:
        - Broker
    - address: 127.0.0.1:29767
      id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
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
  creationTimestamp: '2027-01-04T15:11:39Z'
  generation: 1
  name: default
  namespace: released
  uid: d94981c7-28bf-4c90-8a8b-9b21e985ee11
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: ''
        server: 127.0.0.1:29767
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: ''
        server: 127.0.0.1:29767
    queueName: default
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: tasks are sent to queue default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: 'the Redis at 127.0.0.1:29767 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29767
      id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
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
  creationTimestamp: '2027-01-04T15:11:39Z'
  generation: 1
  name: nobody
  namespace: released
  uid: f2f3fbe0-169f-4268-bcc4-30233c6c2edf
spec:
  connection: arpeggio
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: ''
        server: 127.0.0.1:29767
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: ''
        server: 127.0.0.1:29767
    queueName: nobody
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: tasks are sent to queue nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: 'the Redis at 127.0.0.1:29767 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29767
      id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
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
  creationTimestamp: '2027-01-04T15:11:40Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: c77759fd-75ee-446a-92f7-3ddf773fd814
spec:
  connection: prefixed
status:
  claim:
    isRefused: false
    locations:
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: 'team-a:'
        server: 127.0.0.1:29767
      - db: 0
        id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
        prefix: 'team-a-results:'
        server: 127.0.0.1:29767
    queueName: prefixed
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: tasks are sent to queue prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: 'the Redis at 127.0.0.1:29767 has no maxmemory, so the operator cannot warn before it runs out of memory and is killed: set maxmemory'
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
    - address: 127.0.0.1:29767
      id: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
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
  creationTimestamp: '2027-01-04T15:11:40Z'
  generation: 1
  name: apart
  namespace: released
  uid: 22315c21-ca53-4e95-97d8-3f6b84b714cb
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
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:29771 is full and rejects writes: raise its maxmemory, or delete unneeded keys (server reply: OOM command not allowed when used memory > ''maxmemory''.). The memory reserve above maxmemory is used up too, so a finished task whose result is larger than its message waits in its worker until the result can be stored. Nothing is lost: raise maxmemory, delete stored results or purge a queue'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:11:40Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  creationTimestamp: '2027-01-04T15:11:39Z'
  generation: 1
  name: default
  namespace: released
  uid: 4dca7e8b-3177-4e88-b392-693b0b747d5e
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
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:11:40Z'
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
  template:
    hash: 8da1eeb9b51bae60
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:11:39Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 33d552a1-8242-4ba0-911e-b005a631ffea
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
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:11:40Z'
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
  template:
    hash: 1d874269a662ff39
    state: Unverified
  why: Fixed
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2027-01-04T15:11:40Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 3738596c-1c17-42a9-8d0e-26ad89e94bdc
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
    - lastTransitionTime: '2027-01-04T15:11:41Z'
      message: there is no work, so the pool is scaled to zero
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2027-01-04T15:11:40Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2027-01-04T15:11:40Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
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
  uid: 0d8f43b5-dbba-4407-8aa0-48f79dda0ad3
  generation: 2
  creationTimestamp: '2027-01-04T15:11:40Z'
  labels:
    app.kubernetes.io/instance: apart
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: apart
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1b47183398578d40
    arpeggio.dev/connection-digest: efb506161f5eeb5f63c864b096d6cd478a4b39ab20b78129e9a2c28a18deca68
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: apart
      uid: 22315c21-ca53-4e95-97d8-3f6b84b714cb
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
        arpeggio.dev/connection-version: 3418ca8b-b727-410b-a697-e615f3605f1d/369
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
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-5f4cff96df" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: a29be331-ad40-4526-ae6d-95f51adc38ec
  generation: 2
  creationTimestamp: '2027-01-04T15:11:40Z'
  labels:
    app.kubernetes.io/instance: default
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: default
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.8da1eeb9b51bae60
    arpeggio.dev/connection-digest: 09c1432cd991ceb542658cf305bd5290246bec03745b3864bf712338ab48ab8c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: default
      uid: 4dca7e8b-3177-4e88-b392-693b0b747d5e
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
        arpeggio.dev/connection-version: cede5e32-5e0a-4a60-a6dc-d6e3863cff67/362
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
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-64cbb974f7" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 1bef20a4-e237-47b2-88a0-327b9a0a7406
  generation: 2
  creationTimestamp: '2027-01-04T15:11:41Z'
  labels:
    app.kubernetes.io/instance: nobody
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: nobody
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.1d874269a662ff39
    arpeggio.dev/connection-digest: 09c1432cd991ceb542658cf305bd5290246bec03745b3864bf712338ab48ab8c
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: nobody
      uid: 33d552a1-8242-4ba0-911e-b005a631ffea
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
        arpeggio.dev/connection-version: cede5e32-5e0a-4a60-a6dc-d6e3863cff67/362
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
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-6fd58b44c9" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: f9677772-d327-44a3-b1db-832229a3809b
  generation: 2
  creationTimestamp: '2027-01-04T15:11:41Z'
  labels:
    app.kubernetes.io/instance: prefixed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: prefixed
  annotations:
    arpeggio.dev/applied-for: ea074d1c7d7112ca.f445dee1025d9f56.06a615409c6293de
    arpeggio.dev/connection-digest: 370072369082ff11f93a7623ef41615b5048c8aff49c54327e3ebf2b6073f04a
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: prefixed
      uid: 3738596c-1c17-42a9-8d0e-26ad89e94bdc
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
        arpeggio.dev/connection-version: 334746a0-b39e-494c-9986-a10970bc2029/372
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
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2027-01-04T15:11:41Z'
      lastTransitionTime: '2027-01-04T15:11:41Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-88c6ccc7b" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded a1bf301c-78c2-4152-a9e0-43d8228594d9 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: bounded
  namespace: released
  uid: a1bf301c-78c2-4152-a9e0-43d8228594d9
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
  checkpoint: AtGw1KoGAwAAAgC5sYaKrjQAAAMDAQAAAwMBAACd8Rqv
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/2
  resultTaskId: a1bf301c-78c2-8000-8000-000000000000
  rev: 3
  round: 0
  run: a1bf301c78c2
  running: 1
  shape: gate → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: a1bf301c-78c2-8000-8000-040000000000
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
    arpeggio.dev/ran: cancelling 2055adc0-e795-42a4-b322-94571b11b733 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: 2055adc0-e795-42a4-b322-94571b11b733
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
  checkpoint: ApHO_NgBBAAAAgG6sYaKrjQAAAQEAQAABAQBAACdePra
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: '0 of 2 tasks done; spec.cancel is true, so running tasks were asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 1.916
    steps:
      - slotSeconds:
          idle: 0
          running: 1.916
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 2055adc0-e795-8000-8000-000000000000
  rev: 4
  round: 0
  run: 2055adc0e795
  running: 1
  shape: gate → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 2055adc0-e795-8000-8000-040000000000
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
    arpeggio.dev/ran: counting-down abd6d854-0328-40f0-bc1d-e9defe8fcdbf Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: abd6d854-0328-40f0-bc1d-e9defe8fcdbf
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
  checkpoint: ArTXpYYFBAAAAgC5sYaKrjQAAAMDAQACAQADAwEAANEU318
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 1 of 2 tasks done; no task is due before 2027-01-04T15:12:14Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.078
    steps:
      - slotSeconds:
          idle: 0
          running: 2.078
        step: 1
        task: add
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  nextDueAt: '2027-01-04T15:12:14Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: abd6d854-0328-8000-8000-000000000000
  rev: 4
  round: 0
  run: abd6d8540328
  running: 0
  shape: add → add
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: abd6d854-0328-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2027-01-04T15:12:14Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: abd6d854-0328-8000-8000-080000000000
  tasks:
    - add
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed 871593c0-978c-4f5f-b63d-a1dc53f9398c Failed
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: failed
  namespace: released
  uid: 871593c0-978c-4f5f-b63d-a1dc53f9398c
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
  checkpoint: At2C-8oCBwAAAgDMsIaKrjQAAAUFAgABEgMDAAUFAQAA3qmp6A
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:45Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:45Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 2.155
    steps:
      - slotSeconds:
          idle: 0
          running: 2.031
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.115
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.009
        step: 4
        task: echo
  done: 2
  duration: 2.8s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: 871593c0-978c-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2027-01-04T15:11:45Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 871593c0-978c-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 2/3
  resultTaskId: 871593c0-978c-8000-8000-000000000000
  rev: 7
  round: 0
  run: 871593c0978c
  running: 0
  shape: add → fickle → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 871593c0-978c-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: 871593c0-978c-8000-8000-080000000000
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
    arpeggio.dev/ran: finalizing 2691e9f9-d5d9-4696-992c-4bf0c7d61449 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: 2691e9f9-d5d9-4696-992c-4bf0c7d61449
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
  checkpoint: Ased_4sNBQAAAgC6sYaKrjQAAAICAQECAAACAgEAABOzpBA
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Finalizing; see the condition Succeeded
      observedGeneration: 1
      reason: Finalizing
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.137
    steps:
      - slotSeconds:
          idle: 0
          running: 2.137
        step: 0
        task: add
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
      taskId: 2691e9f9-d5d9-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 2691e9f9-d5d9-8000-8000-000000000000
  rev: 5
  round: 0
  run: 2691e9f9d5d9
  running: 0
  shape: add
  startedAt: '2027-01-04T15:11:42Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: 2691e9f9-d5d9-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  tasks:
    - add
    - gate
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2027-01-04T15:11:50Z'
  generation: 1
  name: held-back
  namespace: released
  uid: 28fb814e-958b-40eb-9fea-3138b10f7c2e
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
  checkpoint: Atj0uuwLAQAAAgC38IaKrjQAAAQEAQAABAQBAAApsMr9
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:50Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 28fb814e-958b-8000-8000-000000000000
  rev: 1
  round: 0
  run: 28fb814e958b
  running: 1
  shape: '[add]'
  startedAt: '2027-01-04T15:11:50Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: 28fb814e-958b-8000-8000-040000000000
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
    arpeggio.dev/ran: in-chord 202ca00b-8051-4a92-b262-2078fe49d1d3 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: 202ca00b-8051-4a92-b262-2078fe49d1d3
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
  checkpoint: AtLx1pMKAwAAAgDMsIaKrjQAAAQEAQACAQAEBAEAANe6Pig
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 202ca00b-8051-8000-8000-000000000000
  rev: 3
  round: 0
  run: 202ca00b8051
  running: 1
  shape: '[gate] → echo'
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 202ca00b-8051-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 202ca00b-8051-8000-8000-080000000000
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
    arpeggio.dev/ran: in-hand 3fc154af-4365-4f38-8236-51015599410f Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: 3fc154af-4365-4f38-8236-51015599410f
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAwAAAgCZsIaKrjQAAAMDAQAAAwMBAAC4Tq5_
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 3fc154af-4365-8000-8000-000000000000
  rev: 3
  round: 0
  run: 3fc154af4365
  running: 1
  shape: gate → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 3fc154af-4365-8000-8000-040000000000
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
    arpeggio.dev/ran: in-map 10a2cbf7-3b32-4a56-b46b-fce47808dd71 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 10a2cbf7-3b32-4a56-b46b-fce47808dd71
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
  checkpoint: Ara3pIcJAwAAAgCasIaKrjQAAQEEAwEHBwEABQEABwcBAABB3Iry
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 10a2cbf7-3b32-8000-8000-000000000000
  rev: 3
  round: 0
  run: 10a2cbf73b32
  running: 2
  shape: '[gate] → echo'
  startedAt: '2027-01-04T15:11:42Z'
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
    arpeggio.dev/ran: in-map-of-chains 4905027d-b91a-4c15-84b6-3ed08ad5867c Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: 4905027d-b91a-4c15-84b6-3ed08ad5867c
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
  checkpoint: AtXhxZUOBQAAAgC7sIaKrjQAAQEGAgMMDAIAAYABAAwMAQAA6u2ZYg
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 5.086
    steps:
      - slotSeconds:
          idle: 0
          running: 5.061
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.025
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 2/5
  resultTaskId: 4905027d-b91a-8000-8000-000000000000
  rev: 5
  round: 0
  run: 4905027db91a
  running: 1
  shape: '[gate → echo] → echo'
  startedAt: '2027-01-04T15:11:42Z'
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
  creationTimestamp: '2027-01-04T15:11:50Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: 5414f684-a0ad-4658-b0ab-f1dd06260eed
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgCz8IaKrjQAAAICAQAAAgIBAABf3ApN
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 'the run''s messages could not be sent, and are retried until the broker accepts them: the broker rejected the command: OOM command not allowed when used memory > ''maxmemory''. script: b2c347d156d0c7c3b5943d5f7376bdd10d210d48, on @user_script:37.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:50Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 5414f684-a0ad-8000-8000-000000000000
  rev: 1
  round: 0
  run: 5414f684a0ad
  running: 1
  shape: add
  startedAt: '2027-01-04T15:11:50Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: 5414f684-a0ad-8000-8000-040000000000
  tasks:
    - add
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round eec27b28-a9a9-4717-bd59-f3bc3443455a Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: eec27b28-a9a9-4717-bd59-f3bc3443455a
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
  checkpoint: Apba1o4JCwEBAgC6sYaKrjQBnQIABAQDAAEJJAAEBAEAAAOJw5Q
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:45Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:45Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.329
    steps:
      - slotSeconds:
          idle: 0
          running: 2.082
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.029
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.218
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 2
  progress: 2/3
  resultTaskId: eec27b28-a9a9-8001-8000-000000000000
  retried: 1
  rev: 11
  round: 1
  run: eec27b28a9a9
  running: 1
  shape: add → fickle → gate
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: eec27b28-a9a9-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: eec27b28-a9a9-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: eec27b28-a9a9-8001-8000-0c0000000000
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
    arpeggio.dev/ran: lost 3cc2856b-d3fa-4c9f-9403-6b607efc3c9c Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: lost
  namespace: released
  uid: 3cc2856b-d3fa-4c9f-9403-6b607efc3c9c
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
  checkpoint: ApnN_fcLBQAAAgClsYaKrjQAAAQEAQACAQAEBAEAACeriRU
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 3cc2856b-d3fa-8000-8000-000000000000
  rev: 5
  round: 0
  run: 3cc2856bd3fa
  running: 1
  shape: add → gate → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 3cc2856b-d3fa-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 3cc2856b-d3fa-8000-8000-080000000000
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
    arpeggio.dev/ran: retried-by-worker ff1c1ac4-3ba8-4b4e-abd2-006e2fb3e40c Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: ff1c1ac4-3ba8-4b4e-abd2-006e2fb3e40c
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBAAAAgC6sYaKrjQAAAMDAQAAAwMBAACinI0I
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.11
    steps:
      - slotSeconds:
          idle: 0
          running: 2.11
        step: 1
        task: again
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/2
  resultTaskId: ff1c1ac4-3ba8-8000-8000-000000000000
  rev: 4
  round: 0
  run: ff1c1ac43ba8
  running: 1
  shape: again → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: ff1c1ac4-3ba8-8000-8000-040000000000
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
    arpeggio.dev/ran: retrying 9b97e3b3-d149-4091-a3ec-d3a2b0acc11e Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 9b97e3b3-d149-4091-a3ec-d3a2b0acc11e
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
  checkpoint: Au-8vJQLBAAAAgC6sYaKrjQAAAMDAQAAAwMBAADkk3pe
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and will be retried at 2027-01-04T15:12:04Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.172
    steps:
      - slotSeconds:
          idle: 0
          running: 2.172
        step: 1
        task: fickle
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  nextDueAt: '2027-01-04T15:12:04Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 9b97e3b3-d149-8000-8000-000000000000
  rev: 4
  round: 0
  run: 9b97e3b3d149
  running: 0
  shape: fickle → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2027-01-04T15:12:04Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: 9b97e3b3-d149-8000-8000-040000000004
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
    arpeggio.dev/ran: succeeded e90cdfe6-6420-4bf8-b03b-b877b4571428 Succeeded
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: e90cdfe6-6420-4bf8-b03b-b877b4571428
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
    - lastTransitionTime: '2027-01-04T15:11:45Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 2.108
    steps:
      - slotSeconds:
          idle: 0
          running: 2.067
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.026
        step: 2
        task: add
      - slotSeconds:
          idle: 0
          running: 0.015
        step: 3
        task: echo
  done: 2
  duration: 2.8s
  failed: 0
  failures: []
  finishedAt: '2027-01-04T15:11:45Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: e90cdfe6-6420-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: e90cdfe6-6420-8000-8000-000000000000
  rev: 6
  round: 0
  run: e90cdfe66420
  running: 0
  shape: add → add → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: e90cdfe6-6420-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: e90cdfe6-6420-8000-8000-080000000000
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
    arpeggio.dev/ran: suspended c740aaf9-c772-4bf5-92ea-9b13871442e3 Running
  creationTimestamp: '2027-01-04T15:11:42Z'
  generation: 2
  name: suspended
  namespace: released
  uid: c740aaf9-c772-4bf5-92ea-9b13871442e3
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgC6sYaKrjQAAAMDAQACAQADAwEAAHjf00o
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:42Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 2.388
    steps:
      - slotSeconds:
          idle: 0
          running: 2.388
        step: 1
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: arpeggio
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 2
  progress: 1/2
  resultTaskId: c740aaf9-c772-8000-8000-000000000000
  rev: 4
  round: 0
  run: c740aaf9c772
  running: 0
  shape: gate → echo
  startedAt: '2027-01-04T15:11:42Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: c740aaf9-c772-8000-8000-040000000000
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
  creationTimestamp: '2027-01-04T15:11:50Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 6549cc0b-6a25-4274-b9d1-88f42fb731a0
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgCh8IaKrjQAAAMDAQAAAwMBAABkW3nl
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:50Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 6549cc0b-6a25-8000-8000-000000000000
  rev: 1
  round: 0
  run: 6549cc0b6a25
  running: 1
  shape: add → echo
  startedAt: '2027-01-04T15:11:50Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 6549cc0b-6a25-8000-8000-040000000000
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
  creationTimestamp: '2027-01-04T15:11:50Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 28cf19c6-be30-49b1-8abb-9291086130ff
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgC38IaKrjQAAAICAQAAAgIBAACbwn1P
  conditions:
    - lastTransitionTime: '2027-01-04T15:11:50Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2027-01-04T15:11:50Z'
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
    runId: d6d63f48a0c7111b5540f4cf1f687d7aa0364368
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 28cf19c6-be30-8000-8000-000000000000
  rev: 1
  round: 0
  run: 28cf19c6be30
  running: 1
  shape: add
  startedAt: '2027-01-04T15:11:50Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 28cf19c6-be30-8000-8000-040000000000
  tasks:
    - add
  total: 1
