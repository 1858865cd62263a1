# For clients: only members that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations:
    {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- include "roster.serviceExposure" .Values.service | nindent 2 }}
  {{- /* Reused values of an earlier chart lack this one, and keep what that chart had. */}}
  sessionAffinity: {{ .Values.service.sessionAffinity | default "ClientIP" }}
  selector:
    {{- include "roster.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
      {{- with .Values.service.nodePort }}
      nodePort: {{ int . }}
      {{- end }}
      appProtocol: {{ include "roster.appProtocol" . | quote }}
    {{- if and .Values.protocols (dig "protocolPorts" true .Values.service) }}
    {{- include "roster.protocolServicePorts" . | trim | nindent 4 }}
    {{- end }}
