apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: read }
spec:
  largeValues: { above: 16Ki } # long texts wait in the value store, not in Redis
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: embed }
spec:
  largeValues: { above: 16Ki }
  retry: { maxRetries: 3, backoff: 2s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: save }
spec:
  retry: { maxRetries: 3, backoff: 2s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: index-cpu }
spec:
  queues: [read, save]
  runtime: Celery
  image: registry.example/search-index:1
  celery: { app: tasks }
  concurrency: 2
  autoscaling: { policy: Adaptive, maxReplicas: 4 }
  resources: { requests: { cpu: 500m, memory: 1Gi } }
  env: [{ name: INDEX, value: /data/index }]
  volumes: [{ name: data, mountPath: /data, persistentVolumeClaim: { claimName: search-index } }]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: index-gpu }
spec:
  queues: [embed]
  runtime: Celery
  image: registry.example/search-index:1
  celery: { app: tasks, failOnStartupError: true }
  # The image's PyTorch needs NVIDIA driver 580 or newer. Remove the next line to embed on the CPU.
  accelerator: { count: 1, check: Require }
  autoscaling: { policy: Adaptive, maxReplicas: 2 }
  resources: { requests: { cpu: 500m, memory: 2Gi } }
  env: [{ name: INDEX, value: /data/index }, { name: PRELOAD_MODEL, value: '1' }]
  volumes: [{ name: data, mountPath: /data, persistentVolumeClaim: { claimName: search-index } }]
