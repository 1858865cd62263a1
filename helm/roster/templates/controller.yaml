{{- /* All objects of the controller are in this file, so that 'helm template --show-only' renders it for a cluster without a server. */}}
{{- if (.Values.controller).enabled }}
{{- $controller := .Values.controller }}
{{- if and $controller.addresses (not (and $controller.cluster $controller.tokenSecret)) }}
{{- fail "controller.addresses needs controller.tokenSecret and controller.cluster. Give each cluster its own name: controllers with the same name remove each other's instances" }}
{{- end }}
{{- $name := printf "%s-controller" (include "roster.fullname" .) }}
{{- $cluster := $controller.cluster | default "kubernetes" }}
{{- $labels := include "roster.controllerLabels" . }}
{{- $metadata := dict "name" $name "namespace" .Release.Namespace "labels" (fromYaml $labels) | toYaml }}
{{- $namespaces := include "roster.controllerNamespaces" . | fromJson }}
{{- $audience := ((.Values.auth).kubernetes).audience | default "roster" }}
{{- $roster := dict "addresses" ($controller.addresses | default (list (include "roster.url" .))) "tokenFile" "/etc/roster/credentials/token" }}
{{- $trust := dict }}
{{- if $controller.caSecret }}
{{- $trust = include "roster.keyMount" (dict "name" "trust" "secret" $controller.caSecret "key" "ca.crt" "file" "ca.crt") | fromYaml }}
{{- else if and (not $controller.addresses) (include "roster.clientTlsSecret" .) }}
{{- $trust = include "roster.trustMount" . | fromYaml }}
{{- end }}
{{- if $trust }}{{ $_ := set $roster "caFile" "/etc/roster/trust/ca.crt" }}{{ end }}
{{- $kubernetes := dict "addresses" (list "https://kubernetes.default.svc") "tokenFile" "/etc/roster/kubernetes/token" "caFile" "/etc/roster/kubernetes/ca.crt" }}
{{- $settings := dict "cluster" $cluster "namespace" .Release.Namespace "name" $name "audience" $audience "listen" "http://0.0.0.0:7402" "roster" $roster "kubernetes" $kubernetes "namespaces" $namespaces }}
{{- with $controller.formerNamespaces }}{{ $_ := set $settings "formerNamespaces" . }}{{ end }}
apiVersion: v1
kind: ServiceAccount
metadata:
  {{- $metadata | nindent 2 }}
automountServiceAccountToken: false
---
# The controller writes its status here.
apiVersion: v1
kind: ConfigMap
metadata:
  {{- $metadata | nindent 2 }}
---
{{ include "roster.controllerRole" (dict "root" . "name" $name "namespace" .Release.Namespace "rules" (include "roster.controllerOwnRules" $name)) }}
{{- range $namespace, $selection := $namespaces }}
---
{{ include "roster.controllerRole" (dict "root" $ "name" (printf "%s-sync" $name) "namespace" $namespace "rules" (include "roster.controllerRules" $selection)) }}
{{- range ($selection.secrets).items }}
---
# The controller fills it, and so needs no right to create or list Secrets.
apiVersion: v1
kind: Secret
metadata:
  name: {{ include "roster.controllerSecretName" . }}
  namespace: {{ quote $namespace }}
  labels:
    {{- $labels | nindent 4 }}
    roster.dev/controller: {{ quote $cluster }}
  annotations:
    roster.dev/source: {{ quote . }}
type: Opaque
{{- end }}
{{- end }}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  {{- $metadata | nindent 2 }}
spec:
  replicas: {{ $controller.replicaCount | default 2 }}
  selector:
    matchLabels:
      {{- include "roster.controllerSelectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels:
        {{- mergeOverwrite (fromYaml $labels) ($controller.podLabels | default dict) (include "roster.controllerSelectorLabels" . | fromYaml) | toYaml | nindent 8 }}
      {{- with $controller.podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      serviceAccountName: {{ $name }}
      automountServiceAccountToken: false
      enableServiceLinks: false
      {{- include "roster.podSecurity" . | nindent 6 }}
      {{- range $key, $value := pick .Values "imagePullSecrets" "nodeSelector" "tolerations" "priorityClassName" }}
      {{- if $value }}
      {{- dict $key $value | toYaml | nindent 6 }}
      {{- end }}
      {{- end }}
      topologySpreadConstraints:
        - topologyKey: kubernetes.io/hostname
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              {{- include "roster.controllerSelectorLabels" . | nindent 14 }}
      containers:
        - name: controller
          image: {{ $controller.image | default (printf "%s-controller:%s" .Values.image.repository (.Values.image.tag | default .Chart.AppVersion)) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          terminationMessagePolicy: FallbackToLogsOnError
          env:
            - name: ROSTER_CONTROLLER_SETTINGS
              value: {{ toJson $settings | quote }}
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: http
              containerPort: 7402
          startupProbe:
            httpGet: {path: /metrics, port: http}
            periodSeconds: 2
            failureThreshold: 90
          readinessProbe:
            httpGet: {path: /metrics, port: http}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /metrics, port: http}
            timeoutSeconds: 5
          resources:
            {{- $controller.resources | default (dict "requests" (dict "cpu" "100m" "memory" "256Mi") "limits" (dict "memory" "256Mi")) | toYaml | nindent 12 }}
          {{- include "roster.containerSecurity" . | nindent 10 }}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
            - {name: kubernetes, mountPath: /etc/roster/kubernetes, readOnly: true}
            - {name: credentials, mountPath: /etc/roster/credentials, readOnly: true}
            {{- if $trust }}
            - {name: trust, mountPath: /etc/roster/trust, readOnly: true}
            {{- end }}
      volumes:
        - name: tmp
          emptyDir: {}
        - name: kubernetes
          projected:
            defaultMode: 0440
            sources:
              - serviceAccountToken: {path: token, expirationSeconds: 3600}
              - configMap: {name: kube-root-ca.crt, items: [{key: ca.crt, path: ca.crt}]}
        - name: credentials
          projected:
            defaultMode: 0440
            sources:
              {{- if $controller.tokenSecret }}
              - secret: {name: {{ quote $controller.tokenSecret }}, items: [{key: token, path: token}]}
              {{- else }}
              - serviceAccountToken: {path: token, expirationSeconds: 3600, audience: {{ quote $audience }}}
              {{- end }}
        {{- with $trust }}
        - name: trust
          {{- toYaml .source | nindent 10 }}
        {{- end }}
{{- if ($controller.podMonitor).enabled }}
---
apiVersion: monitoring.coreos.com/v1
kind: PodMonitor
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (dict) (($controller.podMonitor).labels | default (.Values.serviceMonitor).labels | default dict) (fromYaml $labels) | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels:
      {{- include "roster.controllerSelectorLabels" . | nindent 6 }}
  podMetricsEndpoints:
    - port: http
      path: /metrics
      interval: {{ (.Values.serviceMonitor).interval | default "30s" }}
      relabelings:
        # What the rules look for.
        - action: replace
          targetLabel: job
          replacement: roster-controller
{{- end }}
{{- end }}
