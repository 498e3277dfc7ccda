{{- if and .Values.rbac.create .Values.rbac.aggregate }}
{{- $name := include "arpeggio.fullname" . }}
# Added to the cluster's own roles: whoever may view, edit or administer a namespace may do so with Arpeggio's objects.
# A WorkerPool runs pods, so making one belongs to admin.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-view
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-view: "true"
rules:
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues, workerpools, workflows, workflowtemplates, cronworkflows]
    verbs: [get, list, watch]
  - apiGroups: [data.arpeggio.dev]
    resources: [backlogs, canvasruns, pastworkflows, poolcosts, tasksummaries, taskworkers]
    verbs: [get, list]
  - apiGroups: [data.arpeggio.dev]
    resources: [pooltrends, queuetrends, runlookups, workflowprogresses]
    verbs: [get]
  # The operator's heartbeat, by which the plugin and the dashboard say that status is out of date.
  - apiGroups: [coordination.k8s.io]
    resources: [leases]
    resourceNames: [arpeggio-heartbeat]
    verbs: [get, list]
  # The data API shows these only to those who may also get pods/log, as view may.
  - apiGroups: [data.arpeggio.dev]
    resources: [tasklogs]
    verbs: [get, list]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-edit
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-edit: "true"
rules:
  - apiGroups: [arpeggio.dev]
    resources: [workflows, workflowtemplates, cronworkflows]
    verbs: [create, update, patch, delete, deletecollection]
  # Runs without a Workflow: to patch one is to cancel, suspend or retry it, or to ask for its Workflow.
  - apiGroups: [data.arpeggio.dev]
    resources: [canvasruns]
    verbs: [patch]
  - apiGroups: [arpeggio.dev]
    resources: [workerpools/scale]
    verbs: [get, update, patch]
  # Arguments of tasks are data, as Secrets are: view does not show them. To patch a dead letter is to send it again.
  - apiGroups: [data.arpeggio.dev]
    resources: [deadletters]
    verbs: [get, list, patch, delete, deletecollection]
  - apiGroups: [data.arpeggio.dev]
    resources: [queuedtasks]
    verbs: [get, list, delete, deletecollection]
  # Whoever may get unsealedworkflows also sees the values of sent canvases in canvasruns and pastworkflows.
  - apiGroups: [data.arpeggio.dev]
    resources: [celeryjobs, mapresults, unsealedworkflows]
    verbs: [get]
  - apiGroups: [data.arpeggio.dev]
    resources: [sealrequests]
    verbs: [create]
  # The name of a cache entry is a hash of its arguments, against which guesses can be tested.
  - apiGroups: [data.arpeggio.dev]
    resources: [cacheentries]
    verbs: [get, list]
  # To delete a running task is to revoke it.
  - apiGroups: [data.arpeggio.dev]
    resources: [runningtasks]
    verbs: [get, delete]
  - apiGroups: [data.arpeggio.dev]
    resources: [keybacklogs, taskattempts, taskfailures, taskresults, workflowtasks]
    verbs: [get, list]
  - apiGroups: [data.arpeggio.dev]
    resources: [backlogs, cacheentries]
    verbs: [delete, deletecollection]
  - apiGroups: [data.arpeggio.dev]
    resources: [pastworkflows]
    verbs: [delete]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-admin
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [arpeggio.dev]
    resources: [taskqueues, workerpools]
    verbs: [create, update, patch, delete, deletecollection]
  # For kubectl arpeggio leave. The patch is accepted only for a TaskQueue with spec.leaving.
  - apiGroups: [data.arpeggio.dev]
    resources: [backlogs]
    verbs: [patch]
---
# A signal may be an approval, so edit does not include it. But edit reads Secrets, and so can forge one in Redis.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-signal
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    rbac.authorization.k8s.io/aggregate-to-admin: "true"
rules:
  - apiGroups: [data.arpeggio.dev]
    resources: [signals]
    verbs: [create]
---
# Starts and follows runs. Unlike edit, it has no access to Secrets or pods, and cannot change a template.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  name: {{ $name }}-run
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
rules:
  - apiGroups: [arpeggio.dev]
    resources: [workflows]
    verbs: [create, get, list, watch]
  - apiGroups: [arpeggio.dev]
    resources: [workflowtemplates]
    verbs: [get, list, watch]
{{- end }}
