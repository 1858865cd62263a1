{{- if .Values.networkPolicy.enabled }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      {{- include "roster.selectorLabels" . | nindent 6 }}
  policyTypes:
    - Ingress
  ingress:
    - ports:
        - port: http
          protocol: TCP
        {{- range $name, $port := include "roster.protocolPorts" . | fromJson }}
        - port: {{ $name }}
          protocol: TCP
        {{- end }}
        {{- with (.Values.protocols).dns }}
        - port: dns-udp
          protocol: UDP
        {{- end }}
      {{- with .Values.networkPolicy.clients }}
      from:
        {{- toYaml . | nindent 8 }}
        # Members read from one another too.
        - podSelector:
            matchLabels:
              {{- include "roster.selectorLabels" $ | nindent 14 }}
        - podSelector:
            matchLabels:
              {{- include "roster.jobSelectorLabels" $ | nindent 14 }}
        {{- if ($.Values.controller).enabled }}
        - podSelector:
            matchLabels:
              {{- include "roster.controllerSelectorLabels" $ | nindent 14 }}
        {{- end }}
      {{- end }}
    {{- if include "roster.clustered" . }}
    - ports:
        - port: raft
          protocol: TCP
      from:
        - podSelector:
            matchLabels:
              {{- include "roster.selectorLabels" . | nindent 14 }}
        {{- if include "roster.shrinks" . }}
        - podSelector:
            matchLabels:
              {{- include "roster.jobSelectorLabels" . | nindent 14 }}
              app.kubernetes.io/component: shrink
        {{- end }}
    {{- end }}
{{- end }}
