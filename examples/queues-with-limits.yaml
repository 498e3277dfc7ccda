# Two queues of one pool. The limits of the queue "mail" protect the service that its tasks call. The queue "orders" gets most
# of the workers, and its shops take turns. Put the image with your tasks into the pool, then:
# kubectl apply -n NAMESPACE -f queues-with-limits.yaml
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: mail
spec:
  routes: [send_email, 'newsletter.*'] # these tasks go here
  rateLimit: 5/s # a task begins every 200 ms
  maxInFlight: 20 # tasks at workers at the same time
  retry: { maxRetries: 5, backoff: 10s } # for tasks without a retry of their own
  deadLetters: { maxKept: 1000, ttl: 7d } # keep the newest 1000 messages that no worker could handle, for a week
  etaWaitsIn: Redis # the default: a countdown needs no pod, and meets these limits when it is due. Worker: as in Celery
  paused: false # true: workers take no task from this queue; running tasks go on
---
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: orders
spec:
  routes: ['orders.*']
  weight: 3 # three tasks begin for each one of mail, while both have work
  perKey: { key: kwargs.shop, maxInFlight: 2 } # shops take turns, and each has two tasks at workers at most
  unique: # of the calls for one order only the newest runs, after five seconds without another
    - { task: orders.reindex, key: 'args[0]', keep: Last, debounce: 5s }
  largeValues: { above: 256Ki } # no effect until the connection names an object store: value-store-connection.yaml
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: shop
spec:
  queues: [mail, orders]
  image: 'registry.example/my-tasks:1' # the image with your tasks
  autoscaling: { minReplicas: 0, maxReplicas: 4 }
