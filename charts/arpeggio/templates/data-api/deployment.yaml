{{- if eq (include "arpeggio.hasDataApi" .) "true" }}
# Serves the contents of queues to kubectl. It runs independently of the operator.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "arpeggio.dataApiName" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: data-api
spec:
  replicas: {{ .Values.dataApi.replicas }}
  {{- if .Values.dataApi.hostNetwork }}
  # A new pod cannot start on a node while the old one has its ports.
  strategy:
    type: RollingUpdate
    rollingUpdate: { maxSurge: 0, maxUnavailable: 1 }
  {{- end }}
  selector:
    matchLabels:
      {{- include "arpeggio.dataApiSelector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "arpeggio.dataApiSelector" . | nindent 8 }}
        {{- with .Values.commonLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
        {{- with .Values.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      {{- with .Values.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ include "arpeggio.dataApiName" . }}
      {{- if .Values.dataApi.hostNetwork }}
      hostNetwork: true
      dnsPolicy: ClusterFirstWithHostNet
      {{- end }}
      enableServiceLinks: false
      shareProcessNamespace: {{ ne (toString .Values.shareProcessNamespace) "false" }}
      terminationGracePeriodSeconds: 30
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.priorityClassName }}
      priorityClassName: {{ . }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if eq (include "arpeggio.namespaceChoosesUser" .) "false" }}
        runAsUser: 65532
        runAsGroup: 65532
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: data-api
          image: {{ include "arpeggio.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          command: [/usr/local/bin/node, --max-semi-space-size=16, --liftoff-only, /app/data-api.mjs]
          securityContext:
            {{- include "arpeggio.containerSecurityContext" . | nindent 12 }}
          env:
            - name: ARPEGGIO_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: ARPEGGIO_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: ARPEGGIO_DATA_API_SERVICE
              value: {{ include "arpeggio.dataApiName" . }}
            - name: ARPEGGIO_KEY_SECRET
              value: {{ include "arpeggio.fullname" . }}-operator-key
            - name: ARPEGGIO_DATA_API_PORT
              value: {{ int (.Values.dataApi.port | default 8443) | quote }}
            - name: ARPEGGIO_WATCH_NAMESPACES
              value: {{ join "," .Values.watchNamespaces | quote }}
            - name: ARPEGGIO_ALLOWED_HOSTS
              value: {{ join "," .Values.connections.allowedHosts | quote }}
            - name: ARPEGGIO_SHARED_CONNECTIONS
              value: {{ include "arpeggio.sharedConnections" . | quote }}
            {{- with .Values.history.postgresSecret }}
            - name: ARPEGGIO_HISTORY_POSTGRES
              valueFrom:
                secretKeyRef:
                  name: {{ . }}
                  key: url
                  # Without a history, Workflows still run.
                  optional: true
            - name: ARPEGGIO_HISTORY_SECRET
              value: {{ . }}
            - name: ARPEGGIO_HISTORY_CA_FILE
              value: /etc/arpeggio/history/ca.crt
            - name: ARPEGGIO_HISTORY_URL_FILE
              value: /etc/arpeggio/history/url
            {{- end }}
            - name: ARPEGGIO_LOG_LEVEL
              value: {{ .Values.logLevel }}
            - name: ARPEGGIO_HEALTH_PORT
              value: {{ int (.Values.dataApi.healthPort | default 8081) | quote }}
          ports:
            - name: https
              containerPort: {{ int (.Values.dataApi.port | default 8443) }}
            - name: health
              containerPort: {{ int (.Values.dataApi.healthPort | default 8081) }}
          startupProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 1
            timeoutSeconds: 5
            failureThreshold: 600
          livenessProbe:
            httpGet:
              path: /healthz
              port: health
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            {{- toYaml .Values.dataApi.resources | nindent 12 }}
      {{- include "arpeggio.mountedFiles" (dict "history" .Values.history.postgresSecret) }}
      {{- with .Values.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.affinity }}
      affinity:
        {{- toYaml . | nindent 8 }}
      {{- end }}
{{- end }}
