{{- if eq (include "arpeggio.hasDataApi" .) "true" }}
{{- $name := include "arpeggio.dataApiName" . }}
{{- $root := . }}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
{{- if .Values.rbac.create }}
---
# Cluster-wide permissions of the data API: to authorize callers, and to register and remove its APIService. This role
# owns the APIService, so uninstalling the chart deletes it.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
  - apiGroups: [apiregistration.k8s.io]
    resources: [apiservices]
    resourceNames: [v1alpha1.data.arpeggio.dev]
    verbs: [get, create, patch, delete]
  - apiGroups: [""]
    resources: [namespaces]
    resourceNames: [{{ .Release.Namespace | quote }}]
    verbs: [get]
  - apiGroups: [rbac.authorization.k8s.io]
    resources: [clusterroles]
    resourceNames: [{{ $name }}]
    verbs: [get]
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
    name: {{ $name }}
    namespace: {{ .Release.Namespace }}
---
# For the operator: it removes the registration of a data API that cannot be reached, which would keep namespaces from
# being deleted.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-registration
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [apiregistration.k8s.io]
    resources: [apiservices]
    resourceNames: [v1alpha1.data.arpeggio.dev]
    verbs: [get, delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  name: {{ $name }}-registration
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-registration
subjects:
  - kind: ServiceAccount
    name: {{ include "arpeggio.serviceAccountName" . }}
    namespace: {{ .Release.Namespace }}
---
# What it reads of the namespaces that the operator serves, to find their queues.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-queues
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues, workflows]
    verbs: [get, list]
  # To seal the copy of a run that an app started from a template.
  - apiGroups: [arpeggio.dev]
    resources: [workflowtemplates]
    verbs: [get]
  # To find the connection that keeps a pool's trend, and the pools whose apps keep the results of dropped tasks.
  - apiGroups: [arpeggio.dev]
    resources: [workerpools]
    verbs: [get, list]
  # One by one: nothing is shown of a namespace that is being deleted.
  - apiGroups: [""]
    resources: [namespaces]
    verbs: [get]
  # By name, one by one, and used only if it is a connection.
  - apiGroups: [""]
    resources: [secrets]
    {{- with .Values.rbac.secretNames }}
    resourceNames:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    verbs: [get]
{{- range (.Values.watchNamespaces | default (list "")) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "ClusterRoleBinding" "RoleBinding" (eq . "") }}
metadata:
  name: {{ $name }}-queues
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "arpeggio.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-queues
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $root.Release.Namespace }}
{{- end }}
---
# The Secret with its certificate, the key of sealed Workflows, and its pods: the last one to stop removes the APIService.
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ $name }}]
    verbs: [get, patch]
  - apiGroups: [""]
    resources: [secrets]
    resourceNames: [{{ include "arpeggio.fullname" . }}-operator-key]
    verbs: [get]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .Release.Namespace }}
---
# To read the client CA with which the API server authenticates itself. Every cluster has this role for the servers of aggregated APIs.
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: {{ $name }}
  namespace: kube-system
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: extension-apiserver-authentication-reader
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ .Release.Namespace }}
{{- end }}
{{- end }}
