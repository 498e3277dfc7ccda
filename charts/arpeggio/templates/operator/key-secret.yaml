# The key that seals the arguments of sent canvases, and that of the digests of connection Secrets. The operator writes
# it, because Argo CD would generate another each time it renders the chart. Workflows outlast an uninstall, so it does too.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator-key
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
    argocd.argoproj.io/sync-options: Delete=false,Prune=false
type: Opaque
