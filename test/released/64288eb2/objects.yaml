# As they stood at 2026-12-30T02:25:56.836Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: f5c89c4e-24c4-4bdd-a0bc-61bb9fdbb08f
  creationTimestamp: '2026-12-30T02:24:26Z'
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
  creationTimestamp: '2026-12-30T02:24:45Z'
  generation: 1
  name: apart
  namespace: released
  uid: 01ce7786-c7f7-4fb6-8b6b-99775234877e
spec:
  connection: apart
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 'broker: the Redis at 127.0.0.1:19088 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
  connection: apart
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: apart
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:26Z'
  generation: 1
  name: default
  namespace: released
  uid: 430e4e7d-2bdd-4744-b1ad-9051a2c82bde
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:54Z'
      message: tasks go to default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: arpeggio
  dead: 0
  held: 0
  inFlight: 10
  observedGeneration: 1
  queueName: default
  rateIn: 34/m
  rateOut: 34/m
  scheduled: 3
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:26Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 64d0767f-8d16-4da0-8733-19523d847a94
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:54Z'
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
  queueName: nobody
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 0
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-30T02:24:45Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 6cef854b-d6dc-4830-adbc-5951e079d139
spec:
  connection: prefixed
status:
  conditions:
    - lastTransitionTime: '2026-12-30T02:24:55Z'
      message: tasks go to prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  connection: prefixed
  dead: 0
  held: 0
  inFlight: 0
  observedGeneration: 1
  queueName: prefixed
  rateIn: 0/m
  rateOut: 0/m
  scheduled: 0
  waiting: 1
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:45Z'
  generation: 1
  name: apart
  namespace: released
  uid: f78fe5c9-3014-4646-ad3d-708ed8c30982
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
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:19088 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:49Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:49Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:49Z'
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
  why: ConnectionNotReady
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-30T02:24:26Z'
  generation: 1
  name: default
  namespace: released
  uid: 58069926-d12d-44ce-9248-19b3497f12be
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
    - lastTransitionTime: '2026-12-30T02:24:56Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:50Z'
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
  creationTimestamp: '2026-12-30T02:24:26Z'
  generation: 1
  name: nobody
  namespace: released
  uid: f2ec2e3f-5c88-4126-bf67-a6755e9ad518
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
    - lastTransitionTime: '2026-12-30T02:24:57Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:50Z'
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
  creationTimestamp: '2026-12-30T02:24:45Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 030c91ec-40dc-48de-a7ff-3e4b76238474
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
    - lastTransitionTime: '2026-12-30T02:24:56Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-30T02:24:50Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-30T02:24:50Z'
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
  why: Fixed
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: apart
  namespace: released
  uid: 34c95a24-d16b-48c4-92e1-7b0ebcb6fdc6
  generation: 2
  creationTimestamp: '2026-12-30T02:24:52Z'
  labels:
    app.kubernetes.io/instance: apart
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: apart
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: apart
      uid: f78fe5c9-3014-4646-ad3d-708ed8c30982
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
        arpeggio.dev/connection-version: 7ad34999-d0cd-45e9-917e-4f13c5490a78/414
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
      lastUpdateTime: '2026-12-30T02:24:53Z'
      lastTransitionTime: '2026-12-30T02:24:53Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:25:00Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-7f8876484f" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: fa3fb715-249f-46fa-8853-6bf95915dc8f
  generation: 2
  creationTimestamp: '2026-12-30T02:24:52Z'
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
      uid: 58069926-d12d-44ce-9248-19b3497f12be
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
        arpeggio.dev/connection-version: 277342b2-43cd-4351-b9a4-8b7ac8b9d34e/395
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
      lastUpdateTime: '2026-12-30T02:24:54Z'
      lastTransitionTime: '2026-12-30T02:24:54Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:58Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-577dc779cd" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 93de340a-07b0-4146-a810-937294739c38
  generation: 2
  creationTimestamp: '2026-12-30T02:24:52Z'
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
      uid: f2ec2e3f-5c88-4126-bf67-a6755e9ad518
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
        arpeggio.dev/connection-version: 277342b2-43cd-4351-b9a4-8b7ac8b9d34e/395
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
      lastUpdateTime: '2026-12-30T02:24:54Z'
      lastTransitionTime: '2026-12-30T02:24:54Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:25:00Z'
      lastTransitionTime: '2026-12-30T02:24:53Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-88ff884b8" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: ca8f60f4-fab6-416d-848e-3850ea89c07a
  generation: 2
  creationTimestamp: '2026-12-30T02:24:52Z'
  labels:
    app.kubernetes.io/instance: prefixed
    app.kubernetes.io/managed-by: arpeggio
    app.kubernetes.io/name: arpeggio-worker
    arpeggio.dev/pool: prefixed
  annotations:
    deployment.kubernetes.io/revision: '2'
  ownerReferences:
    - apiVersion: arpeggio.dev/v1alpha1
      kind: WorkerPool
      name: prefixed
      uid: 030c91ec-40dc-48de-a7ff-3e4b76238474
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
        arpeggio.dev/connection-version: 6d8e97b1-0457-45b1-b8c7-03e058d77ebc/417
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
      lastUpdateTime: '2026-12-30T02:24:53Z'
      lastTransitionTime: '2026-12-30T02:24:53Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-30T02:24:58Z'
      lastTransitionTime: '2026-12-30T02:24:52Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-5756576cc8" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded 7adf729d-ea94-4e37-a7e8-e40e938a96f3 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: bounded
  namespace: released
  uid: 7adf729d-ea94-4e37-a7e8-e40e938a96f3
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
  checkpoint: AtGw1KoGAgAAAgDQ7o-mrDQAAAMDAQAAAwMBAABqI2uJ
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 0 of 2 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 21.454
    steps:
      - slotSeconds:
          idle: 0
          running: 21.454
        step: 1
        task: gate
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 7adf729d-ea94-8000-8000-000000000000
  rev: 2
  round: 0
  run: 7adf729dea94
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 7adf729d-ea94-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: cancelling b63a46e0-56d5-47fd-afa5-d42607f949bb Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: b63a46e0-56d5-47fd-afa5-d42607f949bb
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
  checkpoint: ApHO_NgBAwAAAgHQ7o-mrDQAAAQEAQAABAQBAADmQNd-
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: '0 of 2 tasks done; spec.cancel is true, and what runs was asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 23.023
    steps:
      - slotSeconds:
          idle: 0
          running: 23.023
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 2
  progress: 0/2
  resultTaskId: b63a46e0-56d5-8000-8000-000000000000
  rev: 3
  round: 0
  run: b63a46e056d5
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b63a46e0-56d5-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: counting-down b6133436-d820-4dc1-852e-9418a13d6286 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: b6133436-d820-4dc1-852e-9418a13d6286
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
  checkpoint: ArTXpYYFBAAAAgDu6I-mrDQAAAMDAQACAQADAwEAAAgL7Pc
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:06Z'
      message: 1 of 2 tasks done; nothing is due before 2026-12-30T02:25:58Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:06Z'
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  nextDueAt: '2026-12-30T02:25:58Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: b6133436-d820-8000-8000-000000000000
  rev: 4
  round: 0
  run: b6133436d820
  running: 0
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: b6133436-d820-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2026-12-30T02:25:58Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: b6133436-d820-8000-8000-080000000000
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed 5e5fb321-e46f-46b4-84c1-ce1db94ed6d7 Failed
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: failed
  namespace: released
  uid: 5e5fb321-e46f-46b4-84c1-ce1db94ed6d7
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
  checkpoint: At2C-8oCBAAAAgDP7o-mrDQAAAUFAgABEgMDAAUFAQAA6Emd5w
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:36Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:36Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 1.881
    steps:
      - slotSeconds:
          idle: 0
          running: 0.839
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.812
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.23
        step: 4
        task: echo
  done: 2
  duration: 29.3s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: 5e5fb321-e46f-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2026-12-30T02:25:36Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 5e5fb321-e46f-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 2/3
  resultTaskId: 5e5fb321-e46f-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5e5fb321e46f
  running: 0
  startedAt: '2026-12-30T02:25:06Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 5e5fb321-e46f-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: 5e5fb321-e46f-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      state: Skipped
      task: echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: finalizing c86883b8-65e5-4314-a5f2-b192b5c94ee6 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: c86883b8-65e5-4314-a5f2-b192b5c94ee6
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
  checkpoint: Ased_4sNBgAAAgDP7o-mrDQAAAICAQECAAACAgEAAEe19Xs
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: Finalizing; see the condition Succeeded
      observedGeneration: 1
      reason: Finalizing
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 31.649
    steps:
      - slotSeconds:
          idle: 0
          running: 18.74
        step: 0
        task: add
      - slotSeconds:
          idle: 0
          running: 12.909
        step: 1
        task: gate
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
      taskId: c86883b8-65e5-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 1/1
  resultTaskId: c86883b8-65e5-8000-8000-000000000000
  rev: 6
  round: 0
  run: c86883b865e5
  running: 0
  startedAt: '2026-12-30T02:25:06Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: c86883b8-65e5-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-30T02:25:50Z'
  generation: 1
  name: held-back
  namespace: released
  uid: 7dc0d4f5-99b1-46c7-8dde-a894c8636fdd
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
  checkpoint: Atj0uuwLAQAAAgDhyJKmrDQAAAQEAQAABAQBAAAPSBFt
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:51Z'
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 7dc0d4f5-99b1-8000-8000-000000000000
  rev: 1
  round: 0
  run: 7dc0d4f599b1
  running: 1
  startedAt: '2026-12-30T02:25:51Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: 7dc0d4f5-99b1-8000-8000-040000000000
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
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-chord 2ab99b67-7cd7-4618-9d0b-2a3e450fd98b Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: 2ab99b67-7cd7-4618-9d0b-2a3e450fd98b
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
  checkpoint: AtLx1pMKBAAAAgC87o-mrDQAAAQEAQACAQAEBAEAAJHSk8U
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 1 of 3 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 43.562
    steps:
      - slotSeconds:
          idle: 0
          running: 15.122
        step: 1
        task: gate
      - slotSeconds:
          idle: 0
          running: 28.44
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 2ab99b67-7cd7-8000-8000-000000000000
  rev: 4
  round: 0
  run: 2ab99b677cd7
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 2ab99b67-7cd7-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 2ab99b67-7cd7-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chord.body
      state: Waiting
      task: echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-hand e7ddaa7f-83a9-4053-b049-acfe6165c13f Running
  creationTimestamp: '2026-12-30T02:25:04Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: e7ddaa7f-83a9-4053-b049-acfe6165c13f
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAgAAAgDW5I-mrDQAAAMDAQAAAwMBAAB7vLCu
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:06Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:06Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 28.82
    steps:
      - slotSeconds:
          idle: 0
          running: 28.82
        step: 1
        task: gate
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/2
  resultTaskId: e7ddaa7f-83a9-8000-8000-000000000000
  rev: 2
  round: 0
  run: e7ddaa7f83a9
  running: 1
  startedAt: '2026-12-30T02:25:05Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: e7ddaa7f-83a9-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-map 94acdfbf-821a-409f-816a-890b8afbca02 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 94acdfbf-821a-409f-816a-890b8afbca02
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
  checkpoint: Ara3pIcJBAAAAgDP7o-mrDQAAQEEAwEHBwEABQEABwcBAACTZtnw
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 1 of 4 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 74.08
    steps:
      - slotSeconds:
          idle: 0
          running: 74.08
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 94acdfbf-821a-8000-8000-000000000000
  rev: 4
  round: 0
  run: 94acdfbf821a
  running: 2
  startedAt: '2026-12-30T02:25:06Z'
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
  total: 4
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-map-of-chains d8152595-bda6-4147-b601-7547ba2554f9 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: d8152595-bda6-4147-b601-7547ba2554f9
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
  checkpoint: AtXhxZUOBAAAAgDO7o-mrDQAAQEGAgMMDAIAAYABAAwMAQAAu_DywA
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 2 of 5 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 50.409
    steps:
      - slotSeconds:
          idle: 0
          running: 50.068
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.341
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 2/5
  resultTaskId: d8152595-bda6-8000-8000-000000000000
  rev: 4
  round: 0
  run: d8152595bda6
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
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
  total: 5
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-30T02:25:50Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: b6605e83-9396-487b-91c8-62cf861ddda9
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgDWyJKmrDQAAAICAQAAAgIBAACC1bbr
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 'the run''s messages wait until their broker takes them: the broker did not answer: OOM command not allowed when used memory > ''maxmemory''. script: f1e6b2e9033761e7c531c51091a32efe56190995, on @user_script:13.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:51Z'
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/1
  resultTaskId: b6605e83-9396-8000-8000-000000000000
  rev: 1
  round: 0
  run: b6605e839396
  running: 1
  startedAt: '2026-12-30T02:25:51Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: b6605e83-9396-8000-8000-040000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round aed5be4d-4b2b-42e2-85f6-bdda488b733d Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: aed5be4d-4b2b-42e2-85f6-bdda488b733d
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
  checkpoint: Apba1o4JCgEBAgDP7o-mrDQB8xsABAQDAAEJJAAEBAEAAH5wIVc
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:42Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:42Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 18.801
    steps:
      - slotSeconds:
          idle: 0
          running: 18.502
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.26
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.039
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 2
  progress: 2/3
  resultTaskId: aed5be4d-4b2b-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: aed5be4d4b2b
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: aed5be4d-4b2b-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: aed5be4d-4b2b-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: aed5be4d-4b2b-8001-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: lost cd98f980-b8f0-4318-8e46-1695a11ab3fb Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: lost
  namespace: released
  uid: cd98f980-b8f0-4318-8e46-1695a11ab3fb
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
  checkpoint: ApnN_fcLBgAAAgDP7o-mrDQAAAQEAQACAQAEBAEAAKOdKAU
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 1 of 3 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 27.411
    steps:
      - slotSeconds:
          idle: 0
          running: 18.659
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 8.752
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 1/3
  resultTaskId: cd98f980-b8f0-8000-8000-000000000000
  rev: 6
  round: 0
  run: cd98f980b8f0
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: cd98f980-b8f0-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: cd98f980-b8f0-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      state: Waiting
      task: echo
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retried-by-worker b593933d-ce33-449f-a991-2430aeabe5f7 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: b593933d-ce33-449f-a991-2430aeabe5f7
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBQAAAgC87o-mrDQAAAMDAQAAAwMBAAB-luNS
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 0 of 2 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 18.306
    steps:
      - slotSeconds:
          idle: 0
          running: 18.306
        step: 1
        task: again
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/2
  resultTaskId: b593933d-ce33-8000-8000-000000000000
  rev: 5
  round: 0
  run: b593933dce33
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: b593933d-ce33-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: retrying 8246c09f-f729-40e7-abc3-7cbfd5607da5 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 8246c09f-f729-40e7-abc3-7cbfd5607da5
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
  checkpoint: Au-8vJQLBAAAAgCS6o-mrDQAAAMDAQAAAwMBAAAl0gsZ
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 0 of 2 tasks done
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
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 18.041
    steps:
      - slotSeconds:
          idle: 0
          running: 18.041
        step: 1
        task: fickle
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 8246c09f-f729-8000-8000-000000000000
  rev: 4
  round: 0
  run: 8246c09ff729
  running: 1
  startedAt: '2026-12-30T02:25:06Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: fickle
      taskId: 8246c09f-f729-8000-8000-040000000004
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: succeeded 6ba837bc-de1a-4d95-9c87-345d37373f65 Succeeded
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: 6ba837bc-de1a-4d95-9c87-345d37373f65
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
    - lastTransitionTime: '2026-12-30T02:25:37Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 19.676
    steps:
      - slotSeconds:
          idle: 0
          running: 19.385
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.176
        step: 2
        task: add
      - slotSeconds:
          idle: 0
          running: 0.115
        step: 3
        task: echo
  done: 2
  duration: 30.3s
  failed: 0
  failures: []
  finishedAt: '2026-12-30T02:25:37Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 6ba837bc-de1a-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: 6ba837bc-de1a-8000-8000-000000000000
  rev: 6
  round: 0
  run: 6ba837bcde1a
  running: 0
  startedAt: '2026-12-30T02:25:06Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 6ba837bc-de1a-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: 6ba837bc-de1a-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: suspended 8999f6a4-7361-4909-8f14-80a976273238 Running
  creationTimestamp: '2026-12-30T02:25:05Z'
  generation: 2
  name: suspended
  namespace: released
  uid: 8999f6a4-7361-4909-8f14-80a976273238
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgDP7o-mrDQAAAMDAQACAQADAwEAAFaMofw
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:07Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 18.888
    steps:
      - slotSeconds:
          idle: 0
          running: 18.888
        step: 1
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: arpeggio
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 8999f6a4-7361-8000-8000-000000000000
  rev: 4
  round: 0
  run: 8999f6a47361
  running: 0
  startedAt: '2026-12-30T02:25:06Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 8999f6a4-7361-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      queue: default
      state: Held
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-30T02:25:50Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 1b70ec9f-fb1f-4727-beb9-d9bc814a9c4b
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgCrx5KmrDQAAAMDAQAAAwMBAADW-zHB
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:51Z'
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 1b70ec9f-fb1f-8000-8000-000000000000
  rev: 1
  round: 0
  run: 1b70ec9ffb1f
  running: 1
  startedAt: '2026-12-30T02:25:51Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 1b70ec9f-fb1f-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-30T02:25:50Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 268ec015-fa02-4c20-9afd-9c839106bb60
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgD3yJKmrDQAAAICAQAAAgIBAAD-sRqu
  conditions:
    - lastTransitionTime: '2026-12-30T02:25:51Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-30T02:25:51Z'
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
    runId: 6ef977cc574a7fd5cdc74154a73a2813788dba8f
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 268ec015-fa02-8000-8000-000000000000
  rev: 1
  round: 0
  run: 268ec015fa02
  running: 1
  startedAt: '2026-12-30T02:25:51Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 268ec015-fa02-8000-8000-040000000000
  total: 1
