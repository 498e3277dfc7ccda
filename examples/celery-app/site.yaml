# The Django site, as any Deployment: it gets the address of the broker and needs no rights in the cluster.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: site
spec:
  selector: { matchLabels: { app: site } }
  template:
    metadata: { labels: { app: site } }
    spec:
      containers:
        - name: site
          image: ghcr.io/arpeggio-dev/celery-app:0.12.0
          command: [python, web.py, runserver, --noreload, '0.0.0.0:8000']
          env:
            - name: CELERY_BROKER_URL
              valueFrom: { secretKeyRef: { name: arpeggio, key: broker } }
            - name: CELERY_RESULT_BACKEND
              valueFrom: { secretKeyRef: { name: arpeggio, key: results } }
          readinessProbe: { httpGet: { path: /, port: 8000 }, periodSeconds: 1 }
---
apiVersion: v1
kind: Service
metadata:
  name: site
spec:
  selector: { app: site }
  ports: [{ port: 80, targetPort: 8000 }]
