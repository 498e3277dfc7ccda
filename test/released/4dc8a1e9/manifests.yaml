# As users of that version wrote them, with every field that there was.
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: gpu }
spec:
  connection: arpeggio
  queueName: gpu-tasks
  queueType: classic
  maxPriority: 9
  routes: [train_model, 'image.*']
  tasks: [load, train_model, 'image.*']
  retry: { maxRetries: 2, backoff: 5s, maxBackoff: 1m, jitter: false, for: [Timeout] }
  paused: true
  maxInFlight: 8
  rateLimit: 10/s
  largeValues: { above: 256Ki }
  deadLetters: { maxKept: 100, ttl: 168h, keepFailed: true }
  weight: 3
  etaWaitsIn: Worker
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: workflows }
spec: { queueType: quorum, canvases: { maxRunning: 10, maxFinished: 50, ttlAfterFinished: 1h, workflowAfter: 10s, driver: Operator } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: classic }
spec:
  etaWaitsIn: Redis
  queueArguments:
    x-dead-letter-exchange: dead
    x-dead-letter-routing-key: classic
    x-expires: 86400000
    x-max-length: 1000
    x-max-length-bytes: 1048576
    x-message-ttl: 60000
    x-overflow: reject-publish
    x-single-active-consumer: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: quorum }
