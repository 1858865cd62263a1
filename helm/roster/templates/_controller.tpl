{{/* Whether the controller signs in to this release's server with its service account: empty if not. */}}
{{- define "roster.controllerSignsIn" -}}
{{- if and (.Values.controller).enabled (not .Values.controller.tokenSecret) -}}true{{- end -}}
{{- end -}}

{{/* controller.namespaces with its defaults, as JSON. */}}
{{- define "roster.controllerNamespaces" -}}
{{- $namespaces := dict -}}
{{- range $name, $given := (.Values.controller).namespaces | default (dict .Release.Namespace dict) -}}
{{- $_ := set $namespaces $name (set (deepCopy $given) "rosterNamespace" ($given.rosterNamespace | default "default")) -}}
{{- end -}}
{{- toJson $namespaces -}}
{{- end -}}

{{/* The controller's application and its grants, as a manifest that the server applies. */}}
{{- define "roster.controllerManifest" -}}
{{- $namespaces := dict "default" dict -}}
{{- /* The controller lists a former namespace in its status until it has removed its instances there. */ -}}
{{- $status := lookup "v1" "ConfigMap" .Release.Namespace (printf "%s-controller" (include "roster.fullname" .)) -}}
{{- $names := regexFindAll "[a-z0-9-]+" (($status.data).rosterNamespaces | default "") -1 -}}
{{- $names = concat $names (.Values.controller.formerNamespaces | default list) -}}
{{- range include "roster.controllerNamespaces" . | fromJson -}}
{{- $names = append $names .rosterNamespace -}}
{{- end -}}
{{- range $names -}}
{{- $grants := dict "application:default:kubernetes-controller" (list "application services" "reader items") -}}
{{- $_ := set $namespaces . (dict "grants" $grants) -}}
{{- end -}}
{{- $_ := set $namespaces.default "applications" (dict "kubernetes-controller" dict) -}}
{{- dict "namespaces" $namespaces | toJson -}}
{{- end -}}

{{/* Its pods have a name of their own, so that the server's Services don't select them. */}}
{{- define "roster.controllerSelectorLabels" -}}
app.kubernetes.io/name: {{ default .Chart.Name .Values.nameOverride | trunc 52 | trimSuffix "-" }}-controller
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{- define "roster.controllerLabels" -}}
{{ include "roster.controllerSelectorLabels" . }}
{{ include "roster.versionLabels" . }}
{{- end -}}

{{/* A Role and its binding to the controller. Called with a dict of root, name, namespace and rules. */}}
{{- define "roster.controllerRole" -}}
{{- $metadata := dict "name" .name "namespace" .namespace "labels" (include "roster.controllerLabels" .root | fromYaml) -}}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  {{- toYaml $metadata | nindent 2 }}
rules:
  {{- .rules | trim | nindent 2 }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  {{- toYaml $metadata | nindent 2 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ .name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "roster.fullname" .root }}-controller
    namespace: {{ .root.Release.Namespace }}
{{- end -}}

{{/* The rules for its Lease and its status, called with their name. RBAC cannot restrict 'create' to a name. */}}
{{- define "roster.controllerOwnRules" -}}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [create]}
- {apiGroups: [coordination.k8s.io], resources: [leases], resourceNames: [{{ . }}], verbs: [get, patch]}
- {apiGroups: [""], resources: [configmaps], resourceNames: [{{ . }}], verbs: [get, update]}
{{- end -}}

{{/* The rules for one entry of controller.namespaces. */}}
{{- define "roster.controllerRules" -}}
{{- $writes := hasKey . "services" | ternary ", create, update, delete" "" }}
- {apiGroups: [""], resources: [services], verbs: [list, watch{{ $writes }}]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list, watch{{ $writes }}]}
- {apiGroups: [""], resources: [pods], verbs: [list, watch]}
{{- if hasKey . "configMaps" }}
- {apiGroups: [""], resources: [configmaps], verbs: [get, list, watch, create, update, delete]}
{{- end }}
{{- range (.secrets).items }}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ include "roster.controllerSecretName" . }}], verbs: [get, update]}
{{- end }}
{{- with (.secrets).tokenSecret }}
- {apiGroups: [""], resources: [secrets], resourceNames: [{{ quote . }}], verbs: [get]}
{{- end }}
{{- with (.secrets).serviceAccount }}
- {apiGroups: [""], resources: [serviceaccounts/token], resourceNames: [{{ quote . }}], verbs: [create]}
{{- end }}
{{- if .restarts }}
- {apiGroups: [apps], resources: [deployments], verbs: [list, watch, patch]}
{{- end }}
{{- end -}}

{{/* The quoted name of an item's Secret, as the controller derives it. */}}
{{- define "roster.controllerSecretName" -}}
{{- regexReplaceAll "[^a-z0-9]" (lower .) "-" | quote -}}
{{- end -}}
