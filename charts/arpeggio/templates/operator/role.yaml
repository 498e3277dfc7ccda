{{- if .Values.rbac.create }}
{{- $name := printf "%s-operator" (include "arpeggio.fullname" .) }}
{{- $root := . }}
# Exactly what the operator does: no wildcard, no listing of Secrets, no exec, no roles, no deletion of anything but
# Workflows, and of those only where their ttlAfterFinished or their schedule asks for it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues, workerpools, workflows, workflowtemplates, cronworkflows]
    verbs: [get, list, watch]
  # Created for schedules and for the canvases that Celery clients send to a TaskQueue with canvases, and patched to cancel them,
  # to copy their template into them, and to record that they have run.
  - apiGroups: [arpeggio.dev]
    resources: [workflows]
    verbs: [create, patch, delete]
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues/status, workerpools/status, workflows/status, workflowtemplates/status, cronworkflows/status]
    verbs: [patch]
  # To own Deployments in a way that blocks the deletion of their pool until they are gone.
  - apiGroups: [arpeggio.dev]
    resources: [workerpools/finalizers]
    verbs: [update]
  # Deployments are garbage-collected with their owner; the operator itself deletes none.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [get, list, watch, create, patch]
  {{- if .Capabilities.APIVersions.Has "security.openshift.io/v1" }}
  # OpenShift lets only those who may delete an object set its owner, as a restored pool does to adopt its Deployment.
  - apiGroups: [apps]
    resources: [deployments]
    verbs: [delete]
  {{- end }}
  # To resize a Deployment that no longer passes an admission policy.
  - apiGroups: [apps]
    resources: [deployments/scale]
    verbs: [patch]
  # To follow the pod template of a StatefulSet in a pool's workloadRef.
  - apiGroups: [apps]
    resources: [statefulsets]
    verbs: [get, list, watch]
  # To name an autoscaler that also resizes the Deployment of a pool.
  - apiGroups: [autoscaling]
    resources: [horizontalpodautoscalers]
    verbs: [list]
  # To tell the errors of a release from those of earlier ones, and to restore an earlier one.
  - apiGroups: [apps]
    resources: [replicasets]
    verbs: [list]
  # To name the Services that select the pods of a pool with workloadRef.
  - apiGroups: [""]
    resources: [services]
    verbs: [list]
  # The launcher that the pods of a Celery pool mount. It is garbage-collected with its pool. Those that a pool's template
  # names are read one by one: to end cached results when their data changes, and to see that they exist before an undo.
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [get, create]
  # Only annotations are patched: which pods are idle and are removed first, and which a cluster autoscaler may evict.
  - apiGroups: [""]
    resources: [pods]
    verbs: [get, list, watch, patch]
  # Read by name, to stop the runs of a namespace that is being deleted.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # By name, one by one: connections, and those of a pool's template as for ConfigMaps. Listing would mean reading them all.
  - apiGroups: [""]
    resources: [secrets]
    {{- with .Values.rbac.secretNames }}
    resourceNames:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    verbs: [get]
  # The heartbeat in each namespace with a TaskQueue, by which users see whether an operator is running.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [arpeggio-heartbeat]
    verbs: [create, patch]
  # Listed for the latest reason why the pods of a ReplicaSet are refused, and for volumes that a new pod cannot mount.
  - apiGroups: [events.k8s.io]
    resources: [events]
    verbs: [create, patch, list]
{{- if .Values.watchNamespaces }}
{{- range .Values.watchNamespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ . }}
  labels:
    {{- include "arpeggio.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "arpeggio.serviceAccountName" $root }}
    namespace: {{ $root.Release.Namespace }}
{{- end }}
{{- else }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "arpeggio.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
---
# The Lease by which the operator's pods divide the namespaces, the ConfigMaps in which it remembers the names of queues
# and reports unfinished work, and the Secret with its key.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    verbs: [create]
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [{{ $name }}]
    verbs: [get, update, patch]
  - apiGroups: [""]
    resources: [configmaps]
    verbs: [create]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-queues]
    verbs: [get, update]
  - apiGroups: [""]
    resources: [configmaps]
    resourceNames: [{{ $name }}-work]
    verbs: [get, patch]
  # To write the key back if its Secret is emptied or deleted. With a name, create allows only server-side apply.
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}-key]
    verbs: [get, watch, create, patch]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}-lease
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}-lease
subjects:
  - kind: ServiceAccount
    name: {{ include "arpeggio.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
{{- end }}
