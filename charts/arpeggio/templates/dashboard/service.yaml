{{- if eq (include "arpeggio.hasDashboard" .) "true" }}
apiVersion: v1
kind: Service
metadata:
  name: {{ include "arpeggio.dashboardName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    # kubectl arpeggio dashboard finds the Service by it.
    app.kubernetes.io/component: dashboard
spec:
  selector:
    {{- include "arpeggio.dashboardSelector" . | nindent 4 }}
  ports:
    - name: http
      port: 80
      targetPort: http
{{- with .Values.dashboard.ingress }}
{{- if .host }}
{{- if not (or .tlsSecretName .externalTls) }}
{{- fail (printf "dashboard.ingress.host is %s without TLS, so users' tokens would be sent unencrypted: set dashboard.ingress.tlsSecretName, or set dashboard.ingress.externalTls=true if TLS ends before the Ingress" .host) }}
{{- end }}
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "arpeggio.dashboardName" $ }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" $ | nindent 4 }}
  {{- with .annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .className }}
  ingressClassName: {{ . }}
  {{- end }}
  {{- with .tlsSecretName }}
  tls:
    - hosts: [{{ $.Values.dashboard.ingress.host | quote }}]
      secretName: {{ . }}
  {{- end }}
  rules:
    - host: {{ .host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "arpeggio.dashboardName" $ }}
                port:
                  name: http
{{- end }}
{{- end }}
{{- if .Values.networkPolicy.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "arpeggio.dashboardName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "arpeggio.dashboardSelector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - ports:
        - port: http
      {{- with .Values.dashboard.allowedFrom }}
      from:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
{{- end }}