spec: { queueName: 'shop:mail', queueType: quorum, queueArguments: { x-delivery-limit: 20 } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: default }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: reports }
spec:
  perKey: { key: kwargs.tenant, maxInFlight: 2, rateLimit: 10/m }
  unique:
    - { task: rebuild_sitemap, keep: First, ignoreHeaders: ['x-audit-*'], includeScheduled: true }
    - { task: reindex, key: 'args[0]', keep: Last, debounce: 5s, maxDelay: 1m }
  maxParked: 64Mi
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: gpu }
spec:
  queues: [gpu]
  runtime: TypeScript
  image: registry.example/my-tasks:1
  imagePullPolicy: IfNotPresent
  imagePullSecrets: [{ name: registry }]
  accelerator: { resource: nvidia.com/gpu, count: 1, products: [NVIDIA-A100], productLabel: example.com/gpu }
  resources: { requests: { cpu: 500m, memory: 1Gi }, limits: { memory: 2Gi } }
  nodeSelector: { disk: ssd }
  tolerations: [{ key: gpu, operator: Equal, value: 'yes', effect: NoExecute, tolerationSeconds: 60 }]
  serviceAccountName: tasks
  priorityClassName: system-node-critical
  runtimeClassName: nvidia
  env:
    - { name: MODE, value: fast }
    - { name: TOKEN, valueFrom: { secretKeyRef: { name: token, key: value, optional: true } } }
    - { name: LEVEL, valueFrom: { configMapKeyRef: { name: settings, key: level, optional: true } } }
    - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
  concurrency: 2
  autoscaling: { minReplicas: 0, maxReplicas: 4, tasksPerSlot: 2, scaleDownDelay: 30s, startAhead: 10m }
  drainTimeout: 2h
  maxTasksPerChild: 1000
  maxMemoryPerChild: 500Mi
  podAnnotations: { prometheus.io/scrape: 'true' }
  paused: true
  preference: 10
  keepLogs: All
  ownProcess: true
  ports: [{ name: status, containerPort: 9100, protocol: TCP }]
  livenessProbe:
    httpGet: { path: /alive, port: 9100, scheme: HTTP, httpHeaders: [{ name: Accept, value: text/plain }] }
    initialDelaySeconds: 5
    periodSeconds: 20
    timeoutSeconds: 2
    successThreshold: 1
    failureThreshold: 6
    terminationGracePeriodSeconds: 30
  podLabels: { team: ml }
  resourceClaims:
    - { name: shared, resourceClaimName: shared }
    - { name: own, resourceClaimTemplateName: own }
  topologySpreadConstraints:
    - maxSkew: 1
      minDomains: 2
      topologyKey: topology.kubernetes.io/zone
      whenUnsatisfiable: DoNotSchedule
      labelSelector: &team
        matchLabels: { team: ml }
        matchExpressions: [{ key: tier, operator: In, values: [gpu] }]
  affinity:
    nodeAffinity:
      requiredDuringSchedulingIgnoredDuringExecution:
        nodeSelectorTerms: [{ matchExpressions: [{ key: disk, operator: In, values: [ssd] }] }]
      preferredDuringSchedulingIgnoredDuringExecution:
        - { weight: 1, preference: { matchExpressions: [{ key: cores, operator: Gt, values: ['8'] }] } }
    podAffinity: &pods
      requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: zone, labelSelector: *team }]
      preferredDuringSchedulingIgnoredDuringExecution:
        - { weight: 1, podAffinityTerm: { topologyKey: rack, labelSelector: *team } }
    podAntiAffinity: *pods
  volumes:
    - name: secrets
      mountPath: /secrets
      csi:
        driver: secrets.example.com
        fsType: ext4
        readOnly: true
        nodePublishSecretRef: { name: store }
        volumeAttributes: { class: tasks }
    - name: pod
      mountPath: /etc/pod
      downwardAPI: &labels { items: [{ path: labels, fieldRef: { fieldPath: metadata.labels } }] }
    - name: data
      mountPath: /data
      ephemeral:
        volumeClaimTemplate:
          spec: { accessModes: [ReadWriteOnce], storageClassName: fast, resources: { requests: { storage: 10Gi } } }
    - name: all
      mountPath: /etc/all
      projected:
        sources:
          - configMap: { name: settings, optional: true, items: [{ key: a, path: b }] }
          - secret: { name: keys, optional: true, items: [{ key: c, path: d }] }
          - downwardAPI: *labels
          - serviceAccountToken: { audience: vault, expirationSeconds: 3600, path: token }
  initContainers:
    - &container
      name: fetch
      image: registry.example/fetch:1
      imagePullPolicy: Always
      command: [fetch]
      args: [--to, /data]
      runAsUser: 1001
      resources: { requests: { cpu: 100m }, limits: { memory: 256Mi } }
      env:
        - { name: MODE, value: fast }
        - { name: TOKEN, valueFrom: { secretKeyRef: { name: token, key: value, optional: true } } }
        - { name: LEVEL, valueFrom: { configMapKeyRef: { name: settings, key: level, optional: true } } }
        - { name: NODE, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
      envFrom:
        - secretRef: { name: shop, optional: true }
        - { prefix: SHOP_, configMapRef: { name: shop, optional: true } }
      volumeMounts: [{ name: data, mountPath: /data, subPath: models, readOnly: false }]
  sidecars:
    - { <<: *container, name: proxy, startupProbe: { httpGet: { path: /ready, port: 9000 }, periodSeconds: 2, failureThreshold: 30 } }
    - { name: tunnel, image: 'registry.example/tunnel:1', startupProbe: { tcpSocket: { port: 9001 } } }
    - { name: agent, image: 'registry.example/agent:1', startupProbe: { exec: { command: [check] } } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: shop }
spec:
  queues: [shop]
  runtime: Celery
  image: registry.example/shop:1
  celery:
    app: shop.celery:app
    pool: prefork
    command: [/app/.venv/bin/python]
    maxTasksPerChild: 100
    maxMemoryPerChild: 500Mi
    args: [--loglevel=DEBUG, -O, fair]
    canvasQueue: workflows
    keep: [Entrypoint, Home, ResultBackend]
    beat:
      scheduler: django
      resources: { requests: { cpu: 20m }, limits: { memory: 256Mi } }
      nodeSelector: { disk: ssd }
      tolerations: [{ key: spot, operator: Equal, value: 'yes', effect: NoExecute, tolerationSeconds: 60 }]
  accelerator: { resource: nvidia.com/gpu, count: 2, perTask: 1 }
  concurrency: 2
  prefetch: 2
  acks: Early
  keepLogs: None
  livenessProbe: { exec: { command: [check] } }
  runAsUser: 1001
  autoscaling: { maxReplicas: 20, targetWait: 30s, idleTimeout: 30m }
  envFrom:
    - secretRef: { name: shop, optional: true }
    - { prefix: SHOP_, configMapRef: { name: shop, optional: true } }
  sharedMemory: 2Gi
  volumes:
    - { name: models, mountPath: /models, subPath: new, readOnly: true, persistentVolumeClaim: { claimName: models } }
    - { name: settings, mountPath: /etc/shop, configMap: { name: shop, optional: true, items: [{ key: a, path: b }] } }
    - { name: keys, mountPath: /etc/keys, secret: { secretName: keys, optional: true, items: [{ key: a, path: b }] } }
    - { name: scratch, mountPath: /scratch, emptyDir: { medium: Memory, sizeLimit: 1Gi } }
    - { name: weights, mountPath: /weights, image: { reference: 'registry.example/weights:1', pullPolicy: Always } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: fixed }
spec: { queues: [default], image: 'registry.example/my-tasks:1', replicas: 0, livenessProbe: { tcpSocket: { port: 9100 } } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: reports }
spec:
  queues: [reports]
  image: registry.example/my-tasks:1
  replicas: 0
  keepLogs: Failures
  livenessProbe: { grpc: { port: 9100, service: tasks } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: everything }
spec:
  chain:
    - task: load
      name: loaded
      args: [1, { $result: none }]
      kwargs: { rows: 240 }
      immutable: true
      queue: gpu
      priority: 5
      countdown: 10s
      expires: 1h
      timeLimit: 1h
      softTimeLimit: 30m
      waitLimit: 2h
      retry:
        maxRetries: 3
        backoff: 10s
        maxBackoff: 1m
        jitter: false
        for: [ValueError]
        when: attempt < 2
        escalateTo: gpu
        onLost: Fail
      link: [{ task: told }]
      linkError: [{ task: told, kwargs: { why: failed } }]
    - group: [{ task: a, eta: '2027-01-01T00:00:00Z' }, { chain: [{ task: b }, { task: c }] }]
      onFailure: Continue
    - chord: { header: [{ task: a }, { task: b }], body: { task: sum } }
      when: 'true'
    - map: { task: scale, over: [1, 2, 3], unpack: false, chunk: 2, kwargs: { by: 2 } }
    - map: { each: { chain: [{ task: b }] }, range: 3 }
  link: [{ task: done }]
  linkError: [{ task: failed }]
  finally: [{ task: clean_up, queue: default }]
  defaultQueue: default
  deadline: 2h
  maxParallel: 10
  retryFailed: 0
  retryItems: true
  showResult: false
  suspend: true
  cancel: false
  ttlAfterFinished: 1h
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: graph }
spec:
  chain:
    - group:
        - { name: users, task: load_users, cache: { ttl: 1h, version: '3', sameImage: true } }
        - { name: orders, task: load_orders }
        - { task: join, dependsOn: [users, orders], stream: true, binary: true }
      maxFailures: 1
    - chord: { header: [{ name: a, task: a }, { task: b, dependsOn: [a] }], body: { task: sum }, maxFailures: 0 }
    - map: { task: embed, range: 1000, batch: 64, maxParallel: 4, maxFailures: 2%, cache: { ttl: 168h } }
    - map:
        task: score
        over: { $result: users.rows }
        batch: 8
        maxFailures: 500 items
        stream: true
        binary: true
        cache: { ttl: 7d, sameImage: true }
    - map: { over: [[1], [2, 3]], each: { map: { task: scale } } }
  link:
    - { chain: [{ task: a }, { task: b }], link: [{ task: told }], linkError: [{ task: told }] }
    - { group: [{ task: a }, { task: b }], maxFailures: 1 }
  linkError:
    - chord: { header: [{ task: a }], body: { task: b } }
    - map: { task: a, over: [1, 2] }
  noCache: true
  suspend: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata: { name: train }
