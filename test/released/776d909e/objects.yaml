# As they stood at 2026-12-29T01:19:46.678Z
---
kind: Namespace
apiVersion: v1
metadata:
  name: released
  uid: c127d6a8-f1ba-42be-a458-3420fd084467
  creationTimestamp: '2026-12-29T01:19:07Z'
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
  creationTimestamp: '2026-12-29T01:19:12Z'
  generation: 1
  name: apart
  namespace: released
  uid: 47ba2a8e-64c3-4680-8ee4-51b662f60528
spec:
  connection: apart
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:44Z'
      message: 'broker: the Redis at 127.0.0.1:27572 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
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
  creationTimestamp: '2026-12-29T01:19:07Z'
  generation: 1
  name: default
  namespace: released
  uid: ad8c5bc8-da50-4ece-a186-d44418a8d38a
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:15Z'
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
  rateIn: 66/m
  rateOut: 66/m
  scheduled: 3
  waiting: 2
  workers: 0
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  creationTimestamp: '2026-12-29T01:19:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: b6b2f426-d05f-4ae5-8ccf-5e071876d72d
spec:
  connection: arpeggio
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:15Z'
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
  creationTimestamp: '2026-12-29T01:19:12Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: 410ac0ae-8d64-4f63-92c1-dc925e04c0c7
spec:
  connection: prefixed
