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
  type: {{ .Values.service.type }}
  # Who signs in to the console is known to one member.
  sessionAffinity: ClientIP
  selector:
    {{- include "roster.selectorLabels" . | nindent 4 }}
  ports:
    - name: http
      port: {{ .Values.service.port }}
      targetPort: http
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
