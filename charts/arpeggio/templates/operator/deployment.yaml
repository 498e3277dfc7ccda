apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ include "arpeggio.fullname" . }}-operator
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: operator
spec:
  replicas: {{ .Values.replicas }}
  selector:
    matchLabels:
      {{- include "arpeggio.operatorSelector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "arpeggio.operatorSelector" . | nindent 8 }}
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
      serviceAccountName: {{ include "arpeggio.serviceAccountName" . }}
      enableServiceLinks: false
      # As process 1 of its container the operator would miss a SIGTERM that comes before it listens.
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
        - name: operator
          image: {{ include "arpeggio.image" . | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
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
            - name: ARPEGGIO_LEASE_NAME
              value: {{ include "arpeggio.fullname" . }}-operator
            - name: ARPEGGIO_KEY_SECRET
              value: {{ include "arpeggio.fullname" . }}-operator-key
            {{- if eq (toString .Values.divideWork) "false" }}
            - name: ARPEGGIO_DIVIDE_WORK
              value: "false"
            {{- end }}
            {{- with .Values.busyNamespaces }}
            - name: ARPEGGIO_BUSY_NAMESPACES
              value: {{ join "," . | quote }}
            {{- end }}
            - name: ARPEGGIO_WATCH_NAMESPACES
              value: {{ join "," .Values.watchNamespaces | quote }}
            - name: ARPEGGIO_ALLOWED_HOSTS
              value: {{ join "," .Values.connections.allowedHosts | quote }}
            {{- with .Values.connections.identityPlaces }}
            - name: ARPEGGIO_IDENTITY_PLACES
              value: {{ join "," . | quote }}
            {{- end }}
            - name: ARPEGGIO_SHARED_CONNECTIONS
              value: {{ include "arpeggio.sharedConnections" . | quote }}
            - name: ARPEGGIO_WORKER_IMAGE
              value: {{ include "arpeggio.workerImage" . | quote }}
            - name: ARPEGGIO_ALLOWED_POD_ANNOTATIONS
              value: {{ join "," .Values.allowedPodAnnotations | quote }}
            {{- with .Values.allowedPodLabels }}
            - name: ARPEGGIO_ALLOWED_POD_LABELS
              value: {{ join "," . | quote }}
            {{- end }}
            {{- with .Values.rootAndHostPathNamespaces }}
            {{- if not $.Values.admissionPolicy.enabled }}
            {{- fail "rootAndHostPathNamespaces needs admissionPolicy.enabled, or every author of a WorkerPool could use the root user and the hostPath volumes of any Deployment there: enable the policy, or empty the list" }}
            {{- end }}
            - name: ARPEGGIO_ROOT_AND_HOST_PATH_NAMESPACES
              value: {{ join "," . | quote }}
            {{- end }}
            {{- if .Values.forbidRoot }}
            - name: ARPEGGIO_FORBID_ROOT
              value: "true"
            {{- end }}
            - name: ARPEGGIO_CHECKS_POOL_AUTHORS
              value: {{ .Values.admissionPolicy.enabled | quote }}
            - name: ARPEGGIO_NAMESPACE_CHOOSES_USER
              value: {{ include "arpeggio.namespaceChoosesUser" . | quote }}
            - name: ARPEGGIO_SHOW_RESULTS
              value: {{ .Values.showResults | quote }}
            {{- with .Values.cache }}
            - name: ARPEGGIO_CACHE_MAX_ENTRIES
              value: {{ int64 .maxEntries | quote }}
            - name: ARPEGGIO_CACHE_MAX_BYTES
              value: {{ int64 .maxBytes | quote }}
            - name: ARPEGGIO_CACHE_MAX_LARGE_BYTES
              value: {{ int64 .maxLargeBytes | quote }}
            {{- end }}
            - name: ARPEGGIO_HISTORY_MAX_RUNS
              value: {{ int .Values.history.maxRuns | quote }}
            - name: ARPEGGIO_HISTORY_MAX_AGE
              value: {{ .Values.history.maxAge | quote }}
            {{- if eq (toString .Values.history.keepValues) "false" }}
            - name: ARPEGGIO_HISTORY_KEEP_VALUES
              value: "false"
            {{- end }}
            {{- with (.Values.workflowDefaults).ttlAfterFinished }}
            - name: ARPEGGIO_DEFAULT_TTL_AFTER_FINISHED
              value: {{ . | quote }}
            {{- end }}
            {{- with (.Values.records).maxAge }}
            - name: ARPEGGIO_RECORDS_MAX_AGE
              value: {{ . | quote }}
            {{- end }}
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
            {{- if (.Values.timeZones).configMap }}
            - name: ICU_TIMEZONE_FILES_DIR
              value: /etc/arpeggio/time-zones
            {{- end }}
            - name: ARPEGGIO_MAX_RESULT_BYTES
              value: {{ include "arpeggio.maxResultBytes" . | quote }}
            - name: ARPEGGIO_MAX_LIST_BYTES
              value: {{ include "arpeggio.maxListBytes" . | quote }}
            # Without a limit, this is the node's allocatable amount.
            - name: ARPEGGIO_MEMORY_BYTES
              valueFrom:
                resourceFieldRef:
                  resource: limits.memory
                  divisor: "1"
            - name: ARPEGGIO_LOG_LEVEL
              value: {{ .Values.logLevel }}
            - name: ARPEGGIO_HEALTH_PORT
              value: "8081"
            - name: ARPEGGIO_OPERATOR_ADDRESS
              value: {{ include "arpeggio.fullname" . }}-operator.{{ .Release.Namespace }}.svc:8081
            {{- if .Values.metrics.enabled }}
            - name: ARPEGGIO_METRICS_PORT
              value: "8080"
            {{- if hasKey .Values.metrics "taskNames" }}
            - name: ARPEGGIO_METRICS_TASK_NAMES
              value: {{ .Values.metrics.taskNames | quote }}
            {{- end }}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - name: health
              containerPort: 8081
            {{- if .Values.metrics.enabled }}
            - name: metrics
              containerPort: 8080
            {{- end }}
          # On a node that is short of CPU, startup may take minutes. A shorter limit would cause a restart loop.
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
            # A leader that hangs loses its lease within seconds anyway. Killing a slow one would add load to a starved node.
            failureThreshold: 12
          readinessProbe:
            httpGet:
              path: /readyz
              port: health
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            {{- toYaml .Values.resources | nindent 12 }}
      {{- include "arpeggio.mountedFiles" (dict "history" .Values.history.postgresSecret "timeZones" (.Values.timeZones).configMap) }}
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
      topologySpreadConstraints:
        {{- if .Values.topologySpreadConstraints }}
        {{- toYaml .Values.topologySpreadConstraints | nindent 8 }}
        {{- else }}
        - maxSkew: 1
          topologyKey: kubernetes.io/hostname
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "arpeggio.operatorSelector" . | nindent 14 }}
        {{- end }}
