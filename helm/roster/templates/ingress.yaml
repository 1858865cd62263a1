{{- if (.Values.ingress).enabled }}
{{- $ingress := .Values.ingress }}
{{- /* Watches are streams, and backups are large in both directions. The server limits bodies itself. */}}
{{- $annotations := dict
  "nginx.ingress.kubernetes.io/backend-protocol" (include "roster.scheme" . | upper)
  "nginx.ingress.kubernetes.io/proxy-body-size" "0"
  "nginx.ingress.kubernetes.io/proxy-buffering" "off"
  "nginx.ingress.kubernetes.io/proxy-request-buffering" "off"
  "nginx.ingress.kubernetes.io/proxy-read-timeout" "3600"
  "nginx.ingress.kubernetes.io/proxy-send-timeout" "3600"
  "haproxy.router.openshift.io/timeout" "1h" }}
{{- if include "roster.clientTlsSecret" . }}
{{- $_ := set $annotations "route.openshift.io/termination" "reencrypt" }}
{{- end }}
{{- /* OpenShift reads the key tls.crt of that secret, so it must be the CA's own. */}}
{{- if and (.Values.certManager).clients (not .Values.certManager.issuerRef) }}
{{- $_ := set $annotations "route.openshift.io/destination-ca-certificate-secret" (printf "%s-clients-ca" (include "roster.fullname" .)) }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  annotations:
    {{- mergeOverwrite $annotations ($ingress.annotations | default dict) | toYaml | nindent 4 }}
spec:
  {{- with $ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with $ingress.tls }}
  tls:
    {{- toYaml . | nindent 4 }}
  {{- end }}
  rules:
    {{- range $ingress.hosts }}
    - host: {{ .host | quote }}
      http:
        paths:
          {{- range .paths | default (list (dict "path" "/")) }}
          - path: {{ .path | quote }}
            pathType: {{ .pathType | default "Prefix" }}
            backend:
              service:
                name: {{ include "roster.fullname" $ }}
                port:
                  name: http
          {{- end }}
    {{- end }}
{{- end }}
