{{- if .Values.networkPolicy.enabled }}
# Only the kubelet's probes, draining workers and metrics scrapers connect to the operator. Probes come from the node, which no policy blocks.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "arpeggio.operatorSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - namespaceSelector: {}
          podSelector:
            matchExpressions: [{ key: arpeggio.dev/pool, operator: Exists }]
      ports:
        - port: health
    {{- if .Values.metrics.enabled }}
    - ports:
        - port: metrics
    {{- end }}
{{- end }}
