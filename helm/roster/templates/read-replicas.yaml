{{- if (.Values.readReplicas).enabled }}
{{- $name := printf "%s-replica" (include "roster.fullname" .) }}
{{- $role := dict "root" . "replica" true }}
{{- /* Defaults are repeated here, because 'helm upgrade --reuse-values' from an earlier chart brings none. */}}
{{- $scaling := .Values.readReplicas.autoscaling | default dict }}
{{- $replicas := include "roster.replicaCount" . | fromJson }}
{{- if not (include "roster.clustered" .) }}
{{- fail "readReplicas needs a certificate for the members, and this single server has none: set tls.existingSecret to a secret that exists, or certManager.members=true" }}
{{- end }}
{{- range ((.Values.affinity).podAntiAffinity).requiredDuringSchedulingIgnoredDuringExecution }}
{{- if not (contains "roster.dev/role" (toJson .)) }}
{{- fail "affinity has a required podAntiAffinity, by which read replicas could keep a voter from being scheduled: add {key: roster.dev/role, operator: NotIn, values: [replica]} to its matchExpressions" }}
{{- end }}
{{- end }}
apiVersion: apps/v1
kind: Deployment
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  annotations:
    roster.dev/replica-count: {{ quote $replicas.mark }}
spec:
  {{- if hasKey $replicas "count" }}
  replicas: {{ int $replicas.count }}
  {{- end }}
  # One at a time: each new pod copies the whole state, and the clients of each old one reconnect.
  strategy:
    rollingUpdate:
      maxSurge: 1
      maxUnavailable: 0
  selector:
    {{- include "roster.roleSelector" $role | nindent 4 }}
  template:
    {{- include "roster.memberPod" $role | nindent 4 }}
{{- if .Values.podDisruptionBudget.enabled }}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  maxUnavailable: 1
  selector:
    {{- include "roster.roleSelector" $role | nindent 4 }}
{{- end }}
{{- if $scaling.enabled }}
{{- $min := $scaling.minReplicas | default 2 | int }}
{{- $max := $scaling.maxReplicas | default 10 | int }}
{{- if gt $min $max }}
{{- fail (printf "readReplicas.autoscaling.minReplicas is %d, above maxReplicas, %d: lower it, or raise maxReplicas" $min $max) }}
{{- end }}
{{- $resources := .Values.readReplicas.resources | default .Values.resources | default dict }}
{{- if not (or $scaling.metrics ($resources.requests).cpu ($resources.limits).cpu) }}
{{- fail "readReplicas.autoscaling needs a CPU request: set readReplicas.resources.requests.cpu, or readReplicas.autoscaling.metrics" }}
{{- end }}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  scaleTargetRef:
    apiVersion: apps/v1
    kind: Deployment
    name: {{ $name }}
  minReplicas: {{ $min }}
  maxReplicas: {{ $max }}
  metrics:
    {{- with $scaling.metrics }}
    {{- toYaml . | nindent 4 }}
    {{- else }}
    - type: Resource
      resource:
        name: cpu
        target:
          type: Utilization
          averageUtilization: {{ $scaling.targetCPUUtilizationPercentage | default 70 }}
    {{- end }}
  behavior:
    {{- with $scaling.behavior }}
    {{- toYaml . | nindent 4 }}
    {{- else }}
    # Clients move to a new replica gradually, so the load follows with a delay.
    scaleUp:
      stabilizationWindowSeconds: 60
      policies:
        - {type: Pods, value: 2, periodSeconds: 120}
    scaleDown:
      stabilizationWindowSeconds: 600
      policies:
        - {type: Pods, value: 1, periodSeconds: 300}
    {{- end }}
{{- end }}
{{- end }}