spec:
  parameters:
    - { name: rows, type: integer, description: How many measurements to load. }
    - { name: model, type: string, default: small, enum: [small, large] }
    - { name: rate, type: number, default: 0.5 }
    - { name: publish, type: boolean, default: false }
    - { name: sizes, type: array, default: [64] }
    - { name: options, type: object, default: { fast: true } }
    - { name: limit, type: string, default: 1h }
  chain:
    - task: load
      name: loaded
      args: [{ $parameter: rate }]
      kwargs: { $parameter: options }
      immutable: true
      stream: true
      binary: true
      queue: gpu
      priority: 5
      countdown: 10s
      expires: 1h
      timeLimit: { $parameter: limit }
      softTimeLimit: 30m
      waitLimit: 2h
      cache: { ttl: { $parameter: limit }, version: { $parameter: model }, sameImage: true }
      retry: { maxRetries: 3, backoff: 10s, maxBackoff: 1m, jitter: false, for: [ValueError], escalateTo: gpu, onLost: Fail }
    - map: { task: train_model, over: { $parameter: sizes }, maxParallel: { $parameter: rows } }
      onFailure: Continue
    - { group: [{ name: a, task: a }, { task: b, dependsOn: [a] }], maxFailures: 1 }
    - { chord: { header: [{ task: a }], body: { task: publish_model } }, when: { $parameter: publish } }
  link: [{ task: done }]
  linkError: [{ task: failed }]
  finally: [{ task: clean_up, queue: default }]
  defaultQueue: default
  deadline: { $parameter: limit }
  maxParallel: 10
  noCache: { $parameter: publish }
  showResult: false
  ttlAfterFinished: 24h
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: train-june }
spec:
  template: { name: train, parameters: { rows: 240, publish: true } }
  deadline: 2h
