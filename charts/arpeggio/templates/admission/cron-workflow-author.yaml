{{- if .Values.admissionPolicy.enabled }}
{{- $name := printf "%s-cron-workflow-author" (include "arpeggio.fullname" .) }}
# The operator creates the Workflows of a schedule, so the author of its spec must have the right to create Workflows.
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
spec:
  failurePolicy: Fail
  matchConstraints:
    {{- include "arpeggio.matchDefaults" . | nindent 4 }}
    resourceRules:
      - apiGroups: [arpeggio.dev]
        apiVersions: ["*"]
        resources: [cronworkflows]
        operations: [CREATE, UPDATE]
        scope: "*"
  validations:
    - expression: >-
        (request.operation == 'UPDATE' && object.spec == oldObject.spec)
        || authorizer.group('arpeggio.dev').resource('workflows').namespace(request.namespace).check('create').allowed()
      message: a CronWorkflow needs the right to create Workflows in its namespace, because it creates Workflows on your behalf
      reason: Forbidden
    - expression: >-
        ({{ include "arpeggio.keptArgumentsExpression" . }}) && ({{ include "arpeggio.keptValuesExpression" . }})
      message: kubectl apply leaves out keys that are null, so tasks would not receive the null values in args, kwargs, over and template.parameters; use kubectl create, or kubectl apply --server-side
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  name: {{ $name }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
spec:
  policyName: {{ $name }}
  validationActions: [Deny]
{{- end }}
