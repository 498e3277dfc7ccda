# As they stood at 2026-12-26T10:17:29.993Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: 953b5236-d9dd-4b42-bb42-77b77e8eb3ee
  creationTimestamp: '2026-12-26T10:16:51Z'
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
  creationTimestamp: '2026-12-26T10:16:55Z'
  generation: 1
  name: apart
  namespace: released
  uid: 7c5576c4-5dea-4941-8ef4-6792d15b3763
spec:
  connection: apart
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 'broker: the Redis at 127.0.0.1:21954 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: WritesRefused
      status: 'False'
      type: Ready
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
  creationTimestamp: '2026-12-26T10:16:51Z'
  generation: 1
  name: default
  namespace: released
  uid: 207fb41e-d791-4728-b38b-3f9a8dcb644d
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:16:58Z'
      message: tasks go to default of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
  dead: 0
  held: 0
  inFlight: 11
  observedGeneration: 1
  queueName: default
  rateIn: 64/m
  rateOut: 64/m
  scheduled: 2
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-26T10:16:51Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 83cbec87-e889-40f6-a6a0-9b1bed98b598
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:16:58Z'
      message: tasks go to nobody of connection arpeggio
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-26T10:16:55Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: b8c08d57-f616-441f-b784-a67a7fa32441
spec:
  connection: prefixed
status:
  conditions:
    - lastTransitionTime: '2026-12-26T10:16:58Z'
      message: tasks go to prefixed of connection prefixed
      observedGeneration: 1
      reason: Ready
      status: 'True'
      type: Ready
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
  creationTimestamp: '2026-12-26T10:16:55Z'
  generation: 1
  name: apart
  namespace: released
  uid: 04bf3d88-7ad9-4817-95d3-e187caf34386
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
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:21954 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:16:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=apart
  slots:
    busy: 0
    free: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  creationTimestamp: '2026-12-26T10:16:51Z'
  generation: 1
  name: default
  namespace: released
  uid: 38182d81-1228-40af-9279-0d7720929bb5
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
    - lastTransitionTime: '2026-12-26T10:16:59Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:16:56Z'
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
  creationTimestamp: '2026-12-26T10:16:51Z'
  generation: 1
  name: nobody
  namespace: released
  uid: c153e6de-205e-4503-b7e0-14a8301cb2e2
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
    - lastTransitionTime: '2026-12-26T10:16:59Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:16:56Z'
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
  creationTimestamp: '2026-12-26T10:16:55Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: b0f08027-20d0-4fda-80bf-8aabefa34e52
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
    - lastTransitionTime: '2026-12-26T10:16:59Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-26T10:16:56Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-26T10:16:56Z'
    inputs:
      currentReplicas: 0
    reason: Fixed
    replicas: 0
  observedGeneration: 1
  readyReplicas: 0
  replicas: 0
  selector: app.kubernetes.io/managed-by=arpeggio,arpeggio.dev/pool=prefixed
  slots:
    busy: 0
    free: 0
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: apart
  namespace: released
  uid: 5920682f-0e8c-4de5-a19a-9afda51ddff0
  generation: 2
  creationTimestamp: '2026-12-26T10:16:57Z'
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
      uid: 04bf3d88-7ad9-4817-95d3-e187caf34386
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
        arpeggio.dev/connection-version: ac7552b9-c0bb-4872-b883-f0b77129a6e0/359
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:58Z'
      lastTransitionTime: '2026-12-26T10:16:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:59Z'
      lastTransitionTime: '2026-12-26T10:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-8658955d56" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 1f828e2e-83e7-42c9-8fc8-5ae8cff297e6
  generation: 2
  creationTimestamp: '2026-12-26T10:16:57Z'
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
      uid: 38182d81-1228-40af-9279-0d7720929bb5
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
        arpeggio.dev/connection-version: baa63f90-f04f-4b01-b973-31986afb2f8c/352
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:58Z'
      lastTransitionTime: '2026-12-26T10:16:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:17:00Z'
      lastTransitionTime: '2026-12-26T10:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-cfc857777" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: 73a77eed-ff89-43c6-be32-f85b4d6a8e36
  generation: 2
  creationTimestamp: '2026-12-26T10:16:57Z'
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
      uid: c153e6de-205e-4503-b7e0-14a8301cb2e2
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
        arpeggio.dev/connection-version: baa63f90-f04f-4b01-b973-31986afb2f8c/352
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:58Z'
      lastTransitionTime: '2026-12-26T10:16:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:59Z'
      lastTransitionTime: '2026-12-26T10:16:57Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-7cf945b875" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: f7429cc3-8e33-4880-a281-c30cc942238c
  generation: 2
  creationTimestamp: '2026-12-26T10:16:57Z'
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
      uid: b0f08027-20d0-4fda-80bf-8aabefa34e52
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
        arpeggio.dev/connection-version: 4f9513c5-da4a-4128-a897-c5c7e8545ab9/362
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
  revisionHistoryLimit: 3
  progressDeadlineSeconds: 600
