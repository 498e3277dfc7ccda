# The queues and pools that all examples share. Every pool begins with no pod at all: work brings the pods.
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: default # takes every task that no route sends elsewhere
spec: {}
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: gpu
spec:
  routes: [train_model]
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: images
spec:
  routes: [paint_image, make_thumbnail, notify_user, clean_up]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: cpu
spec:
  queues: [default]
  image: ghcr.io/arpeggio-dev/examples:0.12.0
  concurrency: 2 # tasks at once in each pod
  autoscaling: { minReplicas: 0, maxReplicas: 3, scaleDownDelay: 30s }
  resources:
    requests: { cpu: 50m, memory: 96Mi }
    limits: { memory: 512Mi }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: gpu
spec:
  queues: [gpu]
  image: ghcr.io/arpeggio-dev/examples:0.12.0
  # Its pods can only run on a node with a GPU. The demo's GPUs are simulated, so there is nothing to check.
  accelerator: { resource: nvidia.com/gpu, count: 1, check: Skip }
  # With startAhead a pod starts while the steps before train_model run. It waits for two minutes at most.
  autoscaling: { minReplicas: 0, maxReplicas: 2, scaleDownDelay: 30s, startAhead: 2m }
  resources:
    requests: { cpu: 50m, memory: 96Mi }
    limits: { memory: 512Mi }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: images
spec:
  queues: [images]
  image: ghcr.io/arpeggio-dev/examples:0.12.0
  concurrency: 2
  autoscaling: { minReplicas: 0, maxReplicas: 1, scaleDownDelay: 30s } # one pod: its tasks share scratch files
  resources:
    requests: { cpu: 50m, memory: 96Mi }
    limits: { memory: 512Mi }
