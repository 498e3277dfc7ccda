apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: workflows
spec:
  canvases: { workflowAfter: 10s } # only slow or failed runs get a Workflow
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: words
spec:
  routes: [split_upload, count_part, top_words]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: words
spec:
  queues: [words]
  image: ghcr.io/arpeggio-dev/examples:0.12.0
  autoscaling: { minReplicas: 0, maxReplicas: 3 }
