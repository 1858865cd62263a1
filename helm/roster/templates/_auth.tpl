{{/* Whether members fetch the keys of service account tokens from the API server, which needs a token and the cluster's CA: empty if not. */}}
{{- define "roster.callsApiServer" -}}
{{- $kubernetes := include "roster.kubernetesAuth" . | fromJson -}}
{{- $from := $kubernetes.keysFrom | default "auto" -}}
{{- $internal := regexMatch "^https://kubernetes\\.default(\\.svc[^/]*|:\\d+)?/?$" (include "roster.kubernetesIssuer" .) -}}
{{- if and $kubernetes.enabled (or (eq $from "apiServer") (and (eq $from "auto") $internal)) -}}true{{- end -}}
{{- end -}}

{{/* auth.kubernetes with the controller's service account added, as JSON. */}}
{{- define "roster.kubernetesAuth" -}}
{{- $kubernetes := (.Values.auth).kubernetes | default dict | deepCopy -}}
{{- if include "roster.controllerSignsIn" . -}}
{{- $rules := list (printf "%s/%s-controller=default:kubernetes-controller" .Release.Namespace (include "roster.fullname" .)) -}}
{{- if $kubernetes.enabled -}}{{- $rules = concat $rules ($kubernetes.applications | default list) -}}{{- end -}}
{{- $_ := set (set $kubernetes "enabled" true) "applications" $rules -}}
{{- end -}}
{{- toJson $kubernetes -}}
{{- end -}}

{{- define "roster.kubernetesIssuer" -}}
{{- ((.Values.auth).kubernetes).issuer | default "https://kubernetes.default.svc.cluster.local" -}}
{{- end -}}

{{/* The server's properties that the values under 'auth' stand for, as JSON. */}}
{{- define "roster.authProperties" -}}
{{- $properties := dict -}}
{{- $kubernetes := include "roster.kubernetesAuth" . | fromJson -}}
{{- if $kubernetes.enabled -}}
{{- $settings := omit $kubernetes "enabled" "keysFrom" -}}
{{- $_ := set $settings "issuer" (include "roster.kubernetesIssuer" .) -}}
{{- if include "roster.callsApiServer" . -}}
{{- /* No discovery: it returns the API server's external address, which pods may not reach. */ -}}
{{- $_ = set $settings "keysUri" ($kubernetes.keysUri | default "https://kubernetes.default.svc/openid/v1/jwks") -}}
{{- $_ = set $settings "tokenFile" "/etc/roster/kubernetes/token" -}}
{{- $_ = set $settings "sslBundle" "kubernetes" -}}
{{- end -}}
{{- $_ = set $properties "roster.security.kubernetes" $settings -}}
{{- end -}}
{{- $oidc := (.Values.auth).oidc | default dict -}}
{{- if $oidc.enabled -}}
{{- $shared := pick $oidc "issuer" "opaqueAccessTokens" -}}
{{- if $oidc.caSecret -}}{{- $_ := set $shared "sslBundle" "oidc" -}}{{- end -}}
{{- $settings := pick $oidc "name" "firstIssuer" "nameClaim" "groupsClaim" "groups" "keysUri" "accessTokenClaim" "userinfoUri" -}}
{{- $_ := set $settings "audience" ($oidc.audience | default $oidc.clientId) -}}
{{- $_ = set $properties "roster.security.oidc" (merge $settings $shared) -}}
{{- $_ = set $properties "roster.security.oidc.cli" ($oidc.cli | default dict) -}}
{{- if $oidc.clientId -}}
{{- $_ = set $properties "roster.console.oidc" (merge (pick $oidc "clientId" "scope" "authorizationParameters") $shared) -}}
{{- end -}}
{{- end -}}
{{- $ldap := (.Values.auth).ldap | default dict -}}
{{- if $ldap.enabled -}}
{{- $settings := omit $ldap "enabled" "existingSecret" "existingSecretKey" "caSecret" -}}
{{- if $ldap.caSecret -}}{{- $_ := set $settings "sslBundle" "ldap" -}}{{- end -}}
{{- $_ := set $properties "roster.security.ldap" $settings -}}
{{- end -}}
{{- range $name, $_ := include "roster.authVolumes" . | fromJson -}}
{{- $_ := set $properties (printf "spring.ssl.bundle.pem.%s.truststore" $name) (dict "certificate" (printf "file:/etc/roster/%s/ca.crt" $name)) -}}
{{- end -}}
{{- toJson $properties -}}
{{- end -}}

