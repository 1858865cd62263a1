{{- if (.Values.httpRoute).enabled }}
{{- $route := .Values.httpRoute }}
{{- $name := include "roster.fullname" . }}
{{- $parents := deepCopy $route.parentRefs }}
{{- range $parents }}{{ include "roster.addMissing" (list . (dict "group" "gateway.networking.k8s.io" "kind" "Gateway")) }}{{ end }}
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  {{- with $route.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  parentRefs:
    {{- toYaml $parents | nindent 4 }}
  {{- with $route.hostnames }}
  hostnames:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $route.rules | default (list dict) }}
    {{- include "roster.routeRule" (dict "root" $ "rule" (deepCopy .)) | nindent 4 }}
    {{- end }}
{{- if include "roster.hasBackendTlsPolicy" . }}
---
apiVersion: gateway.networking.k8s.io/v1
kind: BackendTLSPolicy
metadata:
  name: {{ $name }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  targetRefs:
    - group: ""
      kind: Service
      name: {{ $name }}
      sectionName: http
  validation:
    hostname: {{ include "roster.calledHost" . }}
    {{- with ($route.backendTLSPolicy).caCertificateRefs }}
    caCertificateRefs:
      {{- toYaml . | nindent 6 }}
    {{- else }}
    wellKnownCACertificates: System
    {{- end }}
{{- end }}
{{- end }}
