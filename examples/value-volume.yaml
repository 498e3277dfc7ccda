# A connection with a volume for long lists and large results. Worker pods mount it.
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: large-values
spec:
  accessModes: [ReadWriteMany]
  storageClassName: nfs # a class of your cluster that offers this access mode
  resources: { requests: { storage: 50Gi } }
---
apiVersion: v1
kind: Secret
type: arpeggio.dev/connection
metadata:
  name: arpeggio
stringData:
  broker: redis://:PASSWORD@redis.data.svc:6379/0
  results: redis://:PASSWORD@redis.data.svc:6379/0
  values: volume://large-values
