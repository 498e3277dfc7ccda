# The Redis that a Celery app has anyway, and the connection that tells Arpeggio where it is. A project that has a Redis
# needs the connection only.
apiVersion: v1
kind: Secret
type: arpeggio.dev/connection
metadata:
  name: arpeggio
stringData:
  broker: redis://redis.celery-app.svc:6379/0
  results: redis://redis.celery-app.svc:6379/0
---
apiVersion: v1
kind: Service
metadata:
  name: redis
spec:
  selector: { app: redis }
  ports: [{ port: 6379 }]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: redis
spec:
  selector: { matchLabels: { app: redis } }
  template:
    metadata: { labels: { app: redis } }
    spec:
      containers:
        - name: redis
          image: docker.io/valkey/valkey:9.1.4
          args:
            [
              redis-server,
              --appendonly,
              'yes',
              --maxmemory,
              256mb,
              --maxmemory-policy,
              noeviction,
              --protected-mode,
              'no',
            ]
          readinessProbe: { tcpSocket: { port: 6379 }, periodSeconds: 1 }
