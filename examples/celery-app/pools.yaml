# The queues of the app and the pools that serve them. Every pool begins without a pod: tasks bring the pods.
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: default
spec:
  queueName: celery # the queue to which Celery sends every task that task_routes does not name
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: gpu
spec:
  routes: [tasks.train] # the same as task_routes in tasks.py, for Workflows
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: io
spec:
  routes: [tasks.notify, tasks.fetch_price, tasks.charge, tasks.send_newsletter, tasks.upload_files]
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: workflows
spec:
  # web.py sends its canvases here, and no worker reads this queue. A run gets a Workflow if it is slow or fails.
  canvases: { workflowAfter: 10s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: cpu
spec:
  queues: [default]
  runtime: Celery
  image: ghcr.io/arpeggio-dev/celery-app:0.12.0
  celery: { app: tasks, failOnStartupError: true, args: [--loglevel=INFO] }
  concurrency: 2 # processes in each pod
  autoscaling: { minReplicas: 0, maxReplicas: 3, scaleDownDelay: 30s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: gpu
spec:
  queues: [gpu]
  runtime: Celery
  image: ghcr.io/arpeggio-dev/celery-app:0.12.0
  celery: { app: tasks, failOnStartupError: true, args: [--loglevel=INFO] }
  accelerator: { count: 1, check: Skip } # one nvidia.com/gpu for each pod; the demo's are simulated, so there is nothing to check
  autoscaling: { minReplicas: 0, maxReplicas: 2, scaleDownDelay: 30s }
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: io
spec:
  queues: [io]
  runtime: Celery
  image: ghcr.io/arpeggio-dev/celery-app:0.12.0
  celery: { app: tasks, failOnStartupError: true, pool: threads, args: [--loglevel=INFO] } # these tasks mostly wait
  concurrency: 20
  autoscaling: { minReplicas: 0, maxReplicas: 2, scaleDownDelay: 30s }