{{/* Those and roster.keyProperties as environment variables, without empty ones. Each item of a list has its own variable, so it may contain commas. */}}
{{- define "roster.authEnv" -}}
{{- range $prefix, $settings := merge (include "roster.authProperties" . | fromJson) (include "roster.keyProperties" . | fromJson) }}
{{- range $key, $value := $settings }}
{{- $name := printf "%s.%s" $prefix $key | replace "." "_" | upper }}
{{- if kindIs "slice" $value }}
{{- range $index, $item := $value }}
- name: {{ $name }}_{{ $index }}
  value: {{ $item | quote }}
{{- end }}
{{- else if $value }}
- name: {{ $name }}
  value: {{ $value | quote }}
{{- end }}
{{- end }}
{{- end }}
{{- end -}}

{{/* The volumes that sign-in needs, as JSON: sources by name. Each is mounted at /etc/roster/<name>, and has a ca.crt. */}}
{{- define "roster.authVolumes" -}}
{{- $volumes := dict -}}
{{- if include "roster.callsApiServer" . -}}
{{- $token := dict "serviceAccountToken" (dict "path" "token" "expirationSeconds" 3600) -}}
{{- $ca := dict "configMap" (dict "name" "kube-root-ca.crt" "items" (list (dict "key" "ca.crt" "path" "ca.crt"))) -}}
{{- $_ := set $volumes "kubernetes" (dict "projected" (dict "defaultMode" 0440 "sources" (list $token $ca))) -}}
{{- end -}}
{{- range $name := list "oidc" "ldap" -}}
{{- $provider := get ($.Values.auth | default dict) $name | default dict -}}
{{- if and $provider.enabled $provider.caSecret -}}
{{- $_ := set $volumes $name (include "roster.keyMount" (dict "name" $name "secret" $provider.caSecret "key" "ca.crt" "file" "ca.crt") | fromYaml).source -}}
{{- end -}}
{{- end -}}
{{- toJson $volumes -}}
{{- end -}}

{{/* The properties whose values are in secrets, as JSON: {name, key} by property. */}}
{{- define "roster.secretProperties" -}}
{{- $properties := deepCopy (.Values.secretProperties | default dict) -}}
{{- with (.Values.auth).oidc -}}
{{- if and .enabled .existingSecret -}}
{{- $_ := set $properties "roster.console.oidc.client-secret" (dict "name" .existingSecret "key" (.existingSecretKey | default "client-secret")) -}}
{{- end -}}
{{- end -}}
{{- with (.Values.auth).ldap -}}
{{- if and .enabled .existingSecret -}}
{{- $_ := set $properties "roster.security.ldap.reader-password" (dict "name" .existingSecret "key" (.existingSecretKey | default "password")) -}}
{{- end -}}
{{- end -}}
{{- toJson $properties -}}
{{- end -}}

{{/* Rejects sign-in values with which the server would not start. */}}
{{- define "roster.checkAuth" -}}
{{- $kubernetes := (.Values.auth).kubernetes | default dict -}}
{{- if and $kubernetes.enabled (not $kubernetes.applications) -}}
{{- fail "auth.kubernetes.applications is empty: map service accounts to applications, such as shop/orders=prod:orders or shop/*=prod:*" -}}
{{- end -}}
{{- $oidc := (.Values.auth).oidc | default dict -}}
{{- if $oidc.enabled -}}
{{- if not $oidc.issuer -}}
{{- fail "auth.oidc.issuer is empty: name the provider, such as https://sso.example.org/realms/staff" -}}
{{- else if not (or $oidc.clientId $oidc.audience) -}}
{{- fail "auth.oidc needs clientId for sign-in to the console, or audience for the API alone" -}}
{{- else if and (not $oidc.clientId) (or $oidc.existingSecret $oidc.scope $oidc.authorizationParameters) -}}
{{- fail "auth.oidc.clientId is empty, so existingSecret, scope and authorizationParameters would have no effect: set it, or remove them" -}}
{{- else if and (not ($oidc.cli).clientId) ($oidc.cli | default dict | values | compact) -}}
{{- fail "auth.oidc.cli.clientId is empty, so the other values of auth.oidc.cli would have no effect: set it, or remove them" -}}
{{- end -}}
{{- end -}}
{{- $ldap := (.Values.auth).ldap | default dict -}}
{{- if $ldap.enabled -}}
{{- if not $ldap.urls -}}
{{- fail "auth.ldap.urls is empty: name the directory's servers, such as [ldaps://ldap.example.org]" -}}
{{- else if ne (empty $ldap.readerDn) (empty $ldap.existingSecret) -}}
{{- fail "auth.ldap has one of readerDn and existingSecret: set both, or neither if searches need no account" -}}
{{- end -}}
{{- end -}}
{{- end -}}
