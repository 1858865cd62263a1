{{- $urls := list (include "roster.url" .) }}
{{- $tls := include "roster.clientTlsSecret" . }}
{{- /* Each member too, unless the certificate is one of which the chart does not know that it names them. */}}
{{- if or (not $tls) (and (.Values.certManager).clients (not (.Values.certManager).dnsNames)) }}
{{- range $ordinal := until (int .Values.replicaCount) }}
{{- $urls = append $urls (printf "%s://%s:7400" (include "roster.scheme" $) (include "roster.memberHost" (dict "root" $ "ordinal" $ordinal))) }}
{{- end }}
{{- end }}
{{- $args := list "ready" (printf "--url=%s" (join "," $urls)) "--wait=120" }}
{{- $mounts := list }}
{{- if $tls }}
{{- $args = append $args "--ca-file=/etc/roster/trust/ca.crt" }}
{{- $mounts = append $mounts (include "roster.trustMount" . | fromYaml) }}
{{- end }}
# 'helm test': the service leads to a member, and members know a leader, have caught up and take new data.
apiVersion: v1
kind: Pod
metadata:
  name: {{ include "roster.fullname" . }}-test
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.jobLabels" (dict "root" . "component" "test") | nindent 4 }}
  annotations:
    helm.sh/hook: test
    helm.sh/hook-delete-policy: before-hook-creation
    {{- with (.Values.jobs).podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  {{- include "roster.jobPod" (dict "root" . "component" "test" "serviceAccount" (include "roster.serviceAccountName" .) "args" $args "mounts" $mounts) | nindent 2 }}
