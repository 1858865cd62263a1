{{- if (.Values.apply).files }}
{{- $apply := .Values.apply }}
{{- $name := printf "%s-apply" (include "roster.fullname" .) }}
{{- $wait := $apply.waitSeconds | default 240 | int }}
{{- $connection := include "roster.jobConnection" (dict "root" . "job" "apply") | fromJson }}
{{- $args := concat (list "apply" "/etc/roster/manifests" "--set=helm" (printf "--wait=%d" $wait)) $connection.args }}
{{- if $apply.prune }}{{ $args = append $args "--prune" }}{{ end }}
{{- if $apply.strict }}{{ $args = append $args "--strict" }}{{ end }}
{{- range $apply.confirm }}{{ $args = append $args (printf "--confirm=%s" .) }}{{ end }}
{{- $mounts := prepend $connection.mounts (dict "name" "manifests" "source" (dict "secret" (dict "secretName" (printf "%s-files" $name) "defaultMode" 0440))) }}
{{- with $apply.gitSecret }}
{{- $args = append $args "--secrets=/etc/roster/git" }}
{{- $mounts = append $mounts (dict "name" "git" "source" (dict "secret" (dict "secretName" . "defaultMode" 0440))) }}
{{- end }}
# A Secret, because these files grant access: the right to edit ConfigMaps must not be enough to change them.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}-files
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
data:
  {{- range $file, $content := $apply.files }}
  {{ regexMatch "\\.(ya?ml|json)$" $file | ternary $file (printf "%s.yaml" $file) | quote }}: {{ kindIs "string" $content | ternary $content (toYaml $content) | b64enc | quote }}
  {{- end }}
---
# A mistake in the files fails the release, and the job stays so that its log can be read.
apiVersion: batch/v1
kind: Job
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  annotations:
    helm.sh/hook: post-install,post-upgrade,post-rollback
    helm.sh/hook-delete-policy: before-hook-creation,hook-succeeded
spec:
  backoffLimit: 0
  activeDeadlineSeconds: {{ add $wait 300 }}
  template:
    metadata:
      labels:
        {{- include "roster.jobLabels" (dict "root" . "component" "apply") | nindent 8 }}
      {{- with (.Values.jobs).podAnnotations }}
      annotations:
        {{- toYaml . | nindent 8 }}
      {{- end }}
    spec:
      {{- include "roster.jobPod" (dict "root" . "component" "apply" "serviceAccount" (include "roster.serviceAccountName" .) "args" $args "env" $connection.env "mounts" $mounts) | nindent 6 }}
{{- end }}
