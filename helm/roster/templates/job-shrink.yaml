{{- $replicas := int .Values.replicaCount }}
{{- if and (include "roster.shrinks" .) (lt $replicas 7) }}
{{- $name := include "roster.fullname" . }}
{{- $running := lookup "apps/v1" "StatefulSet" .Release.Namespace $name }}
{{- $fewer := lt $replicas (dig "spec" "replicas" 0 $running | int) }}
{{- /* A rollback runs the hooks that were rendered with the revision to which it goes back, so every revision has this one. */}}
{{- $hooks := or $fewer (not (include "roster.sees" .)) | ternary "pre-upgrade,pre-rollback" "pre-rollback" }}
{{- $args := list "shrink"
  (printf "--keep=%s" (include "roster.members" (dict "root" . "ordinals" (until $replicas))))
  (printf "--remove=%s" (include "roster.members" (dict "root" . "ordinals" (untilStep $replicas 7 1))))
  "--certificates=/etc/roster/cluster-tls" }}
{{- if not $fewer }}
{{- $args = append $args "--if-running=true" }}
{{- end }}
{{- /* The job runs before the release changes, so it takes what the members have now. With Argo CD there may be nothing yet. */}}
{{- $secret := include "roster.tlsSecret" . }}
{{- $account := include "roster.sees" . | empty | ternary "default" (include "roster.serviceAccountName" .) }}
{{- if $fewer }}
{{- $account = dig "spec" "template" "spec" "serviceAccountName" $account $running }}
{{- range dig "spec" "template" "spec" "volumes" list $running }}
{{- if eq .name "cluster-tls" }}{{ $secret = .secret.secretName }}{{ end }}
{{- end }}
{{- end }}
{{- $mount := dict "name" "cluster-tls" "source" (dict "secret" (dict "secretName" $secret "defaultMode" 0440 "optional" true)) }}
# Takes members out of the cluster before their pods go. If it fails, Helm changes nothing, and the job stays so that its log can be read.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}-shrink
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: {{ $hooks }}
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  # Helm waits for five minutes, and nobody is to be removed after it has given up.
  activeDeadlineSeconds: 280
  template:
    metadata:
      labels:
        {{- include "roster.jobLabels" (dict "root" . "component" "shrink") | nindent 8 }}
      {{- with (.Values.jobs).podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "roster.jobPod" (dict "root" . "component" "shrink" "serviceAccount" $account "args" $args "mounts" (list $mount)) | nindent 6 }}
{{- end }}
