# All pods share the index. Set storageClassName if your default class cannot do ReadWriteMany.
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: search-index }
spec:
  accessModes: [ReadWriteMany]
  resources: { requests: { storage: 1Gi } }