status:
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:16Z'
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
  creationTimestamp: '2026-12-29T01:19:12Z'
  generation: 1
  name: apart
  namespace: released
  uid: 3e8ba09c-56d4-47f0-82df-a5a46cf00039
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
    - lastTransitionTime: '2026-12-29T01:19:44Z'
      message: 'connection apart: broker: the Redis at 127.0.0.1:27572 is full and takes no writes: raise its maxmemory, or delete what nobody needs there (it says: OOM command not allowed when used memory > ''maxmemory''.)'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: 'False'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:19:13Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:19:13Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:19:13Z'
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
  creationTimestamp: '2026-12-29T01:19:07Z'
  generation: 1
  name: default
  namespace: released
  uid: 2d7f8ac2-980e-4b17-9549-3c40982bb474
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
    - lastTransitionTime: '2026-12-29T01:19:15Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:19:14Z'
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
  creationTimestamp: '2026-12-29T01:19:07Z'
  generation: 1
  name: nobody
  namespace: released
  uid: 2a58126e-c68d-481b-9a4e-027636cce1ff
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
    - lastTransitionTime: '2026-12-29T01:19:15Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:19:14Z'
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
  creationTimestamp: '2026-12-29T01:19:12Z'
  generation: 1
  name: prefixed
  namespace: released
  uid: e8fdb769-e553-4df5-9f25-cd5f9bab2068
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
    - lastTransitionTime: '2026-12-29T01:19:16Z'
      message: there is no work, and no pod is wanted
      observedGeneration: 1
      reason: ScaledToZero
      status: 'True'
      type: Ready
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: the number of pods is fixed at 0
      observedGeneration: 1
      reason: NotAutoscaled
      status: 'False'
      type: ScalingLimited
    - lastTransitionTime: '2026-12-29T01:19:14Z'
      message: there are no pods
      observedGeneration: 1
      reason: NoPods
      status: 'True'
      type: PodsSchedulable
  lastDecision:
    at: '2026-12-29T01:19:14Z'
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
  uid: 9eaae98a-07e6-49c5-aab7-3d9f5dbcdec9
  generation: 2
  creationTimestamp: '2026-12-29T01:19:14Z'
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
      uid: 3e8ba09c-56d4-47f0-82df-a5a46cf00039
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
        arpeggio.dev/connection-version: 1e16ed37-8759-4514-aa22-43d710baecaf/374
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
      lastUpdateTime: '2026-12-29T01:19:14Z'
      lastTransitionTime: '2026-12-29T01:19:14Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:19:17Z'
      lastTransitionTime: '2026-12-29T01:19:14Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "apart-7d7f4c6d5c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: default
  namespace: released
  uid: 98fe255e-0557-46c1-9993-54dd6032a95c
  generation: 2
  creationTimestamp: '2026-12-29T01:19:15Z'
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
      uid: 2d7f8ac2-980e-4b17-9549-3c40982bb474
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
        arpeggio.dev/connection-version: cbe62ac3-28ff-4378-8a7a-e40c0f3e7cfe/366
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
      lastUpdateTime: '2026-12-29T01:19:15Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:19:16Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "default-7b4d77c85c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: nobody
  namespace: released
  uid: cefabfc5-b31d-4e4d-a03d-e87a52343745
  generation: 2
  creationTimestamp: '2026-12-29T01:19:15Z'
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
      uid: 2a58126e-c68d-481b-9a4e-027636cce1ff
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
        arpeggio.dev/connection-version: cbe62ac3-28ff-4378-8a7a-e40c0f3e7cfe/366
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
      lastUpdateTime: '2026-12-29T01:19:15Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:19:16Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "nobody-99bc6bd8c" has successfully progressed.
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: prefixed
  namespace: released
  uid: 9db655dc-81b0-44bd-ad57-06427771bac0
  generation: 2
  creationTimestamp: '2026-12-29T01:19:15Z'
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
      uid: e8fdb769-e553-4df5-9f25-cd5f9bab2068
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
        arpeggio.dev/connection-version: 1821becf-5252-4d81-a72a-8f55df519b37/377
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
      lastUpdateTime: '2026-12-29T01:19:15Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: MinimumReplicasAvailable
      message: Deployment has minimum availability.
    - type: Progressing
      status: 'True'
      lastUpdateTime: '2026-12-29T01:19:16Z'
      lastTransitionTime: '2026-12-29T01:19:15Z'
      reason: NewReplicaSetAvailable
      message: ReplicaSet "prefixed-6bf8864db9" has successfully progressed.
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: bounded ec107339-e120-4254-852f-1ff49217cee7 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: bounded
  namespace: released
  uid: ec107339-e120-4254-852f-1ff49217cee7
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
  checkpoint: AtGw1KoGAwAAAgCr3IX7qzQAAAMDAQAAAwMBAABcuRAQ
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:23Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/2
  resultTaskId: ec107339-e120-8000-8000-000000000000
  rev: 3
  round: 0
  run: ec107339e120
  running: 1
  startedAt: '2026-12-29T01:19:23Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: ec107339-e120-8000-8000-040000000000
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
    arpeggio.dev/ran: cancelling 99011fa8-93b8-44a4-88da-3f50f4354808 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 2
  name: cancelling
  namespace: released
  uid: 99011fa8-93b8-44a4-88da-3f50f4354808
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
  checkpoint: ApHO_NgBBAAAAgG72YX7qzQAAAQEAQAABAQBAABDWIgW
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: '0 of 2 tasks done; spec.cancel is true, and what runs was asked to stop: 1 task'
      observedGeneration: 2
      reason: Cancelling
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: Cancelling; see the condition Succeeded
      observedGeneration: 2
      reason: Cancelling
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 16.658
    steps:
      - slotSeconds:
          idle: 0
          running: 16.658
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 2
  progress: 0/2
  resultTaskId: 99011fa8-93b8-8000-8000-000000000000
  rev: 4
  round: 0
  run: 99011fa893b8
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
  state: Cancelling
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 99011fa8-93b8-8000-8000-040000000000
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
    arpeggio.dev/ran: counting-down a4a296d1-9d57-4b5c-a6bb-735feb6d5366 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: counting-down
  namespace: released
  uid: a4a296d1-9d57-4b5c-a6bb-735feb6d5366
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
  checkpoint: ArTXpYYFBAAAAgCr3IX7qzQAAAMDAQACAQADAwEAAK0q87U
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: 1 of 2 tasks done; nothing is due before 2026-12-29T01:20:06Z
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 10.594
    steps:
      - slotSeconds:
          idle: 0
          running: 10.594
        step: 1
        task: add
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  nextDueAt: '2026-12-29T01:20:06Z'
  observedGeneration: 1
  progress: 1/2
  resultTaskId: a4a296d1-9d57-8000-8000-000000000000
  rev: 4
  round: 0
  run: a4a296d19d57
  running: 0
  startedAt: '2026-12-29T01:19:23Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: a4a296d1-9d57-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - dueAt: '2026-12-29T01:20:06Z'
      id: 2
      path: spec.chain[1]
      queue: default
      state: Scheduled
      task: add
      taskId: a4a296d1-9d57-8000-8000-080000000000
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: failed 54d2cef9-78fd-46cc-a2a0-181066f57a1b Failed
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: failed
  namespace: released
  uid: 54d2cef9-78fd-46cc-a2a0-181066f57a1b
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
  checkpoint: At2C-8oCBgAAAgC72YX7qzQAAAUFAgABEgMDAAUFAQAAYcvePQ
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:37Z'
      message: 'spec.chain[1]: task fickle failed with RangeError: failed is not open'
      observedGeneration: 1
      reason: Failed
      status: 'False'
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:37Z'
      message: Failed; see the condition Succeeded
      observedGeneration: 1
      reason: Failed
      status: 'True'
      type: Stalled
  cost:
    settled: true
    slotSeconds:
      idle: 0
      running: 11.708
    steps:
      - slotSeconds:
          idle: 0
          running: 11.599
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.032
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.077
        step: 4
        task: echo
  done: 2
  duration: 14.8s
  failed: 1
  failures:
    - message: failed is not open
      path: spec.chain[1]
      pool: default
      queue: default
      step: 2
      task: fickle
      taskId: 54d2cef9-78fd-8000-8000-080000000000
      type: RangeError
      worker: default-6f7b9c5d48-x2x8k
  finishedAt: '2026-12-29T01:19:37Z'
  handlers:
    - kind: LinkError
      path: spec.linkError[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 54d2cef9-78fd-8000-8000-100000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 2/3
  resultTaskId: 54d2cef9-78fd-8000-8000-000000000000
  rev: 6
  round: 0
  run: 54d2cef978fd
  running: 0
  startedAt: '2026-12-29T01:19:22Z'
  state: Failed
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 54d2cef9-78fd-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Failed
      task: fickle
      taskId: 54d2cef9-78fd-8000-8000-080000000000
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
    arpeggio.dev/ran: finalizing 992c82ee-05e7-4928-975c-bd58b81322fc Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: finalizing
  namespace: released
  uid: 992c82ee-05e7-4928-975c-bd58b81322fc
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
  checkpoint: Ased_4sNBgAAAgC72YX7qzQAAAICAQECAAACAgEAAAC9mYs
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: '1 of 1 tasks succeeded; waiting for spec.finally[0]: task gate, Running'
      observedGeneration: 1
      reason: Finalizing
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: Finalizing; see the condition Succeeded
      observedGeneration: 1
      reason: Finalizing
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 15.899
    steps:
      - slotSeconds:
          idle: 0
          running: 11.724
        step: 0
        task: add
      - slotSeconds:
          idle: 0
          running: 4.175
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
      taskId: 992c82ee-05e7-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 1/1
  resultTaskId: 992c82ee-05e7-8000-8000-000000000000
  rev: 6
  round: 0
  run: 992c82ee05e7
  running: 0
  startedAt: '2026-12-29T01:19:22Z'
  state: Finalizing
  step: ''
  steps:
    - id: 0
      path: spec
      pool: default
      state: Succeeded
      task: add
      taskId: 992c82ee-05e7-8000-8000-000000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-29T01:19:43Z'
  generation: 1
  name: held-back
  namespace: released
  uid: 0e3f23cc-f039-46f4-a482-ad2323bdc392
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
  checkpoint: Atj0uuwLAQAAAgDU-Ib7qzQAAAQEAQAABAQBAADcTQ5x
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:43Z'
      message: 0 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:43Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/3
  resultTaskId: 0e3f23cc-f039-8000-8000-000000000000
  rev: 1
  round: 0
  run: 0e3f23ccf039
  running: 1
  startedAt: '2026-12-29T01:19:43Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.group[0]
      queue: default
      state: Queued
      task: add
      taskId: 0e3f23cc-f039-8000-8000-040000000000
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
    arpeggio.dev/ran: in-chord c3a9db40-9401-42e1-9719-7d261906ec97 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: in-chord
  namespace: released
  uid: c3a9db40-9401-42e1-9719-7d261906ec97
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
  checkpoint: AtLx1pMKAwAAAgCw3IX7qzQAAAQEAQACAQAEBAEAANNd1h0
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:23Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 1/3
  resultTaskId: c3a9db40-9401-8000-8000-000000000000
  rev: 3
  round: 0
  run: c3a9db409401
  running: 1
  startedAt: '2026-12-29T01:19:23Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chord.header[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: c3a9db40-9401-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chord.header[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: c3a9db40-9401-8000-8000-080000000000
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
    arpeggio.dev/ran: in-hand 6d2e1f22-0d35-4ebc-b3ea-5ffcadcb1899 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: in-hand
  namespace: released
  uid: 6d2e1f22-0d35-4ebc-b3ea-5ffcadcb1899
spec:
  chain:
    - args:
        - in-hand
      task: gate
    - task: echo
status:
  checkpoint: AomFyY4EAwAAAgCt1oX7qzQAAAMDAQAAAwMBAAA-2mtV
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 6d2e1f22-0d35-8000-8000-000000000000
  rev: 3
  round: 0
  run: 6d2e1f220d35
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 6d2e1f22-0d35-8000-8000-040000000000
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
    arpeggio.dev/ran: in-map 36d593f2-3855-476f-bcad-26829d6e2d4f Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: in-map
  namespace: released
  uid: 36d593f2-3855-476f-bcad-26829d6e2d4f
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
  checkpoint: Ara3pIcJBAAAAgDN1oX7qzQAAQEEAwEHBwEABQEABwcBAAANjGS-
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: 1 of 4 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 1/4
  resultTaskId: 36d593f2-3855-8000-8000-000000000000
  rev: 4
  round: 0
  run: 36d593f23855
  running: 2
  startedAt: '2026-12-29T01:19:22Z'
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
    arpeggio.dev/ran: in-map-of-chains e437a811-0e03-4cb7-b754-b98e6379d3af Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: in-map-of-chains
  namespace: released
  uid: e437a811-0e03-4cb7-b754-b98e6379d3af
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
  checkpoint: AtXhxZUOBQAAAgD32IX7qzQAAQEGAgMMDAIAAYABAAwMAQAA_oogqw
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: 2 of 5 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 28.616
    steps:
      - slotSeconds:
          idle: 0
          running: 28.483
        step: 3
        task: gate
      - slotSeconds:
          idle: 0
          running: 0.133
        step: 4
        task: echo
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 2/5
  resultTaskId: e437a811-0e03-8000-8000-000000000000
  rev: 5
  round: 0
  run: e437a8110e03
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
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
  creationTimestamp: '2026-12-29T01:19:43Z'
  generation: 1
  name: in-outbox
  namespace: released
  uid: 81473630-84f3-4fc2-b732-348f4d3b272d
spec:
  chain:
    - args:
        - 1
      queue: apart
      task: add
status:
  checkpoint: AuqSr54MAQAAAgCo-Ib7qzQAAAICAQAAAgIBAABreWhk
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:43Z'
      message: 'the run''s messages wait until their broker takes them: the broker did not answer: OOM command not allowed when used memory > ''maxmemory''. script: 5b35d485ec5613e3f00e2067e47c5ee1cd30bbaa, on @user_script:13.'
      observedGeneration: 1
      reason: ConnectionNotReady
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:43Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 81473630-84f3-8000-8000-000000000000
  rev: 1
  round: 0
  run: 8147363084f3
  running: 1
  startedAt: '2026-12-29T01:19:43Z'
  state: ConnectionNotReady
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: apart
      state: Queued
      task: add
      taskId: 81473630-84f3-8000-8000-040000000000
  total: 1
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: in-second-round 1fafd8c7-bf4b-4b3b-bef2-8874dfbc0f0a Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 2
  name: in-second-round
  namespace: released
  uid: 1fafd8c7-bf4b-4b3b-bef2-8874dfbc0f0a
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
  checkpoint: Apba1o4JCgEBAgC72YX7qzQBlgwABAQDAAEJJAAEBAEAALEf1SU
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:38Z'
      message: 2 of 3 tasks done
      observedGeneration: 2
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:38Z'
      message: Running; see the condition Succeeded
      observedGeneration: 2
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 11.464
    steps:
      - slotSeconds:
          idle: 0
          running: 11.267
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 0.161
        step: 2
        task: fickle
      - slotSeconds:
          idle: 0
          running: 0.036
        step: 3
        task: gate
  done: 2
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 2
  progress: 2/3
  resultTaskId: 1fafd8c7-bf4b-8001-8000-000000000000
  retried: 1
  rev: 10
  round: 1
  run: 1fafd8c7bf4b
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 1fafd8c7-bf4b-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: fickle
      taskId: 1fafd8c7-bf4b-8001-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 3
      path: spec.chain[2]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: 1fafd8c7-bf4b-8001-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: lost b4691fae-e9de-40b2-9a84-d49ca325f07b Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: lost
  namespace: released
  uid: b4691fae-e9de-40b2-9a84-d49ca325f07b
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
  checkpoint: ApnN_fcLBgAAAgC72YX7qzQAAAQEAQACAQAEBAEAAHfQ1B8
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: 1 of 3 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: Running; see the condition Succeeded
      observedGeneration: 1
      reason: Running
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 15.402
    steps:
      - slotSeconds:
          idle: 0
          running: 10.838
        step: 1
        task: add
      - slotSeconds:
          idle: 0
          running: 4.564
        step: 2
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 1/3
  resultTaskId: b4691fae-e9de-8000-8000-000000000000
  rev: 6
  round: 0
  run: b4691faee9de
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
  state: Running
  step: gate
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: b4691fae-e9de-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      queue: default
      state: Running
      task: gate
      taskId: b4691fae-e9de-8000-8000-080000000000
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
    arpeggio.dev/ran: retried-by-worker 7e270441-968b-4672-ba5a-66d7986f5472 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: retried-by-worker
  namespace: released
  uid: 7e270441-968b-4672-ba5a-66d7986f5472
spec:
  chain:
    - args:
        - again
      task: again
    - task: echo
status:
  checkpoint: AueCuu8DBAAAAgC72YX7qzQAAAMDAQAAAwMBAABnFNq4
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 7e270441-968b-8000-8000-000000000000
  rev: 4
  round: 0
  run: 7e270441968b
  running: 1
  startedAt: '2026-12-29T01:19:22Z'
  state: Running
  step: again
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      queue: default
      state: Retrying
      task: again
      taskId: 7e270441-968b-8000-8000-040000000000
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
    arpeggio.dev/ran: retrying 7cfc4745-a1ae-4889-be61-436469aea387 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: retrying
  namespace: released
  uid: 7cfc4745-a1ae-4889-be61-436469aea387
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
  checkpoint: Au-8vJQLBAAAAgC72YX7qzQAAAMDAQAAAwMBAAArfDC5
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:22Z'
      message: '0 of 2 tasks done; spec.chain[0]: task fickle failed with RangeError: retrying is not open, and is tried again at 2026-12-29T01:19:55Z (attempt 2)'
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:22Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  nextDueAt: '2026-12-29T01:19:55Z'
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 7cfc4745-a1ae-8000-8000-000000000000
  rev: 4
  round: 0
  run: 7cfc4745a1ae
  running: 0
  startedAt: '2026-12-29T01:19:22Z'
  state: Running
  step: fickle
  steps:
    - attempt: 1
      dueAt: '2026-12-29T01:19:55Z'
      id: 1
      lastError: 'RangeError: retrying is not open'
      path: spec.chain[0]
      queue: default
      state: Scheduled
      task: fickle
      taskId: 7cfc4745-a1ae-8000-8000-040000000004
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
    arpeggio.dev/ran: succeeded 5e5fa93a-6269-4053-9961-42baa1edbae8 Succeeded
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 1
  name: succeeded
  namespace: released
  uid: 5e5fa93a-6269-4053-9961-42baa1edbae8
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
    - lastTransitionTime: '2026-12-29T01:19:38Z'
      message: 2 of 2 tasks succeeded
      observedGeneration: 1
      reason: Succeeded
      status: 'True'
      type: Succeeded
  cost:
    settled: true
  done: 2
  duration: 15s
  failed: 0
  failures: []
  finishedAt: '2026-12-29T01:19:38Z'
  handlers:
    - kind: Link
      path: spec.link[0]
      pool: default
      state: Succeeded
      task: echo
      taskId: 5e5fa93a-6269-8000-8000-0c0000000000
      worker: default-6f7b9c5d48-x2x8k
  held: 0
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 2/2
  result: 6
  resultTaskId: 5e5fa93a-6269-8000-8000-000000000000
  rev: 4
  round: 0
  run: 5e5fa93a6269
  running: 0
  startedAt: '2026-12-29T01:19:23Z'
  state: Succeeded
  step: ''
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: add
      taskId: 5e5fa93a-6269-8000-8000-040000000000
      worker: default-6f7b9c5d48-x2x8k
    - id: 2
      path: spec.chain[1]
      pool: default
      state: Succeeded
      task: add
      taskId: 5e5fa93a-6269-8000-8000-080000000000
      worker: default-6f7b9c5d48-x2x8k
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  annotations:
    arpeggio.dev/ran: suspended 087a284c-a82a-4d02-bf3e-6f95d6a536d9 Running
  creationTimestamp: '2026-12-29T01:19:22Z'
  generation: 2
  name: suspended
  namespace: released
  uid: 087a284c-a82a-4d02-bf3e-6f95d6a536d9
spec:
  chain:
    - args:
        - suspended
      task: gate
    - task: echo
  suspend: true
status:
  checkpoint: AvTHl8IKBAAAAgCs3IX7qzQAAAMDAQACAQADAwEAAAp3p5Y
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: 1 of 2 tasks done; spec.suspend is true
      observedGeneration: 2
      reason: Suspended
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:23Z'
      message: Suspended; see the condition Succeeded
      observedGeneration: 2
      reason: Suspended
      status: 'True'
      type: Reconciling
  cost:
    settled: false
    slotSeconds:
      idle: 0
      running: 9.693
    steps:
      - slotSeconds:
          idle: 0
          running: 9.693
        step: 1
        task: gate
  done: 1
  failed: 0
  failures: []
  handlers: []
  held: 1
  home:
    connection: arpeggio
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 2
  progress: 1/2
  resultTaskId: 087a284c-a82a-8000-8000-000000000000
  rev: 4
  round: 0
  run: 087a284ca82a
  running: 0
  startedAt: '2026-12-29T01:19:23Z'
  state: Suspended
  step: echo
  steps:
    - id: 1
      path: spec.chain[0]
      pool: default
      state: Succeeded
      task: gate
      taskId: 087a284c-a82a-8000-8000-040000000000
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
  creationTimestamp: '2026-12-29T01:19:43Z'
  generation: 1
  name: waiting
  namespace: released
  uid: 4910e89d-1816-4845-855e-f94344629a7f
spec:
  chain:
    - args:
        - 1
      task: add
    - task: echo
status:
  checkpoint: AqCN5ZwNAQAAAgCk-Ib7qzQAAAMDAQAAAwMBAAAxldaI
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:43Z'
      message: 0 of 2 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:43Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/2
  resultTaskId: 4910e89d-1816-8000-8000-000000000000
  rev: 1
  round: 0
  run: 4910e89d1816
  running: 1
  startedAt: '2026-12-29T01:19:43Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: default
      state: Queued
      task: add
      taskId: 4910e89d-1816-8000-8000-040000000000
    - id: 2
      path: spec.chain[1]
      state: Waiting
      task: echo
  total: 2
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata:
  creationTimestamp: '2026-12-29T01:19:43Z'
  generation: 1
  name: with-prefix
  namespace: released
  uid: 7928ac60-e596-4052-bcc7-9c221163b681
spec:
  chain:
    - args:
        - 1
      queue: prefixed
      task: add
status:
  checkpoint: Atu4xekPAQAAAgDM-Ib7qzQAAAICAQAAAgIBAAD2SJE7
  conditions:
    - lastTransitionTime: '2026-12-29T01:19:43Z'
      message: 0 of 1 tasks done
      observedGeneration: 1
      reason: Running
      status: Unknown
      type: Succeeded
    - lastTransitionTime: '2026-12-29T01:19:43Z'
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
    runId: 54af70a60156976b913ca3e9ba6040b693d2534b
  observedGeneration: 1
  progress: 0/1
  resultTaskId: 7928ac60-e596-8000-8000-000000000000
  rev: 1
  round: 0
  run: 7928ac60e596
  running: 1
  startedAt: '2026-12-29T01:19:43Z'
  state: Running
  step: add
  steps:
    - id: 1
      path: spec.chain[0]
      queue: prefixed
      state: Queued
      task: add
      taskId: 7928ac60-e596-8000-8000-040000000000
  total: 1
