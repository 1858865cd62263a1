{{- /* Also rendered when members use another secret, since Helm 3 cannot roll back to a secret that the release has dropped. */}}
{{- $name := printf "%s-master-key" (include "roster.fullname" .) }}
{{- $own := include "roster.namesOwnSecret" (dict "root" . "given" $name "suffix" "master-key") }}
{{- if or $own (include "roster.makesMasterKey" .) }}
{{- $kept := lookup "v1" "Secret" .Release.Namespace $name }}
# Without this key nobody can read the secrets of configuration, nor those in backups. So nothing can replace it (immutable), also where
# the chart is rendered without a look at what is there, and it stays when the release is uninstalled.
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  annotations:
    helm.sh/resource-policy: keep
immutable: true
data:
  {{- if $kept }}
  {{- toYaml $kept.data | nindent 2 }}
  {{- else }}
  {{- /* As 'bin/roster master-key' makes one: 32 random bytes, and the first 4 of a SHA-256 over prefix and bytes. Of the functions that
  templates have, only the one for addresses makes bytes of hexadecimal digits. */}}
  {{- $prefix := "roster-master-1." }}
  {{- $secret := randBytes 32 | b64dec }}
  {{- $digits := printf "%s%s" $prefix $secret | sha256sum | trunc 8 }}
  {{- $check := (urlParse (regexReplaceAll "(..)" $digits "%${1}" | printf "/%s")).path | trimPrefix "/" }}
  {{- $text := printf "%s%s" $secret $check | b64enc | replace "+" "-" | replace "/" "_" }}
  master-key: {{ printf "%s%s\n" $prefix $text | b64enc }}
  {{- end }}
{{- end }}
