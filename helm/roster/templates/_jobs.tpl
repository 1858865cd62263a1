{{/* The jobs that are enabled and that the values give no credentials, as JSON: the name of each one's secret by job. */}}
{{- define "roster.jobTokens" -}}
{{- $secrets := dict -}}
{{- range $job, $values := dict "backup" .Values.backup "metrics" .Values.serviceMonitor "apply" .Values.apply -}}
{{- if and (or ($values).enabled ($values).files) (not $values.tokenSecret) (not $values.userSecret) -}}
{{- $_ := set $secrets $job (printf "%s-%s-token" (include "roster.fullname" $) $job) -}}
{{- end -}}
{{- end -}}
{{- toJson $secrets -}}
{{- end -}}

{{/* How the job backup or apply signs in and trusts the server, as JSON with args, env and mounts. Called with a dict of root and job. */}}
{{- define "roster.jobConnection" -}}
{{- $values := get .root.Values .job -}}
{{- $secret := $values.tokenSecret | default $values.userSecret | default (get (include "roster.jobTokens" .root | fromJson) .job) -}}
{{- $key := empty $values.userSecret | ternary "token" "password" -}}
{{- $args := list (printf "--url=%s" (include "roster.url" .root)) (printf "--%s-file=/etc/roster/credentials/%s" $key $key) -}}
{{- $env := list -}}
{{- $mounts := list (include "roster.keyMount" (dict "name" "credentials" "secret" $secret "key" $key "file" $key) | fromYaml) -}}
{{- if $values.userSecret -}}
{{- $args = append $args (printf "--user=$(%s_USER)" (upper .job)) -}}
{{- $env = list (dict "name" (printf "%s_USER" (upper .job)) "valueFrom" (dict "secretKeyRef" (dict "name" $secret "key" "username"))) -}}
{{- end -}}
{{- if include "roster.clientTlsSecret" .root -}}
{{- $args = append $args "--ca-file=/etc/roster/trust/ca.crt" -}}
{{- $mounts = append $mounts (include "roster.trustMount" .root | fromYaml) -}}
{{- end -}}
{{- dict "args" $args "env" $env "mounts" $mounts | toJson -}}
{{- end -}}
