# As a user of that chart had them: every value is set, and each to something else than its default where it may be.
nameOverride: arpeggio
fullnameOverride: arpeggio
commonLabels: { team: ml }
imagePullSecrets: [{ name: registry }]
image: { registry: registry.example, repository: arpeggio/operator, tag: '1', digest: '', pullPolicy: Always }
workerImage: registry.example/arpeggio/worker:1
podUser: fixed
allowedPodAnnotations: ['prometheus.io/*']
allowedPodLabels: [team, 'kueue.x-k8s.io/*']
rootAndHostPathNamespaces: [other]
forbidRoot: true
replicas: 3
divideWork: false
busyNamespaces: [default]
logLevel: warn
showResults: false
watchNamespaces: [default, other]
payloads: { maxResultBytes: 2097152, maxListBytes: 33554432 }
cache: { maxEntries: 1000, maxBytes: 1048576, maxLargeBytes: 1073741824 }
timeZones: { configMap: time-zones }
history: { maxRuns: 500, maxAge: 2160h, keepValues: false, postgresSecret: history }
workflowDefaults: { ttlAfterFinished: 7d }
shareProcessNamespace: false
records: { maxAge: 6h }
connections:
  allowedHosts: [redis.data, '*.example.com', '*.{namespace}.svc']
  identityPlaces: ['s3://values/{namespace}?region=eu-west-1']
sharedConnections: [[default, other]]
dataApi:
  enabled: true
  replicas: 2
  port: 10260
  healthPort: 10261
  hostNetwork: true
  resources: { requests: { cpu: 20m, memory: 200Mi }, limits: { memory: 1Gi } }
dashboard:
  enabled: true
  replicas: 2
  resources: { requests: { cpu: 20m, memory: 200Mi }, limits: { memory: 1Gi } }
  ingress: { host: arpeggio.example.com, className: nginx, tlsSecretName: tls, externalTls: true, annotations: { example.com/tier: internal } }
  allowedFrom: [{ namespaceSelector: { matchLabels: { role: ingress } } }]
metrics:
  enabled: true
  taskNames: 20
  serviceMonitor: { enabled: true, interval: 1m, labels: { release: monitoring } }
  podMonitor: { enabled: false, interval: 1m, labels: { release: monitoring } }
  prometheusRule: { enabled: true, labels: { release: monitoring }, runbookUrl: 'https://example.com/alerts' }
  grafanaDashboard: { enabled: true, labels: { grafana_dashboard: 'yes' }, annotations: { folder: ml } }
crds: { install: true, keep: true }
admissionPolicy: { enabled: true }
serviceAccount: { create: true, name: runner, annotations: { example.com/role: runner } }
rbac: { create: true, aggregate: false, secretNames: [arpeggio] }
resources: { requests: { cpu: 200m, memory: 256Mi }, limits: { memory: 2Gi } }
podDisruptionBudget: { enabled: true }
networkPolicy: { enabled: true }
nodeSelector: { kubernetes.io/os: linux }
tolerations: [{ key: system, operator: Exists }]
affinity: { nodeAffinity: {} }
topologySpreadConstraints: []
priorityClassName: system-cluster-critical
podAnnotations: { example.com/scrape: 'true' }
podLabels: { tier: control }
extraEnv: [{ name: TZ, value: UTC }]
redis:
  enabled: true
  podLabels: { tier: data }
  image: registry.example/valkey:8
  imagePullPolicy: Always
  connectionNamespaces: [default, other]
  password: an0example0that0is0long0enough00
  persistence: { enabled: true, size: 2Gi, storageClass: fast }
  resources: { requests: { cpu: 100m, memory: 128Mi }, limits: { memory: 1Gi } }
  nodeSelector: { kubernetes.io/os: linux }
  tolerations: [{ key: system, operator: Exists }]
rabbitmq:
  enabled: true
  podLabels: { tier: data }
  image: registry.example/rabbitmq:4
  imagePullPolicy: Always
  persistence: { enabled: true, size: 2Gi, storageClass: fast }
  resources: { requests: { cpu: 200m, memory: 512Mi }, limits: { memory: 2Gi } }
  nodeSelector: { kubernetes.io/os: linux }
  tolerations: [{ key: system, operator: Exists }]
