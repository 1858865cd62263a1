{{/* The protocols' ports as a Service lists them. */}}
{{- define "roster.protocolServicePorts" -}}
{{- range $name, $port := include "roster.protocolPorts" . | fromJson }}
- name: {{ $name }}
  port: {{ int $port }}
  targetPort: {{ $name }}
{{- end }}
{{- with (.Values.protocols).dns }}
- name: dns-udp
  port: {{ int . }}
  targetPort: dns-udp
  protocol: UDP
{{- end }}
{{- end -}}

{{/* The settings that the services for clients share. Called with their group of values. */}}
{{- define "roster.serviceExposure" -}}
type: {{ .type | default "ClusterIP" }}
{{- with .loadBalancerClass }}
loadBalancerClass: {{ quote . }}
{{- end }}
{{- with .externalTrafficPolicy }}
externalTrafficPolicy: {{ . }}
{{- end }}
{{- with .loadBalancerSourceRanges }}
loadBalancerSourceRanges:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* Tells meshes and gateways what the port 'http' speaks. They would go by its name, also when it speaks TLS. */}}
{{- define "roster.appProtocol" -}}
{{- .Values.service.appProtocol | default (include "roster.scheme" .) -}}
{{- end -}}

{{/* Called with a list of two maps: adds to the first the keys that only the second has. Unlike 'merge', it keeps 0 and "". */}}
{{- define "roster.addMissing" -}}
{{- range $key, $value := last . -}}
{{- if not (hasKey (first $) $key) -}}{{- $_ := set (first $) $key $value -}}{{- end -}}
{{- end -}}
{{- end -}}

{{/*
One rule of the HTTPRoute, as an item of a list. Called with a dict of root and rule, which it changes. It spells out the Gateway API's
defaults, since Argo CD reports a route as out of sync when the API server adds them.
*/}}
{{- define "roster.routeRule" -}}
{{- $rule := .rule -}}
{{- $service := dict "group" "" "kind" "Service" -}}
{{- $defaults := dict "matches" (list dict) "backendRefs" (list (dict "name" (include "roster.fullname" .root) "port" (int .root.Values.service.port))) -}}
{{- with dig "requestTimeout" "0s" .root.Values.httpRoute -}}{{- $_ := set $defaults "timeouts" (dict "request" .) -}}{{- end -}}
{{- $filters := $rule.filters | default list -}}
{{- range $rule.backendRefs -}}{{- $filters = concat $filters (.filters | default list) -}}{{- end -}}
{{- range $filters -}}
{{- if hasKey . "requestRedirect" -}}
{{- $_ := unset $defaults "backendRefs" -}}
{{- include "roster.addMissing" (list .requestRedirect (dict "statusCode" 302)) -}}
{{- end -}}
{{- with (.requestMirror).backendRef -}}{{- include "roster.addMissing" (list . $service) -}}{{- end -}}
{{- with (.requestMirror).fraction -}}{{- include "roster.addMissing" (list . (dict "denominator" 100)) -}}{{- end -}}
{{- end -}}
{{- include "roster.addMissing" (list $rule $defaults) -}}
{{- range $rule.backendRefs -}}{{- include "roster.addMissing" (list . (merge (dict "weight" 1) $service)) -}}{{- end -}}
{{- range $rule.matches -}}
{{- include "roster.addMissing" (list . (dict "path" dict)) -}}
{{- include "roster.addMissing" (list .path (dict "type" "PathPrefix" "value" "/")) -}}
{{- range concat (.headers | default list) (.queryParams | default list) -}}{{- include "roster.addMissing" (list . (dict "type" "Exact")) -}}{{- end -}}
{{- end -}}
{{- list $rule | toYaml -}}
{{- end -}}

{{/* Whether the gateway is told to use TLS to the members: empty if not. */}}
{{- define "roster.hasBackendTlsPolicy" -}}
{{- $route := .Values.httpRoute | default dict -}}
{{- if and $route.enabled (include "roster.clientTlsSecret" .) (dig "backendTLSPolicy" "enabled" true $route) -}}true{{- end -}}
{{- end -}}

{{/* Rejects a proxy whose addresses are unknown, and two ways of reading forwarded headers, with which the server would not start. */}}
{{- define "roster.checkProxies" -}}
{{- $settings := include "roster.settings" . -}}
{{- $named := or .Values.trustedProxies (contains "\"rosterhttptrustedproxies" $settings) -}}
{{- $strategies := pick (fromJson $settings) "serverforwardheadersstrategy" "serverrequestheaderforwardedstrategy" -}}
{{- range $name, $strategy := $strategies -}}
{{- if and $named (not (has (lower $strategy) (list "none" "?"))) -}}
{{- $property := eq $name "serverforwardheadersstrategy" | ternary "server.forward-headers-strategy" "server.request.header.forwarded.strategy" -}}
{{- fail (printf "trustedProxies is set, and %s is %s in properties or extraEnv, which trusts every caller: remove one of them" $property $strategy) -}}
{{- end -}}
{{- end -}}
{{- if and (or (.Values.ingress).enabled (.Values.httpRoute).enabled) (not $named) (not $strategies) -}}
{{- fail "trustedProxies is empty, and an ingress or httpRoute needs it: give the networks from which the controller or gateway connects, such as [10.1.0.0/24], and none that clients are in. 'kubectl get pods -o wide' in its namespace shows its addresses; their range is usually the cluster's pod network, or the subnet of a cloud load balancer. With an Istio sidecar, add 127.0.0.6/32. See 'Ingress and Gateway API' in helm/README.md" -}}
{{- end -}}
{{- end -}}