status:
  observedGeneration: 2
  terminatingReplicas: 0
  conditions:
    - type: Available
      status: 'True'
      lastUpdateTime: '2026-12-26T10:16:58Z'
      lastTransitionTime: '2026-12-26T10:16:58Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-26T10:17:00Z'
      lastTransitionTime: '2026-12-26T10:16:58Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-674b964468" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: bounded
  namespace: released
  uid: 73306af6-f052-4fd2-90e3-b1bb7c510507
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
  checkpoint: AtGw1KoGAgAAAgCRvuqOqzQAAAMDAQAAAwMBAACIdyAD
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 73306af6-f052-8000-8000-000000000000
  rev: 2
  round: 0
  run: 73306af6f052
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 73306af6-f052-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: eb37fcb1-67dc-428c-9fb4-785b46ee3171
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
  checkpoint: ApHO_NgBAwAAAgHkveqOqzQAAAQEAQAABAQBAAAqJPbS
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: '0 of 2 tasks done; spec.cancel is true, and what runs was asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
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
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 2
  progress: 0/2
  resultTaskId: eb37fcb1-67dc-8000-8000-000000000000
  rev: 3
  round: 0
  run: eb37fcb167dc
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: eb37fcb1-67dc-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:03Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: db8b5a21-4611-4eb6-890d-63702bd1a72d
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
  checkpoint: ArTXpYYFAwAAAgC4u-qOqzQAAAMDAQACAQADAwEAADyajKQ
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 1 of 2 tasks done; nothing is due before 2026-12-26T10:17:48Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  nextDueAt: '2026-12-26T10:17:48Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: db8b5a21-4611-8000-8000-000000000000
  rev: 3
  round: 0
  run: db8b5a214611
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: db8b5a21-4611-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2026-12-26T10:17:48Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: db8b5a21-4611-8000-8000-080000000000
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: failed
  namespace: released
  uid: ded69fb6-a036-4d82-831b-051b108c1c23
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
  checkpoint: At2C-8oCBQAAAgDyu-qOqzQAAAUFAgABEgMDAAUFAQAAOF5Tsw
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:19Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
  done: 2
  duration: 14.9s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: ded69fb6-a036-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2026-12-26T10:17:19Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: ded69fb6-a036-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 2/3
  resultTaskId: ded69fb6-a036-8000-8000-000000000000
  rev: 5
  round: 0
  run: ded69fb6a036
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: ded69fb6-a036-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: ded69fb6-a036-8000-8000-080000000000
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
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: d688964d-b452-4d66-a1b7-69bd5ce78039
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
  checkpoint: Ased_4sNBAAAAgDEvOqOqzQAAAICAQECAAACAgEAAKYjLD4
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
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
      taskId: d688964d-b452-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 1/1
  resultTaskId: d688964d-b452-8000-8000-000000000000
  rev: 4
  round: 0
  run: d688964db452
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: d688964d-b452-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:27Z'
  generation: 1
  name: held-back
  namespace: released
  uid: a315231d-2b27-41a8-b977-408bff578b39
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
  checkpoint: Atj0uuwLAQAAAgCn7uuOqzQAAAQEAQAABAQBAAAajNLi
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 2
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/3
  resultTaskId: a315231d-2b27-8000-8000-000000000000
  rev: 1
  round: 0
  run: a315231d2b27
  running: 1
  startedAt: '2026-12-26T10:17:27Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: a315231d-2b27-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: 503e0678-1348-4bd7-aafc-3620985cc264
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
  checkpoint: AtLx1pMKAgAAAgDyveqOqzQAAAQEAQACAQAEBAEAALpS6UM
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 1/3
  resultTaskId: 503e0678-1348-8000-8000-000000000000
  rev: 2
  round: 0
  run: 503e06781348
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 503e0678-1348-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 503e0678-1348-8000-8000-080000000000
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
  creationTimestamp: '2026-12-26T10:17:03Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: 9b294483-38f0-48cc-99e6-4210f9f5de48
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAgAAAgDft-qOqzQAAAMDAQAAAwMBAACLfFAE
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 9b294483-38f0-8000-8000-000000000000
  rev: 2
  round: 0
  run: 9b29448338f0
  running: 1
  startedAt: '2026-12-26T10:17:03Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 9b294483-38f0-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:03Z'
  generation: 1
  name: in-map
  namespace: released
  uid: b59dbac1-5881-4e82-b1e6-57f16ace6012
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
  checkpoint: Ara3pIcJAwAAAgCAuOqOqzQAAQEEAwEHBwEABQEABwcBAAC0OobX
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 1/4
  resultTaskId: b59dbac1-5881-8000-8000-000000000000
  rev: 3
  round: 0
  run: b59dbac15881
  running: 2
  startedAt: '2026-12-26T10:17:03Z'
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
  creationTimestamp: '2026-12-26T10:17:03Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: 19af1c55-bbd9-4551-af44-633f4224b010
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
  checkpoint: AtXhxZUOBAAAAgC5u-qOqzQAAQEGAgMMDAIAAYABAAwMAQAAwAKFYQ
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 2/5
  resultTaskId: 19af1c55-bbd9-8000-8000-000000000000
  rev: 4
  round: 0
  run: 19af1c55bbd9
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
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
  creationTimestamp: '2026-12-26T10:17:27Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: 7477bca3-a0a8-4611-b0f7-d89479ce8bbd
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgCr7uuOqzQAAAICAQAAAgIBAADDt9xs
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 'the run''s messages wait until their broker takes them: the broker did not answer: OOM command not allowed when used memory > ''maxmemory''. script: 5b35d485ec5613e3f00e2067e47c5ee1cd30bbaa, on @user_script:13.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: apart
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 7477bca3-a0a8-8000-8000-000000000000
  rev: 1
  round: 0
  run: 7477bca3a0a8
  running: 1
  startedAt: '2026-12-26T10:17:27Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: 7477bca3-a0a8-8000-8000-040000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: 3e921b7c-8b6c-4992-a70d-55613159203c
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
  checkpoint: Apba1o4JCQEBAgDkveqOqzQB-QsABAQDAAEJJAAEBAEAACrlito
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:19Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 2
  progress: 2/3
  resultTaskId: 3e921b7c-8b6c-8001-8000-000000000000
  retried: 1
  rev: 9
  round: 1
  run: 3e921b7c8b6c
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 3e921b7c-8b6c-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: 3e921b7c-8b6c-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 3e921b7c-8b6c-8001-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: lost
  namespace: released
  uid: e36af787-814f-41f3-af2b-93e9264e01fb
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
  checkpoint: ApnN_fcLBAAAAgCJvOqOqzQAAAQEAQACAQAEBAEAAMEO5z4
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 1/3
  resultTaskId: e36af787-814f-8000-8000-000000000000
  rev: 4
  round: 0
  run: e36af787814f
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: e36af787-814f-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: e36af787-814f-8000-8000-080000000000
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
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: 5011099a-d2e7-4104-85e7-ae94235e8726
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DAwAAAgC7veqOqzQAAAMDAQAAAwMBAAB7Hfdt
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 5011099a-d2e7-8000-8000-000000000000
  rev: 3
  round: 0
  run: 5011099ad2e7
  running: 1
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: 5011099a-d2e7-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 6fe37626-3dca-437e-9a92-9a1b50fed400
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
  checkpoint: Au-8vJQLAwAAAgCtvOqOqzQAAAMDAQAAAwMBAAAKWrov
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and is tried again at 2026-12-26T10:17:38Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  nextDueAt: '2026-12-26T10:17:38Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 6fe37626-3dca-8000-8000-000000000000
  rev: 3
  round: 0
  run: 6fe376263dca
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2026-12-26T10:17:38Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: 6fe37626-3dca-8000-8000-040000000004
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: 8c5d7cd5-e8da-44c2-93d8-8081c6915b7e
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
    - lastTransitionTime: '2026-12-26T10:17:19Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  done: 2
  duration: 15s
  failed: 0
  failures: []
  finishedAt: '2026-12-26T10:17:19Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 8c5d7cd5-e8da-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: 8c5d7cd5-e8da-8000-8000-000000000000
  rev: 5
  round: 0
  run: 8c5d7cd5e8da
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 8c5d7cd5-e8da-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: 8c5d7cd5-e8da-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:04Z'
  generation: 2
  name: suspended
  namespace: released
  uid: bc7d0baf-708d-4b7f-baa5-983ce4dcca63
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKAwAAAgDeu-qOqzQAAAMDAQACAQADAwEAACggAA0
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:04Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 2
  progress: 1/2
  resultTaskId: bc7d0baf-708d-8000-8000-000000000000
  rev: 3
  round: 0
  run: bc7d0baf708d
  running: 0
  startedAt: '2026-12-26T10:17:04Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: bc7d0baf-708d-8000-8000-040000000000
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
  creationTimestamp: '2026-12-26T10:17:27Z'
  generation: 1
  name: waiting
  namespace: released
  uid: f7baaa69-bbd1-4d97-9b4f-ff0867ee3953
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgCx7uuOqzQAAAMDAQAAAwMBAACkh4M2
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/2
  resultTaskId: f7baaa69-bbd1-8000-8000-000000000000
  rev: 1
  round: 0
  run: f7baaa69bbd1
  running: 1
  startedAt: '2026-12-26T10:17:27Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: f7baaa69-bbd1-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-26T10:17:27Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 6777dd90-6943-4e81-ae62-a29a263b82d6
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgCt7uuOqzQAAAICAQAAAgIBAADSBNVn
  conditions:
    - lastTransitionTime: '2026-12-26T10:17:27Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
  done: 0
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: prefixed
    runId: 5de80166ac9d5f39c33f79116cd432f17bcea3c5
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 6777dd90-6943-8000-8000-000000000000
  rev: 1
  round: 0
  run: 6777dd906943
  running: 1
  startedAt: '2026-12-26T10:17:27Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 6777dd90-6943-8000-8000-040000000000
  total: 1
