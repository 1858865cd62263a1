{{- if (.Values.serviceMonitor).enabled }}
{{- $monitor := .Values.serviceMonitor }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- merge (dict) ($monitor.labels | default dict) (include "roster.labels" . | fromYaml) | toYaml | nindent 4 }}
spec:
  # The headless service alone: by both, every member would be scraped twice.
  selector:
    matchLabels:
      {{- include "roster.selectorLabels" . | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    - port: http
      path: /actuator/prometheus
      scheme: {{ include "roster.scheme" . }}
      interval: {{ $monitor.interval | default "30s" }}
      {{- if not $monitor.userSecret }}
      authorization:
        type: Bearer
        credentials:
          name: {{ $monitor.tokenSecret | default (include "roster.jobTokens" . | fromJson).metrics | quote }}
          key: token
      {{- else }}
      basicAuth:
        username:
          name: {{ $monitor.userSecret | quote }}
          key: username
        password:
          name: {{ $monitor.userSecret | quote }}
          key: password
      {{- end }}
      {{- with include "roster.clientTlsSecret" . }}
      tlsConfig:
        # Prometheus calls the address of a pod, which no certificate names.
        serverName: {{ include "roster.calledHost" $ }}
        ca:
          secret:
            name: {{ . | quote }}
            key: {{ include "roster.trustKey" $ | quote }}
      {{- end }}
      relabelings:
        # What rules and dashboard look for.
        - action: replace
          targetLabel: job
          replacement: roster
        # A member's name stays when its pod is replaced; its address does not.
        - action: replace
          sourceLabels:
            - __meta_kubernetes_pod_name
          targetLabel: instance
{{- end }}
