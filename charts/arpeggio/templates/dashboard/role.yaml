{{- if eq (include "arpeggio.hasDashboard" .) "true" }}
{{- $name := include "arpeggio.dashboardName" . }}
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
# To authenticate and authorize callers. Neither request changes anything.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [authentication.k8s.io]
    resources: [tokenreviews]
    verbs: [create]
  - apiGroups: [authorization.k8s.io]
    resources: [subjectaccessreviews]
    verbs: [create]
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
# The objects that the dashboard lists. It shows each row only to users who may list the object themselves. Everything else, and
# every change, goes to the API server with the caller's token.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-lists
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues, workerpools, workflows, workflowtemplates, cronworkflows]
    verbs: [list, watch]
  - apiGroups: [""]
    resources: [pods]
    verbs: [list, watch]
{{- range (.Values.watchNamespaces | default (list "")) }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ ternary "ClusterRoleBinding" "RoleBinding" (eq . "") }}
metadata:
  name: {{ $name }}-lists
  {{- with . }}
  namespace: {{ . }}
  {{- end }}
  labels:
    {{- include "arpeggio.labels" $root | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: {{ $name }}-lists
subjects:
  - kind: ServiceAccount
    name: {{ $name }}
    namespace: {{ $root.Release.Namespace }}
{{- end }}
{{- end }}
{{- end }}
