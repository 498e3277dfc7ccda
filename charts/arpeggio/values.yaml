# Every value is described in values.schema.json, which rejects unknown keys.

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

# The image of WorkerPools without spec.image. Defaults to the base worker image of this version, next to the operator's image:
# registry.example/arpeggio/operator gives registry.example/arpeggio/worker. It contains no tasks; build your images FROM it.
workerImage: ""

# The user ID of all pods. fixed: 65532 (Redis: 999). namespace: the ID that the namespace assigns, as OpenShift requires.
podUser: auto # namespace on OpenShift, else fixed

# Annotations that WorkerPools may set on their pods, such as prometheus.io/* or proxy.istio.io/config. None by default,
# because some annotations grant permissions, for example a cloud IAM role.
allowedPodAnnotations: []
# Labels that WorkerPools may set on their pods, such as azure.workload.identity/use, kueue.x-k8s.io/* or team.
allowedPodLabels: []
# Namespaces in which a WorkerPool with workloadRef keeps its hostPath volumes, and root even with an image or command of its own.
rootAndHostPathNamespaces: []
# A WorkerPool that runs the pod of its workloadRef unchanged keeps that pod's user, root too. true: no pool runs as root,
# not even in rootAndHostPathNamespaces.
forbidRoot: false

replicas: 2 # operator pods partition the namespaces, and fail over to each other
divideWork: true # false: one pod is the leader for all namespaces, and the others are standbys
busyNamespaces: [] # each gets a dedicated operator pod, as long as one pod remains for the other namespaces
logLevel: info
showResults: true # show small final results, task progress and error messages in the status of Workflows
watchNamespaces: [] # empty: all

# Defaults for new Workflows, except those that Argo CD or Flux would create and run again. See docs/watch/operations-on-runs.md.
workflowDefaults:
  ttlAfterFinished: "" # such as 24h or 7d; if empty, a Workflow without its own stays

# Size limits for values in Workflows, in bytes. A larger value fails with ResultTooLarge. See docs/look-up/limits.md before you raise them.
payloads:
  maxResultBytes: 1048576 # one task's result: 1 KiB to 64 MiB
  maxListBytes: 16777216 # a list of results in one message: up to 256 MiB, and no less than maxResultBytes

# Limits of the task result cache, per namespace. Above a limit, the least recently used results are evicted. See docs/write/cache.md.
cache:
  maxEntries: 200000 # 0 disables the cache
  maxBytes: 134217728 # in Redis: 128 MiB
  maxLargeBytes: 107374182400 # in the value store: 100 GiB

# The history of finished runs, which remains after their Workflows are deleted: kubectl get pastworkflows.
history:
  maxRuns: 2000 # per namespace; 0 keeps none
  maxAge: 720h
  keepValues: true # the parameters, images and small result of each run
  postgresSecret: "" # a Secret in the operator's namespace with a PostgreSQL URL in the key url; that database keeps all runs for maxAge

# Retention in Redis for records of finished work: attempts and their counts, logs, past runs and their costs. See docs/operate/redis-sizing.md.
records:
  maxAge: "" # such as 6h; if empty, each kind of record has its default retention

# Time zone data for CronWorkflows that is newer than the data in the operator's image. See docs/operate/production.md.
timeZones:
  configMap: "" # in the operator's namespace, with ICU's file zoneinfo64.res

connections:
  # Hosts that connection Secrets may point to: redis.prod, redis.prod:6379, *.example.com, or * for any host but
  # loopback and link-local addresses. {namespace} is the Secret's namespace, as in "*.{namespace}.svc".
  allowedHosts: ["*"]
  # Object stores for which the operator uses its own IAM role: "s3://values/{namespace}?region=eu-west-1". See docs/write/large-values.md.
  identityPlaces: []

# Groups of namespaces that may share one server, database and prefix: [[team-a, team-b]].
sharedConnections: []

# Serves dead letters, waiting tasks and results to kubectl, with the caller's RBAC permissions.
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

# A web UI for Workflows, queues and pools, with the signed-in user's RBAC permissions. Reach it by kubectl port-forward or an Ingress.
dashboard:
  enabled: null
  replicas: 1
  resources:
    requests: { cpu: 10m, memory: 128Mi }
    limits: { memory: 512Mi }
  ingress:
    host: "" # empty: no Ingress
    className: ""
    tlsSecretName: "" # required with a host, unless externalTls is true
    externalTls: false # TLS ends before the Ingress, as at a cloud load balancer
    annotations: {}
  # Who may connect if networkPolicy.enabled is true, as in a NetworkPolicy. Empty: any pod.
  allowedFrom: []

crds:
  install: true
  keep: true # helm uninstall keeps the CRDs and all their objects

admissionPolicy:
  # Makes the spec of Workflows immutable, requires permission to create pods for writing a WorkerPool, and keeps Helm from
  # deleting a hook Workflow or uninstalling while there is work.
  enabled: true

serviceAccount:
  create: true
  name: ""
  annotations: {}

rbac:
  create: true
  # Adds permissions for Arpeggio's objects to the built-in ClusterRoles view, edit and admin.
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

# The operator's Prometheus metrics: docs/watch/metrics.md.
metrics:
  enabled: false
  # Maximum number of task names per namespace. Each adds about 40 series.
  taskNames: 100
  # Enable only one of these two.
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
shareProcessNamespace: true # false, for a policy: a pod that is stopped while it starts may use its whole grace period
extraEnv: []

# FOR TRYING OUT ONLY: a single Redis with one disk, without replication, backups or TLS. In production, run your own
# Redis and put its URL in a connection Secret.
redis:
  enabled: false
  podLabels: {}
  image: docker.io/valkey/valkey:9.1.4@sha256:3ab0eca823ebbf0fe352476ebac330ac9e5f14b592b9a954eab296d341e81b0e
  imagePullPolicy: IfNotPresent
  # Namespaces that get a connection Secret named arpeggio for this Redis, each with an account that can access only its own keys.
  connectionNamespaces: []
  password: "" # for both bundled servers; generated once if empty, and kept by an uninstall. Set it if you use Argo CD or helm template
  persistence:
    enabled: true
    size: 1Gi
    storageClass: ""
  resources:
    requests: { cpu: 50m, memory: 64Mi }
    limits: { memory: 512Mi } # maxmemory is half of it
  nodeSelector: {}
  tolerations: []

# FOR TRYING OUT ONLY: a single RabbitMQ with one disk, without replication, backups or TLS. Needs redis.enabled, for the results.
# The connections of redis.connectionNamespaces then use it as their broker.
rabbitmq:
  enabled: false
  podLabels: {}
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
