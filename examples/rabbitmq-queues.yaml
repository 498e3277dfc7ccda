# A Celery app on RabbitMQ that keeps its own queue arguments and its own result store. It needs rabbitmq-connection.yaml.
# Put the image and the module of your app into the pool, then: kubectl apply -n NAMESPACE -f rabbitmq-queues.yaml
apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata:
  name: orders
spec:
  queueType: quorum
  queueArguments: # the same as queue_arguments in the app's task_queues
    x-dead-letter-exchange: failed
    x-delivery-limit: 20
  etaWaitsIn: Redis # countdowns need no pod, but are lost if Redis loses its data
  inFlightRecord: Synchronous # Redis knows of each task before it begins. The default, Batched, costs less CPU time
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata:
  name: shop
spec:
  queues: [orders]
  runtime: Celery
  image: 'registry.example/shop:1' # the image with your app
  celery:
    app: shop
    failOnStartupError: true
    keep: [ResultBackend] # results stay where the app says, even in a Redis of its own
  autoscaling: { minReplicas: 1, maxReplicas: 4 }