---
apiVersion: arpeggio.dev/v1alpha1
kind: CronWorkflow
metadata: { name: nightly }
spec:
  cron: ['30 2 13 * fri', '@monthly']
  timeZone: Europe/Berlin
  days: Both
  clockChanges: Once
  jitter: 5m
  overlap: Wait
  missed: All
  startingDeadline: 1h
  suspend: true
  history: { succeeded: 5, failed: 10 }
  backfill: { from: '2026-01-01T00:00:00Z', to: '2026-02-01T00:00:00Z', maxRunning: 4 }
  workflowLabels: { team: ml }
  workflow:
    chain:
      - { task: load_orders, kwargs: { since: { $schedule: previousTime }, until: { $schedule: time } } }
      - { task: send_report }
    deadline: 2h
---
apiVersion: arpeggio.dev/v1alpha1
kind: CronWorkflow
metadata: { name: often }
spec:
  every: 6h
  offset: 30m
  overlap: Replace
  workflow: { template: { name: train, parameters: { rows: 10 } } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: orders }
spec:
  perKey: { key: 'kwargs.id | args[0]', maxInFlight: 1, strictOrder: true }
  inFlightRecord: Synchronous
  leaving: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: crawler }
spec:
  queues: [orders]
  runtime: Celery
  image: registry.example/shop:1
  celery: { app: shop, pool: asyncio }
  autoscaling: { maxReplicas: 2 }
  verifyTemplate: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata: { name: release }
spec:
  parameters: [{ name: tenant, type: string }]
  limit: { key: { $parameter: tenant }, maxRunning: 2, overlap: Replace }
  errbackException: ChordError
  chain:
    - template: { name: train, parameters: { rows: 10 } }
    - repeat: { body: { wait: review, type: boolean }, until: result, maxTimes: 3 }
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: approved }
spec:
  limit: { name: release, key: acme, maxRunning: 1, overlap: Wait }
  errbackException: Original
  retry: { maxRetries: 1 }
  chain:
    - { template: { name: train, parameters: { rows: 10 } }, retry: { maxRetries: 2 }, finally: [{ task: clean_up }] }
    - repeat: { body: { task: train }, until: result.loss < 0.01, maxTimes: 20, pause: 10s }
    - { wait: rollout, type: string, enum: [canary, all], waitLimit: 48h, groups: [release-managers], verifiedOnly: true }
  link: [{ template: { name: train, parameters: { rows: 1 } } }]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: model }
spec:
  queues: [gpu]
  runtime: Celery
  image: registry.example/model:1
  celery: { app: model, allowChildProcesses: true, failOnStartupError: true }
  autoscaling: { maxReplicas: 2 }
  ejection: { enabled: true, fatalErrors: [{ type: RuntimeError, message: CUDA error }] }
  supplementalGroups: [44]
  mountSharedMemory: false
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: paid }
spec:
  chain: [{ task: reserve }, { wait: payment, keepSignal: true }]
  retry: { maxRetries: 3 }
  retryFailed: 1
  retrySetup: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: adaptive }
