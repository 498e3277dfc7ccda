# A connection with an object store for long lists and large results.
apiVersion: v1
kind: Secret
type: arpeggio.dev/connection
metadata:
  name: arpeggio
stringData:
  broker: redis://:PASSWORD@redis.data.svc:6379/0
  results: redis://:PASSWORD@redis.data.svc:6379/0
  values: s3://BUCKET/PREFIX?endpoint=https://minio.data.svc:9000
  valuesAccessKey: ACCESS_KEY
  valuesSecretKey: SECRET_KEY
