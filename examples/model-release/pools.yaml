apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: releases
spec:
  routes: [fetch_samples, start_model, close_source, train_epoch, release_model]
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: releases
spec:
  queues: [releases]
  image: ghcr.io/arpeggio-dev/examples:0.12.0
  autoscaling: { minReplicas: 0, maxReplicas: 2 } # no pod while a run waits for its approval or its permit
