# Every value is described in values.schema.json, which refuses unknown and misspelt ones.

nameOverride: ""
fullnameOverride: ""
commonLabels: {}
imagePullSecrets: []

# The operator.
image:
  registry: ghcr.io
  repository: arpeggio-dev/operator
  tag: "" # the chart's appVersion
  digest: ""
  pullPolicy: IfNotPresent

# For WorkerPools that name no image of their own. Empty: the plain worker image of this version, beside the operator's:
# of registry.example and arpeggio/operator that is registry.example/arpeggio/worker. It holds no tasks; yours are made FROM it.
workerImage: ""

# The user of all pods: fixed is 65532 (Redis: 999), namespace the one that the namespace gives them, as OpenShift demands.
podUser: auto # namespace on OpenShift, else fixed

# Annotations that WorkerPools may give their pods: prometheus.io/*, proxy.istio.io/config. None when empty: some
# annotations give a pod rights, in a cloud say.
allowedPodAnnotations: []
# The same for labels: azure.workload.identity/use, kueue.x-k8s.io/*, team.
allowedPodLabels: []

replicas: 2 # they divide the namespaces, and take over from each other
divideWork: true # false: one leads in all namespaces, and the others stand by
busyNamespaces: [] # each gets an operator of its own, as long as one is left for the rest
logLevel: info
showResults: true # small final results, reports of tasks and messages of their errors in the status of Workflows
watchNamespaces: [] # empty: all

# What values of Workflows may weigh, in bytes; what is larger fails with ResultTooLarge. See docs/look-up/limits.md before you raise it.
payloads:
  maxResultBytes: 1048576 # one task's result: 1 KiB to 64 MiB
  maxListBytes: 16777216 # a list of results, as one message carries it: up to 256 MiB, and no less than maxResultBytes

# The results that tasks with cache keep, for each namespace. Beyond a bound, those used longest ago go. See docs/write/cache.md.
cache:
  maxEntries: 200000 # 0 keeps none
  maxBytes: 134217728 # in Redis: 128 MiB
  maxLargeBytes: 107374182400 # in the store of large values: 100 GiB

# Ended runs that stay findable after their Workflow is gone: kubectl get pastworkflows.
history:
  maxRuns: 2000 # of each namespace; 0 keeps none
  maxAge: 720h
  postgresSecret: "" # a Secret beside the operator whose key url names a PostgreSQL, which keeps all of them for maxAge

# What Redis keeps about finished work: attempts and their counts, logs, past runs and their costs. See docs/operate/redis-sizing.md.
records:
  maxAge: "" # such as 6h; empty leaves each record its own lifetime

# Newer rules for the time zones of CronWorkflows than the operator's image has. See docs/operate/production.md.
timeZones:
  configMap: "" # beside the operator, with ICU's file zoneinfo64.res

connections:
  # Hosts that connection Secrets may name: redis.prod, redis.prod:6379, *.example.com, or * for any host but
  # loopback and link-local addresses.
  allowedHosts: ["*"]
  # Object stores for which the operator uses its own IAM role: "s3://values/{namespace}?region=eu-west-1". See docs/write/large-values.md.
  identityPlaces: []

# Groups of namespaces that may share one server, database and prefix: [[team-a, team-b]].
sharedConnections: []

# Dead letters, waiting tasks and results for kubectl, under the rights of whoever asks.
dataApi:
  enabled: null
  replicas: 1
  # For control planes that cannot reach every port of every pod: docs/watch/data-api.md.
  port: 8443
  healthPort: 8081
  hostNetwork: false
  resources:
    requests: { cpu: 10m, memory: 160Mi }
    limits: { memory: 512Mi }

# Workflows, queues and pools in a browser, under the rights of whoever looks: kubectl port-forward, or an Ingress.
dashboard:
  enabled: null
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 128Mi }
    limits: { memory: 512Mi }
  ingress:
    host: "" # empty: no Ingress
    className: ""
    tlsSecretName: ""
    annotations: {}
  # Who may connect if networkPolicy.enabled is true, as in a NetworkPolicy. Empty: any pod.
  allowedFrom: []

crds:
  install: true
  keep: true # CRDs, and with them all objects, outlive helm uninstall

admissionPolicy:
  # Freezes the spec of Workflows, and asks of who writes a WorkerPool that he may create pods himself.
  enabled: true

serviceAccount:
  create: true
  name: ""
  annotations: {}

rbac:
  create: true
  # Adds viewing and editing of Arpeggio's objects to the cluster's own roles view, edit and admin.
  aggregate: true
  # Names of the connection Secrets that the operator may read; empty: any name. It may never list Secrets.
  secretNames: []

resources:
  requests: { cpu: 100m, memory: 192Mi }
  limits: { memory: 1Gi }
podDisruptionBudget:
  enabled: true
networkPolicy:
  enabled: false

# What the operator measures, for Prometheus: docs/watch/metrics.md.
metrics:
  enabled: false
  # Names of tasks in each namespace. One costs some forty series.
  taskNames: 100
  # Of these two one is enough.
  serviceMonitor: { enabled: false, interval: 30s, labels: {} }
  podMonitor: { enabled: false, interval: 30s, labels: {} }
  # What each alert means: docs/watch/alerts.md.
  prometheusRule: { enabled: false, labels: {}, runbookUrl: "" }
  grafanaDashboard: { enabled: false, labels: { grafana_dashboard: "1" }, annotations: {} }

nodeSelector: {}
tolerations: []
affinity: {}
topologySpreadConstraints: []
priorityClassName: ""
podAnnotations: {}
podLabels: {}
extraEnv: []

# FOR TRYING OUT ONLY: one Redis with one disk, without replica, backup or TLS. For anything that matters, run a Redis
# of your own and name it in a connection Secret.
redis:
  enabled: false
  image: docker.io/valkey/valkey:8.1.12@sha256:5032c4dd7abe08d6fd9382054608183e2bf1f7e3895ef619b8784698454325f7
  imagePullPolicy: IfNotPresent
  # Namespaces that get a connection Secret named arpeggio for this Redis, each with an account that reaches its own keys alone.
  connectionNamespaces: []
  password: "" # of both bundled servers; empty: made once. Argo CD and helm template need one
  persistence:
    enabled: true
    size: 1Gi
    storageClass: ""
  resources:
    requests: { cpu: 50m, memory: 64Mi }
    limits: { memory: 512Mi } # maxmemory is half of it
  nodeSelector: {}
  tolerations: []

# FOR TRYING OUT ONLY: one RabbitMQ with one disk, without replica, backup or TLS. Needs redis.enabled, for the results.
# The connections of redis.connectionNamespaces then have it as broker.
rabbitmq:
  enabled: false
  image: docker.io/library/rabbitmq:4.2
  imagePullPolicy: IfNotPresent
  persistence:
    enabled: true
    size: 1Gi
    storageClass: ""
  resources:
    requests: { cpu: 100m, memory: 256Mi }
    limits: { memory: 1Gi }
  nodeSelector: {}
  tolerations: []
