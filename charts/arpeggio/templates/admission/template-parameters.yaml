{{- if .Values.admissionPolicy.enabled }}
{{- $name := printf "%s-template-parameters" (include "arpeggio.fullname" .) }}
# Checks the author's right, and default and enum of each parameter. The rules of a CRD cannot see values that have no schema.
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
        resources: [workflowtemplates]
        operations: [CREATE, UPDATE]
        scope: "*"
  variables:
    - name: parameters
      expression: >-
        has(object.spec.parameters) && object.spec.parameters != null ? object.spec.parameters : []
    - name: wrongType
      expression: >-
        variables.parameters.filter(p,
        !((has(p.default) && p.default != null ? [p.default] : []) + (has(p.enum) && p.enum != null ? p.enum : [])).all(v,
        p.type == 'string' ? type(v) == string : p.type == 'boolean' ? type(v) == bool : p.type == 'array' ? type(v) == list
        : p.type == 'object' ? type(v) == map
        : p.type in ['number', 'float'] ? type(v) == int || type(v) == double || (type(v) == map && '$float' in v)
        : type(v) == int || (type(v) == double && (v > 9e18 || v < -9e18 || double(int(v)) == v))))
    - name: notListed
      expression: >-
        variables.parameters.filter(p, has(p.default) && p.default != null && has(p.enum) && p.enum != null && !(p.default in p.enum))
  validations:
    # CronWorkflows and canvas queues run the current version of a template, so its author decides what their Workflows do.
    - expression: >-
        (request.operation == 'UPDATE' && object.spec == oldObject.spec)
        || authorizer.group('arpeggio.dev').resource('workflows').namespace(request.namespace).check('create').allowed()
      message: a WorkflowTemplate needs the right to create Workflows in its namespace, because it defines what Workflows run
      reason: Forbidden
    - expression: size(variables.wrongType) == 0
      messageExpression: >-
        'spec.parameters: the default and each entry of enum of ' + string(variables.wrongType[0].name) + ' must have its type, ' + string(variables.wrongType[0].type)
    - expression: size(variables.notListed) == 0
      messageExpression: >-
        'spec.parameters: the default of ' + string(variables.notListed[0].name) + ' is not in its enum; add it there, or choose another default'
    - expression: >-
        {{ include "arpeggio.keptArgumentsExpression" . }}
      message: kubectl apply leaves out keys that are null, so tasks would not receive the null values in args, kwargs and over; use kubectl create, or kubectl apply --server-side
    - expression: >-
        {{ include "arpeggio.keptDefaultsExpression" . }}
      message: kubectl apply leaves out keys that are null, so tasks would not receive the null values in a parameter's default; use kubectl create, or kubectl apply --server-side
    - expression: >-
        {{ include "arpeggio.keptValuesExpression" . }}
      message: kubectl apply leaves out keys that are null, so tasks would not receive the null values in template.parameters; remove the key, or use kubectl create or kubectl apply --server-side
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
