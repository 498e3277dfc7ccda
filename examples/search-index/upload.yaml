# A pod that mounts the volume for `kubectl cp`, because the pools have no pod while they are idle.
apiVersion: v1
kind: Pod
metadata: { name: upload }
spec:
  terminationGracePeriodSeconds: 1
  securityContext: # the user and groups of the workers, which read the files
    { runAsNonRoot: true, runAsUser: 1000, runAsGroup: 0, fsGroup: 65532, fsGroupChangePolicy: OnRootMismatch }
  containers:
    - name: upload
      image: python:3.15-slim
      command: [sleep, infinity]
      volumeMounts: [{ name: data, mountPath: /data }]
  volumes: [{ name: data, persistentVolumeClaim: { claimName: search-index } }]
