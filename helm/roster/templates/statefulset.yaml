{{- include "roster.check" . -}}
{{- include "roster.checkAuth" . -}}
{{- include "roster.checkNetwork" . -}}
{{- include "roster.checkOffline" . -}}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicaCount }}
  serviceName: {{ include "roster.headless" . }}
  # Members need one another to become ready, so none waits for the one before it. What keeps an upgrade from taking the majority
  # away is said in the chart's README.
  podManagementPolicy: Parallel
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      {{- include "roster.selectorLabels" . | nindent 6 }}
  template:
    {{- include "roster.memberPod" (dict "root" . "replica" false) | nindent 4 }}
  volumeClaimTemplates:
    - metadata:
        name: data
        {{- with .Values.persistence.annotations }}
        annotations:
          {{- toYaml . | nindent 10 }}
        {{- end }}
      spec:
        accessModes:
          - ReadWriteOnce
        {{- with .Values.persistence.storageClass }}
        storageClassName: {{ trimPrefix "-" . | quote }}
        {{- end }}
        resources:
          requests:
            storage: {{ .Values.persistence.size }}
