{{- if .Values.admissionPolicy.enabled }}
{{- $name := printf "%s-canvas-queue-author" (include "arpeggio.fullname" .) }}
# The operator creates Workflows for the canvases sent to such a queue, so its author needs permission to create Workflows.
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
        resources: [taskqueues]
        operations: [CREATE, UPDATE]
        scope: "*"
  validations:
    - expression: >-
        !has(object.spec.canvases) || (request.operation == 'UPDATE' && object.spec == oldObject.spec)
        || authorizer.group('arpeggio.dev').resource('workflows').namespace(request.namespace).check('create').allowed()
      message: a TaskQueue with canvases needs the right to create Workflows in its namespace, because it creates Workflows on your behalf
      reason: Forbidden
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
