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
  deadLetters: { maxKept: 100, ttl: 168h }
  weight: 3
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: workflows }
spec: { queueType: quorum, canvases: { maxRunning: 10, maxFinished: 50, ttlAfterFinished: 1h } }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: default }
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
  accelerator: { resource: nvidia.com/gpu, count: 1, products: [NVIDIA-A100] }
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
  concurrency: 2
  autoscaling: { minReplicas: 0, maxReplicas: 4, tasksPerSlot: 2, scaleDownDelay: 30s }
  drainTimeout: 2h
  maxTasksPerChild: 1000
  maxMemoryPerChild: 500Mi
  podAnnotations: { prometheus.io/scrape: 'true' }
  paused: true
  preference: 10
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
  accelerator: { resource: nvidia.com/gpu, count: 2, perTask: 1 }
  concurrency: 2
  prefetch: 2
  acks: Early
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
spec: { queues: [default], image: 'registry.example/my-tasks:1', replicas: 0 }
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
  showResult: false
  suspend: true
  cancel: false
  ttlAfterFinished: 1h
