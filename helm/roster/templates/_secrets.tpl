{{/* Which provider wraps data keys; empty if the values name no key management service. */}}
{{- define "roster.keyProvider" -}}
{{- $secrets := .Values.secrets | default dict -}}
{{- $services := list -}}
{{- if ($secrets.transit).address -}}{{- $services = append $services "transit" -}}{{- end -}}
{{- if ($secrets.awsKms).key -}}{{- $services = append $services "aws-kms" -}}{{- end -}}
{{- $provider := $secrets.provider | default (join "," $services) -}}
{{- if and $provider (not (has $provider (append $services "local"))) -}}
{{- fail (printf "secrets.provider is %q: name one of those that are configured, %s" ($secrets.provider | default "") (append $services "local" | join ", ")) -}}
{{- end -}}
{{- $provider -}}
{{- end -}}

{{/* The files for Vault, as JSON: sources of a projected volume at /etc/roster/vault-files, by file name. */}}
{{- define "roster.vaultFiles" -}}
{{- $files := dict -}}
{{- $transit := (.Values.secrets).transit | default dict -}}
{{- $token := (.Values.secrets).vaultToken | default dict -}}
{{- $auth := $transit.auth | default "kubernetes" -}}
{{- if or $token.enabled (and $transit.address (eq $auth "kubernetes")) -}}
{{- $source := dict "path" "token" "expirationSeconds" 3600 -}}
{{- with dig "audience" "vault" $token -}}{{- $_ := set $source "audience" . -}}{{- end -}}
{{- $_ := set $files "token" (dict "serviceAccountToken" $source) -}}
{{- end -}}
{{- if $transit.address -}}
{{- if and (ne $auth "token") (not $transit.role) -}}
{{- fail (printf "secrets.transit.role is empty: name the role for the auth method %s" $auth) -}}
{{- end -}}
{{- if and (ne $auth "kubernetes") (not $transit.credentialSecret) -}}
{{- fail "secrets.transit.credentialSecret is empty: name a secret whose key 'credential' holds the token or secret id" -}}
{{- end -}}
{{- range $file, $name := dict "credential" $transit.credentialSecret "ca.crt" $transit.caSecret -}}
{{- if $name -}}{{- $_ := set $files $file (dict "secret" (dict "name" $name "items" (list (dict "key" $file "path" $file)))) -}}{{- end -}}
{{- end -}}
{{- end -}}
{{- toJson $files -}}
{{- end -}}

{{/* The server's properties for Vault and AWS KMS, in the form of roster.authProperties. */}}
{{- define "roster.keyProperties" -}}
{{- $files := include "roster.vaultFiles" . | fromJson -}}
{{- $secrets := dict "provider" (include "roster.keyProvider" .) -}}
{{- if $files.token -}}{{- $_ := set $secrets "kubernetesTokenFile" "/etc/roster/vault-files/token" -}}{{- end -}}
{{- $properties := dict "roster.secrets" $secrets -}}
{{- if ((.Values.secrets).transit).address -}}
{{- $transit := merge (omit .Values.secrets.transit "credentialSecret" "caSecret") (dict "auth" "kubernetes") -}}
{{- if $files.credential -}}{{- $_ := set $transit "credentialFile" "/etc/roster/vault-files/credential" -}}{{- end -}}
{{- if get $files "ca.crt" -}}{{- $_ := set $transit "caFile" "/etc/roster/vault-files/ca.crt" -}}{{- end -}}
{{- $_ := set $properties "roster.secrets.transit" $transit -}}
{{- end -}}
{{- if ((.Values.secrets).awsKms).key -}}{{- $_ := set $properties "roster.secrets.awsKms" .Values.secrets.awsKms -}}{{- end -}}
{{- toJson $properties -}}
{{- end -}}

{{/* Rejects an upgrade that has lost the values of the service in use. Called like roster.checkMasterKey. */}}
{{- define "roster.checkKeyProvider" -}}
{{- $secrets := .root.Values.secrets | default dict -}}
{{- $settings := include "roster.settings" .root | fromJson -}}
{{- $kept := dict "local" true "transit" (or ($secrets.transit).address $settings.rostersecretstransitaddress) "aws-kms" (or ($secrets.awsKms).key $settings.rostersecretsawskmskey) -}}
{{- range (dig "containers" list .pod | first | default dict).env -}}
{{- if and (eq .name "ROSTER_SECRETS_PROVIDER") .value (not (get $kept (toString .value))) (not $settings.rostersecretsprovider) -}}
{{- fail (printf "the members have their master key in %s, which the values no longer name: keep it, set secrets.provider to its successor, and run 'secrets rotate-master' before you remove it" .value) -}}
{{- end -}}
{{- end -}}
{{- end -}}