{{/* Rejects what would carry passwords and secrets out of the cluster without TLS. */}}
{{- define "roster.checkPlainHttp" -}}
{{- $otherwise := "If TLS ends before the cluster, or the network is trusted, set allowPlainHttp=true" -}}
{{- $exposed := dict "service" .Values.service -}}
{{- if and (.Values.protocolService).enabled (omit (.Values.protocols | default dict) "dns") -}}
{{- $_ := set $exposed "protocolService" .Values.protocolService -}}
{{- end -}}
{{- range $name, $service := $exposed -}}
{{- if and (ne ($service.type | default "ClusterIP") "ClusterIP") (not (include "roster.clientTlsSecret" $)) -}}
{{- fail (printf "%s.type is %s, which exposes passwords and secrets outside the cluster without TLS: set service.tlsSecret or certManager.clients. %s" $name $service.type $otherwise) -}}
{{- end -}}
{{- end -}}
{{- if (.Values.ingress).enabled -}}
{{- range .Values.ingress.hosts -}}
{{- $host := .host -}}
{{- $secured := false -}}
{{- range $.Values.ingress.tls -}}
{{- if or (not .hosts) (has $host .hosts) (has (regexReplaceAll "^[^.]+" $host "*") .hosts) -}}{{- $secured = true -}}{{- end -}}
{{- end -}}
{{- if not $secured -}}
{{- fail (printf "ingress.tls does not cover the host %s, which exposes passwords and secrets outside the cluster without TLS: add it there. %s" $host $otherwise) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if (.Values.httpRoute).enabled -}}
{{- range .Values.httpRoute.parentRefs -}}
{{- /* The chart cannot see the listeners, and a parent without a port or a section attaches to all of them. */ -}}
{{- if and (ne (.kind | default "Gateway") "Service") (ne (int .port) 443) (not (regexMatch "https|websecure" (.sectionName | default ""))) -}}
{{- fail (printf "httpRoute.parentRefs selects no HTTPS listener of the Gateway %s, which may expose passwords and secrets outside the cluster without TLS: add port: 443, or a sectionName that contains https or websecure. If the listener uses TLS under another name and port, or the network is trusted, set allowPlainHttp=true" .name) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}

{{/* Rejects services and routes that could not work. */}}
{{- define "roster.checkNetwork" -}}
{{- if and (.Values.ingress).enabled (not .Values.ingress.hosts) -}}
{{- fail "ingress.hosts is empty: name the host of Roster, such as [{host: roster.example.org}]" -}}
{{- end -}}
{{- if and (.Values.httpRoute).enabled (not .Values.httpRoute.parentRefs) -}}
{{- fail "httpRoute.parentRefs is empty: name the Gateway, such as [{name: public, namespace: gateways}]" -}}
{{- end -}}
{{- if and (include "roster.hasBackendTlsPolicy" .) (.Values.certManager).clients (not .Values.certManager.issuerRef) (not (.Values.httpRoute.backendTLSPolicy).caCertificateRefs) -}}
{{- fail (printf "httpRoute.backendTLSPolicy.caCertificateRefs is empty, and the gateway does not trust the CA of this release: name a ConfigMap with the ca.crt of the secret %s, or that secret if your gateway supports it" (include "roster.clientTlsSecret" .)) -}}
{{- end -}}
{{- include "roster.checkProxies" . -}}
{{- if and (.Values.protocolService).enabled (not .Values.protocols) -}}
{{- fail "protocolService.enabled is set and protocols is empty: name a protocol, such as protocols.etcd=2379" -}}
{{- end -}}
{{- range $name := list "service" "protocolService" -}}
{{- $service := get $.Values $name | default dict -}}
{{- $type := $service.type | default "ClusterIP" -}}
{{- range $key := list "externalTrafficPolicy" "nodePort" -}}
{{- if and (get $service $key) (eq $type "ClusterIP") -}}
{{- fail (printf "%s.%s is %v, which needs %s.type NodePort or LoadBalancer" $name $key (get $service $key) $name) -}}
{{- end -}}
{{- end -}}
{{- range $key := list "loadBalancerSourceRanges" "loadBalancerClass" -}}
{{- if and (get $service $key) (ne $type "LoadBalancer") -}}
{{- fail (printf "%s.%s is set, which needs %s.type LoadBalancer and not %s" $name $key $name $type) -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- if not .Values.allowPlainHttp -}}{{- include "roster.checkPlainHttp" . -}}{{- end -}}
{{- end -}}
