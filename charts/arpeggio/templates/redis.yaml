{{- if .Values.redis.enabled }}
{{- $root := . }}
{{- $name := printf "%s-redis" (include "arpeggio.fullname" .) }}
{{- $password := include "arpeggio.serverPassword" . }}
{{- $conf := include "arpeggio.redisConf" (dict "password" $password "namespaces" .Values.redis.connectionNamespaces "memoryLimit" (dig "limits" "memory" "" (.Values.redis.resources | default dict))) }}
# FOR TRYING OUT ONLY: one copy, no backup, no TLS.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: redis
  annotations:
    # Worker pods and the volume outlast an uninstall. A new password would lock those pods out with their tasks.
    helm.sh/resource-policy: keep
stringData:
  # The password of the administrator account. Each namespace gets its own account.
  password: {{ $password | quote }}
  redis.conf: |
    {{- $conf | nindent 4 }}
{{- range .Values.redis.connectionNamespaces }}
{{- $account := printf "namespace-%s:%s" . (include "arpeggio.redisPassword" (dict "password" $password "namespace" .)) }}
---
apiVersion: v1
kind: Secret
metadata:
  name: arpeggio
  namespace: {{ . }}
  labels:
    {{- /* An upgrade must leave these labels alone: the operator that it replaces may restart workers for any change. */}}
    {{- $labels := omit (include "arpeggio.labels" $root | fromYaml) "helm.sh/chart" "app.kubernetes.io/version" }}
    {{- $existing := dig "metadata" "labels" dict (lookup "v1" "Secret" . "arpeggio") }}
    {{- merge $labels (pick $existing "helm.sh/chart" "app.kubernetes.io/version") | toYaml | nindent 4 }}
  annotations:
    # Namespaces share this Redis, and SCAN would show them each other's keys.
    arpeggio.dev/ignore-scan-denied: "true"
type: arpeggio.dev/connection
{{- if $root.Values.rabbitmq.enabled }}
data: # where Helm removes the key again when RabbitMQ is switched off
  management: {{ printf "http://%s:15672" (include "arpeggio.rabbitmqHost" $root) | b64enc }}
{{- end }}
stringData:
  {{- if $root.Values.rabbitmq.enabled }}
  broker: amqp://{{ $account }}@{{ include "arpeggio.rabbitmqHost" $root }}:5672/{{ . }}
  keyPrefix: "" # not left out: Helm would keep the one that was there before
  {{- else }}
  broker: redis://{{ $account }}@{{ include "arpeggio.redisHost" $root }}:6379/0
  keyPrefix: "{{ . }}:"
  {{- end }}
  results: redis://{{ $account }}@{{ include "arpeggio.redisHost" $root }}:6379/0
  resultKeyPrefix: "{{ . }}:"
{{- end }}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: redis
spec:
  replicas: 1
  serviceName: {{ $name }}
  selector:
    matchLabels:
      {{- include "arpeggio.redisSelector" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- include "arpeggio.redisSelector" . | nindent 8 }}
        {{- with .Values.redis.podLabels }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
      annotations:
        # Redis reads its accounts when it starts: a new account restarts the pod. The data remains on its disk.
        checksum/config: {{ sha256sum $conf }}
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      {{- with .Values.imagePullSecrets }}
      imagePullSecrets:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      securityContext:
        runAsNonRoot: true
        {{- if eq (include "arpeggio.namespaceChoosesUser" .) "false" }}
        runAsUser: 999
        runAsGroup: 999
        fsGroup: 999
        {{- end }}
        seccompProfile:
          type: RuntimeDefault
      containers:
        - name: redis
          image: {{ .Values.redis.image | quote }}
          imagePullPolicy: {{ .Values.redis.imagePullPolicy }}
          command: [redis-server, /etc/redis/redis.conf]
          securityContext:
            {{- include "arpeggio.containerSecurityContext" . | nindent 12 }}
          env:
            # For redis-cli, in the probes and by hand.
            - name: REDISCLI_AUTH
              valueFrom:
                secretKeyRef:
                  name: {{ $name }}
                  key: password
          ports:
            - name: redis
              containerPort: 6379
          startupProbe:
            tcpSocket:
              port: redis
            periodSeconds: 1
            failureThreshold: 120
          livenessProbe:
            tcpSocket:
              port: redis
            periodSeconds: 10
            failureThreshold: 6
          readinessProbe:
            # An error reply, such as LOADING, counts as a failure.
            exec:
              command: [redis-cli, -e, ping]
            periodSeconds: 2
            timeoutSeconds: 2
          resources:
            {{- toYaml .Values.redis.resources | nindent 12 }}
          volumeMounts:
            - name: data
              mountPath: /data
            - name: config
              mountPath: /etc/redis
              readOnly: true
      {{- with .Values.redis.nodeSelector }}
      nodeSelector:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- with .Values.redis.tolerations }}
      tolerations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
      volumes:
        - name: config
          secret:
            secretName: {{ $name }}
            items:
              - key: redis.conf
                path: redis.conf
        {{- if not .Values.redis.persistence.enabled }}
        - name: data
          emptyDir: {}
        {{- end }}
  {{- if .Values.redis.persistence.enabled }}
  volumeClaimTemplates:
    - apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        {{- with .Values.redis.persistence.storageClass }}
        storageClassName: {{ . }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.redis.persistence.size }}
  {{- end }}
---
apiVersion: v1
kind: Service
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "arpeggio.labels" . | nindent 4 }}
    app.kubernetes.io/component: redis
spec:
  selector:
    {{- include "arpeggio.redisSelector" . | nindent 4 }}
  ports:
    - name: redis
      port: 6379
      targetPort: redis
{{- end }}
