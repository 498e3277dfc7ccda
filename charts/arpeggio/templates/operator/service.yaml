# A draining worker asks here whether its namespace is being deleted, because its Redis may be gone by then.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
spec:
  selector:
    {{- include "arpeggio.operatorSelector" . | nindent 4 }}
  ports:
    - name: http
      port: 8081
      targetPort: health
