{{- if .Values.metrics.grafanaDashboard.enabled }}
# Grafana's sidecar finds the dashboard by its label.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "arpeggio.fullname" . }}-dashboard
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    {{- toYaml .Values.metrics.grafanaDashboard.labels | nindent 4 }}
  {{- with .Values.metrics.grafanaDashboard.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
data:
  arpeggio.json: |-
    {{- .Files.Get "files/grafana-dashboard.json" | nindent 4 }}
{{- end }}
