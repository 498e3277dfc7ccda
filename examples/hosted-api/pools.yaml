apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: prompts }
spec:
  throttle: { for: [RateLimitError] }
  retry: { for: [APIConnectionError, InternalServerError] } # for steps of Workflows
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: prompts }
spec:
  queues: [prompts]
  runtime: Celery
  image: registry.example/prompts:1
  celery: { app: tasks, pool: threads } # the tasks only wait, so threads are enough
  concurrency: 16
  autoscaling: { maxReplicas: 2 }
  envFrom: [{ secretRef: { name: prompts } }]
