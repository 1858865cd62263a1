{{/* With "roster.containerSecurity", what the Pod Security Standard 'restricted' asks of every pod. */}}
{{- define "roster.podSecurity" -}}
securityContext:
  runAsNonRoot: true
  runAsUser: 7400
  runAsGroup: 7400
  fsGroup: 7400
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault
{{- end -}}

{{- define "roster.containerSecurity" -}}
securityContext:
  allowPrivilegeEscalation: false
  readOnlyRootFilesystem: true
  capabilities:
    drop:
      - ALL
{{- end -}}

{{/* What selects the pods of jobs. They have a name of their own, or services and the disruption budget would take them for members. */}}
{{- define "roster.jobSelectorLabels" -}}
app.kubernetes.io/name: {{ default .Chart.Name .Values.nameOverride | trunc 59 | trimSuffix "-" }}-job
app.kubernetes.io/instance: {{ .Release.Name }}
{{- end -}}

{{/* Called with a dict of root and component. */}}
{{- define "roster.jobLabels" -}}
{{ include "roster.jobSelectorLabels" .root }}
app.kubernetes.io/component: {{ .component }}
{{ include "roster.versionLabels" .root }}
{{- with (.root.Values.jobs).podLabels }}
{{ toYaml . }}
{{- end }}
{{- end -}}

{{/*
The spec of a pod that runs one command of the jar. Called with a dict of root, component, serviceAccount, args and, where there are any,
env and mounts. A mount is a dict of name, source (that of a volume) and, if it is written to, writable; it is at /etc/roster/<name>, or
at its path.
*/}}
{{- define "roster.jobPod" -}}
{{- $values := .root.Values -}}
restartPolicy: Never
serviceAccountName: {{ .serviceAccount }}
automountServiceAccountToken: false
enableServiceLinks: false
{{- with $values.imagePullSecrets }}
imagePullSecrets:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{ include "roster.podSecurity" . }}
containers:
  - name: {{ .component }}
    image: {{ include "roster.image" .root | quote }}
    imagePullPolicy: {{ $values.image.pullPolicy }}
    terminationMessagePolicy: FallbackToLogsOnError
    args:
      {{- range .args }}
      - {{ . | quote }}
      {{- end }}
    {{- with .env }}
    env:
      {{- toYaml . | nindent 6 }}
    {{- end }}
    resources:
      {{- ($values.jobs).resources | default (dict "requests" (dict "cpu" "100m" "memory" "512Mi") "limits" (dict "memory" "512Mi")) | toYaml | nindent 6 }}
    {{- include "roster.containerSecurity" . | nindent 4 }}
    volumeMounts:
      - name: tmp
        mountPath: /tmp
      {{- range .mounts }}
      - name: {{ .name }}
        mountPath: {{ .path | default (printf "/etc/roster/%s" .name) }}
        readOnly: {{ not .writable }}
      {{- end }}
volumes:
  - name: tmp
    emptyDir: {}
  {{- range .mounts }}
  - name: {{ .name }}
    {{- toYaml .source | nindent 4 }}
  {{- end }}
{{- with $values.nodeSelector }}
nodeSelector:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- with $values.tolerations }}
tolerations:
  {{- toYaml . | nindent 2 }}
{{- end }}
{{- end -}}

{{/* As YAML, the mount that has one key of a secret as /etc/roster/<name>/<file>. Called with a dict of name, secret, key and file. */}}
{{- define "roster.keyMount" -}}
name: {{ .name }}
source:
  secret:
    secretName: {{ .secret | quote }}
    defaultMode: 0440
    items:
      - key: {{ .key | quote }}
        path: {{ .file }}
{{- end -}}

{{/* As YAML, the mount that has /etc/roster/trust/ca.crt, and not the server's key. */}}
{{- define "roster.trustMount" -}}
{{- include "roster.keyMount" (dict "name" "trust" "secret" (include "roster.clientTlsSecret" .) "key" (include "roster.trustKey" .) "file" "ca.crt") -}}
{{- end -}}