spec:
  queues: [gpu]
  image: registry.example/tasks:1
  autoscaling: { policy: Adaptive, maxReplicas: 8, targetWait: 10s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: by-depth }
spec:
  queues: [gpu]
  image: registry.example/tasks:1
  autoscaling: { policy: QueueDepth, maxReplicas: 8 }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: under-policies }
spec:
  queues: [shop]
  runtime: Celery
  image: registry.example/shop:1
  celery:
    app: shop
    pool: prefork
    remoteControl: Pool
    consumeBroadcasts: true
    resultsWithoutBackend: Discard
    beat:
      livenessProbe: { exec: { command: [check] }, periodSeconds: 30 }
      readinessProbe: { tcpSocket: { port: 9100 } }
  autoscaling: { policy: Adaptive, maxReplicas: 8, maxIdle: 10m, startBeforeExpiry: false }
  schedulerName: batch
  hostAliases: [{ ip: 192.0.2.1, hostnames: [db.example] }]
  dnsPolicy: None
  dnsConfig: { nameservers: [192.0.2.53], searches: [example.com], options: [{ name: ndots, value: '2' }] }
  enableServiceLinks: true
  securityContext:
    runAsGroup: 1001
    fsGroup: 1001
    readOnlyRootFilesystem: true
    seccompProfile: { type: Localhost, localhostProfile: shop.json }
    appArmorProfile: { type: RuntimeDefault }
  shareProcessNamespace: false
  automountServiceAccountToken: false
  workingDir: /srv/shop
  ports: [{ name: status, containerPort: 9100, protocol: TCP }]
  readinessProbe: { httpGet: { path: /ready, port: status } }
  volumes:
    - name: scripts
      mountPath: /scripts
      configMap: { name: shop, defaultMode: 493, items: [{ key: a, path: b, mode: 320 }] }
  volumeMounts: [{ name: tmp, mountPath: /var/cache, subPath: cache, readOnly: false }]
  sidecars:
    - name: proxy
      image: registry.example/proxy:1
      workingDir: /srv/proxy
      ports: [{ name: proxy, containerPort: 5432, protocol: TCP }]
      securityContext: { runAsGroup: 1002, readOnlyRootFilesystem: true }
      livenessProbe: { tcpSocket: { port: 5432 } }
      readinessProbe: { tcpSocket: { port: 5432 } }
  initContainers:
    - { name: migrate, image: 'registry.example/shop:1', workingDir: /srv/shop, securityContext: { runAsGroup: 1001 } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: follower }
spec:
  queues: [shop]
  runtime: Celery
  celery: { app: shop }
  workloadRef: { name: shop-worker, container: worker }
  accelerator: { count: 1, check: Require }
  undoFailingRelease: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkflowTemplate
metadata: { name: tune }
spec:
  parameters:
    - { name: rate, type: float, default: 1 }
    - { name: weights, type: array, items: float, default: [1, 0.5] }
  task: tune
  args: [{ $parameter: rate }, { $parameter: weights }, { $float: 2 }]
  waitForRelease: Preferred
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: migrate }
spec: { task: migrate, waitForRelease: Required }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: own-command }
spec:
  queues: [shop]
  runtime: Celery
  celery: { resultBackend: Redis }
  workloadRef: { kind: StatefulSet, name: shop-worker }
  resourceClaims: [{ name: gpu, resourceClaimTemplateName: gpu }]
  accelerator: { claim: gpu }
  podAnnotations: { checksum/settings: '1' }
  autoscaling:
    maxReplicas: 4
    windows: [{ start: '0 8 * * 1-5', end: '0 18 * * 1-5', timeZone: Europe/Berlin, minReplicas: 2 }]
---
apiVersion: arpeggio.dev/v1alpha1
kind: Workflow
metadata: { name: abandoned }
spec:
  task: price
  args: [{ $int: '18446744073709551615' }]
  cache: { ttl: 1h, sameImage: false }
  waitForRelease: OrFail
  cancel: true
  cancelHandlers: true
---
apiVersion: arpeggio.dev/v1alpha1
kind: CronWorkflow
metadata: { name: catching-up }
spec:
  every: 1h
  workflow: { task: load_orders, kwargs: { since: { $schedule: lastSuccessTime } } }
