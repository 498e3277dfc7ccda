# A pool whose beat sends the schedule of timetable.py. The beat always has a pod. A worker starts when a task is due.
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: timed
spec: {}
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: timed
spec:
  queues: [timed]
  runtime: Celery
  image: ghcr.io/arpeggio-dev/celery-app:0.12.0
  celery:
    app: timetable
    failOnStartupError: true
    beat: {} # with django-celery-beat: { scheduler: django }
  autoscaling: { minReplicas: 0, maxReplicas: 1, scaleDownDelay: 30s }
