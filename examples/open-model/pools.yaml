apiVersion: arpeggio.dev/v1alpha1
kind: TaskQueue
metadata: { name: answers }
spec: {}
---
apiVersion: arpeggio.dev/v1alpha1
kind: WorkerPool
metadata: { name: answers }
spec:
  queues: [answers]
  runtime: Celery
  image: registry.example/answers:1
  celery: { app: tasks }
  concurrency: 4 # as many as the server answers at once
  autoscaling: { maxReplicas: 2, tasksPerSlot: 10, idleTimeout: 10m }
  volumes: [{ name: models, mountPath: /models, emptyDir: {} }]
  initContainers:
    - name: fetch-weights
      image: registry.example/answers:1
      command: [python, fetch_weights.py]
      env:
        - name: WEIGHTS_URL
          value: https://huggingface.co/HuggingFaceTB/SmolLM2-360M-Instruct-GGUF/resolve/main/smollm2-360m-instruct-q8_0.gguf
      volumeMounts: [{ name: models, mountPath: /models }]
  neededSidecars: [model]
  sidecars:
    - name: model
      image: ghcr.io/ggml-org/llama.cpp:server
      args: [--model, /models/model.gguf, --host, 0.0.0.0, --port, '8000', --parallel, '4', --ctx-size, '2048']
      volumeMounts: [{ name: models, mountPath: /models }]
      readinessProbe: { httpGet: { path: /health, port: 8000 }, periodSeconds: 2, timeoutSeconds: 5 }
