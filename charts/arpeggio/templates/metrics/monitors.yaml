{{- with .Values.metrics }}
{{- if and .serviceMonitor.enabled .podMonitor.enabled }}
{{- fail "metrics.serviceMonitor and metrics.podMonitor are both enabled, so every metric would be scraped twice: enable only one of them" }}
{{- end }}
{{- range $kind, $on := dict "serviceMonitor" .serviceMonitor.enabled "podMonitor" .podMonitor.enabled "prometheusRule" .prometheusRule.enabled "grafanaDashboard" .grafanaDashboard.enabled }}
{{- if and $on (not $.Values.metrics.enabled) }}
{{- fail (printf "metrics.%s.enabled needs metrics.enabled=true" $kind) }}
{{- end }}
{{- end }}
{{- end }}
{{- if .Values.metrics.serviceMonitor.enabled }}
# Headless, because Prometheus scrapes each pod.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "arpeggio.fullname" . }}-metrics
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: metrics
spec:
  clusterIP: None
  # A pod that is not ready has metrics, too.
  publishNotReadyAddresses: true
  selector:
    {{- include "arpeggio.operatorSelector" . | nindent 4 }}
  ports:
    - name: metrics
      port: 8080
      targetPort: metrics
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    {{- with .Values.metrics.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      app.kubernetes.io/name: arpeggio
      app.kubernetes.io/instance: {{ .Release.Name }}
      app.kubernetes.io/component: metrics
  endpoints:
    - port: metrics
      interval: {{ .Values.metrics.serviceMonitor.interval }}
      # The label namespace is that of the queue or pool, not the operator's.
      honorLabels: true
{{- end }}
{{- if .Values.metrics.podMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    {{- with .Values.metrics.podMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  selector:
    matchLabels:
      {{- include "arpeggio.operatorSelector" . | nindent 6 }}
  podMetricsEndpoints:
    - port: metrics
      interval: {{ .Values.metrics.podMonitor.interval }}
      # The label namespace is that of the queue or pool, not the operator's.
      honorLabels: true
{{- end }}
