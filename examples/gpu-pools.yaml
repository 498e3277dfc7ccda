# Two pools for one queue of trainings, the cheap one first, and a pool on parts of a GPU for short tasks.
# Put your images and the labels of your nodes in, then: kubectl apply -n NAMESPACE -f gpu-pools.yaml
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: train
spec:
  routes: ['train.*']
  tasks: ['train.*'] # Workflows may send nothing else to these machines
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: train-spot
spec:
  queues: [train]
  preference: 20 # the highest number gets the work first
  paused: false # true: its pods finish their tasks and stop, and the other pool gets the work
  runtime: Celery
  image: 'registry.example/train:1'
  celery: { app: train, failOnStartupError: true, maxTasksPerChild: 1 } # a new process for each training frees the memory of its GPUs
  nodeSelector: { karpenter.sh/capacity-type: spot }
  concurrency: 4
  prefetch: 1 # no training waits in a busy pod
  accelerator: { count: 8, perTask: 2, check: Require } # each process sees two of the eight
  autoscaling:
    policy: Adaptive
    maxReplicas: 4
    idleTimeout: 30m # the last pod stays at least this long, because a new one takes minutes
    startAhead: 15m # pods start while the steps before a training still run
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: train-on-demand
spec:
  queues: [train]
  preference: 10 # gets work when train-spot is full or finds no nodes
  runtime: Celery
  image: 'registry.example/train:1'
  celery: { app: train, failOnStartupError: true, maxMemoryPerChild: 8Gi }
  nodeSelector: { karpenter.sh/capacity-type: on-demand }
  concurrency: 1
  accelerator: { count: 2, check: Require } # a pod whose GPUs do not work takes no task
  autoscaling: { policy: Adaptive, maxReplicas: 2 }
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: embed
spec:
  routes: [embed_text]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: embed
spec:
  queues: [embed]
  image: 'registry.example/my-tasks:1' # tasks in TypeScript
  # A seventh of an A100, on nodes that the GPU Operator has partitioned. A node autoscaler knows this resource and can start
  # such nodes from zero. With the strategy mixed, use resource: nvidia.com/mig-1g.5gb, for which Karpenter needs a NodeOverlay.
  accelerator: { resource: nvidia.com/gpu, check: Require }
  nodeSelector: { nvidia.com/mig.config: all-1g.5gb } # the label of such a NodePool
  maxTasksPerChild: 1000 # against leaks: a thread is replaced after so many tasks,
  maxMemoryPerChild: 500Mi # or when it holds so much after one
  autoscaling: { policy: Adaptive, maxReplicas: 7, targetWait: 10s } # aims to begin 95 % of tasks within 10 s
