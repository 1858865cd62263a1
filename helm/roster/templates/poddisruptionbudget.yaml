{{- if .Values.podDisruptionBudget.enabled }}
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: {{ include "roster.fullname" . }}
  namespace: {{ .Release.Namespace }}
  labels:
    {{- include "roster.labels" . | nindent 4 }}
spec:
  # One at a time, whatever the number of members: the others stay a majority even if one more fails of five.
  maxUnavailable: 1
  selector:
    {{- include "roster.roleSelector" (dict "root" . "replica" false) | nindent 4 }}
{{- end }}
