apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: tickets }
spec:
  retry: { maxRetries: 3, backoff: 2s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: tickets }
spec:
  queues: [tickets]
  runtime: Celery
  image: registry.example/tickets:1
  celery:
    app: tasks
    failOnStartupError: true # a release whose model cannot load stops its rollout
    allowChildProcesses: true # for the workers of the DataLoader
  # PyTorch 2.13 needs NVIDIA driver 580 or newer. Remove the next line to train on the CPU.
  accelerator: { count: 1, check: Require }
  sharedMemory: 1Gi
  autoscaling: { policy: Adaptive, maxReplicas: 2 }
  env: [{ name: CHECKPOINTS, value: /checkpoints }]
  volumes: [{ name: checkpoints, mountPath: /checkpoints, persistentVolumeClaim: { claimName: checkpoints } }]
