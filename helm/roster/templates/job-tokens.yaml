{{- range include "roster.jobTokens" . | fromJson }}
---
# It has no role and no pod, and is only there for Kubernetes to generate a token.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "roster.labels" $ | nindent 4 }}
automountServiceAccountToken: false
---
# Kubernetes adds the key 'token', so every rendering is the same. A projected token would not do: a ServiceMonitor needs a secret.
apiVersion: v1
kind: Secret
metadata:
  name: {{ . }}
  namespace: {{ $.Release.Namespace }}
  labels:
    {{- include "roster.labels" $ | nindent 4 }}
  annotations:
    kubernetes.io/service-account.name: {{ . }}
type: kubernetes.io/service-account-token
{{- end }}
